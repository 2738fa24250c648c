//! Runs `bellwether check` and builds its report: for the bounds of a scope, for a custom bound, or for mutants.
//!
//! This is the simplest way to use any of the models, because models and keys are given by name:
//!
//! ```
//! use std::time::Duration;
//!
//! use bellwether_model::bound::Scope;
//! use bellwether_model::check::{Mutants, Request, run};
//! use bellwether_trace::Rule;
//!
//! let mut request = Request {
//!     models: vec!["groups".into()],
//!     scope: Scope::Quick,
//!     bound: vec![("joins".into(), "2".into()), ("crashes".into(), "1".into())],
//!     mutants: Mutants::None,
//!     breaks: None,
//!     threads: 1,
//!     max_memory: 1 << 30,
//!     max_time: Duration::from_secs(60),
//!     symmetry: true,
//! };
//! assert!(run(&request, None)?.ok);
//!
//! // Give a partition to its new owner before the old owner has revoked it.
//! request.mutants = Mutants::One(Rule::AssignmentRevokeFirst);
//! let report = run(&request, None)?;
//! assert_eq!(report.models[0].mutants[0].caught_by, Some("assignment.one-owner"));
//! # Ok::<(), String>(())
//! ```

mod harms;
mod larger;
#[doc(hidden)]
pub mod liveness;
#[doc(hidden)]
pub mod probe;
#[doc(hidden)]
pub mod simulate;
mod subject;
#[doc(hidden)]
pub mod survey;
mod threads;
mod violation;

use std::collections::BTreeMap;
use std::time::{Duration, Instant};

use bellwether_trace::{IntoMap as _, Invariant, Kind, Rule};
use serde::Serialize;

use crate::bound::{Scope, Value};
use crate::checked::{Checked, for_model};
use crate::compaction::{self, Compaction};
use crate::counterexample::Counterexample;
use crate::engine::{Cut, Level, Options, Outcome, Progress, Trail, explore, explore_with_stateright};
use crate::exactly_once::{self, ExactlyOnce};
use crate::groups::{self, ExtendedGroups};
use crate::kafka::Protocol;
use crate::keys;
use crate::quorum::{self, Quorum};
use crate::replication::{self, Replication};
use crate::rules::{ExpectedResult, Rules};
use crate::shares::{self, Shares};
use crate::transactions::{self, ExtendedTransactions};

#[doc(hidden)]
pub use harms::{GUARANTEES, when_not_guaranteed};
pub(crate) use harms::{Harms, Watch, watched};

/// All models.
pub const MODELS: &[&str] = &[
    replication::NAME,
    groups::NAME,
    transactions::NAME,
    quorum::NAME,
    shares::NAME,
    compaction::NAME,
    exactly_once::NAME,
];

/// Whether a model's steps may read a rule: one of its own, or one of a model that it builds on.
#[doc(hidden)]
pub fn has_rule(model: &str, rule: Rule) -> bool {
    rule.model() == model || model == exactly_once::NAME && [groups::NAME, transactions::NAME].contains(&rule.model())
}

/// How a mutant is tested, and what is expected.
#[derive(Clone, PartialEq, Debug)]
pub struct Planned {
    /// The missing rule.
    pub rule: Rule,
    /// The model.
    pub model: &'static str,
    /// The bound in which it is tested.
    pub bound: BTreeMap<&'static str, Value>,
    /// The model's minimal bound, `NOTHING`.
    pub least: BTreeMap<&'static str, Value>,
    /// The expected result.
    pub fate: ExpectedResult,
}

/// How the mutant without this rule is tested. None if no model covers the rule.
pub fn planned(rule: Rule) -> Option<Planned> {
    fn of<M: Checked>(rule: Rule) -> Option<Planned> {
        let (bound, expected) = M::mutant_of(rule)?;
        Some(Planned { rule, model: M::NAME, bound: M::values(&bound), least: M::values(&M::least()), fate: expected })
    }
    of::<Replication>(rule)
        .or_else(|| of::<ExtendedGroups>(rule))
        .or_else(|| of::<ExtendedTransactions>(rule))
        .or_else(|| of::<Quorum>(rule))
        .or_else(|| of::<Shares>(rule))
        .or_else(|| of::<Compaction>(rule))
        .or_else(|| of::<ExactlyOnce>(rule))
}

