//! The controller as a machine on its log ([`Machine`]).
//!
//! A request may make several decisions. They are written one after the other, each as one batch, and the request gets
//! its response once all are committed. If one cannot be written, the later ones are discarded.
//!
//! In a quorum, a decision's trace events are written before its batch, because another controller may commit the batch
//! after this one has died. A controller without a quorum writes the batch first, and then the events.

use std::collections::VecDeque;

use bellwether_wire::ResponseError;
use bytes::Bytes;

use super::{Controller, Decision};
use crate::image::no_op;
use crate::invariants::first_broken;
use crate::{Commits, HostEffect, Machine, MetadataImage, MetadataRecord, Millis, StepContext, Token};

/// How long to wait before timed decisions are tried again, if one cannot be written.
const RETRY_MS: Millis = 100;

/// A request: it reads the metadata, makes decisions, and returns its response. If a decision cannot be written, the
/// request runs a second time, in which every attempt to decide fails. The response of that second run is sent.
pub type ControllerRequest<R> = Box<dyn Fn(&mut Decisions<'_>) -> R + Send>;

/// What a request can do with the controller: read the metadata, and make decisions.
pub struct Decisions<'a> {
    controller: &'a mut Controller,
    now: Millis,
    made: Vec<Decision<()>>,
    /// If set, every attempt to decide fails with this error.
    refused: Option<ResponseError>,
}

impl Decisions<'_> {
    /// The current metadata, including this request's decisions.
    pub fn image(&self) -> &MetadataImage {
        self.controller.image()
    }

    /// Makes a decision.
    pub fn decide<R>(
        &mut self,
        decide: impl FnOnce(&mut Controller, Millis) -> Decision<R>,
    ) -> Result<R, ResponseError> {
        let now = self.now;
        self.decide_all(|controller| {
            let Decision { first_offset, records, events, reply } = decide(controller, now);
            (vec![Decision { first_offset, records, events, reply: () }], reply)
        })
    }

    /// Makes a series of dependent decisions.
    pub fn decide_all<R>(
        &mut self,
        decide: impl FnOnce(&mut Controller) -> (Vec<Decision<()>>, R),
    ) -> Result<R, ResponseError> {
        if let Some(error) = self.refused {
            return Err(error);
        }
        let (decisions, reply) = decide(self.controller);
        self.made.extend(decisions);
        Ok(reply)
    }
}

/// The request of the current step.
struct CurrentRequest<R> {
    token: Token,
    request: ControllerRequest<R>,
    response: R,
}

/// A controller on its log. Requests get `None` if it is unknown whether their decisions are committed.
pub struct ControllerMachine<R> {
    controller: Controller,
    /// The id for a cluster that has none.
    cluster_id: String,
    /// The values in `bootstrap.checkpoint`, for a new cluster.
    bootstrap: Vec<Bytes>,
    /// The state according to the log, to return to when a decision cannot be written.
    written: MetadataImage,
    /// The step's decisions that are not in the log yet.
    unwritten: VecDeque<Decision<()>>,
    current: Option<CurrentRequest<R>>,
    commits: Commits<Decision<()>, Option<(Token, R)>>,
    /// Timed work does not run earlier than this.
    rests_until: Millis,
    /// When the last request or tick began, in a quorum.
    awake: Option<Millis>,
}

type Effects<R> = Vec<HostEffect<Option<R>>>;

impl<R> ControllerMachine<R> {
    /// A controller that has not read its log of JSON records yet. It gives this id to a new cluster.
    pub fn new(controller: Controller, cluster_id: String) -> ControllerMachine<R> {
        let written = controller.image().clone();
        let (unwritten, commits) = (VecDeque::new(), Commits::default());
        ControllerMachine {
            controller,
            cluster_id,
            bootstrap: Vec::new(),
            written,
            unwritten,
            current: None,
            commits,
            rests_until: 0,
            awake: None,
        }
    }

