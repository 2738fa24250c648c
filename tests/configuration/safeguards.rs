//! A container stops rather than run without a setting for security or for its data, in the manner of
//! [`super::containers`].

use std::fs;

use tempfile::tempdir;

use super::containers::{LISTENER, fails, mount, spawn, start, write};

const AUTHORIZER: &str = "org.apache.kafka.metadata.authorizer.StandardAuthorizer";
const OWN_LISTENER: &str = "listeners=PLAINTEXT://127.0.0.1:0";
const APACHES: &str = "mnt/shared/config";
const BITNAMIS: &str = "bitnami/kafka/config";
const WITH_SASL: &str = "KAFKA_CFG_LISTENERS=PLAINTEXT://127.0.0.1:0,SASL_PLAINTEXT://127.0.0.1:0";
const STORES: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/impl/security/tests/stores");

/// The variables of a listener with TLS, beside one without.
fn with_tls() -> String {
    format!(
        "{LISTENER},SSL://127.0.0.1:0 KAFKA_SSL_KEYSTORE_LOCATION={STORES}/keys.p12 KAFKA_SSL_KEYSTORE_PASSWORD=store-secret"
    )
}

#[test]
fn a_line_of_a_mounted_file_that_cannot_be_honoured_stops_it() {
    for (line, why) in [
        ("authorizer.class.name=com.example.Ldap", "line 2: authorizer.class.name: com.example.Ldap cannot be loaded"),
        ("inter.broker.listener.name=SSL", "there is no advertised listener SSL"),
        ("log.dirs=/a,/b", "line 2: log.dirs: only one directory"),
        ("min.insync.replicas=two", "line 2: min.insync.replicas"),
        ("principal.builder.class=com.example.Builder", "line 2: principal.builder.class"),
        ("listener.name.plaintext.principal.builder.class=com.example.Builder", "only the default is supported"),
        ("listener.name.plaintext.max.connections=few", "line 2: listener.name.plaintext.max.connections"),
    ] {
        for folder in [APACHES, BITNAMIS] {
            let root = tempdir().unwrap();
            mount(&root, folder, &format!("{OWN_LISTENER}\n{line}\n"));
            fails(spawn(&root, LISTENER), why);
        }
    }
}

#[test]
fn a_mounted_file_may_have_unknown_names_and_lines_that_variables_replace() {
    let root = tempdir().unwrap();
    let lines = "broker.id=-1\nnum.partitions=FILLED_IN_LATER\nlog.message.format.version=2.8\nbroker.rack=r\n";
    mount(&root, APACHES, lines);
    let broker = start(&root, &format!("{LISTENER} KAFKA_NUM_PARTITIONS=4"));
    assert_eq!(["num.partitions", "broker.rack"].map(|name| broker.value(name).0.unwrap()), ["4", "r"]);
}

#[test]
fn a_mount_that_has_failed_stops_it() {
    let root = tempdir().unwrap();
    let (empty, missing) = (root.path().join("empty"), root.path().join("missing"));
    fs::create_dir(&empty).unwrap();
    for dir in [empty, missing] {
        fails(spawn(&root, &format!("{LISTENER} KAFKA_MOUNTED_CONF_DIR={}", dir.display())), "KAFKA_MOUNTED_CONF_DIR");
    }
    // Docker mounts a folder in place of a file that the host lacks.
    fs::create_dir_all(root.path().join(APACHES).join("server.properties")).unwrap();
    fails(spawn(&root, LISTENER), "server.properties");
}

#[test]
fn a_protection_in_a_source_that_does_not_apply_stops_it() {
    let root = tempdir().unwrap();
    let plain = format!("{LISTENER} KAFKA_PROCESS_ROLES=broker,controller");
    let leftover = format!("{plain} KAFKA_CFG_AUTHORIZER_CLASS_NAME={AUTHORIZER}");
    fails(spawn(&root, &leftover), "KAFKA_CFG_AUTHORIZER_CLASS_NAME does not apply");

    mount(&root, BITNAMIS, OWN_LISTENER);
    for variable in [WITH_SASL, "KAFKA_CFG_LOG_RETENTION_MS=-1", "KAFKA_CFG_MIN_INSYNC_REPLICAS=2", "KAFKA_LOG_DIRS=/a"]
    {
        let (name, _) = variable.split_once('=').unwrap();
        fails(spawn(&root, variable), &format!("{name} does not apply"));
    }

    mount(&root, APACHES, &format!("authorizer.class.name={AUTHORIZER}"));
    fails(spawn(&root, ""), "line 1: authorizer.class.name does not apply");

    let root = tempdir().unwrap();
    mount(&root, "opt/kafka/config", "listener.security.protocol.map=PLAINTEXT:SASL_SSL");
    fails(spawn(&root, LISTENER), "mount it at /mnt/shared/config/server.properties");
}

#[test]
fn a_source_that_does_not_apply_is_only_a_warning_if_no_protection_is_lost() {
    let root = tempdir().unwrap();
    let sample = "log.dirs=/logs\nlog.retention.hours=168\nlistener.security.protocol.map=C:PLAINTEXT,SSL:SSL\n";
    mount(&root, "etc/kafka", sample);
    mount(&root, BITNAMIS, &format!("{OWN_LISTENER}\nlog.retention.hours=999\n"));
    let harmless = "KAFKA_CFG_LOG_RETENTION_MS=-1 KAFKA_CFG_MIN_INSYNC_REPLICAS=1 KAFKA_CFG_SSL_CLIENT_AUTH=required \
                    KAFKA_LOG_FLUSH_INTERVAL_MESSAGES=9223372036854775807";
    let messages = start(&root, harmless).messages();
    for warning in ["etc/kafka/server.properties is ignored", "KAFKA_CFG_MIN_INSYNC_REPLICAS"] {
        assert!(messages.contains(warning), "{messages}");
    }
}

