//! Checks what a coordinator does when a member names other topics, or other owned partitions.

use bellwether_model::groups::guards;
use bellwether_model::rules::Rules;
use bellwether_trace::{ErrorCode, Event, GroupSubscribe, Joining, TopicPartition};

use super::super::partition::Reason;
use super::check::{ascending, need, same_error};
use super::state::Group;

/// Checks the coordinator's decision. It may always rebalance, because a subscription has more than the event shows.
pub(super) fn check(group: &Group, e: &GroupSubscribe, rules: Rules) -> Result<(), Reason> {
    let GroupSubscribe { before, after, .. } = e;
    let is_sorted = [before, after].iter().all(|of| ascending(&of.topics) && ascending(&of.owned));
    need(is_sorted && before != after, || "the subscriptions must differ, and be sorted and unique".into())?;
    let member = group.members.get(&e.member);
    let owns_more = after.owned.iter().any(|p| before.owned.binary_search(p).is_err());
    let generation = e.generation.filter(|_| !group.consumer && member.is_some());
    let due = generation.map_or(Ok(()), |known| guards::check_join_claims(rules, group.round(), known, owns_more));
    same_error(due, e.error)?;
    if e.error != ErrorCode::None {
        return need(!e.rebalances, || "a rejected request must not change anything".into());
    }
    let is_due = match member {
        _ if group.consumer => guards::may_subscribe(rules, false).is_err(),
        Some(_) => guards::join_rebalances(rules, true),
        None => guards::return_rebalances(rules, before.topics != after.topics, e.interrupts),
    };
    need(e.rebalances || !is_due, || "the change needs a new assignment".into())
}

/// Checks that the group's next event carries out the decision.
pub(super) fn check_next(e: &GroupSubscribe, next: &Event) -> Result<(), Reason> {
    let done = match next {
        Event::GroupJoin(join) => Some((&join.member, join.joining == Joining::Waits)),
        Event::GroupHeartbeat(beat) if beat.state.is_some() => Some((&beat.member, beat.group_epoch.is_some())),
        _ => None,
    };
    need(done == Some((&e.member, e.rebalances)), || format!("it does not match the `group-subscribe` of {}", e.member))
}

impl Group {
    /// Remembers a change of subscription until the event of its request.
    pub(super) fn note_subscription(&mut self, event: &Event) {
        self.subscribing = match event {
            Event::GroupSubscribe(e) if self.consumer || e.rebalances || !self.members.contains_key(&e.member) => {
                Some(e.clone())
            }
            _ => None,
        };
    }

    /// Whether the current request has a new subscription, without this partition's topic.
    pub(super) fn is_unsubscribed(&self, partition: &TopicPartition) -> bool {
        self.subscribing.as_ref().is_some_and(|e| e.after.topics.binary_search(&partition.topic).is_err())
    }
}
