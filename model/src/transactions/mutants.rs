//! The mutants of this model. Each rule has a bound in which the protocol without that rule breaks an invariant, or a
//! reason why nothing breaks.

use bellwether_trace::{Invariant, Rule};

use super::bounds::Bound;
use super::scopes::BASE;
use crate::rules::ExpectedResult;

/// A rule, and the bound in which to test the protocol without it.
pub type Mutant = crate::rules::Mutant<Bound>;

/// The protocol before KIP-890, in which an epoch protects a transaction only from other producers.
const OLDER: Bound = Bound { older: true, ..BASE };
/// The coordinator moves, in that protocol.
const MOVED: Bound = Bound { failovers: 1, ..OLDER };
/// A second process starts.
const TWO: Bound = Bound { overlaps: 1, ..BASE };
/// A producer id runs out of epochs.
const EXHAUSTED: Bound = Bound { max_epoch: 2, ..BASE };

/// The mutant without this rule; None if the model does not cover the rule.
pub fn mutant(rule: Rule) -> Option<Mutant> {
    use ExpectedResult::{Caught, Explained};
    let fenced = Caught(Some(Invariant::TxnNoFalseFencing));
    let (bound, expected) = match rule {
        // The markers are never written.
        Rule::TxnInitWaits => (TWO, Caught(Some(Invariant::TxnOpenIsKnown))),
        Rule::TxnInitAborts => (TWO, Caught(Some(Invariant::TxnOpenIsKnown))),
        // Both processes write the output of one input.
        Rule::TxnInitEpoch => (TWO, Caught(Some(Invariant::TxnExactlyOnce))),
        // The earlier process commits what is left of its aborted transaction.
        Rule::TxnFenceEpoch => (Bound { overlaps: 1, ..OLDER }, Caught(Some(Invariant::TxnOutcomeKept))),
        Rule::TxnTimeoutEpoch => (Bound { timeouts: 1, ..OLDER }, Caught(Some(Invariant::TxnAllOrNothing))),
        Rule::TxnAddEpoch => (TWO, Caught(Some(Invariant::TxnZombieFenced))),
        Rule::TxnAddWaits => (BASE, Caught(Some(Invariant::TxnOpenIsKnown))),
        Rule::TxnEndEpoch => (TWO, Caught(Some(Invariant::TxnOutcomeKept))),
        // A late EndTxn ends the next transaction halfway (KAFKA-17754).
        Rule::TxnNewEpoch => (Bound { late: 1, ..BASE }, Caught(Some(Invariant::TxnAllOrNothing))),
        Rule::TxnEndRetry => (
            Bound { late: 1, ..BASE },
            Explained(
                "A producer that lost the response to its EndTxn is fenced. A new process continues after the committed \
                 offset. The rule avoids that restart.",
            ),
        ),
        Rule::TxnOneOutcome => {
            (Bound { late: 1, aborts: 1, timeouts: 1, ..BASE }, Caught(Some(Invariant::TxnAllOrNothing)))
        }
        Rule::TxnDecisionCommitted => {
            (Bound { timeouts: 1, failovers: 1, ..BASE }, Caught(Some(Invariant::TxnOutcomeKept)))
        }
        Rule::TxnCompleteMarked => (BASE, Caught(Some(Invariant::TxnOpenIsKnown))),
        Rule::TxnCompleteOnce => (Bound { late: 1, ..BASE }, Caught(Some(Invariant::TxnOpenIsKnown))),
        Rule::TxnResumeMarkers => (Bound { failovers: 1, ..BASE }, Caught(Some(Invariant::TxnOpenIsKnown))),
        Rule::TxnLoadFirst => (Bound { failovers: 1, ..BASE }, Caught(Some(Invariant::TxnOpenIsKnown))),
        // The second failover loses a partition of the transaction, so the commit leaves that partition out.
        Rule::TxnLoadCommitted => (Bound { failovers: 2, ..BASE }, Caught(Some(Invariant::TxnAllOrNothing))),
        // A record arrives after the marker of its transaction.
        Rule::TxnVerifyFirst => (Bound { late: 1, aborts: 1, ..OLDER }, Caught(Some(Invariant::TxnOpenIsKnown))),
        Rule::TxnVerifyGuard => (Bound { late: 1, aborts: 1, ..OLDER }, Caught(Some(Invariant::TxnOpenIsKnown))),
        Rule::TxnVerifyOnce => (Bound { late: 2, aborts: 1, ..OLDER }, Caught(Some(Invariant::TxnOpenIsKnown))),
        // A record of the next transaction joins the previous transaction, whose marker is still in flight. The
        // partition then rejects that marker.
        Rule::TxnOpenSameEpoch => (BASE, Caught(Some(Invariant::TxnConvergence))),
        Rule::TxnRecordEpoch => (
            Bound { late: 1, aborts: 1, ..TWO },
            Explained(
                "The leader asks the coordinator before the first record of a transaction, and the coordinator knows \
                 the current epoch. Before KIP-890 nobody asked, and this was the only protection.",
            ),
        ),
        Rule::TxnMarkerEpoch => (Bound { late: 1, ..TWO }, Caught(Some(Invariant::TxnEpochForward))),
        Rule::TxnMarkerNewer => (Bound { late: 1, aborts: 1, ..BASE }, Caught(Some(Invariant::TxnAllOrNothing))),
        Rule::TxnMarkerAgain => (Bound { failovers: 1, ..BASE }, Caught(Some(Invariant::TxnConvergence))),
        // The marker of a deposed coordinator ends the next transaction.
        Rule::TxnMarkerCoordinator => {
            (Bound { aborts: 1, deposed: 1, ..MOVED }, Caught(Some(Invariant::TxnAllOrNothing)))
        }
        Rule::TxnMarkerRaises => (
            Bound { late: 1, aborts: 1, ..TWO },
            Explained(
                "The next record needs the coordinator's permission, which knows the current epoch. Before KIP-890 \
                 nobody asked, and only markers told partitions of a new producer.",
            ),
        ),
        Rule::TxnExpireSilent => (Bound { late: 1, expiries: 1, ..BASE }, Caught(Some(Invariant::TxnEpochForward))),
        Rule::TxnOffsetsCommitted => (Bound { aborts: 1, ..BASE }, Caught(Some(Invariant::TxnExactlyOnce))),
        Rule::TxnReadStable => (Bound { reads: true, ..BASE }, Caught(Some(Invariant::TxnNoDirtyRead))),
        Rule::TxnReadOneBound => (Bound { reads: true, ..BASE }, Caught(Some(Invariant::TxnNoDirtyRead))),
        Rule::TxnReadAbortedList => (Bound { aborts: 1, reads: true, ..BASE }, Caught(Some(Invariant::TxnNoDirtyRead))),
        // The zombie gets the epoch of its successor.
        Rule::TxnBumpEpoch => (Bound { bumps: 1, ..TWO }, Caught(Some(Invariant::TxnExactlyOnce))),
        Rule::TxnBumpRetry => (Bound { bumps: 1, late: 1, ..BASE }, fenced),
        Rule::TxnBumpStored => (Bound { bumps: 1, late: 1, failovers: 1, ..BASE }, fenced),
        Rule::TxnInitNewId => (Bound { bumps: 1, ..EXHAUSTED }, fenced),
        Rule::TxnEndNewId | Rule::TxnNewIdWaits => (Bound { aborts: 1, ..EXHAUSTED }, fenced),
        Rule::TxnIdsStored => (Bound { aborts: 1, failovers: 1, ..EXHAUSTED }, fenced),
        // No marker can have a higher epoch than the transaction that it must end.
        Rule::TxnLastEpoch => (Bound { aborts: 1, timeouts: 1, ..EXHAUSTED }, Caught(Some(Invariant::TxnConvergence))),
        Rule::TxnFenceOnce => (Bound { crashes: 1, ..EXHAUSTED }, Caught(Some(Invariant::TxnConvergence))),
        // A deposed coordinator takes the commit of the next transaction for a retry.
        Rule::TxnReplyCurrent => (Bound { deposed: 1, ..MOVED }, Caught(Some(Invariant::TxnOutcomeKept))),
        // It refuses an epoch that its successor has given out. Only a bound with bumps checks for that.
        Rule::TxnVerifyCurrent => (Bound { bumps: 1, failovers: 1, deposed: 1, ..BASE }, fenced),
        // Rules of other models.
        _ => return None,
    };
    Some(Mutant { rule, bound, expected })
}
