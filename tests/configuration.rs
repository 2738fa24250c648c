//! `bellwether broker` with typical Kafka configurations: files, ids, addresses.

#[path = "configuration/administration.rs"]
mod administration;
#[path = "configuration/containers.rs"]
mod containers;
#[path = "configuration/releases.rs"]
mod releases;
#[path = "configuration/safeguards.rs"]
mod safeguards;
mod support;
#[path = "configuration/zookeeper.rs"]
mod zookeeper;

use std::fs;
use std::path::Path;
use std::process::Command;

use bellwether_client::raw::RawConnection;
use bellwether_wire::messages::describe_configs_request::DescribeConfigsResource;
use bellwether_wire::messages::{
    ConsumerGroupDescribeRequest, ConsumerGroupHeartbeatRequest, DescribeConfigsRequest, MetadataRequest,
};
use bellwether_wire::{RequestKind, ResponseError, ResponseKind, StrBytes};
use bellwether_workload::launcher::Process;

use crate::support::{BELLWETHER, PROCESS_TIMEOUT, launch_broker, spawn};

/// A broker process that is ready, with the queries that these tests need.
struct Broker(Process);

/// The standard error of a broker that must exit with these arguments, and print nothing else.
fn refusal(args: &[&str]) -> String {
    let mut process = spawn(Command::new(BELLWETHER).arg("broker").args(args));
    assert!(process.next_line(PROCESS_TIMEOUT).is_err() && process.exited().is_some(), "{:?}", process.stdout());
    process.stderr()
}

impl Broker {
    fn start(args: &[&str]) -> Broker {
        Broker(launch_broker(args))
    }

    /// Starts a broker with a configuration file of this content.
    fn configured(dir: &Path, text: impl AsRef<[u8]>) -> Broker {
        let file = dir.join("server.properties");
        fs::write(&file, text).unwrap();
        Broker::start(&["--config", file.to_str().unwrap()])
    }

    /// The address of the first node that clients are told to connect to.
    fn address(&self) -> (&str, u16) {
        let address = self.0.bootstrap().split(',').next();
        let (host, port) = address.and_then(|address| address.rsplit_once(':')).expect("a broker that is ready");
        (host, port.parse().unwrap())
    }

    fn ask(&self, version: i16, request: impl Into<RequestKind>) -> ResponseKind {
        let (host, port) = self.address();
        let host = if host.starts_with("127.") { host } else { "127.0.0.1" };
        let mut connection = RawConnection::connect((host, port), PROCESS_TIMEOUT).unwrap();
        connection.call(version, request).unwrap().expect("the connection was closed")
    }

    fn ids(&self) -> Vec<i32> {
        let ResponseKind::Metadata(metadata) = self.ask(9, MetadataRequest::default()) else { panic!() };
        metadata.brokers.iter().map(|broker| broker.node_id.0).collect()
    }

    /// The value of a setting of broker 1, and its source.
    fn value(&self, name: &str) -> (Option<String>, i8) {
        let mut resource = DescribeConfigsResource::default();
        (resource.resource_type, resource.resource_name) = (4, StrBytes::from_static_str("1"));
        resource.configuration_keys = Some(vec![StrBytes::from(name.to_owned())]);
        let request = DescribeConfigsRequest::default().with_resources(vec![resource]);
        let ResponseKind::DescribeConfigs(described) = self.ask(4, request) else { panic!() };
        let found = &described.results[0].configs[0];
        (found.value.as_ref().map(ToString::to_string), found.config_source)
    }

    /// Stops the broker and returns what it has printed to stderr.
    fn messages(mut self) -> String {
        self.0.kill();
        self.0.stderr()
    }
}

#[test]
fn files_are_parsed_like_java_properties() {
    let dir = tempfile::tempdir().unwrap();
    let marked: Vec<u8> = "\u{feff}listeners=PLAINTEXT://127.0.0.1:0\r\nnum.partitions=3\r\n"
        .encode_utf16()
        .flat_map(u16::to_le_bytes)
        .collect();
    for text in [
        b"listeners=PLAINTEXT\\://127.0.0.1\\:0\nnum.partitions=3\n".as_slice(),
        b"listeners=\\\n    PLAINTEXT://127.0.0.1:0\nnum.partitions: 3\n",
        b"\xef\xbb\xbflisteners PLAINTEXT://127.0.0.1:0\r\nnum.partitions\t3\r\n# Z\xfcrich",
        &marked,
    ] {
        let broker = Broker::configured(dir.path(), text);
        assert_eq!(broker.value("num.partitions"), (Some("3".into()), 4), "{}", String::from_utf8_lossy(text));
    }
}

