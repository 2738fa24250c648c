//! Stateright's own checker gives the verdicts of our engine, and the models work as its library.

use bellwether_model::bound::line;
use bellwether_model::check::{Engine, MODELS, ModelReport, Mutants, Report, Request, run};
use bellwether_model::kafka::Protocol;
use bellwether_trace::Rule;

use crate::quick_check;

fn by_stateright(request: &Request, protocol: Protocol, max_states: u64) -> Report {
    run(&Request { protocol, engine: Engine::Stateright { max_states }, ..request.clone() }, None).unwrap()
}

/// The result of each property but convergence, and the invariants that the settings do not guarantee.
fn verdicts(found: &Report, search: &ModelReport) -> Vec<String> {
    let properties = search.properties.iter().filter(|property| property.kind != "convergence");
    let allowed = found.counterexamples.iter().filter(|example| example.bound == search.bound);
    let results = properties.map(|property| format!("{} {:?}", property.id, property.result));
    results.chain(allowed.map(|example| format!("{:?} {}", example.invariant, example.guaranteed))).collect()
}

/// Compares the engines in each quick bound with at most this many states. Each model must have such a bound.
fn compare_quick_bounds(max_states: u64) {
    for model in MODELS {
        let request = quick_check(model, Mutants::None);
        let (ours, theirs) = (run(&request, None).unwrap(), by_stateright(&request, Protocol::Design, max_states));
        let pairs = ours.models.iter().zip(&theirs.models);
        let finished = Vec::from_iter(pairs.filter(|(_, search)| search.complete));
        assert!(!finished.is_empty(), "{model}");
        for (our, their) in finished {
            assert_eq!(verdicts(&ours, our), verdicts(&theirs, their), "{model}: {}", line(&our.bound));
        }
    }
}

fn with_bound(model: &str, mutants: Mutants, bound: &[(&str, &str)]) -> Request {
    let bound = bound.iter().map(|(key, value)| ((*key).to_owned(), (*value).to_owned())).collect();
    Request { bound, threads: 1, ..quick_check(model, mutants) }
}

#[test]
fn both_engines_give_the_same_verdicts_in_a_small_bound_of_each_model() {
    for (model, fault) in
        MODELS.iter().zip(["elections", "crashes", "aborts", "records", "releases", "tombstones", "aborts"])
    {
        let request = with_bound(model, Mutants::None, &[(fault, "1")]);
        let ours = run(&request, None).unwrap();
        let theirs = by_stateright(&request, Protocol::Design, u64::MAX);
        assert!(theirs.ok, "{model}");
        assert_eq!(verdicts(&ours, &ours.models[0]), verdicts(&theirs, &theirs.models[0]), "{model}");
    }
}

#[test]
fn a_loss_that_the_settings_allow_is_no_violation() {
    let bound = [("brokers", "2"), ("min-isr", "1"), ("crashes", "1"), ("shrinks", "1"), ("unclean", "true")];
    let request = with_bound("replication", Mutants::None, &bound);
    let ours = run(&request, None).unwrap();
    let theirs = by_stateright(&request, Protocol::Design, u64::MAX);
    assert!(theirs.ok && !theirs.counterexamples.is_empty());
    assert_eq!(verdicts(&ours, &ours.models[0]), verdicts(&theirs, &theirs.models[0]));
}

#[test]
fn stateright_catches_a_mutant_and_the_steps_end_at_the_first_violation() {
    let request = with_bound("replication", Mutants::One(Rule::AckHighWatermark), &[("brokers", "2")]);
    let found = by_stateright(&request, Protocol::Design, u64::MAX);
    let last = &found.counterexamples[0].steps.last().unwrap().text;
    assert!(found.ok && last.contains("acknowledged up to offset 1"), "{last}");
}

#[test]
fn stateright_finds_a_violation_of_kafka() {
    let request = with_bound("replication", Mutants::None, &[("brokers", "2"), ("min-isr", "1"), ("shrinks", "1")]);
    assert!(by_stateright(&request, Protocol::Kafka44, u64::MAX).violated());
}

#[test]
fn a_bound_that_is_too_large_is_no_pass() {
    let request = with_bound("replication", Mutants::None, &[("crashes", "3"), ("records", "3")]);
    let report = by_stateright(&request, Protocol::Design, 1_000);
    assert_eq!((report.ok, report.models[0].cut), (false, Some("states")));
}

#[test]
fn a_rule_that_only_recovery_needs_is_undecided() {
    let request = quick_check("replication", Mutants::One(Rule::TruncateCommonEpoch));
    let report = by_stateright(&request, Protocol::Design, u64::MAX);
    assert!(!report.complete() && !report.violated(), "{report:#?}");
}

mod deep {
    use std::path::Path;
    use std::process::Command;

    #[test]
    #[ignore = "slow: Stateright visits millions of states"]
    fn both_engines_give_the_same_verdicts_in_the_quick_scope() {
        super::compare_quick_bounds(2_000_000);
    }

    #[test]
    #[ignore = "slow: compiles the models again"]
    fn the_manuals_program_and_the_example_run_in_another_crate() {
        let page = include_str!("../../../docs/library.md");
        let block = |start| page.split_once(start).unwrap().1.split_once("```").unwrap().0;
        let root = Path::new(env!("CARGO_MANIFEST_DIR")).parent().unwrap();
        let other = Path::new(env!("CARGO_TARGET_TMPDIR")).join("another-crate");
        let dependencies = block("```toml\n").replace("../bellwether", &root.to_string_lossy().replace('\\', "/"));
        let manifest = format!("[workspace]\n[package]\nname = \"another\"\nedition = \"2024\"\n{dependencies}");
        std::fs::create_dir_all(other.join("src/bin")).unwrap();
        std::fs::write(other.join("Cargo.toml"), manifest).unwrap();
        std::fs::write(other.join("src/bin/manual.rs"), block("```rust\n")).unwrap();
        std::fs::copy(root.join("model/examples/own_property.rs"), other.join("src/bin/example.rs")).unwrap();
        std::fs::copy(root.join("model/examples/unclean_recovery.rs"), other.join("src/bin/change.rs")).unwrap();
        std::fs::copy(root.join("Cargo.lock"), other.join("Cargo.lock")).unwrap();

        for (program, expected) in
            [("manual", "Elect"), ("example", "controller: elects broker 1"), ("change", "Comparing the logs: no ack")]
        {
            let mut cargo = Command::new(env!("CARGO"));
            let output = cargo.args(["run", "--offline", "--bin", program]).current_dir(&other).output().unwrap();
            assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
            let printed = String::from_utf8(output.stdout).unwrap();
            assert!(printed.contains(expected), "{printed}");
        }
    }
}
