//! Names the actions of the specification that a step of the model of replication stands for.

use bellwether_model::replication::step::is_move;
use bellwether_model::replication::{
    Action, Alter, Broker, BrokerId, BrokerSet, Config, FetchResponse, Log, Offset, PackedLog, Phase, decision,
    fetch_verdict, fetched_outcome, parked_response,
};
use bellwether_trace::{ErrorCode, FetchEffect, FetchResult};

use super::map::{added, from_one, incarnation, joining, or_none, position, view};
use super::{Names, State};
use crate::structure::Value;
use crate::tie::Calls;

pub(super) struct Explanation<'a> {
    pub names: &'a Names,
    pub config: &'a Config,
    pub before: &'a State,
    pub after: &'a State,
    pub calls: &'a mut Calls,
}

impl<'a> Explanation<'a> {
    /// False if the theorems leave the step out.
    pub(super) fn step(mut self, action: Action) -> bool {
        let (names, old, new) = (self.names, self.before.model.controller(), self.after.model.controller());
        let (v, m) = (from_one(new.partition_epoch), new.min_isr() as Value);
        let [replicas, isr, elr] = [new.replicas, new.isr, new.elr].map(|set| set.0.into());
        match action {
            _ if self.after.model.used.unclean > 0 => return false,
            // An operator's request or an AlterPartition ends a reassignment.
            _ if !new.replicas.includes(old.replicas) => {
                let (e, l) = (from_one(new.leader_epoch), new.leader.or(new.isr.iter().next()).unwrap_or(0).into());
                let has_leader = new.leader.is_some().into();
                let is_cancelled = matches!(action, Action::Reassign { target: None, .. });
                let at_once = (is_cancelled || is_move(old, new)).into();
                self.calls.push(names.remove_replicas, &[v, e, l, has_leader, at_once, replicas, m, isr, elr]);
            }
            Action::Reassign { .. } => self.calls.push(names.add_replicas, &[v, replicas, m, isr, elr]),
            Action::Configure { .. } => self.calls.push(names.configure, &[v, m, isr, elr]),
            Action::Fence { .. }
            | Action::Unregister { .. }
            | Action::Unfence { .. }
            | Action::Elect { .. }
            | Action::ShutDown { .. } => return self.new_version(),
            Action::Register { broker, clean, .. } => {
                let is_last_replica = new.isr == BrokerSet::only(broker);
                if is_last_replica && self.broker(broker).0.lossy || !self.new_version() {
                    return false;
                }
                self.calls.push(names.register, &[broker.into(), clean.into()]);
            }
            Action::AlterPartition { broker, .. } => return self.alter(broker, self.broker(broker).0.alter.as_ref()),
            Action::AlterAgain { broker, nth, .. } => {
                return self.alter(broker, self.broker(broker).0.copies.get(usize::from(nth)));
            }
            Action::Crash { broker, .. } => self.crash(broker),
            Action::CutPower { rack, .. } => rack.iter().for_each(|broker| self.crash(broker)),
            Action::Stop { broker, .. } => {
                let down = self.broker(broker).1;
                let (e, c, h) = (or_none(down.log.latest_epoch()), incarnation(down), down.high_watermark as Value);
                self.calls.push(names.stop, &[broker.into(), e, c, h]);
            }
            Action::LoseLog { broker, .. } => self.lose_log(broker),
            Action::Apply { broker, .. } => self.learn(broker, false),
            Action::LearnIsr { broker } => self.learn(broker, true),
            Action::Produce { broker, .. } => {
                let (old, new) = self.broker(broker);
                let written = self.after.set_of(&new.log, 0) & !self.after.set_of(&old.log, 0);
                BrokerSet(written as u8)
                    .iter()
                    .for_each(|r| self.calls.push(names.produce, &[broker.into(), r.into()]));
            }
            Action::Ack { broker, end, error } => {
                if error == ErrorCode::None || self.after.model.acked_all != self.before.model.acked_all {
                    self.calls.push(names.acknowledge, &[broker.into(), end as Value]);
                }
            }
            Action::HighWatermark { broker, to } => self.calls.push(names.commit, &[broker.into(), to as Value]),
            Action::Read { broker, end } => self.calls.push(names.read, &[broker.into(), end as Value]),
            Action::Delete { broker, end } => self.calls.push(names.delete, &[broker.into(), end as Value]),
            Action::Fetch { follower, leader } => {
                if let Some(flight) = self.broker(follower).1.fetch_to(leader) {
                    self.calls.push(names.send_fetch, &[follower.into(), or_none(flight.last_fetched_epoch)]);
                }
            }
            Action::Receive { follower, leader, nth } => _ = self.receive(follower, leader, nth),
            Action::Respond { follower, leader, nth, end } => _ = self.respond(follower, leader, nth, end),
            Action::Fetched { follower, leader, nth } => _ = self.fetched(follower, leader, nth),
            Action::ProposeIsr { broker, .. } => {
                if let Some(follower) = joining(self.broker(broker).1) {
                    self.calls.push(names.propose_expansion, &[broker.into(), follower.into()]);
                }
            }
            Action::Restart { .. }
            | Action::OutOfOrder { .. }
            | Action::Reject { .. }
            | Action::Duplicate { .. }
            | Action::Validate { .. }
            | Action::Resume { .. } => {}
        }
        true
    }

