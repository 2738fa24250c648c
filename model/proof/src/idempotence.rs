//! Ties the model of replication, with idempotent producers, to `specs/idempotence.spec`.
//!
//! The search is that of the tie to `replication.spec`, so it leaves out the steps that the assumed theorems leave out.
//! The model derives a broker's producer state from its log, and keeps no requests: every batch that was sent counts as
//! still in flight.

use bellwether_model::replication::producers::WINDOW;
use bellwether_model::replication::scopes::WITHOUT_ELR;
use bellwether_model::replication::{Action, Batch, Bound, BrokerId, Log, Offset, Packed, PackedLog, mutants, scopes};
use bellwether_trace::ErrorCode;

use crate::replication::{self, ReplicationTie};
use crate::spec::Spec;
use crate::structure::{Structure, Value};
use crate::theorems::{Models, SPECS, Ties};
use crate::tie::{Calls, Check, Step, Tie, names};

names!(Names {
    sorts: Batch, Epoch;
    symbols: producer, first, next, evicts, next_sequence, leads, has, knows, began, wrote, high_watermark, request,
        parked;
    actions: send_batch, read, append, find_duplicate, refuse, acknowledge, lead, commit, copy, truncate;
});

const RETRY: Bound = Bound { brokers: 2, records: 2, idempotent: true, in_flight: 2, resends: 1, ..WITHOUT_ELR };

/// Bounds that are searched in every scope, without the reduction, because the scopes have few idempotent producers.
const UNREDUCED: [Bound; 5] = [
    // A leader is deposed, truncates its log, and leads again.
    Bound { elections: 2, ..RETRY },
    // A crash loses batches of one or two records.
    Bound { batch: 2, min_isr: 1, crashes: 1, lossy: 1, reads: false, ..RETRY },
    // A producer sends more batches than a leader remembers.
    Bound { brokers: 1, min_isr: 1, records: 6, in_flight: 5, reads: false, ..RETRY },
    // A producer's second batch follows that of another producer, so its first one is refused.
    Bound { brokers: 1, min_isr: 1, records: 3, producers: 2, ..RETRY },
    // A removed replica deletes its log, and returns.
    Bound { records: 1, min_isr: 1, reassigns: 2, ..RETRY },
];

pub fn ties(spec: &Spec, models: Models) -> Ties {
    let names = Names::of(spec)?;
    let (bounds, rules) = models.bounds(scopes::bounds, |rule| Some(mutants::mutant(rule)?.bound));
    let unreduced = UNREDUCED.into_iter().filter(|_| matches!(models, Models::Scope(_)));
    let covered = bounds.into_iter().filter(|bound| bound.idempotent && !bound.late_reads);
    let tie = |(bound, may_reduce)| -> Result<Box<dyn Check>, String> {
        Ok(Box::new(IdempotenceTie { inner: ReplicationTie::new(&SPECS[0], bound, rules, may_reduce)?, names }))
    };
    covered.map(|bound| (bound, true)).chain(unreduced.map(|bound| (bound, false))).map(tie).collect()
}

struct IdempotenceTie {
    inner: ReplicationTie,
    names: Names,
}

#[derive(Clone)]
struct State {
    inner: replication::State,
    /// For each epoch that has begun on the way here, the last log and high watermark of its leader.
    leaders: Vec<Option<(PackedLog, Offset)>>,
    /// Whether the last step has refused a retry. That changes only a ghost, so the search would not evaluate it.
    has_refused: bool,
}

impl State {
    fn new(inner: replication::State, mut leaders: Vec<Option<(PackedLog, Offset)>>) -> State {
        leaders.resize(inner.model.controller().leader_epoch as usize + 1, None);
        for (id, broker) in (0..).zip(&inner.model.brokers) {
            if let Some(e) = leads_in(&inner.model, id) {
                leaders[usize::from(e)] = Some((broker.log, broker.high_watermark));
            }
        }
        State { inner, leaders, has_refused: false }
    }

    fn high_watermark(&self, e: Value) -> Offset {
        self.leaders.get(usize::from(e)).copied().flatten().map_or(0, |(_, high_watermark)| high_watermark)
    }
}

