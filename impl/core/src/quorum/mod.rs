//! One controller's part of the quorum that replicates the metadata log (KIP-595, KIP-630, KIP-853, KIP-996).
//!
//! After each input the host carries out the effects in order, and then settles the machine:
//!
//! 1. If [`Quorum::unstored`] returns an election state, it writes that to disk and calls [`Quorum::stored`]. Until then
//!    no response may leave the node.
//! 2. It sends the requests of [`Quorum::calls`], and reports each outcome to [`Quorum::on_response`].
//! 3. It flushes the log when convenient and calls [`Quorum::flushed`], and calls [`Quorum::tick`] when that is due.

mod calls;
mod changes;
mod election;
mod follower;
mod invariants;
mod leader;
mod log;
mod messages;
#[cfg(test)]
mod tests;
mod voters;

use std::collections::BTreeMap;

use bellwether_trace::{Election, Event, NodeId, QuorumPrefix, QuorumRole, QuorumStart, ReplicaKey, Rule};
use bellwether_wire::{Batch, ResponseError};

use crate::{Endpoint, Endpoints, Millis, Rules};
pub use changes::VoterChangeError;
pub use follower::SnapshotDownload;
pub use leader::Progress;
pub use log::{QuorumLog, Snapshot};
use messages::Channel;
pub use messages::{
    Leadership, LogFetch, QuorumCall, QuorumReply, QuorumRequest, QuorumResponse, SnapshotFetch, VoterChange,
};
pub use voters::Voters;

/// A node's configuration.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct QuorumConfig {
    /// The node and its directory.
    pub me: ReplicaKey,
    /// Its advertised listeners.
    pub endpoints: Endpoints,
    /// The name of the listener at which controllers reach each other.
    pub listener: String,
    /// controller.quorum.voters. Their addresses take precedence over those in the log.
    pub configured: Voters,
    /// controller.quorum.bootstrap.servers.
    pub bootstrap: Vec<Endpoint>,
    /// controller.quorum.fetch.timeout.ms.
    pub fetch_timeout: Millis,
    /// controller.quorum.election.timeout.ms.
    pub election_timeout: Millis,
    /// controller.quorum.election.backoff.max.ms.
    pub election_backoff: Millis,
    /// controller.quorum.retry.backoff.ms.
    pub retry_backoff: Millis,
    /// Whether it may stand with an empty log, or vote for one. A former broker may not: its cluster has a log.
    pub may_found: bool,
    /// Whether it asks to become a voter of a dynamic quorum.
    pub joins: bool,
    /// The wall-clock time at time 0, in ms, for the timestamps of control records.
    pub started: i64,
    /// The seed of its election timeouts.
    pub seed: u64,
}

impl QuorumConfig {
    /// Kafka's defaults, for a node that knows no others.
    pub fn new(me: ReplicaKey, endpoints: Endpoints) -> QuorumConfig {
        QuorumConfig {
            me,
            listener: endpoints.keys().next().cloned().unwrap_or_default(),
            endpoints,
            configured: Voters::default(),
            bootstrap: Vec::new(),
            fetch_timeout: 2_000,
            election_timeout: 1_000,
            election_backoff: 1_000,
            retry_backoff: 20,
            may_found: true,
            joins: false,
            started: 0,
            seed: me.directory as u64,
        }
    }
}

/// An effect of a step. If a truncation or an installation fails, the machine must not be used again.
#[derive(Clone, PartialEq, Debug)]
#[allow(clippy::large_enum_variant, reason = "a step has few effects, and they live for that step")]
pub enum QuorumEffect {
    /// Write this event.
    Trace(Event),
    /// Append these batches with the offsets and epochs in their `header`s. If that fails, call [`Quorum::refused`].
    Append(Vec<Batch>),
    /// Cut the log at this offset, durably.
    Truncate(i64),
    /// Write this snapshot durably, and then restart the log at its end.
    Install(Snapshot),
}

type Effects = Vec<QuorumEffect>;

