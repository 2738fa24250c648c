//! Reports the settings of replication that no reader has understood: as topics if they are a topic's, else as unread.

use std::cell::LazyCell;
use std::collections::{HashMap, HashSet};
use std::sync::LazyLock;

use regex_automata::meta::Regex;

use crate::common::unknown_tool::keys::{before, before_any, has_word, listed, scope, split_last};
use crate::common::unknown_tool::part::{Hit, Part, title, visit};
use crate::common::unknown_tool::signs::About;
use crate::common::unknown_tool::text::COMMAND;
use crate::found::{Cluster, Config, Found, Spelling, Topic};
use crate::place::{Place, printable};
use crate::repository::{Repository, words};
use crate::server::{self, MIN_ISR, REPLICATION_FACTOR, UNCLEAN};
use crate::settings::Entry;
use crate::values::{is_known, starts_unknown};

/// How sure it is that a key with some name is Kafka's setting.
#[derive(Clone, Copy, PartialEq)]
enum Name {
    /// Only Kafka has it.
    Unique,
    Common,
    /// Deployments have it too, so it counts only if it is evidently a topic's.
    Vague,
    /// It only looks like the name of the setting.
    Similar,
}

const ASSIGNMENT: &str = "replica.assignment";
const NAMES: [(&str, &str, Name); 6] = [
    ("min.insync.replicas min.insync.replica minimum.insync.replicas minimum.insync.replica", MIN_ISR, Name::Unique),
    ("min.isr min.isrs minimum.isr min.insync minimum.insync", MIN_ISR, Name::Common),
    (ASSIGNMENT, ASSIGNMENT, Name::Common),
    ("unclean.leader.election.enable unclean.leader.election.enabled unclean.leader.election", UNCLEAN, Name::Unique),
    ("replication.factor replica.factor", REPLICATION_FACTOR, Name::Common),
    ("replication replicas replica.count replication.count", REPLICATION_FACTOR, Name::Vague),
];
/// With one of these before its name, a setting is the brokers'. How many brokers there are is not known here.
const OF_BROKERS: &str = "offsets.topic transaction.state.log coordinator.state.topic";

static WORDS: LazyLock<Regex> = LazyLock::new(|| {
    words("in.?sync|min(imum)?.?isr|unclean|replication|replica.?(factor|assignment)|partition|topic")
});
/// The topics in which Confluent's products keep licences, metrics and their own state, and no application's records.
static HOUSEKEEPING: LazyLock<Regex> = LazyLock::new(|| {
    words(
        r"(confluent.(license|balancer|command|metrics|monitoring|telemetry|support|reporters|metadata|tier|durability|
          cluster.link)|control.?center|timestamps.topic|logging.processing|metrics?.reporter|
          event.logger|sample.store)[\w.-]{0,40}$|confluent.topic.$",
    )
});
static REDPANDA_IMAGE: LazyLock<Regex> = LazyLock::new(|| words(r"(redpandadata|vectorized)/redpanda\b"));

/// What the other keys of a scope say about it.
#[derive(Default, Clone, Copy)]
struct Neighbours<'a> {
    name: Option<&'a Entry>,
    names_topic: bool,
    /// Whether its `kind` or `type` is a topic.
    is_topic: bool,
    has_partitions: bool,
    /// Brokers have `num.partitions` too.
    has_num_partitions: bool,
}

pub(super) fn read(repository: &Repository, found: &mut Found) {
    let mut clusters: HashMap<_, Option<Cluster>> = HashMap::new();
    for cluster in &found.clusters {
        let only = clusters.entry(cluster.config.place.file.clone()).or_insert_with(|| Some(cluster.clone()));
        only.take_if(|only| only.name != cluster.name);
    }
    // One line can hold a client's setting and a topic's, as in JSON without line breaks.
    let mut understood = found.understood_lines();
    let of_clients = found.applications.iter().flat_map(|both| both.producer.iter().chain(&both.consumer));
    let of_clients =
        of_clients.flat_map(|config| &config.entries).filter(|entry| server::OF_CLIENTS.contains(&&*entry.key));
    of_clients.filter_map(Entry::place).for_each(|place| _ = understood.remove(place));
    let of_others = found.configs().flat_map(|config| &config.entries).filter(|entry| classify(&entry.key).is_some());
    understood.extend(of_others.filter_map(Entry::place).cloned());

    let on_redpanda = repository.documents().filter(|document| REDPANDA_IMAGE.is_match(&*document.text));
    let on_redpanda = LazyCell::new(|| on_redpanda.map(|document| &document.place.file).collect::<HashSet<_>>());
    let (first, mut unread) = (found.topics.len(), Vec::new());
    visit(repository, &WORDS, &understood, classify, |part, hits| match clusters.get(&part.document.place.file) {
        None if on_redpanda.contains(&part.document.place.file) => {}
        only => report(part, hits, only.and_then(Option::as_ref), found, &mut unread),
    });
    // A variable needs no report of its own if a topic takes its value.
    let entries = found.topics[first..].iter().flat_map(|topic| &topic.config.entries);
    let judged: HashSet<Place> = entries.filter_map(Entry::place).cloned().collect();
    for entry in unread {
        if let Some(place) = entry.place().filter(|place| !judged.contains(place)) {
            let (key, value) = (printable(entry.written_key()), printable(entry.value.trim()));
            found.unread(place, format!("{key} is '{value}', but its cluster or topic was not recognised."));
        }
    }
}

