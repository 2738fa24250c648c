//! A model without its types, so that the survey and the simulation are compiled once for all models.

use std::collections::BTreeMap;
use std::time::{Duration, Instant};

use bellwether_trace::{IntoMap as _, Invariant, Kind};

use crate::bound::{Declaration, Scope, Value};
use crate::check::ModelReport;
use crate::check::harms::{severity_rank, watched_for};
use crate::check::search::Searcher;
use crate::check::simulate::batch::{self, Batch, FailedPath, Walked};
use crate::check::violation::Violation;
use crate::checked::{Checked, for_model};
use crate::counterexample::Counterexample;
use crate::engine::{Cut, Options, explore};
use crate::kafka::Protocol;
use crate::rules::Rules;

/// A bound as one number for each key, in the order of their declaration. A switch is 0 or 1.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) struct Configuration(pub(super) Vec<u32>);

impl Configuration {
    pub(super) fn with(&self, key: usize, value: u32) -> Configuration {
        let mut changed = self.clone();
        changed.0[key] = value;
        changed
    }

    pub(super) fn size(&self) -> u32 {
        self.0.iter().sum()
    }
}

/// Where a search stops.
#[derive(Clone, Copy)]
pub(super) struct Limits {
    pub(super) states: u64,
    pub(super) memory: u64,
    /// The end of the whole survey.
    pub(super) end: Option<Instant>,
}

impl Limits {
    /// The limits of a search that follows up a violation. Such searches are rare, and worth more time.
    pub(super) fn raised(self) -> Limits {
        Limits { states: self.states.saturating_mul(50), ..self }
    }

    fn time_left(self) -> Duration {
        self.end.map_or(Duration::MAX, |end| end.saturating_duration_since(Instant::now()))
    }

    pub(super) fn is_out_of_time(self) -> bool {
        self.time_left().is_zero()
    }
}

/// How a search ended.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Searched {
    Finished {
        states: u64,
    },
    /// Of several invariants, this is the one that clients notice most.
    Violated(Invariant),
    Unfinished,
    /// The survey's time ended during the search, which therefore does not count.
    OutOfTime,
}

/// Keys and their values.
type Pairs = [(String, String)];

