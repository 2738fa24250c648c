//! One run of the test: counts its points, injects the faults of its schedule, and collects what happened.

use std::collections::{BTreeMap, HashMap};
use std::sync::{Arc, Weak};
use std::time::Duration;

use bellwether_trace::NodeId;
use bellwether_wire::ApiKey;
use futures_util::future::BoxFuture;
use parking_lot::Mutex;
use tokio::runtime::Handle;
use tokio::sync::OwnedMutexGuard;
use tokio::task::JoinSet;
use tokio::time::sleep;

use super::fault::{Circumstances, SweepFault};
use super::leaders::{self, RECOVERS};
use super::planner::{Options, Trial};
use super::schedule::{Point, Schedule, Series};
use crate::admin::{Data, Key, NewTopic};
use crate::application::{Finding, FindingKind};
use crate::error::Error;
use crate::requests::{FaultSchedule, RequestFault, ScheduledFault, Selector};
use crate::service::ControlService;
use crate::summary::RequestSummary;
use crate::target::Target as _;

/// How often a run looks for clients that have vanished.
const CLEAN_UP_EVERY: Duration = Duration::from_millis(10);
/// A client without a connection has vanished if it has been silent for this long.
const SILENCE: Duration = Duration::from_secs(1);
/// The time for a response to reach its client before the node dies, or before a heartbeat reveals a fault.
const HEAD_START: Duration = Duration::from_millis(50);
/// Number of series that a run counts.
const SERIES: usize = 1_000;

/// Kills the application under test, and returns when it has ended. Its caller starts it again.
pub type Crash = Arc<dyn Fn() + Send + Sync>;

/// The keys and values of a topic, each with how often it occurs.
pub(super) type Contents = BTreeMap<(Option<String>, Option<String>), usize>;

/// What the cluster saw of a run.
#[derive(Clone, Default, Debug)]
pub struct Observed {
    pub(super) has_clients: bool,
    pub(super) has_transactions: bool,
    /// In the order of their first requests.
    pub(super) series: Vec<SeriesCount>,
    /// The number of faults that were injected.
    pub(super) applied: usize,
    pub(super) findings: Vec<Finding>,
    pub(super) timeline: Vec<String>,
    pub(super) contents: BTreeMap<String, Contents>,
    /// The summary of the verdict on the broker, if the broker violated a guarantee.
    pub(super) violation: Option<String>,
}

/// A series of requests in a run.
#[derive(Clone, Debug)]
pub(super) struct SeriesCount {
    pub series: Series,
    pub count: u64,
    /// The value of `count` when the first fault was injected.
    pub before_fault: u64,
    /// The faults that apply to its first request.
    pub faults: Vec<SweepFault>,
}

/// A run that is under way.
pub struct Run {
    service: Weak<ControlService>,
    /// The runtime of the control service. A node's own runtime would end when a fault kills the node.
    runtime: Handle,
    schedule: Schedule,
    options: Arc<Options>,
    crash: Option<Crash>,
    /// The nodes are in this process.
    is_local: bool,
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
    series_index: HashMap<Series, usize>,
    tasks: JoinSet<()>,
    /// The leaders that a fault has yet to replace.
    elections: JoinSet<()>,
}

/// A fault that is being injected at a request.
struct DueFault {
    run: Arc<Run>,
    fault: SweepFault,
    context: RequestContext,
    _fetching: Option<OwnedMutexGuard<()>>,
}

/// What a fault needs to know of its request.
#[derive(Clone)]
struct RequestContext {
    node: NodeId,
    api: ApiKey,
    topic: Option<(String, i32)>,
    group: Option<String>,
    members: Vec<String>,
    transaction: Option<String>,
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
        if let Some(earlier) = self.requests.schedule.lock().take() {
            earlier.cancel();
        }
        self.requests.watch_application();
        self.clone().reset_to(topics).await?;
        let is_local = self.faults.jump(Duration::ZERO).await.is_ok();
        let (schedule, options) = (trial.schedule.clone(), trial.options.clone());
        let (service, runtime, (state, fencing, fetching)) =
            (Arc::downgrade(self), Handle::current(), Default::default());
        let run = Arc::new(Run { service, runtime, schedule, options, crash, is_local, state, fencing, fetching });
        run.state.lock().tasks.spawn(clean_up_after_clients(Arc::downgrade(&run)));
        *self.requests.schedule.lock() = Some(run.clone());
        Ok(run)
    }
}

