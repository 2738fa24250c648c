//! Replays a path in the core's coordinators and partitions. Each message of the model becomes a request, whose answer
//! must be the model's, and each move must cause the events that its [`Trace`] has.

use std::collections::BTreeMap;
use std::fmt::Debug;

use bellwether_core::{
    MarkerSource, Markers, Permit, ReadCommitted, Rules, TransactionMarker, TxnReply, TxnRequest, TxnResponse,
    Verification,
};
use bellwether_model::transactions::facts::{Appended, Fact};
use bellwether_model::transactions::guards::{Marker, Reply};
use bellwether_model::transactions::{Action, Call, LATE, Late, OUTPUT};
use bellwether_trace::{Event, Line, NodeId, TxnAdd, TxnEnd, TxnError, TxnOutcome};
use bellwether_wire::ResponseError;

use super::{ID, PRODUCER_ID, Path, Step, Trace, producer, topic};
use crate::coordinate::transactions::logs::Topic;
use crate::coordinate::transactions::{Cluster, TIMEOUT};

/// The first move in which the core does something else than the model.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Mismatch {
    /// Its index.
    pub nth: usize,
    /// What differs.
    pub why: String,
}

type Checked = Result<(), String>;

struct Replay {
    cluster: Cluster,
    older: bool,
    /// The permit of each record on its way, by the place of its late message.
    permits: BTreeMap<Option<usize>, Permit>,
    /// The sequence number of each attempt's output.
    sequences: BTreeMap<usize, i32>,
    /// The markers that the coordinator has handed over last.
    markers: Option<Markers>,
    /// The partition that got the last of them. The coordinator completes as soon as it hears of that.
    unreported: Option<Topic>,
    /// The decision that each late completion is about.
    decisions: [u64; LATE],
    /// Requests that the model has refused and the core has told to wait, each with the model's error.
    postponed: Vec<(TxnRequest, ResponseError)>,
    /// The consumer's fetch, and its position.
    look: Option<ReadCommitted>,
    position: i64,
}

/// Replays a path, of which `trace` is the trace, in a core with these rules.
pub fn replay(path: &Path, trace: &Trace, rules: Rules) -> Result<(), Mismatch> {
    let older = path.model.config.older;
    let cluster = Cluster::after(rules, |cluster| cluster.older_cluster = older);
    let (permits, sequences, markers, unreported, decisions, postponed, look, position) = Default::default();
    let mut replay =
        Replay { cluster, older, permits, sequences, markers, unreported, decisions, postponed, look, position };
    let steps = path.steps();
    steps
        .iter()
        .enumerate()
        .try_for_each(|(nth, step)| replay.follow(step, trace.lines_of(nth)).map_err(|why| Mismatch { nth, why }))
}

fn compare<T: PartialEq + Debug>(what: &str, model: T, core: T) -> Checked {
    if model == core { Ok(()) } else { Err(format!("{what}: the model has {model:?}, the core {core:?}")) }
}

/// The events that the model fixes, with their nodes: not those of replication, nor the acks of an append.
fn fixed(lines: &[Line]) -> Vec<(NodeId, Event)> {
    let fixed = |event: &Event| match *event {
        Event::Produce { tp, leader_epoch, base_offset, log_end, producer, .. } => {
            Some(Event::Produce { tp, leader_epoch, base_offset, log_end, acks: 1, producer })
        }
        Event::Read { .. } | Event::ForgetProducers { .. } => Some(event.clone()),
        _ => (event.name().starts_with("txn-") || event.coordinator().is_some()).then(|| event.clone()),
    };
    lines.iter().filter_map(|line| Some((line.n, fixed(&line.event)?))).collect()
}

fn is_refusal(event: &Event) -> bool {
    let refuses = |outcome: &TxnOutcome| matches!(outcome, TxnOutcome::Refuses(_));
    matches!(event, Event::TxnAdd(TxnAdd { outcome, .. }) | Event::TxnEnd(TxnEnd { outcome, .. }) if refuses(outcome))
}

/// A partition's refusal as clients get it.
fn error(error: TxnError) -> ResponseError {
    match error {
        TxnError::InvalidProducerEpoch => ResponseError::InvalidProducerEpoch,
        TxnError::TransactionCoordinatorFenced => ResponseError::TransactionCoordinatorFenced,
        _ => ResponseError::InvalidTxnState,
    }
}

