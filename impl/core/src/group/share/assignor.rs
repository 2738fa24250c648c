//! The assignor `simple`: spreads each topic's partitions evenly over its subscribers.

use std::collections::BTreeMap;

use bellwether_wire::Uuid;
use bellwether_wire::coordinator::Assignment;

/// A topic's id, the partitions that may be assigned, the number of all its partitions, and its subscribers.
pub(super) type Subscribed<'a> = (Uuid, Vec<i32>, i32, Vec<&'a str>);

/// Each partition of a topic has the same number of readers: the smallest number that gives every subscriber a
/// partition. A member loses nothing when its partitions change, so the assignor does not try to keep them.
/// deviation[broker.share-assignor]
pub(super) fn assign<'a>(topics: &[Subscribed<'a>]) -> BTreeMap<&'a str, Assignment> {
    let mut targets: BTreeMap<&str, Assignment> = BTreeMap::new();
    // Each topic starts at the member where the previous topic ended, so that the same members do not get the remainder
    // of every topic.
    let mut turn = 0;
    for (topic, partitions, _, members) in topics.iter().filter(|(_, partitions, ..)| !partitions.is_empty()) {
        let readers = members.len().div_ceil(partitions.len());
        let places = partitions.iter().flat_map(|partition| std::iter::repeat_n(*partition, readers));
        for (partition, member) in places.zip(members.iter().cycle().skip(turn % members.len().max(1))) {
            targets.entry(member).or_default().entry(*topic).or_default().insert(partition);
            turn += 1;
        }
    }
    targets
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_member_and_every_partition_is_used_and_the_load_is_even() {
        let names = ["a", "b", "c", "d", "e", "f", "g"];
        for (members, partitions) in (1..=names.len()).flat_map(|members| (1..9).map(move |count| (members, count))) {
            let topic =
                |id| (Uuid::from_u128(id), Vec::from_iter(0..partitions), partitions, names[..members].to_vec());
            let targets = assign(&[topic(1), topic(2)]);
            assert!(targets.len() == members && targets.values().all(|target| target.len() == 2));
            let loads = Vec::from_iter(targets.values().map(|target| target.values().flatten().count()));
            assert!(loads.iter().max().unwrap() - loads.iter().min().unwrap() <= 1, "{targets:?}");
            for partition in 0..partitions {
                let readers = targets.values().filter(|target| target[&Uuid::from_u128(1)].contains(&partition));
                assert_eq!(readers.count(), members.div_ceil(partitions as usize));
            }
        }
    }
}
