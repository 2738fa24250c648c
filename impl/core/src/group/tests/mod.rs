//! Tests of the group coordinator, with a simulated log, clock, topics and clients.

mod classic;
mod consumer;
mod deposed;
mod deviations;
mod epochs;
mod failures;
mod generation;
mod migrate;
mod offsets;
mod owners;
mod transactions;

use std::cell::Cell;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use bellwether_wire::coordinator::{Assignment, GroupRecord};
use bellwether_wire::messages::consumer_group_heartbeat_request::TopicPartitions;
use bellwether_wire::messages::join_group_request::JoinGroupRequestProtocol;
use bellwether_wire::messages::offset_commit_request::{OffsetCommitRequestPartition, OffsetCommitRequestTopic};
use bellwether_wire::messages::offset_fetch_request::{OffsetFetchRequestGroup, OffsetFetchRequestTopics};
use bellwether_wire::messages::sync_group_request::SyncGroupRequestAssignment;
use bellwether_wire::messages::{
    ConsumerGroupHeartbeatRequest, ConsumerGroupHeartbeatResponse, HeartbeatRequest, JoinGroupRequest,
    JoinGroupResponse, LeaveGroupRequest, LeaveGroupResponse, OffsetCommitRequest, SyncGroupRequest, SyncGroupResponse,
};
use bellwether_wire::{ResponseError, StrBytes, Uuid};
use bytes::Bytes;

use super::*;
use crate::driver::{Driver, Steps};
use crate::tests::MemoryLog;

/// The newest request version, as modern clients send it.
const NEWEST: i16 = 9;

#[derive(Clone, Default)]
struct Catalogue {
    topics: BTreeMap<String, (Uuid, i32)>,
    offset: i64,
    /// The configuration of every group.
    configs: BTreeMap<&'static str, i32>,
    /// The number of calls of `names` and of `topic`.
    listed: Cell<usize>,
    looked_up: Cell<usize>,
}

impl Catalogue {
    /// Creates or changes a topic.
    fn put(&mut self, name: &str, id: u128, partitions: i32) {
        self.topics.insert(name.into(), (Uuid::from_u128(id), partitions));
        self.offset += 1;
    }
}

impl Topics for Catalogue {
    fn topic(&self, name: &str) -> Option<(Uuid, i32)> {
        self.looked_up.set(self.looked_up.get() + 1);
        self.topics.get(name).copied()
    }

    fn name(&self, id: Uuid) -> Option<String> {
        self.topics.iter().find(|(_, (i, _))| *i == id).map(|(name, _)| name.clone())
    }

    fn names(&self) -> Vec<String> {
        self.listed.set(self.listed.get() + 1);
        self.topics.keys().cloned().collect()
    }

    fn offset(&self) -> i64 {
        self.offset
    }

    fn group_config(&self, _: &str, name: &str) -> Option<i32> {
        self.configs.get(name).copied()
    }
}

struct World {
    driver: Driver<GroupCoordinator>,
    config: Arc<GroupConfig>,
    topics: Catalogue,
    now: Millis,
    log: MemoryLog,
    version: i16,
}

fn world() -> World {
    world_with(GroupConfig { initial_rebalance_delay_ms: 0, ..GroupConfig::default() })
}

fn world_with(config: GroupConfig) -> World {
    let config = Arc::new(config);
    let mut topics = Catalogue::default();
    topics.put("t", 1, 4);
    topics.put("u", 2, 2);
    let coordinator = GroupCoordinator::new(config.clone(), Rules::all(), TopicPartition::default(), 0);
    let log = MemoryLog { limit: Some(1 << 20), ..MemoryLog::default() };
    let mut world = World { driver: Driver::new(coordinator), config, topics, now: 1_000, log, version: NEWEST };
    world.load();
    world
}

