//! Lists the actions to try in each state, and connects the model to the engine.

use bellwether_trace::{Invariant, Kind};
use stateright::{Expectation, Model, Property};

use super::describe::describe;
use super::state::{Call, Stage, State};
use super::{Action, Bound, pack, properties};
use crate::check::Harms;
use crate::choice::{best_possible, left, offer};
use crate::engine::Explore;
use crate::engine::liveness::{Fairness, Live};
use crate::groups::{self, Groups, MemberId};
use crate::rules::Rules;
use crate::transactions::{OFFSETS, Phase};

/// The model's name.
pub const NAME: &str = "exactly-once";

/// A consumer group whose members consume, transform and produce in transactions (KIP-447).
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct ExactlyOnce {
    /// The limits of the exploration.
    pub bound: Bound,
    /// The model of their group. Its rules apply to the transactions too.
    pub groups: Groups,
}

impl ExactlyOnce {
    /// The full protocol within a bound.
    pub fn new(bound: Bound) -> Self {
        ExactlyOnce { bound, groups: Groups::new(bound.groups()) }
    }

    pub(super) fn rules(&self) -> Rules {
        self.groups.config.rules
    }

    fn group_actions(&self, state: &State, out: &mut Vec<Action>) {
        // Where processes are interchangeable, process 0 joins first. Among three, the classic leader goes by number.
        let is_symmetric = self.bound.members <= 2 || self.bound.consumer && self.bound.instances == 0;
        let mut actions = Vec::with_capacity(32);
        self.groups.actions(&state.group, &mut actions);
        actions.retain(|action| match *action {
            groups::Action::Enter { member } => !is_symmetric || member <= state.group.used.joins,
            groups::Action::Delay { call, .. } => !matches!(call, groups::Call::Commit(_)),
            action => !matches!(action, groups::Action::Process { .. } | groups::Action::Commit { .. }),
        });
        out.extend(actions.into_iter().map(Action::Group));
    }

    /// The actions that fit a process and its transaction, and that the bound has a budget for.
    fn process_actions(&self, state: &State, member: MemberId, out: &mut Vec<Action>) {
        let (bound, used, client) = (&self.bound, &state.used, state.group.client(member));
        let (process, txn, must_abort) = (state.process(member), state.txn(member), state.must_abort(member));
        let is_in = |stages: &[Stage]| stages.contains(&process.stage);
        let awaits_marker = state.awaited(member).any(|write| write.is_marker);
        let unsent = if awaits_marker { txn.unmarked.without(OFFSETS) } else { txn.unmarked };
        out.extend(unsent.iter().map(|log| Action::Marker { member, log }));
        let times_out = left(used.timeouts, bound.txn_timeouts) || state.is_abandoned(member);
        offer(out, txn.phase == Phase::Ongoing && times_out, Action::Timeout { member });
        offer(out, process.late.is_some(), Action::Arrive { member });
        offer(out, is_in(&[Stage::Fenced]), Action::Init { member });
        if state.awaited(member).any(|write| !write.is_marker) {
            return;
        }
        let may_abort = is_in(&[Stage::Writing, Stage::Sending, Stage::Sent]) && left(used.aborts, bound.aborts);
        // A process that has asked to commit must learn the result, and cannot give up.
        let may_bump =
            !is_in(&[Stage::Committing, Stage::Fenced]) && client.stage.wants() && left(used.bumps, bound.bumps);
        for (call, fits) in [
            (Call::Offsets, is_in(&[Stage::Writing, Stage::Sending]) && !must_abort),
            (Call::Commit, is_in(&[Stage::Sent, Stage::Committing])),
            (Call::Abort, must_abort || may_abort),
            (Call::Bump, is_in(&[Stage::Bumping]) || may_bump),
        ] {
            offer(out, fits, Action::Send { member, call });
            let delays = process.late.is_none() && left(used.late, bound.txn_late);
            offer(out, fits && delays, Action::Delay { member, call });
        }
        if is_in(&[Stage::Idle, Stage::Writing]) || is_in(&[Stage::Sent]) && bound.offsets_twice {
            let unread = client.resumed.iter().filter(|p| left(client.positions[usize::from(*p)], bound.records));
            out.extend(unread.map(|partition| Action::Transform { member, partition }));
        }
    }
}

impl Model for ExactlyOnce {
    type State = State;
    type Action = Action;

    /// Each process already has a producer epoch.
    fn init_states(&self) -> Vec<State> {
        self.groups.init_states().into_iter().map(|group| State { group, ..State::default() }).collect()
    }

    fn actions(&self, state: &State, out: &mut Vec<Action>) {
        self.groups.config.ids().for_each(|member| self.process_actions(state, member, out));
        // At any other time, the next transaction coordinator has the same state as this one.
        let is_marking = state.txns.iter().any(|txn| txn.phase.is_prepared() && txn.unmarked != txn.logs)
            || state.writes.iter().flatten().any(|write| write.is_marker && write.is_awaited);
        offer(out, is_marking && left(state.used.failovers, self.bound.txn_failovers), Action::Failover);
        self.group_actions(state, out);
    }

    /// Counterexamples are also replayed with other rules, so the action may be one that this state does not list.
    fn next_state(&self, state: &State, action: Action) -> Option<State> {
        let (mut next, mut listed) = (*state, Vec::new());
        self.actions(state, &mut listed);
        (listed.contains(&action.without_memory()) && self.step_into(state, action, &mut next)).then_some(next)
    }

    fn within_boundary(&self, state: &State) -> bool {
        self.groups.within_boundary(&state.group)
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
        self.bound.properties().iter().map(with).collect()
    }
}

fn condition<const I: usize>(model: &ExactlyOnce, state: &State) -> bool {
    let may_waive = model.groups.config.rules.waives_invariants();
    model.holds(Invariant::ALL[I], state) || may_waive && model.gives_up(Invariant::ALL[I], state)
}

/// Stateright needs a plain function for each property.
const CONDITIONS: [fn(&ExactlyOnce, &State) -> bool; Invariant::ALL.len()] = crate::engine::conditions!(condition);

impl Explore for ExactlyOnce {
    fn action_names(&self) -> &'static [&'static str] {
        Action::NAMES
    }

    fn action_kind(&self, action: &Action) -> usize {
        action.kind()
    }

    fn step_into(&self, state: &State, action: Action, next: &mut State) -> bool {
        // The model of groups has no step that changes nothing.
        self.apply(state, action, next).is_some() && (matches!(action, Action::Group(_)) || next != state)
    }

    fn pack(&self, state: &State, out: &mut Vec<u8>) {
        pack::pack(state, self, out);
    }

    fn unpack(&self, bytes: &[u8]) -> State {
        pack::unpack(bytes, self)
    }

    fn symmetric(&self, state: &State, out: &mut Vec<u8>) {
        self.pack(state, out);
    }

    /// Recovery takes the first step that fairness requires.
    fn heal(&self, state: &State) -> Option<Action> {
        best_possible(self, state, |action| matches!(self.fairness(state, action), Fairness::Fair(_)).then_some(0))
    }

    fn settled(&self, state: &State) -> bool {
        properties::settled(state, self)
    }

    fn describe(&self, before: &State, action: &Action, after: &State) -> String {
        describe(self, before, *action, after)
    }
}
