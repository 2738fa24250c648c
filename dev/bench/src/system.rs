//! The systems under test, how each is started, and its running cluster.

use std::fs;
use std::io::{BufRead as _, BufReader};
use std::net::TcpListener;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::{Duration, Instant};

use anyhow::{Context as _, bail, ensure};

use crate::kafka;
use crate::process::Processes;
use crate::{tls, topic};

/// What is measured.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum System {
    /// Our broker, all nodes in one process, topics in memory.
    Memory,
    /// The same with a control address.
    Control,
    /// The same, and the oracle checks the broker's events while it runs.
    Verify,
    /// Like [`System::Memory`], but keeping no more of a partition than the mock does, so that memory can be reused.
    Recent,
    /// Like [`System::Memory`], with a data directory.
    Files,
    /// One node of our broker, started exactly as the packages start it.
    Embedded,
    /// Apache Kafka, a process for each node, which is broker and controller (KRaft).
    Kafka,
    /// librdkafka's mock cluster: one thread for all brokers. It keeps the last 5 MiB of a partition and replicates
    /// nothing.
    Mock,
    /// The fake cluster of franz-go. It keeps all records in memory and replicates nothing.
    Kfake,
}

/// Keeps as much as the mock, with segments that are small enough for that, and frequent checks.
const RECENT: [&str; 5] = [
    "log.retention.bytes=5242880",
    "log.segment.bytes=1048576",
    "log.retention.check.interval.ms=10",
    "log.initial.task.delay.ms=0",
    "log.segment.delete.delay.ms=0",
];

/// The paths that a run uses.
#[derive(Clone)]
pub(crate) struct Places {
    /// Our binary.
    pub(crate) bellwether: PathBuf,
    /// Files that only the benchmarks use.
    pub(crate) target: PathBuf,
    /// The jars of Apache Kafka, shared with the recorded responses.
    pub(crate) kafka: PathBuf,
    /// This crate's directory, with the mock's script.
    pub(crate) sources: PathBuf,
    /// A Python with confluent-kafka.
    pub(crate) python: PathBuf,
}

impl Places {
    /// The root of the repository.
    pub(crate) fn root(&self) -> anyhow::Result<&Path> {
        self.sources.ancestors().nth(2).context("no workspace")
    }
}

/// A running cluster.
pub(crate) struct Cluster {
    pub(crate) system: System,
    pub(crate) nodes: usize,
    pub(crate) bootstrap: String,
    pub(crate) processes: Processes,
    /// From the start of the first process until Metadata lists all brokers.
    pub(crate) to_metadata: Duration,
    /// From the same start to the `ready` line, if the system prints one.
    pub(crate) ready: Option<Duration>,
    data: Option<PathBuf>,
}

impl System {
    /// In the order of the columns.
    pub(crate) const ALL: [System; 9] = [
        System::Memory,
        System::Control,
        System::Verify,
        System::Recent,
        System::Files,
        System::Embedded,
        System::Kafka,
        System::Mock,
        System::Kfake,
    ];

