//! One run of the test: counts its points, injects the faults of its schedule, and collects what happened.

mod holds;
mod kafka;
mod kills;
mod observed;
mod outside;
mod registry;
mod timers;
mod zombie;

use std::collections::HashMap;
use std::sync::{Arc, Weak};
use std::time::{Duration, Instant};

use bellwether_trace::NodeId;
use bellwether_wire::ApiKey;
use futures_util::future::BoxFuture;
use parking_lot::Mutex;
use tokio::runtime::Handle;
use tokio::task::JoinSet;

use super::fault::{Circumstances, SweepFault};
use super::history::History;
use super::planner::Trial;
use super::progress::Progress;
use super::schedule::{Point, Series};
use crate::admin::NewTopic;
use crate::error::Error;
use crate::requests::{FaultSchedule, RegistryFailure, RegistryRequest, ScheduledFault, When};
use crate::service::ControlService;
use crate::summary::{ConnectionState, RequestSummary};
use crate::target::Target as _;
pub(crate) use holds::Holder;
pub use observed::Observed;
pub(super) use observed::SeriesCount;
pub(crate) use outside::Service;

/// Number of series that a run counts.
const SERIES: usize = 1_000;

/// Kills the application under test, and returns when it has ended. Its caller starts it again.
pub type Crash = Arc<dyn Fn() + Send + Sync>;

/// The processes of a run. A `port` is that of a client's connection, and tells which instance is meant. The calls may
/// block.
pub(crate) trait App: Send + Sync {
    /// Kills an instance, and returns when it has ended. Returns false if there was none to kill.
    fn kill(&self, port: u16) -> bool;

    /// Whether a connection may stay open after a kill, because it may be the test's own.
    fn may_outlive_kill(&self, _port: u16) -> bool {
        true
    }

    /// Whether there are several instances.
    fn can_pause(&self) -> bool {
        false
    }

    /// Pauses an instance and the test. Returns the ports of that instance's connections.
    fn pause(&self, _port: u16) -> Option<Vec<u16>> {
        None
    }

    /// Resumes the paused instance, and the test too if `with_test` is set.
    fn resume(&self, _with_test: bool) {}
}

impl App for Crash {
    fn kill(&self, _: u16) -> bool {
        self();
        true
    }
}

/// A run that is under way.
pub struct Run {
    service: Weak<ControlService>,
    /// The runtime of the control service. A node's own runtime would end when a fault kills the node.
    runtime: Handle,
    trial: Trial,
    app: Option<Arc<dyn App>>,
    circumstances: Circumstances,
    state: Mutex<State>,
    /// Held while a vanished producer is fenced. InitProducerId waits for it, so that the producer's successor is not
    /// fenced instead.
    fencing: tokio::sync::Mutex<()>,
    /// Held while a fault is injected at a fetch. Heartbeats wait for it, so that the member gets the records before it
    /// learns of the fault.
    fetching: Arc<tokio::sync::Mutex<()>>,
}

#[derive(Default)]
struct State {
    observed: Observed,
    progress: Progress,
    /// What the clients of `--spare` did, and the writes to input topics. It only counts as progress.
    spared: History,
    series_index: HashMap<Series, usize>,
    /// The id and the connection of a client that has got records, and is killed at its next request.
    doomed: Option<(String, ConnectionState)>,
    kills: kills::Kills,
    holds: holds::Holds,
    /// The test has ended, so what the clients do from here on is not part of the run.
    is_over: bool,
    tasks: JoinSet<()>,
    /// The leaders that a fault has yet to replace.
    elections: JoinSet<()>,
}

impl ControlService {
    /// Starts a run: empties the cluster, creates these topics, and installs the trial's schedule. `crash` kills the
    /// application, and enables the faults that need that.
    pub async fn begin_run(
        self: &Arc<Self>,
        trial: &Trial,
        topics: Vec<NewTopic>,
        crash: Option<Crash>,
    ) -> Result<Arc<Run>, Error> {
        self.begin_run_of(trial, topics, crash.map(|crash| Arc::new(crash) as Arc<dyn App>)).await
    }

