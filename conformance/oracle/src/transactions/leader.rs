//! Checks a partition leader's verification requests, transactional records and markers against the model's guards, for
//! any number of producers.

use std::collections::{BTreeMap, BTreeSet};

use bellwether_model::rules::Rules;
use bellwether_model::transactions::Guard;
use bellwether_model::transactions::guards::{self, Known, Marker};
use bellwether_trace::{Invariant, MarkerOutcome, Producer, TxnAppend, TxnAsk, TxnError, TxnMarker};

use super::super::ledger::{History, View};
use super::super::partition::Reason;
use super::{Checked, guard, invariant, need};

/// The verifications that a leader has started in one leader epoch.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(super) struct Verifications {
    /// The number of the last verification.
    count: u64,
    /// The verifications that are not used up yet, by producer id.
    open: BTreeMap<i64, Verification>,
}

#[derive(Clone, PartialEq, Eq, Debug, Default)]
struct Verification {
    guard: u64,
    /// `asked` has the producer epochs that the leader has sent to the coordinator, each with the kind of request.
    /// `agreed` has the epochs that a coordinator has confirmed since.
    asked: BTreeSet<(Asked, i16)>,
    agreed: BTreeSet<i16>,
}

/// The leader's request to the coordinator: verify that the partition is in the transaction, or add it.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) enum Asked {
    Verify,
    Add,
}

/// A producer's history as the guards see it. Kafka's "no epoch" is -1, and anything below that is stale.
fn known(history: Option<History>) -> Known {
    Known {
        epoch: history.map_or(-1, |history| history.epoch.into()),
        coordinator: history.and_then(|history| history.marker).map_or(-1, |(_, epoch)| epoch),
        open: history.is_some_and(|history| history.open.is_some()),
    }
}

pub(super) fn check_epoch(rules: Rules, view: &View, producer: Producer) -> Checked {
    let Some(history) = view.at_least(producer.id) else { return Ok(()) };
    let current = guards::may_write(rules, known(Some(history)), producer.epoch.into());
    guard(current, "the partition knows a later epoch of this producer")
}

fn check_not_open(rules: Rules, view: &View, producer: Producer) -> Checked {
    let ongoing = guards::is_ongoing(rules, known(view.at_least(producer.id)), producer.epoch.into());
    need(!ongoing, "the transaction is open here already")
}

impl Verifications {
    pub(super) fn ask(&mut self, rules: Rules, view: &View, e: &TxnAsk) -> Checked {
        let Producer { id, epoch } = e.producer;
        check_epoch(rules, view, e.producer)?;
        check_not_open(rules, view, e.producer)?;
        // A verification may be replaced at any time, because it expires without an event.
        if e.guard == self.count + 1 {
            self.count = e.guard;
            self.open.insert(id, Verification { guard: e.guard, ..Verification::default() });
        }
        let Some(verification) = self.open.get_mut(&id).filter(|verification| verification.guard == e.guard) else {
            return Err(Reason::new(format!("the next verification has the number {}", self.count + 1)));
        };
        verification.asked.insert((if e.older { Asked::Verify } else { Asked::Add }, epoch));
        Ok(())
    }

    /// A coordinator says that this partition is in the producer's transaction.
    pub(super) fn agree(&mut self, asked: Asked, producer: Producer) {
        if let Some(verification) =
            self.open.get_mut(&producer.id).filter(|q| q.asked.contains(&(asked, producer.epoch)))
        {
            verification.agreed.insert(producer.epoch);
        }
    }

    /// Whether the leader waits for a coordinator to add its partition to the producer's transaction.
    pub(super) fn is_adding(&self, producer: Producer) -> bool {
        self.open.get(&producer.id).is_some_and(|open| open.asked.contains(&(Asked::Add, producer.epoch)))
    }

    pub(super) fn append(&mut self, rules: Rules, view: &View, e: &TxnAppend) -> Checked {
        let Producer { id, epoch } = e.producer;
        check_epoch(rules, view, e.producer)?;
        let verification = self.open.remove(&id);
        let unasked = |known| guards::may_skip_question(rules, known, epoch.into());
        if e.guard.is_none() && !e.unverified {
            let known = known(view.at_most(id));
            let why = match known.open {
                true => "the open transaction has another epoch",
                false => "the batch opens a transaction without a verification",
            };
            return guard(unasked(known), why);
        }
        check_not_open(rules, view, e.producer)?;
        let Some(number) = e.guard else { return Ok(()) };
        need(!e.unverified, "a leader that does not verify starts no verification")?;
        if !(1..=self.count).contains(&number) {
            return guard(unasked(known(None)), "the leader has not started this verification");
        }
        let (permission, why) = match &verification {
            Some(verification) if verification.guard == number => (Guard::Valid, ""),
            Some(_) => (Guard::Spent, "the verification is used up, and another one is open"),
            None => (Guard::Spent, "the verification is used up"),
        };
        guard(guards::may_open(rules, permission, verification.is_some()), why)?;
        let agreed = verification.is_some_and(|verification| verification.agreed.contains(&epoch));
        invariant(Invariant::TxnOpenIsKnown, agreed, "no coordinator has agreed since the leader asked")
    }

    /// Checks how the leader handles a marker. `written` is the epoch of the producer's last batch, which need not
    /// belong to a transaction.
    pub(super) fn mark(&mut self, rules: Rules, view: &View, written: Option<i16>, e: &TxnMarker) -> Checked {
        let id = e.producer.id;
        let marker = Marker { epoch: e.producer.epoch.into(), coordinator: e.coordinator_epoch, raised: e.raised };
        let (most, least) = (known(view.at_most(id)), known(view.at_least(id)));
        match e.outcome {
            MarkerOutcome::Refuses(error) => {
                // A batch outside any transaction reveals only the producer's epoch.
                let by_batch = written.filter(|_| error == TxnError::InvalidProducerEpoch);
                let by_batch = by_batch.map(|epoch| Known { epoch: epoch.into(), coordinator: -1, open: false });
                let objects = |known| guards::objection(rules, known, marker).is_some_and(|(due, _)| due == error);
                if [most, least].into_iter().chain(by_batch).any(objects) {
                    return Ok(());
                }
                let id = guards::may_refuse_marker(rules, most, marker).err().map(|rule| rule.id());
                Err(Reason { id, why: format!("the partition has no reason to respond with {error:?}") })
            }
            MarkerOutcome::Appends { epoch, .. } => {
                if let Some((error, broken)) = guards::objection(rules, least, marker) {
                    return Err(Reason::named(broken.id(), format!("the partition must respond with {error:?}")));
                }
                let forward = view.at_least(id).is_none_or(|history| history.epoch <= epoch);
                invariant(Invariant::TxnEpochForward, forward, "the producer's epoch goes back")?;
                let raised = guards::may_have_epoch(rules, epoch.into(), marker);
                guard(raised, "the producer must get the marker's epoch")?;
                let last = self.open.get(&id).and_then(|verification| verification.asked.last());
                if !last.is_some_and(|(how, asked)| {
                    guards::outlives_marker(marker.raised && *how == Asked::Add, (*asked).into(), marker.epoch)
                }) {
                    self.open.remove(&id);
                }
                Ok(())
            }
        }
    }
}
