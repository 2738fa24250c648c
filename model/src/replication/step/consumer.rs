//! Consumers: they read from the leader or a follower, and ask a new leader whether its log contains what they have
//! read.

use bellwether_trace::Rule;

use super::leader::lengthen;
use super::{allowed, guard, leading, me, require};
use crate::replication::action::{Config, Refusal, Rules};
use crate::replication::guards::{self, Position};
use crate::replication::log::{Log, Offset};
use crate::replication::state::{BrokerId, Consumer, State};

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
    let nobody = Refusal { rule: None, why: "there is no consumer whose reads are tracked" };
    let mut consumer = state.consumer.clone().ok_or(nobody)?;
    require(
        view.leader_epoch > consumer.epoch,
        "the consumer has already validated its position in this leader epoch",
    )?;
    consumer.epoch = view.leader_epoch;
    let log = &me(state, broker).log;
    if position(&consumer, log).is_some_and(|position| guards::may_keep_position(config.rules, position).is_err())
        && let Some(to) = reset(&consumer, log, config.rules)
    {
        consumer.log = log.slice(0, to);
    }
    state.consumer = Some(consumer);
    Ok(())
}
