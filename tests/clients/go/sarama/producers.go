package main

import (
	"fmt"
	"time"

	"github.com/IBM/sarama"

	"bellwether/clients/contract"
)

var acks = map[string]sarama.RequiredAcks{
	"WaitForAll": sarama.WaitForAll, "WaitForLocal": sarama.WaitForLocal, "NoResponse": sarama.NoResponse,
}

type scripted struct {
	producer sarama.AsyncProducer
	topic    string
}

func openScripted(o contract.Opening) (contract.Scripted, error) {
	config := settings(contract.Arguments{})
	config.Metadata.Full = false
	config.Net.ReadTimeout = o.Timeout
	config.Producer.Partitioner = sarama.NewManualPartitioner
	config.Producer.Return.Successes = true
	config.Producer.Retry.Backoff = 20 * time.Millisecond
	for key, value := range o.Settings {
		switch key {
		case "Producer.RequiredAcks":
			config.Producer.RequiredAcks = acks[value]
		case "Producer.Idempotent":
			config.Producer.Idempotent = value == "true"
		case "Producer.Retry.Max":
			config.Producer.Retry.Max = contract.Number(value)
		case "Net.MaxOpenRequests":
			config.Net.MaxOpenRequests = contract.Number(value)
		default:
			return nil, fmt.Errorf("unknown setting %s", key)
		}
	}
	producer, err := sarama.NewAsyncProducer(o.Bootstrap, config)
	if err != nil {
		return nil, err
	}
	go func() {
		for sent := range producer.Successes() {
			sent.Metadata.(func(error))(nil)
		}
	}()
	go func() {
		for failed := range producer.Errors() {
			failed.Msg.Metadata.(func(error))(failed.Err)
		}
	}()
	return scripted{producer, o.Topic}, nil
}

func (s scripted) Send(value []byte, partition int32, settled func(error)) {
	s.producer.Input() <- &sarama.ProducerMessage{
		Topic: s.topic, Partition: partition, Value: sarama.ByteEncoder(value), Metadata: settled,
	}
}

func (s scripted) Close() { s.producer.AsyncClose() }
