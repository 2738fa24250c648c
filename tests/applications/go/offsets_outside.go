package main

import (
	"log"

	"github.com/twmb/franz-go/pkg/kgo"
)

// offsetsOutside writes each invoice in a transaction, but commits the order's offset after it. After a crash between
// the two, the invoice is written again.
func offsetsOutside() {
	if repaired {
		for {
			log.Print("starting again: ", offsetsInside())
		}
	}
	consumer, producer := newConsumer(), newTransactional()
	for order := range orders(consumer) {
		for invoiceInTransaction(producer, order.Value) != nil {
			producer.Close()
			producer = newTransactional()
		}
		commit(consumer, order)
	}
}

// offsetsInside runs until an error. The session goes back to the committed offsets after an abort.
func offsetsInside() error {
	own := settings(kgo.TransactionalID("billing"), kgo.ConsumerGroup("billing"), kgo.ConsumeTopics("orders"))
	session, err := kgo.NewGroupTransactSession(own...)
	must(err)
	defer session.Close()
	// This aborts the previous session's transaction, whose pending offsets would block the consumer.
	if _, _, err := session.Client().ProducerID(ctx); err != nil {
		return err
	}
	for order := range orders(session.Client()) {
		if err := session.Begin(); err != nil {
			return err
		}
		if _, err := session.End(ctx, sendInvoice(session.Client(), order.Value) == nil); err != nil {
			return err
		}
	}
	return nil
}

// newTransactional returns a producer that aborts the transaction of the previous producer.
func newTransactional() *kgo.Client {
	return newClient(kgo.TransactionalID("billing"))
}

func invoiceInTransaction(producer *kgo.Client, order []byte) error {
	if err := producer.BeginTransaction(); err != nil {
		return err
	}
	if err := sendInvoice(producer, order); err != nil {
		return err
	}
	return producer.EndTransaction(ctx, kgo.TryCommit)
}
