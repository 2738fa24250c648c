//! The model's requests as Kafka's messages, and Kafka's responses as the model's responses.

use bellwether_core::{GroupRequest, GroupResponse};
use bellwether_model::groups::action::owners;
use bellwether_model::groups::{Config, MEMBERS, MemberId, Set};
use bellwether_wire::StrBytes;
use bellwether_wire::coordinator::ConsumerAssignment;
use bellwether_wire::messages::consumer_group_heartbeat_request::TopicPartitions;
use bellwether_wire::messages::join_group_request::JoinGroupRequestProtocol;
use bellwether_wire::messages::leave_group_request::MemberIdentity;
use bellwether_wire::messages::offset_fetch_request::{OffsetFetchRequestGroup, OffsetFetchRequestTopics};
use bellwether_wire::messages::sync_group_request::SyncGroupRequestAssignment;
use bellwether_wire::messages::{
    ConsumerGroupHeartbeatRequest, HeartbeatRequest, JoinGroupRequest, LeaveGroupRequest, OffsetCommitRequest,
    SyncGroupRequest,
};
use bytes::Bytes;

use super::exchange::{Request, Response};
use super::names::{GROUP, SPARE, UNREAD, id, instance, share, topic, topic_id};
use crate::scenarios::groups::clients::{commit_request, subscription, text};

/// Shorter than the initial rebalance delay, so that new members do not extend the delay.
const REBALANCE_TIMEOUT_MS: i32 = 1_000;

/// A client's request, with its version.
pub(super) fn request(member: MemberId, request: Request, config: &Config) -> (i16, GroupRequest) {
    let (group, me, instance) = (text(GROUP).into(), text(&id(member)), instance(member, config).map(StrBytes::from));
    let topics = |unsubscribed| Set::all(config.partitions as usize).minus(unsubscribed).iter().map(topic);
    match request {
        Request::ConsumerHeartbeat { epoch, owned, unsubscribed } => {
            let row = |p| TopicPartitions::default().with_topic_id(topic_id(p)).with_partitions(vec![0]);
            let mut r = ConsumerGroupHeartbeatRequest::default();
            (r.group_id, r.member_id, r.instance_id, r.member_epoch) = (group, me, instance, epoch);
            r.topic_partitions = owned.map(|owned| owned.iter().map(row).collect());
            r.subscribed_topic_names = Some(topics(unsubscribed).map(|name| text(&name).into()).collect());
            r.rebalance_timeout_ms = REBALANCE_TIMEOUT_MS;
            (1, GroupRequest::ConsumerHeartbeat(r))
        }
        Request::Join { known, unsubscribed, owned, generation } => {
            let owned = Vec::from_iter(owned.iter().map(|p| (topic(p), &[0][..])));
            let subscription = subscription(&Vec::from_iter(topics(unsubscribed)), &owned, generation.unwrap_or(-1));
            let mut r = JoinGroupRequest::default();
            (r.group_id, r.member_id, r.group_instance_id) = (group, if known { me } else { text("") }, instance);
            (r.session_timeout_ms, r.rebalance_timeout_ms) = (10_000, REBALANCE_TIMEOUT_MS);
            r.protocol_type = text("consumer");
            r.protocols =
                vec![JoinGroupRequestProtocol::default().with_name(text("range")).with_metadata(subscription)];
            // The model has no MEMBER_ID_REQUIRED, which dynamic members get from version 4 on.
            (if config.is_static(member) { 5 } else { 3 }, GroupRequest::Join(r))
        }
        Request::Sync { generation, members, target } => {
            // The model has no target for an assignment that the coordinator ignores or refuses.
            let row = |m| {
                let mut assignment = ConsumerAssignment::default();
                let given = share(owners(target.unwrap_or_default()), m);
                assignment.partitions.extend(given.iter().map(|p| (topic(p), [0].into())));
                let assignment = assignment.encode(&Bytes::new()).expect("a short assignment");
                SyncGroupRequestAssignment::default().with_member_id(text(&id(m))).with_assignment(assignment)
            };
            let mut r = SyncGroupRequest::default();
            (r.group_id, r.member_id, r.group_instance_id, r.generation_id) = (group, me, instance, generation);
            r.assignments = members.iter().map(row).collect();
            (3, GroupRequest::Sync(r))
        }
        Request::Heartbeat { generation } => {
            let mut r = HeartbeatRequest::default();
            (r.group_id, r.member_id, r.group_instance_id, r.generation_id) = (group, me, instance, generation);
            (4, GroupRequest::Heartbeat(r))
        }
        Request::Leave => {
            let mut r = LeaveGroupRequest::default();
            (r.group_id, r.members) = (group, vec![MemberIdentity::default().with_member_id(me)]);
            (5, GroupRequest::Leave(r))
        }
        Request::Commit { epoch, partition, offset } => {
            (9, GroupRequest::Commit(commit(&me, epoch, partition, offset).with_group_instance_id(instance)))
        }
        Request::Fetch { epoch, partition } => {
            let mut row = OffsetFetchRequestTopics::default();
            (row.name, row.partition_indexes) = (text(&topic(partition)).into(), vec![0]);
            let mut r = OffsetFetchRequestGroup::default();
            (r.group_id, r.member_id, r.member_epoch, r.topics) = (group, Some(me), epoch, Some(vec![row]));
            (9, GroupRequest::Fetch(r))
        }
    }
}

/// The OffsetCommit request for [`UNREAD`]. It uses version 4, the last in which a request sets its own retention time.
pub(super) fn pin() -> (i16, GroupRequest) {
    (4, GroupRequest::Commit(commit("", -1, SPARE, UNREAD.offset).with_retention_time_ms(i64::MAX)))
}

fn commit(member: &str, epoch: i32, partition: u8, offset: i64) -> OffsetCommitRequest {
    let mut request = commit_request(GROUP, member, epoch, 0, offset);
    request.topics[0].name = text(&topic(partition)).into();
    request
}

/// What a response tells its client.
pub(super) fn response(response: &GroupResponse) -> Response {
    let (code, content) = match response {
        GroupResponse::ConsumerHeartbeat(r) => {
            let assigned = r.assignment.as_ref().map(|assignment| {
                let has = |p: &u8| assignment.topic_partitions.iter().any(|row| row.topic_id == topic_id(*p));
                (0..=SPARE).filter(has).collect()
            });
            (r.error_code, Some(Response::Epoch { epoch: r.member_epoch, assigned }))
        }
        GroupResponse::Join(r) => {
            let listed = |m: &MemberId| r.members.iter().any(|row| *row.member_id == id(*m));
            let members = (0..MEMBERS as MemberId).filter(listed).collect();
            (r.error_code, Some(Response::Joined { generation: r.generation_id, members }))
        }
        GroupResponse::Sync(r) => {
            let given = ConsumerAssignment::decode(&r.assignment).expect("an assignment of ours").partitions;
            let assigned = (0..=SPARE).filter(|p| given.contains_key(&topic(*p))).collect();
            (r.error_code, Some(Response::Synced { assigned }))
        }
        GroupResponse::Heartbeat(r) => (r.error_code, None),
        GroupResponse::Commit(r) => (r.topics[0].partitions[0].error_code, None),
        GroupResponse::Fetch(r) => {
            (r.error_code, r.topics.first().map(|topic| Response::Offset(topic.partitions[0].committed_offset)))
        }
        other => unreachable!("no client of the model waits for {other:?}"),
    };
    content.filter(|_| code == 0).unwrap_or(Response::Code(code))
}
