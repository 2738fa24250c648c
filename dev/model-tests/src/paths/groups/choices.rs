//! What a path of the model of groups may do next, how likely that is, and whether the core can follow.

use std::cmp::Reverse;

use bellwether_model::groups::bounds::NOTHING;
use bellwether_model::groups::step::{choices, request};
use bellwether_model::groups::{Action, Bound, Config, Groups, Late, MemberId, Phase, State, Target};
use bellwether_trace::ErrorCode;
use stateright::Model;

use super::{Path, Step};
use crate::walk::Random;

/// A random bound. Epochs must fit into the model's states, so no single bound has many faults of every kind.
pub fn bound(seed: u64) -> Bound {
    let mut random = Random(!seed);
    let mut below = |n| random.below(n) as u32;
    let members = 2 + below(2);
    let mut bound = Bound {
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

/// The model's steps from a state. Also the requests that are no steps because they change nothing: the oracle and the
/// core must agree with the model on what is refused.
pub(super) fn next_steps(model: &Groups, state: &State) -> Vec<Step> {
    let mut actions = Vec::new();
    model.actions(state, &mut actions);
    let is_answered = |action: &Action| match (action, request(state, action, &model.config)) {
        (Action::Heartbeat { .. }, Some(_)) if !model.config.consumer => true,
        (Action::Heartbeat { .. } | Action::Commit { .. }, Some((_, error))) => error != ErrorCode::None,
        _ => false,
    };
    let step = |action| {
        let after = model.next_state(state, action).or_else(|| is_answered(&action).then_some(*state))?;
        Some(Step { before: *state, action, after })
    };
    actions.into_iter().filter_map(step).collect()
}

/// Faults are rare, so that they also hit groups that have got somewhere, and late requests stay away for long.
pub(super) fn weight(step: &Step) -> usize {
    match step.action {
        _ if step.before == step.after => 2,
        Action::Crash { .. } | Action::Leave { .. } | Action::Delay { .. } => 1,
        Action::Failover { .. } if step.before.appended == 0 => 1,
        Action::Expire { .. } | Action::Arrive { .. } | Action::Failover { .. } => 2,
        Action::Lose { .. } | Action::CompleteJoin => 4,
        Action::Enter { .. } | Action::Replicate => 10,
        _ => 20,
    }
}

/// Whether the core can take this step after the path. The deviation `trace.groups` lists the same three cases.
pub(super) fn is_drivable(path: &Path, step: &Step, config: &Config) -> bool {
    let state = &step.before;
    match step.action {
        Action::Heartbeat { target: Some(target), .. } | Action::Arrive { target: Some(target), .. }
            if config.consumer =>
        {
            Some(target) == uniform(state, &step.action, config)
        }
        // A session does not end while a request of its member waits, even one that the client has given up.
        Action::Expire { member } => {
            let completing = path.steps.iter().rev().take_while(|s| s.before.group.phase == Phase::Completing);
            !completing.into_iter().any(|earlier| is_late_sync(earlier, member))
        }
        Action::Resume { .. } => !state.pending[0].loaded,
        _ => true,
    }
}

/// Whether a static member takes its own place, and ends up as it was. Only a mutant allows that. The core stores the
/// member again, but the model has no batch that changes nothing.
pub(super) fn replaces_itself(step: &Step, config: &Config) -> bool {
    let (Action::Heartbeat { member, .. } | Action::Arrive { member, .. }) = step.action else { return false };
    let joins =
        matches!(request(&step.before, &step.action, config), Some((letter, ErrorCode::None)) if letter.epoch == 0);
    joins && config.is_static(member) && step.before.group == step.after.group
}

fn is_late_sync(step: &Step, of: MemberId) -> bool {
    matches!(step.action, Action::Arrive { member, .. } if member == of)
        && step.before.client(of).late.kind == Late::Sync
}

/// The choice of the assignor `uniform`: members keep their first partition, and the others go to the first members
/// that have none.
fn uniform(state: &State, action: &Action, config: &Config) -> Option<Target> {
    let is_static = |owner: u8| owner > 0 && config.is_static(owner - 1);
    let stays = |was: u8, is: u8| was == is || is_static(was) && is_static(is);
    let kept = |target: &Target| [0, 1].map(|p| stays(state.group.target[p], target[p]));
    choices(state, action, config).into_iter().max_by_key(|target| (kept(target), Reverse(*target)))
}
