//! Replays a path in two of the core's leaders and its share coordinator.
//!
//! The replay plays the other parts: the members, the network, the log and the group coordinator.

use std::collections::BTreeMap;

use bellwether_core::share::{
    self, CallId, FetchLimit, LockId, LogBatch, LogRead, ShareEffect, ShareLeader, ShareRequest, ShareSettings,
    ShareWrite,
};
use bellwether_core::{Rules, Token};
use bellwether_model::set::Set;
use bellwether_model::shares::state::{BROKERS, FollowUp, Log, MEMBERS, Progress, State, Stored, Transaction, Write};
use bellwether_model::shares::{Acknowledgement, Action, Bound};
use bellwether_trace::{Line, NodeId, TopicPartition};
use bellwether_wire::ResponseError;

use super::coordinator::{Coordinator, GROUP};
use super::view::{self, View};
use super::{Path, Step};
use crate::model_based::Mismatch;
use crate::scenarios::record;

const NAMES: [&str; MEMBERS] = ["first", "second"];

/// Takes the path's steps in a core with these rules, and compares the core with the model after each step. Also
/// returns the core's trace.
pub(super) fn replay(path: &Path, rules: Rules) -> (Vec<Line>, Result<(), Mismatch>) {
    let mut replay = Replay::new(path.model.config.bound, rules);
    let result = path.steps.iter().enumerate().try_for_each(|(step, Step { before, action, after })| {
        let refused = replay.take(before, *action, after).err();
        replay.settle();
        let difference = refused.or_else(|| View::of(after).compare(&replay.view()).err());
        difference.map_or(Ok(()), |difference| Err(Mismatch { step, difference }))
    });
    (replay.coordinator.lines, result)
}

struct Replay {
    bound: Bound,
    tp: TopicPartition,
    log: Log,
    leaders: [ShareLeader; BROKERS],
    coordinator: Coordinator,
    /// The last initialisation, and its state epoch.
    initialize: (ShareRequest, i32),
    members: [Member; MEMBERS],
    pending: Vec<PendingWrite>,
    /// The acknowledgements whose members wait for a response.
    waiting: BTreeMap<Token, Waiting>,
    last_token: Token,
    confirmed: Set,
    /// By broker and offset: the locks that a record has had, the latest last.
    locks: BTreeMap<(usize, u8), Vec<LockId>>,
}

#[derive(Clone, Copy, Default)]
struct Member {
    broker: Option<usize>,
    /// The epoch of its last request.
    epoch: i32,
    given: Set,
}

struct Waiting {
    member: u8,
    confirms: Set,
    /// The state epoch in which the record was acknowledged. A confirmation does not count across a reset.
    state_epoch: Option<i32>,
}

/// What caused a write. The model keeps this with the write, so it distinguishes writes that are otherwise equal.
#[derive(Clone, Copy)]
struct Origin {
    sequel: FollowUp,
    member: u8,
    token: Option<Token>,
}

impl Origin {
    const COPY: Origin = Origin { sequel: FollowUp::Nothing, member: 0, token: None };
    const TIMER: Origin = Origin { sequel: FollowUp::Advance, ..Origin::COPY };
}

/// A write in flight.
#[derive(Clone)]
struct PendingWrite {
    broker: usize,
    /// `None` for a copy, whose response is lost.
    call: Option<CallId>,
    write: ShareWrite,
    origin: Origin,
    /// The share coordinator's response, once it has handled the write.
    outcome: Option<Result<(), ResponseError>>,
}

