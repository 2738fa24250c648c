//! A cluster of real processes that tests can start, kill with SIGKILL, restart and stop.
//!
//! The brokers are nodes 1, 2, 3, …. By default, node 100 is the only controller.
//!
//! Each process has its own data and traces, and runs a program chosen by the caller, as `broker --node-id … --roles …
//! --voters … --listen … --data-dir … --trace … --test-timeouts -c …`. The processes are killed when the [`Cluster`] is
//! dropped, even by a panic.

use std::collections::{BTreeMap, BTreeSet};
use std::fs::File;
use std::io;
use std::path::{Path, PathBuf};
use std::process::{Command, ExitStatus};
use std::time::{Duration, Instant};

use bellwether_trace::{IntoMap as _, NodeId};

use crate::launcher::{POLL, Process};
use crate::ports::Ports;

/// The node id of the first controller that is not a broker.
pub const CONTROLLER: NodeId = 100;

/// Describes the cluster to start.
#[derive(Clone, Debug)]
pub struct ClusterSpec {
    /// The program with the subcommand `broker`.
    pub program: PathBuf,
    /// Directory for data, traces and logs.
    pub dir: PathBuf,
    /// Number of brokers, without the controller.
    pub brokers: NodeId,
    /// Kafka configurations of every node; `{node}` in a value is replaced by the node id.
    pub config: Vec<(String, String)>,
    /// Extra arguments for every node, such as `--mutant RULE`.
    pub arguments: Vec<String>,
    /// The run id in the traces.
    pub run: String,
    /// How long a node may take to report that it is ready.
    pub ready_within: Duration,
    /// How long a node may take to stop after SIGTERM. Our brokers limit Kafka's controlled shutdown to 2 s.
    pub stop_within: Duration,
}

impl ClusterSpec {
    /// A controller and three brokers with test timeouts and all files below `dir`.
    pub fn new(program: impl Into<PathBuf>, dir: impl Into<PathBuf>) -> ClusterSpec {
        ClusterSpec {
            program: program.into(),
            dir: dir.into(),
            brokers: 3,
            config: Vec::new(),
            arguments: Vec::new(),
            run: uuid::Uuid::new_v4().to_string(),
            ready_within: Duration::from_secs(20),
            stop_within: Duration::from_secs(5),
        }
    }
}

/// Why a cluster operation failed. The cause is the environment or a node, never an anomaly that clients saw.
#[derive(Debug, thiserror::Error)]
pub enum ClusterError {
    /// Creating a directory, a file or a process failed.
    #[error("{what}: {source}")]
    Io {
        /// The operation.
        what: String,
        /// The operating system's error.
        source: io::Error,
    },
    /// No free ports were found.
    #[error("found no free ports on 127.0.0.1 between {0} and {1}")]
    Ports(u16, u16),
    /// A node exited or stayed silent instead of becoming ready.
    #[error("node {node} did not become ready: {why}\nthe end of its log:\n{log}")]
    NotReady {
        /// The node.
        node: NodeId,
        /// Timeout or exit status.
        why: String,
        /// The last lines of its standard error.
        log: String,
    },
    /// A node exited although the test did not kill it.
    #[error("node {node} exited unexpectedly ({status})\nthe end of its log:\n{log}")]
    Died {
        /// The node.
        node: NodeId,
        /// Its exit status.
        status: ExitStatus,
        /// The last lines of its standard error.
        log: String,
    },
    /// A node did not stop after SIGTERM, or failed while stopping.
    #[error("node {node} did not stop cleanly: {why}\nthe end of its log:\n{log}")]
    NotStopped {
        /// The node.
        node: NodeId,
        /// Timeout or exit status.
        why: String,
        /// The last lines of its standard error.
        log: String,
    },
    /// The cluster has no such node, or the node is already in the requested state.
    #[error("node {0} does not exist, or is already in the requested state")]
    NoSuchNode(NodeId),
}

