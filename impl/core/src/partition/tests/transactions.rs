//! Transactions in a partition: permits between verification and append, and the last stable offset.

use bellwether_trace::Producer;
use bellwether_wire::ResponseError::{self, *};

use super::*;
use crate::{MarkerSource, Permit, TransactionMarker, Verification};

fn in_transaction(epoch: i16, sequence: i32) -> BatchHeader {
    BatchHeader { attributes: 0x10, ..idempotent(epoch, sequence, 1) }
}

fn control(epoch: i16) -> BatchHeader {
    BatchHeader { attributes: 0x30, ..idempotent(epoch, -1, 1) }
}

fn ask(p: &mut Partition, epoch: i16, sequence: i32, verification: Verification) -> Permit {
    p.ask(0, Producer { id: 4000, epoch }, Some(sequence), verification, &mut Effects::default()).unwrap()
}

fn append(p: &mut Partition, permit: &Permit, sequence: i32) -> Option<ResponseError> {
    let batch = in_transaction(permit.producer().epoch, sequence);
    p.on_produce(0, 0, -1, &batch, BatchSender::with_permit(Some(permit)), &mut Effects::default()).err()
}

fn mark(p: &mut Partition, epoch: i16, source: MarkerSource) {
    let marker =
        TransactionMarker { producer: Producer { id: 4000, epoch }, coordinator_epoch: 0, commit: true, source };
    p.on_marker(0, 0, &marker, &control(epoch), &mut Effects::default()).unwrap();
}

#[test]
fn the_last_stable_offset_waits_until_the_marker_is_committed() {
    let mut p = leader(Rules::all(), &[1, 2, 3]);
    produce(&mut p, 2, 1);
    let permit = ask(&mut p, 0, 0, Verification::Add);
    assert_eq!(append(&mut p, &permit, 0), None);
    produce(&mut p, 2, 1);
    mark(&mut p, 1, MarkerSource::Coordinator);
    for (replicated, stable) in [(0, 0), (3, 2), (5, 2), (6, 6)] {
        fetched_up_to(&mut p, replicated, replicated);
        p.settle(&mut Effects::default());
        assert_eq!(p.last_stable_offset(), stable, "at {replicated}");
    }
}

#[test]
fn a_transaction_stays_open_when_its_first_records_are_deleted() {
    let mut p = leader(Rules::all(), &[1, 2, 3]);
    let permit = ask(&mut p, 0, 0, Verification::Add);
    (0..3).for_each(|sequence| assert_eq!(append(&mut p, &permit, sequence), None));
    fetched_up_to(&mut p, 3, 3);
    p.settle(&mut Effects::default());
    assert!(p.advance_log_start(2, &mut Effects::default()));
    assert_eq!(p.last_stable_offset(), 2);
}

#[test]
fn a_truncated_transaction_does_not_hold_a_follower_back() {
    let (mut p, fx) = (follower(Rules::all(), 0, 0), &mut Effects::default());
    let mut receive = |p: &mut Partition, response: &LeaderResponse<'_>| {
        let request = p.fetch(20, fx).unwrap();
        p.fetched(&request, 1, response, fx);
    };
    receive(&mut p, &records(1, &[in_transaction(0, 0), BatchHeader { base_offset: 1, ..control(1) }]));
    assert_eq!((p.last_stable_offset(), p.high_watermark()), (0, 1));
    receive(&mut p, &diverging(0, 0));
    receive(&mut p, &records(1, &[stored(0, 0, 1)]));
    assert_eq!(p.last_stable_offset(), 1);
}

#[test]
fn a_marker_cancels_the_verification_unless_that_is_for_the_next_transaction() {
    let mut p = leader(Rules::all(), &[1, 2, 3]);
    let late = ask(&mut p, 0, 0, Verification::Confirm);
    mark(&mut p, 0, MarkerSource::OlderProtocol);
    assert_eq!(append(&mut p, &late, 0), Some(InvalidTxnState));
    let early = ask(&mut p, 1, 0, Verification::Add);
    mark(&mut p, 1, MarkerSource::Coordinator);
    assert_eq!(append(&mut p, &early, 0), None);
}

#[test]
fn a_verification_is_repeated_after_a_marker_that_has_not_raised_the_epoch() {
    let repeats_after = |rules, epoch, source| {
        let mut p = leader(rules, &[1, 2, 3]);
        let permit = ask(&mut p, 1, 0, Verification::Add);
        mark(&mut p, epoch, source);
        p.should_verify_again(&permit)
    };
    guards(Rule::TxnVerifyGuard, true, false, |rules| repeats_after(rules, 1, MarkerSource::OlderProtocol));
    assert!(!repeats_after(Rules::all(), 1, MarkerSource::Coordinator), "the verification is still valid");
    assert!(!repeats_after(Rules::all(), 2, MarkerSource::Coordinator), "the producer is fenced");
}

#[test]
fn a_permit_of_an_earlier_leader_epoch_gets_an_error_that_producers_retry() {
    let mut p = leader(Rules::all(), &[1, 2, 3]);
    let old = ask(&mut p, 0, 0, Verification::Confirm);
    p.apply(0, &metadata(101, 1, 1, &[1, 2, 3], 1), &mut Effects::default());
    let new = ask(&mut p, 0, 0, Verification::Confirm);
    assert_eq!((append(&mut p, &old, 0), append(&mut p, &new, 0)), (Some(NotLeaderOrFollower), None));
}

/// KAFKA-14920.
#[test]
fn a_second_batch_cannot_overtake_one_that_the_coordinator_has_delayed() {
    let mut p = leader(Rules::all(), &[1, 2, 3]);
    // An empty log would refuse both batches, because neither starts at sequence number 0.
    produce(&mut p, 1, 1);
    let (first, second) = (ask(&mut p, 0, 5, Verification::Confirm), ask(&mut p, 0, 6, Verification::Confirm));
    assert_eq!(append(&mut p, &second, 6), Some(OutOfOrderSequenceNumber));
    assert_eq!((append(&mut p, &first, 5), append(&mut p, &second, 6)), (None, None));
}

#[test]
fn a_late_copy_from_the_last_transaction_blocks_the_next_one_as_in_kafka() {
    let mut p = leader(Rules::all(), &[1, 2, 3]);
    let first = ask(&mut p, 0, 0, Verification::Confirm);
    assert_eq!(append(&mut p, &first, 0), None);
    mark(&mut p, 0, MarkerSource::OlderProtocol);
    ask(&mut p, 0, 0, Verification::Confirm);
    let next = ask(&mut p, 0, 1, Verification::Confirm);
    assert_eq!(append(&mut p, &next, 1), Some(OutOfOrderSequenceNumber));
    mark(&mut p, 0, MarkerSource::OlderProtocol);
    let again = ask(&mut p, 0, 1, Verification::Confirm);
    assert_eq!(append(&mut p, &again, 1), None);
}
