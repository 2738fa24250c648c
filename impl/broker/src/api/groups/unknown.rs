//! Unknown partitions in OffsetCommit and OffsetDelete. The broker that receives the request rejects them, and sends
//! only the others to the coordinator (`KafkaApis.handleOffsetCommitRequest`, `handleOffsetDeleteRequest`).

use bellwether_core::MetadataImage;
use bellwether_env::random::HashMap;
use bellwether_trace::TopicId;
use bellwether_wire::messages::offset_commit_response::{OffsetCommitResponsePartition, OffsetCommitResponseTopic};
use bellwether_wire::messages::offset_delete_response::{OffsetDeleteResponsePartition, OffsetDeleteResponseTopic};
use bellwether_wire::messages::{
    OffsetCommitRequest, OffsetCommitResponse, OffsetDeleteRequest, OffsetDeleteResponse, TopicName,
};
use bellwether_wire::{ResponseError, StrBytes};

fn is_known(image: &MetadataImage, topic: &TopicName, partition: i32) -> bool {
    image.topic_named(topic).is_some_and(|topic| topic.partitions.contains_key(&partition))
}

/// Removes the unknown partitions from the request, and topics that have no partitions left. Returns a response with
/// the errors for the removed partitions. With `by_id`, also fills in the name of each topic from its id.
pub(super) fn of_commit(image: &MetadataImage, by_id: bool, request: &mut OffsetCommitRequest) -> OffsetCommitResponse {
    let mut response = OffsetCommitResponse::default();
    for asked in &mut request.topics {
        let mut error = ResponseError::UnknownTopicOrPartition;
        if by_id {
            match image.topic(TopicId(asked.topic_id.as_u128())) {
                Some(topic) => asked.name = StrBytes::from(topic.name.clone()).into(),
                None => error = ResponseError::UnknownTopicId,
            }
        }
        let mut topic = OffsetCommitResponseTopic::default();
        (topic.name, topic.topic_id) = (asked.name.clone(), asked.topic_id);
        asked.partitions.retain(|partition| {
            let index = partition.partition_index;
            let known = is_known(image, &asked.name, index);
            if !known {
                let refused = OffsetCommitResponsePartition::default().with_partition_index(index);
                topic.partitions.push(refused.with_error_code(error.code()));
            }
            known
        });
        if !topic.partitions.is_empty() {
            response.topics.push(topic);
        }
    }
    request.topics.retain(|topic| !topic.partitions.is_empty());
    response
}

/// Adds the rows of another response. A topic in both gets a single row.
fn merge<T>(rows: &mut Vec<T>, others: Vec<T>, name: impl Fn(&T) -> &TopicName, append: impl Fn(&mut T, T)) {
    let places: HashMap<TopicName, usize> =
        rows.iter().zip(0..).map(|(row, place)| (name(row).clone(), place)).collect();
    for other in others {
        match places.get(name(&other)).and_then(|place| rows.get_mut(*place)) {
            Some(row) => append(row, other),
            None => rows.push(other),
        }
    }
}

/// Merges both responses.
pub(super) fn with_commit(mut unknown: OffsetCommitResponse, known: OffsetCommitResponse) -> OffsetCommitResponse {
    if unknown.topics.is_empty() {
        return known;
    }
    let append = |row: &mut OffsetCommitResponseTopic, other: OffsetCommitResponseTopic| {
        row.partitions.extend(other.partitions);
    };
    merge(&mut unknown.topics, known.topics, |topic| &topic.name, append);
    unknown
}

/// Like [`of_commit`].
pub(super) fn of_deletion(image: &MetadataImage, request: &mut OffsetDeleteRequest) -> OffsetDeleteResponse {
    let mut response = OffsetDeleteResponse::default();
    for asked in &mut request.topics {
        let mut topic = OffsetDeleteResponseTopic::default();
        topic.name = asked.name.clone();
        asked.partitions.retain(|partition| {
            let index = partition.partition_index;
            let known = is_known(image, &asked.name, index);
            if !known {
                let refused = OffsetDeleteResponsePartition::default().with_partition_index(index);
                topic.partitions.push(refused.with_error_code(ResponseError::UnknownTopicOrPartition.code()));
            }
            known
        });
        if !topic.partitions.is_empty() {
            response.topics.push(topic);
        }
    }
    request.topics.retain(|topic| !topic.partitions.is_empty());
    response
}

/// Like [`with_commit`], but an error of the group replaces everything.
pub(super) fn with_deletion(mut unknown: OffsetDeleteResponse, known: OffsetDeleteResponse) -> OffsetDeleteResponse {
    if unknown.topics.is_empty() || known.error_code != 0 {
        return known;
    }
    let append = |row: &mut OffsetDeleteResponseTopic, other: OffsetDeleteResponseTopic| {
        row.partitions.extend(other.partitions);
    };
    merge(&mut unknown.topics, known.topics, |topic| &topic.name, append);
    unknown
}
