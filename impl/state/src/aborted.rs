//! An aborted transaction, as the transaction index of a log records it.

/// The offsets in which readers of committed records must skip a producer's transactional batches (`AbortedTxn.java`).
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct AbortedTransaction {
    /// The producer.
    pub producer_id: i64,
    /// The offset at which the transaction began.
    pub first_offset: i64,
    /// The offset of its marker.
    pub last_offset: i64,
    /// The last stable offset after the abort: every transaction that ends later began at or above it.
    pub last_stable_offset: i64,
}
