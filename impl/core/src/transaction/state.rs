//! The state of one transactional id, and its record in the log (`TransactionMetadata`, `TransactionLog`).

use std::collections::BTreeSet;

use bellwether_trace::{Producer, Rule, TxnPartition, TxnPhase, TxnState};
use bellwether_wire::coordinator::{TransactionTopic, TransactionValue};

use super::by_topic;
use crate::{Rules, StepContext};

/// The last epoch that a producer gets. The epoch above it is reserved for the markers that fence that producer.
/// deviation[broker.txn-last-epoch]
pub(super) const LAST_EPOCH: i16 = i16::MAX - 1;
/// The level of transaction.version that stands for KIP-890's protocol.
pub(super) const KIP_890: i16 = 2;

/// The phases with their names in responses. A phase's index here is its number in records.
pub(super) const PHASES: [(TxnPhase, &str); 6] = [
    (TxnPhase::Empty, "Empty"),
    (TxnPhase::Ongoing, "Ongoing"),
    (TxnPhase::PrepareCommit, "PrepareCommit"),
    (TxnPhase::PrepareAbort, "PrepareAbort"),
    (TxnPhase::CompleteCommit, "CompleteCommit"),
    (TxnPhase::CompleteAbort, "CompleteAbort"),
];

/// A transactional id's producer and its latest transaction.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct Transaction {
    pub producer: Producer,
    /// The producer id that the last change has replaced. A repeated request still names that id.
    pub previous_id: Option<i64>,
    /// The producer id that takes over when this transaction is complete.
    pub next_id: Option<i64>,
    /// The epoch that a repeated InitProducerId would claim (KIP-360).
    pub previous_epoch: Option<i16>,
    pub timeout_ms: i32,
    pub phase: TxnPhase,
    pub partitions: BTreeSet<TxnPartition>,
    /// When the transaction began, in ms since 1970; -1 before the first.
    pub started_ms: i64,
    pub updated_ms: i64,
    /// The transaction uses the protocol before KIP-890.
    pub older: bool,
}

impl Transaction {
    /// A producer that has begun no transaction.
    pub fn empty(producer: Producer, timeout_ms: i32, wall: i64) -> Transaction {
        Transaction {
            producer,
            previous_id: None,
            next_id: None,
            previous_epoch: None,
            timeout_ms,
            phase: TxnPhase::Empty,
            partitions: BTreeSet::new(),
            started_ms: -1,
            updated_ms: wall,
            older: true,
        }
    }

    /// Whether the outcome is decided, and markers are being written.
    pub fn is_prepared(&self) -> bool {
        matches!(self.phase, TxnPhase::PrepareCommit | TxnPhase::PrepareAbort)
    }

    /// Whether the transaction commits. None if that is not decided.
    pub fn outcome(&self) -> Option<bool> {
        match self.phase {
            TxnPhase::PrepareCommit | TxnPhase::CompleteCommit => Some(true),
            TxnPhase::PrepareAbort | TxnPhase::CompleteAbort => Some(false),
            TxnPhase::Empty | TxnPhase::Ongoing => None,
        }
    }

    /// The id and epoch of the producer once the transaction is complete.
    pub fn next_producer(&self) -> Producer {
        self.next_id.map_or(self.producer, |id| Producer { id, epoch: 0 })
    }

    /// The transaction in another phase. If it was not ongoing, it begins at the time `wall`.
    pub fn in_phase(&self, phase: TxnPhase, older: bool, wall: i64) -> Transaction {
        let started_ms = if self.phase == TxnPhase::Ongoing { self.started_ms } else { wall };
        Transaction { phase, older, started_ms, updated_ms: wall, previous_id: None, ..self.clone() }
    }

    /// The transaction with its outcome, and with the next epoch if the decision `raises` it.
    pub fn decided(&self, commit: bool, raises: bool, older: bool, wall: i64) -> Transaction {
        let phase = if commit { TxnPhase::PrepareCommit } else { TxnPhase::PrepareAbort };
        let mut next = self.in_phase(phase, older || !raises, wall);
        if raises {
            next.producer.epoch = self.producer.epoch.saturating_add(1);
            next.previous_epoch = (!older).then_some(self.producer.epoch);
        }
        next
    }

