//! Hostile clients connect to a real broker process. It stays up, uses little memory, never panics, and keeps serving a
//! good client.
//!
//! Two tests send random input, for six seconds or BELLWETHER_HOSTILE_SECONDS (`cargo xtask deep hostile`: a minute).
//! BELLWETHER_SEED chooses that input. The others repeat attacks that once crashed or stalled a broker.

#[path = "hostile/memory.rs"]
mod memory;
mod support;

use std::io::Write;
use std::process::Command;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::time::{Duration, Instant, SystemTime, UNIX_EPOCH};

use bellwether_client::raw::{RawConnection, framed, is_closed};
use bellwether_client::{Acks, Client, ClientConfig, ClientSecurity, Consumer, Producer, ProducerConfig};
use bellwether_env::sim::Rng;
use bellwether_wire::batch::{self, Admission};
use bellwether_wire::compression::Codec;
use bellwether_wire::messages::create_topics_request::CreatableTopic;
use bellwether_wire::messages::list_offsets_request::{ListOffsetsPartition, ListOffsetsTopic};
use bellwether_wire::messages::produce_request::{PartitionProduceData, TopicProduceData};
use bellwether_wire::messages::{
    AllocateProducerIdsRequest, AlterPartitionRequest, ApiVersionsRequest, BrokerHeartbeatRequest,
    BrokerRegistrationRequest, CreateTopicsRequest, ListOffsetsRequest, ProduceRequest,
};
use bellwether_wire::sample::{self, SampleRng};
use bellwether_wire::{Batch, INTERNAL, RequestKind, ResponseError, ResponseKind, SUPPORTED, StrBytes};
use bellwether_workload::launcher::Process;
use bytes::Bytes;

use crate::support::{BELLWETHER, launch};

/// The most memory that the process may use, in KiB.
const MAX_RSS: u64 = 200 << 10;
/// Time limit for each request of the good client.
const TIMEOUT: Duration = Duration::from_secs(20);

fn seconds() -> u64 {
    std::env::var("BELLWETHER_HOSTILE_SECONDS").map_or(6, |n| n.parse().expect("BELLWETHER_HOSTILE_SECONDS"))
}

/// A broker process with a limit on its resources.
struct Broker {
    process: Process,
    /// Its data, unless that is in memory.
    dir: Option<tempfile::TempDir>,
}

impl Broker {
    /// Starts a broker with its data on disk and this limit of file descriptors.
    fn start(descriptors: usize, config: &[&str]) -> Broker {
        let dir = tempfile::tempdir().unwrap();
        let data = format!("log.dirs={}", dir.path().join("data").display());
        let flags: Vec<_> = config.iter().copied().chain([data.as_str()]).flat_map(|pair| ["-c", pair]).collect();
        let mut broker = Broker::launch(&format!("-n {descriptors}"), &flags);
        broker.dir = Some(dir);
        broker
    }

    /// `limit` is an option of `ulimit` with its value.
    fn launch(limit: &str, flags: &[&str]) -> Broker {
        let mut command = Command::new("sh");
        command.args(["-c", "ulimit $0 && exec \"$@\"", limit, BELLWETHER, "broker", "--listen", "127.0.0.1:0"]);
        Broker { process: launch(command.args(flags)), dir: None }
    }

    /// The value of a line in /proc/PID/status, in KiB.
    fn memory(&self, what: &str) -> u64 {
        let path = format!("/proc/{}/status", self.process.id());
        let status = std::fs::read_to_string(path).expect("the broker is alive");
        let line = status.lines().find(|l| l.starts_with(what)).expect("the line");
        line.split_whitespace().nth(1).and_then(|n| n.parse().ok()).expect("a number")
    }

    fn log(&self) -> String {
        self.process.stderr()
    }
}

