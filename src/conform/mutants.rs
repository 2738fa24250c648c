//! `conform --mutant`: disables broker rules one at a time, and looks for a seed that detects it.

use std::process::ExitCode;
use std::sync::atomic::AtomicBool;

use super::Args;

/// Rules can only be disabled with the `mutants` feature.
#[cfg(not(feature = "mutants"))]
pub(super) fn run(_args: &Args, _mutant: &str, _stop: &AtomicBool) -> anyhow::Result<ExitCode> {
    anyhow::bail!("--mutant: this build cannot disable rules; build with --features mutants")
}

#[cfg(feature = "mutants")]
pub(super) use with_mutants::run;

#[cfg(feature = "mutants")]
mod with_mutants {
    use std::fmt::Write as _;
    use std::sync::atomic::Ordering;
    use std::time::Instant;

    use anyhow::Context as _;
    use bellwether_broker::Rules;
    use bellwether_sim::{UNNOTICED, run_scenarios};
    use bellwether_trace::{Judge, Rule};
    use serde_json::json;

    use super::super::{Clients, Format, print, progress_bar, run_day};
    use super::{Args, AtomicBool, ExitCode};

    /// Seeds tried for each rule, unless --seeds sets another number.
    const SEEDS: u64 = 300;

    /// Ordinary days detect these too seldom.
    const ABOUT_RESTARTS: [Rule; 3] = [Rule::FetchBrokerEpoch, Rule::HeartbeatBrokerEpoch, Rule::ConsumerCommonEpoch];

    /// The result for one mutant.
    struct Fate {
        rule: Rule,
        /// The seed that caught it, and the failure it reported.
        caught: Option<(u64, String)>,
        runs: usize,
    }

    pub(in super::super) fn run(args: &Args, mutant: &str, stop: &AtomicBool) -> anyhow::Result<ExitCode> {
        let rules: Vec<Rule> = match mutant {
            "all" => Rule::ALL.iter().copied().filter(|rule| rule.judge() != Judge::ModelAlone).collect(),
            name => vec![name.parse().map_err(anyhow::Error::msg)?],
        };
        let first = args.seed.unwrap_or(1);
        let seeds: Vec<u64> = (first..first + args.seeds.unwrap_or(SEEDS)).collect();
        let (begun, bar) = (Instant::now(), progress_bar(args.format, rules.len()));
        let mut fates = Vec::new();
        if let Some(dir) = &args.out {
            std::fs::create_dir_all(dir).with_context(|| format!("--out {}", dir.display()))?;
        }
        for rule in rules {
            let mut fate = Fate { rule, caught: None, runs: 0 };
            let clients = match rule.id().split_once('.') {
                Some(("txn", _)) => Clients::Transactional,
                Some(("quorum", _)) => Clients::Quorum,
                _ if ABOUT_RESTARTS.contains(&rule) => Clients::Restarts,
                _ => args.clients(),
            };
            let mut trace = None;
            let generate = |seed| clients.scenario(seed, args.lasts);
            run_scenarios(
                &seeds,
                generate,
                Rules::without(rule),
                false,
                args.threads(),
                stop,
                |scenario, outcome, _| {
                    fate.runs += 1;
                    // A day that fails with all rules on proves nothing.
                    let noticed = outcome.complaint().filter(|_| run_day(&scenario).complaint().is_none());
                    fate.caught = noticed.map(|what| (scenario.day.seed, what));
                    trace = fate.caught.as_ref().and(args.out.as_ref()).map(|dir| (dir, outcome.text()));
                    fate.caught.is_none()
                },
            );
            if let Some((dir, text)) = trace {
                let written = std::fs::write(dir.join(format!("{rule}.ndjson")), text);
                written.with_context(|| format!("--out {}", dir.display()))?;
            }
            if stop.load(Ordering::Relaxed) {
                break;
            }
            bar.inc(1);
            fates.push(fate);
        }
        bar.finish_and_clear();
        let reason = |rule: Rule| UNNOTICED.iter().find(|(other, _)| *other == rule).map(|(_, why)| *why);
        let caught = fates.iter().filter(|fate| fate.caught.is_some()).count();
        let unexplained = fates.iter().any(|fate| fate.caught.is_none() && reason(fate.rule).is_none());
        let complete = !stop.load(Ordering::Relaxed);
        print(&match args.format {
            Format::Json => {
                let mutants = fates.iter().map(|fate| {
                    let by = fate.caught.as_ref().map(|(seed, what)| format!("seed {seed}: {what}"));
                    json!({
                        "rule": fate.rule.id(), "caught": fate.caught.is_some(), "by": by, "runs": fate.runs,
                        "why_not": if fate.caught.is_none() { reason(fate.rule) } else { None },
                    })
                });
                let mutants: Vec<_> = mutants.collect();
                let (ok, seconds) = (complete && !unexplained, begun.elapsed().as_secs_f64());
                format!(
                    "{}\n",
                    json!({
                        "command": "conform", "ok": ok, "level": "sim", "seconds": seconds, "mutants": mutants,
                    })
                )
            }
            Format::Human => {
                let mut out = String::new();
                for Fate { rule, caught, runs } in &fates {
                    let _ = match (caught, reason(*rule)) {
                        (Some((seed, what)), _) => writeln!(out, "caught   {:<40} by seed {seed}: {what}", rule.id()),
                        (None, Some(why)) => writeln!(out, "missed   {:<40} in {runs} days: {why}", rule.id()),
                        (None, None) => {
                            writeln!(out, "MISSED   {:<40} in {runs} days, with no known reason", rule.id())
                        }
                    };
                }
                let seconds = begun.elapsed().as_secs_f64();
                let _ = writeln!(out, "{caught} of {} disabled rules were detected, {seconds:.0} s", fates.len());
                if !complete {
                    let _ = writeln!(out, "INCOMPLETE: stopped before all rules were tried");
                }
                out
            }
        })?;
        Ok(match (complete, unexplained) {
            (false, _) => ExitCode::from(3),
            (true, true) => ExitCode::from(1),
            (true, false) => ExitCode::SUCCESS,
        })
    }
}
