//! The cluster that a script expects: its nodes, their configuration files, and when they are ready.
//!
//! [`crate::simulated`] builds such a cluster in a simulation, and the crate `bellwether-recorder` from processes.

use std::time::Duration;

use crate::ask;
pub use crate::normal::Kept;
use crate::value::Value;

/// A fresh cluster that a script is played to, of real processes or of simulated ones.
pub trait TestCluster {
    /// The values that a script has from its start: for a controller without brokers, the ports `$own` and `$silent`.
    fn initial_values(&self) -> anyhow::Result<Kept>;

    /// `host:port` of a node.
    fn address(&self, node: i32) -> String;

    /// The brokers that are running and not paused.
    fn running(&self) -> Vec<i32>;

    /// How long a broker may still be processing metadata that it already reports.
    fn pause_after_changes(&self) -> Duration;

    /// Performs a script's action on a node, such as `kill`, and returns when the action is complete.
    fn act(&mut self, what: &str, node: i32) -> anyhow::Result<()>;
}

/// The nodes of a cluster.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Topology {
    /// Node 1 is both broker and controller.
    One,
    /// Nodes 1, 2 and 3 are brokers; node 100 is the controller.
    Three,
}

impl Topology {
    /// The topology for a script, according to its directory. `None` for a controller without brokers.
    pub fn of(script: &str) -> Option<Topology> {
        match script.split('/').next()? {
            "one" => Some(Topology::One),
            "three" => Some(Topology::Three),
            _ => None,
        }
    }

    /// All nodes, the controller first.
    pub fn nodes(self) -> &'static [i32] {
        if self == Topology::One { &[1] } else { &[100, 1, 2, 3] }
    }

    /// The nodes that are brokers.
    pub fn brokers(self) -> &'static [i32] {
        if self == Topology::One { &[1] } else { &[1, 2, 3] }
    }
}

/// The settings of every node, besides ids and addresses. With these, nothing expires or is written while no requests
/// arrive.
const COMMON: &str = "\
group.consumer.assignment.interval.ms=0
group.initial.rebalance.delay.ms=0
group.min.session.timeout.ms=100
log.retention.ms=-1
metadata.max.idle.interval.ms=0
offsets.topic.num.partitions=3
";
const ONE: &str = "offsets.topic.replication.factor=1\n";
const THREE: &str = "\
broker.heartbeat.interval.ms=100
broker.session.timeout.ms=1500
leader.imbalance.check.interval.seconds=300
offsets.topic.replication.factor=3
replica.lag.time.max.ms=2000
replica.selector.class=org.apache.kafka.common.replica.RackAwareReplicaSelector
";

/// The node number by which a script addresses the listener SECOND of a single node. That listener is open if the
/// script's properties give it a protocol.
pub const SECOND: i32 = 0;

/// A node's configuration file, given the addresses of the node, of the controller and of [`SECOND`]. `more` is
/// appended.
pub fn configuration(
    topology: Topology,
    node: i32,
    (own, controller, second): (&str, &str, &str),
    logs: &str,
    more: &str,
) -> String {
    let second = if more.contains("SECOND:") { format!(",SECOND://{second}") } else { String::new() };
    let (roles, listeners) = match (topology, node) {
        (Topology::One, _) => ("broker,controller", format!("PLAINTEXT://{own},CONTROLLER://{controller}{second}")),
        (_, 100) => ("controller", format!("CONTROLLER://{controller}")),
        _ => ("broker", format!("PLAINTEXT://{own}")),
    };
    let special = if topology == Topology::One { ONE.to_owned() } else { format!("{THREE}broker.rack=r{node}\n") };
    format!(
        "node.id={node}\nprocess.roles={roles}\ncontroller.quorum.voters={}@{controller}\nlisteners={listeners}\n\
         controller.listener.names=CONTROLLER\nlog.dirs={logs}\n{COMMON}{special}{more}",
        topology.nodes()[0]
    )
}

/// The configuration file of node 1 as a controller without brokers. It is the only voter, unless `more` says
/// otherwise. In `more`, `$own` is its port, and `$silent` is the port of the other controllers.
pub fn controller_configuration((own, silent): (u16, u16), logs: &str, more: &str) -> String {
    let text = format!(
        "node.id=1\nprocess.roles=controller\ncontroller.quorum.voters=1@127.0.0.1:$own\n\
         listeners=CONTROLLER://127.0.0.1:$own\ncontroller.listener.names=CONTROLLER\nlog.dirs={logs}\n{COMMON}{more}"
    );
    text.replace("$own", &own.to_string()).replace("$silent", &silent.to_string())
}

/// The initial values of a script for a controller without brokers.
pub fn kept_ports((own, silent): (u16, u16)) -> Kept {
    [("own", own), ("silent", silent)]
        .map(|(name, port)| (name.into(), ("port".into(), Value::Int(port.into()))))
        .into()
}

/// Whether the node at an address responds.
pub fn responds(address: &str) -> bool {
    ask(address, "ApiVersions", 3, &crate::software()).is_ok()
}

/// Whether the broker at an address lists all these brokers in its metadata.
pub fn knows_all(address: &str, brokers: &[i32]) -> bool {
    let metadata = ask(address, "Metadata", 12, &Value::Map(vec![("topics".into(), Value::List(Vec::new()))]));
    metadata
        .is_ok_and(|metadata| brokers.iter().all(|broker| metadata.at(&format!("brokers.nodeId={broker}")).is_some()))
}