/// State shared by the attackers.
struct Attack {
    address: String,
    /// The ways in which attackers connect, in turn.
    securities: Vec<ClientSecurity>,
    over: AtomicBool,
    connections: AtomicU64,
    requests: AtomicU64,
    bytes: AtomicU64,
    /// Connections that the broker closed.
    ended: AtomicU64,
}

impl Attack {
    fn on(broker: &Broker) -> Attack {
        Attack {
            address: broker.process.bootstrap().to_owned(),
            securities: vec![ClientSecurity::default()],
            over: AtomicBool::new(false),
            connections: AtomicU64::new(0),
            requests: AtomicU64::new(0),
            bytes: AtomicU64::new(0),
            ended: AtomicU64::new(0),
        }
    }

    fn goes_on(&self) -> bool {
        !self.over.load(Ordering::Relaxed)
    }

    fn connect(&self) -> Option<RawConnection> {
        // Responses may remain unread, so give up when the socket does not accept more.
        let security = &self.securities[self.connections.load(Ordering::Relaxed) as usize % self.securities.len()];
        let stream = RawConnection::secured(&self.address, security, Duration::from_millis(500)).ok()?;
        self.connections.fetch_add(1, Ordering::Relaxed);
        Some(stream)
    }

    fn send(&self, stream: &mut RawConnection, bytes: &[u8]) -> bool {
        let sent = stream.write_all(bytes);
        self.bytes.fetch_add(bytes.len() as u64, Ordering::Relaxed);
        if sent.as_ref().is_err_and(is_closed) {
            self.ended.fetch_add(1, Ordering::Relaxed);
        }
        sent.is_ok()
    }

    /// Reads what arrives within a short time.
    fn read_some(&self, stream: &mut RawConnection, within: Duration) {
        if stream.wait_closed(within).is_ok() {
            self.ended.fetch_add(1, Ordering::Relaxed);
        }
    }
}

/// Ends an attack when it is dropped, so that the attackers' threads do not outlive a test that fails.
struct Ending<'a>(&'a Attack);

impl Drop for Ending<'_> {
    fn drop(&mut self) {
        self.0.over.store(true, Ordering::Relaxed);
    }
}

fn seed() -> u64 {
    std::env::var("BELLWETHER_SEED").map_or(1, |seed| seed.parse().expect("BELLWETHER_SEED is a number"))
}

/// Sends random bytes.
fn noise(attack: &Attack) {
    let rng = &mut Rng::new(seed());
    while attack.goes_on() {
        let Some(mut stream) = attack.connect() else { continue };
        for _ in 0..1 + rng.below(5) {
            let bytes: Vec<u8> = (0..1 + rng.below(20_000)).map(|_| rng.next() as u8).collect();
            if !attack.send(&mut stream, &bytes) {
                break;
            }
        }
        attack.read_some(&mut stream, Duration::from_millis(20));
    }
}

/// Sends frames that are too long, have a wrong length, or end early; and sometimes one of the maximum length.
fn frames(attack: &Attack) {
    let rng = &mut Rng::new(seed() + 1);
    let megabyte = vec![0x5a; 1 << 20];
    for round in 0u64.. {
        if !attack.goes_on() {
            return;
        }
        let Some(mut stream) = attack.connect() else { continue };
        let length: i32 = match rng.below(6) {
            0 => i32::MAX,
            1 => -1 - rng.below(1 << 30) as i32,
            2 => (100 << 20) + 1 + rng.below(1 << 20) as i32,
            3 => 100 << 20,
            4 => rng.below(1 << 20) as i32,
            _ => rng.below(100) as i32,
        };
        let mut begin = length.to_be_bytes().to_vec();
        begin.extend((0..rng.below(2000)).map(|_| rng.next() as u8));
        attack.send(&mut stream, &begin);
        if length == 100 << 20 || round.is_multiple_of(40) {
            // The header of a Produce request of version 9, followed by megabytes of data.
            let Some(mut stream) = attack.connect() else { continue };
            let mut begin = (100i32 << 20).to_be_bytes().to_vec();
            begin.extend_from_slice(b"\0\0\0\x09\0\0\0\x01\xff\xff\0");
            let mut goes = attack.send(&mut stream, &begin);
            for _ in 0..100 {
                goes = goes && attack.goes_on() && attack.send(&mut stream, &megabyte);
            }
            attack.read_some(&mut stream, Duration::from_millis(20));
        }
    }
}

