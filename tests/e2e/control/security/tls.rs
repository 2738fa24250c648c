//! Stores, certificates and their replacement.

use bellwether_security::authority::Authority;
use bellwether_wire::messages::IncrementalAlterConfigsRequest;
use bellwether_wire::messages::incremental_alter_configs_request::{AlterConfigsResource, AlterableConfig};
use serde_json::json;

use super::super::client::Client;
use super::{STORES, broker, connect, eventually, refusal, write};
use crate::support::bellwether;

const SSL: &str = "-c listener.security.protocol.map=PLAINTEXT:SSL --listen localhost:0 --topic t";

#[test]
fn every_format_of_store_serves_both_ends_with_a_version_1_certificate() {
    let keys = [
        "ssl.keystore.location=@/keys.jks ssl.keystore.password=store-secret ssl.key.password=key-secret",
        "ssl.keystore.location=@/keys.p12 ssl.keystore.password=store-secret ssl.keystore.type=JKS",
        "ssl.keystore.location=@/keys-legacy.p12 ssl.keystore.password=store-secret",
    ];
    let pem = ["key.pem", "key-pkcs1.pem", "key-aes.pem", "key-3des.pem"].map(|key| {
        format!("ssl.key.location=@/{key} ssl.certificate.location=@/certificate.pem ssl.key.password=key-secret")
    });
    let trust = ["trust.jks", "trust.p12", "trust-openssl.p12", "ca.pem"]
        .map(|file| format!("ssl.truststore.location=@/{file} ssl.truststore.password=store-secret"));
    for (own, trusted) in keys.iter().zip(&trust) {
        let stores = format!(" {own} {trusted}").replace(' ', " -c ").replace('@', STORES);
        let broker = broker(&format!(
            "{SSL} {stores} -c ssl.client.auth=required -c ssl.principal.mapping.rules=RULE:CN=(.*?),OU=(.*?),.*/$2.$1/L"
        ));
        for (key, trusted) in keys.into_iter().chain(pem.iter().map(String::as_str)).zip(trust.iter().cycle()) {
            let settings = format!("security.protocol=SSL {key} {trusted}").replace('@', STORES);
            assert_eq!(write(&mut connect(&broker.bootstrap, &settings).expect(&settings)), 0);
        }
        assert_eq!(broker.get("/acls")["acls"][0]["principal"], "User:tests.localhost");
        refusal(&broker.bootstrap, &format!("security.protocol=SSL ssl.ca.location={STORES}/ca.pem"));
    }
}

#[test]
fn a_client_checks_the_authority_and_the_host_name() {
    let broker =
        broker(&format!("{SSL} -c ssl.keystore.location={STORES}/keys.p12 -c ssl.keystore.password=store-secret"));
    let (by_address, trusting) = (
        broker.bootstrap.replace("localhost", "127.0.0.1"),
        format!("security.protocol=SSL ssl.ca.location={STORES}/ca.pem"),
    );
    assert!(refusal(&broker.bootstrap, "security.protocol=SSL").contains("UnknownIssuer"));
    assert!(refusal(&by_address, &trusting).contains("NotValidForName"));
    connect(&by_address, &format!("{trusting} ssl.endpoint.identification.algorithm=")).unwrap();
    connect(&broker.bootstrap, &format!("{trusting} ssl.enabled.protocols=TLSv1.2")).unwrap();
    refusal(&broker.bootstrap, "");
}

#[test]
fn a_client_certificate_must_be_current_and_of_the_trusted_authority() {
    let dir = tempfile::tempdir().unwrap();
    let path = dir.path().display();
    let broker = broker(&format!(
        "--test-certificates {path} --nodes 3 --test-cluster --topic t -c authorizer.class.name=StandardAuthorizer"
    ));
    broker.post("/records", json!({"topic": "t", "records": [{"value": "replicated over TLS"}]}));
    let (certificate, key) = Authority::open(dir.path()).unwrap().issue("late", Vec::new(), true).unwrap();
    std::fs::write(dir.path().join("late.pem"), key + &certificate).unwrap();
    let with = |store: &str| {
        format!(
            "security.protocol=SSL ssl.ca.location={path}/ca.pem ssl.keystore.password=store-secret ssl.keystore.location={store}"
        )
    };
    assert_eq!(write(&mut connect(&broker.bootstrap, &with(&format!("{path}/client-store.pem"))).unwrap()), 29);
    assert_eq!(broker.get("/acls")["acls"][0]["principal"], "User:CN=client");
    refusal(&broker.bootstrap, &with(&format!("{path}/late.pem")));
    refusal(&broker.bootstrap, &with(&format!("{STORES}/keys.p12")));
}

