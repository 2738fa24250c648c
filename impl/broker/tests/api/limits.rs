//! A listener's limits on connections, bytes and time. Rejected clients do not affect others.

use std::time::Duration;

use bellwether_broker::{Config, HostPort};
use bellwether_wire::batch;
use bytes::Bytes;

use crate::common::{Client, alter, config, start, until, values};
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::TcpStream;

/// ApiVersions version 0, correlation id 8.
const ASK: &[u8] = &[0, 0, 0, 10, 0, 18, 0, 0, 0, 0, 0, 8, 0xff, 0xff];

async fn connect(address: &HostPort) -> TcpStream {
    TcpStream::connect((address.host.as_str(), address.port)).await.unwrap()
}

/// Requests the versions. Returns false if the connection ends instead, or the response is late.
async fn is_served(stream: &mut TcpStream, within: Duration) -> bool {
    let mut head = [0; 10];
    stream.write_all(ASK).await.is_ok()
        && matches!(tokio::time::timeout(within, stream.read_exact(&mut head)).await, Ok(Ok(10)))
        && matches!(tokio::time::timeout(within, drain(stream, &head)).await, Ok(true))
}

async fn drain(stream: &mut TcpStream, head: &[u8; 10]) -> bool {
    let length = i32::from_be_bytes([head[0], head[1], head[2], head[3]]) as usize;
    stream.read_exact(&mut vec![0; length - 6]).await.is_ok()
}

/// Waits for the end of a connection, ignoring any data before it.
async fn ends(stream: &mut TcpStream) -> bool {
    let mut bytes = vec![0; 1 << 16];
    let end = async { while stream.read(&mut bytes).await.is_ok_and(|n| n > 0) {} };
    tokio::time::timeout(Duration::from_secs(20), end).await.is_ok()
}

