//! Judges what members see: a confirmed record does not come again, no record is skipped, and the partition recovers.
//!
//! The oracle does not evaluate these invariants for Kafka. The kind of each failure names what came before it, so
//! that another cause gets another kind.

use std::collections::{BTreeMap, BTreeSet};

use bellwether_trace::{Acknowledgement, RecordState};

use super::causes::{self, Cause};
use super::events::Observed;
use super::kafka::{Input, Loaded, singly};
use super::steps::Settings;
use super::topic::Topic;
use crate::outcome::{Judge, Outcome};

/// A state epoch and an offset. A reset makes each record due again.
type Key = (i32, i64);

#[derive(Clone, Copy)]
struct Accept {
    sent: u64,
    confirmed: u64,
    /// `None` if the record was below the start offset.
    deliveries: Option<i16>,
}

#[derive(Default)]
pub struct Guarantees {
    /// The time of the last repeated initialisation.
    pub initialized_again: u64,
    /// By state epoch: the first offset that is due.
    starts: BTreeMap<i32, i64>,
    delivered: BTreeSet<Key>,
    /// The accepts and rejects that were sent, and those that were confirmed.
    unconfirmed: Vec<(Key, Accept)>,
    confirmed: BTreeMap<Key, Accept>,
    /// The time at which the leader has last asked for the stored state.
    read: u64,
    /// The records that a failed fetch has locked.
    undelivered: BTreeSet<Key>,
}

impl Guarantees {
    pub fn starts_at(&mut self, state_epoch: i32, start: i64) {
        self.starts.entry(state_epoch).and_modify(|first| *first = start.max(*first)).or_insert(start);
    }

    pub fn observe(&mut self, step: &Observed<'_>, is_leader: bool, outcome: &mut Outcome) {
        if is_leader && step.reply.call.is_some() && step.reply.write().is_none() {
            self.read = step.now;
        }
        let Some(loaded) = &step.reply.loaded else { return };
        match step.input {
            // Kafka lacks share.start-stored, so each leader that finds no start offset may choose a later one.
            Input::Respond { response: Ok(Some(found)), .. } if found.start.is_none() && step.before.is_none() => {
                self.starts_at(loaded.state_epoch, loaded.start);
            }
            Input::Acknowledge { records, .. } => {
                for (offsets, _) in
                    records.iter().filter(|(_, kind)| matches!(kind, Acknowledgement::Accept | Acknowledgement::Reject))
                {
                    let record = loaded.records.get(&offsets.start).filter(|_| offsets.start >= loaded.start);
                    let accept =
                        Accept { sent: step.now, confirmed: 0, deliveries: record.map(|record| record.deliveries) };
                    self.unconfirmed.push(((loaded.state_epoch, offsets.start), accept));
                }
            }
            Input::Fetch { .. } if step.reply.error.is_some() && step.cause == Some(Cause::InAbortedBatch) => {
                let locked = loaded.records.iter().filter(|(_, record)| record.lock == step.now);
                self.undelivered.extend(locked.map(|(at, _)| (loaded.state_epoch, *at)));
            }
            _ => {}
        }
        for record in singly(&step.reply.acquired) {
            outcome.count("deliveries", 1);
            let key = (loaded.state_epoch, record.offsets.start);
            self.delivered.insert(key);
            if is_leader && let Some(accept) = self.confirmed.remove(&key) {
                let cause = match accept.deliveries {
                    _ if self.initialized_again >= accept.sent => ", after a second initialisation",
                    None => ", after an accept below the start offset",
                    _ if self.read < accept.sent => "",
                    Some(deliveries) if record.deliveries > deliveries + 1 => ", after a write with a higher count",
                    _ if self.read < accept.confirmed => ", after a load during the write",
                    _ => "",
                };
                let detail = || format!("offset {} is delivered again", key.1);
                outcome.fail(Judge::Violated, format!("share.confirmed-final{cause}"), detail);
            }
        }
    }

    /// A member is told that its acknowledgement has worked.
    pub fn confirm(&mut self, sent: u64, now: u64) {
        for (key, accept) in self.unconfirmed.extract_if(.., |(_, accept)| accept.sent == sent) {
            self.confirmed.insert(key, Accept { confirmed: now, ..accept });
        }
    }

    /// Faults have stopped, and the leader delivers nothing more.
    pub fn recovered(
        &self,
        loaded: Option<&Loaded>,
        cause: Option<Cause>,
        topic: &Topic,
        settings: Settings,
        outcome: &mut Outcome,
    ) {
        let Some(loaded) = loaded else {
            return outcome.fail(Judge::Violated, "share.convergence", || "the leader does not load".into());
        };
        let first = self.starts.get(&loaded.state_epoch).map_or(topic.start, |first| topic.start.max(*first));
        let is_missing = |at: &i64| topic.is_visible(*at) && !self.delivered.contains(&(loaded.state_epoch, *at));
        if let Some(at) = (first..loaded.start).find(is_missing) {
            let cause =
                if self.undelivered.contains(&(loaded.state_epoch, at)) { ", after failed fetches" } else { "" };
            outcome.fail(Judge::Violated, format!("share.nothing-skipped{cause}"), || {
                format!("offset {at} was never delivered")
            });
        }
        let is_open = |at: &i64| loaded.records.get(at).is_none_or(|record| record.state < RecordState::Acknowledged);
        if let Some(at) = (loaded.start.max(topic.start)..topic.end()).find(is_open) {
            let cause = causes::stop(loaded, at, cause, topic, settings);
            outcome.fail(Judge::Violated, format!("share.convergence{cause}"), || {
                format!("offset {at} is never finished")
            });
        }
    }
}