/// Sends requests of every API and version: valid ones, ones with changed bytes, and ones with absurd counts.
fn bodies(attack: &Attack) {
    let rng = &mut SampleRng::new(seed() + 2);
    let apis: Vec<_> = SUPPORTED.iter().chain(INTERNAL).collect();
    while attack.goes_on() {
        let Some(mut stream) = attack.connect() else { continue };
        for _ in 0..20 {
            let range = apis[rng.below(apis.len())];
            let version = range.min + rng.below((range.max - range.min + 1) as usize) as i16;
            let mut frame = sample::request(range.key, version, rng).expect("a table");
            if rng.below(4) > 0 {
                // Keep the API and the version.
                let mut body = frame.split_off(8);
                sample::mutate(&mut body, rng);
                frame.extend(body);
            }
            attack.requests.fetch_add(1, Ordering::Relaxed);
            if !attack.send(&mut stream, &framed(&frame)) {
                break;
            }
            if rng.below(3) == 0 {
                attack.read_some(&mut stream, Duration::from_millis(2));
            }
        }
    }
}

/// Slow clients: one sends a frame byte by byte, some request all data repeatedly without reading it, and many send
/// nothing at all.
fn slow_clients(attack: &Attack) {
    let fetch = fetch_all();
    while attack.goes_on() {
        let mut silent = Vec::new();
        for _ in 0..100 {
            silent.extend(attack.connect());
        }
        let mut readers = Vec::new();
        for _ in 0..4 {
            readers.extend(attack.connect());
        }
        for reader in &mut readers {
            for _ in 0..200 {
                attack.requests.fetch_add(1, Ordering::Relaxed);
                if !attack.send(reader, &fetch) {
                    break;
                }
            }
        }
        let Some(mut dripping) = attack.connect() else { continue };
        attack.send(&mut dripping, &[0, 0, 1, 0]);
        for _ in 0..30 {
            if !attack.goes_on() || !attack.send(&mut dripping, &[0]) {
                break;
            }
            std::thread::sleep(Duration::from_millis(100));
        }
    }
}

/// A Fetch request of version 4 for all of "big".
fn fetch_all() -> Bytes {
    let mut request = b"\0\x01\0\x04\0\0\0\x01\xff\xff\xff\xff\xff\xff\0\0\0\0\0\0\0\x01\x7f\xff\xff\xff\0".to_vec();
    request.extend_from_slice(b"\0\0\0\x01\0\x03big\0\0\0\x01\0\0\0\0\0\0\0\0\0\0\0\0\x7f\xff\xff\xff");
    framed(&request)
}

/// Opening a connection includes a request, so it may take as long as any other.
fn patient_client() -> ClientConfig {
    ClientConfig { request_timeout: TIMEOUT, connect_timeout: TIMEOUT, ..ClientConfig::default() }
}

/// A producer that waits as long as the test does. If it gave up on a slow request, it would write its batch twice.
fn patient() -> ProducerConfig {
    ProducerConfig { request_timeout: TIMEOUT, ..ProducerConfig::plain(Acks::All) }
}

/// Results of the good client.
#[derive(Debug, Default)]
struct Good {
    rounds: u64,
    records: u64,
    slowest: Duration,
}

