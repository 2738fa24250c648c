//! Reads a file that lists the settings of one client, or of one producer and one consumer.
//!
//! The keys and the build show which client it is, and its defaults apply.
//! `blocks` reads a client's settings in any other file.

mod blocks;
#[cfg(test)]
mod tests;

use crate::clients::{
    self, ACKS, AUTO_COMMIT, AUTO_STORE, Client, IDEMPOTENCE, IN_FLIGHT, ISOLATION, PROTOCOL, RESET, RETRIES,
    TRANSACTIONAL_ID,
};
use crate::common::client_defaults::Defaults;
use crate::common::gaps;
use crate::common::unknown_tool::keys::{has_word, listed, words_of};
use crate::common::unknown_tool::part::title;
use crate::common::unknown_tool::values::{Resolver, Surroundings, is_value};
use crate::dependencies::{Dependencies, Library};
use crate::found::{Application, Config, Found, Spelling, role};
use crate::place::printable;
use crate::repository::Repository;
use crate::server;
use crate::settings::{Entry, same_name};
use crate::source::{Document, Format};
use crate::values::starts_unknown;

const JAVA_NAMES: [&str; 10] =
    [ACKS, IDEMPOTENCE, RETRIES, IN_FLIGHT, TRANSACTIONAL_ID, AUTO_COMMIT, AUTO_STORE, RESET, ISOLATION, PROTOCOL];

/// Keys of librdkafka's `CONFIGURATION.md` that the Java client lacks, besides those in `clients`.
const LIBRDKAFKA_KEYS: &str = "metadata.broker.list queue.buffering.max.ms queue.buffering.max.messages \
    queue.buffering.max.kbytes batch.num.messages message.timeout.ms compression.codec sasl.username sasl.password \
    sasl.mechanisms ssl.ca.location ssl.certificate.location ssl.key.location enable.partition.eof \
    statistics.interval.ms api.version.request queued.min.messages fetch.wait.max.ms socket.keepalive.enable";
/// Keys of the Java client that librdkafka lacks.
const JAVA_KEYS: &str = "key.serializer value.serializer key.deserializer value.deserializer sasl.jaas.config \
                         ssl.truststore.location buffer.memory max.block.ms max.request.size interceptor.classes";
/// Keys that show a role, besides the settings that are judged.
const PRODUCER_KEYS: &str = "key.serializer value.serializer linger.ms batch.size buffer.memory compression.type \
    compression.codec delivery.timeout.ms message.timeout.ms max.request.size partitioner.class \
    queue.buffering.max.ms queue.buffering.max.messages batch.num.messages";
const CONSUMER_KEYS: &str = "group.id key.deserializer value.deserializer max.poll.records max.poll.interval.ms \
                             fetch.min.bytes auto.commit.interval.ms partition.assignment.strategy";
/// Keys that only Kafka's clients and tools have.
const CONNECTION_KEYS: &str = "bootstrap.servers metadata.broker.list sasl.jaas.config security.protocol";
/// The first words of the keys of clients and of their serializers.
const FAMILIES: &str = "allow api auto basic batch bootstrap broker buffer check client compression connections \
    delivery enable fetch group heartbeat interceptor isolation key linger max message metadata metric metrics \
    partition partitioner queue queued receive reconnect request retry sasl schema security send session socket \
    specific ssl statistics transaction transactional value";
/// The other options of KafkaJS, and the groups of Sarama's.
const KAFKAJS_KEYS: &str = "brokers clientId groupId retry ssl sasl timeout compression connectionTimeout \
    requestTimeout sessionTimeout heartbeatInterval transactionTimeout allowAutoTopicCreation autoCommitInterval";
const SARAMA_KEYS: &str = "Producer Consumer Net Metadata Admin ClientID Version";
/// A larger file holds much more than a client's settings, even with certificates.
const MAX_BYTES: usize = 64 << 10;

pub(super) fn read(repository: &Repository, found: &mut Found) {
    let dependencies = Dependencies::of(repository);
    for document in repository.documents() {
        if !found.is_claimed(document) && may_be_list(document) {
            read_list(repository, &dependencies, document, found);
        }
    }
    blocks::read(repository, found);
}

/// A quick test that rules out manifests, and `.conf` files that have sections or braces.
fn may_be_list(document: &Document) -> bool {
    let has_structure = |line: &str| line.starts_with(['[', '<', '}']) && !starts_unknown(line) || line.ends_with('{');
    let [part] = &document.parts[..] else { return false };
    match document.format {
        _ if document.text.len() > MAX_BYTES => false,
        Format::Properties => !document.text.lines().map(str::trim).any(has_structure),
        _ => ["apiVersion", "services"].iter().all(|key| part.get(key).is_none()),
    }
}

