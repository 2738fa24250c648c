//! The broker's APIs. Each handler turns a decoded request into a response, with the help of the modules below.

mod alter_configs;
mod auto_create;
mod describe_configs;
mod fetch;
mod fetch_wait;
mod find_coordinator;
mod groups;
mod log_dirs;
mod loggers;
mod logs;
mod lost_epochs;
mod metadata;
mod offsets;
mod produce;
mod producers;
mod quotas;
mod resources;
mod scram;
mod shares;
mod telemetry;
#[cfg(test)]
mod tests;
mod throttle;
mod transactions;

use std::net::IpAddr;
use std::sync::Arc;
use std::time::Duration;

use bellwether_core::{FetchSessions, MetadataImage, QuotaKind, TelemetryClients};
use bellwether_env::time;
use bellwether_sync::Budget;
use bellwether_trace::TopicId;
use bellwether_wire::{RequestKind, ResponseKind, SUPPORTED, Uuid};
use parking_lot::{Mutex, RwLock};

use crate::access::acls;
use crate::config::release::Release;
use crate::host::{Groups, Shares, Transactions};
use crate::metadata::{BrokerLinks, Metadata, api_versions_response, changes_security, misrouted, tokens};
use crate::net::{RequestContext, Response, Service, no_login};
use crate::replica::Replicas;
use crate::replication::Replication;
use crate::runtime::Runtime;

pub use loggers::install_loggers;

/// Shared state of the handlers.
pub(crate) struct Api {
    pub(crate) runtime: Arc<Runtime>,
    pub(crate) replicas: Arc<Replicas>,
    pub(crate) metadata: Arc<Metadata>,
    replication: Arc<Replication>,
    pub(crate) groups: Arc<Groups>,
    pub(crate) transactions: Arc<Transactions>,
    pub(crate) shares: Arc<Shares>,
    /// Connections to partition leaders, whose high watermarks are needed to compute the lag of share groups.
    to_leaders: BrokerLinks,
    fetch_sessions: Mutex<FetchSessions>,
    /// Memory for records in responses that consumers have not read yet: bellwether.answers.max.bytes without the
    /// followers' share.
    response_budget: Arc<Budget>,
    telemetry: Mutex<TelemetryClients>,
    usage: throttle::Usage,
    release: Release,
}

/// The outcome of a request that needs no waiting.
#[allow(clippy::large_enum_variant, reason = "each lives for one request")]
enum Outcome {
    Responded(ResponseKind),
    /// Kafka cannot parse the request, and closes the connection.
    Malformed,
    /// The connection closes a moment early, because the metadata would list no broker. librdkafka would then forget
    /// all addresses, and sometimes never connect again.
    LastBrokerStops,
}

impl<T: Into<ResponseKind>> From<T> for Outcome {
    fn from(response: T) -> Outcome {
        Outcome::Responded(response.into())
    }
}