/// The epoch in which a broker considers itself the leader.
fn leads_in(model: &Packed, id: BrokerId) -> Option<Value> {
    model.view(id).filter(|_| model.leads(id)).map(|view| view.leader_epoch as Value)
}

/// The number of the batch that has this record. Batches are numbered in the order in which they were first sent.
fn batch_of(model: &Packed, record: u32) -> Value {
    (0..record).filter(|earlier| model.sent.ends_batch(*earlier)).count() as Value
}

/// The batches of a log, each with the offset after it. A part of a batch counts too, so that the tie would notice it.
fn stored<'a>(model: &'a Packed, log: &'a PackedLog) -> impl Iterator<Item = [Value; 2]> + 'a {
    let ends = (1..=log.end()).filter(|end| *end == log.end() || model.ends_batch(log, *end));
    ends.filter_map(|end| Some([batch_of(model, log.record(end - 1)?.id), end as Value]))
}

/// The stored batches whose requests wait for the broker's high watermark.
fn waiting(model: &Packed, id: BrokerId) -> impl Iterator<Item = [Value; 2]> {
    let broker = &model.brokers[usize::from(id)];
    stored(model, &broker.log).filter(|[_, n]| broker.waiting.contains(&Offset::from(*n)))
}

impl IdempotenceTie {
    /// Explains a step that concerns a producer or a consumer.
    fn explain_client(&self, before: &State, action: Action, after: &State, calls: &mut Calls) -> Option<()> {
        let (names, old, new) = (&self.names, &before.inner.model, &after.inner.model);
        let log = |broker: BrokerId| &new.brokers[usize::from(broker)].log;
        let ending_at = |broker, end: Offset| Some(batch_of(new, log(broker).record(end - 1)?.id));
        let number = |batch: Batch| batch_of(new, batch.first);
        (batch_of(old, old.used.records)..batch_of(new, new.used.records))
            .for_each(|x| calls.push(names.send_batch, &[x]));
        match action {
            Action::Produce { broker, batch, .. } => {
                let (e, n) = (leads_in(old, broker)?, log(broker).end() as Value);
                calls.push(names.append, &[broker.into(), e, number(batch), n]);
            }
            Action::Duplicate { broker, batch, end } => {
                let x = batch.map(number).or(ending_at(broker, end))?;
                calls.push(names.find_duplicate, &[broker.into(), leads_in(old, broker)?, x, end as Value]);
            }
            Action::OutOfOrder { broker, batch } if after.has_refused => {
                calls.push(names.refuse, &[broker.into(), number(batch)]);
            }
            Action::Ack { broker, end, error: ErrorCode::None } => {
                calls.push(names.acknowledge, &[leads_in(old, broker)?, ending_at(broker, end)?, end as Value]);
            }
            Action::Read { broker, end } => {
                let e = (0..before.leaders.len() as Value).max_by_key(|e| before.high_watermark(*e))?;
                calls.push(names.read, &[broker.into(), e, end as Value]);
            }
            _ => {}
        }
        Some(())
    }

    /// Explains what replication has done to a broker, whichever step of the model did it.
    fn explain_broker(&self, before: &State, id: BrokerId, after: &State, calls: &mut Calls) {
        let (names, b) = (&self.names, Value::from(id));
        let [(old, led), (new, leads)] = [&before.inner.model, &after.inner.model]
            .map(|model| (model.brokers[usize::from(id)].log, leads_in(model, id)));
        if new.end() < old.end() || led.is_some() && leads.is_none() {
            calls.push(names.truncate, &[b, new.end() as Value]);
        }
        if let Some(e) = leads {
            if led != leads {
                calls.push(names.lead, &[b, e]);
                waiting(&after.inner.model, id).for_each(|[x, n]| calls.push(names.find_duplicate, &[b, e, x, n]));
            }
            if before.high_watermark(e) != after.high_watermark(e) {
                calls.push(names.commit, &[e, after.high_watermark(e) as Value]);
            }
        } else if let Some(last) = (old.end()..new.end()).next_back().and_then(|at| new.record(at)) {
            calls.push(names.copy, &[b, last.epoch as Value, new.end() as Value]);
        }
    }

