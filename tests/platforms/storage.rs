//! The broker's files on other platforms.

use std::os::unix::process::ExitStatusExt as _;
use std::path::Path;
use std::process::Command;
use std::time::{Duration, Instant};

use bellwether_client::{Client, Producer, ProducerConfig, ResponseError, TransactionProtocol, TransactionalProducer};
use bellwether_workload::launcher::Process;
use bytes::Bytes;

use crate::support::{launch, run};
use crate::{TIMEOUT, connect, program};

const PLATFORMS: [&str; 3] = ["native", "aarch64", "windows"];
const SMALL_SEGMENTS: (&str, &str) = ("internal.segment.bytes", "2000");
const CLEAN_SHUTDOWN: &str = ".kafka_cleanshutdown";
const SIGKILL: i32 = 9;

fn broker(platform: &str, dir: &Path) -> Command {
    let mut command = Command::new(program(platform));
    command.args(["broker", "--listen", "127.0.0.1:0", "--data-dir"]).arg(dir);
    command.args(["-c", "log.cleaner.backoff.ms=100", "-c", "log.segment.delete.delay.ms=0"]);
    command
}

async fn start(platform: &str, dir: &Path) -> (Process, Client) {
    let process = launch(&mut broker(platform, dir));
    let client = connect(&process.addresses()).await;
    (process, client)
}

fn stop(mut process: Process, platform: &str, dir: &Path) {
    let status = process.stop(TIMEOUT).unwrap();
    // Half a second after a Windows program has exited, wine kills its Linux process if that is still there. On a busy
    // machine, the exit code is then lost.
    let is_killed_by_wine = platform == "windows" && status.signal() == Some(SIGKILL);
    assert!(status.success() || is_killed_by_wine, "{status}: {}", process.stderr());
    assert!(dir.join(CLEAN_SHUTDOWN).exists(), "no clean shutdown, {status}: {}", process.stderr());
    assert!(!process.stderr().contains("ERROR"), "{}", process.stderr());
}

async fn append(client: &Client, topic: &str, values: &[Bytes]) {
    let mut producer = Producer::new(client, ProducerConfig::idempotent());
    for batch in values.chunks(10) {
        producer.send(topic, 0, batch.to_vec()).await.outcome().await.unwrap();
    }
}

async fn values(client: &Client, topic: &str) -> Vec<Bytes> {
    client.read_all(topic, 0).await.unwrap().into_iter().filter_map(|record| record.value).collect()
}

fn numbered(name: &str) -> Vec<Bytes> {
    (0..300).map(|n| format!("{name}\r\n{n:050}").into()).collect()
}

#[tokio::test]
async fn a_directory_that_one_platform_wrote_opens_on_the_others() {
    let root = tempfile::tempdir().unwrap();
    for (writer, is_killed) in PLATFORMS.into_iter().flat_map(|writer| [(writer, false), (writer, true)]) {
        let original = root.path().join(format!("{writer}-{is_killed}"));
        let (mut process, client) = start(writer, &original).await;
        client.create_topic("orders", 1, 1, &[SMALL_SEGMENTS]).await.unwrap();
        append(&client, "orders", &numbered(writer)).await;
        if is_killed {
            process.kill();
            assert!(!original.join(CLEAN_SHUTDOWN).exists(), "{writer}");
        } else {
            stop(process, writer, &original);
        }

        for reader in PLATFORMS.into_iter().filter(|reader| *reader != writer) {
            let copy = original.with_extension(reader);
            run(Command::new("cp").arg("-R").arg(&original).arg(&copy));
            let (process, client) = start(reader, &copy).await;
            append(&client, "orders", &numbered(reader)).await;
            assert!(values(&client, "orders").await == [writer, reader].map(numbered).concat(), "{}", copy.display());
            stop(process, reader, &copy);
        }
    }
}

#[tokio::main]
pub async fn topics_are_compacted_deleted_and_created_again(platform: &str) {
    let dir = tempfile::tempdir().unwrap();
    let (process, client) = start(platform, dir.path()).await;
    let second = broker(platform, dir.path()).output().unwrap();
    assert!(String::from_utf8_lossy(&second.stderr).contains("another process uses it"), "{second:?}");

    let configs = [SMALL_SEGMENTS, ("cleanup.policy", "compact"), ("min.cleanable.dirty.ratio", "0.01")];
    client.create_topic("orders", 1, 1, &configs).await.unwrap();
    let mut producer =
        TransactionalProducer::new(&client, "shop", TransactionProtocol::Kip890, Duration::from_secs(60));
    producer.init().await.unwrap();
    producer.set_key("key".into());
    let written = &numbered("old")[..60];
    for value in written {
        producer.write("orders", 0, value.clone()).await.unwrap();
        producer.end(true).await.unwrap();
    }
    let deadline = Instant::now() + TIMEOUT;
    while values(&client, "orders").await.len() > written.len() / 2 {
        assert!(Instant::now() < deadline, "the log is not compacted: {}", process.stderr());
        tokio::time::sleep(Duration::from_millis(100)).await;
    }
    assert_eq!(values(&client, "orders").await.last(), written.last());

    client.delete_topic("orders").await.unwrap();
    let client = connect(&process.addresses()).await;
    client.create_topic("orders", 1, 1, &[SMALL_SEGMENTS]).await.unwrap();
    append(&client, "orders", &numbered("new")).await;
    client.delete_records("orders", 0, 200).await.unwrap();
    stop(process, platform, dir.path());
    let (process, client) = start(platform, dir.path()).await;
    assert!(values(&client, "orders").await == numbered("new")[200..]);
    stop(process, platform, dir.path());
}

/// Wine ignores case, like the usual file systems of Windows and macOS.
#[tokio::test]
async fn on_windows_a_topic_that_differs_only_in_case_is_refused() {
    let dir = tempfile::tempdir().unwrap();
    let (process, client) = start("windows", dir.path()).await;
    client.create_topic("orders", 1, 1, &[]).await.unwrap();
    let error = client.create_topic("Orders", 1, 1, &[]).await.unwrap_err();
    assert_eq!(error.broker_error(), Some(ResponseError::InvalidTopicException), "{error}");
    stop(process, "windows", dir.path());
}
