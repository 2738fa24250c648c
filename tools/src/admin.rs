//! Sends each request to the right node, and retries it as Kafka's clients do.
//!
//! Like them, it asks a bootstrap server only for the nodes, and then uses their advertised addresses. So a health
//! check fails here if it fails with Kafka's tools.

mod calls;
mod offsets;
mod topics;

use std::cell::{Cell, RefCell};
use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::time::Duration;

use bellwether_client::Client;
use bellwether_wire::messages::{DescribeClusterRequest, FindCoordinatorRequest, MetadataResponse};
use bellwether_wire::{ResponseError, StrBytes};
use tokio::time::{Instant, sleep, timeout};

pub use calls::{Call, group_id, text, topic_name};
pub use offsets::{Committed, TopicPartition, by_topic};
pub use topics::{BROKER, Partition, TOPIC, Topic, all_topics, metadata_of};

use crate::failure::{CONFIG, Exception, Failure, KAFKA, Outcome, check, throw};
use crate::java;
use crate::options::Options;
use crate::properties::Properties;

/// The errors after which Kafka's admin client tries again.
const TRANSIENT: [ResponseError; 11] = [
    ResponseError::NetworkException,
    ResponseError::NotController,
    ResponseError::NotCoordinator,
    ResponseError::CoordinatorNotAvailable,
    ResponseError::CoordinatorLoadInProgress,
    ResponseError::NotLeaderOrFollower,
    ResponseError::LeaderNotAvailable,
    ResponseError::ReplicaNotAvailable,
    ResponseError::KafkaStorageError,
    ResponseError::OffsetNotAvailable,
    ResponseError::UnstableOffsetCommit,
];
/// How long a tool waits for all brokers to learn of its change: about the time that a JVM takes to start.
const PROPAGATION: Duration = Duration::from_secs(1);
const FIRST_BACKOFF: Duration = Duration::from_millis(5);

#[derive(Clone, Debug)]
pub struct Node {
    pub id: i32,
    pub host: String,
    pub port: i32,
    pub rack: Option<String>,
    pub is_fenced: bool,
}

impl Node {
    fn new(id: i32, host: &str, port: i32, rack: Option<&str>) -> Node {
        Node { id, host: host.to_owned(), port, rack: rack.map(str::to_owned), is_fenced: false }
    }

    pub fn all_in(metadata: &MetadataResponse) -> Vec<Node> {
        Vec::from_iter(metadata.brokers.iter().map(|it| Node::new(it.node_id.0, &it.host, it.port, it.rack.as_deref())))
    }

    pub fn address(&self) -> String {
        format!("{}:{}", self.host, self.port)
    }
}

impl fmt::Display for Node {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let rack = self.rack.as_deref().unwrap_or("null");
        write!(f, "{} (id: {} rack: {rack} isFenced: {})", self.address(), self.id, self.is_fenced)
    }
}

/// Where a request goes.
#[derive(Clone, Copy)]
pub enum To<'a> {
    /// Any broker, or the active controller if the tool talks to controllers.
    Any,
    Node(i32),
    Coordinator(&'a str),
}

/// The kinds of client: their default `client.id`, and their message when they cannot be created.
pub type Kind = (&'static str, &'static str);
pub const ADMIN: Kind = ("adminclient-1", "Failed to create new KafkaAdminClient");

pub struct Admin {
    pub client: Client,
    pub bootstrap: Vec<Node>,
    pub to_controllers: bool,
    /// How long a request is retried.
    pub timeout: Duration,
    /// Empty until they are known, and after a failure. The first one gets the requests for any node.
    nodes: RefCell<Vec<Node>>,
    coordinators: RefCell<BTreeMap<String, Node>>,
    failures: Cell<usize>,
    warnings: RefCell<BTreeSet<String>>,
}

impl Admin {
    /// An admin client for `--bootstrap-server` or `--bootstrap-controller`, and `--command-config`.
    pub async fn of(options: &Options) -> Outcome<Admin> {
        let properties = Properties::load(options.one("command-config")?)?;
        let controllers = options.one("bootstrap-controller")?;
        let servers = controllers.or(options.one("bootstrap-server")?).unwrap_or_default();
        Ok(Admin { to_controllers: controllers.is_some(), ..Admin::new(servers, &properties, ADMIN).await? })
    }