/// Writes records, waits for the acknowledgement, reads them back and compares them.
async fn good(client: Client, attack: Arc<Attack>) -> Good {
    let mut producer = Producer::new(&client, patient());
    let mut consumer = Consumer::new(&client, "good", 0, 0, Duration::from_millis(500));
    let mut seen = Good::default();
    while attack.goes_on() {
        let values: Vec<Bytes> = (0..10).map(|i| format!("{} of round {}", i, seen.rounds).into()).collect();
        let began = Instant::now();
        let delivered = producer.send("good", 0, values.clone()).await.outcome().await.expect("acknowledged");
        assert_eq!(delivered.base_offset, Some(seen.records as i64));
        let mut read = Vec::new();
        while read.len() < values.len() {
            read.extend(consumer.poll().await.expect("read").records);
        }
        assert_eq!(read.iter().map(|r| r.value.clone().unwrap()).collect::<Vec<_>>(), values);
        seen.records += values.len() as u64;
        seen.rounds += 1;
        // New connections are accepted too.
        if seen.rounds.is_multiple_of(20) {
            client.sibling().refresh(&["good"]).await.expect("a new connection is served");
        }
        seen.slowest = seen.slowest.max(began.elapsed());
    }
    seen
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn random_hostile_input_does_no_harm() {
    withstands(Broker::start(1024, &["bellwether.connection.stall.ms=2000"]), ClientSecurity::default()).await;
}

/// A third of the attackers' connections have no TLS, a third only TLS, and a third have logged in.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn random_hostile_input_does_no_harm_on_a_listener_with_tls_and_sasl() {
    let dir = tempfile::tempdir().unwrap();
    let path = dir.path().display();
    let flags = format!(
        "--test-certificates {path} --sasl PLAIN,SCRAM-SHA-256,OAUTHBEARER --user app:secret --data-dir {path}/data -c bellwether.connection.stall.ms=2000"
    );
    let broker = Broker::launch("-n 1024", &flags.split(' ').collect::<Vec<_>>());
    let login = [
        ("security.protocol", "SASL_SSL"),
        ("sasl.mechanism", "PLAIN"),
        ("sasl.username", "app"),
        ("sasl.password", "secret"),
        ("ssl.ca.location", &format!("{path}/ca.pem")),
    ];
    withstands(broker, ClientSecurity::new(&login.into_iter().collect()).unwrap()).await;
}

async fn withstands(broker: Broker, security: ClientSecurity) {
    let securities = vec![ClientSecurity::default(), security.without_login(), security.clone()];
    let config = ClientConfig { retry_timeout: Duration::ZERO, security, ..patient_client() };
    let client = Client::connect(&broker.process.addresses(), config).await.unwrap();
    for topic in ["good", "big"] {
        client.create_topic(topic, 1, 1, &[]).await.unwrap();
    }
    let mut producer = Producer::new(&client, patient());
    for _ in 0..80 {
        let sent = producer.send("big", 0, vec![Bytes::from(vec![b'b'; 1_000_000])]).await;
        sent.outcome().await.unwrap();
    }
    let attack = Arc::new(Attack { securities, ..Attack::on(&broker) });
    let good = tokio::spawn(good(client.clone(), attack.clone()));
    let ending = Ending(&attack);
    let attackers = [noise, frames, bodies, slow_clients].map(|attacker| {
        let attack = attack.clone();
        std::thread::spawn(move || attacker(&attack))
    });
    let end = Instant::now() + Duration::from_secs(seconds());
    let mut most = 0;
    while Instant::now() < end && !good.is_finished() {
        most = most.max(broker.memory("VmRSS:"));
        tokio::time::sleep(Duration::from_millis(20)).await;
    }
    drop(ending);
    let good = good.await.expect("the good client was served");
    for attacker in attackers {
        attacker.join().unwrap();
    }
    most = most.max(broker.memory("VmRSS:"));
    let peak = broker.memory("VmHWM:");
    let count = |counter: &AtomicU64| counter.load(Ordering::Relaxed);
    println!(
        "{good:?}, {} connections, {} requests, {} MB sent, {} ended by the broker, {most} KiB at most, peak {peak} KiB",
        count(&attack.connections),
        count(&attack.requests),
        count(&attack.bytes) >> 20,
        count(&attack.ended),
    );
    let log = broker.log();
    assert!(!log.contains("panicked"), "{log}");
    // The limit is for the release build. In a debug build, the program's own pages take over 50 MiB.
    let program = if cfg!(debug_assertions) { broker.memory("RssFile:") } else { 0 };
    assert!(peak.max(most) - program < MAX_RSS, "{peak} KiB, of which {program} are not counted");
    assert!(good.rounds > seconds(), "{good:?}");
    assert!(count(&attack.connections) > 100 && count(&attack.requests) > 100 && count(&attack.ended) > 10);
    // The broker still works: all records are there, and topics can be created.
    let read = client.read_all("good", 0).await.unwrap();
    assert_eq!(read.len() as u64, good.records);
    client.create_topic("after", 1, 1, &[]).await.unwrap();
}

