//! The oracle for share groups. Like the oracle for transactions, it spans partitions.
//!
//! It keeps states of any size, and calls the model's [`guards`] for each step. The steps of a partition's leader are
//! in [`leader`] and [`fetch`], those of a share coordinator in [`stored`], and those of a group coordinator in
//! [`group`]. This module connects them: a leader must load one of its [`reads`], and may confirm only committed
//! writes. A [`Journal`] derives a coordinator's stored state from the logs that [`PartitionOracle`] tracks.

mod confirmed;
mod fetch;
mod group;
mod journal;
mod leader;
mod reads;
mod stored;

use std::collections::BTreeMap;
use std::ops::Range;

use bellwether_model::rules::{GuardResult, Rules};
use bellwether_model::shares::guards;
use bellwether_trace::{
    Event, NodeId, Rule, ShareAction, ShareCall, ShareLoad, ShareStep, ShareStore, TopicId, TopicPartition,
};

use super::Unchecked;
use super::groups::OFFSETS_TOPIC;
use super::partition::{PartitionOracle, Reason};
use confirmed::Confirmed;
use group::Group;
use journal::Journal;
use leader::Leader;
use reads::{Read, Reads};
use stored::Stored;

/// The topic in which share coordinators store states.
const STATE_TOPIC: &str = "__share_group_state";

const UNKNOWN_STATES: Unchecked =
    Unchecked::new("the stored state of some share groups", "records of __share_group_state were deleted or lost");
const UNKNOWN_GROUPS: Unchecked =
    Unchecked::new("the members and resets of some share groups", "records of __consumer_offsets were deleted or lost");
const LOST_CONFIRMATIONS: Unchecked =
    Unchecked::new("whether a share group gets confirmed records again", "its stored state has lost a committed write");

type Checked = Result<(), Reason>;
/// A group, and a partition that it reads.
type Key = (String, TopicPartition);

/// What the trace says about the log from which a leader serves a step.
#[derive(Default)]
struct LogFacts {
    start: Option<i64>,
    /// The aborted batches among the records of a fetch.
    aborted: Vec<Range<i64>>,
    /// For a fetch: the first offset of an open transaction.
    first_open: Option<i64>,
    /// Whether the group reads the log with `read_committed`.
    read_committed: Option<bool>,
}

impl LogFacts {
    fn of(partition: Option<&PartitionOracle>, node: NodeId, e: &ShareStep) -> Option<LogFacts> {
        let (partition, broker) = partition.and_then(|partition| Some((partition, partition.names.replica(node)?)))?;
        let start = Some(partition.starts.of(broker).into());
        let ends = e.changes.first().zip(e.changes.last()).filter(|_| matches!(e.step, ShareAction::Fetch { .. }));
        let Some((first, last)) = ends else { return Some(LogFacts { start, ..LogFacts::default() }) };
        let aborted = partition.ledger.aborted(&partition.state, broker, first.offsets.start..last.offsets.end);
        let view = partition.ledger.view(broker);
        let first_open = view.open.values().filter_map(|span| span.remains_at(view.deleted)).min();
        // A node that was deposed after it read the records may have another log by now.
        let first_open = first_open.filter(|_| partition.leads_in(node).is_some());
        Some(LogFacts { start, aborted, first_open, read_committed: None })
    }
}

#[derive(Clone, PartialEq, Debug, Default)]
struct Session {
    /// The value of [`Shares::steps`] when the session was opened.
    opened: u64,
    /// By partition: the epoch of its last acknowledgement.
    epochs: BTreeMap<TopicPartition, i32>,
}

/// The share groups of a run.
#[derive(Clone, PartialEq, Debug, Default)]
pub(super) struct Shares {
    /// By partition of the offsets topic, and of the state topic.
    groups: BTreeMap<TopicPartition, Journal<String, Group, ()>>,
    states: BTreeMap<TopicPartition, Journal<Key, Stored, ShareCall>>,
    /// The partition of the state topic that stores each key.
    stored_in: BTreeMap<Key, TopicPartition>,
    /// The state topic was deleted, so leaders are not compared with what is stored any more.
    is_deleted: bool,
    /// By node and group: whether `share.isolation.level` is `read_committed`, if the trace says so.
    read_committed: BTreeMap<(NodeId, String), bool>,
    leaders: BTreeMap<Key, BTreeMap<NodeId, Leader>>,
    confirmed: BTreeMap<Key, Confirmed>,
    /// By node, group and member.
    sessions: BTreeMap<(NodeId, String, String), Session>,
    /// By key and leader epoch.
    reads: BTreeMap<(Key, i32), Reads>,
    /// For the last initialisation of each key: the value of `steps` at that time, and the state epoch.
    initialized: BTreeMap<Key, (u64, i32)>,
    /// The number of sessions, reads and initialisations so far.
    steps: u64,
}

