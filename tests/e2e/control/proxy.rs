//! The proxy: addresses, versions, node faults, and clusters that it cannot use.

use std::collections::BTreeSet;
use std::io::{ErrorKind, Write};
use std::net::TcpListener;

use bellwether_client::raw::{RawConnection, framed};
use bellwether_wire::messages::api_versions_response::ApiVersion;
use bellwether_wire::messages::metadata_response::MetadataResponseBroker;
use bellwether_wire::messages::{ApiVersionsRequest, ApiVersionsResponse, DescribeClusterRequest, MetadataResponse};
use bellwether_wire::sample::{self, SampleRng};
use bellwether_wire::tree::{self, Exchange, RequestTree, ResponseTree, Struct};
use bellwether_wire::{ApiKey, MAX_FRAME, encode_response};
use bytes::Bytes;
use serde_json::json;

use super::client::{Client, by_partition, metadata, produce};
use super::{Controlled, TIMEOUT};
use crate::support::bellwether;

/// The fields of responses that list brokers.
const LISTS: [&str; 3] = ["brokers", "coordinators", "node_endpoints"];

fn addresses(response: &Struct) -> BTreeSet<String> {
    let brokers = LISTS.iter().flat_map(|list| response.structs(list)).chain([response]);
    brokers.filter_map(|one| Some(format!("{}:{}", one.text("host")?, one.int("port")?))).collect()
}

/// Starts a server that responds with a function of the request and its own port. `None` closes the connection.
fn mock(reply: fn(&RequestTree, u16) -> Option<Bytes>) -> String {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let address = listener.local_addr().unwrap();
    std::thread::spawn(move || {
        for mut stream in listener.incoming().map_while(Result::ok).map(RawConnection::from) {
            std::thread::spawn(move || -> Option<()> {
                loop {
                    let request = RequestTree::read(&stream.read_frame().ok()??).ok()?;
                    stream.write_all(&reply(&request, address.port())?).ok()?;
                }
            });
        }
    });
    address.to_string()
}

/// A future version of Kafka, with one broker. A request without a client id gets a random response that names a second
/// broker.
fn future_kafka(request: &RequestTree, port: u16) -> Option<Bytes> {
    let Exchange { api, version, correlation_id, .. } = request.exchange;
    if request.client_id.is_empty() {
        let random = |seed| framed(&sample::response(api, version, &mut SampleRng::new(seed)).unwrap());
        let responses = (0..20).map(|seed| ResponseTree::read(request.exchange, &[random(seed)]).unwrap());
        let mut response = responses.max_by_key(|response| addresses(&response.body).len())?;
        let place = |broker: &mut Struct| {
            broker.set_int("node_id", 2);
            broker.set_int("broker_id", 2);
            broker.set_text("host", "127.0.0.1");
            broker.set_int("port", port);
        };
        place(&mut response.body);
        LISTS.iter().for_each(|list| response.body.structs_mut(list).for_each(place));
        return Some(response.write().concat().into());
    }
    let range = |key| ApiVersion::default().with_api_key(key).with_max_version(99);
    let broker = MetadataResponseBroker::default().with_node_id(1.into()).with_host("127.0.0.1".into());
    let response = match api {
        ApiKey::ApiVersions => ApiVersionsResponse::default().with_api_keys([0, 1, 3, 999].map(range).into()).into(),
        _ => MetadataResponse::default().with_brokers(vec![broker.with_port(port.into())]).into(),
    };
    encode_response(api, version, correlation_id, None, &response).ok()
}

#[test]
fn each_broker_is_behind_its_own_port() {
    let cluster = Controlled::broker(&["--nodes", "2", "--topic", "t:1:2"]);
    let proxy = Controlled::proxy(&cluster.bootstrap);
    let ours: BTreeSet<_> = proxy.bootstrap.split(',').map(str::to_owned).collect();
    let (mut leaders, mut hints) = (BTreeSet::new(), BTreeSet::new());
    for address in &ours {
        let mut client = Client::connect(address);
        assert_eq!(addresses(&client.call(13, metadata(&[]))), ours);
        assert_eq!(addresses(&client.call(1, DescribeClusterRequest::default())), ours);
        let response = client.call(11, produce(&[0]));
        hints.extend(addresses(&response));
        leaders.extend((by_partition(&response, "error_code") == [(0, 0)]).then(|| address.clone()));
    }
    assert_eq!((ours.len(), leaders.len(), hints), (2, 1, leaders));
    proxy.fault(json!({"kind": "elect", "topic": "t"}));
    assert_eq!(proxy.call("POST", "/faults", json!({"kind": "cut", "topic": "t", "from": "nodes"})).0, 409);
}

