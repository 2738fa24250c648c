//! Faults on request: the control address, its page, and the proxy.
// Input from sockets must never cause a panic.
#![cfg_attr(
    not(test),
    warn(clippy::unwrap_used, clippy::expect_used, clippy::indexing_slicing, clippy::panic, clippy::unreachable)
)]

pub mod admin;
mod application;
#[doc(hidden)]
pub mod client;
mod error;
mod faults;
pub mod fields;
mod http;
mod local;
mod metrics;
mod names;
mod page;
mod proxy;
mod released;
pub mod requests;
#[doc(hidden)]
pub mod runner;
mod service;
mod spelling;
mod summary;
pub mod sweep;
mod target;
mod upstream;
mod verdict;

pub use admin::{Admin, NewTopic};
pub use application::{Finding, FindingKind};
pub use error::Error;
#[doc(hidden)]
pub use http::explorer::guard_explorer;
pub use local::Local;
pub use proxy::{Proxy, ProxySecurity};
#[doc(hidden)]
pub use released::*;
pub use requests::Requests;
pub use service::ControlService;
pub use target::{NodeFault, NodeState, NodeView, Party, Pending, Processes, Target};
pub use verdict::Recorder;
