//! What a broker can be asked for: faults, conditions and topics.

use std::time::Duration;

use serde_json::{Value, json};

use crate::Injected;

/// A fault to inject, such as `Fault::drop().api("Produce").after().times(1)`. The broker rejects fields that do not fit
/// the kind.
#[derive(Clone, PartialEq, Eq, Debug)]
#[must_use]
pub struct Fault(pub(crate) Value);

impl Fault {
    /// Shuts a node down cleanly.
    pub fn stop() -> Self {
        Self::new("stop")
    }

    /// Ends a node without warning.
    pub fn kill() -> Self {
        Self::new("kill")
    }

    /// Freezes a node. Its connections stay open.
    pub fn pause() -> Self {
        Self::new("pause")
    }

    /// Cuts a node off, by default from its clients.
    pub fn cut() -> Self {
        Self::new("cut")
    }

    /// Makes a node's writes fail for lack of space.
    pub fn disk_full() -> Self {
        Self::new("disk-full")
    }

    /// Makes each write and flush of a node take this long.
    pub fn disk_slow(time: Duration) -> Self {
        Self::new("disk-slow").with("ms", millis(time))
    }

    /// Stops a node if it runs, starts it, and waits until it serves.
    pub fn restart() -> Self {
        Self::new("restart")
    }

    /// Lets a paused node continue.
    pub fn resume() -> Self {
        Self::new("resume")
    }

    /// Answers requests with an error, by Kafka's name for it.
    pub fn error(error: &str) -> Self {
        Self::new("error").with("error", error)
    }

    /// Delays requests.
    pub fn delay(time: Duration) -> Self {
        Self::new("delay").with("ms", millis(time))
    }

    /// Throttles clients, as a quota would.
    pub fn throttle(time: Duration) -> Self {
        Self::new("throttle").with("ms", millis(time))
    }

    /// Drops the connection at a request.
    pub fn drop() -> Self {
        Self::new("drop")
    }

    /// Never answers requests.
    pub fn hang() -> Self {
        Self::new("hang")
    }

    /// Only counts requests.
    pub fn count() -> Self {
        Self::new("count")
    }

    /// Ends the SASL sessions of a user or of all, and refuses new logins.
    pub fn expire_credential() -> Self {
        Self::new("expire-credential")
    }

    /// Denies requests, as a missing ACL does.
    pub fn withdraw_permission() -> Self {
        Self::new("withdraw-permission")
    }

    /// Elects a leader, by default another replica of partition 0.
    pub fn elect(topic: &str) -> Self {
        Self::new("elect").with("topic", topic)
    }

    /// Moves the coordinator of a group or a transactional id.
    pub fn move_coordinator() -> Self {
        Self::new("move-coordinator")
    }

    /// Ends the sessions of a group's members, or of a node.
    pub fn end_session() -> Self {
        Self::new("end-session")
    }

    /// Ages records, group sessions, transactions, producers and committed offsets.
    pub fn jump(time: Duration) -> Self {
        Self::new("jump").with("ms", millis(time))
    }

    /// Any kind, by its name at the control address.
    pub fn new(name: &str) -> Self {
        Self(json!({ "kind": name }))
    }

    /// Chooses a node, or the requests to it.
    pub fn node(self, node: i32) -> Self {
        self.with("node", node)
    }

    /// Chooses the requests about a topic, or its leader.
    pub fn topic(self, topic: &str) -> Self {
        self.with("topic", topic)
    }

    /// Chooses a partition of the topic.
    pub fn partition(self, partition: i32) -> Self {
        self.with("partition", partition)
    }

    /// Chooses a group, its requests or its coordinator.
    pub fn group(self, group: &str) -> Self {
        self.with("group", group)
    }

    /// Chooses the requests or the coordinator of a transactional id.
    pub fn transactional_id(self, id: &str) -> Self {
        self.with("transactional_id", id)
    }

    /// Chooses requests by Kafka's name, such as Produce.
    pub fn api(self, api: &str) -> Self {
        self.with("api", api)
    }

    /// Chooses requests or group members by their client.id.
    pub fn client_id(self, id: &str) -> Self {
        self.with("client_id", id)
    }

    /// Chooses a group member by its id.
    pub fn member(self, id: &str) -> Self {
        self.with("member", id)
    }

    /// Chooses the user who loses a credential or a permission.
    pub fn user(self, name: &str) -> Self {
        self.with("user", name)
    }

    /// Chooses the operation to deny, such as Write.
    pub fn operation(self, operation: &str) -> Self {
        self.with("operation", operation)
    }

    /// Strikes this often, instead of at every match.
    pub fn times(self, times: u32) -> Self {
        self.with("times", times)
    }

