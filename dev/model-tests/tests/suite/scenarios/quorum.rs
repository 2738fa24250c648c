//! Tests the oracle for the quorum with the core's machines, and those machines with the oracle.

use std::collections::BTreeSet;

use bellwether_core::Rules;
use bellwether_model_tests::scenarios::quorum::{
    Controllers, INVARIANT_SCENARIOS, LIVENESS_SCENARIOS, SCENARIOS, existing_directories, lifecycle, lost_decisions,
    random_faults, upgrade,
};
use bellwether_oracle::reader::runs_of;
use bellwether_oracle::{Coverage, OF_QUORUM, Oracle, Rules as ModelRules, Verdict, judge};
use bellwether_trace::{Event, Line, PartitionState, Rule, TopicId, TopicPartition};

use super::assert_in_corpus;

fn verdict(file: Vec<u8>) -> Verdict {
    judge(&runs_of(&[("scenario".into(), file)])[0], ModelRules::ALL)
}

fn assert_accepted(controllers: Controllers, name: &str) -> Coverage {
    let verdict = verdict(controllers.file(name, vec![]));
    assert!(verdict.accepted, "{name}: {:#?}", verdict.rejected_at);
    verdict.coverage
}

fn missing(coverage: &Coverage) -> Vec<&'static str> {
    OF_QUORUM.iter().copied().filter(|name| !coverage.outcomes.contains_key(name)).collect()
}

#[test]
fn every_rule_has_a_scenario_that_is_accepted_with_the_rule() {
    let rules: BTreeSet<_> = Rule::ALL.iter().filter(|rule| rule.id().starts_with("quorum.")).collect();
    assert_eq!(rules, SCENARIOS.iter().chain(LIVENESS_SCENARIOS).map(|(rule, _)| rule).collect());
    for (rule, scenario) in SCENARIOS {
        assert_accepted(Controllers::after(Rules::all(), scenario), rule.id());
    }
    for (rule, scenario) in LIVENESS_SCENARIOS {
        let mut controllers = Controllers::after(Rules::all(), scenario);
        assert!(controllers.converges(), "{rule}");
        assert_accepted(controllers, rule.id());
    }
}

#[cfg(any(debug_assertions, feature = "mutants"))]
#[test]
fn a_quorum_without_a_rule_of_safety_is_rejected_for_that_rule() {
    for (rule, scenario) in SCENARIOS {
        let file = Controllers::after(Rules::without(*rule), scenario).file(rule.id(), vec![*rule]);
        let rejected = verdict(file.clone()).rejected_at.unwrap_or_else(|| panic!("accepted without {rule}"));
        assert_eq!(rejected.id.as_deref(), Some(rule.id()), "{rejected:#?}");
        assert_in_corpus(&format!("bad/{rule}"), &file);
    }
}

#[cfg(any(debug_assertions, feature = "mutants"))]
#[test]
fn a_quorum_without_a_rule_of_liveness_is_stuck() {
    for (rule, scenario) in LIVENESS_SCENARIOS {
        let mut controllers = Controllers::after(Rules::without(*rule), scenario);
        assert!(!controllers.converges(), "{rule}");
        assert_accepted(controllers, rule.id());
    }
}

#[test]
fn the_long_scenarios_converge_and_cover_all_outcomes() {
    let mut coverage = Coverage::default();
    for (nth, scenario) in [lifecycle, lost_decisions, upgrade, existing_directories].into_iter().enumerate() {
        let mut controllers = Controllers::after(Rules::all(), scenario);
        assert!(controllers.converges(), "scenario {nth}");
        coverage.add(&assert_accepted(controllers, &format!("scenario {nth}")));
    }
    assert_eq!(missing(&coverage), [""; 0]);
    assert_in_corpus("good/quorum", &Controllers::after(Rules::all(), lifecycle).file("quorum", vec![]));
}

#[test]
fn only_committed_decisions_count() {
    let outcomes = assert_accepted(Controllers::after(Rules::all(), lost_decisions), "lost").outcomes;
    assert_eq!((outcomes["decision lost"], outcomes["register plain"]), (4, 1));
}

#[test]
fn broken_invariants_are_named() {
    for (invariant, scenario) in INVARIANT_SCENARIOS {
        let rejected = verdict(Controllers::after(Rules::all(), scenario).file("invariant", vec![])).rejected_at;
        assert_eq!(rejected.as_ref().and_then(|at| at.id.as_deref()), Some(invariant.id()), "{rejected:#?}");
    }
}

#[test]
fn only_the_active_controller_decides_and_brokers_apply_only_what_is_committed() {
    let lines = Controllers::after(Rules::all(), lifecycle).lines().to_vec();
    let at = lines.iter().position(|line| line.event.name() == "register").unwrap();
    let mut oracle = Oracle::default();
    lines[..at].iter().for_each(|line| oracle.step(0, line).unwrap());
    let by_follower = oracle.clone().step(0, &Line { n: 2, ..lines[at].clone() });
    assert_eq!(by_follower.unwrap_err().id, Some(Rule::QuorumActiveAfterReplay.id()));

    oracle.step(0, &lines[at]).unwrap();
    let (tp, state) = (TopicPartition { topic: TopicId(7), partition: 0 }, PartitionState::default());
    let event = Event::Apply { tp, metadata_offset: 1, state, log_end: 0, high_watermark: 0 };
    let early = oracle.step(0, &Line { event, ..lines[at].clone() });
    assert_eq!(early.unwrap_err().why, "the metadata log is committed only below offset 1");
}

#[test]
fn a_report_shows_every_node_and_what_was_possible() {
    let file = std::fs::read(concat!(
        env!("CARGO_MANIFEST_DIR"),
        "/../../conformance/traces/bad/quorum.flush-before-fetch.ndjson"
    ));
    let rejected = verdict(file.unwrap()).rejected_at.unwrap();
    println!("{}\n{}{}", rejected.why, rejected.last_state, rejected.exchange.join("\n"));
    assert_eq!(rejected.last_state.lines().count(), 4);
    assert!(rejected.last_state.contains("log end 5 (epoch 1), flushed 3"));
    assert!(rejected.nearest.contains(&"quorum-resign epoch=1".to_owned()));
    assert!(rejected.exchange.last().unwrap().contains("2 ->> 1"));
}

/// `QUORUM_SEEDS` sets the number of seeds.
#[test]
fn runs_with_random_faults_are_accepted_and_converge() {
    let seeds = std::env::var("QUORUM_SEEDS").map_or(40, |count| count.parse().unwrap());
    let mut coverage = Coverage::default();
    for seed in 0..seeds {
        let mut converges = false;
        let controllers = Controllers::after(Rules::all(), |c| converges = random_faults(c, seed));
        let file = controllers.file("random", vec![]);
        let verdict = verdict(file.clone());
        if !(verdict.accepted && converges) {
            let path = format!("{}/quorum-{seed}.ndjson", env!("CARGO_TARGET_TMPDIR"));
            std::fs::write(&path, file).unwrap();
            panic!("{path}: converges: {converges}, rejected: {:#?}", verdict.rejected_at);
        }
        coverage.add(&verdict.coverage);
    }
    println!("{:?}", coverage.outcomes);
    assert_eq!(missing(&coverage), ["quorum-start inherited"]);
}
