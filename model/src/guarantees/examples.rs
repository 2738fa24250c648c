//! The examples that the tables cite, such as `R13`: how they get their names, and how to find them again.

use std::collections::BTreeMap;
use std::fmt;

use serde::Serialize;

use super::{
    ConsumerSetting, Limits, Question, Setting, Witness, answer, consumers, derive_consumers, markdown, transactions,
};
use crate::bound;

/// An example that the tables cite.
#[derive(Clone, PartialEq, Debug, Serialize)]
pub struct Example {
    /// The letter of its model, and its number.
    pub name: String,
    /// The answers that it supports.
    pub shows: Vec<String>,
    /// Its bound and its steps.
    #[serde(flatten)]
    pub witness: Witness,
}

impl fmt::Display for Example {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(f, "Example {} supports these answers:", self.name)?;
        for answer in &self.shows {
            writeln!(f, "    {answer}")?;
        }
        write!(f, "Bound: {}\n\n{}", bound::line(&self.witness.bound), self.witness.numbered())
    }
}

/// The examples of one model. Their names begin with the same letter, and they are numbered together.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Series {
    /// R1, R2 and so on.
    Replication,
    /// G1, G2 and so on.
    Groups,
    /// T1, T2 and so on.
    Transactions,
}

impl Series {
    /// The series of the example with this name. None unless the name is the letter of a series and a number.
    pub fn of(name: &str) -> Option<Series> {
        let has_name =
            |series: &Series| name.strip_prefix(series.letter()).is_some_and(|number| number.parse::<u32>().is_ok());
        [Series::Replication, Series::Groups, Series::Transactions].into_iter().find(has_name)
    }

    fn letter(self) -> char {
        match self {
            Series::Replication => 'R',
            Series::Groups => 'G',
            Series::Transactions => 'T',
        }
    }
}

/// The distinct examples of one model, numbered from 1.
pub(super) struct Examples(Vec<Example>);

impl Examples {
    /// Names the witnesses of some answers, in order. Witnesses with the same steps are one example.
    pub(super) fn new(series: Series, answers: impl IntoIterator<Item = (String, Witness)>) -> Self {
        let letter = series.letter();
        let mut all: Vec<Example> = Vec::new();
        for (answer, witness) in answers {
            match all.iter_mut().find(|known| known.witness.steps == witness.steps) {
                Some(known) if known.shows.contains(&answer) => {}
                Some(known) => known.shows.push(answer),
                None => all.push(Example { name: format!("{letter}{}", all.len() + 1), shows: vec![answer], witness }),
            }
        }
        Examples(all)
    }

    /// A word with the name of its example, such as `may (R13)`.
    pub(super) fn cite(&self, word: &str, witness: &Witness) -> String {
        let example = self.0.iter().find(|known| known.witness.steps == witness.steps);
        example.map_or_else(|| word.to_owned(), |example| format!("{word} ({})", example.name))
    }

    /// Like [`markdown::anomalies`], but each anomaly that has a witness cites its example.
    pub(super) fn cell(
        &self,
        answers: impl IntoIterator<Item = (&'static str, Option<&'static str>)>,
        witnesses: &BTreeMap<&'static str, Witness>,
    ) -> String {
        let cited =
            |name: &str| witnesses.get(name).map_or_else(|| name.to_owned(), |witness| self.cite(name, witness));
        markdown::anomalies(answers.into_iter().map(|(name, answer)| (cited(name), answer)))
    }

    /// All examples as a section of the page.
    pub(super) fn section(&self, subject: &str) -> String {
        let mut out = format!("\n## Examples for {subject}\n");
        out.extend(self.0.iter().map(|example| format!("\n```text\n{example}```\n")));
        out
    }
}

/// Searches for all examples of a series. `None` if a search was stopped, because a missing
/// example would shift the numbers of the later ones.
pub fn find_examples(series: Series, limits: &Limits) -> Option<Vec<Example>> {
    let examples = match series {
        Series::Replication => of_replication(limits),
        Series::Groups => {
            let rows = derive_consumers(&ConsumerSetting::all(), limits, None);
            rows.iter().all(|row| row.complete).then(|| consumers::examples(&rows))
        }
        Series::Transactions => {
            let rows = transactions::derive(limits, None);
            rows.iter().all(|row| row.complete).then(|| transactions::examples(&rows))
        }
    };
    examples.map(|examples| examples.0)
}

/// Skips the guaranteed answers: they have no example, and their searches take most of the table's time.
fn of_replication(limits: &Limits) -> Option<Examples> {
    let mut finished = Vec::new();
    let mut answers = Vec::new();
    for setting in Setting::all() {
        for question in Question::ALL.into_iter().filter(|q| setting.is_listed(*q) && !setting.guaranteed(*q)) {
            let found = answer(&setting, question, limits, &mut finished, None);
            // Only the search that found the witness may have ended early.
            let mut without_witness = found.explored.iter().rev().skip(usize::from(found.witness.is_some()));
            if without_witness.any(|search| !search.exhausted) {
                return None;
            }
            answers.extend(found.witness.map(|witness| (setting.label(question), witness)));
        }
    }
    Some(Examples::new(Series::Replication, answers))
}
