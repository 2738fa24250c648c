//! The mutants of this model. Each rule has a bound in which the protocol without that rule breaks an invariant, or a
//! reason why nothing breaks.

use bellwether_trace::{Invariant, Rule};

use super::bounds::{Bound, NOTHING};
use super::scopes::{BASE, WITHOUT_ELR};
pub use crate::rules::ExpectedResult;

/// A rule, and the bound in which to test the protocol without it.
pub type Mutant = crate::rules::Mutant<Bound>;

const READS: Bound = Bound { records: 1, acks0: true, reads: true, ..NOTHING };
/// Two brokers, one of which loses its log after it has left the ISR.
const LOSS: Bound = Bound { brokers: 2, min_isr: 1, crashes: 1, lossy: 1, shrinks: 1, ..READS };
/// An idempotent producer with two batches in flight, one of which it retries.
const SENT: Bound = Bound {
    brokers: 2,
    records: 3,
    idempotent: true,
    in_flight: 2,
    resends: 1,
    reads: false,
    min_isr: 1,
    ..WITHOUT_ELR
};
/// Two brokers with eligible leader replicas. One crash may lose records.
const ELR: Bound = Bound { elr: true, brokers: 2, crashes: 1, lossy: 1, ..READS };

/// A consumer, and two brokers that can both be elected.
const CONSUMER: Bound = Bound { brokers: 2, min_isr: 1, unclean: true, consumers: 1, ..READS };

