//! Stores the number of a classic group's new generation, and then tells the members.
//!
//! A failover goes back to the last generation whose assignment is stored. If the next coordinator used a later number
//! again, it could take a late SyncGroup of the lost generation for a current one. So the coordinator first appends the
//! group's last record again, with the new number added. A successor loads the same group as on Kafka, but skips the
//! number (`group.store-generation`).
//!
//! deviation[broker.lost-generation]

use bellwether_trace::{Event, GroupJoined, Rule};
use bellwether_wire::ResponseError;
use bellwether_wire::coordinator::{GroupMetadataValue, GroupRecord};
use bellwether_wire::messages::JoinGroupResponse;

use super::classic::{ClassicGroup, ClassicState, Waiter};
use super::join::KNOWS_MEMBER_IDS;
use super::timers::Timer;
use super::{Continuation, Group, GroupCoordinator, GroupEffect, GroupResponse, StepContext, millis};
use crate::Millis;
use crate::host::coordinator_error;

/// A generation whose members wait for their JoinGroup responses.
#[derive(Debug)]
pub(super) struct NewGeneration {
    group: String,
    number: i32,
    pub(super) joins: Vec<PendingJoin>,
}

#[derive(Debug)]
pub(super) struct PendingJoin {
    waiter: Waiter,
    response: JoinGroupResponse,
    /// Only this response tells the client its member id, and it has no instance id by which to find the member again.
    is_anonymous: bool,
}

impl NewGeneration {
    /// Responds to all JoinGroup requests with this error.
    pub(super) fn refuse(self, error: ResponseError, fx: &mut Vec<GroupEffect>) {
        for join in self.joins {
            let member_id = if join.is_anonymous { "" } else { join.response.member_id.as_str() };
            join.waiter.not_joined(member_id, error, fx);
        }
    }
}

impl ClassicGroup {
    /// Takes the waiting JoinGroup requests, once the next generation has begun.
    fn take_joins(&mut self) -> Vec<PendingJoin> {
        let mut joins = Vec::new();
        for id in Vec::from_iter(self.members.keys().cloned()) {
            let response = self.joined(&id, self.is_leader(&id));
            let Some(member) = self.members.get_mut(&id) else { continue };
            let is_new = std::mem::take(&mut member.is_new);
            let Some(waiter) = member.joining.take() else { continue };
            let is_anonymous = is_new && member.instance.is_none() && waiter.version < KNOWS_MEMBER_IDS;
            joins.push(PendingJoin { waiter, response, is_anonymous });
        }
        joins
    }

    /// The group's last record, with the number of the current generation.
    fn numbered_record(&self, id: &str) -> GroupRecord {
        // A group that began with offset commits has no record yet.
        let empty = || GroupMetadataValue { current_state_timestamp: self.since.unwrap_or(-1), ..Default::default() };
        let last = self.stored.as_deref().cloned().unwrap_or_else(empty);
        let value = GroupMetadataValue { latest_generation: Some(self.generation), ..last };
        GroupRecord::GroupMetadata { group: id.to_owned(), value: Some(value) }
    }
}

impl GroupCoordinator {
    /// Appends the number of the generation that has just begun. The members get their responses after the commit.
    pub(super) fn store_generation(&mut self, at: &StepContext<'_>, id: &str, fx: &mut Vec<GroupEffect>) {
        let Some(Group::Classic(group)) = self.groups.get_mut(id) else { return };
        let generation = NewGeneration { group: id.to_owned(), number: group.generation, joins: group.take_joins() };
        group.pending_sync.extend(group.members.keys().cloned());
        for member in group.members.values() {
            self.timers.set(Timer::session(id, &member.id), at.now + millis(member.session_timeout));
        }
        let record = group.numbered_record(id);
        // The time for which a member waits for the coordinator must not count against that member.
        self.start_timers(&generation, at.now + self.config.offsets_commit_timeout_ms);
        if self.rules.on(Rule::GroupStoreGeneration) {
            self.write(at, vec![record], false, Continuation::Generation(generation), fx);
        } else {
            self.generation_stored(at, generation, self.commits.end(), fx);
        }
    }

    /// Tells the members their generation, whose number is committed. If another rebalance has begun meanwhile, they
    /// learn that from their next request.
    pub(super) fn generation_stored(
        &mut self,
        at: &StepContext<'_>,
        generation: NewGeneration,
        end: i64,
        fx: &mut Vec<GroupEffect>,
    ) {
        self.start_timers(&generation, at.now);
        self.trace(
            Event::GroupJoined(GroupJoined {
                tp: self.tp,
                group: generation.group,
                generation: generation.number,
                end,
            }),
            fx,
        );
        generation.joins.into_iter().for_each(|join| join.waiter.joined(join.response, fx));
    }

    /// The number could not be stored, so the members must join again.
    pub(super) fn generation_not_stored(
        &mut self,
        at: &StepContext<'_>,
        generation: NewGeneration,
        error: ResponseError,
        fx: &mut Vec<GroupEffect>,
    ) {
        self.start_timers(&generation, at.now);
        let id = generation.group.clone();
        let is_current = |g: &ClassicGroup| g.generation == generation.number && g.state != ClassicState::Stable;
        if self.classic(&id).is_some_and(is_current) {
            // These clients return as new members, so the next rebalance must not wait for their old ids.
            for join in generation.joins.iter().filter(|join| join.is_anonymous) {
                self.drop_member(&id, &join.response.member_id, fx);
            }
            self.rebalance_or_complete(at, &id, fx);
        }
        generation.refuse(coordinator_error(error), fx);
    }

    /// Responds to a JoinGroup that repeats the member's last one.
    pub(super) fn repeat_generation(
        &mut self,
        at: &StepContext<'_>,
        id: &str,
        member_id: &str,
        waiter: Waiter,
        fx: &mut Vec<GroupEffect>,
    ) {
        let Some(group) = self.classic(id) else { return };
        let response = group.joined(member_id, group.is_leader(member_id));
        // The number of a stable group was committed before its assignment.
        if group.state == ClassicState::Stable || !self.rules.on(Rule::GroupStoreGeneration) {
            return waiter.joined(response, fx);
        }
        self.write(at, Vec::new(), false, Continuation::Reply(waiter.token, GroupResponse::Join(response)), fx);
    }

    /// Starts the sessions of the members that have joined, and the wait for their SyncGroup requests, at this time.
    fn start_timers(&mut self, generation: &NewGeneration, from: Millis) {
        let id = &generation.group;
        let Some(Group::Classic(group)) = self.groups.get(id) else { return };
        for member in generation.joins.iter().filter_map(|join| group.members.get(&*join.response.member_id)) {
            self.timers.set(Timer::session(id, &member.id), from + millis(member.session_timeout));
        }
        if group.generation == generation.number && !group.pending_sync.is_empty() {
            self.timers.set_for(Timer::Sync { group: id.clone() }, from + group.rebalance_timeout(), group.generation);
        }
    }
}
