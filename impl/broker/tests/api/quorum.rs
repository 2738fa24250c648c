//! A controller's metadata folder across restarts: snapshots, damage, interrupted work, upgrades and metadata.log.dir.

use std::fs;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use bellwether_broker::{Cluster, Config, Node, TraceSink};
use bellwether_trace::{Event, TopicId};
use bellwether_wire::batch::{self, SnapshotFile, VoterRecord};
use bellwether_wire::messages::{VoteRequest, vote_request};
use bellwether_wire::{ResponseError, ResponseKind};

use crate::common::{Client, config, name, start, start_traced, until};

const FOLDER: &str = "__cluster_metadata-0";
const FIRST_SEGMENT: &str = "00000000000000000000.log";
const CLUSTER: &str = "uYXPdA6USiaTlv1rSy06tQ";

const ALWAYS_SNAPSHOT: (&str, &str) = ("metadata.log.max.record.bytes.between.snapshots", "1");
const NO_RETENTION: (&str, &str) = ("metadata.max.retention.bytes", "0");

fn on_disk(dir: &Path, settings: &[(&str, &str)]) -> Config {
    let mut config = Config { log_dir: Some(dir.to_owned()), ..config() };
    settings.iter().for_each(|(name, value)| config.set(name, value).unwrap());
    config
}

fn in_two(data: &Path, metadata: &Path) -> Config {
    on_disk(data, &[("metadata.log.dir", metadata.to_str().unwrap())])
}

/// Starts a cluster, checks that it has the `known` topics, creates another, and stops it.
async fn run(nodes: usize, config: &Config, known: &[&str], new: &str) {
    let cluster = start(nodes, config).await;
    let client = Client::connect(cluster.nodes()[0].address()).await;
    for topic in known {
        assert_eq!(client.create(topic, 1, 1).await, ResponseError::TopicAlreadyExists.code(), "{topic}");
    }
    assert_eq!(client.create(new, 1, 1).await, 0);
    cluster.shutdown().await;
}

async fn assert_refused(config: &Config, expected: &str) {
    let error = Cluster::start(1, config, Arc::new(TraceSink::off())).await.err().expect(expected).to_string();
    assert!(error.contains(expected), "{error}");
}

fn snapshot_in(folder: &Path) -> PathBuf {
    let files = fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path());
    let mut snapshots: Vec<_> = files.filter(|path| path.extension().is_some_and(|e| e == "checkpoint")).collect();
    assert_eq!(snapshots.len(), 1, "{snapshots:?}");
    snapshots.remove(0)
}

/// Changes a byte in the first record of a file.
fn damage(path: &Path) {
    let mut bytes = fs::read(path).unwrap();
    bytes[batch::HEADER_LEN + 5] ^= 1;
    fs::write(path, bytes).unwrap();
}

fn write_meta(dir: &Path, cluster: &str, directory: u128) {
    fs::create_dir_all(dir).unwrap();
    let text = format!("version=1\nnode.id=1\ncluster.id={cluster}\ndirectory.id={}\n", TopicId(directory));
    fs::write(dir.join("meta.properties"), text).unwrap();
}

/// Replaces everything in the folder, except for snapshots, with this segment.
fn replace_log(folder: &Path, segment: &[u8]) {
    fs::create_dir_all(folder).unwrap();
    for path in fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path()) {
        if path.extension().is_none_or(|extension| extension != "checkpoint") {
            fs::remove_file(path).unwrap();
        }
    }
    fs::write(folder.join(FIRST_SEGMENT), segment).unwrap();
}

