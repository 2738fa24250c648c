//! `bellwether validate`: checks recorded traces against the model.

mod input;
pub(crate) mod page;

use std::path::PathBuf;
use std::process::ExitCode;

use bellwether_oracle::reader::read_runs;
use bellwether_oracle::{Coverage, RejectedAt, Verdict, judge};
use maud::html;
use serde_json::{Value, json};

use self::input::Topics;
use crate::check::Format;
use crate::report::{self, counted, print, save};

/// Check recorded traces: is each one a behaviour of the model?
///
/// Files with the same run id, one per process, are merged and checked as one trace.
///
/// Exit codes: 0 all traces are accepted; 1 a trace is rejected; 2 a file cannot be read.
#[derive(clap::Args, Debug)]
#[command(after_help = "Examples:
  bellwether validate node1.ndjson node2.ndjson node3.ndjson
  bellwether validate traces --html rejected.html")]
pub struct Args {
    /// Trace files, or directories with files that end in .ndjson
    #[arg(required = true, value_name = "TRACE")]
    traces: Vec<PathBuf>,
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
    let (mut verdicts, mut topics, mut sections) = (Vec::new(), Vec::new(), Vec::new());
    for run in runs {
        let (verdict, names) = (judge(&run), run.as_ref().map(Topics::of).unwrap_or_default());
        sections.extend(args.html.is_some().then(|| page::section(&verdict, run.as_ref().ok(), &names)));
        verdicts.push(verdict);
        topics.push(names);
    }
    print(&match args.format {
        Format::Human => human(&verdicts, &topics),
        Format::Json => format!("{}\n", report(&verdicts, &topics)),
    })?;
    if let Some(path) = &args.html {
        let body = html! {
            h1 { "bellwether validate" }
            p.verdict { (result(&verdicts, &topics)) }
            @for nth in rejected_first(&verdicts) { (sections[nth]) }
        };
        save(path, &report::page::page("bellwether validate", body))?;
    }
    Ok(if verdicts.iter().all(|v| v.accepted) { ExitCode::SUCCESS } else { ExitCode::from(1) })
}

/// The report as JSON, with one entry per file. A run is accepted or rejected as a whole; only the file with the
/// rejected line has `rejected_at`.
fn report(verdicts: &[Verdict], topics: &[Topics]) -> Value {
    let mut traces = Vec::new();
    for (verdict, topics) in verdicts.iter().zip(topics) {
        for (file, events) in &verdict.files {
            let rejected_at = verdict.rejected_at.as_ref().filter(|r| r.file == *file).map(|r| {
                json!({
                    "line": r.line, "event": r.event, "id": r.id, "why": r.why, "nearest": r.nearest,
                    "last_state": r.last_state, "last_events": r.exchange, "exchange": r.exchange,
                    "topic": r.partition.and_then(|tp| topics.name(tp.topic)),
                    "partition": r.partition.map(|tp| tp.partition),
                })
            });
            traces.push(json!({
                "file": file, "run": verdict.run, "events": events, "accepted": verdict.accepted,
                "rejected_at": rejected_at, "rejected_in": verdict.rejected_at.as_ref().map(|r| &r.file),
                "seconds": verdict.seconds,
            }));
        }
    }
    let coverage = coverage(verdicts);
    json!({
        "command": "validate",
        "ok": verdicts.iter().all(|v| v.accepted),
        "summary": result(verdicts, topics),
        "traces": traces,
        "coverage": {
            "actions": coverage.actions, "outcomes": coverage.outcomes,
            "missing": coverage.missing_actions(), "missing_outcomes": coverage.missing_outcomes(),
        },
    })
}

fn coverage(verdicts: &[Verdict]) -> Coverage {
    verdicts.iter().fold(Coverage::default(), |mut all, v| {
        all.add(&v.coverage);
        all
    })
}

/// The indices of the runs, with the rejected ones first.
fn rejected_first(verdicts: &[Verdict]) -> Vec<usize> {
    let mut order: Vec<usize> = (0..verdicts.len()).collect();
    order.sort_by_key(|nth| verdicts[*nth].accepted);
    order
}

/// The result in one sentence, with the reason for the first rejection.
fn result(verdicts: &[Verdict], topics: &[Topics]) -> String {
    let traces = counted(verdicts.len(), "trace");
    let mut rejections = verdicts.iter().zip(topics).filter_map(|(v, topics)| Some((v.rejected_at.as_ref()?, topics)));
    let Some((first, topics)) = rejections.next() else {
        let events = counted(verdicts.iter().map(Verdict::events).sum::<u64>(), "event");
        return format!("{traces} with {events} accepted: the model allows every event.");
    };
    let (place, why) = (format!("{}:{}", first.file.display(), first.line), topics.named(&reason(first)));
    match rejections.count() {
        0 if verdicts.len() == 1 => format!("The trace is REJECTED at {place}: {why}"),
        0 => format!("1 of {traces} REJECTED, at {place}: {why}"),
        more => format!("{} of {traces} REJECTED, the first at {place}: {why}", more + 1),
    }
}

fn heading(verdict: &Verdict) -> String {
    let files: Vec<String> = verdict.files.iter().map(|(f, _)| f.display().to_string()).collect();
    let word = if verdict.accepted { "accepted" } else { "REJECTED" };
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

fn human(verdicts: &[Verdict], topics: &[Topics]) -> String {
    let mut out = format!("{}\n\n", result(verdicts, topics));
    for (verdict, topics) in rejected_first(verdicts).into_iter().map(|nth| (&verdicts[nth], &topics[nth])) {
        out += &format!("{}\n", heading(verdict));
        let Some(r) = &verdict.rejected_at else { continue };
        let event = topics.named(if r.shown.is_empty() { &r.event } else { &r.shown });
        out += &format!("\n  {}:{}  {event}\n  {}\n", r.file.display(), r.line, topics.named(&reason(r)));
        if let Some(partition) = partition(r, topics) {
            out += &format!("  {partition}\n");
        }
        let mut list = |title: &str, lines: &mut dyn Iterator<Item = &str>| {
            let lines: Vec<String> = lines.map(|l| format!("    {}\n", topics.named(l))).collect();
            if !lines.is_empty() {
                out += &format!("\n  {title}\n{}", lines.concat());
            }
        };
        list("the model would have allowed:", &mut r.nearest.iter().map(String::as_str));
        list("the last good state:", &mut r.last_state.lines());
        list("the last events (line, node, event):", &mut r.exchange.iter().map(String::as_str));
        out.push('\n');
    }
    if verdicts.iter().all(|v| v.accepted) {
        let coverage = coverage(verdicts);
        let (seen, missing) = (coverage.actions.len(), coverage.missing_actions());
        out += &format!("{seen} of {} actions of the model occurred", seen + missing.len());
        out += &if missing.is_empty() { ".\n".into() } else { format!("; these did not: {}.\n", missing.join(", ")) };
    }
    out
}
