//! How Apache Kafka differs from Bellwether's protocol, which the models describe. `specs/kafka.md` has the evidence.

use bellwether_trace::Rule;
use serde::Serialize;

use crate::rules::Rules;

/// Which protocol to explore.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
pub enum Protocol {
    /// Bellwether's protocol: all rules are on, as in the broker.
    #[serde(rename = "design")]
    Design,
    /// Apache Kafka 4.4: without the rules in [`LACKING`], and with the steps of [`crate::replication::kafka`].
    #[serde(rename = "kafka-4.4")]
    Kafka44,
}

/// The rules that Apache Kafka 4.4 lacks.
pub const LACKING: [Rule; LACKING_FOR_SERVERS.len() + LACKING_FOR_CLIENTS.len()] = {
    let mut all = [LACKING_FOR_SERVERS[0]; _];
    let (servers, clients) = all.split_at_mut(LACKING_FOR_SERVERS.len());
    servers.copy_from_slice(LACKING_FOR_SERVERS);
    clients.copy_from_slice(&LACKING_FOR_CLIENTS);
    all
};

/// The rules in [`LACKING`] that protect invariants about the servers, or their recovery.
const LACKING_FOR_SERVERS: &[Rule] = &[
    Rule::LeaderForgetsFollowers,
    Rule::AlterPartitionRefusedEpoch,
    Rule::IsrKeepsProposal,
    Rule::ConfigNewPartitionEpoch,
    Rule::ConfigKeepsElr,
    Rule::ElrAssigned,
    Rule::RegistrationKeepsProof,
    Rule::RegistrationAllLogs,
    Rule::RegistrationAfterUnregister,
    Rule::FetchResponseLastEpoch,
    Rule::GroupOneAssignment,
    Rule::AssignmentNextEpoch,
    Rule::QuorumRemovedStands,
    Rule::QuorumObserverTimesOut,
    Rule::QuorumObserverStands,
    Rule::FetchOneStep,
    Rule::ReassignmentNewLists,
    Rule::ConfigWithMetadata,
    Rule::FetchKnownBrokerEpoch,
];

/// The rules in [`LACKING`] whose invariants are about what clients have seen. A trace does not show that, so the oracle
/// cannot check these invariants. It reports the steps that break the rules instead.
pub const LACKING_FOR_CLIENTS: [Rule; 26] = [
    Rule::ReadFollowerInStep,
    Rule::ConsumerCommonEpoch,
    Rule::IdempotenceFirstSequence,
    Rule::GroupSyncCommitted,
    Rule::GroupStoreGeneration,
    Rule::MemberStaticReturn,
    Rule::GroupChangedReturn,
    Rule::GroupMissedGeneration,
    Rule::MemberRepeatSubscription,
    Rule::OffsetsFetchCurrent,
    Rule::TxnBumpStored,
    Rule::TxnLoadCommitted,
    Rule::TxnReplyCurrent,
    Rule::ShareArchiveAdvances,
    Rule::ShareSessionReloads,
    Rule::ShareStartStored,
    Rule::SharePassedStored,
    Rule::ShareFinalStays,
    Rule::ShareInitializeOnce,
    Rule::ShareReadCurrent,
    Rule::CompactionKeepTombstones,
    Rule::CompactionKeepAborts,
    Rule::CompactionKeepCommits,
    Rule::CompactionCompleteReport,
    Rule::CompactionKeepFirstCommit,
    Rule::CompactionDiscardOldLog,
];

impl Protocol {
    /// The rules that the protocol has.
    pub fn rules(self) -> Rules {
        match self {
            Protocol::Design => Rules::ALL,
            Protocol::Kafka44 => LACKING.into_iter().fold(Rules::ALL.with_kafka_steps(), Rules::without),
        }
    }
}