/// What a node remembers until its next transition.
#[derive(Clone, Debug, Default)]
struct Round {
    number: u64,
    /// When the role times out. A leader goes by its followers' fetches instead.
    deadline: Millis,
    /// When each line may be used again: never while a call is in flight, or after a final answer.
    busy: BTreeMap<Channel, Millis>,
    /// The answers to a prospective's or a candidate's requests. A leader keeps those that elected it.
    votes: BTreeMap<NodeId, bool>,
    /// A prospective has not waited for a timeout after its start.
    early: bool,
    /// A follower has had an answer from its leader within the fetch timeout.
    heard: bool,
    /// That answer showed that it has everything, and that all of it is committed.
    caught_up: bool,
    /// Its leader is silent, so it asks other nodes too.
    searching: bool,
    download: Option<SnapshotDownload>,
    /// When the round began.
    since: Millis,
    /// The end of the log at that time: for a leader, the start of its epoch.
    start: i64,
    /// What a leader knows of the other controllers.
    replicas: BTreeMap<NodeId, Progress>,
    /// A resigned leader's preferred successors.
    successors: Vec<ReplicaKey>,
}

/// A voter or an observer of the metadata log.
#[derive(Clone, Debug)]
pub struct Quorum {
    config: QuorumConfig,
    rules: Rules,
    election: Election,
    /// The election state on disk.
    stored: Election,
    role: QuorumRole,
    round: Round,
    log: QuorumLog,
    high_watermark: i64,
    /// The leader's address according to the last message that had it.
    leader_endpoint: Option<Endpoint>,
    /// The number of fetches sent in search of a leader.
    searches: usize,
    /// The node is shutting down, and does not stand for election.
    stopping: bool,
}

impl Quorum {
    /// Starts from what is on disk, all of which must be flushed. The first voter asks for pre-votes at once.
    pub fn start(
        now: Millis,
        config: QuorumConfig,
        rules: Rules,
        stored: Election,
        mut log: QuorumLog,
        fx: &mut Effects,
    ) -> Quorum {
        let end = log.end();
        log.flushed = end.offset;
        let blank = Election { epoch: stored.epoch.max(end.epoch), leader: None, voted: None };
        let led = stored.leader == Some(config.me.id);
        let (election, role) = match stored.leader {
            _ if stored.epoch < end.epoch || led && !rules.on(Rule::QuorumVoteKept) => (blank, QuorumRole::Unattached),
            _ if led && rules.on(Rule::QuorumNeverLeadAgain) => (stored, QuorumRole::Resigned),
            _ if led => (stored, QuorumRole::Leader),
            Some(_) => (stored, QuorumRole::Follower),
            None => (stored, QuorumRole::Unattached),
        };
        let high_watermark = log.snapshot().map_or(0, |snapshot| snapshot.end.offset);
        let voters = log.voters_at(high_watermark).keys().collect();
        let changes = log.changes_after(high_watermark);
        let event = QuorumStart { replica: config.me, election, role, log: end, high_watermark, voters, changes };
        fx.push(QuorumEffect::Trace(Event::QuorumStart(event)));
        let mut quorum = Quorum {
            config,
            rules,
            election,
            stored,
            role,
            round: Round::default(),
            log,
            high_watermark,
            leader_endpoint: None,
            searches: 0,
            stopping: false,
        };
        quorum.enter(now, role);
        if role != QuorumRole::Leader && quorum.rank() == 0 && quorum.may_stand() {
            quorum.prospect(now, true, fx);
        }
        quorum
    }

    /// The configuration.
    pub fn config(&self) -> &QuorumConfig {
        &self.config
    }

    /// The node's role.
    pub fn role(&self) -> QuorumRole {
        self.role
    }

    /// Its election state, whether or not that is on disk yet.
    pub fn election(&self) -> Election {
        self.election
    }

    /// Its log.
    pub fn log(&self) -> &QuorumLog {
        &self.log
    }

    /// The offset below which it knows the log to be committed.
    pub fn high_watermark(&self) -> i64 {
        self.high_watermark
    }

    /// The epoch, if this node is its leader.
    pub fn leading(&self) -> Option<i32> {
        (self.role == QuorumRole::Leader).then_some(self.election.epoch)
    }

    /// Whether this node is the only voter.
    pub fn is_alone(&self) -> bool {
        self.log.voters().count() == 1 && self.is_voter(self.config.me)
    }

    /// What this node knows of the current epoch.
    pub fn known(&self) -> Leadership {
        let Election { epoch, leader, .. } = self.election;
        Leadership { epoch, leader, endpoint: leader.and_then(|leader| self.address(leader)) }
    }