/// Which rules to disable.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Mutants {
    /// None: the full protocol.
    None,
    /// A single rule.
    One(Rule),
    /// Each rule in turn.
    All,
}

/// A request to check models.
#[derive(Clone, Debug)]
pub struct Request {
    /// The models; all if empty.
    pub models: Vec<String>,
    /// The scope, unless a custom bound is given.
    pub scope: Scope,
    /// The keys and values of a custom bound. All other keys keep their values from the model's `BASE`.
    pub bound: Vec<(String, String)>,
    /// The full protocol, or mutants.
    pub mutants: Mutants,
    /// Search for this invariant, and continue past the violations of others.
    pub breaks: Option<Invariant>,
    /// Number of threads.
    pub threads: usize,
    /// Stop an exploration when its tables exceed this many bytes.
    pub max_memory: u64,
    /// Stop an exploration after this time.
    pub max_time: Duration,
    /// Treat symmetric states as one.
    pub symmetry: bool,
}

/// The report. Its JSON form is the command's contract.
#[derive(Clone, Debug, Serialize)]
pub struct Report {
    /// `check`.
    pub command: &'static str,
    /// Whether all invariants hold, all witnesses are found, all mutants are caught or explained, and nothing was cut
    /// short.
    pub ok: bool,
    /// One report per bound.
    pub models: Vec<ModelReport>,
}

/// The report on one bound of the full protocol, or on all tested mutants of one model. For mutants, the statistics are
/// in [`MutantReport`].
#[derive(Clone, Debug, Serialize)]
#[allow(missing_docs, reason = "the names are the output contract; `engine::Outcome` explains them")]
pub struct ModelReport {
    pub model: &'static str,
    pub bound: BTreeMap<&'static str, Value>,
    pub complete: bool,
    /// The limit that stopped the exploration: `states`, `memory`, `time`.
    pub cut: Option<&'static str>,
    pub distinct: Option<u64>,
    pub generated: Option<u64>,
    pub depth: Option<u32>,
    pub seconds: f64,
    pub peak_bytes: Option<u64>,
    pub symmetry: bool,
    pub collision_probability: Option<f64>,
    pub actions: BTreeMap<&'static str, u64>,
    pub levels: Vec<LevelReport>,
    pub properties: Vec<PropertyReport>,
    /// Steps to a state in which no step is possible although work remains.
    pub deadlock: Option<Vec<String>>,
    pub mutants: Vec<MutantReport>,
}

/// Statistics of one level of the search.
#[derive(Clone, Copy, Debug, Serialize)]
#[allow(missing_docs, reason = "the names are the output contract")]
pub struct LevelReport {
    pub states: u64,
    pub generated: u64,
}

/// The result for a property.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum PropertyResult {
    /// True in every state of the bound.
    Holds,
    /// False in some state: there is a counterexample.
    Violated,
    /// Reached in some state.
    Witnessed,
    /// Undecided: the exploration was cut short, or the situation does not occur in this bound.
    Unknown,
}

/// A property and its result.
#[derive(Clone, Debug, Serialize)]
#[allow(missing_docs, reason = "the names are the output contract")]
pub struct PropertyReport {
    pub id: &'static str,
    pub kind: &'static str,
    pub result: PropertyResult,
    /// The length of the counterexample or witness; otherwise the depth of the search.
    pub depth: u32,
    pub steps: Option<Vec<String>>,
}

