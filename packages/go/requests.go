package bellwether

import (
	"maps"
	"time"
)

// Fault is a fault to inject, such as Drop().API("Produce").After().Times(1). Its methods return changed copies.
// The broker rejects fields that do not fit the kind.
type Fault struct{ fields fields }

// Stop shuts a node down cleanly.
func Stop() Fault { return kind("stop") }

// Kill ends a node without warning.
func Kill() Fault { return kind("kill") }

// Pause freezes a node. Its connections stay open.
func Pause() Fault { return kind("pause") }

// Cut cuts a node off, by default from its clients.
func Cut() Fault { return kind("cut") }

// DiskFull makes a node's writes fail for lack of space.
func DiskFull() Fault { return kind("disk-full") }

// DiskSlow makes each write and flush of a node take this long.
func DiskSlow(d time.Duration) Fault { return kind("disk-slow").With("ms", d.Milliseconds()) }

// Restart stops a node if it runs, starts it, and waits until it serves.
func Restart() Fault { return kind("restart") }

// Resume lets a paused node continue.
func Resume() Fault { return kind("resume") }

// AnswerError answers requests with an error, by Kafka's name for it.
func AnswerError(name string) Fault { return kind("error").With("error", name) }

// Delay delays requests.
func Delay(d time.Duration) Fault { return kind("delay").With("ms", d.Milliseconds()) }

// Throttle throttles clients, as a quota would.
func Throttle(d time.Duration) Fault { return kind("throttle").With("ms", d.Milliseconds()) }

// Drop drops the connection at a request.
func Drop() Fault { return kind("drop") }

// Hang never answers requests.
func Hang() Fault { return kind("hang") }

// Count only counts requests.
func Count() Fault { return kind("count") }

// ExpireCredential ends the SASL sessions of a user or of all, and refuses new logins.
func ExpireCredential() Fault { return kind("expire-credential") }

// WithdrawPermission denies requests, as a missing ACL does.
func WithdrawPermission() Fault { return kind("withdraw-permission") }

// Elect elects a leader, by default another replica of partition 0.
func Elect(topic string) Fault { return kind("elect").With("topic", topic) }

// MoveCoordinator moves the coordinator of a group or a transactional id.
func MoveCoordinator() Fault { return kind("move-coordinator") }

// EndSession ends the sessions of a group's members, or of a node.
func EndSession() Fault { return kind("end-session") }

// Jump ages records, group sessions, transactions, producers and committed offsets.
func Jump(d time.Duration) Fault { return kind("jump").With("ms", d.Milliseconds()) }

// Node chooses a node, or the requests to it.
func (f Fault) Node(node int) Fault { return f.With("node", node) }

// Topic chooses the requests about a topic, or its leader.
func (f Fault) Topic(topic string) Fault { return f.With("topic", topic) }

// Partition chooses a partition of the topic.
func (f Fault) Partition(partition int) Fault { return f.With("partition", partition) }

// Group chooses a group, its requests or its coordinator.
func (f Fault) Group(group string) Fault { return f.With("group", group) }

// TransactionalID chooses the requests or the coordinator of a transactional id.
func (f Fault) TransactionalID(id string) Fault { return f.With("transactional_id", id) }

// API chooses requests by Kafka's name, such as Produce.
func (f Fault) API(api string) Fault { return f.With("api", api) }

// ClientID chooses requests or group members by their client.id.
func (f Fault) ClientID(id string) Fault { return f.With("client_id", id) }

// Member chooses a group member by its id.
func (f Fault) Member(id string) Fault { return f.With("member", id) }

// User chooses the user who loses a credential or a permission.
func (f Fault) User(name string) Fault { return f.With("user", name) }

// Operation chooses the operation to deny, such as Write.
func (f Fault) Operation(operation string) Fault { return f.With("operation", operation) }

// Times strikes this often, instead of at every match.
func (f Fault) Times(times int) Fault { return f.With("times", times) }

// FromRequest begins with this match, counted from 1.
func (f Fault) FromRequest(number int) Fault { return f.With("from_request", number) }

