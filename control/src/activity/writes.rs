//! Who has written to each topic, and how transactions have ended.

use std::collections::BTreeMap;

use bellwether_wire::batch;

use super::{Activity, Partition, entry, now_ms};
use crate::summary::{ConnectionState, RequestSummary};

/// The producers with one client id that have sent records to a topic, whether or not the broker took them.
#[derive(Clone, Default)]
pub(crate) struct Writer {
    pub last_ms: u64,
    /// When its latest connection was opened. 0 if its producer id is from before the last reset.
    pub started_ms: u64,
}

/// A transaction that is open, and has written records.
#[derive(Clone, Default)]
pub(crate) struct Transaction {
    pub client: String,
    pub connection: ConnectionState,
    pub began_ms: u64,
    pub last_ms: u64,
    /// By topic, the partition and the offset of its first record.
    pub first_records: BTreeMap<String, (i32, i64)>,
}

/// An aborted transaction, with its first record in a topic.
#[derive(Clone)]
pub(crate) struct Aborted {
    pub ms: u64,
    pub id: String,
    pub client: String,
    pub partition: i32,
    pub offset: i64,
}

impl Activity {
    pub(super) fn produced(&mut self, summary: &RequestSummary, now: u64) -> Option<String> {
        let has_producer_id = self.clients.get(&summary.client).is_some_and(|client| client.producer_id_ms > 0);
        let mut first_writes = String::new();
        for row in summary.rows.values() {
            let header = row.batches.first().and_then(|records| batch::parse_header(records).ok());
            let is_old = self.follows_reset && !has_producer_id && header.is_some_and(|header| header.is_idempotent());
            let topic = entry(&mut self.topics, row.topic.clone(), &mut self.entries);
            let writer = entry(&mut topic.writers, summary.client.clone(), &mut self.entries);
            let is_first = writer.last_ms == 0;
            *writer = Writer { last_ms: now, started_ms: if is_old { 0 } else { summary.connection_state.opened_ms } };
            let offset = row.stored.map(|(first, _)| first);
            // With acks=0, no response shows the offset.
            if offset.is_none() && summary.acks != Some(0) {
                continue;
            }
            entry(&mut topic.partitions, row.partition, &mut self.entries).note_write(offset, now);
            if is_first {
                first_writes += &format!(" {}-{}", row.topic, row.partition);
                first_writes.extend(offset.map(|offset| format!("@{offset}")));
            }
            match summary.transaction.as_ref().filter(|_| header.is_some_and(|header| header.is_transactional())) {
                None => topic.committed_ms = now,
                Some(id) => {
                    let open = entry(&mut self.transactions, id.clone(), &mut self.entries);
                    if open.first_records.is_empty() {
                        (open.client, open.began_ms) = (summary.client.clone(), now);
                    }
                    (open.connection, open.last_ms) = (summary.connection_state.clone(), now);
                    open.first_records.entry(row.topic.clone()).or_insert((row.partition, offset.unwrap_or(0)));
                }
            }
        }
        (!first_writes.is_empty()).then(|| format!("begins to write{first_writes}"))
    }

    /// Notes a batch that a call to the control address has written.
    pub(crate) fn written_by_call(&mut self, topic: &str, partition: i32, offset: i64) {
        let now = now_ms();
        self.partition(topic, partition).note_write(Some(offset), now);
        self.topic(topic).committed_ms = now;
    }

    /// EndTxn ends a transaction, and InitProducerId aborts it.
    pub(super) fn end_transaction(&mut self, summary: &RequestSummary, now: u64) {
        let Some((id, open)) = summary.transaction.as_ref().and_then(|id| self.transactions.remove_entry(id)) else {
            return;
        };
        self.entries = self.entries.saturating_sub(1);
        for (topic, (partition, offset)) in open.first_records {
            let (topic, id, client) = (self.topic(&topic), id.clone(), open.client.clone());
            topic.marker_ms = now;
            match summary.commits {
                true => topic.committed_ms = now,
                false => topic.aborted = Some(Aborted { ms: now, id, client, partition, offset }),
            }
        }
    }
}

impl Partition {
    fn note_write(&mut self, offset: Option<i64>, now: u64) {
        self.first_write = self.first_write.or(offset.map(|offset| (now, offset)));
        self.written_ms = now;
    }
}
