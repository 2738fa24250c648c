"""One run of one recipe with one client: its broker or proxy, its client programs, and the page's commands."""

import http.client
import json
import shlex
import subprocess
import time
from collections.abc import Callable
from contextlib import ExitStack, closing
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from page import Recipe
from process import Failure, Process, Unexpected

# Seconds that a step may take. The first suits an overloaded machine; the second is for runs that leave out a fault.
TIMEOUT, TIMEOUT_WITHOUT_FAULT = 60, 10
# The page's topic, groups and transactional id.
NAMES = ("orders", "billing", "workers", "checkout")


@dataclass(frozen=True)
class Setup:
    """What all trials share."""

    binary: str
    # The arguments that start the broker or the proxy.
    server: list[str]
    programs: dict[str, list[str]]
    logs: Path

    @property
    def proxied(self) -> bool:
        return self.server[0] == "proxy"


class Trial:
    """What the test of a recipe works with. `left_out` is the index of a fault that is not injected."""

    def __init__(self, setup: Setup, recipe: Recipe, client: str, left_out: int | None = None) -> None:
        self.recipe, self.client, self.left_out = recipe, client, left_out
        self.name = f"{recipe.name}.{client}" + ("" if left_out is None else f".{left_out}")
        self.logs = setup.logs / self.name
        # The number of acknowledged records that the verdict must report as lost.
        self.lost = 0
        self._setup = setup
        self._timeout = TIMEOUT if left_out is None else TIMEOUT_WITHOUT_FAULT
        self._running = ExitStack()
        self._ready: dict[str, str] = {}
        self._done = self._started = 0

    def run(self, test: Callable[["Trial"], None]) -> None:
        """Raises Failure unless the test passes, has run all commands, and ends with a good verdict."""
        self.logs.mkdir()
        with self._running:
            server = self._start(self._setup.server[0], [self._setup.binary, *self._setup.server])
            self._ready = dict(word.split("=", 1) for word in server.reply().split()[1:])
            self.next("topic")
            test(self)
            if rest := self.recipe.commands[self._done :]:
                raise Failure(f"the test never ran '{shlex.join(rest[0])}'")
            if not self._setup.proxied:
                verdict = self._fault(["verdict"])
                lost = sum(loss["records"] for loss in verdict["lost"])
                if not (verdict["ok"] and verdict["events"] and lost == self.lost):
                    raise Failure(f"the verdict is {verdict}")

    def next(self, *kinds: str) -> dict[str, Any]:
        """Runs the page's next commands, which must be of these kinds. Returns the last reply, if there is one."""
        reply: dict[str, Any] = {}
        for kind in kinds:
            rest = self.recipe.commands[self._done :]
            if not rest or rest[0][0] != kind:
                raise Failure(f"the page's next command is not '{kind}'")
            words = [self._own(word) for word in rest[0]]
            if kind == "wait":
                words += ["--timeout-ms", str(self._timeout * 1000)]
            try:
                if self._done != self.left_out:
                    reply = self._fault(words)
            except Failure:
                # Commands may depend on the missing fault, but only a difference at the client counts.
                if self.left_out is None or self._done < self.left_out:
                    raise
            self._done += 1
        return reply

    def producer(self, *settings: str) -> Process:
        return self._client("producer", "client.id=shop", "enable.idempotence=true", *settings)

    def consumer(self, *settings: str) -> Process:
        return self._client("consumer", "auto.offset.reset=earliest", *settings)

    def member(self, *settings: str) -> Process:
        return self.consumer("group.id=billing", *settings)

    def worker(self) -> Process:
        return self._client("worker", "group.id=workers")

    def says(self, text: str) -> str:
        """Returns the text, which the page must quote as something that the application sees."""
        if f"`{text}`" not in self.recipe.sees:
            raise Failure(f"the page does not say that the application sees `{text}`")
        return text

    def reads(self, values: str, consumer: Process | None = None) -> None:
        """This consumer, or else a new one, must read exactly these values next."""
        (consumer or self.consumer()).does(f"read {values.split()[-1]}", self.says(values))

    def fails(self, program: Process, command: str) -> None:
        """The command must fail with the error that the page gives for this client."""
        program.does(command, *self.recipe.errors(self.client))

    def still_waits(self, program: Process) -> None:
        """The program's last command must not have returned. Without the fault, the command gets time to return."""
        program.stays_silent(0 if self.left_out is None else self._timeout)

    def sent_again(self, api: str) -> None:
        """The client must have sent more than one such request."""
        self._logged(f"a second {api}", lambda requests: sum(r["api"] == api for r in requests) > 1)

    def got_error(self, error: str) -> None:
        """Waits until a client has got this error from a broker, whether or not it tells the application."""
        self._logged(self.says(error), lambda requests: any(error in r["errors"] for r in requests))

    def _logged(self, what: str, holds: Callable[[list[dict[str, Any]]], bool]) -> None:
        deadline = time.monotonic() + self._timeout
        with closing(http.client.HTTPConnection(self._ready["control"], timeout=TIMEOUT)) as connection:
            while time.monotonic() < deadline:
                connection.request("GET", "/requests")
                if holds(json.load(connection.getresponse())["requests"]):
                    return
                time.sleep(0.05)
        raise Unexpected(f"the request log never showed {what}")

    def _own(self, word: str) -> str:
        """Trials share one Apache Kafka, so each has its own names there."""
        return f"{word}.{self.name}" if self._setup.proxied and word in NAMES else word

    def _client(self, role: str, *settings: str) -> Process:
        common = (f"bootstrap.servers={self._ready['bootstrap']}", "retry.backoff.max.ms=100")
        merged = dict(setting.split("=", 1) for setting in common + settings)
        arguments = [f"{key}={self._own(value)}" for key, value in merged.items()]
        return self._start(role, [*self._setup.programs[self.client], role, self._own("orders"), *arguments])

    def _start(self, name: str, command: list[str]) -> Process:
        log = self.logs / f"{name}-{self._started}.log"
        self._started += 1
        return self._running.enter_context(closing(Process(command, log, TIMEOUT)))

    def _fault(self, words: list[str]) -> dict[str, Any]:
        command = [self._setup.binary, "fault", "--control", self._ready["control"], "--format", "json", *words]
        began = time.monotonic()
        result = subprocess.run(command, capture_output=True, text=True, timeout=2 * TIMEOUT, check=False)
        output = (result.stdout + result.stderr).strip()
        with (self.logs / "commands.log").open("a") as log:
            print(f"$ {shlex.join(words)} ({time.monotonic() - began:.1f} s)\n{output}", file=log)
        if result.returncode:
            raise Failure(f"bellwether fault {shlex.join(words)}: {output}")
        return dict(json.loads(result.stdout))
