//! The replication state of one partition: the controller's metadata, the brokers, and what clients were told.
//!
//! Nothing is stored that can be derived: a broker's role and view follow from the metadata entry that it has applied.

use bellwether_trace::{ErrorCode, Rule};
use smallvec::SmallVec;

use super::action::Config;
use super::log::{Epoch, Log, Offset};
use super::producers::Sent;
use crate::rules::Rules;
/// A set of brokers.
pub use crate::set::Set as BrokerSet;

/// Maximum number of brokers that are or were replicas. A bound allows fewer: [`super::bounds::MAX_BROKERS`].
pub const MAX_BROKERS: usize = 8;

/// A replica of the partition, by its index in the assignment, from 0.
pub type BrokerId = u8;

/// The partition and its brokers after a batch of the controller's metadata log.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct MetaEntry {
    /// The leader, if there is one.
    pub leader: Option<BrokerId>,
    /// Grows whenever a record sets the leader, even to none.
    pub leader_epoch: Epoch,
    /// The committed in-sync replicas.
    pub isr: BrokerSet,
    /// The eligible leader replicas (KIP-966); empty unless they are enabled.
    pub elr: BrokerSet,
    /// The leader at the time the ISR became empty; None while there is a leader.
    pub last_known_leader: Option<BrokerId>,
    /// Grows with each change of leader, ISR or ELR.
    pub partition_epoch: u32,
    /// The assigned replicas. During a reassignment these include both the added and the removed ones.
    pub replicas: BrokerSet,
    /// Replicas added by the current reassignment.
    pub adding: BrokerSet,
    /// Replicas removed by the current reassignment.
    pub removing: BrokerSet,
    /// The configured min.insync.replicas.
    pub min_isr: u32,
    /// unclean.leader.election.enable.
    pub unclean: bool,
    /// Brokers without a session.
    pub fenced: BrokerSet,
    /// Brokers in controlled shutdown, from their request until they register again.
    pub stopping: BrokerSet,
    /// The registered incarnation of each broker, which stands for its broker epoch. 0 means none.
    pub incarnations: [u16; MAX_BROKERS],
}

impl MetaEntry {
    /// The effective min.insync.replicas: at most the number of replicas.
    pub fn min_isr(&self) -> u32 {
        self.min_isr.min(self.replicas.len())
    }

    /// Brokers that have a session and are not shutting down.
    pub fn active(&self) -> BrokerSet {
        BrokerSet(u8::MAX).minus(self.fenced).minus(self.stopping)
    }

    /// Whether replicas are being added or removed.
    pub fn is_reassigning(&self) -> bool {
        !self.adding.is_empty() || !self.removing.is_empty()
    }
}

/// The part of the controller's metadata log that concerns the partition. Its last entry is the controller's state.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Metadata {
    /// The index of the first retained entry.
    pub base: u32,
    /// Never empty.
    pub entries: SmallVec<[MetaEntry; 4]>,
}

impl Metadata {
    /// The controller's state.
    pub fn last(&self) -> &MetaEntry {
        self.entries.last().expect("the metadata log starts with the partition's creation and is never emptied")
    }

    /// The index of the last entry.
    pub fn last_index(&self) -> u32 {
        self.base + self.entries.len() as u32 - 1
    }

    /// The entry at an index, if it is retained.
    pub fn get(&self, index: u32) -> Option<&MetaEntry> {
        self.entries.get(index.checked_sub(self.base)? as usize)
    }
}

/// What a leader knows about a follower from its last valid fetch in this leader epoch.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Remote {
    /// The follower's log end offset.
    pub end: Offset,
    /// The incarnation that sent the fetch.
    pub incarnation: u16,
}

/// An AlterPartition request, from when it is sent until its sender learns the result.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Alter {
    /// The proposed ISR.
    pub isr: BrokerSet,
    /// The incarnation of each member as known to the leader; 0 means "unknown, do not check" (broker epoch -1).
    pub incarnations: [u16; MAX_BROKERS],
    /// The sender's leader epoch.
    pub leader_epoch: Epoch,
    /// The partition epoch on which the proposal is based.
    pub partition_epoch: u32,
    /// The sender's own incarnation.
    pub incarnation: u16,
    /// Its progress.
    pub status: AlterStatus,
}

