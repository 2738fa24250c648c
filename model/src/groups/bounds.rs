//! Bounds: the number of members, partitions and records, and of each kind of fault.

use bellwether_trace::{Invariant, Kind};

use super::action::{Config, Rules};
use super::state::{MEMBERS, PARTITIONS};
use crate::bound::fields;

/// The limits of an exploration. Recovery steps are never limited: heartbeats, rejoining, commits, the end of a
/// failover.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Bound {
    /// KIP-848 instead of the classic protocol.
    pub consumer: bool,
    /// Number of clients, each with its own member id: at most 3.
    pub members: u32,
    /// Number of clients, from the first on, that share one instance id (KIP-345): 0 or 2, as if a process was started
    /// twice.
    pub instances: u32,
    /// Number of partitions, each in its own topic: 1 or 2.
    pub partitions: u32,
    /// Records in each partition: at most 2. With 0, offsets and processing are left out.
    pub records: u32,
    /// Clients commit before processing, instead of after.
    pub commit_first: bool,
    /// Clients finish started work on a partition before they revoke it: they commit what they have processed, and
    /// process what they have committed.
    pub orderly: bool,
    /// Maximum number of appended but uncommitted batches of the coordinator: 1 or 2. Requests that need another one
    /// wait.
    pub uncommitted: u32,
    /// Number of times that a client decides to join.
    pub joins: u32,
    /// Number of times that a client leaves.
    pub leaves: u32,
    /// Number of times that a client stops for good, without notice.
    pub crashes: u32,
    /// Number of sessions of live clients that expire, or rebalance timeouts of KIP-848.
    pub expiries: u32,
    /// Classic: number of rebalance timeouts.
    pub timeouts: u32,
    /// Number of coordinator failovers.
    pub failovers: u32,
    /// Number of lost responses.
    pub lost: u32,
    /// Number of requests that arrive after their client has given them up.
    pub late: u32,
    /// Number of times that offsets expire.
    pub retention: u32,
}

/// The minimal bound: two KIP-848 clients that never join.
pub const NOTHING: Bound = Bound {
    consumer: true,
    members: 2,
    instances: 0,
    partitions: 2,
    records: 0,
    commit_first: false,
    orderly: false,
    uncommitted: 1,
    joins: 0,
    leaves: 0,
    crashes: 0,
    expiries: 0,
    timeouts: 0,
    failovers: 0,
    lost: 0,
    late: 0,
    retention: 0,
};

fields! {
    "consumer" consumer Switch;
    "members" members Count;
    "instances" instances Count;
    "partitions" partitions Count;
    "records" records Count;
    "commit-first" commit_first Switch;
    "orderly" orderly Switch;
    "uncommitted" uncommitted Count;
    "joins" joins Count;
    "leaves" leaves Count;
    "crashes" crashes Count;
    "expiries" expiries Count;
    "timeouts" timeouts Count;
    "failovers" failovers Count;
    "lost" lost Count;
    "late" late Count;
    "retention" retention Count;
}

impl Bound {
    /// The full protocol with these limits.
    pub fn config(&self) -> Config {
        Config {
            consumer: self.consumer,
            members: self.members,
            instances: self.instances,
            partitions: self.partitions,
            records: self.records,
            commit_first: self.commit_first,
            orderly: self.orderly,
            uncommitted: self.uncommitted,
            rules: Rules::ALL,
        }
    }

