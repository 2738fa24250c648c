//! Loggers with Kafka's names, whose levels can be changed at run time (KIP-412, `RuntimeLoggerManager`).

use std::collections::BTreeMap;
use std::iter::successors;

use bellwether_wire::ResponseError;
use bellwether_wire::messages::incremental_alter_configs_request::AlterableConfig;
use parking_lot::Mutex;

use crate::config::changes::Refused;

const ROOT: &str = "root";
/// The loggers that only pass their level on to those below them.
const PARENTS: &[&str] = &[ROOT, "kafka", "org.apache.kafka"];

/// Limits on the loggers that have no counterpart here, and that clients can therefore name freely.
const MOST_LOGGERS: usize = 1_000;
const LONGEST_NAME: usize = 250;

/// Prefixes of this crate's log targets, each with the loggers of Kafka that stand for it. deviation[broker.loggers]
const TARGETS: &[(&str, &[&str])] = &[
    ("access", &["kafka.authorizer.logger", "org.apache.kafka.metadata.authorizer.StandardAuthorizerData"]),
    ("api", &["kafka.server.KafkaApis", "kafka.server.KafkaRequestHandler"]),
    (
        "api::throttle",
        &[
            "org.apache.kafka.server.quota.ClientQuotaManager",
            "org.apache.kafka.server.quota.ClientQuotaManager$ThrottledChannelReaper",
        ],
    ),
    (
        "controller",
        &[
            "kafka.controller",
            "kafka.server.ControllerApis",
            "kafka.server.ControllerServer",
            "org.apache.kafka.controller",
            "org.apache.kafka.controller.QuorumController",
        ],
    ),
    (
        "host",
        &[
            "org.apache.kafka.coordinator.common.runtime.CoordinatorRuntime",
            "org.apache.kafka.coordinator.group.GroupCoordinatorService",
        ],
    ),
    ("host::shares", &["kafka.server.share.SharePartitionManager"]),
    ("host::transactions", &["kafka.coordinator.transaction.TransactionCoordinator"]),
    ("metadata", &["org.apache.kafka.server.BrokerLifecycleManager", "state.change.logger"]),
    ("net", &["kafka.network.Processor", "kafka.network.SocketServer", "org.apache.kafka.common.network.Selector"]),
    ("node", &["kafka.server.BrokerServer"]),
    ("quorum", &["org.apache.kafka.raft.KafkaRaftClient"]),
    ("replica", &["kafka.cluster.Partition", "kafka.cluster.Replica", "kafka.server.ReplicaManager"]),
    (
        "replica::",
        &["org.apache.kafka.storage.internals.log.LogManager", "org.apache.kafka.storage.internals.log.UnifiedLog"],
    ),
    ("replica::compact", &["kafka.log.LogCleaner", "org.apache.kafka.storage.internals.log.LogCleaner"]),
    ("replication", &["kafka.server.ReplicaFetcherManager"]),
    ("requests", &["kafka.network.RequestChannel$", "kafka.request.logger"]),
];

