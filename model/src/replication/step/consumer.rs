//! Consumers: they read from the leader or a follower, ask a new leader whether its log contains what they have read,
//! and resume from committed offsets.

use bellwether_trace::Rule;

use super::leader::lengthen;
use super::{allowed, guard, in_budget, leading, me, require};
use crate::replication::action::{Config, OffsetReset, Refusal, Rules};
use crate::replication::guards::{self, Position};
use crate::replication::log::{Log, Offset, Record};
use crate::replication::state::{BrokerId, Consumer, State};

const NO_CONSUMER: Refusal = Refusal { rule: None, why: "there is no consumer whose reads are tracked" };

/// A replica returns records up to `end`. (`Partition.fetchRecords`)
pub(super) fn read<L: Log>(
    state: &mut State<L>,
    broker: BrokerId,
    end: Offset,
    config: &Config,
) -> Result<(), Refusal> {
    let view = state.view(broker).copied();
    let view = view.ok_or(Refusal { rule: None, why: "the broker has no view of the partition yet" })?;
    let leads = view.leader == Some(broker);
    let b = me(state, broker);
    require(leads || config.follower_reads, "the broker does not consider itself the leader")?;
    // A follower that has no response from the new leader yet may still have its high watermark from before an unclean
    // election. That high watermark can be above the offset to which the follower is about to truncate.
    let in_step = leads || b.in_step;
    guard(
        config,
        Rule::ReadFollowerInStep,
        in_step,
        "the follower has had no valid response from its leader in this leader epoch",
    )?;
    require(end <= b.log.end(), "the log has no such records")?;
    guard(config, Rule::ReadHighWatermark, end <= b.high_watermark, "the high watermark has not passed these records")?;
    if let Some(consumer) = &state.consumer {
        let same = guards::may_serve(config.rules, consumer.epoch, view.leader_epoch);
        allowed(same, "the consumer's leader epoch differs from the broker's")?;
        require(end > consumer.log.end(), "the consumer has already read these records")?;
    }
    let log = b.log.clone();
    if let Some(consumer) = &mut state.consumer {
        let mut read = consumer.log.clone();
        read.extend(&log.slice(read.end(), end));
        consumer.log = read.slice(0, end);
    }
    lengthen(&mut state.seen, &log, end);
    Ok(())
}

/// Validates a consumer's position against a broker's log. Returns the offset to which the consumer is reset, or None
/// if the position is valid. A consumer that has read nothing has nothing to validate.
/// (`SubscriptionState.maybeCompleteValidation`)
pub fn reset<L: Log>(consumer: &Consumer<L>, log: &L, rules: Rules) -> Option<Offset> {
    let position = position(consumer, log).filter(|position| position.fails(rules).is_some())?;
    Some(position.epoch_end.map_or(0, |(_, end)| end.min(consumer.log.end())))
}

fn position<L: Log>(consumer: &Consumer<L>, log: &L) -> Option<Position> {
    let offset = consumer.log.end();
    let last_epoch = consumer.log.record(offset.checked_sub(1)?)?.epoch;
    Some(Position { offset: offset.into(), last_epoch, epoch_end: log.end_for(last_epoch) })
}

pub(super) fn validate<L: Log>(state: &mut State<L>, broker: BrokerId, config: &Config) -> Result<(), Refusal> {
    let view = leading(state, broker)?;
    let mut consumer = state.consumer.clone().ok_or(NO_CONSUMER)?;
    require(
        view.leader_epoch > consumer.epoch,
        "the consumer has already validated its position in this leader epoch",
    )?;
    consumer.epoch = view.leader_epoch;
    let log = &me(state, broker).log;
    if let Some(to) = truncated_to(&consumer, log, config.rules) {
        consumer.log = log.slice(0, to);
    }
    state.consumer = Some(consumer);
    Ok(())
}

/// Like [`reset`], but None if the rules let the consumer keep a position that is not valid.
fn truncated_to<L: Log>(consumer: &Consumer<L>, log: &L, rules: Rules) -> Option<Offset> {
    position(consumer, log).filter(|position| guards::may_keep_position(rules, *position).is_err())?;
    reset(consumer, log, rules)
}

fn records<L: Log>(log: &L, end: Offset) -> impl Iterator<Item = Record> {
    (0..end).filter_map(|offset| log.record(offset))
}

/// A new consumer starts from a committed offset, which may be any position that its predecessor has had.
///
/// With the commit's leader epoch, it validates the offset as a running consumer does. Without that epoch, it notices
/// only an offset beyond the end of the log. If the log was truncated and has grown again, it reads on in silence.
pub(super) fn resume<L: Log>(
    state: &mut State<L>,
    broker: BrokerId,
    committed: Offset,
    config: &Config,
) -> Result<(), Refusal> {
    let view = leading(state, broker)?;
    let predecessor = state.consumer.as_ref().ok_or(NO_CONSUMER)?;
    require(view.leader_epoch >= predecessor.epoch, "the consumer's metadata is older than its predecessor's")?;
    let last_read = committed.checked_sub(1).and_then(|offset| predecessor.log.record(offset));
    let last_read = last_read.ok_or(Refusal { rule: None, why: "the consumer has not read up to this offset" })?;
    in_budget(state.used.resumes, 1, config.budget.resumes)?;

    let leader = me(state, broker);
    let mut consumer = Consumer { log: predecessor.log.slice(0, committed), epoch: view.leader_epoch };
    let reset_to = if config.commits_epoch {
        truncated_to(&consumer, &leader.log, config.rules)
    } else {
        let by_policy = if config.offset_reset == OffsetReset::Latest { leader.high_watermark } else { 0 };
        (committed > leader.log.end()).then_some(by_policy)
    };
    require(reset_to.is_none() || config.offset_reset != OffsetReset::None, "the consumer fails, and reads nothing")?;
    let start = reset_to.unwrap_or(committed);

    let was_read = |record: &Record| records(&predecessor.log, predecessor.log.end()).any(|read| read.id == record.id);
    let first_skipped = records(&leader.log, start).find(|record| !was_read(record));
    // The consumer now takes the leader's log for the history that it has read.
    if reset_to.is_some() || !config.commits_epoch {
        consumer.log = leader.log.slice(0, start);
    }
    state.consumer = Some(consumer);
    state.used.resumes += 1;
    state.used.skipped |= u32::from(first_skipped.is_some());
    state.used.skipped_older |= u32::from(first_skipped.is_some_and(|record| record.epoch < last_read.epoch));
    Ok(())
}
