//! A schedule with all its runs, and the verdict on it.

use super::comparison::{Pair, Rates, compared_kinds, is_undecided};
use super::failure::{Failure, Outcome};
use super::schedule::Schedule;

pub(super) struct Case {
    pub(super) name: String,
    pub(super) schedule: Schedule,
    /// The first run, on our broker.
    pub(super) first: Outcome,
    /// The runs that compare a failure of the first run with Apache Kafka.
    pub(super) pairs: Vec<Pair>,
    pub(super) shrunk: Option<Shrunk>,
}

pub(super) struct Shrunk {
    pub(super) schedule: Schedule,
    pub(super) failure: Failure,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Verdict {
    /// A forbidden failure, or one that happens clearly more often than on Kafka.
    Ours,
    /// A failure, and Kafka was not asked.
    NotCompared,
    /// A run on our broker, or too many on Kafka, could not be carried out.
    Incomplete,
    /// Only failures that Kafka has not shown, and that are too rare to prove anything.
    Rare,
    /// Only failures that Kafka has too.
    Both,
    Passed,
}

impl Case {
    pub(super) fn new(name: String, schedule: Schedule, first: Outcome) -> Case {
        Case { name, schedule, first, pairs: Vec::new(), shrunk: None }
    }

    pub(super) fn runs_here(&self) -> impl Iterator<Item = &Outcome> {
        [&self.first].into_iter().chain(self.pairs.iter().map(|pair| &pair.here))
    }

    /// A failure that is known to be ours.
    pub(super) fn ours(&self) -> Option<&Failure> {
        let is_ours =
            |failure: &&Failure| failure.kind.is_forbidden() || Rates::of(failure.kind, &self.pairs).is_worse_here();
        self.runs_here().flat_map(|run| &run.failures).find(is_ours)
    }

    pub(super) fn needs_a_pair(&self) -> bool {
        self.ours().is_none() && is_undecided(&self.first, &self.pairs)
    }

    pub(super) fn verdict(&self) -> Verdict {
        let kafka_has = |kind| self.pairs.iter().any(|pair| pair.on_kafka.failure(kind).is_some());
        if self.ours().is_some() {
            Verdict::Ours
        } else if self.first.has_passed() {
            Verdict::Passed
        } else if self.pairs.is_empty() && !self.first.failures.is_empty() {
            Verdict::NotCompared
        } else if self.needs_a_pair() || self.runs_here().any(|run| run.error.is_some()) {
            Verdict::Incomplete
        } else if compared_kinds(self.runs_here()).into_iter().all(kafka_has) {
            Verdict::Both
        } else {
            Verdict::Rare
        }
    }
}
