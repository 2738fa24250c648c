//! The classic protocol: joining, rebalancing, leaving, and the errors of each.

use super::*;

#[test]
fn two_members_rebalance_into_the_same_generation() {
    let mut w = world();
    let (a, b, generation) = w.pair();
    assert_eq!(w.state(), "Stable");
    assert_eq!(w.heartbeat(&a, generation), None);
    assert_eq!(w.heartbeat(&b, generation), None);
}

#[test]
fn only_the_leader_gets_the_member_list() {
    let mut w = world();
    let (a, first) = w.newcomer();
    let one = w.joined(first);
    assert_eq!((one.generation_id, one.members.len()), (1, 1));
    let (b, second) = w.newcomer();
    w.join(&a);
    let two = w.joined(second);
    assert_eq!((two.generation_id, two.members.len()), (2, 0));
    assert_eq!(two.protocol_name.as_deref(), Some("range"));
    // The response was lost, so it is sent again. The leader's response includes the member list.
    let again = w.join(&a);
    assert_eq!((w.joined(again).generation_id, w.joined(again).members.len()), (2, 2));
    let again = w.join(&b);
    assert_eq!((w.joined(again).generation_id, w.joined(again).members.len()), (2, 0));
}

#[test]
fn requests_with_something_wrong_get_kafkas_errors() {
    let mut w = world();
    let mut wrong = |change: &dyn Fn(&mut JoinGroupRequest)| {
        let mut request = join("", None);
        change(&mut request);
        let token = w.ask(GroupRequest::Join(request));
        error(w.joined(token).error_code)
    };
    use ResponseError::*;
    assert_eq!(wrong(&|r| r.group_id = text("").into()), Some(InvalidGroupId));
    assert_eq!(wrong(&|r| r.session_timeout_ms = 5_999), Some(InvalidSessionTimeout));
    assert_eq!(wrong(&|r| r.session_timeout_ms = 1_800_001), Some(InvalidSessionTimeout));
    assert_eq!(wrong(&|r| r.member_id = text("nobody")), Some(UnknownMemberId));
    assert_eq!(wrong(&|r| r.protocol_type = text("")), Some(InconsistentGroupProtocol));
    assert_eq!(wrong(&|r| r.protocols.clear()), Some(InconsistentGroupProtocol));
    let (a, b, generation) = w.pair();
    let mut wrong = |change: &dyn Fn(&mut JoinGroupRequest)| {
        let mut request = join("", None);
        change(&mut request);
        let token = w.ask(GroupRequest::Join(request));
        error(w.joined(token).error_code)
    };
    assert_eq!(wrong(&|r| r.protocol_type = text("connect")), Some(InconsistentGroupProtocol));
    assert_eq!(wrong(&|r| r.protocols.iter_mut().for_each(|p| p.name = text("mine"))), Some(InconsistentGroupProtocol));
    assert_eq!(wrong(&|r| r.member_id = text("nobody")), Some(UnknownMemberId));
    let static_ = |r: &mut JoinGroupRequest| (r.member_id, r.group_instance_id) = (text("x"), Some(text("i")));
    assert_eq!(wrong(&static_), Some(UnknownMemberId));

    assert_eq!(w.heartbeat("nobody", generation), Some(UnknownMemberId));
    assert_eq!(w.heartbeat(&a, generation - 1), Some(IllegalGeneration));
    let token = w.sync("nobody", generation, &[]);
    assert_eq!(error(w.synced(token).error_code), Some(UnknownMemberId));
    let token = w.sync(&b, generation + 1, &[]);
    assert_eq!(error(w.synced(token).error_code), Some(IllegalGeneration));
    let mut request = SyncGroupRequest::default();
    (request.group_id, request.member_id, request.generation_id) = (group_id(), text(&b), generation);
    let token = w.ask(GroupRequest::Sync(request.clone()));
    assert_eq!(error(w.synced(token).error_code), Some(InconsistentGroupProtocol), "version 5 names the protocol");
    (request.protocol_type, request.protocol_name) = (Some(text("consumer")), Some(text("roundrobin")));
    let token = w.ask(GroupRequest::Sync(request.clone()));
    assert_eq!(error(w.synced(token).error_code), Some(InconsistentGroupProtocol));
    request.group_id = text("").into();
    let token = w.ask(GroupRequest::Sync(request));
    assert_eq!(error(w.synced(token).error_code), Some(InvalidGroupId));
}

