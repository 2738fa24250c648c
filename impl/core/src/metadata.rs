//! The metadata log's records, and the metadata that a partition receives.

use std::collections::BTreeMap;
use std::sync::Arc;

use bellwether_trace::{IntoMap as _, NodeId, PartitionState, TopicId};
use bytes::Bytes;
use serde::{Deserialize, Deserializer, Serialize, Serializer, de::Error as _};

use crate::{Acl, DelegationToken, QuotaEntity, ScramKeys};

/// A broker's addresses by listener name. Clients get the address of the listener that they connected to.
pub type Endpoints = BTreeMap<String, Endpoint>;

/// The advertised address of a listener.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Endpoint {
    /// A host name or an IP address.
    pub host: String,
    /// The port.
    pub port: u16,
    /// Kafka's id of the listener's `SecurityProtocol`. Only a broker's registration has one, and the records of older
    /// releases say PLAINTEXT for every listener. So nodes connect by their own `listener.security.protocol.map`.
    #[serde(default, skip_serializing_if = "is_plaintext")]
    pub security_protocol: i16,
}

/// The id of `SecurityProtocol.PLAINTEXT`.
const PLAINTEXT: i16 = 0;

fn is_plaintext(security_protocol: &i16) -> bool {
    *security_protocol == PLAINTEXT
}

impl Endpoint {
    /// An address whose protocol is PLAINTEXT, or is not recorded, like a voter's.
    pub fn new(host: String, port: u16) -> Endpoint {
        Endpoint { host, port, security_protocol: PLAINTEXT }
    }
}

/// A record of `__cluster_metadata`. Its offset in that log defines broker epochs and orders all metadata.
///
/// The log holds it in Kafka's schemas, which [`crate::MetadataImage::replay`] reads.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(tag = "type", rename_all = "kebab-case")]
pub enum MetadataRecord {
    /// The cluster's id, in the first batch of a new cluster.
    Cluster {
        /// In Kafka's form: usually 22 characters of base64.
        id: String,
    },
    /// A new incarnation of a broker, fenced. Its broker epoch is this record's offset.
    RegisterBroker {
        /// The broker.
        broker: NodeId,
        /// The process's random id (KIP-631), which distinguishes a retry from a restart.
        #[serde(with = "as_id")]
        incarnation: u128,
        /// The addresses for clients and other brokers.
        listeners: Endpoints,
        /// Its rack (broker.rack), if it has one.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        rack: Option<String>,
    },
    /// The broker's session ended.
    FenceBroker {
        /// The broker.
        broker: NodeId,
    },
    /// The broker is caught up and alive.
    UnfenceBroker {
        /// The broker.
        broker: NodeId,
    },
    /// The broker is shutting down, and gives up its leaderships and places in ISRs (KIP-841).
    ControlledShutdown {
        /// The broker.
        broker: NodeId,
    },
    /// The broker is removed from the cluster until it registers again.
    UnregisterBroker {
        /// The broker.
        broker: NodeId,
    },
    /// A feature's level has changed.
    Feature {
        /// Kafka's name for it.
        name: String,
        /// The level, 0 for off.
        level: i16,
    },
    /// A topic.
    Topic {
        /// Its name.
        name: String,
        /// Its id.
        #[serde(with = "as_id")]
        id: TopicId,
        /// The topic's own configurations, under Kafka's names.
        configs: BTreeMap<String, String>,
    },
    /// Changed configurations of a topic.
    TopicConfigs {
        /// The topic's id.
        #[serde(with = "as_id")]
        id: TopicId,
        /// The changed values, under Kafka's names; null for unset ones. If empty, the cluster-wide defaults have
        /// changed in a way that affects the topic's partitions.
        configs: BTreeMap<String, Option<String>>,
    },
    /// Changed configurations of a resource other than a topic.
    Configs {
        /// The resource.
        resource: ConfigResource,
        /// The changed values, under Kafka's names; null for unset ones.
        configs: BTreeMap<String, Option<String>>,
    },
    /// A topic is deleted with all of its partitions.
    RemoveTopic {
        /// Its id.
        #[serde(with = "as_id")]
        id: TopicId,
    },
    /// The whole state of a new or changed partition.
    Partition {
        /// The topic's id.
        #[serde(with = "as_id")]
        topic: TopicId,
        /// The partition's index.
        partition: i32,
        /// Its assignment, leader, ISR, ELR and epochs.
        state: PartitionState,
    },
    /// Producer ids below this have been handed out.
    ProducerIds {
        /// The next id.
        next: i64,
    },
    /// A user's SCRAM credential. [`ConfigResource::User`] has its iterations as a configuration. Unsetting that
    /// configuration removes the credential.
    Credential {
        /// The user's name.
        user: String,
        /// The mechanism's name, such as `SCRAM-SHA-256`.
        mechanism: String,
        /// What is kept of the password.
        keys: ScramKeys,
    },
    /// A new ACL.
    Acl {
        /// The id by which it is deleted.
        #[serde(with = "as_id")]
        id: u128,
        /// What it allows or denies.
        acl: Acl,
    },
    /// An ACL is deleted.
    RemoveAcl {
        /// Its id.
        #[serde(with = "as_id")]
        id: u128,
    },
    /// A new or renewed delegation token.
    Token {
        /// The whole token, which replaces one with the same id.
        token: DelegationToken,
    },
    /// A delegation token is deleted.
    RemoveToken {
        /// Its id.
        id: String,
    },
}

