//! Derives the table of `bellwether guarantees`: which guarantee holds in which configuration.
//!
//! A row is a configuration, and each of its answers comes from exploring the full protocol. The evidence is either a
//! *witness*, which is a shortest path that violates the guarantee, or the list of bounds that were explored completely
//! without finding such a path.

pub mod advice;
mod bounds;
mod consumers;
mod examples;
mod markdown;
mod page;
mod question;
mod report;
pub mod shares;
mod split;
pub mod transactions;

use std::collections::BTreeMap;
use std::time::Duration;

use serde::Serialize;

use crate::bound::Value;
use crate::checked::Checked as _;
use crate::engine::{Options, Progress, explore};
use crate::replication::bounds::Bound;
use crate::replication::{Acks, Noted, Replication};

pub use consumers::{ConsumerRow, ConsumerSetting, Fault, derive_consumers};
pub use examples::{Example, NoExample, Series, find_examples};
pub use page::{lines, page};
pub use question::{GuaranteeModel, Question};
pub use report::Report;
pub use split::{WITNESSES, split};

/// Who may become leader.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Election {
    /// Members of the ISR: Kafka without eligible leader replicas.
    Clean,
    /// Members of the ISR or the ELR, or the last known leader (KIP-966).
    CleanElr,
    /// Any replica if the ISR has no live member: unclean.leader.election.enable, without eligible leader replicas.
    Unclean,
    /// The same with eligible leader replicas: members of the ELR and the last known leader come first.
    UncleanElr,
}

impl Election {
    /// All values, in the order of the table.
    pub const ALL: [Election; 4] = [Election::Clean, Election::CleanElr, Election::Unclean, Election::UncleanElr];

    /// unclean.leader.election.enable.
    pub fn is_unclean(self) -> bool {
        matches!(self, Election::Unclean | Election::UncleanElr)
    }

    /// Whether eligible leader replicas are enabled.
    pub fn has_elr(self) -> bool {
        matches!(self, Election::CleanElr | Election::UncleanElr)
    }
}

/// A configuration, and how many crashes in it may lose records.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
pub struct Setting {
    /// The producers' acks setting.
    #[serde(serialize_with = "acks_name")]
    pub acks: Acks,
    /// min.insync.replicas.
    pub min_insync_replicas: u32,
    /// Who may become leader.
    pub election: Election,
    /// Maximum number of crashes that lose unflushed data. JSON also has it as `crashes_with_data_loss`.
    #[serde(flatten, serialize_with = "under_both_names")]
    pub lossy_crashes: u32,
    /// enable.idempotence: producers number their batches (KIP-98). It requires acks=all.
    pub idempotence: bool,
}

fn acks_name<S: serde::Serializer>(acks: &Acks, serializer: S) -> Result<S::Ok, S::Error> {
    serializer.serialize_str(acks.name())
}

fn under_both_names<S: serde::Serializer>(crashes: &u32, serializer: S) -> Result<S::Ok, S::Error> {
    serializer.collect_map([("lossy_crashes", crashes), ("crashes_with_data_loss", crashes)])
}

impl Setting {
    /// Every configuration in the table.
    pub fn all() -> Vec<Setting> {
        let mut all = Vec::new();
        for acks in [Acks::None, Acks::One, Acks::All] {
            for min_insync_replicas in [1, 2] {
                for election in Election::ALL {
                    let idempotence = false;
                    let with =
                        |lossy_crashes| Setting { acks, min_insync_replicas, election, lossy_crashes, idempotence };
                    all.extend([0, 1, 2].map(with));
                }
            }
        }
        let numbered = |s: &Setting| Setting { idempotence: true, ..*s };
        let idempotent: Vec<Setting> = all.iter().filter(|s| s.acks == Acks::All).map(numbered).collect();
        all.extend(idempotent);
        all
    }

