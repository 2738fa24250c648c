//! InitProducerId, the fencing of zombies, partitions that are added, and producer ids that run out of epochs.

use bellwether_wire::StrBytes;
use bellwether_wire::messages::ListTransactionsRequest;

use super::*;

#[test]
fn a_new_transactional_id_gets_an_unused_producer_id_from_the_host() {
    let mut w = idle(Rules::all(), 3);
    assert_eq!(w.ask(TxnRequest::Init { id: "new".into(), timeout_ms: TIMEOUT, producer: None }), done(SUCCESSOR));
    assert_eq!(w.response(w.driver.last_token() - 1), Some(Ok(TxnReply::NeedsProducerId)));
}

#[test]
fn an_empty_id_and_a_timeout_out_of_range_are_refused() {
    let mut w = idle(Rules::all(), 3);
    let mut init = |id: &str, timeout_ms| w.ask(TxnRequest::Init { id: id.into(), timeout_ms, producer: None });
    assert_eq!(init("", TIMEOUT), refused(InvalidRequest));
    assert_eq!(init(ID, 0), refused(InvalidTransactionTimeout));
    assert_eq!(init(ID, 900_001), refused(InvalidTransactionTimeout));
    assert_eq!(init(ID, 900_000), done(at(4)));
}

#[test]
fn each_new_process_gets_a_new_epoch() {
    guards(Rule::TxnInitEpoch, done(at(4)), done(at(3)), |rules| idle(rules, 3).init(None));
}

/// KIP-360.
#[test]
fn a_repeated_init_gets_the_same_epoch_until_another_process_starts() {
    let mut w = idle(Rules::all(), 3);
    assert_eq!([w.init(Some(at(3))), w.init(Some(at(3)))], [done(at(4)), done(at(4))]);
    assert_eq!(w.init(None), done(at(5)));
    assert_eq!(w.init(Some(at(4))), refused(ProducerFenced));
}

/// KAFKA-20357.
#[test]
fn a_repeated_init_is_recognised_after_a_failover() {
    for (epoch, next) in [(3, at(4)), (LAST_EPOCH, SUCCESSOR)] {
        guards(Rule::TxnBumpStored, done(next), refused(ProducerFenced), |rules| {
            let mut w = idle(rules, epoch);
            w.init(Some(at(epoch)));
            w.fail_over();
            w.init(Some(at(epoch)))
        });
    }
}

#[test]
fn a_new_process_first_aborts_the_open_transaction() {
    let aborts = (refused(ConcurrentTransactions), Some(TxnPhase::PrepareAbort));
    guards(Rule::TxnInitAborts, aborts, (done(at(4)), Some(TxnPhase::Empty)), |rules| {
        let mut w = open_at(rules, 3);
        (w.init(None), w.phase())
    });
}

/// KAFKA-5231.
#[test]
fn the_abort_for_a_new_process_fences_the_old_one() {
    guards(Rule::TxnFenceEpoch, (at(4), refused(ProducerFenced)), (at(3), done(at(3))), |rules| {
        let mut w = older_open_at(rules, 3);
        w.init(None);
        (w.deliver().producer, w.add(at(3)))
    });
}

#[test]
fn a_new_process_waits_for_the_markers_of_the_last_transaction() {
    guards(Rule::TxnInitWaits, refused(ConcurrentTransactions), done(at(5)), |rules| committing(rules).init(None));
}

#[test]
fn a_zombie_cannot_add_partitions() {
    guards(Rule::TxnAddEpoch, refused(ProducerFenced), done(at(3)), |rules| idle(rules, 3).add(at(2)));
}

#[test]
fn the_next_transaction_adds_no_partitions_before_the_markers_are_written() {
    guards(Rule::TxnAddWaits, refused(ConcurrentTransactions), done(at(4)), |rules| committing(rules).add(at(4)));
}

#[test]
fn adding_the_same_partitions_again_writes_nothing() {
    let mut w = open_at(Rules::all(), 3);
    let records = w.log.end();
    assert_eq!((w.add(at(3)), w.log.end()), (done(at(3)), records));
}

