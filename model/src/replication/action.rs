//! The actions of the model. Each is an atomic step of the protocol, and one trace event.

use bellwether_trace::{ErrorCode, Rule};

use super::bounds::MAX_BROKERS;
use super::log::Offset;
use super::producers::Batch;
use super::state::{BrokerId, BrokerSet};
pub use crate::rules::Rules;

/// The acks setting of a producer.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Acks {
    /// acks=0: no response.
    None,
    /// acks=1: the leader responds once it has appended the batch.
    One,
    /// acks=all (-1): the leader responds once the high watermark has passed the batch.
    All,
}

impl Acks {
    /// Converts the number used in the protocol.
    pub fn from_code(code: i16) -> Option<Self> {
        match code {
            0 => Some(Acks::None),
            1 => Some(Acks::One),
            -1 => Some(Acks::All),
            _ => None,
        }
    }

    /// The value in a producer's configuration: `0`, `1` or `all`.
    pub fn name(self) -> &'static str {
        match self {
            Acks::None => "0",
            Acks::One => "1",
            Acks::All => "all",
        }
    }
}

/// How a broker comes to lose its whole log.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum LogLoss {
    /// Its disk is replaced, or was never persistent. The broker is down until it starts with the empty disk.
    EmptyDisk,
    /// The log's directory fails while the broker runs. The broker later stops cleanly, and starts without that
    /// directory. For this partition, it is down from the failure on.
    FailedDirectory,
    /// The log's folder is deleted while the broker is down. The rest of its directory stays.
    MissingLog,
}

/// The log end offset of each broker of a rack, after the rack has lost power.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct Kept([u8; MAX_BROKERS]);

impl Kept {
    /// The log end offset of one broker.
    pub fn of(self, broker: BrokerId) -> Offset {
        self.0.get(usize::from(broker)).map_or(0, |end| (*end).into())
    }

    pub(super) fn with(mut self, broker: BrokerId, end: Offset) -> Kept {
        self.0[usize::from(broker)] = end as u8;
        self
    }
}

/// auto.offset.reset: what a consumer does if its committed offset is not valid.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum OffsetReset {
    /// It reads from the start of the log.
    Earliest,
    /// It reads from the high watermark.
    Latest,
    /// It fails, and reads nothing.
    None,
}

