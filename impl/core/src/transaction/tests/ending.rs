//! The end of a transaction in both protocols: EndTxn, timeouts, markers and completion.

use super::*;

/// KAFKA-17754.
#[test]
fn with_kip_890_the_end_of_a_transaction_raises_the_epoch() {
    guards(Rule::TxnNewEpoch, (done(at(4)), at(4)), (done(at(3)), at(3)), |rules| {
        let mut w = open_at(rules, 3);
        (w.end(at(3), true), w.deliver().producer)
    });
}

#[test]
fn before_kip_890_a_producer_keeps_its_epoch() {
    let mut w = older_open_at(Rules::all(), 3);
    assert_eq!(w.end(at(3), true), done(at(3)));
    let source = MarkerSource::OlderProtocol;
    assert_eq!(w.deliver(), TransactionMarker { producer: at(3), coordinator_epoch: 1, commit: true, source });
    assert_eq!(w.end(at(3), true), done(at(3)), "a repeated request");
}

/// KAFKA-9600.
#[test]
fn a_late_request_does_not_end_the_next_transaction() {
    guards(Rule::TxnEndEpoch, refused(ProducerFenced), done(at(5)), |rules| {
        let mut w = committing(rules);
        w.deliver();
        w.add(at(4));
        w.end(at(3), true)
    });
}

#[test]
fn a_repeated_commit_gets_the_new_epoch_again() {
    guards(Rule::TxnEndRetry, done(at(4)), refused(ProducerFenced), |rules| {
        let mut w = committing(rules);
        w.deliver();
        w.end(at(3), true)
    });
}

#[test]
fn a_committed_transaction_cannot_be_aborted() {
    guards(Rule::TxnOneOutcome, refused(InvalidTxnState), done(at(4)), |rules| {
        let mut w = committing(rules);
        w.deliver();
        w.end(at(3), false)
    });
}

#[test]
fn without_an_open_transaction_only_an_abort_with_kip_890_succeeds() {
    let end = |version, commit| World { version, ..idle(Rules::all(), 3) }.end(at(3), commit);
    assert_eq!(end(WITH_KIP_890, false), done(at(4)));
    for (version, commit) in [(WITH_KIP_890, true), (BEFORE_KIP_890, false), (BEFORE_KIP_890, true)] {
        assert_eq!(end(version, commit), refused(InvalidTxnState));
    }
}

#[test]
fn a_transaction_without_partitions_completes_without_markers() {
    let mut w = idle(Rules::all(), 3);
    w.end(at(3), false);
    w.pass(0);
    assert_eq!((w.next_markers(), w.phase()), (None, Some(TxnPhase::CompleteAbort)));
}

#[test]
fn a_transaction_is_complete_only_when_every_partition_has_its_marker() {
    let (prepared, complete) = (Some(TxnPhase::PrepareCommit), Some(TxnPhase::CompleteCommit));
    guards(Rule::TxnCompleteMarked, [prepared, complete], [complete, complete], |rules| {
        let mut w = committing(rules);
        let markers = w.next_markers();
        [0, 1].map(|partition| {
            markers.iter().for_each(|markers| w.mark(markers, partitions(&[partition])));
            w.pass(0);
            w.phase()
        })
    });
}

/// KAFKA-10080.
#[test]
fn a_late_report_of_markers_does_not_complete_the_next_transaction() {
    guards(Rule::TxnCompleteOnce, Some(TxnPhase::PrepareCommit), Some(TxnPhase::CompleteCommit), |rules| {
        let mut w = committing(rules);
        let first = w.next_markers().unwrap();
        w.mark(&first, partitions(&[0, 1]));
        w.add(at(4));
        w.end(at(4), true);
        w.mark(&first, partitions(&[0, 1]));
        w.phase()
    });
}

#[test]
fn a_waiting_host_gets_the_markers_in_the_step_that_commits_the_decision() {
    let mut w = open_at(Rules::all(), 3);
    assert_eq!(w.next_markers(), None);
    let waiting = w.driver.last_token();
    w.end(at(3), true);
    let Some(Ok(TxnReply::Markers(all))) = w.response(waiting) else { panic!("no markers") };
    assert_eq!(all.iter().map(|markers| &markers.partitions).collect::<Vec<_>>(), [&partitions(&[0, 1])]);
}

/// KAFKA-6119.
#[test]
fn a_transaction_that_times_out_is_aborted_and_its_producer_is_fenced() {
    guards(Rule::TxnTimeoutEpoch, refused(ProducerFenced), done(at(3)), |rules| {
        let mut w = older_open_at(rules, 3);
        w.pass(TIMEOUT as Millis + 1);
        assert!(!w.deliver().commit);
        w.add(at(3))
    });
}

#[test]
fn adding_a_partition_does_not_extend_the_timeout() {
    let mut w = open_at(Rules::all(), 3);
    w.pass(TIMEOUT as Millis);
    let more = TxnRequest::Add { id: ID.into(), producer: at(3), partitions: partitions(&[2]), older: false };
    assert_eq!(w.ask(more), done(at(3)));
    w.pass(TransactionConfig::default().timeout_check_ms);
    assert_eq!(w.phase(), Some(TxnPhase::PrepareAbort));
}
