//! A broker's registration, from startup until the controller unfences it, and its heartbeats from then on
//! (`BrokerLifecycleManager`, KIP-631).
//!
//! This is the broker's side of membership; [`Controller`](crate::Controller) has the other. Each start of a broker's
//! process is a new incarnation. Its **broker epoch** is the offset of its registration in the metadata log, so
//! comparing the broker's metadata offset with its epoch shows whether it has replayed its own registration.
//!
//! # States
//!
//! ```text
//! Registering ──registered──▶ CatchingUp ──own registration applied──▶ Fenced ◀──heartbeat responses──▶ Running
//!      ▲                          │                                      │                                 │
//!      └──────────────────────────┴────────── STALE_BROKER_EPOCH ────────┴─────────────────────────────────┘
//!
//! any registered state ──Shutdown──▶ ShuttingDown ──the controller permits it──▶ Stopped
//! ```
//!
//! # The normal path
//!
//! 1. The broker sends BrokerRegistration, with exponential backoff, until it gets a broker epoch.
//! 2. It sends a heartbeat at every interval. Each heartbeat reports how far it has applied the metadata log.
//! 3. When that offset reaches its broker epoch, it starts to pass metadata to its partitions
//!    ([`LifecycleOutput::StartServing`]), and sends a heartbeat at once. The controller unfences it.
//! 4. To stop, it asks for permission in its heartbeats. The controller first moves its leaderships, and waits until
//!    every active broker has applied that change. A broker that sees such a controlled shutdown in the metadata
//!    reports its offset at once, so that the other broker need not wait for a whole interval.
//!
//! # Clients
//!
//! Kafka opens its port only once the broker is unfenced (KAFKA-14658), because before that a client would get metadata
//! that lacks this broker. Our ports are open from the start, and [`ClientAdmission`] says what clients meet there. They
//! wait until the metadata shows this process as unfenced and the initial topics exist, which usually takes
//! milliseconds. But while the session of an earlier process lasts, they are refused.
//!
//! # What can go wrong
//!
//! - **A restarted broker replays its own past.** The log may say that it leads in epoch 3, but it has since lost
//!   unflushed records. If it led in that epoch again, new records would take the offsets of the lost ones. So
//!   partitions get no metadata from before the registration (`registration.catch-up`).
//! - **Another process has registered with the same id.** The controller refuses the old process's heartbeats with
//!   STALE_BROKER_EPOCH (`heartbeat.broker-epoch`). The broker stops passing metadata to its partitions, and registers
//!   again.
//! - **The controller cannot be reached.** The broker keeps its state and retries. The controller may fence it and
//!   elect other leaders meanwhile. Their followers are then in a new leader epoch, so this broker cannot count their
//!   fetches (`fetch.leader-epoch`).
//!
//! # What the shell does
//!
//! The shell passes in each [`LifecycleInput`] and carries out the outputs in order, so partitions have applied their
//! metadata before the heartbeat that reports it. Only one request is in flight: the next one is not sent until the
//! response to the previous one, or its failure, has been passed in.

use bellwether_trace::Rule;
use bellwether_wire::ResponseError;

use crate::{Millis, Rules};

/// The first delay before a registration is retried. It doubles with each retry, up to the heartbeat interval.
const FIRST_RETRY_MS: u64 = 50;

/// How often a broker that wants to stop sends a heartbeat.
const SHUTDOWN_RETRY_MS: u64 = 20;

/// The broker epoch with which a broker that stops cleanly proves so at its next start, or -1 if it has no proof.
/// `registered` is the epoch of this process and `previous` the proof with which it started, each -1 if there is none.
///
/// A process that has not registered has not written to its logs, so they are as the previous clean stop left them.
/// Without that proof the broker would leave the ELRs, although it may have the only complete log.
pub fn clean_stop_proof(rules: Rules, registered: i64, previous: i64) -> i64 {
    if registered < 0 && rules.on(Rule::RegistrationKeepsProof) { previous } else { registered }
}

