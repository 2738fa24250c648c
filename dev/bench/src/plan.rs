//! Which figures to measure, on which systems, and in which order.

use std::thread::sleep;
use std::time::Duration;

use anyhow::{Context as _, bail};
use clap::ValueEnum as _;

use crate::load::{self, Amount};
use crate::report::{Part, Report};
use crate::scenario::{Scenario, nodes_are};
use crate::system::{Cluster, Places, System};
use crate::transactions::Protocol;
use crate::{shares, tls, topic, transactions, whole_test};

/// Numbers of partitions in a transaction: records without keys share a batch, and records with keys go everywhere.
const SPREADS: [usize; 2] = [1, topic::PARTITIONS as usize];

/// The values of `--only`.
#[derive(Clone, Copy, PartialEq, Eq, Debug, clap::ValueEnum)]
pub(crate) enum Group {
    /// Start-up and idle memory.
    Start,
    /// A whole test with a tuned franz-go, on one node.
    Test,
    /// A whole test with each of five clients and its default settings, on one node.
    Clients,
    /// Produce rates, latency under that load, CPU.
    Produce,
    /// CPU for a produce request with a single record, with and without --control, on one node. With --baseline, only
    /// if named.
    Single,
    /// Consume rates, CPU.
    Consume,
    /// End-to-end latency at a fixed rate.
    Latency,
    /// A transactional producer: its rate, and the time of a commit.
    Transactions,
    /// A share group with four members on one node: its rate, CPU.
    Shares,
    /// The latency of OffsetCommit and OffsetFetch. Only with --baseline, and only if named.
    Offsets,
}

impl Group {
    pub(crate) fn is_whole_test(self) -> bool {
        matches!(self, Group::Test | Group::Clients)
    }

    /// Whether any of its figures is measured on this system.
    fn needs(self, system: System) -> bool {
        match self {
            Group::Clients => whole_test::SYSTEMS.contains(&system),
            Group::Single => Scenario::Single { at_once: 1 }.fits(system),
            Group::Transactions | Group::Shares => {
                Scenario::Transactions { partitions: 1, protocol: Protocol::Kip890 }.fits(system)
            }
            _ => system != System::Embedded,
        }
    }
}

/// One run.
pub(crate) struct Plan {
    pub(crate) quick: bool,
    pub(crate) repetitions: usize,
    groups: Vec<Group>,
    nodes: Vec<usize>,
    systems: Vec<System>,
}

impl Plan {
    pub(crate) fn new(
        quick: bool,
        repetitions: Option<usize>,
        only: &[Group],
        nodes: &[usize],
        without: &[String],
    ) -> anyhow::Result<Plan> {
        let all = System::ALL;
        if let Some(unknown) = without.iter().find(|w| !all.iter().any(|s| s.name() == **w)) {
            bail!("unknown system '{unknown}'");
        }
        if only.contains(&Group::Shares) && !nodes.contains(&1) {
            bail!("share groups are measured only on one node");
        }
        if only.iter().any(|group| group.is_whole_test()) && !nodes.contains(&1) {
            bail!("whole tests are measured only on one node");
        }
        if only.contains(&Group::Single) && !nodes.contains(&1) {
            bail!("single records are measured only on one node");
        }
        if only.contains(&Group::Offsets) {
            bail!("offsets are measured only with --baseline");
        }
        let groups = match only {
            [] => Group::value_variants().to_vec(),
            only => only.to_vec(),
        };
        let mut systems: Vec<_> = all.into_iter().filter(|s| !without.iter().any(|w| w == s.name())).collect();
        systems.retain(|system| groups.iter().any(|group| group.needs(*system)));
        let repetitions = repetitions.unwrap_or(if quick { 3 } else { 5 }).max(1);
        Ok(Plan { quick, repetitions, groups, nodes: nodes.to_vec(), systems })
    }

    pub(crate) fn has(&self, system: System) -> bool {
        self.systems.contains(&system)
    }

    pub(crate) fn has_whole_tests(&self) -> bool {
        self.measures_plain(Group::Test) || self.measures_plain(Group::Clients)
    }

    /// Whether the run includes a group that is measured only on one node, and without TLS.
    fn measures_plain(&self, group: Group) -> bool {
        self.groups.contains(&group) && self.nodes.contains(&1) && tls::settings().is_empty()
    }

    /// Measures the figures of one part that were asked for.
    pub(crate) fn run(&self, part: Part, places: &Places) -> anyhow::Result<Report> {
        let mut report = Report::default();
        for &nodes in &self.nodes {
            match part {
                Part::General => self.general(places, nodes, &mut report)?,
                Part::Transactions => self.transactions(places, nodes, &mut report)?,
                Part::Shares if nodes == 1 && self.groups.contains(&Group::Shares) => {
                    self.shares(places, &mut report)?
                }
                Part::Clients if nodes == 1 && self.measures_plain(Group::Clients) => {
                    self.clients(places, &mut report)?
                }
                Part::Single if nodes == 1 && self.measures_plain(Group::Single) => {
                    self.loads(places, 1, &Scenario::SINGLE, None, &mut report)?
                }
                Part::Shares | Part::Clients | Part::Single => {}
            }
        }
        Ok(report)
    }

