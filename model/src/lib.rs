//! Models of Kafka's protocols, and an engine that explores every state that they can reach.
//!
//! | module | protocol |
//! |---|---|
//! | [`replication`] | one partition: leaders, followers, the ISR, elections, producers and consumers |
//! | [`groups`] | consumer groups with the classic protocol or KIP-848, and their offsets |
//! | [`transactions`] | transactions, before and after KIP-890 |
//! | [`quorum`] | the controller quorum (KRaft) |
//! | `shares` | share groups (KIP-932) |
//! | `compaction` | the log cleaners of a replicated partition |
//! | `exactly_once` | a group whose members use transactions (KIP-447) |
//!
//! Each of these modules opens with an overview of its protocol. [`engine`] explains the search, [`check`] builds the
//! report of `bellwether check`, and [`guarantees`] derives which guarantees hold with which settings.
//!
//! Users of Stateright start at [`models`]. That module and the fields of the first four models' states are stable.
//! Everything else may change in any release.
//!
//! # Terms
//!
//! - A *state* is a snapshot of all nodes and of the messages in flight. An *action* is one atomic step of one node, or
//!   a fault. Models have no clock: whatever a timeout triggers can happen at any moment.
//! - A [*bound*](bound) makes a model finite. It limits the brokers, the records, and how often each fault may happen.
//!   A result says nothing about executions beyond its bound.
//! - A *property* is of one of three kinds. An `always` property is an invariant that must be true in every state. A
//!   `sometimes` property must be true in some state, called its *witness*. *Convergence* says that the system recovers
//!   from every state once faults stop, under one schedule. *Liveness* says so for every weakly fair schedule.
//! - A [*rule*](rules) is a guard of the protocol with a permanent id, such as `truncate.by-epoch`. A *mutant* is a
//!   model with one rule switched off. Its counterexample shows why the rule is needed.
//!
//! The folder `specs/` of the repository describes every rule and property under its id. The models describe
//! Bellwether's protocol, which has some rules that Apache Kafka lacks. `specs/kafka.md` lists them.
//!
//! # Exploring a bound
//!
//! Two brokers replicate one record with acks=all, and one of them may crash at any moment:
//!
//! ```
//! use bellwether_model::engine::{Options, explore};
//! use bellwether_model::replication::scopes::BASE;
//! use bellwether_model::replication::{Bound, Replication};
//! use bellwether_trace::Kind;
//!
//! let bound = Bound { brokers: 2, crashes: 1, ..BASE };
//! bound.check()?;
//! let outcome = explore(&Replication::new(bound), &Options { convergence: true, ..Options::default() }, None);
//!
//! // A search that was cut short proves nothing, so check this first.
//! assert!(outcome.complete());
//! println!("{} states, up to {} steps deep", outcome.distinct, outcome.depth);
//!
//! // There is one entry for each property: a path to its counterexample or witness, if there is one.
//! for (property, path) in bound.properties().iter().zip(&outcome.discoveries) {
//!     match property.kind() {
//!         Kind::Always => assert!(path.is_none(), "{property} is violated"),
//!         _ => assert!(path.is_some(), "{property} has no witness"),
//!     }
//! }
//! // The partition recovers from every state, and no state is a deadlock.
//! assert!(outcome.unhealed.is_none() && outcome.deadlock.is_none());
//! # Ok::<(), String>(())
//! ```
//!
//! # Switching off a rule
//!
//! Without the rule `acks.all-high-watermark`, a leader acknowledges a record before its followers have it. The search
//! returns a shortest counterexample:
//!
//! ```
//! use bellwether_model::engine::{Options, explore};
//! use bellwether_model::replication::Replication;
//! use bellwether_model::replication::scopes::BASE;
//! use bellwether_trace::{Invariant, Rule};
//!
//! let nth = BASE.properties().iter().position(|property| *property == Invariant::AckedAllIsReplicated).unwrap();
//! let mutant = Replication::mutant(BASE, Rule::AckHighWatermark);
//! let outcome = explore(&mutant, &Options { stop_at: 1 << nth, ..Options::default() }, None);
//!
//! let counterexample = outcome.discoveries[nth].as_ref().expect("the mutant breaks the invariant");
//! assert_eq!(
//!     counterexample.steps,
//!     [
//!         "producer → broker 0: produce, acks=all, record 0: at offset 0, epoch 0",
//!         "broker 0 → producer: acks=all, acknowledged up to offset 1",
//!     ]
//! );
//! ```
//!
//! # The files of a model
//!
//! All models have these files. Each overview lists the files that its model adds.
//!
//! | file | holds |
//! |---|---|
//! | `state.rs`, `action.rs` | the state, and the actions |
//! | `step.rs`, `step/` | the effect of each action, split by participant or by topic |
//! | `guards.rs` | rules as functions of plain values, which the trace checker (the *oracle*) calls too |
//! | `properties.rs` | the invariants and witnesses, as predicates of a state |
//! | `bounds.rs`, `scopes.rs` | the keys of a bound, and the bounds that each scope explores |
//! | `mutants.rs` | for each rule, a bound in which to test the model without it |
//! | `model.rs` | the actions to try in each state, and the interface to the engine |
//! | `fairness.rs` | which steps must happen, and the bounds in which liveness is checked |
//! | `pack.rs` | a state as bytes |
//! | `describe.rs` | a step in words |

#[doc(hidden)]
pub mod assumptions;
pub mod bound;
pub mod check;
mod checked;
mod choice;
#[doc(hidden)]
pub mod compaction;
pub mod coordinator_log;
#[doc(hidden)]
pub mod counterexample;
pub mod engine;
#[doc(hidden)]
pub mod exactly_once;
pub mod groups;
pub mod guarantees;
#[doc(hidden)]
pub mod kafka;
#[doc(hidden)]
pub mod keys;
mod label;
pub mod models;
mod nibbles;
pub mod quorum;
mod random;
#[cfg(test)]
mod random_paths;
pub mod replication;
pub mod rules;
pub mod set;
#[doc(hidden)]
pub mod shares;
#[doc(hidden)]
pub mod stepper;
pub mod transactions;
