//! `bellwether check` from outside: its JSON, its exit codes and its text output.

mod support;

use std::collections::BTreeSet;
use std::process::Output;

use bellwether_model::check::MODELS;
use serde_json::Value;

use crate::support::bellwether;

fn check(args: &[&str]) -> Output {
    bellwether(["check"].iter().chain(args))
}

fn json(args: &[&str]) -> (Value, Option<i32>) {
    let out = check(&[args, &["--format", "json"]].concat());
    (serde_json::from_slice(&out.stdout).unwrap(), out.status.code())
}

#[test]
fn a_complete_exploration_exits_with_0_and_reports_all_figures() {
    let (report, code) = json(&["replication", "--bound", "elections=1", "records=1"]);
    assert_eq!((code, &report["command"], &report["ok"]), (Some(0), &"check".into(), &true.into()));
    let model = &report["models"][0];
    for key in ["distinct", "generated", "depth", "peak_bytes"] {
        assert!(model[key].as_u64().is_some_and(|n| n > 0), "{key}: {model}");
    }
    assert!(model["seconds"].is_f64() && model["collision_probability"].is_f64() && model["complete"] == true);
    assert_eq!((&model["bound"]["elections"], &model["bound"]["reads"]), (&1.into(), &true.into()));
    assert!(model["actions"]["elect"].as_u64().is_some_and(|n| n > 0));
    let property = |id: &str| model["properties"].as_array().unwrap().iter().find(|p| p["id"] == id).unwrap().clone();
    assert_eq!(property("replication.strong-isr")["result"], "holds");
    assert_eq!(property("replication.convergence")["kind"], "convergence");
    let witness = property("replication.truncation-happens");
    assert_eq!(witness["steps"].as_array().unwrap().len() as u64, witness["depth"].as_u64().unwrap());
}

#[test]
fn a_mutant_is_reported_with_the_invariant_it_breaks() {
    let (report, code) = json(&["--mutant", "truncate.by-epoch"]);
    let mutant = &report["models"][0]["mutants"][0];
    assert_eq!(code, Some(0));
    assert_eq!((&mutant["rule"], &mutant["explained"]), (&"truncate.by-epoch".into(), &Value::Null));
    assert_eq!(mutant["caught_by"], "replication.strong-isr");
    let text = String::from_utf8(check(&["--mutant", "truncate.by-epoch"]).stdout).unwrap();
    assert!(text.contains("broker 0: high watermark 0 → 1") && text.starts_with("The mutant is caught: "), "{text}");
}

#[test]
fn an_exploration_cut_short_exits_with_3_and_claims_that_nothing_holds() {
    let (report, code) = json(&["--bound", "elections=1", "shrinks=1", "crashes=1", "--max-memory", "1M"]);
    assert_eq!((code, &report["ok"], &report["models"][0]["complete"]), (Some(3), &false.into(), &false.into()));
    assert!(!report.to_string().contains("\"holds\""));
}

#[test]
fn without_the_reduction_there_are_more_states_and_the_same_paths() {
    let bound = ["--bound", "brokers=2", "min-isr=1", "crashes=1", "lossy=1", "shrinks=1"];
    let (reduced, full) = (json(&bound).0, json(&[&["--no-reduction"], &bound[..]].concat()).0);
    assert!(reduced["models"][0]["distinct"].as_u64() < full["models"][0]["distinct"].as_u64());
    assert!(full["counterexamples"][0].is_object());
    assert_eq!(reduced["counterexamples"], full["counterexamples"]);
}

#[test]
fn usage_errors_exit_with_2() {
    for args in [&["raft"][..], &["--bound", "nonsense=1"], &["--bound", "records"], &["--mutant", "no.rule"]] {
        assert_eq!(check(args).status.code(), Some(2), "{args:?}");
    }
}

#[test]
fn the_steps_in_the_manual_are_those_that_their_commands_print() {
    for page in [include_str!("../docs/checking.md"), include_str!("../docs/counterexamples.md")] {
        let block = |start| page.split_once(start).and_then(|(_, rest)| rest.split_once("```")).unwrap().0;
        let command = block("```console\n$ bellwether check");
        let args: Vec<&str> = command.split_whitespace().filter(|word| *word != "\\").collect();
        let printed = String::from_utf8(check(&args).stdout).unwrap();
        let steps = |text: &str| -> Vec<String> {
            let is_step = |line: &&str| line.split_once(". ").is_some_and(|(number, _)| number.parse::<u8>().is_ok());
            text.lines()
                .map(|line| line.trim().trim_start_matches(['F', 'C', 'R', 'X', ' ']))
                .filter(is_step)
                .map(str::to_owned)
                .collect()
        };
        let shown = steps(block("```text\n"));
        assert!(!shown.is_empty());
        assert_eq!(shown, steps(&printed), "{command}");
    }
}