    fn general(&self, places: &Places, nodes: usize, report: &mut Report) -> anyhow::Result<()> {
        if nodes == 1 && self.measures_plain(Group::Test) {
            self.whole_tests(places, report)?;
        }
        if self.groups.contains(&Group::Start) {
            self.starts(places, nodes, report)?;
        }
        let scenarios = self.scenarios(nodes);
        if scenarios.is_empty() {
            return Ok(());
        }
        let kafka = self.has(System::Kafka).then(|| self.warm_kafka(places, nodes)).transpose()?;
        self.loads(places, nodes, &scenarios, kafka, report)
    }

    /// Transactions get their own Kafka cluster, so that replicating `__transaction_state` slows down no other load.
    fn transactions(&self, places: &Places, nodes: usize, report: &mut Report) -> anyhow::Result<()> {
        if !self.groups.contains(&Group::Transactions) {
            return Ok(());
        }
        let scenarios = SPREADS.map(|partitions| Scenario::Transactions { partitions, protocol: Protocol::Kip890 });
        let kafka = self.has(System::Kafka).then(|| self.warm_kafka_with_transactions(places, nodes)).transpose()?;
        self.loads(places, nodes, &scenarios, kafka, report)
    }

    fn shares(&self, places: &Places, report: &mut Report) -> anyhow::Result<()> {
        let scenarios = [100, 1024].map(|size| Scenario::Shares { size });
        let kafka = self.has(System::Kafka).then(|| System::Kafka.start(places, 1, &shares::settings())).transpose()?;
        if let Some(kafka) = &kafka {
            for scenario in scenarios.iter().cycle().take(if self.quick { 6 } else { 16 }) {
                kafka.create_topic()?;
                let outcome = scenario.measure(kafka, false).context("warming Kafka up")?;
                eprintln!("warming Kafka up: {}: {}", scenario.name(1), scenario.line(&outcome));
                topic::delete(&kafka.bootstrap)?;
            }
        }
        self.loads(places, 1, &scenarios, kafka, report)
    }

    /// The systems to measure with this many nodes. The mock and kfake do not replicate, so a short run has them for
    /// one node only.
    fn systems(&self, nodes: usize) -> Vec<System> {
        let fits = |system: &System| match system {
            System::Recent => nodes == 1,
            System::Embedded => false,
            System::Mock | System::Kfake => nodes == 1 || !self.quick,
            _ => true,
        };
        self.systems.iter().copied().filter(fits).collect()
    }

    fn whole_tests(&self, places: &Places, report: &mut Report) -> anyhow::Result<()> {
        for repetition in 0..self.repetitions {
            for system in self.systems(1).iter().filter(|s| **s != System::Recent) {
                let what = format!("repetition {}: a whole test on {}", repetition + 1, system.name());
                eprintln!("{what}");
                for (row, ms) in whole_test::measure(*system, places).context(what)? {
                    report.add(whole_test::TITLE, row, *system, repetition, ms);
                }
            }
        }
        Ok(())
    }

    /// A repetition is one test. Those of a client on a system share one process and one node.
    fn clients(&self, places: &Places, report: &mut Report) -> anyhow::Result<()> {
        // Install all first, so that a missing tool ends the run at once.
        let installed = whole_test::CLIENTS.iter().map(|client| client.install(places));
        let installed = installed.collect::<anyhow::Result<Vec<_>>>()?;
        for (client, installed) in whole_test::CLIENTS.iter().zip(installed) {
            for system in whole_test::SYSTEMS.into_iter().filter(|s| self.has(*s) && client.works_on(*s)) {
                let what = format!("whole tests with {} on {}", client.label, system.name());
                let times = installed.measure(system, places, self.repetitions).context(what.clone())?;
                eprintln!("{what}: {times:.0?} ms");
                for (repetition, ms) in times.into_iter().enumerate() {
                    report.add(whole_test::WITH_DEFAULTS, client.label, system, repetition, ms);
                }
            }
        }
        Ok(())
    }

    fn starts(&self, places: &Places, nodes: usize, report: &mut Report) -> anyhow::Result<()> {
        for repetition in 0..self.repetitions {
            for system in self.systems(nodes).iter().filter(|s| **s != System::Recent) {
                eprintln!("{nodes} nodes, repetition {}: start of {}", repetition + 1, system.name());
                let cluster = system.start(places, nodes, &[])?;
                let scenario = nodes_are(nodes);
                let mut add = |title: &str, value: f64| report.add(title, &scenario, *system, repetition, value);
                add("Start: to Metadata with all brokers, ms", cluster.to_metadata.as_secs_f64() * 1e3);
                if let Some(ready) = cluster.ready {
                    add("Start: to the `ready` line, ms", ready.as_secs_f64() * 1e3);
                }
                let mib = |cluster: &Cluster| cluster.processes.resident() as f64 / nodes as f64 / f64::from(1 << 20);
                sleep(Duration::from_millis(500));
                add("Idle: resident memory after the start, MiB per node", mib(&cluster));
                cluster.create_topic()?;
                sleep(Duration::from_millis(300));
                add("Idle: resident memory with a topic of 6 partitions, MiB per node", mib(&cluster));
                let cpu = cluster.processes.cpu();
                sleep(Duration::from_secs(1));
                let cpu = (cluster.processes.cpu() - cpu).as_secs_f64();
                add("Idle: share of a core, percent, all nodes together", cpu * 100.0);
            }
        }
        Ok(())
    }

