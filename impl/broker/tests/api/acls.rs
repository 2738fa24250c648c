//! A change of the ACLs applies to the next administrative request, whichever broker gets it.

use std::sync::Arc;
use std::time::Duration;

use bellwether_broker::{Config, HostPort, Listener, Node, TraceSink, Voter};
use bellwether_env::sim::{HostId, Latency, World};
use bellwether_env::time;
use bellwether_wire::messages::create_acls_request::AclCreation;
use bellwether_wire::messages::create_partitions_request::CreatePartitionsTopic;
use bellwether_wire::messages::{CreateAclsRequest, CreatePartitionsRequest};
use bellwether_wire::{ResponseError, ResponseKind};

use crate::common::{Client, name};
use crate::offsets_topic::text;

const BROKER_PORT: u16 = 9092;
const CONTROLLER_PORT: u16 = 9093;

fn address(node: i32, port: u16) -> HostPort {
    HostPort { host: HostId(node.unsigned_abs()).name(), port }
}

/// Node 1 is the controller. A resource without ACLs is open to all.
async fn run_node(node_id: i32) {
    let mut config = Config {
        node_id,
        controller: node_id == 1,
        listeners: vec![Listener::plaintext(address(node_id, BROKER_PORT))],
        voters: vec![Voter { id: 1, address: address(1, CONTROLLER_PORT) }],
        ..Config::default()
    };
    config.set("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer").unwrap();
    config.set("allow.everyone.if.no.acl.found", "true").unwrap();
    let _node = Node::start(config, Arc::new(TraceSink::off())).await.unwrap();
    std::future::pending().await
}

/// Reserves a topic for another user.
async fn reserve(client: &Client, topic: &str) {
    let (is_topic, literal, all, allow) = (2, 3, 2, 3);
    let acl = AclCreation::default()
        .with_resource_type(is_topic)
        .with_resource_name(text(topic))
        .with_resource_pattern_type(literal)
        .with_principal(text("User:other"))
        .with_host(text("*"))
        .with_operation(all)
        .with_permission_type(allow);
    let response = client.call(3, CreateAclsRequest::default().with_creations(vec![acl])).await;
    assert!(matches!(response, ResponseKind::CreateAcls(created) if created.results[0].error_code == 0));
}

async fn add_partition(client: &Client, topic: &str) -> Option<ResponseError> {
    let more = CreatePartitionsTopic::default().with_name(name(topic)).with_count(2).with_assignments(None);
    let response = client.call(3, CreatePartitionsRequest::default().with_topics(vec![more])).await;
    let ResponseKind::CreatePartitions(response) = response else { panic!("wrong response") };
    ResponseError::try_from_code(response.results[0].error_code)
}

#[test]
fn another_broker_knows_a_new_acl_at_once() {
    World::run(1, Latency { at_once: 500, most_ms: 50 }, |world| async move {
        for node in [1_i32, 2] {
            drop(world.start(HostId(node.unsigned_abs()), run_node(node)));
        }
        time::sleep(Duration::from_secs(15)).await;
        let first = Client::connect(&address(1, BROKER_PORT)).await;
        let second = Client::connect(&address(2, BROKER_PORT)).await;
        for topic in (0..50).map(|n| format!("t{n}")) {
            assert_eq!(add_partition(&second, &topic).await, Some(ResponseError::UnknownTopicOrPartition));
            reserve(&first, &topic).await;
            assert_eq!(add_partition(&second, &topic).await, Some(ResponseError::TopicAuthorizationFailed));
        }
    });
}
