//! Drives the broker's state machines along behaviours of the model.

#[cfg(feature = "mutants")]
use std::collections::BTreeMap;
#[cfg(feature = "mutants")]
use std::path::{Path, PathBuf};

use bellwether_core::Rules;
use bellwether_model::replication;
use bellwether_model_tests::drive::drive;
use bellwether_model_tests::walk::{Plan, Walk};
use bellwether_oracle::reader::runs_of;
use bellwether_oracle::{Coverage, judge};

fn plan(i: u64) -> Plan {
    Plan {
        brokers: [3, 3, 2, 5, 1][i as usize % 5],
        combined: false,
        partitions: 1,
        min_isr: 1 + (i % 2) as u32,
        unclean: i % 7 == 6,
        elr: i % 4 < 2,
        spares: i32::from(i % 3 == 1 && i % 5 < 4),
        operators: !i.is_multiple_of(3),
        lossy: i % 4 == 3,
        rules: replication::Rules::ALL,
        drivable: true,
        // Some states are reached only by long walks.
        steps: if i < 15 { 400 } else { 10 },
    }
}

#[test]
fn a_thousand_paths_are_accepted_and_replayed() {
    let (mut coverage, mut deletes) = (Coverage::default(), 0);
    for seed in 0..1_000 {
        let mut walk = Walk::new(seed, plan(seed));
        deletes += usize::from(walk.end_with_deletion());
        let verdict = judge(&runs_of(&[("path".into(), walk.one_file())])[0]);
        assert!(verdict.accepted, "seed {seed}: {:#?}", verdict.rejected_at);
        coverage.add(&verdict.coverage);
        if let Err(r) = drive(walk.lines(), Rules::all()) {
            let from = r.at.saturating_sub(12);
            let before: Vec<_> = walk.lines()[from..=r.at].iter().map(|l| format!("{} {:?}", l.n, l.event)).collect();
            panic!("seed {seed}, line {}: {} is refused: {}\n{}", r.at, r.event, r.why, before.join("\n"));
        }
    }
    println!("{:?}, {deletes} deletions", coverage.actions);
    assert_eq!(coverage.missing_actions(), [""; 0]);
    // The coverage counts neither of these. The first is a step of a consumer, which neither a trace nor the core has.
    assert_eq!(replication::Action::UNTRACED, ["validate", "delete"]);
    assert!(deletes > 0);
}

/// The bad traces. Each is a behaviour of the model without a rule that ends with a broken invariant or, if another
/// rule prevents that, with the first step that the rule forbids.
#[cfg(feature = "mutants")]
fn counterexamples() -> BTreeMap<bellwether_trace::Rule, Vec<bellwether_trace::Line>> {
    let dir = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../conformance/traces/bad");
    let mut out = BTreeMap::new();
    for entry in std::fs::read_dir(dir).unwrap() {
        let path = entry.unwrap().path();
        let name = path.file_name().unwrap().to_string_lossy().to_string();
        let rule = name.trim_end_matches(".ndjson").parse::<bellwether_trace::Rule>();
        // The others were recorded from the core's machines: see their own tests.
        if let Ok(rule) = rule
            && rule.model() == replication::NAME
        {
            let text = std::fs::read(&path).unwrap();
            let runs = runs_of(&[(PathBuf::from(name), text)]);
            out.insert(rule, runs[0].as_ref().unwrap().files[0].lines.clone());
        }
    }
    out
}

#[cfg(feature = "mutants")]
#[test]
fn each_mutants_path_is_followed_without_the_rule_and_refused_with_it() {
    let paths = counterexamples();
    assert!(paths.len() >= 20);
    let mut wrong = Vec::new();
    for (rule, lines) in &paths {
        match drive(lines, Rules::without(*rule)) {
            Ok(n) => print!("{rule}: {n} steps followed without it; "),
            Err(r) => wrong.push(format!("{rule} off: line {}: {} is refused: {}", r.at + 2, r.event, r.why)),
        }
        match drive(lines, Rules::all()) {
            Ok(_) => wrong.push(format!("{rule} on: followed to the end")),
            Err(r) => println!("with it refused at step {}, {}: {}", r.at, r.event, r.why),
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[cfg(feature = "mutants")]
#[test]
fn every_rule_checked_by_the_model_is_driven_or_untold() {
    use bellwether_oracle::untold;
    use bellwether_trace::{Judge, Rule};
    let paths = counterexamples();
    let judged = |r: &&Rule| r.model() == "replication" && r.judge() != Judge::Test;
    for rule in Rule::ALL.iter().filter(judged) {
        assert_ne!(paths.contains_key(rule), untold(*rule).is_some(), "{rule}");
    }
}
