//! The broker's shell: sockets, disk, clock, threads. It carries out the core's effects in order, and makes no protocol
//! decisions.
//!
//! Each layer imports only from those below it (checked by `tests/tidy.rs`):
//!
//! ```text
//! control         nodes that fail on request
//! node, cluster   put the others together
//! api             a handler for each client request            controller   the active controller, and its listener
//! host            group coordinators, on the partitions that this broker leads
//! replication     fetching from leaders, answering followers, the ISR
//! metadata        registration, the metadata log as a broker follows it, requests to the controller
//! quorum          a controller's copy of the metadata log: elections, replication, snapshots
//! replica         a partition's state machine, log and waiting requests under one lock; the data directory
//! net             listeners, connections, frames, limits; connections to other nodes
//! runtime         configuration, clock, trace, tasks
//! access          what each request needs, and what its client may see
//! security        TLS and SASL of the listeners, and how this node logs in to others
//! ```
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
mod control;
mod controller;
mod error;
mod host;
#[doc(hidden)]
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

#[doc(hidden)]
pub use access::{Need, Watcher};
pub use api::install_root_logger;
pub use bellwether_core::Rules;
pub use cluster::Cluster;
#[doc(hidden)]
pub use config::properties;
pub use config::{Config, ConfigError, HostPort, Listener, Voter};
pub use control::{ControlError, ControlledCluster, ControlledNode, NodeStatus, Observer, OtherBroker};
pub use error::StartError;
pub use net::tap::{self, Tap};
pub use net::{Peer, PeerError, raise_descriptors};
pub use node::Node;
pub use sink::TraceSink;

/// A random unique id.
pub fn random_id() -> String {
    bellwether_env::random::uuid().to_string()
}
