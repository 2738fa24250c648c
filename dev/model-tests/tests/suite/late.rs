//! Tests late and repeated messages that are valid, and partitions that move across many brokers.

use std::collections::BTreeSet;

use bellwether_model::replication::{Action, BrokerSet};
use bellwether_model_tests::model_based::replication::{Path, Plan, late_messages};
use bellwether_oracle::Oracle;
use bellwether_trace::{
    Change, ErrorCode, Event, FetchEffect, FetchResult, IsrMember, Line, NodeId, PartitionState, TopicPartition,
};

const PLAN: Plan = Plan { brokers: 2, min_isr: 1, ..Plan::BASE };

/// The controller.
const CONTROLLER: NodeId = 100;

/// The first rejected line, with the reason.
fn rejected(lines: &[Line]) -> Option<String> {
    let mut oracle = Oracle::default();
    let first = lines.iter().find_map(|line| Some((line, oracle.step(0, line).err()?)));
    first.map(|(line, why)| format!("line {}, {:?}: {}", line.s, line.event, why.why))
}

fn script(actions: &[Action]) -> Path {
    let mut path = Path::scripted("late", PLAN);
    for action in actions {
        assert!(path.try_take(*action, None), "{action:?}");
    }
    path
}

fn push(lines: &mut Vec<Line>, n: NodeId, event: Event) {
    let (s, l) = lines.last().map_or((0, 0), |last| (last.s + 1, last.l + 1));
    lines.push(Line { n, s, l, event });
}

#[test]
fn a_late_fetch_response_is_dropped() {
    let mut dropped = 0;
    for actions in late_messages() {
        let path = script(&actions);
        assert_eq!(rejected(path.lines()), None);
        let Some(last) = path.lines().last().cloned() else { panic!("nothing happened") };
        if let Event::Fetched { request, effect, .. } = last.event {
            assert!(request.is_some() && effect == FetchEffect::Ignored);
            dropped += 1;
            // A second response to the same fetch is invalid.
            let mut lines = path.lines().to_vec();
            push(&mut lines, last.n, last.event);
            assert!(rejected(&lines).is_some());
        }
    }
    assert_eq!(dropped, 2);
}

/// The first leader is removed while its request is in flight, returns, becomes leader, and sends another request.
#[test]
fn a_returning_leader_may_propose_an_isr_while_its_old_request_is_undecided() {
    let set = |brokers: &[u8]| -> BrokerSet { brokers.iter().copied().collect() };
    let apply = |broker, index| Action::Apply { broker, index };
    let path = script(&[
        Action::ProposeIsr { broker: 0, isr: set(&[0]) },
        Action::Reassign { target: Some(set(&[1])), leader: Some(1) },
        apply(0, 1),
        Action::Reassign { target: Some(set(&[0, 1])), leader: None },
        apply(0, 2),
        apply(1, 2),
        Action::Fetch { follower: 0, leader: 1 },
        Action::Receive { follower: 0, leader: 1, nth: 0 },
        Action::ProposeIsr { broker: 1, isr: set(&[0, 1]) },
        Action::AlterPartition { broker: 1, leader: None },
        Action::LearnIsr { broker: 1 },
        Action::Elect { leader: 0, unclean: false },
        apply(0, 4),
    ]);
    let decided = |path: &Path| path.lines().last().map(|line| line.event.clone()).expect("the controller decides");
    let mut old = path.clone();
    assert!(old.try_take(Action::AlterPartition { broker: 0, leader: None }, None));
    let old = decided(&old);
    assert!(matches!(old, Event::AlterPartition { error: ErrorCode::FencedLeaderEpoch, .. }), "{old:?}");

    let mut lines = path.lines().to_vec();
    let Event::Apply { tp, state, .. } = decided(&path) else { panic!("the leader has learned that it leads") };
    let (leader_epoch, partition_epoch) = (state.leader_epoch, state.partition_epoch);
    let isr = vec![IsrMember { broker: 1, broker_epoch: 0 }];
    push(&mut lines, 1, Event::ProposeIsr { tp, leader_epoch, partition_epoch, isr: isr.clone() });
    // The connection was lost, so the old request arrives twice. The new one is decided as usual.
    push(&mut lines, CONTROLLER, old.clone());
    push(&mut lines, CONTROLLER, old.clone());
    let accepted = |error| Event::AlterPartition {
        tp,
        broker: 1,
        broker_epoch: 0,
        leader_epoch,
        partition_epoch,
        isr: isr.clone(),
        error,
        elr: vec![],
        metadata_offset: Some(1000),
        completed: None,
    };
    push(&mut lines, CONTROLLER, accepted(ErrorCode::None));
    let isr = vec![1];
    push(&mut lines, 1, Event::LearnIsr { tp, error: ErrorCode::None, isr, partition_epoch: partition_epoch + 1 });
    assert_eq!(rejected(&lines), None);
    // A request that was never sent cannot be decided.
    let Event::AlterPartition { partition_epoch, .. } = old else { panic!("a request") };
    let mut never = old.clone();
    if let Event::AlterPartition { partition_epoch: other, .. } = &mut never {
        *other = partition_epoch + 1;
    }
    push(&mut lines, CONTROLLER, never);
    assert!(rejected(&lines).is_some());
}

