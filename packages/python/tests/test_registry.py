"""The Schema Registry."""

import json
from contextlib import closing
from http.client import HTTPConnection

import pytest

from bellwether import BellwetherError, Broker, Decoded

pytest_plugins = ["pytester"]

TESTS = """
import pytest
from http.client import HTTPConnection

def test_shared(kafka, kafka_session):
    assert kafka.schema_registry_url == kafka_session.schema_registry_url

@pytest.mark.kafka(nodes=1, sweep=True)
def test_swept(kafka):
    connection = HTTPConnection(kafka.schema_registry_url.removeprefix("http://"))
    connection.request("GET", "/subjects")
    assert connection.getresponse().status == 200
"""


def register(kafka: Broker) -> int:
    with closing(HTTPConnection(kafka.schema_registry_url.removeprefix("http://"))) as connection:
        body = json.dumps({"schema": '"int"'})
        connection.request("POST", "/subjects/orders-value/versions", body, {"Content-Type": "application/json"})
        return connection.getresponse().status


def registered_id(kafka: Broker) -> int:
    with closing(HTTPConnection(kafka.schema_registry_url.removeprefix("http://"))) as connection:
        connection.request("GET", "/subjects/orders-value/versions/1")
        return int(json.load(connection.getresponse())["id"])


@pytest.mark.kafka(topics=["orders"], schema_registry=True, fresh=True)
def test_the_registry_takes_faults_and_decodes_records(kafka: Broker) -> None:
    kafka.fault("registry-error", subject="orders-value", code=503, times=1)
    assert [register(kafka), register(kafka)] == [503, 200]
    schema_id = registered_id(kafka)
    header = b"\0" + schema_id.to_bytes(4, "big")
    kafka.produce("orders", header + bytes([14]), "plain", key=header + bytes([128]))
    first, second = kafka.records("orders")
    assert [first.decoded_value, second.decoded_value] == [Decoded(schema_id, "AVRO", "7", None), None]
    assert first.decoded_key
    assert first.decoded_key.error


def test_the_registry_is_off_by_default(kafka: Broker) -> None:
    with pytest.raises(BellwetherError, match="schema_registry=True"):
        register(kafka)


def test_the_flag_applies_to_the_session_and_to_sweeps(pytester: pytest.Pytester) -> None:
    pytester.makepyfile(TESTS)
    result = pytester.runpytest("--kafka-schema-registry")
    result.assert_outcomes(passed=1, failed=1)
    result.stdout.fnmatch_lines(["*assert 5?? == 200*"])
