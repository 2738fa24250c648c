//! The result of checking transactions: counts and anomalies.

use std::fmt;

use serde::Serialize;

/// The judgement on what transactional clients saw.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct TransactionJudgement {
    /// How much was checked. All zero if the output could not be read back.
    pub counts: TransactionCounts,
    /// Everything that clients must never see.
    pub anomalies: Vec<TransactionAnomaly>,
}

/// How much transactional clients did.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize)]
pub struct TransactionCounts {
    /// Transactions whose records are all committed.
    pub committed: u64,
    /// Transactions with records in the log, none of them committed.
    pub aborted: u64,
    /// Transactions of the older protocol that shared an epoch and got the wrong outcome, in whole or in part. Kafka
    /// allows that (KAFKA-17754).
    pub torn_as_allowed: u64,
    /// Commits that fenced producers attempted.
    pub zombies: u64,
    /// Inputs that were shown to have exactly one committed output.
    pub exactly_once: u64,
    /// Records read with `read_committed`.
    pub read: u64,
}

impl std::ops::AddAssign for TransactionCounts {
    fn add_assign(&mut self, other: TransactionCounts) {
        self.committed += other.committed;
        self.aborted += other.aborted;
        self.torn_as_allowed += other.torn_as_allowed;
        self.zombies += other.zombies;
        self.exactly_once += other.exactly_once;
        self.read += other.read;
    }
}

impl TransactionCounts {
    /// Whether the run had enough to check: at least one commit, abort, processed input and read.
    pub fn are_evidence(&self) -> bool {
        [self.committed, self.aborted, self.exactly_once, self.read].iter().all(|count| *count > 0)
    }
}

impl fmt::Display for TransactionCounts {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let TransactionCounts { committed, aborted, zombies, exactly_once, .. } = self;
        write!(f, "{committed} transactions committed, {aborted} aborted, {zombies} zombies refused, ")?;
        write!(f, "{exactly_once} inputs processed exactly once")?;
        match self.torn_as_allowed {
            0 => Ok(()),
            torn => write!(f, "; {torn} torn in the older protocol, as Kafka allows"),
        }
    }
}

/// An anomaly seen by transactional clients.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct TransactionAnomaly {
    /// Which guarantee is broken.
    pub kind: TransactionAnomalyKind,
    /// The transaction or record, and what happened to it.
    pub what: String,
}

impl TransactionAnomaly {
    /// The transactions that it names, such as `billing#7`. A record's name begins with that of its transaction.
    pub fn transactions(&self) -> impl Iterator<Item = &str> {
        self.what.split([' ', '\'']).filter(|word| word.contains('#'))
    }
}

impl fmt::Display for TransactionAnomaly {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}: {}", self.kind.key(), self.what)
    }
}

/// The kinds of [`TransactionAnomaly`].
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum TransactionAnomalyKind {
    /// A consumer with `read_committed` got an aborted record.
    AbortedRead,
    /// A consumer with `read_committed` got a record whose transaction was not decided.
    UndecidedRead,
    /// A consumer got a record that is not in the final log.
    Vanished,
    /// A consumer passed a committed record without getting it.
    Skipped,
    /// Only a part of a transaction is committed.
    Torn,
    /// A commit was confirmed, and its records are missing or aborted.
    CommitLost,
    /// A transaction is committed although its producer never asked for that.
    AbortCommitted,
    /// A producer committed after its successor had got an epoch.
    ZombieCommitted,
    /// An input has several committed outputs.
    InputDuplicated,
    /// An input below the committed offset has no committed output.
    InputSkipped,
    /// A transaction stays open in a healthy cluster.
    Hanging,
    /// A record is in the log twice.
    Duplicated,
    /// A record in the log was never sent.
    Invented,
    /// OffsetFetch returned an offset that is older than a commit that was confirmed before the request was sent.
    WrongOffset,
}

impl TransactionAnomalyKind {
    /// The key under which reports count it.
    pub fn key(self) -> &'static str {
        match self {
            Self::AbortedRead => "aborted-read",
            Self::UndecidedRead => "undecided-read",
            Self::Vanished => "vanished",
            Self::Skipped => "skipped",
            Self::Torn => "torn",
            Self::CommitLost => "commit-lost",
            Self::AbortCommitted => "abort-committed",
            Self::ZombieCommitted => "zombie-committed",
            Self::InputDuplicated => "input-duplicated",
            Self::InputSkipped => "input-skipped",
            Self::Hanging => "hanging",
            Self::Duplicated => "duplicated",
            Self::Invented => "invented",
            Self::WrongOffset => "wrong-offset",
        }
    }

    /// An anomaly of this kind.
    pub fn with(self, what: String) -> TransactionAnomaly {
        TransactionAnomaly { kind: self, what }
    }
}
