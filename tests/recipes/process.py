"""Child processes that take commands on standard input, and reply to each with one line."""

import queue
import subprocess
import threading
from contextlib import suppress
from pathlib import Path


class Failure(Exception):
    """A recipe could not be run to its end."""


class Unexpected(Failure):
    """A client did not see what the page says."""


class Process:
    """A running program. Its standard error goes to `log`, and each reply may take `timeout` seconds."""

    def __init__(self, command: list[str], log: Path, timeout: float) -> None:
        self._name, self._timeout, self._command = log.stem, timeout, "start"
        self._lines: queue.Queue[str | None] = queue.Queue()
        with log.open("w") as errors:
            pipe = subprocess.PIPE
            self._child = subprocess.Popen(command, stdin=pipe, stdout=pipe, stderr=errors, bufsize=0)
        threading.Thread(target=self._listen, daemon=True).start()

    def _listen(self) -> None:
        assert self._child.stdout
        with self._child.stdout as output:
            for line in output:
                self._lines.put(line.decode().strip())
        self._lines.put(None)

    def tell(self, command: str) -> None:
        """Sends a command without waiting for its reply."""
        assert self._child.stdin
        self._command = command
        self._child.stdin.write(f"{command}\n".encode())

    def reply(self) -> str:
        try:
            line = self._lines.get(timeout=self._timeout)
        except queue.Empty:
            raise Failure(f"{self._name}: '{self._command}' did not return within {self._timeout} s") from None
        if line is None:
            raise Failure(f"{self._name} exited with code {self._child.wait()} during '{self._command}'")
        return line

    def ask(self, command: str) -> str:
        self.tell(command)
        return self.reply()

    def returns(self, *expected: str) -> None:
        """The reply to the last command must be one of these."""
        if (reply := self.reply()) not in expected:
            raise Unexpected(f"{self._name}: '{self._command}' returned '{reply}', not '{' or '.join(expected)}'")

    def does(self, command: str, *expected: str) -> None:
        """Runs a command, whose reply must be one of these; by default, `ok`."""
        self.tell(command)
        self.returns(*(expected or ["ok"]))

    def stays_silent(self, seconds: float) -> None:
        """The last command must not have returned by the end of this time."""
        with suppress(queue.Empty):
            line = self._lines.get(timeout=seconds)
            raise Unexpected(f"{self._name}: '{self._command}' returned '{line}' instead of waiting")

    def close(self) -> None:
        """Kills the program."""
        assert self._child.stdin
        self._child.kill()
        self._child.wait()
        self._child.stdin.close()
