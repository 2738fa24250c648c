//! Summarises a request and its response in an application's terms: records, offsets, members and transactions.

use std::collections::{BTreeMap, HashMap};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use bellwether_wire::batch::{self, HEADER_LEN};
use bellwether_wire::tree::{Part, RequestTree, ResponseTree, Role, Struct};
use bellwether_wire::{ApiKey, Uuid};
use bytes::Bytes;

use crate::clock::now_ms;

/// The longest name that Kafka allows for a topic.
pub(crate) const LONGEST_TOPIC: usize = 249;

/// Identifies a partition as a request does: by the topic's id or else its name, and by the partition's index.
pub(crate) type PartitionKey = (Option<Uuid>, String, i64);

/// A request, as far as it matters to an application.
#[derive(Clone)]
pub struct RequestSummary {
    pub(crate) api: ApiKey,
    pub(crate) version: i16,
    pub(crate) client: String,
    pub(crate) group: Option<String>,
    pub(crate) transaction: Option<String>,
    /// The topics that it names, each once.
    pub(crate) topics: Vec<String>,
    /// The ids of the group members that it names. A joining member may get its id from the response.
    pub(crate) members: Vec<String>,
    pub(crate) is_static: bool,
    pub(crate) joins: bool,
    /// Whether it is a JoinGroup without a member id.
    pub(crate) is_newcomer: bool,
    pub(crate) leaves: bool,
    /// Whether the request acknowledges records of a share group.
    pub(crate) acknowledges: bool,
    /// For Produce.
    pub(crate) acks: Option<i64>,
    /// For Fetch: whether it also gets the records of open and aborted transactions.
    pub(crate) reads_uncommitted: bool,
    /// For ListOffsets: whether it asks for the end of a partition.
    pub(crate) asks_for_end: bool,
    /// For EndTxn.
    pub(crate) commits: bool,
    /// For InitProducerId.
    pub(crate) timeout_ms: Option<i64>,
    pub(crate) rows: BTreeMap<PartitionKey, PartitionSummary>,
    /// Whether the broker has handled it without an error.
    pub(crate) took_effect: bool,
    /// Whether the broker has got it, but its connection closed before the broker's response. It may have taken effect.
    pub(crate) is_in_doubt: bool,
    /// The error codes in the response that the client got. `None` if it got no response.
    pub(crate) reported_errors: Option<Vec<i16>>,
    pub(crate) connection_state: ConnectionState,
}

/// A partition of a Produce, a Fetch or a commit.
#[derive(Clone, Default)]
pub(crate) struct PartitionSummary {
    pub topic: String,
    pub partition: i32,
    /// The offset that a fetch asks for, or that is committed.
    pub asked: Option<i64>,
    /// The batches that are written or fetched. A batch may span several buffers.
    pub batches: Vec<Bytes>,
    /// The first offset of these batches in the log, and the offset after their last. For a commit, both are the
    /// committed offset. `None` if the broker stored or returned nothing.
    pub stored: Option<(i64, i64)>,
    /// The error code that the client got for this partition, or 0. `None` if it got no response.
    pub reported_error: Option<i16>,
}

/// A client's connection.
#[derive(Clone, Default, Debug)]
pub(crate) struct ConnectionState {
    /// Whether it has closed, whether a fault closed it, and whether it is abandoned.
    flags: Arc<[AtomicBool; 3]>,
    /// The port at the client's end.
    pub port: u16,
    /// When it was opened, in milliseconds since 1970.
    pub opened_ms: u64,
}

impl PartialEq for ConnectionState {
    /// Whether both are the same connection.
    fn eq(&self, other: &ConnectionState) -> bool {
        Arc::ptr_eq(&self.flags, &other.flags)
    }
}

/// Marks its [`ConnectionState`] as closed when it is dropped.
#[derive(Default)]
pub(crate) struct ConnectionGuard(pub ConnectionState);

impl ConnectionGuard {
    pub(crate) fn of_port(port: u16) -> ConnectionGuard {
        ConnectionGuard(ConnectionState { port, opened_ms: now_ms(), ..ConnectionState::default() })
    }
}

impl Drop for ConnectionGuard {
    fn drop(&mut self) {
        let [closed, ..] = &*self.0.flags;
        closed.store(true, Ordering::Relaxed);
    }
}

impl ConnectionState {
    /// Notes that a fault closes the connection, so the client will probably reconnect.
    pub(crate) fn cut_by_fault(&self) {
        let [_, cut_by_fault, _] = &*self.flags;
        cut_by_fault.store(true, Ordering::Relaxed);
    }

    /// Notes that its client should be dead. We neither respond nor close, so the connection only ends if that is true.
    pub(crate) fn abandon(&self) {
        let [.., abandoned] = &*self.flags;
        abandoned.store(true, Ordering::Relaxed);
    }

