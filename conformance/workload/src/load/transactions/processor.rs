//! Runs the processes of one transactional id, and chooses what happens to each transaction.

use std::sync::Arc;
use std::time::Duration;

use bellwether_env::sim::Rng;
use bellwether_env::task::JoinSet;
use bellwether_env::time;

use super::process::{Process, Step, Transaction};
use super::{PARTITIONS, ProcessorPlan, Shared, reader};
use crate::journal::{Kind, Operation};
use crate::load::is_expected_under_faults;
use bellwether_client::{Client, ClientError, Consumer, Request, ResponseError, Route, TransactionProtocol};

/// What happens to a transaction after some of its steps.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Ending {
    Commit,
    /// The process aborts, and rewinds to the committed offsets.
    Abort,
    /// The process aborts, and its producer bumps its epoch, as after a record that has timed out (KIP-360).
    AbortAndBump,
    /// The process replaces its producer, and keeps its consumer. It also does so after any error.
    NewProducer,
    /// The process aborts while a record is still on its way.
    HastyAbort,
    /// The process stalls for about the transaction's timeout, and then tries to commit.
    Stall,
    /// The process dies.
    Crash,
    /// The next process starts while this one still tries to commit.
    Zombie,
    /// The process gives up the transaction by asking for a new epoch (KIP-360).
    NewEpoch,
}

impl Ending {
    fn choose(rng: &mut Rng) -> Ending {
        match rng.below(28) {
            0..3 => Ending::Abort,
            3..6 => Ending::HastyAbort,
            6 => Ending::Stall,
            7 => Ending::Crash,
            8..10 => Ending::Zombie,
            10 => Ending::NewEpoch,
            11..13 => Ending::AbortAndBump,
            13 => Ending::NewProducer,
            _ => Ending::Commit,
        }
    }
}

/// Errors that a correct process gets if it is fenced, its transaction has ended, or its request reaches a broker that
/// has been replaced.
const REFUSALS: [ResponseError; 7] = [
    ResponseError::ProducerFenced,
    ResponseError::InvalidProducerEpoch,
    ResponseError::InvalidProducerIdMapping,
    ResponseError::InvalidTxnState,
    ResponseError::TransactionAbortable,
    ResponseError::ConcurrentTransactions,
    ResponseError::OffsetOutOfRange,
];

fn is_expected(error: &ClientError, plan: &ProcessorPlan, shared: &Shared) -> bool {
    if error.broker_error() == Some(ResponseError::UnknownServerError) {
        return shared.config.survives_server_errors;
    }
    // After a late record of an earlier transaction in the same epoch, Kafka refuses all higher sequence numbers
    // (`ProducerAppendInfo.checkSequence`).
    if error.broker_error() == Some(ResponseError::OutOfOrderSequenceNumber) {
        return plan.protocol == TransactionProtocol::Older && !plan.restarts;
    }
    is_expected_under_faults(error) || error.broker_error().is_some_and(|error| REFUSALS.contains(&error))
}

/// Starts one process after the other, until the load stops.
pub(super) async fn run(client: Client, shared: Arc<Shared>, plan: ProcessorPlan, rng: Rng) -> Vec<String> {
    let detours = [(); 2].map(|()| Route::new(client.sibling()));
    let no_retries = client.with_retry_timeout(Duration::ZERO);
    let consumer =
        |partition| Consumer::new(&no_retries, &shared.output, partition, 0, Duration::ZERO).read_committed();
    let output = (0..PARTITIONS).filter(|_| shared.config.reads_output).map(consumer).collect();
    let consumer = Route::new(client.sibling());
    let mut processor = Processor { client, consumer, shared, plan, rng, detours, output, background: JoinSet::new() };
    while !processor.shared.is_stopping() {
        match processor.run_process().await {
            Ok(()) => {}
            Err(error) if is_expected(&error, &processor.plan, &processor.shared) => {
                time::sleep(processor.client.config().backoff).await
            }
            Err(error) => return vec![format!("{} cannot continue: {error}", processor.plan.id)],
        }
    }
    processor.background.shutdown().await;
    Vec::new()
}

/// Commits a last transaction in all partitions, and adds the final input offsets to the history.
pub(super) async fn commit_once_more(
    client: &Client,
    shared: &Arc<Shared>,
    plan: &ProcessorPlan,
) -> Result<(), ClientError> {
    let deadline = time::now() + client.config().retry_timeout;
    loop {
        let attempt = async {
            let mut process = Process::start(client, Route::new(client.clone()), shared, plan).await?;
            let transaction = process.begin(&Vec::from_iter(0..PARTITIONS)).await?;
            process.commit(transaction).await?;
            process.fetch_offsets().await?;
            shared.history().consumed(&plan.id, process.offsets);
            Ok(())
        };
        match attempt.await {
            // A late InitProducerId of an earlier process may still fence this one.
            Err(error) if is_expected(&error, plan, shared) && time::now() < deadline => {
                time::sleep(10 * client.config().backoff).await;
            }
            outcome => return outcome,
        }
    }
}

struct Processor {
    client: Client,
    /// The consumer of the current process, which outlives its producers.
    consumer: Route,
    shared: Arc<Shared>,
    plan: ProcessorPlan,
    rng: Rng,
    /// Late requests alternate between these separate connections, so that other requests can overtake them.
    detours: [Route; 2],
    /// A consumer for each partition of the output, if transactions read it.
    output: Vec<Consumer>,
    /// Zombies and late requests.
    background: JoinSet<()>,
}