/// A single broker loses what it has acknowledged, which violates no guarantee.
const ALONE: &[&str] = &["replication", "--bound", "brokers=1", "min-isr=1", "crashes=1", "lossy=1"];

fn text(args: &[&str]) -> (String, Option<i32>) {
    let out = check(args);
    (String::from_utf8(out.stdout).unwrap(), out.status.code())
}

#[test]
fn the_report_of_a_bound_opens_with_the_result_and_ends_with_the_worst_that_it_allows() {
    let (printed, code) = text(ALONE);
    let lines: Vec<&str> = printed.lines().collect();
    let result = "1 configuration: no invariant is violated, but these settings do not guarantee that a record \
                  acknowledged with acks=all survives";
    assert!(code == Some(0) && lines[0].contains(result), "{printed}");
    let place = |start: &str| lines.iter().position(|line| line.starts_with(start));
    let places =
        ["replication: ", "Not guaranteed with these settings:", "Broker 0 leads, and lacks record 0"].map(place);
    assert!(places[0].is_some() && places.is_sorted(), "{printed}");
    assert!(printed.contains("\nF    4. broker 0: stops") && printed.contains("\nF  step 4: a fault "), "{printed}");
    assert!(printed.contains("broker 0: is leader with ISR {0}, epoch 2, log [], high watermark 0"), "{printed}");
    assert!(printed.contains("\nNot explored: empty disks, "), "{printed}");

    let (safe, _) = text(&["--bound", "records=1"]);
    assert!(safe.contains("no invariant is violated, ") && safe.contains("\nNot explored: crashes, "), "{safe}");
    assert!(!safe.contains("guarantee"), "{safe}");
    let (stopped, _) = text(&["--bound", "records=1", "--max-seconds", "0"]);
    assert!(stopped.starts_with("INCOMPLETE: "), "{stopped}");
}

#[test]
fn a_pass_in_a_custom_bound_names_its_faults_in_the_first_line() {
    let (without, _) = text(&["--bound", "acks=1"]);
    assert!(without.lines().next().unwrap().contains("but the bound allows no fault"), "{without}");
    assert!(without.contains("\nAdd faults to the bound, such as crashes=1"), "{without}");
    let (with, _) = text(&["--bound", "acks=1", "shrinks=1"]);
    assert!(with.lines().next().unwrap().contains("where the only faults are slow followers"), "{with}");
}

#[test]
fn an_invariant_with_a_counterexample_is_marked_as_not_guaranteed() {
    let (report, code) = json(&["transactions", "--bound", "older", "late=1", "aborts=1"]);
    let properties = report["models"][0]["properties"].as_array().unwrap();
    for (id, is_guaranteed) in [("txn.all-or-nothing", false), ("txn.epoch-forward", true)] {
        let property = properties.iter().find(|property| property["id"] == id).unwrap();
        assert_eq!(
            (code, &property["result"], &property["guaranteed"]),
            (Some(0), &"holds".into(), &is_guaranteed.into())
        );
    }
}

#[test]
fn a_pass_names_its_assumptions_and_the_findings_that_the_model_of_kafka_misses() {
    let report = |more: &[&str]| text(&[&["groups", "--bound", "joins=1"], more].concat()).0;
    let (assumption, finding) = ("[model.groups-never-deleted]", "A member without a session");
    let (verbose, kafka) = (report(&["--verbose"]), report(&["--as", "kafka-4.4"]));
    assert!(verbose.contains(assumption) && !verbose.contains(finding), "{verbose}");
    assert!(kafka.contains(finding) && !kafka.contains("share-groups.md"), "{kafka}");
}

#[test]
fn a_rule_of_groups_can_be_switched_off_in_the_model_of_exactly_once() {
    let (report, _) = json(&["exactly-once", "--mutant", "offsets.fetch-current", "--bound", "failovers=1"]);
    assert_eq!(report["models"][0]["mutants"][0]["caught_by"], "eos.one-output");
}

