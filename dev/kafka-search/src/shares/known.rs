//! The kinds of failure that are explained.

use crate::coordinator::Known;

const fn finding(kind: &'static str) -> Known {
    Known { kind, page: "specs/findings/share-groups.md" }
}

const fn deviation(kind: &'static str) -> Known {
    Known { kind, page: "impl/deviations.md" }
}

pub const KNOWN: &[Known] = &[
    // Six of the rules that Kafka lacks.
    finding("violated: share.archive-advances"),
    finding("violated: share.convergence, with a full window that has archived records"),
    finding("differs: our start offset passes archived records at once"),
    finding("violated: share.session-reloads"),
    finding("violated: share.start-stored"),
    finding("violated: share.passed-stored"),
    finding("violated: share.confirmed-final, after an accept below the start offset"),
    finding("violated: share.final-stays"),
    finding("violated: share.confirmed-final, after a write with a higher count"),
    finding("differs: a higher delivery count replaces a final state"),
    finding("violated: share.initialize-once"),
    finding("violated: share.confirmed-final, after a second initialisation"),
    finding("differs: we ignore a second initialisation"),
    // A gap in the loaded state.
    finding("rejected: the start offset, after a load with a gap"),
    finding("differs: the start offset, after a load with a gap"),
    finding("violated: share.convergence, with a full window after a gap"),
    finding("violated: share.convergence, at a deleted gap"),
    // The log start passes records in flight.
    finding("rejected: share.start-advances, after the log start has passed records in flight"),
    finding("rejected: share.start-clipped, after the log start has passed records in flight"),
    finding("rejected: the changed records, after the log start has passed records in flight"),
    finding("rejected: the start offset, after the log start has passed records in flight"),
    finding("differs: a leader, after the log start has passed records in flight"),
    finding("violated: share.convergence, at a deleted record"),
    finding("violated: share.convergence, with a full window after a deletion"),
    // The log start splits a batch whose release is being written.
    finding("rejected: share.acquire-waits, after the log start has passed records in flight"),
    finding("thrown: Existing acquisition lock timeout exists, cannot override."),
    // A start within an aborted batch.
    finding("thrown: Batch record not found. The request batch offsets are not found in the cache."),
    finding("rejected: share.archives-aborted, after a start within an aborted batch"),
    finding("differs: a leader, after a start within an aborted batch"),
    finding("violated: share.nothing-skipped, after failed fetches"),
    // A reset, and a late acknowledgement.
    finding("load: the leader epoch is forgotten"),
    finding("thrown: NullPointerException in fetchSubMapForAcknowledgementBatch"),
    // deviation[broker.share-fetch-size]
    deviation("differs: where a fetch ends, after aborted records"),
    deviation("differs: where a fetch ends, among records in flight"),
    deviation("differs: where a fetch ends, near the end of the window"),
    // deviation[broker.share-refused-acknowledgement]
    deviation("differs: the error for a record that is not acquired"),
];
