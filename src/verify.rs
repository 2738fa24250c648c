//! `bellwether verify`: checks the model, drives a cluster through faults, and validates its traces against the model.

use std::fmt::Write as _;
use std::io::IsTerminal as _;
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::time::{Duration, Instant};

use anyhow::Context as _;
use bellwether_model::bound::Scope;
use bellwether_model::check::{self, Mutants};
use bellwether_oracle::{Coverage, RejectedAt, Verdict, validate_files};
use bellwether_workload::cluster::ClusterSpec;
use bellwether_workload::history::{QueueJudgement, TransactionJudgement};
use bellwether_workload::verify::{ClusterReport, Plan, QuorumPlan, QuorumReport, run_with_quorum};
use indicatif::{ProgressBar, ProgressDrawTarget, ProgressStyle};
use serde_json::{Value, json};
use tokio::signal::unix::{SignalKind, signal};

/// Time limit for one exploration of the quick check; beyond it the run is incomplete. A release build needs a fraction
/// of a second, a debug build more.
const EXPLORATION: Duration = Duration::from_secs(60);
/// Time limit for the cluster run; beyond it the run is incomplete. A good run takes a few seconds.
const CLUSTER: Duration = Duration::from_secs(120);
/// A report shows at most this many items of each kind.
const SHOWN: usize = 5;

/// Check the model, drive a cluster through faults, and validate its traces.
///
/// Explores the quick bounds of the model. Then starts three controllers and three brokers, one process each. Writes
/// with acks=all, reads, and runs transactions and a share group while nodes are killed with SIGKILL and restarted: the
/// active controller once, a partition's leader twice. Reads everything back, and validates the traces of all processes
/// against the model.
///
/// Exit codes: 0 everything holds; 1 a violation was found; 2 unsuitable environment; 3 stopped early.
#[derive(clap::Args, Debug)]
#[command(after_help = "Example: bellwether verify --keep run")]
pub(crate) struct Args {
    /// Keep the cluster's data, logs and traces in this directory
    #[arg(long, value_name = "DIR")]
    keep: Option<PathBuf>,
    /// Disable one protocol rule in the brokers
    #[cfg(feature = "mutants")]
    #[arg(long, value_name = "RULE")]
    mutant: Option<bellwether_trace::Rule>,
    /// Output format
    #[arg(long, value_enum, default_value_t = Format::Human)]
    format: Format,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, clap::ValueEnum)]
enum Format {
    Human,
    Json,
}

impl Args {
    /// Extra arguments for every broker.
    fn broker_arguments(&self) -> Vec<String> {
        #[cfg(feature = "mutants")]
        if let Some(rule) = self.mutant {
            return vec!["--mutant".into(), rule.id().into()];
        }
        Vec::new()
    }
}

/// The results of all three parts.
struct Report {
    check: check::Report,
    check_seconds: f64,
    /// None if the cluster run was stopped.
    cluster: Option<ClusterReport>,
    transactions: TransactionJudgement,
    shares: QueueJudgement,
    controller_kills: u32,
    /// Time from each of these kills until a topic was created.
    controller_failovers: Vec<Duration>,
    cluster_seconds: f64,
    verdicts: Vec<Verdict>,
    /// Where data, logs and traces were kept, if they were.
    kept: Option<PathBuf>,
    seconds: f64,
}

/// The overall result.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Outcome {
    Holds,
    Violated,
    Incomplete,
}

/// Runs everything and prints the report.
pub(crate) fn run(args: Args) -> anyhow::Result<ExitCode> {
    let begun = Instant::now();
    let bar = progress_bar(args.format);
    bar.set_message("exploring the model");
    let check = check_model(&bar)?;
    let check_seconds = begun.elapsed().as_secs_f64();

    let place = Place::new(args.keep.clone())?;
    let program = std::env::current_exe().context("cannot find the path of this program")?;
    let spec = ClusterSpec { arguments: args.broker_arguments(), ..ClusterSpec::new(program, place.path()) };
    let begun_cluster = Instant::now();
    let (cluster, transactions, shares, controller_kills, controller_failovers) = match drive(spec, &bar)? {
        Some(run) => (Some(run.cluster), run.transactions, run.shares, run.kills, run.failovers),
        None => Default::default(),
    };
    let cluster_seconds = begun_cluster.elapsed().as_secs_f64();
    bar.set_message("validating the traces");
    let verdicts = match &cluster {
        Some(cluster) => validate_files(&cluster.traces)?,
        None => Vec::new(),
    };
    bar.finish_and_clear();
    let seconds = begun.elapsed().as_secs_f64();
    let mut report = Report {
        check,
        check_seconds,
        cluster,
        transactions,
        shares,
        controller_kills,
        controller_failovers,
        cluster_seconds,
        verdicts,
        kept: None,
        seconds,
    };
    let outcome = report.outcome();
    report.kept = place.keep_if(outcome == Outcome::Violated);

    let text = match args.format {
        Format::Human => report.human(),
        Format::Json => format!("{}\n", report.json()),
    };
    crate::report::print(&text)?;
    Ok(match outcome {
        Outcome::Holds => ExitCode::SUCCESS,
        Outcome::Violated => ExitCode::from(1),
        Outcome::Incomplete => ExitCode::from(3),
    })
}

