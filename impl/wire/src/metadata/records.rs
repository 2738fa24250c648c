//! The records of the metadata log, field by field. Written by `cargo xtask schemas`.

#![allow(missing_docs, reason = "the names are Kafka's")]

use bytes::Bytes;
use uuid::Uuid;

use super::begin;
use crate::coordinator::{Reader, Result, Writer};

/// A record of the metadata log in Kafka's schema.
#[derive(PartialEq, Debug)]
pub enum KafkaRecord {
    RegisterBroker(RegisterBrokerRecord),
    UnregisterBroker(UnregisterBrokerRecord),
    Topic(TopicRecord),
    Partition(PartitionRecord),
    Config(ConfigRecord),
    PartitionChange(PartitionChangeRecord),
    FenceBroker(FenceBrokerRecord),
    UnfenceBroker(UnfenceBrokerRecord),
    RemoveTopic(RemoveTopicRecord),
    UserScramCredential(UserScramCredentialRecord),
    FeatureLevel(FeatureLevelRecord),
    ClientQuota(ClientQuotaRecord),
    ProducerIds(ProducerIdsRecord),
    BrokerRegistrationChange(BrokerRegistrationChangeRecord),
    NoOp(NoOpRecord),
    RemoveUserScramCredential(RemoveUserScramCredentialRecord),
    ClearElr(ClearElrRecord),
    DelegationToken(DelegationTokenRecord),
    AccessControlEntry(AccessControlEntryRecord),
    RemoveAccessControlEntry(RemoveAccessControlEntryRecord),
    RemoveDelegationToken(RemoveDelegationTokenRecord),
}

impl KafkaRecord {
    /// Reads the fields after type and version. `None` if either is unknown.
    pub(super) fn read(kind: i16, r: &mut Reader<'_>) -> Result<Option<Self>> {
        Ok(Some(match (kind, r.version) {
            (0, 0..=3) => Self::RegisterBroker(RegisterBrokerRecord::read(r)?),
            (1, 0) => Self::UnregisterBroker(UnregisterBrokerRecord::read(r)?),
            (2, 0) => Self::Topic(TopicRecord::read(r)?),
            (3, 0..=2) => Self::Partition(PartitionRecord::read(r)?),
            (4, 0) => Self::Config(ConfigRecord::read(r)?),
            (5, 0..=2) => Self::PartitionChange(PartitionChangeRecord::read(r)?),
            (7, 0) => Self::FenceBroker(FenceBrokerRecord::read(r)?),
            (8, 0) => Self::UnfenceBroker(UnfenceBrokerRecord::read(r)?),
            (9, 0) => Self::RemoveTopic(RemoveTopicRecord::read(r)?),
            (11, 0) => Self::UserScramCredential(UserScramCredentialRecord::read(r)?),
            (12, 0) => Self::FeatureLevel(FeatureLevelRecord::read(r)?),
            (14, 0) => Self::ClientQuota(ClientQuotaRecord::read(r)?),
            (15, 0) => Self::ProducerIds(ProducerIdsRecord::read(r)?),
            (17, 0..=2) => Self::BrokerRegistrationChange(BrokerRegistrationChangeRecord::read(r)?),
            (20, 0) => Self::NoOp(NoOpRecord::read(r)?),
            (22, 0) => Self::RemoveUserScramCredential(RemoveUserScramCredentialRecord::read(r)?),
            (28, 0) => Self::ClearElr(ClearElrRecord::read(r)?),
            (10, 0) => Self::DelegationToken(DelegationTokenRecord::read(r)?),
            (18, 0) => Self::AccessControlEntry(AccessControlEntryRecord::read(r)?),
            (19, 0) => Self::RemoveAccessControlEntry(RemoveAccessControlEntryRecord::read(r)?),
            (26, 0) => Self::RemoveDelegationToken(RemoveDelegationTokenRecord::read(r)?),
            _ => return Ok(None),
        }))
    }

