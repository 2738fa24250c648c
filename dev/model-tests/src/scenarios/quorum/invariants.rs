//! Scenarios in which machines with all rules break an invariant, because disks or messages fail in ways that the protocol
//! does not allow for.

use bellwether_core::QuorumReply;
use bellwether_trace::{Invariant, NodeId};
use bytes::Bytes;

use super::{Controllers, Scenario};

/// The oracle rejects each scenario, and names its invariant.
pub const INVARIANT_SCENARIOS: &[(Invariant, Scenario)] = &[
    (Invariant::QuorumElectionSafety, majority_forgets_an_election),
    (Invariant::QuorumLeaderCompleteness, voter_forgets_a_commit),
    (Invariant::QuorumLeaderCompleteness, deposed_leader_counts_a_lost_disk),
    (Invariant::QuorumLogMatching, foreign_log),
    (Invariant::QuorumCommittedStays, false_high_watermark),
    (Invariant::QuorumCommittedDurable, disk_loses_flushed_records),
];

/// A voter of a static quorum restarts with an empty disk, which the other voters cannot detect.
fn forget(c: &mut Controllers, id: NodeId) {
    let voters = c.node(id).disk.voters.clone();
    c.wipe(id);
    c.node(id).disk.voters = voters;
    c.start(id);
}

fn majority_forgets_an_election(c: &mut Controllers) {
    c.form(3, false);
    forget(c, 2);
    forget(c, 3);
    c.elect(2, &[3]);
}

fn voter_forgets_a_commit(c: &mut Controllers) {
    c.form(3, false);
    c.decide(1);
    c.replicate(1, &[2]);
    forget(c, 2);
    c.elect(3, &[2]);
}

fn deposed_leader_counts_a_lost_disk(c: &mut Controllers) {
    c.form(3, false);
    c.decide(1);
    c.exchange(2, 1);
    let late = c.ask(2, 1).expect("a follower fetches");
    forget(c, 2);
    c.elect(3, &[2]);
    c.handle(late);
}

fn foreign_log(c: &mut Controllers) {
    c.form(3, false);
    let mut other = Controllers::after(c.rules, |other| other.form(4, false));
    c.node(4).disk = std::mem::take(&mut other.node(4).disk);
    c.start(4);
}

fn false_high_watermark(c: &mut Controllers) {
    c.form(5, false);
    c.decide(1);
    c.exchange(2, 1);
    c.forge(2, 1, QuorumReply::Records { records: Bytes::new(), high_watermark: i64::MAX });
}

fn disk_loses_flushed_records(c: &mut Controllers) {
    c.form(3, false);
    c.node(2).disk.truncate(0);
    c.start(2);
}
