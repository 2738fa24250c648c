//! The routes, on a log in memory. After each request, the compacted log must give the same state as the whole log.

use std::collections::BTreeSet;

use bellwether_env::sim::Rng;

use super::*;
use crate::record::Encoded;

#[derive(Default)]
struct Api {
    state: State,
    log: Vec<Encoded>,
}

impl Api {
    /// The response's body, or the code of its error.
    fn send(&mut self, line: &str, body: Value) -> Value {
        let (method, path) = line.split_once(' ').unwrap();
        let (state, settings) = (&self.state, &Settings::default());
        let run = |request| Call { request: &request, state, settings, cluster_id: "c" }.run();
        let reply = match Request::parse(method, path, body.to_string().as_bytes()).and_then(run) {
            Ok(reply) => reply,
            Err(error) => return (error.code as u32).into(),
        };
        for record in reply.records {
            self.log.push(record.encode());
            self.state.apply(record);
        }
        assert_eq!(contents(&self.compacted()), contents(&self.state), "after {line}");
        serde_json::from_str(&reply.body).unwrap()
    }

    fn call(&mut self, line: &str) -> Value {
        self.send(line, json!({}))
    }

    /// The id, or the code of the error.
    fn register(&mut self, subject: &str, body: Value) -> Value {
        let response = self.send(&format!("POST /subjects/{subject}/versions"), body);
        response.get("id").unwrap_or(&response).clone()
    }

    fn compacted(&self) -> State {
        let (mut state, mut keys) = (State::default(), BTreeSet::new());
        let kept: Vec<_> = self.log.iter().rev().filter(|(key, value)| keys.insert(key) && value.is_some()).collect();
        for (key, value) in kept.into_iter().rev() {
            state.apply(Record::decode(key.as_deref(), value.as_deref()).unwrap());
        }
        state
    }
}

fn contents(state: &State) -> String {
    let versions: Vec<_> = state.all().map(|version| version.to_json()).collect();
    format!("{versions:?} {:?} {:?} {:?}", state.configs, state.modes, state.max_ids)
}

fn avro(schema: impl Into<Value>) -> Value {
    json!({"schema": schema.into().to_string()})
}

fn record(name: &str, field_type: &str) -> Value {
    avro(json!({"type": "record", "name": name, "fields": [{"name": "f", "type": field_type}]}))
}

fn with(mut body: Value, name: &str, value: impl Into<Value>) -> Value {
    body[name] = value.into();
    body
}

fn referring(body: Value, name: &str, version: i32) -> Value {
    with(body, "references", json!([{"name": name, "subject": name, "version": version}]))
}

#[test]
fn a_schema_has_one_id_in_a_context() {
    let api = &mut Api::default();
    assert_eq!(api.register("a", avro("int")), 1);
    assert_eq!(api.register("a", json!({"schema": " {\"type\" :\r\n \"int\"}"})), 1);
    assert_eq!(api.register("b%2Fc", avro("int")), 1);
    assert_eq!(api.register("a", avro("long")), 2);
    assert_eq!(api.register(":.other:a", avro("long")), 1);
    assert_eq!(api.call("GET /subjects"), json!(["a", "b/c", ":.other:a"]));
    assert_eq!(api.call("GET /subjects?offset=1&limit=1"), json!(["b/c"]));
    assert_eq!(api.call("GET /contexts"), json!([".", ".other"]));
    assert_eq!(api.call("GET /schemas/ids/1/subjects"), json!(["a", "b/c"]));
    assert_eq!(api.call("GET /contexts/other/schemas/ids/1/schema"), "long");
    assert_eq!(["string", "undefined"].map(|name| api.send("POST /subjects/a", avro(name))), [40403, 42201]);
    let found = api.send("POST /subjects/a", avro("long"));
    assert_eq!(api.call(&format!("GET /schemas/guids/{}", found["guid"].as_str().unwrap()))["version"], 2);
}

#[test]
fn a_body_may_begin_with_a_byte_order_mark() {
    let body = "\u{feff}{\"compatibility\": \"FULL\"}";
    let in_utf_16: Vec<u8> = body.encode_utf16().flat_map(u16::to_le_bytes).collect();
    for bytes in [body.as_bytes(), &in_utf_16] {
        let request = Request::parse("PUT", "/config", bytes).unwrap();
        assert_eq!(request.body["compatibility"], "FULL");
    }
}

#[test]
fn a_schema_with_a_byte_order_mark_is_the_same_schema() {
    let mut api = Api::default();
    for (format, schema) in [("AVRO", "\"int\""), ("JSON", "{}"), ("PROTOBUF", "syntax = \"proto3\"; message M {}")] {
        let plain = api.register(format, json!({"schemaType": format, "schema": schema}));
        let marked = api.register(format, json!({"schemaType": format, "schema": format!("\u{feff}{schema}")}));
        assert_eq!(marked, plain, "{format}");
    }
}

