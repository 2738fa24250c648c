//! Reproduces each way in which `guarantees` says that a record may be lost, on a running broker and with librdkafka.
//!
//! A test first runs `guarantees --bootstrap` on its cluster, and then causes the loss that the reported example shows.

#[cfg(any(debug_assertions, feature = "mutants"))]
mod findings;

use std::path::Path;
use std::process::Command;

use bellwether_workload::launcher::Process;
use serde_json::{Value, json};

use super::application::{Application, SHORT, cluster};
use super::cluster::eventually;
use super::{Controlled, TIMEOUT};
use crate::common::python;
use crate::support::{bellwether, spawn};

/// The replicas of the topic `t`. Nodes 1 to 3 are the controllers, which keep running.
const A: i32 = 4;
const B: i32 = 5;
const C: i32 = 6;

/// What `guarantees` reports about losing a record of `t`, for a librdkafka producer with this setting.
fn answer(bootstrap: &str, setting: &str, options: &str) -> Value {
    let producer = tempfile::NamedTempFile::new().unwrap();
    std::fs::write(&producer, setting).unwrap();
    let fixed = ["guarantees", "--format", "json", "--client", "librdkafka", "--bootstrap", bootstrap, "--producer"];
    let output = bellwether(fixed.into_iter().chain(producer.path().to_str()).chain(options.split_whitespace()));
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    let answer = serde_json::from_slice::<Value>(&output.stdout).unwrap()["answers"][0].take();
    assert_eq!(answer["topics"], json!(["t"]));
    answer
}

fn librdkafka(bootstrap: &str, arguments: &[&str]) -> Process {
    let script = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/clients/one_record.py");
    spawn(Command::new(python()).arg(script).args(["--bootstrap", bootstrap, "--topic", "t"]).args(arguments))
}

#[track_caller]
fn line_of(mut client: Process) -> String {
    let line = client.next_line(2 * TIMEOUT).map(str::to_owned);
    line.unwrap_or_else(|error| panic!("{error}: {}", client.tail()))
}

#[track_caller]
fn write(bootstrap: &str, value: &str, setting: &str) {
    assert_eq!(line_of(librdkafka(bootstrap, &["--write", value, setting])), "acknowledged");
}

/// Writes the record `last`, so that everything before it is committed, and reads the partition.
#[track_caller]
fn read_to_the_end(bootstrap: &str) -> String {
    write(bootstrap, "last", "enable.idempotence=true");
    line_of(librdkafka(bootstrap, &[]))
}

struct Scenario {
    kafka: Controlled,
    admin: Application,
}

impl Scenario {
    /// Six nodes, and the topic `t` on A, B and C. A leads.
    fn new(session_ms: u32, flags: &str) -> Scenario {
        let kafka = cluster(6, session_ms, &format!("-c replica.lag.time.max.ms=600000 --topic t:1:3 {flags}"));
        let scenario = Scenario { admin: Application::new(&kafka, "admin"), kafka };
        scenario.prefer([A, B, C]);
        eventually(|| scenario.partition(), |now| now["replicas"] == json!([A, B, C]));
        scenario.in_sync(3);
        scenario.elect(A);
        scenario.leads(A);
        scenario
    }

    fn partition(&self) -> Value {
        let mut state = self.kafka.get("/state");
        let topic =
            state["topics"].as_array_mut().and_then(|topics| topics.iter_mut().find(|topic| topic["name"] == "t"));
        topic.map(|topic| topic["partitions"][0].take()).unwrap_or_default()
    }

    fn prefer(&self, replicas: [i32; 3]) {
        self.admin.runtime.block_on(self.admin.client.reassign("t", 0, Some(&replicas))).unwrap();
    }

    /// Elects the preferred replica, which must be this one.
    fn elect(&self, node: i32) {
        if let Err(error) = self.admin.runtime.block_on(self.admin.client.elect_leader("t", 0, false)) {
            assert!(error.to_string().contains("ELECTION_NOT_NEEDED"), "{node}: {error}");
        }
    }

    fn in_sync(&self, replicas: usize) {
        self.kafka.wait(json!({"until": "in-sync", "topic": "t", "replicas": replicas}));
    }

    fn leads(&self, node: i32) {
        self.kafka.wait(json!({"until": "leader", "topic": "t", "node": node}));
    }

    fn stop(&self, node: i32) -> Value {
        self.kafka.fault(json!({"kind": "stop", "node": node}))
    }

