//! Makes nodes fail during a history, one at a time, and waits for the cluster to recover from each.

use std::collections::BTreeMap;
use std::time::Duration;

use bellwether_client::{Client, Topic};
use bellwether_env::time;
use bellwether_trace::NodeId;
use bellwether_wire::messages::ApiVersionsRequest;
use bellwether_workload::cluster::ClusterError;
use bellwether_workload::journal::{Kind, Operation};
use bellwether_workload::processes::Processes;

use super::clients::Clients;
use crate::report::NotPassed;
use crate::target::{PAUSE, Target};

/// How long clients work with a healthy cluster before a fault, and without the node after its failover.
const BETWEEN: Duration = Duration::from_millis(700);
/// How long followers are paused before their leader is killed: too short for them to leave the ISR.
const UNREPLICATED: Duration = Duration::from_millis(200);
/// The longest wait for a failover. Kafka's default session takes 9 s, and other systems may have no failover.
const FAILOVER: Duration = Duration::from_secs(20);

/// What can happen to a node.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum NodeFault {
    /// It is killed, and started again.
    Kill,
    /// It is stopped cleanly, and started again.
    Stop,
    /// It is paused, and resumed.
    Pause,
}

/// The nodes of a cluster, and what may be done to them.
pub struct Nodes<'a, P> {
    /// Carries out the faults.
    pub processes: &'a mut P,
    /// The faults that `processes` can inject.
    pub faults: Vec<NodeFault>,
    /// Controllers that are not brokers.
    pub controllers: Vec<NodeId>,
    /// Whether nodes restart as a newer version. None if this cluster cannot be upgraded by the suite.
    pub upgrades: Option<bool>,
}

impl<'a, P> Nodes<'a, P> {
    /// Brokers that can have these faults.
    pub fn new(processes: &'a mut P, faults: Vec<NodeFault>) -> Nodes<'a, P> {
        Nodes { processes, faults, controllers: Vec::new(), upgrades: None }
    }
}

pub(super) struct Operator<'a, 'b, P> {
    target: &'a Target,
    clients: &'a Clients,
    nodes: &'a mut Nodes<'b, P>,
    client: Client,
    counts: BTreeMap<&'static str, u64>,
    /// The first error of a node, or of a command for a node.
    pub error: Option<String>,
}

impl<'a, 'b, P: Processes> Operator<'a, 'b, P> {
    pub fn new(target: &'a Target, clients: &'a Clients, nodes: &'a mut Nodes<'b, P>) -> Self {
        let client = target.client.with_retry_timeout(Duration::ZERO);
        Operator { target, clients, nodes, client, counts: BTreeMap::new(), error: None }
    }

    /// Stops and starts each node once, the controllers first.
    pub async fn roll(&mut self) -> Result<BTreeMap<&'static str, u64>, NotPassed> {
        for node in self.nodes.controllers.iter().chain(self.target.brokers.keys()).copied().collect::<Vec<_>>() {
            self.recover().await?;
            self.fail(NodeFault::Stop, node, ("upgraded nodes", "is upgraded"), &[]).await?;
        }
        self.recover().await?;
        Ok(std::mem::take(&mut self.counts))
    }

