//! Recognises the values of Bitnami's chart by their keys, where no file names the chart.
//!
//! Other charts and applications also have a `kafka:` block with a `replicaCount`, so one common key is not enough.

use std::sync::LazyLock;

use regex_automata::meta::Regex;

use super::bitnami::{NAMED_SETTINGS, in_any_role};
use crate::repository::words;
use crate::source::Node;

/// Each of these is enough.
const DISTINCTIVE: [&str; 12] = [
    "controller.controllerOnly",
    "listeners.client.protocol",
    "listeners.controller.protocol",
    "listeners.interbroker",
    "sasl.interbroker",
    "sasl.enabledMechanisms",
    "sasl.client.users",
    "auth.clientProtocol",
    "auth.interBrokerProtocol",
    "provisioning.topics",
    "allowPlaintextListener",
    "externalAccess.controller",
];
/// These show that the values are for Kafka's brokers.
const OF_KAFKA: [&str; 3] = ["autoCreateTopicsEnable", "deleteTopicEnable", "logRetentionHours"];
/// These show that the values are for a chart that runs servers.
const OF_CHARTS: [&str; 7] = [
    "replicaCount",
    "controller.replicaCount",
    "broker.replicaCount",
    "zookeeper.enabled",
    "zookeeper.replicaCount",
    "externalZookeeper.servers",
    "heapOpts",
];
/// Bitnami's chart has none of these.
const FOREIGN: [&str; 12] = [
    "replicas",
    "brokers",
    "bootstrapServers",
    "configurationOverrides",
    "envOverrides",
    "env",
    "environment",
    "ingress",
    "autoscaling",
    "topics",
    "storage",
    "clusterName",
];

static BROKER_SETTINGS: LazyLock<Regex> = LazyLock::new(|| {
    words(
        r"replication\.factor|insync\.replicas|unclean\.leader|num\.partitions|topics?\.enable|
          log\.retention|message\.max",
    )
});

/// Whether these are all the values of the chart, as in a copy that was renamed.
pub(super) fn are_of_a_copy(values: &Node) -> bool {
    DISTINCTIVE.iter().filter(|path| values.at(path).is_some()).count() > 3
}

/// `is_named_kafka` says whether the key or the file that holds these values has Kafka in its name.
pub(super) fn are_bitnamis(values: &Node, is_named_kafka: bool) -> bool {
    let count = |paths: &[&str]| paths.iter().filter(|path| values.at(path).is_some()).count();
    let mentions = |keys: &[&str], pattern: &dyn Fn(&str) -> bool| {
        let sections = keys.iter().flat_map(|key| in_any_role(values, key));
        sections.flat_map(Node::entries).any(|entry| pattern(&entry.key) || pattern(&entry.value))
    };
    let has_settings = |keys| mentions(keys, &|text| BROKER_SETTINGS.is_match(text));
    if count(&DISTINCTIVE) > 0 || has_settings(&["extraConfig", "extraConfigYaml", "overrideConfiguration"]) {
        return true;
    }
    let image = values.text_at("image.repository");
    let is_other_image = image
        .is_some_and(|image| !image.ends_with("kafka") || image.contains("confluent") || image.contains("apache/"));
    if count(&FOREIGN) > 0 || is_other_image || values.text_at("image").is_some() {
        return false;
    }
    let has_variables = mentions(&["extraEnvVars"], &|text| text.starts_with("KAFKA_CFG_"));
    let is_for_brokers = has_variables || count(&["kraft.enabled", "offsetsTopicReplicationFactor"]) > 0;
    let may_be_for_brokers = count(&OF_KAFKA) + count(&NAMED_SETTINGS.map(|(key, _)| key)) > 0
        || image.is_some_and(|image| image.contains("bitnami"))
        || has_settings(&["config"]);
    is_for_brokers
        || may_be_for_brokers && count(&OF_CHARTS) > 0
        || is_named_kafka && (count(&OF_CHARTS) > 1 || counts_roles(values))
}

pub(super) fn counts_roles(values: &Node) -> bool {
    values.at("controller.replicaCount").or(values.at("broker.replicaCount")).is_some()
}
