//! The network: a request or a response is delivered at once, lost, or delayed.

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
        let mut response = self.handle(&request);
        if withheld > 0 {
            let end = response.log.end.checked_sub(withheld)?;
            (response.body == Body::Records && i64::from(end) >= request.end.offset).then_some(())?;
            response.log = response.log.prefix(end);
        }
        match delivery {
            Delivery::Unanswered => self.state.used.lost += 1,
            Delivery::LateAnswer => self.delay(response)?,
            Delivery::Interrupted => self.interrupt(before?, &response)?,
            _ => self.hear(&response)?,
        }
        Some(())
    }

    /// A voter crashes after it granted a vote, and before the vote was on disk. It restarts with the state that it had
    /// `before`. Only the mutant without quorum.vote-durable has sent the vote by then.
    fn interrupt(&mut self, before: Node, response: &Message) -> Option<()> {
        (response.body == Body::Voted).then_some(())?;
        let sent = guards::may_send_vote(self.rules, false).is_ok();
        let voter = self.state.node_mut(response.from);
        *voter = Node { ballot: if sent { voter.ballot } else { before.ballot }, ..before };
        self.crash(response.from, 0)?;
        if sent { self.hear(response) } else { Some(()) }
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

    fn hear(&mut self, response: &Message) -> Option<()> {
        self.learn(response);
        match response.body {
            Body::PreVoted | Body::Voted => self.count(response),
            body if body.is_fetched() => self.follow(response),
            _ => Some(()),
        }
    }

    fn learn(&mut self, message: &Message) {
        // A node that has lost its disk may get a message that names the node itself as the leader. It ignores that
        // leader.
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
