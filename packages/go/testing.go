package bellwether

import (
	"context"
	"testing"
	"time"
)

// TestBroker is a broker whose calls end the test if they fail. Other goroutines must use the embedded Broker.
type TestBroker struct {
	*Broker
	t testing.TB
}

// New starts a broker that stops when the test ends. With Options.Verify, a bad verdict fails the test.
func New(t testing.TB, options Options) *TestBroker {
	t.Helper()
	broker, err := start(context.Background(), options, &t)
	b := &TestBroker{broker, t}
	b.must(err)
	explain := broker.watch(t, time.Time{})
	t.Cleanup(func() {
		explain()
		if err := broker.Stop(); err != nil {
			t.Errorf("bellwether: %v", err)
		}
	})
	return b
}

// For lends a shared broker to a test, and resets it when the test ends. Parallel tests take turns, so call For after
// t.Parallel, and not in both a test and its subtest. With Options.Verify, a bad verdict fails the test.
func (b *Broker) For(t testing.TB) *TestBroker {
	b.turn.Lock()
	owner := b.test.Swap(&t)
	explain := b.watch(t, time.Now())
	t.Cleanup(func() {
		defer b.turn.Unlock()
		defer b.test.Store(owner)
		explain()
		if err := b.Reset(context.Background()); err != nil {
			t.Errorf("bellwether: %v", err)
		}
	})
	return &TestBroker{b, t}
}

// ClientConfig calls [Broker.ClientConfig].
func (b *TestBroker) ClientConfig() ClientConfig {
	b.t.Helper()
	result, err := b.Broker.ClientConfig()
	b.must(err)
	return result
}

// ClientConfigFor calls [Broker.ClientConfigFor].
func (b *TestBroker) ClientConfigFor(user string) ClientConfig {
	b.t.Helper()
	result, err := b.Broker.ClientConfigFor(user)
	b.must(err)
	return result
}

// SchemaRegistryURL calls [Broker.SchemaRegistryURL], and ends the test if there is no registry.
func (b *TestBroker) SchemaRegistryURL() string {
	b.t.Helper()
	url := b.Broker.SchemaRegistryURL()
	if url == "" {
		b.t.Fatal("bellwether: the broker has no Schema Registry: start it with Options.SchemaRegistry")
	}
	return url
}

// Fault calls [Broker.Fault].
func (b *TestBroker) Fault(fault Fault) Injected {
	b.t.Helper()
	injected, err := b.Broker.Fault(context.Background(), fault)
	b.must(err)
	return injected
}

// Faults calls [Broker.Faults].
func (b *TestBroker) Faults() []Injected {
	b.t.Helper()
	faults, err := b.Broker.Faults(context.Background())
	b.must(err)
	return faults
}

// Clear calls [Broker.Clear].
func (b *TestBroker) Clear(fault Injected) {
	b.t.Helper()
	b.must(b.Broker.Clear(context.Background(), fault))
}

// ClearAll calls [Broker.ClearAll].
func (b *TestBroker) ClearAll() {
	b.t.Helper()
	b.must(b.Broker.ClearAll(context.Background()))
}

// Wait calls [Broker.Wait].
func (b *TestBroker) Wait(until Until) {
	b.t.Helper()
	b.must(b.Broker.Wait(context.Background(), until))
}

// Topic calls [Broker.Topic].
func (b *TestBroker) Topic(topic Topic) {
	b.t.Helper()
	b.must(b.Broker.Topic(context.Background(), topic))
}

// State calls [Broker.State].
func (b *TestBroker) State() map[string]any {
	b.t.Helper()
	state, err := b.Broker.State(context.Background())
	b.must(err)
	return state
}

// Produce calls [Broker.Produce].
func (b *TestBroker) Produce(topic string, records []NewRecord) {
	b.t.Helper()
	b.must(b.Broker.Produce(context.Background(), topic, records))
}

// Records calls [Broker.Records].
func (b *TestBroker) Records(topic string, count int, filters ...Filter) []Record {
	b.t.Helper()
	result, err := b.Broker.Records(context.Background(), topic, count, filters...)
	b.must(err)
	return result
}

// Requests calls [Broker.Requests].
func (b *TestBroker) Requests() []map[string]any {
	b.t.Helper()
	result, err := b.Broker.Requests(context.Background())
	b.must(err)
	return result
}

// Timeline calls [Broker.Timeline].
func (b *TestBroker) Timeline() []string {
	b.t.Helper()
	result, err := b.Broker.Timeline(context.Background())
	b.must(err)
	return result
}

// Report calls [Broker.Report].
func (b *TestBroker) Report() string {
	b.t.Helper()
	result, err := b.Broker.Report(context.Background())
	b.must(err)
	return result
}

// Application calls [Broker.Application].
func (b *TestBroker) Application() []Problem {
	b.t.Helper()
	result, err := b.Broker.Application(context.Background())
	b.must(err)
	return result
}

// ACLs calls [Broker.ACLs].
func (b *TestBroker) ACLs() []ACL {
	b.t.Helper()
	result, err := b.Broker.ACLs(context.Background())
	b.must(err)
	return result
}

// Verdict calls [Broker.Verdict].
func (b *TestBroker) Verdict() Verdict {
	b.t.Helper()
	verdict, err := b.Broker.Verdict(context.Background())
	b.must(err)
	return verdict
}

// Reset calls [Broker.Reset].
func (b *TestBroker) Reset(topics ...string) {
	b.t.Helper()
	b.must(b.Broker.Reset(context.Background(), topics...))
}

// Stop calls [Broker.Stop].
func (b *TestBroker) Stop() {
	b.t.Helper()
	b.must(b.Broker.Stop())
}

func (b *TestBroker) must(err error) {
	b.t.Helper()
	if err != nil {
		b.t.Fatalf("bellwether: %v", err)
	}
}
