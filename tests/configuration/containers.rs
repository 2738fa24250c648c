//! Tests the image's start script. A folder stands in for the container's files, and a loopback address for its
//! network.

use std::fs;
use std::path::Path;
use std::process::Command;
use std::time::{Duration, Instant};

use bellwether_wire::messages::describe_quorum_request::{PartitionData, TopicData};
use bellwether_wire::messages::metadata_request::MetadataRequestTopic;
use bellwether_wire::messages::{DescribeQuorumRequest, MetadataRequest, MetadataResponse};
use bellwether_wire::{ResponseKind, StrBytes};
use bellwether_workload::launcher::Process;
use bellwether_workload::ports::Ports;
use tempfile::{TempDir, tempdir};

use super::Broker;
use crate::support::{self, BELLWETHER, PROCESS_TIMEOUT};

pub(super) const LISTENER: &str = "KAFKA_LISTENERS=PLAINTEXT://127.0.0.1:0";
/// Keeps a stand-in for ZooKeeper on this machine.
pub(super) const LOOPBACK: &str = "ZOOKEEPER_CLIENT_PORT_ADDRESS=127.0.0.1";
const COMBINED: &str = "KAFKA_PROCESS_ROLES=broker,controller KAFKA_CONTROLLER_LISTENER_NAMES=C";

/// Starts the script with variables like `A=1 B=2`, in which `+` stands for a space.
pub(super) fn spawn(root: &TempDir, variables: &str) -> Process {
    let binaries = Path::new(BELLWETHER).parent().unwrap();
    let mut script = Command::new("sh");
    script.arg(concat!(env!("CARGO_MANIFEST_DIR"), "/packages/image/scripts/run")).env_clear();
    script.env("PATH", format!("{}:{}", binaries.display(), std::env::var("PATH").unwrap()));
    let pairs = variables.split_whitespace().map(|pair| pair.split_once('=').unwrap());
    script.envs(pairs.map(|(name, value)| (name, value.replace('+', " "))));
    support::spawn(script.env("BELLWETHER_DATA_ROOT", root.path()))
}

/// Like [`spawn`], and waits until the node is ready.
pub(super) fn start(root: &TempDir, variables: &str) -> Broker {
    Broker(support::ready(spawn(root, variables)))
}

/// Waits until the process has stopped with an error that contains `why`. Returns all that it has printed.
#[track_caller]
pub(super) fn fails(mut process: Process, why: &str) -> String {
    let status = process.wait(PROCESS_TIMEOUT);
    let printed = process.stderr();
    let has_error = printed.lines().any(|line| line.starts_with("error: ") && line.contains(why));
    assert!(status.is_ok_and(|status| status.code() == Some(2)) && has_error, "{why}: {printed}");
    printed
}

/// Creates a file of the container.
pub(super) fn write(root: &TempDir, path: &str, text: &str) {
    let path = root.path().join(path);
    fs::create_dir_all(path.parent().unwrap()).unwrap();
    fs::write(path, text).unwrap();
}

pub(super) fn mount(root: &TempDir, folder: &str, text: &str) {
    write(root, &format!("{folder}/server.properties"), text);
}

/// The address of container number `host`, with the first of these ports.
fn address(ports: &Ports, host: u8) -> String {
    format!("127.1.0.{host}:{}", ports.numbers().start)
}

fn has_data(root: &TempDir) -> bool {
    root.path().join("var/lib/kafka/data/meta.properties").exists()
}

pub(super) fn until(what: &str, condition: impl Fn() -> bool) {
    let deadline = Instant::now() + Duration::from_secs(60);
    while !condition() {
        assert!(Instant::now() < deadline, "{what}");
        std::thread::sleep(Duration::from_millis(20));
    }
}

