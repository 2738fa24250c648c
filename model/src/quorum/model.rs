//! Lists the actions to try in each state, and connects the model to the engine. The step function decides which of the
//! actions are possible.

use std::ops::Range;

use bellwether_trace::{Invariant, Kind, QuorumRole as Role, Rule};
use stateright::{Model, Property};

use super::action::{Action, Call, Delivery};
use super::bounds::Bound;
use super::describe::describe;
use super::properties::{holds, is_guaranteed};
use super::state::{LATE, State};
use super::step::{step, step_into};
use super::{pack, recovery, symmetry};
use crate::choice::left;
use crate::engine::{Explore, Reduction};
use crate::rules::Rules;

/// The model's name.
pub const NAME: &str = "quorum";

/// The controller quorum within a bound.
#[derive(Clone, Debug)]
pub struct Quorum {
    /// The limits of the exploration.
    pub bound: Bound,
    /// The enabled rules.
    pub rules: Rules,
}

impl Quorum {
    /// The full protocol within a bound.
    pub fn new(bound: Bound) -> Self {
        Quorum { bound, rules: Rules::ALL }
    }

    /// The protocol without one rule.
    pub fn mutant(bound: Bound, rule: Rule) -> Self {
        Quorum { bound, rules: Rules::ALL.without(rule) }
    }

    /// The numbers of all nodes.
    pub fn nodes(&self) -> Range<u8> {
        0..(self.bound.voters + self.bound.observers) as u8
    }

    /// The request that a node sends to another node in its current role, if any.
    pub(super) fn request(&self, state: &State, call: Call) -> Option<Action> {
        let sender = state.node(call.from).standing;
        match sender.role {
            _ if call.from == call.to => None,
            Role::Prospective | Role::Candidate => Some(Action::Vote { call }),
            Role::Leader | Role::Resigned => Some(Action::Announce { call }),
            Role::Follower if sender.leader != Some(call.to) && self.votes(state, call.from) => None,
            Role::Follower | Role::Unattached => {
                (self.bound.fetches || state.calm).then_some(Action::Fetch { call, withheld: 0 })
            }
        }
    }

    fn requests(&self, state: &State, from: u8, out: &mut Vec<Action>) {
        let (used, bound) = (&state.used, &self.bound);
        let deliveries = [
            (Delivery::Answered, true),
            (Delivery::Unanswered, left(used.lost, bound.lost)),
            (Delivery::LateRequest, left(used.late, bound.late)),
            (Delivery::LateAnswer, left(used.late, bound.late)),
            (Delivery::Interrupted, left(used.crashes, bound.crashes) && state.node(from).is(Role::Candidate)),
        ];
        for (delivery, _) in deliveries.into_iter().filter(|(_, affordable)| *affordable) {
            for action in self.nodes().filter_map(|to| self.request(state, Call { from, to, delivery })) {
                out.push(action);
                if let (Action::Fetch { call, .. }, Delivery::Answered | Delivery::LateAnswer) = (action, delivery) {
                    let behind = state.node(call.to).log.end.saturating_sub(state.node(from).log.end);
                    out.extend((1..=behind).map(|withheld| Action::Fetch { call, withheld }));
                }
            }
        }
    }

    fn own_actions(&self, state: &State, node: u8, out: &mut Vec<Action>) {
        let (used, bound, me) = (&state.used, &self.bound, state.node(node));
        let mut offer = |affordable: bool, action| out.extend(affordable.then_some(action));
        match me.standing.role {
            Role::Leader => {
                offer(bound.records > 0, Action::Activate { node });
                offer(left(used.records, bound.records), Action::Decide { node });
                offer(left(used.resigns, bound.resigns) || !self.votes(state, node), Action::Resign { node });
                self.nodes().for_each(|voter| offer(left(used.changes, bound.changes), Action::Change { node, voter }));
            }
            Role::Resigned => offer(true, Action::Retire { node }),
            Role::Prospective => offer(true, Action::GiveUp { node }),
            _ => offer(left(used.elections, bound.elections), Action::Prospect { node }),
        }
        offer(me.flushed < me.log.end, Action::Flush { node });
        (1..=me.log.end)
            .for_each(|offset| offer(left(used.snapshots, bound.snapshots), Action::Snapshot { node, offset }));
        (0..=me.log.end - me.flushed)
            .for_each(|lost| offer(left(used.crashes, bound.crashes), Action::Crash { node, lost }));
        offer(bound.wipe && !state.is_wiped(), Action::Wipe { node });
    }

