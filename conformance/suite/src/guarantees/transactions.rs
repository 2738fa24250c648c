//! Guarantees about transactions, in the newest protocol that the cluster offers.

use std::collections::BTreeMap;
use std::time::Duration;

use bellwether_client::{ClientError, LATEST, Route, TransactionProtocol, TransactionalProducer};
use bellwether_env::time;
use bellwether_wire::{ApiKey, batch};
use bellwether_workload::journal::{Entry, Kind, Operation};
use bytes::Bytes;

use super::Checked;
use super::probe::{Hidden, Probe, is_refused, require, same_records, values};
use crate::report::NotPassed;
use crate::target::PAUSE;

/// A transaction timeout that is longer than any check, and within the usual `transaction.max.timeout.ms`.
const LONG: Duration = Duration::from_secs(600);
const ABORTED: Hidden<'_> = ("aborted", "G1a", "a record of an aborted transaction");

/// A transactional producer that notes each step in the journal.
struct Writer<'a> {
    probe: &'a Probe,
    name: &'static str,
    producer: TransactionalProducer,
}

impl<'a> Writer<'a> {
    /// All writers of a check have the same transactional id.
    async fn start(probe: &'a Probe, name: &'static str, timeout: Duration) -> Result<Writer<'a>, NotPassed> {
        let (protocol, id) = (probe.target.transactions.clone()?, probe.target.transactional_id(&probe.name("id")));
        let producer = TransactionalProducer::new(&probe.client.sibling(), &id, protocol, timeout);
        let mut writer = Writer { probe, name, producer };
        writer.begin(Kind::Init, |init| init).ended(writer.producer.init().await)?;
        Ok(writer)
    }

    fn begin(&self, kind: Kind, complete: impl FnOnce(Operation) -> Operation) -> Entry {
        self.probe.journal.begin(|| complete(Operation::new(self.name, kind)))
    }

    async fn write(&mut self, topic: &str, partition: i32, value: &'static str) -> Result<(), ClientError> {
        let value = Bytes::from(value);
        self.begin(Kind::Send, |send| send.on(topic, partition).of([&value]))
            .ended(self.producer.write(topic, partition, value).await)
    }

    async fn end(&mut self, commit: bool) -> Result<(), ClientError> {
        let kind = if commit { Kind::CommitTransaction } else { Kind::AbortTransaction };
        self.begin(kind, |end| end).ended(self.producer.end(commit).await)
    }

    async fn send_offset(&mut self, group: &str, topic: &str, offset: i64) -> Result<(), ClientError> {
        let entry = self.begin(Kind::SendOffsets, |send| send.with(&format!("offset {offset}")));
        entry.ended(self.producer.send_offsets(group, topic, &BTreeMap::from([(0, offset)])).await)
    }
}

pub(super) async fn read_committed(probe: Probe) -> Checked {
    let mut writer = Writer::start(&probe, "transactional producer", LONG).await?;
    let topic = probe.topic(1, &[]).await?;
    let before = probe.write(&topic, &["before"]).await?;
    writer.write(&topic, 0, "aborted").await?;
    probe.write(&topic, &["behind"]).await?;
    let mut consumer = probe.consumer(&topic, 0, before + 1).read_committed();
    let early = consumer.poll().await?.records;
    let poll = Operation::new("consumer", Kind::Poll).on(&topic, 0).with("read_committed");
    probe.journal.note(|| poll.got(before + 1..consumer.position(), &early));
    require!(early.is_empty(), "undecided-read" => "a read_committed consumer got {:?} while the transaction was open", values(&early));
    let stable = probe.client.last_stable_offset(&topic, 0).await?;
    probe.note("consumer", &format!("asks for the last stable offset, and is told {stable}"));
    require!(stable <= consumer.position() + 1, "the last stable offset {stable} is beyond an open transaction");
    writer.end(false).await?;
    writer.write(&topic, 0, "committed").await?;
    writer.end(true).await?;
    let read = probe.read_committed(&topic, 0).await?;
    same_records(&read, &["before", "behind", "committed"], "commit-lost", &[ABORTED])
}

pub(super) async fn atomic(probe: Probe) -> Checked {
    let mut writer = Writer::start(&probe, "producer", LONG).await?;
    let topic = probe.topic(3, &[]).await?;
    for (value, commit) in [("first", true), ("aborted", false), ("last", true)] {
        for partition in 0..3 {
            writer.write(&topic, partition, value).await?;
        }
        writer.end(commit).await?;
    }
    for partition in 0..3 {
        let read = probe.read_committed(&topic, partition).await?;
        same_records(&read, &["first", "last"], "commit-lost", &[ABORTED])?;
    }
    Ok(())
}

