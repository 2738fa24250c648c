//! Runs the oracle on its own thread, within limits. Nodes never wait for it.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::thread;
use std::time::Duration;

use bellwether_model::replication::MAX_BROKERS;
use bellwether_oracle::{Interim, LiveOracle};
use bellwether_trace::{Event, Line, LogEnd, NodeId, TopicPartition};
use parking_lot::{Mutex, MutexGuard};

/// The most events that may be queued for the oracle. The same limit applies to the events that the oracle holds back
/// while a decision of the controller is uncommitted.
const MAX_WAITING: usize = 500_000;
/// The most events of the kinds that the oracle remembers. An idle cluster has none of them.
const MAX_REMEMBERED: u64 = 2_000_000;
/// The pause between two rounds of checking. Waking the thread for each step would slow the nodes down.
const PAUSE: Duration = Duration::from_millis(200);

/// The oracle of one run.
pub(super) struct Checker {
    inbox: Mutex<Inbox>,
    progress: Mutex<Progress>,
    retired: AtomicBool,
}

/// What is known about a run.
pub(super) struct OracleResult {
    pub(super) interim: Interim,
    /// The number of events that the oracle was given.
    pub(super) events: u64,
    /// Why the oracle was not given all events, if it was not.
    pub(super) incomplete: Option<String>,
}

#[derive(Default)]
struct Inbox {
    lines: Vec<Line>,
    overflowed: bool,
}

#[derive(Default)]
struct Progress {
    oracle: LiveOracle,
    nodes: Vec<NodeId>,
    started: BTreeSet<NodeId>,
    controllers: BTreeSet<NodeId>,
    events: u64,
    remembered: u64,
    incomplete: Option<String>,
}

impl Checker {
    pub(super) fn start(nodes: &[NodeId]) -> Arc<Checker> {
        let progress = Mutex::new(Progress { nodes: nodes.to_vec(), ..Progress::default() });
        let checker = Arc::new(Checker { inbox: Mutex::default(), progress, retired: AtomicBool::new(false) });
        let own = checker.clone();
        let follow = move || {
            thread::sleep(PAUSE);
            while !own.retired.load(Ordering::Relaxed) {
                drop(own.catch_up());
                thread::sleep(PAUSE);
            }
        };
        if let Err(error) = thread::Builder::new().name("oracle".into()).spawn(follow) {
            tracing::warn!(%error, "the oracle has no thread, and runs only when a verdict is requested");
        }
        checker
    }

    pub(super) fn submit(&self, lines: Vec<Line>) {
        let mut inbox = self.inbox.lock();
        inbox.overflowed |= inbox.lines.len() + lines.len() > MAX_WAITING;
        if !inbox.overflowed {
            inbox.lines.extend(lines);
        }
    }

    /// Ends the thread, which frees the oracle's memory.
    pub(super) fn retire(&self) {
        self.retired.store(true, Ordering::Relaxed);
    }

    /// The oracle's result for all events that were submitted before this call.
    pub(super) fn findings(&self, unwritten: &[(TopicPartition, LogEnd)]) -> OracleResult {
        let progress = self.catch_up();
        let incomplete = progress.incomplete.clone().or_else(|| progress.controllers.is_empty().then(elsewhere));
        OracleResult { interim: progress.oracle.interim(unwritten), events: progress.events, incomplete }
    }

    fn catch_up(&self) -> MutexGuard<'_, Progress> {
        let mut progress = self.progress.lock();
        let (lines, overflowed) = {
            let mut inbox = self.inbox.lock();
            (std::mem::take(&mut inbox.lines), inbox.overflowed)
        };
        if progress.incomplete.is_none() {
            // If the oracle panics, this reason remains in place.
            progress.incomplete = Some("the oracle failed".into());
            let behind = overflowed.then(|| format!("the oracle fell more than {MAX_WAITING} events behind"));
            progress.incomplete = lines.into_iter().try_for_each(|line| progress.take(line)).err().or(behind);
        }
        progress
    }
}

