//! The operations that tests perform on a cluster, whether its processes are ours, simulated, or someone else's.

use bellwether_trace::NodeId;

use crate::cluster::{Cluster, ClusterError};

/// A cluster whose processes can be killed, paused and restarted.
#[expect(async_fn_in_trait, reason = "callers await these functions directly")]
pub trait Processes {
    /// `host:port` of each broker.
    fn bootstrap(&self) -> Vec<String>;

    /// Kills a node with SIGKILL.
    fn kill(&mut self, node: NodeId) -> Result<(), ClusterError>;

    /// Stops a node with SIGTERM, and waits for it. By default, this kills it.
    async fn terminate(&mut self, node: NodeId) -> Result<(), ClusterError> {
        self.kill(node)
    }

    /// Pauses a node (SIGSTOP).
    fn pause(&mut self, node: NodeId) -> Result<(), ClusterError>;

    /// Resumes a paused node.
    fn resume(&mut self, node: NodeId) -> Result<(), ClusterError>;

    /// Restarts a killed node on the data that it left.
    async fn restart(&mut self, node: NodeId) -> Result<(), ClusterError>;

    /// Nodes that are not running.
    fn down(&self) -> Vec<NodeId>;

    /// Fails if a node has exited unexpectedly.
    fn check_alive(&mut self) -> Result<(), ClusterError>;

    /// Stops all nodes, the controller last.
    async fn stop(&mut self) -> Result<(), ClusterError>;
}

impl Processes for Cluster {
    fn bootstrap(&self) -> Vec<String> {
        self.bootstrap()
    }

    fn kill(&mut self, node: NodeId) -> Result<(), ClusterError> {
        self.kill(node)
    }

    async fn terminate(&mut self, node: NodeId) -> Result<(), ClusterError> {
        self.terminate(node).await
    }

    fn pause(&mut self, node: NodeId) -> Result<(), ClusterError> {
        self.pause(node)
    }

    fn resume(&mut self, node: NodeId) -> Result<(), ClusterError> {
        self.resume(node)
    }

    async fn restart(&mut self, node: NodeId) -> Result<(), ClusterError> {
        self.restart(node).await
    }

    fn down(&self) -> Vec<NodeId> {
        self.down()
    }

    fn check_alive(&mut self) -> Result<(), ClusterError> {
        self.check_alive()
    }

    async fn stop(&mut self) -> Result<(), ClusterError> {
        self.stop().await
    }
}