impl Replay {
    fn new(bound: Bound, rules: Rules) -> Replay {
        let settings = ShareSettings {
            lock_duration: 30_000,
            delivery_limit: bound.limit as i16,
            window: bound.window.into(),
            read_committed: bound.transactional,
            has_dead_letters: false,
        };
        let mut replay = Replay {
            bound,
            tp: TopicPartition::default(),
            log: Log::default(),
            leaders: std::array::from_fn(|_| ShareLeader::new(GROUP, settings, rules)),
            coordinator: Coordinator::new(rules, bound.failovers),
            initialize: (ShareRequest::Initialize { state_epoch: 0, start: (!bound.latest).then_some(0) }, 0),
            members: Default::default(),
            pending: Vec::new(),
            waiting: BTreeMap::new(),
            last_token: 0,
            confirmed: Set::default(),
            locks: BTreeMap::new(),
        };
        replay.leaders[0].lead(replay.tp, 0, &mut Vec::new());
        if !bound.added {
            replay.send_initialize().expect("the first initialisation works");
        }
        replay
    }

    fn take(&mut self, before: &State, action: Action, after: &State) -> Result<(), String> {
        let (tp, mut fx) = (self.tp, Vec::new());
        self.log = after.log;
        match action {
            Action::Produce | Action::EndTransaction { .. } | Action::Delete { .. } => {}
            Action::Open { member, broker } => {
                let (member, broker) = (usize::from(member), usize::from(broker));
                self.members[member] = Member { broker: Some(broker), ..Member::default() };
                self.leaders[broker].open(NAMES[member], &mut fx);
                self.carry_out(broker, fx, None);
                // For the model, the first load is a step of its own.
                if self.leaders[broker].partition(tp).is_some() {
                    self.prepare(broker)?;
                }
            }
            Action::Load { broker } => self.prepare(broker.into()).map(|_| ())?,
            Action::Skip { broker } => {
                let log_start = self.log.start.into();
                if self.prepare(broker.into())?.is_some_and(|offset| offset < log_start) {
                    self.leaders[usize::from(broker)].skip(tp, log_start, &mut fx);
                    self.carry_out(broker.into(), fx, None);
                }
            }
            Action::Fetch { member, until } => self.fetch(member, until)?,
            Action::Acknowledge { member, offset, kind } => self.acknowledge(member, offset, kind)?,
            Action::ReleaseAgain { member, offset } => {
                let (broker, name) = (self.broker_of(member)?, NAMES[usize::from(member)]);
                if self.leaders[broker].admit(name, self.members[usize::from(member)].epoch).is_ok() {
                    self.send_acknowledgement(member, offset, Acknowledgement::Release)?;
                }
            }
            Action::Close { member } => {
                let broker = self.broker_of(member)?;
                self.members[usize::from(member)] = Member::default();
                self.waiting.retain(|_, waiting| waiting.member != member);
                self.leaders[broker].close(NAMES[usize::from(member)], &mut fx);
                self.carry_out(broker, fx, Some(Origin { sequel: FollowUp::Complete, member, token: None }));
            }
            Action::Expire { broker, offset } | Action::Misfire { broker, offset } => {
                let broker = usize::from(broker);
                let current = self.lock_of(broker, offset);
                let mut earlier = self.locks.get(&(broker, offset)).into_iter().flatten().copied().rev();
                let lock = match action {
                    Action::Expire { .. } => current,
                    _ => earlier.find(|lock| Some(*lock) != current),
                };
                let offset = i64::from(offset);
                self.leaders[broker].expire(tp, lock.ok_or("the core has no such lock")?, offset..offset + 1, &mut fx);
                self.carry_out(broker, fx, Some(Origin::TIMER));
            }
            Action::Unload { broker } => self.step(broker, ShareLeader::unload),
            Action::Elect => self.step(after.leader(), |leader, fx| leader.lead(tp, after.used.elections.into(), fx)),
            Action::Resign { broker } => self.step(broker, |leader, fx| leader.resign(tp, fx)),
            Action::Store { nth } => {
                let mut sent = self.take_write(before, nth)?;
                sent.outcome = Some(self.coordinator.ask(ShareRequest::Write(sent.write.clone())).map(|_| ()));
                self.pending.push(sent);
            }
            Action::Answer { nth } => {
                let sent = self.take_write(before, nth)?;
                self.respond(&sent, sent.outcome.ok_or("the write is not stored")?);
            }
            Action::Fail { nth } => {
                let sent = self.take_write(before, nth)?;
                self.respond(&sent, Err(ResponseError::CoordinatorNotAvailable));
            }
            Action::Repeat { nth } => {
                let sent = self.take_write(before, nth)?;
                self.pending.extend([PendingWrite { call: None, origin: Origin::COPY, ..sent.clone() }, sent]);
            }
            Action::Reset { to } => {
                let state_epoch = after.stored.state_epoch.into();
                self.initialize = (ShareRequest::Initialize { state_epoch, start: Some(to.into()) }, state_epoch);
                self.confirmed = Set::default();
                self.send_initialize()?;
            }
            Action::InitializeAdded => {
                self.initialize =
                    (ShareRequest::Initialize { state_epoch: 0, start: after.stored.start.map(i64::from) }, 0);
                self.send_initialize()?;
            }
            Action::InitializeAgain => self.send_initialize()?,
            Action::Append { nth } => {
                let sent = self.take_write(before, nth)?;
                self.coordinator.append(ShareRequest::Write(sent.write.clone()))?;
                self.pending.push(sent);
            }
            Action::AppendRead { broker } => {
                self.coordinator
                    .append(ShareRequest::Read { leader_epoch: before.broker(broker).leader_epoch.into() })?;
            }
            Action::Commit => drop(self.coordinator.commit()),
            Action::FailOver { keep } => self.coordinator.fail_over(keep),
            Action::LoadFromDeposed { broker } => {
                self.coordinator.asks_deposed = true;
                self.prepare(broker.into())?;
                self.coordinator.asks_deposed = false;
            }
        }
        Ok(())
    }

