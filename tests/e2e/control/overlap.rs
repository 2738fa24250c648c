//! The list of faults matches the cluster when faults overlap, fail or are abandoned. The cluster is a mock that records its calls.

use std::io::Read as _;
use std::ops::RangeInclusive;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use bellwether_control::{
    ControlService, Error, NodeFault, NodeState, NodeView, Party, Pending, Requests, Target, Verdicts,
};
use bellwether_wire::{RequestKind, ResponseKind};
use serde_json::{Value, json};
use tokio::runtime::Runtime;
use tokio::sync::Notify;

use super::raw::{HttpResponse, eventually, exchange, receive, request, send};

/// A mock of three nodes that never respond to requests. A fault on node 3 blocks until `release` is notified. Cutting
/// a link to node 3 is refused, and so is restarting node 2 after a stop.
#[derive(Default)]
struct Notebook {
    notes: Mutex<Vec<String>>,
    release: Notify,
}

impl Notebook {
    fn note(&self, note: String) -> Pending<'_, ()> {
        self.notes.lock().unwrap().push(note);
        Box::pin(async { Ok(()) })
    }
}

impl Target for Notebook {
    fn nodes(&self) -> Vec<NodeView> {
        (1..=3).map(|id| NodeView { id, address: String::new(), rack: None, state: NodeState::Starting }).collect()
    }

    fn ask(&self, _: i32, _: RangeInclusive<i16>, _: RequestKind) -> Pending<'_, ResponseKind> {
        Box::pin(std::future::pending())
    }

    fn apply(&self, node: i32, fault: NodeFault) -> Pending<'_, ()> {
        Box::pin(async move {
            if fault == NodeFault::CutTo(Party::Node(3)) {
                return Err(Error::Refused("no".into()));
            }
            self.note(format!("{node} +{fault:?}")).await?;
            if node == 3 {
                self.release.notified().await;
            }
            Ok(())
        })
    }

    fn heal(&self, node: i32, fault: NodeFault) -> Pending<'_, ()> {
        if (node, fault) == (2, NodeFault::Stop) {
            return Box::pin(async { Err(Error::Refused("no".into())) });
        }
        self.note(format!("{node} -{fault:?}"))
    }

    fn jump(&self, by: Duration) -> Pending<'_, ()> {
        self.note(format!("jump {by:?}"))
    }

    fn reset(&self) -> Pending<'_, ()> {
        self.note("reset".into())
    }
}

struct Scenario {
    cluster: Arc<Notebook>,
    address: String,
    _runtime: Runtime,
}

impl Scenario {
    fn new() -> Scenario {
        let (runtime, cluster) = (Runtime::new().unwrap(), Arc::new(Notebook::default()));
        let listener = runtime.block_on(tokio::net::TcpListener::bind("127.0.0.1:0")).unwrap();
        let address = listener.local_addr().unwrap().to_string();
        let verdicts = Verdicts::new(None);
        let service = ControlService::new(cluster.clone(), Requests::new(verdicts.clone()), verdicts, Vec::new());
        runtime.spawn(service.serve(listener, None));
        Scenario { cluster, address, _runtime: runtime }
    }

    fn call(&self, line: &str) -> HttpResponse {
        exchange(&self.address, &request(line, &[], ""))
    }

    fn fault(&self, fault: Value) -> u16 {
        exchange(&self.address, &request("POST /faults", &[], fault.to_string())).status
    }

    fn active(&self) -> Vec<u64> {
        let list = self.call("GET /faults").body;
        let active = list["faults"].as_array().unwrap().iter().filter(|fault| fault["active"] == true);
        active.map(|fault| fault["id"].as_u64().unwrap()).collect()
    }

    /// The calls that the cluster has received since the last call of this function.
    fn news(&self) -> String {
        std::mem::take(&mut *self.cluster.notes.lock().unwrap()).join(", ")
    }

    fn clear(&self, id: u64) -> String {
        self.news();
        assert_eq!(self.call(&format!("DELETE /faults/{id}")).body["active"], false);
        self.news()
    }
}

#[test]
fn a_link_is_cut_until_its_last_cut_is_cleared_at_either_end() {
    let scenario = Scenario::new();
    scenario.fault(json!({"kind": "cut", "node": 1, "from": [2]}));
    scenario.fault(json!({"kind": "cut", "node": 1, "from": [2]}));
    scenario.fault(json!({"kind": "cut", "node": 2, "from": [1], "direction": "in"}));
    assert_eq!([1, 2, 3, 3].map(|id| scenario.clear(id)), ["", "1 -CutFrom(Node(2))", "2 -CutFrom(Node(1))", ""]);
    assert_eq!(scenario.call("DELETE /faults/4").status, 404);
}