    /// The transaction after an abort that no EndTxn has asked for.
    pub fn fenced(&self, rules: Rules, raises: bool, older: bool, wall: i64) -> Option<Transaction> {
        let mut next = self.decided(false, raises, older, wall);
        // Only a mutant raises the epoch again, which fails if there is none left (KAFKA-19367).
        next.producer.epoch = next.producer.epoch.checked_add((!older && !rules.on(Rule::TxnFenceOnce)).into())?;
        Some(next)
    }

    /// The transaction after its markers.
    pub fn completed(&self, wall: i64) -> Transaction {
        Transaction {
            producer: self.next_producer(),
            previous_id: self.next_id.map(|_| self.producer.id),
            next_id: None,
            phase: if self.outcome() == Some(true) { TxnPhase::CompleteCommit } else { TxnPhase::CompleteAbort },
            partitions: BTreeSet::new(),
            updated_ms: wall,
            ..*self
        }
    }

    pub fn phase_name(&self) -> &'static str {
        PHASES.iter().find(|(phase, _)| *phase == self.phase).map_or("", |(_, name)| name)
    }

    pub fn traced(&self) -> TxnState {
        let partitions = self.partitions.iter().cloned().collect();
        let Transaction { producer, phase, next_id, previous_id, previous_epoch, .. } = *self;
        TxnState { producer, phase, partitions, next_id, previous_id, previous_epoch }
    }

    /// The state for the event that stores it. With transaction.version 0, records have no tagged fields.
    pub fn traced_record(&self, at: &StepContext<'_>) -> TxnState {
        match at.topics.transaction_version() {
            0 => TxnState { previous_id: None, previous_epoch: None, ..self.traced() },
            _ => self.traced(),
        }
    }

    pub fn to_record(&self) -> TransactionValue {
        let topics =
            by_topic(&self.partitions).into_iter().map(|(topic, partitions)| TransactionTopic { topic, partitions });
        TransactionValue {
            producer_id: self.producer.id,
            previous_producer_id: self.previous_id.unwrap_or(-1),
            next_producer_id: self.next_id.unwrap_or(-1),
            producer_epoch: self.producer.epoch,
            previous_producer_epoch: self.previous_epoch.unwrap_or(-1),
            timeout_ms: self.timeout_ms,
            status: PHASES.iter().position(|(phase, _)| *phase == self.phase).unwrap_or(0) as i8,
            partitions: (self.phase != TxnPhase::Empty).then(|| topics.collect()),
            updated_ms: self.updated_ms,
            started_ms: self.started_ms,
            client_version: if self.older { 0 } else { KIP_890 },
            ..TransactionValue::default()
        }
    }

    pub fn from_record(value: TransactionValue, rules: Rules) -> Result<Transaction, String> {
        let phase = usize::try_from(value.status).ok().and_then(|place| PHASES.get(place));
        let (phase, _) = *phase.ok_or_else(|| format!("unknown transaction status {}", value.status))?;
        let each = |TransactionTopic { topic, partitions }| {
            partitions.into_iter().map(move |partition| TxnPartition { topic: topic.clone(), partition })
        };
        Ok(Transaction {
            producer: Producer { id: value.producer_id, epoch: value.producer_epoch },
            previous_id: Some(value.previous_producer_id).filter(|id| *id >= 0 && rules.on(Rule::TxnIdsStored)),
            next_id: Some(value.next_producer_id).filter(|id| *id >= 0 && rules.on(Rule::TxnIdsStored)),
            previous_epoch: Some(value.previous_producer_epoch).filter(|e| *e >= 0 && rules.on(Rule::TxnBumpStored)),
            timeout_ms: value.timeout_ms,
            phase,
            partitions: value.partitions.into_iter().flatten().flat_map(each).collect(),
            started_ms: value.started_ms,
            updated_ms: value.updated_ms,
            older: value.client_version < KIP_890,
        })
    }
}
