//! What a run leaves for the planner and the diagnosis, and how that is collected when its test has ended.

use std::collections::{BTreeMap, BTreeSet};
use std::process::ExitStatus;
use std::time::{Duration, Instant};

use bellwether_wire::ApiKey;

use super::{Run, State};
use crate::application::{Finding, FindingKind};
use crate::error::Error;
use crate::service::ControlService;
use crate::summary::ConnectionState;
use crate::sweep::contents::{Committed, Content};
use crate::sweep::fault::{Circumstances, SweepFault};
use crate::sweep::history::History;
use crate::sweep::leaders::RECOVERS;
use crate::sweep::progress::Pace;
use crate::sweep::schedule::Series;
use crate::sweep::writes::Writes;

/// The most topics that are read for a diagnosis.
const TOPICS: usize = 100;
/// The time for reading such a topic. One that cannot be read gives no evidence.
const READ_WITHIN: Duration = Duration::from_secs(2);
/// The time in which a broker on a busy machine notices that a client has closed its connection.
const CLOSES_WITHIN: Duration = Duration::from_millis(200);

/// What the cluster saw of a run.
#[derive(Clone, Default, Debug)]
pub struct Observed {
    pub(in crate::sweep) has_clients: bool,
    pub(in crate::sweep) circumstances: Circumstances,
    /// In the order of their first requests.
    pub(in crate::sweep) series: Vec<SeriesCount>,
    /// The number of faults that were injected, and when the first was.
    pub(in crate::sweep) applied: usize,
    pub(in crate::sweep) fault_at: Option<Instant>,
    pub(in crate::sweep) kills: usize,
    /// The names of all services, and of those at which a fault came without the reply being known to have ended.
    pub(in crate::sweep) services: Vec<String>,
    pub(in crate::sweep) unconfirmed: BTreeSet<String>,
    pub(in crate::sweep) findings: Vec<Finding>,
    pub(in crate::sweep) timeline: Vec<String>,
    pub(in crate::sweep) history: History,
    pub(in crate::sweep) writes: Writes,
    pub(in crate::sweep) pace: Pace,
    /// The topics that are expected, written or read, each by partition and offset.
    pub(in crate::sweep) logs: BTreeMap<String, Vec<Committed>>,
    /// The committed offsets, by group and topic, and then by partition.
    pub(in crate::sweep) offsets: BTreeMap<(String, String), BTreeMap<i32, i64>>,
    /// Whether the sweep ended the run, as a stall or at its time limit.
    pub(in crate::sweep) is_cut_short: bool,
    /// Whether all consumers had closed their connections before the test ended.
    pub(in crate::sweep) has_no_consumers: bool,
    /// How an instance of the application ended that was not started again.
    pub(in crate::sweep) app_end: Option<ExitStatus>,
    /// The summary of the verdict on the broker, if the broker violated a guarantee.
    pub(in crate::sweep) violation: Option<String>,
}

/// A series of points in a run.
#[derive(Clone, Debug)]
pub(in crate::sweep) struct SeriesCount {
    pub series: Series,
    pub count: u64,
    /// The value of `count` when the first fault was injected.
    pub before_fault: u64,
    /// The faults that apply to its first request.
    pub faults: Vec<SweepFault>,
    /// For a service: the different statements that have this name, each with the count at which it first came.
    pub shapes: Vec<(u64, u64)>,
}

impl SeriesCount {
    pub fn new(series: Series, faults: Vec<SweepFault>) -> SeriesCount {
        SeriesCount { series, count: 0, before_fault: 0, faults, shapes: Vec::new() }
    }
}

