//! The host of a coordinator in tests.
//!
//! A [`Driver`] keeps a machine and its responses. The test keeps the log and the clock, and lends them to the driver
//! for each step: `driver.on(log, at).request(&caller, request)`. Tests differ only in their [`TestLog`], which may be a
//! list in memory, replicas that write a trace, or a script of the model.

use std::collections::{BTreeSet, VecDeque};

use bellwether_trace::Event;
use bellwether_wire::ResponseError;
use bytes::Bytes;

use super::{HostEffect, Machine};
use crate::{Millis, StepContext, Token};

/// A record's key, and its value unless it is a tombstone.
pub type KeyValue = (Bytes, Option<Bytes>);

type Effects<M> = Vec<HostEffect<<M as Machine>::Response>>;

/// The partition on which a test runs a coordinator.
pub trait TestLog {
    /// Appends a batch, and returns the offset after it.
    fn append(&mut self, records: Vec<KeyValue>) -> Result<i64, ResponseError>;

    /// Lets the followers fetch, and returns the high watermark. `None` if the test commits records by itself.
    fn replicate(&mut self) -> Option<i64> {
        None
    }

    /// Records an event of the coordinator.
    fn trace(&mut self, _event: Event) {}
}

impl<L: TestLog> TestLog for &mut L {
    fn append(&mut self, records: Vec<KeyValue>) -> Result<i64, ResponseError> {
        L::append(self, records)
    }

    fn replicate(&mut self) -> Option<i64> {
        L::replicate(self)
    }

    fn trace(&mut self, event: Event) {
        L::trace(self, event);
    }
}

/// A log that refuses every append, for a coordinator that is only asked what it remembers. The function gets the
/// coordinator's events.
pub struct ReadOnlyLog<F>(pub F);

impl<F: FnMut(Event)> TestLog for ReadOnlyLog<F> {
    fn append(&mut self, _: Vec<KeyValue>) -> Result<i64, ResponseError> {
        Err(ResponseError::NotLeaderOrFollower)
    }

    fn trace(&mut self, event: Event) {
        (self.0)(event);
    }
}

/// What a coordinator reads from its log.
#[derive(Clone, Copy, Debug)]
pub enum LogEntry<'a> {
    /// A record.
    Record {
        /// The producer, if the record belongs to a transaction.
        producer: Option<i64>,
        /// Its key.
        key: &'a Bytes,
        /// Its value, unless it is a tombstone.
        value: Option<&'a Bytes>,
    },
    /// The end of a transaction.
    Marker {
        /// Its producer.
        producer: i64,
        /// Whether it commits.
        commit: bool,
    },
}

impl<'a> From<&'a KeyValue> for LogEntry<'a> {
    fn from((key, value): &'a KeyValue) -> Self {
        LogEntry::Record { producer: None, key, value: value.as_ref() }
    }
}

/// A coordinator, and the responses that it has sent.
pub struct Driver<M: Machine> {
    /// The coordinator.
    pub machine: M,
    /// In the order in which they were sent.
    responses: Vec<(Token, M::Response)>,
    /// The requests that have no response yet.
    waiting: BTreeSet<Token>,
    last_token: Token,
}

impl<M: Machine> Driver<M> {
    /// Drives this coordinator.
    pub fn new(machine: M) -> Self {
        Driver { machine, responses: Vec::new(), waiting: BTreeSet::new(), last_token: 0 }
    }

    /// Prepares steps on this log, at this time.
    pub fn on<'a, L: TestLog>(&'a mut self, log: L, at: StepContext<'a>) -> Steps<'a, M, L> {
        Steps { driver: self, log, at }
    }

    /// The token of the latest request. Tokens count from 1.
    pub fn last_token(&self) -> Token {
        self.last_token
    }

    /// The response to a request, if it has been sent.
    pub fn response(&self, token: Token) -> Option<&M::Response> {
        self.responses.iter().rfind(|(of, _)| *of == token).map(|(_, response)| response)
    }

    /// Removes all responses, the oldest first.
    pub fn take_responses(&mut self) -> Vec<(Token, M::Response)> {
        std::mem::take(&mut self.responses)
    }

