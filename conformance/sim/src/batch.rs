//! Runs many simulations in parallel, and names the situations that a large batch must contain.

use std::collections::BTreeMap;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::sync::{Mutex, PoisonError};

use bellwether_broker::Rules;
use bellwether_oracle::Coverage;
use bellwether_workload::history::TransactionCounts;

use crate::activity::Activity;
use crate::run::{RunResult, run_one};
use crate::scenario::Scenario;
use crate::simulation::{Simulation, Size};

/// Situations that must occur in a large batch, or its faults were too mild to show much. Each has a name, and the
/// oracle outcomes that count as this situation.
pub const SITUATIONS: &[(&str, &[&str])] = &[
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
    ("a write of share state that was fenced", &["share-refused"]),
    ("a leader that took over records in flight", &["share-load found"]),
    ("a log start that passed a share group", &["share-step skip"]),
    ("a reset of a start offset", &["share-group reset"]),
    ("share state that was pruned", &["share-prune"]),
];
/// In a batch of at least this many simulations, every expected situation must occur.
pub const ENOUGH: usize = 100;
/// Like [`ENOUGH`], for the situations of transactions. Only simulations with transactional clients count.
pub const ENOUGH_WITH_TRANSACTIONS: usize = 8;

/// The expected situations that never occurred.
pub fn missing(coverage: &Coverage) -> Vec<&'static str> {
    missing_of(SITUATIONS, coverage)
}

/// The expected situations of the controller quorum that never occurred.
pub fn missing_in_quorum(coverage: &Coverage) -> Vec<&'static str> {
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
pub fn missing_in_transactions(counts: &TransactionCounts, coverage: &Coverage) -> Vec<&'static str> {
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

/// Describes where the second run of a simulation diverged from the first.
fn difference(first: &RunResult, second: &RunResult) -> Option<String> {
    let (first, second) = (&first.trace.lines, &second.trace.lines);
    let same = first.iter().zip(second).take_while(|(one, other)| one == other).count();
    let differs = same < first.len().max(second.len());
    differs.then(|| format!("the same seed gave a different trace the second time, from line {} on", same + 2))
}

/// Runs the simulations of these seeds, and passes each result to `take` in seed order. With `twice`, each seed runs a
/// second time, and the two traces must be equal. Ends early if `take` returns false, or `stop` becomes true.
pub fn run_all(
    seeds: &[u64],
    size: Size,
    rules: Rules,
    twice: bool,
    threads: usize,
    stop: &AtomicBool,
    mut take: impl FnMut(Simulation, RunResult) -> bool + Send,
) {
    let simulation = |seed| Simulation::of(seed, size).into();
    run_scenarios(seeds, simulation, rules, twice, threads, stop, |scenario, outcome, _| take(scenario.day, outcome));
}

/// Like [`run_all`], for the scenario that `generate` returns for each seed.
pub fn run_scenarios(
    seeds: &[u64],
    generate: impl Fn(u64) -> Scenario + Sync,
    rules: Rules,
    twice: bool,
    threads: usize,
    stop: &AtomicBool,
    mut take: impl FnMut(Scenario, RunResult, TransactionCounts) -> bool + Send,
) {
    let take = |scenario, outcome, activity: Activity| take(scenario, outcome, activity.transactions);
    run_simulations(seeds, generate, rules, twice, threads, stop, take);
}

/// Like [`run_scenarios`], and also passes the counts of faults to `take`.
pub fn run_simulations(
    seeds: &[u64],
    generate: impl Fn(u64) -> Scenario + Sync,
    rules: Rules,
    twice: bool,
    threads: usize,
    stop: &AtomicBool,
    mut take: impl FnMut(Scenario, RunResult, Activity) -> bool + Send,
) {
    let next = AtomicUsize::new(0);
    let ended = AtomicBool::new(false);
    // The index of the next result to pass on, and the results that wait for those of earlier seeds.
    let waiting = Mutex::new((0, BTreeMap::new(), &mut take));
    std::thread::scope(|scope| {
        for _ in 0..threads.clamp(1, seeds.len().max(1)) {
            scope.spawn(|| {
                while !ended.load(Ordering::Relaxed) && !stop.load(Ordering::Relaxed) {
                    let at = next.fetch_add(1, Ordering::Relaxed);
                    let Some(seed) = seeds.get(at) else { return };
                    let scenario = generate(*seed);
                    let (mut outcome, activity) = run_one(&scenario, rules, false);
                    if twice {
                        outcome.findings.extend(difference(&outcome, &run_one(&scenario, rules, false).0));
                    }
                    let (due, waiting, take) = &mut *waiting.lock().unwrap_or_else(PoisonError::into_inner);
                    waiting.insert(at, (scenario, outcome, activity));
                    while let Some((scenario, outcome, activity)) = waiting.remove(due) {
                        *due += 1;
                        if !ended.load(Ordering::Relaxed) && !take(scenario, outcome, activity) {
                            ended.store(true, Ordering::Relaxed);
                        }
                    }
                }
            });
        }
    });
}