#[test]
fn a_password_that_is_missing_is_not_replaced_by_a_public_one() {
    let root = tempdir().unwrap();
    write(&root, "empty", "\n");
    let provider = "KAFKA_CONFIG_PROVIDERS=env \
                    KAFKA_CONFIG_PROVIDERS_ENV_CLASS=org.apache.kafka.common.config.provider.EnvVarConfigProvider";
    for (variables, why) in [
        ("KAFKA_CLIENT_PASSWORDS_FILE=hunter2", "KAFKA_CLIENT_PASSWORDS_FILE: cannot read its file"),
        (&format!("KAFKA_CLIENT_PASSWORDS_FILE={}/empty", root.path().display()), "_FILE: it gives no password"),
        ("KAFKA_CLIENT_PASSWORDS=", "KAFKA_CLIENT_PASSWORDS: it gives no password"),
        (&format!("{provider} KAFKA_CLIENT_PASSWORDS=${{env:UNSET}}"), "the variable UNSET is not set"),
        ("KAFKA_DELEGATION_TOKEN_SECRET_KEY=${env:hunter2}", "it names no provider"),
    ] {
        let printed = fails(spawn(&root, &format!("{WITH_SASL} {variables}")), why);
        assert!(!printed.contains("hunter2"), "{printed}");
    }
}

#[test]
fn tls_that_would_be_weaker_than_configured_stops_it() {
    for (variable, why) in [
        ("KAFKA_SSL_CLIENT_AUTH=required", "has no trust store"),
        ("KAFKA_TLS_TYPE=JKS", "has no trust store"),
        ("KAFKA_TLS_TRUSTSTORE_FILE=/missing.jks", "KAFKA_TLS_TRUSTSTORE_FILE: there is no /missing.jks"),
        ("KAFKA_OPTS=-Xmx1g+-Dcom.sun.net.ssl.checkRevocation=true", "KAFKA_OPTS: there is no JVM"),
        ("JAVA_TOOL_OPTIONS=-Djavax.net.ssl.trustStore=/own.jks", "set ssl.truststore.location"),
        ("KAFKA_SSL_ENGINE_FACTORY_CLASS=com.example.Factory", "com.example.Factory is not supported"),
        ("BELLWETHER_ARGS=--listen+127.0.0.1:0", "with a listener without SSL"),
    ] {
        fails(spawn(&tempdir().unwrap(), &format!("{} {variable}", with_tls())), why);
    }
}

#[test]
fn settings_for_tls_are_harmless_without_tls() {
    let variables = "KAFKA_SSL_CLIENT_AUTH=required KAFKA_SSL_ENGINE_FACTORY_CLASS=com.example.Factory \
                     KAFKA_OPTS=-Dcom.sun.net.ssl.checkRevocation=true";
    assert_eq!(start(&tempdir().unwrap(), &format!("{LISTENER} {variables}")).ids(), [1]);
}

#[test]
fn a_script_or_a_command_that_fails_stops_it() {
    let zookeeper = "KAFKA_ZOOKEEPER_CONNECT=127.0.0.1:0 KAFKA_ZOOKEEPER_CONNECTION_TIMEOUT_MS=0";
    for (variables, why) in [
        ("KAFKA_NODE_ID_COMMAND=false", "KAFKA_NODE_ID_COMMAND has failed"),
        ("KAFKA_CONTROLLER_QUORUM_VOTERS_COMMAND=true", "KAFKA_CONTROLLER_QUORUM_VOTERS_COMMAND prints nothing"),
        (&format!("{zookeeper} CUSTOM_INIT_SCRIPT=false"), "CUSTOM_INIT_SCRIPT has failed"),
        ("KAFKA_INITIAL_CONTROLLERS=1@127.0.0.1:1", "KAFKA_INITIAL_CONTROLLERS"),
    ] {
        fails(spawn(&tempdir().unwrap(), &format!("{LISTENER} {variables}")), why);
    }
    let root = tempdir().unwrap();
    write(&root, "docker-entrypoint-initdb.d/users.sh", "exit 1");
    mount(&root, BITNAMIS, OWN_LISTENER);
    fails(spawn(&root, ""), "users.sh has failed");
}

#[test]
fn a_directory_for_the_metadata_alone_stops_a_broker_in_memory() {
    let dir = tempdir().unwrap();
    let setting = format!("metadata.log.dir={}", dir.path().display());
    assert!(super::refusal(&["--listen", "127.0.0.1:0", "-c", &setting]).contains("set log.dirs or --data-dir too"));
}

#[test]
fn init_scripts_do_not_run_again_for_data_that_is_still_there() {
    for (more, expected) in [("", "ran\n"), ("BELLWETHER_IN_MEMORY=true", "ran\nran\n")] {
        let root = tempdir().unwrap();
        write(&root, "docker-entrypoint-initdb.d/count.sh", "echo ran >>$BELLWETHER_DATA_ROOT/runs");
        fs::create_dir_all(root.path().join("bitnami/kafka")).unwrap();
        for _ in 0..2 {
            start(&root, &format!("KAFKA_CFG_LISTENERS=PLAINTEXT://127.0.0.1:0 {more}")).terminate();
        }
        assert_eq!(fs::read_to_string(root.path().join("runs")).unwrap(), expected);
    }
}
