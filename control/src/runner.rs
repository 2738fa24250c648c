//! Runs a sweep whose test is a command: starts the clusters, runs the test and the application, and feeds the planner.

mod isolation;
mod job;
mod processes;

use std::ffi::OsString;
use std::io;
use std::net::SocketAddr;
use std::num::NonZeroUsize;
use std::sync::Arc;
use std::time::Duration;

use bellwether_broker::{Config, HostPort};
use bellwether_env::task::Boxed;
use tokio::task::JoinSet;

use crate::admin::NewTopic;
use crate::service::ControlService;
use crate::sweep::{Next, Options, Planner, Report, Schedule, Trial};
use isolation::Isolation;
use job::{Ended, Job, Survived};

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
    /// A shell command that kills the application, if that runs outside the process group of `app`.
    pub kill: Option<String>,
    /// The number of copies of the application.
    pub instances: NonZeroUsize,
    /// The name and `HOST:PORT` of each service that the application reaches through the sweep. There is one address
    /// for all jobs, or one for each.
    pub services: Vec<(String, Vec<String>)>,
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
    /// Whether each cluster has a Schema Registry.
    pub schema_registry: bool,
    /// Whether the oracle checks the broker too.
    pub verify: bool,
    /// The number of runs at a time. Each has its own cluster.
    pub jobs: NonZeroUsize,
    /// The time limit of a run, instead of one that is derived from the first run.
    pub timeout: Option<Duration>,
    /// The time without progress that ends a run, instead of one that is derived from the first run.
    pub stall: Option<Duration>,
    /// Opens the addresses at which the test and the application call a cluster's service.
    pub serve: fn(Arc<ControlService>, &Setup) -> Boxed<'_, io::Result<Servers>>,
}

/// The addresses of one cluster besides those of its brokers. Dropping the value closes them.
pub struct Servers {
    /// The control address.
    pub control: SocketAddr,
    /// Like a service, the Schema Registry also has an address without faults.
    pub direct_registry_url: Option<String>,
    /// The tasks that serve the addresses.
    pub tasks: JoinSet<()>,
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
    // The nodes are a whole cluster in memory.
    (setup.config.broker, setup.config.controller, setup.config.log_dir) = (true, true, None);
    setup.config.voters.clear();
    setup.config.check()?;
    // With `only`, one run decides, so it gets more time.
    let least = if options.only.is_some() { 4 * LEAST_TIME } else { LEAST_TIME };
    if options.only.is_some() {
        setup.jobs = NonZeroUsize::MIN;
    }
    let mut other_runs = 0;
    let (setup, mut planner, mut running) = (Arc::new(setup), Planner::new(options), JoinSet::new());
    let outcome = tokio::select! {
        outcome = run_trials(&setup, least, &mut planner, &mut running, &mut other_runs, on_progress) => {
            outcome.map(|()| None)
        }
        () = stop => Ok(Some("the sweep was stopped by a signal".to_owned())),
    };
    // Dropping a run kills its processes.
    running.shutdown().await;
    let stopped = match outcome {
        Err(error) if error.is::<Survived>() => {
            other_runs += 1;
            Some(error.to_string())
        }
        Err(error) if planner.progress().0 == 0 => return Err(error),
        Err(error) => {
            planner.abandon(format!("{error:#}"));
            None
        }
        Ok(stopped) => stopped,
    };
    let mut report = planner.report();
    (report.runs, report.has_jobs) = (report.runs + other_runs, setup.jobs.get() > 1);
    stopped.into_iter().for_each(|why| report.stop(why));
    Ok(report)
}

/// The default time limit after a first run of this length. It leaves room for a silence that the user allows.
fn time_limit(first: Duration, least: Duration, stall: Option<Duration>) -> Duration {
    (TIMES_AS_LONG * first).max(least).saturating_add(stall.unwrap_or_default())
}

/// `other_runs` counts the runs that the planner does not know of.
async fn run_trials(
    setup: &Arc<Setup>,
    least: Duration,
    planner: &mut Planner,
    running: &mut JoinSet<anyhow::Result<(Job, Trial, Ended)>>,
    other_runs: &mut u64,
    mut on_progress: impl FnMut(Progress<'_>),
) -> anyhow::Result<()> {
    let (mut idle, mut limit) = (Vec::new(), setup.timeout);
    loop {
        while running.len() < setup.jobs.get()
            && let Next::Run(trial) = planner.next_trial()
        {
            let job = match idle.pop() {
                Some(job) => job,
                None => Job::start(setup.clone(), running.len() + 1).await?,
            };
            on_progress(Progress::Started(trial.schedule()));
            let limit = limit.unwrap_or(FIRST_TIME.saturating_add(setup.stall.unwrap_or_default()));
            running.spawn(async move { job.run(&trial, limit, None).await.map(|ended| (job, trial, ended)) });
        }
        let Some(ended) = running.join_next().await else { return Ok(()) };
        let (job, trial, Ended { failure, output, took, observed }) = ended??;
        let limit = *limit.get_or_insert(time_limit(took, least, setup.stall));
        planner.record(trial.clone(), failure, output, took, observed);
        idle.push(job);
        let (done, left) = planner.progress();
        on_progress(Progress::Ended { done, left });
        let has_state = !setup.services.is_empty() || setup.before_each.is_some();
        if done == 1 && left > 0 && setup.jobs.get() > 1 && has_state && planner.report().unusable.is_none() {
            for number in 2..=setup.jobs.get() {
                idle.push(Job::start(setup.clone(), number).await?);
            }
            Isolation { trial: &trial, limit, runs: other_runs }.check(&idle).await?;
        }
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
