//! `cargo xtask bench`: compares our broker with Apache Kafka, kfake and librdkafka's mock cluster, all under one load
//! generator.
//!
//! Within a repetition, each figure is measured on one system after another, so that other load on the machine affects
//! all of them. All but Apache Kafka are restarted for each figure. That is started once for each cluster
//! size, warmed up, and gets a new topic each time.
//!
//! With `--baseline` it compares two of our binaries instead.

mod baseline;
mod connection;
mod coordinator;
mod data;
mod frames;
mod judgement;
mod kafka;
mod load;
mod machine;
mod offsets;
mod plan;
mod process;
mod report;
mod scenario;
mod shares;
mod summary;
mod system;
mod tls;
mod topic;
mod transactions;
mod whole_test;

use std::path::{Path, PathBuf};
use std::process::ExitCode;

use anyhow::{Context as _, ensure};
use clap::Parser;

use crate::baseline::Comparison;
use crate::plan::{Group, Plan};
use crate::report::Part;
use crate::system::Places;

/// Measures our broker, Apache Kafka, kfake and librdkafka's mock cluster side by side, and prints tables in Markdown.
#[derive(Parser)]
#[command(
    max_term_width = 120,
    after_help = "Example: cargo xtask bench --quick --only produce --nodes 3 --without mock"
)]
struct Args {
    /// Run fewer and shorter scenarios: takes a few minutes.
    #[arg(long)]
    quick: bool,
    /// Measure only these figures.
    #[arg(long, value_delimiter = ',', value_enum)]
    only: Vec<Group>,
    /// Measure only clusters of this many nodes.
    #[arg(long, value_delimiter = ',', value_name = "N", default_values_t = [1, 3])]
    nodes: Vec<usize>,
    /// Leave systems out: memory, control, verify, recent, files, embedded, kafka, mock, kfake.
    #[arg(long, value_delimiter = ',', value_name = "SYSTEM")]
    without: Vec<String>,
    /// How often to measure each figure. [default: 3 with --quick, else 5; with --baseline 5 and 10, each of four runs]
    #[arg(long, value_name = "N")]
    repetitions: Option<usize>,
    /// Compare only with this binary, for instance an older release. Takes 10 minutes, or 3 with --quick. Exit code 0:
    /// nothing is slower; 1: something is; 2: it could not be measured.
    #[arg(long, value_name = "FILE", conflicts_with_all = ["without", "out"])]
    baseline: Option<PathBuf>,
    /// Also rewrite the summary in this page, with its chart in the folder `images` and every measured value in the
    /// folder `data`. Transactions, shares, clients, single and TLS are stored apart from the rest, and can be measured
    /// alone.
    #[arg(long, value_name = "FILE")]
    out: Option<PathBuf>,
    /// Use TLS between all clients and brokers. Leaves out control, verify, mock, kfake, the whole tests and single
    /// records.
    #[arg(long, conflicts_with_all = ["baseline"])]
    tls: bool,
    /// Measure nothing: only rewrite the summary and the chart of --out from its data file.
    #[arg(long, requires = "out")]
    redraw: bool,
    /// The binary to measure. [default: target/release/bellwether]
    #[arg(long, value_name = "FILE")]
    bellwether: Option<PathBuf>,
}

fn main() -> anyhow::Result<ExitCode> {
    let args = Args::parse();
    if let Some(out) = args.out.as_ref().filter(|_| args.redraw) {
        let file = summary::data_file(out);
        let data = std::fs::read_to_string(&file).with_context(|| file.display().to_string())?;
        return summary::write(out, &data).map(|()| ExitCode::SUCCESS);
    }
    let Some(old) = &args.baseline else { return measure(&args).map(|()| ExitCode::SUCCESS) };
    Ok(match compare(&args, old) {
        Ok(true) => ExitCode::SUCCESS,
        Ok(false) => ExitCode::from(1),
        Err(why) => {
            eprintln!("Error: {why:#}");
            ExitCode::from(2)
        }
    })
}

/// The paths for a run with these arguments.
fn places(args: &Args) -> anyhow::Result<Places> {
    let sources = Path::new(env!("CARGO_MANIFEST_DIR")).to_path_buf();
    // CARGO_TARGET_DIR may be elsewhere, but this program is in it.
    let own = std::env::current_exe()?;
    let build = own.parent().context("no target directory")?;
    let target = build.parent().context("no target directory")?;
    let places = Places {
        bellwether: args.bellwether.clone().unwrap_or_else(|| build.join("bellwether")),
        target: target.join("bench"),
        kafka: target.join("kafka"),
        python: target.join("bench-venv").join("bin").join("python"),
        sources,
    };
    std::fs::create_dir_all(&places.target)?;
    ensure!(places.bellwether.exists(), "{} does not exist", places.bellwether.display());
    Ok(places)
}

/// Compares our binary with an old one. True if nothing is slower.
fn compare(args: &Args, old: &Path) -> anyhow::Result<bool> {
    ensure!(!args.only.contains(&Group::Shares), "--baseline does not compare share groups");
    ensure!(!args.only.iter().any(|group| group.is_whole_test()), "--baseline does not compare whole tests");
    let new = places(args)?;
    let old = old.canonicalize().with_context(|| old.display().to_string())?;
    ensure!(
        args.bellwether.is_some() || old != new.bellwether.canonicalize()?,
        "{} has just been built: keep the old binary in another file",
        old.display()
    );
    // Fewer rounds would report false differences.
    let rounds = args.repetitions.unwrap_or(if args.quick { 5 } else { 10 }).max(3);
    let (quick, only, nodes) = (args.quick, &args.only[..], &args.nodes[..]);
    Comparison { old: &Places { bellwether: old, ..new.clone() }, new: &new, quick, rounds, only, nodes }.run()
}

/// Measures all systems, and prints the tables.
fn measure(args: &Args) -> anyhow::Result<()> {
    let places = places(args)?;
    let mut without = args.without.clone();
    if args.tls {
        ensure!(!args.only.iter().any(|group| group.is_whole_test()), "whole tests are not measured over TLS");
        ensure!(!args.only.contains(&Group::Single), "single records are not measured over TLS");
        tls::enable(&places.target.join("certificates"))?;
        without.extend(["control", "verify", "mock", "kfake"].map(String::from));
    }
    let plan = Plan::new(args.quick, args.repetitions, &args.only, &args.nodes, &without)?;
    machine::prepare(&places, &plan)?;
    // Read the revision before writing any file, which would count as an uncommitted change.
    let revision = machine::revision(places.root()?);
    for part in [Part::General, Part::Transactions, Part::Shares, Part::Clients, Part::Single] {
        let began = std::time::Instant::now();
        let report = plan.run(part, &places)?;
        let tables = report.markdown();
        if tables.is_empty() {
            continue;
        }
        let conditions = machine::describe(&revision, &places, &plan, began.elapsed());
        println!("{conditions}{tables}");
        if let Some(out) = &args.out {
            let name = format!("{}{}", part.name(), if args.tls { " over TLS" } else { "" });
            let before = summary::read_if_there(&summary::data_file(out))?;
            summary::write(out, &data::replace(&before, &name, &conditions, &report))?;
        }
    }
    Ok(())
}
