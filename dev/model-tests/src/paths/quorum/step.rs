//! A step of the model, with the messages that are exchanged in it.

use bellwether_model::engine::Explore;
use bellwether_model::quorum::state::Message;
use bellwether_model::quorum::{Action, Call, Delivery, Quorum, State};
use stateright::Model;

/// One step of a path.
pub(super) struct Step {
    pub action: Action,
    pub before: State,
    /// The state after a request is handled, and before its answer is heard.
    pub handled: State,
    pub after: State,
    /// The request that is sent, or that arrives late.
    pub request: Option<Message>,
    /// The answer that is sent, or that arrives late. A late request has none.
    pub answer: Option<Message>,
}

impl Step {
    /// None if the model has no such step.
    pub fn new(model: &Quorum, before: &State, action: Action) -> Option<Step> {
        let after = model.next_state(before, action).filter(|after| model.within_boundary(after))?;
        let mut step = Step { action, before: *before, handled: *before, after, request: None, answer: None };
        // A state shows only late messages, so the model is asked what it would delay.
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
                answer => step.answer = Some(answer),
            }
        } else if let Some(delivery) = step.delivery() {
            step.request = delayed(Delivery::LateRequest)?.late[0];
            if delivery != Delivery::LateRequest {
                step.handled = delayed(Delivery::LateAnswer)?;
                step.answer = step.handled.late[0];
            }
        }
        Some(step)
    }

    /// What becomes of the request that is sent in this step.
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

    /// The answer that reaches its receiver.
    pub fn heard(&self) -> Option<&Message> {
        self.answer.as_ref().filter(|answer| match self.delivery() {
            None | Some(Delivery::Answered) => true,
            // Only a mutant's vote leaves before the crash.
            Some(Delivery::Interrupted) => self.before.node(answer.to).votes != self.after.node(answer.to).votes,
            Some(_) => false,
        })
    }

    /// The node that starts again.
    pub fn restarted(&self) -> Option<u8> {
        match self.action {
            Action::Crash { node, .. } | Action::Wipe { node } => Some(node),
            Action::Vote { call } if call.delivery == Delivery::Interrupted => Some(call.to),
            _ => None,
        }
    }

    pub fn describe(&self, model: &Quorum) -> String {
        format!("{:?}: {}", self.action, model.describe(&self.before, &self.action, &self.after))
    }
}
