// Package orders stands for an existing suite, to which the manual adds main_test.go.
package orders

import (
	"os"
	"testing"

	"github.com/twmb/franz-go/pkg/kgo"
)

func TestAClientFindsTheBrokerInTheEnvironment(t *testing.T) {
	kafka := shared.For(t)
	client, err := kgo.NewClient(kgo.SeedBrokers(os.Getenv("KAFKA_BROKERS")), kgo.DefaultProduceTopic("orders"))
	if err != nil {
		t.Fatal(err)
	}
	defer client.Close()
	if err := client.ProduceSync(t.Context(), kgo.StringRecord("one")).FirstErr(); err != nil {
		t.Fatal(err)
	}
	if records := kafka.Records("orders", 1); len(records) != 1 || string(records[0].Value) != "one" {
		t.Fatalf("the topic has %v", records)
	}
}
