//! The broker's lifecycle, alone and with a controller.

use proptest::prelude::*;

use super::{LifecycleInput as In, LifecycleOutput as Out, *};
use crate::{Controller, ControllerConfig, Endpoints, Heartbeat, Registration};

const INTERVAL: u64 = 2000;

fn started() -> Lifecycle {
    let mut lifecycle = Lifecycle::new(Rules::all(), INTERVAL);
    assert_eq!(lifecycle.step(0, In::Tick), vec![Out::SendRegister]);
    lifecycle
}

fn heartbeat(broker_epoch: i64, metadata_offset: i64) -> Out {
    Out::SendHeartbeat { broker_epoch, metadata_offset, want_shut_down: false }
}

fn answered(is_fenced: bool) -> In {
    In::HeartbeatAnswered { is_fenced, should_shut_down: false }
}

/// Registered with epoch 7, caught up and unfenced; the next heartbeat is due at 1000 + INTERVAL.
fn running() -> Lifecycle {
    let mut lifecycle = started();
    assert_eq!(lifecycle.step(1000, In::Registered { broker_epoch: 7 }), vec![heartbeat(7, -1)]);
    assert_eq!(lifecycle.step(1000, In::MetadataOffset(7)), vec![Out::StartServing { broker_epoch: 7 }]);
    assert_eq!(lifecycle.step(1000, answered(true)), vec![heartbeat(7, 7)]);
    assert_eq!(lifecycle.step(1000, answered(false)), vec![]);
    assert_eq!(lifecycle.state(), LifecycleState::Running);
    lifecycle
}

#[test]
fn registrations_are_retried_with_backoff() {
    let mut lifecycle = started();
    let mut now = 0;
    let mut waits = Vec::new();
    for _ in 0..8 {
        assert_eq!(lifecycle.next_tick(), None, "one request at a time");
        assert_eq!(lifecycle.step(now, In::RegisterFailed(None)), vec![]);
        let next = lifecycle.next_tick().unwrap();
        assert_eq!(lifecycle.step(next - 1, In::Tick), vec![]);
        assert_eq!(lifecycle.step(next, In::Tick), vec![Out::SendRegister]);
        waits.push(next - now);
        now = next;
    }
    assert_eq!(waits, vec![50, 100, 200, 400, 800, 1600, 2000, 2000]);
}

#[test]
fn a_broker_does_not_serve_before_it_applies_its_registration() {
    let mut lifecycle = started();
    assert_eq!(lifecycle.step(0, In::MetadataOffset(5)), vec![]);
    assert_eq!(lifecycle.step(0, In::Registered { broker_epoch: 7 }), vec![heartbeat(7, 5)]);
    assert_eq!(lifecycle.step(0, In::MetadataOffset(6)), vec![]);
    assert_eq!((lifecycle.serving(), lifecycle.state()), (false, LifecycleState::CatchingUp));
    assert_eq!(lifecycle.step(0, In::MetadataOffset(9)), vec![Out::StartServing { broker_epoch: 7 }]);
    assert_eq!((lifecycle.serving(), lifecycle.state()), (true, LifecycleState::Fenced));
    assert_eq!(lifecycle.step(0, In::MetadataOffset(10)), vec![], "it already serves");
}

#[cfg(any(debug_assertions, feature = "mutants"))]
#[test]
fn without_registration_catch_up_a_broker_serves_older_metadata() {
    let mut lifecycle = Lifecycle::new(Rules::without(Rule::RegistrationCatchUp), INTERVAL);
    assert_eq!(lifecycle.step(0, In::Tick), vec![Out::SendRegister]);
    assert_eq!(lifecycle.step(0, In::MetadataOffset(5)), vec![]);
    let serving = Out::StartServing { broker_epoch: 7 };
    assert_eq!(lifecycle.step(0, In::Registered { broker_epoch: 7 }), vec![serving, heartbeat(7, 5)]);
}

#[test]
fn heartbeats_are_sent_at_their_interval() {
    let mut lifecycle = running();
    assert_eq!(lifecycle.next_tick(), Some(1000 + INTERVAL));
    assert_eq!(lifecycle.step(999 + INTERVAL, In::Tick), vec![]);
    assert_eq!(lifecycle.step(1000 + INTERVAL, In::Tick), vec![heartbeat(7, 7)]);
    assert_eq!(lifecycle.step(9000, In::Tick), vec![], "the last one is still unanswered");
}