    /// Writes the record in its newest version.
    pub(super) fn write(&self, w: &mut Writer) {
        match self {
            Self::RegisterBroker(record) => record.write(begin(w, 0, 3)),
            Self::UnregisterBroker(record) => record.write(begin(w, 1, 0)),
            Self::Topic(record) => record.write(begin(w, 2, 0)),
            Self::Partition(record) => record.write(begin(w, 3, 2)),
            Self::Config(record) => record.write(begin(w, 4, 0)),
            Self::PartitionChange(record) => record.write(begin(w, 5, 2)),
            Self::FenceBroker(record) => record.write(begin(w, 7, 0)),
            Self::UnfenceBroker(record) => record.write(begin(w, 8, 0)),
            Self::RemoveTopic(record) => record.write(begin(w, 9, 0)),
            Self::UserScramCredential(record) => record.write(begin(w, 11, 0)),
            Self::FeatureLevel(record) => record.write(begin(w, 12, 0)),
            Self::ClientQuota(record) => record.write(begin(w, 14, 0)),
            Self::ProducerIds(record) => record.write(begin(w, 15, 0)),
            Self::BrokerRegistrationChange(record) => record.write(begin(w, 17, 2)),
            Self::NoOp(record) => record.write(begin(w, 20, 0)),
            Self::RemoveUserScramCredential(record) => record.write(begin(w, 22, 0)),
            Self::ClearElr(record) => record.write(begin(w, 28, 0)),
            Self::DelegationToken(record) => record.write(begin(w, 10, 0)),
            Self::AccessControlEntry(record) => record.write(begin(w, 18, 0)),
            Self::RemoveAccessControlEntry(record) => record.write(begin(w, 19, 0)),
            Self::RemoveDelegationToken(record) => record.write(begin(w, 26, 0)),
        }
    }
}

#[derive(PartialEq, Debug)]
pub struct BrokerEndpoint {
    pub name: String,
    pub host: String,
    pub port: u16,
    pub security_protocol: i16,
}

impl BrokerEndpoint {
    fn read(r: &mut Reader<'_>) -> Result<Self> {
        let fields = Self { name: r.str()?, host: r.str()?, port: r.u16()?, security_protocol: r.i16()? };
        r.end().map(|()| fields)
    }

    fn write(&self, w: &mut Writer) {
        w.str(&self.name);
        w.str(&self.host);
        w.u16(self.port);
        w.i16(self.security_protocol);
        w.end();
    }
}

#[derive(PartialEq, Debug)]
pub struct BrokerFeature {
    pub name: String,
    pub min_supported_version: i16,
    pub max_supported_version: i16,
}

impl BrokerFeature {
    fn read(r: &mut Reader<'_>) -> Result<Self> {
        let fields = Self { name: r.str()?, min_supported_version: r.i16()?, max_supported_version: r.i16()? };
        r.end().map(|()| fields)
    }

    fn write(&self, w: &mut Writer) {
        w.str(&self.name);
        w.i16(self.min_supported_version);
        w.i16(self.max_supported_version);
        w.end();
    }
}

#[derive(PartialEq, Debug)]
pub struct RegisterBrokerRecord {
    pub broker_id: i32,
    pub is_migrating_zk_broker: bool,
    pub incarnation_id: Uuid,
    pub broker_epoch: i64,
    pub end_points: Vec<BrokerEndpoint>,
    pub features: Vec<BrokerFeature>,
    pub rack: Option<String>,
    pub fenced: bool,
    pub in_controlled_shutdown: bool,
    pub log_dirs: Vec<Uuid>,
}