impl Broker {
    /// Requests the metadata of a topic, which creates it, or of all topics.
    pub(super) fn metadata(&self, topic: Option<&'static str>) -> MetadataResponse {
        let named = |name| vec![MetadataRequestTopic::default().with_name(Some(StrBytes::from(name).into()))];
        let request = MetadataRequest::default().with_topics(topic.map(named)).with_allow_auto_topic_creation(true);
        let ResponseKind::Metadata(metadata) = self.ask(9, request) else { panic!() };
        metadata
    }

    /// The voters with the ids of their directories.
    fn voters(&self) -> Vec<(i32, u128)> {
        let log = TopicData::default().with_topic_name(StrBytes::from("__cluster_metadata").into());
        let request =
            DescribeQuorumRequest::default().with_topics(vec![log.with_partitions(vec![PartitionData::default()])]);
        let ResponseKind::DescribeQuorum(quorum) = self.ask(2, request) else { panic!() };
        let voters = quorum.topics.iter().flat_map(|topic| &topic.partitions).flat_map(|log| &log.current_voters);
        voters.map(|voter| (voter.replica_id.0, voter.replica_directory_id.as_u128())).collect()
    }

    pub(super) fn terminate(&mut self) {
        assert!(self.0.stop(PROCESS_TIMEOUT).unwrap().success());
    }
}

#[test]
fn variables_override_apaches_file_and_bitnamis_file_replaces_them() {
    for (folder, partitions) in
        [("mnt/shared/config", "5"), ("bitnami/kafka/config", "3"), ("opt/bitnami/kafka/config", "3")]
    {
        let root = tempdir().unwrap();
        mount(&root, folder, "\u{feff}listeners=PLAINTEXT://127.0.0.1:0\r\nnum.partitions=3\r\nbroker.rack=r\r\n");
        fs::write(root.path().join("id"), "abc\n").unwrap();
        let variables = format!("KAFKA_NUM_PARTITIONS=5 KAFKA_CLUSTER_ID_FILE={}/id", root.path().display());
        let broker = start(&root, &variables);
        assert_eq!(["num.partitions", "broker.rack"].map(|name| broker.value(name).0.unwrap()), [partitions, "r"]);
        assert_eq!(broker.metadata(None).cluster_id.as_deref(), Some("abc"));
        assert_eq!(broker.messages().contains("KAFKA_NUM_PARTITIONS: ignored"), partitions == "3", "{folder}");
    }
}

#[test]
fn the_jaas_file_is_found_below_the_root_and_other_options_are_named() {
    let sasl = "KAFKA_LISTENER_SECURITY_PROTOCOL_MAP=PLAINTEXT:SASL_PLAINTEXT KAFKA_SASL_ENABLED_MECHANISMS=PLAIN \
                KAFKA_SASL_MECHANISM_INTER_BROKER_PROTOCOL=PLAIN";
    for (more, is_named) in [("", false), ("+-Xmx1g", true)] {
        let root = tempdir().unwrap();
        let jaas = "KafkaServer { PlainLoginModule required username=a password=b user_a=b; };";
        fs::write(root.path().join("jaas.conf"), jaas).unwrap();
        let options = format!("KAFKA_OPTS=-Djava.security.auth.login.config=/jaas.conf{more}");
        let messages = start(&root, &format!("{LISTENER} {sasl} {options}")).messages();
        assert_eq!(messages.contains("KAFKA_OPTS"), is_named, "{messages}");
    }
}

#[test]
fn a_command_can_give_the_node_id_and_ignored_variables_are_named() {
    let ignored = "KAFKA_JMX_PORT=1 KAFKA_ZOOKEEPER_CONNECT=127.0.0.1:0 KAFKA_ZOOKEEPER_CONNECTION_TIMEOUT_MS=0 \
                   KAFKA_NUM_PARTITIONS=2 KAFKA_CFG_NUM_PARTITIONS=3";
    let broker = start(&tempdir().unwrap(), &format!("{LISTENER} {ignored} KAFKA_NODE_ID_COMMAND=echo+$((3*2))"));
    assert_eq!(broker.ids(), [6]);
    let messages = broker.messages();
    for warning in ["no JMX port", "a cluster of its own", "KAFKA_NUM_PARTITIONS is ignored"] {
        assert!(messages.contains(warning), "{warning}: {messages}");
    }
}

