//! The oracle for the groups of one partition of the offsets topic.
//!
//! The model `groups` has a single small group, but real traces have many large ones. So the oracle keeps its own
//! state, and calls the model's [`guards`] for each decision. Where the model makes assumptions about the log, the
//! oracle uses the partition's own events: `produce` is an append, and `high-watermark` says what is committed. A new
//! coordinator must load exactly what is in its node's log, which [`PartitionOracle`] tracks.

mod check;
mod classic;
mod invariants;
mod owners;
mod pending;
mod state;
mod subscriptions;

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use bellwether_model::exactly_once::guards::most_specific_first;
use bellwether_model::groups::guards;
use bellwether_model::replication::Log;
use bellwether_model::rules::{GuardResult, Rules};
use bellwether_model::transactions::guards::may_count_offset;
use bellwether_model::transactions::state::RecordStatus;
use bellwether_trace::{
    ErrorCode, Event, GroupAssignment, GroupLoad, GroupOffset, GroupStable, IntoMap as _, Invariant, NodeId,
    OffsetFetch, Rule, Target, TopicId, TopicPartition, TxnOffsetCommit,
};

use super::ledger::{Content, Entry, Position};
use super::partition::{PartitionOracle, Reason};
use check::{check, need};
use invariants::Violation;
use owners::HandedOut;
use state::{Change, Group, Groups, apply};

/// The topic that stores groups and offsets.
pub(super) const OFFSETS_TOPIC: &str = "__consumer_offsets";

/// A batch of the log.
#[derive(Clone, PartialEq, Eq, Debug)]
struct Write {
    /// The end offset.
    end: i64,
    /// The leader epoch in which it was appended.
    leader_epoch: i32,
    changes: Vec<(String, Change)>,
}

/// The committed part of the log: the groups that it stores, and its end offset.
#[derive(Clone, Copy)]
struct CommittedLog<'a> {
    groups: &'a Groups,
    end: i64,
}

/// The coordinator on one node.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
struct Coordinator {
    /// The node lost leadership while it was loading the log, so the coordinator's steps have no visible effect.
    late: bool,
    /// It serves requests without having loaded the log, which only a mutant of the model allows.
    early: bool,
    /// Whether it has reported the assignments that it loaded. None if it has taken no step since it loaded them.
    reports_owners: Option<bool>,
    /// Whether the partition has had an earlier leader.
    has_failed_over: bool,
    /// The groups in its memory.
    groups: Groups,
    /// Changes since the last append, which the next append must contain.
    due: Vec<(String, Change)>,
    /// A leader's assignment among these changes. It has no members unless the trace shows them.
    syncs: Option<GroupAssignment>,
    /// The group to restore if the append fails.
    before: Option<(String, Option<Group>)>,
    /// The high watermark on its node.
    high_watermark: i64,
    /// The end offsets of the appends whose responses are not sent yet, each with the assignment that the append
    /// stores, if any. Responses are sent in this order. The first entry is an exception: it is the last append whose
    /// response was already sent.
    ends: VecDeque<(i64, Option<GroupAssignment>)>,
    /// By group and partition: the end offset of each append, and the committed offset before that append. An entry is
    /// kept while an OffsetFetch response may still return the old offset.
    were: BTreeMap<(String, TopicPartition), VecDeque<(i64, i64)>>,
    /// By producer id: the groups for which its open transaction has offsets.
    open: BTreeMap<i64, BTreeSet<String>>,
    /// The end of the log that it has loaded.
    loaded_end: i64,
    /// The generation of each stable classic group in that log.
    loaded_generations: BTreeMap<String, i32>,
}

