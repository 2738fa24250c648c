//! Runs a simulation, and checks its trace and clients.

use std::collections::BTreeMap;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::{Arc, Mutex, MutexGuard, OnceLock, PoisonError};
use std::time::Duration;

use bellwether_broker::Rules;
use bellwether_client::{Client, ClientConfig, ClientError};
use bellwether_env::sim::{Counts, Latency, Rng, World};
use bellwether_env::time;
use bellwether_oracle::reader::{BadRun, Ending, Run, TraceFile};
use bellwether_oracle::{Rules as ModelRules, Verdict, judge};
use bellwether_trace::{Header, NodeId, write_header, write_line};
use bellwether_workload::history::{
    ClusterHistory, QueueCounts, QueueJudgement, TransactionCounts, TransactionJudgement,
};
use bellwether_workload::journal::Journal;
use bellwether_workload::load::{self, Load, LoadConfig, QueueLoad, SharedHistory, TransactionLoad};
use bellwether_workload::verify::{Plan, carry_out};

use crate::activity::{self, Activity};
use crate::budget::Budget;
use crate::cluster::{BROKERS, CLIENTS, Cluster, ClusterConfig, host};
use crate::faults;
use crate::generate::{self, PARTITIONS, TOPIC};
use crate::quorum::Quorum;
use crate::quorum::operator::{self, Operator};
use crate::simulation::{KIP_890, Simulation};
use crate::trace::Trace;

/// The result of a simulation.
#[derive(Debug)]
pub struct RunResult {
    /// The verdict on the trace.
    pub verdict: Verdict,
    /// The trace.
    pub trace: TraceFile,
    /// The simulated time that passed.
    pub simulated: Duration,
    /// The simulation's event counts.
    pub counts: Counts,
    /// Failures that are visible without the trace: anomalies, and clients or nodes that hang.
    pub findings: Vec<String>,
    /// The anomalies among the findings, counted by kind.
    pub anomalies: BTreeMap<&'static str, u64>,
    /// What the clients did, and which faults were injected.
    pub activity: Activity,
}

impl RunResult {
    /// The first failure; None if there was none.
    pub fn complaint(&self) -> Option<String> {
        let rejected = self.verdict.rejected_at.as_ref().map(|at| {
            let id = at.id.as_ref().map(|id| format!("[{id}] ")).unwrap_or_default();
            format!("the model does not allow `{}`: {id}{}", at.event, at.why)
        });
        rejected.or_else(|| self.findings.first().cloned())
    }

    /// The kind of failure, without details that differ between simulations.
    pub fn kind(&self) -> Option<String> {
        let rejected = self.verdict.rejected_at.as_ref().map(|at| {
            // Drop everything from the first value on.
            let why = at.why.split(|c: char| c.is_ascii_digit() || c == '[').next().unwrap_or_default();
            format!("{} {:?} {why}", at.event, at.id)
        });
        rejected.or_else(|| Some(self.findings.first()?.chars().filter(|c| !c.is_ascii_digit()).collect()))
    }

    /// The trace in the format read by `validate`.
    pub fn text(&self) -> Vec<u8> {
        let mut text = Vec::new();
        write_header(&mut text, &self.trace.header);
        for line in &self.trace.lines {
            write_line(&mut text, line.n, line.s, line.l, &line.event);
        }
        text
    }
}

/// Failures and anomalies seen by clients.
#[derive(Default)]
pub(crate) struct Observed {
    findings: Vec<String>,
    anomalies: BTreeMap<&'static str, u64>,
    transactions: TransactionCounts,
    queue: QueueCounts,
}

impl Observed {
    pub(crate) fn of(findings: Vec<String>) -> Observed {
        Observed { findings, ..Observed::default() }
    }

    fn with(mut self, transactions: &TransactionJudgement) -> Observed {
        for anomaly in &transactions.anomalies {
            self.findings.push(anomaly.to_string());
            *self.anomalies.entry(anomaly.kind.key()).or_default() += 1;
        }
        Observed { transactions: transactions.counts, ..self }
    }

    fn with_queue(mut self, queue: QueueJudgement) -> Observed {
        for (kind, anomaly) in queue.anomalies {
            self.findings.push(anomaly);
            *self.anomalies.entry(kind).or_default() += 1;
        }
        Observed { queue: queue.counts, ..self }
    }
}

/// Runs a simulation with these rules enabled in the brokers.
pub fn run(simulation: &Simulation, rules: Rules) -> RunResult {
    let mut setup = ClusterConfig::new(simulation.quorum.clone(), rules);
    setup.keeps_journal = simulation.records_operations;
    setup.budget = Budget::of_simulation(simulation.lasts_ms);
    if !simulation.queue.is_empty() {
        setup.settings.extend(QueueLoad::BROKER_CONFIG);
    }
    simulate(("a simulation", simulation.seed), setup, async |cluster| {
        let mut seen = run_load(simulation, cluster).await.unwrap_or_else(|stuck| Observed::of(vec![stuck]));
        seen.findings.extend(cluster.shut_down_all().await);
        seen
    })
}

