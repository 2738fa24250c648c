//! Tests of what is read from the output of Kafka's tools.

use crate::checks::Severity;
use crate::report::Options;
use crate::testing::{NONE, errors, findings, report};

/// The layout of Kafka 4.4, with one partition on these brokers.
fn topic(name: &str, brokers: &str, configs: &str) -> String {
    let count = brokers.split(',').count();
    format!(
        "Topic: {name}\tTopicId: id-{name}\tPartitionCount: 1\tReplicationFactor: {count}\tConfigs: {configs}\n\
         \tTopic: {name}\tPartition: 0\tLeader: 1\tReplicas: {brokers}\tIsr: {brokers}\tElr: \tLastKnownElr: \n"
    )
}

/// The layout of `kafka-configs`.
fn configs(heading: &str, source: &str, settings: &[&str]) -> String {
    let line =
        |setting: &&str| format!("  {setting} sensitive=false synonyms={{{source}:{setting}, DEFAULT_CONFIG:a=1}}\n");
    format!("{heading} are:\n{}", settings.iter().map(line).collect::<String>())
}

/// The errors without their repairs.
fn of(text: &str) -> Vec<String> {
    let found = errors(&[("out.txt", text)]);
    found.iter().map(|line| line.split(" set ").next().unwrap().replace("out.txt:", "")).collect()
}

#[test]
fn a_setting_that_kafka_topics_leaves_out_has_kafkas_default() {
    assert_eq!(of(&topic("a", "1,2,3", "min.insync.replicas=2")), NONE);
    assert_eq!(of(&topic("a", "1,2,3", "")), ["min-insync-replicas 1"]);
    assert_eq!(of(&topic("a", "1,2,3", "retention.ms=1,...")), ["unread 1"]);
}

#[test]
fn a_repair_names_the_command_and_the_message_does_not() {
    let report = report(&[("topics.out", &topic("logs", "1", "min.insync.replicas=1"))], &Options::default());
    let texts: Vec<_> = report.findings.iter().filter_map(|one| Some((&*one.message, one.fix.as_deref()?))).collect();
    assert_eq!(
        texts,
        [
            (
                "An acknowledged record can be lost, because topic logs has ReplicationFactor=1.",
                "set ReplicationFactor=3 with `kafka-reassign-partitions.sh`"
            ),
            (
                "An acknowledged record can be lost, because topic logs has min.insync.replicas=1.",
                "set min.insync.replicas=2 \
                 with `kafka-configs.sh --alter --topic logs --add-config min.insync.replicas=2`"
            ),
        ]
    );
}

#[test]
fn pasted_copies_read_like_the_original() {
    let list = "cleanup.policy=compact,delete,min.insync.replicas=2,leader.replication.throttled.replicas=0:1,1:2,\
                unclean.leader.election.enable=true";
    let original = topic("a", "1,2,3", list);
    for copy in [
        original.clone(),
        original.replace('\t', " "),
        original.replace('\t', "\u{a0} ").replace('\n', "\r\n"),
        original.replace("Topic: a", "setup-1  | Topic: a"),
        original.replace("unclean.lea", "unclean.lea\n"),
        original.replace("=true", "=tr\nue"),
        original.replace("\tConfigs", "\n  Configs"),
        original.replace("=true", "=true\tMarkedForDeletion: true"),
    ] {
        let text = format!("$ kafka-topics.sh --bootstrap-server k:9092 --describe\n[12:00] WARN Slow\n{copy}$ exit\n");
        assert_eq!(of(&text), ["unclean-election 3"], "{copy}");
        assert_eq!(of(&text.replace("=true", "=false").replace("=tr\nue", "=fa\nlse")), NONE, "{copy}");
    }
}

#[test]
fn output_from_zookeeper_does_not_show_the_brokers_settings() {
    let old = |configs: &str| format!("Topic:a\tPartitionCount:1\tReplicationFactor:3\tConfigs:{configs}\n");
    assert_eq!(of(&old("")), ["unread 1"]);
    assert_eq!(of(&old("min.insync.replicas=2")), NONE);
    assert_eq!(
        of(&format!("> kafka-topics --describe --bootstrap-server k:9092\n{}", old(""))),
        ["min-insync-replicas 2"]
    );
    assert_eq!(
        of(&format!("# kafka-topics --describe \\\n  --zookeeper z:2181\n{}", topic("a", "1,2,3", ""))),
        ["unread 3"]
    );
}

#[test]
fn a_topic_has_as_many_replicas_as_its_weakest_partition() {
    let with = |columns: &str| {
        let partition = format!("\tTopic: a\tPartition: 1\tLeader: none\t{columns}\n");
        of(&(topic("a", "1,2,3", "min.insync.replicas=2") + &partition))
    };
    assert_eq!(with("Replicas: 1,2,3\tIsr: "), NONE);
    assert_eq!(with("Replicas: 2\tIsr: 2"), ["replication-factor 3"]);
    assert_eq!(with("Replicas: 1,2,3\tIsr: 1\tAdding Replicas: 2,3\tRemoving Replicas: "), ["replication-factor 3"]);
    assert_eq!(with("Replicas: 1,2,3\tIsr: 1\tAdding Replicas: \tRemoving Replicas: 2,3"), ["replication-factor 3"]);
    assert_eq!(with("Replicas: 1,2,3,4\tIsr: 1\tAdding Replicas: 4\tRemoving Replicas: 1"), NONE);
}

