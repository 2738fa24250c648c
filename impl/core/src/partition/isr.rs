//! A leader's ISR changes: proposals and their outcomes (KIP-497, AlterPartition).

use bellwether_trace::{ErrorCode, Event, IsrMember, NodeId, Rule};

use super::Partition;
use super::role::Remote;
use crate::{AcceptedIsr, BrokerStatus, Confirmation, Effect, Effects, Millis};

/// An AlterPartition request in flight.
#[derive(Clone, Copy, Debug)]
pub(super) struct AlterInFlight {
    leader_epoch: i32,
    partition_epoch: i32,
}

/// Why an ISR was not proposed.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum IsrProposalError {
    /// This replica does not lead.
    NotLeader,
    /// A request is in flight, or its outcome is not known yet.
    InFlight,
    /// The change is neither one member joining nor members leaving, or it drops the leader.
    NotAChange,
    /// The joining member's log does not reach the high watermark, or it has not fetched in this leader epoch.
    BelowHighWatermark,
    /// Its log does not reach the start of the leader's epoch (KAFKA-7128).
    BelowEpochStart,
    /// It is fenced, in controlled shutdown, or not registered (KIP-841).
    Fenced,
    /// Its last fetch came from an incarnation other than the registered one (KIP-903).
    StaleBrokerEpoch,
}

impl Partition {
    /// Proposes another ISR to the controller: event `propose-isr` and the request. Until the outcome is known, the
    /// members of both the old and the new ISR count for the high watermark. A proposal either adds one member or
    /// removes some, and only one is in flight at a time.
    pub fn propose_isr(&mut self, now: Millis, mut isr: Vec<NodeId>, fx: &mut Effects) -> Result<(), IsrProposalError> {
        self.touch(now);
        let Some(leading) = &self.leading else { return Err(IsrProposalError::NotLeader) };
        if self.alter.is_some() || self.pending.is_some() {
            return Err(IsrProposalError::InFlight);
        }
        isr.sort_unstable();
        isr.dedup();
        let mut joining = isr.iter().filter(|id| !self.isr.contains(id));
        let leaves = self.isr.iter().any(|id| !isr.contains(id));
        match (joining.next(), joining.next(), leaves) {
            _ if !isr.contains(&self.node) => return Err(IsrProposalError::NotAChange),
            (Some(id), None, false) => self.may_join(leading.remote(*id).ok_or(IsrProposalError::NotAChange)?)?,
            (None, None, true) => {}
            _ => return Err(IsrProposalError::NotAChange),
        }
        let members: Vec<IsrMember> =
            isr.iter().map(|id| IsrMember { broker: *id, broker_epoch: self.known_broker_epoch(*id) }).collect();
        let (tp, leader_epoch, partition_epoch) = (self.tp, self.leader_epoch, self.partition_epoch);
        self.alter = Some(AlterInFlight { leader_epoch, partition_epoch });
        // The committed ISR stays as it is. Until the controller accepts the proposal, it may elect a leaving member.
        // As soon as it accepts, it may elect a joining member.
        self.pending = Some(isr);
        fx.trace(Event::ProposeIsr { tp, leader_epoch, partition_epoch, isr: members.clone() });
        fx.push(Effect::SendAlterPartition { tp, leader_epoch, partition_epoch, isr: members });
        Ok(())
    }

    /// Handles the outcome of the proposal: event `learn-isr`. False, without an event, if none is in flight.
    ///
    /// If the proposal was accepted, its ISR becomes the committed one. That does not happen if newer metadata has
    /// arrived first, or if the response has another leader epoch because it completed a reassignment. After
    /// INELIGIBLE_REPLICA, the proposal was certainly not accepted, and is dropped. Any other error leaves it pending
    /// until newer metadata comes, since another copy of the request may have been accepted
    /// (Partition.handleAlterPartitionError).
    pub fn learn_isr(&mut self, now: Millis, response: Result<AcceptedIsr, ErrorCode>, fx: &mut Effects) -> bool {
        self.touch(now);
        let Some(alter) = self.alter.take() else { return false };
        // The response is outdated if metadata has changed either epoch since the proposal.
        let current = self.leading.is_some()
            && self.pending.is_some()
            && alter.leader_epoch == self.leader_epoch
            && alter.partition_epoch == self.partition_epoch;
        let error = match response {
            Ok(accepted) => {
                if current
                    && accepted.leader_epoch == self.leader_epoch
                    && accepted.partition_epoch > self.partition_epoch
                {
                    self.isr = accepted.isr;
                    self.partition_epoch = accepted.partition_epoch;
                    self.pending = None;
                }
                ErrorCode::None
            }
            Err(error) => {
                if current && error == ErrorCode::IneligibleReplica {
                    self.pending = None;
                }
                error
            }
        };
        let (tp, isr, partition_epoch) = (self.tp, self.isr.clone(), self.partition_epoch);
        fx.trace(Event::LearnIsr { tp, error, isr, partition_epoch });
        true
    }