#[test]
fn the_slowest_disk_applies() {
    let scenario = Scenario::new();
    scenario.fault(json!({"kind": "disk-slow", "node": 1, "ms": 9}));
    scenario.fault(json!({"kind": "disk-slow", "node": 1, "ms": 2}));
    assert_eq!(scenario.news(), "1 +DiskSlow(9ms), 1 +DiskSlow(9ms)");
    assert_eq!([1, 2].map(|id| scenario.clear(id)), ["1 +DiskSlow(2ms)", "1 -DiskSlow(2ms)"]);
}

#[test]
fn a_kill_ends_a_pause_and_a_restart_ends_a_kill() {
    let scenario = Scenario::new();
    for kind in ["pause", "kill", "stop", "disk-full"] {
        scenario.fault(json!({"kind": kind, "node": 1}));
    }
    assert_eq!(scenario.active(), [2, 3, 4]);
    assert_eq!(scenario.clear(3), "", "the kill keeps it down");
    assert_eq!(scenario.fault(json!({"kind": "restart", "node": 1, "timeout_ms": 0})), 504);
    assert_eq!(scenario.active(), [4]);
    scenario.fault(json!({"kind": "kill", "node": 1}));
    scenario.fault(json!({"kind": "disk-full", "node": 1}));
    assert_eq!(scenario.clear(2), "", "the old kill does not end the new one");
    scenario.call("DELETE /faults");
    assert_eq!(scenario.news(), "1 -DiskFull, 1 -Kill");
}

#[test]
fn a_fault_that_fails_halfway_is_undone() {
    let scenario = Scenario::new();
    assert_eq!(scenario.fault(json!({"kind": "cut", "node": 1, "from": [3]})), 409);
    assert_eq!(scenario.news(), "1 +CutFrom(Node(3)), 1 -CutFrom(Node(3))");
    assert_eq!(scenario.call("GET /faults").body, json!({"faults": []}));
}

#[test]
fn a_node_that_does_not_start_stays_listed() {
    let scenario = Scenario::new();
    assert_eq!(scenario.fault(json!({"kind": "restart", "node": 2})), 409);
    scenario.fault(json!({"kind": "kill", "node": 1}));
    assert_eq!(scenario.call("DELETE /faults").status, 409);
    let stop = json!({"id": 1, "kind": "stop", "node": 2, "struck": 0, "active": true});
    assert_eq!(scenario.call("GET /faults").body, json!({"faults": [stop]}));
}

#[test]
fn a_timer_does_not_outlive_a_reset() {
    let scenario = Scenario::new();
    scenario.fault(json!({"kind": "pause", "node": 1, "for_ms": 100}));
    scenario.call("POST /reset");
    assert_eq!(scenario.call("GET /faults").body, json!({"faults": []}));
    scenario.news();
    scenario.fault(json!({"kind": "pause", "node": 1}));
    scenario.fault(json!({"kind": "pause", "node": 2, "for_ms": 150}));
    eventually(|| scenario.active() == [2]);
    assert_eq!(scenario.news(), "1 +Pause, 2 +Pause, 2 -Pause");
}

#[test]
fn a_fault_is_listed_although_its_client_hung_up() {
    let scenario = Scenario::new();
    let mut client = send(&scenario.address, &request("POST /faults", &[], r#"{"kind":"stop","node":3}"#));
    eventually(|| scenario.news() == "3 +Stop");
    client.close_write().unwrap();
    assert_eq!(client.read(&mut [0]).unwrap(), 0);
    assert_eq!(scenario.fault(json!({"kind": "count"})), 200);
    scenario.cluster.release.notify_one();
    eventually(|| scenario.active() == [1, 2]);
    assert_eq!(scenario.clear(2), "3 -Stop");
}

#[test]
fn a_reset_also_clears_a_fault_that_was_under_way() {
    let scenario = Scenario::new();
    let stop = send(&scenario.address, &request("POST /faults", &[], r#"{"kind":"stop","node":3}"#));
    eventually(|| scenario.news() == "3 +Stop");
    let reset = send(&scenario.address, &request("POST /reset", &[], ""));
    assert_eq!(receive(stop).error(), "a reset interrupted this call");
    assert_eq!(scenario.news(), "");
    scenario.cluster.release.notify_one();
    assert_eq!((receive(reset).status, scenario.news(), scenario.active()), (200, "reset".into(), vec![]));
}