#[test]
fn a_controller_and_a_broker_keep_their_data_when_they_restart() {
    let ports = Ports::reserve(1).unwrap();
    let (quorum, roots) = (address(&ports, 1), [tempdir().unwrap(), tempdir().unwrap()]);
    let common = format!("KAFKA_CONTROLLER_QUORUM_VOTERS=1@{quorum} KAFKA_CONTROLLER_LISTENER_NAMES=C");
    // The roles may come from a file.
    mount(&roots[0], "mnt/shared/config", &format!("process.roles=controller\nlisteners=C://{quorum}\n"));
    for topic in [Some("kept"), None] {
        let _controller = start(&roots[0], &common);
        let variables = format!("{common} {LISTENER} KAFKA_NODE_ID=2 KAFKA_PROCESS_ROLES=broker");
        let mut broker = start(&roots[1], &variables);
        until("the topic exists", || broker.metadata(topic).topics.iter().any(|topic| topic.error_code == 0));
        broker.terminate();
    }
    assert!(roots.iter().all(has_data));
}

#[test]
fn a_container_that_is_configured_like_kafkas_keeps_its_topics_unless_it_is_told_not_to() {
    let ports = Ports::reserve(1).unwrap();
    let own = address(&ports, 2);
    let voter = format!("{COMBINED} {LISTENER},C://{own} KAFKA_CONTROLLER_QUORUM_VOTERS=1@{own}");
    let zookeeper = format!("{LISTENER} KAFKA_ZOOKEEPER_CONNECT=127.0.0.1:0 KAFKA_ZOOKEEPER_CONNECTION_TIMEOUT_MS=0");
    for (variables, file, is_kept) in [
        (LISTENER, None, true),
        (&voter, None, true),
        (&zookeeper, None, true),
        (&format!("{LISTENER} BELLWETHER_ARGS=--nodes+2+--test-timeouts"), None, true),
        ("", Some("listeners=PLAINTEXT://127.0.0.1:0"), true),
        ("BELLWETHER_ARGS=--listen+127.0.0.1:0", None, false),
        (&format!("{voter} BELLWETHER_IN_MEMORY=true"), None, false),
        (&format!("{LISTENER} KAFKA_LOG_DIRS=/dev/null/logs BELLWETHER_IN_MEMORY=true"), None, false),
    ] {
        let root = tempdir().unwrap();
        file.inspect(|text| mount(&root, "mnt/shared/config", text));
        let mut broker = start(&root, variables);
        until("the topic exists", || broker.metadata(Some("kept")).topics[0].error_code == 0);
        broker.terminate();
        assert_eq!(start(&root, variables).metadata(None).topics.len(), usize::from(is_kept), "{variables}");
    }
}

#[test]
fn a_container_that_cannot_write_stops_and_names_the_variable_for_memory() {
    for variables in [LISTENER, &format!("{LISTENER} KAFKA_LOG_DIRS=/dev/null/logs"), "ZOOKEEPER_CLIENT_PORT=0"] {
        let root = tempdir().unwrap();
        // Not even root can make a folder below a file.
        fs::write(root.path().join("var"), "").unwrap();
        fails(spawn(&root, &format!("{variables} {LOOPBACK}")), "set BELLWETHER_IN_MEMORY=true");
    }
}

#[test]
fn the_only_voter_in_memory_warns_when_a_broker_joins_it() {
    let ports = Ports::reserve(1).unwrap();
    let (roots, own) = ([tempdir().unwrap(), tempdir().unwrap()], address(&ports, 8));
    let voters = format!("KAFKA_CONTROLLER_QUORUM_VOTERS=1@{own}");
    let voter = start(&roots[0], &format!("{COMBINED} {LISTENER},C://{own} {voters} BELLWETHER_IN_MEMORY=true"));
    let broker = start(&roots[1], &format!("{LISTENER} KAFKA_NODE_ID=2 KAFKA_PROCESS_ROLES=broker {voters}"));
    assert_eq!(broker.ids(), [1, 2]);
    assert!(voter.messages().contains("all topics are lost"));
}