/// Sends a request on a new connection. Returns None if the broker closes it without a response.
fn ask(address: &str, version: i16, body: impl Into<RequestKind>) -> Option<ResponseKind> {
    let mut connection = RawConnection::connect(address, 6 * TIMEOUT).expect("the broker listens");
    connection.call(version, body).expect("an answer or a close")
}

/// Pretends to the controller to be broker 1: it wants to shut down, registers again, and proposes another ISR.
fn impersonate_broker(address: &str) {
    for epoch in 0..20 {
        let stop = BrokerHeartbeatRequest::default().with_broker_id(1.into()).with_broker_epoch(epoch);
        assert_eq!(ask(address, 0, stop.with_want_shut_down(true)), None);
        let ids = AllocateProducerIdsRequest::default().with_broker_id(1.into()).with_broker_epoch(epoch);
        assert_eq!(ask(address, 0, ids), None);
    }
    assert_eq!(ask(address, 3, BrokerRegistrationRequest::default().with_broker_id(1.into())), None);
    assert_eq!(ask(address, 3, AlterPartitionRequest::default().with_broker_id(1.into())), None);
}

/// A batch with one record of this many zeros, compressed with this codec. `lies` are changes to its header; the CRC is
/// valid.
fn bomb(codec: Codec, zeros: usize, lies: &[(usize, &[u8])]) -> Bytes {
    let plain = batch::build(&[(None, Some(vec![0; zeros].into()), 1_000)], -1, -1, -1);
    let plain = Batch { header: batch::validate(&plain).unwrap(), bytes: plain };
    let topic = Admission { max_bytes: usize::MAX, codec: Some(codec), ..Admission::default() };
    let mut bytes = batch::admit(plain, &topic, 1_000).unwrap().bytes.to_vec();
    for (at, lie) in lies {
        bytes[*at..at + lie.len()].copy_from_slice(lie);
    }
    let crc = crc32c::crc32c(&bytes[21..]);
    bytes[17..21].copy_from_slice(&crc.to_be_bytes());
    bytes.into()
}

