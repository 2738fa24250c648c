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

mod probes;
mod quorum;

use std::path::PathBuf;
use std::time::Duration;

use bellwether_env::sim::Rng;
use bellwether_env::{task, time};
use bellwether_trace::NodeId;

use crate::cluster::{Cluster, ClusterError, ClusterSpec};
use crate::history::{Judgement, TopicPartition, TransactionJudgement};
use crate::journal::Journal;
use crate::load::{
    ClientPlan, Load, LoadConfig, ProcessorPlan, QueueLoad, QueuePlan, SharedHistory, TransactionLoad,
    TransactionalPlan, lock,
};
use crate::processes::Processes;
use bellwether_client::{Client, ClientConfig, ClientError, Topic, TransactionProtocol};
use probes::Probes;
pub use quorum::{QuorumPlan, QuorumReport};

const TOPIC: &str = "verify";
const REPLICATION: usize = 3;
const MIN_ISR: &str = "2";

/// Parameters of the run.
#[derive(Clone, Debug)]
pub struct Plan {
    /// How often the leader of partition 0 is killed.
    pub kills: u32,
    /// At the end, kill two brokers together and restart them: writes must stop in between, and then resume. While they
    /// are down, and afterwards, partition 0 is reassigned and min.insync.replicas changed.
    pub starve: bool,
    /// Number of partitions, each with three replicas.
    pub partitions: i32,
    /// Records per batch of the producer with acks=all.
    pub batch: usize,
    /// Bytes per record.
    pub value_bytes: usize,
    /// Pause between two batches of the producer with acks=all.
    pub pace: Duration,
    /// Minimum number of batches acknowledged before and after each kill.
    pub batches_between: u64,
    /// How long the cluster may take to make progress after each step before it counts as stuck.
    pub patience: Duration,
}

impl Default for Plan {
    fn default() -> Plan {
        Plan {
            kills: 2,
            starve: false,
            partitions: 3,
            batch: 10,
            value_bytes: 100,
            pace: Duration::from_millis(3),
            batches_between: 100,
            patience: Duration::from_secs(15),
        }
    }
}

/// The results of a run.
#[derive(Clone, Debug, Default)]
pub struct ClusterReport {
    /// The judgement on what clients saw.
    pub judgement: Judgement,
    /// Other failures: a node that exited unexpectedly, a stuck cluster, a consumer position that is gone.
    pub findings: Vec<String>,
    /// Number of nodes killed with SIGKILL.
    pub kills: u32,
    /// Whether the plan was completed and the whole log read back.
    pub complete: bool,
    /// Time from each kill of a leader until clients see a new one.
    pub failovers: Vec<Duration>,
    /// The trace files of all processes.
    pub traces: Vec<PathBuf>,
}

impl ClusterReport {
    /// Whether clients saw nothing wrong.
    pub fn ok(&self) -> bool {
        self.findings.is_empty() && self.judgement.anomalies.is_empty()
    }
}

/// Runs the plan. Returns an error only if the cluster did not start; later failures are in the report.
pub async fn run(spec: ClusterSpec, plan: &Plan, progress: impl Fn(&str)) -> Result<ClusterReport, ClusterError> {
    Ok(start_and_drive(spec, plan, &QuorumPlan::single(), &[], progress).await?.cluster)
}

/// Like [`run`], with transactional clients beside the others.
pub async fn run_with_transactions(
    spec: ClusterSpec,
    plan: &Plan,
    progress: impl Fn(&str),
) -> Result<(ClusterReport, TransactionJudgement), ClusterError> {
    let report = run_with_quorum(spec, plan, &QuorumPlan::single(), progress).await?;
    Ok((report.cluster, report.transactions))
}

/// Like [`run_with_transactions`], with several controllers, of which the active one is killed too.
pub async fn run_with_quorum(
    mut spec: ClusterSpec,
    plan: &Plan,
    quorum: &QuorumPlan,
    progress: impl Fn(&str),
) -> Result<QuorumReport, ClusterError> {
    // The coordinators' topics must be as durable as the output.
    let config =
        TransactionLoad::BROKER_CONFIG.iter().chain(&[("min.insync.replicas", MIN_ISR)]).chain(quorum.config());
    let config = config.chain(QueueLoad::BROKER_CONFIG.iter().filter(|_| quorum.shares));
    spec.config.splice(0..0, config.map(|(name, value)| (name.to_string(), value.to_string())));
    start_and_drive(spec, plan, quorum, &plan.transactional_clients(), progress).await
}

