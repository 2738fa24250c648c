//! Tests of which findings settings get, and where they stand.

use crate::checks::Severity;
use crate::claim::Guarantee;
use crate::report::Options;
use crate::testing::{NONE, errors, findings, lines, report};

const SAFE: &str = "node.id=1\ndefault.replication.factor=3\nmin.insync.replicas=2\n";
const ONE_BROKER: &str = "node.id=1\nprocess.roles=broker,controller\ncontroller.quorum.voters=1@localhost:9093\n\
                          offsets.topic.replication.factor=1\n";

fn server(text: &str, least: Severity) -> Vec<String> {
    findings(&[("server.properties", text)], least)
}

fn producer(text: &str, required: &[Guarantee]) -> Vec<String> {
    let options = Options { required: required.to_vec(), ..Options::default() };
    let report = report(&[("producer.properties", text)], &options);
    let ours = report.findings.iter().filter(|finding| finding.severity != Severity::Note);
    ours.map(|one| format!("{}[{}] {}", one.severity.name(), one.check.id(), one.fix.as_deref().unwrap())).collect()
}

#[test]
fn safe_settings_get_only_the_note_about_kafkas_own_defects() {
    assert_eq!(server(SAFE, Severity::Note), ["kafka-defects server.properties"]);
}

/// Whether these files get a finding of this check, if at-least-once is required.
fn has_finding(files: &[(&str, &str)], id: &str) -> bool {
    let options = Options { required: vec![Guarantee::AtLeastOnce], ..Options::default() };
    report(files, &options).findings.iter().any(|finding| finding.check.id() == id)
}

#[test]
fn ephemeral_storage_is_found_in_a_strimzi_cluster_and_in_bitnamis_chart() {
    let strimzi = |storage: &str| {
        let kafka = format!("{{replicas: 3, storage: {storage}}}");
        format!("apiVersion: kafka.strimzi.io/v1beta2\nkind: Kafka\nmetadata: {{name: a}}\nspec: {{kafka: {kafka}}}\n")
    };
    let bitnami = |enabled: bool| {
        format!(
            "controller: {{replicaCount: 3, persistence: {{enabled: {enabled}}}}}\nextraConfig: min.insync.replicas=2\n"
        )
    };
    let is_ephemeral = |text: String| has_finding(&[("a.yaml", &text)], "ephemeral-storage");
    assert!(is_ephemeral(strimzi("{type: ephemeral}")));
    assert!(is_ephemeral(strimzi("{type: jbod, volumes: [{type: persistent-claim}, {type: ephemeral}]}")));
    assert!(!is_ephemeral(strimzi("{type: persistent-claim}")));
    assert!(is_ephemeral(bitnami(false)));
    assert!(!is_ephemeral(bitnami(true)));
}

#[test]
fn a_deleting_policy_is_a_problem_only_for_the_offsets_topic() {
    let is_found = |name: &str, policy: &str| {
        let spec = format!("{{topicName: {name}, replicas: 3, config: {{cleanup.policy: {policy}}}}}");
        let topic = format!("apiVersion: kafka.strimzi.io/v1\nkind: KafkaTopic\nmetadata: {{name: a}}\nspec: {spec}\n");
        has_finding(&[("topic.yaml", &topic)], "offsets-cleanup")
    };
    assert!(is_found("__consumer_offsets", "delete"));
    assert!(!is_found("__consumer_offsets", "compact"));
    assert!(!is_found("orders", "delete"));
}

#[test]
fn a_short_retention_is_reported_only_if_a_group_must_miss_no_record() {
    let short = format!("{SAFE}log.retention.minutes=1\n");
    assert!(has_finding(&[("server.properties", &short)], "retention"));
    assert!(!has_finding(&[("server.properties", SAFE)], "retention"));
    assert_eq!(server(&short, Severity::Warning), NONE);
}

#[test]
fn two_replicas_in_one_rack_are_reported_unless_each_record_is_flushed() {
    let is_found = |racks: [&str; 3], more: &str| {
        let quorum = "controller.quorum.voters=1@a:9093,2@b:9093,3@c:9093";
        let files = [1, 2, 3].map(|id: usize| {
            let own = SAFE.replace("node.id=1", &format!("node.id={id}"));
            (format!("server-{id}.properties"), format!("{own}{quorum}\nbroker.rack={}\n{more}", racks[id - 1]))
        });
        has_finding(&files.each_ref().map(|(name, text)| (name.as_str(), text.as_str())), "rack-loss")
    };
    assert!(is_found(["east", "west", "east"], ""));
    assert!(!is_found(["east", "west", "north"], ""));
    assert!(!is_found(["east", "west", "east"], "log.flush.interval.messages=1"));
}

