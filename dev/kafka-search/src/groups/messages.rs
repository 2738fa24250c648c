//! The requests of the search, and what it reads of the responses. Kafka and our core get the same messages.

use std::collections::{BTreeMap, BTreeSet};

use anyhow::{Context as _, bail};
use bellwether_trace::{GroupOffset, Target, TopicPartition};
use bellwether_wire::coordinator::{self, ConsumerAssignment};
use bellwether_wire::messages as m;
use bellwether_wire::{RequestKind, ResponseError, ResponseKind, StrBytes, Uuid};
use bytes::{BufMut as _, Bytes};

use super::GROUP;
use super::step::{Protocol, Subscription};
use super::topics::{Topics, flatten, name};

const SESSION_TIMEOUT_MS: i32 = 30_000;
const REBALANCE_TIMEOUT_MS: i32 = 20_000;

#[derive(Clone, Debug, Default)]
pub struct Sender {
    pub protocol: Protocol,
    pub member: String,
    pub instance: Option<String>,
    /// The member epoch or the generation.
    pub epoch: i32,
    pub subscription: Subscription,
}

#[derive(Clone, Debug)]
pub struct Request {
    pub from: Sender,
    pub body: Body,
}

#[derive(Clone, Debug)]
pub enum Body {
    Join {
        version: i16,
        /// The encoded subscription.
        metadata: Bytes,
    },
    Sync(Vec<Target>),
    ClassicHeartbeat,
    Leave,
    /// The heartbeat of the other three protocols.
    Heartbeat {
        owned: Option<Vec<TopicPartition>>,
    },
    Commit {
        offset: GroupOffset,
        producer: Option<i64>,
    },
    Fetch {
        stable: bool,
        partitions: Vec<TopicPartition>,
    },
    DeleteOffset(TopicPartition),
    DeleteGroup,
}

#[derive(Clone, PartialEq, Debug, Default)]
pub struct Response {
    pub error: Option<ResponseError>,
    pub member: String,
    pub epoch: i32,
    pub leader: String,
    /// For the leader: the subscription of each member.
    pub members: BTreeMap<String, coordinator::Subscription>,
    pub assigned: Option<Vec<TopicPartition>>,
    /// Those without an error.
    pub offsets: Vec<GroupOffset>,
}

/// The UUID from which a coordinator makes a member id in this request.
pub fn fresh(token: usize) -> Uuid {
    Uuid::from_u128((token as u128) << 96 | 0x4000_8000 << 48)
}

fn text<T: From<StrBytes>>(text: &str) -> T {
    StrBytes::from(text.to_owned()).into()
}

/// Adds an empty row to a message.
fn row<T: Default>(rows: &mut Vec<T>) -> &mut T {
    let index = rows.len();
    rows.push(T::default());
    &mut rows[index]
}

fn by_topic(partitions: &[TopicPartition]) -> impl Iterator<Item = (TopicPartition, Vec<i32>)> {
    partitions.chunk_by(|a, b| a.topic == b.topic).map(|of| (of[0], of.iter().map(|p| p.partition).collect()))
}

impl Sender {
    /// A ConsumerProtocolSubscription without user data: version 0, or version 2 with partitions and the generation.
    pub fn metadata(&self, owned: Option<&[TopicPartition]>) -> Bytes {
        let string = |name: &'static str| [0, name.len() as u8].into_iter().chain(name.bytes());
        let mut bytes = vec![0, if owned.is_some() { 2 } else { 0 }];
        bytes.put_u32(self.subscription.topics().len() as u32);
        bytes.extend(self.subscription.topics().iter().copied().flat_map(string));
        bytes.put_i32(-1);
        if let Some(owned) = owned {
            bytes.put_u32(by_topic(owned).count() as u32);
            for (first, partitions) in by_topic(owned) {
                bytes.extend(string(name(first.topic)));
                bytes.put_u32(partitions.len() as u32);
                bytes.extend(partitions.into_iter().flat_map(i32::to_be_bytes));
            }
            bytes.put_i32(if self.epoch > 0 { self.epoch } else { -1 });
        }
        bytes.into()
    }
}

impl Request {
    pub fn of_operator(body: Body) -> Request {
        Request { from: Sender { epoch: -1, ..Sender::default() }, body }
    }

