// Package bellwether runs a Kafka broker for your tests, which fails when you tell it to.
//
// Use [New] in a test, or [Start] anywhere else.
package bellwether

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log"
	"net/http"
	"regexp"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"
)

// The broker limits each call itself. This timeout only matters if its process is frozen.
const responseTimeout = 2 * time.Minute

// This client uses no proxy, and opens a connection for each call.
var client = http.Client{Transport: &http.Transport{DisableKeepAlives: true}}

// Options describe a broker. The zero value is one node.
type Options struct {
	// Nodes is the size of the cluster. Several nodes replicate their topics and fail over quickly.
	Nodes int
	// Topics exist at the start and after each reset. Each is NAME[:PARTITIONS[:REPLICAS]].
	Topics []string
	// SeedFile is the path of a file of topics, schemas, records and offsets that exist at the start and after each reset.
	SeedFile string
	// Configs are broker configurations, by Kafka's names.
	Configs map[string]string
	// Verify checks the broker's guarantees. Reset and Stop then return a [VerdictError] if the verdict is bad.
	Verify bool
	// SchemaRegistry also serves a Schema Registry, at [Broker.SchemaRegistryURL].
	SchemaRegistry bool
	// TLS serves TLS, with certificates in a temporary directory.
	TLS bool
	// Certificates is a directory to use instead, and implies TLS. Its files are created if necessary, and stay.
	Certificates string
	// SASL demands a login with this mechanism: PLAIN, SCRAM-SHA-256, SCRAM-SHA-512 or OAUTHBEARER.
	SASL string
	// Users can log in. The first is the one in [Broker.ClientConfig].
	Users []User
	// Proxy is the address of another Kafka. If it is set, a proxy in front of it starts instead of a broker.
	Proxy string
	// Args are further command-line arguments.
	Args []string
	// Binary is the path of the program, or of the Maven jar that holds it. The default is BELLWETHER_BINARY, else the
	// binary of a release's module, else bellwether on the PATH.
	Binary string
}

// Topic is a topic to create. By default it has one partition, and a replica on each node, up to three.
type Topic struct {
	Name       string            `json:"name"`
	Partitions int               `json:"partitions,omitempty"`
	Replicas   int               `json:"replicas,omitempty"`
	Configs    map[string]string `json:"configs,omitempty"`
}

// Broker is a cluster in a child process. Goroutines may share it.
type Broker struct {
	child    *child
	security *security
	verify   bool
	stop     sync.Once
	turn     sync.Mutex
	// test gets the warnings. It is nil outside of New and For.
	test         atomic.Pointer[testing.TB]
	hasFaults    atomic.Bool
	hasExplained atomic.Bool
	warnedFaults sync.Map
}

// warned is a response with warnings.
type warned struct{ Warnings []string }

var aboutFault = regexp.MustCompile(`^Fault \d+`)

// Start starts a broker on free ports, and returns when clients can connect. The context limits only the start.
//
// Warnings, such as about a fault that was never applied, go to the standard logger. With [New] and [Broker.For] they
// go to the test's log.
func Start(ctx context.Context, options Options) (*Broker, error) {
	return start(ctx, options, nil)
}

func start(ctx context.Context, options Options, test *testing.TB) (*Broker, error) {
	binary, err := findBinary(options.Binary)
	if err != nil {
		return nil, err
	}
	security, err := newSecurity(options)
	if err != nil {
		return nil, err
	}
	child, err := startChild(ctx, binary, append(options.arguments(), security.arguments(options.Proxy != "")...))
	if err != nil {
		security.close()
		return nil, err
	}
	broker := &Broker{child: child, security: security, verify: options.Verify}
	broker.test.Store(test)
	broker.warn(child.warnings)
	return broker, nil
}

// Address returns the value for bootstrap.servers.
func (b *Broker) Address() string { return b.child.address }

// Brokers returns HOST:PORT for each node.
func (b *Broker) Brokers() []string { return strings.Split(b.child.address, ",") }