impl Progress {
    fn take(&mut self, line: Line) -> Result<(), String> {
        self.check_scope(&line)?;
        self.remembered +=
            u64::from(is_remembered(&line.event)) + partitions_of(&line.event) as u64 / PARTITIONS_PER_EVENT;
        // The oracle keeps a held response until its release, which may never come.
        if matches!(line.event, Event::CoordinatorRelease(_)) {
            self.remembered = self.remembered.saturating_sub(1);
        }
        if self.remembered > MAX_REMEMBERED {
            return Err(format!("the run has more than {MAX_REMEMBERED} writes and other changes"));
        }
        if self.oracle.held() >= MAX_WAITING {
            return Err(format!("a decision of the controller stayed uncommitted for {MAX_WAITING} events"));
        }
        self.events += 1;
        self.oracle.push(line);
        Ok(())
    }

    /// Fails where the oracle would reject a correct cluster, because it cannot see or represent all of it.
    fn check_scope(&mut self, line: &Line) -> Result<(), String> {
        let inherited = || Err("the cluster started with data from an earlier run".into());
        let wide = || Err(format!("a partition has more than {MAX_BROKERS} replicas"));
        let foreign = |node: &NodeId| !self.nodes.contains(node);
        match &line.event {
            Event::Start { logs, clean } if self.started.insert(line.n) && (*clean || !logs.is_empty()) => inherited(),
            Event::QuorumStart(start) if self.controllers.insert(line.n) && start.log.offset > 0 => inherited(),
            Event::QuorumStart(start) if start.voters.is_empty() => Err(elsewhere()),
            Event::QuorumStart(start) if start.voters.iter().any(|voter| foreign(&voter.id)) => Err(elsewhere()),
            Event::QuorumFetch(fetch) if foreign(&fetch.replica.id) => Err(elsewhere()),
            Event::Register { broker, .. } if foreign(broker) => Err(elsewhere()),
            Event::Apply { .. } if self.controllers.is_empty() => Err(elsewhere()),
            Event::Create { state, .. } if state.replicas.len() > MAX_BROKERS => wide(),
            Event::Reassign { change, .. } if change.state.replicas.len() > MAX_BROKERS => wide(),
            Event::Produce { log_end, .. } if *log_end > i32::MAX.into() => {
                Err(format!("a partition has more than {} records", i32::MAX))
            }
            _ => Ok(()),
        }
    }
}

fn elsewhere() -> String {
    "some nodes of the cluster run in other processes".into()
}

/// The oracle needs about as much memory for this many offsets or assigned partitions as for one event.
const PARTITIONS_PER_EVENT: u64 = 4;

/// The number of partitions whose offset or owner an event stores.
fn partitions_of(event: &Event) -> usize {
    match event {
        Event::OffsetCommit(e) => e.offsets.len(),
        Event::TxnOffsetCommit(e) => e.commit.offsets.len(),
        Event::GroupHeartbeat(e) => e.target.iter().flatten().map(|target| target.partitions.len()).sum(),
        Event::GroupAssign(e) => e.assignment.members.iter().map(|target| target.partitions.len()).sum(),
        _ => 0,
    }
}

/// Whether an event can add to the oracle's memory. Reads, replication and acknowledgements cannot.
fn is_remembered(event: &Event) -> bool {
    use Event::{Ack, Fetch, Fetched, HighWatermark, OffsetFetch, QuorumFetch, Read, Receive, Respond, TxnRead};
    let replicates = matches!(event, Fetch { .. } | Receive { .. } | Respond { .. } | Fetched { .. } | QuorumFetch(_));
    let releases = matches!(event, Event::CoordinatorRelease(_));
    let reads = matches!(event, Read { .. } | TxnRead(_) | Event::TxnIsolation { .. } | OffsetFetch(_));
    !replicates && !releases && !reads && !matches!(event, HighWatermark { .. } | Ack { .. })
}
