//! The offsets of a group that wait for the marker of their transaction.

use std::collections::BTreeMap;

use bellwether_trace::TopicPartition;

use super::state::Committed;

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
