//! Our processes, set up as an operator sets up Kafka: nodes 1 to 3 have both roles, and node 4 is only a broker.

use std::collections::BTreeMap;
use std::fs;
use std::path::PathBuf;
use std::process::Command;

use bellwether_oracle::validate_files;
use bellwether_workload::launcher::Process;
use bellwether_workload::ports::Ports;
use tempfile::TempDir;

use crate::support::{BELLWETHER, PROCESS_TIMEOUT, ready, spawn};
use crate::tools::{self, STORAGE};

pub const CLUSTER_ID: &str = "YmVsbHdldGhlci10b29scw";

/// Where the nodes learn who the voters are.
pub enum Voters {
    Configured,
    Formatted,
}

/// Node 1 has the files `1.properties` and `data-1`, and so on. Dropping this kills the processes.
pub struct Nodes {
    processes: BTreeMap<usize, Process>,
    dir: TempDir,
    ports: Ports,
    traces: Vec<PathBuf>,
}

impl Nodes {
    /// Writes the configuration files, which end with `more`.
    pub fn new(voters: Voters, more: &str) -> Nodes {
        let ports = Ports::reserve(8).unwrap();
        let nodes = Nodes { dir: tempfile::tempdir().unwrap(), ports, processes: BTreeMap::new(), traces: Vec::new() };
        let (key, list) = match voters {
            Voters::Configured => ("voters", [1, 2, 3].map(|id| format!("{id}@{}", nodes.controller(id)))),
            Voters::Formatted => ("bootstrap.servers", [1, 2, 3].map(|id| nodes.controller(id))),
        };
        for id in 1..=4 {
            let (roles, second) = match id {
                4 => ("broker", String::new()),
                _ => ("broker,controller", format!(",CONTROLLER://{}", nodes.controller(id))),
            };
            let text = format!(
                "node.id={id}\nprocess.roles={roles}\nlisteners=PLAINTEXT://{}{second}\nlog.dirs={}\n\
                 controller.listener.names=CONTROLLER\ncontroller.quorum.{key}={}\n{more}",
                nodes.broker(id),
                nodes.dir.path().join(format!("data-{id}")).display(),
                list.join(",")
            );
            fs::write(nodes.dir.path().join(format!("{id}.properties")), text).unwrap();
        }
        nodes
    }

    fn broker(&self, id: usize) -> String {
        format!("127.0.0.1:{}", self.ports.numbers().nth(id - 1).unwrap())
    }

    /// The address of a node's controller listener.
    pub fn controller(&self, id: usize) -> String {
        format!("127.0.0.1:{}", self.ports.numbers().nth(id + 3).unwrap())
    }

    /// The two options with which a tool reaches the cluster through this node: by its broker, and by its controller.
    pub fn routes(&self, id: usize) -> [String; 2] {
        [format!("--bootstrap-server {}", self.broker(id)), format!("--bootstrap-controller {}", self.controller(id))]
    }

    /// Runs one of Kafka's tools in the nodes' directory.
    pub fn tool(&self, class: &str, arguments: &str) -> Result<String, String> {
        tools::run(self.dir.path(), class, arguments)
    }

    pub fn format(&self, ids: &[usize], options: &str) {
        for id in ids {
            self.tool(STORAGE, &format!("format -t {CLUSTER_ID} -c {id}.properties {options}")).unwrap();
        }
    }

    /// Starts these nodes, and waits until they are ready.
    pub fn start(&mut self, ids: &[usize]) {
        let mut starting = Vec::new();
        for id in ids {
            let trace = self.dir.path().join(format!("{id}.ndjson"));
            let mut node = Command::new(BELLWETHER);
            node.args(["broker", "--config", &format!("{id}.properties"), "--trace"]).arg(&trace);
            node.args(["-c", "bellwether.run.id=tools"]);
            self.traces.push(trace);
            starting.push((*id, spawn(node.current_dir(&self.dir))));
        }
        self.processes.extend(starting.into_iter().map(|(id, process)| (id, ready(process))));
    }

    /// Stops a node with SIGTERM.
    pub fn stop(&mut self, id: usize) {
        assert!(self.processes.remove(&id).unwrap().stop(PROCESS_TIMEOUT).unwrap().success());
    }

    /// The directory id that formatting has given a node.
    pub fn directory_id(&self, id: usize) -> String {
        let text = fs::read_to_string(self.dir.path().join(format!("data-{id}/meta.properties"))).unwrap();
        text.lines().find_map(|line| line.strip_prefix("directory.id=")).unwrap().to_owned()
    }

    /// The files of a node's metadata log with this ending, oldest first.
    pub fn metadata_files(&self, id: usize, ending: &str) -> Vec<String> {
        let folder = format!("data-{id}/__cluster_metadata-0");
        let entries = fs::read_dir(self.dir.path().join(&folder)).unwrap();
        let paths = entries.map(|entry| format!("{folder}/{}", entry.unwrap().file_name().display()));
        let mut paths: Vec<_> = paths.filter(|path| path.ends_with(ending)).collect();
        paths.sort();
        paths
    }

    /// Stops all nodes. The oracle must accept their traces.
    pub fn finish(mut self) {
        while let Some(id) = self.processes.keys().next_back().copied() {
            self.stop(id);
        }
        for verdict in validate_files(&self.traces).unwrap() {
            assert!(verdict.rejected_at.is_none() && verdict.events() > 0, "{:?}", verdict.rejected_at);
        }
    }
}

impl Drop for Nodes {
    fn drop(&mut self) {
        // A failed test leaves its files behind.
        self.dir.disable_cleanup(std::thread::panicking());
    }
}
