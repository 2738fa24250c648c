//! Ties the model of transactions to `specs/transactions.spec`.
//!
//! Processes, partitions and epochs keep the model's numbers. A transaction has the number of its epoch, and one record
//! for each partition. The model drops a transaction that has ended, so the tie keeps a [`History`] of each. The theorem
//! leaves out the protocol before KIP-890, epochs that run out, and a bump that gets the current epoch. So does the tie.
//!
//! A record that the coordinator has appended is a step of the specification only when it is committed. Until then, the
//! messages that have led to it count as still in flight.

mod explain;

use bellwether_model::bound::line;
use bellwether_model::engine::Explore as _;
use bellwether_model::transactions::facts::{Appended, Fact};
use bellwether_model::transactions::guards::Reply;
use bellwether_model::transactions::properties::MOST_EPOCHS;
use bellwether_model::transactions::{
    self, Action, Bound, Call, Guard, Message, MessageKind, OFFSETS, OUTPUT, PARTITIONS, PRODUCERS, Phase,
    RecordStatus, Set, Stage, Transactions, Txn, mutants, scopes, step,
};
use stateright::Model as _;

use crate::spec::Spec;
use crate::structure::{Structure, Value};
use crate::theorems::{Models, Ties};
use crate::tie::{Calls, Check, Step, Tie, names};

names!(Names {
    sorts: Transaction, Record, Epoch;
    symbols: transaction, partition, epoch, previous, outcome, prepared, included, unmarked, known, ongoing, stored,
        open, aborted, ready, running, epoch_of, sent, acknowledged, committing, produce, added, end_txn, marker,
        fetching, holds_offsets, next, expected, remembered, loaded, deposed_decision, deposed_included, deposed_idle,
        uncommitted, marker_response;
    actions: receive_epoch, begin, send_record, send_end, receive_outcome, stop, init, fence, time_out, add, end,
        respond_to_end, send_marker, count_marker, complete, fail_over, append, acknowledge, write_marker, forget, look,
        read, fetch_offset, verify, refuse_end, find_duplicate, append_decision, repeat_decision;
});

/// The model's epochs go from 0 to one beyond [`MOST_EPOCHS`].
const EPOCHS: usize = MOST_EPOCHS as usize + 2;

/// One tie for each bound with transaction version 2, endless epochs and one offset in a transaction.
pub(crate) fn ties(spec: &Spec, models: Models) -> Ties {
    let names = Names::of(spec)?;
    let (bounds, rules) = models.bounds(scopes::bounds, |rule| Some(mutants::mutant(rule)?.bound));
    let tie = |bound: Bound| {
        let mut model = Transactions::new(bound);
        model.config.rules = rules;
        Box::new(TransactionsTie { model, names }) as Box<dyn Check>
    };
    Ok(bounds
        .into_iter()
        .filter(|bound| !bound.older && bound.max_epoch == 0 && bound.offset_commits < 2)
        .map(tie)
        .collect())
}

struct TransactionsTie {
    model: Transactions,
    names: Names,
}

#[derive(Clone)]
struct State {
    model: transactions::State,
    /// By epoch.
    history: [History; EPOCHS],
    /// The messages of the step that has led here.
    facts: Vec<Fact>,
}

/// What has happened to the transaction of an epoch.
#[derive(Clone, Copy, Default)]
struct History {
    begun: bool,
    process: Value,
    input: u8,
    sent: Set,
    acked: Set,
    committing: bool,
    records: [RecordStatus; PARTITIONS],
    /// Whether the waiting fetch has found the output below the last stable offset.
    fetching: bool,
}

/// The number of a transaction's record.
fn record(epoch: u8, partition: u8) -> Value {
    Value::from(epoch) * PARTITIONS as Value + Value::from(partition)
}

/// The request or the marker that an action sends, whether or not it is delayed.
fn call(action: Action) -> Option<Call> {
    match action {
        Action::Produce { producer, partition } => Some(Call::Produce(producer, partition)),
        Action::End { producer, commit } => Some(Call::End(producer, commit)),
        Action::Marker { partition } => Some(Call::Marker(partition)),
        Action::Delay { call } => Some(call),
        Action::Interrupt { trigger, .. } => call(trigger.into()),
        Action::Deposed { trigger } => call(trigger.into()).filter(|call| !matches!(call, Call::Marker(_))),
        _ => None,
    }
}

impl State {
    fn epoch_of(&self, producer: u8) -> u8 {
        self.model.producers[usize::from(producer)].epoch
    }

    /// The process that sends the requests of this epoch.
    fn sender(&self, epoch: u8) -> Value {
        self.history[usize::from(epoch)].process
    }

