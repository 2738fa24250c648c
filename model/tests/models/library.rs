//! The four methods that `docs/library.md` lists, on all seven types. The page's program is a doctest of `dev/model-tests`.

use std::fmt::Debug;
use std::hash::Hash;

use bellwether_model::models::{
    Compaction, ExactlyOnce, Groups, KafkaModel, Quorum, Replication, Shares, Transactions,
};
use bellwether_trace::Rule;
use stateright::{Checker as _, HasDiscoveries, Model, Property};

const OWN_PROPERTY: &str = "the nodes change";

fn nodes_have_changed<M: KafkaModel>(model: &M, state: &M::State) -> bool {
    model.nodes(state) != model.nodes(&model.init_states()[0])
}

/// Asserts that `invariant` holds within `bound`, but not without `rule`, and that a user's property is checked too.
fn assert_usable<M>(bound: &str, rule: Rule, invariant: &'static str)
where
    M: KafkaModel<State: Clone + Debug + Eq + Hash + Send + Sync, Action: Clone + Debug + PartialEq>,
    M: Clone + Send + Sync + 'static,
{
    assert!(M::within("nonsense=1").is_err_and(|why| why.starts_with("unknown bound 'nonsense'")));
    let model = M::within(bound).unwrap();
    assert!(model.nodes(&model.init_states()[0]).len() > 1);

    let search = |model: M| {
        let model = model.with_property(Property::sometimes(OWN_PROPERTY, nodes_have_changed::<M>));
        model.checker().finish_when(HasDiscoveries::AnyOf([invariant].into())).spawn_bfs().join()
    };
    let full = search(model.clone());
    full.assert_no_discovery(invariant);
    full.assert_any_discovery(OWN_PROPERTY);
    search(model.without(rule)).assert_any_discovery(invariant);
}

#[test]
fn replication() {
    assert_usable::<Replication>("replication.factor=2", Rule::AckHighWatermark, "acks.all-is-replicated");
}

#[test]
fn groups() {
    assert_usable::<Groups>("members=2", Rule::AssignmentReleaseFirst, "assignment.assigned-once");
}

#[test]
fn transactions() {
    assert_usable::<Transactions>("", Rule::TxnCompleteMarked, "txn.open-is-known");
}

#[test]
fn quorum() {
    assert_usable::<Quorum>("pre-vote=false fetches=false", Rule::QuorumMajorityElects, "quorum.election-safety");
}

#[test]
fn shares() {
    assert_usable::<Shares>("members=1 records=1 failures=1", Rule::ShareUndoFailed, "share.nothing-skipped");
}

#[test]
fn compaction() {
    assert_usable::<Compaction>("brokers=1 aborts=1", Rule::CompactionBelowStable, "compaction.keeps-latest");
}

#[test]
fn exactly_once() {
    assert_usable::<ExactlyOnce>("leaves=1", Rule::EosFetchStable, "eos.one-output");
}

#[test]
fn the_keys_of_kafkas_own_steps_are_unknown() {
    let error = Replication::within("reorders=1").unwrap_err();
    assert!(error.starts_with("unknown bound 'reorders'") && !error.contains("early-starts"), "{error}");
}
