//! Our Kafka client, for the tests, the tools and `lint`. It relies only on the protocol, so it works with any Kafka cluster.
//!
//! The client does little in the background and hides few errors, so that a test decides what happens when. It runs on
//! tokio, or in simulated time inside a `World` of `bellwether_env`. It does not check what it sees:
//! `bellwether_workload` does that.
//!
//! | type | is |
//! |---|---|
//! | [`Client`] | the connections and metadata of one cluster, and the admin requests |
//! | [`Producer`] | a producer with retries and, optionally, idempotence |
//! | [`TransactionalProducer`] | a producer of transactions, in the protocol of KIP-890 or the older one |
//! | [`Consumer`] | a reader of one partition that follows its leader, without a group |
//! | [`Member`] | a member of a consumer group, in the classic protocol or that of KIP-848 |
//!
//! The tools use more of it:
//!
//! | file | holds |
//! |---|---|
//! | `request.rs` | typed requests and their builders, which the control service also sends on connections of its own |
//! | `routing.rs`, `offsets.rs` | requests to any node, one node or a coordinator |
//! | `retries.rs` | after which errors Kafka's clients try again |
//! | `topic_producer.rs` | a producer like Kafka's, with partitioners and batching, on top of [`Producer`] |
//! | `topic_consumer.rs` | a consumer like Kafka's, of many partitions, on top of [`Member`] |
//!
//! This writes a record to a broker on `localhost:9092`, and reads it back:
//!
//! ```no_run
//! use bellwether_client::{Client, ClientConfig, ClientError, Producer, ProducerConfig};
//!
//! # #[tokio::main]
//! # async fn main() -> Result<(), ClientError> {
//! let client = Client::connect(&["localhost:9092".into()], ClientConfig::default()).await?;
//! client.create_topic("orders", 1, 1, &[]).await?;
//!
//! let mut producer = Producer::new(&client, ProducerConfig::idempotent());
//! let delivery = producer.send("orders", 0, vec!["first".into()]).await;
//! assert_eq!(delivery.outcome().await?.base_offset, Some(0));
//!
//! let records = client.read_all("orders", 0).await?;
//! assert_eq!(records[0].value, Some("first".into()));
//! # Ok(())
//! # }
//! ```

mod admin;
mod connection;
mod consumer;
mod describe;
mod direct;
mod groups;
mod interference;
mod isolation;
mod member;
mod metadata;
mod monitor;
mod offsets;
mod position;
mod produce;
mod producer;
mod quorum;
pub mod raw;
pub mod request;
mod retries;
mod routing;
pub mod share;
#[cfg(test)]
mod tests;
pub mod topic_consumer;
pub mod topic_producer;
mod topics;
mod transactional;
mod tries;

use std::collections::BTreeMap;
use std::ops::RangeInclusive;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use bellwether_env::random::HashMap;
use bellwether_env::task::Boxed;
use bellwether_env::time;
pub use bellwether_wire::ResponseError;
use bellwether_wire::messages::{InitProducerIdRequest, MetadataRequest, MetadataResponse, ProducerId};
use bellwether_wire::{ApiKey, BatchError, RequestKind, ResponseKind, Uuid, WireError};

pub use bellwether_security::{ClientSecurity, SecurityError, Settings as SecuritySettings};
pub use connection::{CLOSED, host_and_port};
use connection::{Connection, REFUSED};
pub use consumer::{Consumer, Fetched};
pub use interference::Interference;
pub use isolation::Aborted;
pub use member::Assignor;
pub use member::{Change, Member, MemberConfig, Protocol};
pub use metadata::{Metadata, Partition, Topic};
pub use monitor::{Monitor, Unanswered, Unreadable};
pub use position::{Consumed, Position};
pub use produce::Acks;
pub use produce::murmur2;
pub use producer::{Delivered, Delivery, Producer, ProducerConfig};
pub use quorum::Quorum;
use request::{Addressed, topic_name};
pub use retries::admin_retries;
pub use routing::{CONTROLLERS, KafkaError, To, Warn};
pub use transactional::{Request, Route};
pub use transactional::{TransactionProtocol, TransactionalProducer};
pub use tries::Tries;

