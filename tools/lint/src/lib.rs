//! Reads the settings of Kafka clusters and clients, and asks the models what these settings allow.
//!
//! This crate serves the `bellwether` command. It has no stable API, so its items are hidden from the documentation.
//!
//! Only the models decide what can happen to a record, except where a real client was seen to depart from them. A
//! setting that seems to matter but was not understood is always reported, so that it is never taken for a safe default.
//!
//! # Stages
//!
//! A module imports only from the modules before it, and no reader imports another. `tests/tidy.rs` rejects the rest.
//!
//! | stage | module | holds |
//! |---|---|---|
//! | basics | `place` | a file and a line; quoting of users' text |
//! | | `allow` | the comment that accepts a finding |
//! | | `version` | versions of Apache Kafka |
//! | values | `values` | turns text into a value that is known, one of several, or unknown |
//! | | `settings` | a setting with its origin, and looking settings up by name |
//! | files | `source` | parses files into trees in which every value knows its line |
//! | | `repository` | finds and loads files |
//! | | `code` | source code as tokens, statements and expressions |
//! | | `lines` | the text of the lines that findings point at |
//! | | `charts` | fills a Helm chart's values into its templates |
//! | defaults | `server` | the settings of brokers and topics |
//! | | `clients` | each client's defaults, and its names for the settings |
//! | | `dependencies` | the Kafka libraries in dependency files, and the defaults of their versions |
//! | readers | `found` | what readers report: clusters, topics and applications |
//! | | `storage` | racks, flushing and retention |
//! | | `common` | what several readers need |
//! | | `readers` | one module for each tool or framework |
//! | the judge | `claim` | what the models are asked |
//! | | `checks` | the kinds of findings |
//! | | `judge` | turns the models' repairs into findings |
//! | the report | `report` | runs the stages for `lint`, joins findings with one cause, and applies a baseline |
//! | `guarantees` | `command_config` | how to connect to a cluster |
//! | | `running` | reads a running cluster |
//! | | `question` | combines files, options and that cluster |
//! | | `answers` | asks the models about them |

mod allow;
pub mod answers;
mod charts;
pub mod checks;
pub mod claim;
pub mod clients;
mod code;
pub mod command_config;
mod common;
mod dependencies;
mod found;
mod judge;
mod lines;
pub mod place;
pub mod question;
mod readers;
pub mod report;
mod repository;
mod running;
mod server;
pub mod settings;
mod source;
pub mod storage;
#[cfg(test)]
mod testing;
pub mod values;
pub mod version;
