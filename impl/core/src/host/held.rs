//! Responses from a coordinator's memory, which wait until it has confirmed that it has no successor.
//!
//! A coordinator can be deposed without knowing it. A response that waits for a record of its own is safe, because a
//! deposed coordinator commits nothing. Any other response may be outdated, so the coordinator holds it while the host
//! runs a round of [`Confirmation`](super::Confirmation). A round shows only that there was no successor when the round
//! began, so a response that is decided during a round waits for the next one.

use std::collections::VecDeque;

use bellwether_trace::{Event, HeldResponse, Rule, TopicPartition};

use super::HostEffect;
use crate::{Rules, Token};

/// The responses that a coordinator holds.
#[derive(Debug)]
pub struct HeldResponses<R> {
    tp: TopicPartition,
    rules: Rules,
    /// Turns a response into NOT_COORDINATOR.
    not_coordinator: fn(R) -> R,
    requires_confirmation: bool,
    /// The number of the next response.
    next: u64,
    /// By ascending number.
    queue: VecDeque<Held<R>>,
}

#[derive(Debug)]
struct Held<R> {
    number: u64,
    is_traced: bool,
    token: Token,
    response: R,
}

/// Stands for the responses that were held when a round began.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Round {
    /// The number of the first response that came too late for the round.
    end: u64,
}

impl<R> HeldResponses<R> {
    pub(crate) fn new(tp: TopicPartition, rules: Rules, not_coordinator: fn(R) -> R) -> HeldResponses<R> {
        HeldResponses { tp, rules, not_coordinator, requires_confirmation: false, next: 0, queue: VecDeque::new() }
    }

    /// The host says before each request or timer whether the partition has other replicas. Without any, there can be
    /// no successor, and no response is held. That is the initial state.
    pub fn require_confirmation(&mut self, has_other_replicas: bool) {
        self.requires_confirmation = has_other_replicas;
    }

    /// Sends a response that `rule` applies to, or holds it: event `coordinator-hold`, before the response's own
    /// `event`. If the trace does not show the response, it does not show the wait either.
    pub(crate) fn respond(
        &mut self,
        rule: Rule,
        event: Option<Event>,
        token: Token,
        response: R,
        fx: &mut Vec<HostEffect<R>>,
    ) {
        if self.rules.holds(rule, !self.requires_confirmation) {
            fx.extend(event.map(HostEffect::Trace));
            return fx.push(HostEffect::Reply { token, response });
        }
        let number = self.next;
        self.next += 1;
        self.queue.push_back(Held { number, is_traced: event.is_some(), token, response });
        if let Some(event) = event {
            fx.push(HostEffect::Trace(Event::CoordinatorHold(HeldResponse { tp: self.tp, response: number })));
            fx.push(HostEffect::Trace(event));
        }
    }

    /// The number of responses that wait.
    pub fn waiting(&self) -> usize {
        self.queue.len()
    }

    /// The host calls this before it sends the requests of a round. `None` if no response waits.
    pub fn begin_round(&self) -> Option<Round> {
        (!self.queue.is_empty()).then_some(Round { end: self.next })
    }

    /// Sends the responses of a round that has succeeded: event `coordinator-release` for each.
    pub fn release(&mut self, round: Round, fx: &mut Vec<HostEffect<R>>) {
        let confirmed = self.queue.partition_point(|held| held.number < round.end);
        for Held { number, is_traced, token, response } in self.queue.drain(..confirmed) {
            if is_traced {
                fx.push(HostEffect::Trace(Event::CoordinatorRelease(HeldResponse { tp: self.tp, response: number })));
            }
            fx.push(HostEffect::Reply { token, response });
        }
    }

    /// A round has failed, or the coordinator resigns. All waiting requests get NOT_COORDINATOR, which makes clients
    /// look up the coordinator and try again.
    pub fn refuse(&mut self, fx: &mut Vec<HostEffect<R>>) {
        for Held { token, response, .. } in self.queue.drain(..) {
            fx.push(HostEffect::Reply { token, response: (self.not_coordinator)(response) });
        }
    }
}
