//! Creates topics, and waits until clients can use them.

use std::collections::{BTreeMap, BTreeSet};
use std::str::FromStr;

use bellwether_client::request;
use bellwether_core::{TOPIC_CONFIGS, TopicConfig};
use bellwether_wire::messages::create_topics_request::{CreatableTopic, CreatableTopicConfig};
use bellwether_wire::messages::{CreateTopicsRequest, DeleteTopicsRequest};
use bellwether_wire::{LONGEST_STRING, ResponseError};
use tokio::time::Instant;

use super::{Admin, SLOW, STEP, TopicView, require, retry, succeeded, text};
use crate::error::Error;
use crate::spelling::{quote, unknown};

/// The most partitions that a controller creates at once.
const MAX_PARTITIONS: i32 = 10_000;
/// The number of replicas by default, if there are that many nodes.
pub(super) const REPLICAS: usize = 3;

/// A topic to create. Its text form is `NAME[:PARTITIONS[:REPLICAS]]`.
///
/// ```
/// use bellwether_control::NewTopic;
///
/// let topic: NewTopic = "orders:6:3".parse()?;
/// assert_eq!((topic.name.as_str(), topic.partitions, topic.replicas), ("orders", 6, Some(3)));
/// # Ok::<(), bellwether_control::Error>(())
/// ```
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct NewTopic {
    /// Its name.
    pub name: String,
    /// The number of partitions.
    pub partitions: i32,
    /// The replication factor. By default 3, or the number of nodes if that is less.
    pub replicas: Option<i16>,
    /// Configurations under Kafka's names.
    pub configs: BTreeMap<String, String>,
}

impl NewTopic {
    /// A topic with one partition.
    pub fn new(name: impl Into<String>) -> NewTopic {
        NewTopic { name: name.into(), partitions: 1, replicas: None, configs: BTreeMap::new() }
    }

    /// Checks what can be checked without a cluster.
    pub fn check(&self) -> Result<(), Error> {
        check_name(&self.name)?;
        let why = if !(1..=MAX_PARTITIONS).contains(&self.partitions) {
            format!("a topic has 1 to {MAX_PARTITIONS} partitions, not {}", self.partitions)
        } else if let Some(replicas @ ..1) = self.replicas {
            format!("a topic has at least 1 replica, not {replicas}")
        } else if self.configs.iter().any(|(name, value)| name.len().max(value.len()) > LONGEST_STRING) {
            format!("the name and the value of a configuration have at most {LONGEST_STRING} bytes each")
        } else {
            return Ok(());
        };
        Err(Error::Invalid(why))
    }

    /// Checks the name and the value of a topic configuration.
    pub(crate) fn check_config(name: &str, value: &str) -> Result<(), Error> {
        let misspelt = || unknown("topic configuration", name, TOPIC_CONFIGS.iter().map(|config| config.name));
        let config = TopicConfig::named(name).ok_or_else(misspelt).map_err(Error::Invalid)?;
        config.kind.check(value).map_err(|why| Error::Invalid(format!("{name} cannot be {}: {why}", quote(value))))
    }

    fn creatable(&self, nodes: usize) -> CreatableTopic {
        let configs = self.configs.iter();
        let configs =
            configs.map(|(k, v)| CreatableTopicConfig::default().with_name(text(k)).with_value(Some(text(v))));
        CreatableTopic::default()
            .with_name(text(&self.name))
            .with_num_partitions(self.partitions)
            .with_replication_factor(self.replicas.unwrap_or(nodes.clamp(1, REPLICAS) as i16))
            .with_configs(configs.collect())
    }
}

impl FromStr for NewTopic {
    type Err = Error;

    fn from_str(text: &str) -> Result<NewTopic, Error> {
        let malformed = |_| Error::Invalid(format!("{text:?} is not NAME[:PARTITIONS[:REPLICAS]]"));
        let mut parts = text.splitn(3, ':');
        let mut topic = NewTopic::new(parts.next().unwrap_or_default());
        topic.partitions = parts.next().map_or(Ok(1), str::parse).map_err(malformed)?;
        topic.replicas = parts.next().map(str::parse).transpose().map_err(malformed)?;
        topic.check()?;
        Ok(topic)
    }
}

impl Admin {
    /// Creates topics, and returns them when they are usable. Refuses a topic that exists.
    pub async fn create_topics(&self, topics: &[NewTopic]) -> Result<Vec<TopicView>, Error> {
        check_all(topics)?;
        if !topics.is_empty() {
            self.check_controller().await?;
            let names = names_of(topics);
            retry(STEP, || self.check_absent(&names)).await?;
        }
        let created = self.ensure_topics(topics).await?;
        match with_other_partitions(topics, &created) {
            Some(name) => Err(Error::Refused(format!("topic {name:?} already exists: a client has just created it"))),
            None => Ok(created),
        }
    }

    /// Like [`Admin::create_topics`], but leaves a topic that exists as it is.
    pub async fn ensure_topics(&self, topics: &[NewTopic]) -> Result<Vec<TopicView>, Error> {
        check_all(topics)?;
        if topics.is_empty() {
            return Ok(Vec::new());
        }
        self.check_controller().await?;
        self.request_topics(topics).await?;
        let names = names_of(topics);
        retry(STEP, || self.all_served(&names, None)).await
    }

