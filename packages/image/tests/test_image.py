"""The image as Testcontainers, Compose files and CI services use it."""

import io
import json
import re
import tarfile
import time
from collections.abc import Callable
from contextlib import closing
from functools import partial
from http.client import HTTPConnection
from pathlib import Path

import pytest
import yaml

import starts
from client import cluster_id, read, write_and_read
from container import PATIENCE, Container, Create, Image

PACKAGES = Path(__file__).parents[2]
GITLAB_JOBS = yaml.safe_load((PACKAGES / "gitlab/bellwether.yml").read_text())
ENVIRONMENTS = yaml.safe_load(Path(__file__).with_name("environments.yaml").read_text())
APACHES_SAMPLE_DIR = ENVIRONMENTS["single"]["Apache's style"]["KAFKA_LOG_DIRS"]
MODULES = {
    starts.java: ["apache", "confluent"],
    starts.go: ["kraft"],
    starts.python: ["zookeeper", "kraft"],
    starts.node: ["zookeeper", "kraft"],
    starts.dotnet: ["apache", "confluent", "zookeeper"],
}
MAPPED = f"localhost:{starts.MAPPED_PORT}"
Record = Callable[[str, object], None]


def start(kafka: Container, awaited: str | None = None) -> str:
    """Waits for the line or for health, and says how long that took."""
    kafka.start()
    kafka.wait_for_line(awaited or "ready bootstrap=")
    if not awaited:
        kafka.wait_for(kafka.healthy)
    return f"{(time.monotonic() - kafka.began) * 1000:4.0f} ms to {awaited or 'healthy'}"


def create_like(module: starts.Start, create: Create, **more: str) -> Container:
    kafka = create(module.environment | more, command=module.command)
    kafka.publish(starts.MAPPED_PORT, module.ports[0])
    kafka.write(module.path, module.script)
    return kafka


def post(address: str, host: str, path: str, **body: object) -> None:
    with closing(HTTPConnection(address, 9090, timeout=PATIENCE)) as control:
        control.request("POST", path, json.dumps(body), {"Host": f"{host}:9090", "Content-Type": "application/json"})
        answer = control.getresponse()
        assert answer.status == 200, answer.read()


@pytest.mark.parametrize(("language", "mode"), [(language, mode) for language in MODULES for mode in MODULES[language]])
def test_testcontainers(
    create: Create, record_property: Record, language: Callable[[str], starts.Start], mode: str
) -> None:
    module = language(mode)
    kafka = create_like(module, create)
    record_property(f"{language.__name__}, {mode}", start(kafka, module.awaited))
    # The scripts carry on after a command fails.
    assert not re.search("not found|denied|No such file|unknown configuration", kafka.log())
    for port in module.ports:
        kafka.wait_for(partial(kafka.succeeds, "/bin/bash", "-c", f"</dev/tcp/localhost/{port}"))
    write_and_read(MAPPED)
    if "CLUSTER_ID" in module.environment:
        assert cluster_id(MAPPED) == module.environment["CLUSTER_ID"]


def test_faults_under_testcontainers(create: Create) -> None:
    kafka = create_like(starts.java("apache"), create, BELLWETHER_CONTROL="0.0.0.0:9090")
    start(kafka)
    assert kafka.succeeds("bellwether", "fault", "topic", "greetings")
    assert kafka.succeeds("bellwether", "fault", "count", "--api", "Produce")
    write_and_read(MAPPED)
    post(kafka.address, "localhost", "/wait", until="struck", fault=1)
    post(kafka.address, "localhost", "/faults", kind="restart")
    read(MAPPED)
    post(kafka.address, "localhost", "/reset")
    write_and_read(MAPPED)


@pytest.mark.parametrize(("language", "mode"), [(starts.java, "apache"), (starts.go, "kraft")])
def test_three_nodes_under_testcontainers(create: Create, language: Callable[[str], starts.Start], mode: str) -> None:
    more = {"BELLWETHER_ARGS": "--nodes 3 --topic greetings:1:3", "KAFKA_MIN_INSYNC_REPLICAS": "3"}
    kafka = create_like(language(mode), create, BELLWETHER_CONTROL="0.0.0.0:9090", **more)
    start(kafka)
    # Moves the leadership away from the first node, the only one behind the published port.
    assert kafka.succeeds("bellwether", "fault", "stop", "--node", "1")
    assert kafka.succeeds("bellwether", "fault", "clear")
    write_and_read(MAPPED)


