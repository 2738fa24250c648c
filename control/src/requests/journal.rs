//! What clients have sent: a log of recent requests, and counters. Both are bounded.

use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;

use bellwether_trace::NodeId;
use bellwether_wire::batch;

use super::timeline::Timeline;
use crate::activity::Activity;
use crate::summary::RequestSummary;

/// Number of requests in the log.
const LOGGED: usize = 1000;
/// This many requests with a fault stay in the log, however old they are.
const WITH_FAULT: usize = 200;
/// Number of topics, of partitions, and of errors, in a log entry.
pub(super) const LISTED: usize = 16;
/// Characters that are kept of a name. Every valid topic name fits.
const LONGEST_NAME: usize = 255;
/// Number of keys in each outer map of [`Counters`]. Further keys are not counted.
const SERIES: usize = 10_000;

/// A request in the log.
#[derive(Clone, PartialEq, Debug, serde::Serialize)]
pub struct LoggedRequest {
    /// Counts from 1 in the order in which requests ended, and continues through resets.
    pub seq: u64,
    /// When it arrived, in milliseconds since 1970.
    pub time_ms: u64,
    /// The node that received it.
    pub node: NodeId,
    /// The sender's client.id, or empty.
    pub client_id: String,
    /// The name of its API.
    pub api: &'static str,
    /// The version of its API.
    pub version: i16,
    /// The first topics that it names.
    pub topics: Vec<String>,
    /// The first partitions that it writes, gets records of, or commits.
    pub partitions: Vec<LoggedPartition>,
    /// The first group that it names.
    pub group: Option<String>,
    /// The first transactional id that it names.
    pub transactional_id: Option<String>,
    /// The time until its outcome.
    pub duration_ms: f64,
    /// The names of the errors in its response.
    pub errors: Vec<String>,
    /// The id of the fault that was applied to the request. If there were several, the fault with the largest effect.
    pub fault: Option<u64>,
    /// The name of the sweep's fault that was applied to it.
    pub swept: Option<&'static str>,
    /// How it ended.
    pub outcome: Outcome,
}

impl LoggedRequest {
    pub(crate) fn has_fault(&self) -> bool {
        self.fault.is_some() || self.swept.is_some()
    }
}

/// A partition of a request in the log.
#[derive(Clone, PartialEq, Eq, Debug, serde::Serialize)]
pub struct LoggedPartition {
    /// Its topic.
    pub topic: String,
    /// Its number.
    pub partition: i32,
    /// The first offset that was written or fetched, or the one that is committed. None if nothing was written.
    pub offset: Option<i64>,
    /// The offset after the last one that was written or fetched.
    pub end: Option<i64>,
}

impl std::fmt::Display for LoggedPartition {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{}-{}", self.topic, self.partition)?;
        match (self.offset, self.end.map(|end| end.saturating_sub(1))) {
            (Some(first), Some(last)) if last > first => write!(f, "@{first}..{last}"),
            (Some(offset), _) => write!(f, "@{offset}"),
            (None, _) => Ok(()),
        }
    }
}

/// How a request ended.
#[derive(Clone, Copy, PartialEq, Eq, Debug, serde::Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Outcome {
    /// With a response.
    Answered,
    /// It needs no response (acks=0).
    OneWay,
    /// The connection ended first.
    Closed,
    /// A fault withholds its response.
    Hung,
}

/// Totals since the start or the last reset.
#[derive(Clone, PartialEq, Default, Debug)]
pub struct Counters {
    /// By node, API name and version.
    pub requests: BTreeMap<(NodeId, &'static str, i16), RequestCounters>,
    /// Responses with an error, by node, API name and error name.
    pub errors: BTreeMap<(NodeId, &'static str, String), u64>,
    /// By topic and node.
    pub topics: BTreeMap<String, BTreeMap<NodeId, TopicCounters>>,
}

/// Totals of one kind of request.
#[derive(Clone, Copy, PartialEq, Default, Debug)]
pub struct RequestCounters {
    /// Their number.
    pub count: u64,
    /// The sum of their durations.
    pub total_ms: f64,
}

/// Totals of a topic.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub struct TopicCounters {
    /// Records that the broker accepted, including retries that it recognised as duplicates.
    pub messages_in: u64,
    /// The size of their batches.
    pub bytes_in: u64,
    /// The size of the batches sent to consumers.
    pub bytes_out: u64,
}

impl TopicCounters {
    /// The traffic of one accepted batch.
    pub(super) fn of_write(records: &[u8]) -> TopicCounters {
        let messages_in = batch::parse_header(records).map_or(0, |header| header.record_count as u64);
        TopicCounters { messages_in, bytes_in: records.len() as u64, bytes_out: 0 }
    }

