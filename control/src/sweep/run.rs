//! One run of the test: counts its points, strikes those of its schedule, and collects what happened.

use std::collections::{BTreeMap, HashMap};
use std::sync::{Arc, Weak};
use std::time::Duration;

use bellwether_trace::NodeId;
use bellwether_wire::ApiKey;
use parking_lot::Mutex;
use tokio::runtime::Handle;
use tokio::sync::OwnedMutexGuard;
use tokio::task::JoinSet;
use tokio::time::sleep;

use super::blow::{Blow, Circumstances};
use super::leaders::{self, RECOVERS};
use super::planner::{Options, Trial};
use super::schedule::{Point, Schedule, Series};
use crate::admin::{Data, Key};
use crate::application::{Finding, Mishap};
use crate::requests::{Deed, RequestFault, Selector};
use crate::{Door, Error, NewTopic, Target as _};

/// How often a run looks for clients that have vanished.
const TIDY_EVERY: Duration = Duration::from_millis(10);
/// A client without a connection has vanished if it has been silent for this long.
const SILENCE: Duration = Duration::from_secs(1);
/// The time for an answer to reach its client, before the node dies or tells of a fault.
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
    pub(super) series: Vec<Seen>,
    /// The number of faults that struck.
    pub(super) struck: usize,
    pub(super) findings: Vec<Finding>,
    pub(super) timeline: Vec<String>,
    pub(super) contents: BTreeMap<String, Contents>,
    /// The summary of a verdict on the broker that is bad.
    pub(super) broken_promise: Option<String>,
}

/// A series of requests in a run.
#[derive(Clone, Debug)]
pub(super) struct Seen {
    pub series: Series,
    pub count: u64,
    /// How many had come when the first fault struck.
    pub before_fault: u64,
    /// The faults that can strike its first request.
    pub blows: Vec<Blow>,
}

/// A run that is under way.
pub struct Run {
    door: Weak<Door>,
    /// That of the control address. A node's own ends when the node is killed.
    runtime: Handle,
    schedule: Schedule,
    options: Arc<Options>,
    crash: Option<Crash>,
    /// The nodes are in this process.
    is_local: bool,
    state: Mutex<State>,
    /// Held while a vanished producer is fenced, so that its successor is not.
    fencing: tokio::sync::Mutex<()>,
    /// Held while a fault strikes a fetch. Heartbeats wait, so that a member has the records before it hears of the fault.
    fetching: Arc<tokio::sync::Mutex<()>>,
}

#[derive(Default)]
struct State {
    observed: Observed,
    places: HashMap<Series, usize>,
    tasks: JoinSet<()>,
    /// The leaders that a fault has yet to replace.
    elections: JoinSet<()>,
}

/// A fault that is striking a request.
pub(crate) struct Strike {
    run: Arc<Run>,
    blow: Blow,
    aim: Aim,
    _fetching: Option<OwnedMutexGuard<()>>,
}

/// What a fault needs to know of its request.
#[derive(Clone)]
struct Aim {
    node: NodeId,
    api: ApiKey,
    topic: Option<(String, i32)>,
    group: Option<String>,
    members: Vec<String>,
    transaction: Option<String>,
}

impl Door {
    /// Empties the cluster, creates its topics and these, and lets the faults of a trial wait for their points.
    pub async fn begin_run(
        self: &Arc<Self>,
        trial: &Trial,
        topics: Vec<NewTopic>,
        crash: Option<Crash>,
    ) -> Result<Arc<Run>, Error> {
        self.end_run();
        self.requests.watch_application();
        self.clone().reset_to(topics).await?;
        let is_local = self.faults.jump(Duration::ZERO).await.is_ok();
        let (schedule, options) = (trial.schedule.clone(), trial.options.clone());
        let (door, runtime, (state, fencing, fetching)) = (Arc::downgrade(self), Handle::current(), Default::default());
        let run = Arc::new(Run { door, runtime, schedule, options, crash, is_local, state, fencing, fetching });
        run.state.lock().tasks.spawn(tidy(Arc::downgrade(&run)));
        *self.requests.sweep.lock() = Some(run.clone());
        Ok(run)
    }

    /// No fault of a sweep strikes from here on.
    pub(crate) fn end_run(&self) {
        if let Some(run) = self.requests.sweep.lock().take() {
            let State { tasks, elections, .. } = &mut *run.state.lock();
            [tasks, elections].into_iter().for_each(JoinSet::abort_all);
        }
    }
}

/// Spares the test the timeouts of clients that have left without a word.
async fn tidy(run: Weak<Run>) {
    while let Some((run, door)) = run.upgrade().and_then(|run| run.door.upgrade().map(|door| (run, door))) {
        let members = door.requests.application.lock().members.in_the_way(SILENCE);
        for (group, member) in members {
            if door.admin.expel(&group, &member).await.is_ok() {
                door.requests.note(format!("the session of a vanished member of group {group} ends"));
            }
            door.requests.application.lock().members.forget(&group, &member);
        }
        let fencing = run.fencing.lock().await;
        let transactions = door.requests.application.lock().members.abandoned(SILENCE);
        for id in transactions {
            if door.admin.fence(&id).await.is_ok() {
                door.requests.note(format!("the transaction of the vanished producer {id} is aborted"));
            }
            door.requests.application.lock().members.abort(&id);
        }
        drop(fencing);
        drop((run, door));
        sleep(TIDY_EVERY).await;
    }
}

