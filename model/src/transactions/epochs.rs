//! The coordinator's guards with producer ids: epoch bumps (KIP-360), and ids that run out of epochs.
//!
//! [`super::guards`] decide for one producer id with endless epochs. The guards here say which epoch a request counts
//! as, call those guards, and replace an id that has no epochs left. The model's steps and the oracle both use them.

use bellwether_trace::{Producer, Rule, TxnError};

use super::guards::{self, Reply, Stored};
use super::state::Phase;
use crate::rules::Rules;

/// An epoch that is never the current one, nor the one before it.
const STALE: i32 = i32::MIN;

/// What a coordinator has for a transactional id, without the partitions.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Entry {
    pub phase: Phase,
    pub producer: Producer,
    /// The producer id that takes over when the transaction is complete.
    pub next_id: Option<i64>,
    /// The producer id that the last change has replaced.
    pub previous_id: Option<i64>,
    /// The epoch with which a producer may ask for the current one.
    pub previous_epoch: Option<i16>,
}

impl Entry {
    fn stored(self) -> Stored {
        Stored { phase: self.phase, epoch: self.producer.epoch.into() }
    }

    /// The id and epoch with which the producer continues.
    pub fn next_producer(self) -> Producer {
        self.next_id.map_or(self.producer, |id| Producer { id, epoch: 0 })
    }

    /// The entry once all markers are written.
    pub fn completed(self, commit: bool) -> Entry {
        let (phase, previous_id) = (guards::completed(commit), self.next_id.map(|_| self.producer.id));
        Entry { phase, producer: self.next_producer(), next_id: None, previous_id, ..self }
    }

    /// The entry as the next coordinator finds it in the log (KAFKA-20310, KAFKA-20357).
    pub fn loaded(self, rules: Rules) -> Entry {
        let kept = |id: Option<i64>| id.filter(|_| rules.holds(Rule::TxnIdsStored));
        let previous_epoch = self.previous_epoch.filter(|_| rules.holds(Rule::TxnBumpStored));
        Entry { next_id: kept(self.next_id), previous_id: kept(self.previous_id), previous_epoch, ..self }
    }
}

/// A coordinator before a step. A guard of a request returns the reply, and the entry afterwards.
#[derive(Clone, Copy, Debug)]
pub struct Coordinator {
    pub entry: Entry,
    pub rules: Rules,
    /// The step follows the protocol before KIP-890.
    pub older: bool,
    /// The largest epoch, which only markers have. The one below it is a producer's *last epoch*.
    pub max_epoch: i16,
    /// The producer id to give out if the step needs one.
    pub unused_id: i64,
}

impl Coordinator {
    /// Whether the last change has replaced this producer's id.
    fn has_replaced(&self, producer: Producer) -> bool {
        self.entry.previous_id == Some(producer.id) && producer.epoch >= self.max_epoch - 1
    }

    /// The epoch that a request counts as. None if the coordinator does not know its producer id. `ends` says that the
    /// request is an EndTxn.
    fn epoch_of(&self, producer: Producer, ends: bool) -> Option<i32> {
        let current = self.entry.producer;
        if producer.id != current.id {
            // The last epoch of the replaced id comes just before the first one of the new id.
            return (ends && guards::raises(self.rules, self.older) && self.has_replaced(producer)).then_some(-1);
        }
        let is_reserved = producer == current && current.epoch == self.max_epoch;
        Some(if is_reserved && self.rules.holds(Rule::TxnLastEpoch) { STALE } else { producer.epoch.into() })
    }

    /// The error for [`Reply::Fenced`], for any request but InitProducerId.
    pub fn refusal(&self, producer: Producer, ends: bool) -> TxnError {
        self.epoch_of(producer, ends).map_or(TxnError::InvalidProducerIdMapping, |_| TxnError::ProducerFenced)
    }

    /// The entry with the phase and the epoch that a guard has chosen.
    fn changed(&self, next: Stored) -> Entry {
        let Entry { producer: before, mut previous_epoch, .. } = self.entry;
        if next.epoch != i32::from(before.epoch) {
            previous_epoch = (!self.older).then_some(before.epoch);
        }
        let producer = Producer { epoch: next.epoch.min(self.max_epoch.into()) as i16, ..before };
        Entry { phase: next.phase, producer, previous_id: None, previous_epoch, ..self.entry }
    }

