//! One controller's part of the quorum that replicates the metadata log (KIP-595, KIP-630, KIP-853, KIP-996).
//!
//! This is KRaft, Kafka's variant of Raft. A few controllers, the **voters**, elect a **leader** for an **epoch**
//! (Raft's term). The leader appends records, and a record is **committed** once a majority of the voters has flushed
//! it. Any two majorities share a voter, so each new leader has every committed record. Unlike in Raft, the leader does
//! not push records: followers fetch them, and the offset of a fetch is their acknowledgement. **Observers** fetch too,
//! but do not count. Brokers are observers that get committed records only.
//!
//! # Roles
//!
//! | role | what the node does | what it becomes |
//! |---|---|---|
//! | unattached | knows no leader, looks for one, may vote | follower; prospective after a timeout |
//! | prospective | asks for pre-votes | candidate with a majority; otherwise follower or unattached |
//! | candidate | has raised the epoch, asks for votes | leader with a majority; prospective after a timeout |
//! | leader | appends, serves fetches, commits | resigned when it loses its majority, is removed or stops |
//! | follower | fetches from the leader | prospective after a timeout |
//! | resigned | tells the voters that its epoch is over | unattached in the next epoch |
//!
//! In any role, a node that learns of a later epoch moves to it, as a follower or unattached. There are two exceptions:
//! a fetch never raises the epoch of its receiver, and the only voter of a quorum ignores the elections of others. The
//! epoch, its leader and the node's vote are the **election state**, which is kept on disk.
//!
//! Each entry into a role starts a **round**, with a new deadline and no votes. The sender notes the round in each
//! [`QuorumCall`], and so recognises a late response.
//!
//! # The normal path
//!
//! 1. A voter that has no leader times out, and asks the others for pre-votes. A pre-vote is not stored and does not
//!    bind the voter that grants it: it only says that a real vote could succeed.
//! 2. With a majority of pre-votes, the voter raises the epoch, votes for itself, stores that, and asks for votes
//!    ([`Quorum::vote`]).
//! 3. With a majority of votes it leads. It appends a LeaderChange record, and announces itself to the other voters
//!    ([`Quorum::begin_epoch`]).
//! 4. Followers fetch, append, flush and fetch again. The leader raises the high watermark to the offset that a
//!    majority has reached ([`Quorum::receive_fetch`]).
//! 5. Once its first record is committed and replayed, the leader becomes the **active controller**
//!    ([`Quorum::activate`]), and appends the controller's decisions ([`Quorum::append`]).
//!
//! A **snapshot** replaces the start of the log. A follower that needs deleted records downloads the snapshot instead.
//! The leader adds or removes one voter at a time, with a record that lists the new set ([`Quorum::change_voters`]).
//! Each node uses the last such record in its log, committed or not.
//!
//! # What can go wrong
//!
//! `specs/quorum.md` has all the rules, each with the failure that it prevents.
//!
//! - **Two leaders in one epoch.** A leader needs a majority (`quorum.majority-elects`), and each voter votes once per
//!   epoch (`quorum.one-vote`), even across a restart (`quorum.vote-durable`, `quorum.vote-kept`). A late pre-vote is
//!   not taken for a vote (`quorum.vote-round`).
//! - **A leader without the committed records.** A voter refuses a candidate whose log is behind its own
//!   (`quorum.vote-up-to-date`). A node that returns with another disk is another replica (`quorum.disk-identity`).
//! - **A crash loses a record that was counted.** Only flushed records count, on followers and on the leader
//!   (`quorum.flush-before-fetch`, `quorum.flush-before-send`). A leader that restarts may have lost its last records,
//!   so it never resumes its epoch (`quorum.never-lead-again`).
//! - **A record on a majority is overwritten.** That can happen to a record of an earlier epoch, because a candidate
//!   with a later last epoch still wins votes. So a leader commits only once a majority has a record of its own epoch
//!   (`quorum.own-epoch-first`).
//! - **Logs diverge.** The leader does not count a follower whose log is no prefix of its own, and tells it where to
//!   truncate (`quorum.divergence`). A follower never truncates committed records (`quorum.keep-committed`), and drops
//!   responses from earlier epochs (`quorum.response-epoch`).
//! - **One voter with a bad connection deposes a good leader.** It gets no pre-votes from nodes that are in contact
//!   with the leader, so it cannot raise the epoch (`quorum.pre-vote`).
//! - **A leader that cannot commit blocks its successor.** It resigns when no majority fetches from it
//!   (`quorum.resign-without-majority`), and then refuses fetches (`quorum.leader-answers`).
//! - **An election needs a node that does not know that it is a voter.** An observer grants pre-votes once its leader is
//!   silent (`quorum.observer-times-out`), and stands itself if the asker's log is behind (`quorum.observer-stands`).
//! - **The majorities of two voter sets do not overlap.** A change waits until the previous one is committed
//!   (`quorum.one-change`), and until the leader has committed a record of its epoch (`quorum.change-after-own-epoch`).
//! - **A new controller decides from an incomplete state.** It first replays its whole log
//!   (`quorum.active-after-replay`).
//!
//! # What the host does
//!
//! [`Quorum`] knows only a summary of the log ([`QuorumLog`]). The host owns the files and the connections, and replays
//! the records. After each input it carries out the effects in order, and then does three things:
//!
//! 1. If [`Quorum::unstored`] returns an election state, the host writes it to disk and calls [`Quorum::stored`]. Until
//!    then no response may leave the node.
//! 2. It sends the requests of [`Quorum::calls`], and reports each outcome to [`Quorum::on_response`].
//! 3. It flushes the log when convenient and calls [`Quorum::flushed`], and calls [`Quorum::tick`] when that is due.
//!
//! # Files
//!
//! | file | holds |
//! |---|---|
//! | `election.rs` | changes of role, timeouts, Vote, BeginQuorumEpoch and EndQuorumEpoch |
//! | `leader.rs` | appends, the leader's side of a fetch, and the high watermark |
//! | `follower.rs` | copying, truncation, and the download of snapshots |
//! | `calls.rs` | which requests each role sends, and when it repeats them |
//! | `changes.rs`, `voters.rs` | changes of the voters, and the set itself |
//! | `log.rs` | the summary of the log: epochs, voter sets and the latest snapshot |
//! | `messages.rs`, `invariants.rs` | requests and responses, and what holds between steps |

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
    /// Whether this node may bootstrap a new cluster: stand for election with an empty log, or vote for a candidate
    /// that has one. A node that used to be only a broker may not, because its cluster already has a log.
    pub may_found: bool,
    /// Whether this node asks to become a voter of a dynamic quorum.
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

