//! An ordinary stop.

use std::process::Command;

use bellwether_client::{Client, ClientConfig};

use crate::support::{BELLWETHER, launch, stop};

/// Each node that stops hands its coordinators' partitions to other nodes, which begin to load them although they are
/// about to stop too.
#[tokio::test]
async fn an_ordinary_stop_logs_no_error() {
    for on_disk in [false, false, false, true] {
        let dir = tempfile::tempdir().unwrap();
        let mut command = Command::new(BELLWETHER);
        command.args(["broker", "--nodes", "3", "--listen", "127.0.0.1:0"]);
        if on_disk {
            // Each log is flushed at the stop.
            command.args(["-c", "offsets.topic.num.partitions=6", "-c", "transaction.state.log.num.partitions=6"]);
            command.arg("--data-dir").arg(dir.path().join("data"));
        }
        let broker = launch(&mut command);
        let bootstrap = broker.addresses();
        let client = Client::connect(&bootstrap, ClientConfig::default()).await.unwrap();
        client.coordinator("g").await.unwrap();
        client.transaction_coordinator("t").await.unwrap();
        let log = stop(broker);
        assert!(!log.contains("ERROR"), "{log}");
    }
}