/// The answer that stands for a reply of the model's coordinator.
fn response(step: &Step<'_>, reply: Reply) -> TxnResponse {
    match reply {
        Reply::Stores(_) | Reply::Repeats => Ok(TxnReply::Done(producer(step.after.txn.epoch))),
        Reply::StoresAndWaits(_) | Reply::Waits => Err(ResponseError::ConcurrentTransactions),
        Reply::Fenced => Err(ResponseError::ProducerFenced),
        Reply::Invalid => Err(ResponseError::InvalidTxnState),
    }
}

impl Replay {
    fn follow(&mut self, step: &Step<'_>, due: &[Line]) -> Checked {
        let (lines, postponed) = (self.cluster.lines().len(), self.postponed.len());
        self.cluster.held = (!step.is_committed()).then_some(Topic::State);
        // This is all that a timeout needs.
        self.cluster.pass(step.now - self.cluster.now);
        self.act(step);
        step.facts.iter().try_for_each(|fact| self.send(step, *fact))?;
        let mut due = fixed(due);
        if self.postponed.len() > postponed {
            due.retain(|(_, event)| !is_refusal(event));
        }
        compare("the events", due, fixed(&self.cluster.lines()[lines..]))?;
        if step.action == Action::Complete {
            for (request, error) in std::mem::take(&mut self.postponed) {
                compare("a postponed refusal", Some(Err(error)), self.cluster.respond(PRODUCER_ID, request))?;
            }
        }
        Ok(())
    }

