//! For each rule of transactions, a scenario in which a broker without the rule violates the model.

use bellwether_core::{Markers, TxnRequest, Verification};
use bellwether_trace::{Producer, Rule};

use super::epochs::{begin_last, epoch_exhaustion, near_last_epoch};
use super::logs::Topic::{Data, Offsets, State};
use super::{Cluster, TIMEOUT};

/// A scenario, run on a [`Cluster`].
pub type Scenario = fn(&mut Cluster);

/// Every rule of transactions with its scenario.
pub const SCENARIOS: &[(Rule, Scenario)] = &[
    (Rule::TxnInitWaits, |c| {
        decided(c);
        c.init(None);
    }),
    (Rule::TxnInitAborts, overtaken),
    (Rule::TxnInitEpoch, |c| {
        c.start();
        c.start();
    }),
    (Rule::TxnFenceEpoch, overtaken),
    (Rule::TxnTimeoutEpoch, |c| {
        c.begin();
        c.pass(2 * TIMEOUT);
    }),
    (Rule::TxnAddEpoch, |c| {
        let zombie = c.start();
        c.start();
        c.add(zombie, Data);
    }),
    (Rule::TxnAddWaits, |c| {
        let next = decided(c);
        c.add(next, Offsets);
    }),
    (Rule::TxnEndEpoch, |c| {
        let zombie = c.start();
        c.begin();
        c.end(zombie, true);
    }),
    (Rule::TxnNewEpoch, |c| _ = decided(c)),
    (Rule::TxnEndRetry, |c| {
        let producer = c.begin();
        c.finish(producer, true);
        c.end(producer, true);
    }),
    (Rule::TxnOneOutcome, |c| {
        let producer = c.begin();
        c.pass(2 * TIMEOUT);
        c.end(producer, true);
    }),
    (Rule::TxnDecisionCommitted, |c| {
        let producer = c.begin();
        c.held = Some(State);
        c.end(producer, true);
    }),
    (Rule::TxnCompleteMarked, |c| {
        decided(c);
        c.pass(0);
    }),
    (Rule::TxnCompleteOnce, |c| {
        let (next, markers) = committed(c);
        c.write(next);
        c.report(&markers, Data);
    }),
    (Rule::TxnResumeMarkers, |c| {
        decided(c);
        c.fail_over(State);
    }),
    (Rule::TxnLoadFirst, |c| {
        c.start();
        c.elect(State);
        c.init(None);
    }),
    (Rule::TxnVerifyFirst, |c| _ = c.begin()),
    (Rule::TxnVerifyGuard, |c| late_record(c, false)),
    (Rule::TxnVerifyOnce, |c| late_record(c, true)),
    (Rule::TxnOpenSameEpoch, |c| {
        let next = decided(c);
        c.write(next);
    }),
    (Rule::TxnRecordEpoch, |c| {
        let producer = c.begin();
        c.finish(producer, true);
        c.write(producer);
    }),
    (Rule::TxnMarkerEpoch, |c| {
        let (_, late) = committed(c);
        c.begin();
        c.mark(Data, late.marker);
    }),
    (Rule::TxnMarkerNewer, |c| {
        let (next, late) = committed(c);
        c.write(next);
        c.mark(Data, late.marker);
    }),
    (Rule::TxnMarkerAgain, |c| {
        let (_, again) = committed(c);
        c.mark(Data, again.marker);
    }),
    (Rule::TxnMarkerCoordinator, deposed),
    (Rule::TxnMarkerRaises, |c| _ = committed(c)),
    (Rule::TxnExpireSilent, |c| {
        let producer = c.begin();
        c.pass(2_000);
        c.finish(producer, true);
        c.forget(1_000);
    }),
    (Rule::TxnOffsetsCommitted, |c| {
        let producer = c.start();
        c.commit_in_transaction(producer, -1, 5);
        c.fetch_offsets();
    }),
    (Rule::TxnReadStable, |c| {
        let (next, _) = committed(c);
        c.write(next);
        c.read(0, |_| {});
    }),
    (Rule::TxnReadOneBound, |c| c.read(0, |c| _ = c.begin())),
    (Rule::TxnReadAbortedList, |c| {
        let producer = c.begin();
        c.read(0, |c| _ = c.finish(producer, false));
    }),
    (Rule::TxnBumpEpoch, |c| {
        let zombie = c.start();
        c.start();
        c.init(Some(zombie));
    }),
    (Rule::TxnBumpRetry, repeated_bump),
    (Rule::TxnBumpStored, repeated_bump),
    (Rule::TxnInitNewId, |c| {
        near_last_epoch(c);
        repeated_bump(c);
    }),
    (Rule::TxnEndNewId, epoch_exhaustion),
    (Rule::TxnNewIdWaits, |c| {
        let last = begin_last(c);
        let next = c.end(last, true);
        c.write(next);
    }),
    (Rule::TxnIdsStored, epoch_exhaustion),
    (Rule::TxnLastEpoch, |c| {
        let last = begin_last(c);
        c.pass(2 * TIMEOUT);
        c.complete();
        c.end(last, false);
        c.init(Some(last));
    }),
    (Rule::TxnFenceOnce, overtaken),
    (Rule::TxnLoadCommitted, |c| {
        let producer = c.begin();
        c.held = Some(State);
        c.end(producer, true);
        c.logs.copy(State);
        c.fail_over(State);
    }),
    (Rule::TxnReplyCurrent, |c| {
        c.older = true;
        let (producer, _) = committed(c);
        replace_unnoticed(c);
        c.write(producer);
        c.ask_deposed(TxnRequest::End { id: c.id.into(), producer, commit: true, older: true });
    }),
    (Rule::TxnVerifyCurrent, |c| {
        c.start();
        replace_unnoticed(c);
        let producer = c.start();
        _ = c.permit(producer, Data, Verification::Add);
        c.ask_deposed(TxnRequest::Add { id: c.id.into(), producer, partitions: [Data.name()].into(), older: false });
    }),
];

/// A new coordinator begins to serve, and the old one does not know.
fn replace_unnoticed(c: &mut Cluster) {
    c.depose();
    c.replicate(State);
    c.load(State);
}

/// A producer bumps its epoch, and repeats the request at the next coordinator.
fn repeated_bump(c: &mut Cluster) {
    let producer = c.start();
    c.init(Some(producer));
    c.fail_over(State);
    c.init(Some(producer));
}

/// A transaction is committed, and its marker is not written yet. Returns the producer afterwards.
fn decided(c: &mut Cluster) -> Producer {
    let producer = c.begin();
    c.end(producer, true)
}

/// A transaction is committed and complete.
fn committed(c: &mut Cluster) -> (Producer, Markers) {
    (decided(c), c.complete().remove(0))
}

/// A second process starts during the transaction of the first.
pub(super) fn overtaken(c: &mut Cluster) {
    c.begin();
    c.init(None);
}

/// A transaction ends between the verification of a record and its append. With `another`, the leader begins a second
/// verification before the append.
fn late_record(c: &mut Cluster, another: bool) {
    c.older = true;
    let producer = c.start();
    let permit = c.send(producer, Data);
    c.finish(producer, false);
    if another {
        c.ask(producer, Data);
    }
    c.append(permit);
}

/// The marker of a coordinator arrives after that of its successor.
pub(super) fn deposed(c: &mut Cluster) {
    decided(c);
    let late = c.markers().remove(0);
    c.fail_over(State);
    c.complete();
    c.mark(Data, late.marker);
}
