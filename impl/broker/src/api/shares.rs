//! The APIs of share groups (KIP-932): those of a group's coordinator, of partition leaders, and of share coordinators.

mod acknowledge;
mod fetch;
mod groups;
mod offsets;

use std::sync::Arc;

use bellwether_core::{ResourceKind, ShareRefusal};
use bellwether_trace::{TopicId, TopicPartition};
use bellwether_wire::{ApiKey, RequestKind, ResponseError, StrBytes, Uuid};

use super::Api;
use crate::config::release::SHARE_VERSION;
use crate::net::{RequestContext, Response};
pub(super) use groups::delete_group;

/// Whether this module handles an API.
pub(super) fn has(api: ApiKey) -> bool {
    use ApiKey::*;
    let members = [ShareGroupHeartbeat, ShareGroupDescribe, ShareFetch, ShareAcknowledge];
    let tools = [DescribeShareGroupOffsets, AlterShareGroupOffsets, DeleteShareGroupOffsets];
    let states = [InitializeShareGroupState, ReadShareGroupState, WriteShareGroupState, DeleteShareGroupState];
    members.contains(&api) || tools.contains(&api) || states.contains(&api) || api == ReadShareGroupStateSummary
}

pub(super) fn handle(api: &Arc<Api>, context: RequestContext, body: RequestKind) -> Response {
    let api = api.clone();
    match body {
        RequestKind::ShareFetch(request) => fetch::fetch(&api, context, &request),
        RequestKind::ShareAcknowledge(request) => acknowledge::acknowledge(&api, context, &request),
        RequestKind::ShareGroupHeartbeat(request) => {
            let response = groups::heartbeat(&api, &context, request);
            Response::later(async move { context.encode(response.await) })
        }
        RequestKind::ShareGroupDescribe(request) => context.respond(groups::describe(&api, &request)),
        RequestKind::DescribeShareGroupOffsets(request) => {
            Response::later(async move { context.encode(offsets::describe(&api, &context, &request).await) })
        }
        RequestKind::AlterShareGroupOffsets(request) => {
            Response::later(async move { context.encode(offsets::alter(&api, &context, &request).await) })
        }
        RequestKind::DeleteShareGroupOffsets(request) => {
            Response::later(async move { context.encode(offsets::delete(&api, &context, &request).await) })
        }
        body => match api.shares.serve(&body) {
            Some(response) => Response::later(async move { context.encode(response.await) }),
            None => Response::Close,
        },
    }
}

impl Api {
    /// Fails if `share.version` is 0.
    fn check_share_groups(&self) -> Result<(), ResponseError> {
        let is_on = !self.release.lacks_feature(SHARE_VERSION) && self.metadata.image.read().share_version() > 0
            || self.release.has_share_switch() && self.runtime.config.text("group.share.enable") == "true";
        if is_on { Ok(()) } else { Err(ResponseError::UnsupportedVersion) }
    }

    /// The error for a partition that does not exist, or that the member may not read.
    fn refusal_of(&self, context: &RequestContext, tp: TopicPartition) -> Option<ResponseError> {
        match self.metadata.image.read().topic(tp.topic) {
            None => Some(ResponseError::UnknownTopicId),
            Some(topic) if !context.access.permits(ResourceKind::Topic, &topic.name) => {
                Some(ResponseError::TopicAuthorizationFailed)
            }
            Some(topic) => {
                (!topic.partitions.contains_key(&tp.partition)).then_some(ResponseError::UnknownTopicOrPartition)
            }
        }
    }
}

fn partition(topic: Uuid, partition: i32) -> TopicPartition {
    TopicPartition { topic: TopicId(topic.as_u128()), partition }
}

/// Kafka checks this before it asks the coordinator.
fn check_member_id(id: &str) -> Result<(), ResponseError> {
    if (1..=36).contains(&id.encode_utf16().count()) { Ok(()) } else { Err(ResponseError::InvalidRequest) }
}

fn bare(error: ResponseError) -> ShareRefusal {
    (error, String::new())
}

/// The error code and the message of a response.
fn told((error, why): ShareRefusal) -> (i16, Option<StrBytes>) {
    (error.code(), (!why.is_empty()).then(|| why.into()))
}

/// The error code and message for APIs in which Kafka always sends a message.
fn explained((error, why): ShareRefusal) -> (i16, Option<StrBytes>) {
    told((error, if why.is_empty() { error.to_string() } else { why }))
}
