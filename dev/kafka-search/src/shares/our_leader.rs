//! Our leader beside one of Kafka's. It loads what Kafka's leader loads, and then gets the same inputs.
//!
//! The comparison ends at the first difference, and begins again with the next load.

use std::collections::BTreeMap;

use bellwether_core::Rules;
use bellwether_core::share::{
    CallId, FetchLimit, LogBatch, LogRead, ShareEffect, ShareLeader, ShareSettings, ShareState, ShareWrite,
};
use bellwether_trace::{RecordState, StateRange};
use bellwether_wire::ResponseError;

use super::causes::Cause;
use super::events::Observed;
use super::kafka::{Input, Loaded, singly};
use super::topic::Kind;
use super::{GROUPS, PARTITION};
use crate::outcome::{Judge, Outcome};

#[derive(Default)]
pub struct OurLeader(Option<Following>);

struct Following {
    leader: ShareLeader,
    /// The response to its reads.
    found: ShareState,
    /// Our write for each write of Kafka.
    calls: BTreeMap<CallId, CallId>,
}

/// What a leader has done in a step, with one range for each record.
#[derive(Default, PartialEq, Debug)]
struct Done {
    acquired: Vec<StateRange>,
    write: Option<ShareWrite>,
    acknowledged: Option<(u64, Option<ResponseError>)>,
    start: Option<i64>,
    /// After a fetch: the archived offsets from the start offset on.
    archived: Vec<i64>,
}

impl OurLeader {
    pub fn follow(&mut self, step: &Observed<'_>, outcome: &mut Outcome) {
        let reply = step.reply;
        let ours = match (step.before, &reply.loaded, step.input, &mut self.0) {
            (None, Some(loaded), Input::Respond { response: Ok(Some(found)), .. }, slot) => {
                slot.insert(Following::load(step, loaded, found)).done(Vec::new(), None)
            }
            (None, ..) => return outcome.count("leader steps without a counterpart", 1),
            (.., None) => return outcome.count("leader steps not compared after a difference", 1),
            (.., Some(following)) => match following.take(step) {
                Some(done) => done,
                None => return outcome.count("leader steps without a counterpart", 1),
            },
        };
        outcome.count("leader steps compared", 1);
        let records = reply.loaded.iter().flat_map(|loaded| loaded.records.range(loaded.start..));
        let is_fetch = matches!(step.input, Input::Fetch { .. });
        let archived = records.filter(|(_, record)| is_fetch && record.state == RecordState::Archived);
        let kafkas = Done {
            acquired: singly(&reply.acquired).collect(),
            write: reply.write().map(|(_, write)| split(write)),
            acknowledged: reply.acknowledged,
            archived: archived.map(|(at, _)| *at).collect(),
            // Our host decides when to drop the state of a group without sessions.
            start: reply
                .loaded
                .as_ref()
                .map(|loaded| loaded.start)
                .or(ours.start.filter(|_| matches!(step.input, Input::Close { .. }))),
        };
        if kafkas != ours {
            let what = difference(step, &kafkas, &ours);
            outcome.fail(Judge::Differs, what, || format!("in message {}, Kafka: {kafkas:?}; we: {ours:?}", step.now));
            self.0 = None;
        }
    }
}

fn split(write: &ShareWrite) -> ShareWrite {
    ShareWrite { ranges: singly(&write.ranges).collect(), ..*write }
}

impl Following {
    fn load(step: &Observed<'_>, loaded: &Loaded, found: &ShareState) -> Following {
        let settings = ShareSettings {
            lock_duration: 30_000,
            delivery_limit: step.settings.limit.into(),
            window: step.settings.window.into(),
            read_committed: step.settings.read_committed,
            has_dead_letters: false,
        };
        let mut leader = ShareLeader::new(GROUPS[0], settings, Rules::all());
        leader.lead(PARTITION, loaded.leader_epoch, &mut Vec::new());
        let first = if step.settings.latest { step.topic.end() } else { step.topic.start };
        let found = ShareState { start: found.start.or(Some(first)), ..found.clone() };
        let mut following = Following { leader, found, calls: BTreeMap::new() };
        following.open("loader");
        following
    }

    /// Opens a session if there is none. Our leader then reads the stored state.
    fn open(&mut self, member: &str) {
        let mut fx = Vec::new();
        if !self.leader.has_session(member) {
            self.leader.open(member, &mut fx);
            if let (Ok(None), Some(ShareEffect::Read { call, .. })) =
                (self.leader.prepare(member, PARTITION, &mut fx), fx.pop())
            {
                self.leader.read(PARTITION, call, Ok(self.found.clone()), &mut fx);
            }
        }
    }

    /// `None` for an input that concerns only share sessions, or a state that was dropped.
    fn take(&mut self, step: &Observed<'_>) -> Option<Done> {
        let (mut fx, mut acquired, mut archived) = (Vec::new(), Vec::new(), Vec::new());
        match *step.input {
            Input::Fetch { member, limit, batches, .. } => {
                acquired = self.fetch(step, &member.to_string(), limit, batches.into()).unwrap_or_default();
                let state = self.leader.partition(PARTITION)?;
                let runs = state.records().filter(|(_, record)| record.state == RecordState::Archived);
                archived.extend(runs.flat_map(|(run, _)| run).filter(|at| state.in_flight().contains(at)));
            }
            Input::Acknowledge { member, ref records, .. } if step.reply.error.is_none() => {
                self.leader.acknowledge(0, step.now, &member.to_string(), PARTITION, records, &mut fx);
            }
            Input::Open { member } => self.open(&member.to_string()),
            Input::Close { member, .. } => self.leader.close(&member.to_string(), &mut fx),
            Input::Expire { cancelled: false, .. } => {
                let (_, offsets) = step.reply.expired.clone()?;
                let records = self.leader.partition(PARTITION)?.records();
                let mut covered = records.filter(|(run, _)| run.start < offsets.end && offsets.start < run.end);
                let lock = covered.find_map(|(_, record)| record.lock).unwrap_or(u64::MAX);
                drop(covered);
                self.leader.expire(PARTITION, lock, offsets, &mut fx);
            }
            Input::Respond { call, ref response } => {
                self.leader.written(PARTITION, self.calls.remove(&call)?, response.clone().map(drop), &mut fx);
            }
            _ => return None,
        }
        Some(Done { acquired, archived, ..self.done(fx, step.reply.write().map(|(call, _)| call)) })
    }

