//! Writes the controller's records in Kafka's schemas.
//!
//! After [`split`], each [`MetadataRecord`] is exactly one of Kafka's, so both have the same offset. A record that
//! Kafka's schemas cannot express is written as JSON in a tagged field of a NoOpRecord, which Kafka's tools skip.

use std::collections::{BTreeMap, BTreeSet};

use bellwether_trace::{IntoMap as _, NodeId, PartitionState, TopicId, TopicPartition};
use bellwether_wire::Uuid;
use bellwether_wire::metadata::*;
use bytes::Bytes;

use super::{Broker, MetadataImage};
use crate::{ConfigResource, FEATURES, MetadataRecord, SCRAM_MECHANISMS, ScramKeys};

/// The resource types of a ConfigRecord (`ConfigResource.Type`).
pub(super) const TOPIC: i8 = 2;
pub(super) const BROKER: i8 = 4;
pub(super) const CLIENT_METRICS: i8 = 16;
pub(super) const GROUP: i8 = 32;

/// Special values of the leader field: the partition has no leader, or a PartitionChangeRecord keeps the leader and its
/// epoch.
const NO_LEADER: NodeId = -1;
pub(super) const SAME_LEADER: NodeId = -2;

/// The changes of a flag in a BrokerRegistrationChangeRecord.
pub(super) const SET: i8 = 1;
pub(super) const KEEP: i8 = 0;
pub(super) const CLEAR: i8 = -1;

type Changes = BTreeMap<String, Option<String>>;

/// The same change as records of at most one configuration each.
pub(crate) fn split(record: MetadataRecord) -> Vec<MetadataRecord> {
    let singly = |configs: Changes| configs.into_iter().map(|config| [config].into_map());
    match record {
        MetadataRecord::Topic { name, id, configs } => {
            let configs = singly(configs.into_iter().map(|(name, value)| (name, Some(value))).into_map());
            let topic = MetadataRecord::Topic { name, id, configs: BTreeMap::new() };
            [topic].into_iter().chain(configs.map(|configs| MetadataRecord::TopicConfigs { id, configs })).collect()
        }
        MetadataRecord::TopicConfigs { id, configs } if configs.len() > 1 => {
            // A partition reports the offset of the last record that affects it, which must be the last record of the
            // decision. A change of unclean.leader.election.enable affects partitions but has no partition records
            // after it, so it goes last.
            let mut configs: Vec<_> = singly(configs).collect();
            configs.sort_by_key(|config| config.contains_key("unclean.leader.election.enable"));
            configs.into_iter().map(|configs| MetadataRecord::TopicConfigs { id, configs }).collect()
        }
        MetadataRecord::Configs { resource, configs } if configs.len() > 1 => {
            singly(configs).map(|configs| MetadataRecord::Configs { resource: resource.clone(), configs }).collect()
        }
        record => vec![record],
    }
}

/// The value of an empty NoOpRecord.
pub(crate) fn no_op() -> Bytes {
    no_op_with(Bytes::new(), Bytes::new())
}

pub(super) fn no_op_with(json_record: Bytes, snapshot_state: Bytes) -> Bytes {
    // Encoding fails only for a string that is too long, and this record has no strings.
    KafkaRecord::NoOp(NoOpRecord { json_record, snapshot_state }).encode().unwrap_or_default()
}

impl MetadataImage {
    /// The values of the batch that follows this image, one for each record.
    pub(crate) fn encode_batch(&self, records: &[MetadataRecord]) -> Vec<Bytes> {
        let mut encoder = Encoder::after(self);
        records.iter().map(|record| encoder.encode(record)).collect()
    }
}

/// Encodes the records of one batch, in order.
pub(super) struct Encoder<'a> {
    before: &'a MetadataImage,
    /// The offset of the current record.
    offset: i64,
    /// The topic that the batch created last. Its configurations follow it, and refer to its name.
    created: Option<(TopicId, String)>,
    /// The partitions whose state in `before` is outdated.
    changed: BTreeSet<TopicPartition>,
}