/// An atomic step. If the step involves a free choice, such as which leader or how many records, that choice is a
/// field. Everything else follows from the state.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Action {
    /// The controller registers the broker's current incarnation, fenced.
    Register {
        /// The broker.
        broker: BrokerId,
        /// The new leader if the broker led, or was the last candidate of a partition without a leader; None if there
        /// is no candidate.
        leader: Option<BrokerId>,
        /// Whether the broker has proved that it shut down cleanly.
        clean: bool,
    },
    /// The controller ends the broker's session.
    Fence {
        /// The broker.
        broker: BrokerId,
        /// The new leader if the broker led; None if there is no candidate.
        leader: Option<BrokerId>,
    },
    /// An operator unregisters the broker, which ends its session. It stays a replica, and may stay in the ELR. If it
    /// is running, it cannot return before it has restarted.
    Unregister {
        /// The broker.
        broker: BrokerId,
        /// The new leader if the broker led; None if there is no candidate.
        leader: Option<BrokerId>,
    },
    /// The controller unfences a broker that has caught up.
    Unfence {
        /// The broker.
        broker: BrokerId,
    },
    /// The controller moves leadership to another replica.
    Elect {
        /// The new leader.
        leader: BrokerId,
        /// Whether a leader outside ISR and ELR is allowed if there is currently none.
        unclean: bool,
    },
    /// The controller begins the broker's controlled shutdown: it moves leadership away and removes the broker from the
    /// ISR.
    ShutDown {
        /// The broker.
        broker: BrokerId,
        /// The new leader if the broker led; None if there is no candidate.
        leader: Option<BrokerId>,
    },
    /// The controller changes the assignment.
    Reassign {
        /// The requested replicas; None cancels the current reassignment.
        target: Option<BrokerSet>,
        /// The new leader if the old one is removed at once.
        leader: Option<BrokerId>,
    },
    /// The controller changes the configuration.
    Configure {
        /// min.insync.replicas.
        min_isr: u32,
        /// unclean.leader.election.enable.
        unclean: bool,
    },
    /// The controller handles the broker's AlterPartition request.
    AlterPartition {
        /// The sender.
        broker: BrokerId,
        /// The new leader if this completes a reassignment that removes the old one.
        leader: Option<BrokerId>,
    },
    /// The controller handles another copy of an AlterPartition request: the sender had retried, and both copies
    /// arrive.
    AlterAgain {
        /// The sender.
        broker: BrokerId,
        /// The index of the copy ([`super::Broker::copies`]).
        nth: u8,
        /// The new leader if this completes a reassignment that removes the old one.
        leader: Option<BrokerId>,
    },
    /// The broker crashes.
    Crash {
        /// The broker.
        broker: BrokerId,
        /// Its log end offset after the restart.
        keep: Offset,
        /// The high watermark in its checkpoint after the restart.
        high_watermark: Offset,
    },
    /// The broker shuts down cleanly: it flushes its log, and writes a marker with its broker epoch.
    Stop {
        /// The broker.
        broker: BrokerId,
        /// The high watermark in its checkpoint after the restart.
        high_watermark: Offset,
    },
    /// The broker loses its whole log.
    LoseLog {
        /// The broker.
        broker: BrokerId,
        /// How that happens.
        cause: LogLoss,
    },
    /// A rack loses power, so all its running brokers crash.
    CutPower {
        /// These brokers.
        rack: BrokerSet,
        /// What each of them keeps.
        kept: Kept,
    },
    /// The broker restarts with what it has kept.
    Restart {
        /// The broker.
        broker: BrokerId,
    },
    /// The broker applies the metadata log up to an entry, in one step.
    Apply {
        /// The broker.
        broker: BrokerId,
        /// The entry's index.
        index: u32,
    },
    /// The leader appends records.
    Produce {
        /// The leader.
        broker: BrokerId,
        /// The producer's acks.
        acks: Acks,
        /// The batch. It is a retry if its record numbers were sent before, and new otherwise.
        batch: Batch,
    },
    /// The leader rejects a batch of an idempotent producer with OUT_OF_ORDER_SEQUENCE_NUMBER.
    OutOfOrder {
        /// The leader.
        broker: BrokerId,
        /// The batch.
        batch: Batch,
    },
    /// The leader rejects a batch with acks=all because there are too few in-sync replicas.
    Reject {
        /// The leader.
        broker: BrokerId,
    },
    /// The leader recognises a retried batch. The new request waits for the high watermark, as the first one did.
    Duplicate {
        /// The leader.
        broker: BrokerId,
        /// The batch, if producers are idempotent.
        batch: Option<Batch>,
        /// The end of the batch.
        end: Offset,
    },
    /// The leader responds to a produce request that was waiting for acks=all.
    Ack {
        /// The leader.
        broker: BrokerId,
        /// The end of the batch.
        end: Offset,
        /// NONE, NOT_ENOUGH_REPLICAS_AFTER_APPEND or REQUEST_TIMED_OUT.
        error: ErrorCode,
    },
    /// The leader raises its high watermark.
    HighWatermark {
        /// The leader.
        broker: BrokerId,
        /// The new high watermark.
        to: Offset,
    },
    /// A replica returns records to a consumer.
    Read {
        /// The leader, or a follower (KIP-392).
        broker: BrokerId,
        /// The end of these records.
        end: Offset,
    },
    /// A replica deletes the beginning of its log. No replica can copy the deleted records from it again, so the
    /// invariants treat them like records that a consumer has read.
    Delete {
        /// The replica.
        broker: BrokerId,
        /// The new log start offset.
        end: Offset,
    },
    /// The consumer learns of a leader epoch, and asks its leader whether the log still contains the consumer's
    /// position (KIP-320).
    Validate {
        /// The leader.
        broker: BrokerId,
    },
    /// A new consumer takes over, and starts from an offset that its predecessor has committed.
    Resume {
        /// The leader.
        broker: BrokerId,
        /// The committed offset.
        offset: Offset,
    },
    /// The follower sends a fetch. Its earlier fetch to the same leader is lost, or arrives late.
    Fetch {
        /// The follower.
        follower: BrokerId,
        /// The broker that the follower believes to be the leader.
        leader: BrokerId,
    },
    /// The leader receives the fetch.
    Receive {
        /// The follower.
        follower: BrokerId,
        /// The receiver.
        leader: BrokerId,
        /// Which of the follower's fetches to that leader: 0 is the newest, and the others were superseded
        /// ([`super::Broker::flight`]).
        nth: u8,
    },
    /// The leader responds to a fetch that it found valid.
    Respond {
        /// The follower.
        follower: BrokerId,
        /// The sender of the response.
        leader: BrokerId,
        /// Which of the follower's fetches to that leader: 0 is the newest, and the others were superseded
        /// ([`super::Broker::flight`]).
        nth: u8,
        /// The end of the records in the response; ignored if the response is an error.
        end: Offset,
    },
    /// The follower receives the response.
    Fetched {
        /// The follower.
        follower: BrokerId,
        /// The sender of the response.
        leader: BrokerId,
        /// Which of the follower's fetches to that leader: 0 is the newest, and the others were superseded
        /// ([`super::Broker::flight`]).
        nth: u8,
    },
    /// The leader proposes another ISR to the controller.
    ProposeIsr {
        /// The leader.
        broker: BrokerId,
        /// The proposed ISR.
        isr: BrokerSet,
    },
    /// The leader receives the response to its AlterPartition request.
    LearnIsr {
        /// The leader.
        broker: BrokerId,
    },
}

