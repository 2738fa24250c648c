//! Appends that fail or are never replicated, and coordinator failovers.

use bellwether_wire::coordinator::SharePartitionsValue;

use super::*;
use ResponseError::*;

#[test]
fn writes_are_acknowledged_only_below_the_high_watermark() {
    let mut w = world();
    w.log.held = true;
    let commit = w.commit("", -1, "t", 7);
    assert!(w.waits(commit));
    // A read must not return data that may still be lost.
    assert_eq!(w.offset("t"), -1);
    w.replicate();
    assert_eq!((w.committed(commit), w.offset("t")), (vec![None], 7));
}

#[test]
fn reads_are_answered_while_the_partition_cannot_commit() {
    let mut w = world();
    w.commit("", -1, "t", 5);
    w.log.held = true;
    w.commit("", -1, "t", 6);
    let halfway = w.log.end();
    w.commit("", -1, "t", 7);
    w.commit("", -1, "u", 1);
    assert_eq!((w.offset("t"), w.offset("u"), w.state().as_str()), (5, -1, "Empty"));
    for request in [GroupRequest::Describe(vec!["g".into()]), GroupRequest::ConsumerDescribe(vec!["g".into()])] {
        let token = w.ask(request);
        assert!(!w.waits(token));
    }
    w.ask(GroupRequest::DeleteGroups(vec!["g".into()]));
    w.commit_log(halfway);
    let token = w.ask(GroupRequest::Fetch(fetch(None, None, -1)));
    let Some(GroupResponse::Fetch(all)) = w.driver.response(token) else { panic!("no response") };
    assert_eq!((all.topics.len(), all.topics[0].partitions[0].committed_offset), (1, 6));
    w.replicate();
    assert_eq!((w.offset("t"), w.offset("u")), (-1, -1));
}

#[test]
fn the_assignment_is_sent_once_it_is_committed() {
    let mut w = world();
    let (a, first) = w.newcomer();
    let generation = w.joined(first).generation_id;
    w.log.held = true;
    let token = w.sync(&a, generation, &[(&a, b"a")]);
    assert!(w.waits(token));
    let denied = w.commit(&a, generation, "t", 1);
    assert!(!w.waits(denied), "refusals are immediate");
    assert_eq!(w.committed(denied), [Some(RebalanceInProgress)]);
    w.replicate();
    assert_eq!(&*w.synced(token).assignment, b"a");
    assert_eq!(w.state(), "Stable");
}

/// A member repeats its SyncGroup to a new coordinator, whose log ends with the uncommitted assignment.
fn sync_after_a_failover() -> (World, String, Token) {
    let mut w = world();
    let (a, _) = w.newcomer();
    let committed = w.log.end();
    w.log.held = true;
    w.sync(&a, 1, &[(&a, b"a")]);
    w.fail_over_with(committed);
    let token = w.sync(&a, 1, &[(&a, b"a")]);
    assert!(w.waits(token));
    (w, a, token)
}

#[test]
fn a_loaded_assignment_is_sent_once_it_is_committed() {
    let (mut w, a, token) = sync_after_a_failover();
    assert_eq!(w.heartbeat(&a, 1), None, "heartbeats do not wait");
    w.replicate();
    assert_eq!(&*w.synced(token).assignment, b"a");
    // Later uncommitted records do not delay the SyncGroup response.
    let commit = w.commit(&a, 1, "t", 7);
    let again = w.sync(&a, 1, &[]);
    assert!(w.waits(commit));
    assert_eq!(&*w.synced(again).assignment, b"a");
}

#[test]
fn a_loaded_assignment_that_is_never_committed_is_never_sent() {
    let (mut w, _, token) = sync_after_a_failover();
    w.pass(5_000);
    assert_eq!(error(w.synced(token).error_code), Some(CoordinatorNotAvailable));
    let (mut w, _, token) = sync_after_a_failover();
    w.fail_over();
    assert_eq!(error(w.synced(token).error_code), Some(NotCoordinator));
}

