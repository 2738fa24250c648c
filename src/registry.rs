//! `bellwether schema-registry`: the Schema Registry alone, for any cluster.

mod settings;

use std::io::Write as _;
use std::path::PathBuf;
use std::process::ExitCode;
use std::sync::Arc;
use std::time::{Duration, Instant};

use anyhow::{Context as _, anyhow, bail};
use bellwether_broker::HostPort;
use bellwether_client::{Client, ClientError};
use bellwether_control::{local_url, serve_schema_registry};
use bellwether_registry::Registry;
use bellwether_tools::brokers_at_zookeeper;
use tokio::net::TcpListener;

use crate::{environment, serve};
use settings::Setup;

const RETRY_EVERY: Duration = Duration::from_millis(100);
const WARN_EVERY: Duration = Duration::from_secs(10);
const WITHOUT_ZOOKEEPER: &str = "To do without ZooKeeper, set SCHEMA_REGISTRY_KAFKASTORE_BOOTSTRAP_SERVERS";

/// Run a Schema Registry for any Kafka cluster until SIGTERM or SIGINT.
///
/// Keeps its state in the topic _schemas. Waits for the cluster, and then prints `ready bootstrap=h:p ms=N
/// schema-registry=URL`. For a registry that takes faults, use `bellwether broker --schema-registry`.
#[derive(clap::Args)]
#[command(after_help = "Example: bellwether schema-registry --bootstrap localhost:9092 --listen 8081")]
pub(crate) struct Args {
    /// Brokers of the cluster, separated by commas.
    #[arg(long, value_name = "HOST:PORT", value_delimiter = ',', required_unless_present = "from_env")]
    bootstrap: Vec<HostPort>,
    /// Address for clients. A port alone means 127.0.0.1, and port 0 picks a free one. Anybody who can reach it can
    /// change all schemas. [default: 8081]
    #[arg(long, value_name = "[HOST:]PORT", value_parser = serve::http_address)]
    listen: Option<HostPort>,
    /// Read SCHEMA_REGISTRY_* like Confluent's container image, and listen on all interfaces by default. Options
    /// override the variables. Also prints the line that Testcontainers set-ups wait for.
    #[arg(long)]
    from_env: bool,
    /// Set one configuration, using Confluent's name for it, such as schema.compatibility.level.
    #[arg(short = 'c', value_name = "KEY=VALUE")]
    set: Vec<String>,
    /// A client's properties for TLS and SASL, in the spelling of Java or of librdkafka. They override the
    /// variables, and -c overrides them.
    #[arg(long, value_name = "FILE")]
    command_config: Option<PathBuf>,
    /// Also stop when standard input is closed, as it is when the parent process ends.
    #[arg(long)]
    until_stdin_closes: bool,
    /// Format of the ready line.
    #[arg(long, value_enum, default_value_t = serve::Format::Human)]
    format: serve::Format,
}

pub(crate) fn run(args: Args) -> anyhow::Result<ExitCode> {
    let began = Instant::now();
    serve::start_log();
    let (setup, options) = (Setup::of(&args)?, serve::Options::without_control(args.until_stdin_closes, args.format));
    serve::run(async {
        let mut stop = options.stop()?;
        let (bootstrap, registry) = tokio::select! {
            connected = wait_for_cluster(&setup) => connected?,
            () = stop.requested() => return Ok(ExitCode::SUCCESS),
        };
        // Listen only now, because many health checks take an open port for a registry that works.
        let (registry, mut url) = (Arc::new(registry), None);
        for address in &setup.listeners {
            let listener = TcpListener::bind((address.host.as_str(), address.port)).await;
            let listener = listener.with_context(|| format!("cannot listen on {address}"))?;
            url.get_or_insert(local_url(listener.local_addr()?));
            tokio::spawn(serve_schema_registry(listener, registry.clone(), setup.allowed.clone()));
        }
        options.print_ready(&serve::Ready { registry: url, ..serve::Ready::at(bootstrap.join(",")) }, began)?;
        if args.from_env {
            environment::write_ready_file();
            // A parent process may have stopped reading after the ready line.
            let _ = writeln!(std::io::stdout(), "INFO Server started, listening for requests...");
        }
        stop.requested().await;
        Ok(ExitCode::SUCCESS)
    })
}

/// Tries until the registry has read its topic. Only a refused certificate or login ends the wait.
async fn wait_for_cluster(setup: &Setup) -> anyhow::Result<(Vec<String>, Registry)> {
    let mut next_warning = Instant::now();
    loop {
        match connect(setup).await {
            Ok(connected) => return Ok(connected),
            Err(error) if error.downcast_ref().is_some_and(ClientError::is_refusal) => bail!(error),
            Err(error) if Instant::now() >= next_warning => {
                tracing::warn!("waiting for the cluster: {error:#}");
                next_warning = Instant::now() + WARN_EVERY;
            }
            Err(_) => {}
        }
        tokio::time::sleep(RETRY_EVERY).await;
    }
}

async fn connect(setup: &Setup) -> anyhow::Result<(Vec<String>, Registry)> {
    let bootstrap = match setup.bootstrap.is_empty() {
        true => brokers_at_zookeeper(&setup.zookeeper).await.map_err(|why| anyhow!("{why}. {WITHOUT_ZOOKEEPER}"))?,
        false => setup.bootstrap.clone(),
    };
    let client = Client::unconnected(bootstrap.clone(), setup.client.clone());
    client.refresh(&[]).await?;
    let registry = Registry::with_client(client, setup.registry.clone());
    registry.prepare().await.map_err(anyhow::Error::msg)?;
    Ok((bootstrap, registry))
}
