//! `check --survey`: explores thousands of small configurations that nobody has chosen.
//!
//! A survey first tries the *neighbours* of the scopes' bounds, which differ from such a bound in one key. It then tries
//! *mixes* of several keys, which a seed draws. Each search has a limit of states and not of time, so a seed gives the
//! same results on every machine. A violation is shrunk to a smaller bound and, in Kafka's model, traced to its cause.
//! A configuration whose search does not finish is simulated.
//!
//! | file | holds |
//! |---|---|
//! | `picks.rs` | the neighbours and the mixes |
//! | `cause.rs` | shrinks a violation, and finds the rules that prevent it |

mod cause;
mod picks;

use std::collections::BTreeMap;
use std::sync::{Mutex, PoisonError};
use std::time::{Duration, Instant};

use bellwether_trace::IntoMap as _;
use serde::Serialize;

use super::harms::severity_rank;
use super::search::Searcher;
use super::selection::selected;
use super::simulate::Failures;
use super::simulate::batch::Batch;
use super::subject::{Configuration, Limits, Searched, Subject};
use super::threads::{locked, on_threads};
pub use super::violation::{Cause, Violation};
use super::{Engine, Mutants, PropertyResult, Report, Request};
use crate::bound::{Scope, Value, line};
use crate::counterexample::Counterexample;
use crate::kafka::Protocol;
use crate::keys;
use crate::random::Random;
use cause::{Diagnosis, Diagnostician};
use picks::{Pick, picks};

/// The random paths through a configuration whose search does not finish.
pub const SIMULATED_PATHS: u64 = 500;

/// Which configurations a survey tries, and how far it searches each.
#[derive(Clone, Copy, Debug)]
pub struct Plan {
    /// Draws the mixes.
    pub seed: u64,
    /// The number of mixes of each model. With None, the survey continues until its time ends.
    pub mixes: Option<usize>,
    /// Whether to try the neighbours of the bounds in the request's scope.
    pub neighbours: bool,
    /// A search stops when it has more states than this.
    pub max_states: u64,
    /// With `(i, n)`, only every `n`th configuration is tried, beginning with the `i`th.
    pub shard: (u32, u32),
}

impl Default for Plan {
    fn default() -> Self {
        Plan { seed: 0, mixes: Some(1_000), neighbours: true, max_states: 100_000, shard: (1, 1) }
    }
}

/// How the searches of a survey ended. Each configuration that was tried counts once.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize)]
pub struct Counts {
    /// Searched to the end, without a violation.
    pub finished: u64,
    /// Violated an invariant.
    pub violated: u64,
    /// Reached a limit without a violation, and no random path found one. Nothing is claimed about these.
    pub unfinished: u64,
    /// Had no violation, but their settings guarantee no safety invariant. They count as neither finished nor tried.
    pub excused: u64,
    /// The states of the finished searches.
    pub states: u64,
}

impl Counts {
    /// The number of configurations that were tried.
    pub fn tried(&self) -> u64 {
        self.finished + self.violated + self.unfinished
    }

    fn add(&mut self, searched: Searched) {
        match searched {
            Searched::Finished { states } => (self.finished, self.states) = (self.finished + 1, self.states + states),
            Searched::Violated(_) => self.violated += 1,
            Searched::Unfinished => self.unfinished += 1,
            Searched::OutOfTime => {}
        }
    }
}

/// The counts of the configurations of a model that have one size and one number of faults.
#[derive(Clone, Copy, Debug, Serialize)]
pub struct Class {
    /// The model's name.
    pub model: &'static str,
    /// The key of the bound that gives the size, such as `brokers`. None if the model has only one size.
    pub key: Option<&'static str>,
    /// The value of that key.
    pub size: Option<u32>,
    /// The sum of the faults that the bound allows. A switch counts as one.
    pub faults: u32,
    /// How the searches of these configurations ended.
    #[serde(flatten)]
    pub counts: Counts,
}

/// A configuration whose search did not finish.
#[derive(Clone, Debug, Serialize)]
pub struct Unfinished {
    /// The model's name.
    pub model: &'static str,
    /// The bound of the search.
    pub bound: BTreeMap<&'static str, Value>,
}

/// The result of a survey. Its JSON form is the command's contract.
#[derive(Clone, Debug, Serialize)]
pub struct Survey {
    /// The counts of all models.
    #[serde(flatten)]
    pub counts: Counts,
    /// The counts of each model.
    pub models: BTreeMap<&'static str, Counts>,
    /// The counts by model, size and number of faults.
    pub classes: Vec<Class>,
    /// The configurations that did not finish. Each was simulated with [`SIMULATED_PATHS`] paths.
    pub simulated: Vec<Unfinished>,
    /// The seed of the mixes.
    pub seed: u64,
    /// The limit of each search.
    pub max_states: u64,
    /// How many of the configurations, including the excused ones, were neighbours of the scopes. The others were mixes.
    pub neighbours: u64,
    /// How many neighbours were not tried, because the time ended or the mutant was caught.
    pub neighbours_left: u64,
    /// The violations, with those first that no known cause explains.
    pub violations: Vec<Violation>,
}

