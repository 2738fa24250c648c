//! Answers for one user's settings: what can go wrong, how it happens, and which change of settings prevents it.
//!
//! Each answer comes from a list of searches in different bounds. The first search that finds the anomaly provides the
//! example. "Never" means that every search was completed without finding it.

mod availability;
mod plan;
mod recorded;
mod search;
mod setup;

use std::collections::BTreeMap;
use std::time::Duration;

use bellwether_trace::Rule;
use serde::Serialize;

use super::{Limits, Question, Setting};
use crate::bound::Value;
use crate::counterexample::Counterexample;
use crate::engine::Progress;
use crate::kafka::Protocol;
use crate::keys;
use crate::replication::Acks;
use search::{Search, SearchResult};

pub use availability::{Availability, availability};
pub use recorded::{RECORDED, record};
pub use setup::{Change, Consumer, Idempotence, Log, MAX_CRASHES_WITH_DATA_LOSS, Producer, Setup, Topic};

const UNLIMITED: Limits = Limits { threads: 1, max_memory: u64::MAX, max_time: Duration::MAX };

/// What a user wants to rule out.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Anomaly {
    /// An acknowledged record of this log is lost.
    Lost(Log),
    /// The producer's retries write a record twice.
    Repeated,
    /// The producer's retries write a record after a later one.
    Reordered,
    /// A group never processes a record that is in the log.
    Missed,
    /// A group processes a record twice. With transactions: readers get its output twice.
    Twice,
}

/// Whether an anomaly can happen. The variants are ordered from best to worst.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Possibility {
    /// The anomaly happens in no state of the explored bounds.
    Never,
    /// A search was stopped by a limit.
    Undecided,
    /// The anomaly can happen.
    May,
}

/// An anomaly that Apache Kafka allows, because it lacks one of Bellwether's rules.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
pub struct Finding {
    /// The rule, unless Kafka differs in a step.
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
/// Its bound also has the loss of `findings/request-twice.md`, which takes more steps.
const DROPPED_PROPOSAL: Finding = Finding {
    rule: Some(Rule::IsrKeepsProposal),
    page: "findings/dropped-proposal.md",
    cause: "a leader stops waiting for a follower that it has asked the controller to add to the ISR",
};
const WITHOUT_EPOCH: Finding = Finding {
    rule: None,
    page: "findings/fetch-without-epoch.md",
    cause: "a follower that has lost records joins the ISR through a late fetch without a broker epoch",
};
pub(super) const DEPOSED: Finding = Finding {
    rule: Some(Rule::OffsetsFetchCurrent),
    page: "findings/deposed-coordinator.md",
    cause: "a group coordinator that is cut off from the other nodes returns an old offset",
};
pub(super) const UNCOMMITTED_LOAD: Finding = Finding {
    rule: Some(Rule::TxnLoadCommitted),
    page: "findings/transaction-coordinator.md",
    cause: "a new transaction coordinator acts on records that a second election then removes",
};
/// The placeholder that is reported when Kafka differs in a bound that was not chosen for any known finding.
const UNNAMED: Finding =
    Finding { rule: None, page: "kafka.md", cause: "it lacks some rules of Bellwether's protocol" };

/// A bound that was searched.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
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

/// The answer about one anomaly.
#[derive(Clone, PartialEq, Debug)]
pub struct Answer {
    /// The anomaly.
    pub anomaly: Anomaly,
    /// Whether it can happen.
    pub possibility: Possibility,
    /// A shortest example within its bound. A record with acks=0 can also be lost on its way to the broker. The model
    /// has no such step, so that "may" can lack an example.
    pub example: Option<Counterexample>,
    /// Why it can happen, if only Apache Kafka's protocol allows it.
    pub finding: Option<Finding>,
    /// The fewest changes after which the answer is "never". `None` if no change helps or none is needed.
    pub remedy: Option<Vec<Change>>,
    /// Why the anomaly can happen on Apache Kafka, although Bellwether's protocol rules it out with these settings or
    /// after the remedy.
    pub on_kafka: Option<Finding>,
    /// The searches, in order.
    pub explored: Vec<Explored>,
}

impl Answer {
    /// The kinds of faults that the explored bounds allow, and those that none of them allows.
    pub fn faults(&self) -> (Vec<&'static str>, Vec<&'static str>) {
        let (mut with, mut without) = (Vec::new(), Vec::new());
        for explored in &self.explored {
            let has_own_steps = explored.bound.len() > keys::keys(explored.model, Protocol::Design).len();
            let protocol = if has_own_steps { Protocol::Kafka44 } else { Protocol::Design };
            for key in keys::keys(explored.model, protocol) {
                let is_set = explored.bound.get(key.key).is_some_and(|value| value.is_set());
                let list = if is_set { &mut with } else { &mut without };
                list.extend(key.fault.filter(|fault| !list.contains(fault)));
            }
        }
        without.retain(|fault| !with.contains(fault));
        (with, without)
    }
}

/// For [`Advisor::answer`]: a client that behaves like the model's producer with any settings.
pub fn never_departs(_: &Producer) -> bool {
    false
}

/// Answers questions, and remembers its searches.
pub struct Advisor<'a> {
    limits: Limits,
    progress: Option<Progress<'a>>,
    /// The results so far, by [`Search::key`].
    known: BTreeMap<String, SearchResult>,
}