/// Removes the members and aborts the transactions of clients that have disconnected, so that the test need not wait
/// for their timeouts.
async fn clean_up_after_clients(run: Weak<Run>) {
    while let Some((run, service)) = run.upgrade().and_then(|run| run.service.upgrade().map(|service| (run, service))) {
        let members = service.requests.application.lock().members.blocking(SILENCE);
        for (group, member) in members {
            if service.admin.remove_member(&group, &member).await.is_ok() {
                service.requests.note(format!("the session of a vanished member of group {group} ends"));
            }
            service.requests.application.lock().members.forget(&group, &member);
        }
        let fencing = run.fencing.lock().await;
        let transactions = service.requests.application.lock().members.abandoned(SILENCE);
        for id in transactions {
            if service.admin.fence(&id).await.is_ok() {
                service.requests.note(format!("the transaction of the vanished producer {id} is aborted"));
            }
            service.requests.application.lock().members.abort(&id);
        }
        drop(fencing);
        drop((run, service));
        sleep(CLEAN_UP_EVERY).await;
    }
}

impl Run {
    /// Adds a line to the time line.
    pub fn note(&self, text: &str) {
        self.service.upgrade().iter().for_each(|service| service.requests.note(text.to_owned()));
    }

    /// Ends the run when its test has ended.
    pub async fn end(&self) -> Result<Observed, Error> {
        let service = self.service.upgrade().ok_or_else(|| Error::Unavailable("the cluster has stopped".into()))?;
        service.requests.schedule.lock().take();
        let elections = std::mem::take(&mut self.state.lock().elections);
        elections.join_all().await;
        let mut observed = std::mem::take(&mut self.state.lock().observed);
        observed.has_clients = !service.requests.counters().requests.is_empty();
        observed.timeline = service.requests.timeline();
        for (topic, _) in &self.options.expect {
            let text =
                |data: Option<Data>| data.map(|data| if data.binary { format!("0x{}", data.text) } else { data.text });
            let contents = observed.contents.entry(topic.clone()).or_default();
            let records = match service.admin.committed_records(topic, 0, RECOVERS).await {
                Err(Error::NotFound(_)) => Vec::new(),
                records => records?,
            };
            records
                .into_iter()
                .for_each(|record| *contents.entry((text(record.key), text(record.value))).or_default() += 1);
        }
        observed.findings = service.findings().await.unwrap_or_default();
        // The sweep itself kills whatever a test leaves running, so a vanished member is no finding.
        observed.findings.retain(|finding| finding.kind != FindingKind::VanishedMember);
        let verdict = service.faults.verdict().await.ok().filter(|verdict| verdict.pointer("/violations/0").is_some());
        observed.violation = verdict.and_then(|verdict| Some(verdict.get("summary")?.as_str()?.to_owned()));
        self.state.lock().tasks.abort_all();
        Ok(observed)
    }

