//! `bellwether validate`: checks recorded traces against the model.

mod input;
mod loss;
pub(crate) mod page;
mod waived;

use std::collections::BTreeSet;
use std::path::PathBuf;
use std::process::ExitCode;

use bellwether_check::{As, Format};
use bellwether_model::counterexample::Step;
use bellwether_oracle::reader::RunEvents;
use bellwether_oracle::{Coverage, RejectedAt, Rules, Unchecked, Verdict};
use bellwether_trace::{Invariant, Rule};
use maud::html;
use serde_json::{Value, json};

use self::input::Topics;
use self::loss::Loss;
use self::waived::Judging;
use crate::report::{self, counted, print, save};

/// Check recorded traces: is each one a behaviour of the model?
///
/// Files with the same run id, one per process, are merged and checked as one trace. If a check had to be skipped, the
/// first line names it after NOT CHECKED.
///
/// With --as kafka-4.4, the model lacks the rules that Apache Kafka lacks, so its steps can break an invariant. Such a
/// trace is accepted, and the invariant is reported. A trace does not show what clients have seen, so for a missing rule
/// that protects them, the step that breaks the rule is reported. If an acknowledged record is lost, the report opens
/// with that record and the steps that lost it.
///
/// --without does the same for a rule that your own broker breaks on purpose.
///
/// Exit codes: 0 all traces are accepted; 1 a trace is rejected, or breaks an invariant or such a rule; 2 a file cannot be
/// read, or is no trace; 3 nothing is wrong in what was checked, but a check was skipped.
#[derive(clap::Args, Debug)]
#[command(after_help = "Examples:
  bellwether validate node1.ndjson node2.ndjson node3.ndjson
  bellwether validate traces --html rejected.html
  bellwether validate mine.ndjson --without leader.forgets-followers
  bellwether validate --as kafka-4.4 specs/findings/traces/removed-replica")]
pub struct Args {
    /// Trace files, or directories with files that end in .ndjson
    #[arg(required = true, value_name = "TRACE")]
    traces: Vec<PathBuf>,
    /// Which protocol's model judges the traces
    #[arg(long = "as", value_enum, default_value_t = As::Design)]
    protocol: As,
    /// Go on past the steps that break this rule, and check the invariants instead. May be repeated
    #[arg(long, value_name = "RULE")]
    without: Vec<Rule>,
    /// Also write the results as a page, with a sequence diagram and each node's state before a rejection
    #[arg(long, value_name = "FILE")]
    html: Option<PathBuf>,
    /// For a lost record, also print each violation, the model's state and the last events
    #[arg(short, long)]
    verbose: bool,
    /// Output format
    #[arg(long, value_enum, default_value_t = Format::Human)]
    format: Format,
}

/// Validates the traces and prints the results.
pub fn run(args: Args) -> anyhow::Result<ExitCode> {
    let judging = Judging::new(args.protocol.into(), args.without).map_err(anyhow::Error::msg)?;
    let runs = input::runs(&args.traces)?;
    let (mut results, mut sections) = (Vec::new(), Vec::new());
    let is_alone = runs.len() == 1;
    for run in runs {
        let events = run.as_ref().ok().map(|run| run as &dyn RunEvents);
        let rules = judging.rules_for(events);
        let result = RunResult::new(judging.verdict(&run, rules), events, rules);
        sections.extend(args.html.is_some().then(|| page::section(&result, events, rules, is_alone)));
        if let Ok(run) = run {
            run.check_reads().map_err(input::without_cause)?;
        }
        results.push(result);
    }
    print(&match args.format {
        Format::Human => judging.opening() + &human(&results, args.verbose),
        Format::Json => format!("{}\n", report(&results, &judging)),
    })?;
    if let Some(path) = &args.html {
        let body = html! {
            h1 { "bellwether validate" }
            @if let Some(loss) = opening_loss(&results) {
                p.verdict.wrong { (judging.opening()) (loss) }
                p { (summary(&results)) }
            } @else {
                p.verdict { (judging.opening()) (summary(&results)) }
            }
            @for nth in worst_first(&results) { (sections[nth]) }
        };
        save(path, &report::page::page("bellwether validate", body))?;
    }
    Ok(ExitCode::from(exit_code(&results)))
}

/// A violation outranks a skipped check.
fn exit_code(results: &[RunResult]) -> u8 {
    match (results.iter().all(RunResult::holds), is_complete(results)) {
        (false, _) => 1,
        (true, false) => 3,
        (true, true) => 0,
    }
}

fn is_complete(results: &[RunResult]) -> bool {
    results.iter().all(|result| result.verdict.coverage.unchecked.is_empty())
}

