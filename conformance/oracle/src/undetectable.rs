//! Rules whose violation the oracle cannot detect in a trace.

use bellwether_trace::Rule;

/// The rules whose violation a trace cannot show, or cannot attribute to the rule, each with the reason. They have no
/// bad trace and no model-based test. The broker's own tests check them.
pub const UNDETECTABLE: &[(Rule, &str)] = &[
    (Rule::TruncateSameLeader, NOT_BY_NAME),
    (Rule::FetchRecordsEpoch, LATE_READS),
    (Rule::AlterPartitionRefusedEpoch, KAFKA_TOO),
    (Rule::RegistrationKeepsProof, LIKE_A_CRASH),
    (Rule::MemberReconciledOwned, CLIENTS),
    (Rule::AssignmentWithholdOwned, APPLICATION),
    (Rule::MemberRejoinRevoked, APPLICATION),
    (Rule::MemberLostPartitions, APPLICATION),
    (Rule::MemberRepeatSubscription, APPLICATION),
    (Rule::MemberRemovedFrees, NO_PARTITION_EPOCHS),
    (Rule::AssignmentPartitionEpoch, NO_PARTITION_EPOCHS),
    (Rule::QuorumResignWithoutMajority, STUCK),
    (Rule::QuorumRemovedStands, STUCK),
    (Rule::QuorumObserverTimesOut, STUCK),
    (Rule::QuorumObserverStands, STUCK),
];

/// Liveness rules. For each, a scenario test shows that the quorum is stuck without it.
const STUCK: &str = "A node without this rule takes no wrong step: it omits one, and the oracle does not check timing.";

/// The oracle must accept a crash at any time.
const LIKE_A_CRASH: &str = "A clean stop that leaves no proof looks like a crash that has lost nothing.";

/// The deviation `trace.groups`.
const CLIENTS: &str =
    "This is a rule for clients: a coordinator cannot know which partitions a member has but does not report.";

/// The verdict has findings about the application instead.
const APPLICATION: &str =
    "This is a rule for clients: a coordinator that serves a client without it takes no wrong step.";

/// Also the deviation `trace.groups`.
const NO_PARTITION_EPOCHS: &str = "This coordinator keeps no partition epochs: members report which partitions they have, so \
     there is no guard to disable.";

/// The trace is still rejected, at the first fetch without an epoch.
const NOT_BY_NAME: &str = "Which fields a follower leaves out depends on earlier responses, but the oracle looks for \
     the rule in a single event.";

/// Kafka lacks the rule.
const KAFKA_TOO: &str = "A rejection that writes nothing is valid. The harm comes from another copy of the request \
     that is accepted later, and that breaks an invariant.";

/// Kafka's brokers can read the records of a response late. Bellwether's broker does not.
const LATE_READS: &str =
    "This happens only if a deposed leader reads the records of a response late, which no trace shows.";

/// Why no trace can show a violation of this rule; None if one can.
pub fn undetectable(rule: Rule) -> Option<&'static str> {
    UNDETECTABLE.iter().find(|(r, _)| *r == rule).map(|(_, why)| *why)
}
