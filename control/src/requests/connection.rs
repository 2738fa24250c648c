//! The way of a request through the faults: what happens before the broker gets it, and what happens to the reply.

use std::sync::Arc;
use std::time::Duration;

use bellwether_broker::tap::{ConnectionTap, Forward, Next, Onlooker, Reply, Step, Tapped, TopicName};
use bellwether_trace::NodeId;
use bellwether_wire::tree::{Part, RequestTree, ResponseTree};
use bellwether_wire::{ApiKey, Request};
use bytes::Bytes;
use futures_util::FutureExt as _;
use parking_lot::Mutex;
use tokio::time::Instant;

use super::armed::{Armed, Claim};
use super::failure::Failures;
use super::record::{Arrival, Record};
use super::repeat::{FirstWrites, Repeat};
use super::{Action, CONTROL_CLIENT, Outcome, Requests, SWEEP_FAULT, ScheduledFault, When};
use crate::summary::ConnectionGuard;

/// What a node or the proxy calls for each request of a connection.
pub(super) struct ConnectionHook(Arc<Connection>);

/// A client's connection to a node.
struct Connection {
    requests: Arc<Requests>,
    node: NodeId,
    throttled: Mutex<Throttled>,
    first_writes: Mutex<FirstWrites>,
    open: ConnectionGuard,
}

#[derive(Default)]
struct Throttled {
    /// The faults that mute the connection, and until when.
    muted: Vec<(Arc<Armed>, Instant)>,
    /// Whether a throttle emptied the last fetch response. The client has waited since, so the next fetch is not
    /// throttled.
    fetch: bool,
}

/// A request in flight, with the faults that apply to it.
struct InFlight {
    connection: Arc<Connection>,
    request: RequestTree,
    parts: Vec<Part>,
    record: Record,
    delays: Vec<(Claim, Duration)>,
    throttles: Vec<(Claim, Duration)>,
    failures: Failures,
    /// A drop or a hang.
    ending: Option<Claim>,
    forwarded: bool,
    /// The fault of a sweep.
    scheduled: Option<Box<dyn ScheduledFault>>,
}

/// A write in flight that repeats an earlier one, and that no fault applies to.
struct RepeatInFlight {
    connection: Arc<Connection>,
    repeat: Repeat,
    frame: Bytes,
    /// Set once the write is recorded.
    has_ended: bool,
}

impl ConnectionHook {
    pub(super) fn new(requests: Arc<Requests>, node: NodeId, port: u16) -> ConnectionHook {
        let (throttled, first_writes) = Default::default();
        let open = ConnectionGuard::of_port(port);
        ConnectionHook(Arc::new(Connection { requests, node, throttled, first_writes, open }))
    }
}

impl ConnectionTap for ConnectionHook {
    fn let_pass(&mut self, request: &Request, frame: &Bytes) -> Option<Onlooker> {
        let Connection { requests, node, throttled, first_writes, open } = &*self.0;
        let (first, records) = first_writes.lock().repeated_by(request)?;
        let is_held = open.0.is_abandoned() || !throttled.lock().muted.is_empty();
        if is_held
            || !requests.cannot_interfere(*node, request.api_key, request.client_id.as_deref().unwrap_or_default())
        {
            return None;
        }
        let repeat = Repeat::begin(requests, first, records);
        let mut in_flight =
            RepeatInFlight { connection: self.0.clone(), repeat, frame: frame.clone(), has_ended: false };
        Some(Box::new(move |reply| in_flight.end(reply)))
    }

    fn request<'a>(&'a mut self, frame: Bytes, topic_name: TopicName<'a>) -> Step<'a, Tapped> {
        Box::pin(async move {
            let Connection { requests, node, throttled, open, .. } = &*self.0;
            if open.0.is_abandoned() {
                return Tapped { forward: Forward::Nothing, next: Next::Never, ..untouched(None) };
            }
            let muted = std::mem::take(&mut throttled.lock().muted);
            for (armed, until) in muted {
                armed.hold(until).await;
            }
            match RequestTree::read(&frame) {
                Ok(request) if request.client_id == CONTROL_CLIENT => {
                    untouched(requests.startup_topics.lock().respond(*node, request.exchange, frame))
                }
                Ok(request) => {
                    requests.clients_released().await;
                    let arrival = Arrival::now(&requests.journal.lock());
                    InFlight::new(self.0.clone(), request, topic_name, arrival).before().await
                }
                Err(error) => {
                    tracing::warn!(%error, "faults cannot apply to a request");
                    untouched(None)
                }
            }
        })
    }
}