/// A cluster of running processes.
#[derive(Debug)]
pub struct Cluster {
    spec: ClusterSpec,
    /// The port of each broker.
    brokers: BTreeMap<NodeId, u16>,
    /// The port of each controller.
    controllers: BTreeMap<NodeId, u16>,
    processes: BTreeMap<NodeId, Process>,
    incarnations: BTreeMap<NodeId, u32>,
    traces: Vec<PathBuf>,
    kills: u32,
    /// Keeps the ports reserved while nodes are down. This field comes after `processes`, so that it is dropped after
    /// them.
    _ports: Ports,
}

impl Cluster {
    /// Starts the controller and all brokers, and returns when all of them are ready.
    pub async fn start(spec: ClusterSpec) -> Result<Cluster, ClusterError> {
        let mut cluster = Cluster::new(spec, &[CONTROLLER])?;
        cluster.start_all().await?;
        Ok(cluster)
    }

    /// A cluster with these voters, whose nodes are all down. A voter with the id of a broker has both roles.
    pub fn new(spec: ClusterSpec, controllers: &[NodeId]) -> Result<Cluster, ClusterError> {
        for dir in ["data", "traces", "logs"] {
            let dir = spec.dir.join(dir);
            std::fs::create_dir_all(&dir).map_err(|source| io_error("create", &dir, source))?;
        }
        let reserved = Ports::reserve((1..=spec.brokers).count() + controllers.len())
            .map_err(|none| ClusterError::Ports(none.searched.start, none.searched.end))?;
        let mut ports = reserved.numbers();
        Ok(Cluster {
            brokers: (1..=spec.brokers).zip(&mut ports).into_map(),
            controllers: controllers.iter().copied().zip(ports).into_map(),
            spec,
            processes: BTreeMap::new(),
            incarnations: BTreeMap::new(),
            traces: Vec::new(),
            kills: 0,
            _ports: reserved,
        })
    }

    /// Starts all nodes that are down, controllers first, and returns when every node is ready.
    pub async fn start_all(&mut self) -> Result<(), ClusterError> {
        let nodes: Vec<NodeId> = self.controllers.keys().chain(self.brokers.keys()).copied().collect();
        for node in &nodes {
            if !self.processes.contains_key(node) {
                self.spawn(*node)?;
            }
        }
        for node in nodes {
            self.wait_ready(node).await?;
        }
        Ok(())
    }

    /// `host:port` of every broker.
    pub fn bootstrap(&self) -> Vec<String> {
        self.brokers.values().map(|port| format!("127.0.0.1:{port}")).collect()
    }

    /// Kills a node with SIGKILL and waits until the process is gone.
    pub fn kill(&mut self, node: NodeId) -> Result<(), ClusterError> {
        let mut process = self.processes.remove(&node).ok_or(ClusterError::NoSuchNode(node))?;
        // A node that exited earlier failed on its own: do not count that as our kill.
        if let Some(status) = process.exited() {
            return Err(ClusterError::Died { node, status, log: process.tail() });
        }
        self.kills += 1;
        drop(process);
        Ok(())
    }

    /// Pauses a node with SIGSTOP: it stays alive but does nothing until [`Cluster::resume`].
    pub fn pause(&mut self, node: NodeId) -> Result<(), ClusterError> {
        self.signal(node, Process::pause)
    }

    /// Resumes a paused node.
    pub fn resume(&mut self, node: NodeId) -> Result<(), ClusterError> {
        self.signal(node, Process::resume)
    }

    fn signal(&mut self, node: NodeId, send: fn(&mut Process) -> io::Result<()>) -> Result<(), ClusterError> {
        let process = self.processes.get_mut(&node).ok_or(ClusterError::NoSuchNode(node))?;
        send(process).map_err(|source| match process.exited() {
            Some(status) => ClusterError::Died { node, status, log: process.tail() },
            None => ClusterError::Io { what: format!("cannot signal node {node}"), source },
        })
    }

    /// Stops a node with SIGTERM, within [`ClusterSpec::stop_within`].
    pub async fn terminate(&mut self, node: NodeId) -> Result<(), ClusterError> {
        self.check_alive()?;
        self.stop_nodes(vec![node]).await
    }

    /// Restarts a node that was killed or stopped, with the same data and port and a new trace file.
    pub async fn restart(&mut self, node: NodeId) -> Result<(), ClusterError> {
        self.spawn(node)?;
        self.wait_ready(node).await
    }

