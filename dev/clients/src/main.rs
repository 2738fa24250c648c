//! `cargo xtask clients`: tests all known Kafka clients against a cluster of real processes: alone, in consumer
//! groups and share groups, with transactions, and with TLS and SASL. It also tries the answers of
//! `bellwether guarantees` and the defaults of `bellwether lint` on them, and runs them through random schedules of
//! ordinary operations.

mod catalog;
mod defaults;
mod franz_tests;
mod group_judge;
mod groups;
mod guarantees;
mod install;
mod judge;
mod page;
mod plan;
mod program;
mod report;
mod resets;
mod scenario;
mod schedules;
mod security;
mod shares;
mod table;
mod transactions;

use std::collections::BTreeMap;
use std::fmt::Write as _;
use std::path::{Path, PathBuf};
use std::process::{Command, ExitCode};
use std::sync::{Arc, Mutex, PoisonError};
use std::time::{Duration, Instant};

use anyhow::{Context as _, bail};
use bellwether_env::sim::Rng;
use bellwether_kafka::Kafka;
use bellwether_oracle::validate_files;
use bellwether_trace::NodeId;
use bellwether_workload::cluster::{Cluster, ClusterSpec};
use clap::Parser as _;

use catalog::{Client, Processing, Protocol};
use groups::{Group, Progress};
use install::{Installed, Places, install};
use page::{Entry, Page};
use plan::{Args, Plan};
use report::Records;
use scenario::{Bench, Scenario};
use security::{Certificates, Node};
use table::{GroupRow, Row, Summary, markdown, markdown_of_groups, versions_and_faults};

const PARTITIONS: i32 = 6;
/// Size of a value in bytes.
const SIZE: usize = 1024;
const BROKERS: NodeId = 3;
/// Larger traces are not checked: the oracle keeps the whole trace in memory, where it takes several times the space.
const MAX_TRACE_BYTES: u64 = 1 << 30;

fn main() -> ExitCode {
    match run(&Args::parse()) {
        Ok(code) => code,
        Err(error) => {
            eprintln!("error: {error:#}");
            ExitCode::from(2)
        }
    }
}

fn run(args: &Args) -> anyhow::Result<ExitCode> {
    // This program is in the target directory, in the subdirectory of its profile.
    let own = std::env::current_exe()?;
    let beside = own.parent().context("cannot find the directory of this program")?;
    let target = beside.parent().context("cannot find the target directory")?;
    let program = args.program.clone().unwrap_or_else(|| beside.join("bellwether"));
    if !program.exists() {
        bail!("{} does not exist: build it first, or use --program", program.display());
    }
    let sources = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tests/clients").canonicalize()?;
    let places = Places { sources, build: target.join("clients") };
    let get_kafka = || args.kafka.then(|| Kafka::get(security::KAFKA, &target.join("kafka"))).transpose();
    if args.schedules.are_wanted() {
        return schedules::check(args, &program, &places, get_kafka()?);
    }
    let passed = match args.resets {
        Some(count) => resets::check(args, count, &program, &places)?,
        None if args.defaults => defaults::check(&program, &places)?,
        None => tables(args, &program, &places, get_kafka)?,
    };
    Ok(if passed { ExitCode::SUCCESS } else { ExitCode::from(1) })
}

