//! Snapshots of the image (KIP-630): the records that rebuild it, and what changes when a broker jumps to one.

use std::collections::{BTreeMap, BTreeSet};

use bellwether_trace::{IntoMap as _, NodeId, TopicPartition};
use bellwether_wire::metadata::KafkaRecord;
use bytes::Bytes;
use serde::{Deserialize, Serialize};

use super::encode::{Encoder, no_op_with, registration, split};
use super::replay::{ReplayResult, decode};
use super::{Broker, MetadataChanges, MetadataImage, ReplayError, TopicDefaults, only_reordered};
use crate::features::ELR;
use crate::{ConfigResource, MetadataRecord};

/// The number of deleted topics or added replicas in one record, which limits its size.
const ENTRIES_PER_RECORD: usize = 1000;

/// A part of the image that Kafka's snapshots do not have. It is written as JSON in a tagged field of a NoOpRecord.
#[derive(Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
enum State {
    /// Follows a broker's registration record, if that cannot hold all of these values.
    Broker {
        id: NodeId,
        epoch: i64,
        fenced: bool,
        shutting_down: Option<i64>,
    },
    Unregistered {
        id: NodeId,
        epoch: i64,
    },
    DeletedTopics(Vec<String>),
    /// The last record. It is repeated for each part of `added`.
    End {
        last_partition_offset: i64,
        kraft_version: i16,
        /// This is a field instead of a record of its own, because earlier releases skip unknown fields.
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        added: Vec<((TopicPartition, NodeId), i32)>,
    },
}

impl State {
    fn encode(&self) -> Bytes {
        // Only strings and numbers, which JSON can always represent.
        no_op_with(Bytes::new(), serde_json::to_vec(self).unwrap_or_default().into())
    }
}

impl MetadataImage {
    /// The record values of a snapshot of this image. [`MetadataImage::restore`] reads them, and so does Kafka.
    pub fn snapshot(&self) -> Vec<Bytes> {
        let empty = MetadataImage::new(self.startup_defaults);
        let mut encoder = Encoder::after(&empty);
        let mut values: Vec<_> = self.feature_records().iter().map(|record| encoder.encode(record)).collect();
        values.extend(self.brokers.iter().flat_map(|(id, broker)| broker_values(*id, broker)));
        let mut add = |record| values.extend(split(record).iter().map(|record| encoder.encode(record)));
        for topic in self.topics() {
            add(MetadataRecord::Topic { name: topic.name.clone(), id: topic.id, configs: topic.configs.clone() });
            for (partition, state) in &topic.partitions {
                add(MetadataRecord::Partition { topic: topic.id, partition: *partition, state: state.clone() });
            }
        }
        for (resource, set) in &self.configs {
            let has_keys =
                |name| matches!(resource, ConfigResource::User(user) if self.scram_keys(user, name).is_some());
            let others = set.iter().filter(|(name, _)| !has_keys(name));
            let configs: BTreeMap<_, _> = others.map(|(name, value)| (name.clone(), Some(value.clone()))).into_map();
            if !configs.is_empty() {
                add(MetadataRecord::Configs { resource: resource.clone(), configs });
            }
        }
        for ((user, mechanism), keys) in self.scram_keys.clone() {
            add(MetadataRecord::Credential { user, mechanism, keys });
        }
        self.acls.iter().for_each(|(id, acl)| add(MetadataRecord::Acl { id, acl: acl.clone() }));
        self.tokens.values().for_each(|token| add(MetadataRecord::Token { token: token.clone() }));
        if self.next_producer_id != 0 {
            add(MetadataRecord::ProducerIds { next: self.next_producer_id });
        }
        add(MetadataRecord::Cluster { id: self.cluster_id.clone() });
        if self.is_elr_switched {
            add(MetadataRecord::Feature { name: ELR.to_owned(), level: self.elr().into() });
        }
        values.extend(self.unregistered.iter().map(|(&id, &epoch)| State::Unregistered { id, epoch }.encode()));
        let deleted: Vec<_> = self.deleted.iter().map(ToString::to_string).collect();
        values.extend(deleted.chunks(ENTRIES_PER_RECORD).map(|ids| State::DeletedTopics(ids.to_vec()).encode()));
        let MetadataImage { last_partition_offset, kraft_version, .. } = *self;
        let end = |added| State::End { last_partition_offset, kraft_version, added };
        let added: Vec<_> = self.added.iter().map(|(replica, epoch)| (*replica, *epoch)).collect();
        values.extend(added.chunks(ENTRIES_PER_RECORD).map(|some| end(some.to_vec()).encode()));
        values.push(end(Vec::new()).encode());
        values
    }

