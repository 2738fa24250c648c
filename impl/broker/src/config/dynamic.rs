//! Broker configurations that can change at run time (KIP-226; `DynamicBrokerConfig`).

use std::collections::BTreeMap;

use bellwether_core::{ConfigResource, ConfigTable, ConfigType, MetadataImage, TOPIC_CONFIGS, TopicError};
use bellwether_trace::NodeId;
use bellwether_wire::ResponseError;

use super::listeners::PROTOCOLS;
use super::providers::has_reference;
use super::table::BrokerConfig;
use super::{Config, is_known, of_listener};

/// Configurations that can be changed for one broker or for all, apart from the defaults of topic configurations.
/// Sorted by name.
const CLUSTER_WIDE: &[&str] = &[
    "background.threads",
    "config.providers",
    "errors.deadletterqueue.auto.create.topics.enable",
    "errors.deadletterqueue.topic.name.prefix",
    "follower.fetch.last.tiered.offset.enable",
    "group.consumer.assignment.interval.ms",
    "group.consumer.assignor.offload.enable",
    "group.coordinator.cached.buffer.max.bytes",
    "group.share.assignment.interval.ms",
    "group.share.assignor.offload.enable",
    "group.streams.assignment.interval.ms",
    "group.streams.assignor.offload.enable",
    "log.cleaner.backoff.ms",
    "log.cleaner.dedupe.buffer.size",
    "log.cleaner.io.buffer.load.factor",
    "log.cleaner.io.buffer.size",
    "log.cleaner.io.max.bytes.per.second",
    "log.cleaner.threads",
    "max.connection.creation.rate",
    "max.connections",
    "max.connections.per.ip",
    "max.connections.per.ip.overrides",
    "metric.reporters",
    "num.io.threads",
    "num.network.threads",
    "num.recovery.threads.per.data.dir",
    "num.replica.fetchers",
    "producer.id.expiration.ms",
    "remote.fetch.max.wait.ms",
    "remote.list.offsets.request.timeout.ms",
    "remote.log.index.file.cache.total.size.bytes",
    "remote.log.manager.copier.thread.pool.size",
    "remote.log.manager.copy.max.bytes.per.second",
    "remote.log.manager.expiration.thread.pool.size",
    "remote.log.manager.fetch.max.bytes.per.second",
    "remote.log.manager.follower.thread.pool.size",
    "remote.log.reader.threads",
    "share.coordinator.cached.buffer.max.bytes",
    "transaction.partition.verification.enable",
];

/// It can be changed for a single broker, and only under ZooKeeper.
pub(crate) const ADVERTISED: &str = "advertised.listeners";

/// Rate limits for throttled replication. They can be set only at run time (`QuotaConfig.brokerQuotaConfigs`).
pub(crate) const RATES: &[&str] = &[
    "follower.replication.throttled.rate",
    "leader.replication.throttled.rate",
    "replica.alter.log.dirs.io.max.bytes.per.second",
];

/// Configurations that can be changed for a single broker only: those of its directories and listeners.
const PER_BROKER: &[&str] = &[
    "cordoned.log.dirs",
    "listener.security.protocol.map",
    "listeners",
    "principal.builder.class",
    "sasl.enabled.mechanisms",
    "sasl.jaas.config",
    "sasl.kerberos.kinit.cmd",
    "sasl.kerberos.min.time.before.relogin",
    "sasl.kerberos.principal.to.local.rules",
    "sasl.kerberos.service.name",
    "sasl.kerberos.ticket.renew.jitter",
    "sasl.kerberos.ticket.renew.window.factor",
    "sasl.login.refresh.buffer.seconds",
    "sasl.login.refresh.min.period.seconds",
    "sasl.login.refresh.window.factor",
    "sasl.login.refresh.window.jitter",
    "sasl.mechanism.inter.broker.protocol",
    "ssl.cipher.suites",
    "ssl.client.auth",
    "ssl.enabled.protocols",
    "ssl.endpoint.identification.algorithm",
    "ssl.engine.factory.class",
    "ssl.key.password",
    "ssl.keymanager.algorithm",
    "ssl.keystore.certificate.chain",
    "ssl.keystore.key",
    "ssl.keystore.location",
    "ssl.keystore.password",
    "ssl.keystore.type",
    "ssl.protocol",
    "ssl.provider",
    "ssl.secure.random.implementation",
    "ssl.trustmanager.algorithm",
    "ssl.truststore.certificates",
    "ssl.truststore.location",
    "ssl.truststore.password",
    "ssl.truststore.type",
];

