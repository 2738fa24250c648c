//! One partition of a share group (KIP-932): its members, its leaders, and the share coordinator that stores its state.
//!
//! A share group reads a topic as a queue. Several members take records from the same partition, and acknowledge each
//! record separately. The partition's leader locks a record for one member at a time, and keeps a state for each record
//! in flight. It writes changes to the *share coordinator*, from which the next leader loads them.
//!
//! The protocol guarantees that **no record is skipped** (`share.nothing-skipped`), and that **the current leader never
//! delivers a record again once its accept or reject was confirmed** (`share.confirmed-final`). It guarantees neither
//! order nor a single delivery. `specs/shares.md` describes each rule under its id.
//!
//! # State
//!
//! The leader keeps a [`state::Stage`] and a *delivery count* for each record from the group's *start offset* on:
//!
//! ```text
//!             fetch                accept
//! Available ─────────▶ Acquired ──────────▶ Acknowledged
//!     ▲                 │    │     reject
//!     └─────────────────┘    └────────────▶ Archived
//!  release, lock expiry or end of session
//!  (at the delivery limit: Archived)
//! ```
//!
//! Acknowledged and Archived are final, and the start offset moves past final records. The *window* limits how many
//! records after the start offset are in flight. A [`state::State`] has these parts:
//!
//! - **Two brokers** ([`state::Broker`]) that take turns as leader. A former leader keeps serving until it learns of
//!   the election.
//! - **The members** ([`state::Member`]), each with its *share session* and the records that it was given. A member
//!   does not know when its lock has expired.
//! - **The writes in flight** ([`state::Write`]). Each has the leader epoch, and the *state epoch*, which a reset of
//!   the start offset raises.
//! - **The share coordinator's state** ([`state::Stored`]), the partition's log, and a history for the invariants.
//!
//! # The normal path
//!
//! These [`Action`]s process one record:
//!
//! 1. `Open`, `Load`: a member opens a share session, and the leader reads the stored state.
//! 2. `Fetch`: the record becomes Acquired, and is locked for the member. This change is not stored.
//! 3. `Acknowledge`: the member accepts the record. The leader marks it Acknowledged, and sends a write. The change is
//!    *pending*, so it can still be undone.
//! 4. `Store`: the share coordinator stores the write.
//! 5. `Answer`: the leader gets the response, confirms the accept to the member, and moves its start offset.
//!
//! # What can go wrong
//!
//! **Two members work on one record.** A fetch acquires only Available records (`share.acquire-available`), and only
//! the holder of a lock can acknowledge (`share.holder-acknowledges`). Neither a late copy of a release nor a cancelled
//! timer ends a later delivery (`share.session-epoch`, `share.cancelled-timer`).
//!
//! **A write fails.** The leader undoes the acknowledgement (`share.undo-failed`). Until the result is known, the
//! record is not acquired again (`share.acquire-waits`), and the start offset does not pass it (`share.start-waits`).
//!
//! **The leader changes.** The new leader knows only what is stored, so a confirmation waits for its write
//! (`share.answer-stored`). A record that was only acquired has no stored state, and is Available after a load
//! (`share.gap-available`). The new leader's read fences the former leader's writes (`share.read-stores-epoch`,
//! `share.leader-epoch`). The former leader can still deliver a finished record, because a fetch does not ask the
//! coordinator. The model has a witness for that (`share.former-leader-repeats`).
//!
//! **Writes arrive out of order, or twice.** The stored start offset never moves back (`share.stored-start`), and a
//! final state is never replaced with Available (`share.final-stays`).
//!
//! **The share coordinator fails over** (`failovers`, [`crate::coordinator_log`]). Its uncommitted appends may be lost,
//! or survive although their writes fail. The deposed coordinator still gets reads, but cannot commit the record that
//! each response needs (`share.read-current`).
//!
//! **An administrator resets the start offset.** No leader is told. So the group must be empty (`share.reset-empty`),
//! older writes are rejected (`share.reset-new-epoch`, `share.state-epoch`), and a leader loads the state again when a
//! member returns (`share.session-reloads`).
//!
//! **The partition stops.** A record that no member can process is archived at the delivery limit
//! (`share.delivery-limit`). The start offset also moves past aborted records (`share.archive-advances`) and deleted
//! ones (`share.follows-log-start`).
//!
//! Apache Kafka 4.4.0 lacks seven of the model's rules, among them `share.final-stays`, `share.session-reloads` and
//! `share.archive-advances`. `specs/findings/share-groups.md` says which effects were seen on a running broker.
//!
//! # What the model leaves out
//!
//! - Replication of the partition that the group reads: every broker has the whole log.
//! - Failovers in the middle of an initialisation, a reset or the write of a first start offset. Each is one step.
//! - Deletions and summaries of the stored state.
//! - Assignments. A member is in the group exactly while it has a share session.
//! - Requests that acknowledge several records, and smaller fetches near the delivery limit.
//! - Snapshots of the stored state, transaction markers, compacted topics and the dead-letter topic.
//!
//! There are at most two members and four records.
//!
//! # Files
//!
//! [The crate's overview](crate#the-files-of-a-model) lists the files that every model has. Start with `state.rs` and
//! `guards.rs`, which has all the rules.
//!
//! | file | holds |
//! |---|---|
//! | `step/fetch.rs` | acquires records |
//! | `step/acknowledge.rs` | the ways in which a lock ends |
//! | `step/leader.rs` | elections, loads, writes and their responses, and the start offset |
//! | `step/coordinator.rs` | the share coordinator, and resets |
//! | `step/failover.rs` | its uncommitted appends, and its failovers |
//! | `reduced.rs` | the steps that the reduction takes at once |
//! | `symmetry.rs` | swaps the two members |

mod action;
pub(crate) mod bounds;
pub(crate) mod describe;
pub(crate) mod fairness;
pub mod guards;
mod model;
pub mod mutants;
mod pack;
pub(crate) mod properties;
mod reduced;
pub mod scopes;
pub mod state;
mod step;
mod symmetry;
#[cfg(test)]
mod tests;

pub use action::{Acknowledgement, Action};
pub use bounds::Bound;
pub(crate) use model::NAME;
pub use model::Shares;