/// The three files that come with Kafka, except for ports and directories.
#[test]
fn nodes_start_with_kafkas_own_files() {
    let dir = tempfile::tempdir().unwrap();
    let common = "\
        listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,SSL:SSL,SASL_PLAINTEXT:SASL_PLAINTEXT,SASL_SSL:SASL_SSL\n\
        controller.listener.names=CONTROLLER\nnum.network.threads=3\nnum.io.threads=8\nsocket.send.buffer.bytes=102400\n\
        socket.receive.buffer.bytes=102400\nsocket.request.max.bytes=104857600\nnum.partitions=1\nnum.recovery.threads.per.data.dir=1\n\
        offsets.topic.replication.factor=1\nshare.coordinator.state.topic.replication.factor=1\nshare.coordinator.state.topic.min.isr=1\n\
        transaction.state.log.replication.factor=1\ntransaction.state.log.min.isr=1\nlog.retention.hours=168\n\
        log.segment.bytes=1073741824\nlog.retention.check.interval.ms=300000\n";
    let start = |name: &str, own: &str| {
        let folder = dir.path().join(name);
        fs::create_dir(&folder).unwrap();
        Broker::configured(&folder, format!("{common}{own}log.dirs={}\n", folder.join("logs").display()))
    };
    let server = start(
        "server",
        "process.roles=broker,controller\nnode.id=1\ncontroller.quorum.bootstrap.servers=localhost:9093\n\
         listeners=PLAINTEXT://:0,CONTROLLER://:0\ninter.broker.listener.name=PLAINTEXT\n\
         advertised.listeners=PLAINTEXT://localhost:0,CONTROLLER://localhost:9093\n",
    );
    assert_eq!((server.address().0, server.ids()), ("localhost", vec![1]));
    let controller = start(
        "controller",
        "process.roles=controller\nnode.id=1\ncontroller.quorum.bootstrap.servers=localhost:9093\nlisteners=CONTROLLER://:0\n\
         advertised.listeners=CONTROLLER://localhost:9093\n",
    );
    let broker = start(
        "broker",
        &format!(
            "process.roles=broker\nnode.id=2\ncontroller.quorum.bootstrap.servers=localhost:{}\nlisteners=PLAINTEXT://localhost:0\n\
             inter.broker.listener.name=PLAINTEXT\nadvertised.listeners=PLAINTEXT://localhost:0\n",
            controller.address().1
        ),
    );
    assert_eq!(broker.ids(), [2]);
}

#[test]
fn an_unknown_name_is_an_error_on_the_command_line_and_a_warning_in_a_file() {
    let dir = tempfile::tempdir().unwrap();
    let hint = "did you mean num.partitions?";
    assert!(refusal(&["--listen", "127.0.0.1:0", "-c", "num.partition=3"]).contains(hint));
    let file = Broker::configured(dir.path(), "listeners=PLAINTEXT://127.0.0.1:0\nnum.partition=3\n");
    assert_eq!(file.value("num.partitions").0.as_deref(), Some("1"));
    let messages = file.messages();
    assert!(messages.contains("line 2") && messages.contains(hint), "{messages}");
    // Kafka has these settings, but does not document them.
    let internal =
        ["unstable.api.versions.enable=true", "unstable.feature.versions.enable=true", "group.share.enable=true"];
    let args = internal.iter().flat_map(|pair| ["-c", pair]).chain(["--listen", "127.0.0.1:0"]).collect::<Vec<_>>();
    assert_eq!(Broker::start(&args).ids(), [1]);
}

#[test]
fn the_node_id_comes_from_the_configuration_unless_given_on_the_command_line() {
    let dir = tempfile::tempdir().unwrap();
    let here = ["--listen", "127.0.0.1:0"];
    let start = |args: &[&str]| Broker::start(&[&here[..], args].concat());
    assert_eq!(start(&["-c", "node.id=7"]).ids(), [7]);
    assert_eq!(start(&["-c", "broker.id=7", "--nodes", "3"]).ids(), [7, 8, 9]);
    assert_eq!(start(&["-c", "node.id=7", "--node-id", "5"]).ids(), [5]);
    assert_eq!(Broker::configured(dir.path(), "broker.id=4\nlisteners=PLAINTEXT://127.0.0.1:0\n").ids(), [4]);
    let none_left = refusal(&[&here[..], &["-c", "node.id=2147483647", "--nodes", "2"]].concat());
    assert!(none_left.contains("node.id"));
}

/// Older versions ignored node.id for a cluster in one process, so its data always belongs to node 1.
#[test]
fn data_of_node_1_can_be_opened_with_any_configured_id() {
    for nodes in ["1", "2"] {
        let dir = tempfile::tempdir().unwrap();
        let data = dir.path().to_str().unwrap();
        let start = |id| {
            let node = format!("node.id={id}");
            let args = ["--listen", "127.0.0.1:0", "--data-dir", data, "--nodes", nodes, "-c", &node];
            // The second start waits until the sessions of the killed nodes have expired.
            Broker::start(&[&args[..], &["--test-timeouts"]].concat())
        };
        let ids = start(1).ids();
        let later = start(7);
        assert_eq!(later.ids(), ids);
        assert!(later.messages().contains("node.id=7 is ignored"));
    }
}

