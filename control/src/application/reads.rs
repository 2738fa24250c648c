//! Which offsets each group has fetched and committed.

use std::collections::{BTreeMap, HashMap};

use bellwether_wire::ApiKey;

use super::{FOLLOWED, Finding, FindingKind, Findings, TopicPartition, key_of, records};
use crate::summary::{PartitionSummary, RequestSummary};

/// The most ranges of offsets that are kept for a group and partition. Beyond that, the two lowest ranges are merged.
const RANGES: usize = 100;

#[derive(Default)]
pub(super) struct Reads {
    /// The group for each pair of client id and topic. A fetch names no group, but a member requests its group's
    /// offsets before it reads. `None` if clients with this id have requested the offsets of several groups.
    groups: HashMap<(String, String), Option<String>>,
    /// By group.
    progress: HashMap<(String, TopicPartition), Progress>,
}

#[derive(Default)]
struct Progress {
    /// The offset that the latest fetch asked for. An incremental fetch need not repeat it.
    position: Option<i64>,
    /// The ranges of offsets that were delivered, as start and exclusive end.
    delivered: BTreeMap<i64, i64>,
    committed: Option<i64>,
}

impl Progress {
    /// Notes the delivery of `from..end`. Returns the first of these offsets that had been delivered before.
    fn deliver(&mut self, mut from: i64, mut end: i64) -> Option<i64> {
        let (asked, mut repeated) = (from..end, None);
        let touching = self.delivered.range(..=end).rev().take_while(|(_, own)| **own >= asked.start);
        for (start, own) in touching.map(|(start, own)| (*start, *own)).collect::<Vec<_>>() {
            repeated = Some(start.max(asked.start)).filter(|first| *first < own.min(asked.end)).or(repeated);
            (from, end) = (from.min(start), end.max(own));
            self.delivered.remove(&start);
        }
        self.delivered.insert(from, end);
        if self.delivered.len() > RANGES
            && let Some(((start, _), (_, end))) = self.delivered.pop_first().zip(self.delivered.pop_first())
        {
            self.delivered.insert(start, end);
        }
        repeated
    }

    /// Notes a commit. Returns the first offset that the commit passes although it was never delivered.
    fn commit(&mut self, offset: i64) -> Option<i64> {
        let from = self.committed.replace(offset).or(self.delivered.keys().next().copied())?;
        let read_to = self.delivered.range(..=from).next_back().map_or(from, |(_, end)| from.max(*end));
        (read_to < offset).then_some(read_to)
    }
}

impl Reads {
    pub(super) fn group_of(&self, client: &str, topic: &str) -> Option<&str> {
        self.groups.get(&(client.to_owned(), topic.to_owned()))?.as_deref()
    }

    /// The group's progress in a partition, if the client is known to read for exactly one group.
    fn progress(&mut self, client: &str, row: &PartitionSummary) -> Option<(String, TopicPartition, &mut Progress)> {
        let key = (self.group_of(client, &row.topic)?.to_owned(), (row.topic.clone(), row.partition));
        let is_followed = self.progress.len() < FOLLOWED || self.progress.contains_key(&key);
        is_followed.then(|| (key.0.clone(), key.1.clone(), self.progress.entry(key).or_default()))
    }

    pub(super) fn end(&mut self, summary: &RequestSummary, found: &mut Findings) {
        match summary.api {
            ApiKey::OffsetFetch if self.groups.len() < FOLLOWED => {
                for topic in &summary.topics {
                    let known =
                        self.groups.entry((summary.client.clone(), topic.clone())).or_insert(summary.group.clone());
                    known.take_if(|known| Some(&*known) != summary.group.as_ref());
                }
            }
            ApiKey::Fetch => summary.rows.values().for_each(|row| self.fetch(summary, row, found)),
            ApiKey::OffsetCommit | ApiKey::TxnOffsetCommit => {
                summary.rows.values().for_each(|row| self.commit(summary, row, found))
            }
            ApiKey::DeleteTopics => self.progress.retain(|(_, (topic, _)), _| !summary.topics.contains(topic)),
            _ => {}
        }
    }

    fn fetch(&mut self, summary: &RequestSummary, row: &PartitionSummary, found: &mut Findings) {
        let Some((group, place, progress)) = self.progress(&summary.client, row) else { return };
        progress.position = row.asked.or(progress.position);
        let Some((first, end)) = row.stored.filter(|_| row.reported_error == Some(0)) else { return };
        let Some(offset) = progress.deliver(progress.position.filter(|from| *from < end).unwrap_or(first), end) else {
            return;
        };
        // If only transaction markers were sent again, the application sees no duplicate.
        let Some(record) = records(&row.batches).find(|record| record.offset >= offset) else { return };
        found.add(FindingKind::DeliveredTwice, &summary.client, &place, || {
            let why = format!("got records that the group '{}' had been sent before", group.escape_debug());
            Finding::new(FindingKind::DeliveredTwice, &summary.client, &why).at(&place, Some(offset), key_of(&record))
        });
    }

    fn commit(&mut self, summary: &RequestSummary, row: &PartitionSummary, found: &mut Findings) {
        let (Some(group), Some((offset, _))) = (&summary.group, row.stored) else { return };
        let place = (row.topic.clone(), row.partition);
        let is_clear = !self.groups.iter().any(|((_, topic), group)| *topic == row.topic && group.is_none());
        let Some(progress) = self.progress.get_mut(&(group.clone(), place.clone())) else { return };
        // A commit without a member id comes from an operator, who may move the group anywhere.
        if let Some(unread) = progress.commit(offset).filter(|_| is_clear && !summary.members.is_empty()) {
            found.add(FindingKind::CommittedUnread, &summary.client, &place, || {
                let group = group.escape_debug();
                let why = format!("committed offset {offset}, past records that the group '{group}' never fetched");
                Finding::new(FindingKind::CommittedUnread, &summary.client, &why).at(&place, Some(unread), None)
            });
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn repeats_and_gaps_are_found_at_their_first_offset() {
        let mut progress = Progress::default();
        assert_eq!([progress.deliver(3, 5), progress.deliver(5, 8), progress.deliver(10, 12)], [None; 3]);
        assert_eq!([progress.commit(8), progress.commit(12), progress.commit(12)], [None, Some(8), None]);
        assert_eq!([progress.deliver(8, 11), progress.deliver(0, 20)], [Some(10), Some(3)]);
        assert_eq!([progress.commit(20), progress.commit(21)], [None, Some(20)]);
    }
}