impl RegisterBrokerRecord {
    fn read(r: &mut Reader<'_>) -> Result<Self> {
        let fields = Self {
            broker_id: r.i32()?,
            is_migrating_zk_broker: if r.version >= 2 { r.bool()? } else { false },
            incarnation_id: r.uuid()?,
            broker_epoch: r.i64()?,
            end_points: r.array(BrokerEndpoint::read)?,
            features: r.array(BrokerFeature::read)?,
            rack: r.nullable()?,
            fenced: r.bool()?,
            in_controlled_shutdown: if r.version >= 1 { r.bool()? } else { false },
            log_dirs: r.clone().tagged(0, |r| r.array(Reader::uuid))?.unwrap_or_default(),
        };
        r.end().map(|()| fields)
    }

    fn write(&self, w: &mut Writer) {
        w.i32(self.broker_id);
        w.bool(self.is_migrating_zk_broker);
        w.uuid(self.incarnation_id);
        w.i64(self.broker_epoch);
        w.array(&self.end_points, BrokerEndpoint::write);
        w.array(&self.features, BrokerFeature::write);
        w.nullable(&self.rack);
        w.bool(self.fenced);
        w.bool(self.in_controlled_shutdown);
        w.end_with(&[(0, !self.log_dirs.is_empty(), &|w| w.array(&self.log_dirs, |each, w| w.uuid(*each)))]);
    }
}

#[derive(PartialEq, Debug)]
pub struct UnregisterBrokerRecord {
    pub broker_id: i32,
    pub broker_epoch: i64,
}

impl UnregisterBrokerRecord {
    fn read(r: &mut Reader<'_>) -> Result<Self> {
        let fields = Self { broker_id: r.i32()?, broker_epoch: r.i64()? };
        r.end().map(|()| fields)
    }

    fn write(&self, w: &mut Writer) {
        w.i32(self.broker_id);
        w.i64(self.broker_epoch);
        w.end();
    }
}

#[derive(PartialEq, Debug)]
pub struct TopicRecord {
    pub name: String,
    pub topic_id: Uuid,
}

impl TopicRecord {
    fn read(r: &mut Reader<'_>) -> Result<Self> {
        let fields = Self { name: r.str()?, topic_id: r.uuid()? };
        r.end().map(|()| fields)
    }

    fn write(&self, w: &mut Writer) {
        w.str(&self.name);
        w.uuid(self.topic_id);
        w.end();
    }
}

#[derive(PartialEq, Debug)]
pub struct PartitionRecord {
    pub partition_id: i32,
    pub topic_id: Uuid,
    pub replicas: Vec<i32>,
    pub isr: Vec<i32>,
    pub removing_replicas: Vec<i32>,
    pub adding_replicas: Vec<i32>,
    pub leader: i32,
    pub leader_recovery_state: i8,
    pub leader_epoch: i32,
    pub partition_epoch: i32,
    pub directories: Vec<Uuid>,
    pub eligible_leader_replicas: Option<Vec<i32>>,
    pub last_known_elr: Option<Vec<i32>>,
}

impl PartitionRecord {
    fn read(r: &mut Reader<'_>) -> Result<Self> {
        let fields = Self {
            partition_id: r.i32()?,
            topic_id: r.uuid()?,
            replicas: r.array(Reader::i32)?,
            isr: r.array(Reader::i32)?,
            removing_replicas: r.array(Reader::i32)?,
            adding_replicas: r.array(Reader::i32)?,
            leader: r.i32()?,
            leader_epoch: r.i32()?,
            partition_epoch: r.i32()?,
            directories: if r.version >= 1 { r.array(Reader::uuid)? } else { Default::default() },
            leader_recovery_state: r.clone().tagged(0, |r| r.i8())?.unwrap_or(0),
            eligible_leader_replicas: r.clone().tagged(1, |r| r.nullable_array(Reader::i32))?.flatten(),
            last_known_elr: r.clone().tagged(2, |r| r.nullable_array(Reader::i32))?.flatten(),
        };
        r.end().map(|()| fields)
    }

