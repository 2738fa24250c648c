//! Kafka's tools manage users, ACLs, quotas and delegation tokens over TLS.

use crate::assert_has;
use crate::support::launch_broker;
use crate::tools::{ACLS, CONFIGS, TOKENS, TOPICS, run};

#[test]
fn a_user_is_created_given_rights_and_logs_in_with_a_delegation_token() {
    let dir = tempfile::tempdir().unwrap();
    let flags = format!(
        "--listen 127.0.0.1:0 --test-certificates {} --sasl SCRAM-SHA-512 --user admin:root -c super.users=User:admin \
         -c authorizer.class.name=StandardAuthorizer -c delegation.token.secret.key=key --topic orders --topic audit",
        dir.path().display()
    );
    let broker = launch_broker(&flags.split(' ').collect::<Vec<_>>());
    let tool = |login: &str, class, arguments: &str| {
        let file = format!(
            "security.protocol=SASL_SSL\nssl.truststore.type=PEM\nssl.truststore.location=ca.pem\nsasl.mechanism=SCRAM-SHA-512\n\
             sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required {login};\n"
        );
        std::fs::write(dir.path().join("client.properties"), file).unwrap();
        run(
            dir.path(),
            class,
            &format!("--bootstrap-server {} --command-config client.properties {arguments}", broker.bootstrap()),
        )
    };
    let (admin, app) = ("username=admin password=root", "username=app password=secret");
    assert_has(&tool(app, TOPICS, "--list").unwrap_err(), &["Authentication failed"]);
    for setting in ["SCRAM-SHA-512=[password=secret]", "producer_byte_rate=1024"] {
        tool(admin, CONFIGS, &format!("--alter --entity-type users --entity-name app --add-config {setting}")).unwrap();
    }
    assert_has(
        &tool(admin, CONFIGS, "--describe --entity-type users").unwrap(),
        &["SCRAM-SHA-512=iterations=4096", "producer_byte_rate=1024"],
    );
    tool(admin, ACLS, "--add --allow-principal User:app --producer --topic orders").unwrap();
    assert_has(&tool(admin, ACLS, "--list").unwrap(), &["name=orders", "principal=User:app, host=*, operation=WRITE"]);
    assert_has(&tool(app, ACLS, "--list").unwrap_err(), &["ClusterAuthorizationException"]);

    let created = tool(app, TOKENS, "--create --max-life-time-period -1").unwrap();
    let row: Vec<_> = created.lines().find(|line| line.contains("User:app User:app")).unwrap().split(' ').collect();
    let token = format!("tokenauth=true username=\"{}\" password=\"{}\"", row[0], row[1]);
    assert_eq!(tool(&token, TOPICS, "--list").unwrap().trim(), "orders");
    assert_has(&tool(app, TOKENS, "--describe --owner-principal User:app").unwrap(), &[row[0]]);
    tool(app, TOKENS, &format!("--renew --renew-time-period -1 --hmac {}", row[1])).unwrap();
    tool(app, TOKENS, &format!("--expire --expiry-time-period -1 --hmac {}", row[1])).unwrap();
    assert_has(&tool(&token, TOPICS, "--list").unwrap_err(), &["Authentication failed"]);
    tool(admin, ACLS, "--remove --force --topic orders").unwrap();
    assert_eq!(tool(app, TOPICS, "--list").unwrap().trim(), "");
}