/// Sends batches with wrong headers and a large uncompressed size, and then searches them by timestamp.
fn send_bombs(address: &str) {
    let produce = |batch: &Bytes| {
        let data = PartitionProduceData::default().with_records(Some(batch.clone()));
        let topic = TopicProduceData::default().with_name(StrBytes::from_static_str("bombs").into());
        let topic = topic.with_partition_data(vec![data]);
        let request = ProduceRequest::default().with_acks(1).with_timeout_ms(1_000).with_topic_data(vec![topic]);
        let Some(ResponseKind::Produce(response)) = ask(address, 9, request) else { panic!("no answer") };
        response.responses[0].partition_responses[0].error_code
    };
    let (offsets, count) = ((i32::MAX - 1).to_be_bytes(), i32::MAX.to_be_bytes());
    let two_billion = bomb(Codec::Gzip, 0, &[(23, &offsets), (57, &count)]);
    for _ in 0..100 {
        assert_eq!(produce(&two_billion), ResponseError::InvalidRecord.code());
    }
    // Half an hour from now, according to the header.
    let soon = SystemTime::now().duration_since(UNIX_EPOCH).unwrap().as_millis() as i64 + 1_800_000;
    for codec in [Codec::Zstd, Codec::Lz4, Codec::Gzip] {
        let late = bomb(codec, 60 << 20, &[(35, &soon.to_be_bytes())]);
        for _ in 0..8 {
            assert_eq!(produce(&late), 0);
        }
    }
    let search = || {
        let partition = ListOffsetsPartition::default().with_timestamp(2_000).with_current_leader_epoch(-1);
        let topic = ListOffsetsTopic::default().with_name(StrBytes::from_static_str("bombs").into());
        let topic = topic.with_partitions(vec![partition]);
        let request = ListOffsetsRequest::default().with_replica_id((-1).into()).with_topics(vec![topic]);
        let Some(ResponseKind::ListOffsets(response)) = ask(address, 7, request) else { panic!("no answer") };
        assert_eq!(response.topics[0].partitions[0].offset, -1, "no record has such a late timestamp");
    };
    for _ in 0..5 {
        std::thread::scope(|scope| {
            for _ in 0..4 {
                scope.spawn(search);
            }
        });
    }
}

