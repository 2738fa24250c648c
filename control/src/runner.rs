//! Runs a sweep whose test is a command: starts the clusters, runs the test and the application, and feeds the planner.
//!
//! Each cluster serves a control address for the test, so this module lies above the HTTP server.

mod job;
mod processes;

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
    /// The number of copies of the application.
    pub instances: NonZeroUsize,
    /// The name and `HOST:PORT` of each service that the application reaches through the sweep.
    pub services: Vec<(String, String)>,
    /// A shell command that runs before each run.
    pub before_each: Option<String>,
    /// The brokers of a cluster to use through the proxy, instead of our own nodes.
    pub bootstrap: Vec<HostPort>,
    /// The configuration of the nodes. Its roles and directories are not used.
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
    /// The time without progress that ends a run, instead of one that is derived from the first run.
    pub stall: Option<Duration>,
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
    mut options: Options,
    stop: impl Future<Output = ()>,
    on_progress: impl FnMut(Progress<'_>),
) -> anyhow::Result<Report> {
    // The nodes are a whole cluster in memory.
    (setup.config.broker, setup.config.controller, setup.config.log_dir) = (true, true, None);
    setup.config.voters.clear();
    setup.config.check()?;
    (options.always_runs_clean, options.stall) = (true, setup.stall);
    // With `only`, one run decides, so it gets more time.
    let least = if options.only.is_some() { 4 * LEAST_TIME } else { LEAST_TIME };
    let (setup, mut planner, mut running) = (Arc::new(setup), Planner::new(options), JoinSet::new());
    let outcome = tokio::select! {
        outcome = run_trials(&setup, least, &mut planner, &mut running, on_progress) => outcome,
        () = stop => Ok(()),
    };
    // Dropping a run kills its processes.
    running.shutdown().await;
    match outcome {
        Err(error) if planner.progress().0 == 0 => return Err(error),
        Err(error) => planner.abandon(format!("{error:#}")),
        Ok(()) => {}
    }
    Ok(planner.report())
}

/// The default time limit after a first run of this length. It leaves room for a silence that the user allows.
fn time_limit(first: Duration, least: Duration, stall: Option<Duration>) -> Duration {
    (TIMES_AS_LONG * first).max(least).saturating_add(stall.unwrap_or_default())
}

async fn run_trials(
    setup: &Arc<Setup>,
    least: Duration,
    planner: &mut Planner,
    running: &mut JoinSet<anyhow::Result<Ended>>,
    mut on_progress: impl FnMut(Progress<'_>),
) -> anyhow::Result<()> {
    let (mut idle, mut limit) = (Vec::new(), setup.timeout);
    loop {
        while running.len() < setup.jobs.get()
            && let Next::Run(trial) = planner.next_trial()
        {
            let job = match idle.pop() {
                Some(job) => job,
                None => Job::start(setup.clone()).await?,
            };
            on_progress(Progress::Started(trial.schedule()));
            running.spawn(job.run(trial, limit.unwrap_or(FIRST_TIME.saturating_add(setup.stall.unwrap_or_default()))));
        }
        let Some(ended) = running.join_next().await else { return Ok(()) };
        let Ended { job, trial, failure, output, took, observed } = ended??;
        limit.get_or_insert(time_limit(took, least, setup.stall));
        planner.record(trial, failure, output, took, observed);
        idle.push(job);
        let (done, left) = planner.progress();
        on_progress(Progress::Ended { done, left });
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_default_time_limit_does_not_cut_short_a_silence_that_is_allowed() {
        let (first, stall) = (Duration::from_secs(1), Duration::from_secs(120));
        assert_eq!(time_limit(first, LEAST_TIME, None), LEAST_TIME);
        assert!(time_limit(first, LEAST_TIME, Some(stall)) > first + stall);
    }
}
