//! Reads Quarkus, and other applications that configure MicroProfile Reactive Messaging.
//!
//! `sources` turns the files of an application into properties, and `channels` finds the clients. The classes that
//! comments name are those of Quarkus 3.34, SmallRye Config 3.16 and SmallRye Reactive Messaging 4.34.

mod channels;
mod sources;
#[cfg(test)]
mod tests;

use std::collections::HashSet;

use self::channels::{Context, DEAD_LETTERS, DIRECTIONS, HELIDON, LIBERTY, SMALLRYE, channels};
use crate::clients::ACKS;
use crate::common::application_files::{self, Group, Layout};
use crate::common::prefixed::SERVERS;
use crate::common::profile_layers::{self, Client, Layers, Property, Role, View, setting_like};
use crate::dependencies::Dependencies;
use crate::found::{Config, Found};
use crate::place::{Unread, printable};
use crate::repository::Repository;

const LAYOUT: Layout = Layout {
    stems: &["application", "microprofile-config"],
    prefixes: &[MESSAGING, "kafka.", OF_STREAMS[0], OF_STREAMS[1]],
    has_config_folder: true,
};
const MESSAGING: &str = "mp.messaging.";
const OF_SMALLRYE: &str = "mp.messaging.connector.smallrye-kafka.";
/// `KafkaStreamsProducer` applies these in this order, on top of `kafka.*`.
const OF_STREAMS: [&str; 2] = ["quarkus.kafka-streams.", "kafka-streams."];
/// Properties that add a source of settings.
const OTHER_SOURCES: [&str; 5] = [
    "quarkus.config.locations",
    "smallrye.config.locations",
    "quarkus.kubernetes-config.enabled",
    "quarkus.spring-cloud-config.enabled",
    "quarkus.consul-config.enabled",
];
/// The connectors that are not Kafka's, as their artifacts and properties call them.
const OTHER_CONNECTORS: [&str; 5] = ["amqp", "mqtt", "rabbitmq", "pulsar", "jms"];

pub(super) fn read(repository: &Repository, found: &mut Found) {
    let dependencies = Dependencies::of(repository);
    clients(repository, found).into_iter().for_each(|client| client.report(&dependencies, found));
}

fn clients(repository: &Repository, found: &mut Found) -> Vec<Client> {
    let groups = application_files::groups(repository, &LAYOUT);
    let groups: Vec<(&Group, Layers)> = groups.iter().map(|group| (group, sources::layers(group))).collect();
    let complete = groups.iter().filter(|(group, _)| !group.is_overlay());
    let defined: HashSet<String> =
        complete.flat_map(|(_, layers)| channels(layers.properties())).map(|channel| channel.id()).collect();
    let mut all = Vec::new();
    for (group, layers) in &groups {
        let Some(context) = recognise(group, layers, &group.build_file(repository), &defined) else { continue };
        let (default, others) = sources::views(layers, context.is_quarkus);
        all.extend(profile_layers::distinct(&default, &others, &|view| clients_in(view, group, &context)));
        group.documents.iter().for_each(|document| found.claim(document));
        found.unread.extend(group.unread.iter().cloned());
        layers.wanted().for_each(|property| account_for(property, &context, found));
        layers.finish(found);
    }
    all
}

/// `None` if this is not an application with MicroProfile Config.
fn recognise<'a>(group: &Group, layers: &Layers, build: &str, defined: &'a HashSet<String>) -> Option<Context<'a>> {
    let has = |prefix: &str| layers.properties().any(|property| property.after(prefix).is_some());
    let is_surely_quarkus = has("quarkus.") || build.contains("io.quarkus") && !has("spring.");
    let has_streams = layers.properties().any(|property| property.name.starts_with(OF_STREAMS[1]));
    let has_known_name = group.files.iter().any(|file| !file.stem.is_empty());
    let is_other = has("spring.") || has("micronaut.") || !build.is_empty() && !build.contains("quarkus");
    if !(has(MESSAGING) || is_surely_quarkus || has_streams && has_known_name && !is_other) {
        return None;
    }
    let names = |connector: &str| layers.properties().any(|property| property.entry.value.trim() == connector);
    let is_plain =
        group.files.iter().all(|file| file.stem == "microprofile-config") || names(LIBERTY) || names(HELIDON);
    let has_other = |name: &&str| {
        let prefixes =
            [format!("{name}-"), format!("{name}.client."), format!("{MESSAGING}connector.smallrye-{name}.")];
        build.contains(&format!("messaging-{name}")) || prefixes.iter().any(|prefix| has(prefix))
    };
    let has_kafka = if build.contains("messaging-kafka") {
        Some(true)
    } else if OTHER_CONNECTORS.iter().any(has_other) {
        Some(false)
    } else {
        (names(SMALLRYE) || ["kafka.bootstrap.", "quarkus.kafka.", OF_SMALLRYE].into_iter().any(has)).then_some(true)
    };
    Some(Context { is_quarkus: is_surely_quarkus || !is_plain, is_overlay: group.is_overlay(), has_kafka, defined })
}

