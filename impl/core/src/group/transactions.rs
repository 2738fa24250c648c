//! Offsets that are committed in a transaction: they are pending until its marker arrives (KIP-98, KIP-447).

use std::collections::{BTreeMap, BTreeSet};

use bellwether_trace::{Event, Rule, StableFetch, TopicPartition};
use bellwether_wire::ResponseError;
use bellwether_wire::coordinator::{GroupRecord, OffsetValue};
use bellwether_wire::messages::OffsetCommitRequest;
use bellwether_wire::messages::offset_fetch_request::OffsetFetchRequestGroup;
use bellwether_wire::messages::offset_fetch_response::OffsetFetchResponseGroup;

use super::trace::topic_partition;
use super::{Caller, Continuation, GroupCoordinator, GroupEffect, GroupRequest, GroupResponse, StepContext};
use crate::Token;
use crate::invariants::CHECKED;

/// Group, topic and partition.
type Key = (String, String, i32);

/// The offsets of open transactions.
#[derive(Clone, Default, Debug)]
pub(super) struct PendingOffsets {
    /// In the order of their records.
    by_key: BTreeMap<Key, Vec<Pending>>,
    by_producer: BTreeMap<i64, BTreeSet<Key>>,
}

#[derive(Clone, Debug)]
struct Pending {
    producer: i64,
    value: OffsetValue,
    /// A later record for the same key has taken effect. That record wins even if this transaction commits, as it would
    /// after compaction.
    superseded: bool,
}

impl PendingOffsets {
    /// The key of an offset. `None` if nothing is pending at all, which saves the allocation.
    fn key(&self, group: &str, topic: &str, partition: i32) -> Option<Key> {
        (!self.by_key.is_empty()).then(|| (group.to_owned(), topic.to_owned(), partition))
    }

    /// The latest pending offset of a partition.
    pub(super) fn get(&self, group: &str, topic: &str, partition: i32) -> Option<&OffsetValue> {
        self.by_key.get(&self.key(group, topic, partition)?)?.last().map(|pending| &pending.value)
    }

    /// The partitions for which a group has pending offsets.
    pub(super) fn of<'a>(&'a self, group: &'a str) -> impl Iterator<Item = (&'a str, i32)> {
        let from = self.key(group, "", i32::MIN).into_iter().flat_map(|first| self.by_key.range(first..));
        from.take_while(move |(key, _)| key.0 == group).map(|(key, _)| (key.1.as_str(), key.2))
    }

    /// Whether each pending offset is listed under its producer, so that the marker will find it. Checks only the first
    /// few.
    pub(super) fn keeps_invariant(&self) -> bool {
        self.by_key.iter().take(CHECKED).all(|(key, all)| {
            let is_listed = |one: &Pending| self.by_producer.get(&one.producer).is_some_and(|keys| keys.contains(key));
            let is_only = |one: &Pending| all.iter().filter(|other| other.producer == one.producer).count() == 1;
            !all.is_empty() && all.iter().take(CHECKED).all(|one| is_listed(one) && is_only(one))
        })
    }

    fn put(&mut self, producer: i64, key: Key, value: OffsetValue) {
        self.by_producer.entry(producer).or_default().insert(key.clone());
        let all = self.by_key.entry(key).or_default();
        all.retain(|pending| pending.producer != producer);
        all.push(Pending { producer, value, superseded: false });
    }

    /// Notes that an offset was committed outside any transaction, and so replaces the pending ones.
    pub(super) fn supersede(&mut self, group: &str, topic: &str, partition: i32) {
        let all = self.key(group, topic, partition).and_then(|key| self.by_key.get_mut(&key));
        all.into_iter().flatten().for_each(|pending| pending.superseded = true);
    }

    /// Drops the pending offsets of a partition whose offset was deleted.
    pub(super) fn remove(&mut self, group: &str, topic: &str, partition: i32) {
        if let Some(key) = self.key(group, topic, partition) {
            self.by_key.remove(&key);
        }
    }

    /// Ends a producer's transaction. Returns the offsets that take effect.
    fn end(&mut self, producer: i64, commit: bool) -> Vec<(Key, OffsetValue)> {
        let mut committed = Vec::new();
        for key in self.by_producer.remove(&producer).unwrap_or_default() {
            let Some(all) = self.by_key.get_mut(&key) else { continue };
            let Some(place) = all.iter().position(|pending| pending.producer == producer) else { continue };
            let ended = all.remove(place);
            // The order of the offset records in the log decides which offset wins, not the order of the markers.
            all.iter_mut().take(place).for_each(|earlier| earlier.superseded |= commit);
            if all.is_empty() {
                self.by_key.remove(&key);
            }
            if commit && !ended.superseded {
                committed.push((key, ended.value));
            }
        }
        committed
    }
}