    /// Begins with this match, counted from 1.
    pub fn from_request(self, number: u32) -> Self {
        self.with("from_request", number)
    }

    /// Strikes each match with this probability.
    pub fn probability(self, probability: f64) -> Self {
        self.with("probability", probability)
    }

    /// Makes the draws of the probability repeatable.
    pub fn seed(self, seed: u64) -> Self {
        self.with("seed", seed)
    }

    /// Ends the fault after this time.
    pub fn lasting(self, time: Duration) -> Self {
        self.with("for_ms", millis(time))
    }

    /// Strikes after the request took effect, instead of before.
    pub fn after(self) -> Self {
        self.with("when", "after")
    }

    /// Makes a kill lose what was not flushed.
    pub fn lose_unflushed(self) -> Self {
        self.with("lose_unflushed", true)
    }

    /// Sets what a node is cut off from: "clients", "nodes" or "all".
    pub fn from(self, whom: &str) -> Self {
        self.with("from", whom)
    }

    /// Cuts a node off from these nodes.
    pub fn from_nodes(self, nodes: &[i32]) -> Self {
        self.with("from", nodes)
    }

    /// Sets the direction of a cut: "both", "in" or "out".
    pub fn direction(self, direction: &str) -> Self {
        self.with("direction", direction)
    }

    /// Sets the node to elect.
    pub fn leader(self, node: i32) -> Self {
        self.with("leader", node)
    }

    /// Allows the election of a replica that is not in sync.
    pub fn unclean(self) -> Self {
        self.with("unclean", true)
    }

    /// Sets the node that a coordinator moves to.
    pub fn to(self, node: i32) -> Self {
        self.with("to", node)
    }

    /// Sets any field, by its name at the control address.
    pub fn with(mut self, name: &str, value: impl Into<Value>) -> Self {
        self.0[name] = value.into();
        self
    }
}

/// A condition to wait for, such as `Until::stable("billing").members(2)`.
#[derive(Clone, PartialEq, Eq, Debug)]
#[must_use]
pub struct Until(pub(crate) Value);

impl Until {
    /// A fault has struck at least this often.
    pub fn struck(fault: &Injected, times: u32) -> Self {
        Self::new("struck").with("fault", fault.id).with("times", times)
    }

    /// A group's members have their assignments.
    pub fn stable(group: &str) -> Self {
        Self::new("stable").with("group", group)
    }

    /// Every running node knows a topic and its leaders.
    pub fn topic(topic: &str) -> Self {
        Self::new("topic").with("topic", topic)
    }

    /// A topic's replicas are in sync.
    pub fn in_sync(topic: &str) -> Self {
        Self::new("in-sync").with("topic", topic)
    }

    /// A topic has running leaders that all nodes know.
    pub fn leader(topic: &str) -> Self {
        Self::new("leader").with("topic", topic)
    }

    /// A group has no lag in a topic.
    pub fn consumed(group: &str, topic: &str) -> Self {
        Self::new("consumed").with("group", group).with("topic", topic)
    }

    /// The nodes serve clients.
    pub fn ready() -> Self {
        Self::new("ready")
    }

    /// Any condition, by its name at the control address.
    pub fn new(name: &str) -> Self {
        Self(json!({ "until": name }))
    }

    /// Requires this number of members in a stable group.
    pub fn members(self, members: u32) -> Self {
        self.with("members", members)
    }

    /// Looks only at this partition.
    pub fn partition(self, partition: i32) -> Self {
        self.with("partition", partition)
    }

    /// Requires exactly this number of replicas in sync, instead of all.
    pub fn replicas(self, replicas: u32) -> Self {
        self.with("replicas", replicas)
    }

    /// Requires this node to lead, or to be ready.
    pub fn node(self, node: i32) -> Self {
        self.with("node", node)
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

/// A topic to create.
#[derive(Clone, PartialEq, Eq, Debug)]
#[must_use]
pub struct Topic(pub(crate) Value);

impl Topic {
    /// A topic with a replica on each node, up to three.
    pub fn new(name: &str, partitions: u32) -> Self {
        Self(json!({ "name": name, "partitions": partitions }))
    }

    /// Sets the replication factor.
    pub fn replicas(mut self, replicas: u32) -> Self {
        self.0["replicas"] = replicas.into();
        self
    }

    /// Sets a topic configuration, by Kafka's name.
    pub fn config(mut self, name: &str, value: impl ToString) -> Self {
        self.0["configs"][name] = value.to_string().into();
        self
    }
}

fn millis(time: Duration) -> u64 {
    time.as_millis().try_into().unwrap_or(u64::MAX)
}