    pub(crate) fn is_abandoned(&self) -> bool {
        let [.., abandoned] = &*self.flags;
        abandoned.load(Ordering::Relaxed)
    }

    pub(crate) fn is_closed(&self) -> bool {
        let [closed, ..] = &*self.flags;
        closed.load(Ordering::Relaxed)
    }

    /// Whether the connection has ended, and no fault on its requests was the cause.
    pub(crate) fn has_vanished(&self) -> bool {
        let [_, cut_by_fault, _] = &*self.flags;
        self.is_closed() && !cut_by_fault.load(Ordering::Relaxed)
    }
}

/// The names of the fields that list topics, their partitions, and a partition's index.
type Layout = [&'static str; 3];

fn layouts(api: ApiKey) -> Option<(Layout, Layout)> {
    const COMMIT: Layout = ["topics", "partitions", "partition_index"];
    match api {
        ApiKey::Produce => {
            Some((["topic_data", "partition_data", "index"], ["responses", "partition_responses", "index"]))
        }
        ApiKey::Fetch => Some((["topics", "partitions", "partition"], ["responses", "partitions", "partition_index"])),
        ApiKey::OffsetCommit | ApiKey::TxnOffsetCommit => Some((COMMIT, COMMIT)),
        _ => None,
    }
}

fn partitions(body: &Struct, [topics, partitions, index]: Layout) -> impl Iterator<Item = (PartitionKey, &Struct)> {
    body.structs(topics).filter_map(|topic| Some((topic, key_in(topic, 0)?))).flat_map(move |(topic, (id, name, _))| {
        topic
            .structs(partitions)
            .filter_map(move |partition| Some(((id, name.clone(), partition.int(index)?), partition)))
    })
}

fn has_acknowledgements(partition: &Struct) -> bool {
    partition.structs("acknowledgement_batches").next().is_some()
}

/// The names of the topics that a request gives by id.
pub(crate) fn names_by_id(parts: &[Part]) -> HashMap<Uuid, &str> {
    parts.iter().filter_map(|part| Some((part.topic_id()?, part.text(Role::Topic)?))).collect()
}

impl RequestSummary {
    pub(crate) fn of(request: &RequestTree, parts: &[Part], connection_state: ConnectionState) -> RequestSummary {
        let (api, body) = (request.exchange.api, &request.body);
        let first = |role| parts.iter().find_map(|part| part.text(role)).map(str::to_owned);
        let mut topics: Vec<&str> = parts.iter().filter_map(|part| part.text(Role::Topic)).collect();
        topics.sort_unstable();
        topics.dedup();
        let members = std::iter::once(body).chain(body.structs("members")).filter_map(|of| of.text("member_id"));
        let epoch = body.int("member_epoch");
        let mut summary = RequestSummary {
            api,
            version: request.exchange.version,
            client: request.client_id.clone(),
            group: first(Role::Group),
            transaction: first(Role::TransactionalId),
            topics: topics.into_iter().map(str::to_owned).collect(),
            members: members.filter(|id| !id.is_empty()).map(str::to_owned).collect(),
            is_static: body.text("group_instance_id").or(body.text("instance_id")).is_some(),
            joins: api == ApiKey::JoinGroup
                || (matches!(api, ApiKey::ConsumerGroupHeartbeat | ApiKey::ShareGroupHeartbeat) && epoch == Some(0)),
            is_newcomer: api == ApiKey::JoinGroup && body.text("member_id").is_none_or(str::is_empty),
            leaves: api == ApiKey::LeaveGroup || epoch.is_some_and(|epoch| epoch < 0),
            acknowledges: matches!(api, ApiKey::ShareFetch | ApiKey::ShareAcknowledge)
                && body.structs("topics").flat_map(|topic| topic.structs("partitions")).any(has_acknowledgements),
            acks: body.int("acks"),
            reads_uncommitted: api == ApiKey::Fetch && body.int("isolation_level") != Some(1),
            asks_for_end: api == ApiKey::ListOffsets
                && (body.structs("topics").flat_map(|topic| topic.structs("partitions")))
                    .any(|partition| partition.int("timestamp") == Some(-1)),
            commits: body.int("committed") == Some(1),
            timeout_ms: body.int("transaction_timeout_ms"),
            rows: BTreeMap::new(),
            took_effect: false,
            is_in_doubt: false,
            reported_errors: None,
            connection_state,
        };
        let names = names_by_id(parts);
        for (key, asked) in layouts(api).into_iter().flat_map(|(layout, _)| partitions(body, layout)) {
            let row = summary.row(key, &names);
            row.asked = asked.int("fetch_offset").or(asked.int("committed_offset"));
            row.batches = asked.bytes("records").to_vec();
        }
        summary
    }

    fn row(&mut self, key: PartitionKey, names: &HashMap<Uuid, &str>) -> &mut PartitionSummary {
        self.rows.entry(key).or_insert_with_key(|(id, name, partition)| PartitionSummary {
            topic: id.and_then(|id| names.get(&id).copied()).unwrap_or(name).to_owned(),
            partition: *partition as i32,
            ..PartitionSummary::default()
        })
    }

    /// Takes note of the broker's own response, before any fault has changed it.
    pub(crate) fn handled(&mut self, parts: &[Part], response: &ResponseTree) {
        (self.took_effect, self.is_in_doubt) = (response.errors().is_empty(), false);
        if let Some(id) = response.body.text("member_id").filter(|id| self.joins && !id.is_empty()) {
            self.members = vec![id.to_owned()];
        }
        let (api, names) = (self.api, names_by_id(parts));
        for (key, result) in layouts(api).into_iter().flat_map(|(_, layout)| partitions(&response.body, layout)) {
            let fetched = result.bytes("records");
            if result.int("error_code") != Some(0) || (api == ApiKey::Fetch && fetched.is_empty()) {
                continue;
            }
            let row = self.row(key, &names);
            row.stored = match api {
                ApiKey::Fetch => {
                    row.batches = fetched.to_vec();
                    offsets_of(fetched)
                }
                ApiKey::Produce => {
                    let count = offsets_of(&row.batches).map(|(first, end)| end.saturating_sub(first));
                    let base = result.int("base_offset").filter(|base| *base >= 0);
                    base.zip(count).map(|(base, count)| (base, base.saturating_add(count)))
                }
                _ => row.asked.map(|offset| (offset, offset)),
            };
        }
    }

    /// Takes note of the response that the client gets.
    pub(crate) fn responded(&mut self, response: &ResponseTree) {
        self.reported_errors = Some(response.errors());
        for (key, result) in layouts(self.api).into_iter().flat_map(|(_, layout)| partitions(&response.body, layout)) {
            if let Some(row) = self.rows.get_mut(&key) {
                row.reported_error = result.int("error_code").map(|code| code as i16);
            }
        }
    }

    /// The partitions of a fetch that have records.
    pub(crate) fn fetched(&self) -> impl Iterator<Item = &PartitionSummary> {
        self.rows.values().filter(|row| self.api == ApiKey::Fetch && row.stored.is_some())
    }
}

/// The key of a part that is a partition.
pub(crate) fn key_of(part: &Part) -> Option<PartitionKey> {
    key(part.topic_id(), part.text(Role::Topic), part.partition()?.into())
}

/// The key of a partition that is listed below this topic.
pub(crate) fn key_in(topic: &Struct, index: i64) -> Option<PartitionKey> {
    key(topic.id("topic_id"), topic.text("topic").or(topic.text("name")), index)
}

fn key(id: Option<Uuid>, name: Option<&str>, index: i64) -> Option<PartitionKey> {
    let name = if id.is_some() { "" } else { name.filter(|name| name.len() <= LONGEST_TOPIC)? };
    Some((id, name.to_owned(), index))
}

/// The first offset of the complete batches in these buffers, and the offset after their last. Copies only batch
/// headers.
fn offsets_of(pieces: &[Bytes]) -> Option<(i64, i64)> {
    let (mut left, mut offsets) = (pieces.iter().map(Bytes::len).sum::<usize>(), None);
    let (mut header, mut skip) = (Vec::with_capacity(HEADER_LEN), 0);
    for piece in pieces {
        let mut rest = &piece[..];
        while !rest.is_empty() {
            let wanted = if skip > 0 { skip } else { HEADER_LEN - header.len() };
            let (taken, after) = rest.split_at(wanted.min(rest.len()));
            rest = after;
            if skip > 0 {
                skip -= taken.len();
                continue;
            }
            header.extend_from_slice(taken);
            if header.len() == HEADER_LEN {
                let Some(parsed) = batch::parse_header(&header).ok().filter(|parsed| parsed.size() <= left) else {
                    return offsets;
                };
                offsets = Some((offsets.map_or(parsed.base_offset, |(first, _)| first), parsed.next_offset()));
                (left, skip) = (left - parsed.size(), parsed.size().saturating_sub(HEADER_LEN));
                header.clear();
            }
        }
    }
    offsets
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn offsets_are_found_wherever_the_pieces_end_and_a_partial_batch_does_not_count() {
        let one = batch::build(&[(None, Some("a".into()), 0), (None, None, 0)], -1, -1, -1);
        let at = |offset: i64| [&offset.to_be_bytes()[..], &one[8..]].concat();
        let all = Bytes::from([at(4), at(6), at(8)].concat());
        for size in [1, 16, HEADER_LEN, one.len(), all.len()] {
            let pieces = |len: usize| Vec::from_iter(all[..len].chunks(size).map(Bytes::copy_from_slice));
            assert_eq!(offsets_of(&pieces(all.len())), Some((4, 10)));
            assert_eq!(offsets_of(&pieces(all.len() - 1)), Some((4, 8)));
        }
    }
}
