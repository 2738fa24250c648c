//! Tracks record batches. The model that validates a trace counts single records, but brokers append, send, keep and
//! serve whole batches, and an idempotent producer's batch has an identity (KIP-98). By log matching, a leader epoch
//! and an end offset identify a batch in every log.

use std::collections::{BTreeMap, BTreeSet};

use bellwether_model::replication::producers::WINDOW;
use bellwether_model::replication::{BrokerId, Epoch, Log, Offset, State, guards};
use bellwether_trace::{Event, FetchEffect, ProducerBatch};

/// Identifies a batch in any log: its leader epoch and end offset.
pub type Place = (Epoch, Offset);

/// All batches of a partition, and what each log contains from idempotent producers.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Batches {
    /// None for batches of producers that are not idempotent.
    all: BTreeMap<Place, Option<Written>>,
    logs: Vec<Known>,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
struct Written {
    batch: ProducerBatch,
    /// The previous batch of the same producer. Every log that has this batch also has the previous one.
    before: Option<Place>,
}

/// The producer state that a broker can derive from its log.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
struct Known {
    end: Offset,
    /// The last batch of each producer.
    last: BTreeMap<i64, Place>,
    /// The producers that the broker has reported as expired. Rereading the log may restore their state.
    forgotten: BTreeSet<i64>,
}

/// The result of checking a batch's epoch and sequence numbers against a log.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum SequenceCheck {
    /// The producer's next batch, or its first batch in the log.
    New,
    /// A duplicate of one of the producer's last five batches, which is at this place.
    Duplicate(Place),
    /// Earlier batches are missing, or the batch is older than the producer's last five.
    OutOfOrder,
    /// A producer instance with a later epoch has written since.
    Fenced,
}

impl Batches {
    /// Tracks a partition with this many brokers, whose logs are empty.
    pub fn new(brokers: usize) -> Self {
        Batches { all: BTreeMap::new(), logs: vec![Known::default(); brokers] }
    }

    /// Number of batches in all logs.
    pub fn count(&self) -> usize {
        self.all.len()
    }

    /// Whether this offset is a batch boundary in the log.
    pub fn end_at<L: Log>(&self, log: &L, offset: Offset) -> bool {
        offset == 0 || self.ending_at(log, offset).is_some()
    }

    /// The batch of an idempotent producer that ends at this offset.
    pub fn named<L: Log>(&self, log: &L, end: Offset) -> Option<ProducerBatch> {
        Some((*self.ending_at(log, end)?)?.batch)
    }

    fn ending_at<L: Log>(&self, log: &L, end: Offset) -> Option<&Option<Written>> {
        self.all.get(&(log.record(end.checked_sub(1)?)?.epoch, end))
    }

    /// Checks a batch's sequence numbers against a broker's log. The flag is true if the broker may have forgotten the
    /// producer: it has reported so, or all of the producer's batches are below the log start.
    pub fn sequence_check(&self, broker: BrokerId, log_start: Offset, batch: &ProducerBatch) -> (SequenceCheck, bool) {
        let known = self.logs.get(usize::from(broker));
        let Some((place, last)) = known.and_then(|k| k.last.get(&batch.id)).and_then(|p| Some((*p, self.written(*p)?)))
        else {
            return (SequenceCheck::New, true);
        };
        let forgotten = place.1 <= log_start || known.is_some_and(|k| k.forgotten.contains(&batch.id));
        let sequence_check = match self.last_five(place).find(|(_, written)| written.batch == *batch) {
            _ if batch.epoch < last.batch.epoch => SequenceCheck::Fenced,
            Some((place, _)) => SequenceCheck::Duplicate(place),
            None if guards::is_next(last_sequence(&last.batch, batch), batch.base_sequence) => SequenceCheck::New,
            None => SequenceCheck::OutOfOrder,
        };
        (sequence_check, forgotten)
    }

    /// Whether a broker has reported that it forgot a producer, after that producer's last batch.
    pub(super) fn has_forgotten(&self, broker: BrokerId, producer: i64) -> bool {
        self.logs.get(usize::from(broker)).is_some_and(|known| known.forgotten.contains(&producer))
    }

