//! DescribeConfigs from this broker's state (`ConfigHelper.scala`): every configuration of Kafka, with its value,
//! source and synonyms.

use std::collections::{BTreeMap, BTreeSet};

use bellwether_core::{CLIENT_METRICS_CONFIGS, ConfigKind, ConfigResource, check_topic_name};
use bellwether_wire::messages::describe_configs_request::DescribeConfigsResource;
use bellwether_wire::messages::describe_configs_response::{DescribeConfigsResourceResult, DescribeConfigsResult};
use bellwether_wire::messages::{DescribeConfigsRequest, DescribeConfigsResponse};
use bellwether_wire::{ResponseError, StrBytes};

use super::loggers;
use crate::config::Config;
use crate::config::changes::{BROKER, BROKER_LOGGER, CLIENT_METRICS, GROUP, TOPIC};
use crate::config::described::{DYNAMIC_DEFAULT_BROKER_CONFIG, Described};
use crate::config::dynamic::Dynamic;
use crate::config::entries::{TopicEntries, broker_entry, entry, group_entry, shared_entry, synonym};
use crate::config::group::GROUP_CONFIGS;
use crate::metadata::Metadata;

/// `ConfigSource` values other than those of broker configurations.
const DYNAMIC_BROKER_LOGGER_CONFIG: i8 = 6;
const CLIENT_METRICS_CONFIG: i8 = 7;

/// DescribeConfigs.
pub(crate) fn describe_configs(metadata: &Metadata, request: &DescribeConfigsRequest) -> DescribeConfigsResponse {
    let mut response = DescribeConfigsResponse::default();
    let known = [TOPIC, BROKER, BROKER_LOGGER, CLIENT_METRICS, GROUP];
    if let Some(unknown) = request.resources.iter().find(|resource| !known.contains(&resource.resource_type)) {
        // Fails the whole request.
        let why = format!("Unexpected resource type UNKNOWN for resource {}", unknown.resource_name.as_str());
        let refused = |resource: &DescribeConfigsResource| {
            let mut result = DescribeConfigsResult::default();
            (result.resource_type, result.resource_name) = (resource.resource_type, resource.resource_name.clone());
            (result.error_code, result.error_message) =
                (ResponseError::InvalidRequest.code(), Some(StrBytes::from(why.clone())));
            result
        };
        response.results = request.resources.iter().map(refused).collect();
        return response;
    }
    // Describe each resource once, even if it is named repeatedly, so that a small request cannot cause a huge
    // response. The keys requested for a resource are merged, and `None` stands for every key.
    let mut wanted = BTreeMap::new();
    for resource in &request.resources {
        let keys = wanted.entry(identity(resource)).or_insert_with(|| Some(BTreeSet::new()));
        match resource.configuration_keys.as_ref().filter(|more| !more.is_empty()) {
            Some(more) => keys.iter_mut().for_each(|keys| keys.extend(more.iter().map(StrBytes::as_str))),
            None => *keys = None,
        }
    }
    let dynamic = Dynamic::of(&metadata.image.read(), metadata.runtime.node());
    let runtime = &metadata.runtime;
    // A provider's file may have changed since the broker read it.
    let config = if dynamic.has_references() { runtime.live() } else { runtime.config.under(&dynamic).into() };
    let ours = match request.resources.iter().all(|resource| resource.resource_type == TOPIC) {
        true => runtime.config.described_for_topics(&dynamic),
        false => runtime.config.described(&dynamic),
    };
    let topic_entries = TopicEntries::new(&config, &ours);
    for resource in &request.resources {
        let Some(keys) = wanted.remove(&identity(resource)) else { continue };
        let mut result = DescribeConfigsResult::default();
        (result.resource_type, result.resource_name) = (resource.resource_type, resource.resource_name.clone());
        match describe(metadata, &config, resource, &ours, &topic_entries) {
            Ok(mut configs) => {
                if let Some(keys) = keys {
                    configs.retain(|config| keys.contains(config.name.as_str()));
                }
                for config in &mut configs {
                    if !request.include_synonyms {
                        config.synonyms.clear();
                    }
                    if !request.include_documentation && resource.resource_type != BROKER_LOGGER {
                        config.documentation = None;
                    }
                }
                result.configs = configs;
            }
            Err((error, message)) => {
                result.error_code = error.code();
                // Without a message, Kafka sends an empty string.
                result.error_message = Some(StrBytes::from(message.unwrap_or_default()));
            }
        }
        response.results.push(result);
    }
    response
}

