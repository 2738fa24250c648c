//! The leader: it appends records, serves fetches, commits, and changes the voters.

use bellwether_trace::QuorumRole as Role;

use super::Step;
use crate::quorum::guards;
use crate::quorum::log::{Entry, Record, Voters};
use crate::quorum::state::{Body, Incident, Message};

impl Step<'_> {
    pub(super) fn append(&mut self, me: u8, entry: Entry) -> Option<()> {
        let node = self.state.node_mut(me);
        node.is(Role::Leader).then_some(())?;
        node.log.push(Record { epoch: node.epoch(), entry })
    }

    pub(super) fn activate(&mut self, me: u8) -> Option<()> {
        let node = self.state.node_mut(me);
        (node.is(Role::Leader) && node.replayed.is_none()).then_some(())?;
        let committed = node.high_watermark.into();
        guards::may_activate(self.rules, committed, node.epoch_start(), committed).ok()?;
        node.replayed = Some(node.epoch_start().min(committed) as u8);
        self.state.history.writer = node.epoch().max(self.state.history.writer);
        Some(())
    }

    pub(super) fn decide(&mut self, me: u8) -> Option<()> {
        self.state.node(me).replayed?;
        self.state.used.records += 1;
        self.append(me, Entry::Decision)
    }

    pub(super) fn change(&mut self, me: u8, voter: u8) -> Option<()> {
        let (node, old) = (self.state.node(me), self.model.voters(self.state, me));
        let last_change = node.log.changes().next().map_or(0, |(end, _)| end);
        guards::may_change_voters(self.rules, node.high_watermark.into(), node.epoch_start(), last_change.into())
            .ok()?;
        let adds = !old.nodes.contains(voter);
        let nodes = if adds { old.nodes.with(voter) } else { old.nodes.without(voter) };
        (!nodes.is_empty()).then_some(())?;
        let (added, removed) = (nodes.minus(old.nodes).len(), old.nodes.minus(nodes).len());
        guards::may_change_at_once(self.rules, added as usize, removed as usize).ok()?;
        if !adds && !self.model.is_among(self.state, voter, old) {
            // The removed voter has lost its disk, so the fetch offset that the leader recorded for it is obsolete.
            self.state.node_mut(me).matched[usize::from(voter)] = 0;
        }
        let new_disk = if self.state.node(voter).new_disk { adds } else { old.new_disk };
        self.state.used.changes += 1;
        self.append(me, Entry::Voters(Voters { nodes, new_disk }))
    }

    /// Handles a fetch, and returns the response.
    pub(super) fn serve(&mut self, request: &Message) -> Message {
        let (me, replica, end) = (request.to, request.from, request.end);
        let (node, plain) = (self.state.node(me), self.message(Body::Plain, me, replica));
        if node.standing.serves_fetch(self.rules, request.epoch).is_err() {
            return plain;
        }
        let snapshot = node.log.prefix(node.snapshot);
        let start = snapshot.log_end();
        // Send the snapshot if it has replaced the records that the replica needs, or the records that are needed to
        // compare the two logs.
        if end.epoch < start.epoch || end.offset <= start.offset && end != start {
            return Message { body: Body::Snapshot, log: snapshot, ..plain };
        }
        let epoch_end = node.log.epoch_end(end.epoch);
        if guards::is_prefix(self.rules, end, epoch_end).is_err() {
            return Message { body: Body::Diverging, end: epoch_end, ..plain };
        }
        let all = guards::may_send(self.rules, node.log.end.into(), node.flushed.into()).is_ok();
        let log = if all { node.log } else { node.log.prefix(node.flushed) };
        let voters = self.model.voters(self.state, me);
        // A voter that returns with another disk gets records like an observer, but its offset does not count.
        let other_disk = voters.nodes.contains(replica) && !self.model.is_among(self.state, replica, voters);
        if node.is(Role::Leader) && !other_disk {
            self.state.node_mut(me).matched[usize::from(replica)] = end.offset as u8;
            self.commit(me);
        }
        Message { body: Body::Records, end, log, high_watermark: self.state.node(me).high_watermark, ..plain }
    }

    /// A leader raises its high watermark as far as it may.
    pub(super) fn commit(&mut self, me: u8) {
        let node = self.state.node(me);
        let epoch_start = node.epoch_start();
        let allowed = |offset: &u8| {
            let support = self.model.support(self.state, me, |voter| node.matched[usize::from(voter)] >= *offset);
            guards::may_commit(self.rules, (*offset).into(), epoch_start, node.flushed.into(), support).is_ok()
        };
        if let Some(offset) = (node.high_watermark + 1..=node.log.end).rfind(allowed) {
            self.state.node_mut(me).high_watermark = offset;
            self.note_commit(me);
        }
        let node = self.state.node_mut(me);
        node.matched = node.matched.map(|offset| if offset > node.high_watermark { offset } else { 0 });
    }

    /// Adds the newly committed records to the history that the invariants read.
    fn note_commit(&mut self, me: u8) {
        let (node, voters) = (*self.state.node(me), self.model.voters(self.state, me));
        let history = &mut self.state.history;
        for (at, record) in node.log.iter().enumerate().take(node.high_watermark.into()) {
            let stale = record.entry == Entry::Decision && record.epoch < history.writer;
            history.note(Incident::StaleWrite, stale && history.committed.get(at) != Some(record));
            if at == history.committed.len() {
                history.committed.push(*record);
                (history.committed_in[at], history.committed_by) = (node.epoch(), voters);
            }
        }
    }
}
