//! The configuration, under Kafka's names, from a server.properties file or single `key=value` pairs.

pub(crate) mod changes;
mod check;
mod consequences;
pub(crate) mod described;
mod documentation;
pub(crate) mod dynamic;
mod effect;
pub(crate) mod entries;
mod file;
pub(crate) mod group;
mod initial;
mod keys;
mod listeners;
#[cfg(test)]
mod manual;
mod neighbours;
mod providers;
pub(crate) mod release;
mod removed;
mod security;
pub(crate) mod share;
mod table;
#[cfg(test)]
mod tests;
pub(crate) mod unlisted;
mod zookeeper;

use std::collections::BTreeMap;
use std::fmt;
use std::path::PathBuf;
use std::str::FromStr;

use bellwether_core::{Endpoint, Rules, TOPIC_CONFIGS, TopicConfig, TopicDefaults};
use bellwether_java::providers::is_of_provider;
use bellwether_trace::{IntoMap as _, NodeId};

pub(crate) use effect::warn_without_effect;
use effect::{has_effect, warn_of_value};
use keys::Key;
pub use listeners::Listener;
pub(crate) use listeners::Listeners;
use table::BrokerConfig;
pub(crate) use zookeeper::ZOOKEEPER_CONNECT;

/// A host and a port. Port 0 asks the system for a free one.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct HostPort {
    /// A host name or an IP address.
    pub host: String,
    /// The port.
    pub port: u16,
}

impl fmt::Display for HostPort {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.host.contains(':') {
            true => write!(f, "[{}]:{}", self.host, self.port),
            false => write!(f, "{}:{}", self.host, self.port),
        }
    }
}

impl FromStr for HostPort {
    type Err = String;

    fn from_str(s: &str) -> Result<HostPort, String> {
        let bad = || format!("'{s}' is not HOST:PORT");
        let (host, port) = s.rsplit_once(':').ok_or_else(bad)?;
        let host = host.strip_prefix('[').and_then(|h| h.strip_suffix(']')).unwrap_or(host);
        Ok(HostPort { host: host.to_string(), port: port.parse().map_err(|_| bad())? })
    }
}

impl From<Endpoint> for HostPort {
    fn from(Endpoint { host, port, .. }: Endpoint) -> HostPort {
        HostPort { host, port }
    }
}

impl From<HostPort> for Endpoint {
    fn from(HostPort { host, port }: HostPort) -> Endpoint {
        Endpoint::new(host, port)
    }
}

/// A member of `controller.quorum.voters`, written `id@host:port`.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Voter {
    /// The controller's node id.
    pub id: NodeId,
    /// The address at which other nodes reach it.
    pub address: HostPort,
}

impl FromStr for Voter {
    type Err = String;

    fn from_str(s: &str) -> Result<Voter, String> {
        let (id, address) = s.split_once('@').ok_or_else(|| format!("'{s}' is not ID@HOST:PORT"))?;
        let id = id.parse().map_err(|_| format!("'{id}' is not a node id"))?;
        Ok(Voter { id, address: address.parse()? })
    }
}

/// An invalid configuration, explained to the user in one sentence.
#[derive(Clone, PartialEq, Eq, Debug, thiserror::Error)]
#[error("{0}")]
pub struct ConfigError(pub String);

