//! Tests of channels, profiles and the order of sources.

use crate::checks::Severity;
use crate::common::profile_layers::Role;
use crate::found::Found;
use crate::report::{self, Options};
use crate::repository::Repository;
use crate::source::{Document, Format};
use crate::testing::{NONE, errors, findings, lines, report};

const FILE: &str = "application.properties";

/// Expands the abbreviations `OUT.`, `IN.` and `ALL.`, which keep the tests short.
fn full(text: &str) -> String {
    text.replace("OUT.", "mp.messaging.outgoing.")
        .replace("IN.", "mp.messaging.incoming.")
        .replace("ALL.", "mp.messaging.connector.smallrye-kafka.")
}

/// A file whose first line defines the channel `a`.
fn channel(rest: &str) -> String {
    full(&format!("OUT.a.connector=smallrye-kafka\n{rest}\n"))
}

#[track_caller]
fn check(files: &[(&str, &str)], expected: &[&str]) {
    let texts: Vec<String> = files.iter().map(|(_, text)| full(text)).collect();
    let files: Vec<(&str, &str)> = files.iter().zip(&texts).map(|((name, _), text)| (*name, text.as_str())).collect();
    let expected: Vec<String> = expected.iter().map(|line| full(&line.replace('@', FILE))).collect();
    assert_eq!(findings(&files, Severity::Warning), expected, "{files:?}");
}

fn messages(files: &[(&str, &str)]) -> Vec<String> {
    let all = report(files, &Options::default()).findings.into_iter();
    all.filter(|finding| finding.severity == Severity::Error).map(|finding| finding.message).collect()
}

fn producers(files: &[(&str, &str)]) -> usize {
    report(files, &Options::default()).read.producers
}

const DEFAULT_ACKS: &str = "acks @:1 set OUT.a.acks=all";

#[test]
fn a_channel_has_acks_1_until_it_is_repaired() {
    check(&[(FILE, &channel(""))], &[DEFAULT_ACKS]);
    check(&[(FILE, &channel("OUT.a.acks=all\nOUT.a.waitForWriteCompletion=false"))], &[]);
    assert_eq!(
        messages(&[(FILE, &channel(""))]),
        ["An acknowledged record can be lost, because channel a has acks=1 (the default of SmallRye)."]
    );
}

#[test]
fn a_channel_overrides_its_connector_which_overrides_the_shared_settings() {
    for (rest, expected) in [
        ("kafka.acks=all", &[][..]),
        ("kafka.acks=all\nALL.acks=0", &["acks @:3 set ALL.acks=all"]),
        ("kafka.acks=0\nALL.acks=all", &[]),
        ("OUT.a.acks=1\nALL.acks=all", &["acks @:2 set OUT.a.acks=all"]),
        ("OUT.a.acks=\nkafka.acks=0", &["acks @:3 set kafka.acks=all"]),
        ("OUT.b.topic=t\nOUT.b.acks=all", &[DEFAULT_ACKS]),
    ] {
        check(&[(FILE, &channel(rest))], expected);
    }
}

#[test]
fn only_quarkus_has_shared_settings() {
    let (name, text) = ("src/main/resources/META-INF/microprofile-config.properties", channel("kafka.acks=all"));
    let expected = [format!("acks {name}:1 set OUT.a.acks=all"), format!("ignored-setting {name}:2")];
    check(&[(name, &text)], &[&expected[0], &expected[1]]);
    check(&[(name, &text), ("pom.xml", "<groupId>io.quarkus</groupId>")], &[]);
}

#[test]
fn liberty_and_helidon_keep_the_defaults_of_the_java_client() {
    check(&[(FILE, "OUT.a.connector=liberty-kafka")], &[]);
    let text = "OUT.a.connector=liberty-kafka\nmp.messaging.connector.liberty-kafka.acks=1";
    check(&[(FILE, text)], &["acks @:2 set mp.messaging.connector.liberty-kafka.acks=all"]);
    let text = "mp.messaging:\n  outgoing.a:\n    connector: helidon-kafka\n    acks: 0\n";
    check(&[("application.yaml", text)], &["acks application.yaml:4 set OUT.a.acks=all"]);
}