impl Encoder<'_> {
    pub(super) fn after(before: &MetadataImage) -> Encoder<'_> {
        Encoder { before, offset: before.offset, created: None, changed: BTreeSet::new() }
    }

    pub(super) fn encode(&mut self, record: &MetadataRecord) -> Bytes {
        self.offset += 1;
        let value = self.translate(record).and_then(|record| record.encode().ok());
        value.unwrap_or_else(|| no_op_with(record.encode(), Bytes::new()))
    }

    /// Kafka's record with the same meaning, if there is one.
    fn translate(&mut self, record: &MetadataRecord) -> Option<KafkaRecord> {
        Some(match record {
            MetadataRecord::Cluster { .. } => return None,
            MetadataRecord::RegisterBroker { broker, incarnation, listeners, rack } => {
                registration(*broker, &Broker::registered(self.offset, *incarnation, listeners, rack))
            }
            MetadataRecord::FenceBroker { broker } => self.registration_change(*broker, SET, KEEP)?,
            MetadataRecord::UnfenceBroker { broker } => self.registration_change(*broker, CLEAR, KEEP)?,
            MetadataRecord::ControlledShutdown { broker } => self.registration_change(*broker, KEEP, SET)?,
            MetadataRecord::UnregisterBroker { broker } => {
                let broker_epoch = self.before.last_epoch(*broker)?;
                KafkaRecord::UnregisterBroker(UnregisterBrokerRecord { broker_id: *broker, broker_epoch })
            }
            MetadataRecord::Feature { name, level } => {
                KafkaRecord::FeatureLevel(FeatureLevelRecord { name: name.clone(), feature_level: *level })
            }
            MetadataRecord::Topic { configs, .. } if !configs.is_empty() => return None,
            MetadataRecord::Topic { name, id, .. } => {
                self.created = Some((*id, name.clone()));
                KafkaRecord::Topic(TopicRecord { name: name.clone(), topic_id: uuid(*id) })
            }
            MetadataRecord::TopicConfigs { id, configs } => match &self.created {
                Some((created, name)) if created == id => config(TOPIC, name, only(configs)?),
                _ => config(TOPIC, &self.before.topic(*id)?.name, only(configs)?),
            },
            MetadataRecord::Configs { resource, configs } => resource_config(resource, only(configs)?)?,
            MetadataRecord::RemoveTopic { id } => KafkaRecord::RemoveTopic(RemoveTopicRecord { topic_id: uuid(*id) }),
            MetadataRecord::Partition { topic, partition, state } => {
                self.partition(TopicPartition { topic: *topic, partition: *partition }, state)?
            }
            // As in Kafka's snapshots, the record does not name the broker that got the block.
            MetadataRecord::ProducerIds { next } => {
                KafkaRecord::ProducerIds(ProducerIdsRecord { broker_id: -1, broker_epoch: -1, next_producer_id: *next })
            }
            MetadataRecord::Credential { user, mechanism, keys } => credential(user, mechanism, Some(keys.clone()))?,
            MetadataRecord::Acl { id, acl } => {
                let ([resource_type, pattern_type, operation, permission_type], acl) = (acl.codes(), acl.clone());
                KafkaRecord::AccessControlEntry(AccessControlEntryRecord {
                    id: Uuid::from_u128(*id),
                    resource_type,
                    resource_name: acl.name,
                    pattern_type,
                    principal: acl.principal,
                    host: acl.host,
                    operation,
                    permission_type,
                })
            }
            MetadataRecord::RemoveAcl { id } => {
                KafkaRecord::RemoveAccessControlEntry(RemoveAccessControlEntryRecord { id: Uuid::from_u128(*id) })
            }
            MetadataRecord::Token { token } => KafkaRecord::DelegationToken(DelegationTokenRecord {
                owner: token.owner.clone(),
                requester: token.requester.clone(),
                renewers: token.renewers.clone(),
                issue_timestamp: token.issued,
                max_timestamp: token.latest,
                expiration_timestamp: token.expires,
                token_id: token.id.clone(),
            }),
            MetadataRecord::RemoveToken { id } => {
                KafkaRecord::RemoveDelegationToken(RemoveDelegationTokenRecord { token_id: id.clone() })
            }
        })
    }

    fn registration_change(&self, broker_id: NodeId, fenced: i8, in_controlled_shutdown: i8) -> Option<KafkaRecord> {
        let (broker_epoch, log_dirs) = (self.before.last_epoch(broker_id)?, Vec::new());
        let change =
            BrokerRegistrationChangeRecord { broker_id, broker_epoch, fenced, in_controlled_shutdown, log_dirs };
        Some(KafkaRecord::BrokerRegistrationChange(change))
    }

    fn partition(&mut self, tp: TopicPartition, state: &PartitionState) -> Option<KafkaRecord> {
        let before = self.before.partition(tp).filter(|_| self.changed.insert(tp));
        // Replay sorts these lists, because Kafka writes them in any order. A state with unsorted lists would come back
        // changed, so it is written as JSON.
        let sorted = [&state.isr, &state.elr, &state.adding, &state.removing].iter().all(|nodes| nodes.is_sorted());
        if !sorted || state.leader.is_some_and(|leader| leader < 0) {
            return None;
        }
        Some(
            before.and_then(|before| partition_change(tp, before, state)).unwrap_or_else(|| whole_partition(tp, state)),
        )
    }
}

