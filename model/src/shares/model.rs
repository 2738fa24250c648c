//! Lists the actions to try in each state, and connects the model to the engine. The step function decides which of the
//! actions are possible.

use bellwether_trace::{Invariant, Kind};
use stateright::{Expectation, Model, Property};

use super::action::{Acknowledgement, Action};
use super::bounds::Bound;
use super::describe::describe;
use super::state::{BROKERS, Pending, Progress, Role, State, Transaction};
use super::step::{Config, step, step_into};
use super::{pack, properties, symmetry};
use crate::choice::left;
use crate::coordinator_log::survivors;
use crate::engine::{Explore, Reduction};
use crate::rules::Rules;

/// The model's name.
pub const NAME: &str = "shares";

/// A share group (KIP-932) in one partition.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Shares {
    /// The bound and the rules.
    pub config: Config,
}

impl Shares {
    /// The full protocol within a bound.
    pub fn new(bound: Bound) -> Self {
        Shares { config: Config { bound, rules: Rules::ALL } }
    }

    /// Lists the steps that need no budget, in the order in which recovery takes them. The writes in flight come first,
    /// then the current leader and its members. Fetches come last, so that a member acknowledges its records before it
    /// gets more.
    fn recovery(&self, state: &State, out: &mut Vec<Action>) {
        let bound = &self.config.bound;
        out.extend((!state.coordinator.is_committed()).then_some(Action::Commit));
        for (nth, write) in (0..).zip(&state.writes).filter(|(_, write)| write.progress != Progress::Free) {
            out.push(if write.progress == Progress::Sent { Action::Store { nth } } else { Action::Answer { nth } });
        }
        out.extend(state.stored.is_missing.then_some(Action::InitializeAdded));
        let (leader, former) = (state.leader(), state.leader() ^ 1);
        if state.broker(former).role != Role::Follower {
            out.push(Action::Resign { broker: former });
        }
        if left(state.log.end, bound.records) {
            out.push(Action::Produce);
        }
        if state.log.transaction == Transaction::Open {
            out.push(Action::EndTransaction { commit: true });
        }
        for (member, known) in (0..bound.members as u8).zip(&state.members) {
            match known.session {
                None => out.extend([leader, former].map(|broker| Action::Open { member, broker })),
                Some(broker) if state.broker(broker).role == Role::Follower => out.push(Action::Close { member }),
                Some(_) => {}
            }
            let accept = |offset| Action::Acknowledge { member, offset, kind: Acknowledgement::Accept };
            out.extend(known.given.iter().map(accept));
        }
        for (broker, known) in (0..).zip(&state.brokers) {
            match known.role {
                Role::Unloaded => out.push(Action::Load { broker }),
                Role::Loaded if state.log.start > known.start => out.push(Action::Skip { broker }),
                _ => {}
            }
            let abandoned = (0..known.end).filter(|offset| state.is_abandoned(broker, *offset));
            out.extend(abandoned.map(|offset| Action::Expire { broker, offset }));
        }
        let (records, batch) = (bound.records as u8, bound.batch as u8);
        for member in (0..bound.members as u8).filter(|member| state.member(*member).session.is_some()) {
            let ends = (1..=records).filter(|end| end % batch == 0 || *end == records);
            out.extend(ends.map(|until| Action::Fetch { member, until }));
        }
    }

    /// The steps of members that the bound has a budget for.
    fn choices(&self, state: &State, out: &mut Vec<Action>) {
        let (bound, used) = (&self.config.bound, &state.used);
        let kinds = [
            (Acknowledgement::Release, left(used.releases, bound.releases)),
            (Acknowledgement::Reject, left(used.rejects, bound.rejects)),
            (Acknowledgement::Renew, left(used.renews, bound.renews)),
        ];
        for (member, known) in (0..).zip(&state.members) {
            let Some(broker) = known.session else { continue };
            for (kind, _) in kinds.into_iter().filter(|(_, affordable)| *affordable) {
                out.extend(known.given.iter().map(|offset| Action::Acknowledge { member, offset, kind }));
            }
            out.extend(known.released.iter().map(|offset| Action::ReleaseAgain { member, offset }));
            if left(used.closes, bound.closes) && state.broker(broker).role != Role::Follower {
                out.push(Action::Close { member });
            }
        }
    }

