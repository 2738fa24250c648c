//! Bounds: the number of nodes, elections and records, and of each kind of disturbance.

use bellwether_trace::{Invariant, Kind};

use super::log::RECORDS;
use super::state::{LATE, NODES};
use crate::bound::fields;

/// The limits of an exploration. Requests and flushes are never limited, nor are rounds of pre-votes while an election is
/// left. The check of convergence holds as many further elections as it needs.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Bound {
    /// Number of voters at the start.
    pub voters: u32,
    /// Number of further controllers.
    pub observers: u32,
    /// Whether the voters have no directory ids, as with `controller.quorum.voters`.
    pub static_voters: bool,
    /// Whether elections start with pre-votes. Otherwise a voter may stand at any time, which takes fewer states.
    pub pre_vote: bool,
    /// Whether replicas fetch. Otherwise there are only elections.
    pub fetches: bool,
    /// Number of times that a node becomes a candidate, including the first.
    pub elections: u32,
    /// Number of decisions. Each leader's first record comes on top.
    pub records: u32,
    /// Number of voters that are added or removed.
    pub changes: u32,
    /// Number of snapshots taken.
    pub snapshots: u32,
    /// Number of leaders that resign although they are voters.
    pub resigns: u32,
    /// Number of crashes. Each loses any part of the unflushed tail, or a vote that is not stored yet.
    pub crashes: u32,
    /// Whether one node may lose its disk.
    pub wipe: bool,
    /// Number of answers that are lost. Any number of requests may be.
    pub lost: u32,
    /// Number of requests or answers that arrive late.
    pub late: u32,
    /// Number of nodes that stop for good.
    pub stops: u32,
    /// Number of links that fail for good in one direction.
    pub cuts: u32,
}

/// The minimal bound: three voters, none of which stands for election.
pub const NOTHING: Bound = Bound {
    voters: 3,
    observers: 0,
    static_voters: false,
    pre_vote: false,
    fetches: false,
    elections: 0,
    records: 0,
    changes: 0,
    snapshots: 0,
    resigns: 0,
    crashes: 0,
    wipe: false,
    lost: 0,
    late: 0,
    stops: 0,
    cuts: 0,
};

fields! {
    "voters" voters Count;
    "observers" observers Count;
    "static" static_voters Switch;
    "pre-vote" pre_vote Switch;
    "fetches" fetches Switch;
    "elections" elections Count;
    "records" records Count;
    "changes" changes Count;
    "snapshots" snapshots Count;
    "resigns" resigns Count;
    "crashes" crashes Count;
    "wipe" wipe Switch;
    "lost" lost Count;
    "late" late Count;
    "stops" stops Count;
    "cuts" cuts Count;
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