/// A mutant and its result.
#[derive(Clone, Debug, Serialize)]
#[allow(missing_docs, reason = "the names are the output contract")]
pub struct MutantReport {
    pub rule: &'static str,
    pub bound: BTreeMap<&'static str, Value>,
    pub caught_by: Option<&'static str>,
    pub explained: Option<String>,
    /// The length of the counterexample; otherwise the depth of the search.
    pub depth: u32,
    pub seconds: f64,
    pub distinct: u64,
    /// Whether every state of the bound was explored, or the mutant was caught.
    pub complete: bool,
    pub steps: Option<Vec<String>>,
}

impl Report {
    /// Whether something is broken, rather than undecided.
    pub fn violated(&self) -> bool {
        let broken = |m: &ModelReport| {
            m.deadlock.is_some()
                || m.properties.iter().any(|p| p.result == PropertyResult::Violated)
                || m.mutants.iter().any(|m| m.complete && m.caught_by.is_none() && m.explained.is_none())
        };
        self.models.iter().any(broken)
    }

    /// Whether all explorations are complete.
    pub fn complete(&self) -> bool {
        self.models.iter().all(|m| m.complete && m.mutants.iter().all(|m| m.complete))
    }
}

/// A report together with its counterexamples and a list of what was not explored. Its JSON form is the command's
/// contract.
#[doc(hidden)]
#[derive(Clone, Debug, Serialize)]
#[non_exhaustive]
pub struct Examination {
    /// The report.
    #[serde(flatten)]
    pub report: Report,
    /// The protocol that was explored.
    #[serde(rename = "as")]
    pub protocol: Protocol,
    /// A shortest path to each violation, and to each loss or duplicate that a bound's configuration allows.
    pub counterexamples: Vec<Counterexample>,
    /// For each model, the kinds of faults that none of its explored bounds allows.
    pub unexplored: BTreeMap<&'static str, Vec<&'static str>>,
}

/// What searches the bounds.
#[doc(hidden)]
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Engine {
    /// Ours, with a choice of [`Options::reduction`].
    Own { reduction: bool },
    /// Stateright's breadth-first checker. It gives up on a bound with more states than this.
    Stateright { max_states: u64 },
}

/// A request that is being carried out.
struct Run<'a> {
    request: &'a Request,
    protocol: Protocol,
    rules: Rules,
    /// Whether a search stops at its first violation.
    stops: bool,
    /// Whether to also look for counterexamples to invariants that the configuration does not guarantee.
    harms: bool,
    engine: Engine,
    progress: Option<Progress<'a>>,
    counterexamples: Vec<Counterexample>,
}

impl<'a> Run<'a> {
    fn new(request: &'a Request, protocol: Protocol, progress: Option<Progress<'a>>) -> Self {
        // Like a mutant, Kafka's protocol is expected to break an invariant. The states after a violation add little
        // information, so its searches stop there.
        let (rules, stops) = (protocol.rules(), protocol != Protocol::Design);
        let engine = Engine::Own { reduction: true };
        Run { request, protocol, rules, stops, harms: false, engine, progress, counterexamples: Vec::new() }
    }

    fn uses_reduction(&self) -> bool {
        self.engine == Engine::Own { reduction: true } && self.request.symmetry
    }

    /// Only our engine checks convergence.
    fn checks_convergence(&self) -> bool {
        matches!(self.engine, Engine::Own { .. })
    }

    fn options(&self) -> Options {
        Options {
            reduction: self.uses_reduction(),
            threads: self.request.threads.max(1),
            symmetry: self.request.symmetry,
            convergence: self.checks_convergence(),
            max_memory: self.request.max_memory,
            max_time: self.request.max_time,
            ..Options::default()
        }
    }

    /// Searches a model for its own properties, and then for the harms.
    fn explore<M: Checked>(&self, model: &M, harms: &[Invariant], options: &Options) -> Outcome {
        let model = watched(model.clone(), harms.to_vec());
        match self.engine {
            Engine::Own { .. } => explore(&model, options, self.progress),
            Engine::Stateright { max_states } => {
                explore_with_stateright(model, &Options { max_states, ..*options }, self.progress)
            }
        }
    }
}