    /// A step of a leader that sends no write.
    fn step(&mut self, broker: u8, step: impl FnOnce(&mut ShareLeader, &mut Vec<ShareEffect>)) {
        let mut fx = Vec::new();
        step(&mut self.leaders[usize::from(broker)], &mut fx);
        self.carry_out(broker.into(), fx, None);
    }

    fn send_initialize(&mut self) -> Result<(), String> {
        self.coordinator.ask(self.initialize.0.clone()).map(|_| ()).map_err(refused)
    }

    fn broker_of(&self, member: u8) -> Result<usize, String> {
        self.members[usize::from(member)].broker.ok_or_else(|| "the member has no session".into())
    }

    /// Sends a member's next request. Returns its broker.
    fn admit(&mut self, member: u8) -> Result<usize, String> {
        let (broker, member) = (self.broker_of(member)?, usize::from(member));
        self.members[member].epoch += 1;
        self.leaders[broker].admit(NAMES[member], self.members[member].epoch).map_err(refused)?;
        Ok(broker)
    }

    /// Begins a fetch for each member of a broker, until one of them loads or unloads the state. Returns the offset at
    /// which the last fetch would read.
    fn prepare(&mut self, broker: usize) -> Result<Option<i64>, String> {
        let (mut offset, was_loaded) = (None, self.leaders[broker].partition(self.tp).is_some());
        for (name, member) in NAMES.into_iter().zip(self.members) {
            if member.broker == Some(broker) && self.leaders[broker].partition(self.tp).is_some() == was_loaded {
                let mut fx = Vec::new();
                offset = self.leaders[broker].prepare(name, self.tp, &mut fx).map_err(refused)?;
                self.carry_out(broker, fx, None);
            }
        }
        Ok(offset)
    }

