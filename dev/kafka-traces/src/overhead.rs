//! Measures how much the agent slows Kafka down. Two clusters run side by side, and get the same load in turn.

use std::time::{Duration, Instant};

use bellwether_client::{Producer, ProducerConfig};
use bellwether_model::kafka::Protocol;
use bytes::Bytes;
use tokio::task::JoinSet;

use crate::cluster::{Cluster, Plan, Setup};
use crate::traces;

const TOPIC: &str = "orders";
const PARTITIONS: i32 = 3;
const VALUE: [u8; 100] = [b'x'; 100];
/// Records per batch.
const BATCH: usize = 10;
const TURN: Duration = Duration::from_secs(3);
/// The turns of each cluster, after one to warm up.
const TURNS: usize = 5;

/// Returns whether the trace of the cluster with the agent is accepted.
pub async fn run(setup: &Setup) -> anyhow::Result<bool> {
    let plain = Cluster::start(setup, Plan::default()).await?;
    let traced = Cluster::start(setup, Plan { run: Some("overhead"), ..Plan::default() }).await?;
    let mut rates = [Vec::new(), Vec::new()];
    for turn in 0..=TURNS {
        for (cluster, rates) in [&plain, &traced].into_iter().zip(&mut rates) {
            if turn == 0 {
                cluster.client.create_topic(TOPIC, PARTITIONS, 3, &[("min.insync.replicas", "2")]).await?;
            }
            let rate = batches_per_second(cluster).await?;
            rates.extend((turn > 0).then_some(rate));
        }
    }
    let mut ratios: Vec<f64> = rates[0].iter().zip(&rates[1]).map(|(plain, traced)| traced / plain).collect();
    let [plain_rates, traced_rates] = &mut rates;
    println!("Batches of {BATCH} records per second, with acks=all; the median and the range of {TURNS} turns:");
    println!("  without the agent  {}", summary(plain_rates, 0));
    println!("  with the agent     {}", summary(traced_rates, 0));
    println!("  ratio              {}", summary(&mut ratios, 2));
    drop(plain);
    let verdict = traces::validate(&traced.end()?, Protocol::Kafka44.rules())?;
    println!("{}", traces::describe(&verdict));
    Ok(verdict.accepted)
}

/// Writes to all partitions as fast as the cluster acknowledges.
async fn batches_per_second(cluster: &Cluster) -> anyhow::Result<f64> {
    let mut producer = Producer::new(&cluster.client, ProducerConfig::idempotent());
    let (begun, mut deliveries) = (Instant::now(), JoinSet::new());
    for partition in (0..PARTITIONS).cycle().take_while(|_| begun.elapsed() < TURN) {
        deliveries.spawn(producer.send(TOPIC, partition, vec![Bytes::from_static(&VALUE); BATCH]).await.outcome());
    }
    let delivered = deliveries.join_all().await.into_iter().collect::<Result<Vec<_>, _>>()?;
    Ok(delivered.len() as f64 / begun.elapsed().as_secs_f64())
}

fn summary(values: &mut [f64], digits: usize) -> String {
    values.sort_by(f64::total_cmp);
    let [least, median, most] = [0, values.len() / 2, values.len() - 1].map(|at| values[at]);
    format!("{median:.digits$} ({least:.digits$} to {most:.digits$})")
}
