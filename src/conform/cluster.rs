//! `conform --level cluster`: the histories of the suite on our own processes, whose traces are judged too.

use std::path::PathBuf;
use std::process::ExitCode;
use std::sync::Arc;
use std::sync::atomic::AtomicBool;

use anyhow::{Context as _, ensure};
use bellwether_oracle::judge;
use bellwether_oracle::reader::read_runs;
use bellwether_suite::{Check, NodeFault, Nodes, Outcome, Report, Suite};
use bellwether_workload::cluster::{Cluster, ClusterSpec};
use bellwether_workload::load::TransactionLoad;
use bellwether_workload::verify::QuorumPlan;
use maud::Markup;

use super::Args;
use super::outside::{Run, runtime};
use crate::validate;
use crate::verify::Place;

/// The coordinators' topics are as durable as the others, and timers are short enough for every promise.
const CONFIG: [(&str, &str); 4] = [
    ("min.insync.replicas", "2"),
    ("log.cleaner.backoff.ms", "200"),
    ("log.initial.task.delay.ms", "0"),
    ("log.retention.check.interval.ms", "200"),
];

fn own_checks() -> [Check; 2] {
    [
        Check::new(
            "cluster.processes",
            "No node exits by itself, and each one starts and stops when it is told to.",
            &[],
        ),
        Check::new("cluster.traces", "The model explains every step of every node.", &[]),
    ]
}

fn decided(mut check: Check, outcome: Decision) -> Check {
    (check.outcome, check.why) = outcome.map_or_else(|why| (Outcome::Failed, Some(why)), |why| (Outcome::Passed, why));
    check
}

pub(super) fn run(args: &Args, stop: Arc<AtomicBool>) -> anyhow::Result<ExitCode> {
    let ids: Vec<String> = bellwether_suite::checks().into_iter().chain(own_checks()).map(|check| check.id).collect();
    let mut run = Run::new(args, &ids, stop)?;
    if run.options.only.is_empty() {
        run.options.only.push("histories".into());
    }
    let (place, program) =
        (Place::new(args.out.clone())?, std::env::current_exe().context("cannot find the path of this program")?);
    let mut spec = ClusterSpec::new(args.upgrade_from.as_ref().unwrap_or(&program), place.path());
    spec.config = CONFIG
        .iter()
        .chain(TransactionLoad::BROKER_CONFIG)
        .map(|(name, value)| (name.to_string(), value.to_string()))
        .collect();
    if let Some(rule) = &args.mutant {
        ensure!(cfg!(feature = "mutants"), "--mutant: this build cannot disable rules; build with --features mutants");
        spec.arguments =
            vec!["--mutant".into(), rule.parse::<bellwether_trace::Rule>().map_err(anyhow::Error::msg)?.id().into()];
    }
    let (mut report, traces) =
        runtime()?.block_on(drive(spec, args.upgrade_from.as_ref().map(|_| program), &mut run))?;

    run.bar.set_message("validating the traces");
    let ([processes, of_traces], (verdict, rejection)) = (own_checks(), validated(&traces)?);
    report
        .checks
        .extend([decided(processes, report.node_error.take().map_or(Ok(None), Err)), decided(of_traces, verdict)]);
    let mut results = run.results("cluster", "3 controllers and 3 brokers of ours".into(), report);
    results.rejection = rejection;
    let has_failed = results.failures().next().is_some();
    results.kept = place.keep_if(has_failed);
    results.publish(args)
}

/// Runs the suite on a new cluster, and stops it. Returns the trace files too.
async fn drive(
    spec: ClusterSpec,
    upgrade_to: Option<PathBuf>,
    run: &mut Run,
) -> anyhow::Result<(Report, Vec<PathBuf>)> {
    run.bar.set_message("starting the cluster");
    let controllers = QuorumPlan::default().controllers;
    let mut cluster = Cluster::new(spec, &controllers)?;
    cluster.start_all().await?;
    run.options.bootstrap = cluster.bootstrap();
    let client = bellwether_client::Client::connect(&run.options.bootstrap, run.options.client.clone()).await?;
    client.wait_until_all_list(run.options.bootstrap.len()).await?;
    let upgrades = Some(upgrade_to.map(|program| cluster.upgrade_to(program)).is_some());
    let mut nodes = Nodes::new(&mut cluster, vec![NodeFault::Kill, NodeFault::Stop, NodeFault::Pause]);
    (nodes.controllers, nodes.upgrades) = (controllers, upgrades);
    let suite = Suite::connect(run.options.clone()).await?;
    let mut report = suite.run(nodes, |next| run.bar.set_message(next.to_owned())).await;
    let stopped = cluster.stop().await.err().map(|error| error.to_string());
    report.node_error = report.node_error.or(stopped);
    Ok((report, cluster.traces().to_vec()))
}

/// What a check has counted, or why it fails.
type Decision = Result<Option<String>, String>;

/// The oracle's verdict, and the diagram of a rejection.
fn validated(traces: &[PathBuf]) -> anyhow::Result<(Decision, Option<Markup>)> {
    let run = read_runs(traces)
        .map_err(|error| anyhow::anyhow!("{error}"))?
        .into_iter()
        .next()
        .context("there is no trace")?;
    let verdict = judge(&run);
    Ok(match &verdict.rejected_at {
        None => (Ok(Some(format!("{} events of {} processes accepted", verdict.events(), traces.len()))), None),
        Some(at) => {
            let why = format!(
                "{}:{}: the model does not allow `{}`: {}",
                at.file.display(),
                at.line,
                at.event,
                validate::reason(at)
            );
            (Err(why), Some(validate::page::rejection(&verdict, run.as_ref().ok())))
        }
    })
}
