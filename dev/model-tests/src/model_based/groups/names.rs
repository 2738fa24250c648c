//! The names that the model's members and partitions have in traces and requests.

use bellwether_model::groups::{Config, Member, MemberId, PARTITIONS, Set};
use bellwether_trace::{GroupMember, GroupOffset, Subscribed, TopicId, TopicPartition};
use bellwether_wire::Uuid;

pub(super) const GROUP: &str = "g";

/// The client id and the instance id. A classic coordinator begins member ids with one or the other.
pub(super) const CLIENT: &str = "client";

/// The number of a partition that the bounds of these tests do not have, so that no member reads it.
pub(super) const SPARE: u8 = 2;

/// An offset of that partition.
pub(super) const UNREAD: GroupOffset = GroupOffset { partition: partition(SPARE), offset: 1 };

/// The UUID from which a coordinator makes a new member id. As in the model, a client that rejoins gets the same id
/// again, and ids are in the order of the members' numbers.
pub(super) fn fresh(member: MemberId) -> Uuid {
    Uuid::from_u128(member.into())
}

pub(super) fn id(member: MemberId) -> String {
    format!("{CLIENT}-{}", fresh(member))
}

pub(super) fn instance(member: MemberId, config: &Config) -> Option<String> {
    config.is_static(member).then(|| CLIENT.into())
}

/// Each partition of the model is the only one of its topic.
pub(super) const fn partition(p: u8) -> TopicPartition {
    TopicPartition { topic: TopicId(p as u128 + 1), partition: 0 }
}

pub(super) fn topic_id(p: u8) -> Uuid {
    Uuid::from_u128(partition(p).topic.0)
}

pub(super) fn topic(p: u8) -> String {
    format!("t{p}")
}

pub(super) fn partitions(set: Set) -> Vec<TopicPartition> {
    set.iter().map(partition).collect()
}

/// A subscription to all topics but those of `unsubscribed`.
pub(super) fn subscribed(unsubscribed: Set, owned: Set, config: &Config) -> Subscribed {
    let topics = Set::all(config.partitions as usize).minus(unsubscribed).iter().map(|p| partition(p).topic);
    Subscribed { topics: topics.collect(), owned: partitions(owned) }
}

/// A member's part of an assignment, which has the owner of each partition plus 1.
pub(super) fn share(owners: [u8; PARTITIONS], member: MemberId) -> Set {
    (0..).zip(owners).filter(|(_, owner)| *owner == member + 1).map(|(p, _)| p).collect()
}

/// A member of a KIP-848 group.
pub(super) fn traced(member: &Member) -> GroupMember {
    let progress = member.progress();
    GroupMember {
        epoch: progress.epoch,
        previous: progress.previous,
        status: progress.status.into(),
        assigned: partitions(progress.assigned),
        revoking: partitions(progress.revoking),
        classic: false,
    }
}