const SOON: Duration = Duration::from_secs(20);

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn connections_beyond_the_limit_per_address_are_closed() {
    let config = Config {
        max_connections_per_ip: 0,
        max_connections_per_ip_overrides: vec![("localhost".into(), 12)],
        ..config()
    };
    let cluster = start(1, &config).await;
    let address = cluster.nodes()[0].address();
    let mut kept = Vec::new();
    let mut refused = 0;
    for _ in 0..20 {
        let mut stream = connect(address).await;
        match is_served(&mut stream, SOON).await {
            true => kept.push(stream),
            false => refused += 1,
        }
    }
    assert_eq!((kept.len(), refused), (12, 8));
    // A closed connection makes room.
    kept.pop();
    let mut served = false;
    for _ in 0..500 {
        let mut stream = connect(address).await;
        served = is_served(&mut stream, SOON).await;
        if served {
            break;
        }
        tokio::time::sleep(Duration::from_millis(10)).await;
    }
    assert!(served);
    cluster.shutdown().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn connections_beyond_max_connections_wait() {
    let cluster = start(1, &Config { max_connections: 12, ..config() }).await;
    let address = cluster.nodes()[0].address();
    let mut kept = Vec::new();
    let mut waiting = loop {
        let mut stream = connect(address).await;
        // The kernel accepts the connection, but the node does not.
        match is_served(&mut stream, Duration::from_millis(500)).await {
            true => kept.push(stream),
            false => break stream,
        }
        assert!(kept.len() <= 12);
    };
    assert_eq!(kept.len(), 12);
    kept.pop();
    let mut head = [0; 10];
    tokio::time::timeout(SOON, waiting.read_exact(&mut head)).await.expect("its turn comes").unwrap();
    assert_eq!(head[4..8], [0, 0, 0, 8]);
    cluster.shutdown().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn only_idle_connections_are_closed() {
    let cluster = start(1, &Config { connections_max_idle_ms: 800, ..config() }).await;
    let address = cluster.nodes()[0].address().clone();
    let mut silent = connect(&address).await;
    let mut speaks = connect(&address).await;
    let talk = async {
        for _ in 0..30 {
            tokio::time::sleep(Duration::from_millis(100)).await;
            assert!(is_served(&mut speaks, SOON).await);
        }
    };
    let (closed, ()) = tokio::join!(ends(&mut silent), talk);
    assert!(closed);
    cluster.shutdown().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn slowly_sent_frames_time_out() {
    let cluster = start(1, &Config { connection_stall_ms: 500, ..config() }).await;
    let address = cluster.nodes()[0].address();
    let mut patient = connect(address).await;
    let mut dripping = connect(address).await;
    dripping.write_all(&[0, 0, 0, 100]).await.unwrap();
    let mut closed = false;
    for _ in 0..200 {
        if dripping.write_all(&[0]).await.is_err() {
            closed = true;
            break;
        }
        tokio::time::sleep(Duration::from_millis(50)).await;
    }
    assert!(closed);
    // No frame has started here, so there is no timeout.
    assert!(is_served(&mut patient, SOON).await);
    cluster.shutdown().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn clients_that_do_not_read_are_disconnected_and_delay_no_others() {
    let dir = tempfile::tempdir().unwrap();
    let config = Config {
        log_dir: Some(dir.path().to_path_buf()),
        connection_stall_ms: 500,
        answers_max_bytes: 2 << 20,
        ..config()
    };
    let cluster = start(1, &config).await;
    let address = cluster.nodes()[0].address();
    let good = Client::connect(address).await;
    assert_eq!(good.create("t", 1, 1).await, 0);
    let value = Bytes::from(vec![b'x'; 900_000]);
    for _ in 0..24 {
        let records = batch::build(&[(None, Some(value.clone()), 1)], -1, -1, -1);
        assert_eq!(good.produce("t", 0, 1, records).await.0, 0);
    }
    // Fetch version 4 of everything, fifty times, without reading any response.
    let mut request = b"\0\x01\0\x04\0\0\0\x01\xff\xff\xff\xff\xff\xff\0\0\0\0\0\0\0\x01\x7f\xff\xff\xff\0".to_vec();
    request.extend_from_slice(b"\0\0\0\x01\0\x01t\0\0\0\x01\0\0\0\0\0\0\0\0\0\0\0\0\x7f\xff\xff\xff");
    request.splice(0..0, (request.len() as i32).to_be_bytes());
    let mut greedy = connect(address).await;
    for _ in 0..50 {
        greedy.write_all(&request).await.unwrap();
    }
    let began = std::time::Instant::now();
    let mut rounds = 0;
    while began.elapsed() < Duration::from_secs(2) {
        assert_eq!(good.fetch("t", 0, 3, Duration::ZERO).await.values.len(), 1, "one batch always comes");
        rounds += 1;
    }
    assert!(rounds > 3);
    // The client gets the data in flight, and then the end of the connection: less than half of what it requested.
    let mut taken = 0;
    let mut bytes = vec![0; 1 << 16];
    let end = async {
        while let Ok(n @ 1..) = greedy.read(&mut bytes).await {
            taken += n;
        }
    };
    tokio::time::timeout(SOON, end).await.expect("the connection has ended");
    assert!(taken < 24 * 900_000 * 25, "{taken}");
    assert_eq!(good.produce("t", 0, 1, values(&["after"])).await.0, 0);
    cluster.shutdown().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_request_memory_limit_delays_requests_but_rejects_none() {
    // Less than a single request: each proceeds alone, whoever sends it.
    let cluster = start(1, &Config { queued_max_request_bytes: 1000, ..config() }).await;
    let address = cluster.nodes()[0].address();
    let first = Client::connect(address).await;
    assert_eq!(first.create("t", 1, 1).await, 0);
    let mut clients = tokio::task::JoinSet::new();
    for n in 0..4 {
        let client = Client::connect(address).await;
        clients.spawn(async move {
            let value = Bytes::from(vec![b'0' + n; 300_000]);
            for _ in 0..10 {
                let records = batch::build(&[(None, Some(value.clone()), 1)], -1, -1, -1);
                assert_eq!(client.produce("t", 0, -1, records).await.0, 0);
            }
        });
    }
    tokio::time::timeout(Duration::from_secs(60), clients.join_all()).await.expect("all are answered");
    assert_eq!(first.list("t", 0, -1).await, (0, 40));
    cluster.shutdown().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_full_client_listener_does_not_lock_out_brokers() {
    let mut config = Config { max_connections: 3, ..config() };
    config
        .read_text(
            "listeners=PLAINTEXT://127.0.0.1:0,CLIENTS://127.0.0.1:0\n\
             listener.security.protocol.map=PLAINTEXT:PLAINTEXT,CLIENTS:PLAINTEXT",
        )
        .unwrap();
    let cluster = start(1, &config).await;
    let node = &cluster.nodes()[0];
    let mut crowd = Vec::new();
    for _ in 0..3 {
        let mut stream = connect(&node.address_of("CLIENTS").unwrap()).await;
        assert!(is_served(&mut stream, SOON).await);
        crowd.push(stream);
    }
    let mut late = connect(&node.address_of("CLIENTS").unwrap()).await;
    assert!(!is_served(&mut late, Duration::from_millis(300)).await);
    let mut broker = connect(node.address()).await;
    assert!(is_served(&mut broker, SOON).await);
    cluster.shutdown().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_listener_can_have_its_own_connection_limit() {
    let mut config = config();
    config.set("listener.name.plaintext.max.connections", "1").unwrap();
    let cluster = start(1, &config).await;
    let address = cluster.nodes()[0].address();
    let (mut first, mut second) = (connect(address).await, connect(address).await);
    assert!(is_served(&mut first, SOON).await);
    assert!(!is_served(&mut second, Duration::from_millis(300)).await);
    drop(first);
    let answered = tokio::time::timeout(SOON, second.read_exact(&mut [0; 10])).await;
    assert!(matches!(answered, Ok(Ok(10))), "it is accepted");
    cluster.shutdown().await;
}

/// Changes max.connections at run time (KIP-226): new connections wait until it is removed.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_connection_limit_can_change_at_run_time() {
    let cluster = start(1, &config()).await;
    let address = cluster.nodes()[0].address();
    let client = Client::connect(address).await;
    assert_eq!(alter(&client, (4, "1"), 0, ("max.connections", Some("0"))).await, (0, String::new()));
    // The first connection may still be accepted.
    let mut waiting = until("no connection is accepted", async || {
        let mut stream = connect(address).await;
        (!is_served(&mut stream, Duration::from_millis(300)).await).then_some(stream)
    })
    .await;
    assert_eq!(alter(&client, (4, "1"), 1, ("max.connections", None)).await, (0, String::new()));
    let mut head = [0; 10];
    let answered = tokio::time::timeout(SOON, waiting.read_exact(&mut head)).await;
    assert!(matches!(answered, Ok(Ok(10))), "it is accepted");
    cluster.shutdown().await;
}
