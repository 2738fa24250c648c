//! Bounds: the replicas, what producers write, and the number of each kind of fault.

use bellwether_trace::{Invariant, Kind};

use super::state::{BROKERS, KEYS, RECORDS};
use crate::bound::declare_bound;

declare_bound! {
    /// The limits of an exploration. Fetches, markers, cleanings and expiries are never limited.
    pub struct Bound;
    /// The minimal bound: one replica gets one value.
    pub const NOTHING;

    "brokers" brokers: u32 = 1, "replicas at the start: 1 to 3", settings(&["replication.factor"]), size(3);
    "spares" spares: u32 = 0, "further brokers, to which the partition can be reassigned";
    "keys" keys: u32 = 1, "different keys: 1 or 2", omits_one();
    "values" values: u32 = 1, "records with a value, outside transactions";
    "tombstones" tombstones: u32 = 0, "records that delete their key";
    "commits" commits: u32 = 0, "transactions of one record that commit";
    "aborts" aborts: u32 = 0, "transactions of one record that abort";
    "shrinks" shrinks: u32 = 0, "times that a follower leaves the ISR, for any length of time",
        fault("replicas that are away");
    "elections" elections: u32 = 0, "times that another member of the ISR becomes the leader", fault("leader changes");
    "crashes" crashes: u32 = 0, "restarts of a broker", fault("crashes");
    "lossy" lossy: u32 = 0, "crashes in which a follower loses records that it has not cleaned",
        fault("lost disk writes"), needs("crashes");
    "wipes" wipes: u32 = 0, "times that a follower restarts with an empty disk", fault("lost disks");
    "reassigns" reassigns: u32 = 0, "times that a replica is added or removed", fault("reassignments");
    "unaware" unaware: bool = false, "a removed replica may be added again before it has learned of its removal",
        fault("replicas that miss their removal"), needs("reassigns");
    "interrupts" interrupts: u32 = 0, "cleanings that stop halfway", fault("interrupted cleanings");
    "deletions" deletions: u32 = 0, "times that a replica moves the start of its log", fault("deleted records");
}

impl Bound {
    /// Checks that every state within the bound fits its packed form.
    pub fn check(&self) -> Result<(), String> {
        if self.brokers == 0 || self.brokers + self.spares > BROKERS as u32 {
            return Err(format!("brokers: 1 to {BROKERS}, including the spares"));
        }
        if !(1..=u32::from(KEYS)).contains(&self.keys) {
            return Err(format!("keys: 1 to {KEYS}"));
        }
        if !(1..=RECORDS as u32).contains(&self.records()) {
            return Err(format!("values, tombstones, commits and aborts: 1 to {RECORDS} records; a transaction has 2"));
        }
        Ok(())
    }

    /// The most records in a log, including markers.
    fn records(&self) -> u32 {
        self.values + self.tombstones + 2 * (self.commits + self.aborts)
    }

    /// The properties that are meaningful within this bound: every `always`, and each `sometimes` that can be expected.
    pub fn properties(&self) -> Vec<Invariant> {
        let applies = |i: &Invariant| match i {
            Invariant::CompactionRemoves => self.tombstones + self.aborts > 0,
            _ => i.kind() == Kind::Always,
        };
        Invariant::ALL.iter().copied().filter(|i| i.model() == super::NAME && applies(i)).collect()
    }
}
