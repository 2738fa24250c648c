//! Ties the model of replication to `specs/replication.spec`.
//!
//! The specification counts epochs, versions and offsets from 1, and incarnations from 0. It has one step for a crash and
//! the restart after it, so a broker that is down already has its next incarnation.

mod explain;
mod map;

use bellwether_model::bound::line;
use bellwether_model::engine::{Explore, Pace, Reduction};
use bellwether_model::replication::scopes::WITHOUT_ELR;
use bellwether_model::replication::{
    Action, Bound, Log, Offset, Packed, PackedLog, Record, Replication, Rules, mutants, scopes,
};
use stateright::Model;

use crate::spec::Spec;
use crate::structure::{Structure, Value};
use crate::theorems::{Models, Ties};
use crate::tie::{Calls, Check, Step, Tie, names};

names!(Names {
    sorts: Record, Epoch, Version;
    symbols: offset, epoch, at_least, elr_enabled, now, leader_epoch, leader, isr, isr_smaller_than, replica, min_isr,
        elr, last_known_leader, registered, registered_in, incarnation, clean, serving, view, known, known_min_isr, has,
        end, last_epoch, high_watermark, epoch_start, fetched, fetch_offset, fetched_by, expanding, joining, fetch,
        parked, records, diverging, expand, accepted, refused, acknowledged, consumed, lossy, last_leader_lossy;
    actions: create, shrink, depose, elect, elect_eligible, elect_last_known, accept_expansion, refuse_expansion,
        add_replicas, remove_replicas, configure, register, crash, stop, lose_log, apply, learn_registration, produce, send_fetch,
        accept_fetch, reject_fetch, respond, append, truncate, propose_expansion, learn_refusal, commit, acknowledge,
        read, delete;
});

/// Bounds that are searched in every scope, without the reduction.
const UNREDUCED: [Bound; 5] = [
    // These cover the states between the reduction's moves.
    Bound { elr: true, brokers: 2, crashes: 1, lossy: 1, shrinks: 1, ..WITHOUT_ELR },
    Bound { brokers: 2, records: 2, elections: 2, ..WITHOUT_ELR },
    Bound { elections: 1, shrinks: 1, ..WITHOUT_ELR },
    // A removed replica returns; a reassignment is cancelled after its new replica has joined the ISR.
    Bound { brokers: 2, min_isr: 1, reassigns: 2, ..WITHOUT_ELR },
    Bound { elr: true, brokers: 2, spares: 1, shrinks: 1, reassigns: 2, records: 0, ..WITHOUT_ELR },
];

pub fn ties(spec: &Spec, models: Models) -> Ties {
    let (bounds, rules) = models.bounds(scopes::bounds, |rule| Some(mutants::mutant(rule)?.bound));
    let unreduced = UNREDUCED.into_iter().filter(|_| matches!(models, Models::Scope(_)));
    let covered = bounds.into_iter().filter(|bound| !bound.late_reads);
    let tie = |(bound, may_reduce): (Bound, bool)| -> Result<Box<dyn Check>, String> {
        Ok(Box::new(ReplicationTie::new(spec, bound, rules, may_reduce)?))
    };
    covered.map(|bound| (bound, true)).chain(unreduced.map(|bound| (bound, false))).map(tie).collect()
}

pub struct ReplicationTie {
    pub model: Replication,
    names: Names,
    /// Whether the search visits only the states of the model's reduction, as `bellwether check` does. It still checks
    /// every step that the model can take in them.
    is_reduced: bool,
}

impl ReplicationTie {
    pub fn new(spec: &Spec, bound: Bound, rules: Rules, may_reduce: bool) -> Result<Self, String> {
        let mut model = Replication::new(bound);
        model.config.rules = rules;
        let is_reduced = may_reduce && model.reduction().is_some();
        Ok(ReplicationTie { model, names: Names::of(spec)?, is_reduced })
    }
}

#[derive(Clone)]
pub struct State {
    pub model: Packed,
    /// The records that were written on the way here, each with its offset. Their places are their numbers.
    records: Vec<(Record, Offset)>,
    /// Whether the last known leader has registered after it lost records. The model keeps this only for all brokers
    /// together.
    last_leader_lossy: bool,
}

