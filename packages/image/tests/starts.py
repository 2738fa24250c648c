"""How each Testcontainers module starts Kafka: taken from the pinned library, except for .NET."""

import json
import os
import re
import shlex
from dataclasses import dataclass
from pathlib import Path
from typing import Any
from unittest.mock import Mock, patch

from testcontainers.community.kafka import KafkaContainer

MAPPED_PORT = 29000  # Also in modules/.


@dataclass
class Start:
    environment: dict[str, str]
    command: list[str]
    ports: list[int]  # The first one is for clients.
    path: str
    script: str
    awaited: str | None  # A line of the log. Without one, the module waits for health or for the ports.


def installed(language: str) -> Any:
    return json.loads(Path(os.environ["IMAGE_TOOLS"], f"{language}.json").read_text())


def java(mode: str) -> Start:
    return Start(**installed("java")[mode])


def node(mode: str) -> Start:
    return Start(**installed("node")[mode])


def python(mode: str) -> Start:
    copy, command = Mock(), Mock()
    with (
        patch("testcontainers.core.container.DockerClient"),
        patch("testcontainers.core.container.DockerContainer.start"),
        patch("testcontainers.community.kafka.LogMessageWaitStrategy"),
        patch.object(KafkaContainer, "get_container_host_ip", return_value="localhost"),
        patch.object(KafkaContainer, "get_exposed_port", return_value=MAPPED_PORT),
        patch.multiple(KafkaContainer, create_file=copy, with_command=command),
    ):
        kraft = mode == "kraft"
        kafka = KafkaContainer("bellwether:8.0.0").with_kraft() if kraft else KafkaContainer("bellwether:0.1.0")
        kafka.start()
    script, path = copy.call_args.args
    words = shlex.split(command.call_args.args[0])
    return Start(kafka.env, words, [kafka.port], path, script.decode(), kafka.wait_for.pattern)


def go(_mode: str) -> Start:
    """Reads the module's source, because none of it runs without an engine."""
    source = Path(installed("go")["Dir"], "kafka.go").read_text()

    def find(pattern: str) -> str:
        (found,) = re.findall(pattern, source)
        return str(found)

    environment = dict(re.findall(r'"(KAFKA_\w+)": +"(.*)",', source))
    environment[find(r'"(KAFKA_\w+)": +strconv.Itoa\(math.MaxInt\)')] = str(2**63 - 1)
    environment["KAFKA_CONTROLLER_QUORUM_VOTERS"] = find(r'VOTERS"\] = "(.*)"').replace('" + host + "', "localhost")
    environment["CLUSTER_ID"] = "test-cluster"  # WithClusterID takes any text.
    path = find(r'starterScript = "(.*)"')
    loop = re.sub(r'"\+starterScript(\+")?', path, find(r'WithCmd\("-c", "(.*)\),'))
    command = [find(r'WithEntrypoint\("(.*)"\)'), "-c", loop]
    script = find(r"starterScriptContent = `([^`]*)`") % (f"PLAINTEXT://localhost:{MAPPED_PORT}", "kafka")
    return Start(environment, command, [int(find(r'Port\("(\d+)/tcp'))], path, script, find(r'ForLog\("(.*?)"\)'))


def dotnet(mode: str) -> Start:
    """Takes the same steps as `KafkaBuilder`, so that the tests need no .NET."""
    environment = java("apache").environment | {
        "KAFKA_BROKER_ID": "1",
        "KAFKA_LISTENERS": "PLAINTEXT://:9092,BROKER://:9093,CONTROLLER://:9094",
    }
    # Its list ends with a comma.
    steps = [f"export KAFKA_ADVERTISED_LISTENERS=PLAINTEXT://127.0.0.1:{MAPPED_PORT},BROKER://$(hostname -i):9093,"]
    awaited = "Transitioning from RECOVERY to RUNNING"
    if mode == "zookeeper":
        # The voters and the controller's listener stay.
        del environment["KAFKA_PROCESS_ROLES"], environment["KAFKA_CONTROLLER_LISTENER_NAMES"]
        environment["KAFKA_ZOOKEEPER_CONNECT"] = "localhost:2181"
        steps += ["echo >/etc/confluent/docker/ensure", "echo clientPort=2181 >zk", "zookeeper-server-start zk &"]
        awaited = r"\[KafkaServer id=\d+\] started"
    steps.append(f"exec /etc/{'kafka' if mode == 'apache' else 'confluent'}/docker/run")
    path = "/testcontainers.sh"
    command = ["/bin/sh", "-c", f"until [ -f {path} ]; do sleep 0.1; done; {path}"]
    return Start(environment, command, [9092, 9093], path, "\n".join(["#!/bin/bash", *steps]), awaited)