fn clients_in(view: &View, group: &Group, context: &Context) -> Vec<Client> {
    let mut all: Vec<Client> =
        channels(view.properties()).iter().flat_map(|channel| channel.clients(view, context)).collect();
    // Code can have channels that no file mentions, and can give `kafka.*` to a client of its own. The two have
    // different defaults, so only the settings count.
    let connectors = [SMALLRYE, LIBERTY, HELIDON].map(|name| format!("{MESSAGING}connector.{name}."));
    let shared = context.is_quarkus.then_some("kafka.");
    let prefixes: Vec<&str> = shared.into_iter().chain(connectors.iter().map(String::as_str)).collect();
    let streams = streams(view, context);
    for role in [Role::Producer, Role::Consumer] {
        let entries = view.entries(role, &prefixes);
        let first = prefixes.iter().rev().find_map(|prefix| {
            let first = entries.iter().find_map(|entry| view.written(&format!("{prefix}{}", entry.key)))?;
            Some((prefix, first))
        });
        let is_used = |prefix: &str| all.iter().any(|one| one.role == role) || streams.is_some() && prefix == "kafka.";
        if let Some((prefix, first)) = first.filter(|(prefix, _)| !is_used(prefix)) {
            let is_partial = context.is_overlay || !entries.iter().any(|entry| entry.key == ACKS);
            let config = Config { is_partial, ..Config::new(&first.place, entries, first.spelling(prefix)) };
            let cluster = view.get("kafka.bootstrap.servers").map(|entry| entry.value.to_string());
            let name = format!("the {} application", if context.is_quarkus { "Quarkus" } else { "MicroProfile" });
            all.push(Client { name, role, cluster, config, unread: Vec::new() });
        }
    }
    all.extend(streams);
    let sources = OTHER_SOURCES.iter().filter(|name| view.get(name).is_some_and(|entry| entry.word() != "false"));
    let unread = |property: &Property| Unread {
        place: property.place.clone(),
        why: format!("{} adds settings that were not read.", printable(&property.entry.key)),
    };
    let unread: Vec<Unread> = sources.filter_map(|name| view.written(name)).map(unread).collect();
    for client in &mut all {
        client.unread.extend(unread.iter().chain(group.gaps()).cloned());
    }
    all
}

fn streams(view: &View, context: &Context) -> Option<Client> {
    let is_ours = |property: &&Property| OF_STREAMS.iter().any(|prefix| property.after(prefix).is_some());
    let first = view.properties().filter(is_ours).min_by_key(|property| property.is_variable)?;
    if !context.is_quarkus || view.is_off("quarkus.kafka-streams.enabled") {
        return None;
    }
    let mut entries = view.entries(Role::Streams, &["kafka.", OF_STREAMS[0], OF_STREAMS[1]]);
    let id = view.get("quarkus.kafka-streams.application-id").map(|entry| entry.renamed("application.id"));
    let servers = view.get("quarkus.kafka-streams.bootstrap-servers").map(|entry| entry.renamed(SERVERS));
    let is_partial = context.is_overlay && id.is_none();
    entries.extend(id.into_iter().chain(servers));
    let config = Config { is_partial, ..Config::new(&first.place, entries, first.spelling(OF_STREAMS[1])) };
    let name = "the Kafka Streams application".to_owned();
    Some(Client { name, role: Role::Streams, cluster: None, config, unread: Vec::new() })
}

/// Explains the lines of channels and of Dev Services, and reports settings that do not reach a client.
fn account_for(property: &Property, context: &Context, found: &mut Found) {
    if property.after(MESSAGING).or(property.after("quarkus.kafka.devservices.")).is_some() {
        found.explain(&property.place);
    }
    let of_channel =
        DIRECTIONS.iter().find_map(|(start, _)| Some(channels::split(property.name.strip_prefix(start)?)?.1));
    let shared = || OF_STREAMS.iter().chain(&["kafka."]).find_map(|prefix| property.name.strip_prefix(prefix));
    let own = of_channel.or(property.name.strip_prefix(OF_SMALLRYE));
    let Some(name) = own.or_else(shared) else { return };
    let name = name.strip_prefix(DEAD_LETTERS).unwrap_or(name);
    let of_streams = OF_STREAMS.iter().any(|prefix| property.name.starts_with(prefix));
    let name =
        ["producer.", "consumer."].iter().find_map(|to| name.strip_prefix(to).filter(|_| of_streams)).unwrap_or(name);
    // Under a channel, `producer.acks` and `ack` cannot be keys of the application's own.
    let misplaced = || {
        let last = ["producer.", "consumer.", "properties.", "kafka."].iter().find_map(|to| name.strip_prefix(to));
        own.and_then(|_| if name == "ack" { Some(ACKS) } else { setting_like(last?) })
    };
    let Some(setting) = setting_like(name).or_else(misplaced).filter(|name| *name != "application.id") else { return };
    let why = if let Some(why) = property.why_ignored {
        why.to_owned()
    } else if setting != name {
        format!("The setting is called {setting}.")
    } else if !context.is_quarkus && property.name.starts_with("kafka.") {
        "Only Quarkus passes kafka.* to a connector.".to_owned()
    } else {
        return;
    };
    found
        .ignored
        .push((property.place.clone(), format!("{} does not reach Kafka. {why}", printable(&property.entry.key))));
}
