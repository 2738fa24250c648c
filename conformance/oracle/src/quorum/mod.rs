//! The oracle for the controller quorum. It keeps a state of any size, and asks the guards of the model `quorum`
//! whether each step is allowed.
//!
//! The steps are in [`elections`], [`leader`], [`follower`] and [`disk`]. A node may only receive one of the
//! [`messages`] that another node could have sent earlier. An event takes time logarithmic in the length of the trace.

mod disk;
mod elections;
mod follower;
mod leader;
mod logs;
mod messages;
mod report;

use std::collections::{BTreeMap, BTreeSet};

use bellwether_model::quorum::election_state::ElectionState;
use bellwether_model::quorum::guards;
use bellwether_model::rules::Rules;
use bellwether_trace::{Event, Invariant, LogEnd, NodeId, QuorumRole, ReplicaKey, Rule};

use super::lost::last_record;
use super::partition::Reason;
use super::rule_to_blame;
use disk::Disk;
use logs::Logs;
use messages::{Message, Messages};

type Checked = Result<(), Reason>;
/// An accepted step's outcome for the coverage, empty if it has only one.
type Outcome = Result<&'static str, Reason>;

/// The controllers of a run. There are none in the trace of a broker with one fixed controller.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(super) struct Quorum {
    members: BTreeMap<NodeId, Member>,
    history: History,
}

/// A voter or an observer.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
struct Member {
    key: ReplicaKey,
    /// False between its `start` and its `quorum-start`.
    running: bool,
    election_state: ElectionState,
    log: LogEnd,
    high_watermark: i64,
    /// The voters to use while the node's log names none.
    configured: Vec<ReplicaKey>,
    /// The epoch in which its controller was last activated.
    activated: Option<i32>,
    /// The minimum end offset of the node's next batch, if decisions are waiting to be appended.
    decided: Option<i64>,
    disk: Disk,
}

/// What has happened in the quorum as a whole.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
struct History {
    logs: Logs,
    messages: Messages,
    /// The epochs in which a leader was elected during the run.
    terms: BTreeMap<i32, Term>,
    /// The leader of each epoch, once it is on a disk.
    leaders: BTreeMap<i32, NodeId>,
    /// The last commit of each epoch.
    commits: BTreeMap<i32, LogEnd>,
    /// The end of the latest snapshot that is older than the run.
    inherited_commit: i64,
    /// The last epoch of the logs that are older than the run.
    inherited_epoch: i32,
}

/// What the leader of an epoch knows. It is kept after the epoch ends, because the leader's responses may arrive late.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
struct Term {
    /// The highest fetch offset of each replica.
    progress: BTreeMap<ReplicaKey, i64>,
    /// The offset up to which the leader has flushed its log.
    flushed: i64,
    /// Every high watermark that the leader has had.
    high_watermarks: BTreeSet<i64>,
}

/// A node that takes a step. Each step makes all its checks before it changes anything.
struct Step<'a> {
    rules: Rules,
    me: &'a mut Member,
    all: &'a mut History,
}

/// Whether the event is one of the quorum's own.
pub(super) fn handles(event: &Event) -> bool {
    event.name().starts_with("quorum-")
}

impl Quorum {
    /// Checks an event that this oracle [`handles`].
    pub fn step(&mut self, rules: Rules, node: NodeId, event: &Event) -> Outcome {
        if let Event::QuorumStart(start) = event {
            need(start.replica.id == node, "the replica is another node")?;
            let (mut member, outcome) = disk::recover(rules, self.members.get(&node), start, &mut self.history)?;
            Step { rules, me: &mut member, all: &mut self.history }.send();
            self.members.insert(node, member);
            return Ok(outcome);
        }
        let mut step = self.at(rules, node)?;
        let election_state = step.me.election_state;
        let outcome = match event {
            Event::QuorumStore(election) => step.store(*election),
            Event::QuorumLearn(e) => step.learn(e),
            Event::QuorumProspect(e) => step.prospect(e.epoch),
            Event::QuorumGiveUp(e) => step.change_role(election_state.give_up(), e.epoch),
            Event::QuorumVote(e) => step.vote(e),
            Event::QuorumStand(e) => step.stand(e),
            Event::QuorumLead(e) => step.lead(e),
            Event::QuorumResign(e) => step.change_role(election_state.resign(), e.epoch),
            Event::QuorumRetire(e) => step.change_role(election_state.retire(), e.epoch),
            Event::QuorumAppend(e) => step.append(e),
            Event::QuorumRefused(e) => step.refused(e.log),
            Event::QuorumFlush(e) => step.flush(e.log),
            Event::QuorumFetch(e) => step.fetch(e),
            Event::QuorumCommit(e) => step.commit(e.log),
            Event::QuorumCopy(e) => step.copy(e),
            Event::QuorumTruncate(e) => step.truncate(e),
            Event::QuorumInstall(e) => step.install(e),
            Event::QuorumSnapshot(e) => step.snapshot(e.log),
            Event::QuorumActivate(e) => step.activate(e.log),
            _ => Err(Reason::new("the quorum has no such step")),
        }?;
        step.send();
        Ok(outcome)
    }

