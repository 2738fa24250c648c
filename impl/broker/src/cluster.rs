//! Several nodes in one process: all are brokers, and the first three are also the voters of the quorum.

use std::path::PathBuf;
use std::sync::Arc;

use bellwether_env::task::JoinSet;
use bellwether_trace::NodeId;

use crate::config::{CLUSTER_ID, Config};
use crate::continuity::{self, Continuity};
use crate::error::StartError;
use crate::net::OpenListeners;
use crate::node::Node;
use crate::replica::{NODE_FOLDER, Store, check_cluster_folder};
use crate::sink::TraceSink;

/// The number of voters. It does not grow with the cluster, so that a data directory can be opened with more or fewer
/// nodes, and new voters are never a majority.
pub(crate) const VOTERS: usize = 3;

/// A running cluster.
pub struct Cluster {
    nodes: Vec<Node>,
    sink: Arc<TraceSink>,
}

impl Cluster {
    /// Starts this many nodes, with the configuration of `config` except for ids, roles and addresses. Ids count up
    /// from node.id, which defaults to 1. Ports count up from those of `config`, in steps that keep them apart; port 0
    /// gives each node a free one. With several nodes, the data directory and metadata.log.dir have a folder
    /// `node-<id>` for each.
    pub async fn start(nodes: usize, config: &Config, sink: Arc<TraceSink>) -> Result<Cluster, StartError> {
        // Opens all listeners first, to find occupied ports before anything runs.
        let mut ready = Vec::new();
        for node in configs(nodes, config)? {
            let opened = OpenListeners::open(&node.listeners()?).await?;
            ready.push((node, opened));
        }
        let voters: Vec<_> = ready.iter().filter_map(|(node, opened)| opened.voter(node.node_id)).collect();
        let mut cluster = Cluster { nodes: Vec::with_capacity(nodes), sink };
        let continuity = Continuity::of(config, Some(nodes));
        for (mut node, listeners) in ready {
            if nodes > 1 {
                node.voters.clone_from(&voters);
            }
            let start = Node::start_on(listeners, node, cluster.sink.clone(), continuity.clone(), None);
            cluster.nodes.push(start.await?);
        }
        Ok(cluster)
    }

    /// The id of the first node. It is node.id, unless the data directory has a cluster that starts with node 1.
    /// Earlier releases always numbered a cluster's nodes from 1.
    pub fn first_id(config: &Config, nodes: usize) -> NodeId {
        let is_there = |id| {
            let dir = config.log_dir.clone().map(|dir| node_dir(dir, id, nodes));
            dir.and_then(|dir| crate::replica::owner(&dir)) == Some(id)
        };
        if is_there(config.node_id) || !is_there(1) {
            return config.node_id;
        }
        tracing::warn!(
            "the data directory has a cluster that begins with node 1, so node.id={} is ignored",
            config.node_id
        );
        1
    }

    /// Waits until every broker is unfenced, and known to all others.
    pub async fn ready(&self) {
        for node in &self.nodes {
            node.ready(self.nodes.len()).await;
        }
    }

    /// The nodes, sorted by id.
    pub fn nodes(&self) -> &[Node] {
        &self.nodes
    }

    /// The brokers' addresses in the format of bootstrap.servers: `h:p,h:p`.
    pub fn bootstrap(&self) -> String {
        self.nodes.iter().map(|n| n.address().to_string()).collect::<Vec<_>>().join(",")
    }

    /// Shuts all nodes down cleanly, the controllers last, and ends the trace.
    pub async fn shutdown(self) {
        let mut leaving = JoinSet::new();
        let first = self.nodes.first().map_or(0, Node::id);
        for node in self.nodes.into_iter().rev() {
            leaving.spawn(async move {
                if !node.ends_whole_cluster_in_memory() {
                    node.leave().await;
                }
                node
            });
        }
        let mut nodes = leaving.join_all().await;
        nodes.sort_by_key(|node| std::cmp::Reverse(node.id()));
        for node in nodes {
            node.close().await;
        }
        self.sink.end(first);
    }
}

/// The configuration of each node, without the voters. Fails if a node would refuse its directories, so that the nodes
/// before it write nothing.
pub(crate) fn configs(nodes: usize, config: &Config) -> Result<Vec<Config>, StartError> {
    let node_id = Cluster::first_id(config, nodes);
    let mut first = Config { broker: true, controller: true, node_id, ..config.clone() };
    if let Some(id) = continuity::cluster_id(&first) {
        first.given.entry(CLUSTER_ID).or_insert(id);
    }
    first.check()?;
    let others = first.node_ids(nodes)?.enumerate().skip(1).map(|(place, id)| first.of_node(id, nodes, place < VOTERS));
    let mut configs = Vec::with_capacity(nodes);
    let racks = Vec::from_iter(config.list("bellwether.racks"));
    let mut racks = racks.iter().cycle();
    for mut node in std::iter::once(first.clone()).chain(others) {
        if let Some(rack) = racks.next() {
            node.set("broker.rack", rack)?;
        }
        node.log_dir = node.log_dir.map(|dir| node_dir(dir, node.node_id, nodes));
        if let Some(dir) = node.metadata_dir() {
            node.set("metadata.log.dir", &node_dir(dir, node.node_id, nodes).to_string_lossy())?;
        }
        configs.push(node);
    }
    if nodes > 1 {
        first.log_dir.iter().chain(&first.metadata_dir()).try_for_each(|dir| check_cluster_folder(dir, &first))?;
        configs.iter().try_for_each(Store::check)?;
    }
    Ok(configs)
}

fn node_dir(dir: PathBuf, id: NodeId, nodes: usize) -> PathBuf {
    if nodes == 1 { dir } else { dir.join(format!("{NODE_FOLDER}{id}")) }
}
