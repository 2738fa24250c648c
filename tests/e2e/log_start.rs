//! Log starts advance: retention and DeleteRecords run while brokers are killed. The oracle accepts every step, even if
//! a follower's log ends below its leader's start.

use std::path::PathBuf;
use std::time::Duration;

use bellwether_client::{Acks, Client, ClientConfig, EARLIEST, LATEST};
use bellwether_oracle::reader::read_runs;
use bellwether_oracle::validate_files;
use bellwether_trace::{Event, FetchEffect};
use bellwether_wire::batch;
use bellwether_workload::cluster::{Cluster, ClusterSpec};
use bytes::Bytes;

use crate::support::{BELLWETHER, launch_broker, stop};

const TOPIC: &str = "short";
const WITHIN: Duration = Duration::from_secs(30);

async fn write(client: &Client, from: usize, batches: usize) {
    for i in from..from + batches {
        let value = Some(Bytes::from(format!("{i:0100}")));
        let records = vec![(None, value, 1_700_000_000_000); 3];
        let batch = batch::build(&records, -1, -1, -1);
        // A broker that has just returned may not be ready yet.
        let deadline = tokio::time::Instant::now() + WITHIN;
        while let Err(error) = client.produce_batch(TOPIC, 0, Acks::All, batch.clone()).await {
            assert!(error.is_retriable() && tokio::time::Instant::now() < deadline, "{error}");
            client.wait_for_topic(TOPIC, WITHIN, |t| t.partitions.values().all(|p| p.leader.is_some())).await.unwrap();
        }
    }
}

#[test]
fn the_oracle_accepts_advancing_log_starts_and_followers_that_reset() {
    let dir = tempfile::tempdir().unwrap();
    let runtime = tokio::runtime::Builder::new_multi_thread().worker_threads(1).enable_all().build().unwrap();
    let mut spec = ClusterSpec::new(BELLWETHER, dir.path());
    let often = ["log.retention.check.interval.ms=50", "log.initial.task.delay.ms=0"];
    spec.arguments.extend(often.iter().flat_map(|c| ["-c".to_owned(), (*c).to_owned()]));
    let mut cluster = runtime.block_on(Cluster::start(spec)).unwrap();
    runtime.block_on(async {
        let client = Client::connect(&cluster.bootstrap(), ClientConfig::default()).await.unwrap();
        let configs = [("segment.bytes", "2000"), ("retention.ms", "-1"), ("min.insync.replicas", "2")];
        client.create_topic(TOPIC, 1, 3, &configs).await.unwrap();
        write(&client, 0, 20).await;
        // While a broker is down, more than its whole log is deleted, so it cannot continue from its log end.
        let leader = client.metadata().topics[TOPIC].partitions[&0].leader.unwrap();
        let away = 1 + leader % 3;
        cluster.kill(away).unwrap();
        client.wait_for_topic(TOPIC, WITHIN, |t| t.partitions.values().all(|p| p.isr.len() == 2)).await.unwrap();
        write(&client, 20, 20).await;
        client.alter_config(TOPIC, "retention.bytes", Some("3000")).await.unwrap();
        let deadline = tokio::time::Instant::now() + WITHIN;
        while client.list_offset(TOPIC, 0, EARLIEST).await.unwrap() < 61 {
            assert!(tokio::time::Instant::now() < deadline, "retention deletes nothing");
            tokio::time::sleep(Duration::from_millis(50)).await;
        }
        cluster.restart(away).await.unwrap();
        client.wait_for_topic(TOPIC, WITHIN, |t| t.partitions.values().all(|p| p.isr.len() == 3)).await.unwrap();
        // Delete up to the middle of a batch, and then kill and restart every broker once more.
        let end = client.list_offset(TOPIC, 0, LATEST).await.unwrap();
        assert_eq!(client.delete_records(TOPIC, 0, end - 2).await.unwrap(), end - 2);
        for node in [1, 2, 3] {
            cluster.kill(node).unwrap();
            cluster.restart(node).await.unwrap();
            client.wait_for_topic(TOPIC, WITHIN, |t| t.partitions.values().all(|p| p.isr.len() == 3)).await.unwrap();
        }
        write(&client, 40, 5).await;
        assert_eq!(client.list_offset(TOPIC, 0, LATEST).await.unwrap(), end + 15);
    });
    runtime.block_on(cluster.stop()).unwrap();
    let (events, moved, anew) = assert_accepted(cluster.traces());
    assert!(moved >= 5 && anew >= 1, "{moved} log starts, {anew} resets");
    println!("{events} events valid, {moved} of them log starts, and a follower was reset {anew} times");
}

