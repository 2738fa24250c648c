//! The faults, the conditions to wait for, and their fields.
// The second part of this file is generated. To rewrite it, run:
// BELLWETHER_REWRITE=1 cargo test -p bellwether-control --lib fields::packages

use std::time::Duration;

use serde_json::{Value, json};

use crate::Injected;

/// A fault to inject. The broker rejects fields that do not fit the kind.
///
/// ```
/// use bellwether_testing::Fault;
///
/// // Lose the response to one Produce request, after its records are written.
/// let fault = Fault::drop().api("Produce").after().times(1);
///
/// // Each method sets a field of the control address's JSON.
/// assert_eq!(fault, Fault::new("drop").with("api", "Produce").with("when", "after").with("times", 1));
/// ```
#[derive(Clone, PartialEq, Eq, Debug)]
#[must_use]
pub struct Fault(pub(crate) Value);

impl Fault {
    /// Any kind, by its name at the control address.
    pub fn new(name: &str) -> Self {
        Self(json!({ "kind": name }))
    }

    /// Sets any field, by its name at the control address.
    pub fn with(mut self, name: &str, value: impl Into<Value>) -> Self {
        self.0[name] = value.into();
        self
    }
}

/// A condition to wait for.
///
/// ```
/// use std::time::Duration;
///
/// use bellwether_testing::Until;
///
/// let until = Until::stable("billing").members(2).within(Duration::from_secs(30));
/// assert_eq!(until, Until::new("stable").with("group", "billing").with("members", 2).with("timeout_ms", 30_000));
/// ```
#[derive(Clone, PartialEq, Eq, Debug)]
#[must_use]
pub struct Until(pub(crate) Value);

impl Until {
    /// Any condition, by its name at the control address.
    pub fn new(name: &str) -> Self {
        Self(json!({ "until": name }))
    }

    /// Waits this long, instead of 10 seconds.
    pub fn within(self, time: Duration) -> Self {
        self.with("timeout_ms", millis(time))
    }

    /// Sets any field, by its name at the control address.
    pub fn with(mut self, name: &str, value: impl Into<Value>) -> Self {
        self.0[name] = value.into();
        self
    }
}

fn millis(time: Duration) -> u64 {
    time.as_millis().try_into().unwrap_or(u64::MAX)
}

// Generated from control/src/fields/table.rs from here on. Do not edit.

impl Fault {
    /// Returns the fault "stop": shut a node down in an orderly way.
    pub fn stop() -> Self {
        Self::new("stop")
    }

    /// Returns the fault "kill": kill a node, as SIGKILL does.
    pub fn kill() -> Self {
        Self::new("kill")
    }

    /// Returns the fault "pause": freeze a node, as SIGSTOP does.
    pub fn pause() -> Self {
        Self::new("pause")
    }

    /// Returns the fault "cut": cut a node off from clients or from other nodes.
    pub fn cut() -> Self {
        Self::new("cut")
    }

    /// Returns the fault "disk-full": fail a node's writes for lack of space.
    pub fn disk_full() -> Self {
        Self::new("disk-full")
    }

    /// Returns the fault "disk-slow": slow down each write and flush of a node.
    pub fn disk_slow(duration: Duration) -> Self {
        Self::new("disk-slow").with("ms", millis(duration))
    }

    /// Returns the fault "restart": stop a node if it runs, start it, and wait until it serves.
    pub fn restart() -> Self {
        Self::new("restart")
    }

    /// Returns the fault "resume": let a paused node continue.
    pub fn resume() -> Self {
        Self::new("resume")
    }

    /// Returns the fault "error": respond to requests with an error.
    pub fn error(error_name: &str) -> Self {
        Self::new("error").with("error", error_name)
    }

    /// Returns the fault "delay": delay requests or their responses.
    pub fn delay(duration: Duration) -> Self {
        Self::new("delay").with("ms", millis(duration))
    }

    /// Returns the fault "throttle": throttle clients, as a quota does.
    pub fn throttle(duration: Duration) -> Self {
        Self::new("throttle").with("ms", millis(duration))
    }

    /// Returns the fault "drop": close the connection instead of responding.
    pub fn drop() -> Self {
        Self::new("drop")
    }

    /// Returns the fault "hang": never respond to requests.
    pub fn hang() -> Self {
        Self::new("hang")
    }

    /// Returns the fault "count": count requests without changing them.
    pub fn count() -> Self {
        Self::new("count")
    }

    /// Returns the fault "registry-error": make the Schema Registry respond with an error.
    pub fn registry_error() -> Self {
        Self::new("registry-error")
    }

    /// Returns the fault "registry-delay": delay the Schema Registry's requests or responses.
    pub fn registry_delay(duration: Duration) -> Self {
        Self::new("registry-delay").with("ms", millis(duration))
    }

    /// Returns the fault "registry-drop": make the Schema Registry close the connection instead of responding.
    pub fn registry_drop() -> Self {
        Self::new("registry-drop")
    }

    /// Returns the fault "expire-credential": end a user's SASL sessions, and refuse new logins.
    pub fn expire_credential() -> Self {
        Self::new("expire-credential")
    }

