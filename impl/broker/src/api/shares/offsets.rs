//! DescribeShareGroupOffsets, AlterShareGroupOffsets and DeleteShareGroupOffsets.

use std::collections::{BTreeMap, BTreeSet};

use bellwether_core::{Operation, ResourceKind, ShareRefusal, Topics as _};
use bellwether_trace::{NodeId, TopicPartition};
use bellwether_wire::messages::alter_share_group_offsets_response::*;
use bellwether_wire::messages::delete_share_group_offsets_response::*;
use bellwether_wire::messages::describe_share_group_offsets_request::DescribeShareGroupOffsetsRequestGroup;
use bellwether_wire::messages::describe_share_group_offsets_response::*;
use bellwether_wire::messages::list_offsets_request::{ListOffsetsPartition, ListOffsetsTopic};
use bellwether_wire::messages::{
    AlterShareGroupOffsetsRequest, DeleteShareGroupOffsetsRequest, DescribeShareGroupOffsetsRequest,
    ListOffsetsRequest, TopicName,
};
use bellwether_wire::{ResponseError, ResponseKind, StrBytes, Uuid};

use super::{Api, bare, explained, partition, told};
use crate::api::groups::caller_of;
use crate::api::offsets::list_offsets;
use crate::net::RequestContext;

/// The version of ListOffsets with which the ends of logs are looked up.
const LIST_OFFSETS: i16 = 7;

impl Api {
    fn topic_for(&self, context: &RequestContext, name: &str) -> Result<(Uuid, i32), ResponseError> {
        let image = self.metadata.image.read();
        match context.access.permits(ResourceKind::Topic, name) {
            true => bellwether_core::Topics::topic(&*image, name).ok_or(ResponseError::UnknownTopicOrPartition),
            false => Err(ResponseError::TopicAuthorizationFailed),
        }
    }

    fn check_group(&self, id: &str) -> Result<(), ShareRefusal> {
        self.check_share_groups().map_err(bare)?;
        if id.is_empty() { Err(bare(ResponseError::InvalidGroupId)) } else { Ok(()) }
    }
}

pub(super) async fn describe(
    api: &Api,
    context: &RequestContext,
    request: &DescribeShareGroupOffsetsRequest,
) -> DescribeShareGroupOffsetsResponse {
    let mut response = DescribeShareGroupOffsetsResponse::default();
    for asked in &request.groups {
        let mut group = DescribeShareGroupOffsetsResponseGroup::default().with_group_id(asked.group_id.clone());
        match describe_group(api, context, asked).await {
            Ok(topics) => group.topics = topics,
            Err(refusal) => (group.error_code, group.error_message) = told(refusal),
        }
        response.groups.push(group);
    }
    response
}

async fn describe_group(
    api: &Api,
    context: &RequestContext,
    asked: &DescribeShareGroupOffsetsRequestGroup,
) -> Result<Vec<DescribeShareGroupOffsetsResponseTopic>, ShareRefusal> {
    api.check_share_groups().map_err(bare)?;
    if !context.access.permits(ResourceKind::Group, &asked.group_id) {
        return Err(bare(ResponseError::GroupAuthorizationFailed));
    }
    let named: Vec<(TopicName, Vec<i32>)> = match &asked.topics {
        Some(topics) => topics.iter().map(|topic| (topic.topic_name.clone(), topic.partitions.clone())).collect(),
        None => {
            let visible = |(id, partitions): (Uuid, BTreeSet<i32>)| {
                let name = api.metadata.image.read().name(id)?;
                let is_visible = context.access.has(Operation::Describe, ResourceKind::Topic, &name);
                is_visible.then(|| (StrBytes::from(name).into(), Vec::from_iter(partitions)))
            };
            api.shares.partitions(&asked.group_id)?.into_iter().filter_map(visible).collect()
        }
    };
    let topics = Vec::from_iter(named.iter().map(|(name, _)| api.topic_for(context, name).map(|(id, _)| id)));
    let known = named.iter().zip(&topics).filter_map(|((_, partitions), id)| Some((id.ok()?, partitions)));
    let known = BTreeSet::from_iter(known.flat_map(|(id, all)| all.iter().map(move |index| partition(id, *index))));
    let mut states = BTreeMap::new();
    // Like Kafka, show a partition whose coordinator fails as having no start offset.
    let summaries = api.shares.summaries(&asked.group_id, known.into_iter()).await;
    states.extend(summaries.into_iter().filter_map(|(tp, summary)| Some((tp, summary.ok()??))));
    let counted = states.iter().filter(|(_, state)| state.start.is_some() && state.finished >= 0);
    let ends = ends(api, counted.map(|(tp, _)| *tp).collect()).await;
    let row = |topic: Result<Uuid, ResponseError>, index: i32| {
        let mut row = DescribeShareGroupOffsetsResponsePartition::default().with_partition_index(index);
        let tp = partition(topic.unwrap_or_default(), index);
        let state = states.get(&tp);
        row.start_offset = state.and_then(|state| state.start).unwrap_or(-1);
        row.leader_epoch = state.map_or(0, |state| state.leader_epoch.max(0));
        match (topic, state.zip(ends.get(&tp))) {
            (Err(error @ ResponseError::TopicAuthorizationFailed), _) | (_, Some((_, &Err(error)))) => {
                (row.error_code, row.error_message) = explained(bare(error));
            }
            (_, Some((state, Ok(end)))) => {
                row.lag = end.saturating_sub(row.start_offset).saturating_sub(state.finished.into()).max(0)
            }
            _ => {}
        }
        row
    };
    let topic = |((name, partitions), id): ((TopicName, Vec<i32>), Result<Uuid, _>)| {
        let topic = DescribeShareGroupOffsetsResponseTopic::default().with_topic_name(name);
        topic
            .with_topic_id(id.unwrap_or_default())
            .with_partitions(partitions.into_iter().map(|p| row(id, p)).collect())
    };
    Ok(named.into_iter().zip(topics).map(topic).collect())
}

