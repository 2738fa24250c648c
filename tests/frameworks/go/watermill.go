package main

import (
	"github.com/IBM/sarama"
	"github.com/ThreeDotsLabs/watermill"
	"github.com/ThreeDotsLabs/watermill-kafka/v3/pkg/kafka"
	"github.com/ThreeDotsLabs/watermill/message"
)

// withWatermill returns the invoice from a handler. The router publishes it, and then acknowledges the order.
func withWatermill() {
	logger := watermill.NewStdLogger(false, false)

	reading := kafka.DefaultSaramaSubscriberConfig()
	reading.Consumer.Offsets.Initial = sarama.OffsetOldest
	reading.Consumer.Offsets.AutoCommit.Interval = soon
	reading.Consumer.Group.Heartbeat.Interval = soon
	reading.Consumer.Group.Rebalance.Retry.Backoff = soon
	reading.Consumer.Retry.Backoff = soon
	reading.Consumer.MaxWaitTime = soon
	subscriber, err := kafka.NewSubscriber(kafka.SubscriberConfig{
		Brokers:               brokers,
		ConsumerGroup:         "billing",
		Unmarshaler:           kafka.DefaultMarshaler{},
		OverwriteSaramaConfig: reading,
	}, logger)
	must(err)

	writing := kafka.DefaultSaramaSyncPublisherConfig()
	writing.Metadata.Retry.Backoff = reading.Metadata.Retry.Backoff
	if repaired {
		writing.Producer.RequiredAcks = sarama.WaitForAll
	}
	publisher, err := kafka.NewPublisher(kafka.PublisherConfig{
		Brokers:               brokers,
		Marshaler:             kafka.DefaultMarshaler{},
		OverwriteSaramaConfig: writing,
	}, logger)
	must(err)

	router, err := message.NewRouter(message.RouterConfig{}, logger)
	must(err)
	invoice := func(order *message.Message) ([]*message.Message, error) {
		return []*message.Message{message.NewMessage(watermill.NewUUID(), order.Payload)}, nil
	}
	router.AddHandler("billing", "orders", subscriber, "invoices", publisher, invoice)
	must(router.Run(ctx))
}
