//! The requests that the checks of guarantees share. Each is noted in the journal, which a failed check shows as its
//! history.

use std::sync::Arc;
use std::time::Duration;

use bellwether_client::{Acks, Client, ClientError, Consumer, EARLIEST, LATEST, ResponseError};
use bellwether_env::time::{self, Instant};
use bellwether_wire::batch::{self, Record};
use bellwether_workload::journal::{Journal, Kind, Operation};
use bytes::Bytes;

use super::Checked;
use crate::hangs::Watch;
use crate::report::NotPassed;
use crate::target::{PAUSE, Target};

/// Kafka runs its periodic tasks for the first time 30 s after its start.
const FIRST_RUN: Duration = Duration::from_secs(35);
/// The id, epoch and sequence number of a batch without idempotence.
pub(super) const PLAIN: (i64, i16, i32) = (batch::NO_PRODUCER_ID, -1, -1);

/// Fails a check unless the condition holds.
macro_rules! require {
    ($condition:expr, $anomaly:literal => $($why:tt)+) => {
        if !$condition {
            return Err($crate::report::NotPassed::anomaly($anomaly, format!($($why)+)));
        }
    };
    ($condition:expr, $($why:tt)+) => {
        if !$condition {
            return Err($crate::report::NotPassed::failed(format!($($why)+)));
        }
    };
}
pub(super) use require;

pub(super) struct Probe {
    pub target: Arc<Target>,
    pub client: Client,
    pub journal: Journal,
    pub watch: Watch,
    number: usize,
    began: Instant,
}

/// A record to write: its key, its value and its time.
pub(super) type Written = (Option<Bytes>, Option<Bytes>, i64);

/// The time in ms since 1970.
pub(super) fn now() -> i64 {
    i64::try_from(time::wall().as_millis()).unwrap_or(i64::MAX)
}

pub(super) fn record(value: &str, time: i64) -> Written {
    (None, Some(Bytes::from(value.to_owned())), time)
}

pub(super) fn values(records: &[Record]) -> Vec<String> {
    records
        .iter()
        .map(|record| String::from_utf8_lossy(record.value.as_deref().unwrap_or_default()).into_owned())
        .collect()
}

/// A value that was written, but that a consumer must not get; the anomaly if it does; and a description of the record.
pub(super) type Hidden<'a> = (&'a str, &'static str, &'a str);

/// Fails unless a consumer has read exactly the `expected` values, in their order. It names the worst difference.
/// `lost` is the anomaly if a value is missing.
pub(super) fn same_records(read: &[String], expected: &[&str], lost: &'static str, hidden: &[Hidden<'_>]) -> Checked {
    let count = |value: &str| read.iter().filter(|other| *other == value).count();
    let shown = |value: &str| format!("'{}'", value.chars().take(40).flat_map(char::escape_debug).collect::<String>());
    let is_known = |value: &str| expected.contains(&value) || hidden.iter().any(|(other, ..)| *other == value);
    let (anomaly, what) = if let Some(value) = expected.iter().find(|value| count(value) == 0) {
        (lost, format!("does not get the acknowledged record {}", shown(value)))
    } else if let Some(value) = read.iter().find(|value| !is_known(value)) {
        ("invented", format!("gets the record {}, which nobody wrote", shown(value)))
    } else if let Some((value, anomaly, which)) = hidden.iter().find(|(value, ..)| count(value) > 0) {
        (*anomaly, format!("gets {}, {which}", shown(value)))
    } else if let Some(value) = expected.iter().find(|value| count(value) > 1) {
        ("duplicate", format!("gets the record {} {} times", shown(value), count(value)))
    } else if read != expected {
        ("nonmonotonic-send", "gets the records in another order than they were written".to_owned())
    } else {
        return Ok(());
    };
    Err(NotPassed::anomaly(anomaly, format!("a consumer {what}")))
}

/// Whether the broker has refused a request. A request without a response fails the check, since it may have taken effect.
pub(super) fn is_refused<T>(outcome: Result<T, ClientError>) -> Result<bool, NotPassed> {
    match outcome {
        Err(error) if error.broker_error().is_none() => Err(error.into()),
        outcome => Ok(outcome.is_err()),
    }
}

/// The offset of an acknowledged batch, or the error code with which the broker refused it.
pub(super) type Sent = Result<i64, ResponseError>;

impl Probe {
    pub fn new(target: Arc<Target>, number: usize) -> Probe {
        let (client, watch) = target.watched();
        Probe { client, watch, target, journal: Journal::start(), number, began: time::now() }
    }

    /// When the check must have ended.
    pub fn deadline(&self) -> Instant {
        self.began + self.target.limit()
    }

    /// A name that no other check has, without the run's prefix.
    pub fn name(&self, name: &str) -> String {
        format!("p{}-{name}", self.number)
    }

    pub async fn topic(&self, partitions: i32, configs: &[(&str, &str)]) -> Result<String, NotPassed> {
        self.target.topic(&self.client, &self.name("topic"), partitions, configs).await
    }

    pub fn note(&self, who: &str, what: &str) {
        self.journal.note(|| Operation::new(who, Kind::Other).with(what));
    }

    /// Writes a batch of these values to partition 0, and returns its offset.
    pub async fn write(&self, topic: &str, values: &[&str]) -> Result<i64, NotPassed> {
        self.write_records(topic, &values.iter().map(|value| record(value, now())).collect::<Vec<_>>()).await
    }

    pub async fn write_records(&self, topic: &str, records: &[Written]) -> Result<i64, NotPassed> {
        let sent = self.send(topic, records, PLAIN, |bytes| bytes).await?;
        Ok(sent.map_err(|error| ClientError::Broker { what: "Produce".into(), error })?)
    }

