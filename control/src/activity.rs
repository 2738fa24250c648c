//! What clients have done since the last reset: who wrote, joined and read what, when, and what was refused.
//!
//! This is the evidence for the report of a failed test. It only collects facts, and `report` draws the conclusions.
//! Times are milliseconds since 1970.

mod groups;
mod reads;
mod refusals;
mod writes;

use std::collections::BTreeMap;

use bellwether_wire::tree::Struct;
use bellwether_wire::{ApiKey, ResponseError, Uuid};

use crate::clock::now_ms;
use crate::summary::{LONGEST_TOPIC, RequestSummary};
pub(crate) use groups::{Group, Member};
pub(crate) use reads::{Origin, Reader};
use refusals::Refusals;
pub(crate) use refusals::{Refusal, Refused};
use writes::{Aborted, Transaction, Writer};

/// With more names, partitions, members and readers than this, the record starts again.
const MAX_ENTRIES: usize = 100_000;
/// The most timed-out waits that are kept.
const MAX_WAITS: usize = 20;

#[derive(Clone, Default)]
pub(crate) struct Activity {
    /// Whether the cluster has been reset, so that a client may be older than this record.
    follows_reset: bool,
    /// When the record was last full and started again, or left out a request with overlong names. Otherwise 0.
    pub overflowed_ms: u64,
    entries: usize,
    /// By client id.
    pub clients: BTreeMap<String, Client>,
    pub topics: BTreeMap<String, Topic>,
    pub groups: BTreeMap<String, Group>,
    /// By transactional id.
    pub transactions: BTreeMap<String, Transaction>,
    pub refusals: Refusals,
    pub timed_out: Vec<TimedOutWait>,
    /// The first broker's address in the latest Metadata response.
    pub advertised: Option<String>,
}

/// When the clients with one client id last sent some kinds of requests, or 0.
#[derive(Clone, Default)]
pub(crate) struct Client {
    /// InitProducerId.
    pub producer_id_ms: u64,
    /// ListOffsets.
    pub list_offsets_ms: u64,
    /// Anything that a client does not also send while it starts up.
    pub work_ms: u64,
}

#[derive(Clone, Default)]
pub(crate) struct Topic {
    pub creation: Option<Creation>,
    /// When a client last deleted it, or 0.
    pub deleted_ms: u64,
    /// When a call to the control address last read it, or 0.
    pub read_by_call_ms: u64,
    /// When a member of KIP-848 last subscribed to it, or 0.
    pub subscribed_ms: u64,
    /// When a call last gave up waiting for it, or 0.
    pub waited_for_ms: u64,
    /// The Metadata requests that name it, by client id.
    pub lookups: BTreeMap<String, Lookup>,
    /// By client id.
    pub writers: BTreeMap<String, Writer>,
    /// When a record was last written outside a transaction, or committed. Otherwise 0.
    pub committed_ms: u64,
    /// When a transaction that wrote to it last ended, or 0.
    pub marker_ms: u64,
    /// The latest aborted transaction that wrote to it.
    pub aborted: Option<Aborted>,
    pub partitions: BTreeMap<i32, Partition>,
    /// By a connection's port and the time at which it was opened, when its last fetch of the topic ended.
    fetches_ended: BTreeMap<(u16, u64), u64>,
}

#[derive(Clone)]
pub(crate) struct Creation {
    pub ms: u64,
    pub client: String,
    /// Whether the client only asked for the topic's metadata.
    pub is_automatic: bool,
}

#[derive(Clone, Default)]
pub(crate) struct Lookup {
    pub last_ms: u64,
    /// When a request last allowed the broker to create the topic, or 0.
    pub may_create_ms: u64,
    /// The number of times in a row that the topic was missing.
    pub misses: u32,
    /// When the topic was last missing, or 0.
    pub missed_ms: u64,
}

#[derive(Clone, Default)]
pub(crate) struct Partition {
    /// The time and the offset of the first write.
    pub first_write: Option<(u64, i64)>,
    /// The time of the last write, or 0.
    pub written_ms: u64,
    pub readers: Vec<Reader>,
    offsets_told: reads::OffsetsTold,
}

/// A call to the control address that waited in vain.
#[derive(Clone)]
pub(crate) struct TimedOutWait {
    pub ms: u64,
    pub topic: Option<String>,
    pub group: Option<String>,
}

/// The entry with this key. A new one is counted.
fn entry<'a, K: Ord, V: Default>(map: &'a mut BTreeMap<K, V>, key: K, entries: &mut usize) -> &'a mut V {
    map.entry(key).or_insert_with(|| {
        *entries += 1;
        V::default()
    })
}

/// Whether all names in a request are short enough to keep.
fn has_short_names(summary: &RequestSummary) -> bool {
    let names = [&summary.client].into_iter().chain(&summary.group).chain(&summary.transaction);
    names.chain(&summary.members).chain(&summary.topics).all(|name| name.len() <= 4 * LONGEST_TOPIC)
}

impl Activity {
    /// An empty record for the time after a reset.
    pub(crate) fn after_reset() -> Activity {
        Activity { follows_reset: true, ..Activity::default() }
    }

    /// A request has arrived. Returns a line for the time line if a client begins to read a partition.
    pub(crate) fn begin(&mut self, summary: &RequestSummary, request: &Struct, now: u64) -> Option<String> {
        self.note_client(summary, now);
        if !has_short_names(summary) {
            return None;
        }
        self.begin_in_group(summary, request, now);
        if summary.api == ApiKey::Fetch { self.begin_fetch(summary, now) } else { None }
    }

