//! What a client that stays open meets after a reset, or after a restart in memory. `cargo xtask clients --resets` tries
//! real clients.

use std::process::{Command, Stdio};
use std::sync::atomic::{AtomicBool, Ordering};

use bellwether_client::raw::RawConnection;
use bellwether_client::request::{self, Addressed};
use bellwether_client::{Acks, EARLIEST};
use bellwether_wire::ResponseKind;
use bellwether_wire::messages::MetadataRequest;
use bellwether_wire::messages::metadata_response::MetadataResponseTopic;
use bellwether_workload::ports::Ports;
use serde_json::{Value, json};

use super::application::{Application, LONG, cluster, each};
use super::cluster::assert_fails;
use super::{Controlled, Starting, TIMEOUT};
use crate::support::{BELLWETHER, spawn};

fn connect(kafka: &Controlled) -> RawConnection {
    RawConnection::connect(kafka.bootstrap.split(',').next().unwrap(), TIMEOUT).unwrap()
}

/// `None` if the connection has ended.
fn describe(connection: &mut RawConnection, request: MetadataRequest) -> Option<MetadataResponseTopic> {
    let ResponseKind::Metadata(mut response) = connection.call(12, request).ok()?? else { panic!("another response") };
    response.topics.pop()
}

fn orders(connection: &mut RawConnection) -> MetadataResponseTopic {
    describe(connection, request::metadata_of(&["orders"])).unwrap()
}

/// Runs `work` while a client keeps asking for the topic, and allows its creation. Returns the numbers of partitions
/// that the client was told.
fn beside_an_eager_client(address: &str, work: impl FnOnce()) -> Vec<usize> {
    let is_done = AtomicBool::new(false);
    let ask = || {
        let mut seen = Vec::new();
        while !is_done.load(Ordering::Acquire) {
            let Ok(mut connection) = RawConnection::connect(address, TIMEOUT) else { continue };
            let creating = request::metadata_of(&["orders"]).with_allow_auto_topic_creation(true);
            while let Some(topic) = describe(&mut connection, creating.clone()) {
                seen.push(topic.partitions.len());
                if is_done.load(Ordering::Acquire) {
                    break;
                }
            }
        }
        seen.dedup();
        seen
    };
    std::thread::scope(|scope| {
        let client = scope.spawn(ask);
        // The client must end even if the work panics.
        let outcome = std::panic::catch_unwind(std::panic::AssertUnwindSafe(work));
        is_done.store(true, Ordering::Release);
        outcome.unwrap();
        client.join().unwrap()
    })
}

#[test]
fn no_client_is_served_before_the_requested_topics_exist() {
    let data = tempfile::tempdir().unwrap();
    for storage in [String::new(), format!("--data-dir {}", data.path().display())] {
        let ports = Ports::reserve(3).unwrap();
        let address = format!("127.0.0.1:{}", ports.numbers().start);
        let seen = beside_an_eager_client(&address, || {
            let kafka = cluster(3, LONG, &format!("--listen {address} --topic orders:6 {storage}"));
            for _ in 0..10 {
                assert_eq!(kafka.post("/reset", Value::Null)["topics"][0]["partitions"].as_array().unwrap().len(), 6);
            }
        });
        assert_eq!(seen, [6], "{storage}");
    }
}

#[test]
fn a_producer_id_is_not_given_out_again() {
    let new_id = |kafka: &Controlled| {
        let app = Application::new(kafka, "app");
        app.runtime.block_on(app.client.init_producer_id()).unwrap().0
    };
    let kafka = cluster(1, LONG, "");
    let first = new_id(&kafka);
    kafka.post("/reset", Value::Null);
    let after_reset = new_id(&kafka);
    let after_restart = new_id(&cluster(1, LONG, ""));
    assert!(first != after_reset && first != after_restart && after_reset != after_restart);
}

#[test]
fn a_topic_keeps_its_id_unless_it_is_deleted() {
    let kafka = cluster(1, LONG, "--topic orders");
    let id = orders(&mut connect(&kafka)).topic_id;
    kafka.post("/reset", Value::Null);
    assert_eq!(orders(&mut connect(&kafka)).topic_id, id);
    assert_eq!(orders(&mut connect(&cluster(1, LONG, "--topic orders"))).topic_id, id);

    let app = Application::new(&kafka, "app");
    app.runtime.block_on(app.client.delete_topic("orders")).unwrap();
    kafka.fault(json!({"kind": "restart"}));
    kafka.post("/topics", json!({"name": "orders"}));
    assert_ne!(orders(&mut connect(&kafka)).topic_id, id);
}

#[test]
fn leader_epochs_go_on_after_a_reset_even_if_all_nodes_were_down() {
    let kafka = cluster(3, LONG, "--verify --topic orders --topic untouched");
    kafka.fault(json!({"kind": "elect", "topic": "orders"}));
    let epoch = orders(&mut connect(&kafka)).partitions[0].leader_epoch;
    assert!(epoch > 0);
    (1..=3).for_each(|node| _ = kafka.fault(json!({"kind": "kill", "node": node})));
    for _ in 0..2 {
        let topics = kafka.post("/reset", Value::Null)["topics"].take();
        assert_eq!(each(&topics, "/partitions/0/leader_epoch"), json!([epoch, 0]));
    }
    Application::new(&kafka, "app").write("orders", Acks::All, &["one"]);
    kafka.fault(json!({"kind": "elect", "topic": "orders"}));
    let verdict = kafka.get("/verdict");
    assert_eq!(verdict["ok"], true, "{verdict}");
}

#[test]
fn a_client_that_insists_on_an_epoch_from_before_a_restart_is_made_to_forget_it() {
    let kafka = cluster(1, LONG, "--topic orders");
    let mut connection = connect(&kafka);
    let outdated = Addressed { leader_epoch: 7, ..Addressed::new("orders", 0) };
    let mut epochs = Vec::new();
    for _ in 0..2 {
        connection.call(4, request::list_offsets(&[outdated], EARLIEST, false)).unwrap();
        epochs.push(orders(&mut connection).partitions[0].leader_epoch);
    }
    epochs.push(orders(&mut connection).partitions[0].leader_epoch);
    assert_eq!(epochs, [0, -1, 0]);
}

#[test]
fn the_reset_of_an_embedded_broker_keeps_what_its_data_directory_had() {
    let data = tempfile::tempdir().unwrap();
    let earlier = cluster(1, LONG, &format!("--topic precious --data-dir {}", data.path().display()));
    earlier.post("/records", json!({"topic": "precious", "value": "the only copy"}));
    earlier.finish();

    let mut command = Command::new(BELLWETHER);
    command.args(["broker", "--embedded", "--topic", "orders", "--data-dir"]).arg(data.path());
    let kafka = Starting(spawn(command.stdin(Stdio::piped()))).ready();
    kafka.post("/records", json!({"topic": "orders", "value": "of a test"}));
    assert_eq!(kafka.post("/reset", Value::Null)["kept"], json!(["precious"]));
    let values = |topic| each(&kafka.get(&format!("/records?topic={topic}&all=true"))["records"], "/value/text");
    assert_eq!([values("precious"), values("orders")], [json!(["the only copy"]), json!([])]);
    assert_fails(&kafka, "/reset", json!({"topics": ["precious:3"]}), 409, "was in the data directory before");
    assert_eq!(values("precious"), json!(["the only copy"]));
}
