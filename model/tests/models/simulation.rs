//! Random paths: they are reproducible, reach every action, and find and shrink the violations of mutants and of Kafka.

use std::time::Duration;

use bellwether_model::check::simulate::{Plan, Simulation, simulate};
use bellwether_model::check::survey::Cause;
use bellwether_model::check::{MODELS, Mutants, Report, Request};
use bellwether_model::counterexample::MarkKind;
use bellwether_model::kafka::Protocol;
use bellwether_trace::{Invariant, Rule};

use crate::quick_check;

fn paths(count: u64) -> Plan {
    Plan { paths: Some(count), ..Plan::default() }
}

fn run(request: &Request, plan: &Plan) -> (Report, Simulation) {
    simulate(request, plan, &|_| {}).unwrap()
}

#[test]
fn no_model_violates_an_invariant_and_each_takes_every_kind_of_action() {
    for model in MODELS {
        let (found, simulation) = run(&quick_check(model, Mutants::None), &paths(5_000));
        assert!(found.ok, "{:#?}", simulation.violations);
        let coverage = &simulation.models[model];
        assert_eq!((coverage.paths, coverage.configurations), (5_000, 50));
        assert!(coverage.actions.values().all(|count| *count > 0), "{coverage:#?}");
        assert!(coverage.possibilities.values().any(|is_reached| *is_reached), "{coverage:#?}");
    }
}

#[test]
fn the_seed_alone_decides_the_paths() {
    let steps = |threads, seed, shard| {
        let plan = Plan { seed, shard, ..paths(950) };
        let request = Request { threads, ..quick_check("quorum", Mutants::None) };
        run(&request, &plan).1.models["quorum"].steps
    };
    let whole = steps(1, 1, (1, 1));
    assert_eq!(steps(3, 1, (1, 1)), whole);
    assert_eq!(steps(1, 1, (1, 2)) + steps(1, 1, (2, 2)), whole);
    assert_ne!(steps(1, 2, (1, 1)), whole);
}

#[test]
fn a_mutant_has_the_same_counterexample_with_any_number_of_threads() {
    let counterexamples = |threads| {
        let request = Request { threads, ..quick_check("replication", Mutants::One(Rule::IsrExpandEpochStart)) };
        run(&request, &paths(50_000)).0.counterexamples
    };
    let alone = counterexamples(1);
    assert_eq!(alone.len(), 1);
    assert_eq!(counterexamples(4), alone);
}

#[test]
fn a_counterexample_and_its_bound_are_shrunk() {
    let request = Request {
        bound: vec![("brokers".into(), "5".into()), ("records".into(), "3".into()), ("crashes".into(), "3".into())],
        breaks: Some(Invariant::AckedAllIsReplicated),
        ..quick_check("replication", Mutants::One(Rule::AckHighWatermark))
    };
    let (found, _) = run(&request, &paths(100));
    let example = &found.counterexamples[0];
    assert_eq!(example.steps.len(), 2, "a write, and its early response: {example:#?}");
    let line = bellwether_model::bound::line(&example.bound);
    assert_eq!(line, "acks-all brokers=2 elr=false flights=1 min-isr=2 reads=false records=1");
    assert_eq!(Vec::from_iter(example.marks.iter().map(|mark| mark.kind)), [MarkKind::Refused, MarkKind::Violation]);
}

#[test]
fn a_failed_recovery_is_shown_up_to_its_loop() {
    let request = Request {
        breaks: Some(Invariant::Convergence),
        ..quick_check("replication", Mutants::One(Rule::TruncateCommonEpoch))
    };
    let (found, _) = run(&request, &paths(50_000));
    assert_eq!(found.counterexamples[0].steps.last().unwrap().text, "and so on, forever");
}

#[test]
fn a_lost_record_of_kafka_is_traced_to_the_rule_that_kafka_lacks() {
    let bound =
        [("brokers", "2"), ("min-isr", "1"), ("elr", ""), ("shrinks", "1"), ("configures", "1"), ("fences", "1")];
    let request = Request {
        bound: bound.map(|(key, value)| (key.into(), value.into())).into(),
        breaks: Some(Invariant::AckedAllIsDurable),
        ..quick_check("replication", Mutants::None)
    };
    let (found, simulation) = run(&Request { protocol: Protocol::Kafka44, ..request }, &paths(30_000));
    let causes = Vec::from_iter(simulation.violations.iter().filter_map(|violation| violation.cause.clone()));
    assert!(causes.contains(&Cause::Known(vec!["config.new-partition-epoch"])), "{causes:?}");
    assert!(!found.ok && !causes.contains(&Cause::New), "{causes:?}");
}

#[test]
fn a_path_that_runs_out_of_generations_violates_nothing() {
    for (model, bound) in [
        ("groups", "consumer=false failovers=4 joins=8 leaves=2 members=4 partitions=1"),
        ("exactly-once", "consumer=false expiries=2 failovers=2 joins=4 leaves=3 members=2 partitions=1 records=1"),
    ] {
        let pairs = bound.split(' ').filter_map(|pair| pair.split_once('='));
        let bound = pairs.map(|(key, value)| (key.into(), value.into())).collect();
        let request = Request { bound, ..quick_check(model, Mutants::None) };
        let (found, simulation) = run(&request, &paths(20_000));
        assert!(found.ok, "{:#?}", simulation.violations);
    }
}

#[test]
fn a_simulation_without_a_path_is_incomplete() {
    let request = Request { max_time: Duration::ZERO, ..quick_check("groups", Mutants::None) };
    let (report, simulation) = run(&request, &Plan::default());
    assert_eq!(simulation.paths(), 0);
    assert!(!report.ok, "it is no pass");
    assert!(simulation.violations.is_empty() && !report.violated(), "and no violation either");
}

mod deep {
    use super::*;

    #[test]
    #[ignore = "slow: follows millions of paths"]
    fn nine_mutants_of_ten_are_caught() {
        let request = Request { models: Vec::new(), ..quick_check("", Mutants::All) };
        let mutants = run(&request, &paths(200_000)).1.mutants;
        let missed = Vec::from_iter(mutants.iter().filter(|mutant| mutant.caught_by.is_none()));
        assert!(10 * missed.len() <= mutants.len(), "{missed:#?}");
    }
}