/// The proof of a clean stop that a starting broker may use. `marker` is the broker epoch that the stop has left.
/// `has_all_logs` says whether the start has found every log that the broker had, closed and unchanged.
///
/// A broker that lacks a log must leave that partition's ELR, or it could be elected without its records (KIP-966).
pub fn proof_at_start(rules: Rules, marker: Option<i64>, has_all_logs: bool) -> Option<i64> {
    marker.filter(|_| rules.holds(Rule::RegistrationAllLogs, has_all_logs))
}

/// The state of a broker.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum LifecycleState {
    /// It requests a broker epoch from the controller.
    Registering,
    /// It is registered, but has not applied its own registration yet.
    CatchingUp,
    /// It serves, but is fenced.
    Fenced,
    /// It serves, and is unfenced.
    Running,
    /// It wants to stop, and waits for the controller's permission.
    ShuttingDown,
    /// It may stop.
    Stopped,
}

/// What happens to the clients of a broker.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ClientAdmission {
    /// The broker is starting, and their requests wait.
    Waiting,
    /// The session of an earlier process has yet to expire, and its partitions will get other leaders. Some clients look
    /// for those only after a connection has failed, so their connections are refused.
    Refused,
    /// The broker is unfenced, and their requests wait for the initial topics.
    WaitingForTopics,
    /// They are served.
    Served,
}

/// An input of the state machine.
#[derive(Clone, Copy, PartialEq, Debug)]
pub enum LifecycleInput {
    /// Time passes.
    Tick,
    /// The registration was granted.
    Registered {
        /// The broker epoch.
        broker_epoch: i64,
    },
    /// The registration was refused with this error, or the controller could not be reached (none).
    RegisterFailed(Option<ResponseError>),
    /// A heartbeat got its response.
    HeartbeatAnswered {
        /// Whether the broker is fenced.
        is_fenced: bool,
        /// Whether the broker may stop.
        should_shut_down: bool,
    },
    /// A heartbeat was refused with this error, or the controller could not be reached (none).
    HeartbeatFailed(Option<ResponseError>),
    /// The broker's image of the metadata log has reached this offset.
    MetadataOffset(i64),
    /// The metadata up to this offset shows a broker in controlled shutdown. That broker may stop only after this one
    /// has reported the offset.
    ShutdownSeen(i64),
    /// The metadata up to this offset shows this broker's id as unfenced.
    UnfencedSeen(i64),
    /// The work of [`LifecycleOutput::CreateInitialTopics`] is done.
    InitialTopicsCreated,
    /// The broker is asked to stop.
    Shutdown,
}

/// An output of the state machine.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum LifecycleOutput {
    /// Send BrokerRegistration.
    SendRegister,
    /// Send BrokerHeartbeat.
    SendHeartbeat {
        /// The broker epoch.
        broker_epoch: i64,
        /// The offset up to which the metadata log is applied.
        metadata_offset: i64,
        /// Whether to ask for permission to stop.
        want_shut_down: bool,
    },
    /// The applied metadata includes the broker's own registration: from here on, pass metadata to the partitions.
    StartServing {
        /// The broker epoch for fetches.
        broker_epoch: i64,
    },
    /// Create the topics that the configuration lists, if there are any.
    CreateInitialTopics,
    /// The broker may stop.
    Stop,
}

/// The state machine.
#[derive(Clone, Debug)]
pub struct Lifecycle {
    rules: Rules,
    heartbeat_interval_ms: u64,
    state: LifecycleState,
    broker_epoch: Option<i64>,
    metadata_offset: i64,
    serving: bool,
    clients: ClientAdmission,
    /// Whether this process has ever had a broker epoch.
    has_registered: bool,
    in_flight: bool,
    /// The metadata offset of the last heartbeat, and whether it asked to stop.
    last_sent: (i64, bool),
    /// The metadata offset that the controller is waiting for.
    offset_to_report: i64,
    shutting_down: bool,
    next: Millis,
    retry_ms: u64,
}