#[test]
fn breaks_shows_the_steps_of_any_id_without_a_bound() {
    for (args, result, exit_code) in [
        ("--breaks acks.one-is-lost", "acks.one-is-lost can happen", 0),
        ("--breaks group.rebalance-ends", "group.rebalance-ends can happen", 0),
        ("--breaks acks.all-is-durable", "acks.all-is-durable is not guaranteed with these settings", 0),
        ("--breaks txn.no-dirty-read", "The mutant is caught: ", 0),
        ("--breaks election.unclean-loses --as kafka-4.4", "election.unclean-loses can happen", 1),
        ("--breaks truncate.by-epoch", "without the rule truncate.by-epoch", 0),
        ("--breaks acks.all-is-durable --as kafka-4.4", "VIOLATED: acks.all-is-durable", 1),
    ] {
        let (printed, code) = text(&Vec::from_iter(args.split(' ')));
        assert!(printed.lines().next().unwrap().contains(result), "{args}: {printed}");
        assert_eq!((printed.matches("  1. ").count(), code), (1, Some(exit_code)), "{args}: {printed}");
    }
}

#[test]
fn breaks_points_to_the_known_examples_if_the_users_bound_has_none() {
    let (printed, _) = text(&["--breaks", "acks.all-is-durable", "--bound", "records=1"]);
    assert!(printed.contains(": bellwether check --breaks acks.all-is-durable\n"), "{printed}");
    assert!(printed.contains(": bellwether check --as kafka-4.4 --breaks acks.all-is-durable\n"), "{printed}");
}

/// In this bound, a shorter path violates txn.outcome-kept.
#[test]
fn breaks_searches_on_for_a_state_that_does_not_recover() {
    let bound = "aborts=1 deposed=1 failovers=1 inputs=2 older";
    let (printed, code) = text(&["--as", "kafka-4.4", "--breaks", "txn.convergence", "--bound", bound]);
    assert!(printed.starts_with("VIOLATED: txn.convergence does not hold"), "{printed}");
    assert_eq!(code, Some(1));
}

#[test]
fn breaks_does_not_pass_an_invariant_that_the_bound_leaves_out() {
    let (printed, code) = text(&["--breaks", "producer.no-duplicate", "--bound", "brokers=1 resends=1"]);
    assert!(printed.starts_with("NOT CHECKED: ") && code == Some(3), "{printed}");
    assert!(printed.contains("has a record twice"), "what the settings allow is still shown: {printed}");
}

fn survey(args: &str) -> (Value, Option<i32>) {
    json(&Vec::from_iter(["--survey"].into_iter().chain(args.split(' '))))
}

#[test]
fn a_survey_counts_each_configuration_once_whatever_the_threads_and_shards() {
    let counts = |more: &str| {
        let (report, code) = survey(&format!("shares --no-neighbours --mixes 24 --seed 5 --max-states 2000 {more}"));
        assert_eq!((code, &report["ok"]), (Some(0), &true.into()), "{report}");
        ["finished", "violated", "unfinished"].map(|key| report["survey"][key].as_u64().unwrap())
    };
    let [finished, violated, unfinished] = counts("--threads 1");
    assert!(finished > 0 && violated == 0 && unfinished > 0 && finished + unfinished == 24);
    let (first, second) = (counts("--threads 3 --shard 1/2"), counts("--shard 2/2"));
    assert_eq!([first[0] + second[0], first[2] + second[2]], [finished, unfinished]);
}

#[test]
fn a_survey_without_time_for_the_neighbours_or_without_a_finished_search_is_no_pass() {
    for args in ["--max-seconds 0", "--no-neighbours --mixes 0", "quorum --no-neighbours --mixes 3 --max-states 1"] {
        let (report, code) = survey(args);
        assert_eq!((code, &report["ok"]), (Some(3), &false.into()), "{args}");
        assert!(report["summary"].as_str().unwrap().starts_with("INCOMPLETE: "), "{args}");
    }
    for args in [&["--seed", "1"][..], &["--survey", "--bound", "records=1"], &["--survey", "--mutant", "all"]] {
        assert_eq!(check(args).status.code(), Some(2), "{args:?}");
    }
}

