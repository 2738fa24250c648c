//! Answers for one user's settings: what may go wrong, how, and which change of settings removes it.
//!
//! Each answer is a ladder of searches. The first search that finds a harm gives the example, and "never" means that
//! all of them were exhausted.

mod availability;
mod ladder;
mod recorded;
mod search;
mod setup;

use std::collections::BTreeMap;
use std::time::Duration;

use bellwether_trace::Rule;
use serde::Serialize;

use super::{Limits, Question, Setting};
use crate::bound::Value;
use crate::engine::Progress;
use crate::exchange::Exchange;
use crate::kafka::Protocol;
use crate::keys;
use crate::replication::Acks;
use search::{Found, Search};

pub use availability::{Availability, availability};
pub use recorded::{RECORDED, record};
pub use setup::{Change, Consumer, Idempotence, Log, MOST_LOSSY_STOPS, Producer, Setup, Topic};

/// What a user wants to rule out.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Harm {
    /// An acknowledged record of this log is lost.
    Lost(Log),
    /// The producer's retries write a record twice.
    Repeated,
    /// They write a record after a later one.
    Reordered,
    /// A group never processes a record that is in the log.
    Missed,
    /// A group processes a record twice. With transactions: readers get its output twice.
    Twice,
}

/// Whether a harm can happen.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Possibility {
    /// In no state of the explored bounds.
    Never,
    /// A search was stopped by a limit.
    Undecided,
    /// It can.
    May,
}

/// A harm that Apache Kafka allows, because it lacks one of our rules.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[non_exhaustive]
pub struct Finding {
    /// The rule.
    pub rule: Option<Rule>,
    /// The page about it, below `specs/`.
    pub page: &'static str,
    /// What happens, as a clause.
    pub cause: &'static str,
}

const REELECTED: Finding = Finding {
    rule: Some(Rule::LeaderForgetsFollowers),
    page: "findings/reelected-leader.md",
    cause: "a leader that misses an epoch and is elected again trusts what it knew of its followers",
};
const REQUEST_TWICE: Finding = Finding {
    rule: Some(Rule::AlterPartitionRefusedEpoch),
    page: "findings/request-twice.md",
    cause: "the controller accepts a late copy of an ISR change that it has refused",
};
/// For a difference that turns up in a bound that was not made for it.
const UNNAMED: Finding = Finding { rule: None, page: "kafka.md", cause: "it lacks some rules of our design" };

/// A bound that was searched.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[non_exhaustive]
pub struct Explored {
    /// The model.
    pub model: &'static str,
    /// The bound.
    pub bound: BTreeMap<&'static str, Value>,
    /// Number of distinct states.
    pub distinct: u64,
    /// Whether the result comes from [`RECORDED`].
    pub recorded: bool,
}

/// The answer about one harm.
#[derive(Clone, PartialEq, Debug)]
#[non_exhaustive]
pub struct Answer {
    /// The harm.
    pub harm: Harm,
    /// Whether it can happen.
    pub possibility: Possibility,
    /// A shortest example within its bound. A record with acks=0 may also be lost on its way, which has none.
    pub example: Option<Exchange>,
    /// Why it can happen, if only Apache Kafka's protocol allows it.
    pub finding: Option<Finding>,
    /// The fewest changes after which the answer is "never"; None if there are none, or if none are needed.
    pub remedy: Option<Vec<Change>>,
    /// Why it can happen on Apache Kafka, although our design rules it out with these settings or after the remedy.
    pub on_kafka: Option<Finding>,
    /// The searches, in order.
    pub explored: Vec<Explored>,
}

impl Answer {
    /// The kinds of faults that the explored bounds allow, and those that none of them allows.
    pub fn faults(&self) -> (Vec<&'static str>, Vec<&'static str>) {
        let (mut with, mut without) = (Vec::new(), Vec::new());
        for explored in &self.explored {
            for key in keys::keys(explored.model) {
                let list = if explored.bound[key.key].is_set() { &mut with } else { &mut without };
                list.extend(key.fault.filter(|fault| !list.contains(fault)));
            }
        }
        without.retain(|fault| !with.contains(fault));
        (with, without)
    }
}

/// Answers questions, and remembers its searches.
pub struct Advisor<'a> {
    limits: Limits,
    progress: Option<Progress<'a>>,
    /// The results so far, by [`Search::key`].
    known: BTreeMap<String, Found>,
}

/// The result of a ladder.
struct Climb {
    possibility: Possibility,
    /// The searches that were made. If the harm can happen, the last one has found it.
    made: Vec<Search>,
}

