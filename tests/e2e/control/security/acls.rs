//! The faults on credentials and permissions, the minimal ACLs, and the control address's token.

use std::process::Command;

use base64::prelude::{BASE64_STANDARD, Engine as _};
use bellwether_wire::messages::CreateAclsRequest;
use bellwether_wire::messages::create_acls_request::AclCreation;
use serde_json::{Value, json};

use super::super::Controlled;
use super::super::client::{by_partition, fetch, metadata};
use super::{broker, connect, eventually, login, refusal, write};
use crate::support::{BELLWETHER, bellwether};

#[test]
fn an_expired_credential_ends_sessions_and_logins_of_one_user_until_it_is_cleared() {
    let broker = broker("--sasl PLAIN --user app:a --user bob:b --topic t");
    let [mut app, mut bob] = [("app", "a"), ("bob", "b")]
        .map(|(user, password)| connect(&broker.bootstrap, &login("PLAIN", user, password)).unwrap());
    let fault = broker.fault(json!({"kind": "expire-credential", "user": "app"}));
    app.send(12, metadata(&[]));
    assert!(app.is_closed() && write(&mut bob) == 0);
    assert!(refusal(&broker.bootstrap, &login("PLAIN", "app", "a")).contains("Authentication failed"));
    assert_eq!(broker.clear(&fault)["struck"], 2);
    connect(&broker.bootstrap, &login("PLAIN", "app", "a")).unwrap();
}

#[test]
fn a_withdrawn_permission_is_denied_and_the_least_acls_are_listed() {
    let broker = broker("--sasl PLAIN --user it's:a --topic t");
    let mut app = connect(&broker.bootstrap, &login("PLAIN", "it's", "a")).unwrap();
    let fault =
        broker.fault(json!({"kind": "withdraw-permission", "user": "it's", "topic": "t", "operation": "Write"}));
    let id = app.topic_id("t");
    assert_eq!(
        (write(&mut app), by_partition(&app.call(13, fetch(id, &[0])), "error_code")[0].1, app.end(0)),
        (29, 0, 0)
    );
    assert!(broker.get("/?view=requests").as_str().unwrap().contains("--operation Write --topic t"));
    assert_eq!(broker.clear(&fault)["struck"], 1);
    assert_eq!(write(&mut app), 0);
    let listed = String::from_utf8(bellwether(["fault", "acls", "--control", &broker.control]).stdout).unwrap();
    assert_eq!(
        listed,
        ["Read", "Write"]
            .map(|operation| format!("--add --allow-principal 'User:it'\\''s' --operation {operation} --topic t\n"))
            .concat()
    );
    broker.post("/reset", json!({}));
    assert_eq!(broker.get("/acls")["acls"], json!([]));
}

#[test]
fn an_acl_outlasts_a_restart() {
    let broker = broker(
        "--sasl PLAIN --user app:a --user admin:b --topic t -c authorizer.class.name=StandardAuthorizer -c super.users=User:admin",
    );
    let app = || connect(&broker.bootstrap, &login("PLAIN", "app", "a")).unwrap();
    assert_eq!(write(&mut app()), 29);
    let acl =
        AclCreation::default().with_resource_type(2).with_resource_name("t".into()).with_principal("User:app".into());
    let request = CreateAclsRequest::default()
        .with_creations(vec![acl.with_host("127.0.0.1".into()).with_operation(4).with_permission_type(3)]);
    connect(&broker.bootstrap, &login("PLAIN", "admin", "b")).unwrap().call(3, request);
    eventually(|| write(&mut app()) == 0);
    broker.fault(json!({"kind": "kill"}));
    broker.delete("/faults");
    broker.wait(json!({"until": "leader", "topic": "t"}));
    assert_eq!(write(&mut app()), 0);
}

#[test]
fn a_control_address_with_a_token_serves_only_its_health_without_it() {
    let variable = "BELLWETHER_CONTROL_TOKEN";
    let broker = Controlled::run(Command::new(BELLWETHER).arg("broker").env(variable, "to:ken"));
    assert_eq!(
        ["/health", "/state", "/", "/metrics"].map(|path| broker.call("GET", path, Value::Null).0),
        [200, 401, 401, 401]
    );
    let status = |header: String| {
        broker
            .agent
            .get(format!("http://{}/state", broker.control))
            .header("authorization", header)
            .call()
            .unwrap()
            .status()
            .as_u16()
    };
    let basic = |pair| format!("Basic {}", BASE64_STANDARD.encode(pair));
    assert_eq!(
        ["Bearer to:ken".into(), basic("any:to:ken"), "Bearer to".into(), basic("to:ken")].map(status),
        [200, 200, 401, 401]
    );
    let list = |token| {
        Command::new(BELLWETHER)
            .args(["fault", "list", "--control", &broker.control])
            .env(variable, token)
            .output()
            .unwrap()
            .status
            .code()
    };
    assert_eq!(["to:ken", ""].map(list), [Some(0), Some(2)]);
}