    /// Whether Kafka's documentation guarantees the answer `never` or `same`. The derived answer must not be weaker.
    ///
    /// With acks=all, no record is lost or changed as long as elections are clean and no crash loses data. With
    /// eligible leader replicas, up to min.insync.replicas - 1 crashes may lose data (KIP-966). With acks=0 or acks=1,
    /// a producer has no guarantee that its record survives. To rule out duplicates, a producer must be idempotent or
    /// never retry. To rule out reordering, it must do the same or have only one request in flight.
    pub fn guaranteed(&self, question: Question) -> bool {
        match question {
            Question::Duplicate | Question::Reorder => return self.idempotence || self.acks == Acks::None,
            Question::ReorderInFlight1 => return true,
            Question::Lose | Question::Reread => {}
        }
        let survives = match self.election {
            Election::Unclean | Election::UncleanElr => false,
            Election::Clean => self.lossy_crashes == 0,
            Election::CleanElr => self.lossy_crashes < self.min_insync_replicas,
        };
        survives && (self.acks == Acks::All || question == Question::Reread)
    }
}

/// Limits of each exploration.
#[derive(Clone, Copy, Debug)]
pub struct Limits {
    /// The number of threads.
    pub threads: usize,
    /// Stop an exploration when its tables take up this many bytes.
    pub max_memory: u64,
    /// Stop an exploration after this time.
    pub max_time: Duration,
}

impl Limits {
    fn options(&self) -> Options {
        Options {
            threads: self.threads.max(1),
            max_memory: self.max_memory,
            max_time: self.max_time,
            reduction: true,
            ..Options::default()
        }
    }
}

/// The rows about replication and groups: the first part of a [`Report`].
#[derive(Clone, PartialEq, Debug, Serialize)]
pub struct Table {
    /// `guarantees`.
    pub command: &'static str,
    /// Whether every row is complete, and no row guarantees less than Kafka's documentation.
    pub ok: bool,
    /// One row per configuration.
    pub rows: Vec<Row>,
    /// What the consumers of a group get: one row per consumer configuration.
    pub consumers: Vec<ConsumerRow>,
}

/// The answers for one configuration.
#[derive(Clone, PartialEq, Debug, Serialize)]
pub struct Row {
    /// The configuration.
    pub config: Setting,
    /// Can an acknowledged record be lost (with acks=0: one that a leader has appended)? `never`, `may`, or null:
    /// undecided.
    pub lose: Option<&'static str>,
    /// Can a record that a consumer has read change or vanish? `same`, `may-change`, or null: undecided.
    pub reread: Option<&'static str>,
    /// Can a log contain a record twice? `never`, `may`, or null: undecided.
    pub duplicate: Option<&'static str>,
    /// Can a log contain a record after one that the same producer sent later, with several requests in flight?
    pub reorder: Option<&'static str>,
    /// The same with one request in flight.
    pub reorder_in_flight_1: Option<&'static str>,
    /// A shortest example for each guarantee that can be violated. `None` if all guarantees hold.
    pub witness: Option<Witnesses>,
    /// Number of distinct states explored for this row. Explorations shared between rows count in each of them.
    pub distinct: u64,
    /// Whether each answer either has a witness, or comes from a complete exploration of all its bounds.
    pub complete: bool,
    /// The explorations behind each answer.
    pub explored: Explored,
}

/// The witnesses of a row.
#[derive(Clone, PartialEq, Debug, Serialize)]
pub struct Witnesses {
    /// How an acknowledged record is lost.
    pub lose: Option<Witness>,
    /// How a record that was read changes or vanishes.
    pub reread: Option<Witness>,
    /// How a record is duplicated.
    pub duplicate: Option<Witness>,
    /// How a record ends up after a later one.
    pub reorder: Option<Witness>,
    /// The same with one request in flight.
    pub reorder_in_flight_1: Option<Witness>,
}

impl Witnesses {
    /// The witness for a question.
    pub fn of(&self, question: Question) -> Option<&Witness> {
        match question {
            Question::Lose => &self.lose,
            Question::Reread => &self.reread,
            Question::Duplicate => &self.duplicate,
            Question::Reorder => &self.reorder,
            Question::ReorderInFlight1 => &self.reorder_in_flight_1,
        }
        .as_ref()
    }
}

