//! Finds clusters of several brokers that an unknown tool runs, such as another operator, chart or cloud template.
//!
//! The settings in the file are judged. The tool's defaults are not known, so a missing setting makes the cluster unread.

use std::cell::LazyCell;
use std::collections::{BTreeMap, HashSet};
use std::path::Path;
use std::sync::LazyLock;

use regex_automata::meta::Regex;

use crate::common::unknown_tool::keys::{ancestors, before, before_any, has_word, listed, scope, split_last, words_of};
use crate::common::unknown_tool::outline::Outliner;
use crate::common::unknown_tool::part::title;
use crate::common::unknown_tool::values::{Resolver, Surroundings, is_value};
use crate::found::{Cluster, Config, Found, Spelling};
use crate::place::Place;
use crate::repository::{Repository, words};
use crate::server::{MIN_ISR, OFFSETS_REPLICAS, REPLICAS, UNCLEAN};
use crate::settings::Entry;
use crate::source::{Document, Format, Node};

const NOT_KNOWN: &str = "The defaults of the tool that runs this cluster are not known";
/// For each of these, Kafka, MSK or a common image has a default that can lose a record.
const NEEDED: [&str; 4] = [REPLICAS, MIN_ISR, UNCLEAN, OFFSETS_REPLICAS];
/// The last words of a key below which brokers are described. Ansible's groups have the same names.
const OF_BROKERS: &str = "kafka kafka.broker kafka.brokers kafka.cluster kafka.nodes kafka.servers";
const IMAGES: &str = "kafka kafka-native cp-kafka cp-server cp-enterprise-kafka";
/// The types of a cluster in CloudFormation, Pulumi and Terraform. The reader for Terraform knows MSK.
const TYPES: &str = "AWS::MSK::Cluster aws:msk:Cluster aws:msk/cluster:Cluster aws-native:msk:Cluster aiven:Kafka";
const RESOURCES: &str = "aiven_kafka google_managed_kafka_cluster yandex_mdb_kafka_cluster";
/// Next to one of these keys, `replicas` counts processes, and not the copies of a topic.
const OF_DEPLOYMENTS: &str = "image enabled version resources storage persistence zookeeper";

/// `msk` counts only as it stands in [`TYPES`], because most pictures in Base64 have those three letters by chance.
static WORDS: LazyLock<Regex> =
    LazyLock::new(|| words("kafka|:msk[:/]|cp-server|broker.?nodes|in.?sync|unclean|replication"));

pub(super) fn read(repository: &Repository, found: &mut Found) {
    let (outliner, understood) = (Outliner::of(repository, &WORDS), found.understood_lines());
    let known: HashSet<_> = found.clusters.iter().map(|cluster| cluster.config.place.file.clone()).collect();
    let has_large = found.clusters.iter().any(|cluster| cluster.brokers != Some(1));
    // A chart whose templates have a cluster is judged there.
    let folders = known.iter().flat_map(|file| Path::new(&**file).ancestors());
    let charts: HashSet<&Path> = folders.filter(|path| path.ends_with("templates")).filter_map(Path::parent).collect();
    for document in repository.documents().filter(|document| !document.text.is_empty()) {
        if known.contains(&document.place.file) || found.is_claimed(document) && document.format != Format::Hcl {
            continue;
        }
        let (parts, surroundings) =
            (outliner.parts(document), LazyCell::new(|| Surroundings::of(repository, document)));
        // An inventory needs no report if the role's `server.properties` was read.
        let mut group = (!parts.is_empty() && !has_large).then(|| inventory(document)).flatten();
        for entries in &parts {
            let mut signs = signs(document, entries, charts.contains(&*document.folder));
            signs.extend(group.take().map(|place| ("", place)));
            let places: Vec<&Place> = signs.values().filter(|place| !understood.contains(place)).collect();
            if let [place] = places[..] {
                let settings = settings(entries, &Resolver::new(&surroundings, entries));
                report(document, place, settings, found);
            } else {
                // The file does not show which settings belong to which cluster.
                places.iter().for_each(|place| found.unread(place, format!("{NOT_KNOWN}.")));
            }
        }
    }
}

fn report(document: &Document, place: &Place, settings: Vec<Entry>, found: &mut Found) {
    let missing: Vec<&str> = NEEDED.into_iter().filter(|name| settings.iter().all(|own| own.key != *name)).collect();
    if !missing.is_empty() {
        found.unread(place, format!("{NOT_KNOWN}, and the file does not set {}.", missing.join(", ")));
    }
    if !settings.is_empty() {
        let config = Config { is_partial: true, ..Config::new(place, settings, Spelling::prefixed("")) };
        found.clusters.push(Cluster::new(format!("the cluster in {}", title(document)), config));
    }
}

/// The first value of each setting. `topics` reports any further one that can lose a record.
fn settings(entries: &[Entry], resolver: &Resolver<'_>) -> Vec<Entry> {
    let first = |name: &str| {
        let sets = |entry: &&Entry| before(&entry.key, name).is_some_and(|prefix| !has_word(prefix, "topic"));
        Some(resolver.resolved(entries.iter().filter(sets).find(|entry| is_value(entry))?, name))
    };
    NEEDED.into_iter().filter_map(first).collect()
}