impl Run {
    /// Notes that the test has ended, or is cut short. Call it before killing what is left of the test's processes.
    pub(crate) async fn test_ended(&self, is_cut_short: bool) {
        let (connections, has_failed_commit) = {
            let State { observed, progress, is_over, .. } = &mut *self.state.lock();
            (*is_over, observed.is_cut_short, observed.pace) = (true, is_cut_short, progress.pace());
            let polls = [ApiKey::Fetch, ApiKey::Heartbeat, ApiKey::ConsumerGroupHeartbeat, ApiKey::OffsetCommit];
            let latest = polls.iter().filter_map(|api| observed.history.latest.get(&(*api as i16)));
            let has_failed_commit = observed.history.refusals.values().any(|one| one.api == ApiKey::OffsetCommit);
            (Vec::from_iter(latest.map(|(_, connection)| connection.clone())), has_failed_commit)
        };
        let are_closed = || connections.iter().all(ConnectionState::is_closed);
        // A consumer that exits at a failed commit can end the test before the broker sees its connections close.
        let deadline = Instant::now() + CLOSES_WITHIN;
        while has_failed_commit && !is_cut_short && !are_closed() && Instant::now() < deadline {
            tokio::time::sleep(Duration::from_millis(2)).await;
        }
        self.state.lock().observed.has_no_consumers = !connections.is_empty() && are_closed();
    }

    /// Ends the run when its test has ended.
    pub async fn end(&self) -> Result<Observed, Error> {
        let service = self.service.upgrade().ok_or_else(|| Error::Unavailable("the cluster has stopped".into()))?;
        service.requests.schedule.lock().take();
        let elections = std::mem::take(&mut self.state.lock().elections);
        let mut observed = {
            let State { observed, progress, is_over, .. } = &mut *self.state.lock();
            if !std::mem::replace(is_over, true) {
                observed.pace = progress.pace();
            }
            std::mem::take(observed)
        };
        elections.join_all().await;
        observed.circumstances = self.circumstances;
        observed.has_clients = !service.requests.counters().requests.is_empty();
        observed.timeline = service.requests.timeline();
        let read = self.read_cluster(&service, &mut observed).await;
        if self.circumstances.has_registry {
            self.decode_records(&service, &mut observed).await;
        }
        observed.findings = service.findings().await.unwrap_or_default();
        // The sweep itself kills whatever a test leaves running, so a vanished member is no finding.
        observed.findings.retain(|finding| finding.kind != FindingKind::VanishedMember);
        let verdict = service.verdicts.on_broker(&service.faults).await.ok();
        let verdict = verdict.filter(|verdict| verdict.pointer("/violations/0").is_some());
        observed.violation = verdict.and_then(|verdict| Some(verdict.get("summary")?.as_str()?.to_owned()));
        self.state.lock().tasks.abort_all();
        read.map(|()| observed)
    }

    /// Reads the offsets first. The application may still be working, and must not seem to have committed an input whose
    /// result is missing.
    async fn read_cluster(&self, service: &ControlService, observed: &mut Observed) -> Result<(), Error> {
        let (history, options) = (&observed.history, &self.trial.options);
        let groups: BTreeSet<_> = history.readers.iter().chain(history.committers.keys()).map(|(id, _)| id).collect();
        for group in groups.into_iter().take(TOPICS) {
            let topics = service.admin.offsets(group).await.unwrap_or_default().into_iter();
            observed.offsets.extend(topics.map(|(topic, offsets)| ((group.clone(), topic), offsets)));
        }
        let expected: BTreeSet<_> = options.expect.iter().map(|(topic, _)| topic).collect();
        let read = history.readers.iter().map(|(_, topic)| topic).chain(history.delivered_topics());
        let used: BTreeSet<_> = history.attempts.keys().chain(read).chain(&self.trial.topics).collect();
        let used = used.into_iter().filter(|_| history.is_whole()).take(TOPICS).collect();
        for topic in expected.union(&used) {
            let is_expected = expected.contains(topic);
            let limit = if is_expected { RECOVERS } else { READ_WITHIN };
            let records = match service.admin.committed_records(topic, (0, &|_| true), limit, None).await {
                Ok((records, _)) => records,
                Err(Error::NotFound(_)) => Vec::new(),
                Err(error) if is_expected => return Err(error),
                Err(_) => continue,
            };
            let records = records.into_iter().map(|record| Committed {
                partition: record.partition,
                offset: record.offset,
                content: Content::new(record.key, record.value, &options.ignore),
            });
            observed.logs.insert((*topic).clone(), records.collect());
        }
        Ok(())
    }
}
