//! Guarantees about writing and reading, with and without idempotence.

use std::time::Duration;

use bellwether_client::{Acks, Consumer, Producer, ProducerConfig, ResponseError};
use bellwether_env::time;
use bellwether_workload::journal::{Kind, Operation};
use bytes::Bytes;

use super::Checked;
use super::probe::{PLAIN, Probe, Sent, now, record, require, same_records, values};
use crate::cause::{Cause, Severity};
use crate::report::NotPassed;

pub(super) async fn order(probe: Probe) -> Checked {
    let topic = probe.topic(1, &[]).await?;
    // The first batch finds the leader, so that no later batch has to be resent.
    probe.write(&topic, &["first"]).await?;
    let mut producer = Producer::new(&probe.client, ProducerConfig::plain(Acks::All));
    let (mut deliveries, mut acknowledged) = (Vec::new(), Vec::new());
    let written = ["r0", "r1", "r2", "r3", "r4", "r5", "r6", "r7"];
    for value in written.map(Bytes::from) {
        let entry = probe.journal.begin(|| Operation::new("producer", Kind::Send).on(&topic, 0).of([&value]));
        deliveries.push((value.clone(), entry, producer.send(&topic, 0, vec![value]).await));
    }
    for (value, entry, delivery) in deliveries {
        let outcome = delivery.outcome().await;
        entry.end_at(&outcome, outcome.as_ref().ok().and_then(|delivered| delivered.base_offset));
        let delivered = outcome?;
        if delivered.attempts > 1 {
            return Err(NotPassed::not_run("a batch had to be sent again, which may change the order"));
        }
        acknowledged.push((delivered.base_offset, Some(value)));
    }
    require!(acknowledged.is_sorted_by(|one, next| one.0 < next.0), "nonmonotonic-send" => "a later batch got an earlier offset");
    let read = probe.read(&topic, 0).await?;
    same_records(&values(&read), &[&["first"][..], &written].concat(), "lost-write", &[])?;
    let read = read.into_iter().skip(1).map(|record| (Some(record.offset), record.value));
    require!(read.eq(acknowledged), "misplaced" => "a record is not at the offset that its acknowledgement gave");
    Ok(())
}

pub(super) async fn refused(probe: Probe) -> Checked {
    let topic = probe.topic(1, &[]).await?;
    probe.write(&topic, &["before"]).await?;
    probe.note("producer", "damages the checksum of its next batch");
    let damage = |bytes: Bytes| {
        let mut bytes = bytes.to_vec();
        bytes[17] ^= 0xff;
        Bytes::from(bytes)
    };
    let sent = probe.send(&topic, &[record("damaged", now())], PLAIN, damage).await?;
    if sent.is_ok() {
        let cause =
            Cause::violation("guarantees.records.refused", None, "a batch with a wrong checksum was acknowledged");
        return Err(NotPassed::because(Cause { severity: Severity::Records, ..cause }));
    }
    probe.write(&topic, &["after"]).await?;
    let read = values(&probe.read(&topic, 0).await?);
    same_records(&read, &["before", "after"], "lost-write", &[("damaged", "G1a", "whose batch was refused")])
}

pub(super) async fn small_fetches(probe: Probe) -> Checked {
    let topic = probe.topic(1, &[]).await?;
    let large = format!("{:.<1000}", "large");
    let (written, mut end) = (["a", &large, "b", "c", "d"], 0);
    for value in written {
        end = probe.write(&topic, &[value]).await? + 1;
    }
    // The limits are smaller than any batch, enough for two small batches, and enough for all but the large batch.
    for limit in [1, 150, 500] {
        let consumer = probe.consumer(&topic, 0, 0).with_max_bytes(limit);
        let read = probe.read_until(consumer, (&topic, 0), end, &format!("{limit} bytes at a time")).await?;
        require!(values(&read) == written, "poll-skip" => "with a limit of {limit} bytes, a consumer does not get the five records");
    }
    Ok(())
}

