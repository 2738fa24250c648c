//! Compares what producers were told with the markers that follow their records. A trace does not show this.

use std::collections::{BTreeMap, BTreeSet};

use bellwether_trace::Invariant;

use super::client::Produce;
use super::kafka::Marker;
use crate::outcome::Outcome;

/// A record within its transaction: its partition and its sequence number.
type Place = (usize, i32);

#[derive(Default)]
pub struct Results {
    transactions: Vec<Transaction>,
    /// The records that wait for a marker, by partition and producer id.
    open: BTreeMap<(usize, i64), Vec<Produce>>,
    /// A late message has arrived.
    pub has_late: bool,
    has_older: bool,
}

#[derive(Default, Debug)]
struct Transaction {
    commit_asked: bool,
    commit_confirmed: bool,
    acknowledged: BTreeSet<Place>,
    committed: BTreeSet<Place>,
}

impl Results {
    pub fn begin(&mut self, older: bool) -> usize {
        self.has_older |= older;
        self.transactions.push(Transaction::default());
        self.transactions.len() - 1
    }

    pub fn acknowledge(&mut self, batch: Produce) {
        self.transactions[batch.transaction].acknowledged.insert((batch.partition, batch.sequence));
    }

    pub fn ask_commit(&mut self, transaction: usize) {
        self.transactions[transaction].commit_asked = true;
    }

    pub fn confirm_commit(&mut self, transaction: usize) {
        self.transactions[transaction].commit_confirmed = true;
    }

    pub fn append(&mut self, batch: Produce) {
        self.open.entry((batch.partition, batch.verification.producer.id)).or_default().push(batch);
    }

    pub fn mark(&mut self, Marker { partition, content, .. }: Marker) {
        for batch in self.open.remove(&(partition, content.producer.id)).unwrap_or_default() {
            self.transactions[batch.transaction]
                .committed
                .extend(content.commit.then_some((partition, batch.sequence)));
        }
    }

    /// The invariant that is false once all transactions have ended, if any, with the details.
    pub fn violation(&self, outcome: &mut Outcome) -> Option<(Invariant, String)> {
        // The model guarantees neither invariant then.
        if self.has_late && self.has_older {
            outcome.count("outcomes skipped for late messages before KIP-890", self.transactions.len());
            return None;
        }
        outcome.count("outcomes of transactions", self.transactions.len());
        self.transactions.iter().enumerate().find_map(|(number, txn)| {
            let invariant = match txn.committed.is_empty() {
                true if txn.commit_confirmed && !txn.acknowledged.is_empty() => Invariant::TxnOutcomeKept,
                false if !txn.commit_asked => Invariant::TxnOutcomeKept,
                false if txn.committed != txn.acknowledged => Invariant::TxnAllOrNothing,
                _ => return None,
            };
            Some((invariant, format!("number {number}, with (partition, sequence) for each record: {txn:?}")))
        })
    }
}