    /// Begins a round in which this leader asks the replicas that the controller could have elected in its place.
    pub fn begin_confirmation(&self, allows_unclean_election: bool) -> Confirmation {
        // Below min.insync.replicas, replicas outside the ISR are eligible too (KIP-966). Pending members do not count
        // towards that minimum, because the controller may not have accepted them.
        let only_isr = !allows_unclean_election && self.isr.len() >= self.effective_min_isr();
        let known = if only_isr { &self.isr } else { &self.replicas };
        let electable = known.iter().chain(self.pending.iter().flatten()).copied();
        Confirmation::new(self.leader_epoch, electable.filter(|id| *id != self.node).collect())
    }

    /// The replicas that are eligible to join the ISR.
    pub fn candidates_to_expand(&self) -> Vec<NodeId> {
        let Some(leading) = &self.leading else { return Vec::new() };
        let outside = leading.remotes.iter().filter(|r| !self.isr.contains(&r.id));
        outside.filter(|r| self.may_join(r).is_ok()).map(|r| r.id).collect()
    }

    /// The members of the ISR that have not been caught up for longer than `replica_lag`.
    pub fn lagging(&self, now: Millis, replica_lag: Millis) -> Vec<NodeId> {
        let Some(leading) = &self.leading else { return Vec::new() };
        let members = leading.remotes.iter().filter(|r| self.isr.contains(&r.id));
        members.filter(|r| !r.is_caught_up(now, self.log_end, replica_lag)).map(|r| r.id).collect()
    }

    /// Proposes to add a follower to the ISR, if it is eligible.
    pub(super) fn expand_with(&mut self, now: Millis, follower: NodeId, fx: &mut Effects) {
        if self.would_join(follower) {
            let isr = self.isr.iter().copied().chain([follower]).collect();
            // Cannot be refused: every condition was just checked.
            let _ = self.propose_isr(now, isr, fx);
        }
    }

    /// Whether a proposal to add this follower to the ISR could be made now.
    pub(super) fn would_join(&self, follower: NodeId) -> bool {
        let Some(leading) = &self.leading else { return false };
        let open = self.alter.is_none() && self.pending.is_none() && !self.isr.contains(&follower);
        open && leading.remote(follower).is_some_and(|r| self.may_join(r).is_ok())
    }

    /// Kafka's `isFollowerInSync` and `isReplicaIsrEligible`. A follower whose log end is unknown may not join.
    fn may_join(&self, remote: &Remote) -> Result<(), IsrProposalError> {
        let Some(leading) = &self.leading else { return Err(IsrProposalError::NotLeader) };
        let reaches = |offset: i64| remote.log_end.is_some_and(|end| end >= offset);
        if !self.rules.holds(Rule::IsrExpandHighWatermark, reaches(self.high_watermark)) {
            return Err(IsrProposalError::BelowHighWatermark);
        }
        // A new leader's high watermark may be below its predecessor's. But whatever that leader committed is below the
        // start of this epoch (KAFKA-7128).
        if !self.rules.holds(Rule::IsrExpandEpochStart, reaches(leading.epoch_start)) {
            return Err(IsrProposalError::BelowEpochStart);
        }
        if !self.rules.holds(Rule::IsrExpandUnfenced, self.is_active(remote.id)) {
            return Err(IsrProposalError::Fenced);
        }
        if !self.rules.holds(Rule::IsrExpandBrokerEpoch, self.is_registered(remote)) {
            return Err(IsrProposalError::StaleBrokerEpoch);
        }
        Ok(())
    }

    /// Whether the follower's broker is active, and its last fetch came from the registered incarnation.
    pub(super) fn is_eligible(&self, remote: &Remote) -> bool {
        self.is_active(remote.id) && self.is_registered(remote)
    }

    fn is_active(&self, id: NodeId) -> bool {
        self.brokers.get(&id).is_some_and(BrokerStatus::active)
    }

    fn is_registered(&self, remote: &Remote) -> bool {
        let registered = self.brokers.get(&remote.id).map(|b| b.broker_epoch);
        registered.is_some() && registered == remote.broker_epoch
    }

    /// The broker epoch to send for a member of the ISR. For this broker it is the epoch of its registration, and for a
    /// follower the epoch in its last valid fetch. If the follower has not fetched in this leader epoch it is -1, which
    /// the controller does not check (Partition.addBrokerEpochToIsr).
    fn known_broker_epoch(&self, id: NodeId) -> i64 {
        let known = if id == self.node {
            self.brokers.get(&id).map(|b| b.broker_epoch)
        } else {
            self.leading.as_ref().and_then(|l| l.remote(id)).and_then(|r| r.broker_epoch)
        };
        known.unwrap_or(-1)
    }
}
