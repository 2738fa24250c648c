//! The few failures that a schedule lets pass. Each has a cause that the run itself shows, and each is counted.
//!
//! `tests/clients/README.md` has a row for each excuse, and `tests/clients/excuses/` a schedule that needs it on Apache
//! Kafka. A client's race gets no excuse: the [comparison](super::comparison) with Kafka deals with it.

use std::cell::RefCell;
use std::collections::BTreeSet;

use clap::ValueEnum;

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, ValueEnum)]
pub(super) enum Excuse {
    // These follow from a deletion or a removal, whatever the client is.
    /// An acknowledged record is in no log, because its topic was deleted before we could read it.
    DeletedUnread,
    /// The group skips the first records of a new topic, up to its position in the deleted one.
    OldPosition,
    /// A member that is no longer in the group reads records that another has committed.
    RemovedReader,
    /// A member loses its membership or its partitions, because the cluster has lost the group.
    LostGroup,
    /// A transactional producer must be restarted, and may exit first, because the cluster has lost its transactional id.
    LostTransactionalId,

    // With these, the run restarts a client or expects less of it, so that it can take its remaining steps.
    /// franz-go refuses a topic whose id has changed.
    NewTopicId,
    /// librdkafka ignores the leaders of a new topic if their epochs are below those that it knows.
    LowerLeaderEpoch,
    /// aiokafka does not take back the sequence number of a refused record.
    RefusedSequence,
    /// The leader of a classic group assigns added partitions only once it sees them appear in its metadata.
    UnseenPartitions,
}

/// The excuses of one run.
#[derive(Default)]
pub(super) struct Excuses {
    /// The excuse that this run must do without.
    denied: Option<Excuse>,
    /// The excuses whose cause the run has shown.
    applied: RefCell<BTreeSet<Excuse>>,
}

impl Excuses {
    pub(super) fn without(denied: Option<Excuse>) -> Excuses {
        Excuses { denied, ..Excuses::default() }
    }

    /// Applies an excuse whose cause the run has shown. Returns false if it is denied.
    pub(super) fn apply(&self, excuse: Excuse) -> bool {
        self.applied.borrow_mut().insert(excuse);
        self.denied != Some(excuse)
    }

    pub(super) fn applied(self) -> BTreeSet<Excuse> {
        self.applied.into_inner()
    }
}

#[cfg(test)]
mod tests {
    use super::super::schedule::word;
    use super::*;

    #[test]
    fn the_readme_has_a_row_for_each_excuse() {
        let readme = include_str!("../../../../tests/clients/README.md");
        for id in Excuse::value_variants().iter().copied().map(word) {
            assert!(readme.contains(&format!("\n| [`{id}`](excuses/{id}.txt) |")), "{id}");
        }
    }

    #[test]
    fn a_denied_excuse_excuses_nothing_but_its_cause_is_noted() {
        let excuses = Excuses::without(Some(Excuse::LostGroup));
        assert!(!excuses.apply(Excuse::LostGroup));
        assert!(excuses.apply(Excuse::OldPosition));
        assert_eq!(excuses.applied(), [Excuse::OldPosition, Excuse::LostGroup].into());
    }
}
