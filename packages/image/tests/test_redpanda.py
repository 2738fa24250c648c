"""`redpanda start` and `rpk`."""

import re

import pytest

from client import number_of_voters, write_and_read
from container import PATIENCE, Container, Create
from test_registry import shell


def test_one_node_with_its_registry_and_admin_port(create: Create) -> None:
    flags = [
        "--smp 1 --overprovisioned --check=false",
        "--kafka-addr inside://0.0.0.0:29092,outside://0.0.0.0:9092",
        "--advertise-kafka-addr=inside://kafka:29092,outside://localhost:19092",
        "--schema-registry-addr inside://0.0.0.0:8081,outside://0.0.0.0:18081",
        "--set",
        "redpanda.default_topic_partitions=2",
    ]
    kafka = create({"KAFKA_LISTENERS": "unread"}, command=["redpanda start", *flags])
    kafka.write("/etc/redpanda/.bootstrap.yaml", "# A comment\n\ncluster_id: 'ours'")
    kafka.publish(19092, 9092)
    kafka.start()
    kafka.wait_for_line("Successfully started Redpanda!")
    assert kafka.healthy()
    job = create({}, name="job", command=["topic", "--brokers kafka:29092", "create", "orders"])
    job.start()
    assert (job.process.wait(PATIENCE), job.log()) == (0, "TOPIC   STATUS\norders  OK\n")
    topics = "NAME    PARTITIONS  REPLICAS\norders  2           1\npaid    3           1\n"
    brokers = "BROKERS\n=======\nID    HOST   PORT\n0*    kafka  29092\n"
    calls = [
        ("set -o pipefail; rpk topic create orders | grep -c 'orders  TOPIC_ALREADY_EXISTS: '", 1, "1\n"),
        ("rpk topic create -p3 paid orders -c retention.ms=7 --if-not-exists >/dev/null", 0, ""),
        ("kafka-topics --bootstrap-server kafka:29092 --describe | grep -c retention.ms=7", 0, "1\n"),
        ("rpk -X brokers=kafka:29092 topic ls", 0, topics),
        ("rpk cluster info", 0, f"CLUSTER\n=======\nours\n\n{brokers}\nTOPICS\n======\n{topics}\n"),
        ("rpk cluster health | grep -cE 'Healthy: +true'", 0, "1\n"),
        ("rpk cluster health -e -X admin.hosts=kafka | grep -cE 'Healthy: +true'", 0, "1\n"),
        ("rpk cluster health --api-urls kafka:8081", 1, ""),
        ("rpk cluster info -X user=alice", 1, ""),
        ("curl -f kafka:9644/v1/status/ready", 0, '{"status":"ready"}'),
        ("curl -f kafka:9644/v1/security/users", 22, ""),
        ("curl -f kafka:8081/subjects && curl -f kafka:18081/subjects", 0, "[][]"),
    ]
    assert [(line, *shell(kafka, line)) for line, _, _ in calls] == calls
    # The client reads only one partition.
    assert shell(kafka, "rpk topic create greetings -p 1")[0] == 0
    write_and_read("localhost:19092")
    assert kafka.stop() == 0


@pytest.mark.parametrize("flag", ["--unsafe-bypass-fsync=false", "--set redpanda.write_caching_default=false"])
def test_it_keeps_loopback_ports_private_and_flushes_on_request(create: Create, flag: str) -> None:
    private = {"REDPANDA_RPC_ADDRESS": "127.0.0.1:33145", "REDPANDA_SCHEMA_REGISTRY_ADDRESS": "127.0.0.1:8081"}
    kafka = create(private, command=["redpanda", "start", flag])
    kafka.start()
    kafka.wait_for_line("Successfully started Redpanda!")
    for port in ["8081", "33145", "33245"]:
        assert [kafka.succeeds("/bin/nc", "-z", host, port) for host in ["127.0.0.1", "kafka"]] == [True, False], port
    _, settings = shell(kafka, "kafka-configs --bootstrap-server localhost:9092 --broker 0 --describe --all")
    assert " log.flush.interval.messages=1 " in settings


def test_a_node_with_seeds_waits_for_them_and_joins(create: Create) -> None:
    # Neither the nodes nor rpk may need the advertised address.
    start = ["rpk", "redpanda", "start", "--advertise-kafka-addr=localhost:9"]
    first = create({}, name="first", command=[*start, "--node-id=7"])
    second = create({}, name="second", command=[*start, "--seeds=first:33145"])
    second.start()
    second.wait_for(lambda: "booting" in shell(second, "curl localhost:9644/v1/status/ready")[1])
    assert not second.healthy()
    first.start()
    second.wait_for(second.healthy)
    assert shell(second, "rpk topic create orders -r 2")[0] == 0
    assert re.search(r"All nodes: +\[7 \d+\]", shell(first, "rpk cluster health")[1])
    assert second.stop() == 0
    code, printed = shell(first, "rpk cluster health")
    assert code == 10 and re.search(r"Healthy: +false", printed)


def test_a_first_node_without_its_data_does_not_create_a_second_cluster(create: Create) -> None:
    def node(name: str, *flags: str) -> Container:
        container = create({}, name=name, command=["redpanda", "start", f"--advertise-kafka-addr={name}", *flags])
        container.start()
        return container

    first = node("first", "--advertise-rpc-addr=first")
    second, _ = (node(name, "--seeds=first") for name in ["second", "third"])
    # The cluster outlives the first node only if the others have become voters.
    first.wait_for(lambda: first.healthy() and number_of_voters(first.address) == 3)
    second.wait_for(lambda: shell(second, "rpk topic create orders -r 3")[0] == 0)
    assert first.stop() == 0
    replaced = node("first", "--advertise-rpc-addr=first")
    replaced.wait_for(replaced.healthy)
    assert "orders" in shell(replaced, "rpk topic ls")[1]

    # Without that flag it does not wait for the others.
    assert replaced.stop() == 0
    apart = node("first")
    apart.process.wait(PATIENCE)
    assert "belongs to another cluster" in apart.log()


def test_anything_else_is_refused_by_name(create: Create) -> None:
    idle = create({}, command=["sh", "-c", "echo waits; sleep infinity"])
    idle.start()
    idle.wait_for_line("waits")
    for line, name in [
        ("/entrypoint.sh redpanda start --tune", "--tune"),
        ("rpk redpanda mode production", "redpanda mode"),
        ("redpanda start --mode recovery", "--mode recovery"),
        ("redpanda start --set redpanda.enable_sasl=true", "enable_sasl"),
        ("redpanda start --smp --overprovisioned", "--smp needs a value"),
        ("redpanda start --node-id x", "--node-id x"),
        ("redpanda start --kafka-addr a:b", "'a:b'"),
        ("redpanda start --advertise-kafka-addr other://kafka", "OTHER"),
        ("redpanda start --seeds kafka,earlier", "--seeds"),
        ("redpanda start --set redpanda.empty_seed_starts_cluster=false", "--seeds"),
        ("redpanda start --rpc-addr 127.0.0.1 --advertise-rpc-addr kafka", "--advertise-rpc-addr"),
        ("touch /etc/redpanda/redpanda.yaml; redpanda start", "redpanda.yaml"),
    ]:
        done = idle.execute("/bin/sh", "-c", line)
        assert done.returncode == 1 and name in done.stderr, line
    assert not idle.healthy()
