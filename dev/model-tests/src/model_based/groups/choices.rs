//! Chooses paths: at random, or up to a step that a rule forbids.
//!
//! The replay in our coordinator has these limits (the deviation `trace.groups`):
//!
//! - The KIP-848 target assignment is the one that `uniform` chooses.
//! - No session ends while its member's late SyncGroup waits, and that response counts for the displaced request
//!   (`model.groups-late-sync`).
//! - No client fetches an offset while a loaded log is uncommitted (`broker.coordinator-reads-wait`).
//! - One extra offset never expires, so that the group is not deleted (`model.groups-never-deleted`).
//! - If a heartbeat reports no partitions, the response may omit the assignment.
//! - A coordinator is deposed only once the group has had its first epoch or generation.
//! - A JoinGroup names a generation only if its client has missed one.
//! - Timers fire when the path says so, and the sizes of batches are not compared.
//! - Without `member.instance-unreleased`, no static member replaces itself unchanged, because the broker would store a
//!   record for that and the model would not.
//! - No client commits during a rebalance, so a scenario test covers `offsets.commit-completing`.

use std::cmp::Reverse;

use bellwether_env::sim::Rng;
use bellwether_model::groups::bounds::NOTHING;
use bellwether_model::groups::step::{choices, request};
use bellwether_model::groups::{Action, Bound, Config, Groups, MemberId, Phase, RequestKind, State, Target, step};
use bellwether_trace::{ErrorCode, Rule};

use super::{Path, Step};
use crate::model_based::walker::InFullModel;

/// The most steps of a random path.
const LENGTH: usize = 90;

/// The bound for a seed. Epochs must fit into the model's states, so no single bound has many faults of every kind.
pub fn bound(seed: u64) -> Bound {
    let mut rng = Rng::new(!seed);
    let mut below = |n| rng.index(n) as u32;
    let members = 2 + below(2);
    let base = Bound {
        consumer: below(2) == 0,
        members,
        instances: if below(3) == 0 { 2 } else { 0 },
        partitions: 2 - u32::from(below(4) == 0),
        records: below(3),
        commit_first: below(2) == 0,
        orderly: below(4) == 0,
        uncommitted: 2 - u32::from(below(4) == 0),
        joins: members,
        retention: below(2),
        ..NOTHING
    };
    let cooperative = !base.consumer && below(2) == 0;
    let mut bound = Bound { cooperative, subscriptions: below(2) * (base.partitions - 1) * 2, ..base };
    for _ in 0..10 {
        let mut larger = bound;
        match below(9) {
            0 => (larger.joins, larger.leaves) = (larger.joins + 1, larger.leaves + 1),
            1 => larger.crashes += 1,
            2 => larger.expiries += 1,
            3 => larger.timeouts += 1,
            4 => larger.lost += 1,
            5 | 6 => larger.late += 1,
            _ => larger.failovers += 1,
        }
        // Each failover takes one more broker in a trace.
        if larger.check().is_ok() && larger.failovers <= 2 {
            bound = larger;
        }
    }
    bound
}

/// The bound for a seed, with deposed coordinators in place of most other faults.
pub fn deposed_bound(seed: u64) -> Bound {
    let calm = Bound { leaves: 0, crashes: 0, expiries: 0, timeouts: 0, late: 0, ..bound(seed) };
    Bound { failovers: 2, deposed: 4, loads_uncommitted: true, ..calm }
}

/// A random path that is replayable.
pub fn random(model: Groups, seed: u64) -> Path {
    Path::weighted_walk(model, seed, LENGTH, is_replayable, weight)
}

/// A random path that may also make choices that the core does not have.
pub fn unrestricted(model: Groups, seed: u64) -> Path {
    Path::weighted_walk(model, seed, LENGTH, |_, _| true, weight)
}