#[test]
fn an_older_client_joins_without_a_member_id() {
    let mut w = world();
    w.version = 3;
    let token = w.join("");
    let joined = w.joined(token);
    assert_eq!((joined.error_code, joined.generation_id), (0, 1));
    assert!(joined.member_id.starts_with("client-"), "{}", &*joined.member_id);
}

#[test]
fn an_empty_group_waits_for_more_members_before_its_first_generation() {
    let mut w = world_with(GroupConfig::default());
    let (_, a) = w.newcomer();
    w.pass(2_000);
    let (_, b) = w.newcomer();
    w.pass(1_500);
    assert!(w.waits(a) && w.waits(b), "the second member extended the delay");
    w.pass(3_000);
    assert_eq!((w.joined(a).generation_id, w.joined(b).generation_id), (1, 1));
}

#[test]
fn members_that_miss_the_rebalance_timeout_are_dropped() {
    let mut w = world();
    let (a, b, _) = w.pair();
    let again = w.join(&a);
    assert!(w.waits(again));
    for _ in 0..7 {
        w.pass(8_000);
        let _ = w.heartbeat(&b, 2);
    }
    w.pass(5_000);
    let joined = w.joined(again);
    assert_eq!((joined.generation_id, joined.members.len()), (3, 1));
    assert_eq!(w.heartbeat(&b, 2), Some(ResponseError::UnknownMemberId));
}

#[test]
fn a_late_leader_is_replaced() {
    let mut w = world();
    let (a, b, _) = w.pair();
    let (_, c) = w.newcomer();
    let b_again = w.join(&b);
    w.pass(9_000);
    let _ = w.heartbeat(&a, 2);
    w.pass(9_000);
    // The leader's session ends before the rebalance timeout.
    w.pass(2_000);
    assert_eq!(w.joined(c).generation_id, 3);
    assert_ne!(&*w.joined(b_again).leader, a);
}

#[test]
fn a_silent_member_is_dropped_and_the_others_rebalance() {
    let mut w = world();
    let (a, b, generation) = w.pair();
    w.pass(9_000);
    assert_eq!(w.heartbeat(&a, generation), None);
    w.pass(1_500);
    assert_eq!(w.heartbeat(&b, generation), Some(ResponseError::UnknownMemberId));
    assert_eq!(w.heartbeat(&a, generation), Some(ResponseError::RebalanceInProgress));
    let token = w.join(&a);
    assert_eq!(w.joined(token).members.len(), 1);
}

#[test]
fn a_member_that_does_not_sync_is_dropped() {
    let mut w = world();
    let (a, b, _) = w.pair();
    let (c, third) = w.newcomer();
    w.join(&a);
    w.join(&b);
    let generation = w.joined(third).generation_id;
    w.sync(&a, generation, &[(&a, b"a")]);
    w.sync(&b, generation, &[]);
    for _ in 0..8 {
        w.pass(7_600);
        for member in [&a, &b, &c] {
            let _ = w.heartbeat(member, generation);
        }
    }
    assert_eq!(w.heartbeat(&c, generation), Some(ResponseError::UnknownMemberId));
    assert_eq!(w.heartbeat(&a, generation), Some(ResponseError::RebalanceInProgress));
}

#[test]
fn members_leave_alone_or_together() {
    let mut w = world();
    let (a, b, generation) = w.pair();
    let left = w.leave(&[(&b, None), ("nobody", None)]);
    assert_eq!(left.error_code, 0);
    let errors: Vec<_> = left.members.iter().map(|m| error(m.error_code)).collect();
    assert_eq!(errors, [None, Some(ResponseError::UnknownMemberId)]);
    assert_eq!(w.heartbeat(&a, generation), Some(ResponseError::RebalanceInProgress));
    assert_eq!(w.leave(&[(&a, None)]).members[0].error_code, 0);
    assert_eq!(w.state(), "Empty");
    // Older versions have one member per request, and return its error for the whole response.
    w.version = 2;
    let mut request = LeaveGroupRequest::default();
    (request.group_id, request.member_id) = (group_id(), text("nobody"));
    let token = w.ask(GroupRequest::Leave(request));
    let Some(GroupResponse::Leave(response)) = w.driver.response(token) else { panic!("no response") };
    assert_eq!((error(response.error_code), response.members.len()), (Some(ResponseError::UnknownMemberId), 0));
}

