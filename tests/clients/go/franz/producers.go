package main

import (
	"context"
	"fmt"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"

	"bellwether/clients/contract"
)

var acks = map[string]kgo.Acks{"AllISRAcks": kgo.AllISRAcks(), "LeaderAck": kgo.LeaderAck(), "NoAck": kgo.NoAck()}

type scripted struct{ *kgo.Client }

func openScripted(o contract.Opening) (contract.Scripted, error) {
	opts := options(contract.Arguments{Bootstrap: o.Bootstrap},
		kgo.DefaultProduceTopic(o.Topic),
		kgo.RecordPartitioner(kgo.ManualPartitioner()),
		kgo.ProducerLinger(0),
		// The client waits for the sum of these two.
		kgo.ProduceRequestTimeout(o.Timeout/2),
		kgo.RequestTimeoutOverhead(o.Timeout/2),
	)
	for key, value := range o.Settings {
		switch key {
		case "RequiredAcks":
			opts = append(opts, kgo.RequiredAcks(acks[value]))
		case "DisableIdempotentWrite":
			if value == "true" {
				opts = append(opts, kgo.DisableIdempotentWrite())
			}
		case "RecordRetries":
			opts = append(opts, kgo.RecordRetries(contract.Number(value)))
			if value == "0" {
				// Only a retry makes the client look for a new leader. Without retries, it waits for its metadata to expire.
				opts = append(opts, kgo.MetadataMaxAge(2*time.Second))
			}
		case "MaxProduceRequestsInflightPerBroker":
			opts = append(opts, kgo.MaxProduceRequestsInflightPerBroker(contract.Number(value)))
		default:
			return nil, fmt.Errorf("unknown setting %s", key)
		}
	}
	client, err := kgo.NewClient(opts...)
	return scripted{client}, err
}

func (s scripted) Send(value []byte, partition int32, settled func(error)) {
	record := &kgo.Record{Partition: partition, Value: value}
	s.Produce(context.Background(), record, func(_ *kgo.Record, err error) { settled(err) })
}
