//! Runs a client as processors that read, transform and write in transactions, while they and the brokers are killed.

mod input;
mod judge;
mod processors;
mod table;

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::sync::Arc;
use std::time::{Duration, Instant};

use anyhow::{Context as _, ensure};
use bellwether_client::{Client as Admin, ClientConfig, LATEST, Topic};
use bellwether_trace::NodeId;
use bellwether_workload::cluster::{Cluster, ClusterSpec};

use crate::PARTITIONS;
use crate::catalog::{Client, Processing};
use crate::groups::group_config;
use crate::install::Installed;
use crate::program::Program;
use crate::report::{Output, Records};
use crate::traces::judge_traces;
pub(crate) use input::{Input, line};
use judge::{Counts, Expected, Readings, judge};
use processors::Processors;
pub(crate) use table::{Row, markdown};

pub(crate) const INPUT: &str = "input";
const OUTPUT: &str = "output";
const GROUP: &str = "processors";
const TRANSACTION_STATE: &str = "__transaction_state";
/// Maximum time to wait for anything.
pub(crate) const WAIT_TIMEOUT: Duration = Duration::from_secs(60);

/// The process that a step kills.
#[derive(Clone, Copy, Debug)]
enum Victim {
    Member,
    /// The leader of an output partition.
    Leader,
    TransactionCoordinator,
    GroupCoordinator,
}

/// The victims of one round, in order.
const ROUND: [Victim; 4] = [Victim::Member, Victim::TransactionCoordinator, Victim::Leader, Victim::GroupCoordinator];

/// The parameters of a run.
pub(crate) struct Run<'a> {
    pub(crate) client: &'static Client,
    pub(crate) processing: Processing,
    pub(crate) processor: &'a Installed,
    /// The client that reads the output.
    pub(crate) reader: &'a Installed,
    pub(crate) kills: usize,
    /// Directory for the programs' standard error and state.
    pub(crate) dir: PathBuf,
}

/// Results collected so far, useful even if the run ends early.
#[derive(Debug, Default)]
struct Progress {
    versions: String,
    kills: usize,
    /// Number of processors that exited with an error and were replaced.
    exits: usize,
    /// The longest time from a kill until a later input was committed in every partition.
    longest_pause: Duration,
}

