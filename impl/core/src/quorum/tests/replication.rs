//! Fetches, the high watermark, divergence and truncation, snapshots, and the activation of the controller.

use bellwether_wire::batch::SnapshotFile;

use super::*;

/// Node 1 has appended a record in epoch 1 that no other node has. Node 2 leads in epoch 2, and has its first record at
/// that offset. Returns the point at which the two logs diverge.
fn diverged(rules: Rules) -> (World, LogEnd) {
    let mut w = World::led_by(rules, 1);
    let common = w.end(1);
    w.append(1);
    w.elect(2, 3);
    w.exchange(2, 1);
    (w, common)
}

/// Node 2 leads in epoch 2, and has committed nothing yet. Its log has an uncommitted record of epoch 1, and then the
/// first record of its own epoch. Returns the end of epoch 1.
fn new_leader(rules: Rules) -> (World, LogEnd) {
    let mut w = World::led_by(rules, 1);
    w.append(1);
    w.exchange(2, 1);
    w.elect(2, 3);
    assert_eq!(w.uncommitted(2), 2);
    let inherited = w.end(1);
    (w, inherited)
}

/// A snapshot of a node's whole log.
fn snapshot(w: &World, id: NodeId) -> Snapshot {
    let file = SnapshotFile { voters: Some(w.voters.records()), values: Vec::new() };
    Snapshot { end: w.end(id), bytes: file.encode(w.end(id).epoch, 0).unwrap() }
}

#[test]
fn a_leader_does_not_commit_alone() {
    guards(Rule::QuorumMajorityCommits, 1, 0, |rules| {
        let mut w = World::led_by(rules, 1);
        w.append(1);
        w.uncommitted(1)
    });
}

#[test]
fn a_record_is_committed_by_the_fetch_after_the_one_that_copied_it() {
    let mut w = World::led_by(Rules::all(), 1);
    let end = w.append(1);
    w.exchange(2, 1);
    assert_eq!((w.end(2).offset, w.uncommitted(2), w.nodes[&1].outcome(1, end)), (end, 1, None));
    w.exchange(2, 1);
    assert_eq!((w.uncommitted(2), w.nodes[&1].outcome(1, end)), (0, Some(true)));
}

/// KAFKA-10533.
#[test]
fn a_leader_sends_only_records_that_it_has_flushed() {
    guards(Rule::QuorumFlushBeforeSend, 1, 0, |rules| {
        let mut w = World::led_by(rules, 1);
        w.stall_disk(1);
        let end = w.append(1);
        w.exchange(2, 1);
        end - w.end(2).offset
    });
}

/// KAFKA-10533.
#[test]
fn a_voter_does_not_fetch_before_it_has_flushed() {
    guards(Rule::QuorumFlushBeforeFetch, false, true, |rules| {
        let mut w = World::led_by(rules, 1);
        w.stall_disk(2);
        w.append(1);
        w.exchange(2, 1);
        w.next_call(2, 1).is_some()
    });
}

/// KAFKA-12619.
#[test]
fn a_record_of_an_earlier_epoch_is_not_committed_by_counting_its_copies() {
    guards(Rule::QuorumOwnEpochFirst, 2, 1, |rules| {
        let (mut w, inherited) = new_leader(rules);
        w.handle(2, &fetch(3, 2, inherited));
        w.uncommitted(2)
    });
}

#[test]
fn a_controller_becomes_active_only_after_it_has_committed_and_replayed_its_first_record() {
    guards(Rule::QuorumActiveAfterReplay, [None, None, Some(2)], [Some(2); 3], |rules| {
        let (mut w, inherited) = new_leader(rules);
        let end = w.end(2).offset;
        let activate = |w: &mut World, replayed| w.step(2, |node, _, fx| node.activate(replayed, fx));
        let before_commit = activate(&mut w, end);
        w.catch_up(3, 2);
        [before_commit, activate(&mut w, inherited.offset), activate(&mut w, end)]
    });
}

