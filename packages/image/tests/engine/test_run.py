"""The image under `docker run`."""

import os
import re

import pytest

import expected
from client import read, write_and_read
from engine import docker, eventually, inspect, run, wait_until_healthy

SCRAM = "kafka-storage format --add-scram 'SCRAM-SHA-256=[name=a,password=a-secret]' && exec /etc/kafka/docker/run"
CONFIGURED = "--env=KAFKA_ADVERTISED_LISTENERS=PLAINTEXT://localhost:9092"


def start(*arguments):
    kafka = docker("run", "--detach", "--publish=9092-9094:9092-9094", *arguments)
    wait_until_healthy(kafka)
    return kafka


def test_options_after_the_image_reach_the_broker_and_clients_reach_each_node(image):
    start(image, "--nodes", "3", "--topic", "spread:3:1")
    admin = expected.Cluster({})
    assert {partition.leader for partition in admin.partitions("spread")} == {1, 2, 3}
    for partition in range(3):
        admin.write("spread", partition, f"to {partition}")
    assert admin.records("spread") == ["to 0", "to 1", "to 2"]


def test_sigterm_stops_it_cleanly_and_a_volume_keeps_the_records(image):
    for use in (write_and_read, read):
        kafka = start("--volume=data:/var/lib/kafka/data", image)
        use("localhost:9092")
        docker("kill", "--signal=TERM", kafka)
        assert docker("wait", kafka) == "0"


def test_with_kafkas_variables_a_restart_keeps_the_records(image):
    kafka = start(CONFIGURED, image)
    write_and_read("localhost:9092")
    docker("restart", kafka)
    wait_until_healthy(kafka)
    read("localhost:9092")


def test_with_kafkas_variables_a_read_only_root_stops_it(image):
    failed = run("docker", "run", "--read-only", CONFIGURED, image, check=False)
    assert failed.returncode == 2
    assert "BELLWETHER_IN_MEMORY=true" in failed.stdout


@pytest.mark.parametrize(
    "options",
    [[], [CONFIGURED, "--env=BELLWETHER_IN_MEMORY=true"], ["--volume=data:/bitnami", "--user=1001"]],
    ids=["no variables", "memory", "volume"],
)
def test_it_runs_with_a_read_only_root_and_no_capabilities(image, options):
    kafka = start("--read-only", "--cap-drop=ALL", *options, image)
    write_and_read("localhost:9092")
    docker("exec", kafka, "nc", "-z", "localhost", "9092")
    assert "greetings" in docker("exec", kafka, "kafka-topics", "--bootstrap-server", "localhost:9092", "--list")


@pytest.mark.parametrize("repair", ["chown", "--user"])
@pytest.mark.parametrize(
    ("folder", "command"),
    [("/var/lib/kafka/data", []), ("/bitnami/kafka", []), ("/var/lib/kafka", ["sh", "-c", SCRAM])],
    ids=["Apache", "Bitnami", "kafka-storage"],
)
def test_the_error_for_a_folder_of_roots_names_repairs_that_work(image, tmp_path, folder, command, repair):
    tmp_path.chmod(0o755)
    arguments = [f"--volume={tmp_path}:{folder}", image, *command]
    failed = run("docker", "run", *arguments, check=False)
    assert failed.returncode != 0
    assert folder in failed.stdout
    assert repair in failed.stdout
    if repair == "chown":
        advice = re.search(r"chown((?: -R)? \d+(?::\d+)?) ", failed.stdout)
        assert advice, failed.stdout
        run("chown", *advice[1].split(), tmp_path)
    else:
        arguments.insert(0, f"--user={os.stat(tmp_path).st_uid}")
    start(*arguments)
    write_and_read("localhost:9092")
    assert list(tmp_path.rglob("greetings-0"))


def test_a_folder_may_cover_etc_kafka(image, tmp_path):
    start(f"--volume={tmp_path}:/etc/kafka", image)
    write_and_read("localhost:9092")


def test_a_container_without_a_broker_is_healthy_but_one_that_waits_to_start_it_is_not(image):
    wait_until_healthy(docker("run", "--detach", image, "sleep", "infinity"))
    waiting = docker("run", "--detach", "--env=KAFKA_LISTENERS=PLAINTEXT://:9092", image, "sleep", "infinity")

    def is_not_ready():
        assert [probe for probe in inspect(waiting)["State"]["Health"]["Log"] if "not ready" in probe["Output"]]

    eventually(is_not_ready)


def test_nc_gives_up_after_its_timeout_and_leaves_no_process(image):
    kafka = start(image)
    # The bridge drops frames for this neighbour, so a connection gets no response at all.
    state = inspect(kafka)
    silent = state["NetworkSettings"]["IPAddress"].rsplit(".", 1)[0] + ".250"
    neighbour = ["ip", "neigh", "add", silent, "lladdr", "02:00:00:00:00:99", "dev", "eth0"]
    run("nsenter", f"--target={state['State']['Pid']}", "--net", *neighbour)
    assert run("docker", "exec", kafka, "nc", "-z", "-w", "1", silent, "9092", check=False).returncode == 1
    docker("exec", kafka, "nc", "-z", "-w", "100", "localhost", "9092")

    def only_the_broker_is_left():
        assert docker("exec", kafka, "ps", "-o", "comm").split() == ["COMMAND", "bellwether", "ps"]

    eventually(only_the_broker_is_left)
