//! A transactional producer's requests as values that can be sent again, and their routing to the right broker.

use std::collections::BTreeMap;
use std::fmt;
use std::ops::RangeInclusive;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use bellwether_env::task::Boxed;
use bellwether_env::time;
use bellwether_wire::{ApiKey, RequestKind, ResponseError, ResponseKind};

use super::TransactionProtocol;
use crate::request::{GROUP, TRANSACTION};
use crate::{ANY_VERSION, Client, ClientError};

/// The receiver of a request.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) enum Target {
    /// The coordinator of a key of this type.
    Coordinator(i8, String),
    /// The leader of a partition.
    Leader(String, i32),
}

impl Target {
    pub(super) fn transactions(id: &str) -> Target {
        Target::Coordinator(TRANSACTION, id.to_owned())
    }

    pub(super) fn group(group: &str) -> Target {
        Target::Coordinator(GROUP, group.to_owned())
    }
}

/// A request of a transactional producer.
#[derive(Clone)]
pub struct Request {
    pub(super) target: Target,
    pub(super) protocol: TransactionProtocol,
    pub(super) body: RequestKind,
}

impl Request {
    fn versions(&self) -> RangeInclusive<i16> {
        let first_of_kip_890 = match self.body.api_key() {
            ApiKey::Produce => 12,
            ApiKey::TxnOffsetCommit | ApiKey::EndTxn => 5,
            // The first version with `require_stable`.
            ApiKey::OffsetFetch => return 7..=i16::MAX,
            _ => return ANY_VERSION,
        };
        match self.protocol {
            TransactionProtocol::Older => 0..=first_of_kip_890 - 1,
            TransactionProtocol::Kip890 => first_of_kip_890..=i16::MAX,
        }
    }
}

/// Shows the API's name and, for EndTxn, whether the request commits or aborts.
impl fmt::Display for Request {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.body {
            RequestKind::EndTxn(end) => write!(f, "EndTxn to {}", if end.committed { "commit" } else { "abort" }),
            body => write!(f, "{:?}", body.api_key()),
        }
    }
}

/// Sends requests to leaders and coordinators. Clones share its connections and the coordinators that it has found.
#[derive(Clone)]
pub struct Route {
    client: Client,
    coordinators: Arc<Mutex<BTreeMap<Target, String>>>,
}

impl Route {
    /// A route over this client's connections.
    pub fn new(client: Client) -> Route {
        Route { client, coordinators: Arc::default() }
    }

    pub(super) fn client(&self) -> &Client {
        &self.client
    }

    /// Sends a request until it succeeds, gets a permanent error, or the client's retry timeout expires. The pauses
    /// grow to eight times the client's backoff.
    pub async fn send(&self, request: &Request) -> Result<ResponseKind, ClientError> {
        let tries = self.client.tries();
        let mut pause = tries.backoff / 2;
        loop {
            match self.send_once(request).await {
                Err(error) if (error.is_retriable() || is_busy(&error)) && time::now() < tries.deadline => {}
                outcome => return outcome,
            }
            time::sleep(pause).await;
            pause = (2 * pause).min(8 * tries.backoff);
        }
    }

    /// Sends a request once. An error code anywhere in the response is an error.
    pub async fn send_once(&self, request: &Request) -> Result<ResponseKind, ClientError> {
        let response = self.call(request).await;
        if response.as_ref().is_err_and(|error| error.is_retriable() && !is_busy(error)) {
            match &request.target {
                Target::Leader(topic, _) => self.client.refresh_after(&response, topic).await,
                coordinator => drop(self.coordinators().remove(coordinator)),
            }
        }
        response
    }

    fn call<'a>(&'a self, request: &'a Request) -> Boxed<'a, Result<ResponseKind, ClientError>> {
        Box::pin(async move {
            let mut body = request.body.clone();
            let connection = match &request.target {
                Target::Leader(topic, partition) => {
                    let leader = self.client.leader(topic, *partition).await?;
                    if let RequestKind::Produce(produce) = &mut body {
                        produce.topic_data.iter_mut().for_each(|topic| topic.topic_id = leader.topic_id);
                    }
                    leader.connection
                }
                target @ Target::Coordinator(key_type, key) => {
                    let known = self.coordinators().get(target).cloned();
                    let address = match known {
                        Some(address) => address,
                        None => self.client.find_coordinator_of(*key_type, key).await?.1,
                    };
                    self.coordinators().insert(target.clone(), address.clone());
                    self.client.connection(&address).await?
                }
            };
            let version = connection.negotiate(body.api_key(), request.versions())?;
            let response = connection.send(version, body)?.within(self.client.config().request_timeout).await?;
            let what = || format!("{:?}", request.body.api_key());
            let codes = error_codes(&response);
            match codes.iter().copied().find_map(ResponseError::try_from_code) {
                Some(error) => Err(ClientError::Broker { what: what(), error }),
                None if codes.is_empty() => Err(ClientError::Incomplete(what())),
                None => Ok(response),
            }
        })
    }

    fn coordinators(&self) -> MutexGuard<'_, BTreeMap<Target, String>> {
        self.coordinators.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// Whether the error comes from the right broker, and only means that a transaction has to end first.
fn is_busy(error: &ClientError) -> bool {
    matches!(error.broker_error(), Some(ResponseError::ConcurrentTransactions | ResponseError::UnstableOffsetCommit))
}

fn error_codes(response: &ResponseKind) -> Vec<i16> {
    match response {
        ResponseKind::InitProducerId(r) => vec![r.error_code],
        ResponseKind::AddOffsetsToTxn(r) => vec![r.error_code],
        ResponseKind::EndTxn(r) => vec![r.error_code],
        ResponseKind::AddPartitionsToTxn(r) => {
            let partitions = r.results_by_topic_v3_and_below.iter().flat_map(|t| &t.results_by_partition);
            partitions.map(|p| p.partition_error_code).collect()
        }
        ResponseKind::Produce(r) => {
            r.responses.iter().flat_map(|t| &t.partition_responses).map(|p| p.error_code).collect()
        }
        ResponseKind::TxnOffsetCommit(r) => r.topics.iter().flat_map(|t| &t.partitions).map(|p| p.error_code).collect(),
        ResponseKind::OffsetFetch(r) => {
            r.topics.iter().flat_map(|t| &t.partitions).map(|p| p.error_code).chain([r.error_code]).collect()
        }
        _ => Vec::new(),
    }
}
