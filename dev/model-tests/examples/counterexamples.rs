//! Writes the bad traces of replication. Each is from a broker that lacks one rule: the shortest counterexample if the
//! model check catches the mutant, otherwise a path up to the first step that the rule forbids. Run it as `cargo run
//! --release -p bellwether-model-tests --example counterexamples DIR [RULE…]`.

use std::path::PathBuf;

use bellwether_model::engine::{Explore, Options, Trail, explore};
use bellwether_model::replication::mutants::{ExpectedResult, Mutant, mutant};
use bellwether_model::replication::{Acks, Action, Batch, BrokerId, Log, Packed, Replication, Rules};
use bellwether_model_tests::model_based::replication::{Path, Plan, late_messages};
use bellwether_oracle::reader::runs_of;
use bellwether_oracle::{judge, undetectable};
use bellwether_trace::{Event, Invariant, Kind, ProducerBatch, Rule};
use stateright::Model;

fn main() -> std::io::Result<()> {
    let mut args = std::env::args().skip(1);
    let dir = PathBuf::from(args.next().unwrap_or_else(|| "conformance/traces/bad".into()));
    let only: Vec<String> = args.collect();
    let mut unfit = 0;
    for rule in Rule::ALL.iter().filter(|r| only.is_empty() || only.iter().any(|o| o == r.id())) {
        let Some(mutant) = mutant(*rule) else { continue };
        if let Some(why) = undetectable(*rule) {
            println!("{rule}: no trace can show a violation: {why}");
            continue;
        }
        if mutant.bound.deletes {
            println!("{rule}: the oracle checks it outside the model, so its trace is left unchanged");
            continue;
        }
        match trace(&mutant) {
            Ok((text, what)) => {
                std::fs::write(dir.join(format!("{rule}.ndjson")), text)?;
                println!("{rule}: {what}");
            }
            Err(why) => {
                unfit += 1;
                println!("{rule}: NOT WRITTEN: {why}");
            }
        }
    }
    if unfit == 0 { Ok(()) } else { Err(std::io::Error::other(format!("{unfit} rules have no trace"))) }
}

/// Returns a trace of the mutant that is rejected for the missing rule, with a description.
fn trace(mutant: &Mutant) -> Result<(Vec<u8>, String), String> {
    let (text, what) = match mutant.expected {
        // In a trace, a follower has only one fetch in flight to each leader.
        ExpectedResult::Caught(wanted) if mutant.bound.stale == 0 => {
            let (invariant, trail) = counterexample(mutant, wanted).ok_or("the model check does not catch it")?;
            let what = format!("{} steps, breaks {invariant}", trail.depth);
            (written(mutant, &trail).map_err(|why| format!("{what}, but {why}"))?, what)
        }
        _ => {
            let text = forbidden(mutant.rule).ok_or("no counterexample, and no forbidden step found")?;
            (text, "no counterexample, but a forbidden step".into())
        }
    };
    match rejected_for(&text) {
        Some((_, Some(id))) if id == mutant.rule.id() => Ok((text, what)),
        Some((line, id)) => {
            Err(format!("{what}, but line {line} is rejected for {}", id.unwrap_or("no known rule".into())))
        }
        None => Err(format!("{what}, but it is accepted")),
    }
}

/// The line at which a trace is rejected, and the id.
fn rejected_for(text: &[u8]) -> Option<(u64, Option<String>)> {
    let verdict = judge(&runs_of(&[("path".into(), text.to_vec())])[0], Rules::ALL);
    verdict.rejected_at.map(|at| (at.line, at.id))
}

/// A trace without the rule that ends with the first step that the rule forbids; the shortest of many paths.
fn forbidden(rule: Rule) -> Option<Vec<u8>> {
    let rules = Rules::ALL.without(rule);
    let mut shortest: Option<(usize, Path)> = None;
    let mut consider = |mut path: Path| {
        let rejected = rejected_for(&path.one_file()).filter(|(_, id)| id.as_deref() == Some(rule.id()));
        let at = rejected.map(|(line, _)| line as usize - 1);
        if let Some(lines) = at.filter(|at| shortest.as_ref().is_none_or(|(s, _)| at < s)) {
            path.truncate(lines);
            shortest = Some((lines, path));
        }
    };
    let plan = Plan { rules, brokers: 2, partitions: 1, min_isr: 2, lossy: true, drivable: true, ..PLAN };
    for script in late_messages() {
        let mut path = Path::scripted(rule.id(), plan.clone());
        if script.into_iter().all(|action| path.try_take(action, None)) {
            consider(path);
        }
    }
    for seed in 0..200 {
        let min_isr = 1 + (seed % 2) as u32;
        consider(Path::new(seed, Plan { brokers: 2 + (seed % 2) as i32, min_isr, steps: 150, ..plan.clone() }));
    }
    shortest.map(|(_, path)| path.one_file())
}

const PLAN: Plan = Plan { lossy: true, ..Plan::BASE };

fn counterexample(mutant: &Mutant, wanted: Option<Invariant>) -> Option<(Invariant, Trail)> {
    let model = Replication::mutant(mutant.bound, mutant.rule);
    let properties = mutant.bound.properties();
    let mut options = Options { convergence: wanted == Some(Invariant::Convergence), ..Options::default() };
    for (i, property) in properties.iter().enumerate() {
        let stop = wanted.is_none_or(|w| w == *property || w == Invariant::Convergence);
        options.stop_at |= u64::from(stop && property.kind() == Kind::Always) << i;
    }
    let outcome = explore(&model, &options, None);
    let found = properties.iter().zip(&outcome.discoveries).filter_map(|(i, t)| Some((*i, t.clone()?)));
    let found = found.filter(|(i, _)| i.kind() == Kind::Always && wanted.is_none_or(|w| w == *i));
    let unhealed = outcome.unhealed.clone().map(|t| (Invariant::Convergence, t));
    found.chain(unhealed).min_by_key(|(_, t)| t.depth)
}

