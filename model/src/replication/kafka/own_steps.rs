//! The steps of Apache Kafka that the reduction does not know: those that its own keys in a bound allow, and the
//! unclean election that a reassignment leaves for later. A bound with any of them is explored in full.
//!
//! The oracle accepts the same steps in a trace. `specs/kafka.md` describes them.

use bellwether_trace::Rule;

use super::{KafkaAction, KafkaReplication, KafkaState, advance_with_min_isr, bump_partition_epoch};
use crate::replication::bounds::MAX_BROKERS;
use crate::replication::step::kafka::{NO_BROKER_EPOCH, may_serve, reader_of_min_isr, set_min_isr};
use crate::replication::{Action, BrokerId, BrokerSet, Packed, advance, describe, electable, normal};

/// A step that only Kafka has, other than the halves of a fetch.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum OwnStep {
    /// A starting broker fetches before it has learned its broker epoch.
    FetchWithoutEpoch { follower: BrokerId, leader: BrokerId },
    /// A leader begins to use the min.insync.replicas of the metadata that it has applied.
    ApplyConfig { broker: BrokerId },
    /// The controller starts a partition epoch, and changes nothing else.
    BumpEpoch,
    /// A reassignment gives a partition without a leader a candidate for an unclean election, but does not elect it.
    ReassignOnly { target: BrokerSet },
    /// The controller's periodic task makes that election.
    ElectLater { leader: BrokerId },
}

impl OwnStep {
    pub(super) const NAMES: [&str; 5] =
        ["fetch-without-epoch", "apply-config", "bump-epoch", "reassign-only", "elect-later"];

    /// The index into [`OwnStep::NAMES`].
    pub(super) fn kind(self) -> usize {
        match self {
            OwnStep::FetchWithoutEpoch { .. } => 0,
            OwnStep::ApplyConfig { .. } => 1,
            OwnStep::BumpEpoch => 2,
            OwnStep::ReassignOnly { .. } => 3,
            OwnStep::ElectLater { .. } => 4,
        }
    }

    /// The shared action that this step is a variant of.
    fn shared(self) -> Option<Action> {
        match self {
            OwnStep::FetchWithoutEpoch { follower, leader } => Some(Action::Fetch { follower, leader }),
            OwnStep::ReassignOnly { target } => Some(Action::Reassign { target: Some(target), leader: None }),
            OwnStep::ElectLater { leader } => Some(Action::Elect { leader, unclean: false }),
            OwnStep::ApplyConfig { .. } | OwnStep::BumpEpoch => None,
        }
    }
}

/// What these steps need beyond the shared state.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub(super) struct OwnState {
    brokers: [OwnBroker; MAX_BROKERS],
    /// The number of [`OwnStep::BumpEpoch`] so far.
    pub(super) reorders: u8,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
struct OwnBroker {
    /// While it has applied no metadata: the entry that it had applied before it stopped. It starts there or later.
    resumes_at: Option<u8>,
    /// It has registered, and has not been unfenced since. So the response with its epoch may still be on its way.
    awaits_epoch: bool,
    /// The min.insync.replicas that a leader still uses, if its metadata has another value.
    old_min_isr: Option<u8>,
}

impl OwnState {
    /// The length of the packed form.
    pub(super) const BYTES: usize = 2 * MAX_BROKERS + 1;

    /// The part of each broker, as a number.
    pub(super) fn marks(&self) -> [u16; MAX_BROKERS] {
        self.brokers.map(|OwnBroker { resumes_at, awaits_epoch, old_min_isr }| {
            let [resumes_at, old_min_isr] = [resumes_at, old_min_isr].map(|number| number.map_or(0, |n| n + 1));
            u16::from_le_bytes([resumes_at, old_min_isr << 1 | u8::from(awaits_epoch)])
        })
    }

    pub(super) fn pack(&self, out: &mut Vec<u8>) {
        out.extend(self.marks().into_iter().flat_map(u16::to_le_bytes).chain([self.reorders]));
    }

    pub(super) fn unpack(bytes: &[u8]) -> OwnState {
        let brokers = std::array::from_fn(|b| OwnBroker {
            resumes_at: bytes[2 * b].checked_sub(1),
            awaits_epoch: bytes[2 * b + 1] & 1 == 1,
            old_min_isr: (bytes[2 * b + 1] >> 1).checked_sub(1),
        });
        OwnState { brokers, reorders: bytes[2 * MAX_BROKERS] }
    }

    fn of(&mut self, broker: BrokerId) -> &mut OwnBroker {
        &mut self.brokers[usize::from(broker)]
    }
}

fn awaits_unclean_election(state: &Packed) -> bool {
    state.controller().leader.is_none() && state.controller().unclean
}

impl KafkaReplication {
    /// Whether the bound allows any of these steps.
    pub(in crate::replication) fn has_own_steps(&self) -> bool {
        let bound = &self.shared.bound;
        bound.early_starts && bound.crashes + bound.stops + bound.shutdowns > 0
            || self.applies_configs_late() && bound.configures > 0
            || bound.reorders > 0
            || bound.unclean && bound.reassigns > 0
    }

