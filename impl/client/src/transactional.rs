//! The transactional producer, in the protocols before and since KIP-890. It has one request in flight.

mod offsets;
mod request;

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use bellwether_env::time;
use bellwether_wire::messages::add_partitions_to_txn_request::AddPartitionsToTxnTopic;
use bellwether_wire::messages::{
    AddPartitionsToTxnRequest, EndTxnRequest, InitProducerIdRequest, ProducerId, TransactionalId,
};
use bellwether_wire::{RequestKind, ResponseKind, StrBytes, Uuid, batch};
use bytes::Bytes;
use serde::{Deserialize, Serialize};

use super::{Acks, Client, ClientError, produce, topic_name};
use request::Target;
pub use request::{Request, Route};

/// The number of recent requests that a producer remembers: enough for about two transactions.
const REMEMBERED: usize = 10;

/// The protocol of a transactional producer. Brokers recognise it by the versions of its requests.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub enum TransactionProtocol {
    /// The producer adds partitions to its transactions, and keeps its epoch from one to the next.
    Older,
    /// Leaders add their partitions, and each transaction has its own epoch. Needs `transaction.version` 2.
    Kip890,
}

/// A producer with a transactional id. After an error, the state of its transaction is unknown until the next
/// [`TransactionalProducer::init`].
pub struct TransactionalProducer {
    route: Route,
    id: TransactionalId,
    protocol: TransactionProtocol,
    timeout: Duration,
    producer_id: ProducerId,
    epoch: i16,
    /// The next sequence number of each partition, in this epoch.
    sequences: BTreeMap<(String, i32), i32>,
    /// The partitions that it has added to the open transaction.
    added: BTreeSet<(String, i32)>,
    recent: Vec<Request>,
    key: Option<Bytes>,
}

impl TransactionalProducer {
    /// A producer without an epoch. `timeout` is its `transaction.timeout.ms`.
    pub fn new(client: &Client, id: &str, protocol: TransactionProtocol, timeout: Duration) -> Self {
        TransactionalProducer {
            route: Route::new(client.clone()),
            id: TransactionalId(StrBytes::from_string(id.to_owned())),
            protocol,
            timeout,
            producer_id: ProducerId(-1),
            epoch: -1,
            sequences: BTreeMap::new(),
            added: BTreeSet::new(),
            recent: Vec::new(),
            key: None,
        }
    }

    /// Gets a new epoch, which aborts an open transaction and fences earlier producers. A producer that already has an
    /// epoch sends it along, and is refused if another producer has taken over (KIP-360).
    pub async fn init(&mut self) -> Result<(), ClientError> {
        let ResponseKind::InitProducerId(response) = self.route.send(&self.init_request()).await? else {
            return Err(ClientError::Incomplete("InitProducerId".into()));
        };
        self.added.clear();
        self.enter_epoch(response.producer_id, response.producer_epoch);
        Ok(())
    }

    /// The request that would get a new epoch.
    pub fn init_request(&self) -> Request {
        let body = InitProducerIdRequest::default()
            .with_transactional_id(Some(self.id.clone()))
            .with_transaction_timeout_ms(i32::try_from(self.timeout.as_millis()).unwrap_or(i32::MAX))
            .with_producer_id(self.producer_id)
            .with_producer_epoch(self.epoch);
        self.to_coordinator(body)
    }

    /// Gives its next records this key.
    pub fn set_key(&mut self, key: Bytes) {
        self.key = Some(key);
    }

    /// Its producer id.
    pub fn id(&self) -> i64 {
        self.producer_id.0
    }

    /// Writes a record in the open transaction, or opens one with it.
    pub async fn write(&mut self, topic: &str, partition: i32, value: Bytes) -> Result<(), ClientError> {
        let request = self.prepare_write(topic, partition, value).await?;
        self.send(request).await.map(|_| ())
    }

    /// Like [`TransactionalProducer::write`], but returns the Produce request instead of sending it.
    pub async fn prepare_write(&mut self, topic: &str, partition: i32, value: Bytes) -> Result<Request, ClientError> {
        let place = (topic.to_owned(), partition);
        if self.protocol == TransactionProtocol::Older && self.added.insert(place.clone()) {
            let added = AddPartitionsToTxnTopic::default().with_name(topic_name(topic));
            let body = AddPartitionsToTxnRequest::default()
                .with_v3_and_below_transactional_id(self.id.clone())
                .with_v3_and_below_producer_id(self.producer_id)
                .with_v3_and_below_producer_epoch(self.epoch)
                .with_v3_and_below_topics(vec![added.with_partitions(vec![partition])]);
            self.send(self.to_coordinator(body)).await?;
        }
        let sequence = self.sequences.entry(place).or_default();
        let now = i64::try_from(time::wall().as_millis()).unwrap_or(i64::MAX);
        let batch = batch::build_transactional(
            &[(self.key.clone(), Some(value), now)],
            self.producer_id.0,
            self.epoch,
            *sequence,
        );
        *sequence += 1;
        let timeout = self.route.client().config().request_timeout;
        let body = produce::request((topic, Uuid::nil()), partition, Acks::All, timeout, batch);
        let body = body.with_transactional_id(Some(self.id.clone()));
        Ok(self.request(Target::Leader(topic.to_owned(), partition), body))
    }

    /// Commits or aborts the open transaction.
    pub async fn end(&mut self, commit: bool) -> Result<(), ClientError> {
        let ResponseKind::EndTxn(response) = self.send(self.end_request(commit)).await? else {
            return Err(ClientError::Incomplete("EndTxn".into()));
        };
        self.added.clear();
        if self.protocol == TransactionProtocol::Kip890 {
            self.enter_epoch(response.producer_id, response.producer_epoch);
        }
        Ok(())
    }

    /// The request that would end the open transaction.
    pub fn end_request(&self, commit: bool) -> Request {
        let body = EndTxnRequest::default()
            .with_transactional_id(self.id.clone())
            .with_producer_id(self.producer_id)
            .with_producer_epoch(self.epoch)
            .with_committed(commit);
        self.to_coordinator(body)
    }

    /// The latest requests of its transactions, oldest first.
    pub fn recent(&self) -> &[Request] {
        &self.recent
    }

    /// The client whose connections it uses.
    pub fn client(&self) -> &Client {
        self.route.client()
    }

    fn enter_epoch(&mut self, producer_id: ProducerId, epoch: i16) {
        (self.producer_id, self.epoch) = (producer_id, epoch);
        self.sequences.clear();
    }

    fn request(&self, target: Target, body: impl Into<RequestKind>) -> Request {
        Request { target, protocol: self.protocol, body: body.into() }
    }

    fn to_coordinator(&self, body: impl Into<RequestKind>) -> Request {
        self.request(Target::transactions(&self.id), body)
    }

    async fn send(&mut self, request: Request) -> Result<ResponseKind, ClientError> {
        let response = self.route.send(&request).await;
        if self.recent.len() == REMEMBERED {
            self.recent.remove(0);
        }
        self.recent.push(request);
        response
    }
}
