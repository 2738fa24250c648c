//! The tools of Apache Kafka 4.4.0 set up, inspect and change our quorum: `cargo test --test kafka_tools`. Needs a JDK
//! and Maven. `recording` also checks that they give the results with which our own tools are compared.

mod cases;
mod lock;
mod nodes;
mod recording;
mod security;
mod shares;
#[path = "../support/mod.rs"]
mod support;
mod tools;

use serde_json::Value;

use nodes::{CLUSTER_ID, Nodes, Voters};
use tools::{CLUSTER, DUMP_LOG, FEATURES, QUORUM, SHELL, TOPICS};

#[track_caller]
fn assert_has(text: &str, parts: &[&str]) {
    for part in parts {
        assert!(text.contains(part), "'{part}' is not in:\n{text}");
    }
}

/// What Kafka's metadata shell prints for a file: its metadata version, and these paths. The shell waits until the
/// image is loaded, but not until it is published (`MetadataShell.waitUntilCaughtUp`). So the shell is run again if it
/// shows an empty image.
fn shell_shows(nodes: &Nodes, file: &str, paths: &str) -> String {
    let command = format!("--snapshot {file} cat /image/features/metadataVersion {paths}");
    let mut outputs = (0..5).map(|_| nodes.tool(SHELL, &command).unwrap());
    outputs.find(|shown| shown.lines().all(|line| line != "Optional.empty")).expect("the shell shows only empty images")
}

/// Asserts that `describe --status` shows these voters, and returns the leader.
#[track_caller]
fn leader_of(nodes: &Nodes, route: &str, voters: &[usize]) -> usize {
    let status = nodes.tool(QUORUM, &format!("{route} describe --status")).unwrap();
    let field = |name| status.lines().find_map(|line| line.strip_prefix(name)).unwrap();
    assert_eq!(field("ClusterId: "), CLUSTER_ID);
    let listed: Vec<Value> = serde_json::from_str(field("CurrentVoters: ")).unwrap();
    assert_eq!(listed.len(), voters.len(), "{status}");
    for (voter, id) in listed.iter().zip(voters) {
        assert_eq!(voter["id"], *id);
        assert_eq!(voter["endpoints"][0], format!("CONTROLLER://{}", nodes.controller(*id)));
    }
    let leader = field("LeaderId: ").parse().unwrap();
    assert!(voters.contains(&leader), "{status}");
    leader
}

fn add(nodes: &Nodes, route: &str, id: usize) -> Result<String, String> {
    nodes.tool(QUORUM, &format!("{route} --command-config {id}.properties add-controller"))
}

fn remove(nodes: &Nodes, route: &str, id: usize) -> Result<String, String> {
    nodes.tool(QUORUM, &format!("{route} remove-controller -i {id} -d {}", nodes.directory_id(id)))
}

fn create_topic(nodes: &Nodes) {
    let [broker, _] = nodes.routes(1);
    nodes.tool(TOPICS, &format!("{broker} --create --topic orders --config retention.ms=123456")).unwrap();
}

#[test]
fn a_static_quorum_is_described_and_made_dynamic_and_a_broker_is_unregistered() {
    let mut nodes = Nodes::new(Voters::Configured, "");
    nodes.format(&[1, 2, 3, 4], "");
    nodes.start(&[1, 2, 3, 4]);
    let follower = leader_of(&nodes, &nodes.routes(4)[0], &[1, 2, 3]) % 3 + 1;
    let [broker, controller] = &nodes.routes(follower);
    for route in [broker, controller] {
        let table = nodes.tool(QUORUM, &format!("{route} describe --replication")).unwrap();
        assert_eq!([" Leader", " Follower", " Observer"].map(|role| table.matches(role).count()), [1, 2, 1]);
        assert_has(&remove(&nodes, route, follower).unwrap_err(), &["UnsupportedVersionException"]);
    }
    let endpoints = nodes.tool(CLUSTER, &format!("list-endpoints {controller}")).unwrap();
    assert_eq!(endpoints.matches(" controller\n").count(), 3);

    nodes.stop(4);
    nodes.tool(CLUSTER, &format!("unregister {controller} --id 4")).unwrap();
    let again = nodes.tool(CLUSTER, &format!("unregister {broker} --id 4"));
    assert_has(&again.unwrap_err(), &["BrokerIdNotRegisteredException"]);

    let assert_level = |route, level| {
        let line =
            format!("kraft.version SupportedMinVersion: 0 SupportedMaxVersion: 1 FinalizedVersionLevel: {level}");
        assert_has(&nodes.tool(FEATURES, &format!("{route} describe")).unwrap(), &[&line]);
    };
    nodes.tool(FEATURES, &format!("{controller} upgrade --feature kraft.version=1 --dry-run")).unwrap();
    assert_level(controller, 0);
    nodes.tool(FEATURES, &format!("{broker} upgrade --feature kraft.version=1")).unwrap();
    assert_level(controller, 1);
    assert_level(broker, 1);
    remove(&nodes, broker, follower).unwrap();
    let others: Vec<_> = (1..=3).filter(|id| *id != follower).collect();
    leader_of(&nodes, controller, &others);
    nodes.finish();
}

