// Runs a typical small test with franz-go, again and again: `whole_test BOOTSTRAP TIMES SYSTEM tuned|defaults`.
// Prints the microseconds of each run on a line.
package main

import (
	"context"
	"fmt"
	"log"
	"os"
	"strconv"
	"time"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"
	"github.com/twmb/franz-go/pkg/kversion"
)

const records = 10

func main() {
	if len(os.Args) != 5 {
		log.Fatal("usage: whole_test BOOTSTRAP TIMES SYSTEM tuned|defaults")
	}
	times, err := strconv.Atoi(os.Args[2])
	check(err)
	ctx := context.Background()
	for nth := range times {
		began, name := time.Now(), fmt.Sprint("test-", nth)
		write(ctx, name)
		read(ctx, name)
		fmt.Println(time.Since(began).Microseconds())
	}
}

// librdkafka's mock cluster has no CreateTopics, and closes the connection when franz-go joins a group with the newest
// versions that both have.
func isMock() bool {
	return os.Args[3] == "mock"
}

// A tuned test waits as little as it can, so that the time is the cluster's and not that of the client's pauses.
// Otherwise the client has its default settings.
func isTuned() bool {
	return os.Args[4] == "tuned"
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

func connect(options ...kgo.Opt) *kgo.Client {
	const pause = 10 * time.Millisecond
	if isTuned() {
		options = append(options, kgo.MetadataMinAge(pause), kgo.RetryBackoffFn(func(int) time.Duration { return pause }),
			kgo.RequestRetries(1000), kgo.UnknownTopicRetries(-1), kgo.DisableClientMetrics())
		if isMock() {
			options = append(options, kgo.MaxVersions(kversion.V2_3_0()))
		}
	}
	client, err := kgo.NewClient(append(options, kgo.SeedBrokers(os.Args[1]))...)
	check(err)
	return client
}

func create(ctx context.Context, client *kgo.Client, topic string) {
	request := kmsg.NewPtrCreateTopicsRequest()
	request.Topics = []kmsg.CreateTopicsRequestTopic{{Topic: topic, NumPartitions: 1, ReplicationFactor: 1}}
	response, err := request.RequestWith(ctx, client)
	check(err)
	check(kerr.ErrorForCode(response.Topics[0].ErrorCode))
}

func write(ctx context.Context, topic string) {
	var options []kgo.Opt
	if isTuned() {
		options = append(options, kgo.AllowAutoTopicCreation(), kgo.RecordPartitioner(kgo.ManualPartitioner()),
			kgo.ProducerLinger(0))
	}
	client := connect(options...)
	defer client.Close()
	if !isMock() {
		create(ctx, client, topic)
	}
	var all []*kgo.Record
	for nth := range records {
		all = append(all, &kgo.Record{Topic: topic, Value: []byte(strconv.Itoa(nth))})
	}
	if isTuned() {
		check(client.ProduceSync(ctx, all...).FirstErr())
		return
	}
	for _, record := range all {
		check(client.ProduceSync(ctx, record).FirstErr())
	}
}

func read(ctx context.Context, topic string) {
	// By default, franz-go starts at the earliest offset.
	options := []kgo.Opt{kgo.ConsumerGroup(topic), kgo.ConsumeTopics(topic)}
	if isTuned() {
		options = append(options, kgo.DisableAutoCommit())
	}
	client := connect(options...)
	defer client.Close()
	for next := 0; next < records; {
		fetches := client.PollFetches(ctx)
		check(fetches.Err())
		for _, record := range fetches.Records() {
			if string(record.Value) != strconv.Itoa(next) {
				log.Fatalf("expected record %d, found %q", next, record.Value)
			}
			next++
		}
	}
	if isTuned() {
		check(client.CommitUncommittedOffsets(ctx))
	}
}