#[test]
fn a_channel_without_a_connector_is_kafkas_unless_there_are_signs_of_another() {
    for (text, build, count) in [
        ("OUT.a.topic=t", "", 1),
        ("OUT.a.value.serializer=S", "", 1),
        ("OUT.a.merge=true\n%prod.kafka.bootstrap.servers=k:9092", "", 1),
        ("OUT.a.merge=true", "quarkus-messaging-kafka", 1),
        ("OUT.a.merge=true", "", 0),
        ("OUT.a.topic=t", "quarkus-messaging-pulsar", 0),
        ("OUT.a.topic=t\nmp.messaging.connector.smallrye-mqtt.port=1", "", 0),
        ("OUT.a.address=t\nkafka.bootstrap.servers=k:9092", "", 0),
        ("OUT.a.topic=t\nOUT.a.connector=smallrye-mqtt", "", 0),
        ("OUT.a.topic=t\nOUT.a.enabled=false", "", 0),
        ("OUT.a.topic=t\nALL.enabled=false", "", 0),
        ("OUT.a.topic=t\nOUT.a.enabled=${SEND:false}", "", 1),
    ] {
        assert_eq!(producers(&[(FILE, &full(text)), ("pom.xml", build)]), count, "{text}");
    }
}

#[test]
fn production_is_the_default_profile_and_others_count_where_they_differ() {
    for (rest, expected) in [
        ("%prod.OUT.a.acks=all\n%dev.quarkus.log.level=DEBUG", &[][..]),
        ("%dev.OUT.a.acks=all", &[DEFAULT_ACKS]),
        ("OUT.a.acks=all\n%dev,test.OUT.a.acks=0", &["acks @:3 set %dev,test.OUT.a.acks=all"]),
        ("%prod.OUT.a.acks=all\n%prod,qa.OUT.a.acks=0\n%qa.OUT.a.enabled=false", &[]),
        ("%prod.OUT.a.acks=all\n%qa.OUT.a.topic=t", &[DEFAULT_ACKS]),
        ("%prod.OUT.a.acks=all\n%qa.quarkus.config.profile.parent=prod", &[]),
        ("%prod.OUT.a.acks=all\n%common.OUT.a.topic=t\nquarkus.config.profile.parent=common", &[]),
        ("%qa.OUT.a.acks=all\nquarkus.profile=qa", &[]),
        (
            "%x.quarkus.config.profile.parent=y\n%y.quarkus.config.profile.parent=x\n%prod.kafka.acks=all",
            &[DEFAULT_ACKS],
        ),
    ] {
        check(&[(FILE, &channel(rest))], expected);
    }
    check(&[(FILE, "%prod.OUT.a.connector=smallrye-kafka")], &["acks @:1 set %prod.OUT.a.acks=all"]);
    let text = channel("OUT.a.acks=all\n%qa.OUT.a.acks=1\n%other.OUT.a.topic=t");
    assert!(messages(&[(FILE, &text)])[0].contains("because channel a with profile qa has"));
    assert_eq!(producers(&[(FILE, &text)]), 2);
}

#[test]
fn the_source_with_the_higher_ordinal_wins() {
    let base = ("src/main/resources/application.properties", &*channel("%prod.OUT.a.acks=all"));
    let yaml = "mp:\n  messaging:\n    outgoing:\n      a: {acks: 0}\n";
    for (name, text, expected) in [
        ("src/main/resources/application-prod.properties", "OUT.a.acks=0", "1 set OUT.a.acks=all"),
        ("src/main/resources/application.yaml", yaml, "4 set OUT.a.acks=all"),
        ("src/test/resources/application.properties", "OUT.a.acks=0", "1 set OUT.a.acks=all"),
        ("config/application.properties", "OUT.a.acks=0", "1 set OUT.a.acks=all"),
        (".env", "MP_MESSAGING_OUTGOING_A_ACKS=0", "1 set MP_MESSAGING_OUTGOING_A_ACKS=all"),
    ] {
        check(&[base, (name, text)], &[&format!("acks {name}:{expected}")]);
    }
    let lower = "src/main/resources/META-INF/microprofile-config.properties";
    let other = ("src/main/resources/application-dev.properties", "%prod.OUT.a.acks=0");
    assert!(!messages(&[base, (other.0, &full(other.1))]).iter().any(|message| message.contains("acks=0")));
    check(&[base, (lower, "%prod.OUT.a.acks=0")], &[]);
    check(&[base, (lower, "OUT.a.acks=0\nconfig_ordinal=400")], &[&format!("acks {lower}:1 set OUT.a.acks=all")]);
}

#[test]
fn yaml_has_profiles_and_quoted_channels_but_no_dotted_keys() {
    let text = "\"%prod\":\n  mp:\n    messaging:\n      outgoing:\n        a.b:\n          topic: t\n";
    check(&[("application.yml", text)], &["acks application.yml:6 set %prod.OUT.\"a.b\".acks=all"]);
    check(&[("application.yml", text), (FILE, "OUT.\"a.b\".acks=all")], &[]);
    let incoming = |line| format!("mp:\n  messaging:\n    incoming:\n      a:\n        topic: t\n        {line}\n");
    check(&[("application.yml", &incoming("auto: {offset: {reset: earliest}}"))], &[]);
    check(
        &[("application.yml", &incoming("auto.offset.reset: earliest"))],
        &["offset-reset application.yml:5 set IN.a.auto.offset.reset=earliest", "ignored-setting application.yml:6"],
    );
}