/// The record that holds a broker's whole state.
pub(super) fn registration(broker_id: NodeId, broker: &Broker) -> KafkaRecord {
    let end_points = broker.listeners.iter().map(|(name, address)| BrokerEndpoint {
        name: name.clone(),
        host: address.host.clone(),
        port: address.port,
        security_protocol: address.security_protocol,
    });
    let features = FEATURES.iter().filter(|feature| feature.levels.1 > 0).map(|feature| BrokerFeature {
        name: feature.name.to_owned(),
        min_supported_version: feature.levels.0,
        max_supported_version: feature.levels.1,
    });
    KafkaRecord::RegisterBroker(RegisterBrokerRecord {
        broker_id,
        is_migrating_zk_broker: false,
        incarnation_id: Uuid::from_u128(broker.incarnation),
        broker_epoch: broker.broker_epoch,
        end_points: end_points.collect(),
        features: features.collect(),
        rack: broker.rack.clone(),
        fenced: broker.fenced,
        in_controlled_shutdown: broker.shutting_down.is_some(),
        log_dirs: Vec::new(),
    })
}

fn whole_partition(tp: TopicPartition, state: &PartitionState) -> KafkaRecord {
    KafkaRecord::Partition(PartitionRecord {
        partition_id: tp.partition,
        topic_id: uuid(tp.topic),
        replicas: state.replicas.clone(),
        isr: state.isr.clone(),
        removing_replicas: state.removing.clone(),
        adding_replicas: state.adding.clone(),
        leader: state.leader.unwrap_or(NO_LEADER),
        leader_recovery_state: 0,
        leader_epoch: state.leader_epoch,
        partition_epoch: state.partition_epoch,
        directories: Vec::new(),
        eligible_leader_replicas: Some(state.elr.clone()).filter(|elr| !elr.is_empty()),
        last_known_elr: state.last_known_leader.map(|leader| vec![leader]),
    })
}