/// Configurations that can be changed for a single listener while it is open (`listener.name.NAME.KEY`).
const PER_LISTENER: &[&str] = &["max.connection.creation.rate", "max.connections", "num.network.threads"];

/// Configurations that can be changed only for a listener, not for the broker: keys and certificates.
const KEYSTORES: &[&str] = &[
    "ssl.key.password",
    "ssl.keystore.certificate.chain",
    "ssl.keystore.key",
    "ssl.keystore.location",
    "ssl.keystore.password",
    "ssl.keystore.type",
    "ssl.truststore.certificates",
    "ssl.truststore.location",
    "ssl.truststore.password",
    "ssl.truststore.type",
];

/// Thread counts, which may at most double or halve in one change.
const THREADS: &[&str] = &[
    "background.threads",
    "log.cleaner.threads",
    "num.io.threads",
    "num.network.threads",
    "num.recovery.threads.per.data.dir",
    "num.replica.fetchers",
    "remote.log.manager.copier.thread.pool.size",
    "remote.log.manager.expiration.thread.pool.size",
    "remote.log.reader.threads",
];

/// Configurations that other nodes read from the metadata log as they are written.
const WITHOUT_PROVIDERS: &[&str] = &[ADVERTISED, "min.insync.replicas", "unclean.leader.election.enable"];

/// Whether a configuration can change at run time. Of several defaults for one topic configuration only the first can:
/// log.retention.ms, but not log.retention.hours.
pub(crate) fn is_dynamic(name: &str) -> bool {
    let topics = || TOPIC_CONFIGS.iter().any(|topic| topic.synonyms.first().is_some_and(|(first, _)| *first == name));
    [CLUSTER_WIDE, PER_BROKER, RATES].iter().any(|names| names.contains(&name)) || topics()
}

/// A broker's dynamic configurations.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub(crate) struct Dynamic {
    /// The values for this broker. They take precedence over the values for all brokers.
    pub(crate) own: BTreeMap<String, String>,
    /// The values for all brokers.
    pub(crate) all: BTreeMap<String, String>,
}

impl Dynamic {
    pub(crate) fn of(image: &MetadataImage, broker: NodeId) -> Dynamic {
        let set = |resource| image.configs(&resource).cloned().unwrap_or_default();
        let mut all = set(ConfigResource::Brokers);
        if image.elr() {
            // Kafka sets this for all brokers when it enables eligible leader replicas
            // (`maybeGenerateElrSafetyRecords`).
            all.entry("min.insync.replicas".to_owned()).or_insert_with(|| image.defaults().min_isr.to_string());
        }
        Dynamic { own: set(ConfigResource::Broker(broker)), all }
    }

    /// Whether a value may refer to a config provider.
    pub(crate) fn has_references(&self) -> bool {
        self.own.values().chain(self.all.values()).any(|value| has_reference(value))
    }

    /// What a client is told of an error in these values. The error may quote what a provider has read.
    pub(crate) fn conceal(&self, why: String) -> String {
        if !self.has_references() {
            return why;
        }
        tracing::warn!("a change of the configuration is refused: {why}");
        "Invalid dynamic configuration. It refers to a config provider, so only the broker's log says why".to_owned()
    }
}

impl Config {
    /// The effective configuration: the static values in `self`, overridden by `dynamic`.
    pub(crate) fn under(&self, dynamic: &Dynamic) -> Config {
        let mut config = self.clone();
        let mut set: Vec<_> = dynamic.all.iter().chain(&dynamic.own).filter(|(name, _)| is_known(name)).collect();
        set.sort_by_key(|(name, _)| !Config::declares_providers(name));
        for (name, value) in set {
            // Already validated when it was set.
            if let Err(error) = config.substitute(name, value).and_then(|resolved| config.take(name, &resolved.value)) {
                tracing::error!(%error, "ignoring an invalid configuration from the metadata log");
            }
        }
        config
    }

    /// Like [`Config::under`], with only the values that declare config providers.
    fn with_providers_of(&self, dynamic: &Dynamic) -> Config {
        let mut declared = dynamic.clone();
        for set in [&mut declared.own, &mut declared.all] {
            set.retain(|name, _| Config::declares_providers(name));
        }
        self.under(&declared)
    }
}

