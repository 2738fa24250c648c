//! Lists the actions to try in each state, and connects the model to the engine. The step function decides which of the
//! actions are possible.

use bellwether_trace::{Invariant, Kind, Rule};
use stateright::{Model, Property};

use super::action::{Action, Call, Config, Trigger};
use super::bounds::Bound;
use super::describe::describe;
use super::state::{MessageKind, PARTITIONS, PRODUCERS, Stage, State};
use super::step::{step, step_into};
use super::{pack, properties};
use crate::choice::{best_possible, left, offer};
use crate::coordinator_log::survivors;
use crate::engine::{Explore, Reduction};

/// The model's name.
pub const NAME: &str = "transactions";

/// [The transactions of one transactional id](crate::transactions).
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Transactions {
    /// The limits of the exploration.
    pub bound: Bound,
    /// The parameters of the step function.
    pub config: Config,
}

impl Transactions {
    /// The full protocol within a bound.
    pub fn new(bound: Bound) -> Self {
        Transactions { bound, config: bound.config() }
    }

    /// The protocol without one rule.
    pub fn mutant(bound: Bound, rule: Rule) -> Self {
        let mut model = Self::new(bound);
        model.config.rules = model.config.rules.without(rule);
        model
    }

    /// The failovers that [`Action::Failover`] does not cover, and the steps of a deposed coordinator. The state's other
    /// actions begin at `first` in `out`.
    fn failover_actions(&self, state: &State, first: usize, out: &mut Vec<Action>) {
        let (bound, uncommitted) = (&self.bound, state.appended_len);
        let fails_over = left(state.used.failovers, bound.failovers);
        let deposes = left(state.used.failovers, bound.deposed);
        // Without the key, an append is interrupted only if the successor would act on it, and could then lose it.
        let is_at_risk =
            !self.config.rules.holds(Rule::TxnLoadCommitted) && left(state.used.failovers + 1, bound.failovers);
        if bound.deposed == 0 && !is_at_risk {
            return;
        }
        let responds = state.deposed.0.is_some_and(|memory| memory.txn.is_some());
        for nth in first..out.len() {
            let Some(trigger) = out[nth].trigger() else { continue };
            offer(out, responds, Action::Deposed { trigger });
            for keep in survivors(uncommitted + 1).filter(|_| fails_over) {
                offer(out, deposes || is_at_risk && keep > uncommitted, Action::Interrupt { trigger, keep });
            }
        }
        for keep in survivors(uncommitted).filter(|_| fails_over) {
            offer(out, keep > 0, Action::Elect { keep });
            offer(out, deposes, Action::Depose { keep });
        }
        offer(out, fails_over && state.lost.is_some(), Action::Restore);
        for partition in (0..PARTITIONS as u8).filter(|_| state.deposed.0.is_some()) {
            out.push(Action::Deposed { trigger: Trigger::Call(Call::Marker(partition)) });
        }
    }

    /// The actions that fit a producer's stage, and that the bound has a budget for.
    fn producer_actions(&self, state: &State, producer: u8, out: &mut Vec<Action>) {
        let (used, bound, this) = (&state.used, &self.bound, &state.producers[usize::from(producer)]);
        let delays = left(used.late, bound.late);
        if this.stage == Stage::Out {
            let overlaps = left(used.overlaps, bound.overlaps);
            // Producers are interchangeable, so the first one starts first.
            let starts = match producer {
                0 => state.running() == 0 || overlaps,
                _ => state.producers[0].stage != Stage::Out && overlaps,
            };
            return offer(out, starts, Action::Start { producer });
        }
        offer(out, this.stage == Stage::Starting, Action::Init { producer });
        offer(out, this.stage == Stage::Ready, Action::Begin { producer });
        offer(out, left(used.crashes, bound.crashes), Action::Crash { producer });
        offer(out, left(used.bumps, bound.bumps), Action::Bump { producer });
        offer(out, this.stage == Stage::Starting && delays, Action::Delay { call: Call::Init(producer) });
        for partition in (0..PARTITIONS as u8).filter(|_| this.stage == Stage::Open) {
            let (action, call) = if self.config.older && !this.added.contains(partition) {
                (Action::Add { producer, partition }, Call::Add(producer, partition))
            } else {
                (Action::Produce { producer, partition }, Call::Produce(producer, partition))
            };
            out.push(action);
            offer(out, delays, Action::Delay { call });
        }
        let aborts = this.stage == Stage::Aborting || left(used.aborts, bound.aborts);
        for commit in [true, false].into_iter().filter(|commit| this.is_busy() && (*commit || aborts)) {
            out.push(Action::End { producer, commit });
            offer(out, delays, Action::Delay { call: Call::End(producer, commit) });
        }
    }
}

/// Whether no running producer has a transaction.
pub(super) fn is_abandoned(state: &State) -> bool {
    state.producers.iter().all(|producer| !producer.is_busy())
}

impl Model for Transactions {
    type State = State;
    type Action = Action;

    fn init_states(&self) -> Vec<State> {
        vec![State::default()]
    }

