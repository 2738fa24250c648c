//! `bellwether validate`: checks recorded traces against the model.

mod input;
pub(crate) mod page;

use std::collections::BTreeSet;
use std::path::PathBuf;
use std::process::ExitCode;

use bellwether_check::{As, Format};
use bellwether_model::kafka::Protocol;
use bellwether_oracle::reader::read_runs;
use bellwether_oracle::{Coverage, Judgement, RejectedAt, Verdict, judge_as};
use bellwether_trace::{Invariant, Rule};
use maud::html;
use serde_json::{Value, json};

use self::input::Topics;
use crate::report::{self, counted, print, save};

/// Check recorded traces: is each one a behaviour of the model?
///
/// Files with the same run id, one per process, are merged and checked as one trace.
///
/// With --as kafka-4.4, the model lacks the rules that Apache Kafka lacks, so its steps can break an invariant. Such a
/// trace is accepted, and the invariant is reported. A trace does not show what clients have seen, so for a missing rule
/// that protects them, the step that breaks the rule is reported.
///
/// Exit codes: 0 all traces are accepted; 1 a trace is rejected, or breaks an invariant or such a rule; 2 a file cannot be read.
#[derive(clap::Args, Debug)]
#[command(after_help = "Examples:
  bellwether validate node1.ndjson node2.ndjson node3.ndjson
  bellwether validate traces --html rejected.html
  bellwether validate --as kafka-4.4 traces")]
pub struct Args {
    /// Trace files, or directories with files that end in .ndjson
    #[arg(required = true, value_name = "TRACE")]
    traces: Vec<PathBuf>,
    /// Which protocol's model judges the traces
    #[arg(long = "as", value_enum, default_value_t = As::Design)]
    protocol: As,
    /// Also write the results as a page, with a sequence diagram and each node's state before a rejection
    #[arg(long, value_name = "FILE")]
    html: Option<PathBuf>,
    /// Output format
    #[arg(long, value_enum, default_value_t = Format::Human)]
    format: Format,
}

/// Validates the traces and prints the results.
pub fn run(args: Args) -> anyhow::Result<ExitCode> {
    // The error's message already includes its cause, so do not print the chain of causes too.
    let runs = read_runs(&input::files(&args.traces)?).map_err(|error| anyhow::anyhow!("{error}"))?;
    let (protocol, mut results, mut sections) = (Protocol::from(args.protocol), Vec::new(), Vec::new());
    for run in runs {
        let Judgement { verdict, violations, .. } = judge_as(&run, protocol.rules());
        let result = RunResult { verdict, violations, topics: run.as_ref().map(Topics::of).unwrap_or_default() };
        sections.extend(args.html.is_some().then(|| page::section(&result, run.as_ref().ok(), protocol)));
        results.push(result);
    }
    print(&match args.format {
        Format::Human => human(&results),
        Format::Json => format!("{}\n", report(&results, protocol)),
    })?;
    if let Some(path) = &args.html {
        let body = html! {
            h1 { "bellwether validate" }
            p.verdict { (summary(&results)) }
            @for nth in worst_first(&results) { (sections[nth]) }
        };
        save(path, &report::page::page("bellwether validate", body))?;
    }
    Ok(if results.iter().all(RunResult::holds) { ExitCode::SUCCESS } else { ExitCode::from(1) })
}

/// The result for one run, and the names of its topics.
struct RunResult {
    verdict: Verdict,
    /// The accepted events after which an invariant is false, then those that break a rule that protects clients.
    violations: Vec<RejectedAt>,
    topics: Topics,
}

impl RunResult {
    fn holds(&self) -> bool {
        self.verdict.accepted && self.violations.is_empty()
    }

    /// The violations that are shown with their events: the first one, and the first lost record.
    fn shown_violations(&self) -> impl Iterator<Item = &RejectedAt> {
        let is_loss = |at: &&RejectedAt| at.id.as_deref() == Some(Invariant::AckedAllIsDurable.id());
        let (first, loss) = (self.violations.first(), self.violations.iter().find(is_loss));
        first.into_iter().chain(loss.filter(|loss| Some(*loss) != first))
    }
}

/// Whether a violation is that of a rule, and not of an invariant.
fn is_of_rule(violation: &RejectedAt) -> bool {
    violation.id.as_deref().is_some_and(|id| id.parse::<Rule>().is_ok())
}

/// The report as JSON, with one entry per file. A run is accepted or rejected as a whole; only the file with the
/// rejected line has `rejected_at`, and a violation is listed with the file of its line.
fn report(results: &[RunResult], protocol: Protocol) -> Value {
    let mut traces = Vec::new();
    for RunResult { verdict, violations, topics } in results {
        let place = |r: &RejectedAt| {
            json!({
                "line": r.line, "event": r.event, "id": r.id, "why": r.why, "nearest": r.nearest,
                "last_state": r.last_state, "last_events": r.exchange, "exchange": r.exchange,
                "topic": r.partition.and_then(|tp| topics.name(tp.topic)),
                "partition": r.partition.map(|tp| tp.partition),
            })
        };
        for (file, events) in &verdict.files {
            let rejected_at = verdict.rejected_at.as_ref().filter(|r| r.file == *file).map(place);
            let violations: Vec<Value> = violations.iter().filter(|r| r.file == *file).map(place).collect();
            traces.push(json!({
                "file": file, "run": verdict.run, "events": events, "accepted": verdict.accepted,
                "rejected_at": rejected_at, "rejected_in": verdict.rejected_at.as_ref().map(|r| &r.file),
                "violations": violations, "seconds": verdict.seconds,
            }));
        }
    }
    let coverage = coverage(results);
    json!({
        "command": "validate",
        "ok": results.iter().all(RunResult::holds),
        "as": protocol,
        "summary": summary(results),
        "traces": traces,
        "coverage": {
            "actions": coverage.actions, "outcomes": coverage.outcomes,
            "missing": coverage.missing_actions(), "missing_outcomes": coverage.missing_outcomes(),
        },
    })
}

