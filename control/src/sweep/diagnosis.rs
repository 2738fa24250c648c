//! Says what went wrong in a failed run, and why, by comparing it with the run without faults.
//!
//! The fault alone decides nothing. Each of `lost`, `stalled` and `repeated` looks for its own evidence, and the worst
//! that finds some wins, so that a hang does not hide a loss. Without evidence there is no cause and no remedy.
//!
//! Results in Kafka can be counted, and so can the writes that a service confirms. Other results are invisible. After a
//! kill they may be missing or repeated, and the same records come again in both cases. One more run tells them apart: a
//! kill before the first commit can lose nothing, so a test that survives it tolerates repeats. That holds only without
//! a service, which could remember the records.

mod lost;
mod outside;
mod repeated;
mod stalled;
#[cfg(test)]
mod tests;

use std::collections::{BTreeMap, BTreeSet};
use std::time::Instant;

use super::cause::{Cause, FailureKind};
use super::contents::{Committed, Content, counts};
use super::history::{Attempt, Commit};
use super::planner::Options;
use super::run::Observed;
use super::schedule::{Schedule, Step, stable_name};
use crate::names::error_name;
use crate::spelling::counted;

/// Kafka Streams writes to topics with these endings as often as its caches are flushed.
const INTERNAL: [&str; 2] = ["-changelog", "-repartition"];

#[derive(Clone, Default, Debug)]
pub(super) struct Diagnosis {
    pub kind: FailureKind,
    pub cause: Cause,
    /// Sentences: first what went wrong, then why.
    pub evidence: Vec<String>,
    /// The topic or the statement that went wrong, if the evidence names one.
    pub subject: String,
}

/// A failed run, and what the sweep knows besides.
pub(super) struct Case<'a> {
    pub schedule: &'a Schedule,
    pub options: &'a Options,
    pub run: &'a Observed,
    /// The run without faults. A package that repeats one schedule has none.
    pub clean: Option<&'a Observed>,
    /// Whether the test survives a kill before the first commit, if that has been tried.
    pub survives_redelivery: Option<bool>,
}

/// A topic that the application writes, in both runs.
struct Output<'a> {
    topic: &'a str,
    /// What it should have, in order.
    expected: Vec<&'a Content>,
    found: &'a [Committed],
    attempts: &'a [Attempt],
}

/// How far the application has come with its input, in records.
#[derive(Default)]
struct Input {
    done: usize,
    total: usize,
    /// The total without faults. A test that waits for results before it writes more may not have got so far.
    clean_total: usize,
    partitions: usize,
    /// The first partition that has records left, as a sentence.
    backlog: Option<String>,
}

impl Diagnosis {
    fn new(kind: FailureKind, what: String, (cause, why): (Cause, String)) -> Diagnosis {
        let evidence = [what, why].into_iter().filter(|text| !text.is_empty()).collect();
        Diagnosis { kind, cause, evidence, subject: String::new() }
    }

    fn about(self, subject: &str) -> Diagnosis {
        Diagnosis { subject: subject.to_owned(), ..self }
    }
}

impl<'a> Case<'a> {
    pub fn diagnose(&self) -> Diagnosis {
        let disorder = || self.forbidden_repeat().or_else(|| self.reordered()).or_else(|| self.repeated());
        let seen = || self.lost().or_else(|| self.stalled()).or_else(disorder);
        seen().or_else(|| self.lost_unseen()).or_else(|| self.repeated_unseen()).unwrap_or_else(|| self.unexplained())
    }

    /// Whether the diagnosis depends on `survives_redelivery`, which is not known yet.
    pub fn needs_redelivery_test(&self) -> bool {
        let kind_if = |survives| Case { survives_redelivery: Some(survives), ..*self }.diagnose().kind;
        self.survives_redelivery.is_none() && kind_if(true) != kind_if(false)
    }

