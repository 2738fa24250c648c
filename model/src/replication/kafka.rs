//! Replication with Apache Kafka's own steps, where they differ from Bellwether's protocol by more than a missing rule.
//!
//! Most of these are variants of the shared steps, which `Rules::has_kafka_steps` selects. This model adds another: a
//! leader handles a fetch in two steps. `Partition.fetchRecords` checks the leader epoch and releases its lock, and
//! `updateFollowerFetchState` then records the follower's offset without checking again. The module `own_steps` has
//! further steps, which only some bounds allow.

mod own_steps;

use std::sync::LazyLock;

use bellwether_trace::{FetchResult, Invariant, Rule};
use stateright::{Model, Property};

use self::own_steps::OwnState;
pub use self::own_steps::OwnStep;
use super::properties::is_suspended;
pub use super::step::kafka::reader_of_min_isr;
use super::step::kafka::{NO_BROKER_EPOCH, is_starting};
pub use super::step::kafka::{advance_with_min_isr, bump_partition_epoch, record_fetch, rules_of_first_half};
use super::{
    Action, Bound, BrokerId, MAX_BROKERS, Offset, Packed, Phase, Remote, Replication, fetch_verdict, symmetry,
};
use crate::engine::{Explore, Reduction};
use crate::kafka::Protocol;

/// The replication of one partition by Apache Kafka.
#[derive(Clone, Debug)]
pub struct KafkaReplication {
    /// The steps that both protocols have.
    pub shared: Replication,
    /// A proposed fix: a leader forgets its followers' offsets if it has skipped a leader epoch. False in Kafka.
    pub forgets_after_missed_epoch: bool,
}

/// A fetch whose epoch the leader has checked, but whose offset it has not recorded yet.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Checked {
    pub(super) leader: BrokerId,
    pub(super) follower: BrokerId,
    pub(super) offset: Offset,
    pub(super) has_broker_epoch: bool,
}

/// A state of [`KafkaReplication`].
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct KafkaState {
    pub(crate) shared: Packed,
    pub(super) checked: Option<Checked>,
    own: OwnState,
}

/// An action of [`KafkaReplication`].
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum KafkaAction {
    /// An action that both protocols have.
    Shared(Action),
    /// The first half of a fetch: the leader checks the epoch. The response is lost, so the follower fetches again.
    Check(Checked),
    /// The second half: the leader records the follower's offset.
    Record(Checked),
    /// Another step that only Kafka has.
    Own(OwnStep),
}

impl KafkaReplication {
    /// Kafka 4.4 within a bound.
    pub fn new(bound: Bound) -> Self {
        let mut shared = Replication::new(bound);
        shared.config.rules = Protocol::Kafka44.rules();
        KafkaReplication { shared, forgets_after_missed_epoch: false }
    }

    /// Whether a new leader epoch can fall between the two halves of a fetch.
    pub(super) fn splits_fetches(&self) -> bool {
        !self.shared.config.rules.holds(Rule::FetchOneStep)
    }

    /// Lists the halves of split fetches that are possible. Only one fetch is split at a time.
    pub(super) fn split_actions(&self, state: &KafkaState, out: &mut Vec<KafkaAction>) {
        match state.checked {
            Some(checked) => out.push(KafkaAction::Record(checked)),
            None if self.splits_fetches() => self.splits(&state.shared, out),
            None => {}
        }
    }

    /// Lists the fetches that may be split. These are only the fetches to a leader that was elected again and does not
    /// know it yet.
    fn splits(&self, state: &Packed, out: &mut Vec<KafkaAction>) {
        let Some(leader) = elected_again(state).filter(|leader| !is_starting(state, *leader)) else { return };
        for (follower, broker) in state.ids().zip(&state.brokers) {
            if let Some(fetch) = broker.fetch_to(leader)
                && broker.alive
                && [broker.incarnation, NO_BROKER_EPOCH].contains(&fetch.incarnation)
                && let Some((FetchResult::Ok, _)) = fetch_verdict(state, follower, leader, 0, &self.shared.config)
            {
                let (offset, has_broker_epoch) = (fetch.fetch_offset, fetch.incarnation != NO_BROKER_EPOCH);
                out.push(KafkaAction::Check(Checked { leader, follower, offset, has_broker_epoch }));
            }
        }
    }

    /// The leader that forgets its followers' offsets in this step because of the proposed fix, if there is one.
    pub(super) fn forgetting_leader(&self, before: &Packed, action: Action) -> Option<BrokerId> {
        let Action::Apply { broker, index } = action else { return None };
        let forgets = self.forgets_after_missed_epoch
            && before.leads(broker)
            && before.metadata.get(index)?.leader_epoch > before.view(broker)?.leader_epoch + 1;
        forgets.then_some(broker)
    }

