//! The cluster run of `bellwether verify`: real processes under load, leaders killed, and everything read back at the
//! end.
//!
//! One idempotent producer with acks=all writes to every partition; its records must all be found. Another one writes
//! with acks=1, so that leaders have unreplicated records when they die. Consumers read throughout. The leader of
//! partition 0 is killed with SIGKILL and restarted several times. Before every second kill the followers are paused,
//! and the leader acknowledges records with acks=1 that are bound to be lost.
//!
//! With transactions, processors of both protocols and consumers with `read_committed` run through the same kills. With a
//! quorum, the active controller is killed first, so that its successor elects the leaders.

mod plan;
mod probes;
mod quorum;

use std::path::PathBuf;
use std::time::Duration;

use bellwether_env::sim::Rng;
use bellwether_env::{task, time};
use bellwether_trace::NodeId;

use crate::cluster::{Cluster, ClusterError, ClusterSpec};
use crate::history::{Judgement, QueueJudgement, TopicPartition, TransactionJudgement};
use crate::journal::Journal;
use crate::load::{Load, LoadConfig, QueueLoad, QueuePlan, SharedHistory, TransactionLoad, lock};
use crate::processes::Processes;
use bellwether_client::{Client, ClientConfig, ClientError, Topic};
pub use plan::Plan;
use probes::Probes;

const TOPIC: &str = "verify";
const REPLICATION: usize = 3;
const MIN_ISR: &str = "2";

/// The results of a run.
#[derive(Clone, Debug, Default)]
pub struct ClusterReport {
    /// What producers and readers saw.
    pub judgement: Judgement,
    /// What transactional clients saw.
    pub transactions: TransactionJudgement,
    /// What the members of the share group saw.
    pub shares: QueueJudgement,
    /// Other failures: a node that exited unexpectedly, a stuck cluster, a consumer position that is gone.
    pub findings: Vec<String>,
    /// Number of brokers killed with SIGKILL.
    pub kills: u32,
    /// How often the active controller was killed.
    pub controller_kills: u32,
    /// Whether the plan was completed and the whole log read back.
    pub complete: bool,
    /// Time from each kill of a leader until clients see a new one.
    pub failovers: Vec<Duration>,
    /// Time from each kill of the active controller until the cluster has acknowledged a new topic.
    pub controller_failovers: Vec<Duration>,
    /// The trace files of all processes.
    pub traces: Vec<PathBuf>,
}

impl ClusterReport {
    /// Whether clients saw nothing wrong.
    pub fn ok(&self) -> bool {
        self.findings.is_empty()
            && self.judgement.anomalies.is_empty()
            && self.transactions.anomalies.is_empty()
            && self.shares.anomalies.is_empty()
    }
}

/// Starts a cluster, and runs the plan. Returns an error only if the cluster did not start; later failures are in the
/// report.
pub async fn run(mut spec: ClusterSpec, plan: &Plan, progress: impl Fn(&str)) -> Result<ClusterReport, ClusterError> {
    let config = plan.broker_config().into_iter().map(|(name, value)| (name.to_owned(), value.to_owned()));
    spec.config.splice(0..0, config);
    progress("starting the cluster");
    let mut cluster = Cluster::new(spec, &plan.controllers)?;
    cluster.start_all().await?;
    let mut report = carry_out(&mut cluster, plan, progress).await;
    report.kills = cluster.kills() - report.controller_kills;
    report.traces = cluster.traces().to_vec();
    Ok(report)
}

