//! Does what the templates of Bitnami's chart do with its values. They were checked in versions 23, 24, 31 and 32.4.
//!
//! | chart | brokers | settings |
//! |---|---|---|
//! | up to 23 | `replicaCount` | values such as `defaultReplicationFactor`, and then `extraEnvVars` |
//! | 24 to 31 | `controller.replicaCount` and `broker.replicaCount` | `extraConfig`, and then `extraConfigYaml` |
//! | from 32 | the same | `overrideConfiguration` |
//!
//! In each of them, `config` or `existingConfigmap` replaces the file that the chart would write.

mod settings;
mod versions;

use self::settings::source_keys;
pub(super) use self::versions::ChartVersion;
use self::versions::{KRAFT_BY_DEFAULT, Release, WITH_ROLES, WITHOUT_ZOOKEEPER};
use super::Values;
use crate::common::trees::{Collected, entry, explain_all, given, ignore, ignore_all, template_at, without};
use crate::found::{Cluster, Config, Found, Spelling, Topic};
use crate::place::Place;
use crate::server::{
    MIN_ISR, OFFSETS_REPLICAS, REPLICAS, REPLICATION_FACTOR, TRANSACTIONS_MIN_ISR, TRANSACTIONS_REPLICAS, UNCLEAN,
};
use crate::settings::{Entry, Origin};
use crate::source::Node;
use crate::values::is_known;
use crate::version::Version;

const OWNER: &str = "Bitnami's chart";
const CONTROLLER: &str = "controller";
const BROKER: &str = "broker";
/// The role of all nodes in a chart up to 23.
const NO_ROLE: &str = "";
/// The values of charts up to 23 that are settings (`statefulset.yaml`). Each has the default 1.
pub(super) const NAMED_SETTINGS: [(&str, &str); 4] = [
    ("defaultReplicationFactor", REPLICAS),
    ("offsetsTopicReplicationFactor", OFFSETS_REPLICAS),
    ("transactionStateLogReplicationFactor", TRANSACTIONS_REPLICAS),
    ("transactionStateLogMinIsr", TRANSACTIONS_MIN_ISR),
];
/// Values that hold commands or other resources. They are left to other readers.
#[rustfmt::skip]
const NOT_READ: [&str; 12] = [
    "extraDeploy", "sidecars", "initContainers", "command", "args",
    "controller.command", "controller.args", "broker.command", "broker.args",
    "provisioning.extraProvisioningCommands", "provisioning.preScript", "provisioning.postScript",
];

/// The values for a key in each role, and the common one.
pub(super) fn in_any_role<'a>(values: &'a Node, key: &'a str) -> impl Iterator<Item = &'a Node> {
    let roles = [CONTROLLER, BROKER].into_iter().filter_map(|role| values.get(role));
    roles.chain([values]).filter_map(move |scope| scope.get(key))
}

/// Whether the value at a path can change the brokers, their settings or their topics.
pub(super) fn may_matter(path: &str) -> bool {
    let named = NAMED_SETTINGS.iter().map(|(key, _)| *key);
    let mut keys = source_keys().chain(named).chain(["replicaCount", "controllerOnly", "provisioning"]);
    [CONTROLLER, BROKER].contains(&path) || keys.any(|key| path.contains(key))
}

fn path_of(role: &str, key: &str) -> String {
    if role == NO_ROLE { key.to_owned() } else { format!("{role}.{key}") }
}

/// One installation of the chart.
struct Installation<'a> {
    values: Node,
    /// What a repair writes before the chart's keys. Empty unless there are no values to add them to.
    path: &'a str,
    version: Option<ChartVersion>,
    /// The version that the files name. Without one, the newest that has the keys in use.
    release: Release,
    found: &'a mut Found,
}

pub(super) fn read(source: &Values, version: Option<ChartVersion>, found: &mut Found) {
    source.layers.iter().for_each(|layer| explain_all(&without(layer, &NOT_READ), found));
    source.unread.iter().for_each(|(place, why)| found.unread(place, why));
    let values = source.merged();
    let release = version.as_ref().map_or_else(|| versions::newest_for(&values), |version| version.release);
    let path = if values.fields().is_empty() { &*source.path } else { "" };
    let mut chart = Installation { values, path, version, release, found };
    chart.ignore_unknown_values();

    let (roles, brokers) = chart.brokers();
    // The chart's default says nothing if there are more values than these.
    let is_complete = !source.is_patch && source.unread.is_empty();
    let is_counted = ["replicaCount", "controller.replicaCount"].iter().any(|path| chart.values.at(path).is_some());
    let brokers = brokers.filter(|_| is_complete || is_counted);
    let name = source.name.as_ref().map_or("the cluster".to_owned(), |name| format!("cluster {name}"));
    let name = source.variant.as_ref().map_or(name.clone(), |variant| format!("{name} with {variant}"));
    // Other values for the same release make other clusters, so its topics need an address that only this one has.
    let address = format!("helm/{}", chart.found.clusters.len());

    let config_of = |chart: &mut Installation, role| {
        let (settings, place, spelling) = chart.settings(role);
        let is_partial = brokers != Some(1) && settings.report(chart.found) || !is_complete;
        Config { is_partial, ..Config::new(&place, settings.entries, spelling) }
    };
    let ephemeral = roles.iter().find_map(|role| chart.disabled_persistence(role));
    let mut configs: Vec<Config> = roles.into_iter().map(|role| config_of(&mut chart, role)).collect();
    if brokers != Some(1) && chart.has_controllers() && chart.text("controller.controllerOnly") == Some("true") {
        let own = config_of(&mut chart, CONTROLLER);
        configs.push(chart.decided_by_controllers(own, &configs[0]));
    }
    for config in configs {
        let addresses = chart.addresses(source.name.as_deref()).into_iter().chain([address.clone()]).collect();
        let (version, zookeeper) = (chart.kafka_version(), chart.zookeeper());
        let (name, ephemeral) = (name.clone(), ephemeral.clone());
        chart.found.clusters.push(Cluster { name, config, addresses, brokers, version, zookeeper, ephemeral });
    }
    chart.topics(&address, is_complete, brokers);
}

