//! Runs `bellwether check` and builds its report: the models within the bounds of a scope, or the mutants.

use std::collections::BTreeMap;
use std::time::{Duration, Instant};

use bellwether_trace::{Invariant, Kind, Rule};
use serde::Serialize;

use crate::bound::{Scope, Value};
use crate::engine::{Cut, Explore, Level, Options, Outcome, Progress, Trail, explore};
use crate::groups::{self, Groups};
use crate::quorum::{self, Quorum};
use crate::replication::{self, Replication};
use crate::rules::Fate;
use crate::transactions::{self, Transactions};

/// All models.
pub const MODELS: &[&str] = &[replication::NAME, groups::NAME, transactions::NAME, quorum::NAME];

/// What a model must provide to be checked.
trait Checked: Explore + Sync + Sized {
    const NAME: &'static str;
    /// The convergence invariant.
    const CONVERGENCE: Invariant;
    /// The names of the bound's fields.
    const KEYS: &'static [&'static str];
    type Bound: Copy;

    /// The defaults for a custom bound.
    fn base() -> Self::Bound;
    /// The bound in which nothing happens.
    fn least() -> Self::Bound;
    fn set(bound: &mut Self::Bound, key: &str, value: &str) -> Result<(), String>;
    fn fits(bound: &Self::Bound) -> Result<(), String>;
    fn values(bound: &Self::Bound) -> BTreeMap<&'static str, Value>;
    fn properties_of(bound: &Self::Bound) -> Vec<Invariant>;
    fn bounds(scope: Scope) -> Vec<Self::Bound>;
    /// The full protocol.
    fn whole(bound: Self::Bound) -> Self;
    /// The protocol without one rule.
    fn without(bound: Self::Bound, rule: Rule) -> Self;
    /// The bound in which to test a mutant, and its expected fate.
    fn mutant_of(rule: Rule) -> Option<(Self::Bound, Fate)>;
}

macro_rules! checked {
    ($model:ty, $convergence:expr, $module:ident) => {
        impl Checked for $model {
            const NAME: &'static str = $module::NAME;
            const CONVERGENCE: Invariant = $convergence;
            const KEYS: &'static [&'static str] = $module::bounds::Bound::KEYS;
            type Bound = $module::bounds::Bound;

            fn base() -> Self::Bound {
                $module::scopes::BASE
            }
            fn least() -> Self::Bound {
                $module::bounds::NOTHING
            }
            fn set(bound: &mut Self::Bound, key: &str, value: &str) -> Result<(), String> {
                bound.set(key, value)
            }
            fn fits(bound: &Self::Bound) -> Result<(), String> {
                bound.check()
            }
            fn values(bound: &Self::Bound) -> BTreeMap<&'static str, Value> {
                bound.values()
            }
            fn properties_of(bound: &Self::Bound) -> Vec<Invariant> {
                bound.properties()
            }
            fn bounds(scope: Scope) -> Vec<Self::Bound> {
                $module::scopes::bounds(scope)
            }
            fn whole(bound: Self::Bound) -> Self {
                Self::new(bound)
            }
            fn without(bound: Self::Bound, rule: Rule) -> Self {
                Self::mutant(bound, rule)
            }
            fn mutant_of(rule: Rule) -> Option<(Self::Bound, Fate)> {
                $module::mutants::mutant(rule).map(|m| (m.bound, m.fate))
            }
        }
    };
}

checked!(Replication, Invariant::Convergence, replication);
checked!(Groups, Invariant::GroupsConvergence, groups);
checked!(Transactions, Invariant::TxnConvergence, transactions);
checked!(Quorum, Invariant::QuorumConvergence, quorum);

/// The expected result of a mutant.
#[derive(Clone, PartialEq, Debug)]
pub struct Planned {
    /// The missing rule.
    pub rule: Rule,
    /// The model.
    pub model: &'static str,
    /// The bound in which it is tested.
    pub bound: BTreeMap<&'static str, Value>,
    /// The model's bound in which nothing happens.
    pub least: BTreeMap<&'static str, Value>,
    /// The expected fate.
    pub fate: Fate,
}

/// The expected result of the mutant without this rule; None if no model covers the rule.
pub fn planned(rule: Rule) -> Option<Planned> {
    fn of<M: Checked>(rule: Rule) -> Option<Planned> {
        let (bound, fate) = M::mutant_of(rule)?;
        Some(Planned { rule, model: M::NAME, bound: M::values(&bound), least: M::values(&M::least()), fate })
    }
    of::<Replication>(rule)
        .or_else(|| of::<Groups>(rule))
        .or_else(|| of::<Transactions>(rule))
        .or_else(|| of::<Quorum>(rule))
}

