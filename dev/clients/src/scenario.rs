//! Runs one client in one scenario: writes a topic for each compression type in parallel, reads them back and compares.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::{Duration, Instant};

use anyhow::{bail, ensure};
use bellwether_client::{Client as Admin, ClientConfig, LATEST};
use bellwether_trace::NodeId;
use bellwether_workload::cluster::Cluster;

use crate::catalog::{Client, Sends};
use crate::install::Installed;
use crate::judge::{Expected, judge};
use crate::program::Program;
use crate::report::Records;

/// What happens while a client writes.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, clap::ValueEnum)]
pub(crate) enum Scenario {
    /// Nothing. The client writes without idempotence, and starts reading after all records are written.
    Steady,
    /// A leader is killed with SIGKILL and restarted. The client writes with idempotence if it supports that, and reads
    /// at the same time.
    Kill,
}

impl Scenario {
    pub(crate) fn name(self) -> &'static str {
        match self {
            Scenario::Steady => "steady",
            Scenario::Kill => "kill",
        }
    }

    /// The settings of its cluster, besides `--test-timeouts`.
    pub(crate) fn config(self) -> Vec<(String, String)> {
        let session_ms = match self {
            // If a slow broker were fenced, a producer without idempotence would rightly write records twice.
            Scenario::Steady => "60000",
            // Under this load, a flush can take over a second, and the controller answers no heartbeat meanwhile. With
            // the test session of 500 ms, all brokers would be fenced, and sarama may fail a batch that has no leader.
            Scenario::Kill => "3000",
        };
        vec![("broker.session.timeout.ms".into(), session_ms.into())]
    }
}

/// The result for one compression type.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum Cell {
    /// All records are there and equal. `again` counts allowed duplicates.
    Good { again: u64 },
    /// The reason for a failure.
    Bad(String),
}

/// Parameters shared by all scenarios of a client.
pub(crate) struct Bench<'a> {
    pub(crate) client: &'a Client,
    pub(crate) writer: &'a Installed,
    pub(crate) reader: &'a Installed,
    pub(crate) compressions: Vec<&'static str>,
    pub(crate) records: Arc<Records>,
    /// The file with the values, and the size of each.
    pub(crate) values: &'a Path,
    pub(crate) size: usize,
    /// Directory for the programs' standard error.
    pub(crate) logs: PathBuf,
    /// Minimum duration in seconds for writing the second half while a leader is killed.
    pub(crate) seconds: f64,
    /// Maximum time to wait for anything.
    pub(crate) timeout: Duration,
    /// The broker to kill, if it leads a partition of every topic.
    pub(crate) victim: NodeId,
}

