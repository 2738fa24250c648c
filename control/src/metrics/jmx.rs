//! Kafka's own metrics, as the Prometheus JMX exporter's rules for Kafka name them.
//!
//! Each Kafka broker is a scrape target. Here one target covers the cluster, so a broker's series have a label `node`.

use super::{Labels, counter, gauge};
use crate::admin::{PartitionView, State};
use crate::requests::Counters;

pub fn record(state: &State, counters: &Counters) {
    // If no broker responds, the counts are unknown, not zero.
    if state.brokers.iter().any(|broker| broker.answers) {
        controller(state);
        replicas(state);
    }
    requests(counters);
    traffic(counters);
}

fn count(state: &State, wanted: impl Fn(&PartitionView) -> bool) -> i64 {
    state.topics.iter().flat_map(|topic| &topic.partitions).filter(|p| wanted(p)).count() as i64
}

fn controller(state: &State) {
    let active = gauge("kafka_controller_kafkacontroller_activecontrollercount", "1 if a controller is active.");
    let unfenced = gauge("kafka_controller_kafkacontroller_activebrokercount", "Brokers that are not fenced.");
    let fenced = gauge("kafka_controller_kafkacontroller_fencedbrokercount", "Brokers that are fenced.");
    let topics = gauge("kafka_controller_kafkacontroller_globaltopiccount", "Number of topics.");
    let partitions = gauge("kafka_controller_kafkacontroller_globalpartitioncount", "Number of partitions.");
    let offline = gauge("kafka_controller_kafkacontroller_offlinepartitionscount", "Partitions without a leader.");
    let imbalance = gauge(
        "kafka_controller_kafkacontroller_preferredreplicaimbalancecount",
        "Partitions that their first replica does not lead.",
    );
    active(&[], state.controller.is_some().into());
    for broker in &state.brokers {
        unfenced(&[], (!broker.fenced).into());
        fenced(&[], broker.fenced.into());
    }
    topics(&[], state.topics.len() as i64);
    partitions(&[], count(state, |_| true));
    offline(&[], count(state, |p| p.leader.is_none()));
    imbalance(&[], count(state, |p| p.leader.as_ref() != p.replicas.first()));
}

fn replicas(state: &State) {
    let hosted = gauge("kafka_server_replicamanager_partitioncount", "Replicas on a broker.");
    let led = gauge("kafka_server_replicamanager_leadercount", "Partitions that a broker leads.");
    let behind = gauge(
        "kafka_server_replicamanager_underreplicatedpartitions",
        "Partitions that a broker leads with a replica outside the ISR.",
    );
    let size = gauge("kafka_log_log_size", "Bytes in the leader's log.");
    for broker in state.brokers.iter().filter(|broker| broker.answers) {
        let labels: &Labels = &[("node", &broker.id)];
        hosted(labels, count(state, |p| p.replicas.contains(&broker.id)));
        led(labels, count(state, |p| p.leader == Some(broker.id)));
        behind(labels, count(state, |p| p.leader == Some(broker.id) && p.isr.len() < p.replicas.len()));
    }
    for topic in &state.topics {
        for p in &topic.partitions {
            if let Some((leader, bytes)) = p.leader.zip(p.size) {
                size(&[("node", &leader), ("partition", &p.partition), ("topic", &topic.name)], bytes);
            }
        }
    }
}

fn requests(counters: &Counters) {
    let requests = counter("kafka_network_requestmetrics_requests_total", "Requests of clients.");
    let errors = counter("kafka_network_requestmetrics_errors_total", "Responses to clients that contain an error.");
    for ((node, api, version), total) in &counters.requests {
        // Kafka counts a consumer's fetch under both names.
        for name in std::iter::once(*api).chain((*api == "Fetch").then_some("FetchConsumer")) {
            requests(&[("node", node), ("request", &name), ("version", version)], total.count);
        }
    }
    for ((node, api, error), total) in &counters.errors {
        errors(&[("error", error), ("node", node), ("request", api)], *total);
    }
}

fn traffic(counters: &Counters) {
    let records = counter("kafka_server_brokertopicmetrics_messagesin_total", "Records accepted from producers.");
    let received = counter("kafka_server_brokertopicmetrics_bytesin_total", "Batch bytes accepted from producers.");
    let sent = counter("kafka_server_brokertopicmetrics_bytesout_total", "Batch bytes sent to consumers.");
    let by_node = counters.topics.iter().flat_map(|(topic, nodes)| nodes.iter().map(move |node| (topic, node)));
    for (topic, (node, total)) in by_node {
        for (metric, value) in [(&records, total.messages_in), (&received, total.bytes_in), (&sent, total.bytes_out)] {
            metric(&[("node", node), ("topic", topic)], value);
            // As in Kafka, the series without a topic is the broker's total.
            metric(&[("node", node)], value);
        }
    }
}