/// The entry under the client's name: `RequiredAcks=kgo.NoAck()` for `kgo.RequiredAcks(kgo.NoAck())`, and
/// `group.id` for the variable `GROUP_ID`.
fn normalised(entry: Entry, format: Format) -> Entry {
    let key = entry.key.trim_start_matches("kgo.").trim_end_matches(',');
    match (key.strip_suffix(')').and_then(|call| call.split_once('(')), entry.place()) {
        (Some((option, argument)), Some(place)) => Entry::at(place, option, argument),
        _ if format == Format::Variables && !key.contains(char::is_lowercase) => {
            entry.renamed(&key.to_ascii_lowercase().replace('_', "."))
        }
        _ => entry.renamed(key).with_value(entry.value.trim_end().trim_end_matches(',')),
    }
}

/// The client that the keys show, or else the file's name.
fn client_of(document: &Document, entries: &[Entry]) -> Option<Client> {
    let has_any = |keys: &str| entries.iter().any(|entry| listed(keys, &entry.key));
    let has_own_name = |client: &Client| {
        let mut names = client.own_names().filter(|(own, java)| own != java || *own == AUTO_STORE);
        // Other Go programs have a numeric `RequiredAcks`.
        let fits = |entry: &Entry, own| entry.key == own && (own != "RequiredAcks" || entry.value.contains("Ack"));
        names.any(|(own, _)| entries.iter().any(|entry| fits(entry, own)))
    };
    let in_name = [
        ("rdkafka", Client::Librdkafka),
        ("kcat", Client::Librdkafka),
        ("kafkacat", Client::Librdkafka),
        ("sarama", Client::Sarama),
        ("franz", Client::FranzGo),
        ("kafkajs", Client::Kafkajs),
    ];
    let name = document.name.to_ascii_lowercase();
    (has_any(JAVA_KEYS).then_some(Client::Java))
        .or_else(|| <Client as clap::ValueEnum>::value_variants().iter().copied().find(has_own_name))
        .or_else(|| has_any(LIBRDKAFKA_KEYS).then_some(Client::Librdkafka))
        .or_else(|| has_any("bootstrap_servers").then_some(Client::KafkaPython))
        .or_else(|| in_name.iter().find(|(word, _)| name.contains(word)).map(|(_, client)| *client))
}

/// The libraries that take the keys of this client. Java's client and librdkafka share most keys.
fn libraries(shown: Option<Client>) -> &'static [Library] {
    const DOTTED: [Library; 5] = [
        Library::KafkaClients,
        Library::ConfluentGo,
        Library::ConfluentPython,
        Library::NodeRdkafka,
        Library::ConfluentJs,
    ];
    match shown {
        None => &DOTTED,
        Some(Client::Java) => &DOTTED[..1],
        Some(Client::Librdkafka) => &DOTTED[1..],
        Some(Client::KafkaPython) => &[Library::KafkaPython, Library::Aiokafka],
        Some(_) => &[],
    }
}

/// Whether the key has the form of this client's keys.
fn is_of_client(client: Client, key: &str) -> bool {
    let first = |separators: &[char]| key.split(separators).next().unwrap_or_default();
    let is_in_family = |separator| key.contains(separator) && listed(FAMILIES, first(&[separator]));
    JAVA_NAMES.contains(&key)
        || client.own_names().any(|(own, _)| own == key)
        || match client {
            Client::Java | Client::Librdkafka => is_in_family('.'),
            Client::KafkaPython | Client::Aiokafka => is_in_family('_'),
            Client::Kafkajs => listed(KAFKAJS_KEYS, first(&['.', '['])),
            Client::Sarama => listed(SARAMA_KEYS, first(&['.'])),
            Client::FranzGo | Client::KafkaGo | Client::KafkaGoConfig => {
                key.starts_with(char::is_uppercase) && !key.contains(['.', '_'])
            }
        }
}

/// Java's name for the setting that this key sets, or that it misspells.
fn java_name(client: Client, entry: &Entry) -> Option<&'static str> {
    let names = || client.own_names().chain(JAVA_NAMES.map(|name| (name, name)));
    let is_typo = |own: &str| entry.key.len().abs_diff(own.len()) <= 2 && entry.resembles(own);
    names().find(|(own, _)| entry.is(own)).or_else(|| names().find(|(own, _)| is_typo(own))).map(|(_, java)| java)
}