    /// Returns the fault "withdraw-permission": deny requests, as a missing ACL does.
    pub fn withdraw_permission() -> Self {
        Self::new("withdraw-permission")
    }

    /// Returns the fault "elect": move a partition's leadership.
    pub fn elect(topic: &str) -> Self {
        Self::new("elect").with("topic", topic)
    }

    /// Returns the fault "move-coordinator": move the coordinator of a group or a transactional id.
    pub fn move_coordinator() -> Self {
        Self::new("move-coordinator")
    }

    /// Returns the fault "end-session": end the sessions of a group's members, or of a broker.
    pub fn end_session() -> Self {
        Self::new("end-session")
    }

    /// Returns the fault "jump": age records, group sessions, transactions, producers and committed offsets.
    pub fn jump(duration: Duration) -> Self {
        Self::new("jump").with("ms", millis(duration))
    }

    /// Sets the field "node". For stop, kill, pause, cut, disk-full, disk-slow, restart, resume: the node with this id
    /// (default: the only node). For error, delay, throttle, drop, hang, count: only requests to this node. For
    /// end-session: the broker with this id.
    pub fn node(self, node: i32) -> Self {
        self.with("node", node)
    }

    /// Sets the field "topic". For stop, kill, pause, cut, disk-full, disk-slow, restart, resume: the leader of this
    /// topic's partition. For error, delay, throttle, drop, hang, count: only requests for this topic. For
    /// withdraw-permission: only on this topic.
    pub fn topic(self, topic: &str) -> Self {
        self.with("topic", topic)
    }

    /// Sets the field "partition". For stop, kill, pause, cut, disk-full, disk-slow, restart, resume, elect: the
    /// topic's partition (default: 0). For error, delay, throttle, drop, hang, count: only requests for this partition.
    pub fn partition(self, partition: i32) -> Self {
        self.with("partition", partition)
    }

    /// Sets the field "group". For stop, kill, pause, cut, disk-full, disk-slow, restart, resume: the coordinator of
    /// this group. For error, delay, throttle, drop, hang, count: only requests for this group. For
    /// withdraw-permission: only on this group. For move-coordinator: the group. For end-session: the members of this
    /// group.
    pub fn group(self, group: &str) -> Self {
        self.with("group", group)
    }

    /// Sets the field "transactional_id". For stop, kill, pause, cut, disk-full, disk-slow, restart, resume: the
    /// coordinator of this transactional id. For error, delay, throttle, drop, hang, count: only requests with this
    /// transactional id. For withdraw-permission: only on this transactional id. For move-coordinator: the
    /// transactional id.
    pub fn transactional_id(self, transactional_id: &str) -> Self {
        self.with("transactional_id", transactional_id)
    }

    /// Sets the field "rack". For stop, kill, pause, cut, disk-full, disk-slow: all nodes of this rack.
    pub fn rack(self, rack: &str) -> Self {
        self.with("rack", rack)
    }

    /// Sets the field "for_ms". For stop, kill, pause, cut, disk-full, disk-slow, error, delay, throttle, drop, hang,
    /// count, registry-error, registry-delay, registry-drop, expire-credential, withdraw-permission: end the fault
    /// after this time (default: when cleared).
    pub fn lasting(self, duration: Duration) -> Self {
        self.with("for_ms", millis(duration))
    }

    /// Sets the field "lose_unflushed". For kill: lose what was not flushed, as in a power cut.
    pub fn lose_unflushed(self) -> Self {
        self.with("lose_unflushed", true)
    }

    /// Sets the field "lose_disk". For kill: lose the logs of all partitions, as with a replaced disk.
    pub fn lose_disk(self) -> Self {
        self.with("lose_disk", true)
    }

    /// Sets the field "from" to a word. For cut: the other side: clients, nodes, all, or node ids (default: clients).
    pub fn from(self, from: &str) -> Self {
        self.with("from", from)
    }

    /// Sets the field "from" to node ids. For cut: the other side: clients, nodes, all, or node ids (default: clients).
    pub fn from_nodes(self, nodes: &[i32]) -> Self {
        self.with("from", nodes)
    }

    /// Sets the field "direction" to one of "both", "in", "out". For cut: which traffic of the node is cut (default:
    /// both).
    pub fn direction(self, direction: &str) -> Self {
        self.with("direction", direction)
    }

    /// Sets the field "when" to "after". For error, delay, drop, hang, registry-error, registry-delay, registry-drop:
    /// before or after the request takes effect (default: before).
    pub fn after(self) -> Self {
        self.with("when", "after")
    }

    /// Sets the field "api". For error, delay, throttle, drop, hang, count: only this kind of request, such as Produce
    /// or OffsetCommit.
    pub fn api(self, api: &str) -> Self {
        self.with("api", api)
    }

    /// Sets the field "client_id". For error, delay, throttle, drop, hang, count: only requests with this client.id.
    /// For end-session: only the members with this client.id.
    pub fn client_id(self, client_id: &str) -> Self {
        self.with("client_id", client_id)
    }