/// What the threads of a survey have found so far.
#[derive(Default)]
struct Findings {
    counts: Counts,
    models: BTreeMap<&'static str, Counts>,
    /// By the index of the model, the size, and the number of faults.
    classes: BTreeMap<(usize, Option<u32>, u32), Counts>,
    neighbours: u64,
    /// The finished configurations, by the index of their model.
    finished: BTreeMap<usize, Vec<Configuration>>,
    unfinished: Vec<(usize, Configuration)>,
    violations: Vec<(usize, Diagnosis)>,
    failed_paths: Failures,
}

impl Findings {
    fn count(&mut self, nth: usize, subject: &Subject, configuration: Configuration, searched: Searched) {
        let of_model = self.models.entry(subject.name).or_default();
        if matches!(searched, Searched::Finished { .. } | Searched::Unfinished) && subject.is_excused(&configuration) {
            of_model.excused += 1;
            self.counts.excused += 1;
            return;
        }
        let class = self.classes.entry((nth, subject.size(&configuration), subject.faults(&configuration)));
        [&mut self.counts, of_model, class.or_default()].into_iter().for_each(|counts| counts.add(searched));
        match searched {
            Searched::Finished { .. } => self.finished.entry(nth).or_default().push(configuration),
            Searched::Unfinished => self.unfinished.push((nth, configuration)),
            Searched::Violated(_) | Searched::OutOfTime => {}
        }
    }
}

/// The bounds that a survey of one model would try, as `--bound` takes them.
pub fn bounds(model: &str, protocol: Protocol, plan: &Plan) -> Vec<String> {
    let subjects = [Subject::of(model, protocol)];
    let (_, picks) = picks(&subjects, Scope::Deep, plan);
    picks.map(|pick| line(&subjects[0].values(&pick.configuration))).collect()
}

