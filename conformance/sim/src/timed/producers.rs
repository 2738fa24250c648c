//! A timed scenario for an idempotent producer whose topic is deleted and created again.

use bellwether_client::{Acks, ResponseError};
use bellwether_wire::batch;

use super::{TOPIC, TimedScenario};
use crate::expect::{Checked, expect, now_ms};

impl TimedScenario<'_> {
    /// A producer that has written to the old topic goes on with its next sequence number. A newer one must begin at 0.
    pub(super) async fn outlive_topic(&mut self) -> Checked {
        let write = async |producer, sequence| {
            let batch = batch::build(&[(None, None, now_ms())], producer, 0, sequence);
            self.client.produce_batch(TOPIC, 0, Acks::All, batch).await
        };
        let (older, _) = self.client.init_producer_id().await?;
        write(older, 0).await?;
        self.client.delete_topic(TOPIC).await?;
        self.client.create_topic(TOPIC, 1, 3, &[]).await?;
        self.idle(1).await?;
        let (newer, _) = self.client.init_producer_id().await?;
        let refusal = write(newer, 1).await.err().and_then(|error| error.broker_error());
        expect("the newer producer's error", refusal, Some(ResponseError::OutOfOrderSequenceNumber))?;
        expect("the offset of the older producer's batch", write(older, 1).await?, Some(0))
    }
}
