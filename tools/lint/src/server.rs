//! Interprets the settings of brokers and topics. Missing ones have Kafka's defaults.

use bellwether_model::guarantees::advice::{Change, Log, Topic};

use crate::settings::{Checked, Entry, Kind, Notes, Settings};
use crate::version::Version;

pub(crate) const KAFKA: &str = "Apache Kafka";

/// The key of a topic's replication factor among its settings. The value -1 stands for the cluster's default.
pub(crate) const REPLICATION_FACTOR: &str = "replication.factor";
pub(crate) const REPLICAS: &str = "default.replication.factor";
pub(crate) const MIN_ISR: &str = "min.insync.replicas";
pub(crate) const UNCLEAN: &str = "unclean.leader.election.enable";
pub(crate) const OFFSETS_REPLICAS: &str = "offsets.topic.replication.factor";
pub(crate) const TRANSACTIONS_REPLICAS: &str = "transaction.state.log.replication.factor";
pub(crate) const TRANSACTIONS_MIN_ISR: &str = "transaction.state.log.min.isr";
pub(crate) const ZOOKEEPER: &str = "zookeeper.connect";
const REPLICA_SELECTOR: &str = "replica.selector.class";
pub(crate) const CLEANUP: &str = "cleanup.policy";
pub(crate) const LOG_CLEANUP: &str = "log.cleanup.policy";
pub(crate) const DELETE_RETENTION: &str = "delete.retention.ms";
pub(crate) const LOG_DELETE_RETENTION: &str = "log.cleaner.delete.retention.ms";
/// In Kafka these are feature levels of the cluster, not settings. We let a file set them anyway.
pub(crate) const FEATURES: [&str; 2] = ["eligible.leader.replicas.version", "transaction.version"];

/// The settings of a broker that the answers depend on.
pub(crate) const NAMES: [&str; 7] =
    [REPLICAS, MIN_ISR, UNCLEAN, OFFSETS_REPLICAS, TRANSACTIONS_REPLICAS, TRANSACTIONS_MIN_ISR, REPLICA_SELECTOR];

/// Client settings that people often put into a broker's file by mistake.
pub(crate) const OF_CLIENTS: [&str; 6] = [
    "acks",
    "enable.idempotence",
    "retries",
    "max.in.flight.requests.per.connection",
    "enable.auto.commit",
    "auto.offset.reset",
];

/// A topic in which the models find no loss that a setting could remove.
pub(crate) const SAFE_TOPIC: Topic = Topic { replicas: 3, min_isr: 2, unclean: false };

pub(crate) const COMPACTED: &str = "a consumer that falls behind misses the records that compaction removes";

/// A cluster's defaults for new topics, and its feature levels.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Server {
    pub(crate) topic: Topic,
    pub(crate) offsets: Topic,
    pub(crate) transactions: Topic,
    pub(crate) elr: bool,
    pub(crate) kip_890: bool,
}

/// `version` decides the feature levels that the entries do not give.
pub(crate) fn server(entries: Vec<Entry>, version: Version, notes: &mut Notes) -> Checked<Server> {
    let mut settings = Settings::with_exact_names(entries);
    let is_set = |value: &str| !value.is_empty();
    settings.warn(ZOOKEEPER, is_set, Kind::NotModelled, "is set, but the models describe only clusters with KRaft.");
    let followers = "lets consumers read from followers, which was not explored.";
    settings.warn(REPLICA_SELECTOR, is_set, Kind::NotModelled, followers);
    settings.warn(LOG_CLEANUP, is_compacted, Kind::Remark, &format!("was not explored: {COMPACTED}."));
    let mut number = |owner: &str, name, least, default: u32| {
        let number = settings.number(name, least)?;
        settings.assume(owner, name, &default.to_string());
        Checked::Ok(number.unwrap_or(default))
    };
    let (replicas, min_isr) = (number(KAFKA, REPLICAS, 1, 1)?, number(KAFKA, MIN_ISR, 1, 1)?);
    let offsets_replicas = number(KAFKA, OFFSETS_REPLICAS, 1, 3)?;
    // Kafka gives this topic its own settings (`TransactionStateManager.transactionTopicConfigs`).
    let transactions = Topic {
        replicas: number(KAFKA, TRANSACTIONS_REPLICAS, 1, 3)?,
        min_isr: number(KAFKA, TRANSACTIONS_MIN_ISR, 1, 2)?,
        unclean: false,
    };
    let release = format!("{KAFKA} {version}");
    let elr = number(&release, FEATURES[0], 0, version.elr_level())? > 0;
    let kip_890 = number(&release, FEATURES[1], 0, version.transaction_level())? > 1;
    let topic = Topic { replicas, min_isr, unclean: settings.switch(UNCLEAN)?.unwrap_or(false) };
    settings.assume(KAFKA, UNCLEAN, "false");
    settings.finish(&misplaced(), notes);
    Ok(Server { topic, offsets: Topic { replicas: offsets_replicas, ..topic }, transactions, elr, kip_890 })
}

