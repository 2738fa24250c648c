//! The broker's APIs. Each handler turns a decoded request into a response, with the help of the modules below.

mod acls;
mod alter_configs;
mod auto_create;
mod describe_configs;
mod fetch;
mod find_coordinator;
mod groups;
mod log_dirs;
mod loggers;
mod logs;
mod metadata;
mod offsets;
mod produce;
mod producers;
mod quotas;
mod resources;
mod sasl;
mod scram;
mod telemetry;
#[cfg(test)]
mod tests;
mod tokens;
mod transactions;

use std::collections::BTreeSet;
use std::sync::Arc;

use bellwether_core::{FetchSessions, TelemetryClients};
use bellwether_sync::Budget;
use bellwether_trace::TopicId;
use bellwether_wire::messages::TopicName;
use bellwether_wire::{RequestKind, ResponseKind, SUPPORTED, Uuid};
use parking_lot::Mutex;

use crate::host::{Groups, Transactions};
use crate::metadata::{Metadata, api_versions_response};
use crate::net::{Answer, RequestContext, Service};
use crate::replica::Replicas;
use crate::replication::Replication;
use crate::runtime::Runtime;

pub use loggers::install_root_logger;

/// Shared state of the handlers.
pub(crate) struct Api {
    pub(crate) runtime: Arc<Runtime>,
    pub(crate) replicas: Arc<Replicas>,
    pub(crate) metadata: Arc<Metadata>,
    replication: Arc<Replication>,
    pub(crate) groups: Arc<Groups>,
    pub(crate) transactions: Arc<Transactions>,
    fetch_sessions: Mutex<FetchSessions>,
    /// Memory for records in responses that consumers have not read yet: bellwether.answers.max.bytes without the
    /// followers' share.
    answers: Arc<Budget>,
    telemetry: Mutex<TelemetryClients>,
    /// Topics whose auto-creation is in progress.
    creating: Mutex<BTreeSet<TopicName>>,
}

/// The outcome of a request that needs no waiting.
#[allow(clippy::large_enum_variant, reason = "each lives for one request")]
enum Outcome {
    Answered(ResponseKind),
    /// Kafka cannot parse the request, and closes the connection.
    Malformed,
}

impl<T: Into<ResponseKind>> From<T> for Outcome {
    fn from(response: T) -> Outcome {
        Outcome::Answered(response.into())
    }
}

/// Answers with the value of the expression, without blocking earlier responses on the connection.
macro_rules! later {
    ($api:ident, $context:ident, $body:expr) => {{
        let $api = $api.clone();
        Answer::later(async move {
            let body = $body;
            $context.encode(body)
        })
    }};
}

impl Api {
    pub(crate) fn new(
        metadata: Arc<Metadata>,
        replication: Arc<Replication>,
        groups: Arc<Groups>,
        transactions: Arc<Transactions>,
    ) -> Arc<Api> {
        let (runtime, replicas) = (metadata.runtime.clone(), metadata.replicas.clone());
        let answers = runtime.config.answers_max_bytes;
        Arc::new(Api {
            fetch_sessions: Mutex::new(FetchSessions::new(runtime.config.fetch_sessions)),
            answers: Budget::new(answers - answers / 4, false),
            telemetry: Mutex::default(),
            creating: Mutex::default(),
            runtime,
            replicas,
            metadata,
            replication,
            groups,
            transactions,
        })
    }
}

impl Service for Api {
    fn topic_name(&self, id: Uuid) -> Option<String> {
        self.metadata.image.read().topic(TopicId(id.as_u128())).map(|topic| topic.name.to_string())
    }

    async fn call(self: &Arc<Self>, context: RequestContext, body: RequestKind) -> Answer {
        let (api, version) = (self, context.version);
        if let RequestKind::ApiVersions(request) = &body {
            let body = api_versions_response(version, request, SUPPORTED.iter(), &api.metadata.image.read());
            return context.answer(body);
        }
        if !api.metadata.registration.is_serving() {
            api.metadata.registration.serving().await;
        }
        match body {
            RequestKind::Produce(request) => produce::produce(api, context, request).await,
            RequestKind::Fetch(request) => fetch::fetch(api, context, request),
            // May decompress many large batches.
            RequestKind::ListOffsets(request) if offsets::searches_by_time(&request) => {
                let api = api.clone();
                Answer::later(async move {
                    let here = api.clone();
                    let list = move || offsets::list_offsets(&here.metadata, version, &request);
                    context.encode(api.runtime.run_blocking(list).await?)
                })
            }
            // These wait for the controller, or for replicas.
            RequestKind::FindCoordinator(request) => {
                later!(api, context, find_coordinator::find_coordinator(&api, &context, &request).await)
            }
            RequestKind::CreateTopics(request) => {
                later!(api, context, api.metadata.create_topics(&request).await)
            }
            RequestKind::DeleteTopics(request) => {
                later!(api, context, api.metadata.delete_topics(version, request).await)
            }
            RequestKind::CreatePartitions(request) => {
                later!(api, context, api.metadata.create_partitions(&request).await)
            }
            RequestKind::DeleteRecords(request) => {
                later!(api, context, logs::delete_records(&api.metadata, &request).await)
            }
            RequestKind::InitProducerId(request) => {
                later!(api, context, producers::init_producer_id(&api, version, &request).await)
            }
            RequestKind::AddPartitionsToTxn(request) => {
                later!(api, context, transactions::add_partitions(&api, version, request).await)
            }
            RequestKind::AddOffsetsToTxn(request) => {
                later!(api, context, transactions::add_offsets(&api, version, &request).await)
            }
            RequestKind::EndTxn(request) => later!(api, context, transactions::end(&api, version, &request).await),
            RequestKind::WriteTxnMarkers(request) => {
                later!(api, context, api.transactions.write_markers(&request).await)
            }
            RequestKind::TxnOffsetCommit(request) => {
                later!(api, context, groups::commit_in_transaction(&api, &context, &request).await?)
            }
            body => match self.answer_now(&context, &body) {
                Some(Outcome::Answered(body)) => context.answer(body),
                Some(Outcome::Malformed) => Answer::Close,
                None => self.forward(context, body),
            },
        }
    }
}

