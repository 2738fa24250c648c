//! Late requests that the models leave out. `model/deviations.md` says what is guaranteed about each.

use bellwether_client::raw::RawConnection;
use bellwether_wire::coordinator::ConsumerAssignment;
use bellwether_wire::messages::join_group_request::JoinGroupRequestProtocol;
use bellwether_wire::messages::offset_commit_request::{OffsetCommitRequestPartition, OffsetCommitRequestTopic};
use bellwether_wire::messages::sync_group_request::SyncGroupRequestAssignment;
use bellwether_wire::messages::{
    ConsumerGroupHeartbeatRequest, DeleteGroupsRequest, FindCoordinatorRequest, GroupId, HeartbeatRequest,
    JoinGroupRequest, JoinGroupResponse, OffsetCommitRequest, SyncGroupRequest,
};
use bellwether_wire::{RequestKind, ResponseError, ResponseKind, StrBytes};
use bytes::{BufMut, Bytes};
use serde_json::{Value, json};

use super::application::{LONG, cluster, each};
use super::client::name;
use super::raw::eventually;
use super::{Controlled, TIMEOUT};

fn text(value: &str) -> StrBytes {
    value.to_owned().into()
}

fn group() -> GroupId {
    text("g").into()
}

/// A broker with the topic "t", whose coordinator is ready.
fn broker(flags: &str) -> Controlled {
    let kafka = cluster(1, LONG, &format!("--topic t:1 --verify {flags}"));
    eventually(|| {
        call(&kafka, 2, FindCoordinatorRequest::default().with_key(group().0));
        commit(&kafka, "", -1, 0).is_none()
    });
    kafka
}

/// Sends a request on a connection of its own.
fn send(kafka: &Controlled, version: i16, request: impl Into<RequestKind>) -> RawConnection {
    let mut connection = RawConnection::connect(kafka.bootstrap.as_str(), TIMEOUT).unwrap();
    connection.send([(version, request.into())]).unwrap();
    connection
}

fn call(kafka: &Controlled, version: i16, request: impl Into<RequestKind>) -> ResponseKind {
    send(kafka, version, request).receive().unwrap().unwrap()
}

fn commit(kafka: &Controlled, member: &str, epoch: i32, offset: i64) -> Option<ResponseError> {
    let partition = OffsetCommitRequestPartition::default().with_committed_offset(offset);
    let request = OffsetCommitRequest::default()
        .with_group_id(group())
        .with_member_id(text(member))
        .with_generation_id_or_member_epoch(epoch)
        .with_topics(vec![OffsetCommitRequestTopic::default().with_name(name("t")).with_partitions(vec![partition])]);
    let ResponseKind::OffsetCommit(response) = call(kafka, 9, request) else { panic!("wrong response") };
    ResponseError::try_from_code(response.topics[0].partitions[0].error_code)
}

/// The JoinGroup of a cooperative consumer, with version 2 of ConsumerProtocolSubscription.
fn join(member: &str, generation: i32, owned: &[i32]) -> JoinGroupRequest {
    let (version, one_topic, no_user_data) = (b"\0\x02", b"\0\0\0\x01\0\x01t", b"\0\0\0\0");
    let mut subscription = [&version[..], one_topic, no_user_data, one_topic].concat();
    subscription.put_i32(owned.len() as i32);
    owned.iter().for_each(|partition| subscription.put_i32(*partition));
    subscription.put_i32(generation);
    let protocol = JoinGroupRequestProtocol::default().with_name(text("cooperative-sticky"));
    JoinGroupRequest::default()
        .with_group_id(group())
        .with_member_id(text(member))
        .with_session_timeout_ms(LONG as i32)
        .with_rebalance_timeout_ms(LONG as i32)
        .with_protocol_type(text("consumer"))
        .with_protocols(vec![protocol.with_metadata(subscription.into())])
}

fn joined(mut connection: RawConnection) -> JoinGroupResponse {
    let Some(ResponseKind::JoinGroup(response)) = connection.receive().unwrap() else { panic!("wrong response") };
    response
}

/// The leader gives the partition to `owner`.
fn assign(kafka: &Controlled, leader: &JoinGroupResponse, owner: &str) {
    let share = ConsumerAssignment { partitions: [("t".into(), [0].into())].into(), user_data: Bytes::new() };
    let row = SyncGroupRequestAssignment::default().with_member_id(text(owner));
    let request = SyncGroupRequest::default()
        .with_group_id(group())
        .with_member_id(leader.member_id.clone())
        .with_generation_id(leader.generation_id)
        .with_assignments(vec![row.with_assignment(share.encode(&Bytes::new()).unwrap())]);
    assert!(matches!(call(kafka, 3, request), ResponseKind::SyncGroup(response) if response.error_code == 0));
}

