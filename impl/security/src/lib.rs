//! TLS and SASL under Kafka's settings, for brokers and for clients.
//!
//! The crate secures a connection and establishes who is at the other end. It leaves authorization to the caller.
//!
//! Users need only [`Settings`], which holds Kafka's `ssl.*` and `sasl.*` settings, and [`ClientSecurity`], which is
//! built from them. The hidden items are the broker's side, and may change.
//!
//! **Architecture Invariant:** no error, log line or `Debug` output of this crate contains a password, a key or a
//! token.
#![cfg_attr(test, allow(clippy::disallowed_methods, clippy::disallowed_types, reason = "tests run in the real world"))]
// Input from sockets and files must never cause a panic.
#![cfg_attr(
    not(test),
    warn(clippy::unwrap_used, clippy::expect_used, clippy::indexing_slicing, clippy::panic, clippy::unreachable)
)]

pub mod authority;
mod client;
mod http;
pub mod jaas;
pub mod sasl;
mod settings;
pub mod stores;
pub mod tls;
pub mod transport;
pub mod unsupported;

pub use client::ClientSecurity;
pub use client::{Connected, Protocol};
pub use settings::Secret;
pub use settings::{SecurityError, Settings};
