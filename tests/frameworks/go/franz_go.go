package main

import (
	"log"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
)

// withFranzGo writes the invoices of each poll, and commits its offsets, in one transaction.
func withFranzGo() {
	session, err := kgo.NewGroupTransactSession(
		kgo.SeedBrokers(brokers...),
		kgo.ConsumerGroup("billing"),
		kgo.ConsumeTopics("orders"),
		kgo.FetchIsolationLevel(kgo.ReadCommitted()),
		kgo.TransactionalID("billing"),

		kgo.HeartbeatInterval(soon),
		kgo.MetadataMinAge(soon),
		kgo.RetryBackoffFn(func(int) time.Duration { return soon }),
		kgo.FetchMaxWait(10*soon),
	)
	must(err)
	for {
		fetches := session.PollFetches(ctx)
		fetches.EachError(func(_ string, _ int32, err error) { log.Print(err) })
		must(session.Begin())
		writes := kgo.AbortingFirstErrPromise(session.Client())
		for order := range fetches.RecordsAll() {
			session.Produce(ctx, &kgo.Record{Topic: "invoices", Value: order.Value}, writes.Promise())
		}
		committed, err := session.End(ctx, writes.Err() == nil)
		if !committed {
			log.Fatalf("the transaction was not committed: %v", err)
		}
	}
}
