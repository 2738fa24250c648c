//! The Kafka libraries by the names of their packages, and the defaults of their older versions.

use super::manifest::Ecosystem;
use super::range::{FIRST, Range, Release};
use crate::clients::{ACKS, Client, IDEMPOTENCE, IDEMPOTENT_IN_FLIGHT, RETRIES};
use crate::server::REPLICATION_FACTOR;
use crate::settings::Entry;

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(crate) enum Library {
    /// Apache Kafka's Java client, or a framework that takes its settings.
    KafkaClients,
    Sarama,
    KafkaGo,
    FranzGo,
    ConfluentGo,
    KafkaPython,
    Aiokafka,
    ConfluentPython,
    Kafkajs,
    NodeRdkafka,
    ConfluentJs,
    /// A client or a wrapper whose settings are not read.
    Other,
}

/// The names of packages, in lower case. A `*` stands for any ending.
const PACKAGES: &[(Ecosystem, Library, &str)] = &[
    (
        Ecosystem::Jvm,
        Library::KafkaClients,
        "org.apache.kafka:kafka-clients org.apache.kafka:kafka-streams org.apache.kafka:kafka_* \
         org.springframework.kafka:spring-kafka org.springframework.boot:spring-boot-starter-kafka \
         org.springframework.cloud:spring-cloud-stream-binder-kafka* \
         org.springframework.cloud:spring-cloud-starter-stream-kafka io.quarkus:quarkus-kafka-* \
         io.quarkus:quarkus-messaging-kafka io.quarkus:quarkus-smallrye-reactive-messaging-kafka \
         io.smallrye.reactive:smallrye-reactive-messaging-kafka io.micronaut.kafka:micronaut-kafka* \
         io.projectreactor.kafka:reactor-kafka io.vertx:vertx-kafka-client",
    ),
    (
        Ecosystem::Jvm,
        Library::Other,
        "org.apache.camel:camel-kafka org.apache.camel.quarkus:camel-quarkus-kafka \
         org.apache.camel.springboot:camel-kafka-starter org.apache.flink:flink-connector-kafka* \
         org.apache.flink:flink-sql-connector-kafka* org.apache.spark:spark-sql-kafka* \
         org.apache.beam:beam-sdks-java-io-kafka org.apache.storm:storm-kafka* org.apache.samza:samza-kafka* \
         com.typesafe.akka:akka-stream-kafka* org.apache.pekko:pekko-connectors-kafka* com.github.fd4s:fs2-kafka* \
         dev.zio:zio-kafka* com.github.danielwegener:logback-kafka-appender",
    ),
    (Ecosystem::Go, Library::Sarama, "github.com/ibm/sarama github.com/shopify/sarama gopkg.in/shopify/sarama.v1"),
    (Ecosystem::Go, Library::KafkaGo, "github.com/segmentio/kafka-go"),
    (Ecosystem::Go, Library::FranzGo, "github.com/twmb/franz-go"),
    (
        Ecosystem::Go,
        Library::ConfluentGo,
        "github.com/confluentinc/confluent-kafka-go* gopkg.in/confluentinc/confluent-kafka-go*",
    ),
    (
        Ecosystem::Go,
        Library::Other,
        "github.com/threedotslabs/watermill-kafka* github.com/lovoo/goka github.com/optiopay/kafka* \
         github.com/cloudevents/sdk-go/protocol/kafka_* gocloud.dev/pubsub/kafkapubsub github.com/zeromicro/go-queue",
    ),
    (Ecosystem::Python, Library::KafkaPython, "kafka-python kafka-python-ng kafka"),
    (Ecosystem::Python, Library::Aiokafka, "aiokafka"),
    (Ecosystem::Python, Library::ConfluentPython, "confluent-kafka"),
    (Ecosystem::Python, Library::Other, "pykafka faust faust-streaming quixstreams fastkafka kstreams afkak"),
    (Ecosystem::Npm, Library::Kafkajs, "kafkajs"),
    (Ecosystem::Npm, Library::NodeRdkafka, "node-rdkafka"),
    (Ecosystem::Npm, Library::ConfluentJs, "@confluentinc/kafka-javascript"),
    (Ecosystem::Npm, Library::Other, "kafka-node no-kafka @platformatic/kafka sinek kafka-streams"),
    (Ecosystem::Other("Rust"), Library::Other, "rdkafka kafka rskafka"),
    (
        Ecosystem::Other("Ruby"),
        Library::Other,
        "karafka waterdrop rdkafka ruby-kafka racecar delivery_boy phobos fluent-plugin-kafka",
    ),
    (
        Ecosystem::Other(".NET"),
        Library::Other,
        "confluent.kafka kafkaflow masstransit.kafka dotnetcore.cap.kafka streamiz.kafka.net aspire.confluent.kafka",
    ),
    (Ecosystem::Other("Elixir"), Library::Other, "brod kafka_ex kaffe erlkaf"),
    (Ecosystem::Other("Erlang"), Library::Other, "brod erlkaf wolff"),
    (
        Ecosystem::Other("PHP"),
        Library::Other,
        "ext-rdkafka enqueue/rdkafka mateusjunges/laravel-kafka nmred/kafka-php longlang/phpkafka",
    ),
    (Ecosystem::Other("C or C++"), Library::Other, "rdkafka librdkafka cppkafka modern-cpp-kafka"),
    (Ecosystem::Other("Clojure"), Library::Other, "org.apache.kafka/kafka-clients fundingcircle/jackdaw"),
];