    /// The election state to write, if the disk has another.
    pub fn unstored(&self) -> Option<Election> {
        let voted = self.election.voted.filter(|_| self.rules.on(Rule::QuorumVoteDurable));
        Some(Election { voted, ..self.election }).filter(|election| *election != self.stored)
    }

    /// The state from [`Quorum::unstored`] is on disk.
    pub fn stored(&mut self, now: Millis, fx: &mut Effects) {
        let Some(election) = self.unstored() else { return };
        self.stored = election;
        fx.push(QuorumEffect::Trace(Event::QuorumStore(election)));
        if self.role == QuorumRole::Leader {
            self.open_epoch(now, fx);
        }
    }

    /// The log is on disk up to this offset.
    pub fn flushed(&mut self, now: Millis, offset: i64, fx: &mut Effects) {
        let log = self.log.prefix(offset);
        if log.offset > self.log.flushed {
            self.log.flushed = log.offset;
            fx.push(QuorumEffect::Trace(Event::QuorumFlush(QuorumPrefix { log })));
            self.commit(now, fx);
        }
    }

    /// The disk has refused an append, and the log ends at this offset. A leader makes way for one that can write.
    pub fn refused(&mut self, now: Millis, offset: i64, fx: &mut Effects) {
        self.log.truncate(offset);
        fx.push(QuorumEffect::Trace(Event::QuorumRefused(QuorumPrefix { log: self.log.end() })));
        self.round.busy.insert(Channel::Fetch, now + self.config.fetch_timeout / 4);
        if self.role == QuorumRole::Leader && (!self.is_alone() || offset <= self.round.start) {
            self.resign(now, fx);
        }
    }

    /// The offset up to which the host may replay the log, and take snapshots of it.
    pub fn replayable(&self) -> i64 {
        if self.rules.on(Rule::QuorumSnapshotCommitted) { self.high_watermark } else { self.log.end().offset }
    }

    /// Adopts a snapshot of replayed records, unless there is a later one. Returns whether the host should write it.
    pub fn snapshot_taken(&mut self, snapshot: Snapshot, fx: &mut Effects) -> bool {
        let latest = self.log.snapshot().map_or(0, |latest| latest.end.offset);
        let is_new = (latest + 1..=self.replayable()).contains(&snapshot.end.offset);
        if is_new {
            fx.push(QuorumEffect::Trace(Event::QuorumSnapshot(QuorumPrefix { log: snapshot.end })));
            self.log.snapshot = Some(snapshot);
        }
        is_new
    }

    /// The records below this offset are deleted. The latest snapshot must hold them.
    pub fn deleted_below(&mut self, offset: i64) {
        self.log.start = self.log.start.max(offset);
    }

    /// The node is shutting down: a leader hands over to the other voters.
    pub fn stop(&mut self, now: Millis, fx: &mut Effects) {
        self.stopping = true;
        if self.role == QuorumRole::Leader {
            self.resign(now, fx);
        }
    }

    /// Whether this replica is that voter.
    fn matches(&self, voter: ReplicaKey, replica: ReplicaKey) -> bool {
        let same_disk = voter.directory == 0 || voter.directory == replica.directory;
        voter.id == replica.id && self.rules.holds(Rule::QuorumDiskIdentity, same_disk)
    }

    fn is_among(&self, voters: &Voters, replica: ReplicaKey) -> bool {
        voters.key(replica.id).is_some_and(|voter| self.matches(voter, replica))
    }

    fn is_voter(&self, replica: ReplicaKey) -> bool {
        self.is_among(self.log.voters(), replica)
    }

    /// The number of voters with a lower id.
    fn rank(&self) -> u64 {
        self.log.voters().keys().filter(|voter| voter.id < self.config.me.id).count() as u64
    }

    fn address(&self, node: NodeId) -> Option<Endpoint> {
        let pick = |all: &Endpoints| all.get(&self.config.listener).or(all.values().next()).cloned();
        if node == self.config.me.id {
            return pick(&self.config.endpoints);
        }
        let told = || self.leader_endpoint.clone().filter(|_| self.election.leader == Some(node));
        let listed = |voters: &Voters| pick(voters.endpoints(node)?);
        listed(&self.config.configured).or_else(told).or_else(|| listed(self.log.voters()))
    }

    fn response(&self, reply: Result<QuorumReply, ResponseError>) -> QuorumResponse {
        QuorumResponse { known: self.known(), answer: reply }
    }
}
