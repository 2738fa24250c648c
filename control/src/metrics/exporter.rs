//! The metrics that kafka_exporter reports: what a client can see of brokers, topics and groups.

use super::{Labels, gauge};
use crate::admin::State;

pub fn record(state: &State) {
    brokers(state);
    topics(state);
    groups(state);
}

fn brokers(state: &State) {
    let brokers = gauge("kafka_brokers", "Brokers that respond and are not fenced.");
    let info = gauge("kafka_broker_info", "1 for each broker that responds and is not fenced.");
    brokers(&[], 0);
    for broker in state.brokers.iter().filter(|broker| broker.answers && !broker.fenced) {
        brokers(&[], 1);
        info(&[("address", &broker.address), ("id", &broker.id)], 1);
    }
}

fn topics(state: &State) {
    let partitions = gauge("kafka_topic_partitions", "Number of partitions.");
    let current = gauge("kafka_topic_partition_current_offset", "The high watermark.");
    let oldest = gauge("kafka_topic_partition_oldest_offset", "The log start offset.");
    let replicas = gauge("kafka_topic_partition_replicas", "Number of replicas.");
    let in_sync = gauge("kafka_topic_partition_in_sync_replica", "Size of the ISR.");
    let leader = gauge("kafka_topic_partition_leader", "The leader's node.id.");
    let preferred = gauge("kafka_topic_partition_leader_is_preferred", "1 if the first replica leads.");
    let behind = gauge("kafka_topic_partition_under_replicated_partition", "1 if a replica is outside the ISR.");
    for topic in &state.topics {
        partitions(&[("topic", &topic.name)], topic.partitions.len() as i64);
        for p in &topic.partitions {
            let labels: &Labels = &[("partition", &p.partition), ("topic", &topic.name)];
            replicas(labels, p.replicas.len() as i64);
            in_sync(labels, p.isr.len() as i64);
            preferred(labels, (p.leader.as_ref() == p.replicas.first()).into());
            behind(labels, (p.isr.len() < p.replicas.len()).into());
            for (metric, value) in
                [(&leader, p.leader.map(i64::from)), (&current, p.high_watermark), (&oldest, p.log_start)]
            {
                if let Some(value) = value {
                    metric(labels, value);
                }
            }
        }
    }
}

fn groups(state: &State) {
    let members = gauge("kafka_consumergroup_members", "Number of members.");
    let current = gauge("kafka_consumergroup_current_offset", "The committed offset.");
    let current_sum = gauge("kafka_consumergroup_current_offset_sum", "Sum of a topic's committed offsets.");
    let lag = gauge("kafka_consumergroup_lag", "Offsets left to consume up to the high watermark.");
    let lag_sum = gauge("kafka_consumergroup_lag_sum", "Sum of a topic's known lags.");
    for group in &state.groups {
        members(&[("consumergroup", &group.id)], group.members.len() as i64);
        for o in &group.offsets {
            for (each, sum, value) in [(&current, &current_sum, o.committed), (&lag, &lag_sum, o.lag)] {
                if let Some(value) = value {
                    each(&[("consumergroup", &group.id), ("partition", &o.partition), ("topic", &o.topic)], value);
                    sum(&[("consumergroup", &group.id), ("topic", &o.topic)], value);
                }
            }
        }
    }
}
