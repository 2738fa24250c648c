//! How a broker handles produce requests: it appends, rejects or recognises a duplicate.

use bellwether_trace::Rule;

use super::leader::{lengthen, wait};
use super::{allowed, guard, in_budget, leading, me, me_mut, min_isr, require};
use crate::replication::action::{Acks, Config, Noted, Refusal};
use crate::replication::guards;
use crate::replication::log::{Log, Offset};
use crate::replication::producers::{Batch, BatchOutcome, Recalled, Sent, has_batch, recall, verdict};
use crate::replication::state::{BrokerId, State};

/// Returns the history of sent batches, updated with this batch. The batch must be new, or a retry of one of its
/// producer's last batches.
fn send<L: Log>(state: &State<L>, batch: Batch, config: &Config) -> Result<Sent, Refusal> {
    let next = state.used.records;
    let Batch { producer, first, count } = batch;
    require(count > 0, "a batch has at least one record")?;
    if first < next {
        let again = state.sent.in_flight(producer, next, config.in_flight).contains(&batch);
        require(again, "the producer has no such batch to retry")?;
        in_budget(state.used.resends, 1, config.budget.resends)?;
        return Ok(state.sent);
    }
    require(first - next < config.in_flight, "the producer would have too many batches in flight")?;
    require(count <= config.budget.batch, "the bound does not allow so large a batch")?;
    in_budget(next, first - next + count, config.budget.records)?;
    Ok(if config.numbered { state.sent.with(next, batch) } else { state.sent })
}

pub(super) fn produce<L: Log>(
    state: &mut State<L>,
    broker: BrokerId,
    acks: Acks,
    batch: Batch,
    config: &Config,
) -> Result<(), Refusal> {
    let b = me(state, broker);
    let view = state.view(broker).copied();
    let view = view.ok_or(Refusal { rule: None, why: "the broker has no view of the partition yet" })?;
    let leads = view.leader == Some(broker);
    guards::may_produce(config.rules, leads)
        .map_err(|rule| Refusal { rule: Some(rule), why: "the broker does not consider itself the leader" })?;
    let sent = send(state, batch, config)?;
    let again = batch.first < state.used.records;
    require(!again || acks != Acks::None, "with acks=0 a producer never retries")?;
    if acks == Acks::All {
        let enough = b.isr.len() >= min_isr(state, broker);
        guard(config, Rule::AckMinIsr, enough, "the ISR is smaller than min.insync.replicas")?;
    }
    if config.idempotent {
        let (rules, first) = (config.rules, sent.sequence(batch.first));
        let recalled = recall(state, broker, sent, batch, rules);
        let recognised = if let Recalled::Batch { written_in, .. } = recalled { Some(written_in) } else { None };
        allowed(guards::may_append(rules, recognised, view.leader_epoch), "the log already contains the batch")?;
        let begins = guards::may_begin(rules, b.log.end(), first.into());
        allowed(begins, "the log is empty, and the batch is not its producer's first")?;
        if let Recalled::Producer { last } = recalled {
            let follows = guards::may_continue(rules, Some(last), first as i32);
            allowed(follows, "the batch does not follow the last one of its producer")?;
        }
    }
    state.sent = sent;
    state.used.resends += u32::from(again);
    state.used.records = state.used.records.max(batch.first + batch.count);
    let b = me_mut(state, broker);
    b.log.append(view.leader_epoch, batch.first, batch.count);
    let end = b.log.end();
    match acks {
        Acks::One if config.noted == Noted::Nothing => {}
        Acks::None if config.noted != Noted::Sent => {}
        Acks::None | Acks::One => {
            let log = b.log.clone();
            lengthen(&mut state.acked_one, &log, end);
        }
        Acks::All if leads => wait(state, broker, end),
        Acks::All => {}
    }
    Ok(())
}

pub(super) fn reject<L: Log>(state: &State<L>, broker: BrokerId) -> Result<(), Refusal> {
    leading(state, broker)?;
    require(me(state, broker).isr.len() < min_isr(state, broker), "the ISR has min.insync.replicas")
}

/// The leader rejects a batch as out of order. The log does not change, and a new batch counts as never sent. The state
/// only records whether the rejection was wrong.
pub(super) fn out_of_order<L: Log>(
    state: &mut State<L>,
    broker: BrokerId,
    batch: Batch,
    config: &Config,
) -> Result<(), Refusal> {
    leading(state, broker)?;
    let sent = send(state, batch, config)?;
    let verdict = verdict(state, broker, sent, batch, config);
    require(verdict != BatchOutcome::Append, "the batch follows the last one of its producer")?;
    let recognised = verdict != BatchOutcome::OutOfOrder;
    allowed(guards::may_refuse(config.rules, recognised), "the batch is among the last ones of its producer")?;
    state.used.misjudged |= u32::from(has_batch(state, broker, batch));
    Ok(())
}

pub(super) fn duplicate<L: Log>(
    state: &mut State<L>,
    broker: BrokerId,
    batch: Option<Batch>,
    end: Offset,
    config: &Config,
) -> Result<(), Refusal> {
    leading(state, broker)?;
    if let Some(batch) = batch {
        let sent = send(state, batch, config)?;
        let known = verdict(state, broker, sent, batch, config) == BatchOutcome::Duplicate { end };
        require(known, "the leader knows no such batch at that offset")?;
        let found = me(state, broker).log.record(end - 1).map(|record| record.id);
        let there = guards::may_confirm(config.rules, batch.first + batch.count - 1, found);
        allowed(there, "the log does not have this batch at that offset")?;
        state.used.resends += 1;
        state.used.misjudged |= u32::from(!has_batch(state, broker, batch));
    } else {
        require(end > 0 && end <= me(state, broker).log.end(), "the log has no such batch")?;
        in_budget(state.used.retries, 1, config.budget.retries)?;
        state.used.retries += 1;
    }
    wait(state, broker, end);
    Ok(())
}
