package main

import (
	"testing"

	"bellwether"
	"github.com/twmb/franz-go/pkg/kgo"
)

func TestTheProducerRetries(t *testing.T) {
	kafka := bellwether.New(t, bellwether.Options{Topics: []string{"orders"}})
	fault := kafka.Fault(bellwether.Drop().API("Produce").After().Times(1))
	client, err := kgo.NewClient(kgo.SeedBrokers(kafka.Brokers()...), kgo.DefaultProduceTopic("orders"))
	if err != nil {
		t.Fatal(err)
	}
	defer client.Close()
	if err := client.ProduceSync(t.Context(), kgo.StringRecord("one")).FirstErr(); err != nil {
		t.Fatal(err)
	}
	kafka.Wait(bellwether.Struck(fault, 1))
}
