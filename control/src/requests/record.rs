//! Collects the log entry and the traffic of one request.

use std::collections::{BTreeSet, HashMap};
use std::mem::take;
use std::sync::Arc;
use std::time::{Duration, Instant};

use bellwether_trace::NodeId;
use bellwether_wire::tree::{Part, RequestTree, ResponseTree, Role, Struct};
use bellwether_wire::{ApiKey, Uuid};
use bytes::Bytes;

use super::Requests;
use super::journal::{Entry, Journal, LISTED, LoggedPartition, LoggedRequest, Outcome, TopicCounters, shortened};
use crate::clock::{now_ms, since_1970};
use crate::names::{api_name, error_name};
use crate::summary::{ConnectionState, PartitionSummary, RequestSummary, key_in, names_by_id};

/// The requests that assign partitions or commit offsets.
const OF_OWNERS: [ApiKey; 5] = [
    ApiKey::JoinGroup,
    ApiKey::SyncGroup,
    ApiKey::ConsumerGroupHeartbeat,
    ApiKey::OffsetCommit,
    ApiKey::TxnOffsetCommit,
];

/// When a request arrived.
#[derive(Clone, Copy)]
pub(super) struct Arrival {
    since_1970: Duration,
    /// The number of resets before it.
    pub(super) resets: u64,
}

impl Arrival {
    pub(super) fn now(journal: &Journal) -> Arrival {
        Arrival { since_1970: since_1970(), resets: journal.resets }
    }

    /// In milliseconds since 1970.
    pub(super) fn time_ms(&self) -> u64 {
        self.since_1970.as_millis() as u64
    }

    /// How long before this time since 1970 it was.
    pub(super) fn age_at(&self, now: Duration) -> Duration {
        now.saturating_sub(self.since_1970)
    }
}

/// Milliseconds, with three decimal places.
pub(super) fn in_ms(duration: Duration) -> f64 {
    duration.as_micros() as u64 as f64 / 1e3
}

/// A request's log entry. It goes into the journal when it is dropped, so a request whose connection ends is logged
/// too.
pub(super) struct Record {
    pub(super) entry: LoggedRequest,
    pub(super) summary: RequestSummary,
    traffic: Vec<(String, TopicCounters)>,
    requests: Arc<Requests>,
    arrival: Arrival,
    began: Instant,
}

impl Record {
    pub(super) fn new(
        requests: Arc<Requests>,
        node: NodeId,
        request: &RequestTree,
        parts: &[Part],
        connection_state: ConnectionState,
        arrival: Arrival,
    ) -> Record {
        let names = |role| parts.iter().filter_map(move |part| part.text(role));
        let mut seen = BTreeSet::new();
        let entry = LoggedRequest {
            seq: 0,
            time_ms: arrival.time_ms(),
            node,
            client_id: shortened(&request.client_id),
            api: api_name(request.exchange.api),
            version: request.exchange.version,
            topics: names(Role::Topic).filter(|name| seen.insert(*name)).take(LISTED).map(shortened).collect(),
            partitions: Vec::new(),
            group: names(Role::Group).next().map(shortened),
            transactional_id: names(Role::TransactionalId).next().map(shortened),
            duration_ms: 0.0,
            errors: Vec::new(),
            fault: None,
            swept: None,
            outcome: Outcome::Closed,
        };
        let summary = RequestSummary::of(request, parts, connection_state);
        // A fetch may wait for long, so it is timed by a clock that cannot jump.
        let began = Instant::now().checked_sub(arrival.age_at(since_1970())).unwrap_or_else(Instant::now);
        Record { entry, summary, traffic: Vec::new(), requests, arrival, began }
    }

    /// Notes that the request has arrived.
    pub(super) fn begin(&self, request: &RequestTree) {
        let mut journal = self.requests.journal.lock();
        if journal.resets == self.arrival.resets {
            if let Some(start) = journal.activity.begin(&self.summary, &request.body, self.entry.time_ms) {
                journal.timeline.start(&self.entry.client_id, &start);
            }
            self.requests.observer.begin(&self.summary);
        }
    }

