//! Dispatches requests on the controller's own listener.
//!
//! As in Kafka, each API belongs to the listeners of brokers, of controllers, or of both (`listeners` in its schema). A
//! request on the wrong listener closes the connection.

use std::sync::Arc;

use bellwether_core::{Decisions, MetadataImage};
use bellwether_wire::messages::ApiKey;
use bellwether_wire::{INTERNAL, RequestKind, ResponseKind, SUPPORTED};
use bytes::Bytes;
use parking_lot::RwLock;

use super::ControllerNode;
use crate::access::acls;
use crate::config::release::Release;
use crate::metadata::{api_versions_response, not_controller};
use crate::net::{RequestContext, Response, Service, no_login};
use crate::quorum::wire;

/// The APIs of a controller's listener, as listed by ApiVersions.
const APIS: &[ApiKey] = &[
    ApiKey::Fetch,
    ApiKey::ApiVersions,
    ApiKey::CreateTopics,
    ApiKey::DeleteTopics,
    ApiKey::CreatePartitions,
    ApiKey::AlterConfigs,
    ApiKey::IncrementalAlterConfigs,
    ApiKey::ElectLeaders,
    ApiKey::AlterPartitionReassignments,
    ApiKey::ListPartitionReassignments,
    ApiKey::AlterPartition,
    ApiKey::BrokerRegistration,
    ApiKey::BrokerHeartbeat,
    ApiKey::AllocateProducerIds,
    ApiKey::AlterClientQuotas,
    ApiKey::AlterUserScramCredentials,
    ApiKey::DescribeCluster,
    ApiKey::DescribeQuorum,
    ApiKey::UpdateFeatures,
    ApiKey::UnregisterBroker,
    ApiKey::AssignReplicasToDirs,
    ApiKey::Vote,
    ApiKey::BeginQuorumEpoch,
    ApiKey::EndQuorumEpoch,
    ApiKey::FetchSnapshot,
    ApiKey::AddRaftVoter,
    ApiKey::RemoveRaftVoter,
    ApiKey::UpdateRaftVoter,
    ApiKey::SaslHandshake,
    ApiKey::SaslAuthenticate,
    ApiKey::DescribeAcls,
    ApiKey::CreateAcls,
    ApiKey::DeleteAcls,
    ApiKey::CreateDelegationToken,
    ApiKey::RenewDelegationToken,
    ApiKey::ExpireDelegationToken,
];

impl Service for ControllerNode {
    fn release(&self) -> Release {
        self.runtime.config.release()
    }

    async fn metadata(&self) -> Option<&RwLock<MetadataImage>> {
        Some(&self.image)
    }

    async fn call(self: &Arc<Self>, mut context: RequestContext, mut body: RequestKind) -> Response {
        let security = &self.runtime.security;
        if security.authorizer.is_some() && context.lamport.is_none() && context.api_key != ApiKey::ApiVersions {
            // A new leader may not have replayed the latest ACLs yet.
            self.active().await;
        }
        context.authorize(security, &self.image, true);
        if !context.is_from_node()
            && APIS.contains(&context.api_key)
            && let Some(response) = context.screen(&mut body, &self.image, None)
        {
            return response;
        }
        if let Some((cluster, request)) = wire::decode_request(&body, self.node, context.listener()) {
            return self.serve_peer(context, &body, cluster, request);
        }
        match &body {
            RequestKind::ApiVersions(request) => {
                let served = SUPPORTED.iter().chain(INTERNAL).filter(|range| APIS.contains(&range.key));
                let (release, image) = (self.runtime.config.release(), self.image.read());
                context.respond(api_versions_response(
                    context.version,
                    request,
                    served,
                    release,
                    &image,
                    image.offset(),
                ))
            }
            RequestKind::DescribeCluster(request) => context.respond(self.describe_cluster(&context, request)),
            RequestKind::DescribeQuorum(request) => context.respond(self.describe_quorum(context.version, request)),
            RequestKind::SaslHandshake(_) | RequestKind::SaslAuthenticate(_) => {
                context.respond(no_login(context.api_key))
            }
            RequestKind::DescribeAcls(_) if acls::is_malformed(&body) => Response::Close,
            RequestKind::DescribeAcls(_) if security.authorizer.is_none() => {
                acls::disabled(&body).and_then(|body| context.encode(body)).into()
            }
            RequestKind::DescribeAcls(request) => context.respond(acls::describe(self.image.read().acls(), request)),
            _ if APIS.contains(&context.api_key) => self.decide(context, body).await,
            _ => Response::Close,
        }
    }
}

