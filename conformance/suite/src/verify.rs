//! The work of `bellwether verify`: checks the models, drives a cluster through faults, and validates its traces.

use std::collections::BTreeMap;
use std::io;
use std::path::PathBuf;
use std::time::{Duration, Instant};

use bellwether_model::check;
use bellwether_oracle::{Coverage, RejectedAt, Verdict, validate_files};
use bellwether_workload::cluster::ClusterSpec;
use bellwether_workload::verify::{self, ClusterReport, Plan};

use crate::own_cluster::RunDir;

/// The time limit for exploring one configuration of a model. Beyond it, the run is incomplete. A release build needs a
/// fraction of a second, a debug build more.
const EXPLORATION: Duration = Duration::from_secs(60);
/// The time limit for the cluster run. Beyond it, the run is incomplete. A good run takes a few seconds.
const CLUSTER: Duration = Duration::from_secs(120);

/// The program that runs the cluster, and where it keeps its files.
pub struct Options {
    /// The program with the subcommand `broker`.
    pub program: PathBuf,
    /// Extra arguments for every node.
    pub arguments: Vec<String>,
    /// The folder in which to keep the cluster's data, logs and traces.
    pub keep: Option<PathBuf>,
}

/// The results of all three steps.
pub struct Report {
    /// The result of exploring the models.
    pub check: check::Report,
    /// How long the exploration took.
    pub check_seconds: f64,
    /// None if the cluster run was stopped.
    pub run: Option<ClusterReport>,
    /// How long the cluster run took.
    pub run_seconds: f64,
    /// The oracle's verdicts on the traces.
    pub verdicts: Vec<Verdict>,
    /// Where data, logs and traces were kept, if they were.
    pub kept: Option<PathBuf>,
    /// How long all steps took.
    pub seconds: f64,
}

/// The overall result.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Conclusion {
    /// Every step ran to its end, and found nothing wrong.
    Holds,
    /// A model, a client or a trace shows a violation.
    Violated,
    /// Nothing is violated, but too little was checked to claim more.
    Incomplete,
}

/// Runs all three steps. `stop` is polled only while the cluster runs, and ends that run when it completes. The
/// cluster's processes are gone in every case.
pub fn run(
    Options { program, arguments, keep }: Options,
    stop: impl Future<Output = io::Result<()>>,
    progress: impl Fn(&str) + Sync,
) -> anyhow::Result<Report> {
    let begun = Instant::now();
    let check = check_models(&progress)?;
    let check_seconds = begun.elapsed().as_secs_f64();

    let dir = RunDir::new(keep)?;
    let spec = ClusterSpec { arguments, ..ClusterSpec::new(program, dir.path()) };
    let begun_run = Instant::now();
    let runtime = tokio::runtime::Builder::new_multi_thread().worker_threads(2).enable_all().build()?;
    let run = runtime.block_on(drive(spec, stop, &progress))?;
    drop(runtime);
    let run_seconds = begun_run.elapsed().as_secs_f64();

    progress("validating the traces");
    let verdicts = run.as_ref().map(|run| validate_files(&run.traces)).transpose()?.unwrap_or_default();
    let seconds = begun.elapsed().as_secs_f64();
    let mut report = Report { check, check_seconds, run, run_seconds, verdicts, kept: None, seconds };
    report.kept = dir.keep_if(report.conclusion() == Conclusion::Violated);
    Ok(report)
}

fn check_models(progress: &(impl Fn(&str) + Sync)) -> anyhow::Result<check::Report> {
    progress("exploring the model");
    let request = check::Request { finds_harms: false, max_time: EXPLORATION, ..check::Request::default() };
    let tick = |update: check::Update<'_>| {
        if let check::Update::Searching { depth, states, .. } = update {
            progress(&format!("exploring the model: {states} states, depth {depth}"));
        }
    };
    check::run(&request, Some(&tick)).map_err(anyhow::Error::msg)
}

/// Runs the cluster. Returns None if `stop` or the time limit ended the run.
async fn drive(
    spec: ClusterSpec,
    stop: impl Future<Output = io::Result<()>>,
    progress: impl Fn(&str),
) -> anyhow::Result<Option<ClusterReport>> {
    let plan = Plan::default();
    tokio::select! {
        // `stop` comes first, so that it can install its signal handlers before any process starts.
        biased;
        stopped = stop => Ok(stopped.map(|()| None)?),
        report = tokio::time::timeout(CLUSTER, verify::run(spec, &plan, progress)) => {
            Ok(report.ok().transpose()?)
        }
    }
}

impl Report {
    /// A violation outranks an incomplete run.
    pub fn conclusion(&self) -> Conclusion {
        match self.conclusion_of_checked() {
            Conclusion::Holds if self.has_skipped_checks() => Conclusion::Incomplete,
            conclusion => conclusion,
        }
    }

    /// Whether the oracle had to skip a check.
    pub fn has_skipped_checks(&self) -> bool {
        self.verdicts.iter().any(|verdict| !verdict.coverage.unchecked.is_empty())
    }

    fn conclusion_of_checked(&self) -> Conclusion {
        let has_findings = self.run.as_ref().is_some_and(|run| !run.findings.is_empty());
        if self.check.violated() || has_findings || !self.anomalies().is_empty() || self.rejected().is_some() {
            Conclusion::Violated
        } else if self.check.ok && self.has_enough_operations() && self.accepted() {
            Conclusion::Holds
        } else {
            Conclusion::Incomplete
        }
    }

    /// Whether the cluster run reached its end, with enough transactions and share group records to check.
    pub fn has_enough_operations(&self) -> bool {
        self.run
            .as_ref()
            .is_some_and(|run| run.complete && run.transactions.counts.are_evidence() && run.shares.counts.finished > 0)
    }

    /// How often clients saw each kind of anomaly.
    pub fn anomalies(&self) -> BTreeMap<&'static str, u64> {
        let mut counts: BTreeMap<&'static str, u64> = BTreeMap::new();
        let Some(run) = &self.run else { return counts };
        let records = run.judgement.anomalies.iter().map(|anomaly| anomaly.kind());
        let shares = run.shares.anomalies.iter().map(|(kind, _)| *kind);
        let transactions = run.transactions.anomalies.iter().map(|anomaly| anomaly.kind.key());
        for kind in records.chain(shares).chain(transactions) {
            *counts.entry(kind).or_default() += 1;
        }
        counts
    }

    /// Whether the model explains all traces. False if there are none.
    pub fn accepted(&self) -> bool {
        !self.verdicts.is_empty() && self.verdicts.iter().all(|verdict| verdict.accepted)
    }

    /// The first event that the model does not explain.
    pub fn rejected(&self) -> Option<&RejectedAt> {
        self.verdicts.iter().find_map(|verdict| verdict.rejected_at.as_ref())
    }

    /// The number of events in all traces.
    pub fn events(&self) -> u64 {
        self.verdicts.iter().map(Verdict::events).sum()
    }

    /// The number of distinct states in all searches.
    pub fn states(&self) -> u64 {
        self.check.models.iter().filter_map(|model| model.distinct).sum()
    }

    /// Which of the model's actions occurred in any trace.
    pub fn coverage(&self) -> Coverage {
        let mut all = Coverage::default();
        self.verdicts.iter().for_each(|verdict| all.add(&verdict.coverage));
        all
    }
}