#[test]
fn requests_not_replicated_in_time_get_an_error() {
    let mut w = world();
    w.log.held = true;
    let commit = w.commit("", -1, "t", 7);
    w.pass(5_000);
    assert_eq!(w.committed(commit), [Some(CoordinatorNotAvailable)]);
    // A new coordinator cannot tell whether the record was acknowledged, so a read waits for it.
    w.fail_over();
    let fetch = w.ask(GroupRequest::Fetch(fetch(Some("t"), None, -1)));
    w.pass(5_000);
    // Consumers before 3.9 would give up on COORDINATOR_NOT_AVAILABLE here.
    let Some(GroupResponse::Fetch(found)) = w.driver.response(fetch) else { panic!("no response") };
    assert_eq!(error(found.error_code), Some(NotCoordinator));
    // The record is in the log all the same.
    w.replicate();
    assert_eq!(w.offset("t"), 7);
}

#[test]
fn an_assignment_not_replicated_in_time_causes_another_rebalance() {
    let mut w = world();
    let (a, first) = w.newcomer();
    let generation = w.joined(first).generation_id;
    w.log.held = true;
    let token = w.sync(&a, generation, &[(&a, b"a")]);
    w.pass(5_000);
    assert_eq!(error(w.synced(token).error_code), Some(CoordinatorNotAvailable));
    assert_eq!(w.heartbeat(&a, generation), Some(RebalanceInProgress));
    // The record is replicated after all, but belongs to a past generation.
    w.replicate();
    assert_eq!(w.state(), "PreparingRebalance");
}

#[test]
fn an_old_assignments_outcome_does_not_affect_the_next_generation() {
    for committed in [true, false] {
        let mut w = world();
        let (a, b, generation) = w.pair();
        // The members rebalance twice, while the first assignment is still in flight.
        w.join(&a);
        w.join(&b);
        w.log.held = true;
        let first = w.sync(&a, generation + 1, &[(&a, b"old a"), (&b, b"old b")]);
        assert!(w.waits(first));
        let after_assignment = w.log.end();
        w.pass(3_000);
        let (c, third) = w.newcomer();
        assert_eq!(error(w.synced(first).error_code), Some(RebalanceInProgress));
        w.join(&a);
        w.join(&b);
        match committed {
            true => w.commit_log(after_assignment),
            false => w.pass(2_000),
        }
        assert!(w.waits(third), "the number of the generation is not committed");
        w.log.held = false;
        w.replicate();
        assert_eq!((w.joined(third).generation_id, w.state().as_str()), (generation + 2, "CompletingRebalance"));
        let second = w.sync(&b, generation + 2, &[]);
        w.sync(&a, generation + 2, &[(&a, b"a"), (&b, b"b"), (&c, b"c")]);
        assert_eq!(&*w.synced(second).assignment, b"b");
    }
}

#[test]
fn a_failed_append_changes_nothing_and_returns_the_error() {
    for (why, told) in [
        (NotEnoughReplicas, CoordinatorNotAvailable),
        (NotLeaderOrFollower, NotCoordinator),
        (KafkaStorageError, NotCoordinator),
        (MessageTooLarge, UnknownServerError),
    ] {
        let mut w = world();
        w.log.broken = Some(why);
        let token = w.commit("", -1, "t", 7);
        assert_eq!(w.committed(token), [Some(told)]);
        assert_eq!((w.offset("t"), w.state()), (-1, "Dead".to_string()));
        // A new group: neither the group nor its member is created.
        w.version = 3;
        let token = w.join("");
        let _ = w.joined(token);
        assert_eq!(w.state(), "Dead", "{why:?}");
    }
}