    /// The message and its version.
    pub fn encode(&self) -> anyhow::Result<(i16, RequestKind)> {
        let Sender { protocol, epoch, subscription, .. } = self.from;
        let (group, member, instance) = (text(GROUP), text(&self.from.member), self.from.instance.as_deref().map(text));
        let names = || subscription.topics().iter().map(|name| text(name)).collect();
        Ok(match &self.body {
            Body::Join { version, metadata } => {
                let mut r = m::JoinGroupRequest::default().with_protocol_type(text("consumer"));
                (r.group_id, r.member_id, r.group_instance_id) = (group, member, instance);
                (r.session_timeout_ms, r.rebalance_timeout_ms) = (SESSION_TIMEOUT_MS, REBALANCE_TIMEOUT_MS);
                let assignor = row(&mut r.protocols);
                (assignor.name, assignor.metadata) = (text("range"), metadata.clone());
                (*version, RequestKind::JoinGroup(r))
            }
            Body::Sync(targets) => {
                let mut r = m::SyncGroupRequest::default();
                (r.group_id, r.member_id, r.group_instance_id, r.generation_id) = (group, member, instance, epoch);
                for target in targets {
                    let rows =
                        by_topic(&target.partitions).map(|(p, all)| (name(p.topic).into(), BTreeSet::from_iter(all)));
                    let given = ConsumerAssignment { partitions: rows.collect(), user_data: Bytes::new() };
                    let share = row(&mut r.assignments);
                    (share.member_id, share.assignment) = (text(&target.member), given.encode(&Bytes::new())?);
                }
                (4, RequestKind::SyncGroup(r))
            }
            Body::ClassicHeartbeat => {
                let mut r = m::HeartbeatRequest::default();
                (r.group_id, r.member_id, r.group_instance_id, r.generation_id) = (group, member, instance, epoch);
                (4, RequestKind::Heartbeat(r))
            }
            Body::Leave => {
                let mut r = m::LeaveGroupRequest::default().with_group_id(group);
                let leaving = row(&mut r.members);
                (leaving.member_id, leaving.group_instance_id) = (member, instance);
                (5, RequestKind::LeaveGroup(r))
            }
            Body::Heartbeat { .. } if protocol == Protocol::Share => {
                let mut r = m::ShareGroupHeartbeatRequest::default();
                (r.group_id, r.member_id, r.member_epoch, r.subscribed_topic_names) =
                    (group, member, epoch, Some(names()));
                (1, RequestKind::ShareGroupHeartbeat(r))
            }
            Body::Heartbeat { owned } => {
                let mut r = m::ConsumerGroupHeartbeatRequest::default().with_rebalance_timeout_ms(REBALANCE_TIMEOUT_MS);
                (r.group_id, r.member_id, r.instance_id, r.member_epoch) = (group, member, instance, epoch);
                let (names, pattern) =
                    if subscription == Subscription::Pattern { (vec![], "t|u") } else { (names(), "") };
                (r.subscribed_topic_names, r.subscribed_topic_regex) = (Some(names), Some(text(pattern)));
                if let Some(owned) = owned {
                    let rows = r.topic_partitions.insert(Vec::new());
                    for (first, partitions) in by_topic(owned) {
                        let topic = row(rows);
                        (topic.topic_id, topic.partitions) = (Uuid::from_u128(first.topic.0), partitions);
                    }
                }
                (1, RequestKind::ConsumerGroupHeartbeat(r))
            }
            Body::Commit { offset, producer: None } => {
                let mut r = m::OffsetCommitRequest::default().with_generation_id_or_member_epoch(epoch);
                (r.group_id, r.member_id, r.group_instance_id) = (group, member, instance);
                let topic = row(&mut r.topics);
                topic.name = text(name(offset.partition.topic));
                let partition = row(&mut topic.partitions);
                (partition.partition_index, partition.committed_offset) = (offset.partition.partition, offset.offset);
                (9, RequestKind::OffsetCommit(r))
            }
            Body::Commit { offset, producer: Some(producer) } => {
                let mut r = m::TxnOffsetCommitRequest::default().with_producer_id((*producer).into());
                (r.group_id, r.member_id, r.group_instance_id, r.generation_id) = (group, member, instance, epoch);
                let topic = row(&mut r.topics);
                topic.name = text(name(offset.partition.topic));
                let partition = row(&mut topic.partitions);
                (partition.partition_index, partition.committed_offset) = (offset.partition.partition, offset.offset);
                (4, RequestKind::TxnOffsetCommit(r))
            }
            Body::Fetch { stable, partitions } => {
                let mut r = m::OffsetFetchRequest::default().with_require_stable(*stable);
                let asked = row(&mut r.groups);
                asked.group_id = group;
                if protocol != Protocol::Classic {
                    (asked.member_id, asked.member_epoch) = (Some(member), epoch);
                }
                for (first, partitions) in by_topic(partitions) {
                    let topic = row(asked.topics.get_or_insert_default());
                    (topic.name, topic.partition_indexes) = (text(name(first.topic)), partitions);
                }
                (9, RequestKind::OffsetFetch(r))
            }
            Body::DeleteOffset(partition) => {
                let mut r = m::OffsetDeleteRequest::default().with_group_id(group);
                let topic = row(&mut r.topics);
                topic.name = text(name(partition.topic));
                row(&mut topic.partitions).partition_index = partition.partition;
                (0, RequestKind::OffsetDelete(r))
            }
            Body::DeleteGroup => {
                (2, RequestKind::DeleteGroups(m::DeleteGroupsRequest::default().with_groups_names(vec![group])))
            }
        })
    }
}

