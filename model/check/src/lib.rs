//! `bellwether check`: explores the models, or their mutants, and prints which properties hold.
//!
//! This part of the command line is a crate, so that the program `bellwether-check` builds without the broker. The other
//! commands use its options and its [`report`] too. Nothing here is an interface for other programs: they use
//! `bellwether_model::check`.

mod breaks;
mod drawn;
pub mod examples;
mod json;
mod liveness;
mod not_covered;
mod progress;
pub mod report;
mod simulate;
mod summary;
mod survey;
mod text;
mod violations;

use std::io::IsTerminal as _;
use std::num::NonZeroU64;
use std::path::PathBuf;
use std::process::ExitCode;
use std::time::{Duration, Instant};

use anyhow::anyhow;
use bellwether_model::bound;
use bellwether_model::check::{self, Examination, MODELS, Mutants, Request};
use bellwether_model::counterexample::{Counterexample, reduced_searches};
use bellwether_model::kafka::Protocol;
use bellwether_model::keys::keys_as;
use bellwether_trace::Rule;
use clap::builder::PossibleValuesParser;
use indicatif::{ProgressBar, ProgressDrawTarget, ProgressStyle};
use maud::{Markup, html};
use serde_json::json;

use self::drawn::Plan;
use self::summary::{List, Summary};
use crate::report::{check_writable, itf, page, print, save};

/// What `--version` prints after the program's name.
pub const VERSION: &str = match cfg!(debug_assertions) {
    true => concat!(env!("CARGO_PKG_VERSION"), " (unoptimised build: do not measure it)"),
    false => env!("CARGO_PKG_VERSION"),
};

/// Explore every state of a model within a bound, and check the model's properties in each state.
///
/// The report begins with the result, and with the worst counterexample if an invariant is violated. It then has a line for
/// each model, and says what some settings do not guarantee and which kinds of faults were not explored.
///
/// Without --bound, --survey or --simulate, the configurations are those of a scope: examples that we chose.
///
/// Exit codes: 0 nothing is violated; 1 an invariant or liveness is violated, or a mutant is not caught; 2 wrong usage;
/// 3 stopped before every state was explored, or the invariant of --breaks does not apply, so nothing is claimed to hold.
#[derive(clap::Args, Debug)]
#[command(after_help = "Examples:
  bellwether check
  bellwether check --breaks acks.one-is-lost
  bellwether check --as kafka-4.4 --breaks acks.all-is-durable
  bellwether check replication --bound acks=all min.insync.replicas=1 brokers=2 crashes=1 lossy=1 shrinks=1
  bellwether check --survey --seed 7 --max-seconds 1800
  bellwether check replication --simulate --max-seconds 60
  bellwether check --liveness
  bellwether check quorum --engine stateright
  bellwether check --bounds replication
  bellwether check --as kafka-4.4 --bound elections=2 --html leader.html
  bellwether check groups --scope standard
  bellwether check --mutant isr.expand-epoch-start")]
