//! Faults on the registry: on request, and in a package's sweep.

use std::io::Read as _;

use serde_json::{Value, json};

use super::records::framed;
use super::{registration, start};
use crate::control::Controlled;
use crate::control::cluster::assert_fails;
use crate::control::raw::{receive, send};

#[test]
fn an_error_goes_to_the_chosen_requests() {
    let (kafka, registry) = start("");
    kafka.fault(json!({"kind": "registry-error", "method": "POST", "subject": "a", "times": 1}));
    kafka.fault(json!({"kind": "registry-error", "subject": "x/y", "code": 429}));
    kafka.fault(json!({"kind": "registry-error", "path": "/schemas/ids", "code": 40403, "from_request": 2}));
    kafka.fault(json!({"kind": "registry-drop", "subject": "never"}));
    assert_eq!(registry.get("/subjects/a/versions").status, 404);
    let id = registry.register("b");
    let failed = registry.try_register("a");
    assert_eq!((failed.status, &failed.body["error_code"], registry.subjects()), (500, &json!(50001), json!(["b"])));
    assert_eq!(registry.register("a"), id + 1);
    let by_id = format!("/schemas/ids/{id}");
    let paths = ["/config/x%2Fy", &format!("{by_id}?subject=x%2Fy"), &by_id, &by_id, "/schemas/types"];
    assert_eq!(paths.map(|path| registry.get(path).status), [429, 429, 200, 404, 200]);
    assert!(kafka.get("/timeline").to_string().contains("'POST /subjects/a/versions' (fault 1)"));
    let warnings = kafka.delete("/faults")["warnings"].to_string();
    assert!(warnings.starts_with("[\"Fault 4 (registry-drop subject='never') was never applied"), "{warnings}");
    assert_eq!(registry.get(&by_id).status, 200);
    assert_fails(&kafka, "/faults", json!({"kind": "registry-error", "code": 5000}), 400, "HTTP status");
    assert_fails(&Controlled::broker(&[]), "/faults", json!({"kind": "registry-drop"}), 409, "--schema-registry");
}

#[test]
fn a_request_takes_effect_if_only_its_response_is_lost() {
    let (kafka, registry) = start("");
    for when in ["before", "after"] {
        kafka.fault(json!({"kind": "registry-drop", "when": when, "times": 1}));
        assert_eq!(send(&registry.0, &registration(when)).read_to_end(&mut Vec::new()).unwrap(), 0);
    }
    assert_eq!(registry.subjects(), json!(["after"]));
}

#[test]
fn a_delayed_request_proceeds_when_its_fault_is_cleared_but_not_after_a_reset() {
    let (kafka, registry) = start("");
    for (method, path, status, subjects) in
        [("POST", "/reset", 503, json!([])), ("DELETE", "/faults", 200, json!(["a"]))]
    {
        kafka.fault(json!({"kind": "registry-delay", "ms": 3_600_000, "method": "POST"}));
        let waiting = send(&registry.0, &registration("a"));
        kafka.wait(json!({"until": "struck"}));
        assert_eq!(registry.subjects(), json!([]));
        kafka.succeed(method, path, json!({}));
        assert_eq!((receive(waiting).status, registry.subjects()), (status, subjects));
    }
}

#[test]
fn a_sweep_compares_records_without_their_ids_and_notices_a_cache() {
    let (kafka, registry) = start("--topic t");
    let sweep = |id: &mut dyn FnMut() -> u64| -> Value {
        let mut step = kafka.post("/sweep", json!({"expect": {"t": "exactly-once"}}));
        while step["done"] == false {
            kafka.post("/records", json!({"topic": "t", "value": framed(id(), "tea")}));
            step = kafka.post("/sweep/next", json!({}));
        }
        step["report"].take()
    };
    let report = sweep(&mut || {
        // One of two attempts succeeds.
        send(&registry.0, &registration("a")).read_to_end(&mut Vec::new()).unwrap();
        send(&registry.0, &registration("a")).read_to_end(&mut Vec::new()).unwrap();
        let stored = kafka.get("/records?topic=_schemas&limit=1")["records"][0]["value"]["text"].take();
        serde_json::from_str::<Value>(stored.as_str().unwrap()).unwrap()["id"].as_u64().unwrap()
    });
    assert_eq!(json!([report["ok"], report["complete"], report["not_reached"]]), json!([true, true, 0]), "{report}");
    assert_eq!(report["schedules"][0]["schedule"], "schema-registry:Http:POST-subjects-a-versions:1:lost-answer");

    let mut cached = None;
    let report = sweep(&mut || *cached.get_or_insert_with(|| registry.register("a")));
    assert_eq!(json!([report["error"], report["not_reached"]]), json!([null, 3]), "{report}");
    assert!(report["not_tried"].to_string().contains("clients cache schemas"), "{report}");
}

#[test]
fn a_sweep_spares_the_subjects_of_its_input() {
    let (kafka, registry) = start("");
    kafka.post("/sweep", json!({"inputs": ["orders"]}));
    for path in
        ["/associations/resources/-/orders", "/subjects/orders-key/versions", "/schemas/ids/7?subject=orders-key"]
    {
        registry.get(path);
    }
    assert_eq!(
        kafka.post("/sweep/next", json!({}))["schedule"],
        "schema-registry:Http:GET-schemas-ids-N:1:lost-answer"
    );
}
