//! The oracle for the groups of one partition of the offsets topic.
//!
//! The model `groups` has a single small group, but real traces have many large ones. So the oracle keeps its own
//! state, and calls the model's [`guards`] for each decision. Where the model makes assumptions about the log, the
//! oracle uses the partition's own events: `produce` is an append, and `high-watermark` says what is committed. A new
//! coordinator must load exactly what is in its node's log, which [`PartitionOracle`] tracks.
//!
//! This module hands each event to the coordinator of its node. [`load`] starts a coordinator from the [`log`],
//! [`coordinator`] judges its steps, with [`check`] for members and [`fetches`] for offsets, and [`follow`] applies them.

mod check;
mod classic;
mod coordinator;
mod fetches;
mod follow;
mod invariants;
mod load;
mod log;
mod owners;
mod pending;
mod state;
mod subscriptions;

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use bellwether_model::exactly_once::guards::most_specific_first;
use bellwether_model::groups::guards;
use bellwether_model::rules::Rules;
use bellwether_trace::{Event, NodeId, Rule};

use super::ledger::{Entry, Position};
use super::names::Nodes;
use super::partition::{PartitionOracle, Reason};
use super::unchecked::{DIVERGED_OWNERS, EARLIER_GROUPS, LATE_LOAD, Skipped};
use coordinator::Coordinator;
use invariants::Violation;
use log::OffsetsLog;
use owners::HandedOut;

/// The topic that stores groups and offsets.
pub(super) const OFFSETS_TOPIC: &str = "__consumer_offsets";

/// All coordinators of one partition.
#[derive(Clone, Debug)]
pub(super) struct Coordinators {
    rules: Rules,
    log: OffsetsLog,
    nodes: BTreeMap<NodeId, Coordinator>,
    /// The leaders of each leader epoch.
    led: BTreeSet<(NodeId, i32)>,
    handed_out: HandedOut,
    /// A coordinator that writes no `group-owners` has taken a step, so the invariants need not hold.
    has_older_release: bool,
    /// The invariants that the last step has made false. Only a protocol that lacks rules goes on after that.
    pub(super) violated: Vec<Violation>,
}

impl PartialEq for Coordinators {
    fn eq(&self, other: &Self) -> bool {
        (&self.log, &self.nodes, &self.led) == (&other.log, &other.nodes, &other.led)
            && (&self.handed_out, self.has_older_release) == (&other.handed_out, other.has_older_release)
    }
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
        let (log, nodes, led, handed_out, violated) = Default::default();
        Coordinators { rules, log, nodes, led, handed_out, has_older_release: false, violated }
    }

    /// A node lost its memory.
    pub(super) fn started(&mut self, node: NodeId) {
        self.nodes.remove(&node);
        self.led.retain(|(led, _)| *led != node);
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
        match event {
            &Event::Produce { base_offset, log_end: end, leader_epoch, .. } => {
                let changes = serving(&mut self.nodes, node, self.rules)?.appended(base_offset, end, entry)?;
                self.log.append(base_offset, Position { end, leader_epoch }, changes);
            }
            Event::Apply { state, .. } if state.leader == Some(node) => {
                self.led.insert((node, state.leader_epoch));
                // A coordinator may outlast a reassignment that leaves its node the leader.
                if let Some(coordinator) = self.nodes.get_mut(&node)
                    && coordinator.leader_epoch.checked_add(1) == Some(state.leader_epoch)
                {
                    coordinator.leader_epoch = state.leader_epoch;
                }
            }
            Event::HighWatermark { high_watermark, .. } => self.commit(partition, node, *high_watermark),
            _ => {}
        }
        Ok(())
    }

    /// Follows the high watermark of a leader.
    fn commit(&mut self, partition: &PartitionOracle, node: NodeId, high_watermark: i64) {
        let leader_epoch = partition.leads_in(node).and_then(|epoch| epoch.try_into().ok()).unwrap_or(-1);
        let has_lost = partition.log_of(node).is_some_and(|log| self.log.commit(log, leader_epoch, high_watermark));
        if has_lost {
            // The lost generations will be used again.
            self.handed_out = HandedOut::default();
        }
        if let Some(coordinator) = self.nodes.get_mut(&node) {
            coordinator.high_watermark = high_watermark;
            if self.log.last.leader_epoch <= coordinator.leader_epoch {
                coordinator.undisputed = high_watermark;
            }
        }
    }

    /// Handles an event of a coordinator. Returns whether it was checked. Offsets of deleted topics are ignored.
    pub(super) fn step(
        &mut self,
        partition: &PartitionOracle,
        nodes: &Nodes,
        node: NodeId,
        event: &Event,
        skipped: &mut Skipped,
    ) -> Result<bool, Reason> {
        let deleted = |topic| nodes.is_deleted(topic);
        self.violated.clear();
        if let Event::GroupLoad(load) = event {
            self.load(partition, node, load, deleted, skipped)?;
            return Ok(self.nodes.get(&node).is_some_and(|coordinator| !coordinator.late));
        }
        let coordinator = serving(&mut self.nodes, node, self.rules)?;
        let judged = !coordinator.late;
        if matches!(event, Event::GroupUnload { .. }) {
            self.nodes.remove(&node);
            return Ok(judged);
        }
        if !judged {
            skipped.extend(event.group().map(|_| LATE_LOAD));
            return Ok(false);
        }
        if !coordinator.goes_on(event) {
            return Err(Reason::new("the changes of the previous step are not in the log yet"));
        }
        let is_of_earlier_release = coordinator.note_owners(event, nodes.format_1)?;
        self.has_older_release |= is_of_earlier_release;
        skipped.extend(self.has_older_release.then_some(EARLIER_GROUPS));
        if !coordinator.can_judge(event) {
            coordinator.follow(event);
            return Ok(false);
        }
        let rules = if is_of_earlier_release { guards::without_rules_of_owners(self.rules) } else { self.rules };
        let judge = |rules| coordinator.judge(event, &self.log, deleted, rules, nodes.format_1);
        if let Err(why) = judge(rules) {
            let explains = |rule: &Rule| judge(rules.without(*rule)).is_ok();
            let id = why.id.or_else(|| most_specific_first().find(explains).map(|rule| rule.id()));
            return Err(Reason { id, ..why });
        }
        let violated = match event {
            // Two leaders may each have committed an assignment for one generation.
            Event::GroupOwners(_) if self.log.has_lost && partition.had_unclean_election() => {
                let conflicts = self.handed_out.compare(&mut coordinator.groups.clone());
                skipped.extend(conflicts.first().map(|_| DIVERGED_OWNERS));
                Vec::new()
            }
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

    /// The event's group as text, from the memory of its coordinator.
    pub(super) fn describe(&self, node: NodeId, event: &Event) -> String {
        let name = event.group().unwrap_or_default();
        let group = self.nodes.get(&node).and_then(|c| c.groups.get(name));
        group.map(|group| group.describe(name)).unwrap_or_default()
    }
}
