//! Launches the nodes of a cluster, one process each: Apache Kafka, or our broker from the same configuration files.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::{Duration, Instant};

use anyhow::{Context as _, bail, ensure};
use bellwether_workload::launcher::Process;

use crate::Kafka;

/// The pause between two checks of whether a node is ready.
const POLL_INTERVAL: Duration = Duration::from_millis(10);

/// The software that a cluster runs.
#[derive(Clone, Debug)]
pub enum Software {
    /// Apache Kafka.
    Kafka(Kafka),
    /// A program with our command line, run as `PROGRAM broker --config FILE`.
    Program(PathBuf),
}

/// The nodes of one cluster. Dropping the launcher kills the processes that it has started.
///
/// First [configure](Launcher::configure) all nodes, then [start](Launcher::start) each of them, and then
/// [wait](Launcher::wait_until) for each: a node may not become ready before the others run.
#[derive(Debug)]
pub struct Launcher {
    software: Software,
    jvm_flags: Vec<String>,
    /// The directory for the configuration files.
    dir: PathBuf,
    /// The SCRAM users that formatting gives Apache Kafka, such as `SCRAM-SHA-256=[name=app,password=secret]`.
    pub scram_users: Vec<String>,
    /// More arguments for a [`Software::Program`].
    pub arguments: Vec<String>,
    /// Whether a node loses all its data when it stops. [`Launcher::configure_combined`] then gives our broker no
    /// directory, and Apache Kafka's storage is formatted again.
    pub in_memory: bool,
    processes: BTreeMap<i32, Process>,
}

impl Launcher {
    /// A launcher that keeps its files in `dir`. Only Apache Kafka uses the JVM flags.
    pub fn new(software: &Software, jvm_flags: &[impl ToString], dir: &Path) -> Launcher {
        Launcher {
            software: software.clone(),
            jvm_flags: jvm_flags.iter().map(ToString::to_string).collect(),
            dir: dir.to_owned(),
            scram_users: Vec::new(),
            arguments: Vec::new(),
            in_memory: false,
            processes: BTreeMap::new(),
        }
    }

    /// The directory to name in a node's `log.dirs`.
    pub fn log_dir(&self, node: i32) -> PathBuf {
        self.dir.join(format!("logs-{node}"))
    }

    /// Writes the configuration file of each node, given its id and the text. For Apache Kafka, this also formats the
    /// storage of all nodes in parallel; our broker formats its own.
    pub fn configure(&self, nodes: impl IntoIterator<Item = (i32, String)>) -> anyhow::Result<()> {
        fs::create_dir_all(&self.dir)?;
        let mut formatting = Vec::new();
        for (node, text) in nodes {
            let file = self.properties_file(node);
            fs::write(&file, text)?;
            if let Software::Kafka(kafka) = &self.software {
                formatting.push((kafka.format(&self.jvm_flags(), &file, &self.scram_users)?, file));
            }
        }
        for (mut process, file) in formatting {
            let status = process.wait()?;
            ensure!(status.success(), "Kafka's storage tool failed for {}: {status}", file.display());
        }
        Ok(())
    }

    /// Configures nodes 1 to `count`, each as both broker and controller. Returns the brokers' addresses.
    ///
    /// The nodes use `2 * count` ports on 127.0.0.1 from `first_port` on, the brokers' ports first. `settings` gets a
    /// broker's address, and returns more lines for its file.
    pub fn configure_combined(
        &self,
        count: u16,
        first_port: u16,
        settings: impl Fn(&str) -> String,
    ) -> anyhow::Result<Vec<String>> {
        let addresses: Vec<String> = (0..2 * count).map(|i| format!("127.0.0.1:{}", first_port + i)).collect();
        let (brokers, controllers) = addresses.split_at(count.into());
        let voters: Vec<String> = (1..).zip(controllers).map(|(node, address)| format!("{node}@{address}")).collect();
        self.configure((1..).zip(brokers.iter().zip(controllers)).map(|(node, (broker, controller))| {
            let storage = match self.software {
                Software::Program(_) if self.in_memory => String::new(),
                _ => format!("log.dirs={}\n", self.log_dir(node).display()),
            };
            let text = format!(
                "node.id={node}\nprocess.roles=broker,controller\ncontroller.quorum.voters={}\n\
                 listeners=PLAINTEXT://{broker},CONTROLLER://{controller}\ncontroller.listener.names=CONTROLLER\n\
                 {storage}{}",
                voters.join(","),
                settings(broker),
            );
            (node, text)
        }))?;
        Ok(brokers.to_vec())
    }

