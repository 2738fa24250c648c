//! How the leader of a classic group distributes the partitions.

use std::collections::{BTreeMap, BTreeSet};

use bellwether_wire::coordinator::{Partitions, Subscription};

/// An assignor of the classic protocol.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Assignor {
    /// `RangeAssignor`: each member gets consecutive partitions of each topic.
    Range,
    /// `CooperativeStickyAssignor` (KIP-429): members keep their partitions as far as the balance allows. A partition
    /// that moves is given to nobody until its owner has given it up and joined again.
    CooperativeSticky,
}

/// The members' subscriptions, by member id.
pub(super) type Subscriptions = BTreeMap<String, Subscription>;

/// The number of partitions of each topic that a member subscribes to.
pub(super) type Counts = BTreeMap<String, usize>;

impl Assignor {
    /// Its name in the protocol.
    pub(super) fn name(self) -> &'static str {
        match self {
            Assignor::Range => "range",
            Assignor::CooperativeSticky => "cooperative-sticky",
        }
    }

    /// The partitions of each member that gets any.
    pub(super) fn assign(self, members: &Subscriptions, counts: &Counts) -> BTreeMap<String, Partitions> {
        let mut assigned: BTreeMap<String, Partitions> = BTreeMap::new();
        let mut give = |member: &str, topic: &str, partitions: BTreeSet<i32>| {
            assigned.entry(member.to_owned()).or_default().entry(topic.to_owned()).or_default().extend(partitions);
        };
        match self {
            Assignor::Range => {
                for (topic, count) in counts {
                    let ids = Vec::from_iter(subscribers(members, topic));
                    range(*count, &ids).for_each(|(member, partitions)| give(member, topic, partitions));
                }
            }
            Assignor::CooperativeSticky => {
                cooperative_sticky(members, counts)
                    .for_each(|((topic, index), member)| give(member, topic, [index].into()));
            }
        }
        assigned
    }
}

fn subscribers<'a>(members: &'a Subscriptions, topic: &str) -> impl Iterator<Item = &'a str> {
    members.iter().filter(move |(_, member)| member.topics.contains(topic)).map(|(id, _)| id.as_str())
}

/// Assigns consecutive partitions to each member; the first members get one more if they do not divide evenly.
fn range<'a>(partitions: usize, members: &[&'a str]) -> impl Iterator<Item = (&'a str, BTreeSet<i32>)> {
    let (each, more) = (partitions / members.len().max(1), partitions % members.len().max(1));
    let start = move |index: usize| index * each + index.min(more);
    members.iter().enumerate().map(move |(index, member)| {
        (*member, (start(index)..start(index + 1)).filter_map(|partition| i32::try_from(partition).ok()).collect())
    })
}

