//! `bellwether prove` from outside, with a real solver; and what `spec` and `guarantees` say about the proofs.

mod mutation;
#[path = "../support/mod.rs"]
mod support;

use std::path::{Path, PathBuf};
use std::process::{Command, Output};

use bellwether_model_tests::venv;
use serde_json::Value;

use crate::support::{BELLWETHER, bellwether};

/// The folder of an installed Z3.
fn z3() -> PathBuf {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let python = venv::python(&root.join("target/z3"), &root.join("tests/prove/requirements.txt"));
    python.unwrap_or_else(|error| panic!("{error}")).parent().unwrap().to_owned()
}

fn prove(path: &Path, args: &[&str]) -> Output {
    Command::new(BELLWETHER).arg("prove").args(args).env("PATH", path).output().unwrap()
}

/// The exit code, the result of each theorem, and the report.
fn json(path: &Path, args: &[&str]) -> (Option<i32>, Vec<String>, Value) {
    let output = prove(path, &[args, &["--format", "json"]].concat());
    let report: Value = serde_json::from_slice(&output.stdout).unwrap_or_else(|_| panic!("{output:?}"));
    let results = report["theorems"].as_array().unwrap().iter().map(|t| t["result"].as_str().unwrap().to_owned());
    (output.status.code(), results.collect(), report)
}

fn text(output: &Output) -> String {
    String::from_utf8_lossy(&[&output.stdout[..], &output.stderr].concat()).into_owned()
}

#[test]
#[ignore = "slow: proves every theorem"]
fn all_theorems_are_proved_and_say_what_they_leave_out() {
    let (code, results, report) = json(&z3(), &[]);
    assert_eq!((code, results), (Some(0), vec!["proved".to_owned(); 6]), "{report:#}");
    assert_eq!((&report["command"], &report["ok"]), (&"prove".into(), &true.into()));
    for (theorem, id) in report["theorems"].as_array().unwrap().iter().zip([
        "durability",
        "consistency",
        "groups",
        "quorum",
        "idempotence",
        "transactions",
    ]) {
        assert_eq!(theorem["id"], id);
        assert!(theorem["assumes"][0].is_string() && theorem["obligations"].as_u64() > Some(50), "{theorem}");
    }
    for (theorem, assumed) in [
        (0, "or was removed by a cancelled reassignment"),
        (0, "brokers that crash or lose a disk before the ISR is large enough again must together be fewer than"),
        (0, "The refusal of an AlterPartition reaches the leader at most once"),
        (2, "KIP-848: a client commits only partitions that it reads"),
        (2, "Classic: a client commits only partitions that it reads"),
        (2, "Classic: the leader's assignment gives each partition to at most one member"),
        (4, "No two producers share an id"),
        (5, "use transaction version 2"),
        (5, "proved but not tied to a model"),
        (5, "A producer asks to commit only when all records and offsets"),
    ] {
        assert!(report["theorems"][theorem]["assumes"].to_string().contains(assumed), "{assumed}: {report:#}");
    }
    assert_eq!(report["theorems"][5]["assumes_theorems"][0], "durability");
}

#[test]
fn a_mutant_gets_a_small_counterexample_in_words_and_fails_its_tie() {
    let output = prove(&z3(), &["--mutant", "quorum.one-vote", "--tie", "quick"]);
    let text = text(&output);
    assert_eq!(output.status.code(), Some(1), "{text}");
    assert!(text.starts_with("NOT PROVED: without the rule quorum.one-vote, the induction fails for quorum"), "{text}");
    for expected in
        ["which has 2 nodes", "The next step is grant_vote(", "is then false for", "The model leaves quorum.spec"]
    {
        assert!(text.contains(expected), "{expected}: {text}");
    }
}

#[test]
#[ignore = "slow: proves several theorems"]
fn a_rule_that_kafka_lacks_refutes_only_the_theorems_that_rely_on_it() {
    let (code, results, report) = json(&z3(), &["--mutant", "leader.forgets-followers"]);
    assert_eq!((code, results), (Some(1), vec!["refuted".to_owned(); 2]), "{report:#}");
    assert!(report["theorems"][0]["counterexample"]["action"].as_str().unwrap().starts_with("apply("), "{report:#}");
}

