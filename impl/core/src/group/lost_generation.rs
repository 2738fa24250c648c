//! Removes the classic members that could take a generation for one that a failover has lost.
//!
//! A generation is stored only with its assignment, so a new coordinator may use a number again. It never uses a member
//! id again. A removed client returns with a new id, which no lost generation has had.
//!
//! deviation[broker.lost-generation]

use std::collections::{BTreeMap, BTreeSet};

use bellwether_trace::Rule;
use bellwether_wire::coordinator::{ConsumerAssignment, Partitions};
use bellwether_wire::messages::SyncGroupRequest;

use super::classic::{CONSUMER, ClassicGroup};
use super::subscription::decode;
use super::{Group, GroupCoordinator, GroupEffect, StepContext};

impl GroupCoordinator {
    /// Notes the generations and the member ids that are from the log.
    pub(super) fn mark_loaded(&mut self) {
        for group in self.groups.values_mut() {
            let Group::Classic(group) = group else { continue };
            group.loaded_generation = Some(group.generation);
            group.members.values_mut().for_each(|member| member.is_loaded = true);
        }
    }

    /// Before the first generation after a failover begins, removes the static members that only the log tells of.
    pub(super) fn drop_absent_after_failover(&mut self, id: &str, fx: &mut Vec<GroupEffect>) {
        let begins_first = |g: &&ClassicGroup| g.loaded_generation == Some(g.generation) && g.joining() > 0;
        let Some(group) = self.classic(id).filter(begins_first) else { return };
        let absent = group.members.values().filter(|m| m.instance.is_some() && m.joining.is_none());
        let dropped = absent.filter(|m| !self.rules.holds(Rule::GroupFailoverDropsAbsent, !m.is_loaded));
        for member in Vec::from_iter(dropped.map(|m| m.id.clone())) {
            self.drop_member(id, &member, fx);
        }
    }

    /// Removes the sender of an unfit assignment, if its id is from the log. Returns whether it did.
    pub(super) fn drop_loaded_leader(
        &mut self,
        at: &StepContext<'_>,
        id: &str,
        leader: &str,
        fx: &mut Vec<GroupEffect>,
    ) -> bool {
        let is_loaded = self.classic(id).and_then(|group| group.members.get(leader)).is_some_and(|m| m.is_loaded);
        if self.rules.holds(Rule::GroupSyncFits, !is_loaded) {
            return false;
        }
        self.drop_member(id, leader, fx);
        self.prepare_rebalance(at, id, fx);
        true
    }
}

impl ClassicGroup {
    /// Whether this is a loaded group of consumers, and the assignment contradicts their topics or owned partitions.
    pub(super) fn is_unfit(&self, at: &StepContext<'_>, request: &SyncGroupRequest) -> bool {
        self.loaded_generation.is_some()
            && self.protocol_type.as_deref() == Some(CONSUMER)
            && self.fits(at, request) == Some(false)
    }

    /// None if a subscription or a share cannot be decoded.
    fn fits(&self, at: &StepContext<'_>, request: &SyncGroupRequest) -> Option<bool> {
        let (mut subscriptions, mut shares) = (BTreeMap::new(), BTreeMap::new());
        for (id, member) in &self.members {
            subscriptions.insert(id.as_str(), decode(&member.metadata(self.protocol.as_deref()?))?);
        }
        for given in &request.assignments {
            shares.insert(given.member_id.as_str(), ConsumerAssignment::decode(&given.assignment).ok()?.partitions);
        }
        let mut owners: BTreeMap<_, Vec<&str>> = BTreeMap::new();
        for (id, subscription) in &subscriptions {
            each(&subscription.owned).for_each(|partition| owners.entry(partition).or_default().push(id));
        }
        let may_have = |id: &str, partition @ (topic, _): (&String, i32)| {
            subscriptions.get(id).is_none_or(|subscription| subscription.topics.contains(topic))
                && owners.get(&partition).is_none_or(|owners| *owners == [id])
        };
        let taken = BTreeSet::from_iter(shares.values().flat_map(each).chain(owners.keys().copied()));
        let is_read = |topic: &String| {
            at.topics.topic(topic).is_none_or(|(_, count)| (0..count).all(|p| taken.contains(&(topic, p))))
        };
        let is_allowed = shares.iter().all(|(id, share)| each(share).all(|partition| may_have(id, partition)));
        Some(is_allowed && self.subscribed.as_ref()?.iter().all(is_read))
    }
}

fn each(partitions: &Partitions) -> impl Iterator<Item = (&String, i32)> {
    partitions.iter().flat_map(|(topic, numbers)| numbers.iter().map(move |number| (topic, *number)))
}
