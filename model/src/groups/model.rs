//! Lists the actions to try in each state, and connects the model to the engine. The step function decides which of the
//! actions are possible.

use bellwether_trace::{Invariant, Kind};
use stateright::{Model, Property};

use super::action::{Action, Call, Config, DeposedStep, Target};
use super::bounds::Bound;
use super::describe::describe;
use super::state::{MemberId, ReplyKind, RequestKind, Set, Stage, State};
use super::step::{choices, deposed_can_act, is_silent, step, step_into};
use super::{pack, properties, symmetry};
use crate::check::Harms;
use crate::choice::{best_possible, left, offer};
use crate::coordinator_log::survivors;
use crate::engine::{Explore, Reduction};

/// The model's name.
pub const NAME: &str = "groups";

/// [A consumer group](crate::groups) and its coordinator.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Groups {
    /// The limits of the exploration.
    pub bound: Bound,
    /// The parameters of the step function.
    pub config: Config,
}

impl Groups {
    /// The full protocol within a bound.
    pub fn new(bound: Bound) -> Self {
        Groups { bound, config: bound.config() }
    }

    /// The actions of the coordinator that the bound has a budget for.
    fn coordinator_actions(&self, state: &State, out: &mut Vec<Action>) {
        let (used, bound) = (&state.used, &self.bound);
        offer(out, state.appended > 0, Action::Replicate);
        offer(out, !state.loaded, Action::Load);
        offer(out, left(used.retention, bound.retention), Action::Retain);
        if left(used.failovers, bound.failovers) {
            out.extend(survivors(state.appended).map(|keep| Action::Failover { keep }));
            if deposed_can_act(state, &self.config) {
                out.extend(survivors(state.appended).map(|keep| Action::Depose { keep }));
            }
        }
        let times_out = left(used.timeouts, bound.timeouts) || state.group.initial;
        offer(out, !self.config.consumer && times_out, Action::CompleteJoin);
    }

    /// The actions of a deposed coordinator, apart from OffsetFetch.
    fn deposed_actions(&self, out: &mut Vec<Action>) {
        for member in self.config.ids() {
            out.extend([DeposedStep::Heartbeat(member), DeposedStep::Expire(member)].map(Action::Deposed));
            if !self.config.consumer {
                out.extend([DeposedStep::Join(member), DeposedStep::Sync(member)].map(Action::Deposed));
            }
        }
        offer(out, !self.config.consumer, Action::Deposed(DeposedStep::CompleteJoin));
    }

    /// The actions that fit a client's stage, and that the bound has a budget for.
    fn member_actions(&self, state: &State, member: MemberId, out: &mut Vec<Action>) {
        let (used, bound, client) = (&state.used, &self.bound, state.client(member));
        let (has_reply, delays) = (client.reply.said != ReplyKind::Nothing, left(used.late, bound.late));
        let sends = client.stage.wants() && !has_reply;
        offer(out, client.stage == Stage::Out && left(used.joins, bound.joins), Action::Enter { member });
        if sends {
            self.with_targets(state, |target| Action::Heartbeat { member, target }, out);
        }
        offer(out, has_reply, Action::Receive { member });
        offer(out, left(used.leaves, bound.leaves), Action::Leave { member });
        offer(out, left(used.crashes, bound.crashes), Action::Crash { member });
        let expires = || left(used.expiries, bound.expiries) || is_silent(state, member, &self.config);
        offer(out, state.group.member(member).present && expires(), Action::Expire { member });
        if client.late.kind != RequestKind::Nothing {
            self.with_targets(state, |target| Action::Arrive { member, target }, out);
        }
        offer(out, left(used.lost, bound.lost), Action::Lose { member });
        if left(used.subscriptions, bound.subscriptions) && client.stage.wants() {
            // Every set but the last, which would leave the client no topic.
            let sets = (0..Set::all(bound.partitions as usize).0).map(Set);
            out.extend(sets.map(|unsubscribed| Action::Subscribe { member, unsubscribed }));
        }
        if self.config.consumer {
            offer(out, client.owned != client.given, Action::Reconcile { member });
            offer(out, sends && delays, Action::Delay { member, call: Call::Heartbeat });
        } else if sends && client.stage == Stage::Joining {
            out.push(Action::Join { member });
        } else if sends && client.stage == Stage::Syncing {
            self.with_targets(state, |target| Action::Sync { member, target }, out);
            offer(out, delays && !state.has_subscriptions, Action::Delay { member, call: Call::Sync });
            // While the group waits for the assignment, it has the subscriptions that the leader was told. A request
            // that is sent later could have been sent then.
            if delays && state.has_subscriptions {
                let targets = choices(state, &Action::Sync { member, target: None }, &self.config);
                out.extend(targets.into_iter().map(|target| Action::DelaySync { member, target }));
            }
        } else {
            offer(out, client.resubscribes || !client.revoking.is_empty(), Action::Reconcile { member });
        }
        for partition in client.owned.union(client.resumed).iter().filter(|_| self.config.records > 0) {
            if client.resumed.contains(partition) {
                out.push(Action::Process { member, partition });
                offer(out, sends, Action::Commit { member, partition });
                offer(out, sends && delays, Action::Delay { member, call: Call::Commit(partition) });
            } else {
                out.push(Action::Resume { member, partition });
                offer(out, state.deposed_offsets.0.is_some(), Action::ResumeDeposed { member, partition });
            }
        }
    }

