//! Checks that a new coordinator has loaded exactly what is in its node's log, also if that log has lost records.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use bellwether_model::groups::Phase;
use bellwether_model::replication::Log;
use bellwether_model::rules::Rules;
use bellwether_trace::{GroupLoad, IntoMap as _, Invariant, LoadedGroup, NodeId, TopicId};

use super::super::partition::{PartitionOracle, Reason};
use super::super::unchecked::{ADOPTED_GROUPS, Skipped};
use super::Coordinators;
use super::coordinator::Coordinator;
use super::fetches::broken_by;
use super::state::{Committed, Group, Groups};

impl Coordinators {
    pub(super) fn load(
        &mut self,
        partition: &PartitionOracle,
        node: NodeId,
        load: &GroupLoad,
        deleted: impl Fn(TopicId) -> bool,
        skipped: &mut Skipped,
    ) -> Result<(), Reason> {
        if self.nodes.get(&node).is_some_and(|coordinator| !coordinator.early) {
            return Err(Reason::new("the previous coordinator has not unloaded the partition"));
        }
        let broker = partition.names.replica(node).filter(|b| partition.state.leads(*b));
        let view = broker.and_then(|b| Some((partition.state.broker(b)?, partition.state.view(b)?)));
        // A reassignment may have begun further epochs during the load.
        let has_led = |epoch| self.led.contains(&(node, epoch));
        let view = view.and_then(|(broker, view)| Some((broker, i32::try_from(view.leader_epoch).ok()?)));
        let view = view.filter(|(_, now)| {
            *now == load.leader_epoch || *now > load.leader_epoch && (load.leader_epoch..*now).all(has_led)
        });
        let Some((broker, leader_epoch)) = view else {
            // The node may have been the leader when it started loading.
            if self.led.contains(&(node, load.leader_epoch)) {
                self.nodes.insert(
                    node,
                    Coordinator { late: true, leader_epoch: load.leader_epoch, ..Coordinator::default() },
                );
                return Ok(());
            }
            return Err(Reason::new(format!("the node is not the leader in epoch {}", load.leader_epoch)));
        };
        let log_end = i64::from(broker.log.end());
        if load.log_end != log_end {
            return Err(Reason::new(format!("the log ends at {log_end}")));
        }
        let high_watermark = i64::from(broker.high_watermark);
        self.commit(partition, node, high_watermark);
        let mut groups = self.log.groups_in(&broker.log);
        let adopted = self.log.groups_below(partition.gaps.uncertain_below(node, self.log.has_lost));
        if !adopted.is_empty() {
            skipped.insert(ADOPTED_GROUPS);
            groups.retain(|name, _| !adopted.contains(name));
            groups
                .extend(load.groups.iter().filter(|g| adopted.contains(&g.group)).map(|g| (g.group.clone(), adopt(g))));
        }
        // Compaction leaves nothing of a group that had only aborted offsets.
        let aborted = Group { implied: true, ..Group::default() };
        groups.retain(|name, group| *group != aborted || load.groups.binary_search_by(|g| g.group.cmp(name)).is_ok());
        compare(&groups, load, deleted, self.rules)?;
        let mut open: BTreeMap<i64, BTreeSet<String>> = BTreeMap::new();
        for (name, group) in &groups {
            group.pending.all().for_each(|(_, producer)| _ = open.entry(producer).or_default().insert(name.clone()));
        }
        let ends = VecDeque::from([(log_end, None)]);
        let stable = groups.iter().filter(|(_, group)| !group.consumer && !group.members.is_empty());
        let loaded_generations = stable.map(|(name, group)| (name.clone(), group.epoch)).into_map();
        let loaded = Coordinator {
            loaded_end: log_end,
            loaded_generations,
            has_failed_over: load.leader_epoch > 0,
            leader_epoch,
            undisputed: high_watermark,
            adopted,
            loaded_open: partition.names.replica(node).is_some_and(|here| !partition.ledger.view(here).open.is_empty()),
            ..Coordinator::default()
        };
        self.nodes.insert(node, Coordinator { groups, ends, high_watermark, open, ..loaded });
        Ok(())
    }
}

/// A group as its coordinator reports it, for a log that may lack any of the group's records.
fn adopt(found: &LoadedGroup) -> Group {
    let phase = if found.consumer || found.members.is_empty() { Phase::Empty } else { Phase::Stable };
    let committed = |offset| Committed { offset, by: String::new(), epoch: -1 };
    let offsets = found.offsets.iter().map(|o| (o.partition, committed(o.offset))).into_map();
    let mut group = Group { consumer: found.consumer, epoch: found.epoch, phase, offsets, ..Group::default() };
    for m in &found.members {
        group.put(&m.member, m.instance.as_ref(), &m.state.clone().unwrap_or_default());
    }
    group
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
