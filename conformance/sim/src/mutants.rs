//! The rules whose mutants the simulations do not detect, and why.

use bellwether_trace::Rule;

const LAST_EPOCH: &str = "no producer id uses up its 32,767 epochs within a simulation";

/// Each rule that can be switched off in the broker without failing a simulation, with the reason.
pub const UNNOTICED: &[(Rule, &str)] = &[
    (Rule::FetchResponseOffset, "our followers have only one fetch in flight, and drop it with its connection"),
    (Rule::FetchResponseLastEpoch, "our followers have only one fetch in flight, and drop it with its connection"),
    (Rule::FetchRecordsEpoch, "our leaders never send records of a later epoch; other brokers did (KAFKA-18723)"),
    (
        Rule::AlterPartitionBrokerEpoch,
        "a leader must register again while its request is on the way: about one simulation in a thousand",
    ),
    (
        Rule::AlterPartitionRefusedEpoch,
        "the controller must decide two copies of a request, before and after a new member returns; the model finds it",
    ),
    (Rule::RegistrationKeepsProof, "to the oracle, a stop that leaves no proof is a crash; the model finds the loss"),
    (Rule::ElrAssigned, "a replica must join, fall behind and be removed again, all while the ISR is too small"),
    (Rule::GroupSyncCommitted, "a SyncGroup must reach a new coordinator before its followers have fetched its log"),
    (Rule::GroupOneAssignment, "our leaders send one SyncGroup for each generation, and wait for its response"),
    (Rule::MemberStaticReturn, "our static members return with a new member id"),
    (Rule::GroupMissedGeneration, "our classic members keep no partitions during a rebalance"),
    (
        Rule::AssignmentRevokeUnsubscribed,
        "our members confirm a revocation at once, so a change of topics seldom interrupts one",
    ),
    (Rule::OffsetsExpireEmpty, "no offset expires within a simulation: offsets.retention.minutes is at least 1"),
    (
        Rule::TxnVerifyOnce,
        "a marker and another request must both overtake the coordinator's response, which few simulations have",
    ),
    (
        Rule::TxnMarkerNewer,
        "a replaced coordinator's marker must arrive within the very next transaction, which few simulations have",
    ),
    (Rule::TxnCompleteOnce, "our brokers report each marker to its coordinator once, so none follows the completion"),
    (Rule::TxnExpireSilent, "no producer expires within a simulation: producer.id.expiration.ms is 24 hours"),
    (Rule::TxnInitNewId, LAST_EPOCH),
    (Rule::TxnEndNewId, LAST_EPOCH),
    (Rule::TxnNewIdWaits, LAST_EPOCH),
    (Rule::TxnIdsStored, LAST_EPOCH),
    (Rule::TxnLastEpoch, LAST_EPOCH),
    (Rule::QuorumResignWithoutMajority, "every cut ends within seconds, and the oracle does not judge timeouts"),
    (Rule::QuorumObserverTimesOut, "every controller returns within seconds, and the oracle does not judge timeouts"),
    (Rule::QuorumKeepCommitted, "no leader asks for such a truncation while the other rules hold"),
    (
        Rule::QuorumChangeAfterOwnEpoch,
        "only the active controller changes voters, and quorum.active-after-replay makes it wait as long",
    ),
    (Rule::EosCommitFenced, "our transactions commit offsets for groups without members"),
    (Rule::ShareReadStable, "the replica already ends every read with read_committed at the last stable offset"),
    (Rule::ShareAddedFromStart, "no simulation adds partitions to a topic; a scenario of the coordinator shows it"),
];
