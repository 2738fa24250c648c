//! The mutants of this model. Each rule has a bound in which the protocol without that rule breaks an invariant.

use bellwether_trace::{Invariant, Rule};

use super::Bound;
use super::scopes::BASE;
use crate::rules::{ExpectedResult, Mutant};

/// The mutant without this rule; None if the model does not cover the rule.
pub fn mutant(rule: Rule) -> Option<Mutant<Bound>> {
    let (bound, broken) = match rule {
        Rule::EosCommitFenced => (Bound { expiries: 1, ..BASE }, Invariant::EosOneOutput),
        Rule::EosFetchStable => (Bound { leaves: 1, ..BASE }, Invariant::EosOneOutput),
        Rule::EosAbortReleases => (Bound { crashes: 1, ..BASE }, Invariant::EosConvergence),
        // Rules of other models.
        _ => return None,
    };
    Some(Mutant { rule, bound, expected: ExpectedResult::Caught(Some(broken)) })
}