/// The result for one run, and the names of its topics.
struct RunResult {
    verdict: Verdict,
    topics: Topics,
    loss: Option<Loss>,
}

impl RunResult {
    fn new(verdict: Verdict, run: Option<&dyn RunEvents>, rules: Rules) -> RunResult {
        let topics = run.map(Topics::of).unwrap_or_default();
        let mut result = RunResult { verdict, topics, loss: None };
        // The events after a rejection are unchecked, so they are no evidence of a loss.
        if let Some(run) = run.filter(|_| result.verdict.accepted && rules != Rules::ALL) {
            result.loss = Loss::first(run, result.violated_durability().and_then(|at| at.partition));
        }
        result
    }

    fn violated_durability(&self) -> Option<&RejectedAt> {
        self.verdict.violations.iter().find(|at| at.id.as_deref() == Some(Invariant::AckedAllIsDurable.id()))
    }

    /// Says that an acknowledged record is lost, if one is.
    fn lost(&self) -> Option<String> {
        Some(self.topics.named(&match (&self.loss, self.violated_durability()) {
            (Some(loss), Some(_)) => loss.describe(),
            (Some(loss), None) => format!(
                "{} This is not a violation: the model does not guarantee {} after the faults in this trace.",
                loss.describe(),
                Invariant::AckedAllIsDurable
            ),
            (None, violation) => format!(
                "An acknowledged record is lost: the leader of partition {} lacks a record that was acknowledged with \
                 acks=all.",
                violation?.partition?
            ),
        }))
    }

    /// The steps of the lost record, unless the loss is allowed and the run has violations to show instead.
    fn story(&self) -> Option<&[Step]> {
        let loss = self.loss.as_ref().filter(|_| self.holds() || self.violated_durability().is_some())?;
        Some(&loss.steps)
    }

    /// The first lost record, then the other violations in their order.
    fn worst_violations_first(&self) -> impl Iterator<Item = &RejectedAt> {
        let loss = self.violated_durability();
        loss.into_iter().chain(self.verdict.violations.iter().filter(move |at| Some(*at) != loss))
    }

    fn holds(&self) -> bool {
        self.verdict.accepted && self.verdict.violations.is_empty()
    }

    /// The violations that are shown with their events: the first lost record, and the earliest violation.
    fn shown_violations(&self) -> impl Iterator<Item = &RejectedAt> {
        let loss = self.violated_durability();
        loss.into_iter().chain(self.verdict.violations.first().filter(|first| Some(*first) != loss))
    }
}

/// Whether a violation is that of a rule, and not of an invariant.
fn is_of_rule(violation: &RejectedAt) -> bool {
    violation.id.as_deref().is_some_and(|id| id.parse::<Rule>().is_ok())
}