#[test]
fn a_leader_is_told_which_partitions_are_not_in_the_open_transaction() {
    let mut w = older_open_at(Rules::all(), 3);
    let verify = |producer| TxnRequest::Verify { id: ID.into(), producer, partitions: partitions(&[1, 2]) };
    assert_eq!(w.ask(verify(at(3))), Some(Ok(TxnReply::Missing(partitions(&[2])))));
    assert_eq!(w.ask(verify(at(2))), refused(ProducerFenced));
    w.end(at(3), true);
    assert_eq!(w.ask(verify(at(3))), refused(ConcurrentTransactions));
    w.deliver();
    assert_eq!(w.ask(verify(at(3))), Some(Ok(TxnReply::Missing(partitions(&[1, 2])))));
}

#[test]
fn a_new_process_gets_a_new_producer_id_when_the_epochs_are_used_up() {
    let mut w = idle(Rules::all(), LAST_EPOCH - 1);
    assert_eq!([w.init(None), w.init(None)], [done(at(LAST_EPOCH)), done(SUCCESSOR)]);
}

/// KAFKA-18660.
#[test]
fn the_end_of_the_last_epoch_gives_a_new_producer_id_that_survives_failover() {
    let mut w = open_at(Rules::all(), LAST_EPOCH);
    assert_eq!(w.end(at(LAST_EPOCH), true), done(SUCCESSOR));
    w.fail_over();
    assert_eq!(w.add(SUCCESSOR), refused(ConcurrentTransactions));
    assert_eq!(w.deliver().producer, at(i16::MAX));
    w.fail_over();
    assert_eq!(w.end(at(LAST_EPOCH), true), done(SUCCESSOR));
    assert_eq!(w.add(SUCCESSOR), done(SUCCESSOR));
    assert_eq!(w.end(at(LAST_EPOCH), true), refused(InvalidProducerIdMapping), "late, and not for this transaction");
}

/// KAFKA-19367, KAFKA-20090.
#[test]
fn no_producer_gets_the_epoch_that_fences_the_last_one() {
    let timed_out = || {
        let mut w = open_at(Rules::all(), LAST_EPOCH);
        w.pass(TIMEOUT as Millis + 1);
        assert_eq!(w.deliver().producer, at(i16::MAX));
        assert_eq!(w.add(at(i16::MAX)), refused(ProducerFenced));
        w
    };
    let mut w = timed_out();
    for _ in 0..3 {
        assert_eq!(w.init(Some(at(LAST_EPOCH))), done(SUCCESSOR));
    }
    assert_eq!(timed_out().end(at(LAST_EPOCH), false), done(SUCCESSOR));
}

#[test]
fn an_id_expires_only_after_its_transaction_has_ended() {
    let week = TransactionConfig::default().id_expiration_ms as Millis;
    let mut w = open_at(Rules::all(), 0);
    w.pass(TIMEOUT as Millis);
    assert_eq!(w.phase(), Some(TxnPhase::Ongoing));
    w.pass(week);
    w.pass(week);
    assert!(!w.deliver().commit);
    w.pass(week / 2);
    assert_eq!(w.phase(), Some(TxnPhase::CompleteAbort));
    w.pass(week / 2);
    assert_eq!(w.phase(), None);
    w.fail_over();
    assert_eq!(w.add(at(1)), refused(InvalidProducerIdMapping));
    assert_eq!(w.init(Some(at(1))), done(SUCCESSOR));
}

#[test]
fn wildcards_match_any_character_of_an_id() {
    let w = open_at(Rules::all(), 0);
    for (pattern, found) in [(".*", 1), ("b.cher-\\d", 1), ("b[a-z]cher-1", 0), ("b..cher-1", 0)] {
        let request = ListTransactionsRequest::default().with_transactional_id_pattern(Some(StrBytes::from(pattern)));
        assert_eq!(
            w.driver.machine.list(&TransactionFilter::new(&request, 0).unwrap()).unwrap().len(),
            found,
            "{pattern}"
        );
    }
}
