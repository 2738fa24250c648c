//! Picks the configurations of a survey from the keys that the models declare. No key is named here.

use std::collections::BTreeSet;

use super::Plan;
use crate::bound::Scope;
use crate::check::subject::{Configuration, Subject};
use crate::random::Random;

/// A model has no further mixes once this many draws in a row have given none that is new.
const MOST_FAILED_DRAWS: usize = 10_000;

/// A configuration to try.
pub(super) struct Pick {
    /// The index of its model.
    pub(super) subject: usize,
    pub(super) configuration: Configuration,
    pub(super) is_neighbour: bool,
}

type Picks<'a> = Box<dyn Iterator<Item = Pick> + Send + 'a>;

/// The number of neighbours in the plan's shard, and all its configurations: first the neighbours, then the mixes. The
/// models take turns. A model's mixes do not depend on whether its neighbours or other models are tried.
pub(super) fn picks<'a>(subjects: &'a [Subject], scope: Scope, plan: &Plan) -> (u64, Picks<'a>) {
    let (skipped, step) = (plan.shard.0.saturating_sub(1) as usize, plan.shard.1.max(1) as usize);
    let (mut count, mut first, mut second) = (0, Vec::<Picks<'_>>::new(), Vec::<Picks<'_>>::new());
    for (nth, subject) in subjects.iter().enumerate() {
        let bounds = subject.scope(scope);
        let mut seen = BTreeSet::from_iter(bounds.iter().cloned());
        let near = bounds.iter().flat_map(|bound| neighbours(subject, bound));
        let near: Vec<_> = near.filter(|neighbour| seen.insert(neighbour.clone()) && plan.neighbours).collect();
        let near = near.into_iter().skip(skipped).step_by(step);
        count += near.len() as u64;
        first.push(Box::new(near.map(move |configuration| Pick { subject: nth, configuration, is_neighbour: true })));

        let mut random = Random::new(plan.seed, subject.name);
        let mixes = std::iter::from_fn(move || {
            let mut draws = std::iter::repeat_with(|| mix(subject, &mut random)).take(MOST_FAILED_DRAWS);
            draws.find(|mix| subject.fits(mix) && !subject.is_excused(mix) && seen.insert(mix.clone()))
        });
        let mixes = mixes.take(plan.mixes.unwrap_or(usize::MAX)).skip(skipped).step_by(step);
        second.push(Box::new(mixes.map(move |configuration| Pick {
            subject: nth,
            configuration,
            is_neighbour: false,
        })));
    }
    (count, Box::new(in_turns(first).chain(in_turns(second))))
}

fn in_turns(lists: Vec<Picks<'_>>) -> impl Iterator<Item = Pick> + Send {
    let mut lists = std::collections::VecDeque::from(lists);
    std::iter::from_fn(move || {
        loop {
            let mut list = lists.pop_front()?;
            if let Some(pick) = list.next() {
                lists.push_back(list);
                return Some(pick);
            }
        }
    })
}

/// The bounds in which one key has its next higher or next lower value. A count may have a gap, as in "0 or 2".
fn neighbours(subject: &Subject, bound: &Configuration) -> Vec<Configuration> {
    let mut all = Vec::new();
    for (key, &value) in bound.0.iter().enumerate() {
        let highest = if subject.is_switch(key) { 1 } else { value + 2 };
        let changed = |value| Some(subject.with_needs(bound.with(key, value))).filter(|new| subject.fits(new));
        all.extend((value + 1..=highest).find_map(changed));
        all.extend((value.saturating_sub(2)..value).rev().find_map(changed));
    }
    all
}

