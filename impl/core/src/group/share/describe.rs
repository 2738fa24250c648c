//! Describes share groups for administrative requests.

use std::collections::BTreeSet;

use bellwether_wire::coordinator::Assignment;
use bellwether_wire::messages::share_group_describe_response::{self as response, DescribedGroup, TopicPartitions};
use bellwether_wire::{ResponseError, StrBytes, Uuid};

use super::{Member, ShareRefusal};
use crate::group::{GroupCoordinator, Topics};

impl GroupCoordinator {
    /// ShareGroupDescribe.
    pub fn describe_share_group(&self, topics: &dyn Topics, id: &str) -> Result<DescribedGroup, ShareRefusal> {
        self.check_loaded().map_err(|error| (error, String::new()))?;
        let group = self.share_group(id)?;
        let mut described = DescribedGroup::default();
        (described.group_id, described.group_state) = (text(id).into(), text(group.state()));
        // An empty group has nothing to assign, so it is never behind.
        let assignment_epoch = if group.members.is_empty() { group.epoch } else { group.assignment_epoch };
        (described.group_epoch, described.assignment_epoch) = (group.epoch, assignment_epoch);
        described.assignor_name = text("simple");
        described.members = group.members.iter().map(|(id, member)| describe(topics, id, member)).collect();
        Ok(described)
    }

    /// The partitions for which a group has a state. Empty if it is not a share group.
    pub fn share_partitions(&self, id: &str) -> Result<Assignment, ResponseError> {
        self.check_loaded()?;
        Ok(self.shares.get(id).map(|group| group.states.initialized.clone()).unwrap_or_default())
    }
}

fn text(text: &str) -> StrBytes {
    text.to_owned().into()
}

fn describe(topics: &dyn Topics, id: &str, Member { about, current }: &Member) -> response::Member {
    let existing = |(id, partitions): (&Uuid, &BTreeSet<i32>)| {
        let topic = TopicPartitions::default().with_topic_id(*id).with_topic_name(text(&topics.name(*id)?).into());
        Some(topic.with_partitions(partitions.iter().copied().collect()))
    };
    let mut row = response::Member::default();
    (row.member_id, row.member_epoch) = (text(id), current.member_epoch);
    (row.client_id, row.client_host) = (text(&about.client_id), text(&about.client_host));
    row.rack_id = about.rack_id.as_deref().map(text);
    row.subscribed_topic_names = about.subscribed_topic_names.iter().map(|name| text(name).into()).collect();
    row.assignment.topic_partitions = current.assigned.iter().filter_map(existing).collect();
    row
}
