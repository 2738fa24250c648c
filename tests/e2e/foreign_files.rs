//! A broker leaves other people's files as they are, and a start that is refused changes nothing.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use bellwether_workload::launcher::Process;
use tempfile::TempDir;

use crate::support::{BELLWETHER, PROCESS_TIMEOUT, launch, spawn, stop};

/// A folder with these files.
fn folder(files: &[(&str, &str)]) -> TempDir {
    let dir = tempfile::tempdir().unwrap();
    add(dir.path(), files);
    dir
}

fn add(dir: &Path, files: &[(&str, &str)]) {
    for (name, text) in files {
        fs::create_dir_all(dir.join(name).parent().unwrap()).unwrap();
        fs::write(dir.join(name), text).unwrap();
    }
}

/// Everything below a folder. A folder has no contents.
fn contents(dir: &Path) -> BTreeMap<PathBuf, Option<Vec<u8>>> {
    let mut found = BTreeMap::new();
    for path in fs::read_dir(dir).unwrap().map(|entry| entry.unwrap().path()) {
        if path.is_dir() {
            found.extend(contents(&path));
        }
        found.insert(path.clone(), fs::read(path).ok());
    }
    found
}

fn broker(dir: &Path, options: &str) -> Command {
    let mut command = Command::new(BELLWETHER);
    command.args(["broker", "--listen", "127.0.0.1:0", "--data-dir"]).arg(dir).args(options.split_whitespace());
    command
}

#[track_caller]
fn assert_refused(dir: &Path, options: &str, reason: &str) {
    let before = contents(dir);
    let mut process = spawn(&mut broker(dir, options));
    assert!(process.wait_ready(PROCESS_TIMEOUT).is_err(), "the broker starts");
    assert_eq!(process.wait(PROCESS_TIMEOUT).unwrap().code(), Some(2));
    assert!(process.stderr().contains(reason), "{}", process.stderr());
    assert_eq!(contents(dir), before);
}

/// Tries to lock the folder with `fcntl`, as Kafka does. Returns the process that holds the lock, unless that fails.
fn lock_as_kafka(dir: &Path) -> Option<Process> {
    let script = "import fcntl, sys\n\
                  lock = open(sys.argv[1], 'a')\n\
                  fcntl.lockf(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)\n\
                  print('ready now', flush=True)\n\
                  sys.stdin.read()";
    let mut python = spawn(Command::new("python3").args(["-c", script]).arg(dir.join(".lock")).stdin(Stdio::piped()));
    let is_locked = python.wait_ready(PROCESS_TIMEOUT).is_ok();
    assert!(is_locked || python.stderr().contains("BlockingIOError"), "{}", python.stderr());
    is_locked.then_some(python)
}

#[test]
fn a_directory_with_kafkas_lock_is_refused() {
    let dir = folder(&[]);
    let _kafka = lock_as_kafka(dir.path()).unwrap();
    assert_refused(dir.path(), "", "another process uses it");
    assert_refused(dir.path(), "--nodes 3", "another process uses it");
}

#[test]
fn kafka_cannot_lock_the_directory_of_a_running_broker() {
    for options in ["", "--control 0"] {
        let dir = folder(&[]);
        let running = launch(&mut broker(dir.path(), options));
        assert!(lock_as_kafka(dir.path()).is_none());
        stop(running);
        assert!(lock_as_kafka(dir.path()).is_some());
    }
}

const FORMATTED_BY_KAFKA: (&str, &str) =
    ("meta.properties", "#\nnode.id=1\nversion=1\ncluster.id=YmVsbHdldGhlci10b29scw\n");

#[test]
fn the_directory_of_a_stopped_kafka_is_refused() {
    let metadata_log = ("__cluster_metadata-0/partition.metadata", "version: 0\ntopic_id: AAAAAAAAAAAAAAAAAAAAAQ");
    let dir = folder(&[FORMATTED_BY_KAFKA, metadata_log]);
    assert_refused(dir.path(), "", "the data of Apache Kafka");
    assert_refused(dir.path(), "--nodes 3", "the data of Apache Kafka");
}

#[test]
fn the_directory_of_a_stopped_kafka_is_refused_if_its_metadata_log_is_elsewhere() {
    let dir = folder(&[FORMATTED_BY_KAFKA, (".kafka_cleanshutdown", r#"{"version":0,"brokerEpoch":7}"#)]);
    assert_refused(dir.path(), "", "the data of Apache Kafka");
}

#[test]
fn a_folder_with_other_things_is_refused() {
    for file in
        [("notes.txt", "mine"), ("lesson-1/__init__.py", ""), (".deleted-drafts/thesis.txt", "mine"), (".lock", "mine")]
    {
        let dir = folder(&[file]);
        assert_refused(dir.path(), "", "it is not a data directory");
        assert_refused(dir.path(), "--nodes 3 --control 0", "it is not a data directory");
    }
}

#[test]
fn no_node_writes_if_a_later_node_refuses_its_folder() {
    let dir = folder(&[("node-3/notes.txt", "mine")]);
    assert_refused(dir.path(), "--nodes 3", "notes.txt");
}

#[test]
fn a_new_volume_counts_as_empty_and_may_hold_the_trace() {
    for nodes in [1, 3] {
        let dir = folder(&[("lost+found/#12", "")]);
        let trace = dir.path().join("run.ndjson");
        stop(launch(&mut broker(dir.path(), &format!("--nodes {nodes} --trace {}", trace.display()))));
    }
}

#[test]
fn what_somebody_has_put_into_a_data_directory_stays() {
    let dir = folder(&[]);
    stop(launch(&mut broker(dir.path(), "")));
    add(dir.path(), &[(".deleted-drafts/thesis.txt", "mine")]);
    fs::create_dir(dir.path().join("empty-1")).unwrap();
    stop(launch(&mut broker(dir.path(), "")));
    assert!(dir.path().join(".deleted-drafts/thesis.txt").exists() && dir.path().join("empty-1").exists());
    // As on Kafka, a folder that is named like a partition must be one.
    add(dir.path(), &[("lesson-1/__init__.py", "")]);
    assert_refused(dir.path(), "", "lesson-1");
}

#[test]
fn a_damaged_checkpoint_is_found_before_the_first_write() {
    let dir = folder(&[]);
    stop(launch(&mut broker(dir.path(), "--topic orders")));
    add(dir.path(), &[("replication-offset-checkpoint", "damaged")]);
    assert_refused(dir.path(), "", "replication-offset-checkpoint");
}

#[test]
fn a_data_directory_without_its_meta_properties_still_opens() {
    let dir = folder(&[]);
    stop(launch(&mut broker(dir.path(), "--topic orders")));
    fs::remove_file(dir.path().join("meta.properties")).unwrap();
    stop(launch(&mut broker(dir.path(), "")));
}