#[test]
fn an_option_that_overrides_configured_listeners_says_so() {
    let listeners = ["-c", "listeners=PLAINTEXT://127.0.0.1:1", "-c", "advertised.listeners=PLAINTEXT://other:1"];
    let options = ["--listen", "127.0.0.1:0", "--advertise", "localhost:0"];
    let messages = Broker::start(&[listeners, options].concat()).messages();
    for warning in [
        "--listen overrides the configuration listeners: PLAINTEXT://127.0.0.1:1 is not used",
        "--advertise overrides the configuration advertised.listeners: PLAINTEXT://other:1 is not used",
    ] {
        assert!(messages.contains(warning), "{messages}");
    }
    for agreeing in [&options[..], &["--listen", "127.0.0.1:0", "-c", "listeners=PLAINTEXT://127.0.0.1:0"]] {
        assert!(!Broker::start(agreeing).messages().contains("overrides"));
    }
}

#[test]
fn any_configuration_overrides_the_defaults_of_a_test_cluster() {
    let dir = tempfile::tempdir().unwrap();
    let file = dir.path().join("server.properties");
    fs::write(&file, "default.replication.factor=2\nbroker.session.timeout.ms=7000\n").unwrap();
    let values = |args: &[&str]| {
        let broker = Broker::start(&[&["--listen", "127.0.0.1:0", "--test-cluster"], args].concat());
        ["default.replication.factor", "min.insync.replicas", "broker.session.timeout.ms"]
            .map(|name| broker.value(name).0.unwrap())
    };
    assert_eq!(values(&["--nodes", "2"]), ["2", "1", "500"]);
    assert_eq!(values(&["--nodes", "4"]), ["3", "2", "500"]);
    let configured = ["--nodes", "3", "--config", file.to_str().unwrap(), "-c", "min.insync.replicas=3"];
    assert_eq!(values(&configured), ["2", "3", "7000"]);
}

#[test]
fn a_listener_without_a_host_listens_on_every_interface() {
    let broker = Broker::start(&["-c", "listeners=PLAINTEXT://:0"]);
    let (host, port) = broker.address();
    assert!(!["", "0.0.0.0", "::"].contains(&host), "{host}");
    RawConnection::connect(("127.0.0.1", port), PROCESS_TIMEOUT).unwrap();
    if std::net::TcpListener::bind("[::1]:0").is_ok() {
        RawConnection::connect(("::1", port), PROCESS_TIMEOUT).unwrap();
    }
    let anywhere = Broker::start(&["--listen", "0.0.0.0:0"]);
    assert_eq!(anywhere.address().0, "localhost");
    let messages = anywhere.messages();
    assert!(messages.contains("told to connect to localhost"), "{messages}");
}

/// Without a file, a new group has no initial rebalance delay, as with Kafka's sample configuration. With a file,
/// Kafka's defaults apply.
#[test]
fn groups_start_without_delay_unless_there_is_a_configuration_file() {
    let dir = tempfile::tempdir().unwrap();
    let delay = "group.initial.rebalance.delay.ms";
    assert_eq!(Broker::start(&["--listen", "127.0.0.1:0"]).value(delay).0.as_deref(), Some("0"));
    let file = Broker::configured(dir.path(), "listeners=PLAINTEXT://127.0.0.1:0\n");
    assert_eq!(file.value(delay), (Some("3000".into()), 5));
}

#[test]
fn the_consumer_protocol_can_be_switched_off() {
    for (protocols, is_off) in [("classic", true), ("consumer, classic", false)] {
        let setting = format!("group.coordinator.rebalance.protocols={protocols}");
        let broker = Broker::start(&["--listen", "127.0.0.1:0", "-c", &setting]);
        let describe = ConsumerGroupDescribeRequest::default().with_group_ids(vec![StrBytes::from("g").into()]);
        let ResponseKind::ConsumerGroupDescribe(described) = broker.ask(1, describe) else { panic!() };
        let beat = broker.ask(1, ConsumerGroupHeartbeatRequest::default());
        let ResponseKind::ConsumerGroupHeartbeat(beat) = beat else { panic!() };
        let errors = [described.groups[0].error_code, beat.error_code];
        assert_eq!(errors.map(|error| error == ResponseError::UnsupportedVersion.code()), [is_off; 2]);
        assert!(!broker.messages().contains("no effect"));
    }
}

#[test]
fn a_setting_that_is_not_honoured_gets_a_warning_with_its_consequence() {
    let dir = tempfile::tempdir().unwrap();
    let lines = "listeners=PLAINTEXT://127.0.0.1:0\nzookeeper.connect=z:2181\nlog.index.size.max.bytes=9\n\
                 group.consumer.assignors=com.example.Custom\ngroup.consumer.min.session.timeout.ms=1\n";
    let messages = Broker::configured(dir.path(), lines).messages();
    for consequence in ["a cluster of its own", "starts no new segment", "com.example.Custom cannot be loaded"] {
        assert!(messages.contains(consequence), "{consequence}: {messages}");
    }
    assert!(!messages.contains("min.session"), "it has an effect: {messages}");
}