impl RepeatInFlight {
    fn end(&mut self, reply: &Reply) {
        self.has_ended = true;
        if self.repeat.record_if_accepted(&self.connection.requests, reply) {
            return;
        }
        // The report needs the details of a write that has failed, so it takes the way of all other requests.
        let Ok(request) = RequestTree::read(&self.frame) else { return };
        let topic_name = |_| Some(self.repeat.topic().to_owned());
        let mut in_flight = InFlight::new(self.connection.clone(), request, &topic_name, self.repeat.arrival);
        (in_flight.forwarded, in_flight.record.summary.is_in_doubt) = (true, true);
        // This only records the write. Without a fault, `after` neither waits nor changes the reply.
        in_flight.after(reply.clone(), Next::AsUsual).now_or_never();
    }
}

impl Drop for RepeatInFlight {
    fn drop(&mut self) {
        if !self.has_ended {
            self.end(&Reply::Close);
        }
    }
}

/// Lets a request bypass all faults. The client gets `response` if there is one, and otherwise the broker's.
fn untouched(response: Option<Bytes>) -> Tapped {
    let forward = if response.is_some() { Forward::Nothing } else { Forward::Unchanged };
    let finish =
        |reply| -> Step<'static, Reply> { Box::pin(async { response.map_or(reply, |own| Reply::Frame(vec![own])) }) };
    Tapped { forward, finish: Box::new(finish), next: Next::AsUsual }
}

impl InFlight {
    fn new(connection: Arc<Connection>, request: RequestTree, topic_name: TopicName<'_>, arrival: Arrival) -> InFlight {
        let Connection { requests, node, open, .. } = &*connection;
        let parts = requests.topics.lock().parts(*node, &request, topic_name);
        let record = Record::new(requests.clone(), *node, &request, &parts, open.0.clone(), arrival);
        let (delays, throttles, failures) = Default::default();
        InFlight {
            connection,
            request,
            parts,
            record,
            delays,
            throttles,
            failures,
            ending: None,
            forwarded: false,
            scheduled: None,
        }
    }

    /// Asks the schedule of a running sweep whether a fault is due at this request.
    async fn consult_schedule(&mut self) {
        let Some(schedule) = self.connection.requests.schedule.lock().clone() else { return };
        self.scheduled = schedule.intercept(self.connection.node, &self.record.summary).await;
        self.record.entry.swept = self.scheduled.as_ref().map(|fault| fault.name());
    }

    /// Offers the request to the fault of a sweep, and then to the listed faults, oldest first.
    fn offer(&mut self) {
        let InFlight { connection, request, parts, record, delays, throttles, failures, ending, scheduled, .. } = self;
        let (Connection { requests, node, throttled, .. }, exchange) = (&**connection, request.exchange);
        let has_waited = exchange.api == ApiKey::Fetch && std::mem::take(&mut throttled.lock().fetch);
        let swept = scheduled
            .as_ref()
            .and_then(|fault| fault.on_request())
            .map(|fault| Arc::new(Armed::new(SWEEP_FAULT, fault)));
        let faults = requests.faults.lock().clone();
        for armed in swept.iter().chain(&faults) {
            let selector = &armed.fault.selector;
            if !selector.matches_sender(*node, exchange.api, &request.client_id)
                || !parts.iter().any(|part| selector.matches(part))
            {
                continue;
            }
            match armed.fault.action {
                Action::Count if armed.claim().is_some_and(|mut claim| claim.apply()) => {
                    record.entry.fault = Some(armed.id)
                }
                Action::Delay(time, _) => delays.extend(armed.claim().map(|claim| (claim, time))),
                Action::Throttle(time) if !has_waited => throttles.extend(armed.claim().map(|claim| (claim, time))),
                Action::Error(code, _) if ending.is_none() => failures.offer(armed, code, request, parts),
                Action::Drop(_) | Action::Hang(_) if ending.is_none() && failures.is_empty() => *ending = armed.claim(),
                _ => {}
            }
        }
    }

    async fn before(mut self) -> Tapped {
        self.record.begin(&self.request);
        let schedule = self.connection.requests.schedule.lock().clone();
        if let Some(schedule) = schedule {
            schedule.arrived(&self.record.summary).await;
        }
        if self.request.exchange.api != ApiKey::Fetch {
            self.consult_schedule().await;
        }
        self.offer();
        self.delay(When::Before).await;
        let forward = if self.ends(When::Before) {
            Forward::Nothing
        } else {
            self.record.entry.fault = self.failures.record_applied(When::Before).or(self.record.entry.fault);
            self.failures.withhold(&mut self.request, &self.parts)
        };
        self.forwarded = forward != Forward::Nothing;
        self.record.summary.is_in_doubt = self.forwarded;
        let next = if self.ending.is_some() || (!self.failures.is_empty() && !self.request.expects_response()) {
            Next::Never
        } else if self.delays.is_empty() && self.throttles.is_empty() {
            Next::AsUsual
        } else {
            Next::AfterReply
        };
        Tapped { forward, finish: Box::new(move |reply| Box::pin(self.after(reply, next))), next }
    }

