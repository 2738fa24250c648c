//! An admin client: waits, elections, topics and records. It uses only Kafka's protocol, so it works on any cluster.
//!
//! It sends the requests of `bellwether_client`, but through a [`Target`] and not through that crate's connections. So it
//! reaches nodes in this process without a socket, past the faults that clients meet.

mod elect;
mod groups;
mod interfere;
mod joining;
mod metadata;
mod records;
mod registry;
mod search;
mod sessions;
mod shares;
mod startup_topics;
mod state;
mod topic_contents;
mod topics;
mod unclean;
mod views;
mod wait;
mod write;

use std::sync::Arc;
use std::time::Duration;

use bellwether_client::request::Call;
use bellwether_trace::NodeId;
use bellwether_wire::{ApiKey, ResponseError, StrBytes};
use tokio::time::{Instant, sleep, timeout, timeout_at};

use crate::error::Error;
use crate::target::{NodeFault, NodeState, Target};

pub use groups::Key;
pub use records::MAX_RECORDS;
pub(crate) use records::data;
pub(crate) use registry::RegistryCluster;
pub(crate) use search::{Coverage, SEARCH_TIME};
pub use sessions::Members;
pub(crate) use startup_topics::StartupTopics;
pub(crate) use topic_contents::Window;
pub use topics::NewTopic;
pub use views::{
    Assigned, BrokerView, Data, GroupView, HeaderView, MemberView, OffsetView, PartitionView, RecordView, Records,
    State, TopicView,
};
pub use wait::Until;
pub(crate) use write::{NewRecord, Position};

/// The timeout of a request that a node serves from memory.
const QUICK: Duration = Duration::from_secs(2);
/// The timeout of a request that needs the node's disk or other nodes.
const SLOW: Duration = Duration::from_secs(15);
/// How long one step of a change may take. Enough for a new controller to end a broker's session, by Kafka's defaults.
const STEP: Duration = Duration::from_secs(30);

/// An admin client of a [`Target`]. Every call limits its own time.
#[derive(Clone)]
pub struct Admin {
    target: Arc<dyn Target>,
}

impl Admin {
    /// An admin client of this cluster.
    pub fn new(target: Arc<dyn Target>) -> Admin {
        Admin { target }
    }

    async fn ask<Q: Call>(&self, node: NodeId, request: Q) -> Result<Q::Response, Error> {
        ask(self.target.as_ref(), node, request).await
    }

    /// The brokers that serve clients.
    fn running(&self) -> Vec<NodeId> {
        self.target.brokers().iter().filter(|node| node.state == NodeState::Running).map(|node| node.id).collect()
    }

    fn ids(&self) -> Vec<NodeId> {
        self.target.brokers().iter().map(|node| node.id).collect()
    }

    /// Whether the target can inject faults on this node. It cannot if the node runs in another process.
    fn is_own(&self, node: NodeId) -> bool {
        self.target.nodes().iter().any(|own| own.id == node)
    }

    /// Whether no broker runs in another process.
    pub(crate) fn has_all_brokers(&self) -> bool {
        self.ids().into_iter().all(|node| self.is_own(node))
    }

    /// Refuses an operation that must really take these nodes down. That is impossible for a node in another process,
    /// and behind the proxy, which only hides a broker from its clients.
    async fn check_own_nodes(&self, what: &str, nodes: &[NodeId]) -> Result<(), Error> {
        if let Some(node) = nodes.iter().find(|node| !self.is_own(**node)) {
            return Err(Error::Refused(format!("{what} needs node {node}, which runs in another process")));
        }
        let running = self.target.nodes().into_iter().find(|node| node.state == NodeState::Running);
        let running = running.ok_or_else(|| Error::Unavailable("no node responds".into()))?;
        // Healing a power cut does nothing to a running node. The proxy refuses the call, which is how we recognise it.
        let probe = self.target.heal(running.id, NodeFault::PowerCut).await;
        probe.map_err(|_| Error::Refused(format!("{what} takes brokers down, which the proxy cannot do")))
    }

    fn check_node(&self, node: NodeId) -> Result<(), Error> {
        match self.ids() {
            ids if ids.contains(&node) => Ok(()),
            _ if self.is_own(node) => Err(Error::Refused(format!("node {node} is a controller, not a broker"))),
            ids => Err(Error::NotFound(format!("there is no node {node}; the nodes are {ids:?}"))),
        }
    }
}

