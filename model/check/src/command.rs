//! The command `check`: runs the searches, the survey or the simulation that its arguments ask for.
//!
//! | file | holds |
//! |---|---|
//! | `args.rs`, `drawn.rs`, `breaks.rs` | the arguments, and the request that they describe |
//! | `summary.rs`, `not_covered.rs` | the top of the report: the result, and what it covers |
//! | `survey.rs`, `simulate.rs`, `violations.rs`, `progress.rs` | the same for `--survey` and `--simulate`, and their progress |
//! | `output.rs`, `text.rs`, `json.rs` | the report as a page, as text and as JSON |
//! | `liveness.rs` | the report of `--liveness` |

mod args;
mod breaks;
mod drawn;
mod json;
mod liveness;
mod not_covered;
mod output;
mod progress;
mod simulate;
mod summary;
mod survey;
mod text;
mod violations;

use std::io::Write as _;
use std::process::ExitCode;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::{Duration, Instant};

use anyhow::Error;
use bellwether_model::check::{self, Engine, Mutants, Report, Request, Update};
use bellwether_model::counterexample::reduced_searches;
use bellwether_model::keys::keys;
use serde_json::json;

pub use self::args::Args;
use self::drawn::Plan;
use self::json::Method;
use self::summary::Summary;
use crate::Format;
use crate::report::{announce, check_writable, print, progress_bar};

/// Runs the exploration and prints the report.
pub fn run(args: Args) -> anyhow::Result<ExitCode> {
    if let Some(model) = &args.bounds {
        let keys = keys(model, args.protocol.into());
        print(&match args.format {
            Format::Human => text::keys(model, &keys),
            Format::Json => format!("{}\n", json!({"command": "check", "model": model, "bounds": keys})),
        })?;
        return Ok(ExitCode::SUCCESS);
    }
    let plan = args.plan();
    if plan.is_some() {
        args.html.iter().chain(&args.itf).try_for_each(|path| check_writable(path))?;
    }
    let request = args.request().map_err(Error::msg)?;
    let start = Instant::now();
    let bar = progress_bar(args.format == Format::Human);
    let tick = |depth: u32, states: u64, frontier: u64| {
        bar.set_message(format!("{states} states, depth {depth}, {frontier} at this depth"));
        bar.tick();
    };
    if let Some(work) = long_work(&request, plan.as_ref()) {
        announce(&bar, args.format, &work);
    }
    if args.liveness {
        let models = check::liveness::liveness(&request, args.scope.is_some(), Some(&tick));
        bar.finish_and_clear();
        let models = models.map_err(Error::msg)?;
        return liveness::report(&models, &request, start.elapsed(), args.format, args.verbose);
    }
    match plan {
        Some(Plan::Survey(plan)) => {
            let (report, survey) = survey::run(&request, &plan, &bar).map_err(Error::msg)?;
            bar.finish_and_clear();
            let summary = survey::summary(&report, &survey, request.mutants, start.elapsed(), args.verbose);
            output::write(&args, &report, summary, Method::Survey(&survey), &reduced_searches(&report))?;
            let is_decided = survey.counts.violated > 0 || survey.is_complete();
            Ok(exit_code(&report, is_decided))
        }
        Some(Plan::Simulation(plan)) => {
            let (report, simulation) = simulate::run(&request, &plan, &bar).map_err(Error::msg)?;
            bar.finish_and_clear();
            let summary = simulate::summary(&report, &simulation, &request, start.elapsed(), args.verbose);
            output::write(&args, &report, summary, Method::Simulation(&simulation), &[])?;
            // Random paths that miss a mutant prove nothing.
            let is_decided = simulation.mutants.is_empty() && !simulation.violations.is_empty();
            Ok(exit_code(&report, is_decided))
        }
        None => {
            // The report on a single bound follows at once.
            let awaits_violation = AtomicBool::new(args.format == Format::Human && request.bound.is_empty());
            let on_update = |update: Update<'_>| match update {
                Update::Searching { depth, states, frontier } => tick(depth, states, frontier),
                Update::Violated(example) if awaits_violation.swap(false, Ordering::Relaxed) => {
                    let line =
                        format!("{}. Its steps follow when all configurations are searched.", summary::title(example));
                    let _ = bar.suspend(|| writeln!(std::io::stderr(), "{line}"));
                }
                Update::Violated(_) => {}
            };
            let report = check::run(&request, Some(&on_update)).map_err(Error::msg)?;
            bar.finish_and_clear();
            report_searches(report, &request, start.elapsed(), &args)
        }
    }
}

/// What a request will do, unless it searches a single bound or will be refused.
fn long_work(request: &Request, plan: Option<&Plan>) -> Option<String> {
    if request.models.iter().any(|model| !check::MODELS.contains(&model.as_str())) {
        return None;
    }
    let models = if request.models.is_empty() { "the models".to_owned() } else { request.models.join(", ") };
    match plan {
        Some(Plan::Survey(_)) => Some(format!("Searching {models} in the configurations of a survey.")),
        Some(Plan::Simulation(_)) => Some(format!("Following random paths through {models}.")),
        None if request.mutants == Mutants::All => Some(format!("Searching {models} without each rule in turn.")),
        None if request.bound.is_empty() && request.mutants == Mutants::None => {
            Some(format!("Searching {models} in each configuration of the scope."))
        }
        None => None,
    }
}

/// Prints the report on the searches of a scope, a bound or mutants.
fn report_searches(mut report: Report, request: &Request, elapsed: Duration, args: &Args) -> anyhow::Result<ExitCode> {
    let is_unchecked = report.ok && request.breaks.is_some_and(|invariant| !breaks::is_checked(&report, invariant));
    report.ok &= !is_unchecked;
    let reduced = if request.uses_reduction() { reduced_searches(&report) } else { Vec::new() };
    let mut summary = Summary::new(&report, request, reduced.len(), elapsed);
    let engine = match request.engine {
        Engine::Own { .. } => "bellwether",
        Engine::Stateright { max_states } => {
            summary.add_limits_of_stateright(&report, max_states);
            "stateright"
        }
    };
    output::write(args, &report, summary, Method::Engine(engine), &reduced)?;
    let is_decided = !is_unchecked && (report.violated() || report.complete());
    Ok(exit_code(&report, is_decided))
}

/// A run that is not ok has either failed, or is incomplete.
fn exit_code(report: &Report, is_decided: bool) -> ExitCode {
    match (report.ok, is_decided) {
        (true, _) => ExitCode::SUCCESS,
        (false, true) => ExitCode::from(1),
        (false, false) => ExitCode::from(3),
    }
}
