//! A node's life cycle: start, stop, restart with its data directory, and invalid input on its port.

use std::fs;
use std::io::{Read, Write};
use std::path::Path;
use std::sync::Arc;
use std::time::Duration;

use bellwether_broker::{Cluster, Config, Listener, Node, StartError, TraceSink};
use bellwether_env::sim::Rng;
use bellwether_trace::{Event, TopicPartition};
use bellwether_wire::ResponseError;

use crate::common::{Client, config, connect_raw, start, start_node, start_traced, until, values};

const TIMEOUT: Duration = Duration::from_secs(10);

fn on_disk(dir: &Path) -> Config {
    Config { log_dir: Some(dir.to_path_buf()), ..config() }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_restart_keeps_topics_and_records() {
    let dir = tempfile::tempdir().unwrap();
    for nodes in [1, 3] {
        let config = on_disk(&dir.path().join(nodes.to_string()));
        let cluster = start(nodes, &config).await;
        let client = Client::connect(cluster.nodes()[0].address()).await;
        assert_eq!(client.create("t", 2, nodes as i16).await, 0);
        let leader = Client::to_leader(&cluster, "t", 1).await;
        assert_eq!(leader.produce("t", 1, -1, values(&["a", "b"])).await, (0, 0));
        cluster.shutdown().await;
        let first =
            if nodes == 1 { config.log_dir.clone().unwrap() } else { config.log_dir.clone().unwrap().join("node-1") };
        for folder in ["t-0", "t-1", "__cluster_metadata-0"] {
            assert!(first.join(folder).join(".clean-shutdown").exists(), "{folder} was closed cleanly");
        }

        let sink = Arc::new(TraceSink::memory());
        let cluster = start_traced(nodes, &config, sink.clone()).await;
        let leader = Client::to_leader(&cluster, "t", 1).await;
        assert_eq!(leader.read("t", 1, 2).await, ["a", "b"]);
        assert_eq!(leader.produce("t", 1, -1, values(&["c"])).await, (0, 2));
        cluster.shutdown().await;

        let lines = sink.take();
        assert!(lines.iter().enumerate().all(|(i, line)| line.s == i as u64), "numbered without gaps");
        assert!(lines.windows(2).all(|w| w[0].l < w[1].l), "the clock grows");
        for node in 1..=nodes as i32 {
            let first = lines.iter().find(|l| l.n == node).map(|l| &l.event);
            let Some(Event::Start { logs, clean: true }) = first else { panic!("node {node} starts with {first:?}") };
            let log = logs.iter().find(|l| l.tp.partition == 1).expect("the log was recovered");
            let has_metadata = |event: &Event| matches!(event, Event::QuorumStart(found) if found.log.offset > 0);
            assert!(lines.iter().any(|l| l.n == node && has_metadata(&l.event)), "every node is a controller");
            // A clean stop checkpoints the high watermark. A follower learns it one fetch later than the leader.
            assert_eq!((logs.len(), log.log_end), (2, 2));
            assert!(nodes > 1 || log.high_watermark == 2);
        }
        assert_eq!(lines.last().map(|l| &l.event), Some(&Event::End { events: lines.len() as u64 - 1 }));
    }
}

/// Stops a node with two records cleanly, changes its directory, and starts it again. Returns whether the stop counts as
/// clean, and the ends of the logs.
async fn restart_after(change: impl FnOnce(&Path)) -> (bool, Vec<i64>) {
    let dir = tempfile::tempdir().unwrap();
    let config = on_disk(dir.path());
    let cluster = start(1, &config).await;
    let client = Client::connect(cluster.nodes()[0].address()).await;
    assert_eq!(client.create("t", 1, 1).await, 0);
    let leader = Client::to_leader(&cluster, "t", 0).await;
    assert_eq!(leader.produce("t", 0, -1, values(&["a"])).await, (0, 0));
    assert_eq!(leader.produce("t", 0, -1, values(&["b"])).await, (0, 1));
    cluster.shutdown().await;
    change(dir.path());

    let sink = Arc::new(TraceSink::memory());
    let cluster = start_traced(1, &config, sink.clone()).await;
    cluster.shutdown().await;
    let first = sink.take().into_iter().map(|l| l.event).next();
    let Some(Event::Start { logs, clean }) = first else { panic!("the node starts with {first:?}") };
    (clean, logs.iter().filter(|l| l.tp != TopicPartition::METADATA).map(|l| l.log_end).collect())
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_stop_does_not_count_as_clean_if_a_log_was_truncated() {
    let truncate = |dir: &Path| {
        let segment = fs::OpenOptions::new().write(true).open(dir.join("t-0/00000000000000000000.log")).unwrap();
        segment.set_len(segment.metadata().unwrap().len() - 1).unwrap();
    };
    assert_eq!(restart_after(truncate).await, (false, vec![1]));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_stop_does_not_count_as_clean_if_a_log_is_missing() {
    assert_eq!(restart_after(|_| {}).await, (true, vec![2]));
    assert_eq!(restart_after(|dir| fs::remove_dir_all(dir.join("t-0")).unwrap()).await, (false, vec![]));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_stop_does_not_count_as_clean_if_a_log_is_missing_with_the_checkpoints_that_list_it() {
    let remove = |dir: &Path| {
        fs::remove_dir_all(dir.join("t-0")).unwrap();
        fs::remove_file(dir.join("replication-offset-checkpoint")).unwrap();
        fs::remove_file(dir.join("recovery-point-offset-checkpoint")).unwrap();
    };
    assert_eq!(restart_after(remove).await, (false, vec![]));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn invalid_input_does_not_affect_other_connections() {
    let cluster = start(1, &config()).await;
    let address = cluster.nodes()[0].address().clone();
    let good = Client::connect(&address).await;
    assert_eq!(good.create("t", 1, 1).await, 0);
    // Frames of random bytes, frames that start like requests, lengths without bytes, and partial frames.
    let mut rng = Rng::new(0);
    for round in 0..300u64 {
        let mut stream = connect_raw(&address, TIMEOUT);
        let mut body: Vec<u8> = (0..rng.below(200)).map(|_| rng.next() as u8).collect();
        if round % 3 == 0 {
            // A supported API and version, followed by nonsense.
            let head = [0, rng.below(64) as u8, 0, rng.below(14) as u8, 0, 0, 0, 1, 0xff, 0xff];
            body.splice(0..0, head);
        }
        let length = match round % 5 {
            0 => -1,
            1 => i32::MAX,
            2 => body.len() as i32 + 50,
            _ => body.len() as i32,
        };
        let mut frame = length.to_be_bytes().to_vec();
        frame.extend(body);
        let _ = stream.write_all(&frame);
        if round % 2 == 0 {
            let _ = stream.close_write();
            assert!(stream.wait_closed(TIMEOUT).is_ok(), "the connection of round {round} hangs");
        }
    }
    assert_eq!(good.produce("t", 0, 1, values(&["a"])).await, (0, 0));
    let late = Client::connect(&address).await;
    assert_eq!(late.read("t", 0, 1).await, ["a"]);
    cluster.shutdown().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn newer_clients_get_the_supported_versions_in_version_0() {
    let cluster = start(1, &config()).await;
    let address = cluster.nodes()[0].address();
    let mut stream = connect_raw(address, TIMEOUT);
    // ApiVersions version 99, correlation id 7, no client id, no tags.
    stream.write_all(&[0, 0, 0, 11, 0, 18, 0, 99, 0, 0, 0, 7, 0xff, 0xff, 0]).unwrap();
    let mut response = [0; 20];
    stream.read_exact(&mut response).unwrap();
    // Length 16, correlation id 7, error 35, one entry: key 18, versions 0 to 4.
    assert_eq!(response, [0, 0, 0, 16, 0, 0, 0, 7, 0, 35, 0, 0, 0, 1, 0, 18, 0, 0, 0, 5]);
    // The connection stays open. An unsupported API closes it.
    stream.write_all(&[0, 0, 0, 10, 0, 18, 0, 0, 0, 0, 0, 8, 0xff, 0xff]).unwrap();
    let mut head = [0; 10];
    stream.read_exact(&mut head).unwrap();
    assert_eq!(head[4..], [0, 0, 0, 8, 0, 0]);
    stream.write_all(&[0, 0, 0, 10, 0, 42, 0, 0, 0, 0, 0, 9, 0xff, 0xff]).unwrap();
    stream.read_to_end(&mut Vec::new()).unwrap();
    cluster.shutdown().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn startup_failures_have_clear_messages() {
    let dir = tempfile::tempdir().unwrap();
    let first = start(1, &on_disk(dir.path())).await;
    let refused = |config: Config| async move {
        match Cluster::start(1, &config, Arc::new(TraceSink::off())).await {
            Ok(_) => panic!("it starts"),
            Err(error) => error,
        }
    };
    let taken = vec![Listener::plaintext(first.nodes()[0].address().clone())];
    assert!(matches!(refused(Config { listeners: taken, ..config() }).await, StartError::Listen(..)));
    let error = refused(on_disk(dir.path())).await.to_string();
    assert!(error.contains("another process uses it"), "{error}");
    first.shutdown().await;
    let file = dir.path().join("file");
    fs::write(&file, "").unwrap();
    assert!(matches!(refused(on_disk(&file)).await, StartError::DataDir(..)));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn stopping_is_fast() {
    let cluster = start(3, &config()).await;
    let client = Client::connect(cluster.nodes()[0].address()).await;
    assert_eq!(client.create("t", 10, 3).await, 0);
    let began = std::time::Instant::now();
    cluster.shutdown().await;
    assert!(began.elapsed() < Duration::from_secs(2));
    assert!(client.is_closed().await);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_disk_failure_takes_only_its_partition_offline() {
    let dir = tempfile::tempdir().unwrap();
    // Every batch starts a new segment, which cannot be created in a missing folder.
    let cluster = start(1, &Config { segment_bytes: 100, ..on_disk(dir.path()) }).await;
    let client = Client::connect(cluster.nodes()[0].address()).await;
    assert_eq!(client.create("t", 2, 1).await, 0);
    assert_eq!(client.produce("t", 0, -1, values(&["a"])).await, (0, 0));
    fs::remove_dir_all(dir.path().join("t-0")).unwrap();
    let failed = ResponseError::KafkaStorageError.code();
    assert_eq!(client.produce("t", 0, -1, values(&["b"])).await, (failed, -1));
    assert_eq!(client.produce("t", 0, 1, values(&["b"])).await, (failed, -1));
    assert_eq!(client.fetch("t", 0, 0, Duration::from_secs(5)).await.error, failed);
    assert_eq!(client.list("t", 0, -1).await.0, failed);
    assert_eq!(client.produce("t", 1, -1, values(&["c"])).await, (0, 0));
    assert_eq!(client.read("t", 1, 1).await, ["c"]);
    cluster.shutdown().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_replica_whose_disk_fails_leaves_the_isr_without_lagging_first() {
    let dirs = [(); 3].map(|()| tempfile::tempdir().unwrap());
    let config =
        |dir: &tempfile::TempDir| Config { segment_bytes: 100, replica_lag_ms: 600_000, ..on_disk(dir.path()) };
    let first = start_node(1, None, config(&dirs[0])).await;
    let others =
        [start_node(2, Some(&first), config(&dirs[1])).await, start_node(3, Some(&first), config(&dirs[2])).await];
    first.ready(3).await;
    let nodes = [&first, &others[0], &others[1]];
    let client = Client::connect(first.address()).await;
    assert_eq!(client.create("t", 1, 3).await, 0);
    let write = async || {
        let leader = Client::connect(nodes[client.leader("t", 0).await as usize - 1].address()).await;
        (leader.produce("t", 0, -1, values(&["a"])).await.0 == 0).then_some(())
    };
    until("the first write", write).await;

    let leader = client.leader("t", 0).await;
    let follower = leader % 3 + 1;
    for (failed, in_sync) in [(follower, 2), (leader, 1)] {
        fs::remove_dir_all(dirs[failed as usize - 1].path().join("t-0")).unwrap();
        tokio::time::timeout(TIMEOUT, until("a write", write)).await.unwrap();
        let isr = async || client.metadata("t", false).await.topics[0].partitions[0].isr_nodes.len();
        until("a smaller ISR", async || (isr().await == in_sync).then_some(())).await;
    }
}

/// Each new cluster has its own id, returned by Metadata. A broker that has joined one cluster cannot join another.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_broker_belongs_to_one_cluster() {
    let dir = tempfile::tempdir().unwrap();
    let node = async |name: &str, controller: Option<&Node>| {
        let node_id = if controller.is_none() { 1 } else { 2 };
        let mut config = Config { node_id, controller: controller.is_none(), ..on_disk(&dir.path().join(name)) };
        config.voters = controller.and_then(|c| c.voter().cloned()).into_iter().collect();
        Node::start(config, Arc::new(TraceSink::off())).await.unwrap()
    };
    let cluster_id = async |node: &Node| Client::connect(node.address()).await.metadata("t", false).await.cluster_id;
    let (first, second) = (node("first", None).await, node("second", None).await);
    let broker = node("broker", Some(&first)).await;
    first.ready(2).await;
    let (one, other) = (cluster_id(&first).await.unwrap(), cluster_id(&second).await.unwrap());
    assert_eq!((cluster_id(&broker).await.as_ref(), one.len()), (Some(&one), 22));
    assert_ne!(one, other);
    broker.shutdown().await;
    first.shutdown().await;

    let broker = node("broker", Some(&second)).await;
    assert!(tokio::time::timeout(Duration::from_millis(500), broker.ready(1)).await.is_err(), "it is rejected");
    broker.shutdown().await;
    let first = node("first", None).await;
    let broker = node("broker", Some(&first)).await;
    first.ready(2).await;
    assert_eq!(cluster_id(&broker).await, Some(one), "the same as before");
    for node in [broker, first, second] {
        node.shutdown().await;
    }
}
