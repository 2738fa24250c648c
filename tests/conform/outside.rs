//! `conform --bootstrap` on our broker, on servers that are no broker, and with commands for nodes.

use std::collections::BTreeMap;
use std::io::Write as _;
use std::net::TcpListener;
use std::process::Command;
use std::sync::mpsc;
use std::time::Duration;

use bellwether_client::raw::framed;
use bellwether_client::{Client, ClientConfig, TransactionProtocol, TransactionalProducer};
use bellwether_wire::messages::{ListGroupsRequest, ListTransactionsRequest};
use bellwether_wire::{RequestKind, ResponseKind};
use bellwether_workload::launcher::Process;
use bellwether_workload::ports::Ports;

use crate::support::{BELLWETHER, PROCESS_TIMEOUT, launch_broker, spawn, stop};
use crate::{check, conform, judged, names, proxy};

const LATE_END: &str = "guarantees.transactions.late-end";
const RELEASED_LATE_END: &str = "promises.transactions.late-end";

pub(super) async fn connect(broker: &Process) -> Client {
    Client::connect(&broker.addresses(), ClientConfig::default()).await.unwrap()
}

/// The names of all topics, groups and open transactions, except the cluster's own.
pub(super) async fn contents(client: &Client) -> Vec<String> {
    let mut names: Vec<String> =
        client.all_topics().await.unwrap().into_keys().filter(|name| !name.starts_with("__")).collect();
    for node in client.metadata().brokers.keys() {
        let Ok(ResponseKind::ListGroups(groups)) = client.call_broker(*node, ListGroupsRequest::default()).await else {
            panic!()
        };
        names.extend(groups.groups.iter().map(|group| group.group_id.to_string()));
        let open = ListTransactionsRequest::default().with_state_filters(vec!["Ongoing".into()]);
        let Ok(ResponseKind::ListTransactions(open)) = client.call_broker(*node, open).await else { panic!() };
        names.extend(open.transaction_states.iter().map(|state| state.transactional_id.to_string()));
    }
    names.sort();
    names
}

#[tokio::test]
#[ignore = "slow: runs the suite on a real cluster"]
async fn our_cluster_passes_and_keeps_exactly_what_it_had() {
    let timers = ["log.retention.check.interval.ms=100", "log.initial.task.delay.ms=0", "log.cleaner.backoff.ms=100"];
    let broker = launch_broker(
        &[&["--nodes", "3", "--listen", "127.0.0.1:0", "--verify"][..], &timers.map(|timer| ["-c", timer]).concat()]
            .concat(),
    );
    let client = connect(&broker).await;
    // The suite must leave these alone, although its scripts also use the names "t", "a" and "g", and the second topic
    // has the suite's default prefix.
    for topic in ["t", "bellwether-t"] {
        client.create_topic(topic, 1, 3, &[]).await.unwrap();
    }
    let mut producer = TransactionalProducer::new(&client, "a", TransactionProtocol::Kip890, Duration::from_secs(900));
    producer.init().await.unwrap();
    producer.write("t", 0, "theirs".into()).await.unwrap();
    producer.send_offsets("g", "t", &BTreeMap::from([(0, 1)])).await.unwrap();
    let before = contents(&client).await;
    assert_eq!(before, ["a", "bellwether-t", "g", "t"]);

    // The history goes on until enough transactions have committed, but at most for half the timeout longer.
    let report = judged(0, &["--bootstrap", broker.bootstrap(), "--seconds", "4", "--timeout", "180"]);
    assert_eq!((&report["level"], report["anomalies"].as_object().unwrap().len()), (&"bootstrap".into(), 0));
    assert!(names(&report, "passed").len() >= 64 && names(&report, "not-offered").is_empty(), "{report:#}");
    for id in ["guarantees.transactions.timeout", "histories.nodes.records"] {
        assert_eq!(check(&report, id)["result"], "not-run");
    }
    assert!(!report["histories"][1]["faults"].as_object().unwrap().is_empty(), "{}", report["histories"]);
    assert_eq!(contents(&client).await, before);
    producer.end(true).await.unwrap();
    assert_eq!(client.read_all("t", 0).await.unwrap().len(), 1);
    // The scripts send requests that no client would. The broker's exit code shows whether the oracle accepts how it
    // handled them.
    stop(broker);
}

#[test]
fn a_member_waits_for_the_slow_response_to_each_heartbeat() {
    let (sender, heartbeats) = mpsc::channel();
    let proxied = proxy::start(move |request, forward| {
        if let RequestKind::ConsumerGroupHeartbeat(heartbeat) = &request
            && heartbeat.member_epoch > 0
        {
            sender.send(heartbeat.clone()).ok()?;
            // Records arrive meanwhile.
            std::thread::sleep(Duration::from_millis(100));
        }
        forward(request)
    });
    judged(0, &["--bootstrap", &proxied.address, "--seconds", "8", "--only", "histories.calm.consumer-group"]);
    // A member repeats its subscription only after it has missed a response.
    let repeats = Vec::from_iter(heartbeats.try_iter().map(|heartbeat| heartbeat.subscribed_topic_names.is_some()));
    assert!(!repeats.is_empty() && !repeats.contains(&true), "{repeats:?}");
}