pub struct Args {
    /// Models to explore [default: all]
    #[arg(value_name = "MODEL")]
    models: Vec<String>,
    /// How much to explore [default: quick; with --survey: deep, which includes the other scopes]
    #[arg(long, value_enum)]
    scope: Option<Scope>,
    #[command(flatten)]
    bound: BoundArgs,
    /// Explore nothing: list the keys of a model's bound, with their meanings and defaults
    #[arg(long, value_name = "MODEL", value_parser = PossibleValuesParser::new(MODELS), conflicts_with_all = ["models", "bound", "mutant", "html", "itf", "drawn", "engine"])]
    bounds: Option<String>,
    /// Which protocol to explore
    #[arg(long = "as", value_enum, default_value_t = As::Design, conflicts_with = "mutant")]
    protocol: As,
    /// Disable one rule, or each rule in turn, and show what breaks
    #[arg(long, value_name = "RULE|all", value_parser = mutants)]
    mutant: Option<Mutants>,
    /// Show the steps for an invariant or a rule that `bellwether spec` lists. Without --bound or --scope, this repeats a
    /// known example, which may switch a rule off
    #[arg(long, value_name = "ID", value_parser = breaks::id)]
    breaks: Option<breaks::Id>,
    /// Instead of the invariants, check that every weakly fair execution recovers once faults stop. This keeps all states
    /// in memory, so by default it has smaller bounds than the scopes, and --max-memory 2G. With --mutant all: disable each
    /// rule that only recovery needs
    #[arg(long, conflicts_with_all = ["bounds", "breaks", "html", "itf", "threads", "drawn-options", "engine"])]
    liveness: bool,
    /// Search with Stateright's own checker instead of ours, as a second opinion. It is slower, and does not check recovery
    #[arg(long, value_enum, group = "limited", conflicts_with = "max_memory")]
    engine: Option<Engine>,
    /// With --survey or --engine: give up on a configuration that has more states than this [default: 100000 for a
    /// survey, 2000000 for Stateright]
    #[arg(long, value_name = "N", requires = "limited")]
    max_states: Option<NonZeroU64>,
    /// Number of threads; at most 256 are used [default: one per processor]
    #[arg(long, value_name = "N")]
    threads: Option<std::num::NonZeroUsize>,
    /// Stop an exploration when its tables exceed this size (accepts the suffixes K, M and G)
    #[arg(long, value_name = "BYTES", value_parser = bytes)]
    max_memory: Option<u64>,
    /// Stop an exploration after this many seconds; with --survey or --simulate, the whole run; with --simulate --mutant all, each mutant
    #[arg(long, value_name = "SECONDS")]
    max_seconds: Option<u64>,
    /// Turn off the reduction: also explore the states that cannot change a result
    #[arg(long)]
    no_reduction: bool,
    /// Treat symmetric states as distinct. Implies --no-reduction
    #[arg(long)]
    no_symmetry: bool,
    /// Also write the counterexamples as a page, with a sequence diagram and each node's state after each step
    #[arg(long, value_name = "FILE")]
    html: Option<PathBuf>,
    /// Also write one counterexample in the Informal Trace Format of Quint and Apalache
    #[arg(long, value_name = "FILE")]
    itf: Option<PathBuf>,
    /// Also print what the models assume, the figures and properties of each search, and a counterexample to what the
    /// settings do not guarantee
    #[arg(long, short)]
    verbose: bool,
    /// Output format
    #[arg(long, value_enum, default_value_t = Format::Human)]
    format: Format,
    #[command(flatten, next_help_heading = "Survey and simulation")]
    drawn: drawn::Args,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, clap::ValueEnum)]
enum Engine {
    /// Stateright's breadth-first search
    Stateright,
}

/// The default of `--max-states` for Stateright's checker, which then needs up to about 2 GB.
const MOST_STATES_FOR_STATERIGHT: u64 = 2_000_000;

#[derive(Clone, Copy, PartialEq, Eq, Debug, clap::ValueEnum)]
pub enum Format {
    Human,
    Json,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, clap::ValueEnum)]
pub enum Scope {
    /// A few seconds
    Quick,
    /// About a minute
    Standard,
    /// A few minutes
    Deep,
}

impl From<Scope> for bound::Scope {
    fn from(chosen: Scope) -> bound::Scope {
        match chosen {
            Scope::Quick => bound::Scope::Quick,
            Scope::Standard => bound::Scope::Standard,
            Scope::Deep => bound::Scope::Deep,
        }
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, clap::ValueEnum)]
pub enum As {
    /// Bellwether's protocol, which its broker follows
    Design,
    /// Apache Kafka 4.4, which lacks some rules of Bellwether's protocol
    #[value(name = "kafka-4.4")]
    Kafka44,
}

impl From<As> for Protocol {
    fn from(chosen: As) -> Protocol {
        match chosen {
            As::Design => Protocol::Design,
            As::Kafka44 => Protocol::Kafka44,
        }
    }
}

#[derive(clap::Args, Debug)]
pub struct BoundArgs {
    /// Explore a custom bound: only the faults set here can happen. Takes the keys that `check --bounds MODEL` lists,
    /// Kafka's names for them, such as min.insync.replicas=2 and acks=all, and any bound as it is printed
    #[arg(long, value_name = "KEY=VALUE", value_parser = pairs, num_args = 1.., value_delimiter = ',')]
    bound: Vec<Pairs>,
}

/// Keys and their values. The value of a key that stands alone is empty.
type Pairs = Vec<(String, String)>;

impl BoundArgs {
    pub fn pairs(&self) -> Pairs {
        self.bound.concat()
    }
}

/// Splits an argument into pairs. A pasted bound may be quoted, and then arrives as one argument.
pub fn pairs(text: &str) -> Result<Pairs, String> {
    let pair = |word: &str| match word.split_once('=') {
        Some((key, "")) => Err(format!("{key} has no value")),
        Some((key, value)) => Ok((key.to_owned(), value.to_owned())),
        None => Ok((word.to_owned(), String::new())),
    };
    if text.trim().is_empty() { Err("expected key=value".into()) } else { text.split_whitespace().map(pair).collect() }
}

fn mutants(text: &str) -> Result<Mutants, String> {
    if text == "all" { Ok(Mutants::All) } else { text.parse::<Rule>().map(Mutants::One) }
}

