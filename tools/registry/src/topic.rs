//! Creates, reads and appends to the one partition that holds the registry's state.
//!
//! Registries elect no writer. Each appends on the condition that the log still ends where it has stopped reading, and
//! the broker's check for duplicates enforces that condition (`specs/decisions/0023-the-schema-registry.md`).

use std::sync::Arc;
use std::time::Duration;

use bellwether_client::request::{self, Addressed, Call, text, topic_name};
use bellwether_client::{EARLIEST, Position, error_name};
use bellwether_env::time;
use bellwether_trace::NodeId;
use bellwether_wire::compression::MAX_DECOMPRESSED;
use bellwether_wire::messages::create_topics_request::{CreatableTopic, CreatableTopicConfig};
use bellwether_wire::messages::describe_configs_request::DescribeConfigsResource;
use bellwether_wire::messages::incremental_alter_configs_request::{AlterConfigsResource, AlterableConfig};
use bellwether_wire::messages::produce_request::{PartitionProduceData, TopicProduceData};
use bellwether_wire::messages::{
    CreateTopicsRequest, DescribeConfigsRequest, DescribeLogDirsRequest, IncrementalAlterConfigsRequest, ProduceRequest,
};
use bellwether_wire::{ApiKey, BatchError, ResponseError, Uuid, batch};
use parking_lot::Mutex;

use crate::cluster::Cluster;
use crate::record::Encoded;

const POLICY: &str = "cleanup.policy";
/// A schema grows when it is written as a JSON string.
const CONFIGS: [(&str, &str); 2] = [(POLICY, "compact"), ("max.message.bytes", "8388608")];
const FETCH_BYTES: i32 = 1 << 20;
/// The timeout of a request that a broker serves by itself.
const QUICK: Duration = Duration::from_secs(2);
/// The timeout of a request that needs other nodes.
const SLOW_MS: u16 = 5000;
/// What our broker calls its log directory if it has none, without and with a control address.
const IN_MEMORY: [&str; 2] = ["memory", "/memory"];
/// `ConfigResource.Type.TOPIC`.
const TOPIC_RESOURCE: i8 = 2;

pub(crate) struct Topic {
    cluster: Arc<dyn Cluster>,
    name: String,
    /// Forgotten after any failure.
    leader: Mutex<Option<Leader>>,
    /// The id of the topic that is known to be compacted.
    compacted: Mutex<Option<Uuid>>,
    pub(crate) cluster_id: Mutex<String>,
}

#[derive(Clone, Copy)]
struct Leader {
    topic_id: Uuid,
    node: NodeId,
    epoch: i32,
}

/// How far the topic has been read.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) struct Cursor {
    topic_id: Uuid,
    position: Position,
}

/// The result of reading to the end of the topic.
pub(crate) struct Read {
    /// What was read before is void: the topic was deleted, or has lost records.
    pub(crate) is_from_start: bool,
    pub(crate) records: Vec<batch::Record>,
    /// `None` if the topic does not exist.
    pub(crate) end: Option<Cursor>,
}

pub(crate) struct Failure {
    pub(crate) reason: String,
    pub(crate) is_retriable: bool,
}

impl Cursor {
    pub(crate) fn is_at_start(&self) -> bool {
        self.position.offset == 0
    }

    /// The producer id of whoever appends here. Kafka counts its own ids up from 0, and never gets near these.
    fn producer_id(&self) -> i64 {
        const FIRST: i64 = 1 << 62;
        FIRST | (self.topic_id.as_u128() as i64).wrapping_add(self.position.offset) & (FIRST - 1)
    }
}

impl Topic {
    pub(crate) fn new(cluster: Arc<dyn Cluster>, name: &str) -> Topic {
        Topic {
            cluster,
            name: name.to_owned(),
            leader: Mutex::default(),
            compacted: Mutex::default(),
            cluster_id: Mutex::default(),
        }
    }

    /// Creates the topic, with fewer replicas if the cluster is too small. Only for a topic that is missing or empty.
    /// Returns false if somebody else was quicker.
    pub(crate) async fn create(&self, mut replicas: i16) -> Result<bool, Failure> {
        let config =
            |(name, value)| CreatableTopicConfig::default().with_name(text(name)).with_value(Some(text(value)));
        let topic = CreatableTopic::default().with_name(topic_name(&self.name)).with_num_partitions(1);
        loop {
            let topic = topic.clone().with_replication_factor(replicas).with_configs(CONFIGS.map(config).into());
            let request = CreateTopicsRequest::default().with_topics(vec![topic]).with_timeout_ms(SLOW_MS.into());
            let code = self.only(self.ask(None, request).await?.topics)?.error_code;
            match ResponseError::try_from_code(code) {
                Some(ResponseError::InvalidReplicationFactor) if replicas > 1 => replicas -= 1,
                Some(ResponseError::InvalidReplicationFactor) => return Err(self.failed("no broker is up".into())),
                Some(ResponseError::TopicAlreadyExists) => return Ok(false),
                _ => return self.check(code).map(|()| true),
            }
        }
    }

