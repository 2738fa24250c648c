//! Replays a path in the core's coordinators and partitions. Each message of the model becomes a request, whose
//! response must be the model's. Each step must cause the events that it has in the path's [`Trace`].

use std::collections::BTreeMap;

use bellwether_core::{
    MarkerSource, Markers, Permit, ReadCommitted, Rules, TransactionMarker, TxnReply, TxnRequest, TxnResponse,
    Verification,
};
use bellwether_model::transactions::facts::{Appended, Fact};
use bellwether_model::transactions::guards::{Marker, Reply};
use bellwether_model::transactions::{Action, Call, LATE, MessageKind, OUTPUT};
use bellwether_trace::{Event, Line, NodeId, TxnAdd, TxnEnd, TxnError, TxnOutcome};
use bellwether_wire::ResponseError;

use super::{Coordinator, DetailedStep, ID, Path, Trace, cluster, detailed_steps, topic};
use crate::model_based::{Compared, Mismatch, same};
use crate::scenarios::transactions::logs::Topic;
use crate::scenarios::transactions::{Cluster, TIMEOUT, states_in};

struct Replay {
    cluster: Cluster,
    older: bool,
    /// The permit of each record in flight, by the index of its late message.
    permits: BTreeMap<Option<usize>, Permit>,
    /// The sequence number of each attempt's output.
    sequences: BTreeMap<usize, i32>,
    /// The markers that the coordinator has handed over last.
    markers: Option<Markers>,
    /// The partition that got the last of those markers. The coordinator completes the transaction as soon as it learns
    /// that this partition has its marker.
    unreported: Option<Topic>,
    /// The decision that each late completion is about.
    decisions: [u64; LATE],
    /// Requests that the model has refused and the core has told to wait, each with the model's error.
    postponed: Vec<(TxnRequest, ResponseError)>,
    /// The consumer's fetch, and its position.
    look: Option<ReadCommitted>,
    position: i64,
}

/// Replays a path in a core with these rules.
pub(super) fn replay(path: &Path, rules: Rules) -> Result<(), Mismatch> {
    let older = path.model.config.older;
    let cluster = cluster(path, rules);
    let (permits, sequences, markers, unreported, decisions, postponed, look, position) = Default::default();
    let mut replay =
        Replay { cluster, older, permits, sequences, markers, unreported, decisions, postponed, look, position };
    let trace = Trace::of(path);
    detailed_steps(path).iter().enumerate().try_for_each(|(nth, step)| {
        replay.follow(step, trace.lines_of(nth)).map_err(|difference| Mismatch { step: step.nth, difference })
    })
}

/// The events that the model determines, with their nodes. That excludes the events of replication, and the acks of an
/// append.
fn modelled(lines: &[Line]) -> Vec<(NodeId, Event)> {
    let modelled = |event: &Event| match *event {
        Event::Produce { tp, leader_epoch, base_offset, log_end, producer, .. } => {
            Some(Event::Produce { tp, leader_epoch, base_offset, log_end, acks: 1, producer })
        }
        Event::Read { .. } | Event::ForgetProducers { .. } => Some(event.clone()),
        _ => (event.name().starts_with("txn-") || event.coordinator().is_some()).then(|| event.clone()),
    };
    lines.iter().filter_map(|line| Some((line.n, modelled(&line.event)?))).collect()
}

fn is_refusal(event: &Event) -> bool {
    let refuses = |outcome: &TxnOutcome| matches!(outcome, TxnOutcome::Refuses(_));
    matches!(event, Event::TxnAdd(TxnAdd { outcome, .. }) | Event::TxnEnd(TxnEnd { outcome, .. }) if refuses(outcome))
}

/// A refusal as clients get it.
fn error(error: TxnError) -> ResponseError {
    match error {
        TxnError::InvalidProducerEpoch => ResponseError::InvalidProducerEpoch,
        TxnError::ProducerFenced => ResponseError::ProducerFenced,
        TxnError::InvalidProducerIdMapping => ResponseError::InvalidProducerIdMapping,
        TxnError::TransactionCoordinatorFenced => ResponseError::TransactionCoordinatorFenced,
        _ => ResponseError::InvalidTxnState,
    }
}

/// The response that stands for a reply of the model's coordinator.
fn response(step: &DetailedStep, reply: Reply) -> TxnResponse {
    let next = step.after.txn.epoch + u8::from(step.after.txn.has_next_id);
    match reply {
        Reply::Stores(_) | Reply::Repeats => Ok(TxnReply::Done(step.producer(next))),
        Reply::StoresAndWaits(_) | Reply::Waits => Err(ResponseError::ConcurrentTransactions),
        Reply::Fenced => Err(error(step.refusal)),
        Reply::Invalid => Err(ResponseError::InvalidTxnState),
    }
}