    async fn after(mut self, mut reply: Reply, next: Next) -> Reply {
        let exchange = self.request.exchange;
        let mut response = match &reply {
            Reply::Close => return reply,
            Reply::Nothing => self.request.expects_response().then(|| ResponseTree::blank(exchange)),
            Reply::Frame(frame) => match ResponseTree::read(exchange, frame) {
                Ok(response) => Some(response),
                Err(error) => {
                    tracing::warn!(%error, "closing a connection, because a response cannot be read");
                    return Reply::Close;
                }
            },
        };
        if self.forwarded {
            self.record.handled(&self.request, &self.parts, response.as_ref());
            if let Some(response) = &response {
                self.connection.requests.topics.lock().learn(self.connection.node, &self.request, &response.body);
            }
        }
        // A sweep counts a fetch only if it returns records, so a fetch is offered here and not on arrival.
        if self.record.summary.fetched().next().is_some() {
            self.consult_schedule().await;
            if self.scheduled.as_ref().is_some_and(|fault| fault.loses_response()) {
                return self.end().await;
            }
        }
        if let Some(scheduled) = &self.scheduled {
            scheduled.after_effect().await;
        }
        if !self.ends(When::Before) {
            self.delay(When::After).await;
        }
        let throttled = next != Next::Never && self.throttle();
        response.iter().for_each(|response| self.failures.forget_misses(exchange, &self.parts, response));
        let failed = self.failures.record_applied(When::After).or(self.failures.record_applied(When::Before));
        self.record.entry.fault = failed.or(self.record.entry.fault);
        if next == Next::Never {
            return self.end().await;
        }
        if throttled || failed.is_some() {
            response = response.map(|response| self.changed(response));
            reply = response.as_ref().map_or(Reply::Nothing, |response| Reply::Frame(response.write()));
        }
        self.record.entry.outcome = if response.is_some() { Outcome::Answered } else { Outcome::OneWay };
        if let Some(response) = &response {
            self.record.responded(&self.request, &self.parts, response);
        }
        self.connection.first_writes.lock().keep(&self.record);
        reply
    }

    async fn delay(&mut self, when: When) {
        for (claim, time) in &mut self.delays {
            if claim.armed.fault.action.when() == when && claim.apply() {
                self.record.entry.fault = Some(claim.armed.id);
                claim.armed.hold(Instant::now() + *time).await;
            }
        }
    }

    /// Applies a drop or a hang that is due at this stage, and returns whether there was one.
    fn ends(&mut self, when: When) -> bool {
        let is_due = |claim: &Claim| claim.armed.fault.action.when() == when;
        self.ending.take_if(|claim| is_due(claim) && !claim.apply());
        let applied = self.ending.as_ref().filter(|claim| is_due(claim)).map(|claim| claim.armed.id);
        self.record.entry.fault = applied.or(self.record.entry.fault);
        applied.is_some()
    }

    /// Ends the connection: for a drop, after a hang, or to report an error under acks=0, as Kafka does.
    async fn end(mut self) -> Reply {
        self.ends(When::After);
        if self.connection.open.0.is_abandoned() {
            return Reply::Nothing;
        }
        if !self.scheduled.as_ref().is_some_and(|fault| fault.kills()) {
            self.record.summary.connection_state.cut_by_fault();
        }
        if let Some(claim) = self.ending.take_if(|claim| matches!(claim.armed.fault.action, Action::Hang(_))) {
            self.record.entry.outcome = Outcome::Hung;
            drop(self);
            claim.armed.until_ended().await;
        }
        Reply::Close
    }

    /// Applies the throttles by muting the connection. Returns whether there were any.
    fn throttle(&mut self) -> bool {
        self.throttles.retain_mut(|(claim, _)| claim.apply());
        for (claim, time) in &self.throttles {
            self.record.entry.fault = Some(claim.armed.id);
            let mut throttled = self.connection.throttled.lock();
            throttled.muted.push((claim.armed.clone(), Instant::now() + *time));
            throttled.fetch |= self.request.exchange.api == ApiKey::Fetch;
        }
        !self.throttles.is_empty()
    }

    /// The response with its errors and its throttle time.
    fn changed(&self, response: ResponseTree) -> ResponseTree {
        let mut response = self.failures.apply(&self.request, &self.parts, response);
        if let Some(ms) = self.throttles.iter().map(|(_, time)| time.as_millis() as i64).max() {
            let body = &mut response.body;
            body.set_int("throttle_time_ms", ms.max(body.int("throttle_time_ms").unwrap_or(0)));
            // A throttled fetch returns nothing, and opens no session (`FetchContext.getThrottledResponse`).
            if self.request.exchange.api == ApiKey::Fetch && self.failures.is_empty() {
                body.retain("responses", |_| false);
                if self.request.body.int("session_epoch") == Some(0) {
                    body.set_int("session_id", 0);
                }
            }
        }
        response
    }
}
