//! Producers write more than fits into memory. They are refused, everything else goes on, and deleting makes room.

use bellwether_client::Topic;

use super::*;
use crate::support::run;

const VALUE: usize = 500_000;
const PLAIN: &[&str] = &[];
const CONTROLLED: &[&str] = &["--control", "127.0.0.1:0"];

fn one_record(producer: i64, epoch: i16, sequence: i32) -> Bytes {
    let now = SystemTime::now().duration_since(UNIX_EPOCH).unwrap().as_millis() as i64;
    batch::build(&[(None, Some(vec![b'x'; VALUE].into()), now)], producer, epoch, sequence)
}

async fn connect(broker: &Broker) -> Client {
    let config = ClientConfig { request_timeout: TIMEOUT, ..ClientConfig::default() };
    Client::connect(&broker.process.addresses(), config).await.unwrap()
}

/// Retries until a batch is accepted, and then writes until memory is full. Returns the number of accepted batches, at
/// most `most`.
async fn fill(client: &Client, topic: &str, most: usize) -> usize {
    let (batch, deadline, mut accepted) = (one_record(-1, -1, -1), Instant::now() + 3 * TIMEOUT, 0);
    while accepted < most {
        match client.produce_batch(topic, 0, Acks::All, batch.clone()).await {
            Ok(_) => accepted += 1,
            Err(error) => {
                let is_full = error.broker_error() == Some(ResponseError::PolicyViolation);
                if is_full && accepted > 0 {
                    break;
                }
                assert!((is_full || error.is_retriable()) && Instant::now() < deadline, "{topic}: {error}");
                client.refresh(&[topic]).await.unwrap();
                tokio::time::sleep(Duration::from_millis(10)).await;
            }
        }
    }
    accepted
}

/// The message with which the leader of a partition refuses a batch.
fn refusal(client: &Client, topic: &'static str) -> String {
    let address = client.metadata().leader(topic, 0).unwrap().0.to_owned();
    let data = PartitionProduceData::default().with_records(Some(one_record(-1, -1, -1)));
    let topic = TopicProduceData::default().with_name(StrBytes::from_static_str(topic).into());
    let topics = vec![topic.with_partition_data(vec![data])];
    let request = ProduceRequest::default().with_acks(1).with_timeout_ms(1_000).with_topic_data(topics);
    let response = ask(&address, 9, request);
    let Some(ResponseKind::Produce(response)) = response else { panic!("no answer") };
    response.responses[0].partition_responses[0].error_message.as_deref().unwrap_or_default().to_owned()
}

