// One producer or consumer of franz-go that takes commands on standard input: see tests/recipes/README.md.
package main

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"log"
	"os"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"
	"time"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"
)

type application struct {
	client     *kgo.Client
	topic      string
	consumes   bool
	lastRead   *kgo.Record
	throttleMs atomic.Int64
	// For a member of a share group: the first error of its acknowledgements since the last commit.
	refusal chan error
}

func main() {
	a := &application{consumes: os.Args[1] != "producer", topic: os.Args[2]}
	options := []kgo.Opt{
		kgo.WithHooks(a),
		kgo.WithLogger(kgo.BasicLogger(os.Stderr, kgo.LogLevelInfo, nil)),
		// By default, a retry may wait five seconds for new metadata.
		kgo.MetadataMinAge(100 * time.Millisecond),
	}
	if a.consumes {
		options = append(options, kgo.ConsumeTopics(a.topic), kgo.FetchMaxWait(500*time.Millisecond))
	}
	for _, setting := range os.Args[3:] {
		if group, found := strings.CutPrefix(setting, "group.id="); found && os.Args[1] == "worker" {
			a.refusal = make(chan error, 1)
			options = append(options, kgo.ShareGroup(group), kgo.ShareAckCallback(a.acknowledged))
		} else {
			options = append(options, translate(setting)...)
		}
	}
	var err error
	if a.client, err = kgo.NewClient(options...); err != nil {
		log.Fatal(err)
	}
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		words := strings.Fields(lines.Text())
		fmt.Println(a.perform(context.Background(), words[0], words[1:]))
	}
}

// translate returns the options for a setting of the Java client.
func translate(setting string) []kgo.Opt {
	switch setting {
	case "enable.idempotence=true", "auto.offset.reset=earliest", "isolation.level=read_uncommitted":
		return nil
	case "enable.idempotence=false":
		return []kgo.Opt{kgo.DisableIdempotentWrite()}
	case "acks=1":
		return []kgo.Opt{kgo.RequiredAcks(kgo.LeaderAck())}
	case "auto.offset.reset=none":
		return []kgo.Opt{kgo.ConsumeResetOffset(kgo.NoResetOffset())}
	case "isolation.level=read_committed":
		return []kgo.Opt{kgo.FetchIsolationLevel(kgo.ReadCommitted())}
	}
	switch key, value, _ := strings.Cut(setting, "="); key {
	case "bootstrap.servers":
		return []kgo.Opt{kgo.SeedBrokers(strings.Split(value, ",")...)}
	case "client.id":
		return []kgo.Opt{kgo.ClientID(value)}
	case "group.id":
		return []kgo.Opt{kgo.ConsumerGroup(value), kgo.DisableAutoCommit(), kgo.BlockRebalanceOnPoll()}
	case "transactional.id":
		return []kgo.Opt{kgo.TransactionalID(value)}
	case "retries":
		return []kgo.Opt{kgo.RecordRetries(number(value))}
	case "delivery.timeout.ms":
		return []kgo.Opt{kgo.RecordDeliveryTimeout(time.Duration(number(value)) * time.Millisecond)}
	case "retry.backoff.max.ms":
		backoff := time.Duration(number(value)) * time.Millisecond
		return []kgo.Opt{kgo.RetryBackoffFn(func(int) time.Duration { return backoff }), kgo.RequestRetries(1000)}
	}
	log.Fatalf("unknown setting %s", setting)
	return nil
}

func number(text string) int {
	n, err := strconv.Atoi(text)
	if err != nil {
		log.Fatal(err)
	}
	return n
}

// OnBrokerThrottle implements kgo.HookBrokerThrottle.
func (a *application) OnBrokerThrottle(_ kgo.BrokerMetadata, interval time.Duration, _ bool) {
	a.throttleMs.Store(interval.Milliseconds())
}

func (a *application) acknowledged(_ *kgo.Client, results kgo.ShareAckResults) {
	for _, result := range results {
		if result.Err != nil && len(a.refusal) == 0 {
			a.refusal <- result.Err
		}
	}
}

// accept accepts the records of the last poll.
func (a *application) accept(ctx context.Context) error {
	a.client.MarkAcks(kgo.AckAccept)
	if err := a.client.FlushAcks(ctx); err != nil || len(a.refusal) == 0 {
		return err
	}
	return <-a.refusal
}

func (a *application) perform(ctx context.Context, command string, words []string) string {
	switch command {
	case "send":
		return a.send(ctx, words)
	case "read":
		return a.read(ctx, words[0])
	case "leader":
		return a.leader(ctx)
	case "throttled":
		return fmt.Sprint(a.throttleMs.Load())
	case "begin":
		return outcome(a.client.BeginTransaction())
	case "commit":
		if a.refusal != nil {
			return outcome(a.accept(ctx))
		}
		if a.consumes {
			return outcome(a.client.CommitRecords(ctx, a.lastRead))
		}
		return outcome(a.client.EndTransaction(ctx, kgo.TryCommit))
	case "close":
		a.client.CloseAllowingRebalance()
		return outcome(nil)
	}
	return "unknown command"
}

func (a *application) send(ctx context.Context, values []string) string {
	var records []*kgo.Record
	for _, value := range values {
		records = append(records, &kgo.Record{Topic: a.topic, Value: []byte(value)})
	}
	var outcomes []string
	for _, result := range a.client.ProduceSync(ctx, records...) {
		if result.Err != nil {
			outcomes = append(outcomes, outcome(result.Err))
		} else {
			outcomes = append(outcomes, fmt.Sprint(result.Record.Offset))
		}
	}
	return strings.Join(outcomes, " ")
}

func (a *application) read(ctx context.Context, last string) string {
	var values []string
	for !slices.Contains(values, last) {
		a.client.AllowRebalance()
		limit := 1
		if a.refusal != nil {
			// The next poll would accept these records, so it takes all at once.
			limit = 0
		}
		fetches := a.client.PollRecords(ctx, limit)
		if err := fetches.Err(); err != nil {
			return outcome(err)
		}
		for _, a.lastRead = range fetches.Records() {
			values = append(values, string(a.lastRead.Value))
		}
	}
	return strings.Join(values, " ")
}

func (a *application) leader(ctx context.Context) string {
	request := kmsg.NewPtrMetadataRequest()
	request.Topics = []kmsg.MetadataRequestTopic{{Topic: &a.topic}}
	response, err := request.RequestWith(ctx, a.client)
	if err != nil {
		return outcome(err)
	}
	return fmt.Sprint(response.Topics[0].Partitions[0].Leader)
}

// outcome returns "ok", or the name that an application would compare the error with.
func outcome(err error) string {
	if err == nil {
		return "ok"
	}
	log.Print(err)
	if errors.Is(err, kgo.ErrRecordTimeout) {
		return "ErrRecordTimeout"
	}
	if errors.Is(err, kgo.ErrRecordRetries) {
		return "ErrRecordRetries"
	}
	if kafka, ok := errors.AsType[*kerr.Error](err); ok {
		return kafka.Message
	}
	return err.Error()
}
