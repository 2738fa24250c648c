//! Finds the channels of MicroProfile Reactive Messaging, and the Kafka clients that their connectors create.

use std::collections::{BTreeMap, HashSet};

use crate::clients::{ACKS, AUTO_COMMIT, POLLS_AHEAD, TRANSACTIONAL_ID};
use crate::common::prefixed::SERVERS;
use crate::common::profile_layers::{Client, Property, Role, View, variable};
use crate::found::Config;
use crate::place::{Unread, printable};
use crate::settings::Entry;

pub const DIRECTIONS: [(&str, Role); 2] =
    [("mp.messaging.outgoing.", Role::Producer), ("mp.messaging.incoming.", Role::Consumer)];
pub const DEAD_LETTERS: &str = "dead-letter-queue.";
pub const SMALLRYE: &str = "smallrye-kafka";
pub const LIBERTY: &str = "liberty-kafka";
pub const HELIDON: &str = "helidon-kafka";

/// A file that has one of these attributes defines the channel, and does not only override some of its settings.
const DEFINING: [&str; 3] = ["connector", "value.serializer", "value.deserializer"];
/// Attributes that only Kafka's connectors have, besides the settings that matter.
const OF_KAFKA: [&str; 7] = [
    "value.serializer",
    "value.deserializer",
    "key.serializer",
    "key.deserializer",
    "group.id",
    "commit-strategy",
    SERVERS,
];
/// Attributes of the connectors for AMQP, RabbitMQ, MQTT, Pulsar, JMS and Amazon's services.
const OF_OTHERS: [&str; 11] = [
    "address",
    "exchange.name",
    "queue.name",
    "routing-keys",
    "host",
    "qos",
    "serviceUrl",
    "subscriptionName",
    "destination",
    "queue",
    "endpoint-uri",
];

/// What is known about an application in all of its profiles.
pub struct Context<'a> {
    pub is_quarkus: bool,
    pub is_overlay: bool,
    /// Whether the application has the connector for Kafka. `None` if its files do not show that.
    pub has_kafka: Option<bool>,
    /// The channels that applications define in their own files, as [`Channel::id`] gives them.
    pub defined: &'a HashSet<String>,
}

pub struct Channel<'a> {
    /// Such as `mp.messaging.outgoing.invoices.`.
    prefix: String,
    name: String,
    role: Role,
    first: &'a Property,
}

/// The name of a channel and the attribute in `NAME.ATTRIBUTE` or `"NAME".ATTRIBUTE`.
pub fn split(rest: &str) -> Option<(&str, &str)> {
    rest.strip_prefix('"').map_or_else(|| rest.split_once('.'), |rest| rest.split_once("\"."))
}

/// The channels of these properties. A variable does not show where the name of its channel ends, so it counts only if
/// it ends with a known attribute.
pub fn channels<'a>(properties: impl Iterator<Item = &'a Property>) -> Vec<Channel<'a>> {
    let known = ["connector", "topic", "failure-strategy"].iter().chain(&OF_KAFKA).map(|name| (*name).to_owned());
    let known = known.chain(Role::Producer.settings()).chain(Role::Consumer.settings());
    let endings: Vec<String> = known.map(|name| variable(&format!(".{name}"))).collect();
    let name_in_variable = |rest: &str| {
        let name = endings.iter().find_map(|ending| rest.strip_suffix(ending))?;
        let name = ["_DEAD_LETTER_QUEUE", "_REPLY"].iter().find_map(|part| name.strip_suffix(part)).unwrap_or(name);
        // Underscores at both ends stand for quotes.
        let quoted = name.strip_prefix('_').and_then(|name| name.strip_suffix('_'));
        Some(quoted.map_or_else(|| name.replace('_', "-"), |name| name.replace('_', ".")).to_ascii_lowercase())
    };
    let (variables, lines): (Vec<_>, Vec<_>) = properties.partition(|property| property.is_variable);
    let (mut all, mut ids) = (BTreeMap::new(), HashSet::new());
    for first in lines.into_iter().chain(variables) {
        let Some((start, role, rest)) = DIRECTIONS.iter().find_map(|(at, role)| Some((at, *role, first.after(at)?)))
        else {
            continue;
        };
        let name = if first.is_variable { name_in_variable(rest) } else { split(rest).map(|(name, _)| name.into()) };
        let Some(name) = name else { continue };
        let prefix = if name.contains('.') { format!("{start}\"{name}\".") } else { format!("{start}{name}.") };
        let channel = Channel { prefix: prefix.clone(), name, role, first };
        if ids.insert(channel.id()) || !first.is_variable {
            all.entry(prefix).or_insert(channel);
        }
    }
    all.into_values().collect()
}

impl<'a> Channel<'a> {
    /// The same in files and in variables.
    pub fn id(&self) -> String {
        variable(&self.prefix)
    }