/// Runs a request. An error means that the request is invalid.
pub fn run(request: &Request, progress: Option<Progress<'_>>) -> Result<Report, String> {
    run_all(&mut Run::new(request, Protocol::Design, progress))
}

/// Like [`run`], for any protocol, and with explanations.
#[doc(hidden)]
pub fn examine(request: &Request, protocol: Protocol, progress: Option<Progress<'_>>) -> Result<Examination, String> {
    examine_with(request, protocol, Engine::Own { reduction: true }, progress)
}

/// Like [`examine`], with a choice of the engine.
#[doc(hidden)]
pub fn examine_with(
    request: &Request,
    protocol: Protocol,
    engine: Engine,
    progress: Option<Progress<'_>>,
) -> Result<Examination, String> {
    let request = &Request { bound: keys::translated(&request.bound)?, ..request.clone() };
    let mut run = Run { harms: true, engine, ..Run::new(request, protocol, progress) };
    if let Some(recovery) = request.breaks.filter(|id| id.kind() == Kind::Convergence && !run.checks_convergence()) {
        return Err(format!("Stateright's checker cannot check {recovery}: leave out --engine"));
    }
    let report = run_all(&mut run)?;
    let mut bounds = BTreeMap::<_, Vec<_>>::new();
    for explored in report.models.iter().filter(|model| model.distinct.is_some()) {
        bounds.entry(explored.model).or_default().push(&explored.bound);
    }
    let unexplored = bounds.into_iter().map(|(model, bounds)| (model, keys::unexplored(model, &bounds))).into_map();
    Ok(Examination { report, protocol, counterexamples: run.counterexamples, unexplored })
}

fn run_all(run: &mut Run<'_>) -> Result<Report, String> {
    let request = run.request;
    let mut reports = Vec::new();
    for model in asked_models(request)? {
        reports.extend(for_model!(model, run.protocol, run_model(run))?);
    }
    Ok(conclude(reports, request.bound.is_empty() && request.mutants == Mutants::None))
}

/// The models that a request is about. An error says that its models, its mutant and its invariant do not match.
fn asked_models(request: &Request) -> Result<Vec<&'static str>, String> {
    let mut asked = if has_borrowed_mutant(request) { vec![exactly_once::NAME] } else { selected(request)? };
    if let Some(invariant) = request.breaks {
        let model = match request.mutants {
            Mutants::None => invariant.model(),
            _ if invariant.kind() == Kind::Sometimes => {
                return Err(format!("{invariant} can happen with every rule on: leave out the mutant"));
            }
            Mutants::One(_) => asked[0],
            Mutants::All => return Err(format!("a search for {invariant} takes one mutant, or none")),
        };
        if invariant.model() != model {
            return Err(format!("{invariant} is not an invariant of the model {model}"));
        }
        if let Some(other) = request.models.iter().find(|other| *other != model && request.mutants == Mutants::None) {
            return Err(format!("{invariant} is not an invariant of the model {other}"));
        }
        asked = vec![model];
    }
    Ok(asked)
}

/// Whether the request switches off a rule of groups or transactions in the model of exactly once. That model has no
/// bounds for such mutants, so the request must have one.
fn has_borrowed_mutant(request: &Request) -> bool {
    let is_borrowed = matches!(request.mutants, Mutants::One(rule) if has_rule(exactly_once::NAME, rule));
    is_borrowed && request.models == [exactly_once::NAME] && !request.bound.is_empty()
}

/// The models of a request, or the model of its mutant. An error says that they do not exist or do not match.
fn selected(request: &Request) -> Result<Vec<&'static str>, String> {
    if let Some(unknown) = request.models.iter().find(|m| !MODELS.contains(&m.as_str())) {
        return Err(format!("unknown model '{unknown}'; available are {}", MODELS.join(", ")));
    }
    let asked = asked(request);
    let Mutants::One(rule) = request.mutants else { return Ok(asked) };
    if planned(rule).is_none() {
        return Err(format!("{rule} is checked by tests of the broker: no model covers it"));
    }
    if !request.models.is_empty() && !asked.contains(&rule.model()) {
        return Err(format!("{rule} belongs to the model {}", rule.model()));
    }
    Ok(vec![rule.model()])
}

