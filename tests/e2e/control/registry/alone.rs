//! `bellwether schema-registry`, in a process of its own.

use std::collections::BTreeSet;
use std::process::Command;

use bellwether_workload::launcher::Process;
use bellwether_workload::ports::Ports;
use serde_json::json;

use super::{Registry, start};
use crate::control::raw::{eventually, exchange, request};
use crate::control::{Controlled, TIMEOUT};
use crate::support::{BELLWETHER, bellwether, launch, ready, spawn, stop};

pub(super) fn beside(kafka: &Controlled) -> (Registry, Process) {
    let process =
        launch(Command::new(BELLWETHER).args(["schema-registry", "--listen", "0", "--bootstrap", &kafka.bootstrap]));
    (Registry::of(&process), process)
}

fn from_env(variables: &[(&str, &str)]) -> Command {
    let mut command = Command::new(BELLWETHER);
    command.args(["schema-registry", "--from-env"]).env("SCHEMA_REGISTRY_LISTENERS", "http://127.0.0.1:0");
    command.envs(variables.iter().map(|(name, value)| (format!("SCHEMA_REGISTRY_{name}"), value)));
    command
}

#[test]
fn two_registries_give_out_distinct_ids_and_both_notice_a_reset() {
    let (kafka, inside) = start("");
    let (outside, _process) = beside(&kafka);
    let register =
        |registry: &Registry, prefix| Vec::from_iter((0..20).map(|n| registry.register(&format!("{prefix}{n}"))));
    let (a, b) = std::thread::scope(|scope| {
        let other = scope.spawn(|| register(&outside, "b"));
        (register(&inside, "a"), other.join().unwrap())
    });
    assert_eq!(BTreeSet::from_iter(a.iter().chain(&b)).len(), 40);
    assert_eq!((register(&outside, "a"), register(&inside, "b")), (a, b));
    let last = outside.register("last");
    kafka.post("/reset", json!({}));
    assert_eq!(inside.register("next"), last + 1);
    assert_eq!(outside.subjects(), json!(["next"]));
}

