//! Whom the verdict blames when a partition has two owners: the application, or the broker.

use std::collections::BTreeMap;
use std::time::{Duration, Instant};

use bellwether_client::raw::RawConnection;
use bellwether_client::{Member, MemberConfig, Protocol};
use bellwether_wire::coordinator::ConsumerAssignment;
use bellwether_wire::messages::join_group_request::JoinGroupRequestProtocol;
use bellwether_wire::messages::sync_group_request::SyncGroupRequestAssignment;
use bellwether_wire::messages::{JoinGroupRequest, SyncGroupRequest};
use bellwether_wire::{ResponseKind, StrBytes};
use bytes::Bytes;
use serde_json::{Value, json};

use super::application::{Application, LONG, cluster, each};
use super::{Controlled, TIMEOUT};

fn member(app: &Application, group: &str, protocol: Protocol) -> Member {
    let config = MemberConfig {
        group: group.into(),
        topic: "t".into(),
        protocol,
        instance: None,
        session_timeout: TIMEOUT,
        rebalance_timeout: TIMEOUT,
        heartbeat: Duration::from_millis(50),
    };
    Member::new(&app.client, config)
}

/// Sends heartbeats until the member has this epoch or generation.
async fn reach(member: &mut Member, epoch: i32) {
    let deadline = Instant::now() + TIMEOUT;
    while member.beat().await.is_err() || member.epoch() < epoch {
        assert!(Instant::now() < deadline, "{} stays in epoch {}", member.name(), member.epoch());
        tokio::time::sleep_until(member.due()).await;
    }
}

/// The findings of a verdict that does not blame the broker, each as its kind, client and partition.
#[track_caller]
fn findings(kafka: &Controlled) -> Vec<Value> {
    let verdict = kafka.get("/verdict");
    assert_eq!((&verdict["ok"], each(&verdict["violations"], "/id")), (&json!(true), json!([])), "{verdict:#}");
    let short = |found: &Value| json!([found["kind"], found["client_id"], found["partition"]]);
    verdict["application"].as_array().unwrap().iter().map(short).collect()
}

#[test]
fn a_commit_for_the_partition_of_another_member_is_the_fault_of_the_application() {
    for protocol in [Protocol::Classic, Protocol::Consumer] {
        let kafka = cluster(1, LONG, "--topic t:2 --verify");
        let (app, other) = (Application::new(&kafka, "former"), Application::new(&kafka, "owner"));
        let (mut former, mut owner) = (member(&app, "g", protocol), member(&other, "g", protocol));
        let commit = |member: &mut Member, partition, offset| {
            let (_, errors) =
                app.runtime.block_on(member.commit(member.epoch(), &BTreeMap::from([(partition, offset)]))).unwrap();
            assert_eq!(errors[&partition], None);
        };
        app.runtime.block_on(async {
            app.client.refresh(&["t"]).await.unwrap();
            reach(&mut former, 1).await;
        });
        [0, 1].into_iter().for_each(|partition| commit(&mut former, partition, 1));
        let next = former.epoch() + 1;
        app.runtime.block_on(async {
            tokio::join!(reach(&mut former, next), reach(&mut owner, next));
            owner.beat().await.unwrap();
        });
        // In both protocols, the first member keeps the first partition.
        commit(&mut former, 0, 10);
        commit(&mut owner, 1, 10);
        assert_eq!(findings(&kafka), [""; 0], "{protocol:?}");
        commit(&mut former, 1, 5);
        assert_eq!(findings(&kafka), [json!(["committed-unassigned", "former", 1])], "{protocol:?}");
    }
}

/// Forms a classic group of two members, whose leader gives both of them this share.
fn share_twice(kafka: &Controlled, group: &'static str, protocol_type: &'static str, share: &Bytes) {
    assign(kafka, group, (protocol_type, "mine"), b"", [share, share]);
}