    /// A broker before and after the step.
    fn broker(&self, id: BrokerId) -> (&'a Broker<PackedLog>, &'a Broker<PackedLog>) {
        (&self.before.model.brokers[usize::from(id)], &self.after.model.brokers[usize::from(id)])
    }

    fn crash(&mut self, id: BrokerId) {
        let down = self.broker(id).1;
        let (n, e) = (down.log.end() as Value, or_none(down.log.latest_epoch()));
        self.calls.push(self.names.crash, &[id.into(), n, e, incarnation(down), down.high_watermark as Value]);
    }

    /// A running broker stops cleanly first, which is the worst case: it leaves a proof.
    fn lose_log(&mut self, id: BrokerId) {
        let (old, new) = self.broker(id);
        if old.alive {
            let last_record = old.log.end().checked_sub(1).and_then(|offset| old.log.record(offset));
            let e = or_none(last_record.map(|record| record.epoch));
            self.calls.push(self.names.stop, &[id.into(), e, incarnation(new), 0]);
        }
        self.calls.push(self.names.lose_log, &[id.into()]);
    }

    /// Explains a new version that changes the leader, or removes members from the ISR or the ELR.
    fn new_version(&mut self) -> bool {
        let (names, old, new) = (self.names, self.before.model.controller(), self.after.model.controller());
        let (v, e, isr, elr) =
            (from_one(new.partition_epoch), from_one(new.leader_epoch), new.isr.0.into(), new.elr.0.into());
        match new.leader {
            _ if new.partition_epoch == old.partition_epoch => {}
            _ if (new.leader, new.leader_epoch) == (old.leader, old.leader_epoch) => {
                self.calls.push(names.shrink, &[v, isr, elr]);
            }
            None => self.calls.push(names.depose, &[v, e, isr, elr]),
            Some(l) if old.isr.contains(l) => self.calls.push(names.elect, &[v, e, l.into(), isr, elr]),
            Some(l) if old.elr.contains(l) => self.calls.push(names.elect_eligible, &[v, e, l.into(), isr, elr]),
            Some(_) if self.before.last_leader_lossy => return false,
            Some(l) => self.calls.push(names.elect_last_known, &[v, e, l.into(), isr, elr]),
        }
        true
    }