#[test]
fn a_survey_shrinks_the_violation_of_a_mutant_and_prints_a_command_that_shows_it() {
    let args = ["--survey", "--mutant", "txn.init-aborts", "--no-neighbours", "--max-states", "5000", "--threads", "1"];
    let (printed, code) = text(&args);
    assert!(code == Some(0) && printed.starts_with("The mutant is caught: "), "{printed}");
    let command = printed.lines().find_map(|line| line.trim().strip_prefix("bellwether check ")).unwrap();
    let (again, _) = json(&Vec::from_iter(command.split(' ')));
    assert!(again["models"][0]["mutants"][0]["caught_by"].is_string(), "{command}");
    let bound = again["models"][0]["bound"].as_object().unwrap();
    assert_eq!(bound.values().filter_map(Value::as_u64).sum::<u64>(), 2, "one input and one fault: {command}");

    let (missed, code) = survey("--mutant share.added-from-start --no-neighbours --mixes 3 --max-states 5000");
    assert!(code == Some(1) && missed["summary"].as_str().unwrap().starts_with("NOT CAUGHT: "), "{missed}");
}

#[test]
fn a_survey_of_kafka_traces_each_violation_to_a_rule_that_kafka_lacks() {
    let (report, code) = survey("shares --as kafka-4.4 --no-neighbours --mixes 60 --max-states 5000");
    let violations = report["survey"]["violations"].as_array().unwrap();
    assert!(code == Some(1) && !violations.is_empty(), "{report}");
    assert_eq!(report["counterexamples"].as_array().unwrap().len(), violations.len());
    let counted: u64 = violations.iter().map(|found| found["configurations"].as_u64().unwrap()).sum();
    assert_eq!(report["survey"]["violated"], counted);
    let cause =
        |invariant: &str| violations.iter().find(|found| found["invariant"] == invariant).map(|found| &found["lacks"]);
    assert!(violations.iter().all(|found| found["cause"] == "known"), "{violations:?}");
    assert_eq!(cause("share.convergence"), Some(&serde_json::json!(["share.archive-advances"])));
}

#[test]
fn a_survey_counts_by_size_and_faults_and_names_what_it_only_simulated() {
    let args = "replication --no-neighbours --mixes 12 --max-states 2000";
    let (report, _) = survey(args);
    let classes = report["survey"]["classes"].as_array().unwrap();
    let sum = |key: &str| classes.iter().map(|class| class[key].as_u64().unwrap()).sum::<u64>();
    assert_eq!(sum("finished") + sum("unfinished"), 12);
    assert_eq!(report["survey"]["simulated"].as_array().unwrap().len() as u64, sum("unfinished"));

    let (printed, _) = text(&Vec::from_iter(["--survey", "--verbose"].into_iter().chain(args.split(' '))));
    assert!(printed.contains("\n  replication   brokers=3 "), "{printed}");
    assert!(printed.contains("Not finished, and only simulated:\n  replication: "), "{printed}");
}

#[test]
fn a_survey_finds_a_mutant_on_random_paths_if_no_search_finishes() {
    let (report, code) = survey("--mutant txn.marker-epoch --no-neighbours --max-states 1 --threads 1");
    assert_eq!((code, &report["survey"]["violations"][0]["simulated"]), (Some(0), &true.into()), "{report}");
}

#[test]
fn a_survey_does_not_count_the_mistakes_of_an_application() {
    let (report, _) = survey("exactly-once --scope quick --mixes 0 --max-states 1 --shard 1/4");
    let count = |key: &str| report["survey"][key].as_u64().unwrap();
    assert!(count("excused") > 0, "{report}");
    assert_eq!(count("finished") + count("unfinished") + count("excused"), count("neighbours"));
}

#[test]
fn a_simulation_says_that_it_is_not_exhaustive_and_what_it_has_not_reached() {
    let (printed, code) = text(&["replication", "--simulate", "--paths", "100", "--bound", "brokers=5 elections=3"]);
    assert_eq!(code, Some(0));
    assert!(printed.starts_with("On 100 random paths, no invariant is violated; this is not an exhaustive search"));
    assert!(printed.contains("Not reached:\n  replication: alter-partition, configure, crash,"), "{printed}");
}

#[test]
fn a_simulation_says_when_its_paths_have_lost_a_record_that_the_settings_do_not_protect() {
    let first_line = |options: &[&str]| {
        let bound = ["--bound", "brokers=1 min-isr=1 crashes=1 lossy=1"];
        let (printed, _) = text(&[&["--simulate", "--paths", "2000"], options, &bound].concat());
        printed.lines().next().unwrap().to_owned()
    };
    let plain = first_line(&[]);
    assert!(plain.contains("but these settings do not guarantee"), "{plain}");
    let asked = first_line(&["--breaks", "acks.all-is-durable"]);
    assert!(asked.contains("not guaranteed"), "{asked}");
}

