//! Checks the offsets that OffsetFetch returns: against the coordinator's own log, and against its successors' commits.

use bellwether_model::groups::guards::may_send_offsets;
use bellwether_model::rules::Rules;
use bellwether_model::transactions::guards::may_count_offset;
use bellwether_model::transactions::state::RecordStatus;
use bellwether_trace::{Event, GroupOffset, Invariant, NodeId, OffsetFetch, Rule, TopicId, TopicPartition};

use super::super::partition::Reason;
use super::Coordinators;
use super::coordinator::Coordinator;
use super::log::OffsetsLog;
use super::state::{Change, Group};

/// The rule or invariant that a coordinator violates if it has the `wrong` offset instead of the committed one.
pub(super) fn broken_by(group: Option<&Group>, wrong: Option<&GroupOffset>, rules: Rules) -> &'static str {
    let early = group.zip(wrong).is_some_and(|(group, wrong)| group.pending.has(wrong.partition, wrong.offset));
    let status = if early { RecordStatus::Open } else { RecordStatus::Committed };
    may_count_offset(rules, status).map_or_else(Rule::id, |()| Invariant::OffsetsDurable.id())
}

impl Coordinators {
    /// Why the response of an accepted step must not be sent, if a later coordinator has committed other offsets.
    pub(crate) fn outdated(
        &mut self,
        node: NodeId,
        event: &Event,
        deleted: impl Fn(TopicId) -> bool,
    ) -> Option<Reason> {
        let coordinator = self.nodes.get_mut(&node).filter(|coordinator| !coordinator.early)?;
        let had_successor = self.log.last.leader_epoch > coordinator.leader_epoch;
        let rule = may_send_offsets(self.rules, had_successor).err()?;
        let name = event.group().filter(|name| !coordinator.adopted.contains(*name))?;
        let group = self.log.committed.get(name);
        let objection = |GroupOffset { partition, offset }: &GroupOffset| {
            let current = group.and_then(|g| g.offsets.get(partition)).map_or(-1, |committed| committed.offset);
            // EndTxn confirms a commit before its marker is written. Until then, only a stable fetch must wait.
            let waits = matches!(event, Event::StableFetch(_)) && group.is_some_and(|g| g.pending.contains(*partition));
            let newer = match current == *offset {
                _ if deleted(partition.topic) => return None,
                false => format!("committed {current}"),
                true if waits => "stored an offset of a transaction".to_owned(),
                true => return None,
            };
            let invariant = Invariant::OffsetsNoStaleRead;
            let why = format!(
                "group {name} is told {offset} for {partition}, but a later coordinator has {newer} ({invariant})"
            );
            Some(Reason::breaks(rule, why))
        };
        match event {
            Event::StableFetch(e) => {
                let why = e.offsets.iter().find_map(objection)?;
                let (end, _) = *coordinator.ends.back()?;
                let response = OffsetFetch { tp: e.tp, group: e.group.clone(), end, offsets: e.offsets.clone() };
                coordinator.outdated.push((response, why));
                None
            }
            Event::OffsetFetch(e) => match coordinator.outdated.iter().position(|(response, _)| response == e) {
                Some(nth) => Some(coordinator.outdated.remove(nth).1),
                // The request may have waited for the high watermark since before the successor's commit.
                None if e.end > coordinator.undisputed && !coordinator.late => None,
                None => e.offsets.iter().find_map(objection),
            },
            _ => None,
        }
    }
}

impl Coordinator {
    /// Checks that an OffsetFetch returns the offsets that the log has up to `e.end`.
    pub(super) fn shows(
        &self,
        e: &OffsetFetch,
        log: &OffsetsLog,
        deleted: impl Fn(TopicId) -> bool,
        rules: Rules,
    ) -> Result<(), Reason> {
        // A new leader's high watermark may lag behind the log that its coordinator has loaded. A response may then
        // show an earlier state than the loaded one, but only the state at the end of the committed log.
        let early = e.end < self.loaded_end && e.end == log.last.end;
        if !early && !self.ends.iter().any(|(end, _)| *end == e.end) {
            return Err(match self.ends.front().filter(|(confirmed, _)| e.end < *confirmed) {
                Some((confirmed, _)) => Reason::named(
                    Invariant::OffsetsNoStaleRead.id(),
                    format!("the coordinator has loaded or confirmed its log up to offset {confirmed}"),
                ),
                None => Reason::new("no append ends at that offset"),
            });
        }
        let offsets = if early { &log.committed } else { &self.groups }.get(&e.group).map(|g| &g.offsets);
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
    pub(super) fn remember(&mut self, group: &str, change: &Change, end: i64, answered: i64) {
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

    /// Notes that a response has returned the offsets as of `end`. Later responses must not return older ones.
    pub(super) fn note_offsets_sent(&mut self, end: i64) {
        // Keep the append that ends exactly at `end`: its request may still be waiting for a response.
        while self.ends.get(1).is_some_and(|(next, _)| *next < end) {
            self.ends.pop_front();
        }
    }
}
