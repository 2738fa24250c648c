//! Checks what a consumer with `read_committed` gets: the bound of its records, and the list of aborted transactions.

use std::collections::{BTreeMap, BTreeSet};

use bellwether_model::replication::BrokerId;
use bellwether_model::transactions::{RecordStatus, guards};
use bellwether_trace::{AbortedTxn, IntoMap as _, Invariant, TxnRead};

use super::super::ledger::{Span, View};
use super::super::partition::{PartitionOracle, Reason};
use super::{Checked, guard, need};

/// A `read`, with the state of its replica.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct Read {
    pub replica: BrokerId,
    pub from: i64,
    pub end: i64,
    pub high_watermark: i64,
    pub log_start: i64,
    /// Compaction may have removed records below this offset.
    pub cleaned: i64,
    pub leads: bool,
}

impl Read {
    /// Checks the last stable offset and the aborted transactions of a read.
    pub(super) fn check(&self, partition: &PartitionOracle, e: &TxnRead) -> Checked {
        let rules = partition.config.rules;
        let (lowest, highest) = self.last_stable(partition.ledger.view(self.replica));
        // The arrival of a fetch has no event. A fetch that finds no stable records waits, and then reads the log a
        // second time.
        let below = |bound: i64| guards::may_read(rules, self.end, bound.max(self.from), self.from != highest);
        below(highest).map_err(|rule| {
            Reason::named(rule.id(), format!("the transaction at offset {highest} has no committed marker"))
        })?;
        if !(lowest..=highest).contains(&e.last_stable) {
            let id = (e.last_stable > highest).then_some(Invariant::TxnNoDirtyRead.id());
            return Err(Reason { id, why: format!("the last stable offset is {lowest}") });
        }
        guard(below(e.last_stable), "the records pass the last stable offset")?;
        self.check_aborted(partition, &e.aborted)
    }

    /// What is wrong if a fetch with `read_committed` gets these records without a `txn-read`.
    pub(super) fn ignores_isolation(&self, partition: &PartitionOracle) -> Reason {
        let (_, last_stable) = self.last_stable(partition.ledger.view(self.replica));
        let bare = TxnRead { tp: partition.tp, last_stable, aborted: Vec::new(), compacted: false };
        let ignored = "the fetch has asked for read_committed, and was served as read_uncommitted";
        match self.check(partition, &bare) {
            Ok(()) => Reason::new(ignored),
            Err(Reason { id, why }) => Reason { id, why: format!("{ignored}: {why}") },
        }
    }

    /// The lowest and the highest valid last stable offset. The lowest applies if the replica remembers every
    /// transaction, and the highest if it remembers only the transactions that it cannot have lost.
    fn last_stable(&self, view: &View) -> (i64, i64) {
        let ending = view.ended.overlapping(self.high_watermark, self.high_watermark);
        let possible = ending.iter().map(|(span, _)| span.first).chain(view.open.keys().next().copied());
        // A follower may have copied a part of the log from which compaction has removed a transaction's records.
        // Until it also copies the marker, it does not know of the transaction.
        let gone = if self.leads { view.deleted } else { view.deleted.max(self.cleaned) };
        let remains = |span: &Span| span.remains_at(gone);
        let certain = ending.iter().filter(|(_, marker)| *marker >= view.settled).filter_map(|(span, _)| remains(span));
        let open = view.open.range(..gone).chain(view.open.range(gone..).take(1));
        let certain = certain.chain(open.filter_map(|(_, span)| remains(span)));
        let bound = |first: Option<i64>| first.unwrap_or(i64::MAX).max(self.log_start).min(self.high_watermark);
        (bound(possible.min()), bound(certain.min()))
    }

    /// Checks the list of aborted transactions. As in Kafka, the list may also include transactions that begin after
    /// the returned records.
    fn check_aborted(&self, partition: &PartitionOracle, listed: &[AbortedTxn]) -> Checked {
        let (rules, view) = (partition.config.rules, partition.ledger.view(self.replica));
        let gone = view.deleted.max(self.cleaned);
        let below = listed.iter().map(|txn| txn.first_offset.saturating_add(1)).fold(self.end, i64::max);
        let aborted = view.aborted.overlapping(self.from, below).into_iter();
        let aborted: BTreeMap<_, _> = aborted.map(|(span, marker)| ((span.producer, marker), span)).into_map();
        let mut markers = BTreeSet::new();
        for &AbortedTxn { producer, first_offset } in listed {
            let begins = |span: &Span| match span.first < gone {
                true => (span.first..=span.last).contains(&first_offset),
                false => span.first == first_offset,
            };
            let next = aborted.range((producer, first_offset)..=(producer, i64::MAX)).next();
            let Some(((_, marker), _)) = next.filter(|(_, span)| begins(span)) else {
                let why = format!("no aborted transaction of producer {producer} reaches here from {first_offset}");
                guard(guards::may_list(rules, RecordStatus::Committed, true), why)?;
                continue;
            };
            need(markers.last() < Some(marker), "aborted transactions must be in the order of their markers")?;
            markers.insert(*marker);
        }
        let sent = |span: &Span| match span.remains_at(gone) {
            Some(at) if at < self.end => true,
            _ => partition.ledger.has_batch(&partition.state, self.replica, span, gone.max(self.from)..self.end),
        };
        for ((_, marker), Span { producer, first, .. }) in
            aborted.iter().filter(|(_, span)| self.from < self.end && sent(span))
        {
            guards::may_list(rules, RecordStatus::Aborted, markers.contains(marker)).map_err(|rule| {
                Reason::named(
                    rule.id(),
                    format!("the transaction of producer {producer} from offset {first} is aborted"),
                )
            })?;
        }
        Ok(())
    }
}