/// Converts the path of a search to a trace. The search leaves out messages that change nothing. If such a message
/// blocks the next step, it is delivered first.
fn written(mutant: &Mutant, trail: &Trail) -> Result<Vec<u8>, String> {
    let model = Replication::mutant(mutant.bound, mutant.rule);
    let (bound, rules) = (&mutant.bound, Rules::ALL.without(mutant.rule));
    let (spares, min_isr, unclean, elr) = (bound.spares as i32, bound.min_isr, bound.unclean, bound.elr);
    let brokers = bound.brokers as i32 + spares;
    let plan = Plan { brokers, spares, min_isr, unclean, elr, rules, ..PLAN };
    let mut path = Path::scripted(mutant.rule.id(), plan);
    let mut state = model.init_states().into_iter().next().ok_or("no initial state")?;
    let take = |path: &mut Path, state: &Packed, action: Action| -> Result<(), String> {
        let behind = match action {
            Action::Apply { index, .. } => Some(state.metadata.last_index() - index),
            _ => None,
        };
        // A broker that was never registered has no metadata at all, but the rule is about metadata older than its
        // registration.
        let mut behind = behind;
        if let Action::Apply { broker, .. } = action
            && (0..mutant.bound.brokers as u8)
                .map(Some)
                .chain([None])
                .any(|leader| path.try_take(Action::Register { broker, leader, clean: false }, None))
        {
            behind = behind.map(|n| n + 1);
        }
        if !path.try_take(action, behind) {
            let brokers: Vec<u8> = path.state().ids().collect();
            for broker in brokers {
                path.try_take(Action::AlterPartition { broker, leader: None }, None);
                path.try_take(Action::LearnIsr { broker }, None);
            }
            if !path.try_take(action, behind) {
                return Err(format!("{action:?} is not possible"));
            }
        }
        Ok(())
    };
    for (i, nth) in trail.choices.iter().enumerate() {
        let last = i + 1 == trail.choices.len();
        let mut actions = Vec::new();
        model.actions(&state, &mut actions);
        let action = *actions.get(*nth).ok_or("the search took a different step")?;
        let after = model.next_state(&state, action).ok_or("the search took a different step")?;
        let sent = |batch: Batch| named(&after, batch);
        match action {
            Action::Validate { broker } if last => read_on(&mut path, broker, &after)?,
            Action::Validate { .. } => {}
            Action::OutOfOrder { broker, batch } => {
                path.say(broker, |tp| Event::OutOfOrder { tp, producer: sent(batch) });
            }
            // The batch may no longer be in the log.
            Action::Duplicate { broker, batch: Some(batch), end } => {
                path.say(broker, |tp| Event::Duplicate { tp, end: end.into(), producer: sent(batch) });
            }
            Action::Produce { broker, acks, batch } => {
                let first = path.state().used.records;
                take(
                    &mut path,
                    &state,
                    Action::Produce { broker, acks, batch: Batch { producer: 0, first, ..batch } },
                )?;
                if mutant.bound.idempotent {
                    path.amend(|event| {
                        if let Event::Produce { producer, .. } = event {
                            *producer = Some(sent(batch))
                        }
                    });
                }
            }
            _ => {
                take(&mut path, &state, action)?;
                asks(&mut path, &state);
            }
        }
        state = after;
    }
    // A failure to converge only shows while the cluster should recover.
    let healing = if trail.steps.len() > trail.choices.len() { 30 } else { 0 };
    for _ in 0..healing {
        let Some(action) = model.heal(&state) else { break };
        take(&mut path, &state, action)?;
        state = model.next_state(&state, action).ok_or("the search took a different step")?;
    }
    Ok(path.one_file())
}

/// A batch of the search, in the form used in traces.
fn named(state: &Packed, batch: Batch) -> ProducerBatch {
    let sequence = |id| state.sent.sequence(id) as i32;
    let (base_sequence, last_sequence) = (sequence(batch.first), sequence(batch.first + batch.count - 1));
    ProducerBatch { id: batch.producer.into(), epoch: 0, base_sequence, last_sequence }
}

/// Adds the fetch fields of the search's consumer to the last event, if that event is the consumer's read.
fn asks(path: &mut Path, state: &Packed) {
    let Some(consumer) = &state.consumer else { return };
    let position = consumer.log.end();
    let last = position.checked_sub(1).and_then(|at| consumer.log.record(at));
    path.amend(|event| {
        if let Event::Read { fetch_offset, leader_epoch, last_fetched_epoch, .. } = event {
            (*fetch_offset, *leader_epoch) = (position.into(), consumer.epoch as i32);
            *last_fetched_epoch = last.map_or(-1, |record| record.epoch as i32);
        }
    });
}

/// Lets a consumer continue reading, although it should have been told that its records are gone. First appends records
/// beyond the consumer's position.
fn read_on(path: &mut Path, broker: BrokerId, state: &Packed) -> Result<(), String> {
    let position = state.consumer.as_ref().map_or(0, |consumer| consumer.log.end());
    let end = |path: &Path| path.state().broker(broker).map_or(0, |b| b.log.end());
    while end(path) <= position {
        let batch = Batch { producer: 0, first: path.state().used.records, count: 1 };
        if !path.try_take(Action::Produce { broker, acks: Acks::One, batch }, None) {
            return Err("its leader cannot append more records".into());
        }
    }
    let end = end(path);
    path.try_take(Action::HighWatermark { broker, to: end }, None);
    if !path.try_take(Action::Read { broker, end }, None) {
        return Err("no more records are committed".into());
    }
    asks(path, state);
    Ok(())
}
