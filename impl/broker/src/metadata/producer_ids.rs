//! Producer ids, which the controller allocates in blocks.

use std::ops::Range;

use bellwether_wire::messages::AllocateProducerIdsRequest;
use bellwether_wire::{ResponseError, ResponseKind};
use tokio::sync::Mutex;

use super::Metadata;

#[derive(Default)]
pub(super) struct ProducerIds {
    /// The unused part of the last block.
    block: Mutex<Range<i64>>,
}

impl Metadata {
    /// The next producer id, from the current block or a new one.
    pub(crate) async fn next_producer_id(&self) -> Result<i64, ResponseError> {
        let mut ids = self.producer_ids.block.lock().await;
        if let Some(id) = ids.next() {
            return Ok(id);
        }
        let mut body = AllocateProducerIdsRequest::default();
        body.broker_id = self.runtime.node().into();
        body.broker_epoch = self.registration.epoch();
        match self.controller.call(0, body).await {
            Ok(ResponseKind::AllocateProducerIds(response)) if response.error_code == 0 => {
                let first = response.producer_id_start.0;
                *ids = first..first.saturating_add(i64::from(response.producer_id_len));
                ids.next().ok_or(ResponseError::UnknownServerError)
            }
            // Retriable, as in Kafka: the client tries again.
            _ => Err(ResponseError::CoordinatorLoadInProgress),
        }
    }
}