    fn fetch(&mut self, member: u8, until: u8) -> Result<(), String> {
        let (broker, name, mut fx) = (self.admit(member)?, NAMES[usize::from(member)], Vec::new());
        let from = self.leaders[broker].prepare(name, self.tp, &mut Vec::new()).map_err(refused)?;
        let Some(from) = from.filter(|from| *from >= self.log.start.into()) else { return Ok(()) };

        // The model's only transaction holds the record in the middle of the log.
        let (size, middle) = (i64::from(self.bound.batch), i64::from(self.bound.records - 1) / 2);
        let end = i64::from(until.min(self.log.end));
        let batch = |base: i64| LogBatch {
            offsets: base..end.min(base + size),
            aborted: self.log.transaction == Transaction::Aborted && base == middle,
        };
        let bases = (from - from % size..end).step_by(size as usize);
        let batches: Vec<LogBatch> = bases.map(batch).filter(|batch| batch.offsets.end > from).collect();
        let stable = if self.log.transaction == Transaction::Open { middle } else { end };
        let (read, limit) =
            (LogRead { from, batches: &batches, stable }, FetchLimit { records: 500, exact: false, range: 500 });

        let acquired = self.leaders[broker].acquire(0, name, self.tp, &read, limit, &mut fx).map_err(refused)?;
        self.carry_out(broker, fx, None);
        let given = &mut self.members[usize::from(member)].given;
        *given = given.union(acquired.into_iter().flat_map(|range| range.offsets).map(|offset| offset as u8).collect());
        Ok(())
    }

    fn acknowledge(&mut self, member: u8, offset: u8, kind: Acknowledgement) -> Result<(), String> {
        let broker = self.admit(member)?;
        let state_epoch = self.leaders[broker].partition(self.tp).map(|state| state.state_epoch());
        let is_final = matches!(kind, Acknowledgement::Accept | Acknowledgement::Reject);
        let confirms = if is_final { Set::only(offset) } else { Set::default() };
        self.waiting.insert(self.last_token + 1, Waiting { member, confirms, state_epoch });
        let lock = self.lock_of(broker, offset);
        self.send_acknowledgement(member, offset, kind)?;
        // The member keeps the record only if the acknowledgement was a renewal that gave the record a new lock.
        if self.lock_of(broker, offset) == lock {
            let given = &mut self.members[usize::from(member)].given;
            *given = given.without(offset);
        }
        Ok(())
    }

    fn send_acknowledgement(&mut self, member: u8, offset: u8, kind: Acknowledgement) -> Result<(), String> {
        let kind = match kind {
            Acknowledgement::Accept => share::Acknowledgement::Accept,
            Acknowledgement::Release => share::Acknowledgement::Release,
            Acknowledgement::Reject => share::Acknowledgement::Reject,
            Acknowledgement::Renew => share::Acknowledgement::Renew,
        };
        let (broker, name, offset) = (self.broker_of(member)?, NAMES[usize::from(member)], i64::from(offset));
        let mut fx = Vec::new();
        self.last_token += 1;
        self.leaders[broker].acknowledge(0, self.last_token, name, self.tp, &[(offset..offset + 1, kind)], &mut fx);
        self.carry_out(broker, fx, Some(Origin { sequel: FollowUp::Complete, member, token: Some(self.last_token) }));
        Ok(())
    }

    /// Carries out a leader's effects. A load has no `origin`; its calls get their responses at once, because a load is
    /// one step of the model.
    fn carry_out(&mut self, broker: usize, effects: Vec<ShareEffect>, origin: Option<Origin>) {
        for effect in effects {
            let (leader, mut fx) = (&mut self.leaders[broker], Vec::new());
            match (effect, origin) {
                (ShareEffect::Read { tp, call, leader_epoch }, _) => {
                    let response = self.coordinator.ask(ShareRequest::Read { leader_epoch });
                    leader.read(tp, call, response.map(|state| state.expect("a read has a state")), &mut fx);
                }
                (ShareEffect::Choose { tp, call }, _) => leader.chosen(tp, call, Ok(self.log.end.into()), &mut fx),
                (ShareEffect::Write { tp, call, write }, None) => {
                    leader.written(tp, call, self.coordinator.ask(ShareRequest::Write(write)).map(|_| ()), &mut fx);
                }
                (ShareEffect::Write { call, write, .. }, Some(origin)) => {
                    self.pending.push(PendingWrite { broker, call: Some(call), write, origin, outcome: None });
                }
                (ShareEffect::Acknowledged { token, outcome }, _) => {
                    let counts = |waiting: &Waiting| outcome.is_ok() && waiting.state_epoch == Some(self.initialize.1);
                    if let Some(waiting) = self.waiting.remove(&token).filter(counts) {
                        self.confirmed = self.confirmed.union(waiting.confirms);
                    }
                }
                (ShareEffect::Trace(event), _) => record(&mut self.coordinator.lines, broker as NodeId + 1, event),
                (ShareEffect::Wake { .. } | ShareEffect::Report { .. }, _) => {}
            }
            self.carry_out(broker, fx, origin);
        }
    }