/// The replayable paths of the model without a rule that end with the first step that the rule forbids, shortest first.
pub fn forbidden(bound: Bound, rule: Rule) -> impl Iterator<Item = Path> {
    let full = bound.config();
    let mut mutant = Groups::new(bound);
    mutant.config.rules = full.rules.without(rule);
    Path::search(mutant, move |path, state, next| {
        let config = &path.model.config;
        if !is_replayable(path, next) || replaces_itself(next, config) {
            return InFullModel::Skipped;
        }
        // A rule may change how much of the bound's budget a step uses. No coordinator can see that.
        let allowed = step(state, &next.action, &full).map_or(*state, |s| State { used: next.after.used, ..s });
        let error = |state, config| request(state, &next.action, config).map(|(_, error)| error);
        // The effect of a failover shows only in the next request.
        let shows = visible(state) == visible(&next.before)
            && !matches!(next.action, Action::Failover { .. } | Action::Depose { .. });
        if shows && visible(&allowed) != visible(&next.after) || error(state, &full) != error(&next.before, config) {
            InFullModel::Forbidden
        } else if (allowed == *state) == (next.after == next.before) {
            InFullModel::Allowed(allowed)
        } else {
            InFullModel::Skipped
        }
    })
}

/// The state without what a coordinator only remembers for later requests. No event shows that.
fn visible(state: &State) -> State {
    let mut state = State { deposed_offsets: Default::default(), ..*state };
    let pending = state.pending.iter_mut().map(|batch| &mut batch.group);
    for group in pending.chain([&mut state.group, &mut state.committed]) {
        group.replaced = Default::default();
        group.members.iter_mut().for_each(|member| member.since = Default::default());
    }
    state
}

/// The relative frequency of a step. Faults are rare, so that they also hit groups that have made progress, and so that
/// late requests stay in flight for long.
fn weight(step: &Step) -> usize {
    match step.action {
        _ if step.before == step.after => 2,
        Action::Crash { .. }
        | Action::Leave { .. }
        | Action::Delay { .. }
        | Action::DelaySync { .. }
        | Action::Subscribe { .. } => 1,
        Action::Failover { .. } | Action::Depose { .. } if step.before.appended == 0 => 1,
        Action::Expire { .. } | Action::Arrive { .. } | Action::Failover { .. } | Action::Depose { .. } => 2,
        Action::Lose { .. } | Action::CompleteJoin | Action::Deposed(_) => 4,
        Action::Enter { .. } | Action::Replicate => 10,
        _ => 20,
    }
}

/// Whether the core can take this step after the path.
pub(crate) fn is_replayable(path: &Path, step: &Step) -> bool {
    let (state, config) = (&step.before, &path.model.config);
    match step.action {
        Action::Heartbeat { target: Some(target), .. } | Action::Arrive { target: Some(target), .. }
            if config.consumer =>
        {
            Some(target) == uniform(state, &step.action, config)
        }
        // The core does not expire a session while a request of its member is pending, even if the client has abandoned
        // that request.
        Action::Expire { member } => {
            let completing = path.steps.iter().rev().take_while(|s| s.before.group.phase == Phase::Completing);
            !completing.into_iter().any(|earlier| is_late_sync(earlier, member))
        }
        Action::Resume { .. } => !state.pending[0].loaded,
        // Before the first join, the model has an empty group, and the core has none.
        Action::Depose { .. } => state.group.epoch > 0,
        _ => true,
    }
}

/// Whether a static member replaces itself, and leaves the group unchanged. Only a mutant allows that. The core stores
/// the member again, but the model has no batch that changes nothing.
fn replaces_itself(step: &Step, config: &Config) -> bool {
    let (Action::Heartbeat { member, .. } | Action::Arrive { member, .. }) = step.action else { return false };
    let joins = matches!(request(&step.before, &step.action, config), Some((sent, ErrorCode::None)) if sent.epoch == 0);
    joins && config.is_static(member) && step.before.group == step.after.group
}

fn is_late_sync(step: &Step, of: MemberId) -> bool {
    matches!(step.action, Action::Arrive { member, .. } if member == of)
        && step.before.client(of).late.kind == RequestKind::Sync
}

/// The choice of the assignor `uniform`: each member keeps its first partition, and the other partitions go to the
/// first members that have none.
fn uniform(state: &State, action: &Action, config: &Config) -> Option<Target> {
    let is_static = |owner: u8| owner > 0 && config.is_static(owner - 1);
    let stays = |was: u8, is: u8| was == is || is_static(was) && is_static(is);
    let kept = |target: &Target| [0, 1].map(|p| stays(state.group.target[p], target[p]));
    choices(state, action, config).into_iter().max_by_key(|target| (kept(target), Reverse(*target)))
}
