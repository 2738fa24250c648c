//! Clusters whose brokers are not all there when the suite begins.

use std::process::Command;
use std::time::Duration;

use bellwether_client::{Client, ClientConfig, ClientError};
use bellwether_suite::{NodeFault, Nodes, Options, Suite};
use bellwether_workload::commands::{CommandLines, Commands};
use bellwether_workload::launcher::Process;

use crate::support::{BELLWETHER, PROCESS_TIMEOUT, launch_broker, run};

fn fault(cluster: &Process, arguments: &str) {
    run(Command::new(BELLWETHER)
        .arg("fault")
        .args(arguments.split(' '))
        .args(["--control", cluster.control().unwrap()]));
}

async fn connect(addresses: &[String]) -> Client {
    Client::connect(addresses, ClientConfig::default()).await.unwrap()
}

/// A cluster of five nodes, of which some are stopped. Returns when the running nodes no longer list the stopped ones.
async fn cluster_without(stopped: &[usize]) -> Process {
    // A broker that is cut off stays listed for as long as its session lasts.
    let session = "broker.session.timeout.ms=20000";
    let cluster = launch_broker(&["--nodes", "5", "--listen", "127.0.0.1:0", "--control", "0", "-c", session]);
    for node in stopped {
        fault(&cluster, &format!("stop --node {node}"));
    }
    let all_know = async {
        for (_, address) in (1..).zip(cluster.addresses().chunks(1)).filter(|(node, _)| !stopped.contains(node)) {
            while connect(address).await.metadata().brokers.len() != 5 - stopped.len() {
                tokio::time::sleep(Duration::from_millis(20)).await;
            }
        }
    };
    tokio::time::timeout(PROCESS_TIMEOUT, all_know).await.unwrap();
    cluster
}

#[tokio::test]
async fn a_cluster_is_not_whole_while_one_broker_has_not_heard_of_another() {
    let cluster = cluster_without(&[5]).await;
    fault(&cluster, "cut --node 4 --from nodes");
    // Clearing fault 1 restarts node 5.
    fault(&cluster, "clear 1");
    let client = connect(&cluster.addresses()).await;
    client.wait_for_brokers(5).await.unwrap();
    let waited = client.with_retry_timeout(Duration::from_secs(1)).wait_until_all_list(5).await;
    assert!(matches!(waited, Err(ClientError::Timeout { .. })), "{waited:?}");
    fault(&cluster, "clear");
    client.wait_until_all_list(5).await.unwrap();
}

#[tokio::test(flavor = "multi_thread")]
async fn brokers_that_join_during_the_run_get_no_commands() {
    // Replicas are placed on consecutive brokers, so the brokers that join later become followers.
    let cluster = cluster_without(&[2, 4, 5]).await;
    let mut options = Options::new(cluster.addresses());
    options.only = vec!["histories.nodes.records".into()];
    let suite = Suite::connect(options).await.unwrap();
    fault(&cluster, "clear");
    fault(&cluster, "wait ready");

    // The followers are paused before the first kill, whose failure ends the run.
    let mut lines = CommandLines::default();
    [lines.kill, lines.pause, lines.resume] = ["exit 7", "true", "true"].map(|line| Some(line.to_owned()));
    let mut commands = Commands::new(lines, suite.brokers());
    let report = suite.run(Nodes::new(&mut commands, vec![NodeFault::Kill, NodeFault::Pause]), |_| {}).await;
    let error = report.node_error.unwrap();
    assert!(report.brokers == 2 && error.contains("`exit 7` failed"), "{error}");
}
