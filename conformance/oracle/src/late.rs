//! Late messages. The model keeps only the requests that a sender still waits for. The oracle also keeps requests that
//! the sender has abandoned or forgotten, because they may still arrive.

use bellwether_model::replication::{Alter, AlterStatus, BrokerId, EpochRuns, Flight, Phase};
use bellwether_trace::{ErrorCode, Event, NodeId};

use super::events::members;
use super::names::Nodes;
use super::partition::{PartitionOracle, Reason};

/// Maximum number of abandoned fetches to keep, for each sender and receiver.
const MAX_ABANDONED: usize = 4;
/// Maximum number of forgotten AlterPartition requests to keep for each sender. The limit is high because a request may
/// be delayed for a long time, while later requests to other controllers overtake it.
const MAX_FORGOTTEN: usize = 64;

impl PartitionOracle {
    /// Handles the controller's decision on an AlterPartition request that is a retry, or that its sender has
    /// forgotten. A sender retries after a lost response, and forgets a request when it restarts or stops being a
    /// replica.
    pub(super) fn decide_again(
        &mut self,
        nodes: &Nodes,
        node: NodeId,
        sender: BrokerId,
        event: &Event,
    ) -> Option<Result<(), Reason>> {
        let Event::AlterPartition { broker_epoch, leader_epoch, partition_epoch, isr, .. } = event else { return None };
        let is_it = |a: &Alter| {
            let epochs = (i64::from(a.leader_epoch), i64::from(a.partition_epoch));
            epochs == (i64::from(*leader_epoch), i64::from(*partition_epoch))
                && nodes.broker_epoch(self.names.node(sender), a.incarnation) == *broker_epoch
                && members(&self.names, nodes, a) == *isr
        };
        let present = self.state.broker(sender)?.alter;
        let forgotten = self.forgotten_alters.iter().find(|(b, a)| *b == sender && is_it(a)).map(|(_, a)| *a);
        let forgotten = forgotten.filter(|_| !present.as_ref().is_some_and(is_it));
        let place = &mut self.state.brokers.get_mut(usize::from(sender))?.alter;
        *place = Some(Alter { status: AlterStatus::Sent, ..forgotten.or(present)? });
        if let Some(answered) = present.filter(|a| forgotten.is_none() && a.status != AlterStatus::Sent) {
            remember(&mut self.forgotten_alters, MAX_FORGOTTEN, (sender, answered), |(b, _)| *b == sender);
        }
        forgotten?;
        let result = self.follow(nodes, node, event);
        self.state.brokers.get_mut(usize::from(sender))?.alter = present;
        Some(result)
    }

    /// Selects the response that the sender received, since the controller may have decided its request more than once.
    pub(super) fn hear(&mut self, sender: BrokerId, heard: ErrorCode) {
        let Some(alter) = self.state.brokers.get_mut(usize::from(sender)).and_then(|b| b.alter.as_mut()) else {
            return;
        };
        let has_error = |a: &Alter| matches!(a.status, AlterStatus::Decided { error, .. } if error == heard);
        let is_same_request = |a: &Alter| Alter { status: alter.status, ..*a } == *alter;
        let other = self
            .forgotten_alters
            .iter()
            .find(|(b, a)| *b == sender && has_error(a) && is_same_request(a))
            .map(|(_, a)| *a);
        if let Some(other) = other.filter(|_| alter.status != AlterStatus::Sent && !has_error(alter)) {
            *alter = other;
        }
        self.forgotten_alters.retain(|(b, a)| *b != sender || a.status == AlterStatus::Sent);
    }

    /// Keeps an AlterPartition request that its sender has forgotten.
    pub(super) fn keep_request(&mut self, sender: BrokerId, alter: Alter) {
        let gone = self.state.view(sender).is_some_and(|v| !v.replicas.contains(sender));
        let Some(b) = self.state.brokers.get_mut(usize::from(sender)) else { return };
        if gone {
            b.alter = None;
        }
        let sent = |a: Alter| Alter { status: AlterStatus::Sent, ..a };
        let kept = (sender, sent(alter));
        if b.alter.map(sent) == Some(kept.1) || self.forgotten_alters.contains(&kept) {
            return;
        }
        remember(&mut self.forgotten_alters, MAX_FORGOTTEN, kept, |(b, _)| *b == sender);
    }

