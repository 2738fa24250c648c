//! The form of a machine's own invariants. The shell asserts them after each step, in tests and in simulation.

/// The description of the first invariant that does not hold.
pub(crate) fn first_broken<const N: usize>(invariants: [(bool, &'static str); N]) -> Option<&'static str> {
    invariants.into_iter().find(|(holds, _)| !holds).map(|(_, sentence)| sentence)
}

/// A machine checks only this many groups, ids or requests, so that the cost of the check does not grow with the
/// machine's state.
pub(crate) const CHECKED: usize = 16;
