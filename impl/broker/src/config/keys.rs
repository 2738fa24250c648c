//! Configurations with a field of their own, and how to set and read them.

use std::path::PathBuf;

use super::table::BrokerConfig;
use super::{Config, HostPort, Voter, listeners, release};

type Set = fn(&mut Config, &str) -> Result<(), String>;
type Get = fn(&Config) -> Option<String>;

/// A configuration with an effect: its Kafka name, and functions to set and read its field. `table.rs` has the valid
/// values.
pub(super) struct Key {
    pub name: &'static str,
    pub set: Set,
    pub get: Get,
}

const fn key(name: &'static str, set: Set, get: Get) -> Key {
    Key { name, set, get }
}

impl Key {
    pub(super) fn named(name: &str) -> Option<&'static Key> {
        KEYS.iter().find(|key| key.name == name)
    }
}

pub(super) const KEYS: &[Key] = &[
    key("node.id", set_id, |c| Some(c.node_id.to_string())),
    key("broker.id", set_id, |c| Some(c.node_id.to_string())),
    key("process.roles", set_roles, roles),
    key("listeners", |c, v| listeners::parse(v).map(|l| c.listeners = l), |c| Some(listeners::text(&c.listeners))),
    key(
        "advertised.listeners",
        |c, v| listeners::parse(v).map(|l| c.advertised = l),
        |c| Some(listeners::text(&c.advertised)).filter(|text| !text.is_empty()),
    ),
    key(
        "broker.rack",
        |c, v| {
            c.rack = Some(v.to_string());
            Ok(())
        },
        |c| c.rack.clone(),
    ),
    key(
        "replica.selector.class",
        |c, v| selector(v).map(|rack_aware| c.rack_aware_reads = rack_aware),
        |c| c.rack_aware_reads.then(|| format!("{SELECTORS}RackAwareReplicaSelector")),
    ),
    key(
        "controller.quorum.voters",
        |c, v| voters(v).map(|l| c.voters = l),
        |c| Some(c.voters.iter().map(|v| format!("{}@{}", v.id, v.address)).collect::<Vec<_>>().join(",")),
    ),
    key(
        "controller.quorum.bootstrap.servers",
        |c, v| items(v).map(endpoint).collect::<Result<_, _>>().map(|l| c.bootstrap_servers = l),
        |c| Some(c.bootstrap_servers.iter().map(HostPort::to_string).collect::<Vec<_>>().join(",")),
    ),
    key("log.dirs", set_log_dir, |c| c.log_dir.as_ref().map(|d| d.display().to_string())),
    key("log.dir", set_log_dir, |c| c.log_dir.as_ref().map(|d| d.display().to_string())),
    key("num.partitions", |c, v| number(v, 1).map(|n| c.num_partitions = n), |c| Some(c.num_partitions.to_string())),
    key(
        "default.replication.factor",
        |c, v| number(v, i64::MIN).map(|n| c.replication_factor = n),
        |c| Some(c.replication_factor.to_string()),
    ),
    key("min.insync.replicas", |c, v| number(v, 1).map(|n| c.min_isr = n), |c| Some(c.min_isr.to_string())),
    key(
        "unclean.leader.election.enable",
        |c, v| boolean(v).map(|b| c.unclean_election = b),
        |c| Some(c.unclean_election.to_string()),
    ),
    key(
        "eligible.leader.replicas.version",
        |c, v| number(v, 0).map(|n: i32| c.elr = n == 1),
        |c| Some((i32::from(c.elr)).to_string()),
    ),
    key(
        "auto.leader.rebalance.enable",
        |c, v| boolean(v).map(|b| c.auto_rebalance = b),
        |c| Some(c.auto_rebalance.to_string()),
    ),
    key(
        "leader.imbalance.check.interval.seconds",
        |c, v| number(v, 1).map(|n| c.rebalance_secs = n),
        |c| Some(c.rebalance_secs.to_string()),
    ),
    key("auto.create.topics.enable", |c, v| boolean(v).map(|b| c.auto_create = b), |c| Some(c.auto_create.to_string())),
    key("delete.topic.enable", |c, v| boolean(v).map(|b| c.delete_topics = b), |c| Some(c.delete_topics.to_string())),
    key(
        "max.request.partition.size.limit",
        |c, v| number(v, 1).map(|n| c.partition_limit = n),
        |c| Some(c.partition_limit.to_string()),
    ),
    key(
        "max.incremental.fetch.session.cache.slots",
        |c, v| number(v, 0).map(|n| c.fetch_sessions = n),
        |c| Some(c.fetch_sessions.to_string()),
    ),
    key(
        "broker.session.timeout.ms",
        |c, v| number(v, 1).map(|n| c.session_timeout_ms = n),
        |c| Some(c.session_timeout_ms.to_string()),
    ),
    key(
        "broker.heartbeat.interval.ms",
        |c, v| number(v, 1).map(|n| c.heartbeat_ms = n),
        |c| Some(c.heartbeat_ms.to_string()),
    ),
    key(
        "replica.lag.time.max.ms",
        |c, v| number(v, 1).map(|n| c.replica_lag_ms = n),
        |c| Some(c.replica_lag_ms.to_string()),
    ),
    key(
        "replica.fetch.wait.max.ms",
        |c, v| number(v, 0).map(|n| c.replica_fetch_wait_ms = n),
        |c| Some(c.replica_fetch_wait_ms.to_string()),
    ),
    key(
        "replica.fetch.backoff.ms",
        |c, v| number(v, 1).map(|n| c.replica_fetch_backoff_ms = n),
        |c| Some(c.replica_fetch_backoff_ms.to_string()),
    ),
    key(
        "replica.fetch.max.bytes",
        |c, v| number(v, 0).map(|n| c.replica_fetch_max_bytes = n),
        |c| Some(c.replica_fetch_max_bytes.to_string()),
    ),
    key(
        "replica.fetch.response.max.bytes",
        |c, v| number(v, 0).map(|n| c.replica_fetch_response_max_bytes = n),
        |c| Some(c.replica_fetch_response_max_bytes.to_string()),
    ),
    key(
        "fetch.max.bytes",
        |c, v| number(v, 1024).map(|n| c.fetch_max_bytes = n),
        |c| Some(c.fetch_max_bytes.to_string()),
    ),
    key(
        "message.max.bytes",
        |c, v| number(v, 0).map(|n| c.message_max_bytes = n),
        |c| Some(c.message_max_bytes.to_string()),
    ),
    key("log.segment.bytes", |c, v| number(v, 14).map(|n| c.segment_bytes = n), |c| Some(c.segment_bytes.to_string())),
    key(
        "log.retention.check.interval.ms",
        |c, v| number(v, 1).map(|n| c.retention_check_ms = n),
        |c| Some(c.retention_check_ms.to_string()),
    ),
    key(
        "log.initial.task.delay.ms",
        |c, v| number(v, 0).map(|n| c.initial_task_delay_ms = n),
        |c| Some(c.initial_task_delay_ms.to_string()),
    ),
    key(
        "producer.id.expiration.ms",
        |c, v| number(v, 1).map(|n| c.producer_expiration_ms = n),
        |c| Some(c.producer_expiration_ms.to_string()),
    ),
    key(
        "producer.id.expiration.check.interval.ms",
        |c, v| number(v, 1).map(|n| c.producer_expiration_check_ms = n),
        |c| Some(c.producer_expiration_check_ms.to_string()),
    ),
    key(
        "log.flush.interval.messages",
        |c, v| number(v, 1).map(|n| c.flush_interval_messages = n),
        |c| Some(c.flush_interval_messages.to_string()),
    ),
    key(
        "replica.high.watermark.checkpoint.interval.ms",
        |c, v| number(v, 1).map(|n| c.checkpoint_ms = n),
        |c| Some(c.checkpoint_ms.to_string()),
    ),
    key(
        "socket.request.max.bytes",
        |c, v| number(v, 1).map(|n| c.request_max_bytes = n),
        |c| Some(c.request_max_bytes.to_string()),
    ),
    key(
        "queued.max.request.bytes",
        |c, v| number(v, -1).map(|n| c.queued_max_request_bytes = n),
        |c| Some(c.queued_max_request_bytes.to_string()),
    ),
    key("max.connections", |c, v| number(v, 0).map(|n| c.max_connections = n), |c| Some(c.max_connections.to_string())),
    key(
        "max.connections.per.ip",
        |c, v| number(v, 0).map(|n| c.max_connections_per_ip = n),
        |c| Some(c.max_connections_per_ip.to_string()),
    ),
    key(
        "max.connections.per.ip.overrides",
        |c, v| overrides(v).map(|list| c.max_connections_per_ip_overrides = list),
        |c| {
            let list = c.max_connections_per_ip_overrides.iter();
            Some(list.map(|(host, count)| format!("{host}:{count}")).collect::<Vec<_>>().join(","))
        },
    ),
    key(
        "connections.max.idle.ms",
        |c, v| number(v, i64::MIN).map(|n| c.connections_max_idle_ms = n),
        |c| Some(c.connections_max_idle_ms.to_string()),
    ),
    key(
        "bellwether.connection.stall.ms",
        |c, v| number(v, 1).map(|n| c.connection_stall_ms = n),
        |c| Some(c.connection_stall_ms.to_string()),
    ),
    key(
        "bellwether.answers.max.bytes",
        |c, v| number(v, 0).map(|n| c.answers_max_bytes = n),
        |c| Some(c.answers_max_bytes.to_string()),
    ),
    key("bellwether.short.waits", |c, v| boolean(v).map(|b| c.short_waits = b), |c| Some(c.short_waits.to_string())),
    key(release::SETTING, release::set, |c| c.given.get(release::SETTING).cloned()),
    key(
        "bellwether.run.id",
        |c, v| {
            c.run_id = Some(v.to_string());
            Ok(())
        },
        |c| c.run_id.clone(),
    ),
];