/// The older form of a registration, with a single listener.
#[derive(Deserialize)]
#[serde(tag = "type", rename_all = "kebab-case")]
enum OneListener {
    RegisterBroker {
        broker: NodeId,
        #[serde(with = "as_id")]
        incarnation: u128,
        #[serde(flatten)]
        address: Endpoint,
        #[serde(default)]
        rack: Option<String>,
    },
}

impl From<OneListener> for MetadataRecord {
    fn from(OneListener::RegisterBroker { broker, incarnation, address, rack }: OneListener) -> MetadataRecord {
        let listeners = [("PLAINTEXT".to_owned(), address)].into_map();
        MetadataRecord::RegisterBroker { broker, incarnation, listeners, rack }
    }
}

/// Resources with configurations, besides topics (`ConfigResource`).
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum ConfigResource {
    /// A group, whether or not it exists.
    Group(String),
    /// One broker (KIP-226).
    Broker(NodeId),
    /// All brokers: the defaults for each broker's own values.
    Brokers,
    /// A client metrics subscription (KIP-714).
    ClientMetrics(String),
    /// The entity of a client quota (KIP-546).
    Quota(QuotaEntity),
    /// A user with SCRAM credentials (KIP-554).
    User(String),
}

/// 128-bit ids, written like Kafka's `Uuid`s: 22 characters of URL-safe base64. JSON numbers are limited to 64 bits.
mod as_id {
    use super::*;

    /// A type that is written as an id.
    pub trait Id: Copy {
        /// Its bits.
        fn bits(self) -> u128;
        /// From its bits.
        fn of(bits: u128) -> Self;
    }

    impl Id for u128 {
        fn bits(self) -> u128 {
            self
        }
        fn of(bits: u128) -> u128 {
            bits
        }
    }

    impl Id for TopicId {
        fn bits(self) -> u128 {
            self.0
        }
        fn of(bits: u128) -> TopicId {
            TopicId(bits)
        }
    }

    pub fn serialize<I: Id, S: Serializer>(id: &I, s: S) -> Result<S::Ok, S::Error> {
        s.collect_str(&TopicId(id.bits()))
    }

    pub fn deserialize<'de, I: Id, D: Deserializer<'de>>(d: D) -> Result<I, D::Error> {
        let id: TopicId = String::deserialize(d)?.parse().map_err(D::Error::custom)?;
        Ok(I::of(id.0))
    }
}

/// A record of the metadata log in an unknown format.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct MalformedRecord(pub String);

impl std::fmt::Display for MalformedRecord {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "not a metadata record: {}", self.0)
    }
}

impl std::error::Error for MalformedRecord {}

impl MetadataRecord {
    /// The record as a JSON object whose `type` is the variant's name: its value in a log of format 1.
    pub fn encode(&self) -> Bytes {
        // Only strings, numbers and maps with string keys, which JSON can always represent.
        serde_json::to_vec(self).map(Bytes::from).unwrap_or_default()
    }