/// The timestamp for the end of the log in [`Client::list_offset`]: the high watermark.
pub const LATEST: i64 = -1;
/// The timestamp for the start of the log in [`Client::list_offset`].
pub const EARLIEST: i64 = -2;

/// Leaves the version of a request to the negotiation.
const ANY_VERSION: RangeInclusive<i16> = 0..=i16::MAX;

/// Client errors, split by what the caller does next.
#[derive(Clone, PartialEq, Debug, thiserror::Error)]
pub enum ClientError {
    /// Connecting failed or the connection broke: whether a request arrived is unknown. Retriable, unless it
    /// [is a refusal](ClientError::is_refusal).
    #[error("connection to {address}: {why}")]
    Connection {
        /// The broker.
        address: String,
        /// The cause.
        why: String,
    },
    /// No response in time: whether the request took effect is unknown.
    #[error("no response to {what} within {} ms", after.as_millis())]
    Timeout {
        /// The request.
        what: String,
        /// The timeout.
        after: Duration,
    },
    /// An error returned by the broker.
    #[error("{what}: {}", error_name(*error))]
    Broker {
        /// The request.
        what: String,
        /// Kafka's error.
        error: ResponseError,
    },
    /// The partition has no known leader. Retriable.
    #[error("{topic}-{partition} has no leader")]
    NoLeader {
        /// The topic.
        topic: String,
        /// The partition.
        partition: i32,
    },
    /// The client and the broker support no common version of an API.
    #[error("{api:?}: this client supports versions {ours:?}, the broker {theirs:?}")]
    Version {
        /// The API.
        api: ApiKey,
        /// The first and last version of this client.
        ours: (i16, i16),
        /// The first and last version of the broker, if it supports the API at all.
        theirs: Option<(i16, i16)>,
    },
    /// Bytes that violate the protocol.
    #[error(transparent)]
    Wire(#[from] WireError),
    /// Bytes that are not a valid record batch.
    #[error("record batch: {0}")]
    Batch(#[from] BatchError),
    /// A response that lacks the requested data.
    #[error("the response to {0} lacks the requested data")]
    Incomplete(String),
    /// An idempotent producer sent a batch twice, and the broker appended it twice.
    #[error("a batch that was sent twice is in the log at {first} and at {second}")]
    Twice {
        /// Its offset in the first response.
        first: i64,
        /// Its offset in the second response.
        second: i64,
    },
    /// The topic was deleted and recreated with the same name: requests for the old topic must not go to the new one,
    /// which may not even have the partition.
    #[error("{0} was deleted and recreated")]
    Replaced(String),
    /// The producer gave up an earlier batch of this partition, so this one must not be sent again.
    #[error("abandoned after an earlier batch failed: {0}")]
    Abandoned(String),
}

impl ClientError {
    /// Whether to retry after a metadata refresh.
    pub fn is_retriable(&self) -> bool {
        match self {
            ClientError::Connection { .. } => !self.is_refusal(),
            ClientError::Timeout { .. } | ClientError::NoLeader { .. } => true,
            ClientError::Broker { error, .. } => error.is_retriable(),
            _ => false,
        }
    }

    /// Whether one side has refused the other's certificate or credential.
    pub fn is_refusal(&self) -> bool {
        matches!(self, ClientError::Connection { why, .. } if why.starts_with(REFUSED))
    }

    /// The error code returned by the broker, if any.
    pub fn broker_error(&self) -> Option<ResponseError> {
        match self {
            ClientError::Broker { error, .. } => Some(*error),
            _ => None,
        }
    }
}

/// The error's name in Kafka, such as `NOT_LEADER_OR_FOLLOWER` for `NotLeaderOrFollower`.
pub fn error_name(error: ResponseError) -> String {
    let mut name = String::new();
    for c in format!("{error:?}").chars() {
        if c.is_ascii_uppercase() && !name.is_empty() {
            name.push('_');
        }
        name.push(c.to_ascii_uppercase());
    }
    name
}

/// Timeouts and retries of a client.
#[derive(Clone, Debug)]
pub struct ClientConfig {
    /// `client.id`.
    pub client_id: String,
    /// Timeout for a request and its response.
    pub request_timeout: Duration,
    /// Timeout for connecting.
    pub connect_timeout: Duration,
    /// The retry timeout: how long an operation is retried before its error is returned.
    pub retry_timeout: Duration,
    /// Pause between two attempts.
    pub backoff: Duration,
    /// TLS and SASL. A refused certificate or credential is a [`ClientError::Connection`] that is not retriable.
    pub security: ClientSecurity,
}

impl Default for ClientConfig {
    fn default() -> ClientConfig {
        ClientConfig {
            client_id: "bellwether-check".into(),
            request_timeout: Duration::from_secs(5),
            connect_timeout: Duration::from_secs(2),
            retry_timeout: Duration::from_secs(30),
            backoff: Duration::from_millis(20),
            security: ClientSecurity::default(),
        }
    }
}

type Slot = Arc<tokio::sync::Mutex<Option<Arc<Connection>>>>;

/// A client of one cluster. Clones share its connections and metadata.
#[derive(Clone)]
pub struct Client(Arc<Inner>);

struct Inner {
    config: ClientConfig,
    bootstrap: Vec<String>,
    /// One connection per address. The slot's lock is held while connecting.
    connections: Mutex<HashMap<String, Slot>>,
    metadata: Mutex<Arc<Metadata>>,
    routes: Mutex<routing::Routes>,
    turn: AtomicUsize,
    interference: Option<Arc<Interference>>,
    monitor: Option<Monitor>,
}

impl Client {
    /// Connects to the first bootstrap address (`host:port`) that responds. Retries until the retry timeout expires.
    pub async fn connect(bootstrap: &[String], config: ClientConfig) -> Result<Client, ClientError> {
        Client::unconnected(bootstrap.to_vec(), config).connected().await
    }

    /// Like [`Client::connect`], for a client that has not connected yet.
    pub async fn connected(self) -> Result<Client, ClientError> {
        let tries = self.tries();
        loop {
            let tried = self.refresh(&[]).await;
            if let Some(outcome) = tries.last(tried).await {
                return outcome.map(|_| self);
            }
        }
    }

    /// A client that connects with its first request.
    pub fn unconnected(bootstrap: Vec<String>, config: ClientConfig) -> Client {
        Client(Arc::new(Inner {
            config,
            bootstrap,
            connections: Mutex::default(),
            metadata: Mutex::default(),
            routes: Mutex::default(),
            turn: AtomicUsize::new(0),
            interference: None,
            monitor: None,
        }))
    }

    /// A client of the same cluster with its own connections. Responses on a connection arrive in request order, so a
    /// request that waits (a produce with acks=all, a long poll) delays all later ones.
    pub fn sibling(&self) -> Client {
        self.with_retry_timeout(self.0.config.retry_timeout)
    }

    /// A [sibling](Client::sibling) with another retry timeout. With a timeout of zero, it tries everything once.
    pub fn with_retry_timeout(&self, timeout: Duration) -> Client {
        let config = ClientConfig { retry_timeout: timeout, ..self.0.config.clone() };
        self.with(config, self.0.interference.clone(), self.0.monitor.as_ref())
    }

    /// A sibling whose requests get faults. Its own siblings inherit them.
    pub fn with_interference(&self, interference: Arc<Interference>) -> Client {
        self.with(self.0.config.clone(), Some(interference), self.0.monitor.as_ref())
    }

    /// A sibling that reports to a monitor. Its own siblings do so too.
    pub fn with_monitor(&self, monitor: &Monitor) -> Client {
        self.with(self.0.config.clone(), self.0.interference.clone(), Some(monitor))
    }

    fn with(&self, config: ClientConfig, interference: Option<Arc<Interference>>, monitor: Option<&Monitor>) -> Client {
        Client(Arc::new(Inner {
            config,
            bootstrap: self.0.bootstrap.clone(),
            connections: Mutex::default(),
            metadata: Mutex::new(self.metadata()),
            routes: Mutex::default(),
            turn: AtomicUsize::new(0),
            interference,
            monitor: monitor.map(Monitor::for_new_client),
        }))
    }

    /// The configuration.
    pub fn config(&self) -> &ClientConfig {
        &self.0.config
    }

    /// The cached metadata.
    pub fn metadata(&self) -> Arc<Metadata> {
        self.0.metadata.lock().unwrap_or_else(PoisonError::into_inner).clone()
    }

    /// Requests the brokers and these topics. Uses a different broker each time, since one may lag behind; if two
    /// disagree on a partition, the later leader epoch wins.
    pub async fn refresh(&self, topics: &[&str]) -> Result<Arc<Metadata>, ClientError> {
        self.refresh_with(request::metadata_of(topics)).await
    }

    fn refresh_with(&self, request: MetadataRequest) -> Boxed<'_, Result<Arc<Metadata>, ClientError>> {
        Box::pin(async move {
            self.0.turn.fetch_add(1, Ordering::Relaxed);
            let mut addresses = self.addresses();
            addresses.extend(self.0.bootstrap.iter().cloned());
            let mut error = ClientError::Incomplete("Metadata without a bootstrap address".into());
            for address in addresses {
                match self.call(&address, request.clone().into()).await {
                    Ok(ResponseKind::Metadata(response)) => return Ok(self.learn(response)),
                    Ok(_) => error = ClientError::Incomplete("Metadata".into()),
                    Err(e) => error = e,
                }
            }
            Err(error)
        })
    }

    /// Updates the cached metadata.
    fn learn(&self, response: MetadataResponse) -> Arc<Metadata> {
        let mut known = self.0.metadata.lock().unwrap_or_else(PoisonError::into_inner);
        *known = Arc::new(known.updated(response));
        known.clone()
    }

    /// All known brokers, starting with a different one after each metadata request.
    fn addresses(&self) -> Vec<String> {
        let mut addresses: Vec<String> = self.metadata().brokers.values().cloned().collect();
        let turn = self.0.turn.load(Ordering::Relaxed);
        if !addresses.is_empty() {
            let first = turn % addresses.len();
            addresses.rotate_left(first);
        }
        addresses
    }

    /// The offset for a timestamp in ms, or for [`LATEST`] or [`EARLIEST`].
    pub async fn list_offset(&self, topic: &str, partition: i32, timestamp: i64) -> Result<i64, ClientError> {
        self.list_offset_with(topic, partition, timestamp, false).await
    }

    /// The end of the log for consumers with `read_committed`.
    pub async fn last_stable_offset(&self, topic: &str, partition: i32) -> Result<i64, ClientError> {
        self.list_offset_with(topic, partition, LATEST, true).await
    }

    fn list_offset_with<'a>(
        &'a self,
        topic: &'a str,
        partition: i32,
        timestamp: i64,
        read_committed: bool,
    ) -> Boxed<'a, Result<i64, ClientError>> {
        Box::pin(async move {
            let tries = self.tries();
            loop {
                let tried = self.list_offset_once(topic, partition, timestamp, read_committed).await;
                self.refresh_after(&tried, topic).await;
                if let Some(outcome) = tries.last(tried).await {
                    return outcome;
                }
            }
        })
    }

    async fn list_offset_once(
        &self,
        topic: &str,
        partition: i32,
        timestamp: i64,
        read_committed: bool,
    ) -> Result<i64, ClientError> {
        let what = || format!("ListOffsets {topic}-{partition}");
        let leader = self.leader(topic, partition).await?;
        let asked = Addressed { leader_epoch: leader.epoch, ..Addressed::new(topic, partition) };
        let request = request::list_offsets(&[asked], timestamp, read_committed);
        let response = leader.connection.call(request.into(), self.0.config.request_timeout).await?;
        let ResponseKind::ListOffsets(response) = response else { return Err(ClientError::Incomplete(what())) };
        let mut partitions = response.topics.iter().flat_map(|topic| &topic.partitions);
        let response = partitions.next().ok_or_else(|| ClientError::Incomplete(what()))?;
        match ResponseError::try_from_code(response.error_code) {
            None => Ok(response.offset),
            Some(error) => Err(ClientError::Broker { what: what(), error }),
        }
    }

    /// A new producer id and its epoch, for an idempotent producer (KIP-98).
    pub async fn init_producer_id(&self) -> Result<(i64, i16), ClientError> {
        let tries = self.tries();
        loop {
            let tried = self.init_producer_id_once().await;
            if let Some(outcome) = tries.last(tried).await {
                return outcome;
            }
        }
    }

    fn init_producer_id_once(&self) -> Boxed<'_, Result<(i64, i16), ClientError>> {
        Box::pin(async move {
            let request = InitProducerIdRequest::default()
                .with_transactional_id(None)
                .with_transaction_timeout_ms(i32::MAX)
                .with_producer_id(ProducerId(-1))
                .with_producer_epoch(-1);
            let mut error = ClientError::Incomplete("Metadata without a broker".into());
            for address in self.addresses() {
                match self.send(&address, request.clone(), Duration::ZERO).await {
                    Ok(r) => match ResponseError::try_from_code(r.error_code) {
                        None => return Ok((r.producer_id.0, r.producer_epoch)),
                        Some(e) => error = ClientError::Broker { what: "InitProducerId".into(), error: e },
                    },
                    Err(e) => error = e,
                }
            }
            Err(error)
        })
    }

    /// A partition's leader, from the cached metadata.
    async fn leader(&self, topic: &str, partition: i32) -> Result<Leader, ClientError> {
        let no_leader = || ClientError::NoLeader { topic: topic.to_owned(), partition };
        let mut metadata = self.metadata();
        if metadata.leader(topic, partition).is_none() {
            metadata = self.refresh(&[topic]).await?;
        }
        let known = metadata.topics.get(topic);
        if known.is_some_and(|topic| !topic.partitions.contains_key(&partition)) {
            return Err(ClientError::Replaced(topic.to_owned()));
        }
        let (address, epoch) = metadata.leader(topic, partition).ok_or_else(no_leader)?;
        let topic_id = known.map(|topic| topic.id).unwrap_or_default();
        Ok(Leader { connection: self.connection(address).await?, epoch, topic_id })
    }

    /// Refreshes the metadata if the outcome of a request to a partition's leader suggests that it is stale.
    async fn refresh_after<T>(&self, outcome: &Result<T, ClientError>, topic: &str) {
        if outcome.as_ref().is_err_and(ClientError::is_retriable) {
            // An error is ignored: the next attempt shows whether the refresh helped.
            let _ = self.refresh(&[topic]).await;
        }
    }

    /// Starts a series of attempts that ends when the retry timeout expires.
    fn tries(&self) -> Tries {
        Tries::new(self.0.config.retry_timeout, self.0.config.backoff)
    }

    fn call<'a>(&'a self, address: &'a str, body: RequestKind) -> Boxed<'a, Result<ResponseKind, ClientError>> {
        Box::pin(async move { self.connection(address).await?.call(body, self.0.config.request_timeout).await })
    }

    /// The connection to an address; reconnects if it is closed.
    fn connection<'a>(&'a self, address: &'a str) -> Boxed<'a, Result<Arc<Connection>, ClientError>> {
        Box::pin(async move {
            let slot = {
                let mut connections = self.0.connections.lock().unwrap_or_else(PoisonError::into_inner);
                connections
                    .get(address)
                    .cloned()
                    .unwrap_or_else(|| connections.entry(address.to_owned()).or_default().clone())
            };
            let mut slot = slot.lock().await;
            if let Some(connection) = slot.as_ref().filter(|connection| !connection.is_closed()) {
                return Ok(connection.clone());
            }
            let config = &self.0.config;
            // Boxed again, so that a request on an open connection does not allocate room for a handshake.
            let connecting =
                Box::pin(Connection::open(address, config, self.0.interference.clone(), self.0.monitor.clone()));
            let connection = time::timeout(config.connect_timeout, connecting).await.unwrap_or_else(|_| {
                Err(ClientError::Connection { address: address.to_owned(), why: "timed out".into() })
            })?;
            Ok(slot.insert(Arc::new(connection)).clone())
        })
    }
}