/// The leader has repeated its request at the next controller, and the first copy arrives when the earlier controller
/// is active again.
#[test]
fn many_isr_changes_may_overtake_a_request() {
    let change = |isr: &[u8]| {
        let propose = Action::ProposeIsr { broker: 0, isr: isr.iter().copied().collect() };
        [propose, Action::AlterPartition { broker: 0, leader: None }, Action::LearnIsr { broker: 0 }]
    };
    let fetch = vec![Action::Fetch { follower: 1, leader: 0 }, Action::Receive { follower: 1, leader: 0, nth: 0 }];
    let mut lines = script(&[fetch, [change(&[0]), change(&[0, 1])].concat().repeat(5)].concat()).lines().to_vec();
    let mut first = lines.iter().find(|line| line.event.name() == "alter-partition").unwrap().event.clone();
    if let Event::AlterPartition { error, metadata_offset, .. } = &mut first {
        (*error, *metadata_offset) = (ErrorCode::InvalidUpdateVersion, None);
    }
    push(&mut lines, CONTROLLER, first);
    assert_eq!(rejected(&lines), None);
}

/// Checks a path that reassigns a partition again and again. Returns how many brokers ever were replicas.
fn brokers_moved_across(seed: u64) -> usize {
    let plan = Plan { brokers: 14, spares: 12, operators: true, steps: 1200, drivable: false, ..PLAN };
    let path = Path::new(seed, plan);
    assert_eq!(rejected(path.lines()), None, "seed {seed}");
    let target = |line: &Line| match &line.event {
        Event::Reassign { target, .. } => target.clone(),
        _ => None,
    };
    path.lines().iter().filter_map(target).flatten().collect::<BTreeSet<NodeId>>().len()
}

/// The model holds at most eight brokers at a time.
#[test]
fn a_partition_can_move_across_any_number_of_brokers() {
    assert!((2..12).any(|seed| brokers_moved_across(seed) > 8));
}

mod deep {
    #[test]
    #[ignore = "slow: validates a long trace"]
    fn a_dozen_partitions_move_across_many_brokers() {
        assert!((0..12).map(super::brokers_moved_across).max() > Some(8));
    }
}

