//! A controller's part of the quorum: the core's state machine and the metadata folder under one lock, and their tasks.
//!
//! A step and its effects run under that lock, so the machine and the files agree between steps. While the election
//! state is not on disk, steps still run, but callers get neither their results nor a view of the machine. So no
//! response can depend on a vote that a crash would forget.

mod calls;
mod folder;
mod open;
mod outage;
mod replay;
mod state_file;
pub(crate) mod wire;

use std::ops::Range;
use std::sync::Arc;
use std::time::Duration;

use bellwether_core::{LogFetch, Millis, Quorum, QuorumCall, QuorumEffect, QuorumResponse, Snapshot};
use bellwether_env::{task, time};
use bellwether_log::{FlushJob, Leftovers, LogError};
use bellwether_sync::{Notifier, Notifiers};
use bellwether_trace::{Election, QuorumRole};
use bellwether_wire::{Batch, ResponseError, batch};
use parking_lot::Mutex;
use tokio::sync::{Notify, watch};

use crate::clock::wall_ms;
use crate::replica::Store;
use crate::runtime::Runtime;
use calls::Connections;
pub(crate) use calls::ask;
use folder::Folder;
pub(crate) use open::Recovered;
pub(crate) use outage::Outage;
pub(crate) use replay::{image_of, replay};

/// How soon a failed write of the election state is retried.
const STORE_AGAIN: Millis = 50;
/// The size of a read from the log.
const READ: usize = 1 << 20;
/// How long a leader that shuts down waits for its successor.
const HANDOVER: Duration = Duration::from_millis(100);

pub(crate) struct QuorumNode {
    runtime: Arc<Runtime>,
    store: Arc<Store>,
    /// `None` once the node has stopped, or its disk has failed.
    state: Mutex<Option<State>>,
    /// Changes whenever a waiting fetch or the controller may have something to do.
    changes: watch::Sender<Option<Summary>>,
    /// Notified when a timer is due earlier than the task expects.
    sooner: Notify,
    /// Notified when there are writes to sync.
    unsynced: Notify,
    connections: Connections,
}

struct State {
    machine: Quorum,
    folder: Folder,
    /// Notified together with `changes`.
    notifiers: Notifiers,
    /// When the timer task wakes up.
    wakes: Millis,
}

/// The role, the election state, the flushed offset and the high watermark.
type Summary = (QuorumRole, Election, i64, i64);

/// The effects of a step.
pub(crate) type Effects = Vec<QuorumEffect>;

impl QuorumNode {
    /// Starts the machine and its tasks, which end with the runtime.
    pub(crate) fn start(runtime: Arc<Runtime>, store: Arc<Store>, recovered: Recovered) -> Arc<QuorumNode> {
        let Recovered { config, election, log, folder, .. } = recovered;
        let mut started = Vec::new();
        let machine = Quorum::start(runtime.clock.now(), config, runtime.config.rules, election, log, &mut started);
        let node = Arc::new(QuorumNode {
            runtime,
            store,
            state: Mutex::new(Some(State { machine, folder, notifiers: Notifiers::default(), wakes: 0 })),
            changes: watch::Sender::new(None),
            sooner: Notify::new(),
            unsynced: Notify::new(),
            connections: Connections::default(),
        });
        node.step(|_, _, fx| *fx = started);
        node.runtime.spawn(node.clone().keep_time());
        node.runtime.spawn(node.clone().sync());
        node
    }

    /// Inspects the machine. `None` if it has stopped, or while its election state is not stored yet, because nothing
    /// may leave the node until then.
    pub(crate) fn look<T>(&self, look: impl FnOnce(&Quorum) -> T) -> Option<T> {
        self.with(|state| look(&state.machine))
    }

    fn with<T>(&self, work: impl FnOnce(&mut State) -> T) -> Option<T> {
        self.state.lock().as_mut().filter(|state| state.machine.unstored().is_none()).map(work)
    }

    /// Runs a step and carries out its effects. `None` as for [`QuorumNode::look`], and if the disk refuses records.
    pub(crate) fn step<T>(self: &Arc<Self>, step: impl FnOnce(&mut Quorum, Millis, &mut Effects) -> T) -> Option<T> {
        let mut locked = self.state.lock();
        let (state, mut fx) = (locked.as_mut()?, Vec::new());
        let result = step(&mut state.machine, self.runtime.clock.now(), &mut fx);
        let outcome = self.settle(state, fx).map(|done| (done, self.announce(state)));
        match outcome {
            Ok((done, calls)) => {
                self.runtime.assert_invariants(|| {
                    let (machine, log) = (&state.machine, &state.folder.log);
                    let agree = machine.log().end().offset == log.end_offset();
                    let differ = (!agree).then_some("the quorum and its log end at the same offset");
                    machine.broken_invariant().or(log.broken_invariant(None)).or(differ)
                });
                drop(locked);
                calls.into_iter().for_each(|call| self.runtime.spawn(self.clone().send(call)));
                done.then_some(result)
            }
            Err(error) => {
                self.fail(&mut locked, &error);
                None
            }
        }
    }

