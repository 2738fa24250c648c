//! Model-based tests of transactions.
//!
//! `trace` derives the events from the model's states and messages alone. `replay` sends each message to the core, and
//! expects the model's response and the trace's events.

mod choices;
mod replay;
mod trace;

use bellwether_core::{Millis, Rules};
use bellwether_model::transactions::facts::Fact;
use bellwether_model::transactions::step::facts;
use bellwether_model::transactions::{
    Action, Call, LATE, MessageKind, OUTPUT, PARTITIONS, PRODUCERS, State, Transactions,
};
use bellwether_trace::{Line, Producer};
use stateright::Model;

use super::Mismatch;
use super::walker::{self, Protocol};
use crate::scenarios::transactions::logs::Topic;
use crate::scenarios::transactions::{BEGINNING, TIMEOUT};
pub use choices::{bound, forbidden, random};
use trace::Trace;

/// A path of the model of transactions.
pub type Path = walker::Path<Transactions>;
type Step = walker::Step<State, Action>;

impl Protocol for Transactions {
    fn after(&self, state: &State, action: Action) -> Option<State> {
        let sends_message = || !facts(state, &action, &self.config).is_empty();
        self.next_state(state, action).or_else(|| sends_message().then_some(*state))
    }

    fn trace(path: &Path) -> Vec<Line> {
        Trace::of(path).into_lines()
    }

    fn replay(path: &Path, rules: Rules) -> Result<(), Mismatch> {
        replay::replay(path, rules)
    }
}

/// The messages of a step, each with its outcome.
pub fn messages(model: &Transactions, step: &walker::Step<State, Action>) -> Vec<Fact> {
    facts(&step.before, &step.action, &model.config)
}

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

/// A step with its messages, and with what a cluster has but the model lacks: a clock, and identities for records.
struct DetailedStep {
    action: Action,
    facts: Vec<Fact>,
    before: State,
    after: State,
    /// The time of the step.
    now: Millis,
    /// The index in the model's `late` of the message that the step delays or delivers.
    place: Option<usize>,
    /// Identifies the attempt of the step's record by the index of the step that began the attempt. The model's own
    /// numbers are not stable.
    attempt: usize,
    /// For [`Action::Forget`]: producers whose last write is before this time are forgotten. In ms since 1970.
    since: i64,
}

impl DetailedStep {
    fn wall(&self) -> i64 {
        BEGINNING + self.now as i64
    }

    /// Whether the coordinator's log is committed after this step. Only a mutant acts before that.
    fn is_committed(&self) -> bool {
        self.after.logged == self.after.txn
    }
}

fn detailed_steps(path: &Path) -> Vec<DetailedStep> {
    let (mut steps, mut now) = (Vec::new(), 0);
    let (mut begun, mut delayed, mut marked) = ([0; PRODUCERS], [0; LATE], [0; PARTITIONS]);
    for (nth, taken @ Step { before, action, after }) in path.steps.iter().enumerate() {
        let facts = messages(&path.model, taken);
        now += if *action == Action::Timeout { 2 * TIMEOUT } else { 1 };
        let mut step = DetailedStep {
            action: *action,
            facts,
            before: *before,
            after: *after,
            now,
            place: None,
            attempt: 0,
            since: 0,
        };
        match *action {
            Action::Begin { producer } => begun[usize::from(producer)] = nth,
            Action::Produce { producer, .. } => step.attempt = begun[usize::from(producer)],
            Action::Delay { call } => {
                step.place = before.late.iter().position(|letter| letter.kind == MessageKind::Nothing);
                if let (Call::Produce(producer, _), Some(place)) = (call, step.place) {
                    delayed[place] = begun[usize::from(producer)];
                }
            }
            Action::Arrive { nth } => (step.place, step.attempt) = (Some(nth.into()), delayed[usize::from(nth)]),
            // While a message is in flight, the producer must not look expired: use a time before the last marker.
            Action::Forget { partition } => {
                let calm = before.late.iter().all(|letter| letter.kind == MessageKind::Nothing);
                step.since = if calm { step.wall() } else { marked[usize::from(partition)] - 1 };
            }
            _ => {}
        }
        if let [Fact::Marker { partition, outcome: Ok(()), .. }] = step.facts[..] {
            marked[usize::from(partition)] = step.wall();
        }
        steps.push(step);
    }
    steps
}