#[test]
fn a_byte_order_mark_hides_the_first_key_but_not_a_comment() {
    let settings = "min.insync.replicas=2\ndefault.replication.factor=3\nnode.id=1\n";
    assert_eq!(server(&format!("\u{feff}{settings}"), Severity::Error), ["unread server.properties:1"]);
    assert_eq!(server(&format!("\u{feff}# Kafka\n{settings}"), Severity::Error), NONE);
}

#[test]
fn two_replicas_are_a_warning_on_a_kafka_that_can_elect_a_removed_one() {
    let two = SAFE.replace("factor=3", "factor=2");
    assert_eq!(
        server(&two, Severity::Warning),
        ["removed-replica server.properties:2 set default.replication.factor=3"]
    );
    let options = Options { version: Some(crate::version::Version(4, 2)), ..Options::default() };
    let older = report(&[("server.properties", &two)], &options);
    assert!(older.findings.iter().all(|finding| finding.severity == Severity::Note));
}

#[test]
fn each_setting_that_must_change_gets_a_finding_at_its_line() {
    let text = "node.id=1\nunclean.leader.election.enable=true\noffsets.topic.replication.factor=1\n\
                transaction.state.log.min.isr=1\n";
    assert_eq!(
        server(text, Severity::Warning),
        [
            "replication-factor server.properties set default.replication.factor=3",
            "min-insync-replicas server.properties set min.insync.replicas=2",
            "unclean-election server.properties:2 set unclean.leader.election.enable=false",
            "offsets-replication-factor server.properties:3 set offsets.topic.replication.factor=3",
            "transaction-log server.properties:4 set transaction.state.log.min.isr=2",
        ]
    );
}

#[test]
fn two_replicas_are_no_error() {
    assert_eq!(server(&SAFE.replace('3', "2"), Severity::Error), NONE);
}

#[test]
fn a_loss_that_only_an_upgrade_removes_is_a_warning_unless_it_is_required() {
    let severities = |version: &str, required| {
        let report = report(&[("server.properties", SAFE)], &Options { version: version.parse().ok(), required });
        [Severity::Error, Severity::Warning].map(|severity| report.count(severity))
    };
    assert_eq!(severities("4.1", vec![]), [0, 0]);
    assert_eq!(severities("4.0", vec![]), [0, 1]);
    assert_eq!(severities("3.0", vec![Guarantee::NoLoss]), [1, 0]);
}

#[test]
fn zookeeper_means_an_older_kafka_and_is_said_to_be_unmodelled() {
    let found = server(&format!("{SAFE}zookeeper.connect=zk:2181\n"), Severity::Note);
    assert!(found[0].starts_with("eligible-leader-replicas server.properties:4 upgrade to Kafka 4.1"), "{found:?}");
    assert!(found.contains(&"not-modelled server.properties:4".to_owned()), "{found:?}");
}

#[test]
fn a_value_that_cannot_be_used_is_unread_and_the_other_settings_are_still_judged() {
    assert_eq!(
        errors(&[("server.properties", "node.id=1\ndefault.replication.factor=${RF}\nmin.insync.replicas=1\n")]),
        ["min-insync-replicas server.properties:3 set min.insync.replicas=2", "unread server.properties:2"]
    );
    assert_eq!(
        findings(&[("producer.properties", "acks=some\n")], Severity::Warning),
        ["unread producer.properties:1"]
    );
}

#[test]
fn a_warning_is_left_out_if_the_repair_of_an_error_removes_it() {
    assert_eq!(producer("acks=1\n", &[]), ["error[acks] set acks=all"]);
    assert_eq!(
        producer("acks=1\nenable.idempotence=false\n", &[]),
        ["error[acks] set acks=all", "warning[duplicates] set enable.idempotence=true"]
    );
}

