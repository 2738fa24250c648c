//! Tests of containers, and what the tests of each kind of file share.

mod compose;
mod images;
mod kubernetes;

use crate::checks::Severity;
use crate::found::Found;
use crate::report::Options;
use crate::repository::Repository;
use crate::testing::{NONE, errors, findings, report};

/// What the reader finds in these files, and `OWNER FILE:LINE KEY=VALUE` for each entry that it hands on.
fn read(files: &[(&str, &str)]) -> (Found, Vec<String>) {
    let folder = tempfile::tempdir().unwrap();
    for (name, text) in files {
        let path = folder.path().join(name);
        std::fs::create_dir_all(path.parent().unwrap()).unwrap();
        std::fs::write(path, text).unwrap();
    }
    let (mut found, mut handed) = (Found::default(), Vec::new());
    for document in super::read(&Repository::of(&[folder.path().to_owned()]).unwrap(), &mut found) {
        for entry in document.entries() {
            let place = entry.place().unwrap().to_string().replace(&crate::testing::prefix(folder.path()), "");
            handed.push(format!("{} {place} {}={}", document.owner.as_ref().unwrap(), entry.key, entry.value));
        }
    }
    (found, handed)
}

/// The name of each cluster, and the number of its brokers.
fn sizes(files: &[(&str, &str)]) -> Vec<String> {
    let size = |brokers: Option<u32>| brokers.map_or("?".to_owned(), |count| count.to_string());
    let mut all: Vec<_> =
        read(files).0.clusters.iter().map(|one| format!("{} {}", one.name, size(one.brokers))).collect();
    all.dedup();
    all
}

/// A Compose file with three brokers. Its variables start on line 6, and `rest` continues the service.
fn three(image: &str, variables: &str, rest: &str) -> String {
    let variables: String = variables.split_whitespace().map(|variable| format!("      - {variable}\n")).collect();
    format!("services:\n  kafka:\n    image: {image}\n    scale: 3\n    environment:\n{variables}    {rest}\n")
}

const APACHE: &str = "apache/kafka:4.4.0";
const SAFE: &str = "KAFKA_DEFAULT_REPLICATION_FACTOR=3 KAFKA_MIN_INSYNC_REPLICAS=2";

#[test]
fn a_file_of_broker_variables_is_a_cluster_by_itself() {
    let whole = "KAFKA_CFG_NODE_ID=1\nKAFKA_CFG_LISTENERS=A://:9092\nKAFKA_CFG_DEFAULT_REPLICATION_FACTOR=3\n\
                 KAFKA_CFG_MIN_INSYNC_REPLICAS=2\n";
    assert_eq!(
        errors(&[("broker.env", whole)]),
        ["offsets-replication-factor broker.env set KAFKA_CFG_OFFSETS_TOPIC_REPLICATION_FACTOR=3"]
    );
    assert_eq!(
        errors(&[(".env", "KAFKA_NUM_PARTITIONS=3\nKAFKA_DEFAULT_REPLICATION_FACTOR=1\n")]),
        ["replication-factor .env:2 set KAFKA_DEFAULT_REPLICATION_FACTOR=3"]
    );
    let of_application = "KAFKA_BOOTSTRAP_SERVERS=k:9092\nKAFKA_NUM_PARTITIONS=3\nKAFKA_DEFAULT_REPLICATION_FACTOR=1\n";
    assert_eq!(sizes(&[(".env", of_application)]), NONE);
}

#[test]
fn a_sample_beside_a_single_broker_is_not_taken_for_a_cluster() {
    let sample = (".env.test", "KAFKA_BROKER_ID=1\nKAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR=1\n");
    assert_eq!(errors(&[("compose.yaml", "services: {kafka: {image: apache/kafka}}"), sample]), NONE);
    assert_eq!(errors(&[("compose.yaml", &three(APACHE, SAFE, "")), sample]).len(), 1);
}

#[test]
fn a_dockerfile_sets_variables_for_its_last_stage() {
    let text = "ARG TAG=7.9.1\nFROM apache/kafka AS first\nENV KAFKA_DEFAULT_REPLICATION_FACTOR 1\n\
                FROM confluentinc/cp-kafka:${TAG}\nENV KAFKA_OPTS=\"-Da=b -Dc=d\" \\\n  # why\n  \
                KAFKA_MIN_INSYNC_REPLICAS=\"1\"\n";
    assert_eq!(errors(&[("Dockerfile", text)]), ["min-insync-replicas Dockerfile:7 set KAFKA_MIN_INSYNC_REPLICAS=2"]);
    assert_eq!(read(&[("Dockerfile", text)]).0.clusters[0].version(None).0.to_string(), "3.9");
    assert_eq!(sizes(&[("Dockerfile", "FROM apache/kafka\nCOPY agent.jar /opt/\n")]), NONE);
}

#[test]
fn a_charts_values_hand_on_their_variables() {
    let text = "orders:\n  env:\n    KAFKA_ACKS: 1\n  extraEnv:\n    - name: A\n      value: b\n    \
                - name: C\n      valueFrom: {}\n";
    assert_eq!(
        read(&[("values.yaml", text)]).1,
        [
            "container orders values.yaml:3 KAFKA_ACKS=1",
            "container orders values.yaml:6 A=b",
            "container orders values.yaml:7 C=${C}"
        ]
    );
}

