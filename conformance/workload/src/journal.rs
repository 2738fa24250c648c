//! A log of what each client did, and when. Histories check a run; the journal only shows it to a reader.

use std::fmt;
use std::ops::Range;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use bellwether_client::ClientError;
use bellwether_env::time::{self, Instant};
use bellwether_wire::batch::Record;
use bytes::Bytes;

use crate::history::{TopicPartition, name};

/// The description of an operation names at most this many records.
const NAMED: usize = 6;

/// The operations of a run, in the order in which they began. Clones share the same list. A default journal records
/// nothing.
#[derive(Clone, Debug, Default)]
pub struct Journal(Option<Arc<Kept>>);

#[derive(Debug)]
struct Kept {
    begun: Instant,
    operations: Mutex<Vec<Operation>>,
}

/// The kinds of operations.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Kind {
    /// A producer writes records.
    Send,
    /// A consumer fetches records, and advances its position.
    Poll,
    /// A partition is read at the end of the run.
    ReadBack,
    /// A consumer is told that its position is not in the log.
    Reset,
    /// A member gets a partition.
    Assign,
    /// An offset is committed.
    Commit,
    /// A committed offset is fetched.
    FetchOffset,
    /// A transactional producer asks for an epoch.
    Init,
    /// Offsets are added to a transaction.
    SendOffsets,
    /// A transaction is committed.
    CommitTransaction,
    /// A transaction is aborted.
    AbortTransaction,
    /// An earlier request arrives, as if it had been delayed.
    Late,
    /// A fault of a node, which lasts until the operation ends.
    Fault,
    /// A partition has a new leader.
    Leader,
    /// Anything else, which the detail describes.
    Other,
}

/// Something that a client did, or that happened to the cluster.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Operation {
    /// The client or the node.
    pub client: String,
    /// What it did.
    pub kind: Kind,
    /// The partition.
    pub place: Option<TopicPartition>,
    /// The group for which it was done.
    pub group: Option<String>,
    /// The transaction in which it was done.
    pub transaction: Option<String>,
    /// A consumer's position before and after. For a committed offset, both are that offset.
    pub offsets: Option<Range<i64>>,
    /// The names of the records that were sent or read, with their offsets if those are known.
    pub records: Vec<(String, Option<i64>)>,
    /// The number of further records that were left out.
    pub omitted: usize,
    /// Settings, or a description.
    pub detail: String,
    /// When it began, counted from the start of the journal.
    pub began: Duration,
    /// When it ended. None if no response came.
    pub ended: Option<Duration>,
    /// The error with which it ended. It may have taken effect all the same.
    pub error: Option<String>,
}

/// An operation that has begun.
#[derive(Debug)]
pub struct Entry(Option<(Arc<Kept>, usize)>);

impl Journal {
    /// A journal that keeps operations. Its time starts now.
    pub fn start() -> Journal {
        Journal(Some(Arc::new(Kept { begun: time::now(), operations: Mutex::default() })))
    }

    /// Adds an operation that has no response yet.
    pub fn begin(&self, operation: impl FnOnce() -> Operation) -> Entry {
        Entry(self.0.as_ref().map(|kept| {
            let operation = operation();
            let mut operations = kept.operations();
            operations.push(Operation { began: kept.begun.elapsed(), ..operation });
            (kept.clone(), operations.len() - 1)
        }))
    }

    /// Adds an operation that has just succeeded.
    pub fn note(&self, operation: impl FnOnce() -> Operation) {
        self.begin(operation).end(&Ok(()));
    }

    /// Adds an operation that begins now, and is known to take this long.
    pub fn note_lasting(&self, duration: Duration, operation: impl FnOnce() -> Operation) {
        if let Entry(Some((kept, index))) = self.begin(operation) {
            let operation = &mut kept.operations()[index];
            operation.ended = Some(operation.began + duration);
        }
    }

    /// All operations so far.
    pub fn operations(&self) -> Vec<Operation> {
        self.0.as_ref().map(|kept| kept.operations().clone()).unwrap_or_default()
    }
}

impl Kept {
    fn operations(&self) -> MutexGuard<'_, Vec<Operation>> {
        self.operations.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Entry {
    /// Ends the operation.
    pub fn end<T>(self, outcome: &Result<T, ClientError>) {
        self.end_at(outcome, None);
    }

    /// Ends the operation, and returns its outcome.
    pub fn ended<T>(self, outcome: Result<T, ClientError>) -> Result<T, ClientError> {
        self.end(&outcome);
        outcome
    }

    /// Ends a send, whose first record has this offset.
    pub fn end_at<T>(self, outcome: &Result<T, ClientError>, first: Option<i64>) {
        let Some((kept, index)) = self.0 else { return };
        let operation = &mut kept.operations()[index];
        operation.ended = Some(kept.begun.elapsed());
        operation.error = outcome.as_ref().err().map(ToString::to_string);
        if let Some(first) = first {
            (0..).zip(&mut operation.records).for_each(|(nth, (_, offset))| *offset = Some(first.saturating_add(nth)));
        }
    }
}

impl Operation {
    /// An operation of a client.
    pub fn new(client: &str, kind: Kind) -> Operation {
        Operation {
            client: client.to_owned(),
            kind,
            place: None,
            group: None,
            transaction: None,
            offsets: None,
            records: Vec::new(),
            omitted: 0,
            detail: String::new(),
            began: Duration::ZERO,
            ended: None,
            error: None,
        }
    }

