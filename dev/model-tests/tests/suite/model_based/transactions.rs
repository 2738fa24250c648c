//! Tests that paths of the model of transactions are accepted as traces, and that the core follows them.

use std::collections::BTreeSet;

use bellwether_model::transactions::facts::{Appended, Fact};
use bellwether_model::transactions::mutants::mutant;
use bellwether_model::transactions::scopes::BASE;
use bellwether_model::transactions::{Action, Bound, Call, OFFSETS, OUTPUT, Transactions};
use bellwether_model_tests::model_based::transactions::choices::{bound, bound_with_failovers, forbidden, random};
use bellwether_model_tests::model_based::transactions::{Path, messages};
use bellwether_trace::Rule;

use super::{accepted_and_replayed, check_each, first, refused_at_last_step};

/// A message and its outcome, such as "End Fenced".
fn kind(fact: &Fact) -> String {
    let text = match fact {
        Fact::Init { epoch: 0, reply } => format!("Init {reply:?}"),
        Fact::Init { reply, .. } => format!("Bump {reply:?}"),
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
#[ignore = "slow: replays 1,000 paths"]
fn random_paths_are_accepted_and_replayed_and_together_take_every_action() {
    let (mut actions, mut kinds, mut replaced) = (BTreeSet::new(), BTreeSet::new(), BTreeSet::new());
    check_each(0..1_000, |seed| {
        assert_eq!(bound(seed).check(), Ok(()));
        let path = random(Transactions::new(bound(seed)), seed);
        actions.extend(path.actions().map(|action| Action::NAMES[action.kind()]));
        kinds.extend(path.steps.iter().flat_map(|step| messages(&path.model, step)).map(|fact| kind(&fact)));
        let replacing = path.steps.iter().find(|step| step.after.txn.has_previous_id);
        replaced.extend(replacing.map(|step| (path.model.config.older, Action::NAMES[step.action.kind()])));
        accepted_and_replayed(&path)
    });
    // These need the key `deposed`: see the next test.
    let missing = Vec::from_iter(Action::NAMES.iter().copied().filter(|name| !actions.contains(name)));
    assert_eq!(missing, ["replicate", "interrupt", "elect", "restore", "depose", "deposed"]);
    // Everything that the full protocol can do with a message: 3 for Init, 4 each for Bump, Add and Verify, 5 for End,
    // 3 for Ask, 6 for Append, 3 for Marker, and one each for Serve and Read.
    assert_eq!(kinds.len(), 34, "{kinds:#?}");
    // Only with KIP-890 does the completion of a transaction replace an id.
    assert!(replaced.is_superset(&[(false, "complete"), (false, "init"), (true, "init")].into()), "{replaced:?}");
}

#[test]
fn paths_with_interrupted_appends_and_deposed_coordinators_are_accepted_and_replayed() {
    let mut actions = BTreeSet::new();
    check_each(0..100, |seed| {
        assert_eq!(bound_with_failovers(seed).check(), Ok(()));
        let path = random(Transactions::new(bound_with_failovers(seed)), seed);
        actions.extend(path.actions().map(|action| Action::NAMES[action.kind()]));
        accepted_and_replayed(&path)
    });
    assert!(actions.is_superset(&["replicate", "interrupt", "elect", "depose", "deposed"].into()), "{actions:?}");
}

#[test]
fn a_late_copy_of_an_offset_commit_replaces_the_next_one_of_its_transaction() {
    let producer = 0;
    let start = [Action::Start { producer }, Action::Init { producer }];
    let begin = [Action::Begin { producer }, Action::Produce { producer, partition: OUTPUT }];
    let offset = Action::Produce { producer, partition: OFFSETS };
    let overtaken = [
        Action::Delay { call: Call::Produce(producer, OFFSETS) },
        offset,
        Action::Arrive { nth: 0 },
        Action::Arrive { nth: 0 },
    ];
    let commit = [
        Action::End { producer, commit: true },
        Action::Marker { partition: OUTPUT },
        Action::Marker { partition: OFFSETS },
        Action::Complete,
    ];
    let actions = [&start[..], &begin, &[offset], &commit, &begin, &overtaken, &commit].concat();
    let bound = Bound { offset_commits: 2, late: 1, ..BASE };
    let path = Path::of(Transactions::new(bound), actions).unwrap();
    assert_eq!(accepted_and_replayed(&path).err(), None);
    let end = path.steps.last().unwrap().after;
    assert_eq!((end.outputs, end.offset), ([1, 1, 0], 1));
}

#[cfg(any(debug_assertions, feature = "mutants"))]
#[test]
fn paths_with_decisions_that_are_replicated_later_are_accepted_and_replayed_without_that_rule() {
    let rule = Rule::TxnDecisionCommitted;
    let paths = check_each(0..40, |seed| {
        let path = random(Transactions::mutant(bound(seed), rule), seed);
        super::accepted(&path, path.model.config.rules)?;
        super::replayed(&path, bellwether_core::Rules::without(rule)).map(|()| path)
    });
    assert!(paths.iter().flat_map(Path::actions).any(|action| action == Action::Replicate));
}

fn rules() -> impl Iterator<Item = Rule> {
    Rule::ALL.iter().copied().filter(|rule| mutant(*rule).is_some())
}

/// The paths up to a step that a rule forbids. Some mutants need an abort to behave the same in model and core.
fn forbidden_by(rule: Rule) -> impl Iterator<Item = Path> {
    let bound = mutant(rule).unwrap().bound;
    // Without the previous epoch, a trace looks like one of transaction.version 0, which stores no ids.
    let bumps = bound.bumps.max((rule == Rule::TxnIdsStored).into());
    forbidden(Bound { aborts: 1, bumps, ..bound }, rule)
}

#[test]
fn a_step_that_a_rule_forbids_is_refused_by_the_core() {
    check_each(rules(), |rule| {
        for path in first(3, forbidden_by(rule))? {
            refused_at_last_step(&path)?;
            // If the full model allows the same actions, its last step is one in which the rule matters.
            if let Some(allowed) = Path::of(Transactions::new(path.model.bound), path.actions()) {
                accepted_and_replayed(&allowed)?;
            }
        }
        Ok(())
    });
}

#[cfg(any(debug_assertions, feature = "mutants"))]
#[test]
fn a_core_without_the_rule_takes_such_a_step_and_the_oracle_names_the_rule() {
    use bellwether_model_tests::model_based::ModelPath;

    check_each(rules(), |rule| {
        let core = bellwether_core::Rules::without(rule);
        let rejected_for = |path: &Path| super::verdict(path, bellwether_model::rules::Rules::ALL).rejected_at?.id;
        let shows_it = |path: Path| path.replay(core).is_ok() && rejected_for(&path).as_deref() == Some(rule.id());
        // Try many paths that the rule forbids. Without the rule, the core may behave differently from the model, and
        // the oracle may blame another rule for the trace.
        if forbidden_by(rule).take(5_000).any(shows_it) {
            return Ok(());
        }
        let shortest = forbidden_by(rule).next().map(|path| (path.replay(core), Vec::from_iter(path.actions())));
        Err(format!("no path shows the missing rule; the shortest one gives {shortest:?}"))
    });
}

/// This needs two late messages in a certain order, which random paths hardly ever have.
#[test]
fn a_repeated_marker_leaves_the_verification_of_the_next_transaction_open() {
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
        // The leader verifies the producer, the marker arrives again, and then the leader appends.
        Action::Arrive { nth: 1 },
        Action::Arrive { nth: 0 },
        Action::Arrive { nth: 1 },
    ];
    let path = Path::of(Transactions::new(Bound { late: 2, aborts: 1, ..BASE }), actions).unwrap();
    assert_eq!(accepted_and_replayed(&path).err(), None);
    let last = messages(&path.model, path.steps.last().unwrap());
    assert!(matches!(last[..], [Fact::Append { outcome: Ok(Appended::Opens), .. }]), "{last:?}");
}