    /// Fails unless the topic is compacted, because retention would delete the schemas. Asks only once for each topic.
    pub(crate) async fn ensure_compaction(&self, end: Cursor) -> Result<(), Failure> {
        if *self.compacted.lock() == Some(end.topic_id) {
            return Ok(());
        }
        // An operator who has created the topic may not have allowed us to configure it.
        let is_configured = end.is_at_start()
            && match self.configure().await {
                Err(failure) if failure.is_retriable => return Err(failure),
                outcome => outcome.is_ok(),
            };
        if !is_configured && self.cleanup_policy().await? != "compact" {
            let why = "retention would delete its schemas: set its cleanup.policy to compact";
            return Err(Failure { is_retriable: false, ..self.failed(why.into()) });
        }
        self.note_compaction(end);
        Ok(())
    }

    /// Remembers that the topic is compacted.
    pub(crate) fn note_compaction(&self, end: Cursor) {
        *self.compacted.lock() = Some(end.topic_id);
    }

    async fn cleanup_policy(&self) -> Result<String, Failure> {
        let topic = DescribeConfigsResource::default().with_resource_type(TOPIC_RESOURCE);
        let topic = topic.with_resource_name(text(&self.name)).with_configuration_keys(Some(vec![text(POLICY)]));
        let response = self.ask(None, DescribeConfigsRequest::default().with_resources(vec![topic])).await?;
        let described = self.only(response.results)?;
        self.check(described.error_code).map_err(|failure| Failure {
            reason: format!("{}, so its {POLICY} is unknown: allow DescribeConfigs", failure.reason),
            ..failure
        })?;
        let policy = self.only(described.configs.into_iter().filter(|config| config.name.as_str() == POLICY))?;
        Ok(policy.value.unwrap_or_default().to_string())
    }

    /// Gives our configuration to an empty topic that we have not created. A consumer may have caused its creation.
    async fn configure(&self) -> Result<(), Failure> {
        let config = |(name, value)| AlterableConfig::default().with_name(text(name)).with_value(Some(text(value)));
        let topic = AlterConfigsResource::default().with_resource_type(TOPIC_RESOURCE);
        let topic = topic.with_resource_name(text(&self.name)).with_configs(CONFIGS.map(config).into());
        let response = self.ask(None, IncrementalAlterConfigsRequest::default().with_resources(vec![topic])).await?;
        self.check(self.only(response.responses)?.error_code)
    }

    /// Whether the cluster is a Bellwether that keeps its records in memory.
    pub(crate) async fn is_in_memory(&self) -> Result<bool, Failure> {
        let response = self.ask(None, DescribeLogDirsRequest::default().with_topics(Some(Vec::new()))).await?;
        Ok(response.results.iter().any(|result| IN_MEMORY.contains(&result.log_dir.as_str())))
    }

    /// Reads from a cursor, or from the start, up to the high watermark.
    pub(crate) async fn read(&self, from: Option<Cursor>) -> Result<Read, Failure> {
        let Some(leader) = self.leader().await? else {
            return Ok(Read { is_from_start: true, records: Vec::new(), end: None });
        };
        if let Some(from) = from.filter(|from| from.topic_id == leader.topic_id)
            && let Some(read) = self.fetch(leader, from.position).await?
        {
            return Ok(read);
        }
        let request = request::list_offsets(&[self.partition(leader)], EARLIEST, false);
        let start = self.only(self.only(self.ask(Some(leader.node), request).await?.topics)?.partitions)?;
        self.check(start.error_code)?;
        let read = self.fetch(leader, Position::at(start.offset)).await?;
        Ok(Read { is_from_start: true, ..read.ok_or_else(|| self.failed("it changed while it was read".into()))? })
    }

    /// Appends the records, unless another registry has appended at `end`. Returns whether they are in the log. After
    /// a failure, it is safe to repeat the call.
    pub(crate) async fn append(&self, end: Cursor, records: &[Encoded]) -> Result<bool, Failure> {
        let Some(leader) = self.leader().await?.filter(|it| it.topic_id == end.topic_id) else { return Ok(false) };
        let now = time::wall().as_millis() as i64;
        let stamped: Vec<_> = records.iter().map(|(key, value)| (key.clone(), value.clone(), now)).collect();
        let data = PartitionProduceData::default().with_records(Some(batch::build(&stamped, end.producer_id(), 0, 0)));
        let data = TopicProduceData::default().with_name(topic_name(&self.name)).with_partition_data(vec![data]);
        let request = ProduceRequest::default().with_acks(-1).with_timeout_ms(SLOW_MS.into());
        let response = self.ask(Some(leader.node), request.with_topic_data(vec![data])).await?;
        let result = self.only(self.only(response.responses)?.partition_responses)?;
        if result.error_code == ResponseError::OutOfOrderSequenceNumber.code() {
            return Ok(false);
        }
        self.check(result.error_code)?;
        // If another registry's batch has as many records, the broker takes ours for a retry, and acknowledges it.
        let stored = self.fetch(leader, Position::at(result.base_offset)).await?.into_iter().flat_map(|it| it.records);
        Ok(stored.take(records.len()).map(|record| (record.key, record.value)).eq(records.iter().cloned()))
    }

