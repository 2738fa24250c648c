//! Tests of what is reported when no reader knows a file, and of what is not.

use crate::checks::Severity;
use crate::found::{Cluster, Config, Found, Spelling};
use crate::report::Options;
use crate::repository::Repository;
use crate::settings::Entry;
use crate::source::Format;
use crate::testing::{NONE, errors, lines, report};

fn found(name: &str, text: &str) -> Vec<String> {
    lines(&report(&[(name, text)], &Options::default()), Severity::Warning)
}

/// `<>` in the text stands for the value. The unsafe one must get this repair at its line, and the repair must pass.
#[track_caller]
fn assert_repaired(name: &str, text: &str, id: &str, unsafe_value: &str, repair: &str) {
    let line = text[..text.find("<>").unwrap()].matches('\n').count() + 1;
    assert_eq!(found(name, &text.replace("<>", unsafe_value)), [format!("{id} {name}:{line} set {repair}")], "{text}");
    assert_eq!(errors(&[(name, &text.replace("<>", repair.rsplit('=').next().unwrap()))]), NONE, "{text}");
}

#[test]
fn acks_is_found_in_any_format_and_repaired_in_the_programs_own_words() {
    for (name, text, unsafe_value, repair) in [
        ("filebeat.yml", "output.kafka:\n  required_acks: <>\n", "1", "output.kafka.required_acks=-1"),
        (
            "telegraf.conf",
            "[[outputs.kafka]]\n  # required_acks = 0\n  required_acks = <> # fast\n",
            "1",
            "required_acks=-1",
        ),
        ("main.conf", "output {\n  kafka {\n    acks => \"<>\"\n  }\n}\n", "0", "acks=all"),
        (
            "bit.conf",
            "[OUTPUT]\n  Name kafka\n  rdkafka.request.required.acks <>\n",
            "1",
            "rdkafka.request.required.acks=-1",
        ),
        ("td.conf", "<match a.**>\n  @type kafka2\n  required_acks <>\n</match>\n", "0", "required_acks=-1"),
        ("vector.toml", "[sinks.a]\ntype = \"kafka\"\n[sinks.a.options]\n\"acks\" = \"<>\"\n", "1", "acks=all"),
        ("app.conf", "pekko.kafka.producer {\n  kafka-clients { acks = <> }\n}\nacks = ${?ACKS}\n", "1", "acks=all"),
        ("app.yaml", "out:\n  brokers: [a:9092]\n  requiredAcks: <>\n", "WaitForLocal", "out.requiredAcks=WaitForAll"),
        ("app.json", "{\"kafka\": {\n\"RequiredAcks\": \"<>\"}}", "RequireOne", "kafka.RequiredAcks=RequireAll"),
        ("app.yaml", "kafka:\n  acks: <>\n", "LEADER", "kafka.acks=ALL"),
        ("route.yaml", "to:\n  uri: kafka:a?brokers=b&requestRequiredAcks=<>\n", "1", "requestRequiredAcks=-1"),
        (
            "job.yaml",
            "sql: |\n  CREATE TABLE a WITH (\n  'connector' = 'kafka',\n  'properties.acks' = '<>')\n",
            "1",
            "properties.acks=all",
        ),
        ("values.yaml", "env:\n- name: A\n  value: b\n- name: KAFKA_ACKS\n  value: '<>'\n", "1", "KAFKA_ACKS=all"),
        (
            "values.yaml",
            "file: |\n  nats:\n    acks: 0\n  output.kafka:\n    required_acks: <>\n",
            "1",
            "required_acks=-1",
        ),
        ("translations/app.yaml", "swagger: {on: 1}\ndashboard: {on: 1}\nkafka: {acks: <>}\n", "1", "kafka.acks=all"),
        ("app.yaml", "out: {brokers: a, acks: <>}\n", "1", "out.acks=all"),
        ("app.yaml", "queue: amqp://a\nproducer:\n  acks: <>\n", "1", "producer.acks=all"),
        ("app.yaml", "kafka: {a: {acks: all}, b: {required_acks: <>}}\n", "1", "kafka.b.required_acks=-1"),
        ("run.toml", "run = \"printf 'a=b\\nkafka.acks=<>' > c\"\n", "1", "kafka.acks=all"),
        ("Dockerfile", "FROM a\nENV KAFKA_ACKS <>\n", "0", "KAFKA_ACKS=all"),
        ("run.yaml", "args: [java, -Dkafka.acks=<>]\n", "1", "kafka.acks=all"),
        ("App.config", "<a>\n<add key=\"Kafka:Acks\" value=\"<>\" />\n</a>\n", "Leader", "Kafka:Acks=All"),
    ] {
        assert_repaired(name, text, "acks", unsafe_value, repair);
    }
}

