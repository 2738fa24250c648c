//! Does what the templates of Bitnami's chart do with its values. They were checked in versions 23, 24, 31 and 32.4.
//!
//! | chart | brokers | settings |
//! |---|---|---|
//! | up to 23 | `replicaCount` | values such as `defaultReplicationFactor`, and then `extraEnvVars` |
//! | 24 to 31 | `controller.replicaCount` and `broker.replicaCount` | `extraConfig`, and then `extraConfigYaml` |
//! | from 32 | the same | `overrideConfiguration` |
//!
//! In each of them, `config` or `existingConfigmap` replaces the file that the chart would write.

use std::ops::RangeInclusive;
use std::path::Path;

use super::Values;
use super::trees::{
    Collected, entry, explain_all, given, ignore, ignore_all, is_template, mapping, matters, template_at, without,
};
use crate::found::{Cluster, Config, Found, REPLICATION_FACTOR, Spelling, Topic};
use crate::server::{OFFSETS_REPLICAS, REPLICAS, TRANSACTIONS_MIN_ISR, TRANSACTIONS_REPLICAS};
use crate::settings::{Entry, printable};
use crate::source::{Document, Format, Node, Place};
use crate::version::Version;

const OWNER: &str = "Bitnami's chart";
const VARIABLE_PREFIX: &str = "KAFKA_CFG_";
pub(super) const ROLES: [&str; 2] = ["controller", "broker"];
/// The values of charts up to 23 that are settings (`statefulset.yaml`). Each has the default 1.
pub(super) const NAMED_SETTINGS: [(&str, &str); 4] = [
    ("defaultReplicationFactor", REPLICAS),
    ("offsetsTopicReplicationFactor", OFFSETS_REPLICAS),
    ("transactionStateLogReplicationFactor", TRANSACTIONS_REPLICAS),
    ("transactionStateLogMinIsr", TRANSACTIONS_MIN_ISR),
];

/// The major and minor version of the chart.
type Release = (u32, u32);
const KRAFT_BY_DEFAULT: Release = (22, 0);
const WITH_ROLES: Release = (24, 0);
const WITHOUT_ZOOKEEPER: Release = (32, 0);
const LAST_WITH_ZOOKEEPER: Release = (31, u32::MAX);
const NEWEST: Release = (u32::MAX, u32::MAX);

/// The values that add settings, in the order in which they take effect (each role's `configmap.yaml`), and the charts
/// that have them. A role's own value follows the common one.
const SECTIONS: [(&str, RangeInclusive<Release>); 4] = [
    ("extraConfig", WITH_ROLES..=LAST_WITH_ZOOKEEPER),
    ("extraConfigYaml", (29, 2)..=LAST_WITH_ZOOKEEPER),
    ("overrideConfiguration", WITHOUT_ZOOKEEPER..=NEWEST),
    ("secretConfig", (25, 2)..=NEWEST),
];
/// The first chart with each version of Kafka (`appVersion` in `Chart.yaml`).
#[rustfmt::skip]
const KAFKA_VERSIONS: [(Release, Version); 16] = [
    ((4, 0), Version(2, 3)), ((7, 1), Version(2, 4)), ((10, 3), Version(2, 5)), ((11, 8), Version(2, 6)),
    ((12, 5), Version(2, 7)), ((12, 18), Version(2, 8)), ((15, 0), Version(3, 1)), ((17, 0), Version(3, 2)),
    ((19, 0), Version(3, 3)), ((21, 0), Version(3, 4)), ((23, 0), Version(3, 5)), ((26, 0), Version(3, 6)),
    ((27, 0), Version(3, 7)), ((30, 0), Version(3, 8)), ((31, 0), Version(3, 9)), ((32, 0), Version(4, 0)),
];
/// Values that hold commands or other resources. They are left to other readers.
const NOT_READ: [&str; 12] = [
    "extraDeploy",
    "sidecars",
    "initContainers",
    "command",
    "args",
    "controller.command",
    "controller.args",
    "broker.command",
    "broker.args",
    "provisioning.extraProvisioningCommands",
    "provisioning.preScript",
    "provisioning.postScript",
];
/// With `SECTIONS`, these are the values that decide a role's settings.
const OTHER_SOURCES: [&str; 6] =
    ["config", "existingConfigmap", "existingSecretConfig", "extraEnvVars", "extraEnvVarsCM", "extraEnvVarsSecret"];

