//! Released items of `bellwether_state`. Written by `generate.py`.


const _: fn() = || {
    type This = bellwether_state::AbortedTransaction;
    same!(This, bellwether_log::AbortedTransaction);
    literal!(This = This { producer_id: i64, first_offset: i64, last_offset: i64, last_stable_offset: i64 });
    implements!(This: Clone + Copy + std::fmt::Debug + Eq + std::hash::Hash + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_state::SnapshotEntry;
    literal!(This = This { producer_id: i64, epoch: i16, last_sequence: i32, last_offset: i64, offset_delta: i32, timestamp: i64, coordinator_epoch: i32, txn_first_offset: i64 });
    implements!(This: Clone + Copy + std::fmt::Debug + Eq + PartialEq + Send + Sync);
    implements!(bellwether_log::ProducerStates: std::iter::FromIterator<This>);
};