/// Whether only this oracle checks the event. The oracle for groups also sees `share-group`, which explains an append.
pub(super) fn handles(event: &Event) -> bool {
    matches!(
        event,
        Event::ShareOpen(_)
            | Event::ShareConfigure { .. }
            | Event::ShareClose(_)
            | Event::ShareLoad(_)
            | Event::ShareUnload { .. }
            | Event::ShareStep(_)
            | Event::ShareCoordinate { .. }
            | Event::ShareStore(_)
            | Event::ShareRefused { .. }
            | Event::SharePrune { .. }
            | Event::ShareInitialize { .. }
    )
}

fn need(condition: bool, why: &str) -> Checked {
    if condition { Ok(()) } else { Err(Reason::new(why)) }
}

fn guard(verdict: GuardResult, why: &str) -> Checked {
    verdict.map_err(|rule| Reason::named(rule.id(), why))
}

/// Takes a step. If the model rejects it, looks for a rule without which the model accepts it.
fn blamed<T>(rules: Rules, step: impl Fn(Rules) -> Result<T, Reason>) -> Result<T, Reason> {
    step(rules).map_err(|why| {
        let explains = |rule: &&Rule| rule.model() == "shares" && step(rules.without(**rule)).is_ok();
        Reason { id: Rule::ALL.iter().find(explains).map(|rule| rule.id()).or(why.id), ..why }
    })
}

impl Shares {
    pub(super) fn create(&mut self, tp: TopicPartition, topic: &str) {
        match topic {
            OFFSETS_TOPIC => drop(self.groups.insert(tp, Journal::default())),
            STATE_TOPIC => drop(self.states.insert(tp, Journal::default())),
            _ => {}
        }
    }

    pub(super) fn delete(&mut self, topic: TopicId) {
        // Coordinators that have not learned of the deletion continue for a while, and their events are ignored.
        self.is_deleted |= self.states.keys().any(|tp| tp.topic == topic);
        self.groups.retain(|tp, _| tp.topic != topic);
        self.states.retain(|tp, _| tp.topic != topic);
        self.leaders.retain(|(_, tp), _| tp.topic != topic);
        self.stored_in.retain(|(_, tp), _| tp.topic != topic);
        self.confirmed.retain(|(_, tp), _| tp.topic != topic);
        self.reads.retain(|((_, tp), _), _| tp.topic != topic);
        self.initialized.retain(|(_, tp), _| tp.topic != topic);
    }

    /// A node has lost its memory.
    pub(super) fn started(&mut self, node: NodeId) {
        self.groups.values_mut().for_each(|journal| journal.started(node));
        self.states.values_mut().for_each(|journal| journal.started(node));
        self.leaders.values_mut().for_each(|leaders| drop(leaders.remove(&node)));
        self.read_committed.retain(|(on, _), _| *on != node);
        self.sessions.retain(|(on, ..), _| *on != node);
    }

    /// Handles an event that a partition's oracle has accepted.
    pub(super) fn replicated(&mut self, tp: TopicPartition, partition: &PartitionOracle, node: NodeId, event: &Event) {
        if let Some(journal) = self.groups.get_mut(&tp) {
            journal.replicated(partition, node, event);
        }
        let Some(journal) = self.states.get_mut(&tp) else { return };
        for (key, call) in journal.replicated(partition, node, event) {
            match call {
                ShareCall::Write(write) => {
                    let leaders = self.leaders.get_mut(&key).into_iter().flat_map(BTreeMap::values_mut);
                    leaders.for_each(|leader| leader.committed(&write));
                }
                ShareCall::Read { leader_epoch } => {
                    self.reads.entry((key, leader_epoch)).and_modify(|reads| reads.committed(node));
                }
                _ => {}
            }
        }
    }

    /// The check that was skipped for an accepted event, if any.
    pub(super) fn unchecked(&self, event: &Event) -> Option<Unchecked> {
        let key = match event {
            Event::ShareGroup(e) => return self.groups.get(&e.tp)?.is_unknown().then_some(UNKNOWN_GROUPS),
            Event::ShareStore(e) => return self.states.get(&e.tp)?.is_unknown().then_some(UNKNOWN_STATES),
            Event::ShareLoad(ShareLoad { group, tp, .. }) | Event::ShareStep(ShareStep { group, tp, .. }) => {
                (group.clone(), *tp)
            }
            _ => return None,
        };
        if !self.knows_stored(&key) {
            return Some(UNKNOWN_STATES);
        }
        let is_fetch = matches!(event, Event::ShareStep(ShareStep { step: ShareAction::Fetch { .. }, .. }));
        (is_fetch && self.has_lost(&key)).then_some(LOST_CONFIRMATIONS)
    }

