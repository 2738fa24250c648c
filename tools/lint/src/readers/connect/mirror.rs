//! Reads MirrorMaker 2: its connectors, and the file from which its dedicated mode builds workers and connectors.
//!
//! The worker's producer writes the mirrored records. The source connector has a consumer of its own, and a producer
//! that writes only offset syncs. So `producer.acks` in a connector does not apply to mirrored records.
//!
//! The sources are `MirrorMakerConfig`, `MirrorConnectorConfig` and its subclasses in Kafka 4.4.

use std::collections::BTreeSet;

use super::connector::{self, PRODUCER};
use super::worker::{self, EXACTLY_ONCE, STORES, Worker};
use crate::clients::{AUTO_COMMIT, RESET};
use crate::common::prefixed::{self, Keys, OF_CONSUMERS, OF_PRODUCERS, OF_TOPICS, SERVERS};
use crate::found::Found;
use crate::place::printable;
use crate::server::REPLICATION_FACTOR;
use crate::settings::Entry;

pub(super) const CLUSTERS: &str = "clusters";
pub(super) const SOURCE: &str = "source.cluster.";
pub(super) const TARGET: &str = "target.cluster.";
pub(super) const MIRRORED: &str = "the producer that writes the mirrored records";
pub(super) const READER: &str = "the consumer that reads the records to mirror";

const MIRROR_MAKER: &str = "MirrorMaker 2";
const SYNCS_LOCATION: &str = "offset-syncs.topic.location";
/// With `enabled=true` for all flows, their number is the square of this.
const MAX_CLUSTERS: usize = 16;

/// One of the three connectors.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Part {
    Source,
    Checkpoint,
    Heartbeat,
}

/// The internal topics: what their settings call them, and the connector that creates each. All have three replicas.
const INTERNAL: [(&str, Part); 3] =
    [("offset-syncs", Part::Source), ("checkpoints", Part::Checkpoint), ("heartbeats", Part::Heartbeat)];

impl Part {
    /// `class` is in lower case. Connect also accepts a class without its package, and without `Connector`.
    pub(super) fn of(class: &str) -> Option<Part> {
        match class.trim_start_matches("org.apache.kafka.connect.mirror.").trim_end_matches("connector") {
            "mirrorsource" => Some(Part::Source),
            "mirrorcheckpoint" => Some(Part::Checkpoint),
            "mirrorheartbeat" => Some(Part::Heartbeat),
            _ => None,
        }
    }
}

/// Reports a connector that runs on Connect.
pub(super) fn add_connector(part: Part, name: &str, keys: &Keys, worker: &Worker, found: &mut Found) {
    add_part(part, name, keys, found);
    // Repeating checkpoints and heartbeats does no harm, so Connect's defaults alone are no reason for a finding.
    let producer = worker.producer.overridden(keys, PRODUCER, &OF_PRODUCERS);
    if part == Part::Source || producer.entries.iter().any(|entry| entry.place().is_some()) {
        connector::add_producer(name, keys, worker, true, found);
    }
    // The same settings are often copied to all three connectors.
    keys.skip(&[""], &general_names().iter().map(String::as_str).collect::<Vec<_>>());
    keys.skip(&["producer.", "source.producer.", "target.producer."], &OF_PRODUCERS);
    keys.skip(&["consumer.", "source.consumer.", "target.consumer."], &OF_CONSUMERS);
    misplaced(keys, "", found);
    keys.explain(found);
}

/// Reports the topics of a connector, and the clients that it makes itself.
fn add_part(part: Part, name: &str, keys: &Keys, found: &mut Found) {
    let (source, target) = (keys.servers(&[SOURCE]), keys.servers(&[TARGET]));
    let syncs_on_target = keys.is(SYNCS_LOCATION, "target");
    let (side, syncs) = if syncs_on_target { ("target.producer.", &target) } else { ("source.producer.", &source) };
    let mut add_topic = |name: String, cluster: &Option<String>, prefix: &str, default: &str| {
        let default = vec![Entry::default_of(MIRROR_MAKER, REPLICATION_FACTOR, default)];
        let entries = [default, keys.under(&[prefix], &[REPLICATION_FACTOR])].concat();
        prefixed::add_topic(name, cluster.clone(), keys.config(prefix, entries), found);
    };
    let emits = |topic: &str| !keys.is(&format!("emit.{topic}.enabled"), "false");
    for (topic, _) in INTERNAL.into_iter().filter(|(topic, of)| *of == part && emits(topic)) {
        let cluster = if part == Part::Source { syncs } else { &target };
        add_topic(format!("the {topic} topic of {name}"), cluster, &format!("{topic}.topic."), "3");
    }
    if part != Part::Source {
        return;
    }
    // `DefaultConfigPropertyFilter` does not copy min.insync.replicas and unclean elections from the source's topics.
    add_topic(format!("the topics that {name} creates"), &target, "", "2");

    let mut consumer = vec![Entry::default_of(MIRROR_MAKER, RESET, "earliest")];
    consumer.extend(keys.under(&["consumer.", "source.consumer."], &OF_CONSUMERS));
    prefixed::force(&mut consumer, MIRROR_MAKER, AUTO_COMMIT, "false", found);
    prefixed::add_consumer(name.to_owned(), source.clone(), keys.config("source.consumer.", consumer), found);

    // This producer has the defaults of the Java client, which are safe.
    let producer = keys.under(&["producer.", side], &OF_PRODUCERS);
    if emits("offset-syncs") && !producer.is_empty() {
        let name = format!("the offset-syncs producer of {name}");
        prefixed::add_producer(name, syncs.clone(), keys.config(side, producer), found);
    }
}

