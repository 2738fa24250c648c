//! Looks up settings in a flat list in which prefixes say which client or topic each one is for.

use std::cell::Cell;
use std::collections::HashMap;

use super::gaps;
use crate::clients::{ACKS, AUTO_COMMIT, Client, IDEMPOTENCE, IN_FLIGHT, ISOLATION, RESET, RETRIES};
use crate::found::{Application, Config, Found, Spelling, Topic};
use crate::place::{Place, printable};
use crate::server::{MIN_ISR, REPLICATION_FACTOR, UNCLEAN};
use crate::settings::Entry;
use crate::source::{Document, Format, Node};

pub(crate) const SERVERS: &str = "bootstrap.servers";
pub(crate) const OF_PRODUCERS: [&str; 4] = [ACKS, IDEMPOTENCE, RETRIES, IN_FLIGHT];
pub(crate) const OF_CONSUMERS: [&str; 3] = [AUTO_COMMIT, RESET, ISOLATION];
pub(crate) const OF_TOPICS: [&str; 3] = [REPLICATION_FACTOR, MIN_ISR, UNCLEAN];

/// A value is cut after this many characters, because many clients may each get a copy of it.
const MAX_VALUE: usize = 1 << 10;

/// Settings by their exact keys. They remember which of them were looked up.
pub(crate) struct Keys {
    pub(crate) place: Place,
    pub(crate) spelling: Spelling,
    pub(crate) is_partial: bool,
    by_key: HashMap<String, Key>,
}

#[derive(Default)]
struct Key {
    /// The last one is in effect.
    entries: Vec<Entry>,
    is_used: Cell<bool>,
}

impl Keys {
    pub(crate) fn of(config: Config) -> Keys {
        let Config { place, entries, spelling, is_partial } = config;
        let mut keys = Keys { place, spelling, is_partial, by_key: HashMap::new() };
        entries.into_iter().for_each(|entry| keys.push(entry));
        keys
    }

    /// Settings that a file spells as Kafka does. If a template adds more, they are reported as unread.
    pub(crate) fn of_entries(place: &Place, entries: Vec<Entry>, found: &mut Found) -> Keys {
        let is_partial = gaps::in_list(&entries, found);
        Keys::of(Config { is_partial, ..Config::new(place, entries, Spelling::prefixed("")) })
    }

    pub(crate) fn push(&mut self, entry: Entry) {
        self.by_key.entry(entry.key.clone()).or_default().entries.push(entry);
    }

    pub(crate) fn has(&self, key: &str) -> bool {
        self.by_key.contains_key(key)
    }

    pub(crate) fn names(&self) -> impl Iterator<Item = &str> {
        self.by_key.keys().map(String::as_str)
    }

    pub(crate) fn get(&self, key: &str) -> Option<&Entry> {
        self.by_key.get(key).inspect(|key| key.is_used.set(true))?.entries.last()
    }

    /// Whether the setting has this value, in any case.
    pub(crate) fn is(&self, key: &str, value: &str) -> bool {
        self.get(key).is_some_and(|entry| entry.value.trim().eq_ignore_ascii_case(value))
    }

    /// These settings under each prefix in turn, without the prefix.
    pub(crate) fn under(&self, prefixes: &[&str], names: &[&str]) -> Vec<Entry> {
        let entry = |prefix: &str, name: &str| {
            let Entry { origin, value, .. } = self.get(&format!("{prefix}{name}"))?;
            Some(Entry {
                origin: origin.clone(),
                key: name.to_owned(),
                value: value.chars().take(MAX_VALUE).collect::<String>().into(),
            })
        };
        prefixes.iter().flat_map(|prefix| names.iter().filter_map(|name| entry(prefix, name))).collect()
    }

    /// The bootstrap servers under the last of these prefixes that has any.
    pub(crate) fn servers(&self, prefixes: &[&str]) -> Option<String> {
        self.under(prefixes, &[SERVERS])
            .pop()
            .map(|entry| entry.value.trim().to_owned())
            .filter(|list| !list.is_empty())
    }

    /// Accepts these settings as understood, although they cannot change a finding.
    pub(crate) fn skip(&self, prefixes: &[&str], names: &[&str]) {
        self.under(prefixes, names);
    }

    /// A client or a topic with these entries, whose repairs are written with `prefix`.
    pub(crate) fn config(&self, prefix: &str, entries: Vec<Entry>) -> Config {
        let spelling = with_prefix(&self.spelling, prefix);
        Config { place: self.place.clone(), entries, spelling, is_partial: self.is_partial }
    }

