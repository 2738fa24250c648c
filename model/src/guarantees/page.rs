//! The table as a page of the book, and as text for a terminal.

use std::fmt::{self, Write as _};

use super::advice::{self, Finding};
use super::{Election, Exploration, Question, Row, Setting, Table, Witness};
use crate::bound;
use crate::replication::Acks;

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

    fn name(&self) -> String {
        let c = &self.config;
        format!("acks={}, {}, {}", c.acks.name(), c.min_insync_replicas, c.election.words())
    }

    /// The label of an answer on the page. Retries behave the same in many rows, so their label names only the
    /// producer.
    fn of(&self, question: Question) -> String {
        let what = question.what();
        if question.is_about_resends() {
            format!("{what}: {}", self.config.producer())
        } else {
            format!("{what}: {}, {}", self.name(), losses(self.config.lossy_crashes))
        }
    }

    /// Whether the page lists this answer: loss and re-reads are the same with idempotence as without it.
    fn is_listed(&self, question: Question) -> bool {
        question.is_about_resends() || !self.config.idempotence
    }
}

impl fmt::Display for Setting {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (producer, election, losses) = (self.producer(), self.election.words(), losses(self.lossy_crashes));
        write!(f, "{producer}, min.insync.replicas={}, {election}, {losses}", self.min_insync_replicas)
    }
}

impl Setting {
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

    /// An earlier question whose explorations may also have answered this question.
    fn same_states(self) -> Option<Question> {
        match self {
            Question::Lose | Question::Reread | Question::Duplicate => None,
            Question::Reorder => Some(Question::Duplicate),
            Question::ReorderInFlight1 => Some(Question::Reorder),
        }
    }
}

impl Witness {
    /// The steps as a numbered list.
    pub fn numbered(&self) -> String {
        self.steps.iter().enumerate().map(|(i, step)| format!("{:>2}. {step}\n", i + 1)).collect()
    }
}

/// The distinct witnesses of a table, in the order of its rows, numbered from 1.
struct Witnesses<'a>(Vec<(&'a Witness, Vec<String>)>);

impl<'a> Witnesses<'a> {
    fn of(table: &'a Table) -> Self {
        let mut all: Vec<(&Witness, Vec<String>)> = Vec::new();
        for row in &table.rows {
            for question in Question::ALL.into_iter().filter(|q| row.is_listed(*q)) {
                let Some(witness) = row.answer(question).1 else { continue };
                let of = row.of(question);
                match all.iter_mut().find(|(w, _)| w.steps == witness.steps) {
                    Some((_, rows)) if rows.contains(&of) => {}
                    Some((_, rows)) => rows.push(of),
                    None => all.push((witness, vec![of])),
                }
            }
        }
        Witnesses(all)
    }

    fn cell(&self, row: &Row, question: Question) -> String {
        let (word, witness) = row.answer(question);
        let number = witness.and_then(|w| self.0.iter().position(|(known, _)| known.steps == w.steps));
        let proved = if row.is_proved(question) { ", proved" } else { "" };
        match number.map(|n| n + 1) {
            Some(n) => format!("{word} ([{n}](#example-{n}))"),
            None => match row.on_kafka(question) {
                Some(finding) => format!("**{word}**{proved} ([Kafka: {}]({}))", question.words().1, finding.page),
                None => format!("**{word}**{proved}"),
            },
        }
    }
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
    let mut out = String::new();
    // Writing into a string cannot fail.
    let _ = write_page(&mut out, table);
    out
}