#[test]
fn a_required_guarantee_fails_even_if_another_finding_has_the_same_repair() {
    assert_eq!(
        producer("acks=all\nenable.idempotence=false\n", &[Guarantee::InOrder]),
        ["error[reordering] set enable.idempotence=true", "warning[duplicates] set enable.idempotence=true"]
    );
    assert_eq!(
        producer("# bellwether: allow acks\nacks=1\n", &[Guarantee::NoDuplicate]),
        ["error[duplicates] set acks=all"]
    );
}

#[test]
fn a_comment_accepts_a_finding_or_an_unread_line() {
    let text = "# bellwether: allow replication-factor\nnode.id=1\n# bellwether: allow unread\nmin.insync.replicas=${X}\n\
                unclean.leader.election.enable=true # bellwether: allow unclean-election\n";
    let report = report(&[("server.properties", text)], &Options::default());
    let found = lines(&report, Severity::Warning);
    assert_eq!(found, ["ignored-setting server.properties:5 move the comment to the line above"]);
    assert_eq!(report.allowed, 3);
}

#[test]
fn a_misspelt_setting_leaves_the_default_in_force_and_gets_a_warning() {
    for (right, wrong) in [("replicas", "replica"), ("insync", "in.sync"), ("insync", "inSync")] {
        assert_eq!(
            server(&SAFE.replace(right, wrong), Severity::Warning),
            ["min-insync-replicas server.properties set min.insync.replicas=2", "ignored-setting server.properties:3"]
        );
    }
}

#[test]
fn a_producer_that_would_not_start_gets_a_warning() {
    assert_eq!(
        producer("acks=all\nenable.idempotence=true\nretries=0\n", &[]),
        ["warning[invalid-producer] set retries=10"]
    );
}

#[test]
fn a_clients_own_defects_neither_hide_its_settings_nor_come_from_a_repair() {
    let librdkafka =
        |more: &str, required: &[Guarantee]| producer(&format!("metadata.broker.list=k\n{more}"), required);
    assert_eq!(librdkafka("acks=all", &[]), ["warning[duplicates] set enable.idempotence=true and max.in.flight=1"]);
    assert_eq!(librdkafka("enable.idempotence=true", &[]), ["warning[client-defect] set max.in.flight=1"]);
    assert_eq!(
        librdkafka("enable.idempotence=true", &[Guarantee::NoLoss]),
        ["error[client-defect] set max.in.flight=1"]
    );
    assert_eq!(librdkafka("enable.idempotence=true\nmax.in.flight=1", &[]), NONE);

    let kafkajs = |text: &str| errors(&[("producer.properties", text)]);
    assert_eq!(kafkajs("maxInFlightRequests=1\nacks=1"), ["acks producer.properties:2 set acks=-1"]);
    assert_eq!(
        kafkajs("idempotent=true"),
        ["client-loss producer.properties:1 set idempotent=false and retry.retries=0"]
    );
}

#[test]
fn a_value_that_cannot_be_read_causes_no_finding_and_hides_none() {
    for (text, expected) in [
        ("Producer.RequiredAcks=WaitForAll\nProducer.Idempotent=true\nNet.MaxOpenRequests=${X}", &[][..]),
        ("metadata.broker.list=k\nenable.idempotence=true\nmax.in.flight=${X}", &[]),
        ("enable.idempotence=false\nretries=${X}", &[]),
        ("acks=1\nenable.idempotence=${X}", &["error[acks] set acks=all"]),
        (
            "enable.idempotence=false\nmax.in.flight.requests.per.connection=${X}",
            &["warning[duplicates] set enable.idempotence=true"],
        ),
    ] {
        assert_eq!(producer(text, &[]), expected, "{text}");
    }
}

#[test]
fn accepting_duplicates_accepts_reordering_unless_order_is_required() {
    let text = "# bellwether: allow duplicates\nenable.idempotence=false\n";
    assert_eq!(producer(text, &[]), NONE);
    assert_eq!(producer(text, &[Guarantee::InOrder]), ["error[reordering] set enable.idempotence=true"]);
}