async fn start_and_drive(
    spec: ClusterSpec,
    plan: &Plan,
    quorum: &QuorumPlan,
    transactional: &[TransactionalPlan],
    progress: impl Fn(&str),
) -> Result<QuorumReport, ClusterError> {
    progress("starting the cluster");
    let mut cluster = Cluster::new(spec, &quorum.controllers)?;
    cluster.start_all().await?;
    let mut report = drive(&mut cluster, plan, quorum, transactional, progress).await;
    report.cluster.kills = cluster.kills() - report.kills;
    report.cluster.traces = cluster.traces().to_vec();
    Ok(report)
}

/// Runs the plan on a running cluster, and stops the cluster at the end. The caller fills in the report's kills and
/// traces.
pub async fn carry_out(cluster: &mut impl Processes, plan: &Plan, progress: impl Fn(&str)) -> ClusterReport {
    drive(cluster, plan, &QuorumPlan::single(), &[], progress).await.cluster
}

/// Like [`carry_out`], with transactional clients beside the others. The brokers need
/// [`TransactionLoad::BROKER_CONFIG`].
pub async fn carry_out_with_transactions(
    cluster: &mut impl Processes,
    plan: &Plan,
    progress: impl Fn(&str),
) -> (ClusterReport, TransactionJudgement) {
    let report = carry_out_with_quorum(cluster, plan, &QuorumPlan::single(), progress).await;
    (report.cluster, report.transactions)
}

/// Like [`carry_out_with_transactions`], on a cluster that has the controllers of `quorum`.
pub async fn carry_out_with_quorum(
    cluster: &mut impl Processes,
    plan: &Plan,
    quorum: &QuorumPlan,
    progress: impl Fn(&str),
) -> QuorumReport {
    drive(cluster, plan, quorum, &plan.transactional_clients(), progress).await
}

