//! Helpers with which the models list their actions, and choose the next step of recovery.

use crate::engine::Explore;

/// Whether a budget is not used up yet.
pub(crate) fn left(used: u8, of: u32) -> bool {
    u32::from(used) < of
}

/// The used part of some budgets, as a reduction reports it.
#[derive(Default)]
pub(crate) struct Spent {
    /// One bit for each use.
    pub(crate) bits: u32,
    /// The sum of the budgets.
    pub(crate) most: u32,
}

/// Each budget is given as for [`left`]. None if they need more than 32 bits.
#[inline(always)]
pub(crate) fn spent<const N: usize>(budgets: [(u8, u32); N]) -> Option<Spent> {
    let most = budgets.iter().map(|(_, of)| of).sum();
    let bits = || budgets.iter().fold(0u64, |all, (used, of)| all << of | ((1 << used) - 1)) as u32;
    (most <= u32::BITS).then(|| Spent { bits: bits(), most })
}

/// Lists an action if the condition is true.
#[inline(always)]
pub(crate) fn offer<A>(out: &mut Vec<A>, condition: bool, action: A) {
    if condition {
        out.push(action);
    }
}

/// The possible action with the lowest rank, and the first one among equal ranks. Actions without a rank are never
/// chosen.
pub(crate) fn best_possible<M>(
    model: &M,
    state: &M::State,
    rank: impl Fn(&M::Action) -> Option<u32>,
) -> Option<M::Action>
where
    M: Explore<State: Copy, Action: Copy>,
{
    let (mut actions, mut next) = (Vec::with_capacity(32), *state);
    model.actions(state, &mut actions);
    loop {
        let (_, nth) = actions.iter().enumerate().filter_map(|(nth, action)| Some((rank(action)?, nth))).min()?;
        if model.step_into(state, actions[nth], &mut next) {
            return Some(actions[nth]);
        }
        actions.remove(nth);
    }
}