#[test]
fn a_broker_in_a_charts_values_or_in_a_workflow_has_the_replicas_that_the_file_states() {
    let env = "env: {KAFKA_NODE_ID: 1, KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1}";
    let values = format!("kafka:\n  replicaCount: 3\n  image: {{repository: apache/kafka, tag: 4.4.0}}\n  {env}\n");
    assert_eq!(
        errors(&[("values.yaml", &values)]),
        ["offsets-replication-factor values.yaml:4 set KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR=3"]
    );
    let workflow = format!("jobs:\n  test:\n    services:\n      kafka:\n        image: apache/kafka\n        {env}\n");
    assert_eq!(findings(&[("ci.yml", &workflow)], Severity::Note), ["single-broker ci.yml:6"]);
}

#[test]
fn files_that_refer_to_themselves_or_multiply_are_unread() {
    let doubling: String = (1..200).map(|n| format!("V{n}=${{V{0}}}${{V{0}}}\n", n - 1)).collect();
    let nested = format!("{}é{}", "${A:-".repeat(500), "}".repeat(500));
    let compose = format!(
        "include: [compose.yaml]\n{}",
        three(
            APACHE,
            &format!("KAFKA_MIN_INSYNC_REPLICAS=$V199 KAFKA_DEFAULT_REPLICATION_FACTOR={nested} A=$é${{"),
            "extends: kafka"
        )
    );
    assert_eq!(
        errors(&[("compose.yaml", &compose), (".env", &format!("V0=é\n{doubling}"))]),
        ["unread .env:200", "unread compose.yaml:8", "unread compose.yaml:10"]
    );

    let services: String = (0..100).map(|n| format!("  kafka-{n}: {{image: a, env_file: big}}\n")).collect();
    let files = [("compose.yaml", &*format!("services:\n{services}")), ("big", &format!("A={}", "a".repeat(1 << 16)))];
    assert_eq!(report(&files, &Options::default()).unread[0].place.to_string(), "compose.yaml");
}

#[test]
fn a_stage_may_continue_any_earlier_stage_and_compose_may_choose_one() {
    let dockerfile = "FROM apache/kafka AS base\nENV KAFKA_DEFAULT_REPLICATION_FACTOR=3 KAFKA_MIN_INSYNC_REPLICAS=1\n\
                      FROM alpine AS tools\nFROM base AS weak\nFROM base\nENV KAFKA_MIN_INSYNC_REPLICAS=2\n";
    let with = |target| {
        let compose = format!("services:\n  kafka:\n    scale: 3\n    build: {{context: .{target}}}\n");
        errors(&[("compose.yaml", &compose), ("Dockerfile", dockerfile)])
    };
    assert_eq!(with(""), NONE);
    assert_eq!(with(", target: weak"), ["min-insync-replicas Dockerfile:2 set KAFKA_MIN_INSYNC_REPLICAS=2"]);
}

#[test]
fn a_line_that_one_container_has_no_use_for_still_counts_for_another() {
    let shop = "  shop: {image: shop, env_file: all.env}\n";
    let variables = ("all.env", "APP_KAFKA_BROKERS=k:9092\nKAFKA_WRITER_REQUIRED_ACKS=1\n");
    for other in [
        "{image: apache/kafka, env_file: all.env}",
        "{image: mail, env_file: all.env, environment: {KAFKA_WRITER_REQUIRED_ACKS: all}}",
    ] {
        let found = errors(&[("compose.yaml", &format!("services:\n  kafka: {other}\n{shop}")), variables]);
        assert!(found.len() == 1 && found[0].starts_with("acks all.env:2"), "{other}: {found:?}");
    }
}

#[test]
fn a_dot_env_file_may_serve_a_broker_and_an_application() {
    let variables = (".env", "KAFKA_NODE_ID=1\nKAFKA_MIN_INSYNC_REPLICAS=2\nKAFKA_WRITER_REQUIRED_ACKS=1\n");
    for compose in ["", "services: {kafka: {image: apache/kafka, env_file: .env}}"] {
        let found = errors(&[("compose.yaml", compose), variables]);
        assert!(found.len() == 1 && found[0].starts_with("acks .env:3"), "{compose}: {found:?}");
    }
}

#[test]
fn an_object_that_is_listed_twice_is_one_object() {
    let one = |replicas: u32| {
        format!(
            "{{kind: Deployment, metadata: {{name: a}}, spec: {{replicas: {replicas}, selector: a, template: \
             {{metadata: a, spec: {{containers: [{{name: a, image: apache/kafka}}]}}}}}}}}"
        )
    };
    let of = |text: String| sizes(&[("a.yaml", &text)]);
    assert_eq!(of(format!("{}\n---\n{}", one(3), one(1))), of(one(1)));
    assert_eq!(of(format!("kind: List\nitems: [{0}, {0}]", one(1))), of(one(1)));
}

#[test]
fn a_file_that_an_images_script_may_complete_is_unread() {
    let image = ("Dockerfile", "FROM alpine\nCOPY server.properties /kafka/\nENTRYPOINT [\"/start.sh\"]");
    let with = |more: &str| errors(&[image, ("server.properties", &format!("broker.id=1\nlog.dirs=/a\n{more}"))]);
    assert_eq!(with(""), ["unread Dockerfile:3"]);
    assert!(with("default.replication.factor=3")[0].starts_with("min-insync-replicas"));
}