#[test]
fn a_pending_member_can_leave() {
    let mut w = world();
    let token = w.join("");
    let id = w.joined(token).member_id.to_string();
    assert_eq!(w.leave(&[(&id, None)]).members[0].error_code, 0);
    let token = w.join(&id);
    assert_eq!(error(w.joined(token).error_code), Some(ResponseError::UnknownMemberId));
}

#[test]
fn a_returning_static_member_causes_no_rebalance_and_fences_its_predecessor() {
    let mut w = world();
    let first = w.ask(GroupRequest::Join(join("", Some("i"))));
    let one = w.joined(first);
    assert_eq!((one.error_code, one.generation_id), (0, 1));
    let old = one.member_id.to_string();
    assert!(old.starts_with("i-"));
    let s = w.sync(&old, 1, &[(&old, b"mine")]);
    assert_eq!(&*w.synced(s).assignment, b"mine");
    let again = w.ask(GroupRequest::Join(join("", Some("i"))));
    let two = w.joined(again);
    assert_eq!((two.error_code, two.generation_id, two.skip_assignment), (0, 1, true));
    let new = two.member_id.to_string();
    assert_ne!(old, new);
    let s = w.sync(&new, 1, &[]);
    assert_eq!(&*w.synced(s).assignment, b"mine");
    // Its predecessor is fenced in every request.
    let mut request = HeartbeatRequest::default();
    (request.group_id, request.member_id, request.generation_id) = (group_id(), text(&old), 1);
    request.group_instance_id = Some(text("i"));
    let token = w.ask(GroupRequest::Heartbeat(request));
    let Some(GroupResponse::Heartbeat(response)) = w.driver.response(token) else { panic!("no response") };
    assert_eq!(error(response.error_code), Some(ResponseError::FencedInstanceId));
    let token = w.ask(GroupRequest::Join(join(&old, Some("i"))));
    assert_eq!(error(w.joined(token).error_code), Some(ResponseError::FencedInstanceId));
    let left = w.leave(&[(&old, Some("i"))]);
    assert_eq!(error(left.members[0].error_code), Some(ResponseError::FencedInstanceId));
    // An administrator removes it by its instance id alone.
    assert_eq!(w.leave(&[("", Some("i"))]).members[0].error_code, 0);
    assert_eq!(w.state(), "Empty");
}

#[test]
fn a_static_member_that_returns_during_the_assignment_causes_a_rebalance() {
    let mut w = world();
    let first = w.ask(GroupRequest::Join(join("", Some("i"))));
    let a = w.joined(first).member_id.to_string();
    w.sync(&a, 1, &[(&a, b"a")]);
    let second = w.ask(GroupRequest::Join(join("", Some("j"))));
    let again = w.ask(GroupRequest::Join(join(&a, Some("i"))));
    assert_eq!(w.joined(again).generation_id, 2);
    let b = w.joined(second).member_id.to_string();
    let waiting = w.sync(&b, 2, &[]);
    // KAFKA-9801: the assignment in flight is for the old id.
    let back = w.ask(GroupRequest::Join(join("", Some("i"))));
    assert_eq!(error(w.synced(waiting).error_code), Some(ResponseError::RebalanceInProgress));
    assert!(w.waits(back));
    let b_again = w.ask(GroupRequest::Join(join(&b, Some("j"))));
    assert_eq!((w.joined(back).generation_id, w.joined(b_again).generation_id), (3, 3));
}

#[test]
fn group_max_size_limits_the_members() {
    let mut w = world_with(GroupConfig { initial_rebalance_delay_ms: 0, max_size: 1, ..GroupConfig::default() });
    let (a, first) = w.newcomer();
    assert_eq!(w.joined(first).error_code, 0);
    w.sync(&a, 1, &[]);
    let token = w.join("");
    assert_eq!(error(w.joined(token).error_code), Some(ResponseError::GroupMaxSizeReached));
    let again = w.join(&a);
    assert_eq!(w.joined(again).error_code, 0);
}