    /// Sets the field "times". For error, delay, throttle, drop, hang, count, registry-error, registry-delay,
    /// registry-drop: end the fault once it has been applied to this many requests (default: no limit).
    pub fn times(self, times: u32) -> Self {
        self.with("times", times)
    }

    /// Sets the field "from_request". For error, delay, throttle, drop, hang, count, registry-error, registry-delay,
    /// registry-drop: start with the N-th matching request (default: 1).
    pub fn from_request(self, from_request: u32) -> Self {
        self.with("from_request", from_request)
    }

    /// Sets the field "probability". For error, delay, throttle, drop, hang, count, registry-error, registry-delay,
    /// registry-drop: apply the fault to each matching request with this probability (default: 1).
    pub fn probability(self, probability: f64) -> Self {
        self.with("probability", probability)
    }

    /// Sets the field "seed". For error, delay, throttle, drop, hang, count, registry-error, registry-delay,
    /// registry-drop: seed for the probability (default: 0).
    pub fn seed(self, seed: u64) -> Self {
        self.with("seed", seed)
    }

    /// Sets the field "code". For registry-error: the registry's error code, or an HTTP status (default: 50001).
    pub fn code(self, code: i32) -> Self {
        self.with("code", code)
    }

    /// Sets the field "method" to one of "GET", "POST", "PUT", "DELETE". For registry-error, registry-delay,
    /// registry-drop: only requests with this HTTP method.
    pub fn method(self, method: &str) -> Self {
        self.with("method", method)
    }

    /// Sets the field "subject". For registry-error, registry-delay, registry-drop: only requests that name this
    /// subject.
    pub fn subject(self, subject: &str) -> Self {
        self.with("subject", subject)
    }

    /// Sets the field "path". For registry-error, registry-delay, registry-drop: only requests for this path or below
    /// it, such as /schemas/ids.
    pub fn path(self, path: &str) -> Self {
        self.with("path", path)
    }

    /// Sets the field "user". For expire-credential, withdraw-permission: only this user (default: all clients).
    pub fn user(self, user: &str) -> Self {
        self.with("user", user)
    }

    /// Sets the field "operation" to one of "Read", "Write", "Create", "Delete", "Alter", "Describe",
    /// "DescribeConfigs", "AlterConfigs". For withdraw-permission: only this operation (default: all).
    pub fn operation(self, operation: &str) -> Self {
        self.with("operation", operation)
    }

    /// Sets the field "leader". For elect: the new leader (default: another replica).
    pub fn leader(self, leader: i32) -> Self {
        self.with("leader", leader)
    }

    /// Sets the field "unclean". For elect: elect a replica that is not in sync, which can lose records.
    pub fn unclean(self) -> Self {
        self.with("unclean", true)
    }

    /// Sets the field "to". For move-coordinator: the new coordinator (default: another node).
    pub fn to(self, to: i32) -> Self {
        self.with("to", to)
    }

    /// Sets the field "member". For end-session: only the member with this member id or group.instance.id.
    pub fn member(self, member: &str) -> Self {
        self.with("member", member)
    }
}

impl Until {
    /// Returns the condition "struck": a fault has been applied to requests.
    pub fn struck(fault: &Injected, times: u32) -> Self {
        Self::new("struck").with("fault", fault.id).with("times", times)
    }

    /// Returns the condition "stable": a group is stable, and its members have their assignments.
    pub fn stable(group: &str) -> Self {
        Self::new("stable").with("group", group)
    }

    /// Returns the condition "topic": every running node knows a topic and its leaders.
    pub fn topic(topic: &str) -> Self {
        Self::new("topic").with("topic", topic)
    }

    /// Returns the condition "in-sync": a topic's replicas are in sync.
    pub fn in_sync(topic: &str) -> Self {
        Self::new("in-sync").with("topic", topic)
    }

    /// Returns the condition "leader": a topic has running leaders that every running node knows.
    pub fn leader(topic: &str) -> Self {
        Self::new("leader").with("topic", topic)
    }

    /// Returns the condition "consumed": a group has committed everything in a topic.
    pub fn consumed(group: &str, topic: &str) -> Self {
        Self::new("consumed").with("group", group).with("topic", topic)
    }

    /// Returns the condition "ready": nodes serve clients.
    pub fn ready() -> Self {
        Self::new("ready")
    }

    /// Sets the field "members". For stable: exactly this many members (default: at least one).
    pub fn members(self, members: u32) -> Self {
        self.with("members", members)
    }

    /// Sets the field "partition". For in-sync, leader: only this partition (default: all).
    pub fn partition(self, partition: i32) -> Self {
        self.with("partition", partition)
    }

    /// Sets the field "replicas". For in-sync: exactly this many replicas are in sync (default: all).
    pub fn replicas(self, replicas: u32) -> Self {
        self.with("replicas", replicas)
    }

    /// Sets the field "node". For leader: the leader is this node. For ready: only this node (default: all).
    pub fn node(self, node: i32) -> Self {
        self.with("node", node)
    }
}
