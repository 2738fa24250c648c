//! Bounds: the processes and their inputs, the number of each kind of fault, and the application's mistakes.

use bellwether_trace::{Invariant, Kind};

use super::state::{MEMBERS, PARTITIONS, RECORDS};
use crate::bound::declare_bound;
use crate::groups;

declare_bound! {
    /// The limits of an exploration. The keys up to `cooperative` are those of the model of groups.
    pub struct Bound;
    /// The minimal bound: one input, and two processes that never join.
    pub const NOTHING;

    "consumer" consumer: bool = true, "the protocol of KIP-848, instead of the classic one",
        settings(&["group.protocol"]), on_off(&["consumer"], &["classic"]);
    "members" members: u32 = 2, "processes, each with its own transactional id: at most 3", size(2);
    "instances" instances: u32 = 0, "processes that share one instance id (KIP-345): 0 or 2";
    "partitions" partitions: u32 = 1, "input partitions: 1 or 2";
    "records" records: u32 = 1, "inputs in each partition: 1 or 2";
    "uncommitted" uncommitted: u32 = 1, "most batches that the group's coordinator has not committed: 1 or 2",
        omits_one();
    "joins" joins: u32 = 0, "times that a process decides to join";
    "leaves" leaves: u32 = 0, "times that a process leaves", fault("clients that leave");
    "crashes" crashes: u32 = 0, "processes that stop for good, without notice", fault("crashes");
    "expiries" expiries: u32 = 0, "running processes that the group removes", fault("expired sessions");
    "timeouts" timeouts: u32 = 0, "rebalances of the classic protocol that time out",
        fault("classic rebalance timeouts");
    "failovers" failovers: u32 = 0, "times that the group's coordinator moves", fault("group coordinator failovers");
    "lost" lost: u32 = 0, "responses to consumers that are lost", fault("lost responses");
    "late" late: u32 = 0, "heartbeats and SyncGroup requests that arrive late", fault("late requests of consumers");
    "deposed" deposed: u32 = 0, "heartbeats, joins, syncs and timeouts that a deposed group coordinator handles",
        fault("deposed group coordinators"), needs("failovers");
    "loads-uncommitted" loads_uncommitted: bool = false,
        "a failover can lose offsets and markers, and what the previous group coordinator has loaded",
        needs("failovers");
    "cooperative" cooperative: bool = false, "classic clients keep their partitions during a rebalance (KIP-429)";
    "older" older: bool = false, "transactions as before KIP-890",
        settings(&["transaction.version"]), on_off(&["0", "1"], &["2"]);
    "aborts" aborts: u32 = 0, "transactions that a process chooses to abort", fault("aborts");
    "bumps" bumps: u32 = 0, "times that a process gives up its transaction and asks for a new epoch (KIP-360)",
        fault("epoch bumps");
    "txn-timeouts" txn_timeouts: u32 = 0, "transactions of running processes that time out",
        fault("transaction timeouts");
    "txn-failovers" txn_failovers: u32 = 0, "times that the transaction coordinator moves while it writes markers",
        fault("transaction coordinator failovers");
    "txn-late" txn_late: u32 = 0, "TxnOffsetCommit, EndTxn and epoch bumps that arrive late",
        fault("late requests of producers");
    "no-metadata" no_metadata: bool = false, "a mistake: processes send offsets without the group's metadata";
    "no-listener" no_listener: bool = false, "a mistake: a transaction goes on after its input is revoked or lost";
    "no-rewind" no_rewind: bool = false, "a mistake: processes keep their positions after an abort";
    "no-stable" no_stable: bool = false, "a mistake: consumers fetch offsets without require_stable";
    "offsets-twice" offsets_twice: bool = false,
        "a mistake if requests are late: a transaction sends offsets, reads on, and sends offsets again";
}

impl Bound {
    /// The bound of the group.
    pub fn groups(&self) -> groups::Bound {
        groups::Bound {
            consumer: self.consumer,
            members: self.members,
            instances: self.instances,
            partitions: self.partitions,
            records: self.records,
            uncommitted: self.uncommitted,
            joins: self.joins,
            leaves: self.leaves,
            crashes: self.crashes,
            expiries: self.expiries,
            timeouts: self.timeouts,
            failovers: self.failovers,
            lost: self.lost,
            late: self.late,
            cooperative: self.cooperative,
            deposed: self.deposed,
            loads_uncommitted: self.loads_uncommitted,
            ..groups::bounds::NOTHING
        }
    }

    /// Checks that every state within the bound fits its packed form.
    pub fn check(&self) -> Result<(), String> {
        if !(1..=RECORDS as u32).contains(&self.records) {
            return Err(format!("records: 1 to {RECORDS}"));
        }
        if [self.aborts, self.bumps, self.txn_timeouts, self.txn_failovers, self.txn_late]
            .iter()
            .any(|count| *count > 15)
        {
            return Err("aborts, bumps, txn-timeouts, txn-failovers, txn-late: at most 15".to_owned());
        }
        if !(1..=MEMBERS as u32).contains(&self.members) {
            return Err(format!("members: 1 to {MEMBERS}"));
        }
        if !(1..=PARTITIONS as u32).contains(&self.partitions) {
            return Err(format!("partitions: 1 to {PARTITIONS}"));
        }
        self.groups().check()
    }

    /// The properties that are meaningful within this bound: every `always`, and each `sometimes` that can be expected.
    pub fn properties(&self) -> Vec<Invariant> {
        let has_zombie = self.members > 1 && self.joins > 1 && self.expiries + self.timeouts > 0;
        let applies = |i: &Invariant| match i {
            Invariant::EosZombieRefused => has_zombie && !self.no_metadata,
            Invariant::EosOwnerWaits => has_zombie && !self.no_stable,
            _ => i.kind() == Kind::Always,
        };
        Invariant::ALL.iter().copied().filter(|i| i.model() == super::NAME && applies(i)).collect()
    }
}
