//! Tests of .NET's configuration.

use crate::checks::Severity;
use crate::report::{Options, lint};
use crate::testing::{NONE, errors, findings, report};

/// A file with these members at a path. Each member has a line of its own, starting with line 2.
fn json(path: &str, members: &[&str]) -> String {
    let opening: String = path.split(':').map(|key| format!("{{\"{key}\": ")).collect();
    format!("{opening}{{\n{}\n}}{}", members.join(",\n"), "}".repeat(path.split(':').count()))
}

/// The errors and warnings, with only the line of each place.
fn warnings(text: &str) -> Vec<String> {
    let found = findings(&[("appsettings.json", text)], Severity::Warning);
    found.iter().map(|line| line.replace(" appsettings.json", "")).collect()
}

const SERVERS: &str = r#""BootstrapServers": "a:9092""#;
/// With several requests in flight, librdkafka's idempotent producer gets a warning.
const IDEMPOTENT: &str = r#""EnableIdempotence": "True", "MaxInFlight": 1"#;

#[test]
fn acks_is_read_as_a_name_in_any_case_or_as_a_number() {
    for (member, repair) in [
        (r#""Acks": "Leader""#, Some("Acks=All")),
        (r#""acks": "none""#, Some("acks=All")),
        (r#""Acks": 1"#, Some("Acks=-1")),
        (r#""Acks": "All""#, None),
        (r#""Acks": -1"#, None),
        (r#""Acks": null"#, None),
    ] {
        let expected = repair.map(|repair| format!("acks appsettings.json:3 set Bus:Orders:{repair}"));
        assert_eq!(errors(&[("appsettings.json", &json("Bus:Orders", &[SERVERS, member]))]), expected.as_slice());
    }
}

#[test]
fn a_value_that_cannot_be_resolved_is_unread_and_causes_no_finding() {
    assert_eq!(warnings(&json("Kafka", &[IDEMPOTENT, r##""Acks": "#{Acks}#""##])), ["unread:3"]);
    assert_eq!(warnings(&json("Kafka", &[r#""EnableIdempotence": "${ON}""#])), ["unread:2"]);
}

#[test]
fn the_applications_own_settings_are_read_in_a_file_of_one_line() {
    for other in [SERVERS, r#""Acks": "All""#] {
        let text = json("Kafka", &[other, r#""Out": {"RequiredAcks": "Leader"}"#]).replace('\n', "");
        assert_eq!(errors(&[("appsettings.json", &text)]), ["acks appsettings.json:1 set Kafka.Out.RequiredAcks=All"]);
    }
}

#[test]
fn librdkafkas_defaults_apply_and_the_repairs_remove_the_warnings() {
    assert_eq!(
        warnings(&json("Producer", &[SERVERS])),
        ["duplicates:1 set Producer:EnableIdempotence=true and Producer:MaxInFlight=1"]
    );
    assert_eq!(warnings(&json("Producer", &[SERVERS, IDEMPOTENT])), NONE);
    assert_eq!(
        warnings(&json("Producer", &[SERVERS, r#""EnableIdempotence": true"#])),
        ["client-defect:3 set Producer:MaxInFlight=1"]
    );
    let consumer = |more: &[&str]| warnings(&json("In", &[&[SERVERS, r#""GroupId": "g""#], more].concat()));
    assert_eq!(
        consumer(&[]),
        [
            "early-commit:1 set In:EnableAutoOffsetStore=false (store each offset after processing)",
            "offset-reset:1 set In:AutoOffsetReset=Earliest"
        ]
    );
    assert_eq!(consumer(&[r#""EnableAutoOffsetStore": false"#, r#""AutoOffsetReset": "Earliest""#]), NONE);
    assert_eq!(
        consumer(&[r#""EnableAutoCommit": false"#, r#""AutoOffsetReset": 0"#]),
        ["offset-reset:5 set In:AutoOffsetReset=1"]
    );
    assert_eq!(consumer(&[r#""EnableAutoCommit": false"#, r#""AutoOffsetReset": 1"#]), NONE);
}

#[test]
fn a_consumers_section_has_no_producer_although_it_can_have_acks() {
    let members = [r#""Acks": "Leader""#, r#""EnableAutoCommit": false"#, r#""AutoOffsetReset": "Error""#];
    assert_eq!(warnings(&json("Kafka:Consumer", &members)), NONE);
    assert_eq!(warnings(&json("Kafka:Consumer:Retry", &members[..1]))[0], "acks:2 set Kafka:Consumer:Retry:Acks=All");
}

#[test]
fn a_dictionary_has_librdkafkas_keys_and_values() {
    assert_eq!(
        warnings(&json("Out", &[r#""bootstrap.servers": "a""#, r#""request.required.acks": "1""#])),
        [
            "acks:3 set Out:request.required.acks=all",
            "duplicates:1 set Out:enable.idempotence=true and Out:max.in.flight.requests.per.connection=1"
        ]
    );
}

#[test]
fn defaults_are_not_blamed_if_code_builds_the_settings() {
    let own_class = [SERVERS, r#""Topic": "t""#, r#""Acks": "Leader""#];
    assert_eq!(warnings(&json("Kafka", &own_class)), ["acks:4 set Kafka:Acks=All"]);
    let nested =
        [r#""GroupId": "g""#, r#""EnableAutoCommit": false"#, r#""Consumer": {"AutoOffsetReset": "Earliest"}"#];
    assert_eq!(warnings(&json("Kafka", &nested)), NONE);
}

#[test]
fn an_environment_inherits_from_the_base_and_overrides_it() {
    let base = json("Kafka:Producer", &[SERVERS, r#""Acks": "All""#, IDEMPOTENT]);
    let production = "{\n\"kafka:producer:acks\": \"Leader\"}";
    let files = [("appsettings.json", &*base), ("appsettings.Production.json", production)];
    assert_eq!(errors(&files), ["acks appsettings.Production.json:2 set kafka:producer:acks=All"]);
    // Only the base switches idempotence on.
    let found = findings(&files, Severity::Warning);
    assert!(found[1].starts_with("invalid-producer appsettings.json:4"), "{found:?}");
    assert_eq!(report(&files, &Options::default()).read.producers, 2);
}

#[test]
fn a_named_file_of_an_environment_gets_findings_only_for_what_it_inherits() {
    let folder = tempfile::tempdir().unwrap();
    let base = "{\"Kafka\": {\"A\": {\"Acks\": \"Leader\"},\n\"B\": {\"Acks\": \"Leader\"}}}";
    std::fs::write(folder.path().join("appsettings.json"), base).unwrap();
    let path = folder.path().join("appsettings.Test.json");
    std::fs::write(&path, json("Kafka:B", &[SERVERS])).unwrap();
    let report = lint(&[path], &Options::default()).unwrap();
    let errors = report.findings.iter().filter(|finding| finding.severity == Severity::Error);
    let places: Vec<_> = errors.map(|one| (one.place.file.ends_with("/appsettings.json"), one.place.line)).collect();
    assert_eq!(places, [(true, Some(2))]);
}

#[test]
fn variables_override_settings_that_live_elsewhere() {
    assert_eq!(
        findings(&[(".env", "PORT=1\nKafka__Producer__Acks=Leader\n")], Severity::Warning),
        ["acks .env:2 set Kafka__Producer__Acks=All"]
    );
    assert_eq!(findings(&[(".env", "In__BootstrapServers=a\nIn__GroupId=g\n")], Severity::Warning), NONE);
}

#[test]
fn aspire_binds_the_shared_section_before_that_of_a_connection() {
    let aspire = |members: &[&str]| warnings(&json("Aspire:Confluent:Kafka:Producer", members));
    let named = r#""orders": {"Config": {"Acks": "All"}}"#;
    assert_eq!(aspire(&[&format!(r#""Config": {{{IDEMPOTENT}}}"#), named]), NONE);
    let section = "Aspire:Confluent:Kafka:Producer:orders:Config";
    assert_eq!(
        aspire(&[r#""DisableMetrics": true"#, named]),
        [format!("duplicates:3 set {section}:EnableIdempotence=true and {section}:MaxInFlight=1")]
    );
    assert!(aspire(&[r#""consumer-log": {"Config": {"Acks": "None"}}"#])[0].starts_with("acks:2"));
    assert_eq!(aspire(&[r#""Acks": "Leader""#]), ["ignored-setting:2"]);
}

#[test]
fn other_sections_with_such_keys_are_left_alone() {
    let text = r#"{"Logging": {"Kafka": "Debug"}, "Sql": {"IsolationLevel": "Snapshot"}, "Sonar": {"GroupId": "g"}}"#;
    let report = report(&[("appsettings.json", text)], &Options::default());
    assert!(report.read.files.is_empty() && report.unread.is_empty());
}