    /// Creates the topics after a reset, which has left the topics in `kept`, or with `None` all topics.
    ///
    /// Any other topic that exists is deleted first. A client has created it since the reset, through a broker in another
    /// process or with a request that was already under way.
    pub(crate) async fn replace_topics(
        &self,
        topics: &[NewTopic],
        kept: Option<&[String]>,
    ) -> Result<Vec<TopicView>, Error> {
        let Some(kept) = kept.filter(|_| !topics.is_empty()) else { return self.ensure_topics(topics).await };
        self.check_controller().await?;
        let (mut missing, deadline) = (topics.to_vec(), Instant::now() + STEP);
        loop {
            let existing = self.request_topics(&missing).await?;
            missing.retain(|topic| existing.contains(&topic.name) && !kept.contains(&topic.name));
            let Some(NewTopic { name, .. }) = missing.first() else { break };
            if Instant::now() >= deadline {
                return Err(Error::TimedOut(format!("a client keeps creating topic {name:?} before the reset can")));
            }
            self.request_deletion(&names_of(&missing)).await?;
        }
        let names = names_of(topics);
        retry(STEP, || async {
            let created = self.all_served(&names, None).await?;
            match with_other_partitions(topics, &created) {
                Some(name) if kept.iter().any(|kept| kept == name) => Err(Error::Refused(format!(
                    "topic {name:?} was in the data directory before, with another number of partitions, and a reset \
                     does not delete it"
                ))),
                Some(name) => Err(Error::Unavailable(format!("the brokers still list an earlier topic {name:?}"))),
                None => Ok(created),
            }
        })
        .await
    }

    /// Asks the controller to create the topics. Returns the names of those that exist already.
    ///
    /// A retry may find the topic that its first attempt created. Brokers also retry when they forward to the controller.
    pub(super) async fn request_topics(&self, topics: &[NewTopic]) -> Result<BTreeSet<String>, Error> {
        let nodes = self.ids().len();
        let request = CreateTopicsRequest::default()
            .with_topics(topics.iter().map(|topic| topic.creatable(nodes)).collect())
            .with_timeout_ms(SLOW.as_millis() as i32);
        retry(STEP, || async {
            let (node, mut existing) = (self.any_node().await?, BTreeSet::new());
            for topic in self.ask(node, request.clone()).await?.topics {
                if topic.error_code == ResponseError::TopicAlreadyExists.code() {
                    existing.insert(topic.name.to_string());
                } else {
                    let what = format!("creating topic {:?}", topic.name.as_str());
                    succeeded(&what, topic.error_code, topic.error_message.as_deref())?;
                }
            }
            Ok(existing)
        })
        .await
    }

    /// The names of all topics, also of the internal ones.
    pub(crate) async fn topic_names(&self) -> Result<Vec<String>, Error> {
        let all = retry(STEP, || async { self.ask(self.any_node().await?, request::all_topics()).await }).await?;
        Ok(all.topics.into_iter().filter_map(|topic| Some(topic.name?.to_string())).collect())
    }

    /// Returns when no broker lists the topic any more.
    pub(crate) async fn delete_topic(&self, name: &str) -> Result<(), Error> {
        self.request_deletion(&[name]).await?;
        retry(STEP, || async {
            require(self.metadata(Some(&[name])).await.topic(name).is_err(), || {
                format!("topic {name:?} is still listed")
            })
        })
        .await
    }

    async fn request_deletion(&self, names: &[&str]) -> Result<(), Error> {
        let names = names.iter().map(|name| text(name)).collect();
        let request = DeleteTopicsRequest::default().with_topic_names(names).with_timeout_ms(SLOW.as_millis() as i32);
        retry(STEP, || async { self.ask(self.any_node().await?, request.clone()).await }).await.map(drop)
    }

    async fn check_absent(&self, names: &[&str]) -> Result<(), Error> {
        let metadata = self.metadata(Some(names)).await;
        names.iter().try_for_each(|name| match metadata.topic(name) {
            Ok(_) => Err(Error::Refused(format!("topic {name:?} already exists"))),
            Err(Error::NotFound(_)) => Ok(()),
            Err(error) => Err(error),
        })
    }
}

fn names_of(topics: &[NewTopic]) -> Vec<&str> {
    topics.iter().map(|topic| topic.name.as_str()).collect()
}

/// The first topic that does not have the requested number of partitions. Both lists are in the same order.
fn with_other_partitions<'a>(requested: &'a [NewTopic], found: &[TopicView]) -> Option<&'a str> {
    let differs = |(topic, view): &(&NewTopic, &TopicView)| view.partitions.len() != topic.partitions as usize;
    requested.iter().zip(found).find(differs).map(|(topic, _)| topic.name.as_str())
}

pub(super) fn check_all(topics: &[NewTopic]) -> Result<(), Error> {
    let mut distinct = BTreeSet::new();
    for topic in topics {
        topic.check()?;
        if !distinct.insert(&topic.name) {
            return Err(Error::Invalid(format!("topic {:?} is given twice", topic.name)));
        }
    }
    Ok(())
}

pub(super) fn check_name(name: &str) -> Result<(), Error> {
    bellwether_core::check_topic_name(name).map_err(|error| Error::Invalid(error.message))
}