impl Lifecycle {
    /// A broker that has just started. The interval is broker.heartbeat.interval.ms.
    pub fn new(rules: Rules, heartbeat_interval_ms: u64) -> Lifecycle {
        Lifecycle {
            rules,
            heartbeat_interval_ms,
            state: LifecycleState::Registering,
            broker_epoch: None,
            metadata_offset: -1,
            serving: false,
            clients: ClientAdmission::Waiting,
            has_registered: false,
            in_flight: false,
            last_sent: (-1, false),
            offset_to_report: -1,
            shutting_down: false,
            next: 0,
            retry_ms: FIRST_RETRY_MS,
        }
    }

    /// The broker's state.
    pub fn state(&self) -> LifecycleState {
        self.state
    }

    /// The broker epoch, once registered.
    pub fn broker_epoch(&self) -> Option<i64> {
        self.broker_epoch
    }

    /// Whether partitions get metadata. That starts with the broker's own registration: older metadata may name as
    /// leader a broker that has crashed since.
    pub fn serving(&self) -> bool {
        self.serving
    }

    /// What happens to clients.
    pub fn clients(&self) -> ClientAdmission {
        self.clients
    }

    /// When the next tick is due; none while a request is in flight or after the broker has stopped.
    pub fn next_tick(&self) -> Option<Millis> {
        (!self.in_flight && self.state != LifecycleState::Stopped).then_some(self.next)
    }

    /// Handles one input.
    pub fn step(&mut self, now: Millis, input: LifecycleInput) -> Vec<LifecycleOutput> {
        let mut out = Vec::new();
        if self.state == LifecycleState::Stopped {
            return out;
        }
        match input {
            LifecycleInput::Tick => {}
            LifecycleInput::Registered { broker_epoch } => {
                self.in_flight = false;
                // A late response to an abandoned registration changes nothing.
                if self.broker_epoch.is_none() {
                    self.broker_epoch = Some(broker_epoch);
                    self.state = LifecycleState::CatchingUp;
                    if !self.has_registered {
                        // No earlier session is left.
                        self.clients = ClientAdmission::Waiting;
                    }
                    self.has_registered = true;
                    self.retry_ms = FIRST_RETRY_MS;
                    self.next = now;
                    self.serve_when_caught_up(&mut out);
                }
            }
            LifecycleInput::RegisterFailed(error) => {
                self.in_flight = false;
                // If this process has been registered before, the other process is a later one.
                if error == Some(ResponseError::DuplicateBrokerRegistration) && !self.has_registered {
                    self.clients = ClientAdmission::Refused;
                }
                self.back_off(now);
            }
            LifecycleInput::HeartbeatAnswered { is_fenced, should_shut_down } => {
                self.in_flight = false;
                self.retry_ms = FIRST_RETRY_MS;
                self.next = now.saturating_add(self.heartbeat_interval_ms);
                if self.shutting_down && should_shut_down {
                    return self.stop(out);
                }
                if matches!(self.state, LifecycleState::Fenced | LifecycleState::Running) {
                    self.state = if is_fenced { LifecycleState::Fenced } else { LifecycleState::Running };
                }
                if self.shutting_down {
                    self.next = now.saturating_add(SHUTDOWN_RETRY_MS.min(self.heartbeat_interval_ms));
                }
                let (offset, wanted) = self.last_sent;
                let before_catching_up = self.caught_up() && self.broker_epoch > Some(offset);
                if before_catching_up || offset < self.offset_to_report || (self.shutting_down && !wanted) {
                    // Something that the controller waits for has happened since that heartbeat was sent: the broker
                    // has caught up, has seen a controlled shutdown, or wants to stop. The next heartbeat goes out
                    // immediately.
                    self.next = now;
                }
            }
            LifecycleInput::HeartbeatFailed(error) => {
                self.in_flight = false;
                match error {
                    // The controller does not know this incarnation, so there is no permission to wait for.
                    Some(ResponseError::StaleBrokerEpoch | ResponseError::BrokerIdNotRegistered)
                        if self.shutting_down =>
                    {
                        return self.stop(out);
                    }
                    Some(ResponseError::StaleBrokerEpoch) => self.reregister(),
                    _ => {}
                }
                self.back_off(now);
            }
            LifecycleInput::MetadataOffset(offset) => {
                let before = self.caught_up();
                self.metadata_offset = self.metadata_offset.max(offset);
                if !before && self.caught_up() {
                    // The controller unfences the broker with the next heartbeat: send it immediately.
                    self.next = now;
                }
                self.serve_when_caught_up(&mut out);
            }
            LifecycleInput::ShutdownSeen(offset) => {
                self.offset_to_report = self.offset_to_report.max(offset);
                if self.broker_epoch.is_some() {
                    self.next = now;
                }
            }
            LifecycleInput::UnfencedSeen(offset) => {
                // Before this process's registration, the metadata may show an earlier process as unfenced.
                let is_this_process = self.broker_epoch.is_some_and(|epoch| offset >= epoch);
                if is_this_process && self.clients == ClientAdmission::Waiting {
                    self.clients = ClientAdmission::WaitingForTopics;
                    out.push(LifecycleOutput::CreateInitialTopics);
                }
            }
            LifecycleInput::InitialTopicsCreated => self.clients = ClientAdmission::Served,
            LifecycleInput::Shutdown => {
                self.shutting_down = true;
                self.next = now;
                if self.broker_epoch.is_none() {
                    // The broker has no registration, so it leads nothing that would have to move.
                    return self.stop(out);
                }
                self.state = LifecycleState::ShuttingDown;
            }
        }
        self.send_when_due(now, &mut out);
        out
    }