/// All coordinators of one partition.
#[derive(Clone, Debug)]
pub(super) struct Coordinators {
    rules: Rules,
    /// The groups according to the committed log, up to its last batch (`last`: end offset and leader epoch).
    committed: Groups,
    last: Option<(i64, i32)>,
    /// Batches appended after that by any leader, by end offset; each is in the logs of some nodes.
    writes: VecDeque<Write>,
    nodes: BTreeMap<NodeId, Coordinator>,
    /// The leaders of each leader epoch.
    led: BTreeSet<(NodeId, i32)>,
    /// Committed records were lost or deleted, so nothing can be checked from here on.
    lost: bool,
    handed_out: HandedOut,
    /// A coordinator of [an earlier release](guards::of_earlier_releases) has taken a step, so the invariants need not hold.
    has_older_release: bool,
    /// The invariants that the last step has made false. Only a protocol that lacks rules goes on after that.
    pub(super) violated: Vec<Violation>,
}

impl PartialEq for Coordinators {
    fn eq(&self, other: &Self) -> bool {
        (self.lost && other.lost)
            || (self.lost, self.last, &self.committed, &self.writes, &self.nodes, &self.led)
                == (other.lost, other.last, &other.committed, &other.writes, &other.nodes, &other.led)
                && (&self.handed_out, self.has_older_release) == (&other.handed_out, other.has_older_release)
    }
}

/// Whether a node's log has the batch with this end offset.
fn has(partition: &PartitionOracle, node: NodeId, end: i64, leader_epoch: i32) -> bool {
    let log = partition.names.replica(node).and_then(|b| partition.state.broker(b)).map(|b| &b.log);
    log.is_some_and(|log| Position { end, leader_epoch }.is_in(log))
}

/// The coordinator that takes a step on this node.
fn serving(nodes: &mut BTreeMap<NodeId, Coordinator>, node: NodeId, rules: Rules) -> Result<&mut Coordinator, Reason> {
    guards::may_serve(rules, nodes.contains_key(&node))
        .map_err(|rule| Reason::named(rule.id(), "no coordinator has loaded this partition here"))?;
    let early = || Coordinator { early: true, ends: VecDeque::from([(0, None)]), ..Coordinator::default() };
    Ok(nodes.entry(node).or_insert_with(early))
}

impl Coordinators {
    /// The coordinators of a new partition, which must follow these rules.
    pub(super) fn new(rules: Rules) -> Self {
        let (committed, writes, nodes, led, handed_out, violated) = Default::default();
        let (last, lost, has_older_release) = (None, false, false);
        Coordinators { rules, committed, last, writes, nodes, led, lost, handed_out, has_older_release, violated }
    }

    /// A node lost its memory.
    pub(super) fn started(&mut self, node: NodeId) {
        self.nodes.remove(&node);
        self.led.retain(|(led, _)| *led != node);
    }

    /// The start of the log was deleted.
    pub(super) fn shortened(&mut self) {
        self.lost = true;
        self.nodes.clear();
    }

    /// Handles the partition's replication events, which show a coordinator's appends and the high watermark. `entry`
    /// is the batch that the event appends for a transactional producer, if any.
    pub(super) fn replicated(
        &mut self,
        partition: &PartitionOracle,
        node: NodeId,
        event: &Event,
        entry: Option<Entry>,
    ) -> Result<(), Reason> {
        if self.lost {
            return Ok(());
        }
        match event {
            Event::Produce { base_offset, log_end, leader_epoch, .. } => {
                self.appended(node, *base_offset, *log_end, *leader_epoch, entry)
            }
            Event::Apply { state, .. } => {
                if state.leader == Some(node) {
                    self.led.insert((node, state.leader_epoch));
                }
                Ok(())
            }
            Event::HighWatermark { high_watermark, .. } => {
                if let Some(coordinator) = self.nodes.get_mut(&node) {
                    coordinator.high_watermark = *high_watermark;
                }
                while self.writes.front().is_some_and(|w| w.end <= *high_watermark)
                    && let Some(write) = self.writes.pop_front()
                {
                    if has(partition, node, write.end, write.leader_epoch) {
                        write.changes.iter().for_each(|(group, change)| apply(&mut self.committed, group, change));
                        self.last = Some((write.end, write.leader_epoch));
                    }
                }
                Ok(())
            }
            _ => Ok(()),
        }
    }