#[test]
fn a_broker_can_be_fenced_and_unfenced() {
    let mut lifecycle = running();
    lifecycle.step(5000, In::Tick);
    assert_eq!(lifecycle.step(5000, answered(true)), vec![]);
    assert_eq!((lifecycle.state(), lifecycle.next_tick()), (LifecycleState::Fenced, Some(5000 + INTERVAL)));
    lifecycle.step(9000, In::Tick);
    lifecycle.step(9000, answered(false));
    assert_eq!(lifecycle.state(), LifecycleState::Running);
}

#[test]
fn failed_heartbeats_are_retried() {
    let mut lifecycle = running();
    lifecycle.step(5000, In::Tick);
    assert_eq!(lifecycle.step(5000, In::HeartbeatFailed(None)), vec![]);
    assert_eq!((lifecycle.state(), lifecycle.next_tick()), (LifecycleState::Running, Some(5050)));
    assert_eq!(lifecycle.step(5050, In::Tick), vec![heartbeat(7, 7)]);
}

#[test]
fn a_stale_broker_epoch_causes_a_new_registration() {
    let mut lifecycle = running();
    lifecycle.step(5000, In::Tick);
    assert_eq!(lifecycle.step(5000, In::HeartbeatFailed(Some(ResponseError::StaleBrokerEpoch))), vec![]);
    assert_eq!((lifecycle.serving(), lifecycle.broker_epoch()), (false, None));
    assert_eq!(lifecycle.step(5050, In::Tick), vec![Out::SendRegister]);
    assert_eq!(lifecycle.step(5050, In::Registered { broker_epoch: 12 }), vec![heartbeat(12, 7)]);
    assert_eq!(lifecycle.step(5050, In::MetadataOffset(12)), vec![Out::StartServing { broker_epoch: 12 }]);
}

#[test]
fn a_broker_stops_when_the_controller_allows_it() {
    let mut lifecycle = running();
    let bye = Out::SendHeartbeat { broker_epoch: 7, metadata_offset: 7, want_shut_down: true };
    assert_eq!(lifecycle.step(1500, In::Shutdown), vec![bye]);
    assert_eq!(lifecycle.step(1500, answered(false)), vec![], "not yet");
    assert_eq!(lifecycle.step(1500 + INTERVAL, In::Tick), vec![bye]);
    let leave = In::HeartbeatAnswered { is_fenced: true, should_shut_down: true };
    assert_eq!(lifecycle.step(4000, leave), vec![Out::Stop]);
    assert_eq!((lifecycle.state(), lifecycle.next_tick()), (LifecycleState::Stopped, None));
    assert_eq!(lifecycle.step(9000, In::Tick), vec![]);
}

#[test]
fn a_heartbeat_in_flight_does_not_delay_a_shutdown() {
    let mut lifecycle = running();
    lifecycle.step(5000, In::Tick);
    assert_eq!(lifecycle.step(5001, In::Shutdown), vec![]);
    let bye = Out::SendHeartbeat { broker_epoch: 7, metadata_offset: 7, want_shut_down: true };
    assert_eq!(lifecycle.step(5002, answered(false)), vec![bye]);
}

#[test]
fn an_unregistered_broker_stops_immediately() {
    assert_eq!(started().step(10, In::Shutdown), vec![Out::Stop]);
    let mut lifecycle = running();
    lifecycle.step(1500, In::Shutdown);
    let stale = In::HeartbeatFailed(Some(ResponseError::StaleBrokerEpoch));
    assert_eq!(lifecycle.step(1500, stale), vec![Out::Stop]);
}