/// The progress of an AlterPartition request.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum AlterStatus {
    /// The controller has not handled it yet.
    Sent,
    /// The controller has handled it, and the response is in flight.
    Decided {
        /// NONE, or the reason for the rejection.
        error: ErrorCode,
        /// The new partition epoch. 0 if the controller rejected the request, or if the change started a new leader
        /// epoch.
        partition_epoch: u32,
    },
}

/// A fetch in flight, or its response.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Flight<L> {
    /// The receiver of the fetch.
    pub leader: BrokerId,
    /// The follower's leader epoch when it sent the fetch.
    pub leader_epoch: Epoch,
    /// Its log end offset at that time.
    pub fetch_offset: Offset,
    /// The latest epoch of its epoch cache at that time.
    pub last_fetched_epoch: Option<Epoch>,
    /// Its incarnation.
    pub incarnation: u16,
    /// Its progress.
    pub phase: Phase<L>,
}

/// The progress of a fetch.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Phase<L> {
    /// In flight to the leader.
    Requested,
    /// Valid, and in the leader's purgatory.
    Received,
    /// The response is in flight.
    Answered(FetchResponse<L>),
}

/// The response to a fetch.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum FetchResponse<L> {
    /// An error.
    Error(ErrorCode),
    /// The logs diverge: the leader's largest epoch that is at most the follower's latest one, and where it ends.
    Diverging {
        /// The leader's epoch.
        epoch: Epoch,
        /// Its end.
        end: Offset,
    },
    /// Records, possibly none, as they were in the leader's log when it responded.
    Records {
        /// The records.
        records: L,
        /// The leader's high watermark.
        high_watermark: Offset,
    },
}

/// A replica.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Broker<L> {
    /// Whether it is running.
    pub alive: bool,
    /// Whether it lost records in a crash, and has not registered since.
    pub lossy: bool,
    /// Whether the broker can prove that its last shutdown was clean. The proof is valid only for its next
    /// registration.
    pub clean: bool,
    /// Whether an operator has unregistered it, and it has not registered since. To the partition it is only fenced, so
    /// the metadata log does not show this.
    pub unregistered: bool,
    /// Number of times it has started.
    pub incarnation: u16,
    /// The last metadata entry that it has applied; None after a start.
    pub applied: Option<u32>,
    /// Its log.
    pub log: L,
    /// Its high watermark.
    pub high_watermark: Offset,
    /// The ISR that it knows. A leader may learn it from an AlterPartition response before it applies the entry.
    pub isr: BrokerSet,
    /// The partition epoch of that ISR.
    pub partition_epoch: u32,
    /// The proposed ISR, which a leader also counts until it knows the result.
    pub pending: Option<BrokerSet>,
    /// Its AlterPartition request. The request and `pending` can each outlive the other, and the request also outlives
    /// a crash of its sender.
    pub alter: Option<Alter>,
    /// Earlier AlterPartition requests of which a second copy may still arrive.
    pub copies: Vec<Alter>,
    /// Whether a heartbeat of an earlier incarnation may still arrive. That incarnation had caught up with the
    /// metadata, so its heartbeat can unfence the broker.
    pub beats_on: bool,
    /// Leader only: the start offset of its epoch.
    pub epoch_start: Offset,
    /// Leader only: what it knows about its followers.
    pub remote: [Option<Remote>; MAX_BROKERS],
    /// Only without the rule idempotence.truncation: the log as it was before a truncation. The producer state still
    /// has its batches.
    pub remembered: L,
    /// Leader only: the ends of batches that are waiting for acks=all, ascending.
    pub waiting: SmallVec<[Offset; 4]>,
    /// Follower only: whether it has received a valid response from its leader, even an empty one, in the current
    /// leader epoch.
    pub in_step: bool,
    /// Its fetches in flight, at most one per leader.
    pub fetches: SmallVec<[Flight<L>; 1]>,
    /// Fetches that are still in flight although a newer one to the same leader has superseded them, or their sender
    /// has restarted.
    pub stale: Vec<Flight<L>>,
}