impl State {
    /// The set of the records in a log, if its first record has the offset `first`.
    fn set_of(&self, log: &PackedLog, first: Offset) -> Value {
        let is_in =
            |(record, at): &(Record, Offset)| at.checked_sub(first).and_then(|at| log.record(at)) == Some(*record);
        self.records.iter().zip(0..).fold(0, |set, (record, nth)| set | Value::from(is_in(record)) << nth)
    }

    fn then(&self, action: Action, model: Packed) -> State {
        let mut next = State { model, records: self.records.clone(), last_leader_lossy: self.last_leader_lossy };
        let last_known = next.model.controller().last_known_leader;
        match action {
            Action::Produce { broker, batch, .. } => {
                let log = &next.model.brokers[usize::from(broker)].log;
                let written = (log.end() - batch.count..log.end()).filter_map(|at| Some((log.record(at)?, at)));
                next.records.extend(written.filter(|record| !self.records.contains(record)));
            }
            Action::Register { broker, .. } if last_known == Some(broker) => {
                next.last_leader_lossy |= self.model.brokers[usize::from(broker)].lossy;
            }
            _ => {}
        }
        next.last_leader_lossy &= last_known.is_some();
        next
    }
}

impl Tie for ReplicationTie {
    type State = State;
    type Action = Action;

    fn bound(&self) -> String {
        format!("{}{}", line(&self.model.bound.values()), if self.is_reduced { " (reduced)" } else { "" })
    }

    fn capacity(&self, sort: &str) -> usize {
        let bound = &self.model.bound;
        let restarts = bound.most_restarts();
        let records = bound.records + bound.resends * bound.batch;
        let removals = restarts + bound.fences + bound.shrinks + bound.elections + bound.reassigns;
        (match sort {
            "Broker" => bound.brokers + bound.spares,
            "Size" => bound.brokers + bound.spares + 1,
            "Record" => records,
            "Offset" => records + 1,
            "Incarnation" => restarts + 1,
            "Epoch" => PackedLog::EPOCHS + 1,
            _ => 4 + 4 * (removals + bound.copies) + bound.configures,
        }) as usize
    }

    fn start(&self, calls: &mut Calls) -> State {
        let model = self.model.init_states().swap_remove(0);
        let first = model.controller();
        calls
            .push(self.names.create, &[1, 1, 0, first.isr.0.into(), first.replicas.0.into(), first.min_isr() as Value]);
        model.ids().for_each(|broker| calls.push(self.names.apply, &[broker.into(), 1, false.into()]));
        State { model, records: Vec::new(), last_leader_lossy: false }
    }

    fn steps(&self, state: &State, out: &mut Vec<Step<Self>>) {
        let (mut moves, mut actions) = (Vec::new(), Vec::new());
        if self.is_reduced {
            self.model.choices(Pace::Leaps, &state.model, &mut moves);
        }
        for &chosen in &moves {
            let steps = self.model.whole_move(&state.model, chosen);
            let count = steps.len();
            for (nth, (action, after)) in steps.into_iter().enumerate() {
                let after = out.last().filter(|_| nth > 0).map_or(state, |step| &step.after).then(action, after);
                out.push(Step { action, after, continues: nth > 0, explore: nth + 1 == count });
            }
        }
        self.model.actions(&state.model, &mut actions);
        for action in actions.into_iter().filter(|action| !moves.contains(action)) {
            let after = self.model.whole_step(&state.model, action).map(|after| state.then(action, after));
            out.extend(after.map(|after| Step { explore: !self.is_reduced, ..Step::new(action, after) }));
        }
    }

    fn explain(&self, before: &State, action: Action, after: &State, calls: &mut Calls) -> bool {
        explain::Explanation { names: &self.names, config: &self.model.config, before, after, calls }.step(action)
    }

    fn map(&self, state: &State, out: &mut Structure) {
        map::write(&self.names, state, self.model.config.elr, out);
    }

    fn identify(&self, state: &State, out: &mut Vec<u8>) {
        self.model.identify_whole(&state.model, self.is_reduced, out);
        out.push(state.last_leader_lossy.into());
    }

    fn describe(&self, before: &State, action: Action, after: &State) -> String {
        self.model.describe(&before.model, &action, &after.model)
    }
}