#[test]
fn a_standalone_controller_is_joined_by_two_and_leaders_are_removed() {
    let mut nodes = Nodes::new(Voters::Formatted, "");
    nodes.format(&[1], "--standalone");
    nodes.format(&[2, 3], "--no-initial-controllers");
    nodes.start(&[1, 2, 3]);
    let [broker, controller] = &nodes.routes(3);
    leader_of(&nodes, controller, &[1]);
    add(&nodes, broker, 2).unwrap();
    add(&nodes, controller, 3).unwrap();
    assert_has(&add(&nodes, broker, 3).unwrap_err(), &["DuplicateVoterException"]);

    let mut voters = vec![1, 2, 3];
    for route in [broker, controller] {
        let leader = leader_of(&nodes, route, &voters);
        remove(&nodes, route, leader).unwrap();
        assert_has(&remove(&nodes, route, leader).unwrap_err(), &["VoterNotFoundException"]);
        voters.retain(|id| *id != leader);
    }
    leader_of(&nodes, broker, &voters);
    create_topic(&nodes);
    nodes.finish();
}

#[test]
fn initial_controllers_write_a_log_and_snapshots_that_the_tools_read() {
    let mut nodes = Nodes::new(Voters::Formatted, "metadata.log.max.record.bytes.between.snapshots=1");
    let directory = |id| format!("controller{id}directory0A");
    let voters = [1, 2, 3].map(|id| format!("{id}@{}:{}", nodes.controller(id), directory(id)));
    nodes.format(&[1, 2, 3], &format!("--initial-controllers {}", voters.join(",")));
    nodes.start(&[1, 2, 3]);
    create_topic(&nodes);
    let leader = leader_of(&nodes, &nodes.routes(2)[1], &[1, 2, 3]);
    // The shell refuses a directory that is in use.
    nodes.stop(leader);

    let snapshot = nodes.metadata_files(leader, ".checkpoint").pop().unwrap();
    let log = nodes.metadata_files(leader, ".log").join(",");
    for (files, control) in [(&log, "LeaderChange"), (&snapshot, "SnapshotFooter")] {
        let dump = nodes.tool(DUMP_LOG, &format!("--cluster-metadata-decoder --files {files}")).unwrap();
        assert_has(&dump, &[control, "KRaftVersion", "KRaftVoters", &directory(3), "metadata.version"]);
        assert_has(&dump, &["REGISTER_BROKER_RECORD", "\"name\":\"orders\"", "PARTITION_RECORD", "123456"]);
        for complaint in ["Error at", "isvalid: false", "invalid bytes"] {
            assert!(!dump.contains(complaint), "{complaint}");
        }
        // The tool of Kafka 4.4.0 expects each segment to begin at offset 0.
        assert!(dump.lines().all(|line| !line.contains(" is followed by ") || line.starts_with("-1 ")), "{dump}");
    }
    let paths = "/image/topics/byName/orders/0 /image/configs/TOPIC:orders/retention.ms /image/cluster/brokers/3";
    assert_has(
        &shell_shows(&nodes, &snapshot, paths),
        &["PartitionRegistration(", "123456", "BrokerRegistration(id=3"],
    );
    let first = &nodes.metadata_files(leader, ".log")[0];
    assert_has(&shell_shows(&nodes, first, ""), &["4.1-IV1"]);
    nodes.finish();
}
