//! Reads Strimzi's `KafkaConnect`, `KafkaConnector`, `KafkaMirrorMaker2` and `KafkaBridge`.
//!
//! The operator adds no default that matters (`KafkaConnectConfiguration`, `KafkaMirrorMaker2Connectors` and
//! `KafkaBridgeConfigurationBuilder`, in 0.45 and 1.2).

use std::collections::HashMap;
use std::rc::Rc;

use super::connector::{self, CLASS};
use super::mirror::{self, Part};
use super::worker::{self, CONNECT, STORES, Worker};
use super::{Pending, Reader};
use crate::common::gaps;
use crate::common::prefixed::{self, Keys, OF_CONSUMERS, OF_PRODUCERS, OF_TOPICS, SERVERS};
use crate::found::{Config, Found, Spelling};
use crate::place::printable;
use crate::settings::Entry;
use crate::source::{Document, Node};

/// The fields of a mirror that hold connectors. `v1` has no heartbeat connector.
const CONNECTORS: [(&str, Part); 3] = [
    ("sourceConnector", Part::Source),
    ("checkpointConnector", Part::Checkpoint),
    ("heartbeatConnector", Part::Heartbeat),
];

/// The name of a `KafkaConnect`, and its namespace if the file gives one.
pub(super) struct Name(String, Option<String>);

/// A worker, and its namespace.
type Placed = Rc<(Worker, Option<String>)>;

/// The workers by their name, within a file, a folder and the repository. `None` if there are several.
#[derive(Default)]
pub(super) struct Workers<'a>(HashMap<(String, &'a str), Option<Placed>>);

impl<'a> Workers<'a> {
    fn add(&mut self, Name(name, namespace): Name, document: &'a Document, worker: Worker) {
        let placed = Rc::new((worker, namespace));
        for scope in scopes(document) {
            self.0.entry((name.clone(), scope)).and_modify(|known| *known = None).or_insert(Some(placed.clone()));
        }
    }

    pub(super) fn get(&self, Name(name, namespace): &Name, document: &'a Document) -> Option<&Worker> {
        let (worker, own) =
            &**scopes(document).iter().find_map(|scope| self.0.get(&(name.clone(), *scope)))?.as_ref()?;
        own.as_ref().zip(namespace.as_ref()).is_none_or(|(one, other)| one == other).then_some(worker)
    }
}

fn scopes(document: &Document) -> [&str; 3] {
    let file = &*document.place.file;
    [file, file.rfind('/').map_or(".", |at| &file[..=at]), ""]
}

impl<'a> Reader<'a, '_> {
    /// Reads the node if it is one of these resources.
    pub(super) fn resource(&mut self, document: &'a Document, node: &Node) -> bool {
        let is_strimzi = node
            .get("apiVersion")
            .and_then(Node::scalar)
            .is_some_and(|api| api.contains("strimzi") || api.is_template());
        let (true, Some(kind), Some(spec)) = (is_strimzi, node.get("kind"), node.get("spec")) else { return false };
        let id = node.text_at("metadata.name").unwrap_or_default();
        let name = format!("{} {}", kind.text().unwrap_or_default(), printable(id)).trim_end().to_owned();
        let in_namespace = |name: &str| Name(name.to_owned(), node.text_at("metadata.namespace").map(str::to_owned));
        match kind.text() {
            Some("KafkaConnect" | "KafkaConnectS2I") => {
                let worker = worker::add(&name, &worker_keys(spec, self.found), self.found);
                self.resources.add(in_namespace(id), document, worker);
            }
            Some("KafkaConnector") => {
                let mut keys = config(spec, self.found);
                // A patch leaves the class out.
                keys.is_partial |= !push_field(&mut keys, spec, "class", CLASS);
                let label = node.at("metadata.labels").and_then(|labels| labels.get("strimzi.io/cluster")?.text());
                let name = connector::name(Some(id).filter(|id| !id.is_empty()));
                self.connectors.push(Pending { document, name, keys, resource: label.map(in_namespace) });
            }
            Some("KafkaMirrorMaker2") => mirror_maker(&name, spec, self.found),
            Some("KafkaBridge") => bridge(&name, spec, self.found),
            _ => return false,
        }
        self.found.explain(&kind.place);
        self.found.claim(document);
        true
    }
}

