//! Tests of Kafka Streams.

use super::*;
use crate::checks::Severity;
use crate::claim::Guarantee;
use crate::common::streams::EXACTLY_ONCE;
use crate::found::Spelling;
use crate::place::Place;
use crate::report::Options;
use crate::testing::{NONE, errors, findings, lines, report};

const BASE: &str = "application.id=totals\nbootstrap.servers=kafka:9092\n";

/// The added lines start at line 3.
fn check(more: &str) -> Vec<String> {
    findings(&[("s.properties", &format!("{BASE}{more}"))], Severity::Warning)
}

#[test]
fn the_defaults_are_safe_and_start_at_the_earliest_offset() {
    assert_eq!(check(""), NONE);
}

#[test]
fn a_prefix_wins_over_a_plain_setting_wherever_it_stands() {
    assert_eq!(check("acks=1\n"), ["acks s.properties:3 set acks=all"]);
    assert_eq!(check("producer.acks=all\nacks=1\n"), NONE);
    assert_eq!(check("producer.acks=1\nacks=all\n"), ["acks s.properties:3 set producer.acks=all"]);
    assert_eq!(check("consumer.auto.offset.reset=earliest\nauto.offset.reset=latest\n"), NONE);
    assert_eq!(
        check("main.consumer.auto.offset.reset=latest\nconsumer.auto.offset.reset=earliest\n"),
        ["offset-reset s.properties:3 set main.consumer.auto.offset.reset=earliest"]
    );
    assert_eq!(check("restore.consumer.auto.offset.reset=latest\ngroup.protocol=streams\n"), NONE);
}

#[test]
fn exactly_once_processing_replaces_idempotence_and_the_isolation_level() {
    let unsafe_lines = "enable.idempotence=false\nconsumer.isolation.level=read_uncommitted\n";
    assert_eq!(check(unsafe_lines), ["duplicates s.properties:3 set enable.idempotence=true"]);
    for value in EXACTLY_ONCE {
        assert_eq!(
            check(&format!("{unsafe_lines}processing.guarantee={value}\n")),
            ["ignored-setting s.properties:3", "ignored-setting s.properties:4"]
        );
    }
    assert_eq!(
        check("processing.guarantee=exactly_once_v2\nmain.consumer.isolation.level=read_uncommitted\n"),
        ["processed-twice s.properties:4 set main.consumer.isolation.level=read_committed"]
    );
    assert_eq!(check("enable.auto.commit=true\n"), ["ignored-setting s.properties:3"]);
    assert_eq!(check("transactional.id=t\n"), ["ignored-setting s.properties:3"]);
    assert_eq!(check("processing.guarantee=${MODE}\n"), ["unread s.properties:3"]);
}

#[test]
fn the_repair_for_exactly_once_is_the_processing_guarantee() {
    let required = |more: &str| {
        let options = Options { required: vec![Guarantee::ExactlyOnce], ..Options::default() };
        lines(&report(&[("s.properties", &format!("{BASE}{more}"))], &options), Severity::Warning)
    };
    assert!(required("")[0].contains("processing.guarantee=exactly_once_v2"), "{:?}", required(""));
    assert_eq!(required("processing.guarantee=exactly_once_v2\n"), NONE);
}

#[test]
fn internal_topics_have_the_replication_factor_and_the_settings_after_topic() {
    assert_eq!(
        check("replication.factor=1\ntopic.min.insync.replicas=1\n"),
        [
            "replication-factor s.properties:3 set replication.factor=3",
            "min-insync-replicas s.properties:4 set topic.min.insync.replicas=2"
        ]
    );
    assert_eq!(check("replication.factor=3\ntopic.min.insync.replicas=2\n"), NONE);
    assert_eq!(check("replication.factor=-1\n"), NONE);
    assert_eq!(check("min.insync.replicas=2\n"), ["ignored-setting s.properties:3"]);
}

#[test]
fn settings_are_found_below_a_prefix_in_yaml_and_among_variables() {
    let yaml = "app:\n  acks: 0\n  kafka:\n    num.stream.threads: 2\n    producer:\n      acks: 1\n";
    // Line 2 is outside the prefix, so it belongs to another producer.
    assert_eq!(
        errors(&[("app.yaml", yaml)]),
        ["acks app.yaml:2 set app.acks=all", "acks app.yaml:6 set app.kafka.producer.acks=all"]
    );
    assert_eq!(
        errors(&[(".env", "KSQL_KSQL_STREAMS_REPLICATION_FACTOR=1\n")]),
        ["replication-factor .env:1 set KSQL_KSQL_STREAMS_REPLICATION_FACTOR=3"]
    );
}

#[test]
fn an_application_id_is_no_evidence_alone_or_in_the_file_of_a_plain_client() {
    let has = |text: &str| {
        let entries: Vec<Entry> = text.split(' ').map(|key| Entry::default_of("", key, "")).collect();
        !prefixes(&entries).is_empty()
    };
    assert!(has("application.id bootstrap.servers") && has("a.processing.guarantee"));
    assert!(!has("group.streams.num.standby.replicas"));
    assert!(!has("application.id acks") && !has("application.id bootstrap.servers group.id"));
    assert!(!has("application.id auto.commit.interval.ms") && !has("a.application.id b.bootstrap.servers"));
}

#[test]
fn a_framework_keeps_its_place_its_spelling_and_whether_it_is_partial() {
    let place = Place::of_file("a").with_line(7);
    let entries = vec![Entry::at(&place, "x.replicas", "1").renamed(REPLICATION_FACTOR)];
    let mut found = Found::default();
    let defaults = Defaults::of_java(&Dependencies::of(&Repository::default()), &place);
    add(
        "it",
        &Config { is_partial: true, ..Config::new(&place, entries, Spelling::prefixed("x.")) },
        &defaults,
        &mut found,
    );
    assert_eq!(found.configs().filter(|config| config.is_partial && config.place == place).count(), 3);
    let producer = found.applications[0].producer.as_ref().unwrap();
    assert_eq!(producer.spelling.spell("acks", "all").0, "x.producer.acks");
    assert_eq!(found.topics[0].name, "the topics that it creates");
}

#[test]
fn before_3_0_it_waits_only_for_the_leader_and_creates_one_replica() {
    let with = |version: &str, rest: &str| {
        let build = format!("dependencies {{ implementation 'org.apache.kafka:kafka-streams:{version}' }}");
        errors(&[("build.gradle", &build), ("s.properties", &format!("application.id=a\nbootstrap.servers=k\n{rest}"))])
    };
    assert_eq!(with("2.8.1", "replication.factor=3"), ["acks s.properties set producer.acks=all"]);
    assert_eq!(
        with("2.8.1", "processing.guarantee=exactly_once"),
        ["replication-factor s.properties set replication.factor=3"]
    );
    assert_eq!(with("3.4.0", ""), NONE);
    assert_eq!(with("$elsewhere", "acks=all"), ["unread s.properties"]);
    assert_eq!(with("$elsewhere", "acks=all\nreplication.factor=3"), NONE);
}
