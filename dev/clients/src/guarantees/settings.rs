//! The combinations of producer settings that are tried, and each client's names for them.

use std::collections::BTreeMap;

use super::examples::{EXAMPLES, Example};

/// The settings that decide the answers.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) enum Key {
    Acks,
    Idempotence,
    Retries,
    InFlight,
}

const KEYS: [Key; 4] = [Key::Acks, Key::Idempotence, Key::Retries, Key::InFlight];

/// The values of the settings that are set, as the Java client writes them.
pub(super) type Settings = BTreeMap<Key, String>;

/// Every combination of these values. An empty value leaves the setting at the client's default.
pub(super) fn grid() -> Vec<Settings> {
    let values: [&[&str]; 4] = [&["all", "1", "0"], &["", "true", "false"], &["10", "0"], &["1", "5", "6", ""]];
    let mut all = vec![Settings::new()];
    for (key, values) in KEYS.into_iter().zip(values) {
        let with = |settings: &Settings, value: &str| {
            settings.clone().into_iter().chain((!value.is_empty()).then(|| (key, value.to_owned()))).collect()
        };
        all = all.iter().flat_map(|settings| values.iter().map(|value| with(settings, value))).collect();
    }
    all
}

/// A client that `bellwether guarantees` knows.
#[derive(Debug)]
pub(crate) struct Library {
    /// Its name after `bellwether guarantees --client`.
    pub(super) name: &'static str,
    /// Its name in the catalog.
    pub(crate) program: &'static str,
    /// Its names for the settings, in the order of [`KEYS`].
    keys: [&'static str; 4],
    /// The values that it writes differently: Java's, and its own.
    values: &'static [(Key, &'static str, &'static str)],
    default_acks: &'static str,
}

const fn library(name: &'static str, program: &'static str, keys: [&'static str; 4]) -> Library {
    Library { name, program, keys, values: &[], default_acks: "all" }
}

pub(crate) const LIBRARIES: &[Library] = &[
    library("java", "java", ["acks", "enable.idempotence", "retries", "max.in.flight.requests.per.connection"]),
    library("librdkafka", "confluent-kafka", ["acks", "enable.idempotence", "retries", "max.in.flight"]),
    Library {
        values: &[
            (Key::Acks, "all", "AllISRAcks"),
            (Key::Acks, "1", "LeaderAck"),
            (Key::Acks, "0", "NoAck"),
            (Key::Idempotence, "true", "false"),
            (Key::Idempotence, "false", "true"),
        ],
        ..library(
            "franz-go",
            "franz-go",
            ["RequiredAcks", "DisableIdempotentWrite", "RecordRetries", "MaxProduceRequestsInflightPerBroker"],
        )
    },
    Library {
        values: &[(Key::Acks, "all", "WaitForAll"), (Key::Acks, "1", "WaitForLocal"), (Key::Acks, "0", "NoResponse")],
        default_acks: "1",
        ..library(
            "sarama",
            "sarama",
            ["Producer.RequiredAcks", "Producer.Idempotent", "Producer.Retry.Max", "Net.MaxOpenRequests"],
        )
    },
    library(
        "kafka-python",
        "kafka-python",
        ["acks", "enable_idempotence", "retries", "max_in_flight_requests_per_connection"],
    ),
    Library {
        values: &[(Key::Acks, "all", "-1")],
        ..library("kafkajs", "kafkajs", ["acks", "idempotent", "retry.retries", "maxInFlightRequests"])
    },
];

impl Library {
    pub(crate) fn examples(&self) -> impl Iterator<Item = &'static Example> {
        EXAMPLES.iter().filter(|example| example.id.starts_with(&format!("client.{}-", self.name)))
    }

    /// The settings in this client's words. `bellwether guarantees` and the client get the same words.
    pub(super) fn spell(&self, settings: &Settings) -> Vec<String> {
        let spell = |(key, value): (&Key, &String)| {
            let own = self.values.iter().find(|(of, java, _)| of == key && java == value);
            format!("{}={}", self.keys[*key as usize], own.map_or(value.as_str(), |(.., own)| own))
        };
        settings.iter().map(spell).collect()
    }

    /// The reverse of [`Library::spell`]. Fails for a setting that the programs cannot set.
    pub(super) fn read<'a>(&self, words: impl IntoIterator<Item = &'a str>) -> anyhow::Result<Settings> {
        let read = |word: &str| {
            let (name, value) = word.split_once('=')?;
            let key = KEYS[self.keys.iter().position(|own| *own == name)?];
            let java = self.values.iter().find(|(of, _, own)| *of == key && *own == value);
            Some((key, java.map_or(value, |(_, java, _)| java).to_owned()))
        };
        let unknown = |word| anyhow::anyhow!("cannot try {} with '{word}'", self.name);
        words.into_iter().map(|word| read(word).ok_or_else(|| unknown(word))).collect()
    }

    pub(super) fn describe(&self, settings: &Settings) -> String {
        let words = if settings.is_empty() { "nothing set".to_owned() } else { self.spell(settings).join(" ") };
        format!("{} with {words}", self.name)
    }

    pub(super) fn acks<'a>(&self, settings: &'a Settings) -> &'a str {
        settings.get(&Key::Acks).map_or(self.default_acks, String::as_str)
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    #[test]
    fn every_client_has_a_program_and_reads_back_each_combination() {
        assert_eq!(BTreeSet::from_iter(grid()).len(), 72);
        for library in LIBRARIES {
            assert!(crate::catalog::named(library.program).is_some(), "{}", library.name);
            for settings in grid() {
                assert_eq!(library.read(library.spell(&settings).iter().map(String::as_str)).unwrap(), settings);
            }
            assert!(library.read(["min.insync.replicas=2"]).is_err());
        }
    }
}
