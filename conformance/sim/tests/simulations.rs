//! Tests the simulations: they are repeatable, enough happens in them, and they detect a broker that lacks a rule.

use std::collections::BTreeSet;
use std::sync::atomic::AtomicBool;

use bellwether_broker::Rules;
use bellwether_sim::{ENOUGH_WITH_TRANSACTIONS, Simulation, Size, run, shrink, verify};
use bellwether_workload::verify::Plan;

const FULL: Size = Size { lasts_ms: 5_000, full: true };

#[test]
fn the_same_seed_gives_the_same_trace_and_another_seed_a_different_one() {
    let trace = |seed| {
        let outcome = run(&Simulation::basic(seed, FULL), Rules::all());
        assert_eq!(outcome.complaint(), None, "seed {seed}");
        outcome.text()
    };
    let first = trace(3);
    assert!(first.len() > 100_000 && first == trace(3));
    assert_ne!(first, trace(4));
}

#[test]
fn parts_of_a_simulation_can_be_left_out() {
    let simulation = Simulation::basic(5, FULL);
    let parts = simulation.parts();
    assert!(parts.len() > 12);
    let some: Vec<usize> = parts.iter().copied().filter(|part| part % 2 == 0).collect();
    let rest = simulation.only(&some);
    assert_eq!(rest.parts(), some);
    assert!(rest.clients.iter().all(|client| simulation.clients.contains(client)));
    assert!(rest.faults.iter().all(|fault| simulation.faults.contains(fault)));
}

#[test]
fn a_simulation_of_transactions_has_commits_and_aborts_and_is_repeatable() {
    let simulation = Simulation::of_transactions(3, 3_000);
    let outcome = run(&simulation, Rules::all());
    let counts = outcome.activity.transactions;
    assert_eq!(outcome.complaint(), None);
    assert!(counts.are_evidence(), "{counts:?}");
    assert!(outcome.text() == run(&simulation, Rules::all()).text());
}

#[test]
fn a_simulation_of_a_share_group_has_records_that_come_again_and_is_repeatable() {
    let simulation = Simulation::of_shares(3, 4_000);
    let outcome = run(&Simulation { records_operations: true, ..simulation.clone() }, Rules::all());
    let activity = &outcome.activity;
    assert_eq!(outcome.complaint(), None);
    assert!(activity.queue.finished > 0 && activity.queue.again > 0, "{:?}", activity.queue);
    assert!(outcome.text() == run(&simulation, Rules::all()).text());
}

#[test]
fn the_model_explains_a_write_of_share_state_that_the_log_refuses() {
    let outcome = bellwether_sim::timed_scenario("acknowledgement-not-stored", 1, Rules::all());
    assert_eq!(outcome.complaint(), None);
    assert!(outcome.verdict.coverage.outcomes.contains_key("share-refused"));
}

#[test]
fn transactions_add_parts_to_some_simulations_and_change_no_others() {
    let mut with_transactions = 0;
    for seed in 1..=100 {
        let basic = Simulation::basic(seed, FULL);
        let whole = Simulation::of(seed, FULL);
        let rest = whole.only(&basic.parts());
        // Isolations may take the place of other faults.
        let kept = if whole.isolations.is_empty() { basic } else { basic.only(&whole.parts()) };
        assert_eq!((rest.clients, rest.faults, rest.transactional), (kept.clients, kept.faults, Vec::new()));
        with_transactions += usize::from(!whole.transactional.is_empty());
    }
    assert!((ENOUGH_WITH_TRANSACTIONS..50).contains(&with_transactions), "{with_transactions}");
}

#[test]
fn a_simulation_of_the_quorum_has_elections_and_is_repeatable() {
    let simulation = Simulation::of_quorum(1, 4_000);
    let outcome = run(&simulation, Rules::all());
    assert_eq!(outcome.complaint(), None);
    assert!(outcome.verdict.coverage.outcomes["quorum-lead"] > 1);
    assert!(outcome.text() == run(&simulation, Rules::all()).text());
}