    fn alter(&mut self, sender: BrokerId, alter: Option<&Alter>) -> bool {
        let (old, new) = (self.before.model.controller(), self.after.model.controller());
        let Some((alter, [f, c])) = alter.and_then(|alter| Some((alter, added(&self.before.model, alter)?))) else {
            return self.new_version();
        };
        let (base, v) = (from_one(alter.partition_epoch), from_one(new.partition_epoch));
        match decision(old, sender, alter, self.config).0 {
            ErrorCode::None => {
                self.calls.push(self.names.accept_expansion, &[base, f, c, v, new.isr.0.into(), new.elr.0.into()]);
            }
            // The model repeats requests only in the bounds in which a refusal starts a new version.
            ErrorCode::IneligibleReplica => {
                self.calls.push(self.names.refuse_expansion, &[f, c, (!self.config.refused_epochs).into(), v]);
            }
            _ => {}
        }
        true
    }

    fn learn(&mut self, id: BrokerId, is_response: bool) {
        let ((old, new), b) = (self.broker(id), id.into());
        if view(old) != view(new) {
            self.calls.push(self.names.apply, &[b, view(new), is_response.into()]);
        } else if joining(old) != joining(new) {
            self.calls.push(self.names.learn_refusal, &[b]);
        }
        for other in self.after.model.ids() {
            let known =
                |state: &State| state.model.view(id).map_or(0, |view| view.incarnations[usize::from(other)] - 1);
            if known(self.before) != known(self.after) {
                self.calls.push(self.names.learn_registration, &[b, other.into(), known(self.after)]);
            }
        }
    }

    fn receive(&mut self, follower: BrokerId, leader: BrokerId, nth: u8) -> Option<()> {
        let flight = self.broker(follower).0.flight(leader, nth)?;
        let ([e, n, last], l, f, c) = (position(flight), leader.into(), follower.into(), flight.incarnation - 1);
        match fetch_verdict(&self.before.model, follower, leader, nth, self.config)?.0 {
            FetchResult::Ok => self.calls.push(self.names.accept_fetch, &[l, f, c, e, n, last]),
            FetchResult::Diverging { epoch, end } => {
                self.calls.push(self.names.reject_fetch, &[l, f, c, e, n, last, from_one(epoch as u32), end as Value]);
            }
            FetchResult::Error(_) => {}
        }
        Some(())
    }

    fn respond(&mut self, follower: BrokerId, leader: BrokerId, nth: u8, end: Offset) -> Option<()> {
        let flight = self.broker(follower).0.flight(leader, nth)?;
        let response = parked_response(&self.before.model, follower, leader, nth, end, self.config).ok()?;
        let (FetchResponse::Records { records, .. }, [e, n, last]) = (response, position(flight)) else { return None };
        let batch = self.before.set_of(&records, flight.fetch_offset);
        self.calls.push(self.names.respond, &[leader.into(), e, n, last, end as Value, batch]);
        Some(())
    }

    fn fetched(&mut self, follower: BrokerId, leader: BrokerId, nth: u8) -> Option<()> {
        let (old, new) = self.broker(follower);
        let flight = old.flight(leader, nth)?;
        let ([e, n, last], f) = (position(flight), follower.into());
        let (new_end, new_last) = (new.log.end() as Value, or_none(new.log.latest_epoch()));
        let (effect, ..) = fetched_outcome(&self.before.model, follower, leader, nth, self.config)?;
        match (effect, &flight.phase) {
            (FetchEffect::Appended, Phase::Answered(FetchResponse::Records { records, high_watermark })) => {
                let (batch, h) = (self.before.set_of(records, flight.fetch_offset), *high_watermark as Value);
                self.calls.push(self.names.append, &[f, e, n, last, batch, h, new_end, new_last]);
            }
            (FetchEffect::Truncated, Phase::Answered(FetchResponse::Diverging { epoch, end })) => {
                self.calls.push(self.names.truncate, &[f, e, last, from_one(*epoch), *end as Value, new_end, new_last]);
            }
            _ => {}
        }
        Some(())
    }
}
