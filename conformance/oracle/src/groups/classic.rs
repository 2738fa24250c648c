//! Applies the steps of a classic group to the coordinator's memory.

use std::collections::BTreeSet;

use bellwether_model::groups::{Phase, guards};
use bellwether_model::rules::Rules;
use bellwether_trace::{ErrorCode, Event, GroupSync, Joining};

use super::state::Group;

impl Group {
    /// Whether the group would take an assignment from this SyncGroup, if its sender is the leader.
    pub(super) fn awaits(&self, e: &GroupSync, rules: Rules) -> bool {
        let holder = self.holder(&e.member, e.instance.as_deref());
        self.phase == Phase::Completing
            && guards::check_sync(rules, self.round(), holder, e.generation).is_ok()
            && guards::may_store_assignment(rules, self.has_assignment).is_ok()
    }

    /// Applies a step of a classic group. Returns whether it is stored.
    pub(super) fn follow(&mut self, event: &Event) -> bool {
        self.owes_rebalance = None;
        match event {
            Event::GroupJoin(e) => {
                let before = e.replaces.as_ref().and_then(|old| self.members.get(old).cloned());
                if let Some(old) = &e.replaces {
                    self.remove(old);
                }
                self.add(&e.member, e.instance.clone());
                if let Some(member) = self.members.get_mut(&e.member) {
                    member.joined = match e.joining {
                        Joining::Waits => true,
                        Joining::Stored | Joining::Back => before.as_ref().is_some_and(|m| m.joined),
                    };
                    if let Some(before) = before {
                        member.given = before.given;
                    }
                }
                if e.joining == Joining::Waits && self.phase != Phase::Preparing {
                    self.owes_rebalance = Some(e.replaces.is_some());
                }
                e.joining == Joining::Stored
            }
            Event::GroupRebalance(_) => {
                self.phase = Phase::Preparing;
                false
            }
            Event::GroupGeneration(e) => {
                self.epoch = e.generation;
                let stay: BTreeSet<&String> = e.members.iter().collect();
                let gone: Vec<String> = self.members.keys().filter(|m| !stay.contains(m)).cloned().collect();
                gone.iter().for_each(|m| self.remove(m));
                for member in self.members.values_mut() {
                    member.joined = false;
                    member.lost_in_epoch.clear();
                }
                (self.has_assignment, self.latest_generation) = (false, 0);
                self.topics = e.topics.iter().copied().collect();
                self.phase = if e.members.is_empty() { Phase::Empty } else { Phase::Completing };
                e.members.is_empty()
            }
            Event::GroupStable(_) => {
                self.phase = Phase::Stable;
                false
            }
            Event::GroupRemove(e) => {
                e.members.iter().for_each(|m| self.remove(m));
                false
            }
            Event::GroupSync(e) if e.error == ErrorCode::None => {
                self.has_assignment = true;
                true
            }
            _ => false,
        }
    }
}