#[test]
fn simulations_have_one_three_and_five_voters_with_combined_and_separate_roles() {
    let shape = |seed| {
        let controllers = Simulation::of(seed, FULL).quorum.controllers;
        (controllers.len(), controllers.iter().filter(|node| **node <= 3).count())
    };
    let shapes: BTreeSet<_> = (1..=100).map(shape).collect();
    assert_eq!(shapes, [(1, 0), (1, 1), (3, 0), (3, 1), (3, 3), (5, 0), (5, 1), (5, 3)].into());
}

/// The command that reproduces a shrunk simulation relies on this.
#[test]
fn a_shorter_simulation_is_the_beginning_of_a_longer_one() {
    for seed in 1..=50 {
        let short = Simulation::of(seed, Size { lasts_ms: 2_000, ..FULL });
        let mut long = Simulation::of(seed, FULL).only(&short.parts());
        long.lasts_ms = 2_000;
        assert_eq!(short, long);
    }
}

/// Uses the same plan, load and history as with real processes. Leaders are killed, and two of three brokers at once.
fn pass_the_verify_plan(seed: u64) {
    let outcome = verify(seed, &Plan { starve: true, ..Plan::default() }, Rules::all());
    assert_eq!(outcome.complaint(), None, "seed {seed}");
    let elections = ["fence elects", "register elects"].map(|name| outcome.verdict.coverage.outcomes.get(name));
    assert!(elections.iter().any(Option::is_some), "seed {seed}");
}

mod deep {
    /// These are the seeds of the part `focused`.
    #[cfg(any(debug_assertions, feature = "mutants"))]
    #[test]
    #[ignore = "slow: simulates many seeds"]
    fn the_default_seeds_detect_a_coordinator_that_responds_too_early() {
        use super::{Rules, Simulation, run};
        use bellwether_trace::Rule;

        let runs = |rule| {
            let simulations = (1..=24).map(|seed| Simulation::of_transactions(seed, 10_000));
            let isolated = simulations.filter(|simulation| !simulation.isolations.is_empty());
            isolated.map(move |simulation| run(&simulation, Rules::without(rule)))
        };
        for rule in [Rule::OffsetsFetchCurrent, Rule::TxnVerifyCurrent, Rule::TxnLoadCommitted] {
            assert!(runs(rule).filter_map(|run| run.verdict.rejected_at?.id).any(|id| id == rule.id()), "{rule}");
        }
        assert!(runs(Rule::OffsetsFetchCurrent).any(|run| run.anomalies.contains_key("input-duplicated")));
    }

    #[test]
    #[ignore = "slow: simulates more seeds"]
    fn cleaners_keep_what_consumers_need_with_more_seeds() {
        for seed in 2..=20 {
            let outcome = bellwether_sim::timed_scenario("cleaners-and-faults", seed, super::Rules::all());
            assert_eq!(outcome.complaint(), None, "seed {seed}");
        }
    }

    #[test]
    #[ignore = "slow: mostly repeats `bellwether verify`"]
    fn the_verify_plan_passes_in_simulated_time() {
        (1..4).for_each(super::pass_the_verify_plan);
    }
}

