//! One process of a consume-transform-produce loop. Its transactions advance step by step, and are recorded in the
//! history.

use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;
use std::time::Duration;

use bellwether_wire::batch;
use bytes::Bytes;

use super::{PARTITIONS, ProcessorPlan, Shared};
use crate::history::TransactionIndex;
use crate::journal::{Entry, Kind, Operation};
use bellwether_client::{Acks, Client, ClientError, Consumer, Route, TransactionProtocol, TransactionalProducer};

/// Number of records that a process adds to the input when it finds no more.
const REFILL: usize = 30;

/// A step of a transaction before its end.
pub(super) enum Step {
    /// Write a record to this partition of the output.
    Write(i32, Bytes),
    /// Send the input offsets.
    Offsets,
}

/// An open transaction.
pub(super) struct Transaction {
    pub(super) index: TransactionIndex,
    /// Its name in reports.
    pub(super) name: String,
    /// The steps that remain.
    pub(super) steps: VecDeque<Step>,
    /// The input offsets if it commits.
    offsets: BTreeMap<i32, i64>,
}

pub(super) struct Process {
    pub(super) producer: TransactionalProducer,
    /// Fetches the committed offsets. As in real clients, it shares nothing with the producer, and stays with the
    /// coordinator that it knows until a request fails.
    consumer: Route,
    /// The committed input offsets.
    pub(super) offsets: BTreeMap<i32, i64>,
    /// By partition, the offset up to which it has fetched the input.
    fetched: BTreeMap<i32, i64>,
    shared: Arc<Shared>,
    plan: ProcessorPlan,
    /// The transactional id, which is also the group id.
    id: String,
    /// Whether its next transaction has the epoch of an earlier one.
    shares_epoch: bool,
}

impl Process {
    /// Fences earlier processes, and finds out where they stopped.
    pub(super) async fn start(
        client: &Client,
        consumer: Route,
        shared: &Arc<Shared>,
        plan: &ProcessorPlan,
    ) -> Result<Self, ClientError> {
        let timeout = Duration::from_millis(plan.timeout_ms);
        let id = format!("{}{}", shared.config.prefix, plan.id);
        let mut process = Process {
            producer: TransactionalProducer::new(client, &id, plan.protocol, timeout),
            consumer,
            id,
            offsets: BTreeMap::new(),
            fetched: BTreeMap::new(),
            shared: shared.clone(),
            plan: plan.clone(),
            shares_epoch: false,
        };
        process.init().await?;
        Ok(process)
    }

    /// Gets a new epoch, and continues at the committed offsets.
    pub(super) async fn init(&mut self) -> Result<(), ClientError> {
        let entry = self.shared.config.journal.begin(|| Operation::new(&self.plan.id, Kind::Init));
        entry.ended(self.producer.init().await)?;
        self.shares_epoch = false;
        self.shared.history().initialised(&self.plan.id);
        self.fetch_offsets().await
    }

    /// Continues at the group's committed offsets.
    pub(super) async fn fetch_offsets(&mut self) -> Result<(), ClientError> {
        let confirmed = self.shared.history().asks(&self.plan.id);
        self.offsets = self.consumer.stable_offsets(&self.id, &self.shared.input, PARTITIONS).await?;
        self.shared.history().told(confirmed, &self.offsets);
        Ok(())
    }

    /// Takes the next input from each of these partitions, and plans a transaction that writes their outputs to the
    /// partitions with the same numbers.
    pub(super) async fn begin(&mut self, partitions: &[i32]) -> Result<Transaction, ClientError> {
        let (mut offsets, mut inputs) = (self.offsets.clone(), Vec::new());
        for partition in partitions {
            let offset = offsets.entry(*partition).or_default();
            self.fetch_input(*partition, *offset).await?;
            inputs.push((*partition, *offset));
            *offset += 1;
        }
        let mut history = self.shared.history();
        let index = history.begins(&self.plan.id, self.shares_epoch);
        self.shares_epoch = self.plan.protocol == TransactionProtocol::Older;
        let name = history.name_of(index);
        let writes = inputs.into_iter().map(|input| Step::Write(input.0, history.output(index, input)));
        Ok(Transaction { index, name, steps: writes.chain([Step::Offsets]).collect(), offsets })
    }

    /// Fetches the input up to this offset. Inputs are identified by their offsets, so any process may add more.
    async fn fetch_input(&mut self, partition: i32, offset: i64) -> Result<(), ClientError> {
        let (client, fetched) = (self.producer.client(), self.fetched.entry(partition).or_default());
        while *fetched <= offset {
            let mut consumer =
                Consumer::new(client, &self.shared.input, partition, offset, Duration::ZERO).read_committed();
            if consumer.poll().await?.records.is_empty() {
                let more = batch::build(&vec![(None, Some("input".into()), -1); REFILL], batch::NO_PRODUCER_ID, -1, -1);
                client.produce_batch(&self.shared.input, partition, Acks::All, more).await?;
            }
            *fetched = consumer.position();
        }
        Ok(())
    }

    /// Begins an operation of a transaction in the journal.
    pub(super) fn note(&self, of: &Transaction, kind: Kind, complete: impl FnOnce(Operation) -> Operation) -> Entry {
        self.shared.config.journal.begin(|| complete(Operation::new(&self.plan.id, kind).within(&of.name)))
    }

    /// Takes the next step, if one remains.
    pub(super) async fn step(&mut self, transaction: &mut Transaction) -> Result<(), ClientError> {
        match transaction.steps.pop_front() {
            Some(Step::Write(partition, value)) => {
                let entry =
                    self.note(transaction, Kind::Send, |send| send.on(&self.shared.output, partition).of([&value]));
                entry.ended(self.producer.write(&self.shared.output, partition, value).await)
            }
            Some(Step::Offsets) => {
                let entry =
                    self.note(transaction, Kind::SendOffsets, |send| send.with(&format!("{:?}", transaction.offsets)));
                entry.ended(self.producer.send_offsets(&self.id, &self.shared.input, &transaction.offsets).await)
            }
            None => Ok(()),
        }
    }

    /// Takes the remaining steps, and commits. A zombie goes on after errors: each of its requests must be refused.
    pub(super) async fn commit(&mut self, mut transaction: Transaction) -> Result<(), ClientError> {
        while !transaction.steps.is_empty() {
            let taken = self.step(&mut transaction).await;
            if !self.shared.history().is_fenced(transaction.index) {
                taken?;
            }
        }
        self.shared.history().commits(transaction.index);
        self.note(&transaction, Kind::CommitTransaction, |end| end).ended(self.producer.end(true).await)?;
        self.shared.history().ended(transaction.index, true);
        self.offsets = transaction.offsets;
        Ok(())
    }

    pub(super) async fn abort(&mut self, transaction: Transaction) -> Result<(), ClientError> {
        self.note(&transaction, Kind::AbortTransaction, |end| end).ended(self.producer.end(false).await)?;
        self.shared.history().ended(transaction.index, false);
        Ok(())
    }
}
