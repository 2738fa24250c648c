//! Creates, extends and deletes topics for clients: the controller decides, and this broker learns the outcome before
//! it responds.

use std::collections::BTreeSet;

use bellwether_core::MetadataImage;
use bellwether_trace::TopicId;
use bellwether_wire::messages::{
    self, CreatePartitionsRequest, CreatePartitionsResponse, CreateTopicsRequest, CreateTopicsResponse,
    DeleteTopicsRequest, DeleteTopicsResponse, TopicName,
};
use bellwether_wire::{ResponseError, ResponseKind};

use super::Metadata;
use super::refusals::{not_created, not_deleted, not_extended};

impl Metadata {
    /// CreateTopics.
    pub(crate) async fn create_topics(&self, request: &CreateTopicsRequest) -> CreateTopicsResponse {
        let response = match self.controller.call(7, request.clone()).await {
            Ok(ResponseKind::CreateTopics(response)) => response,
            _ => not_created(request),
        };
        let exists = ResponseError::TopicAlreadyExists.code();
        let names: Vec<_> =
            response.topics.iter().filter(|t| [0, exists].contains(&t.error_code)).map(|t| t.name.clone()).collect();
        if !request.validate_only && !names.is_empty() {
            self.known(|image| names.iter().all(|name| image.topic_named(name).is_some())).await;
        }
        response
    }

    /// DeleteTopics. Older versions use names, version 6 uses names or ids.
    pub(crate) async fn delete_topics(&self, version: i16, request: DeleteTopicsRequest) -> DeleteTopicsResponse {
        // Move the names of older versions into the list of topics, so that the controller gets a single format.
        let mut request = request;
        for name in std::mem::take(&mut request.topic_names) {
            let mut topic = messages::delete_topics_request::DeleteTopicState::default();
            topic.name = Some(name);
            request.topics.push(topic);
        }
        let before: Vec<_> = {
            let image = self.image.read();
            let named = request.topics.iter().filter_map(|t| Some(image.topic_named(t.name.as_ref()?)?.id));
            named.collect()
        };
        let mut response = match self.controller.call(6, request.clone()).await {
            Ok(ResponseKind::DeleteTopics(response)) => response,
            _ => not_deleted(&request),
        };
        let gone: Vec<_> = response.responses.iter().filter(|r| r.error_code == 0).map(|r| r.topic_id).collect();
        if !gone.is_empty() {
            let gone = || gone.iter().map(|id| TopicId(id.as_u128())).chain(before.iter().copied());
            self.known(|image| gone().all(|id| image.topic(id).is_none())).await;
        }
        for result in &mut response.responses {
            if version < 3 && result.error_code == ResponseError::TopicDeletionDisabled.code() {
                // Clients before version 3 do not know TOPIC_DELETION_DISABLED.
                result.error_code = ResponseError::InvalidRequest.code();
            }
            if version < 6 {
                result.name.get_or_insert_default();
            }
        }
        response
    }

    /// CreatePartitions.
    pub(crate) async fn create_partitions(&self, request: &CreatePartitionsRequest) -> CreatePartitionsResponse {
        let response = match self.controller.call(3, request.clone()).await {
            Ok(ResponseKind::CreatePartitions(response)) => response,
            _ => not_extended(request),
        };
        let done: BTreeSet<&TopicName> =
            response.results.iter().filter(|r| r.error_code == 0).map(|r| &r.name).collect();
        let grown: Vec<_> = request.topics.iter().filter(|t| done.contains(&t.name)).collect();
        if !request.validate_only && !grown.is_empty() {
            let has = |image: &MetadataImage, name: &TopicName, count: i32| {
                // The topic may have been deleted meanwhile. Then there are no new partitions to wait for.
                image.topic_named(name).is_none_or(|topic| topic.partitions.contains_key(&(count - 1)))
            };
            self.known(|image| grown.iter().all(|t| has(image, &t.name, t.count))).await;
        }
        response
    }
}
