//! Records a write that repeats an earlier write of its connection: the same producer, settings and partition.
//!
//! A test mostly writes single records, and summarising such a request from its frame would cost more than the broker's
//! own work. So a connection keeps the summary of its first successful write to a partition, and a repeat only puts
//! its batch and its offsets into that summary.

use std::collections::VecDeque;
use std::sync::Arc;

use bellwether_broker::tap::Reply;
use bellwether_wire::produce::acknowledged_offset;
use bellwether_wire::{ApiKey, Request, RequestKind, Uuid};
use bytes::Bytes;
use parking_lot::Mutex;

use super::Requests;
use super::journal::{Entry, LoggedRequest, Outcome, RepeatEntry, TopicCounters};
use super::record::{Arrival, Record, in_ms, logged};
use crate::clock::since_1970;
use crate::summary::{LONGEST_TOPIC, RequestSummary};

/// The most first writes that a connection keeps. Each of its writes is compared with them.
const KEPT: usize = 128;

/// The first writes of one connection.
#[derive(Default)]
pub(super) struct FirstWrites {
    /// The latest first.
    kept: VecDeque<Arc<FirstWrite>>,
    /// Whether a write was not found among them. Only then is the next successful write kept.
    has_missed: bool,
}

/// A successful write to one partition.
pub(super) struct FirstWrite {
    entry: Arc<LoggedRequest>,
    /// `None` if the request gives the topic by its name.
    topic_id: Option<Uuid>,
    topic: String,
    partition: i32,
    acks: Option<i64>,
    /// The summary holds a batch only while a repeat is recorded.
    summary: Mutex<RequestSummary>,
}

/// A write that differs from an earlier one only in its records.
pub(super) struct Repeat {
    first: Arc<FirstWrite>,
    records: Bytes,
    pub(super) arrival: Arrival,
}

impl FirstWrites {
    /// Keeps a request that has ended, if it is a successful write to one partition.
    pub(super) fn keep(&mut self, Record { entry, summary, .. }: &Record) {
        let has_succeeded = (summary.took_effect || entry.outcome == Outcome::OneWay) && entry.errors.is_empty();
        let is_single = summary.api == ApiKey::Produce && summary.rows.len() == 1 && summary.topics.len() == 1;
        // The log entry has shortened copies of longer names, which cannot be compared.
        let has_short_names = summary.transaction.iter().chain([&summary.client]).all(|id| id.len() <= LONGEST_TOPIC);
        if !self.has_missed || !has_succeeded || !is_single || !has_short_names || entry.has_fault() {
            return;
        }
        let Some(((topic_id, ..), row)) = summary.rows.first_key_value().filter(|(_, row)| !row.topic.is_empty())
        else {
            return;
        };
        let mut summary = summary.clone();
        summary.rows.values_mut().for_each(|row| row.batches.clear());
        self.has_missed = false;
        self.kept.truncate(KEPT - 1);
        self.kept.push_front(Arc::new(FirstWrite {
            entry: Arc::new(LoggedRequest { partitions: vec![logged(row)], ..entry.clone() }),
            topic_id: *topic_id,
            topic: row.topic.clone(),
            partition: row.partition,
            acks: summary.acks,
            summary: Mutex::new(summary),
        }));
    }

    /// The write that this request repeats, and the request's records.
    pub(super) fn repeated_by(&mut self, request: &Request) -> Option<(Arc<FirstWrite>, Bytes)> {
        let RequestKind::Produce(body) = &request.body else { return None };
        let [topic] = body.topic_data.as_slice() else { return None };
        let [partition] = topic.partition_data.as_slice() else { return None };
        let is_repeated = |first: &&Arc<FirstWrite>| {
            first.partition == partition.index
                && first.topic_id.map_or_else(|| first.topic == topic.name.as_str(), |id| id == topic.topic_id)
                && first.acks == Some(body.acks.into())
                && first.entry.version == request.version
                && first.entry.client_id == request.client_id.as_deref().unwrap_or_default()
                && first.entry.transactional_id.as_deref() == body.transactional_id.as_ref().map(|id| id.as_str())
        };
        let first = self.kept.iter().find(is_repeated);
        self.has_missed |= first.is_none();
        Some((first?.clone(), partition.records.clone()?))
    }
}

impl Repeat {
    /// Notes that the write has arrived.
    pub(super) fn begin(requests: &Requests, first: Arc<FirstWrite>, records: Bytes) -> Repeat {
        let mut journal = requests.journal.lock();
        let arrival = Arrival::now(&journal);
        let summary = first.summary.lock();
        // The activity only has times in milliseconds, so a second write in the same millisecond adds nothing to it.
        let is_in_same_ms = journal.last_repeat_of(&first.entry).is_some_and(|last| last.time_ms == arrival.time_ms());
        if !is_in_same_ms {
            journal.activity.note_client(&summary, arrival.time_ms());
        }
        requests.observer.begin(&summary);
        drop(summary);
        Repeat { first, records, arrival }
    }

    pub(super) fn topic(&self) -> &str {
        &self.first.topic
    }

    /// Records the write if it has succeeded like the first one, and returns whether it has.
    pub(super) fn record_if_accepted(&self, requests: &Requests, reply: &Reply) -> bool {
        let offset = match (reply, self.first.entry.outcome) {
            (Reply::Nothing, Outcome::OneWay) => None,
            (Reply::Frame(pieces), Outcome::Answered) => {
                match pieces.first().and_then(|frame| acknowledged_offset(self.first.entry.version, frame)) {
                    Some(offset) => Some(offset),
                    None => return false,
                }
            }
            _ => return false,
        };
        self.record(requests, offset);
        true
    }

    /// `offset` is that of the first record. It is unknown with acks=0.
    fn record(&self, requests: &Requests, offset: Option<i64>) {
        let FirstWrite { entry, topic, summary, .. } = &*self.first;
        let time_ms = self.arrival.time_ms();
        let now = since_1970();
        let (duration_ms, ended_ms) = (in_ms(self.arrival.age_at(now)), now.as_millis() as u64);
        let traffic = TopicCounters::of_write(&self.records);
        let stored = offset.map(|first| (first, first.saturating_add_unsigned(traffic.messages_in)));
        let mut journal = requests.journal.lock();
        if journal.resets != self.arrival.resets {
            return;
        }
        let mut summary = summary.lock();
        for row in summary.rows.values_mut() {
            row.batches.push(self.records.clone());
            row.stored = stored;
        }
        let is_in_same_ms = journal.last_repeat_of(entry).is_some_and(|last| last.ended_ms == ended_ms);
        if !is_in_same_ms {
            if stored.is_some() {
                journal.activity.refusals.overcome(&summary, topic);
            }
            journal.note_end(&entry.client_id, &summary, ended_ms);
            journal.timeline.begin(time_ms);
        }
        let repeat = RepeatEntry { first: entry.clone(), time_ms, ended_ms, duration_ms, stored };
        journal.record(Entry::Repeat(repeat), [(topic.as_str(), traffic)]);
        requests.observer.end(&summary);
        summary.rows.values_mut().for_each(|row| row.batches.clear());
    }
}