#[tokio::test]
async fn a_stopped_run_cleans_up_and_claims_nothing() {
    let broker = launch_broker(&["--listen", "127.0.0.1:0"]);
    let client = connect(&broker).await;
    let arguments = [
        "conform",
        "--bootstrap",
        broker.bootstrap(),
        "--seconds",
        "600",
        "--only",
        "histories",
        "--prefix",
        "team.a-",
    ];
    let mut suite = spawn(Command::new(BELLWETHER).args(arguments));
    while !contents(&client)
        .await
        .iter()
        .any(|name| name.starts_with("team.a-") && name.ends_with("calm-classic-group"))
    {
        assert_eq!(suite.exited(), None);
        tokio::time::sleep(Duration::from_millis(20)).await;
    }
    assert_eq!(suite.stop(PROCESS_TIMEOUT).unwrap().code(), Some(3), "{}", suite.tail());
    assert_eq!(contents(&client).await, [""; 0]);
}

#[tokio::test]
async fn kafka_17754_is_found_without_kip_890_and_can_be_expected() {
    let (broker, dir) = (launch_broker(&["--listen", "127.0.0.1:0"]), tempfile::tempdir().unwrap());
    let [expected, xml, page] =
        ["expected.txt", "report.xml", "report.html"].map(|name| dir.path().join(name).to_str().unwrap().to_owned());
    let text = "\u{feff}# Known\r\n\r\n  Guarantees.Transactions.Late_End  # KAFKA-17754\r\n";
    std::fs::write(&expected, text.encode_utf16().flat_map(u16::to_le_bytes).collect::<Vec<u8>>()).unwrap();
    let arguments = ["--bootstrap", broker.bootstrap(), "--only", LATE_END];
    let expecting = [&arguments[..], &["--expected-failures", &expected]].concat();
    assert_eq!(judged(0, &expecting)["now_passing"][0], RELEASED_LATE_END);

    let client = connect(&broker).await;
    client.downgrade_feature("transaction.version", 1).await.unwrap();
    while client.features().await.unwrap()["transaction.version"] != 1 {}
    let report = judged(1, &[&arguments[..], &["--junit", &xml, "--html", &page]].concat());
    assert!(
        check(&report, LATE_END)["why"].as_str().unwrap().contains("KAFKA-17754") && report["anomalies"]["torn"] == 1
    );
    assert!(std::fs::read_to_string(xml).unwrap().contains(r#"failures="1""#));
    assert!(std::fs::read_to_string(page).unwrap().contains("a late request of producer arrives"));
    let report = judged(0, &expecting);
    assert_eq!(
        (&check(&report, LATE_END)["result"], &report["now_passing"][0]),
        (&"failed".into(), &serde_json::Value::Null)
    );

    std::fs::write(&expected, "guarantees\nguarantees.transactions.lateend\n").unwrap();
    let error = String::from_utf8(conform(&expecting).stderr).unwrap();
    assert!(
        error.ends_with(&format!(
            "line 2: there is no check 'guarantees.transactions.lateend'; did you mean {LATE_END}?\n"
        )),
        "{error}"
    );
}

#[test]
fn released_ids_and_flags_still_work_and_people_see_the_new_names_with_the_failure_first() {
    let (broker, dir) =
        (launch_broker(&["--listen", "127.0.0.1:0", "-c", "group.max.size=1"]), tempfile::tempdir().unwrap());
    let [expected, xml] = ["expected.txt", "report.xml"].map(|name| dir.path().join(name).to_str().unwrap().to_owned());
    let (id, name) = ("promises.groups.classic", "guarantees.groups.classic");
    let arguments = ["--bootstrap", broker.bootstrap(), "--timeout", "20", "--only", id];

    let text = String::from_utf8(conform(&[&arguments[..], &["--junit", &xml]].concat()).stdout).unwrap();
    assert_eq!(text.lines().nth(5), Some(&*format!("FAILED: {name}")), "{text}");
    assert!(text.ends_with("\nguarantees  1 failed\n"), "{text}");
    assert!(std::fs::read_to_string(xml).unwrap().contains(&format!(r#"name="{id}""#)));

    std::fs::write(&expected, id).unwrap();
    let report = judged(0, &[&arguments[..], &["--expected-failures", &expected]].concat());
    assert_eq!((&check(&report, name)["id"], &check(&report, name)["expected"]), (&id.into(), &true.into()));
}

#[test]
fn a_server_that_hangs_or_talks_nonsense_gets_a_verdict() {
    for response in [&b""[..], b"HTTP/1.1 400 Bad Request\r\n\r\n", &framed(b"\0\0\0\x01\0\0\x7f\xff\xff\xff")] {
        let (listener, response) = (TcpListener::bind("127.0.0.1:0").unwrap(), response.to_vec());
        let address = listener.local_addr().unwrap().to_string();
        std::thread::spawn(move || {
            Vec::from_iter(listener.incoming().flatten().map(|mut client| (client.write_all(&response), client)))
        });
        let report = judged(1, &["--bootstrap", &address, "--timeout", "1"]);
        assert_eq!((names(&report, "failed"), names(&report, "passed")), (vec!["cluster.brokers"], vec![]));
    }
}

#[test]
fn a_name_under_which_nothing_was_checked_makes_the_run_incomplete() {
    let (broker, dir) = (launch_broker(&["--listen", "127.0.0.1:0"]), tempfile::tempdir().unwrap());
    let xml = dir.path().join("report.xml");
    for (only, unchecked, errors) in [
        ("security", "security", 4),
        ("guarantees.records.order,security.without-tls", "security.without-tls", 1),
        ("guarantees.records.order,histories.nodes", "histories.nodes", 4),
    ] {
        let arguments = ["--bootstrap", broker.bootstrap(), "--only", only, "--junit", xml.to_str().unwrap()];
        let report = judged(3, &arguments);
        assert_eq!((&report["complete"], &report["unchecked"]), (&false.into(), &vec![unchecked].into()));
        assert!(std::fs::read_to_string(&xml).unwrap().contains(&format!(r#"errors="{errors}""#)), "{only}");
        let text = String::from_utf8(conform(&arguments).stdout).unwrap();
        let first = text.lines().next().unwrap();
        assert!(first.starts_with("INCOMPLETE") && first.ends_with(&format!(" NOT CHECKED: {unchecked}.")), "{text}");
    }
}

#[test]
fn a_failure_outranks_a_name_under_which_nothing_was_checked() {
    let broker = launch_broker(&["--listen", "127.0.0.1:0", "-c", "group.max.size=1"]);
    let report = judged(1, &["--bootstrap", broker.bootstrap(), "--only", "guarantees.groups.classic,security"]);
    assert_eq!(report["unchecked"][0], "security");
    assert_eq!(check(&report, "security.without-login")["why"], "it needs a client with SASL");
}

#[test]
fn an_address_without_a_server_is_the_users_mistake() {
    let ports = Ports::reserve(1).unwrap();
    let output = conform(&["--bootstrap", &format!("127.0.0.1:{}", ports.numbers().start)]);
    assert!(
        output.status.code() == Some(2) && String::from_utf8_lossy(&output.stderr).contains("refused"),
        "{output:?}"
    );
}

#[test]
fn commands_pause_a_node_and_a_failing_one_is_not_the_clusters_fault() {
    let broker = launch_broker(&["--listen", "127.0.0.1:0"]);
    let arguments = ["--bootstrap", broker.bootstrap(), "--only", "histories.nodes.records", "--seconds", "1"];
    let [pause, resume] =
        ["STOP", "CONT"].map(|signal| format!("test {{node}} = $BELLWETHER_NODE && kill -s {signal} {}", broker.id()));
    let report = judged(0, &[&arguments[..], &["--pause-cmd", &pause, "--resume-cmd", &resume]].concat());
    assert!(report["histories"][0]["faults"]["pauses"].as_u64() > Some(0), "{report:#}");

    let report =
        judged(2, &[&arguments[..], &["--kill-cmd", "echo no node {node}; exit 7", "--start-cmd", "true"]].concat());
    let why = check(&report, "histories.nodes.records")["why"].as_str().unwrap();
    assert!(why.ends_with("failed (exit status: 7): no node 1"), "{why}");
}

#[test]
fn the_manual_names_every_guarantee_and_the_number_of_responses() {
    let page = std::fs::read_to_string(concat!(env!("CARGO_MANIFEST_DIR"), "/docs/your-cluster.md")).unwrap();
    let (steps, scripts) =
        (bellwether_responses::portable::steps().unwrap(), bellwether_responses::portable::SCRIPTS.len());
    assert!(page.contains(&format!("{steps} steps of {scripts} scripts")), "{steps} steps of {scripts} scripts");
    for check in bellwether_suite::checks().iter().filter(|check| check.name().starts_with("guarantees.")) {
        let row = page.lines().find(|line| {
            line.starts_with(&format!("| `{}` | {} |", &check.name()["guarantees.".len()..], check.about))
        });
        assert!(row.is_some_and(|row| check.sources.iter().all(|source| row.contains(source))), "{}", check.id);
    }
}
