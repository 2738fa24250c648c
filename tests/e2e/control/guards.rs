//! Web pages of other origins can do nothing at the control address, and no client can exhaust its capacity.

use std::io::Read as _;
use std::process::Command;

use serde_json::{Value, json};

use super::Controlled;
use super::raw::{eventually, exchange, receive, request, send};
use crate::support::BELLWETHER;

#[test]
fn a_page_of_another_origin_can_do_nothing() {
    let broker = Controlled::broker(&[]);
    broker.fault(json!({"kind": "count"}));
    let before = (broker.get("/faults"), broker.get("/state"));
    let own = "Host: localhost:9090";
    let strangers: [&[&str]; 10] = [
        &[own, "Origin: https://other.example", "Content-Type: text/plain"],
        &[own, "Origin: null"],
        &[own, "Origin: http://localhost:3000"],
        &[own, "Origin: http://localhost:9090.other.example"],
        &[own, "Origin: http://localhost:9090", "Origin: http://other.example"],
        &[own, "Sec-Fetch-Site: cross-site", "Sec-Fetch-Dest: iframe"],
        &[own, "Sec-Fetch-Site: same-site", "Sec-Fetch-Dest: script"],
        // After DNS rebinding, the browser treats the other site's page as same-origin.
        &["Host: other.example:9090", "Origin: http://other.example:9090", "Sec-Fetch-Site: same-origin"],
        &["Host: 127.0.0.1.other.example"],
        &["Host: localhost.other.example."],
    ];
    let writes = [("POST /faults", r#"{"kind":"kill"}"#), ("POST /topics", r#"{"name":"t"}"#), ("POST /reset", "")];
    let others = ["DELETE /faults", "OPTIONS /faults", "GET /", "GET /state", "GET /metrics", "GET /requests"];
    for headers in strangers {
        for (line, body) in writes.into_iter().chain(others.map(|line| (line, ""))) {
            let response = exchange(&broker.control, &request(line, headers, body));
            assert!(
                response.status == 403 && response.error().contains("not allowed"),
                "{line} {headers:?}: {response:?}"
            );
            assert!(!response.head.contains("access-control-"), "{response:?}");
        }
    }
    assert_eq!((broker.get("/faults"), broker.get("/state")), before);

    let status = |line, headers: &[&str]| exchange(&broker.control, &request(line, headers, "")).status;
    assert_eq!(status("POST /reset", &[own, "Origin: http://localhost:9090", "Sec-Fetch-Site: same-origin"]), 200);
    let link = [own, "Sec-Fetch-Site: cross-site", "Sec-Fetch-Dest: document"];
    assert_eq!(["GET /", "GET /state", "POST /reset"].map(|line| status(line, &link)), [200, 403, 403]);

    for line in ["GET /", "GET /state", "GET /nothing"] {
        let head = exchange(&broker.control, &request(line, &[own], "")).head;
        for part in ["x-frame-options: DENY", "nosniff", "default-src 'none'", "resource-policy: same-origin"] {
            assert!(head.contains(part), "{line} lacks {part}: {head}");
        }
    }
}

#[test]
fn containers_are_reached_by_address_or_name() {
    let allowed = "a.example, CI.example:80";
    let broker = Controlled::run(Command::new(BELLWETHER).arg("broker").env("BELLWETHER_CONTROL_HOSTS", allowed));
    let ask = |host: &str| exchange(&broker.control, &request("GET /health", &[&format!("Host: {host}")], ""));
    for host in ["192.0.2.7:9090", "[::1]:9090", "kafka:9090", "host.docker.internal", "k.ns.svc", "ci.example:1"] {
        assert_eq!(ask(host).status, 200, "{host}");
    }
    assert!(ask("b.ci.example").error().contains("BELLWETHER_CONTROL_HOSTS"));
}

#[test]
fn slow_clients_give_way_and_waits_block_nothing() {
    let broker = Controlled::broker(&[]);
    let fault = broker.fault(json!({"kind": "count"}));
    let wait = request("POST /wait", &[], r#"{"until":"struck","timeout_ms":3600000}"#);
    // One more wait than the limit allows, so exactly one is refused.
    let mut waits: Vec<_> = (0..129).map(|_| send(&broker.control, &wait)).collect();
    let mut refused = None;
    eventually(|| {
        refused = waits.iter().position(|stream| !stream.is_silent().unwrap());
        refused.is_some()
    });
    assert_eq!(receive(waits.swap_remove(refused.unwrap())).error(), "128 calls are waiting already");

    let halves: [&[u8]; 3] = [b"", b"GET /hea", b"POST /reset HTTP/1.1\r\nContent-Length: 9\r\n\r\n{}"];
    let mut slow: Vec<_> = halves.iter().cycle().take(140).map(|half| send(&broker.control, half)).collect();
    assert_eq!(slow[0].read(&mut [0]).unwrap(), 0, "the oldest is closed");
    let call = |line: &str, body: &str| exchange(&broker.control, &request(line, &[], body));
    assert_eq!(call("POST /topics", r#"{"name":"t"}"#).status, 200);
    drop(slow);

    // A client that hangs up frees its place.
    waits.pop();
    eventually(|| call("POST /wait", r#"{"until":"ready"}"#).status == 200);
    assert_eq!(call("GET /faults/1", "").body, fault, "half a request has no effect");
    call("POST /reset", "");
    for wait in waits {
        assert_eq!(receive(wait).error(), "fault 1 was applied 0 of 1 times, and has ended");
    }
}

#[test]
fn the_number_of_faults_is_limited_and_ended_ones_make_room() {
    let broker = Controlled::broker(&[]);
    broker.fault(json!({"kind": "pause"}));
    for _ in 1..1000 {
        broker.fault(json!({"kind": "count"}));
    }
    for kind in ["count", "kill"] {
        assert_eq!(broker.call("POST", "/faults", json!({"kind": kind})).0, 409);
    }
    broker.fault(json!({"kind": "resume"}));
    broker.fault(json!({"kind": "count"}));
    assert_eq!(broker.call("GET", "/faults/1", Value::Null).0, 404);
    assert_eq!(broker.delete("/faults")["faults"].as_array().unwrap().len(), 1000);
}
