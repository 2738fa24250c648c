//! Timed scenarios for idempotent producers that begin in an empty log with a sequence number above 0.

use bellwether_client::{Acks, ResponseError};
use bellwether_env::time;
use bellwether_trace::NodeId;
use bellwether_wire::batch;

use super::{SPREAD, TOPIC, TimedScenario};
use crate::expect::{Checked, expect, now_ms};

impl TimedScenario<'_> {
    /// A producer that has written to the old topic goes on with its next sequence number, and may not skip one.
    pub(super) async fn outlive_topic(&mut self) -> Checked {
        let write = async |producer, sequence| {
            let batch = batch::build(&[(None, None, now_ms())], producer, 0, sequence);
            self.client.produce_batch(TOPIC, 0, Acks::All, batch).await
        };
        let (producer, _) = self.client.init_producer_id().await?;
        write(producer, 0).await?;
        self.client.delete_topic(TOPIC).await?;
        self.client.create_topic(TOPIC, 1, 3, &[]).await?;
        self.idle(1).await?;
        expect("the offset of its next batch", write(producer, 1).await?, Some(0))?;
        let refusal = write(producer, 3).await.err().and_then(|error| error.broker_error());
        expect("the error after a gap", refusal, Some(ResponseError::OutOfOrderSequenceNumber))
    }

    /// A producer's second batch must wait for the retry of its first, but only while that retry can still come.
    pub(super) async fn refuse_first_batches(&mut self) -> Checked {
        let (producer, _) = self.client.init_producer_id().await?;
        let out_of_order = Some(ResponseError::OutOfOrderSequenceNumber);

        self.refuse_first_batch("retried", producer).await?;
        expect("the error of the second batch", self.error_at_node_2("retried", producer, 1).await?, out_of_order)?;
        expect("the error of the retry", self.error_at_node_2("retried", producer, 0).await?, None)?;
        expect(
            "the error of the second batch after the retry",
            self.error_at_node_2("retried", producer, 1).await?,
            None,
        )?;

        self.refuse_first_batch("late", producer).await?;
        self.idle(6).await?;
        expect("the error of a second batch 6 s later", self.error_at_node_2("late", producer, 1).await?, None)?;

        self.refuse_first_batch("kept", producer).await?;
        self.client.delete_topic("late").await?;
        time::sleep(SPREAD).await;
        expect("the error of a second batch after a deletion", self.error_at_node_2("kept", producer, 1).await?, None)
    }

    /// Creates a topic, and sends the producer's first batch to node 2 just before that node becomes the leader.
    async fn refuse_first_batch(&self, topic: &str, producer: i64) -> Checked {
        self.create_empty(topic, 3, &[]).await?;
        self.elect_first_of(topic, [1, 2, 3]).await?;
        let error = self.error_at_node_2(topic, producer, 0).await?;
        expect("the error of the first batch", error, Some(ResponseError::NotLeaderOrFollower))?;
        self.elect_first_of(topic, [2, 1, 3]).await
    }

    async fn elect_first_of(&self, topic: &str, replicas: [NodeId; 3]) -> Checked {
        let leader = Some(replicas[0]);
        self.client.reassign(topic, 0, Some(&replicas)).await?;
        self.until(topic, |partition| partition.replicas == replicas).await?;
        if self.client.metadata().topics.get(topic).is_some_and(|topic| topic.partitions[&0].leader != leader) {
            self.client.elect_leader(topic, 0, false).await?;
        }
        self.until(topic, |partition| partition.leader == leader).await?;
        time::sleep(SPREAD).await;
        Ok(())
    }

    /// Sends a batch to node 2, always over the same connection. Returns the broker's error.
    async fn error_at_node_2(&self, topic: &str, producer: i64, sequence: i32) -> Checked<Option<ResponseError>> {
        let batch = batch::build(&[(None, None, now_ms())], producer, 0, sequence);
        match self.client.produce_batch_at(2, topic, 0, Acks::All, batch).await {
            Ok(_) => Ok(None),
            Err(error) => Ok(Some(error.broker_error().ok_or(error)?)),
        }
    }
}
