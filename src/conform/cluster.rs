//! `conform --level cluster`: the suite on our own processes, whose traces are validated too.

use std::process::ExitCode;

use anyhow::{Context as _, ensure};
use bellwether_suite::own_cluster::{self, RunDir};
use bellwether_trace::Rule;
use bellwether_workload::cluster::ClusterSpec;

use super::Args;
use super::outside::{Run, runtime};
use crate::validate;

pub(super) fn run(args: &Args) -> anyhow::Result<ExitCode> {
    ensure!(
        bellwether_process::CAN_PAUSE,
        "--level cluster pauses processes, which Windows cannot do. Start `bellwether broker --nodes 3`, and check it \
         with --bootstrap"
    );
    let run = Run::new(args)?;
    let dir = RunDir::new(args.out.clone())?;
    let program = std::env::current_exe().context("cannot find the path of this program")?;
    let mut spec = ClusterSpec::new(args.upgrade_from.as_ref().unwrap_or(&program), dir.path());
    if let Some(rule) = &args.mutant {
        spec.arguments = vec!["--mutant".into(), rule.parse::<Rule>().map_err(anyhow::Error::msg)?.id().into()];
    }
    let upgrade_to = args.upgrade_from.as_ref().map(|_| program);
    let work = own_cluster::run(spec, upgrade_to, run.options.clone(), |next| run.bar.set_message(next.to_owned()));
    let (report, rejection) = runtime()?.block_on(work)?;

    let mut results = run.results("cluster", "3 controllers and 3 brokers of ours".into(), report);
    results.rejection = rejection.map(|(verdict, traces)| validate::page::rejection(&verdict, traces.as_ref()));
    let has_failed = results.evaluation.failures().next().is_some();
    results.kept = dir.keep_if(has_failed);
    results.publish(args)
}
