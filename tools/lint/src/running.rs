//! `guarantees --bootstrap`: reads how a running cluster replicates each topic. It changes nothing.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use anyhow::{Context as _, bail};
use bellwether_client::{Client, ClientConfig, ClientError, Partition, ResponseError};
use bellwether_model::guarantees::advice::{Log, Topic};

use crate::command_config;
use crate::place::{abbreviated, printable};
use crate::server::{self, CLEANUP, COMPACTED, FEATURES, MIN_ISR, Server, UNCLEAN, ZOOKEEPER};
use crate::settings::{Entry, Notes, Origin};
use crate::storage::{self, FLUSH, RETENTION_BYTES, RETENTION_MS, Storage, UNREAD_RECORDS};
use crate::version::Version;

/// The settings of a running cluster.
pub(crate) struct Cluster {
    pub(crate) server: Server,
    pub(crate) topics: BTreeMap<String, Topic>,
    /// The topics whose settings could not be read, each with the error.
    pub(crate) unread: BTreeMap<String, String>,
    pub(crate) storage: Storage,
    /// Whether some controller may not be among the brokers whose settings were read.
    pub(crate) has_unread_controllers: bool,
}

/// Connects to a cluster and reads its settings. `command_config` has the entries of `--command-config`.
pub(crate) fn read(bootstrap: &[String], command_config: Vec<Entry>, notes: &mut Notes) -> anyhow::Result<Cluster> {
    let defaults = ClientConfig {
        client_id: "bellwether-guarantees".to_owned(),
        request_timeout: Duration::from_secs(30),
        retry_timeout: Duration::from_secs(2),
        backoff: Duration::from_millis(200),
        ..ClientConfig::default()
    };
    let config = command_config::config(command_config, defaults)?;
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
    let read = runtime.block_on(async {
        let client = Client::connect(bootstrap, config).await?;
        let server = read_brokers(&client, notes).await?;
        let cluster = read_topics(&client, server, notes).await?;
        anyhow::Ok(Cluster { has_unread_controllers: has_other_controllers(&client).await?, ..cluster })
    });
    read.with_context(|| format!("--bootstrap {}", printable(&bootstrap.join(","))))
}

fn entries(place: &str, values: impl IntoIterator<Item = (String, String)>) -> Vec<Entry> {
    values
        .into_iter()
        .map(|(key, value)| Entry { origin: Origin::Other(place.to_owned()), key, value: value.into() })
        .collect()
}

async fn read_brokers(client: &Client, notes: &mut Notes) -> anyhow::Result<Server> {
    let (levels, brokers) = (client.features().await?, client.broker_configs(&server::NAMES).await?);
    let Some((id, first)) = brokers.first_key_value() else { bail!("the cluster has no broker") };
    for name in server::NAMES {
        if let Some((other, _)) = brokers.iter().find(|(_, configs)| configs.get(name) != first.get(name)) {
            notes.push(format!(
                "Brokers {id} and {other} differ in {name}. The answers may depend on which broker was asked."
            ));
        }
    }
    let features = FEATURES.map(|name| (name.to_owned(), levels.get(name).copied().unwrap_or(0).to_string()));
    let all = entries(&format!("broker {id}"), first.clone().into_iter().chain(features));
    Ok(server::server(all, Version::NEWEST, notes)?)
}

/// Whether a controller may be a process of its own. No broker shows the settings in such a controller's file.
async fn has_other_controllers(client: &Client) -> anyhow::Result<bool> {
    let brokers = client.broker_configs(&[ZOOKEEPER]).await?;
    // With ZooKeeper, one of the brokers is the controller. A cluster that hides this setting may use KRaft.
    if brokers.values().all(|configs| configs.get(ZOOKEEPER).is_some_and(|address| !address.is_empty())) {
        return Ok(false);
    }
    let quorum = client.describe_quorum().await;
    Ok(!quorum.is_ok_and(|quorum| quorum.voters.keys().all(|voter| brokers.contains_key(&voter.id))))
}

/// The most replicas that a partition has in one rack. The rack of a broker that is down is unknown, so it may be any.
fn largest_share(partition: &Partition, racks: &BTreeMap<i32, String>) -> u32 {
    let in_rack = |rack| partition.replicas.iter().filter(|id| racks.get(id).is_none_or(|own| own == rack)).count();
    u32::try_from(racks.values().map(in_rack).max().unwrap_or(0)).unwrap_or(u32::MAX)
}

async fn read_topics(client: &Client, server: Server, notes: &mut Notes) -> anyhow::Result<Cluster> {
    let all = client.all_topics().await?;
    let names: Vec<&str> = all.keys().map(String::as_str).collect();
    let mut configs =
        client.topic_configs(&names, &[MIN_ISR, UNCLEAN, CLEANUP, FLUSH, RETENTION_MS, RETENTION_BYTES]).await?;
    let racks = client.refresh(&[]).await?.racks.clone();
    let rack_count = u32::try_from(BTreeSet::from_iter(racks.values()).len())?;
    let storage = Storage { racks: Some(rack_count).filter(|count| *count > 0), ..Storage::default() };
    let (topics, unread) = Default::default();
    let mut cluster = Cluster { server, topics, unread, storage, has_unread_controllers: false };
    let (mut compacted, mut behind, mut short_lived) = (Vec::new(), Vec::new(), Vec::new());
    for (name, topic) in all {
        let own = configs.remove(&name).filter(|own| own.as_ref().map_or(true, |own| own.contains_key(MIN_ISR)));
        let own = own.unwrap_or_else(|| Err(ClientError::Incomplete("DescribeConfigs".into())));
        let (topic, own) = match topic.and_then(|topic| Ok((topic, own?))) {
            Ok(both) => both,
            // The topic was deleted after it was listed.
            Err(error) if error.broker_error() == Some(ResponseError::UnknownTopicOrPartition) => continue,
            Err(error) => {
                cluster.unread.insert(name, error.to_string());
                continue;
            }
        };
        if !name.starts_with("__") && own.get(CLEANUP).is_some_and(|policy| server::is_compacted(policy)) {
            compacted.push(name.clone());
        }
        if topic.partitions.values().any(|partition| partition.isr.len() < partition.replicas.len()) {
            behind.push(name.clone());
        }
        // A topic is as safe as its weakest partition.
        let fewest = topic.partitions.values().map(|partition| partition.replicas.len()).min().unwrap_or(1);
        let default = Topic { replicas: u32::try_from(fewest)?.max(1), ..server.topic };
        let own = entries(&printable(&name), own);
        cluster.storage.add_topic(&name, &own);
        let shares = topic.partitions.values().map(|partition| largest_share(partition, &racks));
        cluster.storage.largest_shares.extend(shares.max().map(|share| (name.clone(), share)));
        let deletes = server::log_of(&name) == Log::Topic && storage::deleting_policy(&own).is_some();
        if deletes && storage::short_retention(&own).is_some() {
            short_lived.push(name.clone());
        }
        let read = server::topic(default, own, &mut Notes::default())?;
        cluster.topics.insert(name, read);
    }
    if !compacted.is_empty() {
        notes.push(format!("Compaction was not explored: {COMPACTED}. It is on for {}.", abbreviated(&compacted)));
    }
    if !short_lived.is_empty() {
        notes.push(format!(
            "Retention was not explored: {UNREAD_RECORDS}. It is short for {}.",
            abbreviated(&short_lived)
        ));
    }
    if !behind.is_empty() {
        notes.push(format!(
            "The answers assume that all replicas are in sync. Some replicas are out of sync in {}.",
            abbreviated(&behind)
        ));
    }
    Ok(cluster)
}
