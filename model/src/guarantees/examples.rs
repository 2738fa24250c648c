//! The examples that the tables cite, such as `R13`: how they get their names, and how to find them again.

use std::collections::BTreeMap;
use std::fmt;

use serde::Serialize;

use super::{
    ConsumerSetting, Finished, Limits, Question, Setting, Witness, answer, consumers, derive_consumers, markdown,
    transactions,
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

/// For each example of replication, its name and the answers that it supports, by their place in [`open_questions`].
/// An example gets its number from those before it, so without this record all of them would have to be found again.
const ANSWERS_OF_REPLICATION: &str = include_str!("examples.txt");

/// Why [`find_examples`] has no result.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum NoExample {
    /// The tables cite no example of this name.
    Unknown(String),
    /// A limit has stopped a search.
    Stopped,
}

/// Searches the models for the examples with these names.
pub fn find_examples(names: &[String], limits: &Limits) -> Result<Vec<Example>, NoExample> {
    let (mut finished, mut by_series) = (Vec::new(), BTreeMap::new());
    let find = |name: &String| {
        let unknown = || NoExample::Unknown(name.clone());
        let series = Series::of(name).ok_or_else(unknown)?;
        // The searches of the other models are small, so each series is found as a whole.
        let all = match series {
            Series::Replication => return of_replication(name, limits, &mut finished),
            Series::Groups => by_series.entry(series).or_insert_with(|| {
                let rows = derive_consumers(&ConsumerSetting::all(), limits, None);
                rows.iter().all(|row| row.complete).then(|| consumers::examples(&rows))
            }),
            Series::Transactions => by_series.entry(series).or_insert_with(|| {
                let rows = transactions::derive(limits, None);
                rows.iter().all(|row| row.complete).then(|| transactions::examples(&rows))
            }),
        };
        let Examples(all) = all.as_ref().ok_or(NoExample::Stopped)?;
        all.iter().find(|example| example.name == *name).cloned().ok_or_else(unknown)
    };
    names.iter().map(find).collect()
}

/// The questions about replication that the page lists, and whose answer Kafka does not guarantee.
fn open_questions() -> Vec<(Setting, Question)> {
    let all = Setting::all().into_iter().flat_map(|setting| Question::ALL.map(|question| (setting, question)));
    all.filter(|(setting, question)| setting.is_listed(*question) && !setting.guaranteed(*question)).collect()
}

/// Repeats the search for the first answer that the example supports.
fn of_replication(name: &str, limits: &Limits, finished: &mut Vec<Finished>) -> Result<Example, NoExample> {
    let unknown = || NoExample::Unknown(name.to_owned());
    let mut records = ANSWERS_OF_REPLICATION.lines().filter_map(|line| line.split_once(' '));
    let (_, places) = records.find(|(recorded, _)| *recorded == name).ok_or_else(unknown)?;
    let questions = open_questions();
    let supported = Vec::from_iter(places.split(' ').filter_map(|place| questions.get(place.parse::<usize>().ok()?)));
    let (setting, question) = supported.first().ok_or_else(unknown)?;
    let found = answer(setting, *question, limits, finished, None);
    // Only the search that found the witness may have ended early. Otherwise it could be the witness of another example.
    let is_first = found.explored.iter().rev().skip(1).all(|search| search.exhausted);
    let witness = found.witness.filter(|_| is_first).ok_or(NoExample::Stopped)?;
    let mut shows = Vec::new();
    for label in supported.iter().map(|(setting, question)| setting.label(*question)) {
        if !shows.contains(&label) {
            shows.push(label);
        }
    }
    Ok(Example { name: name.to_owned(), shows, witness })
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::*;

    /// With BELLWETHER_REWRITE=1, writes the file instead.
    #[test]
    fn the_recorded_answers_of_each_example_are_current() {
        let (limits, mut finished) = (Limits { threads: 2, max_memory: u64::MAX, max_time: Duration::MAX }, Vec::new());
        let mut answers = Vec::new();
        for (place, (setting, question)) in open_questions().into_iter().enumerate() {
            let witness = answer(&setting, question, &limits, &mut finished, None).witness;
            answers.extend(witness.map(|witness| (place, setting.label(question), witness)));
        }
        let labelled = answers.iter().map(|(_, label, witness)| (label.clone(), witness.clone()));
        let Examples(all) = Examples::new(Series::Replication, labelled);
        let record = |example: &Example| {
            let own = answers.iter().filter(|(.., witness)| witness.steps == example.witness.steps);
            format!("{} {}\n", example.name, Vec::from_iter(own.map(|(place, ..)| place.to_string())).join(" "))
        };
        let text = String::from_iter(all.iter().map(record));
        if std::env::var_os("BELLWETHER_REWRITE").is_some() {
            return std::fs::write(concat!(env!("CARGO_MANIFEST_DIR"), "/src/guarantees/examples.txt"), text).unwrap();
        }
        assert_eq!(text, ANSWERS_OF_REPLICATION, "run `cargo xtask record guarantees`");
        for example in all {
            assert_eq!(of_replication(&example.name, &limits, &mut finished), Ok(example));
        }
    }
}
