//! Reads the producers, consumers and streams of Micronaut Kafka.
//!
//! Micronaut has no defaults of its own for them. The classes that comments name are those of Micronaut Kafka 5.9 and
//! Micronaut 4.9.

#[cfg(test)]
mod tests;

use std::collections::BTreeMap;
use std::rc::Rc;

use crate::common::application_files::{self, Group, Layout};
use crate::common::prefixed::SERVERS;
use crate::common::profile_layers::{self, Client, Layers, Property, Role, View, setting_like, variable};
use crate::dependencies::Dependencies;
use crate::found::{Config, Found, Start};
use crate::place::{Unread, printable};
use crate::repository::Repository;
use crate::source::{Format, Node};

const LAYOUT: Layout = Layout { stems: &["application", "bootstrap"], prefixes: &[SHARED], has_config_folder: false };
const SHARED: &str = "kafka.";
const KINDS: [Kind; 3] = [
    ("kafka.producers.", Role::Producer, "producer"),
    ("kafka.consumers.", Role::Consumer, "consumer"),
    ("kafka.streams.", Role::Streams, "stream"),
];
const DEFAULT: &str = "default";

/// The prefix of a kind of client, its role, and what a sentence calls one.
type Kind = (&'static str, Role, &'static str);

pub(super) fn read(repository: &Repository, found: &mut Found) {
    let dependencies = Dependencies::of(repository);
    clients(repository, found).into_iter().for_each(|client| client.report(&dependencies, found));
}

fn clients(repository: &Repository, found: &mut Found) -> Vec<Client> {
    let mut all = Vec::new();
    for group in application_files::groups(repository, &LAYOUT) {
        let layers = layers(&group);
        if !is_micronaut(&group, &layers, repository) {
            continue;
        }
        let others: Vec<View> = layers.profiles().map(|name| layers.view(std::slice::from_ref(name))).collect();
        let base = layers.view(&[]);
        all.extend(profile_layers::distinct(&base, &others, &|view| clients_in(view, &group)));
        if let Some(document) = group.documents.first() {
            let has_producer = clients_in(&base, &group).iter().any(|client| client.role == Role::Producer);
            let unread = others.iter().chain([&base]).find_map(remote).or_else(|| group.gaps().next().cloned());
            found.starts.push(Start {
                place: document.place.clone(),
                has_only_defaults: !has_producer && !group.is_overlay(),
                unread: unread.map(|unread| unread.place),
            });
        }
        group.documents.iter().for_each(|document| found.claim(document));
        found.unread.extend(group.unread.iter().cloned());
        found.ignored.extend(layers.wanted().filter_map(|property| {
            let why = why_ignored(property)?;
            Some((property.place.clone(), format!("{} {why}", printable(&property.entry.key))))
        }));
        layers.finish(found);
    }
    all
}

/// `AbstractPropertySourceLoader` puts the file of an environment above every base file, and variables above both. In a
/// trial, YAML won over properties at the same level.
fn layers(group: &Group) -> Layers {
    let mut layers = Layers::default();
    let has_files = group.files.iter().any(|file| file.format != Format::Variables);
    for file in &group.files {
        let is_variable = file.format == Format::Variables;
        let level =
            if is_variable { 3 } else { u32::from(file.profile.is_some()) + u32::from(file.stem != "bootstrap") };
        let ordinal = (level, u8::from(file.is_of_tests) * 2 + u8::from(file.format == Format::Yaml));
        let profile = match &file.profile {
            Some(name) => Some((name.as_str(), format!("environment {name}"))),
            // Micronaut does not read `.env`, so the application may run with it or without it.
            None if is_variable && has_files && !group.is_overlay() => Some((".env", ".env".to_owned())),
            None => None,
        };
        for mut entry in file.parts.iter().flat_map(Node::entries) {
            // The first of a list of bootstrap servers is enough to name the cluster.
            entry.key.truncate(entry.key.strip_suffix("[0]").unwrap_or(&entry.key).len());
            let name = if is_variable { variable(&entry.key) } else { entry.key.clone() };
            let Some(property) = Property::new(name, entry, ordinal, file.format).map(Rc::new) else { continue };
            layers.add(profile.as_ref().map(|(name, title)| (*name, title.as_str())), property, file.is_wanted);
        }
    }
    layers
}

/// Many other applications and charts have a key `kafka` too.
fn is_micronaut(group: &Group, layers: &Layers, repository: &Repository) -> bool {
    let has = |prefix: &str| layers.properties().any(|property| property.after(prefix).is_some());
    if !has(SHARED) {
        return false;
    }
    let build = group.build_file(repository);
    let has_structure = has("kafka.bootstrap.servers")
        && layers
            .properties()
            .filter_map(split)
            .any(|((_, role, _), name, _)| role != Role::Streams || name == DEFAULT);
    let is_other =
        has("spring.") || has("quarkus.") || ["springframework", "quarkus"].iter().any(|id| build.contains(id));
    has("micronaut.") || build.contains("io.micronaut") || has_structure && !is_other
}