/// The first line that shows a cluster of several brokers, for each scope that has one.
fn signs<'a>(document: &Document, entries: &'a [Entry], is_of_known_chart: bool) -> BTreeMap<&'a str, Place> {
    let value_of = |key: &str| entries.iter().find(|entry| entry.key == key).map_or("", |entry| &entry.value);
    if value_of("apiVersion").contains("strimzi") {
        return BTreeMap::new();
    }
    let is_resource = listed("Kafka KafkaCluster", value_of("kind"));
    let is_terraform = [".tf", ".tfvars", ".tfvars.json", ".tofu"].iter().any(|end| document.name.contains(end));
    let deployments = LazyCell::new(|| Deployments::of(entries));
    let is_values = has_word(&document.name, "values");
    let scope_of = |entry: &'a Entry| -> Option<&'a str> {
        let (key, number) = (entry.key.as_str(), entry.word().parse::<u32>().ok());
        if is_terraform {
            let (kind, _) = key.strip_prefix("resource.")?.split_once('.')?;
            let is_cluster =
                listed(RESOURCES, kind) || before_any(key, "engine chart").is_some() && entry.value == "kafka";
            return key.match_indices('.').nth(2).map(|(at, _)| &key[..at]).filter(|_| is_cluster);
        }
        if let Some(prefix) = before(key, "type").filter(|_| listed(TYPES, &entry.value)) {
            return Some(scope(prefix));
        }
        if let Some(prefix) = before(key, "number.of.broker.nodes") {
            return (number != Some(1) && is_value(entry)).then(|| scope(prefix));
        }
        if is_resource {
            let is_count = split_last(key).1 == "replicas" && number.is_none_or(|number| number > 1);
            return (is_count || key.starts_with("spec.brokers[1]")).then_some("");
        }
        number.filter(|number| *number > 1 && !is_of_known_chart)?;
        let own = scope(before_any(key, "replicas replica.count brokers broker.count node.count count")?);
        let is_deployed =
            is_values || deployments.scopes.contains(own) || before_any(key, "brokers broker.count").is_some();
        let is_named = before_any(own, OF_BROKERS).is_some() && !deployments.with_partitions.contains(own);
        // In Nomad, a group has the count and its task has the image.
        let images = if document.format == Format::Hcl { &deployments.above_image } else { &deployments.with_image };
        ((is_named && is_deployed || images.contains(own)) && !deployments.disabled.contains(own)).then_some(own)
    };
    let mut all = BTreeMap::new();
    for (own, place) in entries.iter().filter_map(|entry| scope_of(entry).zip(entry.place())) {
        all.entry(own).or_insert_with(|| place.clone());
    }
    all
}

/// The scopes that have certain keys.
#[derive(Default)]
struct Deployments<'a> {
    scopes: HashSet<&'a str>,
    disabled: HashSet<&'a str>,
    with_partitions: HashSet<&'a str>,
    /// The scopes that have a broker's image, and those above them.
    with_image: HashSet<&'a str>,
    above_image: HashSet<&'a str>,
}

impl<'a> Deployments<'a> {
    fn of(entries: &'a [Entry]) -> Self {
        let mut all = Deployments::default();
        for Entry { key, value, .. } in entries {
            let (mapping, _) = split_last(key);
            all.scopes.extend([key, mapping].into_iter().filter_map(|key| before_any(key, OF_DEPLOYMENTS)).map(scope));
            all.disabled.extend(before(key, "enabled").filter(|_| *value == "false").map(scope));
            all.with_partitions.extend(before(key, "partitions").map(scope));
            let image = value.rsplit('/').next().and_then(|name| name.split([':', '@']).next()).unwrap_or_default();
            if let Some(own) = before_any(key, "image image.repository").filter(|_| listed(IMAGES, image)).map(scope) {
                all.with_image.insert(own);
                all.above_image.extend(ancestors(own));
            }
        }
        all
    }
}

/// The line of an Ansible group of several brokers, in YAML or INI.
fn inventory(document: &Document) -> Option<Place> {
    fn is_group(name: &str) -> bool {
        listed(OF_BROKERS, &words_of(name).join("."))
    }
    fn search(node: &Node) -> Option<Place> {
        node.fields().iter().find_map(|(name, child)| {
            let hosts = child.get("hosts").filter(|hosts| hosts.fields().len() > 1 && is_group(name));
            hosts.map(|_| child.place.clone()).or_else(|| search(child))
        })
    }
    if document.format == Format::Yaml {
        return document.parts.iter().find_map(search);
    }
    // A host may have variables after its name, and a setting has a separator.
    let is_host = |line: &str| {
        let mut words = line.split_whitespace();
        words.next().is_some_and(|host| !host.contains(['=', '[']) && !host.ends_with(':'))
            && words.all(|word| word.find('=').is_some_and(|at| at > 0))
    };
    let lines = document.text.lines().map(str::trim).enumerate();
    let lines: Vec<_> = lines.filter(|(_, line)| !line.is_empty() && !line.starts_with(['#', ';'])).collect();
    let group = lines.windows(3).find(|lines| {
        let name = lines[0].1.strip_prefix('[').and_then(|rest| rest.strip_suffix(']'));
        name.is_some_and(is_group) && is_host(lines[1].1) && is_host(lines[2].1)
    });
    group.map(|lines| document.place_of(lines[0].0 + 1))
}
