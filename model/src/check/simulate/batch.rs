//! Follows a batch of paths in one bound, and turns a failed path into a counterexample. Only this part of a simulation
//! is compiled for each model.

use std::collections::{BTreeMap, BTreeSet};

use bellwether_trace::{Invariant, Kind, Rule};

use crate::check::harms::shows_harm;
use crate::check::subject::{Configuration, Subject};
use crate::check::violation::{Cause, Violation, repairs};
use crate::checked::Checked;
use crate::counterexample::Counterexample;
use crate::engine::paths::{Failure, Path, Start, Walker};
use crate::random::Random;
use crate::rules::Rules;

/// A batch finds the sort of only so many failed paths for each invariant, because that takes a replay for each repair.
const MOST_SORTED: u64 = 8;
/// How many more paths branch off from a violation in Kafka's model. The number is divided by the paths that have
/// violated the same invariant, so that rare violations get the most.
const BRANCHES: u64 = 40;

/// Paths to follow.
pub(in crate::check) struct Batch<'a> {
    pub(in crate::check) bound: &'a Configuration,
    pub(in crate::check) rules: Rules,
    pub(in crate::check) paths: u64,
    pub(in crate::check) random: Random,
    /// Whether to look for violations of an invariant.
    pub(in crate::check) is_wanted: &'a dyn Fn(Invariant) -> bool,
}

/// What a batch has reached.
pub(in crate::check) struct Walked {
    /// How often each kind of action was taken.
    pub(in crate::check) actions: Vec<(&'static str, u64)>,
    /// The wanted invariants that the bound's settings guarantee, at least before any fault.
    pub(in crate::check) checked: Vec<Invariant>,
    /// The possibilities that some path has reached.
    pub(in crate::check) reached: Vec<Invariant>,
    /// The harms that some path has shown, and that the bound's settings and faults allow.
    pub(in crate::check) not_guaranteed: Vec<Invariant>,
    /// The shortest failed path of each sort.
    pub(in crate::check) failures: BTreeMap<Sort, FailedPath>,
}

/// Failed paths count as alike if they violate the same invariant, and the same repairs prevent that.
pub(in crate::check) type Sort = (Invariant, Vec<Rule>);

pub(in crate::check) struct FailedPath {
    pub(in crate::check) bound: Configuration,
    pub(in crate::check) rules: Rules,
    /// The index of each action among those of its state.
    pub(in crate::check) choices: Vec<usize>,
}

fn invariant_of<M: Checked>(failure: Failure) -> Invariant {
    match failure {
        Failure::Property(id) => id.parse().expect("a model's properties are invariants of the registry"),
        Failure::Recovery => M::CONVERGENCE,
    }
}

/// The repairs that a model with these rules lacks. Only Kafka's model has any.
fn missing<M: Checked>(rules: Rules) -> Vec<Rule> {
    repairs(M::NAME).into_iter().filter(|repair| rules.has_kafka_steps() && !rules.holds(*repair)).collect()
}

/// Whether a path no longer fails with these repairs.
fn prevent<M: Checked>(repairs: &[Rule], model: &M, path: &Path<M>) -> bool {
    path.replayed_in(&model.with_rules(repairs.iter().copied().fold(model.rules(), Rules::with))).is_none()
}

/// The repairs of which each alone prevents a path's failure.
fn sufficient<M: Checked>(model: &M, path: &Path<M>) -> Vec<Rule> {
    missing::<M>(model.rules()).into_iter().filter(|repair| prevent(&[*repair], model, path)).collect()
}

/// The paths of a batch that have been followed so far.
struct Paths<'a, M: Checked> {
    batch: &'a Batch<'a>,
    model: &'a M,
    walker: Walker<'a, M>,
    followed: u64,
    /// The harms that no path has shown yet.
    unseen_harms: Vec<Invariant>,
    /// How many paths have violated each invariant.
    counts: BTreeMap<Invariant, u64>,
    failures: BTreeMap<Sort, FailedPath>,
}