#[test]
fn a_leader_refuses_fetches_of_other_epochs() {
    guards(Rule::QuorumFetchEpoch, [Some(FencedLeaderEpoch), Some(UnknownLeaderEpoch)], [None, None], |rules| {
        let (mut w, inherited) = new_leader(rules);
        [1, 3].map(|epoch| w.handle(2, &fetch(3, epoch, inherited)).answer.err())
    });
}

#[test]
fn a_follower_drops_a_response_of_an_earlier_epoch() {
    guards(Rule::QuorumResponseEpoch, 0, 1, |rules| {
        let mut w = World::led_by(rules, 1);
        let before = w.end(3).offset;
        w.append(1);
        let late = w.send(3, 1);
        w.elect(2, 3);
        w.exchange(2, 3);
        w.deliver(3, &late);
        w.end(3).offset - before
    });
}

#[test]
fn a_fetch_from_a_diverging_log_does_not_count_towards_a_commit() {
    guards(Rule::QuorumDivergence, 1, 0, |rules| {
        let (mut w, _) = diverged(rules);
        w.exchange(1, 2);
        w.uncommitted(2)
    });
}

#[test]
fn a_former_leader_replaces_its_uncommitted_record_with_the_new_leaders() {
    let (mut w, common) = diverged(Rules::all());
    assert_eq!(w.exchange(1, 2).answer, Ok(QuorumReply::Diverging(common)));
    assert_eq!(w.end(1), common);
    w.catch_up(1, 2);
    assert_eq!(w.disks[&1].read(0..i64::MAX), w.disks[&2].read(0..i64::MAX));
    assert_eq!((w.uncommitted(1), w.nodes[&1].outcome(1, common.offset + 1)), (0, Some(false)));
}

/// KAFKA-12460.
#[test]
fn a_follower_never_truncates_committed_records() {
    guards(Rule::QuorumKeepCommitted, 0, 1, |rules| {
        let mut w = World::led_by(rules, 1);
        let (before, end) = (w.end(1), w.append(1));
        w.catch_up(2, 1);
        // Only a leader that has lost committed records would send this.
        let (call, response) = w.send(2, 1);
        w.deliver(2, &(call, QuorumResponse { answer: Ok(QuorumReply::Diverging(before)), ..response }));
        end - w.end(2).offset
    });
}

#[test]
fn a_broker_gets_only_committed_records() {
    let mut w = World::led_by(Rules::all(), 1);
    let committed = w.end(1);
    w.append(1);
    let broker = LogFetch { replica: ReplicaKey { id: 9, directory: 0 }, epoch: -1, log: committed, high_watermark: 0 };
    let nothing = QuorumReply::Records { records: Bytes::new(), high_watermark: committed.offset };
    assert_eq!(w.handle(1, &QuorumRequest::Fetch(broker)).answer, Ok(nothing));
}

#[test]
fn a_snapshot_of_uncommitted_records_is_not_adopted() {
    guards(Rule::QuorumSnapshotCommitted, false, true, |rules| {
        let mut w = World::led_by(rules, 1);
        w.append(1);
        let snapshot = snapshot(&w, 1);
        w.step(1, |node, _, fx| node.snapshot_taken(snapshot, fx))
    });
}

#[test]
fn a_follower_that_needs_deleted_records_installs_the_snapshot_and_goes_on_from_there() {
    let mut w = World::led_by(Rules::all(), 1);
    let end = w.append(1);
    w.catch_up(2, 1);
    let snapshot = snapshot(&w, 1);
    assert!(w.step(1, |node, _, fx| node.snapshot_taken(snapshot.clone(), fx)));
    w.step(1, |node, _, _| node.deleted_below(end));
    assert_eq!(w.exchange(3, 1).answer, Ok(QuorumReply::Snapshot(snapshot.end)));
    w.exchange(3, 1);
    assert_eq!((w.nodes[&3].log().snapshot(), w.nodes[&3].high_watermark()), (Some(&snapshot), end));
    w.append(1);
    w.catch_up(3, 1);
    assert_eq!(w.end(3), w.end(1));
}
