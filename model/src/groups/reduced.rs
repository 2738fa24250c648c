//! The reduction: epochs lose their numbers, and a state is skipped if it was reached before with fewer faults.
//!
//! The search takes the model's own steps. `specs/decisions/0015-reduction.md` has the argument. It needs
//! all rules and a bound without `deposed`, and a change to the model must keep these facts true:
//!
//! - **Budgets** only allow steps, and recovery needs none.
//! - **A failover** of a KIP-848 group without uncommitted batches changes nothing. What a client does while the
//!   coordinator loads, it can also do before the failover or after the loading.
//! - **With KIP-848,** a member's epochs are compared only with 0, with each other and with the target epoch. Its next
//!   epoch is above all that it has had, unless it is static. Once the group epoch has risen, no step reads the old target.
//! - **Generations** are only compared with the current one, which falls only in a failover. A client that
//!   is joining and has no partitions does not use its generation.
//! - **Older versions of the group** are read only by a failover, by OffsetFetch, and for a classic assignment.
//! - **The author of an offset** is read only by a commit of a lower offset, and no client commits offset 0.
//! - **A late request** that is refused for its epoch changes nothing. Only a static KIP-848 member can get back an
//!   epoch that it has left.

use bellwether_trace::Invariant;
use stateright::Model;

use super::action::Action;
use super::model::Groups;
use super::properties::holds;
use super::state::{
    Group, Member, MemberId, PARTITIONS, ReplyKind, Request, RequestKind, Set, Stage, State, Status, Used,
};
use super::step::refuses;
use crate::choice::{Spent, left, spent};
use crate::engine::{Explore, Pace, Reduction};
use crate::nibbles::Ranks;
use crate::rules::Rules;

impl Reduction<State, Action> for Groups {
    fn choices(&self, _: Pace, state: &State, out: &mut Vec<Action>) {
        self.actions(state, out);
    }

    fn move_into(&self, pace: Pace, state: &State, action: Action, next: &mut State, _: &mut [u64]) -> bool {
        let is_needless = match action {
            Action::Load => false,
            Action::Failover { .. } => self.config.consumer && state.appended == 0,
            // A shortest path can end before the coordinator has loaded, so the second search keeps these steps.
            _ => !state.loaded && pace == Pace::Leaps,
        };
        if is_needless || !self.step_into(state, action, next) {
            return false;
        }
        for member in self.config.ids() {
            // The model reaches the result one step sooner, on the path where the request is never sent.
            if self.is_too_late(next, member) {
                next.clients[usize::from(member)].late = Request::default();
                next.used.late -= 1;
            }
        }
        true
    }

    fn identify(&self, state: &State, out: &mut Vec<u8>) {
        // These invariants read what is forgotten, so a state that breaks one is kept whole.
        let config = &self.config;
        if !holds(Invariant::EpochCommitted, state, config)
            || !holds(Invariant::StableGroupValid, state, config)
            || config.consumer && !holds(Invariant::PartitionEpochValid, state, config)
        {
            return self.pack(state, out);
        }
        let kept = &mut State { loaded: true, used: Used::default(), ..*state };
        each_version(kept, config.consumer, |group| {
            group.offsets.iter_mut().filter(|o| o.offset <= 1).for_each(|o| (o.by, o.epoch) = (0, 0));
        });
        if !config.consumer {
            count_generations_from(self.lasting(state).epoch, kept);
        }
        if !self.may_fail_over(state) {
            self.forget_older_versions(kept);
        }
        if config.consumer {
            self.rank_epochs(kept);
        }
        self.symmetric(kept, out);
    }

    fn spent(&self, state: &State) -> u32 {
        self.budgets(state.used, state.loaded).unwrap_or_default().bits
    }

    fn most_spent(&self) -> u32 {
        self.budgets(Used::default(), true).unwrap_or_default().most
    }

    fn has_leaps(&self) -> bool {
        self.bound.failovers > 0
    }
}

impl Groups {
    pub(super) fn is_reducible(&self) -> bool {
        self.config.rules == Rules::ALL && self.bound.deposed == 0 && self.budgets(Used::default(), true).is_some()
    }

    fn budgets(&self, used: Used, loaded: bool) -> Option<Spent> {
        let Used {
            joins,
            leaves,
            crashes,
            expiries,
            timeouts,
            failovers,
            lost,
            late,
            retention,
            subscriptions,
            deposed: _,
        } = used;
        let bound = &self.bound;
        spent([
            (joins, bound.joins),
            (leaves, bound.leaves),
            (crashes, bound.crashes),
            (expiries, bound.expiries),
            (timeouts, bound.timeouts),
            (failovers, bound.failovers),
            (lost, bound.lost),
            (late, bound.late),
            (retention, bound.retention),
            (subscriptions, bound.subscriptions),
            // A coordinator that is loading can do nothing that it cannot do afterwards.
            (u8::from(!loaded), 1),
        ])
    }

    fn may_fail_over(&self, state: &State) -> bool {
        left(state.used.failovers, self.bound.failovers)
    }

