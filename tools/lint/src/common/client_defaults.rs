//! Gives a file of settings the defaults of the client's version that its build names.

use std::path::Path;

use crate::clients::{ACKS, Client, IDEMPOTENCE, TRANSACTIONAL_ID};
use crate::dependencies::{Dependencies, Library};
use crate::found::{Config, Found};
use crate::place::Place;
use crate::server::REPLICATION_FACTOR;
use crate::settings::Entry;

/// Where a build's defaults differ from the newest. An error says why they are not known.
#[derive(Debug)]
pub(crate) struct Defaults {
    pub(crate) client: Client,
    producer: Result<Vec<Entry>, String>,
    streams: Result<Vec<Entry>, String>,
}

impl Defaults {
    pub(crate) fn newest(client: Client) -> Defaults {
        Defaults { client, producer: Ok(Vec::new()), streams: Ok(Vec::new()) }
    }

    pub(crate) fn of_java(dependencies: &Dependencies, place: &Place) -> Defaults {
        Defaults::of(dependencies, place, Client::Java, &[Library::KafkaClients])
    }

    /// `libraries` are those that the file may be for. If no build names any, it is for the newest `client`.
    pub(crate) fn of(dependencies: &Dependencies, place: &Place, client: Client, libraries: &[Library]) -> Defaults {
        let file = Path::new(&*place.file);
        let named = dependencies.named_among(libraries, file);
        let Some(&first) = named.first() else {
            return Defaults::newest(client);
        };
        let acks = |library: Library| {
            let entries = dependencies.producer_defaults(library, file).ok()?;
            Some(library.client().producer(entries, &mut Default::default()).ok()?.acks)
        };
        let producer = match named[1..].iter().find(|other| acks(**other) != acks(first)) {
            Some(other) => Err(format!(
                "These settings may be for {} or for {}, whose defaults may differ. Set acks.",
                first.title(),
                other.title()
            )),
            None => dependencies.producer_defaults(first, file),
        };
        let streams = if first == Library::KafkaClients { dependencies.streams_defaults(file) } else { Ok(Vec::new()) };
        Defaults { client: first.client(), producer, streams }
    }

    /// The producer with these defaults. `None` if its acks depend on a version that is not known: it is then unread.
    pub(crate) fn producer(&self, mut config: Config, found: &mut Found) -> Option<Config> {
        let is_set = |name: &str| {
            let is_it = |entry: &&Entry| {
                entry.is(name) || self.client.own_names().any(|(own, java)| java == name && entry.is(own))
            };
            config.entries.iter().rfind(is_it).is_some_and(|entry| !matches!(&*entry.word(), "" | "false"))
        };
        match &self.producer {
            Ok(defaults) => config.entries = [defaults.clone(), config.entries].concat(),
            Err(_) if config.is_partial || [ACKS, IDEMPOTENCE, TRANSACTIONAL_ID].into_iter().any(is_set) => {}
            Err(why) => {
                found.unread_producer(&config.place, why);
                return None;
            }
        }
        Some(config)
    }

    /// The topics of Kafka Streams with these defaults. Their own settings are judged even if the version is not known.
    pub(crate) fn streams_topics(&self, mut config: Config, found: &mut Found) -> Config {
        if !config.is_partial && !config.entries.iter().any(|entry| entry.key == REPLICATION_FACTOR) {
            match &self.streams {
                Ok(defaults) => config.entries.extend_from_slice(defaults),
                Err(why) => found.unread(&config.place, why),
            }
        }
        config
    }
}
