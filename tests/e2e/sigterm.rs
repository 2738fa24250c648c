//! An ordinary stop.

use std::fs::{self, File};
use std::process::Command;

use bellwether_client::{Client, ClientConfig};

use crate::common::{BELLWETHER, Broker};

/// Each node that stops hands its coordinators' partitions to nodes that are about to stop too, and that begin to load them.
#[tokio::test]
async fn an_ordinary_stop_logs_no_error() {
    for on_disk in [false, false, false, true] {
        let dir = tempfile::tempdir().unwrap();
        let log = dir.path().join("log");
        let mut command = Command::new(BELLWETHER);
        command.args(["broker", "--nodes", "3", "--listen", "127.0.0.1:0"]).stderr(File::create(&log).unwrap());
        if on_disk {
            // Each log is flushed at the stop.
            command.args(["-c", "offsets.topic.num.partitions=6", "-c", "transaction.state.log.num.partitions=6"]);
            command.arg("--data-dir").arg(dir.path().join("data"));
        }
        let broker = Broker::run(&mut command);
        let bootstrap: Vec<String> = broker.bootstrap.split(',').map(str::to_owned).collect();
        let client = Client::connect(&bootstrap, ClientConfig::default()).await.unwrap();
        client.coordinator("g").await.unwrap();
        client.transaction_coordinator("t").await.unwrap();
        broker.stop();
        let log = fs::read_to_string(log).unwrap();
        assert!(!log.contains("ERROR"), "{log}");
    }
}
