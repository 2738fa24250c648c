//! Waits until a cluster is in a certain state.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use bellwether_trace::NodeId;
use serde_json::{Value, json};
use tokio::time::Instant;

use super::state::Measure;
use super::{Admin, PartitionView, TopicView, not_yet, require, retry, topics};
use crate::error::Error;
use crate::spelling::quote;
use crate::target::NodeState;

/// The longest wait.
const LONGEST: Duration = Duration::from_secs(24 * 3600);

/// A condition to wait for. Its topic or group need not exist yet.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Until {
    /// A group has finished rebalancing.
    Stable {
        /// The group.
        group: String,
        /// Exactly this many members. By default at least one.
        members: Option<usize>,
    },
    /// Every partition of a topic has a leader that serves it, and that every running node knows.
    Topic {
        /// The topic.
        topic: String,
    },
    /// The ISR has a certain size.
    InSync {
        /// The topic.
        topic: String,
        /// The partition. By default all.
        partition: Option<i32>,
        /// Exactly this many replicas. By default all.
        replicas: Option<usize>,
    },
    /// A partition has a leader that serves it, and that every running node knows.
    Leader {
        /// The topic.
        topic: String,
        /// The partition. By default all.
        partition: Option<i32>,
        /// The leader. By default any.
        node: Option<NodeId>,
    },
    /// Only markers and aborted records follow a group's committed offsets, or a share group has finished all records.
    Consumed {
        /// The group.
        group: String,
        /// The topic.
        topic: String,
    },
    /// A node serves clients, and the others list it.
    Ready {
        /// The node. By default all.
        node: Option<NodeId>,
    },
}

impl Admin {
    /// Waits for a condition, and returns what was seen as a JSON object. The object has `warnings` if the condition
    /// holds only because the group is unknown or does not read the topic.
    pub async fn wait(&self, until: &Until, limit: Duration) -> Result<Value, Error> {
        // A node in another process may have yet to start.
        if let Until::Leader { node: Some(node), .. } | Until::Ready { node: Some(node) } = until
            && self.target.processes().is_none()
        {
            self.check_node(*node)?;
        }
        let limit = limit.min(LONGEST);
        let deadline = Instant::now() + limit;
        retry(limit, || async { self.observe(until, deadline).await.map_err(not_yet) }).await
    }

    async fn observe(&self, until: &Until, deadline: Instant) -> Result<Value, Error> {
        match until {
            Until::Stable { group, members } => self.stable(group, *members).await,
            Until::Topic { topic } => Ok(seen(topic, &self.served(topic, None).await?)),
            Until::InSync { topic, partition, replicas } => self.in_sync(topic, *partition, *replicas).await,
            Until::Leader { topic, partition, node } => self.leads(topic, *partition, *node).await,
            Until::Consumed { group, topic } => self.consumed(group, topic).await,
            Until::Ready { node: Some(node) } => self.ready(&[*node]).await.map(|()| json!({ "nodes": [node] })),
            Until::Ready { node: None } => self.all_ready(deadline).await,
        }
    }

    /// One partition of a topic or all, if clients can use them through any node.
    pub(super) async fn served(&self, topic: &str, partition: Option<i32>) -> Result<Vec<PartitionView>, Error> {
        topics::check_name(topic)?;
        Ok(self.all_served(&[topic], partition).await?.into_iter().flat_map(|topic| topic.partitions).collect())
    }

    pub(super) async fn all_served(&self, names: &[&str], partition: Option<i32>) -> Result<Vec<TopicView>, Error> {
        let metadata = self.metadata(Some(names)).await;
        let topics: Result<Vec<_>, _> = names.iter().map(|name| metadata.agreed(name, partition)).collect();
        let mut topics = topics.map_err(not_yet)?;
        // A broker publishes new metadata before its replicas have applied it, so ask each leader for an offset too. We
        // ask for the log start offset, because a new leader with too few in-sync replicas may not report its high
        // watermark.
        self.measure(&metadata, &mut topics, &[Measure::LogStart]).await;
        for TopicView { name, partitions, .. } in &topics {
            for p in partitions {
                require(p.log_start.is_some(), || format!("the leader of {name}-{} does not serve it", p.partition))?;
            }
        }
        Ok(topics)
    }

    pub(super) async fn leads(
        &self,
        topic: &str,
        partition: Option<i32>,
        node: Option<NodeId>,
    ) -> Result<Value, Error> {
        let partitions = self.served(topic, partition).await?;
        for p in &partitions {
            let leader = p.led(topic)?;
            require(node.is_none_or(|node| node == leader), || format!("node {leader} leads {topic}-{}", p.partition))?;
        }
        Ok(seen(topic, &partitions))
    }

    async fn in_sync(&self, topic: &str, partition: Option<i32>, count: Option<usize>) -> Result<Value, Error> {
        let partitions = self.served(topic, partition).await?;
        let idle = self.idle();
        for PartitionView { partition, replicas, isr, .. } in &partitions {
            let shown = || format!("{topic}-{partition} has the replicas {replicas:?} and the ISR {isr:?}");
            require(isr.len() == count.unwrap_or(replicas.len()), shown)?;
            // A killed node stays in the ISR until its session ends.
            for node in isr {
                require(!idle.contains(node), || format!("{}, but node {node} is not running", shown()))?;
            }
        }
        Ok(seen(topic, &partitions))
    }

