//! Timed scenarios in which the broker still depends on records that retention or compaction has removed.

use std::time::Duration;

use bellwether_client::{Acks, EARLIEST, LATEST, TransactionProtocol, TransactionalProducer};
use bellwether_env::time;

use super::{TOPIC, TimedScenario};
use crate::cluster::BROKERS;
use crate::expect::{Checked, expect};

impl TimedScenario<'_> {
    /// After an unclean election, the old leader must truncate to an offset below its log start, or in a gap that
    /// compaction left.
    pub(super) async fn truncate_shortened_log(&mut self) -> Checked {
        for (topic, compacts) in [("deleted", false), ("compacted", true)] {
            self.create(topic).await?;
            self.set(topic, "segment.ms", Some("1000")).await?;
            self.write(topic, Acks::All, 1).await?;
            self.write(topic, Acks::All, 1).await?;
            self.cluster.shut_down(2).await?;
            self.cluster.shut_down(3).await?;
            // Node 3 is no longer eligible, since node 1 now commits alone (KIP-966).
            self.set(topic, "min.insync.replicas", Some("1")).await?;
            for _ in 0..2 {
                self.idle(2).await?;
                self.write(topic, Acks::All, 1).await?;
            }
            if compacts {
                self.set(topic, "cleanup.policy", Some("compact")).await?;
            } else {
                self.client.delete_records(topic, 0, 4).await?;
            }
            self.idle(2).await?;
            self.cluster.shut_down(1).await?;
            self.cluster.start(2);
            self.cluster.start(3);
            self.idle(3).await?;
            self.until(topic, |partition| partition.leader.is_none()).await?;
            self.client.elect_leader(topic, 0, true).await?;
            self.until(topic, |partition| partition.isr.len() == 2).await?;
            self.cluster.start(1);
            self.restore_leader(topic).await?;
            expect("the end of the old leader's log", self.client.list_offset(topic, 0, LATEST).await?, 3)?;
            self.write(topic, Acks::All, 7).await?;
            let last = self.client.read_all(topic, 0).await?.pop();
            expect(
                "its last record",
                last.map(|last| (last.offset, last.value.map(|value| value.len()))),
                Some((3, Some(7))),
            )?;
        }
        Ok(())
    }

    /// Retention deletes the first record of an open transaction. The transaction must stay open, even after a power
    /// cut.
    pub(super) async fn outlive_segments(&mut self) -> Checked {
        let mut producer =
            TransactionalProducer::new(&self.client, "long", TransactionProtocol::Kip890, Duration::from_secs(900));
        self.set(TOPIC, "flush.messages", Some("1")).await?;
        self.set(TOPIC, "segment.ms", Some("1000")).await?;
        producer.init().await?;
        producer.write(TOPIC, 0, "early".into()).await?;
        self.idle(20).await?;
        self.write(TOPIC, Acks::All, 1).await?;
        self.set(TOPIC, "retention.ms", Some("10000")).await?;
        self.idle(2).await?;
        self.set(TOPIC, "retention.ms", None).await?;
        self.idle(6).await?;
        for node in 1..=BROKERS {
            self.cluster.cut_power(node);
            self.cluster.start(node);
            time::sleep(Duration::from_secs(15)).await;
        }
        self.restore_leader(TOPIC).await?;
        expect("the earliest offset", self.client.list_offset(TOPIC, 0, EARLIEST).await?, 2)?;
        expect("the last stable offset", self.client.last_stable_offset(TOPIC, 0).await?, 2)?;
        producer.end(false).await?;
        self.idle(1).await?;
        expect("the last stable offset after the marker", self.client.last_stable_offset(TOPIC, 0).await?, 4)
    }
}
