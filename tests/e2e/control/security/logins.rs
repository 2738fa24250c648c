//! Mechanisms, sessions, and where users come from.

use std::process::Command;
use std::time::Duration;

use base64::prelude::{BASE64_STANDARD, Engine as _};
use bellwether_security::sasl::scram::Hash;
use bellwether_wire::ResponseKind;
use bellwether_wire::messages::alter_user_scram_credentials_request::ScramCredentialUpsertion;
use bellwether_wire::messages::describe_configs_request::DescribeConfigsResource;
use bellwether_wire::messages::{
    AlterUserScramCredentialsRequest, CreateDelegationTokenRequest, DescribeConfigsRequest,
    DescribeUserScramCredentialsRequest, ExpireDelegationTokenRequest, SaslAuthenticateRequest, SaslHandshakeRequest,
};
use serde_json::{Value, json};

use super::super::Controlled;
use super::super::client::{Client, metadata};
use super::{broker, connect, eventually, login, refusal, write};
use crate::support::{BELLWETHER, run};

/// Logs in on an open connection, and returns the session's lifetime.
fn log_in(client: &mut Client, token: &'static str) -> Result<i64, i64> {
    client.call(1, SaslHandshakeRequest::default().with_mechanism("PLAIN".into()));
    let response = client.call(1, SaslAuthenticateRequest::default().with_auth_bytes(token.into()));
    response.int("error_code").filter(|code| *code != 0).map_or(Ok(response.int("session_lifetime_ms").unwrap()), Err)
}

#[test]
fn each_mechanism_serves_clients_and_nodes_and_no_secret_shows_anywhere() {
    let dir = tempfile::tempdir().unwrap();
    let path = dir.path().display();
    for mechanism in ["PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512", "OAUTHBEARER"] {
        let flags = format!(
            "broker --nodes 2 --test-cluster --test-certificates {path} --sasl {mechanism} --user app:hunter2 --topic t --trace {path}/trace"
        );
        let broker = Controlled::run(Command::new(BELLWETHER).args(flags.split(' ')).env("RUST_LOG", "debug"));
        broker.post("/records", json!({"topic": "t", "records": [{"value": "replicated"}]}));
        let with = |password| {
            format!(
                "{} security.protocol=SASL_SSL ssl.ca.location={path}/ca.pem sasl.oauthbearer.config=principal=app",
                login(mechanism, "app", password)
            )
        };
        if mechanism != "OAUTHBEARER" {
            assert!(refusal(&broker.bootstrap, &with("hunter22")).contains("Authentication failed"));
        }
        let resource = DescribeConfigsResource::default()
            .with_resource_type(4)
            .with_resource_name("1".into())
            .with_configuration_keys(None);
        let request = DescribeConfigsRequest::default().with_resources(vec![resource]).with_include_synonyms(true);
        let configs =
            format!("{:?}", connect(&broker.bootstrap, &with("hunter2")).unwrap().stream.call(4, request).unwrap());
        assert!(configs.contains("ssl.keystore.key"));
        let pages = ["/?view=requests", "/?broker=1", "/requests", "/state", "/metrics"]
            .map(|page| broker.call("GET", page, Value::Null).1.to_string());
        let shown =
            [configs, pages.concat(), broker.finish(), std::fs::read_to_string(dir.path().join("trace")).unwrap()]
                .concat();
        assert!(["hunter2", "PRIVATE KEY", "password=\\\""].iter().all(|secret| !shown.contains(secret)));
    }
}

#[test]
fn a_jaas_file_and_initial_users_secure_the_controllers_listener_too() {
    let dir = tempfile::tempdir().unwrap();
    let jaas = "KafkaServer {\r\n org.apache.kafka.common.security.plain.PlainLoginModule required username=node password=n user_node=n user_app=\"a b\";\r\n\
                org.apache.kafka.common.security.scram.ScramLoginModule required username=node password=s;\r\n};";
    std::fs::write(dir.path().join("jaas.conf"), format!("\u{feff}{jaas}")).unwrap();
    let flags = "broker --nodes 3 --test-cluster --topic t -c listeners=PLAINTEXT://127.0.0.1:0,C://127.0.0.1:0 -c controller.listener.names=C \
                 -c listener.security.protocol.map=PLAINTEXT:SASL_PLAINTEXT,C:SASL_PLAINTEXT -c sasl.enabled.mechanisms=PLAIN,SCRAM-SHA-256 \
                 -c sasl.mechanism.inter.broker.protocol=PLAIN -c sasl.mechanism.controller.protocol=SCRAM-SHA-256 \
                 -c bellwether.initial.scram=SCRAM-SHA-256=[name=node,password=s] -c authorizer.class.name=StandardAuthorizer -c super.users=User:node";
    let options = format!("-Xmx1g -Djava.security.auth.login.config={}/jaas.conf", dir.path().display());
    let broker = Controlled::run(Command::new(BELLWETHER).args(flags.split(' ')).env("KAFKA_OPTS", options));
    broker.post("/records", json!({"topic": "t", "records": [{"value": "replicated"}]}));
    assert_eq!(write(&mut connect(&broker.bootstrap, &login("PLAIN", "app", "a~b")).unwrap()), 29);
    connect(&broker.bootstrap, &login("SCRAM-SHA-256", "node", "s")).unwrap();
}