pub(super) async fn fencing(probe: Probe) -> Checked {
    let mut old = Writer::start(&probe, "old producer", LONG).await?;
    let topic = probe.topic(1, &[]).await?;
    old.write(&topic, 0, "abandoned").await?;
    let mut new = Writer::start(&probe, "new producer", LONG).await?;
    new.write(&topic, 0, "new").await?;
    // The result is ignored: a broker may refuse this record, or accept and abort it. The log is checked below.
    let _ = old.write(&topic, 0, "zombie").await;
    require!(is_refused(old.end(true).await)?, "zombie-committed" => "the old producer committed after the new one had started");
    new.end(true).await?;
    let read = probe.read_committed(&topic, 0).await?;
    let hidden = [
        ("zombie", "zombie-committed", "which the old producer wrote after the new one had started"),
        ("abandoned", "zombie-committed", "from the old producer's transaction, which the new one should have aborted"),
    ];
    same_records(&read, &["new"], "commit-lost", &hidden)
}

pub(super) async fn offsets(probe: Probe) -> Checked {
    probe.target.groups.clone().and(probe.target.offers(&[ApiKey::AddOffsetsToTxn, ApiKey::TxnOffsetCommit]))?;
    let mut writer = Writer::start(&probe, "producer", LONG).await?;
    let (topic, group) = (probe.topic(1, &[]).await?, probe.target.group(&probe.name("group")));
    let fetch = || async {
        let offset = probe.client.committed(&group, &topic, 1).await?.get(&0).copied();
        probe.journal.note(|| Operation::new("consumer", Kind::FetchOffset).on(&topic, 0).told(&group, offset));
        Ok::<_, NotPassed>(offset)
    };
    writer.send_offset(&group, &topic, 5).await?;
    require!(fetch().await?.is_none(), "undecided-read" => "an offset counts while its transaction is open");
    writer.end(true).await?;
    // The transaction coordinator confirms a commit before its marker reaches the group coordinator.
    let deadline = time::now() + probe.target.timeout();
    while probe.client.committed(&group, &topic, 1).await?.is_empty() && time::now() < deadline {
        time::sleep(PAUSE).await;
    }
    require!(fetch().await? == Some(5), "commit-lost" => "the offset of a committed transaction does not count");
    writer.send_offset(&group, &topic, 9).await?;
    writer.end(false).await?;
    // The next transaction begins only when the aborted one is complete.
    writer.write(&topic, 0, "next").await?;
    writer.end(true).await?;
    require!(fetch().await? == Some(5), "G1a" => "the offset has changed through an aborted transaction");
    Ok(())
}

pub(super) async fn late_end(probe: Probe) -> Checked {
    let mut writer = Writer::start(&probe, "producer", LONG).await?;
    let topic = probe.topic(2, &[]).await?;
    writer.write(&topic, 1, "first").await?;
    let copy = writer.producer.end_request(true);
    writer.end(true).await?;
    writer.write(&topic, 0, "second, before").await?;
    let late = writer.begin(Kind::Late, |late| late.with("a copy of the first commit"));
    late.end(&Route::new(probe.client.sibling()).send_once(&copy).await);
    // If the late copy of the first commit has ended the second transaction, these two requests may fail. The log is
    // checked below.
    let _ = writer.write(&topic, 1, "second, after").await;
    let aborted = writer.end(false).await;
    if probe.read_committed(&topic, 0).await?.is_empty() {
        return Ok(aborted?);
    }
    let batches = probe.consumer(&topic, 0, 0).poll().await?.batches;
    let is_committed = batches.iter().any(|batch| batch::marker(batch).is_some_and(|marker| marker.commit));
    require!(is_committed, "G1a" => "a consumer got a record of an aborted transaction");
    let remedy = match probe.target.transactions {
        Ok(TransactionProtocol::Older) => ". The remedy is transaction.version 2 (KIP-890), which this cluster lacks",
        _ => "",
    };
    let why = format!(
        "a late copy of a commit has committed a part of the next transaction, which its producer aborted (KAFKA-17754){remedy}"
    );
    Err(NotPassed::anomaly("torn", why))
}

pub(super) async fn timeout(probe: Probe) -> Checked {
    let timeout = Duration::from_secs(1);
    let timer = probe
        .target
        .interval("transaction.abort.timed.out.transaction.cleanup.interval.ms")
        .map(|timer| timer + timeout);
    probe.target.transactions.clone()?;
    probe.needs(timer, "the abort of a transaction (transaction.abort.timed.out.transaction.cleanup.interval.ms)")?;
    let topic = probe.topic(1, &[]).await?;
    let mut writer = Writer::start(&probe, "producer", timeout).await?;
    if let Err(error) = writer.write(&topic, 0, "abandoned").await {
        is_refused::<()>(Err(error.clone()))?;
        return Err(NotPassed::not_run(format!("the transaction may have timed out before its first record: {error}")));
    }
    let end = probe.client.list_offset(&topic, 0, LATEST).await?;
    let has_ended = || async { Ok(probe.client.last_stable_offset(&topic, 0).await? >= end) };
    probe.wait_for_timer(timer, "the abort of a transaction with a timeout of 1 s", has_ended).await?;
    let read = probe.read_committed(&topic, 0).await?;
    require!(read.is_empty(), "undecided-read" => "a consumer got the record of a transaction that was left open");
    require!(is_refused(writer.end(true).await)?, "commit-lost" => "a commit was confirmed after its transaction had been aborted");
    Ok(())
}