    /// Implements [`FaultSchedule::intercept`].
    async fn due_fault(self: Arc<Self>, node: NodeId, summary: &RequestSummary) -> Option<DueFault> {
        let service = self.service.upgrade()?;
        if let Some(id) = summary.transaction.as_ref().filter(|_| summary.api == ApiKey::InitProducerId) {
            let _fencing = self.fencing.lock().await;
            service.requests.application.lock().members.abort(id);
        }
        if matches!(summary.api, ApiKey::Heartbeat | ApiKey::ConsumerGroupHeartbeat)
            && self.fetching.try_lock().is_err()
        {
            drop(self.fetching.lock().await);
            sleep(HEAD_START).await;
        }
        if self.options.spare.iter().any(|prefix| summary.client.starts_with(prefix)) {
            return None;
        }
        let mut due = None;
        for (subject, context) in contexts(&service, node, summary) {
            let is_classic = |group: &String| service.requests.application.lock().members.is_classic(group);
            let circumstances = Circumstances {
                is_replicated: service.faults.brokers().len() >= 3,
                is_local: self.is_local,
                may_be_unclean: self.options.unclean,
                can_kill: self.crash.is_some(),
                is_member: !context.members.is_empty(),
                is_classic: context.group.as_ref().is_some_and(is_classic),
            };
            let faults = SweepFault::all_for(summary, circumstances);
            let Some(point) = self.count(Series::new(&summary.client, summary.api, &subject), &faults, summary) else {
                continue;
            };
            let planned = self.schedule.0.iter().find(|(own, fault)| *own == point && faults.contains(fault));
            due = due.or(planned.map(|(_, fault)| (*fault, context)));
        }
        let (fault, context) = due?;
        let fetching = if context.api == ApiKey::Fetch { Some(self.fetching.clone().lock_owned().await) } else { None };
        let (prepares, own_context) = (self.clone(), context.clone());
        let prepared =
            self.runtime.spawn(async move { prepares.prepare(&service, fault, &own_context).await }).await.ok()?;
        if let Err(error) = prepared {
            self.note(&format!("{} is not possible here: {error}", fault.name()));
            return None;
        }
        let observed = &mut self.state.lock().observed;
        observed.applied += 1;
        if observed.applied == 1 {
            observed.series.iter_mut().for_each(|seen| seen.before_fault = seen.count);
        }
        Some(DueFault { run: self.clone(), fault, context, _fetching: fetching })
    }

    fn count(&self, series: Series, faults: &[SweepFault], summary: &RequestSummary) -> Option<Point> {
        let State { observed, series_index, .. } = &mut *self.state.lock();
        if faults.is_empty() || (series_index.len() >= SERIES && !series_index.contains_key(&series)) {
            return None;
        }
        observed.has_transactions |= summary.transaction.is_some();
        let index = *series_index.entry(series.clone()).or_insert_with(|| {
            observed.series.push(SeriesCount {
                series: series.clone(),
                count: 0,
                before_fault: 0,
                faults: faults.to_vec(),
            });
            observed.series.len() - 1
        });
        let seen = observed.series.get_mut(index)?;
        seen.count += 1;
        Some(Point { series, count: seen.count })
    }

    /// What a fault does to the cluster or the application before its request goes on.
    async fn prepare(
        &self,
        service: &ControlService,
        fault: SweepFault,
        context: &RequestContext,
    ) -> Result<(), Error> {
        let (group, id) =
            (context.group.as_deref().unwrap_or_default(), context.transaction.as_deref().unwrap_or_default());
        match (fault, &context.topic) {
            (SweepFault::SessionEnds, _) => {
                for member in &context.members {
                    service.admin.remove_member(group, member).await?;
                }
            }
            (SweepFault::LockExpires, _) => service.faults.jump(service.admin.lock_duration(group).await?).await?,
            (SweepFault::Rebalance, _) => service.admin.rebalance(group).await?,
            (SweepFault::Fenced, _) => service.admin.fence(id).await?,
            (SweepFault::TransactionTimesOut, _) => {
                let timeout = service.requests.application.lock().members.timeout_of(id);
                let timeout = timeout.ok_or_else(|| Error::Refused("the producer's timeout is not known".into()))?;
                service.faults.jump(timeout + Duration::from_millis(1)).await?;
            }
            (SweepFault::LeaderMoves, Some((topic, partition))) => {
                service.admin.elect(topic, *partition, None, false).await?;
            }
            (SweepFault::CoordinatorMoves, _) => {
                let key =
                    if context.api == ApiKey::EndTxn { Key::Transaction(id.into()) } else { Key::Group(group.into()) };
                service.admin.move_coordinator(&key, None).await?;
            }
            (SweepFault::LeaderDies, Some(partition)) => leaders::cut_off(service, context.node, partition).await?,
            (SweepFault::UncleanElection, Some(partition)) => {
                leaders::stop_follower(service, context.node, partition).await?
            }
            (SweepFault::KillBefore, _) => self.kill().await,
            _ => {}
        }
        if matches!(fault, SweepFault::Fenced | SweepFault::TransactionTimesOut) {
            service.requests.application.lock().members.abort(id);
        }
        Ok(())
    }

