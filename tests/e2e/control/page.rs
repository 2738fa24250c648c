//! The page and `/metrics`, without a browser. `tests/page/` has the tests with one.

use std::collections::BTreeMap;
use std::time::{Duration, Instant};

use bellwether_client::{Client, ClientConfig, Member, MemberConfig, Producer, ProducerConfig, Protocol};
use serde_json::{Value, json};

use super::{Controlled, TIMEOUT};

/// Text that would break out of HTML, or out of a Prometheus label, if it were not escaped.
const HOSTILE: &str = "\"><x>&\\\\\n";
const IN_HTML: &str = "&quot;&gt;&lt;x&gt;&amp;\\\\\n";
const IN_URL: &str = "%22%3E%3Cx%3E%26%5C%5C%0A";
const IN_LABEL: &str = r#"\"><x>&\\\\\n"#;

/// Waits until the page contains all of these. One attempt is not enough: a busy node may respond too late.
#[track_caller]
fn shows(broker: &Controlled, path: &str, parts: &[&str]) -> String {
    let deadline = Instant::now() + TIMEOUT;
    loop {
        let text = broker.call("GET", path, Value::Null).1.as_str().unwrap().to_string();
        let Some(missing) = parts.iter().find(|part| !text.contains(**part)) else { return text };
        assert!(Instant::now() < deadline, "{path} lacks {missing}:\n{text}");
        std::thread::sleep(Duration::from_millis(50));
    }
}

/// A broker with three records, and a group that has consumed one. Values, client id and group id are [`HOSTILE`].
fn used_broker() -> Controlled {
    let broker = Controlled::broker(&["--topic", "orders", "-c", "offsets.topic.num.partitions=1"]);
    tokio::runtime::Runtime::new().unwrap().block_on(async {
        let config = ClientConfig { client_id: HOSTILE.into(), request_timeout: TIMEOUT, ..ClientConfig::default() };
        let client = Client::connect(std::slice::from_ref(&broker.bootstrap), config).await.unwrap();
        let mut producer = Producer::new(&client, ProducerConfig::idempotent());
        producer.send("orders", 0, vec![HOSTILE.into(); 3]).await.outcome().await.unwrap();
        let config = MemberConfig {
            group: HOSTILE.into(),
            topic: "orders".into(),
            protocol: Protocol::Consumer,
            instance: None,
            session_timeout: TIMEOUT,
            rebalance_timeout: TIMEOUT,
            heartbeat: TIMEOUT,
        };
        let mut member = Member::new(&client, config);
        let deadline = Instant::now() + TIMEOUT;
        let offsets = BTreeMap::from([(0, 1)]);
        while member.beat().await.is_err()
            || !member.commit(member.epoch(), &offsets).await.is_ok_and(|(_, errors)| errors[&0].is_none())
        {
            assert!(Instant::now() < deadline, "the member could not commit");
            tokio::time::sleep(Duration::from_millis(20)).await;
        }
    });
    broker
}

#[test]
fn what_clients_wrote_stays_text() {
    let broker = used_broker();
    let check = |query: &str, proof: &str| {
        let page = shows(&broker, &format!("/?{query}"), &[IN_HTML, proof]);
        assert!(!page.contains("<x>"), "{page}");
    };
    check("", &format!("href=\"/?group={IN_URL}\""));
    check("topic=orders&partition=0", "Last records");
    check("view=requests", "OffsetCommit");
    check(&format!("group={IN_URL}"), "Coordinator");
    check(&format!("topic={IN_URL}"), "Not found");
    check(&format!("topics={IN_URL}"), "Nothing matches");
    broker.fault(json!({"kind": "count", "client_id": HOSTILE}));
    broker.fault(json!({"kind": "cut"}));
    check("node=1", "warn\">cut<");
}

#[test]
fn metrics_report_what_happened_and_leave_out_what_is_unknown() {
    let broker = used_broker();
    let lag = format!("kafka_consumergroup_lag{{consumergroup=\"{IN_LABEL}\",partition=\"0\",topic=\"orders\"}} 2\n");
    let produced = "kafka_server_brokertopicmetrics_messagesin_total{node=\"1\",topic=\"orders\"} 3\n";
    let end = "kafka_topic_partition_current_offset{partition=\"0\",topic=\"orders\"} 3\n";
    let metrics = shows(&broker, "/metrics", &["kafka_brokers 1\n", &lag, produced, end]);
    for name in metrics.lines().filter_map(|line| line.strip_prefix("# TYPE ")?.split(' ').next()) {
        assert!(include_str!("../../../docs/watching.md").contains(&format!("`{name}`")), "{name} is not documented");
    }

    broker.fault(json!({"kind": "kill"}));
    let metrics = shows(&broker, "/metrics", &["kafka_brokers 0\n", produced]);
    assert!(!metrics.contains("current_offset") && !metrics.contains("offlinepartitions"), "{metrics}");
    shows(&broker, "/", &["No broker responds", ">Start<"]);
}

#[test]
fn long_tables_are_filtered_and_paged() {
    let broker = Controlled::broker(&["--topic", "wide:120"]);
    let rows = |query: &str, proof: &str| {
        shows(&broker, &format!("/?topic=wide&{query}"), &[proof]).matches(">Partition ").count()
    };
    assert_eq!(rows("partitions-page=0", "Page 1 of 3"), 50);
    assert_eq!(rows("partitions-page=2", ">Partition 50<"), 50);
    assert_eq!(rows("partitions-page=18446744073709551615", "Page 3 of 3"), 20);
    assert_eq!(rows("partitions=11+-9", ">Partition 118<"), 10);
}

#[test]
fn every_response_is_a_page_with_a_strict_policy() {
    let broker = Controlled::broker(&[]);
    for (query, status) in [("", 200), ("node=x", 400), ("node=9", 404), ("view=%ff", 404), ("view=verdict", 409)] {
        let response = broker.agent.get(format!("http://{}/?{query}", broker.control)).call().unwrap();
        let header = |name: &str| response.headers()[name].to_str().unwrap();
        assert_eq!(
            (response.status().as_u16(), header("content-type")),
            (status, "text/html; charset=utf-8"),
            "{query}"
        );
        let policy = header("content-security-policy");
        assert!(policy.contains("script-src 'self';") && policy.contains("frame-ancestors 'none'"), "{policy}");
    }
    for file in ["/page.css", "/page.js", "/icon.svg"] {
        shows(&broker, "/", &[file]);
        broker.get(file);
    }
}
