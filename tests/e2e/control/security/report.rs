//! What the report for a failed test says of refused connections and permissions.

use serde_json::json;

use super::super::report::assert_cause;
use super::{broker, connect, login, refusal, write};

#[test]
fn a_refused_login_is_the_cause_and_no_password_is_shown() {
    let kafka = broker("--sasl PLAIN --user app:secret --topic t");
    refusal(&kafka.bootstrap, &login("PLAIN", "app", "hunter2"));
    assert_cause(&kafka, &["failed to log in", "Invalid username or password"]);
    assert!(!kafka.get("/timeline").to_string().contains("hunter2"));
    kafka.post("/reset", json!({}));
    refusal(&kafka.bootstrap, &login("SCRAM-SHA-256", "app", "secret"));
    assert_cause(&kafka, &["chose the SASL mechanism SCRAM-SHA-256, not one of PLAIN"]);
    kafka.post("/reset", json!({}));
    let mut anonymous = connect(&kafka.bootstrap, "").unwrap();
    anonymous.send(9, super::produce(&[0]));
    assert_cause(&kafka, &["did not log in"]);
}

#[test]
fn the_wrong_security_protocol_is_the_cause_but_a_probe_of_the_port_is_none() {
    let certificates = tempfile::tempdir().unwrap();
    let kafka = broker(&format!("--test-certificates {}", certificates.path().display()));
    drop(std::net::TcpStream::connect(&kafka.bootstrap).unwrap());
    let with_tls = format!("security.protocol=SSL ssl.ca.location={}", certificates.path().join("ca.pem").display());
    connect(&kafka.bootstrap, &with_tls).unwrap();
    assert_eq!(kafka.get("/timeline")["causes"], json!([]));
    refusal(&kafka.bootstrap, "");
    assert_cause(&kafka, &["sent plain text, but the listener needs TLS"]);

    let plain = broker("");
    refusal(&plain.bootstrap, &with_tls);
    assert_cause(&plain, &["began a TLS handshake, but the listener is plain text"]);
}

#[test]
fn a_denied_permission_is_the_cause_with_the_acl_that_grants_it() {
    let authorizer = "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer";
    let kafka = broker(&format!("--sasl PLAIN --user app:secret --topic t -c {authorizer}"));
    assert_eq!(write(&mut connect(&kafka.bootstrap, &login("PLAIN", "app", "secret")).unwrap()), 29);
    assert_cause(&kafka, &["User:app was denied", "--allow-principal User:app --operation Write --topic t"]);
}
