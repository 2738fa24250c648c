//! `kafka-topics --describe`.

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use bellwether_wire::messages::ListPartitionReassignmentsRequest;
use bellwether_wire::messages::list_partition_reassignments_response::{
    OngoingPartitionReassignment, OngoingTopicReassignment,
};
use bellwether_wire::{ResponseError, Uuid};

use super::{existing, names};
use crate::admin::{Admin, Partition, TOPIC, To, Topic};
use crate::failure::{Outcome, check, illegal};
use crate::java::{self, join};
use crate::options::Options;

/// The options that select partitions.
pub const FILTERS: [&str; 4] =
    ["under-replicated-partitions", "under-min-isr-partitions", "at-min-isr-partitions", "unavailable-partitions"];
/// `ConfigSource.DEFAULT_CONFIG`.
const DEFAULT: i8 = 5;

pub async fn run(admin: &Admin, options: &Options) -> Outcome {
    let topics = selected(admin, options).await?;
    let moving = if topics.is_empty() { Vec::new() } else { reassignments(admin).await? };
    let is_filtered = options.count(&FILTERS) > 0;
    for Topic { name, id, partitions, .. } in &topics {
        let configs = admin.describe_config(TOPIC, name).await?.configs;
        let configs = java::map_order(configs, java::DEFAULT_CAPACITY, |config| java::hash(&config.name));
        let min_isr = configs.iter().find(|config| config.name.as_str() == "min.insync.replicas");
        let min_isr = min_isr.and_then(|config| config.value.as_ref()?.parse().ok()).unwrap_or(1);
        let set = configs.iter().filter(|config| config.config_source != DEFAULT);
        let set = join(set.map(|config| format!("{}={}", config.name, config.value.as_deref().unwrap_or("null"))), ",");
        let moving = moving.iter().filter(|topic| topic.name.as_str() == name).flat_map(|topic| &topic.partitions);
        let move_of = |partition: &Partition| moving.clone().find(|it| it.partition_index == partition.index);

        if !(is_filtered || options.has("topics-with-overrides") && set.is_empty()) {
            let id = if id.is_nil() { String::new() } else { format!("\tTopicId: {}", URL_SAFE_NO_PAD.encode(id)) };
            let factor = partitions.first().map_or(0, |first| replication_factor(first, move_of(first)));
            say!(
                "Topic: {name}{id}\tPartitionCount: {}\tReplicationFactor: {factor}\tConfigs: {set}",
                partitions.len()
            );
        }
        for partition in partitions.iter().filter(|_| !options.has("topics-with-overrides")) {
            let (in_sync, is_offline) = (partition.isr.len(), partition.leader.is_none());
            let is_short = in_sync < replication_factor(partition, move_of(partition));
            let holds = [is_short, is_offline || in_sync < min_isr, in_sync == min_isr, is_offline];
            if !is_filtered || FILTERS.iter().zip(holds).any(|(filter, holds)| holds && options.has(filter)) {
                say!("\tTopic: {name}{}", columns(partition, move_of(partition)));
            }
        }
    }
    Ok(())
}

async fn selected(admin: &Admin, options: &Options) -> Outcome<Vec<Topic>> {
    if let Some(given) = options.one("topic-id")? {
        let bytes = URL_SAFE_NO_PAD.decode(given.trim_end_matches('=')).unwrap_or_default();
        let id = Uuid::from_slice(&bytes)
            .or_else(|_| illegal(format!("Input string `{given}` is not a base64 encoded UUID")))?;
        if !id.is_nil() {
            let mut topics = admin.list_topics().await?;
            topics.retain(|topic| topic.id == id && !(topic.is_internal && options.has("exclude-internal")));
            if topics.is_empty() && !options.has("if-exists") {
                return illegal(format!("TopicId '{given}' does not exist as expected"));
            }
            return Ok(topics);
        }
    }
    let topics = existing(admin, options).await?;
    if topics.is_empty() {
        return Ok(topics);
    }
    let limit = options.number("partition-size-limit-per-response")?.unwrap_or(2000);
    Ok(Topic::in_java_order(admin.describe_topics(&names(&topics), limit).await?))
}

/// The reassignments in progress; none if the cluster does not tell.
async fn reassignments(admin: &Admin) -> Outcome<Vec<OngoingTopicReassignment>> {
    let request = ListPartitionReassignmentsRequest::default().with_topics(None).with_timeout_ms(admin.timeout_ms());
    match admin.call(To::Any, request, |it| check(it.error_code, &it.error_message).map(|()| it.topics)).await {
        Err(error)
            if error.is(ResponseError::UnsupportedVersion) || error.is(ResponseError::ClusterAuthorizationFailed) =>
        {
            Ok(Vec::new())
        }
        outcome => outcome.map_err(|error| error.unchecked()),
    }
}

/// The number of replicas, without those that a reassignment is adding.
fn replication_factor(partition: &Partition, moving: Option<&OngoingPartitionReassignment>) -> usize {
    let is_current = |moving: &&OngoingPartitionReassignment| {
        moving.adding_replicas.iter().chain(&moving.removing_replicas).any(|id| partition.replicas.contains(&id.0))
    };
    moving
        .filter(is_current)
        .map_or(partition.replicas.len(), |it| it.replicas.len().saturating_sub(it.adding_replicas.len()))
}

fn columns(
    Partition { index, leader, replicas, isr, elr }: &Partition,
    moving: Option<&OngoingPartitionReassignment>,
) -> String {
    let leader = leader.as_ref().map_or("none".to_owned(), |leader| leader.id.to_string());
    let moving = moving.map_or(String::new(), |moving| {
        let [adding, removing] =
            [&moving.adding_replicas, &moving.removing_replicas].map(|ids| join(ids.iter().map(|id| id.0), ","));
        format!("\tAdding Replicas: {adding}\tRemoving Replicas: {removing}")
    });
    let [elr, last] = [0, 1].map(|which| elr.as_ref().map_or("N/A".to_owned(), |lists| join(&lists[which], ",")));
    let (replicas, isr) = (join(replicas, ","), join(isr, ","));
    format!(
        "\tPartition: {index}\tLeader: {leader}\tReplicas: {replicas}\tIsr: {isr}{moving}\
         \tElr: {elr}\tLastKnownElr: {last}"
    )
}
