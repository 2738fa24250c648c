//! Reads the metadata log: records in Kafka's schemas, and the JSON records of format 1.

use std::collections::BTreeMap;
use std::error::Error;

use bellwether_trace::{IntoMap as _, NodeId, PartitionState, TopicId, TopicPartition};
use bellwether_wire::metadata::*;
use bellwether_wire::{Batch, batch};
use bytes::Bytes;

use super::encode::{BROKER, CLEAR, CLIENT_METRICS, GROUP, KEEP, SAME_LEADER, SET, TOPIC};
use super::{MetadataChanges, MetadataImage};
use crate::{Acl, ConfigResource, DelegationToken, Endpoint, MetadataRecord, SCRAM_MECHANISMS, ScramKeys};

/// The types of records that every Kafka cluster writes and that mean nothing to the image: ZkMigrationStateRecord,
/// BeginTransactionRecord, EndTransactionRecord and RegisterControllerRecord.
const SKIPPED: [i16; 4] = [21, 23, 24, 27];

/// The result of replaying a record. Its error is only ever shown as text.
pub(super) type ReplayResult<T> = Result<T, Box<dyn Error>>;

impl MetadataImage {
    /// Applies one batch of the log. A control batch only moves the offset. After an error the image may contain a
    /// part of the batch.
    pub fn replay(&mut self, batch: &Batch) -> Result<MetadataChanges, String> {
        let (first, end) = (batch.header.base_offset, batch.header.next_offset());
        self.check_next(first).map_err(|why| why.to_string())?;
        let mut touched = MetadataChanges::default();
        if !batch.header.is_control() {
            let records = batch::records(batch).map_err(|why| format!("metadata batch {first}: {why}"))?;
            for batch::Record { offset, value, .. } in records {
                self.check_next(offset).map_err(|why| why.to_string())?;
                let replayed = decode(&value.unwrap_or_default())
                    .and_then(|record| self.replay_record(offset, record, &mut touched));
                replayed.map_err(|why| format!("metadata record {offset}: {why}"))?;
            }
        }
        self.skip_to(end);
        Ok(self.end_batch(touched))
    }

    pub(super) fn replay_record(
        &mut self,
        offset: i64,
        record: KafkaRecord,
        touched: &mut MetadataChanges,
    ) -> ReplayResult<()> {
        let records = match record {
            KafkaRecord::RegisterBroker(record) => return self.replay_registration(offset, record, touched),
            record => self.translate(record)?,
        };
        Ok(records.iter().try_for_each(|record| self.apply_one(offset, record, touched))?)
    }

    /// Applies a registration. In a snapshot, its broker epoch is not its offset, and the broker may be unfenced.
    fn replay_registration(
        &mut self,
        offset: i64,
        record: RegisterBrokerRecord,
        touched: &mut MetadataChanges,
    ) -> ReplayResult<()> {
        let listeners = record
            .end_points
            .into_iter()
            .map(|e| (e.name, Endpoint { host: e.host, port: e.port, security_protocol: e.security_protocol }));
        let registration = MetadataRecord::RegisterBroker {
            broker: record.broker_id,
            incarnation: record.incarnation_id.as_u128(),
            listeners: listeners.into_map(),
            rack: record.rack,
        };
        self.apply_one(offset, &registration, touched)?;
        let broker = self.registered(record.broker_id, touched)?;
        (broker.broker_epoch, broker.fenced) = (record.broker_epoch, record.fenced);
        broker.shutting_down = record.in_controlled_shutdown.then_some(offset);
        Ok(())
    }