    /// The image in a snapshot with these record values, which covers the offsets below `end_offset`.
    pub fn restore(defaults: TopicDefaults, end_offset: i64, values: &[Bytes]) -> Result<MetadataImage, String> {
        if end_offset < 0 {
            return Err(format!("a snapshot cannot end at offset {end_offset}"));
        }
        let mut image = MetadataImage::new(defaults);
        for (index, value) in values.iter().enumerate() {
            let replayed = decode(value).and_then(|record| match record {
                KafkaRecord::NoOp(record) if !record.snapshot_state.is_empty() => {
                    image.restore_state(&record.snapshot_state)
                }
                record => image.replay_record(end_offset - 1, record, &mut MetadataChanges::default()),
            });
            replayed.map_err(|why| format!("snapshot record {index}: {why}"))?;
        }
        image.skip_to(end_offset);
        image.cache_statuses();
        Ok(image)
    }

    /// What differs from an older image of the same log, including the partitions of deleted topics.
    pub fn changes_since(&self, older: &MetadataImage) -> MetadataChanges {
        let mut brokers = differing(&self.brokers, &older.brokers);
        brokers.append(&mut differing(&self.unregistered, &older.unregistered));
        let mut touched = MetadataChanges {
            brokers,
            resources: differing(&self.configs, &older.configs),
            ..MetadataChanges::default()
        };
        if self.elr() != older.elr() {
            touched.resources.insert(ConfigResource::Brokers);
        }
        for topic in self.topics() {
            let before = older.topic(topic.id);
            if before.is_some_and(|before| before.configs != topic.configs) {
                touched.topics.insert(topic.id);
            }
            let [was, is] = [older, self].map(|image| (image.min_isr(topic.id), image.unclean(topic.id)));
            for (partition, state) in &topic.partitions {
                let before = before.and_then(|before| before.partitions.get(partition));
                let same = before.is_some_and(|before| before == state || only_reordered(state, before));
                if !same || was != is || state.replicas.iter().any(|replica| touched.brokers.contains(replica)) {
                    touched.partitions.insert(TopicPartition { topic: topic.id, partition: *partition });
                }
            }
        }
        touched.partitions.extend(older.partitions().map(|(tp, _)| tp).filter(|tp| self.partition(*tp).is_none()));
        touched
    }

    fn restore_state(&mut self, json: &[u8]) -> ReplayResult<()> {
        match serde_json::from_slice(json)? {
            State::Broker { id, epoch, fenced, shutting_down } => {
                let broker = self.brokers.get_mut(&id).ok_or(ReplayError::UnknownBroker(id))?;
                (broker.broker_epoch, broker.fenced, broker.shutting_down) = (epoch, fenced, shutting_down);
            }
            State::Unregistered { id, epoch } => {
                self.unregistered.insert(id, epoch);
            }
            State::DeletedTopics(ids) => {
                for id in ids {
                    self.deleted.insert(id.parse().map_err(|_| format!("'{id}' is no topic id"))?);
                }
            }
            State::End { last_partition_offset, kraft_version, added } => {
                self.added.extend(added);
                (self.last_partition_offset, self.kraft_version) = (last_partition_offset, kraft_version);
            }
        }
        Ok(())
    }
}

fn broker_values(id: NodeId, broker: &Broker) -> Vec<Bytes> {
    let Broker { broker_epoch: epoch, incarnation, listeners, rack, fenced, shutting_down } = broker.clone();
    let first = match registration(id, broker).encode() {
        Ok(value) if shutting_down.is_none() => return vec![value],
        Ok(value) => value,
        Err(_) => {
            let record = MetadataRecord::RegisterBroker { broker: id, incarnation, listeners, rack };
            no_op_with(record.encode(), Bytes::new())
        }
    };
    vec![first, State::Broker { id, epoch, fenced, shutting_down }.encode()]
}

/// The keys with different values, and those that only one map has.
fn differing<K: Ord + Clone, V: PartialEq>(a: &BTreeMap<K, V>, b: &BTreeMap<K, V>) -> BTreeSet<K> {
    a.keys().chain(b.keys()).filter(|key| a.get(key) != b.get(key)).cloned().collect()
}