fn heartbeat(kafka: &Controlled, member: &JoinGroupResponse, instance: Option<&str>) -> Option<ResponseError> {
    let request = HeartbeatRequest::default()
        .with_group_id(group())
        .with_member_id(member.member_id.clone())
        .with_group_instance_id(instance.map(text))
        .with_generation_id(member.generation_id);
    let ResponseKind::Heartbeat(response) = call(kafka, 3, request) else { panic!("wrong response") };
    ResponseError::try_from_code(response.error_code)
}

/// What follows when a member joins with a partition that it has lost.
#[derive(PartialEq, Debug)]
struct Rejoined {
    error: Option<ResponseError>,
    /// The size of the next generation.
    members: usize,
    /// The ids in the verdict.
    violations: Value,
}

/// A member's late JoinGroup hides that it owns the partition, so the leader takes it. Then the member joins with it.
fn rejoin_after_a_late_join(flags: &str) -> Rejoined {
    let kafka = broker(flags);
    let rejoin = |member: &JoinGroupResponse, owned: &[i32]| {
        send(&kafka, 5, join(&member.member_id, member.generation_id, owned))
    };
    let await_rebalance = |member: &JoinGroupResponse| eventually(|| heartbeat(&kafka, member, None).is_some());
    let founder = joined(send(&kafka, 3, join("", -1, &[])));
    let id = joined(send(&kafka, 5, join("", -1, &[]))).member_id;
    let first_join = join(&id, -1, &[]);
    let waiting = send(&kafka, 5, first_join.clone());
    await_rebalance(&founder);
    let leader = joined(rejoin(&founder, &[]));
    let member = joined(waiting);
    assign(&kafka, &leader, &id);

    let waiting = rejoin(&leader, &[]);
    await_rebalance(&member);
    call(&kafka, 5, first_join);
    let leader = joined(waiting);
    assign(&kafka, &leader, &leader.member_id);

    let waiting = rejoin(&leader, &[0]);
    await_rebalance(&leader);
    let error = ResponseError::try_from_code(joined(rejoin(&member, &[0])).error_code);
    let members = joined(waiting).members.len();
    Rejoined { error, members, violations: each(&kafka.get("/verdict")["violations"], "/id") }
}

#[test]
fn a_member_cannot_keep_a_partition_that_its_late_join_has_given_away() {
    let removed = Rejoined { error: Some(ResponseError::UnknownMemberId), members: 1, violations: json!([]) };
    assert_eq!(rejoin_after_a_late_join(""), removed);
}

#[cfg(any(debug_assertions, feature = "mutants"))]
#[test]
fn the_verdict_rejects_a_broker_that_lets_the_member_keep_the_partition() {
    let rule = bellwether_trace::Rule::GroupMissedGeneration.id();
    let kept = Rejoined { error: None, members: 2, violations: json!([rule]) };
    assert_eq!(rejoin_after_a_late_join(&format!("--mutant {rule}")), kept);
}

/// deviation[model.groups-sent-and-handled]
#[test]
fn a_late_copy_of_its_first_join_fences_a_static_member() {
    let kafka = broker("");
    let first_join = join("", -1, &[]).with_group_instance_id(Some(text("i")));
    let member = joined(send(&kafka, 5, first_join.clone()));
    assign(&kafka, &member, &member.member_id);
    assert_eq!(heartbeat(&kafka, &member, Some("i")), None);
    call(&kafka, 5, first_join);
    assert_eq!(heartbeat(&kafka, &member, Some("i")), Some(ResponseError::FencedInstanceId));
}

/// deviation[model.groups-never-deleted]
#[test]
fn a_late_commit_is_fenced_only_until_its_group_is_deleted() {
    let kafka = broker("");
    let heartbeat = |epoch| {
        let request = ConsumerGroupHeartbeatRequest::default()
            .with_group_id(group())
            .with_member_id(text("a"))
            .with_member_epoch(epoch)
            .with_rebalance_timeout_ms(LONG as i32)
            .with_subscribed_topic_names(Some(vec![name("t")]))
            .with_topic_partitions(Some(vec![]));
        let ResponseKind::ConsumerGroupHeartbeat(response) = call(&kafka, 1, request) else { panic!("wrong response") };
        assert_eq!(response.error_code, 0);
        response.member_epoch
    };
    let (join, leave) = (|| heartbeat(0), || heartbeat(-1));
    let old_epoch = join();
    leave();
    join();
    assert_eq!(commit(&kafka, "a", old_epoch, 5), Some(ResponseError::StaleMemberEpoch));
    leave();
    call(&kafka, 2, DeleteGroupsRequest::default().with_groups_names(vec![group()]));
    join();
    assert_eq!(commit(&kafka, "a", old_epoch, 5), None);
}
