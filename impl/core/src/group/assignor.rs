//! The server-side assignors: `uniform`, which moves as few partitions as possible, and `range`, which gives each
//! member the same range of each topic (KIP-848, `UniformAssignor`, `RangeAssignor`).

use std::collections::{BTreeMap, BTreeSet};

use bellwether_trace::IntoMap as _;
use bellwether_wire::Uuid;
use bellwether_wire::coordinator::Assignment;

/// The names of the assignors, in the order of Kafka's default configuration.
pub(super) const ASSIGNORS: [&str; 2] = ["uniform", "range"];

/// The assignor that an entry of group.consumer.assignors selects. The entry is the assignor's name, or the name of
/// Kafka's class.
pub(super) fn named(entry: &str) -> Option<&'static str> {
    match entry.strip_prefix("org.apache.kafka.coordinator.group.assignor.") {
        Some("UniformAssignor") => Some("uniform"),
        Some("RangeAssignor") => Some("range"),
        _ => ASSIGNORS.into_iter().find(|name| *name == entry),
    }
}

/// A member as an assignor sees it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct Subscriber {
    pub(super) id: String,
    pub(super) instance: Option<String>,
    pub(super) topics: BTreeSet<Uuid>,
    /// Its current target.
    pub(super) before: Assignment,
}

/// Targets by member id. `partitions` has the number of partitions of each subscribed topic.
pub(super) fn assign(
    assignor: &str,
    members: &[Subscriber],
    partitions: &BTreeMap<Uuid, i32>,
) -> BTreeMap<String, Assignment> {
    match assignor {
        "range" => range(members, partitions),
        _ => uniform(members, partitions),
    }
}

/// Static members are ordered by instance id, not member id, so that they keep their ranges.
fn range(members: &[Subscriber], partitions: &BTreeMap<Uuid, i32>) -> BTreeMap<String, Assignment> {
    let mut order: Vec<&Subscriber> = members.iter().collect();
    order.sort_by_key(|m| (m.instance.is_none(), m.instance.clone(), m.id.clone()));
    let mut targets: BTreeMap<String, Assignment> = members.iter().map(|m| (m.id.clone(), BTreeMap::new())).into_map();
    for (topic, count) in partitions {
        let readers: Vec<_> = order.iter().filter(|m| m.topics.contains(topic)).collect();
        let Ok(number) = i32::try_from(readers.len()) else { continue };
        let mut next = 0;
        for (at, reader) in readers.iter().enumerate() {
            let more = i32::from((at as i32) < count % number);
            let end = next + count / number + more;
            if next < end
                && let Some(target) = targets.get_mut(&reader.id)
            {
                target.insert(*topic, (next..end).collect());
            }
            next = end;
        }
    }
    targets
}

/// Each member first keeps its partitions up to its share. The rest go to the members with the fewest partitions. Then
/// partitions move one at a time to a subscriber that has at least two fewer than their owner, until no such move is
/// left.
fn uniform(members: &[Subscriber], partitions: &BTreeMap<Uuid, i32>) -> BTreeMap<String, Assignment> {
    let mut targets: BTreeMap<&str, BTreeSet<(Uuid, i32)>> = BTreeMap::new();
    let mut free: BTreeSet<(Uuid, i32)> = BTreeSet::new();
    free.extend(partitions.iter().flat_map(|(topic, count)| (0..*count).map(|p| (*topic, p))));
    let total = free.len();
    let same = members.iter().zip(members.iter().skip(1)).all(|(one, next)| one.topics == next.topics);
    // With equal subscriptions each member gets `share` partitions, and `extra` members get one more.
    let (share, mut extra) = match members.len() {
        0 => return BTreeMap::new(),
        number if same => (total / number, total % number),
        _ => (total, 0),
    };
    // Members with the most partitions keep the larger shares, so that nothing moves without need.
    let mut order: Vec<&Subscriber> = members.iter().collect();
    let kept =
        |m: &Subscriber| m.before.iter().filter(|(t, _)| m.topics.contains(*t)).map(|(_, p)| p.len()).sum::<usize>();
    order.sort_by_key(|m| (std::cmp::Reverse(kept(m)), m.id.clone()));
    for member in &order {
        let mut keeps = BTreeSet::new();
        let may = if extra > 0 && kept(member) > share { share + 1 } else { share };
        for (topic, before) in member.before.iter().filter(|(topic, _)| member.topics.contains(*topic)) {
            for partition in before {
                if keeps.len() < may && free.remove(&(*topic, *partition)) {
                    keeps.insert((*topic, *partition));
                }
            }
        }
        extra -= usize::from(keeps.len() > share).min(extra);
        targets.insert(&member.id, keeps);
    }
    // Partitions that few members can take come first.
    let readers = |topic: &Uuid| members.iter().filter(|m| m.topics.contains(topic)).count();
    let mut rest: Vec<(Uuid, i32)> = free.into_iter().collect();
    rest.sort_by_key(|(topic, partition)| (readers(topic), *topic, *partition));
    for (topic, partition) in rest {
        let load = |m: &&Subscriber| (targets.get(m.id.as_str()).map_or(0, BTreeSet::len), m.id.clone());
        let emptiest = members.iter().filter(|m| m.topics.contains(&topic)).min_by_key(load);
        if let Some(target) = emptiest.and_then(|m| targets.get_mut(m.id.as_str())) {
            target.insert((topic, partition));
        }
    }
    if !same {
        while balance(members, &mut targets) {}
    }
    targets.into_iter().map(|(id, partitions)| (id.to_string(), by_topic(&partitions))).into_map()
}

/// Moves one partition to a member that has at least two fewer than its owner. Each move makes the counts more even, so
/// the balancing terminates.
fn balance(members: &[Subscriber], targets: &mut BTreeMap<&str, BTreeSet<(Uuid, i32)>>) -> bool {
    for to in members {
        let has = targets.get(to.id.as_str()).map_or(0, BTreeSet::len);
        let from = members.iter().filter(|m| m.id != to.id).find_map(|from| {
            let theirs = targets.get(from.id.as_str())?;
            let movable = theirs.iter().find(|(topic, _)| to.topics.contains(topic))?;
            (theirs.len() >= has + 2).then_some((from.id.as_str(), *movable))
        });
        if let Some((from, partition)) = from {
            if let Some(target) = targets.get_mut(from) {
                target.remove(&partition);
            }
            if let Some(target) = targets.get_mut(to.id.as_str()) {
                target.insert(partition);
            }
            return true;
        }
    }
    false
}

fn by_topic(partitions: &BTreeSet<(Uuid, i32)>) -> Assignment {
    let mut assignment = Assignment::new();
    for (topic, partition) in partitions {
        assignment.entry(*topic).or_default().insert(*partition);
    }
    assignment
}
