//! Tests of how Compose resolves and merges services, and of which services form a cluster.

use super::*;

/// A Compose file with a service for each `NAME VARIABLE…`.
fn services(all: &[&str]) -> String {
    let service = |text: &&str| {
        let (name, variables) = text.split_once(' ').unwrap();
        let variables: Vec<String> = variables.split(' ').map(|variable| format!("'KAFKA_{variable}'")).collect();
        format!("  {name}: {{image: {APACHE}, environment: [{}]}}\n", variables.join(", "))
    };
    format!("services:\n{}", all.iter().map(service).collect::<String>())
}

#[test]
fn a_shared_anchor_gets_one_finding_for_all_brokers() {
    let compose = |variables: &str| {
        let node = |n| {
            format!(
                "  kafka-{n}:\n    image: {APACHE}\n    environment:\n      <<: *common\n      KAFKA_NODE_ID: {n}\n"
            )
        };
        format!(
            "x-common: &common\n  KAFKA_PROCESS_ROLES: broker,controller\n  \
             KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka-1:9093,2@kafka-2:9093,3@kafka-3:9093\n  \
             KAFKA_DEFAULT_REPLICATION_FACTOR: 3\n{variables}services:\n{}",
            [1, 2, 3].map(node).concat()
        )
    };
    let with_offsets = |count| {
        compose(&format!("  KAFKA_MIN_INSYNC_REPLICAS: 2\n  KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: {count}\n"))
    };
    assert_eq!(
        errors(&[("compose.yaml", &with_offsets(1))]),
        ["offsets-replication-factor compose.yaml:6 set KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR=3"]
    );
    assert_eq!(findings(&[("compose.yaml", &with_offsets(3))], Severity::Warning), NONE);
    assert_eq!(
        errors(&[("compose.yaml", &compose(""))]),
        ["min-insync-replicas compose.yaml:4 set KAFKA_MIN_INSYNC_REPLICAS=2"]
    );
    assert_eq!(sizes(&[("compose.yaml", &compose(""))]), ["cluster kafka 3"]);
}

#[test]
fn references_are_resolved_as_compose_does() {
    for (written, expected) in [
        ("$ONE-${ONE}", "1-1"),
        ("${EMPTY:-a}${EMPTY-b}${UNSET-c}", "ac"),
        ("${ONE:+a}${EMPTY:+b}${EMPTY+c}${UNSET+d}", "ac"),
        ("${ONE:?no}${UNSET:?no}", "1${UNSET:?no}"),
        ("${UNSET:-${ALSO:-${TWO}}}", "12"),
        ("$$ONE$UNSET", "$ONE$UNSET"),
    ] {
        let compose = format!("services:\n  a:\n    image: kafka-app\n    environment:\n      A: '{written}'\n");
        let handed = read(&[("c.yml", &compose), (".env", "ONE=1\nEMPTY=\nTWO=${ONE}2\n")]).1;
        assert_eq!(handed, [format!("container a c.yml:5 A={expected}")]);
    }
}

#[test]
fn a_finding_stands_at_the_line_that_holds_the_value() {
    let with = |variable: &str, name, env| {
        errors(&[("c.yml", &three(APACHE, &format!("KAFKA_DEFAULT_REPLICATION_FACTOR=3 {variable}"), "")), (name, env)])
    };
    let variable = "KAFKA_MIN_INSYNC_REPLICAS=${ISR:-1}";
    assert_eq!(with(variable, ".env", "\nISR=1"), ["min-insync-replicas .env:2 set ISR=2"]);
    assert_eq!(with(variable, ".env", "ISR=2"), NONE);
    assert_eq!(with(variable, ".env.example", "ISR=2"), NONE);
    assert_eq!(with(variable, ".env", ""), ["min-insync-replicas c.yml:7 set KAFKA_MIN_INSYNC_REPLICAS=2"]);
    assert_eq!(with("KAFKA_MIN_INSYNC_REPLICAS", ".env", "KAFKA_MIN_INSYNC_REPLICAS=2"), NONE);
    assert_eq!(with("KAFKA_MIN_INSYNC_REPLICAS", ".env", ""), ["unread c.yml:7"]);
}