/// Runs the tests that the arguments select, and prints their tables. Returns whether all have passed.
fn tables(
    args: &Args,
    program: &Path,
    places: &Places,
    get_kafka: impl FnOnce() -> anyhow::Result<Option<Kafka>>,
) -> anyhow::Result<bool> {
    let begun = Instant::now();
    let plan = Plan::new(args);
    let clients = plan.clients();
    if clients.is_empty() && !plan.franz_tests {
        bail!("nothing to run: these clients have no such tests");
    }
    if args.kafka && plan.security.is_empty() && plan.guarantees.is_empty() {
        bail!("--kafka is for the tests of guarantees and of TLS, SASL and ACLs, and none is selected");
    }
    let installed = install_all(&clients, places)?;
    let needs_suite = plan.franz_tests || plan.franz_shares || plan.franz_logins;
    let suite = needs_suite.then(|| install::franz_tests(places)).transpose()?;
    let kafka = get_kafka()?;
    eprintln!("{} clients are ready after {:.0} s", clients.len(), begun.elapsed().as_secs_f64());

    let scratch = tempfile::tempdir_in(&places.build)?;
    let harness = Harness {
        args,
        program,
        installed: &installed,
        dir: args.keep.as_ref().map_or(scratch.path(), PathBuf::as_path),
    };
    if let Some(id) = &args.departure {
        return harness.reproduce(id, kafka.as_ref());
    }
    let count = if args.ci { 5_000 } else { args.records };
    let rows = if plan.alone.is_empty() { Vec::new() } else { harness.rows(&plan.alone, count)? };
    let groups = if plan.groups.is_empty() { Vec::new() } else { harness.group_rows(plan.groups)? };
    let transactions = harness.transaction_rows(plan.transactions)?;
    let shares = harness.share_rows(plan.shares)?;
    let tests = [(plan.franz_tests, &franz_tests::TESTS[..]), (plan.franz_shares, &franz_tests::SHARES)];
    let tests = tests.into_iter().filter(|(is_wanted, _)| *is_wanted).flat_map(|(_, tests)| tests).copied();
    let mut franz = suite.as_ref().map_or(Ok(Vec::new()), |suite| harness.franz_rows(suite, tests))?;
    let logins = suite.as_ref().filter(|_| plan.franz_logins);
    let (secured, logins) = harness.security_rows(&plan.security, kafka.as_ref(), logins)?;
    franz.extend(logins);
    let claims = harness.guarantee_rows(&plan.guarantees, kafka.as_ref())?;
    let others: Vec<Summary> = transactions
        .iter()
        .map(transactions::Row::summary)
        .chain(shares.iter().map(|row| row.summary.clone()))
        .chain(secured.iter().map(security::Row::summary))
        .chain(franz.iter().map(|row| row.summary.clone()))
        .chain(claims.iter().map(|row| row.summary.clone()))
        .collect();
    let table = markdown(&rows)
        + &markdown_of_groups(&groups)
        + &transactions::markdown(&transactions)
        + &shares::markdown(&shares)
        + &security::markdown(&secured)
        + &franz_tests::markdown(&franz)
        + &guarantees::markdown(&claims)
        + &versions_and_faults(&rows, &groups, &others);
    println!("{table}");
    if let Some(out) = &args.out {
        let page = Page {
            records: count,
            kills: if args.ci { 2 } else { args.kills },
            kafka: kafka.as_ref().map(|_| security::KAFKA),
            steady: rows.iter().flat_map(|row| row.entries(Scenario::Steady)).collect(),
            killed: rows.iter().flat_map(|row| row.entries(Scenario::Kill)).collect(),
            groups: groups.iter().map(|row| Entry::judged(row.client.name, row.protocol.name(), row.good())).collect(),
            transactions: transactions.iter().map(transactions::Row::entry).collect(),
            shares: shares.into_iter().map(|row| row.entry).collect(),
            logins: secured.iter().flat_map(security::Row::entries).collect(),
            franz: franz.iter().map(|row| Entry::judged(row.test, "", row.summary.good())).collect(),
            runs: table::runs(&rows, &groups, &others),
        };
        let results = guarantees::markdown(&claims) + &page.markdown() + &table::failures(&rows, &groups, &others);
        std::fs::write(out, heading(begun.elapsed())? + &results).with_context(|| out.display().to_string())?;
    }
    Ok(rows.iter().all(Row::good) && groups.iter().all(GroupRow::good) && others.iter().all(Summary::good))
}

/// Settings shared by all runs.
struct Harness<'a> {
    args: &'a Args,
    program: &'a Path,
    installed: &'a BTreeMap<&'static str, Installed>,
    /// Directory for all files.
    dir: &'a Path,
}

