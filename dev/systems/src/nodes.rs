//! Nodes that are both broker and controller, with default settings. Shell commands start and kill them, as a user's would.

use std::fs;
use std::path::PathBuf;
use std::process::Command;
use std::time::Duration;

use anyhow::{Context as _, ensure};
use bellwether_client::{Client, ClientConfig};
use bellwether_kafka::Kafka;
use bellwether_workload::ports::Ports;
use tempfile::TempDir;

/// Three JVMs must start and work on two cores.
const JVM: &[&str] = &["-Xmx768M", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"];
/// What Kafka's own `server.properties` sets for a single node.
const SMALL: [&str; 3] =
    ["offsets.topic.replication.factor", "transaction.state.log.replication.factor", "transaction.state.log.min.isr"];

pub enum Software {
    Kafka(Kafka),
    Ours(PathBuf),
}

/// Dropping it kills the nodes.
pub struct Nodes {
    pub bootstrap: Vec<String>,
    /// Has `N.properties`, `N.sh`, `N.pid`, `N.log` and the data of each node.
    folder: TempDir,
    _ports: Ports,
}

fn quoted(word: &std::ffi::OsStr) -> String {
    format!("'{}'", word.to_string_lossy().replace('\'', r"'\''"))
}

impl Nodes {
    pub fn start(software: &Software, count: i32) -> anyhow::Result<Nodes> {
        let (reserved, folder) = (Ports::reserve(2 * count as usize)?, tempfile::tempdir()?);
        let addresses: Vec<String> = reserved.numbers().map(|port| format!("127.0.0.1:{port}")).collect();
        let (bootstrap, controllers) = addresses.split_at(count as usize);
        let voters: Vec<String> = (1..).zip(controllers).map(|(node, address)| format!("{node}@{address}")).collect();
        let small: String = SMALL.iter().filter(|_| count < 3).map(|name| format!("{name}=1\n")).collect();
        let mut formats = Vec::new();
        for (node, (own, controller)) in (1..).zip(bootstrap.iter().zip(controllers)) {
            let properties = folder.path().join(format!("{node}.properties"));
            let text = format!(
                "node.id={node}\nprocess.roles=broker,controller\ncontroller.quorum.voters={}\n\
                 listeners=PLAINTEXT://{own},CONTROLLER://{controller}\nadvertised.listeners=PLAINTEXT://{own}\n\
                 controller.listener.names=CONTROLLER\nlog.dirs={}\n{small}",
                voters.join(","),
                folder.path().join(format!("data-{node}")).display(),
            );
            fs::write(&properties, text)?;
            let command = match software {
                Software::Kafka(kafka) => {
                    formats.push(kafka.format(JVM, &properties)?);
                    kafka.node(JVM, &properties)
                }
                Software::Ours(program) => {
                    let mut command = Command::new(program);
                    command.args(["broker", "--config"]).arg(&properties);
                    command
                }
            };
            let words: Vec<String> =
                [command.get_program()].into_iter().chain(command.get_args()).map(quoted).collect();
            fs::write(
                folder.path().join(format!("{node}.sh")),
                format!("{} >>{node}.log 2>&1 &\necho $! >{node}.pid\n", words.join(" ")),
            )?;
        }
        for mut format in formats {
            ensure!(format.wait()?.success(), "Kafka's storage tool failed");
        }
        let nodes = Nodes { bootstrap: bootstrap.to_vec(), folder, _ports: reserved };
        nodes.on_each(&nodes.line("sh {node}.sh"))?;
        let config = ClientConfig {
            patience: Duration::from_secs(120),
            backoff: Duration::from_millis(200),
            ..ClientConfig::default()
        };
        let ready = async { Client::connect(&nodes.bootstrap, config).await?.wait_for_brokers(count as usize).await };
        let log = || fs::read_to_string(nodes.folder.path().join("1.log")).unwrap_or_default();
        tokio::runtime::Runtime::new()?
            .block_on(ready)
            .with_context(|| log().lines().rev().take(20).collect::<Vec<_>>().join("\n"))?;
        Ok(nodes)
    }

    pub fn commands(&self) -> Vec<String> {
        let signals = [("--kill-cmd", "KILL"), ("--pause-cmd", "STOP"), ("--resume-cmd", "CONT")];
        let signals = signals.into_iter().flat_map(|(option, signal)| [option.to_owned(), self.signal(signal)]);
        signals.chain(["--start-cmd".to_owned(), self.line("sh {node}.sh")]).collect()
    }

    fn line(&self, command: &str) -> String {
        format!("cd {} && {command}", quoted(self.folder.path().as_os_str()))
    }

    fn signal(&self, signal: &str) -> String {
        self.line(&format!("kill -s {signal} $(cat {{node}}.pid)"))
    }

    /// Runs a line for every node, whether it fails for some or not.
    fn on_each(&self, line: &str) -> anyhow::Result<()> {
        let run = |node: usize| Command::new("sh").arg("-c").arg(line.replace("{node}", &node.to_string())).status();
        for status in (1..=self.bootstrap.len()).map(run).collect::<Vec<_>>() {
            ensure!(status?.success(), "`{line}` failed");
        }
        Ok(())
    }
}

impl Drop for Nodes {
    fn drop(&mut self) {
        // It fails only for a node that is already down.
        let _ = self.on_each(&self.signal("KILL"));
    }
}
