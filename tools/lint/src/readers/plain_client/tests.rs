//! Tests of plain lists of a client's settings, and of blocks in an application's own file.

use crate::checks::Severity;
use crate::claim::Guarantee;
use crate::report::Options;
use crate::testing::{NONE, errors, findings, lines, report};

fn warnings(name: &str, text: &str) -> Vec<String> {
    findings(&[(name, text)], Severity::Warning)
}

/// How many producers and consumers a file has. `None` if it is not recognised.
fn roles(name: &str, text: &str) -> Option<(usize, usize)> {
    let read = report(&[(name, text)], &Options::default()).read;
    (!read.files.is_empty()).then_some((read.producers, read.consumers))
}

#[test]
fn each_client_gets_a_repair_in_its_own_spelling_that_makes_the_file_pass() {
    for (name, others, key, unsafe_value, safe) in [
        ("p.properties", "", "acks", "1", "all"),
        ("p.conf", "enable.idempotence=false\n", "request.required.acks", "0", "all"),
        ("p.properties", "DisableIdempotentWrite\n", "RequiredAcks", "LeaderAck", "AllISRAcks"),
        ("p.properties", "Producer.Retry.Max=3\n", "Producer.RequiredAcks", "sarama.NoResponse", "WaitForAll"),
        ("p.cfg", "bootstrap_servers='a:9092',\n", "acks", "1,", "all"),
        ("p.properties", "maxInFlightRequests=1\n", "acks", "1", "-1"),
        (".env", "BOOTSTRAP_SERVERS=a:9092\n", "ACKS", "1", "all"),
    ] {
        let line = others.lines().count() + 1;
        let found = errors(&[(name, &format!("{others}{key}={unsafe_value}\n"))]);
        assert_eq!(found, [format!("acks {name}:{line} set {key}={safe}")]);
        assert_eq!(errors(&[(name, &format!("{others}{key}={safe}\n"))]), NONE, "{key}");
    }
}

#[test]
fn the_keys_or_the_name_of_the_file_decide_whose_defaults_apply() {
    let servers = "bootstrap.servers=a:9092\n";
    assert_eq!(warnings("producer.properties", servers), NONE);
    assert_eq!(
        warnings("producer.properties", &format!("{servers}sasl.username=me\n")),
        ["duplicates producer.properties set enable.idempotence=true and max.in.flight=1"]
    );
    assert_eq!(
        warnings("rdkafka-producer.conf", servers),
        ["duplicates rdkafka-producer.conf set enable.idempotence=true and max.in.flight=1"]
    );
    assert_eq!(
        errors(&[("kafka.yaml", "Producer:\n  Idempotent: false\n")]),
        ["acks kafka.yaml set Producer.RequiredAcks=WaitForAll"]
    );
    assert_eq!(
        errors(&[("producer.json", "{\"brokers\": [\"a:9092\"],\n \"idempotent\": true}")]),
        ["client-loss producer.json:2 set idempotent=false and retry.retries=0"]
    );
    assert_eq!(
        warnings("c.yaml", "bootstrap_servers: a:9092\ngroup_id: g\ntransactional_id: null\n"),
        ["offset-reset c.yaml set auto_offset_reset=earliest"]
    );
    assert_eq!(
        errors(&[("p.conf", "kgo.DisableIdempotentWrite(),\nkgo.RequiredAcks(kgo.NoAck()),\n")]),
        ["acks p.conf:2 set RequiredAcks=AllISRAcks"]
    );
}

#[test]
fn the_keys_decide_the_roles_and_the_name_of_the_file_does_if_they_show_none() {
    let login = "bootstrap.servers=a:9092\nsecurity.protocol=SASL_SSL\nretries=2\n";
    assert_eq!(roles("admin.properties", login), Some((0, 0)));
    assert_eq!(roles("consumer.properties", login), Some((0, 1)));
    assert_eq!(roles("producer.properties", &format!("{login}group.id=g\n")), Some((0, 1)));
    assert_eq!(roles("app.properties", &format!("{login}group.id=g\nlinger.ms=5\n")), Some((1, 1)));
    assert_eq!(roles("http.properties", "retries=3\nrequest.timeout.ms=5\nsocket.offset=1\n"), None);
}

#[test]
fn settings_that_the_client_ignores_get_a_warning() {
    let text = "key.serializer=S\nrequest.required.acks=1\nenable.idempotance=false\nmin.insync.replicas=1\nacks=all\n";
    assert_eq!(warnings("p.properties", text), [2, 3, 4].map(|line| format!("ignored-setting p.properties:{line}")));
}

#[test]
fn a_placeholder_takes_the_value_of_another_key_or_its_default() {
    let found = |value: &str| errors(&[("p.properties", &format!("linger.ms=1\nacks={value}\nlevel=0\n"))]);
    assert_eq!(found("${level:all}"), ["acks p.properties:3 set level=all"]);
    assert_eq!(found("${A:${B:1}}"), ["acks p.properties:2 set acks=all"]);
    assert_eq!(found("${A:-all}"), NONE);
    for unresolved in ["${A}", "${acks}", "${file:/secrets:acks}", "${A:-1}"] {
        assert_eq!(found(unresolved), ["unread p.properties:2"], "{unresolved}");
    }
}