    /// The active controller of a quorum, which writes Kafka's records. It starts from the image of the whole log, so
    /// the host calls [`Machine::loaded`] without [`Machine::replay`]. A new cluster gets this id, and the settings
    /// among `bootstrap`: the record values of `bootstrap.checkpoint`, if there is one.
    pub fn in_quorum(
        controller: Controller,
        image: MetadataImage,
        cluster_id: String,
        bootstrap: Vec<Bytes>,
    ) -> ControllerMachine<R> {
        let mut machine = ControllerMachine::new(Controller { in_quorum: true, ..controller }, cluster_id);
        machine.controller.go_back_to(image);
        ControllerMachine { bootstrap, ..machine }
    }

    /// The quorum has appended a control batch between two steps. Later responses wait for its commit.
    pub fn skip_to(&mut self, log_end: i64, kraft_version: i16) {
        for image in [&mut self.controller.image, &mut self.written] {
            image.skip_to(log_end);
            image.set_kraft_version(kraft_version);
        }
        self.commits.extend_to(log_end);
    }

    /// The current metadata.
    pub fn image(&self) -> &MetadataImage {
        self.controller.image()
    }

    /// The time by which the next step should begin. If the step begins later, the controller was too busy, or was
    /// paused.
    fn due_awake(&self) -> Option<Millis> {
        let awake = self.awake.filter(|_| !self.controller.sessions.is_empty())?;
        Some(awake.saturating_add((self.controller.config.session_timeout_ms / 4).max(1)))
    }

    /// If this step is late, extends the brokers' sessions by the delay, because their heartbeats may be queued behind
    /// it. deviation[broker.controller-stalls]
    fn wake(&mut self, now: Millis) {
        if let Some(late) = self.due_awake().and_then(|due| now.checked_sub(due)) {
            self.controller.sessions.values_mut().for_each(|session| session.heard += late);
        }
        self.awake = self.controller.in_quorum.then_some(now);
    }

    /// Bootstraps the cluster unless it has an id. Every step begins with this, because an earlier attempt may have
    /// failed.
    fn found(&mut self) {
        if self.image().cluster_id().is_empty() && !self.cluster_id.is_empty() {
            let id = self.cluster_id.clone();
            self.unwritten.push_back(match self.controller.in_quorum {
                true => self.controller.bootstrap(id, &self.bootstrap),
                false => self.controller.found(id),
            });
        }
    }

    /// Writes the step's next decision. After the last one, the request waits for the commit.
    fn write_next(&mut self, fx: &mut Effects<R>) {
        while let Some(mut decision) = self.unwritten.pop_front() {
            let values = self.values(&decision);
            if self.controller.in_quorum || values.is_empty() {
                fx.extend(decision.events.drain(..).map(HostEffect::Trace));
            }
            if !values.is_empty() {
                let records = values.into_iter().map(|value| (Bytes::new(), Some(value))).collect();
                fx.push(HostEffect::Append { records });
                self.commits.append(vec![decision], None);
                return;
            }
        }
        // Even a request without records waits, because its response may show earlier decisions that are not committed
        // yet.
        if let Some(CurrentRequest { token, response, .. }) = self.current.take() {
            self.commits.wait(Millis::MAX, Some((token, response)));
            self.respond_to_committed(fx);
        }
    }

    /// The record values of the decision that was just taken from the queue: one value for each offset that the
    /// decision occupies.
    fn values(&self, Decision { first_offset, records, .. }: &Decision<()>) -> Vec<Bytes> {
        let end = self.unwritten.front().map_or(self.image().offset() + 1, |next| next.first_offset);
        if !self.controller.in_quorum {
            records.iter().map(MetadataRecord::encode).collect()
        } else if records.is_empty() && end > *first_offset {
            vec![no_op()]
        } else {
            self.written.encode_batch(records)
        }
    }

    fn respond_to_committed(&mut self, fx: &mut Effects<R>) {
        while let Some((waiting, _)) = self.commits.next_committed() {
            fx.extend(waiting.map(|(token, response)| HostEffect::Reply { token, response: Some(response) }));
        }
    }
}

impl<R> Machine for ControllerMachine<R> {
    type Caller = ();
    type Request = ControllerRequest<R>;
    type Response = Option<R>;