/// Forms a classic group of a leader and a follower with this metadata. They get these shares, the leader's first.
fn assign(
    kafka: &Controlled,
    group: &'static str,
    (protocol_type, assignor): (&'static str, &'static str),
    metadata: &'static [u8],
    shares: [&Bytes; 2],
) {
    let connect = || RawConnection::connect(kafka.bootstrap.as_str(), TIMEOUT).unwrap();
    let (mut leader, mut follower, text) = (connect(), connect(), StrBytes::from_static_str);
    let join = |member, metadata| {
        let protocol = JoinGroupRequestProtocol::default().with_name(text(assignor)).with_metadata(metadata);
        JoinGroupRequest::default()
            .with_group_id(text(group).into())
            .with_member_id(member)
            .with_session_timeout_ms(LONG as i32)
            .with_rebalance_timeout_ms(LONG as i32)
            .with_protocol_type(text(protocol_type))
            .with_protocols(vec![protocol])
    };
    let (mut id, deadline) = (text(""), Instant::now() + TIMEOUT);
    let joined = loop {
        assert!(Instant::now() < deadline, "the group does not form");
        let Some(ResponseKind::JoinGroup(joined)) = leader.call(3, join(id.clone(), Bytes::new())).unwrap() else {
            panic!()
        };
        if joined.members.len() == 2 {
            break joined;
        }
        if joined.error_code == 0 && std::mem::replace(&mut id, joined.member_id).is_empty() {
            follower.send([(3, join(text(""), metadata.into()).into())]).unwrap();
        }
    };
    let row = |to: StrBytes| {
        let share = shares[usize::from(to != id)].clone();
        SyncGroupRequestAssignment::default().with_member_id(to).with_assignment(share)
    };
    let sync = SyncGroupRequest::default()
        .with_group_id(text(group).into())
        .with_member_id(id.clone())
        .with_generation_id(joined.generation_id)
        .with_assignments(joined.members.into_iter().map(|member| row(member.member_id)).collect());
    let Some(ResponseKind::SyncGroup(synced)) = leader.call(3, sync).unwrap() else { panic!() };
    assert_eq!((synced.error_code, &synced.assignment), (0, shares[0]));
}

#[test]
fn a_leader_that_gives_a_partition_to_two_consumers_is_at_fault() {
    let kafka = cluster(1, LONG, "--topic t:2 --verify");
    let app = Application::new(&kafka, "app");
    app.runtime.block_on(reach(&mut member(&app, "creates the offsets topic", Protocol::Classic), 1));
    let share = ConsumerAssignment { partitions: [("t".into(), [1].into())].into(), user_data: Bytes::new() };
    let share = share.encode(&Bytes::new()).unwrap();
    let twice = || Vec::from_iter(findings(&kafka).into_iter().filter(|found| found[0] == "assigned-twice"));
    share_twice(&kafka, "workers", "connect", &share);
    share_twice(&kafka, "garbled", "consumer", &share.slice(..9));
    assert_eq!(twice(), [""; 0]);
    share_twice(&kafka, "readers", "consumer", &share);
    assert_eq!(each(&json!(twice()), "/2"), json!([1]));
}

#[test]
fn a_cooperative_leader_that_moves_a_partition_in_one_rebalance_is_at_fault() {
    let kafka = cluster(1, LONG, "--topic t:2 --verify");
    let app = Application::new(&kafka, "app");
    app.runtime.block_on(reach(&mut member(&app, "creates the offsets topic", Protocol::Classic), 1));
    let [first, second] = [0, 1].map(|partition| {
        let partitions = [("t".into(), [partition].into())].into();
        ConsumerAssignment { partitions, user_data: Bytes::new() }.encode(&Bytes::new()).unwrap()
    });
    // ConsumerProtocolSubscription, version 1: the topic, no user data, and its partition 1.
    let owns_second = &[0, 1, 0, 0, 0, 1, 0, 1, b't', 0, 0, 0, 0, 0, 0, 0, 1, 0, 1, b't', 0, 0, 0, 1, 0, 0, 0, 1];
    let moved = || Vec::from_iter(findings(&kafka).into_iter().filter(|found| found[0] == "assigned-unrevoked"));
    assign(&kafka, "keeps", ("consumer", "mine"), owns_second, [&first, &second]);
    assign(&kafka, "eager", ("consumer", "sticky"), owns_second, [&second, &first]);
    assert_eq!(moved(), [""; 0]);
    assign(&kafka, "moves", ("consumer", "mine"), owns_second, [&second, &first]);
    assert_eq!(each(&json!(moved()), "/2"), json!([1]));
}

#[cfg(any(debug_assertions, feature = "mutants"))]
#[test]
fn a_second_revocation_in_one_epoch_is_the_fault_of_the_broker() {
    let rule = bellwether_trace::Rule::AssignmentNextEpoch.id();
    for (flags, violations) in [(String::new(), json!([])), (format!("--mutant {rule}"), json!([rule]))] {
        let kafka = cluster(1, LONG, &format!("--topic t:6 --verify {flags}"));
        let app = Application::new(&kafka, "app");
        let [mut a, mut b, mut c] = [(); 3].map(|()| member(&app, "g", Protocol::Consumer));
        app.runtime.block_on(async {
            reach(&mut a, 1).await;
            reach(&mut b, 1).await;
            a.beat().await.unwrap();
            reach(&mut c, 1).await;
            reach(&mut a, c.epoch()).await;
        });
        assert_eq!(each(&kafka.get("/verdict")["violations"], "/id"), violations);
    }
}