fn check_model(bar: &ProgressBar) -> anyhow::Result<check::Report> {
    let request = check::Request {
        models: Vec::new(),
        scope: Scope::Quick,
        bound: Vec::new(),
        mutants: Mutants::None,
        breaks: None,
        threads: std::thread::available_parallelism().map_or(1, usize::from),
        max_memory: u64::MAX,
        max_time: EXPLORATION,
        symmetry: true,
    };
    let tick = |depth: u32, states: u64, _frontier: u64| {
        bar.set_message(format!("exploring the model: {states} states, depth {depth}"));
        bar.tick();
    };
    check::run(&request, Some(&tick)).map_err(anyhow::Error::msg)
}

/// Runs the cluster; returns None if a signal or the time limit stopped it. Its processes are gone in every case.
fn drive(spec: ClusterSpec, bar: &ProgressBar) -> anyhow::Result<Option<QuorumReport>> {
    let runtime = tokio::runtime::Builder::new_multi_thread().worker_threads(2).enable_all().build()?;
    runtime.block_on(async {
        let mut terminate = signal(SignalKind::terminate())?;
        let (plan, mut quorum) = (Plan::default(), QuorumPlan::default());
        quorum.shares = true;
        let work = run_with_quorum(spec, &plan, &quorum, |what| {
            bar.set_message(what.to_owned());
            bar.tick();
        });
        tokio::select! {
            report = tokio::time::timeout(CLUSTER, work) => match report {
                Ok(report) => Ok(Some(report?)),
                Err(_) => Ok(None),
            },
            _ = tokio::signal::ctrl_c() => Ok(None),
            _ = terminate.recv() => Ok(None),
        }
    })
}

/// Where the cluster keeps its files.
pub(crate) enum Place {
    Given(PathBuf),
    Temporary(tempfile::TempDir),
}

impl Place {
    pub(crate) fn new(given: Option<PathBuf>) -> anyhow::Result<Place> {
        let Some(dir) = given else {
            let dir = tempfile::Builder::new().prefix("bellwether-verify-").tempdir();
            return Ok(Place::Temporary(dir.context("cannot create a temporary directory")?));
        };
        // Brokers would recover the data of the earlier run.
        anyhow::ensure!(!dir.join("data").exists(), "{} contains the data of an earlier run", dir.display());
        Ok(Place::Given(dir))
    }

    pub(crate) fn path(&self) -> &Path {
        match self {
            Place::Given(dir) => dir,
            Place::Temporary(dir) => dir.path(),
        }
    }

    /// Returns the directory if its files stay: always for one given by the user, otherwise only as evidence.
    pub(crate) fn keep_if(self, evidence: bool) -> Option<PathBuf> {
        match self {
            Place::Given(dir) => Some(dir),
            Place::Temporary(dir) => evidence.then(|| dir.keep()),
        }
    }
}

/// Shown only on a terminal, and never with JSON output.
fn progress_bar(format: Format) -> ProgressBar {
    let shown = format == Format::Human && std::io::stderr().is_terminal();
    let target = if shown { ProgressDrawTarget::stderr() } else { ProgressDrawTarget::hidden() };
    let bar = ProgressBar::with_draw_target(None, target);
    if let Ok(style) = ProgressStyle::with_template("{spinner} {elapsed} {msg}") {
        bar.set_style(style);
    }
    bar
}

