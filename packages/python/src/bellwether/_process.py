"""The child process."""

from __future__ import annotations

import os
import re
import subprocess
import sys
import tempfile
import threading
from collections.abc import Callable
from contextlib import ExitStack, suppress
from pathlib import Path
from typing import NamedTuple

from ._control import control_token
from ._errors import StartError, warn

PACKAGED = Path(__file__).parent / "bin" / ("bellwether.exe" if sys.platform == "win32" else "bellwether")

_VERSION = "0.2.0"
_START_SECONDS = 60
_STOP_SECONDS = 10
_LOG_BYTES = 64 * 1024
_WARNING = " WARN "

if sys.platform == "win32":
    _OWN_CONSOLE = subprocess.CREATE_NO_WINDOW
else:
    _OWN_CONSOLE = 0


class Listener(NamedTuple):
    """One of several listeners for clients."""

    name: str
    protocol: str
    address: str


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
            self.token = control_token(StartError)
            self._log = _Log(cleanup)
            try:
                # In a session or console of its own, the broker survives Ctrl-C in a debugger or an interactive shell.
                self.child = subprocess.Popen(
                    [binary, *args],
                    bufsize=0,
                    stdin=subprocess.PIPE,
                    stdout=subprocess.PIPE,
                    stderr=self._log.file,
                    start_new_session=True,
                    creationflags=_OWN_CONSOLE,
                )
            except OSError as error:
                raise StartError(f"cannot run {binary}: {error.strerror}; BELLWETHER_BINARY names another") from None
            cleanup.enter_context(self.child)
            cleanup.callback(self._terminate)
            ready = None
            for line in self._until_ready():
                if line.startswith(_WARNING):
                    warn(line.removeprefix(_WARNING).strip())
                ready = re.match(r"ready bootstrap=(\S+) .*control=(\S+)(?:.* schema-registry=(\S+))?", line)
                # A proxy with credentials makes up a token, unless it has inherited one.
                if ready and (own := re.search(r" token=(\S+)", line)):
                    self.token = own[1]
            if not ready:
                raise StartError(f"{binary} did not become ready:\n{self.log()}")
            _check_version(binary, ready.string)
            self.address: str = ready[1]
            self.control: str = ready[2]
            self.schema_registry_url: str | None = ready[3]
            listeners = re.findall(r" listener=([^:]+):([^:]+):(\S+)", ready.string)
            self.listeners = [Listener(*fields) for fields in listeners]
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
        return self._log.tail() if self._final_log is None else self._final_log

    def stop(self) -> None:
        self._cleanup.close()

    def _until_ready(self) -> list[str]:
        """The output up to the first line that is not a warning, or as much of it as arrives in time."""
        lines: list[str] = []

        def read() -> None:
            # If the start is interrupted, the pipe is closed under this thread.
            with suppress(OSError, ValueError):
                for line in self.child.stdout or ():
                    lines.append(line.decode(errors="replace"))
                    if not lines[-1].startswith(_WARNING):
                        return

        # Windows cannot wait for a pipe with a timeout.
        reader = threading.Thread(target=read, name="bellwether", daemon=True)
        reader.start()
        reader.join(_START_SECONDS)
        return lines.copy()

    def _terminate(self) -> None:
        assert self.child.stdin
        self.child.stdin.close()
        # A forked process may still hold the pipe. Windows has no forks, and there terminate() kills.
        if sys.platform != "win32":
            self.child.terminate()
        try:
            self.child.wait(_STOP_SECONDS)
        except subprocess.TimeoutExpired:
            self.child.kill()
        self._final_log = self.log()


def _check_version(binary: str | os.PathLike[str], ready_line: str) -> None:
    """The responses of another version may lack fields that this package reads."""
    __tracebackhide__ = True
    field = re.search(r" version=(\S+)", ready_line)
    found = field[1] if field else None
    if found != _VERSION:
        actual = f"version {found}" if found else "an older build"
        raise StartError(
            f"this package needs bellwether {_VERSION}, but {binary} is {actual}; BELLWETHER_BINARY names another"
        )


class _Log:
    """The broker's log. A file, unlike a pipe, needs no reader. It disappears when both processes have closed it."""

    def __init__(self, cleanup: ExitStack) -> None:
        self.file = cleanup.enter_context(tempfile.TemporaryFile())  # noqa: SIM115
        if sys.platform == "win32":
            # Windows has no pread, and a seek in `file` would also move the position at which the broker writes.
            self._reader = os.open(self.file.name, os.O_RDONLY | os.O_BINARY | os.O_TEMPORARY)
            cleanup.callback(os.close, self._reader)
            self._reading = threading.Lock()

    def tail(self) -> str:
        start = max(0, os.fstat(self.file.fileno()).st_size - _LOG_BYTES)
        if sys.platform == "win32":
            with self._reading:
                os.lseek(self._reader, start, os.SEEK_SET)
                data = os.read(self._reader, _LOG_BYTES)
        else:
            data = os.pread(self.file.fileno(), _LOG_BYTES, start)
        return data.decode(errors="replace")
