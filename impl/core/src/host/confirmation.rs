//! One round in which a partition's leader confirms that it had no successor when the round began.
//!
//! Either of two conditions is enough. Neither needs a write, a clock or an active controller.
//!
//! - **No replica that could have been elected knows a later leader epoch.** A successor knows its own epoch. After a
//!   restart, a replica has no epoch until it has caught up with the metadata (`registration.catch-up`).
//! - **A majority of the quorum's voters have no metadata record that this broker lacks**, and the broker's metadata
//!   still has its leader epoch. An election counts only once a majority has its record, and any two majorities share a
//!   voter. That also holds across one change of the voters, and the next change waits for the commit of the first.
//!
//! The first condition can be met while the controllers are down, and the second while a follower is.

use std::collections::{BTreeMap, BTreeSet};

use bellwether_trace::{NodeId, ReplicaKey};
use bellwether_wire::ResponseError;

use crate::{Quorum, Voters};

/// The responses of one round. It begins with [`Partition::begin_confirmation`](crate::Partition::begin_confirmation).
#[derive(Debug)]
pub struct Confirmation {
    leader_epoch: i32,
    /// The replicas that could have been elected, and have not confirmed the epoch.
    unconfirmed: BTreeSet<NodeId>,
    /// A replica knows a later epoch.
    is_deposed: bool,
    /// The shortest log that each controller has reported.
    logs: BTreeMap<NodeId, ControllerLogEnd>,
}

/// How a round ends.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum RoundOutcome {
    /// There was no successor when the round began.
    Confirmed,
    /// The leader epoch is over.
    Deposed,
}

/// What a controller reports of its copy of the metadata log.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ControllerLogEnd {
    controller: ReplicaKey,
    /// The offset after the last record, committed or not.
    end: i64,
    /// The size of the quorum, if it is static and this controller is a voter. Otherwise 0. The log does not name such
    /// voters, and a broker's configuration may list only some of them.
    static_voters: u32,
}

impl ControllerLogEnd {
    /// This controller's report.
    pub fn of(quorum: &Quorum) -> ControllerLogEnd {
        let controller = quorum.config().me;
        let voters = quorum.log().voters();
        let is_static_voter = !voters.is_dynamic() && voters.key(controller.id).is_some();
        let static_voters = if is_static_voter { voters.keys().count() as u32 } else { 0 };
        ControllerLogEnd { controller, end: quorum.log().end().offset, static_voters }
    }

    /// The offset after the last record, committed or not.
    pub fn offset(&self) -> i64 {
        self.end
    }

    /// The fields in order, big-endian.
    pub fn encode(&self) -> Vec<u8> {
        let ReplicaKey { id, directory } = self.controller;
        [&id.to_be_bytes()[..], &directory.to_be_bytes(), &self.end.to_be_bytes(), &self.static_voters.to_be_bytes()]
            .concat()
    }

    /// `None` if the report is too short. A later release may append more.
    pub fn decode(bytes: &[u8]) -> Option<ControllerLogEnd> {
        let (id, rest) = bytes.split_first_chunk()?;
        let (directory, rest) = rest.split_first_chunk()?;
        let (end, rest) = rest.split_first_chunk()?;
        Some(ControllerLogEnd {
            controller: ReplicaKey { id: NodeId::from_be_bytes(*id), directory: u128::from_be_bytes(*directory) },
            end: i64::from_be_bytes(*end),
            static_voters: u32::from_be_bytes(*rest.first_chunk()?),
        })
    }
}

impl Confirmation {
    pub(crate) fn new(leader_epoch: i32, electable: BTreeSet<NodeId>) -> Confirmation {
        Confirmation { leader_epoch, unconfirmed: electable, is_deposed: false, logs: BTreeMap::new() }
    }

    /// The replicas whose confirmation is missing.
    pub fn unconfirmed(&self) -> &BTreeSet<NodeId> {
        &self.unconfirmed
    }

    /// The current leader epoch to name in OffsetForLeaderEpoch. It is the successor's, because a follower's response
    /// to the leader's own epoch is the same as that of a broker that knows nothing of the partition.
    pub fn epoch_to_ask(&self) -> i32 {
        self.leader_epoch.saturating_add(1)
    }

    /// Notes the error in a replica's response to OffsetForLeaderEpoch.
    pub fn replica_responded(&mut self, replica: NodeId, error: Option<ResponseError>) {
        match error {
            Some(ResponseError::UnknownLeaderEpoch) => _ = self.unconfirmed.remove(&replica),
            None | Some(ResponseError::FencedLeaderEpoch) => self.is_deposed = true,
            // The replica follows the successor, or is removed, offline or starting. It may have led before that.
            Some(_) => {}
        }
    }

    /// Notes a controller's report.
    pub fn controller_responded(&mut self, log: ControllerLogEnd) {
        // Every report of this round is valid. The shortest counts, so that a busy log cannot stay ahead of the broker.
        let is_shortest = self.logs.get(&log.controller.id).is_none_or(|earlier| log.end < earlier.end);
        // A controller with an empty log may have lost its disk.
        if is_shortest && log.end > 0 {
            self.logs.insert(log.controller.id, log);
        }
    }

