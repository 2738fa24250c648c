//! Merges presets, files, environment variables and command-line options into one configuration.

use std::path::PathBuf;

use anyhow::bail;
use bellwether_trace::NodeId;

use super::image::{self, Mounted, Unread};
use super::{SecurityOptions, Setup, founding};
use crate::cluster::Cluster;
use crate::config::{CLUSTER_ID, Config, HostPort, Listener, SHORT_HEARTBEAT_MS};

/// The options of `bellwether broker` that affect the configuration. Each field has the name of its flag.
#[derive(Clone, Default)]
pub struct Options {
    /// The number of nodes of a whole cluster in this process.
    pub nodes: Option<u16>,
    /// The address on which clients connect.
    pub listen: Option<HostPort>,
    /// The address that clients are told.
    pub advertise: Option<HostPort>,
    /// The folder for the logs.
    pub data_dir: Option<PathBuf>,
    /// A properties file with Kafka's settings.
    pub config: Option<PathBuf>,
    /// Whether the environment variables of Kafka's images are read.
    pub from_env: bool,
    /// `-c KEY=VALUE`.
    pub set: Vec<String>,
    /// Whether timeouts are short, for tests.
    pub test_timeouts: bool,
    /// Whether the packages' defaults for several nodes apply.
    pub test_cluster: bool,
    /// Whether a sweep's defaults for coordinators apply.
    pub quick_coordinators: bool,
    /// The release of Kafka to behave like.
    pub kafka_version: Option<String>,
    /// The id of a node that is one of several processes.
    pub node_id: Option<NodeId>,
    /// Kafka's `process.roles`.
    pub roles: Option<String>,
    /// Kafka's `controller.quorum.voters`.
    pub voters: Option<String>,
    /// Whether one of the packages has started the process.
    pub embedded: bool,
    /// The flags for TLS and SASL.
    pub security: SecurityOptions,
}

impl Options {
    /// Reads and checks the configuration.
    pub fn resolve(&self) -> anyhow::Result<Setup> {
        let mounted = if self.from_env { image::check_files().and_then(|()| Mounted::find())? } else { None };
        let (mut config, unread) = self.merge(mounted.as_ref())?;
        let both = config.broker && config.controller;
        if self.nodes.is_some() && both {
            founding::forget_sole_voter(&mut config);
        }
        let one_of_several = self.node_id.is_some() || self.roles.is_some() || !config.voters.is_empty() || !both;
        if one_of_several && self.nodes.is_some() {
            bail!("--nodes runs a whole cluster, but the configuration is for a single node");
        }
        let is_whole = !one_of_several && (self.nodes.is_some() || config.bootstrap_servers.is_empty());
        self.security.apply(&mut config, is_whole)?;
        config.check()?;
        config.quick_restart = is_whole || config.needs_no_other_node();
        let nodes = (!one_of_several).then(|| self.nodes.unwrap_or(1).into());
        let has_peers = self.nodes.is_none() && founding::names_other_controllers(&config, self.from_env);
        image::check_jvm_options(&config, self.from_env)?;
        if self.from_env {
            image::check_trust_stores(&config)?;
        }
        if self.from_env && self.data_dir.is_none() {
            let has_file = mounted.is_some() || self.config.is_some();
            let is_configured = has_file || image::configures_node() || config.given.contains_key(CLUSTER_ID);
            image::choose_directory(&mut config, is_configured)?;
        }
        if both && config.log_dir.is_none() && config.metadata_dir().is_some() {
            bail!("metadata.log.dir would have no effect on a broker in memory: set log.dirs or --data-dir too");
        }
        unread.check(&config)?;
        if let Some(nodes) = nodes {
            config.node_id = Cluster::first_id(&config, nodes);
        }
        Ok(Setup {
            config,
            nodes: nodes.filter(|_| !has_peers),
            from_env: self.from_env,
            has_nodes_flag: self.nodes.is_some(),
        })
    }

