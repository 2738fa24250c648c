//! A step of the model, with the messages that are exchanged in it.

use bellwether_model::quorum::state::{Body, Message};
use bellwether_model::quorum::{Action, Call, Delivery, Quorum, State};
use bellwether_trace::QuorumRole as Role;
use stateright::Model;

use crate::model_based::walker::Step;

/// One step of a path.
pub(super) struct DetailedStep {
    pub action: Action,
    pub before: State,
    /// The state after the request is handled, and before its response is delivered.
    pub handled: State,
    pub after: State,
    /// The request that is sent, or that arrives late.
    pub request: Option<Message>,
    /// The response that is sent, or that arrives late. A late request has none.
    pub response: Option<Message>,
}

impl DetailedStep {
    /// None if the model has no such step.
    pub fn new(model: &Quorum, before: &State, action: Action) -> Option<DetailedStep> {
        let after = model.next_state(before, action).filter(|after| model.within_boundary(after))?;
        let mut step = DetailedStep { action, before: *before, handled: *before, after, request: None, response: None };
        // A state holds only late messages. So to find a step's messages, take the same step with a delayed delivery.
        let delayed = |delivery| {
            let late = match action {
                Action::Vote { call } => Action::Vote { call: Call { delivery, ..call } },
                Action::Announce { call } => Action::Announce { call: Call { delivery, ..call } },
                Action::Fetch { call, withheld } => Action::Fetch { call: Call { delivery, ..call }, withheld },
                _ => return None,
            };
            model.next_state(&State { late: Default::default(), ..*before }, late)
        };
        if let Action::Arrive { nth } = action {
            match before.late[usize::from(nth)]? {
                request if request.body.is_request() => (step.request, step.handled) = (Some(request), after),
                response => step.response = Some(response),
            }
        } else if let Some(delivery) = step.delivery() {
            step.request = delayed(Delivery::LateRequest)?.late[0];
            if delivery != Delivery::LateRequest {
                step.handled = delayed(Delivery::LateAnswer)?;
                step.response = step.handled.late[0];
            }
        }
        Some(step)
    }

    /// How the request of this step is delivered.
    pub fn delivery(&self) -> Option<Delivery> {
        match self.action {
            Action::Vote { call } | Action::Announce { call } | Action::Fetch { call, .. } => Some(call.delivery),
            _ => None,
        }
    }

    /// The request that reaches its receiver.
    pub fn received(&self) -> Option<&Message> {
        self.request.as_ref().filter(|_| self.delivery() != Some(Delivery::LateRequest))
    }

    /// The response that reaches its receiver.
    pub fn delivered_response(&self) -> Option<&Message> {
        self.response.as_ref().filter(|response| match self.delivery() {
            None | Some(Delivery::Answered) => true,
            // Only a mutant sends its vote before the crash.
            Some(Delivery::Interrupted) => self.before.node(response.to).votes != self.after.node(response.to).votes,
            Some(_) => false,
        })
    }

    /// The observer that stands for election because of the request that it has received.
    pub fn standing_observer(&self) -> Option<u8> {
        let node = self.received().filter(|request| request.body == Body::PreVote)?.to;
        let (old, new) = (self.before.node(node), self.handled.node(node));
        (new.is(Role::Prospective) && new.standing != old.standing).then_some(node)
    }

    /// The node that starts again.
    pub fn restarted(&self) -> Option<u8> {
        match self.action {
            Action::Crash { node, .. } | Action::Wipe { node } => Some(node),
            Action::Vote { call } if call.delivery == Delivery::Interrupted => Some(call.to),
            _ => None,
        }
    }

    /// The step without its messages.
    pub fn plain(&self) -> Step<State, Action> {
        Step { before: self.before, action: self.action, after: self.after }
    }
}