    /// Checks the settings and resolves the bootstrap servers, but does not connect.
    pub async fn new(servers: &str, properties: &Properties, (client_id, failed): Kind) -> Outcome<Admin> {
        let mut config = properties.client(client_id)?;
        let limit = properties.duration("default.api.timeout.ms", 60_000)?;
        let connect = async {
            let bootstrap = resolve(servers, properties.duration("bootstrap.resolve.timeout.ms", 0)?).await?;
            if client_id == ADMIN.0
                && limit < config.request_timeout
                && properties.get("default.api.timeout.ms").is_some()
            {
                let why = "The specified value of default.api.timeout.ms must be no smaller than the value of \
                    request.timeout.ms.";
                return throw(CONFIG, why);
            }
            Ok((bootstrap, properties.security()?))
        };
        let (bootstrap, security) = connect.await.map_err(|failure| match failure {
            Failure::Thrown(cause) if !failed.is_empty() => {
                Failure::Thrown(Exception::new(KAFKA, failed).because(cause))
            }
            other => other,
        })?;
        config.security = security;
        Ok(Admin {
            timeout: limit.max(config.request_timeout),
            client: Client::unconnected(bootstrap.iter().map(Node::address).collect(), config),
            bootstrap,
            to_controllers: false,
            nodes: RefCell::default(),
            coordinators: RefCell::default(),
            failures: Cell::new(0),
            warnings: RefCell::default(),
        })
    }

    /// Sends a request until `read` accepts the response or fails for good, or until the timeout.
    pub async fn call<R: Call, T>(
        &self,
        to: To<'_>,
        request: R,
        read: impl Fn(R::Response) -> Result<T, Exception>,
    ) -> Result<T, Exception> {
        self.retry(R::NAME, async || read(self.once(to, request.clone()).await?)).await
    }

    pub async fn retry<T>(&self, call: &str, attempt: impl AsyncFn() -> Result<T, Exception>) -> Result<T, Exception> {
        let attempts = async {
            loop {
                match attempt().await {
                    Err(error) if error.error.is_some_and(|error| TRANSIENT.contains(&error)) => {
                        self.back_off(&error).await
                    }
                    outcome => return outcome,
                }
            }
        };
        let late = format!("Timed out waiting for a node assignment. Call: {call}");
        timeout(self.timeout, attempts)
            .await
            .unwrap_or_else(|_| Err(Exception::of(ResponseError::RequestTimedOut).saying(late)))
    }

    /// Forgets where requests go, and pauses before the next attempt.
    pub async fn back_off(&self, error: &Exception) {
        if error.is(ResponseError::NetworkException) {
            self.warn(&error.message);
        }
        self.nodes.take();
        self.coordinators.take();
        let failures = self.failures.replace(self.failures.get() + 1);
        sleep(self.client.config().backoff.min(FIRST_BACKOFF * (1 << failures.min(16)))).await;
    }

    /// Prints a warning, but each only once.
    pub fn warn(&self, message: &str) {
        if self.warnings.borrow_mut().insert(message.to_owned()) {
            complain!("WARN {message}");
        }
    }

    /// Sends a request without retries.
    pub async fn once<R: Call>(&self, to: To<'_>, request: R) -> Result<R::Response, Exception> {
        let node = match to {
            To::Any => self.node(None).await?,
            To::Node(id) => self.node(Some(id)).await?,
            To::Coordinator(group) => self.coordinator(group).await?,
        };
        self.send(&node, request).await
    }

    pub async fn send<R: Call>(&self, node: &Node, request: R) -> Result<R::Response, Exception> {
        request.send(&self.client, &node.address(), Duration::ZERO).await
    }

    /// The node with this id, or the one for any request.
    pub async fn node(&self, id: Option<i32>) -> Result<Node, Exception> {
        let found = self.nodes().await?.into_iter().find(|node| id.is_none_or(|id| node.id == id));
        let missing = || id.map_or("the cluster has no live node".into(), |id| format!("node {id} is not available"));
        found.ok_or_else(|| Exception::of(ResponseError::NetworkException).saying(missing()))
    }

    async fn nodes(&self) -> Result<Vec<Node>, Exception> {
        if self.nodes.borrow().is_empty() {
            let turn = self.failures.get();
            let server = &self.bootstrap[turn % self.bootstrap.len()];
            let (mut nodes, first) = if self.to_controllers {
                let response = self.send(server, self.cluster_request()).await?;
                check(response.error_code, &response.error_message)?;
                let nodes = Vec::from_iter(
                    response.brokers.iter().map(|it| Node::new(it.broker_id.0, &it.host, it.port, None)),
                );
                let active = nodes.iter().position(|node| node.id == response.controller_id.0);
                (nodes, active.ok_or_else(|| Exception::of(ResponseError::NotController))?)
            } else {
                let nodes = Node::all_in(&self.send(server, metadata_of([""; 0])).await?);
                // The connection to the bootstrap server can be used again. After failures, any broker gets its turn.
                let known = nodes.iter().position(|node| turn == 0 && node.address() == server.address());
                let first = known.unwrap_or(turn / self.bootstrap.len() % nodes.len().max(1));
                (nodes, first)
            };
            nodes.rotate_left(first);
            self.nodes.replace(nodes);
        }
        Ok(self.nodes.borrow().clone())
    }

