//! ShareGroupHeartbeat, ShareGroupDescribe, and DeleteGroups for a share group.

use std::sync::Arc;

use bellwether_core::{GroupRequest, GroupResponse};
use bellwether_wire::ResponseError;
use bellwether_wire::messages::delete_groups_response::DeletableGroupResult;
use bellwether_wire::messages::share_group_describe_response::DescribedGroup;
use bellwether_wire::messages::{
    GroupId, ShareGroupDescribeRequest, ShareGroupDescribeResponse, ShareGroupHeartbeatRequest,
    ShareGroupHeartbeatResponse,
};
use tokio::sync::oneshot;

use super::{Api, bare, check_member_id, told};
use crate::api::groups::{GROUP_OPERATIONS, caller_of};
use crate::host::Reply;
use crate::net::RequestContext;

/// ShareGroupHeartbeat. The request reaches the coordinator before this function returns.
pub(super) fn heartbeat(
    api: &Api,
    context: &RequestContext,
    request: ShareGroupHeartbeatRequest,
) -> impl Future<Output = ShareGroupHeartbeatResponse> + use<> {
    let checked = api.check_share_groups().and_then(|()| check_member_id(&request.member_id));
    let asked = checked.map(|()| api.shares.heartbeat(&caller_of(context), request)).map_err(bare);
    async move {
        async { asked?.await }.await.unwrap_or_else(|refusal| {
            let (code, message) = told(refusal);
            ShareGroupHeartbeatResponse::default().with_error_code(code).with_error_message(message)
        })
    }
}

pub(super) fn describe(api: &Api, request: &ShareGroupDescribeRequest) -> ShareGroupDescribeResponse {
    let describe = |id: &GroupId| {
        let checked =
            api.check_share_groups().and(if id.is_empty() { Err(ResponseError::InvalidGroupId) } else { Ok(()) });
        match checked.map_err(bare).and_then(|()| api.shares.describe(id)) {
            Ok(group) if request.include_authorized_operations => group.with_authorized_operations(GROUP_OPERATIONS),
            Ok(group) => group,
            Err(refusal) => {
                let (code, message) = told(refusal);
                DescribedGroup::default().with_group_id(id.clone()).with_error_code(code).with_error_message(message)
            }
        }
    };
    ShareGroupDescribeResponse::default().with_groups(request.group_ids.iter().map(describe).collect())
}

/// Deletes a group of any kind. For a share group, the states of its partitions are deleted first.
pub(in crate::api) fn delete_group(api: &Api, context: &RequestContext, id: &GroupId) -> Reply<GroupResponse> {
    let caller = caller_of(context);
    if !api.shares.has_group(id) {
        return api.groups.ask(id, &caller, GroupRequest::DeleteGroups(vec![id.to_string()]));
    }
    let (shares, id, (tell, told)) = (Arc::clone(&api.shares), id.clone(), oneshot::channel());
    api.runtime.spawn(async move {
        let error = match shares.delete(&id, &caller, None).await {
            Ok(responses) => responses.into_iter().find_map(|(_, response)| response.err()),
            Err((error, _)) => Some(error),
        };
        let result = DeletableGroupResult::default().with_group_id(id).with_error_code(error.map_or(0, |e| e.code()));
        let _ = tell.send(GroupResponse::DeleteGroups(vec![result]));
    });
    Reply::Later(told)
}
