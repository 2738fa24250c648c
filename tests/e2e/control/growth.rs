//! A cluster with many partitions. `BELLWETHER_GROWTH=full` gives the sizes of `cargo xtask deep`.

use bellwether_client::Acks;
use serde_json::json;

use super::application::{Application, LONG, cluster};

/// A write to three replicas emits 11 events. The rest is a margin for the last high watermark and for retries.
const EVENTS_OF_A_WRITE: u64 = 20;

#[test]
fn the_verdict_is_complete_beside_idle_partitions_and_after_a_restart() {
    let full = std::env::var("BELLWETHER_GROWTH").is_ok_and(|size| size == "full");
    let (idle, writes) = if full { (5_000, 100_000) } else { (200, 500) };
    let kafka = cluster(3, LONG, &format!("--verify --topic t --topic idle:{idle}"));
    let events = || {
        let verdict = kafka.get("/verdict");
        assert!(verdict["ok"] == true && verdict["complete"] == true, "{}", verdict["summary"]);
        verdict["events"].as_u64().unwrap()
    };
    let app = Application::new(&kafka, "app");
    let write = || (0..writes / 2).for_each(|_| app.write("t", Acks::All, &["a"]));
    // After this first half of the writes, every idle partition has had its first fetches.
    write();
    let before = events();
    write();
    let each = (events() - before) / (writes / 2);
    assert!(each <= EVENTS_OF_A_WRITE, "{each} events for each write");

    kafka.fault(json!({"kind": "restart", "node": 3}));
    kafka.wait(json!({"until": "in-sync", "topic": "idle"}));
    println!("{each} events for each write, {} in all", events());
}
