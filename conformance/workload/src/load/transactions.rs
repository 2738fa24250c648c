//! A load of transactions: processors that consume, transform and produce, and readers with `read_committed`.
//!
//! It has its own two topics, which never risk acknowledged records, and runs beside a [`super::Load`] or alone. All
//! processors read the same input and write to the same partitions, so their transactions interleave.

mod process;
mod processor;
mod reader;

use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use bellwether_env::sim::Rng;
use bellwether_env::task::{Boxed, JoinHandle};
use bellwether_env::time;
use serde::{Deserialize, Serialize};

use super::{Work, plan};
use crate::history::{TransactionHistory, TransactionJudgement};
use crate::journal::Journal;
use bellwether_client::{Client, ClientError, LATEST, TransactionProtocol};

const PARTITIONS: i32 = TransactionLoad::PARTITIONS;

/// The plan of one client of a [`TransactionLoad`].
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub enum TransactionalPlan {
    /// Writes an output for each input, with the input offsets in the same transaction.
    Processor(ProcessorPlan),
    /// Reads a partition of the output with `read_committed`.
    Reader {
        /// The partition.
        partition: i32,
        /// `client.rack`: reads from a follower if the leader names one (KIP-392).
        rack: Option<String>,
    },
}

/// The plan of the successive processes that use one transactional id.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub struct ProcessorPlan {
    /// `transactional.id`, and `group.id`.
    pub id: String,
    /// The protocol.
    pub protocol: TransactionProtocol,
    /// Whether each transaction has a new producer. That protects the older protocol from late messages.
    pub restarts: bool,
    /// `transaction.timeout.ms`.
    pub timeout_ms: u64,
    /// Average pause between two transactions.
    pub every_ms: u64,
}

impl ProcessorPlan {
    /// A processor whose transactions time out after a second.
    pub fn new(id: &str, protocol: TransactionProtocol, every_ms: u64) -> ProcessorPlan {
        ProcessorPlan { id: id.to_owned(), protocol, restarts: false, timeout_ms: 1_000, every_ms }
    }
}

/// Settings shared by all clients of a [`TransactionLoad`].
#[derive(Clone, Debug, Default)]
pub struct TransactionConfig {
    /// The prefix of the load's topics, groups and transactional ids.
    pub prefix: String,
    /// Whether transactions also read the output, which can show reads of their own writes, and cycles.
    pub reads_output: bool,
    /// Whether UNKNOWN_SERVER_ERROR only ends a process, as other fatal errors do. Otherwise it is a finding.
    pub survives_server_errors: bool,
    /// Where clients note their operations.
    pub journal: Journal,
}

impl TransactionConfig {
    /// The names of the input and of the output.
    pub fn topics(&self) -> [String; 2] {
        ["txn-input", TransactionLoad::OUTPUT].map(|topic| format!("{}{topic}", self.prefix))
    }
}

/// State shared by all clients.
struct Shared {
    config: TransactionConfig,
    input: String,
    output: String,
    history: Mutex<TransactionHistory>,
    stopping: AtomicBool,
}

impl Shared {
    fn history(&self) -> MutexGuard<'_, TransactionHistory> {
        self.history.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn is_stopping(&self) -> bool {
        self.stopping.load(Ordering::Relaxed)
    }
}

/// A running load of transactions. Dropping it aborts all clients.
pub struct TransactionLoad {
    client: Client,
    shared: Arc<Shared>,
    clients: Vec<(TransactionalPlan, JoinHandle<Vec<String>>)>,
}

impl Drop for TransactionLoad {
    fn drop(&mut self) {
        self.clients.iter().for_each(|(_, task)| task.abort());
    }
}

impl TransactionLoad {
    /// The topic that transactions write to.
    pub const OUTPUT: &str = "txn-output";
    /// Number of partitions of the input, of the output, and of the coordinators' topics.
    pub const PARTITIONS: i32 = 2;
    /// Broker configurations for a short run: few partitions for coordinators, and timeouts that are noticed soon.
    pub const BROKER_CONFIG: &[(&str, &str)] = &[
        ("offsets.topic.num.partitions", "2"),
        ("transaction.state.log.num.partitions", "2"),
        ("transaction.abort.timed.out.transaction.cleanup.interval.ms", "100"),
    ];

    /// Creates the topics, including those of the coordinators. Three brokers must be running.
    pub async fn prepare(client: &Client, journal: Journal) -> Result<TransactionLoad, ClientError> {
        let client = client.sibling();
        // With short segments, transactions span several, and brokers recover from producer snapshots.
        let configs = [("min.insync.replicas", "2"), ("segment.ms", "2000")];
        let config = TransactionConfig { journal, ..TransactionConfig::default() };
        for topic in config.topics() {
            client.create_topic(&topic, PARTITIONS, 3, &configs).await?;
        }
        client.coordinator(Self::OUTPUT).await?;
        client.transaction_coordinator(Self::OUTPUT).await?;
        Ok(TransactionLoad::on(client, config))
    }

