//! The life cycle of a broker, and how it applies the controller's metadata.

use bellwether_trace::Rule;

use super::disk::flushed_end;
use super::leader::lengthen;
use super::{allowed, guard, in_budget, me, me_mut, require};
use crate::replication::action::{Config, Refusal};
use crate::replication::guards;
use crate::replication::log::{Log, Offset};
use crate::replication::state::{AlterStatus, BrokerId, MAX_BROKERS, MetaEntry, Phase, State};

pub(super) fn crash<L: Log>(
    state: &mut State<L>,
    broker: BrokerId,
    keep: Offset,
    high_watermark: Offset,
    config: &Config,
) -> Result<(), Refusal> {
    let b = me(state, broker);
    let lossy = u32::from(keep < b.log.end());
    require(b.alive, "the broker is down")?;
    require(keep <= b.log.end(), "a crash adds no records")?;
    require(keep >= flushed_end(state, broker, config), "a crash loses no records that are flushed")?;
    require(high_watermark <= keep, "the recovered high watermark is above the recovered log end")?;
    in_budget(state.used.crashes, 1, config.budget.crashes)?;
    in_budget(state.used.lossy, lossy, config.budget.lossy)?;
    state.used.crashes += 1;
    state.used.lossy += lossy;
    end_uncleanly(state, broker, keep, high_watermark, config);
    Ok(())
}

/// The effect of a crash on the broker, which keeps its log up to `keep`.
pub(super) fn end_uncleanly<L: Log>(
    state: &mut State<L>,
    broker: BrokerId,
    keep: Offset,
    high_watermark: Offset,
    config: &Config,
) {
    let b = me_mut(state, broker);
    b.lossy |= keep < b.log.end();
    b.clean = false;
    b.log.truncate(keep);
    go_down(state, broker, high_watermark, config);
}

/// Whether a running broker that stops cleanly leaves proof of that: a marker file with its broker epoch. A broker that
/// has not registered has no epoch of its own. But it has not changed its log either, so the proof with which it
/// started is still true.
pub(super) fn stop_leaves_proof<L: Log>(state: &State<L>, broker: BrokerId, config: &Config) -> bool {
    let b = me(state, broker);
    let registered = state.controller().incarnations[usize::from(broker)] == b.incarnation;
    registered || b.clean && config.rules.holds(Rule::RegistrationKeepsProof)
}

/// A clean shutdown, which loses nothing.
pub(super) fn stop<L: Log>(
    state: &mut State<L>,
    broker: BrokerId,
    high_watermark: Offset,
    config: &Config,
) -> Result<(), Refusal> {
    let b = me(state, broker);
    require(b.alive, "the broker is down")?;
    require(high_watermark <= b.log.end(), "the recovered high watermark is above the recovered log end")?;
    let registered = state.controller().incarnations[usize::from(broker)] == b.incarnation;
    // The end of a controlled shutdown is not a fault. Nor is the stop that lets an unregistered broker return.
    let is_handing_over = registered && state.controller().stopping.contains(broker);
    if !is_handing_over && !state.is_excluded(broker) {
        in_budget(state.used.stops, 1, config.budget.stops)?;
        state.used.stops += 1;
    }
    let has_proof = stop_leaves_proof(state, broker, config);
    let b = me_mut(state, broker);
    b.clean = has_proof;
    // Recovery drops epochs without records at the end of the log, as after a crash (LogLoader).
    b.log.truncate(b.log.end());
    go_down(state, broker, high_watermark, config);
    Ok(())
}

pub(super) fn go_down<L: Log>(state: &mut State<L>, broker: BrokerId, high_watermark: Offset, config: &Config) {
    let registered = state.controller().incarnations[usize::from(broker)] == me(state, broker).incarnation;
    keep_orphans(state, broker, config);
    let b = me_mut(state, broker);
    b.alive = false;
    b.high_watermark = high_watermark;
    if registered {
        b.beats_on = config.budget.beats > 0 && b.applied.is_some() && !b.unregistered;
    }
    b.forget_volatile();
    // The broker's requests may still arrive. The requests to it, the fetches in its purgatory and the responses to it
    // are lost.
    b.alter = b.alter.filter(|a| a.status == AlterStatus::Sent);
    b.fetches.retain(|f| f.phase == Phase::Requested);
    b.stale.retain(|f| f.phase == Phase::Requested || config.answers_orphans && f.phase == Phase::Received);
    for other in state.brokers.iter_mut() {
        other.fetches.retain(|f| f.leader != broker || matches!(f.phase, Phase::Answered(_)));
        other.stale.retain(|f| f.leader != broker || matches!(f.phase, Phase::Answered(_)));
    }
}

/// Keeps the fetches of a stopping follower in flight, or in the leader's purgatory, as far as the bound allows.
fn keep_orphans<L: Log>(state: &mut State<L>, follower: BrokerId, config: &Config) {
    let mut used = state.used.orphans;
    let f = me_mut(state, follower);
    let mut kept = Vec::new();
    f.fetches.retain(|flight| {
        let outlives = used < config.budget.orphans && !matches!(flight.phase, Phase::Answered(_));
        if outlives {
            used += 1;
            kept.push(flight.clone());
        }
        !outlives
    });
    f.stale.extend(kept);
    state.used.orphans = used;
}

