//! The checks that the oracle had to skip in a run. What it never checks is in `deviations.md` instead.

use std::collections::BTreeSet;

use serde::Serialize;

/// A check that the oracle had to skip, because the trace does not say enough.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize)]
pub struct Unchecked {
    /// What was not checked.
    pub what: &'static str,
    /// The reason.
    pub why: &'static str,
}

/// The checks that were skipped so far.
pub(crate) type Skipped = BTreeSet<Unchecked>;

impl Unchecked {
    /// Both parts must fit into the sentence "`what`, because `why`".
    pub const fn new(what: &'static str, why: &'static str) -> Unchecked {
        Unchecked { what, why }
    }

    /// A space and a sentence, to end the first line of a report. Empty if nothing was skipped.
    pub fn remark(skipped: &BTreeSet<Unchecked>) -> String {
        let parts = Vec::from_iter(skipped.iter().map(|Unchecked { what, why }| format!("{what}, because {why}")));
        if parts.is_empty() { String::new() } else { format!(" NOT CHECKED: {}.", parts.join("; ")) }
    }
}

pub(crate) const KAFKA_COORDINATORS: Unchecked =
    Unchecked::new("groups and transactions", "Apache Kafka's coordinators write no events");
pub(crate) const INHERITED_METADATA: Unchecked =
    Unchecked::new("where the controllers' first logs diverge", "those logs are older than the trace");
pub(crate) const DELETED_COORDINATORS: Unchecked =
    Unchecked::new("what some coordinators decided", "their topic was deleted");
pub(crate) const UNCLEAN_SUCCESSOR: Unchecked =
    Unchecked::new("outdated responses of a deposed coordinator", "its partition had an unclean election");
pub(crate) const LATE_LOAD: Unchecked =
    Unchecked::new("what one coordinator loaded", "it was deposed while it read its log");
pub(crate) const ADOPTED_GROUPS: Unchecked = Unchecked::new(
    "the members and loaded offsets of some groups",
    "records of __consumer_offsets were deleted, or lost after compaction",
);
pub(crate) const EARLIER_GROUPS: Unchecked =
    Unchecked::new("the invariants and some rules of groups", "a coordinator is of an earlier release");
pub(crate) const DIVERGED_OWNERS: Unchecked =
    Unchecked::new("classic assignments across a failover", "__consumer_offsets had an unclean election");
pub(crate) const ADOPTED_TRANSACTIONS: Unchecked = Unchecked::new(
    "the loaded state of some transactional ids",
    "records of __transaction_state were deleted, or lost after compaction",
);
pub(crate) const UNVERIFIED: Unchecked =
    Unchecked::new("whether coordinators know each open transaction", "a leader does not verify transactions");
pub(crate) const OPEN_AFTER_LOSS: Unchecked = Unchecked::new(
    "whether coordinators know each open transaction",
    "committed records were lost or deleted, or a leader was elected uncleanly",
);
pub(crate) const RECREATED_TOPIC: Unchecked =
    Unchecked::new("missing markers in a topic", "an earlier topic of that name was deleted");
pub(crate) const FORCED_MARKER: Unchecked =
    Unchecked::new("whether a transaction is atomic", "an administrator has ended it in one partition");
pub(crate) const CLEANED_ABORTS: Unchecked =
    Unchecked::new("aborted transactions that a fetch does not list", "a cleaner may have removed their records");
