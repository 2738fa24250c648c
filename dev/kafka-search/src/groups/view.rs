//! The group in Kafka's memory, as `State.java` writes it.

use std::collections::BTreeMap;

use anyhow::bail;
use bellwether_trace::{GroupMember, GroupOffset, Status, TopicId, TopicPartition};
use bytes::{Buf as _, Bytes};

use super::step::Protocol;
use super::topics::Topics;
use crate::fields;

#[derive(Default, Debug)]
pub struct View {
    /// None if there is no group.
    pub protocol: Option<Protocol>,
    /// Kafka's name of its state.
    pub state: String,
    /// The group epoch or the generation.
    pub epoch: i32,
    pub target_epoch: i32,
    /// Classic: the subscribed topics.
    pub topics: Vec<TopicId>,
    pub members: BTreeMap<String, Member>,
    pub offsets: Vec<GroupOffset>,
}

#[derive(Default, Debug)]
pub struct Member {
    pub instance: Option<String>,
    /// Classic: its JoinGroup waits.
    pub is_joining: bool,
    /// Classic: its encoded subscription.
    pub metadata: Bytes,
    /// Only in a consumer group.
    pub progress: Option<GroupMember>,
    /// Its part of the target assignment, or of the leader's.
    pub target: Vec<TopicPartition>,
}

impl View {
    pub fn read(bytes: &mut Bytes, topics: &Topics) -> anyhow::Result<View> {
        let protocol = match fields::text(bytes)?.as_str() {
            "" => None,
            "CLASSIC" => Some(Protocol::Classic),
            "CONSUMER" => Some(Protocol::Consumer),
            "SHARE" => Some(Protocol::Share),
            "STREAMS" => Some(Protocol::Streams),
            other => bail!("a group has the type {other}"),
        };
        let mut view = View { protocol, ..View::default() };
        if let Some(protocol) = protocol {
            (view.state, view.epoch, view.target_epoch) =
                (fields::text(bytes)?, bytes.try_get_i32()?, bytes.try_get_i32()?);
            view.topics = fields::text(bytes)?.split(' ').filter_map(|name| topics.id(name)).collect();
            for _ in 0..bytes.try_get_i32()? {
                view.members.insert(fields::text(bytes)?, member(bytes, protocol, topics)?);
            }
        }
        while bytes.has_remaining() {
            let (name, stored) = (fields::text(bytes)?, TopicId(bytes.try_get_u64()?.into()));
            // Older releases store no topic id in a transaction.
            let topic = topics.id(&name).filter(|_| stored.0 == 0).unwrap_or(stored);
            let partition = TopicPartition { topic, partition: bytes.try_get_i32()? };
            view.offsets.push(GroupOffset { partition, offset: bytes.try_get_i64()? });
        }
        view.topics.sort();
        view.offsets.sort();
        Ok(view)
    }

    pub fn is(&self, protocol: Protocol) -> bool {
        self.protocol == Some(protocol)
    }

    /// The id of the static member.
    pub fn static_member(&self) -> Option<&String> {
        self.members.iter().find(|(_, member)| member.instance.is_some()).map(|(id, _)| id)
    }

    /// The members that the other view lacks.
    pub fn members_without(&self, other: &View) -> Vec<String> {
        self.members.keys().filter(|id| !other.members.contains_key(*id)).cloned().collect()
    }
}

fn member(bytes: &mut Bytes, protocol: Protocol, topics: &Topics) -> anyhow::Result<Member> {
    let mut member = Member { instance: Some(fields::text(bytes)?).filter(|id| !id.is_empty()), ..Member::default() };
    if protocol == Protocol::Classic {
        (member.is_joining, member.target) = (bytes.try_get_u8()? != 0, topics.decode(&fields::bytes(bytes)?)?);
        member.metadata = fields::bytes(bytes)?;
    } else if protocol == Protocol::Consumer {
        let (epoch, previous) = (bytes.try_get_i32()?, bytes.try_get_i32()?);
        let status = match bytes.try_get_u8()? {
            0 => Status::Stable,
            1 => Status::Unrevoked,
            2 => Status::Unreleased,
            other => bail!("a member has the state {other}"),
        };
        let (assigned, revoking, classic) = (partitions(bytes)?, partitions(bytes)?, bytes.try_get_u8()? != 0);
        member.progress = Some(GroupMember { epoch, previous, status, assigned, revoking, classic });
        member.target = partitions(bytes)?;
    }
    Ok(member)
}

fn partitions(bytes: &mut Bytes) -> anyhow::Result<Vec<TopicPartition>> {
    let mut all = Vec::new();
    while let id @ 1.. = bytes.try_get_u64()? {
        all.push(TopicPartition { topic: TopicId(id.into()), partition: bytes.try_get_i32()? });
    }
    all.sort();
    Ok(all)
}
