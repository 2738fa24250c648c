"""A running broker, and the calls to its control address."""

from __future__ import annotations

import json
import os
import re
from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from http import HTTPStatus
from pathlib import Path
from typing import TYPE_CHECKING, Any, TypeVar
from urllib.parse import urlencode

from ._control import RESPONSE_SECONDS, exchange
from ._errors import BellwetherError, ControlError, VerdictError, WaitTimeout, warn
from ._faults import Fault, FaultFields, Kind, Until, WaitFields
from ._process import Process
from ._security import Security, Users
from ._types import (
    Acl,
    Client,
    Configs,
    Problem,
    Record,
    Verdict,
    parse_acl,
    parse_fault,
    parse_problems,
    parse_record,
    parse_verdict,
)

if TYPE_CHECKING:
    from typing_extensions import Unpack

_Result = TypeVar("_Result")

# The user's brokers that have not been stopped. The pytest plugin shows their reports when a test fails.
STARTED: dict[Broker, None] = {}
# These get each broker that is about to stop, and the error that has ended its `with` block, if any.
BEFORE_STOP: list[Callable[[Broker, BaseException | None], None]] = []


def start(
    *,
    nodes: int = 1,
    topics: Sequence[str] = (),
    seed_file: str | os.PathLike[str] | None = None,
    configs: Configs | None = None,
    verify: bool = False,
    schema_registry: bool = False,
    tls: bool | str | os.PathLike[str] = False,
    sasl: str | None = None,
    users: Mapping[str, str] | None = None,
    proxy: str | None = None,
    args: Sequence[str] = (),
    binary: str | os.PathLike[str] | None = None,
) -> Broker:
    """Starts a broker on free ports, and returns when clients can connect.

    Args:
        nodes: The size of the cluster. Several nodes replicate their topics and fail over quickly.
        topics: Topics that exist at the start and after each reset, each as NAME[:PARTITIONS[:REPLICAS]].
        seed_file: A file of topics, schemas, records and offsets that exist at the start and after each reset.
        configs: Broker configurations, by Kafka's names.
        verify: Checks the broker's guarantees. `reset` and `stop` then raise VerdictError if the verdict is bad.
        schema_registry: Also serves a Schema Registry, at `schema_registry_url`.
        tls: Serves TLS. The certificates are in this directory, or with True in a temporary one.
        sasl: Demands a login with this mechanism: PLAIN, SCRAM-SHA-256, SCRAM-SHA-512 or OAUTHBEARER.
        users: Passwords by user name.
        proxy: The address of another Kafka. Starts a proxy in front of it instead of a broker.
        args: Further command-line arguments.
        binary: The program to run, instead of BELLWETHER_BINARY or the packaged one.
    """
    __tracebackhide__ = True
    command = ["broker"] if proxy is None else ["proxy", f"--bootstrap={proxy}"]
    command.append("--embedded")
    if nodes != 1:
        command += [f"--nodes={nodes}", "--test-cluster"]
    if verify:
        command.append("--verify")
    if schema_registry:
        command.append("--schema-registry=127.0.0.1:0")
    if seed_file is not None:
        command.append(f"--seed-file={os.fspath(seed_file)}")
    command += [f"--topic={topic}" for topic in _strings(topics)]
    command += [f"-c{name}={value}" for name, value in _texts(configs).items()]
    command += _strings(args)
    security = Security(tls, sasl, Users(users))
    process = Process(binary, command + security.arguments(is_proxy=proxy is not None), security.close)
    broker = Broker(process, security, verify)
    STARTED[broker] = None
    return broker


