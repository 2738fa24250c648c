//! The metadata of all running nodes, merged. One node is not enough: if it is cut off, it responds with stale
//! metadata.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use bellwether_client::request;
use bellwether_trace::NodeId;
use bellwether_wire::messages::describe_quorum_request::{PartitionData, TopicData};
use bellwether_wire::messages::metadata_response::MetadataResponsePartition;
use bellwether_wire::messages::{DescribeQuorumRequest, MetadataResponse};
use futures_util::future::{join_all, select_ok};

use super::{Admin, PartitionView, QUICK, TopicView, require, succeeded, text, topics};
use crate::error::Error;
use crate::target::{NodeState, NodeView};

/// How long to wait for a controller that probably does not exist.
const DOUBTFUL: Duration = Duration::from_millis(250);

/// What the running nodes know.
pub(super) struct ClusterMetadata {
    running: Vec<NodeId>,
    pub(super) responses: BTreeMap<NodeId, NodeMetadata>,
}

/// What one node knows.
pub(super) struct NodeMetadata {
    pub(super) cluster_id: Option<String>,
    pub(super) brokers: BTreeSet<NodeId>,
    topics: BTreeMap<String, TopicView>,
}

/// The state of the controller quorum.
pub(super) struct Quorum {
    pub(super) leader: NodeId,
    pub(super) voters: Vec<NodeId>,
    /// The voters that have not fetched from this leader.
    pub(super) unheard: Vec<NodeId>,
}

impl Admin {
    /// The leader of a partition, even if it is down and the cluster has yet to notice.
    pub async fn leader(&self, topic: &str, partition: i32) -> Result<NodeId, Error> {
        topics::check_name(topic)?;
        self.metadata(Some(&[topic])).await.partition(topic, partition)?.led(topic)
    }

    /// The members of a partition's ISR.
    pub(crate) async fn in_sync_replicas(&self, topic: &str, partition: i32) -> Result<Vec<NodeId>, Error> {
        Ok(self.metadata(Some(&[topic])).await.partition(topic, partition)?.isr.clone())
    }

    /// Requests the metadata of these topics, or of all topics, from every running node. Never creates a topic.
    pub(super) async fn metadata(&self, topics: Option<&[&str]>) -> ClusterMetadata {
        let request = topics.map_or_else(request::all_topics, request::metadata_of);
        let running = self.running();
        let ask_all = || join_all(running.iter().map(|node| self.ask(*node, request.clone())));
        let mut responses = ask_all().await;
        if responses.iter().all(Result::is_err) {
            // If every request failed, this process may have stalled rather than the nodes. Try once more.
            responses = ask_all().await;
        }
        let responses = running
            .iter()
            .zip(responses)
            .filter_map(|(node, response)| Some((*node, NodeMetadata::of(response.ok()?))));
        ClusterMetadata { responses: responses.collect(), running }
    }

    /// The quorum, from the first node that reaches its leader.
    pub(super) async fn quorum(&self) -> Result<Quorum, Error> {
        let running = self.running();
        require(!running.is_empty(), || "no node is running".into())?;
        // Wait only briefly if most nodes are down. In a cluster of several processes, the state of the brokers says
        // nothing about the controllers.
        let limit = if self.most_run() || self.target.processes().is_some() { QUICK } else { DOUBTFUL };
        let first = select_ok(running.into_iter().map(|node| Box::pin(self.quorum_through(node))));
        match tokio::time::timeout(limit, first).await {
            Ok(response) => response.map(|(quorum, _)| quorum),
            Err(_) => Err(Error::Unavailable("there is no active controller".into())),
        }
    }