    fn journal_of(&self, key: &Key) -> Option<&Journal<Key, Stored, ShareCall>> {
        self.states.get(self.stored_in.get(key)?)
    }

    fn knows_stored(&self, key: &Key) -> bool {
        !self.is_deleted && !self.journal_of(key).is_some_and(Journal::is_unknown)
    }

    fn has_lost(&self, key: &Key) -> bool {
        self.journal_of(key).is_some_and(|journal| journal.has_lost(key))
    }

    /// Handles an event of a group coordinator that the oracle of groups has accepted.
    pub(super) fn coordinated(
        &mut self,
        rules: Rules,
        partition: &PartitionOracle,
        node: NodeId,
        event: &Event,
    ) -> Checked {
        let Some(journal) = event.coordinator().and_then(|tp| self.groups.get_mut(&tp)) else { return Ok(()) };
        match event {
            Event::GroupLoad(_) => journal.load(partition, node),
            Event::GroupRefused { .. } => journal.refused(node),
            Event::ShareGroup(e) => {
                return journal
                    .step(node, e.group.clone(), (), |group| blamed(rules, |rules| group::next(rules, group, e)));
            }
            _ => {}
        }
        Ok(())
    }

    /// Checks an event for which [`handles`] holds. `partition` is the oracle of the event's partition, if it has one.
    pub(super) fn step(
        &mut self,
        rules: Rules,
        partition: Option<&PartitionOracle>,
        node: NodeId,
        event: &Event,
    ) -> Checked {
        match event {
            Event::ShareOpen(e) => {
                self.steps += 1;
                let session = Session { opened: self.steps, ..Session::default() };
                self.sessions.insert((node, e.group.clone(), e.member.clone()), session);
                Ok(())
            }
            Event::ShareClose(e) => {
                need(self.sessions.remove(&(node, e.group.clone(), e.member.clone())).is_some(), NO_SESSION)
            }
            Event::ShareLoad(e) => self.load(rules, node, e),
            Event::ShareUnload { tp, group } => {
                let key = (group.clone(), *tp);
                let leader = self.leaders.get_mut(&key).and_then(|leaders| leaders.remove(&node));
                // The next load needs a read of its own.
                self.reads.remove(&(key, leader.ok_or_else(|| Reason::new(NOT_LOADED))?.leader_epoch));
                Ok(())
            }
            Event::ShareConfigure { group, read_committed } => {
                self.read_committed.insert((node, group.clone()), *read_committed);
                Ok(())
            }
            Event::ShareStep(e) => {
                let read_committed = self.read_committed.get(&(node, e.group.clone())).copied();
                let log = LogFacts { read_committed, ..LogFacts::of(partition, node, e).unwrap_or_default() };
                self.lead(rules, &log, node, e)?;
                // With a rule disabled, invariants are expected to break.
                if rules == Rules::ALL { self.confirm(partition, node, e) } else { Ok(()) }
            }
            Event::ShareStore(e) => self.store(rules, node, e),
            Event::ShareInitialize { initialized, starts, .. } => {
                blamed(rules, |rules| group::initialize(rules, initialized, starts))
            }
            _ => {
                let journal = event.partition().and_then(|tp| self.states.get_mut(&tp));
                let (journal, partition) = journal.zip(partition).ok_or_else(|| Reason::new(NO_STATE_PARTITION))?;
                match event {
                    Event::ShareCoordinate { .. } => journal.load(partition, node),
                    Event::SharePrune { below, .. } => journal.may_delete(partition, node, *below),
                    _ => journal.refused(node),
                }
                Ok(())
            }
        }
    }

    fn store(&mut self, rules: Rules, node: NodeId, e: &ShareStore) -> Checked {
        let journal = self.states.get_mut(&e.tp).ok_or_else(|| Reason::new(NO_STATE_PARTITION))?;
        let (key, mut after) = ((e.group.clone(), e.of), None);
        let is_outdated = journal.is_outdated(node, &key);
        self.stored_in.insert(key.clone(), e.tp);
        journal.step(node, key.clone(), e.request.clone(), |stored| {
            after = blamed(rules, |rules| stored::next(rules, stored, e))?;
            Ok(after.clone())
        })?;
        self.steps += 1;
        match (&e.request, after) {
            (ShareCall::Initialize { state_epoch, .. }, _) => {
                // A deposed coordinator cannot reset the group.
                if !is_outdated {
                    self.confirmed.remove(&key);
                }
                self.initialized.insert(key, (self.steps, *state_epoch));
            }
            (ShareCall::Read { leader_epoch }, Some(found)) => {
                let read = Read { at: self.steps, found, outdated_on: is_outdated.then_some(node) };
                self.reads.entry((key, *leader_epoch)).or_default().add(read);
            }
            _ => {}
        }
        Ok(())
    }

