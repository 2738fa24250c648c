//! What clients see: produce, acks, reads.

use super::*;
use bellwether_wire::ResponseError;

fn produced(fx: &mut Effects) -> Vec<(u64, Result<i64, ResponseError>)> {
    let response = |effect| if let Effect::Produced { token, result } = effect { Some((token, result)) } else { None };
    fx.drain().filter_map(response).collect()
}

fn alone(rules: Rules) -> Partition {
    let mut p = empty(1, rules);
    let mut delta = metadata(100, 1, 0, &[1], 0);
    delta.state.replicas = vec![1];
    assert!(p.apply(0, &delta, &mut Effects::default()));
    p
}

#[test]
fn produce_checks_acks_then_leadership_then_isr_then_the_batch() {
    let fx = &mut Effects::default();
    let refused =
        |p: &mut Partition, acks, b: &BatchHeader, fx: &mut Effects| p.produce(0, 0, acks, b, PLAIN, fx).err();
    let control = BatchHeader { attributes: 0x20, ..batch(1) };
    let mut nobody = empty(1, Rules::all());
    assert_eq!(refused(&mut nobody, 2, &control, fx), Some(ResponseError::InvalidRequiredAcks));
    assert_eq!(refused(&mut nobody, -1, &control, fx), Some(ResponseError::NotLeaderOrFollower));
    assert_eq!(fx.0, [], "none of these emits an event");
    let mut p = leader(Rules::all(), &[1]);
    assert_eq!(refused(&mut p, -1, &control, fx), Some(ResponseError::NotEnoughReplicas));
    assert_eq!(events(fx), [Event::Reject { tp: TP, isr_size: 1 }]);
    assert_eq!(refused(&mut p, 1, &control, fx), Some(ResponseError::InvalidRecord));
    let transactional = BatchHeader { attributes: 0x10, ..idempotent(0, 0, 1) };
    assert_eq!(refused(&mut p, 1, &transactional, fx), Some(ResponseError::InvalidTxnState));
    let malformed = BatchHeader { last_offset_delta: -7, ..batch(1) };
    assert_eq!(refused(&mut p, 0, &malformed, fx), Some(ResponseError::InvalidRecord));
    assert_eq!((p.log_end(), fx.0.len()), (0, 0));
}

#[test]
fn an_offset_overflow_is_refused() {
    let mut p = Partition::new(TP, 1, recovered(i64::MAX - 1, 0, &[]), Rules::all());
    p.apply(0, &metadata(100, 1, 0, &[1], 0), &mut Effects::default());
    assert_eq!(p.produce(0, 0, 1, &batch(2), PLAIN, &mut Effects::default()), Err(ResponseError::InvalidRecord));
    assert!(p.produce(0, 0, 1, &batch(1), PLAIN, &mut Effects::default()).is_ok());
    assert_eq!(p.produce(0, 0, 1, &batch(1), PLAIN, &mut Effects::default()), Err(ResponseError::InvalidRecord));
}

#[test]
fn the_event_precedes_the_append_and_the_wake_up_follows_it() {
    let fx = &mut Effects::default();
    let mut p = leader(Rules::all(), &[1, 2, 3]);
    produce(&mut p, 2, 1);
    let got = p.produce(0, 9, -1, &batch(3), PLAIN, fx).expect("produce");
    assert_eq!((got.base_offset, got.end, got.duplicate, got.waiting), (2, 5, false, true));
    assert_eq!(
        fx.0,
        [
            Effect::Trace(Event::Produce {
                tp: TP,
                leader_epoch: 0,
                base_offset: 2,
                log_end: 5,
                acks: -1,
                producer: None,
            }),
            Effect::Append { index: 0, base_offset: 2, leader_epoch: 0 },
            Effect::LogGrew,
        ]
    );
    assert_eq!((p.log_end(), p.high_watermark(), p.waiting()), (5, 0, 1));
}

