//! Where each consumer started in a partition, why there, and how far it has got.
//!
//! A fetch names no group, and several consumers may share a client id. So a reader is a connection that fetches a
//! partition. It belongs to the group whose committed offset its client id asked for just before, or to one of several.

use std::collections::{BTreeMap, BTreeSet};

use bellwether_client::LATEST;
use bellwether_wire::Uuid;
use bellwether_wire::tree::Struct;

use super::{Activity, Partition, Topic, entry};
use crate::summary::{ConnectionState, RequestSummary};

/// The most readers of a partition, and the most offsets that wait for a reader. The oldest make room.
const MAX_READERS: usize = 64;

/// A consumer of one partition.
#[derive(Clone)]
pub(crate) struct Reader {
    pub client: String,
    /// Its group, or none, or all that it may belong to.
    pub groups: BTreeSet<String>,
    pub connection: ConnectionState,
    pub reads_uncommitted: bool,
    /// The offset of its first fetch.
    pub start: i64,
    pub origin: Origin,
    /// The offset after the last record that it was sent, or the offset that it has asked for since.
    pub position: i64,
    pub began_ms: u64,
    /// When a fetch last began or ended.
    pub last_ms: u64,
    /// When it was last sent records, or 0.
    pub delivered_ms: u64,
    /// The offset to which it last went back, how often in a row, and when.
    pub went_back: Option<(i64, u32, u64)>,
}

/// Where a reader got its first offset from.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Origin {
    /// Its group had committed it.
    Committed,
    /// It asked for the partition's end. The last record before the end was written at this time, or 0 if unknown.
    End {
        written_ms: u64,
    },
    Other,
}

/// The offsets that clients have been told, and that no reader has started from.
#[derive(Clone, Default)]
pub(super) struct OffsetsTold {
    /// The client id, the group, and its committed offset or -1. Oldest first. There are several groups once a reader has
    /// started that could have been of any of them.
    committed: Vec<(String, BTreeSet<String>, i64)>,
    /// By client id, the partition's end and the time of the last write before it.
    ends: BTreeMap<String, (i64, u64)>,
}

impl Activity {
    pub(super) fn told_ends(&mut self, summary: &RequestSummary, request: &Struct, response: &Struct) {
        let mut asked = BTreeSet::new();
        for topic in request.structs("topics") {
            let ends = topic.structs("partitions").filter(|partition| partition.int("timestamp") == Some(LATEST));
            asked.extend(ends.map(|partition| (topic.text("name"), partition.int("partition_index"))));
        }
        for topic in response.structs("topics") {
            for told in topic.structs("partitions").filter(|told| told.int("error_code") == Some(0)) {
                let place = (topic.text("name"), told.int("partition_index"));
                if let ((Some(name), Some(index)), Some(end), true) =
                    (place, told.int("offset"), asked.contains(&place))
                {
                    let Partition { offsets_told: OffsetsTold { ends, .. }, written_ms, .. } =
                        self.partition(name, index as i32);
                    if ends.len() == MAX_READERS {
                        ends.clear();
                    }
                    ends.insert(summary.client.clone(), (end, *written_ms));
                }
            }
        }
    }

    pub(super) fn told_committed_offsets(
        &mut self,
        summary: &RequestSummary,
        response: &Struct,
        topic_name: &dyn Fn(Uuid) -> Option<String>,
    ) {
        let Some(group) = &summary.group else { return };
        // From version 8 on, the response lists groups. Consumers ask about one.
        for topic in response.structs("groups").next().unwrap_or(response).structs("topics") {
            let name = topic.text("name").map(str::to_owned).or_else(|| topic_name(topic.id("topic_id")?));
            for told in topic.structs("partitions").filter(|told| told.int("error_code") == Some(0)) {
                let (Some(name), Some(index)) = (&name, told.int("partition_index")) else { continue };
                let committed = &mut self.partition(name, index as i32).offsets_told.committed;
                committed.retain(|(client, of, _)| *client != summary.client || !of.contains(group));
                if committed.len() == MAX_READERS {
                    committed.remove(0);
                }
                committed.push((
                    summary.client.clone(),
                    [group.clone()].into(),
                    told.int("committed_offset").unwrap_or(-1),
                ));
            }
        }
    }

