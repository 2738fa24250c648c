//! `bellwether guarantees`: derives which promises hold in which configuration, and writes or checks the page about it.
//! With a user's own settings, [`own`] answers for these instead.

mod answers;
mod clients;
mod cluster;
mod own;
mod pages;
mod question;
mod server;
mod spring;
mod words;

use std::path::PathBuf;
use std::process::ExitCode;
use std::time::{Duration, Instant};

use anyhow::Context as _;
use bellwether_model::guarantees::{self, Limits, Question, Reading, Report, Setting, shares};
use bellwether_model::{groups, replication, transactions};
use clap::builder::PossibleValuesParser;

use crate::check::{Format, bytes, progress_bar};
use crate::report::print;

/// Say whether your settings can lose, repeat or reorder a record, or derive the table for all configurations.
///
/// With any option under "Your own settings", the answer is a few sentences about them, each with its example or its
/// bounds, and with the smallest change of settings that helps. Missing settings have Kafka's defaults.
///
/// Without one, the table is derived, which takes minutes. Its configurations combine acks, min.insync.replicas, the kind of election, idempotence, and crashes that lose
/// records; for consumer groups, when members commit; for transactions, the protocol version, who commits the offsets,
/// and the isolation level. Each row is an exploration of the full protocol: "may" comes with a shortest example,
/// "never" with the bounds that were explored completely.
///
/// Exit codes: 0 everything is answered; 1 a required promise does not hold, the table allows what Kafka's
/// documentation rules out, or the page is stale; 2 wrong usage; 3 stopped before everything was decided.
#[derive(clap::Args, Debug)]
#[command(after_help = "Examples:
  bellwether guarantees --config server.properties --producer producer.properties --require no-loss
  bellwether guarantees --bootstrap localhost:9092 --client librdkafka --as kafka-4.4
  bellwether guarantees
  bellwether guarantees groups
  bellwether guarantees transactions
  bellwether guarantees --check specs/guarantees.md")]
pub struct Args {
    /// Use only these models: replication for producers and readers of a partition, groups for consumer groups,
    /// transactions for exactly once, shares for share groups
    #[arg(value_name = "MODEL", value_parser = PossibleValuesParser::new([replication::NAME, groups::NAME, transactions::NAME, shares::NAME]), conflicts_with_all = ["write", "check"])]
    models: Vec<String>,
    /// Write the page with the tables to this file. If the file links to witnesses.md, the witnesses go there
    #[arg(long, value_name = "FILE", conflicts_with = "check")]
    write: Option<PathBuf>,
    /// Fail if this file, or the witnesses.md that it links to, differs from the generated page
    #[arg(long, value_name = "FILE")]
    check: Option<PathBuf>,
    /// Number of threads; at most 256 are used [default: one per processor]
    #[arg(long, value_name = "N")]
    threads: Option<std::num::NonZeroUsize>,
    /// Stop an exploration when its tables exceed this size (accepts the suffixes K, M and G)
    #[arg(long, value_name = "BYTES", value_parser = bytes)]
    max_memory: Option<u64>,
    /// Stop an exploration after this many seconds
    #[arg(long, value_name = "SECONDS")]
    max_seconds: Option<u64>,
    /// Output format
    #[arg(long, value_enum, default_value_t = Format::Human)]
    format: Format,
    #[command(flatten)]
    own: question::OwnArgs,
}