pub(super) struct Subject {
    pub(super) name: &'static str,
    pub(super) keys: &'static [Declaration],
    /// The defaults of a custom bound.
    pub(super) base: Configuration,
    /// The minimal bound.
    pub(super) least: Configuration,
    is_switch: Vec<bool>,
    scope: fn(Scope) -> Vec<Configuration>,
    fits: fn(&Subject, &Configuration) -> bool,
    search: fn(&Subject, &Configuration, Rules, Option<Invariant>, Limits) -> Searched,
    report: fn(&Subject, &Configuration, &mut Searcher<'_>) -> ModelReport,
    custom: fn(&Pairs) -> Result<Option<Configuration>, String>,
    guaranteed: fn(&Subject, &Configuration) -> Vec<Invariant>,
    walk: fn(&Subject, &Batch<'_>) -> Walked,
    explain: fn(&Subject, Invariant, &FailedPath) -> (Violation, Counterexample),
}

impl Subject {
    pub(super) fn of(name: &str, protocol: Protocol) -> Subject {
        fn of<M: Checked>() -> Subject {
            let least = M::values(&M::least());
            Subject {
                name: M::NAME,
                keys: M::DECLARED,
                base: numbers::<M>(&M::base()),
                least: numbers::<M>(&M::least()),
                is_switch: M::DECLARED.iter().map(|known| matches!(least[known.key], Value::Switch(_))).collect(),
                scope: |scope| M::bounds(scope).iter().map(numbers::<M>).collect(),
                fits: |subject, configuration| M::fits(&subject.bound::<M>(configuration)).is_ok(),
                search: search::<M>,
                report: |subject, configuration, searcher| searcher.check_bound::<M>(subject.bound::<M>(configuration)),
                custom: |pairs| Ok(M::custom(pairs)?.as_ref().map(numbers::<M>)),
                guaranteed: guaranteed::<M>,
                walk: batch::walk::<M>,
                explain: batch::explain::<M>,
            }
        }
        for_model!(name, protocol, of())
    }

    pub(super) fn is_switch(&self, key: usize) -> bool {
        self.is_switch[key]
    }

    pub(super) fn scope(&self, scope: Scope) -> Vec<Configuration> {
        (self.scope)(scope)
    }

    /// Whether the model accepts the bound.
    pub(super) fn fits(&self, configuration: &Configuration) -> bool {
        (self.fits)(self, configuration)
    }

    /// The default bound with these keys changed. None if there are none.
    pub(super) fn custom(&self, pairs: &Pairs) -> Result<Option<Configuration>, String> {
        (self.custom)(pairs)
    }

    /// Whether the bound's settings guarantee no safety invariant at all, so that a pass would show nothing.
    pub(super) fn is_excused(&self, configuration: &Configuration) -> bool {
        self.guaranteed(configuration).is_empty()
    }

    /// The safety invariants that apply to the bound, and that its settings guarantee before any fault.
    pub(super) fn guaranteed(&self, configuration: &Configuration) -> Vec<Invariant> {
        (self.guaranteed)(self, configuration)
    }

    /// The key that gives the size of the cluster or group, and its usual value.
    pub(super) fn size_key(&self) -> Option<(usize, u32)> {
        self.keys.iter().enumerate().find_map(|(key, known)| Some((key, known.usual_size?)))
    }

    pub(super) fn size(&self, configuration: &Configuration) -> Option<u32> {
        self.size_key().map(|(key, _)| configuration.0[key])
    }

    /// The sum of the bound's faults. A switch counts as one.
    pub(super) fn faults(&self, configuration: &Configuration) -> u32 {
        self.keys.iter().zip(&configuration.0).filter(|(known, _)| known.fault.is_some()).map(|(_, count)| count).sum()
    }

    /// Also sets the keys without which the bound's faults cannot happen.
    pub(super) fn with_needs(&self, mut bound: Configuration) -> Configuration {
        for (key, known) in self.keys.iter().enumerate() {
            if let Some(needs) = known.needs.filter(|_| bound.0[key] > 0)
                && let Some(needed) = self.keys.iter().position(|other| other.key == needs)
            {
                bound.0[needed] = bound.0[needed].max(1);
            }
        }
        bound
    }

    /// Lowers one key after another, for as long as the bound `fails`.
    pub(super) fn shrunk(&self, from: &Configuration, fails: &mut dyn FnMut(&Configuration) -> bool) -> Configuration {
        // A switch that is on in the minimal bound chooses between two protocols, and neither is the smaller one.
        let keys = (0..self.keys.len()).rev().filter(|key| !self.is_switch(*key) || self.least.0[*key] == 0);
        let mut bound = from.clone();
        loop {
            let size = bound.size();
            for key in keys.clone() {
                // A count that the minimal bound sets, such as min.insync.replicas, makes no sense as 0.
                let mut smaller = (self.least.0[key].min(1)..bound.0[key]).map(|value| bound.with(key, value));
                bound = smaller.find(|smaller| self.fits(smaller) && fails(smaller)).unwrap_or(bound);
            }
            if bound.size() == size {
                return bound;
            }
        }
    }

    /// Follows random paths, on the calling thread.
    pub(super) fn walk(&self, batch: &Batch<'_>) -> Walked {
        (self.walk)(self, batch)
    }

    /// Shrinks a path that violates the invariant.
    pub(super) fn explain(&self, invariant: Invariant, path: &FailedPath) -> (Violation, Counterexample) {
        (self.explain)(self, invariant, path)
    }

    /// Searches for a violation of `wanted`, or of any invariant, on the calling thread.
    pub(super) fn search(
        &self,
        configuration: &Configuration,
        rules: Rules,
        wanted: Option<Invariant>,
        limits: Limits,
    ) -> Searched {
        (self.search)(self, configuration, rules, wanted, limits)
    }

    /// Explores the bound as `check --bound` does.
    pub(super) fn report(&self, configuration: &Configuration, searcher: &mut Searcher<'_>) -> ModelReport {
        (self.report)(self, configuration, searcher)
    }

    pub(super) fn values(&self, configuration: &Configuration) -> BTreeMap<&'static str, Value> {
        let value = |key, number| if self.is_switch(key) { Value::Switch(number > 0) } else { Value::Count(number) };
        self.keys.iter().enumerate().map(|(key, known)| (known.key, value(key, configuration.0[key]))).into_map()
    }

    pub(super) fn bound<M: Checked>(&self, configuration: &Configuration) -> M::Bound {
        let mut bound = M::least();
        for (key, value) in self.values(configuration) {
            M::set(&mut bound, key, &value.to_string()).expect("the survey uses the model's keys, and small values");
        }
        bound
    }
}

fn numbers<M: Checked>(bound: &M::Bound) -> Configuration {
    let values = M::values(bound);
    let number = |known: &Declaration| match values[known.key] {
        Value::Count(count) => count,
        Value::Switch(on) => on.into(),
    };
    Configuration(M::DECLARED.iter().map(number).collect())
}

fn guaranteed<M: Checked>(subject: &Subject, configuration: &Configuration) -> Vec<Invariant> {
    let bound = subject.bound::<M>(configuration);
    let model = M::with(bound, Rules::ALL);
    let start = model.init_states().swap_remove(0);
    let safety = M::properties_of(&bound).into_iter().filter(|invariant| invariant.kind() == Kind::Always);
    safety.filter(|invariant| !model.gives_up(*invariant, &start)).collect()
}

fn search<M: Checked>(
    subject: &Subject,
    configuration: &Configuration,
    rules: Rules,
    wanted: Option<Invariant>,
    limits: Limits,
) -> Searched {
    let bound = subject.bound::<M>(configuration);
    let is_wanted = |invariant| wanted.is_none_or(|wanted| wanted == invariant);
    let mut invariants = M::properties_of(&bound);
    // Witnesses are left out: in a reduced search, each would cost a second search for its path.
    invariants.retain(|invariant| invariant.kind() == Kind::Always && is_wanted(*invariant));
    let options = Options {
        threads: 1,
        reduction: true,
        convergence: is_wanted(M::CONVERGENCE),
        max_states: limits.states,
        max_states_to_confirm: Some(limits.raised().states),
        max_memory: limits.memory,
        max_time: limits.time_left(),
        stop_at: wanted.is_some().into(),
        ..Options::default()
    };
    let outcome = explore(&watched_for(M::with(bound, rules), &invariants), &options, None);

    let found = invariants.into_iter().zip(&outcome.discoveries).filter(|(_, trail)| trail.is_some());
    let is_stuck = options.convergence && (outcome.unhealed.is_some() || outcome.deadlock.is_some());
    let violated = found.map(|(invariant, _)| invariant).chain(is_stuck.then_some(M::CONVERGENCE));
    match (violated.min_by_key(|invariant| severity_rank(*invariant)), outcome.cut) {
        (Some(invariant), _) => Searched::Violated(invariant),
        (None, None) => Searched::Finished { states: outcome.distinct },
        (None, Some(Cut::Time)) => Searched::OutOfTime,
        (None, Some(_)) => Searched::Unfinished,
    }
}
