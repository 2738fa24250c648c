//! A leader changes its ISR: it proposes a change, and learns the result. The controller decides in between.

use bellwether_trace::{ErrorCode, Rule};

use super::alter::keep_copy;
use super::kafka::NO_BROKER_EPOCH;
use super::{guard, in_budget, leading, me, me_mut, require};
use crate::replication::action::{Config, Refusal};
use crate::replication::log::Log;
use crate::replication::state::{Alter, AlterStatus, BrokerId, BrokerSet, MAX_BROKERS, State};

pub(super) fn propose<L: Log>(
    state: &mut State<L>,
    broker: BrokerId,
    isr: BrokerSet,
    config: &Config,
) -> Result<(), Refusal> {
    let view = leading(state, broker)?;
    let b = me(state, broker);
    // A request of a previous incarnation does not matter.
    require(b.alter.is_none_or(|a| a.incarnation != b.incarnation), "an AlterPartition request is in flight")?;
    require(b.pending.is_none(), "the result of the last proposal is unknown")?;
    require(isr.contains(broker), "a leader does not leave its own ISR")?;
    require(view.replicas.includes(isr), "no such replica")?;
    let (added, removed) = (isr.minus(b.isr), b.isr.minus(isr));
    require(added.len() + removed.len() > 0, "the ISR does not change")?;
    require(
        added.len() <= 1 && (added.is_empty() || removed.is_empty()),
        "one change either adds one member or removes some",
    )?;
    for m in added.iter() {
        let rule = Rule::IsrExpandHighWatermark;
        let unknown = Refusal { rule: Some(rule), why: "the follower has not fetched in this leader epoch" };
        let remote = b.remote[usize::from(m)].ok_or(unknown)?;
        guard(config, rule, remote.end >= b.high_watermark, "the follower has not reached the high watermark")?;
        // A new leader's high watermark may lag behind its predecessor's. Whatever the predecessor committed is below
        // the start of the new epoch, so the follower must have reached that offset too (KAFKA-7128).
        let rule = Rule::IsrExpandEpochStart;
        guard(
            config,
            rule,
            remote.end >= b.epoch_start,
            "the follower has not reached the start of the leader's epoch",
        )?;
        let active = view.active().contains(m);
        guard(config, Rule::IsrExpandUnfenced, active, "the follower is fenced or shutting down")?;
        // Kafka also trusts a fetch without a broker epoch, which a broker sends before it has registered.
        let is_unnamed = remote.incarnation == NO_BROKER_EPOCH && config.rules.has_kafka_steps();
        let current = remote.incarnation == view.incarnations[usize::from(m)] || is_unnamed;
        guard(config, Rule::IsrExpandBrokerEpoch, current, "the follower's last fetch came from another incarnation")?;
    }
    in_budget(state.used.shrinks, removed.len(), config.budget.shrinks)?;
    state.used.shrinks += removed.len();
    if let Some(old) = me(state, broker).alter.filter(|a| a.status == AlterStatus::Sent) {
        keep_copy(state, broker, old, config);
    }
    let b = me_mut(state, broker);
    let mut incarnations = [0; MAX_BROKERS];
    for m in isr.iter().map(usize::from) {
        incarnations[m] = b.remote[m].map_or(0, |r| r.incarnation);
    }
    incarnations[usize::from(broker)] = b.incarnation;
    // Until the result is known, the high watermark waits for the members of both ISRs. That is safe whichever of the
    // two the controller elects a leader from (KIP-497).
    b.pending = Some(isr);
    b.alter = Some(Alter {
        isr,
        incarnations,
        leader_epoch: view.leader_epoch,
        partition_epoch: b.partition_epoch,
        incarnation: b.incarnation,
        status: AlterStatus::Sent,
    });
    Ok(())
}

pub(super) fn learn<L: Log>(state: &mut State<L>, broker: BrokerId) -> Result<(), Refusal> {
    let nothing = Refusal { rule: None, why: "no response to an AlterPartition request is in flight" };
    let alter = me(state, broker).alter.ok_or(nothing)?;
    let AlterStatus::Decided { error, partition_epoch } = alter.status else { return Err(nothing) };
    let same_epoch = state.leads(broker) && state.view(broker).is_some_and(|v| v.leader_epoch == alter.leader_epoch);
    let b = me_mut(state, broker);
    b.alter = None;
    if !same_epoch || b.pending != Some(alter.isr) || b.partition_epoch != alter.partition_epoch {
        return Ok(());
    }
    match error {
        // The response belongs to a later leader epoch (`Partition.handleAlterPartitionUpdate`).
        ErrorCode::None if partition_epoch == 0 => {}
        ErrorCode::None => {
            b.isr = alter.isr;
            b.partition_epoch = partition_epoch;
            b.pending = None;
        }
        // The controller has handled the request and changed nothing: the committed ISR is the same.
        ErrorCode::IneligibleReplica => b.pending = None,
        // The controller's state is newer than the leader's. The proposal stays pending, so both ISRs count, until the
        // leader applies that metadata.
        _ => {}
    }
    Ok(())
}
