//! Bounds: the number of brokers and records, and of each kind of fault. Several small bounds find more than one large
//! bound.

use bellwether_trace::{Invariant, Kind};

use super::action::{Acks, Budget, Config, Noted, OffsetReset, Rules};
use super::log::PackedLog;
use super::producers::WINDOW;
use crate::bound::declare_bound;

/// The maximum number of brokers: a packed state has five bits for a set of them.
pub const MAX_BROKERS: usize = 5;

declare_bound! {
    /// The limits of an exploration. A count of faults says how often the fault may happen in one execution. Recovery
    /// (restart, registration, unfencing, ISR expansion, fetching) is never limited.
    pub struct Bound;
    /// The minimal bound: three brokers, no records, no faults.
    pub const NOTHING;

    "brokers" brokers: u32 = 3, "replicas of the partition, all in sync at first",
        settings(&["replication.factor", "default.replication.factor"]), size(3);
    "records" records: u32 = 0, "records that producers send";
    /// A batch is appended, sent, kept and read as a whole.
    "batch" batch: u32 = 1, "most records in a batch", omits_one();
    "acks0" acks0: bool = false, "producers may use acks=0", settings(&["acks"]), on_off(&["0"], &["1", "all", "-1"]);
    "acks1" acks1: bool = false, "producers may use acks=1", settings(&["acks"]), on_off(&["1"], &["0", "all", "-1"]);
    "acks-all" acks_all: bool = false, "producers may use acks=all",
        settings(&["acks"]), on_off(&["all", "-1"], &["0", "1"]);
    "reads" reads: bool = false, "consumers read";
    "min-isr" min_isr: u32 = 2, "fewest in-sync replicas with which records are committed",
        settings(&["min.insync.replicas"]);
    "unclean" unclean: bool = false, "a replica outside the ISR may be elected",
        settings(&["unclean.leader.election.enable"]);
    "elr" elr: bool = false, "eligible leader replicas are on (KIP-966)",
        settings(&["eligible.leader.replicas.version"]), on_off(&["1"], &["0"]);
    "crashes" crashes: u32 = 0, "brokers that crash, and restart", fault("crashes");
    "lossy" lossy: u32 = 0, "how many of the crashes may lose unflushed records",
        fault("lost disk writes"), needs("crashes");
    /// A crash then loses at most the batch that a leader is still flushing.
    "flush" flush: bool = false, "brokers flush each batch",
        settings(&["flush.messages", "log.flush.interval.messages"]), on_off(&["1"], &["9223372036854775807"]);
    "empty-disks" empty_disks: u32 = 0, "brokers that return with an empty disk", fault("empty disks");
    /// If the directory is replaced instead, that is an empty disk. If it returns with its records, that is a crash.
    "failed-dirs" failed_dirs: u32 = 0, "log directories that fail, and are left out at the broker's next start",
        fault("failed log directories");
    "missing-logs" missing_logs: u32 = 0, "logs that are deleted while their broker is stopped",
        fault("missing logs"), needs("stops");
    "unregisters" unregisters: u32 = 0, "brokers that an operator unregisters, and that return",
        fault("unregistered brokers");
    "racks" racks: u32 = 0, "racks over which the brokers are spread evenly", needs("rack-outage");
    /// Each of its running brokers crashes, and may lose unflushed records. `crashes` and `lossy` do not count them.
    "rack-outage" rack_outage: bool = false, "one rack loses power", fault("a rack without power"), needs("racks");
    "stops" stops: u32 = 0, "brokers that stop cleanly without handing over their partitions", fault("clean stops");
    "fences" fences: u32 = 0, "running brokers whose session with the controller expires", fault("expired sessions");
    "shrinks" shrinks: u32 = 0, "followers that a leader drops from the ISR", fault("slow followers");
    "elections" elections: u32 = 0, "elections on request, such as a preferred leader election",
        fault("requested elections");
    "retries" retries: u32 = 0, "retries of a batch that the leader has already appended";
    "spares" spares: u32 = 0, "further brokers that can become replicas";
    "shutdowns" shutdowns: u32 = 0, "brokers that hand over their partitions, and stop", fault("controlled shutdowns");
    "reassigns" reassigns: u32 = 0, "reassignments, each of which adds, removes or replaces one replica",
        fault("reassignments");
    /// The new value is between 1 and the number of replicas.
    "configures" configures: u32 = 0, "changes of min.insync.replicas", fault("changes of min.insync.replicas");
    /// This applies even if unclean.leader.election.enable is false.
    "forced" forced: bool = false, "a requested election may be unclean if there is no leader";
    "producers" producers: u32 = 1, "producers: 1 or 2", omits_one();
    "idempotent" idempotent: bool = false, "producers add sequence numbers to their batches (KIP-98)",
        settings(&["enable.idempotence"]);
    "in-flight" in_flight: u32 = 1, "most batches that a producer has sent without a response",
        settings(&["max.in.flight.requests.per.connection"]), omits_one();
    /// A producer resends after an error or a lost response. With acks=0 it expects no response, so it never resends.
    "resends" resends: u32 = 0, "batches that a producer sends again", fault("resent batches");
    /// Any value other than 1 allows one fetch to each broker that the follower has considered the leader.
    "flights" flights: u32 = 1, "fetches that a follower may have in flight, each to another leader";
    "loss" loss: bool = false, "fetches and their responses may be lost", fault("lost fetches");
    "consumers" consumers: u32 = 0, "consumers whose position is tracked: 0 or 1";
    "reset-latest" reset_latest: bool = false, "a consumer whose offset is out of range reads from the end, not the start",
        settings(&["auto.offset.reset"]), on_off(&["latest"], &["earliest", "none"]), needs("no-commit-epoch");
    "reset-none" reset_none: bool = false, "a consumer whose committed offset is not valid fails",
        settings(&["auto.offset.reset"]), on_off(&["none"], &["earliest", "latest"]), needs("resumes");
    /// librdkafka 2.16 does not check it, even if the commit has one.
    "no-commit-epoch" no_commit_epoch: bool = false, "a consumer resumes without checking its commit's leader epoch",
        needs("resumes");
    "resumes" resumes: u32 = 0, "consumers that take over from a committed offset",
        fault("consumers that resume"), needs("consumers");
    "follower-reads" follower_reads: bool = false, "consumers may read from followers (KIP-392)";
    "stale" stale: u32 = 0, "fetches, or responses, that arrive after the follower has sent a newer one",
        fault("late fetches");
    /// The controller accepts such a heartbeat until the broker registers again.
    "beats" beats: u32 = 0, "heartbeats that arrive after their broker has crashed",
        fault("late heartbeats"), needs("crashes");
    /// The leader still receives such a fetch and responds to it, even after the follower has restarted.
    "orphans" orphans: u32 = 0, "fetches that arrive after their follower has crashed",
        fault("fetches of crashed followers"), needs("crashes");
    "copies" copies: u32 = 0, "AlterPartition requests of which a second copy arrives late",
        fault("repeated ISR changes");
    /// The broker's log may have changed by the time the response is sent.
    "late-reads" late_reads: bool = false, "a response's records are read only when it is sent",
        fault("logs that change during a response");
    "deletes" deletes: bool = false, "replicas delete old records";
    /// Only Apache Kafka's model has this key.
    "early-starts" early_starts: bool = false, "a starting broker may apply old metadata, and fetch without a broker epoch",
        fault("steps of starting brokers"), needs("crashes"), only_kafka();
    /// Only Apache Kafka's model has this key.
    "late-configs" late_configs: bool = false, "a leader may use a new min.insync.replicas later than its other metadata",
        fault("late changes of min.insync.replicas"), needs("configures"), only_kafka();
    /// Only Apache Kafka's model has this key.
    "reorders" reorders: u32 = 0, "new partition epochs without another change, as when the replicas are reordered",
        fault("reordered replicas"), only_kafka();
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
            flushes: self.flush,
            racks: if self.rack_outage { self.racks } else { 0 },
            commits_epoch: !self.no_commit_epoch,
            offset_reset: self.offset_reset(),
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
                empty_disks: self.empty_disks,
                failed_dirs: self.failed_dirs,
                missing_logs: self.missing_logs,
                unregisters: self.unregisters,
                resumes: self.resumes,
            },
        }
    }

    fn offset_reset(&self) -> OffsetReset {
        if self.reset_none {
            OffsetReset::None
        } else if self.reset_latest {
            OffsetReset::Latest
        } else {
            OffsetReset::Earliest
        }
    }

    /// How often a broker can go down, or lose its log while it is down.
    pub fn most_restarts(&self) -> u32 {
        let powered_off = if self.rack_outage { (self.brokers + self.spares).div_ceil(self.racks.max(1)) } else { 0 };
        let lost_logs = self.empty_disks + self.failed_dirs + self.missing_logs;
        self.crashes + self.stops + self.shutdowns + self.unregisters + lost_logs + powered_off
    }

    /// Checks that every state within the bound fits its packed form.
    ///
    /// Every election starts a leader epoch, so the check needs the largest possible number of elections. It counts one
    /// for each requested election, and two for each expired session. A reassignment counts two: when it is requested,
    /// and when it completes. A restart counts three: when the controller fences, registers and
    /// unfences the broker. A controlled shutdown counts one more than that.
    pub fn check(&self) -> Result<(), String> {
        let epochs = self.elections + 2 * (self.fences + self.reassigns) + 3 * self.most_restarts() + self.shutdowns;
        let rare = [self.empty_disks, self.failed_dirs, self.missing_logs, self.unregisters, self.resumes];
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
        } else if self.reorders > 3 {
            Err("reorders: at most 3".to_owned())
        } else if self.stops > 3 {
            Err("stops: at most 3".to_owned())
        } else if self.configures > 7 || self.min_isr > 7 {
            Err("configures, min-isr: at most 7".to_owned())
        } else if self.consumers > 1 || (self.consumers == 1 || self.follower_reads) && !self.reads {
            Err("consumers: at most 1; consumers and follower-reads require reads".to_owned())
        } else if [self.stale, self.beats, self.orphans, self.copies].iter().any(|n| *n > 3) {
            Err("stale, beats, orphans, copies: at most 3".to_owned())
        } else if rare.iter().any(|n| *n > 3) {
            Err("empty-disks, failed-dirs, missing-logs, unregisters, resumes: at most 3".to_owned())
        } else if self.racks > self.brokers + self.spares || self.rack_outage && self.racks == 0 {
            Err("racks: at most one for each broker, and rack-outage requires at least 1".to_owned())
        } else if self.resumes > 0 && self.consumers == 0 {
            Err("resumes: requires consumers=1".to_owned())
        } else if self.reset_latest && self.reset_none {
            Err("reset-latest and reset-none exclude each other".to_owned())
        } else if small.iter().any(|n| *n > 15) || epochs >= PackedLog::EPOCHS {
            Err(format!(
                "elections + 2 (fences + reassigns) + 3 (crashes, stops and other restarts) + 4 shutdowns may reach {epochs} leader epochs, more than the {} that fit",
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
        // The leader can change only if there is a second replica and a cause for an election.
        let moves = self.elections + self.fences + self.crashes + self.stops + self.shutdowns;
        let changes = self.brokers > 1 && moves > 0;
        let again = self.records > 0 && (self.acks1 || self.acks_all) && self.resends > 0;
        let applies = |i: &Invariant| match i {
            Invariant::ProducerNoDuplicate
            | Invariant::ProducerInOrder
            | Invariant::ProducerJudgedByLog
            | Invariant::ProducerKeepsFirst => self.idempotent,
            Invariant::ConsumerSkipsNothing => self.resumes > 0,
            _ if i.kind() == Kind::Always => true,
            Invariant::LastReplicaStanding if self.flush => false,
            Invariant::AckedOneIsLost => self.records > 0 && self.acks1 && changes,
            // With eligible leader replicas, a loss takes min.insync.replicas crashes, and all other replicas must have
            // left the ISR.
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
