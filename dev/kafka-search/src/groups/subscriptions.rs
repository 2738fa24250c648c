//! Compares a classic member's request with the subscriptions in Kafka's memory, for the events.

use std::collections::BTreeMap;

use bellwether_model_tests::scenarios::OFFSETS;
use bellwether_trace::{GroupSubscribe, Target, TopicPartition};
use bellwether_wire::coordinator::Subscription;
use bytes::Bytes;

use super::GROUP;
use super::topics::Topics;
use super::view::{Member, View};

/// The event of a JoinGroup with another subscription than that of the known member, as if it replaced the member.
pub fn change(topics: &Topics, id: &str, known: &Member, sent: &Bytes) -> anyhow::Result<Option<GroupSubscribe>> {
    let (stored, sent) = (Subscription::decode(&known.metadata)?, Subscription::decode(sent)?);
    let mut event = GroupSubscribe::of(OFFSETS, GROUP, id, topics.subscribed(&stored), topics.subscribed(&sent));
    if let Some(event) = &mut event {
        event.generation = Some(sent.generation_id).filter(|generation| *generation > 0);
        event.interrupts = event.before.owned.iter().any(|p| !known.target.contains(p));
    }
    Ok(event)
}

/// Whether an assignment fits the members' topics and owned partitions, as `group.sync-fits` defines that.
pub fn fits(topics: &Topics, group: &View, assignment: &[Target]) -> anyhow::Result<bool> {
    let mut members = BTreeMap::new();
    for (id, member) in &group.members {
        members.insert(id, topics.subscribed(&Subscription::decode(&member.metadata)?));
    }
    let may_have = |owner: &String, p: &TopicPartition| {
        members.iter().all(|(id, of)| if *id == owner { of.topics.contains(&p.topic) } else { !of.owned.contains(p) })
    };
    let is_taken =
        |p| assignment.iter().any(|t| t.partitions.contains(&p)) || members.values().any(|of| of.owned.contains(&p));
    Ok(assignment.iter().all(|target| target.partitions.iter().all(|p| may_have(&target.member, p)))
        && topics.partitions().filter(|p| group.topics.contains(&p.topic)).all(is_taken))
}
