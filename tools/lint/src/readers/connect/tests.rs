//! Tests of Connect's workers and connectors, and of the images that run them.

mod mirror;
mod strimzi;

use crate::checks::Severity;
use crate::found::Found;
use crate::repository::Repository;
use crate::testing::{NONE, errors, findings};

const WORKER: &str = "bootstrap.servers=kafka:9092\nkey.converter=Json\noffset.storage.topic=offsets\n";
const IDEMPOTENT: &str = "producer.enable.idempotence=true\n";

fn check(name: &str, text: &str) -> Vec<String> {
    findings(&[(name, text)], Severity::Warning)
}

/// The added lines start at line 4.
fn worker(more: &str) -> Vec<String> {
    check("w.properties", &format!("{WORKER}{more}"))
}

/// The added lines start at line 2.
fn connector(class: &str, more: &str) -> Vec<String> {
    check("c.properties", &format!("connector.class={class}\n{more}"))
}

/// What the reader reports for these files.
fn found(files: &[(&str, &str)]) -> Found {
    let folder = tempfile::tempdir().unwrap();
    for (name, text) in files {
        let path = folder.path().join(name);
        std::fs::create_dir_all(path.parent().unwrap()).unwrap();
        std::fs::write(path, text).unwrap();
    }
    let mut found = Found::default();
    super::read(&Repository::of(&[folder.path().to_owned()]).unwrap(), &mut found);
    found
}

/// `NAME on CLUSTER with REPLICAS` for each topic.
fn topics(files: &[(&str, &str)]) -> Vec<String> {
    let describe = |topic: &crate::found::Topic| {
        let replicas = topic.config.entries.iter().rfind(|entry| entry.is("replication.factor")).unwrap();
        format!("{} on {} with {}", topic.name, topic.cluster.as_deref().unwrap_or("any"), replicas.value)
    };
    found(files).topics.iter().map(describe).collect()
}

#[test]
fn a_worker_has_idempotence_off_and_one_request_in_flight() {
    assert_eq!(worker(""), ["duplicates w.properties set producer.enable.idempotence=true"]);
    assert_eq!(worker(IDEMPOTENT), NONE);
    let reorders = |more: &str| {
        let report = crate::testing::report(&[("w.properties", &format!("{WORKER}{more}"))], &Default::default());
        report.findings.iter().any(|finding| finding.message.contains("out of order"))
    };
    assert!(!reorders("") && reorders("producer.max.in.flight.requests.per.connection=5\n"));
}

#[test]
fn only_settings_with_a_prefix_reach_the_clients_of_connectors() {
    assert_eq!(worker("producer.acks=1\n")[0], "acks w.properties:4 set producer.acks=all");
    assert_eq!(
        worker(&format!("consumer.auto.offset.reset=latest\n{IDEMPOTENT}")),
        ["offset-reset w.properties:4 set consumer.auto.offset.reset=earliest"]
    );
    for line in ["acks=1", "auto.offset.reset=latest", "producer.override.acks=1", "replication.factor=1"] {
        assert_eq!(worker(&format!("{line}\n{IDEMPOTENT}")), ["ignored-setting w.properties:4"]);
    }
    assert_eq!(worker(&format!("acks=all\nretries=3\n{IDEMPOTENT}")), NONE);
}

#[test]
fn exactly_once_support_imposes_idempotence_only_when_it_is_enabled() {
    assert_eq!(worker("exactly.once.source.support=enabled\n"), NONE);
    assert_eq!(worker("exactly.once.source.support=preparing\n"), worker(""));
    assert_eq!(
        worker("exactly.once.source.support=ENABLED\nproducer.enable.idempotence=false\n"),
        ["ignored-setting w.properties:5"]
    );
    assert_eq!(worker(&format!("exactly.once.source.support=${{env:EOS}}\n{IDEMPOTENT}")), ["unread w.properties:4"]);
}

#[test]
fn a_distributed_worker_has_three_storage_topics_and_a_standalone_one_has_none() {
    assert_eq!(
        worker(&format!("offset.storage.replication.factor=1\nconfig.storage.min.insync.replicas=1\n{IDEMPOTENT}")),
        [
            "replication-factor w.properties:4 set offset.storage.replication.factor=3",
            "min-insync-replicas w.properties:5 set config.storage.min.insync.replicas=2"
        ]
    );
    assert_eq!(
        topics(&[("w.properties", WORKER)]),
        ["config", "offset", "status"]
            .map(|it| format!("the {it} storage topic of the Connect worker on kafka:9092 with 3"))
    );
    assert_eq!(topics(&[("w.properties", &WORKER.replace("topic=", "file.filename="))]), NONE);
}

#[test]
fn an_excerpt_of_a_worker_is_not_blamed_for_defaults() {
    let values = "connect:\n  overrides:\n    status.storage.replication.factor: \"1\"\n";
    assert_eq!(check("v.yaml", values), ["replication-factor v.yaml:3 set status.storage.replication.factor=3"]);
}

#[test]
fn confluents_image_has_the_defaults_of_connect() {
    let text = "CONNECT_BOOTSTRAP_SERVERS=kafka:9092\nCONNECT_KEY_CONVERTER=Json\nCONNECT_CONFIG_STORAGE_TOPIC=c\n";
    assert_eq!(check(".env", text), ["duplicates .env set CONNECT_PRODUCER_ENABLE_IDEMPOTENCE=true"]);
    assert_eq!(check(".env", &format!("{text}CONNECT_PRODUCER_ENABLE_IDEMPOTENCE=true\n")), NONE);
    assert_eq!(check(".env", "CONNECT_PRODUCER_ACKS=0\n"), ["acks .env:1 set CONNECT_PRODUCER_ACKS=all"]);
    assert!(found(&[(".env", "CONNECT_TIMEOUT=3\nCONNECT_RETRIES=0\nKAFKA=1\n")]).applications.is_empty());
}