/// Validates configurations for one broker, or for all (`DynamicBrokerConfig.validate`).
pub(crate) struct BrokerTable<'a> {
    pub(crate) one: bool,
    pub(crate) has_zookeeper: bool,
    /// The initial and the dynamic configuration of the broker that validates. `None` on the controller.
    pub(crate) broker: Option<(&'a Config, Dynamic)>,
}

impl ConfigTable for BrokerTable<'_> {
    fn list(&self, name: &str) -> Option<String> {
        let config = BrokerConfig::named(name).filter(|config| config.kind.config_type() == ConfigType::List)?;
        Some(config.default.unwrap_or_default().to_owned())
    }

    /// Accepts names that Kafka does not know, since they may belong to a plugin.
    fn check(&self, all: BTreeMap<String, String>) -> Result<BTreeMap<String, String>, TopicError> {
        let none = |why: &str, unwanted: &dyn Fn(&str) -> bool| {
            let names: Vec<_> = all.keys().map(String::as_str).filter(|name| unwanted(name)).collect();
            if names.is_empty() { Ok(()) } else { Err(refused(format!("{why}: [{}]", names.join(", ")))) }
        };
        none("Cannot update these configs dynamically", &|name| {
            BrokerConfig::named(name).is_some() && !is_dynamic(name) && !(self.has_zookeeper && name == ADVERTISED)
        })?;
        none(
            "These security configs can be updated dynamically for a listener only, as listener.name.NAME.KEY",
            &|name| KEYSTORES.contains(&name),
        )?;
        let change = self.broker.as_ref().map(|(started, dynamic)| {
            let set = match self.one {
                true => Dynamic { own: all.clone(), all: dynamic.all.clone() },
                false => Dynamic { own: dynamic.own.clone(), all: all.clone() },
            };
            (started, dynamic, set)
        });
        let providers = change.as_ref().map(|(started, _, set)| started.with_providers_of(set));
        for (name, value) in all.iter().filter(|(name, _)| is_known(name)) {
            if !has_reference(value) {
                check_value(name, value).map_err(refused)?;
            } else if WITHOUT_PROVIDERS.contains(&name.as_str()) {
                return Err(refused(format!("Invalid value {value} for configuration {name}: it takes no provider")));
            } else if let Some(providers) = &providers {
                // Only the broker can check a reference: the controller has other files and variables.
                let resolved = providers.substitute(name, value).map_err(|error| refused(error.0))?;
                check_value(name, &resolved.value)
                    .map_err(|_| refused(format!("Invalid value {value} for configuration {name}")))?;
            }
        }
        if !self.one {
            none("Cannot update these configs at default cluster level, broker id must be specified", &|name| {
                let of_listener = of_listener(name).is_some_and(|config| !PER_LISTENER.contains(&config.name));
                PER_BROKER.contains(&name) || of_listener || name == ADVERTISED
            })?;
        }
        if let Some((started, dynamic, next)) = change {
            let mut advertised = all.get(ADVERTISED).into_iter().flat_map(|list| list.split(','));
            if let Some(entry) = advertised.find(|entry| entry.contains("://:") || entry.trim().ends_with(":0")) {
                return Err(refused(format!("{ADVERTISED}: {entry} needs a host and a port")));
            }
            check_change(&started.under(dynamic), &started.under(&next)).map_err(|why| refused(next.conceal(why)))?;
        }
        Ok(all)
    }
}

fn check_value(name: &str, value: &str) -> Result<(), String> {
    if let Some(config) = BrokerConfig::named(name).or_else(|| of_listener(name)) {
        config.kind.take(name, value)?;
    }
    // Some values are only checked when they are set.
    Config::default().take(name, value).map_err(|error| error.to_string())
}

fn refused(message: String) -> TopicError {
    TopicError { error: ResponseError::InvalidRequest, message }
}