#[test]
fn a_single_replica_answers_acks_all_in_the_same_step() {
    let fx = &mut Effects::default();
    let mut p = alone(Rules::all());
    assert!(p.on_produce(0, 9, -1, &batch(3), PLAIN, fx).expect("produce").waiting);
    let at = |wanted: &Effect| fx.0.iter().position(|e| e == wanted).expect("an effect");
    let append = at(&Effect::Append { index: 0, base_offset: 0, leader_epoch: 0 });
    let raised = at(&Effect::Trace(Event::HighWatermark { tp: TP, high_watermark: 3 }));
    let event = at(&Effect::Trace(Event::Ack { tp: TP, end: 3, error: ErrorCode::None }));
    let response = at(&Effect::Produced { token: 9, result: Ok(0) });
    assert!(append < raised && raised < event && event < response);
    assert_eq!((p.waiting(), p.high_watermark()), (0, 3));
}

#[test]
fn acks_come_in_log_order_and_never_before_the_high_watermark() {
    let mut p = leader(Rules::all(), &[1, 2]);
    for token in 1..=3 {
        p.produce(0, token, -1, &batch(2), PLAIN, &mut Effects::default()).expect("produce");
    }
    fetched_up_to(&mut p, 4, 0);
    let fx = &mut Effects::default();
    p.settle(fx);
    assert_eq!(produced(fx), [(1, Ok(0)), (2, Ok(2))]);
    assert!(!p.ack(fx));
    assert_eq!(p.waiting(), 1);
}

#[test]
fn an_expired_produce_is_answered_once_and_keeps_its_records() {
    let fx = &mut Effects::default();
    let mut p = leader(Rules::all(), &[1, 2]);
    p.produce(0, 5, -1, &batch(2), PLAIN, &mut Effects::default()).expect("produce");
    assert!(p.expire(5, fx));
    assert_eq!(
        fx.0,
        [
            Effect::Trace(Event::Ack { tp: TP, end: 2, error: ErrorCode::RequestTimedOut }),
            Effect::Produced { token: 5, result: Err(ResponseError::RequestTimedOut) },
        ]
    );
    assert!(!p.expire(5, fx));
    assert_eq!(p.log_end(), 2);
}

#[test]
fn an_isr_too_small_after_the_append_has_its_own_error() {
    let mut p = leader(Rules::all(), &[1, 2]);
    p.produce(0, 5, -1, &batch(1), PLAIN, &mut Effects::default()).expect("produce");
    fetched_up_to(&mut p, 1, 0);
    assert!(p.advance_high_watermark(&mut Effects::default()));
    p.apply(0, &metadata(101, 1, 0, &[1], 1), &mut Effects::default());
    let fx = &mut Effects::default();
    p.settle(fx);
    assert_eq!(produced(fx), [(5, Err(ResponseError::NotEnoughReplicasAfterAppend))]);
}

#[test]
fn pending_members_count_towards_min_isr_after_the_append() {
    let mut p = leader(Rules::all(), &[1, 2]);
    p.produce(0, 5, -1, &batch(1), PLAIN, &mut Effects::default()).expect("produce");
    fetched_up_to(&mut p, 1, 1);
    assert!(p.advance_high_watermark(&mut Effects::default()));
    p.apply(0, &metadata(101, 1, 0, &[1], 1), &mut Effects::default());
    p.propose_isr(0, vec![1, 3], &mut Effects::default()).expect("an expansion");
    let fx = &mut Effects::default();
    p.settle(fx);
    assert_eq!(produced(fx), [(5, Ok(0))]);
}

#[test]
fn a_change_of_leader_answers_waiting_produces_without_an_ack_event() {
    for next in [metadata(101, 2, 1, &[1, 2], 1), metadata(101, 1, 2, &[1, 2], 2), metadata(101, None, 1, &[1, 2], 1)] {
        let fx = &mut Effects::default();
        let mut p = leader(Rules::all(), &[1, 2]);
        p.produce(0, 5, -1, &batch(1), PLAIN, &mut Effects::default()).expect("produce");
        p.apply(0, &next, fx);
        let response = Effect::Produced { token: 5, result: Err(ResponseError::NotLeaderOrFollower) };
        assert!(fx.0.contains(&response) && fx.0.contains(&Effect::LogGrew));
        assert!(events(fx).iter().all(|e| e.name() == "apply"));
        assert_eq!(p.waiting(), 0);
    }
}

