//! The load of a transactional producer, and the check that consumers can read what it has committed.

mod producer;
mod reader;

use std::time::{Duration, Instant};

use anyhow::{bail, ensure};
use bellwether_wire::messages::ApiVersionsRequest;
use bellwether_wire::{ApiKey, ResponseKind, StrBytes};

use self::producer::Producer;
use crate::connection::Connection;
use crate::load::{Outcome, micros};
use crate::process::cpu_of;
use crate::system::{Cluster, in_sync};
use crate::topic::PARTITIONS;

/// Number of records in a transaction.
const RECORDS: usize = 100;
/// Size of a record's value.
const SIZE: usize = 100;
/// Number of transactions before the clock starts: enough to open the connections between all brokers.
const UNMEASURED: usize = 2 * PARTITIONS as usize;
/// How long committed records may stay unreadable.
const TIMEOUT: Duration = Duration::from_secs(30);

/// The producer's protocol.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Protocol {
    Kip890,
    /// The producer adds its partitions, and their leaders verify that with the coordinator.
    Older,
}

/// The broker settings for this load, the same for all systems.
pub(crate) fn settings(nodes: usize) -> Vec<String> {
    vec![
        format!("transaction.state.log.replication.factor={nodes}"),
        format!("transaction.state.log.min.isr={}", in_sync(nodes)),
        // The minimum. With the default, Kafka sleeps for 20 ms whenever a transaction follows the last one too closely.
        "add.partitions.to.txn.retry.backoff.ms=1".to_string(),
    ]
}

/// Whether a cluster serves the transactions of KIP-890.
pub(crate) fn are_served(cluster: &Cluster) -> anyhow::Result<bool> {
    let request = ApiVersionsRequest::default()
        .with_client_software_name(StrBytes::from_static_str("bench"))
        .with_client_software_version(StrBytes::from_static_str(env!("CARGO_PKG_VERSION")));
    let ResponseKind::ApiVersions(response) = Connection::open(&cluster.bootstrap)?.call(3, request)? else {
        bail!("not a response to ApiVersions")
    };
    ensure!(response.error_code == 0, "ApiVersions: error {}", response.error_code);
    let version = response.finalized_features.iter().find(|feature| feature.name.as_str() == "transaction.version");
    let ends = response.api_keys.iter().any(|api| api.api_key == ApiKey::EndTxn as i16);
    Ok(ends && version.is_some_and(|version| version.max_version_level >= 2))
}

/// Commits one transaction after another to an empty topic, each over this many partitions. Latencies are those of the
/// commits.
pub(crate) fn run(cluster: &Cluster, partitions: usize, protocol: Protocol, time: Duration) -> anyhow::Result<Outcome> {
    ensure!(are_served(cluster)?, "the cluster has no transactions with transaction.version 2");
    let mut producer = Producer::start(&cluster.bootstrap, protocol)?;
    let mut committed = [0; PARTITIONS as usize];
    let mut transact = |nth: usize| -> anyhow::Result<u32> {
        let batches = spread(nth, partitions);
        producer.send(&batches)?;
        let began = Instant::now();
        producer.commit()?;
        let latency = micros(began);
        batches.iter().for_each(|(partition, records)| committed[*partition as usize] += records);
        Ok(latency)
    };
    for nth in 0..UNMEASURED {
        transact(nth)?;
    }
    let mut outcome = Outcome::default();
    let (cpu, own, began) = (cluster.processes.cpu(), cpu_of("self"), Instant::now());
    while began.elapsed() < time {
        outcome.latencies.push(transact(outcome.latencies.len())?);
    }
    outcome.seconds = began.elapsed().as_secs_f64();
    outcome.cpu = (cluster.processes.cpu() - cpu).as_secs_f64();
    outcome.own_cpu = (cpu_of("self") - own).as_secs_f64();
    outcome.records = (outcome.latencies.len() * RECORDS) as u64;
    outcome.bytes = outcome.records * SIZE as u64;
    outcome.latencies.sort_unstable();
    reader::check(&cluster.bootstrap, &committed)?;
    Ok(outcome)
}

/// The partitions of the nth transaction, each with its number of records. Partitions take turns, so that it does not
/// matter which of them the coordinator's broker leads.
fn spread(nth: usize, partitions: usize) -> Vec<(i32, usize)> {
    (0..partitions).map(|i| (((nth + i) % PARTITIONS as usize) as i32, (RECORDS + i) / partitions)).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_transaction_has_100_records_and_partitions_take_turns() {
        assert_eq!([spread(0, 1), spread(7, 1)], [[(0, 100)], [(1, 100)]]);
        assert_eq!(spread(2, 6), [(2, 16), (3, 16), (4, 17), (5, 17), (0, 17), (1, 17)]);
    }
}