#[test]
fn a_finding_stands_at_the_line_that_holds_the_value() {
    check(&[(FILE, &channel("OUT.a.acks=${level:0}"))], &["acks @:2 set OUT.a.acks=all"]);
    check(&[(FILE, &channel("OUT.a.acks=${level}"))], &["unread @:2"]);
    check(&[(FILE, &channel("OUT.a.acks=${loop}\nloop=${loop}"))], &["unread @:2"]);
    let text = channel("OUT.a.acks=${my.level:all}");
    check(&[(FILE, &text), (".env", "MY_LEVEL=1")], &["acks .env:1 set MY_LEVEL=all"]);
    let profile = ("application-qa.properties", "my.level=1");
    check(&[(FILE, &text), profile], &["acks application-qa.properties:1 set my.level=all"]);
}

#[test]
fn variables_override_a_channel_or_define_one() {
    let base = (FILE, "OUT.new-orders.topic=t");
    check(&[base, (".env", "_PROD_MP_MESSAGING_OUTGOING_NEW_ORDERS_ACKS=all")], &[]);
    check(&[base, (".env", "KAFKA_ACKS=all")], &[]);
    check(&[(FILE, "OUT.\"a.b\".topic=t"), (".env", "MP_MESSAGING_OUTGOING__A_B__ACKS=all")], &[]);
    let defines = (".env", "MP_MESSAGING_OUTGOING_NEW_ORDERS_CONNECTOR=smallrye-kafka");
    check(&[defines], &["acks .env:1 set MP_MESSAGING_OUTGOING_NEW_ORDERS_ACKS=all"]);
    check(&[defines, ("app/application.properties", "OUT.new-orders.acks=all")], &[]);
    check(&[(".env", "MP_MESSAGING_OUTGOING_A_RETRIES=5")], &[]);
    check(&[(".env", "QUARKUS_HTTP_PORT=80\nKAFKA_ACKS=0")], &["acks .env:2 set KAFKA_ACKS=all"]);
    // Without a sign of Quarkus, the variable is that of some other program.
    assert!(messages(&[(".env", "KAFKA_ACKS=0")]).iter().all(|message| !message.contains("Quarkus")));
}

#[test]
fn dead_letters_have_a_producer_with_the_connectors_default() {
    let text = |rest| format!("IN.a.auto.offset.reset=earliest\nIN.a.failure-strategy=dead-letter-queue\n{rest}");
    check(&[(FILE, &text(""))], &["acks @:2 set IN.a.dead-letter-queue.acks=all"]);
    check(&[(FILE, &text("IN.a.dead-letter-queue.acks=all\nIN.a.acks=0"))], &[]);
    check(&[(FILE, &text("kafka.acks=all"))], &[]);
}

#[test]
fn a_transactional_channel_has_acks_all() {
    assert_eq!(errors(&[(FILE, &channel("OUT.a.transactional.id=t"))]), NONE);
}

#[test]
fn settings_from_elsewhere_are_unread_and_no_default_is_blamed() {
    check(&[(FILE, &channel("OUT.a.kafka-configuration=mine\nkafka.acks=0"))], &["unread @:2"]);
    check(&[(FILE, &channel("quarkus.config.locations=more.properties"))], &["unread @:2"]);
    check(&[(FILE, &channel("quarkus.kubernetes-config.enabled=false"))], &[DEFAULT_ACKS]);
    check(&[(FILE, "OUT.a.connector=${KIND}")], &["unread @:1"]);
    check(&[(FILE, &channel("")), ("application.yaml", "a: [")], &["unread application.yaml:2"]);
}

#[test]
fn a_setting_under_a_wrong_name_is_reported_and_not_used() {
    for key in ["ack", "producer.acks", "enable-idempotence"] {
        check(&[(FILE, &channel(&format!("OUT.a.{key}=all")))], &[DEFAULT_ACKS, "ignored-setting @:2"]);
    }
}

#[test]
fn a_named_file_inherits_from_its_base_but_its_siblings_are_not_reported() {
    let folder = tempfile::tempdir().unwrap();
    for (name, text) in [
        (FILE, channel("OUT.a.acks=all")),
        ("application-qa.properties", full("OUT.b.topic=t")),
        ("application-load.properties", full("OUT.a.acks=0")),
    ] {
        std::fs::write(folder.path().join(name), text).unwrap();
    }
    let lint = |name| lines(&report::lint(&[folder.path().join(name)], &Options::default()).unwrap(), Severity::Error);
    assert_eq!(lint(FILE), NONE);
    let found = lint("application-qa.properties");
    assert!(matches!(&found[..], [one] if one.ends_with("b.acks=all")), "{found:?}");
}

