//! The mutants of this model. Each rule has a bound in which the protocol without that rule breaks an invariant, or a
//! reason why nothing breaks.

use bellwether_trace::{Invariant, Rule};

use super::bounds::Bound;
use super::scopes::{BASE, cooperative};
use crate::rules::ExpectedResult;

/// A rule, and the bound in which to test the protocol without it.
pub type Mutant = crate::rules::Mutant<Bound>;

/// Two clients with the classic protocol.
const CLASSIC: Bound = Bound { consumer: false, ..BASE };
/// Two KIP-848 clients that read one record of one partition.
const READS: Bound = Bound { partitions: 1, records: 1, ..BASE };
/// The same, with the classic protocol.
const CLASSIC_READS: Bound = Bound { consumer: false, ..READS };

/// The mutant without this rule; None if the model does not cover the rule.
pub fn mutant(rule: Rule) -> Option<Mutant> {
    use ExpectedResult::{Caught, Explained};
    let (bound, expected) = match rule {
        // A commit is acknowledged and then lost, so its record is processed twice.
        Rule::CoordinatorReplyCommitted => {
            (Bound { failovers: 1, commit_first: true, ..READS }, Caught(Some(Invariant::AtMostOnce)))
        }
        Rule::CoordinatorLoadFirst => (Bound { failovers: 1, ..BASE }, Caught(Some(Invariant::EpochCommitted))),
        // A late request turns a removed client into a member again.
        Rule::MemberEpoch => (Bound { late: 1, ..BASE }, Caught(Some(Invariant::OneOwner))),
        Rule::MemberPreviousOwned => (Bound { expiries: 1, late: 1, ..BASE }, Caught(Some(Invariant::OneOwner))),
        Rule::MemberReconciledOwned => (BASE, Caught(Some(Invariant::OneOwner))),
        Rule::MemberNewGroupEpoch => (Bound { crashes: 1, ..BASE }, Caught(Some(Invariant::GroupsConvergence))),
        Rule::MemberRemovedFrees => (Bound { crashes: 1, ..BASE }, Caught(Some(Invariant::GroupsConvergence))),
        Rule::MemberInstanceUnreleased => (
            Bound { instances: 2, expiries: 1, late: 1, ..BASE },
            Explained(
                "A replaced member is fenced at its next heartbeat, and its commits are refused immediately. The rule \
                 is about availability: without it, two processes with the same instance id keep replacing each \
                 other.",
            ),
        ),
        Rule::MemberInstanceFenced => {
            (Bound { instances: 2, ..CLASSIC_READS }, Caught(Some(Invariant::OffsetsByOwner)))
        }
        // Two clients take turns in one place, and the first one's commit arrives after it has returned.
        Rule::MemberStaticReturn => (
            Bound { instances: 2, records: 2, joins: 3, leaves: 2, late: 1, ..READS },
            Caught(Some(Invariant::OffsetsForward)),
        ),
        Rule::AssignmentRevokeFirst => (BASE, Caught(Some(Invariant::OneOwner))),
        Rule::AssignmentReleaseFirst => (BASE, Caught(Some(Invariant::AssignedOnce))),
        Rule::AssignmentOldEpoch => (Bound { records: 1, late: 1, ..BASE }, Caught(Some(Invariant::OffsetsByOwner))),
        // The target changes twice: a member joins, leaves and joins again, and gets the other partition.
        Rule::AssignmentNextEpoch => {
            (Bound { records: 1, late: 1, joins: 3, leaves: 1, ..BASE }, Caught(Some(Invariant::OffsetsByOwner)))
        }
        Rule::AssignmentPartitionEpoch => {
            (Bound { joins: 3, leaves: 1, ..BASE }, Caught(Some(Invariant::PartitionEpochValid)))
        }
        Rule::OffsetsCommitEpoch => (Bound { records: 1, late: 1, ..BASE }, Caught(Some(Invariant::OffsetsByOwner))),
        Rule::OffsetsCommitGeneration => {
            (Bound { records: 1, late: 1, ..CLASSIC }, Caught(Some(Invariant::OffsetsByOwner)))
        }
        Rule::OffsetsCommitMember => {
            (Bound { records: 2, expiries: 1, ..READS }, Caught(Some(Invariant::OffsetsForward)))
        }
        Rule::OffsetsCommitCompleting => (
            Bound { expiries: 1, late: 1, ..CLASSIC_READS },
            Explained(
                "Like the Java client, a client of the model sends no commit between its JoinGroup and its assignment, \
                 even if it is cooperative. The rule is about clients that do.",
            ),
        ),
        // A zombie fetches the offset.
        Rule::OffsetsFetchCommitted => {
            (Bound { expiries: 1, failovers: 1, ..CLASSIC_READS }, Caught(Some(Invariant::OffsetsDurable)))
        }
        // The partition's former owner commits at the successor, and its new owner asks the deposed coordinator.
        Rule::OffsetsFetchCurrent => (Bound { failovers: 1, ..READS }, Caught(Some(Invariant::OffsetsNoStaleRead))),
        Rule::OffsetsExpireEmpty => {
            (Bound { members: 1, joins: 1, retention: 1, ..READS }, Caught(Some(Invariant::OffsetsDurable)))
        }
        Rule::GroupNewGeneration => {
            (Bound { timeouts: 1, uncommitted: 2, ..CLASSIC }, Caught(Some(Invariant::StableGroupValid)))
        }
        Rule::GroupSyncGeneration => {
            (Bound { late: 1, expiries: 1, ..CLASSIC }, Caught(Some(Invariant::StableGroupValid)))
        }
        Rule::GroupHeartbeatGeneration => {
            // A static member that did not join stays in the group, without knowing of the new generation.
            (Bound { members: 3, instances: 2, timeouts: 1, ..CLASSIC }, Caught(Some(Invariant::GroupsConvergence)))
        }
        Rule::GroupStableSameGeneration => {
            (Bound { uncommitted: 2, ..CLASSIC }, Caught(Some(Invariant::EpochCommitted)))
        }
        // The first failover leaves the assignment uncommitted. The second one may lose it.
        Rule::GroupSyncCommitted => (Bound { failovers: 2, ..CLASSIC }, Caught(Some(Invariant::EpochCommitted))),
        // The members get the first assignment, and the next coordinator loads the second.
        Rule::GroupOneAssignment => {
            (Bound { late: 1, failovers: 1, uncommitted: 2, ..CLASSIC }, Caught(Some(Invariant::OneOwner)))
        }
        // The next coordinator uses the lost generation again, for other members.
        Rule::GroupStoreGeneration => {
            (Bound { joins: 3, leaves: 1, late: 1, failovers: 1, ..CLASSIC }, Caught(Some(Invariant::StableGroupValid)))
        }
        Rule::GroupJoinDropsAbsent => (
            Bound { timeouts: 1, crashes: 1, ..CLASSIC },
            Explained(
                "A member that did not join is refused at its next heartbeat, because of the new generation, and then \
                 joins. One that has stopped is removed when its session expires. Either way there is a second \
                 rebalance, which the rule avoids.",
            ),
        ),
        Rule::GroupStaticJoinRebalances => {
            (Bound { instances: 2, ..CLASSIC }, Caught(Some(Invariant::StableGroupValid)))
        }
        Rule::AssignmentWithholdOwned => (cooperative(BASE), Caught(Some(Invariant::OneOwner))),
        Rule::MemberRejoinRevoked => (cooperative(BASE), Caught(Some(Invariant::GroupsConvergence))),
        Rule::MemberLostPartitions => (cooperative(Bound { expiries: 1, ..BASE }), Caught(Some(Invariant::OneOwner))),
        Rule::GroupChangedJoin => (Bound { subscriptions: 1, ..CLASSIC }, Caught(Some(Invariant::GroupsConvergence))),
        Rule::GroupChangedReturn => {
            (Bound { subscriptions: 1, instances: 2, ..CLASSIC }, Caught(Some(Invariant::StableGroupValid)))
        }
        Rule::GroupMissedGeneration => (
            cooperative(Bound { members: 3, instances: 2, partitions: 1, timeouts: 1, ..BASE }),
            Caught(Some(Invariant::OneOwner)),
        ),
        Rule::MemberSubscriptionEpoch | Rule::AssignmentRevokeUnsubscribed => {
            (Bound { subscriptions: 1, ..BASE }, Caught(Some(Invariant::AssignedSubscribed)))
        }
        Rule::MemberRepeatSubscription => (
            Bound { subscriptions: 1, members: 1, joins: 1, late: 1, ..BASE },
            Caught(Some(Invariant::GroupsConvergence)),
        ),
        // Rules of other models.
        _ => return None,
    };
    Some(Mutant { rule, bound, expected })
}