#[test]
fn groups_can_be_listed_described_and_deleted() {
    let mut w = world();
    let (a, _, _) = w.pair();
    let describe = |w: &mut World| {
        let token = w.ask(GroupRequest::Describe(vec!["g".into(), "h".into()]));
        match w.driver.response(token) {
            Some(GroupResponse::Describe(groups)) => groups.clone(),
            other => panic!("{other:?}"),
        }
    };
    let groups = describe(&mut w);
    assert_eq!((&*groups[0].group_state, &*groups[0].protocol_data, groups[0].members.len()), ("Stable", "range", 2));
    let member = groups[0].members.iter().find(|m| *m.member_id == *a).unwrap();
    assert_eq!((&*member.member_assignment, &*member.client_host), (&b"a"[..], "/127.0.0.1"));
    assert_eq!((&*groups[1].group_state, error(groups[1].error_code)), ("Dead", Some(ResponseError::GroupIdNotFound)));
    w.version = 5;
    assert_eq!(describe(&mut w)[1].error_code, 0, "older versions have no error for a missing group");

    let list = |w: &mut World, states: &[&str], types: &[&str]| {
        let strings = |s: &[&str]| s.iter().map(ToString::to_string).collect::<Vec<_>>();
        let token = w.ask(GroupRequest::List { states: strings(states), types: strings(types) });
        match w.driver.response(token) {
            Some(GroupResponse::List(Ok(groups))) => groups.len(),
            other => panic!("{other:?}"),
        }
    };
    assert_eq!(list(&mut w, &[], &[]), 1);
    assert_eq!((list(&mut w, &["stable"], &["CLASSIC"]), list(&mut w, &["Empty"], &[])), (1, 0));
    assert_eq!(list(&mut w, &[], &["consumer"]), 0);

    let delete = |w: &mut World| {
        let token = w.ask(GroupRequest::DeleteGroups(vec!["g".into(), "h".into()]));
        match w.driver.response(token) {
            Some(GroupResponse::DeleteGroups(rows)) => rows.iter().map(|r| error(r.error_code)).collect::<Vec<_>>(),
            other => panic!("{other:?}"),
        }
    };
    let missing = Some(ResponseError::GroupIdNotFound);
    w.version = NEWEST;
    let token = w.commit(&a, 2, "t", 7);
    assert_eq!((w.committed(token), w.offset("t")), (vec![None], 7));
    w.version = 5;
    assert_eq!(delete(&mut w), [Some(ResponseError::NonEmptyGroup), missing]);
    let members: Vec<_> = describe(&mut w)[0].members.iter().map(|m| m.member_id.to_string()).collect();
    w.version = NEWEST;
    members.iter().for_each(|m| assert_eq!(w.leave(&[(m, None)]).members[0].error_code, 0));
    assert_eq!(delete(&mut w), [None, missing]);
    assert_eq!(w.offset("t"), -1, "its offsets are deleted too");
    w.fail_over();
    assert_eq!((w.offset("t"), w.state()), (-1, "Dead".to_string()));
}

/// Clients may send a rebalance timeout of 0 or less.
#[test]
fn waiting_for_static_members_with_a_zero_timeout_does_not_spin() {
    for timeout in [0, -1] {
        let mut w = world();
        let (one, _) = w.newcomer();
        w.sync(&one, 1, &[(&one, b"all")]);
        let mut request = join("", Some("j"));
        request.rebalance_timeout_ms = timeout;
        let second = w.ask(GroupRequest::Join(request));
        w.join(&one);
        let two = w.joined(second).member_id.to_string();
        w.sync(&one, 2, &[(&one, b"a"), (&two, b"b")]);
        assert_eq!(w.state(), "Stable");
        w.leave(&[(&one, None)]);
        for _ in 0..3 {
            w.coordinator().step(|c, at, fx| c.tick(at, fx));
        }
        let next = w.driver.machine.next_timer().expect("a session");
        assert!(next >= w.now + 1_000, "{next} and {}", w.now);
        // The group waits for it, and drops it when its session ends.
        assert_eq!(w.state(), "PreparingRebalance");
        w.pass(10_000);
        assert_eq!(w.state(), "Empty");
    }
}

#[test]
fn a_member_id_too_long_to_store_is_refused() {
    let mut w = world();
    let long = "i".repeat(i16::MAX as usize);
    let token = w.ask(GroupRequest::Join(join("", Some(&long))));
    assert_eq!(error(w.joined(token).error_code), Some(ResponseError::InvalidRequest));
    let token = w.ask(GroupRequest::Commit(commit("", -1, "t", 0, 7, "")));
    assert_eq!(w.committed(token), [None]);
}

#[test]
fn a_record_that_cannot_be_encoded_fails_like_an_append() {
    let mut w = world();
    let mut request = commit("", -1, "t", 0, 7, "");
    request.group_id = text(&"g".repeat(i16::MAX as usize + 1)).into();
    let token = w.ask(GroupRequest::Commit(request));
    assert_eq!(w.committed(token), [Some(ResponseError::UnknownServerError)]);
    assert!(w.log.records.is_empty());
}
