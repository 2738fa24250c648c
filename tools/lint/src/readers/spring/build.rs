//! What an application's build decides: its binders, and the defaults of the binder and of Kafka's client.

use std::path::Path;

use crate::clients::ACKS;
use crate::common::client_defaults::Defaults;
use crate::dependencies::Dependencies;
use crate::found::Config;
use crate::place::Place;
use crate::server::REPLICATION_FACTOR;
use crate::settings::Entry;

/// The binders among an application's dependencies.
#[derive(Clone, Copy, Default, PartialEq)]
pub(super) struct Binders {
    pub(super) kafka: bool,
    pub(super) streams: bool,
    pub(super) other: bool,
}

pub(super) struct Build {
    pub(super) binders: Binders,
    pub(super) defaults: Defaults,
    /// The binder's default.
    pub(super) acks: Entry,
    /// The binder's default, unless it leaves the number to the cluster.
    pub(super) replicas: Option<Entry>,
}

impl Build {
    pub(super) fn of(dependencies: &Dependencies, place: &Place) -> Build {
        let (file, mut binders) = (Path::new(&*place.file), Binders::default());
        for name in dependencies.binders(file) {
            match name {
                _ if name.ends_with("kafka-streams") || name.ends_with("kstream") => binders.streams = true,
                _ if name.contains("kafka") => binders.kafka = true,
                _ => binders.other = true,
            }
        }
        let acks = match dependencies.binder_requires_all_acks(file) {
            Some(true) => Entry::default_of("Spring Cloud Stream", ACKS, "all"),
            None if binders.kafka => undecided(ACKS),
            _ => Entry::default_of("Spring Cloud Stream before 5.0.2", ACKS, "1"),
        };
        let replicas = match dependencies.binder_creates_one_replica(file) {
            Some(is_old) => {
                is_old.then(|| Entry::default_of("Spring Cloud Stream before 3.0.8", REPLICATION_FACTOR, "1"))
            }
            None => binders.kafka.then(|| undecided(REPLICATION_FACTOR)),
        };
        Build { binders, defaults: Defaults::of_java(dependencies, place), acks, replicas }
    }
}

/// Stands for a default of a binder whose version is not known, until [`take_undecided`] removes it.
fn undecided(name: &str) -> Entry {
    Entry::default_of("an unknown version of Spring Cloud Stream", name, "")
}

/// If nothing overrides the undecided default of this setting, returns a sentence for an unread line.
pub(super) fn take_undecided(config: &mut Config, name: &str) -> Option<String> {
    let default = undecided(name);
    let applies = !config.is_partial && config.entries.iter().rfind(|entry| entry.key == name) == Some(&default);
    config.entries.retain(|entry| *entry != default);
    applies.then(|| {
        let (key, _) = config.spelling.spell(name, "");
        format!(
            "The version of Spring Cloud Stream is not known, and older ones have {name}=1. Set {key}, \
             or pin the version."
        )
    })
}