    fn attribute(&self, view: &View<'a>, name: &str) -> Option<&'a Property> {
        view.written(&format!("{}{name}", self.prefix))
    }

    /// `WiringProcessor` attaches a channel without a connector to the only connector that the application has.
    fn is_attached_to_kafka(&self, view: &View<'a>, context: &Context) -> bool {
        let has = |name: &str| self.attribute(view, name).is_some();
        let has_setting = self.role.settings().iter().any(|name| has(name));
        has_setting
            || OF_KAFKA.into_iter().any(has)
            || !OF_OTHERS.into_iter().any(has) && context.has_kafka.unwrap_or_else(|| has("topic") || has("topics"))
    }

    /// The channel's producer or consumer, and its producer of dead letters. Empty if it is not Kafka's.
    pub fn clients(&self, view: &View<'a>, context: &Context) -> Vec<Client> {
        let line = self.attribute(view, "connector");
        let connector = match line.and_then(|line| view.resolved(line)) {
            Some(entry) => entry.value,
            None if self.is_attached_to_kafka(view, context) => SMALLRYE.into(),
            None => return Vec::new(),
        };
        let is_known = [SMALLRYE, LIBERTY, HELIDON].contains(&connector.as_str());
        let may_be_kafka = is_known || connector.contains("kafka") || !connector.is_known();
        // `ConnectorConfig` asks the channel, and then its connector. `ConfigHelper` then falls back on the bean
        // `default-kafka-broker`, which Quarkus fills from `kafka.*`. The connector's defaults come after all three.
        let of_connector = format!("mp.messaging.connector.{connector}.");
        let own = [of_connector.as_str(), &self.prefix];
        let get = |name: &str| own.iter().rev().find_map(|prefix| view.get(&format!("{prefix}{name}")));
        let switch = own.iter().rev().map(|prefix| format!("{prefix}enabled")).find(|name| view.get(name).is_some());
        if !may_be_kafka || switch.is_some_and(|name| view.is_off(&name)) {
            return Vec::new();
        }
        let anchor = line.filter(|line| !line.is_variable || self.first.is_variable).unwrap_or(self.first);
        let mut unread = Vec::new();
        if !is_known {
            let why = format!("The defaults of the connector '{}' are not known.", printable(&connector));
            unread.push(Unread { place: line.unwrap_or(anchor).place.clone(), why });
        }
        let bean = get("kafka-configuration");
        if let Some(place) = bean.as_ref().and_then(Entry::place) {
            let why = "kafka-configuration names a bean, whose settings are in code.".to_owned();
            unread.push(Unread { place: place.clone(), why });
        }
        // Such a bean overrides `kafka.*`.
        let shared = (context.is_quarkus && connector == SMALLRYE && bean.is_none()).then_some("kafka.");
        let prefixes: Vec<&str> = shared.into_iter().chain(own).collect();
        let defines = DEFINING.iter().any(|name| self.attribute(view, name).is_some());
        let is_partial = context.is_overlay && (!defines || context.defined.contains(&self.id()));
        let cluster = get(SERVERS).or_else(|| view.get("kafka.bootstrap.servers")).map(|entry| entry.value.to_string());
        let client = |name: String, role, entries, anchor: &Property, prefix: &str| {
            let config = Config::new(&anchor.place, with_defaults(&connector, role, entries), anchor.spelling(prefix));
            let (cluster, unread) = (cluster.clone(), unread.clone());
            Client { name, role, cluster, config: Config { is_partial, ..config }, unread }
        };
        let name = format!("channel {}", self.name);
        let mut all = vec![client(name.clone(), self.role, view.entries(self.role, &prefixes), anchor, &self.prefix)];

        // Since 4.13, `KafkaDeadLetterQueue` and `KafkaDelayedRetryTopic` create their producer as for an outgoing
        // channel. Before, it had the defaults of the Java client.
        let strategy = get("failure-strategy").filter(|_| self.role == Role::Consumer && connector == SMALLRYE);
        if strategy.is_some_and(|entry| ["dead-letter-queue", "delayed-retry-topic"].contains(&&*entry.word())) {
            let nested = own.map(|prefix| format!("{prefix}{DEAD_LETTERS}"));
            let prefixes: Vec<&str> = prefixes.iter().copied().chain(nested.iter().map(String::as_str)).collect();
            let (entries, anchor) =
                (view.entries(Role::Producer, &prefixes), self.attribute(view, "failure-strategy").unwrap_or(anchor));
            all.push(client(format!("the dead letter queue of {name}"), Role::Producer, entries, anchor, &nested[1]));
        }
        // An override that changes nothing of importance says nothing about the client.
        all.retain(|one| !is_partial || !unread.is_empty() || one.config.entries.iter().any(|e| e.place().is_some()));
        all
    }
}

/// Adds what a connector sets. Helidon's passes everything on as it is, and so does Liberty's for producers.
///
/// SmallRye's defaults are those of `KafkaConnector`, and are the same in 2.9, 3.4, 3.22 and 4.34. For `retries` and
/// `auto.offset.reset`, they equal the Java client's. `max-inflight-messages` and `waitForWriteCompletion` only limit
/// how many messages are sent at once: `KafkaSink` always acknowledges a message after Kafka's response.
fn with_defaults(connector: &str, role: Role, mut entries: Vec<Entry>) -> Vec<Entry> {
    let find = |name: &str| entries.iter().find(|entry| entry.key == name);
    let default = match (connector, role) {
        // A transactional producer starts only with acks=all, which `SmallRyeReactiveMessagingKafkaProcessor` sets for
        // a channel that the code uses through `KafkaTransactions`.
        (SMALLRYE, Role::Producer) if find(TRANSACTIONAL_ID).is_some() => Entry::default_of("Quarkus", ACKS, "all"),
        (SMALLRYE, Role::Producer) => Entry::default_of("SmallRye", ACKS, "1"),
        (SMALLRYE, _) => {
            entries.push(Entry::default_of("SmallRye", POLLS_AHEAD, "true"));
            Entry::default_of("SmallRye", AUTO_COMMIT, "false")
        }
        // From `KafkaIncomingConnector`.
        (LIBERTY, Role::Consumer) => Entry::default_of("Open Liberty", AUTO_COMMIT, "false"),
        _ => return entries,
    };
    [vec![default], entries].concat()
}
