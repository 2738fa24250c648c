//! Nodes into which tests inject faults. Each runs as a process on its own host, so the layers below need no code for
//! faults.

mod member;
mod others;

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use bellwether_env::hosted::{Disk, Hosts};
use bellwether_env::sim::HostId;
use bellwether_env::task::JoinSet;
use bellwether_security::ClientSecurity;
use bellwether_trace::NodeId;

use crate::cluster;
use crate::config::{CLUSTER_ID, Config, IN_MEMORY};
use crate::continuity::Continuity;
use crate::error::StartError;
use crate::net::tap::Tap;
use crate::replica::new_cluster_id;
use crate::sink::TraceSink;
pub use member::{ControlledNode, NodeStatus};
pub use others::OtherBroker;

/// Supplies what a node needs at each of its starts.
pub trait Observer: Send + Sync + 'static {
    /// The trace of the node's new process.
    fn sink(&self, node: NodeId) -> Arc<TraceSink>;

    /// Sees the requests of its clients.
    fn tap(&self, node: NodeId) -> Arc<dyn Tap>;
}

/// Why a node could not be started or changed.
#[derive(Debug, thiserror::Error)]
pub enum ControlError {
    /// The node does not start.
    #[error(transparent)]
    Start(#[from] StartError),
    /// The system has refused threads or a file.
    #[error(transparent)]
    System(#[from] std::io::Error),
    /// The node does not run.
    #[error("node {0} is down")]
    Down(NodeId),
}

/// A cluster whose nodes can be killed, paused and cut off. Calls that start or stop nodes must not overlap, and must
/// be awaited to their end.
pub struct ControlledCluster {
    hosts: Arc<Hosts>,
    nodes: Vec<Arc<ControlledNode>>,
    /// No node in another program is known to belong to the cluster.
    is_whole: AtomicBool,
    continuity: Option<Arc<Continuity>>,
}

impl ControlledCluster {
    /// Starts this many nodes, as [`cluster::Cluster::start`] does, or with `None` the one node that `config`
    /// describes. Without a data directory, each has a disk in memory.
    pub async fn start(
        nodes: Option<usize>,
        config: &Config,
        observer: Arc<dyn Observer>,
    ) -> Result<ControlledCluster, ControlError> {
        config.check().map_err(StartError::from)?;
        let is_whole = nodes.is_some() || config.needs_no_other_node();
        let continuity = Continuity::of(config, nodes);
        let configs = match nodes {
            Some(nodes) => cluster::configs(nodes, config)?,
            None => vec![config.clone()],
        };
        let hosts = Arc::new(Hosts::default());
        let cluster_id = new_cluster_id();
        let node = |mut config: Config| {
            // A reset keeps the cluster id, because clients refuse a cluster whose id has changed.
            config.given.entry(CLUSTER_ID).or_insert_with(|| cluster_id.clone());
            let mut disk = Disk::real();
            if config.log_dir.is_none() && (config.broker || config.metadata_dir().is_none()) {
                (disk, config.log_dir) = (Disk::in_memory(), Some(IN_MEMORY.into()));
            }
            let host = hosts.add(HostId(config.node_id.unsigned_abs()), disk);
            Arc::new(ControlledNode::new(host, config, observer.clone(), continuity.clone()))
        };
        let nodes = configs.into_iter().map(node).collect();
        let cluster = ControlledCluster { hosts, nodes, is_whole: is_whole.into(), continuity };
        cluster.start_all().await?;
        Ok(cluster)
    }

    /// Starts all nodes. Opens their listeners first, so that no node has to wait for another node to listen.
    async fn start_all(&self) -> Result<(), ControlError> {
        let mut opened = Vec::with_capacity(self.nodes.len());
        for node in &self.nodes {
            opened.push((node, node.listen().await?));
        }
        let voters: Vec<_> = opened.iter().filter_map(|(node, (_, listeners))| listeners.voter(node.id())).collect();
        for (node, (process, listeners)) in opened {
            node.join((self.nodes.len() > 1).then_some(voters.as_slice()));
            node.run(process, listeners).await?;
        }
        Ok(())
    }

    /// The nodes, sorted by id.
    pub fn nodes(&self) -> &[Arc<ControlledNode>] {
        &self.nodes
    }

    /// Their network and their wall clock.
    pub fn hosts(&self) -> &Hosts {
        &self.hosts
    }

    /// Whether all nodes of the cluster are in this program, going by the configuration and the registered brokers.
    pub fn is_whole(&self) -> bool {
        let has_others = self.nodes.iter().any(|node| node.brokers() > self.nodes.len());
        self.is_whole.fetch_and(!has_others, Ordering::Relaxed) && !has_others
    }

    /// The registered brokers that are not in this program. `None` if no running node can list them at the moment.
    pub fn other_brokers(&self) -> Option<Vec<OtherBroker>> {
        let mut brokers = self.nodes.iter().find_map(|node| node.registered())?;
        brokers.retain(|broker| self.nodes.binary_search_by_key(&broker.id, |node| node.id()).is_err());
        Some(brokers)
    }

    /// How the cluster's nodes log in to other brokers.
    pub fn client_security(&self) -> ClientSecurity {
        self.nodes.iter().find_map(|node| node.client_security()).unwrap_or_default()
    }

    /// Waits until every broker is unfenced, and known to all others.
    pub async fn ready(&self) -> Result<(), ControlError> {
        let brokers = self.nodes.len();
        for node in &self.nodes {
            node.inside(move |node| async move { node.ready(brokers).await }).await?;
            node.set_ready();
        }
        Ok(())
    }

    /// Advances the time for logs, producers, groups and transactions. The timers between nodes are not affected.
    /// Returns when the running nodes have removed what has expired.
    pub async fn jump(&self, by: Duration) {
        self.hosts.skip(u64::try_from(by.as_millis()).unwrap_or(u64::MAX));
        for node in &self.nodes {
            let _quick = node.host().disk().without_delay();
            // A paused node does this when it resumes.
            let expired = node.inside(|node| async move { node.expire().await });
            if node.status() != NodeStatus::Paused {
                let _ = expired.await;
            }
        }
    }

    /// Kills all nodes at the same time.
    pub async fn kill(&self) {
        for ended in self.nodes.iter().map(|node| node.kill()).collect::<Vec<_>>() {
            ended.await;
        }
    }

    /// Starts a new cluster at the same addresses, after [`ControlledCluster::kill`]. Disks in memory are erased.
    pub async fn start_anew(&self) -> Result<(), ControlError> {
        self.hosts.reset_clock();
        self.nodes.iter().for_each(|node| node.host().disk().erase());
        self.continuity.iter().for_each(|continuity| continuity.reset());
        self.start_all().await
    }

    /// Shuts all nodes down cleanly, the controllers last.
    pub async fn shutdown(&self) {
        let mut leaving = JoinSet::new();
        // Without a quorum, a controlled shutdown could only time out.
        let running = self.nodes.iter().take(cluster::VOTERS).filter(|node| node.status() != NodeStatus::Down).count();
        for node in self.nodes.iter().rev().filter(|_| 2 * running > self.nodes.len().min(cluster::VOTERS)) {
            leaving.spawn(node.inside(|node| async move {
                if !node.ends_whole_cluster_in_memory() {
                    node.leave().await;
                }
            }));
        }
        leaving.join_all().await;
        for node in self.nodes.iter().rev() {
            if self.is_whole() { node.close().await } else { node.stop().await }
        }
    }
}