/// Runs the plan on a running cluster, and stops the cluster at the end. The cluster must have the plan's controllers,
/// and the settings that its clients need, such as [`TransactionLoad::BROKER_CONFIG`]. The caller fills in the report's
/// kills and traces.
pub async fn carry_out(cluster: &mut impl Processes, plan: &Plan, progress: impl Fn(&str)) -> ClusterReport {
    let mut report = ClusterReport::default();
    let history = SharedHistory::default();
    let run = Run { plan, cluster: &mut *cluster, history: history.clone(), report: &mut report, transactions: None };
    match run.load_and_kill(&progress).await {
        Ok(judgement) => {
            report.complete = true;
            report.transactions = judgement;
        }
        Err(stopped) => report.findings.push(stopped.0),
    }
    progress("stopping the cluster");
    // Restart killed nodes whatever happened: traces of nodes that restarted and stopped are complete, so they can be
    // validated to the end.
    for node in cluster.down() {
        let back = time::timeout(plan.timeout, cluster.restart(node)).await;
        if let Ok(Err(error)) = back {
            report.findings.push(error.to_string());
        }
    }
    if let Err(error) = cluster.stop().await {
        report.findings.push(error.to_string());
    }
    let judgement = lock(&history).check();
    report.judgement = judgement.of_topics();
    for (name, group) in &judgement.groups {
        report.findings.extend(group.anomalies.iter().map(|anomaly| format!("group {name}: {anomaly}")));
    }
    let unknown = report.judgement.unknown;
    if report.complete && unknown > 0 {
        // The cluster was unavailable only for moments, so the producer's retries must have succeeded.
        report.findings.push(format!("{unknown} records with acks=all were not acknowledged"));
    }
    report
}

/// The finding that ended a run early.
struct Stopped(String);

impl From<ClusterError> for Stopped {
    fn from(error: ClusterError) -> Stopped {
        Stopped(error.to_string())
    }
}

struct Run<'a, C> {
    plan: &'a Plan,
    cluster: &'a mut C,
    history: SharedHistory,
    report: &'a mut ClusterReport,
    transactions: Option<TransactionLoad>,
}

