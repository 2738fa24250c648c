//! One scenario for each rule of the quorum, in which a machine without that rule goes wrong.

use bellwether_core::QuorumReply;
use bellwether_trace::{LogEnd, NodeId, Rule};

use super::Controllers;

/// A scenario, run on [`Controllers`].
pub type Scenario = fn(&mut Controllers);

/// A scenario for each safety rule. If the machines lack the rule, the oracle rejects the scenario and names the rule.
pub const SCENARIOS: &[(Rule, Scenario)] = &[
    (Rule::QuorumPreVote, new_quorum),
    (Rule::QuorumOneVote, two_candidates),
    (Rule::QuorumVoteUpToDate, candidate_is_behind),
    (Rule::QuorumVoteDurable, new_quorum),
    (Rule::QuorumVoteKept, leader_restarts),
    (Rule::QuorumVoteRound, late_pre_vote),
    (Rule::QuorumMajorityElects, new_quorum),
    (Rule::QuorumNeverLeadAgain, leader_restarts),
    (Rule::QuorumDiskIdentity, voter_loses_its_disk),
    (Rule::QuorumLeaderAnswers, fetch_after_resignation),
    (Rule::QuorumFetchEpoch, late_fetch),
    (Rule::QuorumResponseEpoch, late_records),
    (Rule::QuorumDivergence, deposed_leader_has_more),
    (Rule::QuorumKeepCommitted, false_divergence),
    (Rule::QuorumFlushBeforeFetch, |c| slow_disk(c, 2, 2)),
    (Rule::QuorumFlushBeforeSend, |c| slow_disk(c, 1, 2)),
    (Rule::QuorumObserverFlushes, |c| slow_disk(c, 3, 3)),
    (Rule::QuorumMajorityCommits, new_quorum),
    (Rule::QuorumOwnEpochFirst, successor_inherits_a_decision),
    (Rule::QuorumCountVotersOnly, leader_removes_itself),
    (Rule::QuorumOneChange, two_removals),
    (Rule::QuorumChangeAfterOwnEpoch, new_leader_removes),
    (Rule::QuorumSnapshotCommitted, snapshot_before_commit),
    (Rule::QuorumActiveAfterReplay, new_quorum),
];

/// A scenario for each liveness rule. If the machines lack the rule, the scenario leaves a quorum that never
/// [converges](Controllers::converges).
pub const LIVENESS_SCENARIOS: &[(Rule, Scenario)] = &[
    (Rule::QuorumResignWithoutMajority, leader_keeps_one_follower),
    (Rule::QuorumRemovedStands, removed_leader_has_the_longest_log),
    (Rule::QuorumObserverTimesOut, leader_stops_during_an_addition),
    (Rule::QuorumObserverStands, observer_has_the_latest_log),
];

fn new_quorum(c: &mut Controllers) {
    c.form(3, false);
}

fn two_candidates(c: &mut Controllers) {
    c.boot(3, false);
    c.stand(1, &[3]);
    c.stand(2, &[3]);
    c.exchange(1, 3);
    c.exchange(2, 3);
}

fn candidate_is_behind(c: &mut Controllers) {
    new_quorum(c);
    c.decide(1);
    c.replicate(1, &[2]);
    c.elect(3, &[2]);
}

fn leader_restarts(c: &mut Controllers) {
    new_quorum(c);
    c.start(1);
}

fn late_pre_vote(c: &mut Controllers) {
    c.boot(3, false);
    c.prospect(2);
    let late = c.hold(2, 3);
    c.exchange(2, 1);
    c.release(late);
}

fn voter_loses_its_disk(c: &mut Controllers) {
    c.form(3, true);
    c.start_empty(3);
    c.decide(1);
    c.replicate(1, &[3]);
    c.elect(2, &[3]);
}

fn fetch_after_resignation(c: &mut Controllers) {
    new_quorum(c);
    c.time_out(1);
    c.exchange(2, 1);
}

fn late_fetch(c: &mut Controllers) {
    new_quorum(c);
    c.elect(1, &[3]);
    c.exchange(2, 1);
}

fn late_records(c: &mut Controllers) {
    new_quorum(c);
    c.decide(1);
    let late = c.hold(2, 1);
    c.elect(3, &[2]);
    c.release(late);
}

fn deposed_leader_has_more(c: &mut Controllers) {
    new_quorum(c);
    c.decide(1);
    c.elect(2, &[3]);
    c.exchange(2, 1);
    c.replicate(2, &[1]);
}

/// No correct leader gives this response, so the scenario makes it up.
fn false_divergence(c: &mut Controllers) {
    new_quorum(c);
    c.forge(2, 1, QuorumReply::Diverging(LogEnd::default()));
}

/// Node 1 leads, node 2 votes, and node 3 observes. One of them does not flush.
fn slow_disk(c: &mut Controllers, slow: NodeId, follower: NodeId) {
    c.form(2, true);
    c.start_empty(3);
    c.node(slow).lazy = true;
    c.decide(1);
    c.replicate(1, &[follower]);
}

fn successor_inherits_a_decision(c: &mut Controllers) {
    new_quorum(c);
    c.decide(1);
    c.exchange(2, 1);
    c.exchange(3, 1);
    c.elect(2, &[3]);
    c.replicate(2, &[3]);
}

fn leader_removes_itself(c: &mut Controllers) {
    c.form(3, true);
    c.remove(1, 1);
    c.replicate(1, &[2]);
}

fn two_removals(c: &mut Controllers) {
    c.form(3, true);
    c.remove(1, 2);
    c.remove(1, 3);
}

fn new_leader_removes(c: &mut Controllers) {
    c.form(3, true);
    c.elect(2, &[3]);
    c.remove(2, 1);
}

fn snapshot_before_commit(c: &mut Controllers) {
    new_quorum(c);
    c.decide(1);
    c.snapshot(1);
}

/// Nodes 2, 3 and 4 are a majority, but node 2 refuses pre-votes for as long as node 1 responds to its fetches.
fn leader_keeps_one_follower(c: &mut Controllers) {
    c.form(4, false);
    c.cuts.extend([(1, 3), (3, 1), (1, 4), (4, 1)]);
}

/// Node 2 does not know that it is the only voter, and node 1 refuses to vote for node 2, whose log is shorter.
fn removed_leader_has_the_longest_log(c: &mut Controllers) {
    c.form(2, true);
    c.remove(1, 1);
    c.start(1);
}

/// Node 1 leads nodes 2 and 3, and has appended the addition of node 4, which no other node has.
fn addition(c: &mut Controllers) {
    c.form(3, true);
    c.start_empty(4);
    c.replicate(1, &[2, 3, 4]);
    c.add(1, 4);
}

fn isolate(c: &mut Controllers, node: NodeId) {
    c.cuts.extend((1..=4).filter(|other| *other != node).flat_map(|other| [(node, other), (other, node)]));
}

/// Node 2 needs the pre-vote of node 4, which last heard from node 1. Node 3 has an older log than node 2.
fn leader_stops_during_an_addition(c: &mut Controllers) {
    addition(c);
    c.replicate(1, &[2]);
    isolate(c, 1);
}

/// Node 3 needs the vote of node 1, which needs the vote of node 4. Each has an older log than the next.
fn observer_has_the_latest_log(c: &mut Controllers) {
    addition(c);
    c.elect(2, &[3]);
    c.time_out(4);
    c.replicate(2, &[4]);
    isolate(c, 2);
}