/// The response of a controller that is not active. Our own brokers get no response, which makes them try the next
/// controller.
fn inactive(context: &RequestContext, body: &RequestKind) -> Option<Vec<Bytes>> {
    context.encode(not_controller(body).filter(|_| context.lamport.is_none())?)
}

impl ControllerNode {
    /// Passes a request to the active controller.
    async fn decide(self: &Arc<Self>, context: RequestContext, body: RequestKind) -> Response {
        let Some(active) = self.active().await else { return inactive(&context, &body).into() };
        if let RequestKind::UpdateFeatures(request) = &body
            && let Some(refusal) = self.upgrade_quorum(&active, request)
        {
            return context.respond(refusal);
        }
        let asked = Arc::new((context, body));
        let (this, again) = (self.clone(), asked.clone());
        let request = move |decisions: &mut Decisions<'_>| this.respond(decisions, &again.0, &again.1);
        let reply = active.ask(&(), Box::new(request));
        let this = self.clone();
        // Meanwhile the connection accepts other requests.
        Response::later(async move {
            let (context, body) = &*asked;
            let reply = reply.get().await.flatten();
            if matches!(context.api_key, ApiKey::CreateAcls | ApiKey::DeleteAcls) && !context.is_from_node() {
                // This client's next request is authorized against the image, so wait until the image has the change.
                this.caught_up().await;
            }
            // Encoded last, so that its Lamport time is later than the commit.
            reply.map_or_else(|| inactive(context, body), |response| context.encode(response?))
        })
    }

    /// The response to a request, or `None` if this listener does not have the API.
    fn respond(
        &self,
        decisions: &mut Decisions<'_>,
        context: &RequestContext,
        body: &RequestKind,
    ) -> Option<ResponseKind> {
        let version = context.version;
        Some(match body {
            RequestKind::CreateAcls(_) | RequestKind::DeleteAcls(_) => self.change_acls(decisions, body)?,
            RequestKind::CreateDelegationToken(_)
            | RequestKind::RenewDelegationToken(_)
            | RequestKind::ExpireDelegationToken(_) => self.change_token(decisions, context, body)?,
            RequestKind::BrokerRegistration(request) => self.register(decisions, request).into(),
            RequestKind::BrokerHeartbeat(request) => self.heartbeat(decisions, request).into(),
            RequestKind::AlterPartition(request) => self.alter_partition(decisions, request).into(),
            RequestKind::AllocateProducerIds(request) => self.allocate_producer_ids(decisions, request).into(),
            RequestKind::AssignReplicasToDirs(request) => self.assign_replicas_to_dirs(decisions, request).into(),
            RequestKind::CreateTopics(request) => self.create_topics(decisions, request).into(),
            RequestKind::DeleteTopics(request) => self.delete_topics(decisions, version, request).into(),
            RequestKind::CreatePartitions(request) => self.create_partitions(decisions, request).into(),
            RequestKind::UpdateFeatures(request) => self.update_features(decisions, version, request).into(),
            RequestKind::UnregisterBroker(request) => self.unregister_broker(decisions, request).into(),
            RequestKind::AlterClientQuotas(request) => self.alter_client_quotas(decisions, request).into(),
            RequestKind::AlterUserScramCredentials(request) => {
                self.alter_user_scram_credentials(decisions, request).into()
            }
            RequestKind::ElectLeaders(request) => self.elect_leaders(decisions, request).into(),
            RequestKind::AlterConfigs(request) => self.alter_configs(decisions, request).into(),
            RequestKind::IncrementalAlterConfigs(request) => self.incremental_alter_configs(decisions, request).into(),
            RequestKind::AlterPartitionReassignments(request) => {
                self.alter_partition_reassignments(decisions, request).into()
            }
            RequestKind::ListPartitionReassignments(request) => {
                self.list_partition_reassignments(decisions, request).into()
            }
            _ => return None,
        })
    }
}