    /// Checks that every state within the bound fits its packed form. Each join and each removal starts a new epoch,
    /// and a member that is removed without knowing rejoins. (If there are more epochs after all,
    /// member.epoch-committed fails.)
    pub fn check(&self) -> Result<(), String> {
        let unawares = self.expiries + self.timeouts + self.lost + self.late;
        let epochs = self.joins + self.leaves + self.crashes + self.failovers + 2 * unawares;
        if self.members == 0 || self.members as usize > MEMBERS {
            Err(format!("members: 1 to {MEMBERS}"))
        } else if self.instances == 1 || self.instances > 2 || self.instances > self.members {
            Err("instances: 0 or 2, and no more than members".to_owned())
        } else if self.partitions == 0 || self.partitions as usize > PARTITIONS {
            Err(format!("partitions: 1 to {PARTITIONS}"))
        } else if self.records > 2 {
            Err("records: at most 2".to_owned())
        } else if !(1..=2).contains(&self.uncommitted) {
            Err("uncommitted: 1 or 2".to_owned())
        } else if self.timeouts > 0 && self.consumer {
            Err("timeouts: only in the classic protocol; with KIP-848 they count as expiries".to_owned())
        } else if self.retention > 15 {
            Err("retention: at most 15".to_owned())
        } else if epochs > 14 {
            Err(format!(
                "joins + leaves + crashes + failovers + 2 (expiries + timeouts + lost + late) may reach {epochs} epochs, more \
                 than the 14 that fit"
            ))
        } else {
            Ok(())
        }
    }

    /// The properties that are meaningful within this bound: every `always`, and each `sometimes` that can be expected.
    pub fn properties(&self) -> Vec<Invariant> {
        let away = self.expiries + self.timeouts > 0;
        let again = self.expiries + self.crashes + self.failovers > 0 && self.joins > 1;
        let applies = |i: &Invariant| match i {
            Invariant::PartitionEpochValid | Invariant::MemberEpochForward => self.consumer,
            Invariant::OffsetsDurable | Invariant::OffsetsForward | Invariant::OffsetsByOwner => self.records > 0,
            Invariant::AtLeastOnce => self.records > 0 && !self.commit_first,
            Invariant::AtMostOnce => self.records > 0 && self.commit_first,
            _ if i.kind() == Kind::Always => true,
            Invariant::RebalanceEnds => self.joins > 1 && self.members > self.instances.max(1) && self.partitions > 1,
            Invariant::ZombieRefused => away && self.joins > 0,
            Invariant::ProcessedTwice => self.records > 0 && !self.commit_first && again && self.members > 1,
            Invariant::RecordSkipped => self.records > 0 && self.commit_first && self.crashes > 0,
            _ => false,
        };
        Invariant::ALL.iter().copied().filter(|i| i.model() == super::NAME && applies(i)).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::bound::Value;

    #[test]
    fn every_key_can_be_set_and_read_and_invalid_ones_are_rejected() {
        let mut bound = NOTHING;
        for key in Bound::KEYS {
            let value = if matches!(NOTHING.values()[key], Value::Switch(_)) { "true" } else { "1" };
            bound.set(key, value).unwrap();
            assert_ne!(bound.values()[key], Value::Count(0), "{key}");
        }
        assert!(bound.set("brokers", "1").is_err() && bound.set("joins", "many").is_err());
        assert_eq!(NOTHING.check(), Ok(()));
        for wrong in [
            Bound { members: 4, ..NOTHING },
            Bound { instances: 1, ..NOTHING },
            Bound { partitions: 3, ..NOTHING },
            Bound { records: 3, ..NOTHING },
            Bound { uncommitted: 3, ..NOTHING },
            Bound { timeouts: 1, ..NOTHING },
            Bound { joins: 15, ..NOTHING },
            Bound { retention: 16, ..NOTHING },
        ] {
            assert!(wrong.check().is_err(), "{wrong:?}");
        }
    }

    #[test]
    fn counts_that_could_overflow_a_sum_are_rejected() {
        let mut bound = NOTHING;
        for large in ["256", "2147483648", "99999999999"] {
            let refusal = bound.set("expiries", large).unwrap_err();
            assert!(refusal.starts_with(&format!("expiries: '{large}' is too large: no count may exceed 255")));
        }
        assert_eq!(bound, NOTHING);
        for key in Bound::KEYS {
            let largest = if matches!(NOTHING.values()[key], Value::Switch(_)) { "true" } else { "255" };
            bound.set(key, largest).unwrap();
        }
        assert!(bound.check().is_err());
        assert!(bound.set("joins", "-1").unwrap_err().contains("not a number"));
        assert!(bound.set("orderly", "1").unwrap_err().contains("neither true nor false"));
    }
}
