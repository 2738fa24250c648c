//! A consumer group and transactions together: processes that consume, transform and produce through a rebalance.
//!
//! Each *process* has a consumer in the group, and a producer with a transactional id of its own. In one transaction it
//! writes the outputs of some inputs, and the offsets after those inputs. The guarantee is that **each input has exactly
//! one committed output** (`eos.one-output`). `specs/exactly-once.md` describes each rule under its id.
//!
//! The group is the model of [`crate::groups`], with its state and its steps. The transactions call the guards of
//! [`crate::transactions`]. This model adds only what joins the two (KIP-447).
//!
//! # The normal path
//!
//! 1. `Group`, several times: a process joins, gets a partition, and fetches its committed offset.
//! 2. `Transform`: it reads an input, and writes the output.
//! 3. `Send` of `Offsets`: the group's coordinator stores the next offset as *pending*.
//! 4. `Send` of `Commit`: the transaction coordinator decides.
//! 5. `Marker`, twice and in any order: the output is committed, and the pending offset becomes the group's.
//!
//! # What can go wrong
//!
//! **A zombie commits.** It has lost its partition and does not know. No other process has its transactional id, so
//! its producer epoch stays valid. The group refuses its offsets instead (`eos.commit-fenced`), and it must abort.
//!
//! **The partition moves while offsets are pending.** Their transaction may still commit, so the new owner waits for the
//! marker (`eos.fetch-stable`). An ABORT marker ends that wait too (`eos.abort-releases`).
//!
//! **The group's coordinator is deposed.** A process that rewinds after an abort must not get that coordinator's old
//! offset (`offsets.fetch-current`, which Apache Kafka lacks).
//!
//! **A failover loses offsets or a marker** (the key `loads-uncommitted`). Their sender has had no response
//! (`coordinator.reply-committed`), and tries again.
//!
//! **The application makes a mistake.** Each mistake is a key of the bound, and ends the guarantee.
//!
//! # What the model leaves out
//!
//! - Offsets that are sent to a deposed coordinator. It could only refuse them, and the process would abort.
//! - The transaction coordinator's log, and a deposed transaction coordinator. The model of transactions has both.
//! - What the model of transactions checks: late outputs and markers, and two processes with one transactional id. A
//!   process that crashes never returns, so its transaction has to time out.
//! - Changes of subscription, and producer ids that run out of epochs.
//! - Offsets that are committed outside transactions, or that expire.
//!
//! [The crate's overview](crate#the-files-of-a-model) lists the files. Start with `state.rs` and `guards.rs`.

mod action;
pub(crate) mod bounds;
pub(crate) mod describe;
pub(crate) mod fairness;
pub mod guards;
mod model;
pub mod mutants;
mod pack;
pub(crate) mod properties;
pub mod scopes;
pub mod state;
mod step;

pub use action::Action;
pub use bounds::Bound;
pub use model::{ExactlyOnce, NAME};
pub use step::Response;