/// The cells of a scenario, and the versions reported by the programs.
pub(crate) type Outcome = (BTreeMap<&'static str, Cell>, String);

/// The writer and the reader of a topic.
struct Pair {
    compression: &'static str,
    topic: String,
    writer: Option<Program>,
    reader: Option<Program>,
    /// The first error.
    wrong: Option<String>,
}

impl Pair {
    /// Keeps the first error; later ones may be consequences.
    fn note<T>(&mut self, who: &str, outcome: anyhow::Result<T>) {
        if let Err(error) = outcome {
            self.wrong.get_or_insert_with(|| format!("{who}: {error:#}"));
        }
    }

    fn acknowledged(&self) -> usize {
        self.writer.as_ref().map_or(0, |writer| writer.report().acknowledged.len())
    }
}

impl Bench<'_> {
    /// Runs a scenario. An error means that the cluster failed, not the client.
    pub(crate) async fn run(&self, cluster: &mut Cluster, scenario: Scenario) -> anyhow::Result<Outcome> {
        let admin = Admin::connect(&cluster.bootstrap(), ClientConfig::default()).await?;
        let mut pairs = Vec::new();
        for compression in self.compressions.iter().copied() {
            let topic = format!("{}-{}-{compression}", self.client.name, scenario.name());
            let config = [("min.insync.replicas", "2")];
            admin.create_topic(&topic, self.records.partitions, 3, &config).await?;
            pairs.push(Pair { compression, topic, writer: None, reader: None, wrong: None });
        }
        for pair in &pairs {
            let whole = |t: &bellwether_client::Topic| t.partitions.values().all(|p| p.isr.len() == 3);
            admin.wait_for_topic(&pair.topic, self.timeout, whole).await?;
        }
        let bootstrap = cluster.bootstrap().join(",");
        match scenario {
            Scenario::Steady => self.steady(&bootstrap, &mut pairs).await,
            Scenario::Kill => self.kill(&bootstrap, cluster, &admin, &mut pairs).await?,
        }
        cluster.check_alive()?;
        let mut all_versions = Vec::new();
        let mut cells = BTreeMap::new();
        for pair in pairs {
            for program in [&pair.writer, &pair.reader].into_iter().flatten() {
                let versions = program.report().versions.clone();
                if !versions.is_empty() && !all_versions.contains(&versions) {
                    all_versions.push(versions);
                }
            }
            cells.insert(pair.compression, self.cell(&pair, scenario));
        }
        Ok((cells, all_versions.join("; read by ")))
    }

    /// Writes an existing topic without compression, and then reads it.
    pub(crate) async fn write_and_read(&self, bootstrap: &str, topic: String) -> Cell {
        let mut pairs = [Pair { compression: "none", topic, writer: None, reader: None, wrong: None }];
        self.steady(bootstrap, &mut pairs).await;
        self.cell(&pairs[0], Scenario::Steady)
    }

    fn cell(&self, pair: &Pair, scenario: Scenario) -> Cell {
        let (Some(writer), Some(reader), None) = (&pair.writer, &pair.reader, &pair.wrong) else {
            return Cell::Bad(pair.wrong.clone().unwrap_or_else(|| "it did not start".into()));
        };
        let once = scenario == Scenario::Steady || self.client.sends == Sends::Idempotent;
        let expected = Expected { once, read_after: scenario == Scenario::Steady };
        match judge(&self.records, &writer.report(), &reader.report(), expected) {
            Ok(again) => Cell::Good { again },
            Err(why) => Cell::Bad(why),
        }
    }

    fn start(&self, who: &str, scenario: Scenario, bootstrap: &str, pair: &Pair) -> anyhow::Result<Program> {
        let idempotent = scenario == Scenario::Kill && self.client.sends == Sends::Idempotent;
        let count = self.records.count();
        let (gate, second_gate, seconds) = match scenario {
            Scenario::Steady => (0, 0, 0.0),
            Scenario::Kill => (count / 2, count - count / 8, self.seconds),
        };
        let mut arguments = Vec::new();
        for (name, value) in [
            ("mode", who.to_string()),
            ("bootstrap", bootstrap.to_string()),
            ("topic", pair.topic.clone()),
            ("partitions", self.records.partitions.to_string()),
            ("records", count.to_string()),
            ("values", self.values.display().to_string()),
            ("size", self.size.to_string()),
            ("compression", pair.compression.to_string()),
            ("idempotence", if idempotent { "on" } else { "off" }.to_string()),
            ("gate", gate.to_string()),
            ("second-gate", second_gate.to_string()),
            ("seconds", seconds.to_string()),
        ] {
            arguments.extend([format!("--{name}"), value]);
        }
        let installed = if who == "produce" { self.writer } else { self.reader };
        let log = self.logs.join(format!("{}.{who}.log", pair.topic));
        Program::start(installed, &arguments, &log, &self.records, self.client.headers)
    }

    fn start_all(&self, who: &str, scenario: Scenario, bootstrap: &str, pairs: &mut [Pair]) {
        for pair in pairs.iter_mut().filter(|pair| pair.wrong.is_none()) {
            match self.start(who, scenario, bootstrap, pair) {
                Ok(program) if who == "produce" => pair.writer = Some(program),
                Ok(program) => pair.reader = Some(program),
                Err(error) => pair.note::<()>(who, Err(error)),
            }
        }
    }

    async fn steady(&self, bootstrap: &str, pairs: &mut [Pair]) {
        self.start_all("produce", Scenario::Steady, bootstrap, pairs);
        self.finish_writers(pairs).await;
        self.start_all("consume", Scenario::Steady, bootstrap, pairs);
        let all: BTreeMap<i32, i64> =
            (0..self.records.partitions).map(|partition| (partition, self.records.in_partition(partition))).collect();
        for pair in pairs.iter_mut() {
            self.finish_reader(pair, &all).await;
        }
    }

    async fn finish_writers(&self, pairs: &mut [Pair]) {
        for pair in pairs {
            if let Some(writer) = &mut pair.writer {
                let outcome = writer.finish(self.timeout).await;
                // Check this first: otherwise the reader would wait for the failed records, and the error would name
                // the reader.
                let written = writer.report().none_failed().map_err(anyhow::Error::msg);
                pair.note("the producer", outcome.and(written));
            }
        }
    }

    /// Waits until a reader has reached these end offsets, then stops it.
    async fn finish_reader(&self, pair: &mut Pair, ends: &BTreeMap<i32, i64>) {
        let Some(reader) = &mut pair.reader else { return };
        let read_all = |reader: &mut Program| {
            let report = reader.report();
            ends.iter().all(|(partition, end)| *end == 0 || report.read_to.get(partition) >= Some(end))
        };
        let read = until(self.timeout, reader, "it did not read to the end", read_all).await;
        if read.is_err() {
            let read = reader.report().reads.len();
            let why = read_error(read, ends.values().sum(), reader);
            pair.note("the consumer", read_failed(why));
            return;
        }
        reader.release();
        let outcome = reader.finish(self.timeout).await;
        pair.note("the consumer", outcome);
    }

    async fn kill(
        &self,
        bootstrap: &str,
        cluster: &mut Cluster,
        admin: &Admin,
        pairs: &mut [Pair],
    ) -> anyhow::Result<()> {
        self.start_all("consume", Scenario::Kill, bootstrap, pairs);
        for pair in pairs.iter_mut() {
            if let Some(reader) = &mut pair.reader {
                let partitions = self.records.partitions as usize;
                let knows = |reader: &mut Program| reader.report().ranges.len() == partitions;
                let ready = until(self.timeout, reader, "it did not start reading", knows).await;
                pair.note("the consumer", ready);
            }
        }
        self.start_all("produce", Scenario::Kill, bootstrap, pairs);
        let count = self.records.count();
        self.wait_for_writers(pairs, |_, acknowledged| acknowledged >= count * 2 / 5).await;
        // Each writer waits halfway through its records (`--gate`), or soon will. Release them together, so that they
        // write the second half at the same pace.
        open_gates(pairs);
        self.wait_for_writers(pairs, |_, acknowledged| acknowledged >= count / 2 + count / 50).await;

        let (victim, led) = self.leader(admin, pairs).await?;
        cluster.kill(victim)?;
        for (pair, led) in pairs.iter_mut().zip(&led) {
            let middle = self.in_the_middle(pair, led);
            pair.note("the kill", middle);
        }
        let at_kill: Vec<usize> = pairs.iter().map(Pair::acknowledged).collect();
        // On a busy machine, one writer can be seconds ahead of another. The second gate has kept it from finishing.
        open_gates(pairs);
        for pair in pairs.iter() {
            let moved = |t: &bellwether_client::Topic| {
                t.partitions.values().all(|p| p.leader.is_some_and(|leader| leader != victim))
            };
            admin.wait_for_topic(&pair.topic, self.timeout, moved).await?;
        }
        // Let the clients continue without the broker for a while.
        self.wait_for_writers(pairs, |i, acknowledged| acknowledged >= (at_kill[i] + count / 8).min(count)).await;
        cluster.restart(victim).await?;
        self.finish_writers(pairs).await;
        for pair in pairs.iter_mut() {
            let mut ends = BTreeMap::new();
            for partition in 0..self.records.partitions {
                ends.insert(partition, admin.list_offset(&pair.topic, partition, LATEST).await?);
            }
            self.finish_reader(pair, &ends).await;
        }
        Ok(())
    }

    /// Waits until the writers have enough acknowledgements, or have exited.
    async fn wait_for_writers(&self, pairs: &mut [Pair], enough: impl Fn(usize, usize) -> bool) {
        for (i, pair) in pairs.iter_mut().enumerate() {
            if let Some(writer) = &mut pair.writer {
                let far = |writer: &mut Program| enough(i, writer.report().acknowledged.len());
                let outcome = until(self.timeout, writer, "it made no progress", far).await;
                pair.note("the producer", outcome);
            }
        }
    }

    /// Finds a broker that leads a partition of every topic, and these partitions. Prefers the chosen victim, but
    /// leaders may have changed.
    async fn leader(&self, admin: &Admin, pairs: &[Pair]) -> anyhow::Result<(NodeId, Vec<Vec<i32>>)> {
        let names: Vec<&str> = pairs.iter().map(|pair| pair.topic.as_str()).collect();
        let metadata = admin.refresh(&names).await?;
        for node in std::iter::once(self.victim).chain(metadata.brokers.keys().copied()) {
            let led = |name: &&str| {
                let partitions = metadata.topics.get(*name).map(|topic| &topic.partitions).into_iter().flatten();
                partitions.filter(|(_, p)| p.leader == Some(node)).map(|(i, _)| *i).collect::<Vec<_>>()
            };
            let led: Vec<Vec<i32>> = names.iter().map(led).collect();
            if led.iter().all(|partitions| !partitions.is_empty()) {
                return Ok((node, led));
            }
        }
        bail!("no broker leads a partition of each of {names:?}")
    }

    /// Checks that the writer had started but not finished writing to a partition led by the killed broker.
    fn in_the_middle(&self, pair: &Pair, led: &[i32]) -> anyhow::Result<()> {
        let Some(writer) = pair.writer.as_ref().filter(|_| pair.wrong.is_none()) else { return Ok(()) };
        let report = writer.report();
        for partition in led {
            let there = report.acknowledged.iter().filter(|ack| ack.partition == *partition).count() as i64;
            if 0 < there && there < self.records.in_partition(*partition) {
                return Ok(());
            }
        }
        bail!("it was not in the middle of writing")
    }
}

