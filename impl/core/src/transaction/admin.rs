//! ListTransactions and DescribeTransactions (KIP-664).

use std::collections::BTreeSet;

use bellwether_wire::messages::ListTransactionsRequest;
use bellwether_wire::messages::describe_transactions_response::{TopicData, TransactionState as Described};
use bellwether_wire::messages::list_transactions_response::TransactionState as Listed;
use bellwether_wire::{ResponseError, StrBytes};

use super::state::{PHASES, Transaction};
use super::{TransactionCoordinator, by_topic};
use crate::topic_pattern::TopicPattern;

/// States that Kafka knows by name, but never lists.
const NEVER_LISTED: [&str; 2] = ["Dead", "PrepareEpochFence"];

/// Which transactions a ListTransactions request asks for.
pub struct TransactionFilter {
    states: BTreeSet<String>,
    producers: BTreeSet<i64>,
    /// In ms since 1970.
    started_before: Option<i64>,
    pattern: Option<TopicPattern>,
}

impl TransactionFilter {
    /// The filter of a request at this time. INVALID_REGULAR_EXPRESSION for an invalid pattern.
    pub fn new(request: &ListTransactionsRequest, wall: i64) -> Result<TransactionFilter, ResponseError> {
        let pattern = request.transactional_id_pattern.as_deref().filter(|pattern| !pattern.is_empty());
        Ok(TransactionFilter {
            states: request.state_filters.iter().map(|state| state.to_string()).collect(),
            producers: request.producer_id_filters.iter().map(|id| id.0).collect(),
            started_before: (request.duration_filter >= 0).then(|| wall.saturating_sub(request.duration_filter)),
            pattern: pattern.map(TopicPattern::new).transpose().map_err(|_| ResponseError::InvalidRegularExpression)?,
        })
    }

    /// Whether Kafka has a state of this name.
    pub fn is_state(name: &str) -> bool {
        PHASES.iter().any(|(_, known)| *known == name) || NEVER_LISTED.contains(&name)
    }

    fn admits(&self, id: &str, txn: &Transaction) -> bool {
        (self.states.is_empty() || self.states.contains(txn.phase_name()))
            && (self.producers.is_empty() || self.producers.contains(&txn.producer.id))
            && self.started_before.is_none_or(|before| txn.started_ms < before)
            && self.pattern.as_ref().is_none_or(|pattern| pattern.matches(&as_ascii(id)))
    }
}

/// Patterns match only ASCII text. Any other character becomes DEL, which `.` and negated classes match.
/// deviation[broker.txn-id-pattern]
fn as_ascii(id: &str) -> String {
    id.replace(|c: char| !c.is_ascii(), "\x7f")
}

impl TransactionCoordinator {
    /// The transactional ids that pass the filter.
    pub fn list(&self, filter: &TransactionFilter) -> Result<Vec<Listed>, ResponseError> {
        self.check_loaded()?;
        let row = |(id, txn): (&String, &Transaction)| {
            Listed::default()
                .with_transactional_id(StrBytes::from(id.clone()).into())
                .with_producer_id(txn.producer.id.into())
                .with_transaction_state(StrBytes::from_static_str(txn.phase_name()))
        };
        Ok(self.transactions.iter().filter(|(id, txn)| filter.admits(id, txn)).map(row).collect())
    }

    /// The state of a transactional id. A decided transaction shows only the partitions that lack their marker.
    pub fn describe(&self, id: &str) -> Result<Described, ResponseError> {
        self.check_loaded()?;
        let txn = self.transactions.get(id).ok_or(ResponseError::TransactionalIdNotFound)?;
        let partitions = self.unmarked.get(id).map_or(&txn.partitions, |(_, unmarked)| unmarked);
        let topic = |(name, indexes): (String, _)| {
            TopicData::default().with_topic(StrBytes::from(name).into()).with_partitions(indexes)
        };
        Ok(Described::default()
            .with_transactional_id(StrBytes::from(id.to_owned()).into())
            .with_transaction_state(StrBytes::from_static_str(txn.phase_name()))
            .with_transaction_timeout_ms(txn.timeout_ms)
            .with_transaction_start_time_ms(txn.started_ms)
            .with_producer_id(txn.producer.id.into())
            .with_producer_epoch(txn.producer.epoch)
            .with_topics(by_topic(partitions).into_iter().map(topic).collect()))
    }
}
