//! The images of Kafka: how each names its variables, which defaults it has, and which version a tag stands for.

use crate::found::Spelling;
use crate::server::{OFFSETS_REPLICAS, TRANSACTIONS_MIN_ISR, TRANSACTIONS_REPLICAS};
use crate::settings::Entry;
use crate::version::Version;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Image {
    /// `KafkaDockerWrapper`: variables are added to a mounted file. The image's own file applies only without either.
    Apache,
    /// `kafka.properties.template`: the variables are the only settings.
    Confluent,
    /// As [`Image::Confluent`], with the defaults of its `configureDefaults`.
    ConfluentLocal,
    /// `libkafka.sh`: variables edit the file that Kafka ships. A mounted file replaces both.
    Bitnami,
    /// `start-kafka.sh`: variables edit the file that Kafka ships.
    Wurstmeister,
    /// `docker-entrypoint.sh`: variables edit the file that Kafka ships.
    Debezium,
    /// It has no command of its own, and reads no variables.
    Strimzi,
    /// An image whose defaults are unknown.
    Other,
}

/// The ends of the images' names. A mirror may have a hyphen in place of the slash, so they are compared that way.
const NAMES: [(&str, Image); 12] = [
    ("apache-kafka", Image::Apache),
    ("apache-kafka-native", Image::Apache),
    ("cp-kafka", Image::Confluent),
    ("cp-server", Image::Confluent),
    ("cp-enterprise-kafka", Image::Confluent),
    ("confluent-local", Image::ConfluentLocal),
    ("bitnami-kafka", Image::Bitnami),
    ("bitnamilegacy-kafka", Image::Bitnami),
    ("bitnamisecure-kafka", Image::Bitnami),
    ("wurstmeister-kafka", Image::Wurstmeister),
    ("debezium-kafka", Image::Debezium),
    ("strimzi-kafka", Image::Strimzi),
];

/// Where the `config/server.properties` of Kafka 3.0 to 4.4 departs from Kafka's defaults.
pub(super) const SHIPPED: [(&str, &str); 3] =
    [(OFFSETS_REPLICAS, "1"), (TRANSACTIONS_REPLICAS, "1"), (TRANSACTIONS_MIN_ISR, "1")];
/// The node that Apache's image and `confluent-local` run if nothing else is set.
const ALONE: [(&str, &str); 4] = [
    ("node.id", "1"),
    ("process.roles", "broker,controller"),
    ("controller.quorum.voters", "1@localhost:9093"),
    ("advertised.listeners", "PLAINTEXT://localhost:9092"),
];

/// The settings for which Bitnami's image also takes a variable without `CFG_`, as far as they are used here. That
/// variable even wins (`kafka_create_alias_environment_variables`).
const BITNAMI_ALIASES: [&str; 13] = [
    "advertised.listeners",
    "broker.id",
    "controller.quorum.bootstrap.servers",
    "controller.quorum.voters",
    "default.replication.factor",
    "listeners",
    "log.flush.interval.messages",
    "node.id",
    "process.roles",
    "zookeeper.connect",
    OFFSETS_REPLICAS,
    TRANSACTIONS_MIN_ISR,
    TRANSACTIONS_REPLICAS,
];
const DEBEZIUM_VARIABLES: [(&str, &str); 5] = [
    ("ZOOKEEPER_CONNECT", "zookeeper.connect"),
    ("BROKER_ID", "broker.id"),
    ("NODE_ID", "node.id"),
    ("NODE_ROLE", "process.roles"),
    ("ADVERTISED_HOST_NAME", "advertised.host.name"),
];
/// The versions of Kafka in Debezium's images 1.0 to 1.9, 2.0 to 2.7 and 3.0 to 3.7, from their Dockerfiles.
const DEBEZIUM_VERSIONS: [&str; 3] =
    ["2.4 2.4 2.5 2.6 2.6 2.7 2.7 2.8 3.0 3.2", "3.3 3.3 3.4 3.4 3.5 3.6 3.7 3.7", "3.9 3.9 4.0 4.1 4.1 4.2 4.3 4.3"];

/// An image's name without its registry and its tag, and the tag.
pub(super) fn name_and_tag(image: &str) -> (String, &str) {
    let mut parts = image.trim().split('@').next().unwrap_or_default().rsplit('/');
    let last = parts.next().unwrap_or_default();
    let (name, tag) = last.split_once(':').unwrap_or((last, ""));
    (format!("{}-{name}", parts.next().unwrap_or_default()).to_ascii_lowercase(), tag)
}

impl Image {
    pub(super) fn named(image: &str) -> Image {
        let name = name_and_tag(image).0;
        let is_named = |end: &str| name.strip_suffix(end).is_some_and(|start| start.is_empty() || start.ends_with('-'));
        NAMES.iter().find(|(end, _)| is_named(end)).map_or(Image::Other, |(_, image)| *image)
    }