    /// Translates one of Kafka's records, which comes next after this image, into [`MetadataRecord`]s.
    fn translate(&self, record: KafkaRecord) -> ReplayResult<Vec<MetadataRecord>> {
        let record = match record {
            KafkaRecord::NoOp(r) if r.json_record.is_empty() => return Ok(Vec::new()),
            KafkaRecord::NoOp(r) => MetadataRecord::decode(&r.json_record)?,
            KafkaRecord::BrokerRegistrationChange(r) => return registration_changes(&r),
            KafkaRecord::FenceBroker(r) => MetadataRecord::FenceBroker { broker: r.id },
            KafkaRecord::UnfenceBroker(r) => MetadataRecord::UnfenceBroker { broker: r.id },
            KafkaRecord::UnregisterBroker(r) => MetadataRecord::UnregisterBroker { broker: r.broker_id },
            KafkaRecord::Topic(r) => {
                MetadataRecord::Topic { name: r.name, id: TopicId(r.topic_id.as_u128()), configs: BTreeMap::new() }
            }
            KafkaRecord::RemoveTopic(r) => MetadataRecord::RemoveTopic { id: TopicId(r.topic_id.as_u128()) },
            KafkaRecord::Config(ConfigRecord { resource_type: TOPIC, resource_name, name, value }) => {
                let id = *self.names.get(&resource_name).ok_or_else(|| format!("no topic '{resource_name}' exists"))?;
                MetadataRecord::TopicConfigs { id, configs: [(name, value)].into_map() }
            }
            KafkaRecord::Partition(r) => whole_partition(r)?,
            KafkaRecord::PartitionChange(r) => self.changed_partition(r)?,
            KafkaRecord::ClearElr(r) => return self.cleared_elrs(&r.topic_name),
            KafkaRecord::ProducerIds(r) => MetadataRecord::ProducerIds { next: r.next_producer_id },
            KafkaRecord::AccessControlEntry(r) => {
                let codes = [r.resource_type, r.pattern_type, r.operation, r.permission_type];
                let acl =
                    Acl::new(codes, [&r.resource_name, &r.principal, &r.host]).ok_or("an ACL of an unknown kind")?;
                MetadataRecord::Acl { id: r.id.as_u128(), acl }
            }
            KafkaRecord::RemoveAccessControlEntry(r) => MetadataRecord::RemoveAcl { id: r.id.as_u128() },
            KafkaRecord::DelegationToken(r) => MetadataRecord::Token {
                token: DelegationToken {
                    id: r.token_id,
                    owner: r.owner,
                    requester: r.requester,
                    renewers: r.renewers,
                    issued: r.issue_timestamp,
                    expires: r.expiration_timestamp,
                    latest: r.max_timestamp,
                },
            },
            KafkaRecord::RemoveDelegationToken(r) => MetadataRecord::RemoveToken { id: r.token_id },
            record => setting(record).ok_or("an unknown resource or SCRAM mechanism")?,
        };
        Ok(vec![record])
    }

    /// `PartitionRegistration.merge`.
    fn changed_partition(&self, change: PartitionChangeRecord) -> ReplayResult<MetadataRecord> {
        let tp = TopicPartition { topic: TopicId(change.topic_id.as_u128()), partition: change.partition_id };
        let unknown = || format!("topic {} has no partition {}", tp.topic, tp.partition);
        let before = self.partition(tp).ok_or_else(unknown)?.clone();
        let elected = change.leader != SAME_LEADER;
        let state = PartitionState {
            leader: if elected { leader(change.leader) } else { before.leader },
            leader_epoch: before.leader_epoch.saturating_add(elected.into()),
            isr: change.isr.unwrap_or(before.isr),
            partition_epoch: before.partition_epoch.saturating_add(1),
            elr: change.eligible_leader_replicas.unwrap_or(before.elr),
            last_known_leader: change.last_known_elr.map_or(before.last_known_leader, |known| known.first().copied()),
            replicas: change.replicas.unwrap_or(before.replicas),
            adding: change.adding_replicas.unwrap_or(before.adding),
            removing: change.removing_replicas.unwrap_or(before.removing),
        };
        partition(tp, state)
    }

    /// Only Kafka writes a ClearElrRecord. An empty name stands for all topics (`TopicDelta.maybeClearElr`).
    fn cleared_elrs(&self, name: &str) -> ReplayResult<Vec<MetadataRecord>> {
        let mut records = Vec::new();
        for topic in self.topics().take_while(|_| name.is_empty()).chain(self.topic_named(name)) {
            for (index, state) in &topic.partitions {
                let mut cleared = PartitionState { elr: Vec::new(), last_known_leader: None, ..state.clone() };
                if cleared != *state {
                    cleared.partition_epoch = state.partition_epoch.saturating_add(1);
                    records.push(partition(TopicPartition { topic: topic.id, partition: *index }, cleared)?);
                }
            }
        }
        Ok(records)
    }
}

