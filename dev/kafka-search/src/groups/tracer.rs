//! Builds the trace for the second judge: Kafka's events, on a replicated log.

use std::collections::BTreeMap;

use bellwether_model_tests::scenarios::OFFSETS as TP;
use bellwether_model_tests::scenarios::replicas::Replicas;
use bellwether_trace::{self as trace, Event, Invariant, Line, Producer, Status, TopicPartition};
use bellwether_wire::coordinator::GroupRecord;

use super::compare::{begins_generation, lacks_rule};
use super::events::{self, Change};
use super::kafka::{Input, Turn};
use super::log::{Log, Record};
use super::messages::{Body, Request};
use super::step::Protocol::{Classic, Consumer, Streams};
use super::step::Subscription;
use super::world::Context;
use super::{GROUP, plain};
use crate::outcome::{Judge, Outcome};

pub struct Tracer {
    replicas: Replicas<Record>,
    pub lines: Vec<Line>,
    /// The number of lines before the first step that traces cannot describe, and what that step was.
    pub cut: Option<(usize, &'static str)>,
    /// By token: the end of the log that the response depends on.
    ends: BTreeMap<usize, i64>,
    /// The first assignment that was appended in the current generation, or the one that was loaded.
    assignment: Option<trace::GroupStable>,
    loaded_end: i64,
    /// The last generation that any coordinator has begun, since the group was last deleted.
    latest_generation: i32,
    /// Kafka has used the number of a lost generation again, which our core does not.
    pub has_reused_generation: bool,
    /// A partition without an owner in a downgraded group that was loaded as stable.
    unread: Option<TopicPartition>,
}

impl Tracer {
    /// Most events are fetches, and a third replica matters only in a failover.
    pub fn new(has_failover: bool) -> Tracer {
        let (replicas, lines) = Replicas::new(if has_failover { 3 } else { 2 });
        Tracer {
            replicas,
            lines,
            cut: None,
            ends: BTreeMap::new(),
            assignment: None,
            loaded_end: 0,
            latest_generation: 0,
            has_reused_generation: false,
            unread: None,
        }
    }

    /// Elects a leader with the log before this step. Returns the step at which its log ends, since it may have more.
    pub fn elect(&mut self, log: &Log, step: usize, is_loaded: bool) -> usize {
        self.add(is_loaded.then_some(Event::GroupUnload { tp: TP }));
        self.replicas.hand_over(&mut self.lines, log.offset(step) as i64);
        log.records.get(self.replicas.end() as usize).map_or(usize::MAX, |lost| lost.step)
    }

    pub fn follow(&mut self, at: &Context, input: Input, turns: &[Turn], log: &Log) -> anyhow::Result<()> {
        let mut token = None;
        match (input, turns) {
            (Input::Elect(_), _) | (_, []) => return Ok(()),
            (Input::Load, [Turn { after, thrown: None, .. }, rest @ ..]) => {
                if after.is(Classic) && after.state == "Stable" && ends_with_downgrade(log) && self.cut.is_none() {
                    self.cut = Some((self.lines.len(), "traces cut at the load of a downgraded group"));
                    let is_owned = |p: &TopicPartition| after.members.values().any(|member| member.target.contains(p));
                    self.unread = at.topics.partitions().find(|p| after.topics.contains(&p.topic) && !is_owned(p));
                }
                self.loaded_end = self.replicas.end();
                self.assignment = Some(self.stable(after.epoch));
                self.add(events::loaded(after, self.replicas.leader_epoch(), self.loaded_end));
                // A group with too many members begins a rebalance.
                self.add((after.state == "PreparingRebalance").then(|| Event::GroupRebalance(events::name())));
                return rest.iter().try_for_each(|turn| self.turn(at, None, turn));
            }
            (Input::Commit(_), _) if log.high_watermark as i64 > self.replicas.high_watermark() => {
                self.replicas.commit(&mut self.lines, log.high_watermark as i64)
            }
            (Input::Topic(topic, 0), _) => self.replicas.delete_topic(&mut self.lines, topic),
            (Input::Request(sent), _) => token = Some(sent),
            _ => {}
        }
        turns.iter().try_for_each(|turn| self.turn(at, token.take(), turn))
    }