    /// Nodes that start from now on run this program.
    pub fn upgrade_to(&mut self, program: PathBuf) {
        self.spec.program = program;
    }

    /// Nodes that were killed or stopped, or failed to start, and have not been restarted.
    pub fn down(&self) -> Vec<NodeId> {
        let nodes: BTreeSet<_> = self.brokers.keys().chain(self.controllers.keys()).copied().collect();
        nodes.into_iter().filter(|node| !self.processes.contains_key(node)).collect()
    }

    /// Fails if a node exited although the test did not kill it.
    pub fn check_alive(&mut self) -> Result<(), ClusterError> {
        for (node, process) in &mut self.processes {
            if let Some(status) = process.exited() {
                return Err(ClusterError::Died { node: *node, status, log: process.tail() });
            }
        }
        Ok(())
    }

    /// Stops all nodes with SIGTERM, first the brokers in parallel, then the controllers, each within the time limit.
    /// Returns the first error; all processes are gone in any case.
    pub async fn stop(&mut self) -> Result<(), ClusterError> {
        self.check_alive()?;
        let brokers = self.processes.keys().copied().filter(|node| !self.controllers.contains_key(node)).collect();
        let brokers = self.stop_nodes(brokers).await;
        let controllers = self.stop_nodes(self.processes.keys().copied().collect()).await;
        brokers.and(controllers)
    }

    /// The trace files of all processes so far, in start order.
    pub fn traces(&self) -> &[PathBuf] {
        &self.traces
    }

    /// Number of nodes killed with [`Cluster::kill`].
    pub fn kills(&self) -> u32 {
        self.kills
    }

    /// Starts a node that is down, and does not wait for it: no broker gets ready without a majority of the voters.
    pub fn spawn(&mut self, node: NodeId) -> Result<(), ClusterError> {
        let (roles, port) = match (self.brokers.get(&node), self.controllers.get(&node)) {
            _ if self.processes.contains_key(&node) => return Err(ClusterError::NoSuchNode(node)),
            (Some(port), Some(_)) => ("broker,controller", port),
            (Some(port), None) => ("broker", port),
            (None, Some(port)) => ("controller", port),
            (None, None) => return Err(ClusterError::NoSuchNode(node)),
        };
        let voters: Vec<_> = self.controllers.iter().map(|(id, port)| format!("{id}@127.0.0.1:{port}")).collect();
        let incarnation = self.incarnations.entry(node).and_modify(|n| *n += 1).or_insert(1);
        let trace = self.spec.dir.join("traces").join(format!("node-{node}.{incarnation}.ndjson"));
        let log = self.spec.dir.join("logs").join(format!("node-{node}.{incarnation}.log"));
        let stderr = File::options().read(true).write(true).create(true).truncate(true).open(&log);
        let stderr = stderr.map_err(|source| io_error("create", &log, source))?;
        let mut command = Command::new(&self.spec.program);
        command
            .args(["broker", "--node-id", &node.to_string()])
            .args(["--roles", roles])
            .args(["--voters", &voters.join(",")])
            .args(["--listen", &format!("127.0.0.1:{port}")])
            .arg("--data-dir")
            .arg(self.spec.dir.join("data").join(format!("node-{node}")))
            .arg("--trace")
            .arg(&trace)
            .arg("--test-timeouts")
            .args(["-c", &format!("bellwether.run.id={}", self.spec.run)]);
        for (key, value) in &self.spec.config {
            command.args(["-c", &format!("{key}={}", value.replace("{node}", &node.to_string()))]);
        }
        bellwether_process::make_stoppable(command.args(&self.spec.arguments));
        let process = Process::spawn_with_log(&mut command, stderr);
        self.processes.insert(node, process.map_err(|source| io_error("run", &self.spec.program, source))?);
        self.traces.push(trace);
        Ok(())
    }

