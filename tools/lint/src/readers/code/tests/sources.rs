//! A producer passes only if every source of its acks was read, and only then is its default blamed.

use super::{AIOKAFKA, SARAMA, gradle};
use crate::testing::{NONE, errors};

const WRITER: &str = "package a\nimport \"github.com/segmentio/kafka-go\"\n\
                      func a(all Settings) { use(&kafka.Writer{RequiredAcks: all.RequiredAcks}) }";
const WITH_ACKS: &str = "kafka:\n  topic: invoices\n  required_acks: -1\n";
const WITHOUT_ACKS: &str = "kafka:\n  topic: invoices\n";

#[test]
fn settings_that_another_module_builds_are_unread_for_every_library() {
    let go = |module: &str, call: &str| {
        ("a.go", format!("import (\"example.org/bus\"; \"github.com/{module}\")\nfunc a() {{ {call} }}"))
    };
    let python = |module: &str, call: &str| ("a.py", format!("import bus, {module}\n{module}.{call}"));
    let node = |module: &str, call: &str| ("a.js", format!("const k = require('{module}')\n{call}"));
    let jvm = |name, call: &str| (name, format!("import org.apache.kafka.clients.producer.*;\n{call}"));
    let build = gradle("org.apache.kafka:kafka-clients:4.0.0");
    for (name, code) in [
        go("IBM/sarama", "sarama.NewSyncProducer(nil, bus.Durable())"),
        go("IBM/sarama", "c := sarama.NewConfig(); bus.Tune(c); sarama.NewAsyncProducer(nil, c)"),
        go("IBM/sarama", "sarama.NewSyncProducerFromClient(bus.Client())"),
        go("IBM/sarama", "c := sarama.NewConfig(); bus.Tune(&c.Producer); sarama.NewAsyncProducer(nil, c)"),
        go("IBM/sarama", "sarama.NewSyncProducer(nil, shared) }; var shared *sarama.Config; func b() {"),
        go("confluentinc/confluent-kafka-go/v2/kafka", "c := &kafka.ConfigMap{}; (*c)[key] = b; kafka.NewProducer(c)"),
        go("segmentio/kafka-go", "kafka.NewWriter(bus.Durable())"),
        go("segmentio/kafka-go", "w := &kafka.Writer{}; bus.Tune(w)"),
        go("twmb/franz-go/pkg/kgo", "kgo.NewClient(bus.Options()...)"),
        go("confluentinc/confluent-kafka-go/v2/kafka", "kafka.NewProducer(bus.Fast())"),
        python("kafka", "KafkaProducer(**bus.settings())"),
        python("aiokafka", "AIOKafkaProducer(**bus.SETTINGS)"),
        python("confluent_kafka", "Producer({'acks': 'all', **bus.settings()})"),
        node("kafkajs", "client.producer().send({ topic, messages, ...bus.options })"),
        ("a.py", format!("{AIOKAFKA}c = {{}}; bus.tune(settings=c); AIOKafkaProducer(**c)")),
        jvm("A.java", "class A { void a() { var p = new Properties(); b.forEach(p::put); new KafkaProducer<>(p); } }"),
        node("kafkajs", "client.producer(bus.options)"),
        node("node-rdkafka", "new k.Producer({}, bus.topicSettings())"),
        node("@confluentinc/kafka-javascript", "new k.KafkaJS.Kafka().producer(bus.settings())"),
        node("@nestjs/microservices", "register({ transport: k.Transport.KAFKA, options: bus.options() })"),
        jvm("A.java", "class A { Object a = new KafkaProducer<>(Bus.settings()); }"),
        jvm(
            "A.java",
            "class A { void a() { var p = new Properties(); p.putAll(System.getenv()); new KafkaProducer<>(p); } }",
        ),
        ("A.java", "import reactor.kafka.sender.*;\nclass A { Object a = SenderOptions.create(Map.of()).producerProperty(key, b); }".to_owned()),
        jvm("A.kt", "val a = KafkaProducer<K, V>(mapOf(\"acks\" to \"all\") + bus.settings())"),
    ] {
        let manifest = match name {
            _ if code.contains("confluent_kafka") => ("requirements.txt", "confluent-kafka==2.8.0"),
            _ if code.contains("KafkaProducer(**bus.s") => ("requirements.txt", "kafka-python==3.0.0"),
            _ if code.contains("node-rdkafka") => ("package.json", r#"{"dependencies": {"node-rdkafka": "3.0.0"}}"#),
            "A.java" | "A.kt" => ("build.gradle", &*build),
            _ => ("notes.md", ""),
        };
        assert_eq!(errors(&[(name, &code), manifest]), [format!("unread {name}:2")], "{code}");
    }
}

#[test]
fn a_line_after_settings_from_elsewhere_decides() {
    let of = |line: &str| errors(&[("a.py", &format!("{AIOKAFKA}AIOKafkaProducer(**{{**bus.settings(), {line}}})"))]);
    assert_eq!(of("'acks': 'all'"), NONE);
    assert_eq!(of("'enable_idempotence': True"), NONE);
    assert_eq!(of("'acks': 1"), ["acks a.py:2 set acks=all"]);
}

#[test]
fn logging_and_the_keys_of_serializers_leave_settings_read() {
    let code = "import org.apache.kafka.clients.producer.*;\nclass A { void a() {\nvar p = new Properties();\n\
                p.put(SerDeConfig.SCHEMA_REGISTRY_URL_CONFIG, url); p.put(PREFIX + \"client.id\", id);\nlog.info(\"{}\", p);\nnew KafkaProducer<>(p); } }";
    let build = ("build.gradle", &*gradle("org.apache.kafka:kafka-clients:4.0.0"));
    assert_eq!(errors(&[("A.java", code), build]), NONE);
    let with_unknown_key = code.replace("SerDeConfig.SCHEMA_REGISTRY_URL_CONFIG", "Bus.DURABILITY");
    assert_eq!(errors(&[("A.java", &with_unknown_key), build]), ["unread A.java:6"]);
}

#[test]
fn a_file_that_the_code_loads_counts_only_if_the_project_has_it() {
    let of = |path: &str| {
        let code = format!("{AIOKAFKA}with open({path}) as file:\n  AIOKafkaProducer(**yaml.safe_load(file))");
        errors(&[("a.py", &code), ("conf/app.yaml", "linger_ms: 5")])
    };
    assert_eq!(of("'conf/app.yaml'"), ["acks a.py:3 set acks=all"]);
    for path in ["'/etc/app.yaml'", "folder + 'app.yaml'", "os.getenv('FILE', 'app.yaml')"] {
        assert_eq!(of(path), ["unread a.py:3"], "{path}");
    }
}

#[test]
fn an_option_that_only_some_stages_set_is_unread() {
    let stages = format!(
        "staging:\n  {}production:\n  {}",
        WITH_ACKS.replace("\n ", "\n   "),
        WITHOUT_ACKS.replace("\n ", "\n   ")
    );
    let writers = "writers:\n- {topic: orders, required_acks: -1}\n- {topic: audit}\n";
    for files in [
        &[("config/staging.yaml", WITH_ACKS), ("config/production.yaml", WITHOUT_ACKS)][..],
        &[("config/production.yaml", WITH_ACKS), ("config/staging.yaml", "port: 80")],
        &[("eu.yaml", WITH_ACKS), ("us.json", r#"{"kafka": {"topic": "invoices"}}"#)],
        &[("envs/qa/config.yaml", WITH_ACKS), ("envs/prod/config.yaml", "port: 80")],
        &[("config.yaml", WITH_ACKS), ("config.prod.yaml", WITHOUT_ACKS)],
        &[("eu.yaml", "kafka: {required_acks: -1}"), ("us.yaml", WITHOUT_ACKS)],
        &[("stages.go", "var staging = Settings{RequiredAcks: -1}\nvar production = Settings{Topic: t}")],
        &[("config.staging.yaml", WITH_ACKS)],
        &[(".env.example", "KAFKA_REQUIRED_ACKS=-1")],
        &[("chart/values-eu.yaml", WITH_ACKS)],
        &[("config.yaml", &stages)],
        &[("default.yaml", writers)],
    ] {
        assert_eq!(errors(&[files, &[("a.go", WRITER)]].concat()), ["unread a.go:3"], "{files:?}");
    }
}

#[test]
fn an_option_that_every_stage_or_their_base_sets_passes() {
    for files in [
        &[("config.yaml", WITH_ACKS)][..],
        &[("config/staging.yaml", WITH_ACKS), ("config/production.yaml", WITH_ACKS)],
        &[("config/production.yaml", WITH_ACKS), ("config/local.yaml", WITHOUT_ACKS)],
        &[("config/default.yaml", WITH_ACKS), ("config/production.yaml", WITHOUT_ACKS)],
        &[("config.yaml", "producer: {topic: a, required_acks: -1}\nconsumer: {topic: b}")],
    ] {
        assert_eq!(errors(&[files, &[("a.go", WRITER)]].concat()), NONE, "{files:?}");
    }
}

#[test]
fn a_variable_that_only_one_deployment_sets_is_unread() {
    let code = format!("{AIOKAFKA}AIOKafkaProducer(acks=os.getenv('KAFKA_ACKS'))");
    let compose = "services:\n  shop:\n    image: shop\n    environment: {KAFKA_BROKERS: 'k:9092', KAFKA_ACKS: all}";
    let of = |more: &str| {
        let pod = format!(
            "apiVersion: v1\nkind: Pod\nmetadata: {{name: shop}}\nspec:\n  containers:\n  - name: shop\n    image: shop\n    \
             env: [{{name: KAFKA_BROKERS, value: 'k:9092'}}{more}]"
        );
        errors(&[("a.py", &code), ("compose.yaml", compose), ("pod.yaml", &pod)])
    };
    assert_eq!(of(""), ["unread a.py:2"]);
    assert_eq!(of(", {name: KAFKA_ACKS, value: all}"), NONE);
}

#[test]
fn a_client_of_one_library_does_not_hide_the_producer_of_another() {
    let python = ("admin.py", "from confluent_kafka.admin import AdminClient\nAdminClient({})\nConsumer({})");
    let go = ("kafka/admin.go", &*format!("{SARAMA}func a() {{ sarama.NewClusterAdmin(nil, nil) }}"));
    let node = ("kafka/admin.js", "const { Kafka } = require('kafkajs')\nnew Kafka({}).admin()");
    let java = ("B.java", "import org.apache.kafka.clients.admin.*;\nclass B { Admin a; }");
    let module = ("go.mod", "module example.com/shop\nrequire example.org/platform v1.0.0");
    let package = ("package.json", r#"{"dependencies": {"@acme/kafka": "1", "@acme/bus": "1"}}"#);
    for (name, code) in [
        ("a.py", "from faststream.kafka import KafkaBroker\nbroker.publish(a)"),
        ("a.py", "from faststream.confluent import KafkaBroker\nbroker.publish(a)"),
        ("a.py", "from acme.kafka import connect\nfrom confluent_kafka import KafkaError\nconnect().send(a)"),
        ("a.py", "from faststream.kafka import KafkaBroker\nbroker = KafkaBroker()"),
        ("a.py", "rows.writeStream.format('kafka').start()"),
        ("A.java", "import org.apache.kafka.clients.producer.Producer; class A { Producer<K, V> a = Bus.open(); }"),
        ("A.java", "import reactor.kafka.sender.*; class A { Object a = KafkaSender.create(Bus.options()); }"),
        ("a.py", "import faststream.kafka\nbroker.publish(a)"),
        ("a.go", "import \"example.org/platform/kafka\"; var a = kafka.Open().Send(b)"),
        ("a.go", "import \"example.org/platform/bus\"; var a = bus.NewKafkaPublisher()"),
        ("a.js", "import { open } from '@acme/kafka'\nopen().send(a)"),
        ("a.ts", "import { KafkaPublisher } from '@acme/bus'"),
        ("A.java", "import com.acme.kafka.EventPublisher;"),
        ("A.kt", "import com.acme.bus.KafkaSink"),
    ] {
        let all = errors(&[(name, code), python, go, node, java, module, package]);
        assert_eq!(all, [format!("unread {name}:1")], "{code}");
    }
}

#[test]
fn own_modules_and_helpers_are_no_unread_libraries() {
    let files = [
        ("app/kafka/a.py", &*format!("{AIOKAFKA}AIOKafkaProducer(acks='all')")),
        ("app/b.py", "from app.kafka.a import publish\nfrom opentelemetry.instrumentation.kafka import trace"),
        ("go.mod", "module example.com/shop"),
        ("a.go", "import \"example.com/shop/kafka\"\nvar a = kafka.NewPublisher()"),
        ("b.go", "import \"github.com/segmentio/kafka-go/compress\"\nvar producer = compress.Snappy"),
        ("a.ts", "import { KafkaPublisher } from '@app/bus'"),
        ("A.java", "import shop.kafka.Publisher;\nimport acme.kafka.avro.Order;"),
        ("Publisher.java", "package shop.kafka;"),
    ];
    assert_eq!(errors(&files), NONE);
}

#[test]
fn a_client_of_one_service_does_not_hide_the_producer_of_another() {
    let safe = format!(
        "{SARAMA}func a() {{ c := sarama.NewConfig(); c.Producer.RequiredAcks = -1; sarama.NewSyncProducer(nil, c) }}"
    );
    let user = format!("{SARAMA}func a(p sarama.SyncProducer) {{}}");
    let of =
        |module| errors(&[("a/go.mod", "module shop/a"), ("a/a.go", &safe), ("b/go.mod", module), ("b/b.go", &user)]);
    assert_eq!(of("module shop/b"), ["unread b/b.go:3"]);
    assert_eq!(of("module shop/b\nrequire shop/a v1.0.0"), NONE);
    let without_code = [("a/requirements.txt", "aiokafka"), ("b/requirements.txt", "aiokafka")];
    let code = format!("{AIOKAFKA}AIOKafkaProducer(acks='all')");
    assert_eq!(errors(&[without_code[0], without_code[1], ("a/a.py", &code)]), ["unread b/requirements.txt:1"]);
}

#[test]
fn the_file_of_one_client_does_not_hide_the_library_of_another() {
    let consumer = ("consumer.properties", "bootstrap.servers=k:9092\ngroup.id=a\nauto.offset.reset=earliest");
    assert_eq!(errors(&[consumer, ("requirements.txt", "confluent-kafka==2.8.0")]), NONE);
    assert_eq!(
        errors(&[consumer, ("requirements.txt", "confluent-kafka==2.8.0\naiokafka")]),
        ["unread requirements.txt:2"]
    );
}

#[test]
fn a_write_with_a_client_that_another_module_builds_is_unread() {
    for (module, code) in [
        ("segmentio/kafka-go", "kafka.NewReader(c); bus.Writer().WriteMessages(x, kafka.Message{})"),
        ("twmb/franz-go/pkg/kgo", "bus.Client().ProduceSync(x, &kgo.Record{})"),
        ("confluentinc/confluent-kafka-go/v2/kafka", "kafka.NewConsumer(c); bus.Open().Produce(&kafka.Message{}, nil)"),
    ] {
        let code = format!("import \"github.com/{module}\"\nfunc a() {{ {code} }}");
        assert_eq!(errors(&[("a.go", &code)]), ["unread a.go:2"], "{module}");
    }
}

#[test]
fn a_client_of_nestjs_has_the_options_beside_its_transport() {
    let of = |options: &str| {
        let code = format!(
            "import {{ ClientKafka, Transport }} from '@nestjs/microservices'\nlet client: ClientKafka\n\
             register({{ transport: Transport.KAFKA, options: {{ client: load(), {options} }} }})"
        );
        errors(&[("a.ts", &code)])
    };
    assert_eq!(of("send: { acks: -1 }"), NONE);
    assert_eq!(of("send: { acks: 1 }"), ["acks a.ts:3 set acks=-1"]);
    assert_eq!(of("send: load()"), ["unread a.ts:3"]);
}