    /// The topics of `--expect`, or else all that clients write to.
    fn outputs(&self) -> impl Iterator<Item = Output<'a>> {
        let (run, clean, expect) = (self.run, self.clean, &self.options.expect);
        let written = clean.unwrap_or(run).history.attempts.keys();
        let written = written.filter(|topic| !INTERNAL.iter().any(|ending| topic.ends_with(ending)));
        let mut topics = Vec::from_iter(expect.iter().map(|(topic, _)| topic).chain(written));
        let mut seen = BTreeSet::new();
        topics.retain(|topic| seen.insert(*topic) && run.history.is_whole());
        let input = self.input();
        topics.into_iter().filter_map(move |topic| {
            let attempts = run.history.attempts.get(topic).map_or(&[][..], Vec::as_slice);
            let Some(clean) = clean else {
                let expected = distinct(attempts.iter().map(|attempt| &attempt.content));
                return Some(Output { topic, expected, found: run.logs.get(topic)?, attempts });
            };
            let log = clean.logs.get(topic)?;
            let is_in_order =
                input.partitions == 1 && log.first().map(|one| one.partition) == log.last().map(|one| one.partition);
            let due = if is_in_order && log.len() == input.clean_total { input.total } else { log.len() };
            let due = due.max(distinct(attempts.iter().map(|attempt| &attempt.content)).len());
            let expected = log.iter().take(due).map(|record| &record.content).collect();
            Some(Output { topic, expected, found: run.logs.get(topic)?, attempts })
        })
    }

    /// The outputs that lack records. One that had a fault comes first, since the others may only follow from it.
    fn short_outputs(&self) -> impl Iterator<Item = Output<'a>> {
        let mut outputs = Vec::from_iter(self.outputs().filter(|output| !output.missing().is_empty()));
        outputs.sort_by_cached_key(|output| {
            let name = stable_name(output.topic, false);
            self.schedule.0.iter().all(|(point, _)| point.series.subject != name)
        });
        outputs.into_iter()
    }

    /// Whether the application keeps its offsets in Kafka.
    fn commits_to_kafka(&self) -> bool {
        self.both().any(|run| !run.history.committers.is_empty() || !run.history.commits.is_empty())
    }

    fn both(&self) -> impl Iterator<Item = &'a Observed> {
        self.clean.into_iter().chain([self.run])
    }

    /// A group has finished the records below its committed offset. A consumer that never commits has at most finished
    /// what it has read.
    fn input(&self) -> Input {
        let committers: BTreeSet<_> = self.both().flat_map(|run| run.history.committers.keys()).collect();
        let read: BTreeSet<_> = self.both().flat_map(|run| run.history.delivered_topics()).collect();
        let is_written = |topic: &String| self.both().any(|run| run.history.attempts.contains_key(topic));
        let others = read.into_iter().filter(|topic| committers.is_empty() && !is_written(topic));
        let mut input = Input::default();
        for (group, topic) in
            committers.iter().map(|(group, topic)| (Some(group), topic)).chain(others.map(|t| (None, t)))
        {
            let offsets = group.and_then(|group| self.run.offsets.get(&(group.clone(), topic.clone())));
            let log = self.run.logs.get(topic).map_or(&[][..], Vec::as_slice);
            input.clean_total += self.clean.and_then(|clean| clean.logs.get(topic)).map_or(log.len(), Vec::len);
            for records in log.chunk_by(|a, b| a.partition == b.partition) {
                let partition = records.first().map_or(0, |record| record.partition);
                let reached = match group {
                    Some(_) => offsets.and_then(|offsets| offsets.get(&partition)),
                    None => self.run.history.read_to.get(&(topic.clone(), partition)),
                };
                let done = records.partition_point(|record| Some(&record.offset) < reached);
                (input.done, input.total) = (input.done + done, input.total + records.len());
                input.partitions += 1;
                if done < records.len() && input.backlog.is_none() {
                    let who = group.map_or("The application has read".to_owned(), |group| {
                        format!("Group '{}' has committed", group.escape_debug())
                    });
                    input.backlog =
                        Some(format!("{who} {done} of the {} records of {topic}-{partition}.", records.len()));
                }
            }
        }
        input
    }

    /// Whether offsets and deliveries are all that there is to go by. If the application writes results to Kafka and they
    /// are right, or if it uses a service, they show neither a loss nor a repeat.
    fn has_only_unseen_results(&self) -> bool {
        let is_input = |topic: &str| self.run.history.delivered_topics().any(|own| own == topic);
        let mut results = self.outputs().filter(|output| !is_input(output.topic)).peekable();
        let are_right = results.peek().is_some() && results.all(|one| counts(one.found) == one.expected_counts());
        !are_right && !self.uses_a_service()
    }

    /// Whether the application neither commits offsets nor asks for them. A short run may end before its first commit.
    fn keeps_own_offsets(&self) -> bool {
        !self.commits_to_kafka() && self.both().all(|run| run.history.readers.is_empty())
    }

    /// When the application was first killed, or ended with an error.
    fn crash(&self) -> Option<Instant> {
        self.run.history.crashes.first().copied()
    }

    /// The last commit that was sent before this moment, and took effect.
    fn commit_before(&self, moment: Instant) -> Option<&'a Commit> {
        let history = &self.run.history;
        history.commits.iter().rfind(|commit| commit.began <= moment && history.is_committed(commit.transaction))
    }

    /// Whether the last fault was at a point of this kind.
    fn is_at(&self, step: Step) -> bool {
        self.schedule.0.last().is_some_and(|(point, _)| point.series.step == step)
    }
}

impl<'a> Output<'a> {
    /// Whether the runs wrote the same keys and values. With timestamps or random ids, only numbers can be compared.
    fn is_comparable(&self) -> bool {
        let expected: BTreeSet<_> = self.expected.iter().copied().collect();
        self.attempts.iter().all(|attempt| expected.contains(&attempt.content))
    }

    fn expected_counts(&self) -> BTreeMap<&'a Content, usize> {
        let mut counts = BTreeMap::new();
        self.expected.iter().for_each(|content| *counts.entry(*content).or_default() += 1);
        counts
    }

    /// The positions in `expected` of the records that the topic lacks.
    fn missing(&self) -> Vec<usize> {
        if !self.is_comparable() {
            return (self.found.len()..self.expected.len()).collect();
        }
        let mut left = counts(self.found);
        let mut take = |content| left.get_mut(content).filter(|count| **count > 0).map(|count| *count -= 1);
        self.expected.iter().enumerate().filter(|(_, content)| take(**content).is_none()).map(|(at, _)| at).collect()
    }

    fn shortfall(&self, missing: usize) -> String {
        let (present, all) = (self.expected.len() - missing, counted(self.expected.len(), "expected record"));
        format!("Topic {} has {present} of {all}.", self.topic)
    }

    fn attempts_of(&self, content: &'a Content) -> impl DoubleEndedIterator<Item = &'a Attempt> + use<'a> {
        self.attempts.iter().filter(move |attempt| attempt.content == *content)
    }
}

/// Each content once, in the order of their first occurrences.
fn distinct<'a>(contents: impl Iterator<Item = &'a Content>) -> Vec<&'a Content> {
    let mut seen = BTreeSet::new();
    contents.filter(|content| seen.insert(*content)).collect()
}

/// The end of "its write …", for a request with this error code or without a response.
fn outcome(error: Option<i16>) -> String {
    error.map_or("got no response".to_owned(), |code| format!("failed with {}", error_name(code)))
}
