//! Tests that paths of the model of the quorum are accepted as traces, and replayed in the core.

use std::collections::BTreeSet;

use bellwether_model::quorum::scopes::BASE;
use bellwether_model::quorum::{Action, Bound, Quorum};
use bellwether_model_tests::paths::quorum::Path;
use bellwether_oracle::reader::runs_of;
use bellwether_oracle::{Coverage, OF_QUORUM, judge};

const STEPS: usize = 70;

/// Far more than a search could exhaust. Timeouts of the core must never run out of elections.
const WIDE: Bound = Bound {
    elections: 99,
    records: 3,
    snapshots: 3,
    resigns: 2,
    crashes: 3,
    lost: 4,
    late: 6,
    stops: 1,
    cuts: 1,
    ..BASE
};

/// No bound has static voters that lose their disks: the oracle rejects the harm that they do.
const BOUNDS: [Bound; 8] = [
    WIDE,
    Bound { static_voters: true, observers: 1, ..WIDE },
    Bound { wipe: true, changes: 3, ..WIDE },
    Bound { voters: 1, observers: 2, changes: 4, ..WIDE },
    Bound { voters: 2, observers: 1, changes: 3, wipe: true, ..WIDE },
    Bound { voters: 5, ..WIDE },
    Bound { voters: 4, observers: 1, changes: 2, crashes: 0, ..WIDE },
    Bound { crashes: 0, records: 6, ..WIDE },
];

/// Outcomes that need what the model leaves out: logs from before the run, disks that refuse writes, the upgrade of a
/// static quorum, and addresses.
const NOT_MODELLED: [&str; 4] =
    ["quorum-start inherited", "quorum-append same-voters", "quorum-append directories", "quorum-refused"];

/// Checks that these paths are accepted, and that together they take every action with every delivery.
fn assert_accepted_and_complete(seeds: u64, path: impl Fn(&Quorum, u64) -> Result<Path, String>) {
    let (mut coverage, mut kinds, mut calls) = (Coverage::default(), BTreeSet::new(), BTreeSet::new());
    let mut wrong = Vec::new();
    for seed in 0..seeds {
        let path = match path(&Quorum::new(BOUNDS[seed as usize % BOUNDS.len()]), seed) {
            Ok(path) => path,
            Err(why) => {
                wrong.push(format!("seed {seed}: {why}"));
                continue;
            }
        };
        let verdict = judge(&runs_of(&[("path".into(), path.file("path"))])[0]);
        wrong.extend(verdict.rejected_at.map(|at| format!("seed {seed}: {}: {}\n{}", at.shown, at.why, at.last_state)));
        coverage.add(&verdict.coverage);
        for action in path.actions() {
            kinds.insert(Action::NAMES[action.kind()]);
            if let Action::Vote { call } | Action::Announce { call } | Action::Fetch { call, .. } = action {
                calls.insert((action.kind(), call.delivery as u8));
            }
        }
    }
    assert!(wrong.is_empty(), "{} paths, among them:\n{}", wrong.len(), wrong[..wrong.len().min(10)].join("\n"));
    println!("{:?}", coverage.outcomes);
    assert_eq!(kinds, Action::NAMES.into());
    // Only a vote can be interrupted.
    assert_eq!(calls.len(), 3 * 4 + 1, "{calls:?}");
    let missing: Vec<_> = OF_QUORUM.iter().copied().filter(|name| !coverage.outcomes.contains_key(name)).collect();
    assert_eq!(missing, NOT_MODELLED);
}

#[test]
fn a_thousand_paths_are_accepted_and_replayed() {
    assert_accepted_and_complete(1_000, |model, seed| Path::replayed(model, seed, STEPS).map_err(|at| at.why));
}

#[test]
fn paths_with_choices_that_the_core_lacks_are_accepted() {
    assert_accepted_and_complete(400, |model, seed| Ok(Path::random(model, seed, STEPS)));
}

#[cfg(feature = "mutants")]
#[test]
fn each_mutants_path_is_followed_without_the_rule_and_refused_with_it() {
    use bellwether_core::Rules;
    use bellwether_model::quorum::NAME;
    use bellwether_oracle::untold;
    use bellwether_trace::Rule;

    let mut wrong = Vec::new();
    for rule in Rule::ALL.iter().copied().filter(|rule| rule.model() == NAME && untold(*rule).is_none()) {
        // That mutant's step is rare, so its search starts near a seed that leads to it.
        let first = if rule == Rule::QuorumResponseEpoch { 2_500 } else { 0 };
        let found = (first..first + 10_000).find_map(|seed| {
            let bound = match rule {
                // Only a leader that lacks committed records asks for such a truncation.
                Rule::QuorumKeepCommitted => Bound { static_voters: true, wipe: true, ..WIDE },
                // An answer must be late by a whole election.
                Rule::QuorumResponseEpoch => Bound { late: 99, resigns: 9, crashes: 0, lost: 0, snapshots: 0, ..WIDE },
                _ => BOUNDS[seed as usize % BOUNDS.len()],
            };
            let path = Path::to_forbidden_step(&Quorum::mutant(bound, rule), Rules::without(rule), seed, STEPS)?;
            // Some forbidden steps change nothing that a node shows until later.
            Some((seed, path.replay(Rules::all()).err().filter(|refused| refused.at + 1 == path.actions().len())?))
        });
        match found {
            Some((seed, refused)) => println!("{rule}: seed {seed}: {}", refused.why.lines().next().unwrap()),
            None => wrong.push(rule),
        }
    }
    assert_eq!(wrong, [], "no path is followed without these rules, and refused at its forbidden step with them");
}
