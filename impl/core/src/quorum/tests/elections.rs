//! Pre-votes, votes, restarts and resignations.

use super::*;

const GRANTED: Reply = Ok(QuorumReply::Vote(true));
const REFUSED: Reply = Ok(QuorumReply::Vote(false));

#[test]
fn the_only_voter_leads_and_commits_as_soon_as_it_starts() {
    let w = World::started(Rules::all(), &[1]);
    assert_eq!((w.role_and_epoch(1), w.end(1).epoch, w.uncommitted(1)), ((Leader, 1), 1, 0));
}

#[test]
fn a_new_cluster_is_bootstrapped_without_a_timeout_only_if_every_voter_agrees() {
    let mut w = World::started(Rules::all(), &[1, 2, 3]);
    assert_eq!(w.exchange(1, 2).answer, GRANTED);
    assert_eq!(w.role(1), Prospective, "node 3 might have a log");
    w.exchange(1, 3);
    assert_eq!(w.role_and_epoch(1), (Candidate, 1));
}

#[test]
fn a_follower_that_times_out_does_not_raise_the_epoch_without_pre_votes() {
    guards(Rule::QuorumPreVote, (Prospective, 0), (Candidate, 1), |rules| {
        let mut w = World::led_by(rules, 1);
        w.time_out(3);
        (w.role(3), w.nodes[&3].election().epoch - w.nodes[&1].election().epoch)
    });
}

#[test]
fn pre_votes_are_refused_by_the_leader_and_by_a_follower_that_hears_from_it() {
    let mut w = World::led_by(Rules::all(), 1);
    let log = w.end(3);
    let pre_vote = |voter| QuorumVote { pre_vote: true, ..vote(3, voter, 1, log) };
    assert_eq!([w.ask_vote(pre_vote(1)), w.ask_vote(pre_vote(2))], [REFUSED, REFUSED]);
    w.time_out(2);
    assert_eq!(w.ask_vote(pre_vote(2)), GRANTED);
}

#[test]
fn a_candidate_leads_only_with_the_votes_of_a_majority() {
    guards(Rule::QuorumMajorityElects, Candidate, Leader, |rules| {
        let mut w = World::new(rules);
        w.time_out(2);
        w.exchange(2, 3);
        w.role(2)
    });
}

#[test]
fn a_late_pre_vote_does_not_count_as_a_vote() {
    guards(Rule::QuorumVoteRound, Candidate, Leader, |rules| {
        let mut w = World::new(rules);
        w.time_out(2);
        let late = w.send(2, 3);
        w.exchange(2, 1);
        w.deliver(2, &late);
        w.role(2)
    });
}

#[test]
fn a_voter_votes_for_one_candidate_in_an_epoch_and_may_repeat_that_vote() {
    guards(Rule::QuorumOneVote, [GRANTED, GRANTED, REFUSED], [GRANTED; 3], |rules| {
        let mut w = World::new(rules);
        [1, 1, 2].map(|candidate| w.ask_vote(vote(candidate, 3, 1, EMPTY)))
    });
}

#[test]
fn a_voter_refuses_a_candidate_with_a_shorter_log() {
    guards(Rule::QuorumVoteUpToDate, REFUSED, GRANTED, |rules| {
        let mut w = World::led_by(rules, 1);
        w.ask_vote(vote(2, 3, 2, LogEnd { epoch: 1, offset: w.end(3).offset - 1 }))
    });
}

#[test]
fn a_shorter_log_wins_the_vote_if_its_last_epoch_is_later() {
    let mut w = World::led_by(Rules::all(), 1);
    assert_eq!(w.ask_vote(vote(2, 3, 3, LogEnd { epoch: 2, offset: w.end(3).offset - 1 })), GRANTED);
}

#[test]
fn a_vote_survives_a_restart() {
    guards(Rule::QuorumVoteDurable, REFUSED, GRANTED, |rules| {
        let mut w = World::new(rules);
        assert_eq!(w.ask_vote(vote(1, 3, 1, EMPTY)), GRANTED);
        w.restart(3);
        w.ask_vote(vote(2, 3, 1, EMPTY))
    });
}

#[test]
fn a_candidate_asks_for_no_vote_before_its_own_is_on_disk() {
    let mut w = World::new(Rules::all());
    w.time_out(2);
    let (call, pre_vote) = w.send(2, 3);
    w.step(2, |node, now, fx| {
        node.on_response(now, &call, Some(&pre_vote), fx);
        assert_eq!((node.role(), node.calls(now).len()), (Candidate, 0));
    });
    assert_eq!(w.step(2, |node, now, _| node.calls(now).len()), 2);
}

#[test]
fn a_request_for_another_disk_of_the_voter_is_refused() {
    guards(Rule::QuorumDiskIdentity, Err(InvalidVoterKey), GRANTED, |rules| {
        let voter = ReplicaKey { id: 3, directory: 7 };
        World::new(rules).ask_vote(QuorumVote { voter, ..vote(1, 3, 1, EMPTY) })
    });
}

