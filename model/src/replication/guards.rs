//! The guards of replication that the oracle needs outside a step, as functions of plain values. They concern
//! producers, consumers, log start offsets and brokers without replicas. The model's steps call the same functions. For
//! all other rules, the oracle runs the model's steps.

use bellwether_trace::Rule;

use super::log::{Epoch, Offset};
use super::producers::WINDOW;
use crate::rules::{GuardResult, Rules, require};

/// The rules of a broker that may apply metadata from before its own registration, as Apache Kafka's does at its start.
pub fn with_early_metadata(rules: Rules) -> Rules {
    rules.without(Rule::RegistrationCatchUp)
}

/// Whether a broker may register with this value of `clean`. `has_proof` says that the broker can name the broker epoch
/// of its previous incarnation, which it stored during a clean shutdown.
pub fn may_register(rules: Rules, clean: bool, has_proof: bool) -> GuardResult {
    require(rules, Rule::RegistrationCleanProof, has_proof || !clean)
}

/// Whether a replica may delete its records below `end`.
pub fn may_delete(rules: Rules, end: Offset, high_watermark: Offset) -> GuardResult {
    require(rules, Rule::LogStartBelowHighWatermark, end <= high_watermark)
}

/// Whether a leader's producer state includes a batch in its log that was appended in the leader epoch `written_in`.
/// Without the rule, a leader knows only the batches that it has appended in its current epoch.
pub fn knows_batch(rules: Rules, written_in: Epoch, leader_epoch: Epoch) -> bool {
    written_in == leader_epoch || rules.holds(Rule::IdempotenceFollowerState)
}

/// Whether a leader still recognises a batch after `later` further batches from the same producer. A producer may retry
/// the oldest of its five batches in flight (KAFKA-5494).
pub fn remembers_batch(rules: Rules, later: usize) -> bool {
    later < if rules.holds(Rule::IdempotenceLastFive) { WINDOW } else { 1 }
}

/// Whether a leader may append a batch. `recognised` is the leader epoch in which the same batch was appended before,
/// if the leader remembers it. Appending it again breaks idempotence.window or, if that epoch is an earlier one,
/// idempotence.follower-state.
pub fn may_append(rules: Rules, recognised: Option<Epoch>, leader_epoch: Epoch) -> GuardResult {
    let own = recognised == Some(leader_epoch);
    require(rules, Rule::IdempotenceWindow, recognised.is_none())
        .map_err(|rule| if own { rule } else { Rule::IdempotenceFollowerState })
}

/// Whether a leader may reject a batch as out of order. For a batch that is in the log, the error would make the
/// producer treat it as lost.
pub fn may_refuse(rules: Rules, recognised: bool) -> GuardResult {
    require(rules, Rule::IdempotenceLastFive, !recognised)
}

/// Whether a leader may report a batch as a duplicate. `found` is what the log has at the offset that the leader
/// reports. The report counts as an acknowledgement, so it must not come from producer state that has outlived a
/// truncation.
pub fn may_confirm<B: PartialEq>(rules: Rules, batch: B, found: Option<B>) -> GuardResult {
    require(rules, Rule::IdempotenceTruncation, found == Some(batch))
}

/// Whether a batch that begins with this sequence number is its producer's next one. `last` is the producer's last
/// sequence number, or None in a new producer epoch. Sequence numbers wrap to 0.
pub fn is_next(last: Option<i32>, first: i32) -> bool {
    first == last.and_then(|last| last.checked_add(1)).unwrap_or(0)
}

/// Whether the next batch must continue the sequence of a batch with this producer epoch. Any sequence number may
/// follow a batch without an epoch (`ProducerAppendInfo.checkSequence`).
pub fn binds_the_next(producer_epoch: i16) -> bool {
    producer_epoch != -1
}

/// Whether a leader may append a batch of a producer that it knows. The arguments are those of [`is_next`].
pub fn may_continue(rules: Rules, last: Option<i32>, first: i32) -> GuardResult {
    require(rules, Rule::IdempotenceSequence, is_next(last, first))
}

/// Whether a log that ends at `log_end` may take a batch with this first sequence number. A log without records has
/// forgotten no producer, so any number but 0 means that earlier batches are missing (KAFKA-15591).
pub fn may_begin(rules: Rules, log_end: Offset, first: i64) -> GuardResult {
    require(rules, Rule::IdempotenceFirstSequence, log_end > 0 || first == 0)
}

/// Whether a replica may serve a consumer that names this leader epoch. The consumer has validated its position only
/// for that epoch (KIP-320).
pub fn may_serve(rules: Rules, consumers_epoch: Epoch, leader_epoch: Epoch) -> GuardResult {
    require(rules, Rule::ReadLeaderEpoch, consumers_epoch == leader_epoch)
}

/// A consumer's position, and what a replica's log says about it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Position {
    /// The offset of the next record to read.
    pub offset: i64,
    /// The leader epoch of the last record read.
    pub last_epoch: Epoch,
    /// The replica's OffsetForLeaderEpoch response for that epoch.
    pub epoch_end: Option<(Epoch, Offset)>,
}

impl Position {
    /// Validates the position. Returns the rule that makes it invalid, or None if it is valid.
    pub fn fails(self, rules: Rules) -> Option<Rule> {
        match self.epoch_end.filter(|(_, end)| i64::from(*end) >= self.offset) {
            None => Some(Rule::ConsumerValidatePosition),
            // The log is long enough. But if the replica names an older epoch, it never had the consumer's last record,
            // and the consumer cannot tell where the two logs diverge.
            Some((epoch, _)) => require(rules, Rule::ConsumerCommonEpoch, epoch == self.last_epoch).err(),
        }
    }
}

/// Whether a consumer may go on reading from its position.
pub fn may_keep_position(rules: Rules, position: Position) -> GuardResult {
    position.fails(rules).filter(|_| rules.holds(Rule::ConsumerValidatePosition)).map_or(Ok(()), Err)
}

/// Whether a violation of the rule `earlier`, which no event showed, may be why a later step is refused. `broken` is the
/// rule that refuses that step, if one does.
pub fn may_cause(rules: Rules, earlier: Rule, broken: Option<Rule>) -> bool {
    match broken {
        _ if !rules.holds(earlier) => false,
        // The high watermark depends on the follower offsets that the leader has recorded, and events do not carry those.
        Some(Rule::HighWatermarkReplicated) => Some(earlier) != broken,
        // Nor does `apply` say whether a proposal is still pending.
        Some(Rule::HighWatermarkMaximalIsr) | None => earlier == Rule::IsrKeepsProposal,
        Some(_) => false,
    }
}

/// Whether a broker may accept a produce request. The oracle for transactions also uses this for a leader's other
/// steps.
pub fn may_produce(rules: Rules, leads: bool) -> GuardResult {
    require(rules, Rule::ProduceLeader, leads)
}
