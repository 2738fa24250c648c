//! Reads Strimzi's resources `Kafka`, `KafkaNodePool` and `KafkaTopic`.
//!
//! Each resource is judged as it is written, and again as each Kustomize overlay changes it. The operator's behaviour
//! was checked in the source of Strimzi 1.2.

mod kustomize;
mod pools;
#[cfg(test)]
mod tests;

use std::collections::HashSet;
use std::path::Path;
use std::sync::Arc;

use self::pools::{Pools, ephemeral_volume};
use crate::common::trees::{
    Collected, entry, explain_all, given, ignore, ignore_all, mapping, matters, template_at, without,
};
use crate::found::{Cluster, Config, Found, Spelling, Topic};
use crate::place::Place;
use crate::repository::{Repository, files_in};
use crate::server::{MIN_ISR, REPLICAS, REPLICATION_FACTOR, ZOOKEEPER};
use crate::settings::Entry;
use crate::source::{Document, Format, Node};
use crate::values::Scalar;
use crate::version::Version;

const GROUP: &str = "kafka.strimzi.io";
const CLUSTER_CONFIG: &str = "spec.kafka.config";
const TOPIC_CONFIG: &str = "spec.config";
/// The services of a cluster are its name with these endings (`KafkaResources`).
const SERVICES: [&str; 4] = ["", "-kafka-bootstrap", "-kafka-brokers", "-kafka-external-bootstrap"];
/// The operator drops options that start like this. These are the prefixes in `KafkaClusterSpec.FORBIDDEN_PREFIXES`
/// that can hide a setting that matters.
const FORBIDDEN: [&str; 4] = [ZOOKEEPER, "broker.", "controller.", "listener."];

#[derive(Clone, Copy, PartialEq, Eq, Hash)]
enum Kind {
    Kafka,
    Pool,
    Topic,
}

impl Kind {
    fn of(name: &str) -> Option<Kind> {
        let kinds = [("Kafka", Kind::Kafka), ("KafkaNodePool", Kind::Pool), ("KafkaTopic", Kind::Topic)];
        kinds.into_iter().find_map(|(own, kind)| (own == name).then_some(kind))
    }
}

#[derive(Clone)]
struct Resource {
    kind: Kind,
    node: Node,
    /// The file that defines it. A patch moves the places in `node`.
    file: Arc<str>,
    /// Whether this is a patch for a resource that was not found.
    is_patch: bool,
}

impl Resource {
    fn of(node: &Node) -> Option<Resource> {
        let kind = Kind::of(node.text_at("kind")?)?;
        let resource = Resource { kind, node: node.clone(), file: node.place.file.clone(), is_patch: false };
        // Other operators use the same kinds.
        let version = node.get("apiVersion")?.scalar()?;
        let looks_right = kind == Kind::Pool || node.at("spec.kafka").is_some() || resource.cluster().is_some();
        let is_strimzi = version.starts_with(GROUP) || !version.is_known() && looks_right;
        // A reference to a resource has no metadata.
        (is_strimzi && node.get("metadata").or(node.get("spec")).is_some()).then_some(resource)
    }

    fn name(&self) -> &str {
        self.node.text_at("metadata.name").unwrap_or("without a name")
    }

    /// A label or an annotation. Their keys have dots.
    fn metadata(&self, group: &str, key: &str) -> Option<&str> {
        self.node.get("metadata")?.get(group)?.get(key)?.text()
    }

    /// The name of the cluster that this is, or belongs to.
    fn cluster(&self) -> Option<String> {
        let name = if self.kind == Kind::Kafka { self.name() } else { self.metadata("labels", "strimzi.io/cluster")? };
        Some(Scalar::of(name).identity())
    }
}

/// The resources anywhere in a document, such as in a `List` or among a chart's `extraDeploy`.
fn resources(document: &Document) -> Vec<Resource> {
    fn search(node: &Node, all: &mut Vec<Resource>) {
        match Resource::of(node) {
            Some(resource) => all.push(resource),
            None => node.items().iter().chain(node.fields().iter().map(|(_, node)| node)).for_each(|n| search(n, all)),
        }
    }
    let mut all = Vec::new();
    if document.text.contains("Kafka") {
        document.parts.iter().for_each(|part| search(part, &mut all));
    }
    all
}

