//! Tests the core's group coordinator with share groups, and the oracle with its traces.

use bellwether_core::{GroupConfig, Rules, ShareGroupAnswer, ShareGroupRequest};
use bellwether_model_tests::coordinate::World;
use bellwether_model_tests::coordinate::shares::{SCENES, first_partition, life};
use bellwether_wire::ResponseError;

use crate::transactions::{assert_in_corpus, rejected};

fn after(rules: Rules, scene: fn(&mut World)) -> World {
    let mut world = World::new(GroupConfig::default(), rules);
    scene(&mut world);
    world
}

#[test]
fn the_scenes_are_accepted() {
    for scene in SCENES.map(|(_, scene)| scene).into_iter().chain([life as fn(&mut World)]) {
        assert_eq!(rejected(&after(Rules::all(), scene).lines), None);
    }
    assert_in_corpus("good/share-group", &after(Rules::all(), life).file("share-group", vec![]));
}

#[cfg(feature = "mutants")]
#[test]
fn a_coordinator_without_a_rule_is_rejected_for_that_rule() {
    for (rule, scene) in SCENES {
        let world = after(Rules::without(rule), scene);
        assert_eq!(rejected(&world.lines).as_deref(), Some(rule.id()));
        assert_in_corpus(&format!("bad/{rule}"), &world.file(rule.id(), vec![rule]));
    }
}

fn assigned(answer: &ShareGroupAnswer) -> Vec<i32> {
    let topics = answer.heartbeat.assignment.iter().flat_map(|assignment| &assignment.topic_partitions);
    topics.flat_map(|topic| topic.partitions.clone()).collect()
}

#[test]
fn a_partition_is_not_assigned_during_its_reset_and_a_lost_errand_is_repeated_in_a_later_epoch() {
    let mut w = after(Rules::all(), |w| {
        let joined = w.share_heartbeat("a", 0);
        w.initialize(joined);
        w.share_heartbeat("a", -1).unwrap();
    });
    let reset = w.ask_share(ShareGroupRequest::Reset(first_partition())).unwrap().errand.unwrap();
    assert_eq!(w.ask_share(ShareGroupRequest::Forget(None)), Err(ResponseError::CoordinatorLoadInProgress));
    let joined = w.share_heartbeat("b", 0).unwrap();
    assert_eq!((assigned(&joined), joined.errand), (vec![1, 2, 3], None));

    w.pass(GroupConfig::default().share_initialize_retry_ms);
    let again = w.share_heartbeat("b", joined.heartbeat.member_epoch);
    let errand = again.clone().unwrap().errand.unwrap();
    assert!(errand.partitions == first_partition() && errand.state_epoch > reset.state_epoch);
    assert!(w.ask_share(ShareGroupRequest::Initialized(reset.token, first_partition())).is_err());
    w.initialize(again);
    assert_eq!(assigned(&w.share_heartbeat("b", joined.heartbeat.member_epoch).unwrap()), [0, 1, 2, 3]);
}

#[test]
fn a_group_stays_if_a_member_joins_while_its_states_are_deleted() {
    let mut w = after(Rules::all(), SCENES[1].1);
    let deletion = w.ask_share(ShareGroupRequest::Forget(None)).unwrap().errand.unwrap();
    let joined = w.share_heartbeat("a", 0).unwrap();
    assert_eq!((assigned(&joined), joined.errand), (vec![], None));
    assert_eq!(w.ask_share(ShareGroupRequest::Delete(deletion.token)), Err(ResponseError::NonEmptyGroup));
    assert!(w.share_heartbeat("a", joined.heartbeat.member_epoch).unwrap().errand.is_some());
}
