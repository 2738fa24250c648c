//! The client as the tools use it: set up from Java's properties, and failing with the exceptions of Kafka's admin client.

mod offsets;
mod topics;

use std::fmt;
use std::time::Duration;

use bellwether_client::request::Call;
use bellwether_client::{CONTROLLERS, Client, admin_retries};
use bellwether_wire::messages::{DescribeClusterRequest, MetadataResponse};
use bellwether_wire::{ApiKey, ResponseError, StrBytes};
use tokio::time::{Instant, sleep, timeout};

pub use bellwether_client::request::{TopicPartition, all_topics, by_topic, group_id, metadata_of, text, topic_name};
pub use bellwether_client::{Position, To};
pub use offsets::partition_hash;
pub use topics::{BROKER, Partition, TOPIC, Topic};

use crate::failure::{CONFIG, Exception, Failure, KAFKA, Outcome, check, throw, warn};
use crate::java;
use crate::options::Options;
use crate::properties::{Properties, is_of_client};

/// How long a tool waits for all brokers to learn of its change: about the time that a JVM takes to start.
const PROPAGATION: Duration = Duration::from_secs(1);
const POLL_INTERVAL: Duration = Duration::from_millis(5);
/// `EndpointType.BROKER`.
const BROKERS: i8 = 1;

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

/// The kinds of client: their default `client.id`, and their message when they cannot be created.
pub type Kind = (&'static str, &'static str);
pub const ADMIN: Kind = ("adminclient-1", "Failed to create new KafkaAdminClient");

pub struct Admin {
    pub client: Client,
    pub bootstrap: Vec<Node>,
    pub to_controllers: bool,
    /// Requests for any broker go to the bootstrap servers, and not to the advertised addresses.
    pub stays_at_bootstrap: bool,
    /// How long a request is retried.
    pub timeout: Duration,
}

impl Admin {
    /// An admin client for `--bootstrap-server` or `--bootstrap-controller`, and `--command-config`.
    pub async fn of(options: &Options) -> Outcome<Admin> {
        let properties = Properties::load(options.one("command-config")?, is_of_client)?.resolved()?;
        let controllers = options.one("bootstrap-controller")?;
        let servers = controllers.or(options.one("bootstrap-server")?).unwrap_or_default();
        let admin = Admin { to_controllers: controllers.is_some(), ..Admin::new(servers, &properties, ADMIN).await? };
        if admin.to_controllers {
            admin.client.talk_to_controllers();
        }
        Ok(admin)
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
            stays_at_bootstrap: false,
        })
    }

    /// Sends a request until `read` accepts the response or fails for good, or until the timeout.
    pub async fn call<R: Call, T>(
        &self,
        to: To<'_>,
        request: R,
        read: impl Fn(R::Response) -> Result<T, Exception>,
    ) -> Result<T, Exception> {
        self.retry(R::API, async || read(self.once(to, request.clone()).await?)).await
    }

    /// Repeats an attempt at a request of this API as Kafka's admin client does, until the timeout.
    pub async fn retry<T>(&self, api: ApiKey, attempt: impl AsyncFn() -> Result<T, Exception>) -> Result<T, Exception> {
        self.client.retry(self.timeout, warn, |error| admin_retries(api, error), attempt).await.unwrap_or_else(|| {
            let late = format!("Timed out waiting for a node assignment. Call: {}", call_name(api));
            Err(Exception::of(ResponseError::RequestTimedOut).saying(late))
        })
    }

    /// Sends a request without retries.
    async fn once<R: Call>(&self, to: To<'_>, request: R) -> Result<R::Response, Exception> {
        if let To::Coordinator(group) = to {
            self.coordinator(group).await?;
        }
        if let (To::Any, true, [others @ .., last]) = (to, self.stays_at_bootstrap, &self.bootstrap[..]) {
            for node in others {
                if let Ok(response) = self.client.send(&node.address(), request.clone(), Duration::ZERO).await {
                    return Ok(response);
                }
            }
            return Ok(self.client.send(&last.address(), request, Duration::ZERO).await?);
        }
        Ok(self.client.request(to, request).await?)
    }

    /// The id and the address of a group's coordinator.
    pub async fn coordinator(&self, group: &str) -> Result<(i32, String), Exception> {
        self.client.known_coordinator(group).await.map_err(|error| match Exception::from(error) {
            error if error.is(ResponseError::GroupAuthorizationFailed) => error.saying(format!(
                "FindCoordinator request for groupId `CoordinatorKey(idValue='{group}', type=GROUP)` failed due to \
                 authorization failure"
            )),
            error => error,
        })
    }

    fn cluster_request(&self) -> DescribeClusterRequest {
        DescribeClusterRequest::default().with_endpoint_type(if self.to_controllers { CONTROLLERS } else { BROKERS })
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
                self.call(To::Any, metadata_of(&[]), |response| {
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
            for node in self.client.known_nodes().await.unwrap_or_default().brokers.keys() {
                while self.once(To::Node(*node), request.clone()).await.is_ok_and(|response| !shows_it(response)) {
                    sleep(POLL_INTERVAL).await;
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

/// The name that Kafka's admin client has for a call in its messages.
fn call_name(api: ApiKey) -> String {
    match api {
        ApiKey::Metadata => "listTopics".to_owned(),
        ApiKey::DescribeCluster => "listNodes".to_owned(),
        ApiKey::DescribeGroups | ApiKey::ConsumerGroupDescribe => "describeConsumerGroups".to_owned(),
        ApiKey::DeleteGroups => "deleteConsumerGroups".to_owned(),
        _ => {
            let name = format!("{api:?}");
            name[..1].to_ascii_lowercase() + &name[1..]
        }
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
