//! Runs the load against our broker, with three nodes in this process: all kinds of events occur, and no anomalies.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use bellwether_broker::{Config, HostPort, Listener, Node, TraceSink};
use bellwether_client::{Client, ClientConfig, Protocol};
use bellwether_env::sim::Rng;
use bellwether_workload::history::GroupJudgement;
use bellwether_workload::load::{
    ClientPlan, Command, CommandOutcome, Load, LoadConfig, MemberPlan, SharedHistory, carry_out,
};

/// Three nodes, each in its own rack. The first is also the controller.
async fn cluster() -> Vec<Node> {
    let mut nodes: Vec<Node> = Vec::new();
    for (id, rack) in [(1, "a"), (2, "b"), (3, "c")] {
        let anywhere = Listener::plaintext(HostPort { host: "127.0.0.1".into(), port: 0 });
        let mut config = Config { listeners: vec![anywhere], node_id: id, controller: id == 1, ..Config::default() };
        config.test_timeouts();
        for (name, value) in [
            ("broker.rack", rack),
            ("replica.selector.class", "org.apache.kafka.common.replica.RackAwareReplicaSelector"),
            ("min.insync.replicas", "2"),
            ("offsets.topic.num.partitions", "3"),
            ("group.consumer.heartbeat.interval.ms", "50"),
            ("group.consumer.session.timeout.ms", "500"),
        ] {
            config.set(name, value).unwrap();
        }
        config.voters = nodes.first().and_then(Node::voter).cloned().into_iter().collect();
        nodes.push(Node::start(config, Arc::new(TraceSink::off())).await.unwrap());
    }
    for node in &nodes {
        tokio::time::timeout(Duration::from_secs(20), node.ready(3)).await.expect("the cluster gets ready");
    }
    nodes
}

fn create(topic: &str, partitions: i32) -> Command {
    let configs = BTreeMap::from([("min.insync.replicas".to_owned(), "2".to_owned())]);
    Command::CreateTopic { topic: topic.into(), partitions, replication: 3, configs }
}

fn producer(topic: &str, acks: i16, idempotent: bool) -> ClientPlan {
    ClientPlan::Producer { topic: topic.into(), acks, idempotent, batch: 5, every_ms: 20 }
}

fn reader(topic: &str, partition: i32, rack: Option<&str>) -> ClientPlan {
    ClientPlan::Reader { topic: topic.into(), partition, rack: rack.map(str::to_owned) }
}

fn member(protocol: Protocol, static_id: Option<&str>, joins_ms: u64, leaves_ms: Option<u64>) -> MemberPlan {
    MemberPlan {
        group: format!("{protocol:?}"),
        topic: "orders".into(),
        protocol,
        static_id: static_id.map(str::to_owned),
        joins_ms,
        leaves_ms,
        says_goodbye: true,
        // This timer interrupts a join, which then starts over. On a busy machine a join takes more than 50 ms.
        commit_every_ms: 500,
    }
}

fn plans() -> Vec<ClientPlan> {
    let mut plans = vec![
        producer("orders", -1, true),
        producer("orders", -1, false),
        producer("orders", 1, false),
        producer("orders", 0, false),
        producer("brief", -1, true),
        reader("orders", 0, None),
        reader("orders", 1, Some("b")),
        reader("orders", 1, Some("c")),
        reader("brief", 0, None),
    ];
    for protocol in [Protocol::Classic, Protocol::Consumer] {
        plans.extend(
            [
                member(protocol, None, 0, None),
                member(protocol, Some("static"), 100, None),
                member(protocol, None, 700, Some(1_800)),
                MemberPlan { says_goodbye: false, ..member(protocol, None, 300, Some(1_200)) },
            ]
            .map(ClientPlan::Member),
        );
    }
    plans
}

fn commands() -> Vec<Command> {
    let topic = || "orders".to_owned();
    let move_to = |replicas: Option<&[i32]>| Command::Reassign {
        topic: topic(),
        partition: 0,
        replicas: replicas.map(<[i32]>::to_vec),
    };
    let alter = |value: &str| Command::AlterConfig {
        topic: topic(),
        name: "min.insync.replicas".into(),
        value: Some(value.into()),
    };
    vec![
        move_to(Some(&[2, 3])),
        Command::DeleteRecords { topic: topic(), partition: 1, keep: 20 },
        Command::DeleteTopic { topic: "brief".into() },
        alter("3"),
        create("brief", 1),
        alter("2"),
        move_to(Some(&[3, 1, 2])),
        Command::Elect { topic: topic(), partition: 0, unclean: false },
        Command::DeleteRecords { topic: topic(), partition: 2, keep: 0 },
        Command::DeleteTopic { topic: "never".into() },
    ]
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn all_kinds_of_clients_and_commands_run_without_anomalies() {
    let nodes = cluster().await;
    let bootstrap: Vec<String> = nodes.iter().map(|node| node.address().to_string()).collect();
    let config = ClientConfig { retry_timeout: Duration::from_secs(20), ..ClientConfig::default() };
    let client = Client::connect(&bootstrap, config).await.unwrap();
    let history = SharedHistory::default();
    for topic in [create("orders", 3), create("brief", 2)] {
        assert_eq!(carry_out(&client, &history, &topic).await, CommandOutcome::Done);
    }
    let load = Load::start(&client, LoadConfig::default(), &plans(), &history, &mut Rng::new(1));
    let mut happened = Vec::new();
    for command in commands() {
        tokio::time::sleep(Duration::from_millis(250)).await;
        happened.push(carry_out(&client, &history, &command).await);
    }
    // On a busy machine the groups need longer than the commands, and only the two members that stay get partitions.
    let has_done_enough = |group: &GroupJudgement| {
        group.assignments >= 2 && group.commits > 20 && group.fetched >= 2 && group.delivered > 100
    };
    for _ in 0..240 {
        if history.lock().unwrap().check().groups.values().all(has_done_enough) {
            break;
        }
        tokio::time::sleep(Duration::from_millis(250)).await;
    }
    assert_eq!(load.finish().await, Vec::<String>::new());

    let judgement = history.lock().unwrap().check();
    assert_eq!(judgement.anomalies(), Vec::<String>::new());
    let (last, others) = happened.split_last().unwrap();
    assert!(matches!(last, CommandOutcome::Refused(_)), "{last:?}");
    let done = others.iter().filter(|happened| **happened == CommandOutcome::Done).count();
    assert!(done >= others.len() - 1, "{happened:?}");

    let topics = judgement.of_topics();
    println!("{happened:?}\n{topics:?}\n{:?}", judgement.groups);
    for (what, count) in [
        ("acknowledged", topics.acknowledged),
        ("found", topics.found),
        ("deleted", topics.deleted),
        ("acknowledged weakly", topics.acknowledged_weakly),
        ("read", topics.read),
        ("from followers", judgement.from_followers),
    ] {
        assert!(count > 20, "{count} {what}: {topics:?}");
    }
    assert_eq!(judgement.topics["brief"].len(), 2, "both topics with this name are covered");
    for (name, group) in &judgement.groups {
        assert!(has_done_enough(group), "{name}: {group:?}");
    }
    for node in nodes.into_iter().rev() {
        node.shutdown().await;
    }
}
