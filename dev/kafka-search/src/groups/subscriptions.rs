//! Compares a classic member's request with the subscriptions in Kafka's memory, for the events.

use bellwether_model_tests::scenarios::OFFSETS;
use bellwether_trace::GroupSubscribe;
use bellwether_wire::coordinator::Subscription;
use bytes::Bytes;

use super::GROUP;
use super::topics::Topics;
use super::view::Member;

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