/// Sends a request to a broker, and waits for the response up to the request's timeout.
pub(crate) async fn ask<Q: Call>(target: &dyn Target, node: NodeId, request: Q) -> Result<Q::Response, Error> {
    let versions = match Q::API {
        // Later versions return an error for a group that does not exist.
        ApiKey::DescribeGroups => 0..=5,
        ApiKey::OffsetCommit => 2..=8,
        // This one has a list of groups.
        ApiKey::OffsetFetch => 8..=8,
        _ => Q::VERSIONS,
    };
    let asked = target.ask(node, versions, request.into());
    let kind = timeout(timeout_of(Q::API), asked).await.map_err(|_| silent(node))??;
    Q::response(kind).ok_or_else(|| Error::Unavailable(format!("node {node} sent the response to another request")))
}

fn silent(node: NodeId) -> Error {
    Error::Unavailable(format!("node {node} does not respond"))
}

fn timeout_of(api: ApiKey) -> Duration {
    match api {
        ApiKey::ConsumerGroupDescribe
        | ApiKey::DescribeConfigs
        | ApiKey::DescribeGroups
        | ApiKey::DescribeLogDirs
        | ApiKey::DescribeQuorum
        | ApiKey::DescribeShareGroupOffsets
        | ApiKey::DescribeTransactions
        | ApiKey::ListGroups
        | ApiKey::ListOffsets
        | ApiKey::ListPartitionReassignments
        | ApiKey::Metadata
        | ApiKey::OffsetFetch
        | ApiKey::ShareGroupDescribe => QUICK,
        _ => SLOW,
    }
}

/// Repeats an attempt while it fails with [`Error::Unavailable`]. The first attempt runs to its end even if `limit` is
/// zero.
pub(crate) async fn retry<T, F>(limit: Duration, attempt: impl Fn() -> F) -> Result<T, Error>
where
    F: Future<Output = Result<T, Error>>,
{
    /// The number of attempts without a pause. A sleep takes at least 1 ms, and nodes in this process usually agree
    /// sooner.
    const EAGER: u64 = 8;
    const LONGEST_PAUSE_MS: u64 = 25;
    let deadline = Instant::now() + limit;
    let mut outcome = attempt().await;
    let mut attempts = 1;
    while let Err(Error::Unavailable(seen)) = outcome {
        let timed_out = || Error::TimedOut(format!("after {} ms, {seen}", limit.as_millis()));
        if Instant::now() >= deadline {
            return Err(timed_out());
        }
        attempts += 1;
        match u64::saturating_sub(attempts, EAGER) {
            0 => tokio::task::yield_now().await,
            ms => sleep(Duration::from_millis(ms.min(LONGEST_PAUSE_MS))).await,
        }
        outcome = timeout_at(deadline, attempt()).await.map_err(|_| timed_out())?;
    }
    outcome
}

/// Fails with [`Error::Unavailable`] unless the condition holds, so that [`retry`] tries again. `seen` describes the
/// actual state.
pub(crate) fn require(holds: bool, seen: impl FnOnce() -> String) -> Result<(), Error> {
    if holds { Ok(()) } else { Err(Error::Unavailable(seen())) }
}

/// Makes [`Error::NotFound`] retriable, for a topic or group that may still appear.
fn not_yet(error: Error) -> Error {
    match error {
        Error::NotFound(why) => Error::Unavailable(why),
        other => other,
    }
}

/// Turns Kafka's error code for `what` into a result.
fn succeeded(what: &str, code: i16, message: Option<&str>) -> Result<(), Error> {
    use ResponseError::{InvalidConfig, InvalidPartitions, InvalidRequest, InvalidTopicException};
    let Some(error) = ResponseError::try_from_code(code) else { return Ok(()) };
    let why = match message.filter(|message| !message.is_empty()) {
        Some(message) => format!("{what} failed: {}", message.trim_end_matches('.')),
        None => format!("{what} failed: {error:?}"),
    };
    Err(match error {
        InvalidConfig | InvalidPartitions | InvalidRequest | InvalidTopicException => Error::Invalid(why),
        _ if error.is_retriable() => Error::Unavailable(why),
        _ => Error::Refused(why),
    })
}

/// A name as one of the protocol's string types.
fn text<T: From<StrBytes>>(name: &str) -> T {
    StrBytes::from(name.to_owned()).into()
}
