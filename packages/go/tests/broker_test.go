package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"strings"
	"testing"
	"time"

	bw "bellwether"
	"github.com/twmb/franz-go/pkg/kgo"
)

// otherHost is local, but not the default. Of 127.0.0.0/8, macOS has only the first address.
func otherHost() string {
	if runtime.GOOS == "darwin" {
		return "[::1]"
	}
	return "127.0.0.2"
}

func TestAClientWritesAndReadsBehindTheProxy(t *testing.T) {
	upstream := bw.New(t, bw.Options{Topics: []string{"orders"}, Verify: true})
	kafka := bw.New(t, bw.Options{Proxy: upstream.Address()})
	kafka.Fault(bw.Delay(time.Millisecond).API("Produce").Topic("orders").Partition(0).Times(1))
	client, err := kgo.NewClient(kgo.SeedBrokers(kafka.Brokers()...), kgo.ConsumeTopics("orders"))
	equal(t, err, nil)
	defer client.Close()
	equal(t, client.ProduceSync(t.Context(), &kgo.Record{Topic: "orders", Value: []byte("one")}).FirstErr(), nil)
	equal(t, string(client.PollFetches(t.Context()).Records()[0].Value), "one")
	equal(t, kafka.Faults()[0].Struck, 1)
	kafka.ClearAll()
	equal(t, len(kafka.Faults()), 0)
}

func TestThreeNodesReplicateAndFailOver(t *testing.T) {
	kafka := bw.New(t, bw.Options{Nodes: 3, Topics: []string{"orders"}})
	kafka.Wait(bw.InSync("orders").Replicas(3).Within(time.Minute))
	kill := kafka.Fault(bw.Kill().Topic("orders"))
	kafka.Wait(bw.Leader("orders").Within(time.Minute))
	kafka.Clear(kill)
	kafka.Wait(bw.Ready().Node(*kill.Node).Within(time.Minute))
}

func TestASharedBrokerIsResetForEachTest(t *testing.T) {
	shared := bw.New(t, bw.Options{})
	for range 3 {
		t.Run("", func(t *testing.T) {
			t.Parallel()
			kafka := shared.For(t)
			equal(t, fmt.Sprint(kafka.Faults(), kafka.State()["topics"]), "[] []")
			kafka.Topic(bw.Topic{Name: "orders"})
			kafka.Fault(bw.Pause())
		})
	}
}

func TestAWaitDoesNotBlockOtherGoroutines(t *testing.T) {
	kafka := bw.New(t, bw.Options{})
	late, waiting := bw.TopicKnown("late"), make(chan error)
	go func() { waiting <- kafka.Broker.Wait(t.Context(), late.Within(time.Minute)) }()
	refusal, _ := errors.AsType[*bw.ControlError](kafka.Broker.Wait(t.Context(), late.Within(50*time.Millisecond)))
	equal(t, refusal.Status, 504)
	kafka.Topic(bw.Topic{Name: "late", Partitions: 2, Configs: map[string]string{"retention.ms": "1000"}})
	equal(t, <-waiting, nil)
}

func TestSeededRecordsAreFoundByKeyAndText(t *testing.T) {
	seed := filepath.Join(t.TempDir(), "seed.yaml")
	records := "[{key: a&b, value: paid in full}, {key: a&b, value: open}, {key: a&bc, value: paid in full}]"
	equal(t, os.WriteFile(seed, []byte("topics: [{name: orders, records: "+records+"}]"), 0o600), nil)
	found := bw.New(t, bw.Options{SeedFile: seed}).Records("orders", 1, bw.WithKey("a&b"), bw.Containing("d in f"))
	equal(t, len(found), 1)
	equal(t, found[0].Offset, 0)
}

func TestErrorsHaveTheBrokersText(t *testing.T) {
	kafka := bw.New(t, bw.Options{})
	_, err := kafka.Broker.Fault(t.Context(), bw.Count().With("topik", "orders"))
	contains(t, err, "topic")
	kafka.Stop()
	contains(t, kafka.Broker.ClearAll(t.Context()), "has stopped")
}

