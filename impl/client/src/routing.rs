//! Sends a typed request to the right node, and retries it as Kafka's admin client does.
//!
//! Like Kafka's clients, it asks a bootstrap server only for the nodes, and then uses their advertised addresses. So a
//! health check fails here if it fails with Kafka's tools.

use std::collections::BTreeMap;
use std::sync::{Arc, MutexGuard, PoisonError};
use std::time::Duration;

use bellwether_env::task::Boxed;
use bellwether_env::time;
use bellwether_trace::{IntoMap as _, NodeId};
use bellwether_wire::ResponseError;
use bellwether_wire::messages::{DescribeClusterRequest, MetadataRequest, MetadataResponse};

use crate::admin::outcome;
use crate::metadata::address;
use crate::request::Call;
use crate::{Client, ClientError, Metadata};

/// The pause after the first failure. It doubles up to the client's backoff.
const FIRST_BACKOFF: Duration = Duration::from_millis(5);
/// `EndpointType.CONTROLLER`.
pub const CONTROLLERS: i8 = 2;

/// Where a request goes.
#[derive(Clone, Copy, Debug)]
pub enum To<'a> {
    /// Any broker, or the active controller if the client talks to controllers.
    Any,
    /// The node with this id.
    Node(NodeId),
    /// The coordinator of this group.
    Coordinator(&'a str),
}

/// What a client knows about where requests go, besides its metadata.
#[derive(Default)]
pub(super) struct Routes {
    /// The bootstrap servers are controllers (KIP-919).
    to_controllers: bool,
    /// The nodes in the metadata were looked up after the last failure.
    has_nodes: bool,
    coordinators: BTreeMap<String, (NodeId, String)>,
    /// How often a broker has failed, or has had stale metadata.
    failures: usize,
}

/// An error that may stand for one of Kafka's.
pub trait KafkaError {
    /// The error that Kafka's clients would have in this case, if it has a code.
    fn kafka_error(&self) -> Option<ResponseError>;
}

impl KafkaError for ClientError {
    fn kafka_error(&self) -> Option<ResponseError> {
        match self {
            ClientError::Broker { error, .. } => Some(*error),
            ClientError::NoLeader { .. } => Some(ResponseError::LeaderNotAvailable),
            ClientError::Version { .. } => Some(ResponseError::UnsupportedVersion),
            _ if self.is_refusal() => None,
            // A broker that is starting, or a port that is forwarded to none yet, may respond with anything.
            ClientError::Connection { .. } | ClientError::Timeout { .. } | ClientError::Incomplete(_) => {
                Some(ResponseError::NetworkException)
            }
            _ => None,
        }
    }
}

/// Receives what a client would log as a warning.
pub type Warn = fn(&str);

impl Client {
    /// Makes the client take its bootstrap servers for controllers.
    pub fn talk_to_controllers(&self) {
        self.routes().to_controllers = true;
    }

    /// Sends a request once. The node may hold it for `wait` before the request timeout begins.
    pub async fn send<R: Call>(&self, address: &str, request: R, wait: Duration) -> Result<R::Response, ClientError> {
        let response = self.call_in(address, R::VERSIONS, request.into(), wait).await?;
        R::response(response).ok_or_else(|| ClientError::Incomplete(format!("{:?}", R::API)))
    }

    /// Sends a request once, after looking up its node if necessary.
    pub async fn request<R: Call>(&self, to: To<'_>, request: R) -> Result<R::Response, ClientError> {
        self.send(&self.route(to).await?, request, Duration::ZERO).await
    }

    /// Repeats an attempt after each error that `is_retried`. None if `limit` passes first.
    pub async fn retry<T, E: KafkaError + ToString>(
        &self,
        limit: Duration,
        warn: Warn,
        is_retried: impl Fn(ResponseError) -> bool,
        attempt: impl AsyncFn() -> Result<T, E>,
    ) -> Option<Result<T, E>> {
        let attempts = async {
            loop {
                match attempt().await {
                    Err(error) if error.kafka_error().is_some_and(&is_retried) => {
                        self.back_off(&error, warn).await;
                    }
                    outcome => return outcome,
                }
            }
        };
        time::timeout(limit, attempts).await.ok()
    }