impl Report {
    fn outcome(&self) -> Outcome {
        let seen_wrong = self.cluster.as_ref().is_some_and(|cluster| !cluster.ok())
            || !self.transactions.anomalies.is_empty()
            || !self.shares.anomalies.is_empty();
        let is_evidence = self.transactions.counts.are_evidence() && self.shares.counts.finished > 0;
        let complete = self.cluster.as_ref().is_some_and(|cluster| cluster.complete);
        if self.check.violated() || seen_wrong || self.rejected().is_some() {
            Outcome::Violated
        } else if self.check.ok && complete && is_evidence && self.accepted() {
            Outcome::Holds
        } else {
            Outcome::Incomplete
        }
    }

    /// False without any traces: no traces are no evidence.
    fn accepted(&self) -> bool {
        !self.verdicts.is_empty() && self.verdicts.iter().all(|verdict| verdict.accepted)
    }

    fn rejected(&self) -> Option<&RejectedAt> {
        self.verdicts.iter().find_map(|verdict| verdict.rejected_at.as_ref())
    }

    fn events(&self) -> u64 {
        self.verdicts.iter().map(Verdict::events).sum()
    }

    fn states(&self) -> u64 {
        self.check.models.iter().filter_map(|model| model.distinct).sum()
    }

    fn coverage(&self) -> Coverage {
        let mut all = Coverage::default();
        self.verdicts.iter().for_each(|verdict| all.add(&verdict.coverage));
        all
    }

    fn json(&self) -> Value {
        let cluster = self.cluster.as_ref();
        let judgement = cluster.map(|cluster| &cluster.judgement);
        let mut anomalies = serde_json::Map::new();
        let kinds = judgement.iter().flat_map(|judgement| &judgement.anomalies).map(|anomaly| anomaly.kind());
        let kinds = kinds.chain(self.shares.anomalies.iter().map(|(kind, _)| *kind));
        for kind in kinds.chain(self.transactions.anomalies.iter().map(|anomaly| anomaly.kind.key())) {
            let count = anomalies.get(kind).and_then(Value::as_u64).unwrap_or(0);
            anomalies.insert(kind.into(), (count + 1).into());
        }
        let failovers = cluster.map(|cluster| cluster.failovers.iter().map(milliseconds).collect::<Vec<_>>());
        let coverage = self.coverage();
        json!({
            "command": "verify",
            "ok": self.outcome() == Outcome::Holds,
            "complete": self.outcome() != Outcome::Incomplete,
            "check": self.check,
            "kills": cluster.map(|cluster| cluster.kills),
            "failovers_ms": failovers,
            "controller_kills": cluster.map(|_| self.controller_kills),
            "controller_failovers_ms": cluster.map(|_| Vec::from_iter(self.controller_failovers.iter().map(milliseconds))),
            "acknowledged": judgement.map(|judgement| judgement.acknowledged),
            "found": judgement.map(|judgement| judgement.found),
            "acknowledged_acks_1": judgement.map(|judgement| judgement.acknowledged_weakly),
            "found_acks_1": judgement.map(|judgement| judgement.found_weakly),
            "read": judgement.map(|judgement| judgement.read),
            "transactions": cluster.map(|_| self.transactions.counts),
            "shares": cluster.map(|_| self.shares.counts),
            "anomalies": anomalies,
            "findings": cluster.map(|cluster| &cluster.findings),
            "events": self.events(),
            "accepted": self.accepted(),
            "rejected_at": self.rejected().map(|r| json!({
                "file": r.file, "line": r.line, "event": r.event, "id": r.id, "why": r.why,
            })),
            "coverage": {"actions": coverage.actions, "missing": coverage.missing_actions()},
            "traces": self.kept.as_ref().and(cluster).map(|cluster| &cluster.traces),
            "seconds": self.seconds,
        })
    }

    fn human(&self) -> String {
        let mut out = String::new();
        // Writing into a string cannot fail.
        let _ = self.write_human(&mut out);
        out
    }

    fn write_human(&self, out: &mut String) -> std::fmt::Result {
        let (states, bounds) = (thousands(self.states()), self.check.models.len());
        let said = match (self.check.ok, self.check.violated(), self.check.complete()) {
            (true, ..) => "every property holds or is witnessed",
            (_, true, _) => "VIOLATED: see `bellwether check`",
            (.., false) => "INCOMPLETE: not every state was explored, so nothing is claimed to hold",
            _ => "some expected situations were never reached: see `bellwether check`",
        };
        writeln!(out, "model    {states} states explored in {bounds} bounds, {:.1} s: {said}", self.check_seconds)?;
        match &self.cluster {
            Some(cluster) => self.write_cluster(out, cluster)?,
            None => writeln!(out, "cluster  stopped early")?,
        }
        if let Some(dir) = &self.kept {
            writeln!(out, "kept     traces, logs and data are in {}", dir.display())?;
        }
        let verdict = match self.outcome() {
            Outcome::Holds => "holds",
            Outcome::Violated => "VIOLATED",
            Outcome::Incomplete => "INCOMPLETE",
        };
        writeln!(out, "verdict  {verdict}, {:.1} s", self.seconds)
    }