#[test]
fn a_request_from_an_earlier_or_an_implausibly_late_epoch_changes_nothing() {
    let mut w = World::new(Rules::all());
    assert_eq!(w.ask_vote(vote(1, 3, 2, EMPTY)), GRANTED);
    assert_eq!(w.ask_vote(vote(2, 3, 1, EMPTY)), Err(FencedLeaderEpoch));
    assert_eq!(w.ask_vote(vote(2, 3, 1_000_000, EMPTY)), Err(InvalidRequest));
    assert_eq!(w.nodes[&3].election(), Election { epoch: 2, leader: None, voted: Some(key(1)) });
}

/// KAFKA-10527.
#[test]
fn a_leader_that_restarts_does_not_lead_its_epoch_again() {
    guards(Rule::QuorumNeverLeadAgain, (Resigned, 1), (Leader, 1), |rules| {
        let mut w = World::led_by(rules, 2);
        w.restart(2);
        w.role_and_epoch(2)
    });
}

/// KAFKA-10661.
#[test]
fn a_leader_that_restarts_does_not_vote_in_the_epoch_that_it_led() {
    guards(Rule::QuorumVoteKept, REFUSED, GRANTED, |rules| {
        let mut w = World::new(rules);
        // The leader loses its first record, so that its log is no reason to refuse.
        w.stall_disk(2);
        w.elect(2, 1);
        w.restart(2);
        w.ask_vote(vote(3, 2, 1, EMPTY))
    });
}

/// KAFKA-15489.
#[test]
fn a_leader_resigns_when_no_majority_fetches() {
    guards(Rule::QuorumResignWithoutMajority, Resigned, Leader, |rules| {
        let mut w = World::led_by(rules, 1);
        // One follower is enough, for any length of time.
        for _ in 0..5 {
            w.now += 2_000;
            w.exchange(2, 1);
            w.step(1, Quorum::tick);
            assert_eq!(w.role(1), Leader);
        }
        w.now += 3_000;
        w.step(1, Quorum::tick);
        w.role(1)
    });
}

#[test]
fn a_leader_that_has_resigned_refuses_fetches() {
    guards(Rule::QuorumLeaderAnswers, Some(NotLeaderOrFollower), None, |rules| {
        let mut w = World::led_by(rules, 1);
        w.step(1, Quorum::stop);
        w.exchange(2, 1).answer.err()
    });
}

#[test]
fn a_leader_that_stops_hands_over_to_the_voter_with_the_longest_log() {
    let mut w = World::led_by(Rules::all(), 1);
    w.append(1);
    // Node 3 has neither the lowest id nor the latest fetch, so only its log can make it the first choice.
    w.catch_up(3, 1);
    w.exchange(2, 1);
    w.step(1, Quorum::stop);
    for id in [3, 2] {
        w.exchange(1, id);
        w.step(id, Quorum::tick);
    }
    assert_eq!([w.role(3), w.role(2)], [Prospective, Follower]);
    assert_eq!(w.exchange(3, 2).answer, GRANTED, "node 2 has not timed out, but knows that its leader is gone");
}

#[test]
fn a_leader_whose_disk_refuses_an_append_resigns() {
    let mut w = World::led_by(Rules::all(), 1);
    let before = w.end(1);
    w.stall_disk(1);
    w.append(1);
    w.step(1, |node, now, fx| node.refused(now, before.offset, fx));
    assert_eq!((w.role(1), w.end(1)), (Resigned, before));
}

#[test]
fn a_voter_whose_disk_has_just_refused_an_append_does_not_stand_for_its_longer_log() {
    let mut w = World::led_by(Rules::all(), 1);
    let end = w.end(1).offset;
    w.step(1, |node, now, fx| node.refused(now, end, fx));
    let from_a_shorter_log = QuorumVote { pre_vote: true, ..vote(2, 1, 1, EMPTY) };
    assert_ne!(w.ask_vote(from_a_shorter_log.clone()), GRANTED);
    assert_eq!(w.role(1), Resigned);

    w.now += w.nodes[&1].config().fetch_timeout;
    assert_ne!(w.ask_vote(from_a_shorter_log), GRANTED);
    assert_eq!(w.role(1), Prospective);
}

#[test]
fn a_successor_whose_disk_has_just_refused_an_append_does_not_stand_at_once() {
    let mut w = World::led_by(Rules::all(), 1);
    let end = w.end(3).offset;
    w.step(3, |node, now, fx| node.refused(now, end, fx));
    w.handle(3, &QuorumRequest::End(Leadership { epoch: 1, leader: Some(1), endpoint: None }, vec![key(3), key(2)]));
    w.step(3, Quorum::tick);
    assert_eq!(w.role(3), Follower);
}