    fn after(&self, reply: Reply) -> (Reply, Entry) {
        match reply {
            Reply::Stores(next) | Reply::StoresAndWaits(next) => (reply, self.changed(next)),
            _ => (reply, self.entry),
        }
    }

    /// An abort that no EndTxn has asked for. None if its epoch would overflow (KAFKA-19367).
    fn fence(&self, abort: Stored) -> Option<Entry> {
        let epoch = abort.epoch + i32::from(!self.older && !self.rules.holds(Rule::TxnFenceOnce));
        (epoch == abort.epoch || epoch <= self.max_epoch.into()).then(|| self.changed(Stored { epoch, ..abort }))
    }

    /// InitProducerId. `claimed` is the id and epoch of a producer that bumps its epoch, and None for a new process.
    pub fn init(&self, claimed: Option<Producer>) -> (Reply, Entry) {
        let Coordinator { entry, rules, .. } = *self;
        let is_stranger = claimed.is_some_and(|claimed| claimed.id != entry.producer.id && !self.has_replaced(claimed));
        let previous_epoch = claimed.map(|claimed| claimed.epoch);
        let is_behind = previous_epoch.is_some_and(|epoch| epoch != entry.producer.epoch);
        let may_catch_up = match previous_epoch == entry.previous_epoch {
            true => rules.holds(Rule::TxnBumpRetry),
            false => !rules.holds(Rule::TxnBumpEpoch),
        };
        let reply = guards::init(rules, entry.stored());
        let mut next = match reply {
            Reply::Waits => return (reply, entry),
            // As in Kafka, the open transaction is aborted before the claimed epoch is looked at.
            Reply::StoresAndWaits(abort) if !is_stranger => {
                return self.fence(abort).map_or((Reply::Waits, entry), |next| (reply, next));
            }
            Reply::Stores(next) if !is_stranger && !is_behind => self.changed(next),
            Reply::Stores(_) if !is_stranger && may_catch_up => entry,
            _ => return (Reply::Fenced, entry),
        };
        if next.producer.epoch == self.max_epoch && rules.holds(Rule::TxnInitNewId) {
            (next.previous_id, next.producer) = (Some(entry.producer.id), Producer { id: self.unused_id, epoch: 0 });
        }
        (reply, Entry { phase: Phase::Empty, next_id: None, previous_epoch, ..next })
    }

    /// AddPartitionsToTxn. `included` says that the transaction already has all requested partitions.
    pub fn add(&self, producer: Producer, included: bool) -> (Reply, Entry) {
        self.after(match self.epoch_of(producer, false) {
            Some(epoch) => guards::add(self.rules, self.entry.stored(), epoch, included),
            // EndTxn has told the producer its next id, which takes over only with the completion (KAFKA-18660).
            None if self.entry.next_id == Some(producer.id) && self.rules.holds(Rule::TxnNewIdWaits) => Reply::Waits,
            None => Reply::Fenced,
        })
    }

    /// Before KIP-890: a leader asks whether its partitions are in the open transaction.
    pub fn verify(&self, producer: Producer, included: bool) -> Reply {
        guards::verify(self.entry.stored(), self.epoch_of(producer, false).unwrap_or(STALE), included)
    }

    /// EndTxn.
    pub fn end(&self, producer: Producer, commit: bool) -> (Reply, Entry) {
        let stored = self.entry.stored();
        let end = |epoch| guards::end(self.rules, stored, epoch, commit, self.older);
        let mut reply = self.epoch_of(producer, true).map_or(Reply::Fenced, end);
        // If the coordinator has aborted the last epoch's transaction, the producer's own abort looks like a retry, whose
        // response would have the largest epoch (KAFKA-20090). It counts as a new abort, which replaces the producer id.
        let is_used_up = !commit && self.entry.producer.epoch == self.max_epoch;
        if reply == Reply::Repeats && is_used_up && self.rules.holds(Rule::TxnLastEpoch) {
            reply = Reply::Stores(Stored { phase: Phase::PrepareAbort, ..stored });
        }
        let (reply, mut next) = self.after(reply);
        let uses_up = matches!(reply, Reply::Stores(_)) && next.producer.epoch == self.max_epoch;
        if uses_up && self.rules.holds(Rule::TxnEndNewId) {
            next.next_id = Some(self.unused_id);
        }
        (reply, next)
    }

    /// The entry after a timeout. None unless the coordinator aborts a transaction.
    pub fn time_out(&self) -> Option<Entry> {
        self.fence(guards::time_out(self.rules, self.entry.stored())?)
    }
}