impl World {
    fn coordinator(&mut self) -> Steps<'_, GroupCoordinator, &mut MemoryLog> {
        let at = StepContext { now: self.now, wall: 1_000_000 + self.now as i64, topics: &self.topics };
        self.driver.on(&mut self.log, at)
    }

    fn ask(&mut self, request: GroupRequest) -> Token {
        let caller = Caller {
            client_id: "client".into(),
            client_host: "/127.0.0.1".into(),
            version: self.version,
            fresh: Uuid::from_u128(u128::from(self.driver.last_token() + 1)),
        };
        let is_join = matches!(request, GroupRequest::Join(_));
        let token = self.coordinator().request(&caller, request);
        // A new group's first generation begins in a step of its own.
        if is_join {
            self.pass(0);
        }
        token
    }

    /// Commits the whole log, even if it is held.
    fn replicate(&mut self) {
        self.commit_log(self.log.end());
    }

    fn commit_log(&mut self, high_watermark: i64) {
        self.log.high_watermark = high_watermark;
        self.coordinator().commit(high_watermark);
    }

    /// Advances the clock, and runs every timer that is due on the way.
    fn pass(&mut self, ms: Millis) {
        let until = self.now + ms;
        self.coordinator().run_timers(until);
        self.now = until;
    }

    /// Another node takes over with the contents of the log. If the log is held, it knows of no committed record.
    fn fail_over(&mut self) {
        self.fail_over_with(if self.log.held { 0 } else { self.log.end() });
    }

    /// Like `fail_over`, but the new leader has this high watermark.
    fn fail_over_with(&mut self, high_watermark: i64) {
        let GroupCoordinator { rules, leader_epoch, .. } = self.driver.machine;
        let next = GroupCoordinator::new(self.config.clone(), rules, TopicPartition::default(), leader_epoch + 1);
        self.coordinator().resign(next);
        self.log.high_watermark = high_watermark;
        self.load();
    }

    fn load(&mut self) {
        let (records, end, high_watermark) = (self.log.records.clone(), self.log.end(), self.log.high_watermark);
        self.coordinator().load(&records, end, high_watermark).unwrap();
    }

    fn joined(&self, token: Token) -> JoinGroupResponse {
        match self.driver.response(token) {
            Some(GroupResponse::Join(response)) => response.clone(),
            other => panic!("no JoinGroup response: {other:?}"),
        }
    }

    fn synced(&self, token: Token) -> SyncGroupResponse {
        match self.driver.response(token) {
            Some(GroupResponse::Sync(response)) => response.clone(),
            other => panic!("no SyncGroup response: {other:?}"),
        }
    }

    fn waits(&self, token: Token) -> bool {
        self.driver.response(token).is_none()
    }

    fn join(&mut self, member: &str) -> Token {
        self.ask(GroupRequest::Join(join(member, None)))
    }

    /// A new dynamic member: its first JoinGroup gives it an id, the second waits.
    fn newcomer(&mut self) -> (String, Token) {
        let first = self.join("");
        let first = self.joined(first);
        assert_eq!(error(first.error_code), Some(ResponseError::MemberIdRequired));
        let id = first.member_id.to_string();
        let token = self.join(&id);
        (id, token)
    }

    fn sync(&mut self, member: &str, generation: i32, assignments: &[(&str, &'static [u8])]) -> Token {
        let mut request = SyncGroupRequest::default();
        request.group_id = group_id();
        request.member_id = text(member);
        request.generation_id = generation;
        (request.protocol_type, request.protocol_name) = (Some(text("consumer")), Some(text("range")));
        for (member, assignment) in assignments {
            let mut row = SyncGroupRequestAssignment::default();
            (row.member_id, row.assignment) = (text(member), Bytes::from_static(assignment));
            request.assignments.push(row);
        }
        self.ask(GroupRequest::Sync(request))
    }

    fn heartbeat(&mut self, member: &str, generation: i32) -> Option<ResponseError> {
        let mut request = HeartbeatRequest::default();
        (request.group_id, request.member_id) = (group_id(), text(member));
        request.generation_id = generation;
        let token = self.ask(GroupRequest::Heartbeat(request));
        match self.driver.response(token) {
            Some(GroupResponse::Heartbeat(response)) => error(response.error_code),
            other => panic!("no Heartbeat response: {other:?}"),
        }
    }

    fn leave(&mut self, members: &[(&str, Option<&str>)]) -> LeaveGroupResponse {
        let mut request = LeaveGroupRequest::default();
        request.group_id = group_id();
        for (member, instance) in members {
            let mut row = bellwether_wire::messages::leave_group_request::MemberIdentity::default();
            (row.member_id, row.group_instance_id) = (text(member), instance.map(text));
            request.members.push(row);
        }
        let token = self.ask(GroupRequest::Leave(request));
        match self.driver.response(token) {
            Some(GroupResponse::Leave(response)) => response.clone(),
            other => panic!("no LeaveGroup response: {other:?}"),
        }
    }

    /// Two dynamic members in a stable group: their ids, the leader first, and the generation.
    fn pair(&mut self) -> (String, String, i32) {
        let (a, first) = self.newcomer();
        let one = self.joined(first);
        let s = self.sync(&a, one.generation_id, &[(&a, b"all")]);
        assert_eq!(self.synced(s).error_code, 0);
        let (b, second) = self.newcomer();
        assert!(self.waits(second), "the first member has not rejoined");
        assert_eq!(self.heartbeat(&a, one.generation_id), Some(ResponseError::RebalanceInProgress));
        let first = self.join(&a);
        let (one, two) = (self.joined(first), self.joined(second));
        assert_eq!((one.generation_id, two.generation_id), (2, 2));
        assert_eq!((&*one.leader, &*two.leader), (a.as_str(), a.as_str()));
        let waiting = self.sync(&b, 2, &[]);
        assert!(self.waits(waiting), "the leader has not sent the assignment");
        let leading = self.sync(&a, 2, &[(&a, b"a"), (&b, b"b")]);
        assert_eq!(&*self.synced(leading).assignment, b"a");
        assert_eq!(&*self.synced(waiting).assignment, b"b");
        (a, b, 2)
    }

    fn commit(&mut self, member: &str, epoch: i32, topic: &str, offset: i64) -> Token {
        self.ask(GroupRequest::Commit(commit(member, epoch, topic, 0, offset, "")))
    }

    /// The errors of an OffsetCommit's partitions.
    fn committed(&self, token: Token) -> Vec<Option<ResponseError>> {
        match self.driver.response(token) {
            Some(GroupResponse::Commit(response)) => {
                response.topics.iter().flat_map(|t| &t.partitions).map(|p| error(p.error_code)).collect()
            }
            other => panic!("no OffsetCommit response: {other:?}"),
        }
    }

    /// The committed offset of partition 0, -1 for none.
    fn offset(&mut self, topic: &str) -> i64 {
        let token = self.ask(GroupRequest::Fetch(fetch(Some(topic), None, -1)));
        match self.driver.response(token) {
            Some(GroupResponse::Fetch(response)) => response.topics[0].partitions[0].committed_offset,
            other => panic!("no OffsetFetch response: {other:?}"),
        }
    }

    fn consumer_heartbeat(&mut self, request: ConsumerGroupHeartbeatRequest) -> ConsumerGroupHeartbeatResponse {
        let before = self.version;
        self.version = 1;
        let token = self.ask(GroupRequest::ConsumerHeartbeat(request));
        self.version = before;
        match self.driver.response(token) {
            Some(GroupResponse::ConsumerHeartbeat(response)) => response.clone(),
            other => panic!("no ConsumerGroupHeartbeat response: {other:?}"),
        }
    }

    fn state(&mut self) -> String {
        let token = self.ask(GroupRequest::List { states: vec![], types: vec![] });
        match self.driver.response(token) {
            Some(GroupResponse::List(Ok(groups))) => {
                groups.iter().find(|g| g.group_id == group_id()).map_or("Dead".into(), |g| g.group_state.to_string())
            }
            other => panic!("no ListGroups response: {other:?}"),
        }
    }
}

fn text(value: &str) -> StrBytes {
    StrBytes::from(value.to_string())
}

fn group_id() -> bellwether_wire::messages::GroupId {
    text("g").into()
}

fn error(code: i16) -> Option<ResponseError> {
    ResponseError::try_from_code(code)
}

fn join(member: &str, instance: Option<&str>) -> JoinGroupRequest {
    let mut request = JoinGroupRequest::default();
    request.group_id = group_id();
    (request.member_id, request.group_instance_id) = (text(member), instance.map(text));
    (request.session_timeout_ms, request.rebalance_timeout_ms) = (10_000, 60_000);
    request.protocol_type = text("consumer");
    for name in ["range", "roundrobin"] {
        let mut protocol = JoinGroupRequestProtocol::default();
        // ConsumerProtocolSubscription, version 0: topics ["t"], no user data.
        let subscription: &[u8] = &[0, 0, 0, 0, 0, 1, 0, 1, b't', 255, 255, 255, 255];
        (protocol.name, protocol.metadata) = (text(name), Bytes::from_static(subscription));
        request.protocols.push(protocol);
    }
    request
}

fn commit(member: &str, epoch: i32, topic: &str, partition: i32, offset: i64, metadata: &str) -> OffsetCommitRequest {
    let mut row = OffsetCommitRequestPartition::default();
    (row.partition_index, row.committed_offset) = (partition, offset);
    row.committed_leader_epoch = -1;
    row.committed_metadata = Some(text(metadata));
    let mut topics = OffsetCommitRequestTopic::default();
    (topics.name, topics.partitions) = (text(topic).into(), vec![row]);
    OffsetCommitRequest {
        group_id: group_id(),
        member_id: text(member),
        generation_id_or_member_epoch: epoch,
        retention_time_ms: -1,
        topics: vec![topics],
        ..Default::default()
    }
}

fn fetch(topic: Option<&str>, member: Option<&str>, epoch: i32) -> OffsetFetchRequestGroup {
    let row = |topic| OffsetFetchRequestTopics::default().with_name(text(topic).into()).with_partition_indexes(vec![0]);
    OffsetFetchRequestGroup::default()
        .with_group_id(group_id())
        .with_member_id(member.map(text))
        .with_member_epoch(epoch)
        .with_topics(topic.map(|topic| vec![row(topic)]))
}

/// The assignment of a consumer group's member, by topic number.
fn given(response: &ConsumerGroupHeartbeatResponse) -> Option<BTreeMap<u128, BTreeSet<i32>>> {
    let assignment = response.assignment.as_ref()?;
    let rows = assignment.topic_partitions.iter();
    Some(rows.map(|t| (t.topic_id.as_u128(), t.partitions.iter().copied().collect())).collect())
}

fn owned(assignment: &BTreeMap<u128, BTreeSet<i32>>) -> Vec<TopicPartitions> {
    let row = |(topic, partitions): (&u128, &BTreeSet<i32>)| {
        let mut row = TopicPartitions::default();
        (row.topic_id, row.partitions) = (Uuid::from_u128(*topic), partitions.iter().copied().collect());
        row
    };
    assignment.iter().map(row).collect()
}

fn partitions(assignment: &Assignment) -> usize {
    assignment.values().map(BTreeSet::len).sum()
}

#[test]
fn groups_map_to_the_same_partition_as_in_kafka() {
    // As in Java: Utils.abs("group".hashCode()) % 50, for example.
    assert_eq!(partition_for("", 50), 0);
    assert_eq!(partition_for("g", 50), 103 % 50);
    assert_eq!(partition_for("group", 50), 98629247 % 50);
    // Its hashCode is Integer.MIN_VALUE, which has no positive counterpart.
    assert_eq!(partition_for("polygenelubricants", 50), 0);
    assert_eq!(partition_for("console-consumer-1", 50), java_hash("console-consumer-1").unsigned_abs() as i32 % 50);
}

/// By the definition s[0]·31^(n-1) + … + s[n-1], independent of the implementation.
fn java_hash(text: &str) -> i32 {
    let mut power = 1i32;
    let mut sum = 0i32;
    for unit in text.encode_utf16().collect::<Vec<_>>().into_iter().rev() {
        sum = sum.wrapping_add(power.wrapping_mul(i32::from(unit)));
        power = power.wrapping_mul(31);
    }
    sum
}
