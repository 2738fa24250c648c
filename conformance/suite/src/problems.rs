//! Groups the failures of a run by what the checks have observed, and ranks the groups.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use bellwether_trace::IntoMap as _;

pub use crate::cause::Severity;
use crate::evaluation::Evaluation;
use crate::ids::name_of;
use crate::{Check, CheckStatus, Example};

/// The failures that show the same observation.
pub struct Problem<'a> {
    /// How much harm it does.
    pub severity: Severity,
    /// A word for it: an anomaly, an API or a check.
    pub label: &'a str,
    /// What the first of its checks has observed.
    pub summary: &'a str,
    /// Each check that shows it, with the examples that do.
    pub failed: Vec<(&'a Check, Vec<&'a Example>)>,
    /// The checks that could not run because of it.
    pub blocked: Vec<&'a Check>,
}

impl Evaluation {
    /// The problems behind the failures that were not expected, worst first.
    pub fn problems(&self) -> Vec<Problem<'_>> {
        let (mut causes, mut problems) = (Vec::new(), Vec::<Problem<'_>>::new());
        for (check, example) in self.failures().flat_map(|check| check.examples.iter().map(move |one| (check, one))) {
            let cause = &example.cause;
            let index = causes.iter().position(|(key, _)| *key == &cause.key).unwrap_or_else(|| {
                causes.push((&cause.key, cause.is_anomaly));
                let stops = |other: &&Check| {
                    other.blocked_by.as_ref().is_some_and(|by| by.id == check.id && by.key == cause.key)
                };
                let blocked = self.report.checks.iter().filter(stops).collect();
                let (severity, label, summary) = (cause.severity, &cause.label, &cause.summary);
                problems.push(Problem { severity, label, summary, failed: Vec::new(), blocked });
                problems.len() - 1
            });
            match problems[index].failed.last_mut() {
                Some((last, examples)) if last.id == check.id => examples.push(example),
                _ => problems[index].failed.push((check, vec![example])),
            }
        }
        // Within a severity, problems with the same label stay together, and those that affect more checks come first.
        let size = |problem: &Problem<'_>| problem.failed.len() + problem.blocked.len();
        let mut labels = BTreeMap::new();
        for (index, problem) in problems.iter().enumerate() {
            labels.entry((problem.severity, problem.label)).or_insert((0, index)).0 += size(problem);
        }
        let mut ranked: Vec<_> = problems.into_iter().zip(causes).collect();
        ranked.sort_by_key(|(problem, (_, is_anomaly))| {
            let (checks, first) = labels[&(problem.severity, problem.label)];
            (problem.severity, !is_anomaly, Reverse(checks), first, Reverse(size(problem)))
        });
        ranked.into_iter().map(|(problem, _)| problem).collect()
    }

    /// All checks: first those of each problem, worst first, and then the others in their usual order.
    pub fn worst_first(&self) -> Vec<&Check> {
        let problems = self.problems();
        let has = |problem: &Problem<'_>, id: &str| {
            problem.failed.iter().map(|(check, _)| check).chain(&problem.blocked).any(|check| check.id == id)
        };
        let mut checks: Vec<&Check> = self.report.checks.iter().collect();
        checks.sort_by_cached_key(|check| {
            let rank = problems.iter().position(|problem| has(problem, &check.id));
            (rank.unwrap_or(usize::MAX), rank.is_some() && check.outcome != CheckStatus::Failed)
        });
        checks
    }
}

/// The failure because of which another check could not run.
#[derive(Clone, Debug)]
pub(crate) struct Blocker {
    pub id: String,
    key: String,
}

impl Check {
    /// The id of the check whose failure has kept this one from running.
    pub fn blocked_by(&self) -> Option<&str> {
        self.blocked_by.as_ref().map(|blocker| blocker.id.as_str())
    }

    /// Whether the check has started, and was stopped by the same obstacle as another check.
    pub(crate) fn was_stopped(&self) -> bool {
        self.blocked_by.is_some() && !self.examples.is_empty()
    }

    /// Makes this a check that could not run, because another has failed with this example.
    pub(crate) fn block(&mut self, id: &str, example: &Example) {
        let (name, cause) = (name_of(id), &example.cause);
        self.why = Some(format!("it could not run, because {name} failed: {}", cause.summary));
        self.blocked_by = Some(Blocker { id: id.to_owned(), key: cause.key.clone() });
        (self.outcome, self.is_incomplete) = (CheckStatus::NotRun, true);
    }
}

/// Of the checks that the same obstacle has stopped, only the first one fails. The others have shown nothing about their
/// own guarantees.
pub(crate) fn fail_once(checks: &mut [Check]) {
    let mut first: BTreeMap<String, (String, Example)> = BTreeMap::new();
    let last_keys =
        checks.iter().filter_map(|check| Some((check.id.clone(), check.examples.last()?.cause.key.clone())));
    let last_keys = last_keys.into_map();
    for check in checks.iter_mut().filter(|check| check.outcome == CheckStatus::Failed) {
        let known = |example: &Example| first.get(&example.cause.key).filter(|_| example.cause.is_obstacle);
        match check.examples.iter().map(known).collect::<Option<Vec<_>>>().as_deref() {
            Some([(id, example), ..]) => check.block(id, example),
            _ => check.examples.iter().for_each(|example| {
                first.entry(example.cause.key.clone()).or_insert_with(|| (check.id.clone(), example.clone()));
            }),
        }
    }
    // A check that was never started may name one that no longer counts as failed.
    for check in checks.iter_mut().filter(|check| !check.was_stopped()) {
        if let Some((id, example)) = check.blocked_by().and_then(|id| first.get(last_keys.get(id)?)) {
            check.block(id, example);
        }
    }
}