    /// Lists the permanent faults: stopped nodes and cut links. After such a fault, the model takes only steps of
    /// recovery. Injecting the fault earlier would add no behaviour: it only prevents steps, and the search already
    /// covers the executions in which those steps are not taken.
    fn lasting_faults(&self, state: &State, out: &mut Vec<Action>) {
        if left(state.nodes.iter().map(|node| u8::from(node.stopped)).sum(), self.bound.stops) {
            out.extend(self.nodes().map(|node| Action::Stop { node }));
        }
        if left(state.nodes.iter().map(|node| node.cut.len() as u8).sum(), self.bound.cuts) {
            for from in self.nodes() {
                out.extend(
                    self.nodes()
                        .filter(|to| *to != from && state.reaches(from, *to))
                        .map(|to| Action::Cut { from, to }),
                );
            }
        }
    }
}

impl Model for Quorum {
    type State = State;
    type Action = Action;

    fn init_states(&self) -> Vec<State> {
        vec![State::default()]
    }

    fn actions(&self, state: &State, out: &mut Vec<Action>) {
        if !state.calm {
            for node in self.nodes() {
                self.requests(state, node, out);
                self.own_actions(state, node, out);
            }
            out.extend((0..LATE).filter(|nth| state.late[*nth].is_some()).map(|nth| Action::Arrive { nth: nth as u8 }));
        }
        self.lasting_faults(state, out);
        out.push(Action::Wait);
    }

    fn next_state(&self, state: &State, action: Action) -> Option<State> {
        step(state, &action, self)
    }

    fn within_boundary(&self, state: &State) -> bool {
        u32::from(state.used.elections) <= self.bound.elections
    }

    fn format_action(&self, action: &Action) -> String {
        Action::NAMES[action.kind()].to_owned()
    }

    fn properties(&self) -> Vec<Property<Self>> {
        let property = |i: Invariant| match i.kind() {
            Kind::Always => Property::always(i.id(), CONDITIONS[i as usize]),
            _ => Property::sometimes(i.id(), CONDITIONS[i as usize]),
        };
        self.bound.properties().into_iter().map(property).collect()
    }
}

fn condition<const I: usize>(model: &Quorum, state: &State) -> bool {
    let invariant = Invariant::ALL[I];
    // The quorum keeps no history during recovery, so its invariants cannot be evaluated in those states.
    let may_waive = invariant.kind() != Kind::Sometimes && (model.rules.waives_invariants() || state.calm);
    holds(invariant, state, model) || may_waive && !is_guaranteed(invariant, state, model)
}

/// Stateright needs a plain function for each property.
const CONDITIONS: [fn(&Quorum, &State) -> bool; Invariant::ALL.len()] = crate::engine::conditions!(condition);

impl Explore for Quorum {
    fn action_names(&self) -> &'static [&'static str] {
        &Action::NAMES
    }

    fn action_kind(&self, action: &Action) -> usize {
        action.kind()
    }

    fn step_into(&self, state: &State, action: Action, next: &mut State) -> bool {
        step_into(state, &action, self, next)
    }

    fn stutters(&self, action: &Action) -> bool {
        matches!(action, Action::Wait)
    }

    fn reduction(&self) -> Option<&dyn Reduction<State, Action>> {
        self.is_reducible().then_some(self)
    }

    fn pack(&self, state: &State, out: &mut Vec<u8>) {
        pack::pack(&mut { *state }, self.nodes().len(), out);
    }

    fn unpack(&self, bytes: &[u8]) -> State {
        pack::unpack(bytes, self.nodes().len())
    }

    fn symmetric(&self, state: &State, out: &mut Vec<u8>) {
        out.extend(symmetry::hash(state, self).to_le_bytes());
    }

    fn heal(&self, state: &State) -> Option<Action> {
        recovery::next(state, self)
    }

    fn settled(&self, state: &State) -> bool {
        CONDITIONS[Invariant::QuorumConvergence as usize](self, state)
    }

    fn describe(&self, before: &State, action: &Action, after: &State) -> String {
        describe(before, action, after, self)
    }
}