impl<C: Processes> Run<'_, C> {
    async fn load_and_kill(mut self, progress: &impl Fn(&str)) -> Result<TransactionJudgement, Stopped> {
        let config = ClientConfig { retry_timeout: self.plan.timeout, ..ClientConfig::default() };
        let stuck = |what: &str, error: ClientError| Stopped(format!("{what}: {error}"));
        let bootstrap = self.cluster.bootstrap();
        let client = Client::connect(&bootstrap, config).await.map_err(|e| stuck("no broker responds", e))?;
        client.wait_for_brokers(bootstrap.len()).await.map_err(|e| stuck("not all brokers are there", e))?;
        let replication = REPLICATION as i16;
        let configs = [("min.insync.replicas", MIN_ISR)];
        let created = client.create_topic(TOPIC, self.plan.partitions, replication, &configs).await;
        created.map_err(|e| stuck("the topic is not created", e))?;
        if self.plan.transactions {
            let prepared = TransactionLoad::prepare(&client, Journal::default()).await;
            let load = self.transactions.insert(prepared.map_err(|e| stuck("cannot prepare transactions", e))?);
            self.plan.transactional_clients().iter().for_each(|plan| load.start(plan, 0, task::spawn));
        }
        let queue = self.start_queue(&client).await.map_err(|e| stuck("cannot prepare a share group", e))?;
        let load = Load::start(
            &client.with_retry_timeout(2 * self.plan.timeout),
            LoadConfig { value_bytes: self.plan.value_bytes, ..LoadConfig::default() },
            &self.plan.clients(),
            &self.history,
            &mut Rng::new(0),
        );
        let probes = Probes::new(self.plan, &self.history);
        for kill in 1..=self.plan.controller_kills {
            // Most kills hit clients that are still recovering from the previous one.
            if kill % 4 == 1 {
                self.progress().await?;
            }
            progress(&format!("killing the active controller, {kill} of {}", self.plan.controller_kills));
            self.kill_controller(&client).await?;
        }
        for kill in 1..=self.plan.kills {
            self.progress().await?;
            // Records stay unreplicated only while the followers are paused.
            let write_unreplicated = kill % 2 == 0 && bellwether_process::CAN_PAUSE;
            progress(&format!("killing the leader, {kill} of {}", self.plan.kills));
            self.kill_leader(&client, &probes, write_unreplicated).await?;
        }
        if self.plan.starve {
            progress("killing two of three brokers");
            self.starve(&client, &probes).await?;
        }
        self.progress().await?;
        self.report.findings.extend(probes.sequences(&client).await.err());
        self.report.findings.extend(probes.followers(&client).await.err());
        if self.plan.controller_kills > 0 {
            self.check_quorum(&client).await?;
        }
        progress("reading everything back");
        self.report.findings.extend(load.finish().await);
        let (findings, judgement) = match self.transactions {
            Some(load) => load.finish(std::future::pending()).await,
            None => Default::default(),
        };
        self.report.findings.extend(findings);
        if let Some(queue) = queue {
            let (findings, judgement) = queue.finish().await;
            self.report.findings.extend(findings);
            self.report.shares = judgement;
        }
        self.cluster.check_alive()?;
        Ok(judgement)
    }

    /// Starts a writer and two members of a share group, if the plan has one.
    async fn start_queue(&self, client: &Client) -> Result<Option<QueueLoad>, ClientError> {
        if !self.plan.shares {
            return Ok(None);
        }
        let mut load = QueueLoad::prepare(client, Journal::default()).await?;
        let member = |number, strict| QueuePlan::Member { number, max_records: 50, strict };
        for plan in [QueuePlan::Writer { every_ms: 50 }, member(1, false), member(2, true)] {
            load.start(plan, 0, task::spawn);
        }
        Ok(Some(load))
    }

    /// Kills the leader of partition 0, and waits until another broker leads and accepts writes. Then restarts the old
    /// leader, and waits until all replicas are in sync. With `write_unreplicated`, the old leader first acknowledges
    /// records that no follower has.
    async fn kill_leader(&mut self, client: &Client, probes: &Probes, write_unreplicated: bool) -> Result<(), Stopped> {
        let before = self.in_sync(client).await?;
        let partition =
            before.partitions.get(&0).ok_or_else(|| Stopped("partition 0 is not in the metadata".into()))?;
        let victim = partition.leader.ok_or_else(|| Stopped("partition 0 has no leader".into()))?;
        let followers: Vec<_> = partition.replicas.iter().copied().filter(|node| *node != victim).collect();
        if write_unreplicated {
            // Connect to the leader while the other brokers still respond.
            let client = client.sibling();
            let end = client.list_offset(TOPIC, 0, bellwether_client::LATEST).await;
            end.map_err(|e| Stopped(format!("the leader does not respond: {e}")))?;
            for node in &followers {
                self.cluster.pause(*node)?;
            }
            // Stay below the session timeout of a paused broker: the followers must remain in the ISR.
            let _ = time::timeout(Duration::from_millis(200), probes.write_unreplicated(&client)).await;
        }
        self.cluster.kill(victim)?;
        let killed = time::now();
        if write_unreplicated {
            for node in &followers {
                self.cluster.resume(*node)?;
            }
        }
        let epoch = partition.leader_epoch;
        let moved = client.wait_for_topic(TOPIC, self.plan.timeout, |topic| {
            topic.partitions.get(&0).is_some_and(|p| p.leader_epoch > epoch && p.leader.is_some_and(|l| l != victim))
        });
        moved.await.map_err(|e| Stopped(format!("no new leader after node {victim} was killed: {e}")))?;
        self.report.failovers.push(killed.elapsed());
        self.progress().await?;
        self.cluster.restart(victim).await?;
        self.in_sync(client).await?;
        Ok(())
    }

    /// Kills all brokers except the leader of partition 0, and restarts them once it is alone in the ISR.
    async fn starve(&mut self, client: &Client, probes: &Probes) -> Result<(), Stopped> {
        let before = self.in_sync(client).await?;
        let partition =
            before.partitions.get(&0).ok_or_else(|| Stopped("partition 0 is not in the metadata".into()))?;
        let victims: Vec<_> =
            partition.replicas.iter().copied().filter(|node| Some(*node) != partition.leader).collect();
        for node in &victims {
            self.cluster.kill(*node)?;
        }
        let alone = |topic: &Topic| topic.partitions.get(&0).is_some_and(|partition| partition.isr.len() == 1);
        let seen = client.wait_for_topic(TOPIC, self.plan.timeout, alone).await;
        seen.map_err(|e| Stopped(format!("killed brokers remain in the ISR: {e}")))?;
        probes.check_acks_all_rejected(client).await.map_err(Stopped)?;
        let refused = |what: &str, error: ClientError| Stopped(format!("{what}: {error}"));
        let config = async |value: &str| client.alter_config(TOPIC, "min.insync.replicas", Some(value)).await;
        config("3").await.map_err(|e| refused("min.insync.replicas", e))?;
        config(MIN_ISR).await.map_err(|e| refused("min.insync.replicas", e))?;
        // Keep the leader and one broker that is down: no replica may be removed before that broker is back.
        let two: Vec<_> = partition.leader.iter().chain(victims.first()).copied().collect();
        client.reassign(TOPIC, 0, Some(&two)).await.map_err(|e| refused("a reassignment", e))?;
        client.reassign(TOPIC, 0, None).await.map_err(|e| refused("cancelling a reassignment", e))?;
        for node in &victims {
            self.cluster.restart(*node).await?;
        }
        self.in_sync(client).await?;
        self.move_to_two(client, &two, &partition.replicas).await
    }

    /// Removes one replica of partition 0, and adds it again.
    async fn move_to_two(&mut self, client: &Client, two: &[NodeId], all: &[NodeId]) -> Result<(), Stopped> {
        let refused = |error: ClientError| Stopped(format!("a reassignment: {error}"));
        client.reassign(TOPIC, 0, Some(two)).await.map_err(refused)?;
        let moved = |topic: &Topic| topic.partitions.get(&0).is_some_and(|partition| partition.replicas == two);
        let seen = client.wait_for_topic(TOPIC, self.plan.timeout, moved).await;
        seen.map_err(|e| Stopped(format!("a replica was not removed: {e}")))?;
        client.reassign(TOPIC, 0, Some(all)).await.map_err(refused)?;
        self.in_sync(client).await?;
        Ok(())
    }

    /// Waits until every replica of every partition is in sync.
    async fn in_sync(&mut self, client: &Client) -> Result<Topic, Stopped> {
        let full = |topic: &Topic| topic.partitions.values().all(|p| p.isr.len() == REPLICATION && p.leader.is_some());
        let seen = client.wait_for_topic(TOPIC, self.plan.timeout, full).await;
        self.cluster.check_alive()?;
        seen.map_err(|e| Stopped(format!("replicas did not get back in sync: {e}")))
    }

    /// Waits until a few more batches are acknowledged in partition 0. With transactions, it also waits for
    /// another commit, and for the first abort.
    async fn progress(&mut self) -> Result<(), Stopped> {
        let acknowledged = || lock(&self.history).acknowledged_batches(&first_partition());
        let goal = acknowledged() + self.plan.batches_between;
        let deadline = time::now() + self.plan.timeout;
        let confirmed = || self.transactions.as_ref().map(TransactionLoad::confirmed);
        let (committed, _) = confirmed().unwrap_or_default();
        while acknowledged() < goal || confirmed().is_some_and(|(commits, aborts)| commits == committed || aborts == 0)
        {
            self.cluster.check_alive()?;
            if time::now() >= deadline {
                let seconds = self.plan.timeout.as_secs();
                let what = if acknowledged() < goal { "records acknowledged" } else { "transactions ended" };
                return Err(Stopped(format!("the cluster is stuck: too few {what} in {seconds} s")));
            }
            time::sleep(Duration::from_millis(5)).await;
        }
        Ok(())
    }
}

fn first_partition() -> TopicPartition {
    TopicPartition { topic: TOPIC.into(), partition: 0 }
}