pub(super) fn restart<L: Log>(state: &mut State<L>, broker: BrokerId) -> Result<(), Refusal> {
    require(!me(state, broker).alive, "the broker is running")?;
    let b = me_mut(state, broker);
    b.alive = true;
    b.incarnation += 1;
    Ok(())
}

/// Retention or DeleteRecords removes records from the start of the log. No replica can copy them from this log again,
/// so every later leader must already have them. The state therefore counts them as read by a consumer, and leaves the
/// log as it is.
pub(super) fn delete<L: Log>(
    state: &mut State<L>,
    broker: BrokerId,
    end: Offset,
    config: &Config,
) -> Result<(), Refusal> {
    let b = me(state, broker);
    require(b.alive, "the broker is down")?;
    require(end <= b.log.end(), "the log has no such records")?;
    allowed(
        guards::may_delete(config.rules, end, b.high_watermark),
        "the high watermark has not passed these records",
    )?;
    let log = b.log.clone();
    lengthen(&mut state.seen, &log, end);
    Ok(())
}

pub(super) fn apply<L: Log>(
    state: &mut State<L>,
    broker: BrokerId,
    index: u32,
    config: &Config,
) -> Result<(), Refusal> {
    let missing = Refusal { rule: None, why: "the metadata log has no such entry" };
    let entry = *state.metadata.get(index).ok_or(missing)?;
    let before = state.view(broker).copied();
    let b = me_mut(state, broker);
    require(b.alive, "the broker is down")?;
    require(b.applied.is_none_or(|a| a < index), "a broker never goes back in the metadata log")?;
    // Entries from before the broker's own registration describe its previous incarnation. A broker that acted on them
    // could lead again in an old epoch with a shorter log, and write other records at the same epoch and offset.
    // Kafka does apply such entries, but serves no request yet (`kafka::may_serve`).
    let own = entry.incarnations[usize::from(broker)] == b.incarnation || config.rules.has_kafka_steps();
    guard(config, Rule::RegistrationCatchUp, own, "the entry is older than the broker's own registration")?;

    // A leader may already know a newer ISR from an AlterPartition response. An older entry must not replace it.
    // Nor may the entry for that very ISR end a later proposal, which the controller can still accept. Kafka lacks this
    // rule: see `specs/findings/dropped-proposal.md`.
    let known = before
        .map(|view| if config.rules.holds(Rule::IsrKeepsProposal) { b.partition_epoch } else { view.partition_epoch });
    if known.is_none_or(|known| entry.partition_epoch > known && entry.partition_epoch >= b.partition_epoch) {
        b.isr = entry.isr;
        b.partition_epoch = entry.partition_epoch;
        b.pending = None;
    }
    b.applied = Some(index);
    // In a new epoch the logs must be compared again, even under the same leader, which may have truncated its log in
    // an epoch that this follower missed. Without the rule the follower skips that, which is KAFKA-7164.
    let same_leader = |v: &MetaEntry| v.leader == entry.leader && !config.rules.holds(Rule::TruncateSameLeader);
    b.in_step &= before.is_some_and(|v| v.leader_epoch == entry.leader_epoch || same_leader(&v));
    if !entry.replicas.contains(broker) {
        b.log = L::default();
        b.high_watermark = 0;
        b.in_step = false;
        // The replica is gone, so a response to its AlterPartition request is dropped.
        b.alter = b.alter.filter(|a| a.status == AlterStatus::Sent);
    }
    let led = before.filter(|v| v.leader == Some(broker)).map(|v| v.leader_epoch);
    if entry.leader == Some(broker) {
        if led != Some(entry.leader_epoch) {
            b.log.begin_epoch(entry.leader_epoch);
            b.epoch_start = b.log.end();
            // If the broker has led the epoch just before, its log is unchanged. Kafka does not check for that.
            let stays = led.is_some_and(|led| led + 1 == entry.leader_epoch || config.rules.has_kafka_steps());
            if !stays {
                b.waiting.clear();
            }
            // A follower may have followed another leader in between and truncated, so its old offset proves nothing.
            // Kafka keeps the offsets if the broker stays leader: see `specs/findings/reelected-leader.md`.
            if led.is_none() || config.rules.holds(Rule::LeaderForgetsFollowers) {
                b.remote = [None; MAX_BROKERS];
            }
        }
        for (m, remote) in (0..).zip(&mut b.remote) {
            if !entry.replicas.contains(m) {
                *remote = None;
            }
        }
    } else {
        b.pending = None;
        b.waiting.clear();
        b.epoch_start = 0;
        b.remote = [None; MAX_BROKERS];
        // The behaviour before KIP-101: a follower of a new leader truncates its log to its own high watermark.
        let new_leader = entry.leader.is_some() && before.is_none_or(|v| v.leader_epoch != entry.leader_epoch);
        if new_leader && !config.rules.holds(Rule::TruncateByEpoch) {
            b.log.truncate(b.high_watermark);
        }
    }
    Ok(())
}