    fn appended(
        &mut self,
        node: NodeId,
        base: i64,
        end: i64,
        leader_epoch: i32,
        entry: Option<Entry>,
    ) -> Result<(), Reason> {
        let coordinator = serving(&mut self.nodes, node, self.rules)?;
        let changes = coordinator.changes_in(end - base, entry)?;
        coordinator.before = None;
        let answered = coordinator.ends.front().map_or(0, |(end, _)| *end);
        for (group, change) in changes.iter().filter(|(_, change)| !change.is_known_before()) {
            coordinator.remember(group, change, end, answered);
            apply(&mut coordinator.groups, group, change);
        }
        coordinator.ends.push_back((end, coordinator.syncs.take()));
        // Batches that a failover has lost may end after this one.
        let place = self.writes.partition_point(|write| write.end <= end);
        self.writes.insert(place, Write { end, leader_epoch, changes });
        Ok(())
    }

    /// Handles an event of a coordinator. Returns whether it was checked. Offsets of deleted topics (`deleted`) are
    /// ignored.
    pub(super) fn step(
        &mut self,
        partition: &PartitionOracle,
        node: NodeId,
        event: &Event,
        deleted: impl Fn(TopicId) -> bool,
    ) -> Result<bool, Reason> {
        self.violated.clear();
        if self.lost {
            return Ok(false);
        }
        if let Event::GroupLoad(load) = event {
            self.load(partition, node, load, deleted)?;
            return Ok(self.nodes.get(&node).is_some_and(|coordinator| !coordinator.late));
        }
        let coordinator = serving(&mut self.nodes, node, self.rules)?;
        let judged = !coordinator.late;
        if matches!(event, Event::GroupUnload { .. }) {
            self.nodes.remove(&node);
            return Ok(judged);
        }
        if !judged {
            return Ok(false);
        }
        if !coordinator.goes_on(event) {
            return Err(Reason::new("the changes of the previous step are not in the log yet"));
        }
        let is_first = coordinator.reports_owners.is_none();
        let reports_owners = *coordinator.reports_owners.get_or_insert(matches!(event, Event::GroupOwners(_)));
        match event {
            Event::GroupOwners(_) => need(is_first, || "it must directly follow `group-load`".into())?,
            Event::GroupAssign(_) => need(reports_owners, || "no `group-owners` has followed `group-load`".into())?,
            _ => {}
        }
        self.has_older_release |= !reports_owners;
        let rules = if reports_owners { self.rules } else { guards::of_earlier_releases(self.rules) };
        let log = CommittedLog { groups: &self.committed, end: self.last.map_or(0, |(end, _)| end) };
        let judge = |rules| coordinator.judge(event, log, &deleted, rules);
        if let Err(why) = judge(rules) {
            let explains = |rule: &Rule| judge(rules.without(*rule)).is_ok();
            let id = why.id.or_else(|| most_specific_first().find(explains).map(|rule| rule.id()));
            return Err(Reason { id, ..why });
        }
        let violated = match event {
            Event::GroupOwners(_) => self.handed_out.compare(&mut coordinator.groups),
            _ => invariants::violated(event.group().and_then(|name| coordinator.groups.get(name)), event),
        };
        if !self.has_older_release {
            self.violated = violated;
        }
        if let Some((invariant, why)) = self.violated.first().filter(|_| self.rules == Rules::ALL) {
            return Err(Reason::named(invariant.id(), why.clone()));
        }
        coordinator.follow(event);
        self.handed_out.follow(event, &coordinator.groups);
        Ok(true)
    }

