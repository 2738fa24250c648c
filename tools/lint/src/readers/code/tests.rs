//! Producers and topics as programs in each language write them.

mod frameworks;
mod languages;
mod sources;

use crate::checks::Severity;
use crate::claim::Guarantee;
use crate::report::Options;
use crate::testing::{NONE, errors, findings, lines, report};

const SARAMA: &str = "package a\nimport \"github.com/IBM/sarama\"\n";
const AIOKAFKA: &str = "from aiokafka import AIOKafkaProducer\n";

fn gradle(coordinates: &str) -> String {
    format!("dependencies {{ implementation '{coordinates}' }}")
}

#[test]
fn a_finding_stands_at_the_literal_or_else_at_the_producer_and_speaks_the_clients_language() {
    let open = |line: &str| {
        format!("{SARAMA}func open() {{\nc := sarama.NewConfig()\n{line}\nsarama.NewSyncProducer(nil, c)\n}}")
    };
    assert_eq!(errors(&[("a.go", &open(""))]), ["acks a.go:6 set Producer.RequiredAcks=WaitForAll"]);
    assert_eq!(errors(&[("a.go", &open("// bellwether: allow acks"))]), NONE);
    let constant = format!("{SARAMA}const level = sarama.NoResponse");
    let files = [("a.go", &*open("c.Producer.RequiredAcks = level")), ("b.go", &constant)];
    assert_eq!(errors(&files), ["acks b.go:3 set Producer.RequiredAcks=WaitForAll"]);
    assert!(report(&[("a_test.go", &open("")), ("vendor/b/a.go", &open(""))], &Options::default()).findings.is_empty());
}

#[test]
fn the_version_decides_the_default_and_an_unknown_one_decides_nothing() {
    let of = |requirement, arguments: &str| {
        errors(&[
            ("requirements.txt", requirement),
            ("a.py", &format!("import kafka\nkafka.KafkaProducer({arguments})")),
        ])
    };
    assert_eq!(of("kafka-python==2.0.2", ""), ["acks a.py:2 set acks=all"]);
    assert_eq!(of("kafka-python==3.0.0", ""), NONE);
    assert_eq!(of("kafka-python", ""), ["unread a.py:2"]);
    assert_eq!(of("kafka-python", "acks='all'"), NONE);
}

#[test]
fn settings_from_a_file_of_the_project_have_their_default_unless_a_line_names_them() {
    let code = format!("{AIOKAFKA}AIOKafkaProducer(**yaml.safe_load(open('app.yaml')))");
    let of = |name, text| errors(&[("a.py", &code), ("app.yaml", ""), (name, text)]);
    assert_eq!(of("app.yaml", "kafka:\n  linger_ms: 5"), ["acks a.py:2 set acks=all"]);
    assert_eq!(of("app.yaml", "kafka:\n  acks: all"), ["unread a.py:2"]);
    assert_eq!(of("b.py", "KAFKA_ACKS = 1"), ["acks a.py:2 set acks=all"]);
    assert_eq!(of("b.py", "KAFKA_ACKS = 'all'"), ["unread a.py:2"]);
    assert_eq!(of("app.yaml", "kafka:\n  enable_idempotence: true"), ["unread a.py:2"]);
}

#[test]
fn an_option_has_its_default_or_the_value_that_the_files_give_it() {
    let of = |default: &str, variables| {
        let code = format!("{AIOKAFKA}AIOKafkaProducer(acks=os.getenv('EVENTS_ACKS'{default}))");
        errors(&[("a.py", &code), (".env", variables)])
    };
    assert_eq!(of(", 1", ""), ["acks a.py:2 set acks=all"]);
    assert_eq!(of("", ""), ["unread a.py:2"]);
    assert_eq!(of("", "EVENTS_ACKS=all"), NONE);
    assert_eq!(of(", 1", "EVENTS_ACKS=all"), ["unread a.py:2"]);
    assert_eq!(of(", 'all'", "EVENTS_ACKS=1"), ["unread a.py:2"]);
}

