//! The broker's registration with the controller. The core's state machine decides; this module sends its requests and
//! runs its timers.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicI64, Ordering};
use std::time::Duration;

use bellwether_core::{
    ClientAdmission, Endpoint, Endpoints, Lifecycle, LifecycleInput, LifecycleOutput, LifecycleState,
};
use bellwether_env::{random, task, time};
use bellwether_wire::messages::broker_registration_request::Listener;
use bellwether_wire::messages::{BrokerHeartbeatRequest, BrokerRegistrationRequest};
use bellwether_wire::{RequestKind, ResponseError, ResponseKind, StrBytes, Uuid};
use tokio::sync::{mpsc, watch};

use super::Metadata;
use super::initial_topics::create_initial_topics;

/// The state of the broker's registration.
pub(crate) struct Registration {
    /// The advertised endpoints, by listener.
    pub(crate) endpoints: Endpoints,
    /// The listener for traffic between brokers (inter.broker.listener.name).
    pub(crate) inter_broker: Arc<str>,
    /// The broker epoch of the previous run, if that ended cleanly, else -1.
    pub(crate) previous_epoch: i64,
    epoch: AtomicI64,
    /// From the first registration on: partitions follow the metadata, and other nodes are served.
    serving: watch::Sender<bool>,
    /// The state machine's decision about clients.
    pub(crate) clients: watch::Sender<ClientAdmission>,
    /// The controller considers this broker running.
    pub(crate) running: watch::Sender<bool>,
    /// The broker has asked for a controlled shutdown.
    leaving: AtomicBool,
    /// The controller has completed the controlled shutdown, so the broker may stop.
    pub(crate) stopped: watch::Sender<bool>,
    signals: mpsc::UnboundedSender<LifecycleInput>,
}

/// Input for the state machine, received by its task.
pub(crate) type Signals = mpsc::UnboundedReceiver<LifecycleInput>;

impl Registration {
    pub(crate) fn new(endpoints: Endpoints, inter_broker: Arc<str>, previous_epoch: i64) -> (Registration, Signals) {
        let (signals, queue) = mpsc::unbounded_channel();
        let registration = Registration {
            endpoints,
            inter_broker,
            previous_epoch,
            epoch: AtomicI64::new(-1),
            serving: watch::Sender::new(false),
            clients: watch::Sender::new(ClientAdmission::Waiting),
            running: watch::Sender::new(false),
            leaving: AtomicBool::new(false),
            stopped: watch::Sender::new(false),
            signals,
        };
        (registration, queue)
    }

    /// The broker epoch, -1 before the first registration.
    pub(crate) fn epoch(&self) -> i64 {
        self.epoch.load(Ordering::Acquire)
    }

    pub(crate) fn is_serving(&self) -> bool {
        *self.serving.borrow()
    }

    /// Waits until the broker may serve requests. Before the first registration the image is empty, so responses would
    /// report existing topics as unknown.
    pub(crate) async fn serving(&self) {
        // Cannot fail: the sender lives as long as `self`.
        let _ = self.serving.subscribe().wait_for(|serving| *serving).await;
    }

    /// Waits until a client's request can be served.
    pub(crate) async fn serving_clients(&self) {
        if *self.clients.borrow() != ClientAdmission::Served {
            let _ = self.clients.subscribe().wait_for(|now| *now == ClientAdmission::Served).await;
        }
    }

    /// Asks for a controlled shutdown.
    pub(crate) fn leave(&self) {
        self.leaving.store(true, Ordering::Release);
        self.signal(LifecycleInput::Shutdown);
    }

    pub(crate) fn is_leaving(&self) -> bool {
        self.leaving.load(Ordering::Acquire)
    }

    pub(crate) fn signal(&self, signal: LifecycleInput) {
        // Sending fails only when the broker stops, which is harmless.
        let _ = self.signals.send(signal);
    }
}