impl<L: Log> Broker<L> {
    /// Clears everything that a crash loses.
    pub(crate) fn forget_volatile(&mut self) {
        self.applied = None;
        self.isr = BrokerSet::default();
        self.partition_epoch = 0;
        self.pending = None;
        self.epoch_start = 0;
        self.remembered = L::default();
        self.remote = [None; MAX_BROKERS];
        self.waiting.clear();
        self.in_step = false;
    }

    /// Its fetch to `leader`.
    pub fn fetch_to(&self, leader: BrokerId) -> Option<&Flight<L>> {
        self.fetches.iter().find(|f| f.leader == leader)
    }

    /// Its fetch to `leader`: 0 is the newest; n > 0 is the superseded one at index n - 1 of [`Broker::stale`].
    pub fn flight(&self, leader: BrokerId, nth: u8) -> Option<&Flight<L>> {
        match nth.checked_sub(1) {
            None => self.fetch_to(leader),
            Some(at) => self.stale.get(usize::from(at)).filter(|f| f.leader == leader),
        }
    }

    /// All its fetches, each with the number that distinguishes it from others to the same leader.
    pub fn flights(&self) -> impl Iterator<Item = (u8, &Flight<L>)> {
        let stale = self.stale.iter().zip(1..).map(|(f, nth)| (nth, f));
        self.fetches.iter().map(|f| (0, f)).chain(stale)
    }

    /// The replicas that must have a record before the high watermark can pass it (KIP-497's maximal ISR).
    pub fn maximal_isr(&self) -> BrokerSet {
        self.isr.union(self.pending.unwrap_or_default())
    }
}

/// Counts of what has happened so far. The bound's limits and the guarantees depend on them.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct Used {
    /// Number of produced records, which is also the number of the next one.
    pub records: u32,
    /// Number of crashes.
    pub crashes: u32,
    /// Number of crashes that lost records.
    pub lossy: u32,
    /// Number of clean shutdowns.
    pub stops: u32,
    /// Number of sessions of live brokers that expired.
    pub fences: u32,
    /// Number of members that leaders proposed to remove from the ISR.
    pub shrinks: u32,
    /// Number of requested elections.
    pub elections: u32,
    /// Number of producer retries.
    pub retries: u32,
    /// Number of controlled shutdowns.
    pub shutdowns: u32,
    /// Number of reassignments, including cancelled ones.
    pub reassigns: u32,
    /// Number of configuration changes.
    pub configures: u32,
    /// The smallest min.insync.replicas in effect so far.
    pub min_isr: u32,
    /// 1 if a cancellation or a move has removed replicas, and left the ISR below min.insync.replicas. Otherwise 0.
    pub reverted: u32,
    /// Number of retried batches.
    pub resends: u32,
    /// 1 if a leader has reported a batch as a duplicate although its log lacks the batch, or as out of order although
    /// its log has the batch. Otherwise 0.
    pub misjudged: u32,
    /// Number of superseded fetches that stayed in flight.
    pub stale: u32,
    /// Number of late heartbeats from a broker's previous incarnation.
    pub beats: u32,
    /// Number of fetches that outlived their sender.
    pub orphans: u32,
    /// Number of AlterPartition requests that arrived twice.
    pub copies: u32,
    /// 1 after an unclean election, and otherwise 0.
    pub unclean: u32,
    /// 1 if the last replica standing may have lost committed records, and otherwise 0. This happens when the only
    /// member of the ISR registers again after losing records. With eligible leader replicas, it happens when the last
    /// known leader is elected after any broker has lost records.
    pub standing: u32,
    /// Number of brokers that got an empty disk.
    pub empty_disks: u32,
    /// Number of log directories that failed.
    pub failed_dirs: u32,
    /// Number of logs that were deleted while their broker was down.
    pub missing_logs: u32,
    /// Number of brokers that crashed when their rack lost power.
    pub powered_off: u32,
    /// Number of the last four kinds of faults that destroyed a copy of records that may be committed.
    pub other_lossy: u32,
    /// Number of times that a broker was unregistered.
    pub unregisters: u32,
    /// Number of consumers that resumed from a committed offset.
    pub resumes: u32,
    /// 1 if such a consumer has skipped a record, and otherwise 0.
    pub skipped: u32,
    /// 1 if it has skipped a record that is older than the leader epoch of its commit, and otherwise 0. Such a record
    /// was never committed, and came back because its writer was elected uncleanly.
    pub skipped_older: u32,
}