/// Runs the cluster part of `bellwether verify` in simulated time.
pub fn verify(seed: u64, plan: &Plan, rules: Rules) -> RunResult {
    let quorum = Quorum { controllers: plan.controllers.clone(), ..Quorum::default() };
    let setup = ClusterConfig { settings: QueueLoad::BROKER_CONFIG.into(), ..ClusterConfig::new(quorum, rules) };
    simulate(("verify", seed), setup, async |cluster| {
        let report = carry_out(cluster, plan, |_| {}).await;
        let mut anomalies = BTreeMap::new();
        report.judgement.anomalies.iter().for_each(|anomaly| *anomalies.entry(anomaly.kind()).or_default() += 1);
        let wrong = report.judgement.anomalies.iter().map(ToString::to_string);
        let findings = report.findings.into_iter().chain(wrong).collect();
        Observed { findings, anomalies, ..Observed::default() }.with(&report.transactions).with_queue(report.shares)
    })
}

/// Runs `drive` on a cluster in a new simulation, and checks its trace.
pub(crate) fn simulate(
    (name, seed): (&str, u64),
    setup: ClusterConfig,
    drive: impl AsyncFnOnce(&mut Cluster) -> Observed,
) -> RunResult {
    let latency = Latency { at_once: 500, most_ms: 5 };
    let nodes = setup.nodes();
    let keeps_journal = setup.keeps_journal;
    // The trace uses the simulated clock, so it is created inside the simulation. It is kept here to survive a panic.
    let trace: OnceLock<Arc<Trace>> = OnceLock::new();
    let (mut counts, mut journal, mut faults) =
        ((Duration::ZERO, Counts::default()), Journal::default(), BTreeMap::new());
    // A panic in the broker is a finding like any other.
    let ran = catch_unwind(AssertUnwindSafe(|| {
        World::run(seed, latency, async |world| {
            let _listed = setup.budget.apply(&world, format!("{name}, seed {seed}"));
            let trace = trace.get_or_init(|| Arc::new(Trace::new(setup.budget))).clone();
            let mut cluster = Cluster::new(world.clone(), setup, trace);
            if keeps_journal {
                journal = Journal::start();
                cluster.journal = journal.clone();
            }
            cluster.start_all();
            let seen = drive(&mut cluster).await;
            counts = (world.elapsed(), world.counts());
            faults = std::mem::take(&mut cluster.faults);
            seen
        })
    }));
    let seen = ran.unwrap_or_else(|panic| Observed::of(vec![describe_panic(&*panic)]));
    let header = Header::new(&format!("seed-{seed}"), nodes, &[]);
    let lines = trace.get().map(|trace| std::mem::take(&mut *trace.lines())).unwrap_or_default();
    let order = (0..lines.len()).map(|at| (0, at)).collect();
    let trace = TraceFile { path: format!("seed-{seed}.ndjson").into(), header, lines, ending: Ending::Clean };
    let read: Result<Run, BadRun> = Ok(Run { id: trace.header.run.clone(), files: vec![trace], order });
    let verdict = judge(&read, ModelRules::ALL);
    let trace = read.ok().and_then(|run| run.files.into_iter().next()).unwrap_or_else(|| unreachable!("the one above"));
    let mut operations = journal.operations();
    if keeps_journal {
        operations.extend(activity::leaders(&trace.lines));
        operations.sort_by_key(|operation| operation.began);
    }
    RunResult {
        verdict,
        trace,
        simulated: counts.0,
        counts: counts.1,
        findings: seen.findings,
        anomalies: seen.anomalies,
        activity: Activity { transactions: seen.transactions, queue: seen.queue, faults, operations },
    }
}

pub(crate) fn describe_panic(panic: &(dyn std::any::Any + Send)) -> String {
    let text = panic.downcast_ref::<String>().map(String::as_str).or(panic.downcast_ref::<&str>().copied());
    format!("a panic: {}", text.unwrap_or("no message"))
}

/// How long a cluster without faults may take to recover.
const TIMEOUT: Duration = Duration::from_secs(60);

/// How long clients wait for a response before they close the connection. Their request may still arrive afterwards.
const REQUEST_TIMEOUT: Duration = Duration::from_secs(1);
/// Shorter than a classic member's session, so that a rebalance may complete without a member that does not rejoin.
const REBALANCE_TIMEOUT: Duration = Duration::from_secs(1);

/// How long an operator retries a command.
const OPERATOR_TIMEOUT: Duration = Duration::from_secs(3);