    /// `None` if the leader's log does not contain what was read before `position`.
    async fn fetch(&self, leader: Leader, mut position: Position) -> Result<Option<Read>, Failure> {
        let corrupt = |error: BatchError| Failure { is_retriable: false, ..self.failed(error.to_string()) };
        let mut records = Vec::new();
        loop {
            let request = request::fetch(&[(self.partition(leader), position)], FETCH_BYTES, false);
            let response = self.ask(Some(leader.node), request).await?;
            self.check(response.error_code)?;
            let data = self.only(self.only(response.responses)?.partitions)?;
            if data.error_code == ResponseError::OffsetOutOfRange.code() || data.diverging_epoch.end_offset >= 0 {
                return Ok(None);
            }
            self.check(data.error_code)?;
            let from = position.offset;
            for batch in batch::split_fetched(&data.records.unwrap_or_default()).map_err(corrupt)? {
                position = Position { offset: batch.header.next_offset(), epoch: batch.header.leader_epoch };
                if !batch.header.is_control() {
                    let all = batch::decompressed(batch, MAX_DECOMPRESSED).and_then(|batch| batch::records(&batch));
                    records.extend(all.map_err(corrupt)?.into_iter().filter(|record| record.offset >= from));
                }
            }
            if position.offset >= data.high_watermark {
                let end = Some(Cursor { topic_id: leader.topic_id, position });
                return Ok(Some(Read { is_from_start: false, records, end }));
            }
            if position.offset <= from {
                return Err(self.failed(format!("the leader returns no records at offset {from}")));
            }
        }
    }

    /// `None` if the topic does not exist.
    async fn leader(&self) -> Result<Option<Leader>, Failure> {
        if let Some(leader) = *self.leader.lock() {
            return Ok(Some(leader));
        }
        let metadata = self.ask(None, request::metadata_of(&[&self.name])).await?;
        *self.cluster_id.lock() = metadata.cluster_id.unwrap_or_default().to_string();
        let topic = self.only(metadata.topics)?;
        // A broker that lists no brokers has not caught up with the metadata yet.
        if topic.error_code == ResponseError::UnknownTopicOrPartition.code() && !metadata.brokers.is_empty() {
            return Ok(None);
        }
        self.check(topic.error_code)?;
        let partition = topic.partitions.iter().find(|it| it.partition_index == 0 && it.leader_id.0 >= 0);
        let partition = partition.ok_or_else(|| self.failed("it has no leader".into()))?;
        let leader = Leader { topic_id: topic.topic_id, node: partition.leader_id.0, epoch: partition.leader_epoch };
        Ok(Some(*self.leader.lock().insert(leader)))
    }

    fn partition(&self, leader: Leader) -> Addressed<'_> {
        Addressed { topic: &self.name, topic_id: leader.topic_id, index: 0, leader_epoch: leader.epoch }
    }

    async fn ask<Q: Call>(&self, node: Option<NodeId>, request: Q) -> Result<Q::Response, Failure> {
        let (versions, limit) = match Q::API {
            // Version 13 has the topic's id, so it fails if the topic was deleted and created again.
            ApiKey::Fetch => (4..=13, QUICK),
            ApiKey::ListOffsets => (Q::VERSIONS, QUICK),
            _ => (Q::VERSIONS, Duration::from_millis(SLOW_MS.into())),
        };
        match time::timeout(limit, self.cluster.ask(node, versions, request.into())).await {
            Ok(response) => self.only(Q::response(response.map_err(|reason| self.failed(reason))?)),
            Err(_) => Err(self.failed(format!("no response to {:?}", Q::API))),
        }
    }

    /// The one item that a response must have.
    fn only<T>(&self, items: impl IntoIterator<Item = T>) -> Result<T, Failure> {
        items.into_iter().next().ok_or_else(|| self.failed("a response is incomplete".into()))
    }

    fn check(&self, code: i16) -> Result<(), Failure> {
        let Some(error) = ResponseError::try_from_code(code) else { return Ok(()) };
        Err(Failure { is_retriable: error.is_retriable(), ..self.failed(error_name(error)) })
    }

    /// A retriable failure. The next request looks up the leader again.
    fn failed(&self, reason: String) -> Failure {
        *self.leader.lock() = None;
        Failure { reason: format!("the topic {}: {reason}", self.name), is_retriable: true }
    }
}
