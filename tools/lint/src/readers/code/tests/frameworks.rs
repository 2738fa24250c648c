//! A framework's files decide its producer only if they were read whole, and nothing replaces or changes that producer.

use super::gradle;
use crate::testing::{NONE, errors};

const TEMPLATE: (&str, &str) =
    ("A.java", "import org.springframework.kafka.core.KafkaTemplate;\nclass A { KafkaTemplate<K, V> a; }");
const SERVERS: &str = "spring.kafka.bootstrap-servers=kafka:9092\n";
const IMPORTS: &str = "import org.springframework.kafka.core.*;\n";
/// The versions of Java's client whose defaults are acks=all and acks=1.
const NEW: &str = "org.apache.kafka:kafka-clients:3.9.0";
const OLD: &str = "org.apache.kafka:kafka-clients:2.8.1";

/// The errors of a Spring application that uses a template.
fn spring(client: &str, properties: &str, more: &[(&str, &str)]) -> Vec<String> {
    let (build, properties) = (gradle(client), format!("{SERVERS}{properties}"));
    errors(&[&[TEMPLATE, ("build.gradle", &build), ("application.properties", &properties)], more].concat())
}

/// Neither a pass nor the default is certain, whatever the version and the properties are.
#[track_caller]
fn assert_unread(file: (&str, &str), line: usize) {
    for client in [NEW, OLD] {
        for properties in ["", "spring.kafka.producer.retries=3", "spring.kafka.producer.acks=all"] {
            let expected = [format!("unread {}:{line}", file.0)];
            assert_eq!(spring(client, properties, &[file]), expected, "{client} {properties} {}", file.1);
        }
    }
}

#[test]
fn a_factory_in_another_language_replaces_that_of_spring_boot() {
    let bean = "<bean class=\"org.springframework.kafka.core.DefaultKafkaProducerFactory\"/>";
    assert_unread(("kafka.xml", &format!("<beans>\n{bean}\n</beans>")), 2);
    assert_unread(("kafka.xml", "<beans>\n<b:bean id='kafkaTemplate'\n class='com.acme.Bus'/>\n</beans>"), 2);
    assert_unread(("resources.groovy", "beans = {\nfactory(DefaultKafkaProducerFactory, settings)\n}"), 2);
    assert_unread(("B.scala", "@Bean def factory =\nnew DefaultKafkaProducerFactory[K, V](settings)"), 2);
    let logger = "<logger name=\"org.apache.kafka.clients.producer.KafkaProducer\"/>";
    assert_eq!(spring(NEW, "", &[("a.xml", &format!("<!-- {bean} -->")), ("logback.xml", logger)]), NONE);
}

#[test]
fn code_that_gives_spring_settings_from_elsewhere_is_unread() {
    for member in [
        "@Bean ProducerFactory<K, V> a() { return Platform.factory(); }",
        "@Bean @Primary public KafkaTemplate<K, V> a(Bus bus) { return bus.template(); }",
        "@Bean KafkaTemplate<K, V> a() { return new KafkaTemplate<>(Platform.factory()); }",
        "@Bean KafkaTemplate<K, V> a(ProducerFactory<K, V> f) { return new KafkaTemplate<>(f, Platform.settings()); }",
        "@Bean DefaultKafkaProducerFactoryCustomizer a() { return f -> f.updateConfigs(Platform.settings()); }",
        "@Bean DefaultKafkaProducerFactoryCustomizer a() { return Platform.customizer(); }",
        "@Bean ProducerConfigCustomizer a() { return (all, binding, topic) -> all.putAll(more); }",
        "void a() { use(factory.copyWithConfigurationOverride(Platform.settings())); }",
        "void a() { context.registerBean(DefaultKafkaProducerFactory.class, settings); }",
        "KafkaTemplate<K, V> a = Platform.template();",
        "static class C implements ProducerFactory<K, V> {}",
        "@Bean Object a() { var p = boot.buildProducerProperties(); p.putAll(more()); return new DefaultKafkaProducerFactory<>(p); }",
    ] {
        assert_unread(("B.java", &format!("{IMPORTS}class B {{ {member} }}")), 2);
    }
    assert_unread(("B.kt", &format!("{IMPORTS}val a: KafkaTemplate<K, V> = platform.template()")), 2);
    assert_unread(("B.kt", &format!("{IMPORTS}@Bean\nfun producerFactory() = platform.factory()")), 3);
}

#[test]
fn beans_that_leave_the_settings_alone_pass() {
    for member in [
        "@Bean KafkaTemplate<K, V> a(ProducerFactory<K, V> f) { var t = new KafkaTemplate<>(f, true); t.setDefaultTopic(b); return t; }",
        "KafkaTemplate<K, V> a = context.getBean(KafkaTemplate.class);",
        "@Bean ReplyingKafkaTemplate<K, V> a(ProducerFactory<K, V> f) { return new ReplyingKafkaTemplate<>(f, replies); }",
        "@Bean DefaultKafkaProducerFactoryCustomizer a() { return f -> f.updateConfigs(Map.of(\"linger.ms\", 5)); }",
        "@Bean ProducerFactory<K, V> a() { var f = new DefaultKafkaProducerFactory<>(boot.buildProducerProperties(null));\n\
         f.setTransactionIdPrefix(b); return f; }\n@Bean KafkaTemplate<K, V> c() { return new KafkaTemplate<>(a()); }",
    ] {
        assert_eq!(spring(NEW, "", &[("B.java", &format!("{IMPORTS}class B {{ {member} }}"))]), NONE, "{member}");
    }
}