/// The models to check: the ones that the request names, or else the first model that has all keys of the request's
/// bound, or else all models.
fn asked(request: &Request) -> Vec<&'static str> {
    if !request.models.is_empty() {
        return MODELS.iter().copied().filter(|m| request.models.iter().any(|asked| asked == m)).collect();
    }
    if request.bound.is_empty() {
        return MODELS.to_vec();
    }
    let has_keys = |model: &&str| {
        let keys = keys::keys(model);
        request.bound.iter().all(|(key, _)| keys.iter().any(|known| known.key == key))
    };
    vec![MODELS.iter().copied().find(has_keys).unwrap_or(replication::NAME)]
}

fn run_model<M: Checked>(run: &mut Run<'_>) -> Result<Vec<ModelReport>, String> {
    let request = run.request;
    let own = M::custom(&request.bound)?;
    let rules: Vec<Rule> = match request.mutants {
        Mutants::None => {
            let mut explored = own.map_or_else(|| M::bounds(request.scope), |bound| vec![bound]);
            if own.is_none() && run.uses_reduction() && run.rules == Rules::ALL {
                explored.extend(larger::bounds::<M>(request.scope)?);
            }
            return Ok(explored.iter().map(|b| check_bound::<M>(*b, run)).collect());
        }
        Mutants::One(rule) => vec![rule],
        Mutants::All => Rule::ALL.iter().copied().filter(|r| r.model() == M::NAME).collect(),
    };
    let start = Instant::now();
    let borrowed = own.filter(|_| has_borrowed_mutant(request)).map(|bound| (bound, ExpectedResult::Caught(None)));
    let with_plan = |rule| M::mutant_of(rule).or(borrowed).map(|(bound, expected)| (rule, bound, expected));
    let judged = rules.into_iter().filter_map(with_plan);
    let reports: Vec<MutantReport> =
        judged.map(|(rule, bound, expected)| check_mutant::<M>(rule, bound, expected, own, run)).collect();
    Ok(vec![ModelReport {
        model: M::NAME,
        bound: own.map(|b| M::values(&b)).unwrap_or_default(),
        complete: reports.iter().all(|m| m.complete),
        cut: None,
        distinct: None,
        generated: None,
        depth: None,
        seconds: start.elapsed().as_secs_f64(),
        peak_bytes: None,
        symmetry: request.symmetry,
        collision_probability: None,
        actions: BTreeMap::new(),
        levels: Vec::new(),
        properties: Vec::new(),
        deadlock: None,
        mutants: reports,
    }])
}

fn conclude(models: Vec<ModelReport>, scope: bool) -> Report {
    let mut report = Report { command: "check", ok: true, models };
    // Each `sometimes` property needs a witness in some bound of the scope. Otherwise the invariants might hold only
    // because nothing interesting happens.
    let missing = |id: &str| {
        let all = || report.models.iter().flat_map(|m| &m.properties).filter(|p| p.id == id);
        all().next().is_some() && all().all(|p| p.result != PropertyResult::Witnessed)
    };
    let sometimes = Invariant::ALL.iter().filter(|i| i.kind() == Kind::Sometimes);
    let vacuous = scope && sometimes.into_iter().any(|i| missing(i.id()));
    report.ok = !report.violated() && report.complete() && !vacuous;
    report
}

