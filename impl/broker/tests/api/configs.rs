//! Changing, describing and applying configurations over TCP.

use std::collections::BTreeMap;
use std::sync::Arc;

use bellwether_broker::{Config, Node, TraceSink};
use bellwether_wire::messages::describe_configs_request::DescribeConfigsResource;
use bellwether_wire::messages::{
    AlterConfigsRequest, ConsumerGroupHeartbeatRequest, DescribeConfigsRequest, alter_configs_request,
};
use bellwether_wire::{ResponseError, ResponseKind, StrBytes};

use crate::common::{Client, alter, config, start, until, values};

fn text(s: &str) -> StrBytes {
    StrBytes::from(s.to_owned())
}

/// The value, source and synonyms of each configuration of a resource.
type Described = BTreeMap<String, (Option<String>, i8, Vec<(String, i8)>)>;

async fn describe(client: &Client, kind: i8, resource: &str, keys: Option<&[&str]>) -> Result<Described, i16> {
    let mut asked = DescribeConfigsResource::default();
    (asked.resource_type, asked.resource_name) = (kind, text(resource));
    asked.configuration_keys = keys.map(|keys| keys.iter().map(|key| text(key)).collect());
    let request = DescribeConfigsRequest::default().with_resources(vec![asked]).with_include_synonyms(true);
    let ResponseKind::DescribeConfigs(response) = client.call(4, request).await else { panic!("wrong response") };
    let result = &response.results[0];
    if result.error_code != 0 {
        return Err(result.error_code);
    }
    let synonyms = |c: &bellwether_wire::messages::describe_configs_response::DescribeConfigsResourceResult| {
        c.synonyms.iter().map(|s| (s.name.to_string(), s.source)).collect()
    };
    let entry = |c: &bellwether_wire::messages::describe_configs_response::DescribeConfigsResourceResult| {
        (c.name.to_string(), (c.value.as_ref().map(ToString::to_string), c.config_source, synonyms(c)))
    };
    Ok(result.configs.iter().map(entry).collect())
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn configurations_are_changed_described_and_applied() {
    let cluster = start(2, &Config { segment_bytes: 5 << 20, ..config() }).await;
    let client = Client::connect(cluster.nodes()[1].address()).await;
    assert_eq!(client.create("t", 1, 2).await, 0);
    let all = describe(&client, 2, "t", None).await.unwrap();
    // Several spellings of a broker id give a single result.
    let node = cluster.nodes()[0].id();
    let named = [format!("{node}"), format!("0{node}"), format!("+{node}")].map(|name| {
        DescribeConfigsResource::default()
            .with_resource_type(4)
            .with_resource_name(text(&name))
            .with_configuration_keys(None)
    });
    let request = DescribeConfigsRequest::default().with_resources(named.to_vec());
    let ResponseKind::DescribeConfigs(response) = client.call(4, request).await else { panic!("wrong response") };
    assert_eq!(response.results.len(), 1);
    assert_eq!(all.len(), 37);
    assert_eq!(all["retention.ms"], (Some("604800000".into()), 5, vec![]));
    let synonyms = vec![("log.segment.bytes".into(), 4), ("log.segment.bytes".into(), 5)];
    assert_eq!(all["segment.bytes"], (Some("5242880".into()), 4, synonyms));
    assert_eq!(all["remote.storage.enable"], (Some("false".into()), 5, vec![]));

    const TOPIC: (i8, &str) = (2, "t");
    let leader = Client::to_leader(&cluster, "t", 0).await;
    until("both are in the ISR", async || (leader.produce("t", 0, -1, values(&["a"])).await.0 == 0).then_some(()))
        .await;
    assert_eq!(alter(&client, TOPIC, 0, ("min.insync.replicas", Some("3"))).await, (0, String::new()));
    let min_isr = async || {
        Some(describe(&client, 2, "t", Some(&["min.insync.replicas"])).await.ok()?["min.insync.replicas"].clone())
    };
    let described = until("it shows", async || min_isr().await.filter(|c| c.0.as_deref() == Some("3"))).await;
    // With eligible leader replicas, min.insync.replicas is always set for all brokers.
    let synonyms = [1, 3, 5].map(|source| ("min.insync.replicas".to_owned(), source));
    assert_eq!(described, (Some("3".into()), 1, synonyms.to_vec()));
    assert_eq!(alter(&client, TOPIC, 1, ("min.insync.replicas", None)).await, (0, String::new()));
    until("it is the default again", async || min_isr().await.filter(|c| c.1 == 3)).await;

    let replaced = {
        let mut config = alter_configs_request::AlterableConfig::default();
        (config.name, config.value) = (text("retention.ms"), Some(text("1000")));
        let mut resource = alter_configs_request::AlterConfigsResource::default();
        (resource.resource_type, resource.resource_name, resource.configs) = (2, text("t"), vec![config]);
        AlterConfigsRequest::default().with_resources(vec![resource])
    };
    let ResponseKind::AlterConfigs(response) = client.call(2, replaced).await else { panic!("wrong response") };
    assert_eq!(response.responses[0].error_code, 0);
    until("the older request works", async || {
        let all = describe(&client, 2, "t", None).await.ok()?;
        (all["retention.ms"].0.as_deref() == Some("1000")).then_some(())
    })
    .await;

    let refused = |error: ResponseError, message: &str| (error.code(), message.to_owned());
    let invalid = |message: &str| refused(ResponseError::InvalidRequest, message);
    let expected = "Invalid value 0 for configuration min.insync.replicas: the value must be at least 1";
    let got = alter(&client, TOPIC, 0, ("min.insync.replicas", Some("0"))).await;
    assert_eq!(got, refused(ResponseError::InvalidConfig, expected));
    let got = alter(&client, TOPIC, 0, ("retention.ms", None)).await;
    assert_eq!(got, invalid("Null value not supported for : retention.ms"));
    assert_eq!(alter(&client, TOPIC, 9, ("retention.ms", Some("1"))).await, (-1, String::new()));
    let got = alter(&client, (2, "nothing"), 0, ("retention.ms", Some("1"))).await;
    assert_eq!(got, refused(ResponseError::UnknownTopicOrPartition, "The topic 'nothing' does not exist."));
    let got = alter(&client, (4, "2"), 0, ("num.partitions", Some("1"))).await;
    assert_eq!(got, invalid("Cannot update these configs dynamically: [num.partitions]"));
    assert_eq!(alter(&client, (7, "g"), 0, ("a", Some("1"))).await, invalid("Unknown resource type 7"));

    let broker = describe(&client, 4, "2", None).await.unwrap();
    assert_eq!(broker["broker.session.timeout.ms"].0.as_deref(), Some("10000"));
    assert_eq!((broker["num.partitions"].0.as_deref(), broker["num.partitions"].1), (Some("1"), 5));
    assert_eq!(broker["log.retention.hours"], (Some("168".into()), 5, vec![("log.retention.hours".into(), 5)]));
    assert_eq!(broker["ssl.keystore.password"], (None, 5, vec![]));
    assert!(broker.len() > 300, "{}", broker.len());
    assert_eq!(describe(&client, 16, "any", None).await.unwrap()["interval.ms"].0.as_deref(), Some("300000"));
    assert_eq!(describe(&client, 8, "2", None).await, Ok(BTreeMap::new()));
    assert_eq!(describe(&client, 4, "", None).await.unwrap().into_keys().collect::<Vec<_>>(), ["min.insync.replicas"]);
    for (kind, resource, error) in [
        (4, "1", ResponseError::InvalidRequest),
        (4, "one", ResponseError::InvalidRequest),
        (2, "nothing", ResponseError::UnknownTopicOrPartition),
        (2, "no topic", ResponseError::InvalidTopicException),
        (8, "1", ResponseError::InvalidRequest),
        (16, "", ResponseError::InvalidRequest),
        (32, "", ResponseError::InvalidRequest),
    ] {
        assert_eq!(describe(&client, kind, resource, None).await, Err(error.code()), "{kind} {resource}");
    }
    cluster.shutdown().await;
}

/// As in Kafka, an unknown resource type fails the whole request.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_unknown_resource_type_fails_the_whole_request() {
    let cluster = start(1, &config()).await;
    let client = Client::connect(cluster.nodes()[0].address()).await;
    let asked = |kind: i8, name: &str| {
        DescribeConfigsResource::default()
            .with_resource_type(kind)
            .with_resource_name(text(name))
            .with_configuration_keys(None)
    };
    let mut resources = vec![asked(4, "1"), asked(32, "g"), asked(16, "m")];
    for (unknown, expected) in [(false, (0, false)), (true, (ResponseError::InvalidRequest.code(), true))] {
        resources.extend(unknown.then(|| asked(99, "x")));
        let request = DescribeConfigsRequest::default().with_resources(resources.clone());
        let ResponseKind::DescribeConfigs(response) = client.call(4, request).await else { panic!("wrong response") };
        assert_eq!(response.results.len(), resources.len());
        let told = response.results.iter().map(|r| (r.error_code, r.configs.is_empty()));
        assert!(told.into_iter().all(|told| told == expected), "{:?}", response.results);
    }
    cluster.shutdown().await;
}