    fn write(&self, w: &mut Writer) {
        w.i32(self.partition_id);
        w.uuid(self.topic_id);
        w.array(&self.replicas, |each, w| w.i32(*each));
        w.array(&self.isr, |each, w| w.i32(*each));
        w.array(&self.removing_replicas, |each, w| w.i32(*each));
        w.array(&self.adding_replicas, |each, w| w.i32(*each));
        w.i32(self.leader);
        w.i32(self.leader_epoch);
        w.i32(self.partition_epoch);
        w.array(&self.directories, |each, w| w.uuid(*each));
        w.end_with(&[
            (0, self.leader_recovery_state != 0, &|w| w.i8(self.leader_recovery_state)),
            (1, self.eligible_leader_replicas.is_some(), &|w| {
                w.nullable_array(&self.eligible_leader_replicas, |each, w| w.i32(*each))
            }),
            (2, self.last_known_elr.is_some(), &|w| w.nullable_array(&self.last_known_elr, |each, w| w.i32(*each))),
        ]);
    }
}

#[derive(PartialEq, Debug)]
pub struct ConfigRecord {
    pub resource_type: i8,
    pub resource_name: String,
    pub name: String,
    pub value: Option<String>,
}

impl ConfigRecord {
    fn read(r: &mut Reader<'_>) -> Result<Self> {
        let fields = Self { resource_type: r.i8()?, resource_name: r.str()?, name: r.str()?, value: r.nullable()? };
        r.end().map(|()| fields)
    }

    fn write(&self, w: &mut Writer) {
        w.i8(self.resource_type);
        w.str(&self.resource_name);
        w.str(&self.name);
        w.nullable(&self.value);
        w.end();
    }
}

#[derive(PartialEq, Debug)]
pub struct PartitionChangeRecord {
    pub partition_id: i32,
    pub topic_id: Uuid,
    pub isr: Option<Vec<i32>>,
    pub leader: i32,
    pub replicas: Option<Vec<i32>>,
    pub removing_replicas: Option<Vec<i32>>,
    pub adding_replicas: Option<Vec<i32>>,
    pub leader_recovery_state: i8,
    pub directories: Option<Vec<Uuid>>,
    pub eligible_leader_replicas: Option<Vec<i32>>,
    pub last_known_elr: Option<Vec<i32>>,
}

impl PartitionChangeRecord {
    fn read(r: &mut Reader<'_>) -> Result<Self> {
        let fields = Self {
            partition_id: r.i32()?,
            topic_id: r.uuid()?,
            isr: r.clone().tagged(0, |r| r.nullable_array(Reader::i32))?.flatten(),
            leader: r.clone().tagged(1, |r| r.i32())?.unwrap_or(-2),
            replicas: r.clone().tagged(2, |r| r.nullable_array(Reader::i32))?.flatten(),
            removing_replicas: r.clone().tagged(3, |r| r.nullable_array(Reader::i32))?.flatten(),
            adding_replicas: r.clone().tagged(4, |r| r.nullable_array(Reader::i32))?.flatten(),
            leader_recovery_state: r.clone().tagged(5, |r| r.i8())?.unwrap_or(-1),
            directories: r.clone().tagged(8, |r| r.nullable_array(Reader::uuid))?.flatten(),
            eligible_leader_replicas: r.clone().tagged(6, |r| r.nullable_array(Reader::i32))?.flatten(),
            last_known_elr: r.clone().tagged(7, |r| r.nullable_array(Reader::i32))?.flatten(),
        };
        r.end().map(|()| fields)
    }

