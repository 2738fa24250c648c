//! Tests that paths of the model of the quorum are accepted as traces, and replayed in the core.

use std::collections::BTreeSet;

use bellwether_model::quorum::{Action, Quorum};
use bellwether_model::rules::Rules as ModelRules;
use bellwether_model_tests::model_based::quorum::{Path, bound, random, unrestricted};
use bellwether_oracle::OF_QUORUM;

use super::{accepted, check_each, total};

/// Outcomes that need what the model leaves out: logs from before the run, disks that refuse writes, the upgrade of a
/// static quorum, and addresses.
const NOT_MODELLED: [&str; 4] =
    ["quorum-start inherited", "quorum-append same-voters", "quorum-append directories", "quorum-refused"];

/// Checks that these paths are accepted, and that together they take every action with every delivery.
fn assert_accepted_and_complete(seeds: u64, path: impl Fn(Quorum, u64) -> Result<Path, String>) {
    let (mut kinds, mut calls) = (BTreeSet::new(), BTreeSet::new());
    let coverage = total(&check_each(0..seeds, |seed| {
        let path = path(Quorum::new(bound(seed)), seed)?;
        for action in path.actions() {
            kinds.insert(Action::NAMES[action.kind()]);
            if let Action::Vote { call } | Action::Announce { call } | Action::Fetch { call, .. } = action {
                calls.insert((action.kind(), call.delivery as u8));
            }
        }
        accepted(&path, ModelRules::ALL)
    }));
    println!("{:?}", coverage.outcomes);
    assert_eq!(kinds, Action::NAMES.into());
    // Only a vote can be interrupted.
    assert_eq!(calls.len(), 3 * 4 + 1, "{calls:?}");
    let missing: Vec<_> = OF_QUORUM.iter().copied().filter(|name| !coverage.outcomes.contains_key(name)).collect();
    assert_eq!(missing, NOT_MODELLED);
}

#[test]
fn random_paths_are_accepted_and_replayed_and_together_take_every_action() {
    assert_accepted_and_complete(1_000, random);
}

#[test]
fn paths_with_choices_that_the_core_lacks_are_accepted() {
    assert_accepted_and_complete(400, |model, seed| Ok(unrestricted(model, seed)));
}

#[cfg(any(debug_assertions, feature = "mutants"))]
#[test]
fn each_mutants_path_is_followed_without_the_rule_and_refused_with_it() {
    use bellwether_core::Rules;
    use bellwether_model::quorum::{Bound, NAME};
    use bellwether_model_tests::model_based::quorum::{WIDE, to_forbidden_step};
    use bellwether_oracle::undetectable;
    use bellwether_trace::Rule;

    check_each(
        Rule::ALL.iter().copied().filter(|rule| rule.model() == NAME && undetectable(*rule).is_none()),
        |rule| {
            // The forbidden step of this mutant is rare, so the search starts near a seed that leads to it.
            let first = if rule == Rule::QuorumResponseEpoch { 2_500 } else { 0 };
            let found = (first..first + 10_000).find_map(|seed| {
                let bound = match rule {
                    // Only a leader that lacks committed records asks for such a truncation.
                    Rule::QuorumKeepCommitted => Bound { static_voters: true, wipe: true, ..WIDE },
                    // A response must be late by a whole election.
                    Rule::QuorumResponseEpoch => {
                        Bound { late: 99, resigns: 9, crashes: 0, lost: 0, snapshots: 0, ..WIDE }
                    }
                    _ => bound(seed),
                };
                let path = to_forbidden_step(Quorum::mutant(bound, rule), Rules::without(rule), seed)?;
                // Some forbidden steps change nothing that a node shows until later.
                super::refused_at_last_step(&path).ok().map(|()| seed)
            });
            let seed =
                found.ok_or("no path is followed without the rule, and refused at its forbidden step with it")?;
            println!("{rule}: seed {seed}");
            Ok(())
        },
    );
}