    fn scenarios(&self, nodes: usize) -> Vec<Scenario> {
        let mut out = Vec::new();
        let usual = if nodes == 1 { 1 } else { -1 };
        for size in [100, 1024, 10240] {
            for acks in [0, 1, -1] {
                // On a single node, acks=all is the same as acks=1, so it is skipped.
                let worth = !self.quick || acks == usual || (size == 1024 && nodes > 1);
                if worth && (nodes > 1 || acks != -1) && self.groups.contains(&Group::Produce) {
                    out.push(Scenario::Produce { acks, size });
                }
            }
        }
        for size in [100, 1024, 10240] {
            if self.groups.contains(&Group::Consume) && (!self.quick || size == 1024) {
                out.push(Scenario::Consume { size });
            }
        }
        for rate in [100, 1000] {
            if self.groups.contains(&Group::Latency) {
                out.push(Scenario::Latency { rate });
            }
        }
        out
    }

    fn loads(
        &self,
        places: &Places,
        nodes: usize,
        scenarios: &[Scenario],
        kafka: Option<Cluster>,
        report: &mut Report,
    ) -> anyhow::Result<()> {
        let systems = self.systems(nodes);
        for repetition in 0..self.repetitions {
            for scenario in scenarios {
                for turn in 0..systems.len() {
                    // Rotate the order, so that a different system goes first in each repetition.
                    let at = (turn + repetition) % systems.len();
                    let system = *systems.get(at).context("no system")?;
                    let what = format!("{nodes} nodes, repetition {}: {}", repetition + 1, scenario.name(nodes));
                    if !scenario.fits(system) {
                        continue;
                    }
                    let outcome = match &kafka {
                        Some(kafka) if system == System::Kafka => {
                            kafka.create_topic()?;
                            let outcome = scenario.measure(kafka, self.quick);
                            topic::delete(&kafka.bootstrap)?;
                            outcome
                        }
                        _ => {
                            let cluster = system.start(places, nodes, &scenario.settings(nodes))?;
                            cluster.create_topic()?;
                            scenario.measure(&cluster, self.quick)
                        }
                    };
                    let outcome = outcome.with_context(|| format!("{what}, {}", system.name()))?;
                    eprintln!("{what}, {}: {}", system.name(), scenario.line(&outcome));
                    for figure in scenario.figures(&outcome) {
                        report.add(&figure.title, &scenario.name(nodes), system, repetition, figure.value);
                    }
                }
            }
        }
        Ok(())
    }

    /// A freshly started JVM runs slow code, so it gets some load before anything is measured.
    fn warm_kafka(&self, places: &Places, nodes: usize) -> anyhow::Result<Cluster> {
        eprintln!("{nodes} nodes: warming Kafka up");
        let cluster = System::Kafka.start(places, nodes, &[])?;
        let seconds = if self.quick { 3 } else { 8 };
        for acks in [-1, 1, 0] {
            cluster.create_topic()?;
            let amount = Amount { time: Duration::from_secs(seconds), bytes: 2 << 30 };
            load::produce(&cluster, acks, 1024, amount)?;
            load::consume(&cluster, 1024, Duration::from_secs(seconds / 3))?;
            if acks == -1 {
                load::end_to_end(&cluster, -1, 1000, Duration::from_secs(seconds / 3))?;
            }
            topic::delete(&cluster.bootstrap)?;
        }
        Ok(cluster)
    }

    /// The same for transactions. Several JVMs share the processors, so they need longer.
    fn warm_kafka_with_transactions(&self, places: &Places, nodes: usize) -> anyhow::Result<Cluster> {
        let cluster = System::Kafka.start(places, nodes, &transactions::settings(nodes))?;
        let time = Duration::from_secs(if self.quick { 5 } else { 15 }) * if nodes == 1 { 1 } else { 2 };
        for partitions in SPREADS.repeat(2) {
            cluster.create_topic()?;
            let outcome =
                transactions::run(&cluster, partitions, Protocol::Kip890, time).context("warming Kafka up")?;
            let scenario = Scenario::Transactions { partitions, protocol: Protocol::Kip890 };
            eprintln!("warming Kafka up: {}: {}", scenario.name(nodes), scenario.line(&outcome));
            topic::delete(&cluster.bootstrap)?;
        }
        Ok(cluster)
    }
}