/// The field `config` of a node.
fn config(parent: &Node, found: &mut Found) -> Keys {
    let node = parent.get("config");
    let is_open = node.is_none_or(|node| node.text().is_some()) && is_open(node.unwrap_or(parent), found)
        || has_branches(parent, "config", found);
    let entries = node.filter(|node| node.text().is_none()).map(Node::entries).unwrap_or_default();
    let mut keys = Keys::of_entries(&node.unwrap_or(parent).place, entries, found);
    keys.is_partial |= is_open;
    keys
}

/// Whether a field has another value in a branch of a template. If so, that value is reported as unread.
fn has_branches(parent: &Node, field: &str, found: &mut Found) -> bool {
    let other = parent.gaps().find(|(gap, _)| gap.is_branch && gap.start == field);
    other.inspect(|(_, place)| gaps::report(place, found)).is_some()
}

/// Whether a template or a placeholder stands for all or part of a mapping or list. If so, it is reported as unread.
fn is_open(node: &Node, found: &mut Found) -> bool {
    let whole = node.items().iter().chain([node]).find(|node| node.text().is_some());
    let open = node.gaps().next().map(|(_, place)| place).or(whole.map(|node| &node.place));
    open.inspect(|place| gaps::report(place, found)).is_some()
}

/// Adds a field of the resource as the setting `key`. Returns false if there is no such field.
fn push_field(keys: &mut Keys, node: &Node, field: &str, key: &str) -> bool {
    let entry = node.get(field).and_then(|node| Some(Entry::at(&node.place, field, node.text()?)));
    entry.map(|entry| keys.push(entry.renamed(key))).is_some()
}

/// The settings of a worker, from a node with `config` and `bootstrapServers`.
fn worker_keys(node: &Node, found: &mut Found) -> Keys {
    let mut keys = config(node, found);
    // The schema requires the servers, so a resource without them is a patch.
    keys.is_partial |= !push_field(&mut keys, node, "bootstrapServers", SERVERS);
    // The operator always runs distributed workers.
    keys.push(Entry::default_of(CONNECT, "offset.storage.topic", ""));
    keys
}

