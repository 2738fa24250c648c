//! What is true of a transaction coordinator between any two steps.

use bellwether_trace::TxnPhase;

use super::TransactionCoordinator;
use super::state::Transaction;
use crate::invariants::{CHECKED, first_broken};

pub(super) fn first(coordinator: &TransactionCoordinator) -> Option<&'static str> {
    let is_over = |transaction: &&Transaction| transaction.phase != TxnPhase::Ongoing && !transaction.is_prepared();
    let mut over = coordinator.transactions.values().take(CHECKED).filter(is_over);
    let is_decided = |id: &String| coordinator.transactions.get(id).is_some_and(Transaction::is_prepared);
    first_broken([
        (over.all(|transaction| transaction.partitions.is_empty()), "a transaction that is over has no partitions"),
        (
            coordinator.unmarked.keys().take(CHECKED).all(is_decided),
            "markers are written only for a decided transaction",
        ),
    ])
}
