//! The verdict on the application: what the requests of its clients show to have gone wrong.
//!
//! The findings come from requests and responses alone, so they work behind the proxy too. The wire does not show what
//! an application did with a record, so a finding is a hint, and fails no test.

mod members;
mod owners;
mod reads;
mod writes;

use std::collections::BTreeMap;

use bellwether_wire::tree::Struct;
use bellwether_wire::{Uuid, batch};
use bytes::Bytes;
use serde::Serialize;

use crate::summary::RequestSummary;
pub(crate) use members::Members;
use owners::Owners;
use reads::Reads;
use writes::Writes;

/// Number of findings of each kind that are kept.
const LISTED: usize = 20;
/// The most partitions, members or transactions that are tracked.
const FOLLOWED: usize = 10_000;
/// Characters that are kept of a key.
const KEY_CHARS: usize = 80;
/// The most bytes that a batch is decompressed to.
const UNPACKED: usize = 32 << 20;

/// A topic and a partition.
type TopicPartition = (String, i32);

/// The kinds of findings. More may be added.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum FindingKind {
    /// Acknowledged records are no longer in the log.
    Lost,
    /// A group committed an offset past records that it never fetched.
    CommittedUnread,
    /// A group committed an offset after a write had failed for good.
    CommittedAfterFailedWrite,
    /// A retry appended records a second time.
    AppendedTwice,
    /// Records were sent to a group more than once.
    DeliveredTwice,
    /// A transaction is still open.
    OpenTransaction,
    /// A member closed its connection without leaving its group.
    VanishedMember,
    /// A member committed an offset, with its current epoch or generation, for a partition of another member.
    CommittedUnassigned,
    /// The leader of a classic group gave a partition to several members.
    AssignedTwice,
    /// A cooperative leader gave a member a partition that another member had not revoked yet.
    AssignedUnrevoked,
}

impl FindingKind {
    /// Orders the kinds, the worst first.
    fn rank(self) -> (FindingKind, FindingKind) {
        match self {
            FindingKind::CommittedUnassigned | FindingKind::AssignedTwice | FindingKind::AssignedUnrevoked => {
                (FindingKind::CommittedAfterFailedWrite, self)
            }
            _ => (self, self),
        }
    }
}

/// Something that went wrong for a client. Offset and key are those of the first record that it concerns.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct Finding {
    /// Its kind.
    pub kind: FindingKind,
    /// The client's id.
    pub client_id: String,
    /// The topic.
    pub topic: Option<String>,
    /// The partition.
    pub partition: Option<i32>,
    /// The offset.
    pub offset: Option<i64>,
    /// The key, as text.
    pub key: Option<String>,
    /// The finding in words.
    pub why: String,
}

impl Finding {
    fn new(kind: FindingKind, client: &str, why: &str) -> Finding {
        let why = format!("Client '{}' {why}.", client.escape_debug());
        Finding { kind, client_id: client.to_owned(), topic: None, partition: None, offset: None, key: None, why }
    }

    fn at(mut self, (topic, partition): &TopicPartition, offset: Option<i64>, key: Option<String>) -> Finding {
        self.why += &format!(" It begins in {}-{partition}", topic.escape_debug());
        self.why.extend(offset.map(|offset| format!(" at offset {offset}")));
        self.why.extend(key.as_ref().map(|key| format!(", with the key '{}'", key.escape_debug())));
        self.why.push('.');
        Finding { topic: Some(topic.clone()), partition: Some(*partition), offset, key, ..self }
    }
}

/// The findings that no later request can undo.
#[derive(Default)]
struct Findings(Vec<Finding>);

impl Findings {
    /// Keeps one finding of each kind for each client and partition. `finding` is called only if it is kept, because it
    /// may decode batches.
    fn add(&mut self, kind: FindingKind, client: &str, place: &TopicPartition, finding: impl FnOnce() -> Finding) {
        let alike = || self.0.iter().filter(|found| found.kind == kind);
        let is_same = |found: &Finding| {
            (found.client_id.as_str(), found.topic.as_ref(), found.partition) == (client, Some(&place.0), Some(place.1))
        };
        if alike().count() < LISTED && !alike().any(is_same) {
            self.0.push(finding());
        }
    }
}

/// What the clients have done since the last reset.
#[derive(Default)]
pub(crate) struct Application {
    /// Members and transactions are tracked even if records are not, since they explain why a wait times out.
    pub members: Members,
    watches_records: bool,
    writes: Writes,
    reads: Reads,
    owners: Owners,
    found: Findings,
}

impl Application {
    pub fn watch_records(&mut self) {
        self.watches_records = true;
    }

    pub fn reset(&mut self) {
        *self = Application { watches_records: self.watches_records, ..Application::default() };
    }

    /// A request has arrived.
    pub fn begin(&mut self, summary: &RequestSummary) {
        self.members.begin(summary);
    }

    /// A request has ended, with or without a response.
    pub fn end(&mut self, summary: &RequestSummary) {
        self.members.end(summary);
        if self.watches_records {
            self.writes.end(summary, &self.members, &mut self.found);
            self.reads.end(summary, &mut self.found);
        }
    }

    /// The broker has responded to a request, and no client has seen the response yet. `topic_name` names a topic id.
    pub fn handled(
        &mut self,
        summary: &RequestSummary,
        request: &Struct,
        response: &Struct,
        topic_name: impl Fn(Uuid) -> Option<String>,
    ) {
        if self.watches_records {
            self.owners.handled(summary, request, response, topic_name, &mut self.found);
        }
    }

    /// The group for which a client reads a topic, if that is clear.
    pub fn group_of(&self, client: &str, topic: &str) -> Option<String> {
        // A member that keeps its offsets in a database never asks for its group's.
        self.reads.group_of(client, topic).or_else(|| self.members.only_group_of(client)).map(str::to_owned)
    }

    /// The offset that each log must reach to hold all acknowledged records. `None` unless records are watched.
    pub fn acknowledged_ends(&self) -> Option<BTreeMap<TopicPartition, i64>> {
        self.watches_records.then(|| self.writes.ends())
    }

    /// All findings, the worst first. `log_ends` must have been measured after `acknowledged` was taken.
    pub fn findings(
        &self,
        acknowledged: &BTreeMap<TopicPartition, i64>,
        log_ends: &BTreeMap<TopicPartition, i64>,
    ) -> Vec<Finding> {
        let mut found = Findings(self.found.0.clone());
        // A record that was acknowledged after the measurement may lie beyond the measured end without being lost.
        for (place, end) in
            log_ends.iter().filter(|(place, end)| acknowledged.get(*place).is_some_and(|own| own > *end))
        {
            self.writes.lost_from(place, *end, &mut found);
        }
        self.writes.committed_despite_failures(&mut found);
        let mut all = found.0;
        all.extend(self.members.findings());
        all.sort_by_key(|finding| finding.kind.rank());
        all
    }
}

/// The records of the batches in these buffers, without markers. Batches that cannot be read yield nothing.
pub(crate) fn records(pieces: &[Bytes]) -> impl Iterator<Item = batch::Record> + use<> {
    let batches = batch::split_fetched(&pieces.concat().into()).unwrap_or_default().into_iter();
    let plain =
        batches.filter(|batch| !batch.header.is_control()).flat_map(|batch| batch::decompressed(batch, UNPACKED));
    plain.flat_map(|batch| batch::records(&batch).unwrap_or_default())
}

fn key_of(record: &batch::Record) -> Option<String> {
    record.key.as_ref().map(|key| String::from_utf8_lossy(key).chars().take(KEY_CHARS).collect())
}
