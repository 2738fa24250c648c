//! Tests of Spring Boot's own properties, and what the other tests share.

mod binder;
mod files;

use crate::checks::Severity;
use crate::report::{self, Options};
use crate::testing::{NONE, errors, findings, lines, report};

const FILE: &str = "application.properties";

/// Writes out `K.` and `S.`, the prefixes of Spring for Kafka and of Spring Cloud Stream.
fn long(text: &str) -> String {
    text.replace("K.", "spring.kafka.").replace("S.", "spring.cloud.stream.")
}

fn short(lines: Vec<String>) -> Vec<String> {
    let shorten = |line: String| {
        let line = line.replace("spring.kafka.", "K.").replace("spring.cloud.stream.", "S.");
        line.replace(&format!(" {FILE}:"), " ")
    };
    lines.into_iter().map(shorten).collect()
}

/// The findings for files that use the abbreviations of [`long`]. A place in [`FILE`] is only a line number.
#[track_caller]
fn of_files(files: &[(&str, &str)], least: Severity) -> Vec<String> {
    let texts: Vec<String> = files.iter().map(|(_, text)| long(text)).collect();
    let files: Vec<_> = files.iter().zip(&texts).map(|((name, _), text)| (*name, text.as_str())).collect();
    short(findings(&files, least))
}

#[track_caller]
fn errors_in(text: &str) -> Vec<String> {
    of_files(&[(FILE, text)], Severity::Error)
}

#[track_caller]
fn warnings_in(text: &str) -> Vec<String> {
    of_files(&[(FILE, text)], Severity::Warning)
}

/// The numbers of producers, consumers and topics.
fn counts(text: &str) -> [usize; 3] {
    let read = report(&[(FILE, &long(text))], &Options::default()).read;
    [read.producers, read.consumers, read.topics]
}

/// Checks that each key for `acks` overrides all keys before it, wherever its line stands.
#[track_caller]
fn assert_precedence(keys: &[&str], rest: &str) {
    for (nth, key) in keys.iter().enumerate() {
        let file = |own: &str, others: &str| {
            let lower: String = keys[..nth].iter().map(|lower| format!("{lower}={others}\n")).collect();
            format!("{key}={own}\n{lower}{rest}")
        };
        assert_eq!(errors_in(&file("1", "all")), [format!("acks 1 set {key}=all")]);
        assert_eq!(errors_in(&file("all", "0")), NONE, "{key}");
    }
}

#[test]
fn a_clients_own_properties_override_typed_and_common_ones() {
    assert_precedence(&["K.properties.acks", "K.producer.acks", "K.producer.properties.acks"], "");
}

#[test]
fn names_are_relaxed_but_the_keys_of_a_map_are_not() {
    for key in ["K.consumer.autoOffsetReset", "K.Consumer.auto_offset_reset", "K.properties[auto.offset.reset]"] {
        assert_eq!(warnings_in(&format!("{key}=latest")), [format!("offset-reset 1 set {key}=earliest")]);
        assert_eq!(warnings_in(&format!("{key}=earliest")), NONE);
    }
    let yaml = "spring:\n  kafka:\n    producer:\n      properties:\n        \"[acks]\": 0\n";
    assert_eq!(errors(&[("a.yaml", yaml)]), ["acks a.yaml:5 set spring.kafka.producer.properties.[acks]=all"]);
    let dashes = "K.producer.properties.enable-idempotence=false";
    assert_eq!(warnings_in(dashes), ["ignored-setting 1"]);
}

#[test]
fn a_key_that_spring_does_not_know_changes_nothing() {
    assert_eq!(warnings_in("K.producer.enable.idempotence=false"), ["ignored-setting 1"]);
    assert_eq!(
        warnings_in("K.consumer.auto.offset.reset=earliest"),
        ["offset-reset 1 set K.consumer.auto-offset-reset=earliest", "ignored-setting 1"]
    );
    let passed_on = "K.producer.idempotent=x\nK.producer.enable-idempotence=false\n\
                     K.producer.properties.enable.idempotence=${K.producer.enable-idempotence}";
    assert_eq!(warnings_in(passed_on), ["duplicates 2 set K.producer.enable-idempotence=true"]);
}