    fn refuse(_request: &ControllerRequest<R>, _error: ResponseError) -> Option<R> {
        None
    }

    fn replay(&mut self, _key: &Bytes, value: Option<&Bytes>) -> Result<(), String> {
        let record = MetadataRecord::decode(value.ok_or("a metadata record without a value")?);
        // A log of JSON records starts at 0 and has no gaps.
        let offset = self.controller.image().offset() + 1;
        self.controller.replay(offset, &record.map_err(|e| e.to_string())?).map_err(|e| e.to_string())
    }

    fn loaded(&mut self, _at: &StepContext<'_>, log_end: i64, high_watermark: i64, fx: &mut Effects<R>) {
        self.commits.loaded(log_end, high_watermark);
        if self.controller.in_quorum {
            self.controller.image.skip_to(log_end);
        }
        self.written = self.controller.image().clone();
        self.found();
        self.write_next(fx);
    }

    fn request(
        &mut self,
        at: &StepContext<'_>,
        token: Token,
        _caller: &(),
        request: ControllerRequest<R>,
        fx: &mut Effects<R>,
    ) {
        self.wake(at.now);
        self.found();
        let mut decisions =
            Decisions { controller: &mut self.controller, now: at.now, made: Vec::new(), refused: None };
        let response = request(&mut decisions);
        self.unwritten.extend(decisions.made);
        self.current = Some(CurrentRequest { token, request, response });
        self.write_next(fx);
    }

    #[allow(clippy::panic, reason = "a controller that cannot trust its own image must not go on")]
    fn appended(&mut self, at: &StepContext<'_>, outcome: Result<i64, ResponseError>, fx: &mut Effects<R>) {
        let Some((decisions, _)) = self.commits.appended(outcome.ok()) else { return };
        if outcome.is_ok() {
            for Decision { first_offset, records, events, .. } in decisions {
                if let Err(error) = self.written.apply_batch(first_offset, &records) {
                    // Not reachable from outside: the controller's image has the same records.
                    panic!("the controller wrote a record that it cannot apply: {error}");
                }
                // A decision without records was written as a NoOpRecord.
                self.written.skip_to(first_offset + 1);
                fx.extend(events.into_iter().map(HostEffect::Trace));
            }
        } else {
            // The controller's image already has this decision and those after it, so the image is reset to the written
            // state. The request runs again, to turn its response into a failure.
            self.controller.go_back_to(self.written.clone());
            self.unwritten.clear();
            self.rests_until = at.now.saturating_add(RETRY_MS);
            if let Some(CurrentRequest { request, response, .. }) = &mut self.current {
                let refused = Some(ResponseError::NotController);
                let controller = &mut self.controller;
                *response = request(&mut Decisions { controller, now: at.now, made: Vec::new(), refused });
            }
        }
        self.write_next(fx);
    }

    fn high_watermark(&mut self, _at: &StepContext<'_>, high_watermark: i64, fx: &mut Effects<R>) {
        self.commits.commit(high_watermark);
        self.respond_to_committed(fx);
    }

    fn broken_invariant(&self, _unanswered: usize) -> Option<&'static str> {
        first_broken([
            (self.unwritten.is_empty() && self.current.is_none(), "a step writes all its decisions"),
            (self.written.offset() == self.image().offset(), "the controller knows what it has written"),
        ])
    }

    fn next_timer(&self) -> Option<Millis> {
        Some(self.controller.next_tick().into_iter().chain(self.due_awake()).min()?.max(self.rests_until))
    }

    fn tick(&mut self, at: &StepContext<'_>, fx: &mut Effects<R>) {
        self.wake(at.now);
        self.rests_until = at.now.saturating_add(1);
        self.found();
        self.unwritten.extend(self.controller.tick(at.now));
        self.write_next(fx);
    }

    fn resign(self, fx: &mut Effects<R>) {
        let waiting = self.commits.give_up().flatten().map(|(token, _)| token);
        let waiting = waiting.chain(self.current.map(|current| current.token));
        fx.extend(waiting.map(|token| HostEffect::Reply { token, response: None }));
    }
}
