//! One share group on the partitions that this broker leads: the locked machine, its sessions, and its effects as IO.

use std::collections::BTreeMap;
use std::ops::Range;
use std::pin::pin;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;

use bellwether_core::share::{Acknowledgement, ShareEffect, ShareLeader, ShareRequest};
use bellwether_core::{Millis, Token};
use bellwether_env::time;
use bellwether_trace::{Event, TopicPartition};
use bellwether_wire::ResponseError;
use parking_lot::Mutex;
use tokio::sync::{Notify, oneshot};

use super::Shares;
use super::fetch::Waiter;
use crate::clock::clients_ms;
use crate::config::share::{GroupSettings, Reset};
use crate::host::Reply;
use crate::replica::{Replica, token};

/// One share group's state on this broker. It exists while the group has a share session here, or a write in flight.
pub(crate) struct Queue {
    pub(super) group: String,
    pub(super) state: Mutex<State>,
    /// Notified when the queue's task must run before its planned wake-up time.
    sooner: Notify,
}

pub(super) struct State {
    pub(super) leader: ShareLeader,
    pub(super) settings: GroupSettings,
    /// The metadata offset at which the settings were read.
    configured: i64,
    acknowledging: BTreeMap<Token, oneshot::Sender<Result<(), ResponseError>>>,
    pub(super) fetching: Vec<Arc<Waiter>>,
    /// For each member, a sender whose drop ends the task that waits for the session's connection to close.
    connections: BTreeMap<String, oneshot::Sender<()>>,
    /// When the queue's task plans to wake up next.
    planned: Millis,
}

type Effects = Vec<ShareEffect>;

impl Queue {
    /// The group's record lock duration, from the settings as of the group's last request.
    pub(crate) fn lock_duration_ms(&self) -> i32 {
        self.state.lock().settings.machine.lock_duration as i32
    }
}

impl Shares {
    /// Opens a share session, which ends at the latest when `closed` completes.
    pub(crate) fn open(
        self: &Arc<Self>,
        group: &str,
        member: &str,
        closed: impl Future<Output = ()> + Send + 'static,
    ) -> Result<Arc<Queue>, ResponseError> {
        let mut queues = self.queues.lock();
        let is_new = queues.get(group).is_none_or(|queue| !queue.state.lock().leader.has_session(member));
        let most = self.metadata.runtime.config.number("group.share.max.share.sessions") as usize;
        if is_new && self.sessions.load(Ordering::Relaxed) >= most {
            return Err(ResponseError::ShareSessionLimitReached);
        }
        let queue = queues.entry(group.to_owned()).or_insert_with(|| self.start(group)).clone();
        let (connection, mut replaced) = oneshot::channel();
        self.step(&queue, |state, fx| {
            self.configure(group, state);
            state.leader.open(member, fx);
            let before = state.connections.insert(member.to_owned(), connection);
            self.sessions.fetch_add(usize::from(before.is_none()), Ordering::Relaxed);
        });
        let (shares, own, member) = (self.clone(), queue.clone(), member.to_owned());
        self.metadata.runtime.spawn(async move {
            tokio::select! {
                biased;
                _ = &mut replaced => {}
                () = closed => shares.step(&own, |state, fx| {
                    // Check under the lock, because the member may be opening a new session on another connection right
                    // now.
                    if replaced.try_recv() == Err(oneshot::error::TryRecvError::Empty) {
                        shares.end_session(state, &member, fx);
                    }
                }),
            }
        });
        Ok(queue)
    }

    /// Admits a further request of a share session.
    pub(crate) fn admit(&self, group: &str, member: &str, epoch: i32) -> Result<Arc<Queue>, ResponseError> {
        let queue = self.queues.lock().get(group).cloned().ok_or(ResponseError::ShareSessionNotFound)?;
        let mut state = queue.state.lock();
        state.leader.admit(member, epoch)?;
        self.configure(group, &mut state);
        drop(state);
        Ok(queue)
    }

    /// Ends a share session, and releases the member's records.
    pub(crate) fn close(self: &Arc<Self>, queue: &Arc<Queue>, member: &str) {
        self.step(queue, |state, fx| self.end_session(state, member, fx));
    }

