//! Share groups (KIP-932): a member, and an operator's requests to read and reset a group's start offsets.

mod member;

use std::collections::BTreeMap;

use bellwether_trace::IntoMap as _;
use bellwether_wire::ResponseKind;
use bellwether_wire::messages::alter_share_group_offsets_request::{
    AlterShareGroupOffsetsRequestPartition, AlterShareGroupOffsetsRequestTopic,
};
use bellwether_wire::messages::describe_share_group_offsets_request::{
    DescribeShareGroupOffsetsRequestGroup, DescribeShareGroupOffsetsRequestTopic,
};
use bellwether_wire::messages::{AlterShareGroupOffsetsRequest, DescribeShareGroupOffsetsRequest};

use super::admin::outcome;
use super::request::group_id;
use super::{Client, ClientError, topic_name};
pub use member::{AcknowledgeType, Acknowledgement, Acquired, ShareMember, ShareResponse};

impl Client {
    /// The stored start offsets of a share group in a topic, without partitions that have none. It is tried once.
    pub async fn share_starts(&self, group: &str, topic: &str, count: i32) -> Result<BTreeMap<i32, i64>, ClientError> {
        const WHAT: &str = "DescribeShareGroupOffsets";
        let asked = DescribeShareGroupOffsetsRequestTopic::default()
            .with_topic_name(topic_name(topic))
            .with_partitions((0..count).collect());
        let asked = DescribeShareGroupOffsetsRequestGroup::default()
            .with_group_id(group_id(group))
            .with_topics(Some(vec![asked]));
        let request = DescribeShareGroupOffsetsRequest::default().with_groups(vec![asked]);
        let (_, address) = self.find_coordinator(group).await?;
        let ResponseKind::DescribeShareGroupOffsets(response) = self.call(&address, request.into()).await? else {
            return Err(ClientError::Incomplete(WHAT.into()));
        };
        outcome(WHAT, response.groups.first().map(|group| group.error_code))?;
        let partitions = response.groups.iter().flat_map(|group| &group.topics).flat_map(|topic| &topic.partitions);
        partitions.clone().try_for_each(|partition| outcome(WHAT, Some(partition.error_code)))?;
        Ok(partitions.map(|p| (p.partition_index, p.start_offset)).filter(|(_, start)| *start >= 0).into_map())
    }

    /// Sets the start offset of a share group without members. It is tried once.
    pub async fn reset_share(&self, group: &str, topic: &str, partition: i32, start: i64) -> Result<(), ClientError> {
        const WHAT: &str = "AlterShareGroupOffsets";
        let asked =
            AlterShareGroupOffsetsRequestPartition::default().with_partition_index(partition).with_start_offset(start);
        let asked = AlterShareGroupOffsetsRequestTopic::default()
            .with_topic_name(topic_name(topic))
            .with_partitions(vec![asked]);
        let request = AlterShareGroupOffsetsRequest::default().with_group_id(group_id(group)).with_topics(vec![asked]);
        let (_, address) = self.find_coordinator(group).await?;
        let ResponseKind::AlterShareGroupOffsets(response) = self.call(&address, request.into()).await? else {
            return Err(ClientError::Incomplete(WHAT.into()));
        };
        outcome(WHAT, Some(response.error_code))?;
        outcome(WHAT, response.responses.first().and_then(|topic| topic.partitions.first()).map(|p| p.error_code))
    }
}