    pub fn judge(mut self, outcome: &mut Outcome) {
        let (length, why) = self.cut.unwrap_or((self.lines.len(), "whole traces"));
        outcome.count(why, 1);
        if let Some(partition) = self.unread {
            outcome.fail(Judge::Load, "whole: a downgraded group is stable with an unread partition", || {
                format!("nobody has {partition}")
            });
        }
        self.lines.truncate(length);
        // An event's name alone would make one kind of many causes.
        outcome.validate_naming(self.lines, |_, at| {
            at.id.is_none().then(|| format!("the event {}: {}", at.event, plain(&at.why)))
        });
        // These follow from the rules that Kafka lacks. With any other cause, they are a new kind.
        for invariant in [Invariant::OffsetsByOwner, Invariant::OffsetsForward, Invariant::OneOwner] {
            if let Some((kind, detail)) = outcome.failures.remove_entry(&Judge::Violated.kind(invariant.id())) {
                let cause = if lacks_rule(&outcome.trace) { ", without a rule of ours" } else { "" };
                outcome.failures.insert(kind + cause, detail);
            }
        }
    }

    fn add(&mut self, events: impl IntoIterator<Item = Event>) {
        events.into_iter().for_each(|event| self.replicas.trace(&mut self.lines, event));
    }

    fn stable(&self, generation: i32) -> trace::GroupStable {
        trace::GroupStable { tp: TP, group: GROUP.into(), generation, end: self.replicas.end() }
    }

    fn turn(&mut self, at: &Context, token: Option<usize>, turn: &Turn) -> anyhow::Result<()> {
        let Turn { before, appending, after, .. } = turn;
        let mut request = token.map(|token| &at.requests[token]);
        let response = turn.responses.iter().find(|(of, _)| Some(*of) == token && turn.records.is_empty());
        if let Some(error) = response.and_then(|(_, response)| response.error) {
            self.add(request.take().and_then(|request| events::refusal(before, request, error)));
        }
        let records =
            turn.records.iter().filter(|r| r.marker.is_none()).map(|r| GroupRecord::decode(&r.key, r.value.as_ref()));
        let records = &records.collect::<Result<Vec<_>, _>>()?;
        let change = Change { before, after: appending, request, records, topics: &at.topics };
        self.cut = self.cut.or(beyond_traces(&change).map(|why| (self.lines.len(), why)));
        self.cut = self.cut.or(turn.thrown.as_ref().map(|_| (self.lines.len(), "traces cut at an exception")));
        let is_consumer = token.is_some_and(|token| at.requests[token].from.protocol == Consumer);
        if is_consumer && before.is(Classic) && after.is(Classic) && turn.responses.len() > 1 {
            // Kafka has already sent the waiting members away.
            self.cut.get_or_insert((self.lines.len(), "traces cut at an upgrade that failed"));
        }
        self.add(change.events()?);
        self.note_generation(turn);
        if at.refuses && !records.is_empty() {
            self.add([Event::GroupRefused { tp: TP }]);
            if before.is(Classic) && appending.is(Classic) {
                self.add(Change { before: appending, after, request: None, records: &[], ..change }.events()?);
            }
        } else if !at.refuses && !turn.records.is_empty() {
            self.append(&turn.records);
            if before.is(Consumer) && !before.members.is_empty() && after.state == "PreparingRebalance" {
                self.add([Event::GroupRebalance(events::name())]);
            }
        }
        if let Some((token, request)) = token.zip(request) {
            self.note_end(token, request, turn);
        }
        self.responses(at, turn);
        Ok(())
    }

    /// Kafka never stores a generation before it tells the members. The trace shows that step only for a number that is
    /// used again, or else every history would break `group.store-generation`.
    fn note_generation(&mut self, Turn { before, appending, .. }: &Turn) {
        if before.protocol.is_some() && appending.protocol.is_none() {
            self.latest_generation = 0;
        } else if before.is(Classic) && appending.is(Classic) && appending.epoch != before.epoch {
            let is_reused = appending.epoch <= self.latest_generation;
            self.latest_generation = appending.epoch;
            self.has_reused_generation |= is_reused;
            if is_reused && begins_generation(before, appending) {
                let joined = trace::GroupJoined {
                    tp: TP,
                    group: GROUP.into(),
                    generation: appending.epoch,
                    end: self.replicas.end(),
                };
                self.add([Event::GroupJoined(joined)]);
            }
        }
    }

