//! Recognises the names of settings, and of Kafka's libraries, in source code.

use crate::clients::{ACKS, Client, IDEMPOTENCE, IN_FLIGHT, RETRIES, TRANSACTIONAL_ID};
use crate::code::{Expression, File, Kind, Language, Token};
use crate::common::unknown_tool::keys::{before, words_of};
use crate::dependencies::Library;
use crate::server::{MIN_ISR, REPLICATION_FACTOR};
use crate::settings::same_name;

/// What a full name starts with, or in Go contains, if it belongs to a library. Go's forks keep the last part.
const MODULES: [(Language, &str, Library); 19] = [
    (Language::Go, "/sarama.", Library::Sarama),
    // These two take Sarama's settings, and change none of the defaults that matter.
    (Language::Go, "/watermill-kafka/", Library::Sarama),
    (Language::Go, "/kafkapubsub.", Library::Sarama),
    (Language::Go, "/kafka-go.", Library::KafkaGo),
    (Language::Go, "/franz-go/", Library::FranzGo),
    (Language::Go, "/confluent-kafka-go", Library::ConfluentGo),
    (Language::Python, "kafka.", Library::KafkaPython),
    (Language::Python, "aiokafka.", Library::Aiokafka),
    (Language::Python, "confluent_kafka.", Library::ConfluentPython),
    (Language::JavaScript, "kafkajs.", Library::Kafkajs),
    (Language::JavaScript, "@nestjs/microservices.", Library::Kafkajs),
    (Language::JavaScript, "node-rdkafka.", Library::NodeRdkafka),
    (Language::JavaScript, "@confluentinc/kafka-javascript.", Library::ConfluentJs),
    (Language::Java, "org.apache.kafka.", Library::KafkaClients),
    (Language::Java, "org.springframework.kafka.", Library::KafkaClients),
    (Language::Java, "reactor.kafka.", Library::KafkaClients),
    (Language::Java, "io.vertx.kafka.", Library::KafkaClients),
    (Language::Java, "io.micronaut.configuration.kafka.", Library::KafkaClients),
    (Language::Java, "kafka.javaapi.", Library::Other),
];

pub(super) fn library_named(language: Language, full_name: &str) -> Option<Library> {
    let full_name = format!("{full_name}.");
    let fits =
        |module| if language == Language::Go { full_name.contains(module) } else { full_name.starts_with(module) };
    MODULES.iter().find(|(own, module, _)| *own == language.family() && fits(*module)).map(|row| row.2)
}

/// The libraries that a file imports something from. aiokafka's programs take their errors from kafka-python.
pub(super) fn libraries_in(file: &File) -> Vec<Library> {
    file.imports()
        .filter(|(_, full)| !full.starts_with("kafka.errors"))
        .filter_map(|(_, full)| library_named(file.language, full))
        .collect()
}

/// The library that a name may be from, if need be through an import with `*`.
pub(super) fn library_of(name: Token<'_>) -> Option<Library> {
    let is_bare =
        |full: &String| name.language().family() != Language::Java && name.imported().is_none() && *full == name.path();
    name.full_names().iter().filter(|full| !is_bare(full)).find_map(|full| library_named(name.language(), full))
}

/// Whether a name is surely one of a library.
pub(super) fn is_of_library(name: Token<'_>) -> bool {
    let is_sure = || name.imported().is_some() || name.text().ends_with("_CONFIG");
    name.is_word() && is_sure() && library_of(name).is_some()
}

/// Whether a field or a function with this name may hold or return a client's settings.
pub(super) fn holds_settings(name: &str) -> bool {
    let words = words_of(name);
    let endings = [
        "conf",
        "config",
        "configs",
        "configuration",
        "cfg",
        "props",
        "properties",
        "opts",
        "options",
        "settings",
        "producer",
        "send",
        "retry",
        "js",
    ];
    words.last().is_some_and(|last| endings.contains(&last.as_str()))
        && !words.iter().any(|word| ["ssl", "tls", "sasl", "jaas"].contains(&word.as_str()))
}

/// A setting, as code for one client writes it.
pub(super) struct Key {
    /// Java's name.
    pub(super) name: &'static str,
    pub(super) client: Client,
    spellings: Vec<&'static str>,
}

impl Key {
    pub(super) fn new(client: Client, name: &'static str) -> Key {
        let mut spellings: Vec<_> = client.own_names().filter(|(_, java)| *java == name).map(|(own, _)| own).collect();
        match (client, name) {
            (_, REPLICATION_FACTOR) => {
                spellings.extend([name, "ReplicationFactor", "replicationFactor", "replication_factor"])
            }
            (Client::Sarama | Client::FranzGo | Client::KafkaGo | Client::KafkaGoConfig, _) => {}
            // Confluent's client for JavaScript also takes KafkaJS's name.
            (Client::Librdkafka, IDEMPOTENCE) => spellings.extend([name, "idempotent"]),
            _ => spellings.push(name),
        }
        Key { name, client, spellings }
    }