#[test]
fn nothing_can_be_required_of_settings_that_are_partly_known_or_not_judged() {
    let unread = |name, text| {
        report(&[(name, text)], &Options { required: vec![Guarantee::NoLoss], ..Options::default() }).unread.len()
    };
    assert_eq!(unread("app.yml", "kafka:\n  producer:\n    enable.idempotence: false\n    linger.ms: 1\n"), 1);
    assert_eq!(unread("app.yml", "kafka:\n  producer:\n    acks: all\n"), 0);
    assert_eq!(unread("app.yml", "kafka:\n  topics:\n    - {name: a, replicationFactor: 3}\n"), 1);
    assert_eq!(unread("server.properties", ONE_BROKER), 1);
    assert_eq!(unread("server.properties", SAFE), 0);
}

#[test]
fn a_developers_broker_takes_only_the_topics_that_can_be_its_own() {
    let topic = |replicas: &str| {
        let text = format!("apiVersion: kafka.strimzi.io/v1\nkind: KafkaTopic\nspec:\n  replicas: {replicas}\n");
        errors(&[("server.properties", ONE_BROKER), ("topic.yaml", &text)])
    };
    assert_eq!(topic("1"), ["replication-factor topic.yaml:4 set replicas=3"]);
    assert_eq!(topic("${REPLICAS}"), ["unread topic.yaml:4"]);

    let streams = |server: &str| {
        let text = format!("application.id=a\nbootstrap.servers={server}:9092\nreplication.factor=1\n");
        errors(&[("compose.yaml", "services:\n  kafka:\n    image: apache/kafka\n"), ("app.properties", &text)]).len()
    };
    assert_eq!(["kafka", "kafka.dev.svc.cluster.local", "kafka.prod.example.com"].map(streams), [0, 1, 1]);
}

/// A cluster's settings, and a topic of Strimzi with these replicas and settings.
fn retention(cluster: &str, replicas: u32, settings: &[&str]) -> (Vec<String>, usize) {
    let topic = format!(
        "apiVersion: kafka.strimzi.io/v1beta2\nkind: KafkaTopic\nmetadata:\n  name: prices\nspec:\n  replicas: {replicas}\n  \
         config:\n    {}\n",
        settings.join("\n    ")
    );
    let files = [("server.properties", &*format!("{SAFE}{cluster}")), ("topic.yaml", &*topic)];
    let mut found = findings(&files, Severity::Warning);
    found.retain(|finding| finding.starts_with("delete-retention"));
    (found, report(&files, &Options::default()).unread.len())
}

#[test]
fn a_short_delete_retention_is_a_warning_only_on_a_compacted_topic_with_several_replicas() {
    let (compact, short) = ("cleanup.policy: compact,delete", "delete.retention.ms: 60000");
    let warning = "delete-retention topic.yaml:9 set delete.retention.ms=86400000, or more if a broker can be down for \
                   longer than a day";
    assert_eq!(retention("", 3, &[compact, short]), (vec![warning.to_owned()], 0));
    assert_eq!(retention("log.cleanup.policy=compact\n", 2, &["segment.ms: 1", short]).0, [warning]);
    for (replicas, settings) in [
        (1, [compact, short]),
        (3, ["cleanup.policy: delete", short]),
        (3, ["segment.ms: 1", short]),
        (3, [compact, "delete.retention.ms: 86400000"]),
        (3, [compact, "segment.ms: 1"]),
    ] {
        assert_eq!(retention("", replicas, &settings), (Vec::new(), 0), "{settings:?}");
    }
}

#[test]
fn a_clusters_short_delete_retention_gets_one_warning_at_its_line() {
    for policy in ["cleanup.policy: compact", "cleanup.policy: delete"] {
        let (found, _) = retention("log.cleaner.delete.retention.ms=1000\n", 3, &[policy]);
        let start = "delete-retention server.properties:4 set log.cleaner.delete.retention.ms=86400000";
        assert!(matches!(&found[..], [only] if only.starts_with(start)), "{found:?}");
    }
}

#[test]
fn a_delete_retention_or_a_policy_that_matters_and_cannot_be_resolved_is_unread() {
    for (settings, unread) in [
        (["cleanup.policy: compact", "delete.retention.ms: ${KEEP}"], 1),
        (["cleanup.policy: ${POLICY}", "delete.retention.ms: 1"], 1),
        (["cleanup.policy: delete", "delete.retention.ms: ${KEEP}"], 0),
        (["cleanup.policy: ${POLICY}", "segment.ms: 1"], 0),
    ] {
        assert_eq!(retention("", 3, &settings), (Vec::new(), unread), "{settings:?}");
    }
}
