package main

import (
	"bytes"
	"context"
	"log"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"

	"bellwether/clients/contract"
)

// transform runs a processor. The session aborts if the group rebalances, and goes back to the committed offsets after
// every abort.
func transform(a contract.Arguments) error {
	session, err := kgo.NewGroupTransactSession(options(a,
		kgo.TransactionalID(a.TransactionalID),
		kgo.TransactionTimeout(a.Timeout),
		kgo.RecordPartitioner(kgo.ManualPartitioner()),
		kgo.ConsumerGroup(a.Group),
		kgo.ConsumeTopics(a.Topic),
		kgo.ConsumeResetOffset(kgo.NewOffset().AtStart()),
		kgo.FetchIsolationLevel(kgo.ReadCommitted()),
		kgo.SessionTimeout(a.Session),
		kgo.HeartbeatInterval(a.Session/10),
		kgo.FetchMaxWait(50*time.Millisecond),
		// An error from End is fatal, so the retries must outlast a failover.
		kgo.RetryBackoffFn(func(int) time.Duration { return 400 * time.Millisecond }),
	)...)
	if err != nil {
		return err
	}
	defer session.Close()
	// Fence the predecessor now. The library would wait for the first record, which its pending offsets hold back.
	if _, _, err := session.Client().ProducerID(context.Background()); err != nil {
		return err
	}
	running := contract.Context()
	transactions := 0
	for {
		fetches := session.PollFetches(running)
		if running.Err() != nil {
			return nil
		}
		fetches.EachError(func(_ string, _ int32, err error) { log.Print("fetch: ", err) })
		var outputs []*kgo.Record
		fetches.EachRecord(func(r *kgo.Record) {
			partition := int32(r.Offset % int64(a.Partitions))
			outputs = append(outputs, &kgo.Record{Topic: a.Output, Partition: partition, Value: bytes.ToUpper(r.Value)})
		})
		if len(outputs) == 0 {
			continue
		}
		if err := session.Begin(); err != nil {
			return err
		}
		transactions++
		commit := transactions%contract.AbortEvery != 0
		if err := session.ProduceSync(context.Background(), outputs...).FirstErr(); err != nil {
			log.Print("produce: ", err)
			commit = false
		} else {
			contract.HoldOpen()
		}
		if _, err := session.End(context.Background(), kgo.TransactionEndTry(commit)); err != nil {
			return err
		}
	}
}
