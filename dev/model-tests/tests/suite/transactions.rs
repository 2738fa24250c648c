//! Tests the oracle for transactions with the core's partitions and coordinators.

use bellwether_core::Rules;
use bellwether_model_tests::coordinate::transactions::{Cluster, SCENES, age, exhaustion, life, wander};
use bellwether_oracle::{OF_TRANSACTIONS, Oracle};
use bellwether_trace::{Event, Invariant, Line, MarkerOutcome, Rule, TxnChange, TxnName};
use proptest::prelude::*;

/// The id for which a trace is rejected, or the reason if it has none.
pub fn rejected(lines: &[Line]) -> Option<String> {
    let mut oracle = Oracle::default();
    let (at, rejection) = lines.iter().enumerate().find_map(|(at, line)| Some((at, oracle.step(0, line).err()?)))?;
    println!("line {at}, {:?}: {}", lines[at].event, rejection.why);
    Some(rejection.id.map_or(rejection.why, String::from))
}

/// To update the corpus, run `cargo run -p bellwether-model-tests --features mutants --example coordinators`.
pub fn assert_in_corpus(name: &str, text: &[u8]) {
    let path = std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join(format!("../../conformance/traces/{name}.ndjson"));
    assert!(std::fs::read(path).unwrap() == text, "the corpus trace {name} is outdated");
}

#[test]
fn every_rule_has_a_scene_that_is_accepted_with_the_rule() {
    let rules = Rule::ALL.iter().filter(|rule| rule.model() == bellwether_model::transactions::NAME);
    assert!(rules.eq(SCENES.iter().map(|(rule, _)| rule)));
    for (rule, scene) in SCENES {
        assert_eq!(rejected(Cluster::after(Rules::all(), scene).lines()), None, "{rule}");
    }
}

#[cfg(feature = "mutants")]
#[test]
fn a_broker_without_a_rule_is_rejected_for_that_rule() {
    for (rule, scene) in SCENES {
        let cluster = Cluster::after(Rules::without(*rule), scene);
        assert_eq!(rejected(cluster.lines()).as_deref(), Some(rule.id()));
        assert_in_corpus(&format!("bad/{rule}"), &cluster.file(rule.id(), vec![*rule]));
    }
}

#[test]
fn the_good_trace_covers_all_outcomes() {
    let (cluster, mut oracle) = (Cluster::after(Rules::all(), life), Oracle::default());
    cluster.lines().iter().for_each(|line| assert_eq!(oracle.step(0, line), Ok(()), "{line:?}"));
    let missing: Vec<_> =
        OF_TRANSACTIONS.iter().filter(|name| !oracle.coverage().outcomes.contains_key(*name)).collect();
    assert!(missing.is_empty(), "{missing:?}");
    assert_in_corpus("good/transactions", &cluster.file("transactions", vec![]));
}

#[test]
fn a_producer_id_without_epochs_is_replaced() {
    let cluster = Cluster::after(Rules::all(), exhaustion);
    assert_eq!(rejected(cluster.lines()), None);
    assert!(cluster.lines().iter().any(|line| matches!(&line.event, Event::TxnAppend(e) if e.producer.id != 1)));
}

/// The verdict on the good trace after a change to its events.
fn rejected_after(change: impl Fn(&mut Event)) -> Option<String> {
    let mut lines = Cluster::after(Rules::all(), life).lines().to_vec();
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
fn aborted_transactions_may_be_missing_only_from_a_compacted_log() {
    for compacted in [false, true] {
        let verdict = rejected_after(|event| {
            if let Event::TxnRead(e) = event {
                (e.aborted, e.compacted) = (Vec::new(), compacted);
            }
        });
        assert_eq!(verdict.as_deref(), (!compacted).then_some(Rule::TxnReadAbortedList.id()));
    }
}

#[test]
fn a_completion_needs_a_committed_marker_unless_the_topic_is_deleted() {
    let (_, commits) = SCENES.iter().find(|(rule, _)| *rule == Rule::TxnMarkerRaises).unwrap();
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
    fn random_scenes_are_accepted(aged in any::<bool>(), choices in prop::collection::vec(any::<[u8; 3]>(), 0..250)) {
        let cluster = Cluster::after(Rules::all(), |c| {
            if aged {
                age(c);
            }
            wander(c, &choices);
        });
        prop_assert_eq!(rejected(cluster.lines()), None);
    }
}
