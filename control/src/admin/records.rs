//! Reads the end of a partition, within a budget of bytes.

use std::collections::{BTreeSet, VecDeque};
use std::ops::Range;
use std::sync::Arc;

use bellwether_client::request::{self, Addressed};
use bellwether_client::{Aborted, Position};
use bellwether_registry::{Decoder, Registry};
use bellwether_trace::NodeId;
use bellwether_wire::batch::{self, HEADER_LEN};
use bellwether_wire::compression::decompress;
use bellwether_wire::messages::fetch_response::AbortedTransaction;
use bellwether_wire::varint::{take_i32, take_i64};
use bellwether_wire::{Batch, ResponseError};

use super::registry::{ID_HEADERS, decoded, decoder_of};
use super::state::Measure;
use super::{Admin, Data, HeaderView, PartitionView, RecordView, Records, TopicView, require, succeeded, topics};
use crate::error::Error;

/// The most records that [`Admin::records`] returns.
pub const MAX_RECORDS: usize = 200;
/// The bytes that one call may fetch and decompress.
pub(super) const BUDGET: usize = 32 << 20;
/// The bytes that one fetch asks for. The broker returns a larger batch whole.
const FETCH_BYTES: i32 = 128 << 10;
/// The bytes shown of a key or value.
const SHOWN: usize = 4096;
/// The number of headers shown of a record, and the bytes shown of their keys and values.
const HEADERS: i32 = 32;
const SHOWN_OF_HEADER: usize = 256;

/// A range of a leader's log.
pub(super) struct Log<'a> {
    admin: &'a Admin,
    topic: &'a str,
    partition: i32,
    leader: NodeId,
    pub(super) offsets: Range<i64>,
}

/// A batch in a log.
pub(super) struct Stored {
    pub(super) batch: Batch,
    pub(super) is_aborted: bool,
}

impl Admin {
    /// The last `limit` records below the high watermark, including markers and aborted records.
    pub async fn records(&self, topic: &str, partition: i32, limit: usize) -> Result<Records, Error> {
        self.last_records(topic, partition, limit, None).await
    }

    /// Like [`Admin::records`], and decodes them by the schemas of a registry.
    pub(crate) async fn last_records(
        &self,
        topic: &str,
        partition: i32,
        limit: usize,
        registry: Option<&Registry>,
    ) -> Result<Records, Error> {
        topics::check_name(topic)?;
        if !(1..=MAX_RECORDS).contains(&limit) {
            return Err(Error::Invalid(format!("the limit must be between 1 and {MAX_RECORDS}")));
        }
        let metadata = self.metadata(Some(&[topic])).await;
        let found = metadata.partition(topic, partition)?;
        let mut topics = [TopicView { partitions: vec![found.clone()], ..metadata.topic(topic)? }];
        self.measure(&metadata, &mut topics, &[Measure::LogStart, Measure::HighWatermark]).await;
        let [TopicView { partitions, .. }] = topics;
        self.log(topic, partitions.first().unwrap_or(&found))?.last(limit, decoder_of(registry).await).await
    }

    /// The committed part of a partition whose offsets have been measured.
    pub(super) fn log<'a>(&'a self, topic: &'a str, p: &PartitionView) -> Result<Log<'a>, Error> {
        let (leader, partition) = (p.led(topic)?, p.partition);
        let silent = || Error::Unavailable(format!("node {leader} does not report the offsets of {topic}-{partition}"));
        let (start, end) = p.log_start.zip(p.high_watermark).ok_or_else(silent)?;
        Ok(Log { admin: self, topic, partition, leader, offsets: start..end })
    }
}

