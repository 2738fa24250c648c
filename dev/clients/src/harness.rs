//! Runs each kind of test on its clients, and gives each run its files and its cluster.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::{Duration, Instant};

use bellwether_kafka::Kafka;
use bellwether_trace::NodeId;
use bellwether_workload::cluster::{Cluster, ClusterSpec};

use crate::catalog::{self, Client, Processing, Protocol};
use crate::groups::{Group, Progress, group_config};
use crate::install::Installed;
use crate::parallel::{block_on, run_parallel};
use crate::plan::Args;
use crate::report::Records;
use crate::run_files::RunFiles;
use crate::scenario::Bench;
use crate::security::{self, Certificates, Node};
use crate::table::{GroupRow, Row};
use crate::traces::judge_traces;
use crate::values::{SIZE, values_of};
use crate::{PARTITIONS, franz_tests, shares, transactions};

const BROKERS: NodeId = 3;

/// Settings shared by all runs.
pub(crate) struct Harness<'a> {
    pub(crate) args: &'a Args,
    pub(crate) program: &'a Path,
    pub(crate) installed: &'a BTreeMap<&'static str, Installed>,
    pub(crate) files: &'a RunFiles,
}

impl Harness<'_> {
    /// Creates this many records, and a file with their values.
    fn records(&self, count: usize) -> anyhow::Result<(Arc<Records>, PathBuf)> {
        std::fs::create_dir_all(self.files.dir())?;
        let values = self.files.dir().join(format!("values-{count}"));
        let bytes = values_of(count, SIZE);
        std::fs::write(&values, &bytes)?;
        Ok((Arc::new(Records::new(&bytes, SIZE, PARTITIONS)), values))
    }

    fn spec(&self, dir: &Path) -> ClusterSpec {
        let mut spec = ClusterSpec::new(self.program, dir);
        spec.arguments = self.args.broker_arguments.clone();
        spec
    }

    /// Tests writing and reading, two clients in parallel: they spend some of their time waiting for a killed leader.
    pub(crate) fn rows(&self, clients: &[&'static Client], count: usize) -> anyhow::Result<Vec<Row>> {
        let (records, values) = self.records(count)?;
        let rows = run_parallel(clients.iter().copied().enumerate().collect(), 2, |(i, client)| {
            let dir = self.files.dir().join(client.name);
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
            self.files.end_run(&dir, row.good());
            Ok(row)
        });
        rows.into_iter().collect()
    }

    /// Tests groups, several in parallel: they spend most of their time waiting for timeouts.
    pub(crate) fn group_rows(&self, all: Vec<(&'static Client, Protocol)>) -> anyhow::Result<Vec<GroupRow>> {
        let (count, before, seconds) = if self.args.ci { (4_500, 30.0, 3.0) } else { (12_000, 60.0, 5.0) };
        let (records, values) = self.records(count)?;
        let rows = run_parallel(all, 3, |(client, protocol)| {
            let dir = self.files.dir().join(format!("{}-{}-group", client.name, protocol.name()));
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
            self.files.end_run(&dir, row.good());
            Ok(row)
        });
        rows.into_iter().collect()
    }

    /// Tests transactions, several clients in parallel: they spend most of their time waiting for timeouts.
    pub(crate) fn transaction_rows(
        &self,
        all: Vec<(&'static Client, Processing)>,
    ) -> anyhow::Result<Vec<transactions::Row>> {
        let rows = run_parallel(all, 3, |(client, processing)| {
            let dir = self.files.dir().join(format!("{}-transactions", client.name));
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
            self.files.end_run(&dir, summary.good());
            Ok(row)
        });
        rows.into_iter().collect()
    }

    /// Tests share groups, one client after the other: three members and a cluster keep two cores busy.
    pub(crate) fn share_rows(&self, clients: Vec<&'static Client>) -> anyhow::Result<Vec<shares::Row>> {
        let run = |client: &'static Client| {
            let dir = self.files.dir().join(format!("{}-shares", client.name));
            let run = shares::Run::new(client.name, &self.installed[client.name], dir.join("clients"));
            let row = block_on(run.row(self.spec(&dir), if self.args.ci { 2 } else { self.args.kills }))?;
            print_result(&row.summary.name, row.summary.good(), &row.summary.faults(), row.summary.seconds);
            self.files.end_run(&dir, row.summary.good());
            Ok(row)
        };
        clients.into_iter().map(run).collect()
    }

    /// Tests TLS, SASL and ACLs on one node, which all clients and franz-go's own tests share.
    pub(crate) fn security_rows(
        &self,
        clients: &[&'static Client],
        kafka: Option<&Kafka>,
        suite: Option<&franz_tests::Suite>,
    ) -> anyhow::Result<(Vec<security::Row>, Vec<franz_tests::Row>)> {
        if clients.is_empty() {
            return Ok((Vec::new(), Vec::new()));
        }
        let dir = self.files.dir().join("security");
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
    pub(crate) fn franz_rows(
        &self,
        suite: &franz_tests::Suite,
        tests: impl Iterator<Item = &'static str>,
    ) -> anyhow::Result<Vec<franz_tests::Row>> {
        let run = |test| {
            let dir = self.files.dir().join(test);
            let row = block_on(suite.row(test, self.spec(&dir)))?;
            print_result(&row.summary.name, row.summary.good(), &row.summary.faults(), row.summary.seconds);
            self.files.end_run(&dir, row.summary.good());
            Ok(row)
        };
        tests.map(run).collect()
    }
}

/// Prints the result of a run as soon as it is known.
pub(crate) fn print_result(name: &str, good: bool, faults: &[String], seconds: f64) {
    for fault in faults {
        eprintln!("FAILED: {fault}");
    }
    eprintln!("{name}: {} after {seconds:.1} s", if good { "ok" } else { "FAILED" });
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
    let mut row = Row { client, versions: String::new(), cells: BTreeMap::new(), trace: Ok(0), seconds: 0.0 };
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
    row.trace = broken.map_or_else(|| judge_traces(&traces), Err);
    row.seconds = begun.elapsed().as_secs_f64();
    Ok(row)
}
