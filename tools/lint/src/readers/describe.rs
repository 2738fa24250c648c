//! Reads the output of `kafka-topics --describe` and `kafka-configs --describe`.
//!
//! The outputs differ in what a missing setting means:
//!
//! - `kafka-topics` lists every setting that does not come from Kafka's own default, including those of the brokers
//!   (`TopicCommand.TopicDescription`, `ConfigHelper.createTopicConfigEntry`). So a missing setting has that default.
//! - With `--zookeeper`, which exists before Kafka 3.0, it lists only the topic's own settings.
//! - `kafka-configs` lists only an entity's own settings, and with `--all` every setting.

mod output;
#[cfg(test)]
mod tests;

use std::collections::{BTreeMap, HashMap, HashSet};
use std::sync::LazyLock;

use regex_automata::meta::Regex;

use self::output::{Entity, Line, Setting};
use crate::found::{Cluster, Config, Found, Spelling, Topic};
use crate::place::Place;
use crate::repository::{Repository, words};
use crate::server::{
    self, CLEANUP, DELETE_RETENTION, KAFKA, LOG_CLEANUP, LOG_DELETE_RETENTION, MIN_ISR, REPLICATION_FACTOR, UNCLEAN,
    ZOOKEEPER,
};
use crate::settings::Entry;
use crate::source::{Document, Format};
use crate::version::Version;

static OUTPUT: LazyLock<Regex> = LazyLock::new(|| words(r"PartitionCount:|\sIsr:|configs?\sfor\s|\ssensitive="));

/// Exists before Kafka 4.0, and defaults to the broker's version.
const PROTOCOL_VERSION: &str = "inter.broker.protocol.version";
/// The settings that matter here and that `kafka-configs` can change. The others need a restart.
const DYNAMIC: [&str; 6] = [MIN_ISR, UNCLEAN, CLEANUP, LOG_CLEANUP, DELETE_RETENTION, LOG_DELETE_RETENTION];
/// The partitions of a topic go to the brokers in turn, so this many on one broker show that there is no other.
const ENOUGH_PARTITIONS: usize = 3;

/// What the output says about a topic.
struct Described<'a> {
    name: &'a str,
    id: Option<&'a str>,
    servers: Option<&'a str>,
    place: Place,
    /// The fewest replicas of any partition.
    replicas: Option<Entry>,
    entries: BTreeMap<String, Entry>,
    /// Whether a missing setting has Kafka's default.
    is_complete: bool,
    partitions: Option<usize>,
    partitions_shown: usize,
}

/// The settings of a broker, or the defaults of all brokers.
struct Broker {
    place: Place,
    entries: Vec<Entry>,
    /// The settings that are set for this broker alone, and so override a default for all brokers.
    own: Vec<String>,
}

#[derive(Default)]
struct Output<'a> {
    topics: Vec<Described<'a>>,
    /// The position of the latest topic with these servers and this name.
    positions: HashMap<(Option<&'a str>, &'a str), usize>,
    brokers: BTreeMap<(Option<&'a str>, Option<&'a str>), Broker>,
    /// The brokers that hold replicas.
    ids: HashSet<&'a str>,
    /// What the last command connects to.
    servers: Option<&'a str>,
    uses_zookeeper: Option<bool>,
}

pub(super) fn read(repository: &Repository, found: &mut Found) {
    let texts = repository.documents().filter(|document| matches!(document.format, Format::Text | Format::Properties));
    for (nth, document) in texts.filter(|document| OUTPUT.is_match(&*document.text)).enumerate() {
        let lines = output::unwrapped(&document.text);
        let output = Output::of(document, &lines, found);
        if !output.topics.is_empty() || !output.brokers.is_empty() {
            found.claim(document);
            output.report(&format!("describe#{nth}"), found);
        }
    }
}

