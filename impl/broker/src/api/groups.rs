//! Requests about groups: sends them to the right coordinators, and formats the response for the request's version.

mod transactional;
mod unknown;
mod unsupported;

use std::collections::BTreeSet;

use bellwether_core::{Caller, GroupRequest, GroupResponse, Operation, ResourceKind};
use bellwether_env::random;
use bellwether_wire::messages::offset_fetch_request::{
    OffsetFetchRequestGroup, OffsetFetchRequestTopic, OffsetFetchRequestTopics,
};
use bellwether_wire::messages::offset_fetch_response::{
    OffsetFetchResponseGroup, OffsetFetchResponsePartition, OffsetFetchResponseTopic,
};
use bellwether_wire::messages::{
    ConsumerGroupDescribeResponse, DeleteGroupsResponse, DescribeGroupsResponse, GroupId, ListGroupsResponse,
    OffsetCommitResponse, OffsetDeleteResponse, OffsetFetchRequest, OffsetFetchResponse,
};
use bellwether_wire::{RequestKind, ResponseError, ResponseKind, StrBytes};

use super::Api;
use super::shares::delete_group;
use crate::host::{Groups, Reply};
use crate::net::RequestContext;
pub(super) use transactional::commit_in_transaction;
pub(super) use unsupported::{no_description, no_heartbeat};

/// From this version on, OffsetFetch requests several groups at once (KIP-709).
const BATCHED_FETCH: i16 = 8;
/// From this version on, OffsetCommit names topics by their ids (KIP-848).
const COMMIT_BY_ID: i16 = 10;
/// All operations on a group, for clients without restrictions: bits for READ, DELETE, DESCRIBE, DESCRIBE_CONFIGS and
/// ALTER_CONFIGS (`AclEntry.supportedOperations`, `AclOperation.code`).
pub(super) const GROUP_OPERATIONS: i32 = 1 << 3 | 1 << 6 | 1 << 8 | 1 << 10 | 1 << 11;
/// Before this version, OffsetFetch has errors for partitions only.
const FETCH_ERROR: i16 = 2;

/// Passes a request to the coordinators immediately, and returns a future that combines their responses. Returns the
/// request if no coordinator handles it.
pub(super) fn handle(
    api: &Api,
    context: &RequestContext,
    body: RequestKind,
) -> Result<impl Future<Output = ResponseKind> + Send + use<>, Box<RequestKind>> {
    let version = context.version;
    let mut dispatch = Dispatch { groups: &api.groups, context, replies: Vec::new() };
    let kind = match body {
        RequestKind::JoinGroup(r) => dispatch.one(&r.group_id.clone(), GroupRequest::Join(r)),
        RequestKind::SyncGroup(r) => dispatch.one(&r.group_id.clone(), GroupRequest::Sync(r)),
        RequestKind::Heartbeat(r) => dispatch.one(&r.group_id.clone(), GroupRequest::Heartbeat(r)),
        RequestKind::LeaveGroup(r) => dispatch.one(&r.group_id.clone(), GroupRequest::Leave(r)),
        RequestKind::OffsetCommit(mut r) => {
            let unknown = unknown::of_commit(&api.metadata.image.read(), version >= COMMIT_BY_ID, &mut r);
            if !r.topics.is_empty() {
                dispatch.ask(&r.group_id.clone(), GroupRequest::Commit(r));
            }
            Kind::Commit(unknown)
        }
        RequestKind::OffsetDelete(mut r) => {
            let unknown = unknown::of_deletion(&api.metadata.image.read(), &mut r);
            dispatch.ask(&r.group_id.clone(), GroupRequest::DeleteOffsets(r));
            Kind::DeleteOffsets(unknown)
        }
        RequestKind::ConsumerGroupHeartbeat(r) if context.access.is_judged() => {
            let is_visible = |topic: &str| context.access.has(Operation::Describe, ResourceKind::Topic, topic);
            dispatch.replies.push(api.groups.heartbeat_seeing(&caller_of(context), r, &is_visible));
            Kind::One
        }
        RequestKind::ConsumerGroupHeartbeat(r) => dispatch.one(&r.group_id.clone(), GroupRequest::ConsumerHeartbeat(r)),
        RequestKind::OffsetFetch(r) => {
            let asked = if version < FETCH_ERROR { r.topics.clone().unwrap_or_default() } else { Vec::new() };
            let (stable, mut seen) = (r.require_stable, BTreeSet::new());
            for group in groups_of(version, r).into_iter().filter(|group| seen.insert(group.group_id.clone())) {
                match stable {
                    true => dispatch.replies.push(api.groups.fetch_stable(&caller_of(context), group)),
                    false => dispatch.ask(&group.group_id.clone(), GroupRequest::Fetch(group)),
                }
            }
            Kind::Fetch(asked)
        }
        RequestKind::DescribeGroups(r) => {
            dispatch.each(&r.groups, GroupRequest::Describe);
            Kind::Describe { operations: r.include_authorized_operations }
        }
        RequestKind::ConsumerGroupDescribe(r) => {
            dispatch.each(&r.group_ids, GroupRequest::ConsumerDescribe);
            Kind::ConsumerDescribe { operations: r.include_authorized_operations }
        }
        RequestKind::DeleteGroups(r) => {
            dispatch.replies =
                BTreeSet::from_iter(&r.groups_names).into_iter().map(|id| delete_group(api, context, id)).collect();
            Kind::Delete
        }
        RequestKind::ListGroups(r) => {
            let strings = |filter: &[StrBytes]| filter.iter().map(|s| s.to_string()).collect::<Vec<_>>();
            let (states, types) = (strings(&r.states_filter), strings(&r.types_filter));
            let request = || GroupRequest::List { states: states.clone(), types: types.clone() };
            dispatch.replies = api.groups.ask_all(|| caller_of(context), request);
            Kind::List
        }
        body => return Err(Box::new(body)),
    };
    let replies = dispatch.replies;
    Ok(async move {
        let mut responses = Vec::with_capacity(replies.len());
        for reply in replies {
            responses.extend(reply.get().await);
        }
        combine(version, &kind, responses)
    })
}