    /// Kills a node, and returns the fault once the controller has fenced the node.
    fn kill(&self, node: i32, lose_unflushed: bool) -> Value {
        let fault = self.kafka.fault(json!({"kind": "kill", "node": node, "lose_unflushed": lose_unflushed}));
        eventually(|| self.kafka.get("/state"), |state| state["brokers"][node as usize - 1]["fenced"] == true);
        fault
    }

    fn cut(&self, node: i32, from: &[i32]) -> Value {
        self.kafka.fault(json!({"kind": "cut", "node": node, "from": from}))
    }

    #[track_caller]
    fn assert_answer(&self, setting: &str, options: &str, expected: &str) {
        assert_eq!(answer(&self.kafka.bootstrap, setting, options)["answer"], expected);
    }

    #[track_caller]
    fn write(&self, setting: &str) {
        write(&self.kafka.bootstrap, "record", setting);
    }

    /// Ends all faults, and returns what the partition holds.
    #[track_caller]
    fn heal(&self) -> String {
        self.kafka.delete("/faults");
        self.in_sync(3);
        read_to_the_end(&self.kafka.bootstrap)
    }
}

/// The followers stop after the record was acknowledged, and then the leader loses its unflushed log.
fn the_last_replica_loses_its_log(flags: &str, expected: &str) -> String {
    let scenario = Scenario::new(SHORT, flags);
    scenario.assert_answer("acks=all", "", expected);
    scenario.write("acks=all");
    scenario.stop(B);
    scenario.stop(C);
    scenario.in_sync(1);
    scenario.kill(A, true);
    scenario.heal()
}

#[test]
fn with_min_insync_replicas_1_one_lossy_stop_is_enough() {
    assert_eq!(the_last_replica_loses_its_log("", "may"), "last");
}

#[test]
fn with_safe_settings_the_same_faults_lose_nothing() {
    assert_eq!(the_last_replica_loses_its_log("-c min.insync.replicas=2", "never"), "record last");
}

mod deep {
    use super::*;

    #[test]
    #[ignore = "slow: waits for several failovers"]
    fn with_acks_0_or_1_a_leader_takes_a_record_with_it() {
        for acks in ["acks=0", "acks=1"] {
            let scenario = Scenario::new(SHORT, "-c min.insync.replicas=2");
            scenario.assert_answer(acks, "", "may");
            scenario.cut(A, &[B, C]);
            scenario.write(acks);
            eventually(|| scenario.partition(), |now| now["size"].as_u64() > Some(0));
            scenario.kill(A, false);
            scenario.kafka.wait(json!({"until": "leader", "topic": "t"}));
            assert_eq!(scenario.heal(), "last", "{acks}");
        }
    }

    #[test]
    #[ignore = "slow: waits for several failovers"]
    fn without_eligible_leader_replicas_one_lossy_stop_is_enough() {
        let flags = "-c min.insync.replicas=2 -c eligible.leader.replicas.version=0";
        assert_eq!(the_last_replica_loses_its_log(flags, "may"), "last");
    }

    #[test]
    #[ignore = "slow: waits for several failovers"]
    fn with_safe_settings_two_stops_are_enough() {
        let scenario = Scenario::new(SHORT, "-c min.insync.replicas=2");
        scenario.assert_answer("acks=all", "--crashes-with-data-loss 2", "may");
        scenario.stop(C);
        scenario.in_sync(2);
        scenario.write("acks=all");
        // B loses nothing. But it cannot prove that, so it is not eligible after its restart.
        let killed = scenario.kill(B, false);
        scenario.kill(A, true);
        scenario.kafka.clear(&killed);
        scenario.kafka.wait(json!({"until": "ready", "node": B}));
        assert_eq!(scenario.heal(), "last");
    }

    #[test]
    #[ignore = "slow: waits for several failovers"]
    fn an_unclean_election_loses_a_record_although_no_disk_does() {
        let scenario = Scenario::new(SHORT, "-c min.insync.replicas=2 -c unclean.leader.election.enable=true");
        scenario.assert_answer("acks=all", "--crashes-with-data-loss 0", "may");
        let behind = scenario.stop(C);
        scenario.in_sync(2);
        scenario.write("acks=all");
        scenario.kill(B, false);
        scenario.kill(A, false);
        scenario.kafka.clear(&behind);
        scenario.leads(C);
        assert_eq!(scenario.heal(), "last");
    }
}
