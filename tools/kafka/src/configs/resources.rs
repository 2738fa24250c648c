//! `kafka-configs` for topics, brokers, loggers, groups and client metrics.

use bellwether_wire::ResponseError;
use bellwether_wire::messages::describe_configs_response::DescribeConfigsResourceResult;
use bellwether_wire::messages::incremental_alter_configs_request::{AlterConfigsResource, AlterableConfig};
use bellwether_wire::messages::{DescribeConfigsResponse, IncrementalAlterConfigsRequest, ListConfigResourcesRequest};

use super::{Changes, singular};
use crate::admin::{Admin, BROKER, TOPIC, To, text};
use crate::failure::{Exception, Outcome, check, throw};
use crate::groups;
use crate::java::{self, join};

/// Kafka's names for where a value comes from, by their codes.
const SOURCES: [&str; 9] = [
    "UNKNOWN",
    "DYNAMIC_TOPIC_CONFIG",
    "DYNAMIC_BROKER_CONFIG",
    "DYNAMIC_DEFAULT_BROKER_CONFIG",
    "STATIC_BROKER_CONFIG",
    "DEFAULT_CONFIG",
    "DYNAMIC_BROKER_LOGGER_CONFIG",
    "DYNAMIC_CLIENT_METRICS_CONFIG",
    "DYNAMIC_GROUP_CONFIG",
];

/// The type of an entity's resource, and the source of the values that were set on the entity itself.
fn codes(kind: &str, name: &str) -> (i8, i8) {
    match kind {
        "topics" => (TOPIC, 1),
        "brokers" if name.is_empty() => (BROKER, 3),
        "brokers" => (BROKER, 2),
        "broker-loggers" => (8, 6),
        "client-metrics" => (16, 7),
        _ => (32, 8),
    }
}

pub async fn describe(admin: &Admin, kind: &str, name: Option<&str>, all: bool) -> Outcome {
    let names = match name {
        None => existing(admin, kind).await?.0,
        Some(name) => {
            if kind == "topics" {
                check_topic_name(name)?;
            }
            if !all && matches!(existing(admin, kind).await?, (names, true) if !names.iter().any(|it| it == name)) {
                say!("The {} '{name}' doesn't exist and doesn't have dynamic config.", singular(kind));
                return Ok(());
            }
            vec![name.to_owned()]
        }
    };
    for name in names {
        match name.as_str() {
            "" => say!("Default configs for {kind} in the cluster are:"),
            _ => say!("{} configs for {} {name} are:", if all { "All" } else { "Dynamic" }, singular(kind)),
        }
        let (resource, own) = codes(kind, &name);
        let mut configs = admin.describe_config(resource, &name).await?.configs;
        configs.sort_by(|a, b| a.name.cmp(&b.name));
        for config in configs.iter().filter(|config| all || config.config_source == own) {
            let synonyms = config.synonyms.iter().map(|it| {
                let source = SOURCES.get(it.source as usize).unwrap_or(&SOURCES[0]);
                format!("{source}:{}={}", it.name, it.value.as_deref().unwrap_or("null"))
            });
            let value = config.value.as_deref().unwrap_or("null");
            say!("  {}={value} sensitive={} synonyms={{{}}}", config.name, config.is_sensitive, join(synonyms, ", "));
        }
    }
    Ok(())
}

