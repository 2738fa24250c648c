//! Reads one of a member's partitions, and sends the records to the member.

use bellwether_client::{Client, ClientError, Consumer, ResponseError};
use bellwether_wire::batch::Record;
use tokio::sync::mpsc;

use crate::history::{Log, TopicPartition};
use crate::journal::Kind;
use crate::load::{Context, first_offset, lock};

/// A message from the reader of a partition.
pub(super) enum ReaderEvent {
    /// The reader starts at an offset of this log. The last field is the committed offset, if any.
    Begins(Log, i64, Option<i64>),
    /// The reader's position is not in the log, and it continues at this offset.
    Moves(i64),
    Records(Vec<Record>),
}

/// Reads one partition for a member, from the group's committed offset.
pub(super) struct Reader {
    pub(super) context: Context,
    pub(super) client: Client,
    pub(super) group: String,
    pub(super) topic: String,
    pub(super) partition: i32,
    pub(super) number: u64,
    pub(super) events: mpsc::Sender<(i32, u64, ReaderEvent)>,
}

impl Reader {
    /// Runs until the task is aborted or the receiver is gone.
    pub(super) async fn run(self) {
        while !self.events.is_closed() {
            // Errors are ignored: the reader starts again, and the group's progress is checked at the end.
            let _ = self.read_incarnation().await;
            self.context.pause().await;
        }
    }

    async fn tell(&self, event: ReaderEvent) {
        let _ = self.events.send((self.partition, self.number, event)).await;
    }

    async fn read_incarnation(&self) -> Result<(), ClientError> {
        let Some((topic_id, partitions)) = self.context.topic(&self.topic).await? else {
            return Err(ClientError::Incomplete(format!("Metadata: {}", self.topic)));
        };
        let committed = self.committed(partitions).await?;
        let start = match committed {
            Some(offset) => offset,
            None => first_offset(&self.client, &self.topic, self.partition).await?,
        };
        self.tell(ReaderEvent::Begins(Log::new(&self.topic, topic_id, self.partition), start, committed)).await;
        let wait = self.context.config.fetch_wait;
        let consumer = |at| Consumer::new(&self.client, &self.topic, self.partition, at, wait).of(topic_id);
        let mut reading = consumer(start);
        loop {
            match reading.poll().await {
                Ok(fetched) if fetched.records.is_empty() => {}
                Ok(fetched) => self.tell(ReaderEvent::Records(fetched.records)).await,
                Err(error) if error.broker_error() == Some(ResponseError::OffsetOutOfRange) => {
                    let start = first_offset(&self.client, &self.topic, self.partition).await?;
                    self.tell(ReaderEvent::Moves(start)).await;
                    reading = consumer(start);
                }
                Err(error @ ClientError::Replaced(_)) => return Err(error),
                Err(_) => self.context.pause().await,
            }
        }
    }

    /// Fetches the group's committed offset.
    async fn committed(&self, partitions: i32) -> Result<Option<i64>, ClientError> {
        let asked = lock(&self.context.history).group(&self.group).asks();
        let (node, offsets) = self.client.committed_at(&self.group, &self.topic, partitions).await?;
        let offset = offsets.get(&self.partition).copied();
        let place = TopicPartition { topic: self.topic.clone(), partition: self.partition };
        lock(&self.context.history).group(&self.group).told(asked, Some(node), place, offset);
        let fetch = || self.context.operation(Kind::FetchOffset, &self.topic, self.partition).told(&self.group, offset);
        self.context.config.journal.note(fetch);
        Ok(offset)
    }
}