    /// Replaces the coordinator without telling it, and returns it with its waiting requests. It can never confirm its
    /// leadership, so nothing that it holds is released.
    pub fn depose(&mut self, successor: M) -> Driver<M> {
        let mut machine = std::mem::replace(&mut self.machine, successor);
        if let Some(held) = machine.held() {
            held.require_confirmation(true);
        }
        let waiting = std::mem::take(&mut self.waiting);
        Driver { machine, responses: Vec::new(), waiting, last_token: self.last_token }
    }
}

/// A [`Driver`] with its log and its clock.
pub struct Steps<'a, M: Machine, L> {
    driver: &'a mut Driver<M>,
    log: L,
    at: StepContext<'a>,
}

impl<M: Machine, L: TestLog> Steps<'_, M, L> {
    /// Runs a step and carries out its effects. If it appends, the followers fetch afterwards.
    ///
    /// # Panics
    ///
    /// If the coordinator responds to a request twice.
    pub fn step<T>(&mut self, step: impl FnOnce(&mut M, &StepContext<'_>, &mut Effects<M>) -> T) -> T {
        let mut fx = Vec::new();
        let result = step(&mut self.driver.machine, &self.at, &mut fx);
        let mut queue = VecDeque::from(fx);
        let mut has_appended = false;
        while let Some(effect) = queue.pop_front() {
            match effect {
                HostEffect::Trace(event) => self.log.trace(event),
                HostEffect::Reply { token, response } => {
                    assert!(self.driver.waiting.remove(&token), "request {token} does not wait for a response");
                    self.driver.responses.push((token, response));
                }
                HostEffect::Append { records } => {
                    let outcome = self.log.append(records);
                    has_appended |= outcome.is_ok();
                    let mut fx = Vec::new();
                    self.driver.machine.appended(&self.at, outcome, &mut fx);
                    queue.extend(fx);
                }
            }
        }
        if has_appended {
            self.replicate();
        }
        result
    }

    /// Sends a request, and returns its token.
    pub fn request(&mut self, caller: &M::Caller, request: M::Request) -> Token {
        self.request_with(|machine, at, token, fx| machine.request(at, token, caller, request, fx)).0
    }

    /// Sends a request for which the coordinator has a method of its own. Returns its token, and the method's result.
    pub fn request_with<T>(
        &mut self,
        handle: impl FnOnce(&mut M, &StepContext<'_>, Token, &mut Effects<M>) -> T,
    ) -> (Token, T) {
        self.driver.last_token += 1;
        let token = self.driver.last_token;
        self.driver.waiting.insert(token);
        (token, self.step(|machine, at, fx| handle(machine, at, token, fx)))
    }

    /// Lets the followers fetch, and tells the coordinator what is committed.
    pub fn replicate(&mut self) {
        if let Some(high_watermark) = self.log.replicate() {
            self.commit(high_watermark);
        }
    }

    /// Tells the coordinator that everything below this offset is committed.
    pub fn commit(&mut self, high_watermark: i64) {
        self.step(|machine, at, fx| machine.high_watermark(at, high_watermark, fx));
    }

    /// Runs each timer that is due by this time, and advances both clocks to it first. The test advances its own clock.
    pub fn run_timers(&mut self, until: Millis) {
        while let Some(due) = self.driver.machine.next_timer().filter(|due| *due <= until) {
            let delay = due.saturating_sub(self.at.now);
            self.at.now += delay;
            self.at.wall += delay as i64;
            self.step(|machine, at, fx| machine.tick(at, fx));
        }
    }

    /// The coordinator resigns. Its successor has yet to [load](Steps::load) the log.
    pub fn resign(&mut self, successor: M) {
        self.step(|machine, _, fx| std::mem::replace(machine, successor).resign(fx));
    }

    /// The coordinator reads these entries of a log with this end and high watermark, and begins to serve.
    pub fn load<'e>(
        &mut self,
        entries: impl IntoIterator<Item: Into<LogEntry<'e>>>,
        log_end: i64,
        high_watermark: i64,
    ) -> Result<(), String> {
        let machine = &mut self.driver.machine;
        for entry in entries {
            match entry.into() {
                LogEntry::Record { producer: None, key, value } => machine.replay(key, value)?,
                LogEntry::Record { producer: Some(producer), key, value } => {
                    machine.replay_in_transaction(producer, key, value)?;
                }
                LogEntry::Marker { producer, commit } => machine.replay_marker(producer, commit),
            }
        }
        self.step(|machine, at, fx| machine.loaded(at, log_end, high_watermark, fx));
        Ok(())
    }
}