#[test]
fn a_session_ends_unless_the_same_user_logs_in_again() {
    let broker = broker("--sasl PLAIN --user app:a --user bob:b --topic t -c connections.max.reauth.ms=2000");
    let mut clients = [(); 3].map(|()| Client::connect(&broker.bootstrap));
    clients.iter_mut().for_each(|client| assert_eq!(log_in(client, "\0app\0a"), Ok(2000)));
    std::thread::sleep(Duration::from_millis(2100));
    let [late, renewing, changing] = &mut clients;
    late.send(12, metadata(&[]));
    assert!(late.is_closed());
    assert_eq!((log_in(renewing, "\0app\0a"), write(renewing)), (Ok(2000), 0));
    assert_eq!(log_in(changing, "\0bob\0b"), Err(58));
    assert!(changing.is_closed());
}

#[test]
fn a_stranger_cannot_send_a_large_frame() {
    let broker = broker("--sasl PLAIN --user app:a");
    let mut client = Client::connect(&broker.bootstrap);
    std::io::Write::write_all(&mut client.stream, &(1u32 << 20).to_be_bytes()).unwrap();
    client.stream.wait_closed(Duration::from_secs(20)).unwrap();
}

#[test]
fn a_delegation_token_logs_in_as_its_owner_across_a_restart_until_it_is_ended() {
    let broker = broker("--sasl SCRAM-SHA-512 --user app:a --topic t -c delegation.token.secret.key=key");
    let owner = || connect(&broker.bootstrap, &login("SCRAM-SHA-512", "app", "a")).unwrap();
    let create = CreateDelegationTokenRequest::default().with_max_lifetime_ms(-1);
    let Some(ResponseKind::CreateDelegationToken(token)) = owner().stream.call(2, create.clone()).unwrap() else {
        panic!()
    };
    let options = format!(
        "tokenauth=true~username=\"{}\"~password=\"{}\"",
        &*token.token_id,
        BASE64_STANDARD.encode(&token.hmac)
    );
    let settings = format!(
        "security.protocol=SASL_PLAINTEXT sasl.mechanism=SCRAM-SHA-512 sasl.jaas.config=ScramLoginModule~required~{options};"
    );
    broker.fault(json!({"kind": "restart"}));
    let mut client = connect(&broker.bootstrap, &settings).unwrap();
    assert_eq!((write(&mut client), client.call(2, create).int("error_code")), (0, Some(64)));
    assert_eq!(broker.get("/acls")["acls"][0]["principal"], "User:app");
    owner().call(2, ExpireDelegationTokenRequest::default().with_hmac(token.hmac).with_expiry_time_period_ms(-1));
    eventually(|| connect(&broker.bootstrap, &settings).is_err());
}

/// The release 28c3ce1 wrote the archive, with a SCRAM user "old" whose password was "secret".
#[test]
fn a_scram_user_of_a_release_logs_in_only_after_getting_a_password_again() {
    let dir = tempfile::tempdir().unwrap();
    let archive = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/e2e/control/security/scram-user.tar.gz");
    run(Command::new("tar").args(["-xmzf", archive]).current_dir(dir.path()));
    let broker = broker(&format!("--data-dir {}/data --sasl SCRAM-SHA-256 --user admin:a", dir.path().display()));
    let (mut admin, old) = (
        connect(&broker.bootstrap, &login("SCRAM-SHA-256", "admin", "a")).unwrap(),
        login("SCRAM-SHA-256", "old", "secret"),
    );
    let listed = admin.call(0, DescribeUserScramCredentialsRequest::default().with_users(None));
    assert_eq!(listed.structs("results").next().unwrap().text("user"), Some("old"));
    refusal(&broker.bootstrap, &old);
    let user = ScramCredentialUpsertion::default()
        .with_name("old".into())
        .with_mechanism(1)
        .with_iterations(4096)
        .with_salt("salt".into());
    let user = user.with_salted_password(Hash::Sha256.salted(b"secret", b"salt", 4096).into());
    admin.call(0, AlterUserScramCredentialsRequest::default().with_upsertions(vec![user]));
    eventually(|| connect(&broker.bootstrap, &old).is_ok());
    assert!(broker.finish().contains("kafka-configs.sh --alter"));
}
