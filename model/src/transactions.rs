//! The transactions of one transactional id: its coordinator, the producers that use the id, and their partitions.
//!
//! The modelled application reads an input record. In one transaction, it writes an output record to one partition, and
//! the input's offset to another, a partition of `__consumer_offsets`. **Either both records count or neither does**
//! (`txn.all-or-nothing`). If the process crashes, its successor continues at the committed offset, so each input gets
//! exactly one output (`txn.exactly-once`).
//!
//! The protocol is a two-phase commit. The *coordinator* writes its decision to its own replicated log, and then writes
//! a *marker* with the decision to each partition. A *producer epoch* tells current requests from outdated ones.
//! `specs/transactions.md` describes each rule under its id.
//!
//! # State
//!
//! A [`State`] has these parts:
//!
//! - **The coordinator's transaction** ([`Txn`]): its [`Phase`], the producer epoch, and the partitions in it.
//! - **Its log** ([`crate::coordinator_log`]): the last committed record, and the uncommitted ones after it.
//! - **Two processes** ([`Producer`]) with the same transactional id. If both run, the older one is a *zombie*.
//! - **Two partitions** ([`Partition`]), each with the latest epochs that it has seen.
//! - **The attempts** ([`Attempt`]): the transactions as the application means them. They replace the partitions' logs,
//!   and say whether each record is missing, open, committed or aborted.
//! - **The delayed messages** ([`Message`]), and a consumer with `read_committed` ([`Reader`]).
//!
//! # The normal path
//!
//! These [`Action`]s process one input:
//!
//! 1. `Start`, `Init`: a process starts, and gets a new epoch with InitProducerId.
//! 2. `Begin`: it reads the next input.
//! 3. `Produce`, twice: it writes the output, and then the offset. Before the first record in a partition, the
//!    partition's leader asks the coordinator, which adds the partition. The phase is `Ongoing`.
//! 4. `End`: the coordinator stores the phase `PrepareCommit` with the next epoch, and responds. From here on the
//!    outcome cannot change.
//! 5. `Marker`, twice: each partition gets its COMMIT marker, and its record takes effect.
//! 6. `Complete`: the coordinator stores the phase `CompleteCommit`.
//!
//! That is the protocol of KIP-890. The key `older` selects the protocol before it. There the producer adds each
//! partition itself (`Add`), the leader only verifies that, and the epoch stays the same from one transaction to the
//! next.
//!
//! # What can go wrong
//!
//! **A zombie keeps writing.** A new process gets a higher epoch (`txn.init-epoch`), after the open transaction is
//! aborted and all markers are written (`txn.init-aborts`, `txn.init-waits`). The coordinator and the partitions then
//! reject the old epoch (`txn.add-epoch`, `txn.end-epoch`, `txn.record-epoch`).
//!
//! **A producer does not know that its transaction was aborted**, by a timeout or by a new process. It could commit the
//! second half of the transaction. So such an abort raises the epoch (`txn.timeout-epoch`, `txn.fence-epoch`).
//!
//! **A record arrives after its marker.** It would open a *hanging transaction*: the coordinator does not know of it
//! and never ends it, so consumers with `read_committed` stop there. The leader therefore asks the coordinator before a
//! transaction's first record (`txn.verify-first`). A marker that arrives between the response and the append cancels
//! the permission (`txn.verify-guard`).
//!
//! **A late EndTxn or marker ends the next transaction.** With KIP-890 each transaction has its own epoch, which
//! exposes the late message (`txn.new-epoch`, `txn.marker-newer`). The older protocol has no such defence
//! (KAFKA-17754). There the model finds a transaction that is half committed (`txn.late-tears`), and
//! [`properties::is_guaranteed`] gives up atomicity once a message is late.
//!
//! **The coordinator fails over.** It acts on a decision only after the decision is replicated
//! (`txn.decision-committed`), and never changes the decision (`txn.one-outcome`). Its successor loads the log
//! (`txn.load-first`), and writes all markers again (`txn.resume-markers`). Partitions must accept the repeated markers
//! (`txn.marker-again`).
//!
//! **A failover interrupts an append** (the key `deposed`). The successor may have the record, and the next failover
//! can still lose it, so the successor waits for the commit (`txn.load-committed`). Without that rule, `failovers=2`
//! explores this even without the key. A lost record can also return, until a later one is committed.
//!
//! **A deposed coordinator goes on running** (the same key). Partitions refuse its markers once they have one of its
//! successor (`txn.marker-coordinator`). Its memory is outdated, so it must not respond from it (`txn.reply-current`,
//! `txn.verify-current`).
//!
//! **A copy of an offset commit arrives late** (the key `offset-commits`). It is appended again, and the last offset
//! counts. If a transaction commits two offsets, a copy of the first can replace the second, even with KIP-890. No rule
//! prevents that, so `txn.exactly-once` is not guaranteed there.
//!
//! **A batch fails for good** (the key `bumps`). Its producer asks for a new epoch, and names the one that it has
//! (KIP-360). A zombie must not succeed with that (`txn.bump-epoch`), and a retry must (`txn.bump-retry`).
//!
//! **A producer id runs out of epochs** (the key `max-epoch`). The largest epoch is kept for markers
//! (`txn.last-epoch`), and the producer continues with a new id (`txn.init-new-id`, `txn.end-new-id`). A mistake here
//! fences a producer that nobody has replaced (`txn.no-false-fencing`), or leaves a transaction that cannot end.
//!
//! **A consumer reads a record that is not committed.** A fetch with `read_committed` stops at the last stable offset,
//! where the first open transaction begins (`txn.read-stable`). Its response lists the aborted transactions among its
//! records (`txn.read-aborted-list`).
//!
//! # What the model leaves out
//!
//! - Replication of the two partitions. The model assumes that whatever is in their logs survives.
//! - More than one deposed coordinator at a time, or more than one lost record that can return.
//! - Time. A transaction can time out at any moment.
//! - Several producers in one process, and records that a producer sends in parallel.
//! - Groups whose members exchange partitions (KIP-447). The model `exactly-once` has them.
//!
//! A lost response needs no action of its own: it looks like a request that is sent again while its first copy is
//! delayed. `model/deviations.md` has more on the differences from Kafka.
//!
//! # Files
//!
//! [The crate's overview](crate#the-files-of-a-model) lists the files that every model has. Start with `state.rs` and
//! `guards.rs`, which has most of the rules.
//!
//! | file | holds |
//! |---|---|
//! | `step.rs` | delayed messages, and the normal form of a state |
//! | `step/producer.rs`, `step/consumer.rs` | the application's process, and the consumer of its output |
//! | `step/coordinator.rs`, `step/partition.rs` | the coordinator, and a partition's leader |
//! | `step/failover.rs` | uncommitted records, and a deposed coordinator |
//! | `epochs.rs`, `ids.rs` | the rules for bumps and new producer ids, and how a state numbers those ids |
//! | `reduced.rs` | the reduction, and what it relies on |
//! | `facts.rs` | the messages inside a step, for model-based tests |
//! | `pipeline.rs`, `pipeline/` | a variant for [`crate::guarantees`], with other ways to commit offsets and to read |

pub mod action;
pub mod bounds;
pub mod describe;
#[doc(hidden)]
pub mod epochs;
#[doc(hidden)]
pub mod facts;
pub(crate) mod fairness;
#[doc(hidden)]
pub mod guards;
pub mod ids;
pub(crate) mod model;
pub mod mutants;
mod pack;
pub(crate) mod pipeline;
pub mod properties;
mod reduced;
pub mod scopes;
pub mod state;
pub mod step;

pub use action::{Action, Call, Config, Trigger};
pub use bounds::Bound;
pub use model::{NAME, Transactions};
pub use state::{
    ATTEMPTS, Attempt, Guard, INPUTS, LATE, Message, MessageKind, OFFSETS, OUTPUT, PARTITIONS, PRODUCERS, Partition,
    Phase, Producer, Reader, RecordStatus, ReportedOutcome, Set, Stage, State, Txn, Used,
};
pub use step::step;