/// Which rules to disable.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Mutants {
    /// None: the full protocol.
    None,
    /// A single rule.
    One(Rule),
    /// Each in turn.
    All,
}

/// A request to check models.
#[derive(Clone, Debug)]
pub struct Request {
    /// The models; all if empty.
    pub models: Vec<String>,
    /// The scope, unless a custom bound is given.
    pub scope: Scope,
    /// Fields of a custom bound. All others are as in the model's `BASE`.
    pub bound: Vec<(String, String)>,
    /// The full protocol, or mutants.
    pub mutants: Mutants,
    /// For a mutant: continue past other violations until this invariant breaks.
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

/// One exploration of the full protocol, or the mutants of a model, without statistics.
#[derive(Clone, Debug, Serialize)]
#[allow(missing_docs, reason = "the names are the output contract; see the engine's outcome for what they mean")]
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
pub enum Verdict {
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
    pub result: Verdict,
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
                || m.properties.iter().any(|p| p.result == Verdict::Violated)
                || m.mutants.iter().any(|m| m.complete && m.caught_by.is_none() && m.explained.is_none())
        };
        self.models.iter().any(broken)
    }

    /// Whether all explorations are complete.
    pub fn complete(&self) -> bool {
        self.models.iter().all(|m| m.complete && m.mutants.iter().all(|m| m.complete))
    }
}

/// Runs a request. An error means that the request is invalid.
pub fn run(request: &Request, progress: Option<Progress<'_>>) -> Result<Report, String> {
    if let Some(unknown) = request.models.iter().find(|m| !MODELS.contains(&m.as_str())) {
        return Err(format!("unknown model '{unknown}'; available are {}", MODELS.join(", ")));
    }
    let mut reports = Vec::new();
    let mut asked = asked(request);
    if let Mutants::One(rule) = request.mutants {
        if planned(rule).is_none() {
            return Err(format!("{rule} is checked by tests of the broker: no model covers it"));
        }
        if !request.models.is_empty() && !asked.contains(&rule.model()) {
            return Err(format!("{rule} belongs to the model {}", rule.model()));
        }
        asked = vec![rule.model()];
    }
    if let Some(invariant) = request.breaks {
        let Mutants::One(rule) = request.mutants else {
            return Err(format!("{invariant} can only break without a rule: name one as the mutant"));
        };
        if invariant.kind() == Kind::Sometimes || invariant.model() != rule.model() {
            return Err(format!("{invariant} is not an invariant of the model {}", rule.model()));
        }
    }
    for model in asked {
        match model {
            Groups::NAME => reports.extend(run_model::<Groups>(request, progress)?),
            Transactions::NAME => reports.extend(run_model::<Transactions>(request, progress)?),
            Quorum::NAME => reports.extend(run_model::<Quorum>(request, progress)?),
            _ => reports.extend(run_model::<Replication>(request, progress)?),
        }
    }
    Ok(conclude(reports, request.bound.is_empty() && request.mutants == Mutants::None))
}

/// The models of a request: those it names, otherwise those that have its bound's fields, otherwise all.
fn asked(request: &Request) -> Vec<&'static str> {
    if !request.models.is_empty() {
        return MODELS.iter().copied().filter(|m| request.models.iter().any(|asked| asked == m)).collect();
    }
    if request.bound.is_empty() {
        return MODELS.to_vec();
    }
    let has = |keys: &[&str]| request.bound.iter().all(|(key, _)| keys.contains(&key.as_str()));
    let others = [(Groups::NAME, Groups::KEYS), (Transactions::NAME, Transactions::KEYS), (Quorum::NAME, Quorum::KEYS)];
    let other = others.iter().find(|(_, keys)| !has(Replication::KEYS) && has(keys));
    vec![other.map_or(Replication::NAME, |(name, _)| *name)]
}

