//! Each kind of failure in a small history, and what excuses it.

use std::sync::LazyLock;

use super::super::history::{Deletion, Description, Listed, Sent};
use super::super::schedule::tests::with_steps;
use super::super::schedule::{Library, Producer, Protocol};
use super::*;

const MEMBER: Role = Role::Member(1);

fn second(number: u64) -> Instant {
    static START: LazyLock<Instant> = LazyLock::new(Instant::now);
    *START + Duration::from_secs(number)
}

fn running(role: Role) -> Process {
    Process { role, started: second(0), ended: None, error: None, events: Vec::new(), log: String::new() }
}

fn exited(role: Role, at: u64) -> Process {
    Process { ended: Some(second(at)), error: Some("fatal".into()), ..running(role) }
}

/// A member with one event a second.
fn member_with(events: impl IntoIterator<Item = Event>) -> History {
    let events = (0..).map(second).zip(events).collect();
    History { processes: vec![Process { events, ..running(MEMBER) }], ..History::default() }
}

/// One description a second of a stable group, which lists the member until `removed`.
fn removed_at(member: Process, removed: u64) -> History {
    let describe = |at| {
        let listed = (at < removed).then(|| Listed { client_id: MEMBER.to_string(), member_id: "id".into() });
        Description { at: second(at), is_stable: true, members: Vec::from_iter(listed) }
    };
    History { processes: vec![member], descriptions: (0..60).map(describe).collect(), ..History::default() }
}

fn deletion_at(at: u64) -> Deletion {
    Deletion { began: second(at), ended: Some(second(at + 1)), is_total: false, sent_before: 1 }
}

fn restart_in_memory_at(at: u64) -> Deletion {
    Deletion { is_total: true, ..deletion_at(at) }
}

fn record(number: usize, offset: i64) -> Read {
    Read { partition: 0, offset, number: Ok(number) }
}

fn read(offset: i64) -> Event {
    Event::Read(record(offset as usize, offset))
}

fn acknowledged() -> Sent {
    Sent { is_aborted: false, result: Some(Ok(0)) }
}

fn kinds_in(schedule: &Schedule, history: &History) -> Vec<Kind> {
    judge(schedule, history).into_iter().map(|failure| failure.kind).collect()
}

