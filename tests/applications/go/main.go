// The Go applications, with franz-go. The first argument names one of them.
package main

import (
	"context"
	"fmt"
	"log"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
)

var (
	ctx      = context.Background()
	repaired = slices.Contains(os.Args, "--repaired")
	ledger   = filepath.Join(os.Getenv("BELLWETHER_DIR"), "charges")
)

func main() {
	applications := map[string]func(){
		"memory_filter":    memoryFilter,
		"offsets_outside":  offsetsOutside,
		"read_uncommitted": readUncommitted,
		"seen_too_soon":    seenTooSoon,
		"unsaved_batch":    unsavedBatch,
	}
	applications[os.Args[1]]()
}

// settings returns the options of a client that retries quickly, followed by the given options.
func settings(own ...kgo.Opt) []kgo.Opt {
	return append([]kgo.Opt{
		kgo.SeedBrokers(strings.Split(os.Getenv("BELLWETHER_BOOTSTRAP"), ",")...),
		kgo.ClientID("billing"),
		kgo.DefaultProduceTopic("invoices"),
		kgo.ProducerLinger(0),
		kgo.RetryBackoffFn(func(int) time.Duration { return 10 * time.Millisecond }),
		kgo.MetadataMinAge(10 * time.Millisecond),
		kgo.HeartbeatInterval(50 * time.Millisecond),
		kgo.FetchMaxWait(20 * time.Millisecond),
	}, own...)
}

func newClient(own ...kgo.Opt) *kgo.Client {
	client, err := kgo.NewClient(settings(own...)...)
	must(err)
	return client
}

func newConsumer() *kgo.Client {
	return newClient(kgo.ConsumerGroup("billing"), kgo.ConsumeTopics("orders"), kgo.DisableAutoCommit())
}

// orders yields one record at a time, without end.
func orders(consumer *kgo.Client) func(func(*kgo.Record) bool) {
	return func(yield func(*kgo.Record) bool) {
		for {
			for _, order := range consumer.PollRecords(ctx, 1).Records() {
				if !yield(order) {
					return
				}
			}
		}
	}
}

// commit retries, since a consumer that joins again after a failed commit may keep its partitions and read on.
func commit(consumer *kgo.Client, order *kgo.Record) {
	for consumer.CommitRecords(ctx, order) != nil {
		time.Sleep(10 * time.Millisecond)
	}
}

func sendInvoice(producer *kgo.Client, order []byte) error {
	return producer.ProduceSync(ctx, &kgo.Record{Value: order}).FirstErr()
}

func charge(order []byte) {
	file, err := os.OpenFile(ledger, os.O_APPEND|os.O_CREATE|os.O_WRONLY, 0o600)
	must(err)
	defer file.Close()
	_, err = fmt.Fprintf(file, "%s\n", order)
	must(err)
}

func isCharged(order []byte) bool {
	charges, _ := os.ReadFile(ledger)
	return slices.Contains(strings.Fields(string(charges)), string(order))
}

func must(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
