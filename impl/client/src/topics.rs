//! Creates topics, and waits for topics and brokers to appear in the metadata.

use std::time::Duration;

use bellwether_env::time;
use bellwether_wire::messages::CreateTopicsRequest;
use bellwether_wire::messages::create_topics_request::{CreatableTopic, CreatableTopicConfig};
use bellwether_wire::{ResponseError, ResponseKind, StrBytes};

use super::{Client, ClientError, Metadata, Topic, request, topic_name};

impl Client {
    /// Creates a topic and waits until every partition has a leader in the metadata.
    pub async fn create_topic(
        &self,
        name: &str,
        partitions: i32,
        replication_factor: i16,
        configs: &[(&str, &str)],
    ) -> Result<Topic, ClientError> {
        self.request_topic(name, partitions, replication_factor, configs).await?;
        let count = usize::try_from(partitions).unwrap_or(0);
        self.wait_for_topic(name, self.0.config.retry_timeout, |topic| {
            topic.partitions.len() >= count && topic.partitions.values().all(|p| p.leader.is_some())
        })
        .await
    }

    /// Like [`Client::create_topic`], but returns as soon as the cluster has acknowledged the topic.
    pub async fn request_topic(
        &self,
        name: &str,
        partitions: i32,
        replication_factor: i16,
        configs: &[(&str, &str)],
    ) -> Result<(), ClientError> {
        let config = |(name, value): &(&str, &str)| {
            let value = Some(StrBytes::from_string((*value).to_owned()));
            CreatableTopicConfig::default().with_name(StrBytes::from_string((*name).to_owned())).with_value(value)
        };
        let topic = CreatableTopic::default()
            .with_name(topic_name(name))
            .with_num_partitions(partitions)
            .with_replication_factor(replication_factor)
            .with_configs(configs.iter().map(config).collect());
        let timeout = i32::try_from(self.0.config.request_timeout.as_millis()).unwrap_or(i32::MAX);
        let request = CreateTopicsRequest::default().with_topics(vec![topic]).with_timeout_ms(timeout);
        let tries = self.tries();
        let mut again = false;
        loop {
            let tried = match self.create_topic_once(name, request.clone()).await {
                // An earlier attempt did succeed.
                Err(e) if again && e.broker_error() == Some(ResponseError::TopicAlreadyExists) => Ok(()),
                tried => tried,
            };
            again = true;
            if let Some(outcome) = tries.last(tried).await {
                return outcome;
            }
        }
    }

    async fn create_topic_once(&self, name: &str, request: CreateTopicsRequest) -> Result<(), ClientError> {
        let metadata = self.refresh(&[]).await?;
        // Any broker forwards it (KIP-590); older clusters need the controller.
        let brokers = &metadata.brokers;
        let address = metadata.controller.and_then(|id| brokers.get(&id)).or(brokers.values().next());
        let address = address.ok_or_else(|| ClientError::Incomplete("Metadata without a broker".into()))?;
        let ResponseKind::CreateTopics(response) = self.call(address, request.into()).await? else {
            return Err(ClientError::Incomplete("CreateTopics".into()));
        };
        match response.topics.first().map(|topic| ResponseError::try_from_code(topic.error_code)) {
            Some(None) => Ok(()),
            Some(Some(error)) => Err(ClientError::Broker { what: format!("CreateTopics {name}"), error }),
            None => Err(ClientError::Incomplete("CreateTopics".into())),
        }
    }

    /// Polls the metadata until this many brokers are in it. A cluster that has just started may have none yet.
    pub async fn wait_for_brokers(&self, count: usize) -> Result<(), ClientError> {
        let deadline = time::now() + self.0.config.retry_timeout;
        while self.refresh(&[]).await?.brokers.len() < count {
            if time::now() >= deadline {
                return Err(ClientError::Timeout {
                    what: format!("{count} brokers"),
                    after: self.0.config.retry_timeout,
                });
            }
            time::sleep(Duration::from_millis(10)).await;
        }
        Ok(())
    }

    /// Polls each broker until it lists at least `count` brokers. Brokers learn of each other at different times.
    pub async fn wait_until_all_list(&self, count: usize) -> Result<(), ClientError> {
        let deadline = time::now() + self.0.config.retry_timeout;
        self.wait_for_brokers(count).await?;
        let request = request::metadata_of(&[]);
        let is_whole =
            |response| matches!(response, ResponseKind::Metadata(response) if response.brokers.len() >= count);
        for node in self.metadata().brokers.keys() {
            while !is_whole(self.call_broker(*node, request.clone()).await?) {
                if time::now() >= deadline {
                    let what = format!("{count} brokers in the metadata of broker {node}");
                    return Err(ClientError::Timeout { what, after: self.0.config.retry_timeout });
                }
                time::sleep(Duration::from_millis(10)).await;
            }
        }
        Ok(())
    }

    /// Polls a topic's metadata until `condition` holds.
    pub async fn wait_for_topic(
        &self,
        name: &str,
        within: Duration,
        condition: impl Fn(&Topic) -> bool,
    ) -> Result<Topic, ClientError> {
        let deadline = time::now() + within;
        loop {
            let seen = self.refresh(&[name]).await;
            if let Some(topic) = seen.as_ref().ok().and_then(|metadata| metadata.topics.get(name))
                && condition(topic)
            {
                return Ok(topic.clone());
            }
            if time::now() >= deadline {
                return Err(match seen {
                    Err(error) => error,
                    Ok(_) => {
                        ClientError::Timeout { what: format!("topic {name} in the expected state"), after: within }
                    }
                });
            }
            time::sleep(self.0.config.backoff).await;
        }
    }

    /// Waits until the broker at each bootstrap address lists all of these topics.
    pub async fn wait_until_known(&self, topics: &[String]) -> Result<(), ClientError> {
        let tries = self.tries();
        loop {
            if let Some(outcome) = tries.last(self.check_known(topics).await).await {
                return outcome;
            }
        }
    }

    async fn check_known(&self, topics: &[String]) -> Result<(), ClientError> {
        for address in &self.0.bootstrap {
            let request = request::all_topics();
            let ResponseKind::Metadata(response) = self.call(address, request.into()).await? else {
                return Err(ClientError::Incomplete("Metadata".into()));
            };
            let known = Metadata::default().updated(response).topics;
            if let Some(topic) = topics.iter().find(|topic| !known.contains_key(*topic)) {
                let what = format!("{topic} at {address}");
                return Err(ClientError::Broker { what, error: ResponseError::UnknownTopicOrPartition });
            }
        }
        Ok(())
    }
}
