//! How a partition changes: the target of a step, and the resulting state with its epochs (`PartitionChangeBuilder`).

use bellwether_trace::{Change, NodeId, PartitionState, Rule, TopicPartition};

use super::Controller;
use crate::MetadataRecord;

/// A step's records, and the changes for its event.
pub(super) type Changes = (Vec<MetadataRecord>, Vec<Change>);

/// Assignment, ISR and ELR after a step.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct Target {
    pub replicas: Vec<NodeId>,
    pub adding: Vec<NodeId>,
    pub removing: Vec<NodeId>,
    pub isr: Vec<NodeId>,
    pub elr: Vec<NodeId>,
}

impl Target {
    /// The current values.
    pub fn of(state: &PartitionState) -> Target {
        let PartitionState { replicas, adding, removing, isr, elr, .. } = state.clone();
        Target { replicas, adding, removing, isr, elr }
    }
}

impl Controller {
    /// The target after the election of `leader`. A leader from outside the ISR becomes the whole ISR. If it comes from
    /// the ELR, the other members of the ELR stay there, unless min.insync.replicas is 1 and the leader commits without
    /// them. After any other election from outside the ISR, only the leader's copy counts.
    pub(super) fn led_by(&self, mut target: Target, leader: NodeId, min_isr: i32) -> Target {
        if target.isr.contains(&leader) {
            return target;
        }
        let below = self.rules.holds(Rule::ElrBelowMinIsr, enough(min_isr, &target.replicas) > 1);
        let others_stay = target.elr.contains(&leader) && below;
        target.elr.retain(|r| others_stay && *r != leader);
        target.isr = vec![leader];
        target
    }

    /// The ELR that goes with the ISR of `target` (`PartitionChangeBuilder.maybePopulateTargetElr`). The ELR is empty
    /// while the ISR has at least min.insync.replicas members (capped by the number of replicas). With a smaller ISR,
    /// the ELR holds the replicas that were in the ELR or leave the ISR, except the broker `unclean`, which may have
    /// lost records. Only assigned replicas qualify: Kafka keeps those that a reassignment has removed.
    pub(super) fn elr_below(
        &self,
        state: &PartitionState,
        target: &Target,
        min_isr: i32,
        unclean: Option<NodeId>,
    ) -> Vec<NodeId> {
        if !self.image.has_elr(state) {
            return Vec::new();
        }
        let Target { replicas, isr, .. } = target;
        let below = isr.len() < enough(min_isr, replicas);
        if !self.rules.holds(Rule::ElrBelowMinIsr, below) {
            return Vec::new();
        }
        let candidate = |r: &NodeId| {
            let was = state.isr.contains(r) || state.elr.contains(r);
            // A replica that is back in the ISR leaves the ELR. In the mutant without `elr.below-min-isr`, it stays
            // once the ISR is large enough.
            let back = isr.contains(r) && (below || !state.elr.contains(r));
            self.rules.holds(Rule::ElrFromIsr, was)
                && self.rules.holds(Rule::ElrUncleanLeaves, unclean != Some(*r))
                && self.rules.holds(Rule::ElrAssigned, replicas.contains(r))
                && !back
        };
        let known = replicas.iter().chain(&state.isr).chain(&state.elr).copied();
        let mut elr: Vec<_> = known.filter(candidate).collect();
        elr.sort_unstable();
        elr.dedup();
        elr
    }

    /// The state after a change, with its epochs. The leader epoch rises if the leader changes, even to none
    /// (`PartitionRegistration.merge`; not for a plain ISR change since KAFKA-15021), or if a replica is removed
    /// (`triggerLeaderEpochBumpForReplicaReassignmentIfNeeded`). The partition epoch always rises. When the ISR becomes
    /// empty, the last leader is remembered until a new leader is elected (`maybeUpdateLastKnownLeader`).
    pub(super) fn successor(&self, state: &PartitionState, leader: Option<NodeId>, target: Target) -> PartitionState {
        let Target { replicas, adding, removing, isr, elr } = target;
        let elected = leader != state.leader && self.rules.on(Rule::ElectionNewEpoch);
        // A removed replica deletes its log. If it is added again, the new epoch keeps its earlier fetches from
        // counting.
        let removed = state.replicas.iter().any(|r| !replicas.contains(r)) && self.rules.on(Rule::ReassignmentNewEpoch);
        let emptied = isr.is_empty() && !state.isr.is_empty();
        let last_known = if emptied { state.leader } else { state.last_known_leader };
        PartitionState {
            leader,
            leader_epoch: state.leader_epoch.saturating_add(i32::from(elected || removed)),
            isr,
            partition_epoch: state.partition_epoch.saturating_add(1),
            elr,
            last_known_leader: last_known.filter(|_| leader.is_none()),
            replicas,
            adding,
            removing,
        }
    }

    /// Adds a change of leader, ISR, ELR or assignment to a step, unless nothing changes.
    pub(super) fn push_change(
        &self,
        tp: TopicPartition,
        state: &PartitionState,
        leader: Option<NodeId>,
        target: Target,
        changes: &mut Changes,
    ) {
        if state.leader != leader || Target::of(state) != target {
            push_state(tp, self.successor(state, leader, target), changes);
        }
    }
}

/// The number of in-sync replicas required: min.insync.replicas, capped by the number of replicas.
fn enough(min_isr: i32, replicas: &[NodeId]) -> usize {
    usize::try_from(min_isr).unwrap_or(0).min(replicas.len())
}

/// Adds a partition's new state to a step.
pub(super) fn push_state(tp: TopicPartition, state: PartitionState, changes: &mut Changes) {
    changes.0.push(record(tp, state.clone()));
    changes.1.push(Change { tp, state });
}

/// The record that sets a partition's state.
pub(super) fn record(tp: TopicPartition, state: PartitionState) -> MetadataRecord {
    MetadataRecord::Partition { topic: tp.topic, partition: tp.partition, state }
}
