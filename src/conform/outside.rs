//! `conform --bootstrap`: checks someone else's cluster. `--level cluster` shares its options and its reports.

use std::path::PathBuf;
use std::process::ExitCode;
use std::time::{Duration, Instant};

use anyhow::{Context as _, anyhow, ensure};
use bellwether_broker::HostPort;
use bellwether_check::{Format, progress_bar};
use bellwether_lint::command_config;
use bellwether_lint::place::printable;
use bellwether_suite::evaluation::Evaluation;
use bellwether_suite::expected::ExpectedFailure;
use bellwether_suite::ids::resolve;
use bellwether_suite::{Check, NodeFault, Nodes, Options, Report, Suite, covers, own_cluster};
use bellwether_workload::commands::{CommandLines, Commands};
use indicatif::ProgressBar;

use super::results::Results;
use super::{Args, Level, expected};
use crate::report::check_writable;

/// Leaves room for the rest of a topic's name, which may have 249 characters.
const LONGEST_PREFIX: usize = 100;

#[derive(clap::Args, Debug)]
#[command(next_help_heading = "Someone else's cluster")]
pub(super) struct BootstrapArgs {
    /// Check this running cluster from outside
    #[arg(long, value_name = "HOST:PORT,…", value_delimiter = ',', conflicts_with_all = ["level", "SimArgs", "out", "mutant"])]
    pub bootstrap: Vec<HostPort>,
    /// Kafka's usual properties file for clients, with settings such as TLS and SASL
    #[arg(long, value_name = "FILE", requires = "bootstrap")]
    command_config: Option<PathBuf>,
    /// The prefix of all topics, groups and transactional ids; a random part follows [default: bellwether-]
    #[arg(long, value_name = "TEXT", value_parser = prefix, requires = "bootstrap")]
    prefix: Option<String>,
    /// A shell command that kills the broker with the id {node}
    #[arg(long, value_name = "COMMAND", requires_all = ["bootstrap", "start_cmd"], group = "ends_a_node")]
    kill_cmd: Option<String>,
    /// A shell command that stops the broker cleanly, and waits until it has stopped
    #[arg(long, value_name = "COMMAND", requires_all = ["bootstrap", "start_cmd"], group = "ends_a_node")]
    stop_cmd: Option<String>,
    /// A shell command that starts the broker again
    #[arg(long, value_name = "COMMAND", requires = "ends_a_node")]
    start_cmd: Option<String>,
    /// A shell command that pauses the broker, or cuts it off
    #[arg(long, value_name = "COMMAND", requires_all = ["bootstrap", "resume_cmd"])]
    pause_cmd: Option<String>,
    /// A shell command that undoes --pause-cmd
    #[arg(long, value_name = "COMMAND", requires = "pause_cmd")]
    resume_cmd: Option<String>,
}

#[derive(clap::Args, Debug)]
#[command(next_help_heading = "With --bootstrap or --level cluster")]
pub(super) struct RunArgs {
    /// How long nodes fail, and how long a check may wait for the cluster's timers; the other histories take half as long [default: 30]
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u64).range(1..=600))]
    seconds: Option<u64>,
    /// The cluster counts as stuck after this many seconds without progress [default: 30]
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u64).range(1..=600))]
    timeout: Option<u64>,
    /// A file with a check, or a step of one, on each line. These may fail, and are reported if they pass
    #[arg(long, value_name = "FILE")]
    expected_failures: Option<PathBuf>,
    /// Create or extend a file for --expected-failures, so that it expects the failures of this run
    #[arg(long, value_name = "FILE", conflicts_with = "expected_failures")]
    pub write_expected_failures: Option<PathBuf>,
}

impl RunArgs {
    pub fn are_given(&self) -> bool {
        let has_file = self.expected_failures.is_some() || self.write_expected_failures.is_some();
        self.seconds.is_some() || self.timeout.is_some() || has_file
    }
}

fn prefix(text: &str) -> Result<String, String> {
    let is_legal = text.chars().all(|c| c.is_ascii_alphanumeric() || "._-".contains(c));
    match is_legal && text.len() <= LONGEST_PREFIX && !text.starts_with("__") {
        true => Ok(text.to_owned()),
        false => Err(format!(
            "a prefix has at most {LONGEST_PREFIX} ASCII letters, digits, '.', '_' and '-', and does not begin with '__'"
        )),
    }
}

/// The options and the progress of a run, for both `--bootstrap` and `--level cluster`.
pub(super) struct Run {
    pub options: Options,
    pub bar: ProgressBar,
    expected: Vec<ExpectedFailure>,
    began: Instant,
}