/// Configurations that are accepted only with their default, since this broker does not do what other values ask for.
pub(super) const NOT_YET: &[&str] = &[
    "alter.config.policy.class.name",
    "client.quota.callback.class",
    "create.topic.policy.class.name",
    "principal.builder.class",
    "remote.log.storage.system.enable",
];

/// The classes of Kafka's own authorizers, without their packages. All of them make the same decisions.
const AUTHORIZERS: [&str; 3] = ["StandardAuthorizer", "AclAuthorizer", "SimpleAclAuthorizer"];

/// Refuses a value that asks for something which this broker lacks.
pub(super) fn check_supported(row: &BrokerConfig, value: &str) -> Result<(), String> {
    if NOT_YET.contains(&row.name) && Some(value) != row.default {
        // The value may be a secret.
        Err("only the default is supported".to_owned())
    } else if row.name == "authorizer.class.name" && !is_known_authorizer(value) {
        Err(format!("{value} cannot be loaded: only Kafka's StandardAuthorizer is supported"))
    } else {
        Ok(())
    }
}

/// Whether this value of authorizer.class.name is supported.
fn is_known_authorizer(class: &str) -> bool {
    let (package, name) = class.rsplit_once('.').unwrap_or(("", class));
    let is_kafkas = package.is_empty() || package.starts_with("kafka.") || package.starts_with("org.apache.kafka.");
    class.is_empty() || is_kafkas && AUTHORIZERS.contains(&name)
}