/// Runs the simulation's clients and faults on the cluster. Returns an error if the simulation cannot continue.
async fn run_load(simulation: &Simulation, cluster: &mut Cluster) -> Result<Observed, String> {
    let config = ClientConfig { retry_timeout: TIMEOUT, request_timeout: REQUEST_TIMEOUT, ..ClientConfig::default() };
    let client = Client::connect(&cluster.bootstrap(), config).await.map_err(|e| format!("no broker responds: {e}"))?;
    client.wait_for_brokers(BROKERS as usize).await.map_err(|e| format!("not all brokers are there: {e}"))?;
    let configs = [("min.insync.replicas", "2")];
    let partitions = if simulation.clients.len() > 2 { PARTITIONS } else { 1 };
    client.create_topic(TOPIC, partitions, 3, &configs).await.map_err(|e| format!("cannot create {TOPIC}: {e}"))?;
    let transactions = start_transactions(simulation, cluster, &client).await;
    let transactions = transactions.map_err(|e| format!("cannot prepare transactions: {e}"))?;
    let queue =
        start_queue(simulation, cluster, &client).await.map_err(|e| format!("cannot prepare a share group: {e}"))?;
    operator::prepare(&simulation.quorum, &client).await.map_err(|e| format!("cannot upgrade the quorum: {e}"))?;
    let history = SharedHistory::default();
    let clients: Vec<_> = simulation.clients.iter().map(|(_, plan)| plan.clone()).collect();
    let begun = time::now();
    let mut rng = Rng::new(simulation.seed);
    let config = LoadConfig {
        rebalance_timeout: REBALANCE_TIMEOUT,
        journal: cluster.journal.clone(),
        other_topic: Some(generate::TEMPORARY.to_owned()),
        ..LoadConfig::default()
    };
    let load = Load::start_on(&client, config, &clients, &history, &mut rng, |nth, client| {
        let number = simulation.clients.get(nth).map_or(nth, |(number, _)| *number);
        cluster.world.start(host(CLIENTS + number as NodeId), client)
    });
    let admin = client.with_retry_timeout(OPERATOR_TIMEOUT);
    let mut operator = Operator::new(&admin);
    let mut findings = faults::carry_out(simulation, cluster, &admin, &mut operator, &history).await;
    time::sleep_until(begun + Duration::from_millis(simulation.lasts_ms)).await;
    operator.finish(cluster, &client).await?;
    let in_sync = client.wait_for_topic(TOPIC, TIMEOUT, |topic| {
        topic.partitions.values().all(|p| p.isr.len() == p.replicas.len() && p.leader.is_some())
    });
    in_sync.await.map_err(|e| format!("replicas did not get back in sync: {e}"))?;
    // The temporary topic may be deleted by now. Its clients need it to finish.
    if simulation.clients.len() > 2 {
        load::carry_out(&client, &history, &generate::temporary_topic()).await;
    }
    let transactions = async {
        match transactions {
            Some(load) => load.finish(std::future::pending()).await,
            None => Default::default(),
        }
    };
    let (of_load, (of_transactions, transactions)) = tokio::join!(load.finish(), transactions);
    findings.extend(of_load.into_iter().chain(of_transactions));
    let (of_queue, queue) = match queue {
        Some(load) => load.finish().await,
        None => Default::default(),
    };
    let judgement = lock(&history).check();
    findings.extend(of_queue.into_iter().chain(judgement.anomalies()));
    Ok(Observed { findings, anomalies: judgement.kinds(), ..Observed::default() }.with(&transactions).with_queue(queue))
}

/// Starts the clients of the share group, if there are any, each on its own host.
async fn start_queue(
    simulation: &Simulation,
    cluster: &Cluster,
    client: &Client,
) -> Result<Option<QueueLoad>, ClientError> {
    if simulation.queue.is_empty() {
        return Ok(None);
    }
    let mut load = QueueLoad::prepare(client, cluster.journal.clone()).await?;
    for (number, plan) in &simulation.queue {
        load.start(*plan, simulation.seed, |work| cluster.world.start(host(CLIENTS + *number as NodeId), work));
    }
    Ok(Some(load))
}

/// Starts the transactional clients, if there are any, each on its own host.
async fn start_transactions(
    simulation: &Simulation,
    cluster: &Cluster,
    client: &Client,
) -> Result<Option<TransactionLoad>, ClientError> {
    if simulation.transactional.is_empty() {
        return Ok(None);
    }
    if simulation.transaction_version < KIP_890 {
        client.downgrade_feature("transaction.version", simulation.transaction_version).await?;
    }
    let mut load = TransactionLoad::prepare(client, cluster.journal.clone()).await?;
    for (number, plan) in &simulation.transactional {
        load.start(plan, simulation.seed, |work| cluster.world.start(host(CLIENTS + *number as NodeId), work));
    }
    Ok(Some(load))
}

fn lock(history: &Mutex<ClusterHistory>) -> MutexGuard<'_, ClusterHistory> {
    history.lock().unwrap_or_else(PoisonError::into_inner)
}