    fn load(
        &mut self,
        partition: &PartitionOracle,
        node: NodeId,
        load: &GroupLoad,
        deleted: impl Fn(TopicId) -> bool,
    ) -> Result<(), Reason> {
        if self.nodes.get(&node).is_some_and(|coordinator| !coordinator.early) {
            return Err(Reason::new("the previous coordinator has not unloaded the partition"));
        }
        let broker = partition.names.replica(node).filter(|b| partition.state.leads(*b));
        let view = broker.and_then(|b| Some((partition.state.broker(b)?, partition.state.view(b)?)));
        let view = view.filter(|(_, view)| i64::from(view.leader_epoch) == i64::from(load.leader_epoch));
        let Some((broker, _)) = view else {
            // The node may have been the leader when it started loading.
            if self.led.contains(&(node, load.leader_epoch)) {
                self.nodes.insert(node, Coordinator { late: true, ..Coordinator::default() });
                return Ok(());
            }
            return Err(Reason::new(format!("the node is not the leader in epoch {}", load.leader_epoch)));
        };
        let log_end = i64::from(broker.log.end());
        if load.log_end != log_end {
            return Err(Reason::new(format!("the log ends at {log_end}")));
        }
        if self.last.is_some_and(|(end, leader_epoch)| !has(partition, node, end, leader_epoch)) {
            self.lost = true;
            self.nodes.clear();
            return Ok(());
        }
        let mut groups = self.committed.clone();
        for write in self.writes.iter().filter(|w| has(partition, node, w.end, w.leader_epoch)) {
            write.changes.iter().for_each(|(group, change)| apply(&mut groups, group, change));
        }
        // Compaction leaves nothing of a group that had only aborted offsets.
        let aborted = Group { implied: true, ..Group::default() };
        groups.retain(|name, group| *group != aborted || load.groups.binary_search_by(|g| g.group.cmp(name)).is_ok());
        compare(&groups, load, deleted, self.rules)?;
        let classic = groups.values_mut().filter(|group| !group.consumer);
        classic.flat_map(|group| group.members.values_mut()).for_each(|member| member.is_loaded = true);
        let mut open: BTreeMap<i64, BTreeSet<String>> = BTreeMap::new();
        for (name, group) in &groups {
            group.pending.all().for_each(|(_, producer)| _ = open.entry(producer).or_default().insert(name.clone()));
        }
        let ends = VecDeque::from([(log_end, None)]);
        let high_watermark = i64::from(broker.high_watermark);
        let stable = groups.iter().filter(|(_, group)| !group.consumer && !group.members.is_empty());
        let loaded_generations = stable.map(|(name, group)| (name.clone(), group.epoch)).into_map();
        let loaded = Coordinator {
            loaded_end: log_end,
            loaded_generations,
            has_failed_over: load.leader_epoch > 0,
            ..Coordinator::default()
        };
        self.nodes.insert(node, Coordinator { groups, ends, high_watermark, open, ..loaded });
        Ok(())
    }

    /// The event's group as text, from the memory of its coordinator.
    pub(super) fn describe(&self, node: NodeId, event: &Event) -> String {
        let name = event.group().unwrap_or_default();
        let group = self.nodes.get(&node).and_then(|c| c.groups.get(name));
        group.map(|group| group.describe(name)).unwrap_or_default()
    }
}

/// The rule or invariant that a coordinator violates if it has the `wrong` offset instead of the committed one.
fn broken_by(group: Option<&Group>, wrong: Option<&GroupOffset>, rules: Rules) -> &'static str {
    let early = group.zip(wrong).is_some_and(|(group, wrong)| group.pending.has(wrong.partition, wrong.offset));
    let fate = if early { RecordStatus::Open } else { RecordStatus::Committed };
    may_count_offset(rules, fate).map_or_else(Rule::id, |()| Invariant::OffsetsDurable.id())
}

