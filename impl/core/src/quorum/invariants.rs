//! What is true of a member of the quorum between any two steps.

use bellwether_trace::QuorumRole;

use super::Quorum;
use crate::invariants::first_broken;

impl Quorum {
    /// An invariant that does not hold, if there is one.
    #[doc(hidden)]
    pub fn broken_invariant(&self) -> Option<&'static str> {
        let (end, leads) = (self.log.end(), self.role == QuorumRole::Leader);
        first_broken([
            (self.log.start <= self.high_watermark, "only committed records are in a snapshot"),
            (self.high_watermark <= end.offset, "the high watermark is within the log"),
            (self.log.flushed <= end.offset, "no more is flushed than was written"),
            (end.epoch <= self.election.epoch, "no record has a later epoch than the node"),
            (self.stored.epoch <= self.election.epoch, "the node's epoch does not go back"),
            (!leads || self.election.leader == Some(self.config.me.id), "a leader has won its epoch"),
        ])
    }
}