#[test]
fn groups_wait_for_members_only_where_kafkas_variables_configure_the_node() {
    let bare = "BELLWETHER_ARGS=--listen+127.0.0.1:0 KAFKA_BELLWETHER_KAFKA_VERSION=4.0 KAFKA_HEAP_OPTS=-Xmx1g";
    let quick = format!("{LISTENER} BELLWETHER_ARGS=--test-timeouts");
    for (variables, delay) in [(LISTENER, "3000"), (bare, "0"), (&quick, "0")] {
        assert_eq!(start(&tempdir().unwrap(), variables).value("group.initial.rebalance.delay.ms").0.unwrap(), delay);
    }
}

#[test]
fn a_variable_chooses_the_release_of_kafka() {
    let root = tempdir().unwrap();
    let broker = start(&root, &format!("{LISTENER} KAFKA_BELLWETHER_KAFKA_VERSION=3.9"));
    assert_eq!(broker.offer()["finalized metadata.version"], (21, 21));
}

#[test]
fn controllers_that_name_each_other_form_one_cluster_without_an_id() {
    let ports = Ports::reserve(1).unwrap();
    let addresses = [3, 4, 5].map(|host| address(&ports, host));
    let [a, b, c] = &addresses;
    let id = "A".repeat(20);
    for (naming, directories) in [
        (format!("KAFKA_CFG_CONTROLLER_QUORUM_BOOTSTRAP_SERVERS={b},{c},{a}"), None),
        (format!("KAFKA_INITIAL_CONTROLLERS=1@{a}:{id}ZA,2@{b}:{id}ZQ,3@{c}:{id}Zg"), Some([100, 101, 102])),
    ] {
        let roots = [(); 3].map(|()| tempdir().unwrap());
        let node = |i: usize| {
            let own = format!("KAFKA_NODE_ID={} {LISTENER},C://{}", i + 1, addresses[i]);
            spawn(&roots[i], &format!("{COMBINED} {naming} {own} BELLWETHER_ARGS=--test-timeouts"))
        };
        let [mut first, second, third] = [0, 1, 2].map(node).map(support::ready).map(Broker);
        until("all are voters", || third.voters().len() == 3 && third.ids() == [1, 2, 3]);
        assert!(roots.iter().all(has_data));
        let voters = third.voters();
        assert!(directories.is_none_or(|ids| voters.iter().map(|voter| voter.1).eq(ids)), "{voters:?}");
        first.terminate();
        if directories.is_none() {
            // The node that created the cluster must not create another one when its container is replaced.
            fs::remove_dir_all(roots[0].path().join("var")).unwrap();
        }
        let first = Broker(support::ready(node(0)));
        assert_eq!(first.metadata(None).cluster_id, second.metadata(None).cluster_id);
    }
}

#[test]
fn without_a_controlled_shutdown_a_broker_stays_listed() {
    for (is_controlled, listed) in [(true, &[1][..]), (false, &[1, 2])] {
        let ports = Ports::reserve(1).unwrap();
        let (roots, own) = ([tempdir().unwrap(), tempdir().unwrap()], address(&ports, 6));
        let common =
            format!("KAFKA_CONTROLLER_QUORUM_VOTERS=1@{own} KAFKA_BROKER_SESSION_TIMEOUT_MS=600000 {LISTENER}");
        let voter = start(&roots[0], &common);
        let own =
            format!("KAFKA_NODE_ID=2 KAFKA_PROCESS_ROLES=broker KAFKA_CONTROLLED_SHUTDOWN_ENABLE={is_controlled}");
        start(&roots[1], &format!("{common} {own}")).terminate();
        // Once the broker knows of this topic, it knows of all earlier ones.
        until("the topic exists", || voter.metadata(Some("later")).topics[0].error_code == 0);
        until("the brokers are listed", || voter.ids() == listed);
    }
}