#[derive(Clone)]
pub(super) struct ChartVersion(Release, Place);

impl ChartVersion {
    /// From a version, or a range within one major version such as `26.x.x` or `~31.1`.
    pub(super) fn of(node: &Node) -> Option<ChartVersion> {
        let text = node.text()?.trim_start_matches(['~', '^', '=', 'v', ' ']);
        let mut numbers = text.split('.').map(|number| number.parse().ok());
        let (major, minor) =
            (numbers.next()??, numbers.next().flatten().filter(|_| !node.text().unwrap_or_default().starts_with('^')));
        // Kafka's own version, or that of a fork, says nothing about the chart's values.
        (major > 4).then(|| ChartVersion((major, minor.unwrap_or(u32::MAX)), node.place.clone()))
    }
}

fn source_keys() -> impl Iterator<Item = &'static str> {
    SECTIONS.iter().map(|(key, _)| *key).chain(OTHER_SOURCES)
}

/// Whether the value at a path can change the brokers or their settings.
pub(super) fn may_matter(path: &str) -> bool {
    let named = NAMED_SETTINGS.iter().map(|(key, _)| *key);
    source_keys().chain(named).chain(["replicaCount", "controllerOnly", "provisioning"]).any(|key| path.contains(key))
}

pub(super) fn has_keys_that_matter(values: &Node) -> bool {
    values.fields().iter().any(|(key, _)| may_matter(key) || ROLES.contains(&key.as_str()))
}

/// The lines of the variables that a layer of values gives to brokers and controllers.
pub(super) fn lines_of_variables(values: &Node) -> Vec<Place> {
    let scopes = ROLES.iter().filter_map(|role| values.get(role)).chain([values]);
    let entries = scopes.filter_map(|scope| scope.get("extraEnvVars")).flat_map(Node::entries);
    entries.filter_map(|entry| entry.place().cloned()).collect()
}

/// One installation of the chart.
struct Installation<'a> {
    values: Node,
    version: Option<ChartVersion>,
    /// The version that the files name. Without one, the newest that has the keys in use.
    release: Release,
    found: &'a mut Found,
}

pub(super) fn read(source: &Values, version: Option<ChartVersion>, found: &mut Found) {
    source.layers.iter().for_each(|layer| explain_all(&without(layer, &NOT_READ), found));
    let values = source.merged();
    let release = version.as_ref().map_or_else(|| release_for(&values), |version| version.0);
    let mut chart = Installation { values, version, release, found };
    chart.ignore_unknown_values();

    let (roles, brokers) = chart.brokers();
    // Defaults say nothing about a patch.
    let is_counted = ["replicaCount", "controller.replicaCount"].iter().any(|path| chart.values.at(path).is_some());
    let is_complete = !source.is_patch && source.unread.is_empty();
    let brokers = brokers.filter(|_| is_complete || is_counted);
    let name = source.name.as_ref().map_or("the cluster".to_owned(), |name| format!("cluster {name}"));
    let name = source.variant.as_ref().map_or(name.clone(), |variant| format!("{name} with {variant}"));
    // Other values for the same release make other clusters, so its topics need an address that only this one has.
    let address = format!("helm/{}", chart.found.clusters.len());
    source.unread.iter().for_each(|(place, why)| chart.found.unread(place, why));
    for role in roles {
        let (settings, place, spelling) = chart.settings(role);
        let is_partial = brokers != Some(1) && settings.report(chart.found) || !is_complete;
        let config = Config { is_partial, ..Config::new(&place, settings.entries, spelling) };
        let addresses = chart.addresses(source.name.as_deref()).chain([address.clone()]).collect();
        let (version, zookeeper) = (chart.kafka_version(), chart.zookeeper());
        chart.found.clusters.push(Cluster { name: name.clone(), config, addresses, brokers, version, zookeeper });
    }
    chart.topics(&address, is_complete, brokers);
}