    async fn stable(&self, id: &str, members: Option<usize>) -> Result<Value, Error> {
        let group = match self.group(id).await {
            Err(Error::NotFound(_)) if members == Some(0) => {
                let warning = format!("The wait for 0 members checked nothing: there is no group {}.", quote(id));
                return Ok(json!({ "group": id, "members": [], "warnings": [warning] }));
            }
            group => group?,
        };
        let count = group.members.len();
        let state = if members == Some(0) { "Empty" } else { "Stable" };
        let holds = group.state == state && members.is_none_or(|members| members == count);
        require(holds, || format!("group {id:?} is {} with {count} member(s)", group.state))?;
        Ok(json!({ "group": id, "members": group.members }))
    }

    async fn consumed(&self, group: &str, topic: &str) -> Result<Value, Error> {
        topics::check_name(topic)?;
        let (committed, finished) = self.progress(group, topic).await?;
        let metadata = self.metadata(Some(&[topic])).await;
        let mut topics = [metadata.topic(topic)?];
        self.measure(&metadata, &mut topics, &[Measure::LogStart, Measure::HighWatermark]).await;
        let [TopicView { partitions, .. }] = topics;
        for p in partitions.into_iter().filter(|p| !finished.contains(&p.partition)) {
            let mut log = self.log(topic, &p)?;
            let lag = p.lag(committed.get(&p.partition).copied()).unwrap_or_default();
            log.offsets.start = log.offsets.end - lag;
            let done = log.has_nothing_to_deliver().await?;
            require(done, || format!("group {group:?} has a lag of {lag} in {topic}-{}", p.partition))?;
        }
        let warning = if committed.is_empty() { self.why_no_reader(group, topic).await? } else { None };
        let warning = warning.map(|why| {
            format!(
                "The wait until {} is consumed checked nothing: it has no records to deliver, and {why}.",
                quote(topic)
            )
        });
        Ok(json!({ "group": group, "topic": topic, "committed": committed, "warnings": warning.as_slice() }))
    }

    /// A group's committed offsets or start offsets in a topic, and the partitions in which a share group has no lag.
    async fn progress(&self, id: &str, topic: &str) -> Result<(BTreeMap<i32, i64>, BTreeSet<i32>), Error> {
        let (mut committed, mut finished) =
            (self.offsets(id).await?.remove(topic).unwrap_or_default(), BTreeSet::new());
        if committed.is_empty()
            && let Some(mut group) = self.share_group(id).await?
        {
            self.add_starts(&mut group).await?;
            for offset in group.offsets.iter().filter(|offset| offset.topic == topic) {
                committed.extend(offset.committed.map(|start| (offset.partition, start)));
                finished.extend((offset.lag == Some(0)).then_some(offset.partition));
            }
        }
        Ok((committed, finished))
    }

    /// Explains why a group that has no offsets in a topic does not count as a reader of the topic. `None` if a member
    /// is assigned one of the topic's partitions.
    async fn why_no_reader(&self, id: &str, topic: &str) -> Result<Option<String>, Error> {
        let group = match self.group(id).await {
            Err(Error::NotFound(_)) => return Ok(Some(format!("there is no group {}", quote(id)))),
            group => group?,
        };
        let reads = group.members.iter().flat_map(|member| &member.assignment).any(|own| own.topic == topic);
        Ok((!reads).then(|| format!("group {} has neither offsets nor an assignment in it", quote(id))))
    }

    async fn all_ready(&self, deadline: Instant) -> Result<Value, Error> {
        require(!self.ids().is_empty(), || "no broker has joined the cluster".into())?;
        if self.target.processes().is_some_and(|processes| !processes.may_be_alone) {
            // These voters may be dedicated controllers that never register. Spend only half of the remaining time on
            // them.
            self.voters_have_joined(deadline.saturating_duration_since(Instant::now()) / 2).await?;
        }
        let nodes: BTreeSet<_> = self.target.nodes().iter().map(|node| node.id).chain(self.ids()).collect();
        let nodes = Vec::from_iter(nodes);
        self.ready(&nodes).await.map(|()| json!({ "nodes": nodes }))
    }

    pub(super) async fn ready(&self, nodes: &[NodeId]) -> Result<(), Error> {
        let (metadata, controllers, brokers) = (self.metadata(Some(&[])).await, self.controllers(), self.ids());
        for node in nodes {
            if let Some(controller) = controllers.iter().find(|controller| controller.id == *node) {
                require(controller.state == NodeState::Running, || format!("node {node} is not running"))?;
                continue;
            }
            require(brokers.contains(node), || format!("node {node} has not registered as a broker"))?;
            require(metadata.responses.contains_key(node), || format!("node {node} does not serve clients"))?;
            let listed = metadata.current().all(|(_, known)| known.brokers.contains(node));
            require(listed, || format!("node {node} is fenced"))?;
        }
        Ok(())
    }
}

fn seen(topic: &str, partitions: &[PartitionView]) -> Value {
    let shown = |p: &PartitionView| json!({ "partition": p.partition, "leader": p.leader, "isr": p.isr });
    json!({ "topic": topic, "partitions": partitions.iter().map(shown).collect::<Vec<_>>() })
}
