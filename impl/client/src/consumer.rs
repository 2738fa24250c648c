//! The consumer: reads one partition from an offset on, from its leader or from a follower named by the leader
//! (KIP-392).

use std::time::Duration;

use bellwether_env::task::Boxed;
use bellwether_env::time;
use bellwether_trace::NodeId;
use bellwether_wire::batch::{self, Batch, Record};
use bellwether_wire::messages::FetchRequest;
use bellwether_wire::messages::fetch_response::PartitionData;
use bellwether_wire::{BatchError, ResponseError, ResponseKind, Uuid};
use bytes::Bytes;

use super::isolation::Aborted;
use super::request::{self, Addressed};
use super::{Client, ClientError, EARLIEST, LATEST, Position};

/// The result of one fetch.
#[derive(Clone, PartialEq, Debug)]
pub struct Fetched {
    /// Records from the consumer's position on.
    pub records: Vec<Record>,
    /// All batches of the response, including markers and those of aborted transactions.
    pub batches: Vec<Batch>,
    /// The broker's high watermark in the same response.
    pub high_watermark: i64,
    /// Whether a follower responded.
    pub from_follower: bool,
}

/// A consumer of one partition without a group (`assign` and `seek` in Kafka's client). By default it reads
/// uncommitted.
pub struct Consumer {
    client: Client,
    topic: String,
    partition: i32,
    position: Position,
    max_wait: Duration,
    max_bytes: i32,
    /// `client.rack`; empty for none.
    rack: String,
    /// The id of the topic, known from the first fetch on.
    topic_id: Option<Uuid>,
    /// The follower that the leader has told this consumer to read from.
    follower: Option<NodeId>,
    /// Whether fetches carry the epoch of the last record read, so that the leader can detect a diverging log.
    validates: bool,
    /// The offset at which the broker's log diverges from what was read.
    diverged: Option<i64>,
    read_committed: bool,
}

impl Consumer {
    /// Starts reading at `position`. A fetch waits up to `max_wait` for a record (`fetch.max.wait.ms`).
    pub fn new(client: &Client, topic: &str, partition: i32, position: i64, max_wait: Duration) -> Consumer {
        Consumer {
            client: client.clone(),
            topic: topic.to_owned(),
            partition,
            position: Position::at(position),
            max_wait,
            max_bytes: 1 << 20,
            rack: String::new(),
            topic_id: None,
            follower: None,
            validates: false,
            diverged: None,
            read_committed: false,
        }
    }

    /// Makes each fetch carry the leader epoch of the last batch read (KIP-595). If the leader's log diverges, the
    /// consumer goes back to the point of divergence.
    pub fn that_validates(self) -> Consumer {
        Consumer { validates: true, ..self }
    }

    /// Sets `isolation.level=read_committed`: it skips aborted transactions, and waits for open ones.
    pub fn read_committed(self) -> Consumer {
        Consumer { read_committed: true, ..self }
    }

    /// The offset to which the last poll moved the consumer back, if it did.
    pub fn went_back(&mut self) -> Option<i64> {
        self.diverged.take()
    }

    /// Reads from a replica in this rack, if the leader names one.
    pub fn in_rack(self, rack: &str) -> Consumer {
        Consumer { rack: rack.to_owned(), ..self }
    }

    /// Asks for at most this many bytes in each fetch. A larger first batch is still returned whole (KIP-74).
    pub fn with_max_bytes(self, max_bytes: i32) -> Consumer {
        Consumer { max_bytes, ..self }
    }

    /// Reads only the topic with this id, not a later one with the same name.
    pub fn of(self, topic_id: Uuid) -> Consumer {
        Consumer { topic_id: Some(topic_id), ..self }
    }

    /// The next offset to read.
    pub fn position(&self) -> i64 {
        self.position.offset
    }

