//! Delivers the core's requests and responses as the model delivers its own, and compares the two.

use bellwether_core::{QuorumReply, QuorumRequest, QuorumResponse, SnapshotDownload};
use bellwether_model::quorum::state::{Body, Message};
use bellwether_model::quorum::{Action, Delivery};
use bellwether_trace::{LogEnd, QuorumRole as Role};
use bellwether_wire::batch;

use super::Replay;
use crate::model_based::quorum::names::{id, replica};
use crate::model_based::quorum::step::DetailedStep;
use crate::model_based::{Compared, same};
use crate::scenarios::quorum::{Call, FETCH_TIMEOUT, Fault, endpoint};

/// A request of the core, with its response once there is one.
#[derive(Clone)]
pub(in crate::model_based::quorum) struct Exchange {
    call: Call,
    /// The snapshot that the response names. In the model, the snapshot is part of the response.
    snapshot: Option<QuorumResponse>,
    /// The number of election rounds that the sender had begun when it sent the request.
    pub round: u32,
}

impl Replay {
    /// Takes the part of a step that consists of messages.
    pub(super) fn exchange(&mut self, step: &DetailedStep) -> Compared {
        let Some(first) = step.request.or(step.response) else { return Ok(()) };
        let mut exchange = match step.action {
            Action::Arrive { .. } => self.late[&first].clone(),
            _ => self.send(step, &first)?,
        };
        if let Some(request) = step.received() {
            self.receive(step, request, &mut exchange)?;
        }
        match step.delivery() {
            Some(Delivery::LateRequest) => self.late.extend(step.request.map(|request| (request, exchange))),
            Some(Delivery::LateAnswer) => self.late.extend(step.response.map(|response| (response, exchange))),
            _ => step.delivered_response().map_or(Ok(()), |response| self.handle_response(step, response, exchange))?,
        }
        Ok(())
    }

    /// Waits for a node's next request of some kind. All requests of the node time out, so that it can send them again.
    fn next_call(&mut self, node: u8, is_wanted: impl Fn(&Call) -> bool) -> Option<Call> {
        [20, FETCH_TIMEOUT].into_iter().find_map(|wait| {
            self.core.now += wait;
            let calls = self.core.calls(id(node));
            calls.iter().for_each(|call| self.core.deliver(call));
            calls.into_iter().find(&is_wanted)
        })
    }

    fn next_fetch(&mut self, node: u8) -> Compared<Call> {
        let is_fetch =
            |call: &Call| matches!(call.call.request, QuorumRequest::Fetch(_) | QuorumRequest::FetchSnapshot(_));
        self.next_call(node, is_fetch).ok_or_else(|| format!("node {node} does not fetch"))
    }

    fn send(&mut self, step: &DetailedStep, request: &Message) -> Compared<Exchange> {
        let Message { body, from, to, epoch, .. } = *request;
        let (sender, log) = (replica(&step.before, from), self.names.end(request.end));
        let mut call = if body == Body::Fetch {
            self.next_fetch(from)?
        } else {
            let call = self.next_call(from, |call| call.to() == id(to));
            self.asked.extend(call.map(|call| ((from, to), call)));
            self.asked.get(&(from, to)).cloned().ok_or_else(|| format!("node {from} does not call node {to}"))?
        };
        let is_same = match &call.call.request {
            QuorumRequest::Fetch(fetch) => {
                // A node that looks for the leader may ask any other.
                call.call.to = endpoint(id(to));
                (body, sender, epoch, log) == (Body::Fetch, fetch.replica, fetch.epoch, fetch.log)
            }
            QuorumRequest::Vote(vote) => {
                let voter = self.names.voter(&step.before, to, request.new_disk);
                let kind = if vote.pre_vote { Body::PreVote } else { Body::Vote };
                (body, sender, voter, epoch, log) == (kind, vote.candidate, vote.voter, vote.epoch, vote.log)
            }
            QuorumRequest::Begin(of, _) | QuorumRequest::End(of, _) => {
                (body, epoch, request.leader.map(id)) == (Body::Announce, of.epoch, of.leader)
            }
            _ => false,
        };
        if !is_same {
            return Err(format!("node {from} sends {:?}", call.call.request));
        }
        Ok(Exchange { call, snapshot: None, round: self.rounds[usize::from(from)] })
    }