/// Responds with the value of the expression, without blocking earlier responses on the connection.
macro_rules! later {
    ($api:ident, $context:ident, $body:expr) => {{
        let $api = $api.clone();
        Response::later(async move {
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
        shares: Arc<Shares>,
    ) -> Arc<Api> {
        let (runtime, replicas) = (metadata.runtime.clone(), metadata.replicas.clone());
        let response_budget = runtime.config.answers_max_bytes;
        Arc::new(Api {
            fetch_sessions: Mutex::new(FetchSessions::new(runtime.config.fetch_sessions)),
            response_budget: Budget::new(response_budget - response_budget / 4, false),
            telemetry: Mutex::default(),
            usage: throttle::Usage::new(&runtime.config),
            release: runtime.config.release(),
            runtime,
            replicas,
            metadata,
            replication,
            groups,
            transactions,
            shares,
            to_leaders: BrokerLinks::default(),
        })
    }
}

impl Service for Api {
    fn release(&self) -> Release {
        self.release
    }

    fn topic_name(&self, id: Uuid) -> Option<String> {
        self.metadata.image.read().topic(TopicId(id.as_u128())).map(|topic| topic.name.to_string())
    }

    async fn metadata(&self) -> Option<&RwLock<MetadataImage>> {
        self.metadata.registration.serving().await;
        Some(&self.metadata.image)
    }

    fn refuse_connection(&self, address: IpAddr) -> Option<Duration> {
        Api::refuse_connection(self, address)
    }

    async fn call(self: &Arc<Self>, mut context: RequestContext, mut body: RequestKind) -> Response {
        let (api, version) = (self, context.version);
        tracing::debug!(
            target: "bellwether_broker::requests",
            node = api.runtime.node(), api = ?context.api_key, version, client = ?&*context.client_id, "request"
        );
        if let RequestKind::ApiVersions(request) = &body {
            let applied = *api.metadata.image_offset.borrow();
            let image = api.metadata.image.read();
            if let Some(refusal) = misrouted(version, request, image.cluster_id(), api.runtime.node()) {
                return context.respond(refusal);
            }
            let body = api_versions_response(version, request, SUPPORTED.iter(), api.release, &image, applied);
            return context.respond(body);
        }
        if context.is_from_client() && api.release.lacks_version(context.api_key, version) {
            tracing::debug!(api = ?context.api_key, version, "too new for bellwether.kafka.version");
            return Response::Close;
        }
        if context.is_from_client() {
            api.metadata.registration.serving_clients().await;
        }
        if !api.metadata.registration.is_serving() {
            api.metadata.registration.serving().await;
        }
        if api.runtime.security.authorizer.is_some() && crate::metadata::is_forwarded(version, &body) {
            // Boxed, so that the future of every other request stays small.
            Box::pin(api.metadata.learn_acls()).await;
        }
        context.authorize(&api.runtime.security, &api.metadata.image, false);
        let timed = api.allowance(&context, QuotaKind::Request).map(|allowance| (allowance, time::now()));
        if let Some((allowance, _)) = &timed {
            context.throttle(api.charge(allowance, 0.0));
        }
        if matches!(body, RequestKind::Produce(_))
            && let Some(allowance) = api.allowance(&context, QuotaKind::Produce)
        {
            context.throttle(api.charge(&allowance, context.size() as f64));
        }
        let response = match api.screen(&mut context, &mut body) {
            Some(response) => response,
            None => api.handle(context, body).await,
        };
        if let Some((allowance, began)) = timed {
            api.charge(&allowance, began.elapsed().as_secs_f64() * 100.0);
        }
        response
    }
}

impl Api {
    /// Passes an authorized request to its handler.
    async fn handle(self: &Arc<Self>, context: RequestContext, body: RequestKind) -> Response {
        let (api, version) = (self, context.version);
        lost_epochs::note_lookup(&api.metadata, &context, &body);
        match body {
            RequestKind::Produce(request) => produce::produce(api, context, request).await,
            RequestKind::Fetch(request) => fetch::fetch(api, context, request),
            // May decompress many large batches.
            RequestKind::ListOffsets(request) if offsets::searches_by_time(&request) => {
                let api = api.clone();
                Response::later(async move {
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
                later!(api, context, transactions::add_partitions(&api, &context, request).await)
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
            body if shares::has(context.api_key) => shares::handle(api, context, body),
            body => match self.respond_now(&context, &body) {
                Some(Outcome::Responded(body)) => context.respond(body),
                Some(Outcome::Malformed | Outcome::LastBrokerStops) => Response::Close,
                None => self.forward(context, body),
            },
        }
    }

    /// Responds to requests that need no waiting. `None` if the request is for a coordinator or the controller.
    fn respond_now(self: &Arc<Self>, context: &RequestContext, body: &RequestKind) -> Option<Outcome> {
        let (version, known) = (context.version, &self.metadata);
        Some(match body {
            RequestKind::ListOffsets(request) => offsets::list_offsets(known, version, request).into(),
            RequestKind::OffsetForLeaderEpoch(request) => {
                if context.is_from_node() {
                    crate::replication::drop_failed_follower(known, request);
                }
                offsets::offset_for_leader_epoch(known, request).into()
            }
            RequestKind::Metadata(request) if !metadata::readable(version, request) => Outcome::Malformed,
            RequestKind::Metadata(request) => match metadata::metadata(self, context, request) {
                response if response.brokers.is_empty() && known.registration.is_leaving() => Outcome::LastBrokerStops,
                mut response => {
                    lost_epochs::leave_out(known, context, &mut response);
                    response.into()
                }
            },
            RequestKind::DescribeCluster(request) => metadata::describe_cluster(known, context, request).into(),
            RequestKind::DescribeTopicPartitions(request) => {
                metadata::describe_topic_partitions(known, context, request).into()
            }
            RequestKind::DescribeLogDirs(request) => logs::describe_log_dirs(&self.replicas, request).into(),
            RequestKind::DescribeProducers(request) => producers::describe_producers(known, request).into(),
            RequestKind::DescribeConfigs(request) => describe_configs::describe_configs(known, request).into(),
            _ if acls::is_malformed(body) => Outcome::Malformed,
            RequestKind::DescribeAcls(_) | RequestKind::CreateAcls(_) | RequestKind::DeleteAcls(_)
                if self.runtime.security.authorizer.is_none() =>
            {
                acls::disabled(body)?.into()
            }
            RequestKind::DescribeAcls(request) => acls::describe(known.image.read().acls(), request).into(),
            RequestKind::SaslHandshake(_) | RequestKind::SaslAuthenticate(_) => no_login(context.api_key).into(),
            RequestKind::DescribeUserScramCredentials(request) => scram::describe(known, request).into(),
            RequestKind::DescribeDelegationToken(request) => {
                tokens::describe(context, &self.runtime.security.logins, &known.image.read(), request).into()
            }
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
            && !self.release.lacks_feature("group.version")
            && self.metadata.image.read().has_consumer_protocol()
    }

    /// Forwards a request to a group's coordinator or to the controller.
    fn forward(self: &Arc<Self>, context: RequestContext, body: RequestKind) -> Response {
        match groups::handle(self, &context, body) {
            Ok(body) => Response::later(async move { context.encode(body.await) }),
            Err(body) if changes_security(&body) => {
                let api = self;
                later!(api, context, api.metadata.change_security(&context, *body).await?)
            }
            Err(body) => {
                let body = *body;
                // For example, requests that only the controller's listener accepts
                // (`SocketServer.parseRequestHeader`).
                let Some(version) = crate::metadata::for_controller(context.version, &body) else {
                    return Response::Close;
                };
                let metadata = self.metadata.clone();
                Response::later(async move { context.encode(alter_configs::forward(&metadata, version, body).await?) })
            }
        }
    }
}