    /// Carries out effects, and the effects that follow from them. Returns whether all writes succeeded.
    fn settle(&self, State { machine, folder, .. }: &mut State, mut fx: Effects) -> Result<bool, String> {
        let (now, mut written) = (|| self.runtime.clock.now(), true);
        loop {
            for effect in std::mem::take(&mut fx) {
                match effect {
                    QuorumEffect::Trace(event) => self.runtime.record([event]),
                    QuorumEffect::Append(batches) if folder.append(&batches) => {}
                    QuorumEffect::Append(_) => {
                        written = false;
                        machine.refused(now(), folder.log.end_offset(), &mut fx);
                    }
                    QuorumEffect::Truncate(offset) => folder.truncate(offset)?,
                    QuorumEffect::Install(snapshot) => folder.install(&snapshot)?,
                }
            }
            machine.flushed(now(), folder.log.recovery_point(), &mut fx);
            if fx.is_empty() {
                match machine.unstored() {
                    Some(election) if folder.store(election) => machine.stored(now(), &mut fx),
                    unstored => return Ok(written && unstored.is_none()),
                }
            }
        }
    }

    /// Wakes the tasks that a step concerns, and returns the requests to send.
    fn announce(&self, state: &mut State) -> Vec<QuorumCall> {
        let now = self.runtime.clock.now();
        let calls = state.machine.calls(now);
        let (machine, log) = (&state.machine, state.machine.log());
        let summary = (machine.role(), machine.election(), log.flushed(), machine.high_watermark());
        let summary = machine.unstored().is_none().then_some(summary);
        if log.flushed() < log.end().offset {
            self.unsynced.notify_one();
        }
        if state.next_timer(now) < state.wakes {
            self.sooner.notify_one();
        }
        if self.changes.send_if_modified(|known| std::mem::replace(known, summary) != summary) {
            state.notifiers.notify();
        }
        calls
    }

    async fn keep_time(self: Arc<Self>) {
        let clock = self.runtime.clock;
        let plan = |state: &mut State| {
            state.wakes = state.next_timer(clock.now());
            state.wakes
        };
        loop {
            let Some(wakes) = self.state.lock().as_mut().map(plan) else { return };
            if wakes == Millis::MAX {
                self.sooner.notified().await;
            } else if time::timeout_at(clock.instant(wakes), self.sooner.notified()).await.is_err() {
                self.step(Quorum::tick);
            }
        }
    }

    /// Syncs writes to disk. Each sync covers everything written during the previous one.
    async fn sync(self: Arc<Self>) {
        loop {
            let Some(job) = self.state.lock().as_ref().map(|state| state.folder.log.sync_job()) else { return };
            let Some(job) = job else {
                self.unsynced.notified().await;
                continue;
            };
            let Ok((outcome, job)) = task::wait_for_disk(move || (job.run(), job)).await else { return };
            if self.finish(&job, outcome).is_err() {
                time::sleep(Duration::from_millis(10)).await;
            }
        }
    }

    /// Reports the outcome of a flush. After a failure the disk's contents are unknown, and a second flush may succeed
    /// without having written them.
    fn finish(self: &Arc<Self>, job: &FlushJob, outcome: Result<(), LogError>) -> Result<(), LogError> {
        match &outcome {
            Ok(()) => {
                if let Some(state) = &mut *self.state.lock() {
                    state.folder.log.flushed(job);
                }
                self.step(|_, _, _| ());
            }
            Err(error) if error.is_out_of_descriptors() => {}
            Err(error) => self.halt(&error.to_string()),
        }
        outcome
    }

    /// Waits until the closure `so` returns `Some`. `None` if the machine has stopped.
    pub(crate) async fn until<T>(&self, so: impl Fn(&Quorum) -> Option<T>) -> Option<T> {
        let mut changes = self.changes.subscribe();
        loop {
            if let Some(found) = self.look(&so).flatten() {
                return Some(found);
            }
            self.state.lock().as_ref()?;
            changes.changed().await.ok()?;
        }
    }