#[test]
fn environment_overrides_env_files_and_a_later_file_an_earlier_one() {
    let with = |variables| {
        let compose = three(APACHE, variables, "env_file: [one.env, {path: two.vars}]");
        let one = "KAFKA_MIN_INSYNC_REPLICAS=2\nKAFKA_DEFAULT_REPLICATION_FACTOR=3\n";
        errors(&[("c.yml", &compose), ("one.env", one), ("two.vars", "KAFKA_MIN_INSYNC_REPLICAS=1\n")])
    };
    assert_eq!(with("A=b"), ["min-insync-replicas two.vars:1 set KAFKA_MIN_INSYNC_REPLICAS=2"]);
    assert_eq!(with("KAFKA_MIN_INSYNC_REPLICAS=2"), NONE);
}

#[test]
fn a_missing_env_file_is_unread_only_for_several_brokers() {
    let compose = three(APACHE, "KAFKA_NUM_PARTITIONS=1", "env_file: gone.env");
    assert_eq!(errors(&[("c.yml", &compose)]), ["unread c.yml:7"]);
    assert_eq!(errors(&[("c.yml", &compose.replace("scale: 3", "scale: 1"))]), NONE);
    assert_eq!(errors(&[("c.yml", &three(APACHE, SAFE, "env_file: [{path: gone.env, required: false}]"))]), NONE);
}

#[test]
fn a_service_inherits_from_the_one_that_it_extends() {
    let base = format!("services:\n  base:\n    image: {APACHE}\n    env_file: base.env\n");
    let compose = "services:\n  kafka:\n    extends: {file: common/base.yml, service: base}\n    \
                   deploy: {replicas: 3}\n    \
                   environment: {KAFKA_DEFAULT_REPLICATION_FACTOR: 3}\n";
    let variables = "KAFKA_DEFAULT_REPLICATION_FACTOR=1\nKAFKA_MIN_INSYNC_REPLICAS=1\n";
    let files = [("c.yml", compose), ("common/base.yml", &base), ("common/base.env", variables)];
    assert_eq!(errors(&files), ["min-insync-replicas common/base.env:2 set KAFKA_MIN_INSYNC_REPLICAS=2"]);
    assert_eq!(sizes(&files), ["cluster kafka 3"]);
}

#[test]
fn included_brokers_join_the_cluster() {
    let [one, two] = ["kafka-1", "kafka-2"].map(|name| services(&[&format!("{name} ZOOKEEPER_CONNECT=zk")]));
    let files = [("compose.yaml", &*format!("include: [more/two.yml]\n{one}")), ("more/two.yml", &two)];
    assert_eq!(sizes(&files), ["cluster kafka 2"]);
}

#[test]
fn the_default_override_file_always_applies_and_another_one_is_a_variant() {
    let base = three(APACHE, "KAFKA_DEFAULT_REPLICATION_FACTOR=3 KAFKA_MIN_INSYNC_REPLICAS=1", "");
    let repair = "services:\n  kafka:\n    environment:\n      KAFKA_MIN_INSYNC_REPLICAS: 2\n";
    assert_eq!(errors(&[("compose.yaml", &base), ("compose.override.yaml", repair)]), NONE);
    let in_base = "min-insync-replicas compose.yaml:7 set KAFKA_MIN_INSYNC_REPLICAS=2";
    assert_eq!(errors(&[("compose.yaml", &base), ("compose.prod.yaml", repair)]), [in_base]);
    let single = base.replace("scale: 3", "scale: 1").replace("=3", "=1");
    let scaled = errors(&[("compose.yaml", &single), ("compose.prod.yaml", "services: {kafka: {scale: 3}}")]);
    assert_eq!(scaled[1], in_base);
    assert_eq!(
        errors(&[("compose.yaml", &base), ("compose.override.yaml", &repair.replace("ment:", "ment: !override"))]),
        ["replication-factor compose.override.yaml:3 set KAFKA_DEFAULT_REPLICATION_FACTOR=3"]
    );
}