#[test]
fn a_value_of_acks_whose_meaning_is_not_certain_is_unread() {
    for value in ["quorum", "2", "'{{ level }}'", "${ACKS}", "!Ref Acks"] {
        assert_eq!(found("app.yaml", &format!("kafka:\n  required_acks: {value}\n")), ["unread app.yaml:2"], "{value}");
    }
    assert_eq!(found("app.properties", "a=b\nkafka.acks=1 # fast\nc=d\n"), ["unread app.properties:2"]);
}

#[test]
fn each_of_several_sections_with_one_name_has_its_own_neighbours() {
    let text = "[[out]]\nacks = 1\ntype = kafka\n[[out]]\nacks = -1\ntype = kafka\n[[out]]\nacks = 0\ntype = nats\n";
    assert_eq!(found("agent.conf", text), ["acks agent.conf:2 set acks=all"]);
}

#[test]
fn a_topics_settings_are_found_in_lists_resources_and_commands() {
    let create = "services:\n  init:\n    image: a\n    command: >\n      \
                  bash -c \"echo waiting for min.insync.replicas=1 &&\n      \
                  kafka-topics --topic a --replication-factor 3 --config min.insync.replicas=2 &&\n      \
                  kafka-topics --create --topic b\n      --replication-factor <>\"\n";
    let script = "run: |\n  # kafka-topics --create --topic a --replication-factor 1\n  \
                  kafka-topics.sh --create \\\n    --topic a \\\n    --replication-factor=<>\n";
    for (name, text, key) in [
        (
            "app.yaml",
            "kafka:\n  topics:\n  - name: mqtt\n    replication-factor: <>\n",
            "kafka.topics[0].replication-factor",
        ),
        (
            "a.yaml",
            "confluent: # Kafka\n  topics:\n    pending: {replicas: <>, partitions: 1}\n",
            "confluent.topics.pending.replicas",
        ),
        ("state.yaml", "# Kafka\ntopics:\n  a:\n    partitions: 6\n    replication: <>\n", "topics.a.replication"),
        ("a.yaml", "kind: KafkaTopic\nspec:\n  partitionCount: 1\n  replicas: <>\n", "spec.replicas"),
        (
            "a.json",
            "{\"kafka\": {\"acks\": \"all\", \"topic\": \"a\", \"replicationFactor\": <>}}",
            "kafka.replicationFactor",
        ),
        ("a.tf", "resource \"acme_kafka_topic\" \"a\" {\n  partitions = 1\n  replication = <>\n}\n", "replication"),
        ("job.yaml", "args:\n- --topic\n- a\n- --replication-factor\n- '<>'\n", "--replication-factor"),
        ("vars.yaml", "rf: <>\nkafka_topics:\n- replication_factor: '{{ rf }}'\n", "rf"),
        ("a.yaml", "kind: KafkaTopic\nspec:\n  replicas: <>\n", "spec.replicas"),
        ("a.yaml", "kafka:\n  topics:\n  - replicas: <>\n", "kafka.topics[0].replicas"),
        ("play.yaml", "- tasks:\n  - kafka_topic:\n      replica_factor: <>\n", "kafka_topic.replica_factor"),
        ("compose.yaml", create, "--replication-factor"),
        ("ci.yaml", script, "--replication-factor"),
    ] {
        assert_repaired(name, text, "replication-factor", "1", &format!("{key}=3"));
    }
    let alter = "run: kafka-configs --alter --entity-type topics --add-config retention.ms=1,min.insync.replicas=<>\n";
    assert_repaired("ci.yaml", alter, "min-insync-replicas", "1", "min.insync.replicas=2");
    let list = "topics:\n- configs:\n  - unclean.leader.election.enable=<>\n";
    assert_repaired("a.yaml", list, "unclean-election", "true", "unclean.leader.election.enable=false");
}

#[test]
fn the_entries_of_one_topic_are_judged_together_under_its_name() {
    let text =
        "topics:\n- name: a\n  replicationFactor: 2\n  config:\n    min.insync.replicas: 1\n- replicationFactor: 3\n";
    let report = report(&[("a.yaml", text)], &Options::default());
    assert_eq!(report.read.topics, 2);
    assert!(report.findings[0].message.contains("topic a has"), "{:?}", report.findings[0]);
    assert!(report.findings[0].fix.as_ref().unwrap().contains("add a replica"));
}