impl<'a> Output<'a> {
    fn of(document: &Document, lines: &'a [(usize, String)], found: &mut Found) -> Self {
        let mut output = Output::default();
        // A filter such as `grep` may have removed the heading. The command then says whose settings follow.
        let (mut entity, mut is_in_list) = (Entity::Topic(""), false);
        for (nth, (number, text)) in lines.iter().enumerate() {
            let (place, line) = (document.place_of(*number), output::parse(text));
            let was_in_list = std::mem::take(&mut is_in_list);
            match line {
                Line::Command { servers, uses_zookeeper, entity: named } => {
                    output.servers = servers.or(output.servers);
                    (output.uses_zookeeper, entity) = (uses_zookeeper, named);
                    continue;
                }
                Line::Topic { name, id, partitions, replicas, configs, is_old } => {
                    // Before Kafka 2.4, `--zookeeper` was the usual way.
                    let shows_brokers = !output.uses_zookeeper.unwrap_or(is_old);
                    entity = if name.is_empty() { entity } else { Entity::Topic(name) };
                    let name = if let Entity::Topic(name) = entity { name } else { "" };
                    let topic = output.topic(name, id, &place);
                    topic.is_complete =
                        shows_brokers && configs.is_some_and(|all| !all.contains("...") && !all.contains('…'));
                    if topic.is_complete {
                        topic.entries.clear();
                    }
                    (topic.place, topic.replicas) = (place.clone(), Some(replication_factor(&place, replicas)));
                    (topic.partitions, topic.partitions_shown) = (partitions.parse().ok(), 0);
                    output.set_all(Entity::Topic(name), configs.unwrap_or_default(), &place);
                }
                Line::Partition { topic, brokers, replicas } => {
                    let name = topic.unwrap_or(if let Entity::Topic(name) = entity { name } else { "" });
                    output.ids.extend(brokers);
                    let topic = output.topic(name, None, &place);
                    topic.partitions_shown += 1;
                    if topic
                        .replicas
                        .as_ref()
                        .is_none_or(|all| all.value.parse().is_ok_and(|all: usize| replicas < all))
                    {
                        topic.replicas = Some(replication_factor(&place, &replicas.to_string()));
                    }
                }
                Line::Heading { entity: named, configs } => {
                    (entity, is_in_list) = (named, true);
                    match entity {
                        Entity::Topic(name) => _ = output.topic(name, None, &place),
                        Entity::Broker(id) => _ = output.broker(id, &place),
                        Entity::Other => continue,
                    }
                    output.set_all(entity, configs, &place);
                }
                Line::Setting { setting, is_bare } if was_in_list || !is_bare => {
                    is_in_list = true;
                    // Only brokers have these settings.
                    if entity == Entity::Topic("")
                        && server::NAMES.contains(&setting.0)
                        && !DYNAMIC.contains(&setting.0)
                    {
                        entity = Entity::Broker(None);
                    }
                    let is_own = !text.contains("synonyms={") || text.contains("synonyms={DYNAMIC_BROKER_CONFIG");
                    output.set(entity, setting, is_own, &place);
                }
                Line::Setting { .. } | Line::Other => continue,
            }
            let next = lines.get(nth + 1).map_or(number + 1, |(next, _)| *next);
            (*number..next).for_each(|number| found.explain(&document.place_of(number)));
        }
        output
    }

