package main

import "github.com/segmentio/kafka-go"

// withKafkaGo fetches an order, writes its invoice, and only then commits the order.
func withKafkaGo() {
	reader := kafka.NewReader(kafka.ReaderConfig{
		Brokers: brokers,
		GroupID: "billing",
		Topic:   "orders",

		HeartbeatInterval: soon,
		JoinGroupBackoff:  soon,
		MaxWait:           10 * soon,
	})
	writer := &kafka.Writer{Addr: kafka.TCP(brokers...), Topic: "invoices", BatchTimeout: soon / 10}
	if repaired {
		writer.RequiredAcks = kafka.RequireAll
	}
	for {
		order, err := reader.FetchMessage(ctx)
		must(err)
		must(writer.WriteMessages(ctx, kafka.Message{Value: order.Value}))
		must(reader.CommitMessages(ctx, order))
	}
}
