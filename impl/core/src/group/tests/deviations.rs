//! What `model/deviations.md` claims about classic groups where the model is simpler.

use ResponseError::*;

use super::*;

/// Three members have joined, and none has sent SyncGroup. Returns their ids, the leader first, and the generation.
fn three_before_sync(w: &mut World) -> ([String; 3], i32) {
    let (a, b, _) = w.pair();
    let (c, third) = w.newcomer();
    w.join(&a);
    w.join(&b);
    let generation = w.joined(third).generation_id;
    ([a, b, c], generation)
}

/// deviation[model.groups-no-sync-timeout]
#[test]
fn members_that_do_not_sync_leave_together_and_cannot_commit() {
    let mut w = world();
    let ([a, b, c], generation) = three_before_sync(&mut w);
    w.sync(&a, generation, &[(&a, b"a"), (&b, b"b"), (&c, b"c")]);
    // Heartbeats keep the sessions alive for the rebalance timeout of a minute.
    for _ in 0..12 {
        assert_eq!([&a, &b, &c].map(|member| w.heartbeat(member, generation)), [None; 3]);
        w.pass(5_000);
    }
    for removed in [&b, &c] {
        let commit = w.commit(removed, generation, "t", 1);
        assert_eq!(w.committed(commit), [Some(UnknownMemberId)]);
    }
    let rejoin = w.join(&a);
    assert_eq!((w.joined(rejoin).generation_id, w.joined(rejoin).members.len()), (generation + 1, 1));
}

/// deviation[model.groups-late-sync]
#[test]
fn a_member_whose_sync_is_displaced_by_a_late_copy_gets_its_assignment_after_it_joins_again() {
    let mut w = world();
    let ([a, b, _], generation) = three_before_sync(&mut w);
    let awaited = w.sync(&b, generation, &[]);
    w.sync(&b, generation, &[]);
    assert_eq!(error(w.synced(awaited).error_code), Some(RebalanceInProgress));

    let rejoin = w.join(&b);
    assert_eq!(w.joined(rejoin).generation_id, generation, "the other members are not disturbed");
    let awaited = w.sync(&b, generation, &[]);
    w.sync(&a, generation, &[(&b, b"b")]);
    assert_eq!(w.synced(awaited).assignment, "b");
}

/// deviation[model.groups-late-sync]
#[test]
fn a_late_sync_keeps_a_dead_member_only_for_one_session_after_the_assignment() {
    let mut w = world();
    let ([a, b, dead], generation) = three_before_sync(&mut w);
    w.pass(9_000);
    for member in [&dead, &b, &a] {
        w.sync(member, generation, &[]);
    }
    w.pass(9_000);
    assert_eq!([&a, &b].map(|member| w.heartbeat(member, generation)), [None; 2]);
    w.pass(1_001);
    assert_eq!(w.heartbeat(&a, generation), Some(RebalanceInProgress));
    assert_eq!(w.heartbeat(&dead, generation), Some(UnknownMemberId));
}

/// deviation[model.groups-member-ids]
#[test]
fn late_requests_with_a_removed_members_id_change_nothing() {
    let mut w = world();
    let (a, old_id, _) = w.pair();
    w.leave(&[(&old_id, None)]);
    let (new_id, join) = w.newcomer();
    w.join(&a);
    let generation = w.joined(join).generation_id;
    w.sync(&a, generation, &[(&new_id, b"b")]);
    let log_end = w.log.end();

    let late_join = w.join(&old_id);
    let late_sync = w.sync(&old_id, generation, &[]);
    let late_commit = w.commit(&old_id, generation, "t", 1);
    let late_leave = w.leave(&[(&old_id, None)]);
    assert_eq!(error(w.joined(late_join).error_code), Some(UnknownMemberId));
    assert_eq!(error(w.synced(late_sync).error_code), Some(UnknownMemberId));
    assert_eq!(w.committed(late_commit), [Some(UnknownMemberId)]);
    assert_eq!(error(late_leave.members[0].error_code), Some(UnknownMemberId));
    assert_eq!((w.state().as_str(), w.log.end()), ("Stable", log_end));
}
