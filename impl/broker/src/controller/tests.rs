//! Tests of a controller without a listener. Its log is in memory, and so never waits for a disk.

use std::task::{Context, Poll, Waker};

use bellwether_wire::messages::broker_registration_request::Listener;
use bellwether_wire::messages::create_topics_request::CreatableTopic;
use bellwether_wire::messages::{ApiKey, BrokerHeartbeatRequest, BrokerRegistrationRequest, CreateTopicsRequest};
use bellwether_wire::{ResponseError, StrBytes};

use bellwether_core::{Decisions, LogFetch};

use super::*;
use crate::clock::Clock;
use crate::config::Config;
use crate::net::{RequestContext, Response};
use crate::sink::TraceSink;

async fn controller() -> Arc<ControllerNode> {
    let runtime = Runtime::new(Config::default(), Arc::new(TraceSink::off()), Clock::start());
    let store = Arc::new(Store::open(&runtime.config).unwrap());
    let recovered = Recovered::open(&runtime.config, &store, Default::default()).unwrap();
    ControllerNode::start(runtime, store, recovered).await.unwrap()
}

/// Sends a request to the controller. `None` if it is closed.
fn ask<T: Send + 'static>(
    controller: &Arc<ControllerNode>,
    request: impl Fn(&ControllerNode, &mut Decisions<'_>) -> T + Send + 'static,
) -> Option<T> {
    let response = Arc::new(Mutex::new(None));
    let (slot, this) = (response.clone(), controller.clone());
    let active = controller.active.borrow().clone()?;
    active.ask(
        &(),
        Box::new(move |decisions| {
            *slot.lock() = Some(request(&this, decisions));
            None
        }),
    );
    response.lock().take()
}

fn register(controller: &Arc<ControllerNode>) -> i64 {
    let listener = Listener::default().with_name(StrBytes::from_static_str("PLAINTEXT"));
    let request = BrokerRegistrationRequest::default().with_broker_id(1.into()).with_listeners(vec![listener]);
    let response = ask(controller, move |c, decisions| c.register(decisions, &request)).unwrap();
    assert_eq!(response.error_code, 0);
    response.broker_epoch
}

fn create(controller: &Arc<ControllerNode>) -> Option<i16> {
    let topic = CreatableTopic::default().with_name(StrBytes::from_static_str("t").into());
    let topic = topic.with_num_partitions(1).with_replication_factor(1);
    let request = CreateTopicsRequest::default().with_topics(vec![topic]);
    ask(controller, move |c, decisions| c.create_topics(decisions, &request).topics[0].error_code)
}

#[tokio::test]
async fn brokers_are_unfenced_and_get_topics_once_they_have_caught_up() {
    let controller = controller().await;
    let epoch = register(&controller);
    assert_eq!(create(&controller), Some(ResponseError::InvalidReplicationFactor.code()), "no broker is unfenced");
    let beat = |offset| {
        let request = BrokerHeartbeatRequest::default().with_broker_id(1.into()).with_broker_epoch(epoch);
        let request = request.with_current_metadata_offset(offset);
        ask(&controller, move |c, decisions| c.heartbeat(decisions, &request)).unwrap()
    };
    assert!(beat(epoch - 1).is_fenced);
    assert!(!beat(epoch).is_fenced);
    assert_eq!(create(&controller), Some(0));
}

#[tokio::test]
async fn a_fetch_of_the_metadata_log_waits_for_a_decision() {
    let controller = controller().await;
    let log = controller.quorum.look(|quorum| quorum.log().end()).unwrap();
    let fetch = LogFetch { replica: Default::default(), epoch: -1, log, high_watermark: log.offset };
    let Response::Later(mut waiting, _) = controller.fetch(RequestContext::of(ApiKey::Fetch, 18), fetch, 60_000) else {
        panic!("there is nothing new")
    };
    let mut poll = || waiting.as_mut().poll(&mut Context::from_waker(Waker::noop()));
    assert!(poll().is_pending());
    register(&controller);
    assert!(matches!(poll(), Poll::Ready(Some(_))));
}

#[tokio::test]
async fn a_closed_controller_decides_nothing() {
    let controller = controller().await;
    controller.close().await;
    assert_eq!(create(&controller), None);
}