/// A bit mask of the `always` properties at which a search stops: only `wanted` if it is given, and otherwise all of
/// them.
fn stop_at<M: Checked>(properties: &[Invariant], wanted: Option<Invariant>) -> u64 {
    // Convergence is not a property of single states. The engine stops for it if any bit is set, even one that belongs
    // to no property.
    if wanted == Some(M::CONVERGENCE) {
        return 1 << (u64::BITS - 1);
    }
    let stops =
        |property: &Invariant| property.kind() == Kind::Always && wanted.is_none_or(|wanted| wanted == *property);
    (0..).zip(properties).filter(|(_, property)| stops(property)).map(|(nth, _)| 1 << nth).sum()
}

fn check_bound<M: Checked>(bound: M::Bound, run: &mut Run<'_>) -> ModelReport {
    let (request, own) = (run.request, M::properties_of(&bound));
    let model = M::with(bound, run.rules);
    let always = own.iter().copied().filter(|invariant| invariant.kind() == Kind::Always);
    let harms: Vec<Invariant> = match request.breaks {
        _ if !run.harms => Vec::new(),
        Some(possibility) if possibility.kind() == Kind::Sometimes => always.chain([possibility]).collect(),
        _ => always.chain(model.harmful()).collect(),
    };
    let ignored_bits = model.reduction().filter(|_| run.uses_reduction()).map_or(0, |r| r.most_spent());
    let mut options = run.options();
    if run.stops {
        options.stop_at = stop_at::<M>(&own, request.breaks);
        options.convergence &= request.breaks.is_none_or(|wanted| wanted == M::CONVERGENCE);
    }
    let outcome = run.explore(&model, &harms, &options);

    let (of_own, of_harms) = outcome.discoveries.split_at(own.len());
    let violated = own.iter().zip(of_own).filter(|(invariant, _)| invariant.kind() == Kind::Always);
    let violated = violated.filter(|(invariant, _)| request.breaks.is_none_or(|wanted| wanted == **invariant));
    let violated = violated.map(|(invariant, trail)| (Some(*invariant), trail, true));
    let stuck = [(Some(M::CONVERGENCE), &outcome.unhealed, true), (None, &outcome.deadlock, true)];
    let harmed = harms.iter().zip(of_harms).map(|(harm, trail)| (Some(*harm), trail, false));
    for (invariant, trail, promised) in violated.chain(stuck).chain(harmed) {
        let exchange = |trail| Counterexample::of((M::NAME, &model), M::values(&bound), invariant, trail);
        run.counterexamples.extend(trail.as_ref().map(|trail| Counterexample { promised, ..exchange(trail) }));
    }

    let mut properties = verdicts::<M>(&bound, &outcome);
    // Convergence that was not checked must not be listed as holding.
    properties.retain(|property| options.convergence || property.id != M::CONVERGENCE.id());

    let counts = model.action_names().iter().copied().zip(outcome.actions.iter().copied());
    ModelReport {
        model: M::NAME,
        bound: M::values(&bound),
        complete: outcome.complete(),
        cut: outcome.cut.map(cut_name),
        distinct: Some(outcome.distinct),
        generated: Some(outcome.generated),
        depth: Some(outcome.depth),
        seconds: outcome.elapsed.as_secs_f64(),
        peak_bytes: Some(outcome.peak_bytes).filter(|_| matches!(run.engine, Engine::Own { .. })),
        symmetry: request.symmetry,
        collision_probability: Some((outcome.collision_probability() * f64::from(ignored_bits).exp2()).min(1.0)),
        actions: counts.into_map(),
        levels: outcome.levels.iter().map(|Level { states, generated }| (*states, *generated).into()).collect(),
        properties,
        deadlock: outcome.deadlock.map(|t| t.steps),
        mutants: Vec::new(),
    }
}

impl From<(u64, u64)> for LevelReport {
    fn from((states, generated): (u64, u64)) -> Self {
        LevelReport { states, generated }
    }
}

fn cut_name(cut: Cut) -> &'static str {
    match cut {
        Cut::States => "states",
        Cut::Memory => "memory",
        Cut::Time => "time",
        Cut::Found => "found",
    }
}