fn coverage(results: &[RunResult]) -> Coverage {
    results.iter().fold(Coverage::default(), |mut all, result| {
        all.add(&result.verdict.coverage);
        all
    })
}

/// The indices of the runs: the rejected ones, then those with a violation, then the others.
fn worst_first(results: &[RunResult]) -> Vec<usize> {
    let mut order: Vec<usize> = (0..results.len()).collect();
    order.sort_by_key(|nth| (results[*nth].verdict.accepted, results[*nth].holds()));
    order
}

/// The result in a sentence or two, with the reason for the first rejection.
fn summary(results: &[RunResult]) -> String {
    let traces = counted(results.len(), "trace");
    let mut rejections = results.iter().filter_map(|r| Some((r.verdict.rejected_at.as_ref()?, &r.topics)));
    let Some((first, topics)) = rejections.next() else {
        let events = counted(results.iter().map(|r| r.verdict.events()).sum::<u64>(), "event");
        return format!("{traces} with {events} accepted: the model allows every event.{}", broken(results));
    };
    let (place, why) = (format!("{}:{}", first.file.display(), first.line), topics.named(&reason(first)));
    let rejected = match rejections.count() {
        0 if results.len() == 1 => format!("The trace is REJECTED at {place}: {why}"),
        0 => format!("1 of {traces} REJECTED, at {place}: {why}"),
        more => format!("{} of {traces} REJECTED, the first at {place}: {why}", more + 1),
    };
    rejected + &broken(results)
}

/// Further sentences, if accepted events have broken invariants or rules.
fn broken(results: &[RunResult]) -> String {
    let sentence = |of_rules: bool, noun: &str, remark: &str| {
        let violations = results.iter().flat_map(|r| &r.violations).filter(|at| is_of_rule(at) == of_rules);
        let ids: BTreeSet<&str> = violations.filter_map(|at| at.id.as_deref()).collect();
        if ids.is_empty() {
            return String::new();
        }
        let count = counted(ids.len(), noun);
        format!(" Steps that the model allows have BROKEN {count}{remark}: {}.", Vec::from_iter(ids).join(", "))
    };
    sentence(false, "invariant", "") + &sentence(true, "rule", " that Kafka lacks, which may harm clients")
}

fn heading(RunResult { verdict, violations, .. }: &RunResult) -> String {
    let files: Vec<String> = verdict.files.iter().map(|(f, _)| f.display().to_string()).collect();
    let word = match (verdict.accepted, violations.is_empty()) {
        (false, _) => "REJECTED",
        (true, false) if violations.iter().all(is_of_rule) => "accepted, with BROKEN rules",
        (true, false) => "accepted, with BROKEN invariants",
        (true, true) => "accepted",
    };
    format!("{word}  {}: {} events, {:.2} s", files.join(" + "), verdict.events(), verdict.seconds)
}

pub(crate) fn reason(rejected: &RejectedAt) -> String {
    format!("{}{}", rejected.id.as_ref().map(|id| format!("[{id}] ")).unwrap_or_default(), rejected.why)
}

/// Names the partition of a rejected event. It also gives the topic's id, because events in the trace file have only
/// the id.
fn partition(rejected: &RejectedAt, topics: &Topics) -> Option<String> {
    rejected.partition.map(|tp| format!("partition {} (topic id {})", topics.named(&tp.to_string()), tp.topic))
}

/// An event's place, and what is wrong there.
fn finding(r: &RejectedAt, topics: &Topics) -> String {
    let event = topics.named(if r.shown.is_empty() { &r.event } else { &r.shown });
    let partition = partition(r, topics).map(|partition| format!("  {partition}\n")).unwrap_or_default();
    format!("\n  {}:{}  {event}\n  {}\n{partition}", r.file.display(), r.line, topics.named(&reason(r)))
}

/// What led to an event. `state` is the title of the state.
fn details(r: &RejectedAt, state: &str, topics: &Topics) -> String {
    let list = |title: &str, lines: &mut dyn Iterator<Item = &str>| {
        let lines: String = lines.map(|l| format!("    {}\n", topics.named(l))).collect();
        if lines.is_empty() { lines } else { format!("\n  {title}\n{lines}") }
    };
    list("the model would have allowed:", &mut r.nearest.iter().map(String::as_str))
        + &list(state, &mut r.last_state.lines())
        + &list("the last events (line, node, event):", &mut r.exchange.iter().map(String::as_str))
}

fn human(results: &[RunResult]) -> String {
    let mut out = format!("{}\n\n", summary(results));
    for result in worst_first(results).into_iter().map(|nth| &results[nth]) {
        out += &format!("{}\n", heading(result));
        if let Some(r) = &result.verdict.rejected_at {
            out += &(finding(r, &result.topics) + &details(r, "the last good state:", &result.topics));
        }
        for r in &result.violations {
            out += &finding(r, &result.topics);
            if result.shown_violations().any(|shown| shown == r) {
                let state = if is_of_rule(r) { "the state before it:" } else { "the state after it:" };
                out += &details(r, state, &result.topics);
            }
        }
        if !result.holds() {
            out.push('\n');
        }
    }
    if results.iter().all(|result| result.verdict.accepted) {
        let coverage = coverage(results);
        let (seen, missing) = (coverage.actions.len(), coverage.missing_actions());
        out += &format!("{seen} of {} actions of the model occurred", seen + missing.len());
        out += &if missing.is_empty() { ".\n".into() } else { format!("; these did not: {}.\n", missing.join(", ")) };
    }
    out
}
