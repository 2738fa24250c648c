//! One controller of a quorum takes over from another.

use bellwether_trace::ErrorCode;

use super::hosted::Hosted;
use super::*;
use crate::Machine;

#[test]
fn the_next_controller_keeps_the_cluster_and_gives_each_broker_a_whole_session() {
    let mut hosted = Hosted::with_topic();
    hosted.now = 10 * TIMEOUT;
    hosted.fail_over();
    assert_eq!((hosted.records.len(), hosted.replayed.cluster_id()), (0, "founded at 0"));
    for (passed, unfenced) in [(0, true), (TIMEOUT, true), (1, false)] {
        hosted.pass(passed);
        hosted.heartbeat(1, false);
        assert_eq!([1, 2].map(|broker| hosted.replayed.unfenced(broker)), [true, unfenced]);
    }
}

#[test]
fn a_stall_of_the_controller_costs_a_broker_a_quarter_of_its_session() {
    let mut hosted = Hosted::with_topic();
    hosted.now += 10 * TIMEOUT;
    hosted.step(Machine::tick);
    for (passed, unfenced) in [(0, true), (TIMEOUT - TIMEOUT / 4, true), (1, false)] {
        hosted.pass(passed);
        assert_eq!(hosted.replayed.unfenced(2), unfenced);
    }
}

#[test]
fn a_request_repeated_at_the_next_controller_takes_effect_once() {
    let mut hosted = Hosted::with_topic();
    let proposal = hosted.proposal(&[1, 2]);
    for (registrations, expected) in [(1, ErrorCode::None), (0, ErrorCode::InvalidUpdateVersion)] {
        hosted.decide(|c, now| c.register(now, registration(4, 1)));
        assert_eq!(hosted.records.len(), registrations);
        let proposal = proposal.clone();
        hosted.decide(move |c, _| c.alter_partition(proposal.clone()));
        assert!(matches!(hosted.events[..], [Event::AlterPartition { error, .. }] if error == expected));
        hosted.fail_over();
    }
}

#[test]
fn the_next_controller_completes_a_controlled_shutdown() {
    let mut hosted = Hosted::with_topic();
    hosted.heartbeat(1, true);
    hosted.fail_over();
    for other in [2, 3] {
        assert!(hosted.replayed.unfenced(1), "broker {other} has not reported to this controller");
        hosted.heartbeat(other, false);
        hosted.heartbeat(1, true);
    }
    assert!(!hosted.replayed.unfenced(1));
}

/// A deposed controller could refuse each of these requests because its metadata is outdated, and the sender would not
/// retry.
#[test]
fn final_responses_wait_for_a_commit() {
    let mut hosted = Hosted::with_topic();
    assert!(hosted.heartbeat(1, false), "an ordinary heartbeat needs none");
    let newer = Heartbeat { broker: 1, broker_epoch: 99, metadata_offset: 99, want_shut_down: false };
    assert!(!hosted.decide(move |c, now| c.heartbeat(now, newer)));
    for tp in [TP, TopicPartition { partition: 9, ..TP }] {
        let (proposal, epoch) = (AlterPartition { tp, leader_epoch: 9, ..hosted.proposal(&[1]) }, hosted.epoch(2));
        assert!(!hosted.decide(move |c, _| c.alter_partition(proposal.clone())));
        assert!(!hosted.decide(move |c, _| c.log_failed(2, epoch, tp)));
    }
}
