//! The work of `bellwether conform --level cluster`: runs the suite on our own processes, and validates their traces.

use std::path::{Path, PathBuf};

use anyhow::Context as _;
use bellwether_client::Client;
use bellwether_oracle::reader::{Run, read_runs};
use bellwether_oracle::{Rules, Verdict, judge};
use bellwether_workload::cluster::{Cluster, ClusterSpec};
use bellwether_workload::load::TransactionLoad;
use bellwether_workload::verify::Plan;

use crate::report::NotPassed;
use crate::{Check, NodeFault, Nodes, Options, Report, Suite};

/// The coordinators' topics are as durable as the others, and timers are short enough to check every guarantee.
const CONFIG: [(&str, &str); 4] = [
    ("min.insync.replicas", "2"),
    ("log.cleaner.backoff.ms", "200"),
    ("log.initial.task.delay.ms", "0"),
    ("log.retention.check.interval.ms", "200"),
];

/// The folder in which a cluster keeps its data, logs and traces.
pub enum RunDir {
    /// A folder that the user has named.
    Given(PathBuf),
    /// A folder that is removed after a run without failures.
    Temporary(tempfile::TempDir),
}

impl RunDir {
    /// Uses the given folder, unless it has the data of an earlier run. Without one, creates a temporary folder.
    pub fn new(given: Option<PathBuf>) -> anyhow::Result<RunDir> {
        let Some(dir) = given else {
            let dir = tempfile::Builder::new().prefix("bellwether-verify-").tempdir();
            return Ok(RunDir::Temporary(dir.context("cannot create a temporary directory")?));
        };
        // Brokers would recover the data of the earlier run.
        anyhow::ensure!(!dir.join("data").exists(), "{} contains the data of an earlier run", dir.display());
        Ok(RunDir::Given(dir))
    }

    /// Where the folder is.
    pub fn path(&self) -> &Path {
        match self {
            RunDir::Given(dir) => dir,
            RunDir::Temporary(dir) => dir.path(),
        }
    }

    /// Returns the folder if its files stay. A given folder always stays, and a temporary folder only after a failure.
    pub fn keep_if(self, has_failed: bool) -> Option<PathBuf> {
        match self {
            RunDir::Given(dir) => Some(dir),
            RunDir::Temporary(dir) => has_failed.then(|| dir.keep()),
        }
    }
}

/// The oracle's verdict on traces that the model does not explain, and those traces if they could be read.
pub type Rejection = (Verdict, Option<Run>);

/// The checks that only our own processes have, besides [`crate::checks`].
pub fn checks() -> [Check; 2] {
    let processes = "No node exits by itself, and each one starts and stops when it is told to.";
    [
        Check::new("cluster.processes", processes, &[]),
        Check::new("cluster.traces", "The model explains every step of every node.", &[]),
    ]
}

/// Starts a cluster, runs the suite on it, stops it, and validates its traces. Without a selection in `options`, only
/// the histories run. With `upgrade_to`, the nodes are replaced by that program under load.
pub async fn run(
    mut spec: ClusterSpec,
    upgrade_to: Option<PathBuf>,
    mut options: Options,
    progress: impl Fn(&str),
) -> anyhow::Result<(Report, Option<Rejection>)> {
    if options.only.is_empty() {
        options.only.push("histories".into());
    }
    let config = CONFIG.iter().chain(TransactionLoad::BROKER_CONFIG);
    spec.config.extend(config.map(|(name, value)| (name.to_string(), value.to_string())));

    progress("starting the cluster");
    let controllers = Plan::default().controllers;
    let mut cluster = Cluster::new(spec, &controllers)?;
    cluster.start_all().await?;
    options.bootstrap = cluster.bootstrap();
    let client = Client::connect(&options.bootstrap, options.client.clone()).await?;
    client.wait_until_all_list(options.bootstrap.len()).await?;
    let upgrades = Some(upgrade_to.map(|program| cluster.upgrade_to(program)).is_some());
    let mut nodes = Nodes::new(&mut cluster, vec![NodeFault::Kill, NodeFault::Stop, NodeFault::Pause]);
    (nodes.controllers, nodes.upgrades) = (controllers, upgrades);
    let mut report = Suite::connect(options).await?.run(nodes, &progress).await;
    let stop_error = cluster.stop().await.err().map(|error| error.to_string());

    // The processes are ours, so an error of a node is a failed check, not a mistake of the user.
    let [processes, traces] = checks();
    let node_error = report.node_error.take().or(stop_error);
    report.checks.push(processes.with(node_error.map_or(Ok(None), |why| Err(NotPassed::failed(why)))));
    progress("validating the traces");
    let (traces, rejection) = validate(traces, cluster.traces())?;
    report.checks.push(traces);
    Ok((report, rejection))
}

fn validate(check: Check, traces: &[PathBuf]) -> anyhow::Result<(Check, Option<Rejection>)> {
    let runs = read_runs(traces).map_err(|error| anyhow::anyhow!("{error}"))?;
    let run = runs.into_iter().next().context("there is no trace")?;
    let verdict = judge(&run, Rules::ALL);
    let Some(at) = &verdict.rejected_at else {
        let counted = format!("{} events of {} processes accepted", verdict.events(), traces.len());
        return Ok((check.with(Ok(Some(counted))), None));
    };
    let id = at.id.as_ref().map(|id| format!("[{id}] ")).unwrap_or_default();
    let why = format!("{}:{}: the model does not allow `{}`: {id}{}", at.file.display(), at.line, at.event, at.why);
    Ok((check.with(Err(NotPassed::failed(why))), Some((verdict, run.ok()))))
}