/// The heartbeat interval for a member of a consumer group, or `None` while there is no coordinator.
async fn interval(client: &Client, group: &str) -> Option<i32> {
    let mut request = ConsumerGroupHeartbeatRequest::default();
    (request.group_id, request.member_id) = (text(group).into(), text("m"));
    (request.rebalance_timeout_ms, request.topic_partitions) = (10_000, Some(vec![]));
    request.subscribed_topic_names = Some(vec![crate::common::name("t")]);
    let ResponseKind::ConsumerGroupHeartbeat(response) = client.call(1, request).await else {
        panic!("wrong response")
    };
    (response.error_code == 0).then_some(response.heartbeat_interval_ms)
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn groups_have_their_own_configurations() {
    const GROUP: (i8, &str) = (32, "g");
    let (session, heartbeat) = ("consumer.session.timeout.ms", "consumer.heartbeat.interval.ms");
    let dir = tempfile::tempdir().unwrap();
    let mut settings = Config { log_dir: Some(dir.path().to_path_buf()), ..config() };
    settings.set("group.consumer.min.heartbeat.interval.ms", "1000").unwrap();
    settings.set("group.consumer.session.timeout.ms", "50000").unwrap();
    let cluster = start(1, &settings).await;
    let client = Client::connect(cluster.nodes()[0].address()).await;
    let all = describe(&client, 32, "g", None).await.unwrap();
    assert_eq!(all.len(), 21);
    let of_the_broker = [4, 5].map(|source| (format!("group.{session}"), source));
    assert_eq!(all[session], (Some("50000".into()), 4, of_the_broker.into()));

    assert_eq!(alter(&client, GROUP, 0, (heartbeat, Some("1500"))).await, (0, String::new()));
    let found = until("it shows", async || {
        let found = describe(&client, 32, "g", Some(&[heartbeat])).await.ok()?.remove(heartbeat)?;
        (found.1 == 8).then_some(found)
    })
    .await;
    let synonyms = vec![(heartbeat.to_owned(), 8), (format!("group.{heartbeat}"), 5)];
    assert_eq!(found, (Some("1500".into()), 8, synonyms));
    let locate = bellwether_wire::messages::FindCoordinatorRequest::default().with_key(text("g"));
    client.call(3, locate).await;
    assert_eq!(until("it takes effect", async || interval(&client, "g").await).await, 1500);
    assert_eq!(until("there", async || interval(&client, "another").await).await, 5000);

    let low =
        "consumer.heartbeat.interval.ms must be greater than or equals to group.consumer.min.heartbeat.interval.ms";
    for (group, change, error, message) in [
        (GROUP, (heartbeat, "999"), ResponseError::InvalidConfig, low),
        (GROUP, ("a", "1"), ResponseError::InvalidConfig, "Unknown group config name: a"),
        ((32, ""), (heartbeat, "1500"), ResponseError::InvalidRequest, "Default group resources are not allowed."),
    ] {
        let got = alter(&client, group, 0, (change.0, Some(change.1))).await;
        assert_eq!(got, (error.code(), message.to_owned()));
    }
    cluster.shutdown().await;

    let cluster = start(1, &settings).await;
    let client = Client::connect(cluster.nodes()[0].address()).await;
    assert_eq!(describe(&client, 32, "g", None).await.unwrap()[heartbeat].0.as_deref(), Some("1500"), "it is kept");
    assert_eq!(alter(&client, GROUP, 1, (heartbeat, None)).await, (0, String::new()));
    until("the default applies again", async || interval(&client, "g").await.filter(|ms| *ms == 5000)).await;
    cluster.shutdown().await;
}

/// Settings for one broker or for all take effect at run time, and persist across restarts.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn brokers_are_configured_at_run_time() {
    let dir = tempfile::tempdir().unwrap();
    let mut settings = Config { log_dir: Some(dir.path().to_path_buf()), ..config() };
    settings.set("log.retention.ms", "70000").unwrap();
    let cluster = start(2, &settings).await;
    let mut clients = Vec::new();
    for node in cluster.nodes() {
        clients.push(Client::connect(node.address()).await);
    }
    assert_eq!(clients[0].create("t", 1, 2).await, 0);
    let (all, one) = ((4, ""), (4, "2"));
    for (resource, name, value) in [
        (all, "log.retention.ms", "80000"),
        (one, "log.retention.ms", "90000"),
        (all, "message.max.bytes", "300"),
        (one, "message.max.bytes", "300"),
    ] {
        let asked = &clients[usize::from(resource == one)];
        assert_eq!(alter(asked, resource, 0, (name, Some(value))).await, (0, String::new()), "{name}");
    }
    let another = "Unexpected broker id, expected 1, but received 2".to_owned();
    let change = ("log.retention.ms", Some("1"));
    assert_eq!(alter(&clients[0], one, 0, change).await, (ResponseError::InvalidRequest.code(), another));
    let of = async |client: &Client, kind: i8, resource: &str, name: &str| {
        describe(client, kind, resource, Some(&[name])).await.ok()?.remove(name)
    };
    let retention = "log.retention.ms".to_owned();
    let shared = (Some("80000".into()), 3, vec![(retention.clone(), 3), (retention.clone(), 4)]);
    let described = async |client: &Client, broker: &str, value: &str| {
        let found = of(client, 4, broker, "log.retention.ms").await?;
        (found.0.as_deref() == Some(value)).then_some(found)
    };
    let first = until("1 knows it", async || described(&clients[0], "1", "80000").await).await;
    assert_eq!((first.0, first.1, &first.2[..2]), (shared.0, shared.1, &shared.2[..]));
    let second = until("2 knows it", async || described(&clients[1], "2", "90000").await).await;
    assert_eq!((second.1, second.2[0].clone()), (2, (retention.clone(), 2)));
    let set_for_all = describe(&clients[0], 4, "", None).await.unwrap();
    assert_eq!(
        set_for_all.keys().collect::<Vec<_>>(),
        ["log.retention.ms", "message.max.bytes", "min.insync.replicas"]
    );
    assert_eq!(set_for_all["log.retention.ms"], (Some("80000".into()), 3, vec![(retention.clone(), 3)]));
    // The topic's value comes from the broker that receives the request.
    assert_eq!(
        of(&clients[1], 2, "t", "retention.ms").await.map(|found| (found.0, found.1)),
        Some((Some("90000".into()), 2))
    );

    let leader = Client::to_leader(&cluster, "t", 0).await;
    let large = "x".repeat(500);
    let too_large = ResponseError::MessageTooLarge.code();
    until("it takes effect", async || {
        (leader.produce("t", 0, -1, values(&[&large])).await.0 == too_large).then_some(())
    })
    .await;
    cluster.shutdown().await;

    let cluster = start(2, &settings).await;
    let leader = Client::to_leader(&cluster, "t", 0).await;
    assert_eq!(leader.produce("t", 0, -1, values(&[&large])).await.0, too_large, "also after a restart");
    for (node, resource) in cluster.nodes().iter().zip([all, one]) {
        let client = Client::connect(node.address()).await;
        assert_eq!(alter(&client, resource, 1, ("message.max.bytes", None)).await, (0, String::new()));
    }
    until("back to default", async || (leader.produce("t", 0, -1, values(&[&large])).await.0 == 0).then_some(())).await;
    cluster.shutdown().await;
}