#[test]
fn an_acks_of_the_applications_own_is_not_accounted_for() {
    let folder = tempfile::tempdir().unwrap();
    let text =
        long("K.acks=1\napp.kafka.acks=0\nK.properties.acks=0\nK.producer.acks=all\nK.topic.replication-factor=1");
    std::fs::write(folder.path().join(FILE), text).unwrap();
    let mut repository = crate::repository::Repository::of(&[folder.path().to_owned()]).unwrap();
    let understood = crate::readers::read_tools(&mut repository).understood_lines();
    let mut numbers: Vec<usize> = understood.iter().filter_map(|place| place.line).collect();
    numbers.sort_unstable();
    assert_eq!(numbers, [3, 4]);
}

#[test]
fn the_default_isolation_level_overrides_a_common_property() {
    let both = "K.producer.transaction-id-prefix=tx-\nK.consumer.auto-offset-reset=earliest\n";
    let fix = "processed-twice 2 set K.consumer.isolation-level=read_committed";
    assert_eq!(warnings_in(&format!("{both}K.properties.isolation.level=read_committed")), [fix, "ignored-setting 3"]);
    assert_eq!(warnings_in(&format!("{both}K.consumer.isolation-level=READ-COMMITTED")), NONE);
}

#[test]
fn a_finding_stands_at_the_line_that_holds_the_value() {
    assert_eq!(errors_in("K.producer.acks=${ACKS:1}"), ["acks 1 set K.producer.acks=all"]);
    let chain = "K.producer.acks=${ACKS:${app.write-level}}\napp.writeLevel=${level}\nlevel=0";
    assert_eq!(errors_in(chain), ["acks 3 set level=all"]);
    assert_eq!(errors_in("K.producer.acks=${ACKS}\nacks=all"), ["unread 1"]);
    assert_eq!(errors_in("K.producer.acks=${a}\na=${b}\nb=${a}"), ["unread 1"]);
}

#[test]
fn a_client_needs_a_sign() {
    assert_eq!(counts("K.bootstrap-servers=k:9092"), [0, 0, 0]);
    assert_eq!(counts("K.template.default-topic=a"), [1, 0, 0]);
    assert_eq!(counts("K.listener.concurrency=2"), [0, 1, 0]);
    assert_eq!(counts("K.properties.acks=all"), [1, 0, 0]);
}

#[test]
fn spring_boot_before_2_6_has_a_client_that_waits_only_for_the_leader() {
    let with = |build: &str| of_files(&[("build.gradle", build), (FILE, "K.producer.retries=5")], Severity::Error);
    let old = "plugins { id 'org.springframework.boot' version '2.5.4' }\n";
    assert_eq!(with(old), ["acks 1 set K.producer.acks=all"]);
    assert_eq!(with(&old.replace("2.5.4", "2.6.0")), NONE);
    assert_eq!(with(&format!("{old}ext['kafka.version'] = '3.4.0'")), NONE);
    assert_eq!(with("dependencies { implementation 'org.springframework.kafka:spring-kafka' }"), ["unread 1"]);
}

