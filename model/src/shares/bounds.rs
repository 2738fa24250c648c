//! Bounds: the size of the group and of its log, its settings, and the number of each kind of disturbance.

use bellwether_trace::{Invariant, Kind};

use super::state::{MEMBERS, RECORDS, WRITES};
use crate::bound::{Value, fields};

/// The limits of an exploration; [`crate::keys`] says what each means. Recovery steps are never limited: fetches,
/// accepts, loads, the handling of writes, and the expiry of a lock whose member has given the record up.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Bound {
    pub members: u32,
    pub records: u32,
    pub batch: u32,
    pub limit: u32,
    pub window: u32,
    pub writes: u32,
    pub latest: bool,
    pub added: bool,
    pub transactional: bool,
    pub releases: u32,
    pub rejects: u32,
    pub renews: u32,
    pub expiries: u32,
    pub closes: u32,
    pub elections: u32,
    pub reloads: u32,
    pub failures: u32,
    pub late: u32,
    pub resets: u32,
    pub deletions: u32,
    pub late_timers: bool,
    pub late_releases: bool,
    pub late_initialize: bool,
}

/// The minimal bound: one member accepts one record.
pub const NOTHING: Bound = Bound {
    members: 1,
    records: 1,
    batch: 1,
    limit: 2,
    window: RECORDS as u32,
    writes: 3,
    latest: false,
    added: false,
    transactional: false,
    releases: 0,
    rejects: 0,
    renews: 0,
    expiries: 0,
    closes: 0,
    elections: 0,
    reloads: 0,
    failures: 0,
    late: 0,
    resets: 0,
    deletions: 0,
    late_timers: false,
    late_releases: false,
    late_initialize: false,
};

fields! {
    "members" members Count;
    "records" records Count;
    "batch" batch Count;
    "limit" limit Count;
    "window" window Count;
    "writes" writes Count;
    "latest" latest Switch;
    "added" added Switch;
    "transactional" transactional Switch;
    "releases" releases Count;
    "rejects" rejects Count;
    "renews" renews Count;
    "expiries" expiries Count;
    "closes" closes Count;
    "elections" elections Count;
    "reloads" reloads Count;
    "failures" failures Count;
    "late" late Count;
    "resets" resets Count;
    "deletions" deletions Count;
    "late-timers" late_timers Switch;
    "late-releases" late_releases Switch;
    "late-initialize" late_initialize Switch;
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
