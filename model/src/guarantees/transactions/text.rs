//! The rows about transactions as text for a terminal, and as a section of the page.

use super::{Fault, Isolation, OffsetCommit, QUESTIONS, Row};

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
    let mut examples = Examples::default();
    for row in rows {
        let [version, commit, fault] = labels(row);
        let isolation = match row.config.isolation {
            Isolation::ReadCommitted => "read_committed",
            Isolation::ReadUncommitted => "read_uncommitted",
        };
        out += &line([&version, &commit, &fault, isolation, &examples.cell(row, "never"), &row.distinct.to_string()]);
    }
    if !examples.0.is_empty() {
        out += "\nShortest examples (A and B are processes, X and Y output partitions):\n";
    }
    out.extend((1..).zip(&examples.0).map(|(n, steps)| format!("{n:>3}. {steps}\n")));
    out
}

/// The last section of the page. The two isolation levels share a line of its table.
pub fn section(rows: &[Row]) -> String {
    if rows.is_empty() {
        return String::new();
    }
    let mut out = include_str!("../page/transactions.md.in").to_owned();
    out += "\n| version | offset commit | what goes wrong | read_committed | read_uncommitted | states |\n";
    out += "|---|---|---|---|---|---:|\n";
    let mut examples = Examples::default();
    for levels in rows.chunk_by(|a, b| labels(a) == labels(b)) {
        let cells: Vec<String> = levels.iter().map(|row| examples.cell(row, "**never**")).collect();
        out += &format!("| {} | {} | {} |\n", labels(&levels[0]).join(" | "), cells.join(" | "), levels[0].distinct);
    }
    out += include_str!("../page/transaction-examples.md.in");
    out.extend((1..).zip(&examples.0).map(|(n, steps)| format!("| {n} | {steps} |\n")));
    out
}

/// The distinct examples that cells refer to, numbered from 1.
#[derive(Default)]
struct Examples(Vec<String>);

impl Examples {
    /// The text of a row's cell: each anomaly that can happen, with the number of its example, and each undecided
    /// anomaly. If there are none, the cell has the text `never`.
    fn cell(&mut self, row: &Row, never: &str) -> String {
        let mut parts = Vec::new();
        for (question, answer) in QUESTIONS.into_iter().zip(row.answers()) {
            if let Some(witness) = row.witness.get(question) {
                parts.push(format!("{question} ({})", self.number(witness.steps.join("; "))));
            } else if answer.is_none() {
                parts.push(format!("{question}?"));
            }
        }
        if parts.is_empty() { never.to_owned() } else { parts.join(", ") }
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