/// A segment of format 1 with the topic "old".
fn json_segment() -> Vec<u8> {
    let records = [
        r#"{"type":"cluster","id":"uYXPdA6USiaTlv1rSy06tQ"}"#,
        r#"{"type":"topic","name":"old","id":"jPY7TlQVQoW16wdHX7xDiA","configs":{"retention.ms":"5"}}"#,
    ];
    let mut bytes = batch::build(&records.map(|json| (None, Some(json.into()), 0)), -1, -1, -1).to_vec();
    let stamp = batch::stamp(&batch::parse_header(&bytes).unwrap(), 0, 1);
    bytes[..stamp.len()].copy_from_slice(&stamp);
    bytes
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn after_retention_a_start_needs_an_intact_snapshot() {
    let dir = tempfile::tempdir().unwrap();
    let (config, folder) = (on_disk(dir.path(), &[ALWAYS_SNAPSHOT, NO_RETENTION]), dir.path().join(FOLDER));
    let cluster = start(1, &config).await;
    until("retention", async || (!folder.join(FIRST_SEGMENT).exists()).then_some(())).await;
    cluster.shutdown().await;
    run(1, &config, &[], "a").await;
    run(1, &config, &["a"], "b").await;
    let snapshot = snapshot_in(&folder);
    damage(&snapshot);
    assert_refused(&config, snapshot.to_str().unwrap()).await;
    fs::remove_file(snapshot).unwrap();
    assert_refused(&config, "no snapshot reaches that far").await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn damage_before_the_snapshot_does_not_cost_the_records_after_it() {
    let dir = tempfile::tempdir().unwrap();
    let (config, folder) = (on_disk(dir.path(), &[]), dir.path().join(FOLDER));
    for topic in ["a", "b"] {
        run(1, &on_disk(dir.path(), &[ALWAYS_SNAPSHOT]), &[], topic).await;
    }
    run(1, &config, &[], "tail").await;
    damage(&folder.join(FIRST_SEGMENT));
    fs::remove_file(folder.join(".clean-shutdown")).unwrap();
    run(1, &config, &["a", "b", "tail"], "c").await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_start_completes_the_installation_of_a_snapshot() {
    let dir = tempfile::tempdir().unwrap();
    let (config, folder) = (on_disk(dir.path(), &[]), dir.path().join(FOLDER));
    run(1, &config, &[], "a").await;
    let outdated = fs::read(folder.join(FIRST_SEGMENT)).unwrap();
    run(1, &config, &[], "b").await;
    run(1, &on_disk(dir.path(), &[ALWAYS_SNAPSHOT]), &[], "c").await;
    replace_log(&folder, &outdated);
    run(1, &config, &["a", "b"], "d").await;
    assert!(!folder.join(FIRST_SEGMENT).exists());
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_upgrade_survives_a_crash_before_and_after_its_snapshot() {
    let dir = tempfile::tempdir().unwrap();
    let (config, folder) = (on_disk(dir.path(), &[]), dir.path().join(FOLDER));
    replace_log(&folder, &json_segment());
    fs::write(folder.join("00000000000000000002-0000000001.checkpoint.tmp"), "unfinished").unwrap();
    start(1, &config).await.shutdown().await;
    assert!(snapshot_in(&folder).exists() && !folder.join(FIRST_SEGMENT).exists());
    replace_log(&folder, &json_segment());
    run(1, &config, &["old"], "a").await;
    run(1, &config, &["old", "a"], "b").await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_former_broker_never_votes_for_an_empty_log() {
    // The only controller that it knows never responds.
    let silent = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
    let address = silent.local_addr().unwrap().to_string();
    let settings = [
        ("controller.quorum.bootstrap.servers", &*address),
        ("controller.quorum.auto.join.enable", "true"),
        ("controller.listener.names", "CONTROLLER"),
        ("listeners", "PLAINTEXT://127.0.0.1:0,CONTROLLER://127.0.0.1:0"),
    ];
    let partition = vote_request::PartitionData::default().with_replica_id(2.into()).with_pre_vote(true);
    let topic = vote_request::TopicData::default().with_topic_name(name("__cluster_metadata"));
    let request = VoteRequest::default().with_topics(vec![topic.with_partitions(vec![partition])]);
    for was_broker in [false, true] {
        let dir = tempfile::tempdir().unwrap();
        write_meta(dir.path(), CLUSTER, 101);
        if was_broker {
            // This is all that a broker without partitions leaves on disk when it is killed.
            fs::write(dir.path().join(".lock"), "").unwrap();
        }
        for start in 1..=2 {
            let config = on_disk(dir.path(), &settings);
            let node = Node::start(config, Arc::new(TraceSink::off())).await.unwrap();
            let client = Client::connect(&node.voter().unwrap().address).await;
            let ResponseKind::Vote(response) = client.call(2, request.clone()).await else { panic!("another API") };
            assert_eq!(response.topics[0].partitions[0].vote_granted, !was_broker, "start {start}");
            node.shutdown().await;
        }
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_directory_opens_with_more_or_fewer_nodes() {
    let dir = tempfile::tempdir().unwrap();
    let (data, metadata) = (dir.path().join("data"), dir.path().join("metadata"));
    let topics = ["a", "b", "c", "d"];
    for (round, nodes) in [2, 3, 5, 2].into_iter().enumerate() {
        run(nodes, &in_two(&data, &metadata), &topics[..round], topics[round]).await;
    }
    let has_folder = |dir: &Path| [1, 3, 4].map(|id| dir.join(format!("node-{id}")).join(FOLDER).exists());
    assert_eq!((has_folder(&metadata), has_folder(&data)), ([true, true, false], [false; 3]));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_formatted_metadata_directory_identifies_the_voter() {
    let dir = tempfile::tempdir().unwrap();
    let [data, metadata, other] = ["data", "metadata", "other"].map(|name| dir.path().join(name));
    write_meta(&data, CLUSTER, 101);
    write_meta(&metadata, CLUSTER, 102);
    let voter = VoterRecord { id: 1, directory: 102, listeners: Vec::new() };
    let formatted = SnapshotFile { voters: Some(vec![voter]), values: Vec::new() }.encode(0, 0).unwrap();
    fs::create_dir(metadata.join(FOLDER)).unwrap();
    fs::write(metadata.join(FOLDER).join("00000000000000000000-0000000000.checkpoint"), formatted).unwrap();

    let sink = Arc::new(TraceSink::memory());
    let cluster = start_traced(1, &in_two(&data, &metadata), sink.clone()).await;
    assert_refused(&in_two(&other, &metadata), "another process uses it").await;
    cluster.shutdown().await;
    assert!(sink.take().iter().any(|line| matches!(&line.event, Event::QuorumStart(s) if s.replica.directory == 102)));
    write_meta(&other, "another", 103);
    assert_refused(&in_two(&other, &metadata), "it belongs to cluster another").await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_log_stays_in_the_data_directory_until_it_is_moved() {
    let dir = tempfile::tempdir().unwrap();
    let (data, metadata) = (dir.path().join("data"), dir.path().join("metadata"));
    let config = in_two(&data, &metadata);
    replace_log(&data.join(FOLDER), &json_segment());
    fs::create_dir_all(metadata.join(FOLDER)).unwrap();
    run(1, &config, &["old"], "a").await;
    run(1, &in_two(&data, &data.join(".")), &["a"], "b").await;

    fs::rename(data.join(FOLDER), metadata.join(FOLDER)).unwrap();
    fs::copy(data.join("meta.properties"), metadata.join("meta.properties")).unwrap();
    run(1, &config, &["old", "b"], "c").await;
    fs::create_dir(data.join(FOLDER)).unwrap();
    assert_refused(&config, "has a metadata log too").await;
}
