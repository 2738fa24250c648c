//! Tests of a leader. They respond to its calls by hand.

use std::ops::Range;

use bellwether_trace::TopicPartition;
use bellwether_wire::ResponseError::{self, *};

use super::range;
use crate::share::Acknowledgement::*;
use crate::share::RecordState::{Acknowledged, Archived, Available};
use crate::share::*;
use crate::{Millis, Rules};

const LOCK: Millis = 30_000;
const SETTINGS: ShareSettings = ShareSettings {
    lock_duration: LOCK,
    delivery_limit: 5,
    window: 200,
    read_committed: true,
    has_dead_letters: false,
};
const ANY: FetchLimit = FetchLimit { records: 500, exact: false, range: 500 };

struct World {
    leader: ShareLeader,
    tp: TopicPartition,
    now: Millis,
    fx: Vec<ShareEffect>,
}

fn stored(state_epoch: i32, start: Option<i64>) -> ShareState {
    ShareState { leader_epoch: 0, state_epoch, start, finished: 0, ranges: Vec::new() }
}

impl World {
    /// A leader with the members `a` and `b`.
    fn unloaded() -> World {
        let (mut leader, tp) = (ShareLeader::new("g", SETTINGS, Rules::all()), TopicPartition::default());
        leader.lead(tp, 0, &mut Vec::new());
        leader.open("a", &mut Vec::new());
        leader.open("b", &mut Vec::new());
        World { leader, tp, now: 0, fx: Vec::new() }
    }

    fn loaded() -> World {
        let mut w = World::unloaded();
        w.load("a", Ok(stored(1, Some(0))));
        w
    }

    fn prepare(&mut self, member: &str) -> Option<i64> {
        self.leader.prepare(member, self.tp, &mut self.fx).unwrap()
    }

    /// The one call that the leader has made since the last check.
    fn call(&mut self) -> (CallId, Option<ShareWrite>) {
        let calls = self.fx.drain(..).filter_map(|effect| match effect {
            ShareEffect::Read { call, .. } | ShareEffect::Choose { call, .. } => Some((call, None)),
            ShareEffect::Write { call, write, .. } => Some((call, Some(write))),
            _ => None,
        });
        let [call] = <[_; 1]>::try_from(calls.collect::<Vec<_>>()).unwrap();
        call
    }

    fn load(&mut self, member: &str, outcome: Result<ShareState, ResponseError>) {
        assert_eq!(self.prepare(member), None);
        let (call, _) = self.call();
        self.leader.read(self.tp, call, outcome, &mut self.fx);
    }

    /// Responds to the last write, and returns it.
    fn written(&mut self, outcome: Result<(), ResponseError>) -> ShareWrite {
        let (call, write) = self.call();
        self.leader.written(self.tp, call, outcome, &mut self.fx);
        write.unwrap()
    }

    /// Fetches from a log with batches between these offsets.
    fn fetch(&mut self, member: &str, log: &[(i64, i64)], limit: FetchLimit) -> Vec<(Range<i64>, i16)> {
        let Some(from) = self.prepare(member) else { return Vec::new() };
        let batch = |(start, end): &(i64, i64)| LogBatch { offsets: *start..*end, aborted: false };
        let batches: Vec<_> = log.iter().filter(|(_, end)| *end > from).map(batch).collect();
        let read = LogRead { from, batches: &batches, stable: i64::MAX };
        let (_, limit) = self.leader.plan(self.tp, from, limit);
        let acquired = self.leader.acquire(self.now, member, self.tp, &read, limit, &mut self.fx).unwrap();
        acquired.into_iter().map(|range| (range.offsets, range.deliveries)).collect()
    }

    fn acknowledge(&mut self, member: &str, acknowledgements: &[(Range<i64>, Acknowledgement)]) {
        self.leader.acknowledge(self.now, 7, member, self.tp, acknowledgements, &mut self.fx);
    }

    fn respond(&mut self) -> Option<Result<(), ResponseError>> {
        self.fx.drain(..).find_map(|effect| match effect {
            ShareEffect::Acknowledged { token: 7, outcome } => Some(outcome),
            _ => None,
        })
    }

    fn tick(&mut self, now: Millis) {
        self.now = now;
        self.leader.tick(now, &mut self.fx);
    }

    fn in_flight(&self) -> Range<i64> {
        self.leader.partition(self.tp).unwrap().in_flight()
    }
}

