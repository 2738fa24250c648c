//! The proxy, `conform` and `guarantees` with `--command-config`.

use std::process::{Command, Stdio};

use bellwether_control::TOKEN_VARIABLE;
use bellwether_wire::messages::SaslHandshakeRequest;
use serde_json::{Value, json};

use super::super::client::Client;
use super::super::{Controlled, TIMEOUT};
use super::{broker, connect, login, refusal, security, write};
use crate::support::{BELLWETHER, PROCESS_TIMEOUT, bellwether, launch, spawn};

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
    let proxy = Controlled::run(Command::new(BELLWETHER).args(flags.split(' ')).env(TOKEN_VARIABLE, "secret"));
    let proxy = proxy.with_token("secret");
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

/// A broker that has `ssl.client.auth` set like this, and lets only the client certificate write. The directory has the
/// file `certificate`.
fn asking_for_certificates(how: &str) -> (Controlled, tempfile::TempDir) {
    let dir = tempfile::tempdir().unwrap();
    let path = dir.path().display();
    let settings = format!(
        "security.protocol=SSL\nssl.ca.location={path}/ca.pem\nssl.certificate.location={path}/client.pem\n\
         ssl.key.location={path}/client-key.pem\n"
    );
    std::fs::write(dir.path().join("certificate"), settings).unwrap();
    let acls = "-c authorizer.class.name=StandardAuthorizer -c super.users=User:CN=client";
    (broker(&format!("--test-certificates {path} -c ssl.client.auth={how} {acls} --topic t")), dir)
}

/// A proxy with the settings in this file, and without a token.
fn proxy_with(broker: &Controlled, file: std::path::PathBuf) -> Command {
    let mut command = Command::new(BELLWETHER);
    command.args(["proxy", "--bootstrap", &broker.bootstrap, "--listen", "127.0.0.1:0", "--command-config"]).arg(file);
    command.env(TOKEN_VARIABLE, " ").stdin(Stdio::piped());
    command
}

/// The message of a command that must end as wrong usage, and not become ready.
#[track_caller]
fn refused_start(command: &mut Command) -> String {
    let mut process = spawn(command);
    assert!(process.wait_ready(PROCESS_TIMEOUT).is_err(), "it has started");
    assert_eq!(process.wait(PROCESS_TIMEOUT).unwrap().code(), Some(2));
    process.stderr()
}

#[test]
fn a_proxy_with_a_login_or_a_certificate_has_no_control_address_without_a_token() {
    for ((broker, dir), file) in [(secured(""), "java"), (asking_for_certificates("requested"), "certificate")] {
        let proxy = || proxy_with(&broker, dir.path().join(file));
        let error = refused_start(proxy().args(["--control", "0"]));
        assert!(error.contains(TOKEN_VARIABLE), "{error}");

        let embedded = Controlled::run(proxy().arg("--embedded"));
        let paths = ["/records?topic=t&partition=0", "/state", "/", "/metrics"];
        assert_eq!(paths.map(|path| embedded.call("GET", path, Value::Null).0), [401; 4]);
        let token = embedded.process.ready_line().unwrap().split_once(" token=").unwrap().1.to_owned();
        let embedded = embedded.with_token(&token);
        assert_eq!(paths.map(|path| embedded.call("GET", path, Value::Null).0), [200; 4]);
        assert!(!embedded.finish().contains(&token));
    }
}

#[test]
fn clients_get_the_certificate_of_the_proxy_only_on_request() {
    let (broker, dir) = asking_for_certificates("requested");
    let proxy = || proxy_with(&broker, dir.path().join("certificate"));
    let (plain, lending) = (launch(&mut proxy()), launch(proxy().arg("--lend-certificate")));
    assert_eq!(write(&mut Client::connect(plain.bootstrap())), 29, "TOPIC_AUTHORIZATION_FAILED");
    assert_eq!(write(&mut Client::connect(lending.bootstrap())), 0);
}