/// The controller has forgotten a running broker, so the broker registers again. This is a new incarnation without a
/// start.
#[test]
fn a_process_may_register_twice() {
    let path = script(&[]);
    let Some(Event::Apply { tp, state, .. }) = path.lines().last().map(|line| line.event.clone()) else {
        panic!("every replica has learned of the partition")
    };
    let fetch = |leader_epoch, broker_epoch| {
        let (fetch_offset, last_fetched_epoch) = (0, -1);
        Event::Fetch { tp, leader: 1, leader_epoch, fetch_offset, last_fetched_epoch, broker_epoch }
    };
    let receive = |broker_epoch, answer| {
        let (follower, leader_epoch, fetch_offset, last_fetched_epoch) = (2, 0, 0, -1);
        Event::Receive { tp, follower, leader_epoch, fetch_offset, last_fetched_epoch, broker_epoch, answer }
    };
    let without = PartitionState { isr: vec![1], partition_epoch: 1, ..state };
    let changes = vec![Change { tp, state: without.clone() }];
    let apply = |tp: TopicPartition| Event::Apply {
        tp,
        metadata_offset: 51,
        state: without.clone(),
        log_end: 0,
        high_watermark: 0,
    };
    let mut lines = path.lines().to_vec();
    let register = Event::Register { broker: 2, broker_epoch: 51, clean: false, metadata_offset: 51, changes };
    push(&mut lines, CONTROLLER, register);
    // Neither the broker nor the leader knows of the new registration yet.
    push(&mut lines, 2, fetch(0, 2));
    push(&mut lines, 1, receive(2, FetchResult::Ok));
    push(&mut lines, 2, apply(tp));
    push(&mut lines, CONTROLLER, Event::Unfence { broker: 2, metadata_offset: 52, changes: vec![] });
    push(&mut lines, 1, apply(tp));
    push(&mut lines, 2, fetch(0, 51));
    push(&mut lines, 1, receive(51, FetchResult::Ok));
    assert_eq!(rejected(&lines), None);
    // From now on, its old broker epoch is rejected.
    push(&mut lines, 2, fetch(0, 2));
    assert!(rejected(&lines).is_some());
    lines.pop();
    push(&mut lines, 2, Event::Start { logs: vec![], clean: false });
    assert_eq!(rejected(&lines), None);
}

/// The broker's disk is full, so it catches up with the metadata log but cannot create the replica.
#[test]
fn a_process_without_a_log_is_unfenced_after_its_second_registration() {
    let crash = Action::Crash { broker: 1, keep: 0, high_watermark: 0 };
    let register = Action::Register { broker: 1, leader: None, clean: false };
    let mut lines = script(&[crash, Action::Restart { broker: 1 }, register]).lines().to_vec();
    let again = Event::Register { broker: 2, broker_epoch: 91, clean: false, metadata_offset: 91, changes: vec![] };
    push(&mut lines, CONTROLLER, again);
    push(&mut lines, CONTROLLER, Event::Unfence { broker: 2, metadata_offset: 92, changes: vec![] });
    assert!(rejected(&lines).is_some(), "a broker with a log must apply the partition first");
    let Some(Event::Start { logs, .. }) = lines.iter_mut().rev().find(|line| line.n == 2).map(|line| &mut line.event)
    else {
        panic!("the broker has done nothing since it started")
    };
    logs.clear();
    assert_eq!(rejected(&lines), None);
}

