//! The nodes in this process as a [`Target`].

use std::collections::BTreeSet;
use std::ops::RangeInclusive;
use std::sync::Arc;
use std::time::Duration;

use bellwether_broker::{
    Config, ControlError, ControlledCluster, ControlledNode, NodeStatus, Observer, Tap, TraceSink,
};
use bellwether_env::hosted::End;
use bellwether_env::sim::HostId;
use bellwether_trace::NodeId;
use bellwether_wire::messages::{DeleteTopicsRequest, MetadataRequest};
use bellwether_wire::{RequestKind, ResponseError, ResponseKind, api};
use tokio::sync::Mutex;
use tokio::time::{sleep, timeout};

use crate::{Error, NodeFault, NodeState, NodeView, Party, Pending, Recorder, Requests, Target};

/// The limit for all jumps between two resets: a hundred years.
const FURTHEST: Duration = Duration::from_secs(100 * 366 * 86_400);
/// The limit for a jump or a reset.
const PATIENCE: Duration = Duration::from_secs(30);

/// Nodes in this process that fail on request.
pub struct Local {
    cluster: ControlledCluster,
    recorder: Arc<Recorder>,
    /// Held while a fault begins or ends.
    changing: Mutex<()>,
}

struct Observers(Arc<Recorder>, Arc<Requests>);

impl Observer for Observers {
    fn sink(&self, node: NodeId) -> Arc<TraceSink> {
        self.0.process(node)
    }

    fn tap(&self, node: NodeId) -> Arc<dyn Tap> {
        self.1.tap(node)
    }
}

impl From<ControlError> for Error {
    fn from(error: ControlError) -> Error {
        Error::Refused(error.to_string())
    }
}

impl Local {
    /// Starts this many nodes, or with `None` the one node that `config` describes.
    pub async fn start(
        nodes: Option<usize>,
        config: &Config,
        recorder: Arc<Recorder>,
        requests: Arc<Requests>,
    ) -> Result<Arc<Local>, ControlError> {
        let cluster = ControlledCluster::start(nodes, config, Arc::new(Observers(recorder.clone(), requests))).await?;
        Ok(Arc::new(Local { cluster, recorder, changing: Mutex::default() }))
    }

    /// Waits until all nodes serve clients.
    pub async fn ready(&self) -> Result<(), ControlError> {
        self.cluster.ready().await
    }

    /// Shuts the nodes that run down cleanly.
    pub async fn shutdown(&self) {
        let _changing = self.changing.lock().await;
        self.lift_faults();
        self.cluster.shutdown().await;
    }

    fn node(&self, id: NodeId) -> Result<&ControlledNode, Error> {
        let found = self.cluster.nodes().iter().find(|node| node.id() == id);
        found.map(Arc::as_ref).ok_or_else(|| Error::NotFound(format!("this process has no node {id}")))
    }

    fn set_cut(&self, from: Party, to: Party, is_cut: bool) -> Result<(), Error> {
        if !self.cluster.is_whole() {
            return Err(Error::Refused("a cut needs all nodes in one process: start the broker with --nodes".into()));
        }
        let end = |party| match party {
            Party::Clients => Ok(End::Outside),
            Party::Node(id) => self.node(id).map(|_| End::Host(HostId(id.unsigned_abs()))),
        };
        self.cluster.hosts().set_cut(end(from)?, end(to)?, is_cut);
        Ok(())
    }

    /// Ends cuts, pauses and disk faults. Returns the nodes that have lost a write to a full disk.
    fn lift_faults(&self) -> Vec<&Arc<ControlledNode>> {
        self.cluster.hosts().end_cuts();
        for node in self.cluster.nodes() {
            node.host().disk().set_delay(Duration::ZERO);
            node.resume();
        }
        self.cluster.nodes().iter().filter(|node| node.host().disk().free()).collect()
    }

    /// Deletes all topics, including those that hold groups and transactions, until no node knows any.
    async fn delete_topics(&self) -> Result<(), Error> {
        self.ready().await?;
        for node in self.cluster.nodes() {
            let all = || node.ask(12, MetadataRequest::default().with_topics(None).into());
            let Some(ResponseKind::Metadata(before)) = all().await? else { continue };
            let names = before.topics.iter().filter_map(|topic| topic.name.clone()).collect();
            let delete = DeleteTopicsRequest::default().with_topic_names(names).with_timeout_ms(10_000);
            if let Some(ResponseKind::DeleteTopics(deleted)) = node.ask(5, delete.into()).await? {
                let mut errors = deleted.responses.iter().filter_map(|of| ResponseError::try_from_code(of.error_code));
                if let Some(error) = errors.find(|error| *error != ResponseError::UnknownTopicOrPartition) {
                    return Err(Error::Refused(format!("the topics cannot be deleted: {error}")));
                }
            }
            let old: BTreeSet<_> = before.topics.iter().map(|topic| topic.topic_id).collect();
            while let Some(ResponseKind::Metadata(now)) = all().await?
                && now.topics.iter().any(|topic| old.contains(&topic.topic_id))
            {
                sleep(Duration::from_millis(1)).await;
            }
        }
        Ok(())
    }
}