/// Parses a number that the table has validated. Values below `least` are raised to it.
fn number<T: TryFrom<i64>>(v: &str, least: i64) -> Result<T, String> {
    let number = v.parse::<i64>().ok().and_then(|n| T::try_from(n.max(least)).ok());
    number.ok_or_else(|| format!("'{v}' is not a supported number"))
}

/// Parses a boolean that the table has validated.
fn boolean(v: &str) -> Result<bool, String> {
    Ok(v == "true")
}

/// The non-empty items of a list (`Csv.parseCsvList`).
pub(super) fn items(v: &str) -> impl Iterator<Item = &str> {
    v.split(',').map(str::trim).filter(|item| !item.is_empty())
}

/// Parses `HOST:PORT`, with an optional protocol (`Utils.getHost`).
fn endpoint(v: &str) -> Result<HostPort, String> {
    v.split_once("://").map_or(v, |(_, address)| address).parse()
}

/// The package of Kafka's replica selectors.
const SELECTORS: &str = "org.apache.kafka.common.replica.";

/// Parses the class name of one of Kafka's two selectors. Returns whether it is the rack-aware one (KIP-392).
fn selector(v: &str) -> Result<bool, String> {
    match v.strip_prefix(SELECTORS) {
        Some("RackAwareReplicaSelector") => Ok(true),
        Some("LeaderSelector") => Ok(false),
        _ => Err(format!("'{v}' is neither Kafka's LeaderSelector nor its RackAwareReplicaSelector")),
    }
}

fn set_id(config: &mut Config, v: &str) -> Result<(), String> {
    config.node_id =
        v.parse().ok().filter(|id| *id >= 0).ok_or_else(|| format!("'{v}': the value must be at least 0"))?;
    Ok(())
}

fn set_roles(config: &mut Config, v: &str) -> Result<(), String> {
    let roles: Vec<_> = items(v).collect();
    let has = |role: &str| roles.iter().filter(|r| **r == role).count();
    match (has("broker"), has("controller")) {
        (0, 0) => Err("a node needs at least one role".into()),
        (broker @ 0..=1, controller @ 0..=1) => {
            (config.broker, config.controller) = (broker > 0, controller > 0);
            Ok(())
        }
        _ => Err(format!("'{v}' lists a role twice")),
    }
}

fn roles(config: &Config) -> Option<String> {
    let roles = [(config.broker, "broker"), (config.controller, "controller")];
    Some(roles.iter().filter(|(has, _)| *has).map(|(_, role)| *role).collect::<Vec<_>>().join(","))
}

fn set_log_dir(config: &mut Config, v: &str) -> Result<(), String> {
    let mut dirs = items(v);
    match (dirs.next(), dirs.next()) {
        (Some(dir), None) => config.log_dir = Some(PathBuf::from(dir)),
        (None, _) => return Err("no directory is given".into()),
        _ => return Err("only one directory is supported: name a single one".into()),
    }
    Ok(())
}

fn voters(v: &str) -> Result<Vec<Voter>, String> {
    items(v).map(str::parse).collect()
}

/// Parses `host:count,…`. A host may be an IPv6 address (SocketServer, max.connections.per.ip.overrides).
fn overrides(v: &str) -> Result<Vec<(String, usize)>, String> {
    let parse = |entry: &str| {
        let wrong = || format!("'{entry}' is not HOST:COUNT");
        let (host, count) = entry.rsplit_once(':').ok_or_else(wrong)?;
        let is_host = host.chars().all(|c| c.is_ascii_alphanumeric() || "-%._:".contains(c));
        let count = count.trim().parse::<i32>().ok().filter(|_| is_host).ok_or_else(wrong)?;
        Ok((host.trim().to_string(), usize::try_from(count).unwrap_or(0)))
    };
    items(v).map(parse).collect()
}
