//! Requests to create, extend and delete topics.

use std::collections::{BTreeMap, BTreeSet};

use bellwether_core::{CreateTopic, Decisions};
use bellwether_env::random;
use bellwether_trace::TopicId;
use bellwether_wire::messages::create_topics_response::{CreatableTopicConfigs, CreatableTopicResult};
use bellwether_wire::messages::delete_topics_response::DeletableTopicResult;
use bellwether_wire::messages::describe_configs_response::DescribeConfigsResourceResult;
use bellwether_wire::messages::{
    self, CreatePartitionsRequest, CreatePartitionsResponse, CreateTopicsRequest, CreateTopicsResponse,
    DeleteTopicsRequest, DeleteTopicsResponse, TopicName,
};
use bellwether_wire::{ResponseError, StrBytes, Uuid};

use super::ControllerNode;
use super::admin::{decide_or_reject, error_fields};
use crate::config::changes::Refused;
use crate::config::dynamic::Dynamic;
use crate::config::entries::TopicEntries;
use crate::config::warn_without_effect;

impl ControllerNode {
    /// CreateTopics.
    pub(crate) fn create_topics(
        &self,
        decisions: &mut Decisions<'_>,
        request: &CreateTopicsRequest,
    ) -> CreateTopicsResponse {
        let continuity = self.runtime.continuity.as_ref().filter(|continuity| continuity.is_whole(decisions.image()));
        let id_from_name = |name: &str| continuity?.id_for(name);
        let topic = |t: &messages::create_topics_request::CreatableTopic| CreateTopic {
            name: t.name.to_string(),
            id: id_from_name(&t.name).unwrap_or_else(|| TopicId(random::uuid().as_u128())),
            num_partitions: t.num_partitions,
            replication_factor: t.replication_factor,
            assignments: t
                .assignments
                .iter()
                .map(|a| (a.partition_index, a.broker_ids.iter().map(|id| id.0).collect()))
                .collect(),
            configs: t.configs.iter().map(|c| (c.name.to_string(), c.value.as_ref().map(|v| v.to_string()))).collect(),
        };
        let topics = request.topics.iter().map(topic).collect();
        let outcome = decisions.decide(|c, _| c.create_topics(topics, request.validate_only));
        let mut response = CreateTopicsResponse::default();
        let mut outcomes = outcome.map(Vec::into_iter);
        let dynamic = Dynamic::of(decisions.image(), self.node);
        let (config, described) =
            (self.runtime.config.under(&dynamic), self.runtime.config.described_for_topics(&dynamic));
        let topic_entries = TopicEntries::new(&config, &described);
        let mut twice = BTreeSet::new();
        for topic in &request.topics {
            let mut result = CreatableTopicResult::default();
            (result.name, result.error_message) = (topic.name.clone(), None);
            (result.num_partitions, result.replication_factor) = (-1, -1);
            match &mut outcomes {
                Err(error) => result.error_code = error.code(),
                Ok(outcomes) => match outcomes.next() {
                    Some(Ok(created)) => {
                        if let Some(continuity) = continuity.filter(|_| !request.validate_only) {
                            continuity.created(&topic.name, created.id);
                        }
                        warn_without_effect(created.configs.keys().map(String::as_str));
                        result.topic_id = Uuid::from_u128(created.id.0);
                        result.num_partitions = created.num_partitions;
                        result.replication_factor = created.replication_factor;
                        // All effective configurations, according to this node's own configuration (KIP-525).
                        let entries = topic_entries.of(&created.configs).into_iter();
                        let config = |entry: DescribeConfigsResourceResult| {
                            let mut config = CreatableTopicConfigs::default();
                            // Values set by the client are repeated as sent: TRUE, not true.
                            let set = topic.configs.iter().rev().find(|set| set.name == entry.name);
                            let value = set.map_or(entry.value, |set| set.value.clone());
                            (config.name, config.value) = (entry.name, value);
                            (config.config_source, config.is_sensitive) = (entry.config_source, entry.is_sensitive);
                            config
                        };
                        result.configs = Some(entries.map(config).collect());
                    }
                    Some(Err(refused)) => {
                        // A repeated name gets a single result.
                        if refused.error == ResponseError::InvalidRequest && !twice.insert(&topic.name) {
                            continue;
                        }
                        result.error_code = refused.error.code();
                        result.error_message = Some(StrBytes::from(refused.message));
                    }
                    None => result.error_code = ResponseError::UnknownServerError.code(),
                },
            }
            response.topics.push(result);
        }
        response
    }