/// A folder with a program `z3` that runs this shell script for each question.
#[cfg(unix)]
fn fake_z3(answer: &str) -> tempfile::TempDir {
    // A file that this process had written could still be open in a child of another test, and so fail to start.
    let folder = tempfile::tempdir().unwrap();
    let script = format!("#!/bin/sh\n[ $1 = --version ] && echo 'Z3 version 1.0' && exit\n{answer}\n");
    let install = ["-c", "printf %s \"$0\" > z3 && chmod +x z3", &script];
    support::run(Command::new("sh").args(install).current_dir(&folder));
    folder
}

#[cfg(unix)]
#[test]
fn a_solver_that_gives_up_or_fails_proves_nothing() {
    // This one passes the test questions, and fails only at the obligations.
    let knows_the_tests = "a=sat; while read -r line; do case $line in
        '(assert false)') a=unsat;; '; the negation of'*) a=unknown;; esac; done; echo $a";
    for (answer, why) in [
        ("echo unknown", "did not answer a test question"),
        ("echo '(error x)'; echo unsat", "(error x)"),
        ("kill -KILL $$", "ended without an answer"),
        (knows_the_tests, "is undecided"),
    ] {
        let (code, results, report) = json(fake_z3(answer).path(), &["quorum"]);
        assert_eq!((code, results, &report["ok"]), (Some(3), vec!["unknown".to_owned()], &false.into()), "{answer}");
        assert!(report["theorems"][0]["why"].as_str().unwrap().contains(why), "{report:#}");
    }
}

#[cfg(unix)]
#[test]
fn a_solver_that_always_gives_the_same_answer_is_noticed() {
    for answer in ["unsat", "sat"] {
        let folder = fake_z3(&format!("echo {answer}"));
        for args in [&[][..], &["groups"], &["--mutant", "quorum.one-vote"]] {
            let output = prove(folder.path(), args);
            let text = text(&output);
            assert!(output.status.code() == Some(3) && text.starts_with("UNKNOWN: "), "{text}");
            assert!(text.contains(&format!("z3 cannot be trusted: it answered {answer} to")), "{text}");
            let mut results = text.lines().filter(|line| !line.starts_with("  - "));
            assert!(!results.any(|line| line.to_lowercase().contains("proved")), "{text}");
        }
    }
}

#[cfg(unix)]
#[test]
fn a_theorem_is_unknown_if_one_that_it_assumes_fails_in_the_same_run() {
    // This solver confirms only the obligations that mention producers.
    let folder = fake_z3(
        "a=sat; b=unknown; while read -r line; do case $line in '(declare-sort Producer'*) b=unsat;;
        '(assert false)') a=unsat;; '; the negation of'*) a=$b;; esac; done; echo $a",
    );
    let (code, results, report) = json(folder.path(), &["durability", "idempotence"]);
    assert_eq!((code, results), (Some(3), vec!["unknown".to_owned(); 2]), "{report:#}");
    assert_eq!(report["theorems"][1]["assumes_theorems"], serde_json::json!(["durability", "consistency"]));
    assert_eq!(report["theorems"][1]["why"], "it assumes the theorem durability, which is not proved");

    let (alone, limit) = (prove(folder.path(), &["idempotence"]), "the theorem durability, whose limits apply too.");
    assert!(alone.status.success(), "{alone:?}");
    assert!(text(&alone).contains(&format!("{limit} This run did not check durability.")), "{alone:?}");
    assert!(text(&alone).contains("leader.forgets-followers"), "durability needs a rule that Kafka lacks: {alone:?}");
    assert!(text(&bellwether(["spec", "producer.no-duplicate"])).contains(limit));
}

#[test]
fn without_a_solver_the_obligations_are_written_for_another_one() {
    let folder = tempfile::tempdir().unwrap();
    let refused = prove(folder.path(), &[]);
    assert!(refused.status.code() == Some(2) && text(&refused).contains("pip install z3-solver"), "{refused:?}");

    let answer = |mutant: &[&str]| {
        let (code, results, _) =
            json(folder.path(), &[&["quorum", "--smt", folder.path().to_str().unwrap()], mutant].concat());
        assert_eq!((code, results), (Some(3), vec!["unknown".to_owned()]));
        text(
            &Command::new(z3().join("z3"))
                .arg(folder.path().join("quorum.one_ballot.grant_vote.smt2"))
                .output()
                .unwrap(),
        )
    };
    assert_eq!([answer(&[]), answer(&["--mutant", "quorum.one-vote"])], ["unsat\n", "sat\n"]);
}