    /// Counts the batches of a request that the broker got, except those that its response rejects.
    pub(super) fn handled(&mut self, request: &RequestTree, parts: &[Part], response: Option<&ResponseTree>) {
        if let Some(response) = response {
            self.summary.handled(parts, response);
            self.follow_owners(request, response);
        }
        if request.exchange.api != ApiKey::Produce {
            return;
        }
        let key = |topic, partition: &Struct| key_in(topic, partition.int("index")?);
        let mut rejected = BTreeSet::new();
        for topic in response.iter().flat_map(|response| response.body.structs("responses")) {
            let failed = topic.structs("partition_responses").filter(|one| one.int("error_code") != Some(0));
            rejected.extend(failed.map(|partition| key(topic, partition)));
        }
        let names = names_by_id(parts);
        for topic in request.body.structs("topic_data") {
            let mut traffic = TopicCounters::default();
            let accepted = topic
                .structs("partition_data")
                .filter(|one| rejected.is_empty() || !rejected.contains(&key(topic, one)));
            // Kafka accepts exactly one batch for each partition.
            for records in accepted.flat_map(|partition| partition.bytes("records")) {
                traffic.add(&TopicCounters::of_write(records));
            }
            self.count(topic, &names, traffic);
        }
    }

    /// Assignments and commits are followed before their responses leave, so that no reaction can overtake them.
    fn follow_owners(&self, request: &RequestTree, response: &ResponseTree) {
        if OF_OWNERS.contains(&request.exchange.api) && self.requests.journal.lock().resets == self.arrival.resets {
            let topic_name = |id| self.requests.topics.lock().name(id);
            self.requests.observer.handled(&self.summary, &request.body, &response.body, &topic_name);
        }
    }

    /// Notes the response that the client gets.
    pub(super) fn responded(&mut self, request: &RequestTree, parts: &[Part], response: &ResponseTree) {
        self.summary.responded(response);
        let mut journal = self.requests.journal.lock();
        if journal.resets == self.arrival.resets {
            let topic_name = |id| self.requests.topics.lock().name(id);
            journal.activity.responded(&self.summary, (&request.body, &response.body), &topic_name, self.entry.fault);
        }
        drop(journal);
        self.entry.errors =
            self.summary.reported_errors.iter().flatten().copied().take(LISTED).map(error_name).collect();
        if matches!(self.summary.api, ApiKey::Fetch | ApiKey::ShareFetch) {
            let names = names_by_id(parts);
            for topic in response.body.structs("responses") {
                let records = topic.structs("partitions").flat_map(|partition| partition.bytes("records"));
                let bytes_out = records.map(Bytes::len).sum::<usize>() as u64;
                self.count(topic, &names, TopicCounters { bytes_out, ..TopicCounters::default() });
            }
        }
    }

    fn count(&mut self, topic: &Struct, names: &HashMap<Uuid, &str>, traffic: TopicCounters) {
        let name = topic.text("name").or(topic.text("topic")).or_else(|| names.get(&topic.id("topic_id")?).copied());
        if let Some(name) = name.filter(|_| traffic != TopicCounters::default()) {
            self.traffic.push((shortened(name), traffic));
        }
    }
}

impl Drop for Record {
    fn drop(&mut self) {
        let is_fetch = self.summary.api == ApiKey::Fetch;
        let rows = self.summary.rows.values().filter(|row| !is_fetch || row.stored.is_some());
        let entry = LoggedRequest {
            duration_ms: in_ms(self.began.elapsed()),
            partitions: rows.take(LISTED).map(logged).collect(),
            fault: self.entry.fault.filter(|id| *id != super::SWEEP_FAULT),
            client_id: take(&mut self.entry.client_id),
            topics: take(&mut self.entry.topics),
            group: self.entry.group.take(),
            transactional_id: self.entry.transactional_id.take(),
            errors: take(&mut self.entry.errors),
            ..self.entry
        };
        let mut journal = self.requests.journal.lock();
        if journal.resets == self.arrival.resets {
            journal.note_end(&entry.client_id, &self.summary, now_ms());
            journal.timeline.request(&entry, &self.summary);
            let traffic = self.traffic.iter().map(|(topic, traffic)| (topic.as_str(), *traffic));
            journal.record(Entry::Whole(Box::new(entry)), traffic);
            self.requests.observer.end(&self.summary);
            drop(journal);
            let schedule = self.requests.schedule.lock().clone();
            schedule.inspect(|schedule| schedule.ended(&self.summary, self.began));
        }
    }
}

pub(super) fn logged(row: &PartitionSummary) -> LoggedPartition {
    let (first, end) = row.stored.filter(|_| !row.batches.is_empty()).unzip();
    LoggedPartition { topic: shortened(&row.topic), partition: row.partition, offset: first.max(row.asked), end }
}