/// A node's configuration, with Kafka's defaults. But without `log.dirs`, a node keeps everything in memory.
#[derive(Clone, Debug)]
#[allow(missing_docs, reason = "each field is the Kafka configuration named in the table below")]
pub struct Config {
    pub node_id: NodeId,
    pub broker: bool,
    pub controller: bool,
    pub listeners: Vec<Listener>,
    pub advertised: Vec<Listener>,
    pub rack: Option<String>,
    pub rack_aware_reads: bool,
    pub voters: Vec<Voter>,
    pub bootstrap_servers: Vec<HostPort>,
    pub log_dir: Option<PathBuf>,
    pub num_partitions: i32,
    pub replication_factor: i16,
    pub min_isr: i32,
    pub unclean_election: bool,
    pub elr: bool,
    pub auto_rebalance: bool,
    pub rebalance_secs: u64,
    pub auto_create: bool,
    pub delete_topics: bool,
    pub partition_limit: i32,
    pub fetch_sessions: usize,
    pub session_timeout_ms: u64,
    pub heartbeat_ms: u64,
    pub replica_lag_ms: u64,
    pub replica_fetch_wait_ms: u64,
    pub replica_fetch_backoff_ms: u64,
    pub replica_fetch_max_bytes: usize,
    pub replica_fetch_response_max_bytes: usize,
    pub fetch_max_bytes: usize,
    pub message_max_bytes: usize,
    pub segment_bytes: usize,
    pub flush_interval_messages: u64,
    pub checkpoint_ms: u64,
    pub retention_check_ms: u64,
    pub initial_task_delay_ms: u64,
    pub producer_expiration_ms: u64,
    pub producer_expiration_check_ms: u64,
    pub request_max_bytes: usize,
    pub queued_max_request_bytes: i64,
    pub max_connections: usize,
    pub max_connections_per_ip: usize,
    pub max_connections_per_ip_overrides: Vec<(String, usize)>,
    pub connections_max_idle_ms: i64,
    pub connection_stall_ms: u64,
    /// bellwether.short.waits: whether the broker shortens the waits that slow a test down.
    pub short_waits: bool,
    /// Whether this node's controller lets its own broker register before the session of the broker's previous process
    /// has expired. No setting has this name. deviation[broker.quick-restart]
    pub quick_restart: bool,
    pub answers_max_bytes: usize,
    pub run_id: Option<String>,
    pub rules: Rules,
    /// Configurations set by name, including those without a field.
    pub given: BTreeMap<&'static str, String>,
    /// Configurations in a file that Kafka does not know, or that apply to a single listener.
    pub others: BTreeMap<String, String>,
    /// The place in a file that sets a configuration, for messages: `server.properties: line 3`.
    pub origins: BTreeMap<&'static str, String>,
    /// What this process writes for other purposes, such as its trace. These paths may lie in a new data directory.
    pub own_paths: Vec<PathBuf>,
}

/// The synonym of a configuration that has two names.
fn alias(name: &str) -> Option<&'static str> {
    match name {
        "node.id" => Some("broker.id"),
        "broker.id" => Some("node.id"),
        "log.dirs" => Some("log.dir"),
        "log.dir" => Some("log.dirs"),
        _ => None,
    }
}

impl Default for Config {
    fn default() -> Config {
        Config {
            node_id: 1,
            broker: true,
            controller: true,
            listeners: vec![Listener::plaintext(HostPort { host: "127.0.0.1".into(), port: 9092 })],
            advertised: Vec::new(),
            rack: None,
            rack_aware_reads: false,
            voters: Vec::new(),
            bootstrap_servers: Vec::new(),
            log_dir: None,
            num_partitions: 1,
            replication_factor: 1,
            min_isr: 1,
            unclean_election: false,
            elr: true,
            auto_rebalance: true,
            rebalance_secs: 300,
            auto_create: true,
            delete_topics: true,
            partition_limit: 2_000,
            fetch_sessions: 1_000,
            session_timeout_ms: 9_000,
            heartbeat_ms: 2_000,
            replica_lag_ms: 30_000,
            replica_fetch_wait_ms: 500,
            replica_fetch_backoff_ms: 1_000,
            replica_fetch_max_bytes: 1 << 20,
            replica_fetch_response_max_bytes: 10 << 20,
            fetch_max_bytes: 55 << 20,
            message_max_bytes: 1_048_588,
            segment_bytes: 1 << 30,
            flush_interval_messages: i64::MAX as u64,
            checkpoint_ms: 5_000,
            retention_check_ms: 300_000,
            initial_task_delay_ms: 30_000,
            producer_expiration_ms: 86_400_000,
            producer_expiration_check_ms: 600_000,
            request_max_bytes: 100 << 20,
            queued_max_request_bytes: -1,
            max_connections: i32::MAX as usize,
            max_connections_per_ip: i32::MAX as usize,
            max_connections_per_ip_overrides: Vec::new(),
            connections_max_idle_ms: 600_000,
            connection_stall_ms: 60_000,
            short_waits: false,
            quick_restart: false,
            answers_max_bytes: 32 << 20,
            run_id: None,
            rules: Rules::all(),
            given: BTreeMap::new(),
            others: BTreeMap::new(),
            origins: BTreeMap::new(),
            own_paths: Vec::new(),
        }
    }
}