pub(super) fn read(repository: &Repository, found: &mut Found) {
    let mut files = Vec::new();
    for document in repository.documents().filter(|document| matches!(document.format, Format::Yaml | Format::Json)) {
        for part in document.parts.iter().filter(|part| is_installation(part)) {
            explain_all(part, found);
        }
        let own = resources(document);
        if !own.is_empty() {
            found.claim(document);
            own.iter().for_each(|resource| explain_all(&resource.node, found));
            files.push((document, own));
        }
    }
    let overlays = kustomize::overlays(repository, found);
    for (_, own) in &mut files {
        own.retain(|resource| !overlays.patches.contains(&resource.node.place));
    }

    let (mut pools, before) = (Pools::default(), found.clusters.len());
    files.iter().for_each(|(_, own)| pools.add_file(own));
    add_pools_beside_named_files(repository, &files, &overlays.patches, &mut pools);
    for resource in files.iter().flat_map(|(_, own)| own) {
        match resource.kind {
            Kind::Kafka => {
                let cluster = cluster(resource, &pools, "", found);
                let name = resource.cluster().unwrap_or_default();
                let addresses = SERVICES.map(|ending| format!("{name}{ending}")).to_vec();
                found.clusters.push(Cluster { addresses, ..cluster });
            }
            Kind::Topic => topic(resource, resource.cluster(), found),
            Kind::Pool => {}
        }
    }
    for (nth, (folder, own)) in overlays.results.iter().enumerate() {
        read_overlay(nth, folder, own, found);
    }
    // The size matters only to a cluster that is taken for development.
    if found.clusters[before..].iter().any(|cluster| cluster.brokers == Some(1)) {
        for place in &overlays.stray_sizes {
            found.unread(place, "This patch resizes a node pool that was not found.");
        }
    }
}

/// The clusters of an overlay get addresses that only its own topics use.
fn read_overlay(nth: usize, folder: &Path, own: &[Resource], found: &mut Found) {
    let mut pools = Pools::default();
    pools.add_overlay(own);
    let clusters = || own.iter().filter(|resource| resource.kind == Kind::Kafka);
    let names: HashSet<String> = clusters().filter_map(Resource::cluster).collect();
    let address = |name: String| if names.contains(&name) { format!("overlay-{nth}/{name}") } else { name };
    let suffix = folder.file_name().map(|name| format!(" in overlay {}", name.to_string_lossy())).unwrap_or_default();
    for resource in clusters() {
        let cluster = cluster(resource, &pools, &suffix, found);
        found.clusters.push(Cluster { addresses: resource.cluster().map(address).into_iter().collect(), ..cluster });
    }
    for resource in own.iter().filter(|resource| resource.kind == Kind::Topic) {
        let only = || names.iter().next().filter(|_| names.len() == 1).cloned();
        topic(resource, resource.cluster().or_else(only).map(address), found);
    }
}

/// If the user names only the file of a cluster, its node pools still decide how many brokers it has.
fn add_pools_beside_named_files(
    repository: &Repository,
    files: &[(&Document, Vec<Resource>)],
    patches: &HashSet<Place>,
    pools: &mut Pools,
) {
    let named: HashSet<_> = repository.named.iter().collect();
    let has_cluster = |own: &[Resource]| own.iter().any(|resource| resource.kind == Kind::Kafka);
    let alone = files.iter().filter(|(document, own)| named.contains(&document.place) && has_cluster(own));
    let folders: HashSet<&Path> = alone.map(|(document, _)| &*document.folder).collect();
    for path in
        folders.into_iter().flat_map(files_in).filter(|path| Format::of(&path.to_string_lossy()) == Some(Format::Yaml))
    {
        if let Some(sibling) = repository.load(&path, Format::Yaml).ok().flatten().filter(|d| !named.contains(&d.place))
        {
            let mut own = resources(&sibling);
            own.retain(|resource| !patches.contains(&resource.node.place));
            pools.add_file(&own);
        }
    }
}

/// The operator's CRDs and its OLM package mention settings, in descriptions and examples, but set none.
fn is_installation(part: &Node) -> bool {
    match part.text_at("kind") {
        Some("CustomResourceDefinition") => {
            part.text_at("spec.group").is_some_and(|group| group.ends_with("strimzi.io"))
        }
        Some("ClusterServiceVersion") => {
            let owned = part.at("spec.customresourcedefinitions.owned").map(Node::items).unwrap_or_default();
            owned.iter().any(|definition| definition.text_at("name").is_some_and(|name| name.ends_with(GROUP)))
        }
        _ => false,
    }
}

