//! Tests of what a report leaves out, joins and counts.

use super::{LeftOut, Options, Report};
use crate::checks::Severity;
use crate::testing::{self, errors, lines};

const LAPTOP: &str = "services:\n  kafka:\n    image: apache/kafka:4.1.0\n";
const TOPIC: &str = "apiVersion: kafka.strimzi.io/v1\nkind: KafkaTopic\n\
                     metadata: {name: a, labels: {strimzi.io/cluster: kafka}}\nspec: {replicas: 1}\n";
const STRIMZI: &str = "apiVersion: kafka.strimzi.io/v1beta2\nkind: Kafka\nmetadata: {name: kafka}\n\
                       spec: {kafka: {replicas: 1}}\n";

fn report(files: &[(&str, &str)]) -> Report {
    testing::report(files, &Options::default())
}

#[test]
fn what_is_left_out_is_counted_and_changes_nothing_else() {
    let report = report(&[
        ("topic.yaml", TOPIC),
        ("tests/kafka.yaml", STRIMZI),
        ("examples/producer.properties", "acks=0"),
        ("testdata/broken.yaml", "acks: [1"),
    ]);
    assert_eq!(lines(&report, Severity::Error), errors(&[("topic.yaml", TOPIC)]));
    assert_eq!((report.read.clusters, report.read.producers, report.read.files.len()), (0, 0, 1));
    assert_eq!(report.left_out, LeftOut { files: 3, findings: 1, unread: 1 });
}

#[test]
fn a_file_that_production_depends_on_is_not_left_out() {
    let topic = "resource \"kafka_topic\" \"a\" {\n  replication_factor = 1\n}\n";
    let base = ("vendor/a/kustomization.yaml", "resources: [topic.yaml]");
    for files in [
        &[("main.tf", "module \"a\" {\n  source = \"./vendor/a\"\n}\n"), ("vendor/a/main.tf", topic)][..],
        &[("kustomization.yaml", "resources: [vendor/a]"), base, ("vendor/a/topic.yaml", TOPIC)],
    ] {
        let report = report(files);
        assert_eq!((report.count(Severity::Error), report.left_out.findings), (1, 0), "{files:?}");
    }
}

#[test]
fn the_variables_of_a_test_are_no_environment_of_a_module() {
    let module =
        "variable \"n\" {\n  default = 3\n}\nresource \"kafka_topic\" \"a\" {\n  replication_factor = var.n\n}\n";
    let count = |name| errors(&[("main.tf", module), (name, "n = 1\n")]).len();
    assert_eq!(["tests/a.tfvars", "envs/test/a.tfvars"].map(count), [0, 1]);
}

#[test]
fn only_a_topic_that_is_known_to_be_on_a_single_broker_is_skipped() {
    let terraform = |server: &str| {
        let topic = "resource \"kafka_topic\" \"a\" {\n  replication_factor = 1\n}\n";
        format!("provider \"kafka\" {{\n  bootstrap_servers = [{server}]\n}}\n{topic}")
    };
    let job =
        "services:\n  init:\n    image: tools\n    command: kafka-topics --create --topic a --replication-factor 1\n";
    for (broker, name, text, is_skipped) in [
        (LAPTOP, "main.tf", &*terraform("data.a.b.servers"), false),
        (LAPTOP, "main.tf", &terraform("\"kafka:9092\""), false),
        (LAPTOP, "main.tf", &terraform("\"localhost:29092\""), true),
        (LAPTOP, "topic.yaml", TOPIC, false),
        (STRIMZI, "topic.yaml", TOPIC, true),
        (LAPTOP, "init.yaml", job, true),
        (LAPTOP, "other/init.yaml", job, false),
    ] {
        let report = report(&[("broker.yaml", broker), (name, text)]);
        let counts = (report.read.single_brokers, report.read.single_broker_topics, report.count(Severity::Error));
        assert_eq!(counts, (1, usize::from(is_skipped), usize::from(!is_skipped)), "{name}: {text}");
    }
}

#[test]
fn brokers_with_the_same_wrong_setting_or_default_get_one_finding() {
    let texts = [1, 2, 3].map(|id| {
        format!("node.id={id}\ncontroller.quorum.voters=1@a:9093,2@b:9093,3@c:9093\ndefault.replication.factor=1\n")
    });
    let report = report(&[("1.properties", &texts[0]), ("2.properties", &texts[1]), ("3.properties", &texts[2])]);
    let groups = report.grouped_findings();
    assert_eq!((report.count(Severity::Error), groups[0].places.len(), groups[1].places.len()), (2, 3, 3));
    assert!(groups[0].message.ends_with("=1 (the default of Apache Kafka)."), "{}", groups[0].message);
}

#[test]
fn single_brokers_share_a_note_and_different_values_share_no_finding() {
    let report = report(&[
        ("a/compose.yaml", LAPTOP),
        ("b/compose.yaml", &LAPTOP.replace(" kafka:", " queue:")),
        ("a/producer.properties", "acks=0"),
        ("b/producer.properties", "acks=1"),
    ]);
    let places: Vec<usize> = report.grouped_findings().iter().map(|group| group.places.len()).collect();
    assert_eq!(places[..3], [1, 1, 2]);
}

#[test]
fn a_producer_counts_as_checked_only_if_its_acks_is_known() {
    for (text, expected) in [("acks=${A}", (0, 1)), ("acks=all\nretries=${A}", (1, 0)), ("linger.ms=1", (1, 0))] {
        let read = report(&[("producer.properties", &format!("bootstrap.servers=k:9092\n{text}"))]).read;
        assert_eq!((read.producers, read.unread_producers), expected, "{text}");
    }
}

#[test]
fn a_topic_that_ci_creates_on_its_own_machine_is_for_development() {
    let count = |host| {
        let job = format!(
            "steps:\n  - run: kafka-topics.sh --create --topic a --bootstrap-server {host}:9092 --replication-factor 1"
        );
        errors(&[(".github/workflows/a.yml", &job)]).len()
    };
    assert_eq!([count("0.0.0.0"), count("events")], [0, 1]);
}

#[test]
fn the_topics_of_a_list_with_one_wrong_setting_are_one_finding() {
    let topic = |name| format!("  - name: {name}\n    num_of_partitions: 1\n    replication_factor: 1\n");
    let report = report(&[("a.yml", &format!("kafka_topics:\n{}{}", topic("a"), topic("b")))]);
    let first = &report.grouped_findings()[0];
    assert_eq!(first.places.len(), 2);
    assert!(first.message.ends_with("these topics have kafka_topics[].replication_factor=1."), "{}", first.message);
}

#[test]
fn a_finding_in_a_file_for_development_is_a_note() {
    let severity = |path| report(&[(path, TOPIC)]).findings.iter().find(|one| !one.causes.is_empty()).unwrap().severity;
    for path in ["topic-minikube.yaml", "topic.dev.yml", "topic.sample.yaml", "overlays/local/topic.yaml"] {
        assert_eq!(severity(path), Severity::Note, "{path}");
    }
    for path in ["devices.yaml", "dev/topic.yaml", "charts/dev-portal/topic.yaml", "prod/topic-local.yaml"] {
        assert_eq!(severity(path), Severity::Error, "{path}");
    }
}