/// The kind and the name of the client that a property belongs to, and the rest of its key.
fn split(property: &Property) -> Option<(Kind, String, String)> {
    let (kind, rest) = KINDS.iter().find_map(|kind| Some((*kind, property.after(kind.0)?)))?;
    if !property.is_variable {
        // In `kafka.consumers.group.id`, the name of the consumer is missing.
        let (name, rest) = rest.split_once('.').filter(|_| setting_like(rest).is_none() && rest != "group.id")?;
        return Some((kind, name.to_owned(), rest.to_owned()));
    }
    // A variable does not show where the name ends, so it counts only if it ends with a setting that matters.
    let name = |setting: String| Some((rest.strip_suffix(&variable(&format!(".{setting}")))?, setting));
    let (name, setting) = kind.1.settings().into_iter().filter_map(name).min_by_key(|(name, _)| name.len())?;
    Some((kind, name.to_ascii_lowercase().replace('_', "-"), setting))
}

fn clients_in(view: &View, group: &Group) -> Vec<Client> {
    if view.is_off("kafka.enabled") {
        return Vec::new();
    }
    let mut first_lines = BTreeMap::new();
    for property in view.properties() {
        if let Some(((prefix, ..), name, _)) = split(property) {
            first_lines.entry((prefix, name)).or_insert(property);
        }
    }
    // A client that has no settings of its own gets those of `default`, or else the shared ones.
    for (prefix, role, _) in &KINDS[..2] {
        if let Some(first) = role.settings().iter().find_map(|name| view.written(&format!("{SHARED}{name}"))) {
            first_lines.entry((*prefix, DEFAULT.to_owned())).or_insert(first);
        }
    }
    let remote = remote(view);
    let is_overlay = group.is_overlay();
    let has_kafka_keys = view.properties().any(|property| property.name.starts_with(SHARED));
    let client = |((start, name), first): ((&str, String), &Property)| {
        let (_, role, noun) = KINDS.into_iter().find(|kind| kind.0 == start)?;
        let prefix = format!("{start}{name}.");
        // `KafkaProducerConfiguration` and its siblings start from the shared settings, not from those of `default`.
        let mut entries = view.entries(role, &[SHARED]);
        for setting in role.settings() {
            let key = format!("{prefix}{setting}");
            let own = if has_kafka_keys && role != Role::Streams { view.in_files(&key) } else { view.written(&key) };
            if let Some(entry) = own.and_then(|property| view.resolved(property)) {
                entries.retain(|shared| shared.key != setting);
                entries.push(entry.renamed(&setting));
            }
        }
        let cluster = [&prefix, SHARED].iter().find_map(|prefix| view.get(&format!("{prefix}{SERVERS}")));
        // `KafkaConsumerProcessor` takes the settings that files leave out from the annotation `@KafkaListener`.
        let is_partial = is_overlay || role == Role::Consumer;
        let spelling = first.spelling(if first.is_variable && role != Role::Streams { SHARED } else { &prefix });
        let name = if name == DEFAULT { format!("the default {noun}") } else { format!("{noun} {name}") };
        let config = Config { is_partial, ..Config::new(&first.place, entries, spelling) };
        let unread = remote.iter().chain(group.gaps()).cloned().collect();
        Some(Client { name, role, cluster: cluster.map(|entry| entry.value.to_string()), config, unread })
    };
    first_lines.into_iter().filter_map(client).collect()
}

/// The line that turns on a configuration server.
fn remote(view: &View) -> Option<Unread> {
    let entry = view.get("micronaut.config-client.enabled").filter(|entry| entry.word() != "false")?;
    let why = "The settings that a configuration server adds were not read.".to_owned();
    Some(Unread { place: entry.place()?.clone(), why })
}

/// What to say about a setting that does not reach its client.
///
/// Producers and consumers copy their own keys as they are written (`StringConvention.RAW`), from under the hyphenated
/// form of their name. Streams look their keys up in another way.
fn why_ignored(property: &Property) -> Option<String> {
    let Some(((_, role, noun), name, key)) = split(property) else {
        let key = property.name.strip_prefix(SHARED)?;
        if let Some((_, _, noun)) = KINDS.iter().find(|kind| property.after(kind.0).and_then(setting_like).is_some()) {
            return Some(format!("does not reach Kafka. It lacks the name of a {noun}, such as {DEFAULT}."));
        }
        let setting = setting_like(key).filter(|setting| *setting != key && *setting != "replication.factor")?;
        return Some(format!("does not reach Kafka. The setting is called {setting}."));
    };
    let setting = setting_like(&key).filter(|_| role != Role::Streams)?;
    if property.is_variable {
        Some(
            "has no effect if a file of the application has a key under kafka. Use a placeholder in the file."
                .to_owned(),
        )
    } else if setting != key {
        Some(format!("does not reach Kafka. The setting is called {setting}."))
    } else {
        let why =
            format!("has no effect in Micronaut Kafka 5.9. Write the name of the {noun} in lower case, with hyphens.");
        name.contains(|c: char| c.is_ascii_uppercase()).then_some(why)
    }
}