    fn applies_configs_late(&self) -> bool {
        self.shared.bound.late_configs && !self.shared.config.rules.holds(Rule::ConfigWithMetadata)
    }

    /// The steps that happen without a fault or a request.
    pub(super) fn due_steps(&self, state: &KafkaState) -> impl Iterator<Item = OwnStep> {
        let late = (0..).zip(state.own.brokers).filter(|(_, own)| own.old_min_isr.is_some());
        let is_due = self.shared.bound.reassigns > 0 && awaits_unclean_election(&state.shared);
        let candidates = is_due.then(|| electable(state.shared.controller(), &self.shared.config).0);
        let elections = candidates.unwrap_or_default().iter().map(|leader| OwnStep::ElectLater { leader });
        late.map(|(broker, _)| OwnStep::ApplyConfig { broker }).chain(elections)
    }

    /// Lists these steps, and those of the `shared` actions that are possible beside them.
    pub(super) fn list_with_own_steps(&self, state: &KafkaState, mut shared: Vec<Action>, out: &mut Vec<KafkaAction>) {
        let (now, config) = (state.shared.controller(), &self.shared.config);
        state.shared.ids().for_each(|broker| self.adapt_to_broker(state, broker, &mut shared));
        let mut own: Vec<OwnStep> = self.due_steps(state).collect();
        own.extend((u32::from(state.own.reorders) < self.shared.bound.reorders).then_some(OwnStep::BumpEpoch));
        for action in shared.into_iter().filter(|action| may_serve(&state.shared, action, config).is_ok()) {
            match action {
                Action::Fetch { follower, leader } if self.shared.bound.early_starts => {
                    let f = usize::from(follower);
                    let is_registered = state.shared.brokers[f].incarnation == now.incarnations[f];
                    let lacks_epoch = !is_registered || state.own.brokers[f].awaits_epoch;
                    if lacks_epoch && !config.rules.holds(Rule::FetchKnownBrokerEpoch) {
                        own.push(OwnStep::FetchWithoutEpoch { follower, leader });
                    }
                    if !is_registered {
                        continue;
                    }
                }
                Action::Reassign { target: Some(target), leader: Some(_) }
                    if awaits_unclean_election(&state.shared) =>
                {
                    let step = OwnStep::ReassignOnly { target };
                    if !own.contains(&step) && self.take_own(&mut state.clone(), step).is_some() {
                        own.push(step);
                    }
                }
                _ => {}
            }
            out.push(KafkaAction::Shared(action));
        }
        out.extend(own.into_iter().map(KafkaAction::Own));
    }

    /// Changes the shared actions for a broker that is starting, or that uses an old min.insync.replicas.
    fn adapt_to_broker(&self, state: &KafkaState, broker: BrokerId, actions: &mut Vec<Action>) {
        let (b, own) = (&state.shared.brokers[usize::from(broker)], state.own.brokers[usize::from(broker)]);
        // A mutant without the rule has these actions already.
        if self.shared.bound.early_starts && b.alive && self.shared.config.rules.holds(Rule::RegistrationCatchUp) {
            let first = b.applied.map_or(own.resumes_at.unwrap_or(0).into(), |index| index + 1);
            let is_early = |index: &u32| {
                state.shared.metadata.get(*index).is_some_and(|e| e.incarnations[usize::from(broker)] < b.incarnation)
            };
            actions.extend((first..).take_while(is_early).map(|index| Action::Apply { broker, index }));
        }
        if let Some(min_isr) = own.old_min_isr {
            let (mut as_configured, mut of_clients) = (state.shared.clone(), Vec::new());
            set_min_isr(&mut as_configured, broker, min_isr.into());
            self.shared.client_actions(&as_configured, broker, true, &mut of_clients);
            // One thread applies both, so the configuration comes before any further metadata.
            let applies = |action: &Action| matches!(*action, Action::Apply { broker: other, .. } if other == broker);
            actions.retain(|action| !applies(action) && reader_of_min_isr(action) != Some(broker));
            of_clients.retain(|action| !actions.contains(action));
            actions.extend(of_clients);
        }
    }

    /// Notes where in the metadata log a broker that goes down will continue.
    fn go_down(&self, shared: &Packed, own: &mut OwnState, broker: BrokerId) -> Option<()> {
        let applied = shared.broker(broker)?.applied.filter(|_| self.shared.bound.early_starts);
        let resumes_at = applied.map(|index| index as u8).or(own.of(broker).resumes_at);
        *own.of(broker) = OwnBroker { resumes_at, ..OwnBroker::default() };
        Some(())
    }

