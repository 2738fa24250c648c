//! Each failure of a client in a small history, and what excuses it.

use super::*;
use crate::schedules::history::History;
use crate::schedules::judge::examples::{
    MEMBER, deletion_at, kinds, kinds_in, passes_with, removed_at, running, second,
};
use crate::schedules::schedule::Schedule;
use crate::schedules::schedule::tests::with_steps;

fn exited(role: Role, at: u64) -> Process {
    Process { ended: Some(second(at)), error: Some("fatal".into()), ..running(role) }
}

fn restart_in_memory_at(at: u64) -> Deletion {
    Deletion { is_total: true, ..deletion_at(at) }
}

#[test]
fn a_client_that_exits_has_failed_for_good() {
    let history = History { processes: vec![exited(Role::Producer, 5), exited(MEMBER, 5)], ..History::default() };
    assert_eq!(kinds(&history), [Kind::ProducerFails, Kind::MemberFails]);
}

#[test]
fn only_a_transactional_producer_may_exit_after_a_restart_in_memory() {
    let deletions = vec![restart_in_memory_at(2)];
    let history = History { processes: vec![exited(Role::Producer, 5)], deletions, ..History::default() };
    assert_eq!(kinds(&history), [Kind::ProducerFails]);
    assert_eq!(kinds_in(&Schedule { producer: Producer::Transactional, ..with_steps(&[]) }, &history), []);
}

#[test]
fn a_member_that_is_removed_while_it_runs_is_expelled() {
    assert_eq!(kinds(&removed_at(running(MEMBER), 10)), [Kind::Expelled]);
}

#[test]
fn a_dynamic_member_may_be_removed_after_it_has_ended() {
    assert_eq!(kinds(&removed_at(Process { ended: Some(second(9)), ..running(MEMBER) }, 10)), []);
}

#[test]
fn a_static_member_must_stay_for_its_session() {
    let schedule = Schedule { members: Membership::Static, ..with_steps(&[]) };
    let stopped = || Process { ended: Some(second(5)), ..running(MEMBER) };
    assert_eq!(kinds_in(&schedule, &removed_at(stopped(), 15)), [Kind::StaticMemberDropped]);
    assert_eq!(kinds_in(&schedule, &removed_at(stopped(), 35)), []);
}

#[test]
fn a_static_member_that_ends_as_a_rebalance_begins_may_be_removed_after_one_rebalance_timeout() {
    let mut history = removed_at(Process { ended: Some(second(5)), ..running(MEMBER) }, 15);
    history.descriptions[5].is_stable = false;
    assert_eq!(kinds_in(&Schedule { members: Membership::Static, ..with_steps(&[]) }, &history), []);
}

#[test]
fn a_member_may_be_removed_by_a_restart_in_memory_but_not_with_its_topic() {
    let after = |deletion| History { deletions: vec![deletion], ..removed_at(running(MEMBER), 10) };
    assert_eq!(passes_with(&after(restart_in_memory_at(9))), [Excuse::LostGroup].into());
    assert_eq!(kinds(&after(deletion_at(9))), [Kind::Expelled]);
}

#[test]
fn a_long_time_without_a_coordinator_excuses_no_removal() {
    let mut history = removed_at(running(MEMBER), 20);
    history.descriptions.drain(10..20);
    assert_eq!(kinds(&history), [Kind::Expelled]);
}

#[test]
fn a_member_may_lose_its_partitions_only_within_a_session_after_a_restart_in_memory() {
    let lost_at = |at| {
        let member = Process { events: vec![(second(at), Event::Lost(vec![0]))], ..running(MEMBER) };
        History { deletions: vec![restart_in_memory_at(5)], ..removed_at(member, 60) }
    };
    assert_eq!(kinds(&lost_at(4)), [Kind::PartitionsLost]);
    assert_eq!(passes_with(&lost_at(8)), [Excuse::LostGroup].into());
    assert_eq!(kinds(&lost_at(20)), [Kind::PartitionsLost]);
}