impl Used {
    /// The crashes and the lost logs. Each costs a broker its place in the ELR.
    pub fn unclean_stops(&self) -> u32 {
        self.crashes + self.powered_off + self.empty_disks + self.failed_dirs + self.missing_logs
    }

    /// How often a broker may have lost its copy of a committed record. With flush.messages=1, no crash does that.
    pub fn lost_copies(&self, config: &Config) -> u32 {
        self.other_lossy + if config.flushes { 0 } else { self.lossy }
    }
}

/// A consumer that reads the partition from its start.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Consumer<L> {
    /// The log as the consumer has seen it. After a truncation is reported, this is the leader's log up to the new
    /// position, followed by what the consumer reads next. The end is the consumer's position, and validation uses the
    /// epoch of the last record. There is no epoch cache.
    pub log: L,
    /// The leader epoch in which it has validated its position.
    pub epoch: Epoch,
}

/// The replication state of one partition.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct State<L> {
    /// The controller's metadata log.
    pub metadata: Metadata,
    /// The replicas, by their index in the assignment.
    pub brokers: SmallVec<[Broker<L>; 3]>,
    /// The longest log that a consumer has read.
    pub seen: L,
    /// A consumer whose reads are tracked; None in traces.
    pub consumer: Option<Consumer<L>>,
    /// The longest log acknowledged with acks=all.
    pub acked_all: L,
    /// The longest log acknowledged with acks=1.
    pub acked_one: L,
    /// Which records form a batch, and which producer sent them.
    pub sent: Sent,
    /// The counts of faults and other events.
    pub used: Used,
}

/// A broker when the partition is created.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Start {
    /// Whether it is running.
    pub alive: bool,
    /// Number of times it has started.
    pub incarnation: u16,
    /// Whether it can prove that its last shutdown was clean.
    pub clean: bool,
}

impl<L: Log> State<L> {
    /// A new partition with this first metadata entry (index 0), which no broker has applied yet. Logs are empty.
    pub fn created(entry: MetaEntry, brokers: &[Start]) -> Self {
        let mut state = State {
            metadata: Metadata { base: 0, entries: smallvec::smallvec![entry] },
            brokers: SmallVec::new(),
            seen: L::default(),
            consumer: None,
            acked_all: L::default(),
            acked_one: L::default(),
            sent: Sent::default(),
            used: Used { min_isr: entry.min_isr(), ..Used::default() },
        };
        brokers.iter().for_each(|start| state.join(*start));
        state
    }

    /// Adds a broker that may become a replica. It has an empty log, and no view of the partition.
    pub fn join(&mut self, start: Start) {
        self.brokers.push(Broker {
            alive: start.alive,
            lossy: false,
            clean: start.clean,
            unregistered: false,
            incarnation: start.incarnation,
            applied: None,
            log: L::default(),
            high_watermark: 0,
            isr: BrokerSet::default(),
            partition_epoch: 0,
            pending: None,
            alter: None,
            copies: Vec::new(),
            beats_on: false,
            epoch_start: 0,
            remote: [None; MAX_BROKERS],
            remembered: L::default(),
            waiting: SmallVec::new(),
            fetches: SmallVec::new(),
            stale: Vec::new(),
            in_step: false,
        });
    }

