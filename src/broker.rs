//! `bellwether broker`: runs a whole cluster in one process, or one node of a multi-process cluster.

mod controlled;

use std::io::Write as _;
use std::path::PathBuf;
use std::process::ExitCode;
use std::sync::Arc;
use std::time::{Duration, Instant};

use bellwether_broker::launch::{Options, SecurityOptions, Setup, ZooKeeper, with_memory_hint};
use bellwether_broker::{Config, HostPort, TraceSink};
use bellwether_control::NewTopic;
use bellwether_security::sasl::Mechanism;
use bellwether_trace::NodeId;

use crate::environment;
use crate::serve::{self, Ready, ReadyListener, Stop};

pub(crate) use bellwether_broker::launch::{as_test_cluster, quicken_coordinators};

/// Shutdown takes no longer than this, even if something hangs.
const STOP_WITHIN: Duration = Duration::from_millis(1800);

/// Run one or more Kafka brokers in one process until SIGTERM or SIGINT.
///
/// Data is kept in memory unless --data-dir or log.dirs is set. Prints one line to stdout when all brokers are ready:
/// `ready bootstrap=h:p,h:p ms=N`, followed by `control=h:p` with --control and `schema-registry=URL` with
/// --schema-registry. With several listeners, `listener=NAME:PROTOCOL:h:p,h:p` follows for each.
/// Logs go to stderr (set the level with RUST_LOG).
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
    /// Directory for logs, in Kafka's layout. It must be new, empty, or one that this broker has used. With several
    /// nodes, each uses a subdirectory node-ID.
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
    /// Start with the topics, schemas, records and committed offsets in this YAML or JSON file, and return to them after
    /// each reset. A data directory that has topics is not seeded.
    #[arg(long, value_name = "FILE", overrides_with = "seed_file")]
    seed_file: Option<PathBuf>,
    /// Also serve a Schema Registry at this address. A port alone means 127.0.0.1, and port 0 picks a free one. Anybody
    /// who can reach it can change all schemas. To reach it under a public host name, list that in
    /// BELLWETHER_CONTROL_HOSTS.
    #[arg(long, value_name = "[HOST:]PORT", value_parser = serve::http_address, overrides_with = "schema_registry")]
    schema_registry: Option<HostPort>,
    /// Check every protocol step against the model. `bellwether fault verdict` gives the result at any time. At the end
    /// it goes to stderr, and the exit code is 1 if a guarantee was violated, or 3 if the check is incomplete.
    #[arg(long, overrides_with = "verify")]
    verify: bool,
    #[command(flatten)]
    serve: serve::Options,
    /// Disable one protocol rule.
    #[cfg(any(debug_assertions, feature = "mutants"))]
    #[arg(long, value_name = "RULE")]
    mutant: Option<bellwether_trace::Rule>,
    #[command(flatten)]
    security: SecurityArgs,
}

#[derive(clap::Args)]
#[group(id = "secured")]
#[command(next_help_heading = "Security")]
struct SecurityArgs {
    /// Serve TLS, with certificates from the authority in this directory, which is created if necessary. No
    /// file is replaced. Clients trust ca.pem, and may present client.pem with client-key.pem.
    #[arg(long, value_name = "DIR")]
    test_certificates: Option<PathBuf>,
    /// Require a login with one of these mechanisms: PLAIN, SCRAM-SHA-256, SCRAM-SHA-512 or OAUTHBEARER.
    #[arg(long, value_name = "MECHANISM,…", value_delimiter = ',')]
    sasl: Vec<Mechanism>,
    /// A user of PLAIN and SCRAM. May be repeated.
    #[arg(long = "user", value_name = "NAME:PASSWORD", allow_hyphen_values = true)]
    users: Vec<String>,
}

pub(crate) fn run(args: Args) -> anyhow::Result<ExitCode> {
    let began = Instant::now();
    serve::start_log();
    if args.from_env && args.config.is_none() && args.nodes.is_none() && ZooKeeper::is_configured() {
        return crate::zookeeper::stand_in(ZooKeeper::read(None)?, true);
    }
    let mut setup = args.serve.configure(|| args.options().resolve())?;
    setup.config.own_paths.extend(args.trace.iter().chain(&args.security.test_certificates).cloned());
    #[cfg(any(debug_assertions, feature = "mutants"))]
    let setup = args.mutated(setup);
    if cfg!(debug_assertions) {
        // Standard error may be closed, or on a full disk.
        let _ = writeln!(std::io::stderr(), "note: this build is unoptimised; to measure it, build with --release");
    }
    let has_contents = !args.topics.is_empty() || args.seed_file.is_some();
    let is_controlled = args.serve.control().is_some() || args.schema_registry.is_some() || args.verify || has_contents;
    let outcome = match is_controlled {
        true => serve::run_on_this_thread(controlled::run(&args, setup, began)),
        false if setup.nodes == Some(1) && setup.config.log_dir.is_none() => {
            serve::run_beside_clients(run_plain(&args, setup, began))
        }
        false => serve::run(run_plain(&args, setup, began)),
    };
    if args.from_env && args.data_dir.is_none() { outcome.map_err(with_memory_hint) } else { outcome }
}