/// Answers for the user's settings, or derives the table and prints it.
pub fn run(args: Args) -> anyhow::Result<ExitCode> {
    let limits = Limits {
        threads: args.threads.or(std::thread::available_parallelism().ok()).map_or(1, usize::from),
        max_memory: args.max_memory.unwrap_or(u64::MAX),
        max_time: args.max_seconds.map_or(Duration::MAX, Duration::from_secs),
    };
    if args.own != question::OwnArgs::default() {
        return own::run(&args.own, limits, args.format);
    }
    // Read the page first: a missing file should fail at once, not after minutes of work.
    let known = match &args.check {
        Some(path) => Some(std::fs::read_to_string(path).with_context(|| path.display().to_string())?),
        None => None,
    };
    let start = Instant::now();
    let asked = |model: &str| args.models.is_empty() || args.models.iter().any(|m| m == model);
    let settings = if asked(replication::NAME) { Setting::all() } else { Vec::new() };
    let readings = if asked(groups::NAME) { Reading::all() } else { Vec::new() };
    let bar = progress_bar(args.format == Format::Human);
    let told = |nth: usize, s: &Setting| {
        let (acks, min) = (s.acks.name(), s.min_insync_replicas);
        let mut what =
            format!("acks={acks}, min.insync.replicas={min}, {}, {} lossy", s.election.words(), s.lossy_crashes);
        if s.idempotence {
            what.push_str(", idempotence");
        }
        bar.set_prefix(format!("row {} of {}: {what}", nth + 1, settings.len()));
    };
    let tick = |depth: u32, states: u64, _: u64| {
        bar.set_message(format!("{}: {states} states, depth {depth}", bar.prefix()));
        bar.tick();
    };
    let table = guarantees::derive(&settings, &limits, &told, Some(&tick));
    bar.set_prefix("consumers");
    let table = table.with_consumers(guarantees::derive_readings(&readings, &limits, Some(&tick)));
    bar.set_prefix("transactions");
    let rows = asked(transactions::NAME).then(|| guarantees::transactions::derive(&limits, Some(&tick)));
    bar.set_prefix("share groups");
    let of_shares = asked(shares::NAME).then(|| shares::derive(&limits, Some(&tick)));
    let report = Report::new(table, rows.unwrap_or_default()).with_shares(of_shares.unwrap_or_default());
    bar.finish_and_clear();

    let text = match args.format {
        Format::Human => human(&report, start.elapsed()),
        Format::Json => format!("{}\n", serde_json::to_string(&report)?),
    };
    print(&text)?;
    if !report.complete() {
        if args.write.is_some() || args.check.is_some() {
            eprintln!("the table is incomplete: the page was neither written nor checked");
        }
        return Ok(ExitCode::from(if report.broken() { 1 } else { 3 }));
    }
    if let Some(path) = &args.write {
        pages::write(path, &report.page())?;
    }
    let mut stale = false;
    if let Some((path, known)) = args.check.as_ref().zip(known) {
        for file in pages::stale(path, &known, &report.page()) {
            eprintln!("{} is stale; run: bellwether guarantees --write {}", file.display(), path.display());
            stale = true;
        }
    }
    Ok(if report.table.ok && !stale { ExitCode::SUCCESS } else { ExitCode::from(1) })
}

fn human(report: &Report, elapsed: Duration) -> String {
    let (table, mut out) = (&report.table, report.lines());
    for row in &table.rows {
        let promised = Question::ALL.into_iter().filter(|q| row.config.promised(*q));
        for witness in promised.filter_map(|q| row.witness.as_ref()?.of(q)) {
            out.push_str(&format!("\nBROKEN, though Kafka promises it: {:?}\n{}", row.config, witness.numbered()));
        }
    }
    let said = if report.broken() {
        "a promise of Kafka's documentation is broken"
    } else if report.complete() {
        "every row is decided"
    } else {
        "INCOMPLETE: entries marked ? are undecided"
    };
    for row in table.consumers.iter().filter(|r| r.broken()) {
        out.push_str(&format!("\nBROKEN, though Kafka promises it: {:?}\n", row.config));
        row.witness.values().for_each(|w| out.push_str(&w.numbered()));
    }
    for row in report.transactions.iter().filter(|r| r.broken()) {
        out.push_str(&format!("\nBROKEN, though Kafka promises it: {:?}\n", row.config));
    }
    for row in report.shares.iter().filter(|r| r.broken()) {
        out.push_str(&format!("\nBROKEN, though Kafka promises it: {}\n", row.fault));
    }
    let rows = table.rows.len() + table.consumers.len() + report.transactions.len() + report.shares.len();
    out.push_str(&format!("{rows} rows, {:.1} s: {said}\n", elapsed.as_secs_f64()));
    out
}