    /// A later description of a topic updates the earlier one, unless it is from other servers or has another id.
    fn topic(&mut self, name: &'a str, id: Option<&'a str>, place: &Place) -> &mut Described<'a> {
        let (servers, next) = (self.servers, self.topics.len());
        let position = self.positions.entry((servers, name)).or_insert(next);
        let differs = |known: &Described| known.id.zip(id).is_some_and(|(known, id)| known != id);
        if self.topics.get(*position).is_none_or(differs) {
            *position = next;
            self.topics.push(Described {
                name,
                id,
                servers,
                place: place.clone(),
                replicas: None,
                entries: BTreeMap::new(),
                is_complete: false,
                partitions: None,
                partitions_shown: 0,
            });
        }
        let topic = &mut self.topics[*position];
        topic.id = topic.id.or(id);
        topic
    }

    fn broker(&mut self, id: Option<&'a str>, place: &Place) -> &mut Broker {
        let new = || Broker { place: place.clone(), entries: Vec::new(), own: Vec::new() };
        self.brokers.entry((self.servers, id)).or_insert_with(new)
    }

    fn set_all(&mut self, entity: Entity<'a>, list: &str, place: &Place) {
        output::settings(list).into_iter().for_each(|setting| self.set(entity, setting, true, place));
    }

    /// A tool misspells nothing, so only the settings that matter are kept.
    fn set(&mut self, entity: Entity<'a>, (key, value): Setting, is_own: bool, place: &Place) {
        let entry = Entry::at(place, key, value);
        match entity {
            Entity::Topic(name) if DYNAMIC.contains(&key) => {
                // A cluster's topics all have a name, so nameless settings that differ belong to different topics.
                let known = self.topic(name, None, place).entries.get(key);
                if name.is_empty() && known.is_some_and(|known| known.value != value) {
                    self.positions.remove(&(self.servers, name));
                }
                self.topic(name, None, place).entries.insert(key.to_owned(), entry);
            }
            Entity::Broker(id)
                if server::NAMES
                    .iter()
                    .chain(&DYNAMIC)
                    .chain(&[ZOOKEEPER, PROTOCOL_VERSION])
                    .any(|name| *name == key) =>
            {
                let broker = self.broker(id, place);
                broker.entries.retain(|known| known.key != key);
                broker.entries.extend((value != "null").then_some(entry));
                broker.own.retain(|known| known != key);
                broker.own.extend(is_own.then(|| key.to_owned()));
            }
            _ => {}
        }
    }

    /// `address` is a name for the output's cluster that no other cluster has.
    fn report(self, address: &str, found: &mut Found) {
        let ids: HashSet<&str> =
            self.brokers.keys().filter_map(|(_, id)| *id).chain(self.ids.iter().copied()).collect();
        let has_one_replica = |topic: &Described| topic.replicas.as_ref().is_none_or(|replicas| replicas.value == "1");
        let has_one_broker = ids.len() <= 1 && self.topics.iter().all(has_one_replica);
        let offsets = self.topics.iter().find(|topic| {
            let enough = topic.partitions.unwrap_or(usize::MAX).clamp(1, ENOUGH_PARTITIONS);
            topic.name == "__consumer_offsets" && topic.partitions_shown >= enough
        });
        let mut clusters = match offsets.filter(|_| has_one_broker) {
            Some(offsets) => {
                let config = Config::new(&offsets.place, Vec::new(), Spelling::prefixed(""));
                vec![Cluster { brokers: Some(1), ..Cluster::new("the cluster".to_owned(), config) }]
            }
            None => self.clusters(),
        };
        clusters.iter_mut().for_each(|cluster| cluster.addresses.push(address.to_owned()));
        let is_shown = |cluster: &Cluster| cluster.brokers == Some(1) || !cluster.config.is_partial;
        let mut is_explained = clusters.iter().any(is_shown);
        for topic in self.topics {
            if !is_explained && !topic.is_complete && topic.replicas.is_some() && !topic.entries.contains_key(MIN_ISR) {
                is_explained = true;
                let why = "Add the output of `kafka-configs.sh --describe --all --entity-type topics`.";
                found.unread(&topic.place, format!("This output does not show the {MIN_ISR} in effect. {why}"));
            }
            // A cluster in other files can be the same one only if nothing here says otherwise.
            let is_own = !clusters.is_empty() || !has_one_broker;
            let cluster = if is_own { Some(address) } else { topic.servers }.map(str::to_owned);
            found.topics.push(topic.finish(cluster));
        }
        found.clusters.append(&mut clusters);
    }

    /// One for each broker whose settings differ.
    fn clusters(&self) -> Vec<Cluster> {
        let (mut all, mut seen) = (Vec::new(), HashSet::new());
        // The defaults come last, because they add nothing to the complete list of a broker.
        let mut is_covered = HashSet::new();
        let (defaults, single): (Vec<_>, Vec<_>) = self.brokers.iter().partition(|((_, id), _)| id.is_none());
        for (&(servers, id), broker) in single.into_iter().chain(defaults) {
            let defaults = self.brokers.get(&(servers, None)).filter(|_| id.is_some());
            let mut entries = defaults.map_or(Vec::new(), |defaults| defaults.entries.clone());
            entries.extend_from_slice(&broker.entries);
            let values: BTreeMap<_, _> = entries.iter().map(|entry| (entry.key.clone(), entry.value.clone())).collect();
            let is_complete = [server::REPLICAS, MIN_ISR, UNCLEAN, server::OFFSETS_REPLICAS]
                .iter()
                .all(|name| values.contains_key(*name));
            if is_complete {
                is_covered.insert(servers);
            }
            if broker.entries.is_empty()
                || id.is_none() && !is_complete && is_covered.contains(&servers)
                || !seen.insert(values)
            {
                continue;
            }
            let version = entries.extract_if(.., |entry| entry.key == PROTOCOL_VERSION).last();
            let (id, own) = (id.map(str::to_owned), broker.own.clone());
            let spelling = with_commands(&entries, move |key, value| {
                let entity = id.as_ref().filter(|_| own.iter().any(|own| own == key));
                let entity = entity.map_or("--broker-defaults".to_owned(), |id| format!("--broker {id}"));
                if DYNAMIC.contains(&key) { alter(&entity, key, value) } else { "in server.properties".to_owned() }
            });
            let config = Config { is_partial: !is_complete, ..Config::new(&broker.place, entries, spelling) };
            let version = version.and_then(|entry| Some((Version::at_start_of(&entry.value)?, entry.place()?.clone())));
            all.push(Cluster { version, ..Cluster::new("the cluster".to_owned(), config) });
        }
        all
    }
}