#[test]
fn debeziums_image_gives_the_storage_topics_one_replica() {
    let text = "BOOTSTRAP_SERVERS=kafka:9092\nCONFIG_STORAGE_TOPIC=c\nOFFSET_STORAGE_TOPIC=o\n";
    let repairs = ["CONFIG", "OFFSET", "STATUS"].map(|store| format!("CONNECT_{store}_STORAGE_REPLICATION_FACTOR=3"));
    assert_eq!(errors(&[(".env", text)]), repairs.clone().map(|line| format!("replication-factor .env set {line}")));
    assert_eq!(errors(&[(".env", &format!("{text}{}", repairs.join("\n")))]), NONE);
    let misplaced = check(".env", &format!("{text}CONFIG_STORAGE_REPLICATION_FACTOR=3\n"));
    assert!(misplaced[0].contains(&repairs[0]) && misplaced.contains(&"ignored-setting .env:4".to_owned()));
    assert!(topics(&[(".env", &format!("{text}CONNECT_BOOTSTRAP_SERVERS=other\n"))])[0].contains("on kafka:9092"));
}

#[test]
fn a_connector_is_read_in_each_format_and_is_not_blamed_for_defaults() {
    let settings = r#"{"connector.class": "JdbcSource",
        "producer.override.acks": "1"}"#;
    for (name, text) in [
        ("c.json", settings.to_owned()),
        ("c.json", format!(r#"{{"name": "orders", "config": {settings}}}"#)),
        ("c.json", format!(r#"[{{"name": "orders", "config": {settings}}}]"#)),
        ("c.yaml", "- connector.class: JdbcSource\n  producer.override.acks: 1\n".to_owned()),
        ("c.properties", "name=orders\nproducer.override.acks=1\n".to_owned()),
    ] {
        assert_eq!(check(name, &text), [format!("acks {name}:2 set producer.override.acks=all")]);
        assert_eq!(check(name, &text.replace('1', "all")), NONE);
    }
    assert_eq!(connector("JdbcSource", "producer.override.acks=${file:/etc/a:acks}\n"), ["unread c.properties:2"]);
    assert_eq!(connector("JdbcSource", "producer.acks=1\n"), ["ignored-setting c.properties:2"]);
}

#[test]
fn a_sink_has_a_producer_only_for_dead_letters() {
    let text = "producer.override.acks=1\nerrors.deadletterqueue.topic.replication.factor=1\n\
                consumer.override.auto.offset.reset=latest\n";
    let misses = "offset-reset c.properties:4 set consumer.override.auto.offset.reset=earliest";
    let (acks, named) = ("acks c.properties:2 set producer.override.acks=all", "errors.deadletterqueue.topic.name=d\n");
    assert_eq!(connector("S3SinkConnector", text), [misses]);
    assert_eq!(
        connector("S3SinkConnector", &format!("{text}{named}")),
        [acks, "replication-factor c.properties:3 set errors.deadletterqueue.topic.replication.factor=3", misses]
    );
    assert_eq!(connector("io.debezium.connector.mysql.MySqlConnector", &format!("{text}{named}")), [acks]);
}

#[test]
fn a_group_of_created_topics_inherits_only_the_replication_factor() {
    let text = "topic.creation.groups=a, b\ntopic.creation.default.replication.factor=3\n\
                topic.creation.a.replication.factor=1\ntopic.creation.b.min.insync.replicas=1\n";
    assert_eq!(
        connector("JdbcSource", text),
        [
            "replication-factor c.properties:4 set topic.creation.a.replication.factor=3",
            "min-insync-replicas c.properties:5 set topic.creation.b.min.insync.replicas=2"
        ]
    );
    assert!(
        topics(&[("c.properties", text)])
            .contains(&"the topics that the connector creates in group b on any with 3".to_owned())
    );
}

#[test]
fn a_connector_uses_the_cluster_of_the_workers_in_its_folder_if_they_agree() {
    let text = "connector.class=JdbcSource\nreporter.error.topic.replication.factor=1\n";
    let on = |files: &[(&str, &str)]| topics(&[files, &[("a/c.properties", text)]].concat()).pop().unwrap();
    assert_eq!(on(&[("a/w.properties", WORKER)]), "the reporter.error topic of the connector on kafka:9092 with 1");
    assert!(on(&[("b/w.properties", WORKER)]).contains("on any"));
    assert!(on(&[("a/w.properties", WORKER), ("a/x.properties", &WORKER.replace("kafka", "k"))]).contains("on any"));
}

#[test]
fn debezium_server_has_the_defaults_of_the_java_client() {
    let text = "debezium.sink.type=kafka\ndebezium.sink.kafka.producer.bootstrap.servers=kafka:9092\n";
    let acks = format!("{text}debezium.sink.kafka.producer.acks=${{ACKS:1}}\n");
    assert_eq!(check("a.properties", text), NONE);
    assert_eq!(check("a.properties", &acks), ["acks a.properties:3 set debezium.sink.kafka.producer.acks=all"]);
    assert_eq!(check("a.properties", &format!("%prod.debezium.sink.kafka.producer.acks=all\n{acks}")), NONE);
    assert_eq!(check("a.properties", &acks.replace("=kafka\n", "=redis\n")), NONE);
    assert_eq!(
        check(".env", "DEBEZIUM_SINK_KAFKA_PRODUCER_ACKS=0\n"),
        ["acks .env:1 set DEBEZIUM_SINK_KAFKA_PRODUCER_ACKS=all"]
    );
}

#[test]
fn settings_that_a_template_includes_are_unread() {
    assert_eq!(worker("{{more}}=\n"), ["unread w.properties:4"]);
}
