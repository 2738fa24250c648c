//! What became of each batch that a producer sent outside a transaction.

use std::collections::{BTreeMap, HashMap, VecDeque};
use std::hash::{DefaultHasher, Hash as _, Hasher as _};

use bellwether_wire::{ApiKey, ResponseError, batch};
use bytes::Bytes;

use super::{FOLLOWED, Finding, FindingKind, Findings, Members, TopicPartition, key_of, records};
use crate::names::error_name;
use crate::summary::{PartitionSummary, RequestSummary};

/// The most acknowledged batches that are tracked, in all partitions together.
const ACKNOWLEDGED: usize = 100_000;
/// The most unacknowledged batches that are tracked in each partition.
const UNACKNOWLEDGED: usize = 16;
/// The most bytes of acknowledged batches that are kept, so that a finding can name the key of a lost record.
const KEPT_BYTES: usize = 32 << 20;

#[derive(Default)]
pub(super) struct Writes {
    partitions: HashMap<TopicPartition, Partition>,
    /// The partitions and offsets of the acknowledged batches, oldest first, and the bytes that are kept of them.
    order: VecDeque<(TopicPartition, i64)>,
    bytes: usize,
}

#[derive(Default)]
struct Partition {
    /// By their first offsets.
    acknowledged: BTreeMap<i64, Acknowledged>,
    unacknowledged: VecDeque<Unacknowledged>,
}

struct Acknowledged {
    client: String,
    end: i64,
    crc: u32,
    batch: Bytes,
}

/// A batch that was not acknowledged.
struct Unacknowledged {
    client: String,
    /// The hashes of its records that have not been sent again, each with its offset in the batch and its key.
    records: HashMap<u64, (i64, Option<String>)>,
    /// Its first offset, if the broker appended it although the client got no acknowledgement.
    stored: Option<i64>,
    /// The error code, if the batch was refused with an error that producers do not retry.
    refusal: Option<i16>,
    /// A group for which an offset was committed afterwards.
    committed: Option<String>,
}

/// Hashes only key and value, because a retry may be encoded anew with other timestamps.
fn hash(record: &batch::Record) -> u64 {
    let mut hasher = DefaultHasher::new();
    (&record.key, &record.value).hash(&mut hasher);
    hasher.finish()
}

impl Writes {
    pub(super) fn end(&mut self, summary: &RequestSummary, members: &Members, found: &mut Findings) {
        match summary.api {
            ApiKey::Produce if summary.transaction.is_none() => {
                summary.rows.values().for_each(|row| self.write(summary, row, found))
            }
            ApiKey::OffsetCommit if summary.took_effect && !summary.members.is_empty() => {
                // Some client libraries cannot give a producer and a consumer the same client id. So a failed write is
                // attributed to the committing member, unless the write has the client id of another member.
                let unacknowledged = self.partitions.values_mut().flat_map(|partition| &mut partition.unacknowledged);
                let is_own = |client: &str| client == summary.client || !members.is_member(client);
                for batch in unacknowledged.filter(|batch| batch.refusal.is_some() && is_own(&batch.client)) {
                    batch.committed.clone_from(&summary.group);
                }
            }
            ApiKey::DeleteTopics => self.partitions.retain(|(topic, _), _| !summary.topics.contains(topic)),
            _ => {}
        }
    }

    fn write(&mut self, summary: &RequestSummary, row: &PartitionSummary, found: &mut Findings) {
        let place = (row.topic.clone(), row.partition);
        let Some(bytes) = row.batches.first() else { return };
        if self.partitions.len() >= FOLLOWED && !self.partitions.contains_key(&place) {
            return;
        }
        let partition = self.partitions.entry(place.clone()).or_default();
        let crc = batch::parse_header(bytes).map_or(0, |header| header.crc);
        if let Some((first, end)) = row.stored {
            partition.match_retries(&summary.client, row, first, (&place, found));
            let overlapping = partition.acknowledged.range(..end).rev().take_while(|(_, batch)| batch.end > first);
            // An acknowledged batch at these offsets has been overwritten, unless it is the same batch: the broker
            // responds to an idempotent retry with the offset of the first copy.
            let replaced = overlapping.filter(|(at, batch)| (**at, batch.crc) != (first, crc));
            for at in replaced.map(|(at, _)| *at).collect::<Vec<_>>().into_iter().rev() {
                if let Some(lost) = partition.acknowledged.remove(&at) {
                    self.bytes -= lost.batch.len();
                    lost.report(&place, at, at, found);
                }
            }
        }
        match (row.stored, row.reported_error) {
            (Some((first, end)), Some(0)) => {
                let batch = if self.bytes + bytes.len() <= KEPT_BYTES { bytes.clone() } else { Bytes::new() };
                self.bytes += batch.len();
                let earlier = partition
                    .acknowledged
                    .insert(first, Acknowledged { client: summary.client.clone(), end, crc, batch });
                self.bytes -= earlier.map_or(0, |earlier| earlier.batch.len());
                self.order.push_back((place, first));
                self.forget_oldest();
            }
            (stored, reported_error) => {
                let is_final =
                    |code: &i16| ResponseError::try_from_code(*code).is_some_and(|error| !error.is_retriable());
                let refusal = reported_error.filter(is_final).filter(|_| stored.is_none());
                if stored.is_some() || refusal.is_some() {
                    let records = records(&row.batches).map(|record| (hash(&record), (record.offset, key_of(&record))));
                    let (client, stored) = (summary.client.clone(), stored.map(|(first, _)| first));
                    partition.unacknowledged.push_back(Unacknowledged {
                        client,
                        records: records.collect(),
                        stored,
                        refusal,
                        committed: None,
                    });
                    partition.unacknowledged.drain(..partition.unacknowledged.len().saturating_sub(UNACKNOWLEDGED));
                }
            }
        }
    }

