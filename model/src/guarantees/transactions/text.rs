//! The rows about transactions as text for a terminal, and as a section of the page.

use super::{Fault, Isolation, OffsetCommit, QUESTIONS, Row};
use crate::guarantees::examples::{Examples, Series};
use crate::guarantees::markdown;

/// The rows and their examples for a terminal.
pub fn lines(rows: &[Row]) -> String {
    if rows.is_empty() {
        return String::new();
    }
    let line = |[version, commit, fault, isolation, cell, states]: [&str; 6]| {
        format!("{version:<8} {commit:<19} {fault:<24} {isolation:<17} {cell:<38} {states:>6}\n")
    };
    let head = line(["version", "offset commit", "what goes wrong", "isolation", "may be (example)", "states"]);
    let mut out = format!("\n{head}");
    let mut examples = Footnotes::default();
    for row in rows {
        let [version, commit, fault] = labels(row);
        out += &line([&version, &commit, &fault, isolation(row), &examples.cell(row), &row.distinct.to_string()]);
    }
    if !examples.0.is_empty() {
        out += "\nShortest examples (A and B are processes, X and Y output partitions):\n";
    }
    out.extend((1..).zip(&examples.0).map(|(n, steps)| format!("{n:>3}. {steps}\n")));
    out
}

/// The rows and their examples as sections of the page, with a table for each way to commit offsets.
pub fn section(rows: &[Row]) -> String {
    if rows.is_empty() {
        return String::new();
    }
    let mut out = include_str!("../page/transactions.md.in").to_owned();
    let examples = examples(rows);
    let entry = |row: &Row| {
        let [version, _, fault] = labels(row);
        // With a space, the heading can wrap.
        let setting = format!("version {version}, {}", isolation(row).replace('_', " "));
        [fault, setting, examples.cell(QUESTIONS.into_iter().zip(row.answers()), &row.witness)]
    };
    for (commit, heading) in [
        (OffsetCommit::InTransaction, "The transaction commits the offset"),
        (OffsetCommit::Before, "The consumer commits the offset before the first write"),
        (OffsetCommit::After, "The consumer commits the offset after the transaction"),
    ] {
        let entries: Vec<_> = rows.iter().filter(|row| row.config.commit == commit).map(entry).collect();
        out += &format!("\n### {heading}\n\n{}", markdown::by_fault(&entries));
    }
    out + &examples.section("transactions")
}

/// The examples of these rows.
pub(in crate::guarantees) fn examples(rows: &[Row]) -> Examples {
    let answers = rows.iter().flat_map(|row| {
        let [version, commit, fault] = labels(row);
        let label =
            move |name| format!("{name}: version {version}; offset commit: {commit}; {}; {fault}", isolation(row));
        QUESTIONS.into_iter().filter_map(move |name| Some((label(name), row.witness.get(name)?.clone())))
    });
    Examples::new(Series::Transactions, answers)
}

fn isolation(row: &Row) -> &'static str {
    match row.config.isolation {
        Isolation::ReadCommitted => "read_committed",
        Isolation::ReadUncommitted => "read_uncommitted",
    }
}

/// The examples below the table in a terminal, one on a line and numbered from 1.
#[derive(Default)]
struct Footnotes(Vec<String>);

impl Footnotes {
    /// The text of a row's cell: each anomaly that can happen, with the number of its example, and each undecided
    /// anomaly. If there are none, the cell has the text `never`.
    fn cell(&mut self, row: &Row) -> String {
        let mut parts = Vec::new();
        for (question, answer) in QUESTIONS.into_iter().zip(row.answers()) {
            if let Some(witness) = row.witness.get(question) {
                parts.push(format!("{question} ({})", self.number(witness.steps.join("; "))));
            } else if answer.is_none() {
                parts.push(format!("{question}?"));
            }
        }
        if parts.is_empty() { "never".to_owned() } else { parts.join(", ") }
    }

    fn number(&mut self, steps: String) -> usize {
        if let Some(at) = self.0.iter().position(|known| *known == steps) {
            return at + 1;
        }
        self.0.push(steps);
        self.0.len()
    }
}

/// A row's version, offset commit and fault in words.
fn labels(row: &Row) -> [String; 3] {
    let commit = match row.config.commit {
        OffsetCommit::InTransaction => "in the transaction",
        OffsetCommit::Before => "consumer, before",
        OffsetCommit::After => "consumer, after",
    };
    let fault = match row.config.fault {
        Fault::Failover => "a coordinator failover",
        Fault::Abort => "an abort",
        Fault::Crash => "a crash",
        Fault::Zombie => "a zombie",
        Fault::Timeout => "a timeout",
        Fault::Late => "a late message",
        Fault::LateAndAbort => "a late message, an abort",
        Fault::LateAndCrash => "a late message, a crash",
    };
    [row.config.transaction_version.to_string(), commit.to_owned(), fault.to_owned()]
}
