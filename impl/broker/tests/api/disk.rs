//! Disk failures: the affected partition goes offline on this broker, with Kafka's error, and everything else
//! continues.

use std::fs;
use std::path::Path;
use std::time::Duration;

use bellwether_broker::{Cluster, Config};
use bellwether_wire::messages::IncrementalAlterConfigsRequest;
use bellwether_wire::messages::incremental_alter_configs_request::{AlterConfigsResource, AlterableConfig};
use bellwether_wire::{ResponseError, ResponseKind, StrBytes};

use crate::common::{Client, config, start, until, values};

/// KAFKA_STORAGE_ERROR.
const STORAGE: i16 = 56;

fn on_disk(dir: &Path) -> Config {
    Config { log_dir: Some(dir.to_path_buf()), segment_bytes: 200, ..config() }
}

/// One node with the topics `bad` and `good`, and a record in each.
async fn with_two_topics(config: &Config) -> (Cluster, Client) {
    let cluster = start(1, config).await;
    let client = Client::connect(cluster.nodes()[0].address()).await;
    for topic in ["bad", "good"] {
        assert_eq!(client.create(topic, 1, 1).await, 0);
        let leader = Client::to_leader(&cluster, topic, 0).await;
        assert_eq!(leader.produce(topic, 0, -1, values(&["a"])).await, (0, 0));
    }
    (cluster, client)
}

/// Asserts that `bad` is offline for all requests, that `good` is unaffected, and that the stop does not count as
/// clean.
async fn assert_one_is_offline(cluster: Cluster, client: Client, dir: &Path) {
    assert_eq!(client.produce("bad", 0, -1, values(&["x"])).await.0, STORAGE);
    assert_eq!(client.produce("bad", 0, 1, values(&["x"])).await.0, STORAGE);
    for version in 4..=12 {
        // The earliest versions do not know this error.
        let error = if version < 6 { ResponseError::NotLeaderOrFollower.code() } else { STORAGE };
        assert_eq!(client.fetch_version(version, "bad", 0, 0, Duration::ZERO).await.error, error, "{version}");
    }
    assert_eq!(client.list("bad", 0, -1).await.0, STORAGE);
    assert_eq!(client.produce("good", 0, -1, values(&["b"])).await, (0, 1));
    assert_eq!(client.read("good", 0, 2).await, ["a", "b"]);
    cluster.shutdown().await;
    assert!(dir.join("good-0/.clean-shutdown").exists());
    assert!(!dir.join(".kafka_cleanshutdown").exists(), "not everything was closed");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_missing_folder_takes_its_partition_offline() {
    let dir = tempfile::tempdir().unwrap();
    let (cluster, client) = with_two_topics(&on_disk(dir.path())).await;
    fs::remove_dir_all(dir.path().join("bad-0")).unwrap();
    // Open files still accept writes, but no new ones can be created. The next segment reveals that.
    let mut acknowledged = 0;
    while client.produce("bad", 0, -1, values(&["some more bytes"])).await.0 == 0 {
        acknowledged += 1;
        assert!(acknowledged < 5, "a segment has 200 bytes");
    }
    assert_one_is_offline(cluster, client, dir.path()).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_unreadable_file_takes_its_partition_offline() {
    let dir = tempfile::tempdir().unwrap();
    let (cluster, client) = with_two_topics(&on_disk(dir.path())).await;
    let log = dir.path().join("bad-0/00000000000000000000.log");
    fs::OpenOptions::new().write(true).open(log).unwrap().set_len(65).unwrap();
    assert_eq!(client.fetch("bad", 0, 0, Duration::ZERO).await.error, STORAGE);
    assert_one_is_offline(cluster, client, dir.path()).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn records_are_acknowledged_only_if_they_can_be_flushed() {
    let dir = tempfile::tempdir().unwrap();
    let config = on_disk(dir.path());
    let (cluster, client) = with_two_topics(&config).await;
    let text = |text: &'static str| StrBytes::from_static_str(text);
    let flush = AlterableConfig::default().with_name(text("flush.messages")).with_value(Some(text("1")));
    let topic = AlterConfigsResource::default().with_resource_type(2).with_resource_name(text("bad"));
    let request = IncrementalAlterConfigsRequest::default().with_resources(vec![topic.with_configs(vec![flush])]);
    let ResponseKind::IncrementalAlterConfigs(response) = client.call(1, request).await else {
        panic!("wrong response")
    };
    assert_eq!(response.responses[0].error_code, 0);
    // Metadata is applied in order, so once this later topic works, the broker has flush.messages too. Without that
    // setting, the next records would begin a segment with files of its own.
    assert_eq!(client.create("later", 1, 1).await, 0);
    assert_eq!(Client::to_leader(&cluster, "later", 0).await.produce("later", 0, -1, values(&["a"])).await.0, 0);
    // The first flush must open this file.
    let index = dir.path().join("bad-0/00000000000000000000.index");
    fs::remove_file(index).unwrap();
    assert_eq!(client.produce("bad", 0, -1, values(&["a"])).await.0, STORAGE);
    assert_one_is_offline(cluster, client, dir.path()).await;
    let cluster = start(1, &config).await;
    let leader = Client::to_leader(&cluster, "bad", 0).await;
    let found = leader.read("bad", 0, 1).await;
    assert!(!found.is_empty() && found.iter().all(|value| value == "a"), "{found:?}");
    cluster.shutdown().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn creating_a_partition_is_retried_until_it_succeeds() {
    let dir = tempfile::tempdir().unwrap();
    // The replica lag sets the pace of the retries.
    let cluster = start(1, &Config { replica_lag_ms: 1_000, ..on_disk(dir.path()) }).await;
    let client = Client::connect(cluster.nodes()[0].address()).await;
    let in_the_way = dir.path().join("t-0");
    fs::write(&in_the_way, "").unwrap();
    assert_eq!(client.create("t", 1, 1).await, 0);
    assert_ne!(client.produce("t", 0, -1, values(&["a"])).await.0, 0);
    fs::remove_file(&in_the_way).unwrap();
    let made = async || (client.produce("t", 0, -1, values(&["a"])).await.0 == 0).then_some(());
    until("the partition is created", made).await;
    cluster.shutdown().await;
}