/// The defaults of some releases of a library.
#[derive(Clone, Copy)]
enum Defaults {
    /// Those of its [`Client`].
    Newest,
    /// Idempotence is off, and would allow `in_flight` requests. With 0, the library lacks it.
    Old { acks: &'static str, retries: bool, in_flight: &'static str },
    /// A wrapper that may run on a librdkafka before 1.0, which has acks=1.
    Unknown,
}

/// From `ProducerConfig`. 3.0.0 and 3.1.0 declare idempotence as their default, but do not turn it on.
const JAVA: &[(Release, Defaults)] = &[
    (FIRST, Defaults::Old { acks: "1", retries: false, in_flight: "0" }),
    ([0, 11, 0], Defaults::Old { acks: "1", retries: false, in_flight: "1" }),
    ([1, 0, 0], Defaults::Old { acks: "1", retries: false, in_flight: "5" }),
    ([2, 1, 0], Defaults::Old { acks: "1", retries: true, in_flight: "5" }),
    ([3, 0, 0], Defaults::Old { acks: "all", retries: true, in_flight: "5" }),
    ([3, 0, 1], Defaults::Newest),
    ([3, 1, 0], Defaults::Old { acks: "all", retries: true, in_flight: "5" }),
    ([3, 1, 1], Defaults::Newest),
];

/// From `KafkaProducer.DEFAULT_CONFIG`.
const KAFKA_PYTHON: &[(Release, Defaults)] = &[
    (FIRST, Defaults::Old { acks: "1", retries: false, in_flight: "0" }),
    ([2, 2, 0], Defaults::Old { acks: "1", retries: true, in_flight: "1" }),
    ([3, 0, 0], Defaults::Newest),
];

impl Library {
    /// The client whose names for settings, defaults and departures apply. For kafka-go, that is a `Writer`:
    /// `NewWriter` has [`Client::KafkaGoConfig`].
    pub(crate) fn client(self) -> Client {
        match self {
            Library::KafkaClients | Library::Other => Client::Java,
            Library::Sarama => Client::Sarama,
            Library::KafkaGo => Client::KafkaGo,
            Library::FranzGo => Client::FranzGo,
            Library::KafkaPython => Client::KafkaPython,
            Library::Aiokafka => Client::Aiokafka,
            Library::Kafkajs => Client::Kafkajs,
            Library::ConfluentGo | Library::ConfluentPython | Library::NodeRdkafka | Library::ConfluentJs => {
                Client::Librdkafka
            }
        }
    }