    /// Fetches once, and retries retriable errors until the client's retry timeout expires. OFFSET_OUT_OF_RANGE from a
    /// leader is returned as an error: the consumer does not reset its position.
    pub fn poll(&mut self) -> Boxed<'_, Result<Fetched, ClientError>> {
        Box::pin(async move {
            let tries = self.client.tries();
            loop {
                let follower = self.follower;
                let tried = self.fetch(follower).await;
                if follower.is_some() && tried.is_err() {
                    // Go back to the leader. The follower may lag behind, or know less than the leader about the log's
                    // start and end, or our metadata may be stale.
                    self.follower = None;
                    let _ = self.client.refresh(&[&self.topic]).await;
                    continue;
                }
                self.client.refresh_after(&tried, &self.topic).await;
                if let Some(outcome) = tries.last(tried).await {
                    let data = outcome?;
                    if data.preferred_read_replica.0 >= 0 {
                        self.follower = Some(data.preferred_read_replica.0);
                    }
                    if self.position.rewind(&data) {
                        self.diverged = Some(self.position.offset);
                    }
                    let bytes = data.records.unwrap_or_default();
                    let batches = batch::split_fetched(&bytes).map_err(|error| self.unreadable(&bytes, error))?;
                    let aborted = data.aborted_transactions.filter(|_| self.read_committed).unwrap_or_default();
                    let consumed = self.position.read(&batches, Aborted::new(&aborted));
                    let consumed = consumed.map_err(|error| self.unreadable(&bytes, error))?;
                    let records = consumed.into_iter().map(|consumed| consumed.record).collect();
                    let from_follower = follower.is_some();
                    return Ok(Fetched { records, batches, high_watermark: data.high_watermark, from_follower });
                }
            }
        })
    }

    fn unreadable(&self, records: &Bytes, error: BatchError) -> ClientError {
        if let Some(monitor) = &self.client.0.monitor {
            monitor.cannot_read(&self.topic, self.partition, records, &error);
        }
        error.into()
    }

    async fn fetch(&mut self, follower: Option<NodeId>) -> Result<PartitionData, ClientError> {
        let what = || format!("Fetch {}-{} at {}", self.topic, self.partition, self.position.offset);
        let leader = self.client.leader(&self.topic, self.partition).await?;
        if *self.topic_id.get_or_insert(leader.topic_id) != leader.topic_id {
            // Either the topic was recreated, or our metadata still describes an older topic with this name.
            let _ = self.client.refresh(&[&self.topic]).await;
            return Err(ClientError::Replaced(self.topic.clone()));
        }
        let connection = match follower {
            None => leader.connection,
            Some(node) => {
                let metadata = self.client.metadata();
                let gone = || ClientError::Incomplete(format!("Metadata: no broker {node}"));
                self.client.connection(metadata.brokers.get(&node).ok_or_else(gone)?).await?
            }
        };
        let timeout = self.client.config().request_timeout + self.max_wait;
        let response = connection.call(self.request(leader.epoch, leader.topic_id).into(), timeout).await?;
        let ResponseKind::Fetch(response) = response else { return Err(ClientError::Incomplete(what())) };
        if let Some(error) = ResponseError::try_from_code(response.error_code) {
            return Err(ClientError::Broker { what: what(), error });
        }
        let mut partitions = response.responses.into_iter().flat_map(|topic| topic.partitions);
        let data = partitions.find(|data| data.partition_index == self.partition);
        let data = data.ok_or_else(|| ClientError::Incomplete(what()))?;
        match ResponseError::try_from_code(data.error_code) {
            Some(error) => Err(ClientError::Broker { what: what(), error }),
            None => Ok(data),
        }
    }

    fn request(&self, epoch: i32, topic_id: Uuid) -> FetchRequest {
        let partition = Addressed { topic: &self.topic, topic_id, index: self.partition, leader_epoch: epoch };
        let from = if self.validates { self.position } else { Position::at(self.position.offset) };
        request::fetch(&[(partition, from)], self.max_bytes, self.read_committed)
            .with_max_wait_ms(i32::try_from(self.max_wait.as_millis()).unwrap_or(i32::MAX))
            .with_min_bytes(1)
            .with_max_bytes(self.max_bytes)
            .with_rack_id(request::text(&self.rack))
    }
}

impl Client {
    /// Reads a partition from its start up to the current high watermark.
    pub async fn read_all(&self, topic: &str, partition: i32) -> Result<Vec<Record>, ClientError> {
        let end = self.list_offset(topic, partition, LATEST).await?;
        let start = self.list_offset(topic, partition, EARLIEST).await?;
        let mut consumer = Consumer::new(self, topic, partition, start, Duration::from_millis(100));
        let mut all = Vec::new();
        let deadline = time::now() + self.config().retry_timeout;
        while consumer.position() < end {
            let fetched = consumer.poll().await?;
            if fetched.records.is_empty() && time::now() >= deadline {
                let what = format!("records of {topic}-{partition} from {} to {end}", consumer.position());
                return Err(ClientError::Timeout { what, after: self.config().retry_timeout });
            }
            all.extend(fetched.records);
        }
        Ok(all)
    }
}