#[test]
fn a_long_number_is_stored_as_it_was_written() {
    let (api, mut rng) = (&mut Api::default(), Rng::new(1));
    let schema = json!({"enum": Vec::from_iter((0..100).map(|_| rng.next() as f64 / 3e25))}).to_string();
    let stored = api.send("POST /subjects/a/versions", json!({"schemaType": "JSON", "schema": schema}));
    assert_eq!(stored["schema"], schema);
}

#[test]
fn each_level_compares_its_versions_in_its_direction() {
    // An int can be read as a long, and both as a double. The versions are a double and an int.
    let levels = [
        ("none", [true, true, true]),
        ("BACKWARD", [true, true, true]),
        ("BACKWARD_TRANSITIVE", [false, false, true]),
        ("FORWARD", [true, false, false]),
        ("FORWARD_TRANSITIVE", [true, false, false]),
        ("FULL", [true, false, false]),
        ("FULL_TRANSITIVE", [false, false, false]),
    ];
    let api = &mut Api::default();
    api.send("PUT /config", json!({"compatibility": "NONE"}));
    assert_eq!([api.register("a", avro("double")), api.register("a", avro("int"))], [1, 2]);
    for (level, expected) in levels {
        api.send("PUT /config/a", json!({"compatibility": level}));
        let test = |new| api.send("POST /compatibility/subjects/a/versions/", avro(new))["is_compatible"].clone();
        assert_eq!(["int", "long", "double"].map(test), expected, "{level}");
    }
    assert_eq!(api.register("a", avro("long")), 409);
    assert_eq!(api.register("a", json!({"schemaType": "JSON", "schema": "{}"})), 409);
}

#[test]
fn deletion_takes_two_steps_and_frees_no_id() {
    let api = &mut Api::default();
    api.register("a", avro("int"));
    assert_eq!(api.call("DELETE /subjects/a?permanent=True"), 40405);
    assert_eq!(api.call("DELETE /subjects/a"), json!([1]));
    assert_eq!([api.call("DELETE /subjects/a"), api.call("GET /subjects/a/versions")], [40404, 40401]);
    assert_eq!(api.call("GET /schemas/ids/1/schema"), "int");
    assert_eq!(api.register("a", avro("int")), 1);
    assert_eq!(api.call("DELETE /subjects/a/versions/2?permanent=true"), 40407);
    assert_eq!(api.call("DELETE /subjects/a/versions/latest"), 2);
    assert_eq!(api.call("DELETE /subjects/a?permanent=true"), json!([1, 2]));
    assert_eq!(api.call("GET /schemas/ids/1"), 40403);
    assert_eq!(api.register("a", avro("string")), 2);
    assert_eq!(api.call("GET /subjects/a/versions"), json!([1]));
}

#[test]
fn references_are_followed_and_protected() {
    let api = &mut Api::default();
    api.send("PUT /config/A", json!({"compatibility": "NONE"}));
    api.register("A", record("A", "int"));
    assert_eq!(api.register("B", referring(record("B", "A"), "A", 2)), 42201);
    assert_eq!(api.register("B", referring(record("B", "A"), "A", -1)), 2);
    assert_eq!(api.register("C", referring(record("C", "B"), "B", 1)), 3);
    assert_eq!(api.call("GET /subjects/A/versions/1/referencedby"), json!([2]));
    assert_eq!([api.call("DELETE /subjects/A"), api.call("DELETE /subjects/B/versions/1")], [42206, 42206]);
    api.register("A", record("A", "string"));
    assert_eq!(api.register("B", referring(record("B", "A"), "A", 2)), 409);
}

#[test]
fn a_version_that_refers_to_itself_gets_an_answer() {
    let api = &mut Api::default();
    api.register("A", avro("int"));
    api.send("PUT /mode?force=true", json!({"mode": "IMPORT"}));
    assert_eq!(api.register("A", with(with(referring(avro("long"), "A", 1), "id", 7), "version", 1)), 7);
    assert_eq!(api.call("GET /schemas/ids/7/schema?format=resolved"), "long");
}

