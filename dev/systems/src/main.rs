//! `cargo xtask systems`: runs `conform --bootstrap` on real systems, and writes the table of their results.

mod nodes;
mod page;
mod system;

use std::path::{Path, PathBuf};
use std::process::{Command, ExitCode, Stdio};

use anyhow::{Context as _, ensure};
use bellwether_client::{Client, ClientConfig};
use clap::Parser;
use serde_json::Value;

use system::{Running, SYSTEMS, System};

/// Run the conformance suite on each system, with its defaults. Nodes that have a process of their own are killed
/// and paused.
///
/// Exit codes: 0 Apache Kafka and our broker fail exactly the checks that they are known to fail, apart from
/// known races; 1 their results differ from that; 2 a system could not be run.
#[derive(Parser)]
#[command(max_term_width = 120, after_help = "Example: cargo xtask systems --out docs/systems.md")]
struct Args {
    /// Run only these systems, such as kafka-4.1.2, bellwether, kfake or mock
    systems: Vec<String>,
    /// Write the table to this file
    #[arg(long, value_name = "FILE")]
    out: Option<PathBuf>,
    /// The binary that runs the suite and our broker [default: the `bellwether` beside this program]
    #[arg(long, value_name = "FILE")]
    binary: Option<PathBuf>,
    /// Keep each run's report in this directory, as JSON and as a page
    #[arg(long, value_name = "DIR")]
    reports: Option<PathBuf>,
    /// The number of nodes of Apache Kafka and of our broker
    #[arg(long, value_name = "N", default_value_t = 3, value_parser = clap::value_parser!(i32).range(1..=3))]
    nodes: i32,
    /// Run the suite this many times on each cluster
    #[arg(long, value_name = "N", default_value_t = 1, conflicts_with = "out")]
    runs: u32,
    /// Give the suite no commands for nodes, so that it runs with its default options
    #[arg(long, conflicts_with = "out")]
    no_kills: bool,
}

fn main() -> ExitCode {
    match run(&Args::parse()) {
        Ok(as_known) => ExitCode::from(u8::from(!as_known)),
        Err(error) => {
            eprintln!("error: {error:#}");
            ExitCode::from(2)
        }
    }
}

fn run(args: &Args) -> anyhow::Result<bool> {
    let names: Vec<&str> = SYSTEMS.iter().map(|system| system.name).collect();
    for name in &args.systems {
        ensure!(names.contains(&name.as_str()), "there is no system '{name}', only {}", names.join(", "));
    }
    let own = std::env::current_exe()?;
    let built = own.parent().context("no target directory")?;
    let target = built.parent().context("no target directory")?;
    // The nodes start in another directory.
    let program = args.binary.as_ref().map_or(Ok(built.join("bellwether")), std::path::absolute)?;
    ensure!(program.is_file(), "there is no binary {}", program.display());
    let (mut results, mut as_known) = (Vec::new(), true);
    for system in
        SYSTEMS.iter().filter(|system| args.systems.is_empty() || args.systems.iter().any(|name| name == system.name))
    {
        let running =
            system.start(&program, target, args.nodes).with_context(|| format!("cannot start {}", system.name))?;
        wait_for_brokers(&running).with_context(|| format!("{} does not become ready", system.name))?;
        for number in 1..=args.runs {
            let report = conform(args, &program, &running, &format!("{}-{number}", system.name))?;
            as_known &= is_as_known(system, &running, &report)?;
            results.push((system, report));
        }
    }
    if let Some(path) = &args.out {
        std::fs::write(path, page::page(&results)).with_context(|| format!("cannot write {}", path.display()))?;
    }
    Ok(as_known)
}

/// A broker listens before the other brokers know of it, and the suite checks only the brokers in the metadata.
fn wait_for_brokers(running: &Running) -> anyhow::Result<()> {
    let addresses = running.bootstrap();
    tokio::runtime::Runtime::new()?.block_on(async {
        let client = Client::connect(&addresses, ClientConfig::default()).await?;
        Ok(client.wait_until_all_list(addresses.len()).await?)
    })
}

fn conform(args: &Args, program: &Path, running: &Running, name: &str) -> anyhow::Result<Value> {
    let mut command = Command::new(program);
    command
        .args(["conform", "--format", "json", "--bootstrap", &running.bootstrap().join(",")])
        .stderr(Stdio::inherit());
    if !args.no_kills {
        command.args(running.commands());
    }
    if let Some(dir) = &args.reports {
        std::fs::create_dir_all(dir)?;
        command.arg("--html").arg(dir.join(format!("{name}.html")));
    }
    let output = command.output().with_context(|| program.display().to_string())?;
    if let Some(dir) = &args.reports {
        std::fs::write(dir.join(format!("{name}.json")), &output.stdout)?;
    }
    let report: Value =
        serde_json::from_slice(&output.stdout).with_context(|| format!("{name}: the suite gave no report"))?;
    let (code, seconds) = (output.status.code().unwrap_or(-1), report["seconds"].as_f64().unwrap_or_default());
    println!("{name}: exit {code} after {seconds:.0} s: {}", page::counts(&report));
    for problem in page::list(&report["problems"]) {
        println!("  {}: {}", page::text(&problem["failed"][0]), page::text(&problem["summary"]));
    }
    Ok(report)
}

/// Whether the run is complete, has failed exactly the checks that the system is known to fail, and has left no topic
/// behind. Checks with a known race may go either way. Always true for a system without a list of known failures.
fn is_as_known(system: &System, running: &Running, report: &Value) -> anyhow::Result<bool> {
    let Some(known) = system.known_failures else { return Ok(true) };
    let topics = tokio::runtime::Runtime::new()?
        .block_on(async { Client::connect(&running.bootstrap(), ClientConfig::default()).await?.all_topics().await })?;
    let left: Vec<&String> = topics.keys().filter(|name| !name.starts_with("__")).collect();
    if !left.is_empty() {
        println!("  the run has left topics behind:  {left:?}");
    }
    let failed = page::with_result(report, "failed").map(|check| page::text(&check["name"]));
    let failed: Vec<&str> = failed.filter(|name| !system.known_races.contains(name)).collect();
    if failed != known {
        println!("  the known failures are {known:?}");
    }
    Ok(left.is_empty() && failed == known && report["complete"] == true)
}
