//! Operator commands and their outcomes.

use std::collections::BTreeMap;

use super::{SharedHistory, lock};
use crate::history::TopicPartition;
use crate::load::Command;
use bellwether_client::{Client, ClientError, EARLIEST, LATEST, ResponseError};

/// The outcome of a command.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum CommandOutcome {
    /// The cluster has carried out the command, or has started to.
    Done,
    /// The cluster rejected it for a valid reason: a deleted topic, another reassignment, no leader.
    Refused(ResponseError),
    /// No response in time: it may or may not have happened.
    Unknown,
    /// An error that the cluster must never return for this command.
    Wrong(String),
}

/// Valid reasons to reject a command, besides retriable errors.
const REASONS: [ResponseError; 10] = [
    ResponseError::TopicAlreadyExists,
    ResponseError::InvalidReplicationFactor,
    ResponseError::InvalidReplicaAssignment,
    ResponseError::InvalidPartitions,
    ResponseError::InvalidConfig,
    ResponseError::PolicyViolation,
    ResponseError::NoReassignmentInProgress,
    ResponseError::ReassignmentInProgress,
    ResponseError::OffsetOutOfRange,
    ResponseError::BrokerNotAvailable,
];

/// Runs a command, after recording in the history what it may cause.
pub async fn carry_out(client: &Client, history: &SharedHistory, command: &Command) -> CommandOutcome {
    if let Some(topic) = puts_at_risk(command) {
        lock(history).may_lose(topic);
    }
    let outcome = match command {
        Command::CreateTopic { topic, partitions, replication, configs } => {
            let configs: Vec<_> = configs.iter().map(|(name, value)| (&**name, &**value)).collect();
            client.create_topic(topic, *partitions, *replication, &configs).await.map(|_| ())
        }
        Command::DeleteTopic { topic } => {
            lock(history).deletes_topic(topic);
            client.delete_topic(topic).await
        }
        Command::Reassign { topic, partition, replicas } => {
            client.reassign(topic, *partition, replicas.as_deref()).await
        }
        Command::Elect { topic, partition, unclean } => client.elect_leader(topic, *partition, *unclean).await,
        Command::AlterConfig { topic, name, value } => client.alter_config(topic, name, value.as_deref()).await,
        Command::DeleteRecords { topic, partition, keep } => {
            delete_records(client, history, topic, *partition, *keep).await
        }
        Command::DeleteTooMany { topic, partition, beyond } => {
            delete_too_many(client, history, topic, *partition, *beyond).await
        }
    };
    match outcome {
        Ok(()) => CommandOutcome::Done,
        Err(ClientError::Broker { error, .. }) if error.is_retriable() || REASONS.contains(&error) => {
            CommandOutcome::Refused(error)
        }
        Err(error) if super::is_expected_under_faults(&error) => CommandOutcome::Unknown,
        Err(error) => CommandOutcome::Wrong(format!("{command:?}: {error}")),
    }
}

async fn delete_records(
    client: &Client,
    history: &SharedHistory,
    topic: &str,
    partition: i32,
    keep: u64,
) -> Result<(), ClientError> {
    let start = client.list_offset(topic, partition, EARLIEST).await?;
    let end = client.list_offset(topic, partition, LATEST).await?;
    let below = end.saturating_sub_unsigned(keep).max(start);
    lock(history).deletes_records(&TopicPartition { topic: topic.to_owned(), partition }, below);
    client.delete_records(topic, partition, below).await.map(|_| ())
}

async fn delete_too_many(
    client: &Client,
    history: &SharedHistory,
    topic: &str,
    partition: i32,
    beyond: u64,
) -> Result<(), ClientError> {
    let below = client.list_offset(topic, partition, LATEST).await?.saturating_add_unsigned(beyond);
    // Records that are committed by the time the command arrives may be deleted.
    lock(history).deletes_records(&TopicPartition { topic: topic.to_owned(), partition }, below);
    client.delete_records(topic, partition, below).await.map(|_| ())
}

/// The topic that may lose acknowledged records after this command, because it allows unclean leaders, acknowledgements
/// by a single replica, or deletion by age or size.
fn puts_at_risk(command: &Command) -> Option<&str> {
    let safe_min_isr =
        |value: Option<&str>| value.and_then(|value| value.parse().ok()).is_some_and(|count: u32| count > 1);
    let config_is_safe = |name: &str, value: Option<&str>| match name {
        "min.insync.replicas" => safe_min_isr(value),
        "unclean.leader.election.enable" => value != Some("true"),
        "retention.ms" | "retention.bytes" => value.is_none_or(|value| value == "-1"),
        "cleanup.policy" => value.is_none_or(|value| value == "delete"),
        _ => true,
    };
    let (topic, safe) = match command {
        Command::CreateTopic { topic, replication, configs, .. } => {
            let min_isr = configs.get("min.insync.replicas").map(String::as_str);
            let configs: &BTreeMap<_, _> = configs;
            let all = configs.iter().all(|(name, value)| config_is_safe(name, Some(value)));
            (topic, *replication > 1 && safe_min_isr(min_isr) && all)
        }
        Command::Reassign { topic, replicas: Some(replicas), .. } => (topic, replicas.len() > 1),
        Command::Elect { topic, unclean, .. } => (topic, !unclean),
        Command::AlterConfig { topic, name, value } => (topic, config_is_safe(name, value.as_deref())),
        Command::DeleteTopic { .. }
        | Command::DeleteRecords { .. }
        | Command::DeleteTooMany { .. }
        | Command::Reassign { .. } => return None,
    };
    (!safe).then_some(topic)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_topic_is_at_risk_with_acknowledgements_by_one_replica_or_unclean_elections() {
        let topic = || "t".to_owned();
        let create = |replication, configs: &[(&str, &str)]| {
            let configs = configs.iter().map(|(name, value)| (name.to_string(), value.to_string())).collect();
            Command::CreateTopic { topic: topic(), partitions: 1, replication, configs }
        };
        let alter = |name: &str, value: Option<&str>| Command::AlterConfig {
            topic: topic(),
            name: name.to_owned(),
            value: value.map(str::to_owned),
        };
        let two = ("min.insync.replicas", "2");
        let move_to = |replicas: Option<Vec<i32>>| Command::Reassign { topic: topic(), partition: 0, replicas };
        let elect = |unclean| Command::Elect { topic: topic(), partition: 0, unclean };
        let safe = [
            create(3, &[two]),
            create(3, &[two, ("unclean.leader.election.enable", "false")]),
            alter("min.insync.replicas", Some("3")),
            alter("segment.bytes", Some("1000000")),
            alter("retention.ms", None),
            move_to(Some(vec![1, 2])),
            move_to(None),
            elect(false),
        ];
        let risky = [
            create(3, &[]),
            create(1, &[two]),
            create(3, &[two, ("unclean.leader.election.enable", "true")]),
            alter("min.insync.replicas", None),
            alter("min.insync.replicas", Some("1")),
            alter("retention.ms", Some("1000")),
            alter("cleanup.policy", Some("compact")),
            move_to(Some(vec![1])),
            elect(true),
        ];
        for command in safe {
            assert_eq!(puts_at_risk(&command), None, "{command:?}");
        }
        for command in risky {
            assert_eq!(puts_at_risk(&command), Some("t"), "{command:?}");
        }
    }
}
