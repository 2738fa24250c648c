//! Reads the settings of brokers and topics. Missing ones have Kafka's defaults.

use bellwether_model::guarantees::advice::{Change, Log, Topic};

use crate::clients;
use crate::settings::{Entry, Notes, Settings};

const REPLICAS: &str = "default.replication.factor";
pub(crate) const MIN_ISR: &str = "min.insync.replicas";
pub(crate) const UNCLEAN: &str = "unclean.leader.election.enable";
const OFFSETS_REPLICAS: &str = "offsets.topic.replication.factor";
const TRANSACTIONS_REPLICAS: &str = "transaction.state.log.replication.factor";
const TRANSACTIONS_MIN_ISR: &str = "transaction.state.log.min.isr";
const REPLICA_SELECTOR: &str = "replica.selector.class";
pub(crate) const CLEANUP: &str = "cleanup.policy";
/// In Kafka these are feature levels of the cluster, not settings. We let a file set them anyway.
pub(crate) const FEATURES: [&str; 2] = ["eligible.leader.replicas.version", "transaction.version"];

/// The settings of a broker that the answers depend on.
pub(crate) const NAMES: [&str; 7] =
    [REPLICAS, MIN_ISR, UNCLEAN, OFFSETS_REPLICAS, TRANSACTIONS_REPLICAS, TRANSACTIONS_MIN_ISR, REPLICA_SELECTOR];

pub(crate) const COMPACTED: &str = "a consumer that falls behind misses the records that compaction removes";
const FLUSHED: &str =
    "was not used. If every record is flushed before it is acknowledged, try --crashes-with-data-loss 0.";

/// A cluster's defaults for new topics, and its feature levels.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Server {
    pub(crate) topic: Topic,
    pub(crate) offsets: Topic,
    pub(crate) transactions: Topic,
    pub(crate) elr: bool,
    pub(crate) kip_890: bool,
}

pub(crate) fn server(entries: Vec<Entry>, notes: &mut Notes) -> anyhow::Result<Server> {
    let mut settings = Settings::new(entries);
    let is_set = |value: &str| !value.is_empty();
    let zookeeper =
        settings.warn("zookeeper.connect", is_set, "is set, but the models describe only clusters with KRaft.");
    settings.warn(REPLICA_SELECTOR, is_set, "lets consumers read from followers, which was not explored.");
    settings.warn("log.flush.interval.messages", |value| value == "1", FLUSHED);
    settings.warn("log.cleanup.policy", is_compacted, &format!("was not explored: {COMPACTED}."));
    let topic = Topic {
        replicas: settings.number(REPLICAS, 1)?.unwrap_or(1),
        min_isr: settings.number(MIN_ISR, 1)?.unwrap_or(1),
        unclean: settings.switch(UNCLEAN)?.unwrap_or(false),
    };
    let [elr, transaction_version] = FEATURES;
    let server = Server {
        topic,
        offsets: Topic { replicas: settings.number(OFFSETS_REPLICAS, 1)?.unwrap_or(3), ..topic },
        // Kafka gives this topic its own settings (`TransactionStateManager.transactionTopicConfigs`).
        transactions: Topic {
            replicas: settings.number(TRANSACTIONS_REPLICAS, 1)?.unwrap_or(3),
            min_isr: settings.number(TRANSACTIONS_MIN_ISR, 1)?.unwrap_or(2),
            unclean: false,
        },
        elr: settings.number(elr, 0)?.map_or(!zookeeper, |level| level > 0),
        kip_890: settings.number(transaction_version, 0)?.map_or(!zookeeper, |level| level > 1),
    };
    settings.finish(&misplaced(), &[], notes);
    Ok(server)
}

/// Applies a topic's own settings to the brokers' defaults.
pub(crate) fn topic(default: Topic, entries: Vec<Entry>, notes: &mut Notes) -> anyhow::Result<Topic> {
    let mut settings = Settings::new(entries);
    settings.warn("flush.messages", |value| value == "1", FLUSHED);
    settings.warn(CLEANUP, is_compacted, &format!("was not explored: {COMPACTED}."));
    let min_isr = settings.number(MIN_ISR, 1)?.unwrap_or(default.min_isr);
    let unclean = settings.switch(UNCLEAN)?.unwrap_or(default.unclean);
    let mut misplaced = misplaced();
    misplaced.extend(NAMES.iter().chain(&FEATURES).map(|name| (*name, "brokers (--config)".to_owned())));
    settings.finish(&misplaced, &[], notes);
    Ok(Topic { min_isr, unclean, ..default })
}

pub(crate) fn is_compacted(policy: &str) -> bool {
    policy.contains("compact")
}

fn misplaced() -> Vec<(&'static str, String)> {
    let of_clients = clients::NAMES.iter().map(|name| (*name, "clients (--producer, --consumer)".to_owned()));
    of_clients.chain([("replication.factor", "the request that creates a topic (--replicas)".to_owned())]).collect()
}

/// The name of an internal topic. `None` for the application's own topic.
pub fn internal_name(log: Log) -> Option<&'static str> {
    match log {
        Log::Topic => None,
        Log::Offsets => Some("__consumer_offsets"),
        Log::Transactions => Some("__transaction_state"),
    }
}

/// Describes a change as a setting of the cluster. `None` if the change is to a client.
///
/// `exists` says whether a log is already created. Changing the brokers' defaults has no effect on such a log.
pub(crate) fn describe(change: Change, exists: impl Fn(Log) -> bool) -> Option<String> {
    let of = |log| internal_name(log).map(|name| format!(" for {name}")).unwrap_or_default();
    Some(match change {
        Change::Replicas(log, count) if exists(log) => format!("{count} replicas{}", of(log)),
        Change::Replicas(Log::Topic, count) => format!("{REPLICAS}={count}"),
        Change::Replicas(Log::Offsets, count) => format!("{OFFSETS_REPLICAS}={count}"),
        Change::Replicas(Log::Transactions, count) => format!("{TRANSACTIONS_REPLICAS}={count}"),
        Change::MinIsr(log @ Log::Transactions, count) if !exists(log) => format!("{TRANSACTIONS_MIN_ISR}={count}"),
        Change::MinIsr(log, count) => format!("{MIN_ISR}={count}{}", of(log)),
        Change::CleanElections(log) => format!("{UNCLEAN}=false{}", of(log)),
        Change::Elr => format!("{}=1", FEATURES[0]),
        Change::Kip890 => format!("{}=2", FEATURES[1]),
        _ => return None,
    })
}
