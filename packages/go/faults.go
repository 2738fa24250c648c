// The second part of this file is generated. To rewrite it, run:
// BELLWETHER_REWRITE=1 cargo test -p bellwether-control --lib fields::packages

package bellwether

import (
	"maps"
	"time"
)

// Fault is a fault to inject, such as Drop().API("Produce").After().Times(1). Its methods return changed copies.
// The broker rejects fields that do not fit the kind.
type Fault struct{ fields fields }

// With sets any field, by its name at the control address.
func (f Fault) With(name string, value any) Fault { return Fault{f.fields.with(name, value)} }

func kind(name string) Fault { return Fault{fields{"kind": name}} }

// Until is a condition to wait for, such as Stable("billing").Members(2). Its methods return changed copies.
type Until struct{ fields fields }

// Within waits this long, instead of 10 seconds.
func (u Until) Within(d time.Duration) Until { return u.With("timeout_ms", d.Milliseconds()) }

// With sets any field, by its name at the control address.
func (u Until) With(name string, value any) Until { return Until{u.fields.with(name, value)} }

func until(name string) Until { return Until{fields{"until": name}} }

type fields map[string]any

func (f fields) with(name string, value any) fields {
	more := fields{}
	maps.Copy(more, f)
	more[name] = value
	return more
}

// Generated from control/src/fields/table.rs from here on. Do not edit.

// Stop returns the fault "stop": shut a node down in an orderly way.
func Stop() Fault {
	return kind("stop")
}

// Kill returns the fault "kill": kill a node, as SIGKILL does.
func Kill() Fault {
	return kind("kill")
}

// Pause returns the fault "pause": freeze a node, as SIGSTOP does.
func Pause() Fault {
	return kind("pause")
}

// Cut returns the fault "cut": cut a node off from clients or from other nodes.
func Cut() Fault {
	return kind("cut")
}

// DiskFull returns the fault "disk-full": fail a node's writes for lack of space.
func DiskFull() Fault {
	return kind("disk-full")
}

// DiskSlow returns the fault "disk-slow": slow down each write and flush of a node.
func DiskSlow(duration time.Duration) Fault {
	return kind("disk-slow").With("ms", duration.Milliseconds())
}

// Restart returns the fault "restart": stop a node if it runs, start it, and wait until it serves.
func Restart() Fault {
	return kind("restart")
}

// Resume returns the fault "resume": let a paused node continue.
func Resume() Fault {
	return kind("resume")
}

// AnswerError returns the fault "error": respond to requests with an error.
func AnswerError(errorName string) Fault {
	return kind("error").With("error", errorName)
}

// Delay returns the fault "delay": delay requests or their responses.
func Delay(duration time.Duration) Fault {
	return kind("delay").With("ms", duration.Milliseconds())
}

// Throttle returns the fault "throttle": throttle clients, as a quota does.
func Throttle(duration time.Duration) Fault {
	return kind("throttle").With("ms", duration.Milliseconds())
}

// Drop returns the fault "drop": close the connection instead of responding.
func Drop() Fault {
	return kind("drop")
}

// Hang returns the fault "hang": never respond to requests.
func Hang() Fault {
	return kind("hang")
}

// Count returns the fault "count": count requests without changing them.
func Count() Fault {
	return kind("count")
}

// RegistryError returns the fault "registry-error": make the Schema Registry respond with an error.
func RegistryError() Fault {
	return kind("registry-error")
}

// RegistryDelay returns the fault "registry-delay": delay the Schema Registry's requests or responses.
func RegistryDelay(duration time.Duration) Fault {
	return kind("registry-delay").With("ms", duration.Milliseconds())
}

// RegistryDrop returns the fault "registry-drop": make the Schema Registry close the connection instead of responding.
func RegistryDrop() Fault {
	return kind("registry-drop")
}

// ExpireCredential returns the fault "expire-credential": end a user's SASL sessions, and refuse new logins.
func ExpireCredential() Fault {
	return kind("expire-credential")
}

// WithdrawPermission returns the fault "withdraw-permission": deny requests, as a missing ACL does.
func WithdrawPermission() Fault {
	return kind("withdraw-permission")
}

// Elect returns the fault "elect": move a partition's leadership.
func Elect(topic string) Fault {
	return kind("elect").With("topic", topic)
}

// MoveCoordinator returns the fault "move-coordinator": move the coordinator of a group or a transactional id.
func MoveCoordinator() Fault {
	return kind("move-coordinator")
}