/// The entities of a type, and whether the cluster has told all of them.
async fn existing(admin: &Admin, kind: &str) -> Result<(Vec<String>, bool), Exception> {
    let configured = async || {
        let request = ListConfigResourcesRequest::default().with_resource_types(vec![codes(kind, "").0]);
        let listed =
            admin.call(To::Any, request, |it| check(it.error_code, &None).map(|()| it.config_resources)).await?;
        Ok::<_, Exception>(Vec::from_iter(listed.iter().map(|resource| resource.resource_name.to_string())))
    };
    let names = match kind {
        "topics" => {
            let topics = admin.list_topics().await?.into_iter().map(|topic| topic.name);
            java::map_order(topics, java::DEFAULT_CAPACITY, |name| java::hash(name))
        }
        "client-metrics" => configured().await?,
        "groups" => {
            let groups = groups::all(admin).await?.into_iter().map(|group| group.group_id.to_string());
            let hidden = [ResponseError::UnsupportedVersion, ResponseError::ClusterAuthorizationFailed];
            match configured().await {
                Err(error) if hidden.into_iter().any(|it| error.is(it)) => return Ok((groups.collect(), false)),
                more => java::distinct(groups.chain(more?), PartialEq::eq),
            }
        }
        _ => admin
            .describe_cluster(false)
            .await?
            .1
            .iter()
            .map(|node| node.id.to_string())
            .chain([String::new()])
            .collect(),
    };
    Ok((names, true))
}

fn check_topic_name(name: &str) -> Outcome {
    let why = match name {
        "" => "the empty string is not allowed".to_owned(),
        "." | ".." => format!("'{name}' is not allowed"),
        _ if name.chars().count() > 249 => format!("the length of '{name}' is longer than the max allowed length 249"),
        _ if name.chars().all(|c| c.is_ascii_alphanumeric() || "._-".contains(c)) => return Ok(()),
        _ => format!("'{name}' contains one or more characters other than ASCII alphanumerics, '.', '_' and '-'"),
    };
    throw("InvalidTopicException", format!("Topic name is invalid: {why}"))
}

pub async fn alter(admin: &Admin, kind: &str, name: &str, changes: &Changes) -> Outcome {
    let (resource, own) = codes(kind, name);
    if kind == "broker-loggers" {
        let loggers = admin.describe_config(resource, name).await?.configs;
        let unknown = changes.deleted_keys().chain(changes.added_keys());
        let unknown = join(unknown.filter(|key| !loggers.iter().any(|logger| logger.name.as_str() == *key)), ",");
        if !unknown.is_empty() {
            return throw("InvalidConfigurationException", format!("Invalid broker logger(s): {unknown}"));
        }
    }
    let change = |key: &str, value: &str, operation| {
        AlterableConfig::default().with_name(text(key)).with_value(Some(text(value))).with_config_operation(operation)
    };
    let deleted = changes.deleted_keys().map(|key| change(key, "", 1));
    let configs = deleted.chain(changes.added.iter().map(|(key, value)| change(key, value, 0))).collect();
    let changed = AlterConfigsResource::default().with_resource_type(resource).with_resource_name(text(name));
    let request = IncrementalAlterConfigsRequest::default().with_resources(vec![changed.with_configs(configs)]);
    let to = if admin.to_controllers && resource == BROKER { To::Any } else { Admin::owner(resource, name) };
    admin
        .call(to, request, |it| it.responses.iter().try_for_each(|it| check(it.error_code, &it.error_message)))
        .await?;

    // The first synonym has the value as it was written. A broker hides the value of a password.
    let is_current = |config: &DescribeConfigsResourceResult| {
        let value = config.synonyms.first().map_or(&config.value, |it| &it.value).as_deref();
        match changes.added.iter().find(|(key, _)| key == config.name.as_str()) {
            Some((_, new)) => config.config_source == own && value.is_none_or(|value| value == new),
            None => config.config_source != own || !changes.deleted_keys().any(|key| key == config.name.as_str()),
        }
    };
    let shows_it = |response: DescribeConfigsResponse| {
        response.results.iter().filter(|result| result.error_code == 0).all(|result| {
            let is_shown = |key| result.configs.iter().any(|config| config.name.as_str() == key);
            // The default entity has only the settings that were made.
            result.configs.iter().all(is_current) && (!name.is_empty() || changes.added_keys().all(is_shown))
        })
    };
    if kind != "broker-loggers" {
        admin.await_brokers(Admin::config_request(resource, name), shows_it).await;
    }
    Ok(())
}