pub fn bytes(text: &str) -> Result<u64, String> {
    let digits = text.trim_end_matches(|c: char| !c.is_ascii_digit());
    let unit: u64 = match text[digits.len()..].to_ascii_uppercase().trim_end_matches('B').trim_end_matches('I') {
        "" => 1,
        "K" => 1 << 10,
        "M" => 1 << 20,
        "G" => 1 << 30,
        other => return Err(format!("'{other}' is not a unit of bytes")),
    };
    let number: u64 = digits.parse().map_err(|_| format!("'{text}' is not a number of bytes"))?;
    number.checked_mul(unit).ok_or_else(|| format!("'{text}' is too large"))
}

/// Runs the exploration and prints the report.
pub fn run(args: Args) -> anyhow::Result<ExitCode> {
    if let Some(model) = &args.bounds {
        let keys = keys_as(model, args.protocol.into());
        print(&match args.format {
            Format::Human => text::keys(model, &keys),
            Format::Json => format!("{}\n", json!({"command": "check", "model": model, "bounds": keys})),
        })?;
        return Ok(ExitCode::SUCCESS);
    }
    let plan = args.drawn.plan(args.max_seconds.is_some(), args.max_states);
    if plan.is_some() {
        args.html.iter().chain(&args.itf).try_for_each(|path| check_writable(path))?;
    }
    let mut request = Request {
        models: args.models,
        scope: args.scope.unwrap_or(if plan.is_some() { Scope::Deep } else { Scope::Quick }).into(),
        bound: args.bound.pairs(),
        mutants: args.mutant.unwrap_or(Mutants::None),
        breaks: None,
        threads: args.threads.or(std::thread::available_parallelism().ok()).map_or(1, usize::from),
        max_memory: args.max_memory.unwrap_or(if args.liveness { liveness::MAX_MEMORY } else { u64::MAX }),
        max_time: args.max_seconds.map_or(Duration::MAX, Duration::from_secs),
        symmetry: !args.no_symmetry && args.engine.is_none(),
    };
    let protocol = args.protocol.into();
    if let Some(id) = args.breaks {
        breaks::aim(&mut request, id, protocol, args.scope.is_some() || plan.is_some()).map_err(|why| anyhow!(why))?;
    }
    let start = Instant::now();
    let bar = progress_bar(args.format == Format::Human);
    let tick = |depth: u32, states: u64, frontier: u64| {
        bar.set_message(format!("{states} states, depth {depth}, {frontier} at this depth"));
        bar.tick();
    };
    if args.liveness {
        let models = check::liveness::liveness(&request, protocol, args.scope.is_some(), Some(&tick));
        bar.finish_and_clear();
        let models = models.map_err(|why| anyhow!(why))?;
        return liveness::report(&models, protocol, start.elapsed(), args.format, args.verbose);
    }
    let output = Output { html: args.html, itf: args.itf, verbose: args.verbose, format: args.format };
    match plan {
        Some(Plan::Survey(plan)) => {
            let (found, survey) = survey::run(&request, protocol, &plan, &bar).map_err(anyhow::Error::msg)?;
            bar.finish_and_clear();
            let summary = survey::summary(&found, &survey, request.mutants, start.elapsed(), args.verbose);
            output.write(&found, summary, json!({"survey": survey, "reduced": reduced_searches(&found)}))?;
            Ok(exit_code(found.report.ok, survey.counts.violated > 0 || survey.is_complete()))
        }
        Some(Plan::Simulation(plan)) => {
            let (found, simulation) = simulate::run(&request, protocol, &plan, &bar).map_err(anyhow::Error::msg)?;
            bar.finish_and_clear();
            let summary = simulate::summary(&found, &simulation, &request, start.elapsed(), args.verbose);
            output.write(&found, summary, json!({"simulation": simulation, "reduced": []}))?;
            Ok(exit_code(found.report.ok, simulation.mutants.is_empty() && !simulation.violations.is_empty()))
        }
        None => {
            let max_states = args.max_states.map_or(MOST_STATES_FOR_STATERIGHT, NonZeroU64::get);
            let engine = match args.engine {
                Some(Engine::Stateright) => check::Engine::Stateright { max_states },
                None => check::Engine::Own { reduction: !args.no_reduction },
            };
            let found = check::examine_with(&request, protocol, engine, Some(&tick)).map_err(anyhow::Error::msg)?;
            bar.finish_and_clear();
            report_searches(found, &request, engine, start.elapsed(), &output)
        }
    }
}

