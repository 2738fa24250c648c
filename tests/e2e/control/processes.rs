//! `--topic` and the control address in clusters whose nodes are separate processes.

use std::process::Command;

use bellwether_client::{Acks, Protocol};
use bellwether_workload::launcher::Process;
use bellwether_workload::ports::Ports;
use serde_json::{Value, json};

use super::application::{Application, SHORT, each};
use super::cluster::{assert_fails, assert_unmet, eventually};
use super::{Controlled, Starting};
use crate::support::{BELLWETHER, launch};

/// The flags that the nodes of one cluster share.
struct Layout {
    flags: String,
    /// The address of each voter.
    voters: Vec<String>,
    _ports: Ports,
}

impl Layout {
    fn new(voters: &[i32]) -> Layout {
        let ports = Ports::reserve(voters.len()).unwrap();
        let addresses: Vec<_> = ports.numbers().map(|port| format!("127.0.0.1:{port}")).collect();
        let voters: Vec<_> = voters.iter().zip(&addresses).map(|(id, address)| format!("{id}@{address}")).collect();
        let flags = format!(
            "--voters {} -c broker.session.timeout.ms={SHORT} -c broker.heartbeat.interval.ms=100 \
             -c controller.quorum.election.timeout.ms=200 -c offsets.topic.num.partitions=3",
            voters.join(",")
        );
        Layout { flags, voters: addresses, _ports: ports }
    }

    fn command(&self, id: i32, flags: &str) -> Command {
        let mut command = Command::new(BELLWETHER);
        command.args(format!("broker --node-id {id} {} {flags}", self.flags).split_whitespace());
        command
    }

    fn start(&self, id: i32, flags: &str) -> Starting {
        Controlled::spawn(&mut self.command(id, flags))
    }

    /// A node without a control address or topics.
    fn plain(&self, id: i32, flags: &str) -> Process {
        launch(self.command(id, flags).args(["--listen", "127.0.0.1:0"]))
    }
}

/// The number of partitions and of replicas of a topic whose replicas are all in sync.
fn shape(kafka: &Controlled, topic: &str) -> (usize, usize) {
    let partitions = kafka.wait(json!({"until": "in-sync", "topic": topic}))["partitions"].take();
    (partitions.as_array().unwrap().len(), partitions[0]["isr"].as_array().unwrap().len())
}

fn names(topics: &Value) -> Vec<String> {
    let mut names: Vec<String> = serde_json::from_value(each(topics, "/name")).unwrap();
    names.sort();
    names
}

#[test]
fn topics_wait_for_a_late_node_and_return_after_a_reset_at_another_process() {
    let layout = Layout::new(&[1, 2, 3]);
    let first = layout.start(1, "--topic t:3 --topic first:1:2");
    let kafka = layout.start(2, "").ready();
    assert_unmet(&kafka, json!({"until": "ready"}), "nodes [3] have not joined");
    assert_unmet(&kafka, json!({"until": "ready", "node": 3}), "node 3 has not registered");
    let (third, first) = (layout.start(3, "--topic t:3").ready(), first.ready());
    assert_eq!(kafka.wait(json!({"until": "ready"}))["nodes"], json!([1, 2, 3]));
    assert_eq!([shape(&kafka, "t"), shape(&third, "first")], [(3, 3), (1, 2)]);

    let counted = first.fault(json!({"kind": "count"}));
    kafka.post("/topics", json!({"name": "other"}));
    assert_eq!(shape(&kafka, "other"), (1, 3));
    let created = kafka.post("/reset", json!({"topics": ["new:2:3"]}));
    assert_eq!(names(&created["topics"]), ["first", "new", "t"]);
    assert_eq!(names(&third.get("/state")["topics"]), ["first", "new", "t"]);
    let cleared = first.clear(&counted);
    assert!(cleared["warnings"][0].as_str().unwrap().ends_with("no requests to other processes."), "{cleared}");
    assert_eq!(first.get("/requests")["requests"], json!([]));
}