    /// Reports those of these settings that nothing has looked up. They would take effect with the prefix `proper`.
    pub(crate) fn misplaced(&self, prefixes: &[&str], names: &[&str], target: &str, proper: &str, found: &mut Found) {
        for (prefix, name) in prefixes.iter().flat_map(|prefix| names.iter().map(move |name| (prefix, name))) {
            let key = self.by_key.get(&format!("{prefix}{name}")).filter(|key| !key.is_used.replace(true));
            let Some(entry) = key.and_then(|key| key.entries.last()) else { continue };
            if !is_default(&entry.renamed(name)) {
                let (instead, _) = self.spelling.spell(&format!("{proper}{name}"), "");
                ignore(entry, &format!("does not reach {target}. Write {} instead", printable(&instead)), found);
            }
        }
    }

    /// Marks each line that was looked up as understood.
    pub(crate) fn explain(&self, found: &mut Found) {
        let used = self.by_key.values().filter(|key| key.is_used.get()).flat_map(|key| &key.entries);
        used.filter_map(Entry::place).for_each(|place| found.explain(place));
    }
}

/// Whether Connect and MirrorMaker 2 use this value anyway, so that it does no harm in the wrong place.
pub(crate) fn is_default(entry: &Entry) -> bool {
    matches!((&*entry.key, &*entry.word()), (ACKS, "all" | "-1") | (RESET, "earliest") | (AUTO_COMMIT, "false"))
}

/// Sets a value that `owner` does not let its users change, and reports the lines that try to.
pub(crate) fn force(entries: &mut Vec<Entry>, owner: &str, name: &str, value: &str, found: &mut Found) {
    for entry in entries.extract_if(.., |entry| entry.key == name).filter(|entry| entry.word() != value) {
        ignore(&entry, &format!("has no effect on {owner}, which sets {name} itself"), found);
    }
    entries.push(Entry::default_of(owner, name, value));
}

/// Reports a line that has no effect. `why` continues a sentence that starts with the key.
pub(crate) fn ignore(entry: &Entry, why: &str, found: &mut Found) {
    let message = format!("{} {why}.", printable(entry.written_key()));
    found.ignored.extend(entry.place().map(|place| (place.clone(), message)));
}

/// Whether a setting that switches transactions on does so. A value that is in neither list is reported as unread.
pub(crate) fn is_on(keys: &Keys, key: &str, on: &[&str], off: &[&str], found: &mut Found) -> bool {
    let Some(entry) = keys.get(key) else { return false };
    let word = entry.word();
    if !on.iter().chain(off).any(|known| *known == word) {
        let (key, value) = (printable(entry.written_key()), printable(entry.value.trim()));
        let why = format!("{key} is '{value}', so it is not known whether transactions are used.");
        found.unread(entry.place().unwrap_or(&keys.place), why);
    }
    on.contains(&word.as_str())
}

pub(crate) fn add_producer(name: String, cluster: Option<String>, config: Config, found: &mut Found) {
    let (producer, consumer) = (Some(config), None);
    found.applications.push(Application { name, cluster, client: Client::Java, producer, consumer });
}

pub(crate) fn add_consumer(name: String, cluster: Option<String>, config: Config, found: &mut Found) {
    let (producer, consumer) = (None, Some(config));
    found.applications.push(Application { name, cluster, client: Client::Java, producer, consumer });
}

/// Reports a topic, unless it has no settings of its own. The cluster's findings cover such a topic.
pub(crate) fn add_topic(name: String, cluster: Option<String>, config: Config, found: &mut Found) {
    if !config.entries.is_empty() {
        found.topics.push(Topic { name, cluster, config });
    }
}

/// The entries of a document, where a variable such as `PRODUCER_ACKS` has the key `producer.acks`.
pub(crate) fn config_of(document: &Document, parts: &[Node]) -> Config {
    let (entries, spelling) = (parts.iter().flat_map(Node::entries), Spelling::prefixed(""));
    match (document.format, parts) {
        (Format::Variables, _) => {
            let dotted = |entry: Entry| entry.renamed(&entry.key.to_ascii_lowercase().replace('_', "."));
            Config::new(&document.place, entries.map(dotted).collect(), spelling.as_variables())
        }
        (Format::Yaml | Format::Json, [part]) => Config::new(&part.place, entries.collect(), spelling),
        _ => Config::new(&document.place, entries.collect(), spelling),
    }
}

/// The settings with this prefix, without the prefix.
pub(crate) fn below(config: &Config, prefix: &str) -> Config {
    let entries = config.entries.iter().filter_map(|entry| Some(entry.renamed(entry.key.strip_prefix(prefix)?)));
    Config::new(&config.place, entries.collect(), with_prefix(&config.spelling, prefix))
}

pub(crate) fn with_prefix(spelling: &Spelling, prefix: &str) -> Spelling {
    let (outer, prefix) = (spelling.clone(), prefix.to_owned());
    Spelling::new(move |key, value| outer.spell(&format!("{prefix}{key}"), value))
}