    /// Applies a member's acknowledgements for one partition.
    pub(crate) fn acknowledge(
        self: &Arc<Self>,
        queue: &Arc<Queue>,
        member: &str,
        tp: TopicPartition,
        acknowledgements: &[(Range<i64>, Acknowledgement)],
    ) -> Reply<Result<(), ResponseError>> {
        let (token, (sender, receiver)) = (token(), oneshot::channel());
        self.step(queue, |state, fx| {
            if !state.settings.renews && acknowledgements.iter().any(|(_, kind)| *kind == Acknowledgement::Renew) {
                return Reply::Now(Err(ResponseError::InvalidRecordState));
            }
            let _ = self.lead(state, tp, fx);
            state.acknowledging.insert(token, sender);
            state.leader.acknowledge(self.now(), token, member, tp, acknowledgements, fx);
            Reply::Later(receiver)
        })
    }

    /// Tells the machine whether this broker leads a partition. Returns its replica and the leader epoch if it does.
    pub(super) fn lead(
        &self,
        state: &mut State,
        tp: TopicPartition,
        fx: &mut Effects,
    ) -> Result<(Arc<Replica>, i32), ResponseError> {
        let led = self.metadata.replica_by_id(tp).and_then(|replica| {
            let epoch = replica.leading().ok_or(ResponseError::NotLeaderOrFollower)?;
            Ok((replica, epoch))
        });
        match &led {
            Ok((_, epoch)) => state.leader.lead(tp, *epoch, fx),
            Err(_) => state.leader.resign(tp, fx),
        }
        led
    }

    /// The time for record locks. Like the coordinators' time, it follows a test's jumps.
    pub(super) fn now(&self) -> Millis {
        self.metadata.runtime.clock.now() + skipped()
    }

    /// Ends the locks that have expired.
    pub(super) fn tick(self: &Arc<Self>, queue: &Arc<Queue>) {
        self.step(queue, |state, fx| state.leader.tick(self.now(), fx));
        queue.sooner.notify_one();
    }

    fn end_session(&self, state: &mut State, member: &str, fx: &mut Effects) {
        state.leader.close(member, fx);
        self.sessions.fetch_sub(usize::from(state.connections.remove(member).is_some()), Ordering::Relaxed);
    }

    fn configure(&self, group: &str, state: &mut State) {
        let image = self.metadata.image.read();
        if std::mem::replace(&mut state.configured, image.offset()) != image.offset() {
            let was_read_committed = state.settings.machine.read_committed;
            state.settings = GroupSettings::of(&self.metadata.runtime.config, &image, group);
            state.leader.configure(state.settings.machine);
            if state.settings.machine.read_committed != was_read_committed {
                self.trace_isolation(group, &state.settings);
            }
        }
    }

    fn trace_isolation(&self, group: &str, settings: &GroupSettings) {
        let read_committed = settings.machine.read_committed;
        self.metadata.runtime.record([Event::ShareConfigure { group: group.to_owned(), read_committed }]);
    }

    fn start(self: &Arc<Self>, group: &str) -> Arc<Queue> {
        let (config, image) = (&self.metadata.runtime.config, self.metadata.image.read());
        let settings = GroupSettings::of(config, &image, group);
        self.trace_isolation(group, &settings);
        let leader = ShareLeader::new(group, settings.machine, config.rules);
        let (acknowledging, fetching, connections) = Default::default();
        let (configured, planned) = (image.offset(), 0);
        let state = State { leader, settings, configured, acknowledging, fetching, connections, planned };
        let queue = Arc::new(Queue { group: group.to_owned(), state: Mutex::new(state), sooner: Notify::new() });
        self.metadata.runtime.spawn(self.clone().run(queue.clone()));
        queue
    }

    /// Runs the machine's timers until the queue is idle.
    async fn run(self: Arc<Self>, queue: Arc<Queue>) {
        while !self.retire(&queue) {
            let next = self.step(&queue, |state, fx| {
                state.leader.tick(self.now(), fx);
                state.planned = state.leader.next_timer().unwrap_or(Millis::MAX);
                state.leader.next_timer()
            });
            match next.map(|at| self.metadata.runtime.clock.instant(at.saturating_sub(skipped()))) {
                Some(deadline) => drop(time::timeout_at(deadline, queue.sooner.notified()).await),
                None => queue.sooner.notified().await,
            }
        }
    }