impl<'a> Advisor<'a> {
    /// An advisor that takes the results of long searches from [`RECORDED`].
    pub fn new(limits: Limits, progress: Option<Progress<'a>>) -> Self {
        Advisor { limits, progress, known: recorded::read(RECORDED) }
    }

    /// An advisor that makes every search itself.
    pub fn without_records(limits: Limits) -> Self {
        Advisor { limits, progress: None, known: BTreeMap::new() }
    }

    /// Answers one question.
    pub fn answer(&mut self, setup: &Setup, harm: Harm, protocol: Protocol) -> Answer {
        let climb = self.climb(setup, harm, protocol);
        let finding = if protocol == Protocol::Design { None } else { self.finding(setup, harm) };
        let may = climb.possibility == Possibility::May;
        // A change that repairs the settings is worth making, even if a finding remains.
        let judge = if finding.is_some() { protocol } else { Protocol::Design };
        let remedy = if may { self.remedy(setup, harm, judge) } else { None };
        let on_kafka = match &remedy {
            Some(changes) => self.finding(&setup.changed(changes), harm),
            None if may => None,
            None => self.finding(setup, harm),
        };
        // A "never" also says that Kafka does not differ, unless it names a finding.
        let is_open = !may && self.climb(setup, harm, Protocol::Kafka44).possibility == Possibility::Undecided;
        let example = |search: &Search| search.example(self.known[&search.key()].choices.as_deref()?);
        let explored = |search: &Search| search.explored(&self.known[&search.key()]);
        Answer {
            harm,
            possibility: if is_open { Possibility::Undecided } else { climb.possibility },
            example: climb.made.last().and_then(example),
            finding,
            remedy,
            on_kafka,
            explored: climb.made.iter().map(explored).collect(),
        }
    }

    /// Why Apache Kafka allows a harm that our design rules out.
    fn finding(&mut self, setup: &Setup, harm: Harm) -> Option<Finding> {
        if self.climb(setup, harm, Protocol::Design).possibility != Possibility::Never {
            return None;
        }
        let kafka = self.climb(setup, harm, Protocol::Kafka44);
        let last = kafka.made.last().filter(|_| kafka.possibility == Possibility::May)?;
        Some(last.finding.unwrap_or(UNNAMED))
    }

    fn climb(&mut self, setup: &Setup, harm: Harm, protocol: Protocol) -> Climb {
        let mut searches = ladder::searches(setup, harm);
        if protocol != Protocol::Design {
            // The order only saves time, and chooses the example: first what the settings allow, then the findings.
            let design = self.climb(setup, harm, Protocol::Design);
            let allowed = design.made.last().filter(|_| design.possibility == Possibility::May);
            searches.sort_by_key(|search| (Some(search) != allowed, search.finding.is_none()));
        }
        let mut climb = Climb { possibility: Possibility::Never, made: Vec::new() };
        for search in searches {
            let search = Search { protocol, ..search };
            climb.possibility = climb.possibility.max(self.found(&search).possibility());
            climb.made.push(search);
            if climb.possibility == Possibility::May {
                break;
            }
        }
        // The model has no record that fails to arrive, and with acks=0 nobody would notice one.
        if harm == Harm::Lost(Log::Topic) && setup.producer.acks == Acks::None {
            climb.possibility = Possibility::May;
        }
        climb
    }

    fn found(&mut self, search: &Search) -> &Found {
        self.known.entry(search.key()).or_insert_with(|| search.run(&self.limits, self.progress))
    }

    /// Tries the sets of changes by size. Within a size, the order of [`Setup::changes`] decides.
    fn remedy(&mut self, setup: &Setup, harm: Harm, protocol: Protocol) -> Option<Vec<Change>> {
        let all = setup.changes(harm);
        let mut sets: Vec<u32> = (1..1 << all.len()).collect();
        sets.sort_by_key(|set| set.count_ones());
        let chosen = |set: u32| (0..).zip(&all).filter(|(nth, _)| set >> nth & 1 == 1).map(|(_, c)| *c).collect();
        sets.into_iter().map(chosen).find(|changes: &Vec<Change>| {
            let changed = setup.changed(changes);
            changed.producer.is_valid() && self.climb(&changed, harm, protocol).possibility == Possibility::Never
        })
    }
}

/// The finding for which a "never" or "same" of the table does not hold on Apache Kafka, with three replicas.
pub(super) fn on_kafka(setting: &Setting, question: Question) -> Option<Finding> {
    let search = ladder::reelection(setting, question)?;
    let mut advisor = Advisor::new(Limits { threads: 1, max_memory: u64::MAX, max_time: Duration::MAX }, None);
    let found = advisor.found(&Search { protocol: Protocol::Kafka44, ..search });
    search.finding.filter(|_| found.choices.is_some())
}
