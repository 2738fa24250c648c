//! Tests of Strimzi's resources.

use super::{NONE, check, errors, topics};

/// The spec's fields start at line 5.
fn resource(kind: &str, spec: &str) -> String {
    let metadata = "{name: main, labels: {strimzi.io/cluster: main}}";
    let spec: String = spec.lines().map(|line| format!("  {line}\n")).collect();
    format!("apiVersion: kafka.strimzi.io/v1\nkind: {kind}\nmetadata: {metadata}\nspec:\n{spec}")
}

fn connect(config: &str) -> String {
    resource("KafkaConnect", &format!("bootstrapServers: k:9092\nconfig:\n  {config}"))
}

#[test]
fn a_kafka_connect_is_a_distributed_worker_and_a_patch_is_partial() {
    assert_eq!(check("k.yaml", &connect("a: b")), ["duplicates k.yaml:6 set producer.enable.idempotence=true"]);
    assert_eq!(check("k.yaml", &connect("producer.enable.idempotence: true")), NONE);
    assert_eq!(topics(&[("k.yaml", &connect("a: b"))]).len(), 3);
    assert_eq!(
        check("k.yaml", &resource("KafkaConnect", "config:\n  offset.storage.replication.factor: 1")),
        ["replication-factor k.yaml:6 set offset.storage.replication.factor=3"]
    );
}

#[test]
fn a_kafka_connector_inherits_from_the_worker_that_its_label_names() {
    let spec = "class: JdbcSource\nconfig:\n  topic.creation.default.replication.factor: 1";
    let connector = resource("KafkaConnector", spec);
    let with = |worker: &str| errors(&[("a/c.yaml", &connector), ("b/k.yaml", worker)]);
    let finding = ["replication-factor a/c.yaml:7 set topic.creation.default.replication.factor=3"];
    assert_eq!(with(&connect("a: b")), finding);
    assert_eq!(with(&connect("topic.creation.enable: false")), NONE);
    assert_eq!(with(&connect("topic.creation.enable: false").replace("name: main", "name: other")), finding);
    assert!(topics(&[("a/c.yaml", &connector), ("b/k.yaml", &connect("a: b"))])[3].contains("on k:9092"));
}

#[test]
fn a_connector_without_overrides_does_not_repeat_the_findings_of_its_worker() {
    let text = format!("{}---\n{}", connect("a: b"), resource("KafkaConnector", "class: JdbcSource"));
    assert_eq!(check("k.yaml", &text), check("k.yaml", &connect("a: b")));
}

/// The same mirror in both shapes of the API. The worker's settings are on line 6, and the connector's on line 9.
fn mirrors(worker: &str, connector: &str) -> [String; 2] {
    let target = format!("{{alias: b, bootstrapServers: 'b:9092', config: {{{worker}}}}}");
    let (source, rest) =
        ("{alias: a, bootstrapServers: 'a:9092'}", format!("sourceConnector: {{config: {{{connector}}}}}"));
    [
        format!("replicas: 1\ntarget: {target}\nmirrors:\n- source: {source}\n  {rest}"),
        format!(
            "connectCluster: b\nclusters: [{source}, {target}]\nmirrors:\n\
                 - {{sourceCluster: a, targetCluster: b,\n  {rest}}}"
        ),
    ]
    .map(|spec| resource("KafkaMirrorMaker2", &spec))
}

#[test]
fn a_kafka_mirror_maker_2_is_read_in_both_shapes() {
    for text in mirrors("producer.acks: 1", "replication.factor: 1") {
        assert_eq!(
            errors(&[("m.yaml", &text)]),
            ["acks m.yaml:6 set producer.acks=all", "replication-factor m.yaml:9 set replication.factor=3"]
        );
        assert_eq!(
            topics(&[("m.yaml", &text)])[3..],
            [
                "the offset-syncs topic of flow a->b of KafkaMirrorMaker2 main on a:9092 with 3",
                "the topics that flow a->b of KafkaMirrorMaker2 main creates on b:9092 with 1"
            ]
        );
    }
    for text in mirrors("producer.acks: 1", "producer.override.acks: all, producer.override.enable.idempotence: true") {
        assert_eq!(check("m.yaml", &text), NONE);
    }
    for text in mirrors("consumer.auto.offset.reset: latest", "") {
        assert_eq!(
            check("m.yaml", &text),
            ["ignored-setting m.yaml:6", "duplicates m.yaml:9 set producer.override.enable.idempotence=true"]
        );
    }
}

#[test]
fn a_bridge_has_the_defaults_of_the_java_client_and_may_switch_a_client_off() {
    let bridge = |more: &str| check("b.yaml", &resource("KafkaBridge", &format!("bootstrapServers: k:9092\n{more}")));
    assert_eq!(bridge(""), NONE);
    assert_eq!(bridge("producer:\n  config:\n    acks: 1"), ["acks b.yaml:8 set acks=all"]);
    assert_eq!(bridge("producer:\n  enabled: false\n  config:\n    acks: 1"), NONE);
    assert_eq!(
        bridge("consumer:\n  config:\n    auto.offset.reset: latest"),
        ["offset-reset b.yaml:8 set auto.offset.reset=earliest"]
    );
}

#[test]
fn settings_that_a_template_provides_are_unread_and_no_default_is_blamed() {
    for (kind, spec, line) in [
        ("KafkaConnect", "config:\n  '{{ include }}': ''", 7),
        ("KafkaConnect", "config: '{{ toYaml }}'", 6),
        ("KafkaConnect", "'{{ include }}': ''", 6),
        ("KafkaConnect", "config: {a: b}\nconfig {{ else }}: {c: d}", 7),
        ("KafkaConnect", "config:\n  producer.{{ $key }}: 1", 7),
        ("KafkaMirrorMaker2", "clusters:\n- '{{ toYaml }}'", 7),
        ("KafkaBridge", "producer: '{{ toYaml }}'", 6),
        ("KafkaMirrorMaker2", "mirrors: '{{ toYaml }}'", 6),
    ] {
        let text = resource(kind, &format!("bootstrapServers: k:9092\n{spec}"));
        assert_eq!(check("k.yaml", &text), [format!("unread k.yaml:{line}")], "{spec}");
    }
}