/// Draws a few faults and a few other keys, mostly on a cluster of the usual size.
///
/// The other counts that a model's default bound sets, such as its partitions and records, give the amount of work.
/// Each multiplies the states, so it begins at no more than 2, the least with which nodes can disagree. It grows only
/// if it is drawn, or if the model does not accept the other keys without it.
fn mix(subject: &Subject, random: &mut Random) -> Configuration {
    let all = 0..subject.keys.len();
    let sizes: Vec<usize> = all.clone().filter(|key| !subject.is_switch(*key) && subject.base.0[*key] > 1).collect();
    let mut mix = subject.base.clone();
    for &key in &sizes {
        let usual = subject.keys[key].usual_size.unwrap_or(2);
        mix.0[key] = usual - u32::from(random.once_in(4));
    }
    let (faults, others): (Vec<_>, Vec<_>) = all.partition(|key| subject.keys[*key].fault.is_some());
    let (fault_count, other_count) = (1 + random.below(4), 1 + random.below(4));
    for key in [random.some_of(faults, fault_count), random.some_of(others, other_count)].concat() {
        let steps: &[u32] = if sizes.contains(&key) { &[1, 1, 2] } else { &[1, 1, 1, 1, 1, 2, 2, 3] };
        let more = steps[random.below(steps.len())];
        mix.0[key] = if subject.is_switch(key) { 1 - mix.0[key] } else { mix.0[key] + more };
    }
    let mix = subject.with_needs(mix);
    let grown = sizes.iter().map(|key| mix.with(*key, mix.0[*key] + 1));
    std::iter::once(mix.clone()).chain(grown).find(|bound| subject.fits(bound)).unwrap_or(mix)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::bound::line;
    use crate::check::MODELS;
    use crate::kafka::Protocol;

    fn subjects(models: &[&str]) -> Vec<Subject> {
        models.iter().map(|name| Subject::of(name, Protocol::Design)).collect()
    }

    fn picked(models: &[&str], plan: Plan) -> Vec<String> {
        let subjects = subjects(models);
        let text = |pick: Pick| line(&subjects[pick.subject].values(&pick.configuration));
        picks(&subjects, Scope::Quick, &plan).1.map(text).collect()
    }

    const MIXES: Plan = Plan { seed: 1, mixes: Some(1_000), neighbours: false, max_states: 0, shard: (1, 1) };

    #[test]
    fn neighbours_change_every_key_and_mixes_all_but_the_mistakes_of_an_application() {
        for subject in subjects(MODELS).chunks(1) {
            for plan in [MIXES, Plan { mixes: Some(0), neighbours: true, ..MIXES }] {
                let all: Vec<_> = picks(subject, Scope::Quick, &plan).1.map(|pick| pick.configuration).collect();
                assert!(plan.neighbours || all.len() == 1_000, "{} has {} mixes", subject[0].name, all.len());
                assert_eq!(BTreeSet::from_iter(&all).len(), all.len(), "none is picked twice");
                for (key, known) in subject[0].keys.iter().enumerate() {
                    let is_mistake = subject[0].is_excused(&subject[0].base.with(key, 1));
                    let is_changed = all.iter().any(|bound| bound.0[key] != all[0].0[key]);
                    assert_eq!(is_changed, plan.neighbours || !is_mistake, "{}", known.key);
                }
            }
        }
    }

    #[test]
    fn most_mixes_of_replication_have_three_brokers() {
        let with_three = picked(&["replication"], MIXES).iter().filter(|mix| mix.contains("brokers=3")).count();
        assert!(with_three > 600, "{with_three} of 1,000");
    }

    #[test]
    fn a_neighbour_steps_over_a_gap_and_brings_the_key_that_it_needs() {
        let near = |model| {
            let subject = Subject::of(model, Protocol::Design);
            Vec::from_iter(neighbours(&subject, &subject.base).iter().map(|bound| line(&subject.values(bound))))
        };
        assert!(near("groups").iter().any(|bound| bound.contains("instances=2")));
        let lossy = Vec::from_iter(near("replication").into_iter().filter(|bound| bound.contains("lossy=1")));
        assert!(lossy.len() == 1 && lossy[0].contains("crashes=1"), "{lossy:?}");
    }

    #[test]
    fn the_seed_alone_decides_the_mixes_of_a_model() {
        let alone = picked(&["quorum"], MIXES);
        let with_groups = picked(&["groups", "quorum"], MIXES);
        assert!(alone.iter().eq(with_groups.iter().skip(1).step_by(2)));
        assert_ne!(alone, picked(&["quorum"], Plan { seed: 2, ..MIXES }));
    }

    #[test]
    fn shards_divide_the_configurations() {
        let plan = Plan { neighbours: true, mixes: Some(50), ..MIXES };
        let mut whole = picked(MODELS, plan);
        let mut parts = [1, 2, 3].map(|shard| picked(MODELS, Plan { shard: (shard, 3), ..plan })).concat();
        whole.sort();
        parts.sort();
        assert_eq!(whole, parts);
    }
}
