//! The part of DescribeCluster that brokers and controllers share.

use bellwether_wire::ResponseError;
use bellwether_wire::messages::{DescribeClusterRequest, DescribeClusterResponse};

/// All cluster operations: CREATE, ALTER, DESCRIBE, CLUSTER_ACTION, DESCRIBE_CONFIGS, ALTER_CONFIGS, IDEMPOTENT_WRITE.
pub(crate) const CLUSTER_OPERATIONS: i32 = 1 << 5 | 1 << 7 | 1 << 8 | 1 << 9 | 1 << 10 | 1 << 11 | 1 << 12;

/// The kind of a listener (KIP-919).
#[derive(Clone, Copy)]
pub(crate) enum EndpointType {
    Broker = 1,
    Controller = 2,
}

/// Refuses a request that is meant for another kind of listener. Otherwise `describe` fills in the cluster and its
/// nodes.
pub(crate) fn cluster_description(
    own: EndpointType,
    version: i16,
    request: &DescribeClusterRequest,
    describe: impl FnOnce(&mut DescribeClusterResponse),
) -> DescribeClusterResponse {
    let mut response = DescribeClusterResponse::default();
    if request.endpoint_type == own as i8 {
        response.endpoint_type = request.endpoint_type;
        if request.include_cluster_authorized_operations {
            response.cluster_authorized_operations = CLUSTER_OPERATIONS;
        }
        describe(&mut response);
        return response;
    }
    let mismatch = |own, wanted| {
        let message =
            format!("The request was sent to an endpoint of type {own}, but we wanted an endpoint of type {wanted}");
        (ResponseError::MismatchedEndpointType, message)
    };
    let (error, message) = match request.endpoint_type {
        1 => mismatch("CONTROLLER", "BROKER"),
        2 => mismatch("BROKER", "CONTROLLER"),
        other => (ResponseError::UnsupportedEndpointType, format!("Unsupported endpoint type {other}")),
    };
    // Version 0 is older than these errors.
    let error = if version == 0 { ResponseError::InvalidRequest } else { error };
    response.with_error_code(error.code()).with_error_message(Some(message.into()))
}
