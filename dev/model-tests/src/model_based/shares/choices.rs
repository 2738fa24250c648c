//! Chooses paths: at random, or up to a step that a rule forbids.

use bellwether_model::shares::{Acknowledgement, Action, Bound, Shares};
use bellwether_trace::Rule;

use super::view::View;
use super::{Path, Step};
use crate::model_based::walker::{InFullModel, Protocol};

/// The most steps of a random path.
const LENGTH: usize = 80;

/// The bound for a seed. It allows all faults but failovers at once, which no search could explore completely.
pub fn bound(seed: u64) -> Bound {
    let choice = |step: u64, choices: u64| (seed / step % choices) as u32;
    let transactional = choice(1, 5) == 0;
    Bound {
        members: 1 + u32::from(choice(1, 7) > 1),
        records: 4,
        batch: if transactional { 1 } else { 1 + choice(1, 3) },
        limit: 2 + choice(3, 3),
        window: 1 + choice(9, 4),
        writes: 4,
        latest: choice(36, 3) == 0,
        added: choice(36, 3) == 0 && choice(108, 2) == 0,
        transactional,
        releases: 6,
        rejects: 1,
        renews: 2,
        expiries: 5,
        closes: 4,
        elections: choice(1, 4),
        reloads: 2,
        failures: 4,
        late: 2,
        resets: 2,
        deletions: choice(4, 2),
        late_timers: true,
        late_releases: true,
        late_initialize: true,
        failovers: 0,
    }
}

/// A random path. All paths of this model are replayable.
pub fn random(model: Shares, seed: u64) -> Path {
    Path::weighted_walk(model, seed, LENGTH, |_, _| true, weight)
}

/// The paths of the model without a rule that end with the first step that the rule visibly changes, shortest first.
pub fn forbidden(bound: Bound, rule: Rule) -> impl Iterator<Item = Path> {
    let full = Shares::new(bound);
    Path::search(without(bound, rule), move |_, state, next| match full.after(state, next.action) {
        Some(allowed) if View::of(&allowed) == View::of(&next.after) => InFullModel::Allowed(allowed),
        Some(_) => InFullModel::Forbidden,
        None => InFullModel::Skipped,
    })
}

/// The model without a rule.
pub(super) fn without(bound: Bound, rule: Rule) -> Shares {
    let mut model = Shares::new(bound);
    model.config.rules = model.config.rules.without(rule);
    model
}

/// The relative frequency of a step. Accepts and faults are rare enough that records stay in flight for most of a path.
fn weight(Step { before, action, after }: &Step) -> usize {
    match action {
        _ if after == before => 1,
        Action::Append { .. } | Action::AppendRead { .. } => 12,
        Action::FailOver { .. } if before.coordinator.is_committed() => 1,
        Action::Elect | Action::Delete { .. } | Action::Reset { .. } | Action::InitializeAgain => 1,
        Action::Acknowledge { kind: Acknowledgement::Release, .. } | Action::Store { .. } | Action::Answer { .. } => 6,
        Action::Open { .. } | Action::Load { .. } | Action::Fetch { .. } | Action::Skip { .. } => 8,
        _ => 2,
    }
}
