//! Creates the topics of `KAFKA_CREATE_TOPICS` each time that the broker starts.

use std::sync::Arc;
use std::time::Duration;

use bellwether_env::time;
use bellwether_wire::messages::CreateTopicsRequest;
use bellwether_wire::messages::create_topics_request::{CreatableTopic, CreatableTopicConfig};
use bellwether_wire::{ResponseError, StrBytes};
use tokio::sync::watch;

use super::Metadata;

/// The list of topics, among a configuration's other settings.
pub(crate) const CREATE_TOPICS: &str = "create.topics";
/// The characters that separate the entries of that list. Line breaks always do.
pub(crate) const TOPIC_SEPARATOR: &str = "create.topics.separator";
const RETRY: Duration = Duration::from_millis(100);

/// Creates the topics. Returns once only those are left that need more brokers, which may in turn wait until this one is
/// healthy.
pub(super) async fn create_initial_topics(metadata: &Arc<Metadata>) {
    let others = &metadata.runtime.config.others;
    let separators = others.get(TOPIC_SEPARATOR).map_or(",", String::as_str);
    let Some(list) = others.get(CREATE_TOPICS) else { return };
    let entries = list.split(|c| c == '\n' || separators.contains(c)).map(str::trim);
    let topics = entries.filter(|entry| !entry.is_empty()).filter_map(|entry| {
        let topic = parse(entry);
        if topic.is_none() {
            tracing::error!("KAFKA_CREATE_TOPICS: '{entry}' is not NAME:PARTITIONS:REPLICAS[:CLEANUP_POLICY]");
        }
        topic
    });
    let topics: Vec<_> = topics.collect();
    metadata.creating.lock().extend(topics.iter().map(|topic| topic.name.clone()));
    let (busy, mut done) = watch::channel(());
    metadata.runtime.spawn(create_all(metadata.clone(), topics, busy));
    let _ = done.changed().await;
}

fn parse(entry: &str) -> Option<CreatableTopic> {
    let text = |field: &str| StrBytes::from(field.to_owned());
    let (mut fields, mut topic) = (entry.split(':').map(str::trim), CreatableTopic::default());
    topic.name = text(fields.next()?).into();
    (topic.num_partitions, topic.replication_factor) = (fields.next()?.parse().ok()?, fields.next()?.parse().ok()?);
    if let Some(policy) = fields.next().filter(|policy| !policy.is_empty()) {
        let config = CreatableTopicConfig::default().with_name("cleanup.policy".into());
        topic.configs.push(config.with_value(Some(text(policy))));
    }
    Some(topic)
}

async fn create_all(metadata: Arc<Metadata>, mut topics: Vec<CreatableTopic>, busy: watch::Sender<()>) {
    let _ = metadata.registration.running.subscribe().wait_for(|running| *running).await;
    topics.sort_by_key(|topic| topic.replication_factor);
    let mut busy = Some(busy);
    for topic in topics {
        let (name, replicas) = (topic.name.to_string(), usize::try_from(topic.replication_factor).unwrap_or(1));
        while metadata.image.read().brokers().values().filter(|broker| !broker.fenced).count() < replicas {
            if busy.take().is_some() {
                tracing::warn!("KAFKA_CREATE_TOPICS: {name} is created once {replicas} brokers run");
            }
            time::sleep(RETRY).await;
        }
        let request = CreateTopicsRequest::default().with_topics(vec![topic]);
        while let Some(result) = metadata.create_topics(&request).await.topics.pop() {
            match ResponseError::try_from_code(result.error_code) {
                None | Some(ResponseError::TopicAlreadyExists) => break,
                Some(ResponseError::NotController) => time::sleep(RETRY).await,
                Some(error) => {
                    let why = result.error_message.unwrap_or_default();
                    tracing::error!("KAFKA_CREATE_TOPICS: cannot create {name}: {error}: {why}");
                    break;
                }
            }
        }
        metadata.creating.lock().retain(|creating| creating.as_str() != name);
    }
}