#[test]
fn one_control_address_sees_and_steers_all_nodes_but_fails_only_its_own() {
    let layout = Layout::new(&[1, 2, 3]);
    let (kafka, second) = (layout.start(1, "--topic t"), layout.start(2, ""));
    let (_third, _second, kafka) = (layout.plain(3, ""), second.ready(), kafka.ready());
    let elect = |leader: i32| {
        kafka.wait(json!({"until": "in-sync", "topic": "t"}));
        kafka.fault(json!({"kind": "elect", "topic": "t", "leader": leader}));
    };
    elect(3);
    kafka.fault(json!({"kind": "move-coordinator", "group": "g", "to": 2}));
    let app = Application::new(&kafka, "app");
    app.write("t", Acks::All, &["a"]);
    let position = app.join("g", Protocol::Classic, None);
    position.send_replace(Some(1));
    kafka.wait(json!({"until": "stable", "group": "g", "members": 1}));
    kafka.wait(json!({"until": "consumed", "group": "g", "topic": "t"}));
    drop(app);
    eventually(
        || kafka.call("GET", "/records?topic=t", Value::Null).1,
        |seen| seen["records"][0]["value"]["text"] == "a",
    );
    let state = eventually(|| kafka.get("/state"), |state| state["groups"][0]["id"] == "g");
    assert_eq!(each(&state["brokers"], "/in_other_process"), json!([false, true, true]));
    assert_eq!(kafka.get("/").as_str().unwrap().matches("in another process").count(), 2);
    kafka.fault(json!({"kind": "end-session", "group": "g"}));

    elect(3);
    for fault in [
        json!({"kind": "kill", "node": 3}),
        json!({"kind": "pause", "topic": "t"}),
        json!({"kind": "drop", "node": 3}),
        json!({"kind": "end-session", "node": 3}),
    ] {
        assert_fails(&kafka, "/faults", fault, 409, "node 3 runs in another process");
    }
    assert_fails(&kafka, "/faults", json!({"kind": "cut", "from": "nodes"}), 409, "all nodes in one process");
    assert!(kafka.fault(json!({"kind": "jump", "ms": 1}))["warnings"][0].is_string());

    // The node that serves this control address is killed, so the service must query the other brokers.
    elect(1);
    kafka.fault(json!({"kind": "kill", "topic": "t"}));
    kafka.wait(json!({"until": "in-sync", "topic": "t", "replicas": 2}));
    assert_eq!(kafka.get("/health")["ok"], true);
    kafka.post("/reset", json!({}));
    assert_eq!((shape(&kafka, "t"), &kafka.get("/state")["groups"]), ((1, 3), &json!([])));
}

#[test]
fn a_controller_is_ready_before_its_brokers_and_reaches_them() {
    let layout = Layout::new(&[9]);
    let kafka =
        layout.start(9, &format!("--roles controller --listen {} --topic controller:2:2", layout.voters[0])).ready();
    assert_unmet(&kafka, json!({"until": "ready"}), "no broker has joined");
    assert_fails(&kafka, "/faults", json!({"kind": "drop"}), 409, "only a controller");
    let first = layout.start(1, "--roles broker --topic t -c default.replication.factor=2");
    kafka.wait(json!({"until": "ready", "node": 1}));
    let (_second, first) = (layout.plain(2, "--roles broker"), first.ready());
    assert_eq!([shape(&kafka, "t"), shape(&first, "controller")], [(1, 2), (2, 2)]);
    assert_eq!(each(&kafka.get("/state")["brokers"], "/id"), json!([1, 2]));
    assert!(kafka.get("/").as_str().unwrap().contains("Controller 9"));

    kafka.fault(json!({"kind": "restart"}));
    first.post("/topics", json!({"name": "other"}));
    kafka.fault(json!({"kind": "kill"}));
    assert_eq!(names(&kafka.post("/reset", json!({}))["topics"]), ["controller", "t"]);
    assert_eq!(names(&first.get("/state")["topics"]), ["controller", "t"]);
}

#[test]
fn the_only_voter_waits_for_a_broker_and_a_reset_does_not_found_a_new_cluster() {
    let layout = Layout::new(&[1]);
    let kafka = layout.start(1, "--topic t:1:2");
    let (_second, kafka) = (layout.plain(2, "--roles broker"), kafka.ready());
    kafka.fault(json!({"kind": "kill"}));
    kafka.post("/reset", json!({}));
    assert_eq!(shape(&kafka, "t"), (1, 2));
}