#[test]
fn an_unknown_theorem_or_a_rule_outside_the_proofs_is_wrong_usage() {
    for (args, expected) in [
        (&["prove", "liveness"][..], "available are durability, consistency, groups, quorum"),
        (&["prove", "--mutant", "fencing.leaves-isr"], "say nothing about it"),
        (&["prove", "quorum", "--mutant", "fetch.leader-epoch"], "say nothing about it"),
    ] {
        let output = bellwether(args);
        assert!(output.status.code() == Some(2) && text(&output).contains(expected), "{output:?}");
    }
}

#[test]
fn spec_says_whether_an_invariant_is_proved_or_explored() {
    assert!(
        text(&bellwether(["spec", "acks.all-is-durable"]))
            .contains("proved for any size (bellwether prove durability)")
    );
    assert!(text(&bellwether(["spec", "offsets.by-owner"])).contains("proved for any size (bellwether prove groups)"));
    assert!(text(&bellwether(["spec", "offsets.forward"])).contains("\nProof: none\n"));
    assert!(text(&bellwether(["spec", "quorum.one-vote"])).contains("The proof of quorum relies on this rule"));
}

#[test]
fn only_a_covered_answer_about_our_own_protocol_is_called_proved() {
    let folder = tempfile::tempdir().unwrap();
    let ask = |settings: &str, protocol: &str| {
        let file = folder.path().join("server.properties");
        std::fs::write(&file, format!("default.replication.factor=2\nmin.insync.replicas=2\n{settings}\n")).unwrap();
        let args = ["guarantees", "--config", file.to_str().unwrap(), "--as", protocol, "--format", "json"];
        let report: Value = serde_json::from_slice(&bellwether(args).stdout).unwrap();
        let answers = report["answers"].as_array().unwrap().clone();
        answers
            .iter()
            .filter(|answer| answer["proved"] == true)
            .map(|answer| answer["question"].to_string())
            .collect::<String>()
    };
    let proved = ask("", "design");
    assert!(proved.starts_with("\"lost\"") && !proved.contains("repeated"), "{proved}");
    assert_eq!(ask("", "kafka-4.4"), "");
    // Only the log of transactions never has unclean elections.
    assert_eq!(ask("unclean.leader.election.enable=true", "design"), "\"transactions-lost\"");
}

mod deep {
    use super::*;

    #[test]
    #[ignore = "slow, and needs cvc5"]
    fn both_solvers_prove_everything_with_two_seeds() {
        let path = std::env::var_os("PATH").unwrap();
        let has_cvc5 = |folder: &PathBuf| folder.join("cvc5").exists();
        let cvc5 = std::env::split_paths(&path).find(has_cvc5).expect("this test needs cvc5: apt-get install cvc5");
        for (solver, folder) in [("z3", z3()), ("cvc5", cvc5)] {
            for seed in ["1", "2"] {
                let (code, _, report) = json(&folder, &["--solver", solver, "--seed", seed]);
                assert_eq!(code, Some(0), "{report:#}");
            }
        }
    }

    #[test]
    #[ignore = "slow: many runs of a solver"]
    fn every_rule_of_a_specification_is_needed_for_its_proof() {
        let mut rules: Vec<_> = bellwether_proof::theorems().into_iter().flat_map(|theorem| theorem.rules).collect();
        rules.sort_by_key(|rule| rule.id());
        rules.dedup();
        for rule in rules {
            let (code, _, report) = json(&z3(), &["--mutant", rule.id()]);
            let has_example = report["theorems"].as_array().unwrap().iter().any(|t| t["counterexample"].is_object());
            assert!(code == Some(1) && has_example, "{rule}: {report:#}");
        }
    }

    #[test]
    #[ignore = "slow: explores millions of states"]
    fn the_models_follow_the_specifications_in_the_standard_scope() {
        let output = prove(&z3(), &["--tie", "standard"]);
        assert!(output.status.success(), "{}", text(&output));
    }
}
