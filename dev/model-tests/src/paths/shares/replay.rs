//! Replays a path in two of the core's leaders and its share coordinator.
//!
//! The replay plays what is around them: the members, the network, the log and the group coordinator.

use std::collections::BTreeMap;

use bellwether_core::share::{
    self, CallId, FetchLimit, LockId, LogBatch, LogRead, ShareEffect, ShareLeader, ShareRequest, ShareSettings,
    ShareWrite,
};
use bellwether_core::{Rules, Token};
use bellwether_model::set::Set;
use bellwether_model::shares::state::{BROKERS, Log, MEMBERS, Progress, Sequel, State, Stored, Transaction, Write};
use bellwether_model::shares::{Acknowledgement, Action, Bound};
use bellwether_trace::{Line, NodeId, TopicPartition};
use bellwether_wire::ResponseError;

use super::Path;
use super::coordinator::{Coordinator, GROUP};
use super::view::{self, View};
use crate::coordinate::record;

const NAMES: [&str; MEMBERS] = ["first", "second"];

/// The first move after which the core differs from the model.
#[derive(Debug)]
pub struct Mismatch {
    /// The index of the move.
    pub nth: usize,
    /// The difference.
    pub why: String,
    /// The trace up to there.
    pub lines: Vec<Line>,
}

/// Takes the path's moves in a core with these rules, and compares both after each one. Returns the trace.
pub fn replay(path: &Path, rules: Rules) -> Result<Vec<Line>, Mismatch> {
    let (mut world, mut before) = (World::new(path.bound, rules), State::new(&path.bound));
    for (nth, (action, after)) in path.moves.iter().enumerate() {
        let refused = world.take(&before, *action, after).err();
        world.settle();
        if let Some(why) = refused.or_else(|| View::of(after).difference(&world.view())) {
            return Err(Mismatch { nth, why, lines: world.coordinator.lines });
        }
        before = *after;
    }
    Ok(world.coordinator.lines)
}

struct World {
    bound: Bound,
    tp: TopicPartition,
    log: Log,
    leaders: [ShareLeader; BROKERS],
    coordinator: Coordinator,
    /// The last initialisation, and its state epoch.
    initialize: (ShareRequest, i32),
    members: [Member; MEMBERS],
    flights: Vec<Flight>,
    /// The acknowledgements whose members wait for an answer.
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
    /// Of the state in which the record was acknowledged. A confirmation does not count across a reset.
    state_epoch: Option<i32>,
}

/// What caused a write. The model keeps this with the write, and it tells equal ones apart.
#[derive(Clone, Copy)]
struct Origin {
    sequel: Sequel,
    member: u8,
    token: Option<Token>,
}

impl Origin {
    const COPY: Origin = Origin { sequel: Sequel::Nothing, member: 0, token: None };
    const TIMER: Origin = Origin { sequel: Sequel::Advance, ..Origin::COPY };
}

/// A write in flight.
#[derive(Clone)]
struct Flight {
    broker: usize,
    /// `None` for a copy, whose answer is lost.
    call: Option<CallId>,
    write: ShareWrite,
    origin: Origin,
    /// The share coordinator's answer, once it has handled the write.
    outcome: Option<Result<(), ResponseError>>,
}

impl World {
    fn new(bound: Bound, rules: Rules) -> World {
        let settings = ShareSettings {
            lock_duration: 30_000,
            delivery_limit: bound.limit as i16,
            window: bound.window.into(),
            read_committed: bound.transactional,
        };
        let mut world = World {
            bound,
            tp: TopicPartition::default(),
            log: Log::default(),
            leaders: std::array::from_fn(|_| ShareLeader::new(GROUP, settings, rules)),
            coordinator: Coordinator::new(rules),
            initialize: (ShareRequest::Initialize { state_epoch: 0, start: (!bound.latest).then_some(0) }, 0),
            members: Default::default(),
            flights: Vec::new(),
            waiting: BTreeMap::new(),
            last_token: 0,
            confirmed: Set::default(),
            locks: BTreeMap::new(),
        };
        world.leaders[0].lead(world.tp, 0, &mut Vec::new());
        if !bound.added {
            world.send_initialize().expect("the first initialisation works");
        }
        world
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
                self.carry_out(broker, fx, Some(Origin { sequel: Sequel::Complete, member, token: None }));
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
                let mut flight = self.take_flight(before, nth)?;
                flight.outcome = Some(self.coordinator.ask(ShareRequest::Write(flight.write.clone())).map(|_| ()));
                self.flights.push(flight);
            }
            Action::Answer { nth } => {
                let flight = self.take_flight(before, nth)?;
                self.answer(&flight, flight.outcome.ok_or("the write is not stored")?);
            }
            Action::Fail { nth } => {
                let flight = self.take_flight(before, nth)?;
                self.answer(&flight, Err(ResponseError::CoordinatorNotAvailable));
            }
            Action::Repeat { nth } => {
                let flight = self.take_flight(before, nth)?;
                self.flights.extend([Flight { call: None, origin: Origin::COPY, ..flight.clone() }, flight]);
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

    /// Begins a fetch for each member of a broker, as long as that leaves the state loaded or unloaded. Returns the
    /// offset at which the last one would read.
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

        // The model's one transaction has the record in the middle.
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
        // Only a renewal that gives the record a new lock leaves it with the member.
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
        self.carry_out(broker, fx, Some(Origin { sequel: Sequel::Complete, member, token: Some(self.last_token) }));
        Ok(())
    }

