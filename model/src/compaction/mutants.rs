//! The mutants of this model. Each rule has a bound in which the protocol without that rule breaks an invariant.

use bellwether_trace::{Invariant, Rule};

use super::bounds::{Bound, NOTHING};
use crate::rules::{ExpectedResult, Mutant};

/// One of two replicas is away, returns, and is elected.
const AWAY: Bound = Bound { brokers: 2, shrinks: 1, elections: 1, ..NOTHING };

/// The mutant without this rule; None if the model does not cover the rule.
pub fn mutant(rule: Rule) -> Option<Mutant<Bound>> {
    use Invariant::{
        CompactionConvergence, CompactionKeepsLatest, CompactionNoHanging, CompactionStaysAborted,
        CompactionStaysCommitted, CompactionStaysDeleted,
    };
    let (bound, broken) = match rule {
        Rule::CompactionBelowStable => (Bound { aborts: 1, ..NOTHING }, CompactionKeepsLatest),
        Rule::CompactionKeepTombstones => (Bound { tombstones: 1, ..AWAY }, CompactionStaysDeleted),
        Rule::CompactionKeepAborts => (Bound { values: 0, aborts: 1, commits: 1, ..AWAY }, CompactionStaysAborted),
        Rule::CompactionKeepCommits => (Bound { aborts: 1, commits: 1, ..AWAY }, CompactionStaysCommitted),
        Rule::CompactionCompleteReport => {
            (Bound { brokers: 3, values: 2, commits: 1, wipes: 1, elections: 3, ..AWAY }, CompactionNoHanging)
        }
        Rule::CompactionKeepFirstCommit => (
            Bound { brokers: 3, values: 0, commits: 1, deletions: 1, wipes: 1, elections: 2, ..NOTHING },
            CompactionNoHanging,
        ),
        Rule::CompactionFollowersLearn => (Bound { brokers: 2, tombstones: 1, ..NOTHING }, CompactionConvergence),
        Rule::CompactionDiscardOldLog => (
            Bound { brokers: 2, tombstones: 1, reassigns: 2, unaware: true, elections: 1, ..NOTHING },
            CompactionStaysDeleted,
        ),
        // Rules of other models.
        _ => return None,
    };
    Some(Mutant { rule, bound, expected: ExpectedResult::Caught(Some(broken)) })
}