#[test]
fn a_group_with_a_late_record_stays_and_only_its_creator_gets_an_error() {
    let mut w = world_with(GroupConfig { initial_rebalance_delay_ms: 7_000, ..GroupConfig::default() });
    w.version = 3;
    w.log.held = true;
    let first = w.join("");
    w.pass(3_000);
    let second = w.join("");
    w.pass(2_000);
    assert_eq!(error(w.joined(first).error_code), Some(CoordinatorNotAvailable));
    assert!(w.waits(second), "the group exists");
    w.log.held = false;
    w.replicate();
    w.pass(10_000);
    assert_eq!((w.joined(second).error_code, w.joined(second).generation_id), (0, 1));
    // A client that has not learned its member id leaves no member behind.
    let mut w = world();
    w.version = 3;
    w.log.held = true;
    let token = w.join("");
    w.pass(5_000);
    assert_eq!(error(w.joined(token).error_code), Some(CoordinatorNotAvailable));
    w.log.held = false;
    w.replicate();
    let again = w.join("");
    assert_eq!((w.joined(again).error_code, w.joined(again).members.len()), (0, 1));
}

/// A member of a consumer group times out while nothing can be written: it is removed once writes succeed.
#[test]
fn a_session_timeout_is_retried_after_a_failed_write() {
    let mut w = world();
    let token = w.consumer_heartbeat(consumer("a", None, 0));
    assert_eq!(token.member_epoch, 1);
    w.log.broken = Some(NotEnoughReplicas);
    w.pass(50_000);
    assert_eq!(w.state(), "Stable");
    w.log.broken = None;
    w.pass(1_000);
    assert_eq!(w.state(), "Empty");
}

#[test]
fn a_failed_leave_keeps_the_members_session() {
    let mut w = world();
    w.consumer_heartbeat(consumer("a", Some("i"), 0));
    w.log.broken = Some(NotEnoughReplicas);
    let refused = w.consumer_heartbeat(consumer("a", Some("i"), -1));
    assert_eq!(error(refused.error_code), Some(CoordinatorNotAvailable));
    w.log.broken = None;
    // A static member also times out if the append that would have replaced it fails.
    assert_eq!(w.consumer_heartbeat(consumer("a", Some("i"), -2)).error_code, 0);
    w.log.broken = Some(NotEnoughReplicas);
    let refused = w.consumer_heartbeat(consumer("b", Some("i"), 0));
    assert_eq!(error(refused.error_code), Some(CoordinatorNotAvailable));
    w.log.broken = None;
    w.pass(46_000);
    assert_eq!(w.state(), "Empty");
    // A member also times out if the append of its leave fails.
    w.consumer_heartbeat(consumer("a", None, 0));
    w.log.broken = Some(NotEnoughReplicas);
    w.consumer_heartbeat(consumer("a", None, -1));
    w.log.broken = None;
    assert_eq!(w.state(), "Stable");
    w.pass(46_000);
    assert_eq!(w.state(), "Empty");
}

#[test]
fn a_member_that_revokes_nothing_is_removed_once_writes_succeed() {
    let mut w = world();
    let first = w.consumer_heartbeat(consumer("a", None, 0));
    let has = given(&first).expect("all of it");
    w.consumer_heartbeat(consumer("b", None, 0));
    let mut keeps = consumer("a", None, 1);
    (keeps.rebalance_timeout_ms, keeps.topic_partitions) = (-1, Some(owned(&has)));
    let mut waits = consumer("b", None, 2);
    (waits.rebalance_timeout_ms, waits.topic_partitions) = (-1, Some(vec![]));
    for request in [&keeps, &waits, &waits] {
        w.consumer_heartbeat(request.clone());
    }
    w.log.broken = Some(NotEnoughReplicas);
    for _ in 0..4 {
        w.pass(10_000);
        for request in [&keeps, &waits] {
            assert_eq!(w.consumer_heartbeat(request.clone()).error_code, 0, "its heartbeat writes nothing");
        }
    }
    w.log.broken = None;
    w.pass(1_000);
    assert_eq!(error(w.consumer_heartbeat(keeps).error_code), Some(UnknownMemberId));
}

