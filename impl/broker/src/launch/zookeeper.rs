//! Lets a container stand in for ZooKeeper, so that the brokers that name it in zookeeper.connect form one cluster.
//!
//! ZooKeeper's protocol is not implemented. The [`server`] tells four kinds of connection apart by their first bytes:
//!
//! - ZooKeeper's four-letter commands, which health checks send;
//! - `join` and a [`Report`], with which a [`broker`] gets its id, and which it repeats while it runs;
//! - `user`, with which the image's `kafka-configs` adds [`users`];
//! - Kafka's protocol, which goes to a KRaft controller in this process. The client id ends with the chroot.
//!
//! Under ZooKeeper the brokers have the cluster's settings. So each of the [`clusters`] starts its controller only when
//! its first broker has reported them.
//!
//! A broker cannot tell a ZooKeeper that is late from one that is absent, so after a while it runs alone. It keeps
//! reporting, and stops if it learns that other brokers have the same ZooKeeper.

mod broker;
mod clusters;
mod security;
mod server;
mod settings;
mod users;

use std::collections::BTreeMap;
use std::time::Duration;

use bellwether_trace::NodeId;
use serde::{Deserialize, Serialize};

pub(super) use broker::join;
pub use settings::ZooKeeper;

const CLIENT_PORT: u16 = 2181;
/// The response to `srvr` begins with this.
const VERSION: &str = "Zookeeper version: 3.9.0-bellwether";
/// The line of that response from a server that is not in an ensemble.
const STANDALONE: &str = "Mode: standalone";
/// The longest report or response, in bytes.
const MAX_MESSAGE: u64 = 1 << 20;
/// The pause between the reports of a running broker.
const REPORT_EVERY: Duration = Duration::from_millis(500);

/// What a broker says about itself.
#[derive(Serialize, Deserialize)]
struct Report {
    /// A random id of its process.
    process: String,
    chroot: String,
    /// `None` asks for an id.
    id: Option<NodeId>,
    /// Its advertised listeners. A broker that replaces one with the same listeners gets the same id.
    listeners: String,
    /// Where tools reach it without a login.
    plaintext: Option<String>,
    state: State,
}

#[derive(Serialize, Deserialize)]
enum State {
    Starting { settings: BTreeMap<String, String>, was_member: bool, may_be_alone: bool },
    Member,
    Alone,
}

#[derive(Serialize, Deserialize)]
enum Reply {
    Member(NodeId),
    Alone,
    /// The broker must stop, for this reason.
    Stop(String),
}
