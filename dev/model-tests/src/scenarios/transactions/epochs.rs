//! Scenarios in which producers bump their epoch, and producer ids run out of epochs.

use bellwether_trace::Producer;
use bellwether_wire::coordinator::TransactionRecord;

use super::logs::Topic::State;
use super::{Cluster, TIMEOUT, transaction_coordinator};

/// Gives a new transactional id this epoch. That could take 32,765 requests, so this rewrites the id's record instead,
/// and loads the log again. The oracle accepts the rewrite because the log start has moved: it then trusts the epoch
/// that a coordinator loads.
pub(crate) fn skip_to_epoch(c: &mut Cluster, epoch: i16) {
    c.start();
    c.start();
    c.logs.step(State, |p, fx| p.advance_log_start(1, fx));
    for record in c.logs.last_records(State) {
        let mut decoded = TransactionRecord::decode(&record.0, record.1.as_ref()).expect("a record of ours");
        if let TransactionRecord::State { value: Some(state), .. } = &mut decoded {
            state.producer_epoch = epoch;
        }
        *record = decoded.encode(1).expect("the record was encoded before");
    }
    let next = transaction_coordinator(c.rules, c.logs.leader(State).leader_epoch());
    c.transaction_coordinator().resign(next);
    c.load(State);
}

/// Leaves a transactional id with only one unused epoch.
pub fn near_last_epoch(c: &mut Cluster) {
    skip_to_epoch(c, i16::MAX - 2);
}

/// A new process opens a transaction in the last epoch.
pub(super) fn begin_last(c: &mut Cluster) -> Producer {
    near_last_epoch(c);
    c.begin()
}

/// A producer id runs out of epochs at the end of a transaction, and the request is repeated.
pub fn epoch_exhaustion(c: &mut Cluster) {
    let last = begin_last(c);
    replace_in_end(c, last);
}

fn replace_in_end(c: &mut Cluster, last: Producer) -> Producer {
    c.end(last, true);
    c.fail_over(State);
    c.complete();
    c.fail_over(State);
    let next = c.end(last, true);
    c.write(next);
    c.finish(next, false).0
}

/// A producer bumps through every epoch of two ids, without a shortcut. The first id is replaced by an EndTxn, and the
/// second by a bump after a timeout.
pub fn every_epoch(c: &mut Cluster) {
    let bump = |c: &mut Cluster, producer| c.init(Some(producer)).expect("the only producer may bump its epoch");
    let open_last = |c: &mut Cluster, first: Producer| {
        let last = (first.epoch..i16::MAX - 1).fold(first, |producer, _| bump(c, producer));
        c.write(last);
        last
    };
    let first = c.start();
    let last = open_last(c, first);
    let second = replace_in_end(c, last);
    let last = open_last(c, second);
    c.pass(2 * TIMEOUT);
    c.complete();
    bump(c, last);
    c.fail_over(State);
    let third = bump(c, last);
    c.write(third);
}
