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
    Action, Call, Config, LATE, MessageKind, OFFSETS, OUTPUT, PARTITIONS, PRODUCERS, State, Transactions, Trigger, Txn,
};
use bellwether_trace::{Line, Producer, TxnError};
use stateright::Model;

use super::Mismatch;
use super::walker::{self, Protocol};
use crate::scenarios::transactions::logs::Topic;
use crate::scenarios::transactions::{BEGINNING, Cluster, TIMEOUT, skip_to_epoch};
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

/// The transactional id, and its first producer id.
const ID: &str = "a";
const PRODUCER_ID: i64 = 1;

/// The core's epoch for an epoch of the model's first producer id. If that id runs out, it does so in both.
fn shifted(epochs: Epochs, epoch: i16) -> i16 {
    if epochs.max == 0 { epoch } else { i16::MAX - i16::from(epochs.max) + epoch }
}

/// The cluster before the first step of a path.
fn cluster(path: &Path, rules: Rules) -> Cluster {
    Cluster::after(rules, |cluster| {
        cluster.metadata.older = path.model.config.older;
        if path.model.bound.max_epoch > 0 {
            skip_to_epoch(cluster, shifted(path.model.config.epochs, -1));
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
    config: Config,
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
        let Producer { id, epoch } = self.config.epochs.producer(epoch.into() as u8);
        Producer { id: PRODUCER_ID + id, epoch: if id == 0 { shifted(self.config.epochs, epoch) } else { epoch } }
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
        let is_first = self.place.is_some() && self.config.delays_first_commit(OFFSETS);
        if is_first { input } else { input + 1 }
    }
}

/// What one coordinator does in a step, as an action without a trigger.
struct Part {
    coordinator: Coordinator,
    step: Step,
    messages: Vec<Fact>,
}

/// Expresses a step in the actions that have no trigger.
fn parts(model: &Transactions, taken: &Step) -> Vec<Part> {
    let messages = messages(model, taken);
    match taken.action {
        Action::Interrupt { trigger, keep } => {
            let appended = State { txn: interrupted_record(model, &taken.before, trigger), ..taken.before };
            let append = Step { before: taken.before, action: trigger.into(), after: appended };
            let failover = Step { before: appended, action: Action::Elect { keep }, after: taken.after };
            let (of_failover, of_append) = messages.into_iter().partition(|fact| matches!(fact, Fact::Serve { .. }));
            vec![
                Part { coordinator: Coordinator::Interrupted, step: append, messages: of_append },
                Part { coordinator: Coordinator::Current, step: failover, messages: of_failover },
            ]
        }
        Action::Deposed { trigger } => {
            let mut step = Step { action: trigger.into(), ..*taken };
            if let Some(txn) = taken.before.deposed.0.and_then(|memory| memory.txn) {
                step.before = State { txn, logged: txn, ..step.before };
                step.after = State { txn, logged: txn, ..step.after };
            }
            vec![Part { coordinator: Coordinator::Deposed, step, messages }]
        }
        _ => vec![Part { coordinator: Coordinator::Current, step: *taken, messages }],
    }
}

/// The record that a coordinator appends before it is interrupted. A state shows it only if the successor keeps it.
fn interrupted_record(model: &Transactions, before: &State, trigger: Trigger) -> Txn {
    let keeps_all = Action::Interrupt { trigger, keep: before.appended_len + 1 };
    step(before, &keeps_all, &model.config).expect("the record may survive").last_record()
}

fn detailed_steps(path: &Path) -> Vec<DetailedStep> {
    let config = path.model.config;
    let (mut steps, mut now) = (Vec::new(), 0);
    let (mut begun, mut delayed, mut marked) = ([0; PRODUCERS], [0; LATE], [0; PARTITIONS]);
    let numbered =
        path.steps.iter().enumerate().flat_map(|(nth, taken)| std::iter::repeat(nth).zip(parts(&path.model, taken)));
    for (nth, Part { coordinator, step: Step { before, action, after }, messages: facts }) in numbered {
        now += if action == Action::Timeout { 2 * TIMEOUT } else { 1 };
        let refusal = |epoch, ends| before.guards(&config).refusal(config.epochs.producer(epoch), ends);
        let refusal = match facts.last() {
            Some(Fact::Add { epoch, .. } | Fact::Verify { epoch, .. }) => refusal(*epoch, false),
            Some(Fact::End { epoch, .. }) => refusal(*epoch, true),
            _ => TxnError::ProducerFenced,
        };
        let mut step = DetailedStep {
            config,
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
                step.place = before.late.iter().position(|message| message.kind == MessageKind::Nothing);
                if let (Call::Produce(producer, _), Some(place)) = (call, step.place) {
                    delayed[place] = begun[usize::from(producer)];
                }
            }
            Action::Arrive { nth } => (step.place, step.attempt) = (Some(nth.into()), delayed[usize::from(nth)]),
            // While a message is in flight, the producer must not look expired: use a time before the last marker.
            Action::Forget { partition } => {
                let calm = before.late.iter().all(|message| message.kind == MessageKind::Nothing);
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