/// Regression tests: shrunk simulations that each found a bug.
///
/// Bugs in the broker: two brokers with failed disks handed a partition back and forth; a producer whose records had
/// been deleted was rejected after a crash; members left behind were removed silently; a deleted log came back after a
/// power failure.
///
/// Bugs in the checks: they did not expect a registration that arrives twice, two starts late or after that of the next
/// process, a log that is empty at an earlier start after a power failure, or an acks=0 record that arrives last of
/// all. A group member forgot an assignment if it was interrupted after the heartbeat.
#[test]
fn simulations_that_once_found_bugs_pass() {
    let whole: Vec<usize> = (0..103).collect();
    for (seed, lasts_ms, parts) in [
        (2124, 5_496, &[0, 1, 11, 22, 39, 47, 52, 54, 55, 61, 69][..]),
        (3110, 2_120, &[0, 1, 8, 9, 11, 20]),
        (5339, 5_867, &[15, 16, 18, 22, 23, 44, 52, 60, 72, 73]),
        (5693, 10_000, &[2, 3, 8, 61, 62, 69]),
        (6342, 5_280, &[1, 11, 12, 16, 17, 19, 30, 31, 32, 33]),
        (8536, 9_845, &[106, 108, 113, 116]),
        (7478, 8_627, &[0, 1, 2, 6, 7, 8, 9, 10, 17, 18, 20, 26, 30, 33, 36, 37, 39, 47, 49, 50, 100]),
        (9467, 10_000, &whole),
        (13788, 9_260, &[61, 64, 84, 97, 100, 107, 110, 115]),
    ] {
        let outcome = run(&Simulation::basic(seed, Size { lasts_ms, full: true }).only(parts), Rules::all());
        assert_eq!(outcome.complaint(), None, "seed {seed}");
    }
}

#[cfg(any(debug_assertions, feature = "mutants"))]
#[test]
fn a_broker_without_a_rule_is_detected_and_the_simulation_shrunk() {
    use bellwether_trace::Rule;

    // A leader that shows records before all in-sync replicas have them.
    let rules = Rules::without(Rule::HighWatermarkReplicated);
    let size = Size { lasts_ms: 3_000, full: false };
    let failing = (1..50).map(|seed| Simulation::basic(seed, size)).find_map(|simulation| {
        let outcome = run(&simulation, rules);
        outcome.complaint().is_some().then_some((simulation, outcome))
    });
    let (simulation, outcome) = failing.expect("no seed detects it");
    let kind = outcome.kind();
    let (smaller, outcome) =
        shrink(&simulation, outcome, |simulation| run(simulation, rules), 2, &AtomicBool::new(false));
    assert_eq!(outcome.kind(), kind);
    assert!(smaller.parts().len() < simulation.parts().len(), "{smaller:?}");
    assert_eq!(run(&smaller, Rules::all()).complaint(), None, "with the rule, the same simulation passes");
}

/// Real processes would detect these mutants only in some runs, since that depends on the order of two messages, or of
/// a message and a flush.
#[cfg(any(debug_assertions, feature = "mutants"))]
#[test]
fn the_oracle_names_rules_that_only_a_race_breaks() {
    use bellwether_trace::Rule;

    for rule in [Rule::RegistrationCatchUp, Rule::QuorumVoteRound, Rule::QuorumFlushBeforeFetch] {
        let named = |seed| run(&Simulation::of_quorum(seed, 3_000), Rules::without(rule)).verdict.rejected_at?.id;
        assert!((1..50).filter_map(named).any(|id| id == rule.id()), "{rule}");
    }
}

#[cfg(any(debug_assertions, feature = "mutants"))]
#[test]
#[ignore = "slow: simulates many seeds"]
fn simulations_of_restarts_detect_the_rules_that_ordinary_ones_miss() {
    use bellwether_trace::Rule;

    for rule in [Rule::FetchBrokerEpoch, Rule::HeartbeatBrokerEpoch, Rule::ConsumerCommonEpoch] {
        let complaint = |seed, rules| run(&Simulation::of_restarts(seed, 10_000), rules).complaint();
        let names_it = |seed: &u64| complaint(*seed, Rules::without(rule)).is_some_and(|what| what.contains(rule.id()));
        let seed = (1..50).find(names_it).unwrap_or_else(|| panic!("no simulation detects {rule}"));
        assert_eq!(complaint(seed, Rules::all()), None, "seed {seed}");
    }
}

#[test]
fn a_member_that_never_gives_up_a_partition_is_removed_in_time_also_after_a_failover() {
    assert_eq!(bellwether_sim::timed_scenario("partition-withheld", 1, Rules::all()).complaint(), None);
}

