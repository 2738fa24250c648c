//! Faults on request: the control address, its page, and the proxy.
// Input from sockets must never cause a panic.
#![cfg_attr(
    not(test),
    warn(clippy::unwrap_used, clippy::expect_used, clippy::indexing_slicing, clippy::panic, clippy::unreachable)
)]

pub mod admin;
mod application;
mod door;
mod error;
mod faults;
pub mod fields;
mod frames;
mod http;
mod local;
mod metrics;
mod page;
mod permissions;
mod proxy;
pub mod requests;
pub mod sweep;
mod target;
mod upstream;
mod verdict;

pub use admin::{Admin, NewTopic};
pub use application::{Finding, Mishap};
pub use door::Door;
pub use error::Error;
#[doc(hidden)]
pub use http::explorer::guard_explorer;
pub use local::Local;
pub use proxy::{Proxy, ProxySecurity};
pub use requests::Requests;
pub use target::{NodeFault, NodeState, NodeView, Party, Pending, Processes, Target};
pub use verdict::Recorder;
