//! `bellwether broker`: runs a whole cluster in one process, or one node of a multi-process cluster.

mod controlled;
mod founding;
mod secured;

use std::path::PathBuf;
use std::process::ExitCode;
use std::sync::Arc;
use std::time::{Duration, Instant};

use anyhow::bail;
use bellwether_broker::{Cluster, Config, HostPort, Listener, Node, StartError, TraceSink};
use bellwether_control::NewTopic;
use bellwether_trace::{FORMAT, Header, NodeId};

use crate::environment::{self, Mounted};
use crate::serve;

/// Shutdown takes no longer than this, even if something hangs.
const STOP_WITHIN: Duration = Duration::from_millis(1800);

/// Run one or more Kafka brokers in one process until SIGTERM or SIGINT.
///
/// Data is kept in memory unless --data-dir is set. Prints one line to stdout when all brokers are ready:
/// `ready bootstrap=h:p,h:p ms=N`, followed by `control=h:p` with --control. Logs go to stderr (set the
/// level with RUST_LOG).
#[derive(clap::Args)]
#[command(
    after_help = "Example: bellwether broker --nodes 3 --listen 127.0.0.1:0 --test-timeouts --trace run.ndjson -c min.insync.replicas=2"
)]
pub(crate) struct Args {
    /// Number of nodes in this process. The first three are also the controllers.
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u16).range(1..=1000))]
    nodes: Option<u16>,
    /// Address for clients. Additional nodes use the following ports; port 0 picks free ones. To set several listeners,
    /// use -c listeners=NAME://HOST:PORT,… [default: 127.0.0.1:9092]
    #[arg(long, value_name = "HOST:PORT")]
    listen: Option<HostPort>,
    /// Address that clients are told to connect to, if it differs from the listen address.
    #[arg(long, value_name = "HOST:PORT")]
    advertise: Option<HostPort>,
    /// Directory for logs, in Kafka's layout. With several nodes, each uses a subdirectory node-ID.
    #[arg(long, value_name = "DIR")]
    data_dir: Option<PathBuf>,
    /// Write a trace of protocol events to this file.
    #[arg(long, value_name = "FILE")]
    trace: Option<PathBuf>,
    /// Read a server.properties file.
    #[arg(long, value_name = "FILE")]
    config: Option<PathBuf>,
    /// Read KAFKA_*, KAFKA_CFG_* and CLUSTER_ID like Kafka's container images, and listen on all interfaces by default.
    /// The variables override --config, and a server.properties in KAFKA_MOUNTED_CONF_DIR replaces them. Also prints
    /// the lines that Testcontainers waits for.
    #[arg(long)]
    from_env: bool,
    /// Set one configuration, using Kafka's name for it.
    #[arg(short = 'c', value_name = "KEY=VALUE")]
    set: Vec<String>,
    /// Use short timeouts, for tests and CI: failover takes well under a second.
    #[arg(long)]
    test_timeouts: bool,
    /// Use the packages' defaults for several nodes: --test-timeouts, up to three replicas, and from three nodes on
    /// min.insync.replicas=2. Any configuration overrides them.
    #[arg(long, requires = "nodes")]
    test_cluster: bool,
    /// Use a sweep's defaults for coordinators: one partition for each of their topics, and heartbeats of the consumer
    /// protocol every 100 ms. Any configuration overrides them.
    #[arg(long)]
    quick_coordinators: bool,
    /// Offer only the APIs, versions and features of this release of Kafka: 3.9, 4.0, 4.1, 4.2, 4.3 or 4.4.
    #[arg(long, value_name = "X.Y")]
    kafka_version: Option<String>,
    /// Run one node of a multi-process cluster, with this id.
    #[arg(long, value_name = "I", conflicts_with = "nodes")]
    node_id: Option<NodeId>,
    /// Roles of that node: broker, controller or both.
    #[arg(long, value_name = "ROLES", conflicts_with = "nodes")]
    roles: Option<String>,
    /// The controllers, separated by commas. Each has its own port, separate from the client port.
    #[arg(long, value_name = "ID@HOST:PORT,…", conflicts_with = "nodes")]
    voters: Option<String>,
    /// Create this topic at the start, and again after each reset. May be repeated.
    #[arg(long = "topic", value_name = "NAME[:PARTITIONS[:REPLICAS]]")]
    topics: Vec<NewTopic>,
    /// Check every protocol step against the model. `bellwether fault verdict` gives the result at any time. At the end
    /// it goes to stderr, and the exit code is 1 if a promise was broken, or 3 if the check is incomplete.
    #[arg(long, overrides_with = "verify")]
    verify: bool,
    #[command(flatten)]
    serve: serve::Options,
    /// Disable one protocol rule.
    #[cfg(feature = "mutants")]
    #[arg(long, value_name = "RULE")]
    mutant: Option<bellwether_trace::Rule>,
    #[command(flatten)]
    secured: secured::Options,
}