#[cfg(any(debug_assertions, feature = "mutants"))]
#[test]
fn both_the_oracle_and_the_clients_detect_an_outdated_response_of_a_deposed_coordinator() {
    use bellwether_trace::Rule;

    for (rule, seen) in [
        (Rule::OffsetsFetchCurrent, "the committed offset is Some(4), not Some(8)"),
        (Rule::TxnReplyCurrent, "the error of a replaced producer is None, not Some(ProducerFenced)"),
    ] {
        let outcome = bellwether_sim::timed_scenario("coordinator-cut-off", 1, Rules::without(rule));
        assert_eq!(outcome.findings[0], seen);
        assert_eq!(outcome.verdict.rejected_at.and_then(|at| at.id).as_deref(), Some(rule.id()));
    }
}

#[test]
fn replicas_keep_tombstones_and_markers_for_one_that_is_away_and_then_remove_them() {
    for name in ["replica-away", "cleaners-and-faults"] {
        let outcome = bellwether_sim::timed_scenario(name, 1, Rules::all());
        assert_eq!(outcome.complaint(), None, "{name}");
        let seen = &outcome.verdict.coverage.outcomes;
        assert!(bellwether_oracle::OF_COMPACTION.iter().all(|event| seen.contains_key(event)), "{name}");
    }
}

#[cfg(any(debug_assertions, feature = "mutants"))]
#[test]
fn a_cleaner_without_a_rule_is_detected() {
    for rule in bellwether_trace::Rule::ALL.iter().filter(|rule| rule.model() == "compaction") {
        let complaint = bellwether_sim::timed_scenario("replica-away", 1, Rules::without(*rule)).complaint();
        assert!(complaint.as_ref().is_some_and(|what| what.contains(rule.id())), "{rule}: {complaint:?}");
    }
}

#[test]
fn a_failure_that_depends_on_timing_shrinks_to_the_same_simulation_with_any_number_of_threads() {
    let whole = Simulation::of(1, Size { lasts_ms: 1_000, full: false });
    let needed = [whole.parts()[0], whole.parts()[2]];
    // The failure needs two parts. Once any part is left out, it also needs an even seed.
    let run_one = |simulation: &Simulation| {
        let mut outcome = run(&Simulation::basic(1, Size { lasts_ms: 1, full: false }).only(&[]), Rules::all());
        let is_timed = *simulation == whole || simulation.seed.is_multiple_of(2);
        outcome
            .findings
            .extend((is_timed && needed.iter().all(|part| simulation.parts().contains(part))).then(String::new));
        outcome
    };
    let shrunk = |threads| shrink(&whole, run_one(&whole), run_one, threads, &AtomicBool::new(false)).0;
    let alone = shrunk(1);
    assert_eq!(alone.parts(), needed, "of {:?}", whole.parts());
    assert_eq!(shrunk(3), alone);
}

#[test]
fn a_log_start_inside_the_first_batch_of_a_refilled_log_is_checkpointed_in_this_differential_test() {
    assert_eq!(bellwether_sim::differential_test(381_589_125, Rules::all()).complaint(), None);
}

#[cfg(any(debug_assertions, feature = "mutants"))]
#[test]
fn members_see_a_repeat_if_a_leader_confirms_what_is_not_stored() {
    let rules = Rules::without(bellwether_trace::Rule::ShareAnswerStored);
    let findings = |seed| run(&Simulation::of_shares(seed, 10_000), rules).findings;
    assert!((1..=20).flat_map(findings).any(|finding| finding.contains("finished again")));
}

#[test]
fn a_leader_that_is_elected_again_may_confirm_a_record_that_it_delivered_while_it_was_deposed() {
    let outcome = run(&Simulation::of_shares(223_776_047, 3438), Rules::all());
    assert_eq!(outcome.complaint(), None);
}

#[test]
fn a_former_leader_may_refuse_a_waiting_fetch_whose_offset_is_inside_a_batch_by_now() {
    let outcome = run(&Simulation::of_shares(217_725_232, 10_000), Rules::all());
    assert_eq!(outcome.complaint(), None);
}
