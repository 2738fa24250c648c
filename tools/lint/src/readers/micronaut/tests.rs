//! Tests of what counts as Micronaut, and of which setting reaches which client.

use crate::checks::Severity;
use crate::found::Found;
use crate::repository::Repository;
use crate::testing::{NONE, findings};

const NAME: &str = "micronaut.application.name=shop\n";

/// The findings for a base file that has these lines after its first, and for other files.
fn lint(text: &str, others: &[(&str, &str)]) -> Vec<String> {
    let text = format!("{NAME}{text}\n");
    let found = findings(&[&[("application.properties", text.as_str())], others].concat(), Severity::Warning);
    found.iter().map(|line| line.replace("application.properties", "base")).collect()
}

/// The name and the settings of each client.
fn clients(files: &[(&str, &str)]) -> Vec<String> {
    let folder = tempfile::tempdir().unwrap();
    files.iter().for_each(|(name, text)| std::fs::write(folder.path().join(name), text).unwrap());
    let clients = super::clients(&Repository::of(&[folder.path().to_owned()]).unwrap(), &mut Found::default());
    let describe = |client: &super::Client| {
        let entries = client.config.entries.iter().map(|entry| format!(" {}={}", entry.key, entry.value));
        format!("{}:{}", client.name, entries.collect::<String>())
    };
    clients.iter().map(describe).collect()
}

#[test]
fn a_finding_stands_at_its_line_and_the_repair_passes() {
    let text = "micronaut:\n  server: {port: 80}\nkafka:\n  producers:\n    orders:\n      acks: 1\n";
    let lint = |text: &str| findings(&[("application.yml", text)], Severity::Warning);
    assert_eq!(lint(text), ["acks application.yml:6 set kafka.producers.orders.acks=all"]);
    assert_eq!(lint(&text.replace('1', "all")), NONE);
}

#[test]
fn a_named_producer_inherits_the_shared_settings_but_not_those_of_default() {
    let text = "kafka.acks=1\nkafka.producers.default.acks=all";
    assert_eq!(lint(text, &[]), NONE);
    assert_eq!(lint(&format!("{text}\nkafka.producers.a.linger.ms=5"), &[]), ["acks base:2 set kafka.acks=all"]);
    assert_eq!(lint("kafka.acks=0\nkafka.producers.a.acks=all", &[]), ["acks base:2 set kafka.acks=all"]);
}

#[test]
fn a_consumers_default_is_not_blamed_because_its_annotation_may_replace_it() {
    assert_eq!(lint("kafka.consumers.a.max.poll.records=5", &[]), NONE);
    assert_eq!(
        lint("kafka.consumers.a.auto.offset.reset=latest", &[]),
        ["offset-reset base:2 set kafka.consumers.a.auto.offset.reset=earliest"]
    );
}

#[test]
fn an_environment_overrides_the_base_and_counts_where_it_differs() {
    let files = [
        ("application.yml", "micronaut: {a: b}\nkafka:\n  producers.a.acks: ${level:all}\n  producers.b.acks: all\n"),
        ("application-cloud.properties", "level=1"),
        ("application-local.properties", "kafka.enabled=false\nkafka.acks=0"),
        ("application-prod.properties", "kafka.producers.b.acks=0"),
    ];
    assert_eq!(
        clients(&files),
        [
            "producer a: acks=all",
            "producer b: acks=all",
            "producer a with environment cloud: acks=1",
            "producer b with environment prod: acks=0"
        ]
    );
}

#[test]
fn a_key_kafka_alone_does_not_show_micronaut() {
    let bare = ("application.yml", "kafka:\n  acks: 1\n");
    assert_eq!(clients(&[bare]), NONE);
    assert_eq!(clients(&[bare, ("build.gradle", "id 'io.micronaut.application'")]), ["the default producer: acks=1"]);
    let text = "kafka:\n  bootstrap.servers: [k:9092]\n  producers:\n    a: {acks: 1}\n";
    assert_eq!(clients(&[("application.yml", text)]), ["producer a: acks=1"]);
    assert_eq!(clients(&[("application.yml", &format!("{text}spring: {{a: b}}"))]), NONE);
}

#[test]
fn a_variable_overrides_a_shared_setting_but_not_a_producers_own() {
    assert_eq!(lint("kafka.acks=all", &[(".env", "KAFKA_ACKS=1")]), ["acks .env:1 set KAFKA_ACKS=all"]);
    assert_eq!(lint("kafka.acks=1", &[(".env", "KAFKA_ACKS=all")]), ["acks base:2 set kafka.acks=all"]);
    let own = (".env", "MICRONAUT_ENVIRONMENTS=prod\nKAFKA_PRODUCERS_NEW_ORDERS_ACKS=0");
    assert_eq!(lint("kafka.producers.new-orders.acks=all", &[own]), ["ignored-setting .env:2"]);
    assert_eq!(clients(&[own]), ["producer new-orders: acks=0"]);
}

#[test]
fn a_key_that_does_not_reach_the_client_is_reported() {
    for line in ["producers.a.enable-idempotence=false", "enableIdempotence=false", "producers.myOrders.acks=all"] {
        assert_eq!(lint(&format!("kafka.{line}\nkafka.retries=5"), &[]), ["ignored-setting base:2"]);
    }
    assert_eq!(lint("kafka.producers.acks=0\nkafka.retries=5", &[]), ["ignored-setting base:2"]);
}

#[test]
fn placeholders_without_a_value_and_configuration_servers_are_unread() {
    assert_eq!(lint("kafka.acks=${LEVEL}", &[]), ["unread base:2"]);
    let remote = ("bootstrap.yml", "micronaut.config-client.enabled: true");
    assert_eq!(lint("kafka.acks=all", &[remote]), ["unread bootstrap.yml:1"]);
}

#[test]
fn each_stream_gets_its_own_settings_on_top_of_the_shared_ones() {
    let text = format!(
        "{NAME}kafka.replication.factor=1\nkafka.streams.default.replication.factor=3\nkafka.streams.a.producer.acks=0"
    );
    assert_eq!(
        clients(&[("application.properties", &text)]),
        ["stream a: replication.factor=1 producer.acks=0", "the default stream: replication.factor=3"]
    );
}

#[test]
fn a_producer_has_the_defaults_of_the_client_in_the_build() {
    let build = ("build.gradle", "dependencies { implementation 'org.apache.kafka:kafka-clients:2.8.1' }");
    let file = ("application.properties", "kafka.producers.a.retries=3\nmicronaut.application.name=a");
    assert_eq!(
        findings(&[build, file], Severity::Error),
        ["acks application.properties:1 set kafka.producers.a.acks=all"]
    );
}
