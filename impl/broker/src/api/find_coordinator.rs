//! FindCoordinator: the leader of the partition that stores a group, a transactional id or a share partition.

use std::time::Duration;

use bellwether_core::Endpoint;
use bellwether_env::time;
use bellwether_wire::messages::find_coordinator_response::Coordinator;
use bellwether_wire::messages::{BrokerId, FindCoordinatorRequest, FindCoordinatorResponse};
use bellwether_wire::{ResponseError, StrBytes};

use super::Api;
use crate::host::{self, CoordinatorTopic};
use crate::metadata::live_endpoint;
use crate::net::RequestContext;

/// Key types of FindCoordinator: a group, a transactional producer, or a partition of a share group.
const GROUP: i8 = 0;
const TRANSACTION: i8 = 1;
const SHARE: i8 = 2;
/// From this version on, share groups have coordinators (KIP-932).
const KNOWS_SHARE_GROUPS: i16 = 6;
/// From this version on, a request may have several keys (KIP-699).
const BATCHED: i16 = 4;
/// With bellwether.short.waits, the response waits at most this long for a coordinator on this broker to load.
const LOADING: Duration = Duration::from_millis(500);

/// FindCoordinator. The first request creates the coordinators' topic.
pub(super) async fn find_coordinator(
    api: &Api,
    context: &RequestContext,
    request: &FindCoordinatorRequest,
) -> FindCoordinatorResponse {
    let version = context.version;
    let mut response = FindCoordinatorResponse::default();
    let one = [request.key.clone()];
    let keys = if version < BATCHED { &one[..] } else { &request.coordinator_keys };
    if let Some(topic) = keys.iter().find_map(|key| topic_for(version, request.key_type, key))
        && api.metadata.topic_id(topic.name()).is_none()
    {
        topic.create(&api.metadata).await;
    }
    if api.runtime.config.short_waits {
        let _ = time::timeout(LOADING, until_own_coordinators_have_loaded(api, version, request.key_type, keys)).await;
    }
    for key in keys {
        let mut coordinator = Coordinator::default();
        coordinator.key = key.clone();
        (coordinator.node_id, coordinator.port) = (BrokerId(-1), -1);
        match coordinator_of(api, context, request.key_type, key) {
            Ok((node, address)) => {
                coordinator.node_id = BrokerId(node);
                (coordinator.host, coordinator.port) = (StrBytes::from(address.host), i32::from(address.port));
            }
            Err(error) => {
                coordinator.error_code = error.code();
                coordinator.error_message = message(error, request.key_type);
            }
        }
        response.coordinators.push(coordinator);
    }
    if version < BATCHED
        && let Some(only) = response.coordinators.pop()
    {
        (response.node_id, response.host, response.port) = (only.node_id, only.host, only.port);
        response.error_code = only.error_code;
        if version >= 1 {
            // In this version Kafka always sends a message, even on success.
            let error = ResponseError::try_from_code(only.error_code);
            let name = error.map_or_else(|| "NONE".to_owned(), |error| format!("{error:?}"));
            response.error_message = only.error_message.filter(|m| !m.is_empty()).or(Some(name.into()));
        }
    }
    response
}

/// A client that meets a loading coordinator backs off for far longer than an empty log takes to load, and KafkaJS even
/// restarts its consumer. deviation[broker.short-waits]
async fn until_own_coordinators_have_loaded(api: &Api, version: i16, key_type: i8, keys: &[StrBytes]) {
    for key in keys {
        let Some(topic) = topic_for(version, key_type, key) else { continue };
        let leader = topic.leader_for(&api.metadata.image.read(), key);
        if leader == Some(api.runtime.node()) {
            host::until_loaded(&api.groups, &api.transactions, topic, key).await;
        }
    }
}

/// The message for an error. Kafka has one only for invalid requests.
fn message(error: ResponseError, key_type: i8) -> Option<StrBytes> {
    match key_type {
        GROUP..=SHARE => Coordinator::default().error_message,
        _ => Some(StrBytes::from(format!("{error:?}"))),
    }
}

fn topic_for(version: i16, key_type: i8, key: &str) -> Option<CoordinatorTopic> {
    match key_type {
        GROUP => Some(CoordinatorTopic::Offsets),
        TRANSACTION => Some(CoordinatorTopic::Transactions),
        SHARE if version >= KNOWS_SHARE_GROUPS && is_share_partition(key) => Some(CoordinatorTopic::Shares),
        _ => None,
    }
}

fn coordinator_of(
    api: &Api,
    context: &RequestContext,
    key_type: i8,
    key: &str,
) -> Result<(i32, Endpoint), ResponseError> {
    let topic = topic_for(context.version, key_type, key).ok_or(ResponseError::InvalidRequest)?;
    let image = api.metadata.image.read();
    let leader = topic.leader_for(&image, key).ok_or(ResponseError::CoordinatorNotAvailable)?;
    let endpoint = live_endpoint(&image, leader, context.listener()).ok_or(ResponseError::CoordinatorNotAvailable)?;
    Ok((leader, endpoint.into_owned()))
}

/// Whether the key is a share group's partition: `group:topic id:partition` (`SharePartitionKey.validate`).
fn is_share_partition(key: &str) -> bool {
    // The group's id may have colons.
    let parts: Vec<&str> = key.rsplitn(3, ':').collect();
    let [partition, topic, group] = parts[..] else { return false };
    // A UUID in URL-safe base64, without padding.
    let id = topic.len() == 22 && topic.bytes().all(|b| b.is_ascii_alphanumeric() || b"-_".contains(&b));
    !group.trim().is_empty() && id && partition.parse::<i32>().is_ok()
}
