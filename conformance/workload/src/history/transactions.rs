//! Checks what transactional clients saw: transactions are all or nothing, only committed records are read, and each
//! input has exactly one output.
//!
//! The markers in the final log determine whether each record is committed. Producers' outcomes and consumers' reads
//! are compared with the markers, so the check does not rely on the broker's list of aborted transactions.

mod judgement;

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use bellwether_trace::IntoMap as _;
use bytes::Bytes;

use super::name;
use TransactionAnomalyKind as Kind;
pub use judgement::{TransactionAnomaly, TransactionAnomalyKind, TransactionCounts, TransactionJudgement};

/// A partition and an offset.
pub(crate) type Position = (i32, i64);

/// Identifies a transaction in this history.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct TransactionIndex(usize);

/// For each input partition, the lowest offset that an OffsetFetch may return, and the transaction that committed it.
#[derive(Default)]
pub(crate) struct ConfirmedOffsets(BTreeMap<i32, (i64, TransactionIndex)>);

/// An entry of the final log.
#[derive(Clone, Debug)]
pub(crate) enum Entry {
    Record(Bytes),
    Marker { commits: bool },
}

/// What a producer knows about its transaction.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum State {
    /// The producer has not asked to commit.
    Open,
    /// The producer has asked to commit. Even an error leaves the outcome unknown: an earlier attempt may have
    /// succeeded.
    Committing,
    Committed,
    Aborted,
}

struct Transaction {
    id: String,
    state: State,
    /// Whether the transaction shares its epoch with an earlier one, whose late messages may end it (KAFKA-17754).
    may_tear: bool,
    /// Whether a later process got a new epoch before this producer asked to commit.
    fenced: bool,
    /// Each record, and the input that it was made from.
    outputs: Vec<(Bytes, Position)>,
}

/// The result of one fetch with `read_committed`.
struct Read {
    partition: i32,
    offsets: Range<i64>,
    records: BTreeMap<i64, Bytes>,
}

/// A record in the final log.
struct Logged {
    value: Bytes,
    /// Whether the record is committed. None if no marker follows it.
    committed: Option<bool>,
}

/// Everything that transactional clients saw in one output topic, which must not lose acknowledged records.
#[derive(Default)]
pub(crate) struct TransactionHistory {
    transactions: Vec<Transaction>,
    by_value: BTreeMap<Bytes, TransactionIndex>,
    reads: Vec<Read>,
    log: BTreeMap<Position, Logged>,
    /// The final input offsets of each transactional id.
    offsets: BTreeMap<String, BTreeMap<i32, i64>>,
    anomalies: Vec<TransactionAnomaly>,
}

impl TransactionHistory {
    /// Notes that a new process has got an epoch. The open transactions of this id are fenced from now on.
    pub(crate) fn initialised(&mut self, id: &str) {
        let open = self.transactions.iter_mut().filter(|t| t.id == id && t.state == State::Open);
        open.for_each(|transaction| transaction.fenced = true);
    }

    /// Adds a transaction. In the older protocol, `shares_epoch` is true for all but the first transaction of an
    /// epoch.
    pub(crate) fn begins(&mut self, id: &str, shares_epoch: bool) -> TransactionIndex {
        let (id, outputs) = (id.to_owned(), Vec::new());
        self.transactions.push(Transaction { id, state: State::Open, may_tear: shares_epoch, fenced: false, outputs });
        TransactionIndex(self.transactions.len() - 1)
    }

    /// The name of a transaction in reports. [`TransactionAnomaly::transactions`] parses these names out of messages.
    pub(crate) fn name_of(&self, index: TransactionIndex) -> String {
        format!("{}#{}", self.transactions[index.0].id, index.0)
    }

    /// Adds the output for an input to a transaction, and returns its unique value.
    pub(crate) fn output(&mut self, index: TransactionIndex, input: Position) -> Bytes {
        let value = Bytes::from(format!("{} {}@{}", self.name_of(index), input.0, input.1));
        self.transactions[index.0].outputs.push((value.clone(), input));
        self.by_value.insert(value.clone(), index);
        value
    }

    /// Whether the transaction's producer is known to be a zombie.
    pub(crate) fn is_fenced(&self, index: TransactionIndex) -> bool {
        self.transactions[index.0].fenced
    }

    /// The producer is about to ask for a commit.
    pub(crate) fn commits(&mut self, index: TransactionIndex) {
        self.transactions[index.0].state = State::Committing;
    }

    /// The coordinator has confirmed the commit, or the abort.
    pub(crate) fn ended(&mut self, index: TransactionIndex, committed: bool) {
        self.transactions[index.0].state = if committed { State::Committed } else { State::Aborted };
    }

    /// The numbers of commits and aborts that were confirmed so far.
    pub(crate) fn confirmed(&self) -> (usize, usize) {
        let count = |state| self.transactions.iter().filter(|transaction| transaction.state == state).count();
        (count(State::Committed), count(State::Aborted))
    }