/// A partition's leader.
struct Leader {
    connection: Arc<Connection>,
    /// -1 if the cluster does not report it.
    epoch: i32,
    /// The id of the topic in the metadata; all zeros if the cluster does not report it.
    topic_id: Uuid,
}

/// The versions of each API that the client's own calls use, first and last. Their requests carry both the topic's name and its id,
/// for old and new brokers; Fetch and ListOffsets carry leader epochs (KIP-320).
fn supported_versions(api: ApiKey) -> Option<(i16, i16)> {
    Some(match api {
        // Version 3 has the features. A new connection asks with version 0.
        ApiKey::ApiVersions => (0, 3),
        ApiKey::Metadata => (7, 12),
        ApiKey::Produce => (7, 13),
        ApiKey::Fetch => (9, 13),
        ApiKey::ListOffsets => (4, 7),
        ApiKey::CreateTopics => (4, 7),
        // Later versions have the names in a different field.
        ApiKey::DeleteTopics => (1, 5),
        ApiKey::InitProducerId => (3, 4),
        ApiKey::AlterPartitionReassignments => (1, 1),
        ApiKey::DeleteRecords => (0, 2),
        ApiKey::ElectLeaders => (1, 2),
        ApiKey::DescribeConfigs => (1, 4),
        ApiKey::IncrementalAlterConfigs => (0, 1),
        // One group per request; later versions have a list.
        ApiKey::FindCoordinator => (1, 3),
        ApiKey::OffsetFetch => (2, 7),
        // Version 5 has the group's protocol.
        ApiKey::ListGroups => (0, 5),
        ApiKey::DescribeGroups => (0, 5),
        ApiKey::ConsumerGroupDescribe | ApiKey::ListTransactions | ApiKey::DescribeProducers => (0, 0),
        ApiKey::OffsetForLeaderEpoch => (3, 4),
        ApiKey::DeleteGroups => (0, 2),
        ApiKey::AlterClientQuotas => (0, 1),
        ApiKey::CreatePartitions => (0, 3),
        ApiKey::DescribeLogDirs => (1, 4),
        ApiKey::AlterUserScramCredentials | ApiKey::UnregisterBroker => (0, 0),
        ApiKey::CreateAcls | ApiKey::DeleteAcls => (1, 3),
        // The first version with static members (KIP-345).
        ApiKey::JoinGroup => (5, 9),
        ApiKey::SyncGroup => (3, 5),
        ApiKey::Heartbeat => (3, 4),
        ApiKey::LeaveGroup => (3, 5),
        ApiKey::OffsetCommit => (7, 9),
        ApiKey::ConsumerGroupHeartbeat => (0, 1),
        ApiKey::ShareGroupHeartbeat | ApiKey::ShareGroupDescribe => (1, 1),
        ApiKey::ShareFetch | ApiKey::ShareAcknowledge => (1, 2),
        ApiKey::DescribeShareGroupOffsets | ApiKey::AlterShareGroupOffsets => (0, 0),
        // Later versions are for brokers.
        ApiKey::AddPartitionsToTxn => (0, 3),
        ApiKey::AddOffsetsToTxn => (0, 4),
        ApiKey::TxnOffsetCommit => (3, 5),
        ApiKey::EndTxn => (0, 5),
        // The first version with one error for the whole request.
        ApiKey::UpdateFeatures => (2, 2),
        ApiKey::DescribeQuorum => (0, 2),
        ApiKey::AddRaftVoter | ApiKey::RemoveRaftVoter => (0, 0),
        _ => return None,
    })
}

/// The highest version of an API that both sides support, among the wanted ones.
fn negotiated(
    api: ApiKey,
    wanted: RangeInclusive<i16>,
    theirs: &BTreeMap<i16, (i16, i16)>,
) -> Result<i16, ClientError> {
    let ours = supported_versions(api).ok_or(ClientError::Version { api, ours: (0, -1), theirs: None })?;
    highest_common(api, (ours.0.max(*wanted.start()), ours.1.min(*wanted.end())), theirs)
}

/// The highest version of an API from the first to the last of `ours` that a broker offers.
fn highest_common(api: ApiKey, ours: (i16, i16), theirs: &BTreeMap<i16, (i16, i16)>) -> Result<i16, ClientError> {
    let theirs = theirs.get(&(api as i16)).copied();
    match theirs.map(|(min, max)| (ours.0.max(min), ours.1.min(max))) {
        Some((min, max)) if min <= max => Ok(max),
        _ => Err(ClientError::Version { api, ours, theirs }),
    }
}