    pub async fn coordinator(&self, group: &str) -> Result<Node, Exception> {
        if let Some(known) = self.coordinators.borrow().get(group) {
            return Ok(known.clone());
        }
        let found = self.send(&self.node(None).await?, FindCoordinatorRequest::default().with_key(text(group))).await?;
        check(found.error_code, &None).map_err(|error| match error.is(ResponseError::GroupAuthorizationFailed) {
            true => error.saying(format!(
                "FindCoordinator request for groupId `CoordinatorKey(idValue='{group}', type=GROUP)` failed due to \
                 authorization failure"
            )),
            false => error,
        })?;
        let node = Node::new(found.node_id.0, &found.host, found.port, None);
        self.coordinators.borrow_mut().insert(group.to_owned(), node.clone());
        Ok(node)
    }

    fn cluster_request(&self) -> DescribeClusterRequest {
        DescribeClusterRequest::default().with_endpoint_type(if self.to_controllers { 2 } else { 1 })
    }

    /// The cluster's id and its nodes.
    pub async fn describe_cluster(&self, with_fenced: bool) -> Result<(Option<StrBytes>, Vec<Node>), Exception> {
        let described =
            self.call(To::Any, self.cluster_request().with_include_fenced_brokers(with_fenced), |response| {
                check(response.error_code, &response.error_message)?;
                let nodes = response.brokers.iter().map(|it| Node {
                    is_fenced: it.is_fenced,
                    ..Node::new(it.broker_id.0, &it.host, it.port, it.rack.as_deref())
                });
                Ok((Some(response.cluster_id), java::map_order(nodes, java::DEFAULT_CAPACITY, |node| node.id)))
            });
        match described.await {
            Err(error) if error.is(ResponseError::UnsupportedVersion) && !with_fenced && !self.to_controllers => {
                self.call(To::Any, metadata_of([""; 0]), |response| {
                    Ok((response.cluster_id.clone(), Node::all_in(&response)))
                })
                .await
            }
            outcome => outcome,
        }
    }

    /// Waits briefly until every broker shows a change. A script's next command starts at once, and may ask another
    /// broker; with Kafka's tools, the start of the next JVM hides that race.
    pub async fn await_brokers<R: Call>(&self, request: R, shows_it: impl Fn(R::Response) -> bool) {
        let wait = async {
            for node in self.nodes().await.unwrap_or_default() {
                while self.send(&node, request.clone()).await.is_ok_and(|response| !shows_it(response)) {
                    sleep(FIRST_BACKOFF).await;
                }
            }
        };
        let _ = timeout(PROPAGATION, wait).await;
    }

    /// The timeout that requests carry.
    pub fn timeout_ms(&self) -> i32 {
        self.client.config().request_timeout.as_millis().try_into().unwrap_or(i32::MAX)
    }
}

/// The host and port in `[PROTOCOL://]HOST:PORT`.
pub fn host_and_port(url: &str) -> Option<(&str, u16)> {
    let (host, port) = url.split_once("://").map_or(url, |(_, rest)| rest).rsplit_once(':')?;
    let host = host.trim_start_matches('[').trim_end_matches(']');
    let is_valid = host.chars().all(|c| c.is_ascii_alphanumeric() || "-%._:".contains(c));
    Some((if host.is_empty() { "localhost" } else { host }, port.parse().ok().filter(|_| is_valid)?))
}

/// The bootstrap servers whose names resolve. Kafka's clients fail at once if there is none, unless told to wait.
async fn resolve(servers: &str, limit: Duration) -> Outcome<Vec<Node>> {
    let deadline = Instant::now() + limit;
    loop {
        let mut nodes = Vec::new();
        for url in servers.split(',').map(str::trim).filter(|url| !url.is_empty()) {
            let Some((host, port)) = host_and_port(url) else {
                return throw(CONFIG, format!("Invalid url in bootstrap.servers: {url}"));
            };
            if tokio::net::lookup_host((host, port)).await.is_ok() {
                nodes.push(Node::new(-1 - nodes.len() as i32, host, port.into(), None));
            } else if Instant::now() >= deadline {
                complain!(
                    "WARN Couldn't resolve server {url} from bootstrap.servers as DNS resolution failed for {host}"
                );
            }
        }
        match nodes.is_empty() {
            false => return Ok(nodes),
            true if Instant::now() >= deadline => {
                return throw(CONFIG, "No resolvable bootstrap urls given in bootstrap.servers");
            }
            true => sleep(Duration::from_millis(100)).await,
        }
    }
}