#[test]
fn a_produce_goes_on_waiting_if_its_leader_also_leads_the_next_epoch() {
    let fx = &mut Effects::default();
    let mut p = leader(Rules::all(), &[1, 2]);
    p.produce(0, 5, -1, &batch(1), PLAIN, &mut Effects::default()).expect("produce");
    p.on_metadata(0, &metadata(101, 1, 1, &[1, 2], 1), fx);
    assert_eq!(produced(fx), []);
    p.receive(0, &fetch_of(2, 1, 1, 0), fx);
    p.settle(fx);
    assert_eq!(produced(fx), [(5, Ok(0))]);
}

#[test]
fn a_duplicate_waits_for_the_original_and_gets_its_offset() {
    let mut p = leader(Rules::all(), &[1, 2]);
    p.produce(0, 1, -1, &idempotent(0, 0, 2), PLAIN, &mut Effects::default()).expect("first");
    p.produce(0, 2, -1, &idempotent(0, 2, 3), PLAIN, &mut Effects::default()).expect("second");
    let fx = &mut Effects::default();
    let again = p.produce(0, 3, -1, &idempotent(0, 0, 2), PLAIN, fx).expect("a retry");
    assert_eq!((again.base_offset, again.end, again.duplicate, again.waiting), (0, 2, true, true));
    assert_eq!(fx.0, [Effect::Trace(Event::Duplicate { tp: TP, end: 2, producer: named(0, 0, 2) })]);
    assert_eq!(p.log_end(), 5);
    fetched_up_to(&mut p, 2, 0);
    fx.drain();
    p.settle(fx);
    assert_eq!(produced(fx), [(1, Ok(0)), (3, Ok(0))]);
}

#[test]
fn a_duplicate_with_acks_1_is_answered_immediately_without_an_event() {
    let fx = &mut Effects::default();
    let mut p = leader(Rules::all(), &[1, 2]);
    produce(&mut p, 4, 1);
    p.produce(0, 0, 1, &idempotent(0, 0, 2), PLAIN, &mut Effects::default()).expect("first");
    let again = p.produce(0, 0, 1, &idempotent(0, 0, 2), PLAIN, fx).expect("a retry");
    assert_eq!((again.base_offset, again.duplicate, again.waiting, fx.0.len()), (4, true, false, 0));
}

#[test]
fn an_older_producer_epoch_is_fenced_and_a_new_one_starts_at_sequence_0() {
    let mut p = leader(Rules::all(), &[1, 2]);
    let mut send =
        |epoch, sequence| p.produce(0, 0, 1, &idempotent(epoch, sequence, 1), PLAIN, &mut Effects::default()).err();
    assert_eq!(send(1, 0), None);
    assert_eq!(send(0, 1), Some(ResponseError::InvalidProducerEpoch));
    assert_eq!(send(2, 1), Some(ResponseError::OutOfOrderSequenceNumber));
    assert_eq!(send(2, 0), None);
}

#[test]
fn events_name_idempotent_batches_even_if_refused() {
    let fx = &mut Effects::default();
    let mut p = leader(Rules::all(), &[1, 2]);
    p.produce(0, 0, 1, &batch(1), PLAIN, &mut Effects::default()).expect("a first record");
    p.produce(0, 0, 1, &idempotent(0, i32::MAX, 3), PLAIN, fx).expect("a producer may then start at any sequence");
    let producer = ProducerBatch { last_sequence: 1, ..named(0, i32::MAX, 1) };
    let (leader_epoch, base_offset, log_end, acks) = (0, 1, 4, 1);
    let produced = Event::Produce { tp: TP, leader_epoch, base_offset, log_end, acks, producer: Some(producer) };
    assert_eq!(events(fx), [produced]);
    assert_eq!(p.produce(0, 0, 1, &idempotent(0, 3, 2), PLAIN, fx), Err(ResponseError::OutOfOrderSequenceNumber));
    assert_eq!(events(fx), [Event::OutOfOrder { tp: TP, producer: named(0, 3, 2) }]);
}

