//! Reads a client's settings inside an application's own file, such as `app.kafka.producers.orders.acks`.
//!
//! The application's code may add more settings, so each block is partial.

use std::collections::{BTreeMap, HashSet};
use std::sync::LazyLock;

use regex_automata::meta::Regex;

use super::{JAVA_NAMES, LIBRDKAFKA_KEYS};
use crate::clients::{self, ACKS, AUTO_COMMIT, AUTO_STORE, Client, IDEMPOTENCE, IN_FLIGHT, RESET, RETRIES};
use crate::common::unknown_tool::is_of_kafka;
use crate::common::unknown_tool::keys::{before, before_any, scope};
use crate::common::unknown_tool::part::{Hit, Part, title, visit};
use crate::common::unknown_tool::signs::About;
use crate::common::unknown_tool::values::translated;
use crate::found::{Application, Config, Found, Spelling};
use crate::repository::{Repository, words};
use crate::settings::{Entry, same_name};
use crate::source::{Document, Format};

/// Each setting that is judged has one of these words in its name, except for retries.
static WORDS: LazyLock<Regex> = LazyLock::new(|| {
    words(
        r"acks|idempoten|offset.?(reset|store)|(reset|start)offset|auto.?commit|isolation.?level|transactional.?id|
          in.?flight|group.?protocol|frombeginning|offsets\.initial",
    )
});
/// Only Kafka's clients have settings with these names.
const UNIQUE: [&str; 5] = [IDEMPOTENCE, IN_FLIGHT, AUTO_COMMIT, AUTO_STORE, RESET];

/// The name of a setting in a key.
#[derive(Clone, Copy)]
struct Name {
    own: &'static str,
    java: &'static str,
    /// The only client that has this name.
    client: Option<Client>,
}

pub(super) fn read(repository: &Repository, found: &mut Found) {
    let mut names: Vec<Name> = JAVA_NAMES.iter().map(|java| Name { own: java, java, client: None }).collect();
    for client in [Client::Librdkafka, Client::Sarama, Client::FranzGo, Client::Kafkajs] {
        // Applications use `RequiredAcks` with any client.
        let own = client.own_names().filter(|(own, java)| !same_name(own, java) && *own != "RequiredAcks");
        names.extend(own.map(|(own, java)| Name { own, java, client: Some(client) }));
    }
    names.sort_by_key(|name| std::cmp::Reverse(name.own.len()));
    visit(
        repository,
        &WORDS,
        &found.understood_lines(),
        |key| classify(&names, key),
        |part, hits| {
            let rdkafka =
                part.entries.iter().filter_map(|entry| before_any(&entry.key, LIBRDKAFKA_KEYS).zip(Some(entry)));
            // In other spellings, these keys may be the application's own.
            let rdkafka = rdkafka.filter(|(prefix, entry)| entry.key[prefix.len()..].contains('.'));
            let rdkafka: HashSet<&str> = rdkafka.map(|(prefix, _)| prefix).filter(|_| is_flat(part.document)).collect();
            let has_kafkajs = hits.iter().any(|hit| hit.kind.client == Some(Client::Kafkajs));
            let is_kafkajs = has_kafkajs && depends_on_kafkajs(repository, part.document);
            let mut blocks: BTreeMap<&str, Vec<&Hit<'_, Name>>> = BTreeMap::new();
            for hit in hits.iter().filter(|hit| is_kafkajs || hit.kind.client != Some(Client::Kafkajs)) {
                blocks.entry(scope(hit.prefix)).or_default().push(hit);
            }
            for (scope, hits) in &blocks {
                let is_rdkafka = hits.iter().any(|hit| {
                    hit.prefix.to_ascii_lowercase().contains("rdkafka")
                        || rdkafka.contains(hit.prefix)
                        || hit.kind.java == AUTO_STORE
                });
                let client = hits.iter().find_map(|hit| hit.kind.client).or(is_rdkafka.then_some(Client::Librdkafka));
                let title = if blocks.len() > 1 && !scope.is_empty() { scope } else { title(part.document) };
                found.applications.extend(application(part, title, hits, client.unwrap_or(Client::Java)));
            }
        },
    );
}