/// Prints the report on the searches of a scope, a bound or mutants.
fn report_searches(
    mut found: Examination,
    request: &Request,
    engine: check::Engine,
    elapsed: Duration,
    output: &Output,
) -> anyhow::Result<ExitCode> {
    let is_unchecked =
        found.report.ok && request.breaks.is_some_and(|invariant| !breaks::is_checked(&found, invariant));
    found.report.ok &= !is_unchecked;
    let may_reduce = engine == check::Engine::Own { reduction: true } && request.symmetry;
    let reduced = if may_reduce { reduced_searches(&found) } else { Vec::new() };
    let mut summary = Summary::new(&found, request, reduced.len(), elapsed);
    let mut fields = json!({"reduced": reduced, "engine": "bellwether"});
    if let check::Engine::Stateright { max_states } = engine {
        summary.add_limits_of_stateright(&found, max_states);
        fields["engine"] = json!("stateright");
    }
    output.write(&found, summary, fields)?;
    Ok(exit_code(found.report.ok, !is_unchecked && (found.report.violated() || found.report.complete())))
}

/// Where and how the report is written.
struct Output {
    html: Option<PathBuf>,
    itf: Option<PathBuf>,
    verbose: bool,
    format: Format,
}

impl Output {
    /// `fields` is an object with further fields for the JSON report.
    fn write(&self, found: &Examination, mut summary: Summary<'_>, fields: serde_json::Value) -> anyhow::Result<()> {
        summary.lists.extend(not_covered::list(found));
        if self.verbose {
            summary.lists.extend(summary::assumptions(found));
        }
        print(&match self.format {
            Format::Human => text::report(found, &summary, self.verbose),
            Format::Json => json::report(found, &summary.result, fields),
        })?;
        if let Some(path) = &self.html {
            save(path, &page::page("bellwether check", body(&summary)))?;
        }
        if let Some(path) = &self.itf {
            let first_violation = found.counterexamples.iter().find(|example| example.promised);
            itf::save_first(path, first_violation.or(summary.allowed.first().copied()))?;
        }
        Ok(())
    }
}

fn body(summary: &Summary<'_>) -> Markup {
    let section = |example: &Counterexample| {
        let bound = bound::line(&example.bound);
        let origin = html! { "The model " (example.model) ", in the bound " code { (bound) } ":" };
        html! { h2 { (summary::title(example)) } (page::counterexample(example, origin, true)) }
    };
    html! {
        h1 { "bellwether check" }
        p.verdict { (summary.result) }
        @for example in summary.violations.iter().take(1) { (section(example)) }
        @if !summary.lists.is_empty() || !summary.notes.is_empty() { h2 { "What the result covers" } }
        @for List { title, lines } in &summary.lists {
            @if let Some(title) = title { p { (title) } }
            ul { @for line in lines { li { (line) } } }
        }
        @for note in &summary.notes { p { (note) } }
        @for example in summary.violations.iter().skip(1).chain(&summary.allowed) { (section(example)) }
    }
}

/// A run that is not ok has either failed, or is incomplete.
fn exit_code(is_ok: bool, has_failed: bool) -> ExitCode {
    match (is_ok, has_failed) {
        (true, _) => ExitCode::SUCCESS,
        (false, true) => ExitCode::from(1),
        (false, false) => ExitCode::from(3),
    }
}

/// A spinner for work of unknown length. It is shown only on a terminal, and never with JSON output.
pub fn progress_bar(human: bool) -> ProgressBar {
    let shown = human && std::io::stderr().is_terminal();
    let target = if shown { ProgressDrawTarget::stderr() } else { ProgressDrawTarget::hidden() };
    let bar = ProgressBar::with_draw_target(None, target);
    if let Ok(style) = ProgressStyle::with_template("{spinner} {elapsed} {msg}") {
        bar.set_style(style);
    }
    bar
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn byte_sizes_parse_with_and_without_a_unit() {
        assert_eq!(bytes("4096"), Ok(4096));
        assert_eq!(bytes("2G"), Ok(2 << 30));
        assert_eq!(bytes("3MiB"), Ok(3 << 20));
        assert!(bytes("many").is_err() && bytes("1T").is_err() && bytes("99999999999999999999").is_err());
    }

    #[test]
    fn bounds_and_rules_are_parsed() {
        assert_eq!(pairs("records=2 reads"), Ok(vec![("records".into(), "2".into()), ("reads".into(), "".into())]));
        assert!(pairs("records=").is_err() && pairs(" ").is_err());
        assert_eq!(mutants("all"), Ok(Mutants::All));
        assert_eq!(mutants("fetch.leader-epoch"), Ok(Mutants::One(Rule::FetchLeaderEpoch)));
        assert!(mutants("fetch.nonsense").is_err());
    }
}
