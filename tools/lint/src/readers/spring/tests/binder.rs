//! Tests of Spring Cloud Stream's binders.

use super::*;
use crate::dependencies::Dependencies;
use crate::place::Place;
use crate::readers::spring::build::Build;
use crate::readers::spring::environment::{Environment, Layer, Ledger, Property};
use crate::readers::spring::files::Kind;
use crate::readers::spring::{Context, Subject};
use crate::source::{Document, Format};

const BROKERS: &str = "S.kafka.binder.brokers=k\n";
const OUTPUT: &str = "S.bindings.a-out-0.destination=a\n";
const INPUT: &str = "S.bindings.a-in-0.group=g\n";
const SAFE: &str = "S.kafka.binder.required-acks=all\n";
const DEFAULT: [&str; 1] = ["acks 1 set S.kafka.binder.required-acks=all"];

fn cloud(name: &str, version: &str) -> String {
    format!(
        "<dependency><groupId>org.springframework.cloud</groupId><artifactId>spring-cloud-{name}</artifactId>\
         <version>{version}</version></dependency>"
    )
}

#[track_caller]
fn with_pom(dependencies: &str, text: &str) -> Vec<String> {
    let pom = format!("<project><dependencies>{dependencies}</dependencies></project>");
    let files = [("pom.xml", &*pom), ("a/src/main/resources/application.properties", text)];
    let lines = of_files(&files, Severity::Error);
    lines.iter().map(|line| line.replace(&format!("{}:", files[1].0), "")).collect()
}

#[test]
fn an_output_waits_only_for_the_leader_by_default() {
    assert_eq!(errors_in(&format!("{BROKERS}{OUTPUT}S.bindings.b-out-0.destination=b")), DEFAULT);
    assert_eq!(warnings_in(&format!("{SAFE}{OUTPUT}")), NONE);
    assert_eq!(errors_in(BROKERS), DEFAULT);
    assert_eq!(errors_in(&format!("{BROKERS}{INPUT}")), NONE);
}

#[test]
fn the_build_file_can_show_a_release_with_a_safe_default() {
    let text = format!("{BROKERS}{OUTPUT}");
    let train = |version| cloud("dependencies", version);
    let own = |version| cloud("stream-binder-kafka", version);
    for pom in [train("2025.1.2"), own("5.0.2")] {
        assert_eq!(with_pom(&pom, &text), NONE, "{pom}");
    }
    for pom in [train("2025.1.1"), own("4.3.3") + &train("2025.1.2"), format!("<!-- {} -->", train("2025.1.2"))] {
        assert_eq!(with_pom(&pom, &text), DEFAULT, "{pom}");
    }
    let with_replicas = format!("{text}S.kafka.binder.replication-factor=3\n");
    assert_eq!(with_pom(&own(""), &with_replicas), ["unread 1"]);
    assert_eq!(with_pom(&own(""), &format!("{text}{SAFE}")), ["unread 1"]);
    assert_eq!(with_pom(&own(""), &format!("{with_replicas}{SAFE}")), NONE);
}

#[test]
fn required_acks_is_overridden_by_every_other_place() {
    let keys = [
        "S.kafka.binder.requiredAcks",
        "K.properties.acks",
        "K.producer.acks",
        "S.kafka.binder.configuration.acks",
        "S.kafka.binder.producer-properties.acks",
        "S.kafka.default.producer.configuration.acks",
        "S.kafka.bindings.a-out-0.producer.configuration.acks",
    ];
    assert_precedence(&keys[..3], OUTPUT);
    // A `KafkaTemplate` would still use `spring.kafka.producer.acks`.
    assert_precedence(&[&keys[..1], &keys[3..]].concat(), OUTPUT);
    assert_eq!(
        errors_in(&format!("{}=1\n{}=all\n{OUTPUT}", keys[3], keys[2])),
        [format!("acks 1 set {}=all", keys[3])]
    );
}

#[test]
fn a_setting_that_lacks_the_binders_prefix_has_no_effect() {
    let found = warnings_in(&format!("{BROKERS}S.bindings.a-out-0.producer.configuration.acks=all"));
    assert_eq!(found, [DEFAULT[0], "ignored-setting 2"]);
}

#[test]
fn transactions_use_one_producer_for_all_bindings() {
    let text = format!(
        "S.kafka.binder.transaction.transaction-id-prefix=tx-\n{OUTPUT}\
         S.kafka.default.producer.configuration.acks=all\n"
    );
    assert_eq!(errors_in(&text), DEFAULT);
    let text = format!("{text}S.kafka.binder.transaction.producer.configuration.acks=all\n{INPUT}");
    let fix = "processed-twice 5 set S.kafka.bindings.a-in-0.consumer.configuration.isolation.level=read_committed";
    assert_eq!(warnings_in(&text), ["ignored-setting 3", fix]);
}