    /// Registers a notifier for the next change.
    pub(crate) fn notify_next(&self, notifier: &Arc<Notifier>) {
        self.with(|state| state.notifiers.add(notifier));
    }

    /// The response to a fetch, and the committed part of the log.
    pub(crate) fn serve_fetch(&self, fetch: &LogFetch) -> Option<(QuorumResponse, Range<i64>)> {
        self.with(|State { machine, folder, .. }| {
            let unreadable = |error| {
                tracing::error!(%error, "the metadata log cannot be read");
                ResponseError::KafkaStorageError
            };
            let response = machine.respond_to_fetch(fetch, |range| folder.read(range).map_err(unreadable));
            (response, folder.log.start_offset()..machine.committed())
        })
    }

    /// Reads some replayable batches from an offset on. `None` if that is not possible at the moment.
    pub(crate) fn read(&self, from: i64) -> Result<Option<Vec<Batch>>, String> {
        let read = |State { machine, folder, .. }: &mut State| {
            (from >= folder.log.start_offset()).then(|| folder.read(from..machine.replayable()))
        };
        match self.with(read).flatten() {
            Some(Ok(bytes)) => batch::split_fetched(&bytes).map(Some).map_err(|error| error.to_string()),
            Some(Err(error)) if !error.is_out_of_descriptors() => Err(error.to_string()),
            _ => Ok(None),
        }
    }

    /// Writes a snapshot, and deletes the records before it that retention does not keep. The quorum continues while
    /// this waits for the disk.
    pub(crate) fn keep(self: &Arc<Self>, snapshot: &Snapshot) -> anyhow::Result<()> {
        if self.step(|machine, _, fx| machine.snapshot_taken(snapshot.clone(), fx)) != Some(true) {
            return Ok(());
        }
        let Some((job, dir)) = self.with(|state| (state.folder.roll(), state.folder.dir.clone())) else {
            return Ok(());
        };
        if let Some(job) = job? {
            self.finish(&job, job.run())?;
        }
        folder::write_snapshot(dir.as_deref(), snapshot)?;
        let limit = |name| Some(self.runtime.config.number(name)).filter(|limit| *limit >= 0).unwrap_or(i64::MAX);
        let (bytes, oldest) = (limit("metadata.max.retention.bytes"), wall_ms() - limit("metadata.max.retention.ms"));
        let deleted = self.with(|State { machine, folder, .. }| {
            let deleted = folder.retain(snapshot.end.offset, bytes as u64, oldest);
            machine.deleted_below(folder.log.start_offset());
            deleted
        });
        deleted.transpose()?.into_iter().for_each(Leftovers::remove);
        Ok(())
    }

    /// Hands the leadership over, and stays for a moment to vote for the successor.
    pub(crate) async fn leave(self: &Arc<Self>) {
        let led = self.look(|machine| machine.leading().filter(|_| !machine.is_alone())).flatten();
        self.step(Quorum::stop);
        if let Some(led) = led {
            let replaced = |machine: &Quorum| machine.election().leader.filter(|_| machine.election().epoch > led);
            let _ = time::timeout(HANDOVER, self.until(replaced)).await;
        }
    }

    /// Closes the metadata log, for a clean stop.
    pub(crate) fn close(&self) {
        if let Some(Err(error)) = self.take(&mut self.state.lock()).map(|folder| folder.log.close()) {
            tracing::error!(%error, "the metadata log cannot be closed");
        }
    }

    /// Stops the machine, and leaves the files as they are.
    pub(crate) fn abort(&self) {
        self.take(&mut self.state.lock());
    }

    /// Leaves the quorum until the next start, since the log cannot be trusted.
    pub(crate) fn halt(&self, error: &str) {
        self.fail(&mut self.state.lock(), error);
    }

    fn fail(&self, state: &mut Option<State>, error: &str) {
        if self.take(state).is_some() {
            let node = self.runtime.node();
            tracing::error!(node, error, "the metadata log has failed: this controller is out until it is restarted");
        }
    }

    fn take(&self, state: &mut Option<State>) -> Option<Folder> {
        let State { folder, mut notifiers, .. } = state.take()?;
        notifiers.notify();
        self.changes.send_replace(None);
        Some(folder)
    }
}

impl State {
    fn next_timer(&self, now: Millis) -> Millis {
        let store = self.machine.unstored().map(|_| now + STORE_AGAIN);
        store.or(self.machine.next_timer()).unwrap_or(Millis::MAX)
    }
}
