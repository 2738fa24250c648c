//! Nodes that are both broker and controller, with default settings. Shell commands start and kill them, so that
//! `conform` can do the same with `--start-cmd` and `--kill-cmd`.

use std::fs;
use std::process::Command;
use std::time::Duration;

use anyhow::{Context as _, ensure};
use bellwether_client::{Client, ClientConfig};
use bellwether_kafka::{Launcher, Software};
use bellwether_workload::ports::Ports;
use tempfile::TempDir;

/// Three JVMs must start and work on two cores.
const JVM: &[&str] = &["-Xmx768M", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"];
/// The settings that Kafka's own `server.properties` sets to 1 for a single node.
const SINGLE_NODE: [&str; 3] =
    ["offsets.topic.replication.factor", "transaction.state.log.replication.factor", "transaction.state.log.min.isr"];

/// A running cluster. Dropping it kills the nodes.
pub struct Nodes {
    pub bootstrap: Vec<String>,
    /// Holds each node's configuration and data, its start script `N.sh`, and `N.pid` and `N.log`.
    folder: TempDir,
    _ports: Ports,
}

fn quoted(word: &std::ffi::OsStr) -> String {
    shlex::try_quote(&word.to_string_lossy()).expect("paths and arguments have no NUL").into_owned()
}

impl Nodes {
    pub fn start(software: &Software, count: i32) -> anyhow::Result<Nodes> {
        let (reserved, folder) = (Ports::reserve(2 * count as usize)?, tempfile::tempdir()?);
        let launcher = Launcher::new(software, JVM, folder.path());
        let small: String = SINGLE_NODE.iter().filter(|_| count < 3).map(|name| format!("{name}=1\n")).collect();
        let settings = |address: &str| format!("advertised.listeners=PLAINTEXT://{address}\n{small}");
        let bootstrap = launcher.configure_combined(count as u16, reserved.numbers().start, settings)?;
        for node in 1..=count {
            let command = launcher.command(node);
            let words: Vec<String> =
                [command.get_program()].into_iter().chain(command.get_args()).map(quoted).collect();
            fs::write(
                folder.path().join(format!("{node}.sh")),
                format!("{} >>{node}.log 2>&1 &\necho $! >{node}.pid\n", words.join(" ")),
            )?;
        }
        let nodes = Nodes { bootstrap, folder, _ports: reserved };
        nodes.on_each(&nodes.line("sh {node}.sh"))?;
        let config = ClientConfig {
            retry_timeout: Duration::from_secs(120),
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

    /// Runs a shell command for every node, even if it fails for an earlier node.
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
        // The command fails only for a node that is already down.
        let _ = self.on_each(&self.signal("KILL"));
    }
}
