//! Errors in results that are not parts of a request: members, users, log directories, and the partitions in Metadata.

use bellwether_wire::messages::describe_user_scram_credentials_response::DescribeUserScramCredentialsResult;
use bellwether_wire::messages::leave_group_response::MemberResponse;
use bellwether_wire::messages::{DescribeUserScramCredentialsResponse, LeaveGroupResponse};
use bellwether_wire::tree::{Exchange, RequestTree, ResponseTree, Struct};
use bellwether_wire::{ResponseError, ResponseKind, StrBytes, encode_response};

/// The response to LeaveGroup in which each member has this error.
pub(super) fn fail_members(request: &RequestTree, code: i16) -> Option<ResponseTree> {
    let members = request.body.structs("members").map(|member| {
        let result = MemberResponse::default().with_member_id(text(member, "member_id").unwrap_or_default());
        result.with_group_instance_id(text(member, "group_instance_id")).with_error_code(code)
    });
    tree(request.exchange, LeaveGroupResponse::default().with_members(members.collect()).into())
}

/// The response to DescribeUserScramCredentials in which each user has this error.
pub(super) fn fail_users(request: &RequestTree, code: i16) -> Option<ResponseTree> {
    let users = request.body.structs("users").map(|user| {
        let result = DescribeUserScramCredentialsResult::default().with_user(text(user, "name").unwrap_or_default());
        result.with_error_code(code).with_error_message(None)
    });
    let response = DescribeUserScramCredentialsResponse::default().with_error_message(None);
    tree(request.exchange, response.with_results(users.collect()).into())
}

/// Leaves only the path of each directory in a response to DescribeLogDirs.
pub(super) fn fail_directories(response: &mut Struct, code: i16) {
    for directory in response.structs_mut("results") {
        directory.set_int("error_code", code);
        directory.retain("topics", |_| false);
        directory.set_int("total_bytes", -1);
        directory.set_int("usable_bytes", -1);
    }
}

/// Sets this error on each partition of a topic in a Metadata response. The replicas stay listed. The leader id is set
/// to -1, unless the error is REPLICA_NOT_AVAILABLE.
pub(super) fn fail_described(topic: &mut Struct, code: i16) {
    for partition in topic.structs_mut("partitions") {
        partition.set_int("error_code", code);
        if code != ResponseError::ReplicaNotAvailable.code() {
            partition.set_int("leader_id", -1);
        }
    }
}

fn text(fields: &Struct, name: &str) -> Option<StrBytes> {
    fields.text(name).map(|text| text.to_owned().into())
}

fn tree(exchange: Exchange, response: ResponseKind) -> Option<ResponseTree> {
    let frame = encode_response(exchange.api, exchange.version, exchange.correlation_id, None, &response).ok()?;
    ResponseTree::read(exchange, &[frame]).ok()
}