#[test]
fn a_new_broker_gets_a_port_in_whichever_response_it_appears() {
    let real = mock(future_kafka);
    let proxy = Controlled::proxy(&real);
    let (mut client, mut told, mut apis) = (Client::connect(&proxy.bootstrap), BTreeSet::new(), BTreeSet::new());
    let of_controllers = [ApiKey::Vote, ApiKey::BeginQuorumEpoch, ApiKey::EndQuorumEpoch, ApiKey::FetchSnapshot];
    for api in ApiKey::iter().filter(|api| !of_controllers.contains(api)) {
        for version in tree::versions(api).into_iter().flatten() {
            let request = Bytes::from(sample::request(api, version, &mut SampleRng::new(1)).unwrap());
            client.stream.write_frame(&request).unwrap();
            let frame = framed(&client.stream.read_frame().unwrap().unwrap());
            let response = ResponseTree::read(RequestTree::read(&request).unwrap().exchange, &[frame]).unwrap();
            for address in addresses(&response.body) {
                assert!(address != real && address != proxy.bootstrap, "{api:?} {version}");
                told.insert(address);
                apis.insert(api as i16);
            }
        }
    }
    assert_eq!((told.len(), apis.len()), (1, 7));
    assert_eq!(
        addresses(&Client::connect(told.first().unwrap()).call(1, metadata(&[]))),
        [proxy.bootstrap.clone()].into()
    );
}

#[test]
fn clients_are_offered_only_versions_that_the_proxy_can_read() {
    let proxy = Controlled::proxy(&mock(future_kafka));
    let mut client = Client::connect(&proxy.bootstrap);
    client.stream.write_frame(&sample::frame(ApiKey::ApiVersions, 99, &[])).unwrap();
    assert_eq!(client.stream.read_frame().unwrap().unwrap()[4..], [0, 35, 0, 0, 0, 1, 0, 18, 0, 0, 0, 5]);
    let response = client.call(3, ApiVersionsRequest::default());
    let range = |one: &Struct| ["api_key", "min_version", "max_version"].map(|field| one.int(field).unwrap());
    assert_eq!(response.structs("api_keys").map(range).collect::<Vec<_>>(), [[0, 0, 13], [1, 4, 18], [3, 0, 13]]);

    let too_long = Bytes::copy_from_slice(&(MAX_FRAME as u32 + 1).to_be_bytes());
    for bad in [framed(&sample::frame(ApiKey::Metadata, 99, &[])), framed(&[]), too_long] {
        let mut other = Client::connect(&proxy.bootstrap);
        other.stream.write_all(&bad).unwrap();
        assert!(other.is_closed());
    }
    client.call(1, metadata(&[]));
}

#[test]
fn node_faults_are_those_that_clients_can_see() {
    let broker = Controlled::broker(&["--topic", "t"]);
    let proxy = Controlled::proxy(&broker.bootstrap);
    for kind in ["stop", "kill"] {
        let mut client = Client::connect(&proxy.bootstrap);
        client.end(0);
        proxy.fault(json!({"kind": kind}));
        assert!(client.is_closed());
        assert_eq!(RawConnection::connect(&proxy.bootstrap, TIMEOUT).unwrap_err().kind(), ErrorKind::ConnectionRefused);
        proxy.fault(json!({"kind": "restart"}));
    }
    let (mut client, mut direct) = (Client::connect(&proxy.bootstrap), Client::connect(&broker.bootstrap));
    let cut = |direction| json!({"kind": "cut", "direction": direction});
    for (fault, arrives, end) in [(json!({"kind": "pause"}), false, 0), (cut("in"), false, 1), (cut("out"), true, 3)] {
        proxy.fault(fault);
        let handled = broker.fault(json!({"kind": "delay", "api": "Produce", "ms": 1, "when": "after"}));
        let exchange = client.send(9, produce(&[0]));
        if arrives {
            broker.wait(json!({"until": "struck", "fault": handled["id"]}));
        }
        proxy.get("/state");
        assert_eq!((direct.end(0), client.is_silent()), (end, true));
        proxy.post("/reset", json!({}));
        client.receive(exchange);
    }
    for fault in [
        json!({"kind": "disk-full"}),
        json!({"kind": "kill", "lose_unflushed": true}),
        json!({"kind": "jump", "ms": 1}),
    ] {
        assert_eq!(proxy.call("POST", "/faults", fault).0, 409);
    }
    broker.fault(json!({"kind": "kill"}));
    assert!(client.is_closed());
}

#[test]
fn a_cluster_that_cannot_be_used_is_explained() {
    let unused = tokio::net::TcpSocket::new_v4().unwrap();
    unused.bind(([127, 0, 0, 1], 0).into()).unwrap();
    let kafka = mock(future_kafka);
    for (bootstrap, listen, why) in [
        (unused.local_addr().unwrap().to_string(), "127.0.0.1:0", "cannot reach Kafka at 127.0.0.1:"),
        (mock(|_, _| Some(Bytes::from_static(&[21, 3, 3, 0, 2, 2, 80]))), "127.0.0.1:0", "it uses TLS"),
        (mock(|_, _| None), "127.0.0.1:0", "TLS or SASL?"),
        (mock(|_, _| Some("HTTP/1.1 400".into())), "127.0.0.1:0", "Kafka's protocol"),
        (mock(|request, _| future_kafka(request, 0)), "127.0.0.1:0", "advertised.listeners"),
        (kafka.clone(), "0.0.0.0:0", "--advertise"),
        (kafka.clone(), &kafka, "cannot listen"),
    ] {
        let output = bellwether(["proxy", "--bootstrap", &bootstrap, "--listen", listen]);
        let printed = String::from_utf8_lossy(&output.stderr);
        assert!(output.status.code() == Some(2) && printed.contains(why), "{why}: {printed}");
    }
}
