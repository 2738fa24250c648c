"""What the calls take and return."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any, Literal, Union

from ._faults import Fault

Configs = Mapping[str, Union[str, int, float, bool]]

Client = Literal["confluent-kafka", "kafka-python", "aiokafka"]


@dataclass(frozen=True)
class Acl:
    """An ACL that a principal has needed. `denied` counts refusals, and `options` are those of kafka-acls.sh."""

    principal: str
    resource_type: str
    name: str
    operation: str
    api: str
    denied: int
    options: str


@dataclass(frozen=True)
class Decoded:
    """A key or value that names a schema of the registry. `text` is JSON, unless `error` says why it does not fit."""

    schema_id: int
    schema_type: str
    text: str | None
    error: str | None


@dataclass(frozen=True)
class Finding:
    """A guarantee that was violated or does not apply. `bellwether spec ID` explains it."""

    id: str | None
    why: str
    topic: str | None = None


@dataclass(frozen=True)
class Loss:
    """Acknowledged records that a partition's leader lacks."""

    topic: str
    partition: int
    records: int


@dataclass(frozen=True)
class Problem:
    """Something that went wrong for a client, such as a record that its retry appended twice."""

    kind: str
    client_id: str
    topic: str | None
    partition: int | None
    offset: int | None
    key: str | None
    why: str


@dataclass(frozen=True)
class Record:
    """A record of a topic. `timestamp` is in milliseconds since 1970."""

    partition: int
    offset: int
    timestamp: int
    key: bytes | None
    value: bytes | None
    headers: list[tuple[str, bytes | None]]
    decoded_key: Decoded | None = None
    decoded_value: Decoded | None = None


@dataclass(frozen=True)
class Verdict:
    """Whether the broker kept its guarantees. An incomplete check is never `ok`."""

    ok: bool
    complete: bool
    events: int
    violations: list[Finding]
    not_guaranteed: list[Finding]
    lost: list[Loss]
    summary: str
    application: list[Problem] = field(default_factory=list)

    def __str__(self) -> str:
        return "\n".join([self.summary, *(violation.why for violation in self.violations)])


def parse_fault(response: dict[str, Any]) -> Fault:
    return Fault(response["id"], response["kind"], response.get("node"), response["struck"], response["active"])


def parse_acl(response: dict[str, Any]) -> Acl:
    names = ("principal", "resource_type", "name", "operation", "api", "denied", "options")
    return Acl(*(response[name] for name in names))


def parse_verdict(response: dict[str, Any]) -> Verdict:
    violations, not_guaranteed = (
        [Finding(found["id"], found["why"], found.get("topic")) for found in response[name]]
        for name in ("violations", "not_guaranteed")
    )
    lost = [Loss(loss["topic"], loss["partition"], loss["records"]) for loss in response["lost"]]
    ok, complete, events, summary = (response[name] for name in ("ok", "complete", "events", "summary"))
    return Verdict(ok, complete, events, violations, not_guaranteed, lost, summary, parse_problems(response))


def parse_problems(response: dict[str, Any]) -> list[Problem]:
    names = ("kind", "client_id", "topic", "partition", "offset", "key", "why")
    return [Problem(*(found[name] for name in names)) for found in response.get("application", ())]


def parse_record(response: dict[str, Any]) -> Record:
    headers = [(header["key"], _bytes(header["value"])) for header in response["headers"]]
    key, value = _bytes(response["key"]), _bytes(response["value"])
    decoded = _decoded(response["key"]), _decoded(response["value"])
    return Record(response["partition"], response["offset"], response["timestamp"], key, value, headers, *decoded)


def _decoded(data: dict[str, Any] | None) -> Decoded | None:
    found = (data or {}).get("decoded")
    return Decoded(found["schema_id"], found["schema_type"], found["text"], found["error"]) if found else None


def _bytes(data: dict[str, Any] | None) -> bytes | None:
    if data is None:
        return None
    text: str = data["text"]
    return bytes.fromhex(text) if data["binary"] else text.encode()