fn kinds(history: &History) -> Vec<Kind> {
    kinds_in(&with_steps(&[]), history)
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
fn a_member_may_find_its_group_gone_only_after_a_restart_in_memory() {
    let after = |deletion| {
        let member = Process { error: Some("GroupIdNotFoundException".into()), ..exited(MEMBER, 5) };
        History { processes: vec![member], deletions: vec![deletion], ..History::default() }
    };
    assert_eq!(kinds(&after(restart_in_memory_at(2))), []);
    assert_eq!(kinds(&after(deletion_at(2))), [Kind::MemberFails]);
}

#[test]
fn kafkajs_and_aiokafka_may_exit_with_their_known_errors_only_soon_after_a_broker_has_exited() {
    for (client, error) in [
        (Library::Kafkajs, "Failed to find group coordinator"),
        (Library::Aiokafka, "asyncio.exceptions.CancelledError"),
    ] {
        let schedule = Schedule { client, ..with_steps(&[]) };
        let exits_at = |at| {
            let processes = vec![Process { error: Some(error.into()), ..exited(MEMBER, at) }];
            History { processes, broker_exits: vec![second(5)], ..History::default() }
        };
        assert_eq!(kinds_in(&schedule, &exits_at(6)), [], "{error}");
        assert_eq!(kinds_in(&schedule, &exits_at(30)), [Kind::MemberFails], "{error}");
    }
}

#[test]
fn a_member_of_kafkajs_may_crash_only_if_a_topic_with_added_partitions_is_deleted() {
    let kafkajs = |steps| Schedule { client: Library::Kafkajs, ..with_steps(steps) };
    let crashed = |deleted| {
        let error = Some("Cannot read properties of undefined (reading '3')".into());
        History { deletions: vec![deletion_at(deleted)], ..removed_at(Process { error, ..exited(MEMBER, 12) }, 10) }
    };
    let (grown, both) = (kafkajs(&["add 2 partitions"]), [Kind::MemberFails, Kind::Expelled]);
    assert_eq!(kinds_in(&grown, &crashed(9)), []);
    assert_eq!(kinds_in(&grown, &crashed(20)), both);
    assert_eq!(kinds_in(&kafkajs(&[]), &crashed(9)), both);
}

#[test]
fn an_instance_id_may_be_refused_only_if_its_member_stopped_soon_after_a_broker_had_exited() {
    let stopped = |at| {
        let error = Some("UnreleasedInstanceIdException".into());
        let successor = Process { started: second(at + 1), error, ..exited(MEMBER, at + 2) };
        let processes = vec![Process { ended: Some(second(at)), ..running(MEMBER) }, successor];
        History { processes, broker_exits: vec![second(5)], ..History::default() }
    };
    assert_eq!(kinds(&stopped(9)), []);
    for at in [3, 15] {
        assert_eq!(kinds(&stopped(at)), [Kind::MemberFails]);
    }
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
fn a_member_may_be_removed_by_a_restart_in_memory_but_not_with_its_topic() {
    assert_eq!(kinds(&History { deletions: vec![restart_in_memory_at(9)], ..removed_at(running(MEMBER), 10) }), []);
    let history = History { deletions: vec![deletion_at(9)], ..removed_at(running(MEMBER), 10) };
    assert_eq!(kinds(&history), [Kind::Expelled]);
}

#[test]
fn a_member_may_be_removed_after_a_long_time_without_a_coordinator() {
    let mut history = removed_at(running(MEMBER), 20);
    history.descriptions.drain(10..20);
    assert_eq!(kinds(&history), []);
}

#[test]
fn only_a_member_of_kafkajs_may_be_removed_soon_after_a_broker_has_exited() {
    let kafkajs = Schedule { client: Library::Kafkajs, ..with_steps(&[]) };
    let removed = |at| History { broker_exits: vec![second(5)], ..removed_at(running(MEMBER), at) };
    assert_eq!(kinds_in(&kafkajs, &removed(15)), []);
    assert_eq!(kinds_in(&kafkajs, &removed(30)), [Kind::Expelled]);
    assert_eq!(kinds(&removed(15)), [Kind::Expelled]);
}

#[test]
fn librdkafka_with_kip_848_may_be_removed_one_rebalance_timeout_after_a_broker_has_exited() {
    let librdkafka = Schedule { client: Library::ConfluentKafka, protocol: Protocol::Consumer, ..with_steps(&[]) };
    let removed = |at| {
        let member = Process { events: vec![(second(at), Event::Lost(vec![0]))], ..running(MEMBER) };
        History { broker_exits: vec![second(5)], ..removed_at(member, at) }
    };
    assert_eq!(kinds_in(&librdkafka, &removed(26)), []);
    for at in [20, 36] {
        assert_eq!(kinds_in(&librdkafka, &removed(at)), [Kind::Expelled]);
    }
    assert_eq!(kinds_in(&Schedule { members: Membership::Static, ..librdkafka.clone() }, &removed(36)), []);
    assert_eq!(kinds_in(&Schedule { client: Library::Java, ..librdkafka }, &removed(26)), [Kind::Expelled]);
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
fn only_a_cooperative_static_member_of_franz_go_may_leave_as_it_closes() {
    let franz_go =
        |protocol| Schedule { client: Library::FranzGo, protocol, members: Membership::Static, ..with_steps(&[]) };
    let removed = |at| removed_at(Process { ended: Some(second(5)), ..running(MEMBER) }, at);
    assert_eq!(kinds_in(&franz_go(Protocol::Cooperative), &removed(6)), []);
    assert_eq!(kinds_in(&franz_go(Protocol::Cooperative), &removed(10)), [Kind::StaticMemberDropped]);
    assert_eq!(kinds_in(&franz_go(Protocol::Eager), &removed(6)), [Kind::StaticMemberDropped]);
}

#[test]
fn a_member_that_loses_its_partitions_is_expelled() {
    assert_eq!(kinds(&member_with([Event::Lost(vec![0])])), [Kind::Expelled]);
}

#[test]
fn only_franz_go_may_lose_its_partitions_in_a_short_outage() {
    let member = Process { events: vec![(second(12), Event::Lost(vec![0]))], ..running(MEMBER) };
    let mut history = removed_at(member, 60);
    history.descriptions.drain(10..13);
    assert_eq!(kinds(&history), [Kind::Expelled]);
    assert_eq!(kinds_in(&Schedule { client: Library::FranzGo, ..with_steps(&[]) }, &history), []);
}

#[test]
fn librdkafka_may_lose_its_partitions_if_a_broker_exits_during_a_cooperative_rebalance() {
    let schedule = Schedule { client: Library::ConfluentKafka, protocol: Protocol::Cooperative, ..with_steps(&[]) };
    let lost_after_an_exit = || {
        let member = Process { events: vec![(second(14), Event::Lost(vec![0]))], ..running(MEMBER) };
        History { broker_exits: vec![second(10)], ..removed_at(member, 60) }
    };
    assert_eq!(kinds_in(&schedule, &lost_after_an_exit()), [Kind::Expelled]);

    let mut rebalancing = lost_after_an_exit();
    rebalancing.descriptions[9].is_stable = false;
    assert_eq!(kinds_in(&schedule, &rebalancing), []);
    assert_eq!(kinds(&rebalancing), [Kind::Expelled]);

    let mut just_left = lost_after_an_exit();
    just_left.processes.push(Process { ended: Some(second(9)), ..running(Role::Member(2)) });
    assert_eq!(kinds_in(&schedule, &just_left), []);
}

#[test]
fn franz_go_may_lose_its_partitions_if_it_takes_an_exit_for_a_missing_login() {
    let franz_go = Schedule { client: Library::FranzGo, ..with_steps(&[]) };
    let lost = |at, log: &str| {
        let member = Process { events: vec![(second(at), Event::Lost(vec![0]))], log: log.into(), ..running(MEMBER) };
        History { broker_exits: vec![second(5)], ..removed_at(member, 60) }
    };
    assert_eq!(kinds_in(&franz_go, &lost(6, "is SASL missing?")), []);
    assert_eq!(kinds_in(&franz_go, &lost(6, "FENCED_MEMBER_EPOCH")), [Kind::Expelled]);
    assert_eq!(kinds_in(&franz_go, &lost(15, "is SASL missing?")), [Kind::Expelled]);
}

#[test]
fn only_librdkafka_with_kip_848_may_lose_its_partitions_soon_after_a_broker_has_exited() {
    let librdkafka = |protocol| Schedule { client: Library::ConfluentKafka, protocol, ..with_steps(&[]) };
    let lost = |at| {
        let member = Process { events: vec![(second(at), Event::Lost(vec![0]))], ..running(MEMBER) };
        History { broker_exits: vec![second(5)], ..removed_at(member, 60) }
    };
    assert_eq!(kinds_in(&librdkafka(Protocol::Consumer), &lost(9)), []);
    assert_eq!(kinds_in(&librdkafka(Protocol::Consumer), &lost(15)), [Kind::Expelled]);
    assert_eq!(kinds_in(&librdkafka(Protocol::Eager), &lost(9)), [Kind::Expelled]);
    let java = Schedule { client: Library::Java, ..librdkafka(Protocol::Consumer) };
    assert_eq!(kinds_in(&java, &lost(9)), [Kind::Expelled]);
}

#[test]
fn only_a_cooperative_member_of_librdkafka_may_lose_its_partitions_while_their_topic_is_missing() {
    let librdkafka = |protocol| Schedule { client: Library::ConfluentKafka, protocol, ..with_steps(&[]) };
    let lost = |at| {
        let member = Process { events: vec![(second(at), Event::Lost(vec![0]))], ..running(MEMBER) };
        History { deletions: vec![deletion_at(5)], ..removed_at(member, 60) }
    };
    assert_eq!(kinds_in(&librdkafka(Protocol::Cooperative), &lost(6)), []);
    assert_eq!(kinds_in(&librdkafka(Protocol::Cooperative), &lost(9)), [Kind::Expelled]);
    assert_eq!(kinds_in(&librdkafka(Protocol::Eager), &lost(6)), [Kind::Expelled]);
}

#[test]
fn a_record_may_be_read_again_only_until_it_is_committed() {
    let commit = Event::Committed { partition: 0, offset: 1 };
    assert_eq!(kinds(&member_with([read(0), read(0), commit.clone()])), []);
    assert_eq!(kinds(&member_with([read(0), commit, read(0)])), [Kind::Repeated]);
}

#[test]
fn a_member_that_reads_again_after_its_removal_is_only_expelled() {
    let reading_again_at = |at| {
        let commit = Event::Committed { partition: 0, offset: 1 };
        let events = vec![(second(1), read(0)), (second(2), commit), (second(at), read(0))];
        removed_at(Process { events, ..running(MEMBER) }, 10)
    };
    assert_eq!(kinds(&reading_again_at(9)), [Kind::Expelled, Kind::Repeated]);
    assert_eq!(kinds(&reading_again_at(10)), [Kind::Expelled]);
}

#[test]
fn a_new_topic_has_the_same_offsets_again() {
    let history = member_with([read(0), Event::Committed { partition: 0, offset: 1 }, read(0)]);
    assert_eq!(kinds(&History { deletions: vec![deletion_at(2)], ..history }), []);
}

#[test]
fn a_record_that_is_in_the_log_twice_is_repeated() {
    let stored = Some(vec![record(0, 0), record(0, 1)]);
    assert_eq!(kinds(&History { sent: vec![acknowledged()], stored, ..History::default() }), [Kind::Repeated]);
}

#[test]
fn an_aborted_record_must_not_be_read() {
    let sent = vec![Sent { is_aborted: true, result: Some(Err("aborted".into())) }];
    assert_eq!(kinds(&History { sent, ..member_with([read(0)]) }), [Kind::Repeated]);
}

#[test]
fn an_acknowledged_record_must_be_in_the_log_unless_its_topic_was_deleted() {
    let history = History { sent: vec![acknowledged()], stored: Some(Vec::new()), ..History::default() };
    assert_eq!(kinds(&history), [Kind::Lost]);
    assert_eq!(kinds(&History { deletions: vec![deletion_at(1)], ..history }), []);
}

#[test]
fn a_record_that_the_group_skips_is_lost() {
    let stored = Some(vec![record(0, 0), record(1, 1), record(2, 2)]);
    assert_eq!(kinds(&History { stored: stored.clone(), ..member_with([read(0), read(1)]) }), []);
    assert_eq!(kinds(&History { stored, ..member_with([read(0), read(2)]) }), [Kind::Lost]);
}

#[test]
fn the_group_has_not_caught_up_until_it_reads_the_batch_or_a_later_record() {
    let sent = vec![acknowledged(); 3];
    assert_eq!(History { sent: sent.clone(), ..member_with([read(0)]) }.unread_partitions(&(1..2)), [0].into());
    assert_eq!(History { sent, ..member_with([read(2)]) }.unread_partitions(&(1..2)), [].into());
}
