//! What is true of a member of the quorum between any two steps.

use bellwether_trace::{Election, QuorumRole};

use super::Quorum;
use crate::invariants::{CHECKED, first_broken};

impl Quorum {
    /// An invariant that does not hold, if there is one.
    pub fn broken_invariant(&self) -> Option<&'static str> {
        let (end, leads) = (self.log.end(), self.role == QuorumRole::Leader);
        let (Election { leader, voted, .. }, me) = (self.election, self.config.me);
        let snapshot = self.log.snapshot().map_or(0, |snapshot| snapshot.end.offset);
        let mut others = self.round.replicas.iter().take(CHECKED);
        first_broken([
            (self.log.start <= snapshot, "the snapshot has the records that are deleted"),
            (snapshot <= self.high_watermark, "only committed records are in a snapshot"),
            (self.log.keeps_invariant(), "epochs and changes of the voters are in the order of the log"),
            (self.role != QuorumRole::Follower || leader.is_some_and(|id| id != me.id), "a follower has a leader"),
            (self.role != QuorumRole::Candidate || voted == Some(me), "a candidate has its own vote"),
            (self.role != QuorumRole::Resigned || leader == Some(me.id), "only the leader of an epoch resigns"),
            (self.role != QuorumRole::Unattached || leader.is_none(), "a node follows the leader that it knows"),
            (leads || self.round.replicas.is_empty(), "only a leader tracks others"),
            (
                others.all(|(id, known)| *id == known.replica.id && *id != me.id && known.replica.directory != 0),
                "a leader tracks only other controllers",
            ),
            (self.high_watermark <= end.offset, "the high watermark is within the log"),
            (self.log.flushed <= end.offset, "no more is flushed than was written"),
            (end.epoch <= self.election.epoch, "no record has a later epoch than the node"),
            (self.stored.epoch <= self.election.epoch, "the node's epoch does not go back"),
            (!leads || self.election.leader == Some(self.config.me.id), "a leader has won its epoch"),
        ])
    }
}
