"""The child process."""

from __future__ import annotations

import os
import re
import selectors
import subprocess
import tempfile
from collections.abc import Callable
from contextlib import ExitStack
from pathlib import Path

from ._errors import StartError, warn

PACKAGED = Path(__file__).parent / "bin" / "bellwether"

_START_SECONDS = 60
_STOP_SECONDS = 10
_LOG_BYTES = 64 * 1024
_WARNING = " WARN "
_TOKEN_VARIABLE = "BELLWETHER_CONTROL_TOKEN"


class Process:
    """A broker that is ready. It ends when its standard input closes, and therefore with this process."""

    def __init__(self, binary: str | os.PathLike[str] | None, args: list[str], at_end: Callable[[], None]) -> None:
        __tracebackhide__ = True
        binary = binary or os.environ.get("BELLWETHER_BINARY") or (PACKAGED if PACKAGED.exists() else "bellwether")
        self._final_log: str | None = None
        self._parent = os.getpid()
        with ExitStack() as cleanup:
            cleanup.callback(at_end)
            # The child keeps the token that it inherits, even if the variable changes.
            self.token = os.environ.get(_TOKEN_VARIABLE, "").strip()
            if not (self.token.isascii() and self.token.isprintable()):
                raise StartError(f"{_TOKEN_VARIABLE} must be printable ASCII")
            # A file, unlike a pipe, needs no reader.
            self._log = cleanup.enter_context(tempfile.TemporaryFile())
            try:
                # In a session of its own, the broker survives Ctrl-C in a debugger or an interactive shell.
                self.child = subprocess.Popen(
                    [binary, *args],
                    bufsize=0,
                    stdin=subprocess.PIPE,
                    stdout=subprocess.PIPE,
                    stderr=self._log,
                    start_new_session=True,
                )
            except OSError as error:
                raise StartError(f"cannot run {binary}: {error.strerror}; BELLWETHER_BINARY names another") from None
            cleanup.enter_context(self.child)
            cleanup.callback(self._terminate)
            while (line := self._next_line()).startswith(_WARNING):
                warn(line.removeprefix(_WARNING).strip())
            ready = re.match(r"ready bootstrap=(\S+) .*control=(\S+)", line)
            if not ready:
                raise StartError(f"{binary} did not become ready:\n{self.log()}")
            self.address: str = ready[1]
            self.control: str = ready[2]
            self._cleanup = cleanup.pop_all()

    @property
    def stopped(self) -> bool:
        return self._final_log is not None

    @property
    def inherited(self) -> bool:
        """Whether this is a fork of the process that started the broker."""
        return os.getpid() != self._parent

    @property
    def running(self) -> bool:
        if not self.inherited or self.stopped:
            return not self.stopped and self.child.poll() is None
        # Only its parent can wait for a process, and poll() takes that refusal for an exit.
        try:
            os.kill(self.child.pid, 0)
        except ProcessLookupError:
            return False
        except PermissionError:
            # The fork has become another user.
            pass
        return True

    def log(self) -> str:
        if self._final_log is not None:
            return self._final_log
        file = self._log.fileno()
        return os.pread(file, _LOG_BYTES, max(0, os.fstat(file).st_size - _LOG_BYTES)).decode(errors="replace")

    def stop(self) -> None:
        self._cleanup.close()

    def _next_line(self) -> str:
        assert self.child.stdout
        with selectors.DefaultSelector() as selector:
            selector.register(self.child.stdout, selectors.EVENT_READ)
            return self.child.stdout.readline().decode(errors="replace") if selector.select(_START_SECONDS) else ""

    def _terminate(self) -> None:
        # Closing the pipe is not enough if a forked process still holds it.
        self.child.terminate()
        try:
            self.child.wait(_STOP_SECONDS)
        except subprocess.TimeoutExpired:
            self.child.kill()
        self._final_log = self.log()
