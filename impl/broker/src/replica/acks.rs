//! Acknowledgements: collects the outcomes of a produce request, one for each partition.

use std::sync::Arc;

use bellwether_core::Token;
use bellwether_sync::Slots;
use bellwether_wire::ResponseError;
use bellwether_wire::batch::NotAdmitted;

use super::Replica;

/// Collects the outcomes of one produce request, one for each partition.
pub(crate) type ProduceCall = Slots<Open, Outcome>;

/// A batch that waits for its acknowledgement: its token, its replica and its place in the log.
#[derive(Clone)]
pub(crate) struct Open {
    pub(crate) token: Token,
    pub(crate) replica: Arc<Replica>,
    pub(crate) placed: Placed,
}

/// Where a batch is in the log.
#[derive(Clone, Copy)]
pub(crate) struct Placed {
    pub(crate) base_offset: i64,
    pub(crate) log_start: i64,
    /// Append time in ms since 1970 if the topic uses LogAppendTime, else -1.
    pub(crate) append_time: i64,
}

/// The batch's place in the log, or the reason why it is not acknowledged.
pub(crate) type Outcome = Result<Placed, Refused>;

/// The reason why a batch is not acknowledged. The response still has offsets: a batch that timed out waiting for
/// replicas has a place in the log, and many rejections include the log start offset.
pub(crate) struct Refused {
    pub(crate) why: NotAdmitted,
    pub(crate) placed: Placed,
}

pub(crate) const NOWHERE: Placed = Placed { base_offset: -1, log_start: -1, append_time: -1 };

impl From<ResponseError> for Refused {
    fn from(error: ResponseError) -> Refused {
        Refused { why: plain(error), placed: NOWHERE }
    }
}

/// An error without a message.
pub(crate) fn plain(error: ResponseError) -> NotAdmitted {
    NotAdmitted { error, message: String::new(), records: Vec::new() }
}

/// Completes `slot`.
pub(super) fn done(call: &ProduceCall, slot: usize, result: Result<i64, ResponseError>) {
    call.done(slot, |open| match result {
        Ok(base_offset) => Ok(Placed { base_offset, ..open.placed }),
        // The batch may not have been written.
        Err(ResponseError::KafkaStorageError) => Err(ResponseError::KafkaStorageError.into()),
        Err(error) => Err(Refused { why: plain(error), placed: open.placed }),
    });
}

/// A waiting produce request. Stops waiting when dropped, since a closed connection needs no response.
pub(crate) struct WaitingProduce(pub(crate) Arc<ProduceCall>);

impl WaitingProduce {
    /// Stops waiting: partitions without an outcome time out immediately.
    pub(crate) fn expire(&self) {
        for open in self.0.open() {
            open.replica.expire(open.token);
        }
    }
}

impl Drop for WaitingProduce {
    fn drop(&mut self) {
        self.expire();
    }
}