/// Creates many topics, and then checks as many names that could collide with theirs.
fn create_many_topics(address: &str) {
    for (prefix, validate_only) in [("a", false), ("b", true), ("c", true)] {
        let topic = |n| {
            let topic = CreatableTopic::default().with_name(StrBytes::from(format!("{prefix}_{n}")).into());
            topic.with_num_partitions(1).with_replication_factor(1)
        };
        let request = CreateTopicsRequest::default().with_topics((0..5_000).map(topic).collect());
        let request = request.with_timeout_ms(10_000).with_validate_only(validate_only);
        let Some(ResponseKind::CreateTopics(response)) = ask(address, 7, request) else { panic!("no answer") };
        assert!(response.topics.iter().all(|t| t.error_code == 0));
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "slow: sends very large requests"]
async fn attacks_that_once_stopped_a_broker_do_no_harm() {
    // In memory, because there will be more topics than the process can have open files.
    let broker = Broker::launch("-n 1024", &[]);
    let config = ClientConfig { retry_timeout: Duration::ZERO, ..patient_client() };
    let client = Client::connect(&broker.process.addresses(), config).await.unwrap();
    for topic in ["good", "bombs"] {
        client.create_topic(topic, 1, 1, &[]).await.unwrap();
    }
    let attack = Arc::new(Attack::on(&broker));
    let good = tokio::spawn(good(client.clone(), attack.clone()));
    let began = Instant::now();
    impersonate_broker(&attack.address);
    let usurped = began.elapsed();
    send_bombs(&attack.address);
    let smuggled = began.elapsed();
    create_many_topics(&attack.address);
    let told = format!("usurped {usurped:?}, smuggled {smuggled:?}, named {:?}", began.elapsed());
    attack.over.store(true, Ordering::Relaxed);
    let good = good.await.expect("the good client was served");
    println!("{good:?}; {told}; peak {} KiB", broker.memory("VmHWM:"));
    // A busy machine slows down attackers and the good client alike, so the limit grows with the elapsed time. A
    // request that stalls the broker would take most of that time by itself.
    assert!(good.slowest < Duration::from_secs(3).max(began.elapsed() / 2), "{good:?}; {told}");
    let log = broker.log();
    assert!(!log.contains("panicked"), "{log}");
    client.create_topic("after", 1, 1, &[]).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_broker_out_of_file_descriptors_serves_existing_connections() {
    let broker = Broker::start(512, &["log.segment.bytes=10000"]);
    let config = patient_client();
    let client = Client::connect(&broker.process.addresses(), config).await.unwrap();
    client.create_topic("t", 1, 1, &[]).await.unwrap();
    let mut crowd = Vec::new();
    // More connections than there are file descriptors.
    for _ in 0..600 {
        crowd.extend(RawConnection::connect(broker.process.bootstrap(), TIMEOUT));
    }
    let mut producer = Producer::new(&client, patient());
    for n in 0..10 {
        // Each batch needs a new segment: the log can still open files.
        let sent = producer.send("t", 0, vec![Bytes::from(vec![b'0' + n; 9_000])]).await;
        assert_eq!(sent.outcome().await.unwrap().base_offset, Some(i64::from(n)));
    }
    drop(crowd);
    let late = client.sibling();
    late.refresh(&["t"]).await.expect("new connections are accepted again");
    assert_eq!(late.read_all("t", 0).await.unwrap().len(), 10);
    let log = broker.log();
    assert!(!log.contains("panicked") && !log.contains("goes offline"), "{log}");
}

/// Each segment uses a file descriptor.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn logs_that_use_up_all_file_descriptors_keep_working() {
    let broker = Broker::start(100, &["log.segment.bytes=10000"]);
    let config = patient_client();
    let client = Client::connect(&broker.process.addresses(), config).await.unwrap();
    for topic in ["old", "new"] {
        client.create_topic(topic, 1, 1, &[("flush.messages", "1")]).await.unwrap();
    }
    let mut producer = Producer::new(&client, patient());
    // Each segment has three records, and an index entry for the last one.
    let count = 300;
    for topic in ["old", "new"] {
        for n in 0..count {
            let sent = producer.send(topic, 0, vec![Bytes::from(vec![b'x'; 3_000])]).await;
            assert_eq!(sent.outcome().await.unwrap().base_offset, Some(n), "{topic}");
        }
    }
    // Logs leave a few file descriptors free for connections. Further connections are closed, not left waiting.
    let mut crowd = Vec::new();
    for _ in 0..30 {
        crowd.extend(served(broker.process.bootstrap()));
    }
    assert!((3..30).contains(&crowd.len()), "{} connections are served", crowd.len());
    let advice = "new connections are closed: out of file descriptors (the limit is 100)";
    assert_eq!(broker.log().matches(advice).count(), 1, "{}", broker.log());
    // There are no free descriptors, and the indexes must be opened.
    for topic in ["old", "new"] {
        assert_eq!(client.read_all(topic, 0).await.unwrap().len(), count as usize, "{topic}");
    }
    client.delete_records("old", 0, count / 2).await.unwrap();
    client.create_topic("other", 1, 1, &[]).await.unwrap();
    let log = broker.log();
    assert!(!log.contains("the checkpoints cannot be written"), "{log}");
    assert!(!log.contains("panicked") && !log.contains("goes offline"), "{log}");
}

/// A new connection on which a request was answered. `None` if the broker closes it.
fn served(address: &str) -> Option<RawConnection> {
    let mut stream = RawConnection::connect(address, TIMEOUT).ok()?;
    stream.call(0, ApiVersionsRequest::default()).expect("the connection hangs")?;
    Some(stream)
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_topic_with_more_partitions_than_file_descriptors_can_be_deleted() {
    let broker = Broker::start(100, &[]);
    let config = patient_client();
    let client = Client::connect(&broker.process.addresses(), config).await.unwrap();
    client.create_topic("large", 100, 1, &[]).await.unwrap();
    let deadline = Instant::now() + TIMEOUT;
    while !broker.log().contains("out of file descriptors (the limit is 100): raise") {
        assert!(Instant::now() < deadline, "{}", broker.log());
        tokio::time::sleep(Duration::from_millis(10)).await;
    }
    let late = client.sibling();
    late.delete_topic("large").await.unwrap();
    late.create_topic("small", 1, 1, &[]).await.unwrap();
    let mut producer = Producer::new(&late, ProducerConfig::idempotent());
    let sent = producer.send("small", 0, vec!["x".into()]).await;
    assert_eq!(sent.outcome().await.unwrap().base_offset, Some(0));
}