#[test]
fn a_variable_in_a_compose_command_comes_from_the_env_file_before_its_default() {
    let text = "services:\n  a:\n    image: a\n    command: kafka-topics --topic a --replication-factor ${RF:-3}\n";
    assert_eq!(errors(&[("compose.yaml", text)]), NONE);
    assert_eq!(errors(&[("compose.yaml", text), (".env", "RF=1\n")]), ["replication-factor .env:1 set RF=3"]);
}

#[test]
fn replication_that_is_not_a_topics_is_unread_unless_its_value_is_harmless() {
    for (key, unsafe_value, harmless) in [
        ("kafka_default_replication_factor", "2", "3"),
        ("kafka_replication_factor", "'{{ n }}'", "-1"),
        ("offsets.topic.replication.factor", "1", "4"),
        ("minInSyncReplicas", "1", "2"),
        ("unclean_leader_election_enable", "true", "false"),
    ] {
        let text = |value| format!("broker:\n  num.partitions: 1\n  {key}: {value}\n");
        assert_eq!(found("vars.yaml", &text(unsafe_value)), ["unread vars.yaml:3"], "{key}");
        assert_eq!(found("vars.yaml", &text(harmless)), NONE, "{key}");
    }
}

/// The clusters of the topics and the number of unread lines, if the file has a cluster with this many brokers.
fn next_to_a_cluster(brokers: u32) -> (Vec<Option<String>>, usize) {
    let folder = tempfile::tempdir().unwrap();
    let text = "a: kafka-topics --bootstrap-server localhost:9092 --topic a --replication-factor 1\n\
                b: kafka-topics --bootstrap-server far:9092 --topic b --replication-factor 1\n\
                KAFKA_REPLICATION_FACTOR: 1\nKAFKA_MIN_INSYNC_REPLICAS: 1\n";
    let path = folder.path().join("stack.yaml");
    std::fs::write(&path, text).unwrap();
    let (repository, document) = Repository::of_file(&path).unwrap();
    let cluster = Cluster::new("cluster".to_owned(), Config::new(&document.place, Vec::new(), Spelling::prefixed("")));
    let mut found = Found::default();
    found.clusters.push(Cluster { brokers: Some(brokers), addresses: vec!["near".to_owned()], ..cluster });
    found.explain(&document.place_of(4));
    super::read(&repository, &mut found);
    (found.topics.into_iter().map(|topic| topic.cluster).collect(), found.unread.len())
}

#[test]
fn lines_next_to_a_cluster_belong_to_it_unless_they_name_another() {
    let named = |address: &str| Some(address.to_owned());
    assert_eq!(next_to_a_cluster(3), (vec![named("near"), named("far:9092")], 1));
    assert_eq!(next_to_a_cluster(1), (vec![named("far:9092")], 0));
}

#[test]
fn files_and_variables_inside_a_file_are_reported_once() {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("stack.yaml");
    std::fs::write(&path, "beat: |\n  kafka:\n    required_acks: 1\nenv:\n  KAFKA_ACKS: ${A}\n").unwrap();
    let (mut repository, outer) = Repository::of_file(&path).unwrap();
    let file = outer.embedded("ConfigMap a", "beat.yaml", Format::Yaml, outer.parts[0].get("beat").unwrap());
    let resolved = vec![Entry::at(&outer.place_of(5), "KAFKA_ACKS", "0")];
    repository.add(file.into());
    repository.add(outer.variables("container a", None, &outer.place, resolved).into());
    let mut found = Found::default();
    super::read(&repository, &mut found);
    let entries = found.configs().flat_map(|config| &config.entries);
    let values: Vec<_> = entries.map(|entry| (entry.place().unwrap().line, entry.value.as_str())).collect();
    assert_eq!(values, [(Some(3), "1"), (Some(5), "0")]);
}