#[test]
fn expired_producers_are_forgotten_with_an_event() {
    let fx = &mut Effects::default();
    let mut p = leader(Rules::all(), &[1, 2]);
    let batch = BatchHeader { max_timestamp: 7, ..idempotent(0, 0, 1) };
    p.produce(0, 0, 1, &batch, PLAIN, &mut Effects::default()).expect("the first");
    p.expire_producers(6, fx);
    assert_eq!(fx.0, []);
    p.expire_producers(7, fx);
    assert_eq!(events(fx), [Event::ForgetProducers { tp: TP, producers: vec![4000] }]);
    assert!(!p.produce(0, 0, 1, &batch, PLAIN, fx).expect("new").duplicate);
}

#[test]
fn truncated_batches_are_not_duplicates() {
    let mut p = Partition::new(TP, 2, recovered(0, 0, &[]), Rules::all());
    p.apply(0, &metadata(100, 1, 1, &[1, 2, 3], 0), &mut Effects::default());
    let request = p.fetch(20, &mut Effects::default()).expect("a follower fetches");
    let theirs = [0, 2].map(|at| BatchHeader { base_offset: at, leader_epoch: 0, ..idempotent(0, at as i32, 2) });
    p.fetched(&request, 1, &records(0, &theirs), &mut Effects::default());
    p.apply(0, &metadata(101, 3, 2, &[2, 3], 1), &mut Effects::default());
    let fx = &mut Effects::default();
    let request = p.fetch(20, &mut Effects::default()).expect("a follower fetches");
    p.fetched(&request, 3, &diverging(0, 2), fx);
    assert!(fx.0.contains(&Effect::Truncate { to: 2 }));
    p.rebuild_producers(theirs.into_iter().take(1));
    p.apply(0, &metadata(102, 2, 3, &[2, 3], 2), &mut Effects::default());
    let mut send = |sequence| p.produce(0, 0, 1, &idempotent(0, sequence, 2), PLAIN, &mut Effects::default());
    assert!(send(0).expect("known").duplicate);
    assert!(!send(2).expect("truncated, so it is new").duplicate);
}

#[test]
fn consumers_read_up_to_the_high_watermark_and_only_from_leaders() {
    let fx = &mut Effects::default();
    let mut p = leader(Rules::all(), &[1, 2]);
    produce(&mut p, 3, 1);
    fetched_up_to(&mut p, 2, 0);
    p.settle(&mut Effects::default());
    let fetch = asks(0, 1, 0);
    assert_eq!(p.read(&fetch, 2, fx), Ok(2));
    let (fetch_offset, leader_epoch, last_fetched_epoch, high_watermark) = (1, 0, 0, 2);
    let read = Event::Read { tp: TP, fetch_offset, leader_epoch, last_fetched_epoch, end: 2, high_watermark };
    assert_eq!(events(fx), [read]);
    for end in [-1, 0, 3] {
        assert_eq!(p.read(&fetch, end, fx), Err(ResponseError::OffsetOutOfRange), "{end}");
    }
    p.apply(0, &metadata(101, 2, 1, &[1, 2], 1), &mut Effects::default());
    assert_eq!(p.read(&asks(-1, 1, 0), 2, fx), Err(ResponseError::NotLeaderOrFollower));
    assert_eq!(fx.0, []);
}

