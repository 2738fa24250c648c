//! How a control address learns the `--topic` of another process, to create those topics again after a reset.
//!
//! The control address asks for a broker configuration that Kafka does not have. A process with a control address
//! intercepts the request, and responds with its topics. Any other broker responds that it has no such configuration.
//! Clients see nothing of this.

use bellwether_trace::NodeId;
use bellwether_wire::messages::describe_configs_request::DescribeConfigsResource;
use bellwether_wire::messages::describe_configs_response::{DescribeConfigsResourceResult, DescribeConfigsResult};
use bellwether_wire::messages::{DescribeConfigsRequest, DescribeConfigsResponse};
use bellwether_wire::tree::Exchange;
use bellwether_wire::{ApiKey, RequestKind, decode_request, encode_response};
use bytes::Bytes;

use super::NewTopic;

const KEY: &str = "bellwether.standing.topic";
/// `ConfigResource.Type.BROKER`.
const BROKER: i8 = 4;

/// The topics that a process creates at its start and after each reset.
#[derive(Default)]
pub(crate) struct StartupTopics(pub(crate) Vec<NewTopic>);

impl StartupTopics {
    pub(crate) fn request(node: NodeId) -> DescribeConfigsRequest {
        let broker = DescribeConfigsResource::default().with_resource_type(BROKER);
        let broker = broker.with_resource_name(node.to_string().into()).with_configuration_keys(Some(vec![KEY.into()]));
        DescribeConfigsRequest::default().with_resources(vec![broker])
    }

    /// The response frame, if `frame` is the [`StartupTopics::request`] for this node.
    pub(crate) fn respond(&self, node: NodeId, exchange: Exchange, frame: Bytes) -> Option<Bytes> {
        let Exchange { api: api @ ApiKey::DescribeConfigs, version, correlation_id, .. } = exchange else {
            return None;
        };
        let RequestKind::DescribeConfigs(received) = decode_request(frame).ok()?.body else { return None };
        let entry = |NewTopic { name, partitions, replicas, .. }: &NewTopic| {
            let replicas = replicas.map(|replicas| format!(":{replicas}")).unwrap_or_default();
            let text = format!("{name}:{partitions}{replicas}");
            DescribeConfigsResourceResult::default().with_name(KEY.into()).with_value(Some(text.into()))
        };
        let result = DescribeConfigsResult::default().with_configs(self.0.iter().map(entry).collect());
        let response = DescribeConfigsResponse::default().with_results(vec![result]).into();
        encode_response(api, version, correlation_id, None, &response).ok().filter(|_| received == Self::request(node))
    }

    pub(crate) fn from_response(response: &DescribeConfigsResponse) -> impl Iterator<Item = NewTopic> {
        let entries = response.results.iter().flat_map(|result| &result.configs).filter(|entry| *entry.name == *KEY);
        entries.filter_map(|entry| entry.value.as_ref()?.parse().ok())
    }
}