impl Run {
    /// Adds a line to the time line.
    pub fn note(&self, text: &str) {
        self.door.upgrade().iter().for_each(|door| door.requests.note(text.to_owned()));
    }

    /// Ends the run when its test has ended.
    pub async fn end(&self) -> Result<Observed, Error> {
        let door = self.door.upgrade().ok_or_else(|| Error::Unavailable("the cluster has stopped".into()))?;
        door.requests.sweep.lock().take();
        let elections = std::mem::take(&mut self.state.lock().elections);
        elections.join_all().await;
        let mut observed = std::mem::take(&mut self.state.lock().observed);
        observed.has_clients = !door.requests.counters().requests.is_empty();
        observed.timeline = door.requests.timeline();
        for (topic, _) in &self.options.expect {
            let text =
                |data: Option<Data>| data.map(|data| if data.binary { format!("0x{}", data.text) } else { data.text });
            let contents = observed.contents.entry(topic.clone()).or_default();
            let records = match door.admin.committed_records(topic, 0, RECOVERS).await {
                Err(Error::NotFound(_)) => Vec::new(),
                records => records?,
            };
            records
                .into_iter()
                .for_each(|record| *contents.entry((text(record.key), text(record.value))).or_default() += 1);
        }
        observed.findings = door.findings().await.unwrap_or_default();
        // The sweep itself kills what a test leaves running.
        observed.findings.retain(|finding| finding.kind != Mishap::VanishedMember);
        let verdict = door.faults.verdict().await.ok().filter(|verdict| verdict.pointer("/violations/0").is_some());
        observed.broken_promise = verdict.and_then(|verdict| Some(verdict.get("summary")?.as_str()?.to_owned()));
        self.state.lock().tasks.abort_all();
        Ok(observed)
    }

    /// Counts a request. If a fault is due at it, this does what must happen first, and returns the fault.
    pub(crate) async fn meet(self: Arc<Self>, node: NodeId, deed: &Deed) -> Option<Strike> {
        let door = self.door.upgrade()?;
        if let Some(id) = deed.transaction.as_ref().filter(|_| deed.api == ApiKey::InitProducerId) {
            let _fencing = self.fencing.lock().await;
            door.requests.application.lock().members.abort(id);
        }
        if matches!(deed.api, ApiKey::Heartbeat | ApiKey::ConsumerGroupHeartbeat) && self.fetching.try_lock().is_err() {
            drop(self.fetching.lock().await);
            sleep(HEAD_START).await;
        }
        if self.options.spare.iter().any(|prefix| deed.client.starts_with(prefix)) {
            return None;
        }
        let mut due = None;
        for (subject, aim) in aims(&door, node, deed) {
            let is_classic = |group: &String| door.requests.application.lock().members.is_classic(group);
            let circumstances = Circumstances {
                is_replicated: door.faults.brokers().len() >= 3,
                is_local: self.is_local,
                may_be_unclean: self.options.unclean,
                can_kill: self.crash.is_some(),
                is_member: !aim.members.is_empty(),
                is_classic: aim.group.as_ref().is_some_and(is_classic),
            };
            let blows = Blow::all_for(deed, circumstances);
            let Some(point) = self.count(Series::new(&deed.client, deed.api, &subject), &blows, deed) else { continue };
            let planned = self.schedule.0.iter().find(|(own, blow)| *own == point && blows.contains(blow));
            due = due.or(planned.map(|(_, blow)| (*blow, aim)));
        }
        let (blow, aim) = due?;
        let fetching = if aim.api == ApiKey::Fetch { Some(self.fetching.clone().lock_owned().await) } else { None };
        let (prepares, aimed) = (self.clone(), aim.clone());
        let prepared = self.runtime.spawn(async move { prepares.prepare(&door, blow, &aimed).await }).await.ok()?;
        if let Err(error) = prepared {
            self.note(&format!("{} is not possible here: {error}", blow.name()));
            return None;
        }
        let observed = &mut self.state.lock().observed;
        observed.struck += 1;
        if observed.struck == 1 {
            observed.series.iter_mut().for_each(|seen| seen.before_fault = seen.count);
        }
        Some(Strike { run: self.clone(), blow, aim, _fetching: fetching })
    }

    fn count(&self, series: Series, blows: &[Blow], deed: &Deed) -> Option<Point> {
        let State { observed, places, .. } = &mut *self.state.lock();
        if blows.is_empty() || (places.len() >= SERIES && !places.contains_key(&series)) {
            return None;
        }
        observed.has_transactions |= deed.transaction.is_some();
        let place = *places.entry(series.clone()).or_insert_with(|| {
            observed.series.push(Seen { series: series.clone(), count: 0, before_fault: 0, blows: blows.to_vec() });
            observed.series.len() - 1
        });
        let seen = observed.series.get_mut(place)?;
        seen.count += 1;
        Some(Point { series, count: seen.count })
    }