impl Action {
    /// The names of all actions: the names of their trace events; `crash` and `stop`, which appear in a trace as the
    /// next `start`; and those in [`Action::UNTRACED`].
    pub const NAMES: [&str; 33] = [
        "register",
        "fence",
        "unfence",
        "elect",
        "alter-partition",
        "crash",
        "restart",
        "apply",
        "produce",
        "reject",
        "duplicate",
        "ack",
        "high-watermark",
        "read",
        "fetch",
        "receive",
        "respond",
        "fetched",
        "propose-isr",
        "learn-isr",
        "stop",
        "shut-down",
        "reassign",
        "configure",
        "out-of-order",
        "validate",
        "delete",
        "empty-disk",
        "fail-directory",
        "delete-log",
        "cut-power",
        "unregister",
        "resume",
    ];

    /// The actions that the coverage of a trace leaves out. A trace lacks a client's own steps, and the oracle checks
    /// deletions outside the model. Lost logs and outages look like crashes. For `unregister`, the `fence` before it counts.
    pub const UNTRACED: [&str; 8] =
        ["validate", "resume", "delete", "empty-disk", "fail-directory", "delete-log", "cut-power", "unregister"];

    /// The index of its name in [`Action::NAMES`].
    pub fn kind(&self) -> usize {
        match self {
            Action::Register { .. } => 0,
            Action::Fence { .. } => 1,
            Action::Unfence { .. } => 2,
            Action::Elect { .. } => 3,
            Action::AlterPartition { .. } | Action::AlterAgain { .. } => 4,
            Action::Crash { .. } => 5,
            Action::Restart { .. } => 6,
            Action::Apply { .. } => 7,
            Action::Produce { .. } => 8,
            Action::Reject { .. } => 9,
            Action::Duplicate { .. } => 10,
            Action::Ack { .. } => 11,
            Action::HighWatermark { .. } => 12,
            Action::Read { .. } => 13,
            Action::Fetch { .. } => 14,
            Action::Receive { .. } => 15,
            Action::Respond { .. } => 16,
            Action::Fetched { .. } => 17,
            Action::ProposeIsr { .. } => 18,
            Action::LearnIsr { .. } => 19,
            Action::Stop { .. } => 20,
            Action::ShutDown { .. } => 21,
            Action::Reassign { .. } => 22,
            Action::Configure { .. } => 23,
            Action::OutOfOrder { .. } => 24,
            Action::Validate { .. } => 25,
            Action::Delete { .. } => 26,
            Action::LoseLog { cause: LogLoss::EmptyDisk, .. } => 27,
            Action::LoseLog { cause: LogLoss::FailedDirectory, .. } => 28,
            Action::LoseLog { cause: LogLoss::MissingLog, .. } => 29,
            Action::CutPower { .. } => 30,
            Action::Unregister { .. } => 31,
            Action::Resume { .. } => 32,
        }
    }

    /// The action's name.
    pub fn name(&self) -> &'static str {
        Self::NAMES[self.kind()]
    }
}

/// Limits on faults and on the number of records. Recovery is never limited.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Budget {
    /// Number of records.
    pub records: u32,
    /// Maximum number of records in a batch.
    pub batch: u32,
    /// Number of crashes.
    pub crashes: u32,
    /// Number of crashes that lose records.
    pub lossy: u32,
    /// Number of clean shutdowns.
    pub stops: u32,
    /// Number of sessions of live brokers that expire.
    pub fences: u32,
    /// Number of ISR members that leaders propose to remove.
    pub shrinks: u32,
    /// Number of requested elections.
    pub elections: u32,
    /// Number of producer retries that the leader recognises as duplicates.
    pub retries: u32,
    /// Number of controlled shutdowns.
    pub shutdowns: u32,
    /// Number of reassignments.
    pub reassigns: u32,
    /// Number of configuration changes.
    pub configures: u32,
    /// Number of retried batches.
    pub resends: u32,
    /// Number of superseded fetches that stay in flight. The first ones to be superseded use up this budget.
    pub stale: u32,
    /// Number of late heartbeats from a broker's previous incarnation.
    pub beats: u32,
    /// Number of fetches that stay in flight after their sender has stopped. The first such fetches use up this budget.
    pub orphans: u32,
    /// Number of AlterPartition requests that arrive twice.
    pub copies: u32,
    /// Number of brokers that return with an empty disk.
    pub empty_disks: u32,
    /// Number of log directories that fail.
    pub failed_dirs: u32,
    /// Number of logs that are deleted while their broker is down.
    pub missing_logs: u32,
    /// Number of times that a broker is unregistered.
    pub unregisters: u32,
    /// Number of consumers that resume from a committed offset.
    pub resumes: u32,
}

