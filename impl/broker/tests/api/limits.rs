//! A listener's limits on connections, bytes and time. Rejected clients do not affect others.

use std::io::Write;
use std::time::Duration;

use bellwether_broker::{Config, HostPort};
use bellwether_client::raw::RawConnection;
use bellwether_wire::batch;
use bytes::Bytes;

use crate::common::{Client, alter, config, connect_raw, start, until, values};

/// ApiVersions version 0, correlation id 8.
const ASK: &[u8] = &[0, 0, 0, 10, 0, 18, 0, 0, 0, 0, 0, 8, 0xff, 0xff];

fn connect(address: &HostPort) -> RawConnection {
    connect_raw(address, SOON)
}

/// Requests the versions. Returns false if the connection ends instead, or the response is late.
fn is_served(stream: &mut RawConnection, within: Duration) -> bool {
    stream.write_all(ASK).is_ok() && is_answered(stream, within)
}

fn is_answered(stream: &mut RawConnection, within: Duration) -> bool {
    stream.set_timeout(within).unwrap();
    stream.read_frame().is_ok_and(|frame| frame.is_some_and(|frame| frame.starts_with(&ASK[8..12])))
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
        let mut stream = connect(address);
        match is_served(&mut stream, SOON) {
            true => kept.push(stream),
            false => refused += 1,
        }
    }
    assert_eq!((kept.len(), refused), (12, 8));
    // A closed connection makes room.
    kept.pop();
    let mut served = false;
    for _ in 0..500 {
        let mut stream = connect(address);
        served = is_served(&mut stream, SOON);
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
        let mut stream = connect(address);
        // The kernel accepts the connection, but the node does not.
        match is_served(&mut stream, Duration::from_millis(500)) {
            true => kept.push(stream),
            false => break stream,
        }
        assert!(kept.len() <= 12);
    };
    assert_eq!(kept.len(), 12);
    kept.pop();
    assert!(is_answered(&mut waiting, SOON), "its turn comes");
    cluster.shutdown().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn only_idle_connections_are_closed() {
    let cluster = start(1, &Config { connections_max_idle_ms: 800, ..config() }).await;
    let address = cluster.nodes()[0].address().clone();
    let mut silent = connect(&address);
    let mut speaks = connect(&address);
    for _ in 0..30 {
        tokio::time::sleep(Duration::from_millis(100)).await;
        assert!(is_served(&mut speaks, SOON));
    }
    silent.wait_closed(SOON).expect("it is closed");
    cluster.shutdown().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn slowly_sent_frames_time_out() {
    let cluster = start(1, &Config { connection_stall_ms: 500, ..config() }).await;
    let address = cluster.nodes()[0].address();
    let mut patient = connect(address);
    let mut dripping = connect(address);
    dripping.write_all(&[0, 0, 0, 100]).unwrap();
    let mut closed = false;
    for _ in 0..200 {
        if dripping.write_all(&[0]).is_err() {
            closed = true;
            break;
        }
        tokio::time::sleep(Duration::from_millis(50)).await;
    }
    assert!(closed);
    // No frame has started here, so there is no timeout.
    assert!(is_served(&mut patient, SOON));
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
    let mut greedy = connect(address);
    for _ in 0..50 {
        greedy.write_frame(&request).unwrap();
    }
    let began = std::time::Instant::now();
    let mut rounds = 0;
    while began.elapsed() < Duration::from_secs(2) {
        assert_eq!(good.fetch("t", 0, 3, Duration::ZERO).await.values.len(), 1, "one batch always comes");
        rounds += 1;
    }
    assert!(rounds > 3);
    // The client gets the data in flight, and then the end of the connection: less than half of what it requested.
    let taken = greedy.wait_closed(SOON).expect("the connection has ended");
    assert!(taken < 24 * 900_000 * 25, "{taken}");
    assert_eq!(good.produce("t", 0, 1, values(&["after"])).await.0, 0);
    cluster.shutdown().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_request_memory_limit_delays_requests_but_rejects_none() {
    // The budget is less than a single request, so requests proceed one at a time, whoever sends them.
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
        let mut stream = connect(&node.address_of("CLIENTS").unwrap());
        assert!(is_served(&mut stream, SOON));
        crowd.push(stream);
    }
    let mut late = connect(&node.address_of("CLIENTS").unwrap());
    assert!(!is_served(&mut late, Duration::from_millis(300)));
    let mut broker = connect(node.address());
    assert!(is_served(&mut broker, SOON));
    cluster.shutdown().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_listener_can_have_its_own_connection_limit() {
    let mut config = config();
    config.set("listener.name.plaintext.max.connections", "1").unwrap();
    let cluster = start(1, &config).await;
    let address = cluster.nodes()[0].address();
    let (mut first, mut second) = (connect(address), connect(address));
    assert!(is_served(&mut first, SOON));
    assert!(!is_served(&mut second, Duration::from_millis(300)));
    drop(first);
    assert!(is_answered(&mut second, SOON), "it is accepted");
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
        let mut stream = connect(address);
        (!is_served(&mut stream, Duration::from_millis(300))).then_some(stream)
    })
    .await;
    assert_eq!(alter(&client, (4, "1"), 1, ("max.connections", None)).await, (0, String::new()));
    assert!(is_answered(&mut waiting, SOON), "it is accepted");
    cluster.shutdown().await;
}