impl Args {
    fn options(&self) -> Options {
        Options {
            nodes: self.nodes,
            listen: self.listen.clone(),
            advertise: self.advertise.clone(),
            data_dir: self.data_dir.clone(),
            config: self.config.clone(),
            from_env: self.from_env,
            set: self.set.clone(),
            test_timeouts: self.test_timeouts,
            test_cluster: self.test_cluster,
            quick_coordinators: self.quick_coordinators,
            kafka_version: self.kafka_version.clone(),
            node_id: self.node_id,
            roles: self.roles.clone(),
            voters: self.voters.clone(),
            embedded: self.serve.embedded,
            security: SecurityOptions {
                test_certificates: self.security.test_certificates.clone(),
                sasl: self.security.sasl.clone(),
                users: self.security.users.clone(),
            },
        }
    }

    #[cfg(any(debug_assertions, feature = "mutants"))]
    fn mutated(&self, mut setup: Setup) -> Setup {
        if let Some(rule) = self.mutant {
            setup.config.rules = bellwether_broker::Rules::without(rule);
        }
        setup
    }

    fn rules_off(&self) -> Vec<bellwether_trace::Rule> {
        #[cfg(any(debug_assertions, feature = "mutants"))]
        return self.mutant.into_iter().collect();
        #[cfg(not(any(debug_assertions, feature = "mutants")))]
        Vec::new()
    }
}

async fn run_plain(args: &Args, mut setup: Setup, began: Instant) -> anyhow::Result<ExitCode> {
    let mut stop = args.serve.stop()?;
    if !found_or_join(&mut setup, &mut stop).await? {
        return Ok(ExitCode::SUCCESS);
    }
    let sink = Arc::new(match &args.trace {
        Some(path) => setup.trace_file(path, args.rules_off())?,
        None => TraceSink::off(),
    });
    let (id, config) = (setup.config.node_id, setup.config.clone());
    let running = setup.start(sink.clone()).await?;
    tokio::select! {
        () = running.ready() => {
            let listeners = listeners(&config, |name| running.addresses_of(name));
            args.serve.print_ready(&Ready { listeners, ..Ready::at(running.bootstrap()) }, began)?;
            if args.from_env {
                environment::announce(id);
            }
            stop.requested().await;
        }
        () = stop.requested() => {}
    }
    if !shut_down(running.shutdown(&sink)).await {
        // The logs may be unflushed, but the trace has every event. Without an end marker it would count as truncated.
        sink.end(id);
    }
    Ok(ExitCode::SUCCESS)
}

/// The listeners for clients, if there are several.
fn listeners(config: &Config, addresses_of: impl Fn(&str) -> Vec<HostPort>) -> Vec<ReadyListener> {
    let described = config.listeners.iter().map(|listener| ReadyListener {
        name: listener.name.clone(),
        protocol: config.protocol_of(&listener.name).name(),
        bootstrap: Vec::from_iter(addresses_of(&listener.name).iter().map(HostPort::to_string)).join(","),
    });
    let advertised = Vec::from_iter(described.filter(|listener| !listener.bootstrap.is_empty()));
    if advertised.len() > 1 { advertised } else { Vec::new() }
}

/// Returns false if the process was asked to stop while it waited for ZooKeeper or other controllers.
async fn found_or_join(setup: &mut Setup, stop: &mut Stop) -> anyhow::Result<bool> {
    let decide = async {
        crate::zookeeper::join(setup).await?;
        setup.found_or_join().await;
        Ok(true)
    };
    tokio::select! {
        biased;
        decided = decide => decided,
        () = stop.requested() => Ok(false),
    }
}

/// Returns whether the shutdown finished in time.
async fn shut_down(shutdown: impl Future<Output = ()>) -> bool {
    let is_complete = tokio::time::timeout(STOP_WITHIN, shutdown).await.is_ok();
    if !is_complete {
        tracing::warn!("shutdown timed out: the logs will be recovered at the next start");
    }
    is_complete
}