    /// Reads what [`MetadataRecord::encode`] wrote.
    pub fn decode(value: &[u8]) -> Result<MetadataRecord, MalformedRecord> {
        let record = serde_json::from_slice(value);
        let record =
            record.or_else(|why| serde_json::from_slice::<OneListener>(value).map(Into::into).map_err(|_| why));
        match record.map_err(|e| MalformedRecord(e.to_string()))? {
            MetadataRecord::Partition { state, .. } if state.replicas.is_empty() => {
                Err(MalformedRecord("a partition without replicas".to_owned()))
            }
            record => Ok(record),
        }
    }
}

/// The outcome of an accepted AlterPartition request.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct AcceptedIsr {
    /// The committed ISR, ascending.
    pub isr: Vec<NodeId>,
    /// The leader epoch: unchanged, unless the request completed a reassignment that removes a replica. In that case
    /// the leader waits for the metadata.
    pub leader_epoch: i32,
    /// The partition epoch, one more than the request's.
    pub partition_epoch: i32,
}

/// The information about a broker that replicas need.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct BrokerStatus {
    /// The offset of its registration.
    pub broker_epoch: i64,
    /// Whether it is fenced.
    pub fenced: bool,
    /// Whether it is in controlled shutdown.
    pub shutting_down: bool,
}

impl BrokerStatus {
    /// Whether it may join an ISR.
    pub fn active(&self) -> bool {
        !self.fenced && !self.shutting_down
    }
}

/// The metadata that a partition receives after a change that affects it: the state at one offset of the metadata log.
#[derive(Clone, Debug)]
pub struct PartitionDelta {
    /// The offset of the last applied record.
    pub metadata_offset: i64,
    /// The partition's state at that offset, with its assignment.
    pub state: PartitionState,
    /// min.insync.replicas.
    pub min_isr: i32,
    /// All registered brokers at that offset.
    pub brokers: Arc<BTreeMap<NodeId, BrokerStatus>>,
}

#[cfg(test)]
pub(crate) mod tests {
    use super::*;
    use proptest::prelude::*;

    fn resource() -> impl Strategy<Value = ConfigResource> {
        prop_oneof![
            any::<String>().prop_map(ConfigResource::Group),
            any::<NodeId>().prop_map(ConfigResource::Broker),
            Just(ConfigResource::Brokers),
            any::<String>().prop_map(ConfigResource::ClientMetrics),
            any::<QuotaEntity>().prop_map(ConfigResource::Quota),
            any::<String>().prop_map(ConfigResource::User),
        ]
    }

    pub(crate) fn record() -> impl Strategy<Value = MetadataRecord> {
        let (epochs, nodes) = (any::<(i32, i32)>(), any::<(Vec<NodeId>, Vec<NodeId>)>());
        let replicas = (prop::collection::vec(any::<NodeId>(), 1..5), any::<(Vec<NodeId>, Vec<NodeId>)>());
        let state = (any::<Option<NodeId>>(), epochs, nodes, any::<Option<NodeId>>(), replicas).prop_map(
            |(
                leader,
                (leader_epoch, partition_epoch),
                (isr, elr),
                last_known_leader,
                (replicas, (adding, removing)),
            )| PartitionState {
                replicas,
                adding,
                removing,
                leader,
                leader_epoch,
                isr,
                partition_epoch,
                elr,
                last_known_leader,
            },
        );
        prop_oneof![
            any::<(NodeId, u128, BTreeMap<String, (String, u16, i16)>, Option<String>)>().prop_map(
                |(broker, incarnation, listeners, rack)| {
                    let listeners = listeners.into_iter().map(|(name, (host, port, security_protocol))| {
                        (name, Endpoint { host, port, security_protocol })
                    });
                    MetadataRecord::RegisterBroker { broker, incarnation, listeners: listeners.collect(), rack }
                }
            ),
            any::<String>().prop_map(|id| MetadataRecord::Cluster { id }),
            any::<NodeId>().prop_map(|broker| MetadataRecord::FenceBroker { broker }),
            any::<NodeId>().prop_map(|broker| MetadataRecord::UnfenceBroker { broker }),
            any::<NodeId>().prop_map(|broker| MetadataRecord::ControlledShutdown { broker }),
            any::<NodeId>().prop_map(|broker| MetadataRecord::UnregisterBroker { broker }),
            any::<(String, i16)>().prop_map(|(name, level)| MetadataRecord::Feature { name, level }),
            any::<(u128, BTreeMap<String, Option<String>>)>()
                .prop_map(|(id, configs)| MetadataRecord::TopicConfigs { id: TopicId(id), configs }),
            (resource(), any::<BTreeMap<String, Option<String>>>())
                .prop_map(|(resource, configs)| MetadataRecord::Configs { resource, configs }),
            any::<(String, u128, BTreeMap<String, String>)>().prop_map(|(name, id, configs)| MetadataRecord::Topic {
                name,
                id: TopicId(id),
                configs
            }),
            (any::<(u128, i32)>(), state).prop_map(|((topic, partition), state)| {
                MetadataRecord::Partition { topic: TopicId(topic), partition, state }
            }),
            any::<u128>().prop_map(|id| MetadataRecord::RemoveTopic { id: TopicId(id) }),
            any::<i64>().prop_map(|next| MetadataRecord::ProducerIds { next }),
        ]
    }