    fn map_producer(&self, model: &Packed, producer: u8, out: &mut Structure) {
        let (names, newest_first) = (&self.names, model.sent.in_flight(producer, model.used.records, u32::MAX));
        for (nth, batch) in newest_first.iter().enumerate().rev() {
            let (x, first) = (batch_of(model, batch.first), model.sent.sequence(batch.first) as Value);
            out.set(names.producer, &[x], producer);
            out.set(names.first, &[x], first);
            out.set(names.next, &[x], first + batch.count as Value);
            out.set(names.next_sequence, &[producer.into()], first + batch.count as Value);
            out.send(names.request, &[x]);
            for evicted in newest_first.iter().skip(nth + WINDOW) {
                out.set(names.evicts, &[x, batch_of(model, evicted.first)], true);
            }
        }
    }
}

impl Tie for IdempotenceTie {
    type State = State;
    type Action = Action;

    fn bound(&self) -> String {
        self.inner.bound()
    }

    fn capacity(&self, sort: &str) -> usize {
        let bound = &self.inner.model.bound;
        match sort {
            "Producer" => bound.producers as usize,
            "ProducerEpoch" => 1,
            "Batch" => bound.records as usize,
            "Sequence" => bound.records as usize + 1,
            _ => self.inner.capacity(sort),
        }
    }

    fn start(&self, calls: &mut Calls) -> State {
        calls.push(self.names.lead, &[0, 0]);
        State::new(self.inner.start(&mut Calls::default()), Vec::new())
    }

    fn steps(&self, state: &State, out: &mut Vec<Step<Self>>) {
        let mut steps = Vec::new();
        self.inner.steps(&state.inner, &mut steps);
        for Step { action, after, continues, explore } in steps {
            let before = out.last().filter(|_| continues).map_or(state, |step| &step.after);
            // In the model, a new batch that is refused counts as never sent.
            let has_refused =
                matches!(action, Action::OutOfOrder { batch, .. } if batch.first < after.model.used.records);
            let after = State { has_refused, ..State::new(after, before.leaders.clone()) };
            out.push(Step { action, after, continues, explore });
        }
    }

    fn explain(&self, before: &State, action: Action, after: &State, calls: &mut Calls) -> bool {
        self.explain_client(before, action, after, calls);
        after.inner.model.ids().for_each(|id| self.explain_broker(before, id, after, calls));
        self.inner.explain(&before.inner, action, &after.inner, &mut Calls::default())
    }

    fn map(&self, state: &State, out: &mut Structure) {
        let (names, model) = (&self.names, &state.inner.model);
        out.resize(names.Batch, batch_of(model, model.used.records).into());
        out.resize(names.Epoch, state.leaders.len());
        (0..self.inner.model.bound.producers as u8).for_each(|producer| self.map_producer(model, producer, out));
        for (e, leader) in (0..).zip(&state.leaders) {
            let Some((log, high_watermark)) = leader else { continue };
            out.set(names.began, &[e], true);
            out.set(names.high_watermark, &[e], *high_watermark as Value);
            stored(model, log).for_each(|[x, n]| out.set(names.wrote, &[e, x, n], true));
        }
        for (id, broker) in (0..).zip(&model.brokers) {
            for [x, n] in stored(model, &broker.log) {
                out.set(names.has, &[id.into(), x, n], true);
                out.set(names.knows, &[id.into(), x, n], true);
            }
            if let Some(e) = leads_in(model, id) {
                out.set(names.leads, &[id.into(), e], true);
                waiting(model, id).for_each(|[x, n]| out.send(names.parked, &[e, x, n]));
            }
        }
    }

    fn identify(&self, state: &State, out: &mut Vec<u8>) {
        self.inner.identify(&state.inner, out);
        out.push(state.has_refused.into());
    }

    fn describe(&self, before: &State, action: Action, after: &State) -> String {
        self.inner.describe(&before.inner, action, &after.inner)
    }
}