    /// A partition whose creation all brokers have applied. Broker 0 leads, and all `replicas` are in sync. The spare
    /// brokers are not replicas yet.
    pub fn initial(replicas: usize, spares: usize, min_isr: u32, unclean: bool) -> Self {
        let brokers = replicas + spares;
        let entry = MetaEntry {
            leader: Some(0),
            leader_epoch: 0,
            isr: BrokerSet::all(replicas),
            elr: BrokerSet::default(),
            last_known_leader: None,
            partition_epoch: 0,
            replicas: BrokerSet::all(replicas),
            adding: BrokerSet::default(),
            removing: BrokerSet::default(),
            min_isr,
            unclean,
            fenced: BrokerSet::default(),
            stopping: BrokerSet::default(),
            incarnations: std::array::from_fn(|b| u16::from(b < brokers)),
        };
        let mut state: State<L> =
            State::created(entry, &vec![Start { alive: true, incarnation: 1, clean: false }; brokers]);
        for broker in &mut state.brokers {
            broker.applied = Some(0);
            broker.isr = entry.isr;
        }
        state.brokers[0].log.begin_epoch(0);
        state
    }

    /// Whether this offset is a batch boundary in the log. Batches are written, sent and kept as a whole, so a record's
    /// number tells in every log whether the record ends its batch.
    pub fn ends_batch(&self, log: &L, offset: Offset) -> bool {
        self.sent.joined == 0
            || offset.checked_sub(1).and_then(|at| log.record(at)).is_none_or(|r| self.sent.ends_batch(r.id))
    }

    /// The controller's state.
    pub fn controller(&self) -> &MetaEntry {
        self.metadata.last()
    }

    /// The replica with this number, if there is one.
    pub fn broker(&self, b: BrokerId) -> Option<&Broker<L>> {
        self.brokers.get(usize::from(b))
    }

    /// The numbers of all brokers that are, were, or may become replicas.
    pub fn ids(&self) -> impl Iterator<Item = BrokerId> + use<L> {
        0..self.brokers.len() as BrokerId
    }

    /// The entry that a broker has applied; None after a start, and while it is down.
    pub fn view(&self, b: BrokerId) -> Option<&MetaEntry> {
        self.metadata.get(self.broker(b)?.applied?)
    }

    /// Whether a broker is running although it was unregistered. The controller refuses its heartbeats until it restarts.
    pub fn is_excluded(&self, b: BrokerId) -> bool {
        let registered = self.controller().incarnations[usize::from(b)];
        self.broker(b).is_some_and(|b| b.unregistered && b.alive && b.incarnation == registered)
    }

    /// Whether a broker considers itself a replica, rightly or not.
    pub fn is_assigned(&self, b: BrokerId) -> bool {
        self.view(b).is_some_and(|v| v.replicas.contains(b))
    }

    /// Whether a broker considers itself the leader, rightly or not.
    pub fn leads(&self, b: BrokerId) -> bool {
        self.view(b).is_some_and(|v| v.leader == Some(b))
    }

    /// The broker that leads in the latest leader epoch and has applied it.
    pub fn current_leader(&self) -> Option<BrokerId> {
        let c = self.controller();
        c.leader.filter(|l| self.leads(*l) && self.view(*l).is_some_and(|v| v.leader_epoch == c.leader_epoch))
    }

    /// Drops the metadata entries that no broker with these rules can act on any more. Indices do not change.
    pub fn trim(&mut self, rules: Rules) {
        self.trim_before(self.metadata.last_index(), rules);
    }

    /// Like [`State::trim`], but keeps the entries from the index `needed` on.
    pub(super) fn trim_before(&mut self, mut needed: u32, rules: Rules) {
        let catches_up = rules.holds(Rule::RegistrationCatchUp);
        let last = self.metadata.last_index();
        for (i, b) in self.brokers.iter().enumerate() {
            let from = match b.applied {
                Some(index) => index,
                // A broker that has applied nothing starts at its own registration at the earliest. That entry may not
                // exist yet.
                None if catches_up => {
                    let own = |e: &MetaEntry| b.alive && e.incarnations[i] == b.incarnation;
                    let first = self.metadata.entries.iter().position(own);
                    first.map_or(last, |n| self.metadata.base + n as u32)
                }
                None => self.metadata.base,
            };
            needed = needed.min(from);
        }
        let drop = (needed - self.metadata.base) as usize;
        if drop > 0 {
            self.metadata.entries.drain(..drop);
        }
        self.metadata.base = needed;
    }
}
