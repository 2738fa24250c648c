//! Tracks the batches and markers of transactional producers. From them it derives, for each replica's log, the
//! producer epochs and the open, ended and aborted transactions.

mod spans;

use std::collections::BTreeMap;
use std::ops::Range;

use bellwether_model::replication::{BrokerId, EpochRuns, Log, State};
use bellwether_trace::{Event, Producer};

pub use spans::{Span, Spans};

/// Identifies a batch in any log, by log matching.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Default)]
pub struct Position {
    /// The offset after the batch.
    pub end: i64,
    pub leader_epoch: i32,
}

impl Position {
    /// The last batch of a log.
    pub fn last_of(log: &EpochRuns) -> Position {
        let last = log.end().checked_sub(1).and_then(|at| log.record(at));
        Position { end: log.end().into(), leader_epoch: last.and_then(|r| r.epoch.try_into().ok()).unwrap_or(0) }
    }

    /// Whether a log has this batch, and so everything before it.
    pub fn is_in(self, log: &EpochRuns) -> bool {
        let record = u32::try_from(self.end.saturating_sub(1)).ok().and_then(|at| log.record(at));
        self.end == 0 || record.is_some_and(|record| u32::try_from(self.leader_epoch) == Ok(record.epoch))
    }
}

/// A batch of a producer that uses transactions.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Entry {
    pub producer: Producer,
    pub content: Content,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Content {
    /// Records outside any transaction.
    Plain,
    Transactional,
    Marker {
        commit: bool,
        coordinator_epoch: i32,
        timestamp: i64,
    },
}

/// What a log says about a producer id.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct History {
    pub epoch: i16,
    /// The offset and the content of the producer's last batch.
    pub last: (i64, Content),
    /// The offset and the coordinator epoch of the producer's last marker.
    pub marker: Option<(i64, i32)>,
    pub open: Option<Span>,
}

/// The transactions of a partition. The ledger stays empty until the first transaction begins.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Ledger {
    /// The batches that any leader has appended, each with its base offset.
    entries: BTreeMap<Position, (i64, Entry)>,
    views: BTreeMap<BrokerId, View>,
    empty: View,
}

/// The transactions in the log of one replica.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct View {
    /// The end of the log.
    tip: Position,
    /// The entries in the log, each with the producer id and the producer's previous history, which a truncation
    /// restores.
    undo: Vec<(Position, i64, Option<History>)>,
    producers: BTreeMap<i64, History>,
    /// For each producer that the replica has reported as expired, the log end at the last such report.
    forgotten: BTreeMap<i64, i64>,
    /// The open transactions by their first offset.
    pub open: BTreeMap<i64, Span>,
    pub ended: Spans,
    pub aborted: Spans,
    /// The highest log start so far. State that is rebuilt from the log may lack the batches below this offset.
    pub deleted: i64,
    /// The replica may treat markers below this offset as committed: either they were committed, or the replica found
    /// them during recovery.
    pub settled: i64,
}

impl Ledger {
    pub fn is_empty(&self) -> bool {
        self.entries.is_empty()
    }

    pub fn view(&self, broker: BrokerId) -> &View {
        self.views.get(&broker).unwrap_or(&self.empty)
    }

    /// The batches of aborted transactions in a replica's log that have any of these offsets.
    pub fn aborted(&self, state: &State<EpochRuns>, broker: BrokerId, offsets: Range<i64>) -> Vec<Range<i64>> {
        let spans = self.view(broker).aborted.overlapping(offsets.start, offsets.end);
        let Some(log) = state.broker(broker).map(|b| &b.log).filter(|_| !spans.is_empty()) else { return Vec::new() };
        let later = self.entries.range(Position { end: offsets.start.saturating_add(1), leader_epoch: 0 }..);
        let own = later.filter(|(position, _)| position.is_in(log)).take_while(|(_, (base, _))| *base < offsets.end);
        let is_aborted = |base: &i64, entry: &Entry| {
            let has = |span: &Span| span.producer == entry.producer.id && (span.first..=span.last).contains(base);
            entry.content == Content::Transactional && spans.iter().any(|(span, _)| has(span))
        };
        own.filter(|(_, (base, entry))| is_aborted(base, entry))
            .map(|(position, (base, _))| *base..position.end)
            .collect()
    }