#[test]
fn brokers_are_grouped_by_their_zookeeper_or_their_quorum() {
    let size = |all: &[&str]| sizes(&[("c.yml", &services(all))]);
    let zookeepers = ["a1 ZOOKEEPER_CONNECT=zk:2181/a", "a2 ZOOKEEPER_CONNECT=zk/a", "b ZOOKEEPER_CONNECT=zk:2181/b"];
    assert_eq!(size(&zookeepers), ["cluster a 2", "cluster b 1"]);
    let alone = "NODE_ID=1 PROCESS_ROLES=broker,controller CONTROLLER_QUORUM_VOTERS=1@localhost:9093";
    assert_eq!(size(&[&format!("a {alone}"), &format!("b {alone}")]), ["cluster a 1", "cluster b 1"]);
    let [broker, controller] =
        ["broker", "controller"].map(|role| format!("{role} PROCESS_ROLES={role} CONTROLLER_QUORUM_VOTERS=1@c:1"));
    assert_eq!(size(&[&broker, &controller]), ["cluster broker 1"]);
}

#[test]
fn one_broker_whose_peers_run_elsewhere_is_not_taken_for_development() {
    for variables in [
        "NODE_ID=1 PROCESS_ROLES=broker,controller CONTROLLER_QUORUM_VOTERS=1@a:1,2@b:1,3@c:1",
        "ZOOKEEPER_CONNECT=10.0.0.1:2181,10.0.0.2:2181,10.0.0.3:2181",
        "ZOOKEEPER_CONNECT=elsewhere:2181 DEFAULT_REPLICATION_FACTOR=3",
    ] {
        assert_eq!(
            sizes(&[("c.yml", &services(&[&format!("kafka {variables}")]))]),
            ["cluster kafka ?"],
            "{variables}"
        );
    }
    let with_ensemble =
        services(&["kafka ZOOKEEPER_CONNECT=zk1,zk2"]) + "  zk1: {image: zookeeper}\n  zk2: {image: zookeeper}\n";
    assert_eq!(sizes(&[("c.yml", &with_ensemble)]), ["cluster kafka 1"]);
}

#[test]
fn the_version_decides_whether_brokers_or_controllers_set_min_insync_replicas() {
    let quorum = "CONTROLLER_QUORUM_VOTERS=1@c:1 DEFAULT_REPLICATION_FACTOR=3";
    let broker = |name| format!("{name} PROCESS_ROLES=broker {quorum} MIN_INSYNC_REPLICAS=2");
    let compose = services(&[&broker("b1"), &broker("b2"), &format!("c PROCESS_ROLES=controller {quorum}")]);
    assert_eq!(errors(&[("c.yml", &compose)]), ["min-insync-replicas c.yml:4 set KAFKA_MIN_INSYNC_REPLICAS=2"]);
    assert_eq!(errors(&[("c.yml", &compose.replace("4.4.0", "4.0.0"))]), NONE);
}

#[test]
fn a_built_service_has_the_variables_and_files_of_its_dockerfile() {
    let dockerfile = "FROM apache/kafka\nARG ISR=2\nENV KAFKA_MIN_INSYNC_REPLICAS=$ISR\n\
                      COPY server.properties /mnt/shared/config/\n";
    let compose = "services:\n  queue:\n    scale: 3\n    build:\n      context: image\n      args: [ISR=1]\n";
    let file = "node.id=1\ndefault.replication.factor=3\n";
    assert_eq!(
        errors(&[
            ("compose.yml", &format!("{compose}# Kafka")),
            ("image/Dockerfile", dockerfile),
            ("image/server.properties", file)
        ]),
        ["min-insync-replicas compose.yml:6 set ISR=2"]
    );
}

#[test]
fn a_config_may_hold_the_brokers_file() {
    let rest = "configs: [{source: own, target: /mnt/shared/config/server.properties}]\nconfigs:\n  own:\n    \
                content: |\n      \
                default.replication.factor=3\n      min.insync.replicas=${ISR:-1}";
    assert_eq!(
        errors(&[("c.yml", &three(APACHE, "A=b", rest))]),
        ["min-insync-replicas c.yml:12 set min.insync.replicas=2"]
    );
}

#[test]
fn other_services_hand_on_their_variables_and_options() {
    let compose = "services:\n  shop:\n    image: shop\n    command: --spring.kafka.a=3 --verbose=1\n    \
                   environment:\n      \
                   ACKS: $SHOP_ACKS\n      JAVA_OPTS: >-\n        -Xmx1g\n        -Dspring.kafka.b=2\n";
    assert_eq!(
        read(&[("c.yml", compose), (".env", "SHOP_ACKS=1")]).1,
        [
            "container shop c.yml:6 ACKS=1",
            "container shop c.yml:7 JAVA_OPTS=-Xmx1g -Dspring.kafka.b=2",
            "container shop c.yml:9 spring.kafka.b=2",
            "container shop c.yml:4 spring.kafka.a=3"
        ]
    );
}

