//! Tests of the share coordinator, with a log that can be slow or broken.

use bellwether_wire::ResponseError::*;
use bellwether_wire::Uuid;
use bellwether_wire::coordinator::{ShareKey, ShareRecord, ShareUpdate, StateBatch};
use bytes::Bytes;

use super::range;
use crate::share::RecordState::{Acknowledged, Acquired, Archived, Available};
use crate::share::ShareRequest::{Delete, Initialize, Read, Summary};
use crate::share::*;
use crate::{HostEffect, Machine, Millis, Rules, StepContext, Topics};

const CONFIG: ShareCoordinatorConfig = ShareCoordinatorConfig { updates_per_snapshot: 2, write_timeout: 5_000 };
const TOPIC: Uuid = Uuid::from_u128(1);

/// A cluster with one topic of two partitions.
struct OneTopic;

impl Topics for OneTopic {
    fn topic(&self, _: &str) -> Option<(Uuid, i32)> {
        Some((TOPIC, 2))
    }

    fn name(&self, id: Uuid) -> Option<String> {
        (id == TOPIC).then(|| "t".into())
    }

    fn names(&self) -> Vec<String> {
        vec!["t".into()]
    }

    fn offset(&self) -> i64 {
        0
    }
}

fn at(now: Millis) -> StepContext<'static> {
    StepContext { now, wall: 0, topics: &OneTopic }
}

fn key(partition: i32) -> ShareKey {
    ShareKey { group: "g".into(), topic: TOPIC, partition }
}

fn write(start: i64, finished: i32, ranges: &[StateRange]) -> ShareRequest {
    ShareRequest::Write(ShareWrite { leader_epoch: 3, state_epoch: 2, start, finished, ranges: ranges.to_vec() })
}

fn replies(fx: Vec<HostEffect<ShareResponse>>) -> Vec<ShareResponse> {
    let reply = |effect| if let HostEffect::Reply { response, .. } = effect { Some(response) } else { None };
    fx.into_iter().filter_map(reply).collect()
}

struct World {
    coordinator: ShareCoordinator,
    log: Vec<(Bytes, Option<Bytes>)>,
    /// Appends are not committed.
    slow: bool,
    /// Appends are refused.
    broken: bool,
}

impl World {
    /// Partition 0 starts at offset 5, and a leader has read it.
    fn new() -> World {
        let coordinator = ShareCoordinator::new(CONFIG, Rules::all(), Default::default());
        let mut w = World { coordinator, log: Vec::new(), slow: false, broken: false };
        assert_eq!(w.ask(Summary), Some(Err(CoordinatorLoadInProgress)));
        w.fail_over();
        assert_eq!(w.ask(Initialize { state_epoch: 2, start: Some(5) }), Some(Ok(None)));
        assert!(matches!(w.ask(Read { leader_epoch: 3 }), Some(Ok(Some(_)))));
        w
    }

    /// Returns the responses of the former coordinator.
    fn fail_over(&mut self) -> Vec<ShareResponse> {
        let mut fx = Vec::new();
        std::mem::replace(&mut self.coordinator, ShareCoordinator::new(CONFIG, Rules::all(), Default::default()))
            .resign(&mut fx);
        self.log.iter().for_each(|(key, value)| self.coordinator.replay(key, value.as_ref()).unwrap());
        self.coordinator.loaded(&at(0), self.log.len() as i64, self.log.len() as i64, &mut fx);
        replies(fx)
    }

    fn ask_about(&mut self, key: ShareKey, request: ShareRequest) -> Option<ShareResponse> {
        let mut fx = Vec::new();
        self.coordinator.request(&at(0), 0, &(), (key, request), &mut fx);
        match fx.last() {
            Some(HostEffect::Append { .. }) if self.broken => {
                self.coordinator.appended(&at(0), Err(NotEnoughReplicas), &mut fx);
            }
            Some(HostEffect::Append { records }) => {
                self.log.extend_from_slice(records);
                self.coordinator.appended(&at(0), Ok(self.log.len() as i64), &mut fx);
            }
            _ => {}
        }
        if !self.slow {
            self.coordinator.high_watermark(&at(0), self.log.len() as i64, &mut fx);
        }
        replies(fx).pop()
    }