    /// Does the part of an action that is no message in the model.
    fn act(&mut self, step: &Step<'_>) {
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
            Action::Arrive { .. } if step.before.late[place].kind == Late::Complete => {
                let report = TxnRequest::Marked { id: ID.into(), decision: self.decisions[place], partitions: vec![] };
                self.cluster.respond(PRODUCER_ID, report);
            }
            Action::Replicate => self.cluster.replicate(Topic::State),
            Action::Forget { partition } => {
                // The partition cannot tell a copy from a new record.
                self.sequences.retain(|_, _| partition != OUTPUT);
                self.cluster.logs.step(topic(partition), |p, fx| p.expire_producers(step.since, fx));
            }
            Action::Look => self.look = Some(self.cluster.logs.leader(Topic::Data).look()),
            _ => {}
        }
    }

    fn send(&mut self, step: &Step<'_>, fact: Fact) -> Checked {
        let (id, older) = (ID.to_owned(), self.older);
        match fact {
            Fact::Init { reply } => {
                let request = TxnRequest::Init { id, timeout_ms: TIMEOUT as i32, producer: None };
                self.request(request, response(step, reply))
            }
            Fact::Add { epoch, partition, reply } => {
                let partitions = [topic(partition).name()].into();
                self.request_unless_busy(
                    step,
                    TxnRequest::Add { id, producer: producer(epoch), partitions, older },
                    reply,
                )
            }
            Fact::End { epoch, commit, reply } => {
                self.request_unless_busy(step, TxnRequest::End { id, producer: producer(epoch), commit, older }, reply)
            }
            Fact::Verify { epoch, partition, reply } => {
                let due = match reply {
                    Reply::Repeats => Ok(TxnReply::Missing([].into())),
                    Reply::Invalid => Ok(TxnReply::Missing([topic(partition).name()].into())),
                    _ => response(step, reply),
                };
                let partitions = [topic(partition).name()].into();
                self.request(TxnRequest::Verify { id, producer: producer(epoch), partitions }, due)
            }
            Fact::Ask { epoch, partition, asks } => {
                let how = if older { Verification::Confirm } else { Verification::Add };
                let permit = self.cluster.permit(producer(epoch), topic(partition), how);
                self.permits.extend(permit.ok().map(|permit| (step.place, permit)));
                compare("whether the leader asks", asks.map_err(error), permit.map(|permit| permit.needs_answer()))
            }
            Fact::Append { partition, input, outcome, .. } => self.append(step, partition, input, outcome),
            Fact::Marker { partition, marker, commit, outcome } => self.mark(step, partition, marker, commit, outcome),
            Fact::Serve { loaded } => self.fail_over(step, loaded),
            Fact::Read { .. } => {
                let look = self.look.take().ok_or("no fetch waits")?;
                self.position = self.cluster.answer_fetch(self.position, &look);
                Ok(())
            }
        }
    }

    fn request(&mut self, request: TxnRequest, due: TxnResponse) -> Checked {
        compare("the answer", Some(due), self.cluster.respond(PRODUCER_ID, request))
    }

    /// While markers are written, the core tells a request to wait that the model refuses at once. It must then give the
    /// model's answer after the completion. deviation[trace.transaction-paths]
    fn request_unless_busy(&mut self, step: &Step<'_>, request: TxnRequest, reply: Reply) -> Checked {
        let (due, answer) = (response(step, reply), self.cluster.respond(PRODUCER_ID, request.clone()));
        let waits = step.before.txn.phase.is_prepared() && answer == Some(Err(ResponseError::ConcurrentTransactions));
        match (reply, due) {
            (Reply::Fenced | Reply::Invalid, Err(error)) if waits => {
                self.postponed.push((request, error));
                Ok(())
            }
            // A mutant overturns its decision. No rule says what it answers.
            (Reply::StoresAndWaits(_), _) => Ok(()),
            (_, due) => compare("the answer", Some(due), answer),
        }
    }

    fn append(&mut self, step: &Step<'_>, partition: u8, input: u8, outcome: Result<Appended, TxnError>) -> Checked {
        let permit = self.permits.remove(&step.place).ok_or("the leader has given no permit")?;
        let appended = if partition == OUTPUT {
            // A copy has the number of the original.
            let sequence = *self.sequences.get(&step.attempt).unwrap_or(&self.cluster.sequence(permit.producer()));
            let appended = self.cluster.append_numbered(permit, sequence);
            self.sequences.extend(appended.ok().map(|_| (step.attempt, sequence)));
            Some(appended)
        } else {
            let appended = self.cluster.commit_with(permit, -1, i64::from(input) + 1);
            if matches!(appended, Some(Ok(_))) {
                self.cluster.fetch_offsets();
            }
            appended
        };
        compare("the append", Some(outcome.map(drop).map_err(error)), appended.map(|appended| appended.map(drop)))
    }

    fn mark(
        &mut self,
        step: &Step<'_>,
        partition: u8,
        marker: Marker,
        commit: bool,
        outcome: Result<(), TxnError>,
    ) -> Checked {
        let source = if marker.raised { MarkerSource::Coordinator } else { MarkerSource::OlderProtocol };
        let (producer, coordinator_epoch, topic) = (producer(marker.epoch), marker.coordinator, topic(partition));
        let marker = TransactionMarker { producer, coordinator_epoch, commit, source };
        // The core's refusal has an event, which is compared.
        compare("whether the marker is taken", outcome.is_ok(), self.cluster.mark(topic, marker))?;
        if topic == Topic::Offsets && outcome.is_ok() {
            self.cluster.fetch_offsets();
        }
        if step.place.is_some() {
            return Ok(());
        }
        let markers = self.markers.as_ref().filter(|markers| markers.partitions.contains(&topic.name()));
        compare("the coordinator's marker", Some(marker), markers.map(|markers| markers.marker))?;
        match markers.filter(|_| outcome.is_ok()) {
            Some(_) if step.after.unmarked.is_empty() => self.unreported = Some(topic),
            Some(markers) => self.cluster.report(markers, topic),
            None => {}
        }
        Ok(())
    }

    fn fail_over(&mut self, step: &Step<'_>, loaded: bool) -> Checked {
        (self.markers, self.unreported) = (None, None);
        if step.after.txn != step.before.txn {
            // A mutant has lost the decision that they were waiting for.
            self.postponed.clear();
        }
        self.cluster.elect(Topic::State);
        let partitions = [Topic::Data.name()].into();
        let early = TxnRequest::Add { id: ID.into(), producer: producer(1), partitions, older: self.older };
        if !loaded {
            return self.request(early, Err(ResponseError::InvalidProducerIdMapping));
        }
        self.request(early, Err(ResponseError::CoordinatorLoadInProgress))?;
        self.cluster.load(Topic::State);
        self.cluster.replicate(Topic::State);
        Ok(())
    }
}
