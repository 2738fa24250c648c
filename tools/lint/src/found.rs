//! What readers find in files: clusters, topics and applications, each with its settings.
//!
//! A reader reports what the files say, and the defaults of the image or framework that runs them. It decides nothing.
//! A value that it cannot resolve stays as it is written. If that value matters, it is listed as unread later.

mod filled;

use std::collections::{HashMap, HashSet};
use std::sync::Arc;

use crate::clients::Client;
use crate::place::{Place, Unread};
use crate::server;
use crate::settings::{Entry, Origin};
use crate::source::Document;
use crate::version::Version;

/// Turns a key and a value, as Kafka and its Java client name them, into the key and value of a user's file.
#[derive(Clone)]
pub(crate) struct Spelling(Arc<SpellingFn>);

type SpellingFn = dyn Fn(&str, &str) -> (String, String);

impl Spelling {
    pub(crate) fn new(spell: impl Fn(&str, &str) -> (String, String) + 'static) -> Spelling {
        Spelling(Arc::new(spell))
    }

    /// Such as `producer.acks`.
    pub(crate) fn prefixed(prefix: &str) -> Spelling {
        let prefix = prefix.to_owned();
        Spelling::new(move |key, value| (format!("{prefix}{key}"), value.to_owned()))
    }

    /// The same keys as the names of variables, such as `KAFKA_MIN_INSYNC_REPLICAS` for the prefix `kafka.`.
    pub(crate) fn as_variables(&self) -> Spelling {
        let inner = self.clone();
        Spelling::new(move |key, value| {
            let (key, value) = inner.spell(key, value);
            (key.to_ascii_uppercase().replace(|c: char| !c.is_ascii_alphanumeric(), "_"), value)
        })
    }

    pub(crate) fn spell(&self, key: &str, value: &str) -> (String, String) {
        (self.0)(key, value)
    }
}

/// The settings of a broker, a topic, a producer or a consumer.
#[derive(Clone)]
pub(crate) struct Config {
    /// Where a missing setting would be added. A finding about a default stands here.
    pub(crate) place: Place,
    /// The keys are Kafka's, or the client's own. If a key occurs several times, the last entry wins. So the defaults
    /// of a framework come first. The defaults of Kafka and of the client are left out.
    pub(crate) entries: Vec<Entry>,
    /// How a repair is written. If the setting has a line, the repair keeps the key of that line.
    pub(crate) spelling: Spelling,
    /// Whether more settings come from a source that was not read. A default is then never blamed.
    pub(crate) is_partial: bool,
}

impl Config {
    pub(crate) fn new(place: &Place, entries: Vec<Entry>, spelling: Spelling) -> Config {
        Config { place: place.clone(), entries, spelling, is_partial: false }
    }
}

/// The brokers of a cluster. If brokers have different settings, each is reported as a cluster with the same name.
#[derive(Clone)]
pub(crate) struct Cluster {
    /// What a sentence calls it, such as `cluster orders`.
    pub(crate) name: String,
    pub(crate) config: Config,
    /// The names by which topics and clients refer to it: `HOST:PORT`, a host, or the name of its resource.
    pub(crate) addresses: Vec<String>,
    /// How many brokers it has, if the files say so.
    pub(crate) brokers: Option<u32>,
    /// Its version of Apache Kafka, and the line that names the version.
    pub(crate) version: Option<(Version, Place)>,
    /// The line that shows that it runs with ZooKeeper. The setting `zookeeper.connect` counts by itself.
    pub(crate) zookeeper: Option<Place>,
    /// The line that declares its brokers' storage as ephemeral.
    pub(crate) ephemeral: Option<Place>,
}

impl Cluster {
    pub(crate) fn new(name: String, config: Config) -> Cluster {
        Cluster { name, config, addresses: Vec::new(), brokers: None, version: None, zookeeper: None, ephemeral: None }
    }

    /// Whether it has one broker, and so is taken for development.
    pub(crate) fn is_single(&self) -> bool {
        self.brokers == Some(1)
    }

    /// Equal for the brokers of one cluster, which may be described in several files of a folder.
    pub(crate) fn identity(&self) -> (&str, &[String], &str) {
        let file = &*self.config.place.file;
        let folder = file.rsplit_once('/').map_or("", |(folder, _)| folder);
        (&self.name, &self.addresses, if self.addresses.is_empty() { file } else { folder })
    }

    /// The version that the files name, else `fallback`, else the newest. Also the line that decides it.
    pub(crate) fn version(&self, fallback: Option<Version>) -> (Version, Option<&Place>) {
        let zookeeper = self.zookeeper.as_ref().or_else(|| server::zookeeper(&self.config.entries)?.place());
        let assumed = fallback.unwrap_or(Version::NEWEST);
        match (&self.version, zookeeper) {
            (Some((version, place)), _) => (*version, Some(place)),
            (None, Some(place)) => (assumed.min(Version::LAST_WITH_ZOOKEEPER), Some(place)),
            (None, None) => (assumed, None),
        }
    }
}

