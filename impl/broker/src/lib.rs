//! A Kafka broker and controller that runs in your process.
//!
//! This crate is the shell around the state machines of `bellwether-core`. It turns requests and timers into their
//! inputs, and carries out their effects in order on sockets and logs. It makes no protocol decisions. The caller
//! provides a multi-threaded tokio runtime, and handles signals and log output.
//!
//! - [`Config`] has a node's configuration, under Kafka's names.
//! - [`Node`] is one broker, one controller or both, and [`Cluster`] runs several nodes in one process.
//! - [`ControlledCluster`] runs nodes that a test can kill, pause and cut off.
//! - [`TraceSink`] receives the nodes' trace events, which `bellwether-oracle` validates.
//!
//! ```
//! use std::sync::Arc;
//!
//! use bellwether_broker::{Config, HostPort, Node, TraceSink};
//!
//! #[tokio::main]
//! async fn main() -> Result<(), Box<dyn std::error::Error>> {
//!     // Port 0 picks a free port. Without `log.dirs`, the node keeps everything in memory.
//!     let mut config = Config::default();
//!     config.listen_on(HostPort { host: "127.0.0.1".into(), port: 0 });
//!     config.set("num.partitions", "3")?;
//!
//!     let node = Node::start(config, Arc::new(TraceSink::off())).await?;
//!     node.ready(1).await;
//!
//!     // Any Kafka client can use this address as `bootstrap.servers`.
//!     let bootstrap = node.address().to_string();
//!     assert!(std::net::TcpStream::connect(&bootstrap).is_ok());
//!
//!     node.shutdown().await;
//!     Ok(())
//! }
//! ```
//!
//! # Layers
//!
//! Each layer imports only from those below it (checked by `tests/tidy.rs`):
//!
//! ```text
//! launch          from files, variables and flags to running nodes; founding a quorum
//! control         nodes into which tests inject faults
//! node, cluster   assemble, start and stop the other layers
//! api             a handler for each client request
//! controller      the active controller, and its listener
//! host            coordinators of groups, transactions and share state, on the partitions that this broker leads
//! replication     fetching from leaders, serving followers, the ISR
//! metadata        registration, the metadata log as a broker follows it, requests to the controller
//! quorum          a controller's copy of the metadata log: elections, replication, snapshots
//! replica         a partition's state machine, log and waiting requests under one lock; the data directory
//! net             listeners, connections, frames, limits; connections to other nodes
//! runtime         configuration, clock, trace, tasks
//! continuity      what lets clients stay open over a reset or a restart in memory
//! access          the permissions that each request needs, and what its client may see
//! security        TLS and SASL of the listeners, and how this node logs in to others
//! ```
//!
//! # How requests pass through the layers
//!
//! **A produced record** enters through `net`, which passes it to `api` with its session. `metadata` finds the replica,
//! whose state machine assigns the record its offset; the shell writes the event and appends. With acks=all the request
//! waits in the replica.
//!
//! **A follower's fetch** enters the same way, and `api` passes it to `replication`. Its offset tells the replica how
//! much the follower has: the high watermark rises, and the waiting produce request gets its response. A fetch for
//! which there is nothing waits in the follower's session, across requests, until the replica reports a change.
//!
//! **A member's heartbeat** goes from `api` to `host`, which asks the coordinator of the group's partition. The
//! coordinator's records are appended to that partition like a producer's, and the member gets its response once they
//! are committed.
//!
//! **An OffsetFetch** appends nothing, so the coordinator holds its response. `host` asks other nodes, through
//! `metadata`, whether the partition has a later leader, and then has the coordinator release the response.
//!
//! **A transaction's first record** in a partition needs a permit: `host` gets one from the replica, and returns it
//! once the coordinator has verified the transaction. After EndTxn, `host` fetches the markers from the coordinator,
//! delivers them to the leaders, and reports back.
//!
//! **A share fetch** goes from `api` to the group's queue in `host`, which holds its sessions and its `ShareLeader`.
//! The replica is read, and the machine locks records. An acknowledgement becomes a write to the share coordinator, and
//! gets its response once that write is committed.
//!
//! **A new topic** goes from `api` through `metadata` to the leader's `controller`, whose decision `quorum` appends.
//! The other voters fetch and flush it. Once a majority has it, the request gets its response and brokers may fetch it.
#![cfg_attr(test, allow(clippy::disallowed_methods, clippy::disallowed_types, reason = "tests run in the real world"))]
// Input from sockets and files must never cause a panic.
#![cfg_attr(
    not(test),
    warn(clippy::unwrap_used, clippy::expect_used, clippy::indexing_slicing, clippy::panic, clippy::unreachable)
)]

mod access;
mod api;
mod clock;
mod cluster;
mod config;
mod continuity;
mod control;
mod controller;
mod error;
mod host;
pub mod launch;
mod metadata;
mod net;
mod node;
mod quorum;
mod replica;
mod replication;
mod runtime;
mod security;
mod sink;
#[cfg(test)]
mod testing;
mod warnings;

pub use access::{Need, Watcher};
pub use api::install_loggers;
pub use bellwether_core::Rules;
pub use cluster::Cluster;
pub use config::{Config, ConfigError, HostPort, Listener, Voter};
pub use control::{ControlError, ControlledCluster, ControlledNode, NodeStatus, Observer, OtherBroker};
pub use error::StartError;
pub use net::tap::{self, Tap};
pub use net::{Peer, PeerError, raise_descriptors};
pub use node::Node;
pub use replica::erase_logs;
pub use sink::TraceSink;

/// A random unique id.
pub fn random_id() -> String {
    bellwether_env::random::uuid().to_string()
}
