//! Slow and failing logs, and coordinator failovers.

use super::*;

#[test]
fn neither_the_response_nor_the_markers_leave_before_the_decision_is_committed() {
    guards(Rule::TxnDecisionCommitted, (None, false), (done(at(4)), true), |rules| {
        let mut w = open_at(rules, 3);
        w.hold();
        (w.end(at(3), true), w.next_markers().is_some())
    });
}

#[test]
fn an_id_with_a_pending_change_takes_no_second_one() {
    let mut w = idle(Rules::all(), 3);
    w.hold();
    assert_eq!(w.add(at(3)), None);
    let first = w.driver.last_token();
    for second in [w.init(None), w.add(at(3)), w.end(at(3), false)] {
        assert_eq!(second, refused(ConcurrentTransactions));
    }
    w.replicate();
    assert_eq!(w.response(first), done(at(3)));
}

#[test]
fn a_coordinator_that_has_not_read_its_log_refuses_requests() {
    guards(Rule::TxnLoadFirst, refused(CoordinatorLoadInProgress), refused(InvalidProducerIdMapping), |rules| {
        World { driver: Driver::new(coordinator(rules, 2)), ..open_at(rules, 3) }.end(at(3), true)
    });
}

#[test]
fn a_new_coordinator_writes_the_markers_to_all_partitions_again() {
    guards(Rule::TxnResumeMarkers, Some((2, partitions(&[0, 1]))), None, |rules| {
        let mut w = committing(rules);
        let markers = w.next_markers().unwrap();
        w.mark(&markers, partitions(&[0]));
        w.fail_over();
        w.next_markers().map(|markers| (markers.marker.coordinator_epoch, markers.partitions))
    });
}

#[test]
fn an_open_transaction_keeps_its_partitions_and_its_deadline_after_a_failover() {
    let mut w = open_at(Rules::all(), 3);
    w.pass(TIMEOUT as Millis);
    w.fail_over();
    w.pass(TransactionConfig::default().timeout_check_ms);
    let markers = w.next_markers().unwrap();
    assert_eq!((markers.marker.commit, markers.partitions), (false, partitions(&[0, 1])));
}

#[test]
fn a_commit_that_times_out_in_the_log_is_not_overturned() {
    let mut w = open_at(Rules::all(), 3);
    w.hold();
    assert_eq!(w.end(at(3), true), None);
    w.pass(2 * TIMEOUT as Millis);
    assert_eq!(w.last_response(), refused(CoordinatorNotAvailable));
    assert_eq!(w.end(at(3), false), refused(ConcurrentTransactions));
    assert!(w.driver.machine.outbox.is_empty());
    w.replicate();
    assert!(w.deliver().commit);
    assert_eq!(w.end(at(3), true), done(at(4)));
}

#[test]
fn a_new_coordinator_waits_until_the_decision_it_has_found_is_committed() {
    let mut w = open_at(Rules::all(), 3);
    w.hold();
    w.end(at(3), true);
    w.fail_over();
    assert_eq!(w.last_response(), refused(NotCoordinator));
    assert_eq!(w.end(at(3), true), refused(CoordinatorLoadInProgress));
    assert!(w.driver.machine.outbox.is_empty());
    w.replicate();
    let source = MarkerSource::Coordinator;
    assert_eq!(w.deliver(), TransactionMarker { producer: at(4), coordinator_epoch: 2, commit: true, source });
    assert_eq!(w.phase(), Some(TxnPhase::CompleteCommit));
}

/// KAFKA-5351, KAFKA-9666.
#[test]
fn refused_appends_neither_block_the_id_nor_use_up_epochs() {
    let mut w = open_at(Rules::all(), 3);
    w.log.broken = Some(NotEnoughReplicas);
    for _ in 0..3 {
        assert_eq!(w.init(None), refused(CoordinatorNotAvailable));
    }
    w.log.broken = None;
    assert_eq!(w.init(None), refused(ConcurrentTransactions));
    w.log.broken = Some(NotEnoughReplicas);
    assert_eq!(w.deliver().producer, at(4));
    assert_eq!(w.phase(), Some(TxnPhase::PrepareAbort));
    w.log.broken = None;
    w.pass(TRY_AGAIN);
    assert_eq!(w.init(None), done(at(5)));
}
