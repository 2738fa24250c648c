//! Tests that paths of the model of replication are accepted as traces, and replayed in the core.

#[cfg(any(debug_assertions, feature = "mutants"))]
use std::collections::BTreeMap;

#[cfg(any(debug_assertions, feature = "mutants"))]
use bellwether_core::Rules;
use bellwether_model::replication;
#[cfg(any(debug_assertions, feature = "mutants"))]
use bellwether_model_tests::model_based::replication::replay_trace;
use bellwether_model_tests::model_based::replication::{Path, Plan};
use bellwether_oracle::reader::runs_of;
use bellwether_oracle::{Rules as ModelRules, judge};

use super::{accepted, accepted_and_replayed, check_each, total};

fn plan(seed: u64, steps: usize) -> Plan {
    Plan {
        brokers: [3, 3, 2, 5, 1][seed as usize % 5],
        min_isr: 1 + (seed % 2) as u32,
        unclean: seed % 7 == 6,
        elr: seed % 4 < 2,
        spares: i32::from(seed % 3 == 1 && seed % 5 < 4),
        operators: !seed.is_multiple_of(3),
        lossy: seed % 4 == 3,
        steps,
        ..Plan::BASE
    }
}

#[test]
fn random_paths_are_accepted_and_replayed_and_together_take_every_action() {
    let mut deletes = 0;
    let coverage = total(&check_each(0..1_000, |seed| {
        // Only long paths reach some of the states.
        let mut path = Path::new(seed, plan(seed, if seed < 15 { 400 } else { 10 }));
        deletes += usize::from(path.end_with_deletion());
        accepted_and_replayed(&path)
    }));
    println!("{:?}, {deletes} deletions", coverage.actions);
    assert_eq!(coverage.missing_actions(), [""; 0]);
    // The coverage counts none of these actions. Neither a trace nor the core has the steps of a consumer, and the
    // faults count as crashes or fencing.
    let (of_consumers, deletion) = (["validate", "resume"], ["delete"]);
    let faults = ["empty-disk", "fail-directory", "delete-log", "cut-power", "unregister"];
    assert_eq!(replication::Action::UNTRACED[..], [&of_consumers[..], &deletion, &faults].concat());
    assert!(deletes > 0);
}

#[test]
fn paths_with_choices_that_the_core_lacks_are_accepted_and_cover_the_whole_model() {
    // With seed 172, a reassignment is completed by the request of a leader that the reassignment removes.
    let coverage = total(&check_each((0..44).chain([172]), |seed: u64| {
        let (combined, partitions) = (seed.is_multiple_of(2), 1 + (seed % 3) as i32);
        let path = Path::new(seed, Plan { combined, partitions, drivable: false, ..plan(seed, 600) });
        let coverage = accepted(&path, replication::Rules::ALL)?;
        let files = (0..).zip(path.a_file_each()).map(|(i, text)| (format!("{i}.ndjson").into(), text));
        let each = judge(&runs_of(&Vec::from_iter(files))[0], ModelRules::ALL);
        assert!(each.accepted, "seed {seed}, one file per process: {:#?}", each.rejected_at);
        assert_eq!(coverage, each.coverage);
        Ok(coverage)
    }));
    assert_eq!(coverage.missing_actions(), [""; 0]);
    assert_eq!(coverage.missing_outcomes(), [""; 0]);
}

/// The bad traces. Each is a behaviour of the model without a rule that ends with a broken invariant or, if another
/// rule prevents that, with the first step that the rule forbids.
#[cfg(any(debug_assertions, feature = "mutants"))]
fn counterexamples() -> BTreeMap<bellwether_trace::Rule, Vec<bellwether_trace::Line>> {
    let mut out = BTreeMap::new();
    for (name, text) in crate::bad::corpus() {
        let rule = name.parse::<bellwether_trace::Rule>();
        // The traces of the other protocols were recorded from the core's machines, and have their own tests.
        if let Ok(rule) = rule
            && rule.model() == replication::NAME
        {
            let runs = runs_of(&[(name.into(), text)]);
            out.insert(rule, runs[0].as_ref().unwrap().files[0].lines.clone());
        }
    }
    out
}

#[cfg(any(debug_assertions, feature = "mutants"))]
#[test]
fn each_mutants_path_is_followed_without_the_rule_and_refused_with_it() {
    let paths = counterexamples();
    assert!(paths.len() >= 20);
    let mut wrong = Vec::new();
    for (rule, lines) in &paths {
        match replay_trace(lines, Rules::without(*rule)) {
            Ok(n) => print!("{rule}: {n} steps followed without it; "),
            Err(r) => wrong.push(format!("{rule} off: line {}: {} is refused: {}", r.at + 2, r.event, r.why)),
        }
        match replay_trace(lines, Rules::all()) {
            Ok(_) => wrong.push(format!("{rule} on: followed to the end")),
            Err(r) => println!("with it refused at step {}, {}: {}", r.at, r.event, r.why),
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[cfg(any(debug_assertions, feature = "mutants"))]
#[test]
fn every_rule_checked_by_the_model_is_replayed_or_untold() {
    use bellwether_oracle::undetectable;
    use bellwether_trace::{Judge, Rule};
    let paths = counterexamples();
    let judged = |r: &&Rule| r.model() == "replication" && matches!(r.judge(), Judge::Model | Judge::ModelAlone);
    for rule in Rule::ALL.iter().filter(judged) {
        assert_ne!(paths.contains_key(rule), undetectable(*rule).is_some(), "{rule}");
    }
}
