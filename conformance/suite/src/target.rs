//! The cluster under test: what it offers, and what this run has created in it.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use bellwether_client::{Client, ClientError, ResponseError, Topic, TransactionProtocol, Tries};
use bellwether_trace::NodeId;
use bellwether_wire::messages::metadata_request::MetadataRequestTopic;
use bellwether_wire::messages::{MetadataRequest, TopicName};
use bellwether_wire::{ApiKey, StrBytes};

use crate::Options;
use crate::hangs::{Timeouts, Watch};
use crate::report::NotPassed;

/// The pause between two polls of a state that should change.
pub(crate) const PAUSE: Duration = Duration::from_millis(50);

pub(crate) struct Target {
    pub options: Options,
    pub client: Client,
    /// The prefix of all names of this run.
    pub prefix: String,
    pub brokers: BTreeMap<NodeId, String>,
    /// The first and last version of each API that all brokers offer.
    pub versions: BTreeMap<i16, (i16, i16)>,
    /// Some settings of the cluster's first broker, if it reports them.
    pub settings: BTreeMap<String, String>,
    /// The overrides that give a topic the durability and the default behaviour that the checks expect. Empty if the
    /// cluster's defaults suffice.
    pub topic_configs: Vec<(String, String)>,
    /// Whether the cluster follows the replica assignment of a new topic, and whether it knows `retention.ms`.
    pub assigns_replicas: bool,
    pub has_retention: bool,
    pub groups: Result<(), NotPassed>,
    pub consumer_protocol: Result<(), NotPassed>,
    /// The newest transaction protocol that the cluster offers.
    pub transactions: Result<TransactionProtocol, NotPassed>,
    pub created: Mutex<Created>,
}

/// The names that the run has used.
#[derive(Clone, Default)]
pub(crate) struct Created {
    pub topics: BTreeSet<String>,
    pub groups: BTreeSet<String>,
    pub transactional_ids: BTreeSet<String>,
}

pub(crate) fn text(text: &str) -> StrBytes {
    StrBytes::from_string(text.to_owned())
}

/// Turns an error code in the response to the request `what` into a result.
pub(crate) fn checked(what: &str, code: i16) -> Result<(), ClientError> {
    ResponseError::try_from_code(code).map_or(Ok(()), |error| Err(ClientError::Broker { what: what.to_owned(), error }))
}

impl Target {
    pub fn timeout(&self) -> Duration {
        self.options.client.retry_timeout
    }

    pub fn timeouts(&self) -> Timeouts {
        Timeouts { timeout: self.timeout(), initial_delay: self.interval("group.initial.rebalance.delay.ms") }
    }

    /// The longest time that one guarantee or script may take, on a cluster that responds slowly.
    pub fn limit(&self) -> Duration {
        self.options.duration + 4 * self.timeout()
    }

    /// A client with its own connections, and the watch over its requests and those of its siblings.
    pub fn watched(&self) -> (Client, Watch) {
        let watch = Watch::new(self.timeouts(), self.brokers.clone());
        (self.client.with_monitor(&watch.monitor), watch)
    }

    /// The replication factor of the run's topics.
    pub fn replication(&self) -> usize {
        self.brokers.len().min(3)
    }

    pub fn offers(&self, apis: &[ApiKey]) -> Result<(), NotPassed> {
        Ok(apis.iter().try_for_each(|api| Client::version_for(*api, &self.versions).map(drop))?)
    }

    /// A setting of the brokers that is a number of milliseconds.
    pub fn interval(&self, name: &str) -> Option<Duration> {
        self.settings.get(name)?.parse().ok().map(Duration::from_millis)
    }

    /// The shortest session of a classic group member.
    pub fn shortest_session(&self) -> Duration {
        self.interval("group.min.session.timeout.ms").unwrap_or(Duration::from_secs(6))
    }

    pub fn created(&self) -> MutexGuard<'_, Created> {
        self.created.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Returns the full name of a group, and registers it for the cleanup.
    pub fn group(&self, name: &str) -> String {
        let name = format!("{}{name}", self.prefix);
        self.created().groups.insert(name.clone());
        name
    }

    /// Returns the full name of a transactional id, and registers it for the cleanup.
    pub fn transactional_id(&self, name: &str) -> String {
        let name = format!("{}{name}", self.prefix);
        self.created().transactional_ids.insert(name.clone());
        name
    }

    /// Creates a topic with at least this many partitions. Returns its full name once all partitions serve requests.
    pub async fn topic(
        &self,
        client: &Client,
        name: &str,
        partitions: i32,
        configs: &[(&str, &str)],
    ) -> Result<String, NotPassed> {
        let (name, client) = (format!("{}{name}", self.prefix), client.sibling());
        self.created().topics.insert(name.clone());
        let topic = match self.offers(&[ApiKey::CreateTopics]) {
            Ok(()) => {
                let usual = self.topic_configs.iter().map(|(name, value)| (name.as_str(), value.as_str()));
                let usual = usual.filter(|(name, _)| configs.iter().all(|(own, _)| own != name));
                let all: Vec<_> = usual.chain(configs.iter().copied()).collect();
                match client.create_topic(&name, partitions, self.replication() as i16, &all).await {
                    Err(error) if !configs.is_empty() && is_about_settings(&error) => {
                        return Err(NotPassed::not_offered(format!("it refuses a topic with {configs:?}: {error}")));
                    }
                    created => created?,
                }
            }
            Err(not_passed) if !configs.is_empty() => return Err(not_passed),
            Err(_) => self.create_by_metadata(&client, &name).await?,
        };
        if topic.partitions.len() < partitions as usize {
            return Err(NotPassed::not_offered(format!(
                "it lacks CreateTopics, and gives a topic fewer than {partitions} partitions"
            )));
        }
        for partition in topic.partitions.keys() {
            client.list_offset(&name, *partition, bellwether_client::LATEST).await?;
        }
        Ok(name)
    }

    async fn create_by_metadata(&self, client: &Client, name: &str) -> Result<Topic, NotPassed> {
        let topic = MetadataRequestTopic::default().with_name(Some(TopicName(text(name))));
        let request = MetadataRequest::default().with_topics(Some(vec![topic])).with_allow_auto_topic_creation(true);
        client.call_broker(self.first_broker(), request).await?;
        let is_led =
            |topic: &Topic| !topic.partitions.is_empty() && topic.partitions.values().all(|p| p.leader.is_some());
        let created = client.wait_for_topic(name, self.timeout(), is_led).await;
        created.map_err(|_| NotPassed::not_offered("it lacks CreateTopics, and creates no topic on first use"))
    }

    /// The broker that takes requests about topics. Apache Kafka forwards them, but not every system does.
    pub fn controller(&self) -> NodeId {
        self.client.metadata().controller.filter(|node| self.brokers.contains_key(node)).unwrap_or(self.first_broker())
    }

    pub fn first_broker(&self) -> NodeId {
        self.brokers.keys().next().copied().unwrap_or_default()
    }

    /// Repeats a request while its error is one that a client retries.
    pub async fn retry<T, F: Future<Output = Result<T, ClientError>>>(
        &self,
        attempt: impl Fn() -> F,
    ) -> Result<T, ClientError> {
        Tries::new(self.timeout(), PAUSE).repeat(ClientError::is_retriable, attempt).await
    }
}

fn is_about_settings(error: &ClientError) -> bool {
    matches!(error.broker_error(), Some(ResponseError::InvalidConfig | ResponseError::PolicyViolation))
}
