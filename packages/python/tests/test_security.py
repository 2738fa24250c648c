"""TLS, SASL, permissions and the control token."""

import http.client
import ssl
import tempfile
from pathlib import Path
from typing import Any

import pytest
from confluent_kafka import KafkaError, Producer

import bellwether
from bellwether import BellwetherError, Broker

pytest_plugins = ["pytester"]

USERS = {"app": 'se"cr\\et: 1\\', "other": "two"}


def write(config: dict[str, Any]) -> list[int]:
    """Writes a record, and returns the codes of the errors."""
    errors: list[KafkaError] = []
    producer = Producer({**config, "log_level": 0})
    producer.produce("orders", b"one", on_delivery=lambda error, _: errors.append(error) if error else None)
    assert producer.flush(20) == 0
    return [error.code() for error in errors]


@pytest.mark.kafka(topics=["orders"], tls=True, sasl="SCRAM-SHA-256", users=USERS)
def test_a_client_logs_in_over_tls(kafka: Broker) -> None:
    assert write(kafka.client_config()) == []
    assert ("User:app", "orders", "Write") in [(acl.principal, acl.name, acl.operation) for acl in kafka.acls()]
    kafka.fault("withdraw-permission", user="other", topic="orders", operation="Write")
    assert write(kafka.client_config(user="other")) == [KafkaError.TOPIC_AUTHORIZATION_FAILED]
    assert len(kafka.records("orders")) == 1
    keywords = kafka.client_config("aiokafka")
    assert isinstance(keywords["ssl_context"], ssl.SSLContext)
    assert (keywords["security_protocol"], keywords["sasl_plain_password"]) == ("SASL_SSL", USERS["app"])
    with pytest.raises(bellwether.BellwetherError, match="no user 'nobody'"):
        kafka.client_config(user="nobody")


def test_a_token_names_any_user() -> None:
    with bellwether.start(topics=["orders"], sasl="OAUTHBEARER") as kafka:
        assert write(kafka.client_config(user="shop")) == []
        assert {acl.principal for acl in kafka.acls()} == {"User:shop"}


def test_a_plain_broker_needs_only_its_address(kafka: Broker) -> None:
    assert kafka.client_config() == {"bootstrap.servers": kafka.address}
    assert kafka.client_config("kafka-python") == {"bootstrap_servers": kafka.address}


def test_only_temporary_certificates_are_removed(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(tempfile, "tempdir", str(tmp_path))
    bellwether.start(tls=True).stop()
    with pytest.raises(bellwether.StartError):
        bellwether.start(tls=True, sasl="GSSAPI")
    bellwether.start(tls=tmp_path / "own").stop()
    assert [path.name for path in tmp_path.iterdir()] == ["own"]
    assert (tmp_path / "own" / "ca.pem").exists()


def test_passwords_tell_brokers_apart_and_are_not_shown(pytester: pytest.Pytester) -> None:
    pytester.makepyfile("""
        import pytest

        def case(password, sasl="PLAIN"):
            return pytest.param(password, id=sasl, marks=pytest.mark.kafka(sasl=sasl, users={"app": password}))

        @pytest.mark.parametrize("password", [case("secret1"), case("secret2"), case("secret3", "GSSAPI")])
        def test(kafka, password):
            assert kafka.client_config()["sasl.password"] == password
    """)
    result = pytester.runpytest("--tb=long", "--showlocals")
    result.assert_outcomes(passed=2, errors=1)
    assert "secret3" not in result.stdout.str()


def test_a_proxy_with_a_login_gets_a_token(tmp_path: Path) -> None:
    login = tmp_path / "login.properties"
    login.write_text(
        "security.protocol=SASL_PLAINTEXT\nsasl.mechanism=PLAIN\nsasl.username=app\nsasl.password=secret\n"
    )
    with bellwether.start(topics="orders", sasl="PLAIN", users={"app": "secret"}) as real:
        real.produce("orders", "one")
        with bellwether.start(proxy=real.address, args=[f"--command-config={login}"]) as kafka:
            assert len(kafka.records("orders")) == 1
            stranger = http.client.HTTPConnection(kafka.control)
            stranger.request("GET", "/records?topic=orders&partition=0")
            assert stranger.getresponse().status == 401
            stranger.close()


def test_calls_carry_the_control_token(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("BELLWETHER_CONTROL_TOKEN", " secret\n")
    with bellwether.start() as kafka:
        assert kafka.faults() == []
        stranger = http.client.HTTPConnection(kafka.control)
        stranger.request("GET", "/faults")
        assert stranger.getresponse().status == 401
        stranger.close()
    monkeypatch.setenv("BELLWETHER_CONTROL_TOKEN", "sec\nret")
    with pytest.raises(bellwether.StartError, match=r"^BELLWETHER_CONTROL_TOKEN must be printable ASCII$"):
        bellwether.start()


def two_listeners(first_protocol: str) -> dict[str, str]:
    return {
        "listeners": "FIRST://127.0.0.1:0,SECOND://127.0.0.1:0",
        "listener.security.protocol.map": f"FIRST:{first_protocol},SECOND:SASL_PLAINTEXT",
        "inter.broker.listener.name": "FIRST",
    }


def test_a_clients_settings_name_the_listener_that_fits() -> None:
    with bellwether.start(configs=two_listeners("PLAINTEXT"), sasl="PLAIN", users=USERS, topics=["orders"]) as kafka:
        assert list(kafka.listeners) == ["FIRST", "SECOND"]
        assert kafka.client_config()["bootstrap.servers"] == kafka.listeners["SECOND"]
        assert write(kafka.client_config()) == []


def test_no_listener_fits_a_clients_settings() -> None:
    kafka = bellwether.start(configs=two_listeners("SSL"), tls=True, sasl="PLAIN", users=USERS)
    with kafka, pytest.raises(BellwetherError, match="imply SASL_SSL, but no listener has that protocol: FIRST has"):
        kafka.client_config()
