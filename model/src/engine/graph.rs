//! The steps and states that a search sees: those of a model, or of its reduction.

use std::hash::{BuildHasher, Hasher};

use foldhash::quality::FixedState;
use stateright::Model;

use super::visited::BUCKET_BITS;
use super::{Explore, Pace, Reduction};

type Reduced<'a, M> = (&'a dyn Reduction<<M as Model>::State, <M as Model>::Action>, Pace);

pub(super) struct Graph<'a, M: Explore> {
    pub(super) model: &'a M,
    pub(super) reduction: Option<Reduced<'a, M>>,
    pub(super) symmetry: bool,
    /// Whether to skip the recovery of states for which [`Explore::is_on_its_way`] is true. The search may then report
    /// a later state that does not recover, instead of the first one.
    pub(super) defers_recovery: bool,
}

impl<M: Explore> Graph<'_, M> {
    pub(super) fn actions(&self, state: &M::State, out: &mut Vec<M::Action>) {
        match self.reduction {
            Some((reduction, pace)) => reduction.choices(pace, state, out),
            None => self.model.actions(state, out),
        }
    }

    /// Takes an action. A reduction may take further actions in the same move, and counts them by kind in `taken`.
    pub(super) fn step_into(
        &self,
        state: &M::State,
        action: M::Action,
        next: &mut M::State,
        taken: &mut [u64],
    ) -> bool {
        match self.reduction {
            Some((reduction, pace)) => reduction.move_into(pace, state, action, next, taken),
            None => self.model.step_into(state, action, next),
        }
    }

    /// The bits of [`Reduction::spent`], where they are flipped in the fingerprint of a visited state.
    pub(super) fn spent(&self, state: &M::State) -> u64 {
        self.reduction.map_or(0, |(reduction, _)| u64::from(reduction.spent(state)) << BUCKET_BITS)
    }

    /// The 64-bit hash by which the search recognises a state, apart from [`Graph::spent`]. `bytes` is a scratch buffer.
    pub(super) fn fingerprint(&self, state: &M::State, bytes: &mut Vec<u8>) -> u64 {
        bytes.clear();
        match self.reduction {
            Some((reduction, _)) => reduction.identify(state, bytes),
            None if self.symmetry => self.model.symmetric(state, bytes),
            None => self.model.pack(state, bytes),
        }
        const HASH: FixedState = FixedState::with_seed(0x6265_6c6c);
        let mut hasher = HASH.build_hasher();
        hasher.write(bytes);
        // 0 marks a free slot in the set of visited states.
        hasher.finish().max(1)
    }
}
