//! Tests of each image's variables, defaults, files and versions, and of the commands that start a broker.

use super::*;

const BITNAMI: &str = "docker.io/bitnamilegacy/kafka:4.1";
const FILE: &str = "node.id=1\ndefault.replication.factor=3\nmin.insync.replicas=1\n";

fn warnings(image: &str, variables: &str, rest: &str) -> Vec<String> {
    findings(&[("c.yml", &three(image, variables, rest))], Severity::Warning)
}

#[test]
fn only_some_images_start_with_one_replica_for_the_offsets() {
    for (image, has_one) in [
        (APACHE, false),
        ("apache/kafka-native", false),
        ("confluentinc/cp-kafka:8.1.0", false),
        ("mirror.example.com:5000/cp-server", false),
        ("confluentinc/confluent-local", true),
        ("wurstmeister/kafka", true),
        ("quay.io/debezium/kafka:3.3", true),
    ] {
        let expected =
            has_one.then_some("offsets-replication-factor c.yml:5 set KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR=3");
        assert_eq!(errors(&[("c.yml", &three(image, SAFE, ""))]), Vec::from_iter(expected), "{image}");
    }
    assert_eq!(
        errors(&[("c.yml", &three(BITNAMI, &SAFE.replace("KAFKA_", "KAFKA_CFG_"), ""))]),
        ["offsets-replication-factor c.yml:5 set KAFKA_CFG_OFFSETS_TOPIC_REPLICATION_FACTOR=3"]
    );
}

#[test]
fn apaches_own_file_applies_only_without_variables() {
    let has_default = |variables| warnings(APACHE, variables, "").iter().any(|line| line.starts_with("offsets"));
    assert!(has_default("KAFKA_HEAP_OPTS=-Xmx1g"));
    assert!(!has_default("KAFKA_NUM_PARTITIONS=2"));
}

#[test]
fn bitnami_takes_only_some_variables_without_cfg_and_prefers_them() {
    let rest = "KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR=3 KAFKA_TRANSACTION_STATE_LOG_MIN_ISR=2 \
                KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR=3 KAFKA_CFG_DEFAULT_REPLICATION_FACTOR=1";
    assert_eq!(
        warnings(BITNAMI, &format!("{SAFE} {rest}"), ""),
        ["min-insync-replicas c.yml:5 set KAFKA_CFG_MIN_INSYNC_REPLICAS=2", "ignored-setting c.yml:7"]
    );
}

#[test]
fn other_images_ignore_bitnamis_names_and_misspelt_ones() {
    for name in ["KAFKA_CFG_MIN_INSYNC_REPLICAS", "KAFKA_MIN_IN_SYNC_REPLICAS", "MIN_INSYNC_REPLICAS"] {
        assert_eq!(
            warnings(APACHE, &format!("KAFKA_DEFAULT_REPLICATION_FACTOR=3 {name}=2"), ""),
            ["min-insync-replicas c.yml:5 set KAFKA_MIN_INSYNC_REPLICAS=2", "ignored-setting c.yml:7"]
        );
    }
}

#[test]
fn a_tag_gives_the_version_of_kafka() {
    for (image, version) in [
        ("apache/kafka:3.8.1@sha256:ab", Some("3.8")),
        ("apache/kafka:latest", None),
        ("confluentinc/cp-kafka:6.2.1", Some("2.8")),
        ("confluentinc/cp-server:7.6.0.arm64", Some("3.6")),
        ("confluentinc/confluent-local:8.1.0", Some("4.1")),
        ("bitnami/kafka:3.6.2-debian-12-r3", Some("3.6")),
        ("wurstmeister/kafka:2.13-2.7.0", Some("2.7")),
        ("debezium/kafka:2.5.4.Final", Some("3.6")),
        ("quay.io/strimzi/kafka:0.45.0-kafka-3.9.0", Some("3.9")),
        ("example/kafka:3.7.1", Some("3.7")),
        ("example/kafka:1.2", None),
    ] {
        let text = three(image, SAFE, "command: kafka-server-start.sh config/server.properties");
        let found = read(&[("c.yml", &text)]).0.clusters[0].version.clone();
        assert_eq!(found.map(|(version, _)| version.to_string()).as_deref(), version, "{image}");
    }
}

