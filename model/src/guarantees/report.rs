//! The rows of all models together.

use serde::Serialize;

use super::{Table, lines, page, transactions};

/// Everything that `bellwether guarantees` derives. Its JSON form is the command's output contract.
#[derive(Clone, PartialEq, Debug, Serialize)]
#[non_exhaustive]
pub struct Report {
    /// The rows about replication and groups. Its `ok` covers the whole report.
    #[serde(flatten)]
    pub table: Table,
    /// The rows about transactions.
    pub transactions: Vec<transactions::Row>,
}

impl Report {
    /// Puts the rows together.
    pub fn new(table: Table, transactions: Vec<transactions::Row>) -> Report {
        let mut report = Report { table, transactions };
        report.table.ok = report.complete() && !report.broken();
        report
    }

    /// Whether every answer is decided.
    pub fn complete(&self) -> bool {
        self.table.complete() && self.transactions.iter().all(|row| row.complete)
    }

    /// Whether something can happen that Kafka's documentation rules out.
    pub fn broken(&self) -> bool {
        self.table.broken() || self.transactions.iter().any(transactions::Row::broken)
    }

    /// All rows as text for a terminal.
    pub fn lines(&self) -> String {
        lines(&self.table) + &transactions::lines(&self.transactions)
    }

    /// The tables and their witnesses as one page. `specs/` has them as two.
    pub fn page(&self) -> String {
        page(&self.table) + &transactions::section(&self.transactions)
    }
}
