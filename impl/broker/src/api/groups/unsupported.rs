//! Responses for the consumer protocol (KIP-848) when it is disabled, by `group.version` 0 or by
//! group.coordinator.rebalance.protocols.

use bellwether_wire::ResponseError;
use bellwether_wire::messages::consumer_group_describe_response::DescribedGroup;
use bellwether_wire::messages::{
    ConsumerGroupDescribeRequest, ConsumerGroupDescribeResponse, ConsumerGroupHeartbeatResponse, GroupId,
};

const ERROR: i16 = ResponseError::UnsupportedVersion.code();

/// ConsumerGroupHeartbeat.
pub(in crate::api) fn no_heartbeat() -> ConsumerGroupHeartbeatResponse {
    ConsumerGroupHeartbeatResponse::default().with_error_code(ERROR)
}

/// ConsumerGroupDescribe.
pub(in crate::api) fn no_description(request: &ConsumerGroupDescribeRequest) -> ConsumerGroupDescribeResponse {
    let refused = |group: &GroupId| DescribedGroup::default().with_group_id(group.clone()).with_error_code(ERROR);
    ConsumerGroupDescribeResponse::default().with_groups(request.group_ids.iter().map(refused).collect())
}
