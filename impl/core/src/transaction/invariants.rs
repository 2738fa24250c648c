//! What is true of a transaction coordinator between any two steps.

use bellwether_trace::TxnPhase;

use super::TransactionCoordinator;
use super::state::Transaction;
use crate::invariants::{CHECKED, first_broken};

pub(super) fn first(coordinator: &TransactionCoordinator, unanswered: usize) -> Option<&'static str> {
    let TransactionCoordinator { transactions, pending, unmarked, timers, marker_request, .. } = coordinator;
    let is_over = |transaction: &&Transaction| transaction.phase != TxnPhase::Ongoing && !transaction.is_prepared();
    let mut over = transactions.values().take(CHECKED).filter(is_over);
    let mut decided = transactions.iter().take(CHECKED).filter(|(_, transaction)| transaction.is_prepared());
    let is_decided = |id: &String| transactions.get(id).is_some_and(Transaction::is_prepared);
    let mut marked = unmarked.keys().take(CHECKED).filter(|id| coordinator.is_marked(id));
    let waiters = || pending.values().filter(|change| change.waiter.is_some()).count() + marker_request.iter().count();
    first_broken([
        (over.all(|transaction| transaction.partitions.is_empty()), "a transaction that is over has no partitions"),
        (unmarked.keys().take(CHECKED).all(is_decided), "markers are written only for a decided transaction"),
        (decided.all(|(id, _)| unmarked.contains_key(id)), "a decided transaction gets its markers"),
        (
            marked.all(|id| pending.contains_key(id) || timers.has(id)),
            "a transaction that has all its markers will be completed",
        ),
        (pending.len() == coordinator.commits.waiting().len(), "each pending change waits for its commit"),
        (marker_request.is_none() || coordinator.outbox.is_empty(), "markers are handed over as soon as the host asks"),
        (timers.keeps_invariant(), "an id has one timer"),
        (
            pending.len() > CHECKED || waiters() + coordinator.held.waiting() == unanswered,
            "each request that waits will get a response",
        ),
    ])
}
