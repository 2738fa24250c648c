//! A user's settings, as far as the models know them, and the changes that an answer may propose.

use super::Anomaly;
use crate::replication::Acks;

/// The most crashes that may lose unflushed data. More cannot be explored in reasonable time.
pub const MAX_CRASHES_WITH_DATA_LOSS: u32 = 2;

/// The logs that an application depends on.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Log {
    /// The application's own topic.
    Topic,
    /// `__consumer_offsets`.
    Offsets,
    /// `__transaction_state`.
    Transactions,
}

/// How a topic is replicated.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub struct Topic {
    /// The replication factor, at least 1.
    pub replicas: u32,
    /// min.insync.replicas, at least 1.
    pub min_isr: u32,
    /// unclean.leader.election.enable.
    pub unclean: bool,
}

impl Topic {
    /// Kafka never waits for more replicas than there are (`Partition.effectiveMinIsr`).
    pub fn effective_min_isr(&self) -> u32 {
        self.min_isr.min(self.replicas)
    }

    /// How many crashes and lost disks together the theorem `durability` allows, with acks=all and clean elections.
    pub fn survived_crashes(&self, elr: bool) -> u32 {
        if elr { self.effective_min_isr().saturating_sub(1) } else { 0 }
    }

    /// The settings to explore for this topic. They are weaker than the topic's own settings if those would give too
    /// many states.
    pub fn explored(&self, elr: bool) -> Topic {
        // A third copy helps only if its replica is sure to be elected, which needs an ELR and clean elections. In
        // other settings, examples with three copies are too long to find.
        let most = if elr && !self.unclean { 3 } else { 2 };
        Topic { replicas: self.replicas.min(3), min_isr: self.effective_min_isr().min(most), unclean: self.unclean }
    }
}

/// enable.idempotence.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Idempotence {
    /// Off.
    Off,
    /// Not set, in a client that turns it on unless another setting conflicts with it.
    IfPossible,
    /// On, so a conflict is an error.
    On,
}

/// A producer's settings.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Producer {
    /// acks.
    pub acks: Acks,
    /// enable.idempotence.
    pub idempotence: Idempotence,
    /// Whether the producer ever retries a batch.
    pub retries: bool,
    /// max.in.flight.requests.per.connection.
    pub in_flight: u32,
    /// The largest `in_flight` that the client allows with idempotence.
    pub idempotent_in_flight: u32,
    /// Whether the producer writes in transactions, which also commit the offsets of its input.
    pub transactional: bool,
}

impl Producer {
    /// The changes that this producer needs before it can use idempotence.
    pub fn conflicts(&self) -> Vec<Change> {
        let all = [
            (self.acks != Acks::All, Change::AcksAll),
            (!self.retries, Change::Retries),
            (self.in_flight > self.idempotent_in_flight, Change::InFlight(self.idempotent_in_flight)),
        ];
        all.into_iter().filter_map(|(needed, change)| needed.then_some(change)).collect()
    }

    /// Whether idempotence is in effect.
    pub fn is_idempotent(&self) -> bool {
        self.idempotence != Idempotence::Off && self.conflicts().is_empty()
    }

    /// Whether the client would start with these settings.
    pub fn is_valid(&self) -> bool {
        self.is_idempotent() || self.idempotence != Idempotence::On && !self.transactional
    }
}

/// The settings of a group's consumers.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Consumer {
    /// Whether an offset can be committed before its record is processed.
    pub commits_first: bool,
    /// Whether the consumers start at the end of the log if the group has no offset.
    pub resets_to_latest: bool,
    /// Whether the consumers use the protocol of KIP-848.
    pub new_protocol: bool,
    /// Whether the consumers, and the readers of their output, use read_committed.
    pub read_committed: bool,
}

