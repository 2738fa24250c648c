//! Auto-creation of topics when clients request their metadata.

use std::collections::BTreeSet;
use std::sync::Arc;

use bellwether_core::check_topic_name;
use bellwether_wire::messages::create_topics_request::CreatableTopic;
use bellwether_wire::messages::{CreateTopicsRequest, TopicName};

use super::Api;
use crate::host::CoordinatorTopic;

/// Timeout for the controller.
const TIMEOUT_MS: i32 = 1_000;

/// Starts to create topics whose metadata a client has requested. As in Kafka, the client does not wait: the response
/// reports the topics as unknown, and the client retries. The defaults are the controller's, unless this broker sets
/// its own (`AutoTopicCreationManager`).
pub(super) fn auto_create(api: &Arc<Api>, names: BTreeSet<TopicName>) {
    if names.is_empty() {
        return;
    }
    let mut creating = api.metadata.creating.lock();
    let begins = |name: &TopicName| check_topic_name(name).is_ok() && creating.insert(name.clone());
    let names: BTreeSet<_> = names.into_iter().filter(begins).collect();
    drop(creating);
    if names.is_empty() {
        return;
    }
    let creator = api.clone();
    api.runtime.spawn(async move {
        let topic = |name: &TopicName| {
            let mut topic = CreatableTopic::default();
            topic.name = name.clone();
            let config = &creator.runtime.config;
            topic.num_partitions = if config.is_set("num.partitions") { config.num_partitions } else { -1 };
            topic.replication_factor =
                if config.is_set("default.replication.factor") { config.replication_factor } else { -1 };
            topic
        };
        let mut request = CreateTopicsRequest::default();
        request.topics = names.iter().filter(|name| CoordinatorTopic::named(name).is_none()).map(topic).collect();
        request.timeout_ms = TIMEOUT_MS;
        for name in &names {
            // The coordinators' topics need their own configuration, or retention would delete the coordinators' state.
            if let Some(topic) = CoordinatorTopic::named(name) {
                topic.create(&creator.metadata).await;
            }
        }
        if !request.topics.is_empty() {
            creator.metadata.create_topics(&request).await;
        }
        creator.metadata.creating.lock().retain(|name| !names.contains(name));
    });
}
