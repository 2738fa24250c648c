//! Compares a model's reduced searches with its full one.

use std::collections::{BTreeSet, HashMap, VecDeque};
use std::fmt::Debug;
use std::hash::{BuildHasher, Hash};
use std::ops::Range;

use bellwether_model::engine::{Explore, Options, Outcome, Pace, Reduction, explore};
use foldhash::quality::FixedState;
use stateright::Model;

/// A model with a reduction.
pub trait Compared: Explore<State: Clone + Debug> + Sync {
    /// Something that is true in a state, and that the reduction must not lose.
    type Fact: Clone + Debug + Eq + Hash;

    /// Returns a function that lists the facts of a state. Symmetric states have the same list.
    fn facts(&self) -> impl Fn(&Self::State) -> Vec<Self::Fact>;

    /// Identifies the model in a failure.
    fn name(&self) -> String;
}

type Reduced<'a, M> = &'a dyn Reduction<<M as Model>::State, <M as Model>::Action>;

/// One of the reduced searches. None is the full search.
type Search<'a, M> = Option<(Reduced<'a, M>, Pace)>;

fn successors<M: Compared>(model: &M, search: Search<'_, M>, state: &M::State) -> Vec<M::State> {
    let mut all = match search {
        None => model.next_states(state),
        Some((reduction, pace)) => {
            let (mut actions, mut next) = (Vec::new(), state.clone());
            reduction.choices(pace, state, &mut actions);
            let after = |action| reduction.move_into(pace, state, action, &mut next, &mut []).then(|| next.clone());
            actions.into_iter().filter_map(after).collect()
        }
    };
    all.retain(|next| model.within_boundary(next));
    all
}

/// The bytes that identify a state, and the budgets that they leave out.
fn identity<M: Compared>(model: &M, search: Search<'_, M>, state: &M::State) -> (Vec<u8>, u32) {
    let mut bytes = Vec::new();
    match search {
        Some((reduction, _)) => reduction.identify(state, &mut bytes),
        None => model.symmetric(state, &mut bytes),
    }
    (bytes, search.map_or(0, |(reduction, _)| reduction.spent(state)))
}

/// Visits each state with its depth, breadth first. `told_apart` selects the search whose notion of equal states is
/// used. It skips every state that an earlier one subsumes.
pub fn walk<M: Compared>(
    model: &M,
    search: Search<'_, M>,
    told_apart: Search<'_, M>,
    mut visit: impl FnMut(&M::State, u32),
) {
    let mut seen = foldhash::HashMap::<_, Vec<u32>>::default();
    let mut is_new = |state: &M::State| {
        let (bytes, spent) = identity(model, told_apart, state);
        let earlier = seen.entry(bytes).or_default();
        let is_new = !earlier.iter().any(|other| other & !spent == 0);
        earlier.extend(is_new.then_some(spent));
        is_new
    };
    let mut queue = VecDeque::from([(model.init_states().remove(0), 0)]);
    while let Some((state, depth)) = queue.pop_front() {
        visit(&state, depth);
        let new = successors(model, search, &state).into_iter().filter(&mut is_new);
        queue.extend(new.map(|next| (next, depth + 1)));
    }
}

/// Comparing results says little about a bound in which everything holds. So this compares every fact that the
/// searches reach.
pub fn assert_reaches_everything<M: Compared>(model: &M, reduction: Reduced<'_, M>) {
    let facts = model.facts();
    let [full, steps, leaps] = [None, Some((reduction, Pace::Steps)), Some((reduction, Pace::Leaps))].map(|search| {
        let mut depths = foldhash::HashMap::default();
        walk(model, search, search, |state, depth| {
            for fact in facts(state) {
                depths.entry(fact).or_insert(depth);
            }
        });
        depths
    });
    for (fact, depth) in &full {
        let (steps, leaps) = (steps.get(fact), leaps.get(fact));
        let is_kept = leaps.is_some() && steps.is_some_and(|steps| steps <= depth);
        assert!(is_kept, "{} loses {fact:?}: depths {depth}, {steps:?}, {leaps:?}", model.name());
    }
}

/// Returns a function that checks each state against the first one that had the same identity.
fn future_check<M: Compared>(model: &M, reduction: Reduced<'_, M>, pace: Pace) -> impl FnMut(&M::State) {
    let (facts, search, mut futures) = (model.facts(), Some((reduction, pace)), HashMap::new());
    move |state| {
        let own = identity(model, search, state);
        let next = successors(model, search, state).into_iter().map(|next| identity(model, search, &next));
        let future = (facts(state), next.filter(|next| *next != own).collect::<BTreeSet<_>>());
        let (first, other) = futures.entry(own).or_insert_with(|| (future.clone(), state.clone()));
        assert!(*first == future, "{} has two futures by {pace:?}:\n{other:?}\n{state:?}", model.name());
    }
}

