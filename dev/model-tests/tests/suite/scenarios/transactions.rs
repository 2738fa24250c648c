//! Tests the oracle for transactions with the core's partitions and coordinators.

use bellwether_core::Rules;
use bellwether_model_tests::scenarios::transactions::{
    Cluster, SCENARIOS, epoch_exhaustion, every_epoch, lifecycle, near_last_epoch, older_successor, random_steps,
    states_in,
};
use bellwether_oracle::{OF_TRANSACTIONS, Oracle};
use bellwether_trace::{Event, Invariant, Line, MarkerOutcome, Rule, TxnChange, TxnError, TxnName, TxnOutcome};
use proptest::prelude::*;

use super::{assert_in_corpus, judged_in_format_1, rejected};

#[test]
fn every_rule_has_a_scenario_that_is_accepted_with_the_rule() {
    let rules = Rule::ALL.iter().filter(|rule| rule.model() == bellwether_model::transactions::NAME);
    assert!(rules.eq(SCENARIOS.iter().map(|(rule, _)| rule)));
    for (rule, scenario) in SCENARIOS {
        assert_eq!(rejected(Cluster::after(Rules::all(), scenario).lines()), None, "{rule}");
    }
}

#[cfg(any(debug_assertions, feature = "mutants"))]
#[test]
fn a_broker_without_a_rule_is_rejected_for_that_rule() {
    for (rule, scenario) in SCENARIOS {
        let cluster = Cluster::after(Rules::without(*rule), scenario);
        assert_eq!(rejected(cluster.lines()).as_deref(), Some(rule.id()));
        assert_in_corpus(&format!("bad/{rule}"), &cluster.file(rule.id(), vec![*rule]));
    }
}

#[test]
fn the_good_trace_covers_all_outcomes() {
    let (cluster, mut oracle) = (Cluster::after(Rules::all(), lifecycle), Oracle::default());
    cluster.lines().iter().for_each(|line| assert_eq!(oracle.step(0, line), Ok(()), "{line:?}"));
    let missing: Vec<_> =
        OF_TRANSACTIONS.iter().filter(|name| !oracle.coverage().outcomes.contains_key(*name)).collect();
    assert!(missing.is_empty(), "{missing:?}");
    assert_in_corpus("good/transactions", &cluster.file("transactions", vec![]));
}

#[test]
fn a_producer_id_without_epochs_is_replaced() {
    let cluster = Cluster::after(Rules::all(), epoch_exhaustion);
    assert_eq!(rejected(cluster.lines()), None);
    assert!(cluster.lines().iter().any(|line| matches!(&line.event, Event::TxnAppend(e) if e.producer.id != 1)));
}

#[test]
fn a_zombie_does_not_get_the_epoch_of_an_older_successor() {
    let cluster = Cluster::after(Rules::all(), older_successor);
    let fenced = TxnOutcome::Refuses(TxnError::ProducerFenced);
    let is_fenced = |line: &&Line| matches!(&line.event, Event::TxnEnd(e) if e.outcome == fenced);
    assert_eq!(cluster.lines().iter().filter(is_fenced).count(), 2);
    assert_eq!(rejected(cluster.lines()), None);
}

/// With transaction.version 0, a record stores neither, so a coordinator loses the previous epoch in a failover.
#[cfg(any(debug_assertions, feature = "mutants"))]
#[test]
fn states_need_not_show_the_previous_id_and_epoch() {
    for (rule, scenario) in SCENARIOS {
        let mut lines = Cluster::after(Rules::without(Rule::TxnBumpStored), scenario).lines().to_vec();
        for state in lines.iter_mut().flat_map(|line| states_in(&mut line.event)) {
            (state.previous_id, state.previous_epoch) = (None, None);
        }
        assert_eq!(rejected(&lines), None, "{rule}");
    }
}

#[test]
fn a_wrong_previous_id_or_epoch_is_rejected() {
    assert!(rejected_after(|e| states_in(e).into_iter().for_each(|state| state.previous_id = Some(99))).is_some());
    assert!(rejected_after(|e| states_in(e).into_iter().for_each(|state| state.previous_epoch = Some(99))).is_some());
}

