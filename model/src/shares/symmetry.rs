//! Symmetry: the two members are interchangeable.

use super::pack::pack;
use super::state::{Member, Progress, State};
use super::step::tidy;

/// Writes the same bytes for a state and for its variant with the two members swapped.
pub fn symmetric(state: &State, out: &mut Vec<u8>) {
    let key = |member: usize| {
        let Member { session, given, released } = state.members[member];
        (session, given, released, state.brokers.each_ref().map(|broker| broker.locks[member]))
    };
    let swapped = || {
        let mut swapped = *state;
        swapped.members.reverse();
        swapped.brokers.iter_mut().for_each(|broker| broker.locks.reverse());
        let sent = swapped.writes.iter_mut().filter(|write| write.progress != Progress::Free);
        sent.for_each(|write| write.member ^= 1);
        tidy(&mut swapped);
        swapped
    };
    match key(0).cmp(&key(1)) {
        std::cmp::Ordering::Greater => pack(state, out),
        std::cmp::Ordering::Less => pack(&swapped(), out),
        std::cmp::Ordering::Equal => pack(std::cmp::max_by_key(state, &swapped(), |either| either.writes), out),
    }
}