#[test]
fn a_consumer_starts_at_the_earliest_offset_if_it_has_a_group() {
    let start = "S.kafka.bindings.a-in-0.consumer.start-offset";
    let anonymous = format!("S.bindings.a-in-0.destination=a\n{BROKERS}");
    assert_eq!(warnings_in(&anonymous), [format!("offset-reset 1 set {start}=earliest")]);
    for repair in [INPUT, "S.default.group=g", &format!("{start}=earliest"), "K.consumer.auto-offset-reset=earliest"] {
        assert_eq!(warnings_in(&format!("{anonymous}{repair}")), NONE, "{repair}");
    }
    let both =
        format!("{start}=latest\n{INPUT}S.kafka.bindings.a-in-0.consumer.configuration.auto.offset.reset=earliest");
    assert_eq!(warnings_in(&both), [format!("offset-reset 1 set {start}=earliest")]);
    assert_eq!(warnings_in(&format!("{BROKERS}{INPUT}K.consumer.max-poll-records=5")), NONE);
}

#[test]
fn a_dead_letter_queue_has_a_producer() {
    let text = format!("S.kafka.default.consumer.enable-dlq=true\n{INPUT}");
    assert_eq!(errors_in(&text), DEFAULT);
    assert_eq!(errors_in(&text.replace("true", "${DLQ}")), DEFAULT);
    assert_eq!(errors_in(&format!("{text}S.kafka.bindings.a-in-0.consumer.enableDlq=false")), NONE);
    let own = "S.kafka.bindings.a-in-0.consumer.dlq-producer-properties.configuration.acks=all";
    assert_eq!(errors_in(&format!("{text}{own}")), NONE);
}

#[test]
fn the_direction_of_a_binding_follows_from_its_name_and_its_properties() {
    for (text, producers, consumers) in [
        ("S.bindings.output.group=g", 1, 0),
        ("S.bindings.ordersInput.destination=a", 0, 1),
        ("S.bindings.orders-in.destination=a", 0, 1),
        ("S.bindings.orders.group=g", 0, 1),
        ("S.bindings.orders.destination=a", 1, 0),
        ("S.bindings.check-in.destination=a\nS.bindings.b-in-0.destination=b", 1, 1),
        ("S.bindings.orders.destination=a\nS.function.bindings.a-in-0=orders", 0, 1),
        ("S.bindings.orders.group=g\nS.function.bindings.a-out-0=orders", 1, 0),
        ("S.output-bindings=a;b\nS.bindings.a-out-0.destination=a", 2, 0),
    ] {
        assert_eq!(counts(&format!("{BROKERS}{text}")), [producers, consumers, 0], "{text}");
    }
}

#[test]
fn each_binder_has_its_own_environment() {
    let inner = "S.binders.east.environment.S.kafka.binder.required-acks";
    let text = |acks: &str, outer: &str| {
        format!(
            "{inner}={acks}\nS.kafka.binder.required-acks={outer}\nS.binders.east.type=kafka\n\
             S.binders.west.type=kafka\nS.default-binder=west\n{OUTPUT}S.bindings.b-out-0.binder=east\n"
        )
    };
    assert_eq!(errors_in(&text("1", "all")), [format!("acks 1 set {inner}=all")]);
    assert_eq!(errors_in(&text("all", "1")), ["acks 2 set S.kafka.binder.required-acks=all"]);
    let apart = format!(
        "{SAFE}S.binders.east.type=kafka\nS.binders.east.inherit-environment=false\n{OUTPUT}\
         S.binders.east.environment.{BROKERS}"
    );
    assert_eq!(errors_in(&apart), [format!("acks 1 set {inner}=all")]);
}

#[test]
fn bindings_of_other_binders_are_left_alone() {
    for sign in [
        "spring.rabbitmq.host=r",
        "S.rabbit.default.producer.transacted=true\nK.bootstrap-servers=k",
        "S.default-binder=rabbit\nS.kafka.binder.brokers=k",
        "S.binders.main.type=solace\nS.kafka.binder.brokers=k",
        "S.bindings.a-out-0.binder=rabbit",
    ] {
        let report = report(&[(FILE, &long(&format!("{OUTPUT}{sign}")))], &Options::default());
        assert_eq!((report.read.producers, report.unread), (0, Vec::new()), "{sign}");
    }
    assert_eq!(errors_in(OUTPUT), ["unread 1"]);
    assert_eq!(with_pom(&cloud("starter-stream-kafka", "4.3.0"), OUTPUT), DEFAULT);
    assert_eq!(with_pom(&cloud("stream-binder-rabbit", ""), &format!("{OUTPUT}K.producer.retries=3")), NONE);
}

#[test]
fn the_topics_that_the_binder_creates_are_judged() {
    let (common, own) = ("S.kafka.binder.replication-factor", "S.kafka.bindings.a-out-0.producer.topic");
    let with = |text: String| errors_in(&format!("{text}\n{SAFE}{OUTPUT}"));
    assert_eq!(with(format!("{common}=1")), [format!("replication-factor 1 set {common}=3")]);
    assert_eq!(with(format!("{common}=1\n{own}.replication-factor=3")), NONE);
    assert_eq!(with(format!("{common}=1\nS.kafka.binder.auto-create-topics=false")), NONE);
    let min_isr = format!("{own}.properties.min.insync.replicas");
    assert_eq!(with(format!("{min_isr}=1\n{common}=3")), [format!("min-insync-replicas 1 set {min_isr}=2")]);
    assert_eq!(with(format!("{own}.replicas-assignments.0=1")), ["unread 1"]);

    let old = |train: &str| with_pom(&cloud("dependencies", train), &format!("{SAFE}{OUTPUT}"));
    assert_eq!(old("Hoxton.SR7"), [format!("replication-factor 1 set {common}=3")]);
    assert_eq!(old("Hoxton.SR12"), NONE);
}