    /// A process is about to fetch its input offsets.
    pub(crate) fn asks(&self, id: &str) -> ConfirmedOffsets {
        let mut confirmed = ConfirmedOffsets::default();
        for (index, transaction) in self.transactions.iter().enumerate().filter(|(_, t)| t.id == id) {
            if transaction.may_tear {
                // A late message may have aborted its offsets, or replaced them with earlier ones.
                confirmed.0.clear();
            } else if transaction.state == State::Committed {
                for (_, (partition, input)) in &transaction.outputs {
                    confirmed.0.insert(*partition, (input + 1, TransactionIndex(index)));
                }
            }
        }
        confirmed
    }

    /// Adds the response to an OffsetFetch. `confirmed` is the result of [`Self::asks`] before the request.
    pub(crate) fn told(&mut self, confirmed: ConfirmedOffsets, offsets: &BTreeMap<i32, i64>) {
        for (partition, (committed, index)) in confirmed.0 {
            let told = offsets.get(&partition).copied();
            if told < Some(committed) {
                let told = told.map_or("no offset".to_owned(), |offset| offset.to_string());
                let by = self.name_of(index);
                let what =
                    format!("{told} was returned for partition {partition} after {by} had committed {committed}");
                self.anomalies.push(Kind::WrongOffset.with(what));
            }
        }
    }

    /// A consumer with `read_committed` has just passed these offsets, and got these records.
    pub(crate) fn read(&mut self, partition: i32, offsets: Range<i64>, records: BTreeMap<i64, Bytes>) {
        for (offset, value) in &records {
            let transaction = self.by_value.get(value).map(|index| &self.transactions[index.0]);
            if transaction.is_some_and(|t| t.state == State::Open && !t.may_tear) {
                let what = format!("{} at {partition}@{offset} was read without a request to commit", name(value));
                self.anomalies.push(Kind::UndecidedRead.with(what));
            }
        }
        self.reads.push(Read { partition, offsets, records });
    }

    /// A partition's last stable offset after faults and producers have stopped and all timeouts have passed.
    pub(crate) fn settled(&mut self, partition: i32, stable: i64, end: i64) {
        if stable < end {
            let what = format!("the last stable offset of partition {partition} stays at {stable}, below {end}");
            self.anomalies.push(Kind::Hanging.with(what));
        }
    }

    /// Adds the final log of a partition: the offset, producer id and content of each entry, in order.
    pub(crate) fn found(&mut self, partition: i32, entries: Vec<(i64, i64, Entry)>) {
        let mut next_marker = BTreeMap::new();
        for (offset, producer, entry) in entries.into_iter().rev() {
            match entry {
                Entry::Marker { commits } => {
                    next_marker.insert(producer, commits);
                }
                Entry::Record(value) => {
                    let committed = next_marker.get(&producer).copied();
                    self.log.insert((partition, offset), Logged { value, committed });
                }
            }
        }
    }

    /// Adds the final input offsets of a transactional id. Input partitions start at 0 and have no gaps.
    pub(crate) fn consumed(&mut self, id: &str, offsets: BTreeMap<i32, i64>) {
        self.offsets.insert(id.to_owned(), offsets);
    }

    /// The anomalies that show without the final log.
    pub(crate) fn check_without_log(&self) -> TransactionJudgement {
        TransactionJudgement { anomalies: self.anomalies.clone(), ..TransactionJudgement::default() }
    }

    /// Checks everything. The logs of all partitions must have been added.
    pub(crate) fn check(&self) -> TransactionJudgement {
        let mut judgement = self.check_without_log();
        let committed = self.committed_values(&mut judgement.anomalies);
        let logged: BTreeSet<&Bytes> = self.log.values().map(|record| &record.value).collect();
        for (number, transaction) in self.transactions.iter().enumerate() {
            let among = |set: &BTreeSet<&Bytes>| transaction.outputs.iter().filter(|(v, _)| set.contains(v)).count();
            let (found, all) = (among(&committed), transaction.outputs.len());
            match transaction.anomaly(found) {
                Some(_) if transaction.may_tear => judgement.counts.torn_as_allowed += 1,
                Some((kind, why)) => {
                    let id = &transaction.id;
                    let what = format!("{id}#{number} {why}: {found} of its {all} records are committed");
                    judgement.anomalies.push(kind.with(what));
                }
                None if found > 0 => judgement.counts.committed += 1,
                None => judgement.counts.aborted += u64::from(among(&logged) > 0),
            }
            judgement.counts.zombies += u64::from(transaction.fenced && transaction.state == State::Committing);
        }
        self.reads.iter().for_each(|read| self.check_read(read, &mut judgement));
        self.offsets.iter().for_each(|(id, offsets)| self.check_inputs(id, offsets, &committed, &mut judgement));
        judgement
    }