    async fn kill(&self) {
        if let Some(crash) = self.crash.clone() {
            let _ = self.runtime.spawn_blocking(move || crash()).await;
        }
    }
}

/// The series that a request counts in: one for each topic that it writes or reads, or else that of its group or
/// producer.
fn contexts(service: &ControlService, node: NodeId, summary: &RequestSummary) -> Vec<(String, RequestContext)> {
    let (api, transaction) = (summary.api, summary.transaction.clone());
    let context = RequestContext {
        node,
        api,
        topic: None,
        group: summary.group.clone(),
        members: summary.members.clone(),
        transaction,
    };
    if !matches!(api, ApiKey::Produce | ApiKey::Fetch) {
        return vec![(summary.group.clone().or(summary.transaction.clone()).unwrap_or_default(), context)];
    }
    let rows = summary.rows.values().rev().filter(|row| !row.batches.is_empty());
    let topics: BTreeMap<&String, i32> = rows.map(|row| (&row.topic, row.partition)).collect();
    let application = service.requests.application.lock();
    let of_topic = |(topic, partition): (&String, i32)| {
        let group = application.group_of(&summary.client, topic).filter(|_| api == ApiKey::Fetch);
        let members = group.iter().flat_map(|group| application.members.ids_of(group, &summary.client)).collect();
        (topic.clone(), RequestContext { topic: Some((topic.clone(), partition)), group, members, ..context.clone() })
    };
    topics.into_iter().map(of_topic).collect()
}

impl FaultSchedule for Run {
    fn intercept(
        self: Arc<Self>,
        node: NodeId,
        request: &RequestSummary,
    ) -> BoxFuture<'_, Option<Box<dyn ScheduledFault>>> {
        Box::pin(async move { Some(Box::new(self.due_fault(node, request).await?) as Box<dyn ScheduledFault>) })
    }

    fn cancel(&self) {
        let State { tasks, elections, .. } = &mut *self.state.lock();
        [tasks, elections].into_iter().for_each(JoinSet::abort_all);
    }
}

impl ScheduledFault for DueFault {
    fn name(&self) -> &'static str {
        self.fault.name()
    }

    fn kills(&self) -> bool {
        self.fault.kills()
    }

    fn loses_response(&self) -> bool {
        self.fault == SweepFault::LostResponse
    }

    fn on_request(&self) -> Option<RequestFault> {
        let selector =
            Selector { topic: self.context.topic.as_ref().map(|(topic, _)| topic.clone()), ..Selector::default() };
        self.fault.action(self.context.api).map(|action| RequestFault::new(selector, action))
    }

    fn after_effect(&self) -> BoxFuture<'_, ()> {
        Box::pin(async {
            match (self.fault, self.run.service.upgrade(), self.context.topic.clone()) {
                (SweepFault::KillAfter, ..) => self.run.kill().await,
                (SweepFault::LeaderDies | SweepFault::UncleanElection, Some(service), Some(partition)) => {
                    let (run, node, fault) = (self.run.clone(), self.context.node, self.fault);
                    let replaces = async move {
                        sleep(HEAD_START).await;
                        let outcome = match fault {
                            SweepFault::LeaderDies => leaders::replace(&service, node, &partition).await,
                            _ => leaders::elect_stopped(&service, &partition).await,
                        };
                        outcome.unwrap_or_else(|error| run.note(&format!("the leader was not replaced: {error}")));
                    };
                    self.run.state.lock().elections.spawn_on(replaces, &self.run.runtime);
                }
                _ => {}
            }
        })
    }
}