#[test]
fn clients_are_fenced_by_leader_epoch() {
    let mut p = empty(1, Rules::all());
    assert_eq!(p.check_client(-1), Err(ResponseError::NotLeaderOrFollower));
    p.apply(0, &metadata(100, 1, 3, &[1, 2], 0), &mut Effects::default());
    assert_eq!((p.check_client(-1), p.check_client(3)), (Ok(()), Ok(())));
    assert_eq!(p.check_client(2), Err(ResponseError::FencedLeaderEpoch));
    assert_eq!(p.check_client(4), Err(ResponseError::UnknownLeaderEpoch));
    p.apply(0, &metadata(101, 2, 4, &[1, 2], 1), &mut Effects::default());
    assert_eq!(p.check_client(4), Err(ResponseError::NotLeaderOrFollower));
}

/// The follower must be in the consumer's rack, be in the ISR, and have the consumer's offset. Among such followers,
/// the one with the most records wins.
#[test]
fn a_leader_prefers_a_follower_in_the_consumers_rack() {
    let mut p = leader(Rules::all(), &[1, 2, 3]);
    produce(&mut p, 3, 1);
    assert_eq!(p.preferred_read_replica(0, &[2, 3]), None, "no follower has fetched yet");
    fetched_up_to(&mut p, 1, 2);
    assert_eq!(p.preferred_read_replica(0, &[2, 3]), Some(3));
    assert_eq!(p.preferred_read_replica(0, &[2]), Some(2));
    assert_eq!(p.preferred_read_replica(2, &[2]), None, "its log ends below the consumer's position");
    assert_eq!(p.preferred_read_replica(0, &[1, 2]), None, "the leader is in the rack");
    // 3 has deleted the first record, which the leader still has.
    p.receive(0, &IncomingFetch { log_start: 1, ..fetch_of(3, 0, 2, 0) }, &mut Effects::default());
    assert_eq!((p.preferred_read_replica(0, &[3]), p.preferred_read_replica(1, &[3])), (None, Some(3)));
    assert_eq!(p.preferred_read_replica(0, &[]), None);
    p.apply(0, &metadata(101, 1, 0, &[1, 3], 1), &mut Effects::default());
    assert_eq!(p.preferred_read_replica(0, &[2]), None, "it is not in sync");
    assert_eq!(follower(Rules::all(), 2, 2).preferred_read_replica(0, &[3]), None, "only a leader redirects");
}

#[test]
fn the_latest_offset_is_not_available_below_the_start_of_the_leader_epoch() {
    let mut p = Partition::new(TP, 1, recovered(2, 1, &[(0, 0)]), Rules::all());
    assert_eq!(p.latest_offset(), Err(ResponseError::NotLeaderOrFollower));
    p.apply(0, &metadata(100, 1, 1, &[1, 2], 0), &mut Effects::default());
    assert_eq!(p.latest_offset(), Err(ResponseError::OffsetNotAvailable));
    p.receive(0, &fetch_of(2, 1, 2, 0), &mut Effects::default());
    p.settle(&mut Effects::default());
    assert_eq!(p.latest_offset(), Ok(2));
}

/// A lookup by timestamp finds committed records even while the latest offset is not available. The result is uncertain
/// only if the record is above the high watermark, or if no record is found.
#[test]
fn timestamp_lookups_find_committed_records_while_the_latest_offset_is_unavailable() {
    let mut p = Partition::new(TP, 1, recovered(3, 1, &[(0, 0)]), Rules::all());
    assert_eq!(p.is_visible(Some(0)), Err(ResponseError::NotLeaderOrFollower));
    p.apply(0, &metadata(100, 1, 1, &[1, 2], 0), &mut Effects::default());
    assert_eq!(p.is_visible(Some(0)), Ok(true));
    for not_committed in [Some(1), Some(2), None] {
        assert_eq!(p.is_visible(not_committed), Err(ResponseError::OffsetNotAvailable));
    }
    p.receive(0, &fetch_of(2, 1, 3, 0), &mut Effects::default());
    p.settle(&mut Effects::default());
    assert_eq!([Some(2), Some(3), None].map(|offset| p.is_visible(offset)), [Ok(true), Ok(false), Ok(false)]);
}
