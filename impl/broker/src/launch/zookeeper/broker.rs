//! Decides whether a broker with zookeeper.connect joins a cluster, runs alone, or must not run.

use std::path::PathBuf;
use std::time::Duration;

use anyhow::{anyhow, bail};
use bellwether_env::net::{self, TcpStream};
use bellwether_env::task::Boxed;
use bellwether_env::time::{self, sleep, timeout};
use bellwether_env::{fs, random};
use bellwether_security::Protocol;
use bellwether_trace::NodeId;
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};

use super::{CLIENT_PORT, MAX_MESSAGE, REPORT_EVERY, Reply, Report, STANDALONE, State, VERSION, security};
use crate::config::{CLUSTER_ID, Config, HostPort};
use crate::launch::Setup;
use crate::launch::image;
use crate::replica::{METADATA_NAME, owner};

/// How long a broker waits if there is no sign that ZooKeeper will start.
const SHORT_WAIT: Duration = Duration::from_secs(5);
/// How long it waits otherwise: Kafka's default, after which Kafka exits.
const LONG_WAIT: Duration = Duration::from_secs(18);
/// The timeout for `srvr`, including the name lookup.
const PROBE: Duration = Duration::from_secs(2);
const INTERNAL_REPLICAS: [&str; 3] = [
    "offsets.topic.replication.factor",
    "transaction.state.log.replication.factor",
    "share.coordinator.state.topic.replication.factor",
];
const USE_OURS: &str = "set the `image:` of the ZooKeeper service to this image";

/// What is at the addresses of zookeeper.connect.
enum Found {
    /// Our stand-in, with its reply and the addresses that lead to its controller.
    Ours(Reply, Vec<HostPort>),
    Foreign,
    Nothing,
}

/// See [`Setup::join_zookeeper`].
pub(in crate::launch) async fn join(setup: &mut Setup) -> anyhow::Result<Option<Boxed<'static, anyhow::Error>>> {
    let config = &setup.config;
    let Some((named, chroot)) = config.zookeeper() else { return Ok(None) };
    security::check_broker(config)?;
    let (servers, mut report) = (servers(named), describe(config, chroot)?);
    let dir = config.log_dir.clone();
    let stored_id = dir.as_deref().and_then(owner);
    let has_metadata = |dir: &PathBuf| fs::is_dir(dir.join(format!("{METADATA_NAME}-0")));
    let several = several_replicas(config);

    if setup.has_nodes_flag {
        tracing::warn!("--nodes runs a cluster of its own, without ZooKeeper");
    } else if let Some(dir) = dir.into_iter().chain(config.metadata_dir()).find(has_metadata) {
        let alone = format!("{} has the data of a broker that ran alone, as a cluster of its own", dir.display());
        match several {
            Some(several) => bail!("{alone}. To join other brokers, delete that data. {several}"),
            None => tracing::warn!("{alone}, so it does not join other brokers"),
        }
    } else {
        let was_member = stored_id.is_some();
        let must_join = several.or(was_member.then(|| "This broker's data belongs to that cluster".to_owned()));
        let has_id = ["node.id", "broker.id"].iter().any(|name| config.given.contains_key(name));
        report.id = has_id.then_some(config.node_id).or(stored_id);
        let settings = config.controller_settings();
        report.state = State::Starting { settings, was_member, may_be_alone: must_join.is_none() };
        match (wait(config, &servers, &report, must_join.as_deref()).await, must_join) {
            (Found::Ours(Reply::Stop(why), _), _) => bail!(why),
            (Found::Ours(Reply::Member(id), controllers), _) => {
                become_member(setup, id, controllers.clone());
                let report = Report { id: Some(id), state: State::Member, ..report };
                return Ok(Some(Box::pin(keep_reporting(controllers, report))));
            }
            (Found::Ours(Reply::Alone, _), _) => {}
            (_, Some(why)) => bail!("brokers cannot form a cluster with the ZooKeeper at {named}: {USE_OURS}. {why}"),
            (_, None) => tracing::warn!(
                "there is no ZooKeeper of this image at {named}, so this broker is a cluster of its own. To share \
                 topics with other brokers, {USE_OURS}"
            ),
        }
    }
    let report = Report { id: Some(setup.config.node_id), state: State::Alone, ..report };
    Ok(Some(Box::pin(keep_reporting(servers, report))))
}

/// The servers, in the same order on every broker.
fn servers(list: &str) -> Vec<HostPort> {
    let address = |entry: &str| entry.parse().unwrap_or_else(|_| HostPort { host: entry.into(), port: CLIENT_PORT });
    let mut all: Vec<_> = list.split(',').map(str::trim).filter(|entry| !entry.is_empty()).map(address).collect();
    all.sort_by_key(HostPort::to_string);
    all
}

fn describe(config: &Config, chroot: &str) -> anyhow::Result<Report> {
    let (process, mut own) = (random::uuid().to_string(), config.listeners()?);
    let (mut listeners, mut plaintext) = (String::new(), None);
    own.broker.sort_by_key(|(listener, _)| listener.name != own.inter_broker);
    for (listener, address) in own.broker {
        let Some(mut address) = address else { continue };
        if address.is_wildcard() {
            address.host = bellwether_env::process::host_name();
        }
        // A port that the system picks identifies no broker.
        listeners += &if address.port == 0 { format!("{process} ") } else { format!("{address} ") };
        if address.port != 0 && config.protocol_of(&listener.name) == Protocol::default() {
            plaintext.get_or_insert(address.to_string());
        }
    }
    Ok(Report { process, chroot: chroot.to_owned(), id: None, listeners, plaintext, state: State::Alone })
}