/// The coordinator requests for one client request.
struct Dispatch<'a> {
    groups: &'a Groups,
    context: &'a RequestContext,
    replies: Vec<Reply<GroupResponse>>,
}

/// How to combine the coordinators' responses.
enum Kind {
    One,
    /// With the errors for unknown partitions.
    Commit(OffsetCommitResponse),
    DeleteOffsets(OffsetDeleteResponse),
    /// With the requested topics, for versions that can only report errors by partition.
    Fetch(Vec<OffsetFetchRequestTopic>),
    List,
    /// With the authorized operations, if requested.
    Describe {
        operations: bool,
    },
    ConsumerDescribe {
        operations: bool,
    },
    Delete,
}

pub(super) fn caller_of(context: &RequestContext) -> Caller {
    Caller {
        client_id: context.client_id.clone(),
        // Java's format for an address.
        client_host: format!("/{}", context.session.peer),
        version: context.version,
        fresh: random::uuid(),
    }
}

impl Dispatch<'_> {
    fn ask(&mut self, group: &str, request: GroupRequest) {
        let reply = self.groups.ask(group, &caller_of(self.context), request);
        self.replies.push(reply);
    }

    /// Sends a request about one group.
    fn one(&mut self, group: &GroupId, request: GroupRequest) -> Kind {
        self.ask(group, request);
        Kind::One
    }

    /// Sends one request for each distinct group.
    fn each(&mut self, groups: &[GroupId], request: impl Fn(Vec<String>) -> GroupRequest) {
        let mut seen = BTreeSet::new();
        for group in groups.iter().filter(|group| seen.insert(*group)) {
            self.ask(group, request(vec![group.to_string()]));
        }
    }
}

/// Versions before 8 have a single group.
fn groups_of(version: i16, request: OffsetFetchRequest) -> Vec<OffsetFetchRequestGroup> {
    if version >= BATCHED_FETCH {
        return request.groups;
    }
    let mut group = OffsetFetchRequestGroup::default();
    (group.group_id, group.member_epoch) = (request.group_id, -1);
    group.topics = request.topics.map(|topics| {
        let row = |asked: OffsetFetchRequestTopic| {
            let mut topic = OffsetFetchRequestTopics::default();
            (topic.name, topic.partition_indexes) = (asked.name, asked.partition_indexes);
            topic
        };
        topics.into_iter().map(row).collect()
    });
    vec![group]
}

