//! What `bellwether broker` does between parsing its arguments and serving clients.
//!
//! 1. [`Options::resolve`] merges presets, Kafka's files, the variables of container images and the flags.
//! 2. [`Setup::found_or_join`] decides whether a new controller founds a quorum or joins one, and
//!    [`Setup::join_zookeeper`] whether a broker for ZooKeeper joins other brokers.
//! 3. [`Setup::start`] starts one node, or a whole cluster.

mod founding;
mod image;
mod options;
mod security;
mod zookeeper;

use std::path::Path;
use std::sync::Arc;

use bellwether_env::random;
use bellwether_env::task::Boxed;
use bellwether_trace::{Header, NodeId, Rule};

use crate::cluster::Cluster;
use crate::config::{Config, HostPort};
use crate::error::StartError;
use crate::node::Node;
use crate::sink::TraceSink;

pub use image::with_memory_hint;
pub use options::{Options, as_test_cluster, quicken_coordinators};
pub use security::SecurityOptions;
pub use zookeeper::ZooKeeper;

/// What this process runs.
pub struct Setup {
    /// The checked configuration.
    pub config: Config,
    /// The number of nodes, if the whole cluster runs in this process. `None` for one node of a multi-process cluster.
    pub nodes: Option<usize>,
    from_env: bool,
    has_nodes_flag: bool,
}

/// The nodes that this process has started.
pub enum Running {
    /// One node of a multi-process cluster.
    Node(Node),
    /// A whole cluster.
    Cluster(Cluster),
}

impl Setup {
    /// The ids of the nodes in this process.
    pub fn node_ids(&self) -> anyhow::Result<Vec<NodeId>> {
        Ok(match self.nodes {
            Some(nodes) => self.config.node_ids(nodes)?.collect(),
            None => vec![self.config.node_id],
        })
    }

    /// Creates a trace file for these nodes.
    pub fn trace_file(&self, path: &Path, rules_off: Vec<Rule>) -> anyhow::Result<TraceSink> {
        let run = self.config.run_id.clone().unwrap_or_else(|| random::uuid().to_string());
        let header = Header::new(&run, self.node_ids()?, &rules_off);
        Ok(TraceSink::file(path, &header).map_err(|error| StartError::Trace(path.to_owned(), error))?)
    }

    /// Decides whether a new controller of a dynamic quorum founds the cluster or joins it, which can take several
    /// seconds. Returns immediately for any other node. If the future is dropped, the configuration is unchanged.
    pub async fn found_or_join(&mut self) {
        if self.nodes.is_none() {
            founding::decide(&mut self.config, self.from_env).await;
        }
    }

    /// In a container with zookeeper.connect, waits for [`ZooKeeper`] and joins its cluster, or decides to run alone.
    /// Returns a future that must run as long as the broker. If that future ends, the broker must stop.
    pub fn join_zookeeper(&mut self) -> Boxed<'_, anyhow::Result<Option<Boxed<'static, anyhow::Error>>>> {
        Box::pin(async { if self.from_env && self.nodes.is_some() { zookeeper::join(self).await } else { Ok(None) } })
    }

    /// Starts the nodes.
    pub async fn start(self, sink: Arc<TraceSink>) -> Result<Running, StartError> {
        Ok(match self.nodes {
            Some(nodes) => Running::Cluster(Cluster::start(nodes, &self.config, sink).await?),
            None => Running::Node(Node::start(self.config, sink).await?),
        })
    }
}

impl Running {
    /// Waits until all nodes serve clients.
    pub async fn ready(&self) {
        match self {
            Running::Node(node) => node.ready(1).await,
            Running::Cluster(cluster) => cluster.ready().await,
        }
    }

    /// The addresses for clients, separated by commas.
    pub fn bootstrap(&self) -> String {
        match self {
            Running::Node(node) => node.address().to_string(),
            Running::Cluster(cluster) => cluster.bootstrap(),
        }
    }

    /// The advertised addresses of a listener for clients.
    pub fn addresses_of(&self, listener: &str) -> Vec<HostPort> {
        let nodes = match self {
            Running::Node(node) => std::slice::from_ref(node),
            Running::Cluster(cluster) => cluster.nodes(),
        };
        nodes.iter().filter_map(|node| node.address_of(listener)).collect()
    }

    /// Stops all nodes cleanly, and ends the trace.
    pub async fn shutdown(self, sink: &TraceSink) {
        match self {
            Running::Node(node) => {
                let id = node.id();
                node.shutdown().await;
                sink.end(id);
            }
            Running::Cluster(cluster) => cluster.shutdown().await,
        }
    }
}
