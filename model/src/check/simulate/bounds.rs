//! Draws the large bounds of a simulation from the keys that the models declare. No key is named here.

use crate::check::subject::{Configuration, Subject};
use crate::random::Random;

/// A bound in which some safety invariant is guaranteed.
pub(super) fn large_bound(subject: &Subject, random: &mut Random) -> Configuration {
    std::iter::repeat_with(|| draw(subject, random))
        .find(|bound| !subject.is_excused(bound))
        .expect("the draws are endless")
}

/// Changes the keys of the default bound in a random order, each as far as a state has room.
///
/// Only some kinds of faults are allowed in each bound. A violation needs its few faults in the right places, and with
/// all kinds at once, the others would use up the epochs or undo what it needs.
fn draw(subject: &Subject, random: &mut Random) -> Configuration {
    let mut bound = subject.base.clone();
    if let Some((key, usual)) = subject.size_key() {
        bound = raised(subject, &bound, key, usual + random.one_of(&[0, 0, 0, 0, 1, 2]));
    }
    let rarity = random.one_of(&[2, 3, 3, 5]);
    let keys = Vec::from_iter((0..subject.keys.len()).filter(|key| subject.keys[*key].usual_size.is_none()));
    for key in random.some_of(keys, usize::MAX) {
        let value = bound.0[key];
        // A key that needs another one brings a fault along.
        let adds_fault = subject.keys[key].fault.is_some() || subject.keys[key].needs.is_some();
        let wanted = match (adds_fault, subject.is_switch(key)) {
            (true, _) if !random.once_in(rarity) => continue,
            (true, true) => 1,
            (true, false) => value + random.one_of(&[1, 1, 2, 2, 3]),
            (false, true) => value ^ u32::from(random.once_in(3)),
            (false, false) if value > 1 && random.once_in(5) => value - 1,
            (false, false) => value + random.one_of(&[0, 0, 0, 1, 1, 2, 3]),
        };
        bound = raised(subject, &bound, key, wanted);
    }
    bound
}

/// Sets a key to `wanted`, or to the highest value between that and its current one that the model accepts.
fn raised(subject: &Subject, bound: &Configuration, key: usize, wanted: u32) -> Configuration {
    let values = (wanted.min(bound.0[key] + 1)..=wanted).rev();
    let mut changed = values.map(|value| subject.with_needs(bound.with(key, value)));
    changed.find(|changed| changed == bound || subject.fits(changed)).unwrap_or_else(|| bound.clone())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::MODELS;
    use crate::kafka::Protocol;

    fn drawn(subject: &Subject) -> Vec<Configuration> {
        let mut random = Random::new(0, subject.name);
        (0..1_000).map(|_| large_bound(subject, &mut random)).collect()
    }

    #[test]
    fn every_kind_of_fault_is_drawn() {
        for subject in MODELS.iter().map(|name| Subject::of(name, Protocol::Kafka44)) {
            let bounds = drawn(&subject);
            for (key, known) in subject.keys.iter().enumerate().filter(|(_, known)| known.fault.is_some()) {
                assert!(bounds.iter().any(|bound| bound.0[key] > 0), "{} of {}", known.key, subject.name);
            }
        }
    }

    #[test]
    fn clusters_have_three_to_five_nodes() {
        for subject in ["replication", "quorum"].map(|name| Subject::of(name, Protocol::Design)) {
            let sizes = std::collections::BTreeSet::from_iter(drawn(&subject).iter().map(|bound| subject.size(bound)));
            assert_eq!(Vec::from_iter(sizes), [Some(3), Some(4), Some(5)], "{}", subject.name);
        }
    }
}