/// The newest chart that has the keys that these values use.
fn release_for(values: &Node) -> Release {
    let has = |paths: &[&str]| paths.iter().any(|path| values.at(path).is_some());
    let in_any_role = |key: &str| {
        ROLES.iter().filter_map(|role| values.get(role)).chain([values]).any(|scope| scope.get(key).is_some())
    };
    let has_roles =
        has(&["controller", "broker", "listeners.client", "listeners.interbroker", "listeners.controller", "sasl"]);
    let is_old = has(&[
        "replicaCount",
        "auth",
        "allowPlaintextListener",
        "zookeeper",
        "autoCreateTopicsEnable",
        "deleteTopicEnable",
    ]) || has(&NAMED_SETTINGS.map(|(key, _)| key))
        || values
            .get("extraEnvVars")
            .is_some_and(|all| all.entries().iter().any(|one| one.value.starts_with(VARIABLE_PREFIX)));
    let is_text = |key| {
        ROLES
            .iter()
            .filter_map(|role| values.get(role))
            .chain([values])
            .any(|scope| scope.text_at(key).is_some_and(|text| text.contains('=')))
    };
    match () {
        _ if in_any_role("overrideConfiguration") => NEWEST,
        _ if in_any_role("extraConfig") || in_any_role("extraConfigYaml") => LAST_WITH_ZOOKEEPER,
        _ if is_old && !has_roles => (WITH_ROLES.0 - 1, 0),
        _ if has(&["kraft", "zookeeper", "externalZookeeper"]) || is_text("config") => LAST_WITH_ZOOKEEPER,
        _ => NEWEST,
    }
}