    /// Checks the quorum's part in any other event: a start, a decision, or a broker that applies the metadata log.
    pub fn observe(&mut self, rules: Rules, node: NodeId, event: &Event) -> Checked {
        let Some(committed) = self.committed() else { return Ok(()) };
        match (event, last_record(event)) {
            (_, Some(offset)) => self.at(rules, node)?.decide(offset),
            (Event::Start { .. }, _) => {
                self.members.entry(node).and_modify(|member| member.running = false);
                Ok(())
            }
            (Event::Apply { metadata_offset, .. }, _) if *metadata_offset >= committed => {
                Err(Reason::new(format!("the metadata log is committed only below offset {committed}")))
            }
            _ => Ok(()),
        }
    }

    /// The offset after the last committed record. None without a quorum.
    pub fn committed(&self) -> Option<i64> {
        (!self.members.is_empty()).then(|| self.last_commit().offset.max(self.history.inherited_commit))
    }

    /// Whether a node's decisions go into its next batch.
    pub fn is_active(&self, node: NodeId) -> bool {
        self.members.get(&node).is_some_and(Member::is_active)
    }

    /// Whether the batch with this end is committed.
    pub fn is_committed(&self, batch: LogEnd) -> bool {
        self.history.logs.contains(self.last_commit(), batch)
    }

    /// The end of the last committed batch.
    pub fn last_commit(&self) -> LogEnd {
        self.history.commits.values().next_back().copied().unwrap_or_default()
    }

    fn at(&mut self, rules: Rules, node: NodeId) -> Result<Step<'_>, Reason> {
        let me = self.members.get_mut(&node).filter(|member| member.running);
        let me = me.ok_or_else(|| Reason::new("the node has had no `quorum-start` since it started"))?;
        Ok(Step { rules, me, all: &mut self.history })
    }
}

impl Member {
    fn is_active(&self) -> bool {
        self.election_state.role == QuorumRole::Leader && self.activated == Some(self.election_state.epoch)
    }

    /// The voters according to its own log.
    fn voters<'a>(&'a self, logs: &'a Logs) -> &'a [ReplicaKey] {
        logs.last_change(self.log).map_or(&self.configured, |change| &change.after)
    }
}

impl Step<'_> {
    fn voters(&self) -> &[ReplicaKey] {
        self.me.voters(&self.all.logs)
    }

    fn is_voter(&self) -> bool {
        is_among(self.rules, self.voters(), self.me.key)
    }

    fn is_stored(&self) -> bool {
        self.me.disk.election == self.me.election_state.election()
    }

    fn has(&self, prefix: LogEnd) -> Checked {
        need(self.all.logs.contains(self.me.log, prefix), "no batch of the node's log ends there")
    }

    /// Notes the messages that the node can send in its present state.
    fn send(&mut self) {
        let Member { key, log, election_state: ElectionState { epoch, leader, voted, role }, .. } = *self.me;
        let stored = guards::may_send_vote(self.rules, self.is_stored());
        let flushed = guards::may_fetch(self.rules, self.is_voter(), log.offset, self.me.disk.flushed.offset);
        let messages = &mut self.all.messages;
        messages.add(Message::Epoch { epoch, leader: None }, stored);
        messages.add(Message::Epoch { epoch, leader }, stored);
        if let Some(candidate) = voted {
            messages.grant(candidate.id, key, epoch, false, stored);
        }
        match role {
            QuorumRole::Prospective | QuorumRole::Candidate => {
                let pre_vote = role == QuorumRole::Prospective;
                messages.add(Message::Ask { candidate: key, epoch, log, pre_vote }, stored);
            }
            // An unattached node fetches to find the leader.
            QuorumRole::Follower | QuorumRole::Unattached => {
                messages.add(Message::Fetch { replica: key, epoch, log }, stored.and(flushed));
            }
            QuorumRole::Leader | QuorumRole::Resigned => {}
        }
    }

    /// Checks that a message can have arrived. `unexplained` is the reason if no node has sent it.
    fn receive(&self, message: Message, unexplained: &str) -> Checked {
        let may_leave = self.all.messages.find(message).ok_or_else(|| Reason::new(unexplained))?;
        guard(may_leave, "the message left its sender before the sender's disk was up to date")
    }
}

fn is_among(rules: Rules, voters: &[ReplicaKey], replica: ReplicaKey) -> bool {
    voters.iter().any(|voter| guards::is_voter(rules, *voter, replica))
}

/// Checks a list of voters, and returns them as a set.
fn distinct(voters: &[ReplicaKey]) -> Result<BTreeSet<ReplicaKey>, Reason> {
    let ids: BTreeSet<NodeId> = voters.iter().map(|voter| voter.id).collect();
    need(ids.len() == voters.len(), "a node is among the voters twice")?;
    Ok(voters.iter().copied().collect())
}

fn need(condition: bool, why: &str) -> Checked {
    if condition { Ok(()) } else { Err(Reason::new(why)) }
}

/// Turns the result of one of the model's guards into a rejection, with the statement of the violated rule.
fn guard<T>(verdict: Result<T, Rule>, why: &str) -> Result<T, Reason> {
    verdict.map_err(|rule| Reason::named(rule.id(), format!("{why}. {}", rule.statement())))
}

fn invariant(invariant: Invariant, holds: bool, why: &str) -> Checked {
    if holds { Ok(()) } else { Err(Reason::named(invariant.id(), why)) }
}
