"""The entry point, nc, and Kafka's commands under the names that its images give them."""

from pathlib import Path

import pytest

from container import PATIENCE, Container, Create, Image

# Each tool with arguments, and a part of what it prints. Later ones see what earlier ones have done.
TOOLS = [
    ("kafka-topics", "--create --if-not-exists --topic orders --config retention.ms=7", ""),
    ("kafka-configs", "--describe --topic orders", "retention.ms=7"),
    ("kafka-console-producer", "--topic orders <<<hello", ""),
    ("kafka-console-consumer", "--topic orders --partition 0 --offset earliest --max-messages 1", "hello"),
    ("kafka-get-offsets", "--topic orders --time earliest", "orders:0:0"),
    ("kafka-consumer-groups", "--list", ""),
    ("kafka-acls", "--add --allow-principal User:alice --operation Read --topic orders", "User:alice"),
    ("kafka-broker-api-versions", "", "Produce(0)"),
]
NAMES = ["{}", "/bin/{}", "{}.sh", "./opt/kafka/bin/{}.sh", "$KAFKA_HOME/bin/{}.sh"]
AUTHORIZER = {
    "KAFKA_AUTHORIZER_CLASS_NAME": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
    "KAFKA_SUPER_USERS": "User:ANONYMOUS",
}


def started(kafka: Container) -> Container:
    kafka.start()
    kafka.wait_for_line("RUNNING")
    return kafka


def test_the_tools_have_the_names_and_paths_of_each_image(create: Create) -> None:
    kafka = started(create(AUTHORIZER | {"CLUSTER_ID": "YmVsbHdldGhlci10ZXN0cw"}))
    server = "--bootstrap-server localhost:9092"
    lines = [(tool, f"{server} {arguments}", printed) for tool, arguments, printed in TOOLS]
    lines += [("kafka-cluster", f"cluster-id {server}", "YmVsbHdldGhlci10ZXN0cw"), ("kafka-storage", "random-uuid", "")]
    for tool, arguments, printed in lines:
        for name in NAMES:
            done = kafka.execute("/bin/bash", "-c", f"{name.format(tool)} {arguments}")
            assert done.returncode == 0 and printed in done.stdout, done
    assert kafka.succeeds("cub", "kafka-ready", "-b", "localhost:9092", "1", "60")
    assert "KAFKA_HOME" not in kafka.log()


def test_nc_probes_a_port_and_still_copies_data(create: Create) -> None:
    kafka = started(create({}))

    def nc(arguments: str) -> tuple[int, str]:
        done = kafka.execute("/bin/sh", "-c", f"nc {arguments}")
        return done.returncode, done.stdout + done.stderr

    for form in ["-z {}", "-z -w 60 {}", "-w60 -z {}", "{} -z", "{} -w 60s -z", "-4zn {}"]:
        assert [nc(form.format(f"localhost {port}")) for port in (9092, 9)] == [(0, ""), (1, "")], form
    for form in ["-zv kafka 9092", "-vz kafka 9092", "-zvw60 kafka 9092", "kafka -z 9092 -v"]:
        assert nc(form) == (0, "Connection to kafka 9092 port [tcp/*] succeeded!\n"), form
    assert nc("-z nowhere 9092") == (1, "")
    for form in ["-z", "-z kafka", "-z kafka 1-9", "-zu kafka 9092", "-z kafka 9092 -w", "-z -w soon kafka 9092"]:
        code, printed = nc(form)
        assert code == 2 and "nc -z [-v] [-w SECONDS] HOST PORT" in printed, form
    assert nc("-l -p 7000 -e echo hello -z & until nc localhost 7000 </dev/null 2>&-; do :; done") == (0, "hello -z\n")


def test_the_zookeeper_script_passes_health_checks(create: Create) -> None:
    zookeeper = create({}, command=["/opt/kafka/bin/zookeeper-server-start.sh", "zookeeper.properties"])
    zookeeper.start()
    zookeeper.wait_for(lambda: zookeeper.execute("/bin/sh", "-c", "echo ruok | nc localhost 2181").stdout == "imok")
    assert zookeeper.execute("zkServer.sh", "status").stdout == "Mode: standalone\n"
    assert zookeeper.execute("zookeeper-shell", "localhost:2181", "ls", "/brokers/ids").stdout == "[]\n"


