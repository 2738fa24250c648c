//! Lists the actions to try in each state, and connects the model to the engine. The step function decides which of the
//! actions are possible.

use bellwether_trace::{Invariant, Kind};
use stateright::{Expectation, Model, Property};

use super::action::Action;
use super::bounds::Bound;
use super::describe::describe;
use super::state::{Record, Replica, Role, State};
use super::step::{Config, step};
use super::{pack, properties};
use crate::choice::{left, offer};
use crate::engine::Explore;
use crate::rules::Rules;

/// The model's name.
pub const NAME: &str = "compaction";

/// The replicas of a compacted partition, and their log cleaners.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Compaction {
    /// The bound and the rules.
    pub config: Config,
}

impl Compaction {
    /// The full protocol within a bound.
    pub fn new(bound: Bound) -> Self {
        Compaction { config: Config { bound, rules: Rules::ALL } }
    }

    /// The number of brokers, including the spares.
    pub(crate) fn brokers(&self) -> usize {
        (self.config.bound.brokers + self.config.bound.spares) as usize
    }

    /// Lists the steps that need no budget, in the order in which recovery takes them.
    fn recovery(state: &State, out: &mut Vec<Action>) {
        out.extend(state.open_transaction().map(|commit| Action::Produce { record: Record::Marker { commit } }));
        let assigned = || (0..).zip(&state.replicas).filter(|(_, replica)| replica.role != Role::Unassigned);
        for (broker, replica) in assigned() {
            offer(out, replica.role != Role::Leader, Action::Fetch { broker });
        }
        for (broker, replica) in assigned() {
            out.extend(cleanable(replica).rev().map(|below| Action::Clean { broker, below }));
            // delete.retention.ms counts from the first cleaning that has passed a tombstone or a marker.
            let passed = replica.records.iter().filter(|offset| *offset < replica.cleaned);
            out.extend(passed.map(|offset| Action::Expire { broker, offset }));
        }
    }

    /// The records that the bound has a budget for. Keys are interchangeable, so the first record has key 0.
    fn writes(&self, state: &State, out: &mut Vec<Action>) {
        let (bound, used) = (&self.config.bound, &state.used);
        let may_begin = state.open_transaction().is_none();
        for key in 0..if state.record(0) == Record::None { 1 } else { bound.keys as u8 } {
            let records = [
                (left(used.values, bound.values), Record::Value { key }),
                (left(used.tombstones, bound.tombstones), Record::Tombstone { key }),
                (may_begin && left(used.commits, bound.commits), Record::Transactional { key, commits: true }),
                (may_begin && left(used.aborts, bound.aborts), Record::Transactional { key, commits: false }),
            ];
            records.into_iter().for_each(|(affordable, record)| offer(out, affordable, Action::Produce { record }));
        }
    }

    /// The faults of one broker that the bound has a budget for.
    fn faults(&self, state: &State, broker: u8, out: &mut Vec<Action>) {
        let (bound, used, replica) = (&self.config.bound, &state.used, state.replica(broker));
        let may_reassign = left(used.reassigns, bound.reassigns);
        if replica.role == Role::Unassigned {
            offer(out, may_reassign, Action::Add { broker, keeps: false });
            offer(out, may_reassign && replica.end > 0, Action::Add { broker, keeps: true });
            return;
        }
        let (follows, in_sync) = (replica.role != Role::Leader, replica.role == Role::InSync);
        offer(out, in_sync && left(used.shrinks, bound.shrinks), Action::Shrink { broker });
        offer(out, in_sync && left(used.elections, bound.elections), Action::Elect { broker });
        offer(out, follows && left(used.wipes, bound.wipes), Action::Wipe { broker });
        offer(out, follows && may_reassign, Action::Remove { broker });
        // If the leader crashes while the ISR has another member, that member is elected first.
        if left(used.crashes, bound.crashes) && (follows || state.assigned().all(|other| other.role != Role::InSync)) {
            let may_lose = follows && left(used.lossy, bound.lossy);
            let least = if may_lose { replica.cleaned.max(replica.start) } else { replica.end };
            out.extend((least..=replica.end).map(|end| Action::Crash { broker, end }));
        }
        if left(used.interrupts, bound.interrupts) {
            for below in cleanable(replica) {
                out.extend((1..=below).map(|until| Action::Interrupt { broker, below, until }));
            }
        }
        if left(used.deletions, bound.deletions) {
            let committed = replica.start + 1..=replica.end.min(state.committed);
            out.extend(committed.map(|below| Action::Delete { broker, below }));
        }
    }
}

/// The offsets at which a replica's next cleaning may end: segments may end anywhere.
fn cleanable(replica: &Replica) -> std::ops::RangeInclusive<u8> {
    (replica.cleaned + 1).max(replica.start)..=replica.end
}

impl Model for Compaction {
    type State = State;
    type Action = Action;

    fn init_states(&self) -> Vec<State> {
        vec![State::new(&self.config.bound)]
    }

    fn actions(&self, state: &State, out: &mut Vec<Action>) {
        self.writes(state, out);
        Self::recovery(state, out);
        (0..self.brokers() as u8).for_each(|broker| self.faults(state, broker, out));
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

fn condition<const I: usize>(_: &Compaction, state: &State) -> bool {
    properties::holds(Invariant::ALL[I], state)
}

/// Stateright needs a plain function for each property.
const CONDITIONS: [fn(&Compaction, &State) -> bool; Invariant::ALL.len()] = crate::engine::conditions!(condition);

impl Explore for Compaction {
    fn action_names(&self) -> &'static [&'static str] {
        &Action::NAMES
    }

    fn action_kind(&self, action: &Action) -> usize {
        action.kind()
    }

    fn pack(&self, state: &State, out: &mut Vec<u8>) {
        pack::pack(state, out);
    }

    fn unpack(&self, bytes: &[u8]) -> State {
        pack::unpack(bytes)
    }

    fn symmetric(&self, state: &State, out: &mut Vec<u8>) {
        pack::symmetric(state, self.brokers(), out);
    }

    fn heal(&self, state: &State) -> Option<Action> {
        let mut actions = Vec::with_capacity(32);
        Self::recovery(state, &mut actions);
        actions.into_iter().find(|action| self.next_state(state, *action).is_some())
    }

    fn settled(&self, state: &State) -> bool {
        properties::settled(state)
    }

    fn describe(&self, before: &State, action: &Action, after: &State) -> String {
        describe(before, *action, after)
    }
}
