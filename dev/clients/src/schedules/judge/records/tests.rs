//! Each way to lose, skip or repeat a record in a small history, and what excuses it. All records are in partition 0.

use std::ops::Range;

use super::*;
use crate::report::Acknowledged;
use crate::schedules::history::{Deletion, History, Process, Sent, Stored};
use crate::schedules::judge::examples::{MEMBER, deletion_at, kinds, passes_with, removed_at, running, second};

/// A log that holds the records with these numbers, from offset 0 on.
fn log(numbers: impl IntoIterator<Item = usize>) -> Vec<Record> {
    numbers.into_iter().zip(0..).map(|(number, offset)| Record { partition: 0, offset, number }).collect()
}

fn stored(records: Vec<Record>, settled: usize) -> Option<Stored> {
    Some(Stored { settled, records, epoch_starts: Vec::new() })
}

fn acknowledged(records: &[Record]) -> Vec<Sent> {
    let result = |it: &Record| Ok(Acknowledged { number: it.number, partition: 0, offset: Some(it.offset) });
    records.iter().map(|record| Sent { is_aborted: false, result: Some(result(record)) }).collect()
}

fn read(record: Record) -> Event {
    Event::Read(Read { partition: 0, offset: record.offset, number: Ok(record.number) })
}

fn commit(offset: i64) -> Event {
    Event::Committed { partition: 0, offset }
}

/// A member with one event a second.
fn member(events: impl IntoIterator<Item = Event>) -> Process {
    Process { events: (0..).map(second).zip(events).collect(), ..running(MEMBER) }
}

/// A topic with one life, in which records 0 to 2 are acknowledged and stored.
fn one_life(events: impl IntoIterator<Item = Event>) -> History {
    let (sent, stored_at_the_end) = (acknowledged(&log(0..3)), stored(log(0..3), 3));
    History { sent, stored_at_the_end, processes: vec![member(events)], ..History::default() }
}

const OLD: Range<usize> = 0..3;
const NEW: Range<usize> = 3..9;

/// A topic that is deleted after 10 s. The member reports `before` from the start, and `after` from 20 s on.
fn two_lives(before: impl IntoIterator<Item = Event>, after: impl IntoIterator<Item = Event>) -> History {
    let mut member = member(before);
    member.events.extend((20..).map(second).zip(after));
    History {
        sent: acknowledged(&[log(OLD), log(NEW)].concat()),
        deletions: vec![Deletion {
            in_flight: OLD.end..NEW.start,
            stored: stored(log(OLD), OLD.end),
            ..deletion_at(10)
        }],
        stored_at_the_end: stored(log(NEW), NEW.end),
        processes: vec![member],
        ..History::default()
    }
}

fn reads(records: &[Record]) -> Vec<Event> {
    records.iter().copied().map(read).collect()
}

/// The member reads and commits all of the old topic.
fn all_of_the_old() -> Vec<Event> {
    [reads(&log(OLD)), vec![commit(3)]].concat()
}

#[test]
fn a_new_topic_has_the_same_offsets_again_and_needs_no_excuse() {
    assert_eq!(passes_with(&two_lives(all_of_the_old(), reads(&log(NEW)))), [].into());
}

#[test]
fn an_acknowledged_record_must_be_in_the_log() {
    assert_eq!(kinds(&History { stored_at_the_end: stored(log(0..2), 3), ..one_life([]) }), [Kind::Lost]);
}

#[test]
fn a_later_deletion_does_not_excuse_a_lost_record() {
    let mut history = two_lives([], []);
    history.deletions[0].stored = stored(log(0..2), 3);
    assert_eq!(kinds(&history), [Kind::Lost]);
}

#[test]
fn an_earlier_deletion_does_not_excuse_a_lost_record() {
    assert_eq!(kinds(&History { stored_at_the_end: stored(log(3..8), 9), ..two_lives([], []) }), [Kind::Lost]);
}

#[test]
fn a_record_that_was_written_after_we_read_the_topic_may_be_deleted_with_it() {
    let mut history = two_lives([], []);
    history.deletions[0].stored = stored(log(0..2), 2);
    assert_eq!(passes_with(&history), [Excuse::DeletedUnread].into());
}

#[test]
fn a_record_whose_offset_another_has_taken_is_lost_even_if_the_topic_was_not_read() {
    let mut history = two_lives([], []);
    history.deletions[0].stored = None;
    history.sent[2] = acknowledged(&log([1, 2])).remove(1);
    assert_eq!(kinds(&history), [Kind::Lost]);
}

#[test]
fn a_record_that_is_in_the_log_twice_is_repeated() {
    assert_eq!(kinds(&History { stored_at_the_end: stored(log([0, 1, 2, 2]), 3), ..one_life([]) }), [Kind::Repeated]);
}

#[test]
fn only_a_record_that_was_in_flight_may_be_in_both_lives() {
    let mut history = two_lives([], []);
    history.stored_at_the_end = stored(log(NEW.chain([2])), NEW.end);
    assert_eq!(kinds(&history), [Kind::Repeated]);
    history.deletions[0].in_flight = 2..3;
    assert_eq!(kinds(&history), []);
}

#[test]
fn an_aborted_record_must_not_be_read() {
    let sent = vec![Sent { is_aborted: true, result: Some(Err("aborted".into())) }];
    let history = History { sent, processes: vec![member(reads(&log([0])))], ..History::default() };
    assert_eq!(kinds(&history), [Kind::Repeated]);
}

#[test]
fn the_group_may_lag_but_must_not_skip() {
    let log = log(0..3);
    assert_eq!(kinds(&one_life([read(log[0]), read(log[1])])), []);
    assert_eq!(kinds(&one_life([read(log[0]), read(log[2])])), [Kind::Skipped]);
}

