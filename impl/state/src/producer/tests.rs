//! Tests of the producer state.

use super::*;
use proptest::prelude::*;

fn batch(producer_id: i64, producer_epoch: i16, base_sequence: i32, count: i32, base_offset: i64) -> BatchHeader {
    BatchHeader {
        producer_id,
        producer_epoch,
        base_sequence,
        last_offset_delta: count - 1,
        record_count: count,
        base_offset,
        ..Default::default()
    }
}

fn states(batches: &[BatchHeader]) -> ProducerStates {
    ProducerStates::rebuild(batches.iter().copied())
}

const OUT_OF_ORDER: ProducerCheck = ProducerCheck::Error(ProducerError::OutOfOrderSequence);

#[test]
fn a_retry_returns_its_original_offset() {
    let s = states(&[batch(1, 0, 0, 3, 10), batch(1, 0, 3, 2, 20)]);
    assert_eq!(
        s.check(&batch(1, 0, 0, 3, 0)),
        ProducerCheck::Duplicate { base_offset: 10, timestamp: 0, end: 13, newest: false }
    );
    assert_eq!(
        s.check(&batch(1, 0, 3, 2, 0)),
        ProducerCheck::Duplicate { base_offset: 20, timestamp: 0, end: 22, newest: true }
    );
    assert_eq!(s.check(&batch(1, 0, 5, 1, 0)), ProducerCheck::Append);
}

#[test]
fn a_retry_with_other_bounds_is_out_of_order() {
    let s = states(&[batch(1, 0, 0, 3, 10)]);
    assert_eq!(s.check(&batch(1, 0, 0, 2, 0)), OUT_OF_ORDER);
    assert_eq!(s.check(&batch(1, 0, 1, 2, 0)), OUT_OF_ORDER);
    assert_eq!(s.check(&batch(1, 0, 4, 1, 0)), OUT_OF_ORDER);
}

#[test]
fn a_duplicate_older_than_the_window_is_out_of_order() {
    let s = states(&(0..6).map(|i| batch(1, 0, i, 1, i64::from(i))).collect::<Vec<_>>());
    assert_eq!(s.check(&batch(1, 0, 0, 1, 0)), OUT_OF_ORDER);
    assert_eq!(
        s.check(&batch(1, 0, 1, 1, 0)),
        ProducerCheck::Duplicate { base_offset: 1, timestamp: 0, end: 2, newest: false }
    );
}

#[test]
fn a_new_epoch_begins_at_zero_and_an_old_one_is_fenced() {
    let s = states(&[batch(1, 4, 7, 1, 10)]);
    assert_eq!(s.check(&batch(1, 5, 0, 1, 0)), ProducerCheck::Append);
    assert_eq!(s.check(&batch(1, 5, 8, 1, 0)), OUT_OF_ORDER);
    assert_eq!(s.check(&batch(1, 3, 8, 1, 0)), ProducerCheck::Error(ProducerError::InvalidProducerEpoch));
    let s = states(&[batch(1, 4, 7, 1, 10), batch(1, 5, 0, 1, 11)]);
    assert_eq!(
        s.check(&batch(1, 5, 0, 1, 0)),
        ProducerCheck::Duplicate { base_offset: 11, timestamp: 0, end: 12, newest: true }
    );
}

#[test]
fn a_producer_without_state_may_begin_anywhere() {
    assert_eq!(ProducerStates::default().check(&batch(1, 4, 70, 1, 0)), ProducerCheck::Append);
    assert_eq!(states(&[batch(-1, -1, -1, 1, 0)]).len(), 0);
}

#[test]
fn the_sequence_after_the_largest_is_zero() {
    let s = states(&[batch(1, 0, i32::MAX, 1, 0)]);
    assert_eq!(s.check(&batch(1, 0, 0, 1, 0)), ProducerCheck::Append);
    let s = states(&[batch(1, 0, i32::MAX, 2, 0)]);
    assert_eq!(s.check(&batch(1, 0, 1, 1, 0)), ProducerCheck::Append);
    assert_eq!(
        s.check(&batch(1, 0, i32::MAX, 2, 0)),
        ProducerCheck::Duplicate { base_offset: 0, timestamp: 0, end: 2, newest: true }
    );
}