impl Response {
    pub fn read(message: ResponseKind, request: &Request, topics: &Topics) -> anyhow::Result<Response> {
        let mut read = Response::default();
        let code = match message {
            ResponseKind::JoinGroup(r) => {
                (read.member, read.epoch, read.leader) =
                    (r.member_id.to_string(), r.generation_id, r.leader.to_string());
                for member in r.members.iter().filter(|_| !r.skip_assignment) {
                    read.members
                        .insert(member.member_id.to_string(), coordinator::Subscription::decode(&member.metadata)?);
                }
                Some(r.error_code)
            }
            ResponseKind::SyncGroup(r) => {
                read.assigned = Some(topics.decode(&r.assignment)?);
                Some(r.error_code)
            }
            ResponseKind::ConsumerGroupHeartbeat(r) => {
                read.epoch = r.member_epoch;
                read.assigned =
                    r.assignment.map(|a| flatten(a.topic_partitions.iter().map(|t| (t.topic_id, &t.partitions))));
                Some(r.error_code)
            }
            ResponseKind::ShareGroupHeartbeat(r) => {
                read.epoch = r.member_epoch;
                Some(r.error_code)
            }
            ResponseKind::OffsetFetch(r) => {
                let Body::Fetch { partitions, .. } = &request.body else { bail!("{request:?} asks for no offsets") };
                let rows = r.groups.iter().flat_map(|g| &g.topics).flat_map(|t| &t.partitions);
                let shown = rows.zip(partitions).filter(|(row, _)| row.error_code == 0);
                read.offsets =
                    shown.map(|(row, &partition)| GroupOffset { partition, offset: row.committed_offset }).collect();
                r.groups.first().map(|g| g.error_code)
            }
            ResponseKind::Heartbeat(r) => Some(r.error_code),
            ResponseKind::LeaveGroup(r) => Some(r.members.first().map_or(r.error_code, |m| m.error_code)),
            ResponseKind::OffsetCommit(r) => r.topics.iter().flat_map(|t| &t.partitions).map(|p| p.error_code).next(),
            ResponseKind::TxnOffsetCommit(r) => {
                r.topics.iter().flat_map(|t| &t.partitions).map(|p| p.error_code).next()
            }
            ResponseKind::OffsetDelete(r) => {
                Some(r.topics.iter().flat_map(|t| &t.partitions).next().map_or(r.error_code, |p| p.error_code))
            }
            ResponseKind::DeleteGroups(r) => r.results.first().map(|g| g.error_code),
            _ => None,
        };
        let error = ResponseError::try_from_code(code.with_context(|| format!("{request:?} has no result"))?);
        Ok(match error {
            None => read,
            Some(ResponseError::MemberIdRequired) => Response { error, member: read.member, ..Response::default() },
            Some(_) => Response { error, ..Response::default() },
        })
    }

    /// Whether the coordinator could not finish the request, so that the client may repeat it.
    pub fn is_retriable(&self) -> bool {
        self.error.is_some_and(|error| error.is_retriable())
    }
}
