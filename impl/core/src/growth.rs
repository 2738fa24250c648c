//! Adds replicas to a topic when its cluster has grown.

use std::collections::BTreeMap;

use bellwether_trace::{IntoMap as _, NodeId};

use crate::{MetadataImage, Topic};

/// The partitions of a topic that can get more replicas, with their full new assignments: `factor` replicas, or as many
/// as there are brokers. Existing replicas stay, and stay first. New ones go to other racks if possible, and to the
/// brokers with the fewest replicas of this topic. Partitions that are being reassigned are skipped.
pub fn more_replicas(image: &MetadataImage, topic: &Topic, factor: usize) -> BTreeMap<i32, Vec<NodeId>> {
    let rack = |id: NodeId| image.broker(id).and_then(|broker| broker.rack.as_deref());
    let active = image.brokers().iter().filter(|(_, broker)| broker.active());
    let mut load: BTreeMap<NodeId, usize> = active.map(|(id, _)| (*id, 0)).into_map();
    for replica in topic.partitions.values().flat_map(|state| &state.replicas) {
        load.entry(*replica).and_modify(|count| *count += 1);
    }
    let mut grown = BTreeMap::new();
    for (index, state) in &topic.partitions {
        let mut replicas = state.replicas.clone();
        let moves = !state.adding.is_empty() || !state.removing.is_empty();
        while !moves && replicas.len() < factor {
            let in_rack = |id: NodeId| rack(id).is_some() && replicas.iter().any(|other| rack(*other) == rack(id));
            let free = load.iter_mut().filter(|(id, _)| !replicas.contains(id));
            let Some((id, count)) = free.min_by_key(|(id, count)| (in_rack(**id), **count, **id)) else { break };
            *count += 1;
            replicas.push(*id);
        }
        if replicas.len() > state.replicas.len() {
            grown.insert(*index, replicas);
        }
    }
    grown
}

#[cfg(test)]
mod tests {
    use bellwether_trace::{PartitionState, TopicId};

    use super::*;
    use crate::{MetadataRecord, TopicDefaults};

    /// Brokers with their racks, all but the last one unfenced, and a topic with these replicas.
    fn grown(brokers: &[(NodeId, Option<&str>)], rows: &[&[NodeId]], adding: &[NodeId]) -> Vec<(i32, Vec<NodeId>)> {
        let mut image = MetadataImage::new(TopicDefaults::default());
        let topic = TopicId(1);
        let mut records = vec![MetadataRecord::Topic { name: "t".into(), id: topic, configs: BTreeMap::new() }];
        for (broker, rack) in brokers {
            let (broker, rack) = (*broker, rack.map(str::to_owned));
            records.push(MetadataRecord::RegisterBroker { broker, incarnation: 1, listeners: BTreeMap::new(), rack });
        }
        records
            .extend(brokers.iter().rev().skip(1).map(|(broker, _)| MetadataRecord::UnfenceBroker { broker: *broker }));
        for (partition, replicas) in (0..).zip(rows) {
            let (replicas, adding) = (replicas.to_vec(), adding.to_vec());
            let state = PartitionState { replicas, adding, ..PartitionState::default() };
            records.push(MetadataRecord::Partition { topic, partition, state });
        }
        image.apply_batch(0, &records).unwrap();
        more_replicas(&image, image.topic(topic).unwrap(), 3).into_iter().collect()
    }

    #[test]
    fn new_replicas_are_spread_over_the_active_brokers() {
        let four = [(1, None), (2, None), (3, None), (4, None), (9, None)];
        let rows = grown(&four, &[&[1], &[1], &[1], &[4, 1, 2]], &[]);
        assert_eq!(rows, [(0, vec![1, 3, 2]), (1, vec![1, 3, 4]), (2, vec![1, 2, 3])]);
        assert_eq!(grown(&[(1, None), (2, None), (9, None)], &[&[1], &[2, 1]], &[]), [(0, vec![1, 2])]);
        assert_eq!(grown(&[(1, None), (9, None)], &[&[1]], &[]), []);
    }

    #[test]
    fn new_replicas_prefer_other_racks() {
        let racks = [(1, Some("a")), (2, Some("a")), (3, Some("b")), (4, Some("b")), (9, None)];
        assert_eq!(grown(&racks, &[&[1]], &[]), [(0, vec![1, 3, 2])]);
    }

    #[test]
    fn partitions_being_reassigned_are_skipped() {
        assert_eq!(grown(&[(1, None), (2, None), (3, None), (9, None)], &[&[1, 2]], &[2]), []);
    }
}