impl<M: Checked> Paths<'_, M> {
    /// Follows `count` paths that begin with these steps.
    fn follow(&mut self, first_steps: &[usize], count: u64) {
        let start = Start::after(self.model, first_steps);
        for _ in 0..count {
            let mut visit = |state: &M::State| self.unseen_harms.retain(|harm| !shows_harm(self.model, *harm, state));
            for (failure, choices) in self.walker.walk(&start, self.batch.random.split(self.followed), &mut visit) {
                self.record(failure, choices);
            }
            self.followed += 1;
        }
    }

    fn record(&mut self, failure: Failure, choices: Vec<usize>) {
        let invariant = invariant_of::<M>(failure);
        let count = self.counts.entry(invariant).or_default();
        *count += 1;
        if *count > MOST_SORTED {
            return;
        }
        let sort = (invariant, sufficient(self.model, &Path::new(self.model, failure, &choices)));
        if self.failures.get(&sort).is_none_or(|known| choices.len() < known.choices.len()) {
            self.failures
                .insert(sort, FailedPath { bound: self.batch.bound.clone(), rules: self.batch.rules, choices });
        }
    }

    /// Follows further paths from each sort of violation, including the sorts that these paths find. A record is lost in
    /// stages: a broker that lacks it becomes a candidate, and is then elected. Few paths from the start get through both.
    fn branch(&mut self) {
        let mut done = BTreeSet::<Sort>::new();
        loop {
            let is_open = |sort: &Sort| sort.0 != M::CONVERGENCE && !done.contains(sort);
            let Some((sort, path)) = self.failures.iter().find(|(sort, _)| is_open(sort)) else { return };
            let (first_steps, count) = (path.choices.clone(), BRANCHES.div_ceil(self.counts[&sort.0]));
            done.insert(sort.clone());
            self.follow(&first_steps, count);
        }
    }
}

pub(in crate::check) fn walk<M: Checked>(subject: &Subject, batch: &Batch<'_>) -> Walked {
    let bound = subject.bound::<M>(batch.bound);
    let model = M::with(bound, batch.rules);
    // In Kafka's model, a harmless violation can be the first stage of the one that is wanted.
    let branches = batch.rules.has_kafka_steps();
    let is_watched =
        |failure| branches && failure != Failure::Recovery || (batch.is_wanted)(invariant_of::<M>(failure));
    let walker = Walker::new(&model, &is_watched);
    let (followed, counts, failures) = Default::default();
    let mut harms = M::properties_of(&bound);
    harms.retain(|invariant| invariant.kind() == Kind::Always);
    harms.extend(model.harmful());
    harms.retain(|harm| (batch.is_wanted)(*harm));
    let mut paths = Paths { batch, model: &model, walker, followed, unseen_harms: harms.clone(), counts, failures };
    paths.follow(&[], batch.paths);
    if branches {
        paths.branch();
    }

    let Paths { walker, mut failures, unseen_harms, .. } = paths;
    harms.retain(|harm| !unseen_harms.contains(harm));
    failures.retain(|(invariant, _), _| (batch.is_wanted)(*invariant));
    let mut reached = M::properties_of(&bound);
    reached
        .retain(|known| known.kind() == Kind::Sometimes && walker.unreached.iter().all(|open| open.name != known.id()));
    let mut actions = Vec::from_iter(model.action_names().iter().copied().zip(walker.taken));
    if let Some(kind) = walker.stuttering {
        actions.remove(kind);
    }
    let mut checked = [subject.guaranteed(batch.bound), vec![M::CONVERGENCE]].concat();
    checked.retain(|invariant| (batch.is_wanted)(*invariant));
    Walked { actions, checked, reached, not_guaranteed: harms, failures }
}

/// Shrinks a failed path and its bound. In Kafka's model, also finds its cause.
pub(in crate::check) fn explain<M: Checked>(
    subject: &Subject,
    invariant: Invariant,
    failed: &FailedPath,
) -> (Violation, Counterexample) {
    let model_in = |bound: &Configuration| M::with(subject.bound::<M>(bound), failed.rules);
    let failure = if invariant == M::CONVERGENCE { Failure::Recovery } else { Failure::Property(invariant.id()) };
    let mut bound = failed.bound.clone();
    let mut path = Path::new(&model_in(&bound), failure, &failed.choices);
    loop {
        path.shrink(&model_in(&bound));
        let smaller = subject.shrunk(&bound, &mut |smaller| {
            path.replayed_in(&model_in(smaller)).map(|replayed| path = replayed).is_some()
        });
        if std::mem::replace(&mut bound, smaller) == bound {
            break;
        }
    }
    let (model, bound) = (model_in(&bound), subject.values(&bound));
    let counterexample = Counterexample::of((M::NAME, &model), bound.clone(), Some(invariant), &path.trail(&model));
    let cause = failed.rules.has_kafka_steps().then(|| cause(&model, &path));
    (Violation { model: M::NAME, invariant, bound, configurations: 1, cause, simulated: true }, counterexample)
}

fn cause<M: Checked>(model: &M, path: &Path<M>) -> Cause {
    let mut needed = missing::<M>(model.rules());
    if !prevent(&needed, model, path) {
        return Cause::New;
    }
    let each_alone = sufficient(model, path);
    if !each_alone.is_empty() {
        return Cause::Known(each_alone.into_iter().map(Rule::id).collect());
    }
    for repair in needed.clone() {
        let others = Vec::from_iter(needed.iter().copied().filter(|other| *other != repair));
        if prevent(&others, model, path) {
            needed = others;
        }
    }
    Cause::Known(needed.into_iter().map(Rule::id).collect())
}