@pytest.mark.parametrize("folder", ["/mnt/shared/config", "/bitnami/kafka/config"])
def test_a_mounted_file_configures_it(create: Create, folder: str) -> None:
    kafka = create({})
    kafka.write(f"{folder}/server.properties", "listeners=PLAINTEXT://:9192\nlog.dirs=/var/lib/kafka/logs\n")
    start(kafka)
    assert "bootstrap=kafka:9192 " in kafka.log() and (kafka.root / "var/lib/kafka/logs/meta.properties").exists()


@pytest.mark.parametrize("name", ENVIRONMENTS["single"])
def test_one_service_serves_until_sigterm(create: Create, record_property: Record, name: str) -> None:
    kafka = create(ENVIRONMENTS["single"][name])
    kafka.publish(9092, 9092)
    record_property(name, start(kafka))
    write_and_read("localhost:9092")
    assert "control=" not in kafka.log()
    assert kafka.succeeds("sh", "-c", '[ "$(whoami)" = appuser ]')
    assert kafka.stop() == 0
    variables = ENVIRONMENTS["single"][name]
    data = kafka.root / variables.get("KAFKA_LOG_DIRS", "/var/lib/kafka/data").lstrip("/")
    assert (data / "greetings-0").exists() == bool(variables)


def test_bootstrap_servers_find_each_other_by_name(create: Create) -> None:
    nodes = []
    for node in "123":
        environment = {key: str(value).format(id=node) for key, value in ENVIRONMENTS["one of three"].items()}
        voters = environment.pop("KAFKA_CONTROLLER_QUORUM_VOTERS")
        environment["KAFKA_CONTROLLER_QUORUM_BOOTSTRAP_SERVERS"] = re.sub(r"\d@", "", voters)
        nodes.append(create(environment, name=f"kafka-{node}"))
        nodes[-1].publish(int(f"909{node}"), 9092)
    for kafka in reversed(nodes):
        kafka.start()
    for kafka in nodes:
        kafka.wait_for_line("RUNNING")
    write_and_read("localhost:9093")


def test_three_services_find_each_other_by_name(create: Create) -> None:
    nodes = []
    for node in "123":
        environment = {key: str(value).format(id=node) for key, value in ENVIRONMENTS["one of three"].items()}
        kafka = create(environment, name=f"kafka-{node}")
        # The binary must not depend on the machine's plug-ins for glibc.
        kafka.write("/etc/nsswitch.conf", "hosts: myhostname resolve\n")
        kafka.publish(int(f"909{node}"), 9092)
        kafka.start()
        nodes.append(kafka)
        if node == "1":
            kafka.wait_for(partial(kafka.succeeds, "bash", "-c", "</dev/tcp/127.0.0.1/9093"))
            assert not kafka.healthy() and "RUNNING" not in kafka.log(), "one voter is not a quorum"
    for kafka in nodes:
        kafka.wait_for_line("RUNNING")
        assert kafka.healthy() and (kafka.root / "var/lib/kafka/data/meta.properties").exists()
    write_and_read("localhost:9091")


def test_a_controller_and_a_broker_as_two_services(create: Create) -> None:
    quorum = {"KAFKA_CONTROLLER_QUORUM_VOTERS": "1@controller:9093", "KAFKA_CONTROLLER_LISTENER_NAMES": "CONTROLLER"}
    # With `depends_on`, the controller must be healthy before there is a broker.
    start(create(quorum | {"KAFKA_NODE_ID": "1", "KAFKA_PROCESS_ROLES": "controller"}, name="controller"))
    kafka = create(quorum | {"KAFKA_NODE_ID": "2", "KAFKA_PROCESS_ROLES": "broker"})
    kafka.publish(9092, 9092)
    start(kafka)
    write_and_read("localhost:9092")


@pytest.mark.parametrize("mount_point", ["/var/lib/kafka/data", APACHES_SAMPLE_DIR])
def test_a_volume_keeps_the_records(create: Create, tmp_path: Path, mount_point: str) -> None:
    tmp_path.chmod(0o777)
    for port, use in [(9092, write_and_read), (9192, read)]:
        environment = {"KAFKA_ADVERTISED_LISTENERS": f"PLAINTEXT://localhost:{port}"}
        kafka = create(environment, volume=tmp_path, mount_point=mount_point)
        kafka.publish(port, port)
        start(kafka)
        use(f"localhost:{port}")
        assert kafka.stop() == 0


