//! What clients have sent: a log of recent requests, and counters. Both are bounded.

use std::collections::{BTreeMap, VecDeque};

use bellwether_trace::NodeId;

use super::timeline::Timeline;
use crate::activity::Activity;

/// Number of requests in the log.
const LOGGED: usize = 1000;
/// This many requests with a fault stay in the log, however old they are.
const WITH_FAULT: usize = 200;
/// Number of topics, of partitions, and of errors, in a log entry.
pub(super) const LISTED: usize = 16;
/// Characters that are kept of a name. Every valid topic name fits.
const LONGEST_NAME: usize = 255;
/// Number of keys in each map of [`Counters`]. Further keys are not counted.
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
    pub api: String,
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
    pub requests: BTreeMap<(NodeId, String, i16), RequestCounters>,
    /// Responses with an error, by node, API name and error name.
    pub errors: BTreeMap<(NodeId, String, String), u64>,
    /// By node and topic.
    pub topics: BTreeMap<(NodeId, String), TopicCounters>,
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

#[derive(Default)]
pub(super) struct Journal {
    last: u64,
    /// Requests with a fault that are older than every request in `log`.
    pub(super) older_with_fault: VecDeque<LoggedRequest>,
    pub(super) log: VecDeque<LoggedRequest>,
    pub(super) timeline: Timeline,
    pub(super) activity: Activity,
    pub(super) counters: Counters,
    /// The number of resets. A request that began before a reset is not recorded after it.
    pub(super) resets: u64,
}

impl Journal {
    pub(super) fn record(&mut self, mut request: LoggedRequest, traffic: Vec<(String, TopicCounters)>) {
        let Counters { requests, errors, topics } = &mut self.counters;
        count(requests, (request.node, request.api.clone(), request.version), |total| {
            total.count += 1;
            total.total_ms += request.duration_ms;
        });
        for error in &request.errors {
            count(errors, (request.node, request.api.clone(), error.clone()), |total| *total += 1);
        }
        for (topic, more) in traffic {
            count(topics, (request.node, topic), |total| {
                total.messages_in = total.messages_in.saturating_add(more.messages_in);
                total.bytes_in += more.bytes_in;
                total.bytes_out += more.bytes_out;
            });
        }
        self.last += 1;
        request.seq = self.last;
        if self.log.len() == LOGGED {
            self.older_with_fault.extend(self.log.pop_front().filter(LoggedRequest::has_fault));
        }
        if self.older_with_fault.len() > WITH_FAULT {
            self.older_with_fault.pop_front();
        }
        self.log.push_back(request);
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
