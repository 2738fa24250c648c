//! Listeners: clients get the endpoints of the listener that they use, and only the controller's listener accepts
//! requests for the controller.

use std::collections::BTreeSet;
use std::io::{ErrorKind, Read, Write};
use std::net::TcpStream;
use std::sync::Arc;
use std::time::Duration;

use bellwether_broker::{Config, Node, TraceSink};
use bellwether_wire::messages::describe_cluster_response::DescribeClusterBroker;
use bellwether_wire::messages::{
    ApiKey, ApiVersionsRequest, BrokerHeartbeatRequest, DescribeClusterRequest, FindCoordinatorRequest, MetadataRequest,
};
use bellwether_wire::metadata::KafkaRecord;
use bellwether_wire::{RequestKind, ResponseError, ResponseKind, StrBytes, batch};

use crate::common::{Client, config, connect_raw, start, values};

/// BrokerHeartbeat version 0 of broker 1 with epoch 0, which requests a controlled shutdown.
const WANTS_TO_STOP: [u8; 38] = {
    let mut frame = [0; 38];
    // Length, API 63, correlation id, no client id, broker 1, want_shut_down.
    (frame[3], frame[5], frame[11], frame[12], frame[13], frame[18], frame[36]) = (34, 63, 1, 0xff, 0xff, 1, 1);
    frame
};

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn clients_cannot_send_requests_to_the_controller() {
    let cluster = start(1, &config()).await;
    let address = cluster.nodes()[0].address();
    let client = Client::connect(address).await;
    assert_eq!(client.create("t", 1, 1).await, 0);
    let mut stranger = connect_raw(address, Duration::from_secs(10));
    stranger.write_all(&WANTS_TO_STOP).unwrap();
    let mut response = Vec::new();
    stranger.read_to_end(&mut response).unwrap();
    assert!(response.is_empty(), "the connection ends, as for an unknown API");
    // Longer than a broker session.
    tokio::time::sleep(Duration::from_millis(700)).await;
    assert_eq!(client.produce("t", 0, -1, values(&["a"])).await, (0, 0));
    assert_eq!(client.leader("t", 0).await, 1);

    let controller = Client::connect(&cluster.nodes()[0].voter().unwrap().address).await;
    let software = StrBytes::from_static_str("test");
    let request = ApiVersionsRequest::default().with_client_software_name(software.clone());
    let request = request.with_client_software_version(software);
    let ResponseKind::ApiVersions(versions) = controller.call(3, request).await else { panic!() };
    let keys: Vec<i16> = versions.api_keys.iter().map(|v| v.api_key).collect();
    assert!(keys.contains(&(ApiKey::BrokerHeartbeat as i16)) && !keys.contains(&(ApiKey::Produce as i16)));
    let ResponseKind::BrokerHeartbeat(response) = controller.call(0, BrokerHeartbeatRequest::default()).await else {
        panic!()
    };
    assert_eq!(response.error_code, ResponseError::StaleBrokerEpoch.code());
    let _ = controller.0.call(12, &RequestKind::from(MetadataRequest::default())).await;
    assert!(controller.is_closed().await, "the controller's listener rejects clients");
    cluster.shutdown().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_broker_registers_the_security_protocol_of_each_listener() {
    let dir = tempfile::tempdir().unwrap();
    let mut config = Config { log_dir: Some(dir.path().to_owned()), ..config() };
    for (name, value) in [
        ("listeners", "PLAINTEXT://127.0.0.1:0,OUTSIDE://127.0.0.1:0"),
        ("listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,OUTSIDE:SASL_PLAINTEXT"),
        ("sasl.enabled.mechanisms", "SCRAM-SHA-256"),
        (
            "listener.name.outside.scram-sha-256.sasl.jaas.config",
            "org.apache.kafka.common.security.scram.ScramLoginModule required;",
        ),
    ] {
        config.set(name, value).unwrap();
    }
    start(1, &config).await.shutdown().await;

    let segment = std::fs::read(dir.path().join("__cluster_metadata-0/00000000000000000000.log")).unwrap();
    let batches = batch::split_fetched(&segment.into()).unwrap();
    let records = batches.iter().flat_map(|batch| batch::records(batch).unwrap());
    let mut protocols = Vec::new();
    for value in records.filter_map(|record| record.value) {
        if let Ok(KafkaRecord::RegisterBroker(broker)) = KafkaRecord::decode(&value) {
            protocols.extend(broker.end_points.into_iter().map(|endpoint| (endpoint.name, endpoint.security_protocol)));
        }
    }
    let (plaintext, sasl_plaintext) = (0, 2);
    assert_eq!(protocols, [("OUTSIDE".to_owned(), sasl_plaintext), ("PLAINTEXT".to_owned(), plaintext)]);
}

/// The brokers' endpoints, as returned by Metadata and DescribeCluster.
async fn told(client: &Client) -> Vec<(i32, String, i32)> {
    let metadata = client.metadata("t", false).await;
    let brokers: Vec<_> = metadata.brokers.iter().map(|b| (b.node_id.0, b.host.to_string(), b.port)).collect();
    let ResponseKind::DescribeCluster(cluster) = client.call(0, DescribeClusterRequest::default()).await else {
        panic!()
    };
    let described = |b: &DescribeClusterBroker| (b.broker_id.0, b.host.to_string(), b.port);
    assert_eq!(cluster.brokers.iter().map(described).collect::<Vec<_>>(), brokers);
    brokers
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_client_that_connects_while_the_broker_starts_finds_it_in_the_metadata() {
    let node = Node::start(config(), Arc::new(TraceSink::off())).await.unwrap();
    let response = connect_raw(node.address(), Duration::from_secs(20)).call(12, MetadataRequest::default());
    let Some(ResponseKind::Metadata(metadata)) = response.unwrap() else { panic!("no metadata") };
    assert_eq!(metadata.brokers.len(), 1);
    node.shutdown().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_last_broker_is_in_its_metadata_until_it_closes_the_connection() {
    // The broker is fenced only a moment before it closes, so one stop may show nothing.
    for _ in 0..10 {
        let dir = tempfile::tempdir().unwrap();
        let on_disk = Config { log_dir: Some(dir.path().to_path_buf()), ..config() };
        let node = Node::start(on_disk, Arc::new(TraceSink::off())).await.unwrap();
        let mut connection = connect_raw(node.address(), Duration::from_secs(20));
        let mut brokers = move || match connection.call(12, MetadataRequest::default()).unwrap()? {
            ResponseKind::Metadata(metadata) => Some(metadata.brokers.len()),
            other => panic!("{other:?}"),
        };
        assert_eq!(brokers(), Some(1));
        let client = std::thread::spawn(|| std::iter::from_fn(brokers).find(|count| *count != 1));
        node.shutdown().await;
        assert_eq!(tokio::task::block_in_place(|| client.join()).unwrap(), None);
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_brokers_port_is_closed_while_the_session_of_an_earlier_process_lasts() {
    let config = Config { session_timeout_ms: 600_000, ..config() };
    let sink = Arc::new(TraceSink::off());
    let one = Node::start(config.clone(), sink.clone()).await.unwrap();
    let second = Config { node_id: 2, controller: false, voters: one.voter().cloned().into_iter().collect(), ..config };
    let earlier = Node::start(second.clone(), sink.clone()).await.unwrap();
    earlier.ready(2).await;

    let restarted = Node::start(second, sink).await.unwrap();
    let address = restarted.address().to_string();
    // A connection that comes before the controller's refusal waits, and is then reset.
    if let Ok(mut early) = TcpStream::connect(&address) {
        early.set_read_timeout(Some(Duration::from_secs(20))).unwrap();
        assert_eq!(early.read(&mut [0]).unwrap_err().kind(), ErrorKind::ConnectionReset);
    }
    assert_eq!(TcpStream::connect(&address).unwrap_err().kind(), ErrorKind::ConnectionRefused);
    if cfg!(target_os = "linux") {
        let other_program = tokio::net::TcpSocket::new_v4().unwrap();
        assert_eq!(other_program.bind(address.parse().unwrap()).unwrap_err().kind(), ErrorKind::AddrInUse);
    }

    earlier.shutdown().await;
    restarted.ready(2).await;
    let mut connection = connect_raw(restarted.address(), Duration::from_secs(20));
    assert!(connection.call(12, MetadataRequest::default()).unwrap().is_some());
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn clients_get_the_addresses_of_the_listener_that_they_use() {
    let mut first = config();
    // The usual configuration for Docker, with other ports.
    first
        .read_text(
            "listeners=PLAINTEXT://127.0.0.1:0,PLAINTEXT_HOST://127.0.0.1:0,CONTROLLER://127.0.0.1:0\n\
             advertised.listeners=PLAINTEXT://127.0.0.1:0,PLAINTEXT_HOST://localhost:0\n\
             listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,PLAINTEXT_HOST:PLAINTEXT\n\
             inter.broker.listener.name=PLAINTEXT\ncontroller.listener.names=CONTROLLER",
        )
        .unwrap();
    let sink = Arc::new(TraceSink::off());
    let one = Node::start(first, sink.clone()).await.unwrap();
    // The second node lacks the listener for the host.
    let voters = one.voter().cloned().into_iter().collect();
    let two = Node::start(Config { node_id: 2, controller: false, voters, ..config() }, sink).await.unwrap();
    one.ready(2).await;
    two.ready(2).await;

    let inside = Client::connect(one.address()).await;
    assert_eq!(inside.create("t", 2, 2).await, 0);
    let within = told(&inside).await;
    let at = |node: &Node| (node.id(), node.address().host.clone(), i32::from(node.address().port));
    assert_eq!(within, [at(&one), at(&two)]);

    let host = one.address_of("PLAINTEXT_HOST").unwrap();
    assert!(host.host == "localhost" && host.port != one.address().port);
    let outside = Client::connect(&host).await;
    assert_eq!(told(&outside).await, [(1, host.host.clone(), i32::from(host.port))]);
    // Partitions led by the second node are unreachable through the host's listener.
    let partitions = &outside.metadata("t", false).await.topics[0].partitions;
    let mut leaders: Vec<_> = partitions.iter().map(|p| (p.error_code, p.leader_id.0)).collect();
    leaders.sort_unstable();
    assert_eq!(leaders, [(0, 1), (ResponseError::ListenerNotFound.code(), -1)]);
    assert!(partitions.iter().all(|p| p.offline_replicas == [2] && p.isr_nodes.len() == 2));

    let keys = (0..20).map(|i| StrBytes::from(format!("g{i}"))).collect();
    let request = FindCoordinatorRequest::default().with_coordinator_keys(keys);
    let coordinators = async |client: &Client| {
        let ResponseKind::FindCoordinator(found) = client.call(4, request.clone()).await else { panic!() };
        let found = found.coordinators.iter().map(|c| (c.error_code, (c.node_id.0, c.host.to_string(), c.port)));
        found.collect::<BTreeSet<_>>()
    };
    let known = BTreeSet::from([(0, at(&one)), (0, at(&two))]);
    crate::common::until("coordinators on both", async || (coordinators(&inside).await == known).then_some(())).await;
    let unknown = (ResponseError::CoordinatorNotAvailable.code(), (-1, String::new(), -1));
    assert_eq!(
        coordinators(&outside).await,
        BTreeSet::from([(0, (1, host.host.clone(), i32::from(host.port))), unknown])
    );
    two.shutdown().await;
    one.shutdown().await;
}