/// Applies a topic's own settings to the brokers' defaults.
pub(crate) fn topic(default: Topic, mut entries: Vec<Entry>, notes: &mut Notes) -> Checked<Topic> {
    if entries.iter().rfind(|entry| entry.is(REPLICATION_FACTOR)).is_some_and(|entry| entry.word() == "-1") {
        entries.retain(|entry| !entry.is(REPLICATION_FACTOR));
    }
    let mut settings = Settings::with_exact_names(entries);
    settings.warn(CLEANUP, is_compacted, Kind::Remark, &format!("was not explored: {COMPACTED}."));
    let replicas = settings.number(REPLICATION_FACTOR, 1)?.unwrap_or(default.replicas);
    let min_isr = settings.number(MIN_ISR, 1)?.unwrap_or(default.min_isr);
    let unclean = settings.switch(UNCLEAN)?.unwrap_or(default.unclean);
    let mut misplaced = misplaced();
    misplaced.extend(NAMES.iter().chain(&FEATURES).map(|name| (*name, "brokers".to_owned(), Kind::Ignored)));
    settings.finish(&misplaced, notes);
    Ok(Topic { replicas, min_isr, unclean })
}

/// Whether an entry is a setting of brokers that the answers depend on.
pub(crate) fn is_of_brokers(entry: &Entry) -> bool {
    NAMES.contains(&&*entry.key) || FEATURES.contains(&&*entry.key)
}

/// The line that makes these brokers use ZooKeeper.
pub(crate) fn zookeeper(entries: &[Entry]) -> Option<&Entry> {
    entries.iter().rfind(|entry| entry.is(ZOOKEEPER)).filter(|entry| !entry.word().is_empty())
}

pub(crate) fn is_compacted(policy: &str) -> bool {
    policy.contains("compact")
}

fn misplaced() -> Vec<(&'static str, String, Kind)> {
    let of_clients = OF_CLIENTS.iter().map(|name| (*name, "clients".to_owned(), Kind::Ignored));
    of_clients.chain([(REPLICATION_FACTOR, "the request that creates a topic".to_owned(), Kind::Ignored)]).collect()
}

/// The name of an internal topic. `None` for the application's own topic.
pub fn internal_name(log: Log) -> Option<&'static str> {
    match log {
        Log::Topic => None,
        Log::Offsets => Some("__consumer_offsets"),
        Log::Transactions => Some("__transaction_state"),
    }
}

/// The brokers' setting that a change sets, and its value. `None` if the change is to a client.
pub(crate) fn setting(change: Change) -> Option<(&'static str, String)> {
    Some(match change {
        Change::Replicas(Log::Topic, count) => (REPLICAS, count.to_string()),
        Change::Replicas(Log::Offsets, count) => (OFFSETS_REPLICAS, count.to_string()),
        Change::Replicas(Log::Transactions, count) => (TRANSACTIONS_REPLICAS, count.to_string()),
        Change::MinIsr(Log::Transactions, count) => (TRANSACTIONS_MIN_ISR, count.to_string()),
        Change::MinIsr(_, count) => (MIN_ISR, count.to_string()),
        Change::CleanElections(_) => (UNCLEAN, "false".to_owned()),
        Change::Elr => (FEATURES[0], "1".to_owned()),
        Change::Kip890 => (FEATURES[1], "2".to_owned()),
        _ => return None,
    })
}

/// Describes a change as a setting of the cluster. `None` if the change is to a client.
///
/// `exists` says whether a log is already created. Changing the brokers' defaults has no effect on such a log.
pub(crate) fn describe(change: Change, exists: impl Fn(Log) -> bool) -> Option<String> {
    let of = |log| internal_name(log).map(|name| format!(" for {name}")).unwrap_or_default();
    let (name, value) = setting(change)?;
    Some(match change {
        Change::Replicas(log, count) if exists(log) => format!("{count} replicas{}", of(log)),
        Change::MinIsr(log, count) if exists(log) || log != Log::Transactions => {
            format!("{MIN_ISR}={count}{}", of(log))
        }
        Change::CleanElections(log) => format!("{name}={value}{}", of(log)),
        _ => format!("{name}={value}"),
    })
}

/// The log that a topic with this name is.
pub(crate) fn log_of(topic: &str) -> Log {
    [Log::Offsets, Log::Transactions].into_iter().find(|log| internal_name(*log) == Some(topic)).unwrap_or(Log::Topic)
}
