//! Reads the settings of Kafka clusters and clients, and asks the models what these settings allow.
//!
//! This crate serves the `bellwether` command. It has no stable API, so its items are hidden from the documentation.
//!
//! Settings pass through four stages:
//!
//! 1. `repository` finds files, and `source` parses them into trees in which every value knows its line.
//! 2. `readers` recognises tools and frameworks, and reports clusters, topics and applications (`found`).
//! 3. `server` and `clients` interpret their `settings` with the defaults of Kafka and of each client.
//! 4. The models decide. For `lint`, `judge` turns their repairs into the findings of `checks`, which `report` collects.
//!    For `guarantees`, `question` combines files, options and a `running` cluster, and `answers` asks about them.
//!
//! Only the models decide what can happen to a record, except where a real client was seen to depart from them. A
//! setting that seems to matter but was not understood is always reported, so that it is never taken for a safe default.

mod allow;
#[doc(hidden)]
pub mod answers;
#[doc(hidden)]
pub mod checks;
#[doc(hidden)]
pub mod clients;
mod found;
mod judge;
mod placeholders;
#[doc(hidden)]
pub mod question;
mod readers;
#[doc(hidden)]
pub mod report;
mod repository;
mod running;
mod server;
#[doc(hidden)]
pub mod settings;
#[doc(hidden)]
pub mod source;
#[cfg(test)]
mod testing;
#[doc(hidden)]
pub mod version;