/// A sentence that names the settings which a single broker cannot honour, if there are any.
fn several_replicas(config: &Config) -> Option<String> {
    let above_one = INTERNAL_REPLICAS.iter().filter(|name| config.is_set(name) && config.number(name) > 1);
    let lines: Vec<_> = above_one.map(|name| image::origin(config, name)).collect();
    (!lines.is_empty()).then(|| format!("To run this broker alone, set {} to 1", lines.join(" and ")))
}

/// Asks until a server responds. Only a broker that may run alone gives up.
async fn wait(config: &Config, servers: &[HostPort], report: &Report, must_join: Option<&str>) -> Found {
    let configured = config.others.get("zookeeper.connection.timeout.ms").and_then(|ms| ms.trim().parse().ok());
    let (began, mut has_warned) = (time::now(), false);
    loop {
        let found = ask(servers, report).await;
        let waited = began.elapsed();
        let is_over = match configured.map(Duration::from_millis) {
            _ if !matches!(found, Found::Nothing) => true,
            _ if must_join.is_some() => false,
            Some(limit) => waited >= limit,
            None => waited >= LONG_WAIT || waited >= SHORT_WAIT && !is_expected(config, servers).await,
        };
        if is_over {
            return found;
        }
        if waited >= REPORT_EVERY && !std::mem::replace(&mut has_warned, true) {
            let first = servers.first().map(HostPort::to_string).unwrap_or_default();
            let otherwise = must_join.unwrap_or("To run alone at once, remove KAFKA_ZOOKEEPER_CONNECT");
            tracing::warn!("waiting for ZooKeeper at {first}. For a cluster, {USE_OURS}. {otherwise}");
        }
        // Testcontainers starts ZooKeeper at the same moment, so the first pauses are short.
        sleep((waited / 4).clamp(Duration::from_millis(2), Duration::from_millis(200))).await;
    }
}

/// Whether the settings suggest several brokers, or ZooKeeper's container exists.
async fn is_expected(config: &Config, servers: &[HostPort]) -> bool {
    let [server] = servers else { return !servers.is_empty() };
    let addresses = timeout(PROBE, net::lookup_host(&server.host)).await;
    let exists = addresses.into_iter().flatten().flatten().any(|address| !address.is_loopback());
    exists || config.replication_factor > 1 || config.node_id > 1
}

async fn ask(servers: &[HostPort], report: &Report) -> Found {
    for (place, server) in servers.iter().enumerate() {
        // A container engine accepts connections to a published port, and closes them if nothing listens behind it.
        let Some(status) = exchange(server, "srvr", PROBE).await.filter(|text| !text.is_empty()) else { continue };
        if !status.starts_with(VERSION) {
            return Found::Foreign;
        }
        // Servers that do not know of each other would each found a cluster, so only the first one counts.
        let is_standalone = status.contains(STANDALONE);
        if is_standalone && place > 0 {
            continue;
        }
        let request = format!("join{}\n", serde_json::to_string(report).unwrap_or_default());
        let response = exchange(server, &request, LONG_WAIT).await.unwrap_or_default();
        if let Ok(reply) = serde_json::from_str(&response) {
            return Found::Ours(reply, if is_standalone { vec![server.clone()] } else { servers.to_vec() });
        }
    }
    Found::Nothing
}

async fn exchange(server: &HostPort, request: &str, limit: Duration) -> Option<String> {
    let exchange = async {
        let (read, mut write) = TcpStream::connect((&server.host, server.port)).await.ok()?.into_split();
        write.write_all(request.as_bytes()).await.ok()?;
        let mut response = Vec::new();
        read.take(MAX_MESSAGE).read_to_end(&mut response).await.ok()?;
        Some(String::from_utf8_lossy(&response).into_owned())
    };
    timeout(limit, exchange).await.ok()?
}

fn become_member(setup: &mut Setup, id: NodeId, controllers: Vec<HostPort>) {
    let config = &mut setup.config;
    (setup.nodes, config.controller, config.node_id) = (None, false, id);
    (config.voters, config.bootstrap_servers) = (Vec::new(), controllers);
    config.given.retain(|name, _| ![CLUSTER_ID, "controller.listener.names"].contains(name));
    // A listener without a host is advertised under this machine's name, where the other brokers can reach it.
    for listener in config.listeners.iter_mut().filter(|listener| listener.address.is_wildcard()) {
        listener.address.host.clear();
    }
    let is_secured = config.listeners.iter().any(|own| config.protocol_of(&own.name) != Protocol::default());
    if is_secured || config.is_set("authorizer.class.name") {
        tracing::warn!(
            "ZooKeeper's port has no TLS and no login: whoever reaches it can change topics, users and ACLs"
        );
    }
}

async fn keep_reporting(servers: Vec<HostPort>, report: Report) -> anyhow::Error {
    loop {
        match ask(&servers, &report).await {
            Found::Ours(Reply::Stop(why), _) => return anyhow!(why),
            // A real ZooKeeper may log each connection.
            Found::Foreign => sleep(LONG_WAIT).await,
            _ => sleep(REPORT_EVERY).await,
        }
    }
}
