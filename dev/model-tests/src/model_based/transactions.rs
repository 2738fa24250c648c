//! Model-based tests of transactions.
//!
//! `trace` derives the events from the model's states and messages alone. `replay` sends each message to the core, and
//! expects the model's response and the trace's events.

pub mod choices;
mod replay;
mod trace;

use bellwether_core::{Millis, Rules};
use bellwether_model::transactions::facts::Fact;
use bellwether_model::transactions::ids::Epochs;
use bellwether_model::transactions::step::{facts, step};
use bellwether_model::transactions::{
    Action, Call, ExtendedTransactions, LATE, MessageKind, OFFSETS, OUTPUT, PARTITIONS, PRODUCERS, State,
};
use bellwether_trace::{Line, Producer, TxnError};
use stateright::Model;

use super::Mismatch;
use super::walker::{self, Protocol};
use crate::scenarios::transactions::logs::Topic;
use crate::scenarios::transactions::{BEGINNING, Cluster, TIMEOUT, skip_to_epoch};
use trace::Trace;

/// A path of the model of transactions, within an extended bound.
pub type ExtendedPath = walker::Path<ExtendedTransactions>;
type Step = walker::Step<State, Action>;

impl Protocol for ExtendedTransactions {
    fn after(&self, state: &State, action: Action) -> Option<State> {
        let sends_message = || !facts(state, &action, &self.config).is_empty();
        self.next_state(state, action).or_else(|| sends_message().then_some(*state))
    }

    fn trace(path: &ExtendedPath) -> Vec<Line> {
        Trace::of(path).into_lines()
    }

    fn replay(path: &ExtendedPath, rules: Rules) -> Result<(), Mismatch> {
        replay::replay(path, rules)
    }
}

/// The messages of a step, each with its outcome.
pub fn extended_messages(model: &ExtendedTransactions, step: &walker::Step<State, Action>) -> Vec<Fact> {
    facts(&step.before, &step.action, &model.config)
}

/// The transactional id, and its first producer id.
const ID: &str = "a";
const PRODUCER_ID: i64 = 1;

/// The core's epoch for an epoch of the model's first producer id. If that id runs out, it does so in both.
fn shifted(epochs: Epochs, epoch: i16) -> i16 {
    if epochs.max == 0 { epoch } else { i16::MAX - i16::from(epochs.max) + epoch }
}

/// The cluster before the first step of a path.
fn cluster(path: &ExtendedPath, rules: Rules) -> Cluster {
    Cluster::after(rules, |cluster| {
        cluster.metadata.older = path.model.config.older;
        if path.model.bound.max_epoch > 0 {
            skip_to_epoch(cluster, shifted(path.model.bound.epochs(), -1));
        }
    })
}

/// The topic of one of the model's partitions.
fn topic(partition: u8) -> Topic {
    if partition == OUTPUT { Topic::Data } else { Topic::Offsets }
}

/// Which coordinator takes part in a step.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Coordinator {
    Current,
    /// The current one, which is replaced before the step's record is committed.
    Interrupted,
    /// The deposed one. The step's states have its memory as their transaction.
    Deposed,
}

/// A step with its messages, and with what a cluster has but the model lacks: a clock, and identities for records.
struct DetailedStep {
    /// The index of the model's step. [`Action::Interrupt`] has two detailed steps: the append, and the failover.
    nth: usize,
    coordinator: Coordinator,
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
    /// The error if the coordinator fences the step's request.
    refusal: TxnError,
}

impl DetailedStep {
    /// The core's producer for one of the model's epochs.
    fn producer(&self, epoch: impl Into<i32>) -> Producer {
        let Producer { id, epoch } = self.before.epochs.producer(epoch.into() as u8);
        Producer { id: PRODUCER_ID + id, epoch: if id == 0 { shifted(self.before.epochs, epoch) } else { epoch } }
    }

    /// The producer id that the coordinator may give out in this step.
    fn unused_id(&self) -> i64 {
        self.producer(self.before.txn.epoch).id + i64::from(self.before.txn.epoch > 0)
    }

    fn wall(&self) -> i64 {
        BEGINNING + self.now as i64
    }

    /// Whether the coordinator's log is committed after this step. Only a mutant acts before that.
    fn is_committed(&self) -> bool {
        self.after.uncommitted().is_empty() && self.after.logged == self.after.txn
    }

    /// The offset that the step's record commits.
    fn offset(&self, input: u8) -> u8 {
        let is_first = self.place.is_some() && self.before.delays_first_commit(OFFSETS);
        if is_first { input } else { input + 1 }
    }
}

/// Expresses a step in the actions that have no trigger, each with its messages.
fn parts(model: &ExtendedTransactions, taken: &Step) -> Vec<(Coordinator, Step, Vec<Fact>)> {
    let Step { before, action, after } = *taken;
    let mut facts = extended_messages(model, taken);
    match action {
        Action::Interrupt { trigger, keep } => {
            let keeps_all = Action::Interrupt { trigger, keep: before.appended_len + 1 };
            let txn = step(&before, &keeps_all, &model.config).expect("the record may survive").last_record();
            let appended = State { txn, ..before };
            let of_failover = Vec::from_iter(facts.pop());
            vec![
                (Coordinator::Interrupted, Step { before, action: trigger.into(), after: appended }, facts),
                (Coordinator::Current, Step { before: appended, action: Action::Elect { keep }, after }, of_failover),
            ]
        }
        Action::Deposed { trigger } => {
            let mut usual = Step { before, action: trigger.into(), after };
            if let Some(txn) = before.deposed.0.and_then(|memory| memory.txn) {
                usual.before = State { txn, logged: txn, ..before };
                usual.after = State { txn, logged: txn, ..after };
            }
            vec![(Coordinator::Deposed, usual, facts)]
        }
        _ => vec![(Coordinator::Current, *taken, facts)],
    }
}

fn detailed_steps(path: &ExtendedPath) -> Vec<DetailedStep> {
    let (mut steps, mut now) = (Vec::new(), 0);
    let (mut begun, mut delayed, mut marked) = ([0; PRODUCERS], [0; LATE], [0; PARTITIONS]);
    let numbered =
        path.steps.iter().enumerate().flat_map(|(nth, taken)| std::iter::repeat(nth).zip(parts(&path.model, taken)));
    for (nth, (coordinator, Step { before, action, after }, facts)) in numbered {
        now += if action == Action::Timeout { 2 * TIMEOUT } else { 1 };
        let refusal = |epoch, ends| before.guards(&path.model.config).refusal(before.epochs.producer(epoch), ends);
        let refusal = match facts.last() {
            Some(Fact::Add { epoch, .. } | Fact::Verify { epoch, .. }) => refusal(*epoch, false),
            Some(Fact::End { epoch, .. }) => refusal(*epoch, true),
            _ => TxnError::ProducerFenced,
        };
        let mut step = DetailedStep {
            nth,
            coordinator,
            action,
            facts,
            before,
            after,
            now,
            place: None,
            attempt: 0,
            since: 0,
            refusal,
        };
        match action {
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