/// Messages from a process that has ended may arrive until its successor has registered.
#[test]
fn a_late_heartbeat_unfences_a_restarted_broker_only_until_it_registers() {
    let stop = Action::Crash { broker: 1, keep: 0, high_watermark: 0 };
    let fence = Action::Fence { broker: 1, leader: None };
    let unfence = Action::Unfence { broker: 1 };
    let register = Action::Register { broker: 1, leader: None, clean: false };
    let mut path = script(&[stop, Action::Restart { broker: 1 }, fence, unfence]);
    assert_eq!(rejected(path.lines()), None);
    // The controller may also start a controlled shutdown, if the previous process asked for one.
    let mut stops = path.clone();
    assert!(stops.try_take(Action::ShutDown { broker: 1, leader: None }, None));
    assert_eq!(rejected(stops.lines()), None);

    let Some(Event::Unfence { broker, metadata_offset, .. }) = path.lines().last().map(|line| line.event.clone())
    else {
        panic!("the broker is unfenced")
    };
    assert!(path.try_take(register, None));
    assert_eq!(rejected(path.lines()), None);
    let again = |lines: &[Line], after| {
        let mut lines = lines.to_vec();
        push(
            &mut lines,
            CONTROLLER,
            Event::Unfence { broker, metadata_offset: metadata_offset + after, changes: vec![] },
        );
        rejected(&lines)
    };
    // After the registration, the oracle rejects the unfencing, because the new process has not caught up yet.
    assert!(again(path.lines(), 3).is_some_and(|why| why.contains("registered again")));
    // The same applies when this process stops too, because it never asked to be unfenced.
    for action in [stop, Action::Restart { broker: 1 }] {
        assert!(path.try_take(action, None));
    }
    assert_eq!(rejected(path.lines()), None);
    assert!(again(path.lines(), 3).is_some_and(|why| why.contains("has not registered")));
}

/// The leader was paused while its follower was killed and restarted, and then finds a fetch from the previous process.
#[test]
fn a_late_fetch_gets_a_response_while_the_leader_does_not_know_of_the_restart() {
    let fetch = Action::Fetch { follower: 1, leader: 0 };
    let mut path = script(&[
        fetch,
        Action::Crash { broker: 1, keep: 0, high_watermark: 0 },
        Action::Restart { broker: 1 },
        Action::Register { broker: 1, leader: None, clean: false },
        Action::Apply { broker: 1, index: 1 },
        fetch,
    ]);
    let mut knows = path.clone();
    let (receive, respond) = (
        Action::Receive { follower: 1, leader: 0, nth: 1 },
        Action::Respond { follower: 1, leader: 0, nth: 1, end: 0 },
    );
    assert!(path.try_take(receive, None) && path.try_take(respond, None));
    assert_eq!(rejected(path.lines()), None);
    // The leader responds only once.
    let mut twice = path.lines().to_vec();
    let Some(answer) = twice.last().cloned() else { panic!("the leader responds") };
    assert!(matches!(answer.event, Event::Respond { .. }));
    push(&mut twice, answer.n, answer.event);
    assert!(rejected(&twice).is_some());
    // The new process must not accept the response.
    let Event::Respond { tp, .. } = twice.last().map(|line| line.event.clone()).expect("it is there") else { return };
    let mut heard = path.lines().to_vec();
    let fetched = |effect| Event::Fetched { tp, leader: 1, request: None, effect, log_end: 0, high_watermark: 0 };
    push(&mut heard, 2, fetched(FetchEffect::Appended));
    assert!(rejected(&heard).is_some());

    // A leader that knows of the registration rejects the fetch at once, so no fetch is left to respond to.
    assert!(knows.try_take(Action::Apply { broker: 0, index: 1 }, None) && knows.try_take(receive, None));
    assert_eq!(rejected(knows.lines()), None);
    let Some(Event::Receive { answer, .. }) = knows.lines().last().map(|line| &line.event) else {
        panic!("it came in")
    };
    assert_eq!(*answer, FetchResult::Error(ErrorCode::NotLeaderOrFollower));
    let mut taken = knows.lines().to_vec();
    let Some(Event::Receive { answer, .. }) = taken.last_mut().map(|line| &mut line.event) else {
        panic!("it came in")
    };
    *answer = FetchResult::Ok;
    assert!(rejected(&taken).is_some());
}

