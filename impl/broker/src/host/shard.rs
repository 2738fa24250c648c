//! Runs one replicated state machine, such as a coordinator, on the partition that is its log.
//!
//! One lock guards the machine and its waiting requests. A step and all its effects, including the append, run under
//! that lock, so the log and the trace have the steps in the order in which the machine took them. A background task
//! loads the log, and then feeds the machine the high watermark and its timers.

use std::collections::VecDeque;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use bellwether_core::{HeldResponses, HostEffect, Machine, Millis, Permit, StepContext, Token};
use bellwether_env::random::HashMap;
use bellwether_env::{task, time};
use bellwether_sync::Notifier;
use bellwether_wire::coordinator::{latest_generation, older_commits};
use bellwether_wire::{Batch, ResponseError, batch};
use bytes::Bytes;
use parking_lot::Mutex;
use tokio::sync::{Notify, oneshot};

use super::MachineLog;
use crate::clock::wall_ms;
use crate::replica::token;
use crate::runtime::Runtime;
use crate::warnings;

/// The response to a request, immediate or delayed.
pub(crate) enum Reply<R> {
    Now(R),
    Later(oneshot::Receiver<R>),
}

impl<R> Reply<R> {
    /// Waits for the response. A machine that ends responds to its waiting requests. `None` if the machine is dropped
    /// with its broker.
    pub(crate) async fn get(self) -> Option<R> {
        match self {
            Reply::Now(response) => Some(response),
            Reply::Later(receiver) => receiver.await.ok(),
        }
    }
}

type Waiting<M> = HashMap<Token, oneshot::Sender<<M as Machine>::Response>>;
type Effects<M> = Vec<HostEffect<<M as Machine>::Response>>;

/// A machine on its log `L`.
pub(crate) struct Shard<M: Machine, L> {
    runtime: Arc<Runtime>,
    pub(crate) log: L,
    /// The leader epoch in which the machine was loaded.
    pub(crate) epoch: i32,
    state: Mutex<State<M>>,
    /// Notified when a timer becomes due earlier than the background task expects.
    sooner: Notify,
    /// Notified when the background task has fed the machine the high watermark and the time.
    caught_up: Notify,
    /// Notified after each step that leaves responses held.
    pub(super) needs_round: Notify,
    /// The machine has read its log.
    is_loaded: AtomicBool,
}

enum State<M: Machine> {
    /// The machine responds to requests, even if only to say that it is still loading.
    Active(Box<M>, Waiting<M>),
    /// This broker has lost the leadership, or the log cannot be read.
    Over,
}

