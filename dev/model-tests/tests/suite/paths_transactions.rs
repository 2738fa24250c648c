//! Tests that paths of the model of transactions are accepted as traces, and that the core follows them.

use std::collections::BTreeSet;
use std::path::PathBuf;

use bellwether_model::rules::Rules;
use bellwether_model::transactions::facts::{Appended, Fact};
use bellwether_model::transactions::mutants::mutant;
use bellwether_model::transactions::scopes::BASE;
use bellwether_model::transactions::{Action, Bound, Call, OUTPUT, Transactions};
use bellwether_model_tests::paths::transactions::{Path, Trace, forbidden, replay};
use bellwether_oracle::reader::runs_of;
use bellwether_oracle::{RejectedAt, judge_with};
use bellwether_trace::Rule;

/// Together these allow everything. A single bound with all faults would have too many epochs.
fn bound(seed: u64) -> Bound {
    let base = Bound { older: seed % 2 == 1, inputs: 3, aborts: 2, failovers: 2, expiries: 1, reads: true, ..BASE };
    match seed / 2 % 4 {
        0 => Bound { overlaps: 2, crashes: 1, timeouts: 1, ..base },
        1 => Bound { late: 2, overlaps: 1, timeouts: 1, ..base },
        2 => Bound { late: 2, crashes: 1, reads: false, ..base },
        _ => Bound { late: 2, ..base },
    }
}

fn rejection(trace: &Trace, rules: Rules) -> Option<RejectedAt> {
    judge_with(&runs_of(&[(PathBuf::from("path"), trace.file("path"))])[0], rules).rejected_at
}

/// What goes wrong with a path, in an oracle and a core that have the rules of its model.
fn fault(path: &Path, core: bellwether_core::Rules) -> Option<String> {
    let trace = Trace::of(path);
    if let Some(at) = rejection(&trace, path.model.config.rules) {
        return Some(format!("the oracle rejects {}: {:?} {}\nin {:?}", at.shown, at.id, at.why, path.actions()));
    }
    let mismatch = replay(path, &trace, core).err()?;
    Some(format!("{}\nafter {:?}", mismatch.why, &path.actions()[..=mismatch.nth]))
}

fn assert_none(faults: Vec<String>) {
    assert!(faults.is_empty(), "{} faults, among them:\n{}", faults.len(), faults[..faults.len().min(5)].join("\n\n"));
}

/// A message and what becomes of it, such as "End Fenced".
fn kind(fact: &Fact) -> String {
    let text = match fact {
        Fact::Init { reply } => format!("Init {reply:?}"),
        Fact::Add { reply, .. } => format!("Add {reply:?}"),
        Fact::Verify { reply, .. } => format!("Verify {reply:?}"),
        Fact::End { reply, .. } => format!("End {reply:?}"),
        Fact::Ask { asks, .. } => format!("Ask {asks:?}"),
        Fact::Append { outcome, .. } => format!("Append {outcome:?}"),
        Fact::Marker { outcome, .. } => format!("Marker {outcome:?}"),
        Fact::Serve { .. } | Fact::Read { .. } => format!("{fact:?}"),
    };
    text.split("(Stored").next().unwrap().into()
}

#[test]
fn random_paths_are_accepted_and_replayed_and_together_take_every_action() {
    let (mut actions, mut kinds, mut faults) = (BTreeSet::new(), BTreeSet::new(), Vec::new());
    for seed in 0..1_000 {
        assert_eq!(bound(seed).check(), Ok(()));
        let path = Path::random(Transactions::new(bound(seed)), seed);
        faults.extend(fault(&path, bellwether_core::Rules::all()).map(|fault| format!("seed {seed}: {fault}")));
        actions.extend(path.actions().iter().map(|action| Action::NAMES[action.kind()]));
        kinds.extend(path.moves.iter().flat_map(|taken| &taken.facts).map(kind));
    }
    assert_none(faults);
    // Only a mutant has a decision to replicate: see the next test.
    assert_eq!(Vec::from_iter(Action::NAMES.into_iter().filter(|name| !actions.contains(name))), ["replicate"]);
    // Everything that the full protocol can do with a message: 3 for Init, 4 for Add, 4 for Verify, 5 for End, 3 for
    // Ask, 6 for Append, 3 for Marker, and one each for Serve and Read.
    assert_eq!(kinds.len(), 30, "{kinds:#?}");
}