fn write_page(out: &mut String, table: &Table) -> fmt::Result {
    let witnesses = Witnesses::of(table);
    out.push_str(include_str!("page/head.md.in"));
    writeln!(out, "\n| acks | min.insync.replicas | election | lost: 0 | 1 | 2 | read again: 0 | 1 | 2 |")?;
    writeln!(out, "|---|---|---|---|---|---|---|---|---|")?;
    let plain: Vec<&Row> = table.rows.iter().filter(|r| !r.config.idempotence).collect();
    for rows in plain.chunk_by(|a, b| a.name() == b.name()) {
        let c = &rows[0].config;
        write!(out, "| {} | {} | {} |", c.acks.name(), c.min_insync_replicas, c.election.words())?;
        for question in [Question::Lose, Question::Reread] {
            for row in rows {
                write!(out, " {} |", witnesses.cell(row, question))?;
            }
        }
        writeln!(out)?;
    }
    out.push_str(include_str!("page/producers.md.in"));
    write_producers(out, table, &witnesses)?;
    out.push_str(include_str!("page/compared.md.in"));
    write_documented(out, table)?;
    writeln!(out, "\n| producer | documented | derived |\n|---|---|---|")?;
    for (what, question, acks, idempotence, documented) in DOCUMENTED_OF_PRODUCERS {
        let of = |r: &&Row| (r.config.acks, r.config.idempotence) == (*acks, *idempotence);
        writeln!(out, "| {what} | {documented} | {} |", words(table.rows.iter().filter(of), *question))?;
    }
    out.push_str(include_str!("page/differences.md.in"));
    writeln!(
        out,
        "\n## Examples for replication\n\nEach example is a shortest one within its bound. Some prove several answers."
    )?;
    for (n, (witness, rows)) in witnesses.0.iter().enumerate() {
        writeln!(out, "\n### Example {}\n", n + 1)?;
        for of in rows {
            writeln!(out, "- {of}")?;
        }
        writeln!(out, "\nBound: `{}`.\n\n```text\n{}```", bound::line(&witness.bound), witness.numbered())?;
    }
    write_exhausted(out, table)?;
    super::consumers::write(out, &table.consumers)
}

/// Lists the bounds that were explored for each guarantee that holds.
fn write_exhausted(out: &mut String, table: &Table) -> fmt::Result {
    out.push_str(include_str!("page/explored.md.in"));
    for question in Question::ALL {
        let mut all: Vec<(String, Vec<&Exploration>)> = Vec::new();
        for row in table.rows.iter().filter(|r| r.is_listed(question) && r.answer(question).1.is_none()) {
            let name = row.of(question);
            let of = match all.iter().position(|(known, _)| *known == name) {
                Some(at) => at,
                None => {
                    all.push((name, Vec::new()));
                    all.len() - 1
                }
            };
            for e in row.explored(question) {
                if !all[of].1.iter().any(|known| known.bound == e.bound) {
                    all[of].1.push(e);
                }
            }
        }
        for (name, explored) in all {
            let states: u64 = explored.iter().map(|e| e.distinct).sum();
            // Two requests in flight include the case of one, and one search looks for both duplicates and reordering.
            let is_repeated = table.rows.iter().any(|r| {
                r.is_listed(question)
                    && r.of(question) == name
                    && question.same_states().is_some_and(|q| r.explored(q) == r.explored(question))
            });
            if is_repeated {
                writeln!(
                    out,
                    "\n{name}: in the same states as for \"{}\"",
                    question.same_states().map_or("", Question::what)
                )?;
                continue;
            }
            writeln!(out, "\n{name}: {states} states\n\n| bound | distinct states | depth |\n|---|---|---|")?;
            for e in explored {
                let cut = if e.exhausted { "" } else { ", not exhausted" };
                writeln!(out, "| `{}` | {}{cut} | {} |", bound::line(&e.bound), e.distinct, e.depth)?;
            }
        }
    }
    Ok(())
}