#[test]
fn a_producer_that_takes_acks_from_a_file_counts_once() {
    let code = format!("{AIOKAFKA}AIOKafkaProducer(acks=os.getenv('KAFKA_PRODUCER_ACKS'))");
    let files = [("a.py", &*code), (".env", "KAFKA_PRODUCER_ACKS=1")];
    assert_eq!(report(&files, &Options::default()).read.producers, 1);
    assert_eq!(errors(&files), ["acks .env:1 set KAFKA_PRODUCER_ACKS=all"]);
}

#[test]
fn every_caller_of_a_wrapper_counts_even_in_a_file_that_does_not_mention_kafka() {
    let wrapper =
        format!("{AIOKAFKA}class Writer:\n  def __init__(self, topic, **more):\n    AIOKafkaProducer(**more)");
    let call = |more: &str| format!("from bus import Writer\nWriter('t'{more})");
    let of = |more| errors(&[("bus.py", &wrapper), ("a.py", &call(", acks='all'")), ("b.py", &call(more))]);
    assert_eq!(of(", acks=-1"), NONE);
    assert_eq!(of(""), ["unread bus.py:4"]);
}

#[test]
fn a_library_whose_producers_were_not_seen_is_unread() {
    let malformed = errors(&[("package.json", r#"{"dependencies": {"kafka-node": "^5""#)]);
    assert!(malformed[0].starts_with("unread package.json"), "{malformed:?}");
    assert_eq!(errors(&[("Cargo.toml", "[dependencies]\nrdkafka = \"0.36\"")]), ["unread Cargo.toml:2"]);
    assert_eq!(errors(&[("A.scala", "val a = 1\nnew KafkaProducer[K, V](all)")]), ["unread A.scala:2"]);
    let module = ("go.mod", "module a\nrequire github.com/IBM/sarama v1.45.0");
    assert_eq!(errors(&[module]), ["unread go.mod:2"]);
    assert!(report(&[module, ("a.go", "package a")], &Options::default()).unread.is_empty(), "only tests use it");
    let consumer = format!("{SARAMA}func a() {{ sarama.NewConsumerGroup(nil, \"g\", nil) }}\n");
    assert_eq!(errors(&[module, ("a.go", &consumer)]), NONE);
    let sender = format!("{consumer}func b() {{ bus.Send(&sarama.ProducerMessage{{}}) }}");
    assert_eq!(errors(&[module, ("a.go", &sender)]), ["unread a.go:4"]);
}

#[test]
fn a_template_of_spring_is_a_producer_unless_the_files_describe_it() {
    let code = ("A.java", "import org.springframework.kafka.core.KafkaTemplate;\nclass A { KafkaTemplate<K, V> a; }");
    let build = ("build.gradle", &*gradle("org.apache.kafka:kafka-clients:2.8.1"));
    let servers = ("application.properties", "spring.kafka.bootstrap-servers=kafka:9092");
    assert_eq!(errors(&[code, build, servers]), ["acks A.java:2 set acks=all"]);
    assert_eq!(errors(&[code, build, ("application.properties", "spring.kafka.producer.acks=all")]), NONE);
}

#[test]
fn a_factory_replaces_the_producer_of_spring_boot_or_builds_on_it() {
    let build = ("build.gradle", &*gradle("org.apache.kafka:kafka-clients:2.8.1"));
    let of = |settings: &str, property: &str| {
        let code = format!(
            "import org.springframework.kafka.core.*;\nclass A {{ Object a() {{ return new DefaultKafkaProducerFactory<>({settings}); }} }}"
        );
        errors(&[build, ("A.java", &code), ("application.properties", &format!("spring.kafka.producer.{property}"))])
    };
    assert_eq!(of("Map.of(\"acks\", \"all\")", "retries=3"), NONE);
    let two = "boot.buildProducerProperties()); }\nObject b() { return new DefaultKafkaProducerFactory<>(Map.of()";
    assert_eq!(of(two, "acks=all"), ["acks A.java:3 set acks=all"]);
    assert_eq!(of("Map.of()", "acks=all"), ["acks A.java:2 set acks=all"]);
    assert_eq!(of("boot.buildProducerProperties()", "acks=all"), NONE);
    assert_eq!(
        of("boot.buildProducerProperties()", "acks=1"),
        ["acks application.properties:1 set spring.kafka.producer.acks=all"]
    );
}

#[test]
fn streams_before_3_0_has_one_acknowledgement_and_one_replica() {
    let code =
        "import org.apache.kafka.streams.*;\nclass A { Object a = new KafkaStreams(topology, new Properties()); }";
    let of = |version| {
        errors(&[("A.java", code), ("build.gradle", &gradle(&format!("org.apache.kafka:kafka-streams:{version}")))])
    };
    assert_eq!(
        of("2.8.1"),
        ["acks A.java:2 set producer.acks=all", "replication-factor A.java:2 set replication.factor=3"]
    );
    assert_eq!(of("3.9.0"), NONE);
}

#[test]
fn a_topic_has_the_replication_factor_that_the_code_passes() {
    for (name, code) in [
        (
            "B.kt",
            "import org.apache.kafka.clients.admin.NewTopic\nval a = registerBean(b, NewTopic::class.java, t, 6, N)",
        ),
        ("a.py", "from kafka.admin import NewTopic\nNewTopic('t', num_partitions=1, replication_factor=N)"),
        (
            "A.java",
            "import org.apache.kafka.clients.admin.NewTopic;\nclass A { Object a = new NewTopic(t, 1, (short) N); }",
        ),
        (
            "A.kt",
            "import org.springframework.kafka.config.TopicBuilder\nval a = TopicBuilder.name(t).replicas(N).build()",
        ),
        (
            "a.go",
            "import \"github.com/segmentio/kafka-go\"\nvar a = []kafka.TopicConfig{{Topic: t, ReplicationFactor: N}}",
        ),
        (
            "a.ts",
            "import 'kafkajs'\nadmin.createTopics({ topics: all.map((topic) => ({ topic, replicationFactor: N })) })",
        ),
    ] {
        let of = |value: &str| {
            errors(&[(name, &code.replace("N)", &format!("{value})")).replace(": N", &format!(": {value}")))])
        };
        assert_eq!(of("1"), [format!("replication-factor {name}:2 set replication.factor=3")]);
        assert_eq!([of("3"), of("-1")], [NONE, NONE], "{name}");
        assert_eq!(of("count()"), [format!("unread {name}:2")]);
    }
    let code = "from confluent_kafka.admin import NewTopic\nNewTopic('t', 1, 3, config={'min.insync.replicas': '1'})";
    assert_eq!(errors(&[("a.py", code)]), ["min-insync-replicas a.py:2 set min.insync.replicas=2"]);
}

#[test]
fn what_only_a_warning_depends_on_is_unread_only_if_it_is_required() {
    let files = [(
        "a.py",
        "from confluent_kafka import *\nProducer({'acks': 'all', 'enable.idempotence': choose()})\nConsumer({})",
    )];
    assert_eq!(findings(&files, Severity::Warning), NONE);
    let options = Options { required: vec![Guarantee::ExactlyOnce], ..Options::default() };
    let all = lines(&report(&files, &options), Severity::Error);
    assert!(all.contains(&"unread a.py:2".to_owned()) && all.contains(&"unread a.py:3".to_owned()), "{all:?}");
}

#[test]
fn a_file_reads_the_same_however_it_was_saved_and_one_that_cannot_be_read_is_unread() {
    let code = format!("{AIOKAFKA}def a():\n\tAIOKafkaProducer(client_id='é')\n");
    for text in [format!("\u{feff}{code}"), code.replace('\n', "\r\n"), code.replace('\n', "\r")] {
        assert_eq!(errors(&[("a.py", &text)]), ["acks a.py:3 set acks=all"]);
    }
    for tail in ["(".to_owned(), "(".repeat(200) + &")".repeat(200), "#\r\n".repeat(400_000)] {
        assert_eq!(errors(&[("a.py", &format!("{code}{tail}"))]), ["unread a.py"]);
    }
}

#[test]
fn code_that_refers_to_itself_or_multiplies_is_never_a_pass() {
    let doubled: String =
        (0..40).map(|nth| format!("def f{nth}():\n  return f{0}() if a else f{0}()\n", nth + 1)).collect();
    for code in [&*doubled, "def f0():\n  return f0()\n", "def f0():\n  return a\na = b\nb = a\n"] {
        let all = errors(&[("a.py", &format!("{AIOKAFKA}AIOKafkaProducer(acks=f0())\n{code}"))]);
        assert_eq!(all, ["unread a.py:2"]);
    }
}

#[test]
fn many_producers_that_share_long_code_are_unread_once_the_budget_is_spent() {
    let list = "0,".repeat(20_000);
    let code = format!("{AIOKAFKA}level = str('all', {list})\n{}", "AIOKafkaProducer(acks=level)\n".repeat(300));
    let read = report(&[("a.py", &code)], &Options::default()).read;
    assert!(read.unread_producers > 0 && read.producers + read.unread_producers == 300);
}

#[test]
fn a_subclass_in_another_file_may_override_the_value() {
    let base = format!(
        "{AIOKAFKA}class Base:\n  def get_acks(self):\n    return 'all'\n  def a(self):\n    AIOKafkaProducer(acks=self.get_acks())"
    );
    let of = |parent| {
        errors(&[
            ("a.py", &base),
            ("b.py", &format!("from a import Base\nclass B({parent}):\n  def get_acks(self):\n    return 0")),
        ])
    };
    assert_eq!(of("Base"), ["unread a.py:6"]);
    assert_eq!(of("Other"), NONE);
}

#[test]
fn a_package_that_the_program_imports_is_no_test() {
    let package = format!("{SARAMA}func a() {{ sarama.NewSyncProducer(nil, nil) }}");
    let files = [
        ("go.mod", "module shop/a"),
        ("main.go", "import \"shop/a/e2e\""),
        ("e2e/a.go", &package),
        ("demo/a.go", &package),
    ];
    assert_eq!(errors(&files), ["acks e2e/a.go:3 set Producer.RequiredAcks=WaitForAll"]);
}

#[test]
fn a_channel_that_no_settings_mention_is_unread_unless_the_application_reads_it() {
    let of = |name: &str| {
        let code = format!(
            "import org.eclipse.microprofile.reactive.messaging.*;\nclass A {{ @Channel(\"{name}\") Emitter<V> a; @Incoming(\"inner\") void b() {{}} }}"
        );
        let settings = "mp.messaging.outgoing.orders.connector=smallrye-kafka\nmp.messaging.outgoing.orders.acks=all";
        errors(&[
            ("A.java", &code),
            ("application.properties", settings),
            ("build.gradle", &gradle("io.quarkus:quarkus-messaging-kafka")),
        ])
    };
    assert_eq!([of("orders"), of("inner")], [NONE, NONE]);
    assert_eq!(of("audit"), ["unread A.java:2"]);
}

#[test]
fn a_few_settings_in_a_file_are_no_second_producer() {
    let code = format!("{AIOKAFKA}AIOKafkaProducer(acks='all')");
    let read = report(&[("a.py", &code), (".env", "KAFKA_PRODUCER_ENABLE_IDEMPOTENCE=true")], &Options::default()).read;
    assert_eq!((read.files.len(), read.producers, read.unread_producers), (2, 1, 0));
}

#[test]
fn what_cannot_give_acks_a_value_leaves_a_producer_decided() {
    let open = |name, level| {
        format!(
            "func {name}() {{\nc := sarama.NewConfig()\nc.Producer.RequiredAcks = {level}\nc.Net.TLS.Config = load()\nsarama.NewSyncProducer(nil, c)\n}}\n"
        )
    };
    let code = SARAMA.to_owned() + &open("a", -1) + &open("b", 1);
    assert_eq!(errors(&[("a.go", &code)]), ["acks a.go:11 set Producer.RequiredAcks=WaitForAll"]);
    let files = [
        ("a.js", "require('kafkajs')\nkafka.producer()\nproducer.send({ topic, messages })"),
        ("b.js", "reply({ acks: all.map(f) })"),
        ("package.json", r#"{"dependencies": {"kafkajs": "2"}}"#),
    ];
    assert_eq!(errors(&files), NONE);
    let code = "import org.apache.kafka.clients.producer.*;\nenum A { B(ProducerConfig.ACKS_CONFIG); Object a = new KafkaProducer<>(Map.of()); }";
    assert_eq!(errors(&[("A.java", code), ("build.gradle", &gradle("org.apache.kafka:kafka-clients:4.0.0"))]), NONE);
}

#[test]
fn an_option_may_be_named_by_a_constant_and_sarama_may_be_wrapped() {
    let code = format!("{AIOKAFKA}KEY = 'BUS_ACKS'\nAIOKafkaProducer(acks=all.get(KEY, 0))");
    assert_eq!(errors(&[("a.py", &code)]), ["acks a.py:3 set acks=all"]);
    let code = "import k \"gocloud.dev/pubsub/kafkapubsub\"\nfunc a() { k.OpenTopic(all, k.MinimalConfig(), t, nil) }";
    assert_eq!(errors(&[("a.go", code)]), ["acks a.go:2 set Producer.RequiredAcks=WaitForAll"]);
}

#[test]
fn an_option_has_the_value_that_its_own_service_gives_it() {
    let code = format!("{AIOKAFKA}AIOKafkaProducer(acks=os.getenv('EVENTS_ACKS'))");
    let of = |billing| {
        let orders = [("orders/a.py", &*code), ("orders/.env", "EVENTS_ACKS=all")];
        errors(&[orders[0], orders[1], ("billing/a.py", &code), ("billing/.env", billing)])
    };
    assert_eq!(of(""), ["unread billing/a.py:2"]);
    assert_eq!(of("EVENTS_ACKS=0"), ["acks billing/.env:1 set EVENTS_ACKS=all"]);
    assert_eq!(errors(&[("orders/a.py", &code), ("billing/a.py", &code), (".env", "EVENTS_ACKS=all")]), NONE);
}

#[test]
fn a_record_of_kafkajs_that_another_file_builds_does_not_pass_with_acks_0() {
    let record = ("records.js", "exports.recordOf = (order) => ({ topic: 'orders', acks: 0, messages: [order] });");
    for sender in ["outbox.send(recordOf(order))", "deliver(outbox, recordOf(order))"] {
        let code =
            format!("const {{ Kafka }} = require('kafkajs');\nconst outbox = new Kafka(all).producer();\n{sender};");
        assert_ne!(errors(&[("outbox.js", &code), record]), NONE, "{sender}");
    }
}

#[test]
fn a_setting_of_all_clients_is_no_sign_of_a_producer() {
    let with = |constant| {
        let imports = "import org.apache.kafka.clients.consumer.KafkaConsumer;\nimport org.apache.kafka.clients.producer.ProducerConfig;";
        let body = format!("p.put(ProducerConfig.{constant}, value); new KafkaConsumer<>(p);");
        errors(&[("A.java", &format!("{imports}\nclass A {{ void a() {{ {body} }} }}"))])
    };
    assert_eq!(with("BOOTSTRAP_SERVERS_CONFIG"), NONE);
    assert_eq!(with("LINGER_MS_CONFIG"), ["unread A.java:3"]);
}

#[test]
fn a_producer_in_another_language_is_unread_also_if_no_dependency_names_its_client() {
    let dotnet = "using Confluent.Kafka;\nnew ProducerBuilder<string, string>(config).Build();";
    assert_eq!(errors(&[("A.cs", dotnet)]), ["unread A.cs:2"]);
    let rust = ("a.rs", concat!("use rdkafka::producer::Future", "Producer;"));
    assert_eq!(errors(&[rust]), ["unread a.rs:1"]);
    assert_eq!(errors(&[rust, ("Cargo.toml", "[dependencies]\nrdkafka = \"0.36\"")]), ["unread Cargo.toml:2"]);
}