    fn forget_oldest(&mut self) {
        if self.order.len() > ACKNOWLEDGED
            && let Some((place, offset)) = self.order.pop_front()
            && let Some(batch) = self.partitions.get_mut(&place).and_then(|own| own.acknowledged.remove(&offset))
        {
            self.bytes -= batch.batch.len();
        }
    }

    /// The offset that each log must reach to hold all acknowledged records.
    pub(super) fn ends(&self) -> BTreeMap<TopicPartition, i64> {
        let end = |(place, own): (&TopicPartition, &Partition)| {
            Some((place.clone(), own.acknowledged.values().next_back()?.end))
        };
        self.partitions.iter().filter_map(end).collect()
    }

    /// Reports the first acknowledged record at or beyond the end of a log.
    pub(super) fn lost_from(&self, place: &TopicPartition, end: i64, found: &mut Findings) {
        let batches = self.partitions.get(place).into_iter().flat_map(|partition| &partition.acknowledged);
        for (first, batch) in batches.filter(|(_, batch)| batch.end > end) {
            batch.report(place, *first, end.max(*first), found);
        }
    }

    pub(super) fn committed_despite_failures(&self, found: &mut Findings) {
        for (place, batch) in
            self.partitions.iter().flat_map(|(place, own)| own.unacknowledged.iter().map(move |b| (place, b)))
        {
            let (Some(group), Some(code), Some((_, key))) =
                (&batch.committed, batch.refusal, batch.records.values().min())
            else {
                continue;
            };
            found.add(FindingKind::CommittedAfterFailedWrite, &batch.client, place, || {
                let (error, group) = (error_name(code), group.escape_debug());
                let why = format!(
                    "never repeated a write that failed with {error}, but the group '{group}' committed after it"
                );
                Finding::new(FindingKind::CommittedAfterFailedWrite, &batch.client, &why).at(place, None, key.clone())
            });
        }
    }
}

impl Partition {
    /// Checks whether the batch that was stored at `first` repeats the records of an unacknowledged batch.
    fn match_retries(
        &mut self,
        client: &str,
        row: &PartitionSummary,
        first: i64,
        (place, found): (&TopicPartition, &mut Findings),
    ) {
        if self.unacknowledged.is_empty() {
            return;
        }
        for record in records(&row.batches) {
            let (hash, offset) = (hash(&record), first.saturating_add(record.offset));
            for batch in &mut self.unacknowledged {
                let Some((index, key)) = batch.records.remove(&hash) else { continue };
                let earlier = batch.stored.map(|stored| stored.saturating_add(index));
                if let Some(earlier) = earlier.filter(|earlier| *earlier < offset && batch.client == client) {
                    found.add(FindingKind::AppendedTwice, client, place, || {
                        let why =
                            format!("got no acknowledgement for offset {earlier}, and appended the same records again");
                        Finding::new(FindingKind::AppendedTwice, client, &why).at(place, Some(offset), key)
                    });
                }
            }
        }
        self.unacknowledged.retain(|batch| !batch.records.is_empty());
    }
}

impl Acknowledged {
    /// The batch began at `first`, and is lost from `offset` on.
    fn report(&self, place: &TopicPartition, first: i64, offset: i64, found: &mut Findings) {
        found.add(FindingKind::Lost, &self.client, place, || {
            let record = records(std::slice::from_ref(&self.batch)).nth(offset.abs_diff(first) as usize);
            let finding =
                Finding::new(FindingKind::Lost, &self.client, "wrote records that were acknowledged and then lost");
            finding.at(place, Some(offset), record.as_ref().and_then(key_of))
        });
    }
}
