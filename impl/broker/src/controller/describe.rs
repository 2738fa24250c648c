//! DescribeCluster on a controller's listener: how tools find the active controller without a broker (KIP-919).

use bellwether_core::{ControllerLogEnd, Endpoint, Quorum};
use bellwether_trace::NodeId;
use bellwether_wire::messages::describe_cluster_response::DescribeClusterBroker;
use bellwether_wire::messages::{DescribeClusterRequest, DescribeClusterResponse};

use super::ControllerNode;
use crate::metadata::{EndpointType, LOG_END_TAG, cluster_description};
use crate::net::RequestContext;

impl ControllerNode {
    /// Lists the voters and the leader. Any controller responds, with what it knows. A node also gets the end of the
    /// metadata log.
    pub(super) fn describe_cluster(
        &self,
        context: &RequestContext,
        request: &DescribeClusterRequest,
    ) -> DescribeClusterResponse {
        cluster_description(EndpointType::Controller, context.version, request, |response| {
            response.cluster_id = self.store.cluster().unwrap_or_default().into();
            self.quorum.look(|quorum| list_controllers(quorum, context.listener(), response));
            if context.is_from_node()
                && let Some(log_end) = self.quorum.look(ControllerLogEnd::of)
            {
                response.unknown_tagged_fields.insert(LOG_END_TAG, log_end.encode().into());
            }
        })
    }
}

fn list_controllers(quorum: &Quorum, listener: &str, response: &mut DescribeClusterResponse) {
    let (voters, known) = (quorum.log().voters(), quorum.known());
    let mut nodes: Vec<_> = voters.iter().filter_map(|(key, at)| Some(node(key.id, at.get(listener)?))).collect();
    // The first leader of an unformatted cluster is announced once it has chosen the cluster id.
    if let Some(leader) = known.leader.filter(|_| !response.cluster_id.is_empty()) {
        // A leader may have removed itself, or have been added by a record that this node lacks.
        nodes.extend(known.endpoint.filter(|_| voters.key(leader).is_none()).map(|at| node(leader, &at)));
        if nodes.iter().any(|node| node.broker_id == leader) {
            response.controller_id = leader.into();
        }
    }
    response.brokers = nodes;
}

fn node(id: NodeId, at: &Endpoint) -> DescribeClusterBroker {
    let node = DescribeClusterBroker::default().with_broker_id(id.into());
    node.with_host(at.host.clone().into()).with_port(at.port.into())
}
