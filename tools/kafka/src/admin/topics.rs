//! Reads topics and configurations.

use std::collections::BTreeSet;

use bellwether_wire::messages::describe_configs_request::DescribeConfigsResource;
use bellwether_wire::messages::describe_configs_response::DescribeConfigsResult;
use bellwether_wire::messages::describe_topic_partitions_request::{Cursor, TopicRequest};
use bellwether_wire::messages::{BrokerId, DescribeConfigsRequest, DescribeTopicPartitionsRequest, MetadataResponse};
use bellwether_wire::{ResponseError, Uuid};

use super::{Admin, Node, To, TopicPartition, all_topics, metadata_of, text, topic_name};
use crate::failure::{Exception, check};
use crate::java;

/// `ConfigResource.Type`.
pub const TOPIC: i8 = 2;
pub const BROKER: i8 = 4;
const BROKER_LOGGER: i8 = 8;

pub struct Topic {
    pub name: String,
    pub id: Uuid,
    pub is_internal: bool,
    /// Why it has no partitions here, if that is so.
    pub error: Result<(), Exception>,
    /// In order.
    pub partitions: Vec<Partition>,
}

pub struct Partition {
    pub index: i32,
    /// None unless the leader is a live broker.
    pub leader: Option<Node>,
    pub replicas: Vec<i32>,
    pub isr: Vec<i32>,
    /// The eligible leader replicas and the last known ones, if the response has them.
    pub elr: Option<[Vec<i32>; 2]>,
}

impl Topic {
    pub fn all_partitions(&self) -> impl Iterator<Item = TopicPartition> {
        self.partitions.iter().map(|partition| TopicPartition::new(&self.name, partition.index))
    }

    /// The order in which Kafka's admin client describes topics. It passes them through three maps.
    pub fn in_java_order(topics: Vec<Topic>) -> Vec<Topic> {
        let capacities = [topics.len(), topics.len() * 4 / 3 + 1, topics.len()];
        capacities
            .into_iter()
            .fold(topics, |topics, capacity| java::map_order(topics, capacity, |it| java::hash(&it.name)))
    }

    pub fn all_in(metadata: &MetadataResponse) -> Vec<Topic> {
        let nodes = Node::all_in(metadata);
        let topics = metadata.topics.iter().map(|topic| {
            let mut partitions = Vec::from_iter(topic.partitions.iter().map(|partition| Partition {
                index: partition.partition_index,
                leader: nodes.iter().find(|node| node.id == partition.leader_id.0).cloned(),
                replicas: ids(&partition.replica_nodes),
                isr: ids(&partition.isr_nodes),
                elr: None,
            }));
            partitions.sort_by_key(|partition| partition.index);
            let name = topic.name.as_ref().map(|name| name.to_string()).unwrap_or_default();
            Topic {
                name,
                id: topic.topic_id,
                is_internal: topic.is_internal,
                error: check(topic.error_code, &None),
                partitions,
            }
        });
        topics.collect()
    }
}

fn ids(brokers: &[BrokerId]) -> Vec<i32> {
    brokers.iter().map(|id| id.0).collect()
}

impl Admin {
    /// All topics that the user may see, in the broker's order.
    pub async fn list_topics(&self) -> Result<Vec<Topic>, Exception> {
        self.call(To::Any, all_topics(), |response| Ok(Topic::all_in(&response))).await
    }

    /// These topics, without their eligible leaders. Fails if one of them cannot be described.
    pub async fn topics(&self, names: impl IntoIterator<Item = &str>) -> Result<Vec<Topic>, Exception> {
        self.call(To::Any, metadata_of(&Vec::from_iter(BTreeSet::from_iter(names))), |response| {
            Topic::all_in(&response).into_iter().map(|topic| topic.error.clone().map(|()| topic)).collect()
        })
        .await
    }

    /// Like [`Admin::topics`], but with the eligible leaders, and in pages of at most `limit` partitions.
    pub async fn describe_topics(&self, names: &[&str], limit: i32) -> Result<Vec<Topic>, Exception> {
        let (nodes, mut topics) = (self.describe_cluster(false).await?.1, Vec::<Topic>::new());
        let mut request = DescribeTopicPartitionsRequest::default()
            .with_topics(names.iter().map(|name| TopicRequest::default().with_name(topic_name(name))).collect())
            .with_response_partition_limit(limit)
            .with_cursor(None);
        loop {
            let page = match self.call(To::Any, request.clone(), Ok).await {
                Err(error) if error.is(ResponseError::UnsupportedVersion) => {
                    return self.topics(names.iter().copied()).await;
                }
                page => page?,
            };
            for topic in page.topics {
                check(topic.error_code, &None)?;
                let name = topic.name.map(|name| name.to_string()).unwrap_or_default();
                let partitions = topic.partitions.into_iter().map(|partition| Partition {
                    index: partition.partition_index,
                    leader: nodes.iter().find(|node| node.id == partition.leader_id.0).cloned(),
                    replicas: ids(&partition.replica_nodes),
                    isr: ids(&partition.isr_nodes),
                    elr: Some(
                        [partition.eligible_leader_replicas, partition.last_known_elr]
                            .map(|elr| ids(&elr.unwrap_or_default())),
                    ),
                });
                match topics.last_mut().filter(|last| last.name == name) {
                    Some(begun) => begun.partitions.extend(partitions),
                    None => {
                        let (id, is_internal, partitions) = (topic.topic_id, topic.is_internal, partitions.collect());
                        topics.push(Topic { name, id, is_internal, error: Ok(()), partitions });
                    }
                }
            }
            let Some(next) = page.next_cursor else { return Ok(topics) };
            request.topics.retain(|topic| topic.name >= next.topic_name);
            let next =
                Some(Cursor::default().with_topic_name(next.topic_name).with_partition_index(next.partition_index));
            if std::mem::replace(&mut request.cursor, next) == request.cursor {
                return Err(Exception::of(ResponseError::InvalidRequest).saying("The broker returns no partitions."));
            }
        }
    }

    /// The node that has a resource's configuration.
    pub fn owner(kind: i8, name: &str) -> To<'static> {
        name.parse().ok().filter(|_| [BROKER, BROKER_LOGGER].contains(&kind)).map_or(To::Any, To::Node)
    }

    pub fn config_request(kind: i8, name: &str) -> DescribeConfigsRequest {
        let resource = DescribeConfigsResource::default().with_resource_type(kind).with_resource_name(text(name));
        let resource = resource.with_configuration_keys(None);
        DescribeConfigsRequest::default().with_include_synonyms(true).with_resources(vec![resource])
    }

    /// The configuration of one resource, in the broker's order.
    pub async fn describe_config(&self, kind: i8, name: &str) -> Result<DescribeConfigsResult, Exception> {
        self.call(Admin::owner(kind, name), Admin::config_request(kind, name), |mut response| {
            let result = response.results.pop().ok_or_else(|| Exception::of(ResponseError::UnknownServerError))?;
            check(result.error_code, &result.error_message).map(|()| result)
        })
        .await
    }
}