/// Whether keys with dots are written as such. In YAML, `sasl.username` is usually the application's own nesting.
fn is_flat(document: &Document) -> bool {
    !matches!(document.format, Format::Yaml | Format::Json) || document.text.contains("bootstrap.servers")
}

fn classify<'a>(names: &[Name], key: &'a str) -> Option<(&'a str, Name)> {
    let (prefix, name) = names.iter().find_map(|name| {
        // Go's and JavaScript's names are common words, so only their exact spelling counts.
        let is_exact = name.client.is_some_and(|client| client != Client::Librdkafka);
        Some((before(key, name.own).filter(|_| !is_exact || key.ends_with(name.own))?, *name))
    })?;
    // `leftovers` reads `required_acks`.
    before_any(prefix, "required require").is_none().then_some((prefix, name))
}

/// Applications that use other clients have keys such as `idempotent` too.
fn depends_on_kafkajs(repository: &Repository, document: &Document) -> bool {
    let load = |folder: &std::path::Path| repository.load(&folder.join("package.json"), Format::Json).ok().flatten();
    let package = document.folder.ancestors().take(3).find_map(load);
    document.text.contains("kafkajs") || package.is_some_and(|package| package.text.contains("\"kafkajs\""))
}

fn application(part: &Part<'_>, title: &str, hits: &[&Hit<'_, Name>], client: Client) -> Option<Application> {
    let (mut entries, mut words, mut is_kafkas) = (Vec::<Entry>::new(), Vec::new(), false);
    for hit in hits {
        let Name { own, java, .. } = hit.kind;
        let (entry, own_words) = translated(&part.resolver.resolved(hit.entry, java));
        let is_other = match java {
            ACKS => ["true", "false"].contains(&&*entry.word()),
            RETRIES => entry.word().starts_with('-'),
            _ => false,
        };
        // A second value must not hide the first. `leftovers` reports it if it can lose a record.
        if is_other || entries.iter().any(|other| other.key == own || other.key == java) {
            continue;
        }
        is_kafkas |= match java {
            RETRIES => false,
            _ if UNIQUE.contains(&own) || own == "request.required.acks" => {
                part.signs.nearby(hit.prefix, About::Client) != Some(false)
            }
            _ => is_of_kafka(part, hit.prefix, &entry, false),
        };
        words.extend(own_words.into_iter().map(|(value, word)| (java, value, word)));
        entries.push(entry.renamed(own));
    }
    let first = hits.first().filter(|_| is_kafkas)?;
    let name_length = first.entry.key.len() - first.prefix.len();
    let written = first.entry.written_key();
    let prefix = written.get(..written.len().saturating_sub(name_length)).unwrap_or_default().to_owned();
    let spelling = Spelling::new(move |name, value| {
        let (key, own) = client.spell(name, value);
        let word = words.iter().find(|(java, known, _)| (*java, *known) == (name, value));
        (format!("{prefix}{key}"), word.map_or(own, |(.., word)| word.clone()))
    });
    let is_variable = !written.contains(char::is_lowercase);
    let spelling = if is_variable { spelling.as_variables() } else { spelling };
    let java_name = |entry: &Entry| hits.iter().find(|hit| hit.kind.own == entry.key).map_or("", |hit| hit.kind.java);
    let (reading, writing): (Vec<_>, Vec<_>) =
        entries.into_iter().partition(|entry| clients::is_of_consumers(java_name(entry)));
    // Consumers have retries too.
    let writes = writing.iter().any(|entry| java_name(entry) != RETRIES);
    let config = |entries: Vec<Entry>| {
        let place = entries.first()?.place()?.clone();
        Some(Config { is_partial: true, ..Config::new(&place, entries, spelling.clone()) })
    };
    let (producer, consumer) = (config(writing).filter(|_| writes), config(reading));
    let name = format!("{} in {title}", super::role(&producer, &consumer));
    Some(Application { name, cluster: part.cluster(first.prefix), client, producer, consumer })
}