/// Everything that the answers depend on.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Setup {
    /// The application's topic.
    pub topic: Topic,
    /// `__consumer_offsets`.
    pub offsets: Topic,
    /// `__transaction_state`.
    pub transactions: Topic,
    /// Whether eligible leader replicas are on (KIP-966).
    pub elr: bool,
    /// Whether transaction.version is 2 (KIP-890).
    pub kip_890: bool,
    /// Number of crashes that may lose unflushed data, up to [`MAX_CRASHES_WITH_DATA_LOSS`].
    pub crashes_with_data_loss: u32,
    /// The producer.
    pub producer: Producer,
    /// The consumers.
    pub consumer: Consumer,
}

/// A change of one setting. No change weakens another guarantee: none lowers replication or turns off retries.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[allow(missing_docs, reason = "each is named after the field that it sets")]
pub enum Change {
    AcksAll,
    Retries,
    InFlight(u32),
    Idempotence,
    Transactions,
    CleanElections(Log),
    Replicas(Log, u32),
    MinIsr(Log, u32),
    Elr,
    Kip890,
    CommitAfter,
    ResetToEarliest,
    ReadCommitted,
}

impl Setup {
    /// How a log is replicated.
    pub fn log(&self, log: Log) -> Topic {
        *self.clone().log_mut(log)
    }

    fn log_mut(&mut self, log: Log) -> &mut Topic {
        match log {
            Log::Topic => &mut self.topic,
            Log::Offsets => &mut self.offsets,
            Log::Transactions => &mut self.transactions,
        }
    }

    /// The acks with which a log is written. Coordinators always wait for all in-sync replicas.
    pub fn acks(&self, log: Log) -> Acks {
        if log == Log::Topic { self.producer.acks } else { Acks::All }
    }

    /// The setup after these changes.
    #[must_use]
    pub fn changed(mut self, changes: &[Change]) -> Setup {
        for change in changes {
            match *change {
                Change::AcksAll => self.producer.acks = Acks::All,
                Change::Retries => self.producer.retries = true,
                Change::InFlight(most) => self.producer.in_flight = self.producer.in_flight.min(most),
                Change::Idempotence => self.producer.idempotence = Idempotence::On,
                Change::Transactions => self.producer.transactional = true,
                Change::CleanElections(log) => self.log_mut(log).unclean = false,
                Change::Replicas(log, least) => self.log_mut(log).replicas = self.log(log).replicas.max(least),
                Change::MinIsr(log, least) => self.log_mut(log).min_isr = self.log(log).min_isr.max(least),
                Change::Elr => self.elr = true,
                Change::Kip890 => self.kip_890 = true,
                Change::CommitAfter => self.consumer.commits_first = false,
                Change::ResetToEarliest => self.consumer.resets_to_latest = false,
                Change::ReadCommitted => self.consumer.read_committed = true,
            }
        }
        self
    }

    /// The changes that may help against an anomaly, the most usual first.
    pub(super) fn changes(&self, anomaly: Anomaly) -> Vec<Change> {
        let of_log = |log| {
            let (two, three) = (Change::MinIsr(log, 2), Change::MinIsr(log, 3));
            vec![Change::CleanElections(log), Change::Replicas(log, 3), two, Change::Elr, three]
        };
        let idempotence = [self.producer.conflicts(), vec![Change::Idempotence]].concat();
        let mut all = match anomaly {
            Anomaly::Lost(Log::Topic) => [vec![Change::AcksAll], of_log(Log::Topic)].concat(),
            Anomaly::Lost(log) => of_log(log),
            Anomaly::Repeated => idempotence,
            Anomaly::Reordered => [idempotence, vec![Change::InFlight(1)]].concat(),
            Anomaly::Missed => vec![Change::CommitAfter, Change::ResetToEarliest, Change::Kip890],
            Anomaly::Twice => {
                let own = vec![Change::Transactions, Change::ReadCommitted, Change::Kip890];
                [own, idempotence, of_log(Log::Offsets)].concat()
            }
        };
        all.retain(|change| self.changed(&[*change]) != *self);
        all
    }
}
