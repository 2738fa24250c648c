//! A reader of one partition, without a group.

use std::time::Duration;

use super::{Context, Stage, first_offset, is_expected_under_faults, lock};
use crate::history::Log;
use crate::journal::{Kind, Operation};
use bellwether_client::{Client, ClientError, Consumer, ResponseError};

/// Reads each incarnation of a topic from its start, until the load ends and the reader has reached the end.
pub(super) async fn run(context: Context, topic: String, partition: i32, rack: Option<String>) -> Vec<String> {
    let reader = Reader {
        client: context.client.with_retry_timeout(Duration::ZERO),
        context,
        topic,
        partition,
        rack: rack.unwrap_or_default(),
    };
    loop {
        match reader.read_incarnation().await {
            Ok(()) => return Vec::new(),
            Err(error) if is_expected_under_faults(&error) => reader.context.pause().await,
            Err(error) => return vec![format!("a reader of {}-{partition} cannot continue: {error}", reader.topic)],
        }
    }
}

struct Reader {
    context: Context,
    client: Client,
    topic: String,
    partition: i32,
    rack: String,
}

impl Reader {
    fn note(&self, kind: Kind, complete: impl FnOnce(Operation) -> Operation) {
        self.context.config.journal.note(|| complete(self.context.operation(kind, &self.topic, self.partition)));
    }

    async fn read_incarnation(&self) -> Result<(), ClientError> {
        let found = self.context.topic(&self.topic).await?;
        let Some((topic_id, _)) = found.filter(|(_, partitions)| self.partition < *partitions) else {
            if self.context.is(Stage::Draining) {
                return Ok(());
            }
            return Err(ClientError::Incomplete(format!("Metadata: {}", self.topic)));
        };
        let (topic, partition) = (&self.topic, self.partition);
        let start = first_offset(&self.client, topic, partition).await?;
        let index = lock(&self.context.history).reader(Log::new(topic, topic_id, partition), None, start);
        let consumer = |position| {
            let consumer = Consumer::new(&self.client, topic, partition, position, self.context.config.fetch_wait);
            consumer.in_rack(&self.rack).of(topic_id).that_validates().with_max_bytes(self.context.config.fetch_bytes)
        };
        let mut reading = consumer(start);
        let mut end = None;
        loop {
            if end.is_none() && self.context.is(Stage::Draining) {
                end = self.client.list_offset(topic, partition, bellwether_client::LATEST).await.ok();
            }
            if end.is_some_and(|end| reading.position() >= end) {
                return Ok(());
            }
            let from = reading.position();
            match reading.poll().await {
                Ok(fetched) => {
                    let mut history = lock(&self.context.history);
                    if let Some(position) = reading.went_back() {
                        history.reader_moves(index, position);
                        self.note(Kind::Reset, |reset| reset.got(from..position, &[]));
                    } else if reading.position() != from {
                        self.note(Kind::Poll, |poll| poll.got(from..reading.position(), &fetched.records));
                    }
                    if fetched.from_follower {
                        history.followers_served(fetched.records.len());
                    }
                    for record in fetched.records {
                        history.read(index, record.offset, record.value.unwrap_or_default());
                    }
                }
                Err(error) if error.broker_error() == Some(ResponseError::OffsetOutOfRange) => {
                    let start = first_offset(&self.client, topic, partition).await?;
                    lock(&self.context.history).reader_moves(index, start);
                    self.note(Kind::Reset, |reset| reset.got(from..start, &[]));
                    reading = consumer(start);
                }
                Err(error @ ClientError::Replaced(_)) => return Err(error),
                Err(error) if is_expected_under_faults(&error) => {
                    self.context.pause().await;
                    if self.context.is(Stage::Draining) && self.context.topic(topic).await == Ok(None) {
                        return Ok(());
                    }
                }
                Err(error) => return Err(error),
            }
        }
    }
}