/// Decodes a record's value. A JSON record becomes the NoOpRecord that would carry it.
pub(super) fn decode(value: &Bytes) -> ReplayResult<KafkaRecord> {
    let json_record = match KafkaRecord::decode(value) {
        Err(KafkaRecordError::Unsupported(kind, _)) if SKIPPED.contains(&kind) => Bytes::new(),
        Err(_) if value.starts_with(b"{") => value.clone(),
        decoded => return Ok(decoded?),
    };
    Ok(KafkaRecord::NoOp(NoOpRecord { json_record, snapshot_state: Bytes::new() }))
}

/// Translates a record that refers to no broker registration or topic: a feature level, a configuration, a quota or a
/// credential. None for any other.
pub(crate) fn setting(record: KafkaRecord) -> Option<MetadataRecord> {
    let mechanism = |code| SCRAM_MECHANISMS.iter().find(|known| known.0 == code).map(|known| known.1.to_owned());
    let (resource, name, value) = match record {
        KafkaRecord::FeatureLevel(r) => return Some(MetadataRecord::Feature { name: r.name, level: r.feature_level }),
        KafkaRecord::Config(r) => {
            let resource = match r.resource_type {
                BROKER if r.resource_name.is_empty() => ConfigResource::Brokers,
                BROKER => ConfigResource::Broker(r.resource_name.parse().ok()?),
                CLIENT_METRICS => ConfigResource::ClientMetrics(r.resource_name),
                GROUP => ConfigResource::Group(r.resource_name),
                _ => return None,
            };
            (resource, r.name, r.value)
        }
        KafkaRecord::ClientQuota(r) => {
            let entity = r.entity.into_iter().map(|part| (part.entity_type, part.entity_name)).into_map();
            (ConfigResource::Quota(entity), r.key, (!r.remove).then(|| r.value.to_string()))
        }
        KafkaRecord::UserScramCredential(r) if !r.stored_key.is_empty() => {
            let [salt, stored_key, server_key] = [r.salt, r.stored_key, r.server_key].map(Vec::from);
            let keys = ScramKeys { iterations: r.iterations, salt, stored_key, server_key };
            return Some(MetadataRecord::Credential { user: r.name, mechanism: mechanism(r.mechanism)?, keys });
        }
        KafkaRecord::UserScramCredential(r) => {
            (ConfigResource::User(r.name), mechanism(r.mechanism)?, Some(r.iterations.to_string()))
        }
        KafkaRecord::RemoveUserScramCredential(r) => (ConfigResource::User(r.name), mechanism(r.mechanism)?, None),
        _ => return None,
    };
    Some(MetadataRecord::Configs { resource, configs: [(name, value)].into_map() })
}

fn registration_changes(change: &BrokerRegistrationChangeRecord) -> ReplayResult<Vec<MetadataRecord>> {
    let broker = change.broker_id;
    let fencing = match change.fenced {
        KEEP => None,
        SET => Some(MetadataRecord::FenceBroker { broker }),
        CLEAR => Some(MetadataRecord::UnfenceBroker { broker }),
        other => return Err(format!("{other} is no value of Fenced").into()),
    };
    let shutdown = match change.in_controlled_shutdown {
        KEEP => None,
        SET => Some(MetadataRecord::ControlledShutdown { broker }),
        other => return Err(format!("{other} is no value of InControlledShutdown").into()),
    };
    Ok(fencing.into_iter().chain(shutdown).collect())
}

fn whole_partition(record: PartitionRecord) -> ReplayResult<MetadataRecord> {
    let state = PartitionState {
        leader: leader(record.leader),
        leader_epoch: record.leader_epoch,
        isr: record.isr,
        partition_epoch: record.partition_epoch,
        elr: record.eligible_leader_replicas.unwrap_or_default(),
        last_known_leader: record.last_known_elr.and_then(|known| known.first().copied()),
        replicas: record.replicas,
        adding: record.adding_replicas,
        removing: record.removing_replicas,
    };
    partition(TopicPartition { topic: TopicId(record.topic_id.as_u128()), partition: record.partition_id }, state)
}

/// The record that sets this state, with its sets in ascending order.
fn partition(tp: TopicPartition, mut state: PartitionState) -> ReplayResult<MetadataRecord> {
    if state.replicas.is_empty() {
        return Err("a partition without replicas".into());
    }
    for nodes in [&mut state.isr, &mut state.elr, &mut state.adding, &mut state.removing] {
        nodes.sort_unstable();
    }
    Ok(MetadataRecord::Partition { topic: tp.topic, partition: tp.partition, state })
}

fn leader(id: NodeId) -> Option<NodeId> {
    (id >= 0).then_some(id)
}