    fn receive(&mut self, step: &DetailedStep, request: &Message, exchange: &mut Exchange) -> Compared {
        let to = id(request.to);
        if step.delivery() == Some(Delivery::Interrupted) {
            self.core.node(to).fault = Some(Fault::KilledBefore);
            exchange.call = self.core.handle(exchange.call.clone());
            self.core.node(to).fault = None;
            self.start(request.to);
            return Ok(());
        }
        exchange.call = self.core.handle(exchange.call.clone());
        if matches!(exchange.call.call.request, QuorumRequest::End(..)) {
            self.in_touch[usize::from(request.to)] = false;
        }
        let Some(response) = step.response else { return Ok(()) };
        if let QuorumRequest::Fetch(fetch) = exchange.call.call.request {
            let batches = match step.action {
                Action::Fetch { withheld: 1.., .. } => response.log.len() - request.end.offset as usize,
                _ => usize::MAX,
            };
            let host = &*self.core.node(to);
            let read = |range| Ok(host.disk.read(range, batches));
            exchange.call.response = host.machine.as_ref().map(|machine| machine.respond_to_fetch(&fetch, read));
            if let Some(QuorumResponse { answer: Ok(QuorumReply::Snapshot(end)), .. }) = exchange.call.response {
                let mut download = exchange.call.clone();
                download.call.request = SnapshotDownload::new(end).request(fetch.replica, fetch.epoch);
                exchange.snapshot = self.core.handle(download).response;
            }
        }
        self.compare_response(step, &response, exchange.call.response.as_ref().ok_or("the core does not respond")?)
    }

    fn compare_response(&self, step: &DetailedStep, response: &Message, actual: &QuorumResponse) -> Compared {
        let (names, known) = (self.names, &actual.known);
        same(
            "the response's epoch and leader",
            (known.epoch, known.leader),
            (response.epoch, response.leader.map(id)),
        )?;
        let (granted, end) = (step.request.map(|request| request.body), names.end(response.log.log_end()));
        let body = match &actual.answer {
            Ok(QuorumReply::Vote(true)) if granted == Some(Body::PreVote) => Body::PreVoted,
            Ok(QuorumReply::Vote(true)) => Body::Voted,
            Ok(QuorumReply::Records { .. }) => Body::Records,
            Ok(QuorumReply::Diverging(_)) => Body::Diverging,
            Ok(QuorumReply::Snapshot(_)) => Body::Snapshot,
            _ => Body::Plain,
        };
        same("the response", body, response.body)?;
        match &actual.answer {
            Ok(QuorumReply::Diverging(at)) => same("the divergence", *at, names.end(response.end)),
            Ok(QuorumReply::Snapshot(snapshot)) => same("the snapshot", *snapshot, end),
            Ok(QuorumReply::Records { records, high_watermark }) => {
                let batches = batch::split_fetched(records).map_err(|error| format!("{error:?}"))?;
                let last =
                    batches.last().map(|b| LogEnd { epoch: b.header.leader_epoch, offset: b.header.next_offset() });
                same("the records' end", last, Some(end).filter(|end| end.offset > names.offset(response.end.offset)))?;
                // The core announces no high watermark before it has committed a record of its epoch.
                let has_committed = i64::from(response.high_watermark) > step.handled.node(response.from).epoch_start();
                let expected = if has_committed { names.offset(response.high_watermark) } else { -1 };
                same("the response's high watermark", *high_watermark, expected)
            }
            _ => Ok(()),
        }
    }

    fn handle_response(
        &mut self,
        step: &DetailedStep,
        response: &Message,
        Exchange { call, snapshot, .. }: Exchange,
    ) -> Compared {
        let (node, old, new) = (response.to, step.before.node(response.to), step.after.node(response.to));
        self.core.deliver(&call);
        if !response.body.is_fetched() {
            return Ok(());
        }
        let is_taken = new.is(Role::Follower) && new.standing.epoch == response.epoch;
        let is_prompt = step.delivery().is_some() && response.body == Body::Records;
        self.in_touch[usize::from(node)] = is_taken && is_prompt;
        // A node that learns of its leader from a response stores that first, and then fetches again.
        if is_taken && new.standing != old.standing {
            let mut again = self.next_fetch(node)?;
            again.response.clone_from(&call.response);
            self.core.deliver(&again);
        }
        if snapshot.is_some() && (new.log, new.snapshot) != (old.log, old.snapshot) {
            let mut download = self.next_fetch(node)?;
            download.response = snapshot;
            self.core.deliver(&download);
        }
        match call.response {
            Some(QuorumResponse { answer: Ok(QuorumReply::Records { high_watermark, .. }), .. })
                if is_taken || new.high_watermark > old.high_watermark =>
            {
                let (known, expected) = (self.machine(node).high_watermark(), self.names.offset(old.log.len() as u8));
                same("the follower's high watermark", known, known.max(high_watermark.min(expected)))
            }
            _ => Ok(()),
        }
    }
}
