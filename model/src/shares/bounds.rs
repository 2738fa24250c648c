//! Bounds: the size of the group and of its log, its settings, and the number of each kind of fault.

use bellwether_trace::{Invariant, Kind};

use super::state::{MEMBERS, RECORDS, WRITES};
use crate::bound::{Value, declare_bound};

declare_bound! {
    /// The limits of an exploration. Recovery steps are never limited: fetches, accepts, loads, the handling of writes,
    /// and the expiry of a lock whose member no longer works on the record.
    pub struct Bound;
    /// The minimal bound: one member accepts one record.
    pub const NOTHING;

    "members" members: u32 = 1, "members: 1 or 2", size(2);
    "records" records: u32 = 1, "records in the partition: 1 to 4";
    "batch" batch: u32 = 1, "records in a batch of the log", omits_one();
    "limit" limit: u32 = 2, "most deliveries of a record", settings(&["share.delivery.count.limit"]);
    "window" window: u32 = RECORDS as u32, "most records in flight, from the start offset on: 1 to 4",
        settings(&["share.partition.max.record.locks"]);
    "writes" writes: u32 = 3, "most writes in flight to the share coordinator: 1 to 4";
    "latest" latest: bool = false, "the group starts at the end of a log that is still growing",
        settings(&["share.auto.offset.reset"]), on_off(&["latest"], &["earliest"]);
    "added" added: bool = false, "with latest: the partition is added to a topic that the group already reads";
    "transactional" transactional: bool = false, "one record is in a transaction, and the group uses read_committed";
    "releases" releases: u32 = 0, "records that members release", fault("released records");
    "rejects" rejects: u32 = 0, "records that members reject", fault("rejected records");
    "renews" renews: u32 = 0, "locks that members renew";
    "expiries" expiries: u32 = 0, "locks that expire while their member still works on the record",
        fault("expired locks");
    "closes" closes: u32 = 0, "members that leave or crash, and come back", fault("share sessions that end");
    "elections" elections: u32 = 0, "times that the other broker becomes the leader", fault("leader changes");
    "reloads" reloads: u32 = 0, "times that a leader without share sessions drops its state", fault("dropped states");
    "failures" failures: u32 = 0, "writes that fail, before or after they are stored", fault("failed writes");
    "late" late: u32 = 0, "writes of which a second copy arrives late", fault("repeated writes");
    "resets" resets: u32 = 0, "resets of the start offset", fault("offset resets");
    "deletions" deletions: u32 = 0, "times that the start of the log moves", fault("deleted records");
    "late-timers" late_timers: bool = false, "a lock's timer may run after it was cancelled",
        fault("cancelled timers that run");
    "late-releases" late_releases: bool = false, "a copy of each release may arrive late", fault("repeated releases");
    "late-initialize" late_initialize: bool = false, "a copy of InitializeShareGroupState may arrive late",
        fault("repeated initialisations");
    "failovers" failovers: u32 = 0, "times that another share coordinator takes over from one that still runs",
        fault("coordinator failovers");
}

/// The largest count that fits into a packed state, with room for a mutant to exceed it.
const MOST: u32 = 14;

impl Bound {
    /// Checks that every state within the bound fits its packed form.
    pub fn check(&self) -> Result<(), String> {
        let sizes = [
            ("members", self.members, MEMBERS as u32),
            ("records", self.records, RECORDS as u32),
            ("batch", self.batch, RECORDS as u32),
            ("limit", self.limit, MOST),
            ("window", self.window, RECORDS as u32),
            ("writes", self.writes, WRITES as u32),
        ];
        if let Some((key, _, most)) = sizes.into_iter().find(|(_, size, most)| !(1..=*most).contains(size)) {
            return Err(format!("{key}: 1 to {most}"));
        }
        if let Some((key, _)) =
            self.values().into_iter().find(|(_, value)| matches!(value, Value::Count(n) if *n > MOST))
        {
            return Err(format!("{key}: at most {MOST}"));
        }
        if self.added && !self.latest {
            return Err("added needs latest: otherwise every partition starts at its first record".to_owned());
        }
        if self.transactional && self.batch > 1 {
            return Err("transactional needs batch=1: a transaction has batches of its own".to_owned());
        }
        Ok(())
    }

    /// The properties that are meaningful within this bound: every `always`, and each `sometimes` that can be expected.
    pub fn properties(&self) -> Vec<Invariant> {
        let applies = |i: &Invariant| match i {
            Invariant::ShareNoDirtyRead => self.transactional,
            _ if i.kind() == Kind::Always => true,
            Invariant::ShareAllConfirmed => true,
            Invariant::ShareLimitReached => self.releases + self.expiries + self.closes >= self.limit,
            Invariant::ShareFormerLeaderRepeats => self.elections > 0 && self.members > 1,
            _ => false,
        };
        Invariant::ALL.iter().copied().filter(|i| i.model() == super::NAME && applies(i)).collect()
    }
}
