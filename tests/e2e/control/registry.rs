//! The Schema Registry beside a broker: its state through restarts, failovers and resets, and its guards.

mod alone;
mod faults;
mod records;

use std::process::Command;

use bellwether_workload::launcher::Process;
use serde_json::{Value, json};

use super::Controlled;
use super::raw::{HttpResponse, eventually, exchange, request};
use crate::support::BELLWETHER;

/// The `host:port` of a registry.
struct Registry(String);

impl Registry {
    fn of(process: &Process) -> Registry {
        Registry(process.ready_line().unwrap().split_once(" schema-registry=http://").unwrap().1.into())
    }

    fn get(&self, path: &str) -> HttpResponse {
        exchange(&self.0, &request(&format!("GET {path}"), &[], ""))
    }

    fn try_register(&self, name: &str) -> HttpResponse {
        exchange(&self.0, &registration(name))
    }

    #[track_caller]
    fn register(&self, name: &str) -> u64 {
        let response = self.try_register(name);
        response.body["id"].as_u64().unwrap_or_else(|| panic!("{response:?}"))
    }

    fn subjects(&self) -> Value {
        self.get("/subjects").body
    }
}

/// Registers an Avro record with one string. The record and its subject have this name.
fn registration(name: &str) -> Vec<u8> {
    let schema = json!({"type": "record", "name": name, "fields": [{"name": "item", "type": "string"}]});
    request(&format!("POST /subjects/{name}/versions"), &[], json!({"schema": schema.to_string()}).to_string())
}

/// The options are separated by spaces.
fn start(options: &str) -> (Controlled, Registry) {
    let kafka = Controlled::broker(&Vec::from_iter(options.split_whitespace().chain(["--schema-registry", "0"])));
    let registry = Registry::of(&kafka.process);
    (kafka, registry)
}

#[test]
fn schemas_survive_a_restart_and_ids_keep_counting_after_a_reset() {
    let folder = tempfile::tempdir().unwrap();
    let options = format!("--data-dir {}", folder.path().display());
    let (kafka, registry) = start(&options);
    assert_eq!([registry.register("a"), registry.register("b")], [1, 2]);
    drop(kafka);
    let (kafka, registry) = start(&options);
    assert_eq!((registry.subjects(), registry.register("b"), registry.register("c")), (json!(["a", "b"]), 2, 3));
    kafka.finish();
    // This process is reset before its registry has had a request.
    let (kafka, _) = start(&options);
    kafka.post("/reset", json!({}));
    kafka.finish();
    let (_kafka, registry) = start(&options);
    assert_eq!((registry.subjects(), registry.register("a")), (json!([]), 4));
}

#[test]
fn a_reset_in_memory_empties_it_even_while_the_node_is_down() {
    let (kafka, registry) = start("");
    let id = registry.register("a");
    kafka.fault(json!({"kind": "kill"}));
    kafka.post("/reset", json!({}));
    assert_eq!((registry.subjects(), registry.get(&format!("/schemas/ids/{id}")).status), (json!([]), 404));
    assert_eq!(registry.register("b"), id + 1);
}

#[test]
fn an_id_from_before_a_restart_in_memory_does_not_come_to_mean_another_schema() {
    for subject in ["a", ":.staging:a"] {
        let (kafka, registry) = start("");
        let register = |registry: &Registry, schema: &str| {
            let body = json!({"schema": json!(schema).to_string()}).to_string();
            exchange(&registry.0, &request(&format!("POST /subjects/{subject}/versions"), &[], body)).body["id"]
                .as_u64()
        };
        let cached = register(&registry, "int").unwrap();
        kafka.finish();
        let (_kafka, registry) = start("");
        assert_ne!(register(&registry, "string").unwrap(), cached);
    }
}

#[test]
fn it_follows_the_leader_of_its_topic_and_is_no_application() {
    let (kafka, registry) = start("--nodes 3 --test-cluster --verify");
    kafka.fault(json!({"kind": "drop"}));
    // On a busy machine, an election may outlast a request.
    let register = |name| eventually(|| registry.try_register(name).status == 200);
    register("first");
    for kind in ["pause", "kill"] {
        kafka.wait(json!({"until": "in-sync", "topic": "_schemas", "replicas": 3}));
        let fault = kafka.fault(json!({"kind": kind, "topic": "_schemas"}));
        register(kind);
        kafka.clear(&fault);
    }
    let first = registry.register("first");
    assert_eq!(["pause", "kill"].map(|name| registry.register(name)), [first + 1, first + 2]);
    let verdict = kafka.get("/verdict");
    assert_eq!(json!([verdict["ok"], verdict["lost"], verdict["application"]]), json!([true, [], []]), "{verdict}");
    assert_eq!(kafka.get("/requests")["requests"], json!([]));
}

#[test]
fn it_needs_no_login_or_token_but_keeps_out_other_origins() {
    let folder = tempfile::tempdir().unwrap();
    let mut command = Command::new(BELLWETHER);
    command.args("broker --schema-registry 0 --sasl PLAIN --user app:secret --test-certificates".split(' '));
    command.arg(folder.path()).env("BELLWETHER_CONTROL_TOKEN", "token");
    command.args(["-c", "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer"]);
    let kafka = Controlled::run(&mut command);
    let registry = Registry::of(&kafka.process);
    assert!(registry.0.starts_with("127.0.0.1:"));
    registry.register("a");
    for header in ["Origin: http://localhost:3000", "Host: registry.example", "Sec-Fetch-Site: cross-site"] {
        let refusal = exchange(&registry.0, &request("DELETE /subjects/a", &[header], ""));
        assert_eq!((refusal.status, &refusal.body["error_code"]), (403, &json!(403)), "{header}");
    }
    let huge = exchange(&registry.0, b"POST /subjects/a HTTP/1.1\r\nContent-Length: 999999999\r\n\r\n");
    assert_eq!((huge.status, &huge.body["error_code"]), (413, &json!(413)));
    // The control address would refuse a body of this size.
    let large = json!({"schema": json!({"type": "string", "doc": "a".repeat(300_000)}).to_string()});
    assert_eq!(exchange(&registry.0, &request("POST /subjects/b/versions", &[], large.to_string())).status, 200);
    assert_eq!(registry.subjects(), json!(["a", "b"]));
}
