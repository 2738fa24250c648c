//! Reads the settings of Kafka clusters and clients, and asks the models what these settings allow.
//!
//! This crate serves the `bellwether` command. It has no stable API, so its items are hidden from the documentation.
//!
//! Settings pass through four stages:
//!
//! 1. `settings` turns a file into entries: a key, a value, and the line that they come from.
//! 2. `readers` interprets the entries of brokers, topics and Spring applications, or fetches them from a cluster.
//!    `clients` knows each client's defaults and its names for the settings.
//! 3. `question` combines all sources into the one setup that the models understand.
//! 4. `answers` asks the models whether that setup can lose, repeat or reorder a record.
//!
//! Only the models decide what can happen to a record. A setting that seems to matter but was not understood always
//! gets a note, so that it is never taken for a safe default.

#[doc(hidden)]
pub mod answers;
#[doc(hidden)]
pub mod clients;
#[doc(hidden)]
pub mod question;
mod readers;
#[doc(hidden)]
pub mod settings;