/// The searches behind an answer, and their combined result.
struct Evidence {
    possibility: Possibility,
    /// The searches that were run. If the anomaly can happen, the last search has found it.
    searched: Vec<Search>,
}

impl<'a> Advisor<'a> {
    /// An advisor that looks up the results of long searches in [`RECORDED`].
    pub fn new(limits: Limits, progress: Option<Progress<'a>>) -> Self {
        let mut known = recorded::read(RECORDED);
        known.retain(|_, found| found.distinct >= recorded::LONG);
        Advisor { limits, progress, known }
    }

    /// An advisor that also looks up the results of short searches, and so answers in milliseconds.
    pub fn with_all_records() -> Self {
        Advisor { limits: UNLIMITED, progress: None, known: recorded::read(RECORDED) }
    }

    /// An advisor that runs every search itself.
    pub fn without_records(limits: Limits) -> Self {
        Advisor { limits, progress: None, known: BTreeMap::new() }
    }

    /// Answers one question. A real client may depart from the model: with the settings for which `departs` is true, the
    /// client itself causes the anomaly. The answer is then "may", and no remedy leads to such settings.
    pub fn answer(
        &mut self,
        setup: &Setup,
        anomaly: Anomaly,
        protocol: Protocol,
        departs: &dyn Fn(&Producer) -> bool,
    ) -> Answer {
        let is_departure = departs(&setup.producer);
        // A defect of Kafka must not hide the client's own, which a setting may repair.
        let protocol = if is_departure { Protocol::Design } else { protocol };
        let mut evidence = self.evidence(setup, anomaly, protocol);
        if is_departure {
            evidence.possibility = Possibility::May;
        }
        let finding = if protocol == Protocol::Design { None } else { self.finding(setup, anomaly) };
        let may = evidence.possibility == Possibility::May;
        // If the anomaly also happens in Bellwether's protocol, the settings cause it. Then propose the changes that
        // prevent it in that protocol, even if Kafka would still allow it because of a finding.
        let judge = if finding.is_some() { protocol } else { Protocol::Design };
        let remedy = if may { self.remedy(setup, anomaly, judge, departs) } else { None };
        let on_kafka = match &remedy {
            Some(changes) => self.finding(&setup.changed(changes), anomaly),
            None if may => None,
            None => self.finding(setup, anomaly),
        };
        // A "never" without a finding also claims that the anomaly cannot happen on Kafka. So the answer is undecided
        // if the search of Kafka's model is undecided.
        let is_undecided =
            !may && self.evidence(setup, anomaly, Protocol::Kafka44).possibility == Possibility::Undecided;
        let example = |search: &Search| search.example(self.known[&search.key()].choices.as_deref()?);
        let explored = |search: &Search| search.explored(&self.known[&search.key()]);
        Answer {
            anomaly,
            possibility: if is_undecided { Possibility::Undecided } else { evidence.possibility },
            example: evidence.searched.last().and_then(example),
            finding,
            remedy,
            on_kafka,
            explored: evidence.searched.iter().map(explored).collect(),
        }
    }

