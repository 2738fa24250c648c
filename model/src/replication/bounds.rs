//! Bounds: the number of brokers and records, and of each kind of fault. Several small bounds find more than a large
//! one.

use bellwether_trace::{Invariant, Kind};

use super::action::{Acks, Budget, Config, Noted, Rules};
use super::log::PackedLog;
use super::producers::WINDOW;
use crate::bound::fields;

/// The maximum number of brokers: a packed state has five bits for a set of them.
pub const MAX_BROKERS: usize = 5;

/// The limits of an exploration. Recovery (restart, registration, unfencing, ISR expansion, fetching) is never limited.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Bound {
    /// Number of replicas, all in sync at first.
    pub brokers: u32,
    /// Number of records.
    pub records: u32,
    /// Maximum number of records in a batch, which is appended, sent, kept and read as a whole.
    pub batch: u32,
    /// Producers may use acks=0.
    pub acks0: bool,
    /// Producers may use acks=1.
    pub acks1: bool,
    /// Producers may use acks=all.
    pub acks_all: bool,
    /// Consumers read.
    pub reads: bool,
    /// min.insync.replicas.
    pub min_isr: u32,
    /// unclean.leader.election.enable.
    pub unclean: bool,
    /// Eligible leader replicas (KIP-966).
    pub elr: bool,
    /// Number of broker crashes.
    pub crashes: u32,
    /// Number of crashes that lose records.
    pub lossy: u32,
    /// Number of clean broker shutdowns.
    pub stops: u32,
    /// Number of sessions of live brokers that expire.
    pub fences: u32,
    /// Number of members that leaders remove from the ISR.
    pub shrinks: u32,
    /// Number of requested elections.
    pub elections: u32,
    /// Number of producer retries of batches that were already appended.
    pub retries: u32,
    /// Number of brokers that are not replicas at first, but can become replicas.
    pub spares: u32,
    /// Number of controlled shutdowns.
    pub shutdowns: u32,
    /// Number of reassignments. Each adds, removes or replaces one replica.
    pub reassigns: u32,
    /// Number of changes of min.insync.replicas, to a value from 1 to the number of replicas.
    pub configures: u32,
    /// Requested elections may be unclean if there is no leader, whatever the configuration says.
    pub forced: bool,
    /// Number of producers: 1 or 2.
    pub producers: u32,
    /// Producers are idempotent (KIP-98).
    pub idempotent: bool,
    /// Maximum number of batches that a producer may have sent without a response.
    pub in_flight: u32,
    /// Number of batches retried after an error or a lost response. With acks=0 there is no response to miss.
    pub resends: u32,
    /// Number of fetches that a follower can have in flight: 1, or more for one to each broker that it took for the
    /// leader.
    pub flights: u32,
    /// Fetches and responses can be lost at any time.
    pub loss: bool,
    /// Number of consumers whose reads are tracked: 0 or 1.
    pub consumers: u32,
    /// Consumers can also read from followers (KIP-392).
    pub follower_reads: bool,
    /// Number of superseded fetches that still arrive, or whose responses do.
    pub stale: u32,
    /// Number of late heartbeats from a broker's previous incarnation, which the controller accepts until the broker
    /// registers again.
    pub beats: u32,
    /// Number of fetches that outlive their sender: the leader still receives and answers them after the follower has
    /// restarted.
    pub orphans: u32,
    /// Number of AlterPartition requests of which a second copy arrives late.
    pub copies: u32,
    /// The records of a fetch response are read when it is sent, when the log may have changed.
    pub late_reads: bool,
    /// Replicas delete old records.
    pub deletes: bool,
}

/// The minimal bound: three brokers, no records, no faults.
pub const NOTHING: Bound = Bound {
    brokers: 3,
    records: 0,
    batch: 1,
    acks0: false,
    acks1: false,
    acks_all: false,
    reads: false,
    min_isr: 2,
    unclean: false,
    elr: false,
    crashes: 0,
    lossy: 0,
    stops: 0,
    fences: 0,
    shrinks: 0,
    elections: 0,
    retries: 0,
    spares: 0,
    shutdowns: 0,
    reassigns: 0,
    configures: 0,
    forced: false,
    producers: 1,
    idempotent: false,
    in_flight: 1,
    resends: 0,
    flights: 1,
    loss: false,
    consumers: 0,
    follower_reads: false,
    stale: 0,
    beats: 0,
    orphans: 0,
    copies: 0,
    late_reads: false,
    deletes: false,
};