#[test]
fn an_expired_producer_may_begin_anywhere() {
    let at = |timestamp, b: BatchHeader| BatchHeader { max_timestamp: timestamp, ..b };
    let mut s = states(&[at(100, batch(1, 0, 0, 3, 0)), at(200, batch(2, 0, 0, 1, 3)), at(150, batch(1, 0, 3, 1, 4))]);
    let shown: Vec<_> = s.active().map(|p| (p.producer_id, p.last_sequence, p.last_timestamp)).collect();
    assert_eq!(shown, [(1, 3, 150), (2, 0, 200)]);
    assert_eq!((s.expire(149), s.expire(150)), (vec![], vec![1]));
    assert_eq!(s.active().map(|p| p.producer_id).collect::<Vec<_>>(), [2]);
    assert_eq!(s.check(&batch(1, 0, 3, 1, 0)), ProducerCheck::Append, "forgotten: neither a duplicate nor a gap");
    assert_eq!(
        s.check(&batch(2, 0, 0, 1, 0)),
        ProducerCheck::Duplicate { base_offset: 3, timestamp: 200, end: 4, newest: true }
    );
}

#[test]
fn a_transaction_is_open_from_its_first_batch_to_its_marker() {
    let data = |id, sequence, offset| BatchHeader { attributes: 0x10, ..batch(id, 0, sequence, 1, offset) };
    let marker = |id, offset| BatchHeader { attributes: 0x30, ..batch(id, 1, -1, 1, offset) };
    let offsets = |a: AbortedTransaction| (a.first_offset, a.last_offset, a.last_stable_offset);
    let mut s: ProducerStates = states(&[data(2, 0, 10), data(1, 0, 11), data(2, 1, 12)]).snapshot().collect();
    assert_eq!((s.expire(i64::MAX), s.first_open_offset()), (vec![], Some(10)));
    assert_eq!(s.aborted_by(&marker(2, 13)).map(offsets), Some((10, 13, 11)));
    s.append(&marker(2, 13));
    s.set_coordinator_epoch(2, 5);
    assert_eq!(s.producer(2).map(|p| (p.epoch, p.coordinator_epoch, p.txn_first_offset)), Some((1, 5, -1)));
    assert_eq!((s.aborted_by(&marker(2, 14)), s.first_open_offset()), (None, Some(11)));
    assert_eq!(s.aborted_by(&marker(1, 14)).map(offsets), Some((11, 14, 15)));
    s.append(&marker(1, 14));
    assert_eq!((s.first_open_offset(), s.producer(3)), (None, None));
}

proptest! {
    /// The reference keeps every appended batch and looks at the last five of the current epoch.
    #[test]
    fn producer_states_match_a_list_of_all_batches(
        sent in prop::collection::vec((1i64..3, 0i16..3, 0i32..9, 1i32..3), 0..80),
    ) {
        let mut all: Vec<BatchHeader> = Vec::new();
        let mut states = ProducerStates::default();
        for (pid, epoch, sequence, count) in sent {
            let b = batch(pid, epoch, sequence, count, all.len() as i64 * 10);
            let mine: Vec<_> = all.iter().filter(|a| a.producer_id == pid).collect();
            let expected = match mine.iter().map(|a| a.producer_epoch).max() {
                None => ProducerCheck::Append,
                Some(latest) if epoch < latest => ProducerCheck::Error(ProducerError::InvalidProducerEpoch),
                Some(latest) if epoch > latest => {
                    if sequence == 0 { ProducerCheck::Append } else { OUT_OF_ORDER }
                }
                Some(_) => {
                    let current: Vec<_> = mine.iter().filter(|a| a.producer_epoch == epoch).collect();
                    let window = &current[current.len().saturating_sub(WINDOW)..];
                    match window.iter().find(|a| a.base_sequence == sequence && a.record_count == count) {
                        Some(a) => ProducerCheck::Duplicate {
                            base_offset: a.base_offset,
                            timestamp: a.max_timestamp,
                            end: a.next_offset(),
                            newest: window.last() == Some(a),
                        },
                        None if window.last().is_some_and(|a| a.base_sequence + a.record_count == sequence) => ProducerCheck::Append,
                        None => OUT_OF_ORDER,
                    }
                }
            };
            prop_assert_eq!(states.check(&b), expected);
            if expected == ProducerCheck::Append {
                states.append(&b);
                all.push(b);
            }
            prop_assert_eq!(&states, &ProducerStates::rebuild(all.iter().copied()));
        }
    }
}

#[test]
fn an_emptied_batch_opens_no_transaction_and_keeps_its_sequence_number() {
    let emptied = BatchHeader { attributes: 0x10, record_count: 0, ..batch(1, 0, 0, 3, 10) };
    let s = states(&[emptied]);
    assert_eq!((s.first_open_offset(), s.producer(1).map(|p| p.last_sequence)), (None, Some(2)));
}
