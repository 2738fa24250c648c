//! Names the situations that a large batch of simulations must contain.

use bellwether_oracle::Coverage;
use bellwether_workload::history::TransactionCounts;

/// Situations that must occur in a large batch, or its faults were too mild to show much. Each has a name, and the
/// oracle outcomes that count as this situation.
const SITUATIONS: &[(&str, &[&str])] = &[
    ("an election", &["fence elects", "register elects", "shut-down elects", "unfence elects"]),
    ("a truncation", &["fetched truncated"]),
    (
        "a fenced fetch",
        &["receive FENCED_LEADER_EPOCH", "receive UNKNOWN_LEADER_EPOCH", "receive NOT_LEADER_OR_FOLLOWER"],
    ),
    ("a refused change of the ISR", &["alter-partition FENCED_LEADER_EPOCH", "alter-partition INVALID_UPDATE_VERSION"]),
    ("a batch that is sent again", &["duplicate"]),
    ("a produce that ends without enough replicas", &["reject", "ack NOT_ENOUGH_REPLICAS_AFTER_APPEND"]),
    ("a start that lost records", &["start shorter"]),
    ("a controlled shutdown", &["shut-down elects", "shut-down leaves-isr"]),
    ("a reassignment", &["reassign begun"]),
    ("a read from a follower", &["read follower"]),
    ("deleted records", &["log-start"]),
    ("a deleted topic", &["delete-topic"]),
    ("a rebalance of the classic protocol", &["group-rebalance"]),
    ("a rebalance of the consumer protocol", &["group-heartbeat unrevoked"]),
    ("a coordinator that took over", &["group-load found"]),
    (
        "a commit that is refused",
        &[
            "offset-commit STALE_MEMBER_EPOCH",
            "offset-commit ILLEGAL_GENERATION",
            "offset-commit UNKNOWN_MEMBER_ID",
            "offset-commit REBALANCE_IN_PROGRESS",
        ],
    ),
    ("a commit that is refused for its member epoch", &["offset-commit STALE_MEMBER_EPOCH"]),
    ("a member that changed its topics", &["group-subscribe NONE"]),
];
/// Like [`SITUATIONS`], for simulations with transactions.
const OF_TRANSACTIONS: &[(&str, &[&str])] = &[
    ("a transaction that timed out", &["txn-timeout"]),
    ("a transaction aborted by the next process", &["txn-init prepare-abort"]),
    ("a bump of an epoch that is refused", &["txn-init PRODUCER_FENCED"]),
    ("an EndTxn that is sent again", &["txn-end repeats"]),
    ("a transaction coordinator that took over", &["txn-load found", "txn-load resumes"]),
    ("a transaction of the older protocol", &["txn-ask verify"]),
    ("a transaction of KIP-890", &["txn-ask add"]),
    ("a fetch with aborted transactions", &["txn-read aborted"]),
];
/// Like [`SITUATIONS`], for the controller quorum.
const OF_QUORUM: &[(&str, &[&str])] = &[
    ("an active controller that resigned", &["quorum-resign"]),
    ("a truncation of the metadata log", &["quorum-truncate"]),
    ("a controller that fetched a snapshot", &["quorum-install"]),
    ("a decision that was never committed", &["decision lost"]),
    ("a restart of the active controller", &["quorum-start resigned"]),
    ("a voter that was removed", &["quorum-append removes"]),
    ("a voter that was added", &["quorum-append adds"]),
];
/// Like [`SITUATIONS`], for share groups.
const OF_SHARES: &[(&str, &[&str])] = &[
    ("an acknowledgement that was stored", &["share-step stored"]),
    ("a lock that expired", &["share-step expire"]),
    ("a share session that ended with records", &["share-step close"]),
    ("a write of share state that failed", &["share-step failed"]),
    ("a leader that took over records in flight", &["share-load found"]),
    ("a log start that passed a share group", &["share-step skip"]),
    ("a reset of a start offset", &["share-group reset"]),
    ("share state that was pruned", &["share-prune"]),
];
/// In a batch of at least this many simulations, every expected situation must occur.
pub(crate) const ENOUGH: usize = 100;
/// Like `ENOUGH`, for the situations of transactions. Only simulations with transactional clients count.
pub const ENOUGH_WITH_TRANSACTIONS: usize = 8;

/// The expected situations that never occurred.
pub(crate) fn missing(coverage: &Coverage) -> Vec<&'static str> {
    missing_of(SITUATIONS, coverage)
}

/// The expected situations of the controller quorum that never occurred.
pub(crate) fn missing_in_quorum(coverage: &Coverage) -> Vec<&'static str> {
    missing_of(OF_QUORUM, coverage)
}

/// The situations of share groups that never occurred.
pub(crate) fn missing_in_shares(coverage: &Coverage) -> Vec<&'static str> {
    missing_of(OF_SHARES, coverage)
}

fn missing_of(situations: &[(&'static str, &[&str])], coverage: &Coverage) -> Vec<&'static str> {
    let seen = |outcomes: &&[&str]| outcomes.iter().any(|outcome| coverage.outcomes.contains_key(outcome));
    situations.iter().filter(|(_, outcomes)| !seen(outcomes)).map(|(name, _)| *name).collect()
}

/// The expected situations of transactions that never occurred.
pub(crate) fn missing_in_transactions(counts: &TransactionCounts, coverage: &Coverage) -> Vec<&'static str> {
    let of_clients = [
        ("a committed transaction", counts.committed),
        ("an aborted transaction", counts.aborted),
        ("a zombie that tried to commit", counts.zombies),
        ("an input that was processed exactly once", counts.exactly_once),
        ("a read with read_committed", counts.read),
    ];
    let unseen = of_clients.into_iter().filter(|(_, count)| *count == 0).map(|(name, _)| name);
    unseen.chain(missing_of(OF_TRANSACTIONS, coverage)).collect()
}