#[test]
fn a_failed_write_does_not_extend_the_rebalance_timeout() {
    let mut w = world();
    let has = given(&w.consumer_heartbeat(consumer("a", None, 0))).expect("all of it");
    w.consumer_heartbeat(consumer("b", None, 0));
    let mut request = consumer("a", None, 1);
    (request.rebalance_timeout_ms, request.topic_partitions) = (-1, Some(owned(&has)));
    let kept = given(&w.consumer_heartbeat(request.clone())).expect("half of it");
    // It has given up one half, and must give up more at the next epoch.
    w.consumer_heartbeat(consumer("c", None, 0));
    w.consumer_heartbeat(consumer("d", None, 0));
    request.topic_partitions = Some(owned(&kept));
    w.log.broken = Some(NotEnoughReplicas);
    assert_eq!(error(w.consumer_heartbeat(request.clone()).error_code), Some(CoordinatorNotAvailable));
    w.log.broken = None;
    // From here on it does not report its partitions.
    request.topic_partitions = None;
    for _ in 0..2 {
        w.pass(14_000);
        assert_eq!(w.consumer_heartbeat(request.clone()).error_code, 0);
    }
    w.pass(4_000);
    assert_eq!(error(w.consumer_heartbeat(request).error_code), Some(UnknownMemberId));
}

#[test]
fn a_static_member_keeps_its_old_id_if_the_new_one_cannot_be_stored() {
    let mut w = world();
    let first = w.ask(GroupRequest::Join(join("", Some("i"))));
    let old = w.joined(first).member_id.to_string();
    w.sync(&old, 1, &[(&old, b"mine")]);
    w.log.broken = Some(NotEnoughReplicas);
    let again = w.ask(GroupRequest::Join(join("", Some("i"))));
    let refused = w.joined(again);
    assert_eq!((error(refused.error_code), &*refused.member_id), (Some(CoordinatorNotAvailable), ""));
    assert_eq!(w.heartbeat(&old, 1), None);
    w.log.broken = None;
    w.fail_over();
    assert_eq!(w.heartbeat(&old, 1), None);
}

#[test]
fn a_static_member_still_times_out_if_storing_its_new_id_took_longer_than_its_session() {
    let patient =
        GroupConfig { initial_rebalance_delay_ms: 0, offsets_commit_timeout_ms: 20_000, ..Default::default() };
    let mut w = world_with(patient);
    let first = w.ask(GroupRequest::Join(join("", Some("i"))));
    let old = w.joined(first).member_id.to_string();
    w.sync(&old, 1, &[(&old, b"mine")]);
    w.log.held = true;
    let again = w.ask(GroupRequest::Join(join("", Some("i"))));
    w.pass(11_000);
    w.log.held = false;
    w.replicate();
    assert_eq!(error(w.joined(again).error_code), None);
    w.pass(9_999);
    assert_eq!(w.state(), "Stable");
    w.pass(1);
    assert_eq!(w.state(), "Empty");
}

#[test]
fn a_new_coordinator_continues_from_the_log() {
    let mut w = world();
    let (a, b, generation) = w.pair();
    let token = w.commit(&a, generation, "t", 12);
    assert_eq!(w.committed(token), [None]);
    w.fail_over();
    assert_eq!(w.offset("t"), 12);
    assert_eq!((w.heartbeat(&a, generation), w.heartbeat(&b, generation)), (None, None));
    let again = w.sync(&b, generation, &[]);
    assert_eq!(&*w.synced(again).assignment, b"b");
    let token = w.commit(&b, generation, "t", 13);
    assert_eq!(w.committed(token), [None]);
    // A new member starts the next generation, not one that already existed.
    let (_, third) = w.newcomer();
    w.join(&a);
    w.join(&b);
    assert_eq!(w.joined(third).generation_id, generation + 1);
}