impl Run {
    pub fn new(args: &Args) -> anyhow::Result<Run> {
        let checks = checks(args);
        let mut options = selection(args, &checks)?;
        (options.stop, options.node_fault) = (args.signals.stop.clone(), args.signals.node_fault.clone());
        options.duration = args.run.seconds.map_or(options.duration, Duration::from_secs);
        options.client.retry_timeout = args.run.timeout.map_or(options.client.retry_timeout, Duration::from_secs);
        options.client.request_timeout = options.client.request_timeout.min(options.client.retry_timeout);
        let existing = args.run.write_expected_failures.as_ref().filter(|path| path.exists());
        let file = args.run.expected_failures.as_ref().or(existing);
        let expected = file.map(|path| expected::read(path, &ids(&checks))).transpose()?;
        args.run.write_expected_failures.iter().try_for_each(|path| check_writable(path))?;
        let bar = progress_bar(args.format == Format::Human);
        crate::report::announce(&bar, args.format, "Checking a real cluster from outside, as its clients see it.");
        bar.enable_steady_tick(Duration::from_millis(200));
        Ok(Run { options, bar, expected: expected.unwrap_or_default(), began: Instant::now() })
    }

    pub fn results(&self, level: &'static str, subject: String, report: Report) -> Results {
        self.bar.finish_and_clear();
        let evaluation = Evaluation::new(report, self.options.only.clone(), self.expected.clone());
        Results { level, subject, evaluation, duration: self.began.elapsed(), rejection: None, kept: None }
    }
}

/// All checks of the level.
pub(super) fn checks(args: &Args) -> Vec<Check> {
    let checks = bellwether_suite::checks().into_iter();
    match args.level {
        Some(Level::Cluster) => checks.chain(own_cluster::checks()).collect(),
        _ => checks.filter(|check| !covers("histories.upgrade", &check.id)).collect(),
    }
}

fn ids(checks: &[Check]) -> Vec<String> {
    checks.iter().map(|check| check.id.clone()).collect()
}

/// The default options, with the checks that `--only` and `--skip` choose.
pub(super) fn selection(args: &Args, checks: &[Check]) -> anyhow::Result<Options> {
    let ids = ids(checks);
    let resolved = |flag: &str, names: &[String]| {
        let parts: Result<Vec<String>, _> = names.iter().map(|name| resolve(name, &ids)).collect();
        parts.map_err(|unknown| anyhow!("{flag}: {}", printable(&unknown.to_string())))
    };
    let (only, skip) = (resolved("--only", &args.only)?, resolved("--skip", &args.skip)?);
    ensure!(!skip.iter().any(|part| covers("cluster", part)), "--skip: the checks under cluster always run");
    let options = Options { only, skip, ..Options::new(Vec::new()) };
    let is_left = |id: &String| options.selects(id) && !covers("cluster", id);
    ensure!(options.skip.is_empty() || ids.iter().any(is_left), "--skip leaves nothing to check");
    Ok(options)
}

/// Commands for nodes block the thread that runs the suite, so the clients need worker threads.
pub(super) fn runtime() -> std::io::Result<tokio::runtime::Runtime> {
    tokio::runtime::Builder::new_multi_thread().worker_threads(2).enable_all().build()
}

pub(super) fn run(args: &Args) -> anyhow::Result<ExitCode> {
    let own = &args.bootstrap;
    let mut run = Run::new(args)?;
    let entries = command_config::read(own.command_config.as_deref())?;
    run.options.client = command_config::config(entries, run.options.client)?;
    run.options.bootstrap = own.bootstrap.iter().map(HostPort::to_string).collect();
    run.options.prefix = own.prefix.clone().unwrap_or(run.options.prefix);
    let lines = CommandLines {
        kill: own.kill_cmd.clone(),
        stop: own.stop_cmd.clone(),
        start: own.start_cmd.clone(),
        pause: own.pause_cmd.clone(),
        resume: own.resume_cmd.clone(),
    };
    let faults = [(&lines.kill, NodeFault::Kill), (&lines.stop, NodeFault::Stop), (&lines.pause, NodeFault::Pause)];
    let faults = faults.into_iter().filter(|(line, _)| line.is_some()).map(|(_, fault)| fault).collect();

    let (addresses, runtime) = (printable(&run.options.bootstrap.join(",")), runtime()?);
    run.bar.set_message("looking at the cluster");
    let suite =
        runtime.block_on(Suite::connect(run.options.clone())).with_context(|| format!("--bootstrap {addresses}"))?;
    let mut commands = Commands::new(lines, suite.brokers());
    let report =
        runtime.block_on(suite.run(Nodes::new(&mut commands, faults), |next| run.bar.set_message(next.to_owned())));
    // A DNS lookup that hangs must not delay the report.
    runtime.shutdown_background();
    run.results("bootstrap", addresses, report).publish(args)
}
