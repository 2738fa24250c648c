//! Tests of MirrorMaker 2, by itself and on Connect.

use super::{NONE, check, connector, errors, found, topics};

const FILE: &str = "clusters=east, west\neast.bootstrap.servers=e:9092\nwest.bootstrap.servers=w:9092\n";
const ENABLED: &str = "east->west.enabled=true\n";

/// The errors. The added lines start at line 5.
fn flow(more: &str) -> Vec<String> {
    errors(&[("m.properties", &format!("{FILE}{ENABLED}{more}"))])
}

/// Also the warnings, for a producer that is idempotent.
fn warnings(more: &str) -> Vec<String> {
    check("m.properties", &format!("{FILE}{ENABLED}{more}west.producer.enable.idempotence=true\n"))
}

#[test]
fn a_flow_has_the_producer_of_connect() {
    let text = format!("{FILE}{ENABLED}");
    let repair = "east->west.producer.override.enable.idempotence=true";
    assert_eq!(check("m.properties", &text), [format!("duplicates m.properties set {repair}")]);
    assert_eq!(check("m.properties", &format!("{text}{repair}")), NONE);
    assert_eq!(check("m.properties", &format!("{text}west.exactly.once.source.support=enabled")), NONE);
}

#[test]
fn mirrored_records_are_written_with_the_targets_settings_and_the_flows_overrides() {
    assert_eq!(flow("west.producer.acks=1\n"), ["acks m.properties:5 set west.producer.acks=all"]);
    assert_eq!(flow("east->west.producer.override.acks=all\nwest.producer.acks=1\n"), NONE);
    assert_eq!(
        flow("west.producer.acks=1\neast->west.producer.acks=all\nproducer.acks=all\n"),
        ["acks m.properties:5 set west.producer.acks=all"]
    );
}

#[test]
fn offset_syncs_are_written_with_the_settings_of_the_cluster_that_holds_them() {
    assert_eq!(flow("east.producer.acks=1\n"), ["acks m.properties:5 set east.producer.acks=all"]);
    assert_eq!(flow("east.producer.acks=1\noffset-syncs.topic.location=target\n"), NONE);
    assert_eq!(flow("east->west.producer.acks=1\neast.producer.acks=all\n"), NONE);
}

#[test]
fn the_sources_consumer_settings_win_over_the_flows() {
    assert_eq!(
        warnings("east.consumer.auto.offset.reset=latest\neast->west.consumer.auto.offset.reset=earliest\n"),
        ["offset-reset m.properties:5 set east.consumer.auto.offset.reset=earliest"]
    );
    assert_eq!(warnings("west.consumer.auto.offset.reset=latest\n"), NONE);
}

#[test]
fn settings_in_a_place_that_mirror_maker_does_not_read_get_a_warning() {
    for line in [
        "producer.acks=1",
        "west.acks=1",
        "consumer.auto.offset.reset=latest",
        "west.replication.factor=1",
        "exactly.once.source.support=enabled",
        "east->west.offset.storage.replication.factor=1",
        "east->west.target.cluster.producer.acks=1",
    ] {
        assert_eq!(warnings(&format!("{line}\n")), ["ignored-setting m.properties:5"], "{line}");
    }
}

#[test]
fn each_topic_has_its_default_and_the_cluster_on_which_it_is_created() {
    let found = topics(&[("m.properties", &format!("{FILE}{ENABLED}"))]);
    assert_eq!(
        found[2..],
        [
            "the status storage topic of flow east->west on w:9092 with 3",
            "the offset-syncs topic of flow east->west on e:9092 with 3",
            "the topics that flow east->west creates on w:9092 with 2",
            "the checkpoints topic of flow east->west on w:9092 with 3",
            "the heartbeats topic of flow east->west on w:9092 with 3",
        ]
    );
}

#[test]
fn a_flows_replication_factor_wins_but_the_general_one_wins_for_storage_topics() {
    assert_eq!(flow("replication.factor=1\n"), ["replication-factor m.properties:5 set replication.factor=3"]);
    assert_eq!(flow("east->west.replication.factor=3\nreplication.factor=1\n"), NONE);
    assert_eq!(
        flow("offset.storage.replication.factor=1\nwest.offset.storage.replication.factor=3\n"),
        ["replication-factor m.properties:5 set offset.storage.replication.factor=3"]
    );
    assert_eq!(flow("heartbeats.topic.replication.factor=1\n").len(), 1);
    assert_eq!(flow("heartbeats.topic.replication.factor=1\nemit.heartbeats.enabled=false\n"), NONE);
}

#[test]
fn only_flows_that_may_be_enabled_are_judged() {
    let back = |more: &str| flow(&format!("west->east.replication.factor=1\n{more}\n")).len();
    assert_eq!([back(""), back("west->east.enabled=false"), back("enabled=true\nwest->east.enabled=false")], [0; 3]);
    assert_eq!([back("west->east.enabled=true"), back("west->east.enabled=${env:ON}"), back("enabled=true")], [1; 3]);
    assert_eq!(check("m.properties", &format!("{FILE}replication.factor=1\n")), ["unread m.properties"]);
}

#[test]
fn many_clusters_do_not_multiply_into_flows() {
    let aliases: Vec<String> = (0..5000).map(|nth| format!("é{nth}")).collect();
    let text = format!("clusters={}\nenabled=true\né0->é1.enabled=true\n->.enabled=true\n", aliases.join(","));
    let found = found(&[("m.properties", &text)]);
    assert_eq!((found.applications.len(), found.unread.len()), (2, 1));
}

#[test]
fn on_connect_each_connector_has_its_own_topics() {
    let text = "replication.factor=1\ncheckpoints.topic.replication.factor=1\n";
    assert_eq!(
        connector("org.apache.kafka.connect.mirror.MirrorSourceConnector", text),
        ["replication-factor c.properties:2 set replication.factor=3"]
    );
    assert_eq!(
        connector("MirrorCheckpointConnector", text),
        ["replication-factor c.properties:3 set checkpoints.topic.replication.factor=3"]
    );
    assert_eq!(
        connector("MirrorSource", "consumer.override.auto.offset.reset=latest"),
        ["ignored-setting c.properties:2"]
    );
}