    async fn wait_ready(&mut self, node: NodeId) -> Result<(), ClusterError> {
        let within = self.spec.ready_within;
        let process = self.processes.get_mut(&node).ok_or(ClusterError::NoSuchNode(node))?;
        let why = match poll(Instant::now() + within, || process.wait_ready(Duration::ZERO)).await {
            Some(Ok(())) => return Ok(()),
            Some(Err(e)) => e.to_string(),
            None => format!("no ready line within {} s", within.as_secs_f32()),
        };
        Err(ClusterError::NotReady { node, why, log: process.tail() })
    }

    async fn stop_nodes(&mut self, nodes: Vec<NodeId>) -> Result<(), ClusterError> {
        for (_, process) in self.processes.iter_mut().filter(|(node, _)| nodes.contains(node)) {
            // Fails only if the process has already exited, which the loop below detects.
            let _ = process.terminate();
        }
        let deadline = Instant::now() + self.spec.stop_within;
        let mut outcome = Ok(());
        for node in nodes {
            let Some(mut process) = self.processes.remove(&node) else { continue };
            let why = match poll(deadline, || process.wait(Duration::ZERO)).await {
                Some(Ok(status)) => (!status.success()).then(|| status.to_string()),
                Some(Err(e)) => Some(e.to_string()),
                None => Some(format!("still running {} s after SIGTERM", self.spec.stop_within.as_secs_f32())),
            };
            if let (Some(why), Ok(())) = (why, &outcome) {
                outcome = Err(ClusterError::NotStopped { node, why, log: process.tail() });
            }
        }
        outcome
    }
}

/// Repeats a wait that times out at once, so that other tasks can run meanwhile. `None` if the deadline passes.
async fn poll<T>(deadline: Instant, mut wait: impl FnMut() -> io::Result<T>) -> Option<io::Result<T>> {
    loop {
        match wait() {
            Err(e) if e.kind() == io::ErrorKind::TimedOut => {}
            outcome => return Some(outcome),
        }
        if Instant::now() >= deadline {
            return None;
        }
        tokio::time::sleep(POLL).await;
    }
}

fn io_error(verb: &str, path: &Path, source: io::Error) -> ClusterError {
    ClusterError::Io { what: format!("cannot {verb} {}", path.display()), source }
}

#[cfg(all(test, target_os = "linux"))]
mod tests {
    use super::*;

    /// A cluster that runs the shell script `script` instead of the broker, with the broker's arguments.
    fn spec(dir: &Path, script: &str) -> ClusterSpec {
        let program = dir.join("program.sh");
        // Write the file in another process: if this one forks while a thread has it open for writing, running it fails
        // with "text file busy".
        let text = format!("#!/bin/sh\n{script}\n");
        let write = r#"printf %s "$1" > "$0" && chmod 755 "$0""#;
        let written = Command::new("/bin/sh").args(["-c", write]).arg(&program).arg(text).status().unwrap();
        assert!(written.success());
        let within = Duration::from_secs(10);
        ClusterSpec { brokers: 2, ready_within: within, stop_within: within, ..ClusterSpec::new(program, dir) }
    }

    const WELL_BEHAVED: &str = "trap 'exit 0' TERM; echo \"ready bootstrap=x ms=1 $*\"; while :; do sleep 0.02; done";

    fn runs(pid: u32) -> bool {
        // A killed process that was not waited for would still be there, as a zombie.
        Path::new(&format!("/proc/{pid}")).exists()
    }

    fn pids(cluster: &Cluster) -> Vec<u32> {
        cluster.processes.values().map(Process::id).collect()
    }

    #[tokio::test]
    async fn a_killed_node_restarts_with_a_new_trace_file() {
        let dir = tempfile::tempdir().unwrap();
        let mut cluster = Cluster::start(spec(dir.path(), WELL_BEHAVED)).await.unwrap();
        assert_eq!(cluster.bootstrap().len(), 2);
        let before = pids(&cluster);
        assert_eq!(before.len(), 3);
        let killed = cluster.processes[&2].id();
        cluster.kill(2).unwrap();
        assert!(!runs(killed));
        assert_eq!(cluster.down(), [2]);
        assert!(matches!(cluster.kill(2), Err(ClusterError::NoSuchNode(2))));
        assert!(matches!(cluster.restart(1).await, Err(ClusterError::NoSuchNode(1))));
        cluster.restart(2).await.unwrap();
        assert_eq!((cluster.kills(), cluster.down()), (1, vec![]));
        let names: Vec<_> = cluster.traces().iter().map(|path| path.file_name().unwrap().to_owned()).collect();
        assert_eq!(names, ["node-100.1.ndjson", "node-1.1.ndjson", "node-2.1.ndjson", "node-2.2.ndjson"]);
        let after = pids(&cluster);
        cluster.stop().await.unwrap();
        assert!(!after.into_iter().any(runs));
    }