impl Harness<'_> {
    /// Creates this many records, and a file with their values.
    fn records(&self, count: usize) -> anyhow::Result<(Arc<Records>, PathBuf)> {
        std::fs::create_dir_all(self.dir)?;
        let values = self.dir.join(format!("values-{count}"));
        let bytes = values_of(count, SIZE);
        std::fs::write(&values, &bytes)?;
        Ok((Arc::new(Records::new(&bytes, SIZE, PARTITIONS)), values))
    }

    fn spec(&self, dir: &Path) -> ClusterSpec {
        let mut spec = ClusterSpec::new(self.program, dir);
        spec.arguments = self.args.broker_arguments.clone();
        spec
    }

    /// Deletes a run's files unless `--keep` is set. They hold a hundred thousand records, five times, on three
    /// brokers, which is too much to keep until the end.
    fn clear(&self, dir: &Path) {
        if self.args.keep.is_none() {
            let _ = std::fs::remove_dir_all(dir);
        }
    }

    /// Tests writing and reading, two clients in parallel: they spend some of their time waiting for a killed leader.
    fn rows(&self, clients: &[&'static Client], count: usize) -> anyhow::Result<Vec<Row>> {
        let (records, values) = self.records(count)?;
        let rows = run_parallel(clients.iter().copied().enumerate().collect(), 2, |(i, client)| {
            let dir = self.dir.join(client.name);
            let kept = &self.args.compressions;
            let bench = Bench {
                client,
                writer: &self.installed[client.name],
                reader: &self.installed[client.read_by.unwrap_or(client.name)],
                compressions: client
                    .compressions
                    .iter()
                    .copied()
                    .filter(|c| kept.is_empty() || kept.iter().any(|k| k == c))
                    .collect(),
                records: records.clone(),
                values: &values,
                size: SIZE,
                logs: dir.join("clients"),
                seconds: 2.5 + count as f64 / 10_000.0,
                timeout: Duration::from_secs(60 + count as u64 / 200),
                victim: 1 + i as NodeId % BROKERS,
            };
            let row = block_on(row(self, &dir, &bench, client))?;
            print_result(client.name, row.good(), &row.faults(), row.seconds);
            self.clear(&dir);
            Ok(row)
        });
        rows.into_iter().collect()
    }

    /// Tests groups, several in parallel: they spend most of their time waiting for timeouts.
    fn group_rows(&self, all: Vec<(&'static Client, Protocol)>) -> anyhow::Result<Vec<GroupRow>> {
        let (count, before, seconds) = if self.args.ci { (4_500, 30.0, 3.0) } else { (12_000, 60.0, 5.0) };
        let (records, values) = self.records(count)?;
        let rows = run_parallel(all, 3, |(client, protocol)| {
            let dir = self.dir.join(format!("{}-{}-group", client.name, protocol.name()));
            let group = Group {
                client,
                protocol,
                member: &self.installed[client.name],
                writer: &self.installed[catalog::WRITER],
                records: records.clone(),
                values: &values,
                size: SIZE,
                logs: dir.join("clients"),
                before,
                seconds,
                timeout: Duration::from_secs(60),
            };
            let mut spec = self.spec(&dir);
            spec.config = group_config();
            let row = block_on(group_row(spec, &group))?;
            print_result(&row.name(), row.good(), &row.faults(), row.seconds);
            self.clear(&dir);
            Ok(row)
        });
        rows.into_iter().collect()
    }

    /// Tests transactions, several clients in parallel: they spend most of their time waiting for timeouts.
    fn transaction_rows(&self, all: Vec<(&'static Client, Processing)>) -> anyhow::Result<Vec<transactions::Row>> {
        let rows = run_parallel(all, 3, |(client, processing)| {
            let dir = self.dir.join(format!("{}-transactions", client.name));
            let run = transactions::Run {
                client,
                processing,
                processor: &self.installed[client.name],
                reader: &self.installed[catalog::WRITER],
                kills: if self.args.ci { 2 } else { self.args.kills },
                dir: dir.join("clients"),
            };
            let row = block_on(run.row(self.spec(&dir)))?;
            let summary = row.summary();
            print_result(&summary.name, summary.good(), &summary.faults(), summary.seconds);
            self.clear(&dir);
            Ok(row)
        });
        rows.into_iter().collect()
    }

    /// Tests share groups, one client after the other: three members and a cluster keep two cores busy.
    fn share_rows(&self, clients: Vec<&'static Client>) -> anyhow::Result<Vec<shares::Row>> {
        let run = |client: &'static Client| {
            let dir = self.dir.join(format!("{}-shares", client.name));
            let run = shares::Run::new(client.name, &self.installed[client.name], dir.join("clients"));
            let row = block_on(run.row(self.spec(&dir), if self.args.ci { 2 } else { self.args.kills }))?;
            print_result(&row.summary.name, row.summary.good(), &row.summary.faults(), row.summary.seconds);
            self.clear(&dir);
            Ok(row)
        };
        clients.into_iter().map(run).collect()
    }

    /// Tests TLS, SASL and ACLs on one node, which all clients and franz-go's own tests share.
    fn security_rows(
        &self,
        clients: &[&'static Client],
        kafka: Option<&Kafka>,
        suite: Option<&franz_tests::Suite>,
    ) -> anyhow::Result<(Vec<security::Row>, Vec<franz_tests::Row>)> {
        if clients.is_empty() {
            return Ok((Vec::new(), Vec::new()));
        }
        let dir = std::path::absolute(self.dir.join("security"))?;
        let certificates = Certificates::issue(&dir.join("certificates"))?;
        let ours = Node::ours(self.program, &self.args.broker_arguments, &certificates, &dir.join("bellwether"))?;
        let kafka = kafka.map(|kafka| Node::kafka(kafka, &certificates, &dir.join("kafka"))).transpose()?;
        let run = security::Run {
            ours: &ours,
            kafka: kafka.as_ref(),
            certificates: &certificates,
            installed: self.installed,
            dir: &dir,
        };
        Ok((run.rows(clients)?, suite.map_or(Ok(Vec::new()), |suite| suite.logins(&ours))?))
    }

    /// Runs franz-go's own tests, one after the other.
    fn franz_rows(
        &self,
        suite: &franz_tests::Suite,
        tests: impl Iterator<Item = &'static str>,
    ) -> anyhow::Result<Vec<franz_tests::Row>> {
        let run = |test| {
            let dir = self.dir.join(test);
            let row = block_on(suite.row(test, self.spec(&dir)))?;
            print_result(&row.summary.name, row.summary.good(), &row.summary.faults(), row.summary.seconds);
            self.clear(&dir);
            Ok(row)
        };
        tests.map(run).collect()
    }
}

fn block_on<T>(run: impl Future<Output = anyhow::Result<T>>) -> anyhow::Result<T> {
    tokio::runtime::Builder::new_current_thread().enable_all().build()?.block_on(run)
}

/// Prints the result of a run as soon as it is known.
fn print_result(name: &str, good: bool, faults: &[String], seconds: f64) {
    for fault in faults {
        eprintln!("FAILED: {fault}");
    }
    eprintln!("{name}: {} after {seconds:.1} s", if good { "ok" } else { "FAILED" });
}

/// Short session timeouts, so that silent members are detected soon in both protocols. `--test-timeouts` removes the
/// initial rebalance delay.
fn group_config() -> Vec<(String, String)> {
    let session = groups::SESSION.as_millis();
    let mut config = Vec::new();
    for (key, value) in [("session.timeout.ms", session), ("heartbeat.interval.ms", session / 10)] {
        // Set both the default and the minimum.
        config.push((format!("group.consumer.{key}"), value.to_string()));
        config.push((format!("group.consumer.min.{key}"), value.to_string()));
    }
    config
}

async fn group_row(spec: ClusterSpec, group: &Group<'_>) -> anyhow::Result<GroupRow> {
    let begun = Instant::now();
    std::fs::create_dir_all(&group.logs)?;
    let mut cluster = Cluster::start(spec).await?;
    let mut progress = Progress::default();
    let outcome = group.run(&mut cluster, &mut progress).await.map_err(|error| format!("{error:#}"));
    let stopped = cluster.stop().await.map_err(|error| error.to_string());
    let trace = stopped.and_then(|()| judge_traces(cluster.traces()));
    let seconds = begun.elapsed().as_secs_f64();
    Ok(GroupRow { client: group.client, protocol: group.protocol, progress, outcome, trace, seconds })
}

/// Gives each scenario of a client its own cluster, so that they do not affect each other.
async fn row(harness: &Harness<'_>, dir: &Path, bench: &Bench<'_>, client: &'static Client) -> anyhow::Result<Row> {
    let begun = Instant::now();
    std::fs::create_dir_all(&bench.logs)?;
    let mut row = Row { client, versions: String::new(), cells: BTreeMap::new(), trace: None, seconds: 0.0 };
    let (mut traces, mut broken) = (Vec::new(), None);
    for scenario in harness.args.scenarios() {
        let spec = ClusterSpec { config: scenario.config(), ..harness.spec(&dir.join(scenario.name())) };
        let mut cluster = Cluster::start(spec).await?;
        let (outcome, stopped) = (bench.run(&mut cluster, scenario).await, cluster.stop().await);
        traces.extend_from_slice(cluster.traces());
        let outcome = outcome.and_then(|(cells, versions)| {
            row.cells.extend(cells.into_iter().map(|(compression, cell)| ((scenario, compression), cell)));
            row.versions = versions;
            Ok(stopped?)
        });
        if let Err(error) = outcome {
            broken = Some(format!("{}: the cluster: {error:#}", scenario.name()));
            break;
        }
    }
    row.trace = broken.map(Err).or_else(|| judge_traces_if_small(client.name, &traces));
    row.seconds = begun.elapsed().as_secs_f64();
    Ok(row)
}

/// Like [`judge_traces`], but None if the traces are larger than [`MAX_TRACE_BYTES`].
fn judge_traces_if_small(name: &str, traces: &[PathBuf]) -> Option<Result<u64, String>> {
    let bytes: u64 = traces.iter().filter_map(|path| path.metadata().ok()).map(|file| file.len()).sum();
    if bytes > MAX_TRACE_BYTES {
        eprintln!("{name}: the traces have {bytes} bytes, and are not checked");
        return None;
    }
    Some(judge_traces(traces))
}

/// Returns the number of events explained by the model, or the first one that it does not explain.
fn judge_traces(traces: &[PathBuf]) -> Result<u64, String> {
    let verdicts = validate_files(traces).map_err(|error| error.to_string())?;
    match verdicts.iter().find_map(|verdict| verdict.rejected_at.as_ref()) {
        Some(at) => Err(format!("{} line {}: {} ({})", at.file.display(), at.line, at.why, at.shown)),
        None => Ok(verdicts.iter().map(bellwether_oracle::Verdict::events).sum()),
    }
}

/// Installs all required clients, two in parallel, including their readers and the writer for groups.
fn install_all(clients: &[&'static Client], places: &Places) -> anyhow::Result<BTreeMap<&'static str, Installed>> {
    let mut needed: Vec<&'static Client> = clients.to_vec();
    for other in clients.iter().filter_map(|client| client.read_by).chain([catalog::WRITER]) {
        if !needed.iter().any(|client| client.name == other) {
            needed.extend(catalog::named(other));
        }
    }
    // Start with the slowest: Go compiles for most of a minute.
    needed.sort_by_key(|client| !matches!(client.kind, catalog::Kind::Go { .. }));
    let done = run_parallel(needed, 2, |client| {
        let outcome = install(client, places).with_context(|| format!("cannot install {}", client.name));
        Ok((client.name, outcome?))
    });
    done.into_iter().collect()
}

/// Processes all items, `at_a_time` in parallel. The results are in the order of the items.
fn run_parallel<T: Send, R: Send>(items: Vec<T>, at_a_time: usize, work: impl Fn(T) -> R + Sync) -> Vec<R> {
    let next = Mutex::new(items.into_iter().enumerate());
    let done = Mutex::new(BTreeMap::new());
    std::thread::scope(|scope| {
        for _ in 0..at_a_time {
            scope.spawn(|| {
                loop {
                    let item = next.lock().unwrap_or_else(PoisonError::into_inner).next();
                    let Some((i, item)) = item else { return };
                    let outcome = work(item);
                    done.lock().unwrap_or_else(PoisonError::into_inner).insert(i, outcome);
                }
            });
        }
    });
    done.into_inner().unwrap_or_else(PoisonError::into_inner).into_values().collect()
}

/// Concatenated unique values. Half of each value compresses well, and the other half does not. The values have only
/// letters, digits and `-`, since kcat reads lines.
fn values_of(count: usize, size: usize) -> Vec<u8> {
    const LETTERS: &[u8] = b"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789--";
    let mut bytes = Vec::with_capacity(count * size);
    let mut rng = Rng::new(0);
    for number in 0..count {
        let mut value = format!("record-{number:010}-").into_bytes();
        while value.len() < size {
            let random = rng.next();
            match value.len() < size / 2 {
                true => value.extend(std::iter::repeat_n(LETTERS[number % LETTERS.len()], 8)),
                false => value.extend((0..8).map(|i| LETTERS[(random >> (8 * i)) as usize % LETTERS.len()])),
            }
        }
        bytes.extend_from_slice(&value[..size]);
    }
    bytes
}

/// The head of the file: date, machine and number of records.
fn heading(took: Duration) -> anyhow::Result<String> {
    let output_of = |program: &str, arguments: &[&str]| -> anyhow::Result<String> {
        let output = Command::new(program).args(arguments).output().with_context(|| program.to_string())?;
        Ok(String::from_utf8_lossy(&output.stdout).trim().to_string())
    };
    let cores = std::thread::available_parallelism().map_or(0, usize::from);
    let mut text = String::from("# Clients\n\n");
    let _ = writeln!(
        text,
        "We test nine clients against our broker, two of them in two versions, and also Kafka Streams. A controller and three\n\
         brokers run as separate processes with their data on disk, and each kill is a SIGKILL. Topics have 6 partitions,\n\
         replication factor 3 and min.insync.replicas=2. [The tests' README](../tests/clients/README.md) has the method.\n\n\
         `cargo xtask clients {}` generated this page on {} at revision {},\n\
         on {} {} with {cores} cores, in {:.0} s. The command also prints each run's counts, times and errors.\n",
        std::env::args().skip(1).collect::<Vec<_>>().join(" "),
        output_of("date", &["-u", "+%Y-%m-%d"])?,
        output_of("git", &["-C", env!("CARGO_MANIFEST_DIR"), "rev-parse", "--short", "HEAD"])?,
        output_of("uname", &["-s"])?,
        output_of("uname", &["-m"])?,
        took.as_secs_f64(),
    );
    Ok(text)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parallel_work_keeps_the_order_of_results() {
        let slow_first = |i: u64| {
            std::thread::sleep(Duration::from_millis(20 - 4 * i));
            i * i
        };
        assert_eq!(run_parallel(vec![0, 1, 2, 3, 4], 2, slow_first), [0, 1, 4, 9, 16]);
    }

    #[test]
    fn values_are_unique_have_the_right_size_and_no_line_breaks() {
        let bytes = values_of(100, 64);
        let values: std::collections::BTreeSet<&[u8]> = bytes.chunks(64).collect();
        assert_eq!((bytes.len(), values.len()), (6_400, 100));
        assert!(bytes.iter().all(|b| b.is_ascii_alphanumeric() || *b == b'-'));
    }
}
