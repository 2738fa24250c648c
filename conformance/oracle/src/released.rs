//! Names from earlier releases, which keep working.

use bellwether_model::replication::{BrokerId, Offset};
use bellwether_trace::ProducerBatch;

use crate::batches::{Batches, SequenceCheck};

#[doc(hidden)]
#[deprecated = "renamed to `OUTSIDE_MODEL`"]
pub use crate::coverage::OUTSIDE_MODEL as BESIDE;
#[doc(hidden)]
#[deprecated = "renamed to `UNDETECTABLE`"]
pub use crate::undetectable::UNDETECTABLE as UNTOLD;
#[doc(hidden)]
#[deprecated = "renamed to `undetectable`"]
pub use crate::undetectable::undetectable as untold;

impl Batches {
    #[doc(hidden)]
    #[deprecated = "renamed to `sequence_check`"]
    pub fn standing(&self, broker: BrokerId, log_start: Offset, batch: &ProducerBatch) -> (SequenceCheck, bool) {
        self.sequence_check(broker, log_start, batch)
    }
}