    pub(crate) async fn begin_run_of(
        self: &Arc<Self>,
        trial: &Trial,
        topics: Vec<NewTopic>,
        app: Option<Arc<dyn App>>,
    ) -> Result<Arc<Run>, Error> {
        if let Some(earlier) = self.requests.schedule.lock().take() {
            earlier.cancel();
        }
        self.verdicts.watch_application();
        self.clone().reset_to(topics).await?;
        let is_local = self.faults.jump(Duration::ZERO).await.is_ok();
        let circumstances = Circumstances {
            is_replicated: self.faults.brokers().len() >= 3,
            is_local,
            can_time_out: is_local || trial.options.only.is_some(),
            can_kill: app.is_some(),
            can_pause: app.as_ref().is_some_and(|app| app.can_pause()),
            may_be_unclean: trial.options.unclean,
            has_registry: self.serves_registry(),
            ..Circumstances::default()
        };
        let (service, runtime, (state, fencing, fetching)) =
            (Arc::downgrade(self), Handle::current(), Default::default());
        let run =
            Arc::new(Run { service, runtime, trial: trial.clone(), app, circumstances, state, fencing, fetching });
        run.state.lock().tasks.spawn(timers::end_timers(Arc::downgrade(&run)));
        *self.requests.schedule.lock() = Some(run.clone());
        Ok(run)
    }
}

impl Run {
    /// Adds a line to the time line.
    pub fn note(&self, text: &str) {
        self.service.upgrade().iter().for_each(|service| service.requests.note(text.to_owned()));
    }

    /// The time since the last progress.
    pub(crate) fn silence(&self) -> Duration {
        self.state.lock().progress.silence()
    }

    /// The time without progress after which the run is a stall, if it is known.
    pub(crate) fn stall_limit(&self) -> Option<Duration> {
        let progress = &self.state.lock().progress;
        // A test that starts the application itself may start it again at any time.
        let may_be_starting = self.app.is_none() || progress.is_starting;
        let derived = self.trial.pace.as_ref().map(|clean| progress.stall_limit(clean, may_be_starting));
        self.trial.options.stall.or(derived)
    }

    /// When its first fault was injected.
    pub(crate) fn fault_at(&self) -> Option<Instant> {
        self.state.lock().observed.fault_at
    }

    /// Whether a client has reached a point.
    pub(crate) fn has_points(&self) -> bool {
        !self.state.lock().series_index.is_empty()
    }

    /// Notes that an instance of the application has ended by itself.
    pub(crate) fn app_ended(&self, status: std::process::ExitStatus, starts_again: bool) {
        self.note(&format!(
            "the application ends with {status}{}",
            if starts_again { ", and starts again" } else { "" }
        ));
        if starts_again {
            self.crashed(Instant::now());
        } else {
            self.state.lock().observed.app_end = Some(status);
        }
    }

    fn crashed(&self, at: Instant) {
        self.state.lock().observed.history.crashes.push(at);
        self.state.lock().progress.is_starting = true;
        self.service.upgrade().inspect(|service| service.verdicts.application.lock().members.crash());
    }

    /// Counts a point. Returns the fault that the schedule has for it, if that is one of `faults`.
    fn count(&self, series: Series, faults: &[SweepFault]) -> Option<SweepFault> {
        let State { observed, series_index, is_over, .. } = &mut *self.state.lock();
        if *is_over || faults.is_empty() || (series_index.len() >= SERIES && !series_index.contains_key(&series)) {
            return None;
        }
        let index = *series_index.entry(series.clone()).or_insert_with(|| {
            observed.series.push(SeriesCount::new(series.clone(), faults.to_vec()));
            observed.series.len() - 1
        });
        let seen = observed.series.get_mut(index)?;
        seen.count += 1;
        let point = Point { series, count: seen.count };
        self.trial
            .schedule
            .0
            .iter()
            .find(|(own, fault)| *own == point && faults.contains(fault))
            .map(|(_, fault)| *fault)
    }