// Probability strikes each match with this probability.
func (f Fault) Probability(probability float64) Fault { return f.With("probability", probability) }

// Seed makes the draws of the probability repeatable.
func (f Fault) Seed(seed uint64) Fault { return f.With("seed", seed) }

// Lasting ends the fault after this time.
func (f Fault) Lasting(d time.Duration) Fault { return f.With("for_ms", d.Milliseconds()) }

// After strikes after the request took effect, instead of before.
func (f Fault) After() Fault { return f.With("when", "after") }

// LoseUnflushed makes a kill lose what was not flushed.
func (f Fault) LoseUnflushed() Fault { return f.With("lose_unflushed", true) }

// From sets what a node is cut off from: "clients", "nodes" or "all".
func (f Fault) From(whom string) Fault { return f.With("from", whom) }

// FromNodes cuts a node off from these nodes.
func (f Fault) FromNodes(nodes ...int) Fault { return f.With("from", append([]int{}, nodes...)) }

// Direction sets the direction of a cut: "both", "in" or "out".
func (f Fault) Direction(direction string) Fault { return f.With("direction", direction) }

// Leader sets the node to elect.
func (f Fault) Leader(node int) Fault { return f.With("leader", node) }

// Unclean allows the election of a replica that is not in sync.
func (f Fault) Unclean() Fault { return f.With("unclean", true) }

// To sets the node that a coordinator moves to.
func (f Fault) To(node int) Fault { return f.With("to", node) }

// With sets any field, by its name at the control address.
func (f Fault) With(name string, value any) Fault { return Fault{f.fields.with(name, value)} }

func kind(name string) Fault { return Fault{fields{"kind": name}} }

// Until is a condition to wait for, such as Stable("billing").Members(2). Its methods return changed copies.
type Until struct{ fields fields }

// Struck holds when a fault has struck at least this often.
func Struck(fault Injected, times int) Until {
	return until("struck").With("fault", fault.ID).With("times", times)
}

// Stable holds when a group's members have their assignments.
func Stable(group string) Until { return until("stable").With("group", group) }

// TopicKnown holds when every running node knows a topic and its leaders.
func TopicKnown(topic string) Until { return until("topic").With("topic", topic) }

// InSync holds when a topic's replicas are in sync.
func InSync(topic string) Until { return until("in-sync").With("topic", topic) }

// Leader holds when a topic has running leaders that all nodes know.
func Leader(topic string) Until { return until("leader").With("topic", topic) }

// Consumed holds when a group has no lag in a topic.
func Consumed(group string, topic string) Until {
	return until("consumed").With("group", group).With("topic", topic)
}

// Ready holds when the nodes serve clients.
func Ready() Until { return until("ready") }

// Members requires this number of members in a stable group.
func (u Until) Members(members int) Until { return u.With("members", members) }

// Partition looks only at this partition.
func (u Until) Partition(partition int) Until { return u.With("partition", partition) }

// Replicas requires exactly this number of replicas in sync, instead of all.
func (u Until) Replicas(replicas int) Until { return u.With("replicas", replicas) }

// Node requires this node to lead, or to be ready.
func (u Until) Node(node int) Until { return u.With("node", node) }

// Within waits this long, instead of 10 seconds.
func (u Until) Within(d time.Duration) Until { return u.With("timeout_ms", d.Milliseconds()) }

// With sets any field, by its name at the control address.
func (u Until) With(name string, value any) Until { return Until{u.fields.with(name, value)} }

func until(name string) Until { return Until{fields{"until": name}} }

// Topic is a topic to create. By default it has one partition, and a replica on each node, up to three.
type Topic struct {
	Name       string            `json:"name"`
	Partitions int               `json:"partitions,omitempty"`
	Replicas   int               `json:"replicas,omitempty"`
	Configs    map[string]string `json:"configs,omitempty"`
}

type fields map[string]any

func (f fields) with(name string, value any) fields {
	more := fields{}
	maps.Copy(more, f)
	more[name] = value
	return more
}