#[test]
fn a_simulation_exits_with_1_for_a_violation_and_with_3_if_it_has_shown_nothing() {
    let code = |args: &str| check(&Vec::from_iter(["--simulate"].into_iter().chain(args.split(' ')))).status.code();
    assert_eq!(code("--as kafka-4.4 --paths 1000 --bound shrinks=1"), Some(1));
    assert_eq!(code("--mutant acks.all-high-watermark"), Some(0));
    assert_eq!(code("--mutant fetch.broker-epoch --paths 1"), Some(3));
    assert_eq!(code("--breaks producer.no-duplicate --bound idempotent=false --paths 1"), Some(3));
    for wrong in ["--survey", "--liveness", "--scope quick", "--engine stateright", "--mixes 1", "--max-states 1"] {
        assert_eq!(code(wrong), Some(2), "{wrong}");
    }
}

#[test]
fn stateright_names_a_bound_that_is_too_large_and_what_it_leaves_out() {
    let (printed, code) = text(&["--engine", "stateright", "--max-states", "100", "--bound", "crashes=3"]);
    assert_eq!(code, Some(3));
    assert!(printed.contains("Too large for Stateright's checker") && printed.contains("  replication: acks-all "));
    assert!(printed.contains("It does not check recovery or deadlocks"), "{printed}");
}

/// In this bound, the mutant violates other invariants than the one that `--breaks` names.
#[test]
fn with_breaks_the_result_speaks_only_of_that_invariant() {
    let (rule, invariant) = ("acks.all-high-watermark", "replication.log-matching");
    let (printed, _) = text(&["--mutant", rule, "--breaks", invariant, "--bound", "elections=1 reads=false"]);
    assert!(printed.starts_with(&format!("Without the rule {rule}, {invariant} is not violated ")), "{printed}");
}

#[test]
fn convergence_is_listed_only_if_it_was_checked() {
    let lists = |invariant| {
        let (printed, _) = text(&["--verbose", "--as", "kafka-4.4", "--breaks", invariant, "--bound", "records=1"]);
        printed.lines().any(|line| line.starts_with("  replication.convergence"))
    };
    assert!(lists("replication.convergence") && !lists("replication.log-matching"));
}

/// The marks of the first counterexample, each as `step kind rule`.
fn marks(args: &[&str]) -> Vec<String> {
    let mark = |mark: &Value| {
        let [kind, rule] = ["kind", "rule"].map(|key| mark[key].as_str().unwrap_or_default());
        format!("{} {kind} {rule}", mark["step"]).trim_end().to_owned()
    };
    json(args).0["counterexamples"][0]["marks"].as_array().unwrap().iter().map(mark).collect()
}

#[test]
fn a_counterexample_marks_its_faults_the_steps_of_the_missing_rule_and_the_violation() {
    let rule = "acks.all-high-watermark";
    let refused = marks(&["--mutant", rule, "--breaks", "acks.all-is-durable", "--bound", "elections=1 reads=false"]);
    assert_eq!(refused, ["1 fault", "3 refused acks.all-high-watermark", "4 violation"]);
    assert_eq!(marks(&["--mutant", "truncate.by-epoch"]), ["1 fault", "14 changed truncate.by-epoch", "17 violation"]);
    assert_eq!(marks(ALONE), ["4 fault", "9 violation"]);
}

/// Counterexamples to convergence are exempt. The disabled rule may only add a step, so the path has no step of that
/// rule to mark.
#[test]
fn the_counterexample_of_every_mutant_marks_a_step_of_its_rule() {
    let (report, _) = json(&["--mutant", "all"]);
    let is_safety = |found: &&Value| !found["invariant"].as_str().unwrap().ends_with(".convergence");
    let all: Vec<&Value> = report["counterexamples"].as_array().unwrap().iter().filter(is_safety).collect();
    let is_marked =
        |found: &Value| found["marks"].as_array().unwrap().iter().any(|mark| mark["rule"] == found["mutant"]);
    let unmarked: Vec<&Value> = all.iter().filter(|found| !is_marked(found)).map(|found| &found["mutant"]).collect();
    assert!(all.len() > 100 && unmarked.is_empty(), "{unmarked:?}");
}