    /// Carries out a fault, or the part of it that comes before its request, and counts it. Returns false if the fault
    /// was not possible.
    async fn inject<F>(self: &Arc<Self>, fault: SweepFault, step: impl FnOnce(Arc<Run>) -> F) -> bool
    where
        F: Future<Output = Result<(), Error>> + Send + 'static,
    {
        let (run, step) = (self.clone(), step(self.clone()));
        // A task of its own runs to the end even if the request's connection closes, as it does after a kill.
        let injected = self.runtime.spawn(async move {
            let began = Instant::now();
            let counts = Vec::from_iter(run.state.lock().observed.series.iter().map(|seen| seen.count));
            run.state.lock().progress.begin_fault(fault);
            let outcome = step.await;
            if let Err(error) = &outcome {
                run.note(&format!("{} is not possible here: {error}", fault.name()));
            }
            let State { observed, progress, .. } = &mut *run.state.lock();
            progress.end_fault(fault);
            observed.applied += usize::from(outcome.is_ok());
            if outcome.is_ok() && observed.fault_at.is_none() {
                observed.fault_at = Some(began);
                observed.series.iter_mut().zip(counts).for_each(|(seen, count)| seen.before_fault = count);
            }
            outcome.is_ok()
        });
        injected.await.unwrap_or(false)
    }

    /// Calls the application's processes on a thread that may block.
    async fn with_app<T: Send + 'static>(&self, call: impl FnOnce(&dyn App) -> T + Send + 'static) -> Option<T> {
        let app = self.app.clone()?;
        self.runtime.spawn_blocking(move || call(&*app)).await.ok()
    }

    fn is_spared(&self, client: &str) -> bool {
        self.trial.options.spare.iter().any(|prefix| client.starts_with(prefix))
    }
}

impl FaultSchedule for Run {
    fn arrived(self: Arc<Self>, request: &RequestSummary) -> BoxFuture<'_, ()> {
        self.watch_connection(request);
        Box::pin(async move {
            if matches!(request.api, ApiKey::OffsetCommit | ApiKey::TxnOffsetCommit) || request.acknowledges {
                self.before_write().await;
            }
            self.kill_if_doomed(request).await;
        })
    }

    fn intercept(
        self: Arc<Self>,
        node: NodeId,
        request: &RequestSummary,
    ) -> BoxFuture<'_, Option<Box<dyn ScheduledFault>>> {
        Box::pin(async move { Some(Box::new(self.due_fault(node, request).await?) as Box<dyn ScheduledFault>) })
    }

    fn ended(&self, request: &RequestSummary, began: Instant) {
        let State { observed, spared, progress, is_over, .. } = &mut *self.state.lock();
        if !*is_over {
            let options = &self.trial.options;
            let is_write = request.api == ApiKey::Produce;
            let inputs = Vec::from_iter(request.rows.values().filter(|row| is_write && options.is_input(&row.topic)));
            let is_input = is_write && inputs.len() == request.rows.len();
            let history = if is_input || self.is_spared(&request.client) { spared } else { &mut observed.history };
            history.add(request, began, &options.ignore, progress);
            // A shared producer may send input and results in one request.
            inputs.into_iter().for_each(|row| drop(observed.history.attempts.remove(&row.topic)));
        }
    }

    fn point(self: Arc<Self>, name: String, connection: ConnectionState) -> BoxFuture<'static, ()> {
        Box::pin(self.declared_point(name, connection))
    }

    fn at_registry(self: Arc<Self>, request: &RegistryRequest) -> BoxFuture<'_, Option<(RegistryFailure, When)>> {
        Box::pin(self.registry_point(request))
    }

    fn cancel(&self) {
        let State { tasks, elections, .. } = &mut *self.state.lock();
        [tasks, elections].into_iter().for_each(JoinSet::abort_all);
    }
}