#[test]
fn sessions_restart_with_a_new_coordinator() {
    let mut w = world();
    let (a, b, generation) = w.pair();
    w.pass(9_000);
    w.fail_over();
    w.pass(9_000);
    assert_eq!((w.heartbeat(&a, generation), w.heartbeat(&b, generation)), (None, None));
    w.pass(11_000);
    assert_eq!(w.heartbeat(&a, generation), Some(UnknownMemberId));
    assert_eq!(w.state(), "Empty");
}

#[test]
fn a_static_member_that_leaves_while_revoking_keeps_its_place_until_its_session_ends() {
    let mut w = world();
    let has = given(&w.consumer_heartbeat(consumer("a", Some("i"), 0))).expect("all of it");
    w.consumer_heartbeat(consumer("b", None, 0));
    let mut keeps = consumer("a", Some("i"), 1);
    (keeps.rebalance_timeout_ms, keeps.topic_partitions) = (-1, Some(owned(&has)));
    assert_eq!(w.consumer_heartbeat(keeps).error_code, 0);
    assert_eq!(w.consumer_heartbeat(consumer("a", Some("i"), -2)).error_code, 0);
    w.pass(31_000);
    // The member has kept its place: if it had been removed, the group would have a higher epoch.
    let back = w.consumer_heartbeat(consumer("c", Some("i"), 0));
    assert_eq!((error(back.error_code), back.member_epoch), (None, 2));
}

#[test]
fn members_that_do_not_contact_the_new_coordinator_are_removed() {
    let mut w = world();
    w.pair();
    w.fail_over();
    w.pass(9_000);
    assert_eq!(w.state(), "Stable");
    w.pass(1_000);
    assert_eq!(w.state(), "Empty");
    let mut w = world();
    w.consumer_heartbeat(consumer("a", None, 0));
    w.fail_over();
    w.pass(44_000);
    assert_eq!(w.state(), "Stable");
    w.pass(1_000);
    assert_eq!(w.state(), "Empty");
    // A member that contacts the new coordinator, but gives nothing up, is still removed after its rebalance timeout.
    let mut w = world();
    let has = given(&w.consumer_heartbeat(consumer("a", None, 0))).expect("all of it");
    w.consumer_heartbeat(consumer("b", None, 0));
    let mut keeps = consumer("a", None, 1);
    (keeps.rebalance_timeout_ms, keeps.topic_partitions) = (-1, Some(owned(&has)));
    assert_eq!(w.consumer_heartbeat(keeps.clone()).error_code, 0);
    w.fail_over();
    w.pass(29_000);
    assert_eq!(w.consumer_heartbeat(keeps.clone()).error_code, 0);
    w.pass(1_000);
    assert_eq!(error(w.consumer_heartbeat(keeps).error_code), Some(UnknownMemberId));
}

#[test]
fn waiting_requests_get_not_coordinator_after_a_resignation() {
    let mut w = world();
    let (a, _, _) = w.pair();
    let (_, joining) = w.newcomer();
    assert!(w.waits(joining));
    w.log.held = true;
    let fetch = {
        let token = w.commit("", -1, "t", 7);
        assert_eq!(w.committed(token), [Some(UnknownMemberId)]);
        let token = w.commit(&a, 2, "t", 7);
        assert!(w.waits(token));
        token
    };
    w.fail_over();
    assert_eq!(error(w.joined(joining).error_code), Some(NotCoordinator));
    assert_eq!(w.committed(fetch), [Some(NotCoordinator)]);
}

/// A heartbeat that joins, leaves or stays.
fn consumer(member: &str, instance: Option<&str>, epoch: i32) -> ConsumerGroupHeartbeatRequest {
    let mut request = ConsumerGroupHeartbeatRequest::default();
    (request.group_id, request.member_id, request.member_epoch) = (group_id(), text(member), epoch);
    (request.rebalance_timeout_ms, request.instance_id) = (30_000, instance.map(text));
    request.subscribed_topic_names = Some(vec![text("t").into()]);
    request.topic_partitions = Some(vec![]);
    request
}