    /// The history after a step, according to the step's messages.
    fn history_after(&self, action: Action, facts: &[Fact]) -> [History; EPOCHS] {
        let (mut history, of) = (self.history, |producer| usize::from(self.epoch_of(producer)));
        match (action, call(action)) {
            (Action::Begin { producer }, _) => {
                history[of(producer)] = History { begun: true, process: producer.into(), ..History::default() };
            }
            (Action::Look, _) => history.iter_mut().for_each(|txn| {
                txn.fetching =
                    matches!(txn.records[usize::from(OUTPUT)], RecordStatus::Committed | RecordStatus::Aborted);
            }),
            (_, Some(Call::Produce(producer, partition))) => {
                history[of(producer)].sent = history[of(producer)].sent.with(partition);
            }
            (_, Some(Call::End(producer, commit))) => history[of(producer)].committing |= commit,
            _ => {}
        }
        for fact in facts {
            match *fact {
                Fact::Append { epoch, partition, outcome: Ok(Appended::Opens | Appended::Joins), .. } => {
                    history[usize::from(epoch)].records[usize::from(partition)] = RecordStatus::Open;
                }
                Fact::Marker { partition, commit, outcome: Ok(()), .. } => {
                    let records = history.iter_mut().map(|txn| &mut txn.records[usize::from(partition)]);
                    for status in records.filter(|status| **status == RecordStatus::Open) {
                        *status = if commit { RecordStatus::Committed } else { RecordStatus::Aborted };
                    }
                }
                _ => {}
            }
        }
        history
    }

    /// Overwrites the history with the model's own attempts, for each transaction that can still change.
    fn with_attempts(mut self) -> State {
        let model = &self.model;
        for (at, attempt) in (0..).zip(&model.attempts) {
            let producer = model.producers.iter().find(|producer| producer.is_busy() && producer.attempt == at);
            let is_record = |message: &&Message| matches!(message.kind, MessageKind::Produce | MessageKind::Asked);
            let late = model.late.iter().filter(is_record).find(|message| message.attempt == at);
            let open = attempt.records.iter().position(|status| *status == RecordStatus::Open);
            let epoch = producer.map(|producer| producer.epoch).or(late.map(|message| message.epoch));
            if let Some(epoch) = epoch.or(open.map(|partition| model.partitions[partition].epoch)) {
                let txn = &mut self.history[usize::from(epoch)];
                (txn.input, txn.acked, txn.records) = (attempt.input, attempt.acked, attempt.records);
            }
        }
        self
    }
}

impl Tie for TransactionsTie {
    type State = State;
    type Action = Action;

    fn bound(&self) -> String {
        line(&self.model.bound.values())
    }

    fn capacity(&self, sort: &str) -> usize {
        match sort {
            "Process" => PRODUCERS,
            "Partition" => PARTITIONS,
            "Sequence" => 2,
            "Record" => EPOCHS * PARTITIONS,
            _ => EPOCHS,
        }
    }

    fn start(&self, _: &mut Calls) -> State {
        State { model: self.model.init_states()[0], history: Default::default(), facts: Vec::new() }
    }

    fn steps(&self, state: &State, out: &mut Vec<Step<Self>>) {
        let mut actions = Vec::new();
        self.model.actions(&state.model, &mut actions);
        for action in actions {
            let after = self.model.next_state(&state.model, action);
            if let Some(model) = after.filter(|after| self.model.within_boundary(after)) {
                let facts = step::facts(&state.model, &action, &self.model.config);
                let history = state.history_after(action, &facts);
                out.push(Step::new(action, State { model, history, facts }.with_attempts()));
            }
        }
    }

    fn explain(&self, before: &State, action: Action, after: &State, calls: &mut Calls) -> bool {
        explain::step(&self.names, before, action, after, calls);
        let is_previous = |epoch| epoch > 0 && epoch == before.model.txn.previous_epoch;
        !matches!(after.facts[..], [Fact::Init { epoch, reply: Reply::Stores(_) }, ..] if is_previous(epoch))
    }

