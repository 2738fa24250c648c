//! `check --with` and `--without` from outside, and the commands that show each finding's repair.

mod support;

use std::path::Path;

use serde_json::Value;

use crate::support::bellwether;

/// The report of `check` with these arguments, and its exit code.
fn check(arguments: &str) -> (Value, i32) {
    let out = bellwether(format!("check {arguments} --format json").split_whitespace());
    let report = serde_json::from_slice(&out.stdout).unwrap_or_else(|_| panic!("{arguments}: {out:?}"));
    (report, out.status.code().unwrap())
}

const STUCK: &str = "--as kafka-4.4 --bound brokers=1 spares=1 reassigns=2 records=0 reads=false elr=false";

#[test]
fn a_repair_counts_in_each_kind_of_search() {
    for search in ["", "--liveness", "--simulate --paths 500 --seed 1"] {
        let (_, unrepaired) = check(&format!("{search} {STUCK}"));
        let (report, repaired) = check(&format!("{search} --with reassignment.new-lists {STUCK}"));
        assert_eq!((unrepaired, repaired), (1, 0), "{search}: {report}");
        assert_eq!(report["with"], Value::from(["reassignment.new-lists"]), "{search}");
    }
}

#[test]
fn a_removed_rule_counts_in_each_kind_of_search() {
    for search in ["--bound records=1", "--scope quick", "--simulate --paths 500 --seed 1", "--survey --shard 1/500"] {
        let (report, code) = check(&format!("--without acks.all-high-watermark {search}"));
        assert_eq!((code, &report["counterexamples"][0]["model"]), (1, &"replication".into()), "{search}");
    }
}

#[test]
fn a_counterexample_marks_the_steps_of_each_removed_rule() {
    let rules = "--without acks.all-high-watermark --without read.high-watermark";
    for (invariant, rule) in
        [("acks.all-is-durable", "acks.all-high-watermark"), ("replication.consistent-read", "read.high-watermark")]
    {
        let (report, code) = check(&format!("{rules} --breaks {invariant} --bound elections=1 records=2"));
        let marks = report["counterexamples"][0]["marks"].as_array().unwrap();
        assert!(code == 1 && marks.iter().any(|mark| mark["rule"] == rule), "{invariant}: {marks:?}");
    }
}

#[test]
fn a_change_that_could_have_no_effect_is_refused() {
    for (arguments, why) in [
        ("--with elr.assigned", "has every rule"),
        ("--as kafka-4.4 --with fetch.leader-epoch", "Kafka 4.4 has fetch.leader-epoch"),
        ("--as kafka-4.4 --without elr.assigned", "already lacks"),
        ("--without fetch.one-step", "only Kafka's model"),
        ("--without access.prefix", "no model covers it"),
        ("groups --without fetch.leader-epoch", "belongs to the model replication"),
        ("--without fetch.leader-epoch --breaks txn.all-or-nothing", "belongs to the model replication"),
        ("--bounds groups --without fetch.leader-epoch", "cannot be used with"),
        ("--without fetch.leader-epoch --mutant acks.min-isr", "cannot be used with"),
    ] {
        let out = bellwether(format!("check {arguments}").split(' '));
        assert!(out.status.code() == Some(2) && String::from_utf8_lossy(&out.stderr).contains(why), "{out:?}");
    }
}

/// For each finding of a lost record, the arguments of the last two commands on its page: the loss, and its repair.
fn commands_of_lost_records() -> Vec<[String; 2]> {
    let read = |page| std::fs::read_to_string(Path::new(env!("CARGO_MANIFEST_DIR")).join("specs/findings").join(page));
    let overview = read("README.md".to_owned()).unwrap();
    let table = overview.split("\n## ").find(|section| section.starts_with("Lost records")).unwrap();
    let pages = table.lines().filter_map(|row| Some(row.strip_prefix("| [")?.split_once("](")?.1.split_once(')')?.0));
    let commands = |page: &str| {
        let text = read(page.to_owned()).unwrap().replace("\\\n", "");
        let all = Vec::from_iter(text.lines().filter_map(|line| line.strip_prefix("$ bellwether check ")));
        all.last_chunk().expect(page).map(str::to_owned)
    };
    pages.map(commands).collect()
}

#[test]
fn each_finding_of_a_lost_record_has_a_repair_in_the_same_bound() {
    let all = commands_of_lost_records();
    assert!(all.len() >= 8);
    for [loss, repair] in &all {
        let bound = |command: &str| String::from_iter(command.split_once("--bound").unwrap().1.split_whitespace());
        assert!(loss.contains("--as kafka-4.4") && bound(loss) == bound(repair), "{loss}\n{repair}");
        assert!(loss.matches("--with ").count() < repair.matches("--with ").count(), "{loss}\n{repair}");
    }
}

mod deep {
    #[test]
    #[ignore = "slow: searches millions of states"]
    fn the_commands_of_each_finding_show_the_loss_and_its_repair() {
        for [loss, repair] in super::commands_of_lost_records() {
            let (report, code) = super::check(&loss);
            assert_eq!(
                (code, &report["counterexamples"][0]["invariant"]),
                (1, &"acks.all-is-durable".into()),
                "{loss}"
            );
            assert_eq!(super::check(&repair).1, 0, "{repair}");
        }
    }
}