/// The verdict on the good trace after a change to its events.
fn rejected_after(change: impl Fn(&mut Event)) -> Option<String> {
    let mut lines = Cluster::after(Rules::all(), lifecycle).lines().to_vec();
    lines.iter_mut().for_each(|line| change(&mut line.event));
    rejected(&lines)
}

#[test]
fn broken_invariants_are_named() {
    use Invariant::*;
    for broken in [TxnAllOrNothing, TxnOutcomeKept, TxnOpenIsKnown, TxnZombieFenced, TxnNoDirtyRead, TxnEpochForward] {
        let verdict = rejected_after(|event| match (broken, &mut *event) {
            (TxnAllOrNothing, Event::TxnMarker(e)) => e.commit = false,
            (TxnOutcomeKept, Event::TxnLoad(e)) => e.transactions.retain(|txn| !txn.resumes),
            (TxnOpenIsKnown, Event::TxnTimeout(TxnChange { tp, id, .. })) => {
                *event = Event::TxnExpire(TxnName { tp: *tp, id: id.clone() })
            }
            (TxnZombieFenced, Event::TxnVerify(e)) => e.producer.epoch -= 1,
            (TxnNoDirtyRead, Event::TxnRead(e)) => e.last_stable += 1,
            (TxnEpochForward, Event::TxnMarker(e)) => e.outcome = MarkerOutcome::Appends { epoch: -1, timestamp: 0 },
            _ => {}
        });
        assert_eq!(verdict.as_deref(), Some(broken.id()));
    }
}

#[test]
fn aborted_transactions_may_be_missing_only_from_a_compacted_log_in_format_1() {
    let rule = Rule::TxnReadAbortedList.id();
    for compacted in [false, true] {
        let mut lines = Cluster::after(Rules::all(), lifecycle).lines().to_vec();
        for line in &mut lines {
            if let Event::TxnRead(e) = &mut line.event {
                (e.aborted, e.compacted) = (Vec::new(), compacted);
            }
        }
        assert_eq!(rejected(&lines).as_deref(), Some(rule));
        let in_format_1 = judged_in_format_1(&lines).rejected_at.map(|at| at.id.unwrap_or(at.why));
        assert_eq!(in_format_1.as_deref(), (!compacted).then_some(rule));
    }
}

#[test]
fn a_completion_needs_a_committed_marker_unless_the_topic_is_deleted() {
    let (_, commits) = SCENARIOS.iter().find(|(rule, _)| *rule == Rule::TxnMarkerRaises).unwrap();
    let mut lines = Cluster::after(Rules::all(), commits).lines().to_vec();
    let first = |name| lines.iter().position(|line| line.event.name() == name).unwrap();
    let (marker, completion, controller) = (first("txn-marker"), first("txn-complete"), lines[first("create")].clone());
    let topic = lines[marker].event.partition().unwrap().topic;
    lines.drain(marker + 2..completion);
    assert_eq!(rejected(&lines).as_deref(), Some(Rule::TxnCompleteMarked.id()));
    lines.insert(marker, Line { event: Event::DeleteTopic { topic, metadata_offset: 10 }, ..controller });
    assert_eq!(rejected(&lines), None);
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(64))]
    #[test]
    fn random_scenarios_are_accepted(is_near_last_epoch in any::<bool>(), choices in prop::collection::vec(any::<[u8; 3]>(), 0..250)) {
        let cluster = Cluster::after(Rules::all(), |c| {
            if is_near_last_epoch {
                near_last_epoch(c);
            }
            random_steps(c, &choices);
        });
        prop_assert_eq!(rejected(cluster.lines()), None);
    }
}

mod deep {
    use super::*;

    #[test]
    #[ignore = "slow: validates a long trace"]
    fn a_producer_that_uses_every_epoch_of_two_ids_is_accepted() {
        let cluster = Cluster::after(Rules::all(), every_epoch);
        assert_eq!(rejected(cluster.lines()), None);
        let epoch = |line: &Line| if let Event::TxnAppend(e) = &line.event { Some(e.producer.epoch) } else { None };
        assert_eq!(Vec::from_iter(cluster.lines().iter().filter_map(epoch)), [32_766, 0, 32_766, 0]);
    }
}