/// The identity of a resource. Broker ids have several spellings: 1, 01, +1.
fn identity(resource: &DescribeConfigsResource) -> (i8, Result<i32, &str>) {
    let name = resource.resource_name.as_str();
    let is_broker = matches!(resource.resource_type, BROKER | BROKER_LOGGER);
    (resource.resource_type, name.parse().ok().filter(|_| is_broker).ok_or(name))
}

type Configs = Result<Vec<DescribeConfigsResourceResult>, (ResponseError, Option<String>)>;

fn invalid(message: String) -> Configs {
    Err((ResponseError::InvalidRequest, Some(message)))
}

/// Describes a resource. `config` is in effect on the broker, and `described` has the sources of its values.
fn describe(
    metadata: &Metadata,
    config: &Config,
    resource: &DescribeConfigsResource,
    described: &[Described],
    topic_entries: &TopicEntries<'_>,
) -> Configs {
    let name = resource.resource_name.as_str();
    let ours = metadata.runtime.node();
    match resource.resource_type {
        TOPIC => {
            check_topic_name(name).map_err(|refused| (refused.error, Some(refused.message)))?;
            let own = metadata.image.read().topic_named(name).map(|topic| topic.configs.clone());
            Ok(topic_entries.of(&own.ok_or((ResponseError::UnknownTopicOrPartition, None))?))
        }
        // The dynamic configurations for all brokers.
        BROKER if name.is_empty() => {
            let set =
                |config: &&Described| config.sources.iter().any(|(from, _)| *from == DYNAMIC_DEFAULT_BROKER_CONFIG);
            Ok(described.iter().filter(set).map(|config| shared_entry(config, described)).collect())
        }
        BROKER_LOGGER if name.is_empty() => invalid("Broker id must not be empty".to_owned()),
        BROKER | BROKER_LOGGER => match name.parse::<i32>() {
            Err(_) => invalid(format!("Broker id must be an integer, but it is: {name}")),
            Ok(id) if id != ours && resource.resource_type == BROKER => {
                invalid(format!("Unexpected broker id, expected {ours} or empty string, but received {name}"))
            }
            Ok(id) if id != ours => invalid(format!("Unexpected broker id, expected {ours} but received {name}")),
            Ok(_) if resource.resource_type == BROKER => {
                Ok(described.iter().map(|one| broker_entry(one, one.value(config), described)).collect())
            }
            Ok(_) => {
                let logger = |(name, level): (String, _)| {
                    let mut logger = DescribeConfigsResourceResult::default();
                    (logger.name, logger.value) = (name.into(), Some(StrBytes::from_static_str(level)));
                    logger.with_config_source(DYNAMIC_BROKER_LOGGER_CONFIG)
                };
                Ok(loggers::levels().into_iter().map(logger).collect())
            }
        },
        GROUP if name.is_empty() => invalid("Group name must not be empty".to_owned()),
        // As in Kafka, whether the group exists or not.
        GROUP => {
            let own =
                metadata.image.read().configs(&ConfigResource::Group(name.to_owned())).cloned().unwrap_or_default();
            Ok(GROUP_CONFIGS.iter().filter_map(|setting| group_entry(config, setting, &own, described)).collect())
        }
        CLIENT_METRICS if name.is_empty() => invalid("Client metrics subscription name must not be empty".to_owned()),
        // The subscription's own values, with defaults for the rest.
        CLIENT_METRICS => {
            let resource = ConfigResource::ClientMetrics(name.to_owned());
            let own = metadata.image.read().configs(&resource).cloned().unwrap_or_default();
            let one = |(name, kind, default, words): &(&str, ConfigKind, &str, &str)| {
                let synonyms = own.get(*name).map(|value| synonym(name, Some(value), CLIENT_METRICS_CONFIG));
                let value = own.get(*name).map_or(*default, String::as_str).to_owned();
                entry(name, Some(value), Some(*kind), synonyms.into_iter().collect(), words)
            };
            Ok(CLIENT_METRICS_CONFIGS.iter().map(one).collect())
        }
        _ => invalid(format!("Unexpected resource type UNKNOWN for resource {name}")),
    }
}
