//! Checks what events say about clients. The model of a trace has none, so the batches that producers send and the
//! positions of consumers are checked here, by the same rules.

use bellwether_model::replication::producers::may_begin;
use bellwether_model::replication::{BrokerId, Log, Offset, Rules, State};
use bellwether_trace::{Event, Invariant, ProducerBatch, Rule};

use super::batches::{Batches, Standing};
use super::ledger::{Content, History, View};
use super::partition::Why;

/// Whether the broker may treat its client as the event says. `state` is the one before the event, `log_start` the
/// start of the broker's log.
pub fn check<L: Log>(
    event: &Event,
    broker: BrokerId,
    state: &State<L>,
    batches: &Batches,
    transactions: &View,
    log_start: Offset,
    rules: Rules,
) -> Result<(), Why> {
    let (Some(b), Some(view)) = (state.broker(broker), state.view(broker)) else { return Ok(()) };
    let guard = |rule: Rule, why: &str| match rules.holds(rule) {
        true => Err(Why { id: Some(rule.id()), why: why.into() }),
        false => Ok(()),
    };
    let standing = |batch| batches.standing(broker, log_start, batch);
    let marked = |history: Option<History>| history.is_some_and(|h| matches!(h.last.1, Content::Marker { .. }));
    let begins = |batch: &ProducerBatch| may_begin(b.log.end(), batch.base_sequence.into(), rules);
    match event {
        Event::Produce { producer: Some(batch), base_offset, log_end, .. } => {
            if batch.base_sequence >= 0 && Some(records(batch)) != log_end.checked_sub(*base_offset) {
                return Err(Why::new(format!("the batch has {} records", records(batch))));
            }
            if !begins(batch) && !batches.has_forgotten(broker, batch.id) {
                let (first, invariant) = (batch.base_sequence, Invariant::ProducerKeepsFirst);
                let why =
                    format!("the log begins at sequence number {first}: the records before it are lost ({invariant})");
                return guard(Rule::IdempotenceFirstSequence, &why);
            }
            let new_epoch = batches.last(broker, batch.id).is_some_and(|last| last.epoch < batch.epoch);
            match standing(batch) {
                _ if new_epoch && batch.base_sequence != 0 && marked(transactions.at_least(batch.id)) => {
                    guard(Rule::IdempotenceSequence, "the first batch of an epoch must begin at sequence number 0")
                }
                (Standing::New, _) | (_, true) => Ok(()),
                // From other leader epochs, it knows only what it has copied, or knew before it became leader.
                (Standing::There((epoch, _)), _) if epoch == view.leader_epoch => {
                    guard(Rule::IdempotenceWindow, "the leader has appended this batch before")
                }
                (Standing::There(_), _) => guard(
                    Rule::IdempotenceFollowerState,
                    "the leader's log has this batch from an earlier leader epoch",
                ),
                (Standing::OutOfOrder, _) => {
                    guard(Rule::IdempotenceSequence, "the batch does not follow the last one of its producer")
                }
                (Standing::Fenced, _) => Err(Why::new("the producer has written with a later epoch")),
            }
        }
        Event::Duplicate { end, producer, .. } => {
            let there = Offset::try_from(*end).ok().and_then(|end| batches.named(&b.log, end));
            match there == Some(*producer) {
                true => Ok(()),
                false => guard(Rule::IdempotenceTruncation, "the leader's log does not have this batch at that offset"),
            }
        }
        Event::OutOfOrder { producer, .. } => match standing(producer).0 {
            // A producer that is known only from its marker must begin at 0.
            _ if standing(producer).1 && producer.base_sequence != 0 && marked(transactions.at_most(producer.id)) => {
                Ok(())
            }
            // After a restart, and in a compacted log, only the last batch is certain to be known.
            Standing::There((epoch, _)) if epoch == view.leader_epoch => {
                guard(Rule::IdempotenceLastFive, "the batch is among the last five of its producer")
            }
            Standing::New if begins(producer) => Err(Why::new("the batch follows the last one of its producer")),
            _ => Ok(()),
        },
        Event::Read { fetch_offset, leader_epoch, last_fetched_epoch, end, .. } => {
            if !(0..=*end).contains(fetch_offset) || *leader_epoch < -1 || *last_fetched_epoch < -1 {
                return Err(Why::new("no valid fetch has these fields for the records sent"));
            }
            if *leader_epoch >= 0 && u32::try_from(*leader_epoch) != Ok(view.leader_epoch) {
                return guard(Rule::ReadLeaderEpoch, "the consumer's leader epoch differs from the broker's");
            }
            let Ok(last) = u32::try_from(*last_fetched_epoch) else { return Ok(()) };
            match b.log.end_for(last) {
                Some((epoch, end)) if i64::from(end) >= *fetch_offset => match epoch == last {
                    true => Ok(()),
                    false => guard(
                        Rule::ConsumerCommonEpoch,
                        "the log does not have the epoch of the consumer's last record",
                    ),
                },
                _ => guard(Rule::ConsumerValidatePosition, "the consumer's last record is not in the log"),
            }
        }
        _ => Ok(()),
    }
}

/// Number of records in a batch, from its sequence numbers, which wrap to 0 after `i32::MAX`.
pub fn records(batch: &ProducerBatch) -> i64 {
    ((i64::from(batch.last_sequence) - i64::from(batch.base_sequence)) & i64::from(i32::MAX)) + 1
}