impl Target for Local {
    fn nodes(&self) -> Vec<NodeView> {
        let state = |status| match status {
            NodeStatus::Starting => NodeState::Starting,
            NodeStatus::Running => NodeState::Running,
            NodeStatus::Paused => NodeState::Paused,
            NodeStatus::Down => NodeState::Down,
        };
        let nodes = self.cluster.nodes().iter();
        nodes.map(|node| NodeView { id: node.id(), address: node.address(), state: state(node.status()) }).collect()
    }

    fn ask(&self, node: NodeId, versions: RangeInclusive<i16>, request: RequestKind) -> Pending<'_, ResponseKind> {
        Box::pin(async move {
            let key = request.api_key();
            let highest = api::versions(key).map(|served| served.max.min(*versions.end()));
            let version = highest.filter(|version| versions.contains(version) && api::served(key, *version));
            let version = version.ok_or_else(|| Error::Refused(format!("node {node} does not support {key:?}")))?;
            match self.node(node)?.ask(version, request).await {
                Ok(response) => response.ok_or_else(|| format!("node {node} did not answer {key:?}")),
                Err(error) => Err(error.to_string()),
            }
            .map_err(Error::Unavailable)
        })
    }

    fn apply(&self, id: NodeId, fault: NodeFault) -> Pending<'_, ()> {
        Box::pin(async move {
            let (_changing, node) = (self.changing.lock().await, self.node(id)?);
            let disk = node.host().disk();
            match fault {
                NodeFault::Stop => node.stop().await,
                NodeFault::Kill => node.kill().await,
                NodeFault::PowerCut => {
                    node.kill().await;
                    disk.lose_unflushed().map_err(ControlError::from)?;
                }
                NodeFault::Pause => node.pause()?,
                NodeFault::CutFrom(party) => self.set_cut(party, Party::Node(id), true)?,
                NodeFault::CutTo(party) => self.set_cut(Party::Node(id), party, true)?,
                NodeFault::DiskFull => disk.fill(),
                NodeFault::DiskSlow(delay) => disk.set_delay(delay),
            }
            Ok(())
        })
    }

    fn heal(&self, id: NodeId, fault: NodeFault) -> Pending<'_, ()> {
        Box::pin(async move {
            let (_changing, node) = (self.changing.lock().await, self.node(id)?);
            match fault {
                NodeFault::Stop | NodeFault::Kill | NodeFault::PowerCut => node.start().await?,
                NodeFault::Pause => node.resume(),
                NodeFault::CutFrom(party) => self.set_cut(party, Party::Node(id), false)?,
                NodeFault::CutTo(party) => self.set_cut(Party::Node(id), party, false)?,
                // As in Kafka, a log that has failed stays offline until its broker is restarted.
                NodeFault::DiskFull => {
                    let status = node.status();
                    if node.host().disk().free() && status != NodeStatus::Down {
                        node.stop().await;
                        node.start().await?;
                        if status == NodeStatus::Paused {
                            node.pause()?;
                        }
                    }
                }
                NodeFault::DiskSlow(_) => node.host().disk().set_delay(Duration::ZERO),
            }
            Ok(())
        })
    }

    fn jump(&self, by: Duration) -> Pending<'_, ()> {
        Box::pin(async move {
            let _changing = self.changing.lock().await;
            if self.cluster.hosts().skipped().saturating_add(by) > FURTHEST {
                return Err(Error::Refused("all jumps together must not exceed 100 years".into()));
            }
            let late = |_| Error::TimedOut("the clocks have jumped, but the logs are still being cleaned".into());
            timeout(PATIENCE, self.cluster.jump(by)).await.map_err(late)
        })
    }

    fn reset(&self) -> Pending<'_, ()> {
        Box::pin(async move {
            let _changing = self.changing.lock().await;
            let late = |_| Error::TimedOut("the cluster is not ready after its reset".into());
            if self.cluster.is_whole() && self.cluster.nodes().iter().all(|node| node.host().disk().is_in_memory()) {
                self.cluster.kill().await;
                self.lift_faults();
                self.recorder.reset();
                self.cluster.start_anew().await?;
                return Ok(timeout(PATIENCE, self.ready()).await.map_err(late)??);
            }
            for node in self.lift_faults() {
                node.stop().await;
            }
            for node in self.cluster.nodes() {
                node.start().await?;
            }
            timeout(PATIENCE, self.delete_topics()).await.map_err(late)?
        })
    }

    fn verdict(&self) -> Pending<'_, serde_json::Value> {
        Box::pin(async move {
            if !self.cluster.is_whole() {
                return Err(Error::Refused(
                    "a verdict needs all nodes in one process: start the broker with --nodes".into(),
                ));
            }
            self.recorder.verdict(self).await
        })
    }
}