    /// The outcome, if it is known. The broker has applied the metadata records below the offset `applied`, which name
    /// these `voters`. `leader_epoch` is the partition's at that offset or a later one, and `None` if it is deleted.
    pub fn outcome(&self, applied: i64, voters: &Voters, leader_epoch: Option<i32>) -> Option<RoundOutcome> {
        if self.is_deposed || leader_epoch != Some(self.leader_epoch) {
            return Some(RoundOutcome::Deposed);
        }
        (self.unconfirmed.is_empty() || self.has_all_committed(applied, voters)).then_some(RoundOutcome::Confirmed)
    }

    /// Whether the broker has every metadata record that was committed when the round began.
    fn has_all_committed(&self, applied: i64, voters: &Voters) -> bool {
        let not_ahead = self.logs.values().filter(|log| log.end <= applied);
        if voters.is_dynamic() {
            let agreeing = not_ahead.filter(|log| voters.key(log.controller.id) == Some(log.controller));
            return agreeing.count() > voters.keys().count() / 2;
        }
        let size = self.logs.values().map(|log| log.static_voters as usize).max().unwrap_or(0);
        not_ahead.filter(|log| log.static_voters > 0).count() > size / 2
    }
}

#[cfg(test)]
mod tests {
    use super::RoundOutcome::*;
    use super::*;

    const EPOCH: i32 = 7;
    const APPLIED: i64 = 100;

    fn round() -> Confirmation {
        Confirmation::new(EPOCH, BTreeSet::from([2, 3]))
    }

    fn outcome(round: &Confirmation) -> Option<RoundOutcome> {
        round.outcome(APPLIED, &Voters::default(), Some(EPOCH))
    }

    fn one_of_three(id: NodeId, end: i64) -> ControllerLogEnd {
        ControllerLogEnd { controller: ReplicaKey { id, directory: 9 }, end, static_voters: 3 }
    }

    #[test]
    fn every_electable_replica_must_confirm() {
        let mut round = round();
        round.replica_responded(2, Some(ResponseError::UnknownLeaderEpoch));
        round.replica_responded(3, Some(ResponseError::NotLeaderOrFollower));
        assert_eq!(outcome(&round), None);
        round.replica_responded(3, Some(ResponseError::UnknownLeaderEpoch));
        assert_eq!(outcome(&round), Some(Confirmed));
    }

    #[test]
    fn a_replica_with_a_later_epoch_ends_the_round() {
        for error in [None, Some(ResponseError::FencedLeaderEpoch)] {
            let mut round = round();
            round.replica_responded(2, error);
            assert_eq!(outcome(&round), Some(Deposed));
        }
    }

    #[test]
    fn a_majority_of_voters_counts_once_the_broker_has_their_records() {
        let mut round = round();
        round.controller_responded(one_of_three(1, APPLIED));
        round.controller_responded(one_of_three(2, APPLIED + 1));
        round.controller_responded(one_of_three(2, APPLIED + 2));
        assert_eq!(outcome(&round), None);
        assert_eq!(round.outcome(APPLIED + 1, &Voters::default(), Some(EPOCH)), Some(Confirmed));
        assert_eq!(round.outcome(APPLIED + 1, &Voters::default(), Some(EPOCH + 1)), Some(Deposed));
    }

    #[test]
    fn repeated_reports_empty_logs_and_observers_make_no_majority() {
        let mut round = round();
        round.controller_responded(one_of_three(1, APPLIED));
        round.controller_responded(one_of_three(1, APPLIED));
        round.controller_responded(one_of_three(2, 0));
        round.controller_responded(ControllerLogEnd { static_voters: 0, ..one_of_three(4, APPLIED) });
        assert_eq!(outcome(&round), None);
    }

    #[test]
    fn a_voter_of_a_dynamic_quorum_counts_only_with_its_directory() {
        let voters: Voters = (1..=3).map(|id| (ReplicaKey { id, directory: 9 }, Default::default())).collect();
        let report = |id, directory| ControllerLogEnd {
            controller: ReplicaKey { id, directory },
            end: APPLIED,
            static_voters: 0,
        };
        let mut round = round();
        round.controller_responded(report(1, 9));
        round.controller_responded(report(2, 8));
        assert_eq!(round.outcome(APPLIED, &voters, Some(EPOCH)), None);
        round.controller_responded(report(3, 9));
        assert_eq!(round.outcome(APPLIED, &voters, Some(EPOCH)), Some(Confirmed));
    }

    #[test]
    fn a_report_survives_its_encoding_and_a_short_one_is_ignored() {
        let report = one_of_three(2, 1 << 40);
        assert_eq!(ControllerLogEnd::decode(&report.encode()), Some(report));
        assert_eq!(ControllerLogEnd::decode(&report.encode()[1..]), None);
    }
}
