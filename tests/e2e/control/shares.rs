//! Share groups at the control address: their state, waits and faults.

use std::ops::RangeInclusive;

use bellwether_client::share::{AcknowledgeType, ShareMember};
use bellwether_client::{Client, ClientConfig, ResponseError};
use serde_json::{Value, json};

use super::application::{LONG, cluster, each};
use super::cluster::{assert_fails, assert_unmet};
use super::{Controlled, TIMEOUT};

/// Fetches until it has records. Returns their offsets and delivery counts.
async fn next(member: &mut ShareMember) -> Vec<(i64, i16)> {
    let fetching = async {
        loop {
            let _ = member.heartbeat().await;
            for node in member.leaders().await {
                if let Some(acquired) = member.fetch(node, &[]).await.unwrap_or_default().acquired.pop() {
                    return acquired.records().unwrap().iter().map(|(offset, count, _)| (*offset, *count)).collect();
                }
            }
            tokio::time::sleep(std::time::Duration::from_millis(5)).await;
        }
    };
    tokio::time::timeout(TIMEOUT, fetching).await.expect("no records")
}

async fn accept(member: &mut ShareMember, first: i64, last: i64) -> Option<ResponseError> {
    acknowledge(member, first..=last, AcknowledgeType::Accept).await
}

async fn acknowledge(
    member: &mut ShareMember,
    offsets: RangeInclusive<i64>,
    kind: AcknowledgeType,
) -> Option<ResponseError> {
    let node = member.sessions()[0];
    member.acknowledge(node, &[(0, offsets, kind)], false).await.unwrap().errors.pop().map(|(_, error)| error)
}

async fn connect(kafka: &Controlled) -> Client {
    let bootstrap: Vec<_> = kafka.bootstrap.split(',').map(String::from).collect();
    Client::connect(&bootstrap, ClientConfig { request_timeout: TIMEOUT, ..ClientConfig::default() }).await.unwrap()
}

/// Writes three records, and returns a member of a new group that holds them.
async fn holder(kafka: &Controlled, id: u128) -> ShareMember {
    kafka.post("/records", json!({"topic": "t", "records": [{"value": "a"}, {"value": "b"}, {"value": "c"}]}));
    kafka.post("/offsets", json!({"group": "g", "topic": "t", "to": "earliest", "share": true}));
    let mut member = ShareMember::new(&connect(kafka).await, "g", "t", id);
    assert_eq!(next(&mut member).await, [(0, 1), (1, 1), (2, 1)]);
    member
}

#[tokio::test]
async fn a_share_group_is_shown_awaited_aged_and_reset() {
    let data = tempfile::tempdir().unwrap();
    let kafka = cluster(1, LONG, &format!("--verify --topic t --data-dir {}", data.path().display()));
    let mut member = holder(&kafka, 1).await;
    kafka.wait(json!({"until": "stable", "group": "g", "members": 1}));
    assert_eq!(accept(&mut member, 1, 1).await, None);
    let group = kafka.get("/state")["groups"][0].take();
    assert_eq!(
        (&group["protocol"], &group["offsets"][0]["committed"], &group["lag"]),
        (&json!("share"), &json!(0), &json!(2))
    );
    assert!(kafka.get("/?group=g").as_str().unwrap().contains("Start offset"));
    assert!(
        kafka
            .get("/metrics")
            .as_str()
            .unwrap()
            .contains("kafka_consumergroup_lag_sum{consumergroup=\"g\",topic=\"t\"} 2")
    );
    let consumed = json!({"until": "consumed", "group": "g", "topic": "t"});
    assert_unmet(&kafka, consumed.clone(), "has a lag");

    kafka.fault(json!({"kind": "jump", "ms": 30_000}));
    assert_eq!(accept(&mut member, 0, 0).await, Some(ResponseError::InvalidRecordState));
    let mut again = Vec::new();
    while again.len() < 2 {
        again.extend(next(&mut member).await);
    }
    again.sort_unstable();
    assert_eq!(again, [(0, 2), (2, 2)]);
    assert_eq!([accept(&mut member, 0, 0).await, accept(&mut member, 2, 2).await], [None, None]);
    assert_eq!(kafka.wait(consumed)["warnings"], json!([]));

    let reset = json!({"group": "g", "topic": "t", "to": "2"});
    assert_fails(&kafka, "/offsets", reset.clone(), 409, "has members");
    kafka.fault(json!({"kind": "end-session", "group": "g"}));
    kafka.post("/offsets", reset);
    assert_eq!(each(&kafka.get("/state")["groups"], "/lag"), json!([1]));

    // With files, a reset deletes the coordinators' topics under the running broker.
    kafka.post("/reset", Value::Null);
    holder(&kafka, 2).await;
    assert_eq!(kafka.get("/verdict")["ok"], true);
}

#[tokio::test]
async fn a_dead_letter_survives_a_restart_of_the_sources_leader() {
    let kafka = cluster(4, LONG, "--verify --topic t:1:1 -c share.coordinator.state.topic.num.partitions=1");
    let configs = json!({"errors.deadletterqueue.group.enable": "true"});
    kafka.post("/topics", json!({"name": "dlq.t", "replicas": 1, "configs": configs}));
    let client = connect(&kafka).await;
    for (topic, node) in [("t", 1), ("dlq.t", 4)] {
        client.reassign(topic, 0, Some(&[node])).await.unwrap();
        kafka.wait(json!({"until": "leader", "topic": topic, "node": node}));
    }
    client.alter_group_config("g", "errors.deadletterqueue.topic.name", Some("dlq.t")).await.unwrap();
    let mut member = holder(&kafka, 1).await;

    kafka.fault(json!({"kind": "stop", "node": 4}));
    assert_eq!(acknowledge(&mut member, 0..=2, AcknowledgeType::Reject).await, Some(ResponseError::RequestTimedOut));
    kafka.fault(json!({"kind": "restart", "node": 1}));
    kafka.delete("/faults");
    kafka.wait(json!({"until": "leader", "topic": "dlq.t"}));

    assert_eq!(next(&mut member).await, [(0, 1), (1, 1), (2, 1)]);
    assert_eq!(acknowledge(&mut member, 0..=2, AcknowledgeType::Reject).await, None);
    assert_eq!(kafka.get("/records?topic=dlq.t&all=true")["records"].as_array().unwrap().len(), 3);
    let verdict = kafka.get("/verdict");
    assert_eq!(verdict["ok"], true, "{verdict}");
}