    pub(super) fn begin_fetch(&mut self, summary: &RequestSummary, now: u64) -> Option<String> {
        let mut starts = String::new();
        for (row, offset) in summary.rows.values().filter_map(|row| Some((row, row.asked?))) {
            // A consumer from before a reset asks for a topic id that has no name any more.
            if row.topic.is_empty() {
                continue;
            }
            let has_markers = self.topics.get(&row.topic).is_some_and(|topic| topic.marker_ms > 0);
            let partition = self.partition(&row.topic, row.partition);
            let Some(origin) = partition.fetch(summary, (offset, has_markers), now) else { continue };
            self.entries += 1;
            starts += &format!(" {}-{}@{offset}", row.topic, row.partition);
            if matches!(origin, Origin::End { .. }) && offset > 0 {
                starts += " (the end)";
            }
        }
        (!starts.is_empty()).then(|| format!("begins to read{starts}"))
    }

    /// A reader has waited until now, also if it gave up before the response.
    pub(super) fn end_fetch(&mut self, summary: &RequestSummary, now: u64) {
        // An incremental fetch lists only the partitions that have changed, but it reads all of its session.
        let ConnectionState { port, opened_ms, .. } = summary.connection_state;
        for topic in &summary.topics {
            if let Some(topic) = self.topics.get_mut(topic) {
                *entry(&mut topic.fetches_ended, (port, opened_ms), &mut self.entries) = now;
            }
        }
    }

    /// A copy in which each reader knows when its connection's last fetch of the topic ended.
    pub(crate) fn snapshot(&self) -> Activity {
        let mut copy = self.clone();
        for Topic { partitions, fetches_ended, .. } in copy.topics.values_mut() {
            for reader in partitions.values_mut().flat_map(|partition| &mut partition.readers) {
                let ended_ms = fetches_ended.get(&(reader.connection.port, reader.connection.opened_ms));
                reader.last_ms = reader.last_ms.max(ended_ms.copied().unwrap_or(0));
            }
        }
        copy
    }

    pub(super) fn delivered(&mut self, summary: &RequestSummary, now: u64) {
        for row in summary.fetched().filter(|row| row.reported_error == Some(0)) {
            let mut readers = self.partition(&row.topic, row.partition).readers.iter_mut();
            if let (Some(reader), Some((_, end))) =
                (readers.rfind(|reader| reader.connection == summary.connection_state), row.stored)
            {
                (reader.position, reader.delivered_ms) = (end, now);
            }
        }
    }
}

impl Partition {
    /// Notes a fetch from this offset. Returns the offset's origin if a new reader starts with it.
    fn fetch(&mut self, summary: &RequestSummary, (offset, has_markers): (i64, bool), now: u64) -> Option<Origin> {
        let Partition { readers, offsets_told: OffsetsTold { committed, ends }, .. } = self;
        let (client, connection) = (&summary.client, &summary.connection_state);
        let fits = |(to, _, told): &(String, _, i64)| to == client && [-1, offset].contains(told);
        let told = committed.iter().rposition(fits);
        let is_reconnected = |reader: &Reader| told.is_none() && reader.client == *client && reader.position == offset;
        let known = readers.iter().rposition(|reader| reader.connection == *connection);
        if let Some(reader) =
            known.or_else(|| readers.iter().rposition(is_reconnected)).and_then(|at| readers.get_mut(at))
        {
            // KafkaJS fetches a transaction's marker again, if it was the last that it got.
            if offset.saturating_add(has_markers.into()) < reader.position {
                let times = reader.went_back.filter(|(to, ..)| *to == offset).map_or(0, |(_, times, _)| times);
                reader.went_back = Some((offset, times.saturating_add(1), now));
            }
            (reader.connection, reader.position, reader.last_ms) = (connection.clone(), offset, now);
            committed.retain(|(to, groups, _)| to != client || reader.groups.len() > 1 || *groups != reader.groups);
            return None;
        }
        let groups =
            BTreeSet::from_iter(committed.iter().filter(|it| fits(it)).flat_map(|(_, groups, _)| groups).cloned());
        committed.iter_mut().filter(|it| fits(it)).for_each(|(_, own, _)| own.clone_from(&groups));
        let origin = match (told.map(|at| committed.remove(at)), ends.get(client)) {
            (Some((.., told)), _) if told == offset => Origin::Committed,
            (_, Some(&(end, written_ms))) if end == offset => {
                ends.remove(client);
                Origin::End { written_ms }
            }
            _ => Origin::Other,
        };
        if readers.len() == MAX_READERS {
            readers.remove(0);
        }
        readers.push(Reader {
            client: client.clone(),
            groups,
            connection: connection.clone(),
            reads_uncommitted: summary.reads_uncommitted,
            start: offset,
            origin,
            position: offset,
            began_ms: now,
            last_ms: now,
            delivered_ms: 0,
            went_back: None,
        });
        Some(origin)
    }
}