/// The partitions that can be handed out now, each with its member.
fn cooperative_sticky<'a>(
    members: &'a Subscriptions,
    counts: &'a Counts,
) -> impl Iterator<Item = ((&'a str, i32), &'a str)> {
    let mut claims = BTreeMap::<(&str, i32), Vec<&str>>::new();
    for (id, member) in members {
        for (topic, owned) in &member.owned {
            owned.iter().for_each(|index| claims.entry((topic, *index)).or_default().push(id));
        }
    }
    // A partition starts with the member that alone claims it, if that member still wants its topic.
    let (mut owners, mut loads) = (BTreeMap::new(), BTreeMap::<&str, usize>::new());
    for (topic, count) in counts {
        for partition in (0..*count as i32).map(|index| (topic.as_str(), index)) {
            let owner = claims.get(&partition).filter(|ids| ids.len() == 1 && members[ids[0]].topics.contains(topic));
            owner.into_iter().for_each(|ids| *loads.entry(ids[0]).or_default() += 1);
            owners.insert(partition, owner.map(|ids| ids[0]));
        }
    }
    // The partitions without an owner are placed first. After that, each move reduces the imbalance, so the moves end.
    let mut may_move = false;
    loop {
        let mut has_moved = !may_move;
        for ((topic, _), owner) in owners.iter_mut().filter(|(_, owner)| may_move || owner.is_none()) {
            let load = |id: &str| loads.get(id).copied().unwrap_or(0);
            let Some(lightest) = subscribers(members, topic).min_by_key(|id| load(id)) else { continue };
            if owner.is_none_or(|owner| load(owner) > load(lightest) + 1) {
                owner.replace(lightest).into_iter().for_each(|former| *loads.entry(former).or_default() -= 1);
                *loads.entry(lightest).or_default() += 1;
                has_moved = true;
            }
        }
        if !has_moved {
            break;
        }
        may_move = true;
    }
    let placed = owners.into_iter().filter_map(|(partition, owner)| Some((partition, owner?)));
    placed.filter(move |(partition, owner)| claims.get(partition).is_none_or(|ids| ids == &[*owner]))
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    #[test]
    fn range_gives_each_partition_to_one_member() {
        let members = ["a", "b", "c"];
        let parts: Vec<Vec<i32>> = range(5, &members).map(|(_, part)| part.into_iter().collect()).collect();
        assert_eq!(parts, [vec![0, 1], vec![2, 3], vec![4]]);
        assert_eq!(range(1, &members).filter(|(_, part)| part.is_empty()).count(), 2);
    }

    fn pairs(partitions: &Partitions) -> BTreeSet<(&String, i32)> {
        partitions.iter().flat_map(|(topic, indexes)| indexes.iter().map(move |index| (topic, *index))).collect()
    }

    fn topic() -> impl Strategy<Value = String> {
        "[tu]"
    }

    fn subscription() -> impl Strategy<Value = Subscription> {
        let owned = prop::collection::btree_map(topic(), prop::collection::btree_set(0..7, 0..6), 0..3);
        (prop::collection::btree_set(topic(), 1..3), owned).prop_map(|(topics, owned)| Subscription {
            topics,
            owned,
            ..Subscription::default()
        })
    }

    proptest! {
        #[test]
        fn cooperative_members_never_share_a_partition_and_soon_have_all_in_balance(
            mut members in prop::collection::btree_map("[a-d]", subscription(), 1..5),
            (t, u) in (0..7usize, 0..7usize),
        ) {
            let mut counts: Counts = [("t".to_owned(), t), ("u".to_owned(), u)].into();
            counts.retain(|topic, _| subscribers(&members, topic).next().is_some());
            for round in 0.. {
                let mut assigned = Assignor::CooperativeSticky.assign(&members, &counts);
                for (id, partitions) in &assigned {
                    prop_assert!(partitions.keys().all(|topic| members[id].topics.contains(topic)));
                    let others = members.iter().filter(|(other, _)| *other != id);
                    prop_assert!(others.into_iter().all(|(_, other)| pairs(&other.owned).is_disjoint(&pairs(partitions))));
                }
                // Only a member that has lost a partition joins again.
                let mut rejoins = false;
                for (id, member) in &mut members {
                    let new = assigned.remove(id).unwrap_or_default();
                    rejoins |= !pairs(&member.owned).is_subset(&pairs(&new));
                    member.owned = new;
                }
                if !rejoins {
                    break;
                }
                prop_assert!(round < 4);
            }
            let load = |id: &str| pairs(&members[id].owned).len();
            let all: BTreeSet<_> = members.values().flat_map(|member| pairs(&member.owned)).collect();
            let total: usize = counts.values().sum();
            prop_assert_eq!((all.len(), members.keys().map(|id| load(id)).sum::<usize>()), (total, total));
            for (id, member) in &members {
                let mut rivals = member.owned.keys().flat_map(|topic| subscribers(&members, topic));
                prop_assert!(rivals.all(|rival| load(id) <= load(rival) + 1));
            }
        }
    }
}
