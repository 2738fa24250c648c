//! `bellwether guarantees`: shows which guarantees hold in which configuration, and writes or checks that table's page.
//! If the user gives their own settings, [`own`] shows the answers for those settings instead.

mod args;
mod examples;
mod own;
mod pages;
mod sentences;
mod survival;

use std::path::PathBuf;
use std::process::ExitCode;
use std::time::{Duration, Instant};

use anyhow::Context as _;
use bellwether_check::{Format, bytes, progress_bar};
use bellwether_model::guarantees::{self, ConsumerSetting, Limits, Report, Setting, shares};
use bellwether_model::{groups, replication, transactions};
use clap::builder::PossibleValuesParser;

use self::args::OwnArgs;
use crate::report::{counted, print};

/// Say whether your settings can lose, repeat or reorder a record, or derive the table for all configurations.
///
/// With any option under "Your own settings", the command answers for your settings. Each answer comes with the
/// smallest change that helps; --verbose adds an example or the bounds that were explored. Missing settings have
/// Kafka's defaults. To check a whole repository, use `bellwether lint`.
///
/// Without such an option, the command derives the table, which takes minutes. The rows for replication combine acks,
/// min.insync.replicas, the kind of election, idempotence, and crashes that lose unflushed data. The rows for consumer
/// groups differ in when members commit. The rows for transactions combine the protocol version, who commits the
/// offsets, and the isolation level. Each row explores the full protocol: "may" comes with a shortest example, and
/// "never" with the bounds that were explored completely.
///
/// Exit codes: 0 everything is answered; 1 a required guarantee does not hold, the table allows what Kafka's
/// documentation rules out, or the page is stale; 2 wrong usage; 3 stopped before everything was decided.
#[derive(clap::Args, Debug)]
#[command(after_help = "Examples:
  bellwether guarantees --config server.properties --producer producer.properties --require no-loss
  bellwether guarantees --bootstrap localhost:9092 --client librdkafka --as kafka-4.4
  bellwether guarantees
  bellwether guarantees groups
  bellwether guarantees transactions
  bellwether guarantees --example R13
  bellwether guarantees --check specs/guarantees.md")]
pub struct Args {
    /// Use only these models: replication for producers and readers of a partition, groups for consumer groups,
    /// transactions for exactly once, shares for share groups
    #[arg(value_name = "MODEL", value_parser = PossibleValuesParser::new([replication::NAME, groups::NAME, transactions::NAME, shares::NAME]), conflicts_with_all = ["write", "check"])]
    models: Vec<String>,
    /// Print these examples from the tables of `bellwether spec guarantees.md`, such as R13
    #[arg(long, value_name = "NAME,…", value_delimiter = ',', value_parser = examples::name)]
    #[arg(conflicts_with_all = ["models", "write", "check", "own"])]
    example: Vec<String>,
    /// Write the tables and their examples to this file. If the file links to witnesses.md, the bounds go there, and
    /// the examples are left out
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
    own: OwnArgs,
}

/// Answers for the user's settings, or derives the table and prints it.
pub fn run(args: Args) -> anyhow::Result<ExitCode> {
    let limits = Limits {
        threads: args.threads.or(std::thread::available_parallelism().ok()).map_or(1, usize::from),
        max_memory: args.max_memory.unwrap_or(u64::MAX),
        max_time: args.max_seconds.map_or(Duration::MAX, Duration::from_secs),
    };
    if args.own != OwnArgs::default() {
        return own::run(&args.own, limits, args.format);
    }
    if !args.example.is_empty() {
        return examples::run(&args.example, &limits, args.format);
    }
    // Read the page first: a missing file should fail at once, not after minutes of work.
    let known = match &args.check {
        Some(path) => Some(std::fs::read_to_string(path).with_context(|| path.display().to_string())?),
        None => None,
    };
    let start = Instant::now();
    let asked = |model: &str| args.models.is_empty() || args.models.iter().any(|m| m == model);
    let settings = if asked(replication::NAME) { Setting::all() } else { Vec::new() };
    let consumers = if asked(groups::NAME) { ConsumerSetting::all() } else { Vec::new() };
    let bar = progress_bar(args.format == Format::Human);
    crate::report::announce(&bar, args.format, "Deriving the tables of guarantees from the models.");
    let on_row = |nth: usize, s: &Setting| {
        bar.set_prefix(format!("row {} of {}: {s}", nth + 1, settings.len()));
    };
    let tick = |depth: u32, states: u64, _: u64| {
        bar.set_message(format!("{}: {states} states, depth {depth}", bar.prefix()));
        bar.tick();
    };
    let table = guarantees::derive(&settings, &limits, &on_row, Some(&tick));
    bar.set_prefix("consumers");
    let table = table.with_consumers(guarantees::derive_consumers(&consumers, &limits, Some(&tick)));
    bar.set_prefix("transactions");
    let rows = asked(transactions::NAME).then(|| guarantees::transactions::derive(&limits, Some(&tick)));
    bar.set_prefix("share groups");
    let of_shares = asked(shares::NAME).then(|| shares::derive(&limits, Some(&tick)));
    let report = Report::new(table, rows.unwrap_or_default(), of_shares.unwrap_or_default());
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

/// The result, the rows that contradict Kafka's documentation, and then the tables.
fn human(report: &Report, elapsed: Duration) -> String {
    let (rows, violations) = (counted(report.row_count(), "configuration"), report.violations());
    let result = match violations.len() {
        0 if report.complete() => {
            format!("{rows}: Bellwether's protocol keeps Kafka's documented guarantees within the explored bounds")
        }
        0 => format!("INCOMPLETE: a search was stopped, so the entries marked ? in these {rows} are undecided"),
        _ => format!("VIOLATED: a guarantee that Kafka documents does not hold in these {rows}"),
    };
    let kafka =
        if report.kafka_differs() { "; in the model of Apache Kafka 4.4, some guarantees do not hold" } else { "" };
    let violations: String = violations.iter().map(|violation| format!("\n{violation}")).collect();
    format!(
        "{result}{kafka} ({:.1} s).\n{violations}\n{}",
        elapsed.as_secs_f64(),
        report.lines().trim_start_matches('\n')
    )
}