fn open_gates(pairs: &mut [Pair]) {
    for writer in pairs.iter_mut().filter_map(|pair| pair.writer.as_mut()) {
        writer.open_gate();
    }
}

fn read_failed(why: String) -> anyhow::Result<()> {
    Err(anyhow::Error::msg(why))
}

fn read_error(read: usize, due: i64, reader: &Program) -> String {
    format!("it read {read} of {due} records: {}", reader.stderr_tail())
}

/// Waits for a condition of a running program.
async fn until(
    timeout: Duration,
    program: &mut Program,
    why: &str,
    mut reached: impl FnMut(&mut Program) -> bool,
) -> anyhow::Result<()> {
    let deadline = Instant::now() + timeout;
    while !reached(program) {
        program.report().none_failed().map_err(anyhow::Error::msg)?;
        if let Some(status) = program.ended()
            && !reached(program)
        {
            // The last lines of its output may still arrive.
            tokio::time::sleep(Duration::from_millis(100)).await;
            ensure!(reached(program), "it exited with {status}: {}", program.stderr_tail());
        }
        ensure!(Instant::now() < deadline, "{why} within {} s: {}", timeout.as_secs(), program.stderr_tail());
        tokio::time::sleep(Duration::from_millis(5)).await;
    }
    Ok(())
}
