//! Tests containers that are configured for ZooKeeper, in the manner of [`super::containers`].

use std::io::{Read as _, Write as _};
use std::net::{TcpListener, TcpStream};
use std::process::Command;

use bellwether_workload::launcher::Process;
use bellwether_workload::ports::Ports;
use tempfile::{TempDir, tempdir};

use super::Broker;
use super::containers::{LISTENER, LOOPBACK, fails, spawn, start, until, write};
use crate::support::{self, BELLWETHER};

const SEVERAL: &str = "KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR=2";
const ACCEPT: &str = "BELLWETHER_ALLOW_OPEN_ZOOKEEPER=true";
const NO_WAIT: &str = "KAFKA_ZOOKEEPER_CONNECTION_TIMEOUT_MS=0";

/// ZooKeeper's port, and the files of four containers, of which the first is ZooKeeper's.
struct Containers(Ports, [TempDir; 4]);

impl Containers {
    fn new() -> Containers {
        Containers(Ports::reserve(1).unwrap(), [(); 4].map(|()| tempdir().unwrap()))
    }

    fn address(&self) -> String {
        format!("127.0.0.1:{}", self.0.numbers().start)
    }

    fn zookeeper(&self) -> Broker {
        let port = self.0.numbers().start;
        start(&self.1[0], &format!("ZOOKEEPER_CLIENT_PORT={port} {LOOPBACK}"))
    }

    fn broker(&self, container: usize, more: &str) -> Process {
        spawn(&self.1[container], &format!("{LISTENER} KAFKA_ZOOKEEPER_CONNECT={} {more}", self.address()))
    }
}

fn ready(process: Process) -> Broker {
    Broker(support::ready(process))
}

/// What a tool prints on both streams.
fn tool(broker: &Broker, line: &str) -> String {
    let mut command = Command::new(BELLWETHER);
    let done = command.arg("tool").args(line.split(' ')).args(["--bootstrap-server", broker.0.bootstrap()]).output();
    done.map(|done| String::from_utf8([done.stdout, done.stderr].concat()).unwrap()).unwrap()
}

#[test]
fn early_brokers_form_one_cluster_with_their_own_defaults_and_keep_it() {
    let all = Containers::new();
    let common = format!("{SEVERAL} KAFKA_NUM_PARTITIONS=3 KAFKA_DELETE_TOPIC_ENABLE=false");
    let early = [(1, "0"), (2, "-1"), (3, "")].map(|(i, id)| all.broker(i, &format!("{common} KAFKA_BROKER_ID={id}")));
    until("they wait", || early.iter().all(|broker| broker.stderr().contains("REPLICATION_FACTOR to 1")));
    let zookeeper = all.zookeeper();
    let [first, mut second, _third] = early.map(ready);
    until("one cluster", || first.ids() == [0, 1001, 1002]);
    tool(&second, "topics --create --topic t");
    second.terminate();

    drop(zookeeper);
    let zookeeper = all.zookeeper();
    let second = ready(all.broker(2, &common));
    assert!(tool(&second, "topics --delete --topic t").contains("TopicDeletionDisabled"));
    assert_eq!((second.ids(), second.metadata(None).topics[0].partitions.len()), (vec![0, 1001, 1002], 3));

    drop(zookeeper);
    std::fs::remove_dir_all(all.1[0].path().join("var")).unwrap();
    let _empty = all.zookeeper();
    fails(second.0, "has lost the metadata");
}

#[test]
fn each_chroot_is_a_cluster_that_follows_its_brokers_settings() {
    let all = Containers::new();
    let _zookeeper = all.zookeeper();
    for (request, expected) in [("join{\n", ""), ("\0\0\0\0\0\0\0\0\0\0\0\0\0\0", ""), ("ruok\n", "imok")] {
        let (mut stream, mut response) = (TcpStream::connect(all.address()).unwrap(), String::new());
        stream.write_all(request.as_bytes()).unwrap();
        stream.read_to_string(&mut response).unwrap();
        assert_eq!(response, expected);
    }
    let below = format!("KAFKA_ZOOKEEPER_CONNECT={}/other KAFKA_CREATE_TOPICS=a:2:1:compact,late:1:2", all.address());
    let [mut root, other] = [all.broker(1, ""), all.broker(2, &below)].map(ready);
    assert_eq!([&root, &other].map(|broker| broker.metadata(None).topics.len()), [0, 1]);
    assert!(tool(&other, "topics --describe").contains("cleanup.policy=compact"));
    root.terminate();
    let root = ready(all.broker(1, "KAFKA_NUM_PARTITIONS=4"));
    tool(&root, "topics --create --topic t");
    assert_eq!(root.metadata(None).topics[0].partitions.len(), 4);
}