/// A leader that repeats a request after a timeout has two copies in flight, and the second may arrive after everything
/// is decided.
#[test]
fn a_late_copy_of_an_isr_request_is_always_decided() {
    let set = |brokers: &[u8]| -> BrokerSet { brokers.iter().copied().collect() };
    let decide = Action::AlterPartition { broker: 0, leader: None };
    let mut path = script(&[Action::ProposeIsr { broker: 0, isr: set(&[0]) }, decide]);
    let first = path.lines().last().map(|line| line.event.clone()).expect("the request is decided");
    let late = |path: &Path, error| {
        let mut copy = first.clone();
        let Event::AlterPartition { error: is, metadata_offset, .. } = &mut copy else { panic!("a decision") };
        (*is, *metadata_offset) = (error, None);
        let mut lines = path.lines().to_vec();
        push(&mut lines, CONTROLLER, copy);
        rejected(&lines)
    };
    for actions in [
        vec![Action::LearnIsr { broker: 0 }],
        vec![
            Action::Fetch { follower: 1, leader: 0 },
            Action::Receive { follower: 1, leader: 0, nth: 0 },
            Action::ProposeIsr { broker: 0, isr: set(&[0, 1]) },
        ],
        vec![decide, Action::LearnIsr { broker: 0 }],
    ] {
        for action in actions {
            assert!(path.try_take(action, None), "{action:?}");
        }
        assert_eq!(late(&path, ErrorCode::InvalidUpdateVersion), None);
        // The partition epoch shows that the request was already decided.
        assert!(late(&path, ErrorCode::None).is_some() && late(&path, ErrorCode::IneligibleReplica).is_some());
    }
    for action in [Action::Elect { leader: 1, unclean: false }, Action::Elect { leader: 0, unclean: false }] {
        assert!(path.try_take(action, None));
    }
    assert_eq!(late(&path, ErrorCode::FencedLeaderEpoch), None);
    for action in [
        Action::Crash { broker: 0, keep: 0, high_watermark: 0 },
        Action::Restart { broker: 0 },
        Action::Register { broker: 0, leader: Some(1), clean: false },
    ] {
        assert!(path.try_take(action, None));
    }
    assert_eq!(late(&path, ErrorCode::StaleBrokerEpoch), None);
    assert!(late(&path, ErrorCode::FencedLeaderEpoch).is_some());
}

/// Both copies are decided before the leader receives a response. It may receive either one, but not both.
#[test]
fn an_isr_request_decided_twice_has_two_responses_and_its_sender_accepts_one() {
    let decide = Action::AlterPartition { broker: 0, leader: None };
    let path = script(&[Action::ProposeIsr { broker: 0, isr: [0].into_iter().collect() }, decide]);
    let mut first = path.clone();
    assert!(first.try_take(Action::LearnIsr { broker: 0 }, None));
    let Some(accepted) = first.lines().last().cloned() else { panic!("it learns") };
    let mut lines = path.lines().to_vec();
    let mut copy = lines.last().map(|line| line.event.clone()).expect("the request is decided");
    let Event::AlterPartition { tp, error, metadata_offset, .. } = &mut copy else { panic!("a decision") };
    (*error, *metadata_offset) = (ErrorCode::InvalidUpdateVersion, None);
    let tp = *tp;
    push(&mut lines, CONTROLLER, copy);
    let Some(Event::Apply { state, .. }) =
        lines.iter().rfind(|line| line.n == accepted.n && matches!(line.event, Event::Apply { .. })).map(|l| &l.event)
    else {
        panic!("the leader has applied the partition")
    };
    let refused = |error| {
        let (isr, partition_epoch) = (state.isr.clone(), state.partition_epoch);
        Event::LearnIsr { tp, error, isr, partition_epoch }
    };
    for (heard, allowed) in [
        (accepted.event.clone(), true),
        (refused(ErrorCode::InvalidUpdateVersion), true),
        (refused(ErrorCode::IneligibleReplica), false),
    ] {
        let mut lines = lines.clone();
        push(&mut lines, accepted.n, heard.clone());
        assert_eq!(rejected(&lines).is_none(), allowed, "{heard:?}: {:?}", rejected(&lines));
        push(&mut lines, accepted.n, heard);
        assert!(rejected(&lines).is_some(), "it accepts only one");
    }
}