/// A shortest path, within its bound, to a state that violates a guarantee.
#[derive(Clone, PartialEq, Debug, Serialize)]
#[allow(missing_docs, reason = "the names are the output contract, the same as for `check`")]
pub struct Witness {
    pub bound: BTreeMap<&'static str, Value>,
    pub depth: u32,
    pub steps: Vec<String>,
}

/// The explorations of a row.
#[derive(Clone, PartialEq, Debug, Serialize)]
#[allow(missing_docs, reason = "one field per answer")]
pub struct Explored {
    pub lose: Vec<Exploration>,
    pub reread: Vec<Exploration>,
    pub duplicate: Vec<Exploration>,
    pub reorder: Vec<Exploration>,
    pub reorder_in_flight_1: Vec<Exploration>,
}

/// One exploration.
#[derive(Clone, PartialEq, Debug, Serialize)]
#[allow(missing_docs, reason = "the names are the output contract, the same as for `check`")]
pub struct Exploration {
    pub bound: BTreeMap<&'static str, Value>,
    pub distinct: u64,
    pub depth: u32,
    /// Whether every state within the bound was explored.
    pub exhausted: bool,
}

/// The answer to one question, with its witness if there is one.
#[derive(Clone)]
struct Answer {
    witness: Option<Witness>,
    explored: Vec<Exploration>,
}

impl Answer {
    fn complete(&self) -> bool {
        self.witness.is_some() || self.explored.iter().all(|e| e.exhausted)
    }

    fn word(&self, question: Question) -> Option<&'static str> {
        let (holds, fails) = question.words();
        match self.witness {
            Some(_) => Some(fails),
            None => self.complete().then_some(holds),
        }
    }
}

/// A finished exploration: the model, the question and the result.
struct Finished {
    bound: Bound,
    noted: Noted,
    question: Question,
    exploration: Exploration,
    witness: Option<Witness>,
    /// Whether the exploration found neither a duplicate nor a reordered record, which answers every question about
    /// retries.
    settles_retries: bool,
}

/// Derives the rows of some configurations. Calls `on_row` with each row's index (from 0) before working on it.
pub fn derive(
    settings: &[Setting],
    limits: &Limits,
    on_row: &dyn Fn(usize, &Setting),
    progress: Option<Progress<'_>>,
) -> Table {
    let mut finished = Vec::new();
    let rows: Vec<Row> = settings
        .iter()
        .enumerate()
        .map(|(nth, setting)| {
            on_row(nth, setting);
            row(*setting, limits, &mut finished, progress)
        })
        .collect();
    Table { command: "guarantees", ok: false, rows, consumers: Vec::new() }.with_ok()
}

impl Table {
    /// Adds the rows about consumer groups.
    #[must_use]
    pub fn with_consumers(self, consumers: Vec<ConsumerRow>) -> Table {
        Table { consumers, ..self }.with_ok()
    }

    fn with_ok(mut self) -> Table {
        self.ok = self.complete() && !self.broken();
        self
    }

    /// Whether every answer is decided.
    pub fn complete(&self) -> bool {
        self.rows.iter().all(|r| r.complete) && self.consumers.iter().all(|r| r.complete)
    }

    /// Whether something can happen that Kafka's documentation rules out.
    pub fn broken(&self) -> bool {
        let broken = |r: &Row, q: Question| r.config.guaranteed(q) && r.word(q) == Some(q.words().1);
        let rows = self.rows.iter().any(|r| Question::ALL.iter().any(|q| broken(r, *q)));
        rows || self.consumers.iter().any(ConsumerRow::broken)
    }
}