/// What a node remembers until it next enters a role.
#[derive(Clone, Debug, Default)]
struct Round {
    /// Counts the rounds since the node started.
    number: u64,
    /// When the role times out. A leader's deadline depends on its followers' fetches instead.
    deadline: Millis,
    /// The earliest time for the next call on each channel. `Millis::MAX` while a call is in flight, and after a
    /// response that needs no further call.
    busy: BTreeMap<Channel, Millis>,
    /// By voter: whether it granted this round's pre-vote or vote. A leader keeps the votes that elected it.
    votes: BTreeMap<NodeId, bool>,
    /// This prospective asks for pre-votes right after its start, without a timeout. deviation[broker.early-elections]
    early: bool,
    /// This follower has had a response from its leader within the fetch timeout, so it refuses pre-votes.
    heard: bool,
    /// At this follower's last fetch, its log ended exactly at the leader's high watermark.
    caught_up: bool,
    /// The node has timed out, so it sends its fetches to other nodes too, to find the leader.
    searching: bool,
    download: Option<SnapshotDownload>,
    /// When the round began.
    since: Millis,
    /// The end of the log when the round began. For a leader, this is the start of its epoch.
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
    /// When the disk last refused an append.
    last_refusal: Option<Millis>,
}

impl Quorum {
    /// Starts from what is on disk, all of which must be flushed. The voter with the lowest id asks for pre-votes at
    /// once.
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
        // A log with a later epoch than the stored one shows that the stored leader and vote are outdated. A former
        // leader starts as resigned: it may have lost records of its epoch (KAFKA-10527), and it must not vote in that
        // epoch again (KAFKA-10661).
        let (election, role) = match stored.leader {
            _ if stored.epoch < end.epoch || led && !rules.on(Rule::QuorumVoteKept) => (blank, QuorumRole::Unattached),
            _ if led && rules.on(Rule::QuorumNeverLeadAgain) => (stored, QuorumRole::Resigned),
            _ if led => (stored, QuorumRole::Leader),
            Some(_) => (stored, QuorumRole::Follower),
            None => (stored, QuorumRole::Unattached),
        };
        // The high watermark is not stored. Only the snapshot is known to be committed.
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
            last_refusal: None,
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

    /// The node's election state, whether or not that is on disk yet.
    pub fn election(&self) -> Election {
        self.election
    }

    /// The summary of the node's log.
    pub fn log(&self) -> &QuorumLog {
        &self.log
    }

    /// The offset below which this node knows the log to be committed.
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

    /// The election state that the host must write. `None` if the disk is up to date.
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
            // A leader appends its first record only once its leadership is on disk. After a crash it then knows that
            // it has led this epoch.
            self.open_epoch(now, fx);
        }
    }

    /// The log is on disk up to this offset.
    pub fn flushed(&mut self, now: Millis, offset: i64, fx: &mut Effects) {
        let log = self.log.prefix(offset);
        if log.offset > self.log.flushed {
            self.log.flushed = log.offset;
            fx.push(QuorumEffect::Trace(Event::QuorumFlush(QuorumPrefix { log })));
            // A leader counts its own copy only once that is flushed, so a flush can complete a majority.
            self.commit(now, fx);
        }
    }

    /// The disk has refused an append, and the log ends at this offset. A leader resigns, so that a voter which can
    /// write takes over.
    pub fn refused(&mut self, now: Millis, offset: i64, fx: &mut Effects) {
        self.log.truncate(offset);
        self.last_refusal = Some(now);
        fx.push(QuorumEffect::Trace(Event::QuorumRefused(QuorumPrefix { log: self.log.end() })));
        // A follower pauses, or it would fetch the same records again at once.
        self.round.busy.insert(Channel::Fetch, now + self.config.fetch_timeout / 4);
        // The only voter has no successor, so it stays leader. If it has lost the first record of its epoch, it needs a
        // new epoch to write that record again.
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

    /// Whether `replica` is the voter `voter`: the same node with the same disk. Static voters have no directory id, so
    /// any disk matches.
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