/// Kafka's name for a level, and our level.
type Level = (&'static str, tracing::Level);

const LEVELS: &[Level] = &[
    ("DEBUG", tracing::Level::DEBUG),
    ("ERROR", tracing::Level::ERROR),
    ("FATAL", tracing::Level::ERROR),
    ("INFO", tracing::Level::INFO),
    ("TRACE", tracing::Level::TRACE),
    ("WARN", tracing::Level::WARN),
];

/// Takes the root's level, and the whole filter in the syntax of RUST_LOG.
type Change = Box<dyn Fn(tracing::Level, &str) + Send>;

struct Loggers {
    root: Level,
    /// The filter with which the process started, until the root's level is set.
    base: String,
    /// The other loggers that have a level of their own.
    set: BTreeMap<String, Level>,
    change: Change,
}

/// Belongs to the process, not to a node; `None` until installed.
static LOG: Mutex<Option<Loggers>> = Mutex::new(None);

/// Lets requests change the levels of this process's log, which starts at `level` and with `filter`.
pub fn install_loggers(level: tracing::Level, filter: String, change: Change) {
    *LOG.lock() = Some(Loggers { root: (level.as_str(), level), base: filter, set: BTreeMap::new(), change });
}

/// Each logger with its effective level.
pub(crate) fn levels() -> Vec<(String, &'static str)> {
    let Some(log) = &*LOG.lock() else { return Vec::new() };
    let others = log.set.keys().filter(|name| !is_known(name)).cloned();
    let level = |name: &str| log.nearest(name).map_or(log.root, |(_, level)| level).0;
    names().map(str::to_owned).chain(others).map(|name| (name.clone(), level(&name))).collect()
}

/// Changes levels. If one change is rejected, none is applied.
pub(crate) fn alter(changes: &[AlterableConfig], validate_only: bool) -> Result<(), Refused> {
    let refuse = |error: ResponseError, why: String| Err((error, Some(why)));
    let (mut log, mut next) = (LOG.lock(), Vec::new());
    for AlterableConfig { name, value, config_operation, .. } in changes {
        let (name, value) = (name.as_str(), value.as_deref().unwrap_or_default());
        let has_room = |log: &Loggers| log.set.len() + next.len() < MOST_LOGGERS || log.set.contains_key(name);
        let exists = log.as_ref().is_some_and(|log| is_known(name) || is_of_kafka(name) && has_room(log));
        match (config_operation, exists.then_some(name)) {
            (0 | 1, None) => return refuse(ResponseError::InvalidConfig, format!("Logger {name} does not exist!")),
            (0, Some(name)) => match LEVELS.iter().find(|(level, _)| *level == value) {
                Some(level) => next.push((name, Some(*level))),
                None => return refuse(ResponseError::InvalidConfig, format!("{value} is not a log level")),
            },
            (1, Some(ROOT)) => {
                return refuse(ResponseError::InvalidRequest, "The root logger must have a level".to_owned());
            }
            (1, Some(name)) => next.push((name, None)),
            (other, _) => {
                let why = format!("Operation type {other} is not allowed for the BROKER_LOGGER resource");
                return refuse(ResponseError::InvalidRequest, why);
            }
        }
    }
    let Some(log) = log.as_mut().filter(|_| !validate_only) else { return Ok(()) };
    for change in next {
        match change {
            (ROOT, Some(level)) => (log.root, log.base) = (level, level.1.to_string()),
            (name, Some(level)) => _ = log.set.insert(name.to_owned(), level),
            (name, None) => _ = log.set.remove(name),
        }
    }
    (log.change)(log.root.1, &log.filter());
    Ok(())
}

fn names() -> impl Iterator<Item = &'static str> {
    PARENTS.iter().chain(TARGETS.iter().flat_map(|(_, names)| *names)).copied()
}

fn is_known(name: &str) -> bool {
    names().any(|known| known == name)
}

/// Whether Kafka may have a logger of this name. It has one for most of its classes.
fn is_of_kafka(name: &str) -> bool {
    name.len() <= LONGEST_NAME && ["kafka.", "org.apache.kafka."].iter().any(|package| name.starts_with(package))
}

impl Loggers {
    /// The level that a logger has or inherits, unless it is the root's, and whether it is the logger's own.
    fn nearest(&self, name: &str) -> Option<(bool, Level)> {
        let mut ancestors = successors(Some(name), |name| Some(name.rsplit_once('.')?.0));
        ancestors.find_map(|ancestor| Some((ancestor == name, *self.set.get(ancestor)?)))
    }

    fn filter(&self) -> String {
        let mut filter = self.base.clone();
        for (target, names) in TARGETS {
            // Among the loggers of one target, a level of their own wins, and then the most verbose one.
            let levels = names.iter().filter_map(|name| self.nearest(name));
            if let Some((_, level)) = levels.map(|(is_own, (_, level))| (is_own, level)).max() {
                filter += &format!(",bellwether_broker::{target}={level}");
            }
        }
        filter
    }
}