#[test]
fn variables_set_properties_and_repairs_are_variables() {
    let with = |text: &str| findings(&[(".env", text)], Severity::Warning);
    assert_eq!(with("SPRING_KAFKA_PRODUCER_ACKS=${ACKS:-1}"), ["acks .env:1 set SPRING_KAFKA_PRODUCER_ACKS=all"]);
    for name in ["AUTO_OFFSET_RESET", "AUTOOFFSETRESET", "PROPERTIES_AUTO_OFFSET_RESET"] {
        let name = format!("SPRING_KAFKA_CONSUMER_{name}");
        assert_eq!(with(&format!("{name}=latest")), [format!("offset-reset .env:1 set {name}=earliest")]);
    }
    // The application's own files may set what the variables leave out.
    assert_eq!(with("SPRING_KAFKA_CONSUMER_GROUP_ID=a"), NONE);

    let json = "SPRING_APPLICATION_JSON='{\"spring\":{\"kafka.producer.acks\":0}}'\nSPRING_KAFKA_PRODUCER_ACKS=all\n";
    assert_eq!(with(json), ["acks .env:1 set spring.kafka.producer.acks=all"]);
    assert_eq!(with(&format!("spring.kafka.producer.acks=all\n{json}")), NONE);
    assert_eq!(with("SPRING_APPLICATION_JSON=${KAFKA_JSON}"), ["unread .env:1"]);
}

#[test]
fn too_many_profiles_leave_only_their_own_application_unread() {
    let names: Vec<String> = (0..1000).map(|n| format!("p{n}")).collect();
    let profiles = format!("spring.profiles={}\nK.producer.retries=1", names.join(","));
    let other = ("other/application.properties", "S.kafka.binder.brokers=k\nK.producer.enable.idempotence=true");
    let expected = [
        format!("acks {}:1 set S.kafka.binder.required-acks=all", other.0),
        format!("ignored-setting {}:2", other.0),
        format!("unread {FILE}"),
    ];
    assert_eq!(of_files(&[(FILE, &profiles), other], Severity::Warning), expected);
}

#[test]
fn imports_that_multiply_are_unread() {
    let imports = |n: usize| {
        format!("K.producer.acks=all\nspring.config.import={}", vec![format!("{n}.properties"); 9].join(","))
    };
    let mut files: Vec<_> = (0..12).map(|n| (format!("{n}.properties"), imports(n + 1))).collect();
    files.push((FILE.to_owned(), imports(0)));
    let files: Vec<_> = files.iter().map(|(name, text)| (name.as_str(), text.as_str())).collect();
    assert!(of_files(&files, Severity::Error).contains(&format!("unread {FILE}")));
}

#[test]
fn odd_keys_and_expressions_do_no_harm() {
    let deep = format!("spring.profiles={}a{}\nK.producer.acks=0", "(".repeat(2000), ")".repeat(2000));
    assert_eq!(errors_in(&deep), ["acks 2 set K.producer.acks=all", "unread 1"]);
    let odd = "K.[=1\nK.producer.é]].[=1\nS.bindings=1\nS.bindings[].x=1\nS.function.bindings=é\nS.binders.é=1\n\
               spring.profiles.group=a\nspring.profiles.group.a=b\nspring.profiles.group.b=a\nS=1\n\
               spring.config.import=optional:,optional:file:é[,;\nspring.cloud.stream=1\nK.producer.acks=0";
    assert!(errors_in(odd).contains(&"acks 13 set K.producer.acks=all".to_owned()));
}

/// The errors if only one of the files is named.
fn of_one_file(files: &[(&str, &str)], named: &str) -> Vec<String> {
    let folder = tempfile::tempdir().unwrap();
    files.iter().for_each(|(name, text)| std::fs::write(folder.path().join(name), long(text)).unwrap());
    let report = report::lint(&[folder.path().join(named)], &Options::default()).unwrap();
    let prefix = crate::testing::prefix(folder.path());
    short(lines(&report, Severity::Error).iter().map(|line| line.replace(&prefix, "")).collect())
}

#[test]
fn among_spellings_in_one_file_the_canonical_name_and_the_first_key_of_a_map_win() {
    assert_eq!(errors_in("K.producer.acks=1\nK.producer.Acks=all"), ["acks 1 set K.producer.acks=all"]);
    assert_eq!(errors_in("K.properties[acks]=1\nK.properties.acks=all"), ["acks 1 set K.properties[acks]=all"]);
}
