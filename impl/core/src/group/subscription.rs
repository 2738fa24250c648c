//! Compares a consumer's JoinGroup with its last one: its topics, and the partitions that it keeps (KIP-429).
//!
//! deviation[broker.static-changes]

use std::collections::BTreeSet;

use bellwether_trace::{GroupSubscribe, Rule, Subscribed, TopicId, TopicPartition};
use bellwether_wire::coordinator::{ConsumerAssignment, Subscription};
use bellwether_wire::messages::JoinGroupRequest;
use bytes::Bytes;

use super::classic::{CONSUMER, ClassicGroup, ClassicMember};
use super::messages::StepContext;
use super::migrate::by_id;
use super::trace::partitions;
use crate::Rules;

/// A member's last subscription, and the one in its request.
pub(super) struct Subscriptions {
    before: Subscription,
    after: Subscription,
}

impl Subscriptions {
    /// None unless both can be decoded.
    pub(super) fn of(group: &ClassicGroup, member: &ClassicMember, request: &JoinGroupRequest) -> Option<Self> {
        if group.protocol_type.as_deref() != Some(CONSUMER) {
            return None;
        }
        let name = group.protocol.as_deref().or(member.protocols.first().map(|(name, _)| name.as_str()))?;
        let sent = request.protocols.iter().find(|protocol| protocol.name.as_str() == name)?;
        Some(Subscriptions { before: decode(&member.metadata(name))?, after: decode(&sent.metadata)? })
    }

    /// Unlike the event, this covers topics that do not exist yet.
    pub(super) fn differ_in_topics(&self) -> bool {
        self.before.topics != self.after.topics
    }

    /// The event, if they differ.
    pub(super) fn event(
        &self,
        at: &StepContext<'_>,
        tp: TopicPartition,
        id: &str,
        group: &ClassicGroup,
        member_id: &str,
    ) -> Option<GroupSubscribe> {
        let traced = |of: &Subscription| {
            let mut owned = partitions(&by_id(at, &of.owned));
            owned.retain(|p| p.partition >= 0);
            Subscribed { topics: topic_ids(at, &of.topics), owned }
        };
        let mut event = GroupSubscribe::of(tp, id, member_id, traced(&self.before), traced(&self.after))?;
        event.generation = Some(self.after.generation_id).filter(|known| *known > 0 && !group.is_downgraded);
        Some(event)
    }
}

/// Some clients encode only the topics correctly.
fn decode(metadata: &Bytes) -> Option<Subscription> {
    let only_topics = |_| Subscription::topics(metadata).map(|topics| Subscription { topics, ..Default::default() });
    Subscription::decode(metadata).or_else(only_topics).ok()
}

/// The ids of those topics that exist, ascending.
pub(super) fn topic_ids(at: &StepContext<'_>, names: &BTreeSet<String>) -> Vec<TopicId> {
    let mut ids = Vec::from_iter(names.iter().filter_map(|name| Some(TopicId(at.topics.topic(name)?.0.as_u128()))));
    ids.sort_unstable();
    ids
}

/// Whether a member comes back with partitions that a generation without it may have given to others. A dynamic member
/// misses a generation if a late copy of an earlier JoinGroup has counted as its rejoin.
pub(super) fn is_outdated(change: &GroupSubscribe, generation: i32, rules: Rules) -> bool {
    let is_current = change.generation.is_none_or(|known| known >= generation);
    !rules.holds(Rule::GroupMissedGeneration, is_current || includes(&change.before.owned, &change.after.owned))
}

/// Whether the member's assignment has taken away partitions that it owned when it joined.
pub(super) fn was_revoking(at: &StepContext<'_>, member: &ClassicMember, change: &GroupSubscribe) -> bool {
    let assignment = ConsumerAssignment::decode(&member.assignment);
    assignment.is_ok_and(|given| !includes(&partitions(&by_id(at, &given.partitions)), &change.before.owned))
}

fn includes(sorted: &[TopicPartition], some: &[TopicPartition]) -> bool {
    some.iter().all(|partition| sorted.binary_search(partition).is_ok())
}