#[test]
fn beans_and_properties_from_outside_the_repository_are_unread() {
    for annotation in [
        "@ImportResource(\"classpath:platform.xml\")",
        "@ImportResource({\"classpath*:META-INF/*.xml\"})",
        "@PropertySource(\"file:/etc/shop.properties\")",
        "@SpringBootApplication(exclude = {KafkaAutoConfiguration.class})",
    ] {
        assert_unread(("B.java", &format!("{annotation}\nclass B {{}}")), 1);
    }
    let own = [("B.java", "@ImportResource(\"classpath:web.xml\") class B {}"), ("web.xml", "<beans/>")];
    assert_eq!(spring(NEW, "", &own), NONE);
    let exclusion = "spring.autoconfigure.exclude=org.springframework.boot.autoconfigure.kafka.KafkaAutoConfiguration";
    assert_eq!(spring(NEW, exclusion, &[]), ["unread application.properties:2"]);
    let starter = gradle("com.acme:kafka-spring-boot-starter:1.0");
    assert_eq!(spring(NEW, "", &[("more.gradle", &starter)]), ["unread more.gradle:1"]);
}

#[test]
fn a_template_has_the_default_only_if_the_applications_files_were_read() {
    assert_eq!(spring(NEW, "", &[]), NONE);
    assert_eq!(spring(OLD, "", &[]), ["acks A.java:2 set acks=all"]);
    for client in [NEW, OLD] {
        assert_eq!(errors(&[TEMPLATE, ("build.gradle", &gradle(client))]), ["unread A.java:2"]);
        assert_eq!(spring(client, "spring.config.import=configserver:http://config", &[]), ["unread A.java:2"]);
    }
}

#[test]
fn a_profile_of_spring_does_not_repair_the_others() {
    let staging = ("application-staging.properties", "spring.kafka.producer.acks=all");
    assert_eq!(spring(OLD, "", &[staging]), ["unread A.java:2"]);
    assert_eq!(spring(NEW, "", &[staging]), NONE);
}

#[test]
fn a_client_of_micronaut_is_unread_if_its_settings_may_come_from_elsewhere() {
    let of = |client: &str, properties: &str, more: (&str, &str)| {
        let code = "import io.micronaut.configuration.kafka.annotation.*;\n@KafkaClient interface A {}";
        let properties = format!("micronaut.application.name=a\nkafka.bootstrap.servers=k:9092\n{properties}");
        errors(&[("A.java", code), ("build.gradle", &gradle(client)), ("application.properties", &properties), more])
    };
    let nothing = ("notes.md", "");
    assert_eq!(of(NEW, "", nothing), NONE);
    assert_eq!(of(NEW, "micronaut.config-client.enabled=true", nothing), ["unread A.java:2"]);
    assert_eq!(
        of(OLD, "", ("application-staging.properties", "kafka.producers.default.acks=all")),
        ["unread A.java:2"]
    );
    let factory = "import io.micronaut.configuration.kafka.*;\n@Replaces(KafkaProducerFactory.class) class B {}";
    assert_eq!(of(NEW, "", ("B.java", factory)), ["unread B.java:2"]);
}

#[test]
fn code_that_changes_the_channels_of_quarkus_is_unread() {
    let channel = "mp.messaging.outgoing.orders.connector=smallrye-kafka\nmp.messaging.outgoing.orders.acks=all";
    for code in [
        "class B { @Produces @Identifier(\"default-kafka-broker\") Map<String, Object> a() { return vault.read(); } }",
        "class B implements ClientCustomizer<Map<String, Object>> {}",
    ] {
        let code = format!("import io.smallrye.reactive.messaging.ClientCustomizer;\n{code}");
        assert_eq!(errors(&[("application.properties", channel), ("B.java", &code)]), ["unread B.java:2"], "{code}");
    }
}

#[test]
fn a_channel_that_only_another_profile_than_prod_mentions_is_unread() {
    let code = "import org.eclipse.microprofile.reactive.messaging.*;\nclass A { @Channel(\"a\") Emitter<V> a; }";
    let of = |profile: &str| {
        let channel = format!("%{profile}.mp.messaging.outgoing.a");
        let settings = format!("{channel}.connector=smallrye-kafka\n{channel}.acks=all");
        let build = gradle("io.quarkus:quarkus-messaging-kafka");
        errors(&[("A.java", code), ("application.properties", &settings), ("build.gradle", &build)])
    };
    assert_eq!(of("prod"), NONE);
    assert_eq!(of("staging"), ["unread A.java:2"]);
}

#[test]
fn a_consumer_of_the_binder_does_not_hide_a_stream_bridge() {
    let code = "import org.springframework.cloud.stream.function.StreamBridge;\nclass A { StreamBridge a; }";
    let of = |more: &str| {
        let settings = format!(
            "spring.cloud.stream.kafka.binder.brokers=k\n\
             spring.cloud.stream.bindings.a-in-0.group=a\n{more}"
        );
        let build = gradle("org.springframework.cloud:spring-cloud-stream-binder-kafka:4.1.0");
        errors(&[("A.java", code), ("application.properties", &settings), ("build.gradle", &build)])
    };
    assert_eq!(of("spring.cloud.stream.kafka.binder.required-acks=all"), NONE);
    assert_eq!(of(""), ["unread A.java:2"]);
}