    fn respond(&mut self, sent: &PendingWrite, outcome: Result<(), ResponseError>) {
        let Some(call) = sent.call else { return };
        let mut fx = Vec::new();
        self.leaders[sent.broker].written(self.tp, call, outcome, &mut fx);
        self.carry_out(sent.broker, fx, None);
    }

    /// Removes the core's write that equals the model's write with this index.
    fn take_write(&mut self, state: &State, nth: u8) -> Result<PendingWrite, String> {
        let wanted = view::without_history(&state.writes[usize::from(nth)]);
        let place = self.pending.iter().position(|sent| self.write_of(sent) == wanted);
        Ok(self.pending.swap_remove(place.ok_or("the core has sent no such write")?))
    }

    fn write_of(&self, PendingWrite { write, origin, outcome, .. }: &PendingWrite) -> Write {
        let waiting = origin.token.and_then(|token| self.waiting.get(&token));
        Write {
            progress: outcome.map_or(Progress::Sent, |outcome| outcome.map_or(Progress::Fenced, |()| Progress::Stored)),
            leader_epoch: write.leader_epoch as u8,
            state_epoch: write.state_epoch as u8,
            resets: 0,
            start: write.start as u8,
            entries: view::entries(&write.ranges),
            sequel: origin.sequel,
            awaited: waiting.is_some(),
            member: if waiting.is_some() || origin.sequel == FollowUp::Complete { origin.member } else { 0 },
            confirms: waiting.map(|waiting| waiting.confirms).unwrap_or_default(),
        }
    }

    fn lock_of(&self, broker: usize, offset: u8) -> Option<LockId> {
        let mut records = self.leaders[broker].partition(self.tp)?.records();
        records.find(|(offsets, _)| offsets.contains(&offset.into()))?.1.lock
    }

    /// Updates the replay's record of locks and unloaded states after a step. The model drops a response to a write
    /// that nothing waits for. The core gets such a response now, and must ignore it.
    fn settle(&mut self) {
        for broker in 0..BROKERS {
            if self.leaders[broker].partition(self.tp).is_none() {
                let own = self.pending.iter_mut().filter(|sent| sent.broker == broker);
                own.for_each(|sent| sent.origin.sequel = FollowUp::Nothing);
                self.locks.retain(|(of, _), _| *of != broker);
            }
            for offset in 0..self.bound.records as u8 {
                let lock = self.lock_of(broker, offset);
                self.locks.entry((broker, offset)).or_default().extend(lock);
            }
        }
        for sent in std::mem::take(&mut self.pending) {
            match sent.outcome {
                Some(outcome) if sent.origin.sequel == FollowUp::Nothing && !self.write_of(&sent).awaited => {
                    self.respond(&sent, outcome);
                }
                _ => self.pending.push(sent),
            }
        }
    }

    fn view(&mut self) -> View {
        let stored = self.coordinator.committed();
        let mut writes: Vec<Write> = self.pending.iter().map(|sent| self.write_of(sent)).collect();
        writes.sort_unstable();
        View {
            leaders: self.leaders.each_ref().map(|leader| leader.partition(self.tp).map(view::loaded)),
            stored: stored.as_ref().map_or(Stored { is_missing: true, ..Stored::default() }, view::stored),
            writes,
            given: self.members.map(|member| member.given),
            confirmed: self.confirmed,
        }
    }
}

fn refused(error: ResponseError) -> String {
    format!("the core refuses with {error}")
}