#[cfg(feature = "mutants")]
#[test]
fn paths_with_decisions_that_are_replicated_later_are_accepted_and_replayed_without_that_rule() {
    let rule = Rule::TxnDecisionCommitted;
    let paths: Vec<_> = (0..40).map(|seed| Path::random(Transactions::mutant(bound(seed), rule), seed)).collect();
    assert_none(paths.iter().filter_map(|path| fault(path, bellwether_core::Rules::without(rule))).collect());
    assert!(paths.iter().any(|path| path.actions().contains(&Action::Replicate)));
}

/// For each rule, the paths up to a step that it forbids. Some mutants need an abort to be the same in model and core.
fn forbidden_paths() -> impl Iterator<Item = (Rule, impl Iterator<Item = Path>)> {
    let mutants = Rule::ALL.iter().filter_map(|rule| mutant(*rule));
    mutants.map(|mutant| (mutant.rule, forbidden(Bound { aborts: 1, ..mutant.bound }, mutant.rule)))
}

#[test]
fn a_step_that_a_rule_forbids_is_refused_by_the_core() {
    let mut faults = Vec::new();
    for (rule, paths) in forbidden_paths() {
        let paths: Vec<_> = paths.take(3).collect();
        assert!(!paths.is_empty(), "{rule} forbids nothing");
        for path in paths {
            let (trace, actions) = (Trace::of(&path), path.actions());
            let refused = replay(&path, &trace, bellwether_core::Rules::all()).err().map(|mismatch| mismatch.nth);
            if refused != Some(actions.len() - 1) {
                faults.push(format!("{rule}: the core refuses move {refused:?} of {actions:?}"));
            }
            // The full model's own last step is one in which the rule matters.
            let allowed = Path::of(Transactions::new(path.model.bound), actions);
            let fault = allowed.and_then(|allowed| fault(&allowed, bellwether_core::Rules::all()));
            faults.extend(fault.map(|fault| format!("with {rule}: {fault}")));
        }
    }
    assert_none(faults);
}

#[cfg(feature = "mutants")]
#[test]
fn a_core_without_the_rule_takes_such_a_step_and_the_oracle_names_the_rule() {
    let mut faults = Vec::new();
    for (rule, paths) in forbidden_paths() {
        let mut first = None;
        let shows_it = |path: Path| {
            let trace = Trace::of(&path);
            let followed = replay(&path, &trace, bellwether_core::Rules::without(rule));
            first.get_or_insert_with(|| format!("{followed:?} for {:?}", path.actions()));
            followed.is_ok() && rejection(&trace, Rules::ALL).is_some_and(|at| at.id.as_deref() == Some(rule.id()))
        };
        // Model and core leave a rule out in their own ways, and a trace cannot tell some rules apart. So not every such
        // path shows it.
        if !paths.take(5_000).any(shows_it) {
            faults.push(format!("{rule}: no path shows it; the first one is {first:?}"));
        }
    }
    assert_none(faults);
}

/// Two late messages must meet for this, which random paths hardly ever arrange.
#[test]
fn a_repeated_marker_leaves_the_question_of_the_next_transaction_open() {
    let (producer, partition) = (0, OUTPUT);
    let actions = [
        Action::Start { producer },
        Action::Init { producer },
        Action::Begin { producer },
        Action::Produce { producer, partition },
        Action::End { producer, commit: false },
        Action::Delay { call: Call::Marker(partition) },
        Action::Marker { partition },
        Action::Complete,
        Action::Begin { producer },
        Action::Delay { call: Call::Produce(producer, partition) },
        // The leader asks, the marker comes again, and the leader appends.
        Action::Arrive { nth: 1 },
        Action::Arrive { nth: 0 },
        Action::Arrive { nth: 1 },
    ];
    let path = Path::of(Transactions::new(Bound { late: 2, aborts: 1, ..BASE }), actions).unwrap();
    assert_eq!(fault(&path, bellwether_core::Rules::all()), None);
    let last = &path.moves.last().unwrap().facts;
    assert!(matches!(last[..], [Fact::Append { outcome: Ok(Appended::Opens), .. }]), "{last:?}");
}