    /// The committed records. Each record in the log must have been sent, be there once, and have a marker.
    fn committed_values(&self, anomalies: &mut Vec<TransactionAnomaly>) -> BTreeSet<&Bytes> {
        let mut seen = BTreeSet::new();
        for ((partition, offset), Logged { value, committed }) in &self.log {
            let (kind, why) = match committed {
                _ if !self.by_value.contains_key(value) => (Kind::Invented, "was never sent"),
                _ if !seen.insert(value) => (Kind::Duplicated, "is in the log twice"),
                None => (Kind::Hanging, "has no marker"),
                Some(_) => continue,
            };
            anomalies.push(kind.with(format!("{} at {partition}@{offset} {why}", name(value))));
        }
        self.log.values().filter(|record| record.committed == Some(true)).map(|record| &record.value).collect()
    }

    /// A fetch returns exactly the committed records among the offsets that it passes, in either protocol.
    fn check_read(&self, Read { partition, offsets, records }: &Read, judgement: &mut TransactionJudgement) {
        judgement.counts.read += records.len() as u64;
        let mut report = |kind: Kind, value, offset, why| {
            judgement.anomalies.push(kind.with(format!("{} at {partition}@{offset} {why}", name(value))));
        };
        for (offset, value) in records {
            let logged = self.log.get(&(*partition, *offset)).filter(|logged| logged.value == *value);
            match logged.map(|logged| logged.committed) {
                Some(Some(true)) => {}
                Some(Some(false)) => report(Kind::AbortedRead, value, offset, "was read, and is aborted"),
                Some(None) => report(Kind::UndecidedRead, value, offset, "was read, and has no marker"),
                None => report(Kind::Vanished, value, offset, "was read, and is not there"),
            }
        }
        for ((_, offset), logged) in self.log.range((*partition, offsets.start)..(*partition, offsets.end)) {
            if logged.committed == Some(true) && !records.contains_key(offset) {
                report(Kind::Skipped, &logged.value, offset, "is committed, and a consumer did not get it");
            }
        }
    }

    /// Each input below the committed offset has one committed output, and the others have none.
    fn check_inputs(
        &self,
        id: &str,
        offsets: &BTreeMap<i32, i64>,
        committed: &BTreeSet<&Bytes>,
        judgement: &mut TransactionJudgement,
    ) {
        let transactions = self.transactions.iter().filter(|transaction| transaction.id == id);
        // A late message may have separated offsets from their outputs, which the output topic does not show.
        if transactions.clone().any(|transaction| transaction.may_tear) {
            return;
        }
        // A broken cluster may report any offset, so limit the number of inputs to enumerate.
        let most = self.by_value.len() + 1;
        let below = |(&partition, &end): (&i32, &i64)| (0..end).take(most).map(move |offset| ((partition, offset), 0));
        let consumed = offsets.iter().flat_map(below);
        let mut tried: BTreeMap<Position, Vec<String>> = BTreeMap::new();
        for (value, input) in transactions.clone().flat_map(|t| &t.outputs) {
            tried.entry(*input).or_default().push(self.name_of(self.by_value[value]));
        }
        let mut outputs: BTreeMap<Position, usize> = consumed.into_map();
        for (_, input) in transactions.flat_map(|t| &t.outputs).filter(|(value, _)| committed.contains(value)) {
            *outputs.entry(*input).or_default() += 1;
        }
        for ((partition, offset), count) in outputs {
            let end = offsets.get(&partition).copied().unwrap_or_default();
            let kind = match count {
                1 if offset < end => {
                    judgement.counts.exactly_once += 1;
                    continue;
                }
                0 => Kind::InputSkipped,
                1 => Kind::Torn,
                _ => Kind::InputDuplicated,
            };
            let mut what = format!("{id} has committed offset {end} and {count} outputs of input {partition}@{offset}");
            if let Some(names) = tried.get(&(partition, offset)) {
                what += &format!(", which was taken by {}", names.join(" and "));
            }
            judgement.anomalies.push(kind.with(what));
        }
    }
}

impl Transaction {
    /// The anomaly of this transaction, if any, given how many of its records are committed.
    fn anomaly(&self, committed: usize) -> Option<(Kind, &'static str)> {
        let (any, all) = (committed > 0, committed == self.outputs.len());
        match self.state {
            State::Committed if self.fenced => Some((Kind::ZombieCommitted, "was confirmed to a fenced producer")),
            State::Committing if self.fenced && any => Some((Kind::ZombieCommitted, "had a fenced producer")),
            _ if any && !all => Some((Kind::Torn, "has two outcomes")),
            State::Committed if !all => Some((Kind::CommitLost, "was confirmed")),
            State::Open | State::Aborted if any => Some((Kind::AbortCommitted, "was aborted or abandoned")),
            _ => None,
        }
    }
}