#[test]
fn a_limit_ends_a_fetch_at_the_batch_or_at_the_record() {
    let (mut w, log) = (World::loaded(), [(0, 10), (10, 20), (20, 30), (30, 40)]);
    assert_eq!(w.fetch("a", &log, FetchLimit { records: 11, ..ANY }), [(0..20, 1)]);
    assert_eq!(w.fetch("b", &log, FetchLimit { records: 3, exact: true, ..ANY }), [(20..23, 1)]);
    assert_eq!(w.fetch("b", &log, FetchLimit { records: 0, ..ANY }), []);
    w.acknowledge("a", &[(2..4, Release), (6..9, Release)]);
    w.written(Ok(()));
    assert_eq!(w.fetch("b", &log, FetchLimit { records: 2, exact: true, ..ANY }), [(2..4, 2)]);
    assert_eq!(w.fetch("b", &log, FetchLimit { records: 12, exact: true, ..ANY }), [(6..9, 2), (23..32, 1)]);
}

#[test]
fn one_request_is_one_write_that_counts_the_finished_records() {
    let mut w = World::loaded();
    w.fetch("a", &[(0, 10)], ANY);
    w.acknowledge("a", &[(0..3, Accept), (3..4, Release), (4..5, Renew), (5..7, Reject)]);
    let write = w.written(Ok(()));
    assert_eq!(write.ranges, [range(0..3, Acknowledged, 1), range(3..4, Available, 1), range(5..7, Archived, 1)]);
    assert_eq!((write.start, write.finished, w.respond(), w.in_flight()), (0, 5, Some(Ok(())), 3..10));
    w.acknowledge("a", &[(9..10, Accept)]);
    let write = w.written(Err(NotCoordinator));
    assert_eq!((write.start, write.finished, w.respond()), (3, 3, Some(Err(CoordinatorNotAvailable))));
}

#[test]
fn a_request_with_one_bad_acknowledgement_changes_nothing() {
    let (mut w, log) = (World::loaded(), [(0, 10), (10, 20)]);
    w.fetch("a", &log[..1], ANY);
    w.fetch("b", &log, ANY);
    let records = |w: &World| w.leader.partition(w.tp).unwrap().records().collect::<Vec<_>>();
    let before = records(&w);
    for (second, error) in
        [(5..11, InvalidRecordState), (5..21, InvalidRequest), (4..6, InvalidRequest), (6..6, InvalidRequest)]
    {
        w.acknowledge("a", &[(0..5, Accept), (second, Accept)]);
        assert_eq!((w.respond(), &records(&w)), (Some(Err(error)), &before));
    }
    w.acknowledge("a", &[(i64::MIN..5, Accept)]);
    assert_eq!(w.respond(), Some(Err(InvalidRequest)));
}

#[test]
fn a_lock_expires_at_its_deadline_unless_it_is_renewed() {
    let mut w = World::loaded();
    w.fetch("a", &[(0, 10)], ANY);
    w.tick(LOCK - 1);
    w.acknowledge("a", &[(4..6, Renew)]);
    assert_eq!((w.respond(), w.leader.next_timer()), (Some(Ok(())), Some(LOCK)));
    w.tick(LOCK);
    assert!(w.fx.contains(&ShareEffect::Wake { tp: w.tp, error: None }));
    assert_eq!(w.written(Ok(())).ranges, [range(0..4, Available, 1), range(6..10, Available, 1)]);
    assert_eq!(w.leader.next_timer(), Some(2 * LOCK - 1));
    w.acknowledge("a", &[(4..6, Accept)]);
    w.written(Ok(()));
    assert_eq!(w.leader.next_timer(), None, "a lock ends with its last record");
}

#[test]
fn a_dropped_state_leaves_no_timer() {
    for drop in [
        |leader: &mut ShareLeader, tp| leader.resign(tp, &mut Vec::new()),
        |leader: &mut ShareLeader, tp| leader.lead(tp, 1, &mut Vec::new()),
    ] {
        let mut w = World::loaded();
        w.fetch("a", &[(0, 10)], ANY);
        w.leader.lead(w.tp, 0, &mut Vec::new());
        w.leader.unload(&mut Vec::new());
        assert_eq!(w.leader.next_timer(), Some(LOCK));
        drop(&mut w.leader, w.tp);
        assert_eq!(w.leader.next_timer(), None);
    }
}