/// Three nodes with room for eight batches on each.
fn three_nodes(mode: &[&str]) -> Broker {
    let flags = ["--nodes", "3", "-c", "bellwether.memory.max.bytes=12000000"];
    Broker::launch("-n 1024", &[mode, &flags].concat())
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn producers_are_refused_at_the_limit_until_records_are_deleted() {
    for mode in [PLAIN, CONTROLLED] {
        let broker = three_nodes(mode);
        let client = connect(&broker).await;
        // These records take less than 1 MiB, and are deleted while there is plenty of room. They must not count
        // against the limit in the steps below.
        client.create_topic("early", 1, 3, &[]).await.unwrap();
        write(&client, "early", 2).await;
        client.delete_records("early", 0, 2).await.unwrap();
        client.create_topic("first", 1, 3, &[]).await.unwrap();
        let (id, epoch) = client.init_producer_id().await.unwrap();
        let repeated = one_record(id, epoch, 0);
        fill(&client, "first", 1).await;
        assert_eq!(client.produce_batch("first", 0, Acks::All, repeated.clone()).await.unwrap(), Some(1));
        assert_eq!(fill(&client, "first", 30).await, 6, "{mode:?}");
        assert_eq!(client.produce_batch("first", 0, Acks::All, repeated).await.unwrap(), Some(1), "a retry");
        let message = refusal(&client, "first");
        assert!(message.contains("12000000") && message.contains("raise bellwether.memory.max.bytes"), "{message}");
        assert_eq!(broker.log().matches(&message).count(), 1, "{}", broker.log());
        assert_eq!(client.read_all("first", 0).await.unwrap().len(), 8);

        // Deleting all records also frees the active segment.
        client.create_topic("second", 1, 3, &[]).await.unwrap();
        client.delete_records("first", 0, 8).await.unwrap();
        write(&client, "second", 8).await;
        client.delete_topic("second").await.unwrap();
        write(&client, "first", 8).await;
        client.wait_for_topic("first", TIMEOUT, |t| t.partitions[&0].isr.len() == 3).await.unwrap();
        assert!(!broker.log().contains("offline"), "{}", broker.log());
    }
}

/// Writes this many batches. Memory is freed in the background, so some may be refused at first.
async fn write(client: &Client, topic: &str, mut batches: usize) {
    while batches > 0 {
        batches -= fill(client, topic, batches).await;
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn room_is_left_for_a_follower_that_is_down() {
    let broker = three_nodes(CONTROLLED);
    let client = connect(&broker).await;
    let leader = client.create_topic("t", 1, 3, &[]).await.unwrap().partitions[&0].leader.unwrap();
    let control = ["--control", broker.process.control().unwrap()];
    let fault = |arguments: &[&str]| run(Command::new(BELLWETHER).arg("fault").args(arguments).args(control));
    fault(&["stop", "--node", &(leader % 3 + 1).to_string()]);
    let in_sync = |count| move |topic: &Topic| topic.partitions[&0].isr.len() == count;
    client.wait_for_topic("t", 3 * TIMEOUT, in_sync(2)).await.unwrap();
    assert_eq!(fill(&client, "t", 30).await, 8);
    fault(&["clear"]);
    client.wait_for_topic("t", 3 * TIMEOUT, in_sync(3)).await.unwrap();
    fault(&["reset"]);
    let client = connect(&broker).await;
    client.create_topic("t", 1, 3, &[]).await.unwrap();
    assert_eq!(fill(&client, "t", 30).await, 8, "a reset frees everything");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_default_limit_fits_the_address_space_and_records_take_their_size() {
    const LIMIT: usize = 256 << 20;
    for mode in [PLAIN, CONTROLLED] {
        let broker = Broker::launch(&format!("-v {}", (4 * LIMIT) >> 10), mode);
        let client = connect(&broker).await;
        client.create_topic("t", 1, 1, &[]).await.unwrap();
        let before = broker.memory("VmHWM:");
        let accepted = fill(&client, "t", 2 * LIMIT / VALUE).await;
        assert!(accepted.abs_diff(LIMIT / VALUE) <= 2, "{mode:?}: {accepted} batches");
        let grown = (broker.memory("VmHWM:") - before) << 10;
        assert!(grown < LIMIT as u64 * 13 / 10, "{mode:?}: {grown} bytes");
    }
}

/// Fills a topic with three replicas, three times. In between, a node restarts and the cluster is reset. Returns the
/// number of batches that fitted each time, and the last refusal.
async fn fill_between_resets(broker: &Broker) -> (Vec<usize>, String) {
    let control = ["--control", broker.process.control().unwrap()];
    let fault = |arguments: &[&str]| run(Command::new(BELLWETHER).arg("fault").args(arguments).args(control));
    let (mut accepted, mut message) = (Vec::new(), String::new());
    for _ in 0..3 {
        let client = connect(broker).await;
        client.create_topic("t", 1, 3, &[]).await.unwrap();
        accepted.push(fill(&client, "t", usize::MAX).await);
        message = refusal(&client, "t");
        fault(&["restart", "--node", "3"]);
        fault(&["reset"]);
    }
    (accepted, message)
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn threads_and_allocators_leave_the_address_space_to_records() {
    // The larger limit has room for the 1 GiB that mimalloc reserves by default, and for little else.
    for (nodes, mebibytes) in [("3", 600), ("12", 800), ("3", 1250)] {
        let broker = Broker::launch(&format!("-v {}", mebibytes << 10), &[CONTROLLED, &["--nodes", nodes]].concat());
        let (accepted, message) = fill_between_resets(&broker).await;
        let expected = (mebibytes << 20) / 4 / 3 / VALUE;
        assert!(accepted.iter().all(|count| count.abs_diff(expected) <= 2), "{nodes} nodes: {accepted:?}, {message}");
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn producers_are_refused_before_the_address_space_ends_whatever_the_limit_on_records() {
    for limit in ["-v 400000", "-d 250000"] {
        let flags = ["--nodes", "3", "-c", "bellwether.memory.max.bytes=10000000000"];
        let broker = Broker::launch(limit, &[CONTROLLED, &flags].concat());
        let (accepted, message) = fill_between_resets(&broker).await;
        assert!(accepted.iter().all(|count| *count > 40), "{limit}: {accepted:?}");
        assert!(message.contains("the end of its address space") && message.contains("ulimit -v"), "{message}");
    }
}

#[test]
fn more_nodes_than_the_address_space_holds_do_not_start() {
    let mut command = Command::new("sh");
    command.args(["-c", "ulimit -v 800000 && exec \"$@\"", "sh", BELLWETHER, "broker", "--listen", "127.0.0.1:0"]);
    let output = command.args(CONTROLLED).args(["--nodes", "20", "--until-stdin-closes"]).output().unwrap();
    let error = String::from_utf8_lossy(&output.stderr);
    assert!(output.status.code() == Some(2) && error.contains("too little address space"), "{output:?}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn retention_frees_memory_whatever_the_segment_size_and_the_delay() {
    let flags =
        ["log.retention.check.interval.ms=10", "log.initial.task.delay.ms=0", "bellwether.memory.max.bytes=8000000"];
    let flags: Vec<_> = flags.iter().flat_map(|pair| ["-c", pair]).collect();
    for mode in [PLAIN, CONTROLLED] {
        let broker = Broker::launch("-n 1024", &[mode, &flags].concat());
        let client = connect(&broker).await;
        let configs = [("retention.bytes", "1000000"), ("file.delete.delay.ms", "3600000")];
        client.create_topic("t", 1, 1, &configs).await.unwrap();
        let before = broker.memory("VmHWM:");
        write(&client, "t", 200).await;
        let grown = (broker.memory("VmHWM:") - before) << 10;
        assert!(grown < 60_000_000, "{mode:?}: {grown} bytes");
    }
}