fn classify(key: &str) -> Option<(&str, (&'static str, Name))> {
    let found = NAMES.iter().find_map(|(names, name, kind)| Some((before_any(key, names)?, (*name, *kind))));
    let found = match found {
        Some((_, (_, Name::Vague))) | None => similar(key).or(found),
        exact => exact,
    };
    found.filter(|(prefix, _)| !HOUSEKEEPING.is_match(prefix))
}

/// The setting that a key such as `requiredInSyncReplicas` or `replicationFactorDefault` may stand for.
fn similar(key: &str) -> Option<(&str, (&'static str, Name))> {
    static ALL: LazyLock<[(Regex, &str); 3]> = LazyLock::new(|| {
        let at_end = |name: &str| words(&format!("({name})(.?(count|default|value|override|config|allowed|prod))?$"));
        [
            (at_end("(min[a-z]{0,4}.?)?(in.?)?sync(ed)?.?repl[a-z]+|min[a-z]{0,4}.?isr"), MIN_ISR),
            (at_end("unclean.?(leaders?|(leader.?)?elections?)(.?enabled?)?"), UNCLEAN),
            (at_end("rep(l[a-z]{0,8})?.?fact[a-z]{0,3}"), REPLICATION_FACTOR),
        ]
    });
    ALL.iter().find_map(|(pattern, name)| Some((&key[..pattern.find(key)?.start()], (*name, Name::Similar))))
}

/// `only` is the only cluster of the part's file.
fn report(
    part: &Part<'_>,
    hits: Vec<Hit<'_, (&'static str, Name)>>,
    only: Option<&Cluster>,
    found: &mut Found,
    unread: &mut Vec<Entry>,
) {
    let (neighbours, mut positions) = (neighbours(part.entries), HashMap::<&str, usize>::new());
    let with_replicas = hits.iter().filter(|hit| hit.kind.0 == REPLICATION_FACTOR);
    let with_replicas: HashSet<&str> = with_replicas.map(|hit| scope(hit.prefix)).collect();
    for Hit { entry, prefix, kind: (name, kind) } in hits {
        let own = neighbours.get(scope(prefix)).copied().unwrap_or_default();
        let of_brokers = before_any(prefix, OF_BROKERS).is_some();
        let has_partitions = own.has_partitions || own.has_num_partitions && with_replicas.contains(scope(prefix));
        let names_topic = own.names_topic || has_word(prefix, "topic") || has_word(&part.document.name, "topic");
        let about = if names_topic { About::Topic } else { About::Replication };
        let is_kafkas = part.signs.nearby(prefix, about).unwrap_or_else(|| match part.signs.anywhere(about) {
            _ if kind == Name::Unique || of_brokers => true,
            Some(true) => names_topic || has_partitions || scope(prefix).is_empty(),
            Some(false) => false,
            None => names_topic,
        });
        let is_topic =
            || (own.is_topic || is_of_topic(scope(prefix))) && part.signs.nearby(prefix, about) == Some(true);
        if !is_kafkas || kind == Name::Vague && !(names_topic && has_partitions || is_topic()) {
            continue;
        }
        let entry = part.resolver.resolved(entry, name);
        let is_single = only.is_some_and(|cluster| cluster.brokers == Some(1));
        // An empty default leaves the choice to the cluster.
        if entry.value.is_empty() {
            continue;
        }
        if kind == Name::Similar {
            let why = format!("{} was not understood. It may set {name}.", printable(entry.written_key()));
            entry.place().filter(|_| !is_single && !is_harmless(&entry)).inspect(|place| found.unread(place, why));
            continue;
        }
        if name == ASSIGNMENT {
            // `1:2:3,2:3:1` gives each of two partitions three replicas.
            let is_small = !is_single && entry.value.split(':').count() < server::SAFE_TOPIC.replicas as usize;
            let place = entry.place().filter(|_| is_small && entry.written_key().starts_with("--"));
            place.inspect(|place| found.unread(place, "This assignment of replicas is not judged."));
            continue;
        }
        if of_brokers || !names_topic && !has_partitions {
            unread.extend((!is_single && !is_harmless(&entry)).then_some(entry));
            continue;
        }
        // A second value starts another topic, so that it cannot hide the first.
        let earlier = positions.get(scope(prefix)).map(|nth| &mut found.topics[*nth].config.entries);
        if let Some(entries) = earlier.filter(|entries| entries.iter().all(|other| other.key != name)) {
            entries.push(entry);
            continue;
        }
        // Next to a cluster, a command that names no other host runs against that cluster.
        let is_local = |address: &String| {
            starts_unknown(address) || ["localhost", "127.0.0.1"].iter().any(|host| address.starts_with(host))
        };
        let cluster = match part.cluster(prefix).filter(|address| only.is_none() || !is_local(address)) {
            None if is_single => continue,
            named => named.or_else(|| only?.addresses.first().cloned()),
        };
        let named =
            own.name.map(|name| part.resolver.resolved(name, "").value.to_string()).or_else(|| name_in(scope(prefix)));
        let named = named.filter(|name| is_known(name));
        let name =
            named.map_or_else(|| format!("the topics in {}", title(part.document)), |name| format!("topic {name}"));
        let place = entry.place().unwrap_or(&part.document.place).clone();
        let config = Config { is_partial: true, ..Config::new(&place, vec![entry], Spelling::prefixed("")) };
        positions.insert(scope(prefix), found.topics.len());
        found.topics.push(Topic { name, cluster, config });
    }
}

fn neighbours(entries: &[Entry]) -> HashMap<&str, Neighbours<'_>> {
    let mut all: HashMap<&str, Neighbours<'_>> = HashMap::new();
    for entry in entries {
        let key = &entry.key;
        if let Some(prefix) = before_any(key, "topic topic.name") {
            let own = all.entry(scope(prefix)).or_default();
            (own.names_topic, own.name) = (true, Some(entry));
        }
        if let Some(prefix) = before_any(key, "entity.name name") {
            all.entry(scope(prefix)).or_default().name.get_or_insert(entry);
        }
        let kind = before_any(key, "entity.type kind type").or_else(|| before(key, COMMAND));
        if let Some(prefix) = kind.filter(|_| !entry.value.contains(' ') && has_word(&entry.value, "topic")) {
            let own = all.entry(scope(prefix)).or_default();
            own.names_topic = true;
            own.is_topic |= before(&entry.value, "topic").is_some() && before(key, COMMAND).is_none();
        }
        if let Some(prefix) = before(key, "num.partitions") {
            all.entry(scope(prefix)).or_default().has_num_partitions = true;
        } else if let Some(prefix) = before_any(key, "partitions partition.count partitions.count partition") {
            all.entry(scope(prefix)).or_default().has_partitions = true;
        }
    }
    all
}

