//! The server-side assignors: `uniform`, which moves as few partitions as possible, and `range`, which gives each
//! member the same range of each topic (KIP-848, `UniformAssignor`, `RangeAssignor`).

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet, BinaryHeap};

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
#[derive(Clone, Copy, Debug)]
pub(super) struct Subscriber<'a> {
    pub(super) instance: Option<&'a str>,
    pub(super) topics: &'a BTreeSet<Uuid>,
    /// Its current target.
    pub(super) before: &'a Assignment,
}

/// Partitions, each as its topic's id and its index.
pub(super) type Partitions = Vec<(Uuid, i32)>;

/// The target of each member, ascending. The members must be in the order of their ids, which decides ties. `counts`
/// has the number of partitions of each subscribed topic.
pub(super) fn assign(assignor: &str, members: &[Subscriber<'_>], counts: &BTreeMap<Uuid, i32>) -> Vec<Partitions> {
    match assignor {
        "range" => range(members, counts),
        _ => uniform(members, counts),
    }
}

/// The partitions of an assignment, ascending.
pub(super) fn partitions_of(assignment: &Assignment) -> impl Iterator<Item = (Uuid, i32)> {
    assignment.iter().flat_map(|(topic, indexes)| indexes.iter().map(|index| (*topic, *index)))
}

pub(super) fn by_topic(partitions: &Partitions) -> Assignment {
    let mut assignment = Assignment::new();
    for (topic, partition) in partitions {
        assignment.entry(*topic).or_default().insert(*partition);
    }
    assignment
}

/// Static members are ordered by instance id, not member id, so that they keep their ranges.
fn range(members: &[Subscriber<'_>], counts: &BTreeMap<Uuid, i32>) -> Vec<Partitions> {
    let mut targets = vec![Partitions::new(); members.len()];
    let mut order = Vec::from_iter(members.iter().zip(&mut targets));
    order.sort_by_key(|(member, _)| (member.instance.is_none(), member.instance));
    for (topic, count) in counts {
        let readers = Vec::from_iter(order.iter_mut().filter(|(member, _)| member.topics.contains(topic)));
        let Ok(number) = i32::try_from(readers.len()) else { continue };
        let mut next = 0;
        for (place, (_, target)) in (0..).zip(readers) {
            let end = next + count / number + i32::from(place < count % number);
            target.extend((next..end).map(|index| (*topic, index)));
            next = end;
        }
    }
    targets
}

/// Which partitions of each topic no member has yet.
type Free = BTreeMap<Uuid, Vec<bool>>;

/// Each member first keeps its partitions up to its share. The rest go to the members with the fewest partitions. Then
/// partitions move one at a time to a subscriber that has at least two fewer than their owner, until no such move is
/// left.
fn uniform(members: &[Subscriber<'_>], counts: &BTreeMap<Uuid, i32>) -> Vec<Partitions> {
    let mut free: Free = counts.iter().map(|(topic, count)| (*topic, vec![true; *count as usize])).into_map();
    let total: usize = free.values().map(Vec::len).sum();
    let same = members.iter().zip(members.iter().skip(1)).all(|(one, next)| one.topics == next.topics);
    // With equal subscriptions each member gets `share` partitions, and `extra` members get one more.
    let (share, mut extra) = match members.len() {
        0 => return Vec::new(),
        number if same => (total / number, total % number),
        _ => (total, 0),
    };
    let mut targets = vec![Partitions::new(); members.len()];
    let with_count = |(member, target)| (still_subscribed(member).count(), member, target);
    let mut order = Vec::from_iter(members.iter().zip(&mut targets).map(with_count));
    // Members with the most partitions keep the larger shares, so that nothing moves without need.
    order.sort_by_key(|(had, ..)| Reverse(*had));
    for (had, member, target) in order {
        let may_keep = if extra > 0 && had > share { share + 1 } else { share };
        target.extend(still_subscribed(member).filter(|partition| take(&mut free, *partition)).take(may_keep));
        extra -= usize::from(target.len() > share).min(extra);
    }
    give_out(&free, members, &mut targets);
    while !same && balance(members, &mut targets) {}
    targets.iter_mut().for_each(|target| target.sort_unstable());
    targets
}

/// The partitions in the member's current target whose topics it still subscribes to.
fn still_subscribed(member: &Subscriber<'_>) -> impl Iterator<Item = (Uuid, i32)> {
    partitions_of(member.before).filter(|(topic, _)| member.topics.contains(topic))
}

/// Marks a partition as taken, and returns whether it was free.
fn take(free: &mut Free, (topic, index): (Uuid, i32)) -> bool {
    let is_free = free.get_mut(&topic).and_then(|indexes| indexes.get_mut(index as usize));
    is_free.is_some_and(|is_free| std::mem::replace(is_free, false))
}

/// Gives each free partition to the subscriber that has the fewest. Topics with few subscribers come first.
fn give_out(free: &Free, members: &[Subscriber<'_>], targets: &mut [Partitions]) {
    let readers = |topic: &Uuid| members.iter().filter(|member| member.topics.contains(topic)).count();
    let with_free = free.iter().filter(|(_, is_free)| is_free.contains(&true));
    let by_readers = with_free.map(|(topic, is_free)| ((readers(topic), *topic), is_free)).into_map();
    for ((_, topic), is_free) in by_readers {
        let subscribers = members.iter().zip(&*targets).enumerate().filter(|(_, (one, _))| one.topics.contains(&topic));
        let mut loads = BinaryHeap::from_iter(subscribers.map(|(place, (_, target))| Reverse((target.len(), place))));
        for (index, _) in (0..).zip(is_free).filter(|(_, is_free)| **is_free) {
            let Some(Reverse((load, place))) = loads.pop() else { break };
            if let Some(target) = targets.get_mut(place) {
                target.push((topic, index));
            }
            loads.push(Reverse((load + 1, place)));
        }
    }
}

/// Moves one partition to a member that has at least two fewer than its owner. Each move makes the counts more even, so
/// the balancing terminates.
fn balance(members: &[Subscriber<'_>], targets: &mut [Partitions]) -> bool {
    // By subscription, the lowest load for which nothing could be moved. A higher load need not be tried.
    let mut tried: BTreeMap<&BTreeSet<Uuid>, usize> = BTreeMap::new();
    let found = members.iter().zip(&*targets).enumerate().find_map(|(to, (member, own))| {
        if tried.get(member.topics).is_some_and(|load| *load <= own.len()) {
            return None;
        }
        tried.insert(member.topics, own.len());
        let mut larger = targets.iter().enumerate().filter(|(_, theirs)| theirs.len() >= own.len() + 2);
        larger.find_map(|(from, theirs)| {
            let movable = theirs.iter().filter(|(topic, _)| member.topics.contains(topic)).min()?;
            Some((from, to, *movable))
        })
    });
    let Some((from, to, partition)) = found else { return false };
    let Ok([from, to]) = targets.get_disjoint_mut([from, to]) else { return false };
    from.retain(|own| *own != partition);
    to.push(partition);
    true
}