#[test]
fn broker_and_controller_recover_from_restarts_and_silence() {
    let mut controller = Controller::new(0, Rules::all(), ControllerConfig::default());
    let mut now = 0;
    for incarnation in 1..=3u128 {
        let mut lifecycle = Lifecycle::new(Rules::all(), INTERVAL);
        let mut requests = lifecycle.step(now, In::Tick);
        let mut serving_from = None;
        let end = now + 30_000;
        while now < end {
            now = if requests.is_empty() { lifecycle.next_tick().unwrap() } else { now + 1 };
            let _ = controller.tick(now);
            let input = match requests.pop() {
                Some(Out::SendRegister) => {
                    let registration = Registration {
                        cluster: String::new(),
                        broker: 1,
                        incarnation,
                        listeners: Endpoints::new(),
                        rack: None,
                        previous_broker_epoch: -1,
                    };
                    match controller.register(now, registration).reply {
                        Ok(broker_epoch) => In::Registered { broker_epoch },
                        Err(_) => In::RegisterFailed(None),
                    }
                }
                Some(Out::SendHeartbeat { broker_epoch, metadata_offset, want_shut_down }) => {
                    let heartbeat = Heartbeat { broker: 1, broker_epoch, metadata_offset, want_shut_down };
                    match controller.heartbeat(now, heartbeat).reply {
                        Ok(r) => In::HeartbeatAnswered { is_fenced: r.is_fenced, should_shut_down: r.should_shut_down },
                        Err(e) => In::HeartbeatFailed(Some(e)),
                    }
                }
                Some(Out::StartServing { broker_epoch }) => {
                    serving_from = Some(broker_epoch);
                    continue;
                }
                Some(other @ (Out::Stop | Out::CreateInitialTopics)) => panic!("{other:?} without a cause"),
                None => In::Tick,
            };
            requests.extend(lifecycle.step(now, input));
            requests.extend(lifecycle.step(now, In::MetadataOffset(controller.image().offset())));
        }
        assert_eq!(lifecycle.state(), LifecycleState::Running, "incarnation {incarnation}");
        assert!(controller.image().unfenced(1));
        let epoch = controller.image().broker(1).map(|b| b.broker_epoch);
        assert_eq!((serving_from, lifecycle.broker_epoch()), (epoch, epoch));
    }
}

const DUPLICATE: In = In::RegisterFailed(Some(ResponseError::DuplicateBrokerRegistration));

#[test]
fn clients_are_refused_only_while_an_earlier_session_lasts() {
    let mut lifecycle = started();
    lifecycle.step(0, In::RegisterFailed(None));
    assert_eq!(lifecycle.clients(), ClientAdmission::Waiting, "an unreachable controller says nothing of a session");
    lifecycle.step(100, In::Tick);
    lifecycle.step(100, DUPLICATE);
    assert_eq!(lifecycle.clients(), ClientAdmission::Refused);
    lifecycle.step(9000, In::Tick);
    lifecycle.step(9000, In::Registered { broker_epoch: 7 });
    assert_eq!(lifecycle.clients(), ClientAdmission::Waiting);
}

#[test]
fn clients_are_served_once_this_process_is_unfenced_and_the_initial_topics_exist() {
    let mut lifecycle = started();
    assert_eq!(lifecycle.step(0, In::UnfencedSeen(3)), vec![], "an earlier process");
    lifecycle.step(0, In::Registered { broker_epoch: 7 });
    assert_eq!(lifecycle.step(0, In::UnfencedSeen(6)), vec![], "still an earlier process");
    assert_eq!(lifecycle.step(0, In::UnfencedSeen(8)), vec![Out::CreateInitialTopics]);
    assert_eq!(lifecycle.step(0, In::UnfencedSeen(9)), vec![]);
    assert_eq!(lifecycle.clients(), ClientAdmission::WaitingForTopics);
    lifecycle.step(0, In::InitialTopicsCreated);
    assert_eq!(lifecycle.clients(), ClientAdmission::Served);
}

#[test]
fn a_later_process_with_the_same_id_closes_no_port() {
    let mut lifecycle = running();
    lifecycle.step(3000, In::Tick);
    lifecycle.step(3000, In::HeartbeatFailed(Some(ResponseError::StaleBrokerEpoch)));
    assert_eq!(lifecycle.step(4000, In::Tick), vec![Out::SendRegister]);
    lifecycle.step(4000, DUPLICATE);
    assert_eq!(lifecycle.clients(), ClientAdmission::Waiting);
}

