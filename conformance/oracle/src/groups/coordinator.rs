//! The coordinator on one node: what it has in memory, and which step it may take next.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use bellwether_model::groups::guards;
use bellwether_model::rules::{GuardResult, Rules};
use bellwether_trace::{
    ErrorCode, Event, GroupAssignment, GroupJoined, GroupStable, OffsetFetch, Rule, TopicId, TopicPartition,
};

use super::super::format_1::Format1;
use super::super::partition::Reason;
use super::check::{check, need};
use super::log::OffsetsLog;
use super::state::{Change, Group, Groups};
use super::{owners, pending};

/// The coordinator on one node.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(super) struct Coordinator {
    /// The node lost leadership while it was loading the log, so the coordinator's steps have no visible effect.
    pub late: bool,
    /// It serves requests without having loaded the log, which only a mutant of the model allows.
    pub early: bool,
    /// Whether it has reported the assignments that it loaded. None if it has taken no step since it loaded them.
    pub reports_owners: Option<bool>,
    /// Whether the partition has had an earlier leader.
    pub has_failed_over: bool,
    /// The groups in its memory.
    pub groups: Groups,
    /// Changes since the last append, which the next append must contain.
    pub unappended: Vec<(String, Change)>,
    /// A leader's assignment among these changes. It has no members unless the trace shows them.
    pub syncs: Option<GroupAssignment>,
    /// The group and the generation that the last step has begun. An append of that number follows, except in the traces
    /// of earlier releases and of Kafka.
    pub just_begun: Option<(String, i32)>,
    /// By the end offset of its append: each generation whose number is stored, and whose members have not been told.
    pub stored_generations: BTreeMap<i64, (String, i32)>,
    /// The group to restore if the append fails.
    pub before: Option<(String, Option<Group>)>,
    /// The high watermark on its node.
    pub high_watermark: i64,
    /// The end offsets of the appends whose responses are not sent yet, each with the assignment that the append
    /// stores, if any. Responses are sent in this order. The first entry is an exception: it is the last append whose
    /// response was already sent.
    pub ends: VecDeque<(i64, Option<GroupAssignment>)>,
    /// By group and partition: the end offset of each append, and the committed offset before that append. An entry is
    /// kept while an OffsetFetch response may still return the old offset.
    pub were: BTreeMap<(String, TopicPartition), VecDeque<(i64, i64)>>,
    /// By producer id: the groups for which its open transaction has offsets.
    pub open: BTreeMap<i64, BTreeSet<String>>,
    /// The end of the log that it has loaded.
    pub loaded_end: i64,
    /// The generation of each stable classic group in that log.
    pub loaded_generations: BTreeMap<String, i32>,
    pub leader_epoch: i32,
    /// Its last high watermark before a successor committed a batch.
    pub undisputed: i64,
    /// The responses to stable fetches that were outdated at their lookup, and have no `offset-fetch` yet.
    pub outdated: Vec<(OffsetFetch, Reason)>,
    /// The groups of which the oracle knows only what `group-load` has shown.
    pub adopted: BTreeSet<String>,
    /// Whether a transaction was open in the log that it has loaded.
    pub loaded_open: bool,
}