/// The report as JSON, with one entry per file. A run is accepted or rejected as a whole; only the file with the
/// rejected line has `rejected_at`, and a violation is listed with the file of its line.
fn report(results: &[RunResult], judging: &Judging) -> Value {
    let mut traces = Vec::new();
    for RunResult { verdict, topics, .. } in results {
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
            let violations: Vec<Value> = verdict.violations.iter().filter(|r| r.file == *file).map(place).collect();
            traces.push(json!({
                "file": file, "run": verdict.run, "events": events, "accepted": verdict.accepted,
                "rejected_at": rejected_at, "rejected_in": verdict.rejected_at.as_ref().map(|r| &r.file),
                "violations": violations, "unchecked": verdict.coverage.unchecked, "seconds": verdict.seconds,
            }));
        }
    }
    let coverage = coverage(results);
    json!({
        "command": "validate",
        "ok": exit_code(results) == 0,
        "complete": is_complete(results),
        "as": judging.protocol,
        "without": judging.changes.without,
        "summary": judging.opening() + &summary(results),
        "lost": Vec::from_iter(results.iter().filter_map(RunResult::lost)),
        "unchecked": coverage.unchecked,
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

/// The indices of the runs: those that violate durability, the rejected ones, those with another violation, the rest.
fn worst_first(results: &[RunResult]) -> Vec<usize> {
    let mut order: Vec<usize> = (0..results.len()).collect();
    order.sort_by_key(|nth| {
        let result = &results[*nth];
        (result.violated_durability().is_none(), result.verdict.accepted, result.holds(), result.loss.is_none())
    });
    order
}

/// The lost record of the worst run, with which a report opens.
fn opening_loss(results: &[RunResult]) -> Option<String> {
    let lost = results[*worst_first(results).first()?].lost()?;
    Some(format!("{}{lost}{}", incomplete(results), unchecked(results)))
}

/// The first word of a report that has only skipped checks to show.
fn incomplete(results: &[RunResult]) -> &'static str {
    if exit_code(results) == 3 { "INCOMPLETE: " } else { "" }
}

/// A further sentence, if checks were skipped in a run that is accepted.
fn unchecked(results: &[RunResult]) -> String {
    let accepted = results.iter().map(|result| &result.verdict).filter(|verdict| verdict.accepted);
    Unchecked::remark(&accepted.flat_map(|verdict| &verdict.coverage.unchecked).copied().collect())
}

/// The result in a sentence or two, with the reason for the first rejection.
fn summary(results: &[RunResult]) -> String {
    let traces = counted(results.len(), "trace");
    let mut rejections = results.iter().filter_map(|r| Some((r.verdict.rejected_at.as_ref()?, &r.topics)));
    let Some((first, topics)) = rejections.next() else {
        let events = counted(results.iter().map(|r| r.verdict.events()).sum::<u64>(), "event");
        let (broken, unchecked) = (broken(results), unchecked(results));
        let allowed = if unchecked.is_empty() { "every event" } else { "all that was checked" };
        let incomplete = incomplete(results);
        return format!("{incomplete}{traces} with {events} accepted: the model allows {allowed}.{broken}{unchecked}");
    };
    let (place, why) = (format!("{}:{}", first.file.display(), first.line), topics.named(&reason(first)));
    let rejected = match rejections.count() {
        0 if results.len() == 1 => format!("The trace is REJECTED at {place}: {why}"),
        0 => format!("1 of {traces} REJECTED, at {place}: {why}"),
        more => format!("{} of {traces} REJECTED, the first at {place}: {why}", more + 1),
    };
    rejected + &broken(results) + &unchecked(results)
}

/// Further sentences, if accepted events have broken invariants or rules.
fn broken(results: &[RunResult]) -> String {
    let sentence = |of_rules: bool, noun: &str, remark: &str| {
        let violations = results.iter().flat_map(|r| &r.verdict.violations).filter(|at| is_of_rule(at) == of_rules);
        let ids: BTreeSet<&str> = violations.filter_map(|at| at.id.as_deref()).collect();
        if ids.is_empty() {
            return String::new();
        }
        let count = counted(ids.len(), noun);
        format!(" Steps that the model allows have BROKEN {count}{remark}: {}.", Vec::from_iter(ids).join(", "))
    };
    sentence(false, "invariant", "") + &sentence(true, "rule", " that Kafka lacks, which may harm clients")
}

fn heading(RunResult { verdict, .. }: &RunResult) -> String {
    let word = match (verdict.accepted, verdict.violations.is_empty()) {
        (false, _) => "REJECTED",
        (true, false) if verdict.violations.iter().all(is_of_rule) => "accepted, with BROKEN rules",
        (true, false) => "accepted, with BROKEN invariants",
        (true, true) if !verdict.coverage.unchecked.is_empty() => "accepted, with parts NOT CHECKED",
        (true, true) => "accepted",
    };
    format!("{word}  {}: {} events, {:.2} s", files(verdict), verdict.events(), verdict.seconds)
}

/// Names a run's files. Of more than three, it names only the first.
fn files(verdict: &Verdict) -> String {
    let files: Vec<String> = verdict.files.iter().map(|(f, _)| f.display().to_string()).collect();
    match &files[..] {
        [first, others @ ..] if others.len() > 2 => format!("{first} + {} more files", others.len()),
        _ => files.join(" + "),
    }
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

fn human(results: &[RunResult], verbose: bool) -> String {
    let mut out = opening_loss(results).map(|loss| loss + "\n\n").unwrap_or_default();
    out += &format!("{}\n\n", summary(results));
    for result in worst_first(results).into_iter().map(|nth| &results[nth]) {
        out += &format!("{}\n", heading(result));
        if let Some(r) = &result.verdict.rejected_at {
            out += &(finding(r, &result.topics) + &details(r, "the last good state:", &result.topics));
        }
        if let Some(lost) = result.lost().filter(|_| results.len() > 1) {
            out += &format!("\n  {lost}\n");
        }
        if let Some(steps) = result.story() {
            out += "\n  the steps that led to the loss:\n";
            out.extend(steps.iter().zip(1..).map(|(step, nth)| format!("  {nth:>4}. {}\n", step.text)));
            if let Some(r) = result.violated_durability().filter(|_| !verbose) {
                out += &finding(r, &result.topics);
                out += "\n  With --verbose: each violation, the model's state and the last events.\n\n";
                continue;
            }
        }
        for r in result.worst_violations_first() {
            out += &finding(r, &result.topics);
            if result.shown_violations().any(|shown| shown == r) {
                let state = if is_of_rule(r) { "the state before it:" } else { "the state after it:" };
                out += &details(r, state, &result.topics);
            }
        }
        if !result.holds() || result.loss.is_some() {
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