fn read_list(repository: &Repository, dependencies: &Dependencies, document: &Document, found: &mut Found) {
    let written = document.entries();
    let entries: Vec<Entry> = written.iter().map(|entry| normalised(entry.clone(), document.format)).collect();
    let shown = client_of(document, &entries);
    let client = shown.unwrap_or(Client::Java);
    let own = entries.iter().filter(|entry| is_of_client(client, &entry.key)).count();
    // Applications that use other clients have keys such as `idempotent` too.
    if own == 0 || own < if client == Client::Kafkajs { entries.len() } else { entries.len().div_ceil(2) } {
        return;
    }
    let has_any = |keys: &str| entries.iter().any(|entry| keys.split(' ').any(|key| entry.is(key)));
    let judged: Vec<(&Entry, &str)> = entries.iter().filter_map(|one| Some((one, java_name(client, one)?))).collect();
    let is_evident = |(entry, java): &(&Entry, &str)| {
        let is_option = client == Client::FranzGo && entry.value.is_empty();
        ![RETRIES, ISOLATION].contains(java)
            && !listed("autoCommit idempotent", &entry.key)
            && is_of_client(client, &entry.key)
            && (is_option || is_value(entry))
    };
    let name_words = words_of(&document.name);
    let is_named = |role: &str| name_words.iter().any(|word| word == role);
    let is_named_client = is_named("producer") || is_named("consumer") || has_word(&document.name, "kafka");
    let has_serializer =
        entries.iter().any(|entry| entry.key.ends_with("serializer") && has_word(&entry.value, "kafka"));
    if !(judged.iter().any(is_evident)
        || has_any(CONNECTION_KEYS)
        || has_serializer
        || is_named_client && !judged.is_empty())
    {
        return;
    }
    found.claim(document);
    let defaults = Defaults::of(dependencies, &document.place, client, libraries(shown));
    let client = defaults.client;
    let has_role = |reads| judged.iter().any(|(_, java)| *java != RETRIES && clients::is_of_consumers(java) == reads);
    let (writes, reads) = (has_role(false) || has_any(PRODUCER_KEYS), has_role(true) || has_any(CONSUMER_KEYS));
    let (writes, reads) = if writes || reads { (writes, reads) } else { (is_named("producer"), is_named("consumer")) };

    let resolver = Resolver::new(&Surroundings::of(repository, document), &written);
    let address = entries.iter().find(|entry| entry.is("bootstrap.servers") || entry.is("metadata.broker.list"));
    for entry in entries.iter().filter(|entry| listed(CONNECTION_KEYS, &entry.key)).chain(address) {
        // In JSON, other settings can stand on the same line.
        entry.place().filter(|_| !writes && !reads).inspect(|place| found.explain(place));
    }
    if client == Client::Java {
        ignore_librdkafkas_names(&entries, found);
    }
    let template = gaps::in_file(document, &[""]).filter(|_| writes || reads);
    found.unread.extend(template.clone());
    let spelling = Spelling::new(move |key, value| client.spell(key, value));
    let is_variables =
        document.format == Format::Variables && written.iter().zip(&entries).any(|(a, b)| a.key != b.key);
    let spelling = if is_variables { spelling.as_variables() } else { spelling };
    let mut config = |reads: bool| {
        let of_role = judged.iter().filter(|(_, java)| clients::is_of_consumers(java) == reads).map(|pair| pair.0);
        // The judge points out that a broker's settings have no effect here.
        let misplaced = entries.iter().filter(|entry| server::NAMES.contains(&&*entry.key));
        let resolve = |entry: &Entry| {
            entry.place().inspect(|place| found.explain(place));
            resolver.resolved(entry, &entry.key)
        };
        let is_unset = |entry: &Entry| entry.is(TRANSACTIONAL_ID) && listed("null none ~", &entry.word());
        let entries = of_role.chain(misplaced).map(resolve).filter(|entry| !is_unset(entry)).collect();
        // A container's variables are for a program whose code may add settings.
        let is_partial = document.text.is_empty() || template.is_some();
        Config { is_partial, ..Config::new(&document.place, entries, spelling.clone()) }
    };
    let (producer, consumer) = (writes.then(|| config(false)), reads.then(|| config(true)));
    let producer = producer.and_then(|config| defaults.producer(config, found));
    if producer.is_some() || reads {
        let name = format!("{} in {}", role(&producer, &consumer), title(document));
        let cluster = address.map(|entry| resolver.resolved(entry, "").value.to_string());
        found.applications.push(Application { name, cluster, client, producer, consumer });
    }
}

fn ignore_librdkafkas_names(entries: &[Entry], found: &mut Found) {
    for (own, java) in Client::Librdkafka.own_names().filter(|(own, java)| !same_name(own, java)) {
        if let Some(place) = entries.iter().find(|entry| entry.key == own).and_then(Entry::place) {
            let why = format!("{} is librdkafka's name. The Java client ignores it, and reads {java}.", printable(own));
            found.ignored.push((place.clone(), why));
        }
    }
}
