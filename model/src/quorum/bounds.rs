//! Bounds: the number of nodes, elections and records, and of each kind of fault.

use bellwether_trace::{Invariant, Kind};

use super::log::RECORDS;
use super::state::{LATE, NODES};
use crate::bound::declare_bound;

declare_bound! {
    /// The limits of an exploration. Requests and flushes are never limited. Rounds of pre-votes are not limited
    /// either, as long as the bound allows another election. The convergence check holds as many further elections as
    /// it needs.
    pub struct Bound;
    /// The minimal bound: three voters, none of which stands for election.
    pub const NOTHING;

    "voters" voters: u32 = 3, "voters at the start", size(3);
    "observers" observers: u32 = 0, "further controllers, which can become voters";
    "static" static_voters: bool = false, "the voters have no directory ids, as with controller.quorum.voters";
    /// Without pre-votes a voter may become a candidate at any time, which takes fewer states.
    "pre-vote" pre_vote: bool = false, "elections begin with pre-votes (KIP-996); recovery always uses pre-votes";
    "fetches" fetches: bool = false, "replicas fetch; otherwise there are only elections";
    "elections" elections: u32 = 0, "times that a node becomes a candidate, including the first";
    /// The record with which each leader starts its epoch does not count.
    "records" records: u32 = 0, "metadata records (decisions) that active controllers append";
    "changes" changes: u32 = 0, "voters that are added or removed", fault("changes of voters");
    "snapshots" snapshots: u32 = 0, "snapshots that nodes take";
    "resigns" resigns: u32 = 0, "leaders that resign although they are voters", fault("resignations");
    /// A crash loses any part of the log's unflushed tail, or a vote that is not on disk yet.
    "crashes" crashes: u32 = 0, "nodes that crash, lose any unflushed records, and restart", fault("crashes");
    "wipe" wipe: bool = false, "one node may lose its disk", fault("lost disks");
    "lost" lost: u32 = 0, "responses that are lost; lost requests are not limited", fault("lost responses");
    "late" late: u32 = 0, "requests or responses that arrive late", fault("late messages");
    "stops" stops: u32 = 0, "nodes that stop for good", fault("nodes that stop for good");
    "cuts" cuts: u32 = 0, "links that fail for good in one direction", fault("cut links");
}

/// Room in a log for the leaders that recovery elects.
const SPARE_RECORDS: usize = 4;

impl Bound {
    /// Checks that every state within the bound fits its packed form, with room for recovery.
    pub fn check(&self) -> Result<(), String> {
        if self.voters == 0 || (self.voters + self.observers) as usize > NODES {
            Err(format!("voters: at least 1, and at most {NODES} with the observers"))
        } else if self.elections > 4 {
            Err("elections: at most 4".to_owned())
        } else if (self.elections + self.records + self.changes) as usize > RECORDS - SPARE_RECORDS {
            Err(format!("elections + records + changes: at most {}", RECORDS - SPARE_RECORDS))
        } else if self.late as usize > LATE {
            Err(format!("late: at most {LATE}"))
        } else if [self.snapshots, self.crashes, self.lost].iter().any(|n| *n > 15) {
            Err("snapshots, crashes, lost: at most 15".to_owned())
        } else if self.static_voters && self.changes > 0 {
            Err("changes: static voters cannot change".to_owned())
        } else {
            Ok(())
        }
    }

    /// The properties that are meaningful within this bound: every `always`, and each `sometimes` that can be expected.
    pub fn properties(&self) -> Vec<Invariant> {
        let three = self.fetches && self.voters >= 3;
        let failover = three && self.elections > 1;
        let applies = |i: &Invariant| match i {
            _ if i.kind() == Kind::Always => true,
            Invariant::QuorumTwoControllers | Invariant::QuorumDecisionLost | Invariant::QuorumDecisionSurvives => {
                failover && self.records > 0
            }
            Invariant::QuorumSnapshotInstalled => three && self.elections > 0 && self.snapshots > 0,
            Invariant::QuorumNewVoterLeads => {
                self.fetches && self.elections > 1 && self.observers > 0 && self.changes > 0
            }
            Invariant::QuorumStaticLoses => failover && self.static_voters && self.wipe,
            _ => false,
        };
        Invariant::ALL.iter().copied().filter(|i| i.model() == super::NAME && applies(i)).collect()
    }
}
