//! Rules are disabled in the broker, one at a time. The oracle or the clients must notice each.
#![cfg(any(debug_assertions, feature = "mutants"))]

use std::time::Duration;

use bellwether_oracle::{RejectedAt, validate_files};
use bellwether_trace::{Judge, Rule};
use bellwether_workload::cluster::ClusterSpec;
use bellwether_workload::verify::{ClusterReport, Plan, run};

use crate::support::BELLWETHER;

/// Runs a cluster with these arguments for its brokers, and checks its traces with the oracle.
fn verdict(arguments: &[&str]) -> (ClusterReport, Option<RejectedAt>) {
    let dir = tempfile::tempdir().unwrap();
    let mut spec = ClusterSpec::new(BELLWETHER, dir.path());
    spec.arguments = arguments.iter().map(ToString::to_string).collect();
    let plan = Plan { starve: true, timeout: Duration::from_secs(5), ..Plan::of_replication() };
    let runtime = tokio::runtime::Builder::new_multi_thread().worker_threads(2).enable_all().build().unwrap();
    let report = runtime.block_on(run(spec, &plan, |_| {})).unwrap();
    let mut verdicts = validate_files(&report.traces).unwrap();
    assert_eq!(verdicts.len(), 1, "expected one verdict for one run");
    (report, verdicts.remove(0).rejected_at)
}

/// Describes who noticed that this rule is disabled; empty if nobody did.
fn caught_by(rule: Rule) -> Vec<String> {
    let (report, rejected) = verdict(&["--mutant", rule.id()]);
    let oracle = rejected.map(|r| {
        let id = r.id.map(|id| format!("[{id}] ")).unwrap_or_default();
        format!("the oracle at {} line {}: {id}{}", r.event, r.line, r.why)
    });
    let finding = report.findings.first().map(|finding| format!("verify: {finding}"));
    let anomaly = report.judgement.anomalies.first().map(|anomaly| format!("clients: {anomaly}"));
    [oracle, finding, anomaly].into_iter().flatten().collect()
}

/// For rules that even a short run is sure to exercise. The oracle must name the rule if a model has it.
fn assert_caught(rule: Rule) {
    let by = caught_by(rule);
    println!("{rule}: {}", if by.is_empty() { "NOT CAUGHT".into() } else { by.join("\n    and ") });
    assert!(!by.is_empty(), "nobody noticed that {rule} is disabled");
    let named = by[0].contains(&format!("[{rule}]"))
        // A broker that detects no duplicates also misses those of batches that it copied as a follower.
        || rule == Rule::IdempotenceWindow && by[0].contains("[idempotence.follower-state]");
    let by_oracle = by[0].starts_with("the oracle") && named;
    assert!(by_oracle || rule.judge() == Judge::Test, "the oracle does not name {rule}, only {by:?}");
}

#[test]
fn nothing_is_reported_with_all_rules_enabled() {
    let (report, rejected) = verdict(&[]);
    assert_eq!((&report.findings[..], &report.judgement.anomalies[..], rejected), (&[][..], &[][..], None));
    assert!(report.complete && report.kills == 4);
}

macro_rules! caught {
    ($($test:ident $rule:ident;)*) => {
        $(#[test] fn $test() { assert_caught(Rule::$rule); })*
    };
    (slow: $($test:ident $rule:ident;)*) => {
        $(#[test] #[ignore = "slow: a real cluster for each rule"] fn $test() { assert_caught(Rule::$rule); })*
    };
}

caught! {
    a_broker_that_acknowledges_before_the_high_watermark_is_caught AckHighWatermark;
    a_broker_that_truncates_to_its_high_watermark_is_caught TruncateByEpoch;
    a_controller_that_keeps_a_fenced_broker_in_the_isr_is_caught FencingLeavesIsr;
    a_broker_that_appends_duplicate_batches_is_caught IdempotenceWindow;
}

/// Prints which rules are noticed if BELLWETHER_MUTANTS=all is set. This is only for people, since a run cannot catch
/// what it does not exercise.
#[test]
fn the_score_for_all_rules_is_printed_on_request() {
    if std::env::var("BELLWETHER_MUTANTS").as_deref() != Ok("all") {
        return;
    }
    let mut caught = 0;
    for rule in Rule::ALL {
        let by = caught_by(*rule);
        caught += usize::from(!by.is_empty());
        println!("{rule}: {}", by.first().map_or("not caught by this run", String::as_str));
    }
    println!("{caught} of {} disabled rules are noticed", Rule::ALL.len());
    assert!(caught >= 10, "only {caught}");
}

mod deep {
    use super::*;

    caught! {
        slow:
        a_broker_that_serves_records_above_the_high_watermark_is_caught ReadHighWatermark;
        a_broker_that_advances_the_high_watermark_alone_is_caught HighWatermarkReplicated;
        a_broker_that_accepts_acks_all_with_too_few_replicas_is_caught AckMinIsr;
        a_broker_that_adds_a_lagging_replica_to_the_isr_is_caught IsrExpandHighWatermark;
        a_follower_that_accepts_records_from_a_producer_is_caught ProduceLeader;
        a_broker_that_accepts_a_sequence_gap_is_caught IdempotenceSequence;
        a_controller_that_keeps_a_leader_that_shuts_down_is_caught ShutdownLeavesIsr;
        a_controller_that_removes_replicas_too_early_is_caught ReassignmentInSync;
        a_controller_that_removes_a_replica_without_a_new_epoch_is_caught ReassignmentNewEpoch;
        a_controller_that_accepts_an_isr_proposed_under_another_min_isr_is_caught ConfigNewPartitionEpoch;
        a_controller_that_clears_the_elr_is_caught ConfigKeepsElr;
    }
}