    #[tokio::test]
    async fn the_error_of_a_node_that_fails_to_start_includes_its_log() {
        let dir = tempfile::tempdir().unwrap();
        let error = Cluster::start(spec(dir.path(), "echo no luck today >&2; exit 7")).await.unwrap_err();
        assert!(matches!(error, ClusterError::NotReady { node: CONTROLLER, .. }));
        let text = error.to_string();
        assert!(text.contains("no luck today") && text.contains('7'), "{text}");
    }

    #[tokio::test]
    async fn starting_a_node_that_never_becomes_ready_times_out() {
        let dir = tempfile::tempdir().unwrap();
        let mut spec = spec(dir.path(), "echo 'something else'; exec sleep 60");
        spec.ready_within = Duration::from_millis(200);
        let error = Cluster::start(spec).await.unwrap_err();
        assert!(error.to_string().contains("no ready line within 0.2 s"), "{error}");
    }

    #[tokio::test]
    async fn an_unexpected_exit_is_an_error_and_not_counted_as_a_kill() {
        let dir = tempfile::tempdir().unwrap();
        let mut cluster = Cluster::start(spec(dir.path(), "echo 'ready x'; sleep 0.2; exit 3")).await.unwrap();
        cluster.check_alive().unwrap();
        tokio::time::sleep(Duration::from_millis(700)).await;
        assert!(matches!(cluster.check_alive(), Err(ClusterError::Died { .. })));
        assert!(matches!(cluster.kill(1), Err(ClusterError::Died { node: 1, .. })));
        assert_eq!(cluster.kills(), 0);
    }

    #[tokio::test]
    async fn a_node_that_ignores_sigterm_is_killed_and_reported() {
        let dir = tempfile::tempdir().unwrap();
        let stubborn = "trap '' TERM; echo 'ready x'; while :; do sleep 0.02; done";
        let mut spec = spec(dir.path(), stubborn);
        spec.stop_within = Duration::from_millis(100);
        let mut cluster = Cluster::start(spec).await.unwrap();
        let all = pids(&cluster);
        assert!(matches!(cluster.stop().await, Err(ClusterError::NotStopped { .. })));
        assert!(!all.into_iter().any(runs));
    }

    #[tokio::test]
    async fn a_paused_node_is_stopped_until_it_is_resumed() {
        let dir = tempfile::tempdir().unwrap();
        let mut cluster = Cluster::start(spec(dir.path(), WELL_BEHAVED)).await.unwrap();
        let state = |cluster: &Cluster| {
            let stat = std::fs::read_to_string(format!("/proc/{}/stat", cluster.processes[&1].id())).unwrap();
            stat.rsplit_once(") ").unwrap().1.chars().next().unwrap()
        };
        cluster.pause(1).unwrap();
        assert_eq!(state(&cluster), 'T');
        cluster.resume(1).unwrap();
        tokio::time::sleep(Duration::from_millis(20)).await;
        assert_ne!(state(&cluster), 'T');
        cluster.kill(2).unwrap();
        assert!(matches!(cluster.pause(2), Err(ClusterError::NoSuchNode(2))));
        cluster.stop().await.unwrap();
    }

    #[tokio::test]
    async fn a_panic_leaves_no_process_behind() {
        let dir = tempfile::tempdir().unwrap();
        let cluster = Cluster::start(spec(dir.path(), WELL_BEHAVED)).await.unwrap();
        let all = pids(&cluster);
        assert!(all.iter().copied().all(runs));
        let panicked = tokio::spawn(async move {
            let _cluster = cluster;
            panic!("deliberate panic");
        });
        assert!(panicked.await.is_err());
        assert!(!all.into_iter().any(runs));
    }
}