fields! {
    "brokers" brokers Count;
    "records" records Count;
    "batch" batch Count;
    "acks0" acks0 Switch;
    "acks1" acks1 Switch;
    "acks-all" acks_all Switch;
    "reads" reads Switch;
    "min-isr" min_isr Count;
    "unclean" unclean Switch;
    "elr" elr Switch;
    "crashes" crashes Count;
    "lossy" lossy Count;
    "stops" stops Count;
    "fences" fences Count;
    "shrinks" shrinks Count;
    "elections" elections Count;
    "retries" retries Count;
    "spares" spares Count;
    "shutdowns" shutdowns Count;
    "reassigns" reassigns Count;
    "configures" configures Count;
    "forced" forced Switch;
    "producers" producers Count;
    "idempotent" idempotent Switch;
    "in-flight" in_flight Count;
    "resends" resends Count;
    "flights" flights Count;
    "loss" loss Switch;
    "consumers" consumers Count;
    "follower-reads" follower_reads Switch;
    "stale" stale Count;
    "beats" beats Count;
    "orphans" orphans Count;
    "copies" copies Count;
    "late-reads" late_reads Switch;
    "deletes" deletes Switch;
}

impl Bound {
    /// The acks values that producers use.
    pub fn acks(&self) -> impl Iterator<Item = Acks> + use<> {
        let all = [(self.acks0, Acks::None), (self.acks1, Acks::One), (self.acks_all, Acks::All)];
        all.into_iter().filter_map(|(on, acks)| on.then_some(acks))
    }

    /// The full protocol with these limits.
    pub fn config(&self) -> Config {
        Config {
            elr: self.elr,
            one_flight: self.flights == 1,
            numbered: self.batch > 1 || self.producers > 1 || self.resends > 0,
            idempotent: self.idempotent,
            in_flight: self.in_flight,
            follower_reads: self.follower_reads,
            late_reads: self.late_reads,
            answers_orphans: self.orphans > 0,
            refused_epochs: self.copies > 0,
            noted: Noted::Acknowledged,
            rules: Rules::ALL,
            budget: Budget {
                records: self.records,
                batch: self.batch,
                crashes: self.crashes,
                lossy: self.lossy,
                stops: self.stops,
                fences: self.fences,
                shrinks: self.shrinks,
                elections: self.elections,
                retries: self.retries,
                shutdowns: self.shutdowns,
                reassigns: self.reassigns,
                configures: self.configures,
                resends: self.resends,
                stale: self.stale,
                beats: self.beats,
                orphans: self.orphans,
                copies: self.copies,
            },
        }
    }

    /// Checks that every state within the bound fits its packed form. Every election starts a leader epoch: each
    /// requested one, one for a fenced leader, and after a crash or shutdown one each when the controller fences,
    /// registers and unfences the broker, with another one for a controlled shutdown. A reassignment can start one when
    /// it is requested and one when it completes.
    pub fn check(&self) -> Result<(), String> {
        let epochs =
            self.elections + 2 * (self.fences + self.reassigns) + 3 * (self.crashes + self.stops) + 4 * self.shutdowns;
        let small = [self.crashes, self.fences, self.shrinks, self.elections, self.retries, self.lossy];
        if self.brokers == 0 || (self.brokers + self.spares) as usize > MAX_BROKERS {
            Err(format!("brokers: at least 1, and at most {MAX_BROKERS} including spares"))
        } else if self.records > PackedLog::RECORDS {
            Err(format!("records: at most {}", PackedLog::RECORDS))
        } else if self.batch == 0 {
            Err("batch: at least 1".to_owned())
        } else if !(1..=2).contains(&self.producers) {
            Err("producers: 1 or 2".to_owned())
        } else if self.in_flight == 0 || self.in_flight as usize > WINDOW {
            Err(format!("in-flight: 1 to {WINDOW}, the limit of an idempotent producer"))
        } else if self.records + self.resends * self.batch > PackedLog::RECORDS {
            Err(format!("records + resends * batch: at most {}", PackedLog::RECORDS))
        } else if self.resends > 0 && self.acks0 && (self.acks1 || self.acks_all) {
            Err("resends: a producer with acks=0 never retries, so acks0 cannot be combined with acks1 or acks-all"
                .to_owned())
        } else if self.stops > 3 {
            Err("stops: at most 3".to_owned())
        } else if self.configures > 7 || self.min_isr > 7 {
            Err("configures, min-isr: at most 7".to_owned())
        } else if self.consumers > 1 || (self.consumers == 1 || self.follower_reads) && !self.reads {
            Err("consumers: at most 1; consumers and follower-reads require reads".to_owned())
        } else if [self.stale, self.beats, self.orphans, self.copies].iter().any(|n| *n > 3) {
            Err("stale, beats, orphans, copies: at most 3".to_owned())
        } else if small.iter().any(|n| *n > 15) || epochs >= PackedLog::EPOCHS {
            Err(format!(
                "elections + 2 (fences + reassigns) + 3 (crashes + stops) + 4 shutdowns may reach {epochs} leader epochs, more than the {} that fit",
                PackedLog::EPOCHS - 1
            ))
        } else {
            Ok(())
        }
    }