/// One node, or several.
enum Running {
    Node(Node),
    Cluster(Cluster),
}

pub(crate) fn run(args: Args) -> anyhow::Result<ExitCode> {
    let began = Instant::now();
    serve::start_log();
    let (config, nodes) = args.serve.configure(|| args.configuration())?;
    match args.serve.control().is_some() || args.verify || !args.topics.is_empty() {
        true => serve::run_on_this_thread(controlled::run(&args, config, nodes, began)),
        false if nodes == Some(1) && config.log_dir.is_none() => {
            serve::run_beside_clients(run_plain(&args, config, nodes, began))
        }
        false => serve::run(run_plain(&args, config, nodes, began)),
    }
}

impl Args {
    /// The configuration, and the number of nodes; None for one node of a multi-process cluster.
    fn configuration(&self) -> anyhow::Result<(Config, Option<usize>)> {
        let Some(mounted) = self.from_env.then(Mounted::find).flatten() else { return self.configuration_with(None) };
        self.configuration_with(Some(&mounted)).or_else(|error| {
            let Ok(without) = self.configuration_with(None) else { return Err(error) };
            tracing::warn!("{} is ignored, so nothing that it sets applies: {error:#}", mounted.path.display());
            Ok(without)
        })
    }

    fn configuration_with(&self, mounted: Option<&Mounted>) -> anyhow::Result<(Config, Option<usize>)> {
        let mut config = Config::default();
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
            environment::declare_providers(&mut config, mounted)?;
        }
        let declares =
            |pair: &&String| pair.split_once('=').is_some_and(|(key, _)| Config::declares_providers(key.trim()));
        self.set.iter().filter(declares).try_for_each(|pair| config.set_pair(pair))?;
        if let Some(mounted) = mounted {
            config.read_file_leniently(&mounted.path)?;
        }
        match &self.config {
            Some(file) => config.read_file(file)?,
            None if mounted.is_some() => {}
            None => config.without_file(),
        }
        environment::name_jaas_file(&mut config)?;
        if self.from_env {
            environment::configure(&mut config, mounted)?;
        }
        for pair in &self.set {
            config.set_pair(pair)?;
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
        self.set_addresses(&mut config);
        config.log_dir = self.data_dir.clone().or(config.log_dir);
        #[cfg(feature = "mutants")]
        if let Some(rule) = self.mutant {
            config.rules = bellwether_broker::Rules::without(rule);
        }
        let both = config.broker && config.controller;
        if self.nodes.is_some() && both {
            founding::forget_sole_voter(&mut config);
        }
        let one_of_several = self.node_id.is_some() || self.roles.is_some() || !config.voters.is_empty() || !both;
        if one_of_several && self.nodes.is_some() {
            bail!("--nodes runs a whole cluster, but the configuration is for a single node");
        }
        let is_whole = !one_of_several && (self.nodes.is_some() || config.bootstrap_servers.is_empty());
        self.secured.apply(&mut config, is_whole)?;
        config.check()?;
        let nodes = (!one_of_several).then(|| self.nodes.unwrap_or(1).into());
        let has_peers = self.nodes.is_none() && founding::names_other_controllers(&config, self.from_env);
        if self.from_env {
            environment::choose_directory(&mut config, self.nodes.is_some(), has_peers);
        }
        if let Some(nodes) = nodes {
            config.node_id = Cluster::first_id(&config, nodes);
        }
        Ok((config, nodes.filter(|_| !has_peers)))
    }

    /// Applies --advertise and --listen, or the default of --embedded.
    fn set_addresses(&self, config: &mut Config) {
        if let Some(advertise) = &self.advertise {
            let before = std::mem::replace(&mut config.advertised, vec![Listener::plaintext(advertise.clone())]);
            warn_of_dropped("--advertise", "advertised.listeners", &before, &config.advertised);
        }
        let is_configured = config.given.contains_key("listeners");
        if let Some(listen) = &self.listen {
            let before = if is_configured { config.listeners.clone() } else { Vec::new() };
            config.listen_on(listen.clone());
            warn_of_dropped("--listen", "listeners", &before, &config.listeners);
        } else if self.serve.embedded && !is_configured {
            // Nobody could find a free port while another one is advertised.
            let advertised = config.advertised.iter().find(|told| told.name == "PLAINTEXT");
            config.listen_on(serve::loopback(advertised.map_or(0, |told| told.address.port)));
        }
    }