    fn write_cluster(&self, out: &mut String, cluster: &ClusterReport) -> std::fmt::Result {
        let judgement = &cluster.judgement;
        let failovers: Vec<String> = cluster.failovers.iter().map(|t| milliseconds(t).to_string()).collect();
        let (kills, seconds) = (cluster.kills, self.cluster_seconds);
        let survived = if cluster.findings.is_empty() { "survived" } else { "NOT survived" };
        write!(out, "cluster  3 brokers and 3 controllers, {seconds:.1} s: {kills} kills of the leader {survived}")?;
        writeln!(out, ", failover took {} ms", failovers.join(" and "))?;
        for ms in self.controller_failovers.iter().map(milliseconds) {
            writeln!(
                out,
                "         the active controller was killed too, and its successor created a topic {ms} ms later"
            )?;
        }
        for finding in cluster.findings.iter().take(SHOWN) {
            writeln!(out, "         {}", finding.replace('\n', "\n         "))?;
        }
        if cluster.complete {
            let (acknowledged, found) = (thousands(judgement.acknowledged), thousands(judgement.found));
            let wrong = judgement.anomalies.len();
            let order =
                if wrong == 0 { "in order".into() } else { format!("but {} ANOMALIES", thousands(wrong as u64)) };
            writeln!(out, "clients  {acknowledged} records acknowledged by acks=all, {found} found, {order}")?;
            let (weak, lost) = (judgement.acknowledged_weakly, judgement.acknowledged_weakly - judgement.found_weakly);
            writeln!(out, "         {} by acks=1, {lost} of them lost, as Kafka allows", thousands(weak))?;
            let counts = self.transactions.counts;
            writeln!(out, "         {counts}{}", if counts.are_evidence() { "" } else { ": TOO FEW to judge" })?;
            let counts = self.shares.counts;
            writeln!(out, "         {counts}{}", if counts.finished > 0 { "" } else { ": TOO FEW to judge" })?;
        } else {
            writeln!(out, "clients  the log was not read back")?;
        }
        for anomaly in judgement.anomalies.iter().take(SHOWN) {
            writeln!(out, "         {anomaly}")?;
        }
        for anomaly in self.transactions.anomalies.iter().take(SHOWN) {
            writeln!(out, "         {anomaly}")?;
        }
        for (_, anomaly) in self.shares.anomalies.iter().take(SHOWN) {
            writeln!(out, "         {anomaly}")?;
        }
        let coverage = self.coverage();
        let (seen, missing) = (coverage.actions.len(), coverage.missing_actions().len());
        let said = if self.accepted() { "accepted" } else { "REJECTED" };
        let (events, files) = (thousands(self.events()), cluster.traces.len());
        let judged: f64 = self.verdicts.iter().map(|verdict| verdict.seconds).sum();
        write!(out, "traces   {events} events of {files} processes validated, {judged:.1} s: {said}")?;
        writeln!(out, ", {seen} of the model's {} actions occurred", seen + missing)?;
        if let Some(r) = self.rejected() {
            let id = r.id.as_ref().map(|id| format!("[{id}] ")).unwrap_or_default();
            writeln!(
                out,
                "         {}:{}  {}",
                r.file.display(),
                r.line,
                if r.shown.is_empty() { &r.event } else { &r.shown }
            )?;
            writeln!(out, "         {id}{}", r.why)?;
            writeln!(out, "         see `bellwether validate` with these traces")?;
        }
        Ok(())
    }
}

fn milliseconds(time: &Duration) -> u64 {
    u64::try_from(time.as_millis()).unwrap_or(u64::MAX)
}

/// Formats 1234567 as 1,234,567.
fn thousands(n: u64) -> String {
    let digits = n.to_string();
    let mut out = String::new();
    for (i, digit) in digits.chars().enumerate() {
        if i > 0 && (digits.len() - i).is_multiple_of(3) {
            out.push(',');
        }
        out.push(digit);
    }
    out
}

