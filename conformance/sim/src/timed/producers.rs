//! A timed scenario for an idempotent producer whose topic is deleted and created again.

use bellwether_client::{Acks, ResponseError};
use bellwether_wire::batch;

use super::{TOPIC, TimedScenario};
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
}