#[test]
fn every_request_type_can_be_refused_while_loading_or_by_another_broker() {
    let refuse = |request: &GroupRequest, error| match request.refuse(error) {
        GroupResponse::Join(r) => r.error_code,
        GroupResponse::Sync(r) => r.error_code,
        GroupResponse::Heartbeat(r) => r.error_code,
        GroupResponse::Leave(r) => r.error_code,
        GroupResponse::Commit(r) => r.topics[0].partitions[0].error_code,
        GroupResponse::Fetch(r) => r.error_code,
        GroupResponse::DeleteOffsets(r) => r.error_code,
        GroupResponse::List(r) => r.expect_err("refused").code(),
        GroupResponse::Describe(r) => r[0].error_code,
        GroupResponse::DeleteGroups(r) => r[0].error_code,
        GroupResponse::ConsumerHeartbeat(r) => r.error_code,
        GroupResponse::ConsumerDescribe(r) => r[0].error_code,
    };
    let requests = [
        GroupRequest::Join(JoinGroupRequest::default()),
        GroupRequest::Sync(SyncGroupRequest::default()),
        GroupRequest::Heartbeat(HeartbeatRequest::default()),
        GroupRequest::Leave(LeaveGroupRequest::default()),
        GroupRequest::Commit(commit("", -1, "t", 0, 1, "")),
        GroupRequest::Fetch(fetch(Some("t"), None, -1)),
        GroupRequest::DeleteOffsets(Default::default()),
        GroupRequest::List { states: vec![], types: vec![] },
        GroupRequest::Describe(vec!["g".into()]),
        GroupRequest::DeleteGroups(vec!["g".into()]),
        GroupRequest::ConsumerHeartbeat(ConsumerGroupHeartbeatRequest::default()),
        GroupRequest::ConsumerDescribe(vec!["g".into()]),
    ];
    for request in &requests {
        assert_eq!(error(refuse(request, NotCoordinator)), Some(NotCoordinator), "{request:?}");
        let loading = error(refuse(request, CoordinatorLoadInProgress));
        // A heartbeat during loading is accepted.
        let expected = (!matches!(request, GroupRequest::Heartbeat(_))).then_some(CoordinatorLoadInProgress);
        assert_eq!(loading, expected, "{request:?}");
    }
}

#[test]
fn the_assignment_of_a_deleted_group_does_not_affect_a_new_group_in_the_same_generation() {
    for times_out in [false, true] {
        let mut w = world();
        let (a, _) = w.newcomer();
        w.log.held = true;
        w.sync(&a, 1, &[(&a, b"old")]);
        w.pass(1_000);
        let mut leave = LeaveGroupRequest::default().with_group_id(group_id());
        leave.members.push(Default::default());
        leave.members[0].member_id = text(&a);
        w.ask(GroupRequest::Leave(leave));
        w.ask(GroupRequest::DeleteGroups(vec![group_id().to_string()]));
        let (b, _) = w.newcomer();
        let sync = w.sync(&b, 1, &[(&b, b"new")]);
        w.pass(if times_out { w.config.offsets_commit_timeout_ms - 500 } else { 0 });
        w.log.held = false;
        w.replicate();
        assert_eq!(w.synced(sync).assignment, "new");
    }
}

#[test]
fn a_share_group_loses_its_states_even_if_the_cleaner_has_removed_its_other_tombstones() {
    let (mut c, group) = (world().driver.machine, || "g".to_owned());
    let initialized_topics = vec![(Uuid::from_u128(1), "t".into(), [0].into())];
    let states = SharePartitionsValue { initialized_topics, initializing_topics: vec![], deleting_topics: vec![] };
    c.load(GroupRecord::SharePartitions { group: group(), value: Some(states) });
    c.load(GroupRecord::SharePartitions { group: group(), value: None });
    c.load(GroupRecord::ShareGroupMetadata { group: group(), value: Some((1, 0)) });
    assert_eq!(c.share_partitions("g"), Ok(Assignment::new()));
}