#[test]
fn with_a_real_zookeeper_only_a_single_broker_runs() {
    let all = Containers::new();
    let listener = TcpListener::bind(all.address()).unwrap();
    std::thread::spawn(move || {
        for mut stream in listener.incoming().flatten() {
            let _ = stream.read_exact(&mut [0; 4]).and_then(|()| stream.write_all(b"Zookeeper version: 3.8.4\n"));
        }
    });
    assert_eq!(ready(all.broker(1, "")).ids(), [1]);
    fails(all.broker(2, SEVERAL), "set KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR to 1");
}

#[test]
fn a_lone_broker_keeps_its_data_but_stops_when_another_has_its_zookeeper() {
    let all = Containers::new();
    let dir = format!("KAFKA_LOG_DIRS={}", all.1[1].path().display());
    ready(all.broker(1, &format!("{dir} {NO_WAIT} KAFKA_CREATE_TOPICS=kept:1:1"))).terminate();
    let _zookeeper = all.zookeeper();
    let lone = ready(all.broker(1, &dir));
    assert_eq!(lone.metadata(None).topics.len(), 1);
    let _other = all.broker(2, "");
    fails(lone.0, "this one runs alone");
}

#[test]
fn advertised_listeners_change_only_under_zookeeper() {
    let all = Containers::new();
    let alter = "configs --alter --entity-type brokers --entity-name 1 --add-config advertised.listeners";
    let kraft = start(&all.1[1], LISTENER);
    assert!(tool(&kraft, &format!("{alter}=PLAINTEXT://localhost:7")).contains("Cannot update"));
    let broker = ready(all.broker(2, NO_WAIT));
    assert!(tool(&broker, &format!("{alter}=OTHER://localhost:7")).contains("no listener OTHER"));
    tool(&broker, &format!("{alter}=PLAINTEXT://localhost:7"));
    until("clients get the new port", || broker.metadata(None).brokers[0].port == 7);
}

#[test]
fn asked_for_tls_or_logins_the_stand_in_runs_only_if_open_ports_are_accepted() {
    let (root, ports) = (tempdir().unwrap(), Ports::reserve(1).unwrap());
    write(&root, "zookeeper.jaas", "Server { DigestLoginModule required user_kafka=secret; };");
    write(&root, "broker.jaas", "KafkaServer { PlainLoginModule required user_app=secret; };");
    let stand_in = |more: &str| spawn(&root, &format!("ZOOKEEPER_CLIENT_PORT=0 {LOOPBACK} {more}"));
    for variable in [
        &format!("ZOOKEEPER_SECURE_CLIENT_PORT={}", ports.numbers().start),
        "ZOOKEEPER_AUTH_PROVIDER_SASL=org.apache.zookeeper.server.auth.SASLAuthenticationProvider",
        "ZOO_ENABLE_AUTH=yes",
        "ZOO_TLS_QUORUM_ENABLE=true",
        "ZOO_CFG_EXTRA=tickTime=9+sslQuorum=true",
        "SERVER_JVMFLAGS=-Dzookeeper.requireClientAuthScheme=sasl",
        "KAFKA_OPTS=-Djava.security.auth.login.config=/zookeeper.jaas",
    ] {
        let printed = fails(stand_in(variable), ACCEPT);
        assert!(printed.contains(variable.split('=').next().unwrap()), "{printed}");
        ready(stand_in(&format!("{variable} {ACCEPT}"))).terminate();
    }
    ready(stand_in("ZOO_ENABLE_AUTH=no KAFKA_OPTS=-Djava.security.auth.login.config=/broker.jaas")).terminate();
    write(&root, "conf/zoo.cfg", "secureClientPort=2281");
    fails(stand_in(""), "secureClientPort in ");
}

#[test]
fn a_broker_that_wants_tls_or_a_login_at_zookeeper_runs_only_if_open_ports_are_accepted() {
    let all = Containers::new();
    let _zookeeper = all.zookeeper();
    for variable in
        ["KAFKA_ZOOKEEPER_SSL_CLIENT_ENABLE=true", "KAFKA_ZOOKEEPER_SET_ACL=true", "KAFKA_ZOOKEEPER_PROTOCOL=SASL"]
    {
        fails(all.broker(1, variable), ACCEPT);
    }
    assert_eq!(ready(all.broker(1, &format!("KAFKA_ZOOKEEPER_SET_ACL=true {ACCEPT}"))).ids(), [1001]);
}

#[test]
fn no_broker_gets_a_lower_min_insync_replicas_from_another() {
    let all = Containers::new();
    let _zookeeper = all.zookeeper();
    let _first = ready(all.broker(1, "KAFKA_BROKER_ID=2 KAFKA_MIN_INSYNC_REPLICAS=2"));
    fails(
        all.broker(2, "KAFKA_BROKER_ID=3 KAFKA_MIN_INSYNC_REPLICAS=3"),
        "min.insync.replicas=3, and its cluster has 2",
    );
    fails(all.broker(3, "KAFKA_BROKER_ID=1"), "min.insync.replicas=1, and its cluster has 2");
}
