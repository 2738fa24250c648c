//! What liveness means in this model, what it assumes, and the bounds in which `check --liveness` checks it.

use super::bounds::NOTHING;
use super::kafka::{KafkaAction, KafkaReplication, KafkaState, OwnStep};
use super::model::healing_rank;
use super::scopes::WITHOUT_ELR;
use super::{Action, Bound, Packed, Replication};
use crate::counterexample::enabled;
use crate::engine::Explore;
use crate::engine::liveness::{Fairness, Live};

pub(crate) const GOAL: &str =
    "the partition has a leader, every running replica is in the ISR and has its log, and no write waits";

pub(crate) const ASSUMES: &[&str] = &[
    "a broker that is down may stay down for good, and the controller fences it",
    "it restarts if fewer replicas are running than min.insync.replicas, because acks=all cannot succeed without it",
    "it also restarts if there were as many faults as replicas, no running replica is left in the ISR or the ELR, and \
     unclean.leader.election.enable is false",
    "a running broker that was unregistered is stopped",
    "each running broker ends a controlled shutdown, registers, applies metadata and is unfenced",
    "each follower fetches, and each leader raises its high watermark, answers writes and expands its ISR",
    "fetches and AlterPartition requests are handled and answered, and only finitely many fetches time out",
];

const TWO: Bound = Bound { brokers: 2, reads: false, ..WITHOUT_ELR };

pub(crate) const BOUNDS: &[Bound] = &[
    Bound { brokers: 3, elr: true, crashes: 1, lossy: 1, ..TWO },
    Bound { brokers: 3, elections: 1, shrinks: 1, ..TWO },
    Bound { brokers: 3, crashes: 1, ..TWO },
    Bound { brokers: 2, records: 2, acks0: true, elections: 2, ..NOTHING },
    Bound { elr: true, crashes: 2, lossy: 1, ..TWO },
    Bound { elr: true, stops: 1, configures: 1, ..TWO },
    Bound { min_isr: 1, unclean: true, crashes: 1, shrinks: 1, ..TWO },
    Bound { min_isr: 1, crashes: 1, lossy: 1, stale: 1, ..TWO },
    Bound { min_isr: 1, crashes: 1, beats: 1, orphans: 1, ..TWO },
    Bound { min_isr: 1, shrinks: 1, fences: 1, copies: 1, ..TWO },
    Bound { fences: 1, retries: 1, loss: true, ..TWO },
    Bound { shutdowns: 1, ..TWO },
    Bound { elr: true, failed_dirs: 1, unregisters: 1, ..TWO },
    Bound { elr: true, racks: 1, rack_outage: true, ..TWO },
    Bound { spares: 1, reassigns: 1, ..TWO },
    Bound { min_isr: 1, records: 0, spares: 1, reassigns: 1, crashes: 1, ..TWO },
];

impl Replication {
    /// Like [`healing_rank`], but a broker that is down is fenced, and restarts only if the partition needs it.
    fn fair_rank(&self, state: &Packed, action: &Action) -> Option<u32> {
        match *action {
            Action::Restart { .. } if self.does_without_dead_brokers(state) => None,
            Action::Fence { broker, .. } => (!state.brokers[usize::from(broker)].alive).then_some(0),
            _ => healing_rank(state, action),
        }
    }
}

impl Live for Replication {
    fn fairness(&self, state: &Packed, action: &Action) -> Fairness {
        let is_due = self.fair_rank(state, action).is_some();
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
            | Action::Fence { broker, .. }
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

    fn has_recovered(&self, state: &Packed) -> bool {
        self.has_recovered_without_dead_brokers(state)
    }

    fn fair_step(&self, state: &Packed) -> Option<Action> {
        let is_fair = |action: &Action| matches!(self.fairness(state, action), Fairness::Fair(_));
        let fair = enabled(self, state).into_iter().filter(is_fair);
        // As in `heal`, the last action of a rank applies the most metadata and sends the most records.
        fair.rev().min_by_key(|action| self.fair_rank(state, action))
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

    fn has_recovered(&self, state: &KafkaState) -> bool {
        state.checked.is_none() && self.shared.has_recovered(&state.shared)
    }

    fn fair_step(&self, state: &KafkaState) -> Option<KafkaAction> {
        let own = self.heal(state).filter(|action| !matches!(action, KafkaAction::Shared(_)));
        own.or_else(|| self.shared.fair_step(&state.shared).map(KafkaAction::Shared))
    }

    fn has_room(&self, state: &KafkaState) -> bool {
        self.shared.has_room(&state.shared)
    }
}
