//! Paths of the model of transactions. A [`Trace`] is written from a path alone, for the oracle to judge, and
//! [`replay()`] checks that the core takes the same steps.

mod choices;
mod replay;
mod trace;

use bellwether_core::Millis;
use bellwether_model::transactions::facts::Fact;
use bellwether_model::transactions::step::facts;
use bellwether_model::transactions::{Action, Call, LATE, Late, OUTPUT, PARTITIONS, PRODUCERS, State, Transactions};
use bellwether_trace::Producer;
use stateright::Model;

use crate::coordinate::transactions::logs::Topic;
use crate::coordinate::transactions::{BEGINNING, TIMEOUT};
pub use choices::forbidden;
pub use replay::{Mismatch, replay};
pub use trace::Trace;

/// The transactional id, and its producer id.
const ID: &str = "a";
const PRODUCER_ID: i64 = 7;

/// The producer with one of the model's epochs, which are counted from 1.
fn producer(epoch: impl Into<i32>) -> Producer {
    Producer { id: PRODUCER_ID, epoch: epoch.into() as i16 - 1 }
}

/// The topic of one of the model's partitions.
fn topic(partition: u8) -> Topic {
    if partition == OUTPUT { Topic::Data } else { Topic::Offsets }
}

/// An action with its effect. If it changes nothing, it is a request that its sender has to repeat.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Move {
    /// The action.
    pub action: Action,
    /// Its messages.
    pub facts: Vec<Fact>,
    /// The state after it.
    pub after: State,
}

impl Move {
    fn new(model: &Transactions, state: &State, action: Action) -> Option<Move> {
        let (next, facts) = (model.next_state(state, action), facts(state, &action, &model.config));
        (next.is_some() || !facts.is_empty()).then(|| Move { action, facts, after: next.unwrap_or(*state) })
    }

    /// All moves in a state.
    fn all(model: &Transactions, state: &State) -> Vec<Move> {
        let mut actions = Vec::new();
        model.actions(state, &mut actions);
        actions.into_iter().filter_map(|action| Move::new(model, state, action)).collect()
    }
}

/// A path from the initial state.
#[derive(Clone, Debug)]
pub struct Path {
    /// The model.
    pub model: Transactions,
    /// The moves.
    pub moves: Vec<Move>,
}

/// A move, with what a cluster has and the model does not: a clock, and names for records.
struct Step<'a> {
    action: Action,
    facts: &'a [Fact],
    before: State,
    after: &'a State,
    /// The time of the step.
    now: Millis,
    /// The place of the late message that it sends or delivers.
    place: Option<usize>,
    /// The attempt of its record: the index of the move that began it. The model renumbers attempts.
    attempt: usize,
    /// For [`Action::Forget`]: the time from which no message is on its way any more, in ms since 1970.
    since: i64,
}

impl Step<'_> {
    fn wall(&self) -> i64 {
        BEGINNING + self.now as i64
    }

    /// Whether the coordinator's log is committed after this step. Only a mutant acts before that.
    fn is_committed(&self) -> bool {
        self.after.logged == self.after.txn
    }
}

impl Path {
    /// The path with these actions. None if one of them is impossible.
    pub fn of(model: Transactions, actions: impl IntoIterator<Item = Action>) -> Option<Path> {
        let mut path = Path { model, moves: Vec::new() };
        for action in actions {
            let next = Move::all(&path.model, &path.state()).into_iter().find(|next| next.action == action)?;
            path.moves.push(next);
        }
        Some(path)
    }

    /// The actions.
    pub fn actions(&self) -> Vec<Action> {
        self.moves.iter().map(|taken| taken.action).collect()
    }

    fn state(&self) -> State {
        self.moves.last().map_or_else(|| self.model.init_states().remove(0), |last| last.after)
    }

    fn steps(&self) -> Vec<Step<'_>> {
        let (mut steps, mut before, mut now) = (Vec::new(), self.model.init_states().remove(0), 0);
        let (mut begun, mut delayed, mut marked) = ([0; PRODUCERS], [0; LATE], [0; PARTITIONS]);
        for (nth, Move { action, facts, after }) in self.moves.iter().enumerate() {
            now += if *action == Action::Timeout { 2 * TIMEOUT } else { 1 };
            let mut step = Step { action: *action, facts, before, after, now, place: None, attempt: 0, since: 0 };
            match *action {
                Action::Begin { producer } => begun[usize::from(producer)] = nth,
                Action::Produce { producer, .. } => step.attempt = begun[usize::from(producer)],
                Action::Delay { call } => {
                    step.place = before.late.iter().position(|letter| letter.kind == Late::Nothing);
                    if let (Call::Produce(producer, _), Some(place)) = (call, step.place) {
                        delayed[place] = begun[usize::from(producer)];
                    }
                }
                Action::Arrive { nth } => (step.place, step.attempt) = (Some(nth.into()), delayed[usize::from(nth)]),
                // While a message is on its way, not even the last marker is old enough.
                Action::Forget { partition } => {
                    let calm = before.late.iter().all(|letter| letter.kind == Late::Nothing);
                    step.since = if calm { step.wall() } else { marked[usize::from(partition)] - 1 };
                }
                _ => {}
            }
            if let [Fact::Marker { partition, outcome: Ok(()), .. }] = facts[..] {
                marked[usize::from(partition)] = step.wall();
            }
            steps.push(step);
            before = *after;
        }
        steps
    }
}