#[test]
fn the_report_says_when_the_reduction_was_used() {
    let bound = ["--bound", "brokers=2 elections=1"];
    let states = |report: &Value| report["models"][0]["distinct"].as_u64().unwrap();
    let (reduced, full) = (json(&bound).0, json(&[&["--no-reduction"], &bound[..]].concat()).0);
    assert!(states(&reduced) < states(&full) && reduced["reduced"][0]["bound"] == reduced["models"][0]["bound"]);
    assert!(text(&bound).0.contains("\nThe search used the reduction"));
    assert!(text(&[&["--as", "kafka-4.4"], &bound[..]].concat()).0.contains("\nThe search used the reduction"));
    for option in [&["--no-reduction"][..], &["--no-symmetry"], &["--bound", "stale=1"]] {
        let args = [option, &bound[..]].concat();
        assert!(
            json(&args).0["reduced"] == serde_json::json!([]) && !text(&args).0.contains("reduction"),
            "{option:?}"
        );
    }
}

#[test]
fn four_more_models_have_a_reduction_except_as_kafka() {
    for (model, key) in
        [("quorum", "elections=1"), ("shares", "elections=1"), ("groups", "joins=1"), ("transactions", "inputs=1")]
    {
        let reduced = |option: &[&str]| json(&[&[model, "--bound", key], option].concat()).0["reduced"].take();
        assert_eq!(reduced(&[])[0]["model"], model);
        assert_eq!(reduced(&["--as", "kafka-4.4"]), serde_json::json!([]));
    }
}

#[test]
fn each_model_reports_the_anomaly_that_a_configuration_allows() {
    for (bound, anomaly) in [
        ("acks=1 brokers=1 min-isr=1 crashes=1 lossy=1", "acks.one-is-lost"),
        ("acks=1 brokers=1 resends=1", "producer.duplicates"),
        ("members=2 partitions=1 records=1 crashes=1", "offsets.processed-twice"),
        ("transaction.version=1 late=1 aborts=1", "txn.all-or-nothing"),
        ("static wipe pre-vote=false", "quorum.leader-completeness"),
    ] {
        let (report, code) = json(&["--bound", bound]);
        let found = report["counterexamples"].as_array().unwrap().iter().find(|found| found["invariant"] == anomaly);
        let guaranteed = found.and_then(|found| found["guaranteed"].as_bool());
        assert_eq!((code, guaranteed), (Some(0), Some(false)), "{bound}");
    }
}

#[test]
fn a_printed_bound_can_be_pasted_and_its_keys_are_listed() {
    let kafkas = ["--bound", "acks=1,replication.factor=2", "reads=false", "elections=1"];
    let (printed, _) = text(&kafkas);
    let bound = printed.lines().find_map(|line| line.strip_prefix("replication: ")).unwrap();
    let pasted: Vec<&str> = ["--bound"].into_iter().chain(bound.split(' ')).collect();
    assert_eq!(json(&pasted).0["models"][0]["bound"], json(&kafkas).0["models"][0]["bound"]);

    let (keys, code) = text(&["--bounds", "replication"]);
    let line = keys.lines().find(|line| line.starts_with("  min-isr ")).unwrap();
    assert!(code == Some(0) && line.contains(" 2 ") && line.ends_with("[or min.insync.replicas]"), "{line}");
}

#[test]
fn kafka_violates_what_bellwethers_protocol_guarantees() {
    let bound = ["--bound", "brokers=2 min-isr=1 shrinks=1 fences=1 copies=1"];
    let (design, code) = json(&bound);
    assert_eq!((code, &design["as"]), (Some(0), &"design".into()));
    let (kafka, code) = json(&[&["--as", "kafka-4.4"], &bound[..]].concat());
    assert_eq!(
        (code, &kafka["as"], &kafka["counterexamples"][0]["guaranteed"]),
        (Some(1), &"kafka-4.4".into(), &true.into())
    );
    assert!(kafka["summary"].as_str().unwrap().starts_with("VIOLATED: "), "{}", kafka["summary"]);
    let rules =
        kafka["counterexamples"][0]["marks"].as_array().unwrap().iter().filter_map(|mark| mark["rule"].as_str());
    assert_eq!(BTreeSet::from_iter(rules), BTreeSet::from(["isr.keeps-proposal"]), "only this rule matters");
    let both = ["check", "replication", "groups", "--as", "kafka-4.4", "--breaks", "acks.all-is-durable"];
    assert_eq!(bellwether(both).status.code(), Some(2), "groups must not be left out silently");
}

