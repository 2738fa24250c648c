//! The exchanges of a deposed coordinator. It has a writer of its own, whose log is never committed any further.

use bellwether_model::groups::MemberId;

use super::{Input, Step, Writer};

impl Writer {
    pub(super) fn depose(&mut self, keep: u8) {
        let waiting = std::mem::take(&mut self.waiting);
        let deposed = Writer { exchanges: Vec::new(), ends: self.ends.clone(), waiting, deposed: None, ..*self };
        self.deposed = Some(Box::new(deposed));
        self.ends.truncate(keep.into());
        self.begin(Input::Depose { log_end: self.end() });
    }

    /// Writes a step as the deposed coordinator sees it. Only the sender waits for a response.
    pub(super) fn write_deposed(&mut self, step: &Step, sender: Option<MemberId>) {
        let deposed = self.deposed.as_mut().expect("a coordinator has been deposed");
        deposed.step = self.step;
        deposed.write(step);
        for mut exchange in deposed.exchanges.drain(..) {
            exchange.is_deposed = true;
            exchange.responses.retain(|(member, _)| Some(*member) == sender);
            self.exchanges.push(exchange);
        }
    }
}