#[test]
fn three_nodes_start_with_the_voters_and_adjacent_ports_of_testcontainers() {
    // The first node has three adjacent ports, and the other two nodes take the six that follow.
    let ports = Ports::reserve(9).unwrap();
    let (root, first) = (tempdir().unwrap(), address(&ports, 7));
    let (host, port) = first.rsplit_once(':').unwrap();
    let [second, third] = [1, 2].map(|more| format!("{host}:{}", port.parse::<u16>().unwrap() + more));
    let variables = format!(
        "{COMBINED} KAFKA_LISTENERS=PLAINTEXT://{first},BROKER://{second},C://{third} \
         KAFKA_LISTENER_SECURITY_PROTOCOL_MAP=PLAINTEXT:PLAINTEXT,BROKER:PLAINTEXT,C:PLAINTEXT \
         KAFKA_INTER_BROKER_LISTENER_NAME=BROKER KAFKA_CONTROLLER_QUORUM_VOTERS=1@{third} \
         KAFKA_DEFAULT_REPLICATION_FACTOR=3 BELLWETHER_ARGS=--nodes+3"
    );
    let cluster = start(&root, &variables);
    assert!(cluster.0.bootstrap().contains(&first), "{}", cluster.messages());
    assert_eq!(cluster.ids(), [1, 2, 3]);
    assert!(root.path().join("var/lib/kafka/data/node-3/meta.properties").exists());
}

#[test]
fn values_come_from_config_providers() {
    let root = tempdir().unwrap();
    let folder = root.path().display();
    fs::write(root.path().join("values.properties"), "partitions = 7\n").unwrap();
    fs::write(root.path().join("days"), "9").unwrap();
    let class = |name, class| {
        format!("KAFKA_CONFIG_PROVIDERS_{name}_CLASS=org.apache.kafka.common.config.provider.{class}ConfigProvider")
    };
    let classes = [class("ENV", "EnvVar"), class("FILE", "File"), class("DIR", "Directory")].join(" ");
    let broker = start(
        &root,
        &format!(
            "{LISTENER} KAFKA_CONFIG_PROVIDERS=env,file,dir {classes} KAFKA_CONFIG_PROVIDERS_ENV_PARAM_ALLOWLIST_PATTERN=R.* RACK=east OTHER=x \
             KAFKA_BROKER_RACK=${{env:RACK}}-${{env:OTHER}} KAFKA_NUM_PARTITIONS=${{file:{folder}/values.properties:partitions}} \
             KAFKA_LOG_RETENTION_HOURS=${{dir:{folder}:days}}0"
        ),
    );
    let values = ["broker.rack", "num.partitions", "log.retention.hours"].map(|name| broker.value(name).0.unwrap());
    assert_eq!(values, ["east-${env:OTHER}", "7", "90"]);
    let log = support::stop(broker.0);
    assert!(log.contains("broker.rack: a reference is taken as it is written, because OTHER does not match"), "{log}");
}

#[test]
fn a_broker_says_that_it_waits_for_its_controller_and_then_takes_its_defaults() {
    let ports = Ports::reserve(1).unwrap();
    let voters = format!("1@127.0.0.1:{}", ports.numbers().start);
    let node = |id: &str, more: &[&str]| {
        let arguments = ["broker", "--node-id", id, "--voters", &voters, "--listen", "127.0.0.1:0"];
        support::spawn(Command::new(BELLWETHER).args(arguments).args(more))
    };
    let broker = node("2", &["--roles", "broker"]);
    until("the broker names the address that it tries", || {
        broker.stderr().contains(&format!("keeps trying ({}: ", &voters[2..]))
    });
    let _controller = node("1", &["--roles", "controller", "-c", "num.partitions=5"]);
    let broker = Broker(support::ready(broker));
    until("a topic has the controller's number of partitions", || {
        broker.metadata(Some("t")).topics[0].partitions.len() == 5
    });
}