    pub(super) fn add(&mut self, more: &TopicCounters) {
        self.messages_in = self.messages_in.saturating_add(more.messages_in);
        self.bytes_in += more.bytes_in;
        self.bytes_out += more.bytes_out;
    }
}

/// A request as the journal keeps it.
pub(super) enum Entry {
    Whole(Box<LoggedRequest>),
    Repeat(RepeatEntry),
}

/// A write to one partition, which differs from an earlier one only in its times and offsets.
pub(super) struct RepeatEntry {
    pub(super) first: Arc<LoggedRequest>,
    pub(super) time_ms: u64,
    pub(super) ended_ms: u64,
    pub(super) duration_ms: f64,
    pub(super) stored: Option<(i64, i64)>,
}

impl Entry {
    /// The request, or the earlier one that it repeats.
    fn request(&self) -> &LoggedRequest {
        match self {
            Entry::Whole(request) => request,
            Entry::Repeat(repeat) => &repeat.first,
        }
    }

    fn duration_ms(&self) -> f64 {
        match self {
            Entry::Whole(request) => request.duration_ms,
            Entry::Repeat(repeat) => repeat.duration_ms,
        }
    }

    fn numbered(&self, seq: u64) -> LoggedRequest {
        let mut request = LoggedRequest { seq, duration_ms: self.duration_ms(), ..self.request().clone() };
        if let Entry::Repeat(RepeatEntry { time_ms, stored, .. }) = self {
            request.time_ms = *time_ms;
            request.partitions.iter_mut().for_each(|partition| (partition.offset, partition.end) = stored.unzip());
        }
        request
    }
}

#[derive(Default)]
pub(super) struct Journal {
    last: u64,
    /// Requests with a fault that are older than every request in `log`.
    older_with_fault: VecDeque<(u64, Entry)>,
    /// Each request with its `seq`.
    log: VecDeque<(u64, Entry)>,
    pub(super) timeline: Timeline,
    pub(super) activity: Activity,
    pub(super) counters: Counters,
    /// The number of resets. A request that began before a reset is not recorded after it.
    pub(super) resets: u64,
}

impl Journal {
    /// The requests with a `seq` above `after`, oldest first.
    pub(super) fn log(&self, after: u64) -> Vec<LoggedRequest> {
        let entries = self.older_with_fault.iter().chain(&self.log);
        entries.filter(|(seq, _)| *seq > after).map(|(seq, entry)| entry.numbered(*seq)).collect()
    }

    /// The last request in the log, if it repeats this write.
    pub(super) fn last_repeat_of(&self, first: &Arc<LoggedRequest>) -> Option<&RepeatEntry> {
        match self.log.back()? {
            (_, Entry::Repeat(repeat)) if Arc::ptr_eq(&repeat.first, first) => Some(repeat),
            _ => None,
        }
    }

    /// Adds a request that has ended to the activity, and to the time line if it begins something.
    pub(super) fn note_end(&mut self, client_id: &str, summary: &RequestSummary, now_ms: u64) {
        if let Some(start) = self.activity.end(summary, now_ms) {
            self.timeline.start(client_id, &start);
        }
    }

    /// Adds a request that has ended to the log and the counters.
    pub(super) fn record<'a>(&mut self, entry: Entry, traffic: impl IntoIterator<Item = (&'a str, TopicCounters)>) {
        let request = entry.request();
        let Counters { requests, errors, topics } = &mut self.counters;
        count(requests, (request.node, request.api, request.version), |total| {
            total.count += 1;
            total.total_ms += entry.duration_ms();
        });
        for error in &request.errors {
            count(errors, (request.node, request.api, error.clone()), |total| *total += 1);
        }
        for (topic, more) in traffic {
            let add = |nodes: &mut BTreeMap<_, TopicCounters>| nodes.entry(request.node).or_default().add(&more);
            match topics.get_mut(topic) {
                Some(nodes) => add(nodes),
                None => count(topics, topic.to_owned(), add),
            }
        }
        self.last += 1;
        if self.log.len() == LOGGED {
            self.older_with_fault.extend(self.log.pop_front().filter(|(_, oldest)| oldest.request().has_fault()));
        }
        if self.older_with_fault.len() > WITH_FAULT {
            self.older_with_fault.pop_front();
        }
        self.log.push_back((self.last, entry));
    }

    pub(super) fn reset(&mut self) {
        *self = Journal {
            last: self.last,
            resets: self.resets + 1,
            activity: Activity::after_reset(),
            ..Journal::default()
        };
    }
}

/// Truncates a name to [`LONGEST_NAME`] characters.
pub(super) fn shortened(name: &str) -> String {
    if name.len() <= LONGEST_NAME { name.to_owned() } else { name.chars().take(LONGEST_NAME).collect() }
}

fn count<K: Ord, V: Default>(totals: &mut BTreeMap<K, V>, key: K, add: impl FnOnce(&mut V)) {
    if totals.len() < SERIES || totals.contains_key(&key) {
        add(totals.entry(key).or_default());
    }
}
