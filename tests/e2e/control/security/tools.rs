//! The proxy, `conform` and `guarantees` with `--command-config`.

use std::process::Command;

use bellwether_wire::messages::SaslHandshakeRequest;
use serde_json::{Value, json};

use super::super::Controlled;
use super::super::client::Client;
use super::{broker, connect, login, refusal, security, write};
use crate::support::{BELLWETHER, bellwether};

/// A broker with TLS and SASL, and a directory with its certificates and the files `java`, `librdkafka` and `wrong`.
fn secured(more: &str) -> (Controlled, tempfile::TempDir) {
    let dir = tempfile::tempdir().unwrap();
    let path = dir.path().display();
    let java = format!(
        "security.protocol=SASL_SSL\nssl.truststore.location={path}/ca.pem\nsasl.mechanism=SCRAM-SHA-256\n\
         sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required \\\n  username=\"app\" password=\"hunter2\";\n"
    );
    let librdkafka = format!(
        "security.protocol=sasl_ssl\nssl.ca.location={path}/ca.pem\nsasl.mechanisms=PLAIN\nsasl.username=app\nsasl.password=hunter2\n"
    );
    for (name, text) in [("wrong", java.replace("hunter2", "hunter22")), ("java", java), ("librdkafka", librdkafka)] {
        std::fs::write(dir.path().join(name), text).unwrap();
    }
    (broker(&format!("--test-certificates {path} --sasl SCRAM-SHA-256,PLAIN --user app:hunter2 --topic t {more}")), dir)
}

#[test]
fn the_proxy_serves_tls_and_passes_logins_through() {
    let (broker, dir) = secured("");
    let path = dir.path().display();
    let flags =
        format!("proxy --bootstrap {} --command-config {path}/java --test-certificates {path}/own", broker.bootstrap);
    let proxy = Controlled::run(Command::new(BELLWETHER).args(flags.split(' ')));
    let tls = |protocol| format!("security.protocol={protocol} ssl.ca.location={path}/own/ca.pem");
    let with = |password| format!("{} {}", login("SCRAM-SHA-256", "app", password), tls("SASL_SSL"));
    let mut client = connect(&proxy.bootstrap, &with("hunter2")).unwrap();
    proxy.fault(json!({"kind": "error", "api": "Produce", "error": "NOT_ENOUGH_REPLICAS", "times": 1}));
    assert_eq!([write(&mut client), write(&mut client)], [19, 0]);
    assert!(refusal(&proxy.bootstrap, &with("other")).contains("Authentication failed"));

    // A client that has not logged in does not inherit the proxy's own login.
    let mut stranger = Client::secured(&proxy.bootstrap, &security(&tls("SSL"))).unwrap();
    stranger.send(9, super::produce(&[0]));
    assert!(stranger.is_closed());
    let mut old = Client::secured(&proxy.bootstrap, &security(&tls("SSL"))).unwrap();
    old.call(0, SaslHandshakeRequest::default().with_mechanism("PLAIN".into()));
    old.stream.write_frame(b"\0app\0hunter2").unwrap();
    assert_eq!((old.stream.read_frame().unwrap().unwrap().len(), write(&mut old)), (0, 0));
    assert_eq!(proxy.call("POST", "/faults", json!({"kind": "expire-credential"})).0, 409);
    assert_eq!(proxy.get("/state")["topics"][0]["name"], "t");
}

/// The exit code, and the outcome of each check of the part `security`.
fn conform(broker: &Controlled, file: &std::path::Path, only: &str) -> (Option<i32>, Vec<String>) {
    let flags = format!(
        "conform --bootstrap {} --command-config {} --only {only} --format json",
        broker.bootstrap,
        file.display()
    );
    let output = bellwether(flags.split(' '));
    let report: Value = serde_json::from_slice(&output.stdout).unwrap();
    let checks = report["checks"]
        .as_array()
        .unwrap()
        .iter()
        .filter(|check| check["id"].as_str().unwrap().starts_with("security."));
    (output.status.code(), checks.map(|check| check["result"].as_str().unwrap().to_owned()).collect())
}

#[test]
fn conform_and_guarantees_log_in_and_a_wrong_password_is_the_users_mistake() {
    let (broker, dir) = secured("-c authorizer.class.name=StandardAuthorizer -c allow.everyone.if.no.acl.found=true");
    let judged = conform(&broker, &dir.path().join("librdkafka"), "security,answers.produce-sequences");
    assert_eq!(judged, (Some(0), vec!["passed".to_owned(); 4]));
    let run = |command, file| {
        bellwether(
            format!("{command} --bootstrap {} --command-config {}/{file}", broker.bootstrap, dir.path().display())
                .split(' '),
        )
    };
    assert!(run("guarantees", "java").status.success());
    for command in ["guarantees", "conform", "proxy --listen 127.0.0.1:0"] {
        let without_tls = bellwether(format!("{command} --bootstrap {}", broker.bootstrap).split(' '));
        assert!(
            without_tls.status.code() == Some(2) && String::from_utf8_lossy(&without_tls.stderr).contains("uses TLS")
        );
        let output = run(command, "wrong");
        let said = String::from_utf8_lossy(&output.stderr);
        assert!(
            output.status.code() == Some(2) && said.contains("Authentication failed") && !said.contains("hunter2"),
            "{said}"
        );
    }
}

#[test]
fn the_suite_notices_a_write_that_is_not_refused_properly() {
    let (broker, dir) = secured("-c authorizer.class.name=StandardAuthorizer -c allow.everyone.if.no.acl.found=true");
    broker.fault(json!({"kind": "error", "api": "Produce", "error": "UNKNOWN_SERVER_ERROR"}));
    assert_eq!(conform(&broker, &dir.path().join("java"), "security.deny-wins"), (Some(1), vec!["failed".to_owned()]));
}