impl Run<'_> {
    /// Starts a cluster, runs all steps on it, and checks the output and the traces.
    pub(crate) async fn row(&self, mut spec: ClusterSpec) -> anyhow::Result<Row> {
        let begun = Instant::now();
        std::fs::create_dir_all(&self.dir)?;
        spec.config = group_config();
        for (name, value) in [
            ("min.insync.replicas", "2"),
            // One coordinator has all transactions, so killing it affects every processor.
            ("transaction.state.log.num.partitions", "1"),
            ("offsets.topic.num.partitions", "3"),
            ("transaction.abort.timed.out.transaction.cleanup.interval.ms", "200"),
        ] {
            spec.config.push((name.into(), value.into()));
        }
        let mut cluster = Cluster::start(spec).await?;
        let mut progress = Progress::default();
        let outcome = self.run(&mut cluster, &mut progress).await.map_err(|error| format!("{error:#}"));
        let stopped = cluster.stop().await.map_err(|error| error.to_string());
        let trace = stopped.and_then(|()| judge_traces(cluster.traces()));
        let seconds = begun.elapsed().as_secs_f64();
        Ok(Row { client: self.client.name, processing: self.processing, progress, outcome, trace, seconds })
    }

    async fn run(&self, cluster: &mut Cluster, progress: &mut Progress) -> anyhow::Result<Counts> {
        let admin = Admin::connect(&cluster.bootstrap(), ClientConfig::default()).await?;
        let bootstrap = cluster.bootstrap().join(",");
        for topic in [INPUT, OUTPUT] {
            admin.create_topic(topic, PARTITIONS, 3, &[]).await?;
        }
        let live = self.follow("live", "read_committed", &bootstrap)?;
        let mut processors = Processors::start(self, &bootstrap, progress)?;
        let input = Input::start(&admin);
        processors.wait_for_commits(&admin, 1).await.context("before the first kill")?;
        for (step, victim) in ROUND.into_iter().cycle().take(self.kills).enumerate() {
            let killed = self.kill(victim, step / ROUND.len(), cluster, &admin, &mut processors, &input).await;
            input.check()?;
            killed.with_context(|| format!("kill {} ({victim:?})", step + 1))?;
        }

        let end = input.stop().await?;
        processors.wait_for_commits(&admin, end).await.context("after the last input")?;
        let expected = Expected::new(self.processing, end);
        // Kafka Streams commits the offset of an input before it has counted the input's words, so wait for the output
        // too.
        let complete = processors.wait("the output is incomplete", |_| live.report().outputs.len() >= expected.count());
        let complete = complete.await;
        processors.finish().await?;

        let mut ends = BTreeMap::new();
        for partition in 0..PARTITIONS {
            ends.insert(partition, admin.list_offset(OUTPUT, partition, LATEST).await?);
        }
        let committed = self.follow("committed", "read_committed", &bootstrap)?;
        let uncommitted = self.follow("uncommitted", "read_uncommitted", &bootstrap)?;
        let readings = Readings {
            live: read_to(live, &ends).await.context("read_committed during the run")?,
            committed: read_to(committed, &ends).await.context("read_committed after the run")?,
            uncommitted: read_to(uncommitted, &ends).await.context("read_uncommitted")?,
        };
        // Report the error of `judge` first, since it names the missing output.
        let counts = judge(&expected, &readings).map_err(anyhow::Error::msg)?;
        complete.map(|()| counts)
    }

    /// Kills a process during a transaction, and waits for new commits. A broker is restarted only after those commits.
    async fn kill(
        &self,
        victim: Victim,
        round: usize,
        cluster: &mut Cluster,
        admin: &Admin,
        processors: &mut Processors<'_>,
        input: &Input,
    ) -> anyhow::Result<()> {
        self.wait_for_replicas(admin).await?;
        let broker = match victim {
            Victim::Member => None,
            Victim::Leader => Some(leader(admin, OUTPUT, round as i32 % PARTITIONS).await?),
            Victim::TransactionCoordinator => Some(leader(admin, TRANSACTION_STATE, 0).await?),
            Victim::GroupCoordinator => Some(admin.coordinator(GROUP).await?),
        };
        let slot = round % processors::COUNT;
        processors.wait_for_transaction(slot).await?;
        // A processor ends its transaction after 50 ms. Early rounds kill while the transaction is open, and later
        // rounds at about the time of the commit.
        tokio::time::sleep(Duration::from_millis(12) * (1 + round as u32 % 5)).await;
        match broker {
            Some(node) => cluster.kill(node)?,
            None => processors.kill(slot)?,
        }
        let killed = Instant::now();
        processors.progress.kills += 1;
        processors.wait_for_commits(admin, input.end() + 1).await?;
        processors.progress.longest_pause = processors.progress.longest_pause.max(killed.elapsed());
        if let Some(node) = broker {
            cluster.restart(node).await?;
        }
        Ok(())
    }

    /// Waits until all three replicas are in sync, so that two remain after the next kill.
    async fn wait_for_replicas(&self, admin: &Admin) -> anyhow::Result<()> {
        let mut topics = [INPUT, OUTPUT, TRANSACTION_STATE, "__consumer_offsets"].map(String::from).to_vec();
        if self.processing == Processing::WordCount {
            topics.extend(["repartition", "changelog"].map(|kind| format!("{GROUP}-counts-{kind}")));
        }
        for topic in &topics {
            admin
                .wait_for_topic(topic, WAIT_TIMEOUT, |t: &Topic| t.partitions.values().all(|p| p.isr.len() == 3))
                .await?;
        }
        Ok(())
    }

    /// Starts a reader of the output.
    fn follow(&self, name: &str, isolation: &str, bootstrap: &str) -> anyhow::Result<Program> {
        let arguments = [("mode", "follow"), ("bootstrap", bootstrap), ("topic", OUTPUT), ("isolation", isolation)];
        self.start(self.reader, &format!("reader-{name}"), &arguments)
    }

    fn start(&self, installed: &Installed, name: &str, named: &[(&str, &str)]) -> anyhow::Result<Program> {
        let mut arguments = vec!["--partitions".to_string(), PARTITIONS.to_string()];
        arguments.extend(named.iter().flat_map(|(name, value)| [format!("--{name}"), value.to_string()]));
        // These programs print values, so there are no checksums to compare.
        let records = Arc::new(Records::new(&[], 1, PARTITIONS));
        Program::start(installed, &arguments, &self.dir.join(format!("{name}.log")), &records, false)
    }
}

pub(crate) async fn leader(admin: &Admin, topic: &str, partition: i32) -> anyhow::Result<NodeId> {
    let metadata = admin.refresh(&[topic]).await?;
    let leader = metadata.topics.get(topic).and_then(|topic| topic.partitions.get(&partition)?.leader);
    leader.with_context(|| format!("{topic}-{partition} has no leader"))
}

/// Waits until a reader has reached these offsets, and returns what it read. A hanging transaction keeps the reader
/// from getting there.
async fn read_to(mut reader: Program, ends: &BTreeMap<i32, i64>) -> anyhow::Result<Vec<Output>> {
    let deadline = Instant::now() + WAIT_TIMEOUT;
    loop {
        let reached = reader.report().read_to.clone();
        if ends.iter().all(|(partition, end)| reached.get(partition) >= Some(end)) {
            break;
        }
        let waiting = reader.ended().is_none() && Instant::now() < deadline;
        ensure!(waiting, "it stopped at {reached:?}, and the logs end at {ends:?}: {}", reader.stderr_tail());
        tokio::time::sleep(Duration::from_millis(10)).await;
    }
    reader.release();
    reader.finish(WAIT_TIMEOUT).await?;
    let mut report = reader.report();
    report.check_contract()?;
    Ok(std::mem::take(&mut report.outputs))
}