    /// The calls of a load, which has no `origin`, are answered at once: it is one step of the model.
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
                    self.flights.push(Flight { broker, call: Some(call), write, origin, outcome: None });
                }
                (ShareEffect::Acknowledged { token, outcome }, _) => {
                    let counts = |waiting: &Waiting| outcome.is_ok() && waiting.state_epoch == Some(self.initialize.1);
                    if let Some(waiting) = self.waiting.remove(&token).filter(counts) {
                        self.confirmed = self.confirmed.union(waiting.confirms);
                    }
                }
                (ShareEffect::Trace(event), _) => record(&mut self.coordinator.lines, broker as NodeId + 1, event),
                (ShareEffect::Wake { .. } | ShareEffect::Dead { .. }, _) => {}
            }
            self.carry_out(broker, fx, origin);
        }
    }

    fn answer(&mut self, flight: &Flight, outcome: Result<(), ResponseError>) {
        let Some(call) = flight.call else { return };
        let mut fx = Vec::new();
        self.leaders[flight.broker].written(self.tp, call, outcome, &mut fx);
        self.carry_out(flight.broker, fx, None);
    }

    /// Removes the flight that is the model's write in this place.
    fn take_flight(&mut self, state: &State, nth: u8) -> Result<Flight, String> {
        let wanted = view::without_history(&state.writes[usize::from(nth)]);
        let place = self.flights.iter().position(|flight| self.write_of(flight) == wanted);
        Ok(self.flights.swap_remove(place.ok_or("the core has sent no such write")?))
    }

    fn write_of(&self, Flight { write, origin, outcome, .. }: &Flight) -> Write {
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
            member: if waiting.is_some() || origin.sequel == Sequel::Complete { origin.member } else { 0 },
            confirms: waiting.map(|waiting| waiting.confirms).unwrap_or_default(),
        }
    }

    fn lock_of(&self, broker: usize, offset: u8) -> Option<LockId> {
        let mut records = self.leaders[broker].partition(self.tp)?.records();
        records.find(|(offsets, _)| offsets.contains(&offset.into()))?.1.lock
    }

    /// Notes the locks and the dropped states of a step. The model forgets an answer that nothing waits for, so the
    /// core gets it now, and must ignore it.
    fn settle(&mut self) {
        for broker in 0..BROKERS {
            if self.leaders[broker].partition(self.tp).is_none() {
                let sent = self.flights.iter_mut().filter(|flight| flight.broker == broker);
                sent.for_each(|flight| flight.origin.sequel = Sequel::Nothing);
                self.locks.retain(|(of, _), _| *of != broker);
            }
            for offset in 0..self.bound.records as u8 {
                let lock = self.lock_of(broker, offset);
                self.locks.entry((broker, offset)).or_default().extend(lock);
            }
        }
        for flight in std::mem::take(&mut self.flights) {
            match flight.outcome {
                Some(outcome) if flight.origin.sequel == Sequel::Nothing && !self.write_of(&flight).awaited => {
                    self.answer(&flight, outcome);
                }
                _ => self.flights.push(flight),
            }
        }
    }

    fn view(&mut self) -> View {
        let stored = self.coordinator.ask(ShareRequest::Summary).expect("a summary is never refused");
        let mut writes: Vec<Write> = self.flights.iter().map(|flight| self.write_of(flight)).collect();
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
