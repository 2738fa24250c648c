//! Tests of which files are a broker's, how many brokers they describe, and which node decides a setting.

use crate::checks::Severity;
use crate::report::{self, Options};
use crate::testing::{NONE, errors, findings, lines, report};

const ALONE: &str = "process.roles=broker,controller\nnode.id=1\ncontroller.quorum.voters=1@kafka-1:9093\n";
const SAFE: &str = "default.replication.factor=3\nmin.insync.replicas=2\n";
const BROKER: &str = "process.roles=broker\nnode.id=2\ncontroller.quorum.voters=1@kafka-1:9093\n";
const CONTROLLER: &str = "process.roles=controller\nnode.id=1\ncontroller.quorum.voters=1@kafka-1:9093\n";

fn is_single(files: &[(&str, &str)]) -> bool {
    findings(files, Severity::Note).iter().all(|line| line.starts_with("single-broker"))
}

#[test]
fn a_brokers_file_is_recognised_by_its_keys() {
    for (text, clusters) in [
        ("broker.id=0\nzookeeper.connect=zk:2181\n", 1),
        ("offsets.topic.replication.factor=3\nmin.insync.replicas=2\n", 1),
        ("version=0\nbroker.id=1\ncluster.id=abc\n", 0),
        ("min.insync.replicas=2\nunclean.leader.election.enable=false\n", 0),
        ("bootstrap.servers=k:9092\nlisteners=http://:8082\nadvertised.listeners=http://rest:8082\n", 0),
        ("clusters=a,b\ndefault.replication.factor=1\nnum.partitions=1\n", 0),
    ] {
        assert_eq!(report(&[("any.conf", text)], &Options::default()).read.clusters, clusters, "{text}");
    }
}

#[test]
fn a_default_is_blamed_in_a_whole_file_but_not_in_a_fragment() {
    let text = "num.partitions=3\ndefault.replication.factor=3\n";
    assert_eq!(errors(&[("extra.properties", text)]), NONE);
    assert_eq!(
        errors(&[("server.properties", text)]),
        ["min-insync-replicas server.properties set min.insync.replicas=2"]
    );
}

#[test]
fn a_lone_file_is_one_broker_only_if_it_is_its_own_quorum() {
    let dynamic = "process.roles=broker,controller\nnode.id=1\nlisteners=A://:9092,C://:9093\n\
                   advertised.listeners=A://one:9092\ncontroller.quorum.bootstrap.servers=";
    for (text, expected) in [
        (ALONE.to_owned(), true),
        (format!("{dynamic}localhost:9093"), true),
        (format!("{dynamic}one:9093"), true),
        (format!("{dynamic}two:9093"), false),
        (format!("{dynamic}localhost:9094"), false),
        (ALONE.replace("node.id=1", "node.id=2"), false),
        (ALONE.replace("broker,controller", "broker"), false),
        (ALONE.replace(":9093", ":9093,2@kafka-2:9093"), false),
        (format!("{ALONE}default.replication.factor=3"), false),
        ("broker.id=0\nzookeeper.connect=localhost:2181\n".to_owned(), false),
    ] {
        assert_eq!(is_single(&[("server.properties", &text)]), expected, "{text}");
    }
}

#[test]
fn another_broker_of_the_same_quorum_makes_a_cluster() {
    assert!(!is_single(&[("a.properties", ALONE), ("b.properties", BROKER)]));
    assert!(!is_single(&[("a/server.properties", ALONE), ("b/server.properties", BROKER)]));
    assert!(is_single(&[("a.properties", ALONE), ("copy.properties", ALONE)]));
    let larger = format!("{}{SAFE}", ALONE.replace(":9093", ":9093,2@kafka-2:9093"));
    assert_eq!(errors(&[("a.properties", ALONE), ("b.properties", &larger)]), NONE);
    let elsewhere = format!("{}{SAFE}", BROKER.replace("kafka-1", "other"));
    assert_eq!(errors(&[("a.properties", ALONE), ("b.properties", &elsewhere)]), NONE);
}

#[test]
fn a_sibling_that_was_not_named_counts_but_is_not_reported() {
    let folder = tempfile::tempdir().unwrap();
    std::fs::write(folder.path().join("a.properties"), ALONE).unwrap();
    std::fs::write(folder.path().join("b.properties"), BROKER).unwrap();
    let found =
        lines(&report::lint(&[folder.path().join("a.properties")], &Options::default()).unwrap(), Severity::Error);
    assert!(found.len() == 2 && found.iter().all(|line| line.contains("a.properties")), "{found:?}");
}