#[test]
fn each_image_has_its_own_rule_for_a_mounted_file() {
    let with = |image, variables, target: &str| {
        let compose =
            three(image, variables, &format!("volumes: [./conf/server.properties:{target}/server.properties:ro]"));
        findings(&[("c.yml", &compose), ("conf/server.properties", FILE)], Severity::Warning)
    };
    let in_file = "min-insync-replicas conf/server.properties:3 set min.insync.replicas=2";
    assert_eq!(with(APACHE, "A=b", "/mnt/shared/config"), [in_file]);
    assert_eq!(with(APACHE, "KAFKA_MIN_INSYNC_REPLICAS=2", "/mnt/shared/config"), NONE);
    assert_eq!(
        with(BITNAMI, "KAFKA_CFG_MIN_INSYNC_REPLICAS=2", "/bitnami/kafka/config"),
        [in_file, "ignored-setting c.yml:6"]
    );
    assert_eq!(
        with("confluentinc/cp-kafka", SAFE, "/etc/kafka"),
        ["ignored-setting conf/server.properties:2", "ignored-setting conf/server.properties:3"]
    );
}

#[test]
fn a_mounted_file_that_is_missing_is_unread_but_a_volume_for_data_is_not() {
    assert_eq!(warnings(APACHE, SAFE, "volumes: [./conf:/mnt/shared/config]"), ["unread c.yml:8"]);
    assert_eq!(warnings(APACHE, SAFE, "volumes: [data:/mnt]"), NONE);
}

#[test]
fn a_command_that_starts_kafka_itself_bypasses_the_variables() {
    let command = "command: >\n      bin/kafka-server-start.sh config/server.properties\n      \
                   --override default.replication.factor=$$RF\n      --override=min.insync.replicas=1";
    let compose =
        three("quay.io/strimzi/kafka:latest-kafka-4.1.0", "RF=1 KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR=3", command);
    assert_eq!(
        errors(&[("c.yml", &compose)]),
        [
            "replication-factor c.yml:6 set RF=3",
            "offsets-replication-factor c.yml:9 set --override offsets.topic.replication.factor=3",
            "min-insync-replicas c.yml:11 set min.insync.replicas=2"
        ]
    );
    let open = "command: kafka-server-start.sh config/server.properties --override $$MORE";
    assert_eq!(warnings(APACHE, "A=b", open), ["unread c.yml:7"]);
    assert_eq!(warnings(APACHE, "A=b", "command: kafka-server-start.sh /own.properties"), ["unread c.yml:7"]);
}

#[test]
fn a_script_may_export_variables_or_write_the_file() {
    let script = |lines: &str| {
        format!("command:\n      - sh\n      - -c\n      - |\n        {}", lines.replace('\n', "\n        "))
    };
    let exports =
        "# export KAFKA_MIN_INSYNC_REPLICAS=3\nexport KAFKA_MIN_INSYNC_REPLICAS=1\nexec /etc/kafka/docker/run";
    assert_eq!(
        warnings(APACHE, SAFE, &script(exports)),
        ["min-insync-replicas c.yml:13 set KAFKA_MIN_INSYNC_REPLICAS=2"]
    );
    let branches =
        "if [ -f x ]; then KAFKA_MIN_INSYNC_REPLICAS=1; else KAFKA_MIN_INSYNC_REPLICAS=2; fi\n/etc/kafka/docker/run";
    assert_eq!(warnings(APACHE, SAFE, &script(branches)), ["unread c.yml:12"]);
    let writes = format!("cat > /etc/a.properties <<END\n{FILE}END\nkafka-server-start.sh /etc/a.properties");
    assert_eq!(warnings(APACHE, "A=b", &script(&writes)), ["min-insync-replicas c.yml:14 set min.insync.replicas=2"]);
    let edits = "sed -i s/min.insync.replicas=2/min.insync.replicas=1/ file\n/etc/kafka/docker/run";
    assert_eq!(warnings(APACHE, SAFE, &script(edits)), ["unread c.yml:12"]);

    let compose = three(APACHE, SAFE, "command: /start.sh\n    volumes: [./start.sh:/start.sh]");
    assert_eq!(
        errors(&[("c.yml", &compose), ("start.sh", exports)]),
        ["min-insync-replicas start.sh:2 set KAFKA_MIN_INSYNC_REPLICAS=2"]
    );
}

