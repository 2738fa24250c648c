//! The controller quorum (KRaft): elections, replication of the metadata log, snapshots and changes of voters.
//!
//! A few controllers, the *voters*, replicate the cluster's metadata log with Kafka's variant of Raft (KIP-595). They
//! elect a leader for an *epoch*, which Raft calls a term. A record is committed when a majority of the voters has
//! flushed it. Unlike in Raft, the leader does not push records: followers fetch them, and a fetch offset tells the
//! leader what the follower has. An *observer* fetches too, but does not count.
//!
//! Safety rests on one fact: **any two majorities share a voter.** So an epoch has at most one leader
//! (`quorum.election-safety`), and each leader has all committed records (`quorum.leader-completeness`).
//! `specs/quorum.md` describes each rule under its id.
//!
//! # State
//!
//! A [`State`] has up to five [`state::Node`]s, the delayed messages, and a [`state::History`] that only the invariants
//! read. Each node has:
//!
//! - **An election state** ([`election_state::ElectionState`]): its epoch, the leader that it knows and its vote, which
//!   are on disk, and its role.
//! - **A log** ([`log::Log`]), with the offsets up to which the log is flushed, known to be committed (the *high
//!   watermark*), and replaced by a snapshot. A record starts an epoch, holds a controller's *decision*, or lists new
//!   voters. Each node uses the last list of voters in its log, whether committed or not.
//!
//! ```text
//! unattached ── timeout ──▶ prospective ── pre-votes ──▶ candidate ── votes ──▶ leader ──▶ resigned
//!      │                         ▲ timeout
//!      └─ learns of a leader ─▶ follower
//! ```
//!
//! In any role, a node that learns of a later epoch follows that epoch's leader, or becomes unattached. There are two
//! exceptions: a fetch does not raise its receiver's epoch, and the only voter ignores the elections of others.
//!
//! # The normal path
//!
//! All nodes start unattached, in epoch 0 and with empty logs. These [`Action`]s follow:
//!
//! 1. `Prospect`, `Vote`: a node times out, and asks for pre-votes, which bind nobody (KIP-996). With a majority, it
//!    raises its epoch and becomes a candidate.
//! 2. `Vote`: with a majority of votes it becomes the leader, and appends the first record of its epoch.
//! 3. `Announce`: it tells the other voters, which become its followers.
//! 4. `Fetch`, `Flush`, `Fetch`: a follower gets the record, flushes it, and reports it with its next fetch. When a
//!    majority has the record, the leader raises its high watermark.
//! 5. `Activate`, `Decide`: the leader replays its log, becomes the *active controller*, and appends decisions.
//!
//! A request and its response are one step, unless the action's [`Delivery`] loses or delays one of them.
//!
//! # What can go wrong
//!
//! **Two nodes lead one epoch.** A candidate needs a majority (`quorum.majority-elects`), and a node votes once in an
//! epoch (`quorum.one-vote`). The vote is on disk before it is sent (`quorum.vote-durable`). A late pre-vote does not
//! count as a vote (`quorum.vote-round`).
//!
//! **A new leader lacks committed records.** A node votes only for a log that is at least as recent as its own
//! (`quorum.vote-up-to-date`). That comparison prefers the later epoch, so a record of an old epoch can be overwritten
//! even when a majority has it. A leader therefore commits nothing until a majority has a record of the leader's own
//! epoch (`quorum.own-epoch-first`).
//!
//! **A crash loses records.** Only flushed records count towards a commit (`quorum.flush-before-fetch`,
//! `quorum.flush-before-send`). A restarted leader does not lead its epoch again (`quorum.never-lead-again`). A node
//! that has lost its disk is not the same voter any more (`quorum.disk-identity`). Static voters have no directory ids,
//! so this rule cannot protect them, and the model finds the loss (`quorum.static-loses`).
//!
//! **Logs diverge.** A follower may have uncommitted records of an earlier leader. The leader responds with the point
//! of divergence, and does not count that follower (`quorum.divergence`). Fetches and responses of another epoch do not
//! count either (`quorum.fetch-epoch`, `quorum.response-epoch`).
//!
//! **The voters change, and two majorities no longer overlap.** Only one voter is added or removed at a time
//! (`quorum.one-change`), and only after the leader has committed a record of its own epoch
//! (`quorum.change-after-own-epoch`). A leader that has removed itself does not count itself
//! (`quorum.count-voters-only`).
//!
//! **A controller decides without knowing its predecessor's decisions.** It becomes active only after it has replayed
//! the log up to a committed record of its own epoch (`quorum.active-after-replay`).
//!
//! **The quorum makes no progress.** A voter with a bad connection cannot depose a working leader (`quorum.pre-vote`).
//! A leader from which no majority fetches resigns (`quorum.resign-without-majority`). During a change of voters,
//! an election may need a node that does not consider itself a voter. Such a node must not stay loyal to a leader that
//! is gone (`quorum.observer-times-out`), and stands itself if its log is the more recent one (`quorum.removed-stands`,
//! `quorum.observer-stands`).
//!
//! # What the model leaves out
//!
//! - The content of decisions, which [`crate::replication`] covers.
//! - Time. Any timeout can expire at any moment, except during recovery.
//! - Addresses, cluster ids, snapshots in several chunks, and disks that refuse writes.
//! - The upgrade of a static quorum to a dynamic one, and the check that a new voter has caught up.
//!
//! # Files
//!
//! [The crate's overview](crate#the-files-of-a-model) lists the files that every model has. Start with
//! `election_state.rs` and `guards.rs`, which have all the rules.
//!
//! | file | holds |
//! |---|---|
//! | `election_state.rs`, `log.rs` | the roles and their transitions; the metadata log |
//! | `step/election.rs` | pre-votes, votes and announcements |
//! | `step/leader.rs`, `step/replica.rs` | the two sides of a fetch; commits and changes of voters; snapshots and crashes |
//! | `step/network.rs` | delivers, loses or delays a message |
//! | `step/no_effect.rs` | skips common requests that change nothing |
//! | `recovery.rs` | the schedule of the convergence check |
//! | `reduced.rs` | the values that the reduction forgets |
//! | `symmetry.rs` | a hash that ignores the numbering of the nodes |

pub mod action;
pub mod bounds;
mod describe;
pub mod election_state;
pub(crate) mod fairness;
pub mod guards;
pub mod log;
mod model;
pub mod mutants;
mod pack;
pub mod properties;
mod recovery;
mod reduced;
pub mod scopes;
pub mod state;
pub mod step;
mod symmetry;

pub use action::{Action, Call, Delivery};
pub use bounds::Bound;
pub use model::{NAME, Quorum};
pub use state::State;
pub use step::step;
