//! What the proxy changes in responses: the addresses of brokers, and the versions on offer.

use std::io;
use std::sync::Arc;

use bellwether_broker::HostPort;
use bellwether_wire::messages::ApiVersionsRequest;
use bellwether_wire::tree::{self, Exchange, RequestTree, ResponseTree, Struct};
use bellwether_wire::{ApiKey, ResponseError, WireError, encode_request};
use bytes::Bytes;

use super::cluster::Cluster;
use crate::upstream::frames::invalid;

/// The response as the client gets it. A response that cannot be rewritten is an error, so that no real address reaches
/// the client.
pub(super) fn response(cluster: &Arc<Cluster>, exchange: Exchange, frame: Bytes) -> io::Result<Vec<Bytes>> {
    let frame = vec![frame];
    let list = match exchange.api {
        ApiKey::ApiVersions => {
            let mut response = ResponseTree::read(exchange, &frame).map_err(invalid)?;
            response.body.retain("api_keys", cap);
            return Ok(response.write());
        }
        ApiKey::Metadata | ApiKey::DescribeCluster => "brokers",
        ApiKey::FindCoordinator => "coordinators",
        ApiKey::Produce | ApiKey::Fetch | ApiKey::ShareFetch | ApiKey::ShareAcknowledge => "node_endpoints",
        // The other addresses in the protocol are those of controllers, which clients of brokers never connect to.
        _ => return Ok(frame),
    };
    let mut response = ResponseTree::read(exchange, &frame).map_err(invalid)?;
    // Before version 4, FindCoordinator has a single address, at the top level.
    let mut changed = redirect(cluster, &mut response.body)?;
    for broker in response.body.structs_mut(list) {
        changed |= redirect(cluster, broker)?;
    }
    Ok(if changed { response.write() } else { frame })
}

/// Tells a client that is newer than the proxy which versions of ApiVersions to try (KIP-511).
pub(super) fn unsupported_version(correlation_id: i32) -> Result<Vec<Bytes>, WireError> {
    let oldest =
        encode_request(ApiKey::ApiVersions, 0, correlation_id, None, None, &ApiVersionsRequest::default().into())?;
    Ok(RequestTree::read(&oldest.slice(4..))?.refusal(ResponseError::UnsupportedVersion.code()).write())
}

/// Replaces a broker's address with the proxy's. Returns false if the struct has none, as in an error.
fn redirect(cluster: &Arc<Cluster>, broker: &mut Struct) -> io::Result<bool> {
    let id = broker.int("node_id").or(broker.int("broker_id"));
    let (Some(id @ 0..), Some(port @ 1..=65535)) = (id, broker.int("port")) else { return Ok(false) };
    let real = HostPort { host: broker.text("host").unwrap_or_default().to_owned(), port: port as u16 };
    let ours = cluster.address_for(id as i32, real).map_err(invalid)?;
    broker.set_text("host", &ours.host);
    broker.set_int("port", ours.port);
    Ok(true)
}

/// Narrows an API's versions to those that the proxy can read. Returns whether any are left.
fn cap(range: &mut Struct) -> bool {
    let api = range.int("api_key").and_then(|key| ApiKey::try_from(key as i16).ok());
    let (Some(ours), Some(min), Some(max)) =
        (api.and_then(tree::versions), range.int("min_version"), range.int("max_version"))
    else {
        return false;
    };
    let (min, max) = (min.max((*ours.start()).into()), max.min((*ours.end()).into()));
    // Older librdkafka compresses only if Produce is offered from version 0 (KAFKA-18659).
    if api != Some(ApiKey::Produce) {
        range.set_int("min_version", min);
    }
    range.set_int("max_version", max);
    min <= max
}