@pytest.mark.parametrize(
    ("environment", "mount_point"),
    [
        ({"KAFKA_ZOOKEEPER_CONNECT": "zookeeper:2181", "KAFKA_ADVERTISED_HOST_NAME": "kafka"}, "/kafka"),
        ({"ZOOKEEPER_CLIENT_PORT": "2181"}, "/var/lib/zookeeper/data"),
        ({"ZOO_MY_ID": "1"}, "/data"),
    ],
)
@pytest.mark.parametrize("is_new_file_system", [False, True])
def test_a_volume_that_cannot_be_written_stops_it(
    create: Create, tmp_path: Path, environment: dict[str, str], mount_point: str, is_new_file_system: bool
) -> None:
    if is_new_file_system:
        (tmp_path / "lost+found").mkdir()
    tmp_path.chmod(0o555)
    container = create(environment, volume=tmp_path, mount_point=mount_point)
    container.start()
    assert container.process.wait(PATIENCE) == 2
    assert f"chown -R 1000 {mount_point}" in container.log() and "BELLWETHER_IN_MEMORY=true" in container.log()


def test_a_folder_of_settings_that_cannot_be_read_stops_it(create: Create, tmp_path: Path) -> None:
    (tmp_path / "server.properties").write_text("authorizer.class.name=StandardAuthorizer")
    tmp_path.chmod(0)
    kafka = create({}, volume=tmp_path, mount_point="/mnt/shared/config")
    kafka.start()
    code = kafka.process.wait(PATIENCE)
    tmp_path.chmod(0o700)
    assert code == 2 and "cannot read /mnt/shared/config" in kafka.log()


def test_a_bad_value_stops_it_and_names_the_variable(create: Create) -> None:
    kafka = create({"KAFKA_NUM_PARTITIONS": "many"})
    kafka.start()
    assert kafka.process.wait(PATIENCE) == 2
    assert kafka.log().startswith("error: KAFKA_NUM_PARTITIONS: ") and "started" not in kafka.log()


def test_our_compose_file(create: Create, image: Image, record_property: Record) -> None:
    service = yaml.safe_load((PACKAGES / "image/compose.yaml").read_text())["services"]["kafka"]
    assert service["image"].replace("${BELLWETHER_VERSION:-latest}", "latest") in image.tags
    kafka = create(service["environment"])
    for ports in service["ports"]:
        kafka.publish(*map(int, ports.split(":")[1:]))
    record_property("compose.yaml", start(kafka))
    post("127.0.0.1", "localhost", "/wait", until="in-sync", topic="orders", replicas=3, timeout_ms=PATIENCE * 1000)
    write_and_read("localhost:9092")


def start_gitlab_service(create: Create, variables: dict[str, str]) -> Container:
    (service,) = GITLAB_JOBS[".bellwether"]["services"]
    entrypoint, *arguments = service["entrypoint"]
    kafka = create(variables, name=service["alias"], entrypoint=entrypoint, command=arguments)
    kafka.start()
    kafka.wait_for_line("ready bootstrap=")
    return kafka


def test_our_gitlab_service_ignores_the_jobs_own_variables(create: Create) -> None:
    variables = GITLAB_JOBS[".bellwether"]["variables"]
    own = {
        "KAFKA_LISTENERS": "kafka:9092",
        "KAFKA_REQUEST_TIMEOUT_MS": "30s",
        "KAFKA_SSL_TRUSTSTORE_LOCATION": "/builds/shop/ca.jks",
        "KAFKA_ZOOKEEPER_CONNECT": "zookeeper:2181",
        "BELLWETHER_CONTROL": "localhost:9090",
    }
    kafka = start_gitlab_service(create, variables | own | {"BELLWETHER_ARGS": "--topic orders"})
    assert f"bootstrap={variables['BELLWETHER_BOOTSTRAP']} " in kafka.log()
    job = create({}, name="job")
    assert job.succeeds("bellwether", "fault", "--control", "kafka:9090", "produce", "--topic", "orders", "tea")


def test_our_gitlab_service_with_a_schema_registry(create: Create) -> None:
    variables = GITLAB_JOBS[".bellwether-schema-registry"]["variables"]
    start_gitlab_service(create, variables)
    url = variables["BELLWETHER_SCHEMA_REGISTRY_URL"]
    assert create({}, name="job").execute("curl", "-sf", f"{url}/subjects").stdout == "[]"


def test_the_layer_has_no_times_or_users_of_this_machine(image: Image) -> None:
    with tarfile.open(fileobj=io.BytesIO(image.layer)) as layer:
        assert {(file.mtime, file.uname, file.uid, file.gid) for file in layer} == {(0, "", 0, 0), (0, "", 1000, 0)}