/// Checks that a new coordinator has loaded what is in its log.
fn compare(groups: &Groups, load: &GroupLoad, deleted: impl Fn(TopicId) -> bool, rules: Rules) -> Result<(), Reason> {
    let names: Vec<&String> = load.groups.iter().map(|g| &g.group).collect();
    if let Some(lost) = groups.keys().find(|name| names.binary_search(name).is_err()) {
        let id = Some(Invariant::EpochCommitted.id());
        return Err(Reason { id, why: format!("the log has the group {lost}") });
    }
    if names.len() != groups.len() {
        return Err(Reason::new("not all of these groups are in the log"));
    }
    for found in &load.groups {
        let Some(group) = groups.get(&found.group) else { return Err(Reason::new("the group is not in the log")) };
        let mut due = group.loaded(&found.group);
        let mut found = found.clone();
        for offsets in [&mut due.offsets, &mut found.offsets] {
            offsets.retain(|o| !deleted(o.partition.topic));
        }
        if due.offsets != found.offsets {
            let why = format!("the offsets of {} in the log are {:?}", found.group, due.offsets);
            let wrong = found.offsets.iter().find(|offset| !due.offsets.contains(offset));
            return Err(Reason::named(broken_by(Some(group), wrong, rules), why));
        }
        if due != found {
            let why = format!("the log has {}", group.describe(&found.group).replace('\n', "; "));
            return Err(Reason { id: Some(Invariant::EpochCommitted.id()), why });
        }
    }
    Ok(())
}

impl Coordinator {
    /// The changes that a newly appended batch of `count` records makes to the groups.
    fn changes_in(&mut self, count: i64, entry: Option<Entry>) -> Result<Vec<(String, Change)>, Reason> {
        let changes = std::mem::take(&mut self.due);
        let (group, producer) = match (changes.last(), entry) {
            (None, Some(Entry { producer, content: Content::Marker { commit, .. } })) => {
                let groups = self.open.remove(&producer.id).into_iter().flatten();
                return Ok(groups.map(|group| (group, Change::Ended { producer: producer.id, commit })).collect());
            }
            (None, _) => return Err(Reason::new("no step of the coordinator explains these records")),
            (Some((group, Change::Offsets { producer, .. })), _) => (group, *producer),
            (Some((group, _)), _) => (group, None),
        };
        if entry.map(|entry| (entry.producer.id, entry.content)) != producer.map(|id| (id, Content::Transactional)) {
            return Err(Reason::new("the batch and the step of the coordinator differ in their transaction"));
        }
        let records = changes.iter().try_fold(0i64, |sum, (_, change)| Some(sum.saturating_add(change.records()?)));
        if records.is_some_and(|records| records != count) {
            return Err(Reason::new("the steps of the coordinator explain a different number of records"));
        }
        if let Some(producer) = producer {
            self.open.entry(producer).or_default().insert(group.clone());
        }
        Ok(changes)
    }

    /// Whether this event may follow before the pending changes are appended: some steps have more than one event.
    fn goes_on(&self, event: &Event) -> bool {
        let Some((name, change)) = self.due.last() else { return true };
        let same = event.group() == Some(name);
        match (change, event) {
            (_, Event::GroupRefused { .. }) => true,
            (Change::Classic { .. }, Event::GroupAssign(_)) => same,
            (Change::New, Event::GroupJoin(_) | Event::GroupRebalance(_) | Event::GroupGeneration(_)) => same,
            (Change::Upgraded { .. }, Event::GroupHeartbeat(_) | Event::GroupSubscribe(_)) => same,
            (Change::Forgotten(_), Event::GroupDelete(_)) => event.group() >= Some(name),
            // Groups are processed in name order.
            (Change::Forgotten(_) | Change::Deleted(_), Event::OffsetDelete(_) | Event::GroupDelete(_)) => {
                event.group() > Some(name)
            }
            _ => false,
        }
    }

    /// Whether the coordinator loaded this assignment from the log, rather than appending it itself.
    fn has_loaded(&self, e: &GroupStable) -> bool {
        e.end == self.loaded_end && self.loaded_generations.get(&e.group) == Some(&e.generation)
    }

    /// The assignment that the coordinator has appended, and that takes effect in this step.
    fn appended_assignment(&self, e: &GroupStable) -> Option<&GroupAssignment> {
        let (_, sync) = self.ends.iter().skip(1).find(|(end, _)| *end == e.end)?;
        sync.as_ref().filter(|sync| sync.group == e.group && sync.generation == e.generation)
    }

