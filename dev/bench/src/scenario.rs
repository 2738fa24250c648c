//! The loads to measure, and the figures that each of them gives.

use std::time::Duration;

use crate::load::{self, Amount, Outcome};
use crate::system::{Cluster, System};
use crate::transactions::Protocol;
use crate::{offsets, shares, transactions};

/// The title of the figure of [`Scenario::Single`].
pub(crate) const SINGLE_CPU: &str = "Single records: broker CPU µs per request";

/// A load.
pub(crate) enum Scenario {
    Produce { acks: i16, size: usize },
    Single { at_once: usize },
    Consume { size: usize },
    Latency { rate: u32 },
    Transactions { partitions: usize, protocol: Protocol },
    Offsets(offsets::Api),
    Shares { size: usize },
}

/// Which value of a figure is better when two binaries are compared.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Better {
    More,
    Less,
    /// Not compared: it describes the load, follows from another figure, or is based on too few values.
    Neither,
}

/// One measured value.
#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Figure {
    pub(crate) title: String,
    pub(crate) value: f64,
    pub(crate) better: Better,
}

impl Figure {
    pub(crate) fn new(title: &str, better: Better, value: f64) -> Figure {
        Figure { title: title.to_string(), value, better }
    }
}

pub(crate) fn nodes_are(nodes: usize) -> String {
    if nodes == 1 { "1 node".to_string() } else { format!("{nodes} nodes") }
}

impl Scenario {
    /// A test waits for each response. Many requests at once show the broker's own work, without most system calls.
    pub(crate) const SINGLE: [Scenario; 2] = [Scenario::Single { at_once: 1 }, Scenario::Single { at_once: 100 }];

    pub(crate) fn name(&self, nodes: usize) -> String {
        let size = |size: &usize| if *size < 1024 { format!("{size} B") } else { format!("{} KiB", size / 1024) };
        let nodes_are = nodes_are(nodes);
        match self {
            Scenario::Produce { acks: -1, size: of } => format!("{nodes_are}, acks=all, {}", size(of)),
            Scenario::Produce { acks, size: of } => format!("{nodes_are}, acks={acks}, {}", size(of)),
            Scenario::Consume { size: of } | Scenario::Shares { size: of } => format!("{nodes_are}, {}", size(of)),
            Scenario::Single { at_once } => format!("{nodes_are}, {at_once} at a time"),
            Scenario::Latency { rate } => {
                format!("{nodes_are}, acks={}, {rate} a second", if nodes == 1 { "1" } else { "all" })
            }
            Scenario::Offsets(_) => nodes_are,
            Scenario::Transactions { partitions, protocol: Protocol::Older } => {
                format!("{nodes_are}, {partitions} partitions a transaction, before KIP-890")
            }
            Scenario::Transactions { partitions: 1, .. } => format!("{nodes_are}, 1 partition a transaction"),
            Scenario::Transactions { partitions, .. } => format!("{nodes_are}, {partitions} partitions a transaction"),
        }
    }

    /// The mock also responds to requests with acks=0, so there is nothing to compare. Retention matters only to producers.
    /// Transactions and share groups are compared with Kafka alone.
    pub(crate) fn fits(&self, system: System) -> bool {
        match system {
            _ if matches!(self, Scenario::Single { .. }) => matches!(system, System::Memory | System::Control),
            System::Embedded => false,
            System::Mock => !matches!(
                self,
                Scenario::Produce { acks: 0, .. } | Scenario::Transactions { .. } | Scenario::Shares { .. }
            ),
            System::Control | System::Verify | System::Kfake => {
                !matches!(self, Scenario::Transactions { .. } | Scenario::Shares { .. })
            }
            System::Recent => matches!(self, Scenario::Produce { acks: 1, .. }),
            _ => true,
        }
    }

    /// The broker settings that the load needs.
    pub(crate) fn settings(&self, nodes: usize) -> Vec<String> {
        match self {
            Scenario::Transactions { .. } => transactions::settings(nodes),
            Scenario::Shares { .. } => shares::settings(),
            Scenario::Offsets(_) => vec![format!("offsets.topic.replication.factor={nodes}")],
            _ => Vec::new(),
        }
    }