#[test]
fn too_many_profiles_are_unread() {
    let profiles: String = (0..70).map(|nth| format!("%p{nth}.OUT.a.topic=t\n")).collect();
    check(&[(FILE, &channel(&format!("kafka.acks=all\n{profiles}")))], &["unread @:67"]);
}

#[test]
fn kafka_streams_gets_its_own_settings_on_top_of_the_shared_ones() {
    let folder = tempfile::tempdir().unwrap();
    let text = "quarkus.kafka-streams.application-id=sums\nkafka.acks=1\nkafka.replication.factor=1\n\
                kafka-streams.replication.factor=3\nquarkus.kafka-streams.replication.factor=2\n\
                kafka-streams.producer.acks=0\n";
    std::fs::write(folder.path().join(FILE), text).unwrap();
    let clients = super::clients(&Repository::of(&[folder.path().to_owned()]).unwrap(), &mut Found::default());
    let [client] = &clients[..] else { panic!("{} clients", clients.len()) };
    let entries: Vec<_> = client.config.entries.iter().map(|entry| format!("{}={}", entry.key, entry.value)).collect();
    assert!(client.role == Role::Streams);
    assert_eq!(entries, ["replication.factor=3", "acks=1", "producer.acks=0", "application.id=sums"]);
    assert_eq!(client.config.spelling.spell("acks", "all").0, "kafka-streams.acks");
}

#[test]
fn a_file_in_a_config_map_has_defaults_only_if_it_defines_the_channel() {
    let text = full("file: |\n  OUT.a.connector=smallrye-kafka\n  OUT.b.retries=5\n  OUT.c.topic=t\n");
    let outer = Document::of_file("map.yaml".as_ref(), Format::Yaml, &text);
    let mut repository = Repository::default();
    let node = outer.parts[0].get("file").unwrap();
    repository.add(outer.embedded("ConfigMap shop", FILE, Format::Properties, node).into());
    let describe =
        |client: &super::Client| format!("{} {} {}", client.name, client.config.place, client.config.is_partial);
    let clients: Vec<String> = super::clients(&repository, &mut Found::default()).iter().map(describe).collect();
    assert_eq!(clients, ["channel a map.yaml:2 false", "channel b map.yaml:3 true"]);
}

#[test]
fn an_automatic_commit_includes_records_that_smallrye_has_only_fetched() {
    let warnings = |value: &str| {
        let text = full(&format!("IN.a.topic=t\nIN.a.auto.offset.reset=earliest\nIN.a.enable.auto.commit={value}"));
        findings(&[("shop.properties", &text)], Severity::Warning)
    };
    assert_eq!(
        warnings("true"),
        ["early-commit shop.properties:3 set mp.messaging.incoming.a.enable.auto.commit=false"]
    );
    assert_eq!(warnings("false"), NONE);
}

#[test]
fn the_file_of_a_profile_needs_a_base_of_its_type_in_its_folder() {
    let yaml = ("application-prod.yml", "kafka: {acks: all}");
    check(&[(FILE, &channel("")), yaml], &[DEFAULT_ACKS, "ignored-setting application-prod.yml:1"]);
    check(&[(FILE, &channel("")), yaml, ("application.yaml", "")], &[]);
    let base = ("src/main/resources/application.properties", &*channel(""));
    assert_eq!(messages(&[base, ("config/application-prod.properties", "kafka.acks=all")]).len(), 1);
}

#[test]
fn ordinals_and_profiles_combine_as_in_smallrye_config() {
    let (eu, prod) = ("application-eu.properties", "application-prod.properties");
    for (rest, others) in [
        ("quarkus.profile=eu,prod\n%prod.kafka.acks=all", &[("application.yaml", "'%eu': {kafka: {acks: 0}}")][..]),
        ("quarkus.profile=eu,prod", &[(eu, "%prod.kafka.acks=all")]),
        ("config_ordinal=300\nkafka.acks=0", &[(prod, "kafka.acks=all")]),
        ("", &[("application.yaml", "kafka: {acks: all}"), ("application.yml", "kafka: {acks: 0}")]),
        ("quarkus.profile=eu,prod\nquarkus.config.profile.parent=x\n%x.kafka.acks=0\n%eu.kafka.acks=all", &[]),
    ] {
        check(&[&[(FILE, &*channel(rest))], others].concat(), &[]);
    }
    check(&[(FILE, &channel("%eu.kafka.acks=all")), (prod, "quarkus.config.profile.parent=eu")], &[DEFAULT_ACKS]);
}

#[test]
fn a_key_with_several_profiles_has_no_effect_in_the_file_of_a_profile() {
    let prod = ("application-prod.properties", "%prod,eu.kafka.acks=all");
    check(&[(FILE, &channel("")), prod], &[DEFAULT_ACKS, "ignored-setting application-prod.properties:1"]);
}