#[test]
fn an_unknown_image_is_a_broker_if_its_name_and_variables_say_so() {
    let variables = format!("KAFKA_PROCESS_ROLES=broker KAFKA_ADVERTISED_LISTENERS=A://kafka:9092 {SAFE}");
    assert_eq!(warnings("example/queue", &variables, ""), ["unread c.yml:3"]);
    assert_eq!(warnings("example/queue", &format!("{variables} KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR=3"), ""), NONE);
    for image in
        ["provectuslabs/kafka-ui", "confluentinc/cp-kafka-connect", "redpandadata/redpanda", "a/kafka-exporter"]
    {
        assert_eq!(sizes(&[("c.yml", &three(image, &variables, ""))]), NONE, "{image}");
    }
    assert_eq!(sizes(&[("c.yml", &three("example/shop", &variables, "").replace("  kafka:", "  shop:"))]), NONE);
}

#[test]
fn the_topics_that_containers_create_are_judged() {
    let job = "\n  init:\n    image: apache/kafka\n    command: >\n      \
               kafka-topics.sh --bootstrap-server localhost:9092 --create\n      \
               --topic a --replication-factor 1;\n      \
               kafka-topics.sh --create --topic b --config min.insync.replicas=1";
    assert_eq!(
        warnings(APACHE, SAFE, job),
        [
            "replication-factor c.yml:13 set --replication-factor=3",
            "min-insync-replicas c.yml:14 set min.insync.replicas=2"
        ]
    );
    assert_eq!(
        errors(&[("c.yml", &three(APACHE, SAFE, job).replace("scale: 3", "scale: 1").replace("=3", "=1"))]),
        NONE
    );
    let variables = format!("{SAFE} KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR=3 KAFKA_CREATE_TOPICS=a:1:3,b:3:1:compact");
    assert_eq!(
        errors(&[("c.yml", &three("wurstmeister/kafka", &variables, ""))]),
        ["replication-factor c.yml:9 set REPLICAS=3"]
    );
}

#[test]
fn an_image_that_was_built_from_a_jdk_runs_its_mounted_file() {
    let compose =
        "services:\n  one:\n    build: .\n    scale: 3\n    volumes: [./a.properties:/kafka/server.properties]\n";
    let dockerfile = "FROM eclipse-temurin\nENV KAFKA_VERSION=3.8.1 KAFKA_HOME=/kafka\n";
    let files =
        [("c.yml", compose), ("Dockerfile", dockerfile), ("a.properties", "node.id=1\ndefault.replication.factor=3")];
    assert_eq!(errors(&files), ["min-insync-replicas a.properties set min.insync.replicas=2"]);
    assert_eq!(sizes(&files), ["cluster one 3"]);
    assert_eq!(read(&files).0.clusters[0].version(None).0.to_string(), "3.8");
}

#[test]
fn a_variable_whose_value_holds_a_setting_is_unread() {
    assert_eq!(warnings(APACHE, &format!("{SAFE} MORE=min.insync.replicas=1"), ""), ["unread c.yml:8"]);
}

#[test]
fn a_brokers_command_does_not_hide_what_it_sets_for_a_topic() {
    let command = "command: >\n      /etc/kafka/docker/run &\n      \
                   kafka-configs.sh --alter --entity-type topics --entity-name a --add-config min.insync.replicas=1";
    let found = warnings(APACHE, SAFE, command);
    assert!(found.len() == 1 && found[0].contains("c.yml:10"), "{found:?}");
}