    /// The state after an action, without its normal form.
    pub(crate) fn take(&self, before: &KafkaState, action: KafkaAction) -> Option<KafkaState> {
        let mut after = before.clone();
        match action {
            KafkaAction::Shared(action) => {
                self.take_shared(&mut after, action)?;
                if let Some(leader) = self.forgetting_leader(&before.shared, action) {
                    after.shared.brokers[usize::from(leader)].remote = [None; MAX_BROKERS];
                }
            }
            KafkaAction::Check(_) if !self.splits_fetches() => return None,
            KafkaAction::Check(checked) => checked.check(&mut after.shared),
            KafkaAction::Record(checked) => checked.record(&mut after.shared),
            KafkaAction::Own(step) => self.take_own(&mut after, step)?,
        }
        after.checked = before.checked_after(action, &after.shared);
        Some(after)
    }

    /// Whether an invariant about leaders does not apply, because a starting broker takes itself for the leader.
    pub(crate) fn suspends(&self, invariant: Invariant, state: &KafkaState) -> bool {
        self.shared.bound.early_starts && is_suspended(invariant, &state.shared, &self.shared.config)
    }
}

/// The controller's leader, if that broker still leads in an earlier epoch.
pub(super) fn elected_again(state: &Packed) -> Option<BrokerId> {
    state.controller().leader.filter(|leader| state.leads(*leader) && state.current_leader().is_none())
}

impl KafkaState {
    /// The state without its split fetch.
    pub fn shared(&self) -> &Packed {
        &self.shared
    }

    /// The same part of the state, for a step of your own to change.
    pub fn shared_mut(&mut self) -> &mut Packed {
        &mut self.shared
    }

    /// The fetch that is split after an action, which has led to `after`.
    pub(super) fn checked_after(&self, action: KafkaAction, after: &Packed) -> Option<Checked> {
        let checked = match action {
            KafkaAction::Shared(_) | KafkaAction::Own(_) => self.checked,
            KafkaAction::Check(checked) => Some(checked),
            KafkaAction::Record(_) => None,
        };
        checked.filter(|checked| checked.can_be_recorded(after))
    }
}

impl Checked {
    /// The effect of [`KafkaAction::Check`] on the shared state.
    pub(super) fn check(self, state: &mut Packed) {
        state.brokers[usize::from(self.follower)].fetches.retain(|fetch| fetch.leader != self.leader);
    }

    /// The effect of [`KafkaAction::Record`] on the shared state.
    pub(super) fn record(self, state: &mut Packed) {
        let (Checked { leader, offset, .. }, follower) = (self, usize::from(self.follower));
        let incarnation = if self.has_broker_epoch { state.brokers[follower].incarnation } else { NO_BROKER_EPOCH };
        let remote = Remote { end: offset, incarnation };
        state.brokers[usize::from(leader)].remote[follower] = Some(remote);
        // A newer fetch may be waiting in the leader's purgatory. The follower repeats that fetch after
        // replica.fetch.wait.max.ms, which corrects the offset.
        state.brokers[follower]
            .fetches
            .retain(|fetch| fetch.leader != leader || fetch.phase != Phase::Received || fetch.fetch_offset == offset);
    }

    /// Whether the second half of a split fetch can still have an effect. A leader that steps down, or drops the
    /// replica, discards the object into which the offset would be written.
    fn can_be_recorded(&self, state: &Packed) -> bool {
        let assigned = state.view(self.leader).is_some_and(|view| view.replicas.contains(self.follower));
        state.leads(self.leader) && assigned && state.brokers[usize::from(self.follower)].alive
    }
}

impl Model for KafkaReplication {
    type State = KafkaState;
    type Action = KafkaAction;

    fn init_states(&self) -> Vec<KafkaState> {
        let initial = |shared| KafkaState { shared, checked: None, own: OwnState::default() };
        self.shared.init_states().into_iter().map(initial).collect()
    }

    fn actions(&self, state: &KafkaState, out: &mut Vec<KafkaAction>) {
        let mut shared = Vec::new();
        self.shared.actions(&state.shared, &mut shared);
        if self.has_own_steps() {
            self.list_with_own_steps(state, shared, out);
        } else {
            out.extend(shared.into_iter().map(KafkaAction::Shared));
        }
        self.split_actions(state, out);
    }

    fn next_state(&self, state: &KafkaState, action: KafkaAction) -> Option<KafkaState> {
        let mut next = self.take(state, action)?;
        self.normalise(&mut next);
        Some(next)
    }

    fn properties(&self) -> Vec<Property<Self>> {
        let own = |(shared, invariant): (Property<Replication>, Invariant)| Property {
            expectation: shared.expectation,
            name: shared.name,
            condition: CONDITIONS[invariant as usize],
        };
        self.shared.properties().into_iter().zip(self.shared.bound.properties()).map(own).collect()
    }
}