    /// Takes a shared action, and leaves the state without its normal form.
    pub(super) fn take_shared(&self, state: &mut KafkaState, action: Action) -> Option<()> {
        let (KafkaState { shared, own, .. }, config) = (state, &self.shared.config);
        match action {
            Action::Crash { broker, .. } | Action::Stop { broker, .. } | Action::LoseLog { broker, .. } => {
                self.go_down(shared, own, broker)?;
            }
            Action::CutPower { rack, .. } => rack.iter().try_for_each(|broker| self.go_down(shared, own, broker))?,
            Action::Register { broker, .. } => own.of(broker).awaits_epoch = self.shared.bound.early_starts,
            Action::Unfence { broker } => own.of(broker).awaits_epoch = false,
            Action::Apply { broker, index } => {
                let entry = shared.metadata.get(index)?;
                let is_late = self.applies_configs_late() && entry.leader == Some(broker);
                let old = shared.view(broker).filter(|view| is_late && view.min_isr != entry.min_isr);
                (own.of(broker).resumes_at, own.of(broker).old_min_isr) = (None, old.map(|view| view.min_isr as u8));
            }
            _ => {}
        }
        match reader_of_min_isr(&action).and_then(|broker| Some((broker, own.of(broker).old_min_isr?))) {
            Some((broker, min_isr)) => advance_with_min_isr(shared, broker, min_isr.into(), &action, config).ok(),
            None => advance(shared, &action, config).ok(),
        }
    }

    /// Takes one of these steps, and leaves the state without its normal form.
    pub(super) fn take_own(&self, state: &mut KafkaState, step: OwnStep) -> Option<()> {
        let (KafkaState { shared, own, .. }, mut config) = (state, self.shared.config);
        match step {
            OwnStep::FetchWithoutEpoch { .. } if config.rules.holds(Rule::FetchKnownBrokerEpoch) => return None,
            OwnStep::ApplyConfig { .. } if config.rules.holds(Rule::ConfigWithMetadata) => return None,
            OwnStep::FetchWithoutEpoch { follower, leader } => {
                advance(shared, &step.shared()?, &config).ok()?;
                let fetches = &mut shared.brokers[usize::from(follower)].fetches;
                fetches.iter_mut().find(|fetch| fetch.leader == leader)?.incarnation = NO_BROKER_EPOCH;
            }
            OwnStep::ApplyConfig { broker } => own.of(broker).old_min_isr = None,
            OwnStep::BumpEpoch => {
                bump_partition_epoch(shared, &config);
                own.reorders += 1;
            }
            OwnStep::ReassignOnly { .. } => {
                shared.metadata.entries.last_mut()?.unclean = false;
                advance(shared, &step.shared()?, &config).ok()?;
                shared.metadata.entries.iter_mut().for_each(|entry| entry.unclean = true);
            }
            OwnStep::ElectLater { .. } => {
                // Nobody has requested this election, so the bound does not count it.
                config.budget.elections += 1;
                advance(shared, &step.shared()?, &config).ok()?;
                shared.used.elections -= 1;
            }
        }
        Some(())
    }

    /// Brings a state into its normal form, which keeps the metadata that a starting broker may apply.
    pub(super) fn normalise(&self, state: &mut KafkaState) {
        let last = state.shared.metadata.last_index();
        let first_needed = state.own.brokers.iter().filter_map(|own| own.resumes_at).min();
        normal::normalise_keeping(&mut state.shared, first_needed.map_or(last, u32::from), &self.shared.config);
        let dropped = (last - state.shared.metadata.last_index()) as u8;
        state.own.brokers.iter_mut().filter_map(|own| own.resumes_at.as_mut()).for_each(|index| *index -= dropped);
    }

    pub(super) fn describe_own(&self, before: &Packed, step: OwnStep, after: &Packed) -> String {
        let shared = step.shared().map(|action| describe(before, &action, after, &self.shared.config));
        let shared = shared.unwrap_or_default();
        match step {
            OwnStep::FetchWithoutEpoch { .. } => format!("{shared}, without a broker epoch"),
            OwnStep::ApplyConfig { broker } => format!("broker {broker}: begins to use the new min.insync.replicas"),
            OwnStep::BumpEpoch => "controller: starts a new partition epoch, and changes nothing else".to_owned(),
            OwnStep::ReassignOnly { .. } | OwnStep::ElectLater { .. } => shared,
        }
    }
}

#[cfg(test)]
mod tests {
    use stateright::Model as _;

    use super::*;
    use crate::engine::Explore as _;
    use crate::random_paths;
    use crate::replication::Bound;
    use crate::replication::scopes::WITHOUT_ELR;

    #[test]
    fn each_listed_action_is_possible_and_its_state_can_be_packed() {
        let base = Bound { crashes: 2, lossy: 1, configures: 2, elections: 2, shrinks: 1, orphans: 1, ..WITHOUT_ELR };
        let model = KafkaReplication::new(Bound { early_starts: true, late_configs: true, reorders: 1, ..base });
        random_paths::each_action(&model, |state, action| {
            let (next, mut bytes) = (model.next_state(state, action).expect("the action is possible"), Vec::new());
            model.pack(&next, &mut bytes);
            assert_eq!(model.unpack(&bytes), next);
        });
    }
}
