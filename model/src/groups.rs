//! A consumer group and its coordinator: membership with the classic protocol or KIP-848, and committed offsets.
//!
//! The members of a group divide partitions among themselves, and commit how far they have read. One broker, the
//! *coordinator*, manages the group, and stores its state in a partition of `__consumer_offsets`.
//!
//! Nothing can stop a client from reading. A *zombie*, a client that was removed and does not know it, keeps reading
//! its old partitions. So the protocol guarantees something weaker: **no two clients whose commits would be accepted
//! read the same partition** (`assignment.one-owner`). `specs/groups.md` and `specs/offsets.md` describe each rule.
//!
//! # State
//!
//! A [`State`] has these parts:
//!
//! - **The group**, in three versions: in the coordinator's memory, according to the committed log, and after each
//!   uncommitted [`Batch`]. A [`Group`] has an epoch, its [`Member`]s with their partitions, and the committed offsets.
//! - **The clients** ([`Client`]). Each has the epoch that it knows, the partitions that it reads, at most one response
//!   in flight, and at most one delayed request. A client's belief can differ from the coordinator's `Member`.
//! - **A deposed coordinator's memory**, as far as some step can still read it.
//! - **A history** that the invariants read, such as the records that were processed.
//!
//! # The normal path with KIP-848
//!
//! The coordinator computes a *target assignment* for each *group epoch*, and each member moves towards it at its own
//! pace. Suppose that A has both partitions, and B joins. These [`Action`]s follow:
//!
//! 1. `Enter`, `Heartbeat`: B joins with epoch 0. The group epoch rises, and the new target gives B one partition. B
//!    does not get it yet, because A still has it.
//! 2. `Heartbeat`, `Receive`, `Reconcile`: A is told to revoke that partition, and does so.
//! 3. `Heartbeat`: A reports what it has left. The partition is free, and A moves to the new epoch.
//! 4. `Heartbeat`, `Receive`, `Reconcile`: B gets the partition.
//! 5. `Resume`, `Process`, `Commit`: B fetches the committed offset, processes a record, and commits.
//!
//! Each change appends a batch to the coordinator's log, and its response waits until `Replicate` commits the batch.
//!
//! # The normal path with the classic protocol
//!
//! Every change of membership rebalances the whole group, which goes through these [`Phase`]s:
//!
//! 1. `Preparing`: heartbeats tell the members to give up their partitions and to send JoinGroup (`Join`).
//! 2. `Completing`: when all have joined, or time is up (`CompleteJoin`), a new *generation* begins. The members learn of
//!    it when its number is committed. One of them, the group's leader, computes the assignment, and sends it with
//!    SyncGroup (`Sync`).
//! 3. `Stable`: when the assignment is committed, each member gets its partitions in its SyncGroup response.
//!
//! *Cooperative* clients (KIP-429) keep their partitions in step 1. The leader gives a partition that must move to nobody
//! (`assignment.withhold-owned`). Its owner revokes it (`Reconcile`) and starts a second rebalance
//! (`member.rejoin-revoked`, `group.changed-join`).
//!
//! # What can go wrong
//!
//! **Two members read one partition.** With KIP-848, a partition is free only when its owner has reported that it
//! revoked the partition (`assignment.revoke-first`, `assignment.release-first`). A client must not send such a report
//! while it is still about to take partitions (`member.reconciled-owned`).
//!
//! **A request or a response is late or lost.** A heartbeat must have the member's current epoch (`member.epoch`). The
//! previous epoch is accepted in case a response was lost, but only from a client without revoked partitions
//! (`member.previous-owned`). In the classic protocol the generation has that role (`group.heartbeat-generation`,
//! `group.sync-generation`).
//!
//! **A zombie commits.** Only members can commit (`offsets.commit-member`), and only with an epoch or a generation in
//! which they have the partition (`offsets.commit-epoch`, `offsets.commit-generation`). For this to work, a member
//! keeps its old epoch until it has revoked (`assignment.old-epoch`), and no longer (`assignment.next-epoch`). And a
//! generation has only one assignment (`group.one-assignment`). Apache Kafka 4.4 lacks these last two rules.
//!
//! **The coordinator fails over.** The next coordinator may lack the uncommitted batches. So a response waits until the
//! log is committed (`coordinator.reply-committed`), OffsetFetch returns only committed offsets
//! (`offsets.fetch-committed`), and a new coordinator loads the log before it serves requests
//! (`coordinator.load-first`). It also waits before it hands out a classic assignment that it found in the log
//! (`group.sync-committed`), and skips the numbers of the generations that the failover has cut short
//! (`group.store-generation`). Apache Kafka lacks these last two rules.
//!
//! **The old coordinator goes on responding** (`Depose`). It commits nothing, but it has old offsets
//! (`offsets.fetch-current`), and can begin generations in its memory (`group.store-generation`). Apache Kafka lacks both
//! rules. With them, it can only refuse a client, or repeat an old generation or assignment (`Deposed`).
//!
//! **Two processes use one instance id** (KIP-345). The replaced process is fenced (`member.instance-fenced`). With
//! KIP-848, the second process is refused until the first has left (`member.instance-unreleased`). If the first
//! returns, its late commits are refused (`member.static-return`), which Apache Kafka does not do.
//!
//! **A partition is never read.** Each join and each removal leads to a new target assignment
//! (`member.new-group-epoch`), and a removed member's partitions become free (`member.removed-frees`).
//!
//! **A subscription changes** (`Subscribe`). That needs a new assignment (`member.subscription-epoch`,
//! `group.changed-join`), also when a static member restarts (`group.changed-return`, which Apache Kafka lacks).
//!
//! **A cooperative client keeps a partition that it has lost.** It gives up everything when it is refused
//! (`member.lost-partitions`), as a static member that has missed a generation is (`group.missed-generation`, which
//! Apache Kafka lacks).
//!
//! Offsets alone do not give exactly-once processing. A client that commits after processing may process a record
//! twice, and a client that commits first may skip one. The model has a witness for each.
//!
//! # What the model leaves out
//!
//! - The replication of the offsets partition. [`crate::coordinator_log`] says what the model assumes of it.
//! - Two deposed coordinators at once, and new members of a deposed one.
//! - Time, patterns, transactions, and the deletion of empty groups.
//! - Real assignors. Any balanced assignment is allowed, and a cooperative leader moves as little as it can.
//! - Groups that mix or change protocols, and late JoinGroup requests.
//!
//! `model/deviations.md` gives the reasons. [The model](Groups) allows four clients, four partitions and
//! four records.
//!
//! # Files
//!
//! [The crate's overview](crate#the-files-of-a-model) lists the files that every model has. Start with `state.rs` and
//! `guards.rs`, which has the coordinator's decisions.
//!
//! | file | holds |
//! |---|---|
//! | `step.rs` | the coordinator's log, failovers, session expiry and late requests |
//! | `step/consumer.rs` | the coordinator with KIP-848, which Kafka calls the `consumer` protocol |
//! | `step/classic.rs` | the coordinator with the classic protocol |
//! | `step/deposed.rs` | a coordinator that does not know of its successor |
//! | `step/client.rs` | the clients |
//! | `step/rejoin.rs` | changes of subscription, and what classic clients give up |
//! | `step/assignor.rs` | assignments for members with different subscriptions |
//! | `step/offsets.rs` | commits, offset fetches, and the processing of records |
//! | `step/request.rs` | the request behind an action, for model-based tests |
//! | `symmetry.rs` | a hash that ignores the numbering of members and partitions |
//! | `reduced.rs` | the reduction, and what it relies on |

pub mod action;
pub mod bounds;
pub mod describe;
pub(crate) mod fairness;
#[doc(hidden)]
pub mod guards;
pub(crate) mod model;
pub mod mutants;
pub(crate) mod pack;
pub mod properties;
mod reduced;
pub mod scopes;
pub mod state;
pub mod step;
mod symmetry;

pub use action::{Action, Call, Config, DeposedStep, Target};
pub use bounds::Bound;
pub use model::{Groups, NAME};
pub use state::{
    Batch, Client, Committed, Group, MEMBERS, Member, MemberId, PARTITIONS, Phase, Reply, ReplyKind, Request,
    RequestKind, Set, Stage, State, Status, Used,
};
pub use step::step;