/// Reports the client settings that reach no client in a connector's settings, which start with `scope`.
fn misplaced(keys: &Keys, scope: &str, found: &mut Found) {
    for (client, names, target, proper) in
        [("producer.", &OF_PRODUCERS[..], MIRRORED, PRODUCER), ("consumer.", &OF_CONSUMERS[..], READER, "consumer.")]
    {
        let (of_source, of_target) = (format!("{SOURCE}{client}"), format!("{TARGET}{client}"));
        for prefix in ["", SOURCE, TARGET, &of_source, &of_target, "consumer.override."] {
            keys.misplaced(&[&format!("{scope}{prefix}")], names, target, &format!("{scope}{proper}"), found);
        }
    }
}

/// The connectors' settings that matter, and that the dedicated mode accepts for all flows at once.
fn general_names() -> Vec<String> {
    let of_topic = |(topic, _)| [format!("{topic}.topic.{REPLICATION_FACTOR}"), format!("emit.{topic}.enabled")];
    INTERNAL.into_iter().flat_map(of_topic).chain([REPLICATION_FACTOR, SYNCS_LOCATION].map(str::to_owned)).collect()
}

/// Whether a key shows that the flows beside it are between Kafka clusters.
pub(super) fn is_evidence(key: &str) -> bool {
    key == CLUSTERS || [SERVERS, REPLICATION_FACTOR, "topics", "acks"].iter().any(|end| key.ends_with(end))
}

/// Reports each enabled flow of the dedicated mode's file.
pub(super) fn add_flows(file: &Keys, found: &mut Found) {
    let (flows, aliases) = flows(file, found);
    if flows.is_empty() && !file.is_partial {
        found.unread(&file.place, "No flow of MirrorMaker 2 is enabled in this file, so its settings are not checked.");
    }
    for (source, target) in &flows {
        add_flow(file, source, target, found);
    }
    // These are for workers and flows that mirror nothing.
    let scopes: BTreeSet<String> = flows.iter().map(|(source, target)| format!("{source}->{target}.")).collect();
    for key in file.names() {
        let flow = key.find("->").and_then(|arrow| Some(&key[..=arrow + key[arrow..].find('.')?]));
        let is_known = |flow: &str| flow.trim_end_matches('.').split("->").all(|alias| aliases.contains(alias));
        if flow.is_some_and(|flow| is_known(flow) && !scopes.contains(flow)) {
            file.get(key);
        }
    }
    for alias in &aliases {
        file.skip(&[&format!("{alias}.producer.")], &OF_PRODUCERS);
        file.skip(&[&format!("{alias}.consumer.")], &OF_CONSUMERS);
        file.skip(&[&format!("{alias}.")], &[EXACTLY_ONCE]);
        STORES.iter().for_each(|store| file.skip(&[&format!("{alias}.{store}")], &OF_TOPICS));
    }
    let general = general_names();
    let general: Vec<&str> = general.iter().map(String::as_str).collect();
    for (source, target) in &flows {
        let (flow, source, target) = (format!("{source}->{target}."), format!("{source}."), format!("{target}."));
        misplaced(file, &flow, found);
        let wrong = ["", "producer.", PRODUCER, "target.producer.", &target, &format!("{target}{PRODUCER}")];
        file.misplaced(&wrong, &OF_PRODUCERS, MIRRORED, &format!("{target}producer."), found);
        let wrong = ["", "consumer.", "consumer.override.", "source.consumer.", &source];
        file.misplaced(&wrong, &OF_CONSUMERS, READER, &format!("{source}consumer."), found);
        file.misplaced(&["", &flow], &[EXACTLY_ONCE], "the worker of a flow", &target, found);
        file.misplaced(&[&source, &target], &general, "the connectors of a flow", &flow, found);
        for store in STORES {
            let (wrong, proper) = (format!("{flow}{store}"), format!("{target}{store}"));
            file.misplaced(&[&wrong], &OF_TOPICS, "the worker of a flow", &proper, found);
        }
    }
    file.explain(found);
}