impl Installation<'_> {
    fn text(&self, path: &str) -> Option<&str> {
        given(&self.values, path)?.text()
    }

    fn chart_name(&self) -> String {
        match (&self.version, self.release < WITH_ROLES) {
            (Some(ChartVersion((major, _), _)), _) => format!("version {major} of {OWNER}"),
            (None, false) => format!("{OWNER} since version {}", WITH_ROLES.0),
            (None, true) => OWNER.to_owned(),
        }
    }

    /// Helm accepts any value, so a setting in the wrong place is silently lost.
    fn ignore_unknown_values(&mut self) {
        let has_roles = self.release >= WITH_ROLES;
        let mut known: Vec<String> = NOT_READ.map(str::to_owned).to_vec();
        known.extend(
            ["provisioning.replicationFactor", "provisioning.topics", "metrics", "zookeeper"].map(str::to_owned),
        );
        known.extend(source_keys().flat_map(|key| ["", "controller.", "broker."].map(|role| format!("{role}{key}"))));
        known.extend(NAMED_SETTINGS.iter().filter(|_| !has_roles).map(|(key, _)| (*key).to_owned()));
        let why = format!("{} has no such value", self.chart_name());
        ignore_all(&without(&self.values, &known.iter().map(String::as_str).collect::<Vec<_>>()), &why, self.found);
        let unused = if has_roles { "replicaCount" } else { "controller.replicaCount" };
        let used = if has_roles { "controller.replicaCount" } else { "replicaCount" };
        if let Some(count) = given(&self.values, unused).filter(|_| self.text(used).is_none()) {
            ignore(&entry(unused, count), &format!("{} counts its brokers with {used}", self.chart_name()), self.found);
        }
    }

    /// The roles that run brokers, and how many brokers there are. Charts without roles have the role "".
    fn brokers(&self) -> (Vec<&'static str>, Option<u32>) {
        let count = |role: &str, default| {
            let path = format!("{role}{}replicaCount", if role.is_empty() { "" } else { "." });
            let is_scaled = self.text(&format!("{role}.autoscaling.hpa.enabled")).is_some_and(|text| text != "false");
            let count = given(&self.values, &path).map_or(Some(default), |count| count.text()?.parse::<u32>().ok());
            count.filter(|_| !is_scaled && template_at(&self.values, &path).is_none())
        };
        if self.release < WITH_ROLES {
            return (vec![""], count("", 1));
        }
        let has_controllers = self.release >= WITHOUT_ZOOKEEPER || self.text("kraft.enabled") != Some("false");
        let combined = match self.text("controller.controllerOnly") {
            _ if !has_controllers => Some(0),
            Some("true") => Some(0),
            Some(text) if is_template(text) => None,
            _ => count(ROLES[0], 3),
        };
        let counts = [combined, count(ROLES[1], 0)];
        let mut roles: Vec<_> =
            ROLES.into_iter().zip(counts).filter(|(_, count)| *count != Some(0)).map(|(role, _)| role).collect();
        if roles.is_empty() {
            // The number must be given when the chart is installed.
            roles.push(ROLES[1]);
        }
        (roles, counts[0].zip(counts[1]).map(|(one, other)| one.saturating_add(other)).filter(|count| *count > 0))
    }

    /// The common value for a key and then the role's own, each with its path.
    fn both(&self, role: &str, key: &str) -> Vec<(String, Node)> {
        let own = (!role.is_empty()).then(|| format!("{role}.{key}"));
        let node = |path: String| given(&self.values, &path).cloned().map(|node| (path, node));
        [key.to_owned()].into_iter().chain(own).filter_map(node).collect()
    }

    /// The settings of a role, and where and how a missing one is added.
    fn settings(&mut self, role: &str) -> (Collected, Place, Spelling) {
        let mut settings = Collected::default();
        let paths = source_keys()
            .flat_map(|key| [key.to_owned(), format!("{role}.{key}")])
            .filter(|path| !path.starts_with('.'));
        paths.for_each(|path| settings.add_template(template_at(&self.values, &path)));
        let (existing, config) = (self.both(role, "existingConfigmap").pop(), self.both(role, "config").pop());
        let replacement = existing.as_ref().or(config.as_ref()).map(|(path, _)| path.clone());
        let mut target = None;
        match (&existing, config) {
            (Some((_, name)), _) => settings.unread.push(elsewhere(name, "ConfigMap")),
            (None, Some((path, config))) => {
                let section = self.section(&config, self.release >= WITHOUT_ZOOKEEPER, &mut settings);
                settings.add(&section, self.found);
                target = Some((path, config));
            }
            (None, None) => {}
        }
        for (key, releases) in &SECTIONS {
            let is_supported = releases.contains(&self.release) || self.version.is_none();
            let is_replaced = match *key {
                "secretConfig" => false,
                "overrideConfiguration" => existing.is_some(),
                _ => replacement.is_some(),
            };
            for (path, node) in self.both(role, key) {
                let section = self.section(&node, *key == "overrideConfiguration", &mut settings);
                match replacement.as_ref().filter(|_| is_replaced) {
                    _ if !is_supported => {
                        ignore_all(&section, &format!("{} has no {key}", self.chart_name()), self.found)
                    }
                    Some(replacement) => ignore_all(&section, &format!("{replacement} replaces {path}"), self.found),
                    None => {
                        self.check_section_exists(key, releases, &section);
                        settings.add(&section, self.found);
                        target = if *key == "secretConfig" { target } else { Some((path, node)) };
                    }
                }
            }
        }
        settings
            .unread
            .extend(self.both(role, "existingSecretConfig").iter().map(|(_, name)| elsewhere(name, "Secret")));
        if self.release < WITH_ROLES && replacement.is_none() {
            for (key, name) in NAMED_SETTINGS {
                let own = given(&self.values, key).map(|node| entry(key, node).renamed(name));
                settings.entries.push(own.unwrap_or_else(|| Entry::default_of(OWNER, name, "1")));
            }
        } else if let Some(replacement) = replacement.as_ref().filter(|_| self.release < WITH_ROLES) {
            // A value that is still the default was probably just copied with the others.
            let named = NAMED_SETTINGS.iter().filter_map(|(key, _)| Some(entry(key, given(&self.values, key)?)));
            named
                .filter(|own| own.value != "1")
                .for_each(|own| ignore(&own, &format!("{replacement} replaces it"), self.found));
        }
        self.variables(role, replacement.as_deref(), &mut settings);
        let (place, spelling) = self.place_and_spelling(target);
        (settings, place, spelling)
    }

    /// Without a version, any section is taken to work, unless the other values point to a chart that lacks it.
    fn check_section_exists(&mut self, key: &str, releases: &RangeInclusive<Release>, section: &Node) {
        let has_new_image = self.kafka_version().is_some_and(|(version, _)| version > Version::LAST_WITH_ZOOKEEPER);
        if self.version.is_none()
            && has_new_image
            && !releases.contains(&NEWEST)
            && section.entries().iter().any(matters)
        {
            let why = format!("{OWNER} for Kafka 4 ignores {key}. Move these settings to overrideConfiguration.");
            self.found.unread(&section.place, why);
        }
    }

    /// A section as a mapping. Text is read as properties, or as YAML where the chart passes it to `fromYaml`.
    fn section(&mut self, node: &Node, is_yaml: bool, settings: &mut Collected) -> Node {
        let Some(text) = node.text() else { return node.clone() };
        let parse = |format| Document::of_file(Path::new(""), Format::Text, "").embedded(OWNER, "", format, node);
        let document = parse(if is_yaml { Format::Yaml } else { Format::Properties });
        let is_mapping = document.error.is_none() && document.parts.iter().all(|part| part.text().is_none());
        if is_yaml && !is_mapping && !is_template(text) {
            let why = format!("{} needs a mapping here, with KEY: VALUE", self.chart_name());
            parse(Format::Properties).parts.iter().for_each(|part| ignore_all(part, &why, self.found));
        } else if !is_mapping {
            settings.unread.push((node.place.clone(), "These settings cannot be parsed.".to_owned()));
        }
        mapping(&node.place, document.parts.iter().flat_map(Node::fields).cloned().collect())
    }

    /// Adds the `KAFKA_CFG_` variables. The image applies them only if it finds no `server.properties` (`setup.sh` and
    /// `kafka_initialize`), and from version 24 on the chart always mounts one. A few builds apply them regardless.
    fn variables(&mut self, role: &str, replacement: Option<&str>, settings: &mut Collected) {
        let has_roles = self.release >= WITH_ROLES;
        let section = if self.release >= WITHOUT_ZOOKEEPER { "overrideConfiguration" } else { "extraConfig" };
        let why_not = match replacement {
            _ if has_roles => {
                self.version.as_ref().map(|_| format!("with {}, settings belong in {section}", self.chart_name()))
            }
            Some(replacement) => Some(format!("{replacement} replaces the variables")),
            None => None,
        };
        if !has_roles && why_not.is_none() {
            let sources = [("extraEnvVarsCM", "ConfigMap"), ("extraEnvVarsSecret", "Secret")];
            settings
                .unread
                .extend(sources.iter().filter_map(|(key, kind)| Some(elsewhere(given(&self.values, key)?, kind))));
        }
        // The common variables come last in the container, and so they win.
        for (_, list) in self.both(role, "extraEnvVars").iter().rev() {
            let parsed = list
                .text()
                .map(|_| Document::of_file(Path::new(""), Format::Text, "").embedded(OWNER, "", Format::Yaml, list));
            let list = parsed.as_ref().and_then(|document| document.parts.first()).unwrap_or(list);
            let is_unknown = |item: &&Node| item.text_at("name").is_none_or(is_template);
            if let Some(unknown) = list.items().iter().find(is_unknown).or(list.items().is_empty().then_some(list)) {
                settings.unread.extend(
                    why_not.is_none().then(|| (unknown.place.clone(), "These variables cannot be read.".to_owned())),
                );
            }
            for item in list.items() {
                let Some(name) = item.text_at("name") else { continue };
                let own = entry(name, item.get("value").or(item.get("valueFrom")).unwrap_or(item));
                let key = name.strip_prefix(VARIABLE_PREFIX).map(|key| key.to_lowercase().replace('_', "."));
                let is_set = |key: &str| {
                    settings
                        .entries
                        .iter()
                        .rev()
                        .take(256)
                        .find(|one| one.key == key)
                        .is_some_and(|one| one.value == own.value)
                };
                match (key, &why_not) {
                    (None, _) if matters(&own) => {
                        ignore(&own, &format!("Bitnami's image needs the prefix {VARIABLE_PREFIX}"), self.found)
                    }
                    (Some(key), Some(why)) if matters(&own) && !is_set(&key) => ignore(&own, why, self.found),
                    (Some(key), None) if !has_roles || !matters(&own) => settings.entries.push(own.renamed(&key)),
                    (Some(key), None) if !is_set(&key) => {
                        let why = format!(
                            "Most of Bitnami's images ignore {} with a chart from version 24 on. Move it to {section}.",
                            printable(name)
                        );
                        settings.unread.extend(own.place().map(|place| (place.clone(), why)));
                        settings.entries.push(own.renamed(&key));
                    }
                    _ => {}
                }
            }
        }
    }

    /// `target` is the last section that is given and takes effect, with its path.
    fn place_and_spelling(&self, target: Option<(String, Node)>) -> (Place, Spelling) {
        let (place, path, is_text) = match target {
            Some((path, node)) => (node.place.clone(), path, node.text().is_some()),
            None if self.release >= WITHOUT_ZOOKEEPER => {
                (self.place_of("overrideConfiguration"), "overrideConfiguration".to_owned(), false)
            }
            None if self.release >= WITH_ROLES => (self.place_of("extraConfig"), "extraConfig".to_owned(), true),
            None => {
                let variables = Spelling::prefixed(VARIABLE_PREFIX).as_variables();
                let spelling =
                    Spelling::new(move |name, value| match NAMED_SETTINGS.iter().find(|(_, own)| *own == name) {
                        Some((key, _)) => ((*key).to_owned(), value.to_owned()),
                        None => (format!("extraEnvVars: {}", variables.spell(name, value).0), value.to_owned()),
                    });
                return (self.place_of("extraEnvVars"), spelling);
            }
        };
        (place, Spelling::prefixed(&format!("{path}{}", if is_text { ": " } else { "." })))
    }

    fn place_of(&self, key: &str) -> Place {
        self.values.get(key).unwrap_or(&self.values).place.clone()
    }

    /// The names of its services (`common.names.fullname`).
    fn addresses(&self, release: Option<&str>) -> impl Iterator<Item = String> {
        let name = match (self.text("fullnameOverride"), release) {
            (Some(name), _) => name.to_owned(),
            (None, Some(release)) if release.contains("kafka") => release.to_owned(),
            (None, Some(release)) => format!("{release}-{}", self.text("nameOverride").unwrap_or("kafka")),
            (None, None) => "kafka".to_owned(),
        };
        ["", "-headless", "-controller-headless", "-broker-headless"]
            .map(|ending| format!("{name}{ending}"))
            .into_iter()
    }

    fn kafka_version(&self) -> Option<(Version, Place)> {
        let tag = given(&self.values, "image.tag")
            .filter(|_| !self.text("image.repository").is_some_and(|image| image.contains("confluent")));
        match (tag, &self.version) {
            (Some(tag), _) => Some((Version::at_start_of(tag.text()?)?, tag.place.clone())),
            (None, version) => {
                let ChartVersion(release, place) =
                    version.as_ref().filter(|version| version.0.0 <= WITHOUT_ZOOKEEPER.0)?;
                KAFKA_VERSIONS.iter().rfind(|(first, _)| first <= release).map(|(_, version)| (*version, place.clone()))
            }
        }
    }

    fn zookeeper(&self) -> Option<Place> {
        let is = |path, value| self.values.at(path).filter(|node| node.text() == Some(value));
        let named = is("zookeeper.enabled", "true")
            .or(given(&self.values, "externalZookeeper.servers"))
            .or(is("kraft.enabled", "false"));
        let by_default = self.version.as_ref().filter(|version| version.0 < KRAFT_BY_DEFAULT).map(|version| &version.1);
        let place = named.map(|node| &node.place).or(by_default);
        place.filter(|_| self.release < WITHOUT_ZOOKEEPER && is("kraft.enabled", "true").is_none()).cloned()
    }

    /// The topics that the chart's job creates. It always passes a replication factor (`provisioning/job.yaml`).
    fn topics(&mut self, address: &str, is_complete: bool, brokers: Option<u32>) {
        let Some(provisioning) = self.values.get("provisioning") else { return };
        let is_enabled = provisioning.text_at("enabled").map_or(!is_complete, |enabled| enabled != "false");
        let mut unknown = Collected::default();
        unknown.add_template(
            ["enabled", "topics", "replicationFactor"].iter().find_map(|key| template_at(provisioning, key)),
        );
        let topics = given(provisioning, "topics").filter(|_| is_enabled);
        unknown.add_template(topics.filter(|topics| topics.items().is_empty()).map(|topics| &topics.place));
        let is_partial = brokers != Some(1) && unknown.report(self.found) || !is_complete;
        // Helm's `default` takes 0 for a missing value.
        let factor = |node, key| {
            given(node, "replicationFactor").filter(|node| node.text() != Some("0")).map(|node| entry(key, node))
        };
        for topic in topics.map(Node::items).unwrap_or_default() {
            let mut settings = Collected::default();
            let given_factor =
                factor(topic, "replicationFactor").or_else(|| factor(provisioning, "provisioning.replicationFactor"));
            settings
                .entries
                .push(given_factor.unwrap_or_else(|| Entry::default_of(OWNER, "", "1")).renamed(REPLICATION_FACTOR));
            settings.add_template(template_at(topic, "replicationFactor").or(template_at(topic, "config")));
            if let Some(config) = topic.get("config") {
                settings.add(config, self.found);
            }
            let why = format!("{OWNER} takes a topic's settings only from replicationFactor and config");
            ignore_all(&without(topic, &["replicationFactor", "config"]), &why, self.found);
            let spelling = Spelling::new(|key, value| match key {
                REPLICATION_FACTOR => ("provisioning.replicationFactor".to_owned(), value.to_owned()),
                _ => (format!("config.{key}"), value.to_owned()),
            });
            let is_partial = brokers != Some(1) && settings.report(self.found) || is_partial;
            // One line repairs the default for all topics.
            let config = Config { is_partial, ..Config::new(&provisioning.place, settings.entries, spelling) };
            let name = format!("topic {}", topic.text_at("name").unwrap_or("without a name"));
            self.found.topics.push(Topic { name, cluster: Some(address.to_owned()), config });
        }
    }
}

/// Why the settings in the object that a value names were not read.
fn elsewhere(name: &Node, kind: &str) -> (Place, String) {
    let why =
        format!("Settings come from the {kind} {}, which was not read.", printable(name.text().unwrap_or_default()));
    (name.place.clone(), why)
}
