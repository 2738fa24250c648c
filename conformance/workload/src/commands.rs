//! Someone else's cluster, whose nodes are killed, paused and restarted by shell commands that the user supplies.

use std::collections::{BTreeMap, BTreeSet};
use std::fs::File;
use std::io::{self, Read as _, Seek as _};
use std::process::{Child, Stdio};
use std::time::{Duration, Instant};

use bellwether_trace::NodeId;

use crate::cluster::ClusterError;
use crate::launcher::POLL;
use crate::processes::Processes;

/// How long a command may take. The start command is exempt: it may keep running as the node's process.
const TIMEOUT: Duration = Duration::from_secs(120);
/// How long to watch a command that starts a node for an early failure.
const START: Duration = Duration::from_secs(1);
/// How many bytes from the end of a command's output an error shows.
const TAIL: u64 = 1_000;

/// Lines for `sh -c`, or `cmd /C` on Windows, in which `{node}` stands for a broker's id.
#[derive(Clone, Debug, Default)]
pub struct CommandLines {
    /// Kills a node.
    pub kill: Option<String>,
    /// Stops a node cleanly, and returns when it has stopped.
    pub stop: Option<String>,
    /// Starts a node that was killed or stopped.
    pub start: Option<String>,
    /// Pauses a node, or cuts it off.
    pub pause: Option<String>,
    /// Resumes a paused node, or reconnects it.
    pub resume: Option<String>,
}

/// The nodes of a cluster that is not ours.
#[derive(Debug)]
pub struct Commands {
    lines: CommandLines,
    brokers: BTreeMap<NodeId, String>,
    down: BTreeSet<NodeId>,
    /// Commands that have started a node and may still be running.
    starting: BTreeMap<NodeId, Running>,
}

#[derive(Debug)]
struct Running {
    line: String,
    child: Child,
    output: File,
}

impl Commands {
    /// `brokers` has `host:port` of each node.
    pub fn new(lines: CommandLines, brokers: BTreeMap<NodeId, String>) -> Commands {
        Commands { lines, brokers, down: BTreeSet::new(), starting: BTreeMap::new() }
    }

    fn spawn(&self, line: &Option<String>, node: NodeId) -> Result<Running, ClusterError> {
        let (Some(line), Some(address)) = (line, self.brokers.get(&node)) else {
            return Err(ClusterError::NoSuchNode(node));
        };
        let line = line.replace("{node}", &node.to_string());
        let spawn = || {
            let output = tempfile::tempfile()?;
            let mut command = bellwether_process::shell(&line);
            // The address comes from the cluster, so it is never pasted into the line.
            command.env("BELLWETHER_NODE", node.to_string()).env("BELLWETHER_ADDRESS", address);
            // In its own process group, a node that this command starts survives Ctrl-C.
            bellwether_process::detach(&mut command).stdin(Stdio::null());
            command.stdout(output.try_clone()?).stderr(output.try_clone()?);
            Ok(Running { line: line.clone(), child: command.spawn()?, output })
        };
        spawn().map_err(|source| ClusterError::Io { what: format!("cannot run `{line}`"), source })
    }

    fn run(&self, line: &Option<String>, node: NodeId) -> Result<(), ClusterError> {
        let mut running = self.spawn(line, node)?;
        if running.has_ended_within(TIMEOUT)? {
            return Ok(());
        }
        let _ = running.child.kill();
        Err(running.failure(&format!("did not end within {} s", TIMEOUT.as_secs())))
    }

    fn take_down(&mut self, line: &Option<String>, node: NodeId) -> Result<(), ClusterError> {
        // The start command may still be running as the node's process. It is about to fail, which is not an error.
        self.starting.remove(&node);
        self.run(line, node)?;
        self.down.insert(node);
        Ok(())
    }
}

impl Running {
    /// Waits for the command to end, and returns false on a timeout. An exit code other than 0 is an error.
    fn has_ended_within(&mut self, timeout: Duration) -> Result<bool, ClusterError> {
        let deadline = Instant::now() + timeout;
        loop {
            match self.child.try_wait() {
                Ok(Some(status)) if status.success() => return Ok(true),
                Ok(Some(status)) => return Err(self.failure(&format!("failed ({status})"))),
                Ok(None) if Instant::now() >= deadline => return Ok(false),
                Ok(None) => std::thread::sleep(POLL),
                Err(error) => return Err(self.failure(&error.to_string())),
            }
        }
    }

    fn failure(&mut self, how: &str) -> ClusterError {
        let (mut tail, length) = (Vec::new(), self.output.metadata().map_or(0, |file| file.len()));
        let read = self.output.seek(io::SeekFrom::Start(length.saturating_sub(TAIL)));
        let _ = read.and_then(|_| self.output.by_ref().take(TAIL).read_to_end(&mut tail));
        let text = match String::from_utf8_lossy(&tail).trim() {
            "" => "it printed nothing".to_owned(),
            text => text.to_owned(),
        };
        ClusterError::Io { what: format!("`{}` {how}", self.line), source: io::Error::other(text) }
    }
}

/// These methods block their thread while a command runs.
impl Processes for Commands {
    fn bootstrap(&self) -> Vec<String> {
        self.brokers.values().cloned().collect()
    }

    fn kill(&mut self, node: NodeId) -> Result<(), ClusterError> {
        self.take_down(&self.lines.kill.clone(), node)
    }

    async fn terminate(&mut self, node: NodeId) -> Result<(), ClusterError> {
        self.take_down(&self.lines.stop.clone(), node)
    }

    fn pause(&mut self, node: NodeId) -> Result<(), ClusterError> {
        self.run(&self.lines.pause, node)
    }

    fn resume(&mut self, node: NodeId) -> Result<(), ClusterError> {
        self.run(&self.lines.resume, node)
    }

    async fn restart(&mut self, node: NodeId) -> Result<(), ClusterError> {
        let mut running = self.spawn(&self.lines.start, node)?;
        self.down.remove(&node);
        if !running.has_ended_within(START)? {
            self.starting.insert(node, running);
        }
        Ok(())
    }

    fn down(&self) -> Vec<NodeId> {
        self.down.iter().copied().collect()
    }

    fn check_alive(&mut self) -> Result<(), ClusterError> {
        self.starting.values_mut().try_for_each(|running| running.has_ended_within(Duration::ZERO).map(drop))
    }

    /// The cluster is not ours, so it keeps running.
    async fn stop(&mut self) -> Result<(), ClusterError> {
        Ok(())
    }
}