/// True for `KAFKA_TOPIC`, `kafka.topics[0]` and `kafka.topics.orders`.
fn is_of_topic(scope: &str) -> bool {
    let (mapping, last) = split_last(scope);
    before(scope, "topic").is_some() || last == "topics" || split_last(mapping).1 == "topics"
}

/// `orders` for the scope `kafka.topics.orders`.
fn name_in(scope: &str) -> Option<String> {
    let (list, name) = split_last(scope);
    let is_name = before_any(list, "topics topic").is_some() && !scope.ends_with(']');
    (is_name && !listed("default defaults", name)).then(|| name.to_owned())
}

/// Whether the value is at least as strong as that of the safe cluster, or leaves the choice to the cluster.
fn is_harmless(entry: &Entry) -> bool {
    if let all @ [_, ..] = entry.value.alternatives() {
        return all.iter().all(|one| is_harmless(&entry.with_value(one)));
    }
    let at_least = |least| entry.word().parse::<u32>().is_ok_and(|number| number >= least);
    match entry.key.as_str() {
        REPLICATION_FACTOR => at_least(server::SAFE_TOPIC.replicas) || entry.word() == "-1",
        MIN_ISR => at_least(server::SAFE_TOPIC.min_isr),
        _ => entry.word() == server::SAFE_TOPIC.unclean.to_string(),
    }
}
