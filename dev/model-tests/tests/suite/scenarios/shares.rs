//! Tests the core's group coordinator with share groups, and the oracle with its traces.

use bellwether_core::{GroupConfig, Rules, ShareGroupReply, ShareGroupRequest};
use bellwether_model_tests::scenarios::groups::GroupCluster;
use bellwether_model_tests::scenarios::shares::{SCENARIOS, first_partition, lifecycle};
use bellwether_wire::ResponseError;

use super::{assert_in_corpus, rejected};

fn after(rules: Rules, scenario: fn(&mut GroupCluster)) -> GroupCluster {
    let mut cluster = GroupCluster::new(GroupConfig::default(), rules);
    scenario(&mut cluster);
    cluster
}

#[test]
fn the_scenarios_are_accepted() {
    for scenario in SCENARIOS.map(|(_, scenario)| scenario).into_iter().chain([lifecycle as fn(&mut GroupCluster)]) {
        assert_eq!(rejected(&after(Rules::all(), scenario).lines), None);
    }
    assert_in_corpus("good/share-group", &after(Rules::all(), lifecycle).file("share-group", vec![]));
}

#[cfg(any(debug_assertions, feature = "mutants"))]
#[test]
fn a_coordinator_without_a_rule_is_rejected_for_that_rule() {
    for (rule, scenario) in SCENARIOS {
        let cluster = after(Rules::without(rule), scenario);
        assert_eq!(rejected(&cluster.lines).as_deref(), Some(rule.id()));
        assert_in_corpus(&format!("bad/{rule}"), &cluster.file(rule.id(), vec![rule]));
    }
}

fn assigned(answer: &ShareGroupReply) -> Vec<i32> {
    let topics = answer.heartbeat.assignment.iter().flat_map(|assignment| &assignment.topic_partitions);
    topics.flat_map(|topic| topic.partitions.clone()).collect()
}

#[test]
fn a_partition_is_not_assigned_during_its_reset_and_a_lost_operation_is_repeated_in_a_later_epoch() {
    let mut c = after(Rules::all(), |c| {
        let joined = c.share_heartbeat("a", 0);
        c.initialize(joined);
        c.share_heartbeat("a", -1).unwrap();
    });
    let reset = c.ask_share(ShareGroupRequest::Reset(first_partition())).unwrap().operation.unwrap();
    assert_eq!(c.ask_share(ShareGroupRequest::Forget(None)), Err(ResponseError::CoordinatorLoadInProgress));
    let joined = c.share_heartbeat("b", 0).unwrap();
    assert_eq!((assigned(&joined), joined.operation), (vec![1, 2, 3], None));

    c.pass(GroupConfig::default().share_initialize_retry_ms);
    let again = c.share_heartbeat("b", joined.heartbeat.member_epoch);
    let operation = again.clone().unwrap().operation.unwrap();
    assert!(operation.partitions == first_partition() && operation.state_epoch > reset.state_epoch);
    assert!(c.ask_share(ShareGroupRequest::Initialized(reset.token, first_partition())).is_err());
    c.initialize(again);
    assert_eq!(assigned(&c.share_heartbeat("b", joined.heartbeat.member_epoch).unwrap()), [0, 1, 2, 3]);
}

#[test]
fn a_group_stays_if_a_member_joins_while_its_states_are_deleted() {
    let mut c = after(Rules::all(), SCENARIOS[1].1);
    let deletion = c.ask_share(ShareGroupRequest::Forget(None)).unwrap().operation.unwrap();
    let joined = c.share_heartbeat("a", 0).unwrap();
    assert_eq!((assigned(&joined), joined.operation), (vec![], None));
    assert_eq!(c.ask_share(ShareGroupRequest::Delete(deletion.token)), Err(ResponseError::NonEmptyGroup));
    assert!(c.share_heartbeat("a", joined.heartbeat.member_epoch).unwrap().operation.is_some());
}