    /// Whether a replica's log has a batch of this transaction that begins at one of these offsets.
    pub fn has_batch(&self, state: &State<EpochRuns>, broker: BrokerId, span: &Span, offsets: Range<i64>) -> bool {
        let offsets = offsets.start.max(span.first)..offsets.end.min(span.last + 1);
        let Some(log) = state.broker(broker).map(|b| &b.log).filter(|_| !offsets.is_empty()) else { return false };
        let later = self.entries.range(Position { end: offsets.start + 1, leader_epoch: 0 }..);
        let own = later.filter(|(position, _)| position.is_in(log)).map(|(_, batch)| batch);
        own.take_while(|(base, _)| *base < offsets.end)
            .any(|(base, entry)| *base >= offsets.start && entry.producer.id == span.producer)
    }

    /// A leader has appended a batch.
    pub fn insert(&mut self, position: Position, base_offset: i64, entry: Entry) {
        self.entries.insert(position, (base_offset, entry));
    }

    /// Applies an event of a replica. `state` and `log_start` are those after it.
    pub fn follow(&mut self, state: &State<EpochRuns>, broker: BrokerId, log_start: i64, event: &Event) {
        let Some(b) = state.broker(broker).filter(|_| !self.is_empty()) else { return };
        let view = self.views.entry(broker).or_default();
        view.truncate(&b.log);
        let tip = Position::last_of(&b.log);
        let later = self.entries.range(Position { end: view.tip.end + 1, leader_epoch: 0 }..);
        for (position, (base_offset, entry)) in later.take_while(|(position, _)| position.end <= tip.end) {
            if position.is_in(&b.log) {
                view.apply(*position, *base_offset, entry);
            }
        }
        view.tip = tip;
        view.deleted = view.deleted.max(log_start).min(tip.end);
        view.settled = view.settled.max(b.high_watermark.into()).min(tip.end);
        match event {
            Event::Start { .. } => view.settled = tip.end,
            Event::ForgetProducers { producers, .. } => {
                view.forgotten.extend(producers.iter().map(|id| (*id, tip.end)))
            }
            _ => {}
        }
    }
}

impl View {
    /// The upper bound of the replica's state of a producer: the state if the replica has forgotten nothing.
    pub fn at_most(&self, id: i64) -> Option<History> {
        self.producers.get(&id).copied()
    }

    /// The lower bound of the replica's state of a producer: the part that the replica cannot have forgotten. It may
    /// have lost the rest through expiry or retention, and may or may not have recovered it from its log or a snapshot.
    pub fn at_least(&self, id: i64) -> Option<History> {
        let from = self.forgotten.get(&id).map_or(self.deleted, |end| self.deleted.max(*end));
        let history = self.at_most(id).filter(|history| history.last.0 >= from)?;
        Some(History { marker: history.marker.filter(|(offset, _)| *offset >= from), ..history })
    }

    fn apply(&mut self, position: Position, offset: i64, entry: &Entry) {
        let Producer { id, epoch } = entry.producer;
        let before = self.at_most(id);
        let (mut marker, mut open) = before.map_or((None, None), |history| (history.marker, history.open));
        match entry.content {
            Content::Plain => {}
            Content::Transactional => {
                open = Some(Span { producer: id, first: open.map_or(offset, |span| span.first), last: offset });
            }
            Content::Marker { commit, coordinator_epoch, .. } => {
                marker = Some((offset, coordinator_epoch));
                if let Some(span) = open.take() {
                    self.ended.push(span, offset);
                    if !commit {
                        self.aborted.push(span, offset);
                    }
                }
            }
        }
        self.undo.push((position, id, before));
        self.set(id, Some(History { epoch, last: (offset, entry.content), marker, open }));
    }

    /// Undoes the entries that the log has lost.
    fn truncate(&mut self, log: &EpochRuns) {
        if self.tip.is_in(log) {
            return;
        }
        while let Some((_, id, before)) = self.undo.pop_if(|(position, ..)| !position.is_in(log)) {
            self.set(id, before);
        }
        self.tip = self.undo.last().map(|(position, ..)| *position).unwrap_or_default();
        self.ended.truncate(self.tip.end);
        self.aborted.truncate(self.tip.end);
    }

    fn set(&mut self, id: i64, history: Option<History>) {
        if let Some(span) = self.producers.remove(&id).and_then(|before| before.open) {
            self.open.remove(&span.first);
        }
        self.open.extend(history.and_then(|history| history.open).map(|span| (span.first, span)));
        self.producers.extend(history.map(|history| (id, history)));
    }
}