impl Log<'_> {
    /// Reads backwards in growing steps: records may be huge, and compaction leaves gaps of any length.
    pub(super) async fn last(&self, limit: usize, decoder: Option<Arc<Decoder>>) -> Result<Records, Error> {
        let Range { start, end: high_watermark } = self.offsets;
        let mut tail = Tail {
            partition: self.partition,
            records: VecDeque::new(),
            limit,
            start,
            end: high_watermark,
            decoder,
            budget: BUDGET,
            truncated: false,
        };
        let (mut end, mut step) = (high_watermark, 1_i64);
        while end > start && tail.wants_more() {
            let from = start.max(end - step);
            let Some(batches) = self.batches(from..end, &mut tail.budget).await? else {
                tail.truncated = true;
                break;
            };
            end = batches.first().map_or(from, |first| first.batch.header.base_offset.min(from));
            step = step.saturating_mul(2);
            let decoded = tokio::task::spawn_blocking(move || tail.preceded_by(&batches)).await;
            tail = decoded.map_err(|error| Error::Unavailable(format!("reading the records failed: {error}")))?;
        }
        Ok(Records {
            topic: self.topic.into(),
            partition: self.partition,
            log_start: start,
            high_watermark,
            records: tail.records.into(),
            truncated: tail.truncated,
        })
    }

    /// The batches with these offsets, or `None` if the budget ends first.
    async fn batches(&self, mut offsets: Range<i64>, budget: &mut usize) -> Result<Option<Vec<Stored>>, Error> {
        let mut all = Vec::new();
        while !offsets.is_empty() {
            if *budget == 0 {
                return Ok(None);
            }
            let batches = self.stored(offsets.start).await?;
            let Some(last) = batches.last() else { break };
            offsets.start = last.batch.header.next_offset();
            *budget = budget.saturating_sub(batches.iter().map(|stored| stored.batch.bytes.len()).sum());
            all.extend(batches.into_iter().filter(|stored| stored.batch.header.base_offset < offsets.end));
        }
        Ok(Some(all))
    }

    /// Whether the range has only transaction markers and aborted records. Many consumers never commit an offset past
    /// such records.
    pub(super) async fn has_nothing_to_deliver(&self) -> Result<bool, Error> {
        let (mut from, mut read) = (self.offsets.start, 0);
        while from < self.offsets.end {
            let Some((batches, next)) = self.deliverable(from, &mut read).await?.filter(|_| read <= BUDGET) else {
                return Ok(false);
            };
            if !batches.is_empty() {
                return Ok(false);
            }
            from = next;
        }
        Ok(true)
    }

    /// Fetches once, and returns the batches that a `read_committed` consumer would deliver, with the offset to fetch
    /// next. Returns `None` at the last stable offset. Adds the bytes that it fetched to `read`.
    pub(super) async fn deliverable(&self, from: i64, read: &mut usize) -> Result<Option<(Vec<Batch>, i64)>, Error> {
        let (mut batches, aborted) = self.fetch(from, true).await?;
        let Some(next) = batches.last().map(|batch| batch.header.next_offset()) else { return Ok(None) };
        let mut aborted = Aborted::new(&aborted);
        batches.retain(|batch| {
            *read += batch.bytes.len();
            !aborted.contains(batch) && !batch.header.is_control() && batch.header.record_count > 0
        });
        Ok(Some((batches, next)))
    }

    /// Fetches once, and returns all batches: also markers, and those of open and aborted transactions.
    pub(super) async fn stored(&self, from: i64) -> Result<Vec<Stored>, Error> {
        let (stable, aborted) = self.fetch(from, true).await?;
        if !stable.is_empty() {
            let mut aborted = Aborted::new(&aborted);
            let mark =
                |batch: Batch| Stored { is_aborted: aborted.contains(&batch) && !batch.header.is_control(), batch };
            return Ok(stable.into_iter().map(mark).collect());
        }
        // Above the last stable offset, the broker lists no aborted transactions. Only their markers show them.
        let (mut aborting, mut all) = (BTreeSet::new(), Vec::new());
        for batch in self.fetch(from, false).await?.0.into_iter().rev() {
            let (producer, marker) = (batch.header.producer_id, batch::marker(&batch));
            match marker {
                Some(marker) if marker.commit => aborting.remove(&producer),
                Some(_) => aborting.insert(producer),
                None => false,
            };
            all.push(Stored { is_aborted: marker.is_none() && aborting.contains(&producer), batch });
        }
        all.reverse();
        Ok(all)
    }

    async fn fetch(&self, from: i64, read_committed: bool) -> Result<(Vec<Batch>, Vec<AbortedTransaction>), Error> {
        let wanted = (Addressed::new(self.topic, self.partition), Position::at(from));
        let request = request::fetch(&[wanted], FETCH_BYTES, read_committed);
        let response = self.admin.ask(self.leader, request).await?;
        let what = format!("reading {}-{}", self.topic, self.partition);
        succeeded(&what, response.error_code, None)?;
        let data = response.responses.into_iter().flat_map(|topic| topic.partitions).next().unwrap_or_default();
        require(data.error_code != ResponseError::OffsetOutOfRange.code(), || format!("the log changed while {what}"))?;
        succeeded(&what, data.error_code, None)?;
        // A broker that has lost the leadership, or has just got it back, may not know yet that the range is committed.
        require(data.high_watermark >= self.offsets.end, || format!("the leader changed while {what}"))?;
        let batches = batch::split_fetched(&data.records.unwrap_or_default());
        let mut batches = batches.map_err(|error| Error::Refused(format!("{what} failed: {error}")))?;
        batches.retain(|batch| batch.header.next_offset() > from);
        Ok((batches, data.aborted_transactions.unwrap_or_default()))
    }
}