    /// Checks whether the coordinator may take this step.
    fn judge(
        &self,
        event: &Event,
        log: CommittedLog<'_>,
        deleted: impl Fn(TopicId) -> bool,
        rules: Rules,
    ) -> Result<(), Reason> {
        let committed = |guard: fn(Rules, i64, i64) -> GuardResult, end: i64| {
            let refused =
                |rule: Rule| Reason::named(rule.id(), format!("the high watermark is {}", self.high_watermark));
            guard(rules, end, self.high_watermark).map_err(refused)
        };
        let group = event.group().and_then(|name| self.groups.get(name));
        let refusal_of_strangers = guards::check_assignees(rules, self.has_failed_over, true).err();
        match event {
            Event::GroupRefused { .. } if self.due.is_empty() => Err(Reason::new("no append was pending")),
            Event::GroupRefused { .. } => Ok(()),
            Event::GroupOwners(e) => owners::check_loaded(&self.groups, e),
            Event::GroupAssign(e) => {
                let is_due = self.syncs.as_ref().is_some_and(|sync| sync.members.is_empty());
                need(is_due, || "it must directly follow the leader's `group-sync`".into())?;
                need(guards::may_assign(rules, group.is_some_and(|g| g.leader_is_loaded), !e.unfit).is_ok(), || {
                    "the assignment does not fit the subscriptions, and may be from a lost generation".into()
                })?;
                owners::check_assignment(group, &e.assignment, refusal_of_strangers.is_none())
            }
            // A refused SyncGroup does not show its assignment, which may have named a client outside the group.
            Event::GroupSync(e)
                if Some(e.error) == refusal_of_strangers && group.is_some_and(|g| g.awaits(e, rules)) =>
            {
                Ok(())
            }
            Event::ShareGroup(_) if group.is_some() => Err(Reason::new("a group of another kind has this name")),
            Event::ShareGroup(_) => Ok(()),
            Event::GroupReply(e) => {
                let due = self.ends.iter().skip(1).any(|(end, sync)| *end == e.end && sync.is_none());
                if !due {
                    return Err(Reason::new("no request is waiting for this offset"));
                }
                committed(guards::may_reply, e.end)
            }
            Event::OffsetFetch(e) => {
                committed(guards::may_show_offsets, e.end)?;
                self.shows(e, log, deleted, rules)
            }
            Event::StableFetch(e) => pending::check_stable(group, e, deleted, rules),
            Event::GroupStable(e) if self.has_loaded(e) => committed(guards::may_hand_out, e.end),
            Event::GroupStable(e) => {
                if self.appended_assignment(e).is_none() {
                    return Err(Reason::new("no assignment of this generation is waiting for this offset"));
                }
                committed(guards::may_reply, e.end)?;
                check(group, event, rules)
            }
            Event::OffsetDelete(e) => {
                let mut rest = e.clone();
                rest.partitions.retain(|p| !deleted(p.topic));
                let known =
                    |p: &TopicPartition| group.is_some_and(|g| g.offsets.contains_key(p) || g.pending.contains(*p));
                match rest.partitions.iter().find(|p| !known(p)) {
                    Some(none) => Err(Reason::new(format!("{none} has no committed offset"))),
                    None => check(group, &Event::OffsetDelete(rest), rules),
                }
            }
            _ => check(group, event, rules),
        }
    }

    /// Checks that an OffsetFetch returns the offsets that the log has up to `e.end`.
    fn shows(
        &self,
        e: &OffsetFetch,
        log: CommittedLog<'_>,
        deleted: impl Fn(TopicId) -> bool,
        rules: Rules,
    ) -> Result<(), Reason> {
        // A new leader's high watermark may lag behind the log that its coordinator has loaded. A response may then
        // show an earlier state than the loaded one, but only the state at the end of the committed log.
        let early = e.end < self.loaded_end && e.end == log.end;
        if !early && !self.ends.iter().any(|(end, _)| *end == e.end) {
            return Err(Reason::new("no append ends at that offset"));
        }
        let offsets = if early { log.groups } else { &self.groups }.get(&e.group).map(|g| &g.offsets);
        for shown @ GroupOffset { partition, offset } in e.offsets.iter().filter(|o| !deleted(o.partition.topic)) {
            let now = offsets.and_then(|o| o.get(partition)).map_or(-1, |c| c.offset);
            let were = self.were.get(&(e.group.clone(), *partition)).filter(|_| !early);
            let then = were.into_iter().flatten().find(|(end, _)| *end > e.end).map_or(now, |(_, offset)| *offset);
            if then != *offset {
                let why = format!("the committed offset of {partition} is {then} at that point");
                return Err(Reason::named(broken_by(self.groups.get(&e.group), Some(shown), rules), why));
            }
        }
        Ok(())
    }