pub fn assert_identity_decides_the_future<M: Compared>(model: &M, reduction: Reduced<'_, M>) {
    for pace in [Pace::Steps].into_iter().chain(reduction.has_leaps().then_some(Pace::Leaps)) {
        let mut check = future_check(model, reduction, pace);
        walk(model, Some((reduction, pace)), None, |state, _| check(state));
    }
}

/// Checks only the states that the first search itself merges. This is possible in bounds that are too large for the
/// full search.
pub fn assert_merged_states_have_one_future<M: Compared>(model: &M) {
    let reduction = model.reduction().unwrap();
    let (search, mut check) = (Some((reduction, Pace::Leaps)), future_check(model, reduction, Pace::Leaps));
    walk(model, search, search, |state, _| successors(model, search, state).iter().for_each(&mut check));
}

pub fn assert_same_verdicts_and_paths<M: Compared>(model: &M, options: Options) {
    let [full, reduced] = [false, true].map(|reduction| explore(model, &Options { reduction, ..options }, None));
    let verdicts = |outcome: Outcome| (outcome.cut, outcome.discoveries, outcome.unhealed, outcome.deadlock);
    assert_eq!(verdicts(reduced), verdicts(full), "{}", model.name());
}

/// Makes all comparisons. The model must have a reduction.
pub fn compare<M: Compared>(model: &M) {
    let reduction = model.reduction().unwrap_or_else(|| panic!("{} has no reduction", model.name()));
    assert_reaches_everything(model, reduction);
    assert_identity_decides_the_future(model, reduction);
    assert_same_verdicts_and_paths(model, Options { convergence: true, ..Options::default() });
}

/// Whether the model has a reduction, and its full search has at most `max_states` states.
fn is_comparable<M: Compared>(model: &M, max_states: u64) -> bool {
    model.reduction().is_some() && explore(model, &Options { max_states, ..Options::default() }, None).complete()
}

/// Compares the searches for each model of at most `max_states` states. Returns the number of such models.
pub fn compare_up_to<M: Compared>(max_states: u64, models: impl IntoIterator<Item = M>) -> usize {
    models.into_iter().filter(|model| is_comparable(model, max_states)).inspect(compare).count()
}

/// Compares the searches for `count` models of at most `max_states` states. The seed of the run picks them.
pub fn compare_sample<M: Compared>(count: usize, max_states: u64, models: impl IntoIterator<Item = M>) {
    let mut shuffled = Vec::from_iter(models);
    shuffled.sort_by_cached_key(|model| FixedState::with_seed(crate::seed()).hash_one(model.name()));
    let sample = shuffled.into_iter().filter(|model| is_comparable(model, max_states)).take(count);
    assert_eq!(sample.inspect(compare).count(), count, "too few models are small enough");
}

/// Seeds for [`draw`] that depend on the seed of the run.
pub fn fresh_seeds() -> Range<u64> {
    crate::seed()..crate::seed() + 1_000
}

/// Six keys of a bound that a seed picks, each with a count from 1 to 3. `set` must reject a count for a switch, which
/// is then turned on or off.
pub fn draw(seed: u64, keys: &[&str], mut set: impl FnMut(&str, &str) -> Result<(), String>) {
    for nth in 0..6u8 {
        let random = FixedState::with_seed(seed).hash_one(nth) as usize;
        let (key, value) = (keys[random / 6 % keys.len()], random % 6);
        set(key, ["1", "1", "1", "2", "2", "3"][value]).or_else(|_| set(key, &(value < 4).to_string())).unwrap();
    }
}

/// A model's reduction with a planted mistake.
pub struct Unsound<'a, M: Model> {
    pub model: &'a M,
    /// Changes a state after each leap.
    pub leap: fn(&M, &mut M::State),
    /// Changes a state before it is identified.
    pub forget: fn(&mut M::State),
}

impl<M: Compared> Reduction<M::State, M::Action> for Unsound<'_, M> {
    fn choices(&self, pace: Pace, state: &M::State, out: &mut Vec<M::Action>) {
        self.model.reduction().unwrap().choices(pace, state, out);
    }

    fn move_into(&self, pace: Pace, state: &M::State, action: M::Action, next: &mut M::State, _: &mut [u64]) -> bool {
        let is_possible = self.model.reduction().unwrap().move_into(pace, state, action, next, &mut []);
        if is_possible && pace == Pace::Leaps {
            (self.leap)(self.model, next);
        }
        is_possible
    }

    fn identify(&self, state: &M::State, out: &mut Vec<u8>) {
        let mut state = state.clone();
        (self.forget)(&mut state);
        self.model.reduction().unwrap().identify(&state, out);
    }

    fn spent(&self, state: &M::State) -> u32 {
        self.model.reduction().unwrap().spent(state)
    }
}
