"""What stands in for exec on Windows, where os.execv starts another process and does not wait for it."""

from __future__ import annotations

import ctypes
import signal
import subprocess
import sys
from ctypes import wintypes

assert sys.platform == "win32"

_EXTENDED_LIMIT_INFORMATION = 9
_KILL_ON_JOB_CLOSE = 0x2000


class _Limits(ctypes.Structure):
    """JOBOBJECT_EXTENDED_LIMIT_INFORMATION of 64-bit Windows. Only its flags are set."""

    _fields_ = (("before", ctypes.c_byte * 16), ("flags", wintypes.DWORD), ("after", ctypes.c_byte * 124))


def run_in_place(command: list[str]) -> int:
    """Runs a program with this process's input and output, and returns its exit code. It ends with this process."""
    _end_children_with_this_process()
    # The console sends Ctrl-C and Ctrl-Break to the program too, which decides whether to end.
    for number in (signal.SIGINT, signal.SIGBREAK):
        signal.signal(number, lambda *_: None)
    return subprocess.call(command, close_fds=False)


def _end_children_with_this_process() -> None:
    """Joins a job whose processes Windows kills when its only handle closes. Children inherit the job."""
    kernel = ctypes.WinDLL("kernel32", use_last_error=True)
    kernel.CreateJobObjectW.restype = kernel.GetCurrentProcess.restype = wintypes.HANDLE
    job, limits = wintypes.HANDLE(kernel.CreateJobObjectW(None, None)), _Limits(flags=_KILL_ON_JOB_CLOSE)
    if not (
        job
        and kernel.SetInformationJobObject(
            job, _EXTENDED_LIMIT_INFORMATION, ctypes.byref(limits), ctypes.sizeof(limits)
        )
        and kernel.AssignProcessToJobObject(job, wintypes.HANDLE(kernel.GetCurrentProcess()))
    ):
        raise ctypes.WinError(ctypes.get_last_error())