#[test]
fn dedicated_controllers_decide_elections_and_the_defaults_of_topics() {
    let with = |of_broker: &str, of_controller: &str| {
        let (broker, controller) = (format!("{BROKER}{of_broker}"), format!("{CONTROLLER}{of_controller}"));
        findings(&[("b.properties", &broker), ("c.properties", &controller)], Severity::Warning)
    };
    assert_eq!(
        with(SAFE, ""),
        [
            "replication-factor c.properties set default.replication.factor=3",
            "min-insync-replicas c.properties set min.insync.replicas=2"
        ]
    );
    assert_eq!(with(SAFE, &format!("{SAFE}offsets.topic.replication.factor=1")), NONE);
    let unclean = format!("{SAFE}unclean.leader.election.enable=true");
    assert_eq!(with(SAFE, &unclean), ["unclean-election c.properties:6 set unclean.leader.election.enable=false"]);
    assert_eq!(with(&unclean, SAFE), ["ignored-setting b.properties:6"]);
}

#[test]
fn a_controller_without_brokers_is_blamed_only_for_its_own_lines() {
    let text = format!("{CONTROLLER}offsets.topic.replication.factor=1\nunclean.leader.election.enable=true\n");
    assert_eq!(
        errors(&[("c.properties", &text)]),
        ["unclean-election c.properties:5 set unclean.leader.election.enable=false"]
    );
}

#[test]
fn a_key_with_other_punctuation_has_no_effect() {
    assert_eq!(
        findings(
            &[("a.properties", "node.id=1\ndefault.replication.factor=3\nmin.in.sync.replicas=2\n")],
            Severity::Warning
        ),
        ["min-insync-replicas a.properties set min.insync.replicas=2", "ignored-setting a.properties:3"]
    );
}

#[test]
fn what_a_template_decides_is_unread() {
    for (lines, unread) in [
        ("{% for key, value in more %}\n{{ key }}={{ value }}\n{% endfor %}", Some(6)),
        ("{% if a %}\nmin.insync.replicas=1\n{% else %}\nmin.insync.replicas=2\n{% endif %}", Some(8)),
        ("{{- if .a }}\nmin.insync.replicas=1\n{{- end }}", Some(6)),
        ("<% if @a -%>\nmin.insync.replicas=1\n<% end -%>", Some(6)),
        ("{#\nmin.insync.replicas=1\n#}", None),
        ("{% if a %}unclean.leader.election.enable=true{% endif %}", Some(5)),
        ("{% include 'more' %}", Some(5)),
        ("${MORE}", Some(5)),
        ("{% if a %}\nssl.é={{ a }}\n{% endif %}\nmin.insync.replicas=2", None),
        ("{{ ansible_managed | comment }}\n{{ name }}.ssl.protocol=TLS", None),
        ("listeners={% for a in all %}\n{{- a.name }}://\n{{- a.port }}{% endfor %}", None),
    ] {
        let text = format!("broker.id={{{{ id }}}}\nlog.dirs=/data\n{SAFE}{lines}\n");
        let expected = unread.map(|line| format!("unread server.properties.j2:{line}"));
        assert_eq!(errors(&[("server.properties.j2", &text)]), Vec::from_iter(expected), "{lines}");
    }
    let quorum = "controller.quorum.voters=1@a:9093,2@b:9093\n\
                  {% if small %}\ncontroller.quorum.voters=1@kafka-1:9093\n{% endif %}\n";
    assert!(!is_single(&[("server.properties.j2", &format!("{ALONE}{quorum}"))]));
}

#[test]
fn a_configmap_may_hold_the_file_or_its_keys() {
    let head = "kind: ConfigMap\nmetadata: {name: kafka}\ndata:\n";
    for (data, line) in [
        ("  settings: |\n    broker.id=1\n    default.replication.factor=3\n    min.insync.replicas=1\n", 7),
        ("  default.replication.factor: '3'\n  min.insync.replicas: '1'\n", 5),
    ] {
        let expected = format!("min-insync-replicas k.yaml:{line} set min.insync.replicas=2");
        assert_eq!(errors(&[("k.yaml", &format!("{head}{data}"))]), [expected]);
    }
}
