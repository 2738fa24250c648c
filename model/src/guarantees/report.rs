//! The rows of all models together.

use serde::Serialize;

use super::advice::Finding;
use super::{Question, Row, Table, lines, page, shares, transactions};

/// Everything that `bellwether guarantees` derives. Its JSON form is the command's output contract.
#[derive(Clone, PartialEq, Debug, Serialize)]
#[non_exhaustive]
pub struct Report {
    /// The rows about replication and groups. Its `ok` covers the whole report.
    #[serde(flatten)]
    pub table: Table,
    /// The rows about transactions.
    pub transactions: Vec<transactions::Row>,
    /// The rows about share groups.
    pub shares: Vec<shares::Row>,
    /// The answers that do not hold on Apache Kafka.
    kafka: Vec<Difference>,
}

/// An answer of the table that is "never" or "same" only in our design.
#[derive(Clone, PartialEq, Debug, Serialize)]
struct Difference {
    /// The index of its row.
    row: usize,
    /// The name of its field.
    question: &'static str,
    finding: Finding,
}

fn differences(rows: &[Row]) -> Vec<Difference> {
    let mut all = Vec::new();
    for (row, answers) in rows.iter().enumerate() {
        for (question, asked) in [("lose", Question::Lose), ("reread", Question::Reread)] {
            all.extend(answers.on_kafka(asked).map(|finding| Difference { row, question, finding }));
        }
    }
    all
}

impl Report {
    /// Puts the rows together.
    pub fn new(table: Table, transactions: Vec<transactions::Row>) -> Report {
        Report { kafka: differences(&table.rows), table, transactions, shares: Vec::new() }.with_shares(Vec::new())
    }

    /// Adds the rows about share groups.
    #[must_use]
    pub fn with_shares(self, shares: Vec<shares::Row>) -> Report {
        let mut report = Report { shares, ..self };
        report.table.ok = report.complete() && !report.broken();
        report
    }

    /// Whether every answer is decided.
    pub fn complete(&self) -> bool {
        self.table.complete()
            && self.transactions.iter().all(|row| row.complete)
            && self.shares.iter().all(shares::Row::complete)
    }

    /// Whether something can happen that Kafka's documentation rules out.
    pub fn broken(&self) -> bool {
        self.table.broken()
            || self.transactions.iter().any(transactions::Row::broken)
            || self.shares.iter().any(shares::Row::broken)
    }

    /// All rows as text for a terminal.
    pub fn lines(&self) -> String {
        let mut out = lines(&self.table) + &transactions::lines(&self.transactions);
        if let Some(Difference { finding, .. }) = self.kafka.first() {
            out += &format!(
                "\nThis is our design. On Apache Kafka 4.4, {} of the answers under \"lost\" and \"read again\" do not hold \
                 with three replicas:\n{} (specs/{}).\nspecs/guarantees.md marks them.\n",
                self.kafka.len(),
                finding.cause,
                finding.page
            );
        }
        out + &shares::lines(&self.shares)
    }

    /// The tables and their witnesses as one page. `specs/` has them as two.
    pub fn page(&self) -> String {
        page(&self.table) + &transactions::section(&self.transactions) + &shares::section(&self.shares)
    }
}
