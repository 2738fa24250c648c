//! Checks the parts of events that concern clients. The model that validates a trace has no clients, so this module
//! checks producers' batches and consumers' positions, by calling the model's guards directly.

use bellwether_model::replication::guards::{self, Position};
use bellwether_model::replication::{BrokerId, Log, Offset, Rules, State};
use bellwether_model::rules::GuardResult;
use bellwether_trace::{Event, Invariant, ProducerBatch};

use super::batches::{Batches, SequenceCheck, last_sequence};
use super::ledger::{Content, History, View};
use super::partition::Reason;

/// Checks that the broker may treat its client as the event says. `state` is the state before the event, and
/// `log_start` is the broker's log start offset.
pub fn check<L: Log>(
    event: &Event,
    broker: BrokerId,
    state: &State<L>,
    batches: &Batches,
    transactions: &View,
    log_start: Offset,
    rules: Rules,
) -> Result<(), Reason> {
    let (Some(b), Some(view)) = (state.broker(broker), state.view(broker)) else { return Ok(()) };
    let guard = |verdict: GuardResult, why: &str| verdict.map_err(|rule| Reason::breaks(rule, why));
    let sequence_check = |batch| batches.sequence_check(broker, log_start, batch);
    let marked = |history: Option<History>| history.is_some_and(|h| matches!(h.last.1, Content::Marker { .. }));
    let begins = |batch: &ProducerBatch| guards::may_begin(rules, b.log.end(), batch.base_sequence.into());
    let known = |producer| {
        let recent = batches.recent(broker, producer);
        recent.filter(|(written_in, _)| guards::knows_batch(rules, *written_in, view.leader_epoch))
    };
    // The leader epoch in which a batch was appended, if the leader recognises it.
    let recognised = |batch: &ProducerBatch| {
        let (later, (written_in, _)) = known(batch.id).enumerate().find(|(_, (_, earlier))| earlier == batch)?;
        guards::remembers_batch(rules, later).then_some(written_in)
    };
    match event {
        Event::Produce { producer: Some(batch), base_offset, log_end, .. } => {
            if batch.base_sequence >= 0 && Some(records(batch)) != log_end.checked_sub(*base_offset) {
                return Err(Reason::new(format!("the batch has {} records", records(batch))));
            }
            let first = batch.base_sequence;
            if let Err(rule) = begins(batch)
                && !batches.has_forgotten(broker, batch.id)
            {
                let invariant = Invariant::ProducerKeepsFirst;
                let why =
                    format!("the log begins at sequence number {first}: the records before it are lost ({invariant})");
                return Err(Reason::breaks(rule, why));
            }
            let new_epoch = batches.last(broker, batch.id).is_some_and(|last| last.epoch < batch.epoch);
            if new_epoch && marked(transactions.at_least(batch.id)) {
                let why = "the first batch of an epoch must begin at sequence number 0";
                guard(guards::may_continue(rules, None, first), why)?;
            }
            match sequence_check(batch) {
                (_, true) => return Ok(()),
                (SequenceCheck::Fenced, _) => return Err(Reason::new("the producer has written with a later epoch")),
                _ => {}
            }
            let recognised = recognised(batch);
            let why = match recognised == Some(view.leader_epoch) {
                true => "the leader has appended this batch before",
                false => "the leader's log has this batch from an earlier leader epoch",
            };
            guard(guards::may_append(rules, recognised, view.leader_epoch), why)?;
            let last = known(batch.id).next().map(|(_, last)| last).filter(|last| guards::binds_the_next(last.epoch));
            let Some(last) = last.filter(|_| recognised.is_none()) else { return Ok(()) };
            let follows = guards::may_continue(rules, last_sequence(&last, batch), first);
            guard(follows, "the batch does not follow the last one of its producer")
        }
        Event::Duplicate { end, producer, .. } => {
            let found = Offset::try_from(*end).ok().and_then(|end| batches.named(&b.log, end));
            let why = "the leader's log does not have this batch at that offset";
            guard(guards::may_confirm(rules, *producer, found), why)
        }
        Event::OutOfOrder { producer, .. } => match sequence_check(producer).0 {
            // If the broker may know a producer only from its marker, it may reject a batch whose sequence is not 0.
            _ if sequence_check(producer).1
                && producer.base_sequence != 0
                && marked(transactions.at_most(producer.id)) =>
            {
                Ok(())
            }
            // After a restart, and in a compacted log, the broker may know only the producer's last batch.
            SequenceCheck::Duplicate(_) => {
                let is_certain = recognised(producer) == Some(view.leader_epoch);
                guard(guards::may_refuse(rules, is_certain), "the batch is among the last five of its producer")
            }
            SequenceCheck::New if begins(producer).is_ok() => {
                Err(Reason::new("the batch follows the last one of its producer"))
            }
            _ => Ok(()),
        },
        Event::Read { fetch_offset, leader_epoch, last_fetched_epoch, end, .. } => {
            if !(0..=*end).contains(fetch_offset) || *leader_epoch < -1 || *last_fetched_epoch < -1 {
                return Err(Reason::new("no valid fetch has these fields for the records sent"));
            }
            if let Ok(named) = u32::try_from(*leader_epoch) {
                let why = "the consumer's leader epoch differs from the broker's";
                guard(guards::may_serve(rules, named, view.leader_epoch), why)?;
            }
            let Ok(last_epoch) = u32::try_from(*last_fetched_epoch) else { return Ok(()) };
            let epoch_end = b.log.end_for(last_epoch);
            let why = match epoch_end.is_some_and(|(_, end)| i64::from(end) >= *fetch_offset) {
                true => "the log does not have the epoch of the consumer's last record",
                false => "the consumer's last record is not in the log",
            };
            guard(guards::may_keep_position(rules, Position { offset: *fetch_offset, last_epoch, epoch_end }), why)
        }
        _ => Ok(()),
    }
}

/// Number of records in a batch, from its sequence numbers, which wrap to 0 after `i32::MAX`.
pub fn records(batch: &ProducerBatch) -> i64 {
    ((i64::from(batch.last_sequence) - i64::from(batch.base_sequence)) & i64::from(i32::MAX)) + 1
}