    proptest! {
        #[test]
        fn records_round_trip(record in record()) {
            prop_assert_eq!(MetadataRecord::decode(&record.encode()), Ok(record));
        }

        #[test]
        fn arbitrary_bytes_decode_or_return_an_error(bytes: Vec<u8>) {
            let _ = MetadataRecord::decode(&bytes);
        }
    }

    #[test]
    fn unknown_records_are_refused() {
        assert!(MetadataRecord::decode(br#"{"type":"feature-level","name":"metadata.version"}"#).is_err());
        assert!(MetadataRecord::decode(br#"{"type":"fence-broker","broker":1"#).is_err());
        let unassigned =
            MetadataRecord::Partition { topic: TopicId(1), partition: 0, state: PartitionState::default() };
        assert!(MetadataRecord::decode(&unassigned.encode()).is_err());
    }

    #[test]
    fn registrations_with_one_listener_and_no_rack_can_be_read() {
        let id = TopicId(7).to_string();
        let text = format!(r#"{{"type":"register-broker","broker":1,"incarnation":"{id}","host":"h","port":9}}"#);
        let listeners = [("PLAINTEXT".to_owned(), Endpoint::new("h".into(), 9))].into_map();
        let record = MetadataRecord::RegisterBroker { broker: 1, incarnation: 7, listeners, rack: None };
        assert_eq!(MetadataRecord::decode(text.as_bytes()), Ok(record));
    }

    /// Written by a broker version without records for features, quotas and users.
    #[test]
    fn records_of_older_versions_keep_their_meaning() {
        for text in [
            r#"{"type":"cluster","id":"uYXPdA6USiaTlv1rSy06tQ"}"#,
            r#"{"type":"register-broker","broker":1,"incarnation":"NeooMsetT0iY-4hcIB4Fcg","listeners":{"PLAINTEXT":{"host":"127.0.0.1","port":21700}}}"#,
            r#"{"type":"unfence-broker","broker":1}"#,
            r#"{"type":"topic","name":"t","id":"jPY7TlQVQoW16wdHX7xDiA","configs":{}}"#,
            r#"{"type":"partition","topic":"jPY7TlQVQoW16wdHX7xDiA","partition":0,"state":{"leader":3,"leader_epoch":0,"isr":[1,2,3],"partition_epoch":0,"replicas":[3,1,2]}}"#,
            r#"{"type":"topic-configs","id":"jPY7TlQVQoW16wdHX7xDiA","configs":{"retention.ms":"99999999"}}"#,
            r#"{"type":"configs","resource":{"broker":1},"configs":{"log.cleaner.threads":"2"}}"#,
            r#"{"type":"producer-ids","next":1000}"#,
            r#"{"type":"controlled-shutdown","broker":2}"#,
            r#"{"type":"fence-broker","broker":1}"#,
        ] {
            let record = MetadataRecord::decode(text.as_bytes()).unwrap();
            assert_eq!(String::from_utf8_lossy(&record.encode()), text);
        }
    }
}