    fn write(&self, w: &mut Writer) {
        w.i32(self.partition_id);
        w.uuid(self.topic_id);
        w.end_with(&[
            (0, self.isr.is_some(), &|w| w.nullable_array(&self.isr, |each, w| w.i32(*each))),
            (1, self.leader != -2, &|w| w.i32(self.leader)),
            (2, self.replicas.is_some(), &|w| w.nullable_array(&self.replicas, |each, w| w.i32(*each))),
            (3, self.removing_replicas.is_some(), &|w| {
                w.nullable_array(&self.removing_replicas, |each, w| w.i32(*each))
            }),
            (4, self.adding_replicas.is_some(), &|w| w.nullable_array(&self.adding_replicas, |each, w| w.i32(*each))),
            (5, self.leader_recovery_state != -1, &|w| w.i8(self.leader_recovery_state)),
            (6, self.eligible_leader_replicas.is_some(), &|w| {
                w.nullable_array(&self.eligible_leader_replicas, |each, w| w.i32(*each))
            }),
            (7, self.last_known_elr.is_some(), &|w| w.nullable_array(&self.last_known_elr, |each, w| w.i32(*each))),
            (8, self.directories.is_some(), &|w| w.nullable_array(&self.directories, |each, w| w.uuid(*each))),
        ]);
    }
}

#[derive(PartialEq, Debug)]
pub struct FenceBrokerRecord {
    pub id: i32,
    pub epoch: i64,
}

impl FenceBrokerRecord {
    fn read(r: &mut Reader<'_>) -> Result<Self> {
        let fields = Self { id: r.i32()?, epoch: r.i64()? };
        r.end().map(|()| fields)
    }

    fn write(&self, w: &mut Writer) {
        w.i32(self.id);
        w.i64(self.epoch);
        w.end();
    }
}

#[derive(PartialEq, Debug)]
pub struct UnfenceBrokerRecord {
    pub id: i32,
    pub epoch: i64,
}

impl UnfenceBrokerRecord {
    fn read(r: &mut Reader<'_>) -> Result<Self> {
        let fields = Self { id: r.i32()?, epoch: r.i64()? };
        r.end().map(|()| fields)
    }

    fn write(&self, w: &mut Writer) {
        w.i32(self.id);
        w.i64(self.epoch);
        w.end();
    }
}

#[derive(PartialEq, Debug)]
pub struct RemoveTopicRecord {
    pub topic_id: Uuid,
}

impl RemoveTopicRecord {
    fn read(r: &mut Reader<'_>) -> Result<Self> {
        let fields = Self { topic_id: r.uuid()? };
        r.end().map(|()| fields)
    }

    fn write(&self, w: &mut Writer) {
        w.uuid(self.topic_id);
        w.end();
    }
}

#[derive(PartialEq, Debug)]
pub struct UserScramCredentialRecord {
    pub name: String,
    pub mechanism: i8,
    pub salt: Bytes,
    pub stored_key: Bytes,
    pub server_key: Bytes,
    pub iterations: i32,
}

impl UserScramCredentialRecord {
    fn read(r: &mut Reader<'_>) -> Result<Self> {
        let fields = Self {
            name: r.str()?,
            mechanism: r.i8()?,
            salt: r.bytes()?,
            stored_key: r.bytes()?,
            server_key: r.bytes()?,
            iterations: r.i32()?,
        };
        r.end().map(|()| fields)
    }

    fn write(&self, w: &mut Writer) {
        w.str(&self.name);
        w.i8(self.mechanism);
        w.bytes(&self.salt);
        w.bytes(&self.stored_key);
        w.bytes(&self.server_key);
        w.i32(self.iterations);
        w.end();
    }
}

#[derive(PartialEq, Debug)]
pub struct FeatureLevelRecord {
    pub name: String,
    pub feature_level: i16,
}

impl FeatureLevelRecord {
    fn read(r: &mut Reader<'_>) -> Result<Self> {
        let fields = Self { name: r.str()?, feature_level: r.i16()? };
        r.end().map(|()| fields)
    }

    fn write(&self, w: &mut Writer) {
        w.str(&self.name);
        w.i16(self.feature_level);
        w.end();
    }
}

#[derive(PartialEq, Debug)]
pub struct EntityData {
    pub entity_type: String,
    pub entity_name: Option<String>,
}