#[test]
fn a_proxy_that_no_client_could_use_names_the_option_that_lends_its_certificate() {
    let (broker, dir) = asking_for_certificates("required");
    let proxy = || proxy_with(&broker, dir.path().join("certificate"));
    let error = refused_start(&mut proxy());
    assert!(error.contains("requires a certificate") && error.contains("--lend-certificate"), "{error}");
    assert_eq!(write(&mut Client::connect(launch(proxy().arg("--lend-certificate")).bootstrap())), 0);

    let (broker, dir) = secured("");
    let error = refused_start(proxy_with(&broker, dir.path().join("java")).arg("--lend-certificate"));
    assert!(error.contains("has no client certificate"), "{error}");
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
        let printed = String::from_utf8_lossy(&output.stderr);
        assert!(
            output.status.code() == Some(2)
                && printed.contains("Authentication failed")
                && !printed.contains("hunter2"),
            "{printed}"
        );
    }
}

#[test]
fn the_suite_notices_a_write_that_is_not_refused_properly() {
    let (broker, dir) = secured("-c authorizer.class.name=StandardAuthorizer -c allow.everyone.if.no.acl.found=true");
    broker.fault(json!({"kind": "error", "api": "Produce", "error": "UNKNOWN_SERVER_ERROR"}));
    assert_eq!(conform(&broker, &dir.path().join("java"), "security.deny-wins"), (Some(1), vec!["failed".to_owned()]));
}

#[test]
fn every_command_refuses_a_clients_setting_that_it_cannot_honour() {
    let (broker, dir) = secured("");
    let (file, usual) = (dir.path().join("stricter"), std::fs::read_to_string(dir.path().join("librdkafka")).unwrap());
    let by_token = "sasl.mechanisms=OAUTHBEARER\nsasl.oauthbearer.config=principal=app";
    for lines in [
        "ssl.crl.location=missing.pem",
        "ssl.curves.list=P-384",
        "ssl.sigalgs.list=ECDSA+SHA384",
        "ssl.cipher.suites=HIGH:!AES128",
        "ssl.providers=fips",
        "ssl.engine.factory.class=com.example.Pinning",
        "ssl.trustmanager.algorithm=Spiffe",
        "sasl.login.callback.handler.class=com.example.Vault",
        &format!("sasl.oauthbearer.assertion.file=assertion\n{by_token}"),
    ] {
        std::fs::write(&file, format!("{usual}{lines}\n")).unwrap();
        let (name, _) = lines.split_once('=').unwrap();
        for command in [
            "guarantees --bootstrap",
            "conform --only security --bootstrap",
            "proxy --listen 127.0.0.1:0 --bootstrap",
            "schema-registry --listen 0 --bootstrap",
            "tool topics --list --bootstrap-server",
        ] {
            let line = format!("{command} {} --command-config {}", broker.bootstrap, file.display());
            let mut process = spawn(Command::new(BELLWETHER).args(line.split(' ')));
            while process.next_line(TIMEOUT).is_ok() {}
            let has_failed = process.wait(TIMEOUT).is_ok_and(|status| !status.success());
            let printed = process.stdout().concat() + &process.stderr();
            assert!(has_failed && printed.contains(&format!("{name}: ")), "{command}: {name}: {printed}");
        }
    }
}

#[test]
fn the_tools_refuse_variables_for_security_that_they_cannot_honour() {
    let (broker, dir) = secured("");
    let topics = format!("topics --list --command-config {}/java --bootstrap-server", dir.path().display());
    for (tool, name, value) in [
        (topics.as_str(), "KAFKA_OPTS", "-Dcom.sun.net.ssl.checkRevocation=true"),
        ("rpk topic list --brokers", "RPK_TLS_ENABLED", "true"),
    ] {
        let line = format!("tool {tool} {}", broker.bootstrap);
        let output = Command::new(BELLWETHER).args(line.split(' ')).env(name, value).output().unwrap();
        let printed = String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into_owned();
        assert!(!output.status.success() && printed.contains(name), "{printed}");
    }
}
