//! The reduction of Kafka's model: that of the shared steps, extended to the split fetch.
//!
//! The second search takes both halves of a split fetch as the model does. The first search has received most fetches
//! at once, before they could be split. It makes up for that in two ways, which both rest on the fact that a higher
//! offset only gives a leader more choices:
//!
//! - The first half may take the offset that the leader has already recorded.
//! - The second half never lowers an offset. In the model, the fetch with the higher offset could have arrived last.

use std::borrow::Cow;

use stateright::Model;

use super::{LACKING_IN_KAFKA, count_in, identity};
use crate::engine::{Pace, Reduction};
use crate::replication::kafka::{Checked, KafkaAction, KafkaReplication, KafkaState, elected_again};
use crate::replication::{MAX_BROKERS, Packed, normal};

impl KafkaReplication {
    /// Whether the reduction is sound in this bound. With leader.forgets-followers, a state's identity would leave out
    /// the offsets of an old epoch, from which the first search takes its split fetches. With
    /// isr.keeps-proposal, the reduction has not been compared with the full search.
    pub(in crate::replication) fn is_reducible(&self) -> bool {
        self.shared.meets_premises()
            && !self.has_own_steps()
            && LACKING_IN_KAFKA.iter().all(|rule| !self.shared.config.rules.holds(*rule))
    }
}

/// The first halves of the fetches that the leader may have received too early. Offset 0 is left out, because it cannot
/// be higher than a later offset.
fn splits_of_received_fetches(state: &Packed) -> impl Iterator<Item = Checked> {
    let leader = elected_again(state);
    state.ids().zip(&state.brokers).filter_map(move |(follower, f)| {
        let leader = leader?;
        let remote = state.brokers[usize::from(leader)].remote[usize::from(follower)]?;
        let is_own = f.alive && remote.incarnation == f.incarnation;
        (is_own && remote.end > 0).then_some(Checked { leader, follower, offset: remote.end, has_broker_epoch: true })
    })
}

impl Checked {
    /// Whether the leader has recorded a higher offset for the same incarnation of the follower.
    pub(super) fn is_overtaken(&self, state: &Packed) -> bool {
        let follower = usize::from(self.follower);
        state.brokers[usize::from(self.leader)].remote[follower]
            .is_some_and(|r| r.incarnation == state.brokers[follower].incarnation && r.end > self.offset)
    }
}

impl Reduction<KafkaState, KafkaAction> for KafkaReplication {
    fn choices(&self, pace: Pace, state: &KafkaState, out: &mut Vec<KafkaAction>) {
        let mut shared = Vec::new();
        if pace == Pace::Steps {
            self.actions(state, out);
            self.shared.add_choices(pace, &state.shared, &mut shared);
        } else {
            self.split_actions(state, out);
            if self.splits_fetches() && state.checked.is_none() {
                out.extend(splits_of_received_fetches(&state.shared).map(KafkaAction::Check));
            }
            self.shared.choices(pace, &state.shared, &mut shared);
        }
        out.extend(shared.into_iter().map(KafkaAction::Shared));
    }

    fn move_into(
        &self,
        pace: Pace,
        state: &KafkaState,
        action: KafkaAction,
        next: &mut KafkaState,
        taken: &mut [u64],
    ) -> bool {
        if let KafkaAction::Shared(shared) = action {
            // The offsets are cleared first, because the move goes on to record new ones.
            let mut before = Cow::Borrowed(&state.shared);
            if let Some(leader) = self.forgetting_leader(&before, shared) {
                before.to_mut().brokers[usize::from(leader)].remote = [None; MAX_BROKERS];
            }
            if !self.shared.move_into(pace, &before, shared, &mut next.shared, taken) {
                return false;
            }
        } else {
            next.shared.copy_from(&state.shared);
            match action {
                KafkaAction::Check(checked) => checked.check(&mut next.shared),
                KafkaAction::Record(checked) if pace == Pace::Steps || !checked.is_overtaken(&state.shared) => {
                    checked.record(&mut next.shared);
                }
                _ => {}
            }
            if pace == Pace::Leaps {
                self.shared.take_eager_steps(&mut next.shared, &mut count_in(taken));
            }
            normal::normalise(&mut next.shared, &self.shared.config);
        }
        next.checked = state.checked_after(action, &next.shared);
        true
    }

    fn identify(&self, state: &KafkaState, out: &mut Vec<u8>) {
        identity::write(&state.shared, state.checked, &self.shared.config, out);
    }
}