impl Budget {
    /// No limits, for traces. There the oracle tracks fetches and requests in flight outside the state.
    pub const UNLIMITED: Budget = Budget {
        records: u32::MAX,
        batch: u32::MAX,
        crashes: u32::MAX,
        lossy: u32::MAX,
        stops: u32::MAX,
        fences: u32::MAX,
        shrinks: u32::MAX,
        elections: u32::MAX,
        retries: u32::MAX,
        shutdowns: u32::MAX,
        reassigns: u32::MAX,
        configures: u32::MAX,
        resends: u32::MAX,
        stale: 0,
        beats: u32::MAX,
        orphans: 0,
        copies: 0,
        empty_disks: u32::MAX,
        failed_dirs: u32::MAX,
        missing_logs: u32::MAX,
        unregisters: u32::MAX,
        resumes: u32::MAX,
    };
}

/// Which of the producers' records a state remembers, so that invariants can check later that they still exist.
/// Remembering less gives fewer states.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub enum Noted {
    /// The acknowledged records, by acks.
    #[default]
    Acknowledged,
    /// The acknowledged records, and with acks=0 every record that a leader has appended, as if acknowledged with
    /// acks=1.
    Sent,
    /// No records. This is enough to check guarantees to consumers.
    Nothing,
}

/// Parameters of the step function.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Config {
    /// Whether eligible leader replicas are enabled (KIP-966).
    pub elr: bool,
    /// Whether a new fetch replaces the follower's fetch to any other leader. This keeps the exhaustive search small.
    /// In a trace, a follower can have one fetch in flight to each leader.
    pub one_flight: bool,
    /// Whether the state tracks which records form a batch. Only the exhaustive search sets this. For a trace, the
    /// oracle tracks batches outside the state, for any number of records.
    pub numbered: bool,
    /// enable.idempotence: producers add sequence numbers to their batches (KIP-98). Only in exhaustive search.
    pub idempotent: bool,
    /// max.in.flight.requests.per.connection: how many batches a producer may have sent without a response.
    pub in_flight: u32,
    /// Whether consumers can also read from followers (KIP-392).
    pub follower_reads: bool,
    /// Whether a broker reads the records for a fetch response only when it sends the response. Its log may have
    /// changed by then. Only in exhaustive search.
    pub late_reads: bool,
    /// Whether a leader responds to a fetch whose sender has since restarted, although nobody receives the response.
    /// Otherwise the fetch disappears on arrival, which only makes a difference in a trace.
    pub answers_orphans: bool,
    /// Whether a rejected ISR starts a new partition epoch (alter-partition.refused-epoch). The search sets this only
    /// if requests can arrive twice, because nothing depends on it otherwise. A trace says for each rejection whether
    /// the epoch changed.
    pub refused_epochs: bool,
    /// Whether brokers flush each batch (flush.messages=1).
    pub flushes: bool,
    /// The number of racks, of which one may lose power. 0 if none may.
    pub racks: u32,
    /// Whether a consumer validates its committed offset by the leader epoch that was committed with it (KIP-320).
    pub commits_epoch: bool,
    /// What a consumer does if its committed offset is not valid.
    pub offset_reset: OffsetReset,
    /// Which of the producers' records the state remembers.
    pub noted: Noted,
    /// The enabled rules.
    pub rules: Rules,
    /// The limits.
    pub budget: Budget,
}

impl Config {
    /// The full protocol without limits, for checking traces.
    pub fn oracle() -> Self {
        let noted = Noted::Acknowledged;
        Config {
            elr: false,
            one_flight: false,
            numbered: false,
            idempotent: false,
            in_flight: 1,
            follower_reads: true,
            late_reads: false,
            answers_orphans: true,
            refused_epochs: false,
            flushes: false,
            racks: 0,
            commits_epoch: true,
            offset_reset: OffsetReset::Earliest,
            noted,
            rules: Rules::ALL,
            budget: Budget::UNLIMITED,
        }
    }

    /// Enables or disables eligible leader replicas.
    #[must_use]
    pub fn with_elr(self, elr: bool) -> Self {
        Config { elr, ..self }
    }
}

/// Why an action is impossible in a state.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Refusal {
    /// The rule that forbids it; None if the action is meaningless in this state.
    pub rule: Option<Rule>,
    /// The reason in words.
    pub why: &'static str,
}
