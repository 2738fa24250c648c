//! Moves a leader as an operator would: puts a replica first, and asks for an election.

use bellwether_trace::NodeId;
use bellwether_wire::ResponseError;
use bellwether_wire::messages::alter_partition_reassignments_request::{ReassignablePartition, ReassignableTopic};
use bellwether_wire::messages::elect_leaders_request::TopicPartitions;
use bellwether_wire::messages::list_partition_reassignments_request::ListPartitionReassignmentsTopics;
use bellwether_wire::messages::{
    AlterPartitionReassignmentsRequest, BrokerId, ElectLeadersRequest, ListPartitionReassignmentsRequest,
};

use super::{Admin, Key, PartitionView, STEP, retry, succeeded, text, topics};
use crate::error::Error;
use crate::target::{NodeState, NodeView};

/// The election of one replica.
pub(super) struct Election<'a> {
    pub(super) admin: &'a Admin,
    pub(super) topic: &'a str,
    /// The partition before the election.
    pub(super) before: PartitionView,
    pub(super) winner: NodeId,
}

impl Admin {
    /// Makes a replica the leader and the preferred leader. Returns the leader's id once every running node knows it.
    ///
    /// If `unclean`, the replica must be out of sync. The in-sync replicas are then taken down and brought back, and
    /// the faults that keep the new leader from the other nodes are healed. Do not cancel such a call, or nodes may
    /// stay down.
    pub async fn elect(
        &self,
        topic: &str,
        partition: i32,
        leader: Option<NodeId>,
        unclean: bool,
    ) -> Result<NodeId, Error> {
        topics::check_name(topic)?;
        leader.map_or(Ok(()), |node| self.check_node(node))?;
        let before = self.metadata(Some(&[topic])).await.partition(topic, partition)?;
        let winner = choose(topic, &before, &self.target.brokers(), leader, unclean).map_err(Error::Refused)?;
        let election = Election { admin: self, topic, before, winner };
        if unclean {
            election.unclean().await?;
        } else if election.before.leader != Some(winner) {
            self.check_controller().await?;
            election.prefer_winner().await?;
            retry(STEP, || election.call(false)).await?;
        }
        retry(STEP, || self.leads(topic, Some(partition), Some(winner))).await?;
        Ok(winner)
    }

    /// Moves a coordinator by electing another leader for its partition, so all groups or ids of that partition move
    /// too. Returns the new coordinator once it has loaded the partition.
    pub async fn move_coordinator(&self, key: &Key, to: Option<NodeId>) -> Result<NodeId, Error> {
        to.map_or(Ok(()), |node| self.check_node(node))?;
        if to.is_none() && self.ids().len() == 1 {
            return Err(Error::Refused("a coordinator cannot move in a cluster of one node".into()));
        }
        let node = self.elect(key.topic(), self.partition_of(key).await?.partition, to, false).await?;
        retry(STEP, || self.coordinates(node, key)).await?;
        Ok(node)
    }
}

/// The replica to elect, or why there is none.
fn choose(
    topic: &str,
    p: &PartitionView,
    nodes: &[NodeView],
    wanted: Option<NodeId>,
    unclean: bool,
) -> Result<NodeId, String> {
    let PartitionView { partition, replicas, isr, .. } = p;
    let name = format!("{topic}-{partition}");
    let is = |id: &NodeId, state| nodes.iter().any(|node| node.id == *id && node.state == state);
    let runs = |node: &NodeId| is(node, NodeState::Running);
    let in_sync = |node: &NodeId| isr.contains(node) && runs(node);
    let advice = "an unclean election needs a replica that is out of sync, so stop or pause one first";
    match wanted {
        Some(node) if !replicas.contains(&node) => {
            Err(format!("node {node} has no replica of {name}; nodes {replicas:?} do"))
        }
        Some(node) if unclean && (in_sync(&node) || p.leader == wanted) => {
            Err(format!("node {node} is in the ISR of {name}: {advice}"))
        }
        Some(node) if unclean || in_sync(&node) => Ok(node),
        Some(node) if !runs(&node) => Err(format!("node {node} is not running")),
        Some(node) => Err(format!("node {node} is not in the ISR of {name}: wait for that, or elect it uncleanly")),
        None if replicas.len() == 1 => Err(format!("{name} has only one replica")),
        None => {
            let mut others = replicas.iter().copied().filter(|node| Some(*node) != p.leader);
            if unclean {
                let best =
                    others.filter(|n| !in_sync(n)).min_by_key(|n| (isr.contains(n), !runs(n), is(n, NodeState::Down)));
                best.ok_or_else(|| format!("all followers of {name} are in sync: {advice}"))
            } else {
                others.find(in_sync).ok_or_else(|| format!("{name} has no running follower in its ISR {isr:?}"))
            }
        }
    }
}

impl Election<'_> {
    pub(super) fn name(&self) -> String {
        format!("{}-{}", self.topic, self.before.partition)
    }

    /// Rotates the replicas until the winner is first, so that repeated elections visit all of them.
    pub(super) async fn prefer_winner(&self) -> Result<(), Error> {
        let mut replicas = self.before.replicas.clone();
        let place = replicas.iter().position(|node| *node == self.winner).unwrap_or(0);
        replicas.rotate_left(place);
        retry(STEP, || self.reorder(&replicas)).await
    }

    pub(super) async fn reorder(&self, replicas: &[NodeId]) -> Result<(), Error> {
        let (node, partition) = (self.admin.any_node().await?, self.before.partition);
        let what = format!("reordering the replicas of {}", self.name());
        let topic = ListPartitionReassignmentsTopics::default().with_name(text(self.topic));
        let topics = Some(vec![topic.with_partition_indexes(vec![partition])]);
        let moving = self.admin.ask(node, ListPartitionReassignmentsRequest::default().with_topics(topics)).await?;
        succeeded(&what, moving.error_code, moving.error_message.as_deref())?;
        // Reordering the replicas would cancel a reassignment that is in progress.
        if moving.topics.iter().any(|topic| !topic.partitions.is_empty()) {
            return Err(Error::Refused(format!("{} is being reassigned", self.name())));
        }
        let order = ReassignablePartition::default()
            .with_partition_index(partition)
            .with_replicas(Some(replicas.iter().copied().map(BrokerId).collect()));
        let topic = ReassignableTopic::default().with_name(text(self.topic)).with_partitions(vec![order]);
        let response =
            self.admin.ask(node, AlterPartitionReassignmentsRequest::default().with_topics(vec![topic])).await?;
        succeeded(&what, response.error_code, response.error_message.as_deref())?;
        let mut results = response.responses.iter().flat_map(|topic| &topic.partitions);
        results.try_for_each(|result| succeeded(&what, result.error_code, result.error_message.as_deref()))
    }

    /// Sends ElectLeaders. Succeeds also if the controller sees no need for an election.
    pub(super) async fn call(&self, unclean: bool) -> Result<(), Error> {
        let topic =
            TopicPartitions::default().with_topic(text(self.topic)).with_partitions(vec![self.before.partition]);
        let request =
            ElectLeadersRequest::default().with_election_type(unclean.into()).with_topic_partitions(Some(vec![topic]));
        let response = self.admin.ask(self.admin.any_node().await?, request).await?;
        let what = format!("electing node {} for {}", self.winner, self.name());
        succeeded(&what, response.error_code, None)?;
        let results = response.replica_election_results.iter().flat_map(|topic| &topic.partition_result);
        let mut results = results.filter(|result| result.error_code != ResponseError::ElectionNotNeeded.code());
        results.try_for_each(|result| succeeded(&what, result.error_code, result.error_message.as_deref()))
    }
}
