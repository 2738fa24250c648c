//! Steps between states that are not brought into their normal form.
//!
//! The normal form renumbers epochs and forgets old metadata, so a state cannot be compared with its successor. The tie
//! of the proofs needs that comparison. It therefore keeps whole states, and uses the normal form only to recognise them.

use super::{Action, Packed, Replication, normal, step};
use crate::engine::{Explore, Pace, Reduction};

impl Replication {
    /// The state after an action, without the messages that can no longer have an effect.
    pub fn whole_step(&self, state: &Packed, action: Action) -> Option<Packed> {
        let mut next = step(state, &action, &self.config).ok()?;
        normal::drop_messages(&mut next, &self.config);
        Some(next)
    }

    /// The steps of one move of the reduced search, each with the state after it. Empty if the action is impossible.
    pub fn whole_move(&self, state: &Packed, action: Action) -> Vec<(Action, Packed)> {
        let (mut next, mut steps) = (state.clone(), Vec::new());
        if !self.make_move(Pace::Leaps, &mut next, action, &mut |action, after, _| steps.push((action, after.clone())))
        {
            return Vec::new();
        }
        normal::drop_messages(&mut next, &self.config);
        if let Some((_, last)) = steps.last_mut() {
            *last = next;
        }
        steps
    }

    /// Writes the bytes by which the full or the reduced search would recognise this state.
    pub fn identify_whole(&self, state: &Packed, is_reduced: bool, out: &mut Vec<u8>) {
        let mut normal = state.clone();
        normal::normalise(&mut normal, &self.config);
        if is_reduced { self.identify(&normal, out) } else { self.symmetric(&normal, out) }
    }
}