    /// What a sentence calls it.
    pub(super) fn owner(self) -> &'static str {
        match self {
            Image::Apache => "Apache's image",
            Image::Confluent | Image::ConfluentLocal => "Confluent's image",
            Image::Bitnami => "Bitnami's image",
            Image::Wurstmeister => "wurstmeister's image",
            Image::Debezium => "Debezium's image",
            Image::Strimzi => "Strimzi's image",
            Image::Other => "the image",
        }
    }

    /// The version of Apache Kafka that a tag stands for.
    pub(super) fn version(self, tag: &str) -> Option<Version> {
        let after_scala = || ["2.11-", "2.12-", "2.13-"].iter().find_map(|scala| tag.strip_prefix(scala));
        match self {
            Image::Apache | Image::Bitnami => Version::at_start_of(tag),
            Image::Confluent | Image::ConfluentLocal => match Version::at_start_of(tag)? {
                Version(5, minor) => Some(Version(2, minor)),
                Version(6, minor @ 0..=2) => Some(Version(2, minor + 6)),
                Version(major @ (7 | 8), minor) => Some(Version(major - 4, minor)),
                _ => None,
            },
            // The last image has Kafka 2.8.1.
            Image::Wurstmeister => Version::at_start_of(after_scala().unwrap_or(tag)).or(Some(Version(2, 8))),
            Image::Debezium => {
                let Version(major, minor) = Version::at_start_of(tag)?;
                let versions = DEBEZIUM_VERSIONS.get((major as usize).checked_sub(1)?)?;
                Version::at_start_of(versions.split(' ').nth(minor as usize)?)
            }
            Image::Strimzi => Version::at_start_of(tag.split_once("kafka-")?.1),
            // A tag such as `1.0` is probably the version of the image itself.
            Image::Other => match after_scala().or(tag.split("kafka-").nth(1)) {
                Some(version) => Version::at_start_of(version),
                None => tag.parse().ok(),
            },
        }
    }

    /// The settings that these variables make, in order of precedence.
    pub(super) fn settings<'a>(self, variables: impl Iterator<Item = &'a Entry>) -> Vec<Entry> {
        let mut all: Vec<(bool, Entry)> = variables
            .filter_map(|variable| {
                Some((!variable.key.starts_with("KAFKA_CFG_"), variable.renamed(&self.key(&variable.key)?)))
            })
            .collect();
        all.sort_by_key(|(is_alias, _)| *is_alias);
        all.into_iter().map(|(_, entry)| entry).collect()
    }

    fn key(self, variable: &str) -> Option<String> {
        if let Some((_, key)) = DEBEZIUM_VARIABLES.iter().find(|(name, _)| self == Image::Debezium && *name == variable)
        {
            return Some((*key).to_owned());
        }
        let name = variable.strip_prefix("KAFKA_")?;
        let is_for_the_jvm =
            name.ends_with("_OPTS") || name.contains("LOG4J_") || ["OPTS", "VERSION", "JMX_HOSTNAME"].contains(&name);
        let dotted = |name: &str| name.to_ascii_lowercase().replace('_', ".");
        match (self, name.strip_prefix("CFG_")) {
            _ if is_for_the_jvm => None,
            (Image::Bitnami, Some(name)) => Some(dotted(name)),
            (Image::Bitnami, None) => Some(dotted(name)).filter(|key| BITNAMI_ALIASES.contains(&&**key)),
            (Image::Wurstmeister | Image::Debezium, _) => Some(dotted(name)),
            _ => Some(dotted(name).replace("...", "-").replace("..", "_")),
        }
    }

    pub(super) fn spelling(self) -> Spelling {
        Spelling::prefixed(if self == Image::Bitnami { "kafka.cfg." } else { "kafka." }).as_variables()
    }

    /// The paths at which its start script looks for a file of settings, in order.
    pub(super) fn files(self) -> &'static [&'static str] {
        match self {
            Image::Apache => &["/mnt/shared/config/server.properties"],
            Image::Bitnami => {
                &["/opt/bitnami/kafka/config/server.properties", "/bitnami/kafka/config/server.properties"]
            }
            Image::Wurstmeister => &["/opt/kafka/config/server.properties"],
            Image::Debezium => &["/kafka/config/server.properties", "/kafka/config/kraft/server.properties"],
            Image::Confluent | Image::ConfluentLocal | Image::Strimzi | Image::Other => &[],
        }
    }

    /// What applies if no file is mounted.
    pub(super) fn defaults(self, has_variables: bool) -> Vec<Entry> {
        let lists: &[&[(&str, &str)]] = match self {
            Image::Apache if !has_variables => &[&SHIPPED, &ALONE],
            Image::ConfluentLocal => &[&SHIPPED, &ALONE],
            Image::Bitnami | Image::Wurstmeister | Image::Debezium => &[&SHIPPED],
            Image::Apache | Image::Confluent | Image::Strimzi | Image::Other => &[],
        };
        lists.concat().iter().map(|(key, value)| Entry::default_of(self.owner(), key, value)).collect()
    }
}