#[test]
fn certificates_that_java_accepts_are_accepted_and_the_log_explains_the_others() {
    let stores = format!("-c ssl.keystore.location={STORES}/keys.p12 -c ssl.keystore.password=store-secret");
    let broker = broker(&format!(
        "{SSL} {stores} -c ssl.truststore.location={STORES}/chains/root.pem -c ssl.client.auth=required"
    ));
    let with = |name: &str| {
        format!(
            "security.protocol=SSL ssl.ca.location={STORES}/ca.pem ssl.key.location={STORES}/key.pem \
             ssl.certificate.location={STORES}/chains/{name}.pem"
        )
    };
    for name in ["version-1", "authority"] {
        connect(&broker.bootstrap, &with(name)).expect(name);
    }
    let refused =
        [("by-no-authority", "no valid chain"), ("for-servers", "lacks clientAuth"), ("sha-1", "is signed with SHA-1")];
    refused.iter().for_each(|(name, _)| _ = refusal(&broker.bootstrap, &with(name)));
    // The broker logs a refusal after the client has learned of it, and not at all if it stops first.
    eventually(|| broker.process.stderr().matches("a TLS handshake has failed").count() >= refused.len());
    let log = broker.finish();
    for (name, why) in refused {
        assert!(log.lines().any(|line| line.contains(&format!("CN={name}")) && line.contains(why)), "{name}: {log}");
    }
}

/// Changes the location of a keystore or a truststore of broker 1. Returns the error code.
fn set_store(client: &mut Client, store: &str, path: &str) -> i64 {
    let config = AlterableConfig::default().with_name(format!("listener.name.plaintext.ssl.{store}.location").into());
    let resource = AlterConfigsResource::default().with_resource_type(4).with_resource_name("1".into());
    let resource = resource.with_configs(vec![config.with_value(Some(path.to_owned().into()))]);
    let response = client.call(1, IncrementalAlterConfigsRequest::default().with_resources(vec![resource]));
    response.structs("responses").next().unwrap().int("error_code").unwrap()
}

#[test]
fn the_stores_of_the_inter_broker_listener_must_go_on_trusting_each_other() {
    let dir = tempfile::tempdir().unwrap();
    let path = dir.path().display();
    for (store, authority) in [("first", "ours"), ("second", "ours"), ("foreign", "theirs")] {
        let (certificate, key) = Authority::open(&dir.path().join(authority)).unwrap().for_nodes([]).unwrap();
        std::fs::write(dir.path().join(store), key + &certificate).unwrap();
    }
    let broker =
        broker(&format!("{SSL} -c ssl.keystore.location={path}/first -c ssl.truststore.location={path}/ours/ca.pem"));
    let mut client =
        connect(&broker.bootstrap, &format!("security.protocol=SSL ssl.ca.location={path}/ours/ca.pem")).unwrap();
    let changes = [("keystore", "foreign"), ("truststore", "theirs/ca.pem"), ("keystore", "second")];
    assert_eq!(changes.map(|(store, file)| set_store(&mut client, store, &format!("{path}/{file}"))), [42, 42, 0]);
}

#[test]
fn a_store_is_replaced_while_the_broker_runs_unless_it_is_unusable() {
    let dir = tempfile::tempdir().unwrap();
    let (path, store) = (dir.path().display(), dir.path().join("store.pem"));
    let renew = |authority: &str| {
        let (certificate, key) = Authority::open(&dir.path().join(authority)).unwrap().for_nodes([]).unwrap();
        std::fs::write(&store, key + &certificate).unwrap();
    };
    let trusting = |authority: &str| format!("security.protocol=SSL ssl.ca.location={path}/{authority}/ca.pem");
    renew("old");
    let broker = broker(&format!("{SSL} -c ssl.keystore.location={path}/store.pem"));
    let mut client = connect(&broker.bootstrap, &trusting("old")).unwrap();
    let mut reload = || set_store(&mut client, "keystore", &store.display().to_string());
    std::fs::write(&store, "nothing").unwrap();
    assert_ne!(reload(), 0);
    connect(&broker.bootstrap, &trusting("old")).unwrap();
    renew("new");
    assert_eq!(reload(), 0);
    eventually(|| connect(&broker.bootstrap, &trusting("new")).is_ok());
    refusal(&broker.bootstrap, &trusting("old"));
    assert_eq!(write(&mut client), 0);
}