// EndSession returns the fault "end-session": end the sessions of a group's members, or of a broker.
func EndSession() Fault {
	return kind("end-session")
}

// Jump returns the fault "jump": age records, group sessions, transactions, producers and committed offsets.
func Jump(duration time.Duration) Fault {
	return kind("jump").With("ms", duration.Milliseconds())
}

// Node sets the field "node". For stop, kill, pause, cut, disk-full, disk-slow, restart, resume: the node with this id
// (default: the only node). For error, delay, throttle, drop, hang, count: only requests to this node. For end-session:
// the broker with this id.
func (f Fault) Node(node int) Fault {
	return f.With("node", node)
}

// Topic sets the field "topic". For stop, kill, pause, cut, disk-full, disk-slow, restart, resume: the leader of this
// topic's partition. For error, delay, throttle, drop, hang, count: only requests for this topic. For
// withdraw-permission: only on this topic.
func (f Fault) Topic(topic string) Fault {
	return f.With("topic", topic)
}

// Partition sets the field "partition". For stop, kill, pause, cut, disk-full, disk-slow, restart, resume, elect: the
// topic's partition (default: 0). For error, delay, throttle, drop, hang, count: only requests for this partition.
func (f Fault) Partition(partition int) Fault {
	return f.With("partition", partition)
}

// Group sets the field "group". For stop, kill, pause, cut, disk-full, disk-slow, restart, resume: the coordinator of
// this group. For error, delay, throttle, drop, hang, count: only requests for this group. For withdraw-permission:
// only on this group. For move-coordinator: the group. For end-session: the members of this group.
func (f Fault) Group(group string) Fault {
	return f.With("group", group)
}

// TransactionalID sets the field "transactional_id". For stop, kill, pause, cut, disk-full, disk-slow, restart, resume:
// the coordinator of this transactional id. For error, delay, throttle, drop, hang, count: only requests with this
// transactional id. For withdraw-permission: only on this transactional id. For move-coordinator: the transactional id.
func (f Fault) TransactionalID(transactionalID string) Fault {
	return f.With("transactional_id", transactionalID)
}

// Rack sets the field "rack". For stop, kill, pause, cut, disk-full, disk-slow: all nodes of this rack.
func (f Fault) Rack(rack string) Fault {
	return f.With("rack", rack)
}

// Lasting sets the field "for_ms". For stop, kill, pause, cut, disk-full, disk-slow, error, delay, throttle, drop,
// hang, count, registry-error, registry-delay, registry-drop, expire-credential, withdraw-permission: end the fault
// after this time (default: when cleared).
func (f Fault) Lasting(duration time.Duration) Fault {
	return f.With("for_ms", duration.Milliseconds())
}

// LoseUnflushed sets the field "lose_unflushed". For kill: lose what was not flushed, as in a power cut.
func (f Fault) LoseUnflushed() Fault {
	return f.With("lose_unflushed", true)
}

// LoseDisk sets the field "lose_disk". For kill: lose the logs of all partitions, as with a replaced disk.
func (f Fault) LoseDisk() Fault {
	return f.With("lose_disk", true)
}

// From sets the field "from" to a word. For cut: the other side: clients, nodes, all, or node ids (default: clients).
func (f Fault) From(from string) Fault {
	return f.With("from", from)
}

// FromNodes sets the field "from" to node ids. For cut: the other side: clients, nodes, all, or node ids (default:
// clients).
func (f Fault) FromNodes(nodes ...int) Fault {
	return f.With("from", append([]int{}, nodes...))
}

// Direction sets the field "direction" to one of "both", "in", "out". For cut: which traffic of the node is cut
// (default: both).
func (f Fault) Direction(direction string) Fault {
	return f.With("direction", direction)
}

// After sets the field "when" to "after". For error, delay, drop, hang, registry-error, registry-delay, registry-drop:
// before or after the request takes effect (default: before).
func (f Fault) After() Fault {
	return f.With("when", "after")
}

// API sets the field "api". For error, delay, throttle, drop, hang, count: only this kind of request, such as Produce
// or OffsetCommit.
func (f Fault) API(api string) Fault {
	return f.With("api", api)
}

// ClientID sets the field "client_id". For error, delay, throttle, drop, hang, count: only requests with this
// client.id. For end-session: only the members with this client.id.
func (f Fault) ClientID(clientID string) Fault {
	return f.With("client_id", clientID)
}

// Times sets the field "times". For error, delay, throttle, drop, hang, count, registry-error, registry-delay,
// registry-drop: end the fault once it has been applied to this many requests (default: no limit).
func (f Fault) Times(times int) Fault {
	return f.With("times", times)
}

