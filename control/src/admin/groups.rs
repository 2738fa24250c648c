//! Finds coordinators, and describes groups of both protocols.

use std::collections::{BTreeMap, BTreeSet};

use bellwether_client::request;
use bellwether_core::partition_for;
use bellwether_trace::NodeId;
use bellwether_wire::coordinator::ConsumerAssignment;
use bellwether_wire::messages::offset_fetch_request::OffsetFetchRequestGroup;
use bellwether_wire::messages::{
    ConsumerGroupDescribeRequest, DescribeGroupsRequest, DescribeTransactionsRequest, GroupId, ListGroupsRequest,
    OffsetFetchRequest, consumer_group_describe_response, describe_groups_response,
};
use bellwether_wire::{LONGEST_STRING, ResponseError};
use futures_util::future::join_all;

use super::shares::SHARE;
use super::state::Numbers;
use super::{
    Admin, Assigned, GroupView, MemberView, OffsetView, PartitionView, SLOW, TopicView, not_yet, retry, silent,
    succeeded, text,
};
use crate::error::Error;

pub(super) const OFFSETS_TOPIC: &str = "__consumer_offsets";
const FETCHING_OFFSETS: &str = "fetching the committed offsets";

/// Something that has a coordinator.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Key {
    /// A group id.
    Group(String),
    /// A transactional id.
    Transaction(String),
}

impl Key {
    pub(super) fn topic(&self) -> &'static str {
        match self {
            Key::Group(_) => OFFSETS_TOPIC,
            Key::Transaction(_) => "__transaction_state",
        }
    }

    fn id(&self) -> &str {
        let (Key::Group(id) | Key::Transaction(id)) = self;
        id
    }
}

impl Admin {
    /// The coordinator of a group or transactional id, which need not exist yet.
    pub async fn coordinator(&self, key: &Key) -> Result<NodeId, Error> {
        self.partition_of(key).await?.led(key.topic())
    }

    /// The partition of the coordinators' topic that stores a key. If that topic does not exist, a FindCoordinator
    /// request makes the cluster create it.
    pub(super) async fn partition_of(&self, key: &Key) -> Result<PartitionView, Error> {
        match self.existing_partition_of(key).await {
            Err(Error::NotFound(_)) => self.check_controller().await?,
            found => return found,
        }
        let kind = if matches!(key, Key::Transaction(_)) { request::TRANSACTION } else { request::GROUP };
        let request = request::find_coordinator(kind, key.id());
        retry(SLOW, || async {
            let response = self.ask(self.any_node().await?, request.clone()).await?;
            succeeded("finding the coordinator", response.error_code, None)?;
            self.served(key.topic(), None).await?;
            self.existing_partition_of(key).await.map_err(not_yet)
        })
        .await
    }

    async fn existing_partition_of(&self, key: &Key) -> Result<PartitionView, Error> {
        if !(1..=LONGEST_STRING).contains(&key.id().len()) {
            return Err(Error::Invalid(format!("a group or transactional id has 1 to {LONGEST_STRING} bytes")));
        }
        let topic = self.metadata(Some(&[key.topic()])).await.topic(key.topic())?;
        let partition = partition_in(&topic, key.id()).cloned();
        partition.ok_or_else(|| Error::Unavailable(format!("{} has no partitions", topic.name)))
    }

    /// The running coordinator of a group, or `None` if the cluster has never had a group.
    async fn group_coordinator(&self, group: &str) -> Result<Option<NodeId>, Error> {
        let node = match self.existing_partition_of(&Key::Group(group.into())).await {
            Err(Error::NotFound(_)) => return Ok(None),
            partition => partition?.led(OFFSETS_TOPIC)?,
        };
        let runs = self.running().contains(&node);
        super::require(runs, || format!("node {node}, the coordinator of group {group:?}, is not running"))?;
        Ok(Some(node))
    }

    /// Succeeds if this node has loaded the key's partition as its coordinator.
    pub(super) async fn coordinates(&self, node: NodeId, key: &Key) -> Result<(), Error> {
        let Key::Transaction(id) = key else { return self.committed(node, vec![text(key.id())]).await.map(drop) };
        let response =
            self.ask(node, DescribeTransactionsRequest::default().with_transactional_ids(vec![text(id)])).await?;
        let codes = response.transaction_states.iter().map(|state| state.error_code);
        let mut codes = codes.filter(|code| *code != ResponseError::TransactionalIdNotFound.code());
        codes.try_for_each(|code| succeeded("describing the transaction", code, None))
    }

