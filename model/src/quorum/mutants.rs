//! The mutants of this model. Each rule has a bound in which the protocol without that rule breaks an invariant, or a
//! reason why nothing breaks.

use bellwether_trace::{Invariant, Rule};

use super::bounds::Bound;
use super::scopes::{BASE, DIRECT};
use crate::rules::ExpectedResult;

/// A rule, and the bound in which to test the protocol without it.
pub type Mutant = crate::rules::Mutant<Bound>;

const CRASH: Bound = Bound { crashes: 1, ..DIRECT };
const DECISION: Bound = Bound { records: 1, ..DIRECT };

/// The mutant without this rule; None if the model does not cover the rule.
pub fn mutant(rule: Rule) -> Option<Mutant> {
    let (bound, broken) = match rule {
        Rule::QuorumPreVote => (BASE, Invariant::QuorumLeaderUndisturbed),
        Rule::QuorumOneVote | Rule::QuorumMajorityElects => (DIRECT, Invariant::QuorumElectionSafety),
        Rule::QuorumVoteUpToDate => (DIRECT, Invariant::QuorumLeaderCompleteness),
        Rule::QuorumVoteDurable => (CRASH, Invariant::QuorumElectionSafety),
        Rule::QuorumVoteKept => (CRASH, Invariant::QuorumNoDoubleVote),
        Rule::QuorumVoteRound => (Bound { late: 1, fetches: false, ..BASE }, Invariant::QuorumElectionSafety),
        Rule::QuorumNeverLeadAgain => (Bound { elections: 1, records: 1, ..CRASH }, Invariant::QuorumLogMatching),
        Rule::QuorumDiskIdentity => (Bound { wipe: true, ..DIRECT }, Invariant::QuorumLeaderCompleteness),
        // The leader keeps one follower. The other two nodes cannot hold an election without that follower's pre-vote.
        Rule::QuorumResignWithoutMajority => {
            (Bound { voters: 4, elections: 1, cuts: 2, ..BASE }, Invariant::QuorumConvergence)
        }
        Rule::QuorumLeaderAnswers => (Bound { elections: 1, crashes: 1, ..BASE }, Invariant::QuorumConvergence),
        Rule::QuorumFetchEpoch => {
            let expected = ExpectedResult::Explained(
                "With three voters, a later leader needs the vote of the very replica that the earlier leader counts, \
                 so it has the record too. With five voters a committed record is lost, in an exchange that is too \
                 long for a search. A test replays it.",
            );
            return Some(Mutant { rule, bound: Bound { late: 1, ..DIRECT }, expected });
        }
        // An old snapshot replaces records that the follower has reported, but does not know to be committed.
        Rule::QuorumResponseEpoch => {
            (Bound { snapshots: 1, late: 1, lost: 1, ..DIRECT }, Invariant::QuorumCommittedDurable)
        }
        Rule::QuorumDivergence => (DECISION, Invariant::QuorumLogMatching),
        // Only a leader that lacks committed records asks for such a truncation.
        Rule::QuorumKeepCommitted => {
            (Bound { static_voters: true, wipe: true, ..DIRECT }, Invariant::QuorumHighWatermarkKept)
        }
        Rule::QuorumFlushBeforeFetch | Rule::QuorumFlushBeforeSend => (CRASH, Invariant::QuorumLeaderCompleteness),
        Rule::QuorumObserverFlushes => (
            Bound { voters: 2, observers: 1, elections: 1, records: 1, changes: 1, ..CRASH },
            Invariant::QuorumCommittedDurable,
        ),
        Rule::QuorumMajorityCommits => (DECISION, Invariant::QuorumOneWriter),
        Rule::QuorumOwnEpochFirst => (Bound { elections: 4, ..DIRECT }, Invariant::QuorumLeaderCompleteness),
        Rule::QuorumCountVotersOnly => {
            (Bound { voters: 2, changes: 1, ..DECISION }, Invariant::QuorumLeaderCompleteness)
        }
        Rule::QuorumOneChange => (Bound { changes: 2, ..DIRECT }, Invariant::QuorumCommittedStays),
        // Two leaders each remove a voter, and their majorities do not overlap.
        Rule::QuorumChangeAfterOwnEpoch => {
            (Bound { voters: 4, elections: 3, changes: 2, ..DIRECT }, Invariant::QuorumLeaderCompleteness)
        }
        Rule::QuorumRemovedStands => {
            (Bound { voters: 2, elections: 1, changes: 1, ..BASE }, Invariant::QuorumConvergence)
        }
        // The leader stops while it adds a voter, which still follows it.
        Rule::QuorumObserverTimesOut => {
            (Bound { observers: 1, elections: 1, changes: 1, stops: 1, ..BASE }, Invariant::QuorumConvergence)
        }
        // A deposed leader still counts on a voter that it was adding, and that has a later leader's first record.
        Rule::QuorumObserverStands => {
            (Bound { observers: 1, changes: 1, stops: 1, ..DIRECT }, Invariant::QuorumConvergence)
        }
        Rule::QuorumSnapshotCommitted => (Bound { snapshots: 1, ..DIRECT }, Invariant::QuorumCommittedStays),
        Rule::QuorumActiveAfterReplay => (DECISION, Invariant::QuorumCompleteState),
        // Rules of other models.
        _ => return None,
    };
    Some(Mutant { rule, bound, expected: ExpectedResult::Caught(Some(broken)) })
}