#[test]
fn a_cluster_is_known_by_its_services_and_advertised_listeners() {
    let compose = three(APACHE, "KAFKA_ADVERTISED_LISTENERS=A://inner:1,B://localhost:2", "container_name: Queue");
    assert_eq!(
        read(&[("c.yml", &compose)]).0.clusters[0].addresses,
        ["127.0.0.1:2", "inner", "inner:1", "kafka", "localhost:2", "queue"]
    );
}

#[test]
fn a_setting_that_controllers_lack_is_added_to_their_own_lines() {
    let node =
        |name, role: &str, rest| format!("{name} PROCESS_ROLES={role} CONTROLLER_QUORUM_VOTERS=1@c1:1,2@c2:1 {rest}");
    let safe = "DEFAULT_REPLICATION_FACTOR=3 MIN_INSYNC_REPLICAS=2 OFFSETS_TOPIC_REPLICATION_FACTOR=3";
    let nodes = [
        ("b1", "broker", safe),
        ("b2", "broker", safe),
        ("c1", "controller", "NODE_ID=1"),
        ("c2", "controller", "NODE_ID=2"),
    ];
    let nodes = nodes.map(|(name, role, rest)| node(name, role, rest));
    let found = errors(&[("c.yml", &services(&nodes.each_ref().map(String::as_str)))]);
    let places: Vec<_> = found.iter().filter_map(|line| line.split(' ').nth(1)).collect();
    assert_eq!(places, ["c.yml:4", "c.yml:4", "c.yml:5", "c.yml:5"]);
}

#[test]
fn a_service_is_not_one_broker_if_a_template_or_a_missing_variable_may_add_more() {
    let with = |name: &str, voters: &str| {
        format!(
            "services:\n  {name}:\n    image: {APACHE}\n    environment:\n      KAFKA_CONTROLLER_QUORUM_VOTERS: {voters}\n"
        )
    };
    assert_eq!(sizes(&[("c.yml.j2", &with("kafka-{{ i }}", "1@kafka:9093"))]), ["the cluster ?"]);
    assert_eq!(sizes(&[("c.yml.j2", &with("kafka", "{{ voters }}"))]), ["cluster kafka ?"]);
    assert_eq!(errors(&[("c.yml", &with("kafka", "$VOTERS"))]), ["unread c.yml:5"]);
    assert_eq!(errors(&[("c.yml", &with("kafka", "${ID}@kafka:9093"))]), NONE);
}

#[test]
fn a_finding_about_a_default_names_the_node_that_lacks_the_setting() {
    let node = |name, role| format!("{name} PROCESS_ROLES={role} CONTROLLER_QUORUM_VOTERS=1@c:1 MIN_INSYNC_REPLICAS=2");
    let compose = services(&[&node("b1", "broker"), &node("b2", "broker"), &node("c", "controller")]);
    let found = report(&[("c.yml", &compose.replace("4.4.0", "4.2.0"))], &Options::default()).findings;
    let errors = found.iter().filter(|finding| finding.severity == Severity::Error);
    assert_eq!(
        errors.filter_map(|finding| finding.message.split("; ").nth(1)).collect::<Vec<_>>(),
        [
            "b1 does not set it).",
            "b2 does not set it).",
            "c does not set it, and a controller's value applies to the topics that clients create)."
        ]
    );
}

#[test]
fn an_applications_variable_is_reported_where_its_value_stands() {
    let compose = |value| {
        format!(
            "services:\n  shop:\n    image: shop\n    env_file: .env\n    environment:\n      SPRING_KAFKA_PRODUCER_ACKS: {value}\n"
        )
    };
    let variables = (".env", "LEVEL=1\nSPRING_KAFKA_PRODUCER_ACKS=0\n");
    assert_eq!(errors(&[("c.yml", &compose("$LEVEL")), variables]), ["acks .env:1 set LEVEL=all"]);
    assert_eq!(errors(&[("c.yml", &compose("all")), variables]), NONE);
}