    async fn quorum_through(&self, node: NodeId) -> Result<Quorum, Error> {
        let log = TopicData::default().with_topic_name(text("__cluster_metadata"));
        let log = log.with_partitions(vec![PartitionData::default()]);
        let response = self.ask(node, DescribeQuorumRequest::default().with_topics(vec![log])).await?;
        succeeded("finding the controller", response.error_code, None)?;
        let log = response.topics.iter().flat_map(|topic| &topic.partitions).find(|log| log.error_code == 0);
        let log = log.ok_or_else(|| Error::Unavailable("there is no active controller".into()))?;
        let voters = log.current_voters.iter();
        let unheard = voters.clone().filter(|voter| voter.log_end_offset < 0).map(|voter| voter.replica_id.0).collect();
        Ok(Quorum { leader: log.leader_id.0, voters: voters.map(|voter| voter.replica_id.0).collect(), unheard })
    }

    /// Whether a majority of the brokers runs, which suggests that the controllers have a majority too.
    fn most_run(&self) -> bool {
        use NodeState::{Running, Starting};
        // A dedicated controller in this process may be the only voter.
        if self.controllers().iter().any(|node| node.state != Running) {
            return false;
        }
        let nodes = self.target.brokers();
        2 * nodes.iter().filter(|node| matches!(node.state, Running | Starting)).count() > nodes.len()
    }

    /// Refuses a change that no controller can commit, instead of waiting for one.
    pub(super) async fn check_controller(&self) -> Result<(), Error> {
        if self.target.processes().is_some() && self.running().is_empty() {
            return Err(Error::Refused("no broker is running".into()));
        }
        if self.most_run() || self.quorum().await.is_ok_and(|quorum| quorum.survives(&self.idle())) {
            return Ok(());
        }
        Err(Error::Refused(format!("the controllers have no majority: nodes {:?} are not running", self.idle())))
    }

    /// The nodes of this process that are not brokers.
    pub(crate) fn controllers(&self) -> Vec<NodeView> {
        let (mut nodes, brokers) = (self.target.nodes(), self.ids());
        nodes.retain(|node| brokers.binary_search(&node.id).is_err());
        nodes
    }

    /// The nodes that are known not to run.
    pub(super) fn idle(&self) -> Vec<NodeId> {
        let nodes = self.target.nodes().into_iter().chain(self.target.brokers());
        let idle = nodes.filter(|node| node.state != NodeState::Running).map(|node| node.id);
        Vec::from_iter(idle.collect::<BTreeSet<_>>())
    }

    /// A node to send a change to.
    pub(super) async fn any_node(&self) -> Result<NodeId, Error> {
        if let [only] = self.running().as_slice() {
            return Ok(*only);
        }
        self.metadata(Some(&[])).await.current().next().map(|(node, _)| node).ok_or_else(no_node_responds)
    }
}

impl Quorum {
    /// Whether a majority is left without these nodes.
    pub(super) fn survives(&self, without: &[NodeId]) -> bool {
        2 * self.voters.iter().filter(|voter| !without.contains(voter)).count() > self.voters.len()
    }
}

impl ClusterMetadata {
    /// Whether a node counts as fenced: at least half of the nodes that responded do not list it as a broker.
    pub(super) fn fenced(&self, node: NodeId) -> bool {
        let listed = self.responses.values().filter(|known| known.brokers.contains(&node)).count();
        !self.responses.is_empty() && 2 * listed <= self.responses.len()
    }

    /// The metadata of the nodes that are not fenced, or of all nodes if every node is fenced.
    pub(super) fn current(&self) -> impl Iterator<Item = (NodeId, &NodeMetadata)> {
        let all = self.responses.keys().all(|node| self.fenced(*node));
        self.responses.iter().map(|(node, known)| (*node, known)).filter(move |(node, _)| all || !self.fenced(*node))
    }

    /// All topics that were asked for and exist.
    pub(super) fn topics(&self) -> Vec<TopicView> {
        let names: BTreeSet<_> = self.current().flat_map(|(_, known)| known.topics.keys()).collect();
        names.into_iter().filter_map(|name| self.topic(name).ok()).collect()
    }