impl EntityData {
    fn read(r: &mut Reader<'_>) -> Result<Self> {
        let fields = Self { entity_type: r.str()?, entity_name: r.nullable()? };
        r.end().map(|()| fields)
    }

    fn write(&self, w: &mut Writer) {
        w.str(&self.entity_type);
        w.nullable(&self.entity_name);
        w.end();
    }
}

#[derive(PartialEq, Debug)]
pub struct ClientQuotaRecord {
    pub entity: Vec<EntityData>,
    pub key: String,
    pub value: f64,
    pub remove: bool,
}

impl ClientQuotaRecord {
    fn read(r: &mut Reader<'_>) -> Result<Self> {
        let fields = Self { entity: r.array(EntityData::read)?, key: r.str()?, value: r.f64()?, remove: r.bool()? };
        r.end().map(|()| fields)
    }

    fn write(&self, w: &mut Writer) {
        w.array(&self.entity, EntityData::write);
        w.str(&self.key);
        w.f64(self.value);
        w.bool(self.remove);
        w.end();
    }
}

#[derive(PartialEq, Debug)]
pub struct ProducerIdsRecord {
    pub broker_id: i32,
    pub broker_epoch: i64,
    pub next_producer_id: i64,
}

impl ProducerIdsRecord {
    fn read(r: &mut Reader<'_>) -> Result<Self> {
        let fields = Self { broker_id: r.i32()?, broker_epoch: r.i64()?, next_producer_id: r.i64()? };
        r.end().map(|()| fields)
    }

    fn write(&self, w: &mut Writer) {
        w.i32(self.broker_id);
        w.i64(self.broker_epoch);
        w.i64(self.next_producer_id);
        w.end();
    }
}

#[derive(PartialEq, Debug)]
pub struct BrokerRegistrationChangeRecord {
    pub broker_id: i32,
    pub broker_epoch: i64,
    pub fenced: i8,
    pub in_controlled_shutdown: i8,
    pub log_dirs: Vec<Uuid>,
}

impl BrokerRegistrationChangeRecord {
    fn read(r: &mut Reader<'_>) -> Result<Self> {
        let fields = Self {
            broker_id: r.i32()?,
            broker_epoch: r.i64()?,
            fenced: r.clone().tagged(0, |r| r.i8())?.unwrap_or(0),
            in_controlled_shutdown: r.clone().tagged(1, |r| r.i8())?.unwrap_or(0),
            log_dirs: r.clone().tagged(2, |r| r.array(Reader::uuid))?.unwrap_or_default(),
        };
        r.end().map(|()| fields)
    }

    fn write(&self, w: &mut Writer) {
        w.i32(self.broker_id);
        w.i64(self.broker_epoch);
        w.end_with(&[
            (0, self.fenced != 0, &|w| w.i8(self.fenced)),
            (1, self.in_controlled_shutdown != 0, &|w| w.i8(self.in_controlled_shutdown)),
            (2, !self.log_dirs.is_empty(), &|w| w.array(&self.log_dirs, |each, w| w.uuid(*each))),
        ]);
    }
}

#[derive(PartialEq, Debug)]
pub struct NoOpRecord {
    pub json_record: Bytes,
    pub snapshot_state: Bytes,
}

impl NoOpRecord {
    fn read(r: &mut Reader<'_>) -> Result<Self> {
        let fields = Self {
            json_record: r.clone().tagged(10000, |r| r.bytes())?.unwrap_or_default(),
            snapshot_state: r.clone().tagged(10001, |r| r.bytes())?.unwrap_or_default(),
        };
        r.end().map(|()| fields)
    }

    fn write(&self, w: &mut Writer) {
        w.end_with(&[
            (10000, !self.json_record.is_empty(), &|w| w.bytes(&self.json_record)),
            (10001, !self.snapshot_state.is_empty(), &|w| w.bytes(&self.snapshot_state)),
        ]);
    }
}

#[derive(PartialEq, Debug)]
pub struct RemoveUserScramCredentialRecord {
    pub name: String,
    pub mechanism: i8,
}