    /// What a sentence calls the library.
    pub(crate) fn title(self) -> &'static str {
        match self {
            Library::KafkaClients => "kafka-clients",
            Library::ConfluentGo => "confluent-kafka-go",
            Library::ConfluentPython => "confluent-kafka",
            Library::NodeRdkafka => "node-rdkafka",
            Library::ConfluentJs => "@confluentinc/kafka-javascript",
            Library::Other => "a Kafka library",
            _ => self.client().title(),
        }
    }

    pub(super) fn named(ecosystem: Ecosystem, name: &str) -> Option<Library> {
        let name = name.to_ascii_lowercase();
        PACKAGES.iter().find(|(own, _, names)| *own == ecosystem && is_among(&name, names)).map(|row| row.1)
    }

    pub(super) fn ecosystem(self) -> Option<Ecosystem> {
        PACKAGES.iter().find(|(_, library, _)| *library == self).map(|row| row.0)
    }

    pub(super) fn producer_defaults(self, version: impl FnOnce() -> Range) -> Result<Vec<Entry>, String> {
        let (table, change): (&[_], _) = match self {
            Library::KafkaClients => (JAVA, "3.0"),
            Library::KafkaPython => (KAFKA_PYTHON, "3.0"),
            Library::ConfluentGo | Library::ConfluentPython => {
                (&[(FIRST, Defaults::Unknown), ([1, 0, 0], Defaults::Newest)], "1.0")
            }
            Library::NodeRdkafka => (&[(FIRST, Defaults::Unknown), ([2, 7, 1], Defaults::Newest)], "2.7.1"),
            _ => return Ok(Vec::new()),
        };
        let (version, title) = (version(), self.title());
        let acks = |(_, defaults): &(Release, Defaults)| match defaults {
            Defaults::Newest => Some("all"),
            Defaults::Old { acks, .. } => Some(*acks),
            Defaults::Unknown => None,
        };
        let rows = version.rows(table);
        match rows.last().filter(|last| rows.iter().all(|row| acks(row) == acks(last))) {
            Some((_, Defaults::Newest)) => Ok(Vec::new()),
            Some(&(_, Defaults::Old { acks, retries, in_flight })) => {
                let owner = match version.most {
                    [major, minor, patch] if version.least == version.most => {
                        format!("{title} {major}.{minor}.{patch}")
                    }
                    _ if acks == "1" => format!("{title} before {change}"),
                    _ => format!("this version of {title}"),
                };
                let all = [(IDEMPOTENT_IN_FLIGHT, in_flight), (ACKS, acks), (IDEMPOTENCE, "false")];
                let all = all.into_iter().chain((!retries).then_some((RETRIES, "0")));
                Ok(all.map(|(key, value)| Entry::default_of(&owner, key, value)).collect())
            }
            Some((_, Defaults::Unknown)) => {
                Err(format!("{title} before {change} may run on a librdkafka whose default is acks=1. Set acks."))
            }
            None => Err(format!(
                "The version of {title} is not known, and before {change} its default is acks=1. Set acks, or pin the \
                 version."
            )),
        }
    }
}

/// From `StreamsConfig`.
pub(super) fn streams_defaults(version: Range) -> Result<Vec<Entry>, String> {
    let is_old = version.is_before([3, 0, 0]).ok_or(
        "The version of Kafka Streams is not known, and before 3.0 its default is replication.factor=1. Set \
         replication.factor, or pin the version.",
    )?;
    Ok(Vec::from_iter(is_old.then(|| Entry::default_of("Kafka Streams before 3.0", REPLICATION_FACTOR, "1"))))
}

/// Whether a name is in a list with spaces. One `*` in an item stands for any text.
pub(super) fn is_among(name: &str, list: &str) -> bool {
    list.split(' ').any(|item| match item.split_once('*') {
        Some((start, end)) => name.strip_prefix(start).is_some_and(|rest| rest.ends_with(end)),
        None => item == name,
    })
}