    /// Records the current offsets that an append is about to change.
    fn remember(&mut self, group: &str, change: &Change, end: i64, answered: i64) {
        let known = self.groups.get(group).map(|g| &g.offsets);
        let partitions: Vec<TopicPartition> = match change {
            Change::Offsets { offsets, .. } => offsets.iter().map(|o| o.partition).collect(),
            Change::Forgotten(partitions) => partitions.clone(),
            Change::Ended { producer, .. } => {
                let pending = self.groups.get(group).into_iter().flat_map(|g| g.pending.all());
                pending.filter(|(_, of)| of == producer).map(|(partition, _)| partition).collect()
            }
            Change::Deleted(_) => known.into_iter().flatten().map(|(p, _)| *p).collect(),
            _ => return,
        };
        for partition in partitions {
            let now = known.and_then(|o| o.get(&partition)).map_or(-1, |c| c.offset);
            let were = self.were.entry((group.to_owned(), partition)).or_default();
            while were.front().is_some_and(|(end, _)| *end <= answered) {
                were.pop_front();
            }
            if were.back().is_none_or(|(before, _)| *before != end) {
                were.push_back((end, now));
            }
        }
    }

    /// Records that the responses for all appends up to this offset have been sent.
    fn answered(&mut self, end: i64) {
        while self.ends.get(1).is_some_and(|(next, _)| *next <= end) {
            self.ends.pop_front();
        }
    }