// Listeners returns the same list for each listener, by its name. It is empty unless there are several.
func (b *Broker) Listeners() map[string][]string {
	addresses := map[string][]string{}
	for _, listener := range b.child.listeners {
		addresses[listener.name] = strings.Split(listener.address, ",")
	}
	return addresses
}

// Control returns the control address, HOST:PORT, for a browser or `bellwether fault`.
func (b *Broker) Control() string { return b.child.control }

// SchemaRegistryURL returns the URL of the Schema Registry, or "" if there is none.
func (b *Broker) SchemaRegistryURL() string { return b.child.registryURL }

// PID returns the id of the child process.
func (b *Broker) PID() int { return b.child.process.Pid }

// Log returns the last 64 KiB of the broker's log.
func (b *Broker) Log() string { return b.child.log.String() }

// Fault injects a fault, and returns when it is in effect.
func (b *Broker) Fault(ctx context.Context, fault Fault) (Injected, error) {
	b.hasFaults.Store(true)
	return call[Injected](ctx, b, http.MethodPost, "/faults", fault.fields)
}

// Faults lists the faults, with how often each has been applied.
func (b *Broker) Faults(ctx context.Context) ([]Injected, error) {
	list, err := call[struct{ Faults []Injected }](ctx, b, http.MethodGet, "/faults", nil)
	return list.Faults, err
}

// Clear ends a fault: its node starts, resumes or reconnects.
func (b *Broker) Clear(ctx context.Context, fault Injected) error {
	return b.do(ctx, http.MethodDelete, fmt.Sprint("/faults/", fault.ID), nil)
}

// ClearAll ends all faults.
func (b *Broker) ClearAll(ctx context.Context) error {
	return b.do(ctx, http.MethodDelete, "/faults", nil)
}

// Wait waits for a condition.
func (b *Broker) Wait(ctx context.Context, until Until) error {
	return b.do(ctx, http.MethodPost, "/wait", until.fields)
}

// Topic creates a topic, and returns when it is usable.
func (b *Broker) Topic(ctx context.Context, topic Topic) error {
	return b.do(ctx, http.MethodPost, "/topics", topic)
}

// State describes the nodes, topics and groups.
func (b *Broker) State(ctx context.Context) (map[string]any, error) {
	return call[map[string]any](ctx, b, http.MethodGet, "/state", nil)
}

// Requests lists the latest requests of clients, and older ones that a fault was applied to.
func (b *Broker) Requests(ctx context.Context) ([]map[string]any, error) {
	result, err := call[struct{ Requests []map[string]any }](ctx, b, http.MethodGet, "/requests", nil)
	return result.Requests, err
}

// Timeline lists what has happened: faults, the requests that they were applied to, rebalances and commits.
func (b *Broker) Timeline(ctx context.Context) ([]string, error) {
	result, err := call[struct{ Timeline []string }](ctx, b, http.MethodGet, "/timeline", nil)
	return result.Timeline, err
}

// Application lists what has gone wrong for the clients. It needs Options.Verify or Options.Proxy.
func (b *Broker) Application(ctx context.Context) ([]Problem, error) {
	result, err := call[struct{ Application []Problem }](ctx, b, http.MethodGet, "/application", nil)
	return result.Application, err
}

// ACLs lists the minimal ACLs that each principal has needed since the start or the last reset.
func (b *Broker) ACLs(ctx context.Context) ([]ACL, error) {
	result, err := call[struct {
		ACLs []ACL
		warned
	}](ctx, b, http.MethodGet, "/acls", nil)
	b.warn(result.Warnings)
	return result.ACLs, err
}

// Verdict judges the time since the start or the last reset. It needs Options.Verify.
func (b *Broker) Verdict(ctx context.Context) (Verdict, error) {
	result, err := call[struct {
		Verdict
		warned
	}](ctx, b, http.MethodGet, "/verdict", nil)
	b.warn(result.Warnings)
	return result.Verdict, err
}

