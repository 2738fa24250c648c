"""TLS, SASL and ACLs, configured as for Kafka's images. Every password here ends in "-secret"."""

from pathlib import Path

import pytest
import yaml

import starts
from client import write
from container import PATIENCE, Container, Create

STORES = Path(__file__).parents[3] / "impl/security/tests/stores"
CONFIGURATIONS = yaml.safe_load(Path(__file__).with_name("secured.yaml").read_text())
TLS = {"KAFKA_ADVERTISED_LISTENERS": "SSL://localhost:9092,PLAINTEXT://kafka:9094"}
SASL = {"KAFKA_ADVERTISED_LISTENERS": "SASL_PLAINTEXT://localhost:9092,PLAINTEXT://kafka:9094"}


def write_as(port: int, tls: str = "", mechanism: str = "", user: str = "", password: str = "") -> str:
    protocol = ("SASL_" if mechanism else "") + ("SSL" if tls else "PLAINTEXT")
    settings = {"bootstrap.servers": f"localhost:{port}", "security.protocol": protocol}
    if tls:
        settings["ssl.ca.location"] = f"{STORES}/ca.pem"
    if tls == "mutual":
        settings |= {"ssl.certificate.location": f"{STORES}/certificate.pem", "ssl.key.location": f"{STORES}/key.pem"}
    if mechanism:
        settings |= {"sasl.mechanism": mechanism, "sasl.username": user, "sasl.password": password or f"{user}-secret"}
    return write(settings)


def start(kafka: Container) -> list[str]:
    """Waits until the broker is ready, and returns its warnings."""
    kafka.start()
    kafka.wait_for_line("RUNNING")
    return [line for line in kafka.log().splitlines() if "warn" in line.lower()]


@pytest.mark.parametrize("name", CONFIGURATIONS)
def test_clients_log_in(create: Create, name: str) -> None:
    given = CONFIGURATIONS[name]
    # Under Testcontainers, the variables pass through sh.
    kafka = create(given["environment"], command=["sh", "-c", "/etc/confluent/docker/run"])
    for path, text in given.get("files", {}).items():
        kafka.write(path, text)
    for path, store in given.get("stores", {}).items():
        kafka.write(path, (STORES / store).read_bytes())
    for port in (9092, 9093):
        kafka.publish(port, port)
    warnings, expected = start(kafka), given.get("warnings", [])
    assert len(warnings) == len(expected) and all(part in "".join(warnings) for part in expected), warnings
    for client in given["accepted"]:
        assert write_as(9092, **client) == "stored", client
    for client in map(dict, given.get("refused", [])):
        error = client.pop("error")
        outcome = write_as(9092, **client)
        assert outcome != "stored" and error in outcome, client
    assert "-secret" not in kafka.log()


def test_the_secure_listener_of_testcontainers_for_node(create: Create) -> None:
    module = starts.node("secure")
    kafka = create(module.environment, command=module.command)
    kafka.publish(starts.MAPPED_PORT, module.ports[0])
    kafka.write(module.path, module.script)
    kafka.write(module.environment["KAFKA_SSL_KEYSTORE_LOCATION"], (STORES / "keys.p12").read_bytes())
    start(kafka)
    assert write_as(starts.MAPPED_PORT, tls="server", mechanism="SCRAM-SHA-512", user="alice") == "stored"
    assert "-secret" not in kafka.log()


@pytest.mark.parametrize(
    ("listeners", "variable", "value"),
    [
        (TLS, "KAFKA_SSL_KEY_CREDENTIALS", "key-secret"),
        (TLS, "KAFKA_SSL_KEYSTORE_FILENAME", "missing.jks"),
        (TLS, "KAFKA_TLS_TYPE", "P12"),
        (TLS, "KAFKA_CERTIFICATE_PASSWORD_FILE", "store-secret"),
        (SASL, "KAFKA_CLIENT_PASSWORDS", "one-secret,two-secret"),
    ],
)
def test_an_error_names_the_variable_and_no_password(
    create: Create, listeners: dict[str, str], variable: str, value: str
) -> None:
    kafka = create(listeners | {variable: value})
    kafka.start()
    assert kafka.process.wait(PATIENCE) == 2
    assert f"error: {variable}: " in kafka.log() and "-secret" not in kafka.log()


def test_variables_for_missing_listeners_are_only_warnings(create: Create) -> None:
    unused = {"KAFKA_SSL_KEYSTORE_FILENAME": "missing.jks", "KAFKA_CLIENT_USERS": "a,b", "KAFKA_TLS_TYPE": "P12"}
    warnings = "".join(start(create(unused)))
    assert all(variable in warnings for variable in unused)
