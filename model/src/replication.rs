//! The replication of one partition: its leader, its followers, the controller, producers and consumers.
//!
//! A partition is a log with a copy on each of several brokers, the *replicas*. One replica, the *leader*, accepts
//! records, and the others fetch from it. Unlike Raft, Kafka does not count a majority here. The controller keeps a set
//! of *in-sync replicas* (ISR). A record is committed when every member of the ISR has it, and so any member can become
//! the next leader. Brokers do not flush before they acknowledge, so a crash can lose the end of a log.
//!
//! Most rules protect one fact: **every broker that the controller may elect cleanly has every committed record.**
//! `specs/replication.md`, `acks.md`, `election.md` and `reassignment.md` describe each rule under its id.
//!
//! # State
//!
//! A [`State`] has three parts:
//!
//! - **The controller's metadata log** ([`Metadata`]). Each entry has the leader, the ISR, the fenced brokers and three
//!   kinds of epochs. The *leader epoch* grows with each election, and is stored with each record. The *partition
//!   epoch* grows with each change to the partition. A broker's *incarnation* stands for its broker epoch, and changes
//!   with each restart.
//! - **The brokers** ([`Broker`]). Each has a log, a *high watermark* (the end of what it knows to be committed), and a
//!   position in the metadata log. Brokers apply metadata at their own pace, so two of them can both believe that they
//!   lead. A broker also holds its messages in flight: its fetches and its AlterPartition request.
//! - **What clients were told**: the records that were acknowledged, and the records that were read. The invariants
//!   compare the logs with these.
//!
//! # The normal path
//!
//! These [`Action`]s replicate a record with acks=all:
//!
//! 1. `Produce`: the leader appends the record, and the request waits.
//! 2. `Fetch`, `Receive`, `Respond`, `Fetched`: a follower fetches from its log end, and appends the response.
//! 3. `Fetch`, `Receive`: the offset of the follower's next fetch tells the leader that the follower has the record.
//! 4. `HighWatermark`: once all members of the ISR have the record, the leader raises its high watermark.
//! 5. `Ack` and `Read`: the producer gets its response, and consumers can read the record.
//!
//! When a leader fails, the controller fences it and elects another member of the ISR (`Fence`). Each broker learns of
//! that when it applies the entry (`Apply`). A follower whose log has diverged from the new leader's truncates it. A
//! broker that returns (`Restart`, `Register`, `Unfence`) fetches until it has caught up. The leader then asks the
//! controller to add it to the ISR (`ProposeIsr`, `AlterPartition`, `LearnIsr`).
//!
//! # What can go wrong
//!
//! **A record is committed too early.** The high watermark waits for every member of the ISR
//! (`high-watermark.replicated`). During a change of the ISR, the leader cannot know which ISR the controller would
//! elect from, so it waits for both (`high-watermark.maximal-isr`). Nothing is committed while the ISR is smaller than
//! min.insync.replicas (`high-watermark.min-isr`). Clients wait for the high watermark (`acks.all-high-watermark`,
//! `read.high-watermark`).
//!
//! **Logs diverge after an election.** A follower may have records that the new leader lacks. It must not truncate to
//! its own high watermark, which lags and would cut off committed records. Instead, each fetch names the follower's
//! last epoch, and the leader says where that epoch ends in its own log (`truncate.by-epoch`, `truncate.common-epoch`).
//! Such a diverging fetch does not count as progress (`fetch.diverging-no-update`).
//!
//! **A message or a fact is outdated.** A fetch and its response count only in the leader epoch in which the fetch was
//! sent (`fetch.leader-epoch`, `fetch.response-epoch`). In each new epoch, a leader forgets its followers' offsets
//! (`leader.forgets-followers`). The controller accepts a new ISR only if the proposal is based on the current
//! partition epoch (`alter-partition.partition-epoch`).
//!
//! **A replica joins the ISR without all committed records.** It must have reached the high watermark
//! (`isr.expand-high-watermark`). A new leader's high watermark may lag, so the replica must also have reached the
//! start of the leader's epoch (`isr.expand-epoch-start`).
//!
//! **A crash loses unflushed records.** A broker that registers again leaves the ISR (`registration.leaves-isr`), and
//! takes no role from older metadata (`registration.catch-up`). What its previous incarnation fetched no longer counts
//! (`fetch.broker-epoch`, `alter-partition.broker-epoch`).
//!
//! **The last member of the ISR loses records.** Without eligible leader replicas (ELR, KIP-966), that broker is
//! elected again, and the records are gone. The ELR uses the fact that nothing is committed while the ISR is too small.
//! A replica that leaves the ISR in that time still has every committed record, so it stays eligible (`elr.from-isr`,
//! `elr.below-min-isr`). A broker that crashed is not eligible (`elr.unclean-leaves`). Committed records then survive
//! as long as there are fewer crashes than min.insync.replicas.
//!
//! **A disk is lost.** A broker that returns without its log must not pass for one that stopped cleanly, or it would be
//! elected from the ELR. So its proof of a clean stop is void unless all its logs are there (`registration.all-logs`).
//! A lost disk then counts as one crash.
//!
//! **A producer retries.** For an idempotent producer, the leader recognises the last five batches
//! (`idempotence.window`), and rejects a gap in the sequence numbers (`idempotence.sequence`). It derives that state
//! from its log, so the state survives elections (`idempotence.follower-state`, `idempotence.truncation`).
//!
//! Some losses are allowed: with acks=1, after an unclean election, and with the last replica standing. The model has a
//! witness for each. [`is_guaranteed`] says which invariants apply after which faults. Even after an unclean election,
//! a consumer is told that its records are gone (`consumer.validate-position`).
//!
//! Apache Kafka 4.4 lacks some of the model's rules, among them `leader.forgets-followers`. `specs/kafka.md` lists
//! them, and `check --as kafka-4.4` explores the model without them.
//!
//! # What the model leaves out
//!
//! - Other partitions, and the replication of the metadata log, which [`crate::quorum`] covers.
//! - Time. A session can expire, and a leader can drop a follower, at any moment.
//! - Compaction, tiered storage and the log start offset. A deleted record stays in the log, and counts as read.
//! - Producer epochs, and produce requests that arrive late.
//! - The order of the replicas. Any candidate can be elected.
//!
//! `model/deviations.md` has the full list, with reasons.
//!
//! # Files
//!
//! [The crate's overview](crate#the-files-of-a-model) lists the files that every model has. Start with `state.rs` and
//! `step/fetch.rs`.
//!
//! | file | holds |
//! |---|---|
//! | `step/produce.rs`, `step/leader.rs` | appends; the high watermark and acknowledgements |
//! | `step/fetch.rs` | fetches and truncation |
//! | `step/isr.rs`, `step/alter.rs` | changes of the ISR, at the leader and at the controller |
//! | `step/controller.rs`, `step/reassign.rs` | registration, fencing and elections; reassignments and configuration |
//! | `step/replica.rs`, `step/consumer.rs` | crashes, restarts and applying metadata; reads, and resuming from a commit |
//! | `step/disk.rs`, `disk_faults.rs` | lost logs, a rack without power and flushing: the steps, and which of them to try |
//! | `log.rs`, `producers.rs` | a log with its epoch cache; the state of idempotent producers |
//! | `normal.rs`, `symmetry.rs`, `reduced.rs` | three ways to visit fewer states |
//! | `reduced/offsets.rs`, `reduced/kafka.rs` | the reduction of Kafka's kept offsets and split fetches |
//! | `whole_states.rs` | the same search on states that keep their whole metadata log, for the proofs |
//! | `kafka.rs`, `kafka/own_steps.rs` | the steps in which Apache Kafka differs |
//! | `dead_brokers.rs` | when the partition must recover although brokers stay down |
//! | `copy.rs` | a fast copy of a state |