    /// DeleteTopics (`ControllerApis.deleteTopics`). Does not delete topics that the request names more than once, by
    /// name or by id.
    pub(crate) fn delete_topics(
        &self,
        decisions: &mut Decisions<'_>,
        version: i16,
        request: &DeleteTopicsRequest,
    ) -> DeleteTopicsResponse {
        let mut response = DeleteTopicsResponse::default();
        let mut reply = |name: Option<&TopicName>, id: Uuid, outcome: Result<(), Refused>| {
            let mut result = DeletableTopicResult::default();
            (result.name, result.topic_id) = (name.cloned(), id);
            (result.error_code, result.error_message) = error_fields(outcome);
            response.responses.push(result);
        };
        let refuse = |error: ResponseError, message: &str| Err((error, Some(message.to_owned())));
        let invalid = |message: &str| refuse(ResponseError::InvalidRequest, message);
        // Versions before 6 have a separate field for names.
        let older = request.topic_names.iter().map(|name| (Some(name), Uuid::nil()));
        let topics = request.topics.iter().map(|topic| (topic.name.as_ref(), topic.topic_id)).chain(older);
        let (mut names, mut ids) = (BTreeMap::new(), BTreeMap::new());
        for (name, id) in topics {
            match name {
                // Clients before version 3 do not know TOPIC_DELETION_DISABLED.
                _ if !self.runtime.config.delete_topics && version < 3 => {
                    reply(name, id, Err((ResponseError::InvalidRequest, None)))
                }
                _ if !self.runtime.config.delete_topics => {
                    reply(name, id, Err((ResponseError::TopicDeletionDisabled, None)))
                }
                None if id.is_nil() => reply(None, id, invalid("Neither topic name nor id were specified.")),
                None => *ids.entry(id).or_insert(0) += 1,
                Some(name) if id.is_nil() => *names.entry(name).or_insert(0) += 1,
                Some(_) => reply(name, id, invalid("You may not specify both topic name and topic id.")),
            }
        }
        let mut doomed: BTreeMap<Uuid, TopicName> = BTreeMap::new();
        for (id, times) in &ids {
            let name = decisions.image().topic(TopicId(id.as_u128())).map(|t| t.name.clone());
            match name {
                _ if *times > 1 => reply(None, *id, invalid("Duplicate topic id.")),
                None => reply(None, *id, refuse(ResponseError::UnknownTopicId, "There is no topic with this id.")),
                Some(name) => drop(doomed.insert(*id, TopicName(StrBytes::from(name)))),
            }
        }
        for (name, times) in names {
            let id = decisions.image().topic_named(name).map(|t| Uuid::from_u128(t.id.0));
            match id {
                _ if times > 1 => reply(Some(name), Uuid::nil(), invalid("Duplicate topic name.")),
                None => {
                    let unknown = refuse(ResponseError::UnknownTopicOrPartition, "There is no topic with this name.");
                    reply(Some(name), Uuid::nil(), unknown);
                }
                // The request has this topic both by name and by id. One result covers both entries.
                Some(id) if ids.contains_key(&id) => {
                    doomed.remove(&id);
                    reply(Some(name), id, invalid("The provided topic name maps to an ID that was already supplied."));
                }
                Some(id) => drop(doomed.insert(id, name.clone())),
            }
        }
        for (id, name) in &doomed {
            let deleted = decisions.decide(|c, _| c.delete_topic(TopicId(id.as_u128()))).and_then(|r| r);
            reply(Some(name), *id, deleted.map_err(|error| (error, None)));
        }
        response
    }

    /// CreatePartitions, one topic at a time.
    pub(crate) fn create_partitions(
        &self,
        decisions: &mut Decisions<'_>,
        request: &CreatePartitionsRequest,
    ) -> CreatePartitionsResponse {
        use messages::create_partitions_response::CreatePartitionsTopicResult;
        let mut response = CreatePartitionsResponse::default();
        let mut counts: BTreeMap<&str, usize> = BTreeMap::new();
        request.topics.iter().for_each(|topic| *counts.entry(topic.name.as_str()).or_default() += 1);
        for topic in &request.topics {
            // The first entry with a name provides the result for all.
            let Some(count) = counts.remove(topic.name.as_str()) else { continue };
            let twice = count > 1;
            let outcome = if twice {
                Err((ResponseError::InvalidRequest, Some("Duplicate topic name.".to_owned())))
            } else {
                let replicas = |a: &messages::create_partitions_request::CreatePartitionsAssignment| {
                    a.broker_ids.iter().map(|id| id.0).collect::<Vec<_>>()
                };
                let rows = topic.assignments.as_ref().map(|rows| rows.iter().map(replicas).collect::<Vec<_>>());
                let (name, count) = (topic.name.as_str(), topic.count);
                decide_or_reject(decisions, |c| {
                    c.create_partitions(name, count, rows.as_deref(), request.validate_only)
                })
            };
            let mut result = CreatePartitionsTopicResult::default();
            result.name = topic.name.clone();
            (result.error_code, result.error_message) = error_fields(outcome);
            response.results.push(result);
        }
        response
    }
}