impl Replay {
    fn follow(&mut self, step: &DetailedStep, expected: &[Line]) -> Compared {
        let (lines, postponed) = (self.cluster.lines().len(), self.postponed.len());
        self.cluster.held = (!step.is_committed()).then_some(Topic::State);
        // For a timeout, advancing the clock is enough.
        self.cluster.pass(step.now - self.cluster.now);
        self.act(step);
        step.facts.iter().try_for_each(|fact| self.send(step, *fact))?;
        let mut expected = modelled(expected);
        if self.postponed.len() > postponed {
            expected.retain(|(_, event)| !is_refusal(event));
        }
        let mut actual = modelled(&self.cluster.lines()[lines..]);
        // The model keeps the previous epoch only if a bump can read it.
        for state in actual.iter_mut().flat_map(|(_, event)| states_in(event)) {
            state.previous_epoch.take_if(|_| !step.config.epochs.bumps);
        }
        same("the events", actual, expected)?;
        if step.action == Action::Complete && step.coordinator == Coordinator::Current {
            for (request, error) in std::mem::take(&mut self.postponed) {
                let is_replaced = error == ResponseError::ProducerFenced && step.after.txn.has_previous_id;
                let error = if is_replaced { ResponseError::InvalidProducerIdMapping } else { error };
                same("a postponed refusal", self.cluster.respond(step.unused_id(), request), Some(Err(error)))?;
            }
        }
        Ok(())
    }

    /// Does the part of an action that is not a message in the model.
    fn act(&mut self, step: &DetailedStep) {
        self.markers = self.cluster.markers().pop().or(self.markers.take());
        let place = step.place.unwrap_or_default();
        match step.action {
            Action::Complete => {
                if let Some((markers, topic)) = self.markers.as_ref().zip(self.unreported.take()) {
                    self.cluster.report(markers, topic);
                }
            }
            Action::Delay { call: Call::Complete } => {
                self.decisions[place] = self.markers.as_ref().map_or(0, |markers| markers.decision);
            }
            Action::Arrive { .. } if step.before.late[place].kind == MessageKind::Complete => {
                let report = TxnRequest::Marked { id: ID.into(), decision: self.decisions[place], partitions: vec![] };
                self.cluster.respond(step.unused_id(), report);
            }
            Action::Replicate => self.cluster.replicate(Topic::State),
            Action::Forget { partition } => {
                // From now on, the partition cannot tell a copy from a new record.
                self.sequences.retain(|_, _| partition != OUTPUT);
                self.cluster.logs.step(topic(partition), |p, fx| p.expire_producers(step.since, fx));
            }
            Action::Look => self.look = Some(self.cluster.logs.leader(Topic::Data).look()),
            _ => {}
        }
    }

    fn send(&mut self, step: &DetailedStep, fact: Fact) -> Compared {
        let (id, older) = (ID.to_owned(), self.older);
        match fact {
            Fact::Init { epoch, reply } => {
                let producer = (epoch > 0).then(|| step.producer(epoch));
                let request = TxnRequest::Init { id, timeout_ms: TIMEOUT as i32, producer };
                self.request(step, request, response(step, reply))
            }
            Fact::Add { epoch, partition, reply } => {
                let partitions = [topic(partition).name()].into();
                self.request_unless_busy(
                    step,
                    TxnRequest::Add { id, producer: step.producer(epoch), partitions, older },
                    reply,
                )
            }
            Fact::End { epoch, commit, reply } => self.request_unless_busy(
                step,
                TxnRequest::End { id, producer: step.producer(epoch), commit, older },
                reply,
            ),
            Fact::Verify { epoch, partition, reply } => {
                let expected = match reply {
                    Reply::Repeats => Ok(TxnReply::Missing([].into())),
                    Reply::Invalid => Ok(TxnReply::Missing([topic(partition).name()].into())),
                    _ => response(step, reply),
                };
                let partitions = [topic(partition).name()].into();
                self.request(step, TxnRequest::Verify { id, producer: step.producer(epoch), partitions }, expected)
            }
            Fact::Ask { epoch, partition, asks } => {
                let how = if older { Verification::Confirm } else { Verification::Add };
                let permit = self.cluster.permit(step.producer(epoch), topic(partition), how);
                self.permits.extend(permit.ok().map(|permit| (step.place, permit)));
                same("whether the leader asks", permit.map(|permit| permit.needs_verification()), asks.map_err(error))
            }
            Fact::Append { partition, input, outcome, .. } => self.append(step, partition, input, outcome),
            Fact::Marker { partition, marker, commit, outcome } => self.mark(step, partition, marker, commit, outcome),
            Fact::Serve { loaded } => self.fail_over(step, loaded),
            Fact::Read { .. } => {
                let look = self.look.take().ok_or("no fetch waits")?;
                self.position = self.cluster.finish_read(self.position, &look);
                Ok(())
            }
        }
    }