    fn fetch(&mut self, step: &Observed<'_>, member: &str, limit: FetchLimit, most: usize) -> Option<Vec<StateRange>> {
        self.open(member);
        let (topic, fx) = (step.topic, &mut Vec::new());
        let from = self.leader.prepare(member, PARTITION, fx).ok()??;
        if from < topic.start {
            self.leader.skip(PARTITION, topic.start, fx);
            return None;
        }
        let (until, limit) = self.leader.plan(PARTITION, from, limit);
        let batches =
            topic.readable().filter(|batch| batch.offsets.end > from && batch.offsets.start < until).take(most);
        let batches =
            Vec::from_iter(batches.map(|b| LogBatch { offsets: b.offsets.clone(), aborted: b.kind == Kind::Aborted }));
        let read = LogRead { from, batches: &batches, stable: topic.stable() };
        let acquired = self.leader.acquire(0, member, PARTITION, &read, limit, fx).ok()?.into_iter();
        let ranges =
            acquired.map(|a| StateRange { offsets: a.offsets, state: RecordState::Acquired, deliveries: a.deliveries });
        Some(singly(&Vec::from_iter(ranges)).collect())
    }

    fn done(&mut self, mut fx: Vec<ShareEffect>, kafkas_call: Option<CallId>) -> Done {
        let mut done = Done::default();
        while let Some(effect) = fx.pop() {
            match effect {
                // share.passed-stored: only we send this write.
                ShareEffect::Write { call, write, .. } if write.ranges.is_empty() => {
                    self.leader.written(PARTITION, call, Ok(()), &mut fx);
                }
                ShareEffect::Write { call, write, .. } => {
                    self.calls.extend(kafkas_call.zip(Some(call)));
                    done.write = Some(split(&write));
                }
                ShareEffect::Acknowledged { token, outcome } => done.acknowledged = Some((token, outcome.err())),
                _ => {}
            }
        }
        Done { start: self.leader.partition(PARTITION).map(|state| state.in_flight().start), ..done }
    }
}

/// The kind of a difference.
fn difference(step: &Observed<'_>, kafkas: &Done, ours: &Done) -> String {
    use ResponseError::{InvalidRecordState, InvalidRequest};
    let is_invalid = |done: &Done| matches!(done.acknowledged, Some((_, Some(InvalidRecordState | InvalidRequest))));
    let first = step.reply.loaded.as_ref().and_then(|loaded| loaded.records.get(&loaded.start));
    let is_written = matches!(step.input, Input::Respond { response: Ok(_), .. });
    let what = match step.cause {
        Some(cause @ (Cause::Overtaken | Cause::InAbortedBatch)) => return format!("a leader, {cause}"),
        _ if kafkas.write != ours.write => "a leader's write",
        _ if kafkas.acknowledged != ours.acknowledged && is_invalid(kafkas) && is_invalid(ours) => {
            "the error for a record that is not acquired"
        }
        _ if kafkas.acknowledged != ours.acknowledged => "the response to an acknowledgement",
        _ if kafkas.acquired != ours.acquired || kafkas.start == ours.start => {
            return fetch_difference(step, kafkas, ours).into();
        }
        _ if kafkas.start > ours.start => "the start offset",
        _ if !is_written && first.is_none_or(|record| record.state == RecordState::Archived) => {
            "our start offset passes archived records at once"
        }
        Some(cause) => return format!("the start offset, {cause}"),
        None => "the start offset",
    };
    what.into()
}

fn fetch_difference(step: &Observed<'_>, kafkas: &Done, ours: &Done) -> &'static str {
    let mut both = [&kafkas.acquired, &ours.acquired];
    both.sort_by_key(|acquired| acquired.len());
    let ([shorter, longer], start) = (both, step.before.map_or(0, |before| before.start));
    let known = step.before.and_then(|before| before.records.last_key_value()).map_or(0, |(last, _)| last + 1 - start);
    let read = step.reply.read_from.unwrap_or(start)..longer.get(shorter.len()).map_or(i64::MAX, |r| r.offsets.start);
    let mut aborted = step.topic.readable().filter(|batch| batch.kind == Kind::Aborted);
    if !longer.starts_with(shorter) {
        "the records of a fetch"
    } else if aborted.any(|batch| batch.offsets.start < read.end && read.start < batch.offsets.end) {
        "where a fetch ends, after aborted records"
    } else if known + longer.len() as i64 > step.settings.window.into() {
        "where a fetch ends, near the end of the window"
    } else if longer.iter().any(|record| record.deliveries > 1 || record.offsets.start < start + known) {
        "where a fetch ends, among records in flight"
    } else {
        "where a fetch ends"
    }
}