    /// Whether the coordinator has aborted the latest transaction with this id, or is aborting it.
    pub(crate) async fn has_aborted(&self, id: &str) -> Result<bool, Error> {
        let key = Key::Transaction(id.into());
        let node = self.existing_partition_of(&key).await?.led(key.topic())?;
        let response =
            self.ask(node, DescribeTransactionsRequest::default().with_transactional_ids(vec![text(id)])).await?;
        Ok(response.transaction_states.iter().any(|state| state.transaction_state.ends_with("Abort")))
    }

    /// A group without its offsets.
    pub(crate) async fn group(&self, id: &str) -> Result<GroupView, Error> {
        let missing = || Error::NotFound(format!("there is no group {id:?}"));
        let node = self.group_coordinator(id).await?.ok_or_else(missing)?;
        self.describe(node, vec![text(id)]).await?.pop().ok_or_else(missing)
    }

    /// The committed offsets of a group.
    pub(crate) async fn offsets(&self, group: &str) -> Result<Numbers, Error> {
        let Some(node) = self.group_coordinator(group).await? else { return Ok(Numbers::new()) };
        match self.committed(node, vec![text(group)]).await {
            Ok(mut committed) => Ok(committed.remove(group).unwrap_or_default()),
            Err(error) => Err(self.why_unconfirmed(node, group, &error).await.map_or(error, Error::Unavailable)),
        }
    }

    /// Our coordinator holds OffsetFetch back, and then refuses it, if it cannot confirm that it still leads. That is
    /// not the fault of its node.
    async fn why_unconfirmed(&self, node: NodeId, group: &str, error: &Error) -> Option<String> {
        let is_refused = succeeded(FETCHING_OFFSETS, ResponseError::NotCoordinator.code(), None).as_ref() == Err(error);
        if !(is_refused || *error == silent(node)) || !self.metadata(Some(&[])).await.responses.contains_key(&node) {
            return None;
        }
        let why = match self.idle() {
            idle if idle.is_empty() => "it may be cut off from the other nodes".to_owned(),
            idle => format!("nodes {idle:?} are not running"),
        };
        Some(format!(
            "node {node} runs, but refuses to report the offsets of group {group:?} until its replicas or a majority of \
             the controllers confirm that it is still the coordinator, and {why}"
        ))
    }

    /// The groups that a node coordinates, without their lags.
    pub(super) async fn groups_of(&self, node: NodeId, offsets: &TopicView) -> Result<Vec<GroupView>, Error> {
        let listed = self.ask(node, ListGroupsRequest::default()).await?.groups;
        let mut ids: Vec<_> = listed.into_iter().map(|group| group.group_id).collect();
        // A node that is cut off still lists the groups that have moved.
        ids.retain(|id| partition_in(offsets, id).is_some_and(|partition| partition.leader == Some(node)));
        if ids.is_empty() {
            return Ok(Vec::new());
        }
        let (groups, committed) = tokio::join!(self.describe(node, ids.clone()), self.committed(node, ids.clone()));
        let (mut groups, mut committed) = (groups?, committed.ok());
        if let Some(committed) = &mut committed {
            for group in &mut groups {
                group.offsets = positions(&group.members, &committed.remove(&group.id).unwrap_or_default());
            }
        }
        // If a share coordinator does not respond, the group is shown without offsets.
        join_all(groups.iter_mut().filter(|group| group.protocol == SHARE).map(|group| self.add_starts(group))).await;
        Ok(groups)
    }

    /// A share group, or `None` if the group is of another kind or does not exist.
    pub(super) async fn share_group(&self, id: &str) -> Result<Option<GroupView>, Error> {
        let Some(node) = self.group_coordinator(id).await? else { return Ok(None) };
        Ok(self.share_groups(node, vec![text(id)]).await?.pop())
    }

    /// Describes the groups, whichever protocol they use. Groups that do not exist are left out.
    async fn describe(&self, node: NodeId, ids: Vec<GroupId>) -> Result<Vec<GroupView>, Error> {
        let (mut groups, mut others) = (Vec::new(), Vec::new());
        for group in self.ask(node, DescribeGroupsRequest::default().with_groups(ids)).await?.groups {
            succeeded("describing the group", group.error_code, None)?;
            match group.group_state.as_str() {
                "Dead" => others.push(group.group_id),
                _ => groups.push(classic(node, &group)),
            }
        }
        if others.is_empty() {
            return Ok(groups);
        }
        let response =
            match self.ask(node, ConsumerGroupDescribeRequest::default().with_group_ids(others.clone())).await {
                // The cluster has only the classic protocol.
                Err(Error::Refused(_)) => return Ok(groups),
                response => response?,
            };
        let absent = [ResponseError::GroupIdNotFound.code(), ResponseError::UnsupportedVersion.code()];
        for group in response.groups.iter().filter(|group| !absent.contains(&group.error_code)) {
            succeeded("describing the group", group.error_code, None)?;
            groups.push(consumer(node, group));
        }
        let found: BTreeSet<&str> = groups.iter().map(|group| group.id.as_str()).collect();
        others.retain(|id| !found.contains(id.as_str()));
        if !others.is_empty() {
            groups.extend(self.share_groups(node, others).await?);
        }
        Ok(groups)
    }

