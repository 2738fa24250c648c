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
    /// No transaction that ends after this one began below this offset.
    pub last_stable_offset: i64,
}
