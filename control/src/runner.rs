//! Runs a sweep whose test is a command: starts the clusters, runs the test and the application, and feeds the planner.
//!
//! Each cluster serves a control address for the test, so this module lies above the HTTP server.

mod job;

use std::ffi::OsString;
use std::num::NonZeroUsize;
use std::sync::Arc;
use std::time::Duration;

use bellwether_broker::{Config, HostPort};
use tokio::task::JoinSet;

use crate::admin::NewTopic;
use crate::sweep::{Next, Options, Planner, Report, Schedule};
use job::{Ended, Job};

/// The time limit of the first run, whose duration is not known yet.
const FIRST_TIME: Duration = Duration::from_secs(600);
/// The time limit of later runs is `TIMES_AS_LONG` times the duration of the first run, but at least `LEAST_TIME`.
const LEAST_TIME: Duration = Duration::from_secs(30);
const TIMES_AS_LONG: u32 = 5;

/// The test, and the cluster that each of its runs gets.
pub struct Setup {
    /// The test's program and its arguments.
    pub test: Vec<OsString>,
    /// A shell command that runs beside the test, and that faults may kill.
    pub app: Option<String>,
    /// The configuration of the nodes. Its roles, addresses and directories are not used.
    pub config: Config,
    /// The number of nodes.
    pub nodes: u16,
    /// The topics that exist at the start of each run.
    pub topics: Vec<NewTopic>,
    /// Whether the oracle checks the broker too.
    pub verify: bool,
    /// The number of runs at a time. Each has its own cluster.
    pub jobs: NonZeroUsize,
    /// The time limit of a run, instead of one that is derived from the first run.
    pub timeout: Option<Duration>,
}

/// A step of the sweep, for a progress bar.
pub enum Progress<'a> {
    /// A run with this schedule has started.
    Started(&'a Schedule),
    /// A run has ended.
    Ended {
        /// The number of runs that have ended.
        done: u64,
        /// The number of runs that are known to follow.
        left: u64,
    },
}

/// Runs the sweep to its end, or until `stop` completes; the report is then incomplete. Kills the processes of all runs
/// before it returns.
pub async fn sweep(
    mut setup: Setup,
    options: Options,
    stop: impl Future<Output = ()>,
    on_progress: impl FnMut(Progress<'_>),
) -> anyhow::Result<Report> {
    isolate(&mut setup.config);
    setup.config.check()?;
    // With `only`, the run without faults may be skipped, so the time limit cannot be derived from that run.
    let limit = setup.timeout.or(options.only.as_ref().map(|_| 4 * LEAST_TIME));
    let (setup, mut planner, mut running) = (Arc::new(setup), Planner::new(options), JoinSet::new());
    let outcome = tokio::select! {
        outcome = run_trials(&setup, limit, &mut planner, &mut running, on_progress) => outcome,
        () = stop => Ok(()),
    };
    // Dropping a run kills its processes.
    running.shutdown().await;
    outcome.map(|()| planner.report())
}

/// Makes the nodes a whole cluster in memory on free ports, so that several clusters can run side by side.
fn isolate(config: &mut Config) {
    (config.broker, config.controller, config.log_dir) = (true, true, None);
    config.voters.clear();
    config.advertised.clear();
    config.listen_on(HostPort { host: "127.0.0.1".to_owned(), port: 0 });
}

async fn run_trials(
    setup: &Arc<Setup>,
    mut limit: Option<Duration>,
    planner: &mut Planner,
    running: &mut JoinSet<anyhow::Result<Ended>>,
    mut on_progress: impl FnMut(Progress<'_>),
) -> anyhow::Result<()> {
    let mut idle = Vec::new();
    loop {
        while running.len() < setup.jobs.get()
            && let Next::Run(trial) = planner.next_trial()
        {
            let job = match idle.pop() {
                Some(job) => job,
                None => Job::start(setup.clone()).await?,
            };
            on_progress(Progress::Started(trial.schedule()));
            running.spawn(job.run(trial, limit.unwrap_or(FIRST_TIME)));
        }
        let Some(ended) = running.join_next().await else { return Ok(()) };
        let Ended { job, trial, failure, output, took, observed } = ended??;
        limit.get_or_insert((TIMES_AS_LONG * took).max(LEAST_TIME));
        planner.record(trial, failure, output, took, observed);
        idle.push(job);
        let (done, left) = planner.progress();
        on_progress(Progress::Ended { done, left });
    }
}
