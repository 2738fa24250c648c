//! The guards of replication that the oracle needs outside a step, as functions of plain values: those about producers,
//! consumers, log starts and brokers without replicas. The model's steps and the oracle both use them. For all other
//! rules, the oracle takes the model's steps.

use bellwether_trace::Rule;

use super::log::{Epoch, Offset};
use super::producers::WINDOW;
use crate::rules::{Rules, Verdict, require};

/// Whether a broker may register as cleanly stopped, or not. `has_proof`: it can send its previous broker epoch.
pub fn may_register(rules: Rules, clean: bool, has_proof: bool) -> Verdict {
    require(rules, Rule::RegistrationCleanProof, has_proof || !clean)
}

/// Whether a replica may delete its records below `end`.
pub fn may_delete(rules: Rules, end: Offset, high_watermark: Offset) -> Verdict {
    require(rules, Rule::LogStartBelowHighWatermark, end <= high_watermark)
}

/// Whether a leader knows of a batch in its log that was appended in the leader epoch `written_in`. Without the rule,
/// it knows only those that it has appended itself.
pub fn knows_batch(rules: Rules, written_in: Epoch, leader_epoch: Epoch) -> bool {
    written_in == leader_epoch || rules.holds(Rule::IdempotenceFollowerState)
}

/// Whether a leader still recognises a batch when it knows of so many later ones from the same producer.
pub fn remembers_batch(rules: Rules, later: usize) -> bool {
    later < if rules.holds(Rule::IdempotenceLastFive) { WINDOW } else { 1 }
}

/// Whether a leader may append a batch. `recognised`: it recognises the batch as one that was appended in this leader
/// epoch. If that is an earlier one, the leader must know the batch from its time as a follower.
pub fn may_append(rules: Rules, recognised: Option<Epoch>, leader_epoch: Epoch) -> Verdict {
    let own = recognised == Some(leader_epoch);
    require(rules, Rule::IdempotenceWindow, recognised.is_none())
        .map_err(|rule| if own { rule } else { Rule::IdempotenceFollowerState })
}

/// Whether a leader may refuse a batch as out of order.
pub fn may_refuse(rules: Rules, recognised: bool) -> Verdict {
    require(rules, Rule::IdempotenceLastFive, !recognised)
}

/// Whether a leader may answer that it has a batch already. `found` is what its log has at the offset that it names.
pub fn may_confirm<B: PartialEq>(rules: Rules, batch: B, found: Option<B>) -> Verdict {
    require(rules, Rule::IdempotenceTruncation, found == Some(batch))
}

/// Whether a batch that begins with this sequence number is its producer's next one. `last` is the producer's last
/// sequence number, or None in a new producer epoch. Sequence numbers wrap to 0.
pub fn is_next(last: Option<i32>, first: i32) -> bool {
    first == last.and_then(|last| last.checked_add(1)).unwrap_or(0)
}

/// Whether a producer's last batch, with this producer epoch, decides which one may follow. One without an epoch does not
/// (`ProducerAppendInfo.checkSequence`).
pub fn binds_the_next(producer_epoch: i16) -> bool {
    producer_epoch != -1
}

/// Whether a leader may append a batch of a producer that it knows. The arguments are those of [`is_next`].
pub fn may_continue(rules: Rules, last: Option<i32>, first: i32) -> Verdict {
    require(rules, Rule::IdempotenceSequence, is_next(last, first))
}

/// Whether a log that ends at `log_end` may take a batch with this first sequence number. A log without records has
/// forgotten no producer, so any number but 0 means that earlier batches are missing (KAFKA-15591).
pub fn may_begin(rules: Rules, log_end: Offset, first: i64) -> Verdict {
    require(rules, Rule::IdempotenceFirstSequence, log_end > 0 || first == 0)
}

/// Whether a replica may answer a consumer that names this leader epoch.
pub fn may_serve(rules: Rules, consumers_epoch: Epoch, leader_epoch: Epoch) -> Verdict {
    require(rules, Rule::ReadLeaderEpoch, consumers_epoch == leader_epoch)
}

/// A consumer's position, and what a replica's log says about it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Position {
    /// The offset of the next record to read.
    pub offset: i64,
    /// The leader epoch of the last record read.
    pub last_epoch: Epoch,
    /// The replica's answer to OffsetForLeaderEpoch for that epoch.
    pub epoch_end: Option<(Epoch, Offset)>,
}

impl Position {
    /// The rule by which the position fails a validation, if it does.
    pub fn fails(self, rules: Rules) -> Option<Rule> {
        match self.epoch_end.filter(|(_, end)| i64::from(*end) >= self.offset) {
            None => Some(Rule::ConsumerValidatePosition),
            // There are records of an older epoch instead. The consumer cannot tell how many of them it has read.
            Some((epoch, _)) => require(rules, Rule::ConsumerCommonEpoch, epoch == self.last_epoch).err(),
        }
    }
}

/// Whether a consumer may go on reading from its position.
pub fn may_keep_position(rules: Rules, position: Position) -> Verdict {
    position.fails(rules).filter(|_| rules.holds(Rule::ConsumerValidatePosition)).map_or(Ok(()), Err)
}

/// Whether a step may break this rule only because an earlier one broke another without showing it. The high watermark
/// rests on what the leader has noted of its followers, which no event has.
pub fn may_have_earlier_cause(rule: Rule) -> bool {
    rule == Rule::HighWatermarkReplicated
}

/// Whether a broker may take a producer's request. The oracle of transactions asks this of a leader's other steps too.
pub fn may_produce(rules: Rules, leads: bool) -> Verdict {
    require(rules, Rule::ProduceLeader, leads)
}
