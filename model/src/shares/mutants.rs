//! The mutants of this model. Each rule has a bound in which the protocol without that rule breaks an invariant.

use bellwether_trace::{Invariant, Rule};

use super::bounds::{Bound, NOTHING};
use crate::rules::{ExpectedResult, Mutant};

/// One member and one record.
const ONE: Bound = NOTHING;
/// Two members compete for one record.
const RIVALS: Bound = Bound { members: 2, ..ONE };
/// One member and two records.
const TWO: Bound = Bound { records: 2, ..ONE };

/// The mutant without this rule; None if the model does not cover the rule.
pub fn mutant(rule: Rule) -> Option<Mutant<Bound>> {
    use Invariant::{
        ShareConfirmedFinal, ShareConvergence, ShareLockHasTimer, ShareNoDirtyRead, ShareNothingSkipped,
        ShareOneHolder, ShareStartForward, ShareWithinLimits,
    };
    let (bound, broken) = match rule {
        Rule::ShareAcquireAvailable => (RIVALS, ShareOneHolder),
        Rule::ShareAcquireWaits => (Bound { releases: 1, failures: 1, ..RIVALS }, ShareOneHolder),
        Rule::ShareFetchReleased => (Bound { releases: 1, ..RIVALS }, ShareConvergence),
        Rule::ShareWindow => (Bound { window: 1, releases: 1, ..TWO }, ShareWithinLimits),
        Rule::ShareStartClipped => (Bound { batch: 2, releases: 1, ..TWO }, ShareConfirmedFinal),
        Rule::ShareGapAvailable => (Bound { elections: 1, ..TWO }, ShareNothingSkipped),
        Rule::ShareGapClipped => (Bound { batch: 2, elections: 1, ..TWO }, ShareConfirmedFinal),
        Rule::ShareReadStable | Rule::ShareArchivesAborted => (Bound { transactional: true, ..ONE }, ShareNoDirtyRead),
        Rule::ShareHolderAcknowledges => (Bound { expiries: 1, releases: 1, limit: 3, ..RIVALS }, ShareOneHolder),
        Rule::ShareSessionEpoch => (Bound { releases: 1, late_releases: true, limit: 3, ..RIVALS }, ShareOneHolder),
        Rule::ShareAnswerStored => (Bound { elections: 1, ..ONE }, ShareConfirmedFinal),
        Rule::SharePassedStored => (Bound { expiries: 2, failures: 1, elections: 1, ..ONE }, ShareConfirmedFinal),
        Rule::ShareUndoFailed => (Bound { failures: 1, ..ONE }, ShareNothingSkipped),
        Rule::ShareUndoExpired => (Bound { expiries: 1, failures: 1, ..ONE }, ShareLockHasTimer),
        Rule::ShareCancelledTimer => (Bound { releases: 1, late_timers: true, limit: 3, ..RIVALS }, ShareOneHolder),
        Rule::ShareDeliveryLimit => (Bound { releases: 2, ..ONE }, ShareWithinLimits),
        Rule::ShareCloseKeepsCount => (Bound { closes: 2, ..ONE }, ShareWithinLimits),
        Rule::ShareStartWaits => (Bound { members: 2, ..TWO }, ShareNothingSkipped),
        Rule::ShareStartAdvances => (Bound { deletions: 1, expiries: 1, ..TWO }, ShareStartForward),
        Rule::ShareArchiveAdvances => (Bound { window: 1, transactional: true, ..TWO }, ShareConvergence),
        Rule::ShareFollowsLogStart => (Bound { deletions: 1, ..TWO }, ShareConvergence),
        Rule::ShareStartStored => (Bound { latest: true, elections: 1, ..ONE }, ShareNothingSkipped),
        Rule::ShareAddedFromStart => (Bound { latest: true, added: true, ..ONE }, ShareNothingSkipped),
        Rule::ShareLeaderEpoch | Rule::ShareReadStoresEpoch => (Bound { elections: 1, ..RIVALS }, ShareConfirmedFinal),
        Rule::ShareStoredStart => (Bound { late: 1, ..TWO }, ShareStartForward),
        Rule::ShareFinalStays => (Bound { limit: 3, expiries: 1, closes: 2, reloads: 2, ..ONE }, ShareConfirmedFinal),
        Rule::ShareStateEpoch | Rule::ShareResetNewEpoch => {
            (Bound { closes: 1, resets: 1, ..ONE }, ShareNothingSkipped)
        }
        Rule::ShareResetEmpty => (Bound { resets: 1, ..ONE }, ShareNothingSkipped),
        Rule::ShareSessionReloads => (Bound { closes: 1, resets: 1, ..ONE }, ShareNothingSkipped),
        Rule::ShareInitializeOnce => (Bound { late_initialize: true, elections: 1, ..ONE }, ShareConfirmedFinal),
        Rule::ShareReadCurrent => (Bound { closes: 1, reloads: 1, failovers: 1, ..ONE }, ShareConfirmedFinal),
        // Rules of other models.
        _ => return None,
    };
    Some(Mutant { rule, bound, expected: ExpectedResult::Caught(Some(broken)) })
}