#[test]
fn offsets_that_compaction_has_removed_hold_nothing_up() {
    const FAR: i64 = 1 << 40;
    let (mut w, log) = (World::loaded(), [(FAR, FAR + 5), (FAR + 8, FAR + 10)]);
    w.fx.clear();
    assert_eq!(w.fetch("a", &log, ANY), [], "the missing offsets fill the window until they are passed");
    assert!(matches!(w.fx[..], [ShareEffect::Trace(_), ShareEffect::Wake { error: None, .. }]));
    assert_eq!(w.fetch("a", &log, ANY), [(FAR..FAR + 5, 1), (FAR + 8..FAR + 10, 1)]);
    w.acknowledge("a", &[(FAR..FAR + 5, Release), (FAR + 8..FAR + 10, Accept)]);
    w.written(Ok(()));
    assert_eq!((w.fetch("a", &log[1..], ANY), w.in_flight()), (vec![], FAR + 10..FAR + 10));
}

#[test]
fn a_read_from_before_a_reload_acquires_nothing() {
    let mut w = World::loaded();
    w.fetch("a", &[(0, 10)], ANY);
    let from = w.prepare("b").unwrap();
    w.leader.lead(w.tp, 1, &mut Vec::new());
    w.load("b", Ok(stored(1, Some(0))));
    let read = LogRead { from, batches: &[LogBatch { offsets: 10..20, aborted: false }], stable: 20 };
    assert_eq!(w.leader.acquire(0, "b", w.tp, &read, ANY, &mut w.fx), Ok(Vec::new()));
    assert_eq!(w.prepare("b"), Some(0));
}

#[test]
fn a_retry_writes_the_start_offset_that_was_chosen_first() {
    let mut w = World::unloaded();
    for (latest, outcome) in [(5, Err(CoordinatorNotAvailable)), (9, Ok(()))] {
        w.load("a", Ok(stored(1, None)));
        let (call, _) = w.call();
        w.leader.chosen(w.tp, call, Ok(latest), &mut w.fx);
        assert_eq!(w.written(outcome).start, 5);
    }
    let (call, _) = w.call();
    w.leader.read(w.tp, call, Ok(stored(1, Some(5))), &mut w.fx);
    assert_eq!(w.prepare("a"), Some(5));
}

#[test]
fn a_read_does_not_count_for_a_later_session_or_leader_epoch() {
    let mut w = World::unloaded();
    assert_eq!((w.prepare("a"), w.prepare("b")), (None, None));
    let (stale, _) = w.call();
    w.leader.lead(w.tp, 2, &mut Vec::new());
    assert_eq!(w.prepare("a"), None);
    let (call, _) = w.call();
    w.leader.open("b", &mut Vec::new());
    w.leader.read(w.tp, stale, Ok(stored(1, Some(3))), &mut w.fx);
    w.leader.read(w.tp, call, Ok(stored(1, Some(7))), &mut w.fx);
    assert_eq!(w.prepare("a"), Some(7));
    w.load("b", Ok(stored(1, Some(7))));
    assert_eq!(w.prepare("b"), Some(7));
}

#[test]
fn a_new_session_keeps_the_state_only_if_it_may_still_be_the_stored_one() {
    for (outcome, error, is_kept) in [
        (Err(NotCoordinator), Some(CoordinatorNotAvailable), true),
        (Err(FencedLeaderEpoch), Some(NotLeaderOrFollower), false),
        (Err(InvalidRequest), Some(UnknownServerError), false),
        (Ok(stored(1, None)), None, false),
    ] {
        let mut w = World::loaded();
        w.leader.open("c", &mut Vec::new());
        w.load("c", outcome);
        assert_eq!(w.fx.last(), Some(&ShareEffect::Wake { tp: w.tp, error }));
        assert_eq!((w.leader.partition(w.tp).is_some(), w.prepare("c")), (is_kept, None));
    }
}

#[test]
fn requests_need_a_session_and_a_leader() {
    let mut w = World::loaded();
    assert_eq!([2, 1, 1, 2].map(|epoch| w.leader.admit("a", epoch).is_ok()), [false, true, false, true]);
    w.leader.close("a", &mut w.fx);
    assert_eq!(w.leader.admit("a", 3), Err(ShareSessionNotFound));
    assert_eq!(w.leader.prepare("a", w.tp, &mut w.fx), Err(ShareSessionNotFound));
    w.leader.resign(w.tp, &mut Vec::new());
    assert_eq!(w.leader.prepare("b", w.tp, &mut w.fx), Err(NotLeaderOrFollower));
}