#[test]
fn in_a_pipe_a_scope_says_what_it_will_do_and_names_its_first_violation_at_once() {
    let stderr = String::from_utf8(check(&["shares", "--as", "kafka-4.4"]).stderr).unwrap();
    let [plan, violation] = Vec::from_iter(stderr.lines())[..] else { panic!("{stderr}") };
    assert_eq!(plan, "Searching shares in each configuration of the scope.");
    assert!(violation.starts_with("The invariant share.") && violation.contains(" is violated."), "{violation}");
}

#[test]
fn a_counterexample_is_written_as_a_page_and_for_quint() {
    let dir = tempfile::tempdir().unwrap();
    let [page, itf] = ["page.html", "trace.itf.json"].map(|name| dir.path().join(name).to_str().unwrap().to_owned());
    let (report, _) = json(&["--mutant", "truncate.by-epoch", "--html", &page, "--itf", &itf]);
    let steps = report["counterexamples"][0]["steps"].as_array().unwrap();
    let page = std::fs::read_to_string(page).unwrap();
    assert_eq!(page.matches(r#"<g class="step">"#).count(), steps.len());
    assert!(page.contains("<mark>log [record 0 of epoch 0]</mark>") && page.contains("is in the ISR"), "{page}");
    let places =
        [r#"class="verdict""#, r#"class="wrong""#, "<svg", "<mark>C</mark> step 14: "].map(|part| page.find(part));
    assert!(places[0].is_some() && places.is_sorted(), "{places:?}");
    assert_eq!(page.matches(r#"<rect class="cause""#).count(), 3);

    let trace: Value = serde_json::from_slice(&std::fs::read(&itf).unwrap()).unwrap();
    let states = trace["states"].as_array().unwrap();
    assert_eq!(states[1..].iter().map(|state| state["step"].clone()).collect::<Vec<_>>(), *steps);
    let variables = trace["vars"].as_array().unwrap();
    assert!(states.iter().all(|state| variables.iter().all(|name| state.get(name.as_str().unwrap()).is_some())));
    assert_eq!(states[0]["controller"]["isr"]["#set"][2], serde_json::json!({"#bigint": "2"}));

    let none = dir.path().join("none.json");
    assert!(check(&["--bound", "records=1", "--itf", none.to_str().unwrap()]).status.success() && !none.exists());
    assert_eq!(check(&[ALONE, &["--html", dir.path().to_str().unwrap()]].concat()).status.code(), Some(2));
}

#[test]
fn a_directory_of_traces_is_validated_with_its_topics_named() {
    let (dir, empty) = (tempfile::tempdir().unwrap(), tempfile::tempdir().unwrap());
    let trace = include_str!("../conformance/traces/bad/acks.all-high-watermark.ndjson");
    let (_, name) = trace.split_once(r#""topic":""#).unwrap();
    let renamed = trace.replace(&format!(r#""topic":"{}""#, name.split('"').next().unwrap()), r#""topic":"<b>orders""#);
    std::fs::create_dir(dir.path().join("below")).unwrap();
    std::fs::write(dir.path().join("below/RUN.NDJSON"), renamed).unwrap();
    let page = dir.path().join("page.html");
    let out = bellwether(["validate", dir.path().to_str().unwrap(), "--html", page.to_str().unwrap()]);
    assert_eq!(out.status.code(), Some(1));
    assert!(String::from_utf8_lossy(&out.stdout).contains("partition <b>orders:0 (topic id "), "{out:?}");
    let page = std::fs::read_to_string(page).unwrap();
    assert!(
        page.contains("&lt;b&gt;orders:0") && page.contains("<mark> log end 1</mark>") && !page.contains("<b>"),
        "{page}"
    );
    assert_eq!(bellwether(["validate", empty.path().to_str().unwrap()]).status.code(), Some(2));
}

#[test]
fn the_explorer_serves_only_its_own_page() {
    use std::io::{Read as _, Write as _};
    let arguments = ["explore", "groups", "--listen", "127.0.0.1:0", "--format", "json"];
    let mut explorer = support::spawn(std::process::Command::new(support::BELLWETHER).args(arguments));
    let line = explorer.next_line(support::PROCESS_TIMEOUT).unwrap();
    let address = line.split("http://").nth(1).unwrap().split('/').next().unwrap();
    let status = |request: &str, headers: &str| {
        let (mut stream, mut response) = (std::net::TcpStream::connect(address).unwrap(), String::new());
        write!(stream, "{request} HTTP/1.1\r\n{headers}\r\nContent-Length: 0\r\nConnection: close\r\n\r\n").unwrap();
        stream.read_to_string(&mut response).unwrap();
        response.split(' ').nth(1).unwrap().to_owned()
    };
    assert_eq!(status("GET /", &format!("Host: {address}")), "200");
    assert_eq!(status("GET /?steps=9999", &format!("Host: {address}")), "404");
    assert_eq!(status("POST /", &format!("Host: {address}\r\nOrigin: http://elsewhere.test")), "403");
    assert_ne!(status("GET /", "Host: elsewhere.test"), "200");
}

#[test]
fn the_explorer_refuses_a_taken_port_and_a_rule_of_another_model() {
    let taken = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
    let address = taken.local_addr().unwrap().to_string();
    for (wrong, why) in [
        (&["--listen", &address][..], "in use"),
        (&["--listen", "0.0.0.0:0"], "not a loopback address"),
        (&["--listen", &address, "--mutant", "fetch.leader-epoch"], "the model groups has no rule"),
    ] {
        let out = bellwether(["explore", "groups"].iter().chain(wrong));
        assert!(out.status.code() == Some(2) && String::from_utf8_lossy(&out.stderr).contains(why), "{out:?}");
    }
}

#[test]
fn liveness_says_what_it_covered_and_assumed_and_a_limit_is_never_a_pass() {
    let args = ["--liveness", "groups", "--bound", "crashes=1"];
    let (report, code) = json(&args);
    let model = &report["liveness"]["models"][0];
    assert_eq!((code, &report["ok"], &model["searches"][0]["result"]), (Some(0), &true.into(), &"holds".into()));
    let (full, _) = json(&[&["--no-symmetry"], &args[1..]].concat());
    assert_eq!(model["searches"][0]["distinct"], full["models"][0]["distinct"]);
    let text = String::from_utf8(check(&args).stdout).unwrap();
    for field in [&model["goal"], &model["assumes"][0], &model["unexplored"][0], &report["liveness"]["assumes"]] {
        assert!(text.contains(field.as_str().unwrap()) && text.contains("crashes=1"), "{text}");
    }
    for (limit, cut) in [("--max-memory=9K", "memory"), ("--max-seconds=0", "time")] {
        let (report, code) = json(&[&[limit], &args[..]].concat());
        let search = &report["liveness"]["models"][0]["searches"][0];
        assert_eq!((code, &report["ok"]), (Some(3), &false.into()));
        assert_eq!((&search["result"], &search["cut"]), (&"unknown".into(), &cut.into()));
    }
    for wrong in ["--survey", "--seed=1", "--html=page.html", "--bound=nonsense=1"] {
        assert_eq!(check(&["--liveness", wrong]).status.code(), Some(2), "{wrong}");
    }
}

#[test]
fn a_counterexample_to_liveness_ends_in_a_loop_or_a_stuck_state() {
    let loops = check(&["--liveness", "--mutant", "truncate.common-epoch"]);
    let text = String::from_utf8(loops.stdout).unwrap();
    let example = text.split("\n\n").nth(1).unwrap();
    assert!(example.contains("repeat forever") && include_str!("../model/liveness.md").contains(example), "{text}");
    assert_eq!(loops.status.code(), Some(0));

    let stuck = check(&["--liveness", "quorum", "--as", "kafka-4.4", "--bound", "voters=2 elections=1 changes=1"]);
    let text = String::from_utf8(stuck.stdout).unwrap();
    assert!(text.starts_with("VIOLATED") && text.contains("Then the system is stuck"), "{text}");
    assert_eq!(stuck.status.code(), Some(1));
}

mod deep {
    use super::*;

    #[test]
    #[ignore = "slow: repeats the search of `bellwether verify`"]
    fn the_report_of_a_scope_fits_on_a_screen_and_has_no_counterexample_without_a_violation() {
        let (printed, code) = text(&[]);
        let lines: Vec<&str> = printed.lines().collect();
        assert!(code == Some(0) && lines.len() <= 40 && lines[0].contains(": no invariant is violated ("), "{printed}");
        for (model, line) in MODELS.iter().zip(&lines[2..]) {
            assert!(line.starts_with(model) && line.ends_with("configurations: no invariant is violated"), "{line}");
        }
        assert!(
            printed.contains("\n  that a record is written only once, if a producer without idempotence retries\n")
        );
        assert!(!printed.contains(" 1. "), "{printed}");

        let (verbose, _) = text(&["transactions", "--verbose"]);
        assert!(verbose.contains("     1. ") && verbose.contains("\n  txn.zombie-fenced "), "{verbose}");
    }
}