    fn written(&self, place: Place) -> Option<&Written> {
        self.all.get(&place)?.as_ref()
    }

    fn last_five(&self, last: Place) -> impl Iterator<Item = (Place, &Written)> {
        let at = |place: Place| Some((place, self.written(place)?));
        std::iter::successors(at(last), move |(_, written)| at(written.before?)).take(WINDOW)
    }

    /// The last batches of a producer in a broker's log, newest first, each with the leader epoch that it was appended
    /// in.
    pub(super) fn recent(&self, broker: BrokerId, producer: i64) -> impl Iterator<Item = (Epoch, ProducerBatch)> {
        let last = self.logs.get(usize::from(broker)).and_then(|known| known.last.get(&producer));
        last.into_iter().flat_map(|last| self.last_five(*last)).map(|((epoch, _), written)| (epoch, written.batch))
    }

    /// The last batch of a producer in a broker's log.
    pub fn last(&self, broker: BrokerId, producer: i64) -> Option<ProducerBatch> {
        Some(self.written(*self.logs.get(usize::from(broker))?.last.get(&producer)?)?.batch)
    }

    /// Applies an event of this broker. `state` is the partition's state after it.
    pub fn follow<L: Log>(&mut self, state: &State<L>, broker: BrokerId, event: &Event) {
        let at = usize::from(broker);
        if let (Some(b), Some(known)) = (state.brokers.get(at), self.logs.get_mut(at)) {
            known.take(&mut self.all, &b.log, event);
        }
        self.settle(state);
    }

    /// Brings each broker's producer state up to date with its log in `state`, which may have grown or shrunk.
    pub fn settle<L: Log>(&mut self, state: &State<L>) {
        self.logs.resize_with(state.brokers.len(), Known::default);
        for (b, known) in state.brokers.iter().zip(&mut self.logs) {
            if b.log.end() < known.end {
                known.cut(&self.all, b.log.end());
            } else if b.log.end() > known.end {
                known.copy(&self.all, &b.log);
            }
        }
    }
}

/// The sequence number that `batch` must follow. `None` if the producer epoch has changed since the `last` batch.
pub(super) fn last_sequence(last: &ProducerBatch, batch: &ProducerBatch) -> Option<i32> {
    (last.epoch == batch.epoch).then_some(last.last_sequence)
}

impl Known {
    fn take<L: Log>(&mut self, all: &mut BTreeMap<Place, Option<Written>>, log: &L, event: &Event) {
        match event {
            Event::Produce { producer, .. } => {
                let Some(last) = log.end().checked_sub(1).and_then(|at| log.record(at)) else { return };
                let before = |id| self.last.get(&id).copied().filter(|_| !self.forgotten.contains(&id));
                let written = producer.map(|batch| Written { batch, before: before(batch.id) });
                all.insert((last.epoch, log.end()), written);
            }
            Event::Fetched { effect: FetchEffect::BegunAnew, .. } => {
                *self = Known { end: log.end(), ..Known::default() };
            }
            Event::ForgetProducers { producers, .. } => self.forgotten.extend(producers),
            _ => {}
        }
    }

    fn cut(&mut self, all: &BTreeMap<Place, Option<Written>>, end: Offset) {
        if end == 0 {
            *self = Known::default();
            return;
        }
        self.end = end;
        self.last.retain(|_, place| {
            while place.1 > end {
                let Some(before) = all.get(place).and_then(|w| w.as_ref()?.before) else { return false };
                *place = before;
            }
            true
        });
    }

    fn copy<L: Log>(&mut self, all: &BTreeMap<Place, Option<Written>>, log: &L) {
        while self.end < log.end() {
            let Some(epoch) = log.record(self.end).map(|r| r.epoch) else { break };
            let mut rest = all.range((epoch, self.end + 1)..=(epoch, log.end()));
            let Some((place, written)) = rest.next() else { break };
            if let Some(written) = written {
                self.last.insert(written.batch.id, *place);
                self.forgotten.remove(&written.batch.id);
            }
            self.end = place.1;
        }
        self.end = log.end();
    }
}