#[test]
fn it_reads_the_variables_of_confluents_image_and_waits_for_its_cluster() {
    let (folder, ports) = (tempfile::tempdir().unwrap(), Ports::reserve(1).unwrap());
    let (file, address) = (folder.path().join("ready"), format!("127.0.0.1:{}", ports.numbers().start));
    let login = |password| {
        let module = "org.apache.kafka.common.security.plain.PlainLoginModule";
        from_env(&[
            ("KAFKASTORE_BOOTSTRAP_SERVERS", &format!("SASL_PLAINTEXT://{address}")),
            ("KAFKASTORE_SASL_MECHANISM", "PLAIN"),
            ("KAFKASTORE_SASL_JAAS_CONFIG", &format!(r#"{module} required username="app" password="{password}";"#)),
            ("SCHEMA_COMPATIBILITY_LEVEL", "full"),
            ("HOST_NAME", "registry.example"),
            ("ACCESS_CONTROL_ALLOW_ORIGIN", "http://localhost:8000"),
            ("ACCESS_CONTROL_ALLOW_METHODS", "GET,PUT"),
            ("COLOUR", "blue"),
        ])
    };
    let process = spawn(login("secret").env("BELLWETHER_READY_FILE", &file));
    eventually(|| process.stderr().contains("waiting for the cluster"));
    assert!(!file.exists());
    let _kafka = Controlled::broker(&["--listen", &address, "--sasl", "PLAIN", "--user", "app:secret"]);
    let mut process = ready(process);
    assert!(process.next_line(TIMEOUT).unwrap().contains("Server started, listening for requests") && file.exists());

    let registry = Registry::of(&process);
    let call = |line, headers: &[&str]| exchange(&registry.0, &request(line, headers, ""));
    assert_eq!(call("GET /config", &["Host: registry.example:8081"]).body["compatibilityLevel"], "FULL");
    let preflight =
        call("OPTIONS /config", &["Origin: http://localhost:8000", "Access-Control-Request-Headers: content-type"]);
    for header in ["origin: http://localhost:8000", "methods: GET,PUT", "headers: content-type"] {
        assert!(
            preflight.status == 200 && preflight.head.contains(&format!("access-control-allow-{header}")),
            "{preflight:?}"
        );
    }
    assert_eq!(call("GET /config", &["Origin: http://localhost:8001"]).status, 403);
    assert!(stop(process).contains("SCHEMA_REGISTRY_COLOUR is ignored"));
    assert_eq!(spawn(&mut login("wrong")).wait(TIMEOUT).unwrap().code(), Some(2));
}

#[test]
fn it_takes_its_login_from_a_jaas_file() {
    let kafka = Controlled::broker(&["--listen", "127.0.0.1:0", "--sasl", "PLAIN", "--user", "app:secret"]);
    let file = tempfile::NamedTempFile::new().unwrap();
    let module = "org.apache.kafka.common.security.plain.PlainLoginModule";
    std::fs::write(&file, format!(r#"KafkaClient {{ {module} required username="app" password="secret"; }};"#))
        .unwrap();
    let process = ready(spawn(&mut from_env(&[
        ("KAFKASTORE_BOOTSTRAP_SERVERS", &format!("SASL_PLAINTEXT://{}", kafka.bootstrap)),
        ("KAFKASTORE_SASL_MECHANISM", "PLAIN"),
        ("OPTS", &format!("-Xmx1g -Djava.security.auth.login.config={}", file.path().display())),
    ])));
    assert_eq!(Registry::of(&process).subjects(), json!([]));
}

#[test]
fn a_variable_that_it_cannot_honour_stops_it_by_name() {
    for (name, value) in [
        ("LISTENERS", "https://127.0.0.1:0"),
        ("AUTHENTICATION_METHOD", "BASIC"),
        ("SSL_CLIENT_AUTHENTICATION", "REQUIRED"),
        ("LEADER_ELIGIBILITY", "false"),
        ("METADATA_ENCODER_SECRET", "secret"),
        ("KAFKA_TRUSTSTORE_PASSWORD", "secret"),
        ("AVRO_COMPATIBILY_LEVEL", "sideways"),
        ("SCHEMA_COMPATIBILITY_LEVEL", "sideways"),
        ("KAFKASTORE_BOOTSTRAP_SERVERS", ""),
    ] {
        let output = from_env(&[(name, value)]).output().unwrap();
        let stderr = String::from_utf8_lossy(&output.stderr);
        let error = stderr.lines().find(|line| line.starts_with("error:"));
        assert!(output.status.code() == Some(2) && error.is_some_and(|line| line.contains(name)), "{output:?}");
    }
}

#[test]
fn a_command_config_adds_to_its_other_settings_for_security() {
    let kafka = Controlled::broker(&["--listen", "127.0.0.1:0", "--sasl", "PLAIN", "--user", "app:secret"]);
    let file = tempfile::NamedTempFile::new().unwrap();
    std::fs::write(&file, "client.id=registry\nsasl.username=app\nsasl.password=overridden\n").unwrap();
    let mut command = from_env(&[
        ("KAFKASTORE_BOOTSTRAP_SERVERS", &format!("SASL_PLAINTEXT://{}", kafka.bootstrap)),
        ("KAFKASTORE_SASL_MECHANISM", "PLAIN"),
        ("KAFKASTORE_SASL_USERNAME", "overridden"),
    ]);
    command.args(["-c", "kafkastore.sasl.password=secret", "--command-config"]).arg(file.path());
    assert_eq!(Registry::of(&launch(&mut command)).subjects(), json!([]));
}

#[test]
fn it_does_not_talk_in_plain_text_to_a_url_with_tls() {
    let variables =
        [("KAFKASTORE_BOOTSTRAP_SERVERS", "SSL://127.0.0.1:0"), ("KAFKASTORE_SECURITY_PROTOCOL", "PLAINTEXT")];
    let output = from_env(&variables).arg("--until-stdin-closes").output().unwrap();
    assert!(String::from_utf8_lossy(&output.stderr).contains("has SSL://, but security.protocol is PLAINTEXT"));
}

#[test]
fn it_does_not_serve_from_a_topic_whose_retention_would_delete_the_schemas() {
    let (kafka, inside) = start("");
    inside.register("first");
    let set_policy = |policy: &str| {
        let alter = format!("tool configs --alter --topic _schemas --add-config cleanup.policy={policy}");
        assert!(bellwether(alter.split(' ').chain(["--bootstrap-server", &kafka.bootstrap])).status.success());
    };
    set_policy("delete");
    let servers = ("KAFKASTORE_BOOTSTRAP_SERVERS", kafka.bootstrap.as_str());
    let waiting = spawn(&mut from_env(&[servers]));
    eventually(|| waiting.stderr().contains("set its cleanup.policy to compact"));
    let unchecked = launch(&mut from_env(&[servers, ("KAFKASTORE_TOPIC_SKIP_VALIDATION", "true")]));
    assert_eq!(Registry::of(&unchecked).subjects(), json!(["first"]));
    set_policy("compact");
    assert_eq!(Registry::of(&ready(waiting)).subjects(), json!(["first"]));
}