impl Coordinator {
    /// Whether this event may follow before the pending changes are appended: some steps have more than one event.
    pub(super) fn goes_on(&self, event: &Event) -> bool {
        let Some((name, change)) = self.unappended.last() else { return true };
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

    /// Checks that `group-owners` directly follows `group-load`. Returns whether the coordinator is of a release without
    /// that event, which only format 1 allows.
    pub(super) fn note_owners(&mut self, event: &Event, format_1: Format1) -> Result<bool, Reason> {
        const NO_OWNERS: &str = "no `group-owners` has followed `group-load`";
        let is_first = self.reports_owners.is_none();
        let reports_owners = *self.reports_owners.get_or_insert(matches!(event, Event::GroupOwners(_)));
        match event {
            Event::GroupOwners(_) if !is_first => Err(Reason::new("it must directly follow `group-load`")),
            // A coordinator that serves before it has loaded the log has no assignments to report.
            _ if reports_owners || self.early => Ok(false),
            Event::GroupAssign(_) => Err(Reason::new(NO_OWNERS)),
            _ if format_1.in_file => Ok(true),
            _ => Err(Reason::new(NO_OWNERS)),
        }
    }

    /// Whether the coordinator loaded this assignment from the log, rather than appending it itself.
    pub(super) fn has_loaded(&self, e: &GroupStable) -> bool {
        e.end == self.loaded_end && self.loaded_generations.get(&e.group) == Some(&e.generation)
    }

    /// Whether the number of this generation is in the log, at the offset that the event names.
    pub(super) fn has_stored(&self, e: &GroupJoined) -> bool {
        self.stored_generations.get(&e.end).is_some_and(|(group, number)| (group, *number) == (&e.group, e.generation))
    }

    /// The assignment that the coordinator has appended, and that takes effect in this step.
    pub(super) fn appended_assignment(&self, e: &GroupStable) -> Option<&GroupAssignment> {
        let (_, sync) = self.ends.iter().skip(1).find(|(end, _)| *end == e.end)?;
        sync.as_ref().filter(|sync| sync.group == e.group && sync.generation == e.generation)
    }

    /// Whether the oracle knows enough of the event's group. `group-load` shows the committed offsets, but no target
    /// assignment, subscription or pending offset.
    pub(super) fn can_judge(&self, event: &Event) -> bool {
        let has_offsets = match event {
            Event::OffsetFetch(e) => !self.loaded_open && e.end >= self.loaded_end,
            Event::StableFetch(_) => !self.loaded_open,
            _ => false,
        };
        has_offsets || event.group().is_none_or(|name| !self.adopted.contains(name))
    }

    /// Checks whether the coordinator may take this step.
    pub(super) fn judge(
        &self,
        event: &Event,
        log: &OffsetsLog,
        deleted: impl Fn(TopicId) -> bool,
        rules: Rules,
        format_1: Format1,
    ) -> Result<(), Reason> {
        let committed = |guard: fn(Rules, i64, i64) -> GuardResult, end: i64| {
            let refused =
                |rule: Rule| Reason::named(rule.id(), format!("the high watermark is {}", self.high_watermark));
            guard(rules, end, self.high_watermark).map_err(refused)
        };
        let group = event.group().and_then(|name| self.groups.get(name));
        match event {
            Event::GroupRefused { .. } if self.unappended.is_empty() && self.just_begun.is_none() => {
                Err(Reason::new("no append was pending"))
            }
            Event::GroupRefused { .. } => Ok(()),
            Event::GroupOwners(e) => owners::check_loaded(&self.groups, &self.adopted, e),
            Event::GroupAssign(e) => {
                let is_due = self.syncs.as_ref().is_some_and(|sync| sync.members.is_empty());
                need(is_due, || "it must directly follow the leader's `group-sync`".into())?;
                // Kafka and our broker ignore the share of a client that is not a member.
                owners::check_assignment(group, &e.assignment, true)
            }
            // After a failover, the release 7521fc7 refuses an assignment that names a client outside the group.
            Event::GroupSync(e)
                if format_1.in_file
                    && e.error == ErrorCode::IllegalGeneration
                    && self.has_failed_over
                    && group.is_some_and(|g| g.awaits(e, rules)) =>
            {
                Ok(())
            }
            Event::GroupJoined(e) if self.has_stored(e) => committed(guards::may_reply, e.end),
            Event::GroupJoined(e) => {
                let is_new = self.just_begun.as_ref() == Some(&(e.group.clone(), e.generation));
                need(is_new, || "no member is waiting for this generation".into())?;
                guards::may_tell_generation(rules, false)
                    .map_err(|rule| Reason::named(rule.id(), "the number of the generation is not in the log"))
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
}
