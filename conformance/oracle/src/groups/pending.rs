//! The offsets of a group that wait for the marker of their transaction.

use std::collections::BTreeMap;

use bellwether_model::exactly_once::guards::{may_be_pending, may_return};
use bellwether_model::rules::Rules;
use bellwether_trace::{GroupOffset, StableFetch, TopicId, TopicPartition};

use super::super::partition::Reason;
use super::fetches::broken_by;
use super::state::{Committed, Group};

/// For each partition, the pending commits in log order, each as a producer id and an offset. The offset becomes `None`
/// when a later record takes effect, but the partition stays pending until the marker.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(super) struct Pending(BTreeMap<TopicPartition, Vec<(i64, Option<Committed>)>>);

impl Pending {
    pub(super) fn push(&mut self, producer: i64, partition: TopicPartition, offset: Committed) {
        self.0.entry(partition).or_default().push((producer, Some(offset)));
    }

    /// Each partition with a producer that has a pending offset for it.
    pub(super) fn all(&self) -> impl Iterator<Item = (TopicPartition, i64)> {
        self.0.iter().flat_map(|(partition, records)| records.iter().map(|(producer, _)| (*partition, *producer)))
    }

    pub(super) fn contains(&self, partition: TopicPartition) -> bool {
        self.0.contains_key(&partition)
    }

    /// Whether exactly this offset is pending.
    pub(super) fn has(&self, partition: TopicPartition, offset: i64) -> bool {
        self.0.get(&partition).into_iter().flatten().flat_map(|(_, pending)| pending).any(|c| c.offset == offset)
    }

    /// An offset is committed outside any transaction.
    pub(super) fn overtake(&mut self, partition: TopicPartition) {
        self.0.get_mut(&partition).into_iter().flatten().for_each(|(_, offset)| *offset = None);
    }

    pub(super) fn delete(&mut self, partition: TopicPartition) {
        self.0.remove(&partition);
    }

    /// Applies a marker to the group's `offsets`.
    pub(super) fn end(&mut self, producer: i64, commit: bool, offsets: &mut BTreeMap<TopicPartition, Committed>) {
        self.0.retain(|partition, records| {
            if let Some(last) = records.iter().rposition(|(of, _)| *of == producer).filter(|_| commit) {
                offsets.extend(records[last].1.take().map(|offset| (*partition, offset)));
                records[..last].iter_mut().for_each(|(_, offset)| *offset = None);
            }
            records.retain(|(of, _)| *of != producer);
            !records.is_empty()
        });
    }
}

/// Checks that a stable OffsetFetch withholds exactly the partitions with pending offsets, and finds the latest offsets
/// of the others.
pub(super) fn check_stable(
    group: Option<&Group>,
    e: &StableFetch,
    deleted: impl Fn(TopicId) -> bool,
    rules: Rules,
) -> Result<(), Reason> {
    let is_pending = |partition| group.is_some_and(|group| group.pending.contains(partition));
    for shown @ GroupOffset { partition, offset } in e.offsets.iter().filter(|o| !deleted(o.partition.topic)) {
        let latest = group.and_then(|group| group.offsets.get(partition)).map_or(-1, |committed| committed.offset);
        if latest != *offset {
            let why = format!("the committed offset of {partition} is {latest}");
            return Err(Reason::named(broken_by(group, Some(shown), rules), why));
        }
        may_return(rules, is_pending(*partition))
            .map_err(|rule| Reason::named(rule.id(), format!("an open transaction has an offset of {partition}")))?;
    }
    e.unstable.iter().filter(|partition| !deleted(partition.topic)).try_for_each(|partition| {
        may_be_pending(rules, is_pending(*partition))
            .map_err(|rule| Reason::named(rule.id(), format!("no open transaction has an offset of {partition}")))
    })
}