fn verdict(invariant: Invariant, trail: Option<&Trail>, outcome: &Outcome) -> PropertyReport {
    let (kind, found, not_found) = match invariant.kind() {
        Kind::Always => ("always", PropertyResult::Violated, PropertyResult::Holds),
        Kind::Sometimes => ("sometimes", PropertyResult::Witnessed, PropertyResult::Unknown),
        Kind::Convergence => ("convergence", PropertyResult::Violated, PropertyResult::Holds),
    };
    PropertyReport {
        id: invariant.id(),
        kind,
        result: match trail {
            Some(_) => found,
            None if outcome.complete() => not_found,
            None => PropertyResult::Unknown,
        },
        depth: trail.map_or(outcome.depth, |t| t.depth),
        steps: trail.map(|t| t.steps.clone()),
    }
}

fn verdicts<M: Checked>(bound: &M::Bound, outcome: &Outcome) -> Vec<PropertyReport> {
    let states = M::properties_of(bound);
    let mut all: Vec<PropertyReport> =
        states.iter().zip(&outcome.discoveries).map(|(i, trail)| verdict(*i, trail.as_ref(), outcome)).collect();
    all.push(verdict(M::CONVERGENCE, outcome.unhealed.as_ref(), outcome));
    all
}

fn check_mutant<M: Checked>(
    rule: Rule,
    bound: M::Bound,
    expected: ExpectedResult,
    own: Option<M::Bound>,
    run: &mut Run<'_>,
) -> MutantReport {
    let (request, bound) = (run.request, own.unwrap_or(bound));
    let model = M::with(bound, run.rules.without(rule));
    let properties = M::properties_of(&bound);
    let wanted = match expected {
        _ if request.breaks.is_some() => request.breaks,
        ExpectedResult::Caught(Some(one)) if own.is_none() => Some(one),
        _ => None,
    };
    let mut options = run.options();
    options.convergence &= wanted.is_none_or(|w| w == M::CONVERGENCE);
    options.stop_at = stop_at::<M>(&properties, wanted);
    let outcome = run.explore(&model, &[], &options);
    // Without the check of convergence, the search says nothing about a rule that only recovery needs.
    let is_complete = outcome.complete() && (run.checks_convergence() || wanted != Some(M::CONVERGENCE));
    let found = properties.iter().zip(&outcome.discoveries).filter_map(|(i, t)| Some((*i, t.as_ref()?)));
    let mut broken: Vec<(Invariant, &Trail)> = found.filter(|(i, _)| i.kind() == Kind::Always).collect();
    broken.extend(outcome.unhealed.as_ref().map(|t| (M::CONVERGENCE, t)));
    let first = broken.iter().filter(|_| request.breaks.is_none()).min_by_key(|(_, t)| t.depth);
    let caught = broken.iter().find(|(i, _)| wanted == Some(*i)).or(first);
    if let Some((invariant, trail)) = caught {
        let exchange = Counterexample::of((M::NAME, &model), M::values(&bound), Some(*invariant), trail);
        run.counterexamples.push(Counterexample { mutant: Some(rule.id()), ..exchange });
    }
    let explained = match (caught, expected) {
        (None, ExpectedResult::Explained(why)) if outcome.complete() && own.is_none() => Some(why.to_owned()),
        (None, _) if outcome.complete() && own.is_some() => Some(match request.breaks {
            Some(invariant) => format!("{invariant} is not violated within this bound."),
            None => "Nothing breaks within this bound.".to_owned(),
        }),
        _ => None,
    };
    MutantReport {
        rule: rule.id(),
        bound: M::values(&bound),
        caught_by: caught.map(|(i, _)| i.id()),
        explained,
        depth: caught.map_or(outcome.depth, |(_, t)| t.depth),
        seconds: outcome.elapsed.as_secs_f64(),
        distinct: outcome.distinct,
        complete: caught.is_some() || is_complete,
        steps: caught.map(|(_, t)| t.steps.clone()),
    }
}