/// Combines the coordinators' responses, with the fields of this version.
fn combine(version: i16, kind: &Kind, responses: Vec<GroupResponse>) -> ResponseKind {
    let each = responses.into_iter();
    match kind {
        Kind::One => match each.last() {
            Some(response) => single_response(version, response),
            None => bellwether_wire::messages::HeartbeatResponse::default().into(),
        },
        Kind::Commit(unknown) => match each.last() {
            Some(GroupResponse::Commit(known)) => unknown::with_commit(unknown.clone(), known).into(),
            _ => unknown.clone().into(),
        },
        Kind::DeleteOffsets(unknown) => match each.last() {
            Some(GroupResponse::DeleteOffsets(known)) => unknown::with_deletion(unknown.clone(), known).into(),
            _ => unknown.clone().into(),
        },
        Kind::Fetch(asked) => {
            let groups = each.filter_map(|r| if let GroupResponse::Fetch(group) = r { Some(group) } else { None });
            fetched(version, asked, groups.collect())
        }
        Kind::List => {
            let mut body = ListGroupsResponse::default();
            for response in each {
                match response {
                    GroupResponse::List(Ok(groups)) => body.groups.extend(groups),
                    // The partition has just moved. Its new leader lists these groups.
                    GroupResponse::List(Err(ResponseError::NotCoordinator)) => {}
                    GroupResponse::List(Err(error)) => body.error_code = error.code(),
                    _ => {}
                }
            }
            for group in &mut body.groups {
                if version < 4 {
                    group.group_state = StrBytes::default();
                }
                if version < 5 {
                    group.group_type = StrBytes::default();
                }
            }
            body.into()
        }
        Kind::Describe { operations } => {
            let mut body = DescribeGroupsResponse::default();
            for response in each {
                if let GroupResponse::Describe(groups) = response {
                    body.groups.extend(groups);
                }
            }
            for group in &mut body.groups {
                if *operations && group.error_code == 0 {
                    group.authorized_operations = GROUP_OPERATIONS;
                }
                if version < 6 {
                    group.error_message = None;
                }
                if version < 4 {
                    group.members.iter_mut().for_each(|m| m.group_instance_id = None);
                }
            }
            body.into()
        }
        Kind::ConsumerDescribe { operations } => {
            let mut body = ConsumerGroupDescribeResponse::default();
            for response in each {
                if let GroupResponse::ConsumerDescribe(groups) = response {
                    body.groups.extend(groups);
                }
            }
            if *operations {
                let found = body.groups.iter_mut().filter(|g| g.error_code == 0);
                found.for_each(|g| g.authorized_operations = GROUP_OPERATIONS);
            }
            if version < 1 {
                body.groups.iter_mut().flat_map(|g| &mut g.members).for_each(|m| m.member_type = -1);
            }
            body.into()
        }
        Kind::Delete => {
            let mut body = DeleteGroupsResponse::default();
            for response in each {
                if let GroupResponse::DeleteGroups(results) = response {
                    body.results.extend(results);
                }
            }
            body.into()
        }
    }
}

fn single_response(version: i16, response: GroupResponse) -> ResponseKind {
    match response {
        GroupResponse::Join(mut r) => {
            if version < 7 {
                r.protocol_type = None;
                r.protocol_name.get_or_insert_default();
            }
            if version < 5 {
                r.members.iter_mut().for_each(|m| m.group_instance_id = None);
            }
            r.into()
        }
        GroupResponse::Sync(mut r) => {
            if version < 5 {
                (r.protocol_type, r.protocol_name) = (None, None);
            }
            r.into()
        }
        GroupResponse::Heartbeat(r) => r.into(),
        GroupResponse::Leave(r) => r.into(),
        GroupResponse::Commit(r) => r.into(),
        GroupResponse::DeleteOffsets(r) => r.into(),
        GroupResponse::ConsumerHeartbeat(r) => r.into(),
        GroupResponse::Fetch(_) => combine(version, &Kind::Fetch(Vec::new()), vec![response]),
        GroupResponse::List(_) | GroupResponse::Describe(_) => {
            combine(version, &Kind::Describe { operations: false }, vec![response])
        }
        GroupResponse::DeleteGroups(_) => combine(version, &Kind::Delete, vec![response]),
        GroupResponse::ConsumerDescribe(_) => {
            combine(version, &Kind::ConsumerDescribe { operations: false }, vec![response])
        }
    }
}

fn fetched(version: i16, asked: &[OffsetFetchRequestTopic], groups: Vec<OffsetFetchResponseGroup>) -> ResponseKind {
    let mut body = OffsetFetchResponse::default();
    if version >= BATCHED_FETCH {
        body.groups = groups;
        return body.into();
    }
    for group in groups {
        if version >= FETCH_ERROR {
            body.error_code = group.error_code;
        } else if group.error_code != 0 {
            // Repeat the error for each partition. If a partition were missing, the client would assume that it has no
            // committed offset, and start over (OffsetFetchResponse).
            body.topics.extend(asked.iter().map(|topic| refused(topic, group.error_code)));
        }
        for found in group.topics {
            let mut topic = OffsetFetchResponseTopic::default();
            topic.name = found.name;
            for row in found.partitions {
                let mut partition = OffsetFetchResponsePartition::default();
                (partition.partition_index, partition.error_code) = (row.partition_index, row.error_code);
                (partition.committed_offset, partition.metadata) = (row.committed_offset, row.metadata);
                partition.committed_leader_epoch = if version >= 5 { row.committed_leader_epoch } else { -1 };
                topic.partitions.push(partition);
            }
            body.topics.push(topic);
        }
    }
    body.into()
}

fn refused(asked: &OffsetFetchRequestTopic, error: i16) -> OffsetFetchResponseTopic {
    let mut topic = OffsetFetchResponseTopic::default();
    topic.name = asked.name.clone();
    for index in &asked.partition_indexes {
        let mut partition = OffsetFetchResponsePartition::default();
        (partition.partition_index, partition.error_code, partition.committed_offset) = (*index, error, -1);
        topic.partitions.push(partition);
    }
    topic
}