    /// Notes who has sent a request. For a write, [`Activity::begin`] does no more than this.
    pub(crate) fn note_client(&mut self, summary: &RequestSummary, now: u64) {
        if self.entries > MAX_ENTRIES {
            *self = Activity { overflowed_ms: now, refusals: self.refusals.clone(), ..Activity::default() };
        }
        if !has_short_names(summary) {
            self.overflowed_ms = now;
            return;
        }
        let client = entry(&mut self.clients, summary.client.clone(), &mut self.entries);
        match summary.api {
            ApiKey::InitProducerId => client.producer_id_ms = now,
            ApiKey::ListOffsets => (client.list_offsets_ms, client.work_ms) = (now, now),
            ApiKey::ApiVersions
            | ApiKey::Metadata
            | ApiKey::FindCoordinator
            | ApiKey::SaslHandshake
            | ApiKey::SaslAuthenticate
            | ApiKey::GetTelemetrySubscriptions
            | ApiKey::PushTelemetry => {}
            _ => client.work_ms = now,
        }
    }

    /// The client gets this response. `topic_name` names a topic id.
    pub(crate) fn responded(
        &mut self,
        summary: &RequestSummary,
        (request, response): (&Struct, &Struct),
        topic_name: &dyn Fn(Uuid) -> Option<String>,
        fault: Option<u64>,
    ) {
        let now = now_ms();
        if !has_short_names(summary) {
            return;
        }
        self.refusals.responded(summary, response, fault, now);
        self.responded_in_group(summary, response, topic_name, now);
        match summary.api {
            ApiKey::Metadata => self.looked_up(summary, request, response, now),
            ApiKey::CreateTopics if request.int("validate_only") != Some(1) => {
                for name in succeeded(response, "topics") {
                    let creation = Creation { ms: now, client: summary.client.clone(), is_automatic: false };
                    self.topic(name).creation = Some(creation);
                }
            }
            ApiKey::DeleteTopics => {
                succeeded(response, "responses")
                    .for_each(|name| *self.topic(name) = Topic { deleted_ms: now, ..Topic::default() });
            }
            ApiKey::ListOffsets => self.told_ends(summary, request, response),
            ApiKey::OffsetFetch => self.told_committed_offsets(summary, response, topic_name),
            ApiKey::Fetch => self.delivered(summary, now),
            _ => {}
        }
    }

    /// A request has ended, with or without a response. Returns a line for the time line if a client has written to a
    /// topic for the first time.
    pub(crate) fn end(&mut self, summary: &RequestSummary, now: u64) -> Option<String> {
        match summary.api {
            _ if !has_short_names(summary) => return None,
            ApiKey::Produce => return self.produced(summary, now),
            ApiKey::Fetch => self.end_fetch(summary, now),
            ApiKey::EndTxn | ApiKey::InitProducerId if summary.took_effect => self.end_transaction(summary, now),
            _ => {}
        }
        None
    }

    /// Notes that the broker creates a topic because a client has asked for its metadata. Returns whether that is news.
    pub(crate) fn created_automatically(&mut self, topic: &str, client: &str) -> bool {
        let creation =
            Creation { ms: now_ms(), client: client.chars().take(LONGEST_TOPIC).collect(), is_automatic: true };
        let is_new = topic.len() <= LONGEST_TOPIC && self.topic(topic).creation.is_none();
        if is_new {
            self.topic(topic).creation = Some(creation);
        }
        is_new
    }

    pub(crate) fn read_by_call(&mut self, topic: &str) {
        self.topic(topic).read_by_call_ms = now_ms();
    }

    pub(crate) fn waited_in_vain(&mut self, topic: Option<&str>, group: Option<&str>) {
        if let Some(topic) = topic {
            self.topic(topic).waited_for_ms = now_ms();
        }
        if self.timed_out.len() == MAX_WAITS {
            self.timed_out.remove(0);
        }
        self.timed_out.push(TimedOutWait { ms: now_ms(), topic: topic.map(Into::into), group: group.map(Into::into) });
    }

    fn looked_up(&mut self, summary: &RequestSummary, request: &Struct, response: &Struct, now: u64) {
        let address = |broker: &Struct| Some(format!("{}:{}", broker.text("host")?, broker.int("port")?));
        self.advertised = response.structs("brokers").find_map(address).or(self.advertised.take());
        // A request for all topics shows no interest in any of them.
        for topic in response.structs("topics").filter(|_| !summary.topics.is_empty()) {
            let Some(name) = topic.text("name") else { continue };
            let lookups = &mut entry(&mut self.topics, name.to_owned(), &mut self.entries).lookups;
            let lookup = entry(lookups, summary.client.clone(), &mut self.entries);
            lookup.last_ms = now;
            if request.int("allow_auto_topic_creation") != Some(0) {
                lookup.may_create_ms = now;
            }
            match topic.int("error_code") == Some(ResponseError::UnknownTopicOrPartition.code().into()) {
                true => (lookup.misses, lookup.missed_ms) = (lookup.misses.saturating_add(1), now),
                false => lookup.misses = 0,
            }
        }
    }

    fn topic(&mut self, name: &str) -> &mut Topic {
        entry(&mut self.topics, name.to_owned(), &mut self.entries)
    }

    fn partition(&mut self, topic: &str, index: i32) -> &mut Partition {
        let topic = entry(&mut self.topics, topic.to_owned(), &mut self.entries);
        entry(&mut topic.partitions, index, &mut self.entries)
    }
}

/// The names in this list of a response that have no error.
fn succeeded<'a>(response: &'a Struct, list: &str) -> impl Iterator<Item = &'a str> {
    response.structs(list).filter(|one| one.int("error_code") == Some(0)).filter_map(|one| one.text("name"))
}