impl GroupCoordinator {
    /// TxnOffsetCommit, in the form of an OffsetCommit and with the same response: event `txn-offset-commit`. The host
    /// appends the records of this step as a batch of the producer's transaction.
    pub fn commit_in_transaction(
        &mut self,
        at: &StepContext<'_>,
        token: Token,
        caller: &Caller,
        producer_id: i64,
        request: OffsetCommitRequest,
        fx: &mut Vec<GroupEffect>,
    ) {
        let producer = Some(producer_id);
        match self.check_loaded().and_then(|()| self.commit(at, caller, &request, producer, fx)) {
            Ok((records, response)) if !records.is_empty() => {
                self.write_for(at, producer, records, true, Continuation::Stored(token, response), fx);
            }
            other => self.reply(at, token, other.map_err(|error| GroupRequest::Commit(request).refuse(error)), fx),
        }
    }

    /// OffsetFetch with `require_stable`: event `stable-fetch`. Partitions with pending offsets get
    /// UNSTABLE_OFFSET_COMMIT (KIP-447).
    pub fn fetch_stable(
        &mut self,
        at: &StepContext<'_>,
        token: Token,
        caller: &Caller,
        group: OffsetFetchRequestGroup,
        fx: &mut Vec<GroupEffect>,
    ) {
        if let Err(error) = self.check_loaded() {
            return fx.push(GroupEffect::Reply { token, response: GroupRequest::Fetch(group).refuse(error) });
        }
        let then = self.fetch(at, caller, token, group, &self.offsets, true);
        if let Continuation::Fetched { response: GroupResponse::Fetch(response), group, shown, .. } = &then {
            let event = StableFetch {
                tp: self.tp,
                group: group.clone(),
                offsets: shown.clone(),
                unstable: unstable(at, response),
            };
            self.trace(Event::StableFetch(event), fx);
        }
        self.write(at, Vec::new(), false, then, fx);
    }

    /// Ends a producer's transaction. `append` writes the marker to the partition, and returns the offset after it.
    /// NOT_LEADER_OR_FOLLOWER while the coordinator is loading, which makes the sender try again.
    pub fn end_transaction(
        &mut self,
        producer_id: i64,
        commit: bool,
        append: impl FnOnce() -> Result<i64, ResponseError>,
    ) -> Result<(), ResponseError> {
        self.check_loaded().map_err(|_| ResponseError::NotLeaderOrFollower)?;
        self.commits.extend_to(append()?);
        self.load_marker(producer_id, commit);
        Ok(())
    }

    /// Applies a record that may belong to a producer's transaction.
    pub(super) fn load_from(&mut self, producer: Option<i64>, record: GroupRecord) {
        match (producer.filter(|id| *id >= 0 && self.rules.on(Rule::TxnOffsetsCommitted)), record) {
            (Some(producer), GroupRecord::OffsetCommit { group, topic, partition, value: Some(value) }) => {
                self.ensure_group(&group, value.commit_timestamp);
                self.pending.put(producer, (group, topic, partition), value);
            }
            (_, record) => self.load(record),
        }
    }

    /// Applies a marker.
    pub(super) fn load_marker(&mut self, producer: i64, commit: bool) {
        if !commit && !self.rules.on(Rule::EosAbortReleases) {
            return;
        }
        for ((group, topic, partition), value) in self.pending.end(producer, commit) {
            self.set_offset(group, topic, partition, Some(value));
        }
    }
}

/// The partitions that have UNSTABLE_OFFSET_COMMIT in a response, ascending.
fn unstable(at: &StepContext<'_>, response: &OffsetFetchResponseGroup) -> Vec<TopicPartition> {
    let mut all = BTreeSet::new();
    for topic in &response.topics {
        for row in topic.partitions.iter().filter(|row| row.error_code == ResponseError::UnstableOffsetCommit.code()) {
            all.extend(at.topics.topic(&topic.name).map(|(id, _)| topic_partition(id, row.partition_index)));
        }
    }
    all.into_iter().collect()
}
