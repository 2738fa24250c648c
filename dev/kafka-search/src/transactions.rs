//! Kafka's transaction coordinator, with its markers and the logs of two partitions.
//!
//! `dev/kafka-search/README.md` describes the histories and the judges.
//!
//! | module | holds |
//! |---|---|
//! | [`steps`] | the steps, and the two sources of histories |
//! | [`cluster`], [`client`] | the network, and a producer |
//! | [`host`], [`leader`] | the coordinator's log, a partition, and the trace events of each |
//! | [`kafka`] | the messages to and from the coordinator in the JVM |
//! | [`loads`], [`ours`], [`results`] | the judges of loads, of our coordinator, and of the transactions' outcomes |

mod client;
mod cluster;
mod host;
mod kafka;
mod leader;
mod loads;
mod ours;
mod results;
mod steps;

use bellwether_trace::{Line, TxnPartition};
use bytes::Bytes;

use crate::coordinator::{Coordinator, Known};
use crate::jvm::Jvm;
use crate::outcome::Outcome;

/// The transactional ids, and the topics that they write to. Each topic has one partition.
const IDS: [&str; 2] = ["a", "b"];
const TOPICS: [&str; 2] = ["t", "u"];
/// The producers' transaction.timeout.ms.
const TIMEOUT_MS: i32 = 60_000;

const FINDINGS: &str = "specs/findings/transaction-coordinator.md";
const COMMITTED_ONLY: &str = "specs/deviations.md#deviationbrokertxn-committed-only";
const LAST_EPOCH: &str = "impl/deviations.md#deviationbrokertxn-last-epoch";

pub struct Transactions;

impl Coordinator for Transactions {
    const NAME: &'static str = "transactions";
    const DRIVER: &'static str = "bellwether.search.transactions.TransactionDriver";
    const MODEL: &'static str = "transactions";
    const CLASSES: &'static [&'static str] = &[
        "kafka.coordinator.transaction.",
        "org.apache.kafka.coordinator.transaction.",
        "org.apache.kafka.storage.internals.log.ProducerAppendInfo",
    ];
    const KNOWN: &'static [Known] = &[
        Known { kind: "violated: txn.load-committed", page: FINDINGS },
        Known { kind: "violated: txn.open-is-known after a loaded record is lost", page: FINDINGS },
        Known { kind: "violated: txn.all-or-nothing after a loaded record is lost", page: FINDINGS },
        Known { kind: "violated: txn.outcome-kept after a loaded record is lost", page: FINDINGS },
        Known { kind: "violated: txn.convergence after a loaded record is lost", page: FINDINGS },
        Known { kind: "differs: EndTxn of a zombie: Kafka succeeds, ours ProducerFenced", page: FINDINGS },
        Known { kind: "differs: EndTxn of a zombie: Kafka InvalidTxnState, ours ProducerFenced", page: FINDINGS },
        Known { kind: "violated: txn.outcome-kept after a zombie has got the epoch", page: FINDINGS },
        Known {
            kind: "thrown: UnknownServerError for InitProducerId with an earlier epoch, when none is left",
            page: FINDINGS,
        },
        Known { kind: "differs: InitProducerId: Kafka UnknownServerError, ours ProducerFenced", page: FINDINGS },
        Known { kind: "differs: InitProducerId: Kafka UnknownServerError, ours waits", page: FINDINGS },
        Known { kind: "differs: only ours has prevProducerId in a record of Empty", page: FINDINGS },
        Known { kind: "violated: txn.bump-stored", page: FINDINGS },
        Known { kind: "load: lastProducerEpoch is lost", page: FINDINGS },
        Known { kind: "differs: InitProducerId: Kafka ProducerFenced, ours waits", page: FINDINGS },
        Known { kind: "load: prevProducerId, in version 0", page: FINDINGS },
        Known { kind: "load: one of several loads outlives a resignation", page: FINDINGS },
        Known { kind: "rejected: txn.load-first at an expiry", page: FINDINGS },
        Known { kind: "differs: Kafka writes a tombstone, ours nothing, before the load", page: FINDINGS },
        Known { kind: "thrown: NullPointerException in writeTombstonesForExpiredTransactionalIds", page: FINDINGS },
        Known { kind: "thrown: IllegalStateException in completeTransitionTo", page: FINDINGS },
        Known {
            kind: "differs: EndTxn for a new id: Kafka ConcurrentTransactions, ours InvalidProducerIdMapping",
            page: COMMITTED_ONLY,
        },
        Known { kind: "differs: a producer is fenced before the record is committed", page: COMMITTED_ONLY },
        Known { kind: "load: producerEpoch, after the write of a fence has failed", page: COMMITTED_ONLY },
        Known { kind: "load: the record of a write that has timed out", page: COMMITTED_ONLY },
        Known { kind: "differs: only Kafka has nextProducerId in a record of PrepareAbort", page: LAST_EPOCH },
    ];
    const MISTAKES: &'static [&'static str] = &["txn.complete-marked", "txn.marker-coordinator"];

    type Step = steps::Step;

    fn history(seed: u64) -> Vec<Self::Step> {
        if seed.is_multiple_of(5) { steps::of_model(seed / 5) } else { steps::random(seed) }
    }

    fn run(jvm: &mut Jvm, steps: &[Self::Step], outcome: &mut Outcome) -> anyhow::Result<()> {
        cluster::run(Run { jvm, outcome, now: 1_000_000, lines: Vec::new(), judged: None, has_thrown: false }, steps)
    }
}

/// What all parts of a history share.
struct Run<'a> {
    jvm: &'a mut Jvm,
    outcome: &'a mut Outcome,
    /// In ms since 1970.
    now: i64,
    lines: Vec<Line>,
    /// The number of lines before a step that a trace cannot show.
    judged: Option<usize>,
    /// An exception has left a step of Kafka half done.
    has_thrown: bool,
}

impl Run<'_> {
    fn call(&mut self, message: &[u8]) -> anyhow::Result<Bytes> {
        self.jvm.call(&[&self.now.to_be_bytes(), message].concat())
    }
}

fn partition_name(partition: usize) -> TxnPartition {
    TxnPartition { topic: TOPICS[partition].into(), partition: 0 }
}
