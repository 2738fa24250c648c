//! A replica and its disk: fetches, flushes, snapshots and crashes.

use bellwether_trace::QuorumRole as Role;

use super::Step;
use crate::quorum::action::Call;
use crate::quorum::guards;
use crate::quorum::log::Entry;
use crate::quorum::state::{Body, GONE, Incident, Message, Node};

impl Step<'_> {
    pub(super) fn fetch(&mut self, Call { from, to, delivery }: Call, withheld: u8) -> Option<()> {
        let (node, voter) = (self.state.node(from), self.model.votes(self.state, from));
        // To find the leader, an unattached node or an observer may fetch from any controller.
        let follows = node.is(Role::Follower) && (node.standing.leader == Some(to) || !voter);
        (follows || node.is(Role::Unattached)).then_some(())?;
        guards::may_fetch(self.rules, voter, node.log.end.into(), node.flushed.into()).ok()?;
        // The node has stopped waiting for its previous fetch to that receiver. It would recognise that response by its
        // correlation id, and ignore it.
        self.drop_late(|late| late.body.is_fetched() && (late.from, late.to) == (to, from));
        self.send(self.request(Body::Fetch, from, to), delivery, withheld)
    }

    /// A follower handles its leader's response to a fetch.
    pub(super) fn follow(&mut self, response: &Message) -> Option<()> {
        let (rules, has_pre_votes) = (self.rules, self.has_pre_votes());
        let node = self.state.node_mut(response.to);
        if !node.is(Role::Follower) || node.standing.accepts_response(rules, response.epoch).is_err() {
            return Some(());
        }
        node.fetched = has_pre_votes;
        let committed = node.high_watermark.into();
        match response.body {
            Body::Records if response.end.offset == i64::from(node.log.end) => {
                response.log.iter().skip(node.log.len()).try_for_each(|record| node.log.push(*record))?;
                let (leaders, end) = (response.high_watermark.into(), node.log.end.into());
                node.high_watermark = guards::follower_high_watermark(committed, leaders, end) as u8;
            }
            Body::Diverging => {
                let offset = guards::truncation(response.end, node.log.epoch_end(response.end.epoch));
                if guards::may_truncate(rules, offset, committed).is_ok() {
                    node.log = node.log.prefix(node.snapshot.max(offset as u8));
                    node.flushed = node.flushed.min(node.log.end);
                }
            }
            Body::Snapshot if guards::may_truncate(rules, response.log.end.into(), committed).is_ok() => {
                (node.log, node.snapshot, node.flushed) = (response.log, response.log.end, response.log.end);
                node.high_watermark = node.high_watermark.max(response.log.end);
                self.state.history.note(Incident::Installed, true);
            }
            _ => {}
        }
        Some(())
    }

    pub(super) fn flush(&mut self, me: u8) {
        let node = self.state.node_mut(me);
        node.flushed = node.log.end;
    }

    pub(super) fn snapshot(&mut self, me: u8, offset: u8) -> Option<()> {
        let node = self.state.node_mut(me);
        (node.snapshot < offset && offset <= node.log.end).then_some(())?;
        guards::may_snapshot(self.rules, offset.into(), node.high_watermark.into()).ok()?;
        (node.snapshot, node.flushed) = (offset, node.flushed.max(offset));
        self.state.used.snapshots += 1;
        Some(())
    }

    pub(super) fn crash(&mut self, me: u8, lost: u8) -> Option<()> {
        let node = self.state.node_mut(me);
        let before = node.log;
        let kept = before.end.checked_sub(lost).filter(|kept| *kept >= node.flushed)?;
        (node.log, node.flushed, node.high_watermark) = (before.prefix(kept), kept, node.snapshot);
        node.forget_role();
        node.enter(node.standing.restart(self.rules, me, node.log.log_end()));
        // Only the mutant without quorum.never-lead-again restarts as the leader.
        if node.is(Role::Leader) {
            self.append(me, Entry::Start)?;
        }
        let rewritten = !before.matches(&self.state.node(me).log);
        self.state.history.note(Incident::Rewritten, rewritten);
        self.drop_late(|late| late.to == me && !late.body.is_request());
        self.state.used.crashes += 1;
        Some(())
    }

    pub(super) fn wipe(&mut self, me: u8) {
        *self.state.node_mut(me) = Node { new_disk: true, ..Node::default() };
        self.drop_late(|late| late.from == me || late.to == me && !late.body.is_request());
        // With a new disk the node is another replica. Other nodes' votes for it, and the offsets that they recorded
        // for it as an observer, belong to the old replica.
        let renamed = |candidate| if candidate == me { GONE } else { candidate };
        for other in self.model.nodes() {
            let listed = self.model.voters(self.state, other).nodes.contains(me);
            let other = self.state.node_mut(other);
            other.standing.voted = other.standing.voted.map(renamed);
            other.ballot = other.ballot.map(|(epoch, candidate)| (epoch, renamed(candidate)));
            if !listed {
                other.matched[usize::from(me)] = 0;
            }
        }
    }
}
