//! Observers, and changes of the voters (KIP-853).

use super::*;

fn change(w: &mut World, leader: NodeId, change: &VoterChange) -> Result<(), ResponseError> {
    w.step(leader, |node, now, fx| node.change_voters(now, change, fx)).map_err(|(error, _)| error)
}

fn add_observer() -> VoterChange {
    VoterChange::Add(key(OBSERVER), endpoints(OBSERVER))
}

fn remove(id: NodeId) -> VoterChange {
    VoterChange::Remove(key(id))
}

#[test]
fn an_observer_copies_the_log_but_neither_commits_nor_stands_for_election() {
    let mut w = World::led_by(Rules::all(), 1);
    w.append(1);
    w.catch_up(OBSERVER, 1);
    assert_eq!((w.end(OBSERVER), w.uncommitted(1)), (w.end(1), 1));
    w.time_out(OBSERVER);
    assert_eq!(w.role(OBSERVER), Follower);
}

/// KAFKA-17332.
#[test]
fn an_observer_does_not_fetch_before_it_has_flushed() {
    guards(Rule::QuorumObserverFlushes, false, true, |rules| {
        let mut w = World::led_by(rules, 1);
        w.catch_up(OBSERVER, 1);
        w.stall_disk(OBSERVER);
        w.append(1);
        w.exchange(OBSERVER, 1);
        w.next_call(OBSERVER, 1).is_some()
    });
}

#[test]
fn an_observer_is_added_only_once_it_has_caught_up() {
    let mut w = World::led_by(Rules::all(), 1);
    assert_eq!(change(&mut w, 1, &add_observer()), Err(RequestTimedOut));
    w.catch_up(OBSERVER, 1);
    assert_eq!(change(&mut w, 1, &add_observer()), Ok(()));
}

#[test]
fn the_addition_of_a_voter_is_committed_by_a_majority_of_the_new_voters() {
    let mut w = World::led_by(Rules::all(), 1);
    w.catch_up(OBSERVER, 1);
    change(&mut w, 1, &add_observer()).unwrap();
    w.catch_up(2, 1);
    assert_eq!(w.uncommitted(1), 1, "two of four voters are no majority");
    w.catch_up(OBSERVER, 1);
    assert_eq!(w.uncommitted(1), 0);
}

#[test]
fn a_second_change_waits_until_the_first_is_committed() {
    guards(Rule::QuorumOneChange, Err(RequestTimedOut), Ok(()), |rules| {
        let mut w = World::led_by(rules, 1);
        change(&mut w, 1, &remove(3)).unwrap();
        change(&mut w, 1, &remove(2))
    });
}

#[test]
fn a_new_leader_changes_no_voters_before_it_has_committed_a_record() {
    guards(Rule::QuorumChangeAfterOwnEpoch, Err(RequestTimedOut), Ok(()), |rules| {
        let mut w = World::led_by(rules, 1);
        w.elect(2, 3);
        change(&mut w, 2, &remove(1))
    });
}

/// KAFKA-16530, KAFKA-16531.
#[test]
fn a_leader_that_removes_itself_does_not_count_itself_and_resigns_after_the_commit() {
    guards(Rule::QuorumCountVotersOnly, [Leader, Resigned], [Resigned, Resigned], |rules| {
        let mut w = World::led_by(rules, 1);
        change(&mut w, 1, &remove(1)).unwrap();
        [2, 3].map(|follower| {
            w.catch_up(follower, 1);
            w.role(1)
        })
    });
}

#[test]
fn a_voter_stands_for_election_until_it_knows_that_its_removal_is_committed() {
    guards(Rule::QuorumRemovedStands, Prospective, Unattached, |rules| {
        let mut w = World::led_by(rules, 1);
        change(&mut w, 1, &remove(1)).unwrap();
        w.time_out(1);
        assert_eq!(w.role(1), Resigned);
        w.time_out(1);
        w.role(1)
    });
}

#[test]
fn a_voter_with_a_new_disk_that_is_elected_still_asks_to_join() {
    let mut w = World::new(Rules::all());
    w.voters = (1..=3).map(|id| (ReplicaKey { id, directory: 0 }, endpoints(id))).collect();
    (1..=3).for_each(|id| w.restart(id));
    w.time_out(1);
    w.elect(1, 2);
    [2, 3].into_iter().for_each(|id| w.catch_up(id, 1));
    w.step(1, |node, now, fx| node.make_dynamic(now, false, fx)).unwrap();
    [2, 3].into_iter().for_each(|id| w.catch_up(id, 1));
    // Node 3 has copied the log to its new disk, and does not know yet that the upgrade is committed.
    w.restart(3);
    let config = &mut w.nodes.get_mut(&3).unwrap().config;
    (config.me.directory, config.joins) = (999, true);
    (1..=3).for_each(|id| w.time_out(id));
    // It needs the pre-votes and the votes of both others, because its own do not count.
    for voter in [1, 2, 1, 2] {
        assert_eq!(w.exchange(3, voter).answer, Ok(QuorumReply::Vote(true)));
    }
    assert_eq!((w.role(3), w.nodes[&3].config.joins), (Leader, true));
}

#[test]
fn a_change_of_the_voters_that_is_truncated_is_undone() {
    let mut w = World::led_by(Rules::all(), 1);
    change(&mut w, 1, &remove(3)).unwrap();
    assert_eq!(w.nodes[&1].log().voters().count(), 2);
    w.elect(2, 3);
    w.catch_up(1, 2);
    assert_eq!(w.nodes[&1].log().voters(), &w.voters);
}