    /// Lists the action once for each assignment that the assignor may choose, or once without an assignment if the
    /// assignor is not called.
    fn with_targets(&self, state: &State, action: impl Fn(Option<Target>) -> Action, out: &mut Vec<Action>) {
        let targets = choices(state, &action(None), &self.config);
        offer(out, targets.is_empty(), action(None));
        out.extend(targets.into_iter().map(Some).map(action));
    }
}

impl Model for Groups {
    type State = State;
    type Action = Action;

    fn init_states(&self) -> Vec<State> {
        let Bound { cooperative, subscriptions, deposed, loads_uncommitted, .. } = self.bound;
        let has_subscriptions = cooperative || subscriptions > 0;
        vec![State {
            loaded: true,
            cooperative,
            has_subscriptions,
            deposed_steps: deposed as u8,
            loads_uncommitted,
            ..State::default()
        }]
    }

    fn actions(&self, state: &State, out: &mut Vec<Action>) {
        self.coordinator_actions(state, out);
        self.config.ids().for_each(|member| self.member_actions(state, member, out));
        if state.deposed.0.is_some() {
            self.deposed_actions(out);
        }
    }

    fn next_state(&self, state: &State, action: Action) -> Option<State> {
        // Counterexamples are also replayed with other rules, under which a leader may not choose this assignment.
        if let Action::Sync { target: Some(target), .. } = action
            && state.cooperative
            && !choices(state, &action, &self.config).contains(&target)
        {
            return None;
        }
        step(state, &action, &self.config)
    }

    fn within_boundary(&self, state: &State) -> bool {
        // Allow one epoch beyond `MOST_EPOCHS`. A search that gets there violates member.epoch-committed, instead of
        // silently leaving states out.
        state.group.epoch <= properties::MOST_EPOCHS + 1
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

fn condition<const I: usize>(model: &Groups, state: &State) -> bool {
    let is_waived = model.config.rules.waives_invariants() && model.gives_up(Invariant::ALL[I], state);
    is_waived || model.holds(Invariant::ALL[I], state)
}

/// Stateright needs a plain function for each property.
const CONDITIONS: [fn(&Groups, &State) -> bool; Invariant::ALL.len()] = crate::engine::conditions!(condition);

/// The order of recovery steps. None for faults, and for steps that clients take on their own initiative.
fn recovery_rank(model: &Groups, state: &State, action: &Action) -> Option<u32> {
    Some(match *action {
        Action::Load => 0,
        Action::Replicate => 1,
        Action::Receive { .. } => 2,
        Action::Arrive { .. } => 3,
        Action::Reconcile { .. } => 4,
        // Work that an orderly client finishes before it revokes a partition.
        Action::Process { .. } | Action::Commit { .. } if model.config.orderly => 4,
        Action::Heartbeat { .. } => 5,
        Action::Join { .. } => 6,
        Action::Sync { .. } => 7,
        // Recovery removes only members from which the coordinator gets no valid heartbeat.
        Action::Expire { member } => return is_silent(state, member, &model.config).then_some(8),
        Action::CompleteJoin if state.group.initial => 9,
        _ => return None,
    })
}

impl Explore for Groups {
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
        symmetry::symmetric(state, &self.config, out);
    }

    fn heal(&self, state: &State) -> Option<Action> {
        best_possible(self, state, |action| recovery_rank(self, state, action))
    }

    fn settled(&self, state: &State) -> bool {
        properties::settled(state, &self.config)
    }

    fn describe(&self, before: &State, action: &Action, after: &State) -> String {
        describe(before, action, after, &self.config)
    }
}

impl Stage {
    /// Whether a client wants to be a member.
    pub fn wants(self) -> bool {
        matches!(self, Stage::Joining | Stage::Syncing | Stage::In)
    }
}
