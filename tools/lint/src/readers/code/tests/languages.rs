//! The ways in which each language hands acks to a producer.

use super::gradle;
use crate::checks::{Check, Severity};
use crate::report::Options;
use crate::testing::report;

/// The results if `§` stands for acks=all, and for acks=1.
type Results = [&'static str; 2];

const FOLLOWED: Results = ["pass", "error"];
/// The line may or may not apply, in a client whose default is acks=1.
const MAY_REPAIR: Results = ["unread", "error"];
/// The same, if the default is acks=all.
const MAY_BREAK: Results = ["pass", "unread"];
/// No client is found, so only an unsafe value is reported.
const STRAY: Results = ["missed", "unread"];
const NOTHING: Results = ["missed", "missed"];
const UNSAFE: Results = ["error", "error"];
const SAFE: Results = ["pass", "pass"];
const UNREAD: Results = ["unread", "unread"];

/// `frame` has `…` where each case goes. In a case, `¶` starts another file, whose first line is its name.
#[track_caller]
fn check(name: &str, frame: &str, values: [&str; 2], cases: &[(Results, &str)]) {
    let build = match name.rsplit('.').next() {
        Some("java" | "kt") => ("build.gradle", gradle("org.apache.kafka:kafka-clients:2.8.1")),
        _ if frame.contains("confluent_kafka") => ("requirements.txt", "confluent-kafka==2.3.0".to_owned()),
        _ if frame.contains("node-rdkafka") => {
            ("package.json", r#"{"dependencies": {"node-rdkafka": "3.0.0"}}"#.to_owned())
        }
        _ => ("empty", String::new()),
    };
    let mut wrong = Vec::new();
    for (expected, case) in cases {
        let seen = values.map(|value| {
            let case = case.replace('§', value);
            let mut parts = case.split('¶');
            let code = frame.replace('…', parts.next().unwrap());
            let mut files = vec![(name, &*code), (build.0, &*build.1)];
            files.extend(parts.map(|part| part.split_once('\n').unwrap()));
            let report = report(&files, &Options::default());
            let is_loss = |check| matches!(check, Check::Acks | Check::ReplicationFactor | Check::MinInsyncReplicas);
            match () {
                () if report.findings.iter().any(|finding| is_loss(finding.check)) => "error",
                () if !report.unread.is_empty() => "unread",
                () if report.read.producers + report.read.topics > 0 && report.count(Severity::Error) == 0 => "pass",
                () => "missed",
            }
        });
        wrong.extend((seen != *expected).then(|| format!("{seen:?} for {case:?}")));
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn sarama() {
    let frame = "package a\nimport s \"github.com/IBM/sarama\"\nfunc (b *Bus) open() (s.SyncProducer, error) {\n\
                 c := s.NewConfig()\n…\nreturn s.NewSyncProducer(b.all, c)\n}";
    let cases = [
        (FOLLOWED, "c.Producer.RequiredAcks = §"),
        (FOLLOWED, "c.Producer.RequiredAcks = s.NoResponse\nc.Producer.RequiredAcks = s.RequiredAcks(§)"),
        (
            FOLLOWED,
            "level := §\nc.Producer.RequiredAcks = level\nif err := c.Validate(); err != nil {\nreturn nil, err\n}",
        ),
        (
            FOLLOWED,
            "}\nfunc tune(x *s.Config) {\nx.Producer.RequiredAcks = §\n}\nfunc b() {\nc := s.NewConfig()\ntune(c)",
        ),
        (FOLLOWED, "c.Producer.RequiredAcks = §\nreturn c, nil\n}\nfunc (b *Bus) b() {\nc, err := b.open()"),
        (FOLLOWED, "c.Producer.RequiredAcks = §\nstart(c)\n}\nfunc start(c *s.Config) {"),
        (MAY_REPAIR, "if a := f(); a {\nc.Producer.RequiredAcks = §\n}"),
        (MAY_REPAIR, "switch a {\ncase 1:\nlog()\nc.Producer.RequiredAcks = §\n}"),
        (MAY_REPAIR, "p := &c.Producer\np.RequiredAcks = §"),
        (MAY_REPAIR, "later = func() {\nc.Producer.RequiredAcks = §\n}"),
        (
            MAY_REPAIR,
            "}\nfunc tune(x *s.Config) {\nif a {\nreturn\n}\nx.Producer.RequiredAcks = §\n}\nfunc b() {\nc := s.NewConfig()\ntune(c)",
        ),
        (UNREAD, "var level s.RequiredAcks\nif a {\nlevel = §\n}\nc.Producer.RequiredAcks = level"),
        (
            MAY_REPAIR,
            "if a {\nreturn nil\n}\nc.Producer.RequiredAcks = §\nreturn c\n}\nfunc (b *Bus) b() {\nc := b.open()",
        ),
        (UNREAD, "c.Producer.RequiredAcks = b.options.RequiredAcks"),
        (UNSAFE, "// c.Producer.RequiredAcks = §\nlog(`\nc.Producer.RequiredAcks = §`)"),
        (UNSAFE, "d := s.NewConfig()\nd.Producer.RequiredAcks = §\ns.NewAsyncProducer(nil, d)"),
    ];
    check("a.go", frame, ["s.WaitForAll", "s.WaitForLocal"], &cases);
}

#[test]
fn other_clients_for_go() {
    let frame = |module| {
        format!(
            "package a\nimport (\n\"log\"\n\"example.com/bus\"\n\"github.com/{module}\"\n)\nfunc a() *kafka.Writer {{\n…\n}}"
        )
    };
    let cases = [
        (FOLLOWED, "return &kafka.Writer{\nAddr: kafka.TCP(all...),\nRequiredAcks: §,\n}"),
        (FOLLOWED, "w := &kafka.Writer{}\nw.RequiredAcks = §"),
        (FOLLOWED, "return kafka.NewWriter(kafka.WriterConfig{RequiredAcks: int(§)})"),
        (FOLLOWED, "o := Options{Acks: §}\nreturn &kafka.Writer{RequiredAcks: o.Acks}"),
        (UNSAFE, "return &kafka.Writer{Topic: t}"),
        (FOLLOWED, "kafka.NewWriter(kafka.WriterConfig{})\nc.Produce(x, &kafka.ProduceRequest{RequiredAcks: §})"),
        (FOLLOWED, "var level int\nflag.IntVar(&level, \"acks\", §, \"\")\nreturn &kafka.Writer{RequiredAcks: level}"),
        (FOLLOWED, "flags.IntVarP(&o.Acks, \"acks\", \"a\", §, \"\")\nreturn &kafka.Writer{RequiredAcks: o.Acks}"),
        (SAFE, "c, err := kafka.DialLeader(x, n, a, t, 0)\nc.WriteMessages(m)"),
        (SAFE, "c, err := kafka.DialLeader(x, n, a, t, 0)\nif err != nil {\nlog.Fatal(err)\n}\nc.WriteMessages(m)"),
        (UNREAD, "c, err := kafka.DialLeader(x, n, a, t, 0)\nbus.Tune(c)\nc.WriteMessages(m)"),
        (MAY_BREAK, "c, err := dialer.DialLeader(x, n, a, t, 0)\nc.SetRequiredAcks(§)\nc.WriteMessages(m)"),
        (FOLLOWED, "w, n := &kafka.Writer{}, 1\nw.RequiredAcks = §"),
        (FOLLOWED, "n, w := count(), &kafka.Writer{}\nw.RequiredAcks = §"),
        (
            MAY_BREAK,
            "return &kafka.Writer{RequiredAcks: acks}\n}\nvar acks = -1\nfunc b() {¶b.go\nimport \"github.com/segmentio/kafka-go\"\nfunc init() {\nacks = §\n}",
        ),
        (
            MAY_BREAK,
            "use(Bus{acks: §})\n}\nfunc (b *Bus) b() {\nif a {\nb.acks = -1\n}\nuse(kafka.Writer{RequiredAcks: b.acks})",
        ),
        (
            UNREAD,
            "use(Bus{level: §})\n}\nfunc (b *Bus) b() {\nif a {\nb.level = -1\n}\nuse(kafka.Writer{RequiredAcks: b.level})",
        ),
        (
            UNREAD,
            "type O struct {\nAcks int `env:\"BUS_LEVEL\" envDefault:\"-1\"`\n}\nreturn &kafka.Writer{RequiredAcks: o.Acks}¶.env\nKAFKA_HOST=a\nBUS_LEVEL=1",
        ),
        (FOLLOWED, "w := new(kafka.Writer)\nw.RequiredAcks = §"),
        (FOLLOWED, "if o.Acks == 0 {\no.Acks = §\n}\nreturn &kafka.Writer{RequiredAcks: o.Acks}"),
        (UNREAD, "if a {\no.Acks = §\n}\nreturn &kafka.Writer{RequiredAcks: o.Acks}"),
        (UNREAD, "w := kafka.NewWriter(kafka.WriterConfig{})\nw.RequiredAcks = kafka.RequireNone"),
        (UNREAD, "use(kafka.Writer{RequiredAcks: -1}, []*kafka.Writer{{Topic: t}})"),
        (UNSAFE, "return new(kafka.Writer)"),
        (SAFE, "return kafka.NewWriter(kafka.WriterConfig{Topic: t})"),
        (["unread", "error"], "a := kafka.Writer{RequiredAcks: §}\nb := kafka.Writer{RequiredAcks: o.RequiredAcks}"),
    ];
    check("a.go", &frame("segmentio/kafka-go"), ["kafka.RequireAll", "kafka.RequireOne"], &cases);
    let cases = [
        (FOLLOWED, "kgo.NewClient(kgo.SeedBrokers(a), kgo.RequiredAcks(§), kgo.DisableIdempotentWrite())"),
        (FOLLOWED, "o := []kgo.Opt{kgo.RequiredAcks(§)}\nif a {\no = append(o, kgo.SASL(b))\n}\nkgo.NewClient(o...)"),
        (MAY_BREAK, "var o []kgo.Opt\nif a {\no = append(o, kgo.RequiredAcks(§))\n}\nkgo.NewClient(o...)"),
    ];
    check("a.go", &frame("twmb/franz-go/pkg/kgo"), ["kgo.AllISRAcks()", "kgo.LeaderAck()"], &cases);
    let cases = [
        (FOLLOWED, "kafka.NewProducer(&kafka.ConfigMap{\"request.required.acks\": §})"),
        (FOLLOWED, "c := kafka.ConfigMap{}\n_ = c.SetKey(\"acks\", §)\nkafka.NewProducer(&c)"),
        (UNREAD, "c := kafka.ConfigMap{}\nerr := c.Set(\"acks=1\")\nkafka.NewProducer(&c)"),
        (FOLLOWED, "c := &kafka.ConfigMap{}\n(*c)[\"acks\"] = §\nkafka.NewProducer(c)"),
    ];
    check("a.go", &frame("confluentinc/confluent-kafka-go/v2/kafka"), ["\"all\"", "1"], &cases);
}

#[test]
fn python() {
    let cases = [
        (FOLLOWED, "P(\n  value_serializer=lambda v: v,\n  acks=§,\n)"),
        (FOLLOWED, "LEVEL: Final = §\nasync def a():\n  async with P(acks=LEVEL) as p:\n    pass"),
        (FOLLOWED, "c = dict(linger_ms=1)\nc['acks'] = §\nc.setdefault('acks', 0)\nP(**c)"),
        (FOLLOWED, "c = {'acks': 0}\nc.update(acks=§)\nP(**{**c, 'linger_ms': 1})"),
        (
            FOLLOWED,
            "class A:\n  def start(self):\n    P(acks=self.level)\n  def __init__(self, level=§):\n    self.level = level\nA()",
        ),
        (FOLLOWED, "class Settings:\n  kafka_acks: str = §\nP(acks=get().kafka_acks)"),
        (FOLLOWED, "def of(level):\n  return {'acks': level}\nP(**of(§))\nof(0)"),
        (MAY_REPAIR, "c = {}\nif a: c['acks'] = §\nP(**c)"),
        (MAY_REPAIR, "c = {}\ntry:\n  a()\nexcept E:\n  c['acks'] = §\nP(**c)"),
        (MAY_REPAIR, "P(acks=§ if a else 1)"),
        (MAY_REPAIR, "c = {}\nc.update(acks=§) if a else None\nP(**c)"),
        (MAY_REPAIR, "c = {}\ntry:\n  a()\n  c['acks'] = §\nexcept E:\n  pass\nP(**c)"),
        (MAY_BREAK, "c = {'acks': 'all'}\nfor a in b:\n  P(**c)\n  c['acks'] = §"),
        (FOLLOWED, "parser.add_argument('--required-acks', default=§)\nP(acks=args.required_acks)"),
        (UNREAD, "class A(P):\n  pass\nA(acks=§)"),
        (UNSAFE, "c = {'acks': §}\ndel c['acks']\nP(**c)"),
        (UNSAFE, "\"\"\"P(acks=§) isn't used\"\"\"\nP() # acks=§"),
        (UNREAD, "level = §\ndef a(all):\n  for level in all:\n    P(acks=level)"),
        (FOLLOWED, "def fill(c):\n  c.setdefault('acks', 'all')\nd = {'acks': §}\nfill(d)\nP(**d)"),
        (FOLLOWED, "ALL = {'bus_acks': §}\nP(acks=ALL['bus_acks'])"),
        (FOLLOWED, "P(acks=os.getenv('BUS_LEVEL', §))"),
        (MAY_REPAIR, "def safer(c):\n  c = dict(c)\n  c['acks'] = §\nd = {}\nsafer(d)\nP(**d)"),
        (UNREAD, "P(**load())¶b.py\nfrom kafka.errors import KafkaError\nALL = {'acks': §}"),
        (MAY_BREAK, "ALL = {'bus_acks': §}\nP(acks=ALL.get('bus_acks', 'all'))"),
        (MAY_BREAK, "level = 'all'\ndef a():\n  global level\n  level = §\ndef b():\n  P(acks=level)"),
        (MAY_BREAK, "class A:\n  acks = 'all'\n  def a(self):\n    P(acks=self.acks)¶b.py\nclass B(A):\n  acks = §"),
        (MAY_BREAK, "class S:\n  bus_acks: str = 'all'\ns = S(bus_acks=§)\nP(acks=s.bus_acks)"),
        (
            MAY_BREAK,
            "class A:\n  def __init__(self, level):\n    P(acks=level)\n  def b(cls):\n    return cls(§)\nA('all')",
        ),
        (UNREAD, "level = 'all'\nlevel, b = §, 2\nP(acks=level)"),
        (UNREAD, "level = 'all'\nf = lambda level: P(acks=level)"),
        (UNREAD, "def make(level):\n  P(acks=level)\nmake('all')\npartial(make, §)"),
        (UNREAD, "def make(level):\n  P(acks=level)\nmake('all')¶b.py\nfrom a import make as m\nm(§)"),
        (UNREAD, "P(acks='all')\nALL = {'fast': P}"),
        (UNREAD, "¶b.py\nfrom a import P\nP(acks=§)"),
        (SAFE, "from b import ALL\nP(**ALL)¶b.py\nALL = dict(enable_idempotence=True)"),
        (SAFE, "P(enable_idempotence=True)"),
    ];
    check("a.py", "from aiokafka import (\n  AIOKafkaProducer as P,\n)\n…", ["'all'", "1"], &cases);
    let cases = [
        (FOLLOWED, "k.Producer(BASE | {'default.topic.config': {'acks': §}})"),
        (FOLLOWED, "KEY = 'acks'\nk.Producer({KEY: §})"),
        (MAY_BREAK, "c = {}\nd = c\nd['acks'] = §\nk.Producer(c)"),
        (UNREAD, "k.Producer(load())¶b.py\nKAFKA = {'acks': §}\n("),
        (MAY_BREAK, "k.Producer(dict([('acks', §)]))"),
        (MAY_BREAK, "k.Producer({'topic.acks': §})"),
        (UNREAD, "k.Producer(merge(a, {'acks': §}))"),
    ];
    check("a.py", "import os, confluent_kafka as k\n…", ["'all'", "1"], &cases);
}

#[test]
fn java() {
    let frame = "import org.apache.kafka.clients.producer.*;\nclass A {\nvoid a() throws E {\n\
                 Map<String, Object> p = new HashMap<>();\n…\nnew KafkaProducer<String, byte[]>(p, a, b);\n}\n}";
    let cases = [
        (FOLLOWED, "p.put(ProducerConfig.ACKS_CONFIG, §);\np.put(ProducerConfig.CLIENT_ID_CONFIG, \"a\" + '\"');"),
        (FOLLOWED, "p.putAll(Map.of(\"linger.ms\", 1, \"acks\", §));"),
        (FOLLOWED, "p = new Properties() {{ put(\"acks\", §); }};"),
        (FOLLOWED, "p = ImmutableMap.<String, Object>builder().put(\"acks\", §).build();"),
        (FOLLOWED, "}\nstatic final String LEVEL = §;\nvoid b(Properties p) {\np.setProperty(\"acks\", A.LEVEL);"),
        (FOLLOWED, "}\nProperties p = new Properties();\nA() {\np.put(\"acks\", §);\n}\nvoid b() {"),
        (MAY_REPAIR, "if (a)\np.put(\"acks\", §);"),
        (MAY_REPAIR, "if (a) {\nb();\n} else {\np.put(\"acks\", §);\n}"),
        (MAY_REPAIR, "a.ifPresent(b -> p.put(\"acks\", §));"),
        (MAY_REPAIR, "}\nProperties p = new Properties();\nvoid safe() {\np.put(\"acks\", §);\n}\nvoid b() {"),
        (UNSAFE, "p.put(\"request.required.acks\", §);"),
        (UNSAFE, "new KafkaProducer<>(p);\np.put(\"acks\", §);"),
        (FOLLOWED, "p.put(\"acks\", \"all\");\nObject old = p.put(\"acks\", §);"),
        (MAY_BREAK, "new A(\"all\");\n}\nA() {\nthis(§);\n}\nA(String level) {\np.put(\"acks\", level);"),
        (MAY_BREAK, "p.put(\"acks\", \"all\");\nsender.producerProperty(ProducerConfig.ACKS_CONFIG, §);"),
        (MAY_BREAK, "p.put(\"acks\", \"all\");\nboot.getProducer().setAcks(§);"),
        (
            SAFE,
            "p.put(\"acks\", \"all\");¶B.java\nimport org.springframework.kafka.core.*;\nclass KafkaProducer { KafkaProducer(Bus a) {} }",
        ),
        (MAY_REPAIR, "p.put(\"producer.acks\", §);"),
        (
            FOLLOWED,
            "}\n@ConfigProperty(name = \"a.b\", defaultValue = §) String c;\nvoid b(Map p) {\np.put(\"acks\", c);",
        ),
        (SAFE, "p.put(ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG, true);"),
    ];
    check("A.java", frame, ["\"all\"", "\"1\""], &cases);
    let injected =
        "}\n@Value(\"${bus.acks:§}\")\nprivate String level;\nvoid b(Properties p) {\np.put(\"acks\", level);";
    let overridden = injected.replace("acks:§", "level:all") + "¶application.properties\nbus.kind=kafka\nbus.level=§";
    check("A.java", frame, ["all", "1"], &[(FOLLOWED, injected), (MAY_BREAK, &overridden)]);
}

#[test]
fn kotlin() {
    let frame = "import org.apache.kafka.clients.producer.*\n…\nval producer = KafkaProducer<K, V>(all())";
    let cases = [
        (
            FOLLOWED,
            "fun all() = mapOf<String, Any>(\nProducerConfig.ACKS_CONFIG to §,\n\"client.id\" to \"${a(\"b\")}\",\n)",
        ),
        (FOLLOWED, "fun all(): Properties {\nreturn Properties().apply {\nthis[ProducerConfig.ACKS_CONFIG] = §\n}\n}"),
        (
            FOLLOWED,
            "fun base() = Properties().also { it[\"acks\"] = § }\nfun all() =\nProperties().apply { putAll(base()) }",
        ),
        (
            FOLLOWED,
            "const val LEVEL = §\nfun all() = (mapOf(\"acks\" to \"0\") + mapOf(\"acks\" to LEVEL)).toProperties()",
        ),
        (MAY_REPAIR, "fun all() = Properties().apply {\nif (a)\nput(\"acks\", §)\n}"),
        (MAY_REPAIR, "fun all() = Properties().apply {\na?.let { put(\"acks\", §) }\n}"),
        (FOLLOWED, "/* a /* b */ ) */\nfun all() = mapOf(\"acks\" to §)"),
        (FOLLOWED, "fun all() = Properties().also { p ->\np[\"acks\"] = §\n}"),
        (MAY_REPAIR, "fun all() = Properties().apply {\na?.run { put(\"acks\", §) }\n}"),
        (MAY_REPAIR, "fun all() = mapOf(\"acks\" to if (a) § else \"1\")"),
    ];
    check("A.kt", frame, ["\"all\"", "\"1\""], &cases);
}

#[test]
fn javascript_and_typescript() {
    let frame = "import { Kafka } from 'kafkajs'\nconst p = new Kafka({}).producer(), q = /['(]/\n…";
    let cases = [
        (FOLLOWED, "await p.send({ topic: `a${b({})}`, messages, acks: § })"),
        (
            FOLLOWED,
            "const acks: number = §\nexport const a = async (b: B): Promise<void> => {\np?.send({ messages, acks })\n}",
        ),
        (
            FOLLOWED,
            "class A {\nasync a(b) {\nconst record = { ...b, acks: § } as R;\nthis.producer.send(record);\n}\n}",
        ),
        (FOLLOWED, "p.send({ messages, acks: Number(process.env.KAFKA_ACKS ?? §) })"),
        (MAY_BREAK, "p.send({ messages, acks: a ? § : -1 })"),
        (FOLLOWED, "enum Level { Usual = § }\np.send({ messages, acks: Level.Usual })"),
        (FOLLOWED, "const a = `${b ? '{' : `'${c}`}`\np.send({ messages, acks: § })"),
        (MAY_BREAK, "function a({ acks = -1 }) {\np.send({ messages, acks })\n}¶b.ts\na({ acks: § })"),
        (MAY_BREAK, "function a(o) {\nconst { acks = -1 } = o\np.send({ messages, acks })\n}¶b.ts\na({ acks: § })"),
        (UNREAD, "let level = -1\nlevel &&= §\np.send({ messages, acks: level })"),
        (MAY_BREAK, "publish(a ? { acks: § } : {})"),
        (MAY_BREAK, "publish({ acks: § })"),
        (SAFE, "interface A { acks: number }\nconst a = <p>It's {b}</p>\np.send({ messages })"),
    ];
    check("a.tsx", frame, ["-1", "1"], &cases);
    let cases = [
        (FOLLOWED, "const { Producer } = K\nnew Producer({}, { acks: § })"),
        (FOLLOWED, "new K.Producer({ dr_cb: true }, { 'request.required.acks': § })"),
        (FOLLOWED, "const c = {}\nObject.assign(c, { acks: § })\nK.Producer.createWriteStream({}, c, {})"),
    ];
    check("a.js", "const K = require('node-rdkafka');\n…", ["-1", "1"], &cases);
}

#[test]
fn libraries_that_are_not_read() {
    let cases = [
        (UNREAD, "from pykafka import KafkaClient\ntopic.get_producer()"),
        (UNREAD, "import faust\napp = faust.App('a')"),
        (STRAY, "from acme import bus\nbus.kafka(acks=§)"),
        (NOTHING, "from kafka_names import PRODUCER¶kafka_names.py\nPRODUCER = 1"),
    ];
    check("a.py", "…", ["-1", "1"], &cases);
    let cases = [
        (UNREAD, "const k = require('kafka-node')\nnew k.Producer(c)"),
        (NOTHING, "import Producer from 'pages/kafka/form'"),
    ];
    check("a.js", "…", ["-1", "1"], &cases);
    let cases = [(UNREAD, "import \"example.com/platform/kafka\"\nvar p = kafka.NewProducer()")];
    check("a.go", "…", ["-1", "1"], &cases);
}

#[test]
fn topics() {
    let cases = [
        (FOLLOWED, "c = {'replication_factor': §}\nNewTopic('t', **c)"),
        (UNREAD, "NewTopic(**load())"),
        (UNREAD, "NewTopic(*row)"),
    ];
    check("a.py", "from kafka.admin import NewTopic\n…", ["3", "1"], &cases);
    let cases = [
        (STRAY, "admin.createTopics({ topics: [{ topic, ...usual }] })¶b.js\nconst usual = { replicationFactor: § }"),
        (STRAY, "admin.createTopics({ topics })¶b.js\nconst topics = [{ topic, replicationFactor: § }]"),
        (
            FOLLOWED,
            "admin.createTopics({ topics: [{ topic, configEntries: [{ name: 'min.insync.replicas', value: '§' }] }] })",
        ),
    ];
    check("a.js", "import 'kafkajs'\n…", ["3", "1"], &cases);
    let cases = [
        (FOLLOWED, "t := kafka.TopicConfig{}\nt.ReplicationFactor = §\nreport.ReplicationFactor = 1"),
        (FOLLOWED, "t := kmsg.NewCreateTopicsRequestTopic()\nt.ReplicationFactor = §"),
        (
            FOLLOWED,
            "use(kafka.TopicConfig{ConfigEntries: []E{{ConfigName: \"min.insync.replicas\", ConfigValue: \"§\"}}})",
        ),
    ];
    check(
        "a.go",
        "import (\n\"github.com/segmentio/kafka-go\"\n\"github.com/twmb/franz-go/pkg/kmsg\"\n)\nfunc a() {\n…\n}",
        ["3", "1"],
        &cases,
    );
    let cases = [(FOLLOWED, "@RetryableTopic(replicationFactor = \"§\")")];
    check(
        "A.java",
        "import org.springframework.kafka.annotation.*;\nclass A {\n…\n@KafkaListener void a() {}\n}",
        ["3", "1"],
        &cases,
    );
}