    /// The other steps that the bound has a budget for.
    fn faults(&self, state: &State, out: &mut Vec<Action>) {
        let (bound, used) = (&self.config.bound, &state.used);
        for broker in 0..BROKERS as u8 {
            let known = state.broker(broker);
            if left(used.expiries, bound.expiries) {
                let is_timed =
                    |offset: u8| known.holder(offset).is_some() || known.record(offset).pending == Pending::Timed;
                let timed = (0..known.end).filter(|offset| is_timed(*offset) && !state.is_abandoned(broker, *offset));
                out.extend(timed.map(|offset| Action::Expire { broker, offset }));
            }
            out.extend(known.cancelled.iter().map(|offset| Action::Misfire { broker, offset }));
            out.extend(left(used.reloads, bound.reloads).then_some(Action::Unload { broker }));
        }
        for (nth, _) in (0..).zip(&state.writes).filter(|(_, write)| write.progress != Progress::Free) {
            out.extend(left(used.failures, bound.failures).then_some(Action::Fail { nth }));
            out.extend(left(used.late, bound.late).then_some(Action::Repeat { nth }));
        }
        out.extend(left(used.elections, bound.elections).then_some(Action::Elect));
        out.extend((state.log.transaction == Transaction::Open).then_some(Action::EndTransaction { commit: false }));
        let may_repeat = bound.late_initialize && !used.initialized_again && !state.stored.is_missing;
        out.extend(may_repeat.then_some(Action::InitializeAgain));
        if left(used.resets, bound.resets) {
            out.extend((0..=state.log.end).map(|to| Action::Reset { to }));
        }
        if left(used.deletions, bound.deletions) {
            out.extend((1..=state.log.end).map(|below| Action::Delete { below }));
        }
    }

    /// The steps around a failover of the share coordinator.
    fn failovers(&self, state: &State, out: &mut Vec<Action>) {
        let unloaded = || (0..BROKERS as u8).filter(|broker| state.broker(*broker).role == Role::Unloaded);
        // An append needs a step of its own only while a failover can still come before its commit.
        if left(state.used.failovers, self.config.bound.failovers) {
            let sent = (0..).zip(&state.writes).filter(|(_, write)| write.progress == Progress::Sent);
            out.extend(sent.map(|(nth, _)| Action::Append { nth }));
            out.extend(unloaded().map(|broker| Action::AppendRead { broker }));
            out.extend(survivors(state.coordinator.uncommitted).map(|keep| Action::FailOver { keep }));
        }
        if state.used.failovers > 0 {
            out.extend(unloaded().map(|broker| Action::LoadFromDeposed { broker }));
        }
    }
}

impl Model for Shares {
    type State = State;
    type Action = Action;

    fn init_states(&self) -> Vec<State> {
        vec![State::new(&self.config.bound)]
    }

    fn actions(&self, state: &State, out: &mut Vec<Action>) {
        self.recovery(state, out);
        self.choices(state, out);
        self.faults(state, out);
        self.failovers(state, out);
    }

    fn next_state(&self, state: &State, action: Action) -> Option<State> {
        step(state, action, &self.config)
    }

    fn format_action(&self, action: &Action) -> String {
        Action::NAMES[action.kind()].to_owned()
    }

    fn properties(&self) -> Vec<Property<Self>> {
        let with = |i: &Invariant| Property {
            expectation: if i.kind() == Kind::Always { Expectation::Always } else { Expectation::Sometimes },
            name: i.id(),
            condition: CONDITIONS[*i as usize],
        };
        self.config.bound.properties().iter().map(with).collect()
    }
}

fn condition<const I: usize>(model: &Shares, state: &State) -> bool {
    properties::holds(Invariant::ALL[I], state, &model.config.bound)
}

/// Stateright needs a plain function for each property.
const CONDITIONS: [fn(&Shares, &State) -> bool; Invariant::ALL.len()] = crate::engine::conditions!(condition);

impl Explore for Shares {
    fn action_names(&self) -> &'static [&'static str] {
        &Action::NAMES
    }

    fn action_kind(&self, action: &Action) -> usize {
        action.kind()
    }

    fn step_into(&self, state: &State, action: Action, next: &mut State) -> bool {
        step_into(state, action, &self.config, next)
    }

    fn reduction(&self) -> Option<&dyn Reduction<State, Action>> {
        self.is_reducible().then_some(self)
    }

    fn pack(&self, state: &State, out: &mut Vec<u8>) {
        pack::pack(state, out);
    }

    fn unpack(&self, bytes: &[u8]) -> State {
        pack::unpack(bytes)
    }

    fn symmetric(&self, state: &State, out: &mut Vec<u8>) {
        symmetry::symmetric(state, out);
    }

    fn heal(&self, state: &State) -> Option<Action> {
        let mut actions = Vec::with_capacity(32);
        self.recovery(state, &mut actions);
        let mut next = *state;
        actions.into_iter().find(|action| self.step_into(state, *action, &mut next))
    }

    fn settled(&self, state: &State) -> bool {
        properties::settled(state, &self.config.bound)
    }

    fn describe(&self, before: &State, action: &Action, after: &State) -> String {
        describe(before, *action, after)
    }
}
