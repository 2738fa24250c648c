//! Data directories with one controller, whose metadata records are JSON, open without a tool.
//!
//! The broker of commit b88895e wrote the archives beside this file. If BELLWETHER_JSON_BROKER is the path of such a
//! program, the tests have it write them again. The traces of that first run are not kept, so none are validated here.

use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::Duration;

use bellwether_client::Client;
use bellwether_trace::NodeId;
use bellwether_workload::cluster::Cluster;
use bellwether_workload::launcher::Process;
use tempfile::TempDir;
use tokio::sync::OnceCell;

use super::contents::{self, Contents};
use super::{combined, connect, settled};
use crate::support::{BELLWETHER, launch, run, stop};

const OLD: Contents = Contents("old");
const NEW: Contents = Contents("new");

fn archive(nodes: NodeId) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join(format!("tests/e2e/quorum/json-nodes-{nodes}.tar.gz"))
}

/// Runs `broker --nodes` on the folder `data`.
async fn start(program: &str, nodes: NodeId, dir: &TempDir) -> (Process, Client) {
    let mut command = Command::new(program);
    command.args(["broker", "--nodes", &nodes.to_string(), "--listen", "127.0.0.1:0", "--test-timeouts"]);
    for (name, value) in contents::config(nodes) {
        command.args(["-c", &format!("{name}={value}")]);
    }
    let broker = launch(command.arg("--data-dir").arg(dir.path().join("data")));
    let client = connect(&broker.addresses()).await;
    (broker, client)
}

/// Writes the archives of a one-node and a three-node cluster. The single node is killed, and the three nodes are
/// stopped cleanly.
async fn write_archives(program: &str) {
    for nodes in [1, 3] {
        let dir = tempfile::tempdir().unwrap();
        let (broker, client) = start(program, nodes, &dir).await;
        OLD.begin(&client).await.finish().await;
        OLD.check(&client).await;
        if nodes == 1 {
            drop(broker)
        } else {
            stop(broker);
        }
        let mut tar = Command::new("tar");
        tar.args(["--sort=name", "--owner=0", "--group=0", "--numeric-owner", "-czf"]).arg(archive(nodes));
        run(tar.arg("data").current_dir(dir.path()));
    }
}

async fn unpack(nodes: NodeId) -> TempDir {
    static WRITTEN: OnceCell<()> = OnceCell::const_new();
    if let Ok(program) = std::env::var("BELLWETHER_JSON_BROKER") {
        WRITTEN.get_or_init(|| write_archives(&program)).await;
    }
    let dir = tempfile::tempdir().unwrap();
    run(Command::new("tar").arg("-xmzf").arg(archive(nodes)).current_dir(dir.path()));
    dir
}

async fn all_vote(client: &Client, nodes: NodeId) {
    client.wait_for_quorum(|quorum| quorum.is_in_sync(nodes as usize)).await.unwrap();
    settled(client, OLD.0, &[]).await;
}

/// Opens an archive twice. The second start finds the log already converted, and uses other ports.
async fn opens_in_one_process(nodes: NodeId) {
    let dir = unpack(nodes).await;
    let (broker, client) = start(BELLWETHER, nodes, &dir).await;
    all_vote(&client, nodes).await;
    OLD.check(&client).await;
    NEW.begin(&client).await.finish().await;
    stop(broker);

    let (broker, client) = start(BELLWETHER, nodes, &dir).await;
    all_vote(&client, nodes).await;
    OLD.check(&client).await;
    NEW.check(&client).await;
    stop(broker);
}

#[tokio::test]
async fn one_node_opens() {
    opens_in_one_process(1).await;
}

#[tokio::test]
async fn three_nodes_open_in_one_process() {
    opens_in_one_process(3).await;
}

/// Starts the remaining nodes. Once they vote, the cluster must work without the old controller.
async fn outlives_the_old_controller(mut cluster: Cluster) {
    cluster.start_all().await.unwrap();
    let client = connect(&cluster.bootstrap()).await;
    all_vote(&client, 3).await;
    let clients = NEW.begin(&client).await;
    cluster.kill(1).unwrap();
    client.request_topic("without-node-1", 1, 2, &[]).await.unwrap();
    clients.finish().await;
    OLD.check(&client).await;
    NEW.check(&client).await;
    cluster.check_alive().unwrap();
}

#[tokio::test]
async fn the_old_controller_is_the_only_voter_until_the_other_processes_join() {
    let dir = unpack(3).await;
    let mut cluster = combined(3, dir.path());
    cluster.restart(1).await.unwrap();
    let quorum = connect(&cluster.bootstrap()[..1]).await.wait_for_quorum(|_| true).await.unwrap();
    assert_eq!(Vec::from_iter(quorum.voters.keys().map(|voter| voter.id)), [1]);
    outlives_the_old_controller(cluster).await;
}

/// The new nodes are a majority of the configured voters, but have no metadata.
#[tokio::test]
async fn former_brokers_that_start_first_wait_for_the_old_controller() {
    let dir = unpack(3).await;
    let mut cluster = combined(3, dir.path());
    cluster.spawn(2).unwrap();
    cluster.spawn(3).unwrap();
    // Time for several elections.
    tokio::time::sleep(Duration::from_millis(1_500)).await;
    for trace in cluster.traces() {
        assert!(!std::fs::read_to_string(trace).unwrap_or_default().contains("\"quorum-lead\""));
    }
    outlives_the_old_controller(cluster).await;
}
