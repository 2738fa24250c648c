//! A full or slow disk affects only the requests that need it.
#![cfg(unix)]

use std::io::Write;
use std::os::unix::fs::PermissionsExt;
use std::path::Path;
use std::process::Command;
use std::time::{Duration, Instant};

use bellwether_client::{self as client, Acks, Client, ClientConfig, Producer, ProducerConfig};
use bellwether_oracle::reader::read_runs;
use bellwether_oracle::{Rules, judge};
use bellwether_wire::ResponseError;
use bellwether_workload::cluster::{Cluster, ClusterSpec};
use bellwether_workload::launcher::Process;

use crate::common::assert_valid;
use crate::support::{BELLWETHER, launch, run, skipped, stop};

/// Maximum size of broker 1's files, in blocks of 512 bytes. A write beyond it fails, as on a full disk.
const BLOCKS: u32 = 1_000;

/// A program like `bellwether`, except that broker 1 has this limit while the file `full` exists. It ignores the signal
/// sent at the limit, since a full disk sends none.
fn limited(dir: &Path) -> std::path::PathBuf {
    std::fs::write(dir.join("full"), "").unwrap();
    let script = dir.join("limited.sh");
    let limit = format!("[ -e '{}' ] && trap '' XFSZ && ulimit -f {BLOCKS}", dir.join("full").display());
    let text = format!("#!/bin/sh\ncase \"$*\" in *'--node-id 1 '*) {limit};; esac\nexec '{BELLWETHER}' \"$@\"\n");
    std::fs::write(&script, text).unwrap();
    std::fs::set_permissions(&script, std::fs::Permissions::from_mode(0o755)).unwrap();
    script
}

/// Sets the maximum size of a process's files, including that of its standard error. A write beyond it fails, as on a
/// full disk. The process must ignore the signal sent at the limit, since a full disk sends none.
fn limit_files(process: &Process, bytes: Option<u64>) {
    let soft = bytes.map_or("unlimited".to_string(), |bytes| bytes.to_string());
    run(Command::new("prlimit").args(["--pid", &process.id().to_string(), &format!("--fsize={soft}:")]));
}

fn values(from: usize, count: usize) -> Vec<String> {
    (from..from + count).map(|n| format!("{n} {}", "x".repeat(10_000))).collect()
}

/// The partition of a topic that is led by this broker.
async fn led_by(client: &Client, topic: &str, leader: i32) -> i32 {
    let whole = |t: &client::Topic| t.partitions.values().all(|p| p.isr.len() == 3);
    let topic = client.wait_for_topic(topic, Duration::from_secs(20), whole).await.unwrap();
    *topic.partitions.iter().find(|(_, p)| p.leader == Some(leader)).unwrap().0
}

