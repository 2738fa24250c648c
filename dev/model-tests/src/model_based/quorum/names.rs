//! The names that the model's nodes, disks and offsets have in traces and in the core.

use bellwether_model::quorum::log::{Log, Voters};
use bellwether_model::quorum::state::GONE;
use bellwether_model::quorum::{Bound, State};
use bellwether_model::set::Set;
use bellwether_trace::{Election, LogEnd, NodeId, ReplicaKey};

/// The names within a bound.
#[derive(Clone, Copy)]
pub(super) struct Names(pub Bound);

pub(super) fn id(node: u8) -> NodeId {
    NodeId::from(node) + 1
}

fn key(node: u8, new_disk: bool) -> ReplicaKey {
    ReplicaKey { id: id(node), directory: u128::from(node) + if new_disk { 101 } else { 1 } }
}

/// A node with the disk that it has in this state.
pub(super) fn replica(state: &State, node: u8) -> ReplicaKey {
    key(node, state.node(node).new_disk)
}

pub(super) fn election(state: &State, node: u8) -> Election {
    let standing = state.node(node).standing;
    let voted = standing.voted.and_then(|candidate| match candidate {
        GONE => (0..GONE).find(|n| state.node(*n).new_disk).map(|wiped| key(wiped, false)),
        _ => Some(replica(state, candidate)),
    });
    Election { epoch: standing.epoch, leader: standing.leader.map(id), voted }
}

impl Names {
    pub fn nodes(self) -> std::ops::Range<u8> {
        0..(self.0.voters + self.0.observers) as u8
    }

    /// The offset after this many of the model's records. Each is a batch of one record, except the first batch of a
    /// dynamic quorum, which also has `kraft.version` and the voters.
    pub fn offset(self, records: impl Into<i64>) -> i64 {
        let records = records.into();
        records + if records > 0 && !self.0.static_voters { 2 } else { 0 }
    }

    pub fn end(self, end: LogEnd) -> LogEnd {
        LogEnd { offset: self.offset(end.offset), ..end }
    }

    /// The end of the first `records` records of a log.
    pub fn prefix(self, log: &Log, records: u8) -> LogEnd {
        self.end(log.prefix(records).log_end())
    }

    /// The voters according to a log.
    pub fn voters(self, log: &Log) -> Voters {
        let first = Voters { nodes: Set::all(self.0.voters as usize), new_disk: false };
        log.changes().next().map_or(first, |(_, voters)| voters)
    }

    /// A voter's key in a list of voters. `new_disk` says whether that list names the new disk of a node that lost its
    /// old one.
    pub fn voter(self, state: &State, node: u8, new_disk: bool) -> ReplicaKey {
        let key = key(node, new_disk && state.node(node).new_disk);
        ReplicaKey { directory: if self.0.static_voters { 0 } else { key.directory }, ..key }
    }

    pub fn keys(self, state: &State, voters: Voters) -> Vec<ReplicaKey> {
        voters.nodes.iter().map(|node| self.voter(state, node, voters.new_disk)).collect()
    }

    /// Whether a node, with the disk that it has, is a voter according to this log.
    pub fn is_voter(self, state: &State, node: u8, log: &Log) -> bool {
        let voters = self.voters(log);
        let same_disk = self.0.static_voters || voters.new_disk || !state.node(node).new_disk;
        voters.nodes.contains(node) && same_disk
    }
}