#[test]
fn partitions_alone_show_only_the_replicas() {
    assert_eq!(of("\tTopic: kafka-events\tPartition: 0\tLeader: 1\tReplicas: 1,2,3\tIsr: 1\n"), ["unread 1"]);
    assert_eq!(
        of("\tTopic: kafka-events\tPartition: 0\tLeader: 1\tReplicas: 1\tIsr: 1\n"),
        ["replication-factor 1", "unread 1"]
    );
}

#[test]
fn one_broker_is_assumed_only_if_the_offsets_topic_shows_it() {
    let (own, offsets) =
        (topic("a", "1", "min.insync.replicas=2"), topic("__consumer_offsets", "1", "min.insync.replicas=2"));
    assert_eq!(findings(&[("out.txt", &format!("{own}{offsets}"))], Severity::Note), ["single-broker out.txt:3"]);
    assert_eq!(of(&own), ["replication-factor 1"]);
    let both = ["replication-factor 1", "offsets-replication-factor 3"];
    assert_eq!(of(&(topic("a", "2", "min.insync.replicas=2") + &offsets)), both);
    assert_eq!(of(&(own + &offsets.replace("Count: 1", "Count: 50"))), both);
}

#[test]
fn kafka_configs_shows_only_a_topics_own_settings() {
    let own = |settings| of(&configs("Dynamic configs for topic a", "DYNAMIC_TOPIC_CONFIG", settings));
    assert_eq!(of("Dynamic configs for topic kafka-events are:\n"), NONE);
    assert_eq!(own(&["min.insync.replicas=2"]), NONE);
    assert_eq!(own(&["retention.ms=1", "min.insync.replicas=1"]), ["min-insync-replicas 3"]);
    assert_eq!(
        of("Configs for topic 'a' are cleanup.policy=compact,delete,min.insync.replicas=1\n"),
        ["min-insync-replicas 1"]
    );
    let quotas = configs("Dynamic configs for group a", "DYNAMIC_GROUP_CONFIG", &["min.insync.replicas=1"]);
    assert_eq!(of(&(topic("a", "1,2,3", "min.insync.replicas=2") + &quotas)), NONE);
}

#[test]
fn lines_that_a_filter_has_left_without_their_heading_are_read() {
    let lines =
        configs("", "DEFAULT_CONFIG", &["min.insync.replicas=1", "min.insync.replicas=2"]).replace(" are:\n", "");
    assert_eq!(of(&lines), ["min-insync-replicas 1"]);
    let text = format!("$ kafka-configs --describe --all --entity-type topics --entity-name b | grep insync\n{lines}");
    let found = errors(&[("out.txt", &text.replace("=2", "=1"))]);
    assert!(found[0].contains("--topic b "), "{found:?}");
}

#[test]
fn the_outputs_for_one_topic_combine_and_the_later_one_wins() {
    let all = configs("All configs for topic a", "STATIC_BROKER_CONFIG", &["min.insync.replicas=2"]);
    let (unsafe_topic, safe_topic) = (topic("a", "1,2,3", ""), topic("a", "1,2,3", "min.insync.replicas=2"));
    assert_eq!(of(&format!("{all}Topic:a\tPartitionCount:1\tReplicationFactor:3\tConfigs:\n")), NONE);
    assert_eq!(of(&format!("{unsafe_topic}{all}")), NONE);
    assert_eq!(of(&format!("{unsafe_topic}{safe_topic}")), NONE);
    assert_eq!(of(&format!("{safe_topic}{unsafe_topic}")), ["min-insync-replicas 3"]);
    assert_eq!(of(&(unsafe_topic.replace("id-a", "other") + &safe_topic)), ["min-insync-replicas 1"]);
    let [one, other] = ["a", "b"].map(|host| format!("$ kafka-topics --bootstrap-server {host}:9092 --describe\n"));
    assert_eq!(of(&format!("{one}{unsafe_topic}{other}{safe_topic}")), ["min-insync-replicas 2"]);
}

#[test]
fn brokers_are_judged_with_the_command_that_changes_each_setting() {
    let defaults = configs(
        "Default configs for brokers in the cluster",
        "DYNAMIC_DEFAULT_BROKER_CONFIG",
        &["min.insync.replicas=1"],
    );
    let own =
        configs("Dynamic configs for broker 2", "DYNAMIC_BROKER_CONFIG", &["unclean.leader.election.enable=true"]);
    let alter =
        |entity, setting| format!("set {setting} with `kafka-configs.sh --alter {entity} --add-config {setting}`");
    assert_eq!(
        errors(&[("out.txt", &format!("{own}{defaults}"))]),
        [
            format!("unclean-election out.txt:2 {}", alter("--broker 2", "unclean.leader.election.enable=false")),
            format!("min-insync-replicas out.txt:4 {}", alter("--broker-defaults", "min.insync.replicas=2")),
        ]
    );
    let settings = [
        "default.replication.factor=1",
        "inter.broker.protocol.version=3.8-IV0",
        "min.insync.replicas=2",
        "offsets.topic.replication.factor=3",
        "unclean.leader.election.enable=false",
        "zookeeper.connect=null",
    ];
    let all = ["1", "2"]
        .map(|id| configs(&format!("All configs for broker {id}"), "STATIC_BROKER_CONFIG", &settings))
        .concat();
    let found = findings(&[("out.txt", &all)], Severity::Note);
    assert_eq!(found[0], "replication-factor out.txt:2 set default.replication.factor=3 in server.properties");
    assert!(found[1].starts_with("eligible-leader-replicas out.txt:3 upgrade"), "{found:?}");
    assert!(!found.iter().any(|line| line.starts_with("not-modelled") || line.contains(":9 ")), "{found:?}");
}
