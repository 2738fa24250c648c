//! The controller handles AlterPartition requests, including second copies that arrive late.

use bellwether_trace::{ErrorCode, Rule};

use super::controller::{ElectionCost, commit, populate_elr};
use super::reassign::{assign, complete, is_move, note_removal};
use super::{in_budget, me, me_mut, require};
use crate::replication::action::{Config, Refusal};
use crate::replication::log::Log;
use crate::replication::state::{Alter, AlterStatus, BrokerId, BrokerSet, MetaEntry, State};

/// The controller's response to an AlterPartition request, and the rule that rejects the request, if one does. The
/// checks are in Kafka's order. (`ReplicationControlManager.validateAlterPartitionData`)
pub fn decision(now: &MetaEntry, broker: BrokerId, alter: &Alter, config: &Config) -> (ErrorCode, Option<Rule>) {
    let rules = config.rules;
    if alter.incarnation != now.incarnations[usize::from(broker)] {
        return (ErrorCode::StaleBrokerEpoch, None);
    }
    if alter.leader_epoch > now.leader_epoch || alter.partition_epoch > now.partition_epoch {
        return (ErrorCode::NotController, None);
    }
    if alter.leader_epoch < now.leader_epoch && rules.holds(Rule::AlterPartitionLeaderEpoch) {
        return (ErrorCode::FencedLeaderEpoch, Some(Rule::AlterPartitionLeaderEpoch));
    }
    if now.leader != Some(broker) || !alter.isr.contains(broker) {
        return (ErrorCode::InvalidRequest, None);
    }
    // Compare and set: a proposal is a change to the ISR that the leader knew. If that ISR is outdated, the proposal
    // could bring back a broker that was fenced in the meantime (KIP-497).
    if alter.partition_epoch < now.partition_epoch && rules.holds(Rule::AlterPartitionEpoch) {
        return (ErrorCode::InvalidUpdateVersion, Some(Rule::AlterPartitionEpoch));
    }
    if !now.replicas.includes(alter.isr) {
        return (ErrorCode::InvalidRequest, None);
    }
    for m in alter.isr.iter() {
        let (claimed, registered) = (alter.incarnations[usize::from(m)], now.incarnations[usize::from(m)]);
        if !now.active().contains(m) && rules.holds(Rule::AlterPartitionUnfenced) {
            return (ErrorCode::IneligibleReplica, Some(Rule::AlterPartitionUnfenced));
        }
        // The member may have crashed, lost records and registered again since the fetch that the leader relies on.
        // Only the controller knows all registrations (KIP-903).
        if claimed != 0 && claimed != registered && rules.holds(Rule::AlterPartitionBrokerEpoch) {
            return (ErrorCode::IneligibleReplica, Some(Rule::AlterPartitionBrokerEpoch));
        }
    }
    (ErrorCode::None, None)
}

/// The partition with the proposed ISR, before any election. The flag says whether the change completes a reassignment,
/// so that an election may be due.
pub fn altered(entry: &MetaEntry, isr: BrokerSet, config: &Config) -> (MetaEntry, bool) {
    let mut next = MetaEntry { isr, ..*entry };
    let completed = complete(&mut next, config);
    populate_elr(&mut next, entry, None, config);
    (next, completed)
}

/// Handles a request. Returns the error code and partition epoch of the response.
fn decide<L: Log>(
    state: &mut State<L>,
    broker: BrokerId,
    alter: &Alter,
    leader: Option<BrokerId>,
    config: &Config,
) -> Result<(ErrorCode, u32), Refusal> {
    let (error, _) = decision(state.controller(), broker, alter, config);
    if error != ErrorCode::None {
        require(leader.is_none(), "the request is rejected, so there is no election")?;
        // On INELIGIBLE_REPLICA the leader stops counting the proposed member. A second copy of the request must not be
        // accepted after that, so the partition epoch moves on. Kafka lacks this rule: see
        // `specs/findings/request-twice.md`.
        let ends = error == ErrorCode::IneligibleReplica && config.refused_epochs;
        if ends && config.rules.holds(Rule::AlterPartitionRefusedEpoch) {
            let mut entry = *state.controller();
            entry.partition_epoch += 1;
            commit(state, entry, ElectionCost::default(), config);
        }
        return Ok((error, 0));
    }
    let old = *state.controller();
    let (mut entry, completed) = altered(&old, alter.isr, config);
    let costs = if completed {
        assign(&old, &mut entry, leader, config)?
    } else {
        require(leader.is_none(), "no reassignment completes, so there is no election")?;
        ElectionCost::default()
    };
    if is_move(&old, &entry) {
        note_removal(state, &old, &entry);
    }
    entry.partition_epoch += 1;
    // If the leader epoch has changed, the sender learns the new ISR from the metadata log instead of the response.
    let partition_epoch = if entry.leader_epoch == old.leader_epoch { entry.partition_epoch } else { 0 };
    let error = if entry.leader == Some(broker) { ErrorCode::None } else { ErrorCode::NewLeaderElected };
    commit(state, entry, costs, config);
    Ok((error, partition_epoch))
}

pub(super) fn alter_partition<L: Log>(
    state: &mut State<L>,
    broker: BrokerId,
    leader: Option<BrokerId>,
    config: &Config,
) -> Result<(), Refusal> {
    let no_request = Refusal { rule: None, why: "the broker has no AlterPartition request in flight" };
    let sent = me(state, broker).alter.filter(|a| a.status == AlterStatus::Sent).ok_or(no_request)?;
    let (error, partition_epoch) = decide(state, broker, &sent, leader, config)?;
    let assigned = state.is_assigned(broker);
    keep_copy(state, broker, sent, config);
    let b = me_mut(state, broker);
    let decided = Alter { status: AlterStatus::Decided { error, partition_epoch }, ..sent };
    // Nobody receives the response to a request of a previous incarnation.
    b.alter = (b.alive && assigned && b.incarnation == sent.incarnation).then_some(decided);
    Ok(())
}

/// Another copy of a request arrives. Nobody receives the response: the sender has closed that connection.
pub(super) fn alter_again<L: Log>(
    state: &mut State<L>,
    broker: BrokerId,
    nth: u8,
    leader: Option<BrokerId>,
    config: &Config,
) -> Result<(), Refusal> {
    let none = Refusal { rule: None, why: "no other copy of the request is in flight" };
    let copy = *me(state, broker).copies.get(usize::from(nth)).ok_or(none)?;
    in_budget(state.used.copies, 1, config.budget.copies)?;
    decide(state, broker, &copy, leader, config)?;
    state.used.copies += 1;
    me_mut(state, broker).copies.remove(usize::from(nth));
    Ok(())
}

/// Remembers a request that was handled or replaced, so that a second copy of it can arrive later.
pub(super) fn keep_copy<L: Log>(state: &mut State<L>, broker: BrokerId, alter: Alter, config: &Config) {
    let more = state.used.copies < config.budget.copies;
    let copies = &mut me_mut(state, broker).copies;
    if more && !copies.contains(&alter) {
        copies.push(alter);
    }
}