    /// Why Apache Kafka allows an anomaly that Bellwether's protocol rules out.
    fn finding(&mut self, setup: &Setup, anomaly: Anomaly) -> Option<Finding> {
        if self.evidence(setup, anomaly, Protocol::Design).possibility != Possibility::Never {
            return None;
        }
        let kafka = self.evidence(setup, anomaly, Protocol::Kafka44);
        let last = kafka.searched.last().filter(|_| kafka.possibility == Possibility::May)?;
        Some(last.finding.unwrap_or(UNNAMED))
    }

    fn evidence(&mut self, setup: &Setup, anomaly: Anomaly, protocol: Protocol) -> Evidence {
        let mut searches = plan::searches(setup, anomaly);
        if protocol != Protocol::Design {
            // The order does not change the answer, but it saves time and chooses the example. The bound in which
            // Bellwether's protocol shows the anomaly comes first, followed by the bounds chosen for known findings.
            let design = self.evidence(setup, anomaly, Protocol::Design);
            let allowed = design.searched.last().filter(|_| design.possibility == Possibility::May);
            searches.sort_by_key(|search| (Some(search) != allowed, search.finding.is_none()));
            searches.extend(plan::with_own_steps(&searches));
        }
        let mut evidence = Evidence { possibility: Possibility::Never, searched: Vec::new() };
        for search in searches {
            let search = Search { protocol, ..search };
            evidence.possibility = evidence.possibility.max(self.found(&search).possibility());
            evidence.searched.push(search);
            if evidence.possibility == Possibility::May {
                break;
            }
        }
        // The model never drops a produce request. With acks=0 that can happen, and the producer would not notice.
        if anomaly == Anomaly::Lost(Log::Topic) && setup.producer.acks == Acks::None {
            evidence.possibility = Possibility::May;
        }
        evidence
    }

    fn found(&mut self, search: &Search) -> &SearchResult {
        self.known.entry(search.key()).or_insert_with(|| search.run(&self.limits, self.progress))
    }

    /// Finds the smallest set of changes that rules out the anomaly. Among sets of equal size, the order of
    /// [`Setup::changes`] decides.
    fn remedy(
        &mut self,
        setup: &Setup,
        anomaly: Anomaly,
        protocol: Protocol,
        departs: &dyn Fn(&Producer) -> bool,
    ) -> Option<Vec<Change>> {
        let all = setup.changes(anomaly);
        let mut sets: Vec<u32> = (1..1 << all.len()).collect();
        sets.sort_by_key(|set| set.count_ones());
        let chosen = |set: u32| (0..).zip(&all).filter(|(nth, _)| set >> nth & 1 == 1).map(|(_, c)| *c).collect();
        sets.into_iter().map(chosen).find(|changes: &Vec<Change>| {
            let changed = setup.changed(changes);
            changed.producer.is_valid()
                && !departs(&changed.producer)
                && self.evidence(&changed, anomaly, protocol).possibility == Possibility::Never
        })
    }
}

/// The finding that turns a "never" or "same" of the table into "may" on Apache Kafka, with three replicas.
pub(super) fn on_kafka(setting: &Setting, question: Question) -> Option<Finding> {
    let search = plan::reelection(setting, question)?;
    let mut advisor = Advisor::new(UNLIMITED, None);
    let found = advisor.found(&Search { protocol: Protocol::Kafka44, ..search });
    search.finding.filter(|_| found.choices.is_some())
}
