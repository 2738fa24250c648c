"""What the calls take and return."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any, Literal, TypedDict, Union

Configs = Mapping[str, Union[str, int, float, bool]]

Client = Literal["confluent-kafka", "kafka-python", "aiokafka"]

Kind = Literal[
    "stop",
    "kill",
    "pause",
    "cut",
    "disk-full",
    "disk-slow",
    "restart",
    "resume",
    "error",
    "delay",
    "throttle",
    "drop",
    "hang",
    "count",
    "expire-credential",
    "withdraw-permission",
    "elect",
    "move-coordinator",
    "end-session",
    "jump",
]

Until = Literal["struck", "stable", "topic", "in-sync", "leader", "consumed", "ready"]


class FaultFields(TypedDict, total=False):
    """The fields of all kinds of faults. The broker rejects those that do not fit the kind."""

    node: int | None
    topic: str
    partition: int
    group: str
    transactional_id: str
    api: str
    client_id: str
    member: str
    user: str
    operation: Literal["Read", "Write", "Create", "Delete", "Alter", "Describe", "DescribeConfigs", "AlterConfigs"]
    times: int
    from_request: int
    probability: float
    seed: int
    for_ms: int
    ms: int
    error: str | int
    when: Literal["before", "after"]
    lose_unflushed: bool
    from_: Literal["clients", "nodes", "all"] | list[int]
    direction: Literal["both", "in", "out"]
    leader: int
    unclean: bool
    to: int
    timeout_ms: int


class WaitFields(TypedDict, total=False):
    """The fields of all conditions."""

    fault: Fault | int
    times: int
    group: str
    members: int
    topic: str
    partition: int
    replicas: int
    node: int | None
    timeout_ms: int


@dataclass(frozen=True)
class Fault:
    """A fault at the time of the call that returned it. `node` is the node that it applies to, if any."""

    id: int
    kind: Kind
    node: int | None
    struck: int
    active: bool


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
class Finding:
    """A promise that was broken or never made. `bellwether spec ID` explains it."""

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
class Mishap:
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


@dataclass(frozen=True)
class Verdict:
    """Whether the broker kept its promises. An incomplete check is never `ok`."""

    ok: bool
    complete: bool
    events: int
    violations: list[Finding]
    not_promised: list[Finding]
    lost: list[Loss]
    summary: str
    application: list[Mishap] = field(default_factory=list)

    def __str__(self) -> str:
        return "\n".join([self.summary, *(violation.why for violation in self.violations)])


def parse_fault(answer: dict[str, Any]) -> Fault:
    return Fault(answer["id"], answer["kind"], answer.get("node"), answer["struck"], answer["active"])


def parse_acl(answer: dict[str, Any]) -> Acl:
    names = ("principal", "resource_type", "name", "operation", "api", "denied", "options")
    return Acl(*(answer[name] for name in names))


def parse_verdict(answer: dict[str, Any]) -> Verdict:
    violations, not_promised = (
        [Finding(found["id"], found["why"], found.get("topic")) for found in answer[name]]
        for name in ("violations", "not_promised")
    )
    lost = [Loss(loss["topic"], loss["partition"], loss["records"]) for loss in answer["lost"]]
    ok, complete, events, summary = (answer[name] for name in ("ok", "complete", "events", "summary"))
    return Verdict(ok, complete, events, violations, not_promised, lost, summary, parse_mishaps(answer))


def parse_mishaps(answer: dict[str, Any]) -> list[Mishap]:
    names = ("kind", "client_id", "topic", "partition", "offset", "key", "why")
    return [Mishap(*(found[name] for name in names)) for found in answer.get("application", ())]


def parse_record(answer: dict[str, Any]) -> Record:
    headers = [(header["key"], _bytes(header["value"])) for header in answer["headers"]]
    key, value = _bytes(answer["key"]), _bytes(answer["value"])
    return Record(answer["partition"], answer["offset"], answer["timestamp"], key, value, headers)


def _bytes(data: dict[str, Any] | None) -> bytes | None:
    if data is None:
        return None
    text: str = data["text"]
    return bytes.fromhex(text) if data["binary"] else text.encode()