/// A topic, or the topics that a framework creates.
#[derive(Clone)]
pub(crate) struct Topic {
    /// What a sentence calls it, such as `topic invoices`. `topic __consumer_offsets` and `topic __transaction_state`
    /// are judged as those internal topics.
    pub(crate) name: String,
    /// The cluster that it names: one of [`Cluster::addresses`], or a list of bootstrap servers.
    pub(crate) cluster: Option<String>,
    /// The topic's own settings, and [`server::REPLICATION_FACTOR`].
    pub(crate) config: Config,
}

/// A producer, a consumer, or a pair that works together. Each channel and profile is an application of its own.
#[derive(Clone)]
pub(crate) struct Application {
    /// What a sentence calls it, such as `channel invoices` or `the Spring application with profile prod`.
    pub(crate) name: String,
    /// As [`Topic::cluster`].
    pub(crate) cluster: Option<String>,
    pub(crate) client: Client,
    pub(crate) producer: Option<Config>,
    pub(crate) consumer: Option<Config>,
}

/// One way to start an application whose framework builds a producer from the files, if the code asks for one.
pub(crate) struct Start {
    /// The application's first file.
    pub(crate) place: Place,
    /// Whether its files are complete, and have no settings for that producer.
    pub(crate) has_only_defaults: bool,
    /// A line that adds settings which were not read.
    pub(crate) unread: Option<Place>,
}

/// What a sentence calls an application with these clients.
pub(crate) fn role(producer: &Option<Config>, consumer: &Option<Config>) -> &'static str {
    match (producer, consumer) {
        (Some(_), None) => "the producer",
        (None, Some(_)) => "the consumer",
        _ => "the application",
    }
}

/// Everything that the readers have found.
#[derive(Default)]
pub(crate) struct Found {
    pub(crate) clusters: Vec<Cluster>,
    pub(crate) topics: Vec<Topic>,
    pub(crate) applications: Vec<Application>,
    pub(crate) starts: Vec<Start>,
    pub(crate) unread: Vec<Unread>,
    /// The producers that were seen, but are not among the applications because their settings are unread.
    pub(crate) unread_producers: HashSet<Place>,
    /// For those of them in source code: the values below `all` that acks may have.
    pub(crate) weak_acks: HashMap<Place, Vec<String>>,
    /// If so, a few settings without acks in some file are for one of those, and are no producer of their own.
    pub(crate) has_producers_in_code: bool,
    /// Settings that have no effect where they stand, each with a sentence that says why.
    pub(crate) ignored: Vec<(Place, String)>,
    /// For the line and name of a container's variable, the line and key under which its value stands.
    pub(crate) holders: HashMap<(Place, String), Origin>,
    claimed: HashSet<(Place, String)>,
    explained: HashSet<Place>,
}

impl Found {
    /// Reports something that may matter and cannot be read. `why` is a sentence.
    pub(crate) fn unread(&mut self, place: &Place, why: impl Into<String>) {
        self.unread.push(Unread { place: place.clone(), why: why.into() });
    }

    /// Reports a producer whose settings cannot be decided. Each place counts as one producer.
    pub(crate) fn unread_producer(&mut self, place: &Place, why: impl Into<String>) {
        self.unread_producers.insert(place.clone());
        self.unread(place, why);
    }

    /// Keeps the readers of plain broker and client files away from a document that another reader has understood.
    pub(crate) fn claim(&mut self, document: &Document) {
        self.claimed.insert((document.place.clone(), document.name.clone()));
    }

    pub(crate) fn is_claimed(&self, document: &Document) -> bool {
        self.claimed.contains(&(document.place.clone(), document.name.clone()))
    }

    /// Marks a line as understood although it is not among the entries, because it is overridden or cannot matter.
    pub(crate) fn explain(&mut self, place: &Place) {
        self.explained.insert(place.clone());
    }

    /// The documents that a reader has recognised, even if they describe nothing to judge.
    pub(crate) fn claimed(&self) -> impl Iterator<Item = &Place> {
        self.claimed.iter().map(|(place, _)| place)
    }

    /// The lines that some reader has dealt with.
    pub(crate) fn understood_lines(&self) -> HashSet<Place> {
        let entries = self.configs().flat_map(|config| &config.entries).filter_map(Entry::place);
        let reported =
            self.unread.iter().map(|unread| &unread.place).chain(self.ignored.iter().map(|(place, _)| place));
        entries.chain(reported).chain(&self.explained).cloned().collect()
    }

    /// Moves the settings that come from a container's variables to the lines that hold their values.
    pub(crate) fn move_to_holders(&mut self) {
        let of_clients =
            self.applications.iter_mut().flat_map(|both| both.producer.iter_mut().chain(&mut both.consumer));
        let configs = of_clients.chain(self.topics.iter_mut().map(|topic| &mut topic.config));
        for entry in configs.flat_map(|config| &mut config.entries) {
            let Origin::Line(place, key) = &entry.origin else { continue };
            if let Some(holder) = self.holders.get(&(place.clone(), key.clone())) {
                entry.origin = holder.clone();
            }
        }
    }

    pub(crate) fn configs(&self) -> impl Iterator<Item = &Config> {
        let of_clients = self.applications.iter().flat_map(|both| both.producer.iter().chain(&both.consumer));
        let of_topics = self.topics.iter().map(|topic| &topic.config);
        self.clusters.iter().map(|cluster| &cluster.config).chain(of_topics).chain(of_clients)
    }
}