fn condition<const I: usize>(model: &KafkaReplication, state: &KafkaState) -> bool {
    super::model::CONDITIONS[I](&model.shared, &state.shared) || model.suspends(Invariant::ALL[I], state)
}

const CONDITIONS: [fn(&KafkaReplication, &KafkaState) -> bool; Invariant::ALL.len()] =
    crate::engine::conditions!(condition);

/// The first byte of a packed state without a split fetch.
const WHOLE: u8 = u8::MAX;

impl Explore for KafkaReplication {
    fn action_names(&self) -> &'static [&'static str] {
        static NAMES: LazyLock<Vec<&str>> =
            LazyLock::new(|| [&Action::NAMES[..], &["check", "record"], &OwnStep::NAMES].concat());
        &NAMES
    }

    fn action_kind(&self, action: &KafkaAction) -> usize {
        match action {
            KafkaAction::Shared(action) => action.kind(),
            KafkaAction::Check(_) => Action::NAMES.len(),
            KafkaAction::Record(_) => Action::NAMES.len() + 1,
            KafkaAction::Own(step) => Action::NAMES.len() + 2 + step.kind(),
        }
    }

    fn step_into(&self, state: &KafkaState, action: KafkaAction, next: &mut KafkaState) -> bool {
        match action {
            KafkaAction::Shared(shared)
                if !self.has_own_steps() && self.forgetting_leader(&state.shared, shared).is_none() =>
            {
                let is_possible = self.shared.step_into(&state.shared, shared, &mut next.shared);
                next.checked = state.checked_after(action, &next.shared);
                is_possible
            }
            _ => self.next_state(state, action).map(|after| *next = after).is_some(),
        }
    }

    fn reduction(&self) -> Option<&dyn Reduction<KafkaState, KafkaAction>> {
        self.is_reducible().then_some(self)
    }

    fn pack(&self, state: &KafkaState, out: &mut Vec<u8>) {
        match state.checked {
            Some(Checked { leader, follower, offset, has_broker_epoch }) => {
                out.extend([leader, follower, offset as u8, has_broker_epoch.into()]);
            }
            None => out.push(WHOLE),
        }
        if self.has_own_steps() {
            state.own.pack(out);
        }
        self.shared.pack(&state.shared, out);
    }

    fn unpack(&self, bytes: &[u8]) -> KafkaState {
        let (checked, bytes) = match *bytes {
            [leader, follower, offset, named, ref rest @ ..] if leader != WHOLE => {
                (Some(Checked { leader, follower, offset: offset.into(), has_broker_epoch: named == 1 }), rest)
            }
            _ => (None, &bytes[1..]),
        };
        let (own, bytes) = match self.has_own_steps() {
            true => (OwnState::unpack(bytes), &bytes[OwnState::BYTES..]),
            false => (OwnState::default(), bytes),
        };
        KafkaState { shared: self.shared.unpack(bytes), checked, own }
    }

    /// A split fetch names brokers by number, so a state with such a fetch is not merged with its symmetric variants.
    /// There are few such states.
    fn symmetric(&self, state: &KafkaState, out: &mut Vec<u8>) {
        if state.checked.is_some() {
            return self.pack(state, out);
        }
        out.extend([WHOLE, state.own.reorders]);
        out.extend(symmetry::hash(&state.shared, &state.own.marks()).to_le_bytes());
    }

    fn settled(&self, state: &KafkaState) -> bool {
        state.checked.is_none() && self.shared.settled(&state.shared)
    }

    /// Recovery records a split fetch first, and splits no other.
    fn is_on_its_way(&self, state: &KafkaState) -> bool {
        self.shared.is_on_its_way(&state.shared)
    }

    fn heal(&self, state: &KafkaState) -> Option<KafkaAction> {
        let own = || self.due_steps(state).next().map(KafkaAction::Own);
        state
            .checked
            .map(KafkaAction::Record)
            .or_else(own)
            .or_else(|| self.shared.heal(&state.shared).map(KafkaAction::Shared))
    }

    fn describe(&self, before: &KafkaState, action: &KafkaAction, after: &KafkaState) -> String {
        match *action {
            KafkaAction::Shared(action) => self.shared.describe(&before.shared, &action, &after.shared),
            KafkaAction::Own(step) => self.describe_own(&before.shared, step, &after.shared),
            KafkaAction::Check(Checked { leader, follower, offset, .. }) => {
                format!(
                    "broker {leader}: checks the epoch in the fetch of broker {follower}, whose log ends at {offset}"
                )
            }
            KafkaAction::Record(Checked { leader, follower, offset, .. }) => {
                format!(
                    "broker {leader}: records that the log of broker {follower} ends at {offset}, without checking again"
                )
            }
        }
    }
}