pub(super) async fn waiting_fetch(probe: Probe) -> Checked {
    let topic = probe.topic(1, &[]).await?;
    let (next, wait) =
        (probe.write(&topic, &["before"]).await? + 1, probe.target.timeout().max(Duration::from_secs(4)));
    let mut consumer = Consumer::new(&probe.client.sibling(), &topic, 0, next, wait);
    probe.note("consumer", &format!("fetches at {next}, and allows {} s", wait.as_secs()));
    let fetch = async {
        // A broker may end a wait early.
        let deadline = time::now() + wait + wait / 2;
        while consumer.poll().await?.records.is_empty() {
            require!(time::now() < deadline, "stuck" => "a waiting consumer never gets a record that was written meanwhile");
        }
        Ok::<_, NotPassed>(time::now())
    };
    let write = async {
        time::sleep(Duration::from_millis(300)).await;
        probe.write(&topic, &["awaited"]).await.map(|_| time::now())
    };
    let (read, written) = tokio::try_join!(fetch, write)?;
    let late = read.saturating_duration_since(written);
    require!(late < wait / 2, "a waiting consumer got a record {} ms after its acknowledgement", late.as_millis());
    Ok(())
}

/// An idempotent producer whose epochs and sequence numbers are chosen by the check.
struct Idempotent<'a> {
    probe: &'a Probe,
    topic: String,
    id: i64,
    epoch: i16,
    time: i64,
}

impl Idempotent<'_> {
    async fn start(probe: &Probe) -> Result<Idempotent<'_>, NotPassed> {
        let (id, epoch) = probe.client.init_producer_id().await?;
        Ok(Idempotent { probe, topic: probe.topic(1, &[]).await?, id, epoch, time: now() })
    }

    async fn send(&self, value: &str, sequence: i32) -> Result<Sent, NotPassed> {
        self.probe.send(&self.topic, &[record(value, self.time)], (self.id, self.epoch, sequence), |bytes| bytes).await
    }

    async fn write(&self, value: &str, sequence: i32) -> Result<i64, NotPassed> {
        self.send(value, sequence)
            .await?
            .map_err(|error| NotPassed::failed(format!("the next batch in sequence was refused: {error}")))
    }
}

pub(super) async fn duplicates(probe: Probe) -> Checked {
    let (producer, written) = (Idempotent::start(&probe).await?, ["a", "b", "c", "d", "e"]);
    let mut offsets = Vec::new();
    for (sequence, value) in (0..).zip(written) {
        offsets.push(producer.write(value, sequence).await?);
    }
    let mut responses = Vec::new();
    for sequence in [4, 0] {
        responses.push((offsets[sequence], producer.send(written[sequence], sequence as i32).await?));
    }
    let read = values(&probe.read(&producer.topic, 0).await?);
    let is_whole = written.iter().all(|value| read.iter().any(|other| other == value));
    require!(!is_whole || read.len() == written.len(), "duplicate" => "batches of an idempotent producer that were sent again were stored again");
    same_records(&read, &written, "lost-write", &[])?;
    for (first, again) in responses {
        let again =
            again.map_err(|error| NotPassed::failed(format!("a batch that was sent again was refused: {error}")))?;
        require!([first, -1].contains(&again), "misplaced" => "the batch at offset {first} was acknowledged again at {again}");
    }
    Ok(())
}

pub(super) async fn gaps(probe: Probe) -> Checked {
    let producer = Idempotent::start(&probe).await?;
    producer.write("a", 0).await?;
    let sent = producer.send("c", 2).await?;
    require!(sent.is_err(), "nonmonotonic-send" => "a batch was accepted although the one before it is missing");
    require!(
        sent == Err(ResponseError::OutOfOrderSequenceNumber),
        "a gap in the sequence is not refused as one: {sent:?}"
    );
    producer.write("b", 1).await?;
    producer.write("c", 2).await?;
    let read = values(&probe.read(&producer.topic, 0).await?);
    same_records(&read, &["a", "b", "c"], "lost-write", &[])
}

pub(super) async fn epochs(probe: Probe) -> Checked {
    let mut producer = Idempotent::start(&probe).await?;
    producer.write("old", 0).await?;
    // An idempotent producer raises its epoch by itself.
    producer.epoch = producer.epoch.saturating_add(1);
    producer.write("new", 0).await?;
    producer.epoch -= 1;
    require!(producer.send("late", 1).await?.is_err(), "a batch with an earlier epoch was accepted");
    let read = values(&probe.read(&producer.topic, 0).await?);
    same_records(&read, &["old", "new"], "lost-write", &[("late", "G1a", "whose batch was refused")])
}