    /// Takes a step with an abandoned fetch, if the event matches that fetch and not the current one.
    pub(super) fn abandoned_step(
        &mut self,
        nodes: &Nodes,
        node: NodeId,
        event: &Event,
        follower: BrokerId,
        leader: BrokerId,
        matches_event: impl Fn(&Flight<EpochRuns>) -> bool,
    ) -> Option<Result<(), Reason>> {
        let slot = self.state.broker(follower)?.fetch_to(leader).cloned();
        if slot.as_ref().is_some_and(&matches_event) {
            return None;
        }
        let place = self.abandoned.iter().position(|(f, flight)| *f == follower && matches_event(flight))?;
        let starts_before = self.starts.clone();
        let (_, old) = self.abandoned.remove(place);
        let asks = |f: &Flight<EpochRuns>| (f.leader_epoch, f.fetch_offset, f.last_fetched_epoch, f.incarnation);
        let same = slot.as_ref().is_some_and(|slot| asks(slot) == asks(&old));
        self.put_back(follower, old);
        if let Err(why) = self.follow(nodes, node, event) {
            return Some(Err(why));
        }
        self.starts.response_ignored(&starts_before, same);
        let old = self.state.broker(follower).and_then(|b| b.fetch_to(leader)).cloned();
        let fetches = &mut self.state.brokers.get_mut(usize::from(follower))?.fetches;
        fetches.retain(|f| f.leader != leader);
        let incarnation = self.state.broker(follower).map(|b| b.incarnation);
        let parked =
            old.filter(|f| f.phase == Phase::Received || (is_answered(f) && Some(f.incarnation) == incarnation));
        // A fetch received later supersedes a parked one, even if it was sent earlier.
        let superseded =
            slot.as_ref().is_some_and(|f| f.phase == Phase::Received) && matches!(event, Event::Receive { .. });
        if let Some(slot) = slot.filter(|_| !superseded) {
            self.put_back(follower, slot);
        }
        if let Some(parked) = parked {
            self.keep_abandoned(follower, parked);
        }
        Some(Ok(()))
    }

    pub(super) fn requests_to(&self, leader: BrokerId) -> Vec<(BrokerId, Flight<EpochRuns>)> {
        let to = |f: BrokerId| self.state.broker(f).and_then(|b| b.fetch_to(leader)).map(|flight| (f, flight.clone()));
        self.state.ids().filter_map(to).filter(|(_, f)| f.phase == Phase::Requested).collect()
    }

    pub(super) fn put_back(&mut self, follower: BrokerId, flight: Flight<EpochRuns>) {
        if let Some(b) = self.state.brokers.get_mut(usize::from(follower)) {
            b.fetches.retain(|o| o.leader != flight.leader);
            let at = b.fetches.partition_point(|o| o.leader < flight.leader);
            b.fetches.insert(at, flight);
        }
    }

    /// A new fetch replaces the previous one, whose response is then ignored.
    pub(super) fn give_up(&mut self, follower: BrokerId, leader: BrokerId) {
        let old = self.state.broker(follower).and_then(|b| b.fetch_to(leader)).cloned();
        if let Some(old) = old {
            self.keep_abandoned(follower, old);
        }
    }

    pub(super) fn keep_abandoned(&mut self, follower: BrokerId, flight: Flight<EpochRuns>) {
        let leader = flight.leader;
        remember(&mut self.abandoned, MAX_ABANDONED, (follower, flight), |(f, o)| *f == follower && o.leader == leader);
    }
}

/// Adds a message. If `most` similar messages are kept already, drops the oldest of them.
fn remember<T>(kept: &mut Vec<T>, most: usize, message: T, alike: impl Fn(&T) -> bool) {
    if kept.iter().filter(|m| alike(m)).count() >= most
        && let Some(oldest) = kept.iter().position(&alike)
    {
        kept.remove(oldest);
    }
    kept.push(message);
}

pub(super) fn is_answered(flight: &Flight<EpochRuns>) -> bool {
    matches!(flight.phase, Phase::Answered(_))
}
