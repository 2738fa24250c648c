//! Bounds: the number of members, partitions and records, and of each kind of fault.

use bellwether_trace::{Invariant, Kind};

use super::action::{Config, Rules};
use super::state::{MEMBERS, PARTITIONS, RECORDS};
use crate::bound::declare_bound;

declare_bound! {
    /// The limits of an exploration. Recovery steps are never limited: heartbeats, rejoining, commits, the end of a
    /// failover.
    pub struct Bound;
    /// The minimal bound: two KIP-848 clients that never join.
    pub const NOTHING;

    "consumer" consumer: bool = true, "the protocol of KIP-848, instead of the classic one",
        settings(&["group.protocol"]), on_off(&["consumer"], &["classic"]);
    /// Each client has its own member id.
    "members" members: u32 = 2, "clients: at most 4", size(2);
    /// With 2, the first two clients share the id, as if one process had been started twice.
    "instances" instances: u32 = 0, "clients that share one instance id (KIP-345): 0 or 2";
    /// Each partition is in its own topic.
    "partitions" partitions: u32 = 2, "partitions: 1 to 4";
    "records" records: u32 = 0, "records in each partition: at most 4; with 0 there are no offsets";
    "commit-first" commit_first: bool = false, "clients commit before they process a record, instead of after";
    /// An orderly client commits a record that it has processed, and processes a record that it has committed.
    "orderly" orderly: bool = false, "clients finish their work on a partition before they give it up";
    /// A request that needs a further batch has to wait.
    "uncommitted" uncommitted: u32 = 1, "most batches that the coordinator has appended and not committed: 1 or 2",
        omits_one();
    "joins" joins: u32 = 0, "times that a client decides to join";
    "leaves" leaves: u32 = 0, "times that a client leaves", fault("clients that leave");
    "crashes" crashes: u32 = 0, "clients that stop for good, without notice", fault("crashes");
    /// The cause is a session timeout or, with KIP-848, a rebalance timeout.
    "expiries" expiries: u32 = 0, "running clients that the coordinator removes", fault("expired sessions");
    "timeouts" timeouts: u32 = 0, "rebalances of the classic protocol that time out",
        fault("classic rebalance timeouts");
    "failovers" failovers: u32 = 0, "times that the coordinator moves to another broker",
        fault("coordinator failovers");
    "lost" lost: u32 = 0, "responses that are lost", fault("lost responses");
    "late" late: u32 = 0, "requests that arrive after their client has stopped waiting", fault("late requests");
    "retention" retention: u32 = 0, "times that the offsets of an empty group expire", fault("expired offsets");
    "cooperative" cooperative: bool = false, "classic clients keep their partitions during a rebalance (KIP-429)";
    "subscriptions" subscriptions: u32 = 0, "times that a client subscribes to other topics",
        fault("changes of subscription");
    "deposed" deposed: u32 = 0, "heartbeats, joins, syncs and timeouts that a deposed coordinator handles",
        fault("deposed coordinators"), needs("failovers");
    "loads-uncommitted" loads_uncommitted: bool = false,
        "with KIP-848 too, a second failover can lose what a new coordinator has loaded", needs("failovers");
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

    /// Checks that every state within the bound fits its packed form.
    pub fn check(&self) -> Result<(), String> {
        let failovers = if self.consumer { "2 failovers" } else { "failovers" };
        if self.members == 0 || self.members as usize > MEMBERS {
            Err(format!("members: 1 to {MEMBERS}"))
        } else if self.instances == 1 || self.instances > 2 || self.instances > self.members {
            Err("instances: 0 or 2, and no more than members".to_owned())
        } else if self.partitions == 0 || self.partitions as usize > PARTITIONS {
            Err(format!("partitions: 1 to {PARTITIONS}"))
        } else if self.records as usize > RECORDS {
            Err(format!("records: at most {RECORDS}"))
        } else if !(1..=2).contains(&self.uncommitted) {
            Err("uncommitted: 1 or 2".to_owned())
        } else if self.timeouts > 0 && self.consumer {
            Err("timeouts: only in the classic protocol; with KIP-848 they count as expiries".to_owned())
        } else if self.retention > 15 {
            Err("retention: at most 15".to_owned())
        } else if self.membership_epochs() > 14 {
            Err(format!(
                "joins + leaves + crashes + {failovers} + 2 (expiries + timeouts + lost + late) may reach {} epochs, more \
                 than the 14 that fit",
                self.membership_epochs()
            ))
        } else if self.cooperative && self.consumer {
            Err("cooperative: only in the classic protocol, so set consumer=false".to_owned())
        } else if self.subscriptions > 0 && self.partitions < 2 {
            Err("subscriptions: needs at least 2 partitions".to_owned())
        } else if self.most_epochs() > 14 {
            Err(format!(
                "with cooperative, subscriptions and deposed, the bound may reach {} epochs, more than the 14 that fit",
                self.most_epochs()
            ))
        } else {
            Ok(())
        }
    }

    /// Each join and each removal starts a new epoch. If a member does not know of its removal, it joins again, so
    /// such a removal takes two epochs. With KIP-848 a failover can cause one too, since it loses the response to a join.
    fn membership_epochs(&self) -> u32 {
        let silent_removals = self.expiries + self.timeouts + self.lost + self.late;
        self.joins + self.leaves + self.crashes + (1 + u32::from(self.consumer)) * self.failovers + 2 * silent_removals
    }

    /// The largest epoch within the bound. This is only an estimate: if a search reaches an epoch that does not fit,
    /// member.epoch-committed fails, so no state is left out silently.
    fn most_epochs(&self) -> u32 {
        // A late heartbeat can undo a change of subscription.
        let undone = if self.consumer && self.subscriptions > 0 { self.late } else { 0 };
        // A cooperative rebalance may need a second generation, unless it is the first.
        let moves = self.joins.saturating_sub(1) + self.subscriptions + self.expiries + self.timeouts + self.failovers;
        let second_generations = if self.cooperative { moves } else { 0 };
        // A client that a deposed coordinator refuses may be removed, and joins again.
        let refusals = self.deposed * (1 + u32::from(self.consumer));
        self.membership_epochs() + self.subscriptions + undone + second_generations + refusals
    }

    /// The properties that are meaningful within this bound: every `always`, and each `sometimes` that can be expected.
    pub fn properties(&self) -> Vec<Invariant> {
        let away = self.expiries + self.timeouts > 0;
        let again = self.expiries + self.crashes + self.failovers > 0 && self.joins > 1;
        let moves = self.joins > 1 && self.members > self.instances.max(1) && self.partitions > 1;
        let applies = |i: &Invariant| match i {
            Invariant::PartitionEpochValid | Invariant::MemberEpochForward => self.consumer,
            Invariant::OffsetsDurable
            | Invariant::OffsetsForward
            | Invariant::OffsetsByOwner
            | Invariant::OffsetsNoStaleRead => self.records > 0,
            Invariant::AtLeastOnce => self.records > 0 && !self.commit_first,
            Invariant::AtMostOnce => self.records > 0 && self.commit_first,
            Invariant::AssignedSubscribed => self.subscriptions > 0,
            _ if i.kind() == Kind::Always => true,
            Invariant::RebalanceEnds => moves,
            Invariant::KeepsReading => moves && self.cooperative,
            Invariant::ZombieRefused => away && self.joins > 0,
            Invariant::ProcessedTwice => self.records > 0 && !self.commit_first && again && self.members > 1,
            Invariant::RecordSkipped => self.records > 0 && self.commit_first && self.crashes > 0,
            _ => false,
        };
        let mut all = Vec::from_iter(Invariant::ALL.iter().copied().filter(|i| i.model() == super::NAME && applies(i)));
        // Reports and recorded runs list these two last.
        all.sort_by_key(|i| matches!(i, Invariant::AssignedSubscribed | Invariant::KeepsReading));
        all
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
            Bound { members: 5, ..NOTHING },
            Bound { instances: 1, ..NOTHING },
            Bound { partitions: 5, ..NOTHING },
            Bound { records: 5, ..NOTHING },
            Bound { uncommitted: 3, ..NOTHING },
            Bound { timeouts: 1, ..NOTHING },
            Bound { joins: 15, ..NOTHING },
            Bound { joins: 1, failovers: 3, late: 3, lost: 1, ..NOTHING },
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
