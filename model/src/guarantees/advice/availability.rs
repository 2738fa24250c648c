//! Finds how many replicas may be down: crashes the model's brokers one by one, and writes a record after each crash.

use serde::Serialize;
use stateright::Model as _;

use super::Topic;
use crate::counterexample::enabled;
use crate::replication::bounds::{MAX_BROKERS, NOTHING};
use crate::replication::{Acks, Action, Bound, Log as _, Packed, Replication, healing_rank};

/// Far more steps than any recovery of five brokers takes.
const MAX_STEPS: usize = 1_000;

/// How many replicas of a partition may be down, once the controller has fenced them.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
pub struct Availability {
    /// With this many replicas down, writes still succeed.
    pub writes: u32,
    /// With this many replicas down, consumers still get new records.
    pub reads: u32,
    /// False if the topic has more replicas than the model supports. The topic may then tolerate more failures than
    /// these numbers say.
    pub exact: bool,
}

/// The availability of a topic for a producer with these acks.
pub fn availability(topic: Topic, acks: Acks, elr: bool) -> Availability {
    let brokers = topic.replicas.min(MAX_BROKERS as u32);
    let model = Replication::new(Bound {
        brokers,
        records: 1,
        acks1: acks != Acks::All,
        acks_all: acks == Acks::All,
        min_isr: topic.min_isr.min(brokers),
        unclean: topic.unclean,
        elr,
        crashes: brokers,
        ..NOTHING
    });
    let mut state = model.init_states().swap_remove(0);
    let mut most = Availability { writes: 0, reads: 0, exact: brokers == topic.replicas };
    for down in 1..=brokers {
        let leader = state.current_leader();
        let crash = |action: &Action| matches!(action, Action::Crash { broker, .. } if Some(*broker) == leader);
        let Some(next) = take(&model, &state, crash) else { break };
        state = next;
        let Some(written) = take(&model, &state, |action| matches!(action, Action::Produce { .. })) else { break };
        if written.acked_all.end().max(written.acked_one.end()) > 0 {
            most.writes = down;
        }
        if written.brokers.iter().any(|broker| broker.high_watermark > 0) {
            most.reads = down;
        }
    }
    most
}

/// Takes the first listed action for which `is_wanted` is true, and then every step of recovery except restarts. `None`
/// if there is no such action, or if it is impossible.
fn take(model: &Replication, state: &Packed, is_wanted: impl Fn(&Action) -> bool) -> Option<Packed> {
    let mut state = model.next_state(state, enabled(model, state).into_iter().find(is_wanted)?)?;
    for _ in 0..MAX_STEPS {
        let rank = |action: &Action| match action {
            Action::Restart { .. } => None,
            // The bound allows fencing only for a broker that is down.
            Action::Fence { .. } => Some(0),
            _ => healing_rank(&state, action),
        };
        let ranked = enabled(model, &state).into_iter().filter_map(|action| Some((rank(&action)?, action)));
        let Some((_, action)) = ranked.rev().min_by_key(|(rank, _)| *rank) else { break };
        state = model.next_state(&state, action)?;
    }
    Some(state)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn acks_all_and_consumers_need_min_insync_replicas() {
        for replicas in 1..=5 {
            for (min_isr, elr) in (1..=6).flat_map(|min_isr| [(min_isr, false), (min_isr, true)]) {
                let topic = Topic { replicas, min_isr, unclean: false };
                let spare = replicas - topic.effective_min_isr();
                let with = |acks| availability(topic, acks, elr);
                assert_eq!(with(Acks::All), Availability { writes: spare, reads: spare, exact: true }, "{topic:?}");
                assert_eq!(
                    with(Acks::One),
                    Availability { writes: replicas - 1, reads: spare, exact: true },
                    "{topic:?}"
                );
            }
        }
        assert!(!availability(Topic { replicas: 6, min_isr: 2, unclean: false }, Acks::All, true).exact);
    }
}