#[test]
fn variables_define_a_binding_only_if_no_file_does() {
    let variables = "SPRING_CLOUD_STREAM_KAFKA_BINDER_BROKERS=k\nSPRING_CLOUD_STREAM_BINDINGS_A_OUT_0_DESTINATION=a\n";
    let repair = "SPRING_CLOUD_STREAM_KAFKA_BINDER_REQUIREDACKS=all";
    assert_eq!(errors(&[(".env", variables)]), [format!("acks .env:1 set {repair}")]);
    for repair in [repair, "SPRING_CLOUD_STREAM_KAFKA_BINDER_REQUIRED_ACKS=all"] {
        assert_eq!(errors(&[(".env", &format!("{variables}{repair}"))]), NONE);
    }
    assert_eq!(errors(&[(".env", variables), (FILE, &long(&format!("{SAFE}{OUTPUT}")))]), NONE);
    // Spring does not bind this spelling of a map's name.
    let unbound = format!("{variables}SPRING_CLOUD_STREAM_KAFKA_BINDER_PRODUCER_PROPERTIES_ACKS=all");
    assert_eq!(errors(&[(".env", &unbound)])[0], format!("acks .env:1 set {repair}"));
}

/// The name of each subject, and for Kafka Streams the entries in effect.
fn subjects(text: &str) -> Vec<String> {
    let entries = Document::of_file(FILE.as_ref(), Format::Properties, &long(text)).entries();
    let (ledger, repository, declared) = <(Ledger, _, _)>::default();
    let build = Build::of(&Dependencies::of(&repository), &Place::of_file(FILE));
    ledger.start(entries.len());
    let layer = Layer::new(entries.into_iter().map(Property::dotted).collect());
    let environment = Environment::new(vec![layer.into()], &ledger);
    let context = Context { kind: Kind::Complete, build: &build, shows_a_broker: true, declared: &declared };
    let mut all = crate::readers::spring::binder::read(&environment, &context, &mut Default::default());
    all.extend(crate::readers::spring::boot::read(&environment, &context, &all));
    let describe = |mut subject: Subject| {
        let entries = if matches!(subject, Subject::Streams(..)) { subject.effective() } else { Vec::new() };
        entries.iter().fold(subject.name().clone(), |text, entry| format!("{text} {}={}", entry.key, entry.value))
    };
    all.into_iter().map(describe).collect()
}

#[test]
fn kafka_streams_gets_the_keys_of_its_own_configuration() {
    let of_boot =
        "K.bootstrap-servers=k\nK.properties.acks=0\nK.streams.properties.acks=1\nK.streams.replication-factor=2\n";
    assert_eq!(subjects(of_boot), ["the Kafka Streams application acks=1 bootstrap.servers=k replication.factor=2"]);
    let of_binder = format!(
        "{INPUT}{OUTPUT}K.streams.replication-factor=2\nS.kafka.streams.binder.replication-factor=1\n\
         S.kafka.streams.binder.producer-properties.acks=1\nS.kafka.streams.binder.configuration.producer.acks=0\n\
         S.kafka.streams.binder.configuration.processing.guarantee=at_least_once\n\
         S.kafka.streams.binder.functions.a.configuration.processing.guarantee=exactly_once_v2"
    );
    let function = "function a processing.guarantee=exactly_once_v2 producer.acks=1 replication.factor=2";
    assert_eq!(subjects(&of_binder), ["topic a-in-0", "topic a", function]);
}

#[test]
fn only_a_function_with_an_input_can_use_the_streams_binder() {
    let text = format!("{BROKERS}S.kafka.streams.binder.application-id=a\n{INPUT}{OUTPUT}");
    assert_eq!(errors_in(&text), NONE);
    assert_eq!(errors_in(&format!("{text}S.bindings.b-out-0.destination=b")), DEFAULT);
    let two = format!("{text}S.bindings.b-in-0.group=g\n");
    assert_eq!(errors_in(&two), ["unread 4"]);
    let kafka = "<dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-streams</artifactId>\
                 <version>3.9.0</version></dependency>";
    assert_eq!(with_pom(&(cloud("stream-binder-kafka-streams", "") + kafka), &two), NONE);
    assert_eq!(errors_in(&format!("{two}{SAFE}")), NONE);
}

#[test]
fn an_output_without_a_function_is_unread_if_both_of_kafkas_binders_have_settings() {
    let text =
        "S.kafka.binder.brokers=k\nS.kafka.streams.binder.application-id=a\nS.bindings.orders-out.destination=o\n";
    assert_eq!(errors_in(text), ["unread 3"]);
}