async fn assert_kept(client: &Client, partition: i32, sent: &[String]) {
    let read = client.read_all("full", partition).await.unwrap();
    let read: Vec<_> = read.iter().map(|r| String::from_utf8_lossy(r.value.as_deref().unwrap_or_default())).collect();
    assert!(read == sent, "{} records, but {} were sent", read.len(), sent.len());
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_full_disk_only_affects_partitions_that_need_space() {
    let dir = tempfile::tempdir().unwrap();
    let config = vec![("min.insync.replicas".to_string(), "2".to_string())];
    let spec = ClusterSpec { config, ..ClusterSpec::new(limited(dir.path()), dir.path()) };
    let mut cluster = Cluster::start(spec).await.unwrap();
    let client = Client::connect(&cluster.bootstrap(), ClientConfig::default()).await.unwrap();
    for topic in ["full", "other"] {
        client.create_topic(topic, 3, 3, &[]).await.unwrap();
    }
    let (leads, follows) = (led_by(&client, "full", 1).await, led_by(&client, "full", 2).await);
    let other = led_by(&client, "other", 1).await;

    // Write 1 MB in batches of 10 KB to a partition that broker 1 leads, and to one that it follows. It only has space
    // for half of that.
    let mut producer = Producer::new(&client, ProducerConfig::idempotent());
    let sent = values(0, 100);
    for partition in [leads, follows] {
        let mut deliveries = Vec::new();
        for value in &sent {
            deliveries.push(producer.send("full", partition, vec![value.clone().into()]).await);
        }
        for delivery in deliveries {
            delivery.outcome().await.expect("another broker accepts it");
        }
        assert_kept(&client, partition, &sent).await;
        // Another broker takes over the leadership, and broker 1 leaves the ISR.
        let gone = |t: &client::Topic| {
            let partition = &t.partitions[&partition];
            partition.leader.is_some_and(|leader| leader != 1) && !partition.isr.contains(&1)
        };
        client.wait_for_topic("full", Duration::from_secs(20), gone).await.unwrap();
    }

    // Broker 1 continues to serve the other partitions.
    let delivered = producer.send("other", other, vec!["still here".into()]).await.outcome().await.unwrap();
    let partition = client.refresh(&["other"]).await.unwrap().topics["other"].partitions[&other].clone();
    assert_eq!((partition.leader, partition.isr.len(), delivered.base_offset), (Some(1), 3, Some(0)));

    // Once its disk has space it rejoins, and gets every record.
    std::fs::remove_file(dir.path().join("full")).unwrap();
    cluster.kill(1).unwrap();
    cluster.restart(1).await.unwrap();
    for partition in [leads, follows] {
        let back = |t: &client::Topic| t.partitions[&partition].isr.len() == 3;
        client.wait_for_topic("full", Duration::from_secs(20), back).await.unwrap();
        assert_kept(&client, partition, &sent).await;
    }
    cluster.stop().await.unwrap();
    let runs = read_runs(cluster.traces()).unwrap();
    let verdict = judge(&runs[0], Rules::ALL);
    assert!(verdict.accepted, "{:?}", verdict.rejected_at);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_controller_with_a_full_disk_continues_once_there_is_space() {
    if Command::new("prlimit").arg("--version").output().is_err() {
        return skipped("a controller with a full disk", "that needs `prlimit`");
    }
    let dir = tempfile::tempdir().unwrap();
    let mut command = Command::new("sh");
    command.args(["-c", "trap '' XFSZ; exec \"$0\" \"$@\"", BELLWETHER, "broker", "--listen", "127.0.0.1:0"]);
    command.arg("--data-dir").arg(dir.path()).arg("--test-timeouts");
    let broker = launch(&mut command);
    let timeout = Duration::from_secs(2);
    let config = ClientConfig { retry_timeout: timeout, ..ClientConfig::default() };
    let client = Client::connect(&broker.addresses(), config).await.unwrap();
    client.create_topic("before", 1, 1, &[]).await.unwrap();
    limit_files(&broker, Some(0));
    // This takes longer than a session, but the broker is not fenced.
    let refused = client.create_topic("after", 1, 1, &[]).await.unwrap_err();
    assert!(refused.is_retriable(), "{refused}");
    limit_files(&broker, None);
    // The topic does not exist yet, unless a request that the client had given up was handled after all.
    let created = client.create_topic("after", 1, 1, &[]).await;
    let error = created.err().and_then(|e| e.broker_error());
    assert!(matches!(error, None | Some(ResponseError::TopicAlreadyExists)), "{error:?}");
    client.wait_for_topic("after", timeout, |t| t.partitions.values().all(|p| p.leader.is_some())).await.unwrap();
    let mut producer = Producer::new(&client, ProducerConfig::idempotent());
    for topic in ["before", "after"] {
        let delivered = producer.send(topic, 0, vec!["here".into()]).await.outcome().await.unwrap();
        assert_eq!(delivered.base_offset, Some(0));
    }
    stop(broker);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn retention_frees_space_on_a_full_disk() {
    let dir = tempfile::tempdir().unwrap();
    let mount = "mount -t tmpfs -o size=8m tmpfs \"$0\"";
    let alone = |script: &str| {
        let mut command = Command::new("unshare");
        command.args(["--map-root-user", "--mount", "sh", "-c", script]).arg(dir.path());
        command
    };
    if !alone(mount).status().is_ok_and(|status| status.success()) {
        return skipped("retention on a full disk", "`unshare` cannot mount a small disk here");
    }
    let mut command = alone(&format!("{mount} && exec \"$@\""));
    command.args([BELLWETHER, "broker", "--listen", "127.0.0.1:0", "--test-timeouts", "--data-dir"]).arg(dir.path());
    let soon = ["log.initial.task.delay.ms=0", "log.retention.check.interval.ms=50", "log.segment.delete.delay.ms=0"];
    for config in soon.into_iter().chain(["log.segment.bytes=500000"]) {
        command.args(["-c", config]);
    }
    let broker = launch(&mut command);
    let client = Client::connect(&broker.addresses(), ClientConfig::default()).await.unwrap();
    client.create_topic("t", 1, 1, &[]).await.unwrap();
    let mut producer = Producer::new(&client, ProducerConfig::idempotent());
    for _ in 0..40 {
        producer.send("t", 0, vec!["x".repeat(100_000).into()]).await.outcome().await.unwrap();
    }
    // Another file takes up the remaining space, down to the last byte.
    let other = Path::new("/proc").join(broker.id().to_string()).join("root");
    let other = other.join(dir.path().strip_prefix("/").unwrap()).join("other");
    let mut other = std::fs::File::create(other).unwrap();
    for size in [100_000, 1] {
        while other.write_all(&vec![0; size]).is_ok() {}
    }
    // Write more metadata than fits into the rest of a file's last page.
    for n in 0..50 {
        client.alter_config("t", "max.message.bytes", Some(&(1_000_000 + n).to_string())).await.unwrap();
    }
    client.alter_config("t", "retention.bytes", Some("1000000")).await.unwrap();
    let deadline = Instant::now() + Duration::from_secs(20);
    while client.list_offset("t", 0, client::EARLIEST).await.unwrap() < 25 {
        assert!(Instant::now() < deadline, "nothing is deleted");
        tokio::time::sleep(Duration::from_millis(20)).await;
    }
    tokio::time::sleep(Duration::from_millis(200)).await;
    let delivered = producer.send("t", 0, vec!["there is room".into()]).await.outcome().await.unwrap();
    assert_eq!(delivered.base_offset, Some(40));
    stop(broker);
}

/// A library that delays every fsync of a process by this time while the file named in SLOW_DISK exists.
fn slow_disk(dir: &Path, time: Duration) -> std::path::PathBuf {
    let (source, library) = (dir.join("slow.c"), dir.join("slow.so"));
    let micros = time.as_micros();
    let text = format!(
        r#"#include <stdlib.h>
        #include <sys/syscall.h>
        #include <unistd.h>
        static void wait_for_it() {{ if (!access(getenv("SLOW_DISK"), F_OK)) usleep({micros}); }}
        int fsync(int fd) {{ wait_for_it(); return syscall(SYS_fsync, fd); }}
        int fdatasync(int fd) {{ wait_for_it(); return syscall(SYS_fdatasync, fd); }}"#
    );
    std::fs::write(&source, text).unwrap();
    run(Command::new("cc").args(["-shared", "-fPIC", "-o"]).args([&library, &source]));
    library
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_slow_disk_only_delays_requests_that_need_it() {
    let dir = tempfile::tempdir().unwrap();
    let (slow, turn) = (dir.path().join("slow"), Duration::from_millis(700));
    let mut command = Command::new(BELLWETHER);
    command.env("LD_PRELOAD", slow_disk(dir.path(), turn)).env("SLOW_DISK", &slow);
    command.args(["broker", "--listen", "127.0.0.1:0", "-c", "log.flush.interval.messages=1", "--data-dir"]);
    let broker = launch(command.arg(dir.path().join("data")));
    let addresses = broker.addresses();
    let connect = || Client::connect(&addresses, ClientConfig::default());
    let client = connect().await.unwrap();
    let partitions = 4;
    client.create_topic("t", partitions, 1, &[]).await.unwrap();
    let mut producer = Producer::new(&client, ProducerConfig::plain(Acks::All));
    for partition in 0..partitions {
        producer.send("t", partition, vec!["first".into()]).await.outcome().await.unwrap();
    }
    std::fs::write(&slow, "").unwrap();
    let mut busy = tokio::task::JoinSet::new();
    for partition in 0..partitions {
        let (writer, reader) = (connect().await.unwrap(), connect().await.unwrap());
        busy.spawn(async move {
            let mut producer = Producer::new(&writer, ProducerConfig::idempotent());
            for _ in 0..3 {
                producer.send("t", partition, vec!["x".into()]).await.outcome().await.unwrap();
            }
        });
        // Other requests for the same partition have to wait too.
        busy.spawn(async move {
            for _ in 0..3 {
                reader.list_offset("t", partition, client::LATEST).await.unwrap();
            }
        });
    }
    let mut longest = Duration::ZERO;
    while !busy.is_empty() {
        let asked = Instant::now();
        client.refresh(&[]).await.unwrap();
        longest = longest.max(asked.elapsed());
        tokio::time::sleep(Duration::from_millis(5)).await;
        while let Some(done) = busy.try_join_next() {
            done.unwrap();
        }
    }
    assert!(longest < turn / 2, "the metadata took {longest:?}");
    // The controller's response means that the change survives a power failure.
    let asked = Instant::now();
    client.alter_config("t", "retention.ms", Some("1000000")).await.unwrap();
    assert!(asked.elapsed() >= turn, "it was not on disk after {:?}", asked.elapsed());
    std::fs::remove_file(&slow).unwrap();
    stop(broker);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_stop_that_cannot_wait_for_the_disk_leaves_a_whole_trace() {
    let dir = tempfile::tempdir().unwrap();
    let (slow, trace) = (dir.path().join("slow"), dir.path().join("trace.ndjson"));
    let mut command = Command::new(BELLWETHER);
    command.env("LD_PRELOAD", slow_disk(dir.path(), Duration::from_secs(3))).env("SLOW_DISK", &slow);
    command
        .args(["broker", "--listen", "127.0.0.1:0", "-c", "controlled.shutdown.enable=false", "--trace"])
        .arg(&trace);
    let broker = launch(command.arg("--data-dir").arg(dir.path().join("data")));
    let client = Client::connect(&broker.addresses(), ClientConfig::default()).await.unwrap();
    client.create_topic("t", 1, 1, &[]).await.unwrap();
    let mut producer = Producer::new(&client, ProducerConfig::idempotent());
    producer.send("t", 0, vec!["unflushed".into()]).await.outcome().await.unwrap();
    std::fs::write(&slow, "").unwrap();
    assert!(stop(broker).contains("shutdown timed out"));
    assert!(assert_valid(&[trace]) > 0);
}