/// Runs until the broker stops.
pub(super) async fn run(metadata: Arc<Metadata>, mut signals: Signals) {
    let (runtime, registration) = (&metadata.runtime, &metadata.registration);
    let incarnation = random::uuid();
    let mut machine = Lifecycle::new(runtime.config.rules, runtime.config.heartbeat_ms);
    let mut input = LifecycleInput::Tick;
    loop {
        for output in machine.step(runtime.clock.now(), input) {
            match output {
                LifecycleOutput::SendRegister => {
                    registration.serving.send_replace(false);
                    runtime.spawn(register(metadata.clone(), incarnation));
                }
                LifecycleOutput::SendHeartbeat { broker_epoch, metadata_offset, want_shut_down } => {
                    let body = BrokerHeartbeatRequest::default()
                        .with_broker_id(runtime.node().into())
                        .with_broker_epoch(broker_epoch)
                        .with_current_metadata_offset(metadata_offset)
                        .with_want_shut_down(want_shut_down);
                    runtime.spawn(heartbeat(metadata.clone(), body));
                }
                LifecycleOutput::StartServing { broker_epoch } => {
                    registration.epoch.store(broker_epoch, Ordering::Release);
                    registration.serving.send_replace(true);
                    // Before the heartbeats that unfence the broker, so that its partitions exist by then.
                    let apply = || metadata.replicas.apply(&metadata.image, None);
                    // `block_in_place` starts a thread, which a cluster without topics does not need.
                    let has_topics = metadata.image.read().topics().next().is_some();
                    if has_topics { task::block_in_place(apply) } else { apply() }
                }
                LifecycleOutput::CreateInitialTopics => {
                    let own = metadata.clone();
                    runtime.spawn(async move {
                        create_initial_topics(&own).await;
                        own.registration.signal(LifecycleInput::InitialTopicsCreated);
                    });
                }
                LifecycleOutput::Stop => {
                    registration.stopped.send_replace(true);
                }
            }
        }
        let running = machine.state() == LifecycleState::Running;
        registration.running.send_if_modified(|was| std::mem::replace(was, running) != running);
        let clients = machine.clients();
        registration.clients.send_if_modified(|was| std::mem::replace(was, clients) != clients);
        let wake = machine.next_tick().map(|at| runtime.clock.instant(at));
        input = tokio::select! {
            biased;
            signal = signals.recv() => match signal {
                Some(signal) => signal,
                None => return,
            },
            () = async {
                match wake {
                    Some(at) => time::sleep_until(at).await,
                    None => std::future::pending().await,
                }
            } => LifecycleInput::Tick,
        };
    }
}

async fn register(metadata: Arc<Metadata>, incarnation: Uuid) {
    let listener = |(name, endpoint): (&String, &Endpoint)| {
        let mut listener = Listener::default();
        listener.name = StrBytes::from(name.clone());
        (listener.host, listener.port) = (StrBytes::from(endpoint.host.clone()), endpoint.port);
        listener.security_protocol = endpoint.security_protocol;
        listener
    };
    let mut body = BrokerRegistrationRequest::default();
    body.broker_id = metadata.runtime.node().into();
    body.cluster_id = StrBytes::from(metadata.store.cluster().unwrap_or_default());
    body.incarnation_id = incarnation;
    body.listeners = metadata.registration.endpoints.iter().map(listener).collect();
    body.rack = metadata.runtime.config.rack.clone().map(StrBytes::from);
    body.previous_broker_epoch = metadata.registration.previous_epoch;
    let signal = match timely(&metadata, 3, body).await {
        Some(ResponseKind::BrokerRegistration(response)) if response.error_code == 0 => {
            LifecycleInput::Registered { broker_epoch: response.broker_epoch }
        }
        Some(ResponseKind::BrokerRegistration(response)) => {
            let error = ResponseError::try_from_code(response.error_code);
            tracing::warn!(node = metadata.runtime.node(), ?error, "the controller rejected the registration");
            LifecycleInput::RegisterFailed(error)
        }
        _ => LifecycleInput::RegisterFailed(None),
    };
    metadata.registration.signal(signal);
}

async fn heartbeat(metadata: Arc<Metadata>, body: BrokerHeartbeatRequest) {
    let signal = match timely(&metadata, 0, body).await {
        Some(ResponseKind::BrokerHeartbeat(response)) => match ResponseError::try_from_code(response.error_code) {
            None => LifecycleInput::HeartbeatAnswered {
                is_fenced: response.is_fenced,
                should_shut_down: response.should_shut_down,
            },
            error => LifecycleInput::HeartbeatFailed(error),
        },
        _ => LifecycleInput::HeartbeatFailed(None),
    };
    metadata.registration.signal(signal);
}

/// Sends a request with the session timeout: a controller that takes longer counts as gone.
async fn timely(metadata: &Metadata, version: i16, body: impl Into<RequestKind>) -> Option<ResponseKind> {
    let session = Duration::from_millis(metadata.runtime.config.session_timeout_ms);
    let response = metadata.controller.call_within(session, version, body).await;
    response
        .inspect_err(|error| tracing::debug!(node = metadata.runtime.node(), %error, "no response from the controller"))
        .ok()
}