    fn ask(&mut self, request: ShareRequest) -> Option<ShareResponse> {
        self.ask_about(key(0), request)
    }

    fn state(&mut self) -> ShareState {
        self.ask(Summary).unwrap().unwrap().unwrap()
    }
}

#[test]
fn overlapping_ranges_are_merged_and_survive_a_failover() {
    let mut w = World::new();
    w.ask(write(5, 2, &[range(5..10, Available, 2), range(10..12, Acknowledged, 1)]));
    w.ask(write(6, 4, &[range(7..9, Archived, 2), range(11..15, Available, 3)]));
    w.ask(write(5, 9, &[range(0..8, Available, 1)]));
    w.ask(write(6, 1, &[]));
    let ranges = vec![
        range(6..7, Available, 2),
        range(7..9, Archived, 2),
        range(9..10, Available, 2),
        range(10..12, Acknowledged, 1),
        range(12..15, Available, 3),
    ];
    let expected = ShareState { leader_epoch: 3, state_epoch: 2, start: Some(6), finished: 4, ranges };
    assert_eq!(w.state(), expected);
    w.fail_over();
    assert_eq!(w.state(), expected);

    let snapshot_epoch = |(key, value): &(Bytes, Option<Bytes>)| match ShareRecord::decode(key, value.as_ref()) {
        Ok(ShareRecord::Snapshot(_, Some(snapshot))) => Some(snapshot.content.snapshot_epoch),
        _ => None,
    };
    assert_eq!(Vec::from_iter(w.log.iter().map(snapshot_epoch)), [Some(0), None, None, Some(1), None, None]);
    w.log.drain(..2);
    w.fail_over();
    assert_eq!(w.state(), expected, "the last snapshot makes the records before it unnecessary");
}

#[test]
fn nothing_is_answered_before_the_log_is_committed() {
    let mut w = World::new();
    w.slow = true;
    assert_eq!(w.ask(Read { leader_epoch: 3 }), None, "even a read that changes nothing");
    let reset = Initialize { state_epoch: 3, start: Some(0) };
    assert_eq!([reset.clone(), reset, Summary].map(|request| w.ask(request)), [None, None, None]);

    let mut fx = Vec::new();
    assert_eq!(w.coordinator.next_timer(), Some(CONFIG.write_timeout));
    w.coordinator.tick(&at(CONFIG.write_timeout - 1), &mut fx);
    w.coordinator.tick(&at(CONFIG.write_timeout), &mut fx);
    assert_eq!(replies(fx), [Err(CoordinatorNotAvailable)]);
    assert_eq!(w.fail_over(), vec![Err(NotCoordinator); 3]);
}

#[test]
fn a_response_without_a_record_waits_until_the_leadership_is_confirmed() {
    for (key, request, response) in [
        (key(1), Summary, Ok(None)),
        (key(1), Delete, Ok(None)),
        (key(1), Read { leader_epoch: 3 }, Err(InvalidRequest)),
        (key(0), Initialize { state_epoch: 2, start: Some(5) }, Ok(None)),
        (key(0), Initialize { state_epoch: 1, start: None }, Err(FencedStateEpoch)),
    ] {
        let (mut w, mut fx) = (World::new(), Vec::new());
        w.coordinator.held().unwrap().require_confirmation(true);
        assert_eq!(w.ask_about(key.clone(), request.clone()), None, "{request:?}");
        let held = w.coordinator.held().unwrap();
        held.release(held.begin_round().unwrap(), &mut fx);
        assert_eq!(replies(fx), [response]);

        w.ask_about(key, request);
        assert_eq!(w.fail_over(), [Err(NotCoordinator)]);
    }
}

#[test]
fn a_response_with_a_record_needs_no_confirmation() {
    let mut w = World::new();
    w.coordinator.held().unwrap().require_confirmation(true);
    assert_eq!(w.ask(write(6, 0, &[])), Some(Ok(None)));
}

