//! Faults of storage: a broker loses its whole log, or a rack loses power. Also what flush.messages=1 protects.

use bellwether_trace::Rule;

use super::replica::{end_uncleanly, go_down, stop_leaves_proof};
use super::{in_budget, me, me_mut, require};
use crate::replication::action::{Config, Kept, LogLoss, Refusal};
use crate::replication::log::{Log, Offset};
use crate::replication::state::{BrokerId, BrokerSet, State};

/// The offset up to which no crash can shorten a broker's log. Without flush.messages=1, that is 0.
///
/// With it, a broker flushes each batch before it acknowledges, reports or commits the batch. But followers can copy a
/// leader's last batch while the leader is still flushing it, so the leader can lose that one.
pub fn flushed_end<L: Log>(state: &State<L>, broker: BrokerId, config: &Config) -> Offset {
    if !config.flushes {
        return 0;
    }
    let b = me(state, broker);
    let end = b.log.end();
    let led_epoch = state.view(broker).filter(|view| view.leader == Some(broker)).map(|view| view.leader_epoch);
    let is_confirmed = end <= b.high_watermark || b.log.common_prefix(&state.acked_one) == end;
    if is_confirmed || b.log.record(end - 1).map(|last| last.epoch) != led_epoch {
        return end;
    }
    (0..end).rfind(|offset| state.ends_batch(&b.log, *offset)).unwrap_or(0)
}

pub(super) fn lose_log<L: Log>(
    state: &mut State<L>,
    broker: BrokerId,
    cause: LogLoss,
    config: &Config,
) -> Result<(), Refusal> {
    let b = me(state, broker);
    let is_running = b.alive;
    require(is_running || cause != LogLoss::FailedDirectory, "the broker is down")?;
    require(!is_running || cause != LogLoss::MissingLog, "the broker is running")?;
    // The marker of a clean stop is in each healthy directory, so only an empty disk takes it along.
    let has_marker = if is_running { stop_leaves_proof(state, broker, config) } else { b.clean };
    let keeps_marker = has_marker && cause != LogLoss::EmptyDisk;
    let had_records = b.log.end() > 0;
    let (used, limit) = match cause {
        LogLoss::EmptyDisk => (&mut state.used.empty_disks, config.budget.empty_disks),
        LogLoss::FailedDirectory => (&mut state.used.failed_dirs, config.budget.failed_dirs),
        LogLoss::MissingLog => (&mut state.used.missing_logs, config.budget.missing_logs),
    };
    in_budget(*used, 1, limit)?;
    *used += 1;
    state.used.other_lossy += u32::from(had_records);
    if is_running {
        go_down(state, broker, 0, config);
    }
    let b = me_mut(state, broker);
    // Kafka trusts the marker, although the log is gone: see `specs/findings/failed-disk.md`.
    b.clean = keeps_marker && !config.rules.holds(Rule::RegistrationAllLogs);
    b.lossy |= had_records;
    b.log.truncate(0);
    b.high_watermark = 0;
    Ok(())
}

/// Whether these brokers can be the running ones of a rack. The rack's other brokers must be down.
///
/// The brokers are spread evenly over the racks. No step of the protocol depends on racks, so the state does not say
/// which broker is in which rack, and the outage may choose.
pub fn is_rack<L: Log>(state: &State<L>, members: BrokerSet, config: &Config) -> bool {
    let brokers = state.brokers.len() as u32;
    let others_down = state.ids().filter(|id| !members.contains(*id) && !me(state, *id).alive).count() as u32;
    config.racks > 0
        && members.len() <= brokers.div_ceil(config.racks)
        && members.len() + others_down >= brokers / config.racks
}

/// The running brokers of a rack crash in one step.
pub(super) fn cut_power<L: Log>(
    state: &mut State<L>,
    rack: BrokerSet,
    kept: Kept,
    config: &Config,
) -> Result<(), Refusal> {
    require(state.used.powered_off == 0, "the bound does not allow another one")?;
    require(!rack.is_empty() && is_rack(state, rack, config), "these are not the brokers of one rack")?;
    for broker in rack.iter() {
        require(state.broker(broker).is_some_and(|b| b.alive), "the broker is down")?;
        let possible = flushed_end(state, broker, config)..=me(state, broker).log.end();
        require(possible.contains(&kept.of(broker)), "a crash adds no records, and loses none that are flushed")?;
    }
    for broker in rack.iter() {
        let b = me(state, broker);
        let is_lossy = kept.of(broker) < b.log.end();
        let high_watermark = if is_lossy { 0 } else { b.high_watermark };
        state.used.other_lossy += u32::from(is_lossy && !config.flushes);
        end_uncleanly(state, broker, kept.of(broker), high_watermark, config);
    }
    state.used.powered_off = rack.len();
    Ok(())
}