    /// The properties that are meaningful within this bound: every `always`, and each `sometimes` that can be expected.
    pub fn properties(&self) -> Vec<Invariant> {
        let writes = self.records > 0 && self.acks().next().is_some();
        let committed = self.records > 0 && self.acks_all && self.min_isr <= self.brokers;
        // A leader that is not the only replica, and a later one.
        let moves = self.elections + self.fences + self.crashes + self.stops + self.shutdowns;
        let changes = self.brokers > 1 && moves > 0;
        let again = self.records > 0 && (self.acks1 || self.acks_all) && self.resends > 0;
        let applies = |i: &Invariant| match i {
            Invariant::ProducerNoDuplicate
            | Invariant::ProducerInOrder
            | Invariant::ProducerJudgedByLog
            | Invariant::ProducerKeepsFirst => self.idempotent,
            _ if i.kind() == Kind::Always => true,
            Invariant::AckedOneIsLost => self.records > 0 && self.acks1 && changes,
            // With eligible leader replicas, this takes as many crashes as there are copies, and all other replicas out
            // of the ISR.
            Invariant::LastReplicaStanding if self.elr => {
                let gone = self.shrinks + self.crashes + self.fences >= self.brokers;
                committed && !self.unclean && self.lossy > 0 && self.crashes >= self.min_isr && gone
            }
            // The other replicas must be able to leave the ISR, and the last one must lose its records.
            Invariant::LastReplicaStanding => {
                committed && !self.unclean && self.lossy > 0 && self.shrinks + 1 >= self.brokers
            }
            Invariant::UncleanLoses => {
                committed && self.unclean && self.min_isr < self.brokers && self.shrinks > 0 && self.crashes > 0
            }
            Invariant::AckedAllHappens => committed,
            Invariant::ProducerDuplicates => again && !self.idempotent,
            Invariant::ProducerReorders => again && !self.idempotent && self.in_flight > 1 && self.records > 1,
            Invariant::TruncationHappens => writes && changes,
            Invariant::ConsumerIsTold => {
                let alone = self.min_isr < self.brokers && self.shrinks > 0 && self.crashes > 0;
                writes && self.records > 1 && self.consumers > 0 && self.unclean && alone
            }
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
    fn counts_that_could_overflow_a_sum_are_rejected() {
        let mut bound = NOTHING;
        for large in ["256", "1073741824", "99999999999"] {
            let refusal = bound.set("shutdowns", large).unwrap_err();
            assert!(refusal.starts_with(&format!("shutdowns: '{large}' is too large: no count may exceed 255")));
        }
        assert_eq!(bound, NOTHING);
        for key in Bound::KEYS {
            let largest = if matches!(NOTHING.values()[key], Value::Switch(_)) { "true" } else { "255" };
            bound.set(key, largest).unwrap();
            assert!(matches!(bound.values()[key], Value::Switch(true) | Value::Count(255)), "{key}");
        }
        assert!(bound.check().is_err());
        // Computing the properties must not overflow, whatever the bound says.
        assert!(!bound.properties().is_empty());
    }
}