fn cluster(resource: &Resource, pools: &Pools, suffix: &str, found: &mut Found) -> Cluster {
    let (node, pooled) = (&resource.node, pools.brokers_near(resource));
    let mut settings = Collected::default();
    // The operator writes this value itself since Strimzi 0.48 (`KafkaConfiguration.DEFAULTS`). It adds no other.
    settings.entries.push(Entry::default_of("Strimzi", MIN_ISR, "1"));
    settings.add_template(template_at(node, CLUSTER_CONFIG));
    if let Some(config) = node.at(CLUSTER_CONFIG) {
        settings.add(&allowed(config, found), found);
    }
    // Cruise Control and the Topic Operator have settings for topics of their own.
    let elsewhere = without(node, &["metadata", "status", CLUSTER_CONFIG, "spec.cruiseControl", "spec.entityOperator"]);
    ignore_all(&elsewhere, "Strimzi takes a broker's settings only from spec.kafka.config", found);

    let place = &node.at(CLUSTER_CONFIG).or(node.at("spec.kafka")).unwrap_or(node).place;
    // Kubernetes rejects a cluster without listeners, so this is a part of one.
    let is_part = node.at("spec.kafka.listeners").is_none() && template_at(node, "spec.kafka.listeners").is_none();
    let zookeeper = given(node, "spec.zookeeper")
        .filter(|_| resource.metadata("annotations", "strimzi.io/kraft") != Some("enabled"));
    let brokers = brokers(resource, pooled, zookeeper.is_some());
    let has = |name| settings.entries.iter().any(|entry| entry.key == name && entry.place().is_some());
    if is_part && !resource.is_patch && !(has(MIN_ISR) && has(REPLICAS)) && settings.unread.is_empty() {
        let why = "This is only a part of a Kafka resource, since it has no listeners. The rest was not found.";
        settings.unread.push((place.clone(), why.to_owned()));
    }
    let is_partial = brokers != Some(1) && settings.report(found) || is_part || resource.is_patch;
    let spelling = Spelling::prefixed(&format!("{CLUSTER_CONFIG}."));
    let config = Config { is_partial, ..Config::new(place, settings.entries, spelling) };
    Cluster {
        brokers,
        ephemeral: match pooled {
            Some(_) => pools.ephemeral_near(resource),
            None => node.at("spec.kafka.storage").and_then(ephemeral_volume),
        },
        version: version(node),
        zookeeper: zookeeper.map(|node| node.place.clone()),
        ..Cluster::new(format!("cluster {}{suffix}", resource.name()), config)
    }
}

/// A cluster's `config` without the options that the operator forbids.
fn allowed(config: &Node, found: &mut Found) -> Node {
    let is_forbidden = |key: &str| FORBIDDEN.iter().any(|prefix| key.to_lowercase().starts_with(prefix));
    let (forbidden, others): (Vec<_>, Vec<_>) = config.fields().iter().cloned().partition(|(key, _)| is_forbidden(key));
    for entry in forbidden.iter().map(|(key, node)| entry(key, node)) {
        if entry.key == ZOOKEEPER || matters(&entry) {
            ignore(&entry, "Strimzi forbids this option", found);
        }
    }
    if forbidden.is_empty() { config.clone() } else { mapping(&config.place, others) }
}

/// Until Strimzi 0.47 an annotation switches node pools on, and `replicas` counts without it. Later only pools count.
fn brokers(resource: &Resource, pooled: Option<Option<u32>>, has_zookeeper: bool) -> Option<u32> {
    let own = resource.node.text_at("spec.kafka.replicas").and_then(|count| count.parse().ok());
    match resource.metadata("annotations", "strimzi.io/node-pools") {
        Some("disabled") => own,
        None if has_zookeeper || pooled.is_none() => own,
        _ => pooled.flatten(),
    }
}

/// The operator formats a cluster with `metadataVersion` (`kafka_run.sh`), so that version decides the feature levels.
fn version(node: &Node) -> Option<(Version, Place)> {
    let paths = ["spec.kafka.metadataVersion", "spec.kafka.version", "status.kafkaVersion", "spec.kafka.image"];
    paths.into_iter().find_map(|path| {
        let node = node.at(path)?;
        let text = if path.ends_with("image") { node.text()?.rsplit_once("-kafka-")?.1 } else { node.text()? };
        Some((Version::at_start_of(text)?, node.place.clone()))
    })
}

/// Without `replicas`, the operator asks for the cluster's default (`TopicOperatorUtil`).
fn topic(resource: &Resource, cluster: Option<String>, found: &mut Found) {
    let node = &resource.node;
    let mut settings = Collected::default();
    settings.add_template(template_at(node, "spec.replicas").or(template_at(node, TOPIC_CONFIG)));
    settings
        .entries
        .extend(given(node, "spec.replicas").map(|count| entry("replicas", count).renamed(REPLICATION_FACTOR)));
    if let Some(config) = node.at(TOPIC_CONFIG) {
        settings.add(config, found);
    }
    let why = "Strimzi takes a topic's settings only from spec.replicas and spec.config";
    ignore_all(&without(node, &["metadata", "status", TOPIC_CONFIG]), why, found);
    let spelling = Spelling::new(|key, value| match key {
        REPLICATION_FACTOR => ("spec.replicas".to_owned(), value.to_owned()),
        _ => (format!("{TOPIC_CONFIG}.{key}"), value.to_owned()),
    });
    let is_partial = settings.report(found) || resource.is_patch;
    let config =
        Config { is_partial, ..Config::new(&node.get("spec").unwrap_or(node).place, settings.entries, spelling) };
    let name = node.text_at("spec.topicName").unwrap_or(resource.name());
    found.topics.push(Topic { name: format!("topic {name}"), cluster, config });
}