class Broker:
    """A cluster in a child process, as `start` returns it. Threads and forks may share it, and `with` stops it."""

    def __init__(self, process: Process, security: Security, verify: bool) -> None:
        self._process = process
        self._security = security
        self._verify = verify
        self._last_fault: Fault | None = None
        self._warned_faults: set[str] = set()

    @property
    def address(self) -> str:
        """The value for bootstrap.servers."""
        return self._process.address

    @property
    def listeners(self) -> dict[str, str]:
        """The value for bootstrap.servers of each listener, by its name. Empty unless there are several."""
        return {listener.name: listener.address for listener in self._process.listeners}

    @property
    def control(self) -> str:
        """The control address, HOST:PORT, for a browser or `bellwether fault`."""
        return self._process.control

    @property
    def schema_registry_url(self) -> str:
        """The value for schema.registry.url. Needs `schema_registry`."""
        if not self._process.schema_registry_url:
            raise BellwetherError("the broker has no Schema Registry: start it with schema_registry=True")
        return self._process.schema_registry_url

    @property
    def pid(self) -> int:
        """The id of the child process."""
        return self._process.child.pid

    @property
    def running(self) -> bool:
        """Whether the child process is running. Faults never end it."""
        return self._process.running

    @property
    def certificates(self) -> Path | None:
        """With `tls`, the directory of ca.pem, and of client.pem and client-key.pem."""
        return self._security.certificates

    def client_config(self, client: Client = "confluent-kafka", *, user: str | None = None) -> dict[str, Any]:
        """Returns a client's settings for the address, TLS and the login of a user, by default the first.

        Write `Producer(config)` for confluent-kafka, and `KafkaProducer(**config)` for the others.
        """
        address = self._security.choose_address(self._process.listeners) if self.listeners else self.address
        return self._security.client_config(address, client, user)

    def fault(self, kind: Kind, **fields: Unpack[FaultFields]) -> Fault:
        """Injects a fault, and returns when it is in effect. The field `from` is written `from_`."""
        fault = self._last_fault = parse_fault(self._call("POST", "/faults", _body({"kind": kind, **fields})))
        return fault

    def faults(self) -> list[Fault]:
        """Lists the faults, with how often each has been applied."""
        return [parse_fault(fault) for fault in self._call("GET", "/faults")["faults"]]

    def clear(self, fault: Fault | int | None = None) -> None:
        """Ends one fault, or all of them: nodes start, resume and reconnect."""
        id_ = fault.id if isinstance(fault, Fault) else fault
        self._warn(self._call("DELETE", "/faults" if id_ is None else f"/faults/{id_:d}"))

    def wait(self, until: Until, **fields: Unpack[WaitFields]) -> None:
        """Waits for a condition. Raises WaitTimeout after `timeout_ms`, by default 10 seconds."""
        self._warn(self._call("POST", "/wait", _body({"until": until, **fields})))

    async def wait_async(self, until: Until, **fields: Unpack[WaitFields]) -> None:
        """Like `wait`, but the event loop of asyncio goes on meanwhile."""
        await _in_thread(lambda: self.wait(until, **fields))

    def produce(
        self,
        topic: str,
        *values: str | bytes | None,
        key: str | bytes | None = None,
        partition: int | None = None,
        headers: Mapping[str, str | bytes | None] | Sequence[tuple[str, str | bytes | None]] = (),
    ) -> None:
        """Writes a record for each value, and returns when all are acknowledged. It bypasses request faults."""
        pairs = headers.items() if isinstance(headers, Mapping) else headers
        shared = {"headers": [{"key": name, "value": _data(data)} for name, data in pairs]} if pairs else {}
        records = [{"key": _data(key), "value": _data(value), **shared} for value in values]
        self._call("POST", "/records", {"topic": topic, "partition": partition, "records": records})

    def records(
        self,
        topic: str,
        count: int = 0,
        *,
        key: str | None = None,
        contains: str | None = None,
        timeout_ms: int = 10_000,
    ) -> list[Record]:
        """Returns a topic's committed records, by partition and offset, once there are at least `count`.

        With `key` or `contains`, only records count that have exactly this key, or this text in their value.
        """
        fields = {"topic": topic, "all": "true", "count": count, "key": key, "contains": contains}
        query = urlencode(_body({**fields, "timeout_ms": timeout_ms}))
        return [parse_record(record) for record in self._call("GET", f"/records?{query}", None, timeout_ms)["records"]]

    async def records_async(
        self,
        topic: str,
        count: int = 0,
        *,
        key: str | None = None,
        contains: str | None = None,
        timeout_ms: int = 10_000,
    ) -> list[Record]:
        """Like `records`, but the event loop of asyncio goes on meanwhile."""
        return await _in_thread(lambda: self.records(topic, count, key=key, contains=contains, timeout_ms=timeout_ms))

    def requests(self) -> list[dict[str, Any]]:
        """Lists the latest requests of clients, and older ones that a fault was applied to."""
        return list(self._call("GET", "/requests")["requests"])

    def timeline(self) -> list[str]:
        """Lists what has happened: faults, the requests that they were applied to, rebalances and commits."""
        return list(self._call("GET", "/timeline")["timeline"])

    def report(self, *, since_ms: int | None = None) -> str:
        """Explains a failed test, with the likely cause first. `since_ms`, in ms since 1970, leaves out the past."""
        query = "" if since_ms is None else f"?since_ms={since_ms:d}"
        return "\n".join(self._call("GET", f"/timeline{query}").get("report", ()))

    def application(self) -> list[Problem]:
        """Lists what has gone wrong for the clients. Needs `verify` or `proxy`."""
        return parse_problems(self._call("GET", "/application"))

    def acls(self) -> list[Acl]:
        """Lists the minimal ACLs that each principal has needed since the start or the last reset."""
        response = self._call("GET", "/acls")
        self._warn(response)
        return [parse_acl(acl) for acl in response["acls"]]

    def topic(
        self, name: str, partitions: int = 1, *, replicas: int | None = None, configs: Configs | None = None
    ) -> None:
        """Creates a topic, and returns when it is usable. By default it has a replica on each node, up to three."""
        topic = {"name": name, "partitions": partitions, "replicas": replicas, "configs": _texts(configs)}
        self._call("POST", "/topics", _body(topic))

    def state(self) -> dict[str, Any]:
        """Describes the nodes, topics and groups."""
        return self._call("GET", "/state")

    def verdict(self) -> Verdict:
        """Judges the time since the start or the last reset. Needs `verify`."""
        response = self._call("GET", "/verdict")
        self._warn(response)
        return parse_verdict(response)

    def log(self) -> str:
        """Returns the last 64 KiB of the broker's log."""
        return self._process.log()

    def reset(self, topics: Sequence[str] = ()) -> None:
        """Clears all faults and empties the cluster, then creates the topics of `start` and these."""
        try:
            self._check()
        finally:
            self._warn(self._call("POST", "/reset", {"topics": _strings(topics)}))

    def stop(self) -> None:
        """Ends the child process. Further stops do nothing, and neither does a stop in a forked process."""
        self._stop(error=None)

    def __enter__(self) -> Broker:
        return self

    def __exit__(self, _type: object, error: BaseException | None, _traceback: object) -> None:
        self._stop(error)

    def __repr__(self) -> str:
        return f"<Broker address={self.address} control={self.control}>"

    def _stop(self, error: BaseException | None) -> None:
        if self._process.inherited:
            return
        try:
            for callback in BEFORE_STOP.copy():
                callback(self, error)
            self._check()
            self._warn_of_unapplied_faults()
        finally:
            STARTED.pop(self, None)
            self._process.stop()

    def _check(self) -> None:
        if self._verify and not self._process.stopped:
            verdict = parse_verdict(self._call("GET", "/verdict"))
            if not verdict.ok:
                raise VerdictError(str(verdict))

    def _warn_of_unapplied_faults(self) -> None:
        if self._last_fault:
            # If the broker has ended, there are no faults to warn about.
            with suppress(BellwetherError):
                self._warn(self._call("GET", "/warnings"))

    def _warn(self, response: Mapping[str, Any]) -> None:
        """Shows a response's warnings. Each fault gets one warning, even if later responses word it differently."""
        new = []
        for warning in response.get("warnings", ()):
            if fault := re.match(r"Fault \d+", warning):
                if fault[0] in self._warned_faults:
                    continue
                self._warned_faults.add(fault[0])
            new.append(warning)
        # Warn only after all faults are noted, because a filter may turn the first warning into an exception.
        for warning in new:
            warn(warning)

    def _call(
        self, method: str, path: str, body: Mapping[str, object] | None = None, timeout_ms: object = None
    ) -> dict[str, Any]:
        __tracebackhide__ = True
        # If the broker has ended, another process may have its port by now.
        if not self.running:
            raise BellwetherError(f"the broker has stopped\n{self.log()}")
        timeout_ms = (body or {}).get("timeout_ms", timeout_ms)
        # Any other timeout is invalid. It is sent anyway, so that the broker can explain the mistake.
        seconds = timeout_ms / 1000 if isinstance(timeout_ms, (int, float)) and 0 < timeout_ms < 2**30 else 0
        content = "" if body is None else json.dumps(body)
        try:
            status, response = exchange(
                self.control, self._process.token, f"{method} {path}", content, RESPONSE_SECONDS + seconds
            )
        except (OSError, ValueError) as error:
            raise BellwetherError(f"the broker did not respond to {method} {path}: {error}\n{self.log()}") from error
        if status != HTTPStatus.OK:
            kind = WaitTimeout if status == HTTPStatus.GATEWAY_TIMEOUT else ControlError
            raise kind(response["error"], status)
        return response


async def _in_thread(call: Callable[[], _Result]) -> _Result:
    # This import takes longer than a broker's start, and most tests never need it.
    import asyncio

    return await asyncio.to_thread(call)


def _data(data: str | bytes | None) -> object:
    return {"hex": data.hex()} if isinstance(data, bytes) else data


def _body(fields: Mapping[str, object]) -> dict[str, object]:
    given = ((name.removesuffix("_"), value) for name, value in fields.items() if value is not None)
    return {name: value.id if isinstance(value, Fault) else value for name, value in given}


def _strings(values: Sequence[str]) -> list[str]:
    if isinstance(values, Mapping):
        raise TypeError(f"expected a list of strings, such as ['orders:3'], not {values!r}")
    return [values] if isinstance(values, str) else list(values)


def _texts(configs: Configs | None) -> dict[str, str]:
    return {name: value if isinstance(value, str) else json.dumps(value) for name, value in (configs or {}).items()}