fn input() -> impl Strategy<Value = In> {
    let epoch = 0..20i64;
    prop_oneof![
        4 => Just(In::Tick),
        2 => epoch.clone().prop_map(|broker_epoch| In::Registered { broker_epoch }),
        1 => Just(In::RegisterFailed(None)),
        4 => any::<(bool, bool)>()
            .prop_map(|(is_fenced, should_shut_down)| In::HeartbeatAnswered { is_fenced, should_shut_down }),
        1 => Just(In::HeartbeatFailed(None)),
        1 => Just(In::HeartbeatFailed(Some(ResponseError::StaleBrokerEpoch))),
        3 => epoch.prop_map(In::MetadataOffset),
        1 => Just(In::Shutdown),
    ]
}

proptest! {
    #[test]
    fn one_request_is_in_flight_and_only_metadata_with_the_own_registration_is_served(
        steps in prop::collection::vec((0..3000u64, input()), 1..60)
    ) {
        let mut lifecycle = Lifecycle::new(Rules::all(), INTERVAL);
        let (mut now, mut metadata, mut in_flight, mut stopped) = (0, -1, false, false);
        for (passed, input) in steps {
            now += passed;
            match input {
                In::MetadataOffset(offset) if !stopped => metadata = metadata.max(offset),
                In::Tick | In::MetadataOffset(_) | In::Shutdown => {}
                // Responses come only while a request is in flight.
                _ if !in_flight => continue,
                _ => in_flight = false,
            }
            for output in lifecycle.step(now, input) {
                prop_assert!(!stopped);
                match output {
                    Out::SendRegister => {
                        prop_assert!(!in_flight && lifecycle.broker_epoch().is_none());
                        in_flight = true;
                    }
                    Out::SendHeartbeat { broker_epoch, metadata_offset, .. } => {
                        prop_assert!(!in_flight && metadata_offset == metadata);
                        prop_assert_eq!(lifecycle.broker_epoch(), Some(broker_epoch));
                        in_flight = true;
                    }
                    Out::StartServing { broker_epoch } => prop_assert!(metadata >= broker_epoch),
                    Out::CreateInitialTopics => prop_assert!(false, "nothing has shown the broker as unfenced"),
                    Out::Stop => stopped = true,
                }
            }
            prop_assert!(!lifecycle.serving() || lifecycle.broker_epoch().is_some_and(|e| metadata >= e));
            // It never stalls: without a request in flight there is a next tick, and that sends one.
            prop_assert_eq!(lifecycle.next_tick().is_some(), !in_flight && !stopped);
            if let Some(next) = lifecycle.next_tick() {
                prop_assert_eq!(lifecycle.clone().step(next.max(now), In::Tick).len(), 1);
            }
        }
    }
}

#[test]
fn a_broker_immediately_reports_a_controlled_shutdown_it_has_seen() {
    let mut lifecycle = running();
    assert_eq!(lifecycle.step(1100, In::MetadataOffset(9)), vec![], "other metadata causes no heartbeat");
    assert_eq!(lifecycle.step(1100, In::ShutdownSeen(9)), vec![heartbeat(7, 9)]);
    // While a heartbeat without this offset is in flight: the next one follows immediately.
    assert_eq!(lifecycle.step(1110, In::MetadataOffset(12)), vec![]);
    assert_eq!(lifecycle.step(1110, In::ShutdownSeen(12)), vec![]);
    assert_eq!(lifecycle.step(1120, answered(false)), vec![heartbeat(7, 12)]);
    assert_eq!(lifecycle.step(1130, answered(false)), vec![]);
    assert_eq!(lifecycle.next_tick(), Some(1130 + INTERVAL));
}

#[test]
fn a_broker_that_wants_to_stop_sends_frequent_heartbeats() {
    let mut lifecycle = running();
    let asks = Out::SendHeartbeat { broker_epoch: 7, metadata_offset: 7, want_shut_down: true };
    assert_eq!(lifecycle.step(1100, In::Shutdown), vec![asks]);
    assert_eq!(lifecycle.step(1110, answered(false)), vec![]);
    assert_eq!(lifecycle.next_tick(), Some(1130));
    assert_eq!(lifecycle.step(1130, In::Tick), vec![asks]);
    let leave = In::HeartbeatAnswered { is_fenced: true, should_shut_down: true };
    assert_eq!(lifecycle.step(1140, leave), vec![Out::Stop]);
}