    /// Runs the load on a cluster that has the topic.
    pub(crate) fn measure(&self, cluster: &Cluster, quick: bool) -> anyhow::Result<Outcome> {
        let time = |short: u64, long: u64| Duration::from_millis(if quick { short } else { long });
        match self {
            Scenario::Produce { acks, size } => {
                // Limit the bytes, because each node keeps all of them in memory.
                let amount = Amount { time: time(800, 3000), bytes: 1 << 30 };
                load::produce(cluster, *acks, *size, amount)
            }
            Scenario::Single { at_once } => load::single_records(cluster, *at_once, time(1000, 3000)),
            Scenario::Consume { size } => {
                // Write no more than the mock cluster retains.
                load::fill(cluster, *size, 24 << 20)?;
                load::consume(cluster, *size, time(700, 3000))
            }
            Scenario::Latency { rate } => {
                let acks = if cluster.nodes == 1 { 1 } else { -1 };
                let time = if *rate == 100 { time(3000, 10_000) } else { time(1500, 5000) };
                load::end_to_end(cluster, acks, *rate, time)
            }
            Scenario::Offsets(api) => offsets::run(cluster, *api, time(1000, 5000)),
            Scenario::Transactions { partitions, protocol } => {
                transactions::run(cluster, *partitions, *protocol, time(1000, 5000))
            }
            Scenario::Shares { size } => {
                load::fill(cluster, *size, if quick { 256 << 20 } else { 768 << 20 })?;
                shares::run(cluster, *size, time(1000, 4000))
            }
        }
    }

    /// A line that shows the progress.
    pub(crate) fn line(&self, outcome: &Outcome) -> String {
        let rate = match self {
            Scenario::Single { .. } | Scenario::Transactions { .. } | Scenario::Shares { .. } => {
                format!("{:.0} records/s", outcome.records as f64 / outcome.seconds)
            }
            _ => format!("{:.1} MB/s", outcome.bytes as f64 / 1e6 / outcome.seconds),
        };
        let ms = |percent| outcome.percentile(percent).map_or("–".to_string(), |ms| format!("{ms:.2}"));
        format!(
            "{rate}, p50 {} p99 {} ms, CPU {:.2} s of {:.2} s, generator {:.2} s",
            ms(50.0),
            ms(99.0),
            outcome.cpu,
            outcome.seconds,
            outcome.own_cpu
        )
    }

    pub(crate) fn figures(&self, outcome: &Outcome) -> Vec<Figure> {
        let mut figures = Vec::new();
        let mut add = |title: &str, better, value| figures.push(Figure::new(title, better, value));
        let (rate, cpu) = (outcome.bytes as f64 / 1e6 / outcome.seconds, outcome.cpu / (outcome.bytes as f64 / 1e9));
        let share = outcome.own_cpu / (outcome.own_cpu + outcome.cpu).max(1e-9) * 100.0;
        match self {
            Scenario::Produce { .. } => {
                add("Produce: MB/s", Better::More, rate);
                if let (Some(p50), Some(p99)) = (outcome.percentile(50.0), outcome.percentile(99.0)) {
                    add("Produce: latency of a request under that load, p50, ms", Better::Neither, p50);
                    add("Produce: latency of a request under that load, p99, ms", Better::Less, p99);
                }
                add("Produce: broker CPU seconds per GB", Better::Less, cpu);
                add("Produce: the load generator's part of all CPU seconds, percent", Better::Neither, share);
            }
            Scenario::Single { .. } => add(SINGLE_CPU, Better::Less, outcome.cpu * 1e6 / outcome.records as f64),
            Scenario::Consume { .. } => {
                add("Consume: MB/s", Better::More, rate);
                add("Consume: broker CPU seconds per GB", Better::Less, cpu);
                add("Consume: the load generator's part of all CPU seconds, percent", Better::Neither, share);
            }
            Scenario::Shares { .. } => {
                add("Share group: accepted records a second", Better::More, outcome.records as f64 / outcome.seconds);
                add("Share group: broker CPU seconds per GB", Better::Less, cpu);
            }
            Scenario::Offsets(api) => {
                for percent in [50.0, 99.0] {
                    if let Some(ms) = outcome.percentile(percent) {
                        add(&format!("{api:?}: p{percent}, ms"), Better::Less, ms);
                    }
                }
            }
            Scenario::Latency { .. } => {
                for (percent, better) in [(50.0, Better::Less), (99.0, Better::Less), (99.9, Better::Neither)] {
                    if let Some(ms) = outcome.percentile(percent) {
                        add(&format!("End to end: p{percent}, ms"), better, ms);
                    }
                }
            }
            Scenario::Transactions { .. } => {
                add("Transactions: records a second", Better::More, outcome.records as f64 / outcome.seconds);
                for percent in [50.0, 99.0] {
                    if let Some(ms) = outcome.percentile(percent) {
                        add(&format!("Transactions: time of a commit, p{percent}, ms"), Better::Less, ms);
                    }
                }
                add("Transactions: the load generator's part of all CPU seconds, percent", Better::Neither, share);
            }
        }
        figures
    }
}
