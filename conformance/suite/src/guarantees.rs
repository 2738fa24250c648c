//! The part that checks Kafka's guarantees one by one. Each check is a short, fixed sequence of requests on its own
//! topics.

mod groups;
mod logs;
mod probe;
mod records;
mod shares;
mod transactions;

use std::sync::Arc;

use bellwether_client::Protocol;
use bellwether_env::task::{Boxed, JoinSet};
use bellwether_env::time;

use crate::report::{Check, NotPassed};
use crate::target::Target;
use probe::Probe;

type Checked = Result<(), NotPassed>;

struct Guarantee {
    id: &'static str,
    about: &'static str,
    sources: &'static [&'static str],
    check: fn(Probe) -> Boxed<'static, Checked>,
}

// The ids begin with `promises`. Reports show them with `guarantees`.
macro_rules! guarantee {
    ($id:literal, $check:expr, [$($source:literal),*], $about:literal) => {
        Guarantee { id: concat!("promises.", $id), about: $about, sources: &[$($source),*], check: |probe| Box::pin($check(probe)) }
    };
}

const GUARANTEES: &[Guarantee] = &[
    guarantee!(
        "records.order",
        records::order,
        ["producer.in-order"],
        "Batches that are sent without waiting are acknowledged and read in their order."
    ),
    guarantee!(
        "records.refused",
        records::refused,
        ["KIP-98"],
        "A batch with a wrong checksum is refused, and is never read."
    ),
    guarantee!(
        "records.small-fetches",
        records::small_fetches,
        ["KIP-74"],
        "A consumer gets every record, however few bytes it asks for."
    ),
    guarantee!(
        "records.waiting-fetch",
        records::waiting_fetch,
        ["replication.convergence"],
        "A waiting fetch returns when a record arrives, not when its time is up."
    ),
    guarantee!(
        "idempotence.duplicates",
        records::duplicates,
        ["producer.no-duplicate", "KIP-98"],
        "Each of a producer's last five batches can be sent again, and is stored once."
    ),
    guarantee!(
        "idempotence.gaps",
        records::gaps,
        ["producer.in-order", "KIP-98"],
        "A batch that skips a sequence number is refused."
    ),
    guarantee!(
        "idempotence.epochs",
        records::epochs,
        ["txn.record-epoch", "KIP-360"],
        "A batch with an earlier epoch of its producer is refused."
    ),
    guarantee!(
        "transactions.read-committed",
        transactions::read_committed,
        ["txn.no-dirty-read", "KIP-98"],
        "With read_committed, an open transaction holds a consumer back, and an aborted one is never read."
    ),
    guarantee!(
        "transactions.atomic",
        transactions::atomic,
        ["txn.all-or-nothing"],
        "A transaction has the same outcome in all of its partitions."
    ),
    guarantee!(
        "transactions.fencing",
        transactions::fencing,
        ["txn.zombie-fenced"],
        "A new producer aborts the open transaction of its id, and the old one can neither write nor commit."
    ),
    guarantee!(
        "transactions.offsets",
        transactions::offsets,
        ["txn.offsets-committed", "KIP-447"],
        "Offsets in a transaction count once it commits, and never if it aborts."
    ),
    guarantee!(
        "transactions.late-end",
        transactions::late_end,
        ["txn.all-or-nothing", "KIP-890", "KAFKA-17754"],
        "A late copy of a commit does not end the producer's next transaction."
    ),
    guarantee!(
        "transactions.timeout",
        transactions::timeout,
        ["txn.convergence", "KIP-98"],
        "A transaction that is left open is aborted after its timeout."
    ),
    guarantee!(
        "offsets.committed",
        groups::committed,
        ["offsets.durable"],
        "A group's last commit is returned, for each partition and for no other group."
    ),
    guarantee!(
        "groups.classic",
        |probe| groups::sharing(probe, Protocol::Classic),
        ["assignment.one-owner", "offsets.by-owner"],
        "In the classic protocol, a partition has one owner at a time, and its former owner cannot commit."
    ),
    guarantee!(
        "groups.consumer",
        |probe| groups::sharing(probe, Protocol::Consumer),
        ["assignment.one-owner", "offsets.by-owner", "KIP-848"],
        "In the consumer protocol, a partition has one owner at a time, and its former owner cannot commit."
    ),
    guarantee!(
        "groups.static",
        groups::static_member,
        ["member.instance-fenced", "KIP-345"],
        "A static member takes over the partitions of its instance id, and fences its predecessor."
    ),
    guarantee!(
        "groups.session",
        groups::session,
        ["groups.convergence"],
        "The partitions of a silent member go to the others when its session ends."
    ),
    guarantee!(
        "shares.acknowledgements",
        shares::acknowledgements,
        ["share.one-holder", "share.confirmed-final", "KIP-932"],
        "In a share group, a record has one holder. It comes again after a release or a closed session, and not after an accept or a reject."
    ),
    guarantee!(
        "lookups.ends",
        logs::ends,
        ["replication.high-watermark-in-log"],
        "The earliest offset is that of the first record, and the latest follows the last acknowledged one."
    ),
    guarantee!(
        "lookups.time",
        logs::by_time,
        ["KIP-79"],
        "A lookup by time finds the first record with that time or a later one."
    ),
    guarantee!(
        "retention.deleted",
        logs::deleted,
        ["log-start.below-high-watermark", "KIP-107"],
        "DeleteRecords removes the records below an offset, and no others."
    ),
    guarantee!(
        "retention.time",
        logs::retention,
        ["KIP-33"],
        "Records older than retention.ms are deleted, and newer ones stay."
    ),
    guarantee!(
        "compaction.latest",
        logs::compaction,
        ["replication.consistent-read", "KIP-58"],
        "Compaction removes older values of a key, and keeps the latest at its offset."
    ),
];