/// The high watermarks of partitions, from their leaders.
async fn ends(api: &Api, partitions: Vec<TopicPartition>) -> BTreeMap<TopicPartition, Result<i64, ResponseError>> {
    let (mut ends, mut requests) = (BTreeMap::new(), BTreeMap::<NodeId, ListOffsetsRequest>::new());
    for tp in partitions {
        ends.insert(tp, Err(ResponseError::LeaderNotAvailable));
        let image = api.metadata.image.read();
        let Some(topic) = image.topic(tp.topic) else { continue };
        let Some(leader) = topic.partitions.get(&tp.partition).and_then(|state| state.leader) else { continue };
        let latest = ListOffsetsPartition::default().with_partition_index(tp.partition).with_timestamp(-1);
        let asked = ListOffsetsTopic::default().with_name(StrBytes::from(topic.name.clone()).into());
        requests.entry(leader).or_default().topics.push(asked.with_partitions(vec![latest]));
    }
    for (node, request) in requests {
        let request = request.with_replica_id((-1).into());
        let response = match node == api.runtime.node() {
            true => Some(list_offsets(&api.metadata, LIST_OFFSETS, &request).into()),
            false => {
                let is_gone = |image: &bellwether_core::MetadataImage| !image.unfenced(node);
                api.to_leaders.call(&api.metadata, node, LIST_OFFSETS, request.into(), is_gone).await
            }
        };
        let Some(ResponseKind::ListOffsets(response)) = response else { continue };
        for topic in response.topics {
            let Some(id) = api.metadata.topic_id(&topic.name) else { continue };
            for row in topic.partitions {
                let end = ResponseError::try_from_code(row.error_code).map_or(Ok(row.offset), Err);
                ends.insert(TopicPartition { topic: id, partition: row.partition_index }, end);
            }
        }
    }
    ends
}

pub(super) async fn alter(
    api: &Api,
    context: &RequestContext,
    request: &AlterShareGroupOffsetsRequest,
) -> AlterShareGroupOffsetsResponse {
    let (mut response, mut starts) = (AlterShareGroupOffsetsResponse::default(), BTreeMap::new());
    for asked in &request.topics {
        let known = api.topic_for(context, &asked.topic_name);
        let id = api.metadata.topic_id(&asked.topic_name).map_or(Uuid::nil(), |id| Uuid::from_u128(id.0));
        let mut topic = AlterShareGroupOffsetsResponseTopic::default().with_topic_name(asked.topic_name.clone());
        for wanted in &asked.partitions {
            let index = wanted.partition_index;
            let mut row = AlterShareGroupOffsetsResponsePartition::default().with_partition_index(index);
            match known {
                Ok((_, count)) if (0..count).contains(&index) => {
                    starts.insert(partition(id, index), wanted.start_offset);
                }
                known => {
                    (row.error_code, row.error_message) =
                        explained(bare(known.err().unwrap_or(ResponseError::UnknownTopicOrPartition)));
                }
            }
            topic.partitions.push(row);
        }
        response.responses.push(topic.with_topic_id(id));
    }
    let reset = async {
        api.check_group(&request.group_id)?;
        api.shares.reset(&request.group_id, &caller_of(context), starts).await
    };
    let mut failed = BTreeMap::new();
    match reset.await {
        Ok(responses) => failed.extend(responses.into_iter().filter_map(|(tp, reply)| Some((tp, reply.err()?)))),
        Err(refusal) => {
            ((response.error_code, response.error_message), response.responses) = (explained(refusal), Vec::new())
        }
    }
    for topic in &mut response.responses {
        for row in &mut topic.partitions {
            if let Some(error) = failed.get(&partition(topic.topic_id, row.partition_index)) {
                (row.error_code, row.error_message) = explained(bare(*error));
            }
        }
    }
    response
}

pub(super) async fn delete(
    api: &Api,
    context: &RequestContext,
    request: &DeleteShareGroupOffsetsRequest,
) -> DeleteShareGroupOffsetsResponse {
    let mut response = DeleteShareGroupOffsetsResponse::default();
    let known = Vec::from_iter(request.topics.iter().map(|asked| api.topic_for(context, &asked.topic_name)));
    let deleted = async {
        api.check_group(&request.group_id)?;
        let ids = known.iter().flatten().map(|(id, _)| *id).collect();
        api.shares.delete(&request.group_id, &caller_of(context), Some(ids)).await
    };
    let mut outcomes = BTreeMap::new();
    match deleted.await {
        Ok(responses) => responses.into_iter().for_each(|(tp, reply)| {
            let outcome = outcomes.entry(Uuid::from_u128(tp.topic.0)).or_insert(Ok(()));
            *outcome = outcome.and(reply.map(drop));
        }),
        Err(refusal) => {
            (response.error_code, response.error_message) = explained(refusal);
            return response;
        }
    }
    for (asked, known) in request.topics.iter().zip(known) {
        let mut topic = DeleteShareGroupOffsetsResponseTopic::default().with_topic_name(asked.topic_name.clone());
        let no_state = Err(ResponseError::UnknownTopicOrPartition);
        match known.and_then(|(id, _)| outcomes.get(&id).copied().unwrap_or(no_state).map(|()| id)) {
            Ok(id) => topic.topic_id = id,
            Err(error) => (topic.error_code, topic.error_message) = explained(bare(error)),
        }
        response.responses.push(topic);
    }
    response
}
