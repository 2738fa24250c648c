//! Derives the clients and topics of a Streams application from its settings.
//!
//! The defaults and the precedence are those of `StreamsConfig` and `InternalTopicManager` in Kafka 4.4. Kafka 3.x also
//! accepts `exactly_once` and `exactly_once_beta`.

use super::client_defaults::Defaults;
use super::prefixed::{self, Keys, OF_CONSUMERS, OF_PRODUCERS};
use crate::clients::{AUTO_COMMIT, Client, IDEMPOTENCE, ISOLATION, PROTOCOL, RESET, TRANSACTIONAL_ID};
use crate::found::{Application, Config, Found, Spelling};
use crate::server::{MIN_ISR, REPLICATION_FACTOR, UNCLEAN};
use crate::settings::Entry;

const STREAMS: &str = "Kafka Streams";
const WITH_TRANSACTIONS: &str = "Kafka Streams with exactly-once processing";

pub(crate) const GUARANTEE: &str = "processing.guarantee";
pub(crate) const EXACTLY_ONCE: [&str; 3] = ["exactly_once_v2", "exactly_once", "exactly_once_beta"];

/// Reports the clients and the internal topics of a Streams application. `config` has the keys of `StreamsConfig`.
pub(crate) fn add(name: &str, config: &Config, defaults: &Defaults, found: &mut Found) {
    let keys = Keys::of(config.clone());
    let mut producer = keys.under(&["", "producer."], &OF_PRODUCERS);
    let mut consumer = vec![Entry::default_of(STREAMS, RESET, "earliest")];
    consumer.extend(keys.under(&["", "consumer."], &OF_CONSUMERS));
    let own_ids = keys.under(&["", "producer."], &[TRANSACTIONAL_ID]);
    if prefixed::is_on(&keys, GUARANTEE, &EXACTLY_ONCE, &["at_least_once"], found) {
        producer.extend(own_ids);
        prefixed::force(&mut producer, WITH_TRANSACTIONS, IDEMPOTENCE, "true", found);
        prefixed::force(&mut producer, WITH_TRANSACTIONS, TRANSACTIONAL_ID, "generated", found);
        prefixed::force(&mut consumer, WITH_TRANSACTIONS, ISOLATION, "read_committed", found);
    } else {
        let why = format!("does not make {STREAMS} use transactions. Set {GUARANTEE}={} instead", EXACTLY_ONCE[0]);
        own_ids.iter().for_each(|entry| prefixed::ignore(entry, &why, found));
    }
    // `getMainConsumerConfigs` does not protect the isolation level from this prefix.
    consumer.extend(keys.under(&["main.consumer."], &OF_CONSUMERS));
    prefixed::force(&mut consumer, STREAMS, AUTO_COMMIT, "false", found);
    // These consumers belong to no group, and only fill state stores.
    keys.skip(&["restore.consumer.", "global.consumer."], &OF_CONSUMERS);
    // Streams chooses between the classic protocol and its own, and does not pass the setting on.
    keys.skip(&["", "consumer.", "main.consumer."], &[PROTOCOL]);

    let (cluster, mut producer) = (keys.servers(&[""]), keys.config("producer.", producer));
    let (outer, inner) = (keys.spelling.clone(), producer.spelling);
    producer.spelling = Spelling::new(move |key, value| match key {
        TRANSACTIONAL_ID => outer.spell(GUARANTEE, EXACTLY_ONCE[0]),
        _ => inner.spell(key, value),
    });
    let producer = defaults.producer(producer, found);
    found.applications.push(Application {
        name: name.to_owned(),
        cluster: cluster.clone(),
        client: Client::Java,
        producer,
        consumer: Some(keys.config("consumer.", consumer)),
    });

    // From 3.0, the default replication factor is -1, which leaves it to the cluster.
    let own = [keys.under(&[""], &[REPLICATION_FACTOR]), keys.under(&["topic."], &[MIN_ISR, UNCLEAN])].concat();
    let topics = defaults.streams_topics(keys.config("", own), found);
    prefixed::add_topic(format!("the topics that {name} creates"), cluster, topics, found);
    keys.misplaced(&[""], &[MIN_ISR, UNCLEAN], "the topics that Kafka Streams creates", "topic.", found);
    keys.explain(found);
}
