//! What liveness means in this model, what it assumes, and the bounds in which `check --liveness` checks it.

use super::bounds::NOTHING;
use super::kafka::{KafkaAction, KafkaReplication, KafkaState, OwnStep};
use super::model::healing_rank;
use super::scopes::BASE;
use super::{Action, Bound, Packed, Replication};
use crate::engine::Explore;
use crate::engine::liveness::{Fairness, Live};

pub(crate) const GOAL: &str = "the partition has a leader and a full ISR, all logs are equal, and no write waits";

pub(crate) const ASSUMES: &[&str] = &[
    "each broker ends a controlled shutdown, restarts, registers, applies metadata and is unfenced",
    "each follower fetches, and each leader raises its high watermark, answers writes and expands its ISR",
    "fetches and AlterPartition requests are handled and answered, and only finitely many fetches time out",
];

const TWO: Bound = Bound { brokers: 2, reads: false, ..BASE };

pub(crate) const BOUNDS: &[Bound] = &[
    Bound { brokers: 3, elr: true, crashes: 1, lossy: 1, ..TWO },
    Bound { brokers: 3, elections: 1, shrinks: 1, ..TWO },
    Bound { brokers: 2, records: 2, acks0: true, elections: 2, ..NOTHING },
    Bound { elr: true, crashes: 2, lossy: 1, ..TWO },
    Bound { elr: true, stops: 1, configures: 1, ..TWO },
    Bound { min_isr: 1, unclean: true, crashes: 1, shrinks: 1, ..TWO },
    Bound { min_isr: 1, crashes: 1, lossy: 1, stale: 1, ..TWO },
    Bound { min_isr: 1, crashes: 1, beats: 1, orphans: 1, ..TWO },
    Bound { min_isr: 1, shrinks: 1, fences: 1, copies: 1, ..TWO },
    Bound { fences: 1, retries: 1, loss: true, ..TWO },
    Bound { shutdowns: 1, ..TWO },
    Bound { spares: 1, reassigns: 1, ..TWO },
];

impl Live for Replication {
    fn fairness(&self, state: &Packed, action: &Action) -> Fairness {
        let is_due = healing_rank(state, action).is_some();
        let is_registered = |broker: u8| {
            let known = &state.brokers[usize::from(broker)];
            known.alive && known.incarnation == state.controller().incarnations[usize::from(broker)]
        };
        let participants = match *action {
            // The follower gives up on a fetch, and sends it again.
            Action::Fetch { .. } if !is_due => return Fairness::Fault,
            // For any other broker these are faults: a late heartbeat, and a stop that nobody asked for.
            Action::Unfence { broker } | Action::Stop { broker, .. } if is_registered(broker) => [broker, 0],
            Action::Restart { broker }
            | Action::Register { broker, .. }
            | Action::Apply { broker, .. }
            | Action::HighWatermark { broker, .. }
            | Action::Ack { broker, .. }
            | Action::ProposeIsr { broker, .. }
            | Action::AlterPartition { broker, .. }
            | Action::LearnIsr { broker } => [broker, 0],
            Action::Fetch { follower, leader }
            | Action::Receive { follower, leader, .. }
            | Action::Respond { follower, leader, .. }
            | Action::Fetched { follower, leader, .. } => [follower, leader],
            _ => return Fairness::Optional,
        };
        Fairness::of(action.kind(), participants, is_due)
    }

    /// Each of these numbers is packed into a byte.
    fn has_room(&self, state: &Packed) -> bool {
        state.metadata.last_index() < 250 && state.controller().partition_epoch < 250
    }
}

impl Live for KafkaReplication {
    fn fairness(&self, state: &KafkaState, action: &KafkaAction) -> Fairness {
        match action {
            KafkaAction::Shared(action) => self.shared.fairness(&state.shared, action),
            KafkaAction::Own(OwnStep::ApplyConfig { broker } | OwnStep::ElectLater { leader: broker }) => {
                Fairness::of(self.action_kind(action), [*broker, 0], true)
            }
            KafkaAction::Own(_) => Fairness::Optional,
            _ => Fairness::of(self.action_kind(action), [0, 0], matches!(action, KafkaAction::Record(_))),
        }
    }

    fn has_room(&self, state: &KafkaState) -> bool {
        self.shared.has_room(&state.shared)
    }
}