/// The records found so far, which reach to the end of the log.
struct Tail {
    partition: i32,
    records: VecDeque<RecordView>,
    limit: usize,
    /// The range to read. Its start and its end may lie inside a batch.
    start: i64,
    end: i64,
    decoder: Option<Arc<Decoder>>,
    budget: usize,
    truncated: bool,
}

impl Tail {
    fn wants_more(&self) -> bool {
        self.records.len() < self.limit && !self.truncated
    }

    fn preceded_by(mut self, batches: &[Stored]) -> Tail {
        for stored in batches.iter().rev().filter(|stored| stored.batch.header.record_count > 0) {
            if self.wants_more() {
                self.truncated = self.prepend(stored).is_none();
            }
        }
        self
    }

    /// Decodes only what is shown: a small batch can hold millions of records or headers.
    fn prepend(&mut self, stored @ Stored { batch, .. }: &Stored) -> Option<()> {
        let mut rest = batch.bytes.get(HEADER_LEN..)?;
        let plain;
        if batch.header.compression() != 0 {
            plain = decompress(batch.header.compression(), rest, self.budget).ok()?;
            self.budget = self.budget.saturating_sub(plain.len());
            rest = &plain;
        }
        let count = usize::try_from(batch.header.record_count).ok()?;
        let beyond = usize::try_from(batch.header.next_offset().saturating_sub(self.end)).unwrap_or(0);
        let skipped = count.saturating_sub(beyond).saturating_sub(self.limit - self.records.len());
        let mut found = Vec::new();
        for nth in 0..count.min(skipped + self.limit) {
            let body = field(&mut rest)??;
            if nth >= skipped {
                found.push(record(self.partition, stored, body, self.decoder.as_deref(), false)?);
            }
        }
        found
            .into_iter()
            .rev()
            .filter(|r| (self.start..self.end).contains(&r.offset))
            .for_each(|r| self.records.push_front(r));
        Some(())
    }
}

/// Reads a record. Unless `is_whole` is set, only the start of each key and value is kept.
pub(super) fn record(
    partition: i32,
    Stored { batch, is_aborted }: &Stored,
    body: &[u8],
    decoder: Option<&Decoder>,
    is_whole: bool,
) -> Option<RecordView> {
    let header = &batch.header;
    let (_attributes, mut body) = body.split_first()?;
    let created = header.base_timestamp.wrapping_add(take_i64(&mut body)?);
    let timestamp = if header.is_log_append_time() { header.max_timestamp } else { created };
    let offset = header.base_offset.saturating_add(take_i32(&mut body)?.into());
    let mut record = RecordView {
        partition,
        offset,
        timestamp,
        key: None,
        value: None,
        headers: Vec::new(),
        marker: None,
        aborted: *is_aborted,
    };
    if header.is_control() {
        record.marker = Some(batch::marker(batch).map_or("control", |m| if m.commit { "commit" } else { "abort" }));
        return Some(record);
    }
    let (shown, of_header) = if is_whole { (usize::MAX, usize::MAX) } else { (SHOWN, SHOWN_OF_HEADER) };
    let mut parts = [(field(&mut body)?, None), (field(&mut body)?, None)];
    for nth in 0..take_i32(&mut body)? {
        let (key, value) = (field(&mut body)??, field(&mut body)?);
        if let Some(((_, id), _)) = parts.iter_mut().zip(ID_HEADERS).find(|(_, name)| *name == key) {
            *id = value;
        }
        if nth < HEADERS {
            record
                .headers
                .push(HeaderView { key: data(key, of_header).text, value: value.map(|v| data(v, of_header)) });
        }
    }
    [record.key, record.value] = parts.map(|(bytes, id)| Some(decoded(bytes?, id, decoder, shown)));
    Some(record)
}

/// Takes a length and that many bytes off the front. A negative length means null.
pub(super) fn field<'a>(input: &mut &'a [u8]) -> Option<Option<&'a [u8]>> {
    let Ok(size) = usize::try_from(take_i32(input)?) else { return Some(None) };
    input.split_off(..size).map(Some)
}

pub(crate) fn data(bytes: &[u8], limit: usize) -> Data {
    let shown = bytes.get(..limit).unwrap_or(bytes);
    let truncated = shown.len() < bytes.len();
    let text = match std::str::from_utf8(shown) {
        // The limit fell inside a character.
        Err(error) if truncated && error.error_len().is_none() => shown.utf8_chunks().next().map(|chunk| chunk.valid()),
        text => text.ok(),
    };
    let text = text.filter(|text| text.chars().all(|c| !c.is_control() || c.is_ascii_whitespace()));
    Data {
        binary: text.is_none(),
        text: text.map_or_else(|| hex::encode(shown), String::from),
        size: bytes.len(),
        truncated,
        decoded: None,
    }
}
