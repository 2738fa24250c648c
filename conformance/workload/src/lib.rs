//! Runs clients against a cluster that has faults, and looks for anomalies in what they saw.
//!
//! The checks use only what clients can observe, so they work with any Kafka cluster, in real or in simulated time.
//!
//! | module | holds |
//! |---|---|
//! | [`load`] | the clients: producers, readers, group members, transactional processors and an operator |
//! | [`history`] | what the clients saw, and the checks for lost, duplicated and reordered records and other anomalies |
//! | [`journal`] | a readable log of the clients' operations, for reports |
//! | [`processes`] | the interface through which nodes are killed, paused and restarted |
//! | [`cluster`], [`commands`] | that interface for our own processes, and for shell commands |
//! | [`launcher`], [`ports`] | how a test starts a process, and reserves ports for it |
//! | [`verify`] | the cluster run of `bellwether verify`, which puts these together |
//!
//! A history can also check the results of your own clients. Here, two records are acknowledged, and the final log has
//! only the first:
//!
//! ```
//! use bellwether_workload::history::{Guarantee, History, SendOutcome};
//!
//! let mut history = History::default();
//! let producer = history.producer(Guarantee::IDEMPOTENT);
//! for (offset, value) in [(0, "first"), (1, "second")] {
//!     let sent = history.sent(producer, 0, value.into())?;
//!     history.settled(sent, SendOutcome::Acknowledged(Some(offset)));
//! }
//! history.found(0, 0, "first".into());
//!
//! let anomalies = history.check().anomalies;
//! assert_eq!(anomalies[0].to_string(), "lost: 'second', acknowledged at 0@1, is not in the log");
//! # Ok::<(), bellwether_workload::history::NotUnique>(())
//! ```

pub mod cluster;
pub mod commands;
pub mod history;
pub mod journal;
pub mod launcher;
pub mod load;
pub mod ports;
pub mod processes;
pub mod verify;