#[cfg(test)]
mod tests {
    use super::*;
    use bellwether_workload::history::{Anomaly, Judgement, TransactionAnomalyKind};

    fn report() -> Report {
        let check = check::Report { command: "check", ok: true, models: Vec::new() };
        let judgement = Judgement { acknowledged: 1234, found: 1234, ..Judgement::default() };
        let cluster = ClusterReport { judgement, complete: true, kills: 2, ..ClusterReport::default() };
        let verdict = Verdict {
            run: "r".into(),
            files: vec![("node-1.ndjson".into(), 77)],
            accepted: true,
            rejected_at: None,
            coverage: Coverage::default(),
            seconds: 0.1,
        };
        let (cluster, verdicts) = (Some(cluster), vec![verdict]);
        let mut transactions = TransactionJudgement::default();
        let counts = &mut transactions.counts;
        (counts.committed, counts.aborted, counts.exactly_once, counts.read) = (12, 3, 24, 48);
        let mut shares = QueueJudgement::default();
        shares.counts.finished = 7;
        Report {
            check,
            check_seconds: 1.0,
            cluster,
            transactions,
            shares,
            controller_kills: 1,
            controller_failovers: vec![Duration::from_millis(640)],
            cluster_seconds: 2.0,
            verdicts,
            kept: None,
            seconds: 3.0,
        }
    }

    #[test]
    fn a_successful_report_states_kills_records_and_events() {
        let report = report();
        assert_eq!(report.outcome(), Outcome::Holds);
        let text = report.human();
        for part in ["2 kills", "1,234 records acknowledged", "1,234 found", "77 events", "accepted", "verdict  holds"]
        {
            assert!(text.contains(part), "no '{part}' in\n{text}");
        }
        assert!(text.contains("12 transactions committed, 3 aborted"), "{text}");
        assert!(text.contains("the active controller was killed") && text.contains("640 ms"), "{text}");
        let json = report.json();
        assert_eq!((&json["transactions"]["committed"], &json["transactions"]["aborted"]), (&json!(12), &json!(3)));
        assert_eq!((&json["ok"], &json["kills"], &json["events"]), (&json!(true), &json!(2), &json!(77)));
    }

    #[test]
    fn an_anomaly_a_finding_or_a_rejected_trace_is_a_violation() {
        let lost = Anomaly::Lost { partition: 0, offset: Some(7), value: "'x'".into() };
        let cases: [fn(&mut Report, Anomaly); 4] = [
            |report, _| report.transactions.anomalies.push(TransactionAnomalyKind::Torn.with("a#1".into())),
            |report, lost| report.cluster.as_mut().unwrap().judgement.anomalies.push(lost),
            |report, _| report.cluster.as_mut().unwrap().findings.push("stuck".into()),
            |report, _| {
                let at = RejectedAt {
                    file: "node-1.ndjson".into(),
                    line: 9,
                    event: "read".into(),
                    shown: String::new(),
                    id: Some("read.high-watermark".into()),
                    why: "why".into(),
                    partition: None,
                    nearest: vec![],
                    last_state: String::new(),
                    exchange: vec![],
                };
                report.verdicts[0].accepted = false;
                report.verdicts[0].rejected_at = Some(at);
            },
        ];
        for (i, case) in cases.into_iter().enumerate() {
            let mut report = report();
            case(&mut report, lost.clone());
            assert_eq!(report.outcome(), Outcome::Violated, "case {i}");
            assert!(report.human().contains("verdict  VIOLATED"), "case {i}");
            assert_eq!(report.json()["ok"], false, "case {i}");
        }
    }

    #[test]
    fn an_unfinished_run_never_holds() {
        let cases: [fn(&mut Report); 7] = [
            |report| report.shares.counts.finished = 0,
            |report| report.transactions.counts.committed = 0,
            |report| report.transactions.counts.aborted = 0,
            |report| report.check.ok = false,
            |report| report.cluster = None,
            |report| report.cluster.as_mut().unwrap().complete = false,
            |report| report.verdicts.clear(),
        ];
        for (i, case) in cases.into_iter().enumerate() {
            let mut report = report();
            case(&mut report);
            assert_eq!(report.outcome(), Outcome::Incomplete, "case {i}");
            assert_eq!(report.json()["ok"], false, "case {i}");
        }
    }

    #[test]
    fn thousands_are_separated_by_commas() {
        assert_eq!([0, 999, 1000, 1234567].map(thousands), ["0", "999", "1,000", "1,234,567"]);
    }
}
