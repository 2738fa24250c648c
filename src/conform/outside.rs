//! `conform --bootstrap`: checks someone else's cluster. `--level cluster` shares its options and its reports.

use std::io::Read as _;
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::time::{Duration, Instant};

use anyhow::{Context as _, anyhow, ensure};
use bellwether_broker::HostPort;
use bellwether_check::{Format, progress_bar};
use bellwether_java::text;
use bellwether_lint::command_config;
use bellwether_lint::place::printable;
use bellwether_suite::evaluation::Evaluation;
use bellwether_suite::ids::{UnknownCheck, parse_expected_failures, resolve};
use bellwether_suite::{NodeFault, Nodes, Options, Report, Suite};
use bellwether_workload::commands::{CommandLines, Commands};
use indicatif::ProgressBar;

use super::Args;
use super::results::Results;

/// Leaves room for the rest of a topic's name, which may have 249 characters.
const LONGEST_PREFIX: usize = 100;
/// The size limit of the file of expected failures.
const MOST_BYTES: u64 = 1 << 20;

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
    /// A file with the id of a check on each line. These checks may fail, and are reported if they pass
    #[arg(long, value_name = "FILE")]
    expected_failures: Option<PathBuf>,
}

impl RunArgs {
    pub fn are_given(&self) -> bool {
        self.seconds.is_some() || self.timeout.is_some() || self.expected_failures.is_some()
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
    expected: Vec<String>,
    began: Instant,
}

impl Run {
    /// `ids` are those of all checks of the level.
    pub fn new(args: &Args, ids: &[String]) -> anyhow::Result<Run> {
        let mut options = Options::new(Vec::new());
        (options.stop, options.node_fault) = (args.signals.stop.clone(), args.signals.node_fault.clone());
        options.only = args
            .only
            .iter()
            .map(|part| resolve(part, ids).map_err(unknown))
            .collect::<Result<_, _>>()
            .context("--only")?;
        options.duration = args.run.seconds.map_or(options.duration, Duration::from_secs);
        options.client.retry_timeout = args.run.timeout.map_or(options.client.retry_timeout, Duration::from_secs);
        options.client.request_timeout = options.client.request_timeout.min(options.client.retry_timeout);
        let expected = args.run.expected_failures.as_ref().map(|path| expected_failures(path, ids)).transpose()?;
        let bar = progress_bar(args.format == Format::Human);
        bar.enable_steady_tick(Duration::from_millis(200));
        Ok(Run { options, bar, expected: expected.unwrap_or_default(), began: Instant::now() })
    }

    pub fn results(&self, level: &'static str, subject: String, report: Report) -> Results {
        self.bar.finish_and_clear();
        let evaluation = Evaluation { report, only: self.options.only.clone(), expected: self.expected.clone() };
        Results { level, subject, evaluation, duration: self.began.elapsed(), rejection: None, kept: None }
    }
}

fn unknown(UnknownCheck { typed, nearest }: UnknownCheck) -> anyhow::Error {
    anyhow!("there is no check '{}'; did you mean {nearest}?", printable(&typed))
}

/// Reads the file of `--expected-failures`.
fn expected_failures(path: &Path, ids: &[String]) -> anyhow::Result<Vec<String>> {
    let (name, mut bytes) = (printable(&path.display().to_string()), Vec::new());
    let read = std::fs::File::open(path).and_then(|file| file.take(MOST_BYTES + 1).read_to_end(&mut bytes));
    read.with_context(|| name.clone())?;
    ensure!(bytes.len() as u64 <= MOST_BYTES, "{name}: the file may have at most 1 MiB");
    let text = text::decode(&bytes);
    text::check_file(&text).map_err(|(line, why)| anyhow!("{name}: line {line}: {why}"))?;
    parse_expected_failures(&text, ids).map_err(|(line, check)| unknown(check).context(format!("{name}: line {line}")))
}

/// Commands for nodes block the thread that runs the suite, so the clients need worker threads.
pub(super) fn runtime() -> std::io::Result<tokio::runtime::Runtime> {
    tokio::runtime::Builder::new_multi_thread().worker_threads(2).enable_all().build()
}

pub(super) fn run(args: &Args) -> anyhow::Result<ExitCode> {
    let own = &args.bootstrap;
    let ids: Vec<String> = bellwether_suite::checks()
        .into_iter()
        .map(|check| check.id)
        .filter(|id| !id.starts_with("histories.upgrade"))
        .collect();
    let mut run = Run::new(args, &ids)?;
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