pub mod action;
pub mod bounds;
mod copy;
mod dead_brokers;
mod describe;
mod disk_faults;
pub(crate) mod fairness;
#[doc(hidden)]
pub mod guards;
#[doc(hidden)]
pub mod kafka;
pub mod log;
mod model;
pub mod mutants;
mod normal;
mod pack;
pub mod producers;
pub mod properties;
mod reduced;
pub mod scopes;
pub mod state;
pub mod step;
mod symmetry;
mod whole_states;

pub use action::{Acks, Action, Budget, Config, Kept, LogLoss, Noted, OffsetReset, Refusal, Rules};
pub use bounds::Bound;
pub use describe::{describe, error_name};
pub use log::{Epoch, EpochRuns, Log, Offset, PackedLog, Record};
pub(crate) use model::healing_rank;
pub use model::{NAME, Packed, Replication};
pub use producers::{Batch, BatchOutcome, Sent};
pub use properties::{holds, is_guaranteed, violations};
pub use state::{
    Alter, AlterStatus, Broker, BrokerId, BrokerSet, Consumer, FetchResponse, Flight, MAX_BROKERS, MetaEntry, Metadata,
    Phase, Remote, Start, State, Used,
};
pub use step::{
    Departure, advance, altered, decision, departed, electable, fetch_verdict, fetched_outcome, high_watermark_limit,
    keeps_leader, parked_response, reassigned, step, switch_elr,
};