impl Config {
    /// The preset for tests and CI: a killed leader is replaced in well under a second, even on a busy machine.
    pub fn test_timeouts(&mut self) {
        self.session_timeout_ms = 500;
        self.heartbeat_ms = 160;
        self.replica_lag_ms = 1_000;
        self.replica_fetch_wait_ms = 100;
        self.replica_fetch_backoff_ms = 50;
        for (name, value) in [
            ("controller.quorum.election.backoff.max.ms", "200"),
            ("controller.quorum.election.timeout.ms", "200"),
            ("controller.quorum.fetch.timeout.ms", "500"),
            ("controller.quorum.request.timeout.ms", "500"),
            // Groups start immediately, and members may have short sessions.
            (REBALANCE_DELAY, "0"),
            ("group.min.session.timeout.ms", "100"),
            ("group.consumer.min.heartbeat.interval.ms", "10"),
            ("group.consumer.min.session.timeout.ms", "100"),
            // A member of a share group gets its first partitions with its second heartbeat.
            ("group.share.heartbeat.interval.ms", "200"),
            ("group.share.min.heartbeat.interval.ms", "10"),
            ("group.share.min.record.lock.duration.ms", "1000"),
            ("group.share.min.session.timeout.ms", "100"),
        ] {
            self.given.insert(name, value.to_string());
        }
    }

    /// The preset for a broker without a configuration file: new groups do not wait for further members. Kafka's sample
    /// configuration also turns this delay off, although Kafka's default is to wait.
    pub fn without_file(&mut self) {
        self.given.insert(REBALANCE_DELAY, "0".to_owned());
    }

    /// Sets one configuration by its Kafka name. Accepts all of Kafka's names and values, with a warning if they have
    /// no effect. Rejects values that ask for something this broker does not do (policies, tiered storage).
    pub fn set(&mut self, key: &str, value: &str) -> Result<(), ConfigError> {
        let value = &self.resolve(key, value)?;
        self.take(key, value)?;
        warn_without_effect([key]);
        warn_of_value(key, value);
        Ok(())
    }

    /// Like [`Config::set`], without warnings and config providers.
    fn take(&mut self, key: &str, value: &str) -> Result<(), ConfigError> {
        if is_of_provider(key) {
            self.others.insert(key.to_owned(), value.to_owned());
            return Ok(());
        }
        let bad = |why: String| ConfigError(format!("{key}: {why}"));
        let Some(row) = BrokerConfig::named(key) else {
            let base = of_listener(key).ok_or_else(|| unknown(key))?;
            // Kafka checks a listener's other values only where it uses them.
            if has_effect(key) && base.name.starts_with("max.") {
                base.kind.check(value).map_err(|why| bad(format!("'{value}': {why}")))?;
            }
            keys::check_supported(base, value.trim()).map_err(bad)?;
            self.others.insert(key.to_owned(), value.to_owned());
            return Ok(());
        };
        row.kind.check(value).map_err(|why| bad(format!("'{value}': {why}")))?;
        let value = row.kind.normal(value);
        keys::check_supported(row, &value).map_err(bad)?;
        if let Some(Key { set, .. }) = Key::named(key) {
            set(self, &value).map_err(bad)?;
        }
        // The last of two synonyms wins.
        alias(key).map(|other| self.given.remove(other));
        self.origins.remove(row.name);
        self.given.insert(row.name, value);
        Ok(())
    }

    /// The effective value of a topic's configuration. In order of precedence: the topic's own value, the first synonym
    /// that is set on the broker (converted to the topic's unit), and the default. Empty for an unknown name.
    pub fn topic_value(&self, own: &BTreeMap<String, String>, name: &str) -> String {
        let Some(config) = TopicConfig::named(name) else { return String::new() };
        if let Some(value) = own.get(name) {
            return value.clone();
        }
        let set = config.synonyms.iter().find_map(|(synonym, unit)| Some(in_unit(self.set_value(synonym)?, *unit)));
        set.unwrap_or_else(|| config.default.to_owned())
    }

    /// The defaults of topics before any cluster-wide configuration.
    pub(crate) fn topic_defaults(&self) -> TopicDefaults {
        TopicDefaults { min_isr: self.min_isr, unclean: self.unclean_election, elr: self.elr }
    }

    /// The value of a numeric configuration without a field.
    pub(crate) fn number(&self, name: &str) -> i64 {
        let number = self.text(name).parse();
        debug_assert!(number.is_ok(), "{name} is no number");
        number.unwrap_or(0)
    }

    /// [`Config::number`] for a time in ms. Negative values count as 0.
    pub(crate) fn duration(&self, name: &str) -> std::time::Duration {
        std::time::Duration::from_millis(u64::try_from(self.number(name)).unwrap_or(0))
    }

    /// The value of a configuration without a field: as set for this broker, or the default, or empty.
    pub(crate) fn text(&self, name: &str) -> &str {
        let row = BrokerConfig::named(name);
        debug_assert!(row.is_some() && Key::named(name).is_none(), "{name} is unknown, or has a field");
        self.given.get(name).map(String::as_str).or(row.and_then(|row| row.default)).unwrap_or_default()
    }

