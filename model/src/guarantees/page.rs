//! The table as a page of the book, and as text for a terminal.

mod setups;
mod tables;

use std::fmt::{self, Write as _};

use super::advice::{self, Finding};
use super::examples::{Examples, Series};
use super::{Election, Question, Row, Setting, Table, Witness};
use crate::kafka::LACKING;

impl Election {
    /// The value in words.
    pub fn words(self) -> &'static str {
        match self {
            Election::Clean => "clean, no ELR",
            Election::CleanElr => "clean, ELR",
            Election::Unclean => "unclean, no ELR",
            Election::UncleanElr => "unclean, ELR",
        }
    }
}

impl Row {
    /// One answer: its word (`?` if undecided), and the witness if there is one.
    fn answer(&self, question: Question) -> (&'static str, Option<&Witness>) {
        (self.word(question).unwrap_or("?"), self.witness.as_ref().and_then(|w| w.of(question)))
    }

    /// The finding that explains why Apache Kafka does not keep a guarantee that holds in this row.
    pub(super) fn on_kafka(&self, question: Question) -> Option<Finding> {
        let holds = self.word(question) == Some(question.words().0);
        holds.then(|| advice::on_kafka(&self.config, question)).flatten()
    }

    /// Whether the theorems `durability` and `consistency` give this answer for any size. They cover the settings in
    /// which Kafka's documentation guarantees it.
    fn is_proved(&self, question: Question) -> bool {
        !question.is_about_resends()
            && self.config.guaranteed(question)
            && self.word(question) == Some(question.words().0)
    }
}

impl fmt::Display for Setting {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (producer, election, losses) = (self.producer(), self.election.words(), losses(self.lossy_crashes));
        write!(f, "{producer}, min.insync.replicas={}, {election}, {losses}", self.min_insync_replicas)
    }
}

impl Setting {
    /// The label of an answer. Retries behave the same in many rows, so their label names only the producer.
    pub(super) fn label(&self, question: Question) -> String {
        if question.is_about_resends() {
            return format!("{}: {}", question.what(), self.producer());
        }
        let what = if question == Question::Lose { "lost" } else { "changed after it was read" };
        let (producer, min, election) = (self.producer(), self.min_insync_replicas, self.election.words());
        format!(
            "{what}: {producer}, min.insync.replicas={min}, {election}; crashes that may lose data: {}",
            self.lossy_crashes
        )
    }

    /// Whether the page lists this answer: loss and re-reads are the same with idempotence as without it.
    pub(super) fn is_listed(&self, question: Question) -> bool {
        question.is_about_resends() || !self.idempotence
    }

    fn producer(&self) -> String {
        let idempotence = if self.idempotence { ", idempotent" } else { "" };
        format!("acks={}{idempotence}", self.acks.name())
    }
}

impl Question {
    pub(super) fn what(self) -> &'static str {
        match self {
            Question::Lose => "lost",
            Question::Reread => "read again",
            Question::Duplicate => "twice",
            Question::Reorder => "out of order",
            Question::ReorderInFlight1 => "out of order, one in flight",
        }
    }
}

impl Witness {
    /// The steps as a numbered list.
    pub fn numbered(&self) -> String {
        self.steps.iter().enumerate().map(|(i, step)| format!("{:>2}. {step}\n", i + 1)).collect()
    }
}

fn examples(rows: &[Row]) -> Examples {
    let answers = rows.iter().flat_map(|row| {
        let listed = Question::ALL.into_iter().filter(|question| row.config.is_listed(*question));
        listed.filter_map(|question| Some((row.config.label(question), row.answer(question).1?.clone())))
    });
    Examples::new(Series::Replication, answers)
}

fn losses(n: u32) -> String {
    match n {
        0 => "no loss".to_owned(),
        1 => "1 loss".to_owned(),
        n => format!("{n} losses"),
    }
}

/// The rows and figures as a table for a terminal.
pub fn lines(table: &Table) -> String {
    if table.rows.is_empty() {
        return super::consumers::lines(&table.consumers);
    }
    let mut out = format!(
        "{:<5} {:<10} {:<8} {:<16} {:<7} {:<6} {:<11} {:<6} {:<10} {:<12} {:>9}\n",
        "acks",
        "idempotent",
        "min.isr",
        "election",
        "losses",
        "lost",
        "read again",
        "twice",
        "reordered",
        "1 in flight",
        "states"
    );
    for row in &table.rows {
        let c = &row.config;
        let [lose, reread, twice, reordered, one] = Question::ALL.map(|q| row.answer(q).0);
        let note = match [Question::Lose, Question::Reread].map(|question| row.is_proved(question)) {
            _ if !row.complete => "  INCOMPLETE",
            [true, true] => "  lost, read again: proved for any size",
            [false, true] => "  read again: proved for any size",
            _ => "",
        };
        // Writing into a string cannot fail.
        let _ = writeln!(
            out,
            "{:<5} {:<10} {:<8} {:<16} {:<7} {lose:<6} {reread:<11} {twice:<6} {reordered:<10} {one:<12} {:>9}{note}",
            c.acks.name(),
            if c.idempotence { "yes" } else { "no" },
            c.min_insync_replicas,
            c.election.words(),
            c.lossy_crashes,
            row.distinct
        );
    }
    out.push_str(&super::consumers::lines(&table.consumers));
    out
}

/// The tables and their witnesses as one page, up to the section on transactions. The same table always gives the
/// same text.
pub fn page(table: &Table) -> String {
    let (rows, examples) = (&table.rows, examples(&table.rows));
    let (retries, records): (Vec<_>, Vec<_>) = Question::ALL.into_iter().partition(|q| q.is_about_resends());
    let text = concat!(include_str!("page/head.md.in"), include_str!("page/explored.md.in"))
        .replace("{lacking}", &LACKING.len().to_string())
        .replace("{setups}", &setups::table())
        .replace("{lost}", &tables::by_crashes(rows, Question::Lose, &examples))
        .replace("{reread}", &tables::by_crashes(rows, Question::Reread, &examples))
        .replace("{producers}", &tables::producers(rows, &examples))
        .replace("{records}", &tables::bounds(rows, &records))
        .replace("{retries}", &tables::bounds(rows, &retries));
    text + &examples.section("replication") + &super::consumers::section(&table.consumers)
}