/// A statement of Kafka's documentation: a label, the question, the rows that it covers (acks, min.insync.replicas,
/// election), and the statement in words.
type Documented = (&'static str, Question, &'static [(Acks, u32, Election)], &'static str);

/// What Kafka's documentation says about some configurations. The page prints the derived answers next to it.
const DOCUMENTED: &[Documented] = &[
    ("acks=0", Question::Lose, &[(Acks::None, 2, Election::CleanElr)], "lost silently"),
    (
        "acks=1",
        Question::Lose,
        &[(Acks::One, 2, Election::CleanElr)],
        "lost if the leader fails before a follower has it",
    ),
    (
        "acks=all, min.insync.replicas=1, no ELR",
        Question::Lose,
        &[(Acks::All, 1, Election::Clean)],
        "lost if the only member of the ISR loses it",
    ),
    (
        "acks=all, min.insync.replicas=1, ELR",
        Question::Lose,
        &[(Acks::All, 1, Election::CleanElr)],
        "lost if the only member of the ISR loses it",
    ),
    (
        "acks=all, min.insync.replicas=2, no ELR",
        Question::Lose,
        &[(Acks::All, 2, Election::Clean)],
        "lost if the last replica standing loses it",
    ),
    (
        "acks=all, min.insync.replicas=2, ELR",
        Question::Lose,
        &[(Acks::All, 2, Election::CleanElr)],
        "survives min.insync.replicas - 1 unclean stops",
    ),
    (
        "acks=all, unclean election",
        Question::Lose,
        &[
            (Acks::All, 1, Election::Unclean),
            (Acks::All, 1, Election::UncleanElr),
            (Acks::All, 2, Election::Unclean),
            (Acks::All, 2, Election::UncleanElr),
        ],
        "may be lost",
    ),
    (
        "consumers, min.insync.replicas=2, no ELR",
        Question::Reread,
        &[(Acks::None, 2, Election::Clean), (Acks::One, 2, Election::Clean), (Acks::All, 2, Election::Clean)],
        "what was read does not change",
    ),
    (
        "consumers, min.insync.replicas=2, ELR",
        Question::Reread,
        &[(Acks::None, 2, Election::CleanElr), (Acks::One, 2, Election::CleanElr), (Acks::All, 2, Election::CleanElr)],
        "what was read does not change",
    ),
    (
        "consumers, unclean election",
        Question::Reread,
        &[
            (Acks::None, 1, Election::Unclean),
            (Acks::None, 1, Election::UncleanElr),
            (Acks::All, 2, Election::Unclean),
            (Acks::All, 2, Election::UncleanElr),
        ],
        "offsets are reused",
    ),
];

/// The documentation's statements about producers: a label, the question, acks, idempotence, and the statement.
const DOCUMENTED_OF_PRODUCERS: &[(&str, Question, Acks, bool, &str)] = &[
    ("acks=0, twice", Question::Duplicate, Acks::None, false, "no, because nothing is retried"),
    ("acks=0, out of order", Question::Reorder, Acks::None, false, "no, only gaps"),
    ("acks=1, twice", Question::Duplicate, Acks::One, false, "yes, with retries (at least once)"),
    ("acks=1, out of order", Question::Reorder, Acks::One, false, "yes, with retries and several in flight"),
    ("acks=1, out of order, one in flight", Question::ReorderInFlight1, Acks::One, false, "no"),
    ("acks=all, twice", Question::Duplicate, Acks::All, false, "yes, with retries (at least once)"),
    ("acks=all, out of order", Question::Reorder, Acks::All, false, "yes, with retries and several in flight"),
    ("acks=all, out of order, one in flight", Question::ReorderInFlight1, Acks::All, false, "no"),
    ("idempotent, twice", Question::Duplicate, Acks::All, true, "not within one session of the producer"),
    ("idempotent, out of order", Question::Reorder, Acks::All, true, "no, with up to five in flight"),
];

/// The distinct answers of some rows.
fn words<'a>(rows: impl Iterator<Item = &'a Row>, question: Question) -> String {
    let mut words: Vec<&str> = rows.map(|r| r.answer(question).0).collect();
    words.sort_unstable();
    words.dedup();
    words.join(" or ")
}

/// One line per kind of producer: the answer if all of its rows agree, otherwise every distinct answer.
fn write_producers(out: &mut String, table: &Table, witnesses: &Witnesses<'_>) -> fmt::Result {
    let mut listed: Vec<String> = Vec::new();
    for row in &table.rows {
        let name = row.config.producer();
        if listed.contains(&name) {
            continue;
        }
        write!(out, "| {name} |")?;
        for question in Question::ALL.into_iter().filter(|q| q.is_about_resends()) {
            let mut cells: Vec<String> = Vec::new();
            for other in table.rows.iter().filter(|r| r.config.producer() == name) {
                let cell = witnesses.cell(other, question);
                if !cells.contains(&cell) {
                    cells.push(cell);
                }
            }
            write!(out, " {} |", cells.join(", "))?;
        }
        writeln!(out)?;
        listed.push(name);
    }
    Ok(())
}

fn write_documented(out: &mut String, table: &Table) -> fmt::Result {
    for (what, question, which, documented) in DOCUMENTED {
        write!(out, "| {what} | {documented} |")?;
        for n in 0..=2 {
            let of = |r: &&Row| {
                let c = &r.config;
                let one = which.contains(&(c.acks, c.min_insync_replicas, c.election)) && c.lossy_crashes == n;
                one && !c.idempotence
            };
            write!(out, " {} |", words(table.rows.iter().filter(of), *question))?;
        }
        writeln!(out)?;
    }
    Ok(())
}