    async fn committed(&self, node: NodeId, ids: Vec<GroupId>) -> Result<BTreeMap<String, Numbers>, Error> {
        let all_of = |id| OffsetFetchRequestGroup::default().with_group_id(id).with_topics(None);
        let request = OffsetFetchRequest::default().with_groups(ids.into_iter().map(all_of).collect());
        let mut groups = BTreeMap::new();
        for group in self.ask(node, request).await?.groups {
            if group.error_code != ResponseError::GroupIdNotFound.code() {
                succeeded(FETCHING_OFFSETS, group.error_code, None)?;
            }
            let topics = group.topics.iter().map(|topic| {
                let known = topic.partitions.iter().filter(|p| p.error_code == 0 && p.committed_offset >= 0);
                (topic.name.to_string(), known.map(|p| (p.partition_index, p.committed_offset)).collect())
            });
            groups.insert(group.group_id.to_string(), topics.collect());
        }
        Ok(groups)
    }
}

fn partition_in<'a>(topic: &'a TopicView, id: &str) -> Option<&'a PartitionView> {
    topic.partitions.get(partition_for(id, topic.partitions.len() as i32) as usize)
}

/// A group's position in each partition that is assigned or has a committed offset. The lags are not filled in.
pub(super) fn positions(members: &[MemberView], committed: &Numbers) -> Vec<OffsetView> {
    let mut all = BTreeMap::new();
    for Assigned { topic, partitions } in members.iter().flat_map(|member| &member.assignment) {
        all.extend(partitions.iter().map(|partition| ((topic, *partition), None)));
    }
    for (topic, offsets) in committed {
        all.extend(offsets.iter().map(|(partition, offset)| ((topic, *partition), Some(*offset))));
    }
    all.into_iter()
        .map(|((topic, partition), committed)| OffsetView { topic: topic.clone(), partition, committed, lag: None })
        .collect()
}

fn classic(node: NodeId, group: &describe_groups_response::DescribedGroup) -> GroupView {
    // Other kinds of members, such as Connect's workers, encode their assignments differently.
    let consumers = group.protocol_type.as_str() == "consumer";
    let members = group.members.iter().map(|member| {
        let decoded = ConsumerAssignment::decode(&member.member_assignment).ok().filter(|_| consumers);
        let topics = decoded.unwrap_or_default().partitions.into_iter();
        MemberView {
            id: member.member_id.to_string(),
            instance_id: member.group_instance_id.as_deref().map(String::from),
            client_id: member.client_id.to_string(),
            host: member.client_host.to_string(),
            assignment: topics.map(|(topic, own)| Assigned { topic, partitions: own.into_iter().collect() }).collect(),
        }
    });
    view(node, &group.group_id, "classic", &group.group_state, members.collect())
}

fn consumer(node: NodeId, group: &consumer_group_describe_response::DescribedGroup) -> GroupView {
    let members = group.members.iter().map(|member| {
        let topics = member.assignment.topic_partitions.iter();
        let topics = topics.map(|t| Assigned { topic: t.topic_name.to_string(), partitions: t.partitions.clone() });
        MemberView {
            id: member.member_id.to_string(),
            instance_id: member.instance_id.as_deref().map(String::from),
            client_id: member.client_id.to_string(),
            host: member.client_host.to_string(),
            assignment: sorted(topics.collect()),
        }
    });
    view(node, &group.group_id, "consumer", &group.group_state, members.collect())
}

pub(super) fn sorted(mut assignment: Vec<Assigned>) -> Vec<Assigned> {
    assignment.iter_mut().for_each(|topic| topic.partitions.sort_unstable());
    assignment.sort();
    assignment
}

pub(super) fn view(
    coordinator: NodeId,
    id: &str,
    protocol: &'static str,
    state: &str,
    mut members: Vec<MemberView>,
) -> GroupView {
    members.sort_by(|a, b| a.id.cmp(&b.id));
    GroupView { id: id.into(), protocol, state: state.into(), coordinator, members, offsets: Vec::new(), lag: 0 }
}