/// The difference between two states, if their epochs are those that a PartitionChangeRecord implies: it always raises
/// the partition epoch, and raises the leader epoch if it names a leader (`PartitionRegistration.merge`).
fn partition_change(tp: TopicPartition, before: &PartitionState, state: &PartitionState) -> Option<KafkaRecord> {
    let partition_epochs = state.partition_epoch.checked_sub(before.partition_epoch)?;
    let leader = match (partition_epochs, state.leader_epoch.checked_sub(before.leader_epoch)?) {
        (1, 0) if state.leader == before.leader => SAME_LEADER,
        (1, 1) => state.leader.unwrap_or(NO_LEADER),
        _ => return None,
    };
    let changed = |was: &[NodeId], is: &[NodeId]| (was != is).then(|| is.to_vec());
    Some(KafkaRecord::PartitionChange(PartitionChangeRecord {
        partition_id: tp.partition,
        topic_id: uuid(tp.topic),
        isr: changed(&before.isr, &state.isr),
        leader,
        replicas: changed(&before.replicas, &state.replicas),
        removing_replicas: changed(&before.removing, &state.removing),
        adding_replicas: changed(&before.adding, &state.adding),
        leader_recovery_state: -1,
        directories: None,
        eligible_leader_replicas: changed(&before.elr, &state.elr),
        last_known_elr: changed(before.last_known_leader.as_slice(), state.last_known_leader.as_slice()),
    }))
}

fn resource_config(resource: &ConfigResource, change: (&String, &Option<String>)) -> Option<KafkaRecord> {
    let (key, value) = change;
    Some(match resource {
        ConfigResource::Group(name) => config(GROUP, name, change),
        ConfigResource::Broker(id) => config(BROKER, &id.to_string(), change),
        ConfigResource::Brokers => config(BROKER, "", change),
        ConfigResource::ClientMetrics(name) => config(CLIENT_METRICS, name, change),
        ConfigResource::Quota(entity) => {
            let entity = entity.clone().into_iter();
            KafkaRecord::ClientQuota(ClientQuotaRecord {
                entity: entity.map(|(entity_type, entity_name)| EntityData { entity_type, entity_name }).collect(),
                key: key.clone(),
                value: value.as_deref().map_or(Some(0.0), number)?,
                remove: value.is_none(),
            })
        }
        ConfigResource::User(user) => match value {
            None => credential(user, key, None)?,
            Some(iterations) => {
                let [salt, stored_key, server_key] = [const { Vec::new() }; 3];
                credential(
                    user,
                    key,
                    Some(ScramKeys { iterations: number(iterations)?, salt, stored_key, server_key }),
                )?
            }
        },
    })
}

/// The record that sets or removes a SCRAM credential.
fn credential(user: &str, mechanism: &str, keys: Option<ScramKeys>) -> Option<KafkaRecord> {
    let (name, mechanism) = (user.to_owned(), SCRAM_MECHANISMS.iter().find(|(_, name, _)| *name == mechanism)?.0);
    Some(match keys {
        None => KafkaRecord::RemoveUserScramCredential(RemoveUserScramCredentialRecord { name, mechanism }),
        Some(keys) => KafkaRecord::UserScramCredential(UserScramCredentialRecord {
            name,
            mechanism,
            salt: keys.salt.into(),
            stored_key: keys.stored_key.into(),
            server_key: keys.server_key.into(),
            iterations: keys.iterations,
        }),
    })
}

fn config(resource_type: i8, resource: &str, (name, value): (&String, &Option<String>)) -> KafkaRecord {
    let (resource_name, name, value) = (resource.to_owned(), name.clone(), value.clone());
    KafkaRecord::Config(ConfigRecord { resource_type, resource_name, name, value })
}

/// The change, if there is exactly one.
fn only(configs: &Changes) -> Option<(&String, &Option<String>)> {
    configs.first_key_value().filter(|_| configs.len() == 1)
}

/// Parses `text` as a number, but only if replay would format that number as exactly the same text.
fn number<N: std::str::FromStr + ToString>(text: &str) -> Option<N> {
    text.parse().ok().filter(|number: &N| number.to_string() == text)
}

fn uuid(id: TopicId) -> Uuid {
    Uuid::from_u128(id.0)
}