    /// Injects the faults in turn, until the time is up and each has occurred at least once.
    pub async fn inject_faults(&mut self) -> Result<BTreeMap<&'static str, u64>, NotPassed> {
        let (began, faults) = (time::now(), self.nodes.faults.clone());
        for (round, fault) in faults.iter().cycle().enumerate() {
            let topic = self.recover().await?;
            if round >= faults.len() && began.elapsed() >= self.target.options.duration {
                break;
            }
            let node = self.victim(round / faults.len(), &topic).await;
            // Records with acks=1 are lost only if the followers lack them. That is rare, so the followers are paused
            // before a kill.
            let can_pause = faults.contains(&NodeFault::Pause) && self.target.brokers.contains_key(&node);
            let led = topic.partitions.values().find(|partition| partition.leader == Some(node));
            let followers =
                led.filter(|_| can_pause && *fault == NodeFault::Kill).map(|partition| &partition.replicas[..]);
            // Skip brokers that have joined since the run began: there are no commands to pause them.
            let is_paused = |other: &NodeId| *other != node && self.target.brokers.contains_key(other);
            let followers: Vec<NodeId> = followers.unwrap_or_default().iter().copied().filter(is_paused).collect();
            let names = match fault {
                NodeFault::Kill => ("kills", "is killed"),
                NodeFault::Stop => ("clean stops", "is stopped"),
                NodeFault::Pause => ("pauses", "is paused"),
            };
            self.fail(*fault, node, names, &followers).await?;
        }
        Ok(std::mem::take(&mut self.counts))
    }

    /// Chooses the node for the next fault. Leaders, coordinators and the active controller take turns.
    async fn victim(&self, turn: usize, topic: &Topic) -> NodeId {
        let special = match (turn % 4, &self.clients.transactional_id, &self.clients.group) {
            (1, Some(id), _) => self.client.transaction_coordinator(id).await.ok(),
            (2, ..) if !self.nodes.controllers.is_empty() => {
                self.client.describe_quorum().await.ok().map(|quorum| quorum.leader)
            }
            (3, _, Some(group)) => self.client.coordinator(group).await.ok(),
            _ => None,
        };
        let is_known = |node: &NodeId| self.target.brokers.contains_key(node) || self.nodes.controllers.contains(node);
        let leader = topic.partitions.values().cycle().nth(turn).and_then(|partition| partition.leader);
        special.into_iter().chain(leader).find(is_known).unwrap_or(self.target.first_broker())
    }

    /// Injects a fault into a node, waits until its partitions have other leaders, and brings the node back in any
    /// case. The followers in `paused` are paused just before the fault.
    async fn fail(
        &mut self,
        fault: NodeFault,
        node: NodeId,
        (counted, text): (&'static str, &str),
        paused: &[NodeId],
    ) -> Result<(), NotPassed> {
        let options = &self.target.options;
        let _fault = options.node_fault.lock().await;
        if options.is_stopped() {
            return Err(NotPassed::stopped());
        }
        let note = |node: NodeId, text: &str| {
            self.clients.journal.begin(|| Operation::new(&format!("node {node}"), Kind::Fault).with(text))
        };
        let mut pauses = Vec::new();
        let mut outcome = paused.iter().try_for_each(|follower| {
            pauses.push((*follower, note(*follower, "is paused")));
            self.nodes.processes.pause(*follower)
        });
        let is_begun = outcome.is_ok();
        if is_begun && !paused.is_empty() {
            time::sleep(UNREPLICATED).await;
        }
        let entry = is_begun.then(|| note(node, text));
        if is_begun {
            outcome = match fault {
                NodeFault::Kill => self.nodes.processes.kill(node),
                NodeFault::Stop => self.nodes.processes.terminate(node).await,
                NodeFault::Pause => self.nodes.processes.pause(node),
            };
        }
        let has_succeeded = outcome.is_ok();
        for (follower, entry) in pauses {
            outcome = outcome.and(self.nodes.processes.resume(follower));
            entry.end(&Ok(()));
        }
        if has_succeeded {
            *self.counts.entry(counted).or_default() += 1;
            // Whether the leaders have moved or not, the node returns.
            let _ = options.within(FAILOVER.min(self.target.timeout()), self.failover(node)).await;
        }
        // A command that has failed may have done its work all the same. Resuming a running node is harmless, but
        // starting it a second time is not.
        if has_succeeded || is_begun && (fault == NodeFault::Pause || !self.responds(node).await) {
            let back = match fault {
                NodeFault::Pause => self.nodes.processes.resume(node),
                NodeFault::Kill | NodeFault::Stop => self.nodes.processes.restart(node).await,
            };
            outcome = outcome.and(back);
        }
        entry.into_iter().for_each(|entry| entry.end(&Ok(())));
        self.checked(outcome)
    }

    /// Whether a broker responds on a new connection.
    async fn responds(&self, node: NodeId) -> bool {
        self.client.sibling().call_broker(node, ApiVersionsRequest::default()).await.is_ok()
    }

    async fn failover(&self, node: NodeId) -> Result<(), NotPassed> {
        let has_moved =
            |topic: &Topic| topic.partitions.values().all(|p| p.leader.is_some_and(|leader| leader != node));
        if self.target.replication() > 1 {
            self.client.wait_for_topic(&self.clients.topic, FAILOVER, has_moved).await?;
        }
        time::sleep(BETWEEN).await;
        Ok(())
    }

    /// Waits until all brokers respond and all replicas are in sync, so that the next fault is the only one.
    async fn recover(&mut self) -> Result<Topic, NotPassed> {
        let (limit, began) = (4 * self.target.timeout(), time::now());
        let mut healthy_since = None;
        loop {
            let alive = self.nodes.processes.check_alive();
            self.checked(alive)?;
            match self.target.options.within(limit, self.health()).await {
                _ if self.target.options.is_stopped() => return Err(NotPassed::stopped()),
                // A broker that has just returned may still be listed in the ISR from before its fault, so health must
                // last a while.
                Ok(topic) if healthy_since.get_or_insert_with(time::now).elapsed() >= BETWEEN => return Ok(topic),
                Ok(_) => {}
                Err(not_passed) if began.elapsed() >= limit => {
                    let why = format!("the cluster has not recovered after {} s: {}", limit.as_secs(), not_passed.why);
                    return Err(NotPassed::anomaly("stuck", why));
                }
                Err(_) => healthy_since = None,
            }
            time::sleep(2 * PAUSE).await;
        }
    }

    /// Returns the history's topic if the cluster is healthy, including the coordinators' topics.
    async fn health(&self) -> Result<Topic, NotPassed> {
        let mut topics = self.client.all_topics().await?;
        for node in self.target.brokers.keys() {
            self.client.call_broker(*node, ApiVersionsRequest::default()).await?;
        }
        if !self.nodes.controllers.is_empty()
            && !self.client.describe_quorum().await?.is_in_sync(self.nodes.controllers.len())
        {
            return Err(NotPassed::failed("a controller is behind"));
        }
        let ours = |name: &str| {
            name.starts_with(&self.clients.prefix) || ["__consumer_offsets", "__transaction_state"].contains(&name)
        };
        for (name, topic) in topics.iter().filter(|(name, _)| ours(name)) {
            let mut partitions = topic.as_ref().map_err(Clone::clone)?.partitions.iter();
            if let Some((index, _)) = partitions.find(|(_, p)| p.leader.is_none() || p.isr.len() < p.replicas.len()) {
                return Err(NotPassed::failed(format!("{name}-{index} lacks its leader or a replica in sync")));
            }
        }
        Ok(topics
            .remove(&self.clients.topic)
            .ok_or_else(|| NotPassed::failed(format!("{} is gone", self.clients.topic)))??)
    }

    fn checked(&mut self, outcome: Result<(), ClusterError>) -> Result<(), NotPassed> {
        outcome.map_err(|error| NotPassed::incomplete(self.error.get_or_insert(error.to_string()).as_str()))
    }
}