#[test]
fn modes_decide_who_may_write() {
    let api = &mut Api::default();
    api.register("a", avro("int"));
    assert_eq!(api.register("b", with(avro("long"), "id", 9)), 42205);
    assert_eq!(api.send("PUT /mode", json!({"mode": "IMPORT"})), 42205);
    api.send("PUT /mode/b", json!({"mode": "IMPORT"}));
    api.send("PUT /mode", json!({"mode": "READONLY"}));
    assert_eq!([api.register("a", avro("int")), api.register("a", avro("long"))], [1, 42205]);
    assert_eq!([1, 9].map(|id| api.register("b", with(avro("long"), "id", id))), [42205, 9]);
    api.send("PUT /mode", json!({"mode": "READONLY_OVERRIDE"}));
    assert_eq!(api.call("DELETE /subjects/b"), 42205);
    api.call("DELETE /mode");
    assert_eq!(api.register("a", avro("double")), 10);
}

#[test]
fn metadata_is_merged_and_inherited() {
    let (api, properties) = (&mut Api::default(), |all| json!({"properties": all}));
    api.send("PUT /config", json!({"defaultMetadata": properties(json!({"a": 0, "b": 0})), "validateFields": true}));
    api.register("s", with(record("R", "int"), "metadata", properties(json!({"a": 1}))));
    assert_eq!([api.register("s", record("R", "int")), api.register("s", record("R", "long"))], [1, 2]);
    let found = api.call("GET /subjects/s/metadata?key=a&value=1");
    assert_eq!((&found["version"], &found["metadata"]), (&json!(2), &properties(json!({"a": "1", "b": "0"}))));
    let reserve = |name| api.register("s", json!({"metadata": properties(json!({"confluent:reserved": name}))}));
    assert_eq!(["f", "g", "h"].map(reserve), [409, 3, 409]);
}

#[test]
fn bad_requests_write_nothing() {
    let api = &mut Api::default();
    for (line, body, code) in [
        ("GET /associations/resources/-/orders", json!({}), 404),
        ("PATCH /subjects", json!({}), 405),
        ("GET /subjects/%ff/versions", json!({}), 400),
        ("GET /subjects/a/versions/0", json!({}), 42202),
        ("PUT /config", json!({"compatibility": "SIDEWAYS"}), 42203),
        ("POST /subjects/a/versions", json!([]), 400),
        ("POST /subjects/a%0A/versions", avro("int"), 42208),
        ("POST /subjects/a/versions", json!({"schema": "[".repeat(100_000)}), 42201),
        ("POST /subjects/a/versions", avro("x".repeat(1 << 20)), 42209),
        ("POST /subjects/a/versions", with(avro("int"), "ruleSet", json!({"domainRules": [{}]})), 42210),
    ] {
        assert_eq!(api.send(line, body), code, "{line}");
    }
    assert!(api.log.is_empty());
}

#[test]
fn the_records_of_another_registry_are_read() {
    let key = br#"{"keytype":"SCHEMA","subject":"a","version":3,"magic":1}"#;
    let value = br#"{"subject":"a","version":3,"id":40,"schema":"{ \"type\": \"int\" }","deleted":false}"#;
    let (api, record) = (&mut Api::default(), Record::decode(Some(key), Some(value)).unwrap());
    assert_eq!(record.encode().0.unwrap(), &key[..]);
    api.log.push(record.encode());
    api.state.apply(record);
    assert_eq!([api.register("a", avro("int")), api.register("a", avro("long"))], [40, 41]);
}

#[test]
fn no_history_gives_an_id_to_two_schemas() {
    for seed in 0..40 {
        let (api, mut rng, mut given) = (&mut Api::default(), Rng::new(seed), std::collections::BTreeMap::new());
        for _ in 0..60 {
            let mut pick = |all: &[&'static str]| all[rng.below(all.len() as u64) as usize];
            let (subject, schema) = (pick(&["a", "b"]), pick(&["int", "long", "float", "double"]));
            match pick(&["register", "register", "", "", "/versions/1", "/versions/2", "/versions/latest"]) {
                "register" => match api.register(subject, avro(schema)).as_i64().unwrap() {
                    409 => {}
                    id => assert_eq!(*given.entry(id).or_insert(schema), schema, "seed {seed}"),
                },
                part => drop(api.call(&format!("DELETE /subjects/{subject}{part}{}", pick(&["", "?permanent=true"])))),
            }
        }
    }
}

#[test]
fn a_subject_keeps_the_invalid_names_that_it_was_stored_with() {
    let (api, stored) = (&mut Api::default(), record("web-shop.Order", "int"));
    assert_eq!(api.register("a", stored.clone()), 42201);
    api.send("PUT /mode/a", json!({"mode": "IMPORT"}));
    assert_eq!(api.register("a", with(stored.clone(), "id", 7)), 7);
    api.call("DELETE /mode/a");
    assert_eq!(api.register("a", stored), 7);
    assert_eq!(api.register("a", record("web-shop.Order", "string")), 409);
    assert_eq!(api.register("a", record("web-shop.Order", "long")), 8);
}