    fn caught_up(&self) -> bool {
        // The broker epoch is the offset of the registration record.
        self.broker_epoch.is_some_and(|epoch| self.metadata_offset >= epoch)
    }

    fn serve_when_caught_up(&mut self, out: &mut Vec<LifecycleOutput>) {
        let Some(broker_epoch) = self.broker_epoch else { return };
        let has_metadata = self.metadata_offset >= 0;
        if self.serving || !has_metadata || !self.rules.holds(Rule::RegistrationCatchUp, self.caught_up()) {
            return;
        }
        self.serving = true;
        if self.state == LifecycleState::CatchingUp {
            self.state = LifecycleState::Fenced;
        }
        out.push(LifecycleOutput::StartServing { broker_epoch });
    }

    fn stop(&mut self, mut out: Vec<LifecycleOutput>) -> Vec<LifecycleOutput> {
        self.state = LifecycleState::Stopped;
        out.push(LifecycleOutput::Stop);
        out
    }

    fn reregister(&mut self) {
        self.broker_epoch = None;
        self.serving = false;
        self.state = LifecycleState::Registering;
    }

    fn back_off(&mut self, now: Millis) {
        self.next = now.saturating_add(self.retry_ms.min(self.heartbeat_interval_ms));
        self.retry_ms = self.retry_ms.saturating_mul(2).min(self.heartbeat_interval_ms.max(FIRST_RETRY_MS));
    }

    fn send_when_due(&mut self, now: Millis, out: &mut Vec<LifecycleOutput>) {
        if self.in_flight || now < self.next {
            return;
        }
        self.in_flight = true;
        self.last_sent = (self.metadata_offset, self.shutting_down);
        out.push(match self.broker_epoch {
            None => LifecycleOutput::SendRegister,
            Some(broker_epoch) => LifecycleOutput::SendHeartbeat {
                broker_epoch,
                metadata_offset: self.metadata_offset,
                want_shut_down: self.shutting_down,
            },
        });
    }
}

#[cfg(test)]
mod tests;