    fn sink(&self, config: &Config, nodes: Option<usize>) -> anyhow::Result<Arc<TraceSink>> {
        let Some(path) = &self.trace else { return Ok(Arc::new(TraceSink::off())) };
        let header = Header {
            format: FORMAT,
            run: config.run_id.clone().unwrap_or_else(bellwether_broker::random_id),
            nodes: node_ids(config, nodes)?,
            rules_off: self.rules_off(),
        };
        let sink = TraceSink::file(path, &header).map_err(|e| StartError::Trace(path.clone(), e))?;
        Ok(Arc::new(sink))
    }

    fn rules_off(&self) -> Vec<bellwether_trace::Rule> {
        #[cfg(feature = "mutants")]
        return self.mutant.into_iter().collect();
        #[cfg(not(feature = "mutants"))]
        Vec::new()
    }
}

/// Applies the defaults of --test-cluster.
pub(crate) fn as_test_cluster(config: &mut Config, nodes: u16) -> anyhow::Result<()> {
    config.test_timeouts();
    config.set("default.replication.factor", &nodes.min(3).to_string())?;
    if nodes >= 3 {
        config.set("min.insync.replicas", "2")?;
    }
    Ok(())
}

/// Applies the defaults of --quick-coordinators. Each run of a sweep waits for new coordinators, and for rebalances.
pub(crate) fn quicken_coordinators(config: &mut Config) -> anyhow::Result<()> {
    config.set("offsets.topic.num.partitions", "1")?;
    config.set("share.coordinator.state.topic.num.partitions", "1")?;
    config.set("transaction.state.log.num.partitions", "1")?;
    Ok(config.set("group.consumer.heartbeat.interval.ms", "100")?)
}

fn warn_of_dropped(option: &str, name: &str, before: &[Listener], after: &[Listener]) {
    for dropped in before.iter().filter(|listener| !after.contains(listener)) {
        tracing::warn!("{option} overrides the configuration {name}: {dropped} is not used");
    }
}

fn node_ids(config: &Config, nodes: Option<usize>) -> anyhow::Result<Vec<NodeId>> {
    Ok(match nodes {
        Some(nodes) => config.node_ids(nodes)?.collect(),
        None => vec![config.node_id],
    })
}

async fn run_plain(args: &Args, mut config: Config, nodes: Option<usize>, began: Instant) -> anyhow::Result<ExitCode> {
    let (sink, mut stop) = (args.sink(&config, nodes)?, args.serve.stop()?);
    if nodes.is_none() && !founding::decide(&mut config, args.from_env, &mut stop).await {
        return Ok(ExitCode::SUCCESS);
    }
    let (id, first) = (config.node_id, nodes.map_or(config.node_id, |nodes| Cluster::first_id(&config, nodes)));
    let running = match nodes {
        Some(nodes) => Running::Cluster(Cluster::start(nodes, &config, sink.clone()).await?),
        None => Running::Node(Node::start(config, sink.clone()).await?),
    };
    tokio::select! {
        () = running.ready() => {
            args.serve.print_ready(&running.bootstrap(), None, began)?; if args.from_env { environment::announce(id); }
            stop.requested().await;
        }
        () = stop.requested() => {}
    }
    if !shut_down(running.shutdown(&sink)).await {
        // The logs may be unflushed, but the trace is whole. Without its end, it would count as truncated.
        sink.end(first);
    }
    Ok(ExitCode::SUCCESS)
}

/// Returns whether it was complete in time.
async fn shut_down(shutdown: impl Future<Output = ()>) -> bool {
    let is_complete = tokio::time::timeout(STOP_WITHIN, shutdown).await.is_ok();
    if !is_complete {
        tracing::warn!("shutdown timed out: the logs will be recovered at the next start");
    }
    is_complete
}

impl Running {
    async fn ready(&self) {
        match self {
            Running::Node(node) => node.ready(1).await,
            Running::Cluster(cluster) => cluster.ready().await,
        }
    }

    fn bootstrap(&self) -> String {
        match self {
            Running::Node(node) => node.address().to_string(),
            Running::Cluster(cluster) => cluster.bootstrap(),
        }
    }

    async fn shutdown(self, sink: &TraceSink) {
        match self {
            Running::Node(node) => {
                let id = node.id();
                node.shutdown().await;
                sink.end(id);
            }
            Running::Cluster(cluster) => cluster.shutdown().await,
        }
    }
}
