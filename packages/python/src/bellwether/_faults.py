"""The kinds of faults, the conditions to wait for, and their fields."""

# The second part of this file is generated. To rewrite it, run:
# BELLWETHER_REWRITE=1 cargo test -p bellwether-control --lib fields::packages

from __future__ import annotations

from dataclasses import dataclass
from typing import Literal, TypedDict


@dataclass(frozen=True)
class Fault:
    """A fault at the time of the call that returned it. `node` is the node that it applies to, if any."""

    id: int
    kind: Kind
    node: int | None
    struck: int
    active: bool


# Generated from control/src/fields/table.rs from here on. Do not edit.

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
    "registry-error",
    "registry-delay",
    "registry-drop",
    "expire-credential",
    "withdraw-permission",
    "elect",
    "move-coordinator",
    "end-session",
    "jump",
]

Until = Literal[
    "struck",
    "stable",
    "topic",
    "in-sync",
    "leader",
    "consumed",
    "ready",
]


class FaultFields(TypedDict, total=False):
    """The fields of all kinds of faults. The broker rejects fields that do not fit the kind."""

    node: int | None
    topic: str
    partition: int
    group: str
    transactional_id: str
    rack: str
    for_ms: int
    lose_unflushed: bool
    lose_disk: bool
    from_: Literal["clients", "nodes", "all"] | list[int]
    direction: Literal["both", "in", "out"]
    ms: int
    timeout_ms: int
    error: str | int
    when: Literal["before", "after"]
    api: str
    client_id: str
    times: int
    from_request: int
    probability: float
    seed: int
    code: int
    method: Literal["GET", "POST", "PUT", "DELETE"]
    subject: str
    path: str
    user: str
    operation: Literal["Read", "Write", "Create", "Delete", "Alter", "Describe", "DescribeConfigs", "AlterConfigs"]
    leader: int
    unclean: bool
    to: int
    member: str


class WaitFields(TypedDict, total=False):
    """The fields of all conditions."""

    fault: Fault | int
    times: int
    timeout_ms: int
    group: str
    members: int
    topic: str
    partition: int
    replicas: int
    node: int | None