    pub(crate) fn name(self) -> &'static str {
        match self {
            System::Memory => "memory",
            System::Control => "control",
            System::Verify => "verify",
            System::Recent => "recent",
            System::Files => "files",
            System::Embedded => "embedded",
            System::Kafka => "kafka",
            System::Mock => "mock",
            System::Kfake => "kfake",
        }
    }

    /// Starts a cluster and waits until its metadata lists all of its nodes. Brokers also get these `key=value` settings.
    pub(crate) fn start(self, places: &Places, nodes: usize, settings: &[String]) -> anyhow::Result<Cluster> {
        let data = places.target.join(format!("data-{}", self.name()));
        let _ = fs::remove_dir_all(&data);
        let settings = &[settings, tls::settings()].concat();
        let mut processes = Processes::default();
        let mut nodes_of_kafka = Vec::new();
        let mut bootstrap = String::new();
        if self == System::Kafka {
            let (kafka, ports) = (kafka::get(places)?, free_ports(2 * nodes as u16)?);
            kafka::format(&kafka, &data, nodes, ports, settings)?;
            nodes_of_kafka = kafka::commands(&kafka, &data, nodes);
            bootstrap = format!("127.0.0.1:{ports}");
        }
        let began = Instant::now();
        let mut ready = None;
        match self {
            System::Memory | System::Control | System::Verify | System::Recent | System::Files => {
                let mut command = Command::new(&places.bellwether);
                command.args(["broker", "--listen", "127.0.0.1:0", "--nodes", &nodes.to_string()]);
                command.args(["-c", &format!("min.insync.replicas={}", in_sync(nodes))]);
                command.args(settings.iter().flat_map(|pair| ["-c", pair]));
                if self == System::Files {
                    command.arg("--data-dir").arg(&data);
                }
                if matches!(self, System::Control | System::Verify) {
                    command.args(["--control", "127.0.0.1:0"]).args((self == System::Verify).then_some("--verify"));
                }
                if self == System::Recent {
                    command.args(RECENT.iter().flat_map(|pair| ["-c", pair]));
                }
                bootstrap = ready_line(&mut processes, command.stdout(Stdio::piped()))?;
                ready = Some(began.elapsed());
            }
            System::Embedded => {
                ensure!(nodes == 1 && settings.is_empty(), "an embedded broker has one node, and no settings");
                let mut command = Command::new(&places.bellwether);
                // It stops when its standard input is closed.
                command.args(["broker", "--embedded"]).stdin(Stdio::piped());
                bootstrap = ready_line(&mut processes, command.stdout(Stdio::piped()))?;
            }
            System::Kafka => {
                for command in &mut nodes_of_kafka {
                    processes.spawn(command)?;
                }
            }
            System::Kfake => {
                let mut command = Command::new(places.target.join("kfake"));
                command.args(["-brokers", &nodes.to_string()]);
                bootstrap = ready_line(&mut processes, command.stdout(Stdio::piped()))?;
            }
            System::Mock => {
                let mut command = Command::new(&places.python);
                command.arg(places.sources.join("mock.py")).arg(librdkafka(&places.python)?);
                command.args([nodes.to_string(), topic::PARTITIONS.to_string()]).stdin(Stdio::piped());
                bootstrap = ready_line(&mut processes, command.stdout(Stdio::piped()))?;
            }
        }
        let first = bootstrap.split(',').next().unwrap_or_default().to_string();
        let outcome = topic::await_brokers(&first, nodes, Duration::from_secs(60));
        let to_metadata = began.elapsed();
        ensure!(!processes.ended(), "a process of {} ended during its start", self.name());
        outcome?;
        Ok(Cluster { system: self, nodes, bootstrap: first, processes, to_metadata, ready, data: Some(data) })
    }
}

impl Cluster {
    /// Creates the topic, replicated to all nodes. The mock has it already.
    pub(crate) fn create_topic(&self) -> anyhow::Result<()> {
        if self.system == System::Mock {
            return Ok(());
        }
        topic::create(&self.bootstrap, self.nodes as i16)?;
        topic::await_leaders(&self.bootstrap, self.nodes)
    }
}

impl Drop for Cluster {
    fn drop(&mut self) {
        self.processes = Processes::default();
        if let Some(data) = self.data.take() {
            let _ = fs::remove_dir_all(data);
        }
    }
}

/// `min.insync.replicas` in a cluster of this many nodes.
pub(crate) fn in_sync(nodes: usize) -> usize {
    nodes.min(2)
}

/// Starts a process and waits for its `ready bootstrap=…`.
fn ready_line(processes: &mut Processes, command: &mut Command) -> anyhow::Result<String> {
    let child = processes.spawn(command)?;
    let mut line = String::new();
    BufReader::new(child.stdout.take().context("no stdout")?).read_line(&mut line)?;
    let bootstrap = line.split_whitespace().find_map(|word| word.strip_prefix("bootstrap="));
    bootstrap.map(str::to_string).with_context(|| format!("{command:?} printed {line:?}"))
}

/// The first of this many consecutive free ports.
fn free_ports(count: u16) -> anyhow::Result<u16> {
    let free = |port: u16| TcpListener::bind(("127.0.0.1", port)).is_ok();
    let first = 20_000 + (std::process::id() % 400) as u16 * 25;
    let mut candidates = (first..30_100).step_by(10);
    candidates.find(|port| (*port..port + count).all(free)).context("no free ports")
}

/// The library in the wheel.
fn librdkafka(python: &Path) -> anyhow::Result<PathBuf> {
    let lib = python.parent().and_then(Path::parent).context("no environment")?.join("lib");
    for version in fs::read_dir(&lib).with_context(|| lib.display().to_string())? {
        let libs = version?.path().join("site-packages").join("confluent_kafka.libs");
        for library in fs::read_dir(&libs).with_context(|| libs.display().to_string())? {
            let library = library?.path();
            if library.file_name().is_some_and(|n| n.to_string_lossy().starts_with("librdkafka")) {
                return Ok(library);
            }
        }
    }
    bail!("no librdkafka in {}", lib.display())
}
