//! Carries the core's requests and responses where the model's go, and compares them.

use bellwether_core::{QuorumAnswer, QuorumRequest, QuorumResponse, SnapshotDownload};
use bellwether_model::quorum::state::{Body, Message};
use bellwether_model::quorum::{Action, Delivery};
use bellwether_trace::{LogEnd, QuorumRole as Role};
use bellwether_wire::batch;

use super::{Followed, Replay, same};
use crate::coordinate::quorum::{Call, FETCH_TIMEOUT, Fault, endpoint};
use crate::paths::quorum::names::{id, replica};
use crate::paths::quorum::step::Step;

/// A request of the core, with its response once there is one.
#[derive(Clone)]
pub(in crate::paths::quorum) struct Exchange {
    call: Call,
    /// The snapshot that the response names. In the model, it is part of the answer.
    snapshot: Option<QuorumResponse>,
    /// The sender's number of rounds when it asked.
    pub round: u32,
}

impl Replay {
    /// Takes the part of a step that consists of messages.
    pub(super) fn exchange(&mut self, step: &Step) -> Followed {
        let Some(first) = step.request.or(step.answer) else { return Ok(()) };
        let mut exchange = match step.action {
            Action::Arrive { .. } => self.late[&first].clone(),
            _ => self.send(step, &first)?,
        };
        if let Some(request) = step.received() {
            self.receive(step, request, &mut exchange)?;
        }
        match step.delivery() {
            Some(Delivery::LateRequest) => self.late.extend(step.request.map(|request| (request, exchange))),
            Some(Delivery::LateAnswer) => self.late.extend(step.answer.map(|answer| (answer, exchange))),
            _ => step.heard().map_or(Ok(()), |answer| self.hear(step, answer, exchange))?,
        }
        Ok(())
    }

    /// Waits for a node's next request of some kind. It gives up all its requests, so that it can repeat them.
    fn next_call(&mut self, node: u8, is_wanted: impl Fn(&Call) -> bool) -> Option<Call> {
        [20, FETCH_TIMEOUT].into_iter().find_map(|wait| {
            self.core.now += wait;
            let calls = self.core.calls(id(node));
            calls.iter().for_each(|call| self.core.deliver(call));
            calls.into_iter().find(&is_wanted)
        })
    }

    fn next_fetch(&mut self, node: u8) -> Followed<Call> {
        let is_fetch =
            |call: &Call| matches!(call.call.request, QuorumRequest::Fetch(_) | QuorumRequest::FetchSnapshot(_));
        self.next_call(node, is_fetch).ok_or_else(|| format!("node {node} does not fetch"))
    }

    fn send(&mut self, step: &Step, request: &Message) -> Followed<Exchange> {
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

    fn receive(&mut self, step: &Step, request: &Message, exchange: &mut Exchange) -> Followed {
        let to = id(request.to);
        if step.delivery() == Some(Delivery::Interrupted) {
            self.core.node(to).fault = Some(Fault::KilledBefore);
            exchange.call = self.core.answer(exchange.call.clone());
            self.core.node(to).fault = None;
            self.start(request.to);
            return Ok(());
        }
        exchange.call = self.core.answer(exchange.call.clone());
        if matches!(exchange.call.call.request, QuorumRequest::End(..)) {
            self.in_touch[usize::from(request.to)] = false;
        }
        let Some(answer) = step.answer else { return Ok(()) };
        if let QuorumRequest::Fetch(fetch) = exchange.call.call.request {
            let batches = match step.action {
                Action::Fetch { withheld: 1.., .. } => answer.log.len() - request.end.offset as usize,
                _ => usize::MAX,
            };
            let host = &*self.core.node(to);
            let read = |range| Ok(host.disk.read(range, batches));
            exchange.call.response = host.machine.as_ref().map(|machine| machine.answer_fetch(&fetch, read));
            if let Some(QuorumResponse { answer: Ok(QuorumAnswer::Snapshot(end)), .. }) = exchange.call.response {
                let mut download = exchange.call.clone();
                download.call.request = SnapshotDownload::new(end).request(fetch.replica, fetch.epoch);
                exchange.snapshot = self.core.answer(download).response;
            }
        }
        self.compare_answer(step, &answer, exchange.call.response.as_ref().ok_or("the core does not answer")?)
    }

    fn compare_answer(&self, step: &Step, answer: &Message, response: &QuorumResponse) -> Followed {
        let (names, known) = (self.names, &response.known);
        same("the answer's epoch and leader", (known.epoch, known.leader), (answer.epoch, answer.leader.map(id)))?;
        let (granted, end) = (step.request.map(|request| request.body), names.end(answer.log.log_end()));
        let body = match &response.answer {
            Ok(QuorumAnswer::Vote(true)) if granted == Some(Body::PreVote) => Body::PreVoted,
            Ok(QuorumAnswer::Vote(true)) => Body::Voted,
            Ok(QuorumAnswer::Records { .. }) => Body::Records,
            Ok(QuorumAnswer::Diverging(_)) => Body::Diverging,
            Ok(QuorumAnswer::Snapshot(_)) => Body::Snapshot,
            _ => Body::Plain,
        };
        same("the answer", body, answer.body)?;
        match &response.answer {
            Ok(QuorumAnswer::Diverging(at)) => same("the divergence", *at, names.end(answer.end)),
            Ok(QuorumAnswer::Snapshot(snapshot)) => same("the snapshot", *snapshot, end),
            Ok(QuorumAnswer::Records { records, high_watermark }) => {
                let batches = batch::split_fetched(records).map_err(|error| format!("{error:?}"))?;
                let last =
                    batches.last().map(|b| LogEnd { epoch: b.header.leader_epoch, offset: b.header.next_offset() });
                same("the records' end", last, Some(end).filter(|end| end.offset > names.offset(answer.end.offset)))?;
                // The core announces no high watermark before it has committed a record of its epoch.
                let has_committed = i64::from(answer.high_watermark) > step.handled.node(answer.from).epoch_start();
                let due = if has_committed { names.offset(answer.high_watermark) } else { -1 };
                same("the answer's high watermark", *high_watermark, due)
            }
            _ => Ok(()),
        }
    }

    fn hear(&mut self, step: &Step, answer: &Message, Exchange { call, snapshot, .. }: Exchange) -> Followed {
        let (node, old, new) = (answer.to, step.before.node(answer.to), step.after.node(answer.to));
        self.core.deliver(&call);
        if !answer.body.is_fetched() {
            return Ok(());
        }
        let is_taken = new.is(Role::Follower) && new.standing.epoch == answer.epoch;
        let is_prompt = step.delivery().is_some() && answer.body == Body::Records;
        self.in_touch[usize::from(node)] = is_taken && is_prompt;
        // A node that learns of its leader from an answer stores that first, and asks again.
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
            Some(QuorumResponse { answer: Ok(QuorumAnswer::Records { high_watermark, .. }), .. })
                if is_taken || new.high_watermark > old.high_watermark =>
            {
                let (known, due) = (self.machine(node).high_watermark(), self.names.offset(old.log.len() as u8));
                same("the follower's high watermark", known, known.max(high_watermark.min(due)))
            }
            _ => Ok(()),
        }
    }
}