impl Installation<'_> {
    fn text(&self, path: &str) -> Option<&str> {
        given(&self.values, path)?.text()
    }

    fn has_roles(&self) -> bool {
        self.release >= WITH_ROLES
    }

    fn has_controllers(&self) -> bool {
        self.has_roles() && (self.release >= WITHOUT_ZOOKEEPER || self.text("kraft.enabled") != Some("false"))
    }

    /// The line that gives the pods of this role an `emptyDir` instead of a persistent volume.
    fn disabled_persistence(&self, role: &str) -> Option<Place> {
        let enabled = given(&self.values, &path_of(role, "persistence.enabled"))?;
        (enabled.text() == Some("false")).then(|| enabled.place.clone())
    }

    /// What a sentence calls the chart.
    fn name(&self) -> String {
        match &self.version {
            Some(version) => format!("version {} of {OWNER}", version.release.0),
            None if self.has_roles() => format!("{OWNER} since version {}", WITH_ROLES.0),
            None => OWNER.to_owned(),
        }
    }

    /// Helm accepts any value, so a setting in the wrong place is silently lost.
    fn ignore_unknown_values(&mut self) {
        let of_roles = source_keys().flat_map(|key| [NO_ROLE, CONTROLLER, BROKER].map(|role| path_of(role, key)));
        let of_roles: Vec<String> = of_roles.collect();
        let mut known: Vec<&str> = of_roles.iter().map(String::as_str).chain(NOT_READ).collect();
        known.extend(["provisioning.replicationFactor", "provisioning.topics", "metrics", "zookeeper"]);
        known.extend(NAMED_SETTINGS.iter().filter(|_| !self.has_roles()).map(|(key, _)| key));
        ignore_all(&without(&self.values, &known), &format!("{} has no such value", self.name()), self.found);

        let (old, new) = ("replicaCount", "controller.replicaCount");
        let (used, unused) = if self.has_roles() { (new, old) } else { (old, new) };
        if let Some(count) = given(&self.values, unused).filter(|_| self.text(used).is_none()) {
            ignore(&entry(unused, count), &format!("{} counts its brokers with {used}", self.name()), self.found);
        }
    }

    /// The roles that run brokers, and how many brokers there are.
    fn brokers(&self) -> (Vec<&'static str>, Option<u32>) {
        let count = |role, default: Option<u32>| {
            let path = path_of(role, "replicaCount");
            let is_scaled = self.text(&path_of(role, "autoscaling.hpa.enabled")).is_some_and(|text| text != "false");
            let count = given(&self.values, &path).map_or(default, |count| count.text()?.parse().ok());
            count.filter(|_| !is_scaled && template_at(&self.values, &path).is_none())
        };
        if !self.has_roles() {
            // If the values ask for several replicas, the number of brokers must come from somewhere else.
            let needs_more = NAMED_SETTINGS.iter().any(|(key, _)| self.text(key).is_some_and(|text| text != "1"));
            return (vec![NO_ROLE], count(NO_ROLE, (!needs_more).then_some(1)));
        }
        let combined = match self.text("controller.controllerOnly") {
            _ if !self.has_controllers() => Some(0),
            Some("true") => Some(0),
            Some(text) if !is_known(text) => None,
            _ => count(CONTROLLER, Some(3)),
        };
        let separate = count(BROKER, Some(0));
        let roles = match (combined, separate) {
            (Some(0), _) => vec![BROKER],
            (_, Some(0)) => vec![CONTROLLER],
            _ => vec![CONTROLLER, BROKER],
        };
        (roles, combined.zip(separate).map(|(one, other)| one.saturating_add(other)).filter(|count| *count > 0))
    }

    /// The brokers' settings, except for those that dedicated controllers decide (see `server_properties::controllers`).
    fn decided_by_controllers(&self, own: Config, of_brokers: &Config) -> Config {
        let has_elr = self.kafka_version().is_none_or(|(version, _)| version.elr_level() > 0);
        let defaults = [(REPLICAS, "1"), (UNCLEAN, "false"), (MIN_ISR, "1")];
        let is_decided = |key: &str| [REPLICAS, UNCLEAN].contains(&key) || key == MIN_ISR && has_elr;
        let mut entries = of_brokers.entries.clone();
        for (key, value) in defaults.into_iter().filter(|(key, _)| is_decided(key)) {
            entries.push(Entry::default_of("a controller, which decides this setting", key, value));
        }
        entries.extend(own.entries.iter().filter(|entry| is_decided(&entry.key)).cloned());
        if !has_elr && !entries.iter().any(|entry| entry.key == MIN_ISR) {
            // The brokers are blamed for this default.
            entries.push(Entry { origin: Origin::Other(BROKER.to_owned()), ..Entry::default_of(OWNER, MIN_ISR, "1") });
        }
        Config { entries, ..own }
    }

    /// The names of its services (`common.names.fullname`).
    fn addresses(&self, release: Option<&str>) -> [String; 4] {
        let chart = self.text("nameOverride").unwrap_or("kafka");
        let name = match (self.text("fullnameOverride"), release) {
            (Some(name), _) => name.to_owned(),
            (None, Some(release)) if release.contains(chart) => release.to_owned(),
            (None, Some(release)) => format!("{release}-{chart}"),
            (None, None) => chart.to_owned(),
        };
        ["", "-headless", "-controller-headless", "-broker-headless"].map(|ending| format!("{name}{ending}"))
    }

    fn kafka_version(&self) -> Option<(Version, Place)> {
        match given(&self.values, "image.tag") {
            // Confluent numbers its releases differently.
            Some(_) if self.text("image.repository").is_some_and(|image| image.contains("confluent")) => None,
            Some(tag) => Some((Version::at_start_of(tag.text()?)?, tag.place.clone())),
            None => self.version.as_ref().and_then(|version| Some((version.kafka()?, version.place.clone()))),
        }
    }

    fn zookeeper(&self) -> Option<Place> {
        let is = |path, value| self.values.at(path).filter(|node| node.text() == Some(value));
        let external = given(&self.values, "externalZookeeper.servers");
        let named = is("zookeeper.enabled", "true").or(external).or(is("kraft.enabled", "false"));
        let by_default = self.version.as_ref().filter(|version| version.release < KRAFT_BY_DEFAULT);
        let place = named.map(|node| &node.place).or(by_default.map(|version| &version.place));
        place.filter(|_| self.release < WITHOUT_ZOOKEEPER && is("kraft.enabled", "true").is_none()).cloned()
    }

    /// The topics that the chart's job creates. It always passes a replication factor (`provisioning/job.yaml`).
    fn topics(&mut self, address: &str, is_complete: bool, brokers: Option<u32>) {
        let Some(job) = self.values.get("provisioning") else { return };
        let is_enabled = job.text_at("enabled").map_or(!is_complete, |enabled| enabled != "false");
        let topics = given(job, "topics").filter(|_| is_enabled);
        let mut unknown = Collected::default();
        unknown.add_template(["enabled", "topics", "replicationFactor"].iter().find_map(|key| template_at(job, key)));
        unknown.add_template(topics.filter(|topics| topics.items().is_empty()).map(|topics| &topics.place));
        let is_partial = brokers != Some(1) && unknown.report(self.found) || !is_complete;
        // Helm's `default` takes 0 for a missing value.
        let factor = |node, key| {
            given(node, "replicationFactor").filter(|node| node.text() != Some("0")).map(|node| entry(key, node))
        };
        let common = factor(job, "provisioning.replicationFactor").unwrap_or_else(|| Entry::default_of(OWNER, "", "1"));
        let spelling = Spelling::new(|key, value| match key {
            REPLICATION_FACTOR => ("provisioning.replicationFactor".to_owned(), value.to_owned()),
            _ => (format!("config.{key}"), value.to_owned()),
        });
        let why = format!("{OWNER} takes a topic's settings only from replicationFactor and config");
        for topic in topics.map(Node::items).unwrap_or_default() {
            let mut settings = Collected::default();
            let replicas = factor(topic, "replicationFactor");
            settings.entries.push(replicas.as_ref().unwrap_or(&common).renamed(REPLICATION_FACTOR));
            settings.add_template(template_at(topic, "replicationFactor").or(template_at(topic, "config")));
            topic.get("config").into_iter().for_each(|config| settings.add(config, self.found));
            ignore_all(&without(topic, &["replicationFactor", "config"]), &why, self.found);
            let is_partial = brokers != Some(1) && settings.report(self.found) || is_partial || topic.text().is_some();
            // One line repairs the default for all topics.
            let config = Config { is_partial, ..Config::new(&job.place, settings.entries, spelling.clone()) };
            let name = format!("topic {}", topic.text_at("name").unwrap_or("without a name"));
            self.found.topics.push(Topic { name, cluster: Some(address.to_owned()), config });
        }
    }
}