/// `v1` has `spec.target`, and a `source` in each mirror. Older versions refer to `spec.clusters` by alias.
fn mirror_maker(name: &str, spec: &Node, found: &mut Found) {
    let [listed, mirrors] = ["clusters", "mirrors"].map(|field| spec.get(field).map(Node::items).unwrap_or_default());
    let by_alias = |alias: &str| listed.iter().find(|cluster| cluster.text_at("alias") == Some(alias));
    let home = spec.get("target").or_else(|| by_alias(spec.text_at("connectCluster")?));
    let is_excerpt = home.is_none() || mirrors.is_empty();
    if is_excerpt {
        let lists = ["clusters", "mirrors"].iter().filter_map(|field| spec.get(field));
        lists.chain([spec]).for_each(|node| _ = is_open(node, found));
    }
    let mut add_worker = |cluster: &Node| {
        let mut keys = worker_keys(cluster, found);
        keys.is_partial |= is_excerpt;
        let worker = Worker::of(&keys, found);
        if is_excerpt {
            worker.add_producer(name, &keys, found);
        }
        worker::add_stores(name, &keys, found);
        let why = format!("does not reach {}. Set it in the config of sourceConnector instead", mirror::READER);
        let of_sinks = worker.consumer.entries.iter().filter(|entry| !prefixed::is_default(entry));
        of_sinks.for_each(|entry| prefixed::ignore(entry, &why, found));
        worker::finish(&keys, found);
        worker
    };
    let worker = home.map(&mut add_worker).unwrap_or_else(|| {
        // A patch need not say which cluster the workers use, so each may be the one.
        listed.iter().for_each(|cluster| _ = add_worker(cluster));
        Worker::unknown(None)
    });
    let others = listed.iter().filter(|cluster| home.is_some_and(|home| !std::ptr::eq(home, *cluster)));
    others.chain(mirrors.iter().filter_map(|mirror| mirror.get("source"))).for_each(|one| other_cluster(one, found));

    let ends: HashMap<&str, End> =
        listed.iter().filter_map(|one| Some((one.text_at("alias")?, End::of(one)))).collect();
    let common_target = spec.get("target").map(End::of);
    for mirror in mirrors {
        let named = |field| {
            let alias = mirror.text_at(field).unwrap_or_default();
            ends.get(alias).cloned().unwrap_or_else(|| End { alias: printable(alias), servers: None })
        };
        let source = mirror.get("source").map_or_else(|| named("sourceCluster"), End::of);
        let target = common_target.clone().unwrap_or_else(|| named("targetCluster"));
        let name = format!("flow {}->{} of {name}", source.alias, target.alias);
        if mirror.get("sourceConnector").is_none() {
            is_open(mirror, found);
        }
        for (node, part) in CONNECTORS.into_iter().filter_map(|(field, part)| Some((mirror.get(field)?, part))) {
            let mut keys = config(node, found);
            for (prefix, end) in [(mirror::SOURCE, &source), (mirror::TARGET, &target)] {
                let key = format!("{prefix}{SERVERS}");
                if let Some(servers) = end.servers.as_ref().filter(|_| !keys.has(&key)) {
                    keys.push(Entry::default_of("Strimzi", &key, servers));
                }
            }
            keys.is_partial |= is_excerpt;
            mirror::add_connector(part, &name, &keys, &worker, found);
        }
    }
}

/// The source or the target of a mirror.
#[derive(Clone)]
struct End {
    alias: String,
    servers: Option<String>,
}

impl End {
    fn of(cluster: &Node) -> End {
        let [alias, servers] = ["alias", "bootstrapServers"].map(|field| cluster.text_at(field).map(printable));
        End { alias: alias.unwrap_or_default(), servers }
    }
}

/// The `config` of a cluster without workers reaches connectors as `source.cluster.*`, of which they use only addresses
/// and security settings.
fn other_cluster(cluster: &Node, found: &mut Found) {
    let Some(node) = cluster.get("config") else { return };
    let keys = Keys::of(Config::new(&node.place, node.entries(), Spelling::prefixed("")));
    keys.skip(&STORES, &OF_TOPICS);
    keys.skip(&["", "producer."], &OF_PRODUCERS);
    for entry in keys.under(&["", "consumer."], &OF_CONSUMERS).iter().filter(|entry| !prefixed::is_default(entry)) {
        let instead = format!("Set consumer.{} in the config of sourceConnector instead", entry.key);
        prefixed::ignore(entry, &format!("does not reach {}. {instead}", mirror::READER), found);
    }
    keys.explain(found);
}

fn bridge(name: &str, spec: &Node, found: &mut Found) {
    let servers = spec.text_at("bootstrapServers").map(str::to_owned);
    for (field, names) in [("producer", &OF_PRODUCERS[..]), ("consumer", &OF_CONSUMERS[..])] {
        let node = spec.get(field);
        let is_enabled = node.is_none_or(|node| node.text_at("enabled") != Some("false"));
        let keys = config(node.unwrap_or(&Node::of_entries(&spec.place, [])), found);
        let mut config = keys.config("", keys.under(&[""], names));
        config.is_partial |= servers.is_none() || node.is_none() && is_open(spec, found);
        match field {
            "producer" if is_enabled => prefixed::add_producer(name.to_owned(), servers.clone(), config, found),
            // The request that creates a consumer can replace each of these settings (`HttpSinkBridgeEndpoint`).
            "consumer" if is_enabled && !config.entries.is_empty() => {
                prefixed::add_consumer(name.to_owned(), servers.clone(), Config { is_partial: true, ..config }, found);
            }
            _ => {}
        }
        keys.explain(found);
    }
}