    fn actions(&self, state: &State, out: &mut Vec<Action>) {
        let (used, bound) = (&state.used, &self.bound);
        let (prepared, delays) = (state.txn.phase.is_prepared(), left(used.late, bound.late));
        let first = out.len();
        offer(out, prepared, Action::Complete);
        // Only the timeout ends a transaction whose producer is gone, so that timeout does not count as a fault.
        offer(out, left(used.timeouts, bound.timeouts) || is_abandoned(state), Action::Timeout);
        offer(out, state.logged != state.txn || state.appended_len > 0, Action::Replicate);
        offer(out, left(used.failovers, bound.failovers), Action::Failover);
        offer(out, bound.reads, Action::Look);
        offer(out, state.reader.waits, Action::Read);
        offer(out, prepared && delays, Action::Delay { call: Call::Complete });
        for partition in 0..PARTITIONS as u8 {
            let unmarked = state.unmarked.contains(partition);
            offer(out, unmarked, Action::Marker { partition });
            offer(out, left(used.expiries, bound.expiries), Action::Forget { partition });
            offer(out, unmarked && delays, Action::Delay { call: Call::Marker(partition) });
        }
        for (nth, message) in (0..).zip(&state.late) {
            offer(out, message.kind != MessageKind::Nothing, Action::Arrive { nth });
        }
        (0..PRODUCERS as u8).for_each(|producer| self.producer_actions(state, producer, out));
        self.failover_actions(state, first, out);
    }

    fn next_state(&self, state: &State, action: Action) -> Option<State> {
        step(state, &action, &self.config)
    }

    fn within_boundary(&self, state: &State) -> bool {
        // Allow one epoch beyond `MOST_EPOCHS`. A search that gets there violates txn.epoch-forward, instead of
        // silently leaving states out. A new producer id can skip an epoch.
        state.txn.epoch <= properties::MOST_EPOCHS + 1 + u8::from(self.config.epochs.max > 0)
    }

    fn format_action(&self, action: &Action) -> String {
        Action::NAMES[action.kind()].to_owned()
    }

    fn properties(&self) -> Vec<Property<Self>> {
        let with = |i: &Invariant| Property {
            expectation: match i.kind() {
                Kind::Always => stateright::Expectation::Always,
                _ => stateright::Expectation::Sometimes,
            },
            name: i.id(),
            condition: CONDITIONS[*i as usize],
        };
        self.bound.properties().iter().map(with).collect()
    }
}

fn condition<const I: usize>(model: &Transactions, state: &State) -> bool {
    let invariant = Invariant::ALL[I];
    let excused = invariant.kind() == Kind::Always && !properties::is_guaranteed(invariant, state, &model.config);
    excused && model.config.rules.waives_invariants() || properties::holds(invariant, state, &model.config)
}

/// Stateright needs a plain function for each property.
const CONDITIONS: [fn(&Transactions, &State) -> bool; Invariant::ALL.len()] = crate::engine::conditions!(condition);

/// The order of recovery steps. None for faults, and for choices of a producer.
fn recovery_rank(action: &Action) -> Option<u32> {
    Some(match action {
        Action::Replicate => 0,
        Action::Read => 1,
        Action::Arrive { .. } => 2,
        Action::Marker { .. } => 3,
        Action::Complete => 4,
        Action::End { commit: true, .. } => 5,
        Action::Add { .. } => 6,
        Action::Produce { .. } => 7,
        Action::Begin { .. } => 8,
        Action::Init { .. } => 9,
        Action::Start { .. } => 10,
        Action::Timeout => 11,
        _ => return None,
    })
}

impl Explore for Transactions {
    fn action_names(&self) -> &'static [&'static str] {
        Action::NAMES
    }

    fn action_kind(&self, action: &Action) -> usize {
        action.kind()
    }

    fn step_into(&self, state: &State, action: Action, next: &mut State) -> bool {
        step_into(state, &action, &self.config, next)
    }

    fn reduction(&self) -> Option<&dyn Reduction<State, Action>> {
        self.is_reducible().then_some(self)
    }

    fn pack(&self, state: &State, out: &mut Vec<u8>) {
        pack::pack(state, &self.config, out);
    }

    fn unpack(&self, bytes: &[u8]) -> State {
        pack::unpack(bytes, &self.config)
    }

    fn symmetric(&self, state: &State, out: &mut Vec<u8>) {
        pack::pack(state, &self.config, out);
    }

    fn heal(&self, state: &State) -> Option<Action> {
        let aborting = |producer: &u8| state.producers[usize::from(*producer)].stage == Stage::Aborting;
        if let Some(producer) = (0..PRODUCERS as u8).find(aborting) {
            let action = Action::End { producer, commit: false };
            if self.next_state(state, action).is_some() {
                return Some(action);
            }
        }
        let is_recovery = |action: &Action| match action {
            Action::Start { .. } => state.running() == 0,
            Action::Timeout => is_abandoned(state),
            _ => true,
        };
        best_possible(self, state, |action| recovery_rank(action).filter(|_| is_recovery(action)))
    }

    fn settled(&self, state: &State) -> bool {
        properties::settled(state, &self.config)
    }

    fn describe(&self, before: &State, action: &Action, after: &State) -> String {
        describe(before, action, after, &self.config)
    }
}