// Reset clears all faults and empties the cluster, then creates the topics of the options and these.
func (b *Broker) Reset(ctx context.Context, topics ...string) error {
	return errors.Join(b.check(ctx), b.do(ctx, http.MethodPost, "/reset", fields{"topics": topics}))
}

// Stop ends the child process. Further stops do nothing.
func (b *Broker) Stop() (err error) {
	b.stop.Do(func() {
		err = b.check(context.Background())
		if b.hasFaults.Load() {
			// If the broker has ended, there are no faults to warn about.
			_ = b.do(context.Background(), http.MethodGet, "/warnings", nil)
		}
		b.child.stop()
		b.security.close()
	})
	return err
}

func (o Options) arguments() []string {
	args := []string{"broker"}
	if o.Proxy != "" {
		args = []string{"proxy", "--bootstrap=" + o.Proxy}
	}
	args = append(args, "--embedded")
	if o.Nodes != 0 && o.Nodes != 1 {
		args = append(args, fmt.Sprint("--nodes=", o.Nodes), "--test-cluster")
	}
	if o.Verify {
		args = append(args, "--verify")
	}
	if o.SchemaRegistry {
		args = append(args, "--schema-registry=127.0.0.1:0")
	}
	if o.SeedFile != "" {
		args = append(args, "--seed-file="+o.SeedFile)
	}
	for _, topic := range o.Topics {
		args = append(args, "--topic="+topic)
	}
	for name, value := range o.Configs {
		args = append(args, "-c"+name+"="+value)
	}
	return append(args, o.Args...)
}

func (b *Broker) check(ctx context.Context) error {
	if !b.verify {
		return nil
	}
	verdict, err := b.Verdict(ctx)
	if err == nil && !verdict.OK {
		return &VerdictError{verdict}
	}
	return err
}

func (b *Broker) do(ctx context.Context, method, path string, body any) error {
	result, err := call[warned](ctx, b, method, path, body)
	b.warn(result.Warnings)
	return err
}

// warn shows warnings. Each fault gets one warning, even if later responses word it differently.
func (b *Broker) warn(warnings []string) {
	logf := log.Printf
	if test := b.test.Load(); test != nil {
		logf = (*test).Logf
	}
	for _, warning := range warnings {
		if fault := aboutFault.FindString(warning); fault != "" {
			if _, shown := b.warnedFaults.LoadOrStore(fault, true); shown {
				continue
			}
		}
		logf("bellwether: warning: %s", warning)
	}
}

func call[Reply any](ctx context.Context, b *Broker, method, path string, body any) (result Reply, err error) {
	// If the broker has ended, another process may have its port by now.
	if !b.child.running() {
		return result, fmt.Errorf("the broker has stopped\n%s", b.Log())
	}
	var content []byte
	if body != nil {
		if content, err = json.Marshal(body); err != nil {
			return result, err
		}
	}
	given, _ := body.(fields)
	wait, _ := given["timeout_ms"].(int64)
	ctx, cancel := context.WithTimeout(ctx, max(responseTimeout, responseTimeout+time.Duration(wait)*time.Millisecond))
	defer cancel()
	request, err := http.NewRequestWithContext(ctx, method, "http://"+b.Control()+path, bytes.NewReader(content))
	if err != nil {
		return result, err
	}
	request.Header.Set("Content-Type", "application/json")
	if b.child.token != "" {
		request.Header.Set("Authorization", "Bearer "+b.child.token)
	}
	response, err := client.Do(request)
	if err != nil {
		return result, fmt.Errorf("the broker did not respond: %w\n%s", err, b.Log())
	}
	defer response.Body.Close()
	if response.StatusCode != http.StatusOK {
		refusal := &ControlError{Status: response.StatusCode}
		if json.NewDecoder(response.Body).Decode(refusal) != nil {
			refusal.Message = response.Status
		}
		return result, refusal
	}
	err = json.NewDecoder(response.Body).Decode(&result)
	return result, err
}