    /// Forgets where requests go, and pauses before the next attempt. Warns if a node could not be reached.
    pub(super) async fn back_off(&self, error: &(impl KafkaError + ToString), warn: Warn) {
        if error.kafka_error() == Some(ResponseError::NetworkException) {
            warn(&error.to_string());
        }
        let doublings = {
            let routes = &mut *self.routes();
            routes.has_nodes = false;
            routes.coordinators.clear();
            routes.failures += 1;
            (routes.failures - 1).min(16)
        };
        time::sleep(self.config().backoff.min(FIRST_BACKOFF * (1 << doublings))).await;
    }

    /// Sends the next request for any broker to another one.
    pub(super) fn turn_to_next_broker(&self) {
        self.routes().failures += 1;
    }

    /// The id and the address of a group's coordinator. It is looked up once, and again after a failure.
    pub async fn known_coordinator(&self, group: &str) -> Result<(NodeId, String), ClientError> {
        if let Some(known) = self.routes().coordinators.get(group) {
            return Ok(known.clone());
        }
        let found = self.find_coordinator(group).await?;
        self.routes().coordinators.insert(group.to_owned(), found.clone());
        Ok(found)
    }

    /// The metadata with the cluster's nodes. They are looked up once, and again after a failure.
    pub async fn known_nodes(&self) -> Result<Arc<Metadata>, ClientError> {
        let (has_nodes, to_controllers) = {
            let routes = self.routes();
            (routes.has_nodes, routes.to_controllers)
        };
        if !has_nodes {
            if to_controllers {
                self.find_controllers().await?
            } else {
                drop(self.refresh(&[]).await?)
            }
            self.routes().has_nodes = !self.metadata().brokers.is_empty();
        }
        Ok(self.metadata())
    }

    /// Sends a Metadata request to any broker, and updates the cached metadata. Only the response has the errors of
    /// the topics.
    pub(super) async fn describe(&self, request: MetadataRequest) -> Result<MetadataResponse, ClientError> {
        let response = self.request(To::Any, request).await?;
        self.learn(response.clone());
        Ok(response)
    }

    fn route<'a>(&'a self, to: To<'a>) -> Boxed<'a, Result<String, ClientError>> {
        Box::pin(async move {
            let wanted = match to {
                To::Coordinator(group) => return Ok(self.known_coordinator(group).await?.1),
                To::Node(id) => Some(id),
                To::Any => None,
            };
            let metadata = self.known_nodes().await?;
            let (routes, mut addresses) = (self.routes(), metadata.brokers.values());
            let found = match wanted.or(metadata.controller.filter(|_| routes.to_controllers)) {
                Some(id) => metadata.brokers.get(&id),
                // The connection to the bootstrap server can be used again. After failures, every broker gets its turn.
                None => addresses
                    .clone()
                    .find(|address| routes.failures == 0 && self.0.bootstrap.first() == Some(address))
                    .or_else(|| addresses.nth(routes.failures % metadata.brokers.len().max(1))),
            };
            found.cloned().ok_or_else(|| ClientError::Connection {
                address: wanted.map_or("any node".to_owned(), |id| format!("node {id}")),
                why: "the cluster lists no such live node".to_owned(),
            })
        })
    }

    /// Asks one of the bootstrap servers for the controllers, which then stand for the brokers in the metadata.
    async fn find_controllers(&self) -> Result<(), ClientError> {
        let (servers, turn) = (&self.0.bootstrap, self.routes().failures);
        let server = servers.get(turn % servers.len().max(1));
        let server =
            server.ok_or_else(|| ClientError::Incomplete("DescribeCluster without a bootstrap address".into()))?;
        let request = DescribeClusterRequest::default().with_endpoint_type(CONTROLLERS);
        let response = self.send(server, request, Duration::ZERO).await?;
        outcome("DescribeCluster", Some(response.error_code))?;
        let brokers = response.brokers.iter().map(|node| (node.broker_id.0, address(&node.host, node.port))).into_map();
        if !brokers.contains_key(&response.controller_id.0) {
            return Err(ClientError::Broker { what: "DescribeCluster".into(), error: ResponseError::NotController });
        }
        let metadata = Metadata { brokers, controller: Some(response.controller_id.0), ..Metadata::default() };
        *self.0.metadata.lock().unwrap_or_else(PoisonError::into_inner) = Arc::new(metadata);
        Ok(())
    }

    fn routes(&self) -> MutexGuard<'_, Routes> {
        self.0.routes.lock().unwrap_or_else(PoisonError::into_inner)
    }
}