    /// Sends a batch to partition 0. `alter` may change its bytes first. The batch is resent only after errors that
    /// guarantee that it was not appended.
    pub async fn send(
        &self,
        topic: &str,
        records: &[Written],
        (id, epoch, sequence): (i64, i16, i32),
        alter: impl FnOnce(Bytes) -> Bytes,
    ) -> Result<Sent, NotPassed> {
        use ResponseError::{
            LeaderNotAvailable, NotEnoughReplicas, NotLeaderOrFollower, UnknownTopicId, UnknownTopicOrPartition,
        };
        let bytes = alter(batch::build(records, id, epoch, sequence));
        let detail =
            if id < 0 { "acks=all".to_owned() } else { format!("acks=all, epoch {epoch}, sequence {sequence}") };
        let values = records.iter().filter_map(|(_, value, _)| value.as_ref());
        let entry = self.journal.begin(|| Operation::new("producer", Kind::Send).on(topic, 0).of(values).with(&detail));
        let deadline = time::now() + self.target.timeout();
        let outcome = loop {
            let outcome = self.client.produce_batch(topic, 0, Acks::All, bytes.clone()).await;
            let is_untaken = outcome.as_ref().is_err_and(|error| match error.broker_error() {
                Some(error) => [
                    LeaderNotAvailable,
                    NotEnoughReplicas,
                    NotLeaderOrFollower,
                    UnknownTopicId,
                    UnknownTopicOrPartition,
                ]
                .contains(&error),
                None => matches!(error, ClientError::NoLeader { .. }),
            });
            if !is_untaken || time::now() >= deadline {
                break outcome;
            }
            time::sleep(PAUSE).await;
            self.client.refresh(&[topic]).await?;
        };
        entry.end_at(&outcome, outcome.as_ref().ok().copied().flatten());
        match outcome {
            Ok(offset) => Ok(Ok(offset.unwrap_or(-1))),
            Err(error) => error.broker_error().map(Err).ok_or_else(|| error.into()),
        }
    }

    /// Reads a partition from its start to its end.
    pub async fn read(&self, topic: &str, partition: i32) -> Result<Vec<Record>, NotPassed> {
        let start = self.client.list_offset(topic, partition, EARLIEST).await?;
        let end = self.client.list_offset(topic, partition, LATEST).await?;
        self.read_until(self.consumer(topic, partition, start), (topic, partition), end, "").await
    }

    /// Waits until all transactions in a partition have ended, and reads it with `read_committed`.
    pub async fn read_committed(&self, topic: &str, partition: i32) -> Result<Vec<String>, NotPassed> {
        let end = self.client.list_offset(topic, partition, LATEST).await?;
        let consumer = self.consumer(topic, partition, 0).read_committed();
        Ok(values(&self.read_until(consumer, (topic, partition), end, "read_committed").await?))
    }

    pub fn consumer(&self, topic: &str, partition: i32, position: i64) -> Consumer {
        Consumer::new(&self.client, topic, partition, position, Duration::from_millis(100))
    }

    /// Polls until a consumer has reached an offset. `how` describes its settings.
    pub async fn read_until(
        &self,
        mut consumer: Consumer,
        (topic, partition): (&str, i32),
        end: i64,
        how: &str,
    ) -> Result<Vec<Record>, NotPassed> {
        let (start, deadline, mut records) = (consumer.position(), time::now() + self.target.timeout(), Vec::new());
        while consumer.position() < end && time::now() < deadline {
            let (position, fetched) = (consumer.position(), consumer.poll().await);
            let note =
                |error: &_| self.note("consumer", &format!("fetches {topic}-{partition} at {position}: {error}"));
            records.extend(fetched.inspect_err(note)?.records);
        }
        let reached = consumer.position();
        self.journal.note(|| {
            Operation::new("consumer", Kind::Poll).on(topic, partition).with(how).got(start..reached, &records)
        });
        require!(reached >= end, "stuck" => "a consumer stays at offset {reached}, although the partition ends at {end}");
        Ok(records)
    }

    /// Looks up an offset of partition 0.
    pub async fn lookup(&self, topic: &str, timestamp: i64, what: &str) -> Result<i64, NotPassed> {
        let offset = self.client.list_offset(topic, 0, timestamp).await?;
        self.note("consumer", &format!("asks for {what}, and is told {offset}"));
        Ok(offset)
    }

    /// Ends a check that would wait longer for the cluster's timers than the run allows.
    pub fn needs(&self, timer: Option<Duration>, what: &str) -> Checked {
        match timer.filter(|timer| *timer >= self.target.options.duration) {
            Some(timer) => Err(NotPassed::not_run(format!(
                "{what} takes up to {} s here: it needs more --seconds",
                timer.as_secs()
            ))),
            None => Ok(()),
        }
    }

    /// Waits for something that the cluster does on a timer, for as long as the run allows. The check fails only if the
    /// timer's interval is known and has certainly passed. Otherwise it counts as not run.
    pub async fn wait_for_timer<F: Future<Output = Result<bool, NotPassed>>>(
        &self,
        timer: Option<Duration>,
        what: &str,
        is_done: impl Fn() -> F,
    ) -> Checked {
        let (began, allowed) = (time::now(), self.target.options.duration);
        let overdue = timer.map(|timer| 2 * timer + FIRST_RUN);
        while !is_done().await? {
            let waited = began.elapsed().as_secs();
            require!(
                overdue.is_none_or(|overdue| began.elapsed() < overdue),
                "{what} has not happened after {waited} s"
            );
            if self.began.elapsed() >= allowed {
                return Err(NotPassed::not_run(format!(
                    "{what} has not happened after {waited} s: it may need more --seconds"
                )));
            }
            time::sleep(4 * PAUSE).await;
        }
        Ok(())
    }
}