    /// A load on [`TransactionConfig::topics`], which must exist with at least [`Self::PARTITIONS`] partitions.
    pub fn on(client: Client, config: TransactionConfig) -> TransactionLoad {
        let [input, output] = config.topics();
        let shared = Shared { config, input, output, history: Mutex::default(), stopping: AtomicBool::new(false) };
        TransactionLoad { client, shared: Arc::new(shared), clients: Vec::new() }
    }

    /// Starts a client with `spawn`. Its random choices depend only on `seed` and its plan.
    pub fn start(&mut self, plan: &TransactionalPlan, seed: u64, spawn: impl FnOnce(Work) -> JoinHandle<Vec<String>>) {
        self.clients.push((plan.clone(), spawn(self.work(plan, seed))));
    }

    fn work(&self, plan: &TransactionalPlan, seed: u64) -> Work {
        let (client, shared, rng) = (self.client.sibling(), self.shared.clone(), Rng::new(seed ^ plan::hash(plan)));
        match plan.clone() {
            TransactionalPlan::Processor(plan) => Box::pin(processor::run(client, shared, plan, rng)),
            TransactionalPlan::Reader { partition, rack } => {
                Box::pin(reader::run(client, shared, partition, rack.unwrap_or_default(), rng))
            }
        }
    }

    /// The numbers of commits and aborts that were confirmed so far.
    pub fn confirmed(&self) -> (usize, usize) {
        self.shared.history().confirmed()
    }

    /// Ends the load, once the cluster is healthy. Open transactions must end, each transactional id must commit once
    /// more, and the output is read back. Returns everything that failed, and the judgement.
    /// If `stuck` completes first, this judges only what the clients have seen until then.
    pub async fn finish(mut self, stuck: impl Future<Output = ()>) -> (Vec<String>, TransactionJudgement) {
        let mut findings = Vec::new();
        let ending = async {
            self.stop(&mut findings).await;
            self.close().await
        };
        let closed = tokio::select! {
            biased;
            closed = ending => closed,
            () = stuck => Err("transactions make no progress".to_owned()),
        };
        let history = self.shared.history();
        let judgement = if closed.is_ok() { history.check() } else { history.check_without_log() };
        findings.extend(closed.err());
        (findings, judgement)
    }

    async fn stop(&mut self, findings: &mut Vec<String>) {
        self.shared.stopping.store(true, Ordering::Relaxed);
        let deadline = time::now() + 2 * self.client.config().retry_timeout;
        for (plan, task) in &mut self.clients {
            match time::timeout_at(deadline, &mut *task).await {
                Ok(Ok(found)) => findings.extend(found),
                Ok(Err(_)) => findings.push(format!("a client task panicked: {plan:?}")),
                Err(_) => findings.push(format!("a transactional client hangs: {plan:?}")),
            }
            task.abort();
        }
    }

    fn close(&self) -> Boxed<'_, Result<(), String>> {
        Box::pin(async move {
            let unreadable = |error| format!("cannot read back {}: {error}", self.shared.output);
            // Wait for open transactions first: a producer's next marker would end its hanging transaction, and hide it.
            self.settle().await.map_err(unreadable)?;
            // The last commits also ensure that this client reads back from current leaders.
            for (plan, _) in &self.clients {
                if let TransactionalPlan::Processor(plan) = plan {
                    let last = processor::commit_once_more(&self.client, &self.shared, plan).await;
                    last.map_err(|error| format!("{} cannot commit in a healthy cluster: {error}", plan.id))?;
                }
            }
            self.settle().await.map_err(unreadable)?;
            for partition in 0..PARTITIONS {
                reader::read_back(&self.client, &self.shared, partition).await.map_err(unreadable)?;
            }
            Ok(())
        })
    }

    /// Waits until the transactions in the output are decided, or the client's retry timeout expires.
    async fn settle(&self) -> Result<(), ClientError> {
        let deadline = time::now() + self.client.config().retry_timeout;
        for partition in 0..PARTITIONS {
            let end = self.client.list_offset(&self.shared.output, partition, LATEST).await?;
            loop {
                let stable = self.client.last_stable_offset(&self.shared.output, partition).await?;
                if stable >= end || time::now() >= deadline {
                    self.shared.history().settled(partition, stable, end);
                    break;
                }
                time::sleep(Duration::from_millis(50)).await;
            }
        }
        Ok(())
    }
}