#[test]
fn a_failed_append_changes_nothing() {
    let mut w = World::new();
    let before = w.state();
    w.broken = true;
    assert_eq!(w.ask(write(9, 0, &[])), Some(Err(CoordinatorNotAvailable)));
    assert_eq!(w.state(), before);
}

#[test]
fn an_initialisation_without_a_start_offset_keeps_the_records() {
    let mut w = World::new();
    w.ask(write(6, 1, &[range(7..8, Acknowledged, 1)]));
    let before = w.state();
    w.ask(Initialize { state_epoch: 4, start: None });
    assert_eq!(w.state(), ShareState { state_epoch: 4, ..before });
}

#[test]
fn a_deleted_state_stays_deleted() {
    let mut w = World::new();
    assert_eq!([Delete, Delete].map(|request| w.ask(request)), [Some(Ok(None)), Some(Ok(None))]);
    w.fail_over();
    assert_eq!((w.ask(Summary), w.ask(write(9, 0, &[]))), (Some(Ok(None)), Some(Err(InvalidRequest))));
    assert_eq!(w.log.len(), 3, "one tombstone");
}

#[test]
fn bad_requests_are_refused_and_append_nothing() {
    let mut w = World::new();
    let initialize = |state_epoch| Initialize { state_epoch, start: None };
    for (key, request, error) in [
        (key(-1), Summary, InvalidRequest),
        (key(2), Summary, UnknownTopicOrPartition),
        (key(2), initialize(0), UnknownTopicOrPartition),
        (ShareKey { topic: Uuid::nil(), ..key(0) }, Delete, UnknownTopicOrPartition),
        (key(1), Read { leader_epoch: 3 }, InvalidRequest),
        (key(2), Read { leader_epoch: 3 }, InvalidRequest),
        (key(0), Read { leader_epoch: -1 }, InvalidRequest),
        (key(0), Read { leader_epoch: 2 }, FencedLeaderEpoch),
        (key(0), initialize(-1), InvalidRequest),
        (key(0), initialize(1), FencedStateEpoch),
        (ShareKey { group: "g".repeat(40_000), ..key(0) }, initialize(0), InvalidRequest),
        (key(0), write(5, 0, &[range(5..6, Acquired, 1)]), InvalidRequest),
        (key(0), write(5, 0, &[range(-1..6, Available, 1)]), InvalidRequest),
        (key(0), write(5, 0, &[range(6..6, Available, 1)]), InvalidRequest),
        (key(0), write(5, 0, &[range(5..6, Available, -1)]), InvalidRequest),
    ] {
        assert_eq!(w.ask_about(key, request.clone()), Some(Err(error)), "{request:?}");
    }
    assert_eq!(w.log.len(), 2);
}

#[test]
fn a_record_with_an_invalid_range_is_an_error() {
    for (first, last, state) in [(0, 1, 1), (2, 1, 0), (0, i64::MAX, 0)] {
        let batches = vec![StateBatch { first, last, state, deliveries: 1 }];
        let update = ShareUpdate { snapshot_epoch: 0, leader_epoch: 0, start: 0, finished: 0, batches };
        let (key, value) = ShareRecord::Update(key(0), update).encode().unwrap();
        assert!(World::new().coordinator.replay(&key, value.as_ref()).is_err(), "{first} {last} {state}");
    }
}

#[test]
fn after_snapshots_of_all_states_the_earlier_log_is_not_needed() {
    let mut w = World::new();
    w.ask_about(key(1), Initialize { state_epoch: 4, start: Some(9) });
    w.ask(write(6, 1, &[range(7..9, Acknowledged, 1)]));
    let states = |w: &mut World| [0, 1].map(|partition| w.ask_about(key(partition), Summary));
    let (before, mut fx) = (states(&mut w), Vec::new());
    assert_eq!(w.coordinator.snapshots(&at(0), 0, None, &mut fx), [key(0), key(1)]);
    let Some(HostEffect::Append { records }) = fx.pop() else { panic!("nothing is appended") };
    w.log = records;
    w.fail_over();
    assert_eq!(states(&mut w), before);
    assert_eq!(w.coordinator.snapshots(&at(0), 0, Some(&key(1)), &mut fx), []);
}
