//! Describes share groups, removes their members, and reads and sets their start offsets.

use std::collections::BTreeMap;
use std::time::Duration;

use bellwether_trace::NodeId;
use bellwether_wire::ResponseError;
use bellwether_wire::messages::alter_share_group_offsets_request::{
    AlterShareGroupOffsetsRequestPartition, AlterShareGroupOffsetsRequestTopic,
};
use bellwether_wire::messages::describe_configs_request::DescribeConfigsResource;
use bellwether_wire::messages::describe_share_group_offsets_request::DescribeShareGroupOffsetsRequestGroup;
use bellwether_wire::messages::share_group_describe_response::Member;
use bellwether_wire::messages::{
    AlterShareGroupOffsetsRequest, DescribeConfigsRequest, DescribeShareGroupOffsetsRequest, GroupId,
    ShareGroupDescribeRequest, ShareGroupHeartbeatRequest,
};

use super::groups::{positions, view};
use super::{Admin, Assigned, GroupView, Key, MemberView, SLOW, retry, succeeded, text};
use crate::error::Error;

/// The protocol of a share group in its [`GroupView`].
pub(super) const SHARE: &str = "share";
/// `ConfigResource.Type.GROUP`.
const GROUP: i8 = 32;

impl Admin {
    /// Describes the share groups among these ids.
    pub(super) async fn share_groups(&self, node: NodeId, ids: Vec<GroupId>) -> Result<Vec<GroupView>, Error> {
        let response = match self.ask(node, ShareGroupDescribeRequest::default().with_group_ids(ids)).await {
            // The cluster has no share groups.
            Err(Error::Refused(_)) => return Ok(Vec::new()),
            response => response?,
        };
        let absent = [ResponseError::GroupIdNotFound.code(), ResponseError::UnsupportedVersion.code()];
        let mut groups = Vec::new();
        for group in response.groups.iter().filter(|group| !absent.contains(&group.error_code)) {
            succeeded("describing the group", group.error_code, None)?;
            groups.push(view(
                node,
                &group.group_id,
                SHARE,
                &group.group_state,
                group.members.iter().map(member).collect(),
            ));
        }
        Ok(groups)
    }

    /// Fills in a share group's start offsets, and its lags, which leave out finished records.
    pub(super) async fn add_starts(&self, group: &mut GroupView) -> Result<(), Error> {
        let asked = DescribeShareGroupOffsetsRequestGroup::default().with_group_id(text(&group.id)).with_topics(None);
        let request = DescribeShareGroupOffsetsRequest::default().with_groups(vec![asked]);
        let response = self.ask(group.coordinator, request).await?.groups.pop().unwrap_or_default();
        succeeded("describing the start offsets", response.error_code, None)?;
        let (mut starts, mut lags) = (BTreeMap::<_, BTreeMap<_, _>>::new(), BTreeMap::new());
        for topic in &response.topics {
            for p in &topic.partitions {
                succeeded("describing the start offsets", p.error_code, None)?;
                if p.start_offset >= 0 {
                    starts.entry(topic.topic_name.to_string()).or_default().insert(p.partition_index, p.start_offset);
                    lags.insert((topic.topic_name.as_str(), p.partition_index), p.lag);
                }
            }
        }
        group.offsets = positions(&group.members, &starts);
        for offset in &mut group.offsets {
            offset.lag = lags.get(&(offset.topic.as_str(), offset.partition)).copied().filter(|lag| *lag >= 0);
        }
        Ok(())
    }

    /// Leaves a share group on a member's behalf. As at the end of a session, the member keeps the locks on its
    /// records.
    pub(super) async fn leave_share_group(&self, group: &GroupView, member: &str) -> Result<(), Error> {
        let request = ShareGroupHeartbeatRequest::default().with_group_id(text(&group.id)).with_member_id(text(member));
        let code = self.ask(group.coordinator, request.with_member_epoch(-1)).await?.error_code;
        if code == ResponseError::UnknownMemberId.code() { Ok(()) } else { succeeded("removing a member", code, None) }
    }

    /// Sets the start offsets of a share group without members, which need not exist yet.
    pub(super) async fn set_starts(&self, group: &str, topic: &str, starts: &BTreeMap<i32, i64>) -> Result<(), Error> {
        let row = |(index, start): (&i32, &i64)| {
            AlterShareGroupOffsetsRequestPartition::default().with_partition_index(*index).with_start_offset(*start)
        };
        let rows = AlterShareGroupOffsetsRequestTopic::default()
            .with_topic_name(text(topic))
            .with_partitions(starts.iter().map(row).collect());
        let request = AlterShareGroupOffsetsRequest::default().with_group_id(text(group)).with_topics(vec![rows]);
        retry(SLOW, || async {
            let response = self.ask(self.coordinator(&Key::Group(group.into())).await?, request.clone()).await?;
            if response.error_code == ResponseError::NonEmptyGroup.code() {
                return Err(Error::Refused(format!("group {group:?} has members: stop them first")));
            }
            succeeded("setting the start offsets", response.error_code, response.error_message.as_deref())?;
            let mut results = response.responses.iter().flat_map(|topic| &topic.partitions);
            results.try_for_each(|result| succeeded("setting the start offsets", result.error_code, None))
        })
        .await
    }

    /// How long a share group locks a record.
    pub(crate) async fn lock_duration(&self, group: &str) -> Result<Duration, Error> {
        let resource = DescribeConfigsResource::default().with_resource_type(GROUP).with_resource_name(text(group));
        let resource = resource.with_configuration_keys(Some(vec![text("share.record.lock.duration.ms")]));
        let request = DescribeConfigsRequest::default().with_resources(vec![resource]);
        let result = self.ask(self.any_node().await?, request).await?.results.pop().unwrap_or_default();
        let ms = result.configs.first().and_then(|config| config.value.as_ref()?.parse().ok());
        ms.map(Duration::from_millis).ok_or_else(|| Error::Refused("the group's lock duration is not known".into()))
    }
}

fn member(member: &Member) -> MemberView {
    let topics = member.assignment.topic_partitions.iter();
    let topics = topics.map(|t| Assigned { topic: t.topic_name.to_string(), partitions: t.partitions.clone() });
    MemberView {
        id: member.member_id.to_string(),
        instance_id: None,
        client_id: member.client_id.to_string(),
        host: member.client_host.to_string(),
        assignment: super::groups::sorted(topics.collect()),
    }
}
