"""A pytest plugin that makes kafka-python's fixtures start Bellwether instead of Kafka's scripts.

The source package lacks the module `test.service` and the templates with which the fixtures start Kafka.
"""

import importlib
import os
import subprocess
import sys
from types import ModuleType

import pytest
from kafka import KafkaAdminClient


class Service(subprocess.Popen[str]):
    def dump_logs(self) -> None:
        """pytest has captured the broker's standard error."""


service = ModuleType("test.service")
vars(service).update(ExternalService=None, SpawnedService=None)
sys.modules[service.__name__] = service
fixtures = importlib.import_module("test.integration.fixtures")


class Broker(fixtures.KafkaFixture):
    def open(self) -> None:
        command = [os.environ["BELLWETHER"], "broker", "--listen", "127.0.0.1:0"]
        for setting in [*self._acl_config().splitlines(), f"num.partitions={self.partitions}"]:
            command += ["-c", setting]
        if self.sasl_enabled:
            command += ["--sasl", self.sasl_mechanism, "--user", f"{self.broker_user}:{self.broker_password}"]
        self.child = Service(command, stdout=subprocess.PIPE, text=True)
        ready = self.child.stdout.readline()
        assert ready.startswith("ready bootstrap="), "the broker did not start"
        self.host, port = ready.split()[1].removeprefix("bootstrap=").split(":")
        self.port, self.running = int(port), True

    def stop(self) -> None:
        if self.child is not None:
            self.child.terminate()
            self.child.communicate()
            self.child = None

    def get_topic_names(self) -> list[str]:
        """The original calls kafka-topics.sh."""
        with KafkaAdminClient(**fixtures.client_params(self)) as admin:
            return list(admin.list_topics())


fixtures.KafkaFixture = Broker


def pytest_sessionfinish(session: pytest.Session) -> None:
    """A skipped test is a failure."""
    if session.config.pluginmanager.get_plugin("terminalreporter").stats.get("skipped"):
        session.exitstatus = pytest.ExitCode.TESTS_FAILED