func TestAFailedStartSaysWhy(t *testing.T) {
	for text, options := range map[string]bw.Options{
		"num.partitions":    {Configs: map[string]string{"num.partitons": "2"}},
		"BELLWETHER_BINARY": {Binary: "./missing"},
		"cannot unpack":     {Binary: "missing.jar"},
	} {
		_, err := bw.Start(t.Context(), options)
		contains(t, err, text)
	}
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	_, err := bw.Start(ctx, bw.Options{})
	equal(t, errors.Is(err, context.Canceled), true)
}

func TestABadVerdictFailsTheTest(t *testing.T) {
	var test recorder
	var kafka *bw.TestBroker
	t.Run("", func(t *testing.T) {
		test.TB = t
		kafka = bw.New(&test, bw.Options{Binary: os.Getenv("STAND_IN"), Verify: true})
		equal(t, kafka.For(&test).Verdict().NotGuaranteed[0].Topic, "orders")
		equal(t, kafka.Verdict().Lost[0].Records, 3)
	})
	// Once at the reset, and once at the stop.
	equal(t, strings.Count(test.failures, `"é" was lost`), 2)
	contains(t, kafka.Log(), "last line")
	contains(t, kafka.Log(), "stopped cleanly")
}

func TestABinaryOfAnotherVersionIsRefused(t *testing.T) {
	for field, text := range map[string]string{"version=0.1.0": "is version 0.1.0;", "": "is an older build;"} {
		_, err := bw.Start(t.Context(), bw.Options{Binary: os.Getenv("STAND_IN"), Args: []string{"--version-field=" + field}})
		contains(t, err, text)
	}
}

func TestTheUsersAddressesWin(t *testing.T) {
	configs := map[string]string{"listeners": "PLAINTEXT://" + otherHost() + ":0"}
	args := []string{"--control=" + otherHost() + ":0", "--test-timeouts"}
	kafka := bw.New(t, bw.Options{Nodes: 2, Configs: configs, Args: args})
	equal(t, strings.Count(kafka.Address(), otherHost()+":"), 2)
	contains(t, kafka.Control(), otherHost()+":")
}

func TestWhatChecksNothingWarnsOnceInItsTest(t *testing.T) {
	var owner, borrower recorder
	t.Run("", func(t *testing.T) {
		owner.TB = t
		configs, args := map[string]string{"listeners": "PLAINTEXT://" + otherHost() + ":0"}, []string{"--listen=127.0.0.1:0"}
		shared := bw.New(&owner, bw.Options{Topics: []string{"orders"}, Verify: true, Configs: configs, Args: args})
		t.Run("", func(t *testing.T) {
			borrower.TB = t
			kafka := shared.For(&borrower)
			kafka.Wait(bw.Consumed("nobody", "orders"))
			kafka.Clear(kafka.Fault(bw.Drop().Topic("cleared")))
			kafka.Fault(bw.Drop().Topic("judged"))
			kafka.Verdict()
			kafka.Fault(bw.Drop().Topic("reset"))
		})
		shared.Fault(bw.Drop().Topic("stopped"))
	})
	words := regexp.MustCompile(`--listen|nobody|cleared|judged|reset|stopped`)
	equal(t, fmt.Sprint(words.FindAllString(owner.log, -1)), "[--listen stopped]")
	equal(t, fmt.Sprint(words.FindAllString(borrower.log, -1)), "[nobody cleared judged reset]")
}

type recorder struct {
	testing.TB
	failures, log string
}

func (r *recorder) Logf(format string, args ...any) { r.log += fmt.Sprintf(format, args...) }

func (r *recorder) Errorf(format string, args ...any) { r.failures += fmt.Sprintf(format, args...) }

func equal[T comparable](t *testing.T, got, want T) {
	t.Helper()
	if got != want {
		t.Fatalf("got %v, want %v", got, want)
	}
}

func contains(t *testing.T, got any, want string) {
	t.Helper()
	if !strings.Contains(fmt.Sprint(got), want) {
		t.Fatalf("got %v, want %q in it", got, want)
	}
}