    /// Applies each source over the previous ones: presets, the mounted file, `--config`, variables, `-c`, other flags.
    fn merge(&self, mounted: Option<&Mounted>) -> anyhow::Result<(Config, Unread)> {
        let mut config = Config { short_waits: self.embedded, ..Config::default() };
        if self.test_timeouts {
            config.test_timeouts();
        }
        if let Some(nodes) = self.nodes.filter(|_| self.test_cluster) {
            as_test_cluster(&mut config, nodes)?;
        }
        if self.quick_coordinators {
            quicken_coordinators(&mut config)?;
        }
        // A value in a file may refer to a config provider that a variable or an option declares.
        if self.from_env {
            image::declare_providers(&mut config, mounted)?;
        }
        let declares =
            |pair: &&String| pair.split_once('=').is_some_and(|(key, _)| Config::declares_providers(key.trim()));
        self.set.iter().filter(declares).try_for_each(|pair| config.set_pair(pair))?;
        if let Some(mounted) = mounted {
            mounted.read(&mut config)?;
        }
        match &self.config {
            Some(file) => config.read_file(file)?,
            None if mounted.is_some() || self.from_env && image::configures_node() => {}
            None => config.without_file(),
        }
        image::name_jaas_file(&mut config)?;
        let unread = if self.from_env { image::configure(&mut config, mounted)? } else { Unread::default() };
        for pair in &self.set {
            match pair.split_once('=').filter(|(key, _)| self.from_env && key.starts_with("zookeeper.")) {
                Some((key, value)) => drop(config.others.insert(key.to_owned(), value.to_owned())),
                None => config.set_pair(pair)?,
            }
        }
        if let Some(version) = &self.kafka_version {
            config.set("bellwether.kafka.version", version)?;
        }
        if let Some(id) = self.node_id {
            config.set("node.id", &id.to_string())?;
        }
        if let Some(roles) = &self.roles {
            config.set("process.roles", roles)?;
        }
        if let Some(voters) = &self.voters {
            config.set("controller.quorum.voters", voters)?;
        }
        if config.short_waits {
            shorten_heartbeats(&mut config)?;
        }
        self.set_addresses(&mut config)?;
        config.log_dir = self.data_dir.clone().or(config.log_dir);
        Ok((config, unread))
    }

    /// Applies --advertise and --listen, or the default of --embedded.
    fn set_addresses(&self, config: &mut Config) -> anyhow::Result<()> {
        if let Some(advertise) = &self.advertise {
            let before = std::mem::replace(&mut config.advertised, vec![Listener::plaintext(advertise.clone())]);
            warn_of_dropped("--advertise", "advertised.listeners", &before, &config.advertised);
        }
        let is_configured = config.given.contains_key("listeners");
        if let Some(listen) = &self.listen {
            let before = if is_configured { config.listeners.clone() } else { Vec::new() };
            config.listen_on(listen.clone());
            self.check_replacement(config, &before)?;
            warn_of_dropped("--listen", "listeners", &before, &config.listeners);
        } else if self.embedded && !is_configured {
            // If a port is advertised, listen on that port: clients could not find a randomly chosen one.
            let advertised = config.advertised.iter().find(|published| published.name == "PLAINTEXT");
            let port = advertised.map_or(0, |published| published.address.port);
            config.listen_on(HostPort { host: "127.0.0.1".to_owned(), port });
        }
        Ok(())
    }

    /// Fails if the listener of --listen lacks the TLS or the SASL of one that it replaces.
    fn check_replacement(&self, config: &Config, before: &[Listener]) -> anyhow::Result<()> {
        let (mapped, added) = (config.protocol_of("PLAINTEXT"), self.security.protocol());
        let (has_tls, has_sasl) = (mapped.tls || added.tls, mapped.sasl || added.sasl);
        for dropped in before.iter().filter(|listener| !config.listeners.contains(listener)) {
            let protocol = config.protocol_of(&dropped.name);
            if protocol.tls && !has_tls || protocol.sasl && !has_sasl {
                let name = protocol.name();
                bail!("--listen would replace {dropped} with a listener without {name}: set the address in listeners");
            }
        }
        Ok(())
    }
}

/// Applies the defaults of --test-cluster.
pub fn as_test_cluster(config: &mut Config, nodes: u16) -> anyhow::Result<()> {
    config.test_timeouts();
    config.set("default.replication.factor", &nodes.min(3).to_string())?;
    if nodes >= 3 {
        config.set("min.insync.replicas", "2")?;
    }
    Ok(())
}

/// Applies the defaults of --quick-coordinators. Each run of a sweep waits for new coordinators, and for rebalances.
pub fn quicken_coordinators(config: &mut Config) -> anyhow::Result<()> {
    config.set("offsets.topic.num.partitions", "1")?;
    config.set("share.coordinator.state.topic.num.partitions", "1")?;
    config.set("transaction.state.log.num.partitions", "1")?;
    config.set("group.consumer.min.heartbeat.interval.ms", "10")?;
    Ok(config.set("group.consumer.heartbeat.interval.ms", "100")?)
}

/// Shortens the heartbeat interval of the groups in which the broker chooses it, because each step of a rebalance waits
/// for a heartbeat. An interval that is set stays, and so do its limits. Sessions stay as long as they are.
fn shorten_heartbeats(config: &mut Config) -> anyhow::Result<()> {
    for kind in ["consumer", "share"] {
        let [interval, min, max] =
            ["", "min.", "max."].map(|limit| format!("group.{kind}.{limit}heartbeat.interval.ms"));
        if config.is_set(&interval) {
            continue;
        }
        let short = SHORT_HEARTBEAT_MS.min(config.number(&max));
        if !config.is_set(&min) {
            config.set(&min, &short.to_string())?;
        }
        config.set(&interval, &short.max(config.number(&min)).to_string())?;
    }
    Ok(())
}

fn warn_of_dropped(option: &str, name: &str, before: &[Listener], after: &[Listener]) {
    for dropped in before.iter().filter(|listener| !after.contains(listener)) {
        tracing::warn!("{option} overrides the configuration {name}: {dropped} is not used");
    }
}