#[test]
fn a_template_that_adds_settings_is_unread_and_no_default_is_blamed() {
    assert_eq!(
        warnings("c.properties", "group.id=g\nbootstrap.servers=a\n{{ .Values.more }}\n"),
        ["unread c.properties:3"]
    );
}

#[test]
fn minus_one_as_a_default_is_read_as_the_rest_of_the_file_shows() {
    let found = |other: &str| errors(&[("p.properties", &format!("client.id={other}\nacks=${{A:-1}}\n"))]);
    assert_eq!(found("${ID:-billing}"), ["acks p.properties:2 set acks=all"]);
    assert_eq!(found("${ID:billing}"), NONE);
}

#[test]
fn blocks_in_an_applications_file_are_judged_one_by_one() {
    let text = "app:\n  kafka:\n    producers:\n      orders:\n        acks: all\n        \
                enable.idempotence: false\n      mqtt:\n        acks: 1\n    \
                consumer:\n      auto-offset-reset: newest\n      retries: ${N}\n";
    assert_eq!(
        warnings("app.yaml", text),
        [
            "acks app.yaml:8 set app.kafka.producers.mqtt.acks=all",
            "duplicates app.yaml:6 set app.kafka.producers.orders.enable.idempotence=true",
            "offset-reset app.yaml:10 set app.kafka.consumer.auto-offset-reset=oldest",
        ]
    );
    assert_eq!(
        warnings(".env", "PORT=1\nHOST=a\nKAFKA_PRODUCER_ACKS=1\n"),
        ["acks .env:3 set KAFKA_PRODUCER_ACKS=all"]
    );
}

#[test]
fn a_block_is_never_blamed_for_a_default_and_cannot_prove_a_guarantee() {
    let file = [("app.yaml", "rdkafka: {request.required.acks: -1, enable.auto.commit: true}\n")];
    assert_eq!(findings(&file, Severity::Warning), NONE);
    let options = Options { required: vec![Guarantee::NoDuplicate], ..Options::default() };
    assert_eq!(lines(&report(&file, &options), Severity::Warning), ["unread app.yaml:1"]);
}

#[test]
fn a_block_is_judged_as_its_own_client() {
    let text =
        |block: &str| format!("{block}:\n  enable.idempotence: true\n  retries: 0\n  acks: all\n  max.in.flight: 1\n");
    assert_eq!(
        warnings("app.yaml", &text("rdkafka")),
        ["invalid-producer app.yaml:2 set rdkafka.retries=10", "reordering app.yaml:3 set rdkafka.retries=10"]
    );

    let config = ("config/default.yaml", "kafka:\n  producer:\n    idempotent: true\n    acks: -1\n");
    assert_eq!(errors(&[config]), NONE);
    assert_eq!(
        errors(&[config, ("package.json", r#"{"dependencies": {"kafkajs": "2"}}"#)]),
        ["client-loss config/default.yaml:3 set kafka.producer.idempotent=false and kafka.producer.retry.retries=0"]
    );
}

#[test]
fn the_settings_of_a_database_next_to_kafkas_are_left_alone() {
    let text = "kafka:\n  brokers: a:9092\n  retries: 0\ndb:\n  auto-commit: true\n  isolation-level: SERIALIZABLE\n";
    assert_eq!(roles("app.yaml", text), None);
}

#[test]
fn a_value_that_a_template_chooses_is_unread() {
    for (open, close) in [("{{", "}}"), ("{%", "%}")] {
        let text = format!("bootstrap.servers=k\n{open} if fast {close}\nacks=0\n{open} else {close}\nacks=all\n");
        let found = errors(&[("producer.properties", &text)]);
        assert_eq!(found, ["unread producer.properties:5"], "{text}");
    }
}

#[test]
fn the_build_decides_the_client_and_its_defaults() {
    let with = |needs: &str, rest: &str| {
        errors(&[("requirements.txt", needs), ("producer.yaml", &format!("bootstrap_servers: k:9092\n{rest}"))])
    };
    for needs in ["kafka-python==2.0.2", "aiokafka"] {
        assert_eq!(with(needs, ""), ["acks producer.yaml set acks=all"], "{needs}");
    }
    assert_eq!(with("kafka-python", ""), ["unread producer.yaml"]);
    assert_eq!(with("kafka-python", "acks: all"), NONE);
    // One file describes the producer of one library.
    let other = "unread requirements.txt:2";
    assert_eq!(with("kafka-python==2.0.2\naiokafka", ""), ["acks producer.yaml set acks=all", other]);
    assert_eq!(with("kafka-python==3.0.0\naiokafka", "acks: all"), [other]);
    assert_eq!(with("kafka-python==3.0.0\naiokafka", ""), ["unread producer.yaml"]);
    assert_eq!(with("kafka-python==3.0.0", ""), NONE);
    let librdkafka = [("requirements.txt", "confluent-kafka==2.3.0"), ("producer.properties", "acks=all")];
    assert!(findings(&librdkafka, Severity::Warning)[0].starts_with("duplicates"));
}