    /// Removes a queue if it is idle.
    fn retire(self: &Arc<Self>, queue: &Arc<Queue>) -> bool {
        let mut queues = self.queues.lock();
        let is_idle = queue.state.lock().leader.is_idle();
        if is_idle {
            self.step(queue, |state, fx| state.leader.unload(fx));
            queues.remove(&queue.group);
        }
        is_idle
    }

    /// Changes the machine and carries out its effects, under its lock.
    pub(super) fn step<T>(self: &Arc<Self>, queue: &Arc<Queue>, step: impl FnOnce(&mut State, &mut Effects) -> T) -> T {
        let (state, mut fx) = (&mut *queue.state.lock(), Vec::new());
        let result = step(state, &mut fx);
        self.carry_out(queue, state, fx);
        result
    }

    fn carry_out(self: &Arc<Self>, queue: &Arc<Queue>, state: &mut State, fx: Effects) {
        for effect in fx {
            match effect {
                ShareEffect::Trace(event) => self.metadata.runtime.record([event]),
                ShareEffect::Acknowledged { token, outcome } => {
                    // The member may be gone.
                    let _ = state.acknowledging.remove(&token).map(|member| member.send(outcome));
                }
                ShareEffect::Wake { tp, error } => state.fetching.iter().for_each(|fetch| fetch.wake(tp, error)),
                call => self.metadata.runtime.spawn(self.clone().make(queue.clone(), call)),
            }
        }
        if state.leader.is_idle() || state.leader.next_timer().is_some_and(|next| next < state.planned) {
            state.planned = 0;
            queue.sooner.notify_one();
        }
    }

    /// Makes a call for the machine, and passes the outcome back to it.
    #[expect(clippy::manual_async_fn, reason = "it spawns itself, so the compiler cannot infer that it is Send")]
    fn make(self: Arc<Self>, queue: Arc<Queue>, call: ShareEffect) -> impl Future<Output = ()> + Send {
        async move {
            match call {
                ShareEffect::Read { tp, call, leader_epoch } => {
                    let read = self.call(&queue.group, tp, ShareRequest::Read { leader_epoch }).await;
                    let read = read.and_then(|state| state.ok_or(ResponseError::UnknownServerError));
                    self.step(&queue, |state, fx| state.leader.read(tp, call, read, fx));
                }
                ShareEffect::Write { tp, call, write } => {
                    let written = self.call(&queue.group, tp, ShareRequest::Write(write)).await.map(drop);
                    self.step(&queue, |state, fx| state.leader.written(tp, call, written, fx));
                }
                ShareEffect::Choose { tp, call } => {
                    let reset = queue.state.lock().settings.reset;
                    let chosen = self.metadata.replica_by_id(tp).and_then(|replica| first_offset(&replica, reset));
                    self.step(&queue, |state, fx| state.leader.chosen(tp, call, chosen, fx));
                }
                ShareEffect::Report { tp, call, dead } => {
                    let mut report = pin!(self.report(&queue.group, tp, &dead));
                    let timeout = self.metadata.runtime.config.number("share.coordinator.write.timeout.ms");
                    let reported = match time::timeout(Duration::from_millis(timeout as u64), &mut report).await {
                        Ok(reported) => reported,
                        Err(_) => {
                            self.step(&queue, |state, fx| state.leader.report_is_late(call, fx));
                            report.await
                        }
                    };
                    self.step(&queue, |state, fx| state.leader.reported(tp, call, reported, fx));
                }
                _ => {}
            }
        }
    }
}

fn skipped() -> Millis {
    time::skipped().as_millis() as Millis
}

/// The offset at which a group begins to read a partition.
fn first_offset(replica: &Replica, reset: Reset) -> Result<i64, ResponseError> {
    replica.ask(-1, true, |partition, log| match reset {
        Reset::Earliest => Ok(partition.log_start()),
        Reset::Latest => partition.latest_offset(),
        Reset::Ago(ms) => {
            let found = log.offset_for_timestamp(clients_ms().saturating_sub(ms).max(0));
            let found = found.map_err(|_| ResponseError::KafkaStorageError)?.map_or(i64::MAX, |found| found.offset);
            Ok(found.min(partition.latest_offset()?))
        }
    })
}