impl Api {
    /// Answers requests that need no waiting. `None`: a coordinator or the controller must answer.
    fn answer_now(self: &Arc<Self>, context: &RequestContext, body: &RequestKind) -> Option<Outcome> {
        let (version, known) = (context.version, &self.metadata);
        Some(match body {
            RequestKind::ListOffsets(request) => offsets::list_offsets(known, version, request).into(),
            RequestKind::OffsetForLeaderEpoch(request) => offsets::offset_for_leader_epoch(known, request).into(),
            RequestKind::Metadata(request) if !metadata::readable(version, request) => Outcome::Malformed,
            RequestKind::Metadata(request) => metadata::metadata(self, context, request).into(),
            RequestKind::DescribeCluster(request) => metadata::describe_cluster(known, context, request).into(),
            RequestKind::DescribeTopicPartitions(request) => {
                metadata::describe_topic_partitions(known, context, request).into()
            }
            RequestKind::DescribeLogDirs(request) => logs::describe_log_dirs(&self.replicas, request).into(),
            RequestKind::DescribeProducers(request) => producers::describe_producers(known, request).into(),
            RequestKind::DescribeConfigs(request) => describe_configs::describe_configs(known, request).into(),
            RequestKind::DescribeAcls(request) => acls::describe(request),
            RequestKind::CreateAcls(request) => acls::create(request),
            RequestKind::DeleteAcls(request) => acls::delete(request),
            RequestKind::SaslHandshake(_) => sasl::handshake().into(),
            RequestKind::SaslAuthenticate(_) => sasl::authenticate().into(),
            RequestKind::DescribeUserScramCredentials(request) => scram::describe(known, request).into(),
            RequestKind::CreateDelegationToken(request) => tokens::create(context, request).into(),
            RequestKind::RenewDelegationToken(_) => tokens::renew().into(),
            RequestKind::ExpireDelegationToken(_) => tokens::expire().into(),
            RequestKind::DescribeDelegationToken(_) => tokens::describe().into(),
            RequestKind::DescribeClientQuotas(request) => quotas::describe(known, request).into(),
            RequestKind::ListTransactions(request) => transactions::list(self, request).into(),
            RequestKind::DescribeTransactions(request) => transactions::describe(self, request).into(),
            RequestKind::ListConfigResources(request) => resources::list(known, context, request).into(),
            RequestKind::AlterReplicaLogDirs(request) => log_dirs::alter(known, request).into(),
            RequestKind::GetTelemetrySubscriptions(request) => telemetry::subscriptions(self, request).into(),
            RequestKind::PushTelemetry(request) => telemetry::push(self, request).into(),
            RequestKind::ConsumerGroupHeartbeat(_) if !self.has_consumer_protocol() => groups::no_heartbeat().into(),
            RequestKind::ConsumerGroupDescribe(request) if !self.has_consumer_protocol() => {
                groups::no_description(request).into()
            }
            _ => return None,
        })
    }

    fn has_consumer_protocol(&self) -> bool {
        self.runtime.config.list("group.coordinator.rebalance.protocols").any(|protocol| protocol == "consumer")
            && self.metadata.image.read().has_consumer_protocol()
    }

    /// Forwards a request to a group's coordinator or to the controller.
    fn forward(self: &Arc<Self>, context: RequestContext, body: RequestKind) -> Answer {
        match groups::answer(self, &context, body) {
            Ok(body) => Answer::later(async move { context.encode(body.await) }),
            Err(body) => {
                let body = *body;
                // For example, requests that only the controller's listener accepts
                // (`SocketServer.parseRequestHeader`).
                let Some(version) = crate::metadata::for_controller(context.version, &body) else {
                    return Answer::Close;
                };
                let metadata = self.metadata.clone();
                Answer::later(async move { context.encode(alter_configs::forward(&metadata, version, body).await?) })
            }
        }
    }
}
