//! Runs days without a rule until one fails, and reports that for each rule.

use std::fmt::Write as _;
use std::process::ExitCode;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::{Duration, Instant};

use anyhow::Context as _;
use bellwether_broker::Rules;
use bellwether_sim::{UNNOTICED, replay, run_days, run_scenario};
use bellwether_trace::{Judge, Rule};
use maud::html;
use serde_json::{Value, json};

use crate::conform::days::{Clients, Days};
use crate::conform::report::Failure;
use crate::conform::{Args, pages};
use crate::report::junit::{Case, CaseResult, junit};
use crate::report::progress_bar;

/// Seeds tried for each rule, unless --seeds sets another number.
const SEEDS: u64 = 300;

/// Ordinary days detect these too seldom.
const ABOUT_RESTARTS: [Rule; 3] = [Rule::FetchBrokerEpoch, Rule::HeartbeatBrokerEpoch, Rule::ConsumerCommonEpoch];

/// The result for one mutant.
struct Fate {
    rule: Rule,
    /// The seed that caught it, and the failure it reported.
    caught: Option<(u64, String)>,
    /// That day after shrinking, if only this rule was asked for, and how long the shrinking took.
    smallest: Option<(Failure, Duration)>,
    runs: usize,
}

impl Fate {
    /// Why simulated days cannot detect the rule, if they did not and that is known.
    fn reason(&self) -> Option<&'static str> {
        UNNOTICED.iter().find(|(rule, _)| *rule == self.rule && self.caught.is_none()).map(|(_, why)| *why)
    }

    fn is_unexplained(&self) -> bool {
        self.caught.is_none() && self.reason().is_none()
    }

    fn line(&self) -> String {
        let (rule, runs) = (self.rule.id(), self.runs);
        match (&self.caught, self.reason()) {
            (Some((seed, what)), _) => format!("caught   {rule:<40} by seed {seed}: {what}"),
            (None, Some(why)) => format!("missed   {rule:<40} in {runs} days: {why}"),
            (None, None) => format!("MISSED   {rule:<40} in {runs} days, with no known reason"),
        }
    }

    fn json(&self) -> Value {
        let smallest = self.smallest.as_ref().map(|(Failure { again, scenario, .. }, duration)| {
            let faults = scenario.day.acts.len() + scenario.quorum.acts.len();
            json!({"again": again, "clients": scenario.parts().len() - faults, "faults": faults, "seconds": duration.as_secs_f64()})
        });
        let by = self.caught.as_ref().map(|(seed, what)| format!("seed {seed}: {what}"));
        json!({
            "rule": self.rule.id(), "caught": self.caught.is_some(), "by": by, "runs": self.runs, "why_not": self.reason(),
            "smallest": smallest,
        })
    }

    fn case(&self) -> Case {
        let result = match self.reason() {
            Some(why) => CaseResult::Skipped(why.into()),
            None if self.caught.is_some() => CaseResult::Passed,
            None => CaseResult::Failed(self.line(), String::new()),
        };
        Case { class: "mutants".into(), name: self.rule.id().into(), duration: Duration::ZERO, result }
    }
}