/// The source and target of each flow that may be enabled, and the aliases of all clusters.
fn flows<'k>(file: &'k Keys, found: &mut Found) -> (BTreeSet<(&'k str, &'k str)>, BTreeSet<&'k str>) {
    let listed = file.get(CLUSTERS).map(|entry| &entry.value).filter(|list| list.is_known());
    let named = file.names().filter_map(|key| key.strip_suffix(".enabled")?.split_once("->"));
    let mut flows: BTreeSet<(&str, &str)> = named.collect();
    let aliases: BTreeSet<&str> = match listed {
        Some(list) => list.split(',').map(str::trim).collect(),
        None => flows.iter().filter(|(_, target)| !target.contains('.')).flat_map(|(a, b)| [*a, *b]).collect(),
    };
    // A placeholder may stand for `true`.
    let may_be_true = |entry: &Entry| entry.word() == "true" || !entry.value.is_known();
    let for_all = file.get("enabled").filter(|entry| may_be_true(entry));
    if let Some(entry) = for_all.filter(|_| aliases.len() > MAX_CLUSTERS) {
        let why = format!("This enables the flows between more than {MAX_CLUSTERS} clusters, which are not all read.");
        found.unread(entry.place().unwrap_or(&file.place), why);
    } else if for_all.is_some() {
        flows.extend(aliases.iter().flat_map(|source| aliases.iter().map(|target| (*source, *target))));
    }
    flows.retain(|(source, target)| {
        let is_pair = source != target && aliases.contains(source) && aliases.contains(target);
        is_pair && file.get(&format!("{source}->{target}.enabled")).is_none_or(may_be_true)
    });
    (flows, aliases)
}

fn add_flow(file: &Keys, source: &str, target: &str, found: &mut Found) {
    let name = printable(&format!("flow {source}->{target}"));
    let (flow, source, target) = (format!("{source}->{target}."), format!("{source}."), format!("{target}."));
    let derived = |prefix: &str| {
        let mut keys = Keys::of(file.config(prefix, Vec::new()));
        keys.is_partial |= !file.has(CLUSTERS);
        keys
    };
    let copy = |keys: &mut Keys, from: &[&str], to: &str, names: &[&str]| {
        file.under(from, names).iter().for_each(|entry| keys.push(entry.renamed(&format!("{to}{}", entry.key))));
    };

    // As `workerConfig`: the worker has the target's settings, but for the storage topics the general ones win.
    let mut of_worker = derived(&target);
    copy(&mut of_worker, &["", &target], "", &[SERVERS]);
    copy(&mut of_worker, &[&target], "", &[EXACTLY_ONCE]);
    copy(&mut of_worker, &[&format!("{target}producer.")], "producer.", &[&OF_PRODUCERS[..], &[SERVERS]].concat());
    for store in STORES {
        copy(&mut of_worker, &[&format!("{target}{store}"), store], store, &OF_TOPICS);
    }
    worker::add_stores(&name, &of_worker, found);

    // As `connectorBaseConfig`: general settings, then the clients of both clusters, and then the flow's settings.
    let mut keys = derived(&flow);
    copy(&mut keys, &["", &flow], "", &general_names().iter().map(String::as_str).collect::<Vec<_>>());
    for (side, alias) in [("source.", &source), ("target.", &target)] {
        let cluster = format!("{side}cluster.");
        copy(&mut keys, &["", alias, &format!("{flow}{cluster}")], &cluster, &[SERVERS]);
        for (client, names) in [("producer.", &OF_PRODUCERS[..]), ("consumer.", &OF_CONSUMERS[..])] {
            let to = format!("{side}{client}");
            copy(&mut keys, &[&format!("{alias}{client}"), &format!("{flow}{to}")], &to, names);
        }
    }
    for (prefix, names) in [("producer.", &OF_PRODUCERS[..]), (PRODUCER, &OF_PRODUCERS), ("consumer.", &OF_CONSUMERS)] {
        copy(&mut keys, &[&format!("{flow}{prefix}")], prefix, names);
    }
    INTERNAL.into_iter().for_each(|(_, part)| add_part(part, &name, &keys, found));
    connector::add_producer(&name, &keys, &Worker::of(&of_worker, found), true, found);
}
