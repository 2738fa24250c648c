package main

import (
	"crypto/rand"
	"fmt"
	"strings"
	"testing"
	"time"

	bw "bellwether"
	"bellwether/sweep"
	"github.com/twmb/franz-go/pkg/kgo"
)

var withOrders = bw.Options{Topics: []string{"orders"}}

// watched keeps what a test would print.
type watched struct {
	testing.TB
	text     string
	cleanups []func()
}

func (w *watched) Errorf(format string, args ...any) { w.text += fmt.Sprintf(format, args...) }
func (w *watched) Logf(format string, args ...any)   { w.text += fmt.Sprintf(format, args...) }
func (w *watched) Skip(...any)                       {}
func (w *watched) Failed() bool                      { return true }
func (w *watched) Cleanup(f func())                  { w.cleanups = append(w.cleanups, f) }

// copies writes one record, and returns how often the topic has it.
func copies(t testing.TB, kafka *bw.TestBroker, options ...kgo.Opt) int {
	soon := kgo.RetryBackoffFn(func(int) time.Duration { return time.Millisecond })
	options = append(options, kgo.SeedBrokers(kafka.Brokers()...), soon, kgo.MetadataMinAge(10*time.Millisecond))
	client, err := kgo.NewClient(options...)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(client.Close)
	t.Log(client.ProduceSync(t.Context(), &kgo.Record{Topic: "orders", Key: []byte("k")}).FirstErr())
	return len(kafka.Records("orders", 0))
}

func TestASweepFailsOnlyTheTestThatAFaultBreaks(t *testing.T) {
	atMostOnce := func(options ...kgo.Opt) func(testing.TB, *bw.TestBroker) {
		return func(t testing.TB, kafka *bw.TestBroker) {
			if n := copies(t, kafka, options...); n > 1 {
				t.Fatalf("%d copies", n)
			}
		}
	}
	stamped := bw.SweepOptions{
		Options: bw.Options{Topics: []string{"orders", "stamps"}},
		Expect:  map[string]string{"stamps": "exactly-once"},
		Ignore:  []string{"stamp"},
	}
	bw.Sweep(t, stamped, func(t testing.TB, kafka *bw.TestBroker) {
		kafka.Produce("stamps", bw.Values(fmt.Sprintf(`{"stamp": %q}`, rand.Text())))
		atMostOnce()(t, kafka)
	})
	failed := &watched{TB: t}
	bw.Sweep(failed, bw.SweepOptions{Options: withOrders}, atMostOnce(kgo.DisableIdempotentWrite()))
	equal(t, strings.Contains(failed.text, "its response was lost:\n    2 copies"), true)
}

func TestASweepThatOnlyWritesInputFails(t *testing.T) {
	failed, runs := &watched{TB: t}, 0
	bw.Sweep(failed, bw.SweepOptions{Options: withOrders, Inputs: []string{"orders"}}, func(t testing.TB, kafka *bw.TestBroker) {
		runs++
		copies(t, kafka, kgo.DisableIdempotentWrite())
	})
	equal(t, runs, 1)
	equal(t, failed.text != "", true)
}

func TestASkipAfterAFaultFailsTheSweep(t *testing.T) {
	t.Setenv("BELLWETHER_SCHEDULE", "kgo:Produce:orders:1:refused")
	failed := &watched{TB: t}
	bw.Sweep(failed, bw.SweepOptions{Options: withOrders}, func(t testing.TB, kafka *bw.TestBroker) {
		if copies(t, kafka) == 0 {
			t.Skip("Kafka is not available")
		}
	})
	equal(t, strings.Contains(failed.text, "the test was skipped"), true)
}

func TestAFailedTestShowsTheReport(t *testing.T) {
	failed := &watched{TB: t}
	kafka := bw.New(failed, bw.Options{Topics: []string{"orders"}, Verify: true})
	kafka.Fault(bw.Drop().API("Produce").After().Times(1))
	equal(t, copies(t, kafka, kgo.DisableIdempotentWrite()), 2)
	found := kafka.Application()[0]
	equal(t, fmt.Sprintln(found.Kind, *found.Offset, found.Key), "appended-twice 1 k\n")
	equal(t, kafka.Verdict().Application[0].Why, found.Why)
	equal(t, kafka.Requests()[0]["api"], "ApiVersions")
	failed.cleanups[0]()
	equal(t, strings.Contains(failed.text, "Produce orders-0@0: it took effect, but got no response"), true)
}

func TestRecordsAreWrittenAndReadWithoutAClient(t *testing.T) {
	kafka := bw.New(t, withOrders)
	headers := []bw.Header{{Key: "via", Value: []byte{255}}, {Key: "via"}}
	kafka.Produce("orders", append(bw.Values("é"), bw.NewRecord{Key: []byte{255, 0}, Headers: headers}))
	records := kafka.Records("orders", 2)
	equal(t, string(records[0].Value), "é")
	equal(t, fmt.Sprint(records[1].Offset, records[1].Key, records[1].Value == nil), "1 [255 0] true")
	equal(t, fmt.Sprintf("%#v", records[1].Headers), fmt.Sprintf("%#v", headers))
}

func TestAPointGoesToTheControlAddressWithTheToken(t *testing.T) {
	t.Setenv("BELLWETHER_CONTROL", "")
	equal(t, sweep.Point(t.Context(), ""), nil)
	t.Setenv("BELLWETHER_CONTROL_TOKEN", " secret\n")
	kafka := bw.New(t, bw.Options{})
	t.Setenv("BELLWETHER_CONTROL", kafka.Control())
	equal(t, sweep.Point(t.Context(), `"stored" é`), nil)
	contains(t, sweep.Point(t.Context(), ""), "name")
	t.Setenv("BELLWETHER_CONTROL_TOKEN", "")
	contains(t, sweep.Point(t.Context(), "stored"), "401")
	kafka.Stop()
	contains(t, sweep.Point(t.Context(), "stored"), "did not respond")
}
