//! Turns the steps of one of Kafka's leaders into events, from its responses, its writes and its state.

use std::collections::BTreeSet;

use bellwether_core::share::CallId;
use bellwether_trace::{
    Acknowledgement, Event, RecordState, ShareAction, ShareLoad, ShareSession, ShareStep, ShareView, StateRange,
};

use super::causes::Cause;
use super::kafka::{Input, Loaded, Record, Reply, singly};
use super::steps::Settings;
use super::topic::{Kind, Topic};
use super::{GROUPS, PARTITION};

/// A step that a leader of Kafka has taken.
pub struct Observed<'a> {
    pub now: u64,
    pub input: &'a Input,
    pub before: Option<&'a Loaded>,
    pub reply: &'a Reply,
    pub topic: &'a Topic,
    pub settings: Settings,
    pub cause: Option<Cause>,
}

#[derive(Default)]
pub struct Tracer {
    sessions: BTreeSet<usize>,
    /// The unanswered writes of the loaded state.
    writes: BTreeSet<CallId>,
}

impl Tracer {
    pub fn events(&mut self, step: &Observed<'_>) -> Vec<Event> {
        let (tp, group, mut events) = (PARTITION, || GROUPS[0].to_owned(), Vec::new());
        let session = |member: usize| ShareSession { group: group(), member: member.to_string() };
        match *step.input {
            Input::Open { member } if self.sessions.insert(member) => events.push(Event::ShareOpen(session(member))),
            Input::Close { member, .. } if self.sessions.remove(&member) => {
                events.push(Event::ShareClose(session(member)))
            }
            _ => {}
        }
        match (step.before, &step.reply.loaded) {
            (None, None) => {}
            (None, Some(loaded)) => {
                events.push(Event::ShareLoad(ShareLoad { tp, group: group(), state: view(loaded) }))
            }
            (Some(before), after) => {
                // A leader that drops its state may first release a member's records.
                let after = after.as_ref().or(step.reply.write().map(|_| before));
                if let Some(after) = after
                    && let Some((action, changes)) = self.action(step, before, after)
                {
                    let (write, limit) = (step.reply.write().map(|(call, _)| call), step.settings.limit.into());
                    self.writes.extend(write);
                    let step =
                        ShareStep { tp, group: group(), step: action, limit, changes, write, start: after.start };
                    events.push(Event::ShareStep(step));
                }
                if step.reply.loaded.is_none() {
                    self.writes.clear();
                    events.push(Event::ShareUnload { tp, group: group() });
                }
            }
        }
        events
    }

    fn action(
        &mut self,
        step: &Observed<'_>,
        before: &Loaded,
        after: &Loaded,
    ) -> Option<(ShareAction, Vec<StateRange>)> {
        let Observed { now, reply, topic, .. } = *step;
        let written = reply.write().map(|(_, write)| write.ranges.clone()).unwrap_or_default();
        let action = match *step.input {
            Input::Fetch { .. } if reply.read_from? < topic.start => ShareAction::Skip { log_start: topic.start },
            Input::Fetch { member, .. } => return fetch(step, member, before, after),
            Input::Acknowledge { member, epoch, ref records } if reply.error.is_none() => {
                let mut records = records.clone();
                if let Some((_, Some(_))) = reply.acknowledged {
                    // The renewals that come before the refused record stay in effect.
                    let renewed = after.records.iter().filter(|(_, record)| record.lock == now);
                    records = renewed.map(|(&at, _)| (at..at + 1, Acknowledgement::Renew)).collect();
                }
                let (member, confirmed) = (member.to_string(), reply.acknowledged.is_some());
                (!records.is_empty()).then_some(ShareAction::Acknowledge {
                    member,
                    epoch,
                    records,
                    lock: now,
                    confirmed,
                })?
            }
            Input::Close { member, .. } if !written.is_empty() => ShareAction::Close { member: member.to_string() },
            Input::Expire { .. } => {
                reply.expired.clone().map(|(lock, offsets)| ShareAction::Expire { lock, offsets })?
            }
            Input::Respond { call, ref response } if self.writes.remove(&call) => {
                let pending = before.records.iter().filter(|(_, record)| record.is_pending);
                // Kafka forgets a record once the start offset has passed it.
                let decided = pending.filter_map(|(&at, old)| match after.records.get(&at) {
                    Some(new) => (!new.is_pending).then(|| new.at(at)),
                    None => Some(old.at(at)),
                });
                return Some((ShareAction::Answer { of: call, stored: response.is_ok() }, decided.collect()));
            }
            _ => return None,
        };
        Some((action, written))
    }
}

/// An offset without a state is in a gap, which a fetch can acquire.
fn view(loaded: &Loaded) -> ShareView {
    let gap = Record { state: RecordState::Available, deliveries: 0, is_pending: false, lock: 0 };
    let end = loaded.records.last_key_value().map_or(0, |(last, _)| last + 1);
    let ranges = (loaded.start..end).map(|at| loaded.records.get(&at).unwrap_or(&gap).at(at)).collect();
    ShareView { leader_epoch: loaded.leader_epoch, state_epoch: loaded.state_epoch, start: loaded.start, ranges }
}

fn fetch(
    step: &Observed<'_>,
    member: usize,
    before: &Loaded,
    after: &Loaded,
) -> Option<(ShareAction, Vec<StateRange>)> {
    let Observed { now, reply, topic, settings, .. } = *step;
    let is_delivered = |at: &i64| reply.acquired.iter().any(|range| range.offsets.contains(at));
    let others = after.records.iter().filter(|(at, new)| !is_delivered(at) && before.records.get(at) != Some(new));
    let mut changes = Vec::from_iter(singly(&reply.acquired).chain(others.map(|(at, new)| new.at(*at))));
    changes.sort_by_key(|change| change.offsets.start);
    let last = changes.iter().rfind(|change| change.state == RecordState::Acquired);
    let aborted = topic.readable().filter(|batch| batch.kind == Kind::Aborted);
    let action = ShareAction::Fetch {
        member: member.to_string(),
        lock: now,
        last_batch: last.and_then(|last| topic.batch(last.offsets.start)).map_or(0, |batch| batch.offsets.start),
        window: settings.window.into(),
        stable: settings.read_committed.then(|| topic.stable()),
        aborted: aborted.map(|batch| batch.offsets.clone()).collect(),
    };
    (!changes.is_empty()).then_some((action, changes))
}
