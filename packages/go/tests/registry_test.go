package main

import (
	"encoding/binary"
	"encoding/json"
	"net/http"
	"strings"
	"testing"

	bw "bellwether"
)

var withRegistry = bw.Options{Nodes: 1, Topics: []string{"orders"}, SchemaRegistry: true}

// register returns the HTTP status, or 0 without a response.
func register(kafka *bw.TestBroker) int {
	url := kafka.SchemaRegistryURL() + "/subjects/orders-value/versions"
	response, err := http.Post(url, "application/json", strings.NewReader(`{"schema": "\"int\""}`))
	if err != nil {
		return 0
	}
	defer response.Body.Close()
	return response.StatusCode
}

// registeredID returns the id of the schema that register has registered.
func registeredID(t *testing.T, kafka *bw.TestBroker) int {
	response, err := http.Get(kafka.SchemaRegistryURL() + "/subjects/orders-value/versions/1")
	if err != nil {
		t.Fatal(err)
	}
	defer response.Body.Close()
	var version struct{ ID int }
	if err := json.NewDecoder(response.Body).Decode(&version); err != nil {
		t.Fatal(err)
	}
	return version.ID
}

func TestTheRegistryTakesFaultsAndDecodesRecords(t *testing.T) {
	kafka := bw.New(t, withRegistry)
	kafka.Fault(bw.RegistryError().Subject("orders-value").Code(503).Times(1))
	equal(t, register(kafka), 503)
	equal(t, register(kafka), 200)
	id := registeredID(t, kafka)
	framed := func(data byte) []byte { return append(binary.BigEndian.AppendUint32([]byte{0}, uint32(id)), data) }
	kafka.Produce("orders", []bw.NewRecord{{Key: framed(128), Value: framed(14)}})
	record := kafka.Records("orders", 1)[0]
	equal(t, *record.DecodedValue, bw.Decoded{SchemaID: id, SchemaType: "AVRO", Text: "7"})
	equal(t, record.DecodedKey.Error != "", true)
}

// A sweep that injects no fault fails.
func TestASweepReachesTheRegistry(t *testing.T) {
	bw.Sweep(t, bw.SweepOptions{Options: withRegistry}, func(t testing.TB, kafka *bw.TestBroker) {
		if register(kafka) == 200 {
			return
		}
		if status := register(kafka); status != 200 {
			t.Fatalf("the retry got status %d", status)
		}
	})
}
