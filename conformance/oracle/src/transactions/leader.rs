//! The guards of the model's partition: questions to the coordinator, records and markers, for any number of producers.

use std::collections::{BTreeMap, BTreeSet};

use bellwether_trace::{Invariant, MarkerOutcome, Producer, Rule, TxnAppend, TxnAsk, TxnError, TxnMarker};

use super::super::ledger::{History, View};
use super::super::partition::Why;
use super::{Checked, invariant, need, rule};

/// A leader's questions in one leader epoch.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(super) struct Questions {
    /// The number of the last one.
    count: u64,
    /// Those that are not spent, by producer id.
    open: BTreeMap<i64, Question>,
}

#[derive(Clone, PartialEq, Eq, Debug, Default)]
struct Question {
    guard: u64,
    /// The epochs for which the leader has asked, and those to which a coordinator has agreed afterwards.
    asked: BTreeSet<(Asked, i16)>,
    agreed: BTreeSet<i16>,
}

/// What a leader wants from the coordinator.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) enum Asked {
    Verify,
    Add,
}

/// Corresponds to `is_ongoing` in the model.
fn is_ongoing(history: Option<History>, producer: Producer) -> bool {
    history.is_some_and(|history| history.open.is_some() && history.epoch == producer.epoch)
}

pub(super) fn check_epoch(view: &View, producer: Producer) -> Checked {
    let current = view.at_least(producer.id).is_none_or(|history| history.epoch <= producer.epoch);
    rule(Rule::TxnRecordEpoch, current, "the partition knows a later epoch of this producer")
}

impl Questions {
    pub(super) fn ask(&mut self, view: &View, e: &TxnAsk) -> Checked {
        let Producer { id, epoch } = e.producer;
        check_epoch(view, e.producer)?;
        need(!is_ongoing(view.at_least(id), e.producer), "the transaction is open here already")?;
        // A question may be replaced at any time: it expires without an event.
        if e.guard == self.count + 1 {
            self.count = e.guard;
            self.open.insert(id, Question { guard: e.guard, ..Question::default() });
        }
        let Some(question) = self.open.get_mut(&id).filter(|question| question.guard == e.guard) else {
            return Err(Why::new(format!("the next question has the number {}", self.count + 1)));
        };
        question.asked.insert((if e.older { Asked::Verify } else { Asked::Add }, epoch));
        Ok(())
    }

    /// A coordinator says that this partition is in the producer's transaction.
    pub(super) fn agree(&mut self, asked: Asked, producer: Producer) {
        if let Some(question) = self.open.get_mut(&producer.id).filter(|q| q.asked.contains(&(asked, producer.epoch))) {
            question.agreed.insert(producer.epoch);
        }
    }

    pub(super) fn append(&mut self, view: &View, e: &TxnAppend) -> Checked {
        let Producer { id, epoch } = e.producer;
        check_epoch(view, e.producer)?;
        let question = self.open.remove(&id);
        if e.guard.is_none() && !e.unverified {
            let history = view.at_most(id);
            let open = history.is_some_and(|history| history.open.is_some());
            rule(Rule::TxnVerifyFirst, open, "the batch opens a transaction without a question to the coordinator")?;
            return rule(
                Rule::TxnOpenSameEpoch,
                is_ongoing(history, e.producer),
                "the open transaction has another epoch",
            );
        }
        need(!is_ongoing(view.at_least(id), e.producer), "the transaction is open here already")?;
        let Some(guard) = e.guard else { return Ok(()) };
        need(!e.unverified, "a leader that does not verify asks no questions")?;
        rule(Rule::TxnVerifyFirst, (1..=self.count).contains(&guard), "the leader has not asked this question")?;
        let question = question.ok_or_else(|| Why::named(Rule::TxnVerifyGuard.id(), "the question is spent"))?;
        rule(Rule::TxnVerifyOnce, question.guard == guard, "the question is spent, and the open one is another")?;
        let agreed = question.agreed.contains(&epoch);
        invariant(Invariant::TxnOpenIsKnown, agreed, "no coordinator has agreed since the leader asked")
    }

    /// `written` is the epoch of the producer's last batch, which need not belong to a transaction.
    pub(super) fn mark(&mut self, view: &View, written: Option<i16>, e: &TxnMarker) -> Checked {
        let id = e.producer.id;
        match e.outcome {
            MarkerOutcome::Refuses(TxnError::InvalidProducerEpoch) if written > Some(e.producer.epoch) => Ok(()),
            MarkerOutcome::Refuses(error) => {
                let reasons = [view.at_most(id), view.at_least(id)].map(|history| objection(history, e));
                if reasons.iter().flatten().any(|(due, _)| *due == error) {
                    return Ok(());
                }
                let again = view.at_most(id).is_some_and(|h| h.open.is_none() && h.epoch == e.producer.epoch);
                let id = again.then_some(Rule::TxnMarkerAgain.id());
                Err(Why { id, why: format!("the partition has no reason to answer {error:?}") })
            }
            MarkerOutcome::Appends { epoch, .. } => {
                if let Some((error, broken)) = objection(view.at_least(id), e) {
                    return Err(Why::named(broken.id(), format!("the partition must answer {error:?}")));
                }
                let forward = view.at_least(id).is_none_or(|history| history.epoch <= epoch);
                invariant(Invariant::TxnEpochForward, forward, "the producer's epoch goes back")?;
                rule(Rule::TxnMarkerRaises, epoch == e.producer.epoch, "the producer must get the marker's epoch")?;
                // A question to add the partition in the marker's epoch belongs to the transaction after it.
                if self.open.get(&id).and_then(|question| question.asked.last()) != Some(&(Asked::Add, epoch)) {
                    self.open.remove(&id);
                }
                Ok(())
            }
        }
    }
}

/// Corresponds to `mark` in the model: the error for a marker, and the rule that demands it.
fn objection(history: Option<History>, e: &TxnMarker) -> Option<(TxnError, Rule)> {
    // Kafka's "no epoch" is -1, and anything below that is stale.
    let epoch = history.map_or(-1, |history| history.epoch);
    let coordinator = history.and_then(|history| history.marker).map_or(-1, |(_, epoch)| epoch);
    if e.producer.epoch < epoch {
        Some((TxnError::InvalidProducerEpoch, Rule::TxnMarkerEpoch))
    } else if e.raised && is_ongoing(history, e.producer) {
        Some((TxnError::InvalidProducerEpoch, Rule::TxnMarkerNewer))
    } else {
        (e.coordinator_epoch < coordinator)
            .then_some((TxnError::TransactionCoordinatorFenced, Rule::TxnMarkerCoordinator))
    }
}
