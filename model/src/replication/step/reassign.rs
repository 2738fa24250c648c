//! The controller changes the assignment or the configuration of the partition.

use bellwether_trace::Rule;

use super::controller::{ElectionCost, choose, commit, electable, populate_elr};
use super::{in_budget, require};
use crate::replication::action::{Config, Refusal};
use crate::replication::log::Log;
use crate::replication::state::{BrokerId, BrokerSet, MetaEntry, State};

/// The partition after a reassignment to other replicas, before any election; None if nothing would change, or if it is
/// impossible. Without a target, the current reassignment is cancelled.
/// (`ReplicationControlManager.changePartitionReassignment`, `PartitionReassignmentRevert`)
pub fn reassigned(entry: &MetaEntry, target: Option<BrokerSet>, config: &Config) -> Option<MetaEntry> {
    let mut next = *entry;
    match target {
        Some(target) => {
            let (added, removed) = (target.minus(entry.replicas), entry.replicas.minus(target));
            let keeps_old_lists = config.rules.has_kafka_steps() && !config.rules.holds(Rule::ReassignmentNewLists);
            (next.adding, next.removing) = if keeps_old_lists {
                // Kafka replaces a list only if the new one is not empty.
                let or_old = |new: BrokerSet, old| if new.is_empty() { old } else { new };
                (or_old(added, entry.adding), or_old(removed, entry.removing))
            } else if added.is_empty() || config.rules.has_earlier_reassignments() {
                (added.union(entry.adding.both(target)), removed)
            } else {
                (added, removed)
            };
            next.replicas = entry.replicas.union(target);
            complete(&mut next, config);
        }
        None => {
            next.replicas = entry.replicas.minus(entry.adding);
            next.isr = entry.isr.minus(entry.adding);
            next.adding = BrokerSet::default();
            next.removing = BrokerSet::default();
            // No remaining replica is known to have every record.
            if next.isr.is_empty() {
                return None;
            }
        }
    }
    populate_elr(&mut next, entry, None, config);
    let changes = (next.replicas, next.adding, next.removing) != (entry.replicas, entry.adding, entry.removing);
    // Requesting the current replicas may still lead to an election.
    let elects = !keeps_leader(entry, &next, config);
    ((changes || elects) && !next.replicas.is_empty()).then_some(next)
}

/// Removes the replicas marked for removal if their replacements are in the ISR. Returns whether this completed a
/// reassignment.
/// (`PartitionReassignmentReplicas.maybeCompleteReassignment`)
pub(super) fn complete(entry: &mut MetaEntry, config: &Config) -> bool {
    let (isr, replicas) = (entry.isr.minus(entry.removing), entry.replicas.minus(entry.removing));
    // If the replication factor falls, the replicas that stay must be in sync too (KAFKA-19975).
    let for_all = entry.adding.len() < entry.removing.len() || config.rules.has_earlier_reassignments();
    let awaited = if for_all && config.rules.holds(Rule::ReassignmentInSync) { replicas } else { BrokerSet::default() };
    let in_sync = awaited.union(entry.adding);
    if !entry.is_reassigning() || isr.is_empty() || !isr.includes(in_sync) {
        return false;
    }
    *entry = MetaEntry { isr, replicas, adding: BrokerSet::default(), removing: BrokerSet::default(), ..*entry };
    true
}

/// Whether a new assignment needs no election: either the leader of `old` can stay the leader, or the partition has
/// neither a leader nor a candidate.
pub fn keeps_leader(old: &MetaEntry, entry: &MetaEntry, config: &Config) -> bool {
    match old.leader {
        Some(l) => entry.isr.contains(l) && entry.active().contains(l),
        None => electable(entry, config).0.is_empty(),
    }
}