#[test]
fn other_systems_and_texts_that_set_nothing_are_left_alone() {
    for (name, text) in [
        (
            "values.yaml",
            "kafka: {enabled: true}\ncassandra: {replicationFactor: 1}\nloki: {common: {replication_factor: 1}}",
        ),
        ("values.yaml", "kafka:\n  sink:\n    hdfs: {replication.factor: 1}\n  replicas: 1\n  partitions: 1"),
        ("kafka.yaml", "config: |\n  ingester:\n    ring:\n      replication_factor: 1\n"),
        ("a.yaml", "kafka-init:\n  command: rpk topic create a --replication-factor 1"),
        ("a.yaml", "kafka-init:\n  command: cqlsh -e \"CREATE KEYSPACE a WITH b = {'replication_factor':1}\""),
        ("a.yaml", "a: {image: 'redpandadata/redpanda:v24'}\nb: {KAFKA_TOPIC_REPLICATION_FACTOR: 1}"),
        ("a.yaml", "# Kafka\npulsar:\n  topics: [{partitions: 1, replicationFactor: 1}]\n  producer: {acks: 1}"),
        (".env", "KAFKA_BROKERS=a\nCASSANDRA_HOST=b\nREPLICATION_FACTOR=1\nCELERY_ACKS_LATE=1\nRABBITMQ_ACKS=1"),
        ("a.yaml", "kafka: {callbacks: 1, STACKS: 1, acks: true, pending_acks: 0, maxReplicationFactor: 1}"),
        ("a.yaml", "kafka:\n  acks: KAFKA_ACKS\n  replication_factor: int\n  required_acks:\n  help: use acks=1"),
        ("a.yaml", "KAFKA_CONFLUENT_LICENSE_TOPIC_REPLICATION_FACTOR: 1"),
        ("rules.yaml", "rules:\n- expr: kafka_topic_replication_factor == 1\n  query: kafka_x{acks=\"1\"}"),
        ("a.yaml", "server: [event.logger.exporter.kafka.topic.replicas=1]"),
        ("runs.json", r#"{"bounds": [{"min-isr": 1}]}"#),
        ("values.yaml", "kafka-topics-ui: {replicas: 1}\nkafka: {topicOperator: {replicas: 1}}"),
        (
            "values.yaml",
            "replicas: 3\nkafka: {enabled: false, replicas: 3}\nkafka-ui: {replicas: 2, image: a/kafka-ui}",
        ),
        ("app.yaml", "kafka: {replicas: 3}"),
        ("app.ini", "[kafka]\nhost = a\nport 9092\n"),
        ("board.json", r#"{"panels": [{"kafka": {"acks": "1"}}]}"#),
        ("a.json", r#"{"type": "object", "properties": {"kafka": {"default": "min.insync.replicas=1"}}}"#),
        ("a.yaml", "kind: CustomResourceDefinition\nspec: {kafka: {default: {acks: 1}}}"),
        ("api.yaml", "openapi: 3.0.0\nexample: {kafka: {topic: a, replicationFactor: 1}}"),
        ("metadata.json", r#"{"properties": [{"name": "kafka.producer.acks", "defaultValue": "1"}]}"#),
        ("locales/de.json", r#"{"kafka": {"acks": "Quittungen"}}"#),
        ("de.json", r#"{"kafka": {"acks": "Zahl der Quittungen"}}"#),
        ("notes.txt", "Start Kafka, and then run\nkafka-topics --create --topic a --replication-factor 1"),
        ("app.out", "INFO Kafka ProducerConfig values:\n\tacks = 1"),
        ("a.tf", "/*\nkafka_acks = 1\n*/\n// kafka_acks = 1\ndescription = \"Kafka has min.insync.replicas=1\""),
    ] {
        let report = report(&[(name, text)], &Options::default());
        assert!(
            report.read.files.is_empty() && report.unread.is_empty(),
            "{text}: {:?}",
            lines(&report, Severity::Note)
        );
    }
}

#[test]
fn a_cluster_of_several_brokers_is_unread_if_the_defaults_of_its_tool_are_not_known() {
    for (name, text, line) in [
        ("a.yaml", "apiVersion: platform.confluent.io/v1beta1\nkind: Kafka\nspec:\n  replicas: 3\n", 4),
        ("a.yaml", "apiVersion: a.io/v1\nkind: KafkaCluster\nspec:\n  brokers:\n  - id: 0\n  - id: 1\n", 6),
        ("a.yaml", "Resources:\n  A:\n    Type: AWS::MSK::Cluster\n    Properties: {NumberOfBrokerNodes: 2}\n", 3),
        ("prod.hcl", "inputs = {\n  number_of_broker_nodes = 3\n}\n", 2),
        ("a.tf", "resource \"aiven_kafka\" \"a\" {\n  plan = \"b\"\n  cloud = \"c\"\n}\n", 2),
        ("a.tf", "resource \"helm_release\" \"a\" {\n  chart = \"kafka\"\n}\n", 1),
        ("values.yaml", "cp-kafka:\n  brokers: 3\n", 2),
        ("prod.yaml", "kafka:\n  replicas: 3\n  storage: {size: 1Gi}\n", 2),
        ("prod.yaml", "replicaCount: 3\nimage:\n  repository: apache/kafka\n", 1),
        ("a.hcl", "group \"a\" {\n  count = 3\n  task \"b\" {\n    image = \"apache/kafka:4.0.0\"\n  }\n}\n", 2),
        ("hosts.yml", "all:\n  children:\n    kafka_broker:\n      hosts: {a: , b: }\n", 3),
        ("hosts.ini", "[web]\na\n[kafka]\n# two\nb id=1\nc id=2\n", 3),
    ] {
        assert_eq!(found(name, text), [format!("unread {name}:{line}")], "{text}");
    }
}

#[test]
fn the_settings_of_such_a_cluster_are_judged_and_it_passes_if_it_has_them_all() {
    let text = "kind: Kafka\nspec:\n  replicas: 3\n  server:\n  - default.replication.factor=3\n  \
                - min.insync.replicas=<>\n  - unclean.leader.election.enable=false\n  \
                - offsets.topic.replication.factor=3\n";
    assert_repaired("a.yaml", text, "min-insync-replicas", "1", "min.insync.replicas=2");
    let second_value = text.replace("<>", "2") + "  other:\n  - min.insync.replicas=1\n";
    assert_eq!(found("a.yaml", &second_value), ["unread a.yaml:10"]);
}

#[test]
fn a_frameworks_output_below_another_key_is_unread_unless_it_has_acks() {
    let stream =
        "app:\n  spring.cloud.stream:\n    bindings.a-out-0.destination: a\n    kafka.binder:\n      brokers: b\n";
    let smallrye = "app:\n  mp.messaging.outgoing.a:\n    connector: smallrye-kafka\n";
    assert_eq!(found("values.yaml", smallrye), ["unread values.yaml:3"]);
    assert_eq!(found("values.yaml", &format!("{smallrye}    acks: all\n")), NONE);
    // Spring's reader has this one, so it is not reported twice.
    assert_eq!(
        found("values.yaml", stream),
        ["acks values.yaml:5 set spring.cloud.stream.kafka.binder.required-acks=all"]
    );
}

#[test]
fn an_assignment_of_fewer_than_three_replicas_is_unread() {
    let found = |list| found("ci.yaml", &format!("run: kafka-topics --create --topic a --replica-assignment {list}\n"));
    assert_eq!(found("1,2,3"), ["unread ci.yaml:1"]);
    assert_eq!(found("1:2:3,2:3:1"), NONE);
}

#[test]
fn hostile_text_hides_no_setting_and_causes_no_panic() {
    let noises = ["{", "[é", "${", "é.", "a{b{", "\"é\" --é ", "<a>\n", "- é:\n", "a=", "{{", "é[1]", "a[", "é "];
    for noise in noises {
        let text = format!("{}\nkafka_acks = 1\n", noise.repeat(600));
        assert_eq!(found("a.toml", &text).len(), 1, "{noise}");
    }
    assert_eq!(found(".env", "A=${B}\nB=${A}\nKAFKA_ACKS=${A}\n").len(), 1);
}

#[test]
fn a_key_is_read_in_any_spelling_and_unread_if_it_only_looks_alike() {
    let with = |line: &str| errors(&[("a.yaml", &format!("kafka:\n  topics:\n  - replicationFactor: 3\n    {line}"))]);
    for key in ["minimumInSyncReplicas", "minimum_isr", "min-in-sync"] {
        assert_eq!(with(&format!("{key}: 1")), [format!("min-insync-replicas a.yaml:4 set kafka.topics[0].{key}=2")]);
    }
    for (key, weak, safe) in [
        ("requiredInSyncReplicas", "1", "2"),
        ("minInsyncReplicasCount", "1", "2"),
        ("replFactor", "1", "3"),
        ("allowUncleanElection", "true", "false"),
        ("acksMode", "leader", "all"),
    ] {
        assert_eq!(with(&format!("{key}: {weak}")), ["unread a.yaml:4"], "{key}");
        assert_eq!(with(&format!("{key}: {safe}")), NONE, "{key}");
    }
    assert_eq!(with("minIsr: ${A:}"), NONE);
}

#[test]
fn data_with_the_keys_of_settings_sets_nothing() {
    for (name, text) in [
        ("locales/fr/kafka.json", r#"{"acks": "confirmations", "retries": "essais"}"#),
        ("kafka.json", r#"{"topics": [{"replicationFactor": 1, "partitions": [{"leader": 1}]}]}"#),
        ("kafka.json", r#"{"topic": [{"name": "min.insync.replicas", "value": "1", "is_sensitive": false}]}"#),
        ("kafka.json", r#"{"producer": [{"name": "acks", "value": "1", "label": "Wait for"}]}"#),
        ("kafka.json", r#"{"request": {"method": "GET"}, "response": {"producer": {"acks": 1}}}"#),
        ("api.yaml", "asyncapi: 2.0.0\n{name}:\n  kafka:\n    a: b"),
    ] {
        assert_eq!(errors(&[(name, text), ("producer.properties", "acks=all")]), NONE, "{text}");
    }
}
