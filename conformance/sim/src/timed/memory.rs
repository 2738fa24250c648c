//! A timed scenario for brokers that keep their records in memory, and reach their limit.

use std::time::Duration;

use bellwether_client::{Acks, LATEST, ResponseError};
use bellwether_env::time;
use bellwether_wire::batch;
use bellwether_wire::messages::DescribeLogDirsRequest;
use bytes::Bytes;

use super::{TOPIC, TimedScenario};
use crate::expect::{Checked, Failure, call, expect, now_ms};

/// Room for three copies of ten batches.
pub(super) const SETTINGS: [(&str, &str); 1] = [("bellwether.memory.max.bytes", "2900000")];
const BATCH: usize = 100_000;

impl TimedScenario<'_> {
    /// At the limit, producers are refused. Every way of deleting records must free exactly the memory of those
    /// records.
    pub(super) async fn fill_memory(&mut self) -> Checked {
        let record = (None, Some(Bytes::from_static(b"retried")), now_ms());
        let retried = batch::build(&[record], self.client.init_producer_id().await?.0, 0, 0);
        let offset = self.client.produce_batch(TOPIC, 0, Acks::All, retried.clone()).await?;
        self.expect_room("at first", TOPIC, Acks::All, 10).await?;
        expect("the offset of a retry", self.client.produce_batch(TOPIC, 0, Acks::All, retried).await?, offset)?;

        let request = DescribeLogDirsRequest::default().with_topics(None);
        let dir = call!(self.client, 1, DescribeLogDirs, request).results.pop().unwrap_or_default();
        expect("the size of a volume in memory, and what is free", (dir.total_bytes, dir.usable_bytes), (-1, -1))?;

        self.delete_all(TOPIC).await?;
        // The leader counts the copies that its followers have yet to make.
        self.cut(1, &[2, 3], 3);
        self.expect_room("after DeleteRecords", TOPIC, Acks::One, 10).await?;
        time::sleep(Duration::from_secs(5)).await;

        self.delete_all(TOPIC).await?;
        for _ in 0..4 {
            self.write(TOPIC, Acks::All, BATCH).await?;
        }
        self.client.reassign(TOPIC, 0, Some(&[2, 3, 1])).await?;
        self.client.elect_leader(TOPIC, 0, false).await?;
        self.until(TOPIC, |partition| partition.leader == Some(2)).await?;
        self.create("second").await?;
        self.expect_room("beside a topic with a new leader", "second", Acks::All, 6).await?;
        self.client.reassign(TOPIC, 0, Some(&[2])).await?;
        time::sleep(Duration::from_secs(1)).await;
        self.expect_room("with two replicas less", "second", Acks::All, 3).await?;
        self.client.delete_topic("second").await?;
        time::sleep(Duration::from_secs(1)).await;
        self.expect_room("after the deletion of a topic", TOPIC, Acks::One, 25).await?;
        // All records have one key, and two segments of ten batches are full.
        self.set(TOPIC, "cleanup.policy", Some("compact")).await?;
        self.idle(16).await?;
        self.set(TOPIC, "cleanup.policy", Some("delete")).await?;
        self.expect_room("after compaction", TOPIC, Acks::One, 19).await?;
        // These writes are faster than the cleaner's timer and the retention check, so the broker must make room on
        // demand.
        self.set(TOPIC, "cleanup.policy", Some("compact")).await?;
        for _ in 0..50 {
            self.client.produce_batch(TOPIC, 0, Acks::One, batch_with_one_key()).await?;
        }
        self.client.delete_topic(TOPIC).await?;
        self.create_empty("bounded", 1, &[("retention.bytes", "500000")]).await?;
        for _ in 0..100 {
            self.write("bounded", Acks::All, BATCH).await?;
        }
        Ok(())
    }

    async fn delete_all(&self, topic: &str) -> Checked {
        self.client.delete_records(topic, 0, self.client.list_offset(topic, 0, LATEST).await?).await?;
        Ok(())
    }

    /// Writes until the broker refuses a batch, and checks that exactly `batches` batches fit.
    async fn expect_room(&self, when: &str, topic: &str, acks: Acks, batches: usize) -> Checked {
        let bytes = batch_with_one_key();
        for written in 0..=batches {
            match self.client.produce_batch(topic, 0, acks, bytes.clone()).await {
                Ok(_) => {}
                Err(error) if error.broker_error() == Some(ResponseError::PolicyViolation) => {
                    return expect(format_args!("the number of batches that fit {when}"), written, batches);
                }
                Err(error) => return Err(error.into()),
            }
        }
        Err(Failure(format!("more than {batches} batches fit {when}")))
    }
}

fn batch_with_one_key() -> Bytes {
    batch::build(&[(Some(Bytes::new()), Some(vec![0; BATCH].into()), now_ms())], batch::NO_PRODUCER_ID, -1, -1)
}