/// min.insync.replicas of all brokers applies to topics that do not set it.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn topic_defaults_can_be_changed_for_all_brokers() {
    let sink = Arc::new(TraceSink::off());
    let first = Node::start(config(), sink.clone()).await.unwrap();
    let voters = first.voter().cloned().into_iter().collect();
    let second = Config { node_id: 2, controller: false, voters, ..config() };
    let second = Node::start(second, sink).await.unwrap();
    first.ready(2).await;
    let client = Client::connect(first.address()).await;
    assert_eq!(client.create("t", 1, 2).await, 0);
    second.shutdown().await;
    let write = async || client.produce("t", 0, -1, values(&["a"])).await.0;
    until("one is enough", async || (write().await == 0).then_some(())).await;

    let name = "min.insync.replicas";
    assert_eq!(alter(&client, (4, ""), 0, (name, Some("2"))).await, (0, String::new()));
    let too_few = ResponseError::NotEnoughReplicas.code();
    until("one is not enough", async || (write().await == too_few).then_some(())).await;
    let found = describe(&client, 2, "t", Some(&[name])).await.unwrap().remove(name).unwrap();
    assert_eq!(found, (Some("2".into()), 3, vec![(name.to_owned(), 3), (name.to_owned(), 5)]));
    let refused = "Broker-level min.insync.replicas cannot be altered while ELR is enabled.".to_owned();
    assert_eq!(alter(&client, (4, "1"), 0, (name, Some("1"))).await, (ResponseError::InvalidConfig.code(), refused));
    let refused = "Cluster-level min.insync.replicas cannot be removed while ELR is enabled.".to_owned();
    assert_eq!(alter(&client, (4, ""), 1, (name, None)).await, (ResponseError::InvalidConfig.code(), refused));
    assert_eq!(alter(&client, (4, ""), 0, (name, Some("1"))).await, (0, String::new()));
    until("one is enough again", async || (write().await == 0).then_some(())).await;
    first.shutdown().await;
}