impl Guarantee {
    fn blank(&self) -> Check {
        Check::new(self.id, self.about, self.sources)
    }

    async fn run(&self, target: Arc<Target>, number: usize) -> Check {
        let (began, probe) = (time::now(), Probe::new(target.clone(), number));
        let (journal, watch) = (probe.journal.clone(), probe.watch.clone());
        let watched = async {
            tokio::select! {
                biased;
                outcome = (self.check)(probe) => outcome,
                hang = watch.until_hang(|_| true) => Err(hang),
            }
        };
        let outcome = target.options.within(target.limit(), watched).await;
        let mut check = self.blank().with(outcome.map(|()| None).map_err(|not_passed| watch.explain(not_passed)));
        check.examples.iter_mut().for_each(|example| example.operations = journal.operations());
        Check { duration: began.elapsed(), ..check }
    }
}

pub(crate) fn checks() -> Vec<Check> {
    GUARANTEES.iter().map(Guarantee::blank).collect()
}

pub(crate) fn run(target: Arc<Target>) -> Boxed<'static, Vec<Check>> {
    Box::pin(async move {
        let mut running = JoinSet::new();
        for (number, guarantee) in
            GUARANTEES.iter().enumerate().filter(|(_, guarantee)| target.options.selects(guarantee.id))
        {
            running.spawn(guarantee.run(target.clone(), number));
        }
        let mut checks = Vec::new();
        while let Some(ended) = running.join_next().await {
            checks.extend(ended);
        }
        checks
    })
}

#[cfg(test)]
mod tests {
    use bellwether_trace::{Invariant, Rule};

    use super::*;

    #[test]
    fn each_guarantee_names_invariants_or_rules_that_exist_or_a_kip() {
        for guarantee in GUARANTEES {
            assert!(!guarantee.sources.is_empty(), "{}", guarantee.id);
            for source in guarantee.sources.iter().filter(|source| !source.starts_with('K')) {
                assert!(source.parse::<Rule>().is_ok() || source.parse::<Invariant>().is_ok(), "{source}");
            }
        }
    }
}
