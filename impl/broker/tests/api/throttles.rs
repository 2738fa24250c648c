//! Replication throttles (KIP-73): limit the records sent to replicas that are catching up.

use std::time::Duration;

use bellwether_broker::Config;
use bellwether_wire::ResponseKind;
use bellwether_wire::messages::ListOffsetsRequest;
use bellwether_wire::messages::list_offsets_request::{ListOffsetsPartition, ListOffsetsTopic};

use crate::common::{Client, alter, config, name, start_node, until, values};

/// The end of a replica's log, whether it leads or not.
async fn log_end(client: &Client) -> i64 {
    let mut partition = ListOffsetsPartition::default();
    (partition.timestamp, partition.current_leader_epoch) = (-1, -1);
    let topic = ListOffsetsTopic::default().with_name(name("t")).with_partitions(vec![partition]);
    let request = ListOffsetsRequest::default().with_replica_id((-2).into()).with_topics(vec![topic]);
    match client.call(7, request).await {
        ResponseKind::ListOffsets(response) => response.topics[0].partitions[0].offset,
        other => panic!("{other:?}"),
    }
}

async fn isr_size(client: &Client) -> usize {
    client.metadata("t", false).await.topics[0].partitions[0].isr_nodes.len()
}

async fn a_replica_waits_while(list: &'static str, rate: &'static str) {
    // One batch per fetch, and none after the first.
    let mut config = Config { replica_fetch_max_bytes: 1, ..config() };
    config.set("replication.quota.window.num", "1000").unwrap();
    config.given.insert(rate, "0".into());
    let first = start_node(1, None, config.clone()).await;
    let second = start_node(2, Some(&first), config.clone()).await;
    first.ready(2).await;
    let client = Client::connect(first.address()).await;
    assert_eq!(client.create("t", 1, 2).await, 0);
    second.shutdown().await;
    for offset in 0..5 {
        let written = async || (client.produce("t", 0, 1, values(&["a"])).await == (0, offset)).then_some(());
        until("a record is written", written).await;
    }
    assert_eq!(alter(&client, (2, "t"), 0, (list, Some("0:1,0:2"))).await.0, 0);
    // The response does not say that the leader has applied the list. It has once it serves a later topic.
    assert_eq!(client.create("later", 1, 1).await, 0);
    let served = async || (client.produce("later", 0, 1, values(&["a"])).await.0 == 0).then_some(());
    until("the leader has the list", served).await;
    let second = start_node(2, Some(&first), config).await;
    let follower = Client::connect(second.address()).await;
    until("a batch was copied", async || (log_end(&follower).await == 1).then_some(())).await;
    tokio::time::sleep(Duration::from_millis(500)).await;
    assert_eq!((log_end(&follower).await, isr_size(&client).await), (1, 1), "{list}");
    assert_eq!(alter(&client, (2, "t"), 1, (list, None)).await.0, 0);
    until("the replica is in sync", async || (isr_size(&client).await == 2).then_some(())).await;
    assert_eq!(log_end(&follower).await, 5);
    second.shutdown().await;
    first.shutdown().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn throttled_leaders_withhold_records() {
    a_replica_waits_while("leader.replication.throttled.replicas", "leader.replication.throttled.rate").await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn throttled_followers_pause() {
    a_replica_waits_while("follower.replication.throttled.replicas", "follower.replication.throttled.rate").await;
}