fn run_model<M: Checked>(request: &Request, progress: Option<Progress<'_>>) -> Result<Vec<ModelReport>, String> {
    let own = own_bound::<M>(&request.bound)?;
    let rules: Vec<Rule> = match request.mutants {
        Mutants::None => {
            let explored = own.map_or_else(|| M::bounds(request.scope), |bound| vec![bound]);
            return Ok(explored.iter().map(|b| check_bound::<M>(*b, request, progress)).collect());
        }
        Mutants::One(rule) => vec![rule],
        Mutants::All => Rule::ALL.iter().copied().filter(|r| r.model() == M::NAME).collect(),
    };
    let start = Instant::now();
    let judged = rules.into_iter().filter_map(|rule| M::mutant_of(rule).map(|(bound, fate)| (rule, bound, fate)));
    let reports: Vec<MutantReport> =
        judged.map(|(rule, bound, fate)| check_mutant::<M>(rule, bound, fate, own, request, progress)).collect();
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

fn own_bound<M: Checked>(values: &[(String, String)]) -> Result<Option<M::Bound>, String> {
    if values.is_empty() {
        return Ok(None);
    }
    let mut bound = M::base();
    for (key, value) in values {
        M::set(&mut bound, key, value)?;
    }
    M::fits(&bound)?;
    Ok(Some(bound))
}

fn conclude(models: Vec<ModelReport>, scope: bool) -> Report {
    let mut report = Report { command: "check", ok: true, models };
    // A whole scope must witness everything that can happen.
    let missing = |id: &str| {
        let all = || report.models.iter().flat_map(|m| &m.properties).filter(|p| p.id == id);
        all().next().is_some() && all().all(|p| p.result != Verdict::Witnessed)
    };
    let sometimes = Invariant::ALL.iter().filter(|i| i.kind() == Kind::Sometimes);
    let vacuous = scope && sometimes.into_iter().any(|i| missing(i.id()));
    report.ok = !report.violated() && report.complete() && !vacuous;
    report
}

fn options(request: &Request) -> Options {
    Options {
        threads: request.threads.max(1),
        symmetry: request.symmetry,
        convergence: true,
        max_memory: request.max_memory,
        max_time: request.max_time,
        ..Options::default()
    }
}

fn check_bound<M: Checked>(bound: M::Bound, request: &Request, progress: Option<Progress<'_>>) -> ModelReport {
    let model = M::whole(bound);
    let outcome = explore(&model, &options(request), progress);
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
        peak_bytes: Some(outcome.peak_bytes),
        symmetry: request.symmetry,
        collision_probability: Some(outcome.collision_probability()),
        actions: counts.collect(),
        levels: outcome.levels.iter().map(|Level { states, generated }| (*states, *generated).into()).collect(),
        properties: verdicts::<M>(&bound, &outcome),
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
        Kind::Always => ("always", Verdict::Violated, Verdict::Holds),
        Kind::Sometimes => ("sometimes", Verdict::Witnessed, Verdict::Unknown),
        Kind::Convergence => ("convergence", Verdict::Violated, Verdict::Holds),
    };
    PropertyReport {
        id: invariant.id(),
        kind,
        result: match trail {
            Some(_) => found,
            None if outcome.complete() => not_found,
            None => Verdict::Unknown,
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
    fate: Fate,
    own: Option<M::Bound>,
    request: &Request,
    progress: Option<Progress<'_>>,
) -> MutantReport {
    let bound = own.unwrap_or(bound);
    let model = M::without(bound, rule);
    let properties = M::properties_of(&bound);
    let wanted = match fate {
        _ if request.breaks.is_some() => request.breaks,
        Fate::Caught(Some(one)) if own.is_none() => Some(one),
        _ => None,
    };
    let mut options = options(request);
    options.convergence = wanted.is_none_or(|w| w == M::CONVERGENCE);
    for (i, property) in properties.iter().enumerate() {
        let any = wanted.is_none() && property.kind() == Kind::Always;
        // Convergence is not a property of single states: the engine stops for it if any bit is set.
        let stop = any || wanted == Some(*property) || wanted == Some(M::CONVERGENCE);
        options.stop_at |= u64::from(stop && property.kind() == Kind::Always) << i;
    }
    let outcome = explore(&model, &options, progress);
    let found = properties.iter().zip(&outcome.discoveries).filter_map(|(i, t)| Some((*i, t.as_ref()?)));
    let mut broken: Vec<(Invariant, &Trail)> = found.filter(|(i, _)| i.kind() == Kind::Always).collect();
    broken.extend(outcome.unhealed.as_ref().map(|t| (M::CONVERGENCE, t)));
    let first = broken.iter().filter(|_| request.breaks.is_none()).min_by_key(|(_, t)| t.depth);
    let caught = broken.iter().find(|(i, _)| wanted == Some(*i)).or(first);
    let explained = match (caught, fate) {
        (None, Fate::Explained(why)) if outcome.complete() && own.is_none() => Some(why.to_owned()),
        (None, _) if outcome.complete() && own.is_some() => Some("Nothing breaks within this bound.".to_owned()),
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
        complete: caught.is_some() || outcome.complete(),
        steps: caught.map(|(_, t)| t.steps.clone()),
    }
}
