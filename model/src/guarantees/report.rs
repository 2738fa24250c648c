//! The rows of all models together.

use serde::Serialize;

use super::advice::{DEPOSED, Finding, UNCOMMITTED_LOAD};
use super::{Question, Row, Table, Witness, lines, page, shares, transactions};

/// Everything that `bellwether guarantees` derives. Its JSON form is the command's output contract.
#[derive(Clone, PartialEq, Debug, Serialize)]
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
    /// Why the answers about the failover of a coordinator do not hold on Apache Kafka.
    kafka_failovers: &'static [Finding],
}

/// An answer of the table that is "never" or "same" only in Bellwether's protocol.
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
    pub fn new(table: Table, transactions: Vec<transactions::Row>, shares: Vec<shares::Row>) -> Report {
        let kafka_failovers: &[Finding] = match (transactions.is_empty(), table.consumers.is_empty()) {
            (false, _) => &[DEPOSED, UNCOMMITTED_LOAD],
            (true, false) => &[DEPOSED],
            (true, true) => &[],
        };
        let mut report = Report { kafka: differences(&table.rows), kafka_failovers, table, transactions, shares };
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

    /// The number of rows of all models.
    pub fn row_count(&self) -> usize {
        self.table.rows.len() + self.table.consumers.len() + self.transactions.len() + self.shares.len()
    }

    /// Describes each row that allows what Kafka's documentation rules out, with the steps that lead there.
    pub fn violations(&self) -> Vec<String> {
        fn describe<'a>(row: String, witnesses: impl IntoIterator<Item = &'a Witness>) -> String {
            let steps: String = witnesses.into_iter().map(Witness::numbered).collect();
            format!("VIOLATED, although Kafka guarantees it: {row}\n{steps}")
        }
        let mut all = Vec::new();
        for row in &self.table.rows {
            for question in Question::ALL.into_iter().filter(|question| row.config.guaranteed(*question)) {
                let witness = row.witness.as_ref().and_then(|witnesses| witnesses.of(question));
                all.extend(witness.map(|witness| describe(format!("{} ({})", question.what(), row.config), [witness])));
            }
        }
        let consumers = self.table.consumers.iter().filter(|row| row.broken());
        all.extend(consumers.map(|row| describe(format!("{:?}", row.config), row.witness.values())));
        let transactions = self.transactions.iter().filter(|row| row.broken());
        all.extend(transactions.map(|row| describe(format!("{:?}", row.config), row.witness.values())));
        let shares = self.shares.iter().filter(|row| row.broken());
        all.extend(shares.map(|row| describe(row.fault.to_owned(), &row.design.witnesses)));
        all
    }

    /// Whether the model of Apache Kafka 4.4 violates a guarantee that holds in Bellwether's protocol.
    pub fn kafka_differs(&self) -> bool {
        !self.kafka.is_empty()
            || !self.kafka_failovers.is_empty()
            || self.shares.iter().any(|row| !row.kafka.witnesses.is_empty())
    }

    /// All rows as text for a terminal.
    pub fn lines(&self) -> String {
        let mut out = lines(&self.table) + &transactions::lines(&self.transactions);
        if let Some(Difference { finding, .. }) = self.kafka.first() {
            out += &format!(
                "\nThese answers are for Bellwether's protocol. On Apache Kafka 4.4, {} of the answers under \
                 \"lost\" and \"read again\" do not hold with three replicas:\n{} (specs/{}).\n\
                 specs/guarantees.md marks them.\n",
                self.kafka.len(),
                finding.cause,
                finding.page
            );
        }
        if !self.kafka_failovers.is_empty() {
            out +=
                "\nFor coordinator failovers, \"never\" is the answer of Bellwether's protocol. On Apache Kafka 4.4:\n";
            out.extend(self.kafka_failovers.iter().map(|each| format!("  {} (specs/{})\n", each.cause, each.page)));
        }
        out + &shares::lines(&self.shares)
    }

    /// The tables and their witnesses as one page. In `specs/`, that page is split in two.
    pub fn page(&self) -> String {
        page(&self.table) + &transactions::section(&self.transactions) + &shares::section(&self.shares)
    }
}