/// The mutant without this rule; None if the model does not cover the rule.
pub fn mutant(rule: Rule) -> Option<Mutant> {
    use ExpectedResult::{Caught, Explained};
    let (bound, expected) = match rule {
        Rule::FetchLeaderEpoch | Rule::LeaderForgetsFollowers => {
            (Bound { elections: 2, reads: false, ..WITHOUT_ELR }, Caught(Some(Invariant::WeakIsr)))
        }
        // A fetch of the previous incarnation arrives after one of the new incarnation, which has joined the ISR by its
        // own fetches.
        Rule::FetchBrokerEpoch => (Bound { shrinks: 0, stale: 1, ..LOSS }, Caught(Some(Invariant::StrongIsr))),
        Rule::TruncateByEpoch => (Bound { elections: 1, ..READS }, Caught(None)),
        Rule::TruncateCommonEpoch => (
            Bound { brokers: 2, records: 2, acks0: true, elections: 2, ..NOTHING },
            Caught(Some(Invariant::Convergence)),
        ),
        Rule::TruncateSameLeader => {
            (Bound { records: 2, acks0: true, elections: 2, ..NOTHING }, Caught(Some(Invariant::WeakIsr)))
        }
        Rule::FetchDivergingNoUpdate => (Bound { records: 2, elections: 2, ..READS }, Caught(None)),
        Rule::FetchResponseEpoch => {
            (Bound { records: 1, acks0: true, elections: 2, flights: 2, ..NOTHING }, Caught(Some(Invariant::WeakIsr)))
        }
        Rule::FetchResponseOffset => {
            (Bound { brokers: 2, records: 3, acks0: true, stale: 1, ..NOTHING }, Caught(Some(Invariant::LogMatching)))
        }
        Rule::FetchResponseLastEpoch => (
            Bound { brokers: 2, records: 2, acks0: true, elections: 1, stale: 1, ..NOTHING },
            Caught(Some(Invariant::WeakIsr)),
        ),
        // The old leader has truncated its log, and sends records that it copied from the new leader.
        Rule::FetchRecordsEpoch => (
            Bound { records: 4, acks0: true, elections: 1, late_reads: true, ..NOTHING },
            Caught(Some(Invariant::LogMatching)),
        ),
        Rule::HighWatermarkReplicated => (READS, Caught(None)),
        Rule::HighWatermarkMaximalIsr => (Bound { shrinks: 1, ..READS }, Caught(None)),
        Rule::HighWatermarkMinIsr => (Bound { shrinks: 2, ..READS }, Caught(Some(Invariant::CommittedIsReplicated))),
        Rule::IsrExpandHighWatermark => (Bound { shrinks: 1, ..READS }, Caught(None)),
        Rule::IsrExpandEpochStart => (LOSS, Caught(Some(Invariant::StrongIsr))),
        Rule::IsrExpandUnfenced => (
            Bound { brokers: 2, fences: 1, shrinks: 1, ..WITHOUT_ELR },
            Explained(
                "The controller rejects a fenced member anyway (alter-partition.unfenced). The rule avoids a request \
                 that cannot succeed.",
            ),
        ),
        // The leader proposes an incarnation that its metadata lacks, and then accepts a late fetch of the previous one.
        Rule::IsrExpandBrokerEpoch => (Bound { stale: 1, ..LOSS }, Caught(Some(Invariant::StrongIsr))),
        Rule::AlterPartitionEpoch => (LOSS, Caught(Some(Invariant::QuorumSuperset))),
        Rule::AlterPartitionLeaderEpoch => (
            Bound { records: 0, elections: 2, shrinks: 1, ..WITHOUT_ELR },
            Explained(
                "Every new leader epoch comes with a new partition epoch, so alter-partition.partition-epoch rejects \
                 everything that this rule would.",
            ),
        ),
        Rule::AlterPartitionBrokerEpoch => (LOSS, Caught(Some(Invariant::StrongIsr))),
        Rule::AlterPartitionUnfenced => {
            (Bound { brokers: 2, fences: 1, shrinks: 1, min_isr: 1, ..READS }, Caught(Some(Invariant::NoFencedInIsr)))
        }
        Rule::ElectionInSync => {
            (Bound { elections: 1, shrinks: 1, ..WITHOUT_ELR }, Caught(Some(Invariant::LeaderCompleteness)))
        }
        Rule::ElectionNewEpoch => (Bound { elections: 1, ..READS }, Caught(None)),
        Rule::RegistrationLeavesIsr => {
            (Bound { brokers: 2, min_isr: 1, crashes: 1, lossy: 1, ..READS }, Caught(Some(Invariant::StrongIsr)))
        }
        Rule::FencingLeavesIsr => (Bound { fences: 1, ..READS }, Caught(Some(Invariant::NoFencedInIsr))),
        Rule::RegistrationCatchUp => (
            Bound { brokers: 2, records: 2, acks0: true, crashes: 1, lossy: 1, ..NOTHING },
            Caught(Some(Invariant::LogMatching)),
        ),
        // The proposed ISR member is fenced when one copy of the request arrives, and is unfenced again when the other
        // copy arrives.
        Rule::AlterPartitionRefusedEpoch => (
            Bound { brokers: 2, min_isr: 1, shrinks: 1, fences: 1, copies: 1, ..READS },
            Caught(Some(Invariant::StrongIsr)),
        ),
        // The leader learns of a smaller ISR from the response, proposes the follower again, and then reads the smaller
        // ISR in the metadata log.
        Rule::IsrKeepsProposal => {
            (Bound { brokers: 2, min_isr: 1, shrinks: 1, ..READS }, Caught(Some(Invariant::StrongIsr)))
        }
        Rule::HeartbeatBrokerEpoch => (
            Bound { brokers: 2, min_isr: 1, crashes: 1, lossy: 1, beats: 1, ..READS },
            Explained(
                "The broker is unfenced, and may be elected, before it has applied its registration. It leads only \
                 after that (registration.catch-up), and joins no ISR before it has fetched with its new broker \
                 epoch. The rule keeps the partition from waiting for such a leader.",
            ),
        ),
        Rule::RegistrationCleanProof | Rule::ElrUncleanLeaves => {
            (ELR, Caught(Some(Invariant::LeaderCandidateCompleteness)))
        }
        Rule::RegistrationKeepsProof => (
            Bound { elr: true, brokers: 2, reads: false, crashes: 1, lossy: 1, stops: 2, ..BASE },
            Caught(Some(Invariant::AckedAllIsDurable)),
        ),
        // The follower's disk fails, the leader restarts, and the follower returns first.
        Rule::RegistrationAllLogs => (
            Bound { brokers: 2, reads: false, failed_dirs: 1, stops: 1, ..BASE },
            Caught(Some(Invariant::AckedAllIsDurable)),
        ),
        // The follower is no longer eligible when it returns, so the leader is elected with its empty disk.
        Rule::RegistrationAfterUnregister => (
            Bound { brokers: 2, reads: false, unregisters: 1, empty_disks: 1, ..BASE },
            Caught(Some(Invariant::AckedAllIsDurable)),
        ),
        Rule::ElrFromIsr => {
            (Bound { elr: true, shrinks: 2, ..READS }, Caught(Some(Invariant::LeaderCandidateCompleteness)))
        }
        Rule::ElrBelowMinIsr => (
            Bound { elr: true, brokers: 2, min_isr: 1, shrinks: 1, ..READS },
            Caught(Some(Invariant::LeaderCandidateCompleteness)),
        ),
        // There is one copy fewer than min.insync.replicas, so one crash is enough.
        Rule::ElectionElrWhenIsrEmpty => (
            Bound { elections: 1, shrinks: 1, acks0: false, acks_all: true, reads: false, ..ELR },
            Caught(Some(Invariant::AckedAllIsDurable)),
        ),
        Rule::ElectionLastKnownLeader => {
            (Bound { min_isr: 1, shrinks: 1, lossy: 0, ..ELR }, Caught(Some(Invariant::LeaderCompleteness)))
        }
        Rule::ShutdownLeavesIsr => {
            (Bound { brokers: 2, shutdowns: 1, ..READS }, Caught(Some(Invariant::NoFencedInIsr)))
        }
        Rule::ReassignmentInSync => {
            (Bound { shrinks: 1, reassigns: 1, ..READS }, Caught(Some(Invariant::CommittedIsReplicated)))
        }
        // A replica is removed, and is added again with an empty log. The leader mistakes the offsets of the replica's
        // earlier fetches for its current log end.
        Rule::ReassignmentNewEpoch => {
            (Bound { brokers: 2, min_isr: 1, reassigns: 2, ..READS }, Caught(Some(Invariant::StrongIsr)))
        }
        Rule::ElrAssigned => (
            Bound { elr: true, brokers: 2, spares: 1, shrinks: 1, reassigns: 2, ..NOTHING },
            Caught(Some(Invariant::IsrAssigned)),
        ),
        // The leader commits alone under the old min.insync.replicas, while the controller keeps the removed follower
        // in the ELR.
        Rule::ConfigNewPartitionEpoch => (
            Bound { elr: true, brokers: 2, min_isr: 1, shrinks: 1, configures: 1, ..READS },
            Caught(Some(Invariant::LeaderCandidateCompleteness)),
        ),
        Rule::ConfigKeepsElr => (
            Bound { elr: true, brokers: 2, fences: 2, configures: 1, ..NOTHING },
            Caught(Some(Invariant::LastLeaderKnown)),
        ),
        Rule::AckHighWatermark => {
            (Bound { reads: false, ..WITHOUT_ELR }, Caught(Some(Invariant::AckedAllIsReplicated)))
        }
        Rule::AckMinIsr => (
            Bound { brokers: 2, fences: 1, shrinks: 1, ..WITHOUT_ELR },
            Explained(
                "The record is appended and waits: high-watermark.min-isr keeps it from being committed with too few \
                 copies. Records with too few copies are committed only if both rules are off. This rule tells the \
                 producer immediately.",
            ),
        ),
        Rule::ProduceLeader => (Bound { records: 2, acks0: true, elections: 1, ..NOTHING }, Caught(None)),
        // The leader of the previous epoch is cut off, but still running.
        Rule::ReadLeaderEpoch => (Bound { fences: 1, ..CONSUMER }, Caught(Some(Invariant::ConsumerOneHistory))),
        Rule::ReadFollowerInStep => (
            Bound { crashes: 1, shrinks: 1, follower_reads: true, ..CONSUMER },
            Caught(Some(Invariant::ConsumerOneHistory)),
        ),
        Rule::ConsumerValidatePosition => {
            (Bound { crashes: 1, shrinks: 1, ..CONSUMER }, Caught(Some(Invariant::ConsumerOneHistory)))
        }
        // Two unclean elections. Afterwards a log has a record of an older epoch at an offset where the consumer has
        // read a record of a newer epoch.
        Rule::ConsumerCommonEpoch => {
            (Bound { records: 2, fences: 2, ..CONSUMER }, Caught(Some(Invariant::ConsumerOneHistory)))
        }
        Rule::ReadHighWatermark => (READS, Caught(None)),
        Rule::LogStartBelowHighWatermark => (
            Bound { brokers: 2, records: 1, acks0: true, deletes: true, ..NOTHING },
            Caught(Some(Invariant::StrongIsr)),
        ),
        Rule::IdempotenceWindow => (SENT, Caught(Some(Invariant::ProducerNoDuplicate))),
        Rule::IdempotenceSequence => (SENT, Caught(Some(Invariant::ProducerInOrder))),
        // The first batch is refused or lost, and the second one arrives before its retry.
        Rule::IdempotenceFirstSequence => (Bound { records: 2, ..SENT }, Caught(Some(Invariant::ProducerKeepsFirst))),
        Rule::IdempotenceLastFive => (SENT, Caught(Some(Invariant::ProducerJudgedByLog))),
        Rule::IdempotenceFollowerState => {
            (Bound { elections: 1, ..SENT }, Caught(Some(Invariant::ProducerNoDuplicate)))
        }
        Rule::IdempotenceTruncation => (Bound { elections: 2, ..SENT }, Caught(Some(Invariant::ProducerJudgedByLog))),
        // Rules of other models.
        _ => return None,
    };
    Some(Mutant { rule, bound, expected })
}
