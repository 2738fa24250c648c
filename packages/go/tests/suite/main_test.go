package orders

import (
	"context"
	"log"
	"os"
	"testing"

	"bellwether"
)

var shared *bellwether.Broker

func TestMain(m *testing.M) {
	var err error
	shared, err = bellwether.Start(context.Background(), bellwether.Options{Topics: []string{"orders"}})
	if err != nil {
		log.Fatal(err)
	}
	os.Setenv("KAFKA_BROKERS", shared.Address())
	shared.Run(m)
	if err := shared.Stop(); err != nil {
		log.Fatal(err)
	}
}