    /// No transaction coordinator runs, so nothing verifies a transaction or decides on its marker.
    fn append(&mut self, records: &[Record]) {
        if let [Record { producer: Some(id), marker, .. }, ..] = *records {
            let producer = Producer { id, epoch: 0 };
            let last = self.replicas.records().filter(|record| record.producer == Some(id)).last();
            let unverified = last.is_none_or(|record| record.marker.is_some());
            let outcome = trace::MarkerOutcome::Appends { epoch: 0, timestamp: 0 };
            self.add([match marker {
                Some(commit) => Event::TxnMarker(trace::TxnMarker {
                    tp: TP,
                    producer,
                    coordinator_epoch: 0,
                    commit,
                    raised: false,
                    forced: true,
                    outcome,
                }),
                None => Event::TxnAppend(trace::TxnAppend { tp: TP, producer, guard: None, unverified }),
            }]);
        }
        self.replicas.append(&mut self.lines, records.to_vec());
    }

    fn note_end(&mut self, token: usize, request: &Request, turn: &Turn) {
        let end = match request.body {
            Body::Fetch { stable: false, .. } => self.replicas.high_watermark(),
            Body::Fetch { .. } => self.replicas.end(),
            _ if turn.records.is_empty() => return,
            Body::Sync(_) => return self.assignment = self.assignment.take().or(Some(self.stable(turn.after.epoch))),
            // The first member of a classic group need not wait for the group's first record.
            Body::Join { .. } if turn.after.is(Classic) && turn.after.state != "Stable" => return,
            _ => self.replicas.end(),
        };
        self.ends.insert(token, end);
    }

    fn responses(&mut self, at: &Context, turn: &Turn) {
        let mut events = Vec::new();
        let mut hands_out = turn.before.state == "CompletingRebalance" && turn.after.state == "Stable";
        if !turn.after.is(Classic) || turn.before.epoch != turn.after.epoch {
            self.assignment = None;
        }
        for (token, response) in turn.responses.iter().filter(|(_, response)| response.error.is_none()) {
            match (&at.requests[*token].body, self.ends.remove(token)) {
                (Body::Sync(_), _) => hands_out |= self.assignment.as_ref().is_some_and(|a| a.end == self.loaded_end),
                (Body::Fetch { .. }, Some(end)) => {
                    let offsets = response.offsets.clone();
                    events.push((
                        end,
                        Event::OffsetFetch(trace::OffsetFetch { tp: TP, group: GROUP.into(), end, offsets }),
                    ));
                }
                // A new generation ends the wait of a static member whose id is being stored.
                (Body::Join { .. }, _) if turn.before.epoch != turn.after.epoch && turn.after.is(Classic) => {}
                (_, Some(end)) => events.push((end, Event::GroupReply(trace::GroupReply { tp: TP, end }))),
                _ => {}
            }
        }
        events.extend(self.assignment.clone().filter(|_| hands_out).map(|a| (a.end, Event::GroupStable(a))));
        events.sort_by_key(|(end, _)| *end);
        self.add(events.into_iter().map(|(_, event)| event));
    }
}

/// Whether the classic group's last record directly follows the tombstone of a consumer group.
fn ends_with_downgrade(log: &Log) -> bool {
    let backwards = log.records.iter().rev().map(|record| GroupRecord::decode(&record.key, record.value.as_ref()));
    let previous = backwards.skip_while(|record| !matches!(record, Ok(GroupRecord::GroupMetadata { .. }))).nth(1);
    matches!(previous, Some(Ok(GroupRecord::ConsumerGroupMetadata { value: None, .. })))
}

/// Says what traces cannot describe in this change, if anything.
fn beyond_traces(Change { before, after, request, records, .. }: &Change) -> Option<&'static str> {
    if after.is(Streams) {
        return Some("traces cut at a streams group");
    }
    let Request { from, body: Body::Heartbeat { .. } | Body::Join { .. } } = request.filter(|r| r.from.epoch >= 0)?
    else {
        return None;
    };
    let progress = after.members.get(&from.member).and_then(|member| member.progress.as_ref());
    let subscribes = records.iter().any(|record| matches!(record, GroupRecord::MemberMetadata { .. }));
    let was = before.members.get(&from.member).and_then(|member| member.progress.as_ref());
    if after.is(Classic) && before.is(Consumer) && !before.members.is_empty() {
        Some("traces cut at a downgrade by a static member")
    } else if after.is(Consumer) && before.members.is_empty() && before.state == "PreparingRebalance" {
        Some("traces cut at an upgrade without members")
    } else if from.protocol == Consumer && from.subscription == Subscription::Pattern {
        Some("traces cut at a pattern")
    } else if after.is(Consumer) && after.target_epoch < after.epoch {
        Some("traces cut at a postponed assignment")
    } else if subscribes
        && was != progress
        && [was, progress].iter().all(|p| p.is_some_and(|p| p.status == Status::Unrevoked))
    {
        Some("traces cut at a new subscription within a revocation")
    } else {
        None
    }
}
