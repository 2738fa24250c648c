//! Tests of the encodings of files, from their bytes to the report.

use crate::checks::Severity;
use crate::report::{Options, Report};
use crate::testing::{NONE, as_editors_save, lines, report_of_bytes, utf_16};

fn lint(name: &str, bytes: &[u8]) -> Report {
    report_of_bytes(&[(name, bytes)], &Options::default())
}

fn errors(name: &str, bytes: &[u8]) -> Vec<String> {
    lines(&lint(name, bytes), Severity::Error)
}

#[test]
fn a_brokers_file_has_the_same_errors_in_every_encoding() {
    // A byte-order mark would hide a setting in the first line from Kafka, which is an error of its own.
    let text = "# Kafka\nunclean.leader.election.enable=true\ndefault.replication.factor=3\nmin.insync.replicas=2\n";
    for bytes in as_editors_save(text) {
        let expected = "unclean-election server.properties:2 set unclean.leader.election.enable=false";
        assert_eq!(errors("server.properties", &bytes), [expected], "{bytes:?}");
    }
}

#[test]
fn a_clients_file_has_the_same_errors_in_every_encoding() {
    for bytes in as_editors_save("acks=1\nbootstrap.servers=kafka:9092\n") {
        assert_eq!(errors("producer.properties", &bytes), ["acks producer.properties:1 set acks=all"], "{bytes:?}");
    }
}

#[test]
fn latin_1_does_no_harm_in_a_comment_or_in_an_unused_value() {
    let report =
        lint("producer.properties", b"# f\xfcr alle\nbootstrap.servers=kafka:9092\nacks=all\nclient.id=M\xfcller");
    assert_eq!(report.read.producers, 1);
    assert_eq!(lines(&report, Severity::Error), NONE);
}

#[test]
fn latin_1_in_a_value_that_matters_is_unread() {
    let report = lint("producer.properties", b"bootstrap.servers=kafka:9092\nacks=all\xa0");
    assert_eq!(lines(&report, Severity::Error), ["unread producer.properties:2"]);
    let expected = "acks cannot be read, because the value is not valid UTF-8: save the file as UTF-8, or write the \
                    character as a \\u escape.";
    assert_eq!(report.unread[0].why, expected);
}

#[test]
fn utf_16_without_a_byte_order_mark_is_unread() {
    for byte_order in [u16::to_le_bytes, u16::to_be_bytes] {
        let report = lint("server.properties", &utf_16("min.insync.replicas=1\n", byte_order));
        assert_eq!(lines(&report, Severity::Error), ["unread server.properties:1"]);
        assert!(report.unread[0].why.contains("byte-order mark"), "{:?}", report.unread);
    }
}

#[test]
fn a_binary_file_that_names_no_setting_is_skipped() {
    assert_eq!(errors("data.txt", b"\0\x05Hello"), NONE);
}