    /// Sets its partition.
    pub fn on(self, topic: &str, partition: i32) -> Operation {
        Operation { place: Some(TopicPartition { topic: topic.to_owned(), partition }), ..self }
    }

    /// Sets its group.
    pub fn for_group(self, group: &str) -> Operation {
        Operation { group: Some(group.to_owned()), ..self }
    }

    /// Sets its transaction.
    pub fn within(self, transaction: &str) -> Operation {
        Operation { transaction: Some(transaction.to_owned()), ..self }
    }

    /// Sets its detail.
    pub fn with(self, detail: &str) -> Operation {
        Operation { detail: detail.to_owned(), ..self }
    }

    /// Sets the offset that it commits.
    pub fn at(self, offset: i64) -> Operation {
        Operation { offsets: Some(offset..offset), ..self }
    }

    /// Sets the offset that a group has committed, according to its coordinator.
    pub fn told(self, group: &str, offset: Option<i64>) -> Operation {
        Operation { offsets: offset.map(|offset| offset..offset), ..self.for_group(group) }
    }

    /// Sets the values that it sends.
    pub fn of<'a>(self, values: impl IntoIterator<Item = &'a Bytes>) -> Operation {
        Operation { records: values.into_iter().map(|value| (name(value), None)).collect(), ..self }
    }

    /// Sets the offsets that a consumer passed, and the records that it got.
    pub fn got(self, offsets: Range<i64>, records: &[Record]) -> Operation {
        let named = |record: &Record| (name(&record.value.clone().unwrap_or_default()), Some(record.offset));
        Operation { offsets: Some(offsets), records: records.iter().map(named).collect(), ..self }
    }

    fn list(&self) -> String {
        let shown = |(name, offset): &(String, Option<i64>)| match offset {
            Some(offset) => format!("{name} at {offset}"),
            None => name.clone(),
        };
        let named: Vec<String> = self.records.iter().take(NAMED).map(shown).collect();
        match (named.join(", "), self.records.len() - named.len() + self.omitted) {
            (named, 0) if named.is_empty() => "nothing".to_owned(),
            (named, 0) => named,
            (named, others) if named.is_empty() => format!("only other records ({others})"),
            (named, others) => format!("{named} and {others} more"),
        }
    }
}

/// A sentence, without the time.
impl fmt::Display for Operation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let place = self.place.as_ref().map(TopicPartition::to_string).unwrap_or_default();
        let (client, detail, Range { start, end }) = (&self.client, &self.detail, self.offsets.clone().unwrap_or(0..0));
        match self.kind {
            Kind::Fault | Kind::Other => write!(f, "{client} {detail}"),
            Kind::Leader => write!(f, "{client} leads {place}"),
            Kind::Send => write!(f, "{client} writes {} to {place}", self.list()),
            Kind::Poll | Kind::ReadBack => {
                write!(f, "{client} reads {place} from {start} to {end}, and gets {}", self.list())
            }
            Kind::Reset => write!(f, "{client} is moved from offset {start} of {place} to {end}"),
            Kind::Assign => write!(f, "{client} is assigned {place}"),
            Kind::Commit => write!(f, "{client} commits offset {start} of {place}"),
            Kind::FetchOffset if self.offsets.is_none() => {
                write!(f, "{client} is told that {place} has no committed offset")
            }
            Kind::FetchOffset => write!(f, "{client} is told that offset {start} of {place} is committed"),
            Kind::Init => write!(f, "{client} asks for a new epoch"),
            Kind::SendOffsets => write!(f, "{client} sends offsets"),
            Kind::CommitTransaction => write!(f, "{client} commits"),
            Kind::AbortTransaction => write!(f, "{client} aborts"),
            Kind::Late => write!(f, "a late request of {client} arrives"),
        }?;
        let mut notes: Vec<String> = self.transaction.iter().map(|name| format!("transaction {name}")).collect();
        if !detail.is_empty() && !matches!(self.kind, Kind::Fault | Kind::Other) {
            notes.push(detail.clone());
        }
        if !notes.is_empty() {
            write!(f, " ({})", notes.join(", "))?;
        }
        let is_request = !matches!(
            self.kind,
            Kind::Poll
                | Kind::ReadBack
                | Kind::Reset
                | Kind::Assign
                | Kind::FetchOffset
                | Kind::Fault
                | Kind::Leader
                | Kind::Other
        );
        match (&self.error, self.ended) {
            (Some(error), _) => write!(f, ": {error}"),
            (None, None) if is_request => write!(f, ": no response"),
            (None, Some(_)) if is_request => write!(f, ": acknowledged"),
            (None, _) => Ok(()),
        }
    }
}
