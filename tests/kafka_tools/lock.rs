//! Apache Kafka and our broker are started with the same `server.properties`, and so with the same data directory.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use bellwether_workload::launcher::Process;
use bellwether_workload::ports::Ports;
use tempfile::TempDir;

use crate::nodes::CLUSTER_ID;
use crate::support::{BELLWETHER, PROCESS_TIMEOUT, launch, spawn};
use crate::tools::{self, CLASS_PATH, PRODUCER, STORAGE};

/// A formatted node. Our broker gets other ports than Kafka, so that only the directory is shared.
struct Shared {
    dir: TempDir,
    ports: Ports,
}

impl Shared {
    fn new() -> Shared {
        let shared = Shared { dir: tempfile::tempdir().unwrap(), ports: Ports::reserve(4).unwrap() };
        for (name, first) in [("kafka", 0), ("ours", 2)] {
            let (clients, controller) = (shared.address(first), shared.address(first + 1));
            let text = format!(
                "node.id=1\nprocess.roles=broker,controller\nlog.dirs=data\ncontroller.listener.names=CONTROLLER\n\
                 listeners=PLAINTEXT://{clients},CONTROLLER://{controller}\ncontroller.quorum.voters=1@{controller}\n"
            );
            fs::write(shared.dir.path().join(format!("{name}.properties")), text).unwrap();
        }
        tools::run(shared.dir.path(), STORAGE, &format!("format -t {CLUSTER_ID} -c kafka.properties")).unwrap();
        shared
    }

    fn address(&self, place: usize) -> String {
        format!("127.0.0.1:{}", self.ports.numbers().nth(place).unwrap())
    }

    fn kafka(&self) -> Process {
        let arguments = ["-XX:TieredStopAtLevel=1", "-cp", &CLASS_PATH, "kafka.Kafka", "kafka.properties"];
        spawn(Command::new("java").args(arguments).current_dir(&self.dir))
    }

    fn ours(&self) -> Command {
        let mut command = Command::new(BELLWETHER);
        command.args(["broker", "--config", "ours.properties"]).current_dir(&self.dir);
        command
    }

    #[track_caller]
    fn assert_ours_refuses(&self, reason: &str) {
        let before = files(&self.dir.path().join("data"));
        let mut ours = spawn(&mut self.ours());
        assert_eq!(ours.wait(PROCESS_TIMEOUT).unwrap().code(), Some(2));
        assert!(ours.stderr().contains(reason), "{}", ours.stderr());
        assert!(files(&self.dir.path().join("data")) == before, "the directory has changed");
    }
}

fn files(dir: &Path) -> BTreeMap<PathBuf, Vec<u8>> {
    let below = |path: PathBuf| match path.is_dir() {
        true => files(&path),
        false => BTreeMap::from([(path.clone(), fs::read(path).unwrap())]),
    };
    fs::read_dir(dir).unwrap().flat_map(|entry| below(entry.unwrap().path())).collect()
}

#[test]
fn our_broker_refuses_kafkas_directory_and_changes_nothing() {
    let shared = Shared::new();
    let mut kafka = shared.kafka();
    let write = format!("--bootstrap-server {} --topic orders --max-messages 29", shared.address(0));
    assert!(tools::run(shared.dir.path(), PRODUCER, &write).unwrap().contains(r#""acked":29"#));
    // Kafka holds its lock while it is paused, and writes nothing that could be mistaken for ours.
    kafka.pause().unwrap();
    shared.assert_ours_refuses("another process uses it");
    kafka.resume().unwrap();
    kafka.stop(PROCESS_TIMEOUT).unwrap();
    shared.assert_ours_refuses("the data of Apache Kafka");
}

#[test]
fn kafka_refuses_the_directory_of_our_running_broker() {
    let shared = Shared::new();
    let _ours = launch(&mut shared.ours());
    let mut kafka = shared.kafka();
    assert!(!kafka.wait(PROCESS_TIMEOUT).unwrap().success());
    let output = kafka.tail() + &kafka.stdout().join("\n");
    assert!(output.contains("Failed to acquire lock on file .lock"), "{output}");
}