#[test]
fn security_that_cannot_work_is_refused_without_showing_a_secret() {
    let jks = format!("-c listener.security.protocol.map=PLAINTEXT:SSL -c ssl.keystore.location={STORES}/keys.jks");
    let sasl = "-c listener.security.protocol.map=PLAINTEXT:SASL_PLAINTEXT";
    let dir = tempfile::tempdir().unwrap();
    for (flags, why) in [
        (format!("{jks} -c ssl.keystore.password=hunter2"), "the password is wrong"),
        (format!("{jks} -c ssl.keystore.password=store-secret -c ssl.key.password=hunter2"), "password"),
        (sasl.to_owned(), "GSSAPI"),
        (
            format!(
                "{sasl} -c sasl.enabled.mechanisms=PLAIN -c listener.name.plaintext.plain.sasl.jaas.config=a=hunter2"
            ),
            "sasl.jaas.config",
        ),
        ("--sasl PLAIN --user hunter2".to_owned(), "NAME:PASSWORD"),
        ("--user app:hunter2".to_owned(), "--user needs --sasl"),
        (format!("{jks} -c ssl.keystore.password=store-secret --sasl OAUTHBEARER"), "--sasl would have no effect"),
        (
            format!("{sasl} --sasl OAUTHBEARER --test-certificates {}", dir.path().display()),
            "--test-certificates would have no effect",
        ),
        ("--sasl OAUTHBEARER -c sasl.oauthbearer.jwks.endpoint.url=file:keys".to_owned(), "unsigned tokens would be"),
        (
            "--sasl OAUTHBEARER -c sasl.server.callback.handler.class=org.apache.kafka.Misspelt".to_owned(),
            "org.apache.kafka.Misspelt is not supported",
        ),
        ("--sasl OAUTHBEARER -c sasl.login.class=com.example.Login".to_owned(), "com.example.Login is not supported"),
        ("-c authorizer.class.name=com.example.Authorizer".to_owned(), "cannot be loaded"),
    ] {
        let output = bellwether(format!("broker --listen 127.0.0.1:0 --until-stdin-closes {flags}").split(' '));
        let printed = String::from_utf8_lossy(&output.stderr);
        assert!(
            output.status.code() == Some(2) && printed.contains(why) && !printed.contains("hunter2"),
            "{flags}: {printed}"
        );
    }
}

#[test]
fn a_key_that_is_pasted_without_backslashes_is_not_logged() {
    let (dir, key) = (tempfile::tempdir().unwrap(), std::fs::read_to_string(format!("{STORES}/key.pem")).unwrap());
    std::fs::write(dir.path().join("server.properties"), format!("ssl.keystore.key={key}")).unwrap();
    let log = broker(&format!("--config {}/server.properties", dir.path().display())).finish();
    assert!(
        log.contains("line 2") && key.lines().filter(|line| line.len() == 64).all(|line| !log.contains(line)),
        "{log}"
    );
}

#[test]
fn a_client_with_a_revocation_list_takes_only_a_certificate_that_the_list_clears() {
    let (key, folder) = (std::fs::read_to_string(format!("{STORES}/key.pem")).unwrap(), format!("{STORES}/revocation"));
    let dir = tempfile::tempdir().unwrap();
    let [good, revoked] = ["good.pem", "revoked.pem"].map(|name| {
        let store = dir.path().join(name);
        std::fs::write(&store, key.clone() + &std::fs::read_to_string(format!("{folder}/{name}")).unwrap()).unwrap();
        broker(&format!("{SSL} -c ssl.keystore.location={}", store.display()))
    });
    let trusting = format!("security.protocol=SSL ssl.ca.location={folder}/ca.pem");
    let with = |list| format!("{trusting} ssl.crl.location={folder}/{list}");
    connect(&revoked.bootstrap, &trusting).unwrap();
    connect(&good.bootstrap, &with("list.pem")).unwrap();
    assert!(refusal(&revoked.bootstrap, &with("list.pem")).contains("Revoked"));
    for list in ["list-expired.pem", "list-forged.pem"] {
        assert!(refusal(&good.bootstrap, &with(list)).contains("no current list"), "{list}");
    }
}

#[test]
fn test_certificates_replace_no_file_and_their_own_directory_serves_again() {
    let start = |dir: &std::path::Path| {
        bellwether(
            format!("broker --listen 127.0.0.1:0 --until-stdin-closes --test-certificates {}", dir.display())
                .split(' '),
        )
    };
    let foreign = std::fs::read(format!("{STORES}/ca.pem")).unwrap();
    for name in ["ca.pem", "ca-key.pem", "client.pem", "client-key.pem", "client-store.pem"] {
        let dir = tempfile::tempdir().unwrap();
        std::fs::write(dir.path().join(name), &foreign).unwrap();
        let output = start(dir.path());
        let printed = String::from_utf8_lossy(&output.stderr);
        assert!(output.status.code() == Some(2) && printed.contains(&format!("its {name} is not")), "{printed}");
        assert_eq!(std::fs::read(dir.path().join(name)).unwrap(), foreign);
    }
    let dir = tempfile::tempdir().unwrap();
    std::fs::write(dir.path().join("notes.txt"), "unrelated").unwrap();
    let [first, second] = [(); 2].map(|()| {
        assert!(start(dir.path()).status.success());
        std::fs::read(dir.path().join("client-store.pem")).unwrap()
    });
    assert_eq!(first, second);
}