    /// The items of a list configuration without a field.
    pub(crate) fn list(&self, name: &str) -> impl Iterator<Item = &str> {
        keys::items(self.text(name))
    }

    /// The values of a limit for single listeners, by the listener's name in upper case.
    pub(crate) fn by_listener(&self, name: &str) -> BTreeMap<String, u32> {
        let limit = |(key, value): (&String, &String)| {
            let (listener, _) =
                key.strip_prefix("listener.name.")?.split_once('.').filter(|(_, base)| *base == name)?;
            Some((listener.to_ascii_uppercase(), value.trim().parse().ok()?))
        };
        self.others.iter().filter_map(limit).into_map()
    }

    /// metadata.log.dir, if it is set.
    pub(crate) fn metadata_dir(&self) -> Option<PathBuf> {
        Some(self.text("metadata.log.dir")).filter(|dir| !dir.is_empty()).map(Into::into)
    }

    /// Whether this node is a broker and the only voter.
    pub(crate) fn needs_no_other_node(&self) -> bool {
        self.broker && self.controller && self.voters.len() <= 1 && self.bootstrap_servers.len() <= 1
    }

    /// Whether a broker configuration was set, even to its default.
    pub(crate) fn is_set(&self, name: &str) -> bool {
        self.set_value(name).is_some()
    }

    /// The value of a broker configuration, if it was set.
    fn set_value(&self, name: &str) -> Option<String> {
        match Key::named(name) {
            None => self.given.get(name).cloned(),
            Some(field) => {
                let value = (field.get)(self);
                let set = self.given.contains_key(name) || value != (field.get)(&Config::default());
                value.filter(|_| set)
            }
        }
    }

    /// Sets one configuration from `key=value`. A name that only an earlier Kafka knew gets a warning, unless it is about
    /// security.
    pub fn set_pair(&mut self, pair: &str) -> Result<(), ConfigError> {
        let (key, value) = pair.split_once('=').ok_or_else(|| ConfigError(format!("'{pair}' is not key=value")))?;
        if removed::is_ignored(key.trim())? { Ok(()) } else { self.set(key.trim(), value) }
    }
}

/// The id for a new cluster.
pub(crate) const CLUSTER_ID: &str = "bellwether.cluster.id";

/// The data directory on a disk in memory.
pub(crate) const IN_MEMORY: &str = "/memory";

/// The heartbeat interval of KIP-848 groups and share groups with bellwether.short.waits.
pub(crate) const SHORT_HEARTBEAT_MS: i64 = 100;

/// How long a new group waits for further members in Kafka.
const REBALANCE_DELAY: &str = "group.initial.rebalance.delay.ms";

fn unknown(key: &str) -> ConfigError {
    // A key with hundreds of letters resembles none of Kafka's, and the search would be slow.
    let key = key.get(..key.len().min(100)).unwrap_or("?");
    let similar = BrokerConfig::all().map(|row| (strsim::normalized_damerau_levenshtein(row.name, key), row.name));
    let nearest = similar.max_by(|(a, _), (b, _)| a.total_cmp(b)).filter(|(similarity, _)| *similarity > 0.66);
    let hint = nearest.map(|(_, name)| format!(", did you mean {name}?")).unwrap_or_default();
    ConfigError(format!("unknown configuration '{key}'{hint}"))
}

/// Whether Kafka knows this key.
pub(crate) fn is_known(key: &str) -> bool {
    BrokerConfig::named(key).or_else(|| of_listener(key)).is_some() || is_of_provider(key)
}

/// The configuration that this key sets for a single listener: `listener.name.NAME.KEY`, or for SASL
/// `listener.name.NAME.MECHANISM.KEY` (`DynamicBrokerConfig.brokerConfigSynonyms`).
fn of_listener(key: &str) -> Option<&'static BrokerConfig> {
    let (_, base) = key.strip_prefix("listener.name.")?.split_once('.')?;
    BrokerConfig::named(base).or_else(|| BrokerConfig::named(base.split_once('.')?.1))
}

/// The topic configuration for which this broker configuration provides a default.
fn topic_config_of(broker: &str) -> Option<&'static TopicConfig> {
    TOPIC_CONFIGS.iter().find(|config| config.synonyms.iter().any(|(name, _)| *name == broker))
}

/// Converts minutes or hours to a topic's milliseconds. Negative values mean no limit (`logRetentionTimeMillis`).
fn in_unit(value: String, unit: i64) -> String {
    match value.parse::<i64>() {
        Ok(n) if unit != 1 => if n < 0 { -1 } else { n.saturating_mul(unit) }.to_string(),
        _ => value,
    }
}