/// Runs a survey of the request's models. `request.max_time` limits the whole survey. With a mutant, the survey ends at
/// the first violation. The report has a counterexample for each violation, and the figures if a search found it.
pub fn survey(request: &Request, plan: &Plan, progress: &(dyn Fn(&Counts) + Sync)) -> Result<(Report, Survey), String> {
    let protocol = request.protocol;
    let (mutant, rules) = match request.mutants {
        Mutants::None => (None, request.rules()),
        Mutants::One(rule) => (Some(rule), request.rules().without(rule)),
        Mutants::All => return Err("a survey switches off one rule at a time: name that rule".to_owned()),
    };
    let subjects: Vec<Subject> = selected(request)?.into_iter().map(|name| Subject::of(name, protocol)).collect();
    let limits = Limits {
        states: plan.max_states,
        memory: request.max_memory,
        end: Instant::now().checked_add(request.max_time),
    };
    let (neighbours, queue) = picks(&subjects, request.scope, plan);
    let (queue, findings) = (Mutex::new(queue), Mutex::new(Findings::default()));
    let diagnostician = Diagnostician::new(protocol, rules, limits);
    let next = || {
        let is_caught = mutant.is_some() && locked(&findings).counts.violated > 0;
        if is_caught || limits.is_out_of_time() { None } else { locked(&queue).next() }
    };
    on_threads(request.threads, &|| {
        while let Some(Pick { subject: nth, configuration, is_neighbour }) = next() {
            let subject = &subjects[nth];
            let mut searched = subject.search(&configuration, rules, None, limits);
            match searched {
                Searched::OutOfTime => continue,
                Searched::Finished { .. } => {}
                Searched::Violated(invariant) => {
                    let diagnosis = diagnostician.diagnose(subject, &configuration, invariant);
                    locked(&findings).violations.push((nth, diagnosis));
                }
                Searched::Unfinished => {
                    let random = Random::new(plan.seed, &line(&subject.values(&configuration)));
                    let batch =
                        Batch { bound: &configuration, rules, paths: SIMULATED_PATHS, random, is_wanted: &|_| true };
                    // As after a search, the configuration counts for the violation that clients notice most.
                    let failures = subject.walk(&batch).failures.into_iter();
                    if let Some((sort, path)) = failures.min_by_key(|((invariant, _), _)| severity_rank(*invariant)) {
                        searched = Searched::Violated(sort.0);
                        locked(&findings).failed_paths.add(nth, [(sort, path)].into());
                    }
                }
            }
            let findings = &mut *locked(&findings);
            findings.count(nth, subject, configuration, searched);
            findings.neighbours += u64::from(is_neighbour);
            progress(&findings.counts);
        }
    });

    let mut findings = findings.into_inner().unwrap_or_else(PoisonError::into_inner);
    let (mut reports, mut found) = (Vec::new(), Vec::<(Violation, Vec<Counterexample>)>::new());
    for (nth, diagnosis, configurations) in merged(findings.violations) {
        let (subject, Diagnosis { invariant, configuration, rules, cause }) = (&subjects[nth], diagnosis);
        // The shrunk bound is known to show the violation, so this search needs no limit.
        let request = &Request {
            breaks: Some(invariant),
            finds_harms: false,
            engine: Engine::Own { reduction: true },
            max_time: Duration::MAX,
            ..request.clone()
        };
        let mut searcher = Searcher { rules, stops_at_violation: true, ..Searcher::new(request, None) };
        let mut report = subject.report(&configuration, &mut searcher);
        // A survey looks for no harms, so it reports each invariant that holds as guaranteed.
        for property in report.properties.iter_mut().filter(|property| property.result == PropertyResult::Holds) {
            property.guaranteed = Some(true);
        }
        reports.push(report);
        let bound = subject.values(&configuration);
        let violation = Violation { model: subject.name, invariant, bound, configurations, cause, simulated: false };
        found.push((violation, searcher.counterexamples));
    }
    for (violation, counterexample) in findings.failed_paths.explained(&subjects) {
        let is_known = matches!(violation.cause, Some(Cause::Known(_)));
        let is_same = |other: &Violation| (other.invariant, &other.cause) == (violation.invariant, &violation.cause);
        match found.iter_mut().find(|(other, _)| is_known && is_same(other)) {
            Some((searched, _)) => searched.configurations += violation.configurations,
            None => found.push((violation, vec![counterexample])),
        }
    }
    found.sort_by_key(|(violation, _)| violation.cause.clone());
    let (violations, counterexamples): (Vec<_>, Vec<_>) = found.into_iter().unzip();
    let mut counterexamples = counterexamples.concat();
    counterexamples.iter_mut().for_each(|example| example.mutant = mutant.map(bellwether_trace::Rule::id));
    let unexplored = subjects.iter().enumerate().map(|(nth, subject)| {
        let finished = findings.finished.get(&nth).into_iter().flatten();
        let bounds: Vec<_> = finished.map(|configuration| subject.values(configuration)).collect();
        (subject.name, keys::unexplored(subject.name, &Vec::from_iter(&bounds)))
    });
    let of_model = |subject: &Subject| (subject.name, findings.models.get(subject.name).copied().unwrap_or_default());
    let class = |(&(nth, size, faults), &counts): (&(usize, Option<u32>, u32), &Counts)| {
        let key = subjects[nth].size_key().map(|(key, _)| subjects[nth].keys[key].key);
        Class { model: subjects[nth].name, key, size, faults, counts }
    };
    findings.unfinished.sort();
    let unfinished = |(nth, bound): &(usize, Configuration)| Unfinished {
        model: subjects[*nth].name,
        bound: subjects[*nth].values(bound),
    };
    let survey = Survey {
        counts: findings.counts,
        models: subjects.iter().map(of_model).into_map(),
        classes: findings.classes.iter().map(class).collect(),
        simulated: findings.unfinished.iter().map(unfinished).collect(),
        seed: plan.seed,
        max_states: plan.max_states,
        neighbours: findings.neighbours,
        neighbours_left: neighbours - findings.neighbours,
        violations,
    };
    let ok =
        if mutant.is_some() { survey.counts.violated > 0 } else { survey.counts.violated == 0 && survey.is_complete() };
    let unexplored = unexplored.into_map();
    Ok((Report { ok, models: reports, counterexamples, unexplored, ..Report::of(request) }, survey))
}

impl Survey {
    /// Whether the survey has tried all neighbours, and has a result for some configuration.
    pub fn is_complete(&self) -> bool {
        self.neighbours_left == 0 && self.counts.finished + self.counts.violated > 0
    }
}

/// Merges the violations of one invariant that have the same known cause, or else the same shrunk bound. Each comes
/// with its smallest bound and its count, in an order that does not depend on the timing of the threads.
fn merged(mut all: Vec<(usize, Diagnosis)>) -> Vec<(usize, Diagnosis, u64)> {
    all.sort_by_cached_key(|(subject, found)| {
        (found.cause.clone(), *subject, found.invariant, found.configuration.size(), found.configuration.clone())
    });
    let mut merged: Vec<(usize, Diagnosis, u64)> = Vec::new();
    for (subject, found) in all {
        let is_same = |(of, first): (&usize, &Diagnosis)| {
            let is_known = matches!(found.cause, Some(Cause::Known(_)));
            (*of, first.invariant, &first.cause) == (subject, found.invariant, &found.cause)
                && (is_known || first.configuration == found.configuration)
        };
        match merged.last_mut() {
            Some((of, first, count)) if is_same((of, first)) => *count += 1,
            _ => merged.push((subject, found, 1)),
        }
    }
    merged
}