/// Elects a leader if the new assignment needs an election. Otherwise starts a new leader epoch if a replica was
/// removed (`PartitionChangeBuilder.triggerLeaderEpochBumpForReplicaReassignmentIfNeeded`).
pub(super) fn assign(
    old: &MetaEntry,
    entry: &mut MetaEntry,
    leader: Option<BrokerId>,
    config: &Config,
) -> Result<ElectionCost, Refusal> {
    if !keeps_leader(old, entry, config) {
        return choose(entry, leader, config);
    }
    require(leader.is_none(), "the leader stays, so there is no election")?;
    // A removed replica deletes its log. If it is added again, the new epoch keeps its old fetches from counting.
    if !entry.replicas.includes(old.replicas) && config.rules.holds(Rule::ReassignmentNewEpoch) {
        entry.leader_epoch += 1;
    }
    Ok(ElectionCost::default())
}

pub(super) fn reassign<L: Log>(
    state: &mut State<L>,
    target: Option<BrokerSet>,
    leader: Option<BrokerId>,
    config: &Config,
) -> Result<(), Refusal> {
    let old = *state.controller();
    require(target.is_none_or(|t| BrokerSet::all(state.brokers.len()).includes(t)), "no such broker")?;
    require(target.is_none_or(|t| !t.is_empty()), "a partition has at least one replica")?;
    require(target.is_some() || old.is_reassigning(), "no reassignment is in progress")?;
    in_budget(state.used.reassigns, 1, config.budget.reassigns)?;
    let nothing =
        Refusal { rule: None, why: "the replicas do not change, or none of the remaining ones is in the ISR" };
    let mut entry = reassigned(&old, target, config).ok_or(nothing)?;
    let costs = assign(&old, &mut entry, leader, config)?;
    state.used.reassigns += 1;
    if target.is_none() || is_move(&old, &entry) {
        note_removal(state, &old, &entry);
    }
    commit(state, entry, costs, config);
    Ok(())
}

/// Whether a reassignment has completed with a new replica for each one that it removes.
pub fn is_move(old: &MetaEntry, entry: &MetaEntry) -> bool {
    old.adding.both(entry.replicas).len() >= old.replicas.minus(entry.replicas).len()
}

/// Notes a step that may remove replicas while others are out of sync. If the ISR is too small afterwards, a committed
/// record may have too few copies: both a removed replica and an added one may have counted for it.
pub(super) fn note_removal<L: Log>(state: &mut State<L>, old: &MetaEntry, entry: &MetaEntry) {
    if !entry.replicas.includes(old.replicas) && entry.isr.len() < entry.min_isr() {
        state.used.reverted = 1;
    }
}

/// Changes the configuration (`ConfigurationControlManager.incrementalAlterConfigs`). Kafka differs in two ways: it
/// clears the ELR, and it leaves the partition epoch unchanged.
pub(super) fn configure<L: Log>(
    state: &mut State<L>,
    min_isr: u32,
    unclean: bool,
    config: &Config,
) -> Result<(), Refusal> {
    let old = *state.controller();
    require(min_isr > 0, "min.insync.replicas must be at least 1")?;
    require((min_isr, unclean) != (old.min_isr, old.unclean), "the configuration does not change")?;
    in_budget(state.used.configures, 1, config.budget.configures)?;
    state.used.configures += 1;
    let mut entry = MetaEntry { min_isr, unclean, ..old };
    if min_isr != old.min_isr {
        if config.rules.holds(Rule::ConfigKeepsElr) {
            populate_elr(&mut entry, &old, None, config);
        } else {
            entry.elr = BrokerSet::default();
            entry.last_known_leader = None;
        }
        // A leader that still has the old, lower value could shrink its ISR and go on committing, while the controller
        // keeps the removed follower in the ELR. The new partition epoch makes the controller reject that proposal.
        if config.rules.holds(Rule::ConfigNewPartitionEpoch) {
            entry.partition_epoch += 1;
        }
    }
    commit(state, entry, ElectionCost::default(), config);
    Ok(())
}