impl RemoveUserScramCredentialRecord {
    fn read(r: &mut Reader<'_>) -> Result<Self> {
        let fields = Self { name: r.str()?, mechanism: r.i8()? };
        r.end().map(|()| fields)
    }

    fn write(&self, w: &mut Writer) {
        w.str(&self.name);
        w.i8(self.mechanism);
        w.end();
    }
}

#[derive(PartialEq, Debug)]
pub struct ClearElrRecord {
    pub topic_name: String,
}

impl ClearElrRecord {
    fn read(r: &mut Reader<'_>) -> Result<Self> {
        let fields = Self { topic_name: r.str()? };
        r.end().map(|()| fields)
    }

    fn write(&self, w: &mut Writer) {
        w.str(&self.topic_name);
        w.end();
    }
}

#[derive(PartialEq, Debug)]
pub struct DelegationTokenRecord {
    pub owner: String,
    pub requester: String,
    pub renewers: Vec<String>,
    pub issue_timestamp: i64,
    pub max_timestamp: i64,
    pub expiration_timestamp: i64,
    pub token_id: String,
}

impl DelegationTokenRecord {
    fn read(r: &mut Reader<'_>) -> Result<Self> {
        let fields = Self {
            owner: r.str()?,
            requester: r.str()?,
            renewers: r.array(Reader::str)?,
            issue_timestamp: r.i64()?,
            max_timestamp: r.i64()?,
            expiration_timestamp: r.i64()?,
            token_id: r.str()?,
        };
        r.end().map(|()| fields)
    }

    fn write(&self, w: &mut Writer) {
        w.str(&self.owner);
        w.str(&self.requester);
        w.array(&self.renewers, |each, w| w.str(each));
        w.i64(self.issue_timestamp);
        w.i64(self.max_timestamp);
        w.i64(self.expiration_timestamp);
        w.str(&self.token_id);
        w.end();
    }
}

#[derive(PartialEq, Debug)]
pub struct AccessControlEntryRecord {
    pub id: Uuid,
    pub resource_type: i8,
    pub resource_name: String,
    pub pattern_type: i8,
    pub principal: String,
    pub host: String,
    pub operation: i8,
    pub permission_type: i8,
}

impl AccessControlEntryRecord {
    fn read(r: &mut Reader<'_>) -> Result<Self> {
        let fields = Self {
            id: r.uuid()?,
            resource_type: r.i8()?,
            resource_name: r.str()?,
            pattern_type: r.i8()?,
            principal: r.str()?,
            host: r.str()?,
            operation: r.i8()?,
            permission_type: r.i8()?,
        };
        r.end().map(|()| fields)
    }

    fn write(&self, w: &mut Writer) {
        w.uuid(self.id);
        w.i8(self.resource_type);
        w.str(&self.resource_name);
        w.i8(self.pattern_type);
        w.str(&self.principal);
        w.str(&self.host);
        w.i8(self.operation);
        w.i8(self.permission_type);
        w.end();
    }
}

#[derive(PartialEq, Debug)]
pub struct RemoveAccessControlEntryRecord {
    pub id: Uuid,
}

impl RemoveAccessControlEntryRecord {
    fn read(r: &mut Reader<'_>) -> Result<Self> {
        let fields = Self { id: r.uuid()? };
        r.end().map(|()| fields)
    }

    fn write(&self, w: &mut Writer) {
        w.uuid(self.id);
        w.end();
    }
}

#[derive(PartialEq, Debug)]
pub struct RemoveDelegationTokenRecord {
    pub token_id: String,
}

impl RemoveDelegationTokenRecord {
    fn read(r: &mut Reader<'_>) -> Result<Self> {
        let fields = Self { token_id: r.str()? };
        r.end().map(|()| fields)
    }

    fn write(&self, w: &mut Writer) {
        w.str(&self.token_id);
        w.end();
    }
}