#[test]
fn a_delivery_batch_that_nears_the_limit_comes_in_smaller_parts_and_at_last_record_by_record() {
    let mut w = World::loaded();
    for (deliveries, end) in [(1, 8), (2, 8), (3, 8), (4, 4), (5, 1)] {
        assert_eq!(w.fetch("a", &[(0, 8)], ANY), [(0..end, deliveries)]);
        w.acknowledge("a", &[(0..end, Release)]);
        w.written(Ok(()));
    }
    assert_eq!(w.in_flight(), 1..8);
}

/// A leader whose group has a dead-letter topic, and delivers each record once. Member `a` holds the records 0 to 3.
fn with_dead_letters() -> World {
    let mut w = World::loaded();
    w.leader.configure(ShareSettings { has_dead_letters: true, delivery_limit: 1, ..SETTINGS });
    w.fetch("a", &[(0, 4)], ANY);
    w.fx.clear();
    w
}

/// The one request for dead letters since the last check. Fails if anything was written or confirmed meanwhile.
fn only_report(w: &mut World) -> (CallId, Vec<DeadRecords>) {
    w.fx.retain(|effect| !matches!(effect, ShareEffect::Trace(_)));
    match <[_; 1]>::try_from(std::mem::take(&mut w.fx)).unwrap() {
        [ShareEffect::Report { call, dead, .. }] => (call, dead),
        other => panic!("{other:?}"),
    }
}

#[test]
fn a_rejection_is_stored_only_after_its_dead_letter() {
    let mut w = with_dead_letters();
    w.acknowledge("a", &[(0..1, Accept), (1..3, Reject), (3..4, Gap)]);
    let (call, dead) = only_report(&mut w);
    assert_eq!(dead, [DeadRecords { offsets: 1..3, deliveries: 1, is_rejected: true }]);
    assert_eq!(w.in_flight(), 0..4);
    w.leader.reported(w.tp, call, Ok(()), &mut w.fx);
    w.written(Ok(()));
    assert_eq!(w.in_flight(), 4..4);
}

#[test]
fn the_last_lock_of_a_record_expires_only_after_its_dead_letter() {
    let mut w = with_dead_letters();
    w.leader.tick(LOCK, &mut w.fx);
    let (call, dead) = only_report(&mut w);
    assert_eq!(dead, [DeadRecords { offsets: 0..4, deliveries: 1, is_rejected: false }]);
    assert_eq!(w.leader.next_timer(), None);
    w.leader.reported(w.tp, call, Ok(()), &mut w.fx);
    assert_eq!(w.written(Ok(())).ranges, [range(0..4, Archived, 1)]);
}

#[test]
fn a_session_that_ends_at_the_delivery_limit_is_stored_only_after_the_dead_letters() {
    let mut w = with_dead_letters();
    w.leader.close("a", &mut w.fx);
    assert_eq!(only_report(&mut w).1, [DeadRecords { offsets: 0..4, deliveries: 1, is_rejected: false }]);
}

#[test]
fn a_member_stops_waiting_for_a_late_dead_letter_and_its_rejection_still_takes_effect() {
    let mut w = with_dead_letters();
    w.acknowledge("a", &[(0..4, Reject)]);
    let (call, _) = only_report(&mut w);
    w.leader.report_is_late(call, &mut w.fx);
    assert!(matches!(w.fx[..], [ShareEffect::Acknowledged { outcome: Err(RequestTimedOut), .. }]));
    w.leader.reported(w.tp, call, Ok(()), &mut w.fx);
    w.written(Ok(()));
    assert!(!w.fx.iter().any(|effect| matches!(effect, ShareEffect::Acknowledged { .. })));
    assert_eq!(w.in_flight(), 4..4);
}

#[test]
fn a_leader_that_is_deposed_before_the_dead_letter_stores_nothing() {
    let mut w = with_dead_letters();
    w.acknowledge("a", &[(0..4, Reject)]);
    let (call, _) = only_report(&mut w);
    w.leader.reported(w.tp, call, Err(FencedLeaderEpoch), &mut w.fx);
    assert!(!w.fx.iter().any(|effect| matches!(effect, ShareEffect::Write { .. })));
    assert!(matches!(w.fx.last(), Some(ShareEffect::Acknowledged { outcome: Err(NotLeaderOrFollower), .. })));
}