/// A new replica starts where its leader's log does, like one that was down. BELLWETHER_KEEP names a file to save the
/// trace to.
#[test]
fn a_new_replica_starts_where_its_leaders_log_does() {
    let dir = tempfile::tempdir().unwrap();
    let trace = dir.path().join("trace.ndjson");
    let mut args = vec!["--nodes", "3", "--listen", "127.0.0.1:0", "--test-timeouts", "--trace"];
    args.extend([
        trace.to_str().unwrap(),
        "-c",
        "log.initial.task.delay.ms=0",
        "-c",
        "auto.leader.rebalance.enable=false",
    ]);
    let broker = launch_broker(&args);
    let runtime = tokio::runtime::Builder::new_multi_thread().worker_threads(1).enable_all().build().unwrap();
    runtime.block_on(async {
        let bootstrap = broker.addresses();
        let client = Client::connect(&bootstrap, ClientConfig::default()).await.unwrap();
        client.create_topic(TOPIC, 1, 2, &[("retention.ms", "-1")]).await.unwrap();
        write(&client, 0, 4).await;
        // In the middle of the third batch.
        assert_eq!(client.delete_records(TOPIC, 0, 7).await.unwrap(), 7);
        let topic =
            client.wait_for_topic(TOPIC, WITHIN, |t| t.partitions.values().all(|p| p.isr.len() == 2)).await.unwrap();
        let mut replicas = topic.partitions[&0].replicas.clone();
        replicas.extend([1, 2, 3].iter().filter(|id| !topic.partitions[&0].replicas.contains(id)));
        client.reassign(TOPIC, 0, Some(&replicas)).await.unwrap();
        client.wait_for_topic(TOPIC, WITHIN, |t| t.partitions.values().all(|p| p.isr.len() == 3)).await.unwrap();
        write(&client, 4, 1).await;
        assert_eq!(client.delete_records(TOPIC, 0, -1).await.unwrap(), 15);
        write(&client, 5, 1).await;
        assert_eq!(client.list_offset(TOPIC, 0, EARLIEST).await.unwrap(), 15);
    });
    stop(broker);
    let (events, moved, anew) = assert_accepted(std::slice::from_ref(&trace));
    // The log start moves on two replicas for the first deletion, and on three for the second.
    assert_eq!((moved, anew), (5, 1), "{events} events");
    if let Some(keep) = std::env::var_os("BELLWETHER_KEEP") {
        std::fs::copy(&trace, keep).unwrap();
    }
}

/// Asserts that the oracle accepts the traces. Returns three counts: all events, moves of a log start, and resets of a
/// follower's log.
fn assert_accepted(traces: &[PathBuf]) -> (u64, usize, usize) {
    let verdicts = validate_files(traces).unwrap();
    assert_eq!(verdicts.iter().map(|v| v.rejected_at.clone()).collect::<Vec<_>>(), [None]);
    let events: u64 = verdicts.iter().map(bellwether_oracle::Verdict::events).sum();
    let runs = read_runs(traces).unwrap();
    let lines = runs.iter().flat_map(|run| run.as_ref().unwrap().lines());
    let (mut moved, mut anew) = (0, 0);
    for (_, line) in lines {
        moved += usize::from(matches!(line.event, Event::LogStart { .. }));
        anew += usize::from(matches!(line.event, Event::Fetched { effect: FetchEffect::BegunAnew, .. }));
    }
    (events, moved, anew)
}