    /// The command that runs a node, for a caller that manages the process itself.
    pub fn command(&self, node: i32) -> Command {
        let file = self.properties_file(node);
        match &self.software {
            Software::Kafka(kafka) => kafka.node(&self.jvm_flags(), &file),
            Software::Program(program) => {
                let mut command = Command::new(program);
                command.args(["broker", "--config"]).arg(file).args(&self.arguments);
                command
            }
        }
    }

    /// Starts a node, and does not wait for it.
    pub fn start(&mut self, node: i32) -> anyhow::Result<()> {
        let mut command = self.command(node);
        let process = Process::spawn(command.stdin(Stdio::null())).with_context(|| format!("{command:?}"))?;
        self.processes.insert(node, process);
        Ok(())
    }

    /// Waits until `is_ready` returns true. If the node exits or the deadline passes first, the error has the end of
    /// the node's output.
    pub fn wait_until(&mut self, node: i32, deadline: Instant, is_ready: impl Fn() -> bool) -> anyhow::Result<()> {
        let name = format!("node {node} in {}", self.dir.display());
        while !is_ready() {
            let process = self.process(node)?;
            if let Some(status) = process.exited() {
                bail!("{name} exited: {status}\n{}", process.tail());
            }
            ensure!(Instant::now() < deadline, "{name} did not become ready\n{}", process.tail());
            std::thread::sleep(POLL_INTERVAL);
        }
        Ok(())
    }

    /// Asks a node to stop with SIGTERM, and waits until it has exited.
    pub fn stop(&mut self, node: i32, timeout: Duration) -> anyhow::Result<()> {
        self.process(node)?.stop(timeout).with_context(|| format!("node {node} did not stop"))?;
        self.remove(node)
    }

    /// Kills a node with SIGKILL, and waits until it has exited.
    pub fn kill(&mut self, node: i32) -> anyhow::Result<()> {
        self.process(node)?.kill();
        self.remove(node)
    }

    /// Forgets the process of a node that has exited, and its data if that was to be in memory.
    fn remove(&mut self, node: i32) -> anyhow::Result<()> {
        self.processes.remove(&node);
        if self.in_memory && matches!(self.software, Software::Kafka(_)) {
            fs::remove_dir_all(self.log_dir(node))?;
            self.configure([(node, fs::read_to_string(self.properties_file(node))?)])?;
        }
        Ok(())
    }

    /// The process of a node, for example to pause it.
    pub fn process(&mut self, node: i32) -> anyhow::Result<&mut Process> {
        self.processes.get_mut(&node).with_context(|| format!("node {node} is not running"))
    }

    /// The nodes that were started, and not stopped or killed since, in ascending order.
    pub fn started(&self) -> impl Iterator<Item = i32> {
        self.processes.keys().copied()
    }

    fn properties_file(&self, node: i32) -> PathBuf {
        self.dir.join(format!("server-{node}.properties"))
    }

    fn jvm_flags(&self) -> Vec<&str> {
        self.jvm_flags.iter().map(String::as_str).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A launcher for a program that prints its arguments and exits.
    fn echo(dir: &Path) -> Launcher {
        Launcher::new(&Software::Program("echo".into()), &[""; 0], dir)
    }

    #[test]
    fn combined_nodes_have_their_own_ports_and_the_same_voters() {
        let dir = tempfile::tempdir().unwrap();
        let launcher = echo(dir.path());
        let brokers = launcher.configure_combined(2, 9000, |address| format!("own={address}\n")).unwrap();
        assert_eq!(brokers, ["127.0.0.1:9000", "127.0.0.1:9001"]);
        let text = fs::read_to_string(launcher.properties_file(2)).unwrap();
        for line in [
            "node.id=2",
            "listeners=PLAINTEXT://127.0.0.1:9001,CONTROLLER://127.0.0.1:9003",
            "controller.quorum.voters=1@127.0.0.1:9002,2@127.0.0.1:9003",
            "own=127.0.0.1:9001",
        ] {
            assert!(text.lines().any(|found| found == line), "{line} is not in:\n{text}");
        }
    }

    #[test]
    fn our_broker_in_memory_has_no_directory() {
        let dir = tempfile::tempdir().unwrap();
        let mut launcher = echo(dir.path());
        launcher.in_memory = true;
        launcher.configure_combined(1, 9000, |_| String::new()).unwrap();
        assert!(!fs::read_to_string(launcher.properties_file(1)).unwrap().contains("log.dirs"));
    }

    #[test]
    fn waiting_for_a_node_ends_when_the_node_exits() {
        let dir = tempfile::tempdir().unwrap();
        let mut launcher = echo(dir.path());
        launcher.start(1).unwrap();
        let error = launcher.wait_until(1, Instant::now() + Duration::from_secs(10), || false).unwrap_err();
        assert!(error.to_string().contains("exited: exit status: 0"), "{error}");
    }
}
