//! Requests and answers: delivered at once, lost, or late.

use super::Step;
use crate::quorum::action::Delivery;
use crate::quorum::guards;
use crate::quorum::state::{Body, Message, Node};

impl Step<'_> {
    /// A request that names the end of its sender's log.
    pub(super) fn request(&self, body: Body, from: u8, to: u8) -> Message {
        let node = self.state.node(from);
        Message { body, from, to, epoch: node.standing.epoch, end: node.log.log_end(), ..Message::default() }
    }

    /// A message that names its sender's leader.
    pub(super) fn message(&self, body: Body, from: u8, to: u8) -> Message {
        let standing = self.state.node(from).standing;
        Message { body, from, to, epoch: standing.epoch, leader: standing.leader, ..Message::default() }
    }

    pub(super) fn send(&mut self, request: Message, delivery: Delivery, withheld: u8) -> Option<()> {
        if delivery == Delivery::LateRequest {
            return self.delay(request);
        }
        let before = (delivery == Delivery::Interrupted).then(|| *self.state.node(request.to));
        let mut answer = self.handle(&request);
        if withheld > 0 {
            let end = answer.log.end.checked_sub(withheld)?;
            (answer.body == Body::Records && i64::from(end) >= request.end.offset).then_some(())?;
            answer.log = answer.log.prefix(end);
        }
        match delivery {
            Delivery::Unanswered => self.state.used.lost += 1,
            Delivery::LateAnswer => self.delay(answer)?,
            Delivery::Interrupted => self.interrupt(before?, &answer)?,
            _ => self.hear(&answer)?,
        }
        Some(())
    }

    /// A voter crashes with the election state that it had `before` it granted a vote.
    fn interrupt(&mut self, before: Node, answer: &Message) -> Option<()> {
        (answer.body == Body::Voted).then_some(())?;
        let sent = guards::may_send_vote(self.rules, false).is_ok();
        let voter = self.state.node_mut(answer.from);
        *voter = Node { ballot: if sent { voter.ballot } else { before.ballot }, ..before };
        self.crash(answer.from, 0)?;
        if sent { self.hear(answer) } else { Some(()) }
    }

    fn delay(&mut self, message: Message) -> Option<()> {
        *self.state.late.iter_mut().find(|slot| slot.is_none())? = Some(message);
        self.state.used.late += 1;
        Some(())
    }

    pub(super) fn drop_late(&mut self, dropped: impl Fn(&Message) -> bool) {
        for slot in &mut self.state.late {
            slot.take_if(|message| dropped(message));
        }
    }

    pub(super) fn arrive(&mut self, nth: u8) -> Option<()> {
        let message = self.state.late.get_mut(usize::from(nth))?.take()?;
        if !message.body.is_request() {
            return self.hear(&message);
        }
        self.handle(&message);
        Some(())
    }

    fn handle(&mut self, request: &Message) -> Message {
        let (state, me) = (&*self.state, request.to);
        let body = match request.body {
            Body::Fetch => return self.serve(request),
            // The only voter ignores the elections of others.
            _ if self.model.voters(state, me).count() == 1 && self.model.votes(state, me) => None,
            _ => {
                self.learn(request);
                self.grant(request)
            }
        };
        self.message(body.unwrap_or(Body::Plain), me, request.from)
    }

    fn hear(&mut self, answer: &Message) -> Option<()> {
        self.learn(answer);
        match answer.body {
            Body::PreVoted | Body::Voted => self.count(answer),
            body if body.is_fetched() => self.follow(answer),
            _ => Some(()),
        }
    }

    fn learn(&mut self, message: &Message) {
        // A node with a new disk may hear of its own earlier leadership.
        let leader = message.leader.filter(|leader| *leader != message.to);
        self.transition(message.to, |standing| standing.learn(message.epoch, leader));
    }

    pub(super) fn cut(&mut self, from: u8, to: u8) {
        self.state.node_mut(from).cut = self.state.node(from).cut.with(to);
        self.state.calm = true;
    }

    pub(super) fn stop(&mut self, node: u8) {
        *self.state.node_mut(node) = Node {
            stopped: true,
            new_disk: self.state.node(node).new_disk,
            cut: self.state.node(node).cut,
            ..Node::default()
        };
        self.drop_late(|message| message.to == node);
        self.state.calm = true;
    }
}