    /// The client's first name for it. `None` if the client lacks the setting.
    pub(super) fn own_name(&self) -> Option<&'static str> {
        self.spellings.first().copied()
    }

    /// A pattern that matches within each token that names it.
    pub(super) fn pattern(&self) -> &'static str {
        match self.name {
            ACKS => "acks",
            IDEMPOTENCE => "idempoten",
            RETRIES => r"retries | retry\.max | MaxAttempts",
            IN_FLIGHT => "in.?flight | MaxOpenRequests",
            TRANSACTIONAL_ID => "transaction(al)?.?id",
            MIN_ISR => "min.?(in.?sync|isr)",
            REPLICATION_FACTOR => "replication.?factor",
            name => name,
        }
    }

    /// Whether the token is the key.
    pub(super) fn is_at(&self, token: Token<'_>) -> bool {
        let text = token.text();
        match token.kind() {
            Kind::String => self.spellings.contains(&text.trim_start_matches("producer.").trim_start_matches("topic.")),
            Kind::Word if text.ends_with("_CONFIG") || text.starts_with("MAX_IN_FLIGHT") => {
                same_name(text.trim_end_matches("_CONFIG"), self.name)
            }
            // An alias such as `p := &config.Producer` hides the start of Sarama's path.
            Kind::Word if text == "RequiredAcks" => {
                self.name == ACKS && self.spellings.iter().any(|own| own.ends_with(text))
            }
            Kind::Word => {
                self.spellings.iter().any(|own| *own == text || own.ends_with(text) && token.path().ends_with(own))
            }
            _ => false,
        }
    }

    /// Whether a key with this ending may be this one, perhaps after a prefix.
    pub(super) fn may_end_with(&self, ending: &str) -> bool {
        self.spellings.iter().any(|own| own.ends_with(ending) || ending.ends_with(own))
    }

    /// Whether the name of a variable or an option says that it holds this setting, as `KAFKA_REQUIRED_ACKS` does.
    pub(super) fn is_named_in(&self, name: &str) -> bool {
        self.endings().iter().any(|ending| before(name.trim_end_matches("_CONFIG"), ending).is_some())
    }

    /// Whether it is followed to the options of a program.
    pub(super) fn has_options(&self) -> bool {
        !self.endings().is_empty()
    }

    fn endings(&self) -> &'static [&'static str] {
        match self.name {
            ACKS => &[ACKS, "required.ack", "ack.level"],
            IDEMPOTENCE => &["idempotence", "idempotent"],
            REPLICATION_FACTOR => &[REPLICATION_FACTOR],
            MIN_ISR => &[MIN_ISR, "min.isr"],
            _ => &[],
        }
    }
}

/// The value that the code gives to the key at this token, if it sets it there.
pub(super) fn value_at(key: Token<'_>) -> Option<Expression<'_>> {
    let (before, after, open) = (key.path_start().previous(), key.next(), key.parent());
    let is_text = key.kind() == Kind::String || !key.text().contains(char::is_lowercase);
    let is_setter = || {
        [
            "put",
            "set",
            "Set",
            "of",
            "entry",
            "Pair",
            "with",
            "add",
            "config",
            "singleton",
            "producer",
            "option",
            "replace",
        ]
        .iter()
        .any(|start| open.previous().text().starts_with(start))
    };
    let is_pattern = open.partner().next().is_any(&["=", ":", "from"]) && !open.previous().is("?");
    let is_item = before.is_any(&["{", ","]) && open.is("{") && !is_pattern;
    let is_tuple = before == open && !open.previous().is_word() && ["0", "1"].contains(&after.next().text());
    let value = match after.code() {
        ":" if is_item && !is_type(after.next()) => after.next(),
        "=" if key.qualifier().is_some() && !key.is_own_member() => after.next(),
        "=" if key.names_argument() => after.next(),
        "to" if is_text => after.next(),
        "," if is_text && (is_tuple || open.is("(") && is_setter()) => after.next(),
        // `{ name: KEY, value: … }`
        "," if is_text && before.is(":") && after.next().is_any(&["value", "ConfigValue"]) => {
            after.next().next().next()
        }
        "]" if is_text && after.next().is("=") => after.next().next(),
        "(" if is_of_library(key) && library_of(key) == Some(Library::FranzGo) => after.next(),
        "," | "}" if is_item && key.is_word() && key.language() == Language::JavaScript => key,
        _ => return None,
    };
    Some(value.expression())
}

/// Whether the word after a name and a colon declares the name's type.
pub(super) fn is_type(word: Token<'_>) -> bool {
    let types = ["number", "string", "boolean", "any", "int", "str", "bool", "Int", "Short", "String", "Boolean"];
    word.is_any(&types) && !word.next().is("(") || word.expression().last().next().is(";")
}