// FromRequest sets the field "from_request". For error, delay, throttle, drop, hang, count, registry-error,
// registry-delay, registry-drop: start with the N-th matching request (default: 1).
func (f Fault) FromRequest(fromRequest int) Fault {
	return f.With("from_request", fromRequest)
}

// Probability sets the field "probability". For error, delay, throttle, drop, hang, count, registry-error,
// registry-delay, registry-drop: apply the fault to each matching request with this probability (default: 1).
func (f Fault) Probability(probability float64) Fault {
	return f.With("probability", probability)
}

// Seed sets the field "seed". For error, delay, throttle, drop, hang, count, registry-error, registry-delay,
// registry-drop: seed for the probability (default: 0).
func (f Fault) Seed(seed uint64) Fault {
	return f.With("seed", seed)
}

// Code sets the field "code". For registry-error: the registry's error code, or an HTTP status (default: 50001).
func (f Fault) Code(code int) Fault {
	return f.With("code", code)
}

// Method sets the field "method" to one of "GET", "POST", "PUT", "DELETE". For registry-error, registry-delay,
// registry-drop: only requests with this HTTP method.
func (f Fault) Method(method string) Fault {
	return f.With("method", method)
}

// Subject sets the field "subject". For registry-error, registry-delay, registry-drop: only requests that name this
// subject.
func (f Fault) Subject(subject string) Fault {
	return f.With("subject", subject)
}

// Path sets the field "path". For registry-error, registry-delay, registry-drop: only requests for this path or below
// it, such as /schemas/ids.
func (f Fault) Path(path string) Fault {
	return f.With("path", path)
}

// User sets the field "user". For expire-credential, withdraw-permission: only this user (default: all clients).
func (f Fault) User(user string) Fault {
	return f.With("user", user)
}

// Operation sets the field "operation" to one of "Read", "Write", "Create", "Delete", "Alter", "Describe",
// "DescribeConfigs", "AlterConfigs". For withdraw-permission: only this operation (default: all).
func (f Fault) Operation(operation string) Fault {
	return f.With("operation", operation)
}

// Leader sets the field "leader". For elect: the new leader (default: another replica).
func (f Fault) Leader(leader int) Fault {
	return f.With("leader", leader)
}

// Unclean sets the field "unclean". For elect: elect a replica that is not in sync, which can lose records.
func (f Fault) Unclean() Fault {
	return f.With("unclean", true)
}

// To sets the field "to". For move-coordinator: the new coordinator (default: another node).
func (f Fault) To(to int) Fault {
	return f.With("to", to)
}

// Member sets the field "member". For end-session: only the member with this member id or group.instance.id.
func (f Fault) Member(member string) Fault {
	return f.With("member", member)
}

// Struck returns the condition "struck": a fault has been applied to requests.
func Struck(fault Injected, times int) Until {
	return until("struck").With("fault", fault.ID).With("times", times)
}

// Stable returns the condition "stable": a group is stable, and its members have their assignments.
func Stable(group string) Until {
	return until("stable").With("group", group)
}

// TopicKnown returns the condition "topic": every running node knows a topic and its leaders.
func TopicKnown(topic string) Until {
	return until("topic").With("topic", topic)
}

// InSync returns the condition "in-sync": a topic's replicas are in sync.
func InSync(topic string) Until {
	return until("in-sync").With("topic", topic)
}

// Leader returns the condition "leader": a topic has running leaders that every running node knows.
func Leader(topic string) Until {
	return until("leader").With("topic", topic)
}

// Consumed returns the condition "consumed": a group has committed everything in a topic.
func Consumed(group string, topic string) Until {
	return until("consumed").With("group", group).With("topic", topic)
}

// Ready returns the condition "ready": nodes serve clients.
func Ready() Until {
	return until("ready")
}

// Members sets the field "members". For stable: exactly this many members (default: at least one).
func (u Until) Members(members int) Until {
	return u.With("members", members)
}

// Partition sets the field "partition". For in-sync, leader: only this partition (default: all).
func (u Until) Partition(partition int) Until {
	return u.With("partition", partition)
}

// Replicas sets the field "replicas". For in-sync: exactly this many replicas are in sync (default: all).
func (u Until) Replicas(replicas int) Until {
	return u.With("replicas", replicas)
}

// Node sets the field "node". For leader: the leader is this node. For ready: only this node (default: all).
func (u Until) Node(node int) Until {
	return u.With("node", node)
}