impl<M: Machine + Send + 'static, L: MachineLog> Shard<M, L>
where
    M::Response: Send,
{
    pub(crate) fn new(runtime: Arc<Runtime>, log: L, epoch: i32, machine: M) -> Shard<M, L> {
        let state = State::Active(Box::new(machine), HashMap::default());
        Shard {
            runtime,
            log,
            epoch,
            state: Mutex::new(state),
            sooner: Notify::new(),
            caught_up: Notify::new(),
            needs_round: Notify::new(),
            is_loaded: AtomicBool::new(false),
        }
    }

    /// Inspects the machine between its steps, when the trace has the events of everything in its log. `look` gets
    /// `None` if the machine has ended.
    pub(crate) fn look<T>(&self, look: impl FnOnce(Option<&M>) -> T) -> T {
        match &*self.state.lock() {
            State::Active(machine, _) => look(Some(machine)),
            State::Over => look(None),
        }
    }

    /// Passes a request to the machine, or rejects it.
    pub(crate) fn ask(&self, caller: &M::Caller, request: M::Request) -> Reply<M::Response> {
        let asked = self
            .ask_with(None, request, |machine, at, token, request, fx| machine.request(at, token, caller, request, fx));
        asked.unwrap_or_else(|request| Reply::Now(M::refuse(&request, ResponseError::NotCoordinator)))
    }

    /// Calls `handle` to pass a request to the machine. Returns the request if the machine has ended. With a permit,
    /// the records of this step belong to a transaction.
    pub(super) fn ask_with<R>(
        &self,
        permit: Option<&Permit>,
        request: R,
        handle: impl FnOnce(&mut M, &StepContext<'_>, Token, R, &mut Effects<M>),
    ) -> Result<Reply<M::Response>, R> {
        // The log may have lost its leadership before the machine has noticed. The machine must not respond then, and
        // could not commit anything either.
        if !self.log.leads(self.epoch) {
            return Err(request);
        }
        let state = &mut *self.state.lock();
        let State::Active(machine, waiting) = state else { return Err(request) };
        self.report_replicas(machine);
        let token = token();
        let (sender, receiver) = oneshot::channel();
        waiting.insert(token, sender);
        let stepped = self.step(machine, waiting, permit, |machine, at, fx| handle(machine, at, token, request, fx));
        if stepped == Err(ResponseError::KafkaStorageError) {
            self.end(state);
        }
        Ok(Reply::Later(receiver))
    }

    /// Tells the machine whether another replica could replace it.
    fn report_replicas(&self, machine: &mut M) {
        if let Some(held) = machine.held() {
            held.require_confirmation(!self.log.leads_alone(self.epoch));
        }
    }

    /// Changes the machine between its steps, without effects. `None` if it has ended.
    pub(crate) fn change<T>(&self, change: impl FnOnce(&mut M) -> T) -> Option<T> {
        match &mut *self.state.lock() {
            State::Active(machine, _) => Some(change(machine)),
            State::Over => None,
        }
    }

    /// Runs the step that releases or refuses held responses.
    pub(super) fn end_round(&self, end: impl FnOnce(&mut HeldResponses<M::Response>, &mut Effects<M>)) {
        let State::Active(machine, waiting) = &mut *self.state.lock() else { return };
        // This step appends nothing, so it cannot fail.
        let _ = self.step(machine, waiting, None, |machine, _, fx| {
            if let Some(held) = machine.held() {
                end(held, fx);
            }
        });
    }

    /// Completes the next time that the background task feeds the machine the high watermark and the time.
    pub(super) fn changed(&self) -> impl Future<Output = ()> {
        self.caught_up.notified()
    }

    /// Completes once the machine has read its log.
    pub(super) async fn until_loaded(&self) {
        let changed = self.changed();
        if !self.is_loaded.load(Ordering::Acquire) {
            changed.await;
        }
    }

    /// Ends the machine, and responds to all waiting requests.
    pub(crate) fn resign(&self) {
        self.end(&mut self.state.lock());
        tracing::debug!(node = self.runtime.node(), tp = %self.log.tp(), "machine ended");
        self.sooner.notify_one();
    }

    fn end(&self, state: &mut State<M>) {
        if let State::Active(machine, mut waiting) = std::mem::replace(state, State::Over) {
            let mut fx = Vec::new();
            machine.resign(&mut fx);
            for effect in fx {
                match effect {
                    HostEffect::Reply { token, response } => {
                        if let Some(sender) = waiting.remove(&token) {
                            let _ = sender.send(response);
                        }
                    }
                    // Record it under the lock, so that it precedes the events of this partition's next machine.
                    HostEffect::Trace(event) => self.runtime.record([event]),
                    HostEffect::Append { .. } => {}
                }
            }
        }
    }

    /// Loads the machine and runs it until it ends.
    pub(super) async fn run(self: Arc<Self>) {
        // Loading can fail in two ways. If the log is damaged, the partition has another leader by now. If a record is
        // intact but cannot be parsed, every replica has it, so the partition's groups wait for a broker that can parse
        // it (CoordinatorRuntime, FAILED).
        let loaded = self.load_while_leading().await.inspect_err(|error| {
            tracing::error!(tp = %self.log.tp(), error, "cannot load the state that is kept in this partition");
        });
        if loaded != Ok(true) {
            *self.state.lock() = State::Over;
            return;
        }
        self.is_loaded.store(true, Ordering::Release);
        self.follow().await;
    }

    /// Loads the machine. Returns false if the leadership ends first, which is not an error: leadership moves whenever
    /// a broker stops, and a log that fails reports the failure itself.
    pub(super) async fn load_while_leading(&self) -> Result<bool, String> {
        match self.load().await {
            Ok(()) => Ok(true),
            Err(error) if self.log.leads(self.epoch) && self.look(|machine| machine.is_some()) => Err(error),
            Err(_) => Ok(false),
        }
    }

    /// Feeds the machine the high watermark and the time until it ends.
    pub(crate) async fn follow(&self) {
        let notifier = Arc::new(Notifier::new());
        // `watch` registers the notifier and reads the high watermark together, so no advance is missed.
        while let Some((_, _, high_watermark)) = self.log.watch(self.epoch, Some(&notifier)) {
            let Some(next) = self.catch_up(high_watermark) else { break };
            self.caught_up.notify_waiters();
            let timer = async {
                match next {
                    Some(at) => time::sleep_until(self.runtime.clock.instant(at.saturating_sub(Self::skipped()))).await,
                    None => std::future::pending().await,
                }
            };
            tokio::select! {
                biased;
                () = notifier.notified() => {}
                () = self.sooner.notified() => {}
                () = timer => {}
            }
        }
        self.resign();
    }

    /// Runs the timers that have become due because the clock has jumped ahead.
    pub(super) fn expire(&self) {
        self.refresh();
        self.sooner.notify_one();
    }

    /// Feeds the machine the high watermark and the time now, without waiting for its task.
    pub(super) fn refresh(&self) {
        if self.is_loaded.load(Ordering::Acquire)
            && let Some((_, _, high_watermark)) = self.log.watch(self.epoch, None)
            && self.catch_up(high_watermark).is_none()
        {
            self.resign();
        }
    }

    /// The machine's time.
    fn now(&self) -> Millis {
        self.runtime.clock.now() + Self::skipped()
    }

    fn skipped() -> Millis {
        if L::JUMPS { time::skipped().as_millis() as Millis } else { 0 }
    }

    /// Runs due timers. Returns the time of the next one, or `None` if the machine has ended.
    fn catch_up(&self, high_watermark: i64) -> Option<Option<Millis>> {
        let state = &mut *self.state.lock();
        let State::Active(machine, waiting) = state else { return None };
        let mut stepped =
            self.step(machine, waiting, None, |machine, at, fx| machine.high_watermark(at, high_watermark, fx));
        // Timers that become due during this loop wait for the next call, so that requests get the lock in between.
        let now = self.now();
        while stepped != Err(ResponseError::KafkaStorageError) && machine.next_timer().is_some_and(|due| due <= now) {
            self.report_replicas(machine);
            stepped = self.step(machine, waiting, None, |machine, at, fx| machine.tick(at, fx));
            // Do not warn of NOT_CONTROLLER: the controller's log has already logged the cause, once.
            if let Err(error) = stepped
                && error != ResponseError::NotController
            {
                tracing::warn!(tp = %self.log.tp(), ?error, "cannot append the records of a timer");
            }
        }
        if stepped == Err(ResponseError::KafkaStorageError) {
            return None;
        }
        Some(machine.next_timer())
    }

    /// Reads the log.
    async fn load(&self) -> Result<(), String> {
        let gone = || "leadership lost".to_string();
        let (mut at, end, _) = self.log.watch(self.epoch, None).ok_or_else(gone)?;
        let began = self.runtime.clock.now();
        while at < end {
            let Some(batches) = self.log.read(at, end)? else {
                time::sleep(Duration::from_millis(20)).await;
                continue;
            };
            let Some(last) = batches.last() else { return Err(format!("nothing to read at offset {at}, below {end}")) };
            at = last.header.base_offset + i64::from(last.header.last_offset_delta) + 1;
            self.load_batches(&batches)?;
            task::yield_now().await;
        }
        self.activate()?;
        tracing::debug!(tp = %self.log.tp(), end, ms = self.runtime.clock.now() - began, "machine loaded");
        Ok(())
    }

    /// Lets the machine serve requests, once it has the state of the whole log.
    pub(crate) fn activate(&self) -> Result<(), String> {
        let gone = || "leadership lost".to_string();
        let (_, end, high_watermark) = self.log.watch(self.epoch, None).ok_or_else(gone)?;
        let state = &mut *self.state.lock();
        let State::Active(machine, waiting) = state else { return Err(gone()) };
        let stepped = self.step(machine, waiting, None, |machine, at, fx| machine.loaded(at, end, high_watermark, fx));
        if stepped == Err(ResponseError::KafkaStorageError) {
            self.end(state);
            return Err("its log has failed".to_string());
        }
        Ok(())
    }

    fn load_batches(&self, batches: &[Batch]) -> Result<(), String> {
        let state = &mut *self.state.lock();
        let State::Active(machine, _) = state else { return Err("leadership lost".to_string()) };
        for batch in batches {
            let producer = batch.header.producer_id;
            if batch.header.is_control() {
                if let Some(marker) = batch::marker(batch) {
                    machine.replay_marker(producer, marker.commit);
                }
                continue;
            }
            for record in records(batch)? {
                let original = older_commits::original(&record).or_else(|| latest_generation::original(&record));
                let value = original.or(record.value);
                let (key, value) = (record.key.unwrap_or_default(), value.as_ref());
                let replayed = match batch.header.is_transactional() {
                    true => machine.replay_in_transaction(producer, &key, value),
                    false => machine.replay(&key, value),
                };
                replayed.map_err(|error| format!("offset {}: {error}", record.offset))?;
            }
        }
        Ok(())
    }

    /// Runs one step of the machine and carries out its effects. Returns the error of a rejected append. After
    /// KAFKA_STORAGE_ERROR the machine must end, since it is unknown whether the log has the records.
    fn step(
        &self,
        machine: &mut M,
        waiting: &mut Waiting<M>,
        mut permit: Option<&Permit>,
        step: impl FnOnce(&mut M, &StepContext<'_>, &mut Effects<M>),
    ) -> Result<(), ResponseError> {
        let before = machine.next_timer();
        let mut fx = Vec::new();
        self.at_this_moment(|at| step(machine, at, &mut fx));
        let mut queue = VecDeque::from(fx);
        let mut done = Ok(());
        while let Some(effect) = queue.pop_front() {
            match effect {
                HostEffect::Reply { token, response } => {
                    if let Some(sender) = waiting.remove(&token) {
                        // The client may be gone.
                        let _ = sender.send(response);
                    }
                }
                HostEffect::Trace(event) => {
                    let next = if let Some(HostEffect::Trace(next)) = queue.front() { Some(next) } else { None };
                    warnings::group_step(&event, next);
                    self.runtime.record([event]);
                }
                HostEffect::Append { records } => {
                    let appended = self.append(records, permit.take());
                    if let Err(error @ ResponseError::KafkaStorageError) = appended {
                        done = Err(error);
                        continue;
                    }
                    let mut fx = Vec::new();
                    self.at_this_moment(|at| {
                        machine.appended(at, appended.map(|(end, _)| end), &mut fx);
                        match appended {
                            Ok((_, high_watermark)) => machine.high_watermark(at, high_watermark, &mut fx),
                            Err(error) => done = Err(error),
                        }
                    });
                    queue.extend(fx);
                }
            }
        }
        if done != Err(ResponseError::KafkaStorageError) {
            self.runtime.assert_invariants(|| machine.broken_invariant(waiting.len()));
        }
        if machine.held().is_some_and(|held| held.waiting() > 0) {
            self.needs_round.notify_one();
        }
        let after = machine.next_timer();
        if after.is_some_and(|after| before.is_none_or(|before| after < before)) {
            self.sooner.notify_one();
        }
        done
    }

    /// Gives the machine access to the clocks and the metadata image. The image is locked only during `look`, never
    /// while the log is written.
    fn at_this_moment(&self, look: impl FnOnce(&StepContext<'_>)) {
        let now = self.now();
        look(&StepContext { now, wall: wall_ms(), topics: &*self.log.image() });
    }

    fn append(
        &self,
        records: Vec<(Bytes, Option<Bytes>)>,
        permit: Option<&Permit>,
    ) -> Result<(i64, i64), ResponseError> {
        let (now, wall) = (self.runtime.clock.now(), wall_ms());
        let has_generation = records.iter().any(|(key, value)| latest_generation::is_in(key, value.as_ref()));
        let row = |(key, value): (Bytes, Option<Bytes>)| (Some(key).filter(|key| !key.is_empty()), value, wall);
        let records: Vec<_> = records.into_iter().map(row).collect();
        let bytes = match permit.map(Permit::producer) {
            Some(producer) => batch::build_transactional(&records, producer.id, producer.epoch, 0),
            None => batch::build(&records, -1, -1, -1),
        };
        let header = batch::parse_header(&bytes).map_err(|_| ResponseError::UnknownServerError)?;
        let mut batch = Batch { header, bytes };
        if has_generation {
            batch = latest_generation::move_to_header(&batch).map_err(|_| ResponseError::UnknownServerError)?;
        }
        self.log.append(now, self.epoch, batch, permit, M::acks)
    }
}

fn records(batch: &Batch) -> Result<Vec<batch::Record>, String> {
    batch::records(batch).map_err(|error| error.to_string())
}