    fn map(&self, state: &State, out: &mut Structure) {
        let (names, model, txn) = (&self.names, &state.model, state.model.txn);
        // After a failover, an uncommitted record may have the next epoch.
        let epochs = EPOCHS.min(1 + usize::from(txn.epoch) + usize::from(model.used.failovers > 0));
        out.resize(names.Epoch, epochs);
        out.resize(names.Transaction, epochs);
        out.resize(names.Record, epochs * PARTITIONS);
        out.set(names.holds_offsets, &[OFFSETS.into()], true);
        out.set(names.epoch, &[], txn.epoch);
        out.set(names.previous, &[], txn.epoch.saturating_sub(1));
        out.set(names.outcome, &[true.into()], matches!(txn.phase, Phase::PrepareCommit | Phase::CompleteCommit));
        out.set(names.outcome, &[false.into()], matches!(txn.phase, Phase::PrepareAbort | Phase::CompleteAbort));
        out.set(names.prepared, &[], txn.phase.is_prepared());
        for (partition, known) in (0u8..).zip(&model.partitions) {
            out.set(names.included, &[partition.into()], txn.partitions.contains(partition));
            out.set(names.unmarked, &[partition.into()], model.unmarked.contains(partition));
            out.set(names.known, &[partition.into()], known.epoch);
            out.set(names.ongoing, &[partition.into()], model.is_open(partition));
            out.set(names.expected, &[partition.into()], model.is_open(partition));
        }
        for (process, producer) in (0..).zip(&model.producers) {
            out.set(names.ready, &[process, producer.epoch.into()], producer.stage == Stage::Ready);
            out.set(names.running, &[process, producer.epoch.into()], producer.is_busy());
        }
        (0..epochs as u8).for_each(|epoch| self.map_transaction(state, epoch, out));
        model.late.iter().for_each(|message| self.map_message(state, message, out));
        model.uncommitted().iter().chain(&model.lost).for_each(|record| self.map_uncommitted(state, record, out));
        for partition in txn.partitions.minus(model.unmarked).iter().filter(|_| txn.phase.is_prepared()) {
            out.send(names.marker_response, &[partition.into(), txn.epoch.into()]);
        }
    }

    fn unmapped(&self) -> Vec<usize> {
        let names = &self.names;
        vec![names.loaded, names.deposed_decision, names.deposed_included, names.deposed_idle]
    }

    /// As with the ghosts, a state has the history of the first path that has reached it.
    fn identify(&self, state: &State, out: &mut Vec<u8>) {
        self.model.pack(&state.model, out);
    }

    fn describe(&self, before: &State, action: Action, after: &State) -> String {
        self.model.describe(&before.model, &action, &after.model)
    }
}

impl TransactionsTie {
    fn map_transaction(&self, state: &State, epoch: u8, out: &mut Structure) {
        let (names, txn) = (&self.names, &state.history[usize::from(epoch)]);
        out.set(names.epoch_of, &[epoch.into()], if txn.begun { epoch } else { 0 });
        out.set(names.committing, &[epoch.into()], txn.committing);
        for (partition, status) in (0..).zip(txn.records) {
            let record = [record(epoch, partition)];
            out.set(names.transaction, &record, epoch);
            out.set(names.partition, &record, partition);
            out.set(names.next, &record, 1u8);
            out.set(names.sent, &record, txn.sent.contains(partition));
            out.set(names.acknowledged, &record, txn.acked.contains(partition));
            out.set(names.stored, &record, status != RecordStatus::Missing);
            out.set(names.open, &record, status == RecordStatus::Open);
            out.set(names.remembered, &record, status == RecordStatus::Open);
            out.set(names.aborted, &record, status == RecordStatus::Aborted);
        }
        if state.model.reader.waits && txn.fetching {
            out.send(names.fetching, &[record(epoch, OUTPUT)]);
        }
    }

    fn map_uncommitted(&self, state: &State, appended: &Txn, out: &mut Structure) {
        let (names, txn) = (&self.names, state.model.logged);
        let (sender, epoch) = (state.sender(txn.epoch), txn.epoch.into());
        match appended.phase {
            Phase::Empty => {}
            Phase::Ongoing => {
                for partition in appended.partitions.minus(txn.partitions).iter() {
                    out.send(names.produce, &[sender, record(txn.epoch, partition), epoch]);
                }
            }
            Phase::PrepareCommit => {
                out.send(names.end_txn, &[sender, epoch, true.into()]);
                out.send(names.uncommitted, &[epoch, true.into(), appended.epoch.into()]);
            }
            Phase::PrepareAbort => out.send(names.uncommitted, &[epoch, false.into(), appended.epoch.into()]),
            Phase::CompleteCommit | Phase::CompleteAbort => {
                txn.partitions.iter().for_each(|partition| out.send(names.marker_response, &[partition.into(), epoch]));
            }
        }
    }

    fn map_message(&self, state: &State, message: &Message, out: &mut Structure) {
        let (names, sender) = (&self.names, state.sender(message.epoch));
        let (epoch, partition, commit) = (message.epoch.into(), message.partition.into(), message.commit.into());
        match message.kind {
            MessageKind::Produce | MessageKind::Asked => {
                out.send(names.produce, &[sender, record(message.epoch, message.partition), epoch]);
                if message.guard == Guard::Valid {
                    out.send(names.added, &[partition, epoch]);
                }
            }
            MessageKind::End => out.send(names.end_txn, &[sender, epoch, commit]),
            MessageKind::Marker => out.send(names.marker, &[partition, epoch, commit]),
            // InitProducerId needs no request in the specification, and a second completion must change nothing.
            MessageKind::Init | MessageKind::Complete | MessageKind::Add | MessageKind::Nothing => {}
        }
    }
}