#[test]
fn a_later_deletion_does_not_excuse_a_skipped_record() {
    assert_eq!(kinds(&two_lives(reads(&log(OLD)[1..]), [])), [Kind::Skipped]);
}

#[test]
fn the_group_may_go_on_at_its_old_position_and_nowhere_else() {
    let going_on_at = |offset: usize| two_lives(all_of_the_old(), reads(&log(NEW)[offset..]));
    assert_eq!(kinds(&going_on_at(2)), [Kind::Skipped]);
    assert_eq!(passes_with(&going_on_at(3)), [Excuse::OldPosition].into());
    assert_eq!(kinds(&going_on_at(4)), [Kind::Skipped]);
}

#[test]
fn the_group_may_go_back_from_its_old_position_only_to_the_start_of_a_leader_epoch() {
    let going_on_at = |offset: usize, epoch_start| {
        let mut history = two_lives(all_of_the_old(), reads(&log(NEW)[offset..]));
        history.stored_at_the_end.as_mut().unwrap().epoch_starts = vec![(0, 0), epoch_start];
        history
    };
    assert_eq!(passes_with(&going_on_at(2, (0, 2))), [Excuse::OldPosition].into());
    for (offset, epoch_start) in [(2, (0, 1)), (2, (0, 3)), (2, (1, 2)), (4, (0, 4))] {
        assert_eq!(kinds(&going_on_at(offset, epoch_start)), [Kind::Skipped]);
    }
}

#[test]
fn a_new_member_may_begin_at_the_old_position_only_if_an_old_member_has_committed_it_again() {
    let with_a_new_member = |mut history: History| {
        let events = vec![(second(30), read(log(NEW)[3]))];
        history.processes.push(Process { started: second(29), events, ..running(MEMBER) });
        history
    };
    assert_eq!(kinds(&with_a_new_member(two_lives(all_of_the_old(), []))), [Kind::Skipped]);
    let committed_again = with_a_new_member(two_lives(all_of_the_old(), [commit(3)]));
    assert_eq!(passes_with(&committed_again), [Excuse::OldPosition].into());
}

#[test]
fn a_record_that_was_in_flight_must_not_be_read_again_after_its_commit() {
    let first = read(log(NEW)[0]);
    let mut history = two_lives([], [first.clone(), commit(1), first]);
    history.deletions[0].in_flight = NEW;
    assert_eq!(kinds(&history), [Kind::Repeated]);
}

#[test]
fn a_record_that_was_sent_again_after_a_deletion_is_read_in_both_lives() {
    let first = read(log(NEW)[0]);
    let mut history = two_lives([], [first.clone()]);
    history.deletions[0].in_flight = NEW;
    // The record reaches the old topic after we have read that, and its acknowledgement is lost.
    let began = history.deletions[0].began;
    history.processes[0].events.splice(0..0, [(began, first), (began, commit(1))]);
    assert_eq!(passes_with(&history), [].into());
}

#[test]
fn a_record_that_we_have_seen_in_both_lives_is_judged_in_each() {
    let first = read(log(OLD)[0]);
    let in_both = |before: Vec<Event>, after: Vec<Event>| {
        let mut history = two_lives(before, after);
        history.sent.truncate(OLD.end);
        history.deletions[0].in_flight = OLD;
        history.stored_at_the_end = stored(log(OLD), OLD.end);
        history
    };
    let (once, twice) = (vec![first.clone(), commit(1)], vec![first.clone(), commit(1), first]);
    assert_eq!(passes_with(&in_both(once.clone(), once.clone())), [].into());
    assert_eq!(kinds(&in_both(twice.clone(), once.clone())), [Kind::Repeated]);
    assert_eq!(kinds(&in_both(once, twice)), [Kind::Repeated]);
}

#[test]
fn a_record_may_be_read_again_only_until_it_is_committed() {
    let first = read(log(0..3)[0]);
    assert_eq!(kinds(&one_life([first.clone(), first.clone(), commit(1)])), []);
    assert_eq!(kinds(&one_life([first.clone(), commit(1), first])), [Kind::Repeated]);
}

#[test]
fn a_commit_counts_in_its_own_life() {
    let first = read(log(NEW)[0]);
    assert_eq!(kinds(&two_lives(all_of_the_old(), [first.clone(), first.clone()])), []);
    assert_eq!(kinds(&two_lives(all_of_the_old(), [first.clone(), commit(1), first])), [Kind::Repeated]);
}

#[test]
fn a_member_that_reads_again_after_its_removal_is_only_expelled() {
    let reading_again_at = |at| {
        let first = read(log(0..1)[0]);
        let events = vec![(second(1), first.clone()), (second(2), commit(1)), (second(at), first)];
        removed_at(Process { events, ..running(MEMBER) }, 10)
    };
    assert_eq!(kinds(&reading_again_at(9)), [Kind::Repeated, Kind::Expelled]);
    assert_eq!(kinds(&reading_again_at(10)), [Kind::Expelled]);
}

#[test]
fn only_a_member_that_was_removed_and_has_no_new_assignment_counts_as_removed() {
    let mut history = removed_at(running(MEMBER), 60);
    for at in [0, 10] {
        history.descriptions[at].members.clear();
    }
    history.descriptions[11].is_stable = false;
    let is_removed = |at| history.is_removed(&history.processes[0], second(at));
    assert_eq!(Vec::from_iter((0..60).filter(|at| is_removed(*at))), [10, 11]);
}

#[test]
fn the_group_has_not_caught_up_until_it_reads_the_batch_or_a_later_record() {
    let log = log(0..3);
    assert_eq!(one_life([read(log[0])]).unread_partitions(&(1..2)), [0].into());
    assert_eq!(one_life([read(log[2])]).unread_partitions(&(1..2)), [].into());
}