    fn request(&mut self, step: &DetailedStep, request: TxnRequest, expected: TxnResponse) -> Compared {
        let actual = match step.coordinator {
            Coordinator::Deposed => self.cluster.ask_deposed(request),
            _ => self.cluster.respond(step.unused_id(), request),
        };
        same("the response", actual, (step.coordinator != Coordinator::Interrupted).then_some(expected))
    }

    /// While markers are being written, the core responds with CONCURRENT_TRANSACTIONS to some requests that the model
    /// refuses at once. After the transaction has completed, the core must give the model's response.
    /// deviation[trace.transaction-paths]
    fn request_unless_busy(&mut self, step: &DetailedStep, request: TxnRequest, reply: Reply) -> Compared {
        if step.coordinator != Coordinator::Current {
            return self.request(step, request, response(step, reply));
        }
        let (expected, actual) = (response(step, reply), self.cluster.respond(step.unused_id(), request.clone()));
        let is_early = matches!(request, TxnRequest::Add { producer, .. } if producer.id == step.unused_id());
        let waits = !is_early
            && step.before.txn.phase.is_prepared()
            && actual == Some(Err(ResponseError::ConcurrentTransactions));
        match (reply, expected) {
            (Reply::Fenced | Reply::Invalid, Err(error)) if waits => {
                self.postponed.push((request, error));
                Ok(())
            }
            // A mutant overturns its decision. No rule says what the response is then.
            (Reply::StoresAndWaits(_), _) => Ok(()),
            (_, expected) => same("the response", actual, Some(expected)),
        }
    }

    fn append(
        &mut self,
        step: &DetailedStep,
        partition: u8,
        input: u8,
        outcome: Result<Appended, TxnError>,
    ) -> Compared {
        let permit = self.permits.remove(&step.place).ok_or("the leader has given no permit")?;
        let appended = if partition == OUTPUT {
            // A copy has the sequence number of the original.
            let sequence = *self.sequences.get(&step.attempt).unwrap_or(&self.cluster.sequence(permit.producer()));
            let appended = self.cluster.append_numbered(permit, sequence);
            self.sequences.extend(appended.ok().map(|_| (step.attempt, sequence)));
            Some(appended.map(drop))
        } else {
            let appended = self.cluster.commit_with(permit, -1, step.offset(input).into());
            if matches!(appended, Some(Ok(_))) {
                self.cluster.fetch_offsets();
            }
            appended
        };
        same("the append", appended, Some(outcome.map(drop).map_err(error)))
    }

    fn mark(
        &mut self,
        step: &DetailedStep,
        partition: u8,
        marker: Marker,
        commit: bool,
        outcome: Result<(), TxnError>,
    ) -> Compared {
        let source = if marker.raised { MarkerSource::Coordinator } else { MarkerSource::OlderProtocol };
        let (producer, coordinator_epoch, topic) = (step.producer(marker.epoch), marker.coordinator, topic(partition));
        let marker = TransactionMarker { producer, coordinator_epoch, commit, source };
        // The core's refusal has an event, which is compared.
        same("whether the marker is taken", self.cluster.mark(topic, marker), outcome.is_ok())?;
        if topic == Topic::Offsets && outcome.is_ok() {
            self.cluster.fetch_offsets();
        }
        if step.place.is_some() || step.coordinator == Coordinator::Deposed {
            return Ok(());
        }
        let markers = self.markers.as_ref().filter(|markers| markers.partitions.contains(&topic.name()));
        same("the coordinator's marker", markers.map(|markers| markers.marker), Some(marker))?;
        match markers.filter(|_| outcome.is_ok()) {
            Some(_) if step.after.unmarked.is_empty() => self.unreported = Some(topic),
            Some(markers) => self.cluster.report(markers, topic),
            None => {}
        }
        Ok(())
    }

    fn fail_over(&mut self, step: &DetailedStep, loaded: bool) -> Compared {
        (self.markers, self.unreported) = (None, None);
        if step.after.txn != step.before.txn {
            // The record that the postponed requests were waiting for is lost, or not committed yet.
            self.postponed.clear();
        }
        if step.after.appended_len > step.before.appended_len {
            self.cluster.logs.copy(Topic::State);
        }
        match step.action {
            Action::Depose { .. } => self.cluster.depose(),
            _ => self.cluster.elect(Topic::State),
        }
        let partitions = [Topic::Data.name()].into();
        let early = TxnRequest::Add { id: ID.into(), producer: step.producer(1), partitions, older: self.older };
        if !loaded {
            return self.request(step, early, Err(ResponseError::InvalidProducerIdMapping));
        }
        self.request(step, early, Err(ResponseError::CoordinatorLoadInProgress))?;
        self.cluster.load(Topic::State);
        self.cluster.replicate(Topic::State);
        Ok(())
    }
}