def test_options_without_a_command_are_for_the_broker(create: Create) -> None:
    kafka = started(create({}, command=["--nodes", "3"]))
    assert "bootstrap=localhost:9092,localhost:9093,localhost:9094 " in kafka.log()
    assert kafka.stop() == 0


@pytest.mark.parametrize(("entrypoint", "command"), [("", ["sh", "-c"]), ("sh", ["-c"])])
def test_another_command_runs_in_place_of_the_broker(create: Create, entrypoint: str, command: list[str]) -> None:
    client = create({}, entrypoint=entrypoint, command=[*command, 'echo "$$ $1"; exit 7', "name", "two  words"])
    client.start()
    assert (client.process.wait(PATIENCE), client.log()) == (7, "1 two  words\n")


def test_health_waits_only_for_a_container_that_is_to_run_a_broker(create: Create) -> None:
    for environment, script, healthy in [
        ({"KAFKA_BROKER_ID": "ignored"}, "", True),
        ({"KAFKA_CFG_LISTENERS": "PLAINTEXT://:9092"}, "", False),
        ({}, "/etc/confluent/docker/run", False),
    ]:
        container = create(environment, command=["sh", "-c", f"echo waits; sleep infinity; {script}"])
        container.start()
        container.wait_for_line("waits")
        assert container.healthy() == healthy, container.log()


def test_kafka_server_start_reads_its_file_and_not_the_variables(create: Create) -> None:
    file = "/opt/kafka/config/server.properties"
    command = ["kafka-server-start.sh", file, "--override", "advertised.listeners=PLAINTEXT://kafka:7"]
    kafka = create({"KAFKA_NODE_ID": "9"}, command=command)
    kafka.write(file, "node.id=4\n")
    log = started(kafka).log()
    assert "bootstrap=kafka:7 " in log and "id=4" in log and "ignored" not in log
    missing = kafka.execute("kafka-server-start", "missing.properties")
    assert missing.returncode == 1 and "there is no missing.properties" in missing.stderr


@pytest.mark.parametrize(("variable", "runs"), [("KAFKA_CFG_NODE_ID", True), ("KAFKA_NODE_ID", False)])
def test_init_scripts_run_only_with_bitnamis_variables(create: Create, variable: str, runs: bool) -> None:
    kafka = create({variable: "1"})
    kafka.write("/docker-entrypoint-initdb.d/1.sh", "echo the first script")
    log = started(kafka).log()
    assert ("the first script" in log, "are not run" in log) == (runs, not runs)


@pytest.mark.parametrize(
    ("script", "why"),
    [
        (
            "printf 'false\\ntrue\\n' >>/etc/confluent/docker/configure; /etc/confluent/docker/run",
            "configure has failed",
        ),
        (
            (
                "echo node.id=1 >>/etc/kafka/kafka.properties; KAFKA_LISTENERS=SASL_SSL://:9092 "
                "kafka-server-start /etc/kafka/kafka.properties"
            ),
            "KAFKA_LISTENERS does not apply",
        ),
        ("zookeeper-server-start /secured.properties", "there is no /secured.properties"),
        ("echo secureClientPort=2182 >zk; zookeeper-server-start zk", "BELLWETHER_ALLOW_OPEN_ZOOKEEPER"),
        ("kafka-configs --zookeeper localhost --zk-tls-config-file tls --describe", "BELLWETHER_ALLOW_OPEN_ZOOKEEPER"),
    ],
)
def test_a_command_stops_rather_than_do_without_a_setting(create: Create, script: str, why: str) -> None:
    container = create({}, command=["sh", "-c", script])
    container.start()
    assert container.process.wait(PATIENCE) != 0 and why in container.log()


def test_the_tags_are_the_workspaces_version_and_latest(image: Image) -> None:
    version = image.config["Labels"]["org.opencontainers.image.version"]
    assert f'\nversion = "{version}"\n' in (Path(__file__).parents[3] / "Cargo.toml").read_text()
    assert image.tags == [f"bellwether:{version}", "bellwether:latest"]