    fn load(&mut self, rules: Rules, node: NodeId, e: &ShareLoad) -> Checked {
        let (key, leader) = ((e.group.clone(), e.tp), Leader::shown(&e.state)?);
        if self.knows_stored(&key) {
            let reads = self.reads.get(&(key.clone(), e.state.leader_epoch));
            let was_current = blamed(rules, |rules| {
                let gives = |read: &Read| Leader::load(rules, &read.found, &e.state).as_ref() == Some(&leader);
                let checked = reads.and_then(|reads| reads.check(rules, gives));
                checked.ok_or_else(|| Reason::new("no read for this load has found this state"))
            })?;
            was_current?;
        }
        self.confirmed.entry(key.clone()).or_default().loaded(node);
        need(self.leaders.entry(key).or_default().insert(node, leader).is_none(), "the leader has a state already")
    }

    fn lead(&mut self, rules: Rules, log: &LogFacts, node: NodeId, e: &ShareStep) -> Checked {
        let key = (e.group.clone(), e.tp);
        let knows_stored = self.knows_stored(&key);
        let leader =
            self.leaders.get_mut(&key).and_then(|all| all.get_mut(&node)).ok_or_else(|| Reason::new(NOT_LOADED))?;
        match &e.step {
            ShareAction::Fetch { member, .. } => {
                let session = self.sessions.get(&(node, e.group.clone(), member.clone()));
                let opened = session.ok_or_else(|| Reason::new(NO_SESSION))?.opened;
                let reset = self.initialized.get(&key).filter(|(at, _)| *at < opened && knows_stored);
                if reset.is_some_and(|(_, epoch)| guards::reloads(rules, leader.state_epoch, *epoch)) {
                    // The reset may never have been committed. A read since the session began shows that.
                    let confirms = |read: &Read| read.at > opened && read.found.state_epoch == leader.state_epoch;
                    let reads = self.reads.get(&(key.clone(), leader.leader_epoch));
                    let unread =
                        || guard(guards::may_keep_state(rules, false), "the group was reset before this session began");
                    reads.and_then(|reads| reads.check(rules, confirms)).unwrap_or_else(unread)?;
                }
            }
            ShareAction::Acknowledge { member, epoch: epoch @ 0.., .. } => {
                let session = self.sessions.get_mut(&(node, e.group.clone(), member.clone()));
                let last = session.ok_or_else(|| Reason::new(NO_SESSION))?.epochs.insert(e.tp, *epoch);
                // Epochs wrap. The requests between two acknowledgements have no event.
                let is_later =
                    last.is_none_or(|last| (1..i32::MAX / 2).contains(&(epoch.wrapping_sub(last) & i32::MAX)));
                guard(guards::session(rules, is_later), "the session has had a request with this epoch")?;
            }
            _ => {}
        }
        *leader = blamed(rules, |rules| leader.next(rules, log, knows_stored, e))?;
        Ok(())
    }

    fn confirm(&mut self, partition: Option<&PartitionOracle>, node: NodeId, e: &ShareStep) -> Checked {
        let key = (e.group.clone(), e.tp);
        if !self.knows_stored(&key) || self.has_lost(&key) {
            return Ok(());
        }
        let Some(leader) = self.leaders.get(&key).and_then(|all| all.get(&node)) else { return Ok(()) };
        let latest = partition.map(|partition| i64::from(partition.state.controller().leader_epoch));
        let is_current = latest == Some(leader.leader_epoch.into());
        self.confirmed.entry(key).or_default().step(node, leader.state_epoch, is_current, e)
    }

    /// The state that the event concerns, as text.
    pub(super) fn describe(&self, node: NodeId, event: &Event) -> Option<String> {
        let group = event.group()?.to_owned();
        Some(match event {
            Event::ShareGroup(e) => format!("share group {group}: {:?}\n", self.groups.get(&e.tp)?.get(node, &group)?),
            Event::ShareInitialize { initialized, .. } => {
                format!("share group {group} reads the partitions {initialized:?}\n")
            }
            Event::ShareStore(e) => format!("stored: {}\n", self.states.get(&e.tp)?.get(node, &(group, e.of))?),
            Event::ShareLoad(e) => {
                format!("read: {}\n", self.reads.get(&((group, e.tp), e.state.leader_epoch))?.latest()?)
            }
            Event::ShareStep(e) => format!("leader: {}\n", self.leaders.get(&(group, e.tp))?.get(&node)?),
            _ => return None,
        })
    }
}

const NO_SESSION: &str = "the member has no share session here";
const NOT_LOADED: &str = "the leader has not loaded the group's state";
const NO_STATE_PARTITION: &str = "the topic of the share coordinators has no such partition";