    /// The newest version of the group that no failover can undo.
    fn lasting<'a>(&self, state: &'a State) -> &'a Group {
        if self.may_fail_over(state) { &state.committed } else { &state.group }
    }

    /// Whether a client has a late request that will be refused whenever it arrives.
    fn is_too_late(&self, state: &State, member: MemberId) -> bool {
        let (late, group) = (state.client(member).late, self.lasting(state));
        match late.kind {
            RequestKind::Nothing => false,
            _ if self.config.consumer => !self.config.is_static(member) && refuses(group, member, late, &self.config),
            _ => late.epoch < group.epoch,
        }
    }

    /// Keeps only what OffsetFetch reads, and the assignments that classic members wait for.
    fn forget_older_versions(&self, state: &mut State) {
        let count = usize::from(state.appended) + usize::from(!self.config.consumer);
        let pending = state.pending.iter_mut().map(|batch| (&mut batch.group, batch.assigns));
        for (group, _) in
            [(&mut state.committed, false)].into_iter().chain(pending).take(count).filter(|(_, assigns)| !assigns)
        {
            let Group { members, offsets, .. } = std::mem::take(group);
            group.offsets.iter_mut().zip(offsets).for_each(|(kept, old)| kept.offset = old.offset);
            if self.config.consumer && self.config.records > 0 {
                group.members = members.map(|Member { present, epoch, away, .. }| Member {
                    present,
                    epoch,
                    away,
                    ..Member::default()
                });
            }
        }
    }

    /// KIP-848: replaces each epoch by its rank among the epochs of the same member.
    fn rank_epochs(&self, state: &mut State) {
        // Static members take each other's place in the current target epoch, so they and the targets share their ranks.
        let mut shared = Ranks::default();
        each_version(state, true, |group| {
            if group.epoch > group.target_epoch {
                (group.target_epoch, group.target) = (0, [0; PARTITIONS]);
            }
            shared.add(group.target_epoch);
        });
        (0..self.config.instances as u8).for_each(|member| each_epoch(state, member, |epoch| shared.add(*epoch)));
        for member in self.config.ids() {
            let mut ranks = if self.config.is_static(member) { shared } else { Ranks::default() };
            each_epoch(state, member, |epoch| ranks.add(*epoch));
            let client = *state.client(member);
            let may_send = |epoch| {
                client.epoch == epoch
                    || (client.reply.said, client.reply.epoch) == (ReplyKind::Heartbeat, epoch)
                    || (client.late.kind, client.late.epoch) == (RequestKind::Heartbeat, epoch)
            };
            each_version(state, true, |group| {
                let known = &mut group.members[usize::from(member)];
                // A waiting member's heartbeat appends a batch, unless its two epochs are equal.
                let is_read = if known.previous == known.epoch {
                    known.status == Status::Unreleased
                } else {
                    may_send(known.previous)
                };
                known.previous = if is_read { ranks.of(known.previous) } else { 0 };
                if self.config.records > 0 {
                    known.since = known.since.map(|since| ranks.of(since));
                }
                // KIP-848 has no other use for this flag.
                known.synced = known.epoch == group.target_epoch;
            });
            each_epoch(state, member, |epoch| *epoch = ranks.of(*epoch));
        }
        each_version(state, true, |group| {
            let target_epoch =
                if self.config.instances > 0 { shared.of(group.target_epoch) } else { group.target_epoch.min(1) };
            (group.epoch, group.target_epoch) = (0, target_epoch);
            group.partition_epoch = group.partition_epoch.map(|epoch| epoch.min(1));
        });
    }
}

/// Visits the versions of the group. With KIP-848, the one in memory is only a copy.
#[inline(always)]
fn each_version(state: &mut State, consumer: bool, mut visit: impl FnMut(&mut Group)) {
    for nth in consumer.into()..2 + usize::from(state.appended) {
        visit(match nth {
            0 => &mut state.group,
            1 => &mut state.committed,
            _ => &mut state.pending[nth - 2].group,
        });
    }
}

/// KIP-848: visits the epochs that a member has, can send, or has committed with.
#[inline(always)]
fn each_epoch(state: &mut State, member: MemberId, mut visit: impl FnMut(&mut u8)) {
    let client = &mut state.clients[usize::from(member)];
    visit(&mut client.epoch);
    visit(&mut client.late.epoch);
    if client.reply.said == ReplyKind::Heartbeat {
        visit(&mut client.reply.epoch);
    }
    each_version(state, true, |group| {
        visit(&mut group.members[usize::from(member)].epoch);
        group.offsets.iter_mut().filter(|o| o.by == member + 1).for_each(|o| visit(&mut o.epoch));
    });
}

/// Classic: calls this generation 1, and all earlier ones 0.
fn count_generations_from(oldest: u8, state: &mut State) {
    let shift = |generation: &mut u8| *generation = (*generation + 1).saturating_sub(oldest);
    // A cooperative member may move back an offset of an earlier generation, if that is its own.
    let keeps_author = state.cooperative;
    each_version(state, false, |group| {
        shift(&mut group.epoch);
        for offset in group.offsets.iter_mut().filter(|offset| offset.by > 0) {
            shift(&mut offset.epoch);
            offset.by *= u8::from(offset.epoch > 0 || keeps_author);
        }
    });
    for client in &mut state.clients {
        if matches!(client.stage, Stage::Syncing | Stage::In) || !client.owned.is_empty() {
            shift(&mut client.epoch);
        } else {
            (client.epoch, client.list) = (0, Set::default());
        }
        if matches!(client.reply.said, ReplyKind::Joined | ReplyKind::Synced) {
            shift(&mut client.reply.epoch);
        }
        if client.late.kind != RequestKind::Nothing {
            shift(&mut client.late.epoch);
        }
    }
}