impl Described<'_> {
    fn finish(self, cluster: Option<String>) -> Topic {
        let defaults = [(MIN_ISR, "1"), (UNCLEAN, "false")].map(|(key, value)| Entry::default_of(KAFKA, key, value));
        let defaults = defaults.into_iter().filter(|_| self.is_complete);
        let entries: Vec<Entry> = defaults.chain(self.entries.into_values()).chain(self.replicas).collect();
        let entity = format!("--topic {}", if self.name.is_empty() { "NAME" } else { self.name });
        let spelling = with_commands(&entries, move |key, value| match key {
            REPLICATION_FACTOR => "with `kafka-reassign-partitions.sh`".to_owned(),
            _ => alter(&entity, key, value),
        });
        let name = if self.name.is_empty() { "the topic".to_owned() } else { format!("topic {}", self.name) };
        Topic {
            name,
            cluster,
            config: Config { is_partial: !self.is_complete, ..Config::new(&self.place, entries, spelling) },
        }
    }
}

fn replication_factor(place: &Place, value: &str) -> Entry {
    Entry::at(place, "ReplicationFactor", value).renamed(REPLICATION_FACTOR)
}

fn alter(entity: &str, key: &str, value: &str) -> String {
    format!("with `kafka-configs.sh --alter {entity} --add-config {key}={value}`")
}

/// Editing the output changes nothing, so a new value is followed by `how` to set it.
fn with_commands(entries: &[Entry], how: impl Fn(&str, &str) -> String + 'static) -> Spelling {
    let present: HashMap<_, _> =
        entries.iter().map(|entry| (entry.key.clone(), entry.value.trim().to_owned())).collect();
    Spelling::new(move |key, value| match present.get(key).is_some_and(|present| present == value) {
        true => (key.to_owned(), value.to_owned()),
        false => (key.to_owned(), format!("{value} {}", how(key, value))),
    })
}