impl Row {
    /// The answer to a question; None if undecided.
    pub fn word(&self, question: Question) -> Option<&'static str> {
        match question {
            Question::Lose => self.lose,
            Question::Reread => self.reread,
            Question::Duplicate => self.duplicate,
            Question::Reorder => self.reorder,
            Question::ReorderInFlight1 => self.reorder_in_flight_1,
        }
    }

    /// The explorations behind an answer.
    pub fn explored(&self, question: Question) -> &[Exploration] {
        match question {
            Question::Lose => &self.explored.lose,
            Question::Reread => &self.explored.reread,
            Question::Duplicate => &self.explored.duplicate,
            Question::Reorder => &self.explored.reorder,
            Question::ReorderInFlight1 => &self.explored.reorder_in_flight_1,
        }
    }
}

fn row(setting: Setting, limits: &Limits, finished: &mut Vec<Finished>, progress: Option<Progress<'_>>) -> Row {
    let answers = Question::ALL.map(|question| answer(&setting, question, limits, finished, progress));
    let words = [0, 1, 2, 3, 4].map(|i| answers[i].word(Question::ALL[i]));
    let complete = answers.iter().all(Answer::complete);
    let distinct = answers.iter().flat_map(|a| &a.explored).map(|e| e.distinct).sum();
    let some = answers.iter().any(|a| a.witness.is_some());
    let [lose, reread, duplicate, reorder, one] = answers;
    Row {
        config: setting,
        lose: words[0],
        reread: words[1],
        duplicate: words[2],
        reorder: words[3],
        reorder_in_flight_1: words[4],
        distinct,
        complete,
        witness: some.then_some(Witnesses {
            lose: lose.witness,
            reread: reread.witness,
            duplicate: duplicate.witness,
            reorder: reorder.witness,
            reorder_in_flight_1: one.witness,
        }),
        explored: Explored {
            lose: lose.explored,
            reread: reread.explored,
            duplicate: duplicate.explored,
            reorder: reorder.explored,
            reorder_in_flight_1: one.explored,
        },
    }
}

/// The answer to one question about one configuration: its word in the table (such as `never` or `may`), the witness
/// and the explorations.
pub fn answer_of(
    setting: &Setting,
    question: Question,
    limits: &Limits,
) -> (Option<&'static str>, Option<Witness>, Vec<Exploration>) {
    let answer = answer(setting, question, limits, &mut Vec::new(), None);
    (answer.word(question), answer.witness, answer.explored)
}

/// Explores a question's bounds one after the other, until one has a witness.
fn answer(
    setting: &Setting,
    question: Question,
    limits: &Limits,
    finished: &mut Vec<Finished>,
    progress: Option<Progress<'_>>,
) -> Answer {
    let noted = question::noted(setting, question);
    let mut answer = Answer { witness: None, explored: Vec::new() };
    for bound in bounds::basic(setting, question).into_iter().chain(bounds::larger(setting, question)) {
        // Rows that ask the same question of the same model share the exploration.
        let answers = |m: &Finished| m.question == question || m.settles_retries && question.is_about_resends();
        let known = finished.iter().position(|m| (m.bound, m.noted) == (bound, noted) && answers(m));
        let at = known.unwrap_or_else(|| {
            finished.push(run_exploration(bound, noted, question, limits, progress));
            finished.len() - 1
        });
        answer.explored.push(finished[at].exploration.clone());
        answer.witness = finished[at].witness.clone();
        if answer.witness.is_some() {
            break;
        }
    }
    answer
}

fn run_exploration(
    bound: Bound,
    noted: Noted,
    question: Question,
    limits: &Limits,
    progress: Option<Progress<'_>>,
) -> Finished {
    let options = Options { stop_at: 1, ..limits.options() };
    let outcome = explore(&GuaranteeModel::new(bound, noted, question), &options, progress);
    let (distinct, depth, exhausted) = (outcome.distinct, outcome.depth, outcome.complete());
    let settles_retries = question.is_about_resends() && exhausted && outcome.discoveries.iter().all(Option::is_none);
    let trail = outcome.discoveries.into_iter().next().flatten();
    Finished {
        bound,
        noted,
        question,
        exploration: Exploration { bound: Replication::values(&bound), distinct, depth, exhausted },
        witness: trail.map(|t| Witness { bound: Replication::values(&bound), depth: t.depth, steps: t.steps }),
        settles_retries,
    }
}