async fn drive(
    cluster: &mut impl Processes,
    plan: &Plan,
    quorum: &QuorumPlan,
    transactional: &[TransactionalPlan],
    progress: impl Fn(&str),
) -> QuorumReport {
    let mut whole = QuorumReport::default();
    let history = SharedHistory::default();
    let run =
        Run { plan, quorum, cluster: &mut *cluster, history: history.clone(), report: &mut whole, transactions: None };
    let outcome = run.load_and_kill(transactional, &progress).await;
    let report = &mut whole.cluster;
    match outcome {
        Ok(judgement) => (report.complete, whole.transactions) = (true, judgement),
        Err(stopped) => report.findings.push(stopped.0),
    }
    progress("stopping the cluster");
    // Restart killed nodes whatever happened: traces of nodes that restarted and stopped are complete, so they can be
    // validated to the end.
    for node in cluster.down() {
        let back = time::timeout(plan.patience, cluster.restart(node)).await;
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
    whole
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
    quorum: &'a QuorumPlan,
    cluster: &'a mut C,
    history: SharedHistory,
    report: &'a mut QuorumReport,
    transactions: Option<TransactionLoad>,
}

impl<C: Processes> Run<'_, C> {
    async fn load_and_kill(
        mut self,
        transactional: &[TransactionalPlan],
        progress: &impl Fn(&str),
    ) -> Result<TransactionJudgement, Stopped> {
        let config = ClientConfig { patience: self.plan.patience, ..ClientConfig::default() };
        let stuck = |what: &str, error: ClientError| Stopped(format!("{what}: {error}"));
        let bootstrap = self.cluster.bootstrap();
        let client = Client::connect(&bootstrap, config).await.map_err(|e| stuck("no broker responds", e))?;
        client.wait_for_brokers(bootstrap.len()).await.map_err(|e| stuck("not all brokers are there", e))?;
        let replication = REPLICATION as i16;
        let configs = [("min.insync.replicas", MIN_ISR)];
        let created = client.create_topic(TOPIC, self.plan.partitions, replication, &configs).await;
        created.map_err(|e| stuck("the topic is not created", e))?;
        if !transactional.is_empty() {
            let prepared = TransactionLoad::prepare(&client).await;
            let load = self.transactions.insert(prepared.map_err(|e| stuck("cannot prepare transactions", e))?);
            transactional.iter().for_each(|plan| load.start(plan, 0, task::spawn));
        }
        let queue = self.start_queue(&client).await.map_err(|e| stuck("cannot prepare a share group", e))?;
        let load = Load::start(
            &client.with_retry_timeout(2 * self.plan.patience),
            LoadConfig { value_bytes: self.plan.value_bytes, ..LoadConfig::default() },
            &[self.plan.clients(), self.quorum.members()].concat(),
            &self.history,
            &mut Rng::new(0),
        );
        let probes = Probes::new(self.plan, &self.history);
        for kill in 1..=self.quorum.kills {
            // Most kills hit clients that are still recovering from the previous one.
            if kill % 4 == 1 {
                self.progress().await?;
            }
            progress(&format!("killing the active controller, {kill} of {}", self.quorum.kills));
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
        self.report.cluster.findings.extend(probes.sequences(&client).await.err());
        self.report.cluster.findings.extend(probes.followers(&client).await.err());
        if self.quorum.kills > 0 {
            self.check_quorum(&client).await?;
        }
        progress("reading everything back");
        self.report.cluster.findings.extend(load.finish().await);
        let (findings, judgement) = match self.transactions {
            Some(load) => load.finish().await,
            None => Default::default(),
        };
        self.report.cluster.findings.extend(findings);
        if let Some(queue) = queue {
            let (findings, judgement) = queue.finish().await;
            self.report.cluster.findings.extend(findings);
            self.report.shares = judgement;
        }
        self.cluster.check_alive()?;
        Ok(judgement)
    }

    /// Starts a writer and two members of a share group, if the plan has one.
    async fn start_queue(&self, client: &Client) -> Result<Option<QueueLoad>, ClientError> {
        if !self.quorum.shares {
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
        let moved = client.wait_for_topic(TOPIC, self.plan.patience, |topic| {
            topic.partitions.get(&0).is_some_and(|p| p.leader_epoch > epoch && p.leader.is_some_and(|l| l != victim))
        });
        moved.await.map_err(|e| Stopped(format!("no new leader after node {victim} was killed: {e}")))?;
        self.report.cluster.failovers.push(killed.elapsed());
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
        let seen = client.wait_for_topic(TOPIC, self.plan.patience, alone).await;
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
        let seen = client.wait_for_topic(TOPIC, self.plan.patience, moved).await;
        seen.map_err(|e| Stopped(format!("a replica was not removed: {e}")))?;
        client.reassign(TOPIC, 0, Some(all)).await.map_err(refused)?;
        self.in_sync(client).await?;
        Ok(())
    }

    /// Waits until every replica of every partition is in sync.
    async fn in_sync(&mut self, client: &Client) -> Result<Topic, Stopped> {
        let full = |topic: &Topic| topic.partitions.values().all(|p| p.isr.len() == REPLICATION && p.leader.is_some());
        let seen = client.wait_for_topic(TOPIC, self.plan.patience, full).await;
        self.cluster.check_alive()?;
        seen.map_err(|e| Stopped(format!("replicas did not get back in sync: {e}")))
    }

    /// Waits until a few more batches are acknowledged in partition 0. With transactions, it also waits for
    /// another commit, and for the first abort.
    async fn progress(&mut self) -> Result<(), Stopped> {
        let acknowledged = || lock(&self.history).acknowledged_batches(&first_partition());
        let goal = acknowledged() + self.plan.batches_between;
        let deadline = time::now() + self.plan.patience;
        let confirmed = || self.transactions.as_ref().map(TransactionLoad::confirmed);
        let (committed, _) = confirmed().unwrap_or_default();
        while acknowledged() < goal || confirmed().is_some_and(|(commits, aborts)| commits == committed || aborts == 0)
        {
            self.cluster.check_alive()?;
            if time::now() >= deadline {
                let seconds = self.plan.patience.as_secs();
                let what = if acknowledged() < goal { "records acknowledged" } else { "transactions ended" };
                return Err(Stopped(format!("the cluster is stuck: too few {what} in {seconds} s")));
            }
            time::sleep(Duration::from_millis(5)).await;
        }
        Ok(())
    }
}

impl Plan {
    /// The clients that write and read throughout.
    fn clients(&self) -> Vec<ClientPlan> {
        let pace = self.pace_ms();
        let producer = |acks, idempotent, batch, every_ms| ClientPlan::Producer {
            topic: TOPIC.into(),
            acks,
            idempotent,
            batch,
            every_ms,
        };
        let reader = |partition| ClientPlan::Reader { topic: TOPIC.into(), partition, rack: None };
        let producers = [producer(-1, true, self.batch, pace), producer(1, false, 2, 3 * pace)];
        producers.into_iter().chain((0..self.partitions).map(reader)).collect()
    }

    /// A processor for each protocol, and a reader for each partition. Kafka guarantees exactly-once processing to both
    /// processors.
    fn transactional_clients(&self) -> Vec<TransactionalPlan> {
        let every_ms = self.pace_ms().max(10);
        let newer = ProcessorPlan::new("billing", TransactionProtocol::Kip890, every_ms);
        let older =
            ProcessorPlan { restarts: true, ..ProcessorPlan::new("shipping", TransactionProtocol::Older, every_ms) };
        let readers =
            (0..TransactionLoad::PARTITIONS).map(|partition| TransactionalPlan::Reader { partition, rack: None });
        [newer, older].map(TransactionalPlan::Processor).into_iter().chain(readers).collect()
    }

    fn pace_ms(&self) -> u64 {
        u64::try_from(self.pace.as_millis()).unwrap_or(u64::MAX)
    }
}

fn first_partition() -> TopicPartition {
    TopicPartition { topic: TOPIC.into(), partition: 0 }
}