impl Processor {
    async fn run_process(&mut self) -> Result<(), ClientError> {
        let mut process = Process::start(&self.client, self.consumer.clone(), &self.shared, &self.plan).await?;
        while !self.shared.is_stopping() {
            while self.background.try_join_next().is_some() {}
            let transaction = self.open(&mut process).await?;
            self.read_output(&transaction).await;
            let Some(survivor) = self.end(process, transaction).await? else { break };
            process = survivor;
            self.maybe_repeat(process.producer.recent().last());
            // Often there is no pause, so that the next request races with the markers of this transaction.
            match self.rng.below(4) {
                0 => {}
                1 => process.fetch_offsets().await?,
                _ => time::sleep(self.up_to(4 * self.plan.every_ms)).await,
            }
            if self.plan.restarts {
                break;
            }
        }
        Ok(())
    }

    /// Begins a transaction, and takes at least one of its steps.
    async fn open(&mut self, process: &mut Process) -> Result<Transaction, ClientError> {
        let (first, count) = (self.rng.below(PARTITIONS as u64) as i32, 1 + self.rng.below(3) as i32);
        let partitions: Vec<i32> = (first..first + count).map(|n| n % PARTITIONS).collect();
        let mut transaction = process.begin(&partitions).await?;
        // The offsets may be sent at any point.
        let steps = transaction.steps.len() as u64;
        transaction.steps.rotate_right(self.rng.below(steps) as usize);
        for _ in 0..=self.rng.below(steps) {
            process.step(&mut transaction).await?;
            let recent = process.producer.recent();
            let any = recent.get(self.rng.below(recent.len() as u64) as usize);
            self.maybe_repeat(any);
        }
        Ok(transaction)
    }

    async fn read_output(&mut self, transaction: &Transaction) {
        if self.output.is_empty() {
            return;
        }
        // Gives the other processors time to write.
        time::sleep(self.up_to(self.plan.every_ms)).await;
        for (partition, consumer) in (0..).zip(&mut self.output) {
            let poll = Operation::new(&self.plan.id, Kind::Poll).within(&transaction.name);
            // Errors are ignored: the next transaction reads again.
            let _ = reader::poll(consumer, &self.shared, partition, poll).await;
        }
    }

    /// Ends a transaction in a random way. Returns the process if it can run another transaction.
    async fn end(
        &mut self,
        mut process: Process,
        mut transaction: Transaction,
    ) -> Result<Option<Process>, ClientError> {
        let older = self.plan.protocol == TransactionProtocol::Older;
        match Ending::choose(&mut self.rng) {
            Ending::Commit => {
                let abort = process.producer.end_request(false);
                process.commit(transaction).await?;
                // An application that misses the response to its commit may try to abort.
                self.maybe_repeat(Some(&abort));
            }
            Ending::Abort => {
                process.abort(transaction).await?;
                process.fetch_offsets().await?;
            }
            Ending::AbortAndBump => {
                process.abort(transaction).await?;
                self.bump(&mut process).await?;
            }
            Ending::HastyAbort => {
                if let Some(Step::Write(partition, value)) = transaction.steps.pop_front() {
                    let output = &self.shared.output;
                    process.note(&transaction, Kind::Send, |send| send.on(output, partition).of([&value]).with("late"));
                    let write = process.producer.prepare_write(output, partition, value).await?;
                    self.send_late(write.clone(), 5);
                    self.send_late(write, 25);
                }
                process.abort(transaction).await?;
                // Without a new epoch, the partition's next sequence number is unknown.
                if older {
                    return Ok(None);
                }
            }
            Ending::Stall => {
                time::sleep(Duration::from_millis(self.plan.timeout_ms) + self.up_to(200)).await;
                process.commit(transaction).await?;
            }
            Ending::NewEpoch if !older => self.bump(&mut process).await?,
            Ending::NewProducer | Ending::NewEpoch => return Ok(None),
            Ending::Crash => {
                self.reconnect();
                return Ok(None);
            }
            Ending::Zombie => {
                // The zombie wakes up while its successor is getting an epoch, or is already working.
                let longest_ms = if self.rng.below(3) == 0 { 30 } else { 300 };
                let asleep = self.up_to(longest_ms);
                self.reconnect();
                self.background.spawn(async move {
                    time::sleep(asleep).await;
                    // The result is ignored here: the history checks what happened to the zombie's transaction.
                    let _ = process.commit(transaction).await;
                });
                return Ok(None);
            }
        }
        Ok(Some(process))
    }

    /// Gives the next process its own connections, and a consumer that knows no coordinator.
    fn reconnect(&mut self) {
        self.client = self.client.sibling();
        self.consumer = Route::new(self.client.sibling());
    }

    /// Bumps the producer's epoch. A copy of the request may arrive as a retry, or several epochs later.
    async fn bump(&mut self, process: &mut Process) -> Result<(), ClientError> {
        let request = process.producer.init_request();
        process.init().await?;
        match self.rng.below(3) {
            0 => self.send_late(request, 5),
            1 => self.send_late(request, 500),
            _ => {}
        }
        Ok(())
    }

    fn maybe_repeat(&mut self, request: Option<&Request>) {
        if let Some(request) = request.filter(|_| self.rng.below(4) == 0) {
            self.send_late(request.clone(), 60);
        }
    }

    /// Sends a request as a slow network would deliver it: later, and with nobody waiting for the response.
    fn send_late(&mut self, request: Request, within_ms: u64) {
        self.detours.rotate_left(1);
        let (route, delay) = (self.detours[0].clone(), self.up_to(within_ms));
        let (journal, id) = (self.shared.config.journal.clone(), self.plan.id.clone());
        self.background.spawn(async move {
            time::sleep(delay).await;
            let entry = journal.begin(|| Operation::new(&id, Kind::Late).with(&request.to_string()));
            entry.end(&route.send_once(&request).await);
        });
    }

    fn up_to(&mut self, ms: u64) -> Duration {
        Duration::from_millis(self.rng.below(ms))
    }
}