    /// A topic. Each partition comes from the node that reports the highest leader epoch, and among equals from its
    /// leader.
    pub(super) fn topic(&self, name: &str) -> Result<TopicView, Error> {
        let views: Vec<_> = self.current().filter_map(|(node, known)| Some((node, known.topics.get(name)?))).collect();
        let Some((_, widest)) = views.iter().max_by_key(|(_, topic)| topic.partitions.len()) else {
            let missing = Error::NotFound(format!("there is no topic {name:?}"));
            return Err(if self.responses.is_empty() { no_node_responds() } else { missing });
        };
        let latest = |at| {
            let seen = views.iter().filter_map(|(node, topic)| Some((*node, topic.partitions.get::<usize>(at)?)));
            seen.max_by_key(|(node, p)| (p.leader_epoch, p.leader == Some(*node))).map(|(_, p)| p.clone())
        };
        let partitions = (0..widest.partitions.len()).filter_map(latest).collect();
        Ok(TopicView { name: name.into(), internal: widest.internal, partitions })
    }

    pub(super) fn partition(&self, topic: &str, partition: i32) -> Result<PartitionView, Error> {
        let partitions = self.topic(topic)?.partitions;
        let count = partitions.len();
        let missing = || Error::NotFound(format!("topic {topic:?} has no partition {partition}; it has {count}"));
        partitions.into_iter().find(|p| p.partition == partition).ok_or_else(missing)
    }

    /// A topic with one partition or all. Fails unless their leaders run, and every unfenced node has the same metadata
    /// for them.
    pub(super) fn agreed(&self, name: &str, partition: Option<i32>) -> Result<TopicView, Error> {
        let mut topic = self.topic(name)?;
        if let Some(partition) = partition {
            topic.partitions = vec![self.partition(name, partition)?];
        }
        for p in &topic.partitions {
            let leader = p.led(name)?;
            let runs = self.responses.contains_key(&leader);
            require(runs, || format!("node {leader}, the leader of {name}-{}, does not respond", p.partition))?;
        }
        for node in self.running.iter().filter(|node| !self.fenced(**node)) {
            require(self.responses.contains_key(node), || format!("node {node} does not respond"))?;
            let known = self.responses.get(node).and_then(|known| known.topics.get(name));
            for p in &topic.partitions {
                let same = known.and_then(|known| known.partitions.get(p.partition as usize)) == Some(p);
                require(same, || format!("node {node} has other metadata for {name}-{}", p.partition))?;
            }
        }
        Ok(topic)
    }
}

impl NodeMetadata {
    fn of(response: MetadataResponse) -> NodeMetadata {
        let topics = response.topics.iter().filter(|topic| topic.error_code == 0).filter_map(|topic| {
            let name = topic.name.as_ref()?.to_string();
            let mut partitions: Vec<_> = topic.partitions.iter().map(PartitionView::of).collect();
            partitions.sort_by_key(|p| p.partition);
            Some((name.clone(), TopicView { name, internal: topic.is_internal, partitions }))
        });
        NodeMetadata {
            topics: topics.collect(),
            brokers: response.brokers.iter().map(|broker| broker.node_id.0).collect(),
            cluster_id: response.cluster_id.map(|id| id.to_string()),
        }
    }
}

impl PartitionView {
    fn of(partition: &MetadataResponsePartition) -> PartitionView {
        let mut isr: Vec<_> = partition.isr_nodes.iter().map(|node| node.0).collect();
        isr.sort_unstable();
        PartitionView {
            partition: partition.partition_index,
            leader: Some(partition.leader_id.0).filter(|leader| *leader >= 0),
            leader_epoch: partition.leader_epoch,
            replicas: partition.replica_nodes.iter().map(|node| node.0).collect(),
            isr,
            log_start: None,
            high_watermark: None,
            size: None,
        }
    }

    pub(super) fn led(&self, topic: &str) -> Result<NodeId, Error> {
        self.leader.ok_or_else(|| Error::Unavailable(format!("{topic}-{} has no leader", self.partition)))
    }
}

fn no_node_responds() -> Error {
    Error::Unavailable("no node responds".into())
}