/// Whether a running broker can change from one configuration to the other
/// (`BrokerReconfigurable.validateReconfiguration`).
fn check_change(now: &Config, next: &Config) -> Result<(), String> {
    next.check_values().map_err(|error| error.to_string())?;
    for name in THREADS {
        let (now, next) = (now.number(name), next.number(name));
        if next != now && (next < 1 || next < now / 2 || next > now * 2) {
            return Err(format!(
                "{name}: it can change from {now} to between {} and {}, not to {next}",
                (now / 2).max(1),
                now * 2
            ));
        }
    }
    if next.listeners != now.listeners || next.text(PROTOCOLS) != now.text(PROTOCOLS) {
        return Err("listeners: they cannot change while the broker runs".to_owned());
    }
    if next.advertised != now.advertised {
        next.listeners().map_err(|error| error.to_string())?;
    }
    for (local, limit) in [("local.retention.ms", "retention.ms"), ("local.retention.bytes", "retention.bytes")] {
        let [local_value, value] =
            [local, limit].map(|name| next.topic_value(&BTreeMap::new(), name).parse().unwrap_or(-1));
        if value >= 0 && (local_value == -1 || local_value > value) {
            return Err(format!("log.{local}: {local_value} is more than log.{limit}, which is {value}"));
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_tables_have_kafkas_names() {
        for names in [CLUSTER_WIDE, PER_BROKER] {
            assert!(names.is_sorted());
            names.iter().for_each(|name| assert!(BrokerConfig::named(name).is_some(), "{name}"));
        }
        assert!(is_dynamic("log.retention.ms") && !is_dynamic("log.retention.hours") && !is_dynamic("node.id"));
    }

    #[test]
    fn values_for_one_broker_override_those_for_all() {
        let set = |name: &str, value: &str| BTreeMap::from([(name.to_owned(), value.to_owned())]);
        let mut started = Config::default();
        started.set("log.retention.hours", "1").expect("a configuration");
        let retention = |dynamic: &Dynamic| started.under(dynamic).topic_value(&BTreeMap::new(), "retention.ms");
        assert_eq!(retention(&Dynamic::default()), "3600000");
        let all = Dynamic { all: set("log.retention.ms", "5"), ..Dynamic::default() };
        assert_eq!(retention(&all), "5");
        assert_eq!(retention(&Dynamic { own: set("log.retention.ms", "7"), ..all }), "7");
    }

    #[test]
    fn invalid_changes_are_rejected_with_kafkas_messages() {
        let started = Config::default();
        let check = |one: bool, set: &[(&str, &str)]| {
            let set = set.iter().map(|(name, value)| ((*name).to_owned(), (*value).to_owned())).collect();
            BrokerTable { one, has_zookeeper: false, broker: Some((&started, Dynamic::default())) }
                .check(set)
                .map_err(|refused| (refused.error, refused.message))
        };
        let good = [("max.connections", "7"), ("max.connections.per.ip.overrides", "10.0.0.1:3"), ("no.such", "1")];
        assert!(check(true, &good).is_ok() && check(false, &good).is_ok());
        let same = ("listeners", "PLAINTEXT://127.0.0.1:9092");
        assert!(check(true, &[same, ("sasl.kerberos.kinit.cmd", "kinit"), ("num.io.threads", "16")]).is_ok());
        for (one, set, why) in [
            (
                true,
                &[("node.id", "1"), ("log.dirs", "x")][..],
                "Cannot update these configs dynamically: [log.dirs, node.id]",
            ),
            (
                true,
                &[("log.segment.bytes", "x")],
                "Invalid value x for configuration log.segment.bytes: it is not a number of this type",
            ),
            (
                false,
                &[("listeners", "PLAINTEXT://:1")],
                "Cannot update these configs at default cluster level, broker id must be specified: [listeners]",
            ),
            (true, &[("listeners", "PLAINTEXT://:1")], "listeners: they cannot change while the broker runs"),
            (true, &[("num.io.threads", "17")], "num.io.threads: it can change from 8 to between 4 and 16, not to 17"),
            (false, &[("log.cleaner.threads", "0")], "log.cleaner.threads: the value must be at least 1"),
            (
                true,
                &[("ssl.keystore.type", "JKS")],
                "These security configs can be updated dynamically for a listener only, as listener.name.NAME.KEY: [ssl.keystore.type]",
            ),
            (
                true,
                &[("log.local.retention.ms", "604800001")],
                "log.local.retention.ms: 604800001 is more than log.retention.ms, which is 604800000",
            ),
            (
                false,
                &[("max.connections.per.ip.overrides", "x")],
                "max.connections.per.ip.overrides: 'x' is not HOST:COUNT",
            ),
        ] {
            assert_eq!(check(one, set), Err((ResponseError::InvalidRequest, why.to_owned())));
        }
    }
}