    /// What a fault does to the cluster or the application before its request goes on.
    async fn prepare(&self, door: &Door, blow: Blow, aim: &Aim) -> Result<(), Error> {
        let (group, id) = (aim.group.as_deref().unwrap_or_default(), aim.transaction.as_deref().unwrap_or_default());
        match (blow, &aim.topic) {
            (Blow::SessionEnds, _) => {
                for member in &aim.members {
                    door.admin.expel(group, member).await?;
                }
            }
            (Blow::LockExpires, _) => door.faults.jump(door.admin.lock_duration(group).await?).await?,
            (Blow::Rebalance, _) => door.admin.rebalance(group).await?,
            (Blow::Fenced, _) => door.admin.fence(id).await?,
            (Blow::TransactionTimesOut, _) => {
                let timeout = door.requests.application.lock().members.timeout_of(id);
                let timeout = timeout.ok_or_else(|| Error::Refused("the producer's timeout is not known".into()))?;
                door.faults.jump(timeout + Duration::from_millis(1)).await?;
            }
            (Blow::LeaderMoves, Some((topic, partition))) => {
                door.admin.elect(topic, *partition, None, false).await?;
            }
            (Blow::CoordinatorMoves, _) => {
                let key =
                    if aim.api == ApiKey::EndTxn { Key::Transaction(id.into()) } else { Key::Group(group.into()) };
                door.admin.move_coordinator(&key, None).await?;
            }
            (Blow::LeaderDies, Some(partition)) => leaders::cut_off(door, aim.node, partition).await?,
            (Blow::UncleanElection, Some(partition)) => leaders::stop_follower(door, aim.node, partition).await?,
            (Blow::KillBefore, _) => self.kill().await,
            _ => {}
        }
        if matches!(blow, Blow::Fenced | Blow::TransactionTimesOut) {
            door.requests.application.lock().members.abort(id);
        }
        Ok(())
    }

    async fn kill(&self) {
        if let Some(crash) = self.crash.clone() {
            let _ = self.runtime.spawn_blocking(move || crash()).await;
        }
    }
}

/// A request counts in the series of each topic that it writes or reads, or else in that of its group or producer.
fn aims(door: &Door, node: NodeId, deed: &Deed) -> Vec<(String, Aim)> {
    let (api, transaction) = (deed.api, deed.transaction.clone());
    let aim = Aim { node, api, topic: None, group: deed.group.clone(), members: deed.members.clone(), transaction };
    if !matches!(api, ApiKey::Produce | ApiKey::Fetch) {
        return vec![(deed.group.clone().or(deed.transaction.clone()).unwrap_or_default(), aim)];
    }
    let rows = deed.rows.values().rev().filter(|row| !row.batches.is_empty());
    let topics: BTreeMap<&String, i32> = rows.map(|row| (&row.topic, row.partition)).collect();
    let application = door.requests.application.lock();
    let of_topic = |(topic, partition): (&String, i32)| {
        let group = application.group_of(&deed.client, topic).filter(|_| api == ApiKey::Fetch);
        let members = group.iter().flat_map(|group| application.members.ids_of(group, &deed.client)).collect();
        (topic.clone(), Aim { topic: Some((topic.clone(), partition)), group, members, ..aim.clone() })
    };
    topics.into_iter().map(of_topic).collect()
}

impl Strike {
    pub(crate) fn name(&self) -> &'static str {
        self.blow.name()
    }

    pub(crate) fn kills(&self) -> bool {
        self.blow.kills()
    }

    pub(crate) fn loses_answer(&self) -> bool {
        self.blow == Blow::LostAnswer
    }

    /// What happens to the request itself.
    pub(crate) fn on_request(&self) -> Option<RequestFault> {
        let selector =
            Selector { topic: self.aim.topic.as_ref().map(|(topic, _)| topic.clone()), ..Selector::default() };
        self.blow.action(self.aim.api).map(|action| RequestFault::new(selector, action))
    }

    /// The broker has handled the request, and the client has no answer yet.
    pub(crate) async fn after_effect(&self) {
        match (self.blow, self.run.door.upgrade(), self.aim.topic.clone()) {
            (Blow::KillAfter, ..) => self.run.kill().await,
            (Blow::LeaderDies | Blow::UncleanElection, Some(door), Some(partition)) => {
                let (run, node, blow) = (self.run.clone(), self.aim.node, self.blow);
                let replaces = async move {
                    sleep(HEAD_START).await;
                    let outcome = match blow {
                        Blow::LeaderDies => leaders::replace(&door, node, &partition).await,
                        _ => leaders::elect_stopped(&door, &partition).await,
                    };
                    outcome.unwrap_or_else(|error| run.note(&format!("the leader was not replaced: {error}")));
                };
                self.run.state.lock().elections.spawn_on(replaces, &self.run.runtime);
            }
            _ => {}
        }
    }
}
