//! `bellwether lint`: points at the lines of a repository that can lose a record.

mod annotations;
mod bounds;
mod explain;
mod human;
mod summary;

use std::path::PathBuf;
use std::process::ExitCode;

use bellwether_lint::checks::{Check, Finding, Severity};
use bellwether_lint::claim::Guarantee;
use bellwether_lint::place::{Place, Unread};
use bellwether_lint::report::{self, Baseline, Group, Options, Report};
use bellwether_lint::version::Version;
use serde_json::{Value, json};

use crate::report::print;

/// Find Kafka's settings in a repository, and point at the lines that can lose a record.
///
/// The command reads the files of brokers, Compose, Kubernetes, Strimzi, Helm and Terraform, the output of Kafka's
/// tools, and the settings of clients and frameworks. It also reads dependency files, and producers in Go, JavaScript,
/// TypeScript, Python, Java and Kotlin. The model of Apache Kafka decides what each cluster, topic, channel and profile
/// allows if one crash loses unflushed data.
///
/// A possible loss of acknowledged records or committed offsets is an error. Duplicates, reordering, missed records, and
/// a loss that only an upgrade removes are warnings. The comment `bellwether: allow ID`, on a line or above it, accepts a
/// finding, and so does a baseline. Paths in .gitignore and .bellwetherignore are skipped. Tests, examples and vendored
/// code are left out unless you give their path.
///
/// Exit codes: 0 no error was found; 1 an error was found; 2 wrong usage; 3 a setting that matters could not be read,
/// or no cluster, topic or client was found.
#[derive(clap::Args, Debug)]
#[command(after_help = "Examples:
  bellwether lint
  bellwether lint deploy/ --kafka-version 3.9 --require no-duplicate,in-order
  bellwether lint --write-baseline bellwether-baseline.json
  bellwether lint --baseline bellwether-baseline.json
  bellwether lint --format sarif > bellwether.sarif
  helm template ./chart | bellwether lint -
  bellwether lint --explain min-insync-replicas")]
pub struct Args {
    /// Files and folders, or - for standard input [default: .]
    #[arg(value_name = "PATH")]
    paths: Vec<PathBuf>,
    /// The version of Kafka, from 3.0 to 4.4, where the files name none [default: 4.4]
    #[arg(long, value_name = "VERSION")]
    kafka_version: Option<Version>,
    /// Make the warnings that break these guarantees errors
    #[arg(long, value_enum, value_name = "GUARANTEE,…", value_delimiter = ',')]
    require: Vec<Guarantee>,
    /// Accept the findings and unread settings that this file lists
    #[arg(long, value_name = "FILE")]
    baseline: Option<PathBuf>,
    /// Accept all of today's findings and unread settings, and list them in this file. Overrides --baseline
    #[arg(long, value_name = "FILE", conflicts_with = "explain")]
    write_baseline: Option<PathBuf>,
    /// Explain a finding with its shortest example and the bounds. With a PATH, use the settings of its first such finding
    #[arg(long, value_enum, value_name = "ID", ignore_case = true)]
    explain: Option<Check>,
    /// Output format
    #[arg(long, value_enum, default_value_t = Format::Human)]
    format: Format,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, clap::ValueEnum)]
enum Format {
    Human,
    Json,
    /// SARIF 2.1.0, for code scanning
    Sarif,
    /// Commands with which GitHub Actions annotates a pull request
    Github,
}

/// Lints the paths, or explains a finding.
pub fn run(args: Args) -> anyhow::Result<ExitCode> {
    let options = Options { version: args.kafka_version, required: args.require };
    let baseline = args.baseline.filter(|_| args.write_baseline.is_none());
    let baseline = baseline.as_deref().map(Baseline::read).transpose()?;
    let lint = |paths: &[PathBuf]| {
        let mut report = report::lint(paths, &options)?;
        let written = args.write_baseline.as_deref().map(|path| Baseline::write(path, &report)).transpose()?;
        if let Some(baseline) = written.as_ref().or(baseline.as_ref()) {
            baseline.apply(&mut report, paths);
        }
        anyhow::Ok(report)
    };
    if let Some(check) = args.explain {
        anyhow::ensure!(matches!(args.format, Format::Human | Format::Json), "--explain prints only text or JSON");
        let report = (!args.paths.is_empty()).then(|| lint(&args.paths)).transpose()?;
        let finding = report.iter().flat_map(|report| &report.findings).find(|finding| finding.check == check);
        return print(&explain::explain(check, finding, args.format == Format::Json)?).map(|()| ExitCode::SUCCESS);
    }
    let paths = if args.paths.is_empty() { vec![PathBuf::from(".")] } else { args.paths };
    let report = lint(&paths)?;
    let code = match (report.count(Severity::Error), report.is_incomplete()) {
        (0, false) => 0,
        (0, true) => 3,
        _ => 1,
    };
    print(&match args.format {
        Format::Human => human::text(&report),
        Format::Json => format!("{}\n", as_json(&report, code == 0)),
        Format::Sarif => format!("{:#}\n", annotations::sarif(&report)),
        Format::Github => annotations::github(&report),
    })?;
    Ok(ExitCode::from(code))
}

fn as_json(report: &Report, ok: bool) -> Value {
    let places =
        |all: &[&Place]| all.iter().map(|one| json!({"file": &*one.file, "line": one.line})).collect::<Value>();
    let finding = |group: &Group<'_, Finding>| {
        let Finding { check, severity, place, fix, .. } = group.first;
        json!({
            "id": check.id(), "severity": severity.name(), "file": &*place.file, "line": place.line,
            "places": places(&group.places), "message": group.message, "fix": fix,
        })
    };
    let unread = |group: &Group<'_, Unread>| {
        let Unread { place, why } = group.first;
        json!({"file": &*place.file, "line": place.line, "places": places(&group.places), "why": why})
    };
    let Report { read, left_out, .. } = report;
    json!({
        "command": "lint", "ok": ok, "summary": summary::summary(report),
        "findings": report.grouped_findings().iter().map(finding).collect::<Value>(),
        "unread": report.grouped_unread().iter().map(unread).collect::<Value>(),
        "allowed": report.allowed,
        "baseline": report.baseline.map(|baseline| json!({"accepted": baseline.accepted, "stale": baseline.stale})),
        "left_out": {"files": left_out.files, "findings": left_out.findings, "unread": left_out.unread},
        "read": {
            "files": read.files.iter().map(|file| &**file).collect::<Value>(),
            "clusters": read.clusters, "topics": read.topics, "consumers": read.consumers,
            "producers": read.producers + read.unread_producers,
            "unread_producers": read.unread_producers, "single_brokers": read.single_brokers,
            "single_broker_topics": read.single_broker_topics,
            "kafka_versions": read.versions.iter().map(Version::to_string).collect::<Value>(),
        },
    })
}