pub(in crate::conform) fn run(args: &Args, mutant: &str, stop: &AtomicBool) -> anyhow::Result<ExitCode> {
    let rules: Vec<Rule> = match mutant {
        "all" => Rule::ALL.iter().copied().filter(|rule| rule.judge() == Judge::Model).collect(),
        name => vec![name.parse().map_err(anyhow::Error::msg)?],
    };
    let (begun, bar) = (Instant::now(), progress_bar(args.format, rules.len()));
    let mut fates = Vec::new();
    if let Some(dir) = &args.out {
        std::fs::create_dir_all(dir).with_context(|| format!("--out {}", dir.display()))?;
    }
    for rule in &rules {
        let fate = search(args, *rule, rules.len() == 1, stop)?;
        if stop.load(Ordering::Relaxed) {
            break;
        }
        bar.inc(1);
        fates.push(fate);
    }
    bar.finish_and_clear();
    let (unexplained, complete, duration) =
        (fates.iter().any(Fate::is_unexplained), fates.len() == rules.len(), begun.elapsed());
    let mut summary: String = fates.iter().map(|fate| fate.line() + "\n").collect();
    let caught = fates.iter().filter(|fate| fate.caught.is_some()).count();
    let _ =
        writeln!(summary, "{caught} of {} disabled rules were detected, {:.0} s", fates.len(), duration.as_secs_f64());
    if !complete {
        summary += "INCOMPLETE: stopped before all rules were tried\n";
    }
    let smallest = || fates.iter().filter_map(|fate| Some((fate.rule, &fate.smallest.as_ref()?.0)));
    let json = || {
        json!({
            "command": "conform", "ok": complete && !unexplained, "level": "sim", "seconds": duration.as_secs_f64(),
            "mutants": Vec::from_iter(fates.iter().map(Fate::json)),
        })
    };
    let xml = || {
        let result = CaseResult::Error("the run was stopped".into());
        let rest = Case { class: "mutants".into(), name: "the other rules".into(), duration: Duration::ZERO, result };
        junit(
            "bellwether conform",
            &Vec::from_iter(fates.iter().map(Fate::case).chain((!complete).then_some(rest))),
            duration,
        )
    };
    let page = || {
        let day = |(rule, failure): (Rule, &Failure)| {
            pages::failed_day(failure, replay(&failure.scenario, Rules::without(rule)))
        };
        pages::titled(html! { pre { (summary) } @for day in smallest().map(day) { (day) } })
    };
    args.publish(
        || smallest().map(|(_, failure)| failure.to_string()).collect::<String>() + &summary,
        json,
        xml,
        page,
    )?;
    Ok(match (complete, unexplained) {
        (false, _) => ExitCode::from(3),
        (true, true) => ExitCode::from(1),
        (true, false) => ExitCode::SUCCESS,
    })
}

/// Looks for the first day that fails without a rule, and passes with it.
fn search(args: &Args, rule: Rule, shrinks: bool, stop: &AtomicBool) -> anyhow::Result<Fate> {
    let clients = match rule.id().split_once('.') {
        Some(("txn", _)) => Clients::Transactional,
        Some(("quorum", _)) => Clients::Quorum,
        Some(("share", _)) => Clients::Shares,
        _ if ABOUT_RESTARTS.contains(&rule) => Clients::Restarts,
        _ => args.sim.clients(),
    };
    let (first, days, rules) = (args.sim.seed.unwrap_or(1), Days::new(args, clients)?, Rules::without(rule));
    let seeds: Vec<u64> =
        (first..first.saturating_add(args.sim.seeds.unwrap_or(if args.only.is_empty() { SEEDS } else { 1 }))).collect();
    let (mut runs, mut failed) = (0, None);
    run_days(
        &seeds,
        |seed| days.of(seed),
        rules,
        false,
        args.sim.threads(),
        stop,
        |scenario, outcome, _| {
            // A day that fails with all rules on proves nothing.
            if outcome.complaint().is_some() && run_scenario(&scenario, Rules::all()).0.complaint().is_none() {
                failed = Some((seeds[runs], scenario, outcome));
            }
            runs += 1;
            failed.is_none()
        },
    );
    let Some((seed, scenario, outcome)) = failed else { return Ok(Fate { rule, caught: None, smallest: None, runs }) };
    if let Some(dir) = &args.out {
        let written = std::fs::write(dir.join(format!("{rule}.ndjson")), outcome.text());
        written.with_context(|| format!("--out {}", dir.display()))?;
    }
    let (caught, begun) = (outcome.complaint().map(|what| (seed, what)), Instant::now());
    let smallest = shrinks.then(|| {
        let mut failure = days.failure(seed, scenario, outcome, Some(rules), stop);
        failure.again += &format!(" --mutant {rule}");
        (failure, begun.elapsed())
    });
    Ok(Fate { rule, caught, smallest, runs })
}