    /// Applies an allowed step.
    fn follow(&mut self, event: &Event) {
        let Some(name) = event.group().map(str::to_owned) else {
            match event {
                Event::GroupRefused { .. } => {
                    self.due.clear();
                    self.syncs = None;
                    match self.before.take() {
                        Some((name, Some(group))) => _ = self.groups.insert(name, group),
                        Some((name, None)) => _ = self.groups.remove(&name),
                        None => {}
                    }
                }
                Event::GroupReply(e) => {
                    self.answered(e.end);
                    // A SyncGroup cannot get a second response.
                    if let Some(first) = self.ends.front_mut() {
                        first.1 = None;
                    }
                }
                _ => {}
            }
            return;
        };
        if let Some(group) = self.groups.get_mut(&name) {
            group.note_subscription(event);
        }
        match event {
            Event::GroupHeartbeat(e) => {
                let Some(state) = &e.state else { return };
                let group = self.groups.get(&name).filter(|g| g.consumer);
                let bearer = group.and_then(|g| g.bearer(&e.member, e.instance.as_deref()));
                // The heartbeat was accepted, so a joining static member has replaced the member with the same instance
                // id.
                let replaces = bearer.filter(|_| e.epoch == 0 && e.instance.is_some()).map(str::to_owned);
                let same = group.and_then(|g| g.members.get(&e.member)).is_some_and(|m| m.state == *state);
                if same && replaces.is_none() && e.group_epoch.is_none() && e.target.is_none() {
                    self.due.extend(e.about.then_some((name, Change::About)));
                    return;
                }
                let member = Change::Member {
                    member: e.member.clone(),
                    instance: e.instance.clone(),
                    replaces,
                    state: state.clone(),
                };
                self.due.push((name.clone(), member));
                self.due.extend(e.group_epoch.map(|epoch| (name.clone(), Change::Epoch(epoch))));
                self.due.extend(e.target.clone().map(|target| (name, Change::Target(target))));
            }
            Event::OffsetCommit(e) | Event::TxnOffsetCommit(TxnOffsetCommit { commit: e, .. })
                if e.error == ErrorCode::None =>
            {
                let producer = if let Event::TxnOffsetCommit(e) = event { Some(e.producer) } else { None };
                let (by, epoch, offsets) = (e.member.clone(), e.epoch, e.offsets.clone());
                self.due.push((name, Change::Offsets { by, epoch, offsets, producer }));
            }
            Event::OffsetFetch(e) => self.shown(e.end),
            Event::StableFetch(_) => {}
            Event::ShareGroup(_) => self.due.push((name, Change::Share)),
            Event::GroupAssign(e) => {
                if let (Some((_, Change::Classic { assignment, .. })), Some(sync)) =
                    (self.due.last_mut(), &mut self.syncs)
                {
                    assignment.clone_from(&e.assignment.members);
                    sync.members.clone_from(&e.assignment.members);
                }
            }
            // The coordinator loaded this assignment from the log. The group has been stable since, or has moved on.
            Event::GroupStable(e) if self.has_loaded(e) => {}
            Event::OffsetDelete(e) => self.due.push((name, Change::Forgotten(e.partitions.clone()))),
            Event::GroupDelete(e) => self.due.push((name, Change::Deleted(e.records))),
            Event::GroupNew(_) => self.at_once(name, Change::New),
            Event::GroupUpgrade(e) => {
                self.at_once(name, Change::Upgraded { epoch: e.epoch, members: e.members.clone() });
            }
            Event::GroupDowngrade(e) => {
                let known = self.groups.get(&name).map(|g| &g.members);
                let instance = |id: &String| known.and_then(|k| k.get(id)).and_then(|m| m.instance.clone());
                let members = e.members.iter().map(|id| (id.clone(), instance(id))).collect();
                let (generation, topics) = (e.generation, e.topics.iter().copied().collect());
                // The remaining members keep their partitions until the rebalance.
                let assignment = self.groups.get(&name).map(Group::assignment).unwrap_or_default();
                self.at_once(name, Change::Classic { generation, members, assignment, topics, unsettled: true });
            }
            Event::GroupRemove(e) if self.groups.get(&name).is_some_and(|g| g.consumer) => {
                self.due.push((name.clone(), Change::Removed(e.members.clone())));
                self.due.extend(e.group_epoch.map(|epoch| (name, Change::Epoch(epoch))));
            }
            _ => {
                let mut assignment: Option<Vec<Target>> = None;
                if let Event::GroupStable(e) = event {
                    assignment = self.appended_assignment(e).map(|sync| sync.members.clone());
                    self.answered(e.end);
                    if let Some(first) = self.ends.front_mut() {
                        first.1 = None;
                    }
                }
                let Some(group) = self.groups.get_mut(&name) else { return };
                assignment.inspect(|assignment| group.assign(assignment));
                if !group.follow(event) {
                    return;
                }
                let change = match event {
                    // The assignment is the next event, if the trace shows it.
                    Event::GroupSync(e) => {
                        self.syncs = Some(GroupAssignment::new(name.clone(), e.generation, Vec::new()));
                        group.stored(Vec::new())
                    }
                    _ => group.stored(group.assignment()),
                };
                self.due.push((name, change));
            }
        }
    }

    /// Applies a change that takes effect in memory before it is stored. The change is undone if the append fails.
    fn at_once(&mut self, name: String, change: Change) {
        self.before = Some((name.clone(), self.groups.get(&name).cloned()));
        apply(&mut self.groups, &name, &change);
        self.due.push((name, change));
    }

    /// Notes that a response has returned the offsets as of `end`. Later responses must not return older ones.
    fn shown(&mut self, end: i64) {
        // Keep the append that ends exactly at `end`: its request may still be waiting for a response.
        while self.ends.get(1).is_some_and(|(next, _)| *next < end) {
            self.ends.pop_front();
        }
    }
}
